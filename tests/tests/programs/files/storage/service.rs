//! The relay's service for files in the test's process, with a clock that the test sets.

use std::fs;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use anyhow::{Context as _, Result, anyhow, ensure};
use bytes::Bytes;
use futures::{TryStreamExt as _, stream};
use posthouse_crypto::{BlobToken, chunk_name};
use posthouse_relay::blobs::storage::ChunkStorage;
use posthouse_relay::blobs::{BlobSettings, Blobs, ReadMode};
use posthouse_relay::error::ApiError;
use posthouse_relay::network::Network;
use posthouse_relay::store::{Store, StoreCallbacks};
use posthouse_spec::blob::BlobShape;
use posthouse_spec::client::http::{Base64, BlobAnnouncement};
use posthouse_spec::limits::BLOB_CHUNK;
use posthouse_spec::{AccountId, BlobName, Millis};
use tempfile::TempDir;

use super::fixture::{ChunkFiles, Storage};

const DOMAIN: &str = "a.localhost";
const ALICE: AccountId = AccountId::new([1; 32]);
const BOB: AccountId = AccountId::new([2; 32]);
const DAY_MS: u64 = 24 * 60 * 60 * 1000;
const SETTINGS: BlobSettings = BlobSettings {
    max_file: 1 << 30,
    quota: 1 << 30,
    total: 1 << 30,
    reserve_percent: 25,
    min_free: 0,
    days: 30,
    cache_days: 7,
    files_per_minute: 1000,
};
/// Length of a file of one chunk, bytes.
const ONE_CHUNK: usize = 20_000;
/// Length of a file of two chunks and their list, bytes.
const THREE_CHUNKS: usize = BLOB_CHUNK + 20_000;
/// Length of a file that the store knows from its announcement on, bytes.
const LARGE: usize = 9 * BLOB_CHUNK;

/// A blob. A relay cannot tell whether its chunks are encrypted.
struct TestFile {
    name: BlobName,
    token: BlobToken,
    chunks: Vec<(BlobName, Bytes)>,
    announcement: BlobAnnouncement,
}

impl TestFile {
    fn new(seed: u8, length: usize) -> Result<Self> {
        let shape = BlobShape::of_content(length as u64).context("no blob has this length")?;
        let chunk = |at: usize| {
            let mut bytes = [seed, at as u8, 0xfe].repeat(shape.sealed_len(at).div_ceil(3));
            bytes.truncate(shape.sealed_len(at));
            (chunk_name(&bytes), Bytes::from(bytes))
        };
        let chunks: Vec<_> = (0..shape.chunks()).map(chunk).collect();
        let (name, token) = (chunks[0].0, BlobToken::from_slice(&[seed; 32]).context("no token")?);
        let names = Base64(chunks.iter().flat_map(|(name, _)| *name.as_bytes()).collect());
        let announcement =
            BlobAnnouncement { blob: name, length: shape.content(), token: token.hash(), chunks: names };
        Ok(Self { name, token, chunks, announcement })
    }
}

struct Service {
    blobs: Blobs,
    files: ChunkFiles,
    store: Store,
    clock: Arc<AtomicU64>,
    storage: Storage,
    data: TempDir,
}

fn failed(error: ApiError) -> anyhow::Error {
    anyhow!("{}: {}", error.reason().name(), error.detail())
}

impl Service {
    async fn start(storage: Storage) -> Result<Self> {
        let data = posthouse_tests::temporary_folder("posthouse-")?;
        let store = Store::open(data.path(), &DOMAIN.parse()?, "test", StoreCallbacks::none()).await?;
        let clock = Arc::new(AtomicU64::new(1_800_000_000_000));
        let blobs = Self::open(&storage, &store, &clock).await?;
        // As at the start of a relay, this marks the place.
        blobs.expire().await?;
        Ok(Self { blobs, files: storage.of(DOMAIN), store, clock, storage, data })
    }

    async fn open(storage: &Storage, store: &Store, clock: &Arc<AtomicU64>) -> Result<Blobs> {
        let chunks = ChunkStorage::open(&storage.config(DOMAIN)?).await?;
        let clock = Arc::clone(clock);
        let now = Arc::new(move || Millis(clock.load(Ordering::Relaxed)));
        Ok(Blobs::new(store.clone(), chunks, Network::new(DOMAIN.parse()?), SETTINGS, now))
    }

    /// Forgets everything that is in memory only.
    async fn restart(&mut self) -> Result<()> {
        self.blobs = Self::open(&self.storage, &self.store, &self.clock).await?;
        Ok(())
    }

