//! A suspended owner moves while her relay is down, so that a guest at another relay cannot learn of the suspension.

use posthouse_client::{Conversation, OldDevices, RoomState};
use posthouse_spec::RoomId;

use crate::bed::{World, story};

const ALL: &str = "olga adam bob gus";

/// Olga owns the group, and Adam is its admin. Her client continues the group at b, where Gus is.
async fn move_during_outage(world: &mut World, has_team: bool) -> RoomId {
    world.add_relay("a", true).await;
    world.add_people("olga@a adam@a bob@a gus@b").await;
    let group = world.group("olga", if has_team { "gus" } else { "adam bob gus" }).await;
    if has_team {
        world.operate("a", "teams create Sales").await;
        world.operate("a", "teams add Sales olga adam bob").await;
        world.follow_teams("olga", &group).await;
        for name in ["adam", "bob"] {
            world.joins(name, &group).await;
        }
    }
    world.change("olga", &group, "admin", "adam").await;
    world.wait(30).await;
    for name in ["olga", "gus"] {
        world.offline(name).await;
    }
    world.operate("a", "accounts suspend olga").await;
    world.wait(30).await;
    world.relay("a").kill().await;
    world.move_account("olga", "b").await.expect("the account is hers");
    world.online("gus").await;
    world.wait(60).await;
    group
}

async fn is_at(world: &World, name: &str, group: &RoomId, hub: &str) -> bool {
    world[name].client.room(group).await.expect("the group").hub.as_str() == hub
}

/// Adam readmits Olga. Everybody is then in one room at the organisation's relay, and she no longer counts as gone.
async fn readmit(world: &World, group: &RoomId) {
    world.change("adam", group, "add", "olga").await;
    assert!(!world["adam"].client.room_moves(group).await.expect("the group").takes_over);
    world.wait(300).await;
    world.all_see(ALL, group, "olga:owner adam:admin bob:member gus:member").await;
    world.all_hear_each_other(ALL, group).await;
    for name in ALL.split(' ') {
        let client = &world[name].client;
        assert!(is_at(world, name, group, "a.localhost").await, "{name}");
        assert!(!client.room_moves(group).await.expect("the group").takes_over, "{name}");
        assert_eq!(client.room_teams(group).await.expect("the group").leavers.len(), 0, "{name}");
    }
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_guest_who_has_followed_a_suspended_owner_comes_back_when_her_relay_answers() {
    story(async |world| {
        let group = move_during_outage(world, false).await;
        let chat = Conversation::Room(group);
        assert!(is_at(world, "gus", &group, "b.localhost").await);
        world.say("gus", &chat, "hello?").await;
        world.relay("a").start().await;
        world.gets("adam", &chat, "hello?").await;
        world
            .until("olga waits", async || world["olga"].state(&group).await == Some(RoomState::Waiting))
            .await;
        for name in ["olga", "gus"] {
            assert_eq!(world[name].client.members(&group).await.expect("the group").len(), 4, "{name}");
        }
        assert_eq!(world["gus"].count_lines(&chat, "this group has moved to a.localhost").await, 1);
        let texts = world.all_hear_each_other("adam bob gus", &group).await;
        readmit(world, &group).await;
        for text in texts {
            world.never_gets("olga", &text).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_guest_comes_back_from_a_suspended_owners_successor_although_she_is_readmitted_at_once() {
    story(async |world| {
        let group = move_during_outage(world, false).await;
        world.wait(3_600).await;
        world.relay("a").start().await;
        world.wait(60).await;
        world.change("adam", &group, "add", "olga").await;
        world.wait(300).await;
        world.all_see(ALL, &group, "olga:owner adam:admin bob:member gus:member").await;
        world.all_hear_each_other(ALL, &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_guests_open_offer_does_not_come_into_force_with_the_readmission_of_its_suspended_founder() {
    story(async |world| {
        let group = move_during_outage(world, true).await;
        assert_eq!(world["gus"].client.room_moves(&group).await.expect("the group").offers.len(), 1);
        world.relay("a").start().await;
        world
            .until("olga waits", async || world["olga"].state(&group).await == Some(RoomState::Waiting))
            .await;
        world.wait(30).await;
        readmit(world, &group).await;
        let moved = "moved this group to b.localhost";
        assert_eq!(world["gus"].count_lines(&Conversation::Room(group), moved).await, 0);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_guest_who_has_come_back_follows_again_if_the_suspension_ends() {
    story(async |world| {
        let group = move_during_outage(world, false).await;
        world.relay("a").start().await;
        world.wait(300).await;
        assert!(is_at(world, "gus", &group, "a.localhost").await);
        world.operate("a", "accounts restore olga").await;
        world.say("adam", &Conversation::Room(group), "she may stay").await;
        world.wait(300).await;
        world.all_hear_each_other(ALL, &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_guest_comes_back_to_a_group_that_an_admin_has_taken_over_meanwhile() {
    story(async |world| {
        let group = move_during_outage(world, false).await;
        world.offline("gus").await;
        world.relay("a").start().await;
        world.wait(60).await;
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.online("gus").await;
        world.all_see("adam bob gus", &group, "adam:owner olga:member bob:member gus:member").await;
        for text in world.all_hear_each_other("adam bob gus", &group).await {
            world.never_gets("olga", &text).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_second_device_of_a_guest_learns_why_the_account_has_come_back() {
    story(async |world| {
        let group = move_during_outage(world, false).await;
        let chat = Conversation::Room(group);
        world.recover("gus2", "gus", OldDevices::Keep).await;
        world.joins("gus2", &group).await;
        world.offline("gus2").await;
        world.relay("a").start().await;
        world.wait(300).await;
        world.online("gus2").await;
        world.wait(300).await;
        for text in world.all_hear_each_other("adam bob gus gus2", &group).await {
            world.never_gets("olga", &text).await;
        }
        assert_eq!(world["gus2"].count_lines(&chat, "you moved").await, 0);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_relay_cannot_undo_an_ordinary_move_by_a_later_suspension() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a bob@a gus@b").await;
        let group = world.group("olga", "bob gus").await;
        world.offline("bob").await;
        world.relay("a").back_up().await;
        world.move_account("olga", "b").await.expect("the account is hers");
        world.wait(600).await;
        // The restored relay does not know of her move.
        world.relay("a").restore().await;
        world.operate("a", "accounts suspend olga").await;
        world.pass_days(2).await;
        world.all_hear_each_other("olga gus", &group).await;
        assert!(is_at(world, "gus", &group, "b.localhost").await);
    });
}
