//! A relay is restored from a backup that is older than the removal of its last member from a group.

use posthouse_client::{Conversation, MessageState, RoomState};
use posthouse_spec::RoomId;

use crate::bed::{World, story};

/// Olga removes Dave while he is offline, after a backup of his relay.
async fn remove_unseen(world: &mut World, hub: &str, home: &str) -> RoomId {
    world.add_people(&format!("olga@{hub} bob@{hub} dave@{home}")).await;
    let group = world.group("olga", "bob dave").await;
    world.offline("dave").await;
    world.relay(home).back_up().await;
    world.change("olga", &group, "remove", "dave").await;
    world.wait(10).await;
    group
}

async fn learns_of_removal(world: &mut World, hub: &str, home: &str) {
    let group = remove_unseen(world, hub, home).await;
    world.relay(home).restore().await;
    world.online("dave").await;
    world.until("dave is told", async || world["dave"].state(&group).await == Some(RoomState::Removed)).await;
    assert_eq!(world["dave"].count_lines(&Conversation::Room(group), "removed you").await, 1);
}

#[test]
fn a_relay_whose_name_sorts_after_the_hub_learns_of_the_removal_again() {
    story(async |world| learns_of_removal(world, "a", "b").await);
}

#[test]
fn a_relay_whose_name_sorts_before_the_hub_learns_of_the_removal_again() {
    story(async |world| learns_of_removal(world, "b", "a").await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn nobody_writes_unheard_if_the_hub_no_longer_has_the_removal() {
    story(async |world| {
        let group = remove_unseen(world, "a", "b").await;
        // The hub deletes only commits that a snapshot of the room covers.
        for role in ["admin", "member"].repeat(40) {
            world.change("olga", &group, role, "bob").await;
        }
        world.pass_days(100).await;
        world.relay("b").restore().await;
        world.online("dave").await;
        let chat = Conversation::Room(group);
        world.say("dave", &chat, "anybody there?").await;
        let has_failed = async || {
            world["dave"]
                .find(&chat, "anybody there?")
                .await
                .is_some_and(|text| text.state == MessageState::Failed)
        };
        world.until("the text fails", has_failed).await;
        world.never_gets("olga", "anybody there?").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_owner_who_was_removed_after_her_backup_is_told_when_she_moves_with_it() {
    story(async |world| {
        world.add_relay("c", false).await;
        world.add_people("olga@a eve@b").await;
        let group = world.group("olga", "eve").await;
        world.change("olga", &group, "owner", "eve").await;
        world.wait(5).await;
        world.back_up("eve").await;
        world.offline("eve").await;
        for change in ["member", "remove"] {
            world.change("olga", &group, change, "eve").await;
        }
        world.relay("b").kill().await;
        world.move_from_backup("eve", "c").await.expect("the account is hers");
        let is_told = async || world["eve"].state(&group).await == Some(RoomState::Removed);
        world.until("eve is told", is_told).await;
    });
}
