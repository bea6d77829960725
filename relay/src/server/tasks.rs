//! Periodic background tasks.
//!
//! Tasks that are started once are boxed, here and elsewhere. tokio compiles its machinery again for each type of future.

use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt as _;
use futures::future::BoxFuture;
use posthouse_relay_config::DirectorySettings;
use posthouse_relay_operator::backup::{last_backup, share_last_backup};
use posthouse_relay_services::app::App;
use posthouse_relay_services::federation::digests::DigestExchange;
use posthouse_relay_services::metrics::{
    DISK_FREE, DISK_SIZE, EXPIRED, LANE_OLDEST, LAST_BACKUP, gauge_value,
};
use posthouse_relay_services::neighbours;
use posthouse_relay_services::sessions::SessionContext;
use posthouse_relay_store::{ExpiredCounts, Store, expire_former_copy};
use posthouse_spec::Millis;
use tokio::time::{MissedTickBehavior, interval};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::certificates;
use super::certificates::{Certificates, CheckTrigger};
use super::load::LoadMeter;
use super::process::Process;

/// Interval between two deletions of expired items.
const SWEEP: Duration = Duration::from_secs(60 * 60);
/// Interval between two searches for chunks without a file.
const DAY: Duration = Duration::from_secs(24 * 60 * 60);
/// Number of devices whose activity is stored in one transaction.
const ACTIVITY_PART: usize = 200;
/// Longest interval between two searches for losses of which devices were not told yet.
const LOSSES: Duration = Duration::from_secs(60);
/// Interval between two updates of gauges and histograms.
const GAUGES: Duration = Duration::from_secs(10);

/// Starts the tasks. They end when `stop` is cancelled.
pub(super) fn spawn(tasks: &TaskTracker, stop: &CancellationToken, app: &App, retention_ms: u64) {
    app.rooms.spawn(&app.clock, tasks, stop);

    let (store, clock) = (app.store.clone(), Arc::clone(&app.clock));
    tasks.spawn(every(SWEEP, stop.clone(), move || {
        let (store, now) = (store.clone(), clock());
        async move {
            if let Err(error) = expire_former_copy(store.folder(), now) {
                tracing::warn!(%error, "cannot delete the copy from before the last upgrade; retrying in an hour");
            }
            if let Err(error) = share_last_backup(&store).await {
                tracing::warn!(%error, "cannot store the time of the last backup; retrying in an hour");
            }
            if let Err(error) = store.expire_reports(now).await {
                tracing::warn!(%error, "cannot delete closed reports; retrying in an hour");
            }
            if let Err(error) = store.sweep_admissions(now).await {
                tracing::warn!(%error, "cannot delete expired registration data; retrying in an hour");
            }
            // Last, because it removes deleted data from the write-ahead log.
            sweep(&store, now, retention_ms).await;
        }
    }));
    record_activity(tasks, stop, &app.sockets);

    tasks.spawn(app.blobs.clone().end_transfers(stop.clone()).boxed());
    let blobs = app.blobs.clone();
    tasks.spawn(every(SWEEP, stop.clone(), move || {
        let blobs = blobs.clone();
        async move {
            if let Err(error) = blobs.expire().await {
                tracing::warn!(%error, "expired files could not be deleted; retrying in an hour");
            }
        }
    }));
    let blobs = app.blobs.clone();
    tasks.spawn(every(DAY, stop.clone(), move || {
        let blobs = blobs.clone();
        async move {
            if let Err(error) = blobs.sweep().await {
                tracing::warn!(%error, "leftovers of files could not be deleted; retrying in a day");
            }
        }
    }));

    let (blobs, store, clock) = (app.blobs.clone(), app.store.clone(), Arc::clone(&app.clock));
    tasks.spawn(every(GAUGES, stop.clone(), move || {
        let (blobs, store, now) = (blobs.clone(), store.clone(), clock());
        async move {
            read_lags(&store, now).await;
            blobs.measure().await;
            if let Ok(disk) = rustix::fs::statvfs(store.folder()) {
                metrics::gauge!(DISK_FREE).set(gauge_value(disk.f_bavail.saturating_mul(disk.f_frsize)));
                metrics::gauge!(DISK_SIZE).set(gauge_value(disk.f_blocks.saturating_mul(disk.f_frsize)));
            }
            if let Ok(Some(made)) = last_backup(&store).await {
                metrics::gauge!(LAST_BACKUP).set(gauge_value(made.0 / 1000));
            }
        }
    }));
}

