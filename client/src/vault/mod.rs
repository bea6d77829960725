//! The vault: all data of a device, in one encrypted database that a single process owns.
//!
//! [`Vault::begin`] starts a [`Tx`]: one transaction over the tables, the MLS keys and the open
//! rooms. [`Tx::commit`] makes all changes durable together. If a transaction is dropped, by an
//! error or a cancelled future, the next one discards the state in memory and reads it again from
//! the database. So the ratchets in memory are never ahead of those on disk.
//!
//! Statements are ordinary functions that never yield. A loop over many items in one transaction calls
//! [`pause`] between them, because a browser runs the whole client in one thread.

pub(crate) mod account;
pub(crate) mod db;
pub(crate) mod delivery;
pub(crate) mod drafts;
pub(crate) mod files;
pub(crate) mod messages;
pub(crate) mod people;
pub(crate) mod read_ahead;
pub(crate) mod rooms;

use std::collections::{BTreeMap, BTreeSet, HashMap, VecDeque};
use std::fs::TryLockError;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use posthouse_crypto::Account;
use posthouse_crypto::room::member::{DecryptedMessage, Keys, Room};
use posthouse_runtime::fs::{self, File};
use posthouse_runtime::task::pause;
use posthouse_runtime::time::Instant;
use posthouse_spec::client::delivery::MessageDelivery;
use posthouse_spec::{AccountId, MailboxSeq, RoomId};
use rusqlite::Connection;
use tokio::sync::{Mutex, MutexGuard, watch};

use crate::error::{ClientError, VaultError};
use crate::profile::{Profile, Unlock};
use crate::vault::db::handle::Database;
use crate::vault::db::transactions::Transactions;
use crate::vault::drafts::folder::DraftFolder;
use crate::vault::files::copies::CopyFolders;
use crate::vault::files::folder::ChunkFolder;
use crate::vault::messages::search_forms;
use crate::vault::read_ahead::{ReadAhead, Sealed};

/// An open vault. No other process can open it at the same time.
pub(crate) struct Vault {
    open: Mutex<OpenVault>,
    /// Each task that waits for `open` holds a clone.
    waiting: Arc<()>,
    /// Key of the database, and of the backups that this vault writes.
    key: db::key::VaultKey,
    /// Encrypted chunks of files.
    files: ChunkFolder,
    /// Decrypted copies of files.
    copies: CopyFolders,
    /// Encrypted files of drafts.
    drafts: DraftFolder,
    /// Changes with each commit.
    commits: watch::Sender<()>,
    /// Lock on the folder.
    lock: VaultLock,
}

struct OpenVault {
    database: Database,
    transactions: Transactions,
    keys: Keys,
    /// Whether `keys` has the secrets of all key packages.
    has_key_packages: bool,
    rooms: HashMap<RoomId, Room>,
    /// Rooms that another thread has. Whatever gives access to the keys of a room must void its loan.
    ahead: ReadAhead,
    chains: people::contacts::ValidChains,
    /// Whether the state in memory may differ from the database.
    dirty: bool,
}

