//! Who is in a group after its members have seen different decisions.

use posthouse_client::{Conversation, OldDevices, RoomChange, RoomState};
use posthouse_spec::RoomId;
use posthouse_spec::room::Role;

use crate::bed::{World, story};

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_repeated_removal_does_not_outweigh_a_later_addition() {
    story(async |world| {
        world.add_people("olga@a adam@b dave@c").await;
        let group = world.group("olga", "adam dave").await;
        world.change("olga", &group, "admin", "adam").await;
        world.change("adam", &group, "remove", "dave").await;
        world.relay("b").kill().await;
        world.move_group("olga", &group).await;
        world.change("olga", &group, "add", "dave").await;
        world.joins("dave", &group).await;
        // Olga's statements for Adam expire, and she is away when he finds Dave in the successor.
        world.offline("adam").await;
        world.relay("b").start().await;
        world.wait(120).await;
        world.offline("olga").await;
        world.pass_days(32).await;
        world.online("adam").await;
        world.wait(120).await;
        world.online("olga").await;
        world.wait(120).await;
        world.joins("dave", &group).await;
        world.all_see("olga adam dave", &group, "olga:owner adam:admin dave:member").await;
        world.all_hear_each_other("olga adam dave", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_was_away_learns_who_has_left_and_who_was_removed() {
    story(async |world| {
        world.add_people("olga@a bob@a dave@a eve@a").await;
        let group = world.group("olga", "bob dave eve").await;
        world.offline("bob").await;
        world.move_group("olga", &group).await;
        world["dave"].client.leave(&group).await.expect("he is a member");
        world.change("olga", &group, "remove", "eve").await;
        world.pass_days(100).await;
        world.online("bob").await;
        world.all_see("bob", &group, "olga:owner bob:member").await;
        for line in ["dave@a.localhost left", "no longer in the group: eve@a.localhost"] {
            assert_eq!(world["bob"].count_lines(&Conversation::Room(group), line).await, 1, "{line}");
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_successor_of_somebody_who_was_removed_bothers_nobody() {
    story(async |world| {
        world.add_people("olga@a bob@a mal@b").await;
        let group = world.group("olga", "bob mal").await;
        world.cut("a", "b");
        world.move_group("mal", &group).await;
        world.change("olga", &group, "remove", "mal").await;
        world.restore_links();
        world.wait(120).await;
        for name in ["olga", "bob"] {
            assert_eq!(world[name].client.requests().await.expect("the requests"), []);
            assert_eq!(world[name].client.room_moves(&group).await.expect("the group").offers, []);
        }
        assert_eq!(world["mal"].state(&group).await, Some(RoomState::Removed));
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_takeover_that_loses_keeps_no_removal_after_a_second_move() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a mal@a dave@a").await;
        let group = world.group("olga", "mal dave").await;
        world.offline("olga").await;
        world.offline("dave").await;
        world.operate("a", "accounts suspend olga").await;
        for _ in 0..2 {
            world.move_group("mal", &group).await;
            world.wait(10).await;
        }
        world.change("mal", &group, "remove", "dave").await;
        world.operate("a", "accounts restore olga").await;
        world.move_group("olga", &group).await;
        world.online("olga").await;
        world.online("dave").await;
        world.wait(30).await;
        world["mal"].client.follow_room(&group, Some(&world["olga"].account)).await.expect("her offer");
        world.all_see("olga mal dave", &group, "olga:owner mal:member dave:member").await;
        world.all_hear_each_other("olga mal dave", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_sees_who_is_banned_although_their_relay_has_no_member() {
    story(async |world| {
        world.add_people("olga@a bob@a eve@b").await;
        let group = world.group("olga", "eve").await;
        world.change("olga", &group, "ban", "eve").await;
        world.change("olga", &group, "add", "bob").await;
        world.joins("bob", &group).await;
        let knows_her = async || {
            let rules = world["bob"].client.room_rules(&group).await.expect("the group").expect("its rules");
            rules.banned[0].alias == Some(world["eve"].alias().await)
        };
        world.until("bob knows her address", knows_her).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leave_and_changes_that_have_waited_outweigh_no_later_decision() {
    story(async |world| {
        world.add_people("olga@a adam@b ben@b eve@b mal@b").await;
        let group = world.group("olga", "adam ben eve").await;
        for admin in ["adam", "ben"] {
            world.change("olga", &group, "admin", admin).await;
        }
        world.relay("a").kill().await;
        world.change("ben", &group, "add", "mal").await;
        world.offline("ben").await;
        world["eve"].client.leave(&group).await.expect("she is a member");
        world.wait(2).await;
        world.move_group("adam", &group).await;
        for name in ["eve", "mal"] {
            world.change("adam", &group, "add", name).await;
            world.joins(name, &group).await;
        }
        world.change("adam", &group, "remove", "mal").await;
        world.online("ben").await;
        world.wait(120).await;
        world.all_see("adam ben", &group, "olga:owner adam:owner ben:admin eve:member").await;
        assert_eq!(world["adam"].count_lines(&Conversation::Room(group), "eve@b.localhost left").await, 1);
        let changes = world["ben"].client.changes(&group).await.expect("the group");
        assert!(
            changes
                .iter()
                .filter_map(|change| change.reason.as_ref())
                .any(|why| why.contains("since you asked")),
            "{changes:?}"
        );
    });
}

/// Bob is removed while he moves the group by himself, and is added again.
async fn a_removed_founder_returns(world: &mut World, has_moved_since: bool) {
    world.add_people("olga@a bob@b").await;
    let group = world.group("olga", "bob").await;
    world.change("olga", &group, "admin", "bob").await;
    world.offline("bob").await;
    world.move_group("bob", &group).await;
    world.change("olga", &group, "remove", "bob").await;
    world.online("bob").await;
    if has_moved_since {
        world.move_group("olga", &group).await;
    }
    world.change("olga", &group, "add", "bob").await;
    world.joins("bob", &group).await;
    world.all_see("olga bob", &group, "olga:owner bob:member").await;
    world.all_hear_each_other("olga bob", &group).await;
    assert_eq!(world["bob"].client.rooms().await.expect("the rooms").len(), 1);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_founder_returns_to_the_first_room() {
    story(async |world| a_removed_founder_returns(world, false).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removed_founder_returns_to_another_successor() {
    story(async |world| a_removed_founder_returns(world, true).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leave_that_arrives_late_does_not_outweigh_a_later_addition() {
    story(async |world| {
        world.add_people("olga@a eve@a adam@b").await;
        let group = world.group("olga", "adam eve").await;
        world.change("olga", &group, "admin", "adam").await;
        world.relay("b").kill().await;
        world["eve"].client.leave(&group).await.expect("she is a member");
        world.wait(5).await;
        world.change("olga", &group, "add", "eve").await;
        world.joins("eve", &group).await;
        world.relay("b").start().await;
        world.wait(90).await;
        world.all_see("olga adam eve", &group, "olga:owner adam:admin eve:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leave_that_a_restore_has_lost_or_that_has_expired_comes_again() {
    story(async |world| {
        world.add_people("olga@a bob@a cara@a").await;
        let group = world.group("olga", "bob cara").await;
        world.offline("olga").await;
        world.offline("cara").await;
        world.relay("a").back_up().await;
        world["bob"].client.leave(&group).await.expect("he is a member");
        world.wait(5).await;
        world.relay("a").restore().await;
        world.online("olga").await;
        world.online("cara").await;
        world.all_see("olga cara", &group, "olga:owner cara:member").await;

        world.offline("olga").await;
        world["cara"].client.leave(&group).await.expect("she is a member");
        world.wait(5).await;
        world.pass_days(32).await;
        world.online("olga").await;
        world.all_see("olga", &group, "olga:owner").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_who_leaves_and_is_added_again_while_away_is_invited() {
    story(async |world| {
        world.add_people("olga@a bob@a").await;
        let group = world.group("olga", "bob").await;
        world.offline("olga").await;
        world["bob"].client.leave(&group).await.expect("he is a member");
        world.wait(5).await;
        world.offline("bob").await;
        world.online("olga").await;
        world.all_see("olga", &group, "olga:owner").await;
        world.change("olga", &group, "add", "bob").await;
        world.pass_days(32).await;
        world.online("bob").await;
        world.joins("bob", &group).await;
        world.all_hear_each_other("olga bob", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_ban_that_has_waited_with_a_move_holds_in_the_rival_that_wins() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@b cara@a").await;
        let group = world.group("olga", "adam bob cara").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("adam").await;
        world.change("adam", &group, "ban", "cara").await;
        for name in ["adam", "olga"] {
            world.move_group(name, &group).await;
        }
        world.say("adam", &Conversation::Room(group), "salaries").await;
        world.wait(20).await;
        world.online("adam").await;
        world.gets("olga", &Conversation::Room(group), "salaries").await;
        world.never_gets("cara", "salaries").await;
    });
}

/// A restore loses Dan's leave together with a commit. `healer` is the first to be back, and moves the group.
async fn a_lost_leave_holds(world: &mut World, healer: &str) {
    world.add_people("olga@a adam@a bob@a dan@a").await;
    let group = world.group("olga", "adam bob dan").await;
    world.relay("a").back_up().await;
    world.change("olga", &group, "admin", "adam").await;
    for name in ["olga", "adam", "bob"] {
        world.offline(name).await;
    }
    world["dan"].client.leave(&group).await.expect("he is a member");
    world.wait(5).await;
    world.offline("dan").await;
    world.relay("a").restore().await;
    for name in [healer, "dan", "olga", "adam", "bob"] {
        world.online(name).await;
        world.wait(30).await;
    }
    world.all_see("olga adam bob", &group, "olga:owner adam:admin bob:member").await;
    world.all_hear_each_other("olga adam bob", &group).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_lost_leave_holds_if_the_owner_heals_the_group() {
    story(async |world| a_lost_leave_holds(world, "olga").await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_lost_leave_holds_if_a_plain_member_heals_the_group() {
    story(async |world| a_lost_leave_holds(world, "bob").await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_who_has_left_and_was_invited_again_keeps_the_invitation_in_a_move() {
    story(async |world| {
        world.add_people("olga@a bob@a").await;
        let group = world.group("olga", "bob").await;
        world["bob"].client.leave(&group).await.expect("he is a member");
        world.all_see("olga", &group, "olga:owner").await;
        world.change("olga", &group, "add", "bob").await;
        world.move_group("olga", &group).await;
        world.wait(30).await;
        world.joins("bob", &group).await;
        world.all_hear_each_other("olga bob", &group).await;
    });
}

/// Creates a group of Olga that follows a team with Bob and Cara. Adam is an admin at another relay.
async fn group_with_team(world: &mut World) -> RoomId {
    world.add_relay("a", true).await;
    world.add_relay("b", true).await;
    world.add_people("olga@a bob@a cara@a adam@b").await;
    let group = world.group("olga", "adam bob cara").await;
    let anybody_adds = RoomChange::Policy { write: None, add: Some(Role::Member), change: None };
    world["olga"].client.change_room(&group, &anybody_adds).await.expect("she owns it");
    world.change("olga", &group, "admin", "adam").await;
    world.operate("a", "teams create Sales").await;
    world.operate("a", "teams add Sales olga bob cara").await;
    world.follow_teams("olga", &group).await;
    group
}

/// Adam removes Cara while he is offline. Meanwhile her team takes her out of the group, and the device of `adder` brings her back.
async fn a_team_undoes_no_removal(world: &mut World, moves: bool, adder: &str) {
    let group = group_with_team(world).await;
    world.offline("adam").await;
    world.change("adam", &group, "remove", "cara").await;
    if moves {
        world.cut("a", "b");
        world.move_group("adam", &group).await;
        world.online("adam").await;
    }
    world.operate("a", "accounts suspend cara").await;
    world.all_see("olga", &group, "olga:owner adam:admin bob:member").await;
    world.wait(130).await;
    let other = if adder == "olga" { "bob" } else { "olga" };
    world.offline(other).await;
    world.operate("a", "accounts restore cara").await;
    world.all_see(adder, &group, "olga:owner adam:admin bob:member cara:member").await;
    world.restore_links();
    world.online("adam").await;
    world.wait(180).await;
    world.all_see("adam", &group, "olga:owner adam:admin bob:member").await;
    world.online(other).await;
    world.all_see("olga adam bob", &group, "olga:owner adam:admin bob:member").await;
    let texts = world.all_hear_each_other("olga adam", &group).await;
    world.never_gets("cara", &texts[0]).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_team_does_not_overtake_a_removal_that_waits() {
    story(async |world| a_team_undoes_no_removal(world, false, "olga").await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_team_does_not_undo_a_removal_in_a_successor() {
    story(async |world| a_team_undoes_no_removal(world, true, "olga").await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_admin_takes_back_what_a_plain_member_has_added_for_a_team() {
    story(async |world| a_team_undoes_no_removal(world, true, "bob").await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_person_undoes_a_removal_although_the_founder_of_a_successor_has_missed_that() {
    story(async |world| {
        let group = group_with_team(world).await;
        world.change("adam", &group, "remove", "cara").await;
        world.wait(10).await;
        world.cut("a", "b");
        world.move_group("adam", &group).await;
        world.change("olga", &group, "add", "cara").await;
        world.joins("cara", &group).await;
        world.restore_links();
        world.wait(180).await;
        world.all_hear_each_other("olga adam bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_founder_does_not_repeat_a_ban_that_ends_later_in_a_long_mailbox() {
    story(async |world| {
        world.add_people("olga@a adam@b eve@a fred@b").await;
        let group = world.group("olga", "adam eve").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("adam").await;
        world.change("olga", &group, "ban", "eve").await;
        world["olga"].client.send_texts(&Conversation::Room(group), &["tea"; 300]).await.expect("a member");
        world.wait(60).await;
        world.change("olga", &group, "unban", "eve").await;
        world.change("olga", &group, "add", "eve").await;
        world.joins("eve", &group).await;
        world.offline("olga").await;
        world.move_group("adam", &group).await;
        world.change("adam", &group, "add", "fred").await;
        world.online("adam").await;
        world.joins("fred", &group).await;
        world.wait(60).await;
        world.all_hear_each_other("adam eve fred", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_move_while_offline_keeps_a_removal_by_an_admin_whose_role_is_new() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@a eve@a").await;
        let group = world.group("olga", "adam bob eve").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("adam").await;
        world.change("olga", &group, "admin", "bob").await;
        world.change("bob", &group, "remove", "eve").await;
        world.offline("olga").await;
        world.offline("bob").await;
        world.move_group("adam", &group).await;
        world.online("adam").await;
        world.wait(60).await;
        world.all_see("adam", &group, "olga:owner adam:admin bob:admin").await;
        world.say("adam", &Conversation::Room(group), "without eve").await;
        world.never_gets("eve", "without eve").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_stays_while_their_new_device_is_not_confirmed() {
    story(async |world| {
        world.add_people("olga@a adam@b dave@c").await;
        let group = world.group("olga", "adam dave").await;
        world.change("olga", &group, "admin", "adam").await;
        world.add_relay("d", false).await;
        world.back_up("dave").await;
        world.cut("b", "c");
        world.cut("b", "d");
        world.move_from_backup("dave", "d").await.expect("the account moves");
        world.wait(120).await;
        world.restore_links();
        world.all_hear_each_other("olga adam dave", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_move_while_offline_keeps_the_roles_and_bans_of_an_owner_who_never_returns() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@a eve@a").await;
        let group = world.group("olga", "adam bob eve").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("adam").await;
        world.change("olga", &group, "admin", "bob").await;
        world.change("olga", &group, "ban", "eve").await;
        world.offline("olga").await;
        world.move_group("adam", &group).await;
        world.online("adam").await;
        world.wait(60).await;
        world.all_see("adam bob", &group, "olga:owner adam:admin bob:admin").await;
        let rules = world["bob"].client.room_rules(&group).await.expect("the group").expect("its rules");
        assert_eq!(rules.banned.len(), 1);
        world.all_hear_each_other("adam bob", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_move_while_offline_takes_the_result_of_all_missed_changes() {
    story(async |world| {
        world.add_people("olga@a adam@b bob@a eve@a mal@a").await;
        let group = world.group("olga", "adam bob eve mal").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("adam").await;
        world.change("olga", &group, "transfer", "bob").await;
        world.change("bob", &group, "transfer", "olga").await;
        for (what, whom) in
            [("ban", "eve"), ("unban", "eve"), ("add", "eve"), ("ban", "mal"), ("member", "adam")]
        {
            world.change("olga", &group, what, whom).await;
        }
        world.joins("eve", &group).await;
        world.offline("olga").await;
        world.change("adam", &group, "remove", "mal").await;
        world.move_group("adam", &group).await;
        world.online("adam").await;
        world.wait(60).await;
        world.all_see("adam bob eve", &group, "olga:owner adam:member bob:admin eve:member").await;
        let rules = world["adam"].client.room_rules(&group).await.expect("the group").expect("its rules");
        assert_eq!(rules.banned.len(), 1);
        world.online("olga").await;
        world.wait(60).await;
        world.all_see("olga adam bob eve", &group, "olga:owner adam:member bob:admin eve:member").await;
        world.all_hear_each_other("olga adam bob eve", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_has_missed_a_return_does_not_leave_the_successor() {
    story(async |world| {
        world.add_people("olga@a bob@a").await;
        let group = world.group("olga", "bob").await;
        world.recover("phone", "bob", OldDevices::Keep).await;
        world["bob"].client.leave(&group).await.expect("he is a member");
        world.all_see("olga", &group, "olga:owner").await;
        world.offline("phone").await;
        world.change("olga", &group, "add", "bob").await;
        world.joins("bob", &group).await;
        world.wait(15).await;
        world.pass_days(32).await;
        world.move_group("olga", &group).await;
        world.online("phone").await;
        world.wait(60).await;
        world.all_hear_each_other("olga bob", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_founder_does_not_repeat_the_changes_of_an_owner_whom_they_demote() {
    story(async |world| {
        world.add_people("olga@a mal@a bob@a").await;
        let group = world.group("olga", "mal bob").await;
        world.change("olga", &group, "owner", "mal").await;
        world.offline("olga").await;
        world.move_group("olga", &group).await;
        world.change("olga", &group, "member", "mal").await;
        world.change("mal", &group, "owner", "bob").await;
        world.offline("mal").await;
        world.online("olga").await;
        world.wait(60).await;
        world.all_see("olga bob", &group, "olga:owner mal:member bob:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_removal_does_not_overtake_an_addition_that_waits_for_the_persons_relay() {
    story(async |world| {
        world.add_people("olga@a eve@b").await;
        let group = world.group("olga", "eve").await;
        world.cut("a", "b");
        world.offline("olga").await;
        for what in ["remove", "add", "remove"] {
            world.change("olga", &group, what, "eve").await;
        }
        world.online("olga").await;
        world.wait(120).await;
        world.restore_links();
        world.wait(300).await;
        world.all_see("olga", &group, "olga:owner").await;
    });
}

#[test]
fn two_additions_of_one_person_that_wait_together_get_their_own_key_packages() {
    story(async |world| {
        world.add_people("olga@a adam@b dave@c").await;
        let group = world.group("olga", "adam dave").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("adam").await;
        for change in ["remove", "add", "remove", "add"] {
            world.try_change("adam", &group, change, "dave").await.expect("he is an admin");
        }
        world.online("adam").await;
        for _ in 0..2 {
            world.wait(60).await;
            world.joins("dave", &group).await;
        }
        assert_eq!(
            world["olga"].count_lines(&Conversation::Room(group), "adam@b.localhost added dave").await,
            2
        );
        world.all_hear_each_other("olga adam dave", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn each_device_of_a_new_member_shows_who_has_added_them() {
    story(async |world| {
        world.add_people("olga@a dave@b").await;
        world.recover("laptop", "dave", OldDevices::Keep).await;
        let group = world.group("olga", "dave").await;
        world.joins("laptop", &group).await;
        for name in ["dave", "laptop"] {
            assert_eq!(world[name].count_lines(&Conversation::Room(group), "added you").await, 1, "{name}");
        }
    });
}

/// Adam misses that Cara leaves, and invites her to a successor. Olga removes her there before Cara has seen the invitation.
async fn miss_a_leave(world: &mut World) -> RoomId {
    world.add_people("olga@a adam@b cara@c").await;
    let group = world.group("olga", "adam cara").await;
    world.change("olga", &group, "admin", "adam").await;
    world.offline("adam").await;
    world.relay("b").back_up().await;
    world["cara"].client.leave(&group).await.expect("she is a member");
    world.wait(10).await;
    for name in ["olga", "cara"] {
        world.offline(name).await;
    }
    world.cut("a", "b");
    world.relay("b").restore().await;
    world.online("adam").await;
    world.move_group("adam", &group).await;
    world.wait(30).await;
    world.say("adam", &Conversation::Room(group), "after the leave").await;
    world.restore_links();
    world.online("olga").await;
    world.all_see("adam", &group, "olga:owner adam:admin").await;
    group
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_who_is_added_again_after_a_missed_leave_gets_what_was_written_since_then() {
    story(async |world| {
        let group = miss_a_leave(world).await;
        world.change("olga", &group, "add", "cara").await;
        world.wait(30).await;
        world.say("adam", &Conversation::Room(group), "welcome back").await;
        world.wait(10).await;
        // His device could otherwise send the text again.
        world.offline("adam").await;
        world.online("cara").await;
        world.wait(10).await;
        world.joins("cara", &group).await;
        world.gets("cara", &Conversation::Room(group), "welcome back").await;
        world.never_gets("cara", "after the leave").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_invitation_to_a_successor_that_loses_does_not_outweigh_the_news_of_a_removal() {
    story(async |world| {
        world.add_people("olga@a adam@a dave@b cara@c").await;
        let group = world.group("olga", "adam cara dave").await;
        // Cara misses a commit, so that her successor loses against Dave's.
        world.cut("a", "c");
        world.change("olga", &group, "admin", "adam").await;
        world.cut("a", "b");
        world.cut("b", "c");
        world.wait(60).await;
        world["dave"].client.move_room(&group).await.expect("the hub does not answer");
        world.wait(60).await;
        world.offline("dave").await;
        world.change("adam", &group, "remove", "dave").await;
        world.offline("olga").await;
        world.offline("adam").await;
        world.restore_links();
        world.cut("a", "c");
        world.wait(120).await;
        world["cara"].client.move_room(&group).await.expect("the hub does not answer");
        world.wait(120).await;
        world.online("dave").await;
        world.wait(60).await;
        world.accept_all("dave").await;
        world.wait(60).await;
        world.restore_links();
        world.online("olga").await;
        world.online("adam").await;
        world.wait(300).await;
        // A closed group refuses the text. An open one makes the members tell him.
        let _ = world["dave"].client.send_texts(&Conversation::Room(group), &["anybody?"]).await;
        let is_out = async || world["dave"].state(&group).await == Some(RoomState::Removed);
        world.until("dave knows that he is out", is_out).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn somebody_who_has_left_reads_nothing_in_a_successor_that_has_missed_it() {
    story(async |world| {
        let group = miss_a_leave(world).await;
        world.online("cara").await;
        world.never_gets("cara", "after the leave").await;
        world.all_see("olga adam", &group, "olga:owner adam:admin").await;
        world.change("olga", &group, "add", "cara").await;
        world.joins("cara", &group).await;
        world.all_hear_each_other("olga adam cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn another_member_replaces_the_invitation_of_a_device_that_was_revoked_before_it_arrived() {
    story(async |world| {
        world.add_people("olga@a adam@b dave@c").await;
        let group = world.group("olga", "adam").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("dave").await;
        world.change("adam", &group, "add", "dave").await;
        world.offline("adam").await;
        world.recover("phone", "adam", OldDevices::Revoke).await;
        world.online("dave").await;
        world.joins("dave", &group).await;
        world.all_hear_each_other("olga phone dave", &group).await;
        assert!(world["dave"].notices.lock().iter().any(|notice| notice.code == "false-alias"));
    });
}

#[test]
fn the_refusal_of_a_change_is_still_listed_after_a_move() {
    story(async |world| {
        world.add_people("olga@a adam@b cara@a").await;
        let group = world.group("olga", "adam").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("adam").await;
        world.change("adam", &group, "add", "cara").await;
        for change in ["add", "remove"] {
            world.change("olga", &group, change, "cara").await;
        }
        world.online("adam").await;
        world.move_group("olga", &group).await;
        world.all_hear_each_other("olga adam", &group).await;
        let changes = world["adam"].client.changes(&group).await.expect("the group");
        let reasons: Vec<_> = changes.iter().filter_map(|change| change.reason.as_deref()).collect();
        assert!(matches!(reasons[..], [why] if why.contains("since you asked")), "{changes:?}");
    });
}

#[test]
fn a_person_whose_leaves_are_replaced_while_a_request_waits_gets_in_by_accepting_it() {
    story(async |world| {
        world.add_people("olga@a adam@b cara@c").await;
        let group = world.group("olga", "adam cara").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("olga").await;
        world.change("adam", &group, "remove", "cara").await;
        world.offline("adam").await;
        // Olga continues the group from a state that still has Cara.
        world.relay("a").kill().await;
        world.move_account("olga", "b").await.expect("the account is hers");
        world.wait(10).await;
        world.offline("olga").await;
        world.change("adam", &group, "add", "cara").await;
        world.online("adam").await;
        world.online("olga").await;
        // An invitation that has waited for a minute would also cause a comparison with the relay.
        world.wait(15).await;
        world.joins("cara", &group).await;
        world.all_hear_each_other("olga adam cara", &group).await;
    });
}
