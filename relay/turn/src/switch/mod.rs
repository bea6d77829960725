//! The protocol of the server, without I/O: each packet that goes in causes at most one that comes out.

mod allocation;
mod nonce;
mod request;
mod route;
mod table;
#[cfg(test)]
mod tests;

use std::net::SocketAddr;
use std::sync::Arc;

use metrics::Counter;
use posthouse_federation::rate_limit::{Rate, RateLimiter, TokenBucket, subnet};
use posthouse_spec::turn::TurnTicket;
use posthouse_spec::{AccountId, DeviceId, Malformed, Millis};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use turn_types::attribute::{Data, XorPeerAddress};
use turn_types::channel::ChannelData;
use turn_types::message::{DATA, SEND};
use turn_types::stun::message::{BINDING, Message, MessageClass, TransactionId};

use self::allocation::{Allocation, Credential};
use self::nonce::Nonces;
use self::request::Request;
pub use self::route::{Route, Via};
pub use self::table::Limits;
use self::table::Table;
use crate::metric_names::{BYTES, count_drop};
use crate::packet::{self, LABEL, MAX_PACKET, REALM};
use crate::ticket;

/// Rate of answers over UDP to requests without a ticket, for each address. The sender of such a request may be forged.
const UNSIGNED_ANSWERS: Rate = Rate::per_second(20).with_burst(100);
/// Rate of such answers to all addresses that have no allocation. While it is used up, new clients can still connect over TCP.
const ALL_UNSIGNED_ANSWERS: Rate = Rate::per_second(5000);
/// Maximum number of addresses whose rate is tracked. Above it, the least active ones are forgotten.
const MAX_ADDRESSES: usize = 16_384;
/// Bytes that a packet counts in addition to its payload: about its IP, UDP and TURN headers. So empty packets are limited too.
const PACKET_OVERHEAD: u64 = 64;

/// A packet to send.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Transmit {
    /// The recipient.
    pub to: Route,
    /// The packet, padded if it goes into a stream.
    pub bytes: Vec<u8>,
}

/// The state of a TURN server.
pub struct Switch {
    table: Table,
    nonces: Nonces,
    unsigned: RateLimiter<SocketAddr>,
    all_unsigned: TokenBucket,
    /// The secret of the tickets. It is never stored, so no ticket outlasts a restart.
    secret: [u8; 32],
    rng: StdRng,
    forwarded: Counter,
}

/// The addressee of a payload.
enum Destination {
    Channel(u16),
    Peer(SocketAddr),
}

impl Switch {
    /// Creates a server without tickets. All its secrets derive from `seed`.
    #[must_use]
    pub fn new(limits: Limits, seed: [u8; 32]) -> Self {
        let mut rng = StdRng::from_seed(seed);
        Self {
            table: Table::new(limits),
            nonces: Nonces::new(rng.random()),
            unsigned: RateLimiter::new(UNSIGNED_ANSWERS, MAX_ADDRESSES),
            all_unsigned: TokenBucket::default(),
            secret: rng.random(),
            rng,
            forwarded: metrics::counter!(BYTES),
        }
    }

    /// Creates a ticket for a device.
    ///
    /// # Errors
    /// As for [`ticket::sign`].
    pub fn issue(
        &mut self,
        account: AccountId,
        device: DeviceId,
        now: Millis,
    ) -> Result<TurnTicket, Malformed> {
        let ticket = ticket::sign(&self.secret, self.rng.random(), now)?;
        let name = ticket.name.as_str().to_owned();
        let key = packet::key(&name, ticket.password.as_str(), REALM);
        self.table.add_ticket(Credential {
            name,
            key,
            account,
            device,
            expires: now.after(ticket::LIFETIME_MS),
        });
        Ok(ticket)
    }

    /// Ends the tickets of one device, or of all devices of the account, and all allocations that were opened with them.
    pub fn revoke(&mut self, account: &AccountId, device: Option<&DeviceId>) {
        self.table.revoke(account, device);
    }

    /// Handles a packet from a client.
    pub fn receive(&mut self, from: Route, packet: &[u8], now: Millis) -> Option<Transmit> {
        self.dispatch(from, packet, now).inspect_err(|reason| count_drop(reason)).ok()
    }

    /// Checks whether a client has an allocation.
    #[must_use]
    pub fn has_allocation(&self, route: &Route, now: Millis) -> bool {
        self.table.of(route, now).is_some()
    }

    /// Ends the allocation of a client whose connection has closed.
    pub fn disconnect(&mut self, route: &Route) {
        self.table.remove(route);
    }