impl Vault {
    /// Creates a vault. If there is one, opens it, so that an interrupted registration can
    /// continue.
    pub(crate) fn create<'a>(
        profile: &'a Profile,
        unlock: &'a Unlock,
    ) -> BoxFuture<'a, Result<Self, VaultError>> {
        Box::pin(async move {
            db::file::make_dir(profile.dir())?;
            let lock = take_lock(profile)?;
            let key = if fs::exists(profile.header()) {
                fetch_key(profile, unlock).await?
            } else {
                // A database without a header may contain messages, so it must not be overwritten.
                if fs::exists(profile.database()) {
                    let why = "the header is missing".to_owned();
                    return Err(VaultError::HeaderDamaged { path: profile.header(), why });
                }
                let (path, unlock) = (profile.header(), unlock.clone());
                blocking(move || {
                    let (key, wrap) = db::key::create(&unlock)?;
                    db::header::write(&path, &wrap)?;
                    Ok(key)
                })
                .await?
            };
            let database = db::database::open(&profile.database(), &key, true).await?;
            Self::from_database(database, key, lock, profile)
        })
    }

    /// Opens an existing vault.
    pub(crate) fn open<'a>(
        profile: &'a Profile,
        unlock: &'a Unlock,
    ) -> BoxFuture<'a, Result<Self, VaultError>> {
        Box::pin(async move {
            let (lock, key) = unlock_existing(profile, unlock).await?;
            let database = db::database::open(&profile.database(), &key, false).await?;
            Self::from_database(database, key, lock, profile)
        })
    }

    /// Opens an existing vault as a *view*: its transactions work as usual, but never reach the disk. A vault of another version is
    /// refused. The folders of files are not part of the view, so its user must leave them alone.
    pub(crate) async fn open_view(profile: &Profile, unlock: &Unlock) -> Result<Self, VaultError> {
        let (lock, key) = unlock_existing(profile, unlock).await?;
        let database = db::database::open_view(&profile.database(), &key).await?;
        Self::from_database(database, key, lock, profile)
    }

    /// Opens the database of a view again, because a connection may be unusable after a failed read. In a browser the view keeps what
    /// was committed. Elsewhere it starts over.
    pub(crate) async fn reopen_view(&self, profile: &Profile) -> Result<(), VaultError> {
        let mut open = self.open.lock().await;
        open.dirty = true;
        open.database.close().await?;
        open.database = db::database::open_view(&profile.database(), &self.key).await?;
        Ok(())
    }

    fn from_database(
        mut database: Database,
        key: db::key::VaultKey,
        lock: VaultLock,
        profile: &Profile,
    ) -> Result<Self, VaultError> {
        let mut open = OpenVault {
            transactions: Transactions::of(database.connection()?),
            database,
            keys: Keys::load(std::iter::empty()),
            has_key_packages: false,
            rooms: HashMap::new(),
            ahead: ReadAhead::default(),
            chains: people::contacts::ValidChains::default(),
            dirty: true,
        };
        open.reload()?;
        let (files, drafts) = (ChunkFolder::new(profile.files()), DraftFolder::of(profile));
        let (copies, commits) = (CopyFolders::of(profile), watch::Sender::new(()));
        Ok(Self {
            open: Mutex::new(open),
            waiting: Arc::default(),
            key,
            files,
            copies,
            drafts,
            commits,
            lock,
        })
    }

    /// Returns the folder for the encrypted chunks of files.
    pub(crate) fn files(&self) -> &ChunkFolder {
        &self.files
    }

    /// Returns the folders for decrypted copies of files.
    pub(crate) fn copies(&self) -> &CopyFolders {
        &self.copies
    }

    /// Returns the folder for the files of drafts.
    pub(crate) fn drafts(&self) -> &DraftFolder {
        &self.drafts
    }

    pub(crate) fn key(&self) -> &[u8; 32] {
        &self.key
    }

    /// Subscribes to commits.
    pub(crate) fn commits(&self) -> watch::Receiver<()> {
        self.commits.subscribe()
    }

    /// Waits for the lock on the vault, for reading.
    pub(crate) async fn read(&self) -> Result<Reader<'_>, VaultError> {
        let _waiting = Arc::clone(&self.waiting);
        self.read_patiently().await
    }

    /// Like [`Vault::read`], but lets a batch of another task run to its end.
    pub(crate) async fn read_patiently(&self) -> Result<Reader<'_>, VaultError> {
        let mut open = self.open.lock().await;
        // Statements do not yield, so a loop over transactions lets other tasks run here. Before the lock, a later caller could overtake.
        pause().await;
        open.reload()?;
        Ok(Reader { open })
    }

    /// Checks whether a task waits for the lock on the vault.
    pub(crate) fn is_wanted(&self) -> bool {
        Arc::strong_count(&self.waiting) > 1
    }

    /// Lets other tasks use the vault for as long as they ask for it, up to a limit. They often take the lock many times in a row, and
    /// a batch would otherwise have to commit for each.
    pub(crate) async fn give_way(&self, limit: Duration) -> Result<(), VaultError> {
        let began = Instant::now();
        loop {
            let _lock = self.read_patiently().await?;
            if !self.is_wanted() || began.elapsed() >= limit {
                return Ok(());
            }
        }
    }

    /// Waits for the lock on the vault, and begins a transaction.
    pub(crate) async fn begin(&self) -> Result<Tx<'_>, VaultError> {
        let Reader { mut open } = self.read().await?;
        open.dirty = true;
        let transactions = open.transactions;
        transactions.begin(open.connection()?)?;
        Ok(Tx { open, commits: &self.commits })
    }

    /// Adds texts to the search index if it lacks more than `rest`. Returns whether it still does. Other tasks wait for one such step
    /// at most.
    pub(crate) async fn index_some(&self, rest: u32) -> Result<bool, VaultError> {
        if !search_forms::lack_more_than(self.read().await?.db()?, rest)? {
            return Ok(false);
        }
        let mut tx = self.begin().await?;
        search_forms::make_some(tx.database()).await?;
        // Within the transaction, or arriving messages would keep a search waiting.
        let more = search_forms::lack_more_than(tx.db()?, rest)?;
        tx.commit().await?;
        Ok(more)
    }

    /// Takes a step ahead of the next search, which reports an error if it lasts. Returns whether another one is due.
    pub(crate) async fn index_ahead(&self) -> bool {
        /// Number of texts that are left to that search.
        const REST: u32 = 100;
        self.index_some(REST)
            .await
            .inspect_err(|error| tracing::info!(%error, "cannot add to the search index"))
            .unwrap_or(false)
    }

    /// Moves the write-ahead log into the database, and empties it. Until then both files hold earlier versions of changed pages,
    /// with deleted messages and used keys. A failure, such as a full disk, is left to the next call.
    pub(crate) async fn erase_deleted(&self) {
        let erased = async {
            let mut reader = self.read_patiently().await?;
            reader.open.database.blocking(|db| Ok(db.execute_batch("PRAGMA wal_checkpoint(TRUNCATE)")?)).await
        };
        if let Err(error) = erased.await {
            tracing::warn!(%error, "cannot erase deleted data from the vault's files yet");
        }
    }

    /// Closes the database, and releases the lock. All later operations return an error.
    pub(crate) async fn close(&self) -> Result<(), VaultError> {
        let mut open = self.open.lock().await;
        open.database.close().await?;
        self.drafts.close();
        // Otherwise it is released with the last clone of the client.
        let _ = self.lock.0.unlock();
        Ok(())
    }
}

