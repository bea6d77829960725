//! Table of accounts whose chains are to be fetched, because they share a room with this device.

use posthouse_spec::{AccountId, Domain};

use crate::error::VaultError;
use crate::vault::db::columns::{id, name};
use crate::vault::db::sql::{self, SqliteConnection};

/// Maximum number of chains that are requested at once as a precaution: half of what a relay looks up for an account in a minute.
const MAX_PRECAUTIONS: i64 = 60;
/// Size up to which a room's members are looked up for a missing receipt. In a larger room, another member has probably had the news.
const SMALL_ROOM: i64 = 16;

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
    sql::query(
        "INSERT INTO wanted_chains (account, home) VALUES (?, ?) ON CONFLICT DO UPDATE SET is_precaution = 0, is_paused = 0",
    )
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
        "INSERT OR REPLACE INTO wanted_chains (account, home)
         SELECT account, substr(alias, instr(alias, '@') + 1) AS home FROM contacts
         WHERE account IS NOT NULL AND alias IS NOT NULL GROUP BY home HAVING home <> ?",
    )
    .bind(own.as_str())
    .execute(db)
    .await?;
    Ok(())
}

/// Requests the chains of members, beginning with the smallest rooms, because the news of their devices may have been lost.
pub(crate) async fn want_members(db: &mut SqliteConnection, own: &AccountId) -> Result<(), VaultError> {
    let query = sql::query(
        "INSERT OR IGNORE INTO wanted_chains (account, home, is_precaution)
         SELECT account, home, 1 FROM (SELECT account, home, count(*) OVER (PARTITION BY room) AS size
             FROM members JOIN rooms USING (room) WHERE state = 'active' AND current IS NULL)
         WHERE account <> ? GROUP BY account, home ORDER BY min(size) LIMIT +?",
    );
    query.bind(own.as_bytes().as_slice()).bind(MAX_PRECAUTIONS).execute(db).await?;
    Ok(())
}

/// Requests the chains of those who have not confirmed a text that this device has sent since the last comparison with the relay. They
/// may have a new device. Returns whether there is a new request.
pub(crate) async fn want_silent(db: &mut SqliteConnection, own: &AccountId) -> Result<bool, VaultError> {
    let query = sql::query(
        "INSERT OR IGNORE INTO wanted_chains (account, home, is_precaution)
         SELECT DISTINCT m.account, m.home, 1 FROM rooms r CROSS JOIN sent_counts s ON s.seq = (
                 SELECT c.seq FROM sent_counts c CROSS JOIN messages t USING (local)
                 WHERE c.room = r.room AND t.kind = 'text' ORDER BY c.count DESC LIMIT 1)
             CROSS JOIN members m ON m.room = r.room
         WHERE r.state = 'active' AND r.current IS NULL AND s.sealed >= (SELECT done FROM roster_check) AND m.account <> ?
             AND (SELECT count(*) FROM members WHERE room = r.room) <= ?
             AND NOT EXISTS (SELECT 1 FROM receipts h WHERE h.room = coalesce(r.chat, r.room) AND h.account = m.account
                 AND h.elsewhere = 0 AND h.delivered >= s.local)
         LIMIT +?",
    );
    let query = query.bind(own.as_bytes().as_slice()).bind(SMALL_ROOM).bind(MAX_PRECAUTIONS);
    Ok(query.execute(db).await?.rows_affected() > 0)
}

/// Pauses the requests to a relay that are only a precaution. Their retries would use up the rate limit.
pub(crate) async fn pause_precautions(db: &mut SqliteConnection, home: &Domain) -> Result<(), VaultError> {
    sql::query("UPDATE wanted_chains SET is_paused = 1 WHERE home = ? AND is_precaution")
        .bind(home.as_str())
        .execute(db)
        .await?;
    Ok(())
}

/// Ends all pauses. Returns whether there was one.
pub(crate) async fn resume(db: &mut SqliteConnection) -> Result<bool, VaultError> {
    Ok(sql::query("UPDATE wanted_chains SET is_paused = 0 WHERE is_paused")
        .execute(db)
        .await?
        .rows_affected()
        > 0)
}

/// Returns the requested chains that are not paused.
pub(crate) async fn all(db: &mut SqliteConnection) -> Result<Vec<WantedChain>, VaultError> {
    let rows =
        sql::query("SELECT * FROM wanted_chains WHERE NOT is_paused ORDER BY account").fetch_all(db).await?;
    rows.iter()
        .map(|row| {
            Ok(WantedChain { account: id(row, "account", AccountId::from_slice)?, home: name(row, "home")? })
        })
        .collect()
}

/// Checks whether the account of a request is also requested from another relay.
pub(crate) async fn has_rival(db: &mut SqliteConnection, wanted: &WantedChain) -> Result<bool, VaultError> {
    Ok(sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM wanted_chains WHERE account = ? AND home <> ? AND NOT is_paused)",
    )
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
    sql::query("INSERT OR REPLACE INTO wanted_chains (account, home) SELECT account, ? FROM contacts WHERE substr(alias, instr(alias, '@') + 1) = ?").bind(new.as_str()).bind(former.as_str()).execute(db).await?;
    Ok(())
}

/// Returns the relays from which an account's chain is requested.
pub(crate) async fn relays(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Vec<Domain>, VaultError> {
    let rows = sql::query("SELECT home FROM wanted_chains WHERE account = ? AND NOT is_paused")
        .bind(account.as_bytes().as_slice());
    rows.fetch_all(db).await?.iter().map(|row| name(row, "home")).collect()
}
