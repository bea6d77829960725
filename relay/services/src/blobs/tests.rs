//! Tests with a small disk, and with other relays that answer as each test says.

use std::collections::HashMap;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use std::{fs, io};

use async_trait::async_trait;
use bytes::Bytes;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use parking_lot::Mutex;
use posthouse_crypto::{BlobToken, chunk_name};
use posthouse_federation::PeerError;
use posthouse_relay_config::BlobSettings;
use posthouse_relay_store::{KeepOutcome, NewBlob, RefusedBlob, Store, StoreCallbacks};
use posthouse_spec::blob::BlobShape;
use posthouse_spec::cbor::Text;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{Base64, BlobAnnouncement, BlobStatus};
use posthouse_spec::peer::BlobRequest;
use posthouse_spec::peer::blob::BlobRefusal;
use posthouse_spec::{AccountId, BlobName, Domain, Millis};

use super::service::receive;
use super::sources::{SourceAnswer, Sources};
use super::storage::{ChunkKey, ChunkStorage, MARK};
use super::{Blobs, ReadMode};
use crate::budget::{Holder, MemoryBudget};
use crate::error::ApiResult;

const NOW: Millis = Millis(1_800_000_000_000);
const KIB: u64 = 1024;
/// Size of the disk, bytes.
const DISK: u64 = 1024 * KIB;
const SETTINGS: BlobSettings = BlobSettings {
    max_file: 1 << 30,
    quota: 1 << 30,
    total: 1 << 30,
    reserve_percent: 25,
    min_free: 100 * KIB,
    days: 30,
    cache_days: 7,
    files_per_minute: 1000,
};
const ALICE: AccountId = AccountId::new([1; 32]);
const BOB: AccountId = AccountId::new([2; 32]);

fn free_space(root: &Path) -> io::Result<u64> {
    let mut used = 0;
    for folder in fs::read_dir(root)? {
        let folder = folder?.path();
        if folder.ends_with(MARK) {
            continue;
        }
        for file in fs::read_dir(folder)? {
            used += file?.metadata()?.len();
        }
    }
    Ok(DISK.saturating_sub(used))
}

/// Returns the answer to a request; `None` if the relay never answers.
type Answer = Box<dyn Fn(&BlobRequest) -> Option<Result<SourceAnswer, PeerError>> + Send + Sync>;

/// What other relays answer.
#[derive(Clone, Default)]
struct Others(Arc<Mutex<HashMap<Domain, Answer>>>);

#[async_trait]
impl Sources for Others {
    async fn find(&self, _: AccountId, _: &Domain, _: Millis) -> ApiResult<()> {
        Ok(())
    }

    async fn request(&self, relay: &Domain, request: &BlobRequest) -> Result<SourceAnswer, PeerError> {
        let answer = self.0.lock()[relay](request);
        match answer {
            Some(answer) => answer,
            None => std::future::pending().await,
        }
    }
}

impl Others {
    fn set(
        &self,
        relay: &str,
        answer: impl Fn(&BlobRequest) -> Option<Result<SourceAnswer, PeerError>> + Send + Sync + 'static,
    ) {
        self.0.lock().insert(relay.parse().unwrap(), Box::new(answer));
    }
}

/// A chunk that a relay sends in parts of 16 KiB.
fn found(chunk: &Bytes, request: &BlobRequest) -> SourceAnswer {
    let rest = chunk.slice(usize::try_from(request.offset).unwrap()..);
    let parts: Vec<_> = rest.chunks(16 * 1024).map(|part| Ok(Bytes::copy_from_slice(part))).collect();
    SourceAnswer::Found { len: chunk.len() as u64, bytes: stream::iter(parts).boxed() }
}

/// Parts that arrive one after the other, so that readers see each of them.
fn slowly(len: u64, parts: Vec<Bytes>) -> SourceAnswer {
    let bytes = stream::iter(parts).then(|part| async {
        tokio::time::sleep(Duration::from_millis(20)).await;
        Ok(part)
    });
    SourceAnswer::Found { len, bytes: bytes.boxed() }
}

fn lacks(_: &BlobRequest) -> Option<Result<SourceAnswer, PeerError>> {
    let detail = Text::clipped("it has expired");
    Some(Ok(SourceAnswer::Refused(BlobRefusal { reason: Refusal::NotFound, detail })))
}

