//! Relays and clients are killed (`kill -9`) at random points of uploads, downloads through another relay, deletions and garbage
//! collection. Every file whose message was accepted can be opened until it is deleted, and no chunk stays for ever.
//!
//! A relay deletes expired files and sweeps its storage when it starts. The test makes rows and chunks old before that. It also
//! adds stray chunks, so that deleting takes long enough for a kill to interrupt it.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use posthouse_spec::BlobName;
use posthouse_tests::{CliUser, Network, RelayProcess, until};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{ConnectOptions as _, Connection as _};
use tokio::process::Child;

use super::storage::fixture::{Storage, befriended};
use super::storage::on_both_storages;
use super::{random_file, received, save_and_compare, text};
use crate::kills::from_environment;

/// Default number of killed processes: four rounds, one for each way to lose a file.
const KILLS: u64 = 16;
/// The relays of the sender and of the reader.
const A: &str = "a.localhost";
const B: &str = "b.localhost";
/// Maximum time between the event that a kill waits for and the kill, milliseconds.
const JITTER_MS: u64 = 30;
/// Interval between two looks at a storage.
const LOOK: Duration = Duration::from_millis(2);
/// Maximum time until a relay deletes a chunk.
const PATIENCE: Duration = Duration::from_secs(120);

/// A file whose message was accepted.
struct Film {
    original: PathBuf,
    blob: BlobName,
    /// The numbers of the message in Alice's and in Bob's history.
    sent: u64,
    received: u64,
}

/// Number of kills in one kind of work.
#[derive(Debug, Default)]
struct Kills {
    all: u64,
    /// Those that came before the work was finished.
    interrupting: u64,
}

struct World {
    alice: CliUser,
    bob: CliUser,
    network: Network,
    storage: Storage,
    rng: StdRng,
    kills: BTreeMap<&'static str, Kills>,
}

on_both_storages!(
    accepted_files_survive_kills_at_random_points,
    #[ignore = "repeats a slow test: `.ci/run --long` runs it"]
);
async fn accepted_files_survive_kills_at_random_points(storage: Storage) -> Result<()> {
    let seed = from_environment("POSTHOUSE_SEED").unwrap_or_else(rand::random);
    let network = storage.network(&[A, B], false).await?;
    let (alice, bob) = befriended(&network).await?;
    let rng = StdRng::seed_from_u64(seed);
    let mut world = World { alice, bob, network, storage, rng, kills: BTreeMap::new() };
    let kills = from_environment("POSTHOUSE_KILLS").unwrap_or(KILLS);
    world.run(kills).await.with_context(|| format!("POSTHOUSE_SEED={seed}"))
}

impl World {
    async fn run(&mut self, kills: u64) -> Result<()> {
        let (mut kept, mut accepted) = (Vec::new(), 0);
        while self.killed() < kills {
            let Some(film) = self.kill_during_upload().await? else { continue };
            self.kill_during_download(&film).await?;
            match accepted % 4 {
                // Only the copy at the reader's relay is deleted.
                0 => {
                    self.kill_during_deletion_by_operator(B, &film).await?;
                    self.kill_during_collection(B, None).await?;
                    kept.push(film);
                }
                1 => {
                    self.kill_during_deletion_by_operator(A, &film).await?;
                    self.kill_during_collection(A, None).await?;
                }
                2 => {
                    let mut deleting = self.kill_during_deletion_by_sender(&film).await?;
                    self.kill_during_collection(A, None).await?;
                    deleting.wait().await?;
                }
                _ => {
                    self.kill_during_deletion_by_operator(B, &film).await?;
                    self.kill_during_collection(A, Some(&film.blob)).await?;
                }
            }
            accepted += 1;
        }
        // The files must come from the sender's relay, so all other copies are deleted first.
        self.collect_everything(B).await?;
        fs::remove_dir_all(self.bob.profile().join("files"))?;
        for film in &kept {
            save_and_compare(&self.bob, film.received, &film.original).await?;
        }
        for domain in [A, B] {
            self.collect_everything(domain).await?;
        }
        report(&self.kills, accepted, kept.len());
        Ok(())
    }

