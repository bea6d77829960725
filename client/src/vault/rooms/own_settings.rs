//! Table of the settings of conversations that the user has changed on this device, so that a lost change can be sent again.

use super::facts::Subject;
use crate::error::VaultError;
use crate::vault::db::columns::int;
use crate::vault::db::sql::{self, SqliteConnection};
use crate::vault::messages::retention::ConversationId;

/// Maximum number of a conversation's settings that are sent again. Only older pins can exceed it.
const MAX_REPEATED: u64 = 32;

/// Stores the message that has changed a fact, or else the profile of a room.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    within: &ConversationId,
    subject: Option<&Subject>,
    version: u64,
    content: &[u8],
) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO own_settings VALUES (?, ?, ?, ?)")
        .bind(within.id())
        .bind(subject.map(Subject::name).unwrap_or_default())
        .bind(int(version))
        .bind(content)
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the messages of the changes that nobody has replaced.
pub(crate) async fn in_force(
    db: &mut SqliteConnection,
    within: &ConversationId,
) -> Result<Vec<Vec<u8>>, VaultError> {
    let rows = sql::query(
        "SELECT content FROM own_settings o WHERE conversation = ?1 AND version = iif(subject = '',
             (SELECT version FROM room_infos WHERE room = ?1),
             (SELECT version FROM facts f WHERE f.conversation = ?1 AND f.subject = o.subject))
         ORDER BY subject LIKE 'pin/%', version DESC LIMIT +?2",
    );
    let rows = rows.bind(within.id()).bind(int(MAX_REPEATED)).fetch_all(db).await?;
    rows.iter().map(|row| Ok(row.try_get("content")?)).collect()
}
