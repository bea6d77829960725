//! People whose organisation suspends or deletes their account.

use posthouse_client::{
    ChangeState, Conversation, LinkTerms, MessageState, OldDevices, RoomChange, RoomState,
};
use posthouse_spec::RoomId;
use posthouse_spec::room::Role;

use crate::bed::{World, story};

/// Returns a group of Olga that follows the team Sales.
async fn team_group(world: &mut World, team: &str) -> RoomId {
    world.operate("a", "teams create Sales").await;
    world.operate("a", &format!("teams add Sales {team}")).await;
    let group = world.group("olga", "").await;
    world.follow_teams("olga", &group).await;
    world.wait(45).await;
    group
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_suspended_person_who_moves_gets_nothing_that_was_written_since() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("c", false).await;
        world.add_people("ben@a dan@a").await;
        world.introduce("ben", "dan").await;
        let (bens, dans) = (world.group("ben", "dan").await, world.group("dan", "ben").await);
        world.operate("a", "accounts suspend dan").await;
        let chats = [Conversation::Room(bens), Conversation::Room(dans), world.with("dan").await];
        for chat in &chats {
            world.say("ben", chat, "salaries").await;
        }
        world.offline("ben").await;
        world.move_account("dan", "c").await.expect("the account is his");
        world.online("ben").await;
        world.wait(60).await;
        for chat in &chats[..2] {
            world.say("ben", chat, "bonuses").await;
        }
        world.never_gets("dan", "salaries").await;
        world.never_gets("dan", "bonuses").await;
        assert_eq!(world["ben"].client.room(&dans).await.expect("the group").hub.as_str(), "a.localhost");
    });
}

#[test]
fn the_work_address_of_a_suspended_person_does_not_lead_to_their_new_one() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("dan@a customer@c").await;
        let at_work = world.with("dan").await;
        world.operate("a", "accounts suspend dan").await;
        world.move_account("dan", "c").await.expect("the account is his");
        world.say("customer", &at_work, "an order").await;
        world.never_gets("dan", "an order").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_short_suspension_changes_no_role() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a adam@a bob@a").await;
        let group = team_group(world, "olga adam bob").await;
        world.change("olga", &group, "admin", "adam").await;
        for name in ["olga", "adam"] {
            world.operate("a", &format!("accounts suspend {name}")).await;
            world.wait(60).await;
            world.operate("a", &format!("accounts restore {name}")).await;
            world.online(name).await;
            world.wait(60).await;
        }
        world.all_hear_each_other("olga adam bob", &group).await;
        world.all_see("olga adam bob", &group, "olga:owner adam:admin bob:member").await;
        // Her message makes the others ask her relay whether she is back.
        let is_back = async || !world["adam"].client.room_moves(&group).await.expect("the group").takes_over;
        world.until("adam knows that the group has an owner", is_back).await;
    });
}

#[test]
fn a_suspension_does_not_undo_a_removal_by_hand() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a eve@a").await;
        let group = team_group(world, "olga eve").await;
        world.change("olga", &group, "remove", "eve").await;
        world.operate("a", "accounts suspend eve").await;
        world.wait(60).await;
        world.operate("a", "accounts restore eve").await;
        world.online("eve").await;
        world.wait(60).await;
        assert_eq!(world["eve"].state(&group).await, Some(RoomState::Removed));
    });
}

#[test]
fn nobody_inherits_a_group_until_a_person_decides() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a out@b anna@a").await;
        let group = world.group("olga", "out anna").await;
        world.operate("a", "accounts delete olga --yes").await;
        world.offline("olga").await;
        world.pass_days(4).await;
        world.wait(30).await;
        assert_ne!(world["anna"].members(&group).await[&world["out"].account].name(), "owner");
        let lines = world["anna"].history(&Conversation::Room(group)).await;
        assert!(
            lines.iter().filter_map(|line| line.text.as_ref()).any(|text| text.contains("no owner")),
            "{lines:#?}"
        );
        world.move_group("anna", &group).await;
        world
            .until("the outsider agrees", async || {
                world["out"].client.follow_room(&group, None).await.is_ok()
            })
            .await;
        world.all_hear_each_other("anna out", &group).await;
        world.all_see("anna out", &group, "anna:owner out:member").await;
    });
}

