//! Ordinary members who add the people of a group's teams, and mentions of teams and of all members.

use posthouse_client::{Conversation, RoomState};
use posthouse_spec::RoomId;
use posthouse_spec::room::Role;

use crate::bed::{World, story};

/// Returns a group of Olga with a guest from another relay. It follows the team Sales, which Ben is in.
async fn sales(world: &mut World, others: &str) -> RoomId {
    world.add_relay("a", true).await;
    world.add_people(&format!("olga@a ben@a guest@b {others}")).await;
    world.operate("a", "teams create Sales").await;
    world.operate("a", "teams add Sales olga ben").await;
    let group = world.group("olga", "guest").await;
    world.follow_teams("olga", &group).await;
    world.joins("ben", &group).await;
    world.wait(20).await;
    group
}

#[test]
fn a_member_adds_the_people_of_the_team_and_nobody_else() {
    story(async |world| {
        let group = sales(world, "finn@a eve@a").await;
        world.change("olga", &group, "ban", "eve").await;
        let chat = Conversation::Room(group);
        world["olga"].client.set_timer(&chat, Some(3600)).await.expect("an owner may");
        world.wait(5).await;
        world.offline("olga").await;
        assert!(world.try_change("ben", &group, "add", "finn").await.is_err());
        world.operate("a", "teams add Sales finn eve").await;
        world.joins("finn", &group).await;
        world.all_hear_each_other("ben finn guest", &group).await;
        let name = async |of: &str| world[of].client.room_profile(&group).await.expect("the group").name;
        assert_eq!(name("finn").await, name("ben").await);
        world.wait(60).await;
        assert_eq!(world["eve"].state(&group).await, None);
        assert_eq!(world["finn"].client.timer(&chat).await.expect("the group"), Some(3600));

        // Olga has not seen him in the team, and still knows that he came with it.
        world.operate("a", "teams remove Sales finn").await;
        world.online("olga").await;
        world.wait(60).await;
        world.all_see("olga ben guest", &group, "olga:owner ben:member guest:member").await;
    });
}

#[test]
fn a_newcomer_adds_the_next_one_but_nobody_who_was_removed() {
    story(async |world| {
        let group = sales(world, "finn@a gus@a eve@a").await;
        world.operate("a", "teams add Sales eve").await;
        world.joins("eve", &group).await;
        world.change("olga", &group, "remove", "eve").await;
        world.wait(5).await;
        world.offline("olga").await;
        world.operate("a", "teams add Sales finn").await;
        world.joins("finn", &group).await;
        world.wait(5).await;
        world.offline("ben").await;
        world.operate("a", "teams add Sales gus").await;
        world.joins("gus", &group).await;
        world.wait(60).await;
        assert_eq!(world["eve"].state(&group).await, Some(RoomState::Removed));
    });
}

/// Lets Eve be removed and Lea leave. Both also leave the team for a while.
async fn exclude_eve_and_lea(world: &mut World, group: &RoomId) {
    world.operate("a", "teams add Sales eve lea").await;
    for name in ["eve", "lea"] {
        world.joins(name, group).await;
    }
    world.change("olga", group, "remove", "eve").await;
    world["lea"].client.leave(group).await.expect("a member may");
    world.wait(30).await;
    world.operate("a", "teams remove Sales eve lea").await;
    world.wait(30).await;
}

/// Leaves the group to a newcomer, who knows nothing of Eve and Lea. They rejoin the team together with Gus.
async fn only_gus_is_added(world: &mut World, group: &RoomId) {
    world.offline("olga").await;
    world.operate("a", "teams add Sales finn").await;
    world.joins("finn", group).await;
    world.wait(60).await;
    world.offline("ben").await;
    world.operate("a", "teams add Sales eve lea gus").await;
    world.joins("gus", group).await;
    world.wait(120).await;
    let chat = world["finn"].id_of(group).await;
    let members = world["finn"].members(&chat).await;
    for name in ["eve", "lea"] {
        assert!(!members.contains_key(&world[name].account), "{name} is back");
        world[name].client.update_own_teams().await.expect("the vault works");
        assert!(world[name].client.own_teams().await.expect("the vault works").awaited.is_empty());
    }
    assert!(world["finn"].client.room_teams(&chat).await.expect("the group").newcomers.is_empty());
}

