//! Groups and accounts that change their relay.

use posthouse_client::Conversation;
use posthouse_client::OldDevices;
use posthouse_client::RoomState;

use crate::bed::story;

#[test]
fn a_move_from_a_backup_keeps_later_bans_and_later_members() {
    story(async |world| {
        world.add_people("alice@a bob@b eve@b dave@b").await;
        let group = world.group("alice", "bob eve").await;
        world.back_up("alice").await;
        world.change("alice", &group, "ban", "eve").await;
        world.change("alice", &group, "add", "dave").await;
        world.joins("dave", &group).await;
        world.relay("a").kill().await;
        world.move_from_backup("alice", "b").await.expect("the account moves");
        world.all_hear_each_other("alice bob dave", &group).await;
        world.say("alice", &Conversation::Room(group), "salaries").await;
        world.never_gets("eve", "salaries").await;
        world.all_see("alice bob dave", &group, "alice:owner bob:member dave:member").await;
    });
}

#[test]
fn a_removal_after_the_move_from_a_dead_hub_holds_for_everybody() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b eve@b").await;
        let group = world.group("olga", "adam bob eve").await;
        world.change("olga", &group, "admin", "adam").await;
        world.relay("a").kill().await;
        world.move_group("adam", &group).await;
        world.change("adam", &group, "remove", "eve").await;
        world.say("bob", &Conversation::Room(group), "salaries").await;
        world.never_gets("eve", "salaries").await;
        world.gets("adam", &Conversation::Room(group), "salaries").await;
        world.relay("a").start().await;
        world.all_hear_each_other("olga adam bob", &group).await;
        world.all_see("olga adam bob", &group, "olga:owner adam:admin bob:member").await;
    });
}

#[test]
fn a_move_by_an_admin_changes_the_hub_and_no_role() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@a").await;
        let group = world.group("olga", "adam bob").await;
        world.change("olga", &group, "admin", "adam").await;
        world.move_group("adam", &group).await;
        world.all_hear_each_other("olga adam bob", &group).await;
        world.all_see("olga adam bob", &group, "olga:owner adam:admin bob:member").await;
        assert_eq!(world["bob"].client.room(&group).await.expect("the group").hub.as_str(), "b.localhost");
    });
}

#[test]
fn somebody_who_is_added_during_a_move_comes_along() {
    story(async |world| {
        world.add_people("olga@a adam@b dave@a").await;
        let group = world.group("olga", "adam").await;
        world.change("olga", &group, "owner", "adam").await;
        world.cut("a", "b");
        world.move_group("adam", &group).await;
        world.change("olga", &group, "add", "dave").await;
        world.joins("dave", &group).await;
        world.restore_links();
        world.wait(120).await;
        world.all_hear_each_other("olga adam dave", &group).await;
        world.all_see("olga adam dave", &group, "olga:owner adam:owner dave:member").await;
    });
}

#[test]
fn a_plain_member_cannot_move_a_healthy_group() {
    story(async |world| {
        world.add_people("alice@a mal@b").await;
        let group = world.group("alice", "mal").await;
        let refused =
            world["mal"].client.move_room(&group).await.expect_err("the hub and the owner are well");
        assert!(refused.to_string().contains("admin"), "{refused}");
    });
}

#[test]
fn a_message_to_a_dead_relay_reaches_the_new_device_of_its_recipient() {
    story(async |world| {
        world.add_people("alice@a bob@b").await;
        world.introduce("bob", "alice").await;
        world.back_up("alice").await;
        world.relay("a").kill().await;
        world.say("bob", &world.with("alice").await, "tulips").await;
        world.move_from_backup("alice", "b").await.expect("the account moves");
        world.gets("alice", &world.with("bob").await, "tulips").await;
        world.wait(5).await;
        world.pass_days(32).await;
        let sent = world["bob"].find(&world.with("alice").await, "tulips").await.expect("his own message");
        assert_eq!(sent.reason, None);
    });
}

#[test]
fn two_successors_of_a_partition_end_in_one_without_the_removed_members() {
    story(async |world| {
        world.add_people("olga@a bob@b dave@b cara@c erin@c").await;
        let group = world.group("olga", "bob dave cara erin").await;
        for admin in ["bob", "cara"] {
            world.change("olga", &group, "admin", admin).await;
        }
        world.relay("a").kill().await;
        world.cut("b", "c");
        // Each side removes a member, so one removal is in the room that loses.
        for (admin, member) in [("bob", "dave"), ("cara", "erin")] {
            world.move_group(admin, &group).await;
            world.wait(60).await;
            world.change(admin, &group, "remove", member).await;
            world.say(admin, &Conversation::Room(group), &format!("without {member}")).await;
        }
        world.restore_links();
        world.all_hear_each_other("bob cara", &group).await;
        world.relay("a").start().await;
        world.all_see("olga bob cara", &group, "olga:owner bob:admin cara:admin").await;
        world.gets("cara", &Conversation::Room(group), "without dave").await;
        world.never_gets("dave", "without dave").await;
        world.never_gets("erin", "without erin").await;
    });
}

