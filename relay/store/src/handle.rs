//! The [`Store`] handle, through which the rest of the relay reaches the writer and the readers.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures::future::{BoxFuture, LocalBoxFuture};
use parking_lot::Mutex;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::quota::Quotas;
use posthouse_spec::{AccountId, Domain, Millis};
use tokio::sync::mpsc;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use super::accounts::checked_chains::CheckedChains;
use super::engine::cache::{Caches, Needs};
use super::engine::conn::Conn;
use super::engine::data_folder::FolderLock;
use super::engine::error::StoreError;
use super::engine::fair_queue::FairQueue;
use super::engine::large_bodies::LargeBodies;
use super::engine::lookup::Lookup;
use super::engine::open;
use super::engine::query::Query;
use super::engine::query::Readers;
use super::engine::readiness::Readiness;
use super::engine::tx::{SharedQueues, Tx};
use super::engine::writer::{Command, Durable, MAX_WAITING_JOBS, Writer, job};
use super::postgres::database::Postgres;
use super::postgres::lease::Lease;
use super::postgres::takeover;
use super::queues::lane_sync::{LaneSync, SlotLanes};
use super::types::{Greeting, Session, StoreCallbacks};
use crate::engine::columns::Row;
use crate::engine::parts::layout::Layout;
use crate::outages::Outages;

/// The relay's store. Clones share one database, one journal and one writer.
#[derive(Clone)]
pub struct Store {
    inner: Arc<Inner>,
}

/// What keeps other nodes from opening the store.
enum Ownership {
    Folder(Arc<FolderLock>),
    Lease(Box<Lease>),
}

/// The reads that each new connection needs.
#[derive(Default)]
pub(crate) struct Lookups {
    /// By the hash of the token.
    pub(crate) sessions: Lookup<[u8; 32], Session>,
    /// Start and reason of each suspension.
    pub(crate) suspensions: Lookup<AccountId, (Millis, Option<String>)>,
    pub(crate) shut_devices: Lookup<MailboxKey, ()>,
    pub(crate) greetings: Lookup<MailboxKey, Greeting>,
}

struct Inner {
    commands: mpsc::Sender<Command>,
    readers: Readers,
    lookups: Lookups,
    large_bodies: LargeBodies,
    own: Domain,
    fence: i64,
    ownership: Ownership,
    writer: Mutex<Option<JoinHandle<()>>>,
    lost: CancellationToken,
    ended: CancellationToken,
    folder: PathBuf,
    readiness: Readiness,
    outages: Outages,
    lane_sync: LaneSync,
    slot_lanes: SlotLanes,
    shared: Arc<SharedQueues>,
    checked_chains: CheckedChains,
}

impl Store {
    /// Opens the store in `folder`, and creates it if there is none. `node` names this node of the
    /// relay. Must be called inside a tokio runtime.
    ///
    /// # Errors
    /// The folder is in use, was written by a newer version, belongs to another domain, or cannot
    /// be read or written.
    pub async fn open(
        folder: &Path,
        domain: &Domain,
        node: &str,
        hooks: StoreCallbacks,
    ) -> Result<Self, StoreError> {
        Self::open_with(folder, domain, node, hooks, Quotas::default()).await
    }

