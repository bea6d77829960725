//! Members who have missed a move: because of an outage, because they were offline, or because their backup is older.

use posthouse_client::{Conversation, OldDevices, RoomChange, RoomState};
use posthouse_spec::RoomId;
use posthouse_spec::room::Role;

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
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_owner_recovers_from_a_backup_that_is_older_than_the_move() {
    story(async |world| recover_after_a_move(world, "olga", OldDevices::Revoke).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_recovers_from_a_backup_that_is_older_than_the_move() {
    story(async |world| recover_after_a_move(world, "bob", OldDevices::Keep).await);
}

/// Replaces a lost device with one whose backup still has the group.
async fn recover_as_a_former_member(world: &mut World, name: &str, group: RoomId) {
    world.wait(900).await;
    world.offline(name).await;
    world.recover_from_backup("phone", name, OldDevices::Revoke).await;
    world
        .until("the group is closed", async || world["phone"].state(&group).await == Some(RoomState::Removed))
        .await;
    world.change("olga", &group, "add", "phone").await;
    world.joins("phone", &group).await;
    world.all_hear_each_other("phone olga", &group).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_recovered_device_learns_of_a_removal_since_its_backup() {
    story(async |world| {
        let group = group_with_admin(world).await;
        world.back_up("bob").await;
        world.change("olga", &group, "remove", "bob").await;
        recover_as_a_former_member(world, "bob", group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn it_also_does_if_its_relay_has_no_member_left() {
    story(async |world| {
        let group = group_with_admin(world).await;
        world.back_up("cara").await;
        world.change("olga", &group, "remove", "adam").await;
        world.change("olga", &group, "remove", "cara").await;
        recover_as_a_former_member(world, "cara", group).await;
    });
}

async fn back_up_before_a_move(world: &mut World) -> RoomId {
    let group = group_with_admin(world).await;
    world.back_up("bob").await;
    world.move_group("adam", &group).await;
    world.wait(60).await;
    group
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_recovered_device_learns_of_a_removal_from_a_successor() {
    story(async |world| {
        let group = back_up_before_a_move(world).await;
        world.change("olga", &group, "remove", "bob").await;
        recover_as_a_former_member(world, "bob", group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_recovered_device_learns_that_its_user_has_left_a_successor() {
    story(async |world| {
        let group = back_up_before_a_move(world).await;
        world["bob"].client.leave(&group).await.expect("he is a member");
        recover_as_a_former_member(world, "bob", group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_recovered_member_waits_while_the_others_are_offline() {
    story(async |world| {
        let group = back_up_before_a_move(world).await;
        world.change("olga", &group, "remove", "bob").await;
        world.offline("adam").await;
        world.change("olga", &group, "add", "bob").await;
        world.wait(30).await;
        world.joins("bob", &group).await;
        world.wait(900).await;
        for name in ["olga", "bob", "cara"] {
            world.offline(name).await;
        }
        world.recover_from_backup("phone", "bob", OldDevices::Revoke).await;
        world.wait(300).await;
        assert_eq!(world["phone"].state(&group).await, Some(RoomState::Waiting));
        world.online("adam").await;
        world.wait(60).await;
        world.all_hear_each_other("phone adam", &group).await;
    });
}

async fn recover_without_having_followed(world: &mut World) -> RoomId {
    let group = group_with_admin(world).await;
    world.back_up("bob").await;
    world.offline("bob").await;
    world.move_group("adam", &group).await;
    world.wait(60).await;
    world.recover_from_backup("phone", "bob", OldDevices::Revoke).await;
    world.wait(120).await;
    group
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_recovered_device_that_has_declined_a_move_can_follow_and_leave() {
    story(async |world| {
        let group = recover_without_having_followed(world).await;
        let (phone, chat) = (&world["phone"], Conversation::Room(group));
        world.say("phone", &chat, "a new phone").await;
        let reason = phone.find(&chat, "a new phone").await.and_then(|queued| queued.reason);
        assert!(reason.is_some_and(|reason| reason.contains("invites you")));
        phone.client.decline_room_move(&group).await.expect("he is asked");
        world.wait(600).await;
        let refusal = phone.client.leave(&group).await.expect_err("the device is not in the group");
        assert!(refusal.to_string().contains("can still follow"), "{refusal}");
        let declined = phone.client.room_moves(&group).await.expect("his group").declined;
        phone.client.follow_room(&group, Some(&declined[0].by.account)).await.expect("he has declined it");
        world.gets("olga", &chat, "a new phone").await;
        phone.client.leave(&group).await.expect("he is a member");
        world.all_see("olga", &group, "olga:owner adam:admin cara:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_group_that_waits_does_not_prevent_the_deletion_of_the_account() {
    story(async |world| {
        let group = recover_without_having_followed(world).await;
        let phone = &world["phone"];
        let refusal = phone.client.leave_all(false).await.expect_err("he may be the last owner");
        assert!(refusal.to_string().contains("--end-groups"), "{refusal}");
        let own = world.group("phone", "nina").await;
        let refusal = phone.client.leave_all(false).await.expect_err("the option would end this group");
        assert!(refusal.to_string().contains("last owner"), "{refusal}");
        world.change("phone", &own, "owner", "nina").await;
        assert!(phone.client.leave_all(true).await.expect("the group is skipped").is_empty());
        phone.client.delete_account(&phone.words).await.expect("his words");
        world.all_see("olga", &group, "olga:owner adam:admin cara:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_backup_does_not_vouch_for_a_successor_that_the_account_has_not_entered() {
    story(async |world| {
        let group = recover_without_having_followed(world).await;
        assert_eq!(
            world["phone"].count_lines(&Conversation::Room(group), "invites you to continue").await,
            1
        );
        let rooms = world["phone"].client.rooms().await.expect("a vault");
        let reason = rooms.into_iter().find(|room| room.room == group).and_then(|room| room.reason);
        assert!(reason.is_some_and(|reason| reason.contains("invites you")), "it waits for the user");
        world["phone"].client.follow_room(&group, None).await.expect("he is asked");
        world.wait(30).await;
        world.all_hear_each_other("phone adam", &group).await;
    });
}

/// Bob is offline while the group moves, and while he is removed.
async fn miss_a_move_and_a_removal(world: &mut World, movers: &[&str]) -> (RoomId, Conversation) {
    let group = group_with_admin(world).await;
    let chat = Conversation::Room(group);
    world.offline("bob").await;
    for mover in movers {
        world.move_group(mover, &group).await;
        world.wait(60).await;
    }
    world.say("cara", &chat, "with Bob").await;
    world.change("olga", &group, "remove", "bob").await;
    world.wait(5).await;
    world.say("cara", &chat, "without Bob").await;
    (group, chat)
}

async fn read_up_to_the_removal(world: &mut World, movers: &[&str]) {
    let (group, chat) = miss_a_move_and_a_removal(world, movers).await;
    world.online("bob").await;
    world.gets("bob", &chat, "with Bob").await;
    world.wait(30).await;
    assert_eq!(world["bob"].state(&group).await, Some(RoomState::Removed));
    assert!(world["bob"].client.requests().await.expect("a vault").is_empty());
    assert_eq!(world["bob"].count_lines(&chat, "removed you").await, 1);
    world.change("olga", &group, "add", "bob").await;
    world.say("cara", &chat, "welcome back").await;
    world.gets("bob", &chat, "welcome back").await;
    world.never_gets("bob", "without Bob").await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_is_removed_after_a_missed_move_is_not_invited() {
    story(async |world| read_up_to_the_removal(world, &["adam"]).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_is_removed_after_two_missed_moves_is_not_invited() {
    story(async |world| read_up_to_the_removal(world, &["adam", "olga"]).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_misses_a_move_a_removal_and_an_addition() {
    story(async |world| {
        let (group, chat) = miss_a_move_and_a_removal(world, &["adam"]).await;
        world.change("olga", &group, "add", "bob").await;
        world.wait(5).await;
        world.say("cara", &chat, "welcome back").await;
        for name in ["olga", "adam", "cara"] {
            world.offline(name).await;
        }
        world.online("bob").await;
        world.gets("bob", &chat, "with Bob").await;
        world.gets("bob", &chat, "welcome back").await;
        world.never_gets("bob", "without Bob").await;
        assert_eq!(world["bob"].count_lines(&chat, "removed you").await, 1);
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
#[ignore = "slow: `.ci/run --long stories` runs it"]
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
#[ignore = "slow: `.ci/run --long stories` runs it"]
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
#[ignore = "slow: `.ci/run --long stories` runs it"]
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

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_followers_reach_an_owner_who_has_missed_two_moves() {
    story(async |world| {
        let group = move_in_an_outage(world).await;
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.offline("adam").await;
        world.restore_links();
        world.wait(1_200).await;
        world.all_hear_each_other("olga bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_whom_a_newcomer_lets_in_keeps_the_groups_name() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let admins_decide =
            RoomChange::Policy { write: None, add: Some(Role::Admin), change: Some(Role::Admin) };
        world["olga"].client.change_room(&group, &admins_decide).await.expect("she is the owner");
        // Only Adam would repeat this name.
        world.rename("adam", &group, "Harvest").await.expect("he is an admin");
        world.wait(10).await;
        world.offline("cara").await;
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.change("adam", &group, "add", "nina").await;
        world.joins("nina", &group).await;
        world.change("olga", &group, "remove", "adam").await;
        world.wait(60).await;
        for name in ["olga", "adam", "bob"] {
            world.offline(name).await;
        }
        world.pass_days(32).await;
        world.wait(600).await;
        world.online("cara").await;
        world.wait(120).await;
        world.accept_all("cara").await;
        world.wait(30).await;
        assert_eq!(world["cara"].only_group().await, None, "a newcomer cannot vouch for the move");
        world.online("olga").await;
        world.until("the chats are merged", async || world["cara"].only_group().await.is_some()).await;
        let (cara, chat) = (&world["cara"], world["cara"].id_of(&group).await);
        assert_eq!(cara.client.room_profile(&chat).await.expect("her group").name, "Harvest");
        assert_eq!(cara.count_lines(&Conversation::Room(chat), "you moved").await, 0);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_movers_invitation_does_not_block_a_later_addition() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.offline("bob").await;
        world.move_group("adam", &group).await;
        world.wait(60).await;
        for name in ["adam", "bob"] {
            world.change("olga", &group, "remove", name).await;
            world.wait(5).await;
        }
        world.online("bob").await;
        world.wait(30).await;
        world.change("olga", &group, "add", "bob").await;
        world.say("cara", &chat, "welcome back").await;
        world.gets("bob", &chat, "welcome back").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removal_counts_although_the_device_first_enters_a_room_that_has_lost() {
    story(async |world| {
        let group = group_with_admin(world).await;
        world.offline("cara").await;
        world.cut("a", "b");
        world.move_group("adam", &group).await;
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.offline("adam").await;
        world.change("olga", &group, "remove", "cara").await;
        world.restore_links();
        world.wait(600).await;
        world.online("cara").await;
        world.wait(60).await;
        assert_eq!(world["cara"].state(&group).await, Some(RoomState::Removed));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_deletion_from_before_the_readers_removal_counts() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.say("bob", &chat, "a mistake").await;
        world.gets("cara", &chat, "a mistake").await;
        world.offline("cara").await;
        world.cut("a", "b");
        world.move_group("adam", &group).await;
        world.wait(60).await;
        let post = world["bob"].find(&chat, "a mistake").await.expect("his post");
        world["bob"].client.delete(post.local).await.expect("it is his");
        world.wait(5).await;
        world.restore_links();
        world.wait(600).await;
        world.change("olga", &group, "remove", "cara").await;
        world.online("cara").await;
        world.wait(60).await;
        assert!(!world["cara"].has_anywhere("a mistake").await);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_recovered_device_enters_the_successor_to_which_its_user_was_added_again() {
    story(async |world| {
        let group = group_with_admin(world).await;
        world.back_up("bob").await;
        world.change("olga", &group, "remove", "bob").await;
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.change("olga", &group, "add", "bob").await;
        world.joins("bob", &group).await;
        world.wait(900).await;
        for name in ["olga", "adam", "bob", "cara"] {
            world.offline(name).await;
        }
        world.recover_from_backup("phone", "bob", OldDevices::Revoke).await;
        world.wait(300).await;
        world.online("olga").await;
        world
            .until("the phone is in", async || world["phone"].state(&group).await == Some(RoomState::Active))
            .await;
        world.all_hear_each_other("phone olga", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_moves_the_account_learns_of_a_removal_since_its_backup() {
    story(async |world| {
        let group = group_with_admin(world).await;
        world.add_relay("c", false).await;
        world.back_up("cara").await;
        world.change("olga", &group, "remove", "cara").await;
        world.wait(60).await;
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.move_from_backup("cara", "c").await.expect("the relay is open");
        world
            .until("the group is closed", async || {
                world["cara"].state(&group).await == Some(RoomState::Removed)
            })
            .await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_admin_deletes_nothing_from_the_history_of_a_former_member() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.say("bob", &chat, "the minutes").await;
        world.gets("adam", &chat, "the minutes").await;
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.change("olga", &group, "remove", "bob").await;
        world.wait(60).await;
        let post = world["adam"].find(&chat, "the minutes").await.expect("he has it");
        world["adam"].client.delete(post.local).await.expect("he is an admin");
        world.wait(5).await;
        world.restore_links();
        world.until("Olga has deleted it", async || !world["olga"].has_anywhere("the minutes").await).await;
        world.wait(60).await;
        assert!(world["bob"].has_anywhere("the minutes").await);
    });
}
