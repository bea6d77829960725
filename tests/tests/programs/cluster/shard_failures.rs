//! Nodes and database servers are killed and frozen while people at four shards chat and commit, behind HAProxy.
//!
//! `POSTHOUSE_FAULTS=200` is the long form. `POSTHOUSE_SEED` repeats the faults of a run.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use posthouse_relay::store::SHARD_PATIENCE;
use posthouse_tests::{CliUser, Haproxy, signal, until};
use rand::rngs::StdRng;
use rand::seq::SliceRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use tokio::time::sleep;

use super::failures::variable;
use super::fixture::{Cluster, DOMAIN, NODES};
use super::group_chat::GroupChat;
use super::load::Load;

/// The shards of each writer and its reader. Whichever server fails, some pair must not depend on it.
const PAIRS: [[u8; 2]; NODES] = [[1, 2], [2, 4], [3, 1]];
const VICTIMS: [Victim; 4] = [Victim::Holder, Victim::Owner, Victim::ServerOfShard, Victim::ServerOfOwner];
/// Maximum length of a brief fault, milliseconds. Some end just when a lease does.
const BRIEF_MS: u64 = 6000;

#[derive(Debug, Clone, Copy)]
enum Victim {
    /// The node that holds a shard.
    Holder,
    Owner,
    ServerOfShard,
    ServerOfOwner,
}

#[derive(Debug, Clone, Copy)]
struct Fault {
    victim: Victim,
    shard: usize,
    /// Otherwise the victim is killed.
    freezes: bool,
    /// Without it, the fault lasts until the relay has reacted.
    length: Option<Duration>,
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn kills_and_freezes_lose_double_and_garble_nothing() -> Result<()> {
    let seed = variable("POSTHOUSE_SEED").unwrap_or_else(rand::random);
    println!("POSTHOUSE_SEED={seed}");
    let mut rng = StdRng::seed_from_u64(seed);
    Cluster::test_with_shards(4, 3, async |cluster| {
        let nodes: Vec<_> = cluster.nodes.iter().map(|node| node.process.client_proxy().address()).collect();
        let Some(balancer) = Haproxy::start(cluster.network.folder(), &nodes)? else { return Ok(()) };
        cluster.network.relay(DOMAIN).client_proxy().set_target(Some(balancer.address()));
        cluster.network.start("b.localhost").await?;
        let foreign = CliUser::register(&cluster.network, "foreigner@b.localhost").await?;
        let mut chat = Box::pin(GroupChat::start(cluster, foreign)).await?;
        let mut load = Box::pin(Load::start_between(cluster, 50, PAIRS)).await?;
        let mut victims = VICTIMS;
        for round in 0..variable("POSTHOUSE_FAULTS").map_or(Ok(VICTIMS.len()), usize::try_from)? {
            if round % VICTIMS.len() == 0 {
                victims.shuffle(&mut rng);
            }
            let length = match rng.random_range(0..10) {
                _ if round < VICTIMS.len() => None,
                0..4 => None,
                4..9 => Some(Duration::from_millis(rng.random_range(0..BRIEF_MS))),
                _ => Some(SHARD_PATIENCE + Duration::from_millis(rng.random_range(0..BRIEF_MS))),
            };
            let fault = Fault {
                victim: victims[round % VICTIMS.len()],
                shard: rng.random_range(1..cluster.places.len()),
                freezes: rng.random(),
                length,
            };
            println!("fault {}: {fault:?}", round + 1);
            // Any point between two renewals of a lease.
            sleep(Duration::from_micros(rng.random_range(0..1_000_000))).await;
            let survive = Box::pin(async {
                fault.inflict(cluster, &mut load).await?;
                let name =
                    format!("the {} of {:?}", if fault.freezes { "freeze" } else { "death" }, fault.victim);
                tokio::try_join!(load.recovers(&name), chat.until_flowing())
            });
            survive.await.with_context(|| format!("{fault:?}"))?;
        }
        tokio::try_join!(load.finish(), chat.finish())?;
        let peer = cluster.network.relay("b.localhost");
        for contradictions in ["posthouse_forks_total", "posthouse_lane_restores_total"] {
            ensure!(peer.metric(contradictions, "").await? == 0.0, "{contradictions}");
        }
        Ok(())
    })
    .await
}

impl Fault {
    /// Breaks something, and mends it.
    async fn inflict(self, cluster: &mut Cluster, load: &mut Load) -> Result<()> {
        let holders = cluster.until_holders("a node for each part", |_| true).await?;
        load.mark();
        match self.victim {
            Victim::Holder => self.at_node(cluster, holders[self.shard]).await,
            Victim::Owner => self.at_node(cluster, holders[0]).await,
            Victim::ServerOfShard => self.at_server(cluster, load, 1 + self.shard % 2).await,
            Victim::ServerOfOwner => self.at_server(cluster, load, 0).await,
        }
    }

    async fn at_node(self, cluster: &Cluster, at: usize) -> Result<()> {
        let node = &cluster.nodes[at];
        match self.freezes {
            true => signal("STOP", node.process.pid())?,
            false => node.process.kill().await?,
        }
        match self.length {
            Some(length) => sleep(length).await,
            None => drop(cluster.until_holders("a takeover", |holders| !holders.contains(&at)).await?),
        }
        if self.freezes { signal("CONT", node.process.pid()) } else { node.start().await }
    }

    async fn at_server(self, cluster: &mut Cluster, load: &mut Load, at: usize) -> Result<()> {
        let lengths =
            cluster.nodes.iter().map(|node| node.process.log_length()).collect::<Result<Vec<_>>>()?;
        match self.freezes {
            true => cluster.servers[at].freeze().await?,
            false => cluster.servers[at].kill().await?,
        }
        if let Some(length) = self.length {
            sleep(length).await;
        } else {
            until("the loss of a lease", async || {
                let mut nodes = cluster.nodes.iter().zip(&lengths);
                let has_lost = nodes.any(|(node, from)| {
                    node.process.has_logged(*from, &["cannot take over"]).unwrap_or(false)
                });
                Ok(has_lost.then_some(()))
            })
            .await?;
            if at != 0 {
                until_others_go_on(cluster, load, at).await?;
            }
        }
        if self.freezes {
            cluster.servers[at].thaw();
        } else {
            cluster.servers[at].check_statements()?;
            cluster.servers[at].restart(None).await?;
            cluster.point_to_servers();
        }
        Ok(())
    }
}

/// Waits for new messages between the shards that are not on a server.
async fn until_others_go_on(cluster: &Cluster, load: &mut Load, server: usize) -> Result<()> {
    let is_healthy =
        |pair: &usize| PAIRS[*pair].iter().all(|shard| cluster.places[usize::from(*shard)].server != server);
    let (healthy, before): (Vec<_>, _) = ((0..PAIRS.len()).filter(is_healthy).collect(), load.seen());
    ensure!(!healthy.is_empty(), "all pairs depend on server {server}");
    load.until("messages between healthy shards", |now| {
        healthy.iter().all(|pair| now[2 * pair + 1].through > before[2 * pair].sent)
    })
    .await
}
