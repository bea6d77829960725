//! Finds what earlier imports have stored of a chat that has no ids: the chat itself after it was renamed, and each of its messages.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;
use posthouse_crypto::sha256;
use posthouse_import::repeat::{Exported, Trace};
use posthouse_import::{ChatSummary, Format, Kind, Record};
use posthouse_spec::{MessageId, Millis};

use super::convert::{Common, Converter};
use super::source::{ChatExport, refusal};
use crate::context::Context;
use crate::error::ClientError;
use crate::files::download::blocking;
use crate::vault::messages::foreign::Place;
use crate::vault::messages::imported_chats::{self, ImportedChat, StoredMessage, ids_around};

/// Number of messages that are read from the vault at once.
const PAGE: u32 = 2_000;
/// Number of messages at each end of a stored chat by which it is first compared with an export.
const SAMPLE: u32 = 64;

/// The ids under which the messages of a WhatsApp export are stored.
pub(super) struct StoredIds {
    ids: Vec<MessageId>,
    /// For each remaining message of the export, its position in `ids`.
    positions: std::vec::IntoIter<Option<u32>>,
    /// Pasted lines that an earlier version of Posthouse has taken for messages.
    pub(super) fragments: Vec<MessageId>,
}

impl StoredIds {
    /// Compares an export with the chat that it goes to. Returns `None` if that is not needed.
    pub(super) async fn find(
        context: &Context,
        export: &ChatExport,
        chat: &Converter,
    ) -> Result<Option<Self>, ClientError> {
        if export.export.format() != Format::WhatsApp {
            return Ok(None);
        }
        let StoredChat { ids, traces, shown } = StoredChat::read(context, &chat.any_id()).await?;
        if ids.is_empty() {
            return Ok(None);
        }
        let exported = read_traces(export, chat.clone()).await?;
        let pairing = blocking(move || Ok(exported.pair(&traces, shown))).await?;
        let fragments = pairing.fragments.iter().map(|at| ids[*at as usize]).collect();
        Ok(Some(Self { ids, positions: pairing.stored.into_iter(), fragments }))
    }

    /// Returns the id for the next message of the export. A new message keeps its own, unless another message has that.
    pub(super) async fn next(
        &mut self,
        context: &Context,
        mut own: MessageId,
    ) -> Result<MessageId, ClientError> {
        if let Some(position) = self.positions.next().flatten() {
            return Ok(self.ids[position as usize]);
        }
        while imported_chats::has(context.vault.read().await?.db()?, &own)? {
            // The first bytes stay, because they order the ids.
            let mut other = *own.as_bytes();
            other[16..].copy_from_slice(&sha256(own.as_bytes())[16..]);
            own = MessageId::new(other);
        }
        Ok(own)
    }
}

/// Finds chats that were imported under another name.
pub(crate) struct Renamed<'a> {
    context: &'a Context,
    export: &'a ChatExport,
    candidates: Vec<ImportedChat>,
}

impl<'a> Renamed<'a> {
    pub(crate) async fn new(context: &'a Context, export: &'a ChatExport) -> Result<Self, ClientError> {
        let mut candidates = imported_chats::of_program(context.vault.read().await?.db()?, export.program())?;
        let named: BTreeSet<_> = export.rooms(&context.owner.account.id()).into_values().collect();
        candidates.retain(|chat| chat.place.room.is_none_or(|room| !named.contains(&room)));
        Ok(Self { context, export, candidates })
    }

    /// Returns the place that has messages of a chat.
    pub(crate) async fn find(&self, chat: &ChatSummary) -> Result<Option<Place>, ClientError> {
        if chat.chat.id.is_some() || self.candidates.is_empty() {
            return Ok(None);
        }
        match self.export.export.format() {
            Format::WhatsApp => self.by_texts(chat).await,
            // Elsewhere the key of a message is unique only within its chat.
            Format::Signal => self.by_first_message(chat).await,
            _ => Ok(None),
        }
    }

