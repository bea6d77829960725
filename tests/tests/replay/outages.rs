//! Relays and devices that do not answer.

use posthouse_client::{Conversation, OldDevices};

use crate::bed::{World, story};

#[test]
fn a_frozen_relay_holds_up_no_other_chat() {
    story(async |world| {
        world.add_people("alice@a ben@a carol@b cora@b").await;
        world.introduce("alice", "carol").await;
        world.relay("b").freeze().await;
        world.say("alice", &world.with("cora").await, "hello cora").await;
        world.say("alice", &world.with("ben").await, "hello ben").await;
        assert_eq!(world["ben"].client.requests().await.expect("the requests").len(), 1);
    });
}

#[test]
fn a_dead_hub_does_not_hold_up_the_history_for_a_new_device() {
    story(async |world| {
        world.add_people("alice@a bob@a hub@b").await;
        world.introduce("alice", "bob").await;
        world.group("hub", "alice").await;
        world.relay("b").kill().await;
        world.recover("laptop", "alice", OldDevices::Keep).await;
        world.gets("laptop", &world.with("bob").await, "hello to you").await;
    });
}

#[test]
fn a_change_that_is_overtaken_on_its_way_has_its_line() {
    story(async |world| {
        world.add_people("olga@a adam@b").await;
        let group = world.group("olga", "adam").await;
        let chat = Conversation::Room(group);
        world.change("olga", &group, "admin", "adam").await;
        world.cut("a", "b");
        for (by, name) in [("adam", "Tulips"), ("olga", "Roses")] {
            world.rename(by, &group, name).await.expect("an admin may");
            world.wait(2).await;
        }
        world.restore_links();
        world.all_hear_each_other("olga adam", &group).await;
        for name in ["olga", "adam"] {
            assert_eq!(world[name].count_lines(&chat, "Tulips").await, 1, "{name}");
            assert_eq!(world[name].client.room_profile(&group).await.expect("the group").name, "Roses");
        }
    });
}

#[test]
fn another_device_sends_the_rest_of_the_history() {
    story(async |world| {
        world.add_people("alice@a bob@a").await;
        world.introduce("alice", "bob").await;
        world.recover("tablet", "alice", OldDevices::Keep).await;
        let chat = world.with("bob").await;
        // They take several chunks.
        let texts: Vec<_> = (0..30).map(|number| format!("{number} {}", "x".repeat(20_000))).collect();
        world["alice"]
            .client
            .send_texts(&chat, &texts.iter().map(String::as_str).collect::<Vec<_>>())
            .await
            .expect("queued");
        world.wait(5).await;
        world.offline("tablet").await;
        world.begin_recovery("laptop", "alice", OldDevices::Keep).await;
        let long_texts = async |world: &World| {
            let all = world["laptop"].history(&chat).await.into_iter().filter_map(|line| line.text);
            all.filter(|text| text.ends_with('x')).collect::<Vec<_>>()
        };
        world["alice"].sends_history.notified().await;
        world.offline("alice").await;
        world.wait(5).await;
        assert!((1..30).contains(&long_texts(world).await.len()), "the transfer was not interrupted");
        world.online("tablet").await;
        world.gets("laptop", &chat, "hello").await;
        assert!(long_texts(world).await == texts, "each text is there once, and in order");
    });
}
