//! People and devices that are away for longer than a relay keeps their messages.

use posthouse_client::{ContactStatus, Conversation, MessageState, OldDevices};
use posthouse_spec::RoomId;

use crate::bed::{World, story};

#[test]
fn a_member_follows_a_move_whose_invitation_has_expired() {
    story(async |world| {
        world.add_people("alice@a bob@a").await;
        let group = world.group("alice", "bob").await;
        world.offline("bob").await;
        world.move_group("alice", &group).await;
        world.pass_days(32).await;
        world.online("bob").await;
        world.all_hear_each_other("alice bob", &group).await;
        assert_eq!(world["bob"].client.rooms().await.expect("the rooms").len(), 1);
    });
}

#[test]
fn an_expired_invitation_to_a_group_comes_again_as_a_request() {
    story(async |world| {
        world.add_people("alice@a bob@b").await;
        let group = world.group("alice", "").await;
        world.offline("bob").await;
        world.change("alice", &group, "add", "bob").await;
        world.pass_days(100).await;
        world.say("alice", &Conversation::Room(group), "tulips").await;
        world.online("bob").await;
        world.wait(30).await;
        assert_eq!(world["bob"].state(&group).await, None, "a stranger's group needs consent");
        world.joins("bob", &group).await;
        world.gets("bob", &Conversation::Room(group), "tulips").await;
    });
}

#[test]
fn a_request_keeps_its_messages_after_its_key_package_has_expired() {
    story(async |world| {
        world.add_people("alice@a bob@a").await;
        world.say("alice", &world.with("bob").await, "tulips").await;
        world.wait(30).await;
        world.offline("alice").await;
        world.pass_days(200).await;
        world.accept_all("bob").await;
        world.gets("bob", &world.with("alice").await, "tulips").await;
    });
}

#[test]
fn a_direct_chat_works_after_its_invitation_has_expired() {
    story(async |world| {
        world.add_people("alice@a bob@a").await;
        world.offline("bob").await;
        world.say("alice", &world.with("bob").await, "tulips").await;
        world.pass_days(32).await;
        world.online("bob").await;
        world.say("alice", &world.with("bob").await, "roses").await;
        world.wait(30).await;
        world.accept_all("bob").await;
        world.gets("bob", &world.with("alice").await, "roses").await;
    });
}

#[test]
fn a_message_that_is_lost_for_good_leaves_a_line_at_both_ends() {
    story(async |world| {
        world.add_people("alice@a bob@a").await;
        world.introduce("alice", "bob").await;
        let (with_alice, with_bob) = (world.with("alice").await, world.with("bob").await);
        world.offline("bob").await;
        world.say("alice", &with_bob, "tulips").await;
        world.pass_days(32).await;
        world.say("alice", &with_bob, "roses").await;
        world.online("bob").await;
        world.gets("bob", &with_alice, "roses").await;
        world.wait(60).await;
        let line = "1 message from alice@a.localhost did not arrive, and is no longer available";
        assert_eq!(world["bob"].losses(&with_alice).await, [line]);
        let lost = world["alice"].find(&with_bob, "tulips").await.expect("her own message");
        assert_eq!(lost.state, MessageState::Failed);
    });
}

#[test]
fn an_unused_device_makes_no_message_fail() {
    story(async |world| {
        world.add_people("alice@a bob@a").await;
        world.introduce("alice", "bob").await;
        world.recover("laptop", "bob", OldDevices::Keep).await;
        world.offline("laptop").await;
        let with_bob = world.with("bob").await;
        world.say("alice", &with_bob, "tulips").await;
        world.gets("bob", &world.with("alice").await, "tulips").await;
        world.wait(5).await;
        world.pass_days(32).await;
        let sent = world["alice"].find(&with_bob, "tulips").await.expect("her own message");
        assert_eq!(sent.state, MessageState::Accepted, "{:?}", sent.reason);
    });
}

