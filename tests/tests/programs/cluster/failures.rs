//! Nodes, servers and networks fail under load. Nothing that was accepted is lost or doubled, and each sender's order holds.
//!
//! `POSTHOUSE_TAKEOVERS=100` is the long form: so many kills of the owner, and 2,000 messages/s. The pauses are printed.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Result, ensure};
use posthouse_tests::{CliUser, RelayProcess, Room, signal, until};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use tokio::time::sleep;

use super::fixture::{Cluster, NODES};
use super::load::Load;

fn variable(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|value| value.parse().expect("a number"))
}

fn takeovers() -> Option<u64> {
    variable("POSTHOUSE_TAKEOVERS")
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
async fn a_node_dies_and_then_all_are_restarted_one_by_one() -> Result<()> {
    under_load(async |cluster, load, moments| {
        let other = (cluster.owner().await? + 1) % NODES;
        moments.next().await;
        let before = load.mark();
        cluster.nodes[other].process.kill().await?;
        println!("pause after the death of a node: {:?}", load.survives(&before, other).await?);
        cluster.nodes[other].start().await?;
        for _ in 0..takeovers().map_or(NODES as u64, |_| 10) {
            let owner = cluster.owner().await?;
            moments.next().await;
            let before = load.mark();
            cluster.nodes[owner].process.terminate().await?;
            println!("pause of a hand-over: {:?}", load.survives(&before, owner).await?);
            cluster.nodes[owner].start().await?;
        }
        Ok(())
    })
    .await
}

/// Fetches a node's chain of manifests, and compares it with what nodes have published before.
async fn compare_manifests(node: &RelayProcess, published: &mut BTreeMap<usize, bytes::Bytes>) -> Result<()> {
    let web = reqwest::Client::new();
    for seq in 1.. {
        let answer =
            web.get(format!("{}/.well-known/posthouse/manifests/{seq}", node.direct_url())).send().await?;
        if answer.status() == 404 {
            ensure!(seq > published.len().max(1), "manifest {seq} is gone");
            break;
        }
        let manifest = answer.error_for_status()?.bytes().await?;
        ensure!(
            *published.entry(seq).or_insert(manifest.clone()) == manifest,
            "two manifests of position {seq}"
        );
    }
    Ok(())
}

/// Each node has other addresses, so each takeover signs a manifest. A key and a group change while the owner dies.
#[tokio::test]
async fn the_owner_dies_again_and_again_and_nothing_is_signed_twice() -> Result<()> {
    under_load(async |cluster, load, moments| {
        cluster.network.start("b.localhost").await?;
        let alice = CliUser::register(&cluster.network, "alice@a.localhost").await?;
        let bob = CliUser::register(&cluster.network, "bob@b.localhost").await?;
        alice.befriend(&bob).await?;
        let garden = Room::create(&alice, "Garden", &[], &[&bob]).await?;
        garden.await_member(&bob, alice.alias()).await?;
        let mut published = BTreeMap::new();
        for round in 0..takeovers().unwrap_or(3) {
            let owner = cluster.owner().await?;
            let (other, before) = (cluster.balance_away_from(owner), load.mark());
            let kill = async {
                moments.next().await;
                cluster.nodes[owner].process.kill().await
            };
            // Both may fail. The client repeats its change by itself.
            let change =
                ["room", if round % 2 == 0 { "promote" } else { "demote" }, garden.id(), bob.alias()];
            tokio::try_join!(kill, other.admin_output(&["keys", "rotate", "root"]), alice.run(&change))?;
            println!("pause after the death of the owner: {:?}", load.survives(&before, owner).await?);
            cluster.nodes[owner].start().await?;
            compare_manifests(other, &mut published).await?;
        }
        garden.say(&alice, "still here").await?;
        garden.expect_all(&bob, &["still here"]).await?;
        garden.say(&bob, "so am I").await?;
        garden.expect_all(&alice, &["still here", "so am I"]).await?;
        for contradictions in
            ["posthouse_forks_total", "posthouse_manifest_evidence_total", "posthouse_lane_restores_total"]
        {
            ensure!(
                cluster.network.relay("b.localhost").metric(contradictions, "").await? == 0.0,
                "{contradictions}"
            );
        }
        println!(
            "{} manifests, {} epochs",
            published.len(),
            cluster.servers[0].sql("SELECT max(epoch) FROM rooms").await?
        );
        Ok(())
    })
    .await
}

#[tokio::test]
async fn an_owner_that_stood_still_accepts_nothing_more() -> Result<()> {
    under_load(async |cluster, load, moments| {
        let owner = cluster.owner().await?;
        let (process, before) = (&cluster.nodes[owner].process, load.mark());
        let from = process.log_length()?;
        moments.next().await;
        signal("STOP", process.pid())?;
        let standstill = sleep(Duration::from_secs(takeovers().map_or(0, |_| 15)));
        cluster.until_replaced(owner).await?;
        standstill.await;
        signal("CONT", process.pid())?;
        process.until_logged(from, &["no longer the owner"]).await?;
        load.survives(&before, owner).await?;
        ensure!(process.metric("posthouse_owner", "").await? == 0.0);
        cluster.nodes[owner].until_ready(true).await
    })
    .await
}

#[tokio::test]
async fn both_standbys_die_and_later_the_primary() -> Result<()> {
    under_load(async |cluster, load, moments| {
        moments.next().await;
        for standby in &mut cluster.servers[1..] {
            standby.kill().await?;
        }
        let before = load.seen();
        load.until("a word to the senders", |now| {
            now.iter().step_by(2).all(|writer| writer.was_told || writer.lost > 0)
        })
        .await?;
        let now = load.seen();
        ensure!(now.iter().any(|seen| seen.was_told), "{now:?}");
        ensure!(
            before.iter().zip(&now).step_by(2).all(|(before, now)| now.through <= before.sent),
            "accepted on one machine: {now:?}"
        );
        let said = cluster.nodes[0].process.admin(&["doctor"]).await?;
        ensure!(said.contains("no standby is connected"), "{said}");
        let primary = cluster.servers[0].address();
        for standby in &mut cluster.servers[1..] {
            standby.restart(Some(primary)).await?;
            load.until_flowing().await?;
        }

        moments.next().await;
        cluster.servers[0].kill().await?;
        // As a fail-over tool does it: the standby that has more is promoted, and the other one follows it.
        let mut positions = Vec::new();
        for standby in &cluster.servers[1..] {
            let text = "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0' \
                        WHERE NOT EXISTS (SELECT 1 FROM pg_stat_wal_receiver)";
            positions.push(
                until("the end of replication", async || Ok(standby.sql(text).await?.parse::<u64>().ok()))
                    .await?,
            );
        }
        let (ahead, behind) = if positions[0] >= positions[1] { (1, 2) } else { (2, 1) };
        cluster.servers.swap(0, ahead);
        cluster.servers[0].sql("SELECT pg_promote()").await?;
        let primary = cluster.servers[0].address();
        cluster.servers[behind].restart(Some(primary)).await?;
        cluster.point_to_servers();
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_network_is_cut() -> Result<()> {
    under_load(async |cluster, load, moments| {
        for (from_database, from_nodes) in [(true, false), (false, true), (true, true)] {
            let owner = cluster.owner().await?;
            let node = &cluster.nodes[owner];
            let cut = |is_cut: bool| {
                node.databases.iter().for_each(|proxy| proxy.stall(is_cut && from_database));
                node.link.stall(is_cut && from_nodes);
            };
            moments.next().await;
            let before = load.mark();
            cut(true);
            if from_database {
                cluster.until_replaced(owner).await?;
                node.until_ready(false).await?;
            } else {
                cluster.nodes[(owner + 1) % NODES].until_ready(false).await?;
                // Until it has given the link up.
                let other = &cluster.nodes[(owner + 1) % NODES].process;
                other
                    .until_logged(
                        0,
                        &["no connection to the owner", &node.link.address().to_string(), "timed out"],
                    )
                    .await?;
            }
            // A node that is cut off from all sends its clients to the others.
            if from_database && from_nodes {
                load.until_flowing().await?;
            }
            cut(false);
            load.survives(&before, owner).await?;
            node.until_ready(true).await?;
        }
        Ok(())
    })
    .await
}
