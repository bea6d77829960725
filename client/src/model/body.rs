//! What a message says: the same type before it is encrypted, in the vault, and after it was decrypted.
//!
//! A new field that is only shown belongs into [`Details`], with its conversion from and to MIMI content here. It needs no
//! migration, because the vault stores the details as one JSON value.

use std::borrow::Cow;

use posthouse_spec::cbor::{List, Malformed};
use posthouse_spec::content::{Extras, MimiContent};
use posthouse_spec::limits::MAX_MENTIONS;
use posthouse_spec::{AccountId, MessageId, Millis};
use serde::{Deserialize, Serialize};

use super::call_record::{CallRecord, title};
use super::file::StoredFile;
use super::group_mention::GroupMention;
use super::link_preview::LinkPreview;
use crate::model::import::Origin;
use crate::model::moving::ChatNotice;

/// Maximum length of a text that is sent with its preview, bytes. Both must fit into one message.
const MAX_PREVIEWED_TEXT: usize = 32 * 1024;

/// Shortest timer for the line of a received call, seconds. A call rings only while its line exists.
const MIN_CALL_TIMER: u64 = 70;

/// Accounts that a text mentions.
pub(crate) type Mentions = List<AccountId, MAX_MENTIONS>;

/// The body of a text message.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct MessageBody {
    /// The text.
    pub(crate) text: String,
    /// The message that it replies to.
    pub(crate) in_reply_to: Option<MessageId>,
    /// Accounts that the text mentions.
    pub(crate) mentions: Mentions,
    /// When the message disappears.
    pub(crate) expiry: Option<Expiry>,
    /// Fields that are only shown.
    pub(crate) details: Details,
    /// The key under which its sending may be repeated. It is not sent.
    pub(crate) send_key: Option<String>,
}

/// When a message disappears.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Expiry {
    /// Seconds after it was read.
    AfterReading(u64),
    /// A time.
    At(Millis),
}

/// Fields of a message that are only shown: the vault neither searches nor sorts by them.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Details {
    /// Whether the text was forwarded from another message.
    pub(crate) forwarded: bool,
    /// What a system message or an imported call says. It is no event, because own devices of earlier versions could not read that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) notice: Option<ChatNotice>,
    /// The call that it starts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) call: Option<CallRecord>,
    /// Files that belong to the text.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) files: Vec<StoredFile>,
    /// Whether the text was sent as a poll.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) poll: bool,
    /// The preview of a link in the text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) preview: Option<LinkPreview>,
    /// The mentions of all members and of teams in the text.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) group_mentions: Vec<GroupMention>,
    /// Whether its view-once files were opened. This is not sent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) opened: bool,
    /// Whether only others than its author have deleted it. This is not sent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) moderated: bool,
    /// Stable code of the reason why it has failed. This is not sent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) failure: Option<String>,
    /// What is searched for mentions instead of the text, also when it is sent again. This is not sent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) mentioning: Option<String>,
    /// The other program from which it was imported. This is not sent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) origin: Option<Origin>,
    /// When it was imported from a Posthouse export. This is not sent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) imported: Option<Millis>,
}

impl MessageBody {
    /// A text without other fields.
    pub(crate) fn of(text: &str) -> Self {
        Self { text: text.to_owned(), ..Self::default() }
    }

    /// Returns the content to encrypt.
    ///
    /// # Errors
    /// The text is too long.
    pub(crate) fn to_content(&self, written: Millis) -> Result<MimiContent, Malformed> {
        let has_room = self.text.len() <= MAX_PREVIEWED_TEXT && self.details.files.is_empty();
        let extras = Extras {
            revision: None,
            mentions: (!self.mentions.is_empty()).then(|| self.mentions.clone()),
            forwarded: self.details.forwarded.then_some(true),
            written: Some(written),
            files: match self.details.files.as_slice() {
                [] => None,
                files => Some(List::new(files.iter().map(StoredFile::to_content).collect())?),
            },
            caption: (!self.details.files.is_empty()).then_some(self.text.len() as u64),
            poll: self.details.poll.then_some(true),
            call: self.details.call.as_ref().map(CallRecord::to_content),
            group_mentions: List::new(self.group_mentions().map(GroupMention::to_content).collect())
                .ok()
                .filter(|mentions| !mentions.is_empty()),
            preview: self.details.preview.as_ref().filter(|_| has_room).and_then(LinkPreview::to_content),
            ..Extras::default()
        };
        let seconds = |value: u64| u32::try_from(value).unwrap_or(u32::MAX);
        let expires = self.expiry.map(|expiry| match expiry {
            Expiry::AfterReading(after) => (true, seconds(after)),
            Expiry::At(at) => (false, seconds(at.0 / 1000)),
        });
        let content = MimiContent::text(rand::random(), &self.text_for_all())?.with_extras(&extras);
        Ok(MimiContent { in_reply_to: self.in_reply_to, expires, ..content })
    }

