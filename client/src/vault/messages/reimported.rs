//! Decides what happens to an imported message that arrives again, from a later export or from another device.

use posthouse_import::{ABSENT, is_note};
use posthouse_spec::{MessageId, Millis};
use rusqlite::{Connection, Row, params};

use super::foreign::{ForeignMessage, Reading, Source};
use crate::error::VaultError;
use crate::model::body::Details;
use crate::model::room::MessageKind;
use crate::vault::db::columns::{json, number, optional_number};
use crate::vault::db::sql::Sql as _;

/// Time by which the ranks of a message may differ between two exports that begin at different places, in milliseconds.
const MAX_RANK_LEAD_MS: u64 = 60 * 60 * 1_000;

/// How a stored message changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Change {
    Added,
    /// It gets files or a text that an earlier export lacked.
    Completed,
    /// Its text, its author or its time was wrong or out of date.
    Corrected,
}

/// An imported message that is in the vault.
pub(super) struct Earlier {
    message: ForeignMessage,
    /// Number of its files whose content is on this device.
    present_files: usize,
    /// The rank of the event that it has to follow at the top of its chat.
    previous_rank: Option<Millis>,
}

impl Earlier {
    /// Reads the imported message with the id of another one.
    pub(super) fn find(db: &Connection, again: &ForeignMessage) -> Result<Option<Self>, VaultError> {
        let read = |row: &Row<'_>| {
            let Some(Details { origin: Some(origin), files, forwarded, .. }) = json(row, "details")? else {
                return Ok(None);
            };
            let time = |column| number(row, column).map(Millis);
            let message = ForeignMessage {
                origin,
                is_own: row.get("outgoing")?,
                kind: if row.get::<_, String>("kind")? == MessageKind::Room.name() {
                    MessageKind::Room
                } else {
                    MessageKind::Text
                },
                sent: time("sent")?,
                rank: time("rank")?,
                imported: time("received")?,
                text: row.get("text")?,
                files,
                answers: row.get::<_, Option<[u8; 32]>>("about")?.map(MessageId::new),
                edited: row.get::<_, Option<i64>>("edited")?.map(|edited| Millis(edited.unsigned_abs())),
                forwarded,
                place: again.place.clone(),
                author_id: again.author_id.clone(),
                ..*again
            };
            let previous_rank = optional_number(row, "previous_rank")?.map(Millis);
            Ok(Some(Self { message, present_files: row.get::<_, u32>("present")? as usize, previous_rank }))
        };
        let query = "SELECT details, outgoing, kind, sent, rank, received, text, about, edited,
                (SELECT count(*) FROM file_references f
                 WHERE f.local = messages.local AND EXISTS (SELECT 1 FROM blobs b WHERE b.blob = f.blob)) AS present,
                (SELECT p.rank FROM messages p WHERE p.id = ?2 AND p.details -> 'origin' IS NOT NULL) AS previous_rank
             FROM messages WHERE id = ?1";
        let previous = again.reading().previous_event;
        Ok(db
            .optional(query, params![again.id.as_bytes(), previous.as_ref().map(MessageId::as_bytes)], read)?
            .flatten())
    }

    /// Checks whether a source has more files than this message. If their content comes with them, only files count that are on this
    /// device, because the one that had them may be lost.
    pub(super) fn lacks_files(&self, source: Source, files: usize) -> bool {
        let here =
            if matches!(source, Source::Export(_)) { self.present_files } else { self.message.files.len() };
        self.message.text.is_some() && files > here
    }

    /// Returns the message with what its new version adds or corrects, or `None` if it stays as it is. It keeps its first import.
    pub(super) fn merge(self, again: &ForeignMessage) -> Option<(ForeignMessage, Change)> {
        let (stored, takes_files) = (&self.message, self.lacks_files(again.source, again.files.len()));
        let corrects = match again.source {
            Source::Export(_) | Source::EditLog => true,
            Source::OtherDevice => again.imported > stored.imported,
            Source::OwnExport => false,
        };
        let mut merged = stored.clone();
        if corrects && again.source != Source::EditLog {
            merged.correct_details(again);
            // The event before it has got another time, while its own time has stayed.
            if let Some(previous) = self.previous_rank.filter(|previous| *previous > merged.rank) {
                merged.rank = previous.after(1);
            }
        }
        if let Some(text) = new_text(stored, again, corrects, takes_files) {
            (merged.text, merged.edited) = (text, again.edited);
        }
        if merged.text.is_none() {
            merged.files.clear();
        } else if takes_files {
            merged.files.clone_from(&again.files);
        }
        let change = match stored.text.as_deref() {
            _ if merged == *stored => return None,
            _ if takes_files => Change::Completed,
            Some(ABSENT) if merged.text != stored.text => Change::Completed,
            _ => Change::Corrected,
        };
        // The other devices take a correction only if it is later than what they have.
        merged.imported = if again.source == Source::OtherDevice {
            again.imported.max(stored.imported)
        } else {
            again.imported.max(stored.imported.after(1))
        };
        Some((merged, change))
    }
}

