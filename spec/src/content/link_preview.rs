//! The preview of a link in a message.

use crate::cbor::{Octets, Text};
use crate::limits::{MAX_LINK, MAX_LINK_TEXT, MAX_PREVIEW};
use crate::record;

record! {
    /// What the sender's device has found behind a link. All fields are claims of the sender.
    pub struct LinkPreview {
        /// The target of a link in the text.
        1 => url: Text<MAX_LINK>,
        /// The title of the page.
        2 => title: Text<MAX_LINK_TEXT>,
        /// Its description.
        3 => description: Option<Text<MAX_LINK_TEXT>>,
        /// A small JPEG picture.
        4 => picture: Option<Octets<MAX_PREVIEW>>,
    }
}