#[test]
fn a_failure_in_a_group_names_who_lacks_the_message() {
    story(async |world| {
        world.add_people("alice@a bob@a carol@a").await;
        let chat = Conversation::Room(world.group("alice", "bob carol").await);
        world.offline("carol").await;
        world.say("alice", &chat, "tulips").await;
        world.wait(5).await;
        world.pass_days(32).await;
        let reason =
            world["alice"].find(&chat, "tulips").await.and_then(|sent| sent.reason).unwrap_or_default();
        assert!(reason.contains("carol@") && !reason.contains("bob@"), "{reason}");
    });
}

#[test]
fn a_device_catches_up_although_all_of_its_mail_has_expired() {
    story(async |world| {
        world.add_people("alice@a bob@a").await;
        let chat = Conversation::Room(world.group("alice", "bob").await);
        world.offline("bob").await;
        world.say("alice", &chat, "tulips").await;
        world.offline("alice").await;
        world.pass_days(32).await;
        world.online("bob").await;
        world.say("bob", &chat, "roses").await;
        assert_eq!(
            world["bob"].find(&chat, "roses").await.expect("his own message").state,
            MessageState::Accepted
        );
    });
}

#[test]
fn an_invitation_that_is_accepted_late_leads_to_the_present_members() {
    story(async |world| {
        world.add_people("alice@a bob@a eve@a").await;
        let group = world.group("alice", "eve").await;
        world.change("alice", &group, "add", "bob").await;
        world.offline("bob").await;
        world.change("alice", &group, "remove", "eve").await;
        world.pass_days(32).await;
        world.online("bob").await;
        world.wait(30).await;
        world.joins("bob", &group).await;
        world.all_see("bob", &group, "alice:owner bob:member").await;
    });
}

