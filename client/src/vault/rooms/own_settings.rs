//! Table of the settings of conversations that the user has changed on this device, so that a lost change can be sent again.

use rusqlite::{Connection, params};

use super::facts::Subject;
use crate::error::VaultError;
use crate::vault::db::columns::int;
use crate::vault::db::sql::Sql as _;
use crate::vault::messages::retention::ConversationId;

/// Maximum number of a conversation's settings that are sent again. Only older pins can exceed it.
const MAX_REPEATED: u64 = 32;

/// Stores the message that has changed a fact, or else the profile of a room.
pub(crate) fn put(
    db: &Connection,
    within: &ConversationId,
    subject: Option<&Subject>,
    version: u64,
    content: &[u8],
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO own_settings VALUES (?, ?, ?, ?)",
        params![within.id(), subject.map(Subject::name).unwrap_or_default(), int(version), content],
    )?;
    Ok(())
}

/// Returns the messages of the changes that nobody has replaced.
pub(crate) fn in_force(db: &Connection, within: &ConversationId) -> Result<Vec<Vec<u8>>, VaultError> {
    db.all(
        "SELECT content FROM own_settings o WHERE conversation = ?1 AND version = iif(subject = '',
             (SELECT version FROM room_infos WHERE room = ?1),
             (SELECT version FROM facts f WHERE f.conversation = ?1 AND f.subject = o.subject))
         ORDER BY subject LIKE 'pin/%', version DESC LIMIT +?2",
        params![within.id(), int(MAX_REPEATED)],
        |row| Ok(row.get("content")?),
    )
}