    /// Sends a file. Returns `None` if the sender died before it had stored the message.
    async fn kill_during_upload(&mut self) -> Result<Option<Film>> {
        let name = format!("film-{}.bin", self.killed());
        let original = random_file(&self.network, &name, self.rng.random_range(1..4_000_000))?;
        let before = self.storage.of(A).chunks()?;
        let sending =
            start(&self.alice, &["--timeout", "5", "send", self.bob.alias(), "--file", text(&original)])?;
        self.kill_during_transfer("upload", sending, A, &before, &original).await?;
        // Whatever was stored in the vault continues with `retry`.
        let sent = until("the upload", async || {
            let history = self.alice.ok(&["history", self.bob.alias()]).await?;
            let sent = history.into_iter().find(|message| message["files"][0]["name"] == name.as_str());
            if let Some(queued) = sent.as_ref().filter(|sent| sent["state"] == "queued") {
                self.alice.run(&["retry", &queued["local"].to_string()]).await?;
            }
            Ok(sent
                .as_ref()
                .is_none_or(|sent| sent["state"] != "queued" && sent["state"] != "sealed")
                .then_some(sent))
        });
        let Some(sent) = sent.await? else { return Ok(None) };
        ensure!(sent["state"] == "accepted", "{name}: {sent}");
        let after = self.storage.of(A).chunks()?;
        let blob = after.difference(&before).find_map(|path| blob_of(path)).context("no chunk was stored")?;
        let sent = sent["local"].as_u64().context("a message without a number")?;
        Ok(Some(Film { original, blob, sent, received: received(&self.bob, &self.alice, &name).await? }))
    }

    async fn kill_during_download(&mut self, film: &Film) -> Result<()> {
        let before = self.storage.of(B).chunks()?;
        let saving = start(&self.bob, &["save", &film.received.to_string(), "--to", text(self.bob.home())])?;
        self.kill_during_transfer("download", saving, B, &before, &film.original).await?;
        save_and_compare(&self.bob, film.received, &film.original).await
    }

    /// Kills the client or one of the relays when a random number of a file's chunks has arrived at `domain`.
    async fn kill_during_transfer(
        &mut self,
        work: &'static str,
        mut client: Child,
        domain: &str,
        before: &BTreeSet<PathBuf>,
        original: &Path,
    ) -> Result<()> {
        let arrived = self.rng.random_range(0..=fs::metadata(original)?.len().div_ceil(1 << 20)) as usize;
        let files = self.storage.of(domain);
        while client.try_wait()?.is_none() && files.chunks()?.difference(before).count() < arrived {
            tokio::time::sleep(5 * LOOK).await;
        }
        // Before the first chunk the client starts, encrypts and announces, which takes longer.
        let latest = if arrived == 0 { 10 * JITTER_MS } else { JITTER_MS };
        tokio::time::sleep(Duration::from_millis(self.rng.random_range(0..latest))).await;
        self.count(work, client.try_wait()?.is_none());
        match [None, Some(A), Some(B)][self.rng.random_range(0..3)] {
            None => client.kill().await?,
            Some(victim) => {
                self.network.relay(victim).kill().await?;
                self.network.relay(victim).start().await?;
            }
        }
        client.wait().await?;
        Ok(())
    }

    async fn kill_during_deletion_by_operator(&mut self, domain: &str, film: &Film) -> Result<()> {
        let strays = self.add_strays(domain, Some(film.blob))?;
        let point = &strays[self.rng.random_range(0..strays.len())];
        let (relay, name) = (self.network.relay(domain), film.blob.to_string());
        // The command fails if the relay dies before it has answered.
        let delete = ["media", "delete", &name, "--yes"];
        tokio::try_join!(relay.admin_output(&delete), kill_when_deleted(relay, point))?;
        self.count("deletion", strays.iter().any(|path| path.exists()));
        Ok(())
    }

    /// Returns the sender's command, which may wait for its relay.
    async fn kill_during_deletion_by_sender(&mut self, film: &Film) -> Result<Child> {
        let all = self.storage.of(A).chunks()?;
        let chunks: Vec<_> = all.iter().filter(|path| blob_of(path) == Some(film.blob)).collect();
        ensure!(!chunks.is_empty(), "{} is lost", film.original.display());
        let point = chunks[self.rng.random_range(0..chunks.len())];
        let deleting = start(&self.alice, &["delete", &film.sent.to_string()])?;
        kill_when_deleted(self.network.relay(A), point).await?;
        self.count("deletion", chunks.iter().any(|path| path.exists()));
        Ok(deleting)
    }

