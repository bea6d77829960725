//! Invite links and listed groups, which depend neither on one device nor on one room.

use std::time::Duration;

use posthouse_client::{DirectoryKind, Event, JoinState, LinkTerms, OldDevices, RoomState, Until};
use posthouse_spec::RoomId;
use tokio::sync::mpsc;

use crate::bed::{World, story};

/// Returns a group of Olga, who also has a phone, and a link that her first device has made.
async fn link(world: &mut World, approve: bool, uses: Option<u64>) -> (RoomId, String) {
    world.add_people("olga@a bob@a eve@a").await;
    let group = world.group("olga", "").await;
    world.recover("phone", "olga", OldDevices::Keep).await;
    let link = world["olga"].client.create_link(&group, LinkTerms { approve, uses, days: None }).await;
    world.wait(5).await;
    (group, link.expect("she may add people").link)
}

/// Follows a link, and checks whether it leads into the group without a further question.
async fn gets_in(world: &World, name: &str, link: &str, group: &RoomId) -> bool {
    world[name].client.join(link).await.expect("a link");
    world.wait(30).await;
    world[name].state(group).await == Some(RoomState::Active)
}

async fn applicants(world: &World, name: &str, group: &RoomId) -> usize {
    world[name].client.applicants(group).await.expect("the group").len()
}

/// Syncs a device once, and checks whether it reports that a link has led into its group.
async fn reports_success(world: &World, name: &str) -> bool {
    let ((sender, mut events), mut has_joined) = (mpsc::channel(64), false);
    let watch = async {
        while let Some(event) = events.recv().await {
            has_joined |= matches!(event, Event::Join(join) if join.state == JoinState::Joined);
        }
    };
    let until = Until::Idle { timeout: Duration::from_secs(30) };
    tokio::join!(world[name].client.sync(until, sender), watch).0.expect("its relay answers");
    has_joined
}

#[test]
fn a_link_succeeds_only_if_no_removal_waits_at_the_relay() {
    story(async |world| {
        let (group, link) = link(world, false, None).await;
        for name in ["bob", "eve"] {
            world.change("olga", &group, "add", name).await;
            world.wait(15).await;
            world.offline(name).await;
        }
        world.change("olga", &group, "remove", "eve").await;
        world.wait(15).await;
        for name in ["bob", "eve"] {
            world[name].client.join(&link).await.expect("a link");
            // Accepting enters the room without reading the mailbox.
            world.accept_all(name).await;
            assert_eq!(world[name].state(&group).await, Some(RoomState::Active));
        }
        assert!(reports_success(world, "bob").await);
        assert!(!reports_success(world, "eve").await);
        assert_eq!(world["eve"].state(&group).await, Some(RoomState::Removed));
        world.until("her request waits", async || applicants(world, "olga", &group).await == 1).await;
    });
}

#[test]
fn each_device_shows_an_applicant_until_one_of_them_decides() {
    story(async |world| {
        let (group, link) = link(world, true, None).await;
        assert!(!gets_in(world, "bob", &link, &group).await);
        assert_eq!(
            [applicants(world, "olga", &group).await, applicants(world, "phone", &group).await],
            [1, 1]
        );
        world.move_group("olga", &group).await;
        world.wait(15).await;
        world["phone"].client.admit(&group, &world["bob"].alias().await).await.expect("he has asked");
        world.all_see("olga bob", &group, "olga:owner bob:member").await;
        world.until("nobody waits", async || applicants(world, "olga", &group).await == 0).await;
    });
}

#[test]
fn another_device_answers_a_link_and_its_maker_does_not_answer_again() {
    story(async |world| {
        let (group, link) = link(world, false, Some(1)).await;
        world.offline("olga").await;
        assert!(gets_in(world, "bob", &link, &group).await);
        world.change("phone", &group, "remove", "bob").await;
        world.offline("phone").await;
        world.online("olga").await;
        assert!(!gets_in(world, "eve", &link, &group).await, "the link is used up");
        world.all_see("olga", &group, "olga:owner").await;
    });
}

