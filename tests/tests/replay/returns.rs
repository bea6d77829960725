//! People who are added to a group after they have entered the successor of a removed founder.

use posthouse_client::{Conversation, OldDevices, RoomState};
use posthouse_spec::RoomId;

use crate::bed::{World, story};

/// Dave has missed two removals, and invites Cara to his successor. She has renewed her leaf there before Olga is invited.
async fn strand_cara(world: &mut World) -> RoomId {
    strand_with(world, false).await
}

async fn strand_with(world: &mut World, is_dave_admin: bool) -> RoomId {
    world.add_people("olga@a cara@b dave@c").await;
    let group = world.group("olga", "cara dave").await;
    if is_dave_admin {
        world.change("olga", &group, "admin", "dave").await;
    }
    world.cut("a", "c");
    for name in ["cara", "dave"] {
        world.change("olga", &group, "remove", name).await;
    }
    world.move_group("dave", &group).await;
    world.joins("cara", &group).await;
    world.wait(60).await;
    group
}

async fn is_back_without_dave(world: &World, group: RoomId, name: &str) {
    world.wait(600).await;
    for text in world.all_hear_each_other(&format!("olga {name}"), &group).await {
        world.never_gets("dave", &text).await;
    }
}

async fn has_not_moved(world: &World, group: RoomId) {
    for text in ["invites you to continue", "moved this group"] {
        assert_eq!(world["olga"].count_lines(&Conversation::Room(group), text).await, 0, "{text}");
    }
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_founders_card_does_not_undo_an_addition_that_was_accepted_before_it() {
    story(async |world| {
        let group = strand_cara(world).await;
        add_cara(world, group, "olga").await;
        world.restore_links();
        is_back_without_dave(world, group, "cara").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_former_member_whom_a_card_has_told_can_be_added_again() {
    story(async |world| {
        let group = strand_cara(world).await;
        world.restore_links();
        is_told(world, group, "cara").await;
        world.wait(60).await;
        world.change("olga", &group, "add", "cara").await;
        world.joins("cara", &group).await;
        is_back_without_dave(world, group, "cara").await;
        has_not_moved(world, group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_former_member_returns_although_no_member_was_invited_to_the_successor() {
    story(async |world| {
        let group = strand_cara(world).await;
        world.relay("c").kill().await;
        add_cara(world, group, "olga").await;
        is_back_without_dave(world, group, "cara").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_addition_of_a_newcomer_does_not_revive_the_offer() {
    story(async |world| {
        world.add_people("olga@a finn@b dave@c").await;
        let group = world.group("olga", "dave").await;
        world.cut("a", "c");
        world.change("olga", &group, "remove", "dave").await;
        world.move_group("dave", &group).await;
        world.change("dave", &group, "add", "finn").await;
        world.joins("finn", &group).await;
        world.wait(60).await;
        world.restore_links();
        is_told(world, group, "finn").await;
        world.change("olga", &group, "add", "finn").await;
        world.joins("finn", &group).await;
        is_back_without_dave(world, group, "finn").await;
        has_not_moved(world, group).await;
    });
}

/// Olga adds both again, and follows Dave's move. Cara has accepted before that, or accepts afterwards.
async fn follow_after_all(world: &mut World, accepts_late: bool) {
    let group = strand_cara(world).await;
    world.restore_links();
    is_told(world, group, "cara").await;
    world.change("olga", &group, "add", "cara").await;
    if !accepts_late {
        world.joins("cara", &group).await;
    }
    world.change("olga", &group, "add", "dave").await;
    world.joins("dave", &group).await;
    world.wait(60).await;
    world["olga"].client.follow_room(&group, None).await.expect("she is asked, or has followed");
    world.wait(60).await;
    world.joins("cara", &group).await;
    world.wait(60).await;
    world.all_hear_each_other("olga cara dave", &group).await;
    world.all_see("olga cara dave", &group, "olga:owner cara:member dave:member").await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_former_member_goes_back_to_the_successor_if_the_members_follow_it_after_all() {
    story(async |world| follow_after_all(world, false).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_former_member_finds_the_members_in_the_successor_that_a_card_had_closed() {
    story(async |world| follow_after_all(world, true).await);
}

/// Bob moves the group while his device ignores the former room, because his relay was restored. So he never sees his removal there.
async fn move_after_unseen_removal(world: &mut World) -> RoomId {
    world.add_people("olga@a bob@b adam@c").await;
    let group = world.group("olga", "bob adam").await;
    world.relay("b").back_up().await;
    world.change("olga", &group, "admin", "adam").await;
    isolate(world, "b");
    world.relay("b").restore().await;
    world.change("olga", &group, "remove", "bob").await;
    world.move_group("bob", &group).await;
    group
}

fn isolate(world: &World, relay: &str) {
    world.restore_links();
    for other in ["a", "b", "c"].into_iter().filter(|other| *other != relay) {
        world.cut(relay, other);
    }
}

async fn is_told(world: &World, group: RoomId, name: &str) {
    world
        .until("the card arrives", async || world[name].state(&group).await == Some(RoomState::Removed))
        .await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_mover_who_never_saw_their_removal_can_be_added_again() {
    story(async |world| {
        let group = move_after_unseen_removal(world).await;
        world.restore_links();
        is_told(world, group, "bob").await;
        world.change("olga", &group, "add", "bob").await;
        world.joins("bob", &group).await;
        world.change("olga", &group, "owner", "bob").await;
        world.wait(60).await;
        world.all_hear_each_other("olga bob adam", &group).await;
        world.all_see("olga bob adam", &group, "olga:owner bob:owner adam:admin").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn such_a_mover_returns_after_leaving_their_successor() {
    story(async |world| {
        let group = move_after_unseen_removal(world).await;
        world["bob"].client.leave(&group).await.expect("he is a plain member");
        world.wait(30).await;
        world.restore_links();
        world.wait(120).await;
        world.change("olga", &group, "add", "bob").await;
        world.joins("bob", &group).await;
        world.wait(60).await;
        world.all_hear_each_other("olga bob adam", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn such_a_mover_stays_if_the_invitation_overtakes_the_card() {
    story(async |world| {
        let group = move_after_unseen_removal(world).await;
        world.offline("adam").await;
        isolate(world, "a");
        world.wait(120).await;
        world.offline("bob").await;
        // Adam answers Bob's invitation with a card, which waits at his relay.
        isolate(world, "c");
        world.online("adam").await;
        world.wait(60).await;
        world.change("olga", &group, "add", "bob").await;
        world.wait(60).await;
        // Nobody follows the move before the card arrives.
        world.offline("olga").await;
        world.online("bob").await;
        world.wait(30).await;
        world.offline("adam").await;
        world.restore_links();
        world.wait(120).await;
        assert_eq!(world["bob"].state(&group).await, Some(RoomState::Active));
        world.online("adam").await;
        world.online("olga").await;
        world.change("olga", &group, "owner", "bob").await;
        world.wait(60).await;
        world.all_hear_each_other("olga bob adam", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_second_device_that_was_offline_returns_too() {
    story(async |world| {
        let group = strand_cara(world).await;
        world.recover("laptop", "cara", OldDevices::Keep).await;
        world.wait(60).await;
        world.offline("laptop").await;
        world.relay("c").kill().await;
        add_cara(world, group, "olga").await;
        world.online("laptop").await;
        world.wait(30).await;
        world.joins("laptop", &group).await;
        is_back_without_dave(world, group, "cara laptop").await;
        world.all_see("cara laptop", &group, "olga:owner cara:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_inviter_whom_the_founder_does_not_know_counts_once_the_card_arrives() {
    story(async |world| {
        let group = strand_cara(world).await;
        world.add_people("finn@a").await;
        world.change("olga", &group, "add", "finn").await;
        world.joins("finn", &group).await;
        world.change("olga", &group, "admin", "finn").await;
        add_cara(world, group, "finn").await;
        // Finn could be an outsider in a room that the group has left.
        assert!(world["cara"].members(&group).await.contains_key(&world["dave"].account));
        world.restore_links();
        is_back_without_dave(world, group, "cara finn").await;
    });
}

/// The members go on in a successor after a restore, and Dave's successor outranks it.
async fn outrank_the_members(world: &mut World) -> RoomId {
    let group = strand_with(world, true).await;
    world.add_people("finn@a").await;
    world.relay("a").back_up().await;
    world.change("olga", &group, "add", "finn").await;
    world.joins("finn", &group).await;
    world.change("olga", &group, "admin", "finn").await;
    world.relay("a").restore().await;
    world.wait(120).await;
    group
}

async fn add_cara(world: &World, group: RoomId, by: &str) {
    world.change(by, &group, "add", "cara").await;
    world.wait(30).await;
    world.accept_all("cara").await;
    world.wait(60).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_former_member_returns_to_a_successor_of_a_lower_rank_and_the_founder_is_told() {
    story(async |world| {
        let group = outrank_the_members(world).await;
        add_cara(world, group, "finn").await;
        world.restore_links();
        is_back_without_dave(world, group, "cara finn").await;
        assert_eq!(world["dave"].state(&group).await, Some(RoomState::Removed));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_founder_cannot_remove_somebody_who_has_returned() {
    story(async |world| {
        let group = outrank_the_members(world).await;
        add_cara(world, group, "finn").await;
        world.change("dave", &group, "remove", "cara").await;
        is_back_without_dave(world, group, "cara finn").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_whom_the_founder_has_removed_can_return() {
    story(async |world| {
        let group = strand_with(world, true).await;
        world.change("dave", &group, "remove", "cara").await;
        world.wait(60).await;
        add_cara(world, group, "olga").await;
        is_back_without_dave(world, group, "cara").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn two_former_members_return_without_another_move() {
    story(async |world| {
        world.add_people("olga@a cara@b eve@b dave@c").await;
        let group = world.group("olga", "cara eve dave").await;
        world.cut("a", "c");
        for name in ["cara", "eve", "dave"] {
            world.change("olga", &group, "remove", name).await;
        }
        world.move_group("dave", &group).await;
        for name in ["cara", "eve"] {
            world.joins(name, &group).await;
        }
        world.wait(60).await;
        world.restore_links();
        world.wait(120).await;
        for name in ["eve", "cara"] {
            world.change("olga", &group, "add", name).await;
            world.wait(5).await;
            world.accept_all(name).await;
        }
        is_back_without_dave(world, group, "cara eve").await;
        has_not_moved(world, group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_who_has_returned_to_an_owners_successor_stays_out_after_the_next_removal() {
    story(async |world| {
        world.add_people("olga@a cara@b dave@c").await;
        let group = world.group("olga", "cara dave").await;
        world.cut("a", "c");
        for name in ["cara", "dave"] {
            world.change("olga", &group, "remove", name).await;
        }
        // The owner no longer states a removal that is this old.
        world.pass_days(100).await;
        world.move_group("olga", &group).await;
        add_cara(world, group, "olga").await;
        world.move_group("dave", &group).await;
        world.wait(60).await;
        assert!(world["cara"].client.requests().await.expect("the requests").is_empty());
        world.change("olga", &group, "remove", "cara").await;
        world.wait(60).await;
        assert_eq!(world["cara"].state(&group).await, Some(RoomState::Removed));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_a_plain_member_brings_into_the_successor_gets_the_new_name() {
    story(async |world| {
        world.add_people("olga@a bob@b").await;
        let group = world.group("olga", "bob").await;
        world.recover("laptop", "bob", OldDevices::Keep).await;
        world.offline("laptop").await;
        world.pass_days(100).await;
        world.move_group("olga", &group).await;
        world.wait(30).await;
        world.rename("olga", &group, "New").await.expect("she is the owner");
        world.change("olga", &group, "remove", "bob").await;
        world.change("olga", &group, "add", "bob").await;
        world.joins("bob", &group).await;
        world.wait(30).await;
        world.online("laptop").await;
        let has_name = async || {
            world.accept_all("laptop").await;
            world["laptop"].client.room_profile(&group).await.is_ok_and(|profile| profile.name == "New")
        };
        world.until("the laptop has the name", has_name).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_who_accepts_their_addition_after_a_move_follows_without_a_second_question() {
    story(async |world| {
        world.add_people("olga@a bob@b eve@c").await;
        let group = world.group("olga", "bob eve").await;
        world.change("olga", &group, "admin", "bob").await;
        world.change("olga", &group, "remove", "eve").await;
        world.change("bob", &group, "add", "eve").await;
        world.move_group("olga", &group).await;
        world.wait(60).await;
        assert_eq!(world["eve"].client.requests().await.expect("the requests").len(), 2);
        world["eve"].client.accept(&world["bob"].alias().await).await.expect("he has invited her");
        world.wait(30).await;
        assert_eq!(world["eve"].client.requests().await.expect("the requests").len(), 0);
        world.all_hear_each_other("olga bob eve", &group).await;
        assert_eq!(
            world["eve"].count_lines(&Conversation::Room(group), "olga@a.localhost added you").await,
            1
        );
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_who_is_removed_and_added_again_between_two_missed_moves_is_a_member() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b cara@a").await;
        // A device may join the two successors in either order. With several groups, both orders occur.
        let mut groups = Vec::new();
        for _ in 0..6 {
            let group = world.group("olga", "adam bob cara").await;
            for name in ["adam", "bob"] {
                world.change("olga", &group, "admin", name).await;
            }
            groups.push(group);
        }
        world.wait(30).await;
        world.offline("cara").await;
        for group in &groups {
            world.move_group("bob", group).await;
            world.wait(10).await;
            world.change("adam", group, "remove", "cara").await;
            world.wait(10).await;
            world.move_group("adam", group).await;
            world.wait(20).await;
            world.change("adam", group, "add", "cara").await;
        }
        world.wait(30).await;
        world.online("cara").await;
        world.wait(60).await;
        for group in &groups {
            // If her device has seen the removal first, the second invitation is a request.
            world.joins("cara", group).await;
            world.all_hear_each_other("olga adam cara", group).await;
        }
    });
}
