//! Opening a store on SQLite: migrations, the fencing token and the takeover from the former owner.

use std::path::Path;
use std::sync::Arc;

use posthouse_crypto::mark::MarkKey;
use posthouse_spec::Domain;
use sqlx::migrate::{MigrateError, Migration, MigrationType, Migrator};
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePoolOptions, SqliteSynchronous};
use sqlx::{ConnectOptions as _, SqlSafeStr as _};

use super::conn::BUSY_TIMEOUT;
use super::data_folder::{FolderLock, make_folder, open_private_file, remove_postgres_mark};
use super::error::StoreError;
use super::journal::Journal;
use super::journal_file::{self, JournalFile};
use super::query::{Connection, Query, Readers};
use super::tx::SharedQueues;
use super::{former_copy, journal};

/// Name of the database file in the data folder.
pub const FILE: &str = "relay.db";
/// All files of a store.
pub const FILES: [&str; 5] = [FILE, "relay.db-wal", "relay.db-shm", "relay.db-journal", journal_file::FILE];
/// Number of read-only connections.
const READERS: u32 = 4;
/// Maximum prepared statements that a connection caches.
const STATEMENTS: usize = 256;

/// Page cache of the writer in SQLite's notation: 16 MiB. Items that exist for seconds only are
/// then never read from the disk.
const WRITER_CACHE: &str = "-16384";
/// Result rows that the writer's thread may buffer. They are short rows of deleted items.
const WRITER_ROWS: usize = 1024;

/// The migrations. Append new ones; never change an existing one. Each needs one of the same number
/// for PostgreSQL.
const MIGRATIONS: &[(i64, &str, &str)] = &[
    (1, "first", include_str!("../../../migrations/0001_first.sql")),
    (2, "refusals", include_str!("../../../migrations/0002_refusals.sql")),
    (3, "key package expiry", include_str!("../../../migrations/0003_key_package_expiry.sql")),
    (4, "lanes", include_str!("../../../migrations/0004_lanes.sql")),
    (5, "manifests", include_str!("../../../migrations/0005_manifests.sql")),
    (7, "peer rules", include_str!("../../../migrations/0007_peer_rules.sql")),
    (8, "mailbags", include_str!("../../../migrations/0008_mailbags.sql")),
    (9, "marks", include_str!("../../../migrations/0009_marks.sql")),
    (10, "restores", include_str!("../../../migrations/0010_restores.sql")),
    (11, "scans", include_str!("../../../migrations/0011_scans.sql")),
    (12, "slots", include_str!("../../../migrations/0012_slots.sql")),
    (13, "devices", include_str!("../../../migrations/0013_devices.sql")),
    (14, "digests", include_str!("../../../migrations/0014_digests.sql")),
    (15, "journal", include_str!("../../../migrations/0015_journal.sql")),
    (17, "withheld", include_str!("../../../migrations/0017_withheld.sql")),
    (18, "deletions", include_str!("../../../migrations/0018_deletions.sql")),
    (19, "blobs", include_str!("../../../migrations/0019_blobs.sql")),
    (20, "administration", include_str!("../../../migrations/0020_administration.sql")),
    (21, "enrolment", include_str!("../../../migrations/0021_enrolment.sql")),
    (22, "notices", include_str!("../../../migrations/0022_notices.sql")),
    (23, "wakes", include_str!("../../../migrations/0023_wakes.sql")),
    (24, "refused blobs", include_str!("../../../migrations/0024_refused_blobs.sql")),
    (25, "upkeep", include_str!("../../../migrations/0025_upkeep.sql")),
    (27, "store keys", include_str!("../../../migrations/0027_store_keys.sql")),
    (28, "moves", include_str!("../../../migrations/0028_moves.sql")),
    (29, "people", include_str!("../../../migrations/0029_people.sql")),
    (30, "bots", include_str!("../../../migrations/0030_bots.sql")),
    (31, "help desk", include_str!("../../../migrations/0031_help_desk.sql")),
    (32, "renames", include_str!("../../../migrations/0032_renames.sql")),
    (33, "team grants", include_str!("../../../migrations/0033_team_grants.sql")),
    (34, "welcomes", include_str!("../../../migrations/0034_welcomes.sql")),
    (35, "exclusions", include_str!("../../../migrations/0035_exclusions.sql")),
    (36, "peer versions", include_str!("../../../migrations/0036_peer_versions.sql")),
    (37, "settled slots", include_str!("../../../migrations/0037_settled_slots.sql")),
    (38, "created rooms", include_str!("../../../migrations/0038_created_rooms.sql")),
    (39, "shards", include_str!("../../../migrations/0039_shards.sql")),
];

