//! Nodes, servers and networks fail under load. Nothing that was accepted is lost or doubled, and each sender's order holds.
//!
//! `POSTHOUSE_TAKEOVERS=100` is the long form: so many kills of the owner, more rounds of the other failures, and 2,000
//! messages/s. Each test prints its pauses, and a summary of them.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Room, signal, until};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use super::fixture::{Cluster, NODES};
use super::load::{Load, Seen};
use super::signatures::{Published, Rotation};

/// Rounds of the long form for other failures than the death of the owner.
const LONG_ROUNDS: u64 = 10;

pub(super) fn variable(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|value| value.parse().expect("a number"))
}

fn takeovers() -> Option<u64> {
    variable("POSTHOUSE_TAKEOVERS")
}

fn rounds() -> u64 {
    takeovers().map_or(1, |takeovers| takeovers.min(LONG_ROUNDS))
}

fn writers(devices: &[Seen]) -> impl Iterator<Item = &Seen> {
    devices.iter().step_by(2)
}

/// Chooses the moments of failures.
struct Moments(StdRng);

impl Moments {
    /// Waits for any point of the second in which a lease is renewed and the journal is emptied.
    async fn next(&mut self) {
        sleep(Duration::from_micros(self.0.random_range(0..1_000_000))).await;
    }
}

async fn under_load(
    run: impl AsyncFnOnce(&mut Cluster, &mut Load, &mut Moments) -> Result<()>,
) -> Result<()> {
    let seed = variable("POSTHOUSE_SEED").unwrap_or_else(rand::random);
    println!("POSTHOUSE_SEED={seed}");
    Cluster::test(async |cluster| {
        let mut load = Box::pin(Load::start(cluster, if takeovers().is_some() { 2000 } else { 100 })).await?;
        Box::pin(run(cluster, &mut load, &mut Moments(StdRng::seed_from_u64(seed)))).await?;
        load.finish().await
    })
    .await
}

#[tokio::test]
async fn a_node_dies_and_then_all_are_restarted_the_owner_last() -> Result<()> {
    under_load(async |cluster, load, moments| {
        for _ in 0..rounds() {
            let (owner, term) = (cluster.owner().await?, cluster.term().await?);
            let followers = [(owner + 1) % NODES, (owner + 2) % NODES];
            moments.next().await;
            let before = load.mark();
            cluster.nodes[followers[0]].process.kill().await?;
            load.survives("the death of a follower", &before, followers[0]).await?;
            cluster.nodes[followers[0]].start().await?;
            for node in followers.into_iter().chain([owner]) {
                ensure!(cluster.term().await? == term, "a follower has caused a takeover");
                moments.next().await;
                let before = load.mark();
                cluster.nodes[node].process.terminate().await?;
                let failure = if node == owner { "a hand-over" } else { "the stop of a follower" };
                load.survives(failure, &before, node).await?;
                cluster.nodes[node].start().await?;
                cluster.nodes[node].until_ready(true).await?;
            }
            ensure!(cluster.owner().await? != owner);
        }
        Ok(())
    })
    .await
}

/// Makes the owner wait before it stores a decision or a manifest, as long as `gate` has the name of their table.
const GATE: &str = "SET ROLE posthouse; CREATE TABLE gate (name text); \
    CREATE FUNCTION wait_at_gate() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN \
        WHILE EXISTS (SELECT 1 FROM gate WHERE name = TG_TABLE_NAME) LOOP PERFORM pg_sleep(0.002); END LOOP; \
        RETURN new; END $$; \
    CREATE TRIGGER gate BEFORE INSERT ON commits FOR EACH ROW EXECUTE FUNCTION wait_at_gate(); \
    CREATE TRIGGER gate BEFORE INSERT ON key_files FOR EACH ROW EXECUTE FUNCTION wait_at_gate()";

/// Changes the role of a member, and waits for the decision.
async fn change_role(room: &Room, by: &CliUser, member: &CliUser, promotes: bool) -> Result<()> {
    let (verb, role) = if promotes { ("promote", "admin") } else { ("demote", "member") };
    let said = by.ok(&["room", verb, room.id(), member.alias()]).await?;
    // Otherwise the client has kept the change, and repeats it when it runs again.
    if said.iter().any(|line| line["state"] == "done") {
        return Ok(());
    }
    room.await_role(by, member.alias(), role).await
}

