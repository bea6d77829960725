//! Leaving a room, and removing accounts that leave.

use posthouse_spec::cbor::{Cbor as _, List};
use posthouse_spec::room::{Departures, LeaveClaim};
use posthouse_spec::{AccountId, Domain, PublicKey, Signed};

use super::room::Room;
use crate::room::{RoomError, leave};
use crate::secret::SigningKey;

/// Maximum number of leaves in the claim of an account that moves, so that it fits into a card.
const MAX_MOVING_LEAVES: usize = 12;

impl Room {
    /// Creates the claim with which this account leaves, signed by this device's key. Any member
    /// may commit the removal.
    ///
    /// # Errors
    /// This device is no longer in the room.
    pub fn leave_claim(&self, device: &SigningKey) -> Result<Signed<LeaveClaim>, RoomError> {
        let own = self.own_leaf().ok_or(RoomError::NotMember)?;
        let leaves = List::new(self.leaf_keys(&own.account)).map_err(RoomError::Departures)?;
        Ok(device.sign(&LeaveClaim { room: self.id, account: own.account, leaves, home: None }))
    }

    /// Creates the claims with which any member may replace this account's leaves by leaves with
    /// another home. The commit needs all of them.
    ///
    /// # Errors
    /// This device is no longer in the room.
    pub fn move_claims(
        &self,
        device: &SigningKey,
        home: &Domain,
    ) -> Result<Vec<Signed<LeaveClaim>>, RoomError> {
        let account = self.own_leaf().ok_or(RoomError::NotMember)?.account;
        let claim = |leaves: &[PublicKey]| {
            let leaves = List::new(leaves.to_vec()).map_err(RoomError::Departures)?;
            Ok(device.sign(&LeaveClaim { room: self.id, account, leaves, home: Some(home.clone()) }))
        };
        self.leaf_keys(&account).chunks(MAX_MOVING_LEAVES).map(claim).collect()
    }

    /// Returns the leaves that a leave claim covers. The result is empty if they were already
    /// removed.
    ///
    /// # Errors
    /// [`RoomError::Leave`]: the claim is invalid in this room.
    pub fn check_leave(&self, word: &Signed<LeaveClaim>) -> Result<Vec<u32>, RoomError> {
        leave::leaves_of(self.id, &self.roster, word).map_err(RoomError::Leave)
    }

    fn leaf_keys(&self, account: &AccountId) -> Vec<PublicKey> {
        let leaves = self.roster.iter().filter(|entry| entry.member.account == *account);
        leaves.map(|entry| entry.claim.leaf_key).collect()
    }
}

/// Returns the authenticated data for a commit with these leave claims.
pub(super) fn departures(words: Vec<Signed<LeaveClaim>>) -> Result<Vec<u8>, RoomError> {
    if words.is_empty() {
        return Ok(Vec::new());
    }
    Ok(Departures { claims: List::new(words).map_err(RoomError::Departures)? }.to_cbor())
}
