//! Groups that give up post-quantum encryption for more space.

use posthouse_client::{ChatNotice, Conversation, LinkTerms, NewRoom};
use posthouse_spec::RoomId;
use posthouse_spec::room::{RoomKind, Suite};

use crate::bed::{World, story};

/// Returns a post-quantum group of Olga, with Adam as an admin.
async fn post_quantum_group(world: &World, others: &str) -> RoomId {
    let mut members = Vec::new();
    for name in others.split(' ') {
        members.push(world[name].alias().await);
    }
    let (kind, suite) = (RoomKind::Group, Suite::PostQuantum);
    let wanted = NewRoom { kind, name: "G".into(), description: String::new(), members, suite };
    let group = world["olga"].client.create_room(&wanted).await.expect("a group").room;
    for name in others.split(' ') {
        world.joins(name, &group).await;
    }
    world.change("olga", &group, "admin", "adam").await;
    world.wait(15).await;
    group
}

async fn suite_of(world: &World, name: &str, group: &RoomId) -> Suite {
    world[name].client.room(&world[name].id_of(group).await).await.expect("the group").suite
}

/// Returns the notices of a device about the group's encryption.
async fn notices(world: &World, name: &str, group: &RoomId) -> Vec<ChatNotice> {
    let lines = world[name].history(&Conversation::Room(*group)).await.into_iter();
    let about_suite = |notice: &ChatNotice| {
        matches!(notice, ChatNotice::Enlarged { .. } | ChatNotice::ClassicOffered { .. })
    };
    lines.filter_map(|line| line.notice).filter(about_suite).collect()
}

#[test]
fn an_enlarged_group_goes_on_as_it_was_and_everybody_is_told() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a adam@b ben@a finn@a lena@b").await;
        world.operate("a", "teams create Sales").await;
        world.operate("a", "teams add Sales olga ben").await;
        let group = post_quantum_group(world, "adam ben").await;
        let (chat, olga) = (Conversation::Room(group), world["olga"].client.clone());
        world.follow_teams("olga", &group).await;
        olga.set_timer(&chat, Some(86_400)).await.expect("an owner may");
        let terms = LinkTerms { approve: false, uses: None, days: None };
        let link = olga.create_link(&group, terms).await.expect("a link").link;
        world.say("ben", &chat, "before").await;

        let refused = world["adam"].client.enlarge_room(&group).await.expect_err("he is only an admin");
        assert!(refused.to_string().contains("owner"), "{refused}");
        // The second call is a repetition after an interruption.
        for _ in 0..2 {
            olga.enlarge_room(&group).await.expect("an owner may");
        }
        world.all_hear_each_other("olga adam ben", &group).await;
        world.all_see("olga adam ben", &group, "olga:owner adam:admin ben:member").await;

        world.operate("a", "teams add Sales finn").await;
        world.joins("finn", &group).await;
        world["lena"].client.join(&link).await.expect("the request is stored");
        world.joins("lena", &group).await;
        assert_eq!(
            world["finn"].client.timer(&Conversation::Room(world["finn"].id_of(&group).await)).await.ok(),
            Some(Some(86_400))
        );

        world.move_group("adam", &group).await;
        world.all_hear_each_other("olga adam ben finn lena", &group).await;
        for name in ["olga", "adam", "ben"] {
            assert_eq!(suite_of(world, name, &group).await, Suite::Classic, "{name}");
            let by_olga = ChatNotice::Enlarged { account: Some(world["olga"].account) };
            assert_eq!(notices(world, name, &group).await, [by_olga], "{name}");
            assert!(world[name].find(&chat, "before").await.is_some(), "{name}");
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_former_owner_cannot_end_the_post_quantum_encryption() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@a").await;
        let group = post_quantum_group(world, "adam bob").await;
        world.change("olga", &group, "owner", "adam").await;
        world.wait(15).await;
        // Adam does not learn that he is an admin again, and an admin's successor is otherwise followed.
        world.cut("a", "b");
        world.change("olga", &group, "admin", "adam").await;
        world.all_see("olga bob", &group, "olga:owner adam:admin bob:member").await;
        world["adam"].client.enlarge_room(&group).await.expect("he takes himself for an owner");
        world.wait(5).await;
        world.restore_links();

        let offers =
            async |name: &str| world[name].client.room_moves(&group).await.expect("the group").offers;
        world.until("bob is asked", async || !offers("bob").await.is_empty()).await;
        world.wait(600).await;
        for name in ["olga", "bob"] {
            assert_eq!(suite_of(world, name, &group).await, Suite::PostQuantum, "{name}");
            assert!(offers(name).await.iter().all(|offer| offer.ends_post_quantum), "{name}");
            assert!(
                matches!(notices(world, name, &group).await[..], [ChatNotice::ClassicOffered { .. }]),
                "{name}"
            );
        }
        world.all_hear_each_other("olga bob", &group).await;

        world["bob"].client.follow_room(&group, None).await.expect("it is his decision");
        world.until("bob follows", async || suite_of(world, "bob", &group).await == Suite::Classic).await;
        assert_eq!(notices(world, "bob", &group).await.last(), Some(&ChatNotice::Enlarged { account: None }));
    });
}
