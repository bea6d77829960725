//! Invite links that any admin's device answers.

use posthouse_client::{LinkTerms, OldDevices, RoomLink, RoomState};
use posthouse_spec::RoomId;

use crate::bed::{World, story};

/// Returns a group of Olga with the admin Adam and the ordinary member Mia, and the https form of a link that Olga has made before
/// she appointed Adam.
async fn link(world: &mut World, approve: bool, uses: Option<u64>) -> (RoomId, String) {
    world.add_people("olga@a adam@b mia@b bob@a eve@b").await;
    let (group, olga) = (world.group("olga", "adam mia").await, &world["olga"].client);
    let link =
        olga.create_link(&group, LinkTerms { approve, uses, days: None }).await.expect("she may add people");
    let url = olga.link_url(&link.link).await.expect("the vault").expect("her relay has the page");
    world.change("olga", &group, "admin", "adam").await;
    world.until("the new admin has the link", async || links(world, "adam", &group).await.len() == 1).await;
    (group, url)
}

async fn links(world: &World, name: &str, group: &RoomId) -> Vec<RoomLink> {
    world[name].client.links(&world[name].id_of(group).await).await.expect("the group")
}

async fn applicants(world: &World, name: &str, group: &RoomId) -> usize {
    world[name].client.applicants(&world[name].id_of(group).await).await.expect("the group").len()
}

/// Follows a link, and checks whether it leads into the group without a further question.
async fn gets_in(world: &World, name: &str, link: &str, group: &RoomId) -> bool {
    world[name].client.join(link).await.expect("a link");
    world.wait(45).await;
    world[name].state(group).await == Some(RoomState::Active)
}

#[test]
fn a_later_admin_answers_a_link_and_its_uses_count_for_all() {
    story(async |world| {
        let (group, link) = link(world, false, Some(1)).await;
        assert!(links(world, "mia", &group).await.is_empty(), "an ordinary member does not learn the link");
        world.offline("olga").await;
        assert!(gets_in(world, "bob", &link, &group).await);
        world.offline("adam").await;
        world.online("olga").await;
        assert!(!gets_in(world, "eve", &link, &group).await, "the link is used up");
        assert_eq!(links(world, "olga", &group).await[0].used, 1);
    });
}

#[test]
fn a_later_device_of_an_admin_answers_a_link() {
    story(async |world| {
        let (group, link) = link(world, false, None).await;
        world.offline("olga").await;
        world.recover("phone", "adam", OldDevices::Keep).await;
        world.wait(15).await;
        world.offline("adam").await;
        assert!(gets_in(world, "bob", &link, &group).await);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn two_admins_who_answer_at_once_add_the_person_once() {
    story(async |world| {
        let (group, link) = link(world, false, Some(2)).await;
        for name in ["olga", "adam"] {
            world.offline(name).await;
        }
        assert!(!gets_in(world, "eve", &link, &group).await);
        // Neither admin hears of the other's answer.
        world.cut("a", "b");
        for name in ["olga", "adam"] {
            world.online(name).await;
        }
        world.wait(20).await;
        world.restore_links();
        world.all_see("olga adam eve", &group, "olga:owner adam:admin mia:member eve:member").await;
        world.wait(60).await;
        for name in ["olga", "adam"] {
            assert_eq!(links(world, name, &group).await[0].used, 1, "{name}");
        }
    });
}

#[test]
fn an_application_that_one_admin_decides_disappears_for_the_others() {
    story(async |world| {
        let (group, link) = link(world, true, None).await;
        for name in ["bob", "eve"] {
            assert!(!gets_in(world, name, &link, &group).await);
        }
        assert_eq!(
            [applicants(world, "olga", &group).await, applicants(world, "adam", &group).await],
            [2, 2]
        );
        world["adam"].client.admit(&group, &world["bob"].alias().await).await.expect("he has asked");
        world["olga"].client.refuse(&group, &world["eve"].alias().await).await.expect("she has asked");
        world.all_see("olga adam bob", &group, "olga:owner adam:admin mia:member bob:member").await;
        for name in ["olga", "adam"] {
            world.until("nobody waits", async || applicants(world, name, &group).await == 0).await;
        }
    });
}

#[test]
fn a_revocation_by_another_admin_reaches_a_creator_who_was_away() {
    story(async |world| {
        let (group, link) = link(world, false, None).await;
        world.offline("olga").await;
        world["adam"].client.revoke_link(&group, &link).await.expect("he knows the link");
        world.wait(5).await;
        world.offline("adam").await;
        world.pass_days(32).await;
        world.online("olga").await;
        assert!(!gets_in(world, "bob", &link, &group).await);
        world.online("adam").await;
        world.until("the link has ended", async || links(world, "olga", &group).await.is_empty()).await;
    });
}

#[test]
fn a_demoted_admin_admits_nobody_and_the_link_then_needs_approval() {
    story(async |world| {
        let (group, link) = link(world, false, None).await;
        world.change("olga", &group, "member", "adam").await;
        world.wait(5).await;
        world.offline("olga").await;
        assert!(!gets_in(world, "eve", &link, &group).await);
        assert!(links(world, "adam", &group).await.is_empty());
        world.online("olga").await;
        world.until("her request waits", async || applicants(world, "olga", &group).await == 1).await;
        assert_eq!(applicants(world, "adam", &group).await, 0);
    });
}

#[test]
fn a_reappointed_admin_has_only_the_links_that_are_still_valid() {
    story(async |world| {
        let (group, revoked) = link(world, false, None).await;
        let terms = LinkTerms { approve: true, uses: None, days: None };
        let kept = world["olga"].client.create_link(&group, terms).await.expect("she may add people");
        world.until("he has both links", async || links(world, "adam", &group).await.len() == 2).await;
        world.offline("adam").await;
        world.change("olga", &group, "member", "adam").await;
        world["olga"].client.revoke_link(&group, &revoked).await.expect("she knows the link");
        world.wait(5).await;
        world.change("olga", &group, "admin", "adam").await;
        world.wait(15).await;
        world.offline("olga").await;
        world.online("adam").await;
        assert!(!gets_in(world, "eve", &revoked, &group).await);
        let known: Vec<_> = links(world, "adam", &group).await.into_iter().map(|link| link.link).collect();
        assert_eq!(known, [kept.link]);
    });
}

#[test]
fn a_ban_by_one_admin_holds_for_the_others() {
    story(async |world| {
        let (group, link) = link(world, false, None).await;
        world.change("olga", &group, "ban", "eve").await;
        world.offline("olga").await;
        assert!(!gets_in(world, "eve", &link, &group).await);
        assert_eq!(applicants(world, "adam", &group).await, 0);
    });
}

#[test]
#[ignore = "slow: `.ci/run --long stories` runs it"]
fn admins_answer_a_link_after_the_group_has_moved() {
    story(async |world| {
        let (group, before) = link(world, false, None).await;
        world.move_group("adam", &group).await;
        world.all_see("olga adam mia", &group, "olga:owner adam:admin mia:member").await;
        world.wait(30).await;
        world.change("olga", &group, "admin", "mia").await;
        world.wait(15).await;
        world.offline("olga").await;
        assert!(gets_in(world, "bob", &before, &group).await);
        world.offline("adam").await;
        let after = links(world, "mia", &group).await;
        assert!(gets_in(world, "eve", &after[0].link, &group).await);
    });
}
