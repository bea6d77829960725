//! Table of the names that the own organisation gives to known people.

use posthouse_spec::limits::MAX_LEAVES;
use posthouse_spec::{AccountId, Domain, Millis};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int};
use crate::vault::db::sql;
use crate::vault::db::sql::SqliteConnection;

/// Returns known users of a relay whose names were not asked for since a time. A new account behind a known alias gets no
/// name until the user has accepted it.
pub(crate) async fn outdated(
    db: &mut SqliteConnection,
    domain: &Domain,
    since: Millis,
) -> Result<Vec<AccountId>, VaultError> {
    let rows = sql::query(
        "SELECT account FROM contacts c LEFT JOIN colleagues l USING (account)
         WHERE coalesce(l.asked, 0) < ?2 AND (l.name IS NOT NULL OR c.alias LIKE '%@' || ?1) LIMIT +?3",
    )
    .bind(domain.as_str())
    .bind(int(since.0))
    .bind(int(MAX_LEAVES as u64))
    .fetch_all(db)
    .await?;
    rows.iter().map(|row| id(row, "account", AccountId::from_slice)).collect()
}

/// Stores the name of an account. An empty one is none.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    account: &AccountId,
    name: &str,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query("INSERT INTO colleagues VALUES (?1, nullif(?2, ''), ?3) ON CONFLICT DO UPDATE SET name = excluded.name, asked = ?3").bind(account.as_bytes().as_slice()).bind(name).bind(int(now.0)).execute(db).await?;
    Ok(())
}

/// Checks whether an account is known as a user of the own relay, which has a directory.
pub(crate) async fn has(db: &mut SqliteConnection, account: &AccountId) -> Result<bool, VaultError> {
    Ok(sql::query("SELECT 1 FROM colleagues WHERE account = ?")
        .bind(account.as_bytes().as_slice())
        .fetch_optional(db)
        .await?
        .is_some())
}

/// Forgets the name that the organisation had given to an account.
pub(crate) async fn remove(db: &mut SqliteConnection, account: &AccountId) -> Result<(), VaultError> {
    sql::query("DELETE FROM colleagues WHERE account = ?")
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}