/// A key and a group change in each round. The owner is held when it has signed the one, in turns, and has not stored it.
/// The other begins then. The owner dies at once, or at a random point while it continues. Each node has other addresses, so
/// each takeover signs a manifest, too.
#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn the_owner_dies_again_and_again_and_nothing_is_signed_twice() -> Result<()> {
    under_load(async |cluster, load, moments| {
        cluster.network.start("b.localhost").await?;
        let (cluster, database) = (&*cluster, &cluster.servers[0]);
        let alice = CliUser::register(&cluster.network, "alice@a.localhost").await?;
        let bob = CliUser::register(&cluster.network, "bob@b.localhost").await?;
        alice.befriend(&bob).await?;
        let garden = Room::create(&alice, "Garden", &[], &[&bob]).await?;
        garden.await_member(&bob, alice.alias()).await?;
        database.sql(GATE).await?;
        let (mut published, deaths) = (Published::default(), takeovers().unwrap_or(2));
        for round in 0..deaths {
            let owner = cluster.owner().await?;
            let (process, other) = (&cluster.nodes[owner].process, cluster.balance_away_from(owner));
            published.compare_with_relay(cluster, other).await?;
            let (decisions, next_manifest) = (published.decisions(), published.next_manifest(process));
            moments.next().await;
            let (holds_manifest, dies_first) = (round % 2 == 0, round % 3 == 0);
            let table = if holds_manifest { "key_files" } else { "commits" };
            database.sql(&format!("INSERT INTO gate VALUES ('{table}')")).await?;
            let (held, delay) = (CancellationToken::new(), moments.0.random_range(0..100_000));
            let kill = async {
                let text = "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
                until("a signature", async || Ok((database.sql(text).await? == "1").then_some(()))).await?;
                ensure!(next_manifest.exists() == holds_manifest, "something else waits for {table}");
                held.cancel();
                let before = load.mark();
                if dies_first {
                    process.kill().await?;
                }
                tokio::try_join!(database.sql("DELETE FROM gate"), async {
                    sleep(Duration::from_micros(delay)).await;
                    process.kill().await
                })?;
                load.survives("the death of the owner", &before, owner).await
            };
            let rotation = async {
                if !holds_manifest {
                    held.cancelled().await;
                }
                Rotation::attempt(other).await
            };
            let change = async {
                if holds_manifest {
                    held.cancelled().await;
                }
                change_role(&garden, &alice, &bob, round % 2 == 0).await
            };
            let (rotation, (), ()) = tokio::try_join!(Box::pin(rotation), Box::pin(kill), Box::pin(change))?;
            ensure!(
                !(holds_manifest && dies_first && rotation.is_some()),
                "a key was replaced although it could not be stored"
            );
            let (rotation, ()) =
                tokio::try_join!(Rotation::complete(rotation, other), cluster.nodes[owner].start())?;
            published.compare_with_relay(cluster, other).await?;
            published.compare_with_folder(process)?;
            published.check_has(&rotation)?;
            ensure!(published.decisions() > decisions, "the change of round {round} was not decided");
        }
        garden.say(&alice, "still here").await?;
        garden.expect_all(&bob, &["still here"]).await?;
        garden.say(&bob, "so am I").await?;
        garden.expect_all(&alice, &["still here", "so am I"]).await?;
        let peer = cluster.network.relay("b.localhost");
        for contradictions in
            ["posthouse_forks_total", "posthouse_manifest_evidence_total", "posthouse_lane_restores_total"]
        {
            ensure!(peer.metric(contradictions, "").await? == 0.0, "{contradictions}");
        }
        published.compare_with_relay(cluster, &cluster.nodes[cluster.owner().await?].process).await?;
        published.compare_with_peer(peer, deaths).await
    })
    .await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn an_owner_that_stood_still_accepts_nothing_more() -> Result<()> {
    under_load(async |cluster, load, moments| {
        let owner = cluster.owner().await?;
        let process = &cluster.nodes[owner].process;
        let from = process.log_length()?;
        moments.next().await;
        let before = load.mark();
        signal("STOP", process.pid())?;
        let standstill = sleep(Duration::from_secs(takeovers().map_or(0, |_| 15)));
        cluster.until_replaced(owner).await?;
        standstill.await;
        signal("CONT", process.pid())?;
        process.until_logged(from, &["no longer the owner"]).await?;
        load.survives("a standstill of the owner", &before, owner).await?;
        ensure!(process.metric("posthouse_owner", "").await? == 0.0);
        cluster.nodes[owner].until_ready(true).await
    })
    .await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn both_standbys_die_and_later_the_primary() -> Result<()> {
    under_load(async |cluster, load, moments| {
        moments.next().await;
        for standby in &mut cluster.servers[1..] {
            standby.kill().await?;
        }
        let before = load.seen();
        load.until("a word to all senders", |now| writers(now).all(|writer| writer.was_told)).await?;
        let now = load.seen();
        ensure!(
            writers(&before).zip(writers(&now)).all(|(before, now)| now.through <= before.sent),
            "accepted on one machine: {now:?}"
        );
        let said = cluster.nodes[0].process.admin(&["doctor"]).await?;
        ensure!(said.contains("no standby is connected"), "{said}");
        let primary = cluster.servers[0].address();
        for standby in &mut cluster.servers[1..] {
            standby.restart(Some(primary)).await?;
            load.until_flowing().await?;
        }

        for _ in 0..rounds() {
            moments.next().await;
            load.mark();
            let dead = cluster.fail_over().await?;
            let (standby, ()) =
                tokio::try_join!(cluster.servers[0].standby(), load.recovers("the death of the primary"))?;
            cluster.servers[dead] = standby;
            cluster.point_to_servers();
        }
        Ok(())
    })
    .await
}

/// What a cut of the network separates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Cut {
    OwnerFromDatabase,
    OwnerFromNodes,
    OwnerFromAll,
    FollowerFromAll,
}

