//! Moves the store of a stopped relay to PostgreSQL or back, or into other shards.
//!
//! Two relays of one domain would sign contradictions. So the old place is closed before the new one opens. A move
//! that fails leaves the store where it was. One that was interrupted is completed by repeating it.

use std::fs;
use std::path::{Path, PathBuf};

use posthouse_relay_config::Settings;
use posthouse_relay_store::durable::{make_folder, sync_folder, write_new};
use posthouse_relay_store::{
    KeyFiles, Postgres, Resharded, STORE_FILE, STORE_FILES, Store, StoreError, remove_postgres_mark,
};
use posthouse_spec::{Domain, Millis};
use serde::Serialize;

use super::key_files::{self, failed};
use super::peers::stopped::{self, OpenStoreError};

/// Name of the SQLite database after its store has moved away.
const MOVED: &str = "relay.db.moved";
/// Folder for the SQLite database until it is complete.
const ARRIVING: &str = "arriving";

/// File with the id of a move to SQLite, so that only this folder can repeat it.
const MOVE_ID: &str = "arriving.id";

/// A store that has moved.
#[derive(Debug, Serialize)]
pub struct Moved {
    /// Rows that were copied and compared. 0 if an earlier run had done so.
    pub rows: u64,
    /// The SQLite database: the former one, or the new one.
    pub file: PathBuf,
}

/// Moves the store from the data folder to PostgreSQL.
///
/// # Errors
/// The relay runs, the database has a store, or something cannot be read or written.
pub async fn to_postgres(settings: &Settings, database: &Postgres) -> Result<Moved, OpenStoreError> {
    let (data, domain, file) = (&settings.data, &settings.domain, settings.data.join(MOVED));
    if matches!(Store::must_exist(data), Err(StoreError::InPostgres(_))) {
        let why = "the store is in PostgreSQL already: start the relay";
        return match file.exists() && database.activate(domain).await? {
            true => Ok(Moved { rows: 0, file }),
            false => Err(StoreError::Unusable(why.into()).into()),
        };
    }
    // Opening migrates the tables, and gives them what the journal has.
    stopped::open(&Settings { postgres: None, ..settings.clone() }).await?.0.close().await;
    let _lock = Store::hold(data)?;
    let files = key_files::read(data)?;
    let rows = database.import(domain, data, &files).await?;
    key_files::mark(data, &files)?;
    fs::rename(data.join(STORE_FILE), &file).and_then(|()| sync_folder(&file)).map_err(failed(&file))?;
    database.activate(domain).await?;
    Ok(Moved { rows, file })
}

/// Moves the store from PostgreSQL to the data folder.
///
/// # Errors
/// A node runs, the folder has a store, or something cannot be read or written.
pub async fn to_sqlite(settings: &Settings, database: &Postgres, now: Millis) -> Result<Moved, StoreError> {
    let (data, domain, file) = (&settings.data, &settings.domain, settings.data.join(STORE_FILE));
    let _lock = Store::create_and_hold(data)?;
    if Store::must_exist(data).is_ok() {
        return Err(StoreError::Unusable(format!(
            "{} already exists and will not be overwritten: remove `store.url` to use it",
            file.display()
        )));
    }
    let arriving = data.join(ARRIVING);
    if arriving.exists() {
        fs::remove_dir_all(&arriving).map_err(failed(&arriving))?;
    }
    let id_file = data.join(MOVE_ID);
    if !id_file.exists() {
        write_new(&id_file, hex::encode(rand::random::<[u8; 16]>()).as_bytes()).map_err(failed(&id_file))?;
    }
    let id = fs::read_to_string(&id_file).map_err(failed(&id_file))?;
    database.retire(domain, &id, |files| key_files::load(data, files)).await?;
    let rows = match Box::pin(export(database, domain, data, now)).await {
        Ok(rows) => rows,
        Err(error) => {
            // Frees the disk. The next attempt removes what remains.
            let _ = fs::remove_dir_all(&arriving);
            let next = match database.reinstate(domain, &id).await {
                Ok(()) => {
                    "the store stays in PostgreSQL: start the nodes again, or fix the problem and repeat \
                     the command"
                }
                Err(_) => {
                    "no node can start until the move is complete: fix the problem, and repeat the command \
                     on this machine"
                }
            };
            return Err(StoreError::Unusable(format!("{error}; {next}")));
        }
    };
    sync_folder(&file).map_err(failed(&file))?;
    fs::remove_dir_all(&arriving).and_then(|()| fs::remove_file(id_file)).map_err(failed(data))?;
    remove_postgres_mark(data)?;
    Ok(Moved { rows, file })
}

/// Splits the store in PostgreSQL into a number of shards, or joins it if that is 1.
///
/// # Errors
/// A node runs, the store is in the data folder, or something cannot be read or written.
pub async fn to_shards(
    settings: &Settings,
    database: &Postgres,
    count: u8,
    now: Millis,
) -> Result<Resharded, StoreError> {
    let data = &settings.data;
    let _lock = Store::create_and_hold(data)?;
    let check_keys = |files: &KeyFiles| key_files::check(data, files).map(drop);
    Box::pin(database.reshard(&settings.domain, count, data, now, check_keys)).await
}

/// Copies the store into a data folder. Returns the number of rows. After an error the folder has no store.
async fn export(database: &Postgres, domain: &Domain, data: &Path, now: Millis) -> Result<u64, StoreError> {
    let (arriving, file) = (data.join(ARRIVING), data.join(STORE_FILE));
    make_folder(&arriving).map_err(failed(&arriving))?;
    let (rows, _) = database.export(domain, &arriving, now).await?;
    // The log of an earlier database would damage this one.
    for leftover in STORE_FILES.map(|name| data.join(name)).iter().filter(|path| path.exists()) {
        fs::remove_file(leftover).map_err(failed(leftover))?;
    }
    fs::rename(arriving.join(STORE_FILE), &file).map_err(failed(&file))?;
    Ok(rows)
}
