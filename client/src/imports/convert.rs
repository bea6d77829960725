//! Turns the messages of an export into those of the vault.

use posthouse_crypto::sha256;
use posthouse_import::{Attachment, ChatSummary, Kind, Message, MessageKey};
use posthouse_spec::limits::{MAX_FILES, MAX_TEXT};
use posthouse_spec::{MessageId, Millis};

use super::source::{label, millis};
use crate::model::import::Origin;
use crate::model::room::MessageKind;
use crate::vault::messages::foreign::{ForeignMessage, Place, Reading, Source};
use crate::vault::messages::imported_chats::PREFIX;

/// Maximum length of a text beside files, bytes. The rest is for the names of those that turn out to be damaged.
const MAX_CAPTION: usize = 16 * 1024;

/// What all messages of an import share.
pub(super) struct Common {
    pub(super) origin: Origin,
    /// The id of the user in the export.
    pub(super) me: Option<String>,
}

impl Common {
    pub(super) fn new(program: &str, import: String, me: Option<String>) -> Self {
        Self { origin: Origin { program: program.to_owned(), import, author: None, quoted_author: None }, me }
    }
}

/// Converts the messages of one chat, in their order.
#[derive(Clone)]
pub(super) struct Converter {
    place: Place,
    seed: [u8; 32],
    /// The lowest rank of the next message.
    next_rank: Millis,
    /// Whether all messages so far were events. Those at the top of a group may be dated years after its first text.
    is_at_top: bool,
    /// The id under which the previous message is stored.
    previous: Option<MessageId>,
}

impl Converter {
    pub(super) fn new(place: Place, program: &str, about: &ChatSummary) -> Self {
        let chat = about.chat.id.as_deref();
        let seed = sha256(&[&place.id(), program.as_bytes(), chat.unwrap_or_default().as_bytes()].concat());
        Self {
            place,
            seed,
            next_rank: about.first.map(millis).unwrap_or_default(),
            is_at_top: true,
            previous: None,
        }
    }

    /// Returns one message with the files that it is to get, or several if it exceeds the limits of one.
    pub(super) fn convert(
        &mut self,
        common: &Common,
        message: Message,
    ) -> Vec<(ForeignMessage, Vec<Attachment>)> {
        let is_own = message.sender.as_ref().is_some_and(|sender| Some(&sender.id) == common.me.as_ref());
        let author = message.sender.as_ref().filter(|_| !is_own).map(|sender| label(&sender.name));
        let (text, sent) = (message.stored_text(), millis(message.time));
        let mut files = message.files.into_iter().filter(|file| file.size.is_some()).peekable();
        let (mut rest, mut parts) = (text.as_deref().unwrap_or_default(), Vec::new());
        self.is_at_top &= message.kind == Kind::System;
        while parts.is_empty() || !rest.is_empty() || files.peek().is_some() {
            let piece;
            (piece, rest) = rest.split_at(rest.floor_char_boundary(if files.peek().is_some() {
                MAX_CAPTION
            } else {
                MAX_TEXT
            }));
            // The order is that of the export, even where its times are equal or go back.
            let rank = if self.is_at_top { self.next_rank } else { sent.max(self.next_rank) };
            self.next_rank = rank.after(1);
            let files: Vec<_> = files.by_ref().take(MAX_FILES).collect();
            let part = ForeignMessage {
                place: self.place.clone(),
                id: self.id(&message.key, parts.len() as u64),
                origin: Origin { author: author.clone(), ..common.origin.clone() },
                author_id: message.sender.as_ref().map(|sender| label(&sender.id)),
                is_own,
                kind: if message.kind == Kind::System { MessageKind::Room } else { MessageKind::Text },
                sent,
                rank,
                imported: Millis(0),
                source: Source::Export(Reading {
                    files: files.len(),
                    has_stand_in: message.has_stand_in,
                    has_placeholder: message.kind == Kind::Omitted
                        && message.placeholder.is_some()
                        && parts.is_empty(),
                    is_deleted: message.kind == Kind::Deleted,
                    previous_event: None,
                }),
                text: text.as_ref().map(|_| piece.to_owned()),
                files: Vec::new(),
                answers: message.reply_to.map(|key| self.id(&key, 0)),
                edited: message.edited.map(millis),
                forwarded: message.forwarded_from.is_some(),
            };
            parts.push((part, files));
        }
        parts
    }

    /// Converts a later version of a message. It has its own time as its rank, in case the export lacks the original.
    pub(super) fn convert_edit(
        &self,
        common: &Common,
        edit: Message,
    ) -> impl Iterator<Item = ForeignMessage> + use<> {
        let mut converter = Self { next_rank: Millis(0), is_at_top: false, ..self.clone() };
        converter
            .convert(common, edit)
            .into_iter()
            .map(|(part, _)| ForeignMessage { source: Source::EditLog, ..part })
    }

    /// Tells an event at the top which one it follows. This is a step of its own, because a message may get the id of an earlier import.
    pub(super) fn link(&mut self, part: &mut ForeignMessage) {
        if let Source::Export(reading) = &mut part.source {
            reading.previous_event = self.previous.replace(part.id).filter(|_| self.is_at_top);
        }
    }

    pub(super) fn place(&self) -> &Place {
        &self.place
    }

    /// Returns an id that a message of this chat could have.
    pub(super) fn any_id(&self) -> MessageId {
        MessageId::new(self.seed)
    }

    /// The ids of a chat are near each other, and rise with its keys. With random ones, each message would change other pages of the
    /// indexes.
    pub(super) fn id(&self, key: &MessageKey, part: u64) -> MessageId {
        let mut id = sha256(&[&self.seed[..], &key.0, &part.to_le_bytes()].concat());
        id[..PREFIX].copy_from_slice(&self.seed[..PREFIX]);
        id[PREFIX..PREFIX + 8].copy_from_slice(&key.0[..8]);
        MessageId::new(id)
    }
}
