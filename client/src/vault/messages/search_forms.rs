//! Table of normalised texts for the full-text search. A row without a text is a message that the index lacks. Afterwards only those
//! keep a row that have files, whose names are added, or a text that is not ASCII.

use crate::error::VaultError;
use crate::text::folding::folded;
use crate::vault::db::sql::{self, SqliteConnection};

/// Number of messages that one transaction indexes.
const STEP: u32 = 500;

/// Checks whether the index lacks more than so many messages.
pub(crate) async fn lack_more_than(db: &mut SqliteConnection, count: u32) -> Result<bool, VaultError> {
    let missing = sql::query("SELECT 1 FROM search_forms WHERE text IS NULL LIMIT 1 OFFSET +?").bind(count);
    Ok(missing.fetch_optional(db).await?.is_some())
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
pub(crate) async fn make_some(db: &mut SqliteConnection) -> Result<(), VaultError> {
    let rows: Vec<(i64, Option<String>)> = sql::query_as(NEXT).bind(STEP).fetch_all(&mut *db).await?;
    let Some(&(last, _)) = rows.last() else { return Ok(()) };
    db.blocking(move |db| {
        // The index reads a text only up to the first zero byte.
        let forms: Vec<_> = rows
            .into_iter()
            .filter_map(|(local, text)| Some((local, folded(&text?).replace('\0', " "))))
            .collect();
        let forms = serde_json::to_string(&forms).map_err(|error| VaultError::Content(error.to_string()))?;
        // The index writes a segment for each statement.
        db.execute(INDEX_FORMS, [forms])?;
        db.execute(INDEX_OTHERS, [last])?;
        db.execute(FORGET_OTHERS, [last])?;
        Ok(())
    })
    .await
}
