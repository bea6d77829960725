//! A node of a relay whose store is in PostgreSQL. It follows the owner, and takes over when the lease is free. Only the
//! database decides that; nodes never judge each other.

use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt as _;
use parking_lot::Mutex;
use posthouse_relay_config::storage::StorageConfig;
use posthouse_relay_operator::ready::Ready;
use posthouse_relay_operator::{control, key_files};
use posthouse_relay_services::blobs::storage::ChunkStorage;
use posthouse_relay_services::cluster::owner::{OwnerRoutes, Port, Route};
use posthouse_relay_services::cluster::routes::Routes;
use posthouse_relay_services::cluster::socket::Sockets;
use posthouse_relay_services::cluster::tls::NodeTls;
use posthouse_relay_services::cluster::{downloads, forward, link, unread};
use posthouse_relay_services::http;
use posthouse_relay_services::metrics::{OWNER, TAKEOVERS, forget_owner_gauges};
use posthouse_relay_store::{Candidate, Lease, LeaseHolder, Part, Postgres, StoreError};
use tokio::sync::{oneshot, watch};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::task::TaskTracker;

use super::balance::Balance;
use super::error::StartError;
use super::follow::{POLL, RETRY, keep_links};
use super::held::HeldParts;
use super::ports::{Ports, Routers};
use super::process::Process;
use super::services::{Services, Started};
use super::shard::ShardNode;
use super::{listen, tasks};

/// Pause after this node was the owner or failed to become it, so that another one comes first.
const YIELD: Duration = Duration::from_secs(1);
/// Interval at which a node records that it runs, looks for new keys, and reads the lease of an owner to which it has a link.
const REPORT: Duration = Duration::from_secs(1);
/// First pause between two looks at the lease after the link has ended. An owner that hands over frees the lease a moment later.
const FIRST_POLL: Duration = Duration::from_millis(10);
/// Maximum time that the start waits for an owner. After it the node runs, but is not ready.
const START_TIMEOUT: Duration = Duration::from_secs(30);
/// Time for which a new node leaves a database alone that may be a restored copy. In this time other nodes can put back
/// newer keys.
const RESTORE_WAIT: Duration = Duration::from_secs(10);
/// Name of a node that has no address for others.
const ALONE: &str = "main";

struct ClusterNode {
    process: Arc<Process>,
    database: Postgres,
    name: String,
    tls: NodeTls,
    routes: Routes,
    balance: Arc<Mutex<Balance>>,
    storage: ChunkStorage,
    ready: watch::Sender<Ready>,
    held: HeldParts,
}

/// Starts a node. It runs until the process stops.
pub(super) async fn start(
    process: &Arc<Process>,
    database: &Postgres,
    ports: Ports,
) -> Result<Ready, StartError> {
    let Process { settings, tasks, stop, .. } = &**process;
    let health = database.health(&settings.domain).await?;
    key_files::load(&settings.data, &health.key_files)?;
    for finding in health.findings {
        tracing::warn!("{}; {}", finding.what, finding.fix);
    }
    let tls = NodeTls::new(database.secret(), settings.domain.as_str()).map_err(StartError::NodeTls)?;
    let shards = database.shards().await?;
    let routes = Routes::new(u8::try_from(shards.len()).unwrap_or(u8::MAX));
    let name = listen_for_nodes(process, &tls, &routes)?;
    // What is wrong from the start ends the program. Later the node waits until it is mended.
    let not_before = first_takeover(Candidate::connect(database, &settings.domain, &name).await?).await?;
    let node = Arc::new(ClusterNode {
        process: Arc::clone(process),
        database: database.clone(),
        balance: Arc::new(Mutex::new(Balance::new(name.clone(), routes.shards()))),
        name,
        tls,
        held: HeldParts::new(routes.shards()),
        routes,
        storage: ChunkStorage::open(&settings.media.storage).await?,
        ready: watch::Sender::new(ports.ready(process)),
    });
    let sockets =
        Sockets::new(node.routes.clone(), settings.http.max_connections, stop.clone(), tasks.clone());
    ports.serve(process, node.routers(&sockets))?;
    let held = node.held.clone();
    tasks::measure_load(process, move || (sockets.used(), held.measure()));
    let (failure, failed) = oneshot::channel();
    tasks.spawn(Arc::clone(&node).report().boxed());
    tasks.spawn(Arc::clone(&node).run(not_before, failure).boxed());
    node.shards().start(shards);
    let deadline = Instant::now() + START_TIMEOUT;
    tokio::select! {
        Ok(error) = failed => Err(error),
        _ = node.routes.owner().route(deadline) => Ok(node.ready.borrow().clone()),
    }
}

