//! A node's part in one shard of the store. It follows the node that holds the shard, and runs the shard when it gets the lease.

use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt as _;
use parking_lot::Mutex;
use posthouse_relay_services::app::{RequestIntake, ShardApp};
use posthouse_relay_services::cluster::link;
use posthouse_relay_services::cluster::owner::{Owner, OwnerRoutes, Port, Route};
use posthouse_relay_services::cluster::routes::Routes;
use posthouse_relay_services::cluster::tls::NodeTls;
use posthouse_relay_services::sessions::{CatchUp, Ephemerals};
use posthouse_relay_services::shards::{Exchange, WakeIdentity};
use posthouse_relay_services::{http, inquiries};
use posthouse_relay_store::{Candidate, Layout, Lease, LeaseHolder, Part, Postgres, Store, StoreError};
use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::balance::Balance;
use super::error::StartError;
use super::follow::{POLL, RETRY, keep_links};
use super::held::HeldParts;
use super::mailboxes::Mailboxes;
use super::process::Process;
use super::tasks;

/// Time for which a free lease is left to nodes with less work.
const YIELD: Duration = Duration::from_secs(1);
/// Interval at which a node checks whether it should give up a shard. Meanwhile the others take the last one.
const REBALANCE: Duration = Duration::from_secs(1);
/// Maximum time for which a node keeps a shard that it has given up in vain, because no other node took it. The time doubles with each
/// attempt: the other node may only have been slow, or have just stopped.
const MAX_KEEP_UNWANTED: Duration = Duration::from_secs(300);

/// What a node's shards have in common.
pub(super) struct ShardNode {
    pub(super) process: Arc<Process>,
    pub(super) name: String,
    pub(super) tls: NodeTls,
    pub(super) routes: Routes,
    pub(super) balance: Arc<Mutex<Balance>>,
    pub(super) held: HeldParts,
    /// The earliest time at which the node gives up a shard.
    pub(super) next_move: Mutex<Instant>,
}

struct Shard {
    node: Arc<ShardNode>,
    part: Part,
    database: Postgres,
    route: Owner,
}

/// Why a node has stopped running a shard.
#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    GivenUp,
    Lost,
}

impl ShardNode {
    /// Starts to follow or run the shards in these databases.
    pub(super) fn start(self, databases: Vec<Postgres>) {
        let node = Arc::new(self);
        for (part, database) in (1..=u8::MAX).map(Part).zip(databases) {
            if let Some(route) = node.routes.to(part).cloned() {
                node.process
                    .tasks
                    .spawn(Shard { node: Arc::clone(&node), part, database, route }.run().boxed());
            }
        }
    }
}

impl Shard {
    async fn run(self) {
        let (stop, mut end, mut keep) = (&self.node.process.stop, End::Lost, REBALANCE);
        let _failed = self.node.process.failed.clone().drop_guard();
        while let Some(lease) = stop.run_until_cancelled(Box::pin(self.follow(end, &mut keep))).await {
            let held = Box::pin(self.hold(lease)).await;
            self.node.balance.lock().set_holder(self.part, None);
            end = match held {
                Ok(end) => end,
                Err(error) => {
                    tracing::error!(%error, "this node cannot take over {}", self.part);
                    stop.run_until_cancelled(sleep(YIELD)).await;
                    End::Lost
                }
            };
        }
    }

    /// Keeps a link to whichever node has the lease, until this one has it. `keep` is for how long the node has last kept the shard
    /// unwanted.
    async fn follow(&self, mut after: End, keep: &mut Duration) -> Lease {
        let (holder, seen) = watch::channel(None);
        let lease = async {
            let mut last = String::new();
            loop {
                match self.watch_lease(&holder).await.map_err(|error| error.to_string()) {
                    Ok(Some(lease)) => {
                        if after == End::GivenUp {
                            *keep = (*keep * 2).min(MAX_KEEP_UNWANTED);
                            *self.node.next_move.lock() = Instant::now() + *keep;
                        }
                        return lease;
                    }
                    Ok(None) => last.clear(),
                    Err(error) => {
                        if error != last {
                            tracing::warn!(error, "this node cannot take over {} now", self.part);
                            last = error;
                        }
                        sleep(RETRY).await;
                    }
                }
                // The holder ends its links when it loses the lease, and a link ends by itself when the holder is silent. So a
                // node needs no connection to the databases of other nodes' shards.
                if let Some((_, ended)) = self.route.route(Instant::now()).await {
                    (after, *keep) = (End::Lost, REBALANCE);
                    ended.cancelled().await;
                }
            }
        };
        tokio::select! {
            lease = lease => lease,
            never = keep_links(&self.node.tls, &self.node.name, self.part, &self.route, seen) => match never {},
        }
    }

