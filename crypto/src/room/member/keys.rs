//! MLS secrets of a device in memory, with the writes that are not yet in its vault.
//!
//! The MLS library writes synchronously, and many times in one operation. The vault needs a single
//! transaction that stores the keys together with the data that depends on them. So all writes go
//! to memory first. [`Keys::take_writes`] returns the changed rows for the vault's transaction, and
//! [`Keys::rollback`] discards them if it fails.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fmt;
use std::sync::{Mutex, MutexGuard, PoisonError};

use openmls_libcrux_crypto::CryptoProvider;
use openmls_traits::OpenMlsProvider;
use posthouse_spec::Epoch;
use zeroize::Zeroizing;

use super::chunks::{ChunkedValue, KeyWrite, group_rows};
use crate::room::RoomError;
use crate::room::codec::StorageError;
use crate::room::provider::MlsCrypto;

/// All MLS secrets of a device. Two threads must not use them at once, because
/// [`Keys::take_writes`] of one could split an operation of the other. Therefore all methods take
/// `&mut self`.
pub struct Keys {
    store: Store,
    crypto: Option<MlsCrypto>,
}

impl Keys {
    /// Loads the keys from the rows of a vault. There are none for a new device. Missing or damaged
    /// rows are reported when a room that needs them is loaded.
    #[must_use]
    pub fn load(rows: impl Iterator<Item = (Vec<u8>, Vec<u8>)>) -> Self {
        Self::of(Tables {
            kept: group_rows(rows),
            layers: vec![Layer::new()],
            subject: None,
            is_partial: false,
        })
    }

    /// Returns keys with only these values. Reading another one fails, because it must not be taken to be absent.
    pub(super) fn partial(values: Layer) -> Self {
        Self::of(Tables { kept: HashMap::new(), layers: vec![values], subject: None, is_partial: true })
    }

    fn of(tables: Tables) -> Self {
        Self { store: Store(Mutex::new(tables)), crypto: CryptoProvider::new().ok().map(MlsCrypto) }
    }

    /// Returns the rows that changed since the last call, for the vault's transaction.
    #[must_use]
    pub fn take_writes(&mut self) -> Vec<KeyWrite> {
        let mut tables = self.store.tables();
        let layers = std::mem::replace(&mut tables.layers, vec![Layer::new()]);
        let mut writes = Vec::new();
        for (key, value) in layers.into_iter().flatten() {
            let gone = value.is_none();
            writes.extend(tables.kept.entry(key.clone()).or_default().replace(&key, value));
            if gone {
                tables.kept.remove(&key);
            }
        }
        writes
    }

    /// Discards all changes since the last [`Keys::take_writes`]. Every [`Room`](super::Room) in
    /// memory must be loaded again.
    pub fn rollback(&mut self) {
        self.store.tables().layers = vec![Layer::new()];
    }

    /// Returns storage and cryptography for the MLS library.
    pub(super) fn provider(&self) -> Result<Provider<'_>, RoomError> {
        let crypto = self.crypto.as_ref().ok_or(RoomError::NoRandomness)?;
        Ok(Provider { store: &self.store, crypto })
    }

    /// Returns the storage for this crate's own rows.
    pub(super) fn store(&self) -> &Store {
        &self.store
    }

    /// Runs an operation, and discards its writes if it fails.
    pub(super) fn transaction<T>(
        &mut self,
        operation: impl FnOnce(&mut Self) -> Result<T, RoomError>,
    ) -> Result<T, RoomError> {
        let depth = self.store.begin();
        let result = operation(self);
        self.store.end(depth, result.is_ok());
        result
    }

    /// Like [`Keys::transaction`], but also returns a copy of the writes.
    pub(super) fn record<T>(
        &mut self,
        operation: impl FnOnce(&mut Self) -> Result<T, RoomError>,
    ) -> Result<(T, Layer), RoomError> {
        self.transaction(|keys| {
            let result = operation(keys)?;
            let writes = keys.store.tables().layers.last().cloned();
            Ok((result, writes.unwrap_or_default()))
        })
    }

    /// Runs an operation, and discards its writes.
    pub(super) fn dry_run<T>(
        &mut self,
        operation: impl FnOnce(&mut Self) -> Result<T, RoomError>,
    ) -> Result<T, RoomError> {
        let depth = self.store.begin();
        let result = operation(self);
        self.store.end(depth, false);
        result
    }
}

