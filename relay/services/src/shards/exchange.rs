//! What the tasks and routes of one part of a store share.

use std::time::Duration;

use futures::FutureExt as _;
use posthouse_federation::Clock;
use posthouse_relay_store::{Part, Store};
use posthouse_spec::client::Refusal;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use crate::cluster::routes::Routes;
use crate::error::{ApiError, ApiResult};
use crate::sessions::{CatchUp, Ephemerals};

/// Pause before a request to another part is repeated.
pub(super) const RETRY: Duration = Duration::from_millis(100);

/// A part's end of its lanes.
pub struct Exchange {
    /// The part.
    pub store: Store,
    /// The ways to the other parts.
    pub routes: Routes,
    /// Takes the ephemerals of other parts, and has those for them.
    pub ephemerals: Ephemerals,
    /// Only a shard uses it.
    pub catch_up: CatchUp,
    /// The relay's clock.
    pub clock: Clock,
    /// Ends all tasks and streams.
    pub stop: CancellationToken,
    /// Tracks them.
    pub tasks: TaskTracker,
}

impl Exchange {
    pub(super) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        self.tasks.spawn(self.stop.clone().run_until_cancelled_owned(task).map(drop).boxed());
    }

    /// Checks the number that another part gives as its own.
    pub(super) fn peer(&self, number: u8) -> ApiResult<Part> {
        let peer = self.store.layout().others().iter().find(|peer| peer.0 == number);
        peer.ok_or_else(|| {
            ApiError::new(Refusal::Busy, "the number of shards has changed; restart this node")
        })
    }
}
