//! Corrects stored deadlines after the clock was set back, so that nothing waits longer than
//! intended.

use posthouse_spec::Millis;
use rusqlite::{Connection, params};

use super::columns::int;
use crate::error::VaultError;
use crate::vault::db::sql::Sql as _;

/// Maximum duration of most deadlines, milliseconds: a minute.
const LONGEST_MS: u64 = 60 * 1_000;
/// Maximum delay of a change of a room, milliseconds: an hour. It is never longer than the age of the
/// change or a minute.
pub(crate) const LONGEST_CHANGE_MS: u64 = 60 * 60 * 1_000;
/// Maximum time until a leaf is renewed, milliseconds: a day.
const LONGEST_RENEWAL_MS: u64 = 24 * 60 * 60 * 1_000;

/// Shortens deadlines that are further away than their maximum, because another clock set them.
pub(crate) fn clamp(db: &Connection, now: Millis) -> Result<(), VaultError> {
    db.run(
        "UPDATE changes SET due = 0 WHERE due > ?1 + max(?2, min(?1 - created, ?3))",
        params![int(now.0), int(LONGEST_MS), int(LONGEST_CHANGE_MS)],
    )?;
    for sql in ["UPDATE leavings SET due = 0 WHERE due > ?", "UPDATE commits SET again = 0 WHERE again > ?"] {
        db.run(sql, params![int(now.after(LONGEST_MS).0)])?;
    }
    db.run("UPDATE renewals SET due = ?1 WHERE due > ?1", params![int(now.after(LONGEST_RENEWAL_MS).0)])?;
    Ok(())
}
