//! Table of normalised texts for the full-text search. It has the messages with files, whose names are
//! added, and those whose text is not ASCII. The texts are created before the next search.

use crate::error::VaultError;
use crate::text::folding::folded;
use crate::vault::db::sql::{self, SqliteConnection};

/// Number of messages that one transaction normalises: this takes about a tenth of a second.
const STEP: u32 = 2000;

/// Checks whether texts are still to be normalised.
pub(crate) async fn are_missing(db: &mut SqliteConnection) -> Result<bool, VaultError> {
    let missing = sql::query_scalar("SELECT EXISTS (SELECT 1 FROM search_forms WHERE text IS NULL)");
    Ok(missing.fetch_one(db).await?)
}

/// Normalises and indexes some texts. Returns `false` if there were none.
pub(crate) async fn make_some(db: &mut SqliteConnection) -> Result<bool, VaultError> {
    let rows: Vec<(i64, String)> = sql::query_as(
        "SELECT f.local, m.text || coalesce((SELECT group_concat(' ' || (value ->> 'name'), '')
             FROM json_each(m.details, '$.files')), '') FROM search_forms f JOIN messages m ON m.local = f.local
         WHERE f.text IS NULL ORDER BY f.local LIMIT +?",
    )
    .bind(STEP)
    .fetch_all(&mut *db)
    .await?;
    if rows.is_empty() {
        return Ok(false);
    }
    // The index reads a text only up to the first zero byte.
    let forms: Vec<(i64, String)> =
        rows.into_iter().map(|(local, text)| (local, folded(&text).replace('\0', " "))).collect();
    let forms = serde_json::to_string(&forms).map_err(|error| VaultError::Content(error.to_string()))?;
    // A single statement for all rows is much faster than one for each.
    sql::query(
        "UPDATE search_forms SET text = made.value ->> 1 FROM json_each(?) AS made
         WHERE search_forms.local = made.value ->> 0",
    )
    .bind(forms)
    .execute(db)
    .await?;
    Ok(true)
}
