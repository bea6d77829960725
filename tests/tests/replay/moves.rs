//! Groups and accounts that change their relay.

use posthouse_client::{Conversation, OldDevices, RoomState};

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
#[ignore = "slow: `.ci/run --long stories` runs it"]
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

#[test]
fn an_owner_brings_back_a_member_whose_move_nobody_follows() {
    story(async |world| {
        world.add_people("olga@a bob@b eve@a").await;
        let group = world.group("olga", "bob eve").await;
        world.cut("a", "b");
        world.move_group("bob", &group).await;
        world.change("olga", &group, "ban", "eve").await;
        world.restore_links();
        world.wait(300).await;
        world.all_hear_each_other("olga bob", &group).await;
        world.all_see("olga bob", &group, "olga:owner bob:member").await;
        assert_eq!(world["olga"].client.room_moves(&group).await.expect("the group").offers, []);
    });
}

#[test]
fn a_member_who_has_not_arrived_in_a_successor_can_get_a_role() {
    story(async |world| {
        world.add_people("olga@a bob@b").await;
        let group = world.group("olga", "bob").await;
        world.relay("b").kill().await;
        world.move_group("olga", &group).await;
        world.wait(10).await;
        world.change("olga", &group, "admin", "bob").await;
        world.relay("b").start().await;
        world.all_hear_each_other("olga bob", &group).await;
        world.all_see("olga bob", &group, "olga:owner bob:admin").await;
    });
}

#[test]
fn a_ban_outlasts_two_moves_of_which_its_author_misses_the_first() {
    story(async |world| {
        world.add_people("adam@a olga@b eve@a").await;
        let group = world.group("adam", "olga eve").await;
        world.change("adam", &group, "owner", "olga").await;
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.change("adam", &group, "ban", "eve").await;
        world.wait(10).await;
        world.move_group("olga", &group).await;
        world.restore_links();
        let is_banned = async || {
            world["olga"]
                .client
                .room_rules(&group)
                .await
                .is_ok_and(|rules| rules.is_some_and(|rules| rules.banned.len() == 1))
        };
        world.until("the ban is in the current room", is_banned).await;
    });
}

#[test]
fn an_open_invitation_to_a_group_follows_an_account_that_moves() {
    story(async |world| {
        world.add_people("olga@a bob@b").await;
        world.add_relay("c", false).await;
        let group = world.group("olga", "").await;
        world.change("olga", &group, "add", "bob").await;
        world.move_account("bob", "c").await.expect("the account moves");
        world.joins("bob", &group).await;
        world.all_hear_each_other("olga bob", &group).await;
    });
}

