//! The databases in the private file system of the origin. A browser opens files only asynchronously, so a pool keeps some open.

use std::cell::OnceCell;
use std::io;
use std::rc::Rc;

use rusqlite::{Connection, OpenFlags};
use send_wrapper::SendWrapper;
use sqlite_wasm_rs::WasmOsCallback;
use sqlite_wasm_vfs::sahpool::{self, OpfsSAHPoolCfgBuilder, OpfsSAHPoolUtil};

/// The pool as a file system of SQLite, without and with encryption.
pub(super) const PLAIN: &str = "opfs-sahpool";
pub(super) const ENCRYPTED: &str = "multipleciphers-opfs-sahpool";
/// Maximum size of a database, bytes. The pool computes positions in 32 bits.
const MAX_DATABASE: i64 = 4_000_000_000;
/// Size to which a log is cut when it is empty, bytes.
const KEPT_LOG: i64 = 8 * 1024 * 1024;
/// Number of unused files that a database may need: its own, its log, and a journal.
const SPARE_FILES: u32 = 3;

thread_local! {
    static POOL: OnceCell<Rc<OpfsSAHPoolUtil>> = const { OnceCell::new() };
}

/// Opens the files of the pool. Fails if another worker has them.
pub(super) async fn install() -> io::Result<()> {
    let options = OpfsSAHPoolCfgBuilder::new().directory("posthouse").initial_capacity(SPARE_FILES).build();
    let pool = sahpool::install::<WasmOsCallback>(&options, true).await;
    let pool = pool.map_err(|error| io::Error::other(format!("{error:?}")))?;
    POOL.with(|known| drop(known.set(Rc::new(pool))));
    Ok(())
}

fn pool() -> Option<Rc<OpfsSAHPoolUtil>> {
    POOL.with(|pool| pool.get().cloned())
}

/// Returns the paths of the databases and of their logs.
pub(super) fn paths() -> Vec<String> {
    pool().map(|pool| pool.list()).unwrap_or_default()
}

/// Deletes a file, and returns whether there was one.
pub(super) fn delete(path: &str) -> io::Result<bool> {
    pool().map_or(Ok(false), |pool| pool.delete_db(path).map_err(|error| io::Error::other(error.to_string())))
}

/// Opens or creates a database. `prepare` runs before its log is switched on.
pub(super) async fn open(
    path: &str,
    system: &str,
    prepare: impl FnOnce(&Connection) -> rusqlite::Result<()>,
) -> rusqlite::Result<Connection> {
    SendWrapper::new(async {
        if let Some(pool) = pool() {
            // If this fails and no file is left, the next step fails.
            let _ = pool.reserve_minimum_capacity(pool.count() + SPARE_FILES).await;
        }
    })
    .await;
    let connection = Connection::open_with_flags_and_vfs(path, OpenFlags::default(), system)?;
    // The pool has no shared memory, so a log can be read only in this mode.
    connection.execute_batch("PRAGMA locking_mode = EXCLUSIVE")?;
    prepare(&connection)?;
    // The pool always reports a lock, so SQLite would not roll back the journal of a killed worker. It does read its log.
    connection.execute_batch("PRAGMA journal_mode = WAL")?;
    let page: i64 = connection.query_row("SELECT * FROM pragma_page_size", [], |row| row.get(0))?;
    let pages = MAX_DATABASE / page;
    connection
        .execute_batch(&format!("PRAGMA max_page_count = {pages}; PRAGMA journal_size_limit = {KEPT_LOG}"))?;
    Ok(connection)
}