#[test]
fn a_device_that_has_missed_a_removal_or_a_departure_does_not_undo_it() {
    story(async |world| {
        let group = sales(world, "finn@a gus@a eve@a lea@a").await;
        exclude_eve_and_lea(world, &group).await;
        only_gus_is_added(world, &group).await;

        world.online("olga").await;
        world.change("olga", &group, "add", "eve").await;
        world.joins("eve", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn removals_and_departures_hold_in_a_successor() {
    story(async |world| {
        let group = sales(world, "finn@a gus@a eve@a lea@a").await;
        exclude_eve_and_lea(world, &group).await;
        world.change("olga", &group, "admin", "guest").await;
        world.wait(5).await;
        for name in ["guest", "olga"] {
            world.move_group(name, &group).await;
            world.wait(60).await;
        }
        world.offline("guest").await;
        only_gus_is_added(world, &group).await;
    });
}

#[test]
fn somebody_who_was_removed_for_leaving_the_team_comes_back_with_it() {
    story(async |world| {
        let group = sales(world, "finn@a").await;
        world.operate("a", "teams add Sales finn").await;
        world.joins("finn", &group).await;
        world.wait(30).await;
        // Ben never sees a list without Finn.
        world.offline("ben").await;
        world.operate("a", "teams remove Sales finn").await;
        let is_out = async || world["finn"].state(&group).await == Some(RoomState::Removed);
        world.until("finn is removed", is_out).await;
        world.offline("olga").await;

        world.operate("a", "teams add Sales finn").await;
        world.online("ben").await;
        world.wait(60).await;
        world.joins("finn", &group).await;
    });
}

#[test]
fn a_member_who_has_missed_the_end_of_the_rule_adds_nobody() {
    story(async |world| {
        let group = sales(world, "finn@a").await;
        world.offline("olga").await;
        world.operate("a", "teams add Sales finn").await;
        let waiting = async || world["ben"].client.room_teams(&group).await.expect("the group").newcomers;
        world.until("ben sees who waits", async || waiting().await.iter().any(|it| it.alias.is_some())).await;
        assert_eq!(waiting().await[0].code, "waits-for-member");
        world.offline("ben").await;

        world["finn"].client.update_own_teams().await.expect("the vault works");
        let awaited = world["finn"].client.own_teams().await.expect("the vault works").awaited;
        assert_eq!((awaited[0].team.as_str(), awaited[0].code.as_str()), ("Sales", "waits-for-member"));
        assert!(awaited[0].reason.contains("automatically; if one of its members is online"), "{awaited:?}");

        world["olga"].client.set_room_teams(&group, &[]).await.expect("an owner may");
        world.online("olga").await;
        world.wait(10).await;
        world.online("ben").await;
        world.wait(90).await;
        assert_eq!(world["finn"].state(&group).await, None);
        assert!(world["finn"].client.own_teams().await.expect("the vault works").awaited.is_empty());
    });
}

#[test]
fn group_mentions_reach_those_whom_they_name_if_the_author_may_use_them() {
    story(async |world| {
        let group = sales(world, "").await;
        let chat = Conversation::Room(group);
        for name in ["olga", "ben"] {
            world[name].client.update_own_teams().await.expect("the vault works");
        }
        let mentioned = async |world: &World, text: &str| {
            let mut names = Vec::new();
            for name in ["olga", "ben", "guest"] {
                world.gets(name, &chat, text).await;
                names.extend(world[name].find(&chat, text).await.filter(|it| it.mentioned).map(|_| name));
            }
            names.join(" ")
        };
        for (author, text, expected) in [
            ("guest", "@All, lunch!", "olga ben"),
            ("olga", "the figures, @sales?", "ben"),
            ("olga", "`@all` and @allison", ""),
        ] {
            world.say(author, &chat, text).await;
            assert_eq!(mentioned(world, text).await, expected, "{text}");
        }

        // Ben writes before he knows of the rule, so it is the receivers who apply it.
        assert!(world["ben"].client.set_mention_role(&group, Some(Role::Member)).await.is_err());
        world.offline("ben").await;
        world["olga"].client.set_mention_role(&group, Some(Role::Admin)).await.expect("an owner may");
        world.wait(5).await;
        world.say("ben", &chat, "@all cake").await;
        world.online("ben").await;
        assert_eq!(mentioned(world, "@all cake").await, "");
        let text = "@All and @Sales, but not `@everybody` or @olga";
        for (name, restricted) in [("ben", &["@all", "@sales"][..]), ("olga", &[][..])] {
            assert_eq!(
                world[name].client.restricted_mentions(&group, text).await.expect("the group"),
                restricted
            );
        }

        world["guest"].client.ignore_group_mentions(&group, true).await.expect("the group");
        world.say("olga", &chat, "@all fire drill").await;
        assert_eq!(mentioned(world, "@all fire drill").await, "ben");
    });
}

#[test]
fn an_open_chat_learns_of_the_line_for_an_own_change_of_a_rule() {
    story(async |world| {
        let group = sales(world, "").await;
        world.offline("olga").await;
        let olga = &world["olga"].client;
        let mut changes = olga.chat_changes().await.expect("the vault works");
        for rule in ["mentions", "readmission", "history", "teams"] {
            let done = match rule {
                "mentions" => olga.set_mention_role(&group, Some(Role::Admin)).await,
                "readmission" => olga.set_admin_readmits(&group, true).await,
                "history" => olga.set_newcomer_history(&group, Some(60)).await,
                _ => olga.set_room_teams(&group, &[]).await,
            };
            done.expect("an owner may");
            let changed = changes.next().await.expect("the vault works");
            assert_eq!(changed.erased, [Conversation::Room(group)], "{rule}");
        }
    });
}