/// Returns the earliest time at which a new node takes over.
async fn first_takeover(mut candidate: Candidate) -> Result<Instant, StoreError> {
    candidate.holder().await?;
    if !candidate.may_be_restored().await? {
        return Ok(Instant::now());
    }
    tracing::warn!(
        wait = ?RESTORE_WAIT,
        "all nodes have failed, or the database was restored; this node first waits for nodes with newer keys"
    );
    Ok(Instant::now() + RESTORE_WAIT)
}

/// Opens the port for other nodes, if there is one. Returns the name of this node.
fn listen_for_nodes(process: &Process, tls: &NodeTls, routes: &Routes) -> Result<String, StartError> {
    let Some(cluster) = &process.settings.cluster else { return Ok(ALONE.to_owned()) };
    let (what, key) = ("other nodes", "cluster.listen");
    let failed = |error| listen::listen_error(what, key, cluster.listen, error);
    let listener =
        tokio::net::TcpListener::from_std(listen::tcp(what, key, cluster.listen)?).map_err(failed)?;
    let address = listener.local_addr().map_err(failed)?;
    tracing::info!(%address, "listening for other nodes");
    let (serving, stop) = (link::serve(listener, tls.clone(), routes.clone()), process.stop.clone());
    process.tasks.spawn(
        async move {
            let mut serving = std::pin::pin!(serving);
            stop.run_until_cancelled(&mut serving).await;
            // Running requests of other nodes get their time.
            let Err(_) = timeout(link::DRAIN, serving).await;
        }
        .boxed(),
    );
    Ok(cluster.announce.clone().unwrap_or_else(|| address.to_string()))
}

impl ClusterNode {
    fn shards(&self) -> ShardNode {
        ShardNode {
            process: Arc::clone(&self.process),
            name: self.name.clone(),
            tls: self.tls.clone(),
            routes: self.routes.clone(),
            balance: Arc::clone(&self.balance),
            held: self.held.clone(),
            next_move: Mutex::new(Instant::now()),
        }
    }

    fn routers(&self, sockets: &Arc<Sockets>) -> Routers {
        let forward = |port| forward::router(self.routes.owner(), port);
        let mut clients = forward(Port::Clients)
            .merge(sockets.router())
            .merge(http::router_of_process(self.process.metrics.clone()));
        let mut control = forward(Port::Control)
            .merge(control::server::router_of_process(Arc::clone(&self.process.config)));
        if self.routes.shards() > 0 {
            clients = clients.merge(self.routes.router_to_shards());
            // The owner's metrics no longer describe the whole relay.
            control = control.merge(control::server::router_of_metrics(self.process.metrics.clone()));
        }
        // With redirects the bytes pass no node at all.
        if matches!(&self.process.settings.media.storage, StorageConfig::S3(bucket) if !bucket.redirect) {
            clients = clients.merge(downloads::router(self.routes.owner(), self.storage.clone()));
        }
        Routers {
            clients: unread::limited(clients, Arc::clone(&self.process.metrics.proxies)),
            admin: forward(Port::Admin),
            control,
        }
    }

    /// Follows and owns in turns. `failure` gets the first error that is not one of a passing state of the database.
    async fn run(self: Arc<Self>, mut not_before: Instant, failure: oneshot::Sender<StartError>) {
        let (stop, mut failure) = (&self.process.stop, Some(failure));
        let _failed = self.process.failed.clone().drop_guard();
        metrics::gauge!(OWNER).set(0);
        while let Some(lease) = stop.run_until_cancelled(Box::pin(self.follow(not_before))).await {
            if let Err(error) = Box::pin(self.own(lease)).await {
                tracing::error!(%error, "this node cannot take over");
                let passes = matches!(&error, StartError::Store(error) if error.is_temporary());
                if let Some(failure) = failure.take_if(|_| !passes) {
                    // After the start, nobody waits for it.
                    let _ = failure.send(error);
                }
            }
            not_before = Instant::now() + YIELD;
        }
    }

    /// Keeps a link to whichever node has the lease, until this one has it.
    async fn follow(&self, mut not_before: Instant) -> Lease {
        let (holder, seen) = watch::channel(None);
        let lease = async {
            let mut last = String::new();
            loop {
                match self.watch_lease(&holder, &mut not_before).await.map_err(|error| error.to_string()) {
                    Ok(Some(lease)) => return lease,
                    Ok(None) => {}
                    Err(error) => {
                        if error != last {
                            tracing::warn!(error, "this node cannot take over now");
                            last = error;
                        }
                        sleep(RETRY).await;
                    }
                }
            }
        };
        tokio::select! {
            lease = lease => lease,
            never = keep_links(&self.tls, &self.name, Part::OWNER, self.routes.owner(), seen) => match never {},
        }
    }

