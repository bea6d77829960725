//! People who get a new address or a new name at their relay, and what others call them.

use posthouse_client::{Conversation, OldDevices};
use posthouse_spec::{Alias, RoomId};

use crate::bed::{World, story};

fn alias(text: &str) -> Alias {
    text.parse().expect("an alias")
}

async fn has_address(world: &World, name: &str, address: &str) {
    world
        .until(format_args!("{name} is {address}"), async || world[name].alias().await == alias(address))
        .await;
}

/// Restores Eva's relay while her first message to Ben waits. She sends it before she knows which alias the relay has for her.
async fn eva_writes_during_a_restore(world: &mut World) {
    world.offline("eva").await;
    world.relay("a").restore().await;
    world.say("eva", &world.with("ben").await, "are you there?").await;
    world.online("eva").await;
    world.wait(60).await;
    world.introduce("eva", "ben").await;
    world.gets("ben", &world.with("eva").await, "are you there?").await;
}

/// Waits until a device shows the author of a text under a name.
async fn sees_author(world: &World, name: &str, group: &RoomId, text: &str, author: &str) {
    let is_shown = async || {
        let message = world[name].find(&Conversation::Room(*group), text).await;
        message.and_then(|message| message.sender_shown).is_some_and(|shown| shown.to_string() == author)
    };
    world.until(format_args!("{name} has `{text}` from {author}"), is_shown).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_renamed_person_keeps_chats_and_devices_and_both_addresses_lead_to_them() {
    story(async |world| {
        world.add_people("eva@a ben@b stranger@b").await;
        world.introduce("ben", "eva").await;
        let (group, former) = (world.group("eva", "ben").await, world.with("eva").await);
        world.recover("laptop", "eva", OldDevices::Keep).await;
        for name in ["laptop", "ben"] {
            world.offline(name).await;
        }
        world.operate("a", "people set eva --alias roth").await;
        has_address(world, "eva", "roth@a.localhost").await;

        for name in ["laptop", "ben"] {
            world.online(name).await;
        }
        has_address(world, "laptop", "roth@a.localhost").await;
        let (present, line) = (world.with("eva").await, "eva@a.localhost is now roth@a.localhost");
        world.gets("ben", &present, line).await;
        assert!(world["ben"].find(&present, "hello to you").await.is_some());
        world.all_hear_each_other("eva laptop ben", &group).await;
        assert_eq!(world["laptop"].count_lines(&Conversation::Room(group), line).await, 1);

        for name in ["ben", "stranger"] {
            let (text, chat) = (format!("from {name}"), world.with(name).await);
            world.say(name, &former, &text).await;
            world.accept_all("eva").await;
            world.gets("eva", &chat, &text).await;
            assert!(world[name].find(&present, &text).await.is_some());
        }
        let later = world.group("eva", "ben").await;
        world.say("ben", &Conversation::Room(later), "in the new group").await;
        world.gets("laptop", &Conversation::Room(later), "in the new group").await;

        world.operate("a", "people set roth --alias eva").await;
        world.gets("ben", &former, "roth@a.localhost is now eva@a.localhost").await;
    });
}

#[test]
fn a_device_takes_the_address_that_its_restored_relay_has() {
    story(async |world| {
        world.add_people("eva@a ben@b").await;
        world.relay("a").back_up().await;
        world.operate("a", "people set eva --alias roth").await;
        has_address(world, "eva", "roth@a.localhost").await;
        eva_writes_during_a_restore(world).await;
        has_address(world, "eva", "eva@a.localhost").await;
    });
}

#[test]
fn a_device_that_its_restored_relay_has_lost_with_the_rename_gets_back_in() {
    story(async |world| {
        world.add_people("eva@a ben@b").await;
        world.relay("a").back_up().await;
        world.recover("laptop", "eva", OldDevices::Keep).await;
        world.operate("a", "people set eva --alias roth").await;
        has_address(world, "laptop", "roth@a.localhost").await;
        world.offline("eva").await;
        world.relay("a").restore().await;
        has_address(world, "laptop", "eva@a.localhost").await;
        world.online("eva").await;
        has_address(world, "eva", "eva@a.localhost").await;
    });
}

#[test]
fn a_device_claims_its_name_again_from_a_relay_that_has_only_reserved_it() {
    story(async |world| {
        world.add_people("eva@a ben@b").await;
        world.offline("eva").await;
        for name in ["berg", "roth"] {
            world.operate("a", &format!("people set eva --alias {name}")).await;
        }
        world.relay("a").back_up().await;
        world.online("eva").await;
        has_address(world, "eva", "roth@a.localhost").await;
        eva_writes_during_a_restore(world).await;
        has_address(world, "eva", "roth@a.localhost").await;
    });
}

#[test]
fn a_new_full_name_shows_at_once_and_namesakes_have_their_addresses() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("ada@a kim@a lee@a").await;
        let group = world.group("ada", "kim lee").await;
        world.say("kim", &Conversation::Room(group), "good morning").await;
        world.operate("a", "people set kim --full-name Kim").await;
        sees_author(world, "ada", &group, "good morning", "Kim").await;
        world.operate("a", "people set lee --full-name KIM").await;
        sees_author(world, "ada", &group, "good morning", "Kim (kim@a.localhost)").await;
    });
}

#[test]
fn a_move_frees_the_name_that_was_reserved_and_keeps_the_former_ones() {
    story(async |world| {
        world.add_people("eva@a ben@b").await;
        let first = world.with("eva").await;
        world.operate("a", "people set eva --alias berg").await;
        has_address(world, "eva", "berg@a.localhost").await;
        world.offline("eva").await;
        world.operate("a", "people set berg --alias roth").await;
        world.move_account("eva", "b").await.expect("a move");
        world.operate("a", "people add roth").await;

        world.say("ben", &first, "to the first address").await;
        world.accept_all("eva").await;
        world.gets("eva", &world.with("ben").await, "to the first address").await;
    });
}

#[test]
fn a_bot_is_labelled_at_every_relay_and_on_a_new_device() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("ada@a ci@a ben@b").await;
        let group = world.group("ada", "ci ben").await;
        world.say("ci", &Conversation::Room(group), "build failed").await;
        sees_author(world, "ben", &group, "build failed", "ci@a.localhost").await;

        world.operate("a", "people set ci --bot true").await;
        sees_author(world, "ada", &group, "build failed", "ci (bot)").await;
        sees_author(world, "ben", &group, "build failed", "ci (bot) (ci@a.localhost)").await;
        world.recover("laptop", "ben", OldDevices::Keep).await;
        sees_author(world, "laptop", &group, "build failed", "ci (bot) (ci@a.localhost)").await;

        world.operate("a", "people set ci --bot false").await;
        for name in ["ada", "ben", "laptop"] {
            sees_author(world, name, &group, "build failed", "ci@a.localhost").await;
        }
    });
}
