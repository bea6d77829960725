//! Shared state of the lane [`Schedule`], for the tasks that report events and the streams that it
//! controls.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use parking_lot::{Mutex, MutexGuard};
use posthouse_spec::Millis;
use tokio::sync::Notify;
use tokio::time::Instant;

use crate::host::LaneId;
use crate::schedule::{MAX_IDLE, Schedule};

/// Signals from the schedule to an open stream.
#[derive(Debug, Default)]
pub(crate) struct StreamControl {
    /// Notified when there are new items, or when the stream must stop.
    pub(crate) wake: Notify,
    stopping: AtomicBool,
}

impl StreamControl {
    /// Checks whether the stream must stop soon.
    pub(crate) fn is_stopping(&self) -> bool {
        self.stopping.load(Ordering::Acquire)
    }

    /// Requests the stream to stop soon.
    pub(crate) fn stop(&self) {
        self.stopping.store(true, Ordering::Release);
        self.wake.notify_one();
    }
}

/// State behind the lock.
#[derive(Default)]
pub(crate) struct SchedulerState {
    pub(crate) schedule: Schedule,
    /// Streams that are open or being opened. The schedule limits their number.
    pub(crate) streams: HashMap<LaneId, Arc<StreamControl>>,
    /// Lanes whose two ends seem to disagree. They are checked even if no items wait.
    pub(crate) diverged: HashSet<LaneId>,
    /// Woken lanes without a stream, whose waiting items must be counted.
    pub(crate) uncounted: HashSet<LaneId>,
    /// Set if a wake-up was refused for lack of capacity and must be repeated.
    pub(crate) at_capacity: bool,
    /// Time of the next timer of the schedule.
    pub(crate) timeout: Option<Millis>,
}

/// The lane schedule with its lock and its clock.
pub(crate) struct LaneScheduler {
    state: Mutex<SchedulerState>,
    started: Instant,
    /// Notified when the schedule may have new steps or an earlier timer.
    pub(crate) rescheduled: Notify,
}

impl LaneScheduler {
    pub(crate) fn new() -> Self {
        Self { state: Mutex::default(), started: Instant::now(), rescheduled: Notify::new() }
    }

    pub(crate) fn lock(&self) -> MutexGuard<'_, SchedulerState> {
        self.state.lock()
    }

    /// Returns the time of the schedule. It is monotonic and independent of the wall clock.
    pub(crate) fn now(&self) -> Millis {
        Millis(u64::try_from(self.started.elapsed().as_millis()).unwrap_or(u64::MAX))
    }

    /// Returns the time after `wait` milliseconds.
    pub(crate) fn after(&self, wait: u64) -> Millis {
        self.now().after(wait)
    }

    /// Reports that a stream starts to fetch items. Returns `false` if it has no permit and must
    /// wait.
    pub(crate) fn begin_fetch(&self, lane: &LaneId) -> bool {
        self.lock().schedule.handle_fetch(lane)
    }

    /// Reports that a stream found no more items. Returns `false` if it must fetch again.
    pub(crate) fn caught_up(&self, lane: &LaneId) -> bool {
        let mut state = self.lock();
        let idle = state.schedule.handle_caught_up(lane);
        let load = state.schedule.load();
        if idle && (load.ready > 0 || load.idle > MAX_IDLE) {
            // The permit is available for another lane.
            self.rescheduled.notify_one();
        }
        idle
    }

    /// Returns whether the two ends of the lane seemed to disagree, and clears the mark.
    pub(crate) fn take_diverged(&self, lane: &LaneId) -> bool {
        self.lock().diverged.remove(lane)
    }
}
