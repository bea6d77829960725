//! The relay's keys and manifests in the database. They are encrypted, so that access to the database or its backups is not
//! enough to sign as the relay.

use std::collections::BTreeMap;

use posthouse_crypto::stream::{Segment, StreamKey};
use zeroize::Zeroizing;

use super::database::Postgres;
use crate::engine::error::StoreError;
use crate::engine::query::{Connection, Executor, Query};

/// Contents of files, by their path in a data folder.
pub type KeyFiles = BTreeMap<String, Zeroizing<Vec<u8>>>;

/// Length of the random salt before each ciphertext, bytes.
const SALT: usize = 32;
/// A file is one segment.
const WHOLE: Segment = Segment::Last(0);

fn key(database: &Postgres, salt: &[u8], name: &str) -> StreamKey {
    StreamKey::derive("posthouse key file", &[salt, name.as_bytes()].concat(), database.secret())
}

/// Encrypts what is stored under a name.
pub(super) fn seal(database: &Postgres, name: &str, content: &[u8]) -> Result<Vec<u8>, StoreError> {
    let salt: [u8; SALT] = rand::random();
    let sealed = key(database, &salt, name).seal(WHOLE, content);
    let sealed = sealed.ok_or_else(|| StoreError::damaged(format!("{name} is too long")))?;
    Ok([&salt[..], &sealed].concat())
}

/// Decrypts what is stored under a name.
pub(super) fn open(database: &Postgres, name: &str, sealed: &[u8]) -> Result<Zeroizing<Vec<u8>>, StoreError> {
    let content = sealed
        .split_at_checked(SALT)
        .and_then(|(salt, sealed)| key(database, salt, name).open(WHOLE, sealed));
    let why = "the keys in the database were encrypted with another secret: give every node the same `store.secret_file`";
    content.ok_or_else(|| StoreError::Unusable(why.into()))
}

pub(crate) async fn read(on: Executor<'_>, database: &Postgres) -> Result<KeyFiles, StoreError> {
    let rows = Query::new("SELECT name, sealed FROM key_files").fetch_all(on).await;
    let mut files = KeyFiles::new();
    for row in rows.map_err(StoreError::sql("read the relay's keys"))? {
        let (name, sealed) = (row.text(0)?, row.blob(1)?);
        files.insert(name.to_owned(), open(database, name, &sealed)?);
    }
    Ok(files)
}

pub(crate) async fn write(
    conn: &mut Connection,
    database: &Postgres,
    files: &KeyFiles,
) -> Result<(), StoreError> {
    for (name, content) in files {
        Query::new("INSERT INTO key_files (name, sealed) VALUES (?,?) ON CONFLICT (name) DO UPDATE SET sealed = excluded.sealed")
            .bind(name)
            .bind(seal(database, name, content)?)
            .execute(conn)
            .await
            .map_err(StoreError::sql("store the relay's keys"))?;
    }
    Ok(())
}