#[test]
fn a_group_arrives_although_its_inviter_was_deleted() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a ben@a cara@a").await;
        world.offline("cara").await;
        let group = team_group(world, "olga ben cara").await;
        world.change("olga", &group, "owner", "ben").await;
        world.operate("a", "accounts delete olga --yes").await;
        world.online("cara").await;
        world.all_hear_each_other("ben cara", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_member_who_never_saw_a_suspended_person_does_not_readmit_them() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("alice@a eve@a carl@b").await;
        let group = world.group("alice", "carl").await;
        world.offline("carl").await;
        world.change("alice", &group, "add", "eve").await;
        world.joins("eve", &group).await;
        world.operate("a", "accounts suspend eve").await;
        world.move_account("eve", "b").await.expect("the account is hers");
        world.online("carl").await;
        world.wait(60).await;
        world.say("alice", &Conversation::Room(group), "salaries").await;
        world.never_gets("eve", "salaries").await;
    });
}

#[test]
fn a_removal_by_hand_during_a_suspension_stays() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a eve@a").await;
        let group = team_group(world, "olga eve").await;
        world.change("olga", &group, "admin", "eve").await;
        world.operate("a", "accounts suspend eve").await;
        world.wait(60).await;
        world.change("olga", &group, "remove", "eve").await;
        world.operate("a", "accounts restore eve").await;
        world.online("eve").await;
        world.wait(60).await;
        world.all_see("olga", &group, "olga:owner").await;
    });
}

#[test]
fn a_move_after_the_end_of_a_suspension_takes_nothing_over() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a adam@a").await;
        let group = world.group("olga", "adam").await;
        world.change("olga", &group, "admin", "adam").await;
        world.operate("a", "accounts suspend olga").await;
        world
            .until("a move would take over", async || {
                world["adam"].client.room_moves(&group).await.is_ok_and(|moves| moves.takes_over)
            })
            .await;
        world.operate("a", "accounts restore olga").await;
        world.online("olga").await;
        world.move_group("adam", &group).await;
        world.all_hear_each_other("olga adam", &group).await;
        world.all_see("olga adam", &group, "olga:owner adam:admin").await;
    });
}

#[test]
fn a_leaver_whom_an_admin_has_readmitted_counts_again() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("b", false).await;
        world.add_people("olga@a eve@a").await;
        let group = world.group("olga", "eve").await;
        world.operate("a", "accounts suspend eve").await;
        world.move_account("eve", "b").await.expect("the account is hers");
        world.wait(30).await;
        world.change("olga", &group, "add", "eve").await;
        world.joins("eve", &group).await;
        world.change("olga", &group, "owner", "eve").await;
        world.move_group("eve", &group).await;
        world
            .until("olga follows", async || {
                world["olga"].client.room(&group).await.is_ok_and(|room| room.hub.as_str() == "b.localhost")
            })
            .await;
    });
}

