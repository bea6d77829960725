//! A chunk of the history that one device of an account transfers to another, in the frames of a
//! backup. The transfer starts with the newest messages.

use posthouse_runtime::task::pause;
use posthouse_spec::cbor::Octets;
use posthouse_spec::limits::MAX_LINK_MESSAGE;
use posthouse_spec::{Millis, record};
use rusqlite::Connection;

use super::device_transfer::{TableAction, import_frames, put, row};
use super::frame::{End, Frame};
use super::write::{head, unfit};
use crate::error::ClientError;
use crate::error::device::DeviceFault;
use crate::vault::account::history_transfers::Wanted;
use crate::vault::db::tables;
use crate::vault::db::tables::{HISTORY_TABLES, OnConflict, REFERENCED_TABLES, Table};
use crate::vault::rooms::successors;

/// Target size of a chunk, bytes. The last row may exceed it.
const CHUNK_BYTES: usize = 192 * 1024;
/// Number of rows that are read at once.
const ROWS: u32 = 64;

record! {
    /// Part of the history.
    pub(crate) struct Chunk {
        /// Rows before this position follow in later chunks. Absent if this part is complete.
        1 => below: Option<u64>,
        /// Rows.
        2 => frames: Octets<MAX_LINK_MESSAGE>,
    }
}

/// Local numbers reserved between the last message of the existing device and the first one that
/// the new device stores itself. They are for messages that the existing device receives before the
/// new device is in the rooms.
const BETWEEN: u64 = 10_000;
/// Position after all rows.
const FROM_THE_END: u64 = i64::MAX.unsigned_abs();

/// Parts of a transfer, each with a condition on its rows. A newly linked device gets the first three,
/// in this order. A device that got no data when it was linked gets the others before them.
const PARTS: [(&Table, &str); 11] = [
    // Control messages are useless to another device, and queued messages will reach it as
    // messages.
    (&HISTORY_TABLES[0], "kind NOT IN ('control', 'mark') AND state <> 'queued'"),
    (&HISTORY_TABLES[1], "TRUE"),
    // Messages from the time before the rooms added the new device. It may have seen the room
    // events itself.
    (&HISTORY_TABLES[0], "kind = 'text' AND state <> 'queued'"),
    // People and rooms that the history names. An account chain that is too long for a chunk is
    // fetched when the account is seen next.
    (&REFERENCED_TABLES[0], "TRUE"),
    (&REFERENCED_TABLES[1], "length(chain) < 262144"),
    (&REFERENCED_TABLES[2], "TRUE"),
    (&REFERENCED_TABLES[3], "state <> 'founding' AND kind <> 4"),
    (&REFERENCED_TABLES[4], "TRUE"),
    (&REFERENCED_TABLES[5], "TRUE"),
    (&REFERENCED_TABLES[6], "TRUE"),
    (&REFERENCED_TABLES[7], "TRUE"),
];
/// Index of the part that is sent last.
const LAST: u64 = 2;

/// Returns the complete history for a newly linked device. `upto` is the last local number of the
/// existing device.
pub(crate) fn all(upto: u64) -> Wanted {
    Wanted { part: 0, below: upto + 1, upto, first: upto + BETWEEN + 1, moments: Some(true) }
}

/// Returns the complete history, with people and rooms, for a device that got no data when it was
/// linked. Its own messages begin at `first`; `upto` is the last local number of the other device.
pub(crate) fn everything(upto: u64, first: u64) -> Wanted {
    Wanted { part: LAST + 1, below: FROM_THE_END, upto, first, moments: Some(true) }
}

/// Returns what remains after a chunk, or `None` if the transfer is complete.
pub(crate) fn remaining(wanted: &Wanted, chunk: &Chunk) -> Option<Wanted> {
    let (part, below) = match chunk.below {
        Some(below) => (wanted.part, below),
        None if wanted.part == LAST => return None,
        None if wanted.part + 1 == LAST => (LAST, wanted.first),
        None if wanted.part + 1 >= PARTS.len() as u64 => (0, wanted.upto + 1),
        None => (wanted.part + 1, FROM_THE_END),
    };
    Some(Wanted { part, below, ..wanted.clone() })
}

/// Returns an empty transfer, for a device whose vault already had a history.
pub(crate) fn nothing(all: &Wanted) -> Wanted {
    Wanted { part: LAST, below: all.upto + 1, ..all.clone() }
}

/// Returns true if only the last part remains.
pub(crate) fn is_last(wanted: &Wanted) -> bool {
    wanted.part == LAST
}

/// Returns the progress, percent. It stays below 100 until the transfer is complete.
pub(crate) fn percent(wanted: &Wanted) -> u64 {
    let left = match wanted.part {
        0 => wanted.below.min(wanted.upto).saturating_mul(100) / wanted.upto.max(1),
        1 | LAST => 1,
        _ => 100,
    };
    100 - left.clamp(1, 100)
}

/// Serializes the next chunk.
pub(crate) async fn pack(db: &mut Connection, wanted: &Wanted) -> Result<Chunk, ClientError> {
    let part = usize::try_from(wanted.part).ok().and_then(|part| PARTS.get(part));
    let unknown = || DeviceFault::Unreadable("it requests data that this version does not know".to_owned());
    let (table, condition) = part.ok_or_else(unknown)?;
    let mut columns = table.columns(db)?;
    if wanted.moments != Some(true) {
        columns.retain(|column| !matches!(column.as_str(), "moment" | "details"));
    }
    let mut frames = Vec::new();
    put(&mut frames, &Frame::Head(head(table, &columns)?))?;
    let place = |place: u64| i64::try_from(place).unwrap_or(i64::MAX);
    let above = if wanted.part == LAST { place(wanted.upto) } else { 0 };
    let mut below = place(wanted.below);
    let mut more = true;
    while more && frames.len() < CHUNK_BYTES {
        pause().await;
        let rows = table.rows_between(db, &columns, condition, (above, below), ROWS)?;
        more = rows.len() == ROWS as usize;
        for placed in rows {
            if frames.len() >= CHUNK_BYTES {
                more = true;
                break;
            }
            below = placed.place;
            put(&mut frames, &row(placed.cells)?)?;
        }
    }
    put(&mut frames, &Frame::End(End { tables: 1 }))?;
    let frames = Octets::new(frames).map_err(|fault| unfit(&fault))?;
    Ok(Chunk { below: more.then_some(below.unsigned_abs()), frames })
}

/// Stores a chunk in the vault. Existing rows stay unchanged. This device then waits to be added to
/// the new rooms.
pub(crate) async fn unpack(db: &mut Connection, chunk: &Chunk, now: Millis) -> Result<(), ClientError> {
    let before = tables::last_room(db)?;
    let known = |name: &str| {
        HISTORY_TABLES
            .iter()
            .chain(REFERENCED_TABLES)
            .find(|table| table.name == name)
            .map(TableAction::Import)
    };
    import_frames(db, &chunk.frames, known, OnConflict::Stays).await?;
    tables::await_rooms_behind(db, before, now)?;
    Ok(successors::link(db)?)
}
