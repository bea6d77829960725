//! Answers the requests of TURN: Allocate, Refresh, CreatePermission and ChannelBind.

use std::net::SocketAddr;
use std::ops::RangeInclusive;
use std::sync::Arc;

use posthouse_spec::Millis;
use rand::rngs::StdRng;
use turn_types::AddressFamily;
use turn_types::attribute::{
    ChannelNumber, EvenPort, Lifetime, RequestedAddressFamily, RequestedTransport, XorPeerAddress,
    XorRelayedAddress,
};
use turn_types::message::{ALLOCATE, CHANNEL_BIND, CREATE_PERMISSION, REFRESH};
use turn_types::stun::attribute::{
    AttributeType, ErrorCode, MessageIntegrity, Nonce, RawAttribute, Realm, UnknownAttributes, Username,
    XorMappedAddress,
};
use turn_types::stun::message::{IntegrityKey, Message, MessageClass};
use turn_types::stun::prelude::{
    Attribute as _, AttributeFromRaw as _, AttributeStaticType as _, AttributeWrite,
};

use super::allocation::{Allocation, Credential, LIFETIME_SECONDS};
use super::nonce::Nonces;
use super::route::Route;
use super::table::Table;
use crate::metric_names::REFUSALS;
use crate::packet::{self, LABEL, REALM};

/// The numbers of channels, in the wider range of RFC 5766.
const CHANNELS: RangeInclusive<u16> = 0x4000..=0x7fff;
/// The attributes that the server understands, among those that it must not ignore.
const UNDERSTOOD: [AttributeType; 10] = [
    Username::TYPE,
    Realm::TYPE,
    Nonce::TYPE,
    MessageIntegrity::TYPE,
    RequestedTransport::TYPE,
    RequestedAddressFamily::TYPE,
    EvenPort::TYPE,
    Lifetime::TYPE,
    XorPeerAddress::TYPE,
    ChannelNumber::TYPE,
];

/// A request with its circumstances. The errors of its methods are STUN error codes.
pub(super) struct Request<'a> {
    pub(super) message: Message<'a>,
    pub(super) route: Route,
    pub(super) now: Millis,
}

