//! Groups that grow beyond the 200 devices of release 0.3.0, while its clients and relays take part.

use std::path::PathBuf;

use anyhow::{Context as _, Result, ensure};
use posthouse_load::{Crowd, RelayApi};
use posthouse_spec::room::Suite;
use posthouse_tests::{CliUser, Network, Room, signal};
use serde_json::Value;

use super::fixture::{change_room, register_with_words};

const A: &str = "a.localhost";
const B: &str = "b.localhost";

fn released(program: &str) -> Result<PathBuf> {
    let folder = std::env::var_os("POSTHOUSE_RELEASED").context("POSTHOUSE_RELEASED is not set")?;
    Ok(PathBuf::from(folder).join(program))
}

/// Starts both relays, with a directory. The one at `old` is the released one.
async fn start(old: Option<&str>) -> Result<Network> {
    let mut network = Network::new()?;
    for domain in [A, B] {
        let relay = network.add(domain).await?;
        relay.set_variable("POSTHOUSE_DIRECTORY_ENABLED", "true");
        if old == Some(domain) {
            relay.use_program(&released("posthouse-relay")?);
        }
        relay.start().await?;
    }
    Ok(network)
}

async fn upgrade_relay(network: &Network, domain: &str) -> Result<()> {
    network.relay(domain).use_program(&network.programs().relay);
    network.relay(domain).restart().await
}

/// Registers somebody who has the released client.
async fn old_client(network: &Network, alias: &str) -> Result<CliUser> {
    let person = CliUser::with_home(network, alias, alias)?.with_program(released("posthouse")?);
    person.sign_up().await?;
    Ok(person)
}

/// Returns Alice, Otto with the released client, and their group, which is as large as that client allows.
async fn full_group_with_old_client(network: &Network) -> Result<(CliUser, CliUser, Room)> {
    let alice = CliUser::register(network, "alice@a.localhost").await?;
    let otto = old_client(network, "otto@b.localhost").await?;
    alice.befriend(&otto).await?;
    let group = Room::create(&alice, "All", &[], &[&otto]).await?;
    fill(network, &alice, &group).await?;
    Ok((alice, otto, group))
}

fn updated(network: &Network, person: CliUser) -> CliUser {
    person.with_program(network.programs().client.clone())
}

/// Registers generated people, and returns their addresses.
async fn crowd(
    network: &Network,
    at: &str,
    prefix: &str,
    people: usize,
    devices: usize,
) -> Result<Vec<String>> {
    let home = RelayApi::at(&network.relay(at).http_url(), at).await?;
    Ok(Crowd::gather(&[home], prefix, people, devices, Suite::PostQuantum).await?.aliases())
}

/// Adds people, and returns the reasons of those who wait. Nobody may be refused.
async fn add(by: &CliUser, group: &Room, people: &[String]) -> Result<Vec<String>> {
    let mut args = vec!["--timeout", "100", "room", "add", group.id()];
    args.extend(people.iter().map(String::as_str));
    let lines = by.ok(&args).await?;
    let waiting = lines.iter().filter(|line| line["type"] == "change" && line["state"] != "done");
    Ok(waiting.map(|line| line["reason"].as_str().unwrap_or_default().to_owned()).collect())
}

/// Adds 195 devices.
async fn fill(network: &Network, by: &CliUser, group: &Room) -> Result<()> {
    let waiting = add(by, group, &crowd(network, A, "many", 15, 13).await?).await?;
    ensure!(waiting.is_empty(), "{waiting:?}");
    Ok(())
}

fn devices(shown: &Value) -> u64 {
    shown["people"].as_array().into_iter().flatten().filter_map(|member| member["devices"].as_u64()).sum()
}

async fn await_devices(group: &Room, person: &CliUser, count: u64) -> Result<()> {
    group.until(person, &format!("{count} devices"), |shown| devices(shown) == count).await
}