#[test]
fn a_device_from_a_backup_gets_what_was_written_to_the_lost_one() {
    story(async |world| {
        world.add_people("olga@a dave@b").await;
        let group = world.group("olga", "dave").await;
        world.back_up("dave").await;
        world.relay("b").kill().await;
        world.say("olga", &Conversation::Room(group), "tulips").await;
        world.move_from_backup("dave", "a").await.expect("the account moves");
        world.gets("dave", &Conversation::Room(group), "tulips").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_who_is_removed_and_added_again_before_they_arrive_stays() {
    story(async |world| {
        world.add_people("olga@a adam@b dave@c").await;
        let group = world.group("olga", "adam dave").await;
        world.change("olga", &group, "admin", "adam").await;
        world.relay("a").kill().await;
        world.offline("adam").await;
        world.move_group("adam", &group).await;
        for change in ["remove", "add"] {
            world.change("adam", &group, change, "dave").await;
        }
        world.online("adam").await;
        world.relay("a").start().await;
        world.wait(120).await;
        world.joins("dave", &group).await;
        world.all_see("olga adam dave", &group, "olga:owner adam:admin dave:member").await;
    });
}

#[test]
fn a_newcomer_to_a_moved_group_neither_lacks_earlier_messages_nor_sees_their_pins() {
    story(async |world| {
        world.add_people("olga@a alice@b dave@a").await;
        let group = world.group("olga", "alice").await;
        let chat = Conversation::Room(group);
        world.say("alice", &chat, "tulips").await;
        let pinned = world["olga"].find(&chat, "tulips").await.expect("it has arrived");
        world["olga"].client.pin(pinned.local, true).await.expect("she is the owner");
        world.wait(30).await;
        world.relay("b").kill().await;
        world.move_group("olga", &group).await;
        world.change("olga", &group, "add", "dave").await;
        world.joins("dave", &group).await;
        world.relay("b").start().await;
        world.wait(120).await;
        world.all_hear_each_other("olga alice dave", &group).await;
        let sent = world["alice"].find(&chat, "tulips").await.expect("her own message");
        assert_eq!((world["alice"].receivers(&sent).await, sent.reason), (vec![world["olga"].account], None));
        let lines = world["dave"].history(&Conversation::Room(world["dave"].id_of(&group).await)).await;
        assert!(
            lines.iter().filter_map(|line| line.text.as_ref()).all(|text| !text.contains("pinned")),
            "{lines:#?}"
        );
    });
}

#[test]
fn a_relay_that_has_missed_two_moves_leads_a_device_and_a_stranger_to_the_account() {
    story(async |world| {
        world.add_people("alice@a bob@c").await;
        world.add_relay("b", false).await;
        world.recover("laptop", "alice", OldDevices::Keep).await;
        world.offline("laptop").await;
        let first_address = world.with("alice").await;
        for (dead, next) in [("a", "b"), ("b", "c")] {
            world.relay(dead).kill().await;
            world.move_account("alice", next).await.expect("the account moves");
        }
        world.relay("a").start().await;
        world.wait(120).await;
        world.online("laptop").await;
        world
            .until("the laptop has followed", async || {
                world["laptop"].alias().await == world["alice"].alias().await
            })
            .await;
        world.say("bob", &first_address, "tulips").await;
        world.accept_all("alice").await;
        world.gets("alice", &world.with("bob").await, "tulips").await;
    });
}

#[test]
fn open_invitations_follow_an_account_that_leaves_a_dead_relay() {
    story(async |world| {
        world.add_people("olga@a dave@a bob@b").await;
        world.add_relay("c", false).await;
        let group = world.group("olga", "").await;
        world.change("olga", &group, "add", "bob").await;
        world.say("dave", &world.with("bob").await, "tulips").await;
        world.relay("b").kill().await;
        world.move_account("bob", "c").await.expect("the account moves");
        let is_asked = async || world["bob"].client.requests().await.expect("the requests").len() == 2;
        world.until("bob is asked again", is_asked).await;
        world.joins("bob", &group).await;
        world.all_hear_each_other("olga bob", &group).await;
        world.gets("bob", &world.with("dave").await, "tulips").await;
    });
}

#[test]
fn somebody_who_knows_only_the_relay_in_between_reaches_an_account_that_has_moved_back() {
    story(async |world| {
        world.add_people("alice@a bob@c").await;
        world.add_relay("b", false).await;
        let (address, group) = (world.with("alice").await, world.group("bob", "alice").await);
        world.move_account("alice", "b").await.expect("the account moves");
        world.all_hear_each_other("alice bob", &group).await;
        world.change("bob", &group, "remove", "alice").await;
        world.wait(10).await;
        world.relay("b").kill().await;
        world.move_account("alice", "a").await.expect("the account moves");
        world.say("bob", &address, "tulips").await;
        world.gets("alice", &world.with("bob").await, "tulips").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_owner_from_a_backup_takes_along_the_members_whose_relay_is_down() {
    story(async |world| {
        world.add_people("olga@a bob@b dave@c").await;
        let group = world.group("olga", "bob dave").await;
        world.back_up("olga").await;
        world.relay("b").kill().await;
        world.move_from_backup("olga", "c").await.expect("the account moves");
        world.joins("olga", &group).await;
        world.wait(30).await;
        world.move_group("olga", &group).await;
        world.relay("b").start().await;
        world.all_hear_each_other("olga bob dave", &group).await;
        assert_eq!(world["olga"].count_lines(&Conversation::Room(group), "removed").await, 0);
        assert!(world["bob"].notices.lock().iter().all(|notice| !notice.detail.contains("does not belong")));
    });
}

#[test]
fn reading_the_former_room_marks_nothing_in_an_offered_successor() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@c").await;
        let group = world.group("olga", "adam bob").await;
        let chat = Conversation::Room(group);
        world.change("olga", &group, "admin", "adam").await;
        world.cut("a", "b");
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.say("adam", &chat, "in the successor").await;
        world.say("olga", &chat, "in the former room").await;
        let seen = world["bob"].find(&chat, "in the former room").await.expect("the question ends the wait");
        world["bob"].client.mark_read(&[seen.local]).await.expect("his message");
        world["bob"].client.follow_room(&group, None).await.expect("he is asked");
        world.gets("bob", &chat, "in the successor").await;
        assert!(world["bob"].find(&chat, "in the successor").await.is_some_and(|message| message.unread));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_follows_late_gets_the_receipts_for_the_former_room() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@c cara@c").await;
        let group = world.group("olga", "adam bob cara").await;
        let chat = Conversation::Room(group);
        world.relay("a").kill().await;
        world.wait(60).await;
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.say("bob", &chat, "before I follow").await;
        world.gets("adam", &chat, "before I follow").await;
        world.wait(60).await;
        world["bob"].client.follow_room(&group, None).await.expect("he is asked");
        world.wait(60).await;
        let sent = world["bob"].find(&chat, "before I follow").await.expect("his own message");
        assert!(world["bob"].receivers(&sent).await.contains(&world["adam"].account));
    });
}
