//! Fetches missing decisions from other relays.

use posthouse_relay_store::RoomRow;
use posthouse_spec::peer::room::FetchDecisions;
use posthouse_spec::peer::{RoomRequest, RoomResponse};
use posthouse_spec::room::Decided;
use posthouse_spec::{Domain, Epoch, Millis, RoomId};

use super::follow::{FollowFault, FollowOutcome, ReceivedDecision};
use super::observers::CachedObserver;
use super::service::{LinkError, RoomService};

/// Maximum number of requests in one catch-up. A room that is further behind continues in the next
/// round.
const MAX_FETCHES: usize = 64;

fn unknown() -> FollowFault {
    FollowFault::Invalid("the room is unknown here".into())
}

impl RoomService {
    /// Sends a request about a room to another relay.
    pub(super) async fn send_request(
        &self,
        hub: &Domain,
        request: RoomRequest,
    ) -> Result<RoomResponse, LinkError> {
        match self.inner.link.get() {
            Some(link) => link.room(hub, request).await,
            None => Err(LinkError("this relay is not connected to other relays yet".into())),
        }
    }

    /// Brings a room up to the epoch of its hub. Errors are logged.
    pub(super) async fn catch_up(&self, now: Millis, room: RoomId) {
        let mut cached = self.inner.observers.lock(room).await;
        if let Err(fault) = self.fetch_missing(now, &mut cached, room).await {
            tracing::warn!(%room, %fault, "a room that is behind cannot catch up now");
        }
    }

    /// Fetches and applies decisions until the hub has no more. The caller holds the lock on the
    /// room. Returns the resulting state.
    pub(super) async fn fetch_missing(
        &self,
        now: Millis,
        cached: &mut CachedObserver,
        room: RoomId,
    ) -> Result<RoomRow, FollowFault> {
        let mut row = self.active_row(room, None).await?.ok_or_else(unknown)?;
        for _ in 0..MAX_FETCHES {
            if row.hub == self.inner.own {
                return Ok(row);
            }
            let (decisions, hubs_epoch) = self.fetch_decisions(room, row.epoch, &row.hub).await?;
            if decisions.is_empty() {
                return Ok(row);
            }
            row = self.follow_decisions(now, cached, row, room, decisions).await?;
            if row.epoch >= hubs_epoch {
                break;
            }
        }
        Ok(row)
    }

    /// Fetches decisions of this relay itself from another relay, after the local store was
    /// restored from a copy. The lock on the room is not held during the requests, because no
    /// device can commit in the meantime.
    pub(super) async fn recover_own_decisions(
        &self,
        now: Millis,
        room: RoomId,
        relay: &Domain,
    ) -> Result<(), FollowFault> {
        for _ in 0..MAX_FETCHES {
            let row = self.active_row(room, Some(&self.inner.own)).await?.ok_or_else(unknown)?;
            let (decisions, _) = self.fetch_decisions(room, row.epoch, relay).await?;
            if decisions.is_empty() {
                return Ok(());
            }
            for decided in &decisions {
                self.check_own_signature(decided).await?;
            }
            let mut cached = self.inner.observers.lock(room).await;
            let row = self.active_row(room, Some(&self.inner.own)).await?.ok_or_else(unknown)?;
            self.follow_decisions(now, &mut cached, row, room, decisions).await?;
        }
        Ok(())
    }

    async fn follow_decisions(
        &self,
        now: Millis,
        cached: &mut CachedObserver,
        mut row: RoomRow,
        room: RoomId,
        decisions: Vec<Decided>,
    ) -> Result<RoomRow, FollowFault> {
        for decided in decisions {
            let received = ReceivedDecision { room, decided, bundle: None, place: None };
            if self.follow(now, cached, &row, received).await? == FollowOutcome::Ahead {
                return Err(FollowFault::Invalid("the answer skips epochs".into()));
            }
            row = self.active_row(room, None).await?.ok_or_else(unknown)?;
        }
        Ok(row)
    }

    /// Accepts a returned decision of this relay only if the current ordering key signed it.
    /// A thief of an earlier key could have forged it.
    async fn check_own_signature(&self, decided: &Decided) -> Result<(), FollowFault> {
        let own = self.inner.manifests.manifest(&self.inner.own).await;
        let own = own.map_err(|error| FollowFault::Later(error.0))?;
        if decided.decision.kid() == own.ordering {
            return Ok(());
        }
        let why = "it should be this relay's own decision, but the current ordering key did not sign it";
        Err(FollowFault::Invalid(why.into()))
    }

    /// Returns decisions since an epoch, and the current epoch of the other relay.
    pub(super) async fn fetch_decisions(
        &self,
        room: RoomId,
        from: Epoch,
        source: &Domain,
    ) -> Result<(Vec<Decided>, Epoch), FollowFault> {
        let request = RoomRequest::Decisions(FetchDecisions { room, from });
        match self.send_request(source, request).await {
            Ok(RoomResponse::Decisions(answer)) => Ok((answer.decided.into_vec(), answer.epoch)),
            Ok(RoomResponse::Refused(no)) => {
                Err(FollowFault::Later(format!("{source} refuses: {} ({})", no.reason, no.detail)))
            }
            Ok(_) => Err(FollowFault::Later(format!("{source} sent an unexpected answer"))),
            Err(error) => Err(FollowFault::Later(error.0)),
        }
    }
}
