//! Leave claims: with the signed claim of an account, any member may remove its leaves.
//!
//! A claim contains the signature keys of the leaves, but no epoch. So it stays valid if the room
//! enters a new epoch before a member has committed the removal.

use std::collections::BTreeSet;

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::policy::Member;
use posthouse_spec::room::{Departures, LeaveClaim};
use posthouse_spec::{PublicKey, RoomId, Signed};

use super::error::LeaveFault;
use super::{RoomError, RosterMember};
use crate::sign::{VerifyError, verify};

/// Returns the leaves of `roster` that a leave claim covers, in the order of the tree. The result
/// is empty if they were already removed.
///
/// # Errors
/// The claim is invalid in this room.
pub(super) fn leaves_of(
    room: RoomId,
    roster: &[RosterMember],
    word: &Signed<LeaveClaim>,
) -> Result<Vec<u32>, LeaveFault> {
    let label = posthouse_spec::labels::LEAVE;
    let claimed = word.peek().map_err(|fault| VerifyError::Malformed { label, fault })?;
    let signer = roster
        .iter()
        .map(|entry| &entry.member)
        .find(|member| member.account == claimed.account && PublicKey::from(member.device) == word.kid())
        .ok_or(LeaveFault::WrongSigner)?;
    let claim = verify(word, &PublicKey::from(signer.device))?;
    if claim.room != room {
        return Err(LeaveFault::OtherRoom);
    }
    let named: BTreeSet<&PublicKey> = claim.leaves.iter().collect();
    let goes = |entry: &&RosterMember| {
        entry.member.account == claim.account && named.contains(&entry.claim.leaf_key)
    };
    Ok(roster.iter().filter(goes).map(|entry| entry.member.leaf).collect())
}

/// Returns those of the removed leaves that the leave claims in the commit's authenticated data
/// cover.
///
/// # Errors
/// The data is neither empty nor [`Departures`], or a claim is invalid or covers no removed leaf.
pub(super) fn departed(
    room: RoomId,
    roster: &[RosterMember],
    aad: &[u8],
    removed: &[u32],
) -> Result<Vec<u32>, RoomError> {
    if aad.is_empty() {
        return Ok(Vec::new());
    }
    let departures = Departures::from_cbor(aad).map_err(RoomError::Departures)?;
    let mut left = Vec::new();
    for word in departures.claims.iter() {
        let goes = leaves_of(room, roster, word).map_err(RoomError::Leave)?;
        let gone: Vec<u32> = goes.into_iter().filter(|leaf| removed.contains(leaf)).collect();
        if gone.is_empty() {
            return Err(RoomError::Leave(LeaveFault::NoLeafRemoved));
        }
        left.extend(gone);
    }
    Ok(left)
}

/// Checks whether a valid commit uses the claim of an account that moves, without adding the
/// account at its new home.
pub(super) fn drops_mover(aad: &[u8], adds: &[Member]) -> bool {
    let Ok(departures) = Departures::from_cbor(aad) else { return false };
    departures.claims.iter().flat_map(Signed::peek).any(|LeaveClaim { account, home, .. }| {
        home.is_some_and(|home| !adds.iter().any(|add| add.account == account && add.home == home))
    })
}
