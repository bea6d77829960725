//! Relays that are restored from a backup.

use posthouse_client::Conversation;

use crate::bed::story;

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
