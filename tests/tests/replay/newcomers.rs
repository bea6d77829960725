//! Newcomers whom both sides of a partition add. They were never in the room from which both sides descend.

use posthouse_client::{Conversation, OldDevices};
use posthouse_spec::RoomId;

use crate::bed::{World, story};

/// Cuts the owner Olga and the admin Adam off from each other, and lets some of them move the group.
async fn split(world: &mut World, movers: &str) -> RoomId {
    world.add_people("olga@a adam@b finn@c").await;
    let group = world.group("olga", "adam").await;
    world.change("olga", &group, "admin", "adam").await;
    world.cut("a", "b");
    for name in movers.split(' ') {
        world.move_group(name, &group).await;
    }
    world.wait(5).await;
    group
}

async fn add_finn(world: &World, by: &str, group: &RoomId) {
    world.change(by, group, "add", "finn").await;
    world.wait(5).await;
    world.say(by, &Conversation::Room(*group), &format!("welcome from {by}")).await;
}

async fn has_one_chat(world: &World, name: &str, group: &RoomId) {
    world.until(format_args!("{name} has one chat"), async || world[name].only_group().await.is_some()).await;
    let chat = Conversation::Room(world[name].id_of(group).await);
    for text in ["welcome from olga", "welcome from adam"] {
        world.gets(name, &chat, text).await;
    }
    assert_eq!(world[name].count_lines(&chat, "olga@a.localhost added olga").await, 0);
    let names = format!("olga adam {name}");
    world.all_see(&names, group, "olga:owner adam:admin finn:member").await;
    world.all_hear_each_other(&names, group).await;
}

async fn join_both(world: &World, adders: [&str; 2], group: &RoomId) {
    for name in adders {
        add_finn(world, name, group).await;
        world.accept_all("finn").await;
        world.wait(15).await;
    }
    assert_eq!(world["finn"].only_group().await, None);
}

