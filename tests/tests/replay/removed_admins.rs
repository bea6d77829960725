//! What an admin has done before their removal, as a device sees it that learns of the removal first.

use posthouse_client::{Conversation, OldDevices, RoomChange, RoomState};
use posthouse_spec::RoomId;
use posthouse_spec::room::Role;

use crate::bed::{World, story};

async fn group_with_admin(world: &mut World) -> RoomId {
    world.add_people("olga@a cara@a nina@a mal@b bob@c").await;
    let group = world.group("olga", "mal bob cara").await;
    world.change("olga", &group, "admin", "mal").await;
    group
}

async fn move_as_admin(world: &World, group: RoomId) {
    world.move_group("mal", &group).await;
    world.wait(60).await;
}

async fn replace_cara_with_nina(world: &World, group: RoomId) {
    world.change("mal", &group, "remove", "cara").await;
    world.change("mal", &group, "add", "nina").await;
    world.say("mal", &Conversation::Room(group), "welcome, Nina").await;
    world.wait(20).await;
}

async fn bob_keeps_the_changes(world: &World, group: RoomId, role: &str) {
    let chat = Conversation::Room(group);
    world.joins("nina", &group).await;
    world.wait(120).await;
    world.accept_all("cara").await;
    world.all_see("olga bob", &group, &format!("olga:owner bob:{role} nina:member")).await;
    for text in world.all_hear_each_other("olga bob nina", &group).await {
        world.never_gets("mal", &text).await;
    }
    assert_eq!(world["cara"].state(&group).await, Some(RoomState::Removed));
    world.gets("bob", &chat, "welcome, Nina").await;
    assert_eq!(world["bob"].count_lines(&chat, "removed mal").await, 1);
    let lines = world["bob"].history(&chat).await;
    let place =
        |text| lines.iter().position(|line| line.text.as_ref().is_some_and(|line| line.contains(text)));
    // A device that goes straight to a later successor has no line for this move.
    assert!(place("mal@b.localhost moved") < place("welcome, Nina"));
}

