//! Relays and devices that do not answer.

use posthouse_client::{Conversation, OldDevices};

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
fn the_warning_about_a_dead_relay_names_no_network_address() {
    story(async |world| {
        world.add_people("alice@a carol@b cora@b").await;
        world.introduce("alice", "carol").await;
        world.relay("b").kill().await;
        world.say("alice", &world.with("cora").await, "hello").await;
        world.wait(60).await;
        let warnings: String =
            world["alice"].notices.lock().iter().map(|notice| notice.detail.clone()).collect();
        assert!(warnings.contains("b.localhost") && !warnings.contains("/ip4/"), "{warnings}");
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
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_former_room_shows_although_the_new_hub_has_lost_its_ordering_key() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@c").await;
        let group = world.group("olga", "adam bob").await;
        world.change("olga", &group, "admin", "adam").await;
        world.all_hear_each_other("olga adam bob", &group).await;
        world.offline("bob").await;
        world.relay("b").back_up().await;
        world.operate("b", "keys rotate ordering").await;
        world.offline("olga").await;
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.offline("adam").await;
        world.relay("b").restore().await;
        world.online("bob").await;
        world.say("bob", &Conversation::Room(group), "still here").await;
        world.online("olga").await;
        world.all_hear_each_other("olga bob", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn short_syncs_show_the_former_room_although_the_movers_relay_is_frozen() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@c cara@c").await;
        let group = world.group("olga", "adam bob cara").await;
        let chat = Conversation::Room(group);
        world.all_hear_each_other("olga adam bob cara", &group).await;
        for name in ["bob", "cara"] {
            world.offline(name).await;
        }
        world.cut("a", "b");
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.say("olga", &chat, "still here").await;
        world.relay("b").freeze().await;
        // Each sync ends before the look-up of the mover fails.
        let mut warned = 0;
        while world["bob"].sync_for(5).await.iter().any(|notice| notice.code == "messages-wait") {
            assert!(!world["bob"].has_anywhere("still here").await);
            warned += 1;
            assert!(warned < 9, "the wait ends after 30 s of attempts");
            world.wait(60).await;
        }
        assert!(warned > 0);
        assert!(world["bob"].has_anywhere("still here").await);
    });
}
