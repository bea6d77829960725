//! Changes of roles, bans and rules that a successor lacks, while their author is away.

use posthouse_client::{Conversation, OldDevices, RoomChange, RoomEvent};
use posthouse_spec::RoomId;
use posthouse_spec::room::Role;

use crate::bed::{World, story};

/// Returns Olga's group, in which Adam is an admin. Only he and Bob are at the relay `b`.
pub(crate) async fn group(world: &mut World) -> RoomId {
    world.add_people("olga@a adam@b bob@b cara@a eve@a").await;
    let group = world.group("olga", "adam bob cara eve").await;
    world.change("olga", &group, "admin", "adam").await;
    group
}

/// Cuts Adam and Bob off from the hub, and lets Adam move the group.
pub(crate) async fn split(world: &World, group: &RoomId) {
    world.cut("a", "b");
    world.move_group("adam", group).await;
    world.wait(30).await;
}

async fn reunite_without(world: &mut World, name: &str) {
    world.offline(name).await;
    world.restore_links();
    world.wait(300).await;
}

async fn bans(world: &World, group: &RoomId) -> usize {
    world["bob"].client.room_rules(group).await.expect("the group").expect("its rules").banned.len()
}

async fn set_rules(world: &World, by: &str, group: &RoomId, write: Option<Role>, add: Option<Role>) {
    let change = RoomChange::Policy { write, add, change: None };
    world[by].client.change_room(group, &change).await.expect("an admin may");
    world.wait(2).await;
}

async fn rules(world: &World, group: &RoomId) -> [Role; 2] {
    let rules = world["bob"].client.room_rules(group).await.expect("the group").expect("its rules");
    [rules.write, rules.add]
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_ban_and_the_rules_of_both_sides_outlast_a_partition_and_the_loss_of_their_author() {
    story(async |world| {
        let group = group(world).await;
        split(world, &group).await;
        world.change("olga", &group, "ban", "eve").await;
        set_rules(world, "olga", &group, Some(Role::Admin), None).await;
        set_rules(world, "adam", &group, None, Some(Role::Member)).await;
        reunite_without(world, "olga").await;
        assert_eq!((bans(world, &group).await, rules(world, &group).await), (1, [Role::Admin, Role::Member]));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn another_owner_repeats_a_demotion_whose_author_is_lost() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "owner", "cara").await;
        split(world, &group).await;
        world.change("olga", &group, "member", "adam").await;
        reunite_without(world, "olga").await;
        world
            .all_see("adam bob cara eve", &group, "olga:owner cara:owner adam:member bob:member eve:member")
            .await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_owner_who_has_moved_the_group_repeats_a_promotion_whose_author_is_lost() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "owner", "adam").await;
        split(world, &group).await;
        world.change("olga", &group, "admin", "cara").await;
        reunite_without(world, "olga").await;
        world
            .all_see("adam bob cara eve", &group, "olga:owner adam:owner cara:admin bob:member eve:member")
            .await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_founder_who_steps_down_does_not_escape_a_demotion() {
    story(async |world| {
        let group = group(world).await;
        split(world, &group).await;
        world.change("olga", &group, "member", "adam").await;
        reunite_without(world, "olga").await;
        world.online("olga").await;
        world.all_see("olga adam", &group, "olga:owner adam:member bob:member cara:member eve:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_admin_who_is_invited_late_does_not_lift_a_ban_that_was_lifted_and_made_again() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b cara@c eve@a").await;
        let group = world.group("olga", "adam bob cara eve").await;
        for (what, whom) in [("admin", "adam"), ("admin", "cara"), ("ban", "eve")] {
            world.change("olga", &group, what, whom).await;
        }
        world.cut("b", "c");
        split(world, &group).await;
        world.change("olga", &group, "unban", "eve").await;
        world.offline("olga").await;
        for what in ["unban", "ban"] {
            world.change("adam", &group, what, "eve").await;
        }
        world.restore_links();
        world.wait(300).await;
        world.all_hear_each_other("adam bob cara", &group).await;
        assert_eq!(bans(world, &group).await, 1);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_author_restores_a_ban_of_which_the_founder_has_seen_only_the_end() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "ban", "eve").await;
        split(world, &group).await;
        world.change("olga", &group, "unban", "eve").await;
        world.offline("cara").await;
        world.relay("a").back_up().await;
        world.change("olga", &group, "ban", "eve").await;
        world.offline("olga").await;
        world.relay("a").restore().await;
        world.restore_links();
        world.wait(300).await;
        assert_eq!(bans(world, &group).await, 0);
        world.online("olga").await;
        world.wait(300).await;
        assert_eq!(bans(world, &group).await, 1);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_admin_who_has_left_and_returned_unseen_is_a_plain_member() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "admin", "cara").await;
        world.offline("adam").await;
        world["cara"].client.leave(&group).await.expect("she is a member");
        world.wait(60).await;
        world.change("olga", &group, "add", "cara").await;
        world.joins("cara", &group).await;
        world.offline("olga").await;
        world.move_group("adam", &group).await;
        world.online("adam").await;
        world.wait(120).await;
        world.all_see("adam bob", &group, "olga:owner adam:admin bob:member cara:member eve:member").await;
    });
}

