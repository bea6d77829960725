//! Order of the messages in a conversation, which is the same on every device.
//!
//! Messages are sorted by the time at which they were written. The sender states it, by its own
//! clock or by the relay's if its own is wrong, and always later than the previous message. So an
//! answer never appears above its question. If the stated time is implausible, the time at which
//! the relay accepted the message is used instead.
//!
//! System messages are sorted among them by the time of their event ([`EventTime`]).
//!
//! The column `moment` contains this time and, to order messages of the same time, some bits of the
//! message id.

use posthouse_spec::limits::{MAX_CLOCK_SKEW_MS, RETENTION_MS};
use posthouse_spec::{MessageId, Millis};
use rusqlite::{Connection, Row, params};

use super::retention::ConversationId;
use crate::error::VaultError;
use crate::vault::db::columns::int;
use crate::vault::db::sql::{Sql as _, first};

/// Number of bits that contain a part of the message id, as in migration 17.
const ID_BITS: u32 = 20;
/// Latest time that fits into the column.
const LATEST: u64 = (1 << (63 - ID_BITS)) - 1;
/// Maximum time by which a message may be dated after its arrival, milliseconds: the clocks of two
/// relays may differ by this much, and each device may differ from its relay.
const MAX_AHEAD_MS: u64 = 2 * MAX_CLOCK_SKEW_MS;
/// Time for which own messages are ignored when an earlier system message is placed, milliseconds.
/// They may have been written after the event, but before this device learned of it.
const JUST_WRITTEN_MS: u64 = 60_000;

/// Time of the event that a system message reports.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum EventTime {
    /// A time that is the same on every device.
    At {
        time: Millis,
        /// Message that brought the event, if one did.
        id: Option<MessageId>,
    },
    /// The time of a hub's decision. Hubs of earlier versions state none.
    Decided(Option<Millis>),
}

/// Returns the value of the column for a time and a message id.
fn moment(time: Millis, id: Option<&MessageId>) -> i64 {
    let id = id.map_or(0, |id| {
        let [.., a, b, c] = *id.as_bytes();
        u64::from_be_bytes([0, 0, 0, 0, 0, a, b, c]) & ((1 << ID_BITS) - 1)
    });
    int((time.0.min(LATEST) << ID_BITS) | id)
}

/// Returns the time in a value of the column.
pub(crate) fn time(moment: u64) -> Millis {
    Millis(moment >> ID_BITS)
}

/// Returns the part of a value of the column that orders messages of the same time.
pub(crate) fn tie_break(moment: u64) -> u64 {
    moment & ((1 << ID_BITS) - 1)
}

/// Returns the value of the column for an imported message.
pub(crate) fn of_imported(written: Millis, tie: u64) -> i64 {
    moment(written, None) | int(tie_break(tie))
}

/// Returns the time that a sender states if it is plausible, and otherwise the time at which the
/// relay accepted the item.
pub(crate) fn believed(stated: Option<Millis>, taken: Millis) -> Millis {
    stated.filter(|stated| is_credible(*stated, taken)).unwrap_or(taken)
}

/// Returns the value of the column for a message that a relay accepted at `taken`, and that its
/// sender dates to `written`.
pub(crate) fn of_incoming(written: Option<Millis>, taken: Millis, id: Option<&MessageId>) -> i64 {
    match written.filter(|written| is_credible(*written, taken)) {
        Some(written) => moment(written, id),
        // Messages that a relay accepted at the same time keep the order of their arrival.
        None => moment(taken, None),
    }
}

fn is_credible(written: Millis, taken: Millis) -> bool {
    written <= taken.after(MAX_AHEAD_MS) && taken <= written.after(RETENTION_MS)
}

/// Returns the time for an own message: `now`, or just after the previous
/// message in the conversation.
pub(crate) fn written(db: &Connection, local: u64, now: Millis) -> Result<Millis, VaultError> {
    Ok(now_or_after(last_before(db, local, Millis(u64::MAX))?, now))
}

/// Returns the time for an own change of a conversation, in the same way as [`written`].
pub(crate) fn next(db: &Connection, within: &ConversationId, now: Millis) -> Result<Millis, VaultError> {
    let sql = match within {
        ConversationId::Peer(_) => BEFORE_WITH_PEER,
        ConversationId::Room(_) => BEFORE_IN_ROOM,
    };
    let last: Option<i64> = db.optional(sql, params![within.id(), i64::MAX, i64::MAX], first)?;
    Ok(now_or_after(last.map(|last| time(last.unsigned_abs())), now))
}