impl ForeignMessage {
    /// Takes the author, the time and the references of another version.
    fn correct_details(&mut self, again: &Self) {
        // A stand-in never replaces a name, but it does replace the bare id that release 0.3.0 has stored.
        let loses_name = again.reading().has_stand_in && self.origin.author != again.author_id;
        // Who the user is was answered in the first import.
        if again.kind != self.kind || again.is_own == self.is_own && !loses_name {
            (self.is_own, self.kind) = (again.is_own, again.kind);
            self.origin.author.clone_from(&again.origin.author);
        }
        // A wrong time in an earlier message has also pushed the ranks of those after it.
        let is_too_late = self.rank >= again.rank.after(MAX_RANK_LEAD_MS);
        // Another device may have moved an event to keep it behind the one before it.
        let has_moved =
            again.source == Source::OtherDevice && again.kind == MessageKind::Room && again.rank > self.rank;
        if again.sent != self.sent || is_too_late || has_moved {
            self.edited = self.edit_delay().map(|delay| again.sent.after(delay));
            (self.sent, self.rank) = (again.sent, again.rank);
        }
        (self.answers, self.forwarded) = (again.answers.or(self.answers), again.forwarded);
    }

    /// Returns the time from sending to the last edit, which does not depend on a time zone.
    fn edit_delay(&self) -> Option<u64> {
        self.edited.map(|edited| edited.0.saturating_sub(self.sent.0))
    }

    fn reading(&self) -> Reading {
        if let Source::Export(reading) = self.source {
            reading
        } else {
            Reading { files: self.files.len(), ..Reading::default() }
        }
    }
}

/// Returns the text that a stored message gets, if any. The inner `None` deletes it.
fn new_text(
    stored: &ForeignMessage,
    again: &ForeignMessage,
    corrects: bool,
    takes_files: bool,
) -> Option<Option<String>> {
    let old = stored.text.as_deref()?;
    let Some(new) = again.text.as_deref() else { return corrects.then_some(None) };
    let is_later_edit = again.edit_delay() > stored.edit_delay();
    // An iPhone leaves out most captions when it exports the media.
    let reading = again.reading();
    let has_no_words = new.lines().skip(reading.has_placeholder.into()).all(is_note);
    let has_lost_names =
        reading.has_stand_in && again.kind == MessageKind::Room && stored.kind == MessageKind::Room;
    let is_outdated =
        again.edit_delay() < stored.edit_delay() && !reading.is_deleted || has_lost_names || !corrects;
    let text = if old == ABSENT && !has_no_words {
        new.to_owned()
    } else if takes_files {
        let keeps_caption = has_no_words || again.edit_delay() < stored.edit_delay();
        if keeps_caption { with_notes(&caption(old, !stored.files.is_empty()), new) } else { new.to_owned() }
    } else if is_outdated || has_no_words {
        return None;
    } else if again.source == Source::EditLog {
        is_later_edit.then(|| with_notes(new, old))?
    } else if reading.files < stored.files.len() {
        // An export without media has notes or a placeholder instead of the files.
        is_later_edit.then(|| caption(new, false))?
    } else {
        new.to_owned()
    };
    Some(Some(text))
}

/// Returns a stored text without the lines that stand for missing files: our notes at its end, or else the other program's in its
/// first line.
fn caption(text: &str, has_files: bool) -> String {
    let has_placeholder = !has_files && !text.lines().any(is_note);
    text.lines().skip(has_placeholder.into()).filter(|line| !is_note(line)).collect::<Vec<_>>().join("\n")
}

/// Returns a text, followed by the notes of another.
fn with_notes(text: &str, other: &str) -> String {
    let notes = other.lines().filter(|line| is_note(line) && *line != ABSENT);
    Some(text).filter(|text| !text.is_empty()).into_iter().chain(notes).collect::<Vec<_>>().join("\n")
}
