use std::fs;
use std::path::Path;
use std::time::{Duration, SystemTime};

use posthouse_spec::{Epoch, MailboxSeq, Millis};
use sqlx::ConnectOptions as _;
use sqlx::sqlite::SqliteConnectOptions;

use super::support::*;
use crate::engine::open::{connect_with, latest_migration, migrate_through};
use crate::engine::query::Query;
use crate::types::{StoreCallbacks, SubmitOutcome};
use crate::{FORMER_STORE, KEEP_FORMER_DAYS, STORE_FILES, Store, StoreError, expire_former_copy};

async fn raw(folder: &Path, text: &'static str) {
    let options = SqliteConnectOptions::new().filename(folder.join("relay.db"));
    let mut conn = options.connect().await.unwrap();
    sqlx::query(text).execute(&mut conn).await.unwrap();
    sqlx::Connection::close(conn).await.unwrap();
}

#[tokio::test]
async fn two_relays_never_share_a_folder() {
    let folder = tempfile::tempdir().unwrap();
    let first = open(folder.path()).await;
    let second = Store::open(folder.path(), &own(), "other", StoreCallbacks::none()).await;
    assert!(matches!(second, Err(StoreError::Locked(_))));
    first.close().await;
    open(folder.path()).await.close().await;
}

#[tokio::test]
async fn a_folder_belongs_to_one_domain() {
    let folder = tempfile::tempdir().unwrap();
    open(folder.path()).await.close().await;
    let other = Store::open(folder.path(), &domain("b.example"), "test", StoreCallbacks::none()).await;
    assert!(matches!(other, Err(StoreError::OtherDomain { .. })));
    open(folder.path()).await.close().await;
}

#[tokio::test]
async fn a_folder_of_a_newer_version_is_refused_and_says_what_to_do() {
    let folder = tempfile::tempdir().unwrap();
    open(folder.path()).await.close().await;
    raw(
        folder.path(),
        "INSERT INTO _sqlx_migrations (version, description, success, checksum, execution_time) \
         VALUES (99, 'later', 1, x'00', 0)",
    )
    .await;
    let Err(error) = Store::open(folder.path(), &own(), "test", StoreCallbacks::none()).await else {
        panic!("a newer folder was opened");
    };
    assert!(matches!(error, StoreError::Newer { found: 99, .. }));
    assert!(error.to_string().contains("run the newer version"), "{error}");
}

#[tokio::test]
async fn a_node_that_lost_the_store_writes_nothing_more() {
    let mut world = World::with_room().await;
    assert_eq!(world.submit(&world.alice, 1, b"one").await, SubmitOutcome::Accepted);
    raw(world.folder.path(), "UPDATE owner SET fence = fence + 1").await;
    let late = world.store.end_sessions(world.alice.who).await;
    assert!(matches!(late, Err(StoreError::Fenced)));
    // The server waits for this and stops.
    world.store.lost().await;
    world.restart().await;
    assert_eq!(world.mailbox(&world.anna).await.len(), 1);
}

#[cfg(unix)]
#[tokio::test]
async fn deleting_the_lock_gives_the_store_away() {
    let world = World::with_room().await;
    assert_eq!(world.submit(&world.alice, 1, b"one").await, SubmitOutcome::Accepted);
    fs::remove_file(world.folder.path().join("relay.lock")).unwrap();
    assert_eq!(
        world.submit(&world.alice, 2, b"two").await,
        SubmitOutcome::Accepted,
        "nobody has taken it yet"
    );
    let second = open(world.folder.path()).await;
    let late = world.store.submit(NOW, world.alice.who, submit(Epoch(0), 3, b"late")).await;
    assert!(matches!(late, Err(StoreError::Fenced)), "{late:?}");
    world.store.lost().await;
    let waiting = second.pending(world.anna.who, MailboxSeq(0), 9, 999).await.unwrap();
    assert_eq!(waiting.len(), 2);
    // Closing the first store does not delete the data of the second one.
    for n in 3..=4 {
        let outcome = second.submit(NOW, world.alice.who, submit(Epoch(0), n, b"new")).await.unwrap();
        assert_eq!(outcome, SubmitOutcome::Accepted);
    }
    world.store.close().await;
    let file = fs::read(world.folder.path().join("relay.journal")).unwrap();
    assert!(!file.is_empty());
    second.close().await;
}

#[tokio::test]
async fn after_close_everything_says_closed() {
    let world = World::with_room().await;
    world.store.close().await;
    let late = world.store.submit(NOW, world.alice.who, submit(Epoch(0), 1, b"late")).await;
    assert!(matches!(late, Err(StoreError::Closed)));
    assert!(matches!(world.store.end_sessions(world.alice.who).await, Err(StoreError::Closed)));
}

#[cfg(unix)]
#[tokio::test]
async fn nobody_else_may_read_the_folder() {
    use std::os::unix::fs::PermissionsExt as _;
    let folder = tempfile::tempdir().unwrap();
    let store = open(folder.path()).await;
    let mode = |path: &Path| fs::metadata(path).unwrap().permissions().mode() & 0o777;
    assert_eq!(mode(folder.path()), 0o700);
    for entry in fs::read_dir(folder.path()).unwrap() {
        let path = entry.unwrap().path();
        assert_eq!(mode(&path), 0o600, "{}", path.display());
    }
    store.close().await;
}

#[tokio::test]
async fn an_answered_write_survives_a_power_loss() {
    let world = World::new().await;
    let settings = world.store.write(|tx| {
        Box::pin(async move {
            let mut found = Vec::new();
            for text in [
                "SELECT synchronous FROM pragma_synchronous",
                "SELECT journal_mode = 'wal' FROM pragma_journal_mode",
            ] {
                let row =
                    Query::new(text).fetch_one(tx.conn.tx().await?).await.map_err(StoreError::sql("ask"))?;
                found.push(row.row_id(0).unwrap());
            }
            Ok(found)
        })
    });
    // FULL: a commit waits for the disk.
    assert_eq!(settings.await.unwrap(), [2, 1]);
}

