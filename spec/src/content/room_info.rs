//! Name and picture of a room, and the announcement that an account leaves it.
//!
//! Both are media types of this protocol inside MIMI content, with a record as their bytes. A
//! client that does not know one shows only that there was a message.

use super::{Attachment, Disposition, MimiContent, NestedPart, PartBody};
use crate::cbor::{Cbor, Malformed, Octets, Text};
use crate::limits::{MAX_PICTURE, MAX_ROOM_DESCRIPTION, MAX_ROOM_NAME};
use crate::record;
use crate::room::LeaveClaim;
use crate::sign1::Signed;

/// Media type of a [`RoomInfo`].
pub const ROOM_INFO: &str = "application/vnd.posthouse.room-info+cbor";
/// Media type of a signed [`LeaveClaim`].
pub const LEAVE: &str = "application/vnd.posthouse.leave+cbor";

record! {
    /// Name, description and picture of a room. They are message content, so that relays cannot
    /// read them.
    pub struct RoomInfo {
        /// Version: higher than that of the info that this one replaces. The highest one is
        /// valid; of two equal ones, the one with the larger message id.
        1 => version: u64,
        /// The name.
        2 => name: Text<MAX_ROOM_NAME>,
        /// Description of the room; empty for none.
        3 => description: Text<MAX_ROOM_DESCRIPTION>,
        /// A small picture: PNG, JPEG, GIF or WebP.
        4 => picture: Option<Octets<MAX_PICTURE>>,
        /// The same picture in a larger size.
        -1 => large_picture: Option<Attachment>,
    }
}

impl MimiContent {
    /// Creates a message of one part that is not shown as it is.
    pub(super) fn with_content_type(salt: [u8; 16], media_type: &str, content: Vec<u8>) -> Self {
        let body = PartBody::Single { content_type: media_type.to_owned(), content };
        let part = NestedPart { disposition: Disposition::UNSPECIFIED, language: String::new(), body };
        Self::of(salt, part)
    }

    pub(super) fn content_of_type(&self, media_type: &str) -> Option<&[u8]> {
        match &self.part.body {
            PartBody::Single { content_type, content } if content_type == media_type => Some(content),
            _ => None,
        }
    }

    /// Creates a message with the new name, description and picture.
    #[must_use]
    pub fn room_info(salt: [u8; 16], info: &RoomInfo) -> Self {
        Self::with_content_type(salt, ROOM_INFO, info.to_cbor())
    }

    /// Returns the room's info if the message contains it. A malformed one is an error.
    #[must_use]
    pub fn as_room_info(&self) -> Option<Result<RoomInfo, Malformed>> {
        self.content_of_type(ROOM_INFO).map(RoomInfo::from_cbor)
    }

    /// Creates the announcement that an account leaves.
    #[must_use]
    pub fn leave(salt: [u8; 16], claim: &Signed<LeaveClaim>) -> Self {
        Self::with_content_type(salt, LEAVE, claim.to_cbor())
    }

    /// Returns the leave claim if the message is one. The claim is not verified, and a malformed
    /// one is an error.
    #[must_use]
    pub fn as_leave(&self) -> Option<Result<Signed<LeaveClaim>, Malformed>> {
        self.content_of_type(LEAVE).map(Signed::from_cbor)
    }
}