    /// Kills a relay while it deletes stray chunks, its cache, and an `expired` file. Both relays run afterwards.
    async fn kill_during_collection(&mut self, domain: &str, expired: Option<&BlobName>) -> Result<()> {
        self.network.relay(domain).kill().await?;
        let strays = self.add_strays(domain, None)?;
        let relay = self.network.relay(domain);
        expire(relay, expired.map_or(Expiring::Cache, Expiring::CacheAndFile)).await?;
        self.storage.of(domain).age()?;
        relay.start().await?;
        kill_when_deleted(relay, &strays[self.rng.random_range(0..strays.len())]).await?;
        self.count("collection", strays.iter().any(|path| path.exists()));
        for relay in self.network.relays() {
            relay.start().await?;
        }
        Ok(())
    }

    /// Lets all files of a relay expire, and waits until its storage is empty.
    async fn collect_everything(&self, domain: &str) -> Result<()> {
        let (relay, files) = (self.network.relay(domain), self.storage.of(domain));
        relay.terminate().await?;
        expire(relay, Expiring::Everything).await?;
        files.age()?;
        relay.start().await?;
        let emptied = until("the collection", async || Ok(files.chunks()?.is_empty().then_some(()))).await;
        emptied.with_context(|| format!("{domain} keeps {:?}", files.chunks()))
    }

    /// Adds stray chunks to a blob, or to unknown ones. Returns their paths.
    fn add_strays(&mut self, domain: &str, blob: Option<BlobName>) -> Result<Vec<PathBuf>> {
        let count = if matches!(self.storage, Storage::Folder(_)) { 200 } else { 30 };
        let files = self.storage.of(domain);
        (0..count)
            .map(|_| files.add_stray(&blob.unwrap_or_else(|| BlobName::new(self.rng.random()))))
            .collect()
    }

    fn count(&mut self, work: &'static str, is_interrupted: bool) {
        let kills = self.kills.entry(work).or_default();
        kills.all += 1;
        kills.interrupting += u64::from(is_interrupted);
    }

    fn killed(&self) -> u64 {
        self.kills.values().map(|kills| kills.all).sum()
    }
}

fn report(kills: &BTreeMap<&str, Kills>, accepted: u64, kept: usize) {
    for (work, Kills { all, interrupting }) in kills {
        println!("{work}: {all} kills, {interrupting} of them before its end");
    }
    println!("{accepted} files were accepted and opened, {kept} of them again at the end; no chunk is left");
}

/// Starts a command whose output nobody reads.
fn start(user: &CliUser, args: &[&str]) -> Result<Child> {
    Ok(user.command(args).stdout(Stdio::null()).stderr(Stdio::null()).spawn()?)
}

/// Returns the blob of a complete chunk.
fn blob_of(path: &Path) -> Option<BlobName> {
    let (blob, chunk) = path.file_name()?.to_str()?.split_once('.')?;
    chunk.parse::<BlobName>().and(blob.parse()).ok()
}

async fn kill_when_deleted(relay: &RelayProcess, chunk: &Path) -> Result<()> {
    let deadline = Instant::now() + PATIENCE;
    while chunk.exists() {
        ensure!(Instant::now() < deadline, "{} is not deleted", chunk.display());
        tokio::time::sleep(LOOK).await;
    }
    relay.kill().await
}

/// What expires at a relay.
enum Expiring<'a> {
    Cache,
    CacheAndFile(&'a BlobName),
    Everything,
}

/// Moves times in the store of a stopped relay into the past.
async fn expire(relay: &RelayProcess, what: Expiring<'_>) -> Result<()> {
    let mut store = SqliteConnectOptions::new().filename(relay.data().join("relay.db")).connect().await?;
    sqlx::query("UPDATE blobs SET used = 0 WHERE chunks IS NULL").execute(&mut store).await?;
    match what {
        Expiring::Cache => {}
        Expiring::CacheAndFile(blob) => {
            let lease = sqlx::query("UPDATE blob_leases SET expires = 0 WHERE blob = ?");
            let changed = lease.bind(blob.as_bytes().to_vec()).execute(&mut store).await?.rows_affected();
            ensure!(changed == 1, "the relay has forgotten the file {blob}");
        }
        Expiring::Everything => {
            sqlx::query("UPDATE blob_leases SET expires = 0").execute(&mut store).await?;
        }
    }
    Ok(store.close().await?)
}
