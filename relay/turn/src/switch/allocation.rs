//! An allocation: a client's relayed address, with its permission and its channels.

use std::net::SocketAddr;
use std::sync::Arc;

use posthouse_spec::{AccountId, DeviceId, Millis};
use turn_types::stun::attribute::ErrorCode;
use turn_types::stun::message::{IntegrityKey, TransactionId};

use super::route::Route;
use crate::packet::LABEL;

/// Lifetime of an allocation without a refresh, seconds. Clients may ask for more, but an abandoned allocation would count against
/// its account for that long.
pub(super) const LIFETIME_SECONDS: u32 = 600;
/// Lifetime of a permission, milliseconds.
const PERMISSION_MS: u64 = 5 * 60 * 1000;
/// Lifetime of a channel, milliseconds.
const CHANNEL_MS: u64 = 10 * 60 * 1000;
/// Maximum number of channels of an allocation. A browser binds one for each path that has carried media.
pub(super) const MAX_CHANNELS: usize = 32;

/// What the server knows about a ticket.
pub(super) struct Credential {
    pub(super) name: String,
    pub(super) key: IntegrityKey,
    /// The account and the device that requested the ticket. All its holders count against this account.
    pub(super) account: AccountId,
    pub(super) device: DeviceId,
    /// The time from which it opens no more allocations.
    pub(super) expires: Millis,
}

pub(super) struct Allocation {
    pub(super) route: Route,
    pub(super) credential: Arc<Credential>,
    /// The request that created it. The client repeats that request if the answer is lost.
    pub(super) transaction: TransactionId,
    expires: Millis,
    /// End of the permission for [`LABEL`]. No packet can come from another address, so no other permission is stored.
    permitted_until: Millis,
    channels: Vec<Channel>,
}

struct Channel {
    number: u16,
    peer: SocketAddr,
    expires: Millis,
}

impl Allocation {
    pub(super) fn new(
        route: Route,
        credential: Arc<Credential>,
        transaction: TransactionId,
        now: Millis,
    ) -> Self {
        let mut new = Self {
            route,
            credential,
            transaction,
            expires: now,
            permitted_until: Millis(0),
            channels: Vec::new(),
        };
        new.refresh(now);
        new
    }

    pub(super) fn is_live(&self, now: Millis) -> bool {
        now < self.expires
    }

    pub(super) fn refresh(&mut self, now: Millis) {
        self.expires = now.after(u64::from(LIFETIME_SECONDS) * 1000);
    }

    /// Grants a permission. One for a real address has no effect, but is not refused: a browser asks for all addresses of its peer,
    /// and may report a failed connection if the first ones are refused.
    pub(super) fn permit(&mut self, peer: SocketAddr, now: Millis) {
        if peer.ip() == LABEL {
            self.permitted_until = now.after(PERMISSION_MS);
        }
    }

    /// Checks whether the client may exchange packets with other allocations.
    pub(super) fn is_permitted(&self, now: Millis) -> bool {
        self.is_live(now) && now < self.permitted_until
    }

    /// Binds or refreshes a channel. The error is a STUN error code.
    pub(super) fn bind(&mut self, number: u16, peer: SocketAddr, now: Millis) -> Result<(), u16> {
        self.channels.retain(|channel| now < channel.expires);
        let (expires, is_full) = (now.after(CHANNEL_MS), self.channels.len() >= MAX_CHANNELS);
        match self.channels.iter_mut().find(|channel| channel.number == number || channel.peer == peer) {
            Some(channel) if channel.number == number && channel.peer == peer => channel.expires = expires,
            Some(_) => return Err(ErrorCode::BAD_REQUEST),
            None if is_full => return Err(ErrorCode::INSUFFICIENT_CAPACITY),
            None => self.channels.push(Channel { number, peer, expires }),
        }
        self.permit(peer, now);
        Ok(())
    }

    pub(super) fn peer_of(&self, number: u16, now: Millis) -> Option<SocketAddr> {
        let found = self.channels.iter().find(|channel| channel.number == number && now < channel.expires);
        found.map(|channel| channel.peer)
    }

    pub(super) fn channel_to(&self, peer: SocketAddr, now: Millis) -> Option<u16> {
        let found = self.channels.iter().find(|channel| channel.peer == peer && now < channel.expires);
        found.map(|channel| channel.number)
    }
}
