//! Messages that were sent to a device after its user had lost it.

use posthouse_client::{Conversation, FileToSend, OldDevices, PrivacyChange, Treatment};
use posthouse_spec::RoomId;

use crate::bed::{World, story};

/// Olga writes to Bob directly and in a group, and he never connects that device again.
async fn write_to_a_lost_device(world: &mut World) -> RoomId {
    world.add_people("olga@a bob@b").await;
    world.introduce("olga", "bob").await;
    let group = world.group("olga", "bob").await;
    world.all_hear_each_other("olga bob", &group).await;
    world.wait(30).await;
    world.back_up("bob").await;
    world.offline("bob").await;
    world.say("olga", &world.with("bob").await, "for Bob").await;
    world.say("olga", &Conversation::Room(group), "for all").await;
    world.wait(5).await;
    group
}

async fn gets_both(world: &World, name: &str, group: RoomId) {
    world.gets(name, &world.with("olga").await, "for Bob").await;
    world.gets(name, &Conversation::Room(group), "for all").await;
}

/// Counts the lines which say that messages for an earlier device are lost.
async fn count_losses(world: &World, chat: &Conversation) -> usize {
    world["phone"].count_lines(chat, "from before this device was set up").await
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_from_a_backup_gets_them_although_nobody_writes_again() {
    story(async |world| {
        let group = write_to_a_lost_device(world).await;
        world.recover_from_backup("phone", "bob", OldDevices::Revoke).await;
        gets_both(world, "phone", group).await;
        assert_eq!(count_losses(world, &Conversation::Room(group)).await, 0);
    });
}

async fn recover_without_a_backup(world: &mut World, old: OldDevices) {
    let group = write_to_a_lost_device(world).await;
    world.recover("phone", "bob", old).await;
    world.joins("phone", &group).await;
    gets_both(world, "phone", group).await;
}

#[test]
fn a_device_without_a_backup_gets_them() {
    story(async |world| recover_without_a_backup(world, OldDevices::Revoke).await);
}

#[test]
fn it_gets_them_once_if_the_other_device_is_kept_and_found() {
    story(async |world| {
        recover_without_a_backup(world, OldDevices::Keep).await;
        world.online("bob").await;
        world.gets("phone", &world.with("olga").await, "hello to you").await;
        assert_eq!(world["phone"].count_lines(&world.with("olga").await, "for Bob").await, 1);
    });
}

#[test]
fn it_gets_nothing_from_before_the_membership() {
    story(async |world| {
        world.add_people("olga@a cara@a bob@b").await;
        let group = world.group("olga", "cara").await;
        let chat = Conversation::Room(group);
        world.say("olga", &chat, "before Bob").await;
        world.offline("bob").await;
        world.change("olga", &group, "add", "bob").await;
        world.say("olga", &chat, "with Bob").await;
        world.recover("phone", "bob", OldDevices::Revoke).await;
        world.joins("phone", &group).await;
        world.gets("phone", &chat, "with Bob").await;
        world.never_gets("phone", "before Bob").await;
        assert_eq!(count_losses(world, &chat).await, 0);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn they_follow_a_move_if_their_author_founds_the_new_room() {
    story(async |world| {
        let group = write_to_a_lost_device(world).await;
        world.add_relay("c", false).await;
        world.cut("a", "c");
        world.move_from_backup("bob", "c").await.expect("the relay is open");
        world.wait(60).await;
        world.offline("bob").await;
        world.restore_links();
        world.wait(120).await;
        world.say("olga", &world.with("bob").await, "found you").await;
        world.wait(60).await;
        world.online("bob").await;
        gets_both(world, "bob", group).await;
    });
}

#[test]
fn it_gets_them_from_a_room_that_the_group_has_left() {
    story(async |world| {
        let group = write_to_a_lost_device(world).await;
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.recover("phone", "bob", OldDevices::Revoke).await;
        world.joins("phone", &group).await;
        gets_both(world, "phone", world["phone"].id_of(&group).await).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn it_gets_the_first_message_of_a_stranger() {
    story(async |world| {
        world.add_people("olga@a bob@b").await;
        world.wait(10).await;
        world.offline("bob").await;
        world.say("olga", &world.with("bob").await, "may I ask?").await;
        world.wait(30).await;
        world.recover("phone", "bob", OldDevices::Revoke).await;
        world.wait(120).await;
        world.accept_all("phone").await;
        world.gets("phone", &world.with("olga").await, "may I ask?").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn it_gets_them_from_an_author_who_is_offline_during_the_recovery() {
    story(async |world| {
        let group = write_to_a_lost_device(world).await;
        world.add_people("cara@a").await;
        world.change("olga", &group, "add", "cara").await;
        world.joins("cara", &group).await;
        world.offline("olga").await;
        world.recover("phone", "bob", OldDevices::Revoke).await;
        world.joins("phone", &group).await;
        world.pass_days(3).await;
        world.online("olga").await;
        gets_both(world, "phone", group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn their_author_is_told_if_they_are_too_old_to_be_sent_again() {
    story(async |world| {
        let group = write_to_a_lost_device(world).await;
        world.pass_days(32).await;
        world.recover("phone", "bob", OldDevices::Revoke).await;
        world.joins("phone", &group).await;
        for (chat, text) in [(Conversation::Room(group), "for all"), (world.with("phone").await, "for Bob")] {
            world.say("olga", &chat, "a new phone?").await;
            world.wait(120).await;
            let sent = world["olga"].find(&chat, text).await.expect("her message");
            assert!(sent.reason.is_some() && world["olga"].receivers(&sent).await.is_empty(), "{sent:?}");
        }
    });
}

/// The relay reports nothing, because the mailbox of a revoked device is deleted before its mail expires.
#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_later_receipt_does_not_cover_them_if_their_author_answers_too_late() {
    story(async |world| {
        let group = write_to_a_lost_device(world).await;
        world.offline("olga").await;
        world.recover("phone", "bob", OldDevices::Revoke).await;
        world.pass_days(32).await;
        world.online("olga").await;
        world.joins("phone", &group).await;
        for (chat, text) in [(Conversation::Room(group), "for all"), (world.with("phone").await, "for Bob")] {
            world.say("olga", &chat, "a new phone?").await;
            world.wait(120).await;
            let sent = world["olga"].find(&chat, text).await.expect("her message");
            assert!(sent.reason.is_some() && world["olga"].receivers(&sent).await.is_empty(), "{sent:?}");
        }
        let read = world["olga"].find(&world.with("phone").await, "hello").await.expect("her message");
        assert_eq!((world["olga"].receivers(&read).await.len(), read.reason), (1, None));
    });
}

/// Nobody sends receipts, and the two authors answer too late.
async fn lose_messages_without_receipts(world: &mut World, has_backup: bool) {
    world.add_people("olga@a cara@a bob@b").await;
    let no_receipts = PrivacyChange { receipts: Some(false), ..PrivacyChange::default() };
    for name in ["olga", "cara", "bob"] {
        world[name].client.set_privacy(None, &no_receipts).await.expect("the vault works");
    }
    world.introduce("olga", "bob").await;
    let group = world.group("olga", "cara bob").await;
    world.back_up("bob").await;
    world.offline("bob").await;
    world.say("olga", &world.with("bob").await, "for Bob").await;
    for author in ["olga", "cara"] {
        world.say(author, &Conversation::Room(group), &format!("from {author}")).await;
        world.offline(author).await;
    }
    if has_backup {
        world.recover_from_backup("phone", "bob", OldDevices::Revoke).await;
    } else {
        world.recover("phone", "bob", OldDevices::Revoke).await;
    }
    world.pass_days(32).await;
    for author in ["olga", "cara"] {
        world.online(author).await;
    }
    world.joins("phone", &group).await;
    world.wait(300).await;
    for chat in [Conversation::Room(group), world.with("olga").await] {
        assert_eq!(count_losses(world, &chat).await, 1, "{chat:?}");
    }
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_from_a_backup_sees_a_loss_without_receipts() {
    story(async |world| lose_messages_without_receipts(world, true).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_without_a_backup_sees_it_too() {
    story(async |world| lose_messages_without_receipts(world, false).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_new_device_is_let_in_although_a_restore_has_lost_the_news_of_it() {
    story(async |world| {
        let group = write_to_a_lost_device(world).await;
        world.offline("olga").await;
        world.cut("a", "b");
        world.recover("phone", "bob", OldDevices::Revoke).await;
        world.relay("a").back_up().await;
        world.restore_links();
        world.wait(600).await;
        world.relay("a").restore().await;
        world.online("olga").await;
        world.joins("phone", &group).await;
        gets_both(world, "phone", group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_new_device_is_let_in_after_a_partition_of_a_month() {
    story(async |world| {
        let group = write_to_a_lost_device(world).await;
        world.cut("a", "b");
        world.recover("phone", "bob", OldDevices::Revoke).await;
        for _ in 0..2 {
            world.pass_days(16).await;
            world.wait(60).await;
        }
        world.say("olga", &Conversation::Room(group), "anybody there?").await;
        world.pass_days(1).await;
        world.wait(60).await;
        world.restore_links();
        world.pass_days(1).await;
        world.joins("phone", &group).await;
        world.gets("phone", &Conversation::Room(group), "anybody there?").await;
    });
}

/// Olga sends a file to be seen once to Bob's lost device. She sees that his new device does not get it.
async fn withhold_a_file(world: &mut World, group: RoomId) {
    let (chat, path) = (Conversation::Room(group), "code.txt".into());
    std::fs::write(&path, "4711").expect("the folder is writable");
    let file = FileToSend { path, name: None, treatment: Treatment::Original, voice: false, once: true };
    world["olga"].client.send_files(&chat, vec![file], "the door code").await.expect("a file");
    world.wait(30).await;
    world.recover("phone", "bob", OldDevices::Revoke).await;
    world.joins("phone", &group).await;
    world.never_gets("phone", "the door code").await;
    let sent = world["olga"].find(&chat, "the door code").await.expect("her message");
    assert_eq!(sent.reason.as_deref(), Some("no receipt from bob@b.localhost"));
    assert_eq!(count_losses(world, &chat).await, 1);
}

#[test]
fn a_file_to_be_seen_once_is_not_sent_to_a_later_device() {
    story(async |world| {
        let group = write_to_a_lost_device(world).await;
        withhold_a_file(world, group).await;
        gets_both(world, "phone", group).await;
    });
}

#[test]
fn its_author_also_sees_that_if_the_recipient_has_never_sent_a_receipt() {
    story(async |world| {
        world.add_people("olga@a bob@b").await;
        let group = world.group("olga", "bob").await;
        world.offline("bob").await;
        withhold_a_file(world, group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_chat_that_the_kept_device_has_cleared_does_not_stay_filled() {
    story(async |world| {
        let group = write_to_a_lost_device(world).await;
        world.online("bob").await;
        gets_both(world, "bob", group).await;
        world["bob"].client.clear_chat(&Conversation::Room(group), false).await.expect("his chat");
        world.offline("bob").await;
        world.recover("phone", "bob", OldDevices::Keep).await;
        world.gets("phone", &world.with("olga").await, "for Bob").await;
        world.wait(60).await;
        world.online("bob").await;
        world.until("it is cleared", async || !world["phone"].has_anywhere("for all").await).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_whose_backup_has_the_old_messages_sees_no_loss() {
    story(async |world| {
        let group = write_to_a_lost_device(world).await;
        world.online("bob").await;
        gets_both(world, "bob", group).await;
        world.pass_days(32).await;
        world.back_up("bob").await;
        world.offline("bob").await;
        world.recover_from_backup("phone", "bob", OldDevices::Revoke).await;
        world.all_hear_each_other("olga phone", &group).await;
        world.wait(120).await;
        for chat in [Conversation::Room(group), world.with("olga").await] {
            assert_eq!(count_losses(world, &chat).await, 0, "{chat:?}");
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_recovered_device_shows_a_loss_although_the_author_has_cleared_the_chat() {
    story(async |world| {
        world.add_people("olga@a bob@a").await;
        let group = world.group("olga", "bob").await;
        let chat = Conversation::Room(group);
        world.offline("bob").await;
        world.say("olga", &chat, "for the lost phone").await;
        world["olga"].client.clear_chat(&chat, false).await.expect("her chat");
        world.recover("phone", "bob", OldDevices::Revoke).await;
        let is_told = async || count_losses(world, &chat).await == 1;
        world.until("the new device shows the loss", is_told).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_message_that_has_disappeared_is_no_loss() {
    story(async |world| {
        world.add_people("olga@a bob@a").await;
        let group = world.group("olga", "bob").await;
        let chat = Conversation::Room(group);
        world.back_up("bob").await;
        world["olga"].client.set_timer(&chat, Some(10)).await.expect("her group");
        world.say("olga", &chat, "for ten seconds").await;
        world
            .until("it has disappeared", async || !world["olga"].has_anywhere("for ten seconds").await)
            .await;
        world.offline("bob").await;
        world.recover_from_backup("phone", "bob", OldDevices::Revoke).await;
        world.joins("phone", &group).await;
        world.wait(300).await;
        assert_eq!(count_losses(world, &chat).await, 0);
    });
}