fn is_down(_: &BlobRequest) -> Option<Result<SourceAnswer, PeerError>> {
    let domain = "down.example".parse().unwrap();
    Some(Err(PeerError::Unreachable { domain, why: "it is off".to_owned() }))
}

/// The files of a relay.
struct World {
    blobs: Blobs,
    others: Others,
    clock: Arc<AtomicU64>,
    folder: tempfile::TempDir,
}

impl World {
    async fn new() -> Self {
        Self::with(SETTINGS).await
    }

    async fn with(settings: BlobSettings) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let own = "a.example".parse().unwrap();
        let store = Store::open(folder.path(), &own, "test", StoreCallbacks::none()).await.unwrap();
        let storage = ChunkStorage::open_on(folder.path().join("media"), free_space).await.unwrap();
        let (others, clock) = (Others::default(), Arc::new(AtomicU64::new(NOW.0)));
        let hands = Arc::clone(&clock);
        let now = Arc::new(move || Millis(hands.load(Ordering::Relaxed)));
        let blobs = Blobs::with_sources(store, storage, Box::new(others.clone()), settings, now);
        blobs.look_at_place().await.unwrap();
        Self { blobs, others, clock, folder }
    }

    fn free(&self) -> u64 {
        free_space(&self.folder.path().join("media")).unwrap()
    }

    async fn announce(&self, file: &TestFile) -> ApiResult<BlobStatus> {
        self.blobs.announce(ALICE, &file.announcement()).await
    }

    async fn put(&self, file: &TestFile) -> ApiResult<()> {
        let body = stream::iter([Ok::<_, io::Error>(file.chunk.clone())]);
        self.blobs.put(ALICE, file.name, file.name, body).await
    }

    /// Reads a file from this relay, or from others.
    async fn read(&self, file: &TestFile, from: &[&str]) -> Result<Bytes, String> {
        self.read_as(ALICE, file, from).await
    }

    async fn read_as(&self, reader: AccountId, file: &TestFile, from: &[&str]) -> Result<Bytes, String> {
        let from: Vec<Domain> = from.iter().map(|relay| relay.parse().unwrap()).collect();
        let body = self.blobs.get(reader, file.name, file.name, &file.token, ReadMode::Checked, &from).await;
        let body = body.map_err(|error| error.reason().name().to_owned())?;
        let parts: Vec<Bytes> = body.bytes.try_collect().await.map_err(|error| error.to_string())?;
        Ok(parts.concat().into())
    }
}

/// A file of one chunk.
struct TestFile {
    name: BlobName,
    length: u64,
    chunk: Bytes,
    token: BlobToken,
}

impl TestFile {
    fn new(seed: u8, length: u64) -> Self {
        let chunk = Bytes::from(vec![seed; BlobShape::of_content(length).unwrap().sealed_len(0)]);
        Self { name: chunk_name(&chunk), length, chunk, token: BlobToken::from_slice(&[seed; 32]).unwrap() }
    }

    fn announcement(&self) -> BlobAnnouncement {
        let (blob, length, token) = (self.name, self.length, self.token.hash());
        BlobAnnouncement { blob, length, token, chunks: Base64(self.name.as_bytes().to_vec()) }
    }

    fn refusal(&self) -> RefusedBlob {
        RefusedBlob { blob: self.name, since: NOW, note: None }
    }

    /// Lets another relay have the file.
    fn give_to(&self, others: &Others, relay: &str) {
        let chunk = self.chunk.clone();
        others.set(relay, move |request| Some(Ok(found(&chunk, request))));
    }
}