/// An open store.
pub(crate) struct Opened {
    pub(crate) writer: Connection,
    pub(crate) readers: Readers,
    pub(crate) fence: i64,
    pub(crate) mark_key: MarkKey,
    pub(crate) journal: Journal,
    pub(crate) shared: SharedQueues,
}

/// Opens the store in a folder and takes it over.
pub(crate) async fn open(
    folder: &Path,
    domain: &Domain,
    node: &str,
) -> Result<(Opened, Arc<FolderLock>), StoreError> {
    make_folder(folder)?;
    let lock = Arc::new(FolderLock::take(folder)?);
    open_private_file(&folder.join(FILE))?;
    let mut writer = connect(folder).await?;
    migrate(&mut writer, folder).await?;
    let (fence, journal) = take_over(&mut writer, folder, &lock, domain, node).await?;
    // An interrupted move may have left it.
    remove_postgres_mark(folder)?;
    let mark_key = load_mark_key(&mut writer).await?;
    let shared = SharedQueues::load(&mut writer).await?;
    let readers = SqlitePoolOptions::new()
        .max_connections(READERS)
        // sqlx checks a connection when it is returned. A second check before each read costs a
        // round trip to its thread.
        .test_before_acquire(false)
        .connect_with(options(folder).read_only(true))
        .await
        .map_err(StoreError::sql("open read-only connections"))?;
    Ok((Opened { writer, readers: Readers::Sqlite(readers), fence, mark_key, journal, shared }, lock))
}

pub(crate) fn options(folder: &Path) -> SqliteConnectOptions {
    SqliteConnectOptions::new()
        .filename(folder.join(FILE))
        .create_if_missing(false)
        // Foreign keys find bugs of this program, but cost a look-up for each row. So only debug
        // builds check them.
        .foreign_keys(cfg!(debug_assertions))
        .busy_timeout(BUSY_TIMEOUT)
        .statement_cache_capacity(STATEMENTS)
        // Temporary files would be outside of the data folder, and cost system calls in every other
        // transaction.
        .pragma("temp_store", "MEMORY")
        .disable_statement_logging()
}

/// Opens a database for other work than that of a running relay.
pub(crate) async fn connect_with(options: SqliteConnectOptions) -> Result<Connection, StoreError> {
    options.connect().await.map(Connection::Sqlite).map_err(StoreError::sql("open the database"))
}

async fn connect(folder: &Path) -> Result<Connection, StoreError> {
    options(folder)
        .journal_mode(SqliteJournalMode::Wal)
        .synchronous(SqliteSynchronous::Full)
        // Overwrites deleted data, so that a stolen disk does not contain delivered messages in
        // free pages.
        .pragma("secure_delete", "ON")
        // Without this, a commit on macOS is only in the cache of the disk. It has no effect on
        // other systems.
        .pragma("fullfsync", "ON")
        .pragma("cache_size", WRITER_CACHE)
        .row_buffer_size(WRITER_ROWS)
        .connect()
        .await
        .map(Connection::Sqlite)
        .map_err(StoreError::sql("open the database"))
}

/// Returns the latest migration that this program knows.
pub(crate) fn latest_known_migration() -> i64 {
    MIGRATIONS[MIGRATIONS.len() - 1].0
}

async fn migrate(conn: &mut Connection, folder: &Path) -> Result<(), StoreError> {
    let known = latest_known_migration();
    let found = latest_migration(conn).await?;
    if found > known {
        return Err(StoreError::Newer { folder: folder.to_owned(), found, known });
    }
    if (1..known).contains(&found) {
        former_copy::begin_upgrade(conn, folder, found).await?;
    }
    migrate_through(conn, known).await?;
    former_copy::finish_upgrade(conn, folder).await
}