/// Starts the tasks of a shard.
pub(super) fn tend_mailboxes(
    tasks: &TaskTracker,
    stop: &CancellationToken,
    context: &SessionContext,
    retention_ms: u64,
) {
    let (store, clock) = (context.store.clone(), Arc::clone(&context.clock));
    tasks.spawn(every(SWEEP, stop.clone(), move || {
        let (store, now) = (store.clone(), clock());
        async move { sweep(&store, now, retention_ms).await }
    }));
    record_activity(tasks, stop, context);
}

async fn sweep(store: &Store, now: Millis, retention_ms: u64) {
    match store.sweep(now, retention_ms).await {
        Ok(swept) => count_expired(swept),
        Err(error) => tracing::warn!(%error, "expired items could not be deleted; retrying in an hour"),
    }
}

/// Starts to record that the connected devices are in use.
fn record_activity(tasks: &TaskTracker, stop: &CancellationToken, context: &SessionContext) {
    let (sessions, store, clock) =
        (context.sessions.clone(), context.store.clone(), Arc::clone(&context.clock));
    tasks.spawn(every(SWEEP, stop.clone(), move || {
        let (store, now, devices) = (store.clone(), clock(), sessions.devices());
        async move {
            // In parts, so that messages do not wait for this.
            for part in devices.chunks(ACTIVITY_PART) {
                if let Err(error) = store.record_activity(now, part.to_vec()).await {
                    tracing::warn!(%error, "cannot record account activity; retrying in an hour");
                }
            }
        }
    }));
}

/// Starts to suspend guests whose stay is over, and to delete people who were removed long enough ago.
pub(super) fn expire_people(
    tasks: &TaskTracker,
    stop: &CancellationToken,
    app: &App,
    directory: &DirectorySettings,
) {
    let (sessions, store, clock) = (app.sockets.sessions.clone(), app.store.clone(), Arc::clone(&app.clock));
    let DirectorySettings { enabled, delete_after_ms, .. } = *directory;
    tasks.spawn(every(SWEEP, stop.clone(), move || {
        let (sessions, store, now) = (sessions.clone(), store.clone(), clock());
        let update = async move {
            if enabled {
                store.index_people().await?;
            }
            for account in store.expire_guests(now).await? {
                sessions.suspend_account(&account);
            }
            store.delete_removed_people(now, Millis(now.0.saturating_sub(delete_after_ms))).await
        };
        update.map(|done| {
            if let Err(error) = done {
                tracing::warn!(%error, "cannot update the people; retrying in an hour");
            }
        })
    }));
}

/// Starts the regular contact with other relays, and the notices about what restores have lost.
pub(super) fn check_neighbours(tasks: &TaskTracker, stop: &CancellationToken, app: &App, period: Duration) {
    let (store, network, clock) = (app.store.clone(), app.network.clone(), Arc::clone(&app.clock));
    tasks.spawn(every(period, stop.clone(), move || {
        let (store, network, clock) = (store.clone(), network.clone(), Arc::clone(&clock));
        async move {
            // A node that starts dials all of them anyway.
            tokio::time::sleep(period / 10).await;
            if let Err(error) = neighbours::contact_all(&store, &network, &clock).await {
                tracing::warn!(%error, "cannot record which relays answer; retrying later");
            }
        }
    }));
    let (store, clock) = (app.store.clone(), Arc::clone(&app.clock));
    tasks.spawn(every(period.min(LOSSES), stop.clone(), move || {
        let (store, now) = (store.clone(), clock());
        async move {
            let before = Millis(now.0.saturating_sub(period.min(LOSSES).as_secs() * 1000));
            if let Err(error) =
                store.announce_restores(now).await.and(store.report_lost_rooms(now, before).await)
            {
                tracing::warn!(%error, "cannot notify devices of lost messages; retrying in a minute");
            }
        }
    }));
}

