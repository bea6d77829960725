//! Table of accounts whose chains are to be fetched, because they share a room with this device.

use posthouse_spec::{AccountId, Domain};

use crate::error::VaultError;
use crate::vault::db::columns::{id, name};
use crate::vault::db::sql::{self, SqliteConnection};

#[derive(Debug, Clone)]
pub(crate) struct WantedChain {
    pub(crate) account: AccountId,
    /// Relay that the account's device names.
    pub(crate) home: Domain,
}

/// Requests an account's chain from a relay that is said to be its home.
pub(crate) async fn want(
    db: &mut SqliteConnection,
    account: &AccountId,
    home: &Domain,
) -> Result<(), VaultError> {
    sql::query("INSERT INTO wanted_chains (account, home) VALUES (?, ?) ON CONFLICT DO NOTHING")
        .bind(account.as_bytes().as_slice())
        .bind(home.as_str())
        .execute(db)
        .await?;
    Ok(())
}

/// Requests the chain of one contact at each other relay, so that the own relay connects to all of
/// them.
pub(crate) async fn want_one_of_each_relay(
    db: &mut SqliteConnection,
    own: &Domain,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT OR IGNORE INTO wanted_chains (account, home)
         SELECT account, substr(alias, instr(alias, '@') + 1) AS home FROM contacts
         WHERE account IS NOT NULL AND alias IS NOT NULL GROUP BY home HAVING home <> ?",
    )
    .bind(own.as_str())
    .execute(db)
    .await?;
    Ok(())
}

/// Returns all requested chains.
pub(crate) async fn all(db: &mut SqliteConnection) -> Result<Vec<WantedChain>, VaultError> {
    let rows = sql::query("SELECT * FROM wanted_chains ORDER BY account").fetch_all(db).await?;
    rows.iter()
        .map(|row| {
            Ok(WantedChain { account: id(row, "account", AccountId::from_slice)?, home: name(row, "home")? })
        })
        .collect()
}

/// Checks whether the account of a request is also requested from another relay.
pub(crate) async fn has_rival(db: &mut SqliteConnection, wanted: &WantedChain) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM wanted_chains WHERE account = ? AND home <> ?)")
        .bind(wanted.account.as_bytes().as_slice())
        .bind(wanted.home.as_str())
        .fetch_one(db)
        .await?)
}

/// Stores the reason why a chain could not be fetched yet.
pub(crate) async fn set_reason(
    db: &mut SqliteConnection,
    wanted: &WantedChain,
    reason: &str,
) -> Result<(), VaultError> {
    sql::query("UPDATE wanted_chains SET reason = ? WHERE account = ? AND home = ?")
        .bind(reason)
        .bind(wanted.account.as_bytes().as_slice())
        .bind(wanted.home.as_str())
        .execute(db)
        .await?;
    Ok(())
}

/// Deletes the request for a chain that was fetched or does not exist. Returns `false`, and keeps
/// the request, if another device of the account came into doubt in the meantime.
pub(crate) async fn remove(db: &mut SqliteConnection, wanted: &WantedChain) -> Result<bool, VaultError> {
    let done = sql::query(
        "DELETE FROM wanted_chains WHERE account = ?1 AND home = ?2
             AND NOT EXISTS (SELECT 1 FROM doubted_devices WHERE account = ?1 AND asked = 0)",
    )
    .bind(wanted.account.as_bytes().as_slice())
    .bind(wanted.home.as_str())
    .execute(db)
    .await?;
    Ok(done.rows_affected() > 0)
}

/// Requests from the relay `new` the chains of all known users of the relay `former`.
pub(crate) async fn want_all_of(
    db: &mut SqliteConnection,
    former: &Domain,
    new: &Domain,
) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO wanted_chains (account, home) SELECT account, ? FROM contacts WHERE substr(alias, instr(alias, '@') + 1) = ?").bind(new.as_str()).bind(former.as_str()).execute(db).await?;
    Ok(())
}

/// Returns the relays from which an account's chain is requested.
pub(crate) async fn relays(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Vec<Domain>, VaultError> {
    let rows =
        sql::query("SELECT home FROM wanted_chains WHERE account = ?").bind(account.as_bytes().as_slice());
    rows.fetch_all(db).await?.iter().map(|row| name(row, "home")).collect()
}