    /// Opens the store with other quotas than the defaults. The future is not `Send`, because that of sqlx's migrations is not.
    ///
    /// # Errors
    /// The same as [`Store::open`].
    pub fn open_with<'a>(
        folder: &'a Path,
        domain: &'a Domain,
        node: &'a str,
        hooks: StoreCallbacks,
        quotas: Quotas,
    ) -> LocalBoxFuture<'a, Result<Self, StoreError>> {
        Box::pin(async move {
            let (opened, lock) = open::open(folder, domain, node).await?;
            Ok(Self::start(opened, Ownership::Folder(lock), folder, domain, hooks, quotas))
        })
    }

    /// Takes over the store in PostgreSQL. `folder` is the data folder of this node. Closing the store gives up the
    /// lease.
    ///
    /// # Errors
    /// The lease was lost, or the database fails.
    pub fn take_over<'a>(
        lease: Lease,
        folder: &'a Path,
        domain: &'a Domain,
        hooks: StoreCallbacks,
        quotas: Quotas,
    ) -> BoxFuture<'a, Result<Self, StoreError>> {
        Box::pin(async move {
            let opened = lease.lost().run_until_cancelled(Box::pin(takeover::open(&lease))).await;
            match opened.unwrap_or(Err(StoreError::Fenced)) {
                Ok(opened) => {
                    Ok(Self::start(opened, Ownership::Lease(Box::new(lease)), folder, domain, hooks, quotas))
                }
                Err(error) => {
                    lease.release().await;
                    Err(error)
                }
            }
        })
    }

    fn start(
        opened: open::Opened,
        ownership: Ownership,
        folder: &Path,
        domain: &Domain,
        hooks: StoreCallbacks,
        quotas: Quotas,
    ) -> Self {
        let (commands, queue) = mpsc::channel(MAX_WAITING_JOBS);
        let shared = Arc::new(opened.shared);
        let tx = Tx {
            shared: Arc::clone(&shared),
            layout: shared.layout,
            must_confirm: Default::default(),
            savepoint: Default::default(),
            conn: Conn::new(opened.writer, opened.fence),
            journal: opened.journal,
            own: domain.clone(),
            quota: quotas.mailbox,
            outbox_quota: quotas.outbox,
            lane_reserves: Default::default(),
            mark_key: opened.mark_key,
            caches: Caches::new(shared.rosters.clone()),
            pending: Default::default(),
            unsettled: Default::default(),
            journal_in_use: false,
            settle_requested: false,
            waiting_slot_lanes: Default::default(),
            mailbox_acks: Default::default(),
            lane_acks: Default::default(),
            must_reapply_acks: false,
            notifications: Default::default(),
            mostly_undeliverable: false,
        };
        let (lost, is_remote) = match &ownership {
            Ownership::Folder(_) => (CancellationToken::new(), false),
            Ownership::Lease(lease) => (lease.lost().clone(), true),
        };
        let writer = Writer {
            tx,
            hooks,
            commands: queue,
            lost: lost.clone(),
            is_remote,
            peer_queue: FairQueue::default(),
            last_commit: Duration::ZERO,
            acks_due: None,
            slot_jobs: Default::default(),
            pace: Default::default(),
        };
        let ended = CancellationToken::new();
        let ending = ended.clone().drop_guard();
        let writer = Mutex::new(Some(tokio::spawn(async move {
            // Dropped on a panic too.
            let _ending = ending;
            writer.run().await;
        })));
        let inner = Inner {
            commands,
            readers: opened.readers,
            lookups: Lookups::default(),
            large_bodies: LargeBodies::default(),
            own: domain.clone(),
            fence: opened.fence,
            ownership,
            writer,
            lost,
            ended,
            folder: folder.to_owned(),
            outages: Outages::default(),
            readiness: Readiness::default(),
            lane_sync: LaneSync::default(),
            slot_lanes: SlotLanes::default(),
            shared,
            checked_chains: CheckedChains::default(),
        };
        Self { inner: Arc::new(inner) }
    }

    /// Finishes the waiting jobs and closes the store. Later calls get [`StoreError::Closed`].
    pub async fn close(&self) {
        let writer = self.inner.writer.lock().take();
        let Some(writer) = writer else { return };
        // If the writer has already stopped, nothing receives this.
        let _ = self.inner.commands.send(Command::Close).await;
        if let Err(error) = writer.await {
            tracing::error!(%error, "the store's writer task failed");
        }
        self.inner.readers.close().await;
        match &self.inner.ownership {
            Ownership::Folder(lock) => lock.release(),
            Ownership::Lease(lease) => lease.release().await,
        }
    }

    /// Returns the database, if the store is in PostgreSQL.
    #[must_use]
    pub fn postgres(&self) -> Option<&Postgres> {
        match &self.inner.ownership {
            Ownership::Folder(_) => None,
            Ownership::Lease(lease) => Some(lease.database()),
        }
    }

    /// Returns when another node has taken over the store. From then on this node cannot write.
    pub async fn lost(&self) {
        self.inner.lost.cancelled().await;
    }

    /// Returns when the writer task has stopped. Before [`Store::close`] this is a bug, and nothing
    /// can be stored any more.
    pub async fn ended(&self) {
        self.inner.ended.cancelled().await;
    }

    /// Writes the write-ahead log back into the database and truncates it, so that no file contains
    /// deleted data. On the disk, the freed blocks keep their content until they are overwritten.
    pub async fn checkpoint(&self) {
        // A closing store does this itself.
        let _ = self.inner.commands.send(Command::Checkpoint).await;
    }

    /// Returns the part of the queue of writes that is used.
    pub fn queue_used(&self) -> f64 {
        let commands = &self.inner.commands;
        let part = |count: usize| f64::from(u32::try_from(count).unwrap_or(u32::MAX));
        1.0 - part(commands.capacity()) / part(commands.max_capacity().max(1))
    }

    /// Asks the writer to apply the pending acknowledgements.
    pub(crate) fn wake_writer(&self) {
        // If the queue is full, the writer applies them soon anyway.
        let _ = self.inner.commands.try_send(Command::ApplyAcks);
    }

    /// Returns the domain of this relay.
    #[must_use]
    pub fn domain(&self) -> &Domain {
        &self.inner.own
    }

    /// Returns how the store is split, and which part of it this is.
    #[must_use]
    pub fn layout(&self) -> Layout {
        self.inner.shared.layout
    }

    pub(crate) fn fence(&self) -> i64 {
        self.inner.fence
    }

    /// Returns the data folder.
    pub fn folder(&self) -> &Path {
        &self.inner.folder
    }

    pub(super) fn readiness(&self) -> &Readiness {
        &self.inner.readiness
    }

    /// Returns what the services on this store have found wrong with outside services. It ends with the ownership.
    pub fn outages(&self) -> &Outages {
        &self.inner.outages
    }

    pub(crate) fn lane_sync(&self) -> &LaneSync {
        &self.inner.lane_sync
    }

    pub(crate) fn shared(&self) -> &SharedQueues {
        &self.inner.shared
    }

    pub(crate) fn checked_chains(&self) -> &CheckedChains {
        &self.inner.checked_chains
    }

    pub(crate) fn slot_lanes(&self) -> &SlotLanes {
        &self.inner.slot_lanes
    }

    pub(crate) fn large_bodies(&self) -> &LargeBodies {
        &self.inner.large_bodies
    }

    pub(crate) fn lookups(&self) -> &Lookups {
        &self.inner.lookups
    }

    /// Returns the read-only connections. To read a queue table, use [`Store::settled`] instead.
    pub(crate) fn readers(&self) -> &Readers {
        &self.inner.readers
    }

    /// Writes all changes that were committed before this call to the queue tables.
    pub async fn settle(&self) -> Result<(), StoreError> {
        if !self.has_unsettled() && self.inner.shared.acks.is_empty() {
            return Ok(());
        }
        // One transaction serves all concurrent callers.
        self.queue(|tx| {
            tx.settle_requested = true;
            Box::pin(async { Ok(()) })
        })
        .await
    }

    /// Checks whether the queue tables may lack committed changes.
    pub fn has_unsettled(&self) -> bool {
        self.inner.shared.has_unsettled.load(Ordering::Acquire)
    }

    /// Reads a queue from its table, which may lack the newest items. Settles the tables only if
    /// the table has no more items. `read` returns the items and whether there may be more.
    pub(crate) async fn read_queue<'r, T>(
        &self,
        read: impl Fn() -> BoxFuture<'r, Result<(Vec<T>, bool), StoreError>>,
    ) -> Result<(Vec<T>, bool), StoreError> {
        let has_unsettled = self.has_unsettled();
        let (found, more) = read().await?;
        if more || !has_unsettled {
            return Ok((found, more));
        }
        match self.settle().await {
            Ok(()) => read().await,
            // The items of the table are valid. When the caller has read them, there may be space
            // again.
            Err(_) if !found.is_empty() => Ok((found, true)),
            Err(error) => Err(error),
        }
    }

    /// Settles the queue tables (items, mailboxes, outboxes, lanes, cursors, device states, slots), and
    /// returns the read-only connections.
    pub(crate) async fn settled(&self) -> Result<&Readers, StoreError> {
        self.settle().await?;
        Ok(&self.inner.readers)
    }

    /// Runs a job in a savepoint, so that its failure does not affect other jobs. The job is queued when the future is
    /// first polled.
    pub(crate) fn write<T: Send + 'static>(
        &self,
        run: impl for<'t> FnOnce(&'t mut Tx) -> BoxFuture<'t, Result<T, StoreError>> + Send + 'static,
    ) -> Durable<T> {
        let (job, durable) = job(1, Needs::default(), true, Box::new(run));
        durable.after(Some(self.send_later(Command::Job(job))))
    }

    /// Queues a frequent job without a savepoint, immediately if the writer's channel has space.
    pub(crate) fn queue<T: Send + 'static>(
        &self,
        run: impl for<'t> FnOnce(&'t mut Tx) -> BoxFuture<'t, Result<T, StoreError>> + Send + 'static,
    ) -> Durable<T> {
        self.queue_needing(Needs::default(), run)
    }

    /// Like [`Store::queue`], for a job that names what it reads.
    pub(crate) fn queue_needing<T: Send + 'static>(
        &self,
        needs: Needs,
        run: impl for<'t> FnOnce(&'t mut Tx) -> BoxFuture<'t, Result<T, StoreError>> + Send + 'static,
    ) -> Durable<T> {
        let (job, durable) = job(1, needs, false, Box::new(run));
        durable.after(self.try_send(Command::Job(job)))
    }

    /// Queues a job that writes `weight` slots. It is not urgent, so it waits a moment for a transaction to join.
    pub(crate) fn queue_slots<T: Send + 'static>(
        &self,
        weight: usize,
        needs: Needs,
        run: impl for<'t> FnOnce(&'t mut Tx) -> BoxFuture<'t, Result<T, StoreError>> + Send + 'static,
    ) -> Durable<T> {
        let (job, durable) = job(weight, needs.with_slots(), false, Box::new(run));
        durable.after(self.try_send(Command::SlotJob(job)))
    }

    /// Waits for space in the writer's channel, and queues a job that does `weight` operations.
    /// Jobs that are queued one after the other run in that order.
    pub(crate) async fn queue_weighted<T: Send + 'static>(
        &self,
        weight: usize,
        needs: Needs,
        run: impl for<'t> FnOnce(&'t mut Tx) -> BoxFuture<'t, Result<T, StoreError>> + Send + 'static,
    ) -> Durable<T> {
        let (job, durable) = job(weight, needs, false, Box::new(run));
        let _ = self.inner.commands.send(Command::Job(job)).await;
        durable
    }

    /// Queues a job that another relay caused. It waits in the [fair
    /// queue](super::engine::fair_queue) of that relay.
    pub(crate) async fn queue_for_peer<T: Send + 'static>(
        &self,
        origin: Domain,
        run: impl for<'t> FnOnce(&'t mut Tx) -> BoxFuture<'t, Result<T, StoreError>> + Send + 'static,
    ) -> Durable<T> {
        let (job, durable) = job(1, Needs::default(), false, Box::new(run));
        let _ = self.inner.commands.send(Command::PeerJob(origin, job)).await;
        durable
    }

    /// Hands a job to the writer. If its channel is full, returns a future that does so.
    fn try_send(&self, command: Command) -> Option<BoxFuture<'static, ()>> {
        match self.inner.commands.try_send(command) {
            Err(mpsc::error::TrySendError::Full(command)) => Some(self.send_later(command)),
            Ok(()) | Err(mpsc::error::TrySendError::Closed(_)) => None,
        }
    }

    fn send_later(&self, command: Command) -> BoxFuture<'static, ()> {
        let commands = self.inner.commands.clone();
        Box::pin(async move { drop(commands.send(command).await) })
    }
}

impl Store {
    /// Returns the rows of a query that reads no queue table.
    pub(crate) async fn rows(&self, doing: &'static str, query: Query) -> Result<Vec<Row>, StoreError> {
        query.fetch_all(self.readers()).await.map_err(StoreError::sql(doing))
    }

    /// Runs one statement that changes no queue table.
    pub(crate) async fn change(&self, doing: &'static str, change: Query) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                change.execute(tx.conn.tx().await?).await.map(drop).map_err(StoreError::sql(doing))
            })
        })
        .await
    }
}
