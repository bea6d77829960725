//! Faults while a file is sent or saved: damage at a relay, a full disk, a bucket that cannot be reached, and a file
//! that is too large. Also the progress that `save` reports.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::{Result, bail, ensure};
use posthouse_crypto::chunk_name;
use posthouse_tests::{CliUser, Network, Outcome};

use super::storage::fixture::Storage;
use super::{count, random_file, received, save_and_compare, text};
use crate::faults::SmallDisk;

/// The sender's relay.
const A: &str = "a.localhost";
/// Another relay.
const B: &str = "b.localhost";
/// Name of the file that is sent.
const NAME: &str = "film.bin";
/// Size of a file of three chunks and their list, bytes.
const SIZE: usize = 2_200_000;
/// Free space on a nearly full disk, bytes. The first chunk fits, and the second one does not.
const LITTLE_SPACE: usize = 1536 * 1024;

/// Starts a network with the relay [`A`] only.
async fn one_relay() -> Result<Network> {
    let mut network = Network::new()?;
    network.start(A).await?;
    Ok(network)
}

/// Registers Alice at [`A`] and Bob at `domain`, and makes them contacts.
async fn contacts(network: &Network, domain: &str) -> Result<(CliUser, CliUser)> {
    let alice = CliUser::register(network, &format!("alice@{A}")).await?;
    let bob = CliUser::register(network, &format!("bob@{domain}")).await?;
    alice.befriend(&bob).await?;
    Ok((alice, bob))
}

/// Sends a file. Returns the original, and the number of the message in the receiver's history.
async fn send_film(network: &Network, from: &CliUser, to: &CliUser) -> Result<(PathBuf, u64)> {
    let film = random_file(network, NAME, SIZE)?;
    from.ok(&["--timeout", "60", "send", to.alias(), "--file", text(&film)]).await?;
    Ok((film, received(to, from, NAME).await?))
}

/// Returns the folder to which [`save`] and [`save_and_compare`] write.
fn target(user: &CliUser) -> PathBuf {
    user.home().join("saved")
}

/// Runs `save`, which waits for some seconds if no relay has the file.
async fn save(user: &CliUser, local: u64, seconds: &str) -> Result<Outcome> {
    let folder = target(user);
    fs::create_dir_all(&folder)?;
    user.run(&["--timeout", seconds, "save", &local.to_string(), "--to", text(&folder)]).await
}

/// Checks the error code of a command, and that its message contains `words`.
fn expect_error(outcome: &Outcome, code: &str, words: &str) -> Result<()> {
    let message = outcome.lines.last().and_then(|line| line["error"]["message"].as_str()).unwrap_or_default();
    ensure!(outcome.code != Some(0) && outcome.error_code() == Some(code), "expected {code}: {outcome:?}");
    ensure!(message.contains(words), "the message does not contain `{words}`: {message}");
    Ok(())
}

/// Checks that each file below a folder is a complete and unaltered chunk: its name ends with its hash.
fn expect_only_intact_chunks(folder: &Path) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            expect_only_intact_chunks(&path)?;
        } else {
            let hash = chunk_name(&fs::read(&path)?).to_string();
            ensure!(text(&path).ends_with(&hash), "{} is incomplete or altered", path.display());
        }
    }
    Ok(())
}

/// Changes one bit in each of the `count` longest chunks at [`A`]. Returns their paths, and their bytes before the change.
fn alter_chunks(storage: &Storage, count: usize) -> Result<Vec<(PathBuf, Vec<u8>)>> {
    let chunks = storage.of(A).chunks()?.into_iter().map(|path| Ok((path.clone(), fs::read(path)?)));
    let mut chunks = chunks.collect::<Result<Vec<_>>>()?;
    ensure!(!chunks.is_empty(), "the relay has no chunk");
    chunks.sort_by_key(|(_, intact)| std::cmp::Reverse(intact.len()));
    chunks.truncate(count);
    for (path, intact) in &chunks {
        let mut altered = intact.clone();
        altered[intact.len() / 2] ^= 1;
        fs::write(path, altered)?;
    }
    Ok(chunks)
}

#[tokio::test]
async fn an_altered_chunk_at_the_own_relay_is_uploaded_again() -> Result<()> {
    Box::pin(save_after_damage(&[A], A, 1)).await
}

