//! Uploads of small files that are not complete yet.
//!
//! They are in memory only, so that a small file costs one transaction instead of two. After a restart a client
//! announces its file again, and the storage still has the chunks that have arrived.

use std::collections::{BTreeMap, HashMap, HashSet};

use parking_lot::Mutex;
use posthouse_relay_store::{BlobRow, DeletedBlob, NewBlob};
use posthouse_spec::{AccountId, BlobName, Millis};

/// Maximum length of all chunks of a small file, bytes.
const MAX_BYTES: u64 = 8 * 1024 * 1024;
/// Maximum number of small uploads of one account. Further ones are stored at once, as large ones are.
const MAX_OF_ONE: usize = 64;
/// Maximum number of small uploads of all accounts.
const MAX_UPLOADS: usize = 16 * 1024;

/// The small uploads that are not complete.
#[derive(Debug, Default)]
pub(super) struct SmallUploads(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    uploads: BTreeMap<(BlobName, AccountId), Upload>,
    accounts: HashMap<AccountId, Usage>,
    /// Bytes of all uploads. A file that two accounts upload counts twice.
    bytes: u64,
}

#[derive(Debug)]
struct Upload {
    row: BlobRow,
    bytes: u64,
    until: Millis,
}

/// The small uploads of an account.
#[derive(Debug, Default, Clone, Copy)]
struct Usage {
    uploads: usize,
    bytes: u64,
}

impl SmallUploads {
    /// Adds an upload, or keeps it `until` a later time. Returns false if the file is not small, if there are too many uploads, or if
    /// the account uploads another file under this name.
    pub(super) fn begin(&self, account: AccountId, new: &NewBlob, until: Millis) -> bool {
        let mut state = self.0.lock();
        // It may have been announced twice at once.
        if let Some(upload) = state.uploads.get_mut(&(new.blob, account)) {
            upload.until = until;
            return upload.row.is(new);
        }
        let usage = state.accounts.get(&account).copied().unwrap_or_default();
        if new.bytes > MAX_BYTES || usage.uploads >= MAX_OF_ONE || state.uploads.len() >= MAX_UPLOADS {
            return false;
        }
        let upload = Upload { row: BlobRow::from(new), bytes: new.bytes, until };
        state.uploads.insert((new.blob, account), upload);
        state.bytes += new.bytes;
        let usage = state.accounts.entry(account).or_default();
        usage.uploads += 1;
        usage.bytes += new.bytes;
        true
    }

    /// Returns what an account uploads, and keeps it `until` a later time.
    pub(super) fn get(&self, account: &AccountId, blob: &BlobName, until: Millis) -> Option<BlobRow> {
        let mut state = self.0.lock();
        let upload = state.uploads.get_mut(&(*blob, *account))?;
        upload.until = until;
        Some(upload.row.clone())
    }

    /// Returns the bytes of all files that an account uploads.
    pub(super) fn bytes_of(&self, account: &AccountId) -> u64 {
        self.0.lock().accounts.get(account).map_or(0, |usage| usage.bytes)
    }

    /// Returns the files that an account uploads.
    pub(super) fn blobs_of(&self, account: &AccountId) -> Vec<BlobName> {
        self.0.lock().uploads.keys().filter(|(_, owner)| owner == account).map(|(blob, _)| *blob).collect()
    }

    /// Returns the bytes of all files that are uploaded.
    pub(super) fn bytes(&self) -> u64 {
        self.0.lock().bytes
    }

    /// Returns the chunks that the uploads of a file by all accounts list.
    pub(super) fn chunks_of(&self, blob: &BlobName) -> HashSet<BlobName> {
        let (first, last) = (AccountId::new([0; 32]), AccountId::new([u8::MAX; 32]));
        let state = self.0.lock();
        let uploads = state.uploads.range((*blob, first)..=(*blob, last));
        uploads.flat_map(|(_, upload)| upload.row.chunks.iter().copied()).collect()
    }

