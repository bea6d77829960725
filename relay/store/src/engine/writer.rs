//! The writer task: runs all waiting jobs in one transaction, and answers them when it is durable.
//!
//! Jobs of this relay run first. Jobs that other relays cause come from a [fair
//! queue](super::fair_queue), for a short time in each transaction.

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::task::{Context, Poll, ready};
use std::time::{Duration, Instant};

use futures::future::BoxFuture;
use posthouse_spec::Domain;
use tokio::sync::{mpsc, oneshot};
use tokio_util::sync::CancellationToken;

use super::cache::Needs;
use super::error::StoreError;
use super::fair_queue::FairQueue;
use super::pace::Pace;
use super::pending::Notifications;
use super::tx::Tx;
use crate::engine::parts::lanes::SHARD_PATIENCE;
use crate::engine::parts::layout::Parts;
use crate::types::StoreCallbacks;

/// Metric: number of jobs in a transaction of the store.
pub const BATCH_ITEMS: &str = "posthouse_store_batch_items";
/// Metric: duration of a transaction of the store in seconds, including the flush.
pub const COMMIT_SECONDS: &str = "posthouse_store_commit_seconds";

/// Maximum jobs that wait for the writer. Callers wait for space above it.
pub(crate) const MAX_WAITING_JOBS: usize = 16_384;
/// Approximate maximum of operations of this relay's own jobs in one transaction.
const MAX_BATCH: usize = 1024;
/// Minimum time for the jobs of other relays in each transaction. If a commit takes longer, they
/// get that time.
const MIN_SLICE: Duration = Duration::from_millis(2);
/// Maximum time that acknowledgements and slots wait for another reason to run a transaction.
const ACK_PAUSE: Duration = Duration::from_millis(25);
/// Pause after a rollback until lost acknowledgements are applied again.
const RETRY_PAUSE: Duration = Duration::from_secs(1);

/// Maximum time that an answer waits for shards. A shard that has not confirmed by then accepts nothing until it has caught up.
const CONFIRM_TIMEOUT: Duration = SHARD_PATIENCE.saturating_add(Duration::from_secs(1));
/// Maximum time of a transaction over a network.
const REMOTE_TIMEOUT: Duration = Duration::from_secs(60);

/// The closure of a job.
pub(crate) type Run<T> = Box<dyn for<'t> FnOnce(&'t mut Tx) -> BoxFuture<'t, Result<T, StoreError>> + Send>;

/// A job for the writer.
pub(crate) trait Job: Send {
    /// Runs the job. An error rolls back the whole batch, unless the job is isolated.
    fn run<'t>(&'t mut self, tx: &'t mut Tx) -> BoxFuture<'t, Result<(), StoreError>>;
    /// Number of operations of the job.
    fn weight(&self) -> usize;
    /// What to load before the job runs.
    fn needs(&self) -> &Needs;
    /// Whether the job runs in a savepoint, so that it can fail alone. Frequent jobs avoid this
    /// cost.
    fn isolated(&self) -> bool;
    /// The shards that must have the job's changes before it is answered.
    fn must_confirm(&self) -> Parts;
    /// Sends the result to the caller, when the result of the transaction is known.
    fn answer(self: Box<Self>, transaction: &Result<(), StoreError>);
}

struct ClosureJob<T> {
    weight: usize,
    needs: Needs,
    run: Option<Run<T>>,
    isolated: bool,
    must_confirm: Parts,
    result: Option<Result<T, StoreError>>,
    caller: oneshot::Sender<Result<T, StoreError>>,
}

impl<T: Send> Job for ClosureJob<T> {
    fn run<'t>(&'t mut self, tx: &'t mut Tx) -> BoxFuture<'t, Result<(), StoreError>> {
        Box::pin(async move {
            let Some(run) = self.run.take() else { return Ok(()) };
            let result = run(tx).await;
            let outcome = result.as_ref().map(drop).map_err(Clone::clone);
            if outcome.is_ok() {
                self.must_confirm = std::mem::take(&mut tx.must_confirm);
            }
            self.result = Some(result);
            outcome
        })
    }

    fn weight(&self) -> usize {
        self.weight
    }

    fn needs(&self) -> &Needs {
        &self.needs
    }

    fn isolated(&self) -> bool {
        self.isolated
    }

