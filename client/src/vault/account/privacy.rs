//! Table of privacy settings: which of receipts, typing and last seen the account publishes, in
//! general and for single conversations.

use crate::error::VaultError;
use crate::model::presence::{Privacy, PrivacyChange};
use crate::vault::db::sql::{self, SqliteConnection};
use crate::vault::messages::retention::ConversationId;

fn id(of: Option<&ConversationId>) -> &[u8] {
    of.map_or(&[], ConversationId::id)
}

/// Returns the settings for a conversation, or the general ones.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    of: Option<&ConversationId>,
) -> Result<Privacy, VaultError> {
    let row = sql::query(
        "SELECT coalesce(o.receipts, a.receipts, 1) AS receipts, coalesce(o.typing, a.typing, 1) AS typing,
             coalesce(o.last_seen, a.last_seen, 1) AS last_seen
         FROM (SELECT 1) LEFT JOIN privacy a ON a.conversation = x'' LEFT JOIN privacy o ON o.conversation = ?",
    )
    .bind(id(of))
    .fetch_one(db)
    .await?;
    let is = |column: &str| Ok::<_, VaultError>(row.try_get::<i64, _>(column)? != 0);
    Ok(Privacy { receipts: is("receipts")?, typing: is("typing")?, last_seen: is("last_seen")? })
}

/// Changes the settings for a conversation, or the general ones.
pub(crate) async fn set(
    db: &mut SqliteConnection,
    of: Option<&ConversationId>,
    change: &PrivacyChange,
) -> Result<(), VaultError> {
    if change.reset {
        sql::query("DELETE FROM privacy WHERE conversation = ?").bind(id(of)).execute(&mut *db).await?;
    }
    sql::query(
        "INSERT INTO privacy (conversation, receipts, typing, last_seen) VALUES (?, ?, ?, ?)
         ON CONFLICT (conversation) DO UPDATE SET receipts = coalesce(excluded.receipts, receipts),
             typing = coalesce(excluded.typing, typing), last_seen = coalesce(excluded.last_seen, last_seen)",
    )
    .bind(id(of))
    .bind(change.receipts)
    .bind(change.typing)
    .bind(change.last_seen)
    .execute(db)
    .await?;
    Ok(())
}