#[tokio::test]
async fn commits_are_flushed_to_the_disk_on_every_system() {
    let folder = tempfile::tempdir().unwrap();
    let store = open(folder.path()).await;
    for (text, wanted) in [("PRAGMA fullfsync", 1), ("PRAGMA synchronous", 2)] {
        let found = store.write(move |tx| {
            Box::pin(async move {
                let row = Query::new(text).fetch_one(tx.conn.tx().await?).await;
                Ok(row.map_err(StoreError::sql("ask a setting"))?.row_id(0).unwrap())
            })
        });
        assert_eq!(found.await.unwrap(), wanted, "{text}");
    }
    store.close().await;
}

#[tokio::test]
async fn a_checkpoint_fails_while_a_reader_uses_the_log() {
    let world = World::with_room().await;
    let path = world.folder.path().join("relay.db");
    let mut reader = SqliteConnectOptions::new().filename(path).connect().await.unwrap();
    sqlx::query("BEGIN").execute(&mut reader).await.unwrap();
    sqlx::query("SELECT count(*) FROM accounts").fetch_one(&mut reader).await.unwrap();
    world
        .store
        .write(|tx| Box::pin(async { tx.run("UPDATE owner SET node = node", "write").await }))
        .await
        .unwrap();
    let mut conn = crate::engine::conn::Conn::new(
        connect_with(SqliteConnectOptions::new().filename(world.folder.path().join("relay.db")))
            .await
            .unwrap(),
        0,
    );
    assert!(matches!(conn.checkpoint().await, Err(StoreError::InUse(_))));
    sqlx::query("ROLLBACK").execute(&mut reader).await.unwrap();
    conn.checkpoint().await.unwrap();
}

/// Creates or opens a database as the program of a version does. Returns the version that it has then.
async fn run_version(file: &Path, version: i64) -> i64 {
    let options = SqliteConnectOptions::new().filename(file).create_if_missing(true).foreign_keys(false);
    let mut conn = connect_with(options).await.unwrap();
    migrate_through(&mut conn, version).await.unwrap();
    let found = latest_migration(&mut conn).await.unwrap();
    conn.close().await.unwrap();
    found
}

/// Lets an upgrade from version 19 stop after migration 21, because the next one cannot create its table.
async fn interrupt_upgrade(folder: &Path) {
    raw(folder, "CREATE TABLE notices (obstacle INTEGER)").await;
    assert!(Store::open(folder, &own(), "test", StoreCallbacks::none()).await.is_err());
    assert_eq!(run_version(&folder.join("relay.db"), 21).await, 21);
    raw(folder, "DROP TABLE notices").await;
}

#[tokio::test]
async fn an_interrupted_upgrade_keeps_the_copy_for_the_former_program() {
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    let (database, former) = (folder.join("relay.db"), folder.join(FORMER_STORE));
    run_version(&database, 19).await;
    fs::write(&former, "the copy of an earlier upgrade").unwrap();
    fs::write(folder.join("relay.db.former.unfinished"), "half of a copy").unwrap();
    interrupt_upgrade(folder).await;
    open(folder).await.close().await;
    assert!(!folder.join("relay.db.former.unfinished").exists());

    // The operator returns to the former program, which stores something.
    for name in STORE_FILES {
        let _ = fs::remove_file(folder.join(name));
    }
    fs::copy(&former, &database).unwrap();
    assert_eq!(run_version(&database, 19).await, 19);
    raw(folder, "DROP TABLE notices; INSERT INTO digest_shards VALUES (4711)").await;

    // The next upgrade makes a new copy.
    open(folder).await.close().await;
    let mut copy = connect_with(SqliteConnectOptions::new().filename(&former)).await.unwrap();
    assert_eq!(latest_migration(&mut copy).await.unwrap(), 19);
    let stored = Query::new("SELECT count(*) FROM digest_shards WHERE shard = 4711");
    assert_eq!(stored.fetch_one(&mut copy).await.unwrap().number(0).unwrap(), 1);
    copy.close().await.unwrap();
}

#[tokio::test]
async fn the_copy_expires_some_days_after_the_end_of_the_upgrade() {
    let folder = tempfile::tempdir().unwrap();
    let (folder, day) = (folder.path(), Duration::from_secs(24 * 60 * 60));
    let former = folder.join(FORMER_STORE);
    run_version(&folder.join("relay.db"), 19).await;
    interrupt_upgrade(folder).await;
    fs::File::open(&former).unwrap().set_modified(SystemTime::now() - 100 * day).unwrap();
    open(folder).await.close().await;
    let now = Millis(SystemTime::UNIX_EPOCH.elapsed().unwrap().as_millis().try_into().unwrap());
    for (days, exists) in [(KEEP_FORMER_DAYS - 1, true), (KEEP_FORMER_DAYS + 1, false), (100, false)] {
        expire_former_copy(folder, now.after(days * day.as_secs() * 1000)).unwrap();
        assert_eq!(former.exists(), exists, "after {days} days");
    }
}

#[tokio::test]
async fn a_panic_in_a_job_ends_the_store() {
    let folder = tempfile::tempdir().unwrap();
    let store = Store::open(folder.path(), &own(), "test", StoreCallbacks::none()).await.unwrap();
    let lost = store.write::<()>(|_| panic!("a mistake in the program")).await;
    assert!(matches!(lost, Err(StoreError::Closed)));
    store.ended().await;
    store.close().await;
}
