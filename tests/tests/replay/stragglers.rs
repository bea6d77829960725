//! Members whom a move has not reached, and questions that it has left open.

use posthouse_client::Conversation;

use crate::bed::story;

#[test]
fn an_offer_ends_with_the_removal_of_its_founder() {
    story(async |world| {
        world.add_people("olga@a bob@b dave@c").await;
        let group = world.group("olga", "bob dave").await;
        world.cut("a", "b");
        world.move_group("bob", &group).await;
        world.wait(120).await;
        world.offline("bob").await;
        assert_eq!(world["dave"].client.room_moves(&group).await.expect("the group").offers.len(), 1);
        world.change("olga", &group, "remove", "bob").await;
        world.all_see("dave", &group, "olga:owner dave:member").await;
        assert_eq!(world["dave"].client.room_moves(&group).await.expect("the group").offers.len(), 0);
    });
}

#[test]
fn an_owner_comes_along_whose_invitation_has_stayed_at_their_former_relay() {
    story(async |world| {
        world.add_people("olga@a adam@b dave@c").await;
        let group = world.group("olga", "adam dave").await;
        world.change("olga", &group, "admin", "adam").await;
        world.move_group("adam", &group).await;
        world.all_hear_each_other("olga adam dave", &group).await;
        world.offline("olga").await;
        world.move_group("adam", &group).await;
        world.wait(30).await;
        world.relay("a").kill().await;
        world.move_account("olga", "c").await.expect("the account moves");
        world.all_hear_each_other("olga adam dave", &group).await;
        world.all_see("olga adam dave", &group, "olga:owner adam:admin dave:member").await;
    });
}

#[test]
fn a_member_who_reaches_a_successor_late_and_with_a_new_device_gets_what_was_written_meanwhile() {
    story(async |world| {
        world.add_people("olga@a bob@b dave@c").await;
        let group = world.group("olga", "bob dave").await;
        let chat = Conversation::Room(group);
        world.back_up("dave").await;
        world.relay("c").kill().await;
        world.say("bob", &chat, "before the move").await;
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.say("bob", &chat, "after the move").await;
        world.move_from_backup("dave", "b").await.expect("the account moves");
        for text in ["before the move", "after the move"] {
            world.gets("dave", &chat, text).await;
        }
    });
}

#[test]
fn an_admin_who_has_missed_a_leave_and_a_new_invitation_keeps_that_invitation() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@c fred@d").await;
        let group = world.group("olga", "adam bob fred").await;
        world.change("olga", &group, "admin", "adam").await;
        world.change("olga", &group, "owner", "fred").await;
        world.cut("a", "b");
        world.cut("b", "c");
        world["bob"].client.leave(&group).await.expect("he is a member");
        world.all_see("olga fred", &group, "olga:owner adam:admin fred:owner").await;
        world.change("olga", &group, "add", "bob").await;
        world.wait(10).await;
        world.relay("a").kill().await;
        world.relay("c").kill().await;
        world.move_group("fred", &group).await;
        world.wait(60).await;
        world.offline("fred").await;
        world.restore_links();
        world.relay("c").start().await;
        world.wait(600).await;
        world.joins("bob", &group).await;
        world.all_hear_each_other("adam bob", &group).await;
    });
}
