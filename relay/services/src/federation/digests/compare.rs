//! Comparison of digests with a relay that has just connected. This works without gossip, and also
//! for rooms whose digest key is missing.

use std::time::Duration;

use futures::future::{BoxFuture, join, join_all};
use posthouse_spec::peer::{RoomRequest, RoomResponse};
use posthouse_spec::{Domain, RoomId};
use tokio_util::sync::CancellationToken;

use super::exchange::DigestExchange;
use crate::hub::{HubLink as _, LinkError};

/// Maximum number of simultaneous comparisons.
const MAX_COMPARISONS: usize = 8;
/// Interval at which interrupted comparisons are continued.
const RETRY: Duration = Duration::from_secs(60);

impl DigestExchange {
    /// Compares digests with every relay that connects, until `stop` is cancelled.
    pub fn run_comparisons(&self, stop: CancellationToken) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let comparing = (0..MAX_COMPARISONS).map(|_| self.compare_connected());
            stop.run_until_cancelled(join(join_all(comparing), self.retry_interrupted())).await;
        })
    }

    async fn retry_interrupted(&self) {
        loop {
            tokio::time::sleep(RETRY).await;
            let interrupted = std::mem::take(&mut *self.interrupted.lock());
            for (relay, after) in interrupted {
                // Otherwise the next connection starts another comparison.
                if self.network.federation().is_some_and(|federation| federation.knows_digests(&relay)) {
                    self.schedule(&relay, after);
                }
            }
        }
    }

    async fn compare_connected(&self) {
        loop {
            let (relay, mut after) = self.next_connected().await;
            if let Err(error) = self.store.end_silence(&relay).await {
                tracing::warn!(%relay, %error, "a contact could not be recorded; the next check does it");
            }
            if let Err(error) = self.compare(&relay, &mut after).await {
                tracing::debug!(%relay, %error, "digests could not be compared; this is retried later");
                self.interrupted.lock().insert(relay, after);
            }
        }
    }

    /// Compares the rooms after the id `after` with one relay, and advances that id. Both relays ask, because only the answer tells a
    /// relay that it has left a room. Gossip cannot: such a relay no longer gets the room's digest key.
    async fn compare(&self, relay: &Domain, after: &mut Option<RoomId>) -> Result<(), LinkError> {
        loop {
            let run = self.rooms.shared_with(relay, *after).await.map_err(|e| LinkError(e.to_string()))?;
            let (last, end) = (run.last, run.digests.last().map(|last| last.room));
            match self.network.room(relay, RoomRequest::Digests(run)).await? {
                RoomResponse::Digests(differ) => {
                    for other in differ.into_vec() {
                        self.rooms.suspect(other.room, relay, other.digest);
                    }
                }
                RoomResponse::Refused(no) => return Err(LinkError(no.detail.to_string())),
                _ => return Err(LinkError("it sent an unexpected answer".into())),
            }
            if last || end.is_none() {
                return Ok(());
            }
            *after = end;
        }
    }
}