/// Applies the migrations up to a version.
pub(crate) async fn migrate_through(conn: &mut Connection, last: i64) -> Result<(), StoreError> {
    let steps = MIGRATIONS.iter().filter(|(version, ..)| *version <= last);
    let step = |&(version, name, text): &(i64, &'static str, &'static str)| {
        Migration::new(version, name.into(), MigrationType::Simple, text.into_sql_str(), false)
    };
    let doing = "migrate the database";
    let Connection::Sqlite(conn) = conn else {
        return Err(StoreError::Database { doing, why: "it is not SQLite".into() });
    };
    Migrator::with_migrations(steps.map(step).collect()).run(conn).await.map_err(|error| match error {
        MigrateError::Execute(error) | MigrateError::ExecuteMigration(error, _) => {
            StoreError::sql(doing)(error)
        }
        error => StoreError::Database { doing, why: error.to_string() },
    })
}

pub(crate) async fn latest_migration(conn: &mut Connection) -> Result<i64, StoreError> {
    let doing = "find the version of the database";
    let row = Query::new("SELECT count(*) FROM sqlite_master WHERE name = '_sqlx_migrations'")
        .fetch_one(&mut *conn)
        .await
        .map_err(StoreError::sql(doing))?;
    if row.number(0)? == 0 {
        return Ok(0);
    }
    let row = Query::new("SELECT coalesce(max(version), 0) FROM _sqlx_migrations")
        .fetch_one(conn)
        .await
        .map_err(StoreError::sql(doing))?;
    row.row_id(0)
}

/// Makes this node the owner of the store, with a new fencing token.
async fn take_over(
    conn: &mut Connection,
    folder: &Path,
    lock: &Arc<FolderLock>,
    domain: &Domain,
    node: &str,
) -> Result<(i64, Journal), StoreError> {
    let row = Query::new(
        "INSERT INTO owner (one, domain, node, fence) VALUES (1, ?1, ?2, 1) \
         ON CONFLICT (one) DO UPDATE SET node = iif(domain = ?1, ?2, node), \
         fence = iif(domain = ?1, fence + 1, fence) RETURNING domain, fence, turn",
    )
    .bind(domain.as_str())
    .bind(node)
    .fetch_one(&mut *conn)
    .await
    .map_err(StoreError::sql("take over the store"))?;
    let found = row.domain(0)?;
    if found != *domain {
        let (folder, wanted) = (folder.to_owned(), domain.clone());
        return Err(StoreError::OtherDomain { folder, found: found.to_string(), wanted });
    }
    let fence = row.row_id(1)?;
    let (left, doing) = (JournalFile::read(folder)?, "take over the journal");
    conn.script("BEGIN IMMEDIATE").await.map_err(StoreError::sql(doing))?;
    let generation = take_over_queues(conn, row.row_id(2)?, &left).await?;
    conn.script("COMMIT").await.map_err(StoreError::sql(doing))?;
    Ok((fence, Journal::new(Some(JournalFile::create(folder, Arc::clone(lock))?), generation)))
}

/// Continues the queues of the former owner. `left` is what its journal file contains. Must be called
/// within a transaction. Returns the new generation of the journal.
pub(crate) async fn take_over_queues(
    conn: &mut Connection,
    generation: i64,
    left: &[u8],
) -> Result<i64, StoreError> {
    let generation = journal::take_over(conn, generation, left).await?;
    // How much was delivered before this start is not stored. The upper bound is everything that
    // had a position then, if anything was delivered since the start before. A peer or device that
    // claims more has seen a later state of this store.
    for text in [
        "UPDATE lanes SET handed = next, sending = 0 WHERE sending = 1",
        "UPDATE device_state SET given = next - 1, greeted = 0 WHERE greeted = 1",
    ] {
        Query::new(text)
            .execute(&mut *conn)
            .await
            .map_err(StoreError::sql("take over the lanes and mailboxes"))?;
    }
    Ok(generation)
}

/// Loads the key that encrypts this relay's message marks, and creates it on first use.
async fn load_mark_key(conn: &mut Connection) -> Result<MarkKey, StoreError> {
    let fresh: [u8; 32] = rand::random();
    let row = Query::new(
        "INSERT INTO mark_key (one, key) VALUES (1, ?) ON CONFLICT (one) DO UPDATE SET key = mark_key.key \
         RETURNING key",
    )
    .bind(fresh.as_slice())
    .fetch_one(conn)
    .await
    .map_err(StoreError::sql("load the key of message marks"))?;
    let key = row.fixed(0, |bytes| <[u8; 32]>::try_from(bytes).ok())?;
    Ok(MarkKey::from_bytes(&key))
}