    fn must_confirm(&self) -> Parts {
        self.must_confirm
    }

    fn answer(self: Box<Self>, transaction: &Result<(), StoreError>) {
        let result = match (transaction, self.result) {
            (Ok(()), Some(result)) => result,
            (Ok(()), None) => Err(StoreError::Closed),
            (Err(error), _) => Err(error.clone()),
        };
        // The caller may have stopped waiting.
        let _ = self.caller.send(result);
    }
}

/// Creates a job, and the future of its result. The closure is boxed, so that this is compiled once for each type of
/// result and not for each closure.
pub(crate) fn job<T: Send + 'static>(
    weight: usize,
    needs: Needs,
    isolated: bool,
    run: Run<T>,
) -> (Box<dyn Job>, Durable<T>) {
    let (caller, answer) = oneshot::channel();
    let job = ClosureJob {
        weight,
        needs,
        run: Some(run),
        isolated,
        must_confirm: Parts::default(),
        result: None,
        caller,
    };
    (Box::new(job), Durable { sending: None, answer })
}

/// The result of a job. It is ready when the transaction is on the disk.
#[must_use = "the job may fail, or may not be queued yet"]
pub(crate) struct Durable<T> {
    /// Hands the job to the writer, if that has not happened yet.
    sending: Option<BoxFuture<'static, ()>>,
    answer: oneshot::Receiver<Result<T, StoreError>>,
}

impl<T> Durable<T> {
    /// Makes this future run `sending` first.
    pub(crate) fn after(self, sending: Option<BoxFuture<'static, ()>>) -> Self {
        Self { sending, answer: self.answer }
    }
}

impl<T> Future for Durable<T> {
    type Output = Result<T, StoreError>;

    fn poll(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Self::Output> {
        if let Some(sending) = &mut self.sending {
            ready!(sending.as_mut().poll(cx));
            self.sending = None;
        }
        // A writer that has stopped drops the job, and with it the sender of the answer.
        Poll::Ready(ready!(Pin::new(&mut self.answer).poll(cx)).unwrap_or(Err(StoreError::Closed)))
    }
}

/// A message to the writer.
pub(crate) enum Command {
    /// Run a job of this relay.
    Job(Box<dyn Job>),
    /// Run a job that writes slots. It waits a moment for a transaction to join.
    SlotJob(Box<dyn Job>),
    /// Run a job that another relay has caused.
    PeerJob(Domain, Box<dyn Job>),
    /// Apply the pending acknowledgements.
    ApplyAcks,
    /// Settle the tables, and write the write-ahead log back into the database.
    Checkpoint,
    /// Finish the jobs that came before, and stop.
    Close,
}

/// What to do after a transaction.
enum NextStep {
    Continue,
    Checkpoint,
    Close,
}

pub(crate) struct Writer {
    pub(crate) tx: Tx,
    pub(crate) hooks: StoreCallbacks,
    pub(crate) commands: mpsc::Receiver<Command>,
    /// Cancelled when another node has taken over the store.
    pub(crate) lost: CancellationToken,
    /// Whether the database is reached over a network.
    pub(crate) is_remote: bool,
    /// Waiting jobs of other relays.
    pub(crate) peer_queue: FairQueue<Box<dyn Job>>,
    /// Duration of the last commit.
    pub(crate) last_commit: Duration,
    /// Time at which to apply acknowledgements, if there are any.
    pub(crate) acks_due: Option<Instant>,
    pub(crate) slot_jobs: SlotJobs,
    pub(crate) pace: Pace,
}

/// Jobs that write slots, and wait for a transaction.
#[derive(Default)]
pub(crate) struct SlotJobs {
    jobs: Vec<Box<dyn Job>>,
    weight: usize,
    due: Option<Instant>,
}

impl Writer {
    /// Runs until [`Command::Close`], or until all handles are dropped.
    pub(crate) async fn run(mut self) {
        let mut batch = Vec::new();
        loop {
            let next_step = self.collect_jobs(&mut batch).await;
            self.run_transaction(&mut batch, !matches!(next_step, NextStep::Continue)).await;
            match next_step {
                NextStep::Continue => {}
                NextStep::Checkpoint => self.checkpoint().await,
                NextStep::Close => break,
            }
        }
        // Later callers see a closed channel, and waiting ones a dropped answer. Both get `Closed`.
        drop(self.commands);
        if let Err(error) = self.tx.clear_journal().await {
            tracing::warn!(
                %error,
                "cannot clear the store's journal, so it still contains delivered messages"
            );
        }
        if let Err(error) = self.tx.conn.close().await {
            tracing::warn!(%error, "cannot close the store's database connection cleanly");
        }
    }

