//! The keys that a store makes for itself, each in a table with one row.
//!
//! In PostgreSQL they are encrypted like the relay's other keys, and never reach the server in clear. On SQLite they are
//! in clear, as the other keys in the same folder are.

use posthouse_crypto::mark::MarkKey;
use sqlx::AssertSqlSafe;
use zeroize::Zeroizing;

use super::database::Postgres;
use super::key_files;
use crate::engine::error::StoreError;
use crate::engine::query::{Connection, Query};

/// The key for the hashes of codes and addresses.
pub(crate) const CODE_KEY: &str = "code_key";
/// The key that signs wake-ups.
pub(crate) const WAKE_KEY: &str = "wake_key";
/// The key that encrypts the marks of messages.
const MARK_KEY: &str = "mark_key";
/// The tables of all keys.
pub(super) const TABLES: [&str; 3] = [CODE_KEY, MARK_KEY, WAKE_KEY];
/// The beginning of an encrypted key. Before migration 27 all keys were in clear.
const ENCRYPTED: &[u8] = b"encrypted:";

/// The bytes of a key.
pub(crate) type KeyBytes = Zeroizing<Vec<u8>>;

/// Returns the key of a table, and stores `new` if there is none. `database` is `None` on SQLite.
pub(crate) async fn load(
    conn: &mut Connection,
    database: Option<&Postgres>,
    table: &'static str,
    new: KeyBytes,
) -> Result<KeyBytes, StoreError> {
    if let Some(stored) = stored(conn, table).await? {
        return decrypted(database, table, stored);
    }
    put(conn, database, table, &new).await?;
    Ok(new)
}

/// Returns a new key of 32 bytes.
pub(crate) fn random() -> KeyBytes {
    let mut key = Zeroizing::new(vec![0; 32]);
    rand::Rng::fill_bytes(&mut rand::rng(), &mut key);
    key
}

/// Encrypts the keys that an older program has left in clear. Returns the key for marks.
pub(super) async fn take_over(conn: &mut Connection, database: &Postgres) -> Result<MarkKey, StoreError> {
    for table in TABLES {
        if let Some(clear) = stored(conn, table).await?.filter(|key| !key.starts_with(ENCRYPTED)) {
            put(conn, Some(database), table, &clear).await?;
        }
    }
    let key = load(conn, Some(database), MARK_KEY, random()).await?;
    let key = key.as_slice().try_into().map_err(|_| StoreError::damaged("an invalid key for marks"))?;
    Ok(MarkKey::from_bytes(key))
}

/// Replaces the keys of `to` by those of `from`. One of them is in `database`, the other on SQLite. Returns the number of keys.
pub(super) async fn copy(
    database: &Postgres,
    from: &mut Connection,
    to: &mut Connection,
) -> Result<u64, StoreError> {
    let (source, target) = (from.is_postgres().then_some(database), to.is_postgres().then_some(database));
    let mut keys = 0;
    for table in TABLES {
        let clear = Query::new(AssertSqlSafe(format!("DELETE FROM {table}"))).execute(to).await;
        clear.map_err(StoreError::sql("copy the keys of the store"))?;
        if let Some(stored) = stored(from, table).await? {
            put(to, target, table, &decrypted(source, table, stored)?).await?;
            keys += 1;
        }
    }
    Ok(keys)
}

async fn stored(conn: &mut Connection, table: &'static str) -> Result<Option<KeyBytes>, StoreError> {
    let row = Query::new(AssertSqlSafe(format!("SELECT key FROM {table}"))).fetch_optional(conn).await;
    let row = row.map_err(StoreError::sql("read a key of the store"))?;
    row.map(|row| row.blob(0).map(Zeroizing::new)).transpose()
}

fn decrypted(database: Option<&Postgres>, table: &str, stored: KeyBytes) -> Result<KeyBytes, StoreError> {
    match (database, stored.strip_prefix(ENCRYPTED)) {
        (Some(database), Some(sealed)) => key_files::open(database, table, sealed),
        _ => Ok(stored),
    }
}

async fn put(
    conn: &mut Connection,
    database: Option<&Postgres>,
    table: &'static str,
    key: &[u8],
) -> Result<(), StoreError> {
    let value = match database {
        Some(database) => [ENCRYPTED, &key_files::seal(database, table, key)?].concat(),
        None => key.to_vec(),
    };
    let text = format!(
        "INSERT INTO {table} (one, key) VALUES (1, ?) ON CONFLICT (one) DO UPDATE SET key = excluded.key"
    );
    let stored = Query::new(AssertSqlSafe(text)).bind(value).execute(conn).await;
    stored.map(drop).map_err(StoreError::sql("store a key of the store"))
}
