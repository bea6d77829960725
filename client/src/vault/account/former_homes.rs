//! Table of the relays that the account has left, and that should lead people and devices to its present one.

use posthouse_spec::{Domain, Millis};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{int, name, number};
use crate::vault::db::sql::Sql as _;

/// A former home that has not answered the news of the last move.
pub(crate) struct UntoldHome {
    pub(crate) domain: Domain,
    pub(crate) url: String,
    pub(crate) attempts: u64,
    pub(crate) due: Millis,
}

/// Records a move. All former homes are to be told of it, from `left.due` on.
pub(crate) fn moved(db: &Connection, left: &UntoldHome, to: &Domain) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO former_homes VALUES (?, ?, 0, NULL)",
        params![left.domain.as_str(), &left.url],
    )?;
    db.run("DELETE FROM former_homes WHERE domain = ?", params![to.as_str()])?;
    db.run("UPDATE former_homes SET attempts = 0, due = ?", params![int(left.due.0)])?;
    Ok(())
}

pub(crate) fn untold(db: &Connection) -> Result<Vec<UntoldHome>, VaultError> {
    let read = |row: &Row<'_>| {
        Ok(UntoldHome {
            domain: name(row, "domain")?,
            url: row.get("url")?,
            attempts: number(row, "attempts")?,
            due: Millis(number(row, "due")?),
        })
    };
    db.all("SELECT * FROM former_homes WHERE due IS NOT NULL", &[], read)
}

/// Counts an attempt, and sets the time of the next one, if there is one.
pub(crate) fn attempted(db: &Connection, domain: &Domain, next: Option<Millis>) -> Result<(), VaultError> {
    db.run(
        "UPDATE former_homes SET attempts = attempts + 1, due = ? WHERE domain = ?",
        params![next.map(|next| int(next.0)), domain.as_str()],
    )?;
    Ok(())
}
