//! A recovered device whose source of the history goes away.

use posthouse_client::{Conversation, OldDevices};

use crate::bed::{World, story};

/// Number of texts. They take several chunks.
const TEXTS: usize = 30;

/// Lets Alice's first device go offline while it sends the history to her laptop. Her tablet has the history too, and is off.
async fn interrupt(world: &mut World) {
    world.add_people("alice@a bob@a").await;
    world.introduce("alice", "bob").await;
    let group = world.group("alice", "bob").await;
    world.recover("tablet", "alice", OldDevices::Keep).await;
    let chat = world.with("bob").await;
    for number in 0..TEXTS {
        let text = format!("{number} {}", "x".repeat(20_000));
        world["alice"].client.send_texts(&chat, &[&text]).await.expect("the message is queued");
    }
    world.wait(5).await;
    world.change("alice", &group, "admin", "bob").await;
    world.offline("tablet").await;
    world.begin_recovery("laptop", "alice", OldDevices::Keep).await;
    world["alice"].sends_history.notified().await;
    world.offline("alice").await;
    world.wait(5).await;
    assert!((1..TEXTS).contains(&numbers(world, "laptop").await.len()), "the transfer was not interrupted");
}

async fn numbers(world: &World, name: &str) -> Vec<usize> {
    let lines = world[name].history(&world.with("bob").await).await;
    lines
        .into_iter()
        .filter_map(|line| line.text?.strip_suffix('x')?.split_once(' ')?.0.parse().ok())
        .collect()
}

/// Checks that the laptop gets each text and each line of the group once, and in order.
async fn is_completed(world: &World) {
    world.gets("laptop", &world.with("bob").await, "hello").await;
    assert_eq!(numbers(world, "laptop").await, Vec::from_iter(0..TEXTS));
    let group = world["laptop"].only_group().await.expect("her group");
    assert_eq!(world["laptop"].count_lines(&Conversation::Room(group), "admin").await, 1);
}

#[test]
fn another_device_sends_the_rest() {
    story(async |world| {
        interrupt(world).await;
        world.online("tablet").await;
        is_completed(world).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_first_sender_continues_when_it_is_back() {
    story(async |world| {
        interrupt(world).await;
        world.wait(300).await;
        world.online("alice").await;
        world.online("tablet").await;
        is_completed(world).await;
    });
}

#[test]
fn another_device_sends_the_rest_after_the_first_is_revoked() {
    story(async |world| {
        interrupt(world).await;
        world.revoke("laptop", "alice").await;
        world.wait(60).await;
        world.online("tablet").await;
        is_completed(world).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_has_no_source_left_passes_on_what_it_has() {
    story(async |world| {
        interrupt(world).await;
        for lost in ["alice", "tablet"] {
            world.revoke("laptop", lost).await;
            world.wait(120).await;
        }
        assert!(world["laptop"].notices.lock().iter().any(|notice| notice.code == "history-incomplete"));
        world.recover("phone", "laptop", OldDevices::Keep).await;
        world.until("the phone has it", async || !numbers(world, "phone").await.is_empty()).await;
    });
}