    /// Reports who has the lease until it is free, and then tries to acquire it.
    async fn watch_lease(
        &self,
        holder: &watch::Sender<Option<LeaseHolder>>,
        not_before: &mut Instant,
    ) -> Result<Option<Lease>, StoreError> {
        let mut candidate = self.connect().await?;
        let (mut files, mut files_due, mut pause) = (0, Instant::now(), POLL);
        loop {
            let now = candidate.holder().await?;
            holder.send_if_modified(|before| std::mem::replace(before, now.clone()) != now);
            self.balance.lock().set_holder(Part::OWNER, now.as_ref().map(|holder| holder.node.as_str()));
            // So every node has the newest keys if the database is restored from a copy.
            if Instant::now() >= files_due {
                files_due = Instant::now() + REPORT;
                if let Some(stored) = candidate.new_key_files(files).await? {
                    Box::pin(key_files::exchange(&self.process.settings.data, &stored, &mut candidate))
                        .await?;
                    files = stored.len();
                    // Putting back keys ends the lease.
                    continue;
                }
            }
            if now.as_ref().is_some_and(|holder| holder.node != self.name) {
                // Another node has come first, so there is no reason to wait when its lease ends.
                *not_before = Instant::now();
            }
            if now.is_none() && Instant::now() >= *not_before {
                return candidate.acquire().await;
            }
            // An owner that gives up the lease also ends its links. Frequent reads by all nodes before that would only load its database.
            if let Some((_, ended)) =
                self.routes.owner().route(Instant::now()).await.filter(|_| now.is_some())
            {
                let _ = timeout(candidate.lease_left().min(REPORT), ended.cancelled()).await;
                pause = FIRST_POLL;
            } else {
                sleep(pause).await;
                pause = POLL.min(pause * 2);
            }
        }
    }

    async fn connect(&self) -> Result<Candidate, StoreError> {
        Candidate::connect(&self.database, &self.process.settings.domain, &self.name).await
    }

    /// Runs the services until the store is lost or the process stops.
    async fn own(&self, lease: Lease) -> Result<(), StartError> {
        let (began, ready) = (Instant::now(), self.ready.borrow().clone());
        self.balance.lock().set_holder(Part::OWNER, Some(&self.name));
        let shards = (self.routes.shards() > 0).then(|| self.routes.clone());
        let mut services = Services::take_over(&self.process, lease).await?;
        let result = match Box::pin(services.start(ready, self.storage.clone(), shards)).await {
            Ok(started) => {
                tracing::info!(node = self.name, took = ?began.elapsed(), "this node is the owner");
                self.answer(&services, started).await;
                Ok(())
            }
            Err(error) => Err(error),
        };
        services.shutdown(Some(link::DRAIN)).await;
        forget_owner_gauges();
        result
    }

    async fn answer(&self, services: &Services, Started { ready, routers, for_nodes }: Started) {
        let Routers { clients, admin, control } = routers;
        let routers = vec![
            (Port::Clients, clients),
            (Port::Admin, admin),
            (Port::Control, control),
            (Port::Nodes, for_nodes),
        ];
        let requests = TaskTracker::new();
        self.ready.send_replace(ready);
        let held = self.held.add(&services.store);
        metrics::gauge!(OWNER).set(1);
        metrics::counter!(TAKEOVERS).increment(1);
        let route = self
            .routes
            .owner()
            .set(Route::Local(Arc::new(OwnerRoutes { routers, requests: requests.clone() })));
        self.process.stop.run_until_cancelled(services.join()).await;
        drop(route);
        metrics::gauge!(OWNER).set(0);
        drop(held);
        requests.close();
        if timeout(link::DRAIN, requests.wait()).await.is_err() {
            tracing::debug!(left = requests.len(), "some requests are cut off; their clients repeat them");
        }
    }

    /// Keeps this node on the list that `posthouse-relay doctor` shows.
    async fn report(self: Arc<Self>) {
        let (stop, settings) = (&self.process.stop, self.process.settings.shared());
        while let Some(connected) = stop.run_until_cancelled(self.connect()).await {
            let reports = async {
                let mut candidate = connected?;
                while !stop.is_cancelled() {
                    candidate.report(Some(&settings)).await?;
                    if self.routes.shards() > 0 {
                        let running = candidate.running_nodes().await?;
                        self.balance.lock().set_running(running);
                    }
                    stop.run_until_cancelled(sleep(REPORT)).await;
                }
                candidate.report(None).await
            };
            if let Err(error) = reports.await {
                tracing::debug!(%error, "this node cannot record that it runs");
                stop.run_until_cancelled(sleep(REPORT)).await;
            }
        }
    }
}
