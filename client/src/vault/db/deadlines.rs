//! Corrects stored deadlines after the clock was set back, so that nothing waits longer than
//! intended.

use posthouse_spec::Millis;

use super::columns::int;
use crate::error::VaultError;
use crate::vault::db::sql::{self, SqliteConnection};

/// Maximum duration of most deadlines, milliseconds: a minute.
const LONGEST_MS: u64 = 60 * 1_000;
/// Maximum delay of a change of a room, milliseconds: an hour. It is never longer than the age of the
/// change or a minute.
pub(crate) const LONGEST_CHANGE_MS: u64 = 60 * 60 * 1_000;
/// Maximum time until a leaf is renewed, milliseconds: a day.
const LONGEST_RENEWAL_MS: u64 = 24 * 60 * 60 * 1_000;

/// Shortens deadlines that are further away than their maximum, because another clock set them.
pub(crate) async fn clamp(db: &mut SqliteConnection, now: Millis) -> Result<(), VaultError> {
    sql::query("UPDATE changes SET due = 0 WHERE due > ?1 + max(?2, min(?1 - created, ?3))")
        .bind(int(now.0))
        .bind(int(LONGEST_MS))
        .bind(int(LONGEST_CHANGE_MS))
        .execute(&mut *db)
        .await?;
    for sql in ["UPDATE leavings SET due = 0 WHERE due > ?", "UPDATE commits SET again = 0 WHERE again > ?"] {
        sql::query(sql).bind(int(now.after(LONGEST_MS).0)).execute(&mut *db).await?;
    }
    sql::query("UPDATE renewals SET due = ?1 WHERE due > ?1")
        .bind(int(now.after(LONGEST_RENEWAL_MS).0))
        .execute(db)
        .await?;
    Ok(())
}
