//! Table of the relays that the account has left, and that should lead people and devices to its present one.

use posthouse_spec::{Domain, Millis};

use crate::error::VaultError;
use crate::vault::db::columns::{int, name, number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// A former home that has not answered the news of the last move.
pub(crate) struct UntoldHome {
    pub(crate) domain: Domain,
    pub(crate) url: String,
    pub(crate) attempts: u64,
    pub(crate) due: Millis,
}

/// Records a move. All former homes are to be told of it, from `left.due` on.
pub(crate) async fn moved(
    db: &mut SqliteConnection,
    left: &UntoldHome,
    to: &Domain,
) -> Result<(), VaultError> {
    let insert = sql::query("INSERT OR REPLACE INTO former_homes VALUES (?, ?, 0, NULL)");
    insert.bind(left.domain.as_str()).bind(&left.url).execute(&mut *db).await?;
    sql::query("DELETE FROM former_homes WHERE domain = ?").bind(to.as_str()).execute(&mut *db).await?;
    sql::query("UPDATE former_homes SET attempts = 0, due = ?").bind(int(left.due.0)).execute(db).await?;
    Ok(())
}

pub(crate) async fn untold(db: &mut SqliteConnection) -> Result<Vec<UntoldHome>, VaultError> {
    let read = |row: &SqliteRow| {
        Ok(UntoldHome {
            domain: name(row, "domain")?,
            url: row.try_get("url")?,
            attempts: number(row, "attempts")?,
            due: Millis(number(row, "due")?),
        })
    };
    sql::query("SELECT * FROM former_homes WHERE due IS NOT NULL")
        .fetch_all(db)
        .await?
        .iter()
        .map(read)
        .collect()
}

/// Counts an attempt, and sets the time of the next one, if there is one.
pub(crate) async fn attempted(
    db: &mut SqliteConnection,
    domain: &Domain,
    next: Option<Millis>,
) -> Result<(), VaultError> {
    let query = sql::query("UPDATE former_homes SET attempts = attempts + 1, due = ? WHERE domain = ?");
    query.bind(next.map(|next| int(next.0))).bind(domain.as_str()).execute(db).await?;
    Ok(())
}