impl Request<'_> {
    /// Returns the ticket with which the request is signed (RFC 8489, section 9.2.4).
    pub(super) fn authenticate(&self, table: &Table, nonces: &Nonces) -> Result<Arc<Credential>, u16> {
        let Self { message, route, now } = self;
        if !message.has_attribute(MessageIntegrity::TYPE) {
            return Err(ErrorCode::UNAUTHORIZED);
        }
        let (Ok(name), Ok(nonce)) = (message.attribute::<Username>(), message.attribute::<Nonce>()) else {
            return Err(ErrorCode::BAD_REQUEST);
        };
        // An allocation outlasts its ticket.
        let own = table.of(route, *now).map(|(_, allocation)| &allocation.credential);
        let credential = own
            .filter(|credential| credential.name == name.username())
            .or_else(|| table.ticket(name.username(), *now))
            .filter(|credential| message.validate_integrity_with_key(&credential.key).is_ok())
            .ok_or(ErrorCode::UNAUTHORIZED)?;
        if !nonces.is_valid(nonce.nonce(), route, *now) {
            return Err(ErrorCode::STALE_NONCE);
        }
        Ok(Arc::clone(credential))
    }

    /// Returns the answer to a request that is not authenticated.
    pub(super) fn challenge(&self, code: u16, nonces: &Nonces) -> Option<Vec<u8>> {
        // Every client begins with a request that is not signed, which is not a refusal.
        if self.message.has_attribute(MessageIntegrity::TYPE) && code != ErrorCode::STALE_NONCE {
            count_refusal(code);
        }
        let nonce = nonces.create(&self.route, self.now);
        // Without a reason phrase, the answer is of less use for flooding a forged address.
        let error = ErrorCode::new(code, "").ok()?;
        let attributes: [&dyn AttributeWrite; 3] = [
            &error,
            &RawAttribute::new(Realm::TYPE, REALM.as_bytes()),
            &RawAttribute::new(Nonce::TYPE, nonce.as_bytes()),
        ];
        self.answer(MessageClass::Error, &attributes, None)
    }

    /// Returns the answer to a Binding request, which tells the client its public address.
    pub(super) fn reflect(&self) -> Option<Vec<u8>> {
        self.answer(MessageClass::Success, &[&self.mapped_address()], None)
    }

    /// Carries out an authenticated request, and returns the answer.
    pub(super) fn execute(
        &self,
        credential: &Arc<Credential>,
        table: &mut Table,
        rng: &mut StdRng,
    ) -> Option<Vec<u8>> {
        let key = Some(&credential.key);
        let unknown: Vec<AttributeType> = (self.message.iter_attributes())
            .map(|(_, attribute)| attribute.get_type())
            .filter(|kind| kind.comprehension_required() && !UNDERSTOOD.contains(kind))
            .collect();
        if !unknown.is_empty() {
            return self.refuse(ErrorCode::UNKNOWN_ATTRIBUTE, &[&UnknownAttributes::new(&unknown)], key);
        }
        let succeed =
            |attributes: &[&dyn AttributeWrite]| self.answer(MessageClass::Success, attributes, key);
        let answer = match self.message.method() {
            ALLOCATE => self.allocate(credential, table, rng).map(|port| {
                let relayed =
                    XorRelayedAddress::new(SocketAddr::new(LABEL, port), self.message.transaction_id());
                succeed(&[&relayed, &Lifetime::new(LIFETIME_SECONDS), &self.mapped_address()])
            }),
            REFRESH => self.refresh(credential, table).map(|seconds| succeed(&[&Lifetime::new(seconds)])),
            CREATE_PERMISSION => self.permit(credential, table).map(|()| succeed(&[])),
            CHANNEL_BIND => self.bind(credential, table).map(|()| succeed(&[])),
            _ => Err(ErrorCode::BAD_REQUEST),
        };
        answer.unwrap_or_else(|code| self.refuse(code, &[], key))
    }

    fn allocate(
        &self,
        credential: &Arc<Credential>,
        table: &mut Table,
        rng: &mut StdRng,
    ) -> Result<u16, u16> {
        let Self { message, route, now } = self;
        if let Some((port, existing)) = table.of(route, *now) {
            let is_repeated = existing.transaction == message.transaction_id()
                && Arc::ptr_eq(&existing.credential, credential);
            return if is_repeated { Ok(port) } else { Err(ErrorCode::ALLOCATION_MISMATCH) };
        }
        let transport = message.attribute::<RequestedTransport>().map_err(|_| ErrorCode::BAD_REQUEST)?;
        if transport.protocol() != RequestedTransport::UDP {
            return Err(ErrorCode::UNSUPPORTED_TRANSPORT_PROTOCOL);
        }
        if message
            .attribute::<RequestedAddressFamily>()
            .is_ok_and(|asked| asked.family() != AddressFamily::IPV4)
        {
            return Err(ErrorCode::ADDRESS_FAMILY_NOT_SUPPORTED);
        }
        // Every port is even, but the next one cannot be reserved.
        if message.attribute::<EvenPort>().is_ok_and(|even| even.requested()) {
            return Err(ErrorCode::INSUFFICIENT_CAPACITY);
        }
        table.insert(Allocation::new(*route, Arc::clone(credential), message.transaction_id(), *now), rng)
    }

    /// Returns the new lifetime, seconds.
    fn refresh(&self, credential: &Arc<Credential>, table: &mut Table) -> Result<u32, u16> {
        self.allocation(credential, table)?.refresh(self.now);
        if self.message.attribute::<Lifetime>().is_ok_and(|asked| asked.seconds() == 0) {
            table.remove(&self.route);
            return Ok(0);
        }
        Ok(LIFETIME_SECONDS)
    }

    fn permit(&self, credential: &Arc<Credential>, table: &mut Table) -> Result<(), u16> {
        let allocation = self.allocation(credential, table)?;
        for peer in self.peers()? {
            allocation.permit(peer, self.now);
        }
        Ok(())
    }

    fn bind(&self, credential: &Arc<Credential>, table: &mut Table) -> Result<(), u16> {
        let allocation = self.allocation(credential, table)?;
        let number = self.message.attribute::<ChannelNumber>().ok().map(|number| number.channel());
        match (number, self.peers()?.as_slice()) {
            (Some(number), [peer]) if CHANNELS.contains(&number) => allocation.bind(number, *peer, self.now),
            _ => Err(ErrorCode::BAD_REQUEST),
        }
    }

    /// Returns the client's allocation, which must have been created with the same ticket.
    fn allocation<'t>(
        &self,
        credential: &Arc<Credential>,
        table: &'t mut Table,
    ) -> Result<&'t mut Allocation, u16> {
        let allocation = table.of_mut(&self.route, self.now).ok_or(ErrorCode::ALLOCATION_MISMATCH)?;
        if !Arc::ptr_eq(&allocation.credential, credential) {
            return Err(ErrorCode::WRONG_CREDENTIALS);
        }
        Ok(allocation)
    }

    /// Returns the peers that the request names, at least one.
    fn peers(&self) -> Result<Vec<SocketAddr>, u16> {
        let mut peers = Vec::new();
        for (_, attribute) in self.message.iter_attributes() {
            if attribute.get_type() == XorPeerAddress::TYPE {
                let peer = XorPeerAddress::from_raw(attribute).map_err(|_| ErrorCode::BAD_REQUEST)?;
                peers.push(peer.addr(self.message.transaction_id()));
            }
        }
        if peers.iter().any(SocketAddr::is_ipv6) {
            return Err(ErrorCode::PEER_ADDRESS_FAMILY_MISMATCH);
        }
        if peers.is_empty() { Err(ErrorCode::BAD_REQUEST) } else { Ok(peers) }
    }

    fn mapped_address(&self) -> XorMappedAddress {
        XorMappedAddress::new(self.route.client(), self.message.transaction_id())
    }

    fn refuse(
        &self,
        code: u16,
        details: &[&dyn AttributeWrite],
        key: Option<&IntegrityKey>,
    ) -> Option<Vec<u8>> {
        count_refusal(code);
        let error = ErrorCode::new(code, ErrorCode::default_reason_for_code(code)).ok()?;
        let mut attributes: Vec<&dyn AttributeWrite> = vec![&error];
        attributes.extend_from_slice(details);
        self.answer(MessageClass::Error, &attributes, key)
    }

    fn answer(
        &self,
        class: MessageClass,
        attributes: &[&dyn AttributeWrite],
        key: Option<&IntegrityKey>,
    ) -> Option<Vec<u8>> {
        packet::message(class, self.message.method(), self.message.transaction_id(), attributes, key)
    }
}

fn count_refusal(code: u16) {
    metrics::counter!(REFUSALS, "code" => code.to_string()).increment(1);
}