async fn cut_and_restore(cluster: &Cluster, load: &mut Load, cut: Cut) -> Result<()> {
    let (owner, term) = (cluster.owner().await?, cluster.term().await?);
    let at = if cut == Cut::FollowerFromAll { (owner + 1) % NODES } else { owner };
    let set = |is_cut: bool| {
        cluster.cut_from_database(at, is_cut && cut != Cut::OwnerFromNodes);
        cluster.cut_from_nodes(at, is_cut && cut != Cut::OwnerFromDatabase);
    };
    let (node, other) = (&cluster.nodes[at], &cluster.nodes[(at + 1) % NODES]);
    let from = other.process.log_length()?;
    set(true);
    let before = load.mark();
    if cut == Cut::OwnerFromNodes {
        other.until_ready(false).await?;
        // Until it has given the link up.
        let link = node.link.address().to_string();
        other.process.until_logged(from, &["no connection to the owner", &link, "timed out"]).await?;
    } else {
        if at == owner {
            cluster.until_replaced(owner).await?;
        }
        node.until_ready(false).await?;
        let continues = |(before, now): (&Seen, &Seen)| before.node == at || now.through > before.sent;
        load.until("the senders at the other nodes", |now| writers(&before).zip(writers(now)).all(continues))
            .await?;
        for (before, now) in writers(&before).zip(writers(&load.seen())) {
            let has_stayed = before.node == at && now.lost == before.lost;
            ensure!(!has_stayed || now.through <= before.sent, "accepted behind the cut: {now:?}");
        }
        // The node sends its clients to the others, but only after a long time.
        if takeovers().is_some() {
            load.until_flowing().await?;
        }
    }
    set(false);
    load.survives(&format!("the cut {cut:?}"), &before, at).await?;
    ensure!(at == owner || cluster.term().await? == term, "a follower has caused a takeover");
    for node in &cluster.nodes {
        node.until_ready(true).await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn the_network_is_cut() -> Result<()> {
    under_load(async |cluster, load, moments| {
        for cut in [Cut::FollowerFromAll, Cut::OwnerFromDatabase, Cut::OwnerFromNodes, Cut::OwnerFromAll] {
            moments.next().await;
            cut_and_restore(cluster, load, cut).await.with_context(|| format!("{cut:?}"))?;
        }
        Ok(())
    })
    .await
}