    /// Frees expired tickets and allocations, which have no effect even before that, except that they count towards the limits. Also
    /// ends the allocations of each device whose last ticket has expired.
    pub fn sweep(&mut self, now: Millis) {
        self.table.sweep(now);
    }

    /// The error is the reason for which the packet is dropped.
    fn dispatch(&mut self, from: Route, packet: &[u8], now: Millis) -> Result<Transmit, &'static str> {
        if packet.len() > MAX_PACKET {
            return Err("too-large");
        }
        if packet::is_channel_data(packet) {
            let data = ChannelData::parse(packet).map_err(|_| "malformed")?;
            return self.forward(&from, &Destination::Channel(data.id()), data.data(), now);
        }
        let message = packet::parse(packet).ok_or("malformed")?;
        match message.class() {
            MessageClass::Request => {
                self.answer(&Request { message, route: from, now }).map(|bytes| Transmit { to: from, bytes })
            }
            MessageClass::Indication if message.has_method(SEND) => self.send(&from, &message, now),
            _ => Err("malformed"),
        }
    }

    fn answer(&mut self, request: &Request<'_>) -> Result<Vec<u8>, &'static str> {
        let answer = if request.message.has_method(BINDING) {
            self.permit_unsigned_answer(request)?;
            request.reflect()
        } else {
            match request.authenticate(&self.table, &self.nonces) {
                Ok(credential) => request.execute(&credential, &mut self.table, &mut self.rng),
                Err(code) => {
                    self.permit_unsigned_answer(request)?;
                    request.challenge(code, &self.nonces)
                }
            }
        };
        answer.ok_or("malformed")
    }

    fn permit_unsigned_answer(
        &mut self,
        Request { route, now, .. }: &Request<'_>,
    ) -> Result<(), &'static str> {
        if matches!(route.via, Via::Stream(_)) {
            return Ok(());
        }
        // A client with an allocation has its own budget, so that others behind the same NAT cannot keep it from renewing its nonce.
        let taken = if self.has_allocation(route, *now) {
            self.unsigned.take(route.client(), *now)
        } else {
            let network = SocketAddr::new(subnet(route.remote.ip()), 0);
            self.unsigned
                .take(network, *now)
                .and_then(|()| self.all_unsigned.take(ALL_UNSIGNED_ANSWERS, 1, *now))
        };
        taken.map_err(|_| "no-ticket")
    }

    fn send(&mut self, from: &Route, message: &Message<'_>, now: Millis) -> Result<Transmit, &'static str> {
        let peer =
            message.attribute::<XorPeerAddress>().map_err(|_| "malformed")?.addr(message.transaction_id());
        let data = message.attribute::<Data<'_>>().map_err(|_| "malformed")?;
        self.forward(from, &Destination::Peer(peer), data.data(), now)
    }

    fn forward(
        &mut self,
        from: &Route,
        to: &Destination,
        payload: &[u8],
        now: Millis,
    ) -> Result<Transmit, &'static str> {
        let (port, recipient) = self.recipient(from, to, now).ok_or("no-peer")?;
        let source = SocketAddr::new(LABEL, port);
        let (to, channel, account) =
            (recipient.route, recipient.channel_to(source, now), recipient.credential.account);
        let length = payload.len() as u64;
        self.table.charge(&account, length + PACKET_OVERHEAD, now)?;
        self.forwarded.increment(length);
        let packet = match channel {
            Some(channel) => packet::channel_data(channel, payload),
            None => {
                let id = TransactionId::from(self.rng.random::<u128>());
                let peer = XorPeerAddress::new(source, id);
                packet::message(MessageClass::Indication, DATA, id, &[&peer, &Data::new(payload)], None)
            }
        };
        let mut bytes = packet.ok_or("malformed")?;
        if matches!(to.via, Via::Stream(_)) {
            bytes.resize(bytes.len().next_multiple_of(4), 0);
        }
        Ok(Transmit { to, bytes })
    }

    /// Returns the sender's port and the recipient, if both have the same ticket. This is the only way from one client to another.
    fn recipient(&self, from: &Route, to: &Destination, now: Millis) -> Option<(u16, &Allocation)> {
        let (port, sender) = self.table.of(from, now)?;
        let peer = match to {
            Destination::Channel(number) => sender.peer_of(*number, now)?,
            Destination::Peer(peer) => *peer,
        };
        let recipient = self.table.at(peer.port()).filter(|_| peer.ip() == LABEL)?;
        let is_allowed = Arc::ptr_eq(&sender.credential, &recipient.credential)
            && sender.is_permitted(now)
            && recipient.is_permitted(now);
        is_allowed.then_some((port, recipient))
    }
}
