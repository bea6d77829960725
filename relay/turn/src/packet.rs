//! The two kinds of packets: STUN messages, and channel data with a header of four bytes.

use std::net::{IpAddr, Ipv4Addr};

use turn_types::stun::message::{
    IntegrityAlgorithm, IntegrityKey, LongTermKeyCredentials, Message, MessageClass, MessageHeader,
    MessageType, MessageWriteVec, Method, TransactionId,
};
use turn_types::stun::prelude::{AttributeWrite, MessageWrite as _, MessageWriteExt as _};

/// The IP address of all relayed addresses. A browser that may connect directly also sends its checks there, outside of TURN.
/// So it is the "dummy address" of RFC 7600, which is not valid as a destination. Some networks use the ranges for documentation.
pub const LABEL: IpAddr = IpAddr::V4(Ipv4Addr::new(192, 0, 0, 8));
/// Largest packet that the server accepts, bytes.
pub const MAX_PACKET: usize = 2048;
/// The realm of all credentials.
pub(crate) const REALM: &str = "posthouse";
/// Length of the part of a packet that states its kind and length, bytes.
pub(crate) const HEAD: usize = 4;
/// Space for the header and the short attributes of a message, bytes.
const MESSAGE_CAPACITY: usize = 128;

/// Checks whether a packet is channel data.
pub(crate) fn is_channel_data(packet: &[u8]) -> bool {
    packet.first().is_some_and(|first| *first >= 0x40)
}

/// Returns the length of the packet that begins with `head`, without padding.
pub(crate) fn length(head: [u8; HEAD]) -> usize {
    let header = if is_channel_data(&head) { HEAD } else { MessageHeader::LENGTH };
    header + usize::from(u16::from_be_bytes([head[2], head[3]]))
}

/// Parses a STUN message. Unlike the library, it refuses bytes after the stated length.
pub(crate) fn parse(packet: &[u8]) -> Option<Message<'_>> {
    if length(*packet.first_chunk()?) != packet.len() {
        return None;
    }
    Message::from_bytes(packet).ok()
}

/// Encodes channel data. The vector has space for the padding that a stream needs.
pub(crate) fn channel_data(channel: u16, payload: &[u8]) -> Option<Vec<u8>> {
    let mut packet = Vec::with_capacity((HEAD + payload.len()).next_multiple_of(4));
    packet.extend_from_slice(&channel.to_be_bytes());
    packet.extend_from_slice(&u16::try_from(payload.len()).ok()?.to_be_bytes());
    packet.extend_from_slice(payload);
    Some(packet)
}

/// Encodes a STUN message, and signs it if there is a key.
pub(crate) fn message(
    class: MessageClass,
    method: Method,
    transaction: TransactionId,
    attributes: &[&dyn AttributeWrite],
    key: Option<&IntegrityKey>,
) -> Option<Vec<u8>> {
    let kind = MessageType::from_class_method(class, method);
    let mut message = Message::builder(kind, transaction, MessageWriteVec::with_capacity(MESSAGE_CAPACITY));
    for attribute in attributes {
        message.add_attribute(*attribute).ok()?;
    }
    if let Some(key) = key {
        message.add_message_integrity_with_key(key, IntegrityAlgorithm::Sha1).ok()?;
    }
    Some(message.finish())
}

/// Derives the key with which the holder of a credential signs messages.
pub(crate) fn key(name: &str, password: &str, realm: &str) -> IntegrityKey {
    LongTermKeyCredentials::new(name.into(), password.into(), realm.into()).make_key(IntegrityAlgorithm::Sha1)
}
