//! Fields that this protocol adds to a MIMI message. They are one entry of the extensions map,
//! under a text key, as the draft specifies for private use. Other clients ignore it.

use super::{Attachment, LinkPreview, MimiContent};
use super::{AuthorSignature, Count, GroupMention, Head};
use crate::call::CallStart;
use crate::cbor::{Cbor, List, Malformed, Octets, Reader, Writer};
use crate::ids::{AccountId, Millis};
use crate::limits::{MAX_FILES, MAX_GROUP_MENTIONS, MAX_MENTIONS, MENTION_SECRET_LEN};
use crate::record;

/// The key of [`Extras`] in the extensions map.
const KEY: &str = "posthouse";

record! {
    /// Fields that this protocol adds to a message.
    #[derive(Default)]
    pub struct Extras {
        /// Revision of an edit: one more than that of the text that it replaces. The highest one is
        /// valid; of two equal ones, the one with the larger message id.
        1 => revision: Option<u64>,
        /// Accounts that the text mentions.
        2 => mentions: Option<List<AccountId, MAX_MENTIONS>>,
        /// `true` if the text was forwarded from another message.
        3 => forwarded: Option<bool>,
        /// Time at which the text was written, by the sender's clock, but later than all messages
        /// that the sender's device had received before.
        -1 => written: Option<Millis>,
        /// Files that belong to the text.
        -2 => files: Option<List<Attachment, MAX_FILES>>,
        /// Length of the caption at the beginning of the text, bytes. The rest of the text describes the
        /// files for clients that cannot show them. Absent if the whole text is the caption.
        -3 => caption: Option<u64>,
        /// `true` if the text is a poll: a question, and numbered answers on the lines below it.
        -4 => poll: Option<bool>,
        /// The preview of a link in the text.
        -5 => preview: Option<LinkPreview>,
        /// Position of the message among those of its device in the room.
        -6 => count: Option<Count>,
        /// Last event of the sender's chain. Absent if that is Genesis.
        -7 => head: Option<Head>,
        /// `true` if the text is only for clients that do not know successor rooms.
        -8 => fallback: Option<bool>,
        /// With a changed room info: whether the name is what has changed.
        -9 => renames: Option<bool>,
        /// In a group: the secret from which the tags in the hints of its messages are derived.
        -10 => mention_secret: Option<Octets<MENTION_SECRET_LEN>>,
        /// In a group with history for newcomers: the signature that allows passing the message on.
        -12 => signature: Option<AuthorSignature>,
        /// The mentions of all members and of teams in the text.
        -14 => group_mentions: Option<List<GroupMention, MAX_GROUP_MENTIONS>>,
        /// `true` if an admin lets the room grow regardless of older clients. The text is only for those.
        -15 => allows_growth: Option<bool>,
        /// The call that the message starts. The text is only for clients that do not know calls.
        -16 => call: Option<CallStart>,
    }
}

impl MimiContent {
    /// Returns the message with these fields, and with no other extension.
    #[must_use]
    pub fn with_extras(mut self, extras: &Extras) -> Self {
        let mut w = Writer::default();
        if *extras == Extras::default() {
            w.map(0);
        } else {
            w.map(1);
            w.text(KEY);
            extras.write(&mut w);
        }
        self.extensions = w.into_bytes();
        self
    }

    /// Returns the fields, or the default if the message has none.
    ///
    /// # Errors
    /// The fields are malformed.
    pub fn extras(&self) -> Result<Extras, Malformed> {
        let mut r = Reader::new(&self.extensions);
        let wanted = {
            let mut w = Writer::default();
            w.text(KEY);
            w.into_bytes()
        };
        for _ in 0..r.map("extensions", usize::MAX)? {
            let (key, value) = (r.raw_value()?, r.raw_value()?);
            if key == wanted {
                return Extras::from_cbor(value);
            }
        }
        Ok(Extras::default())
    }
}
