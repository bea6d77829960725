//! The packets of a TURN client, without I/O and without retransmission. `doctor` and the tests use them.

use std::net::SocketAddr;

use posthouse_spec::turn::TurnTicket;
use turn_types::attribute::{
    ChannelNumber, Data, Lifetime, RequestedTransport, XorPeerAddress, XorRelayedAddress,
};
use turn_types::channel::ChannelData;
use turn_types::message::{ALLOCATE, CHANNEL_BIND, CREATE_PERMISSION, DATA, REFRESH, SEND};
use turn_types::stun::attribute::{ErrorCode, Nonce, Realm, Username, XorMappedAddress};
use turn_types::stun::message::{BINDING, IntegrityKey, MessageClass, Method, TransactionId};
use turn_types::stun::prelude::AttributeWrite;

use crate::packet::{self, HEAD};

/// What a client can send.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Command<'a> {
    /// Asks for the client's public address.
    Binding,
    /// Asks for an allocation.
    Allocate,
    /// Keeps the allocation for this number of seconds; 0 ends it.
    Refresh(u32),
    /// Permits packets from a peer's IP address.
    Permit(SocketAddr),
    /// Binds a channel to a peer.
    Bind(u16, SocketAddr),
    /// Sends a payload to a peer.
    Send(SocketAddr, &'a [u8]),
    /// Sends a payload on a channel.
    Channel(u16, &'a [u8]),
}

/// What a client can receive.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Event {
    /// The answer to [`Command::Binding`]: the client's public address.
    Reflected(SocketAddr),
    /// The answer to [`Command::Allocate`]: the relayed address.
    Allocated(SocketAddr),
    /// Another request has succeeded.
    Done,
    /// A request was refused with this error code. After 401 or 438, the client has a new nonce and can try again.
    Refused(u16),
    /// A payload from a peer.
    Data(SocketAddr, Vec<u8>),
    /// A payload on a channel.
    Channel(u16, Vec<u8>),
}

/// The state of a client.
#[derive(Debug, Clone, Default)]
pub struct Client {
    ticket: Option<TurnTicket>,
    /// What the server's last challenge has provided.
    session: Option<(Username, Realm, Nonce, IntegrityKey)>,
    transactions: u128,
}

impl Client {
    /// Creates a client with a ticket. A default client has none.
    #[must_use]
    pub fn new(ticket: &TurnTicket) -> Self {
        Self { ticket: Some(ticket.clone()), ..Self::default() }
    }

    /// Returns the number of bytes that follow the first four of a packet in a stream.
    #[must_use]
    pub fn remaining_length(head: [u8; HEAD]) -> usize {
        packet::length(head).next_multiple_of(4) - HEAD
    }

    /// Encodes a command, padded as for a stream. Returns `None` if the payload is too long for the format.
    pub fn encode(&mut self, command: Command<'_>) -> Option<Vec<u8>> {
        self.transactions += 1;
        let id = TransactionId::from(self.transactions);
        let peer = |address| XorPeerAddress::new(address, id);
        match command {
            Command::Binding => packet::message(MessageClass::Request, BINDING, id, &[], None),
            Command::Allocate => {
                self.request(ALLOCATE, id, &[&RequestedTransport::new(RequestedTransport::UDP)])
            }
            Command::Refresh(seconds) => self.request(REFRESH, id, &[&Lifetime::new(seconds)]),
            Command::Permit(to) => self.request(CREATE_PERMISSION, id, &[&peer(to)]),
            Command::Bind(number, to) => {
                self.request(CHANNEL_BIND, id, &[&ChannelNumber::new(number), &peer(to)])
            }
            Command::Send(to, payload) => {
                u16::try_from(payload.len()).ok()?;
                packet::message(MessageClass::Indication, SEND, id, &[&peer(to), &Data::new(payload)], None)
            }
            Command::Channel(number, payload) => {
                let mut bytes = packet::channel_data(number, payload)?;
                bytes.resize(bytes.len().next_multiple_of(4), 0);
                Some(bytes)
            }
        }
    }

    /// Decodes a packet from the server. Returns `None` if it is malformed, or if a success lacks the server's signature.
    pub fn decode(&mut self, packet: &[u8]) -> Option<Event> {
        if packet::is_channel_data(packet) {
            return ChannelData::parse(packet)
                .ok()
                .map(|data| Event::Channel(data.id(), data.data().to_vec()));
        }
        let message = packet::parse(packet)?;
        let id = message.transaction_id();
        match (message.class(), message.method()) {
            (MessageClass::Indication, DATA) => {
                let from = message.attribute::<XorPeerAddress>().ok()?.addr(id);
                Some(Event::Data(from, message.attribute::<Data<'_>>().ok()?.data().to_vec()))
            }
            (MessageClass::Success, BINDING) => {
                Some(Event::Reflected(message.attribute::<XorMappedAddress>().ok()?.addr(id)))
            }
            (MessageClass::Success, _) => {
                let (.., key) = self.session.as_ref()?;
                message.validate_integrity_with_key(key).ok()?;
                let relayed = message.attribute::<XorRelayedAddress>();
                Some(relayed.map_or(Event::Done, |relayed| Event::Allocated(relayed.addr(id))))
            }
            (MessageClass::Error, _) => {
                if let (Some(TurnTicket { name, password }), Ok(realm), Ok(nonce)) =
                    (&self.ticket, message.attribute::<Realm>(), message.attribute::<Nonce>())
                {
                    let key = packet::key(name.as_str(), password.as_str(), realm.realm());
                    self.session = Some((Username::new(name.as_str()).ok()?, realm, nonce, key));
                }
                Some(Event::Refused(message.attribute::<ErrorCode>().ok()?.code()))
            }
            _ => None,
        }
    }

    /// Encodes a request, signed if the server has sent a challenge.
    pub(crate) fn request(
        &self,
        method: Method,
        id: TransactionId,
        attributes: &[&dyn AttributeWrite],
    ) -> Option<Vec<u8>> {
        let mut all: Vec<&dyn AttributeWrite> = Vec::new();
        all.extend_from_slice(attributes);
        if let Some((name, realm, nonce, _)) = &self.session {
            all.extend([name as &dyn AttributeWrite, realm, nonce]);
        }
        packet::message(MessageClass::Request, method, id, &all, self.session.as_ref().map(|(.., key)| key))
    }
}
