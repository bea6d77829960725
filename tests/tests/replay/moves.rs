//! Groups and accounts that change their relay.

use posthouse_client::Conversation;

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
        world.move_from_backup("alice", "phone", "b").await.expect("the account moves");
        world.all_hear_each_other("phone bob dave", &group).await;
        world.say("phone", &Conversation::Room(group), "salaries").await;
        world.never_gets("eve", "salaries").await;
        world.all_see("phone bob dave", &group, "phone:owner bob:member dave:member").await;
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
        world.move_from_backup("alice", "phone", "b").await.expect("the account moves");
        world.gets("phone", &world.with("bob").await, "tulips").await;
        world.wait(5).await;
        world.pass_days(32).await;
        let sent = world["bob"].find(&world.with("phone").await, "tulips").await.expect("his own message");
        assert_eq!(sent.reason, None);
    });
}