    /// Waits for work and collects the waiting jobs: this relay's own in the batch, the others in
    /// the fair queue. The batch stays empty if only the tables must be settled.
    async fn collect_jobs(&mut self, batch: &mut Vec<Box<dyn Job>>) -> NextStep {
        if self.tx.shared.shard_lanes.has_new_acks.swap(false, Ordering::AcqRel) {
            // The parcels may have rows.
            self.tx.unsettled.mark_changed();
        }
        let next_peer_job = self.peer_queue.poll_timeout(Instant::now());
        let deadlines = [next_peer_job, self.tx.settle_due(), self.acks_due(), self.slot_jobs.due];
        let latest = deadlines.into_iter().flatten().min();
        let has_place = self.peer_queue.waiting() < MAX_WAITING_JOBS;
        let deadline = latest.unwrap_or_else(Instant::now);
        let first = tokio::select! {
            biased;
            command = self.commands.recv(), if has_place => Some(command.unwrap_or(Command::Close)),
            () = tokio::time::sleep_until(deadline.into()), if latest.is_some() => None,
        };
        let mut weight = 0;
        let next_step = self.take_commands(first, batch, &mut weight);
        let may_wait =
            matches!(next_step, NextStep::Continue) && !batch.is_empty() && self.peer_queue.waiting() == 0;
        let Some(until) = self.pace.wait_until(weight, Instant::now()).filter(|_| may_wait) else {
            return next_step;
        };
        tokio::time::sleep_until(until.into()).await;
        let first = self.commands.try_recv().ok();
        self.take_commands(first, batch, &mut weight)
    }

    /// Takes `next` and the commands that wait behind it, until the batch is full.
    fn take_commands(
        &mut self,
        mut next: Option<Command>,
        batch: &mut Vec<Box<dyn Job>>,
        weight: &mut usize,
    ) -> NextStep {
        let now = Instant::now();
        while let Some(command) = next {
            match command {
                Command::Job(job) => {
                    if let Some(who) = job.needs().device {
                        self.pace.handle_job(who, now);
                    }
                    *weight += job.weight();
                    batch.push(job);
                }
                Command::SlotJob(job) => {
                    self.slot_jobs.weight += job.weight();
                    self.slot_jobs.jobs.push(job);
                    let due = self.slot_jobs.due.unwrap_or(now + ACK_PAUSE);
                    self.slot_jobs.due = Some(if self.slot_jobs.weight < MAX_BATCH { due } else { now });
                }
                Command::PeerJob(origin, job) => self.peer_queue.handle_job(origin, job, now),
                Command::ApplyAcks => {}
                Command::Checkpoint => return NextStep::Checkpoint,
                Command::Close => {
                    batch.extend(self.peer_queue.drain());
                    return NextStep::Close;
                }
            }
            let has_place =
                *weight + self.slot_jobs.weight < MAX_BATCH && self.peer_queue.waiting() < MAX_WAITING_JOBS;
            next = if has_place { self.commands.try_recv().ok() } else { None };
        }
        NextStep::Continue
    }

    /// Returns the time at which to apply acknowledgements. They are delayed, because many arrive
    /// at the same time.
    fn acks_due(&mut self) -> Option<Instant> {
        let pause = if self.tx.must_reapply_acks { RETRY_PAUSE } else { ACK_PAUSE };
        let is_due = self.tx.must_reapply_acks || !self.tx.shared.acks.is_empty();
        is_due.then(|| *self.acks_due.get_or_insert_with(|| Instant::now() + pause))
    }

    async fn checkpoint(&mut self) {
        let done = match self.tx.clear_journal().await {
            Ok(()) => self.tx.conn.checkpoint().await,
            failed => failed,
        };
        if let Err(error) = done {
            tracing::warn!(
                %error,
                "cannot write back the store's write-ahead log, so it still contains deleted data; the next \
                 sweep tries again"
            );
        }
    }

