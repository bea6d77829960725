//! Table of privacy settings: which of receipts, typing and last seen the account publishes, in
//! general and for single conversations.

use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::model::presence::{Privacy, PrivacyChange};
use crate::vault::db::sql::Sql as _;
use crate::vault::messages::retention::ConversationId;

fn id(of: Option<&ConversationId>) -> &[u8] {
    of.map_or(&[], ConversationId::id)
}

/// Returns the settings for a conversation, or the general ones.
pub(crate) fn find(db: &Connection, of: Option<&ConversationId>) -> Result<Privacy, VaultError> {
    let read = |row: &Row<'_>| {
        Ok(Privacy {
            receipts: row.get("receipts")?,
            typing: row.get("typing")?,
            last_seen: row.get("last_seen")?,
        })
    };
    db.one(
        "SELECT coalesce(o.receipts, a.receipts, 1) AS receipts, coalesce(o.typing, a.typing, 1) AS typing,
             coalesce(o.last_seen, a.last_seen, 1) AS last_seen
         FROM (SELECT 1) LEFT JOIN privacy a ON a.conversation = x'' LEFT JOIN privacy o ON o.conversation = ?",
        params![id(of)],
        read,
    )
}

/// Changes the settings for a conversation, or the general ones.
pub(crate) fn set(
    db: &Connection,
    of: Option<&ConversationId>,
    change: &PrivacyChange,
) -> Result<(), VaultError> {
    if change.reset {
        db.run("DELETE FROM privacy WHERE conversation = ?", params![id(of)])?;
    }
    db.run(
        "INSERT INTO privacy (conversation, receipts, typing, last_seen) VALUES (?, ?, ?, ?)
         ON CONFLICT (conversation) DO UPDATE SET receipts = coalesce(excluded.receipts, receipts),
             typing = coalesce(excluded.typing, typing), last_seen = coalesce(excluded.last_seen, last_seen)",
        params![id(of), change.receipts, change.typing, change.last_seen],
    )?;
    Ok(())
}