    /// Starts a second relay on the same place for files: with a copy of the store as it is now, or with a new one.
    async fn second(&self, is_copy: bool) -> Result<(Blobs, TempDir)> {
        let data = posthouse_tests::temporary_folder("posthouse-")?;
        if is_copy {
            Store::copy(self.data.path(), &data.path().join("relay.db")).await?;
        }
        let store = Store::open(data.path(), &DOMAIN.parse()?, "test", StoreCallbacks::none()).await?;
        Ok((Self::open(&self.storage, &store, &self.clock).await?, data))
    }

    /// Announces a file. Returns the missing chunks.
    async fn announce(&self, file: &TestFile) -> Result<Vec<u32>> {
        Ok(self.blobs.announce(ALICE, &file.announcement).await.map_err(failed)?.missing)
    }

    async fn put(&self, file: &TestFile, at: usize) -> Result<()> {
        let (name, bytes) = file.chunks[at].clone();
        let body = stream::iter([Ok::<_, std::io::Error>(bytes)]);
        self.blobs.put(ALICE, file.name, name, body).await.map_err(failed)
    }

    async fn upload(&self, file: &TestFile) -> Result<()> {
        for at in self.announce(file).await? {
            self.put(file, at as usize).await?;
        }
        ensure!(self.announce(file).await?.is_empty(), "chunks are missing after the upload");
        Ok(())
    }

    async fn read(&self, file: &TestFile, at: usize, offset: usize) -> Result<Vec<u8>> {
        let body = self
            .blobs
            .get(ALICE, file.name, file.chunks[at].0, &file.token, ReadMode::checked_from(offset as u64), &[])
            .await;
        let parts: Vec<Bytes> = body.map_err(failed)?.bytes.try_collect().await?;
        Ok(parts.concat())
    }

    async fn expire_after(&self, days: u64) -> Result<()> {
        self.clock.fetch_add(days * DAY_MS, Ordering::Relaxed);
        Ok(self.blobs.expire().await?)
    }

    fn expect_stored(&self, chunks: usize) -> Result<()> {
        let found = self.files.chunks()?;
        ensure!(found.len() == chunks, "expected {chunks} chunks: {found:?}");
        Ok(())
    }
}

on_both_storages!(an_upload_continues_after_a_restart_and_is_read_in_ranges);
async fn an_upload_continues_after_a_restart_and_is_read_in_ranges(storage: Storage) -> Result<()> {
    let mut service = Service::start(storage).await?;
    let (small, large) = (TestFile::new(1, THREE_CHUNKS)?, TestFile::new(2, LARGE)?);
    ensure!(service.announce(&small).await? == [0, 1, 2] && service.announce(&large).await?.len() == 10);
    for (file, at) in [(&small, 2), (&small, 0), (&small, 2), (&large, 0)] {
        service.put(file, at).await?;
    }
    service.restart().await?;
    ensure!(service.announce(&small).await? == [1]);
    ensure!(service.announce(&large).await? == (1..10).collect::<Vec<u32>>());
    service.upload(&small).await?;
    for (at, (_, bytes)) in small.chunks.iter().enumerate() {
        for offset in [0, bytes.len() * 7 / 8, bytes.len() - 1, bytes.len()] {
            ensure!(service.read(&small, at, offset).await? == bytes[offset..], "chunk {at} from {offset}");
        }
    }
    Ok(())
}

on_both_storages!(a_deleted_file_leaves_no_chunk);
async fn a_deleted_file_leaves_no_chunk(storage: Storage) -> Result<()> {
    let service = Service::start(storage).await?;
    let (file, other) = (TestFile::new(1, THREE_CHUNKS)?, TestFile::new(2, ONE_CHUNK)?);
    service.upload(&file).await?;
    service.upload(&other).await?;
    service.blobs.keep(BOB, file.name, &file.token).await.map_err(failed)?;
    service.blobs.give_up(ALICE, file.name).await.map_err(failed)?;
    service.expect_stored(4)?;
    ensure!(service.blobs.delete_file(file.name).await?);
    service.expect_stored(1)?;
    ensure!(service.read(&file, 0, 0).await.is_err());
    service.blobs.give_up(ALICE, other.name).await.map_err(failed)?;
    service.expect_stored(0)
}

on_both_storages!(files_and_unfinished_uploads_expire);
async fn files_and_unfinished_uploads_expire(storage: Storage) -> Result<()> {
    let service = Service::start(storage).await?;
    let file = TestFile::new(1, ONE_CHUNK)?;
    service.upload(&file).await?;
    for unfinished in [TestFile::new(2, THREE_CHUNKS)?, TestFile::new(3, LARGE)?] {
        service.announce(&unfinished).await?;
        service.put(&unfinished, 0).await?;
    }
    for (days, left) in [(1, 3), (2, 1), (26, 1), (2, 0)] {
        service.expire_after(days).await?;
        service.expect_stored(left)?;
    }
    ensure!(service.read(&file, 0, 0).await.is_err());
    Ok(())
}