#[test]
fn a_revoked_link_lets_nobody_in_through_a_device_that_was_away() {
    story(async |world| {
        let (group, link) = link(world, false, None).await;
        world.offline("olga").await;
        world["phone"].client.revoke_link(&group, &link).await.expect("the phone knows the link");
        world.wait(5).await;
        world.offline("phone").await;
        world.pass_days(32).await;
        world.online("olga").await;
        assert!(!gets_in(world, "eve", &link, &group).await);
        world.online("phone").await;
        let has_ended = async || world["olga"].client.links(&group).await.expect("the group").is_empty();
        world.until("the link has ended on both devices", has_ended).await;
    });
}

#[test]
fn a_listed_group_and_its_link_outlast_a_move_and_a_restore() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a bob@a").await;
        let group = world.group("olga", "").await;
        world["olga"].client.list_room(&group, false).await.expect("she owns it");
        let listed = async |world: &World| {
            let page = world["bob"].client.directory(DirectoryKind::Groups, "", None, None).await;
            page.expect("a directory").groups.into_iter().map(|group| group.link).collect::<Vec<_>>()
        };
        let before = listed(world).await;
        world.relay("a").back_up().await;
        world.move_group("olga", &group).await;
        assert_eq!(listed(world).await, before);
        world.relay("a").restore().await;
        world.wait(120).await;
        assert_eq!(listed(world).await, before);
        assert!(gets_in(world, "bob", &before[0], &group).await);
    });
}

#[test]
fn a_link_that_a_revoked_device_knew_needs_approval() {
    story(async |world| {
        let (group, known) = link(world, false, None).await;
        world.offline("phone").await;
        world.revoke("olga", "phone").await;
        assert!(!gets_in(world, "eve", &known, &group).await);
        assert_eq!(applicants(world, "olga", &group).await, 1);
        let new = world["olga"]
            .client
            .create_link(&group, LinkTerms { approve: false, uses: None, days: None })
            .await;
        assert!(gets_in(world, "bob", &new.expect("she may add people").link, &group).await);
    });
}