fn now_or_after(last: Option<Millis>, now: Millis) -> Millis {
    // A previous message that is dated to the future by a wrong clock is ignored.
    last.map(|last| last.after(1)).filter(|behind| *behind > now && is_credible(*behind, now)).unwrap_or(now)
}

/// Returns the time of the last message before this one in its conversation. Own messages count
/// only if they are older than `own`.
fn last_before(db: &Connection, local: u64, own: Millis) -> Result<Option<Millis>, VaultError> {
    let read = |row: &Row<'_>| Ok((row.get::<_, Option<Vec<u8>>>("peer")?, row.get("room")?));
    let found = db.optional("SELECT peer, room FROM messages WHERE local = ?", params![int(local)], read)?;
    let Some((peer, room)) = found else { return Ok(None) };
    let (sql, id) = match peer {
        Some(peer) => (BEFORE_WITH_PEER, Some(peer)),
        None => (BEFORE_IN_ROOM, room),
    };
    let last: Option<i64> = db.optional(sql, params![id, int(local), int(own.0)], first)?;
    Ok(last.map(|last| time(last.unsigned_abs())))
}

/// Without the `+`, SQLite would sort the whole conversation.
macro_rules! before {
    ($of:literal) => {
        concat!(
            "SELECT moment FROM messages WHERE ",
            $of,
            " = ?1 AND rank = 4611686018427387904 AND +local < ?2 AND kind IN ('text', 'room')
             AND (outgoing = 0 OR sent < ?3) ORDER BY moment DESC LIMIT 1"
        )
    };
}
const BEFORE_WITH_PEER: &str = before!("peer");
const BEFORE_IN_ROOM: &str = before!("room");

/// Stores the time of an own message.
pub(crate) fn put(
    db: &Connection,
    local: u64,
    written: Millis,
    id: Option<&MessageId>,
) -> Result<(), VaultError> {
    db.run("UPDATE messages SET moment = ? WHERE local = ?", params![moment(written, id), int(local)])?;
    Ok(())
}

/// Stores the time of a system message. `live` is as for [`put_undated`].
pub(crate) fn put_event(
    db: &Connection,
    local: u64,
    happened: EventTime,
    live: bool,
    now: Millis,
) -> Result<(), VaultError> {
    let (time, id) = match happened {
        EventTime::At { time, id } => (time, id),
        EventTime::Decided(stated) => {
            // A hub must not be able to hide a new member far up in the history.
            let last = last_before(db, local, Millis(0))?.unwrap_or_default();
            match stated.filter(|time| *time <= now.after(MAX_AHEAD_MS) && last <= time.after(MAX_AHEAD_MS)) {
                Some(time) => (time, None),
                None => return put_undated(db, local, live, now),
            }
        }
    };
    db.run(
        "UPDATE messages SET sent = ?, moment = ? WHERE local = ?",
        params![int(time.0), moment(time, id.as_ref()), int(local)],
    )?;
    Ok(())
}

/// Places an entry of unknown time just after the previous message: a system message, or a
/// placeholder for a message that could not be decrypted. `live` says whether this device learned
/// of it immediately.
pub(crate) fn put_undated(db: &Connection, local: u64, live: bool, now: Millis) -> Result<(), VaultError> {
    let own = if live { Millis(u64::MAX) } else { Millis(now.0.saturating_sub(JUST_WRITTEN_MS)) };
    let behind = last_before(db, local, own)?.map(|last| last.after(1));
    let at = behind.filter(|behind| *behind <= now || is_credible(*behind, now)).unwrap_or(now);
    put(db, local, at, None)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_that_cannot_be_counts_for_nothing() {
        let taken = Millis(1_800_000_000_000);
        let stands = |written: u64| time(of_incoming(Some(Millis(written)), taken, None).unsigned_abs());
        for written in [taken.0 - RETENTION_MS, taken.0 - 1, taken.0, taken.0 + MAX_AHEAD_MS] {
            assert_eq!(stands(written), Millis(written));
        }
        for written in [0, taken.0 - RETENTION_MS - 1, taken.0 + MAX_AHEAD_MS + 1, u64::MAX] {
            assert_eq!(stands(written), taken);
        }
    }

    #[test]
    fn messages_of_one_time_stand_in_one_order_everywhere() {
        let id = |last: u8| MessageId::new([last; 32]);
        let time = Millis(5);
        assert!(moment(time, Some(&id(1))) < moment(time, Some(&id(2))));
        assert!(moment(time, Some(&id(255))) < moment(Millis(6), None));
        assert!(moment(Millis(u64::MAX), Some(&id(255))) > 0);
    }
}