/// Deletes a vault that no process has open, with all its files.
pub(crate) fn delete(profile: &Profile) -> Result<(), VaultError> {
    if !fs::exists(profile.header()) && !fs::exists(profile.database()) {
        return Ok(());
    }
    let lock = take_lock(profile)?;
    // A copy that a viewer holds open must not save the keys.
    let copies = CopyFolders::of(profile).delete_all();
    let database = profile.database();
    let beside = |ending: &str| database.with_file_name(format!("vault.db{ending}"));
    // The header goes first, because nothing can be decrypted without it.
    for path in [
        profile.header(),
        beside("-wal"),
        beside("-shm"),
        database.clone(),
        profile.socket(),
        profile.registration_mark(),
    ] {
        match fs::remove_file(&path) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
                return Err(db::file::file_error("delete", &path)(error));
            }
            _ => {}
        }
    }
    ChunkFolder::new(profile.files()).delete_all()?;
    DraftFolder::of(profile).delete_all()?;
    let path = profile.lock();
    fs::remove_file(&path).map_err(db::file::file_error("delete", &path))?;
    drop(lock);
    // Fails if the folder contains other files, and then it is kept.
    let _ = fs::remove_dir(profile.dir());
    copies
}

impl OpenVault {
    fn connection(&mut self) -> Result<&mut Connection, VaultError> {
        self.database.connection()
    }

    fn room(&mut self, id: &RoomId) -> Result<(&mut Room, &mut Keys), ClientError> {
        let OpenVault { keys, rooms, ahead, .. } = self;
        ahead.void(id);
        let room = match rooms.entry(*id) {
            std::collections::hash_map::Entry::Occupied(entry) => entry.into_mut(),
            std::collections::hash_map::Entry::Vacant(entry) => {
                let room = Room::load(keys, id).map_err(|error| ClientError::Room {
                    doing: format!("open room {id}"),
                    why: error.to_string(),
                })?;
                entry.insert(room)
            }
        };
        Ok((room, keys))
    }

    fn account(&mut self, id: &AccountId) -> Result<Option<Arc<Account>>, VaultError> {
        let chain = people::contacts::encoded_chain(self.connection()?, id)?;
        chain.map(|chain| self.chains.validate(chain)).transpose()
    }

    /// Rolls back an abandoned transaction, and reloads the state in memory.
    fn reload(&mut self) -> Result<(), VaultError> {
        if !self.dirty {
            return Ok(());
        }
        let connection = self.database.connection()?;
        self.transactions.roll_back(connection);
        let rows = db::mls::without_key_packages(connection)?;
        self.keys = Keys::load(rows.into_iter());
        self.has_key_packages = false;
        self.rooms.clear();
        self.ahead = ReadAhead::default();
        self.dirty = false;
        Ok(())
    }
}

/// Read access to the vault.
pub(crate) struct Reader<'a> {
    open: MutexGuard<'a, OpenVault>,
}

