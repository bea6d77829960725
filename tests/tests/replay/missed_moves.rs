//! Members who have missed a move: because of an outage, because they were offline, or because their backup is older.

use posthouse_client::{Conversation, OldDevices, RoomState};
use posthouse_spec::RoomId;

use crate::bed::{World, story};

async fn group_with_admin(world: &mut World) -> RoomId {
    world.add_people("olga@a bob@a adam@b cara@b nina@b").await;
    let group = world.group("olga", "adam bob cara").await;
    world.change("olga", &group, "admin", "adam").await;
    world.wait(30).await;
    group
}

/// Only Cara, a plain member, is online to let the new device in.
async fn recover_after_a_move(world: &mut World, name: &str, old: OldDevices) {
    let group = group_with_admin(world).await;
    world.back_up(name).await;
    world.move_group("adam", &group).await;
    world.wait(60).await;
    world.change("adam", &group, "add", "nina").await;
    for name in ["olga", "adam", "bob"] {
        world.offline(name).await;
    }
    world.recover_from_backup("phone", name, old).await;
    world.wait(120).await;
    world.online("adam").await;
    world
        .until("the phone is in", async || world["phone"].state(&group).await == Some(RoomState::Active))
        .await;
    world.all_hear_each_other("phone adam cara", &group).await;
}

#[test]
fn an_owner_recovers_from_a_backup_that_is_older_than_the_move() {
    story(async |world| recover_after_a_move(world, "olga", OldDevices::Revoke).await);
}

#[test]
fn a_member_recovers_from_a_backup_that_is_older_than_the_move() {
    story(async |world| recover_after_a_move(world, "bob", OldDevices::Keep).await);
}

#[test]
fn the_movers_invitation_does_not_block_a_later_addition() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.offline("bob").await;
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.say("cara", &chat, "with Bob").await;
        world.change("olga", &group, "remove", "bob").await;
        world.say("cara", &chat, "without Bob").await;
        world.online("bob").await;
        world.wait(30).await;
        world.change("olga", &group, "add", "bob").await;
        world.say("cara", &chat, "welcome back").await;
        world.gets("bob", &chat, "welcome back").await;
        world.gets("bob", &chat, "with Bob").await;
        world.never_gets("bob", "without Bob").await;
    });
}

async fn move_in_an_outage(world: &mut World) -> RoomId {
    let group = group_with_admin(world).await;
    world.cut("a", "b");
    world.move_group("adam", &group).await;
    world.wait(60).await;
    group
}

/// Adam adds Nina during the outage, and is offline when it ends.
async fn write_as_a_newcomer(world: &mut World) -> (RoomId, Conversation) {
    let group = move_in_an_outage(world).await;
    world.change("adam", &group, "add", "nina").await;
    world.joins("nina", &group).await;
    let chat = Conversation::Room(world["nina"].id_of(&group).await);
    world.say("nina", &chat, "hello from Nina").await;
    world.wait(30).await;
    world.offline("adam").await;
    world.restore_links();
    (group, chat)
}

#[test]
fn a_newcomers_message_reaches_those_who_arrive_with_a_second_move() {
    story(async |world| {
        let (group, chat) = write_as_a_newcomer(world).await;
        world.wait(300).await;
        world.move_group("adam", &group).await;
        world.online("adam").await;
        world.gets("olga", &Conversation::Room(group), "hello from Nina").await;
        assert_eq!(world["nina"].count_lines(&chat, "added olga").await, 0);
    });
}

#[test]
fn the_founder_brings_a_newcomer_along_after_the_followers_have_moved_on() {
    story(async |world| {
        let (group, _) = write_as_a_newcomer(world).await;
        world.wait(1_800).await;
        world.online("adam").await;
        world.all_see("olga nina", &group, "olga:owner adam:admin bob:member cara:member nina:member").await;
        world.gets("olga", &Conversation::Room(group), "hello from Nina").await;
    });
}

#[test]
fn receipts_count_the_members_who_have_not_arrived() {
    story(async |world| {
        let chat = Conversation::Room(move_in_an_outage(world).await);
        world.say("cara", &chat, "who is there?").await;
        world.wait(60).await;
        let sent = world["cara"].find(&chat, "who is there?").await.expect("her message");
        let receipts = world["cara"].client.receipts(sent.local).await.expect("her message");
        assert_eq!((world["cara"].receivers(&sent).await.len(), receipts.people.len()), (1, 3));
    });
}