#[test]
fn no_receipt_covers_a_message_that_was_withheld_from_a_leaver() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("c", false).await;
        world.add_people("ben@a dan@a").await;
        world.introduce("ben", "dan").await;
        world.operate("a", "accounts suspend dan").await;
        world.say("ben", &world.with("dan").await, "salaries").await;
        world.move_account("dan", "c").await.expect("the account is his");
        world.wait(60).await;
        let chat = world.with("dan").await;
        world.say("ben", &chat, "farewell").await;
        world.gets("dan", &world.with("ben").await, "farewell").await;
        world.wait(30).await;
        let withheld = world["ben"].find(&chat, "salaries").await.expect("his own message");
        assert_eq!(
            (withheld.state, world["ben"].receivers(&withheld).await),
            (MessageState::Failed, Vec::new())
        );
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_message_that_a_readmitted_leaver_lacks_neither_fails_nor_counts_as_theirs() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("b", false).await;
        world.add_people("alice@a carol@a eve@a").await;
        let group = world.group("alice", "carol eve").await;
        let chat = Conversation::Room(group);
        world.operate("a", "accounts suspend eve").await;
        world.say("alice", &chat, "salaries").await;
        world.wait(5).await;
        world["carol"].client.leave(&group).await.expect("she is a member");
        world.move_account("eve", "b").await.expect("the account is hers");
        world.wait(30).await;
        world.change("alice", &group, "add", "eve").await;
        world.all_hear_each_other("alice eve", &group).await;
        world.recover("laptop", "eve", OldDevices::Keep).await;
        world.all_hear_each_other("alice laptop", &group).await;
        world.wait(30).await;
        let sent = world["alice"].find(&chat, "salaries").await.expect("her own message");
        assert_eq!((sent.state, world["alice"].receivers(&sent).await), (MessageState::Accepted, Vec::new()));
        assert!(sent.reason.is_some_and(|reason| reason.contains("eve@")));
    });
}

/// Lets the team change while the group's only admin has no device. Bob, who lets her new one in, has missed Eve's removal.
async fn lose_the_only_admin(world: &mut World, old: OldDevices) {
    world.add_relay("a", true).await;
    world.add_people("olga@a bob@a cara@a eve@a finn@a").await;
    let group = team_group(world, "olga bob cara").await;
    world.move_group("olga", &group).await;
    world.wait(45).await;
    world.offline("bob").await;
    world.offline("cara").await;
    world.operate("a", "teams add Sales eve").await;
    world.joins("eve", &group).await;
    world.change("olga", &group, "remove", "eve").await;
    world.pass_days(32).await;
    world.online("bob").await;
    world.wait(120).await;
    world.offline("olga").await;
    world.operate("a", "teams add Sales finn").await;
    world.operate("a", "teams remove Sales cara").await;
    world.recover("phone", "olga", old).await;
    world.joins("phone", &group).await;
    world.all_see("phone bob", &group, "olga:owner bob:member finn:member").await;
    let link = world["phone"]
        .client
        .create_link(
            &world["phone"].id_of(&group).await,
            LinkTerms { approve: false, uses: None, days: None },
        )
        .await;
    world["eve"].client.join(&link.expect("she may add people").link).await.expect("a link");
    world.wait(30).await;
    assert_eq!(world["eve"].state(&group).await, Some(RoomState::Removed));
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_group_follows_its_team_after_its_only_admin_has_lost_all_devices() {
    story(async |world| lose_the_only_admin(world, OldDevices::Revoke).await);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_group_follows_its_team_although_the_lost_device_is_not_revoked() {
    story(async |world| lose_the_only_admin(world, OldDevices::Keep).await);
}

#[test]
fn a_member_who_has_missed_the_end_of_a_rule_does_not_bring_it_back() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a bob@a").await;
        let group = team_group(world, "olga bob").await;
        let anybody_adds = RoomChange::Policy { write: None, add: Some(Role::Member), change: None };
        world["olga"].client.change_room(&group, &anybody_adds).await.expect("she owns it");
        world.wait(5).await;
        world.offline("bob").await;
        world["olga"].client.set_room_teams(&group, &[]).await.expect("she owns it");
        world.wait(5).await;
        world.offline("olga").await;
        world.pass_days(32).await;
        world.recover("phone", "olga", OldDevices::Keep).await;
        world.online("bob").await;
        world.joins("phone", &group).await;
        let is_asked =
            async || world["phone"].count_lines(&Conversation::Room(group), "follows Sales").await == 1;
        world.until("she is asked", is_asked).await;
        assert_eq!(world["phone"].client.room_teams(&group).await.expect("the group").teams, []);
    });
}