#[tokio::test]
async fn an_altered_chunk_at_another_relay_is_uploaded_again() -> Result<()> {
    Box::pin(save_after_damage(&[A, B], B, 1)).await
}

/// Alters chunks at the sender's relay. One `save` of a receiver at `domain` gets the file, as the sender is online.
async fn save_after_damage(relays: &[&str], domain: &str, chunks: usize) -> Result<()> {
    let storage = Storage::folder()?;
    let network = storage.network(relays, false).await?;
    let (alice, bob) = contacts(&network, domain).await?;
    let (film, local) = send_film(&network, &alice, &bob).await?;
    let mut listener = alice.listen().await?;
    listener.next_of("caught-up").await?;
    let altered = alter_chunks(&storage, chunks)?;

    let saved = save(&bob, local, "60").await?;
    ensure!(saved.code == Some(0), "{saved:?}");
    ensure!(fs::read(target(&bob).join(NAME))? == fs::read(&film)?, "the saved file has other bytes");
    ensure!(count(&target(&bob))? == 1, "a partial file is left");
    expect_only_intact_chunks(&bob.profile().join("files"))?;
    for (chunk, intact) in altered {
        ensure!(fs::read(&chunk)? == intact, "the relay still has an altered chunk");
    }
    let damaged = network.relay(A).metric("posthouse_media_damaged_total", "").await?;
    ensure!(damaged > 0.0, "the relay has not counted the damage");
    ensure!(network.relay(A).admin(&["status"]).await?.contains("A damaged file chunk was found"));
    listener.terminate().await
}

#[tokio::test]
async fn damage_that_is_found_after_a_repair_is_repaired_too() -> Result<()> {
    // The other chunks are read only when their list is whole again.
    Box::pin(save_after_damage(&[A], A, usize::MAX)).await
}

#[tokio::test]
async fn an_altered_chunk_is_not_saved_while_the_sender_is_offline() -> Result<()> {
    let storage = Storage::folder()?;
    let network = storage.network(&[A], false).await?;
    let (alice, bob) = contacts(&network, A).await?;
    let (_, local) = send_film(&network, &alice, &bob).await?;
    let (chunk, _) = alter_chunks(&storage, 1)?.remove(0);
    expect_error(&save(&bob, local, "2").await?, "file-gone", NAME)?;
    ensure!(!chunk.exists(), "the relay still has the altered chunk");
    ensure!(count(&target(&bob))? == 0, "a partial file is left");
    expect_only_intact_chunks(&bob.profile().join("files"))
}

/// Mounts a small disk as the home folder of a user who has not registered yet. `None` if this is not permitted.
fn small_home(network: &Network, alias: &str) -> Result<Option<SmallDisk>> {
    SmallDisk::mount(CliUser::new(network, alias)?.home(), 24)
}

/// Fills the disk that is mounted at a folder, except for [`LITTLE_SPACE`]. Returns the file that takes the space.
fn nearly_fill(disk: &SmallDisk, folder: &Path) -> Result<PathBuf> {
    let reserve = folder.join("reserve");
    fs::write(&reserve, vec![0; LITTLE_SPACE])?;
    let filler = disk.fill()?;
    fs::remove_file(reserve)?;
    Ok(filler)
}

#[tokio::test]
async fn sending_with_a_full_disk_leaves_nothing_and_can_be_repeated() -> Result<()> {
    let network = one_relay().await?;
    let Some(disk) = small_home(&network, "alice@a.localhost")? else { return Ok(()) };
    let (alice, bob) = contacts(&network, A).await?;
    let film = random_file(&network, NAME, SIZE)?;
    let send = ["--timeout", "60", "send", bob.alias(), "--file", text(&film)];

    let filler = nearly_fill(&disk, alice.home())?;
    expect_error(&alice.run(&send).await?, "vault-full", "free some space")?;
    ensure!(count(&alice.profile().join("files"))? == 0, "chunks are left");

    fs::remove_file(filler)?;
    alice.ok(&send).await?;
    let history = alice.ok(&["history", bob.alias(), "--offline"]).await?;
    let films = history.iter().filter(|message| message["files"][0]["name"] == NAME).count();
    ensure!(films == 1, "{history:?}");
    save_and_compare(&bob, received(&bob, &alice, NAME).await?, &film).await
}

