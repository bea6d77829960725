//! What an admin does on one side of an outage, while an owner on the other side takes their role.

use posthouse_client::{Conversation, RoomChange, RoomState};
use posthouse_spec::RoomId;
use posthouse_spec::room::Role;

use crate::bed::{World, story};

/// Who has to move the group, because its hub is on the other side.
#[derive(Clone, Copy)]
enum Mover {
    Owner,
    Admin,
}

/// Cuts Olga off from the others. Only admins add people, and `writers` may write.
async fn split(world: &mut World, mover: Mover, writers: Role) -> RoomId {
    world.add_people("olga@a mal@b bob@b cara@b nina@b").await;
    let group = world.group("olga", "mal bob cara").await;
    let rules = RoomChange::Policy { write: Some(writers), add: Some(Role::Admin), change: None };
    world["olga"].client.change_room(&group, &rules).await.expect("she is the owner");
    world.change("olga", &group, "admin", "mal").await;
    if matches!(mover, Mover::Owner) {
        world.move_group("mal", &group).await;
        world.wait(60).await;
    }
    world.cut("a", "b");
    world.move_group(if matches!(mover, Mover::Owner) { "olga" } else { "mal" }, &group).await;
    world.wait(60).await;
    group
}

async fn heal(world: &World) {
    world.restore_links();
    world.wait(600).await;
}

