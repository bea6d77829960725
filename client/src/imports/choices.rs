//! Remembers which conversation continues an imported chat. A choice ends with its import, so a removal also undoes a wrong answer.

use posthouse_spec::{Millis, RoomId};
use rusqlite::Connection;

use crate::error::VaultError;
use crate::vault::account::records;
use crate::vault::messages::imported;

fn prefix(chat: &RoomId) -> String {
    format!("import-chat/{chat}/")
}

/// Stores the key of the conversation that an import has chosen for a chat.
pub(super) fn set(
    db: &Connection,
    chat: &RoomId,
    import: &str,
    key: &str,
    now: Millis,
) -> Result<(), VaultError> {
    records::set(db, &(prefix(chat) + import), Some(format!("\"{key}\"")), now)
}

/// Returns the key that was chosen last.
pub(crate) fn latest(db: &Connection, chat: &RoomId) -> Result<Option<String>, VaultError> {
    let (prefix, mut latest) = (prefix(chat), None);
    for record in records::beginning_with(db, &prefix)? {
        if !imported::is_removed(db, record.name.trim_start_matches(&prefix))? {
            latest = latest.max(Some((record.time, record.value)));
        }
    }
    Ok(latest.and_then(|(_, value)| serde_json::from_str(&value?).ok()))
}

/// Forgets all choices for a chat.
pub(crate) fn clear(db: &Connection, chat: &RoomId, now: Millis) -> Result<(), VaultError> {
    for record in records::beginning_with(db, &prefix(chat))? {
        records::clear(db, &record.name, now)?;
    }
    Ok(())
}