async fn a_newcomer_is_added_twice(world: &mut World, movers: &str, adders: [&str; 2]) {
    let group = split(world, movers).await;
    join_both(world, adders, &group).await;
    world.restore_links();
    has_one_chat(world, "finn", &group).await;
    world.move_group("olga", &group).await;
    world.wait(60).await;
    has_one_chat(world, "finn", &group).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_to_a_losing_successor_and_then_to_the_winner_has_one_chat() {
    story(async |world| a_newcomer_is_added_twice(world, "olga adam", ["adam", "olga"]).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_to_a_winning_successor_and_then_to_the_loser_has_one_chat() {
    story(async |world| a_newcomer_is_added_twice(world, "olga adam", ["olga", "adam"]).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_to_a_successor_and_then_to_the_former_room_has_one_chat() {
    story(async |world| a_newcomer_is_added_twice(world, "adam", ["adam", "olga"]).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_who_accepts_the_invitation_to_the_loser_after_the_partition_has_one_chat() {
    story(async |world| {
        let group = split(world, "olga adam").await;
        add_finn(world, "olga", &group).await;
        world.joins("finn", &group).await;
        add_finn(world, "adam", &group).await;
        world.restore_links();
        world.wait(300).await;
        world.accept_all("finn").await;
        world.wait(60).await;
        has_one_chat(world, "finn", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn all_devices_of_a_newcomer_have_one_chat() {
    story(async |world| {
        let group = split(world, "olga adam").await;
        world.recover("phone", "finn", OldDevices::Keep).await;
        join_both(world, ["olga", "adam"], &group).await;
        world.offline("phone").await;
        world.restore_links();
        has_one_chat(world, "finn", &group).await;
        world.online("phone").await;
        has_one_chat(world, "phone", &group).await;
        world.recover("tablet", "finn", OldDevices::Keep).await;
        has_one_chat(world, "tablet", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_merged_chat_has_the_reactions_and_drafts_of_both_and_open_lists_are_told() {
    story(async |world| {
        let group = split(world, "olga adam").await;
        join_both(world, ["olga", "adam"], &group).await;
        let (finn, texts) = (&world["finn"], ["welcome from olga", "welcome from adam"]);
        for room in finn.client.rooms().await.expect("the rooms") {
            let chat = Conversation::Room(room.room);
            for text in texts {
                if let Some(message) = finn.find(&chat, text).await {
                    finn.client.react(message.local, "👍").await.expect("he is a member");
                    finn.client.set_draft(&chat, text).await.expect("the chat");
                }
            }
        }
        let mut changes = finn.client.chat_changes().await.expect("the vault works");
        world.restore_links();
        world.wait(300).await;
        let chat = Conversation::Room(finn.only_group().await.expect("one chat"));
        assert_eq!(finn.client.draft(&chat).await.expect("the chat"), Some(texts.join("\n")));
        for text in texts {
            assert_eq!(finn.find(&chat, text).await.expect("the message").reactions.len(), 1, "{text}");
        }
        assert!(changes.next().await.expect("the vault works").erased.contains(&chat));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_arrives_late_gets_what_a_newcomer_has_written() {
    story(async |world| {
        let group = split(world, "olga").await;
        add_finn(world, "olga", &group).await;
        world.joins("finn", &group).await;
        world.say("finn", &Conversation::Room(world["finn"].id_of(&group).await), "hello").await;
        world.restore_links();
        world.gets("adam", &Conversation::Room(group), "hello").await;
        assert_eq!(world["adam"].count_lines(&Conversation::Room(group), "you did not get").await, 0);
    });
}

/// Lets Gina join Olga's side as an admin, and add Finn there.
async fn join_through_a_newcomer(world: &mut World, group: &RoomId) {
    world.add_people("gina@a").await;
    world.change("olga", group, "add", "gina").await;
    world.joins("gina", group).await;
    world.change("olga", group, "admin", "gina").await;
    add_finn(world, "gina", &world["gina"].id_of(group).await).await;
    world.joins("finn", group).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_arrives_late_gets_what_somebody_has_written_whom_a_newcomer_has_added() {
    story(async |world| {
        let group = split(world, "olga").await;
        join_through_a_newcomer(world, &group).await;
        world.say("finn", &Conversation::Room(world["finn"].id_of(&group).await), "hello").await;
        world.restore_links();
        world.gets("adam", &Conversation::Room(group), "hello").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_whom_a_newcomer_and_the_other_side_have_added_has_one_chat() {
    story(async |world| {
        let group = split(world, "olga adam").await;
        join_through_a_newcomer(world, &group).await;
        add_finn(world, "adam", &group).await;
        world.accept_all("finn").await;
        world.wait(15).await;
        assert_eq!(world["finn"].only_group().await, None);
        world.restore_links();
        world.until("finn has one chat", async || world["finn"].only_group().await.is_some()).await;
        world.all_hear_each_other("olga adam gina finn", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_whose_first_addition_has_waited_for_a_relay_gets_no_earlier_message_of_a_newcomer() {
    story(async |world| {
        world.add_people("olga@a adam@a finn@a gina@b").await;
        let group = world.group("olga", "adam").await;
        world.move_group("olga", &group).await;
        world.wait(30).await;
        world.relay("b").kill().await;
        world.change("olga", &group, "add", "gina").await;
        add_finn(world, "olga", &group).await;
        world.joins("finn", &group).await;
        world.say("finn", &Conversation::Room(world["finn"].id_of(&group).await), "hello").await;
        world.wait(5).await;
        world.relay("b").start().await;
        world.joins("gina", &group).await;
        world.all_hear_each_other("olga finn gina", &group).await;
        world.never_gets("gina", "hello").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_to_a_room_that_the_owner_has_skipped_comes_along() {
    story(async |world| {
        world.add_people("olga@a adam@b carl@c finn@c").await;
        let group = world.group("olga", "adam carl").await;
        for name in ["adam", "carl"] {
            world.change("olga", &group, "admin", name).await;
        }
        world.relay("a").kill().await;
        world.move_group("adam", &group).await;
        world.wait(60).await;
        add_finn(world, "adam", &group).await;
        world.joins("finn", &group).await;
        world.offline("finn").await;
        world.relay("b").kill().await;
        world.move_group("carl", &group).await;
        world.relay("a").start().await;
        world.wait(120).await;
        world.move_group("olga", &group).await;
        world.relay("b").start().await;
        world.wait(120).await;
        world.online("finn").await;
        world.all_see("olga finn", &group, "olga:owner adam:admin carl:admin finn:member").await;
        world.all_hear_each_other("olga finn", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_inviter_of_a_newcomer_is_not_said_to_have_moved_the_group() {
    story(async |world| {
        world.add_people("olga@a adam@b finn@b").await;
        let group = world.group("olga", "adam").await;
        world.change("olga", &group, "admin", "adam").await;
        world.relay("a").kill().await;
        world.move_group("adam", &group).await;
        add_finn(world, "adam", &group).await;
        world.joins("finn", &group).await;
        world.relay("b").kill().await;
        world.relay("a").start().await;
        world.move_group("olga", &group).await;
        world.relay("b").start().await;
        world.wait(300).await;
        world.all_hear_each_other("olga finn", &group).await;
        let chat = Conversation::Room(world["finn"].id_of(&group).await);
        assert_eq!(world["finn"].count_lines(&chat, "this group has moved to a.localhost").await, 1);
        assert_eq!(world["finn"].count_lines(&chat, "adam@b.localhost moved").await, 0);
    });
}

/// Finn gets the leaf of the removed founder before Carl is invited.
async fn nobody_is_named_as_the_mover(world: &mut World, is_admin: bool) {
    world.add_people("olga@a adam@b finn@b carl@c").await;
    let group = world.group("olga", "adam carl").await;
    if is_admin {
        world.change("olga", &group, "admin", "adam").await;
    }
    world.relay("a").kill().await;
    world.relay("c").kill().await;
    world.move_group("adam", &group).await;
    world.relay("a").start().await;
    world.wait(120).await;
    world.change("olga", &group, "remove", "adam").await;
    add_finn(world, "olga", &group).await;
    world.change("olga", &group, "admin", "finn").await;
    world.relay("c").start().await;
    world.all_see("olga carl", &group, "olga:owner carl:member finn:admin").await;
    let lines = async |text| world["carl"].count_lines(&Conversation::Room(group), text).await;
    assert_eq!((lines("moved this group").await, lines("this group has moved to b.localhost").await), (0, 1));
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_is_not_taken_for_an_admin_who_has_moved_the_group() {
    story(async |world| nobody_is_named_as_the_mover(world, true).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_is_not_taken_for_a_member_who_has_moved_the_group() {
    story(async |world| nobody_is_named_as_the_mover(world, false).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_group_that_was_declined_at_first_gets_its_name() {
    story(async |world| {
        world.add_people("olga@a bob@a finn@b").await;
        let group = world.group("olga", "bob").await;
        world.change("olga", &group, "add", "finn").await;
        world.wait(60).await;
        let (finn, olga) = (&world["finn"].client, world["olga"].alias().await);
        finn.reject(Some(&olga)).await.expect("declined");
        finn.accept(&olga).await.expect("accepted");
        let is_named = async || finn.room(&group).await.is_ok_and(|room| room.name.as_deref() == Some("G"));
        world.until("finn sees the name", is_named).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_plain_member_vouches_for_a_loser_that_no_admin_has_entered() {
    story(async |world| {
        world.add_people("olga@a bob@b finn@c").await;
        let group = world.group("olga", "bob").await;
        world.offline("finn").await;
        world.change("olga", &group, "add", "finn").await;
        world.pass_days(32).await;
        world.cut("a", "b");
        for name in ["olga", "bob"] {
            world.move_group(name, &group).await;
        }
        world.wait(30).await;
        world.offline("olga").await;
        world.restore_links();
        world.wait(300).await;
        for name in ["olga", "finn"] {
            world.online(name).await;
        }
        world.accept_all("finn").await;
        world.wait(120).await;
        world.until("finn has one chat", async || world["finn"].only_group().await.is_some()).await;
        world.all_hear_each_other("olga bob finn", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_whose_first_invitation_is_lost_gets_what_was_written_in_the_successor() {
    story(async |world| {
        world.add_people("olga@a bob@a finn@c").await;
        let group = world.group("olga", "bob").await;
        world.offline("finn").await;
        world.say("olga", &Conversation::Room(group), "before Finn").await;
        world.relay("c").back_up().await;
        world.change("olga", &group, "add", "finn").await;
        world.relay("c").kill().await;
        world.move_group("olga", &group).await;
        world.wait(30).await;
        world.say("olga", &Conversation::Room(group), "for Finn too").await;
        world.wait(30).await;
        world.relay("c").restore().await;
        world.online("finn").await;
        world.joins("finn", &group).await;
        world.gets("finn", &Conversation::Room(world["finn"].id_of(&group).await), "for Finn too").await;
        world.never_gets("finn", "before Finn").await;
    });
}
