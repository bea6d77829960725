//! The nodes and PostgreSQL servers of one configuration, and the CPU time of each.

use std::fs;
use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use futures::future::try_join_all;
use posthouse_tests::postgres::PostgresServer;
use posthouse_tests::until;

use crate::cluster::Cluster;
use crate::machine;
use crate::relay::{Network, RelayProcess, Setup};

/// One relay with its servers.
pub(super) struct Fleet {
    // Before the servers, so that no node sees them end.
    network: Network,
    /// The first is the owner's. Each other one has a shard.
    servers: Vec<PostgresServer>,
    /// Index of the owner among the nodes.
    owner: usize,
}

/// The CPU seconds at one moment.
pub(super) struct Sample {
    pub(super) at: Instant,
    /// Those of the nodes, then of the servers, then of the generator.
    seconds: Vec<f64>,
}

/// The cores that were used between two samples.
pub(super) struct Cores {
    /// The owner is the first.
    pub(super) nodes: Vec<f64>,
    /// The owner's is the first.
    pub(super) databases: Vec<f64>,
    pub(super) generator: f64,
}

impl Fleet {
    /// Starts a server for the owner and for each of `shards`, which is 0 for a store that is not split, and then the nodes.
    pub(super) async fn start(setup: &Setup, nodes: u32, shards: u32, sockets: u32) -> Result<Self> {
        let started = try_join_all((0..=shards).map(|_| Box::pin(PostgresServer::start()))).await?;
        let servers: Option<Vec<PostgresServer>> = started.into_iter().collect();
        let servers = servers.context("PostgreSQL is not installed")?;
        let urls: Vec<String> = servers.iter().map(PostgresServer::url).collect();
        let setup = Setup { cluster: Some(Cluster { url: urls[0].clone(), nodes }), ..setup.clone() };
        let network = Box::pin(Network::start_with_shards(&urls[1..], &setup, sockets)).await?;
        let mut fleet = Self { network, servers, owner: 0 };
        fleet.owner = fleet.find_owner().await.with_context(|| fleet.logs())?;
        Ok(fleet)
    }

    /// Waits until each shard is at a node of its own, and checks that the owner is still the same.
    pub(super) async fn settle(&self) -> Result<()> {
        ensure!(self.find_owner().await? == self.owner, "another node has become the owner");
        Ok(())
    }

    /// Returns the nodes to which devices connect: all but the owner, unless it is alone.
    pub(super) fn serving(&self) -> Vec<&RelayProcess> {
        let mut nodes = self.nodes();
        if nodes.len() > 1 {
            nodes.remove(0);
        }
        nodes
    }

    /// Returns the ids of the processes of each node, and then of each server.
    pub(super) fn families(&self) -> Result<Vec<Vec<u32>>> {
        let mut firsts: Vec<u32> = self.nodes().into_iter().map(RelayProcess::pid).collect::<Result<_>>()?;
        for server in &self.servers {
            let lock = fs::read_to_string(server.folder().join("data/postmaster.pid"))?;
            firsts.push(lock.lines().next().unwrap_or_default().parse().context("reading a server's id")?);
        }
        Ok(machine::families(&firsts))
    }

    pub(super) fn sample(&self) -> Result<Sample> {
        let of_family = |family: &Vec<u32>| {
            let running: f64 = family.iter().filter_map(|pid| machine::cpu_seconds(*pid).ok()).sum();
            running + machine::ended_children_seconds(family[0])
        };
        let mut seconds: Vec<f64> = self.families()?.iter().map(of_family).collect();
        seconds.push(machine::cpu_seconds(std::process::id())?);
        Ok(Sample { at: Instant::now(), seconds })
    }

    pub(super) fn cores(&self, first: &Sample, last: &Sample) -> Cores {
        let time = (last.at - first.at).as_secs_f64();
        let mut nodes: Vec<f64> =
            last.seconds.iter().zip(&first.seconds).map(|(last, first)| (last - first) / time).collect();
        let generator = nodes.pop().unwrap_or_default();
        let databases = nodes.split_off(nodes.len() - self.servers.len());
        Cores { nodes, databases, generator }
    }

    /// Returns the numbers of jobs and of transactions in the stores with mailboxes.
    pub(super) async fn batches(&self) -> Result<[f64; 2]> {
        const NAMES: [&str; 2] = ["posthouse_store_batch_items_sum", "posthouse_store_batch_items_count"];
        let nodes = if self.servers.len() > 1 { self.serving() } else { self.nodes() };
        let counts = try_join_all(nodes.into_iter().map(|node| node.metrics(NAMES))).await?;
        Ok([0, 1].map(|index| counts.iter().map(|count| count[index]).sum::<f64>()))
    }

    /// Returns the resident memory of the largest node, in KiB.
    pub(super) fn largest_kib(&self) -> Result<u64> {
        self.network.all_nodes().try_fold(0_u64, |most, node| anyhow::Ok(most.max(node.resident_kib()?)))
    }

    /// Returns the time for a flush in the folder of a server, in milliseconds.
    pub(super) async fn sync_ms(&self) -> Result<f64> {
        machine::sync_ms(self.servers[0].folder()).await
    }

    /// Returns the last lines of each node's log.
    pub(super) fn logs(&self) -> String {
        /// Number of lines of one node.
        const LINES: usize = 5;
        let mut all = vec!["the logs of the nodes end:".to_owned()];
        for (index, node) in self.nodes().into_iter().enumerate() {
            let log = node.log();
            let earlier = log.lines().count().saturating_sub(LINES);
            all.extend(log.lines().skip(earlier).map(|line| format!("node {index}: {line}")));
        }
        all.join("\n")
    }

    /// Returns the nodes, with the owner first.
    fn nodes(&self) -> Vec<&RelayProcess> {
        let mut nodes: Vec<&RelayProcess> = self.network.all_nodes().collect();
        nodes.swap(0, self.owner);
        nodes
    }

    async fn find_owner(&self) -> Result<usize> {
        const NAMES: [&str; 2] = ["posthouse_owner", "posthouse_shard_held"];
        until("spreading the shards over the nodes", async || {
            let held = try_join_all(self.network.all_nodes().map(|node| node.metrics(NAMES))).await?;
            let is_spread =
                self.servers.len() == 1 || held.iter().all(|[owner, shards]| owner + shards == 1.0);
            Ok(held.iter().position(|[owner, _]| *owner == 1.0).filter(|_| is_spread))
        })
        .await
    }
}

impl Cores {
    /// Returns the name and the cores of the busiest node or database.
    pub(super) fn busiest(&self) -> (&'static str, f64) {
        let all = [
            ("the owner", self.nodes[0]),
            ("the owner's database", self.databases[0]),
            ("another node", highest(&self.nodes[1..])),
            ("a shard's database", highest(&self.databases[1..])),
        ];
        all.into_iter().fold(all[0], |most, next| if next.1 > most.1 { next } else { most })
    }

    /// Returns the cores of all nodes and databases together.
    pub(super) fn total(&self) -> f64 {
        self.nodes.iter().chain(&self.databases).sum()
    }

    /// Returns the figures by the beginnings of their names.
    pub(super) fn named(&self) -> [(&'static str, f64); 5] {
        [
            ("node", highest(&self.nodes)),
            ("database", highest(&self.databases)),
            ("owner", self.nodes[0]),
            ("owner_database", self.databases[0]),
            ("total", self.total()),
        ]
    }
}

fn highest(cores: &[f64]) -> f64 {
    cores.iter().copied().fold(0.0, f64::max)
}
