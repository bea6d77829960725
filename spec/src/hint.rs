//! The hint: what a sender tells relays about an encrypted message, so that they wake devices only for what people want to see.
//!
//! It is the authenticated data of the MLS PrivateMessage. Relays can read it, but the message no longer opens if they change it.

use crate::cbor::{Cbor as _, Octets};
use crate::limits::{HINT_PREFIX, MAX_MENTION_TAGS};
use crate::record;

/// The first bytes of an MLSMessage with a PrivateMessage: the version `mls10` and the wire format (RFC 9420, section 6).
const PRIVATE_MESSAGE: &[u8] = &[0, 1, 0, 2];
/// Length of the fields between the group id and the authenticated data, bytes: the epoch and the content type.
const EPOCH_AND_TYPE: usize = 9;

record! {
    /// Authenticated data of an encrypted message, by which relays decide whether to wake a device.
    pub struct Hint {
        /// Whether the message is worth a notification.
        1 => wakes: bool,
        /// For a text: a nonce, and tags for the accounts that the message mentions or replies to, among random ones.
        -1 => mentions: Option<Octets<MAX_MENTION_TAGS>>,
        /// true if the message starts a call for which devices ring, so that its wake-up must not wait.
        -2 => rings: Option<bool>,
    }
}

impl Hint {
    /// The hint of a message that wakes nobody.
    pub const SILENT: Self = Self { wakes: false, mentions: None, rings: None };
    /// The hint of a text without mention tags.
    pub const WAKES: Self = Self { wakes: true, mentions: None, rings: None };
    /// The hint of the start of a call for which devices ring.
    pub const RINGS: Self = Self { wakes: true, mentions: None, rings: Some(true) };

    /// Reads the hint of an MLSMessage, of which the first [`HINT_PREFIX`] bytes suffice. Nothing is verified.
    ///
    /// A message without a readable hint wakes, because older clients send none.
    #[must_use]
    pub fn of_message(message: &[u8]) -> Self {
        let data = authenticated_data(&message[..message.len().min(HINT_PREFIX)]);
        data.and_then(|data| Self::from_cbor(data).ok()).unwrap_or(Self::WAKES)
    }
}

/// The MLS library would need the whole message, and would copy its ciphertext.
fn authenticated_data(message: &[u8]) -> Option<&[u8]> {
    let (_group, rest) = split_vector(message.strip_prefix(PRIVATE_MESSAGE)?)?;
    split_vector(rest.get(EPOCH_AND_TYPE..)?).map(|(data, _)| data)
}

/// Returns a vector whose length has one or two bytes (RFC 9420, section 2.1.2), and what follows it.
fn split_vector(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    match bytes {
        [len @ 0..=0x3f, rest @ ..] => rest.split_at_checked(usize::from(*len)),
        [high @ 0x40..=0x7f, low, rest @ ..] => {
            rest.split_at_checked(usize::from(u16::from_be_bytes([*high & 0x3f, *low])))
        }
        _ => None,
    }
}