#[test]
fn an_acting_owner_stays_an_admin_through_further_moves() {
    story(async |world| {
        world.add_people("olga@a adam@b cara@c").await;
        let group = world.group("olga", "adam cara").await;
        for admin in ["adam", "cara"] {
            world.change("olga", &group, "admin", admin).await;
        }
        world.relay("a").kill().await;
        for admin in ["adam", "adam", "cara"] {
            world.move_group(admin, &group).await;
            world.wait(60).await;
            world.all_hear_each_other("adam cara", &group).await;
        }
        world.relay("a").start().await;
        world.all_see("olga adam cara", &group, "olga:owner adam:admin cara:admin").await;
    });
}

#[test]
fn the_successor_of_a_device_that_is_revoked_since_is_an_offer() {
    story(async |world| {
        world.add_people("alice@a bob@b").await;
        let group = world.group("bob", "alice").await;
        world.change("bob", &group, "admin", "alice").await;
        world.offline("bob").await;
        world.move_group("alice", &group).await;
        world.offline("alice").await;
        world.recover("phone", "alice", OldDevices::Revoke).await;
        world.online("bob").await;
        let is_asked =
            async || world["bob"].client.room_moves(&group).await.is_ok_and(|moves| moves.offers.len() == 1);
        world.until("bob is asked", is_asked).await;
        assert_eq!(world["bob"].client.room(&group).await.expect("the group").hub.as_str(), "b.localhost");
    });
}

#[test]
fn somebody_who_is_added_again_during_a_move_comes_along() {
    story(async |world| {
        world.add_people("olga@a adam@b dave@a").await;
        let group = world.group("olga", "adam dave").await;
        world.change("olga", &group, "admin", "adam").await;
        world.change("olga", &group, "remove", "dave").await;
        world.cut("a", "b");
        world.move_group("adam", &group).await;
        world.change("olga", &group, "add", "dave").await;
        world.joins("dave", &group).await;
        world.restore_links();
        world.wait(120).await;
        world.all_hear_each_other("olga adam dave", &group).await;
    });
}

#[test]
fn a_removal_that_waits_for_a_dead_hub_reaches_the_former_room() {
    story(async |world| {
        world.add_people("olga@a adam@b eve@b").await;
        let group = world.group("olga", "adam eve").await;
        world.change("olga", &group, "admin", "adam").await;
        world.relay("a").kill().await;
        world.change("adam", &group, "remove", "eve").await;
        world.move_group("adam", &group).await;
        world
            .until("eve is told", async || world["eve"].state(&group).await == Some(RoomState::Removed))
            .await;
    });
}

#[test]
fn somebody_who_is_added_again_after_a_move_has_one_chat() {
    story(async |world| {
        world.add_people("olga@a bob@b dave@b").await;
        let group = world.group("olga", "bob dave").await;
        world.change("olga", &group, "remove", "dave").await;
        // Bob misses everything else, and keeps the removal in mind.
        world.offline("bob").await;
        world.move_group("olga", &group).await;
        world.change("olga", &group, "add", "dave").await;
        world.joins("dave", &group).await;
        world.pass_days(32).await;
        world.online("bob").await;
        world.wait(60).await;
        world.all_hear_each_other("olga bob dave", &group).await;
        assert_eq!(world["dave"].client.rooms().await.expect("the rooms").len(), 1);
    });
}

#[test]
fn a_move_from_a_backup_keeps_a_later_removal_that_only_plain_members_know() {
    story(async |world| {
        world.add_people("alice@a bob@b eve@b").await;
        let group = world.group("alice", "bob eve").await;
        world.back_up("alice").await;
        world.change("alice", &group, "remove", "eve").await;
        world.relay("a").kill().await;
        world.move_from_backup("alice", "b").await.expect("the account moves");
        world.wait(120).await;
        world.all_see("alice bob", &group, "alice:owner bob:member").await;
        world.all_hear_each_other("alice bob", &group).await;
    });
}
