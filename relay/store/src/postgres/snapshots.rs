//! Copies of all parts of a store as they are at one moment, although they may be on several servers.

use std::path::{Path, PathBuf};

use futures::future::join_all;
use posthouse_spec::Domain;

use super::database::Postgres;
use super::key_files::{self, KeyFiles};
use super::{schema, shards, store_keys, tables};
use crate::engine::commit::commit;
use crate::engine::data_folder::open_private_file;
use crate::engine::error::StoreError;
use crate::engine::open::{FILE, connect_with, migrate_through, options};
use crate::engine::parts::layout::Part;
use crate::engine::query::Connection;

/// Maximum attempts to hold all writers at once.
const ATTEMPTS: u32 = 5;
/// Waits for the writer's transaction, and keeps it from beginning another. None of these statements takes the snapshot. If this
/// program stands still, the server ends its session, and the writer goes on.
const HOLD: &str = "BEGIN ISOLATION LEVEL REPEATABLE READ; SAVEPOINT held; SET LOCAL lock_timeout = '1s'; \
                    SET LOCAL idle_in_transaction_session_timeout = '3s'; LOCK TABLE owner IN EXCLUSIVE MODE";
/// Takes the snapshot, which outlasts the savepoint, and releases the writer.
const RELEASE: &str = "SELECT 1 FROM owner; ROLLBACK TO held";

fn failed(error: sqlx::Error) -> StoreError {
    StoreError::sql("read the store at one moment")(error)
}

/// An open snapshot of each part of a store.
pub(super) struct Snapshots {
    /// Beginning with the owner's part.
    parts: Vec<(Postgres, Connection)>,
    /// The relay's keys and manifests.
    pub(super) files: KeyFiles,
}

impl Snapshots {
    /// Opens the snapshots. Nodes may run. If there are shards, all writers wait for a moment, so that no snapshot has a parcel
    /// which another one has not sent, or lacks one which another one has forgotten.
    pub(super) async fn open(database: &Postgres, domain: &Domain) -> Result<Self, StoreError> {
        let mut owner = database.existing(domain).await?;
        let (places, mut others) = (shards::places(&mut owner).await?, Vec::new());
        for place in &places {
            others.push(database.existing_shard(place, domain).await?);
        }
        let mut parts: Vec<_> = [(database.clone(), owner)].into_iter().chain(others).collect();
        if places.is_empty() {
            parts[0].1.script("BEGIN ISOLATION LEVEL REPEATABLE READ").await.map_err(failed)?;
        } else {
            hold(&mut parts).await?;
            on_all(&mut parts, RELEASE).await?;
        }
        let then = shards::places(&mut parts[0].1).await?;
        if then != places {
            return Err(StoreError::Unusable("the shards have just been replaced: try again".into()));
        }
        let files = key_files::read((&mut parts[0].1).into(), database).await?;
        Ok(Self { parts, files })
    }

    /// Returns the number of shards.
    pub(super) fn shards(&self) -> u8 {
        u8::try_from(self.parts.len() - 1).unwrap_or(u8::MAX)
    }

    /// Writes each part to a new SQLite database in its folder, and ends its snapshot. Returns the number of rows.
    pub(super) async fn write(self, folder_of: impl Fn(Part) -> PathBuf) -> Result<u64, StoreError> {
        let mut rows = 0;
        for ((database, mut from), part) in self.parts.into_iter().zip(0..) {
            rows += write_part(&database, &mut from, &folder_of(Part(part))).await?;
        }
        Ok(rows)
    }
}

async fn hold(parts: &mut [(Postgres, Connection)]) -> Result<(), StoreError> {
    for _ in 0..ATTEMPTS {
        match on_all(parts, HOLD).await {
            Err(StoreError::InUse(_)) => on_all(parts, "ROLLBACK").await?,
            held => return held,
        }
    }
    let why = "a part of the store stays in the middle of a transaction: run `posthouse-relay check`, and try again";
    Err(StoreError::Unusable(why.into()))
}

async fn on_all(parts: &mut [(Postgres, Connection)], script: &'static str) -> Result<(), StoreError> {
    let answers = join_all(parts.iter_mut().map(|(_, conn)| conn.script(script))).await;
    answers.into_iter().try_for_each(|answer| answer.map(drop).map_err(failed))
}

async fn write_part(database: &Postgres, from: &mut Connection, folder: &Path) -> Result<u64, StoreError> {
    open_private_file(&folder.join(FILE))?;
    let mut to = connect_with(options(folder).foreign_keys(false)).await?;
    migrate_through(&mut to, schema::version(from).await?).await?;
    to.script("BEGIN").await.map_err(failed)?;
    let rows = tables::copy(&tables::list(&mut to).await?, from, &mut to).await?;
    let rows = rows + store_keys::copy(database, from, &mut to).await?;
    commit(&mut to).await?;
    to.close().await.map_err(failed)?;
    Ok(rows)
}