#[test]
fn an_outsider_is_warned_of_somebody_who_has_left_the_team() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a bob@a eve@a out@b").await;
        let group = team_group(world, "olga eve").await;
        world.change("olga", &group, "add", "bob").await;
        world.change("olga", &group, "add", "out").await;
        world.joins("out", &group).await;
        world.offline("olga").await;
        world.offline("eve").await;
        for (command, leavers) in [("remove", vec![world["eve"].account]), ("add", Vec::new())] {
            world.operate("a", &format!("teams {command} Sales eve")).await;
            let is_shown = async || {
                let teams = world["out"].client.room_teams(&group).await.expect("the group");
                teams.leavers.iter().map(|leaver| &leaver.account).eq(&leavers)
            };
            world.until("the outsider knows who has left", is_shown).await;
        }
        assert_eq!(world["out"].count_lines(&Conversation::Room(group), "left").await, 1);
    });
}

#[test]
fn a_moved_group_stops_waiting_for_a_deleted_member() {
    story(async |world| {
        world.add_people("olga@a bob@a finn@b").await;
        let group = world.group("olga", "bob finn").await;
        world.cut("a", "b");
        world.move_group("olga", &group).await;
        world.operate("b", "accounts delete finn --yes").await;
        world.wait(30).await;
        world.restore_links();
        world.all_see("olga bob", &group, "olga:owner bob:member").await;
    });
}

#[test]
fn choosing_the_teams_again_does_not_undo_a_removal_by_hand() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a eve@a").await;
        let group = team_group(world, "olga eve").await;
        world.change("olga", &group, "remove", "eve").await;
        world["olga"].client.set_room_teams(&group, &[]).await.expect("she owns it");
        world.follow_teams("olga", &group).await;
        world.wait(60).await;
        world.all_see("olga", &group, "olga:owner").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_suspended_owner_does_not_take_back_a_group_that_a_partner_has_moved() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("c", false).await;
        world.add_people("olga@a adam@b bob@a").await;
        let group = world.group("olga", "adam bob").await;
        world.change("olga", &group, "admin", "adam").await;
        world.offline("olga").await;
        world.move_group("adam", &group).await;
        world.wait(30).await;
        world.operate("a", "accounts suspend olga").await;
        world.move_account("olga", "c").await.expect("the account is hers");
        world.wait(300).await;
        for text in world.all_hear_each_other("adam bob", &group).await {
            world.never_gets("olga", &text).await;
        }
        assert_eq!(world["bob"].client.room(&group).await.expect("the group").hub.as_str(), "b.localhost");
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_owner_who_was_readmitted_after_a_suspension_moves_freely_once_the_group_has_left() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("c", false).await;
        world.add_relay("d", false).await;
        world.add_people("olga@a adam@b").await;
        let group = world.group("olga", "adam").await;
        world.change("olga", &group, "admin", "adam").await;
        world.move_group("adam", &group).await;
        world.wait(30).await;
        world.operate("a", "accounts suspend olga").await;
        world.move_account("olga", "c").await.expect("the account is hers");
        world.wait(60).await;
        world.change("adam", &group, "add", "olga").await;
        world.all_hear_each_other("olga adam", &group).await;
        world.move_account("olga", "d").await.expect("the account is hers");
        world.wait(60).await;
        world.all_hear_each_other("olga adam", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_newcomer_to_a_group_that_a_partner_has_moved_does_not_readmit_a_suspended_owner() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("c", false).await;
        world.add_people("olga@a adam@b bob@b").await;
        let group = world.group("olga", "adam").await;
        world.change("olga", &group, "admin", "adam").await;
        world.move_group("adam", &group).await;
        world.wait(30).await;
        world.change("adam", &group, "add", "bob").await;
        world.joins("bob", &group).await;
        world.wait(30).await;
        world.operate("a", "accounts suspend olga").await;
        world.move_account("olga", "c").await.expect("the account is hers");
        world.wait(300).await;
        for text in world.all_hear_each_other("adam bob", &group).await {
            world.never_gets("olga", &text).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_plain_member_who_acts_as_an_owner_adds_nobody_for_a_team() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a cara@a finn@a adam@b").await;
        let group = team_group(world, "olga cara").await;
        world.change("olga", &group, "add", "adam").await;
        world.joins("adam", &group).await;
        world.change("olga", &group, "transfer", "adam").await;
        world.move_group("adam", &group).await;
        world.wait(30).await;
        world.offline("olga").await;
        world.cut("a", "b");
        world.move_group("cara", &group).await;
        world.operate("a", "teams add Sales finn").await;
        world.wait(300).await;
        assert_eq!(world["finn"].only_group().await, None);
        world.restore_links();
        world.wait(120).await;
        world.online("olga").await;
        world.wait(120).await;
        world.all_hear_each_other("olga cara finn adam", &group).await;
    });
}