#[test]
fn a_request_that_has_waited_does_not_undo_a_later_removal() {
    story(async |world| {
        world.add_people("olga@a adam@a dan@a").await;
        let group = world.group("olga", "adam").await;
        world.change("olga", &group, "admin", "adam").await;
        // Adam does not learn of the link, so only Olga can answer it.
        world.offline("olga").await;
        let link = world["olga"]
            .client
            .create_link(&group, LinkTerms { approve: false, uses: None, days: None })
            .await;
        assert!(!gets_in(world, "dan", &link.expect("she may add people").link, &group).await);
        for change in ["add", "remove"] {
            world.change("adam", &group, change, "dan").await;
        }
        // His client repeats the request.
        world.pass_days(2).await;
        world.online("olga").await;
        world.wait(30).await;
        world.all_see("olga adam", &group, "olga:owner adam:admin").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_link_outlasts_a_move_of_its_account_until_it_is_revoked() {
    story(async |world| {
        let (group, link) = link(world, false, None).await;
        world.add_relay("b", false).await;
        world.move_account("olga", "b").await.expect("the account moves");
        world.wait(120).await;
        assert!(gets_in(world, "bob", &link, &group).await);
        world["olga"].client.revoke_link(&group, &link).await.expect("her link");
        assert!(!gets_in(world, "eve", &link, &group).await);
    });
}

#[test]
fn a_link_for_one_person_admits_one_although_two_devices_answer() {
    story(async |world| {
        let (group, link) = link(world, false, Some(1)).await;
        world.offline("olga").await;
        world["bob"].client.join(&link).await.expect("a link");
        // The first device connects when the phone has added him, and has not shared that yet.
        while world["phone"].members(&group).await.len() < 2 {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        world.online("olga").await;
        world.wait(30).await;
        assert!(!gets_in(world, "eve", &link, &group).await);
        world.all_see("olga phone", &group, "olga:owner bob:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_has_missed_a_promotion_leaves_the_group_listed() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a adam@a").await;
        let group = world.group("olga", "adam").await;
        world.recover("phone", "adam", OldDevices::Keep).await;
        world.offline("phone").await;
        world.change("olga", &group, "owner", "adam").await;
        world.pass_days(32).await;
        world["adam"].client.list_room(&group, false).await.expect("he owns it");
        world.wait(5).await;
        world.online("phone").await;
        world.wait(120).await;
        let page = world["olga"].client.directory(DirectoryKind::Groups, "", None, None).await;
        assert_eq!(page.expect("a directory").groups.len(), 1);
    });
}

#[test]
fn a_group_that_has_moved_can_be_taken_out_of_the_directory() {
    story(async |world| {
        world.add_relay("a", true).await;
        world.add_people("olga@a").await;
        let (group, client) = (world.group("olga", "").await, &world["olga"].client);
        client.list_room(&group, false).await.expect("she owns it");
        world.move_group("olga", &group).await;
        world.wait(10).await;
        client.unlist_room(&group).await.expect("she owns it");
        let page = client.directory(DirectoryKind::Groups, "", None, None).await;
        assert_eq!(page.expect("a directory").groups.len(), 0);
    });
}

#[test]
fn a_link_with_the_new_address_works_after_the_former_one_has_failed() {
    story(async |world| {
        world.add_people("olga@a bob@b").await;
        let (group, terms) =
            (world.group("olga", "").await, LinkTerms { approve: false, uses: None, days: None });
        let former = world["olga"].client.create_link(&group, terms).await.expect("she may add people");
        world.move_account("olga", "b").await.expect("the account moves");
        world.relay("a").kill().await;
        assert!(!gets_in(world, "bob", &former.link, &group).await);
        let links = world["olga"].client.links(&group).await.expect("the group");
        assert!(gets_in(world, "bob", &links[0].link, &group).await);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_device_that_is_newer_than_a_removal_asks_before_it_lets_the_person_back_in() {
    story(async |world| {
        let (group, link) = link(world, false, None).await;
        assert!(gets_in(world, "eve", &link, &group).await);
        world.change("olga", &group, "remove", "eve").await;
        world.recover("tablet", "olga", OldDevices::Keep).await;
        world.offline("olga").await;
        world.offline("phone").await;
        assert!(!gets_in(world, "eve", &link, &group).await);
        assert_eq!(applicants(world, "tablet", &group).await, 1);
        assert!(gets_in(world, "bob", &link, &group).await);
    });
}

#[test]
fn the_link_of_a_newcomer_leads_back_into_a_group_that_has_moved_since_the_leave() {
    story(async |world| {
        world.add_people("olga@a cara@a nina@a").await;
        let group = world.group("olga", "cara").await;
        world["cara"].client.leave(&group).await.expect("she is a member");
        world.all_see("olga", &group, "olga:owner").await;
        world.move_group("olga", &group).await;
        world.change("olga", &group, "add", "nina").await;
        world.joins("nina", &group).await;
        world.change("olga", &group, "admin", "nina").await;
        world.all_see("nina", &group, "olga:owner nina:admin").await;
        world.offline("olga").await;
        let successor = world["nina"].id_of(&group).await;
        let terms = LinkTerms { approve: false, uses: None, days: None };
        let link = world["nina"].client.create_link(&successor, terms).await.expect("she may add people");
        world.wait(5).await;
        assert!(gets_in(world, "cara", &link.link, &successor).await);
        world.online("olga").await;
        world.wait(60).await;
        world.all_see("olga nina", &group, "olga:owner nina:admin cara:member").await;
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn a_leave_that_answers_a_move_does_not_open_a_link_to_a_removed_person() {
    story(async |world| {
        let (group, link) = link(world, false, None).await;
        assert!(gets_in(world, "eve", &link, &group).await);
        world.offline("olga").await;
        world.offline("phone").await;
        world.relay("a").back_up().await;
        world["eve"].client.leave(&group).await.expect("she is a member");
        world.wait(5).await;
        world.offline("eve").await;
        world.relay("a").restore().await;
        world.online("olga").await;
        world.move_group("olga", &group).await;
        world.wait(30).await;
        world.offline("olga").await;
        world.online("eve").await;
        world.wait(30).await;
        world.change("olga", &group, "remove", "eve").await;
        world.online("olga").await;
        world.all_see("olga", &group, "olga:owner").await;
        assert!(!gets_in(world, "eve", &link, &group).await);
        assert_eq!(applicants(world, "olga", &group).await, 1);
    });
}