#[tokio::test]
async fn saving_with_a_full_disk_leaves_no_partial_file_and_can_be_repeated() -> Result<()> {
    let network = one_relay().await?;
    let Some(home_disk) = small_home(&network, "bob@a.localhost")? else { return Ok(()) };
    let (alice, bob) = contacts(&network, A).await?;
    let (chunks, folder) = (bob.profile().join("files"), target(&bob));
    let Some(target_disk) = SmallDisk::mount(&folder, 4)? else { return Ok(()) };
    let (film, local) = send_film(&network, &alice, &bob).await?;

    // The download does not fit. Complete chunks stay, so that the next one continues there.
    let filler = nearly_fill(&home_disk, bob.home())?;
    expect_error(&save(&bob, local, "60").await?, "vault-full", "free some space")?;
    expect_only_intact_chunks(&chunks)?;
    ensure!(count(&folder)? == 0, "a partial file is left");
    fs::remove_file(filler)?;

    // The decrypted file does not fit.
    let filler = nearly_fill(&target_disk, &folder)?;
    expect_error(&save(&bob, local, "60").await?, "file-unwritable", "No space left")?;
    fs::remove_file(filler)?;
    ensure!(count(&folder)? == 0, "a partial file is left");

    save_and_compare(&bob, local, &film).await?;
    ensure!(count(&folder)? == 1 && count(&chunks)? == 4, "the failed attempts have left files");
    Ok(())
}

#[tokio::test]
async fn a_client_that_cannot_reach_the_bucket_downloads_from_the_relay() -> Result<()> {
    let storage = Storage::bucket().await?;
    let Storage::Bucket(server) = &storage else { bail!("the storage is no bucket") };
    server.cut_signed_downloads();
    let network = storage.network(&[A], true).await?;
    let (alice, bob) = contacts(&network, A).await?;
    let (film, local) = send_film(&network, &alice, &bob).await?;
    save_and_compare(&bob, local, &film).await?;
    // After the first failure the client asks for no more redirections.
    let attempts = storage.signed_downloads();
    ensure!(attempts == 1, "the client has tried the bucket {attempts} times");
    Ok(())
}

#[tokio::test]
async fn a_file_over_the_default_limit_is_refused_before_it_is_encrypted() -> Result<()> {
    const DEFAULT_LIMIT: u64 = 4 * 1024 * 1024 * 1024;
    let network = one_relay().await?;
    let (alice, bob) = contacts(&network, A).await?;
    // A sparse file takes no space.
    let film = network.folder().join(NAME);
    File::create(&film)?.set_len(DEFAULT_LIMIT + 1)?;
    let refused = alice.run(&["send", bob.alias(), "--file", text(&film)]).await?;
    expect_error(&refused, "too-large", "4096 MiB")?;
    ensure!(refused.of_type("transfer").is_empty() && refused.of_type("sent").is_empty(), "{refused:?}");
    let chunks = alice.profile().join("files");
    ensure!(!chunks.exists() || count(&chunks)? == 0, "chunks are left");
    Ok(())
}

#[tokio::test]
async fn save_reports_the_download_and_then_the_decryption() -> Result<()> {
    let network = one_relay().await?;
    let (alice, bob) = contacts(&network, A).await?;
    let (_, local) = send_film(&network, &alice, &bob).await?;
    let outcome = save(&bob, local, "60").await?;
    ensure!(outcome.code == Some(0), "{outcome:?}");
    let transfers = outcome.of_type("transfer");
    ensure!(transfers.iter().all(|line| line["local"] == local && line["name"] == NAME), "{outcome:?}");
    let mut steps: Vec<&str> = transfers.iter().filter_map(|line| line["step"].as_str()).collect();
    steps.dedup();
    ensure!(steps == ["downloading", "decrypting"], "{outcome:?}");
    let [.., last, saved] = &outcome.lines[..] else { bail!("{outcome:?}") };
    ensure!(last["step"] == "decrypting" && last["done"] == SIZE && last["total"] == SIZE, "{outcome:?}");
    ensure!(saved["type"] == "saved", "{outcome:?}");
    Ok(())
}
