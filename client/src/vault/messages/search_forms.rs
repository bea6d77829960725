//! Table of normalised texts for the full-text search. A row without a text is a message that the index lacks. Afterwards only those
//! keep a row that have files, whose names are added, or a text that is not ASCII.

use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::text::folding::folded;
use crate::vault::db::handle::Database;
use crate::vault::db::sql::{Params, Sql as _, first};

/// Number of messages that one transaction indexes.
const STEP: u32 = 500;

/// Checks whether the index lacks more than so many messages.
pub(crate) fn lack_more_than(db: &Connection, count: u32) -> Result<bool, VaultError> {
    db.exists("SELECT 1 FROM search_forms WHERE text IS NULL LIMIT 1 OFFSET +?", params![count])
}

/// Selects the next messages, with a text if it needs a normalised form.
const NEXT: &str = "SELECT f.local, CASE WHEN octet_length(m.text) <> length(m.text) OR m.details -> '$.files' IS NOT NULL THEN
        m.text || coalesce((SELECT group_concat(' ' || (value ->> 'name'), '') FROM json_each(m.details, '$.files')), '') END
    FROM search_forms f LEFT JOIN messages m ON m.local = f.local WHERE f.text IS NULL ORDER BY f.local LIMIT +?";
const INDEX_FORMS: &str = "UPDATE search_forms SET text = made.value ->> 1 FROM json_each(?) AS made
    WHERE search_forms.local = made.value ->> 0";
const INDEX_OTHERS: &str = "INSERT INTO message_text (rowid, text) SELECT local, text FROM messages
    WHERE local IN (SELECT local FROM search_forms INDEXED BY search_forms_missing WHERE text IS NULL AND local <= ?)";
const FORGET_OTHERS: &str =
    "DELETE FROM search_forms INDEXED BY search_forms_missing WHERE text IS NULL AND local <= ?";

/// Normalises and indexes some texts.
pub(crate) async fn make_some(database: &mut Database) -> Result<(), VaultError> {
    let rows: Vec<(i64, Option<String>)> =
        database.connection()?.all(NEXT, params![STEP], |row| Ok((row.get(0)?, row.get(1)?)))?;
    let Some(&(last, _)) = rows.last() else { return Ok(()) };
    database
        .blocking(move |db| {
            // The index reads a text only up to the first zero byte.
            let forms: Vec<_> = rows
                .into_iter()
                .filter_map(|(local, text)| Some((local, folded(&text?).replace('\0', " "))))
                .collect();
            let forms =
                serde_json::to_string(&forms).map_err(|error| VaultError::Content(error.to_string()))?;
            // The index writes a segment for each statement.
            db.execute(INDEX_FORMS, [forms])?;
            db.execute(INDEX_OTHERS, [last])?;
            db.execute(FORGET_OTHERS, [last])?;
            Ok(())
        })
        .await
}

/// Runs a statement that deletes many messages, and returns their number. Erasing each from the index takes the longer the larger that
/// is. So they are only marked there, until [`erase_traces`].
pub(crate) fn delete_many(db: &Connection, delete: &str, params: Params<'_>) -> Result<u64, VaultError> {
    const ERASES: &str = "INSERT INTO message_text (message_text, rank) VALUES ('secure-delete', ?)";
    db.run(ERASES, params![false])?;
    let deleted = db.run(delete, params)?;
    db.run(ERASES, params![true])?;
    if deleted > 0 {
        db.run("REPLACE INTO index_traces VALUES (1, FALSE)", &[])?;
    }
    Ok(deleted)
}

/// Takes a step in merging the index into one segment, which drops what is marked as deleted.
pub(crate) async fn erase_traces(database: &mut Database) -> Result<(), VaultError> {
    /// Number of pages that a step writes. The negative number begins a merge of all segments.
    const PAGES: i32 = 256;
    let is_merging = database.connection()?.optional("SELECT merging FROM index_traces", &[], first)?;
    let Some(is_merging) = is_merging else { return Ok(()) };
    database
        .blocking(move |db| {
            let before = db.total_changes();
            db.execute(
                "INSERT INTO message_text (message_text, rank) VALUES ('merge', ?)",
                [if is_merging { PAGES } else { -PAGES }],
            )?;
            let is_done = db.total_changes() - before < 2;
            db.execute(
                if is_done { "DELETE FROM index_traces" } else { "UPDATE index_traces SET merging = TRUE" },
                [],
            )?;
            Ok(())
        })
        .await
}