/// Adam is about to repeat Olga's rule, when either he or, during his long absence, Bob chooses another one.
async fn a_waiting_repetition_yields(world: &mut World, by: &str) {
    let group = group(world).await;
    world.change("olga", &group, "admin", "bob").await;
    split(world, &group).await;
    set_rules(world, "olga", &group, None, Some(Role::Member)).await;
    for name in ["olga", "adam"] {
        world.offline(name).await;
    }
    world.restore_links();
    world.wait(120).await;
    world.online("adam").await;
    if by != "adam" {
        world.offline("adam").await;
    }
    set_rules(world, by, &group, None, Some(Role::Owner)).await;
    world.wait(60).await;
    world.pass_days(32).await;
    world.online("adam").await;
    world.wait(300).await;
    assert_eq!(rules(world, &group).await, [Role::Member, Role::Owner]);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_waiting_repetition_yields_to_a_change_by_the_user() {
    story(async |world| a_waiting_repetition_yields(world, "adam").await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_waiting_repetition_yields_to_a_change_that_has_expired_unread() {
    story(async |world| a_waiting_repetition_yields(world, "bob").await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_comes_along_although_the_move_has_missed_the_role_of_their_inviter() {
    story(async |world| {
        let group = group(world).await;
        world.add_people("finn@a").await;
        split(world, &group).await;
        world.change("olga", &group, "admin", "cara").await;
        world.change("cara", &group, "add", "finn").await;
        world.joins("finn", &group).await;
        reunite_without(world, "olga").await;
        world.all_hear_each_other("adam bob cara finn", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_whose_ban_has_ended_in_a_partition_comes_along() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "ban", "eve").await;
        split(world, &group).await;
        world.change("olga", &group, "unban", "eve").await;
        world.change("olga", &group, "add", "eve").await;
        world.joins("eve", &group).await;
        reunite_without(world, "olga").await;
        world.all_hear_each_other("adam bob cara eve", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_admin_repeats_a_ban_that_the_hub_has_lost_together_with_its_author() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "admin", "cara").await;
        world.relay("a").back_up().await;
        world.cut("a", "b");
        world.change("olga", &group, "ban", "eve").await;
        for name in ["olga", "cara"] {
            world.offline(name).await;
        }
        world.relay("a").restore().await;
        world.restore_links();
        world.move_group("adam", &group).await;
        world.wait(120).await;
        world.online("cara").await;
        world.wait(300).await;
        assert_eq!(bans(world, &group).await, 1);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn those_who_return_do_not_repeat_a_ban_that_was_repeated_and_lifted() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "admin", "cara").await;
        split(world, &group).await;
        world.change("olga", &group, "ban", "eve").await;
        world.offline("cara").await;
        reunite_without(world, "olga").await;
        assert_eq!(bans(world, &group).await, 1);
        world.change("adam", &group, "unban", "eve").await;
        for name in ["cara", "olga"] {
            world.online(name).await;
            world.wait(120).await;
            assert_eq!(bans(world, &group).await, 0, "{name}");
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_ban_that_ends_in_a_partition_does_not_end_the_ban_of_the_other_side() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "admin", "cara").await;
        split(world, &group).await;
        for (by, what) in [("olga", "ban"), ("olga", "unban"), ("adam", "ban")] {
            world.change(by, &group, what, "eve").await;
        }
        reunite_without(world, "olga").await;
        world.online("olga").await;
        world.wait(120).await;
        assert_eq!(bans(world, &group).await, 1);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn nobody_repeats_the_changes_of_an_admin_whom_the_successor_has_demoted() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "owner", "adam").await;
        world.change("olga", &group, "admin", "cara").await;
        let before = rules(world, &group).await;
        split(world, &group).await;
        world.change("adam", &group, "member", "cara").await;
        set_rules(world, "cara", &group, None, Some(Role::Member)).await;
        reunite_without(world, "cara").await;
        assert_eq!(rules(world, &group).await, before);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_rule_of_a_founder_outweighs_one_that_they_have_missed() {
    story(async |world| {
        let group = group(world).await;
        world.add_people("finn@a").await;
        world.change("olga", &group, "owner", "adam").await;
        world.offline("adam").await;
        world.move_group("adam", &group).await;
        set_rules(world, "adam", &group, None, Some(Role::Owner)).await;
        set_rules(world, "olga", &group, None, Some(Role::Member)).await;
        world.change("eve", &group, "add", "finn").await;
        world.offline("olga").await;
        world.online("adam").await;
        world.wait(120).await;
        assert_eq!(rules(world, &group).await, [Role::Member, Role::Owner]);
        world.all_see("adam", &group, "olga:owner adam:owner bob:member cara:member eve:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removal_in_a_losing_successor_stays_if_its_founder_has_become_an_owner() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "admin", "eve").await;
        world.offline("bob").await;
        split(world, &group).await;
        world.change("adam", &group, "remove", "eve").await;
        reunite_without(world, "adam").await;
        world.change("olga", &group, "owner", "adam").await;
        world.move_group("olga", &group).await;
        world.wait(120).await;
        world.online("adam").await;
        world.wait(120).await;
        world.all_see("olga adam", &group, "olga:owner adam:owner bob:member cara:member").await;
    });
}

/// Olga follows Bob's successor, which lacks Fred's change, and then outbids Dave's offer.
#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_rule_comes_again_that_an_owner_has_lost_by_following_a_weaker_successor() {
    story(async |world| {
        world.add_people("olga@a bob@b dave@c fred@d").await;
        let group = world.group("olga", "bob dave fred").await;
        world.change("olga", &group, "admin", "fred").await;
        world.cut("a", "b");
        set_rules(world, "fred", &group, None, Some(Role::Member)).await;
        world.offline("fred").await;
        // The commit expires on its way, because Bob would otherwise repeat it.
        world.pass_days(32).await;
        for other in ["a", "b", "d"] {
            world.cut("c", other);
        }
        for name in ["bob", "dave"] {
            world.move_group(name, &group).await;
        }
        world.restore_links();
        world.cut("c", "d");
        world.wait(120).await;
        let follows =
            async || world["olga"].client.follow_room(&group, Some(&world["bob"].account)).await.is_ok();
        world.until("olga follows bob", follows).await;
        world.wait(300).await;
        world.restore_links();
        world.online("fred").await;
        world.wait(300).await;
        world.all_hear_each_other("olga bob dave fred", &group).await;
        assert_eq!(rules(world, &group).await, [Role::Member; 2]);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_end_of_a_repeated_ban_holds_in_a_rival_that_has_the_original() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "admin", "cara").await;
        split(world, &group).await;
        world.change("cara", &group, "ban", "eve").await;
        reunite_without(world, "olga").await;
        world.change("cara", &group, "unban", "eve").await;
        world.offline("cara").await;
        world.move_group("olga", &group).await;
        for name in ["olga", "cara"] {
            world.online(name).await;
            world.wait(120).await;
        }
        assert_eq!(world["bob"].client.room(&group).await.expect("the group").hub.as_str(), "a.localhost");
        assert_eq!(bans(world, &group).await, 0);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_rule_is_not_repeated_by_those_who_know_that_its_device_is_revoked() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "admin", "cara").await;
        world.recover("stolen", "olga", OldDevices::Keep).await;
        world.joins("stolen", &group).await;
        let before = rules(world, &group).await;
        split(world, &group).await;
        world.relay("a").back_up().await;
        set_rules(world, "stolen", &group, Some(Role::Owner), None).await;
        world.offline("stolen").await;
        // Adam would otherwise read the commit before he can know of the revocation.
        world.relay("a").restore().await;
        world.wait(30).await;
        world.revoke("olga", "stolen").await;
        world.wait(30).await;
        reunite_without(world, "olga").await;
        assert_eq!(rules(world, &group).await, before);
    });
}

/// The two sides of a partition choose different rules, one after the other.
async fn conflicting_rules(world: &mut World, [first, second]: [&str; 2]) -> RoomId {
    let group = group(world).await;
    split(world, &group).await;
    set_rules(world, first, &group, None, Some(Role::Member)).await;
    set_rules(world, second, &group, None, Some(Role::Owner)).await;
    group
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_later_rule_of_the_successor_is_not_replaced_even_for_a_moment() {
    story(async |world| {
        let group = conflicting_rules(world, ["olga", "adam"]).await;
        let lines = async || {
            let lines = world["bob"].history(&Conversation::Room(group)).await;
            lines.iter().filter(|line| matches!(line.news, Some(RoomEvent::Policy { .. }))).count()
        };
        world.restore_links();
        world.wait(300).await;
        assert_eq!((rules(world, &group).await, lines().await), ([Role::Member, Role::Owner], 1));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_later_rule_of_the_former_room_counts_although_its_author_is_lost() {
    story(async |world| {
        let group = conflicting_rules(world, ["adam", "olga"]).await;
        reunite_without(world, "olga").await;
        assert_eq!(rules(world, &group).await, [Role::Member, Role::Owner]);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn another_owner_repeats_a_transfer_whose_author_is_lost() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "owner", "cara").await;
        split(world, &group).await;
        world.change("olga", &group, "transfer", "eve").await;
        reunite_without(world, "olga").await;
        world.all_see("bob eve", &group, "olga:admin adam:admin bob:member cara:owner eve:owner").await;
        world.online("olga").await;
        world.wait(120).await;
        world.all_see("olga bob", &group, "olga:admin adam:admin bob:member cara:owner eve:owner").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_waiting_demotion_ends_a_missed_promotion_for_the_other_owners_too() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "owner", "cara").await;
        split(world, &group).await;
        world.change("olga", &group, "admin", "eve").await;
        world.offline("cara").await;
        reunite_without(world, "olga").await;
        world.change("olga", &group, "member", "eve").await;
        for name in ["olga", "cara"] {
            world.online(name).await;
            world.wait(120).await;
        }
        world.all_see("olga bob", &group, "olga:owner adam:admin bob:member cara:owner eve:member").await;
    });
}

/// The seed chooses who moves the group, what the three owners decide, and in which order they come back.
#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_latest_of_many_decisions_on_three_sides_count() {
    const OWNERS: [&str; 3] = ["olga", "adam", "cara"];
    const ROLES: [Role; 3] = [Role::Member, Role::Admin, Role::Owner];
    story(async |world| {
        world.add_people("olga@a adam@b cara@c bob@b eve@a").await;
        let group = world.group("olga", "adam cara bob eve").await;
        for (what, whom) in [("owner", "adam"), ("owner", "cara"), ("ban", "eve")] {
            world.change("olga", &group, what, whom).await;
        }
        for (one, other) in [("a", "b"), ("a", "c"), ("b", "c")] {
            world.cut(one, other);
        }
        for name in &OWNERS[rand::random_range(0..2)..] {
            world.move_group(name, &group).await;
        }
        world.wait(60).await;
        // Bob's role, the role that may add people, and the number of bans.
        let mut latest = [0, 1, 1];
        let mut views = [latest; 3];
        for _ in 0..8 {
            let (owner, subject) = (rand::random_range(0..3), rand::random_range(0..3));
            let (by, value) = (OWNERS[owner], (views[owner][subject] + 1) % [3, 3, 2][subject]);
            (views[owner][subject], latest[subject]) = (value, value);
            match subject {
                0 => world.change(by, &group, ROLES[value].name(), "bob").await,
                1 => set_rules(world, by, &group, None, Some(ROLES[value])).await,
                _ => world.change(by, &group, ["unban", "ban"][value], "eve").await,
            }
            world.wait(30).await;
        }
        let late = OWNERS[rand::random_range(0..3)];
        reunite_without(world, late).await;
        world.online(late).await;
        world.wait(600).await;
        let roles = format!("olga:owner adam:owner cara:owner bob:{}", ROLES[latest[0]].name());
        world.all_see("olga adam cara bob", &group, &roles).await;
        assert_eq!((rules(world, &group).await[1], bans(world, &group).await), (ROLES[latest[1]], latest[2]));
    });
}

/// Adam moves the group before he has read what its owners have done meanwhile.
async fn move_unaware(world: &mut World, group: &RoomId) {
    for name in ["olga", "cara", "eve"] {
        world.offline(name).await;
    }
    world.move_group("adam", group).await;
    world.online("adam").await;
    world.wait(120).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_founder_catches_up_with_two_transfers() {
    story(async |world| {
        let group = group(world).await;
        world.offline("adam").await;
        world.change("olga", &group, "transfer", "eve").await;
        world.change("eve", &group, "admin", "bob").await;
        world.change("eve", &group, "transfer", "cara").await;
        move_unaware(world, &group).await;
        world.all_see("adam bob", &group, "olga:admin adam:admin bob:admin cara:owner eve:admin").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_transfer_counts_although_its_author_has_left_since() {
    story(async |world| {
        let group = group(world).await;
        world.offline("adam").await;
        world.change("olga", &group, "transfer", "eve").await;
        world["olga"].client.leave(&group).await.expect("she is a member");
        world.wait(60).await;
        move_unaware(world, &group).await;
        world.all_see("adam bob", &group, "adam:admin bob:member cara:member eve:owner").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_owner_stays_one_if_the_other_side_has_removed_the_recipient_of_her_transfer() {
    story(async |world| {
        let group = group(world).await;
        split(world, &group).await;
        world.change("olga", &group, "transfer", "eve").await;
        world.change("adam", &group, "remove", "eve").await;
        world.restore_links();
        world.wait(120).await;
        world["olga"]
            .client
            .follow_room(&group, None)
            .await
            .expect("she is asked, because an owner is missing");
        world.wait(120).await;
        world.all_see("olga adam", &group, "olga:owner adam:admin bob:member cara:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_ban_counts_although_its_author_was_an_admin_only_during_the_partition() {
    story(async |world| {
        let group = group(world).await;
        split(world, &group).await;
        for (by, what, whom) in
            [("olga", "admin", "cara"), ("cara", "ban", "eve"), ("olga", "member", "cara")]
        {
            world.change(by, &group, what, whom).await;
        }
        reunite_without(world, "olga").await;
        assert_eq!(bans(world, &group).await, 1);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_later_decision_counts_although_it_has_changed_nothing_on_its_side() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "owner", "adam").await;
        split(world, &group).await;
        world.change("olga", &group, "admin", "eve").await;
        world.change("adam", &group, "member", "eve").await;
        world.restore_links();
        world.wait(300).await;
        world.all_see("olga adam", &group, "olga:owner adam:owner bob:member cara:member eve:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_plain_founder_hands_the_group_to_the_owner_of_whom_they_learn_late() {
    story(async |world| {
        let group = group(world).await;
        world.cut("a", "b");
        world.change("olga", &group, "transfer", "cara").await;
        world["olga"].client.leave(&group).await.expect("she is a member");
        world.move_group("bob", &group).await;
        world.wait(60).await;
        world["adam"].client.follow_room(&group, None).await.expect("he is asked");
        world.wait(60).await;
        world.restore_links();
        world.all_see("adam bob cara eve", &group, "cara:owner adam:admin bob:member eve:member").await;
        world.all_hear_each_other("adam bob cara eve", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_later_removal_ends_a_missed_promotion_although_the_member_is_back() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "owner", "adam").await;
        split(world, &group).await;
        world.change("olga", &group, "owner", "bob").await;
        for what in ["remove", "add"] {
            world.change("adam", &group, what, "bob").await;
        }
        world.joins("bob", &group).await;
        world.restore_links();
        world.wait(300).await;
        world.all_see("olga adam", &group, "olga:owner adam:owner bob:member cara:member eve:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_chat_ascribes_no_decision_to_a_founder_who_has_only_missed_and_repeated_it() {
    story(async |world| {
        let group = group(world).await;
        split(world, &group).await;
        world.change("olga", &group, "admin", "cara").await;
        set_rules(world, "olga", &group, None, Some(Role::Member)).await;
        reunite_without(world, "olga").await;
        assert_eq!(rules(world, &group).await, [Role::Member; 2]);
        for name in ["bob", "eve"] {
            for line in world[name].history(&Conversation::Room(group)).await {
                if let Some(RoomEvent::Role { by, .. } | RoomEvent::Policy { by, .. }) = line.news {
                    assert_ne!(by, Some(world["adam"].account), "{name} reads {:?}", line.text);
                }
            }
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_founder_who_was_made_an_owner_unawares_stays_one_in_the_next_move() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "admin", "bob").await;
        split(world, &group).await;
        world.change("olga", &group, "owner", "adam").await;
        world.offline("adam").await;
        reunite_without(world, "olga").await;
        world.online("adam").await;
        world.wait(120).await;
        world.offline("adam").await;
        world.move_group("bob", &group).await;
        world.wait(120).await;
        world.all_see("bob eve", &group, "olga:owner adam:owner bob:admin cara:member eve:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_decision_that_changes_nothing_in_the_former_room_outweighs_an_earlier_one_in_the_successor() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "owner", "adam").await;
        split(world, &group).await;
        world.change("adam", &group, "admin", "bob").await;
        world.change("olga", &group, "member", "bob").await;
        world.restore_links();
        world.wait(300).await;
        world.all_see("olga adam", &group, "olga:owner adam:owner bob:member cara:member eve:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_decision_that_changes_nothing_in_the_former_room_yields_to_a_later_one_in_the_successor() {
    story(async |world| {
        let group = group(world).await;
        world.change("olga", &group, "owner", "adam").await;
        world.change("olga", &group, "member", "bob").await;
        split(world, &group).await;
        world.change("adam", &group, "admin", "bob").await;
        world.restore_links();
        world.wait(300).await;
        world.all_see("olga adam", &group, "olga:owner adam:owner bob:admin cara:member eve:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_founder_catches_up_with_a_promotion_whose_device_was_replaced_since() {
    story(async |world| {
        let group = group(world).await;
        world.back_up("olga").await;
        world.offline("adam").await;
        world.change("olga", &group, "admin", "bob").await;
        world.move_group("adam", &group).await;
        world.move_from_backup("olga", "b").await.expect("the account moves");
        world.wait(3).await;
        world.online("adam").await;
        world.wait(300).await;
        world.all_see("olga adam", &group, "olga:owner adam:admin bob:admin cara:member eve:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_who_is_an_owner_only_in_a_plain_members_successor_cannot_outbid_an_admins_move() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b cara@b").await;
        let group = world.group("olga", "adam bob cara").await;
        world.change("olga", &group, "admin", "adam").await;
        world.relay("a").kill().await;
        world.move_group("bob", &group).await;
        world.wait(60).await;
        world["cara"].client.follow_room(&group, None).await.expect("she is asked");
        world.change("bob", &group, "owner", "cara").await;
        for name in ["adam", "cara"] {
            world.move_group(name, &group).await;
            world.wait(30).await;
        }
        world["cara"].client.follow_room(&group, None).await.expect("the offer is still open");
        world.wait(10).await;
        let current =
            async |name: &str| world[name].client.room_moves(&group).await.expect("the group").current_room;
        assert_eq!(current("cara").await, current("adam").await);
    });
}
