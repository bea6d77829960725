//! State of a room that this device stores in addition to the MLS group: its pending commit, and
//! the past epochs whose messages it can still decrypt.

use posthouse_spec::cbor::{Cbor, List, Octets};
use posthouse_spec::limits::{MAX_BODY, MAX_DEPARTURES, MAX_EVENT};
use posthouse_spec::{CommitHash, Epoch, RoomId, record};

use super::Keys;
use super::storage::Kind;
use crate::room::RoomError;

/// Maximum number of past epochs whose message secrets are kept. An epoch's secrets are deleted
/// when all relays have ended it. So the limit is reached only if a relay is unreachable for that
/// many commits.
pub(super) const MAX_PAST_EPOCHS: usize = 32;

/// Maximum length of a commit's authenticated data, bytes.
const MAX_DEPARTURES_LEN: usize = MAX_DEPARTURES * MAX_EVENT + MAX_BODY;

record! {
    /// This device's state of one room.
    pub(super) struct LocalState {
        /// Hash of this device's commit that waits for its decision.
        1 => pending: Option<CommitHash>,
        /// The oldest epoch whose messages can be decrypted.
        2 => oldest: Epoch,
        /// Ended epochs that are newer than an epoch which has not ended. Their secrets are deleted
        /// together with those of the older one.
        3 => over: List<Epoch, MAX_PAST_EPOCHS>,
        /// `true` if the pending commit is a rejoin of this device.
        4 => rejoining: bool,
        /// Authenticated data of the pending commit, if it has any.
        5 => departures: Option<Octets<MAX_DEPARTURES_LEN>>,
        /// `true` if a commit removed this device. The device stays in the last epoch, in order to
        /// decrypt messages that still arrive.
        6 => removed: Option<bool>,
    }
}

impl LocalState {
    /// Returns the state of a room that this device enters in an epoch.
    pub(super) fn new(first: Epoch) -> Self {
        let over = List::default();
        Self { pending: None, oldest: first, over, rejoining: false, departures: None, removed: None }
    }

    /// Checks whether this device was removed from the room.
    pub(super) fn is_removed(&self) -> bool {
        self.removed == Some(true)
    }

    /// Loads the state of a room.
    pub(super) fn load(keys: &Keys, room: &RoomId) -> Result<Self, RoomError> {
        let bytes = keys
            .store()
            .fetch_own(Kind::LocalState, room.as_bytes())
            .map_err(|error| RoomError::BadState(error.to_string()))?
            .ok_or(RoomError::UnknownRoom(*room))?;
        Self::from_cbor(&bytes).map_err(|fault| RoomError::BadState(fault.to_string()))
    }

    /// Stores the state of a room.
    pub(super) fn save(&self, keys: &mut Keys, room: &RoomId) {
        keys.store().put_own(Kind::LocalState, room.as_bytes(), &self.to_cbor());
    }

    /// Deletes the state of a room.
    pub(super) fn delete(keys: &mut Keys, room: &RoomId) {
        keys.store().forget_own(Kind::LocalState, room.as_bytes());
    }

    /// Clears the pending commit after it was merged or dropped.
    pub(super) fn clear_pending(&mut self) {
        self.pending = None;
        self.departures = None;
    }

    /// Checks whether messages of a past epoch can be decrypted.
    pub(super) fn opens(&self, epoch: Epoch) -> bool {
        epoch >= self.oldest && !self.over.contains(&epoch)
    }

    /// Enters an epoch, and drops past epochs above the limit.
    pub(super) fn advance(&mut self, current: Epoch) {
        self.oldest = self.oldest.max(Epoch(current.0.saturating_sub(MAX_PAST_EPOCHS as u64)));
        self.tidy();
    }

    /// Ends a past epoch. MLS can delete secrets only in order, from the oldest epoch on. So an
    /// epoch in between is stored until the older ones have ended.
    pub(super) fn end(&mut self, epoch: Epoch) {
        if epoch >= self.oldest && !self.over.contains(&epoch) {
            let mut over = std::mem::take(&mut self.over).into_vec();
            over.push(epoch);
            over.sort_unstable();
            self.over = List::new(over).unwrap_or_default();
        }
        self.tidy();
    }

    /// Moves `oldest` after the epochs that have ended, and removes these from the list.
    fn tidy(&mut self) {
        while self.over.contains(&self.oldest) {
            self.oldest = self.oldest.next();
        }
        let kept = std::mem::take(&mut self.over).into_vec().into_iter().filter(|epoch| *epoch > self.oldest);
        self.over = List::new(kept.collect()).unwrap_or_default();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn epochs_end_in_order() {
        let mut state = LocalState::new(Epoch(3));
        state.end(Epoch(5));
        state.end(Epoch(4));
        assert_eq!((state.oldest, state.over.len()), (Epoch(3), 2));
        assert!(state.opens(Epoch(3)) && !state.opens(Epoch(4)) && !state.opens(Epoch(2)));
        state.end(Epoch(3));
        assert_eq!((state.oldest, state.over.len()), (Epoch(6), 0));
        state.end(Epoch(1));
        assert_eq!((state.oldest, state.over.len()), (Epoch(6), 0), "what is forgotten stays so");
    }

    #[test]
    fn no_more_is_kept_than_the_bound() {
        let mut state = LocalState::new(Epoch(0));
        for epoch in (1..=MAX_PAST_EPOCHS as u64).rev() {
            state.end(Epoch(epoch));
        }
        state.advance(Epoch(MAX_PAST_EPOCHS as u64));
        assert_eq!(state.oldest, Epoch(0));
        state.advance(Epoch(MAX_PAST_EPOCHS as u64 + 1));
        assert_eq!((state.oldest, state.over.len()), (Epoch(MAX_PAST_EPOCHS as u64 + 1), 0));
    }
}