async fn remove_while_bob_is_offline(world: &mut World, role: &str, moves_back: bool) {
    let group = group_with_admin(world).await;
    world.change("olga", &group, role, "bob").await;
    world.offline("bob").await;
    move_as_admin(world, group).await;
    replace_cara_with_nina(world, group).await;
    if moves_back {
        world.move_group("olga", &group).await;
        world.wait(30).await;
    }
    world.change("olga", &group, "remove", "mal").await;
    world.online("bob").await;
    bob_keeps_the_changes(world, group, role).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_was_offline_keeps_the_changes_of_a_removed_admin() {
    story(async |world| remove_while_bob_is_offline(world, "member", false).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_admin_who_was_offline_does_not_undo_them() {
    story(async |world| remove_while_bob_is_offline(world, "admin", false).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_changes_stay_if_the_owner_has_moved_the_group_again() {
    story(async |world| remove_while_bob_is_offline(world, "admin", true).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_text_from_before_the_removal_shows_although_its_room_is_a_former_one() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let admins_write = RoomChange::Policy { write: Some(Role::Admin), add: None, change: None };
        world["olga"].client.change_room(&group, &admins_write).await.expect("she is the owner");
        world.offline("bob").await;
        world.say("mal", &Conversation::Room(group), "in the first room").await;
        for text in ["in the second room", "in the third room"] {
            world.move_group("olga", &group).await;
            world.wait(30).await;
            world.say("mal", &Conversation::Room(group), text).await;
        }
        world.change("olga", &group, "remove", "mal").await;
        world.move_group("olga", &group).await;
        world.online("bob").await;
        for text in ["in the first room", "in the second room", "in the third room"] {
            world.gets("bob", &Conversation::Room(group), text).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn changes_that_overtake_a_waiting_removal_count_for_everybody() {
    story(async |world| {
        let group = group_with_admin(world).await;
        world.offline("bob").await;
        move_as_admin(world, group).await;
        world.offline("olga").await;
        world.change("olga", &group, "remove", "mal").await;
        replace_cara_with_nina(world, group).await;
        world.online("olga").await;
        world.wait(30).await;
        world.online("bob").await;
        bob_keeps_the_changes(world, group, "member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_is_cut_off_from_the_hub_keeps_the_changes() {
    story(async |world| {
        let group = group_with_admin(world).await;
        move_as_admin(world, group).await;
        world.cut("b", "c");
        replace_cara_with_nina(world, group).await;
        world.change("olga", &group, "remove", "mal").await;
        world.wait(30).await;
        world.restore_links();
        bob_keeps_the_changes(world, group, "member").await;
    });
}

/// Bob's move brings Mal back, who adds Nina while Olga is offline.
async fn add_nina_after_a_missed_removal(world: &mut World, group: RoomId) {
    world.cut("a", "b");
    world.cut("a", "c");
    world.change("olga", &group, "remove", "mal").await;
    world.offline("olga").await;
    world.move_group("bob", &group).await;
    world.wait(60).await;
    world.restore_links();
    world.wait(300).await;
    world.change("mal", &group, "add", "nina").await;
    world.joins("nina", &group).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_stranger_whom_an_admin_adds_after_their_removal_goes_with_them() {
    story(async |world| {
        let group = group_with_admin(world).await;
        world.change("olga", &group, "admin", "bob").await;
        add_nina_after_a_missed_removal(world, group).await;
        world.online("olga").await;
        world.all_see("olga bob cara", &group, "olga:owner bob:admin cara:member").await;
        for text in world.all_hear_each_other("olga bob cara", &group).await {
            world.never_gets("nina", &text).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_later_ban_does_not_make_the_stranger_count() {
    story(async |world| {
        let group = group_with_admin(world).await;
        world.change("olga", &group, "admin", "bob").await;
        world.move_group("olga", &group).await;
        world.wait(30).await;
        add_nina_after_a_missed_removal(world, group).await;
        world.change("olga", &group, "ban", "mal").await;
        world.online("olga").await;
        world.all_see("olga bob cara", &group, "olga:owner bob:admin cara:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removal_by_an_owner_who_has_missed_commits_reaches_the_person_and_has_a_line() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        move_as_admin(world, group).await;
        world.offline("olga").await;
        world.change("olga", &group, "remove", "mal").await;
        world.move_group("olga", &group).await;
        world.change("mal", &group, "add", "nina").await;
        world.pass_days(32).await;
        world.online("olga").await;
        world
            .until("bob is without mal", async || {
                !world["bob"].members(&group).await.contains_key(&world["mal"].account)
            })
            .await;
        world["mal"].client.send_texts(&chat, &["anybody there?"]).await.ok();
        world
            .until("mal is told", async || world["mal"].state(&group).await == Some(RoomState::Removed))
            .await;
        let lines = world["bob"].count_lines(&chat, "removed mal").await
            + world["bob"].count_lines(&chat, "no longer in the group: mal").await;
        assert_eq!(lines, 1);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_members_leave_a_hub_without_members_that_has_lost_the_room() {
    story(async |world| {
        let group = group_with_admin(world).await;
        world.relay("b").back_up().await;
        move_as_admin(world, group).await;
        world.change("olga", &group, "remove", "mal").await;
        world.relay("b").restore().await;
        world.change("olga", &group, "remove", "cara").await;
        world.all_see("olga bob", &group, "olga:owner bob:member").await;
        world.all_hear_each_other("olga bob", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_lost_invitation_comes_again_although_the_inviter_was_the_last_member_at_the_hub() {
    story(async |world| {
        world.add_people("olga@a mal@b nina@c").await;
        world.introduce("olga", "nina").await;
        let group = world.group("olga", "mal").await;
        world.change("olga", &group, "admin", "mal").await;
        world.offline("nina").await;
        world.relay("c").back_up().await;
        move_as_admin(world, group).await;
        world.change("mal", &group, "add", "nina").await;
        world.change("olga", &group, "remove", "mal").await;
        world.relay("c").restore().await;
        world.online("nina").await;
        world.say("olga", &Conversation::Room(group), "are you there?").await;
        world.joins("nina", &group).await;
        world.gets("nina", &Conversation::Room(world["nina"].id_of(&group).await), "are you there?").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_has_kept_the_invitation_of_a_removed_founder_for_a_month_follows() {
    story(async |world| {
        let group = group_with_admin(world).await;
        world.cut("a", "b");
        move_as_admin(world, group).await;
        assert_eq!(world["bob"].count_lines(&Conversation::Room(group), "invites you to continue").await, 1);
        world.offline("bob").await;
        world.restore_links();
        world.wait(300).await;
        world.pass_days(32).await;
        world.change("olga", &group, "remove", "mal").await;
        world.online("bob").await;
        world.all_hear_each_other("olga bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_edit_from_before_the_demotion_counts_although_its_room_is_a_former_one() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        let admins_write = RoomChange::Policy { write: Some(Role::Admin), add: None, change: None };
        world["olga"].client.change_room(&group, &admins_write).await.expect("she is the owner");
        world.offline("bob").await;
        for room in 0..3 {
            world.say("mal", &chat, "at nine").await;
            let post = world["mal"].find(&chat, "at nine").await.expect("his post");
            world["mal"].client.edit(post.local, &format!("at ten in room {room}")).await.expect("it is his");
            world.wait(5).await;
            world.move_group("olga", &group).await;
            world.wait(30).await;
        }
        world.change("olga", &group, "member", "mal").await;
        world.move_group("olga", &group).await;
        world.online("bob").await;
        for room in 0..3 {
            world.gets("bob", &chat, &format!("at ten in room {room}")).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_deletion_from_between_the_demotion_and_the_removal_does_not_count() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.say("mal", &chat, "hello").await;
        world.gets("bob", &chat, "hello").await;
        world.offline("bob").await;
        // Bob cannot attribute the messages of this new device until he reaches Mal's relay, and knows both decisions by then.
        world.recover("mal2", "mal", OldDevices::Keep).await;
        world.joins("mal2", &group).await;
        for text in ["a draft", "the minutes"] {
            world.say("cara", &chat, text).await;
            world.gets("mal2", &chat, text).await;
        }
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        for (text, decision) in [("a draft", "member"), ("the minutes", "remove")] {
            let post = world["mal2"].find(&chat, text).await.expect("he has it");
            world["mal2"].client.delete(post.local).await.expect("he takes himself for an admin");
            world.wait(60).await;
            world.change("olga", &group, decision, "mal").await;
            world.wait(60).await;
        }
        world.cut("b", "c");
        world.online("bob").await;
        world.wait(60).await;
        world.restore_links();
        world.wait(600).await;
        assert!(!world["bob"].has_anywhere("a draft").await);
        assert!(world["bob"].has_anywhere("the minutes").await);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_was_offline_learns_of_a_demotion_before_it_deletes() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.say("mal", &chat, "hello").await;
        for text in ["a draft", "the minutes"] {
            world.say("cara", &chat, text).await;
            world.gets("mal", &chat, text).await;
            world.gets("bob", &chat, text).await;
        }
        world.offline("bob").await;
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.wait(60).await;
        for (text, decision) in [("a draft", "member"), ("the minutes", "remove")] {
            let post = world["mal"].find(&chat, text).await.expect("he has it");
            world["mal"].client.delete(post.local).await.expect("he takes himself for an admin");
            world.wait(60).await;
            world.change("olga", &group, decision, "mal").await;
            world.wait(60).await;
        }
        world.online("bob").await;
        world.wait(60).await;
        assert!(!world["bob"].has_anywhere("a draft").await);
        assert!(world["bob"].has_anywhere("the minutes").await);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_was_offline_learns_of_a_removal_before_it_applies_settings() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.say("mal", &chat, "hello").await;
        world.gets("bob", &chat, "hello").await;
        world.offline("bob").await;
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.say("mal", &chat, "as a member").await;
        world.rename("mal", &group, "Harvest").await.expect("he is an admin");
        world.wait(60).await;
        world.change("olga", &group, "remove", "mal").await;
        world.wait(60).await;
        world.rename("mal", &group, "Weeds").await.expect("he takes himself for an admin");
        world.wait(60).await;
        world.online("bob").await;
        world.gets("bob", &chat, "as a member").await;
        world.wait(60).await;
        assert_eq!(world["bob"].client.room_profile(&group).await.expect("his group").name, "Harvest");
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_was_offline_learns_of_a_removal_before_it_shows_texts() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.say("mal", &chat, "hello").await;
        world.gets("bob", &chat, "hello").await;
        world.offline("bob").await;
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.say("mal", &chat, "as a member").await;
        world.wait(60).await;
        world.change("olga", &group, "remove", "mal").await;
        world.wait(60).await;
        world.say("mal", &chat, "after my removal").await;
        world.online("bob").await;
        world.gets("bob", &chat, "as a member").await;
        world.never_gets("bob", "after my removal").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_text_that_waits_for_a_successor_shows_although_its_author_leaves() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.say("mal", &chat, "hello").await;
        world.gets("bob", &chat, "hello").await;
        world.offline("bob").await;
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.wait(60).await;
        // Both reach Bob's relay after the time of the leave.
        world.cut("b", "c");
        world.say("mal", &chat, "goodbye").await;
        world["mal"].client.leave(&group).await.expect("he is a member");
        world.wait(60).await;
        world.restore_links();
        world.cut("a", "b");
        world.wait(600).await;
        world.online("bob").await;
        world.gets("bob", &chat, "goodbye").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_member_who_leaves_the_former_room_stays_unheard() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.say("mal", &chat, "hello").await;
        world.gets("bob", &chat, "hello").await;
        world.offline("bob").await;
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.change("olga", &group, "remove", "mal").await;
        world.wait(60).await;
        world.say("mal", &chat, "after my removal").await;
        world["mal"].client.leave(&group).await.expect("he takes himself for a member");
        world.wait(60).await;
        world.online("bob").await;
        world.never_gets("bob", "after my removal").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_text_that_waits_for_a_successor_shows_although_another_device_leaves() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.recover("laptop", "bob", OldDevices::Keep).await;
        world.all_hear_each_other("olga mal bob laptop", &group).await;
        world.offline("laptop").await;
        world.cut("a", "b");
        move_as_admin(world, group).await;
        world.say("olga", &chat, "we stay here").await;
        world.gets("bob", &chat, "we stay here").await;
        world["bob"].client.leave(&group).await.expect("he is a member");
        world.wait(30).await;
        world.online("laptop").await;
        world.gets("laptop", &chat, "we stay here").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leave_whose_commit_has_overtaken_it_causes_no_warning() {
    story(async |world| {
        let group = group_with_admin(world).await;
        world.all_hear_each_other("olga mal bob cara", &group).await;
        world.offline("bob").await;
        world.cut("a", "b");
        move_as_admin(world, group).await;
        world["cara"].client.leave(&group).await.expect("she is a member");
        world.wait(30).await;
        world.online("bob").await;
        world.wait(60).await;
        assert_eq!(world["bob"].count_lines(&Conversation::Room(group), "cara@a.localhost left").await, 1);
        assert!(world["bob"].notices.lock().iter().all(|notice| notice.code != "bad-leave"));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_connection_that_ends_early_does_not_let_a_removed_admin_delete() {
    story(async |world| {
        let group = group_with_admin(world).await;
        let chat = Conversation::Room(group);
        world.say("mal", &chat, "hello").await;
        world.say("cara", &chat, "the minutes").await;
        for name in ["mal", "bob"] {
            world.gets(name, &chat, "the minutes").await;
        }
        world.offline("bob").await;
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.change("olga", &group, "remove", "mal").await;
        world.wait(60).await;
        let post = world["mal"].find(&chat, "the minutes").await.expect("he has it");
        world["mal"].client.delete(post.local).await.expect("he takes himself for an admin");
        world.wait(60).await;
        world.relay("a").freeze().await;
        world.online("bob").await;
        world.offline("bob").await;
        world.relay("a").start().await;
        world.wait(600).await;
        world.online("bob").await;
        world.all_see("bob", &group, "olga:owner bob:member cara:member").await;
        assert!(world["bob"].has_anywhere("the minutes").await);
    });
}