/// Eve is suspended, and moves her account while the others go on writing.
async fn let_eve_leave(world: &mut World, role: &str) -> RoomId {
    world.add_relay("a", true).await;
    world.add_relay("b", false).await;
    world.add_people("alice@a bob@a eve@a").await;
    let group = world.group("alice", "bob eve").await;
    if role != "member" {
        world.change("alice", &group, role, "eve").await;
    }
    world.all_hear_each_other("alice bob eve", &group).await;
    world.operate("a", "accounts suspend eve").await;
    world.move_account("eve", "b").await.expect("the account is hers");
    world.wait(60).await;
    group
}

#[test]
fn no_plain_member_can_give_a_group_back_to_a_suspended_owner() {
    story(async |world| {
        let group = let_eve_leave(world, "owner").await;
        assert!(world["bob"].client.follow_room(&group, None).await.is_err());
        for text in world.all_hear_each_other("alice bob", &group).await {
            world.never_gets("eve", &text).await;
        }
        for name in ["alice", "bob"] {
            assert_eq!(world[name].client.room(&group).await.expect("the group").hub.as_str(), "a.localhost");
            assert_eq!(world[name].count_lines(&Conversation::Room(group), "invites you").await, 0);
        }
        world.change("alice", &group, "add", "eve").await;
        world.all_hear_each_other("alice bob eve", &group).await;
        assert_eq!(world["bob"].client.room(&group).await.expect("the group").hub.as_str(), "a.localhost");
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_suspended_owner_who_is_removed_first_comes_back_as_a_plain_member() {
    story(async |world| {
        let group = let_eve_leave(world, "owner").await;
        for change in ["member", "remove", "add"] {
            world.change("alice", &group, change, "eve").await;
            world.wait(30).await;
        }
        world.joins("eve", &group).await;
        world.all_see("alice bob eve", &group, "alice:owner bob:member eve:member").await;
        world.all_hear_each_other("alice bob eve", &group).await;
        assert_eq!(world["bob"].client.room(&group).await.expect("the group").hub.as_str(), "a.localhost");
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leaver_can_move_a_group_only_when_the_relay_is_dead() {
    story(async |world| {
        let group = let_eve_leave(world, "admin").await;
        let refusal = world["eve"].client.move_room(&group).await.expect_err("she is suspended");
        assert!(
            refusal.to_string().contains("a.localhost has suspended or deleted your account"),
            "{refusal}"
        );
        world.relay("a").kill().await;
        world.wait(60).await;
        world.move_group("eve", &group).await;
        world.wait(60).await;
        // The members at that relay are not asked when it is back, and go on without her.
        world.relay("a").start().await;
        world.wait(600).await;
        assert!(world["bob"].client.follow_room(&group, None).await.is_err());
        for text in world.all_hear_each_other("alice bob", &group).await {
            world.never_gets("eve", &text).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_plain_member_who_waits_for_readmission_cannot_move_a_working_group() {
    story(async |world| {
        world.add_relay("b", false).await;
        world.add_people("alice@a eve@a").await;
        let group = world.group("alice", "eve").await;
        world["alice"].client.set_admin_readmits(&group, true).await.expect("she owns it");
        world.wait(5).await;
        world.move_account("eve", "b").await.expect("the account is hers");
        world.wait(60).await;
        let refusal = world["eve"].client.move_room(&group).await.expect_err("the hub works");
        assert!(refusal.to_string().contains("its hub a.localhost is working"), "{refusal}");
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_sole_owner_who_has_left_comes_back_after_a_takeover() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("b", false).await;
        world.add_people("eve@a alice@a bob@a").await;
        let group = world.group("eve", "alice bob").await;
        world.operate("a", "accounts suspend eve").await;
        world.move_account("eve", "b").await.expect("the account is hers");
        world.wait(60).await;
        world.move_group("alice", &group).await;
        world.until("bob agrees", async || world["bob"].client.follow_room(&group, None).await.is_ok()).await;
        let texts = world.all_hear_each_other("alice bob", &group).await;
        world.change("alice", &group, "add", "eve").await;
        world.until("eve agrees", async || world["eve"].client.follow_room(&group, None).await.is_ok()).await;
        world.all_see("alice bob eve", &group, "alice:owner bob:member eve:member").await;
        world.all_hear_each_other("alice bob eve", &group).await;
        world.never_gets("eve", &texts[0]).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_suspension_that_has_ended_keeps_nobody_at_a_dead_relay() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("b", false).await;
        world.add_people("eve@a carl@c").await;
        let group = world.group("eve", "carl").await;
        world.operate("a", "accounts suspend eve").await;
        world.say("carl", &Conversation::Room(group), "are you there?").await;
        let knows =
            async || world["carl"].client.room_moves(&group).await.is_ok_and(|moves| moves.takes_over);
        world.until("carl knows of the suspension", knows).await;
        world.offline("carl").await;
        world.operate("a", "accounts restore eve").await;
        world.relay("a").kill().await;
        world.move_account("eve", "b").await.expect("the account is hers");
        world.online("carl").await;
        world
            .until("carl agrees", async || world["carl"].client.follow_room(&group, None).await.is_ok())
            .await;
        world.all_hear_each_other("eve carl", &group).await;
        assert_eq!(world["carl"].count_lines(&Conversation::Room(group), "took it over").await, 0);
    });
}

#[test]
fn a_readmitted_leaver_gets_nothing_from_the_time_of_waiting() {
    story(async |world| {
        let group = let_eve_leave(world, "member").await;
        let chat = Conversation::Room(group);
        world.change("alice", &group, "admin", "bob").await;
        world.say("alice", &chat, "salaries").await;
        world.say("bob", &chat, "bonuses").await;
        world.change("alice", &group, "add", "eve").await;
        world.all_hear_each_other("alice bob eve", &group).await;
        for text in ["salaries", "bonuses"] {
            world.never_gets("eve", text).await;
        }
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_plain_members_addition_of_a_leaver_is_refused() {
    story(async |world| {
        let group = let_eve_leave(world, "member").await;
        let anybody_adds = RoomChange::Policy { write: None, add: Some(Role::Member), change: None };
        world["alice"].client.change_room(&group, &anybody_adds).await.expect("she owns it");
        world.wait(5).await;
        let id = world.try_change("bob", &group, "add", "eve").await.expect("anybody may add");
        world.wait(30).await;
        let changes = world["bob"].client.changes(&group).await.expect("his group");
        assert_eq!(
            changes.iter().find(|change| change.id == id).map(|change| change.state),
            Some(ChangeState::Refused)
        );
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_plain_member_who_has_missed_a_suspension_cannot_bring_the_leaver_back_unasked() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("b", false).await;
        world.add_people("olga@d eve@a bob@c carl@c").await;
        let group = world.group("olga", "eve bob carl").await;
        for name in ["olga", "bob"] {
            world.offline(name).await;
        }
        world.operate("a", "accounts suspend eve").await;
        world.move_account("eve", "b").await.expect("the account is hers");
        let waits = async || {
            world["carl"].client.room_moves(&group).await.is_ok_and(|moves| !moves.movers.is_empty())
        };
        world.until("carl knows that she needs an admin", waits).await;
        for relay in ["a", "d"] {
            world.relay(relay).kill().await;
        }
        world.online("bob").await;
        world.move_group("bob", &group).await;
        world.wait(120).await;
        world["eve"].client.follow_room(&group, None).await.expect("bob has invited her");
        world.wait(30).await;
        assert_eq!(world["carl"].client.room_moves(&group).await.expect("the group").offers.len(), 1);
        world.say("carl", &Conversation::Room(group), "salaries").await;
        world.never_gets("eve", "salaries").await;
    });
}

/// Lets Eve, an owner, move to b while her relay has suspended her. `alone` makes her the only owner.
async fn suspend_owner(world: &mut World, alone: bool) -> RoomId {
    world.add_relay("a", true).await;
    world.add_relay("b", false).await;
    world.add_people("eve@a alice@a bob@a").await;
    let group = world.group("eve", "alice bob").await;
    if !alone {
        world.change("eve", &group, "owner", "alice").await;
    }
    world.offline("eve").await;
    world.operate("a", "accounts suspend eve").await;
    world.wait(30).await;
    group
}

/// Moves Eve's account during a short outage of her relay, so that her client continues the group at the new one.
async fn move_during_outage(world: &mut World, group: &RoomId) {
    world.relay("a").kill().await;
    world.move_account("eve", "b").await.expect("the account is hers");
    world.wait(12).await;
    assert_eq!(world["eve"].client.room(group).await.expect("the group").hub.as_str(), "b.localhost");
    world.relay("a").start().await;
    world.wait(180).await;
}

async fn stays_at_the_organisation(world: &World, group: &RoomId, roles: &str) {
    let has_agreed = async || {
        let _ = world["eve"].client.follow_room(group, None).await;
        world.accept_all("eve").await;
        world["eve"].state(group).await == Some(RoomState::Active)
    };
    world.until("eve is back", has_agreed).await;
    world.wait(300).await;
    world.all_see("alice bob eve", group, roles).await;
    world.all_hear_each_other("alice bob eve", group).await;
    for name in ["alice", "bob", "eve"] {
        assert_eq!(world[name].client.room(group).await.expect("the group").hub.as_str(), "a.localhost");
    }
    assert_eq!(world["alice"].count_lines(&Conversation::Room(*group), "invites you").await, 0);
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_suspended_owner_who_has_moved_during_an_outage_comes_back_by_readmission() {
    story(async |world| {
        let group = suspend_owner(world, false).await;
        move_during_outage(world, &group).await;
        assert_eq!(world["eve"].state(&group).await, Some(RoomState::Waiting), "she waits for an admin");
        world.say("alice", &Conversation::Room(group), "salaries").await;
        world.change("alice", &group, "add", "eve").await;
        stays_at_the_organisation(world, &group, "alice:owner bob:member eve:owner").await;
        world.never_gets("eve", "salaries").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_move_during_an_outage_does_not_undo_the_takeover_when_the_former_owner_is_readmitted() {
    story(async |world| {
        let group = suspend_owner(world, true).await;
        move_during_outage(world, &group).await;
        world.move_group("alice", &group).await;
        world.until("bob agrees", async || world["bob"].client.follow_room(&group, None).await.is_ok()).await;
        world.change("alice", &group, "add", "eve").await;
        stays_at_the_organisation(world, &group, "alice:owner bob:member eve:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_deleted_owner_who_moves_founds_no_successor() {
    story(async |world| {
        let group = suspend_owner(world, true).await;
        world.operate("a", "accounts delete eve --yes").await;
        world.move_account("eve", "b").await.expect("the account is hers");
        world.wait(60).await;
        world.move_group("alice", &group).await;
        world.until("bob agrees", async || world["bob"].client.follow_room(&group, None).await.is_ok()).await;
        world.change("alice", &group, "add", "eve").await;
        stays_at_the_organisation(world, &group, "alice:owner bob:member eve:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_deleted_owner_whom_another_one_has_removed_is_told_after_moving() {
    story(async |world| {
        let group = suspend_owner(world, false).await;
        world.operate("a", "accounts delete eve --yes").await;
        world.all_see("alice", &group, "alice:owner bob:member").await;
        world.move_account("eve", "b").await.expect("the account is hers");
        world
            .until("eve is told", async || world["eve"].state(&group).await == Some(RoomState::Removed))
            .await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_owner_whose_suspension_has_ended_after_her_move_can_move_the_group() {
    story(async |world| {
        let group = suspend_owner(world, true).await;
        world.move_account("eve", "b").await.expect("the account is hers");
        world.wait(60).await;
        world.say("alice", &Conversation::Room(group), "salaries").await;
        world.operate("a", "accounts restore eve").await;
        world.move_group("eve", &group).await;
        world.wait(30).await;
        world.all_hear_each_other("alice bob eve", &group).await;
        world.never_gets("eve", "salaries").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_readmitted_owner_no_longer_counts_as_having_left_the_team() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("b", false).await;
        world.add_people("olga@a eve@a").await;
        let group = team_group(world, "olga eve").await;
        world.joins("eve", &group).await;
        world.change("olga", &group, "owner", "eve").await;
        world.operate("a", "accounts suspend eve").await;
        world.wait(60).await;
        world.move_account("eve", "b").await.expect("the account is hers");
        world.wait(60).await;
        let leavers =
            async || world["olga"].client.room_teams(&group).await.expect("the group").leavers.len();
        assert_eq!(leavers().await, 1);
        world.change("olga", &group, "add", "eve").await;
        world.wait(300).await;
        world.all_hear_each_other("olga eve", &group).await;
        assert_eq!(leavers().await, 0);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn an_owner_returns_to_her_withdrawn_successor_if_the_members_follow_it_after_her_suspension() {
    story(async |world| {
        let group = suspend_owner(world, true).await;
        move_during_outage(world, &group).await;
        assert_eq!(world["eve"].state(&group).await, Some(RoomState::Waiting));
        world.operate("a", "accounts restore eve").await;
        world.say("alice", &Conversation::Room(group), "she may stay").await;
        world.joins("eve", &group).await;
        world.all_hear_each_other("alice bob eve", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn the_deletion_of_what_a_move_has_left_takes_no_group_from_its_owner() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_relay("b", false).await;
        world.add_people("eve@a alice@a").await;
        let group = world.group("eve", "alice").await;
        world.offline("alice").await;
        world.move_account("eve", "b").await.expect("the account is hers");
        world.wait(60).await;
        world.operate("a", "accounts delete eve --yes").await;
        world.pass_days(2).await;
        assert_eq!(world["eve"].state(&group).await, Some(RoomState::Active));
        world.online("alice").await;
        world.all_hear_each_other("alice eve", &group).await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_relay_without_a_directory_cannot_take_a_group_by_deleting_its_owner() {
    story(async |world| {
        world.add_relay("b", false).await;
        world.add_people("eve@a carl@c").await;
        let group = world.group("eve", "carl").await;
        world.operate("a", "accounts delete eve --yes").await;
        world.move_account("eve", "b").await.expect("the account is hers");
        world.wait(60).await;
        world.all_hear_each_other("eve carl", &group).await;
        world.all_see("eve carl", &group, "eve:owner carl:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leaver_withdraws_her_successor_when_a_partition_between_her_relays_ends() {
    story(async |world| {
        let group = suspend_owner(world, false).await;
        world.cut("a", "b");
        world.move_account("eve", "b").await.expect("the account is hers");
        world.wait(600).await;
        assert_eq!(world["eve"].state(&group).await, Some(RoomState::Active));
        world.restore_links();
        world.until("eve waits", async || world["eve"].state(&group).await == Some(RoomState::Waiting)).await;
        world.change("alice", &group, "add", "eve").await;
        stays_at_the_organisation(world, &group, "alice:owner bob:member eve:owner").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn only_a_suspended_colleague_is_shown_as_not_in_use() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("ben@a dan@a eve@a").await;
        for (name, command, lines) in [("dan", "suspend dan", 1), ("eve", "delete eve --yes", 0)] {
            world.introduce("ben", name).await;
            let chat = world.with(name).await;
            world.operate("a", &format!("accounts {command}")).await;
            world.wait(60).await;
            assert_eq!(world["ben"].count_lines(&chat, "is currently inactive").await, lines, "{name}");
        }
    });
}