/// Starts to measure the load, and to keep the histograms small. `used` returns the used parts of the connections and of the queue of
/// writes.
pub(super) fn measure_load(process: &Process, used: impl Fn() -> (f64, f64) + Send + 'static) {
    let (mut load, recorder) = (LoadMeter::default(), process.metrics.recorder.clone());
    process.tasks.spawn(every(GAUGES, process.stop.clone(), move || {
        if let Some(recorder) = &recorder {
            recorder.run_upkeep();
        }
        let (sockets, writes) = used();
        load.measure(sockets, writes);
        std::future::ready(())
    }));
}

/// Starts the periodic check of the certificate files.
pub(super) fn check_certificates(tasks: &TaskTracker, stop: &CancellationToken, certificates: &Certificates) {
    let certificates = certificates.clone();
    tasks.spawn(every(certificates::CHECK_INTERVAL, stop.clone(), move || {
        let certificates = certificates.clone();
        async move { drop(certificates.check(CheckTrigger::Interval).await) }
    }));
}

/// Starts the comparison of room digests with other relays, and their gossip if an interval is
/// given.
pub(super) fn exchange_digests(
    tasks: &TaskTracker,
    stop: &CancellationToken,
    digests: &Arc<DigestExchange>,
    gossip: Option<Duration>,
) {
    let (comparing, until) = (Arc::clone(digests), stop.clone());
    tasks.spawn(async move { comparing.run_comparisons(until).await }.boxed());
    if let Some(interval) = gossip {
        let (gossiping, until) = (Arc::clone(digests), stop.clone());
        tasks.spawn(async move { gossiping.run_gossip(interval, until).await }.boxed());
    }
}

/// Returns a task that does some work periodically. The work is cancelled at any point, because a hand-over waits for it.
fn every<F: Future<Output = ()> + Send + 'static>(
    period: Duration,
    stop: CancellationToken,
    mut work: impl FnMut() -> F + Send + 'static,
) -> BoxFuture<'static, ()> {
    repeat(period, stop, Box::new(move || work().boxed())).boxed()
}

async fn repeat(
    period: Duration,
    stop: CancellationToken,
    mut work: Box<dyn FnMut() -> BoxFuture<'static, ()> + Send>,
) {
    let mut ticks = interval(period);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            _ = ticks.tick() => stop.run_until_cancelled(work()).await.unwrap_or(()),
        }
    }
}

fn count_expired(swept: ExpiredCounts) {
    for (queue, expired) in [("mailbox", swept.mailbox), ("outbox", swept.outbox), ("aside", swept.aside)] {
        if expired > 0 {
            tracing::info!(
                queue,
                expired,
                "items expired after the retention time; their senders are notified"
            );
        }
        metrics::counter!(EXPIRED, "queue" => queue).increment(expired);
    }
}

/// Updates the gauges of the lanes, including those to unreachable and denied relays.
async fn read_lags(store: &Store, now: Millis) {
    let lanes = match store.outgoing_lanes().await {
        Ok(lanes) => lanes,
        Err(error) => {
            tracing::debug!(%error, "the ages of waiting items cannot be read now");
            return;
        }
    };
    for lane in lanes {
        let waited = lane.oldest.map_or(0, |at| now.0.saturating_sub(at.0) / 1000);
        let seconds = f64::from(u32::try_from(waited).unwrap_or(u32::MAX));
        if let Some(mut labels) = posthouse_federation::lane_labels(&lane.peer) {
            labels.push(metrics::Label::new("class", lane.class.name()));
            metrics::gauge!(LANE_OLDEST, labels).set(seconds);
        }
    }
}
