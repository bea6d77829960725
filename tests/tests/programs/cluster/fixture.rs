//! Three nodes of `a.localhost`, database servers, and a bucket. All connections pass proxies.
//!
//! Without shards, the servers are a primary and two standbys. With shards, each is a primary.

use anyhow::{Context as _, Result, ensure};
use futures::future::try_join_all;
use posthouse_relay::store::{Layout, Part};
use posthouse_tests::postgres::{self, PostgresServer};
use posthouse_tests::{Network, Proxy, RelayProcess, tail, until};

use super::link::{Link, Stall};
use super::parts::Place;
use crate::api::device::TestDevice;
use crate::files::s3_server::S3Server;

pub(super) const DOMAIN: &str = "a.localhost";
pub(super) const NODES: usize = 3;

pub(super) struct Node {
    pub(super) process: RelayProcess,
    /// The way of the other nodes to this one.
    pub(super) link: Link,
    /// Its ways to the servers of the database.
    pub(super) databases: Vec<Proxy>,
}

pub(super) struct Cluster {
    pub(super) nodes: Vec<Node>,
    /// The one with the owner's part comes first.
    pub(super) servers: Vec<PostgresServer>,
    /// Where each part of the store is, by its number. Empty without shards.
    pub(super) places: Vec<Place>,
    shards: u8,
    /// Its relay `a.localhost` is never started: the proxy of that is the load balancer.
    pub(super) network: Network,
    _bucket: S3Server,
}

impl Node {
    pub(super) async fn start(&self) -> Result<()> {
        let from = self.process.log_length().unwrap_or(0);
        let address = until("the port for other nodes", async || {
            let log = std::fs::read_to_string(self.process.log()).unwrap_or_default();
            let line = log[from..]
                .split_once("listening for other nodes address=")
                .and_then(|(_, rest)| rest.split_once('\n'));
            Ok(line.map(|(address, _)| self.link.set_target(address.parse().ok())))
        });
        tokio::try_join!(self.process.start(), address).map(drop)
    }

    /// Waits until the health check of the node says this.
    pub(super) async fn until_ready(&self, is_ready: bool) -> Result<()> {
        let (url, web) = (format!("{}/readyz", self.process.direct_url()), reqwest::Client::new());
        until("a change of /readyz", async || {
            Ok((web.get(&url).send().await?.status().is_success() == is_ready).then_some(()))
        })
        .await
    }
}

impl Cluster {
    /// Runs a test with a new cluster, unless PostgreSQL is missing. A failure shows the logs.
    pub(super) async fn test(run: impl AsyncFnOnce(&mut Self) -> Result<()>) -> Result<()> {
        let Some(primary) = PostgresServer::start().await? else { return Ok(()) };
        let (one, two) = (primary.standby().await?, primary.standby().await?);
        let servers = vec![primary, one, two];
        try_join_all(servers.iter().map(PostgresServer::make_synchronous)).await?;
        Self::run(servers, 0, run).await
    }

    /// Like [`Cluster::test`], with shards on a number of servers.
    pub(super) async fn test_with_shards(
        shards: u8,
        servers: usize,
        run: impl AsyncFnOnce(&mut Self) -> Result<()>,
    ) -> Result<()> {
        let started = try_join_all((0..servers).map(|_| PostgresServer::start())).await?;
        let Some(servers) = started.into_iter().collect() else { return Ok(()) };
        Self::run(servers, shards, run).await
    }

    async fn run(
        servers: Vec<PostgresServer>,
        shards: u8,
        run: impl AsyncFnOnce(&mut Self) -> Result<()>,
    ) -> Result<()> {
        let mut cluster = Box::pin(Self::start(servers, shards)).await?;
        let result = match Box::pin(run(&mut cluster)).await {
            Ok(()) => cluster.check().await,
            failure => failure,
        };
        result.with_context(|| {
            let logs = cluster
                .nodes
                .iter()
                .map(|node| format!("node {}:\n{}", node.link.address(), tail(&node.process.log())));
            logs.chain([cluster.servers[0].log()]).collect::<Vec<_>>().join("\n")
        })
    }

    /// Checks what must hold after every test.
    async fn check(&self) -> Result<()> {
        self.servers.iter().try_for_each(PostgresServer::check_statements)?;
        for node in &self.nodes {
            ensure!(
                !node.process.has_logged(0, &["do not fit together"])?,
                "a part was taken for an older copy"
            );
        }
        self.check_writers().await
    }

