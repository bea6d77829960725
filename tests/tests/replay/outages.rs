//! Relays that do not answer.

use posthouse_client::OldDevices;

use crate::bed::story;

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
