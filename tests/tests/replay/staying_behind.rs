//! Members and removed people who stay in a room that the group has left.

use posthouse_client::{ClientError, Conversation, MessageState, OldDevices, RoomChange, RoomState};
use posthouse_spec::RoomId;
use posthouse_spec::room::Role;

use crate::bed::{World, story};
use crate::missed_changes::{group, split};

/// Olga and Adam own the group, and take each other's role on the two sides of a partition.
async fn dispute(world: &mut World) -> RoomId {
    let group = group(world).await;
    world.change("olga", &group, "owner", "adam").await;
    split(world, &group).await;
    world.change("olga", &group, "member", "adam").await;
    world.change("adam", &group, "member", "olga").await;
    group
}

/// Asserts that exactly one line names members who have not arrived.
async fn misses(world: &World, group: RoomId, reader: &str, aliases: &str) {
    for text in
        ["nothing has been heard from".to_owned(), format!("nothing has been heard from {aliases} since")]
    {
        assert_eq!(world[reader].count_lines(&Conversation::Room(group), &text).await, 1, "{reader}: {text}");
    }
}

async fn warnings(world: &World, group: RoomId, reader: &str, about: &str) -> usize {
    world[reader]
        .count_lines(&Conversation::Room(group), &format!("{about}@a.localhost has not followed"))
        .await
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn both_sides_see_a_dispute_between_owners_and_nothing_is_lost_when_one_side_follows() {
    story(async |world| {
        let group = dispute(world).await;
        world.restore_links();
        world.wait(420).await;
        world.say("bob", &Conversation::Room(group), "meanwhile").await;
        for reader in ["adam", "bob"] {
            misses(world, group, reader, "cara@a.localhost, eve@a.localhost, olga@a.localhost").await;
        }
        world["eve"].client.decline_room_move(&group).await.expect("she is asked");
        world.wait(10).await;
        assert_eq!(warnings(world, group, "bob", "eve").await, 1);
        world["olga"].client.follow_room(&group, None).await.expect("she is asked");
        for name in ["olga", "cara"] {
            world.gets(name, &Conversation::Room(group), "meanwhile").await;
        }
        world.all_hear_each_other("olga adam bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_founder_whom_the_other_side_has_removed_sees_the_dispute() {
    story(async |world| {
        let group = dispute(world).await;
        world.change("olga", &group, "remove", "adam").await;
        world.restore_links();
        world.wait(300).await;
        assert_eq!(warnings(world, group, "adam", "olga").await, 1);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_members_see_who_has_declined_a_move() {
    story(async |world| {
        let group = group(world).await;
        world.relay("a").kill().await;
        world.move_group("bob", &group).await;
        world.wait(60).await;
        let chat = Conversation::Room(group);
        assert_eq!(world["bob"].count_lines(&chat, "has not followed").await, 0);
        world["adam"].client.decline_room_move(&group).await.expect("he is asked");
        world.wait(10).await;
        assert_eq!(world["bob"].count_lines(&chat, "adam@b.localhost has not followed").await, 1);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_person_who_writes_in_a_losing_successor_without_admins_is_told_by_its_founder() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b dave@c").await;
        let group = world.group("olga", "adam bob dave").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("adam").await;
        world.relay("a").kill().await;
        world.change("adam", &group, "ban", "dave").await;
        for name in ["bob", "adam"] {
            world.move_group(name, &group).await;
        }
        world.wait(20).await;
        world.online("adam").await;
        world.relay("a").start().await;
        world.wait(60).await;
        world.joins("dave", &group).await;
        world.say("dave", &Conversation::Room(group), "anybody there?").await;
        world
            .until("dave is told", async || world["dave"].state(&group).await == Some(RoomState::Removed))
            .await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_members_see_who_leaves_an_offer_unanswered_even_after_an_absence() {
    story(async |world| {
        let group = group(world).await;
        world.relay("a").kill().await;
        world.move_group("bob", &group).await;
        world.wait(60).await;
        world.offline("bob").await;
        world.wait(600).await;
        world.online("bob").await;
        world.wait(600).await;
        misses(world, group, "bob", "adam@b.localhost").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_members_see_who_stays_in_a_room_that_has_lost_commits() {
    story(async |world| {
        world.add_people("ada@a ben@a cy@a").await;
        let group = world.group("ada", "ben cy").await;
        world.relay("a").back_up().await;
        world.change("ada", &group, "admin", "ben").await;
        world.offline("cy").await;
        world.relay("a").restore().await;
        world.wait(360).await;
        misses(world, group, "ben", "cy@a.localhost").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn nobody_is_missed_if_all_follow_in_time_and_a_late_reader_misses_nobody() {
    story(async |world| {
        let group = group(world).await;
        world.offline("eve").await;
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.offline("bob").await;
        world.online("eve").await;
        // She is gone again before her leaf is renewed.
        world.wait(3).await;
        world.offline("eve").await;
        world.wait(600).await;
        world.online("bob").await;
        world.wait(10).await;
        for name in ["olga", "bob", "eve"] {
            assert_eq!(
                world[name].count_lines(&Conversation::Room(group), "nothing has been heard from").await,
                0,
                "{name}"
            );
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_members_see_who_has_gone_back_from_a_move() {
    story(async |world| {
        let group = group(world).await;
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world["eve"].client.decline_room_move(&group).await.expect("no owner has moved the group");
        world.wait(10).await;
        assert_eq!(warnings(world, group, "bob", "eve").await, 1);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_late_follower_does_not_miss_a_newcomer_who_has_not_accepted() {
    story(async |world| {
        let group = group(world).await;
        world.add_people("finn@a").await;
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.wait(30).await;
        world.change("olga", &group, "add", "finn").await;
        world.restore_links();
        world.all_hear_each_other("olga adam bob", &group).await;
        world.wait(600).await;
        assert_eq!(
            world["bob"].count_lines(&Conversation::Room(group), "nothing has been heard from").await,
            0
        );
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn removed_people_who_have_only_each_other_in_a_successor_are_told() {
    story(async |world| {
        world.add_people("olga@a cara@b dave@c").await;
        let group = world.group("olga", "cara dave").await;
        world.cut("a", "c");
        for name in ["cara", "dave"] {
            world.change("olga", &group, "remove", name).await;
        }
        world.move_group("dave", &group).await;
        world.joins("cara", &group).await;
        world.wait(30).await;
        world.restore_links();
        for name in ["cara", "dave"] {
            let is_told = async || world[name].state(&group).await == Some(RoomState::Removed);
            world.until(format_args!("{name} is told"), is_told).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_admin_who_has_missed_that_two_people_are_back_does_not_close_their_successor() {
    story(async |world| {
        world.add_people("olga@a adam@b cara@c dave@c").await;
        let group = world.group("olga", "adam cara dave").await;
        world.change("olga", &group, "admin", "adam").await;
        for name in ["cara", "dave"] {
            world.change("olga", &group, "remove", name).await;
        }
        world.cut("a", "b");
        for name in ["cara", "dave"] {
            world.change("olga", &group, "add", name).await;
            world.joins(name, &group).await;
        }
        world.relay("a").kill().await;
        world.move_group("dave", &group).await;
        world.wait(60).await;
        world["cara"].client.follow_room(&group, None).await.expect("she is asked");
        world.wait(120).await;
        world.all_hear_each_other("cara dave", &group).await;

        world.relay("a").start().await;
        world.all_see("adam", &group, "olga:owner adam:admin cara:member dave:member").await;
        assert_eq!(world["adam"].count_lines(&Conversation::Room(group), "dave@c.localhost added").await, 0);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_founder_tells_the_removed_person_who_accepts_the_invitation_late() {
    story(async |world| {
        world.add_people("olga@a cara@b dave@c").await;
        let group = world.group("olga", "cara dave").await;
        world.cut("a", "c");
        for name in ["cara", "dave"] {
            world.change("olga", &group, "remove", name).await;
        }
        world.offline("olga").await;
        world.move_group("dave", &group).await;
        world.wait(30).await;
        world.offline("dave").await;
        world.restore_links();
        world.wait(120).await;
        world.online("dave").await;
        let is_told = async |name| world[name].state(&group).await == Some(RoomState::Removed);
        world.until("dave is told", async || is_told("dave").await).await;
        world.accept_all("cara").await;
        world.wait(60).await;
        let chat = Conversation::Room(group);
        assert_eq!(world["cara"].count_lines(&chat, "dave@c.localhost added you").await, 1);
        assert!(is_told("cara").await);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_founder_tells_a_newcomer_and_an_admin_whose_removal_they_have_missed() {
    story(async |world| {
        world.add_people("olga@a cara@b finn@b dave@c").await;
        let group = world.group("olga", "cara dave").await;
        world.change("olga", &group, "admin", "cara").await;
        world.cut("a", "c");
        for name in ["dave", "cara"] {
            world.change("olga", &group, "remove", name).await;
        }
        world.offline("olga").await;
        world.move_group("dave", &group).await;
        world.change("dave", &group, "add", "finn").await;
        world.wait(30).await;
        world.offline("dave").await;
        world.restore_links();
        world.wait(120).await;
        world.online("dave").await;
        let is_told = async || world["dave"].state(&group).await == Some(RoomState::Removed);
        world.until("dave is told", is_told).await;
        for name in ["finn", "cara"] {
            world.wait(700).await;
            world.accept_all(name).await;
            world.wait(60).await;
            for room in world[name].client.rooms().await.expect("the rooms") {
                if room.state == RoomState::Active {
                    world.say(name, &Conversation::Room(room.room), "is anybody there?").await;
                }
            }
            let is_told = async || {
                let rooms = world[name].client.rooms().await.expect("the rooms");
                rooms.iter().any(|room| {
                    room.reason.as_ref().is_some_and(|why| why.contains("their invitation does not count"))
                })
            };
            world.until(format_args!("{name} is told"), is_told).await;
        }
        let former = world["cara"].history(&Conversation::Room(group)).await;
        assert!(former.iter().all(|line| line.state != MessageState::Undecryptable), "{former:?}");
    });
}

async fn move_after_a_missed_removal(world: &mut World, group: RoomId) {
    world.cut("a", "c");
    world.change("olga", &group, "remove", "dave").await;
    world.move_group("dave", &group).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_who_has_joined_a_removed_founder_is_told_at_once_and_can_join_the_real_group() {
    story(async |world| {
        world.add_people("olga@a finn@b dave@c").await;
        let group = world.group("olga", "dave").await;
        move_after_a_missed_removal(world, group).await;
        world.change("dave", &group, "add", "finn").await;
        world.joins("finn", &group).await;
        world.wait(60).await;
        world.restore_links();
        let is_told = async || world["finn"].state(&group).await == Some(RoomState::Removed);
        world.until("finn is told", is_told).await;
        let chat = Conversation::Room(world["finn"].id_of(&group).await);
        assert_eq!(
            world["finn"].count_lines(&chat, "no longer in the group: dave@c.localhost and you").await,
            1
        );

        world.change("olga", &group, "add", "finn").await;
        world.joins("finn", &group).await;
        world.wait(600).await;
        for text in world.all_hear_each_other("olga finn", &group).await {
            world.never_gets("dave", &text).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_founders_card_that_arrives_before_the_invitation_is_accepted_still_counts() {
    story(async |world| {
        world.add_people("olga@a finn@b gus@b dave@c").await;
        let group = world.group("olga", "dave").await;
        move_after_a_missed_removal(world, group).await;
        for name in ["finn", "gus"] {
            world.change("dave", &group, "add", name).await;
        }
        world.restore_links();
        let is_told = async |name| world[name].state(&group).await == Some(RoomState::Removed);
        world.until("dave is told", async || is_told("dave").await).await;
        world.accept_all("finn").await;
        world.wait(30).await;
        if !is_told("finn").await {
            world.say("finn", &Conversation::Room(world["finn"].id_of(&group).await), "hello").await;
        }
        world.until("finn is told", async || is_told("finn").await).await;
        world.offline("dave").await;
        world.accept_all("gus").await;
        world.wait(10).await;
        assert_eq!(world["gus"].state(&group).await, Some(RoomState::Removed));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_founder_withdraws_an_invitation_that_a_restore_has_lost() {
    story(async |world| {
        world.add_people("olga@a finn@b dave@c").await;
        let group = world.group("olga", "dave").await;
        move_after_a_missed_removal(world, group).await;
        world.wait(30).await;
        world.relay("c").back_up().await;
        world.change("dave", &group, "add", "finn").await;
        world.restore_links();
        let is_told = async |name| world[name].state(&group).await == Some(RoomState::Removed);
        world.until("dave is told", async || is_told("dave").await).await;
        world.wait(30).await;
        world.relay("c").restore().await;
        world.accept_all("finn").await;
        let is_told = async || world["finn"].state(&group).await == Some(RoomState::Removed);
        world.until("finn is told", is_told).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_founders_card_counts_for_an_invitation_that_was_declined_at_first() {
    story(async |world| {
        world.add_people("olga@a finn@b dave@c").await;
        let group = world.group("olga", "dave").await;
        move_after_a_missed_removal(world, group).await;
        world.change("dave", &group, "add", "finn").await;
        world.wait(30).await;
        let dave = world["dave"].alias().await;
        world["finn"].client.reject(Some(&dave)).await.expect("declined");
        world.restore_links();
        let is_told = async |name| world[name].state(&group).await == Some(RoomState::Removed);
        world.until("dave is told", async || is_told("dave").await).await;
        world.wait(30).await;
        world.offline("dave").await;
        world["finn"].client.accept(&dave).await.expect("accepted");
        let is_told = async || world["finn"].state(&group).await == Some(RoomState::Removed);
        world.until("finn is told", is_told).await;
    });
}

/// Bob still has Dave's offer when he is removed. Dave's successor then loses, and Dave is removed from the winner.
async fn accept_the_offer_of_a_loser(world: &mut World, is_bob_admin: bool) {
    world.add_people("olga@a bob@b dave@c").await;
    let group = world.group("olga", "bob dave").await;
    if is_bob_admin {
        world.change("olga", &group, "admin", "bob").await;
        world.wait(5).await;
    }
    world.cut("a", "c");
    world.move_group("dave", &group).await;
    world.wait(30).await;
    world.offline("dave").await;
    world.restore_links();
    world.change("olga", &group, "remove", "bob").await;
    world.wait(120).await;
    world.move_group("olga", &group).await;
    world.wait(30).await;
    world.online("dave").await;
    world.wait(30).await;
    world.change("olga", &group, "remove", "dave").await;
    world.wait(30).await;
    world.offline("dave").await;
    world.accept_all("bob").await;
    let is_told = async || {
        world["bob"].count_lines(&Conversation::Room(group), "dave@c.localhost added you").await == 1
            && world["bob"].state(&group).await == Some(RoomState::Removed)
    };
    world.until("bob is told", is_told).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_founder_who_is_removed_from_the_winner_withdraws_the_invitations_to_the_loser() {
    story(async |world| accept_the_offer_of_a_loser(world, false).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_admin_who_enters_the_loser_believes_its_founder() {
    story(async |world| accept_the_offer_of_a_loser(world, true).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_who_is_invited_to_the_winner_is_not_told_that_they_are_out() {
    story(async |world| {
        world.add_people("olga@a finn@b dave@c").await;
        let group = world.group("olga", "dave").await;
        world.change("olga", &group, "admin", "dave").await;
        world.wait(5).await;
        world.cut("a", "c");
        for name in ["olga", "dave"] {
            world.move_group(name, &group).await;
        }
        world.change("dave", &group, "add", "finn").await;
        world.wait(30).await;
        world.accept_all("finn").await;
        world.wait(30).await;
        world.offline("finn").await;
        world.restore_links();
        world.all_see("olga", &group, "olga:owner dave:admin finn:member").await;
        world.wait(60).await;
        world.change("olga", &group, "remove", "dave").await;
        world.wait(30).await;
        world.offline("dave").await;
        world.online("finn").await;
        world.wait(30).await;
        assert_eq!(world["finn"].state(&group).await, Some(RoomState::Active));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_founder_also_tells_somebody_whom_a_newcomer_has_invited() {
    story(async |world| {
        world.add_people("olga@a finn@b gus@b dave@c").await;
        let group = world.group("olga", "dave").await;
        let anybody_adds = RoomChange::Policy { write: None, add: Some(Role::Member), change: None };
        world["olga"].client.change_room(&group, &anybody_adds).await.expect("she owns it");
        world.wait(5).await;
        move_after_a_missed_removal(world, group).await;
        world.change("dave", &group, "add", "finn").await;
        world.joins("finn", &group).await;
        world.change("finn", &world["finn"].id_of(&group).await, "add", "gus").await;
        world.restore_links();
        world.wait(120).await;
        world.accept_all("gus").await;
        world.wait(30).await;
        let is_told = async || world["gus"].state(&group).await == Some(RoomState::Removed);
        if !is_told().await {
            world.say("gus", &Conversation::Room(world["gus"].id_of(&group).await), "hello").await;
        }
        world.until("gus is told", is_told).await;
    });
}

async fn follow_after_declining(world: &mut World, days: u64) {
    let group = group(world).await;
    let chat = Conversation::Room(group);
    world.recover("tablet", "adam", OldDevices::Keep).await;
    world.joins("tablet", &group).await;
    world.relay("a").kill().await;
    world.move_group("bob", &group).await;
    world.wait(60).await;
    world["adam"].client.decline_room_move(&group).await.expect("he is asked");
    world.wait(10).await;
    world.relay("a").start().await;
    world.until("Olga follows", async || world["olga"].client.follow_room(&group, None).await.is_ok()).await;
    world.wait(600).await;
    let refusal =
        world["adam"].client.follow_room(&group, None).await.expect_err("he has not named the offer");
    // Released versions fail with this kind of error, from which the exit code follows.
    assert!(matches!(&refusal, ClientError::Room { why, .. } if why.contains("--by")), "{refusal}");
    world.pass_days(days).await;
    world.change("olga", &group, "remove", "eve").await;
    world.say("bob", &chat, "meanwhile").await;
    world["adam"].client.accept(&world["bob"].alias().await).await.ok();
    world.never_gets("adam", "meanwhile").await;
    world["adam"].client.follow_room(&group, Some(&world["bob"].account)).await.expect("he has declined it");
    for name in ["adam", "tablet"] {
        world.gets(name, &chat, "meanwhile").await;
    }
    for text in world.all_hear_each_other("olga adam tablet bob", &group).await {
        world.never_gets("eve", &text).await;
    }
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_has_declined_a_move_follows_after_all() {
    story(async |world| follow_after_declining(world, 1).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_has_declined_a_move_follows_after_100_days() {
    story(async |world| follow_after_declining(world, 100).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_follows_a_declined_move_whose_founder_was_removed_since() {
    story(async |world| {
        let group = group(world).await;
        world.relay("a").kill().await;
        world.move_group("bob", &group).await;
        world.wait(60).await;
        world["adam"].client.decline_room_move(&group).await.expect("he is asked");
        world.relay("a").start().await;
        world
            .until("Olga follows", async || world["olga"].client.follow_room(&group, None).await.is_ok())
            .await;
        world.wait(600).await;
        world.change("olga", &group, "remove", "bob").await;
        world.wait(60).await;
        world["adam"]
            .client
            .follow_room(&group, Some(&world["bob"].account))
            .await
            .expect("he has declined it");
        for text in world.all_hear_each_other("olga adam cara", &group).await {
            world.never_gets("bob", &text).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_follows_the_losing_one_of_two_declined_moves_can_still_follow_the_winner() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b dave@c").await;
        let group = world.group("olga", "adam bob dave").await;
        world.relay("a").kill().await;
        world.cut("b", "c");
        let mut rivals = Vec::new();
        for name in ["bob", "dave"] {
            world.move_group(name, &group).await;
            rivals.push((world[name].client.room_moves(&group).await.expect("the group").current_room, name));
        }
        // The rank is the same, so the lower id wins.
        rivals.sort();
        world.restore_links();
        let adam = &world["adam"].client;
        let moves = async || adam.room_moves(&group).await.expect("the group");
        world.until("Adam has both offers", async || moves().await.offers.len() == 2).await;
        adam.decline_room_move(&group).await.expect("he is asked");
        for (left, (room, founder)) in [(1, rivals[1]), (0, rivals[0])] {
            adam.follow_room(&group, Some(&world[founder].account)).await.expect("he has declined it");
            world.until("Adam has followed", async || moves().await.current_room == room).await;
            assert_eq!(moves().await.declined.len(), left);
        }
        world.all_hear_each_other(&format!("adam {}", rivals[0].1), &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_was_offline_while_another_one_declined_a_move_can_follow_it() {
    story(async |world| {
        let group = group(world).await;
        world.recover("tablet", "adam", OldDevices::Keep).await;
        world.joins("tablet", &group).await;
        world.offline("tablet").await;
        world.relay("a").kill().await;
        world.move_group("bob", &group).await;
        world.wait(60).await;
        world["adam"].client.decline_room_move(&group).await.expect("he is asked");
        world.wait(10).await;
        world.online("tablet").await;
        world.wait(60).await;
        let bob = world["bob"].account;
        world["tablet"].client.follow_room(&group, Some(&bob)).await.expect("he has declined it");
        world.wait(60).await;
        world.all_hear_each_other("adam tablet bob", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn following_a_declined_move_accepts_no_other_request_of_the_mover() {
    story(async |world| {
        let group = group(world).await;
        world.introduce("bob", "adam").await;
        let other = world.group("bob", "adam").await;
        world.recover("tablet", "adam", OldDevices::Keep).await;
        world.joins("tablet", &other).await;
        world["adam"].client.leave(&other).await.expect("he is a member");
        world.wait(30).await;
        world.move_group("bob", &other).await;
        world.change("bob", &other, "add", "adam").await;
        world.relay("a").kill().await;
        world.move_group("bob", &group).await;
        world.wait(60).await;
        world["adam"].client.decline_room_move(&group).await.expect("he is asked");
        world.wait(10).await;
        assert_eq!(world["tablet"].state(&other).await, Some(RoomState::Left));
        let bob = world["bob"].account;
        world["adam"].client.follow_room(&group, Some(&bob)).await.expect("he has declined it");
        world.wait(60).await;
        world.all_hear_each_other("adam tablet bob", &group).await;
        assert_eq!(world["tablet"].state(&other).await, Some(RoomState::Left));
    });
}

#[test]
fn a_removed_person_who_has_followed_a_plain_member_and_then_moves_the_group_is_told() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b dave@c").await;
        let group = world.group("olga", "adam bob dave").await;
        world.change("olga", &group, "admin", "adam").await;
        world.cut("a", "b");
        world.move_group("bob", &group).await;
        world.wait(30).await;
        world["dave"].client.follow_room(&group, None).await.expect("he is asked");
        world.wait(10).await;
        world.offline("bob").await;
        world.change("olga", &group, "remove", "dave").await;
        world.wait(30).await;
        assert_eq!(world["dave"].state(&group).await, Some(RoomState::Active), "he waits for bob's word");
        world.relay("b").kill().await;
        world.move_group("dave", &group).await;
        world
            .until("dave is told", async || world["dave"].state(&group).await == Some(RoomState::Removed))
            .await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_has_heard_of_a_removal_comes_back_with_an_addition_that_needs_no_commit() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b cara@a").await;
        let group = world.group("olga", "adam bob cara").await;
        // Adam cannot remove another admin, so Bob keeps his leaf in Adam's room.
        for name in ["adam", "bob"] {
            world.change("olga", &group, "admin", name).await;
        }
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.offline("bob").await;
        world.cut("a", "b");
        for name in ["cara", "adam"] {
            world.move_group(name, &group).await;
        }
        world.wait(60).await;
        world.change("olga", &group, "remove", "bob").await;
        world.offline("olga").await;
        world.restore_links();
        world.wait(60).await;
        world.online("bob").await;
        world.wait(30).await;
        assert_eq!(world["bob"].state(&group).await, Some(RoomState::Removed));
        world.change("olga", &group, "add", "bob").await;
        world.online("olga").await;
        world.joins("bob", &group).await;
        world.all_hear_each_other("olga adam bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn two_moves_of_one_person_are_one_question() {
    story(async |world| {
        let group = dispute(world).await;
        world.move_group("adam", &group).await;
        world.restore_links();
        world.wait(120).await;
        world.move_group("adam", &group).await;
        world.wait(60).await;
        assert_eq!(world["cara"].count_lines(&Conversation::Room(group), "invites you").await, 2);
        assert_eq!(world["cara"].client.room_moves(&group).await.expect("the group").offers.len(), 1);
        world["cara"].client.follow_room(&group, None).await.expect("she is asked");
        world.all_hear_each_other("adam cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn messages_do_not_wait_for_an_accepted_move_of_somebody_who_was_removed() {
    story(async |world| {
        world.add_people("olga@a bob@b cara@b").await;
        let group = world.group("olga", "bob cara").await;
        let chat = Conversation::Room(group);
        world.cut("a", "b");
        world.move_group("bob", &group).await;
        world.wait(30).await;
        for name in ["bob", "cara"] {
            world.offline(name).await;
        }
        world["cara"].client.follow_room(&group, None).await.expect("she is asked");
        world.say("cara", &chat, "where are we?").await;
        world.change("olga", &group, "remove", "bob").await;
        world.restore_links();
        world.wait(120).await;
        world.online("cara").await;
        world.gets("olga", &chat, "where are we?").await;
        world.online("bob").await;
        world.never_gets("bob", "where are we?").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_admin_is_told_in_a_members_successor_that_the_owner_has_not_entered() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b").await;
        let group = world.group("olga", "adam bob").await;
        world.change("olga", &group, "admin", "adam").await;
        world.wait(10).await;
        world.offline("olga").await;
        world.relay("a").kill().await;
        world.move_group("bob", &group).await;
        world.relay("a").start().await;
        world.wait(300).await;
        world.offline("bob").await;
        world.move_group("olga", &group).await;
        world.change("olga", &group, "remove", "adam").await;
        world.online("olga").await;
        world.wait(60).await;
        world.online("bob").await;
        world.all_see("olga bob", &group, "olga:owner bob:member").await;
        let is_told = async || world["adam"].state(&group).await == Some(RoomState::Removed);
        world.until("adam is told", is_told).await;
    });
}