    async fn by_first_message(&self, chat: &ChatSummary) -> Result<Option<Place>, ClientError> {
        let Some(key) = chat.first_key else { return Ok(None) };
        let mut reader = self.context.vault.read().await?;
        for ImportedChat { place, .. } in &self.candidates {
            let id = Converter::new(place.clone(), self.export.program(), chat).id(&key, 0);
            if imported_chats::has(reader.db()?, &id)? {
                return Ok(Some(place.clone()));
            }
        }
        Ok(None)
    }

    async fn by_texts(&self, chat: &ChatSummary) -> Result<Option<Place>, ClientError> {
        let converter = Converter::new(Place::default(), self.export.program(), chat);
        let exported = Arc::new(read_traces(self.export, converter).await?);
        for ImportedChat { some_id, place } in &self.candidates {
            let (mut reader, ids) = (self.context.vault.read().await?, ids_around(some_id));
            let first = imported_chats::first_between(reader.db()?, ids, SAMPLE)?;
            let last = imported_chats::last_between(reader.db()?, ids, SAMPLE)?;
            drop(reader);
            if !exported.may_overlap(&first.iter().chain(&last).map(trace).collect::<Vec<_>>()) {
                continue;
            }
            let (stored, exported) = (StoredChat::read(self.context, some_id).await?, Arc::clone(&exported));
            if blocking(move || Ok(exported.is_same_chat(&stored.traces, stored.shown))).await? {
                return Ok(Some(place.clone()));
            }
        }
        Ok(None)
    }
}

/// The messages of a chat in their order, followed by those that the user has deleted.
struct StoredChat {
    ids: Vec<MessageId>,
    traces: Vec<Trace>,
    /// Number of those that are not deleted.
    shown: usize,
}

impl StoredChat {
    async fn read(context: &Context, any_id: &MessageId) -> Result<Self, ClientError> {
        let ([mut after, last], mut all) = (ids_around(any_id), Vec::new());
        loop {
            let page = imported_chats::first_between(context.vault.read().await?.db()?, [after, last], PAGE)?;
            let Some(end) = page.last() else { break };
            after = end.id;
            all.extend(
                page.iter().map(|message| ((message.is_hidden, message.rank), message.id, trace(message))),
            );
        }
        all.sort_unstable_by_key(|(order, id, _)| (*order, *id));
        let shown = all.partition_point(|((is_hidden, _), ..)| !is_hidden);
        let (ids, traces) = all.into_iter().map(|(_, id, trace)| (id, trace)).unzip();
        Ok(Self { ids, traces, shown })
    }
}

fn trace(message: &StoredMessage) -> Trace {
    let mut trace = Trace::new(message.id.as_bytes(), timestamp(message.sent), &message.text, message.file);
    (trace.is_changed, trace.is_received) = (message.is_edited, message.is_received);
    trace
}

/// Reads the only chat of an export as it would be stored.
async fn read_traces(export: &ChatExport, mut chat: Converter) -> Result<Exported, ClientError> {
    let refused = |error| refusal(&export.name, error);
    let (mut batches, mut traces) = (export.batches().await.map_err(refused)?, Vec::new());
    let common = Common::new(export.program(), String::new(), None);
    while let Some(batch) = batches.next().await.map_err(refused)? {
        for record in batch {
            let Record::Message(message) = record else { continue };
            let is_changed = message.edited.is_some() || message.kind == Kind::Deleted;
            let is_media = matches!(message.kind, Kind::File | Kind::Omitted);
            for (part, files) in chat.convert(&common, message) {
                let (text, file) = (part.text.unwrap_or_default(), files.first().and_then(|file| file.size));
                let mut trace = Trace::new(part.id.as_bytes(), timestamp(part.sent), &text, file)
                    .written_by(part.origin.author.as_deref().unwrap_or_default(), &text);
                (trace.is_changed, trace.is_media) = (is_changed, is_media);
                traces.push(trace);
            }
        }
    }
    let zone = export.options.zone.clone();
    blocking(move || Ok(Exported::new(traces, zone))).await
}

fn timestamp(time: Millis) -> Timestamp {
    Timestamp::from_millisecond(time.0.cast_signed()).unwrap_or(Timestamp::MAX)
}
