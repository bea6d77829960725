//! Leaving a room, and removing accounts that leave.

use posthouse_spec::cbor::List;
use posthouse_spec::room::LeaveClaim;
use posthouse_spec::{Domain, Signed};

use super::room::Room;
use crate::room::{RoomError, leave};
use crate::secret::SigningKey;

impl Room {
    /// Creates the claim with which this account leaves, signed by this device's key. Any member
    /// may commit the removal.
    ///
    /// # Errors
    /// This device is no longer in the room.
    pub fn leave_claim(&self, device: &SigningKey) -> Result<Signed<LeaveClaim>, RoomError> {
        Ok(device.sign(&self.own_claim(None)?))
    }

    /// Creates the claim with which any member may replace this account's leaves by leaves with
    /// another home.
    ///
    /// # Errors
    /// This device is no longer in the room.
    pub fn move_claim(&self, device: &SigningKey, home: &Domain) -> Result<Signed<LeaveClaim>, RoomError> {
        Ok(device.sign(&self.own_claim(Some(home.clone()))?))
    }

    /// Returns the leaves that a leave claim covers. The result is empty if they were already
    /// removed.
    ///
    /// # Errors
    /// [`RoomError::Leave`]: the claim is invalid in this room.
    pub fn check_leave(&self, word: &Signed<LeaveClaim>) -> Result<Vec<u32>, RoomError> {
        leave::leaves_of(self.id, &self.roster, word).map_err(RoomError::Leave)
    }

    fn own_claim(&self, home: Option<Domain>) -> Result<LeaveClaim, RoomError> {
        let account = self.own_leaf().ok_or(RoomError::NotMember)?.account;
        let leaves = self.roster.iter().filter(|entry| entry.member.account == account);
        let leaves =
            List::new(leaves.map(|entry| entry.claim.leaf_key).collect()).map_err(RoomError::Departures)?;
        Ok(LeaveClaim { room: self.id, account, leaves, home, left: None })
    }
}