impl fmt::Debug for Keys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Keys({} values, secret)", self.store.tables().kept.len())
    }
}

/// Storage and cryptography for one operation.
pub(super) struct Provider<'a> {
    store: &'a Store,
    crypto: &'a MlsCrypto,
}

impl OpenMlsProvider for Provider<'_> {
    type CryptoProvider = MlsCrypto;
    type RandProvider = CryptoProvider;
    type StorageProvider = Store;

    fn storage(&self) -> &Store {
        self.store
    }

    fn crypto(&self) -> &MlsCrypto {
        self.crypto
    }

    fn rand(&self) -> &CryptoProvider {
        &self.crypto.0
    }
}

/// Values that were written since the last [`Keys::take_writes`]; `None` is a deletion.
pub(super) type Layer = BTreeMap<Vec<u8>, Option<Zeroizing<Vec<u8>>>>;

struct Tables {
    kept: HashMap<Vec<u8>, ChunkedValue>,
    /// The changes since the last [`Keys::take_writes`], followed by one layer for each running
    /// operation.
    layers: Vec<Layer>,
    /// The epoch of [`Store::about_epoch`].
    subject: Option<u64>,
    /// Whether these are [`Keys::partial`].
    is_partial: bool,
}

/// The storage for the MLS library. It needs the lock because the library's methods take `&self`;
/// the lock is never contended.
pub(super) struct Store(Mutex<Tables>);

impl Store {
    fn tables(&self) -> MutexGuard<'_, Tables> {
        // No code that can panic changes the tables, so they are consistent even if the lock is
        // poisoned.
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the value of a key.
    pub(super) fn get(&self, key: &[u8]) -> Result<Option<Zeroizing<Vec<u8>>>, StorageError> {
        let tables = self.tables();
        if let Some(value) = tables.layers.iter().rev().find_map(|layer| layer.get(key)) {
            return Ok(value.clone());
        }
        if tables.is_partial {
            return Err(StorageError::Incomplete);
        }
        tables.kept.get(key).map_or(Ok(None), ChunkedValue::value)
    }

    /// Returns the keys of all values whose first byte is `first`.
    pub(super) fn keys_of_kind(&self, first: u8) -> Vec<Vec<u8>> {
        let tables = self.tables();
        let changed = tables.layers.iter().flat_map(Layer::keys);
        let all: BTreeSet<&Vec<u8>> =
            tables.kept.keys().chain(changed).filter(|key| key.first() == Some(&first)).collect();
        all.into_iter().cloned().collect()
    }

    /// Writes a value, or deletes it.
    pub(super) fn set(&self, key: Vec<u8>, value: Option<Zeroizing<Vec<u8>>>) {
        if let Some(layer) = self.tables().layers.last_mut() {
            layer.insert(key, value);
        }
    }

    /// Runs an operation that needs the message secrets of one epoch, and changes those of no other.
    pub(super) fn about_epoch<T>(&self, epoch: Epoch, operation: impl FnOnce() -> T) -> T {
        self.tables().subject = Some(epoch.0);
        let result = operation();
        self.tables().subject = None;
        result
    }

    /// Returns the epoch of the running [`Store::about_epoch`].
    pub(super) fn subject(&self) -> Option<u64> {
        self.tables().subject
    }

    fn begin(&self) -> usize {
        let mut tables = self.tables();
        tables.layers.push(Layer::new());
        tables.layers.len()
    }

    fn end(&self, depth: usize, keep: bool) {
        let mut tables = self.tables();
        if tables.layers.len() != depth {
            return;
        }
        let layer = tables.layers.pop().unwrap_or_default();
        if keep && let Some(below) = tables.layers.last_mut() {
            below.extend(layer);
        }
    }
}