    /// Removes an upload that is complete, or was given up. Returns what it was.
    pub(super) fn end(&self, account: &AccountId, blob: &BlobName) -> Option<DeletedBlob> {
        self.0.lock().remove(&(*blob, *account))
    }

    /// Removes the uploads of a file by all accounts. Returns whether there was one.
    pub(super) fn forget(&self, blob: &BlobName) -> bool {
        let mut state = self.0.lock();
        let uploads: Vec<_> = state.uploads.keys().filter(|(name, _)| name == blob).copied().collect();
        uploads.iter().filter_map(|key| state.remove(key)).count() > 0
    }

    /// Removes and returns the uploads whose time is over.
    pub(super) fn take_expired(&self, now: Millis) -> Vec<DeletedBlob> {
        let mut state = self.0.lock();
        let expired = state.uploads.iter().filter(|(_, upload)| upload.until < now);
        let expired: Vec<_> = expired.map(|(key, _)| *key).collect();
        expired.iter().filter_map(|key| state.remove(key)).collect()
    }
}

impl State {
    fn remove(&mut self, key: &(BlobName, AccountId)) -> Option<DeletedBlob> {
        let upload = self.uploads.remove(key)?;
        let (blob, account) = key;
        self.bytes -= upload.bytes;
        if let Some(usage) = self.accounts.get_mut(account) {
            usage.uploads -= 1;
            usage.bytes -= upload.bytes;
            if usage.uploads == 0 {
                self.accounts.remove(account);
            }
        }
        Some(DeletedBlob { blob: *blob, chunks: upload.row.chunks })
    }
}

#[cfg(test)]
mod tests {
    use posthouse_spec::BlobTokenHash;

    use super::*;

    const NOW: Millis = Millis(1_800_000_000_000);

    fn file(seed: u8, bytes: u64) -> NewBlob {
        let blob = BlobName::new([seed; 32]);
        let token = BlobTokenHash::new([seed; 32]);
        NewBlob { blob, token, length: bytes, bytes, chunks: blob.as_bytes().to_vec() }
    }

    #[test]
    fn an_upload_is_known_until_it_ends_or_its_time_is_over() {
        let (uploads, [alice, bob]) = (SmallUploads::default(), [1, 2].map(|n| AccountId::new([n; 32])));
        let small = file(1, 1000);
        for _ in 0..2 {
            assert!(uploads.begin(alice, &small, NOW));
        }
        assert!(uploads.begin(bob, &small, NOW));
        assert_eq!(uploads.bytes_of(&alice), 1000);
        assert!(!uploads.begin(alice, &file(1, 2000), NOW));
        assert_eq!((uploads.bytes_of(&alice), uploads.bytes()), (1000, 2000));
        assert!(uploads.get(&alice, &small.blob, NOW).unwrap().is(&small));

        assert_eq!(uploads.end(&alice, &small.blob).unwrap().chunks, [small.blob]);
        assert!(
            uploads.get(&alice, &small.blob, NOW).is_none() && !uploads.chunks_of(&small.blob).is_empty()
        );
        assert!(uploads.get(&bob, &small.blob, NOW.after(1)).is_some());
        assert!(uploads.take_expired(NOW.after(1)).is_empty());
        assert_eq!(uploads.take_expired(NOW.after(2)).len(), 1);
        assert!(uploads.chunks_of(&small.blob).is_empty() && uploads.0.lock().accounts.is_empty());
        assert_eq!(uploads.bytes(), 0);
    }

    #[test]
    fn large_files_and_too_many_are_left_to_the_store() {
        let (uploads, alice) = (SmallUploads::default(), AccountId::new([1; 32]));
        assert!(!uploads.begin(alice, &file(1, MAX_BYTES + 1), NOW));
        let taken = (0..=u8::MAX).filter(|seed| uploads.begin(alice, &file(*seed, 1), NOW)).count();
        assert_eq!(taken, MAX_OF_ONE);
        assert!(uploads.begin(AccountId::new([2; 32]), &file(200, MAX_BYTES), NOW));
    }
}