    /// Runs the collected jobs in one transaction. With `settles`, the queue tables are complete
    /// afterwards.
    async fn run_transaction(&mut self, batch: &mut Vec<Box<dyn Job>>, settles: bool) {
        let begun = Instant::now();
        let applies_acks = self.acks_due().is_some_and(|at| at <= begun);
        // The rolled back changes may have been the only reason for a notification.
        let settles = settles
            || self.tx.settle_due().is_some_and(|due| due <= begun)
            || (applies_acks && self.tx.must_reapply_acks);
        let first = self.peer_queue.poll_job(begun);
        if !batch.is_empty()
            || first.is_some()
            || settles
            || self.slot_jobs.due.is_some_and(|due| due <= begun)
        {
            // In front, so that a job that was queued after a slot sees it.
            batch.splice(..0, std::mem::take(&mut self.slot_jobs).jobs);
        }
        if batch.is_empty() && first.is_none() && !settles && !applies_acks {
            return;
        }
        self.acks_due = None;
        let mut peer_jobs = Vec::from_iter(first.map(PeerJob::from));
        let outcome = match self.is_remote {
            true => self.try_remote_transaction(batch, &mut peer_jobs, settles).await,
            false => self.try_transaction(batch, &mut peer_jobs, settles).await,
        };
        let jobs = batch.len() + peer_jobs.len();
        if matches!(outcome, Ok(true)) {
            self.pace.handle_commit(begun);
            metrics::histogram!(COMMIT_SECONDS).record(begun.elapsed().as_secs_f64());
            metrics::histogram!(BATCH_ITEMS).record(f64::from(u32::try_from(jobs).unwrap_or(u32::MAX)));
        }
        let outcome = outcome.map(drop);
        if let Err(error) = &outcome {
            let rollback = self.tx.roll_back();
            if !self.is_remote {
                rollback.await;
            } else if tokio::time::timeout(REMOTE_TIMEOUT, rollback).await.is_err() {
                self.tx.conn.abandon();
                self.lost.cancel();
            }
            if !error.is_lost() {
                tracing::error!(%error, jobs, "a transaction failed and was rolled back; the relay continues");
            } else if !self.lost.is_cancelled() {
                tracing::error!(%error, jobs, "a transaction failed; this node cannot write any more");
                self.lost.cancel();
            }
        }
        let notifications = std::mem::take(&mut self.tx.notifications);
        // First, because a device that connects relies on what its job has announced.
        self.notify(notifications);
        for job in batch.drain(..).chain(peer_jobs.into_iter().map(|job| job.job)) {
            if outcome.is_err() || job.must_confirm().is_empty() {
                job.answer(&outcome);
            } else {
                self.answer_when_confirmed(job);
            }
        }
    }

    fn answer_when_confirmed(&self, job: Box<dyn Job>) {
        let shared = Arc::clone(&self.tx.shared);
        tokio::spawn(async move {
            let confirmed = shared.shard_lanes.until_acknowledged(job.must_confirm());
            if tokio::time::timeout(CONFIRM_TIMEOUT, confirmed).await.is_err() {
                tracing::warn!(
                    "a shard has not confirmed a change; it accepts nothing until it has that change"
                );
            }
            job.answer(&Ok(()));
        });
    }

    /// Runs a transaction over a network. If its result is unknown, the connection is given up, and with it the store:
    /// only a takeover finds out what was committed.
    async fn try_remote_transaction(
        &mut self,
        own: &mut [Box<dyn Job>],
        peer_jobs: &mut Vec<PeerJob>,
        settles: bool,
    ) -> Result<bool, StoreError> {
        let lost = self.lost.clone();
        let outcome = tokio::select! {
            biased;
            () = lost.cancelled() => Err(StoreError::Fenced),
            outcome = tokio::time::timeout(REMOTE_TIMEOUT, self.try_transaction(own, peer_jobs, settles)) => {
                outcome.unwrap_or_else(|_| Err(StoreError::silent("run a transaction")))
            }
        };
        if outcome.as_ref().is_err_and(StoreError::is_lost) {
            self.tx.conn.abandon();
        }
        outcome
    }