impl Reader<'_> {
    /// Returns the connection to the database.
    pub(crate) fn db(&mut self) -> Result<&mut Connection, VaultError> {
        self.open.connection()
    }

    /// Returns a room, with the MLS keys that its operations need.
    pub(crate) fn room(&mut self, id: &RoomId) -> Result<(&Room, &Keys), ClientError> {
        self.open.room(id).map(|(room, keys)| (&*room, &*keys))
    }

    /// Returns the account of a contact.
    pub(crate) fn account(&mut self, id: &AccountId) -> Result<Option<Arc<Account>>, VaultError> {
        self.open.account(id)
    }
}

/// A transaction over tables, keys and rooms. While it is open, do not wait for anything except the
/// vault.
pub(crate) struct Tx<'a> {
    open: MutexGuard<'a, OpenVault>,
    commits: &'a watch::Sender<()>,
}

impl Tx<'_> {
    /// Returns the connection to the database.
    pub(crate) fn db(&mut self) -> Result<&mut Connection, VaultError> {
        self.open.connection()
    }

    /// Returns the database, for statements that take long.
    pub(crate) fn database(&mut self) -> &mut Database {
        &mut self.open.database
    }

    /// Returns the MLS keys, with the secrets of all key packages.
    pub(crate) fn keys_with_packages(&mut self) -> Result<&mut Keys, VaultError> {
        self.end_read_ahead();
        let open = &mut *self.open;
        if !open.has_key_packages {
            let writes = open.keys.take_writes();
            db::mls::apply(open.connection()?, writes)?;
            open.keys = Keys::load(db::mls::all(open.connection()?)?.into_iter());
            open.has_key_packages = true;
        }
        Ok(&mut open.keys)
    }

    /// Returns the MLS keys. The secrets of key packages may be missing.
    pub(crate) fn keys(&mut self) -> &mut Keys {
        self.end_read_ahead();
        &mut self.open.keys
    }

    /// Returns a room, with the MLS keys that its operations need.
    pub(crate) fn room(&mut self, id: &RoomId) -> Result<(&mut Room, &mut Keys), ClientError> {
        self.open.room(id)
    }

    /// Returns the account of a contact.
    pub(crate) fn account(&mut self, id: &AccountId) -> Result<Option<Arc<Account>>, VaultError> {
        self.open.account(id)
    }

    /// Adds a room that was just created or joined.
    pub(crate) fn put_room(&mut self, room: Room) {
        self.open.ahead.void(&room.id());
        self.open.rooms.insert(room.id(), room);
    }

    /// Begins to [decrypt messages in another thread](read_ahead): those of each room up to the first one of another epoch. This may
    /// outlast the transaction.
    pub(crate) fn read_ahead(&mut self, messages: Vec<Sealed>) {
        self.end_read_ahead();
        let open = &mut *self.open;
        let (mut ended, mut planned) = (BTreeSet::new(), VecDeque::new());
        for sealed in messages {
            let MessageDelivery { room: id, epoch, .. } = sealed.message;
            if !ended.contains(&id) && open.room(&id).is_ok_and(|(room, _)| room.epoch() == epoch) {
                planned.push_back(sealed);
            } else {
                ended.insert(id);
            }
        }
        let mut lent = BTreeMap::new();
        for sealed in &planned {
            lent.extend(
                open.rooms.remove(&sealed.message.room).map(|room| (room.id(), room.lend(&open.keys))),
            );
        }
        open.ahead = ReadAhead::start(lent, planned);
    }

    /// Waits until the item at this position is decrypted, if another thread does that. Call this before each item of the batch.
    pub(crate) async fn advance_to(&mut self, seq: MailboxSeq) {
        self.open.ahead.advance(seq).await;
    }

    /// Returns a message that another thread has decrypted, and uses up its key.
    pub(crate) fn opened_ahead(&mut self, message: &MessageDelivery) -> Option<DecryptedMessage> {
        let decrypted = self.open.ahead.take(message)?;
        if let Some(room) = decrypted.returned {
            self.put_room(*room);
        }
        Some(decrypted.opened.accept(&mut self.open.keys))
    }

    /// Drops what another thread has decrypted, and the rooms that it still has.
    pub(crate) fn end_read_ahead(&mut self) {
        self.open.ahead = ReadAhead::default();
    }

    /// Drops the MLS state in memory, after its table was emptied. Otherwise an unchanged entry would not be written again.
    pub(crate) fn forget_keys(&mut self) {
        self.open.keys = Keys::load(std::iter::empty());
        self.open.rooms.clear();
        self.end_read_ahead();
    }

    /// Deletes a room and its keys.
    pub(crate) fn delete_room(&mut self, id: &RoomId) -> Result<(), ClientError> {
        self.room(id)?;
        let OpenVault { keys, rooms, .. } = &mut *self.open;
        match rooms.remove(id).map(|room| room.delete(keys)) {
            Some(Err(error)) => {
                Err(ClientError::Room { doing: format!("delete room {id}"), why: error.to_string() })
            }
            Some(Ok(())) | None => Ok(()),
        }
    }

    /// Commits the transaction.
    pub(crate) async fn commit(mut self) -> Result<(), VaultError> {
        let open = &mut *self.open;
        let writes = open.keys.take_writes();
        db::mls::apply(open.connection()?, writes)?;
        let transactions = open.transactions;
        open.database.blocking(move |db| transactions.commit(db)).await?;
        open.dirty = false;
        self.commits.send_replace(());
        Ok(())
    }
}