on_both_storages!(the_sweep_deletes_only_old_chunks_without_a_file);
async fn the_sweep_deletes_only_old_chunks_without_a_file(storage: Storage) -> Result<()> {
    let mut service = Service::start(storage).await?;
    let kept = TestFile::new(1, ONE_CHUNK)?;
    let (forgotten, running) = (TestFile::new(2, ONE_CHUNK)?, TestFile::new(3, ONE_CHUNK)?);
    service.upload(&kept).await?;
    service.announce(&forgotten).await?;
    service.put(&forgotten, 0).await?;
    service.restart().await?;
    service.announce(&running).await?;
    service.put(&running, 0).await?;
    if let Storage::Folder(folder) = &service.storage {
        fs::write(folder.path().join(DOMAIN).join(format!("incoming/{}.0", kept.name)), "written in part")?;
    }
    service.files.age()?;
    let young = service.files.add_stray(&BlobName::new([4; 32]))?;
    service.blobs.sweep().await?;
    let path = |file: &TestFile| service.files.path(&file.name, &file.name);
    let left = service.files.chunks()?;
    ensure!(left == [path(&kept), path(&running), young].into(), "{left:?}");
    Ok(())
}

on_both_storages!(only_the_owner_of_a_place_deletes_there);
async fn only_the_owner_of_a_place_deletes_there(storage: Storage) -> Result<()> {
    let service = Service::start(storage).await?;
    let (earlier, later) = (TestFile::new(1, ONE_CHUNK)?, TestFile::new(2, ONE_CHUNK)?);
    service.upload(&earlier).await?;
    let (new, copy) = (service.second(false).await?, service.second(true).await?);
    service.expire_after(20).await?;
    service.upload(&later).await?;
    service.blobs.keep(BOB, earlier.name, &earlier.token).await.map_err(failed)?;
    // Now the copy takes the earlier file for expired, and does not know the later one.
    service.expire_after(20).await?;
    service.files.age()?;
    for (other, _) in [&new, &copy] {
        other.expire().await?;
        other.sweep().await?;
        ensure!(
            other.delete_file(later.name).await.is_err(),
            "a deletion that has not happened is a success"
        );
        service.expect_stored(2)?;
    }

    copy.0.adopt_place().await?;
    service.expire_after(20).await?;
    service.expect_stored(2)?;
    copy.0.sweep().await?;
    service.expect_stored(0)
}

on_both_storages!(a_place_without_a_mark_goes_to_the_store_that_knows_its_files);
async fn a_place_without_a_mark_goes_to_the_store_that_knows_its_files(storage: Storage) -> Result<()> {
    let service = Service::start(storage).await?;
    let (expiring, kept) = (TestFile::new(1, ONE_CHUNK)?, TestFile::new(2, ONE_CHUNK)?);
    service.upload(&expiring).await?;
    service.expire_after(20).await?;
    service.upload(&kept).await?;
    let stray = service.files.add_stray(&BlobName::new([3; 32]))?;
    service.files.age()?;
    // As older versions left it.
    fs::remove_file(service.files.mark())?;
    let (new, _data) = service.second(false).await?;
    new.sweep().await?;
    service.expect_stored(3)?;

    service.expire_after(20).await?;
    service.blobs.sweep().await?;
    service.expect_stored(2)?;
    ensure!(stray.exists() && !service.files.mark().exists());
    fs::remove_file(stray)?;
    service.blobs.sweep().await?;
    ensure!(service.files.mark().exists());
    service.expect_stored(1)
}

on_both_storages!(a_damaged_chunk_is_deleted_and_can_be_uploaded_again);
async fn a_damaged_chunk_is_deleted_and_can_be_uploaded_again(storage: Storage) -> Result<()> {
    let service = Service::start(storage).await?;
    let file = TestFile::new(1, ONE_CHUNK)?;
    let bytes = &file.chunks[0].1;
    let mut altered = bytes.to_vec();
    altered[7] ^= 1;
    service.upload(&file).await?;
    for damaged in [altered, bytes[..1000].to_vec(), Vec::new()] {
        fs::write(service.files.path(&file.name, &file.name), damaged)?;
        ensure!(service.read(&file, 0, 0).await.is_err(), "a damaged chunk was served");
        service.expect_stored(0)?;
        service.upload(&file).await?;
        ensure!(service.read(&file, 0, 0).await? == bytes[..]);
    }
    Ok(())
}