    async fn start(servers: Vec<PostgresServer>, shards: u8) -> Result<Self> {
        let (mut network, mut nodes) = (Network::new()?, Vec::new());
        let bucket = S3Server::start("chat", "key-id", "secret-key").await?;
        network.add(DOMAIN).await?;
        for number in 0..NODES {
            let (process, link) = (network.node(DOMAIN, number).await?, Link::new().await?);
            let databases = try_join_all(servers.iter().map(|_| Proxy::tcp())).await?;
            let addresses: Vec<_> = databases.iter().map(Proxy::address).collect();
            let (own, others) = addresses.split_at(if shards == 0 { addresses.len() } else { 1 });
            process.use_postgres(&postgres::url(own))?;
            if !others.is_empty() {
                let named = others
                    .iter()
                    .zip(1..)
                    .map(|(address, at)| (format!("server{at}"), postgres::url(&[*address])));
                process.use_shard_servers(&named.collect::<Vec<_>>())?;
            }
            process.set_variable("POSTHOUSE_HTTP_TRUSTED_PROXIES", "127.0.0.1");
            process.set_variable("POSTHOUSE_CLUSTER_LISTEN", "127.0.0.1:0");
            process.set_variable("POSTHOUSE_CLUSTER_ANNOUNCE", &link.address().to_string());
            process.set_variable("POSTHOUSE_MEDIA_STORE", "s3://chat/files");
            process.set_variable("POSTHOUSE_MEDIA_ENDPOINT", &bucket.url());
            process.set_variable("AWS_ACCESS_KEY_ID", "key-id");
            process.set_variable("AWS_SECRET_ACCESS_KEY", "secret-key");
            nodes.push(Node { process, link, databases });
        }
        let mut cluster = Self { nodes, servers, places: Vec::new(), shards, network, _bucket: bucket };
        cluster.point_to_servers();
        if shards > 0 {
            cluster.nodes[0].process.split(shards).await?;
            cluster.places = cluster.read_places().await?;
            cluster.watch_writers().await?;
        }
        try_join_all(cluster.nodes.iter().map(Node::start)).await?;
        cluster.balance_away_from(cluster.owner().await?);
        Ok(cluster)
    }

    /// Returns the layout of a part of the store.
    pub(super) fn layout(&self, part: u8) -> Layout {
        Layout { part: Part(part), shards: self.shards }
    }

    /// Registers a device at a node, for an account in a part of the store.
    pub(super) async fn register(&self, node: usize, name: &str, part: u8) -> Result<TestDevice> {
        TestDevice::register_in(&self.nodes[node].process, name, self.layout(part)).await
    }

    /// Tells the proxies where the servers are now. Each node has a primary and its standbys in another order.
    pub(super) fn point_to_servers(&self) {
        for (number, node) in self.nodes.iter().enumerate() {
            let first = if self.shards == 0 { number } else { 0 };
            for (proxy, server) in node.databases.iter().zip(self.servers.iter().cycle().skip(first)) {
                proxy.set_target(Some(server.address()));
            }
        }
    }

    /// Lets the public URL lead to the node after this one. Returns that node.
    pub(super) fn balance_away_from(&self, node: usize) -> &RelayProcess {
        let next = &self.nodes[(node + 1) % NODES].process;
        self.network.relay(DOMAIN).client_proxy().set_target(Some(next.client_proxy().address()));
        next
    }

    /// Holds back all data between a node and the database, or lets it pass again.
    pub(super) fn cut_from_database(&self, node: usize, is_cut: bool) {
        self.nodes[node].databases.iter().for_each(|proxy| proxy.stall(is_cut));
    }

    /// Holds back all data between a node and the others, whichever has opened the connection, or lets it pass again.
    pub(super) fn cut_from_nodes(&self, node: usize, is_cut: bool) {
        let outbound = Stall::Process(self.nodes[node].process.pid());
        for (at, Node { link, .. }) in self.nodes.iter().enumerate() {
            link.stall(match (is_cut, at == node) {
                (false, _) => Stall::Nobody,
                (true, true) => Stall::Everybody,
                (true, false) => outbound,
            });
        }
    }

    /// Kills the primary, and replaces it as a fail-over tool does: the standby that has more is promoted, and the other
    /// one follows it. Returns the index of the dead server.
    pub(super) async fn fail_over(&mut self) -> Result<usize> {
        self.servers[0].kill().await?;
        let mut positions = Vec::new();
        for standby in &self.servers[1..] {
            let text = "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0' \
                        WHERE NOT EXISTS (SELECT 1 FROM pg_stat_wal_receiver)";
            positions.push(
                until("the end of replication", async || Ok(standby.sql(text).await?.parse::<u64>().ok()))
                    .await?,
            );
        }
        let (ahead, behind) = if positions[0] >= positions[1] { (1, 2) } else { (2, 1) };
        self.servers.swap(0, ahead);
        self.servers[0].sql("SELECT pg_promote()").await?;
        let primary = self.servers[0].address();
        self.servers[behind].restart(Some(primary)).await?;
        self.point_to_servers();
        Ok(ahead)
    }

    /// Returns the number that grows with each takeover.
    pub(super) async fn term(&self) -> Result<String> {
        self.servers[0].sql("SELECT term FROM lease").await
    }

    /// Waits until a node has the lease and the store.
    pub(super) async fn owner(&self) -> Result<usize> {
        until("an owner", async || {
            let name = self.servers[0]
                .sql("SELECT l.node FROM lease l, owner WHERE until > now() AND fence = term")
                .await?;
            Ok(self.nodes.iter().position(|node| node.link.address().to_string() == name))
        })
        .await
    }

    /// Waits until another node is the owner.
    pub(super) async fn until_replaced(&self, former: usize) -> Result<usize> {
        until("another owner", async || Ok(Some(self.owner().await?).filter(|owner| *owner != former))).await
    }
}