#[test]
fn somebody_who_is_removed_and_added_again_while_away_is_a_member() {
    story(async |world| {
        world.add_people("alice@a bob@b").await;
        let group = world.group("alice", "bob").await;
        world.offline("bob").await;
        world.change("alice", &group, "remove", "bob").await;
        world.pass_days(32).await;
        world.change("alice", &group, "add", "bob").await;
        world.online("bob").await;
        world.wait(60).await;
        world.joins("bob", &group).await;
        world.all_hear_each_other("alice bob", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_whose_key_packages_have_expired_comes_into_newer_groups() {
    story(async |world| {
        world.add_people("alice@a bob@b").await;
        world.recover("laptop", "bob", OldDevices::Keep).await;
        world.offline("laptop").await;
        world.pass_days(100).await;
        let group = world.group("alice", "bob").await;
        world.online("laptop").await;
        world.joins("laptop", &group).await;
    });
}

#[test]
fn the_loss_of_somebodys_first_messages_shows_and_no_receipt_covers_them() {
    story(async |world| {
        world.add_people("alice@a bob@b carol@a").await;
        let group = world.group("alice", "carol").await;
        let chat = Conversation::Room(group);
        world.say("carol", &chat, "before bob").await;
        world.change("alice", &group, "add", "bob").await;
        world.joins("bob", &group).await;
        world.wait(15).await;
        world.offline("bob").await;
        for text in ["tulips", "roses"] {
            world.say("carol", &chat, text).await;
        }
        world.pass_days(32).await;
        world.online("bob").await;
        world.wait(60).await;
        let line = "2 messages from carol@a.localhost did not arrive, and are no longer available";
        assert_eq!(world["bob"].losses(&chat).await, [line]);
        world.say("carol", &chat, "lilies").await;
        world.wait(5).await;
        for (text, receivers) in [("roses", 1), ("lilies", 2)] {
            let sent = world["carol"].find(&chat, text).await.expect("her own message");
            assert_eq!(world["carol"].receivers(&sent).await.len(), receivers, "{text}");
        }
    });
}

#[test]
fn a_new_device_misses_no_message_from_before_its_time() {
    story(async |world| {
        world.add_people("alice@a bob@a").await;
        let group = world.group("alice", "bob").await;
        let chat = Conversation::Room(group);
        world.say("alice", &chat, "tulips").await;
        world.wait(5).await;
        world.move_group("alice", &group).await;
        world.wait(15).await;
        world.pass_days(32).await;
        world.recover("laptop", "bob", OldDevices::Keep).await;
        world.pass_days(32).await;
        world.all_hear_each_other("alice laptop", &group).await;
        world.wait(60).await;
        assert_eq!(world["laptop"].losses(&chat).await, [""; 0]);
        let sent = world["alice"].find(&chat, "tulips").await.expect("her own message");
        assert_eq!((world["alice"].receivers(&sent).await.len(), sent.reason), (1, None));
    });
}

#[test]
fn a_message_that_another_device_has_received_does_not_fail_while_its_author_is_away() {
    story(async |world| {
        world.add_people("alice@a bob@a").await;
        world.introduce("alice", "bob").await;
        world.recover("laptop", "bob", OldDevices::Keep).await;
        let with_bob = world.with("bob").await;
        for name in ["laptop", "bob"] {
            world.offline(name).await;
        }
        world.say("alice", &with_bob, "tulips").await;
        world.offline("alice").await;
        world.online("bob").await;
        world.pass_days(32).await;
        world.online("alice").await;
        world.say("alice", &with_bob, "roses").await;
        world.wait(30).await;
        let sent = world["alice"].find(&with_bob, "tulips").await.expect("her own message");
        assert_eq!((sent.state, sent.reason), (MessageState::Accepted, None));
    });
}

#[test]
fn a_member_who_was_away_gets_the_new_name_and_timer() {
    story(async |world| {
        world.add_people("alice@a bob@b").await;
        let group = world.group("alice", "bob").await;
        let chat = Conversation::Room(group);
        world.offline("bob").await;
        world.rename("alice", &group, "Orchard").await.expect("she is the owner");
        world["alice"].client.set_timer(&chat, Some(60)).await.expect("she is the owner");
        world.wait(5).await;
        world.pass_days(32).await;
        world.online("bob").await;
        world.wait(30).await;
        assert_eq!(world["bob"].client.room_profile(&group).await.expect("the group").name, "Orchard");
        assert_eq!(world["bob"].client.timer(&chat).await.expect("the group"), Some(60));
    });
}

#[test]
fn a_device_that_was_away_learns_whom_its_user_has_blocked() {
    story(async |world| {
        world.add_people("alice@a eve@a").await;
        world.introduce("alice", "eve").await;
        world.recover("laptop", "alice", OldDevices::Keep).await;
        world.offline("laptop").await;
        world["alice"].client.block(&world["eve"].alias().await).await.expect("she knows Eve");
        world.wait(5).await;
        world.pass_days(32).await;
        world.online("laptop").await;
        let is_blocked = async || {
            let people = world["laptop"].client.contacts().await.expect("the contacts");
            people.iter().any(|person| person.standing == ContactStatus::Blocked)
        };
        world.until("the laptop knows of the block", is_blocked).await;
    });
}

async fn leave_after_commits_have_expired(world: &mut World, has_moved: bool) {
    world.add_people("olga@a bob@b cara@b").await;
    let group = world.group("olga", "bob cara").await;
    if has_moved {
        world.move_group("olga", &group).await;
        world.wait(60).await;
    }
    world.offline("cara").await;
    world.change("olga", &group, "admin", "bob").await;
    world.pass_days(64).await;
    world["cara"].client.leave(&group).await.expect("she is a member");
    world.online("cara").await;
    world.all_see("olga bob", &group, "olga:owner bob:admin").await;
    world.change("olga", &group, "add", "cara").await;
    world.joins("cara", &group).await;
    world.all_hear_each_other("olga bob cara", &group).await;
}

#[test]
fn somebody_whose_commits_have_expired_can_leave() {
    story(async |world| leave_after_commits_have_expired(world, false).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_whose_commits_have_expired_can_leave_a_successor() {
    story(async |world| leave_after_commits_have_expired(world, true).await);
}

/// Cara leaves while she is offline, and her invitation to a successor expires. Only `inviter` is there to invite her again.
async fn leave_before_missed_moves(world: &mut World, moves: usize, inviter: &str) -> RoomId {
    let group = world.group("olga", "bob cara").await;
    world.offline("cara").await;
    world["cara"].client.leave(&group).await.expect("she is a member");
    world.change("olga", &group, "admin", "bob").await;
    for _ in 0..moves {
        world.move_group("olga", &group).await;
        world.wait(60).await;
    }
    world.change("olga", &group, "add", "nina").await;
    world.joins("nina", &group).await;
    world.wait(60).await;
    world.pass_days(64).await;
    for name in ["olga", "bob", "nina"].into_iter().filter(|name| *name != inviter) {
        world.offline(name).await;
    }
    world.online("cara").await;
    world.wait(120).await;
    group
}

async fn member_carries_out_the_leave(world: &mut World, moves: usize, inviter: &str) {
    world.add_people("olga@a bob@b cara@b nina@a").await;
    let group = leave_before_missed_moves(world, moves, inviter).await;
    world.all_see(inviter, &group, "olga:owner bob:admin nina:member").await;
    for name in ["olga", "bob", "nina"] {
        world.online(name).await;
    }
    world.all_see("olga bob nina", &group, "olga:owner bob:admin nina:member").await;
    world.change("olga", &group, "add", "cara").await;
    world.joins("cara", &group).await;
    world.all_hear_each_other("olga bob cara nina", &group).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leave_before_a_missed_move_holds_if_the_founder_invites_again() {
    story(async |world| member_carries_out_the_leave(world, 1, "olga").await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leave_before_a_missed_move_holds_if_another_member_invites_again() {
    story(async |world| member_carries_out_the_leave(world, 1, "bob").await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leave_before_a_missed_move_holds_if_a_newcomer_invites_again() {
    story(async |world| {
        world.add_people("olga@a bob@b cara@b nina@a").await;
        let group = leave_before_missed_moves(world, 1, "nina").await;
        // Nina was not in the former room, so she cannot check the leave.
        world.online("bob").await;
        world.all_see("bob nina", &group, "olga:owner bob:admin nina:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leave_before_a_missed_move_holds_if_the_newcomer_is_a_contact() {
    story(async |world| {
        world.add_people("olga@a bob@b cara@b nina@a").await;
        world.say("cara", &world.with("nina").await, "hello").await;
        world.wait(5).await;
        world.accept_all("nina").await;
        let group = leave_before_missed_moves(world, 1, "nina").await;
        world.online("bob").await;
        world.all_see("bob nina", &group, "olga:owner bob:admin nina:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leave_before_two_missed_moves_holds() {
    story(async |world| member_carries_out_the_leave(world, 2, "bob").await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_addition_after_a_leave_holds_although_its_invitation_has_expired() {
    story(async |world| {
        world.add_people("olga@a bob@b cara@b").await;
        let group = world.group("olga", "bob cara").await;
        world.offline("cara").await;
        world["cara"].client.leave(&group).await.expect("she is a member");
        world.change("olga", &group, "admin", "bob").await;
        world.move_group("olga", &group).await;
        for change in ["remove", "add"] {
            world.wait(60).await;
            world.change("olga", &group, change, "cara").await;
        }
        world.wait(60).await;
        world.pass_days(64).await;
        world.offline("olga").await;
        world.online("cara").await;
        world.wait(120).await;
        world.all_see("bob", &group, "olga:owner bob:admin cara:member").await;
        world.online("olga").await;
        world.joins("cara", &group).await;
        world.all_hear_each_other("olga bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_has_missed_an_addition_does_not_undo_it_with_the_earlier_leave() {
    story(async |world| {
        world.add_people("olga@a bob@b cara@b dave@a").await;
        let group = world.group("olga", "bob cara dave").await;
        world["cara"].client.leave(&group).await.expect("she is a member");
        world.all_see("olga bob", &group, "olga:owner bob:member dave:member").await;
        world.offline("bob").await;
        world.offline("cara").await;
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.pass_days(64).await;
        world.change("olga", &group, "add", "cara").await;
        world.wait(10).await;
        world.offline("olga").await;
        world.online("bob").await;
        world.wait(60).await;
        world["bob"].client.follow_room(&group, None).await.expect("he is asked");
        world.wait(10).await;
        world.online("cara").await;
        world.wait(60).await;
        world.all_see("dave", &group, "olga:owner bob:member cara:member dave:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_addition_is_repeated_if_a_member_who_has_missed_it_carries_out_the_earlier_leave() {
    story(async |world| {
        world.add_people("olga@a bob@b cara@b dave@a").await;
        let group = world.group("olga", "bob cara dave").await;
        world["cara"].client.leave(&group).await.expect("she is a member");
        world.all_see("olga bob", &group, "olga:owner bob:member dave:member").await;
        world.offline("bob").await;
        world.offline("cara").await;
        world.move_group("olga", &group).await;
        world.change("olga", &group, "add", "cara").await;
        world.wait(60).await;
        world.pass_days(64).await;
        world.offline("olga").await;
        world.online("bob").await;
        world.wait(60).await;
        world["bob"].client.follow_room(&group, None).await.expect("he is asked");
        world.wait(10).await;
        world.online("cara").await;
        world.wait(60).await;
        world.online("olga").await;
        world.wait(120).await;
        world.all_see("olga dave", &group, "olga:owner bob:member cara:member dave:member").await;
        world.joins("cara", &group).await;
        world.all_hear_each_other("olga bob cara dave", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn they_can_also_leave_a_successor_in_which_they_have_made_no_commit() {
    story(async |world| {
        world.add_people("olga@a adam@a bob@b").await;
        let group = world.group("olga", "adam bob").await;
        // Bob goes offline before he has made a commit in either successor.
        for moves in 1..=2 {
            world.move_group("olga", &group).await;
            let lines =
                async || world["bob"].count_lines(&Conversation::Room(group), "moved this group").await;
            world.until("Bob has followed", async || lines().await == moves).await;
        }
        world.offline("bob").await;
        world.change("olga", &group, "admin", "adam").await;
        world.wait(60).await;
        world.pass_days(32).await;
        world["bob"].client.leave(&group).await.expect("he is a member");
        world.online("bob").await;
        world.until("Bob is out", async || world["olga"].members(&group).await.len() == 2).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_has_missed_a_move_takes_over_what_another_has_read() {
    story(async |world| {
        world.add_people("olga@a mal@b bob@c").await;
        let group = world.group("olga", "mal bob").await;
        let chat = Conversation::Room(group);
        world.recover("laptop", "bob", OldDevices::Keep).await;
        world.all_hear_each_other("olga mal laptop", &group).await;
        world.offline("laptop").await;
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.wait(60).await;
        world.say("mal", &chat, "in the former room").await;
        world.say("olga", &chat, "in the successor").await;
        world.wait(30).await;
        let all: Vec<_> = world["bob"].history(&chat).await.iter().map(|line| line.local).collect();
        world["bob"].client.mark_read(&all).await.expect("his messages");
        world.wait(30).await;
        world.offline("bob").await;
        world.say("olga", &chat, "not read yet").await;
        world.online("laptop").await;
        for (text, is_unread) in
            [("in the successor", false), ("in the former room", false), ("not read yet", true)]
        {
            world.gets("laptop", &chat, text).await;
            let found = world["laptop"].find(&chat, text).await;
            assert_eq!(found.map(|message| message.unread), Some(is_unread), "{text}");
        }
    });
}