async fn settle_a_removal(world: &mut World, mover: Mover, answer: &str) -> RoomId {
    let group = split(world, mover, Role::Member).await;
    let chat = Conversation::Room(group);
    world.change("mal", &group, "remove", "cara").await;
    world.change("olga", &group, "remove", "mal").await;
    heal(world).await;
    world["bob"].client.send_texts(&chat, &["held back"]).await.expect("he is a member");
    world.wait(20).await;
    assert!(!world["olga"].has_anywhere("held back").await);
    assert_eq!(
        world["olga"].count_lines(&chat, "bob@b.localhost saw that cara@b.localhost was removed").await,
        1
    );
    assert_eq!(world["bob"].count_lines(&chat, "added cara").await, 0);
    world.change("olga", &group, answer, "cara").await;
    world.gets("olga", &chat, "held back").await;
    world.accept_all("cara").await;
    group
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_owner_is_told_of_a_lapsed_removal_and_repeats_it() {
    story(async |world| {
        let group = settle_a_removal(world, Mover::Admin, "remove").await;
        world.all_see("olga bob", &group, "olga:owner bob:member").await;
        world.never_gets("cara", "held back").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_owner_overrules_a_lapsed_removal_for_everybody() {
    story(async |world| {
        let group = settle_a_removal(world, Mover::Owner, "add").await;
        world.all_see("olga bob cara", &group, "olga:owner bob:member cara:member").await;
        world.all_hear_each_other("olga bob cara", &group).await;
    });
}

async fn let_an_addition_lapse(world: &mut World, mover: Mover, decision: &str, members: &str) {
    let group = split(world, mover, Role::Member).await;
    world.change("mal", &group, "add", "nina").await;
    world.joins("nina", &group).await;
    world.change("olga", &group, decision, "mal").await;
    heal(world).await;
    world.all_see("olga bob cara", &group, members).await;
    world.until("nina is told", async || world["nina"].state(&group).await == Some(RoomState::Removed)).await;
    assert_eq!(world["mal"].state(&group).await == Some(RoomState::Removed), decision == "remove");
    world.change("olga", &group, "add", "nina").await;
    world.accept_all("nina").await;
    world.say("bob", &Conversation::Room(group), "welcome back").await;
    world.until("nina hears bob", async || world["nina"].has_anywhere("welcome back").await).await;
}

const WITHOUT_MAL: &str = "olga:owner bob:member cara:member";
const WITH_MAL: &str = "olga:owner mal:member bob:member cara:member";

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_of_a_removed_admin_is_not_left_in_the_former_room() {
    story(async |world| let_an_addition_lapse(world, Mover::Owner, "remove", WITHOUT_MAL).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_of_a_removed_admin_is_not_left_in_that_admins_successor() {
    story(async |world| let_an_addition_lapse(world, Mover::Admin, "remove", WITHOUT_MAL).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_of_a_demoted_admin_is_not_left_in_the_former_room() {
    story(async |world| let_an_addition_lapse(world, Mover::Owner, "member", WITH_MAL).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_of_a_demoted_admin_is_not_left_in_that_admins_successor() {
    story(async |world| let_an_addition_lapse(world, Mover::Admin, "member", WITH_MAL).await);
}

async fn announce_too_late(world: &mut World, mover: Mover) {
    let group = split(world, mover, Role::Admin).await;
    let chat = Conversation::Room(group);
    world.say("mal", &chat, "the office is closed").await;
    world.change("olga", &group, "member", "mal").await;
    heal(world).await;
    world.never_gets("olga", "the office is closed").await;
    let is_told = async || {
        let lines = world["olga"].history(&chat).await.into_iter().filter_map(|line| line.reason);
        lines.filter(|reason| reason.contains("lost permission to post")).count() == 1
    };
    world.until("olga sees that a post is missing", is_told).await;
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_post_that_arrives_after_the_demotion_leaves_a_line() {
    story(async |world| announce_too_late(world, Mover::Owner).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_post_that_is_sent_again_after_the_demotion_leaves_a_line() {
    story(async |world| announce_too_late(world, Mover::Admin).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_addition_that_a_removed_admin_has_only_carried_over_counts() {
    story(async |world| {
        world.add_people("olga@a mal@b adam@c nina@c").await;
        let group = world.group("olga", "mal adam").await;
        for admin in ["mal", "adam"] {
            world.change("olga", &group, "admin", admin).await;
        }
        world.move_group("adam", &group).await;
        world.wait(60).await;
        world.cut("a", "c");
        world.cut("b", "c");
        world.change("adam", &group, "add", "nina").await;
        world.joins("nina", &group).await;
        world.offline("adam").await;
        world.move_group("mal", &group).await;
        world.wait(60).await;
        world.restore_links();
        world.cut("a", "b");
        world.cut("a", "c");
        world.move_group("olga", &group).await;
        world.change("olga", &group, "remove", "mal").await;
        world.wait(600).await;
        world.restore_links();
        world.cut("a", "c");
        world.wait(600).await;
        world.online("adam").await;
        heal(world).await;
        world.accept_all("nina").await;
        world.all_see("olga adam nina", &group, "olga:owner adam:admin nina:member").await;
    });
}

/// Mal moves the group without knowing of his removal, and is never online again to invite Olga.
pub(crate) async fn follow_a_removed_founder(world: &mut World) -> RoomId {
    let group = split(world, Mover::Admin, Role::Member).await;
    world.say("bob", &Conversation::Room(group), "during the outage").await;
    world.offline("mal").await;
    world.change("olga", &group, "remove", "mal").await;
    world.restore_links();
    let is_asked =
        async || world["bob"].client.room_moves(&group).await.is_ok_and(|moves| !moves.returned.is_empty());
    world.until("bob knows of the removal", is_asked).await;
    group
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_followers_of_a_removed_founder_reach_the_owner() {
    story(async |world| {
        let group = follow_a_removed_founder(world).await;
        world.gets("olga", &Conversation::Room(group), "during the outage").await;
        world.all_see("olga bob cara", &group, WITHOUT_MAL).await;
        world.online("mal").await;
        for text in world.all_hear_each_other("olga bob cara", &group).await {
            world.never_gets("mal", &text).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn they_also_do_if_one_agrees_and_the_other_leaves() {
    story(async |world| {
        let group = follow_a_removed_founder(world).await;
        world["cara"].client.leave(&group).await.expect("she is a member");
        world["bob"].client.follow_room(&group, None).await.expect("he is asked");
        world.all_see("olga bob", &group, "olga:owner bob:member").await;
        world.all_hear_each_other("olga bob", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn decisions_about_members_who_have_not_arrived_have_one_line_each() {
    story(async |world| {
        let group = split(world, Mover::Owner, Role::Member).await;
        world.change("mal", &group, "add", "nina").await;
        world.change("mal", &group, "remove", "cara").await;
        world.change("olga", &group, "admin", "bob").await;
        heal(world).await;
        for line in ["mal@b.localhost added nina", "removed cara", "made bob@b.localhost an admin"] {
            assert_eq!(world["olga"].count_lines(&Conversation::Room(group), line).await, 1, "{line}");
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_followers_of_a_deleted_founder_reach_the_owner() {
    story(async |world| {
        let group = split(world, Mover::Admin, Role::Member).await;
        world.offline("mal").await;
        world.restore_links();
        world.operate("b", "accounts delete mal --yes").await;
        heal(world).await;
        world.all_hear_each_other("olga bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_followers_of_a_deleted_founder_stay_together_until_the_owner_can_be_invited() {
    story(async |world| {
        let group = split(world, Mover::Admin, Role::Member).await;
        world.offline("mal").await;
        world.operate("b", "accounts delete mal --yes").await;
        world.wait(900).await;
        world.all_hear_each_other("bob cara", &group).await;
        for name in ["bob", "cara"] {
            assert_eq!(world[name].count_lines(&Conversation::Room(group), "move").await, 1);
        }
        heal(world).await;
        world.all_see("olga bob cara", &group, WITHOUT_MAL).await;
        world.all_hear_each_other("olga bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_followers_of_an_offline_founder_reach_the_owner() {
    story(async |world| {
        let group = split(world, Mover::Admin, Role::Member).await;
        let chat = Conversation::Room(group);
        world.say("bob", &chat, "during the outage").await;
        world.offline("mal").await;
        heal(world).await;
        world.wait(300).await;
        world.gets("olga", &chat, "during the outage").await;
        assert_eq!(world["bob"].count_lines(&chat, "an admin").await, 1);
        world.online("mal").await;
        world.all_see("olga mal bob cara", &group, "olga:owner mal:admin bob:member cara:member").await;
        world.all_hear_each_other("olga mal bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_followers_of_an_offline_founder_wait_if_the_owners_relay_fails_again() {
    story(async |world| {
        let group = plan_for_the_owner(world).await;
        world.cut("a", "b");
        world.wait(900).await;
        assert_eq!(world["bob"].count_lines(&Conversation::Room(group), "moved").await, 1);
        heal(world).await;
        world.all_hear_each_other("olga bob cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_followers_of_an_online_founder_do_not_move_again() {
    story(async |world| {
        let group = split(world, Mover::Admin, Role::Member).await;
        heal(world).await;
        world.wait(900).await;
        assert_eq!(world["bob"].count_lines(&Conversation::Room(group), "moved").await, 1);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_mover_is_not_named_for_somebody_elses_addition() {
    story(async |world| {
        world.add_people("olga@a mal@b nina@c dave@b").await;
        let group = world.group("olga", "mal").await;
        world.change("olga", &group, "admin", "mal").await;
        world.offline("nina").await;
        world.change("olga", &group, "add", "nina").await;
        world.pass_days(32).await;
        world.offline("olga").await;
        world.move_group("mal", &group).await;
        world.wait(60).await;
        world.change("mal", &group, "add", "dave").await;
        world.online("nina").await;
        world.wait(60).await;
        for (name, line) in [("nina", "somebody added you"), ("dave", "mal@b.localhost added you")] {
            world.joins(name, &group).await;
            let chat = Conversation::Room(world[name].id_of(&group).await);
            assert_eq!(world[name].count_lines(&chat, line).await, 1, "{line}");
        }
    });
}

/// Olga's relay is back, and Bob has planned to move the group for her.
async fn plan_for_the_owner(world: &mut World) -> RoomId {
    let group = split(world, Mover::Admin, Role::Member).await;
    world.offline("mal").await;
    world.restore_links();
    world.wait(400).await;
    group
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_follower_reads_the_mailbox_before_moving_for_the_owner() {
    story(async |world| {
        let chat = Conversation::Room(plan_for_the_owner(world).await);
        world.offline("bob").await;
        world.online("mal").await;
        world.wait(900).await;
        world.online("bob").await;
        world.wait(300).await;
        assert_eq!(world["bob"].count_lines(&chat, "moved").await, 1);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn nobody_moves_for_a_deleted_owner() {
    story(async |world| {
        let chat = Conversation::Room(plan_for_the_owner(world).await);
        world.offline("olga").await;
        world.operate("a", "accounts delete olga --yes").await;
        world.wait(900).await;
        assert_eq!(world["bob"].count_lines(&chat, "moved").await, 1);
    });
}