    /// Reports who has the lease, until there is a link to that node or this one has got the lease.
    async fn watch_lease(
        &self,
        holder: &watch::Sender<Option<LeaseHolder>>,
    ) -> Result<Option<Lease>, StoreError> {
        let ShardNode { process, name, balance, .. } = &*self.node;
        let mut candidate = Candidate::connect(&self.database, &process.settings.domain, name).await?;
        let mut free_since = Instant::now();
        loop {
            let now = candidate.holder().await?;
            let has_changed = holder.send_if_modified(|before| std::mem::replace(before, now.clone()) != now);
            let takes = {
                let mut balance = balance.lock();
                balance.set_holder(self.part, now.as_ref().map(|holder| holder.node.as_str()));
                let takes = now.is_none() && (balance.should_take() || free_since.elapsed() >= YIELD);
                if takes {
                    // At once, so that this node does not take all free shards together.
                    balance.set_holder(self.part, Some(name));
                }
                takes
            };
            if takes {
                return candidate.acquire().await;
            }
            if now.is_some() {
                free_since = Instant::now();
            }
            if !has_changed && now.is_some() && self.route.route(Instant::now()).await.is_some() {
                return Ok(None);
            }
            sleep(POLL).await;
        }
    }

    /// Runs the shard until it is lost, another node should have it, or the process stops.
    async fn hold(&self, lease: Lease) -> Result<End, StartError> {
        let ShardNode { process, routes, .. } = &*self.node;
        let (stop, tasks, lost) = (process.stop.child_token(), TaskTracker::new(), lease.lost().clone());
        let mailboxes = Mailboxes::new(process, &stop, &tasks);
        let (folder, domain) = (&process.settings.data, &process.settings.domain);
        let store = Store::take_over(lease, folder, domain, mailboxes.callbacks(), process.quotas()).await?;
        let serve = async {
            if store.layout() != (Layout { part: self.part, shards: routes.shards() }) {
                return Err(StoreError::Unusable(
                    "the number of shards has changed: restart this node".into(),
                )
                .into());
            }
            self.serve(&store, &mailboxes, &stop, &tasks).await
        };
        let end = tokio::select! {
            end = serve => end,
            () = process.stop.cancelled() => Ok(End::Lost),
            () = lost.cancelled() => {
                tracing::error!("this node no longer holds {}", self.part);
                Ok(End::Lost)
            }
            () = store.ended() => {
                tracing::error!("the writer of {} has failed", self.part);
                Ok(End::Lost)
            }
        };
        stop.cancel();
        tasks.close();
        // The next holder waits for the lease, and nodes repeat to it what was not answered.
        let _ = timeout(link::DRAIN, tasks.wait()).await;
        store.close().await;
        end
    }

    async fn serve(
        &self,
        store: &Store,
        mailboxes: &Mailboxes,
        stop: &CancellationToken,
        tasks: &TaskTracker,
    ) -> Result<End, StartError> {
        let ShardNode { process, routes, name, held, .. } = &*self.node;
        let wakes = mailboxes.start_wakes(store, &WakeIdentity::fetch(routes).await).await?;
        let (ephemerals, catch_up) =
            (Ephemerals::new(mailboxes.sessions.clone(), store.clone(), None), CatchUp::default());
        let app = ShardApp {
            wakes,
            sockets: mailboxes.context(store, ephemerals.clone(), Some(catch_up.clone())),
            reception: RequestIntake::behind(process.settings.http.trusted_proxies.clone()),
        };
        let exchange = Exchange {
            store: store.clone(),
            routes: routes.clone(),
            ephemerals,
            catch_up: catch_up.clone(),
            clock: Arc::clone(&process.clock),
            stop: stop.clone(),
            tasks: tasks.clone(),
        };
        tasks::tend_mailboxes(tasks, stop, &app.sockets, process.settings.retention_ms);
        let for_nodes = http::router_of_shard_for_nodes(app.clone())
            .merge(exchange.start())
            .merge(inquiries::router(Arc::clone(&app.sockets)));
        let routers = vec![(Port::Clients, http::router_of_shard(app)), (Port::Nodes, for_nodes)];
        let _route = self.route.set(Route::Local(Arc::new(OwnerRoutes { routers, requests: tasks.clone() })));
        tracing::info!(node = name, "this node holds {}", self.part);
        let serving = async {
            catch_up.first().await;
            let _held = held.add(store);
            catch_up.expired().await;
        };
        tokio::select! {
            () = serving => {
                tracing::error!("{} has lost contact with the owner, and accepts nothing until it has caught up", self.part);
                Ok(End::Lost)
            }
            () = self.until_surplus() => {
                tracing::info!("this node hands {} to one with less work", self.part);
                Ok(End::GivenUp)
            }
        }
    }

    /// Returns when this node should give the shard up. It gives up one at a time.
    async fn until_surplus(&self) {
        loop {
            sleep(REBALANCE).await;
            let mut next_move = self.node.next_move.lock();
            if Instant::now() >= *next_move && self.node.balance.lock().should_give_up() {
                *next_move = Instant::now() + REBALANCE;
                return;
            }
        }
    }
}