/// Waits until something has happened in another task.
async fn until(mut condition: impl AsyncFnMut() -> bool) {
    for _ in 0..1000 {
        if condition().await {
            return;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    panic!("it did not happen within 10 s");
}

#[tokio::test]
async fn files_of_others_never_take_the_space_that_must_stay_free() {
    let world = World::new().await;
    for seed in 0..6 {
        let file = TestFile::new(seed, 300 * KIB);
        file.give_to(&world.others, "b.example");
        assert_eq!(world.read(&file, &["b.example"]).await, Ok(file.chunk.clone()));
        until(async || world.blobs.inner.transfers.running().is_empty()).await;
        assert!(world.free() >= SETTINGS.min_free, "after {seed}");
        assert_eq!(world.read(&file, &[]).await, Ok(file.chunk), "the newest one is kept");
    }
}

#[tokio::test]
async fn an_upload_takes_the_place_of_files_of_others() {
    let world = World::new().await;
    for seed in 0..3 {
        let file = TestFile::new(seed, 300 * KIB);
        file.give_to(&world.others, "b.example");
        world.read(&file, &["b.example"]).await.unwrap();
        until(async || world.blobs.inner.transfers.running().is_empty()).await;
    }
    let own = TestFile::new(9, 800 * KIB);
    assert_eq!(world.announce(&own).await.unwrap().missing, [0]);
    world.put(&own).await.unwrap();
    assert_eq!(world.announce(&own).await.unwrap().missing, [0; 0]);
}

#[tokio::test]
async fn announced_files_have_their_space_before_they_arrive() {
    let world = World::new().await;
    let [first, second] = [1, 2].map(|seed| TestFile::new(seed, 600 * KIB));
    world.announce(&first).await.unwrap();
    assert_eq!(world.announce(&second).await.unwrap_err().reason(), Refusal::Busy);
    world.put(&first).await.unwrap();
    assert_eq!(world.blobs.inner.reservations.total(), 0);
    world.blobs.give_up(ALICE, first.name).await.unwrap();
    world.announce(&second).await.unwrap();
    world.blobs.give_up(ALICE, second.name).await.unwrap();
    assert_eq!(world.blobs.inner.reservations.total(), 0);
}

#[tokio::test]
async fn a_small_upload_survives_a_restart_and_leaves_nothing_when_it_is_given_up() {
    let world = World::new().await;
    let [first, second] = [1, 2].map(|seed| TestFile::new(seed, 200 * KIB));
    for file in [&first, &second] {
        assert_eq!(world.announce(file).await.unwrap().missing, [0]);
        world.put(file).await.unwrap();
    }
    let used = DISK - world.free();
    // What a restart forgets.
    for file in [&first, &second] {
        world.blobs.inner.small_uploads.end(&ALICE, &file.name).unwrap();
    }
    assert_eq!(world.put(&first).await.unwrap_err().reason(), Refusal::NotFound);
    assert_eq!(world.announce(&first).await.unwrap().missing, [0; 0]);
    assert_eq!(world.read(&first, &[]).await, Ok(first.chunk.clone()));

    let third = TestFile::new(3, 100 * KIB);
    world.announce(&third).await.unwrap();
    world.put(&third).await.unwrap();
    world.blobs.announce(BOB, &third.announcement()).await.unwrap();
    world.blobs.give_up(ALICE, third.name).await.unwrap();
    world.blobs.expire().await.unwrap();
    assert_eq!(world.read(&third, &[]).await, Ok(third.chunk.clone()), "bob keeps it");
    world.blobs.give_up(BOB, third.name).await.unwrap();
    assert_eq!(DISK - world.free(), used);
    world.announce(&third).await.unwrap();
    world.put(&third).await.unwrap();
    world.clock.fetch_add(3 * 24 * 60 * 60 * 1000, Ordering::Relaxed);
    world.blobs.expire().await.unwrap();
    assert_eq!(DISK - world.free(), used, "an upload that is not finished is deleted");
}

#[tokio::test]
async fn a_damaged_chunk_is_not_served_and_can_be_uploaded_again() {
    let world = World::new().await;
    let file = TestFile::new(1, 300 * KIB);
    world.announce(&file).await.unwrap();
    let name = file.name.to_string();
    let path = world.folder.path().join("media").join(&name[..2]).join(format!("{name}.{name}"));
    let mut altered = file.chunk.to_vec();
    altered[7] ^= 1;
    for damaged in [altered, file.chunk[..1000].to_vec(), Vec::new()] {
        world.put(&file).await.unwrap();
        assert_eq!(world.announce(&file).await.unwrap().missing, [0; 0]);
        fs::write(&path, damaged).unwrap();
        world.read(&file, &[]).await.unwrap_err();
        assert_eq!(world.announce(&file).await.unwrap().missing, [0]);
    }
    world.put(&file).await.unwrap();
    assert_eq!(world.read(&file, &[]).await, Ok(file.chunk));
}

#[tokio::test]
async fn one_account_cannot_block_the_uploads_of_others() {
    let world = World::new().await;
    let file = TestFile::new(1, 300 * KIB);
    world.announce(&file).await.unwrap();
    let mut stalled = tokio::task::JoinSet::new();
    for _ in 0..8 {
        let (blobs, name) = (world.blobs.clone(), file.name);
        let nothing = stream::pending::<io::Result<Bytes>>();
        stalled.spawn(async move { blobs.put(ALICE, name, name, nothing).await });
    }
    tokio::task::yield_now().await;
    assert_eq!(world.put(&file).await.unwrap_err().reason(), Refusal::RateLimited);
    world.blobs.announce(BOB, &file.announcement()).await.unwrap();
    let body = stream::iter([Ok::<_, io::Error>(file.chunk.clone())]);
    world.blobs.put(BOB, file.name, file.name, body).await.unwrap();
    stalled.shutdown().await;
    world.put(&file).await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn an_upload_may_be_slow_but_not_endless() {
    let sending = |bytes: usize| {
        stream::iter(0..).then(move |_| async move {
            tokio::time::sleep(Duration::from_secs(1)).await;
            Ok::<_, io::Error>(Bytes::from(vec![0; bytes]))
        })
    };
    let claim = MemoryBudget::new(1 << 20, 1 << 20).claim(Holder::Account(ALICE), || ());
    assert_eq!(receive(sending(1024).take(500), 500 * 1024, &claim).await.unwrap().len(), 500 * 1024);
    assert_eq!(receive(sending(100), 500 * 1024, &claim).await.unwrap_err().reason(), Refusal::Busy);
}

#[tokio::test]
async fn a_long_upload_keeps_its_chunks() {
    let world = World::new().await;
    let file = TestFile::new(1, 300 * KIB);
    world.announce(&file).await.unwrap();
    for _ in 0..4 {
        world.clock.fetch_add(36 * 60 * 60 * 1000, Ordering::Relaxed);
        world.blobs.expire().await.unwrap();
        world.put(&file).await.unwrap();
    }
}

#[tokio::test]
async fn a_slow_relay_does_not_stop_downloads_from_others() {
    let world = World::new().await;
    let file = TestFile::new(255, 300 * KIB);
    file.give_to(&world.others, "b.example");
    world.others.set("silent.example", |_| None);
    world.others.set("slow.example", |_| {
        let bytes = stream::iter([Ok(Bytes::from_static(b"1"))]).chain(stream::pending()).boxed();
        Some(Ok(SourceAnswer::Found { len: 4 * KIB, bytes }))
    });
    // Ten accounts want twenty chunks each, and get sixteen transfers each.
    let slow: Vec<TestFile> = (0..200).map(|seed| TestFile::new(seed, 4 * KIB)).collect();
    let read = |(n, file)| {
        let from: &[&str] = if n % 2 == 0 { &["slow.example"] } else { &["silent.example"] };
        world.read_as(AccountId::new([10 + n / 20; 32]), file, from)
    };
    let mut waiting = Box::pin(futures::future::join_all((0u8..).zip(&slow).map(read)));
    tokio::select! {
        _ = &mut waiting => panic!("the chunks never arrive"),
        () = until(async || world.blobs.inner.transfers.running().len() >= 160) => {}
    }
    let read = tokio::time::timeout(Duration::from_secs(10), world.read(&file, &["b.example"]));
    tokio::select! {
        _ = &mut waiting => panic!("the chunks never arrive"),
        read = read => assert_eq!(read.unwrap(), Ok(file.chunk.clone())),
    }
    assert!(world.blobs.inner.transfers.running().len() <= 161);
    // A transfer ends with its last reader.
    drop(waiting);
    until(async || world.blobs.inner.transfers.running().is_empty()).await;
}

#[tokio::test]
async fn transfers_end_with_the_relay() {
    let world = World::new().await;
    let (file, stop) = (TestFile::new(1, 4 * KIB), tokio_util::sync::CancellationToken::new());
    world.others.set("silent.example", |_| None);
    let (read, ()) = tokio::join!(world.read(&file, &["silent.example"]), async {
        until(async || !world.blobs.inner.transfers.running().is_empty()).await;
        stop.cancel();
        world.blobs.clone().end_transfers(stop).await;
    });
    assert_eq!(read, Err("busy".to_owned()));
    // This transfer is cancelled before it has begun.
    let late = tokio::time::timeout(Duration::from_secs(60), world.read(&file, &["silent.example"])).await;
    assert_eq!(late.unwrap(), Err("busy".to_owned()));
}

#[tokio::test]
async fn a_relay_cannot_fill_the_memory_with_tiny_parts() {
    let world = World::new().await;
    world.others.set("b.example", |request| {
        let bytes = stream::repeat_with(|| Ok(Bytes::from_static(b"1"))).boxed();
        if request.offset == 0 {
            Some(Ok(SourceAnswer::Found { len: 1024 * KIB, bytes }))
        } else {
            lacks(request)
        }
    });
    let read = world.read(&TestFile::new(1, 4 * KIB), &["b.example"]).await;
    assert!(read.as_ref().is_err_and(|why| why == "busy" || why.contains("in progress")), "{read:?}");
}

#[tokio::test]
async fn unread_downloads_of_an_account_delay_only_its_own() {
    let world = World::new().await;
    let file = TestFile::new(1, 4 * KIB);
    world.announce(&file).await.unwrap();
    world.put(&file).await.unwrap();
    world.announce(&file).await.unwrap();
    let mut unsent = Vec::new();
    for _ in 0..32 {
        let body = world.blobs.get(ALICE, file.name, file.name, &file.token, ReadMode::Checked, &[]).await;
        unsent.push(body.unwrap().bytes.next().await);
    }
    let mut next = Box::pin(world.read(&file, &[]));
    for _ in 0..10 {
        assert!(futures::poll!(&mut next).is_pending());
        world.read_as(BOB, &file, &[]).await.unwrap();
    }
    unsent.pop();
    next.await.unwrap();
}

/// Announces a file under the name and token of `first`, with the length of a large one. Its other chunks never arrive.
async fn announce_large(world: &World, first: &TestFile) {
    let shape = BlobShape::of_content(9 * 1024 * KIB).unwrap();
    let mut chunks = first.name.as_bytes().to_vec();
    chunks.resize(shape.chunks() * BlobName::LEN, 7);
    let (blob, token, length) = (first.name, first.token.hash(), shape.content());
    let new = NewBlob { blob, token, length, bytes: shape.sealed_total(), chunks };
    let quota = world.blobs.quota(&BOB).await.unwrap();
    let outcome = world.blobs.inner.store.announce_blob(BOB, new, NOW.after(1), quota).await;
    assert!(matches!(outcome, Ok(KeepOutcome::Kept(_))));
}

/// Reads the chunk of `other` from another relay, as a chunk of `file`.
async fn fetch_as_part_of(world: &World, file: &TestFile, other: &TestFile) {
    other.give_to(&world.others, "b.example");
    let from = ["b.example".parse().unwrap()];
    let body = world.blobs.get(ALICE, file.name, other.name, &file.token, ReadMode::Checked, &from).await;
    let parts: Vec<Bytes> = body.unwrap().bytes.try_collect().await.unwrap();
    assert_eq!(parts.concat(), other.chunk);
    until(async || world.blobs.inner.transfers.running().is_empty()).await;
}

#[tokio::test]
async fn a_fetched_chunk_is_not_stored_under_a_file_that_does_not_count_it() {
    let world = World::new().await;
    let [file, other] = [1, 2].map(|seed| TestFile::new(seed, 100 * KIB));
    announce_large(&world, &file).await;
    // The first one is not listed. The second one is, but with a much smaller length.
    for fetched in [&other, &file] {
        fetch_as_part_of(&world, &file, fetched).await;
        assert_eq!(world.free(), DISK);
    }
}

#[tokio::test]
async fn cached_chunks_are_deleted_when_their_file_is_announced_without_them() {
    let world = World::new().await;
    let [file, other] = [1, 2].map(|seed| TestFile::new(seed, 100 * KIB));
    fetch_as_part_of(&world, &file, &other).await;
    assert!(world.free() < DISK);
    world.announce(&file).await.unwrap();
    assert_eq!(world.free(), DISK);
}

#[tokio::test]
async fn the_file_of_another_account_keeps_no_chunks_that_it_does_not_list() {
    let world = World::new().await;
    let (file, inner) = (TestFile::new(1, 100 * KIB), &world.blobs.inner);
    announce_large(&world, &file).await;
    let (other, before) = (TestFile::new(2, 100 * KIB), std::time::SystemTime::UNIX_EPOCH);
    let key = |chunk| ChunkKey { blob: file.name, chunk };
    let chunks = [file.name, other.name].iter().flat_map(|name| *name.as_bytes()).collect();
    let small = NewBlob { blob: file.name, token: file.token.hash(), length: 4 * KIB, bytes: 1, chunks };
    assert!(inner.small_uploads.begin(ALICE, &small, NOW));
    inner.storage.put(&key(file.name), file.chunk.clone(), false).await.unwrap();
    inner.storage.put(&key(other.name), other.chunk.clone(), false).await.unwrap();
    world.blobs.give_up(ALICE, file.name).await.unwrap();
    assert_eq!(inner.storage.chunks_of(&file.name).await.unwrap(), [file.name]);

    // What a crash or an earlier version has left.
    inner.storage.put(&key(other.name), other.chunk.clone(), false).await.unwrap();
    for chunk in fs::read_dir(world.folder.path().join("media").join(&file.name.to_string()[..2])).unwrap() {
        fs::File::open(chunk.unwrap().path()).unwrap().set_modified(before).unwrap();
    }
    world.blobs.sweep().await.unwrap();
    assert_eq!(inner.storage.chunks_of(&file.name).await.unwrap(), [file.name]);
}

#[tokio::test]
async fn a_slow_reader_holds_no_cached_chunk_in_memory() {
    let world = World::new().await;
    let file = TestFile::new(1, 300 * KIB);
    let in_memory = Arc::new(());
    let (chunk, counted) = (file.chunk.clone(), Arc::clone(&in_memory));
    world.others.set("b.example", move |_| {
        let parts = chunk.chunks(16 * 1024).map(|part| {
            let part = CountedPart(part.to_vec(), Arc::clone(&counted));
            Ok(Bytes::from_owner(part))
        });
        let parts: Vec<_> = parts.collect();
        Some(Ok(SourceAnswer::Found { len: chunk.len() as u64, bytes: stream::iter(parts).boxed() }))
    });
    let from = ["b.example".parse().unwrap()];
    let mut body =
        world.blobs.get(ALICE, file.name, file.name, &file.token, ReadMode::From(100), &from).await.unwrap();
    let mut received = body.bytes.next().await.unwrap().unwrap().to_vec();
    until(async || Arc::strong_count(&in_memory) == 2).await;
    while let Some(part) = body.bytes.next().await {
        received.extend(part.unwrap());
    }
    assert_eq!(received, file.chunk[100..]);
}

/// A part of a chunk that tells whether it is still in memory.
struct CountedPart(Vec<u8>, #[expect(dead_code, reason = "only its count matters")] Arc<()>);

impl AsRef<[u8]> for CountedPart {
    fn as_ref(&self) -> &[u8] {
        &self.0
    }
}

#[tokio::test]
async fn a_file_is_gone_only_if_every_relay_says_so() {
    let world = World::new().await;
    let file = TestFile::new(1, 300 * KIB);
    world.others.set("lacks.example", lacks);
    world.others.set("empty.example", lacks);
    world.others.set("down.example", is_down);
    for (from, error) in [
        (["lacks.example", "empty.example"], "not-found"),
        (["lacks.example", "down.example"], "relay-unreachable"),
        (["down.example", "lacks.example"], "relay-unreachable"),
    ] {
        assert_eq!(world.read(&file, &from).await, Err(error.to_owned()), "{from:?}");
    }
}

#[tokio::test]
async fn after_an_altered_chunk_the_next_relay_is_asked() {
    for is_slow in [false, true] {
        let world = World::new().await;
        let file = TestFile::new(1, 300 * KIB);
        file.give_to(&world.others, "good.example");
        let mut altered = file.chunk.to_vec();
        altered[7] ^= 1;
        let altered = Bytes::from(altered);
        world.others.set("bad.example", move |request| {
            let halves = vec![altered.slice(..1000), altered.slice(1000..)];
            Some(Ok(if is_slow { slowly(altered.len() as u64, halves) } else { found(&altered, request) }))
        });
        let from = ["bad.example", "good.example"];
        if is_slow {
            // The reader has wrong bytes already. It never gets the last ones, and the next one gets all.
            assert!(world.read(&file, &from).await.unwrap_err().contains("altered"));
        }
        assert_eq!(world.read(&file, &from).await, Ok(file.chunk.clone()));
    }
}

#[tokio::test]
async fn a_broken_transfer_continues_with_the_next_relay() {
    let world = World::new().await;
    let file = TestFile::new(1, 300 * KIB);
    file.give_to(&world.others, "good.example");
    let len = file.chunk.len() as u64;
    let halves = [("breaks.example", file.chunk.slice(..1000)), ("lies.example", vec![9; 1000].into())];
    for (relay, half) in halves {
        world.others.set(relay, move |request| match request.offset {
            0 => Some(Ok(slowly(len, vec![half.clone()]))),
            _ => is_down(request),
        });
    }
    // After wrong first bytes, the good relay is asked again for all of them.
    for relay in ["breaks.example", "lies.example"] {
        assert_eq!(world.read(&file, &[relay, "good.example"]).await, Ok(file.chunk.clone()));
        until(async || world.blobs.inner.transfers.running().is_empty()).await;
        world.clock.fetch_add(8 * 24 * 60 * 60 * 1000, Ordering::Relaxed);
        world.blobs.expire().await.unwrap();
    }
}

#[tokio::test]
async fn unfinished_small_uploads_count_towards_the_total() {
    let world = World::with(BlobSettings { total: 350 * KIB, ..SETTINGS }).await;
    let files: Vec<_> = (0..8).map(|seed| TestFile::new(seed, 100 * KIB)).collect();
    let at_once = futures::future::join_all(files.iter().map(|file| world.announce(file))).await;
    assert!(at_once.iter().flatten().count() <= 3);
    for file in &files {
        world.blobs.give_up(ALICE, file.name).await.unwrap();
    }

    for file in &files[..3] {
        world.announce(file).await.unwrap();
        world.put(file).await.unwrap();
    }
    let left = 350 * KIB - 3 * files[0].chunk.len() as u64;
    assert_eq!(world.blobs.space().await.unwrap(), left);
    assert_eq!(world.announce(&files[3]).await.unwrap_err().reason(), Refusal::Busy);
    files[4].give_to(&world.others, "b.example");
    world.read(&files[4], &["b.example"]).await.unwrap();
    until(async || world.blobs.inner.transfers.running().is_empty()).await;
    assert_eq!(world.read(&files[4], &[]).await, Err("not-found".to_owned()), "it is not cached");

    // A finished upload counts once.
    assert_eq!(world.announce(&files[0]).await.unwrap().missing, [0; 0]);
    assert_eq!(world.blobs.space().await.unwrap(), left);
    world.blobs.give_up(ALICE, files[1].name).await.unwrap();
    world.announce(&files[3]).await.unwrap();
}

#[tokio::test]
async fn a_chunk_in_flight_does_not_survive_the_deletion_of_its_file() {
    let world = World::new().await;
    let blobs = &world.blobs;
    for seed in 0..8 {
        let file = TestFile::new(seed, 100 * KIB);
        world.announce(&file).await.unwrap();
        if seed >= 4 {
            // Now the store has the file, as it has a large one from the beginning.
            world.put(&file).await.unwrap();
            world.announce(&file).await.unwrap();
        }
        let body = stream::once(async {
            match seed % 4 {
                0 => blobs.give_up(ALICE, file.name).await.unwrap(),
                1 => assert!(blobs.delete_file(file.name).await.unwrap()),
                2 => blobs.refuse_file(file.refusal()).await.unwrap(),
                _ => assert_eq!(blobs.delete_files_of(ALICE).await.unwrap(), 1),
            }
            Ok::<_, io::Error>(file.chunk.clone())
        });
        let put = blobs.put(ALICE, file.name, file.name, body).await;
        assert_eq!((put.unwrap_err().reason(), world.free()), (Refusal::NotFound, DISK), "case {seed}");
    }
}

#[tokio::test]
async fn a_refusal_during_an_announcement_ends_the_upload() {
    let world = World::new().await;
    let (file, store) = (TestFile::new(1, 100 * KIB), &world.blobs.inner.store);
    world.announce(&file).await.unwrap();
    // The state after a refusal that has not found the upload, because that began a moment later.
    store.refuse_blob(file.refusal()).await.unwrap();
    world.put(&file).await.unwrap();
    assert_eq!(world.announce(&file).await.unwrap_err().reason(), Refusal::Policy);
    assert_eq!((world.free(), world.blobs.inner.small_uploads.bytes()), (DISK, 0));
    assert_eq!(world.put(&file).await.unwrap_err().reason(), Refusal::NotFound);

    // The announcement of a large file goes to the store at this point.
    let BlobAnnouncement { blob, length, token, chunks } = file.announcement();
    let new = NewBlob { blob, token, length, bytes: length, chunks: chunks.0 };
    let quota = world.blobs.quota(&ALICE).await.unwrap();
    assert_eq!(store.announce_blob(ALICE, new, NOW, quota).await.unwrap(), KeepOutcome::Refused);
}

#[tokio::test]
async fn the_files_of_an_account_include_its_unfinished_uploads() {
    let world = World::new().await;
    let [own, shared] = [1, 2].map(|seed| TestFile::new(seed, 100 * KIB));
    world.blobs.announce(BOB, &shared.announcement()).await.unwrap();
    for file in [&own, &shared] {
        world.announce(file).await.unwrap();
        world.put(file).await.unwrap();
    }
    assert_eq!(world.blobs.delete_files_of(ALICE).await.unwrap(), 2);
    assert_eq!(DISK - world.free(), shared.chunk.len() as u64);
    assert_eq!(world.put(&own).await.unwrap_err().reason(), Refusal::NotFound);
    assert_eq!(world.blobs.announce(BOB, &shared.announcement()).await.unwrap().missing, [0; 0]);
}

#[tokio::test]
async fn an_expired_file_is_deleted_after_another_deletion_of_its_chunks() {
    let world = World::new().await;
    let file = TestFile::new(1, 100 * KIB);
    world.announce(&file).await.unwrap();
    world.put(&file).await.unwrap();
    world.clock.fetch_add(3 * 24 * 60 * 60 * 1000, Ordering::Relaxed);
    let other = world.blobs.begin_deletion(file.name).await;
    let (expired, ()) = futures::join!(world.blobs.expire(), async move { drop(other) });
    expired.unwrap();
    assert_eq!(world.free(), DISK);
}

#[tokio::test]
async fn many_readers_cause_one_transfer() {
    let world = World::new().await;
    let file = TestFile::new(1, 300 * KIB);
    let requests = Arc::new(AtomicU64::new(0));
    let (chunk, counted) = (file.chunk.clone(), Arc::clone(&requests));
    world.others.set("b.example", move |request| {
        counted.fetch_add(1, Ordering::Relaxed);
        Some(Ok(found(&chunk, request)))
    });
    for read in futures::future::join_all((0..200).map(|_| world.read(&file, &["b.example"]))).await {
        assert_eq!(read, Ok(file.chunk.clone()));
    }
    until(async || world.blobs.inner.transfers.running().is_empty()).await;
    // A reader that has looked into the storage just before the transfer ended.
    let late =
        world.blobs.pull(ALICE, file.name, file.name, &file.token, 0, vec!["b.example".parse().unwrap()]);
    let parts: Vec<Bytes> = late.await.unwrap().bytes.try_collect().await.unwrap();
    assert_eq!((Bytes::from(parts.concat()), requests.load(Ordering::Relaxed)), (file.chunk, 1));
}

#[tokio::test]
async fn a_fetched_chunk_does_not_survive_the_deletion_of_its_file() {
    let world = World::new().await;
    let (file, inner) = (TestFile::new(1, 100 * KIB), &world.blobs.inner);
    file.give_to(&world.others, "b.example");
    // The chunk is written when this deletion has ended, which has found its row, but no chunk.
    let deletion = world.blobs.begin_deletion(file.name).await;
    world.read(&file, &["b.example"]).await.unwrap();
    until(async || inner.store.delete_blob(file.name).await.unwrap()).await;
    drop(deletion);
    until(async || inner.transfers.running().is_empty()).await;
    assert_eq!(world.free(), DISK);
}
