//! Members who go on writing without a newcomer, because they learn late of the addition.

use posthouse_client::Conversation;
use posthouse_spec::RoomId;

use crate::bed::{World, story};

/// Creates Olga's group, in which the admin Adam has written.
async fn group(world: &mut World, people: &str) -> RoomId {
    world.add_people(people).await;
    let group = world.group("olga", "adam").await;
    world.change("olga", &group, "admin", "adam").await;
    world.say("adam", &Conversation::Room(group), "before").await;
    world.wait(30).await;
    group
}

async fn add_finn(world: &World, group: &RoomId) {
    world.change("olga", group, "add", "finn").await;
    world.joins("finn", group).await;
    world.wait(30).await;
}

async fn write_unaware(world: &World, group: RoomId) {
    world.say("adam", &Conversation::Room(group), "unaware").await;
    world.wait(30).await;
}

/// Returns how often Finn is told that Adam has left him out. A further move repeats all statements.
async fn notices(world: &mut World, group: &RoomId) -> usize {
    world.all_see("olga adam finn", group, "olga:owner adam:admin finn:member").await;
    world.wait(120).await;
    let chat = Conversation::Room(world["finn"].id_of(group).await);
    let text = format!("{} learned late that you had joined", world["adam"].alias().await);
    let notices = world["finn"].count_lines(&chat, &text).await;
    world.move_group("olga", group).await;
    world.wait(60).await;
    world.all_hear_each_other("olga adam finn", group).await;
    assert_eq!(world["finn"].count_lines(&chat, "you did not get").await, notices);
    for text in ["before", "unaware"] {
        assert!(world["finn"].find(&chat, text).await.is_none(), "{text}");
        if let Some(sent) = world["adam"].find(&Conversation::Room(*group), text).await {
            assert_eq!(sent.reason, None, "{text}");
            assert!(!world["adam"].receivers(&sent).await.contains(&world["finn"].account), "{text}");
        }
    }
    let lines =
        world["adam"].history(&Conversation::Room(*group)).await.into_iter().filter_map(|line| line.text);
    let mut later = lines.skip_while(|line| line != "unaware").peekable();
    if later.peek().is_some() {
        let explains =
            |line: String| line.contains("added finn") || line.contains("did not get your earlier");
        assert!(later.any(explains), "Adam's chat suggests that Finn has got the text");
    } else {
        assert_eq!(world["adam"].count_lines(&Conversation::Room(*group), "did not get").await, 0);
    }
    notices
}

async fn partition(world: &mut World, movers: &[&str], writes: bool) {
    let group = group(world, "olga@a adam@b finn@a").await;
    world.cut("a", "b");
    for name in movers {
        world.move_group(name, &group).await;
    }
    add_finn(world, &group).await;
    if writes {
        write_unaware(world, group).await;
    }
    world.restore_links();
    assert_eq!(notices(world, &group).await, usize::from(writes));
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_is_told_of_a_member_who_was_cut_off_from_the_hub() {
    story(async |world| partition(world, &[], true).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_to_a_successor_is_told_of_a_member_who_wrote_in_the_former_room() {
    story(async |world| partition(world, &["olga"], true).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_to_a_former_room_is_told_of_a_member_who_wrote_in_the_successor() {
    story(async |world| partition(world, &["adam"], true).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_is_not_told_of_messages_from_before_the_addition() {
    story(async |world| partition(world, &["olga"], false).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_is_not_told_of_messages_from_the_time_in_which_the_addition_has_waited() {
    story(async |world| {
        let group = group(world, "olga@a adam@a finn@b").await;
        world.relay("b").kill().await;
        world.change("olga", &group, "add", "finn").await;
        world.wait(30).await;
        write_unaware(world, group).await;
        world.relay("b").start().await;
        world.joins("finn", &group).await;
        assert_eq!(notices(world, &group).await, 0);
    });
}

async fn lost_addition(world: &mut World, was_removed: bool) {
    let group = group(world, "olga@a adam@a finn@a").await;
    if was_removed {
        add_finn(world, &group).await;
        world.change("olga", &group, "remove", "finn").await;
        world.wait(30).await;
    }
    world.offline("adam").await;
    world.relay("a").back_up().await;
    add_finn(world, &group).await;
    for name in ["olga", "finn"] {
        world.offline(name).await;
    }
    world.relay("a").restore().await;
    world.online("adam").await;
    write_unaware(world, group).await;
    for name in ["olga", "finn"] {
        world.online(name).await;
    }
    assert_eq!(notices(world, &group).await, 1);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_is_told_of_a_member_who_wrote_after_a_restore_had_lost_the_addition() {
    story(async |world| lost_addition(world, false).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_who_is_back_is_told_of_a_member_who_wrote_after_a_restore_had_lost_the_addition() {
    story(async |world| lost_addition(world, true).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_author_sees_the_loss_of_a_text_to_somebody_whom_the_other_side_has_removed_and_added_again() {
    story(async |world| {
        let group = group(world, "olga@a adam@b finn@a").await;
        add_finn(world, &group).await;
        world.cut("a", "b");
        world.move_group("adam", &group).await;
        write_unaware(world, group).await;
        world.change("olga", &group, "remove", "finn").await;
        world.wait(30).await;
        add_finn(world, &group).await;
        world.offline("adam").await;
        world.restore_links();
        world.wait(300).await;
        world.online("adam").await;
        world.all_hear_each_other("olga adam finn", &group).await;
        let sent =
            async || world["adam"].find(&Conversation::Room(group), "unaware").await.expect("his text");
        world
            .until("adam is told", async || sent().await.reason.is_some_and(|why| why.contains("finn")))
            .await;
    });
}
