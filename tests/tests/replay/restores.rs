//! Relays that are restored from a backup.

use posthouse_client::{Conversation, MessageState, OldDevices, RoomState};
use posthouse_spec::RoomId;

use crate::bed::{World, story};

#[test]
fn a_group_at_one_relay_keeps_the_changes_since_the_backup() {
    story(async |world| {
        world.add_people("ada@a ben@a eva@a mal@a finn@a").await;
        let group = world.group("ada", "ben eva mal").await;
        world.relay("a").back_up().await;
        world.offline("eva").await;
        world.change("ada", &group, "add", "finn").await;
        world.change("ada", &group, "remove", "mal").await;
        world.joins("finn", &group).await;
        world.relay("a").restore().await;
        world.online("eva").await;
        world.wait(60).await;
        world.all_hear_each_other("ada ben eva finn", &group).await;
        world.all_see("ada ben eva finn", &group, "ada:owner ben:member eva:member finn:member").await;
        world.say("eva", &Conversation::Room(group), "salaries").await;
        world.never_gets("mal", "salaries").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn members_heal_a_group_although_the_relay_has_lost_the_account_of_one() {
    story(async |world| {
        world.add_people("ada@a ben@a eva@a").await;
        let group = world.group("ada", "ben eva").await;
        world.relay("a").back_up().await;
        world.add_people("finn@a gus@a").await;
        for name in ["finn", "gus"] {
            world.change("ada", &group, "add", name).await;
            world.joins(name, &group).await;
        }
        world.wait(60).await;
        for name in ["ada", "finn", "gus"] {
            world.offline(name).await;
        }
        world.relay("a").restore().await;
        world.wait(60).await;
        world.all_hear_each_other("ben eva", &group).await;
        for name in ["ada", "finn", "gus"] {
            world.online(name).await;
        }
        world.wait(60).await;
        world.all_hear_each_other("ada ben eva finn gus", &group).await;
    });
}

#[test]
fn a_device_stays_connected_although_two_restores_lose_its_account() {
    story(async |world| {
        world.add_people("ada@a").await;
        world.relay("a").back_up().await;
        world.add_people("finn@a").await;
        for _ in 0..2 {
            world.relay("a").restore().await;
            world.wait(60).await;
        }
        let group = world.group("ada", "finn").await;
        world.all_hear_each_other("ada finn", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn two_branches_of_a_group_become_one_again() {
    story(async |world| {
        world.add_people("ada@a ben@a eva@a finn@a gus@a").await;
        let group = world.group("ada", "ben eva").await;
        world.change("ada", &group, "admin", "eva").await;
        world.relay("a").back_up().await;
        world.offline("eva").await;
        world.change("ada", &group, "add", "finn").await;
        world.joins("finn", &group).await;
        for name in ["ada", "ben", "finn"] {
            world.offline(name).await;
        }
        world.relay("a").restore().await;
        world.online("eva").await;
        world.change("eva", &group, "add", "gus").await;
        world.joins("gus", &group).await;
        for name in ["ada", "ben", "finn"] {
            world.online(name).await;
        }
        world.all_hear_each_other("ada ben eva finn", &group).await;
        world
            .all_see("ada ben eva finn gus", &group, "ada:owner ben:member eva:admin finn:member gus:member")
            .await;
    });
}

#[test]
fn a_group_that_is_newer_than_the_backup_goes_on() {
    story(async |world| {
        world.add_people("ada@a ben@a eva@b").await;
        world.relay("a").back_up().await;
        let group = world.group("ada", "ben eva").await;
        world.relay("a").restore().await;
        world.all_hear_each_other("ada ben eva", &group).await;
        world.all_see("ada ben eva", &group, "ada:owner ben:member eva:member").await;
    });
}

#[test]
fn a_member_gets_back_into_a_group_that_their_relay_has_forgotten() {
    story(async |world| {
        world.add_people("ada@a ben@b").await;
        world.relay("b").back_up().await;
        let group = world.group("ada", "ben").await;
        world.relay("b").restore().await;
        world.all_hear_each_other("ada ben", &group).await;
    });
}

#[test]
fn a_device_that_was_away_undoes_no_later_change() {
    story(async |world| {
        world.add_people("olga@a otto@a eve@a dave@a").await;
        let group = world.group("olga", "otto eve").await;
        world.change("olga", &group, "owner", "otto").await;
        world.relay("a").back_up().await;
        world.change("olga", &group, "admin", "eve").await;
        world.change("olga", &group, "add", "dave").await;
        world.joins("dave", &group).await;
        world.offline("olga").await;
        world.change("otto", &group, "member", "eve").await;
        world.change("otto", &group, "remove", "dave").await;
        world.relay("a").restore().await;
        world.wait(60).await;
        world.online("olga").await;
        world.wait(120).await;
        world.all_see("olga otto eve", &group, "olga:owner otto:owner eve:member").await;
    });
}

#[test]
fn a_former_owner_who_connects_first_does_not_split_the_group() {
    story(async |world| {
        world.add_people("olga@a otto@a bob@a").await;
        let group = world.group("olga", "otto bob").await;
        world.relay("a").back_up().await;
        world.change("olga", &group, "owner", "otto").await;
        world.offline("otto").await;
        world.change("olga", &group, "member", "otto").await;
        for name in ["olga", "bob"] {
            world.offline(name).await;
        }
        world.relay("a").restore().await;
        for name in ["otto", "olga", "bob"] {
            world.online(name).await;
            world.wait(60).await;
        }
        world.all_hear_each_other("olga otto bob", &group).await;
        world.all_see("olga otto bob", &group, "olga:owner otto:member bob:member").await;
        for name in ["olga", "otto", "bob"] {
            assert_eq!(world[name].client.room_moves(&group).await.expect("the group").offers, []);
        }
    });
}

#[test]
fn a_relay_that_has_forgotten_its_last_members_removal_takes_a_new_member() {
    story(async |world| {
        world.add_people("ada@a ben@b eva@b").await;
        let group = world.group("ada", "ben").await;
        world.relay("b").back_up().await;
        world.change("ada", &group, "remove", "ben").await;
        world.relay("b").restore().await;
        world.change("ada", &group, "add", "eva").await;
        world.joins("eva", &group).await;
        world.all_hear_each_other("ada eva", &group).await;
    });
}

#[test]
fn a_lost_timer_and_a_lost_pin_come_again() {
    story(async |world| {
        world.add_people("ada@a ben@b").await;
        world.introduce("ada", "ben").await;
        let (with_ada, with_ben) = (world.with("ada").await, world.with("ben").await);
        world.relay("b").back_up().await;
        world.offline("ben").await;
        let hello = world["ada"].find(&with_ben, "hello").await.expect("her own message");
        world["ada"].client.pin(hello.local, true).await.expect("a pin");
        world["ada"].client.set_timer(&with_ben, Some(60)).await.expect("a timer");
        world.wait(5).await;
        world.relay("b").restore().await;
        world.online("ben").await;
        let has_both = async || {
            world["ben"].client.timer(&with_ada).await.is_ok_and(|timer| timer == Some(60))
                && world["ben"].find(&with_ada, "hello").await.is_some_and(|hello| hello.pinned)
        };
        world.until("ben has the timer and the pin", has_both).await;
    });
}

#[test]
fn a_loss_shows_although_its_recipient_is_away_for_a_month_after_the_restore() {
    story(async |world| {
        world.add_people("ada@a ben@b").await;
        world.introduce("ada", "ben").await;
        let (with_ada, with_ben) = (world.with("ada").await, world.with("ben").await);
        world.relay("b").back_up().await;
        world.offline("ben").await;
        world.say("ada", &with_ben, "tulips").await;
        world.relay("b").restore().await;
        world.wait(60).await;
        world.pass_days(32).await;
        world.online("ben").await;
        world.until("ben sees the loss", async || world["ben"].losses(&with_ada).await.len() == 1).await;
        let sent = world["ada"].find(&with_ben, "tulips").await.expect("her own message");
        assert_eq!(sent.state, MessageState::Failed);
    });
}

#[test]
fn an_invitation_comes_again_that_was_lost_together_with_its_room() {
    story(async |world| {
        world.add_people("ada@a ben@b").await;
        world.relay("b").back_up().await;
        world.offline("ben").await;
        let group = world.group("ada", "").await;
        world.change("ada", &group, "add", "ben").await;
        world.relay("b").restore().await;
        world.online("ben").await;
        world.joins("ben", &group).await;
        world.all_hear_each_other("ada ben", &group).await;
    });
}

#[test]
fn an_owner_follows_a_move_whose_invitation_was_lost_together_with_its_room() {
    story(async |world| {
        world.add_people("olga@a adam@b").await;
        let group = world.group("olga", "adam").await;
        world.change("olga", &group, "admin", "adam").await;
        world.relay("a").back_up().await;
        world.offline("olga").await;
        world.move_group("adam", &group).await;
        world.relay("a").restore().await;
        world.online("olga").await;
        world.all_hear_each_other("olga adam", &group).await;
        world.all_see("olga adam", &group, "olga:owner adam:admin").await;
    });
}

#[test]
fn a_direct_chat_goes_on_after_its_relay_has_lost_a_commit() {
    story(async |world| {
        world.add_people("ada@a ben@a").await;
        world.offline("ben").await;
        world.say("ada", &world.with("ben").await, "hello").await;
        world.relay("a").back_up().await;
        world.online("ben").await;
        world.introduce("ben", "ada").await;
        world.relay("a").restore().await;
        world.say("ada", &world.with("ben").await, "tulips").await;
        world.gets("ben", &world.with("ada").await, "tulips").await;
    });
}

#[test]
fn a_ban_that_waits_for_a_hub_which_loses_the_room_is_made_in_the_successor() {
    story(async |world| {
        world.add_people("olga@a adam@b eve@a").await;
        world.relay("a").back_up().await;
        let group = world.group("olga", "adam eve").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("olga").await;
        world.offline("eve").await;
        world.relay("a").restore().await;
        world.change("adam", &group, "ban", "eve").await;
        world.wait(30).await;
        world.online("olga").await;
        world.all_see("olga adam", &group, "olga:owner adam:admin").await;
    });
}

#[test]
fn a_loss_shows_although_the_authors_copy_has_disappeared() {
    story(async |world| {
        world.add_people("ada@a ben@b").await;
        world.introduce("ada", "ben").await;
        let (with_ada, with_ben) = (world.with("ada").await, world.with("ben").await);
        world.relay("b").back_up().await;
        world.offline("ben").await;
        world["ada"].client.set_timer(&with_ben, Some(5)).await.expect("a timer");
        world.say("ada", &with_ben, "tulips").await;
        world.wait(30).await;
        world.relay("b").restore().await;
        world.online("ben").await;
        world.until("ben sees the loss", async || world["ben"].losses(&with_ada).await.len() == 1).await;
    });
}

#[test]
fn a_direct_chat_begins_although_a_restore_interrupts_its_creation() {
    story(async |world| {
        world.add_people("olga@a dave@b").await;
        world.wait(5).await;
        world.relay("a").back_up().await;
        let client = &world["olga"].client;
        client.send_texts(&world.with("dave").await, &["tulips"]).await.expect("the message is queued");
        while client.rooms().await.expect("the rooms").is_empty() {
            tokio::task::yield_now().await;
        }
        // The hub takes the room, and its first commit waits for the other relay.
        world.relay("b").freeze().await;
        world.wait(1).await;
        assert_eq!(world["olga"].client.rooms().await.expect("the rooms")[0].state, RoomState::Founding);
        world.relay("a").restore().await;
        world.relay("b").start().await;
        let has_text = async || {
            world.accept_all("dave").await;
            world["dave"].has_anywhere("tulips").await
        };
        world.until("the text arrives", has_text).await;
    });
}

#[test]
fn a_group_begins_although_a_restore_has_lost_it_before_its_first_invitation() {
    story(async |world| {
        world.add_people("olga@a bob@b").await;
        world.introduce("olga", "bob").await;
        world.relay("a").back_up().await;
        world.relay("b").kill().await;
        let group = world.begin_group("olga", "bob").await;
        world.wait(10).await;
        world.relay("a").restore().await;
        world.wait(30).await;
        world.relay("b").start().await;
        world.joins("bob", &group).await;
        world.all_hear_each_other("olga bob", &group).await;
    });
}

/// Adds Dave to a group again, and restores his relay to the time when it had no member there.
async fn lose_a_return(world: &mut World, has_fetched: bool) {
    world.add_people("olga@a adam@a dave@b").await;
    let group = world.group("olga", "adam dave").await;
    world.change("olga", &group, "admin", "adam").await;
    world.change("adam", &group, "remove", "dave").await;
    world.wait(10).await;
    world.relay("b").back_up().await;
    if !has_fetched {
        world.offline("dave").await;
    }
    world.change("adam", &group, "add", "dave").await;
    world.relay("b").restore().await;
    world.online("dave").await;
    world.wait(10).await;
    world.joins("dave", &group).await;
    world.all_hear_each_other("olga adam dave", &group).await;
}

#[test]
fn an_invitation_works_that_is_accepted_after_its_relay_has_lost_it() {
    story(async |world| lose_a_return(world, true).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_invitation_comes_again_that_was_lost_by_a_relay_which_had_left_the_room() {
    story(async |world| lose_a_return(world, false).await);
}

#[test]
fn a_direct_chat_reaches_a_device_that_has_given_up_the_room_which_another_one_uses() {
    story(async |world| {
        world.add_people("olga@a bob@b").await;
        world.relay("b").back_up().await;
        world.introduce("olga", "bob").await;
        world.relay("b").restore().await;
        world.wait(25).await;
        world.recover("laptop", "bob", OldDevices::Keep).await;
        for text in ["tulips", "roses"] {
            world.say("laptop", &world.with("olga").await, &format!("no {text}")).await;
            world.say("olga", &world.with("bob").await, text).await;
            world.gets("bob", &world.with("olga").await, text).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_new_invitation_replaces_an_offer_whose_room_the_relay_has_lost() {
    story(async |world| {
        world.add_people("olga@a bob@b dave@c").await;
        let group = world.group("olga", "bob dave").await;
        world.relay("c").back_up().await;
        world.cut("a", "b");
        world.move_group("bob", &group).await;
        world.wait(20).await;
        assert_eq!(world["dave"].client.room_moves(&group).await.expect("the group").offers.len(), 1);
        world.relay("c").restore().await;
        world.restore_links();
        world.wait(120).await;
        world.all_hear_each_other("olga bob dave", &group).await;
    });
}

/// Returns a group whose relay has a backup, and in which Mal is offline.
async fn backed_up_group(world: &mut World) -> RoomId {
    world.add_people("ada@a ben@a mal@a").await;
    let group = world.group("ada", "ben mal").await;
    world.relay("a").back_up().await;
    world.offline("mal").await;
    group
}

async fn is_told_of_the_removal(world: &mut World, group: &RoomId) {
    world.wait(60).await;
    world.online("mal").await;
    world.until("mal is told", async || world["mal"].state(group).await == Some(RoomState::Removed)).await;
    assert!(world["mal"].client.send_texts(&Conversation::Room(*group), &["unheard"]).await.is_err());
    world.change("ada", group, "add", "mal").await;
    world.joins("mal", group).await;
    world.all_hear_each_other("ada ben mal", group).await;
}

#[test]
fn somebody_whose_removal_the_relay_has_lost_is_told_of_it_and_can_be_added_again() {
    story(async |world| {
        let group = backed_up_group(world).await;
        world.change("ada", &group, "remove", "mal").await;
        world.relay("a").restore().await;
        is_told_of_the_removal(world, &group).await;
    });
}

#[test]
fn somebody_who_is_removed_while_the_group_heals_is_told_of_it() {
    story(async |world| {
        let group = backed_up_group(world).await;
        world.change("ada", &group, "admin", "ben").await;
        for name in ["ada", "ben"] {
            world.offline(name).await;
        }
        world.relay("a").restore().await;
        world.change("ada", &group, "remove", "mal").await;
        world.online("ada").await;
        world.wait(60).await;
        world.online("ben").await;
        is_told_of_the_removal(world, &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_news_of_a_lost_removal_does_not_end_a_later_membership() {
    story(async |world| {
        world.add_people("ada@a ben@a mal@a").await;
        let group = world.group("ada", "ben mal").await;
        world.change("ada", &group, "admin", "ben").await;
        world.relay("a").back_up().await;
        world.change("ada", &group, "remove", "mal").await;
        world.offline("ben").await;
        world.change("ada", &group, "add", "mal").await;
        world.joins("mal", &group).await;
        world.wait(15).await;
        world.recover("mal2", "mal", OldDevices::Keep).await;
        world.joins("mal2", &group).await;
        for name in ["ada", "mal"] {
            world.offline(name).await;
        }
        world.relay("a").restore().await;
        for name in ["ben", "mal", "ada"] {
            world.online(name).await;
            world.wait(5).await;
            for device in ["mal", "mal2"] {
                assert_ne!(world[device].state(&group).await, Some(RoomState::Removed));
            }
        }
        world.wait(300).await;
        world.all_hear_each_other("ada ben mal", &group).await;
    });
}

#[test]
fn a_device_learns_of_its_removal_although_it_reads_that_together_with_a_restore() {
    story(async |world| {
        let group = backed_up_group(world).await;
        world.relay("a").restore().await;
        world.wait(60).await;
        world.change("ada", &group, "remove", "mal").await;
        world.change("ada", &group, "admin", "ben").await;
        is_told_of_the_removal(world, &group).await;
    });
}

#[test]
fn somebody_who_moves_the_group_unaware_of_their_lost_removal_is_told_of_it() {
    story(async |world| {
        let group = backed_up_group(world).await;
        world.change("ada", &group, "admin", "mal").await;
        world.online("mal").await;
        world.offline("mal").await;
        world.relay("a").back_up().await;
        world.change("ada", &group, "remove", "mal").await;
        world.relay("a").restore().await;
        world.move_group("mal", &group).await;
        world.wait(60).await;
        world.online("mal").await;
        world
            .until("mal is told", async || world["mal"].state(&group).await == Some(RoomState::Removed))
            .await;
        world.all_see("ada ben", &group, "ada:owner ben:member").await;
    });
}

#[test]
fn somebody_is_told_of_a_lost_removal_although_the_first_news_of_it_has_expired() {
    story(async |world| {
        let group = backed_up_group(world).await;
        world.change("ada", &group, "remove", "mal").await;
        world.relay("a").restore().await;
        world.wait(60).await;
        world.pass_days(32).await;
        is_told_of_the_removal(world, &group).await;
    });
}

#[test]
fn a_device_that_enters_the_restored_room_is_told_of_the_lost_removal() {
    story(async |world| {
        let group = backed_up_group(world).await;
        world.change("ada", &group, "remove", "mal").await;
        for name in ["ada", "ben"] {
            world.offline(name).await;
        }
        world.relay("a").restore().await;
        world.online("mal").await;
        world.wait(30).await;
        world.recover("mal2", "mal", OldDevices::Keep).await;
        world.joins("mal2", &group).await;
        world.online("ada").await;
        for name in ["mal", "mal2"] {
            world
                .until(format_args!("{name} is told"), async || {
                    world[name].state(&group).await == Some(RoomState::Removed)
                })
                .await;
        }
    });
}

#[test]
fn somebody_is_told_of_a_lost_removal_by_a_device_that_they_do_not_know() {
    story(async |world| {
        let group = backed_up_group(world).await;
        world.recover("ada2", "ada", OldDevices::Keep).await;
        world.joins("ada2", &group).await;
        world.offline("ada").await;
        world.change("ada2", &group, "remove", "mal").await;
        world.relay("a").restore().await;
        world.wait(120).await;
        world.online("mal").await;
        world
            .until("mal is told", async || world["mal"].state(&group).await == Some(RoomState::Removed))
            .await;
    });
}

#[test]
fn somebody_who_learns_only_of_the_removal_is_invited_again_by_the_member_who_had_added_them() {
    story(async |world| {
        let group = backed_up_group(world).await;
        world.change("ada", &group, "admin", "ben").await;
        world.online("mal").await;
        world.offline("mal").await;
        world.relay("a").back_up().await;
        world.change("ada", &group, "remove", "mal").await;
        world.offline("ben").await;
        world.change("ada", &group, "add", "mal").await;
        world.offline("ada").await;
        world.relay("a").restore().await;
        for name in ["ben", "mal"] {
            world.online(name).await;
        }
        world
            .until("mal is told", async || world["mal"].state(&group).await == Some(RoomState::Removed))
            .await;
        world.online("ada").await;
        world.joins("mal", &group).await;
        world.all_hear_each_other("ada ben mal", &group).await;
    });
}

#[test]
fn somebody_is_told_of_a_lost_removal_although_the_group_has_no_owner_to_heal_it() {
    story(async |world| {
        world.add_people("ada@a ben@a mal@a").await;
        let group = world.group("ada", "ben mal").await;
        world.change("ada", &group, "admin", "ben").await;
        world.wait(30).await;
        world.offline("ada").await;
        world.operate("a", "accounts delete ada --yes").await;
        world.wait(30).await;
        world.relay("a").back_up().await;
        world.offline("mal").await;
        world.change("ben", &group, "remove", "mal").await;
        world.relay("a").restore().await;
        world.online("mal").await;
        world
            .until("mal is told", async || world["mal"].state(&group).await == Some(RoomState::Removed))
            .await;
    });
}

#[test]
fn new_devices_on_both_sides_learn_of_a_lost_removal_and_one_answer_brings_all_devices_back() {
    story(async |world| {
        let group = backed_up_group(world).await;
        world.recover("ada2", "ada", OldDevices::Keep).await;
        world.joins("ada2", &group).await;
        world.offline("ada").await;
        world.change("ada2", &group, "remove", "mal").await;
        for name in ["ada2", "ben"] {
            world.offline(name).await;
        }
        world.relay("a").restore().await;
        world.online("mal").await;
        world.recover("mal2", "mal", OldDevices::Keep).await;
        world.joins("mal2", &group).await;
        world.online("ada2").await;
        let is = async |state| world["mal2"].state(&group).await == Some(state);
        world.until("mal2 is told", async || is(RoomState::Removed).await).await;
        world.change("ada2", &group, "add", "mal").await;
        world.joins("mal", &group).await;
        world.until("mal2 is back", async || is(RoomState::Active).await).await;
    });
}

/// The hub loses the addition of Finn, who is the only member at his relay. Ada has made it, and is offline.
async fn forget_finns_relay(world: &mut World) -> RoomId {
    world.add_people("ada@a ben@a gus@a finn@b").await;
    let group = world.group("ada", "ben").await;
    world.change("ada", &group, "admin", "ben").await;
    world.offline("ben").await;
    world.relay("a").back_up().await;
    world.change("ada", &group, "add", "finn").await;
    world.joins("finn", &group).await;
    world.wait(60).await;
    world.offline("ada").await;
    world.cut("a", "b");
    world.relay("a").restore().await;
    world.online("ben").await;
    group
}

#[test]
fn a_hub_gets_its_commits_back_from_a_relay_that_it_has_forgotten() {
    story(async |world| {
        let chat = Conversation::Room(forget_finns_relay(world).await);
        world.restore_links();
        world.say("finn", &chat, "anybody there?").await;
        world.gets("ben", &chat, "anybody there?").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_author_is_told_if_the_hub_cannot_get_the_epoch_of_a_text_back() {
    story(async |world| {
        let (group, text) = (forget_finns_relay(world).await, "anybody there?");
        let chat = Conversation::Room(group);
        world.change("ben", &group, "ban", "gus").await;
        world.wait(60).await;
        world.restore_links();
        world.say("finn", &chat, text).await;
        let is_told =
            async || world["finn"].find(&chat, text).await.is_some_and(|sent| sent.reason.is_some());
        world.until("finn is told", is_told).await;
        world.online("ada").await;
        world.gets("ada", &chat, text).await;
        world.all_hear_each_other("ada ben finn", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_with_two_devices_gets_back_into_a_group_that_their_relay_has_forgotten() {
    story(async |world| {
        world.add_people("ada@a ben@b").await;
        world.recover("phone", "ben", OldDevices::Keep).await;
        world.relay("b").back_up().await;
        let group = world.group("ada", "ben").await;
        world.joins("phone", &group).await;
        world.relay("b").restore().await;
        world.all_hear_each_other("ada ben phone", &group).await;
        world.wait(60).await;
        for name in ["ben", "phone"] {
            let lines = world[name].history(&Conversation::Room(group)).await;
            assert!(lines.iter().all(|line| line.state != MessageState::Undecryptable));
        }
    });
}

#[test]
fn a_restore_does_not_change_the_reason_of_a_group_that_the_user_has_left() {
    story(async |world| {
        world.add_people("olga@a bob@b carl@b").await;
        let group = world.group("olga", "bob carl").await;
        world.relay("a").back_up().await;
        world.change("olga", &group, "transfer", "bob").await;
        world["olga"].client.leave(&group).await.expect("she is a member");
        world.wait(60).await;
        let reason =
            async |world: &World| world["olga"].client.rooms().await.expect("the rooms")[0].reason.clone();
        let before = reason(world).await;
        world.relay("a").restore().await;
        world.all_hear_each_other("bob carl", &group).await;
        world.wait(120).await;
        assert_eq!(reason(world).await, before);
    });
}

#[test]
fn a_message_follows_a_move_that_a_restored_relay_has_forgotten() {
    story(async |world| {
        world.add_people("olga@a bob@b cara@c").await;
        world.group("olga", "bob").await;
        world.introduce("olga", "bob").await;
        world.offline("olga").await;
        world.move_account("bob", "c").await.expect("the relay is open");
        world.wait(30).await;
        let unseen_address = world.with("bob").await;
        world.relay("c").back_up().await;
        world.move_account("bob", "a").await.expect("the relay is open");
        world.wait(30).await;
        world.online("olga").await;
        world.wait(120).await;
        world.relay("c").restore().await;
        world.say("olga", &unseen_address, "found you").await;
        world.gets("bob", &world.with("olga").await, "found you").await;
        world.gets("olga", &world.with("bob").await, "found you").await;
    });
}

/// Each restore from a new backup replaces the relay's root key, and the person's backup has the first one.
#[test]
fn a_backup_recovers_an_account_after_several_restores_of_its_relay() {
    story(async |world| {
        world.add_people("olga@a bob@b").await;
        let group = world.group("olga", "bob").await;
        world.back_up("bob").await;
        world.offline("bob").await;
        for _ in 0..3 {
            world.relay("b").back_up().await;
            world.relay("b").restore().await;
        }
        world.recover_from_backup("phone", "bob", OldDevices::Revoke).await;
        world.all_hear_each_other("olga phone", &group).await;
    });
}