fn ensure_all_wait_for(reasons: &[String], count: usize, whom: &str) -> Result<()> {
    let start = format!("waiting for {whom}");
    ensure!(reasons.len() == count && reasons.iter().all(|why| why.starts_with(&start)), "{reasons:?}");
    Ok(())
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_found_a_group_that_grows_when_its_last_member_has_updated() -> Result<()> {
    let network = &start(Some(A)).await?;
    let (olga, otto) =
        (old_client(network, "olga@a.localhost").await?, old_client(network, "otto@b.localhost").await?);
    olga.befriend(&otto).await?;
    let group = &Room::create(&olga, "All", &[], &[&otto]).await?;
    let lines = olga.ok(&["room", "link", "All"]).await?;
    let link = lines.iter().find_map(|line| line["link"].as_str()).context("no link")?;
    fill(network, &olga, group).await?;
    await_devices(group, &otto, 197).await?;
    let before = group.show(&olga).await?;

    upgrade_relay(network, A).await?;
    let olga = &updated(network, olga);
    let waiting = add(olga, group, &crowd(network, B, "late", 12, 1).await?).await?;
    ensure_all_wait_for(&waiting, 9, "otto@b.localhost to update")?;
    let shown = group.show(olga).await?;
    ensure!(devices(&shown) == 200 && shown["outdated"][0]["alias"] == otto.alias(), "{}", shown["outdated"]);
    group.say(olga, "at the limit").await?;
    group.expect(&otto, &["at the limit"]).await?;

    // Otto has not seen this commit when he starts to renew his leaf, so that his first attempt loses.
    olga.ok(&["room", "policy", "All", "--change", "owner"]).await?;
    let otto = &updated(network, otto);
    otto.ok(&["--timeout", "60", "inbox"]).await?;
    await_devices(group, olga, 209).await?;
    let nora = &CliUser::register(network, "nora@b.localhost").await?;
    nora.ok(&["room", "join", link, "--timeout", "2"]).await?;
    await_devices(group, olga, 210).await?;
    group.await_state(nora, "active").await?;
    group.say(nora, "grown").await?;
    group.expect_all(otto, &["at the limit", "grown"]).await?;
    let after = group.show(olga).await?;
    ensure!(["room", "suite", "hub"].iter().all(|key| before[key] == after[key] && !after[key].is_null()));
    ensure!(after["moves"]["current_room"].is_null() && after["outdated"].is_null());
    Ok(())
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_leave_a_commit_open_and_one_command_after_the_update_lets_the_group_grow()
-> Result<()> {
    let network = &start(None).await?;
    let (alice, otto, group) = full_group_with_old_client(network).await?;
    let (alice, group) = (&alice, &group);
    alice.ok(&["room", "promote", "All", otto.alias()]).await?;
    ensure_all_wait_for(&add(alice, group, &crowd(network, A, "late", 5, 1).await?).await?, 2, otto.alias())?;
    await_devices(group, &otto, 200).await?;

    // The old client makes this commit, and the new client merges it.
    let hub = network.relay(A).pid();
    signal("STOP", hub)?;
    let opened = async {
        otto.run(&["--timeout", "2", "room", "policy", "All", "--add", "member"]).await?;
        group.until(&otto, "an open commit", |shown| shown["changes"][0]["state"] == "deciding").await
    };
    let opened = opened.await;
    signal("CONT", hub)?;
    opened?;
    updated(network, otto).ok(&["--timeout", "60", "inbox"]).await?;
    await_devices(group, alice, 202).await
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_join_a_grown_group_only_after_their_update() -> Result<()> {
    let network = &start(None).await?;
    let alice = &CliUser::register(network, "alice@a.localhost").await?;
    let (bob, words) = register_with_words(network, "bob@b.localhost").await?;
    let laptop = CliUser::with_home(network, bob.alias(), "laptop")?.with_program(released("posthouse")?);
    let recover = ["recover", bob.alias(), "--relay", bob.relay_url(), "--others", "keep"];
    ensure!(laptop.run_with_input(&recover, &words).await?.code == Some(0));
    let pia = old_client(network, "pia@b.localhost").await?;
    alice.befriend(&bob).await?;
    alice.befriend(&pia).await?;

    // They come first, and yet do not keep the others out.
    let many = crowd(network, A, "many", 16, 13).await?;
    let mut args = vec!["--timeout", "100", "room", "create", "All", pia.alias(), bob.alias()];
    args.extend(many.iter().map(String::as_str));
    let lines = alice.ok(&args).await?;
    let created = lines.iter().find(|line| line["type"] == "room-created").context("no group")?;
    let group = &Room::of(created["room"].as_str().context("no id")?, "All");
    let says = |at: usize, state: &str, what: &str| {
        let change = &created["changes"][at];
        change["state"] == state && change["reason"].as_str().is_some_and(|why| why.contains(what))
    };
    ensure!(
        says(0, "waiting", "pia@b.localhost to update") && says(1, "done", "bob@b.localhost runs an older"),
        "{created}"
    );
    await_devices(group, &bob, 210).await?;

    let _online = alice.go_online().await?;
    let (laptop, pia) = (&updated(network, laptop), &updated(network, pia));
    pia.ok(&["inbox"]).await?;
    for device in [laptop, pia] {
        group.await_state(device, "active").await?;
    }
    group.say(pia, "here now").await?;
    group.expect(laptop, &["here now"]).await?;
    await_devices(group, alice, 212).await
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_stay_in_a_group_that_moves_while_they_hold_it() -> Result<()> {
    let network = &start(None).await?;
    let (alice, otto, group) = &full_group_with_old_client(network).await?;
    ensure_all_wait_for(&add(alice, group, &crowd(network, A, "late", 5, 1).await?).await?, 2, otto.alias())?;
    await_devices(group, otto, 200).await?;

    alice.ok(&["--timeout", "100", "room", "move", "All"]).await?;
    let is_held_again = |shown: &Value| {
        let changes = shown["changes"].as_array().map_or(&[][..], Vec::as_slice);
        let is_held = |change: &Value| {
            change["want"] == "add" && change["reason"].as_str().is_some_and(|why| why.contains(otto.alias()))
        };
        !shown["moves"]["current_room"].is_null() && changes.len() == 2 && changes.iter().all(is_held)
    };
    group.until(alice, "the same additions wait", is_held_again).await?;
    group.say(alice, "after the move").await?;
    group.expect(otto, &["after the move"]).await
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_hold_a_team_and_are_asked_to_update_only_once() -> Result<()> {
    let network = &start(None).await?;
    let (alice, otto, group) = &full_group_with_old_client(network).await?;
    let late = crowd(network, A, "late", 1, 4).await?;
    let relay = network.relay(A);
    relay.admin(&["teams", "create", "Sales"]).await?;
    relay.admin(&["teams", "add", "Sales", late[0].trim_end_matches("@a.localhost")]).await?;
    alice.ok(&["room", "teams", "All", "sales"]).await?;
    let waits = |shown: &Value| shown["organisation"]["newcomers"][0]["code"] == "waits-for-update";
    group.until(alice, "the newcomer's reason", waits).await?;

    // The group stays below the limit, so the decision is still open when it is repeated.
    alice.ok(&["room", "teams", "All", "--none"]).await?;
    group.until(alice, "no additions", |shown| shown["pending_changes"] == 0).await?;
    for _ in 0..2 {
        alice.ok(&["room", "grow", "All"]).await?;
    }
    group.say(alice, "last").await?;
    group.until_line(otto, "the last text", |line| line["text"] == "last").await?;
    let texts = group.texts(otto).await?;
    ensure!(texts.len() == 2 && texts[0].contains("Update Posthouse"), "{texts:?}");
    Ok(())
}

async fn a_relay_holds_the_group(old: &str) -> Result<()> {
    let network = &start(Some(old)).await?;
    let alice = &CliUser::register(network, "alice@a.localhost").await?;
    let bob = &CliUser::register(network, "bob@b.localhost").await?;
    alice.befriend(bob).await?;
    let group = &Room::create(alice, "All", &[], &[bob]).await?;
    fill(network, alice, group).await?;
    let waiting = add(alice, group, &crowd(network, A, "late", 12, 1).await?).await?;
    ensure_all_wait_for(
        &waiting,
        9,
        &format!("{old}: it runs an older version, which holds the group at 200 devices"),
    )?;
    // An admin cannot overrule a relay.
    let lines = alice.ok(&["--timeout", "60", "room", "grow", "All"]).await?;
    let result = lines.iter().find(|line| line["type"] == "room-growth").context("no result")?;
    let changes = result["changes"].as_array().context("no changes")?;
    ensure!(changes.len() == 9 && changes.iter().all(|change| change["reason"] == *waiting[0]), "{result}");
    await_devices(group, bob, 200).await?;

    upgrade_relay(network, old).await?;
    await_devices(group, alice, 209).await?;
    group.say(alice, "grown").await?;
    group.expect(bob, &["grown"]).await
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_hold_a_group_as_its_hub() -> Result<()> {
    a_relay_holds_the_group(A).await
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_hold_a_group_as_a_members_relay() -> Result<()> {
    a_relay_holds_the_group(B).await
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_keep_only_their_own_users_out_of_a_growing_group() -> Result<()> {
    let network = &start(Some(B)).await?;
    let alice = &CliUser::register(network, "alice@a.localhost").await?;
    let group = &Room::create(alice, "All", &[], &[]).await?;
    // The older relay answers no batches, so its users are looked up singly.
    let people = [crowd(network, B, "far", 12, 1).await?, crowd(network, A, "many", 16, 13).await?].concat();
    ensure_all_wait_for(&add(alice, group, &people).await?, 12, B)?;
    ensure!(devices(&group.show(alice).await?) == 209);
    Ok(())
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_that_an_admin_overrules_catch_up_after_their_update() -> Result<()> {
    let network = &start(None).await?;
    let alice = &CliUser::register(network, "alice@a.localhost").await?;
    let (bob, words) = register_with_words(network, "bob@b.localhost").await?;
    let (bob, otto) = (&bob, old_client(network, "otto@b.localhost").await?);
    alice.befriend(bob).await?;
    alice.befriend(&otto).await?;
    let group = &Room::create(alice, "All", &[], &[bob, &otto]).await?;
    fill(network, alice, group).await?;
    let late = crowd(network, A, "late", 6, 1).await?;
    ensure!(add(alice, group, &late[..2]).await?.is_empty());
    group.say(alice, "before").await?;
    group.expect(&otto, &["before"]).await?;

    // At exactly 200, a member's new device waits too.
    let laptop = &CliUser::with_home(network, bob.alias(), "laptop")?;
    let recover = ["recover", bob.alias(), "--relay", bob.relay_url(), "--others", "keep"];
    ensure!(laptop.run_with_input(&recover, &words).await?.code == Some(0));
    let names_otto =
        |shown: &Value| shown["changes"][0]["reason"].as_str().is_some_and(|why| why.contains(otto.alias()));
    group.until(bob, "the reason", names_otto).await?;
    ensure!(bob.run(&["room", "grow", "All"]).await?.code != Some(0), "he is no admin");
    ensure_all_wait_for(&add(alice, group, &late[2..]).await?, 4, otto.alias())?;
    let lines = alice.ok(&["--timeout", "60", "room", "grow", "All"]).await?;
    let result = lines.iter().find(|line| line["type"] == "room-growth").context("no result")?;
    let changes = result["changes"].as_array().context("no changes")?;
    ensure!(result["outdated"][0]["alias"] == otto.alias(), "{result}");
    // The laptop is left to Bob's own devices.
    let added = changes.iter().filter(|change| change["want"] == "add" && change["state"] == "done");
    ensure!(added.count() == 4, "{result}");
    await_devices(group, bob, 205).await?;
    group.until_line(bob, "the notice", |line| line["notice"]["notice"] == "growth-allowed").await?;
    group.say(bob, "meanwhile").await?;
    change_room(alice, &["remove", "All", &late[0]]).await?;
    group.say(alice, "an epoch later").await?;

    group.await_state(&otto, "broken").await?;
    let texts = group.texts(&otto).await?;
    ensure!(texts.len() == 2 && texts[1].contains("Update Posthouse"), "{texts:?}");
    otto.send(alice, "this chat works").await?;
    alice
        .listen_until("his text", async || {
            Ok(alice.history(&otto, "in").await?.iter().any(|it| it == "this chat works"))
        })
        .await?;
    otto.ok(&["--timeout", "3", "send", group.id(), "written too early"]).await?;

    // No author is online to send anything again.
    let otto = &updated(network, otto);
    group
        .expect_of_each(otto, &[(bob, &["meanwhile"]), (alice, &["before", &texts[1], "an epoch later"])])
        .await?;
    group.say(otto, "back").await?;
    group
        .expect_of_each(
            bob,
            &[(otto, &["written too early", "back"]), (alice, &["before", "an epoch later"])],
        )
        .await?;
    await_devices(group, otto, 204).await
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_leave_the_additions_of_a_team_to_the_admins() -> Result<()> {
    let network = &start(Some(B)).await?;
    let mut people = Vec::new();
    for alias in
        ["olga@a.localhost", "mia@a.localhost", "bob@b.localhost", "nina@a.localhost", "noah@a.localhost"]
    {
        people.push(CliUser::register(network, alias).await?);
    }
    let (olga, mia, bob, nina, noah) = (&people[0], &people[1], &people[2], &people[3], &people[4]);
    let otto = old_client(network, "otto@a.localhost").await?;
    olga.befriend(bob).await?;
    let relay = network.relay(A);
    relay.admin(&["teams", "create", "Sales"]).await?;
    relay.admin(&["teams", "add", "Sales", "olga", "mia", "otto"]).await?;
    let group = &Room::create(olga, "Deals", &[], &[bob]).await?;
    olga.ok(&["room", "teams", "Deals", "sales"]).await?;
    await_devices(group, olga, 4).await?;
    await_devices(group, &otto, 4).await?;
    let waits_for = async |person: &CliUser| -> Result<Value> {
        Ok(person
            .ok(&["teams"])
            .await?
            .iter()
            .map(|line| line["awaited"][0]["code"].clone())
            .next_back()
            .unwrap_or_default())
    };
    relay.admin(&["teams", "add", "Sales", "nina"]).await?;
    ensure!(waits_for(nina).await? == "waits-for-admin");
    await_devices(group, olga, 5).await?;
    group.say(olga, "with a grant").await?;
    group.expect(&otto, &["with a grant"]).await?;

    // Now only the relay is in the way.
    let otto = &updated(network, otto);
    let epoch = group.show(otto).await?["epoch"].as_u64();
    let _online = (mia.go_online().await?, otto.go_online().await?);
    group.until(otto, "the renewal", |shown| shown["epoch"].as_u64() > epoch).await?;
    relay.admin(&["teams", "add", "Sales", "noah"]).await?;
    let names_relay = |shown: &Value| {
        let problem = shown["organisation"]["newcomers"][0]["problem"].as_str();
        problem.is_some_and(|why| why.contains("b.localhost runs an older version"))
    };
    group.until(mia, "the refusal", names_relay).await?;
    ensure!(waits_for(noah).await? == "waits-for-admin");
    upgrade_relay(network, B).await?;
    await_devices(group, mia, 6).await
}
