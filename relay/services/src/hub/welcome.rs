//! Handles a Welcome into a room that is new for this relay.

use std::collections::BTreeSet;

use posthouse_crypto::room::Observer;
use posthouse_federation::host::MAX_LANE_ITEM;
use posthouse_relay_store::{Invitation, LanePosition, StepOutcome};
use posthouse_spec::envelope::WelcomeItem;
use posthouse_spec::{AccountId, Domain, Epoch, Millis};

use super::create::room_state;
use super::decide::check_size;
use super::follow::{FollowFault, FollowOutcome};
use super::observers::{CachedObserver, blocking};
use super::service::RoomService;

impl RoomService {
    /// Joins a room that is new for this relay. The caller holds the lock on the room.
    pub(super) async fn join_room(
        &self,
        now: Millis,
        cached: &mut CachedObserver,
        origin: &Domain,
        item: WelcomeItem,
        place: Option<LanePosition>,
    ) -> Result<FollowOutcome, FollowFault> {
        check_size(&item.decided, Some(&item.bundle), MAX_LANE_ITEM)
            .map_err(|error| FollowFault::Invalid(error.to_string()))?;
        let group_info = item.bundle.group_info.clone();
        let observer = blocking(move || Observer::from_group_info(&group_info))
            .await?
            .map_err(|error| FollowFault::Invalid(format!("the group info is invalid: {error}")))?;
        let leader = &observer.context().ordering.leader;
        if observer.room() != item.room || leader.domain != *origin || item.hub != *origin {
            let why = "the group info is for another room, or names another hub than the relay that sent it";
            return Err(FollowFault::Invalid(why.into()));
        }
        let decision = self.check_decision(item.room, leader, &item.decided).await?;
        if decision.epoch.next() != observer.epoch() {
            let why = format!(
                "the decision ends epoch {}, but the group info has epoch {}",
                decision.epoch,
                observer.epoch()
            );
            return Err(FollowFault::Invalid(why));
        }
        let (state, observer) = blocking(move || (room_state(&observer, true), observer)).await?;
        if !state.roster.has_relay(&self.inner.own) {
            return Err(FollowFault::Invalid("the commit leaves no user of this relay in the room".into()));
        }
        let claimants: BTreeSet<AccountId> = state.roster.entries().map(|entry| entry.account).collect();
        let invitation = Invitation {
            room: item.room,
            epoch: Epoch(decision.epoch.0),
            decided: item.decided,
            bundle: item.bundle,
            claimants,
        };
        match self.inner.store.adopt_room(now, state, invitation, decision.commit, place).await? {
            StepOutcome::Done { without } => {
                cached.keep(observer);
                Ok(FollowOutcome::Applied { without })
            }
            StepOutcome::NoTicket { without } => Ok(FollowOutcome::Applied { without }),
            StepOutcome::Repeat => Ok(FollowOutcome::Applied { without: Vec::new() }),
            StepOutcome::Moved => Err(FollowFault::Later("the room was added in the meantime".into())),
        }
    }
}