    /// Returns whether the database or the journal file was written.
    async fn try_transaction(
        &mut self,
        own: &mut [Box<dyn Job>],
        peer_jobs: &mut Vec<PeerJob>,
        settles: bool,
    ) -> Result<bool, StoreError> {
        self.tx.prepare().await?;
        let missing = self.tx.caches.missing(own.iter().map(|job| job.needs()));
        self.tx.load(missing).await?;
        for job in own {
            self.tx.run_job(&mut **job).await?;
        }
        if !peer_jobs.is_empty() {
            self.run_peer_jobs(peer_jobs).await?;
        }
        let begun = Instant::now();
        let writes = self.tx.commit(settles).await?;
        if writes {
            self.last_commit = begun.elapsed();
        }
        Ok(writes)
    }

    /// Runs jobs of other relays for about as long as a commit takes. So a job that arrives
    /// meanwhile waits at most twice as long.
    async fn run_peer_jobs(&mut self, peer_jobs: &mut Vec<PeerJob>) -> Result<(), StoreError> {
        let (begun, time) = (Instant::now(), self.last_commit.max(MIN_SLICE));
        let mut done = 0;
        while let Some(next) = peer_jobs.get_mut(done) {
            let start = Instant::now();
            self.tx.mostly_undeliverable = false;
            self.tx.run_job(&mut *next.job).await?;
            (next.took, next.mostly_undeliverable) = (start.elapsed(), self.tx.mostly_undeliverable);
            done += 1;
            // Charge the relay before the next job is chosen, so that another relay gets its turn.
            self.peer_queue.handle_work(&next.origin, next.took, next.mostly_undeliverable, Instant::now());
            if begun.elapsed() < time {
                peer_jobs.extend(self.peer_queue.poll_job(Instant::now()).map(PeerJob::from));
            }
        }
        let working = begun.elapsed();
        self.tx.flush_deferred().await?;
        // Deferred items are written in one batch. Each relay is charged in proportion to the time
        // of its jobs.
        let writing = begun.elapsed().saturating_sub(working);
        let all: Duration = peer_jobs.iter().map(|job| job.took).sum();
        for PeerJob { origin, took, mostly_undeliverable, .. } in peer_jobs {
            let share = took.as_secs_f64() / all.as_secs_f64().max(f64::MIN_POSITIVE);
            self.peer_queue.handle_work(
                origin,
                writing.mul_f64(share.min(1.0)),
                *mostly_undeliverable,
                Instant::now(),
            );
        }
        Ok(())
    }

    /// Adds the new items to the recent queues and runs the callbacks. Must be called after the
    /// commit.
    fn notify(&self, notifications: Notifications) {
        self.tx.shared.mailboxes.extend(notifications.delivered);
        self.tx.shared.lanes.extend(notifications.sent);
        self.tx.shared.shard_lanes.publish(notifications.parcels, &notifications.received);
        self.tx.shared.open_ends.extend(notifications.open_ends);
        for device in notifications.barred {
            (self.hooks.barred)(device);
        }
        for device in notifications.revoked {
            (self.hooks.revoked)(device);
        }
        for mailbox in notifications.mailboxes {
            (self.hooks.mailbox)(mailbox);
        }
        for event in notifications.wakes {
            (self.hooks.wake)(event);
        }
        for notice in notifications.slots {
            for reader in notice.readers.iter() {
                (self.hooks.slots)(*reader, notice.seen_by(reader));
            }
        }
        for lane in notifications.lanes {
            (self.hooks.lane)(lane);
        }
    }
}

/// A job of another relay in the current transaction.
struct PeerJob {
    origin: Domain,
    job: Box<dyn Job>,
    took: Duration,
    mostly_undeliverable: bool,
}

impl From<(Domain, Box<dyn Job>)> for PeerJob {
    fn from((origin, job): (Domain, Box<dyn Job>)) -> Self {
        Self { origin, job, took: Duration::ZERO, mostly_undeliverable: false }
    }
}

impl Tx {
    /// Runs a job, in a savepoint if it is isolated.
    async fn run_job(&mut self, job: &mut dyn Job) -> Result<(), StoreError> {
        if !job.isolated() {
            return job.run(self).await;
        }
        self.begin_savepoint().await?;
        if job.run(self).await.is_ok() { Ok(()) } else { self.roll_back_to_savepoint().await }
    }
}