/// Lock of a profile's folder.
#[derive(Debug)]
struct VaultLock(File);

impl Drop for VaultLock {
    fn drop(&mut self) {
        // Closing the file may not release the lock: a child process that starts now inherits the descriptor.
        let _ = self.0.unlock();
    }
}

fn take_lock(profile: &Profile) -> Result<VaultLock, VaultError> {
    // A restored copy would be a second device with the same keys.
    crate::system::exclude_from_backups(profile.dir());
    let path = profile.lock();
    let lock = crate::system::open_private(&path, false).map_err(db::file::file_error("open", &path))?;
    match lock.try_lock() {
        Ok(()) => Ok(VaultLock(lock)),
        Err(TryLockError::WouldBlock) => Err(VaultError::Busy(profile.dir().to_owned())),
        Err(TryLockError::Error(error)) => Err(db::file::file_error("lock", &path)(error)),
    }
}

/// Locks an existing vault, and returns its key.
async fn unlock_existing(
    profile: &Profile,
    unlock: &Unlock,
) -> Result<(VaultLock, db::key::VaultKey), VaultError> {
    if !fs::exists(profile.header()) && !fs::exists(profile.database()) {
        return Err(VaultError::Missing(profile.dir().to_owned()));
    }
    let lock = take_lock(profile)?;
    let key = fetch_key(profile, unlock).await?;
    if !fs::exists(profile.database()) {
        return Err(VaultError::DatabaseMissing(profile.database()));
    }
    Ok((lock, key))
}

async fn fetch_key(profile: &Profile, unlock: &Unlock) -> Result<db::key::VaultKey, VaultError> {
    let (path, unlock) = (profile.header(), unlock.clone());
    blocking(move || db::key::load(&unlock, &db::header::read(&path)?)).await
}

/// Runs blocking work outside the async runtime. Argon2id takes a second of CPU time, and a keyring
/// may wait for the user.
pub(crate) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, VaultError> + Send + 'static,
) -> Result<T, VaultError> {
    crate::blocking::run(work).await.unwrap_or_else(|error| Err(VaultError::Derive(error.to_string())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_process_that_inherits_the_lock_keeps_nobody_out() {
        let folder = tempfile::tempdir().unwrap();
        let profile = Profile::locate(Some(folder.path()), "me").unwrap();
        std::fs::create_dir_all(profile.dir()).unwrap();
        let lock = take_lock(&profile).unwrap();
        let inherited = lock.0.try_clone().unwrap();
        assert!(matches!(take_lock(&profile), Err(VaultError::Busy(_))));
        drop(lock);
        drop(take_lock(&profile).unwrap());
        drop(inherited);
    }

    #[tokio::test]
    async fn a_batch_gives_way_until_the_others_are_done_or_their_time_is_over() {
        let folder = tempfile::tempdir().unwrap();
        let profile = Profile::locate(Some(folder.path()), "me").unwrap();
        let vault = Vault::create(&profile, &Unlock::KeyFile(folder.path().join("key"))).await.unwrap();
        tokio::time::pause();
        for (limit_ms, expected) in [(1_000, 8), (25, 3)] {
            let turns = std::cell::Cell::new(0);
            let other = async {
                for _ in 0..8 {
                    let _lock = vault.read().await.unwrap();
                    tokio::time::sleep(Duration::from_millis(10)).await;
                    turns.set(turns.get() + 1);
                }
            };
            let batch = async {
                vault.give_way(Duration::from_millis(limit_ms)).await.unwrap();
                turns.get()
            };
            assert_eq!(tokio::join!(biased; other, batch).1, expected);
        }
    }
}