    /// Returns the group mentions that the text has. An edit may have removed some.
    pub(crate) fn group_mentions(&self) -> impl Iterator<Item = &GroupMention> {
        self.details.group_mentions.iter().filter(|mention| mention.is_in(&self.text))
    }

    /// Returns the text with a description of the files or the call, for clients that do not know those.
    fn text_for_all(&self) -> Cow<'_, str> {
        if self.details.call.is_some() {
            return Cow::Owned(format!("[{}. Update Posthouse to answer.]", self.text));
        }
        let files = &self.details.files;
        if files.is_empty() {
            return Cow::Borrowed(&self.text);
        }
        let listed: Vec<String> = files.iter().map(StoredFile::in_words).collect();
        let gap = if self.text.is_empty() { "" } else { "\n\n" };
        let (them, listed) = (if files.len() == 1 { "it" } else { "them" }, listed.join("; "));
        Cow::Owned(format!("{}{gap}[{listed}. Update Posthouse to open {them}.]", self.text))
    }

    /// Reads decrypted content. Returns `None` if it is of a kind that this version does not show.
    ///
    /// # Errors
    /// The fields that this protocol adds are malformed.
    pub(crate) fn from_content(content: &MimiContent) -> Result<Option<Self>, Malformed> {
        let Some(text) = content.as_text() else { return Ok(None) };
        let extras = content.extras()?;
        let expiry = content.expires.map(|(is_relative, seconds)| match is_relative {
            true => Expiry::AfterReading(u64::from(seconds)),
            false => Expiry::At(Millis(u64::from(seconds) * 1000)),
        });
        if let Some(start) = &extras.call {
            let details = Details { call: Some(CallRecord::from_content(start)), ..Details::default() };
            let expiry = expiry.map(|expiry| match expiry {
                Expiry::AfterReading(seconds) => Expiry::AfterReading(seconds.max(MIN_CALL_TIMER)),
                at @ Expiry::At(_) => at,
            });
            return Ok(Some(Self { expiry, details, ..Self::of(title(start.video)) }));
        }
        let attached = extras.files.unwrap_or_default().into_vec();
        let files: Vec<StoredFile> = attached.iter().filter_map(StoredFile::from_content).collect();
        // The description stays if it is about files that this version does not know either.
        let caption = extras.caption.filter(|_| !files.is_empty() && files.len() == attached.len());
        let text = caption.and_then(|len| text.get(..usize::try_from(len).ok()?)).unwrap_or(text);
        Ok(Some(Self {
            send_key: None,
            text: text.to_owned(),
            in_reply_to: content.in_reply_to,
            mentions: extras.mentions.unwrap_or_default(),
            expiry,
            details: Details {
                forwarded: extras.forwarded == Some(true),
                files,
                poll: extras.poll == Some(true),
                group_mentions: extras
                    .group_mentions
                    .unwrap_or_default()
                    .iter()
                    .filter_map(GroupMention::from_content)
                    .filter(|mention| mention.is_in(text))
                    .collect(),
                preview: extras.preview.as_ref().map(LinkPreview::from_content),
                ..Details::default()
            },
        }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::file::tests::roses;

    #[test]
    fn content_gives_the_same_body_back() {
        let body = MessageBody {
            send_key: None,
            text: "The roses are out".to_owned(),
            in_reply_to: Some(MessageId::new([7; 32])),
            mentions: List::new(vec![AccountId::new([1; 32])]).unwrap(),
            expiry: Some(Expiry::AfterReading(30)),
            details: Details { forwarded: true, poll: true, ..Details::default() },
        };
        for expiry in [None, body.expiry, Some(Expiry::At(Millis(1_790_000_000_000)))] {
            let body = MessageBody { expiry, ..body.clone() };
            let content = body.to_content(Millis(1)).unwrap();
            assert_eq!(MessageBody::from_content(&content).unwrap(), Some(body));
        }
        for text in ["", "The roses"] {
            let details = Details { files: vec![roses(), roses()], ..Details::default() };
            let body = MessageBody { text: text.to_owned(), details, ..MessageBody::default() };
            let content = body.to_content(Millis(1)).unwrap();
            assert_eq!(MessageBody::from_content(&content).unwrap(), Some(body));
        }
    }

    #[test]
    fn a_client_without_files_reads_that_there_are_some() {
        let details = Details { files: vec![roses()], ..Details::default() };
        let body = MessageBody { details, ..MessageBody::of("Look!") };
        let content = body.to_content(Millis(1)).unwrap();
        let expected = "Look!\n\n[roses.jpg, 2.4 MB. Update Posthouse to open it.]";
        assert_eq!(content.as_text(), Some(expected));
    }

    #[test]
    fn details_of_other_versions_are_read() {
        for (stored, forwarded) in [("{}", false), (r#"{"forwarded":true,"later":1}"#, true)] {
            let expected = Details { forwarded, ..Details::default() };
            assert_eq!(serde_json::from_str::<Details>(stored).unwrap(), expected, "{stored}");
        }
    }
}
