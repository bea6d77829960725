//! Versioned state that members share through messages: the timer for disappearing messages, pinned
//! messages, and the members' profiles.
//!
//! Each has a media type of this protocol, and a record as its bytes. The highest version is valid;
//! of two equal ones, the one with the larger message id.

use super::{Attachment, MimiContent, PartBody};
use crate::cbor::{Cbor, Malformed, Octets, Text};
use crate::ids::MessageId;
use crate::limits::{MAX_PERSON_NAME, MAX_PICTURE, MAX_STATUS};
use crate::record;

/// Media type of a [`Timer`].
const TIMER: &str = "application/vnd.posthouse.timer+cbor";
/// Media type of a [`Pin`].
const PIN: &str = "application/vnd.posthouse.pin+cbor";
/// Media type of a [`Profile`].
const PROFILE: &str = "application/vnd.posthouse.profile+cbor";

record! {
    /// Timer for disappearing messages. It applies to messages that are written from now on.
    pub struct Timer {
        /// Version: higher than that of the timer that this one replaces.
        1 => version: u64,
        /// Seconds until a message disappears, counted from reading it, and for its author from
        /// sending it. Absent if messages do not disappear.
        2 => seconds: Option<u64>,
    }
}

record! {
    /// Pins a message for all members, or unpins it.
    pub struct Pin {
        /// Version: higher than that of the previous pin of this message.
        1 => version: u64,
        /// Original id of the message.
        2 => message: MessageId,
        /// `true` if the message is pinned.
        3 => pinned: bool,
    }
}

record! {
    /// Profile of the sender.
    pub struct Profile {
        /// Version, which increases with each change. It is a time in milliseconds, so that the
        /// devices of an account agree.
        1 => version: u64,
        /// Display name; empty for none.
        2 => name: Text<MAX_PERSON_NAME>,
        /// Status text; empty for none.
        3 => status: Text<MAX_STATUS>,
        /// A small picture: PNG, JPEG, GIF or WebP.
        4 => picture: Option<Octets<MAX_PICTURE>>,
        /// The same picture in a larger size.
        -1 => large_picture: Option<Attachment>,
    }
}

/// Versioned state of a conversation or of the sender.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fact {
    /// The timer for disappearing messages.
    Timer(Timer),
    /// A message that is pinned or unpinned.
    Pin(Pin),
    /// The sender's profile.
    Profile(Box<Profile>),
}

impl Fact {
    /// Returns the version.
    #[must_use]
    pub fn version(&self) -> u64 {
        match self {
            Self::Timer(timer) => timer.version,
            Self::Pin(pin) => pin.version,
            Self::Profile(profile) => profile.version,
        }
    }
}

impl MimiContent {
    /// Creates a message that shares this state.
    #[must_use]
    pub fn fact(salt: [u8; 16], fact: &Fact) -> Self {
        let (media_type, content) = match fact {
            Fact::Timer(timer) => (TIMER, timer.to_cbor()),
            Fact::Pin(pin) => (PIN, pin.to_cbor()),
            Fact::Profile(profile) => (PROFILE, profile.to_cbor()),
        };
        Self::with_content_type(salt, media_type, content)
    }

    /// Returns the shared state if the message contains any. Malformed state is an error.
    #[must_use]
    pub fn as_fact(&self) -> Option<Result<Fact, Malformed>> {
        let PartBody::Single { content_type, content } = &self.part.body else { return None };
        match content_type.as_str() {
            TIMER => Some(Timer::from_cbor(content).map(Fact::Timer)),
            PIN => Some(Pin::from_cbor(content).map(Fact::Pin)),
            PROFILE => Some(Profile::from_cbor(content).map(Box::new).map(Fact::Profile)),
            _ => None,
        }
    }
}
