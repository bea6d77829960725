//! Comparison of digests with a relay that has just connected. This works without gossip, and also
//! for rooms whose digest key is missing.

use futures::future::{BoxFuture, join_all};
use posthouse_spec::Domain;
use posthouse_spec::peer::{RoomRequest, RoomResponse};
use tokio_util::sync::CancellationToken;

use super::exchange::DigestExchange;
use crate::hub::{HubLink as _, LinkError};

/// Maximum number of simultaneous comparisons.
const MAX_COMPARISONS: usize = 8;

impl DigestExchange {
    /// Compares digests with every relay that connects, until `stop` is cancelled.
    pub fn run_comparisons(&self, stop: CancellationToken) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let comparing = (0..MAX_COMPARISONS).map(|_| self.compare_connected());
            stop.run_until_cancelled(join_all(comparing)).await;
        })
    }

    async fn compare_connected(&self) {
        loop {
            let relay = self.next_connected().await;
            if let Err(error) = self.store.end_silence(&relay).await {
                tracing::warn!(%relay, %error, "a contact could not be recorded; the next check does it");
            }
            if let Err(error) = self.compare(&relay).await {
                tracing::debug!(%relay, %error,
                    "digests could not be compared; gossip or the next connection makes up for it");
            }
        }
    }

    /// Compares digests with one relay. Only one of the two relays sends a request; both see the
    /// differences.
    async fn compare(&self, relay: &Domain) -> Result<(), LinkError> {
        if self.store.domain() > relay {
            return Ok(());
        }
        let mut after = None;
        loop {
            let run = self.rooms.shared_with(relay, after).await.map_err(|e| LinkError(e.to_string()))?;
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
            after = end;
        }
    }
}
