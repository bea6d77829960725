//! Files between people of two relays: pictures, interruptions, limits, and both kinds of storage.

mod faults;
mod kills;
mod photos;
mod pictures;
mod places;
pub(super) mod s3_server;
mod saving;
mod sending;
mod storage;

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use anyhow::{Context as _, Result, ensure};
use posthouse_client::{Client, Profile};
use posthouse_tests::{CliUser, FileSearch, Network, until};
use rand::TryRng as _;
use rand::rngs::SysRng;
use serde_json::{Value, json};

/// Two people at two relays who are contacts.
pub(super) async fn friends() -> Result<(Network, CliUser, CliUser)> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    Ok((network, alice, bob))
}

/// Writes a file with random content of this size.
pub(super) fn random_file(network: &Network, name: &str, size: usize) -> Result<PathBuf> {
    let mut content = vec![0; size];
    // Without optimisation, the generator of `rand` is slow.
    SysRng.try_fill_bytes(&mut content)?;
    let path = network.folder().join(name);
    fs::write(&path, content)?;
    Ok(path)
}

fn text(path: &Path) -> &str {
    path.to_str().expect("the test's folder has a plain name")
}

/// Returns the `local` of the newest message that somebody has received with a file of this name.
pub(super) async fn received(user: &CliUser, from: &CliUser, name: &str) -> Result<u64> {
    for _ in 0..100 {
        let messages = user.ok(&["history", from.alias()]).await?;
        let has_it = |message: &&Value| message["files"][0]["name"] == name;
        if let Some(message) = messages.iter().rev().find(has_it) {
            return message["local"].as_u64().context("a message without a number");
        }
    }
    anyhow::bail!("{name} does not arrive")
}

/// Saves the file of a message, and compares it with the original.
pub(super) async fn save_and_compare(user: &CliUser, local: u64, original: &Path) -> Result<()> {
    let folder = user.home().join("saved");
    fs::create_dir_all(&folder)?;
    let lines = user.ok(&["save", &local.to_string(), "--to", text(&folder)]).await?;
    let saved = lines.iter().find(|line| line["type"] == "saved").context("nothing was saved")?;
    let path = saved["path"].as_str().context("no path")?;
    ensure!(
        fs::read(posthouse_tests::wine::native_path(path))? == fs::read(original)?,
        "{path} differs from {}",
        original.display()
    );
    Ok(())
}

#[tokio::test]
async fn a_file_arrives_as_it_was_and_no_relay_can_read_it() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let content = "the treasure lies under the third oak\n".repeat(60_000);
    let map = network.folder().join("map.txt");
    fs::write(&map, &content)?;
    alice.deliver(&["send", bob.alias(), "--file", text(&map), "--caption", "keep it safe"]).await?;
    let local = received(&bob, &alice, "map.txt").await?;
    let message = bob.ok(&["history", alice.alias()]).await?.pop().context("no message")?;
    ensure!(message["text"] == "keep it safe" && message["files"][0]["size"] == content.len(), "{message}");
    save_and_compare(&bob, local, &map).await?;
    for relay in network.relays() {
        let search = FileSearch::folder(relay.folder(), &["the third oak", "map.txt", "keep it safe"])?;
        ensure!(search.found.is_empty(), "{} stores {:?}", relay.domain(), search.found);
    }
    // The second reader at a relay gets it from there.
    network.relay("a.localhost").terminate().await?;
    fs::remove_dir_all(bob.profile().join("files"))?;
    save_and_compare(&bob, local, &map).await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_download_goes_on_when_the_senders_relay_is_back() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let film = random_file(&network, "film.bin", 5_000_000)?;
    alice.deliver(&["send", bob.alias(), "--file", text(&film)]).await?;
    let local = received(&bob, &alice, "film.bin").await?;
    let relay = network.relay("a.localhost");
    relay.kill().await?;
    let failed = bob.run(&["save", &local.to_string()]).await?;
    ensure!(failed.error_code() == Some("relay-unreachable"), "{failed:?}");
    relay.start().await?;
    save_and_compare(&bob, local, &film).await
}

#[tokio::test]
async fn a_file_waits_for_its_relay_and_texts_overtake_it() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let relay = network.relay("a.localhost");
    let film = random_file(&network, "film.bin", 3_000_000)?;
    relay.terminate().await?;
    let waiting = alice.run(&["send", bob.alias(), "--file", text(&film)]).await?;
    ensure!(waiting.of_type("sent")[0]["state"] == "queued", "{waiting:?}");
    // Nothing of the original is needed any more.
    let copy = network.folder().join("copy.bin");
    fs::rename(&film, &copy)?;
    relay.set_variable("POSTHOUSE_MEDIA_TOTAL_GB", "0");
    relay.start().await?;
    alice.send(&bob, "the film is too long").await?;
    bob.expect_from(&alice, &["the film is too long"]).await?;
    let film = until("the refusal", async || {
        let history = alice.ok(&["history", bob.alias()]).await?;
        Ok(history
            .into_iter()
            .find(|message| message["files"][0]["name"] == "film.bin" && message["state"] != "queued"))
    })
    .await?;
    ensure!(film["state"] == "failed", "{film}");
    ensure!(film["reason"].as_str().is_some_and(|reason| reason.contains("stores no files")), "{film}");

    // A large file is refused before it is encrypted.
    let large = random_file(&network, "large.bin", 5_000_000)?;
    let refused_at_once = async |code: &str| -> Result<()> {
        let refused = alice.run(&["send", bob.alias(), "--file", text(&large)]).await?;
        let is_early = refused.of_type("transfer").is_empty() && refused.of_type("sent").is_empty();
        ensure!(refused.error_code() == Some(code) && is_early, "{refused:?}");
        Ok(())
    };
    refused_at_once("policy").await?;
    relay.set_variable("POSTHOUSE_MEDIA_TOTAL_GB", "1");
    relay.set_variable("POSTHOUSE_MEDIA_MAX_FILE_MB", "4");
    relay.restart().await?;
    refused_at_once("too-large").await?;

    let sent = alice.ok(&["retry", &film["local"].to_string()]).await?.pop().context("no output")?;
    ensure!(sent["state"] == "accepted", "{sent}");
    save_and_compare(&bob, received(&bob, &alice, "film.bin").await?, &copy).await?;
    let again = alice.run(&["retry", &sent["local"].to_string()]).await?;
    ensure!(again.error_code() == Some("not-failed"), "{again:?}");
    Ok(())
}

#[tokio::test]
async fn a_file_that_cannot_be_sent_is_refused_with_advice() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let folder = network.folder().join("album");
    fs::create_dir(&folder)?;
    let broken = network.folder().join("broken.jpg");
    fs::write(&broken, "no picture")?;
    for (file, code) in [(&folder, "file-is-folder"), (&broken, "file-unsuitable")] {
        let refused = alice.run(&["send", bob.alias(), "--file", text(file)]).await?;
        ensure!(refused.error_code() == Some(code), "{refused:?}");
    }
    let refused = alice.run(&["send", bob.alias(), "--file", text(&broken)]).await?;
    ensure!(format!("{refused:?}").contains("as a file instead, with --as-file"), "{refused:?}");
    let missing = alice.run(&["send", bob.alias(), "--file", "nowhere.jpg"]).await?;
    ensure!(missing.error_code() == Some("file-missing"), "{missing:?}");
    alice.deliver(&["send", bob.alias(), "--file", text(&broken), "--as-file"]).await?;
    let local = received(&bob, &alice, "broken.jpg").await?;
    save_and_compare(&bob, local, &broken).await?;
    let unknown = bob.run(&["save", &local.to_string(), "--file", "2"]).await?;
    ensure!(unknown.error_code() == Some("unknown-file"), "{unknown:?}");
    Ok(())
}

#[tokio::test]
async fn a_file_that_is_sent_again_or_forwarded_is_uploaded_once() -> Result<()> {
    let (mut network, alice, bob) = friends().await?;
    network.start("c.localhost").await?;
    let carol = CliUser::register(&network, "carol@c.localhost").await?;
    bob.befriend(&carol).await?;
    let poem = random_file(&network, "poem.bin", 2_500_000)?;
    alice.deliver(&["send", bob.alias(), "--file", text(&poem)]).await?;
    alice.deliver(&["send", bob.alias(), "--file", text(&poem), "--caption", "once more"]).await?;
    let stored = |domain: &str| count(&network.relay(domain).data().join("media"));
    // Three chunks and their list.
    ensure!(stored("a.localhost")? == 4, "the same file was uploaded twice");
    let local = received(&bob, &alice, "poem.bin").await?;
    bob.ok(&["forward", &local.to_string(), carol.alias()]).await?;
    let local = received(&carol, &bob, "poem.bin").await?;
    save_and_compare(&carol, local, &poem).await?;
    let uploaded =
        network.relay("b.localhost").metric("posthouse_media_traffic_bytes_total", "uploaded").await?;
    ensure!(uploaded < 1.0, "forwarding has uploaded the file");
    Ok(())
}

/// Returns the number of files below a folder.
fn count(folder: &Path) -> Result<usize> {
    let mut files = 0;
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        files +=
            if path.is_dir() { count(&path)? } else { usize::from(!path.ends_with(storage::fixture::MARK)) };
    }
    Ok(files)
}

#[tokio::test]
async fn a_deleted_file_is_gone_everywhere() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let letter = random_file(&network, "letter.bin", 2_500_000)?;
    alice.deliver(&["send", bob.alias(), "--file", text(&letter)]).await?;
    let local = received(&bob, &alice, "letter.bin").await?;
    save_and_compare(&bob, local, &letter).await?;
    let media = network.relay("a.localhost").data().join("media");
    let kept = [alice.profile().join("files"), bob.profile().join("files"), media];
    for folder in &kept {
        ensure!(count(folder)? == 4, "{} has {} files", folder.display(), count(folder)?);
    }
    let sent = alice.ok(&["history", bob.alias()]).await?.pop().context("no message")?;
    alice.ok(&["delete", &sent["local"].to_string()]).await?;
    for _ in 0..100 {
        bob.ok(&["inbox"]).await?;
        if kept.iter().map(|folder| count(folder)).sum::<Result<usize>>()? == 0 {
            let gone = bob.run(&["save", &local.to_string()]).await?;
            ensure!(gone.error_code() == Some("unknown-file"), "{gone:?}");
            return Ok(());
        }
    }
    anyhow::bail!("the file is still in one of {kept:?}")
}

#[tokio::test]
async fn files_of_one_length_are_not_mixed_up() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let (one, other) =
        (random_file(&network, "one.bin", 70_000)?, random_file(&network, "other.bin", 70_000)?);
    alice.deliver(&["send", bob.alias(), "--file", text(&one), "--file", text(&other)]).await?;
    alice.deliver(&["send", bob.alias(), "--file", text(&other)]).await?;
    let local = received(&bob, &alice, "other.bin").await?;
    save_and_compare(&bob, local, &other).await
}

#[tokio::test]
async fn a_file_stays_for_those_whose_message_was_not_deleted() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let carol = CliUser::register(&network, "carol@b.localhost").await?;
    alice.befriend(&carol).await?;
    let photo = random_file(&network, "photo.bin", 70_000)?;
    for friend in [&bob, &carol] {
        alice.deliver(&["send", friend.alias(), "--file", text(&photo)]).await?;
    }
    for (friend, how) in [(&carol, Some("--here")), (&bob, None)] {
        let sent = alice.ok(&["history", friend.alias()]).await?.pop().context("no message")?;
        let number = sent["local"].to_string();
        alice.ok(&[&["delete", &number][..], how.as_slice()].concat()).await?;
    }
    // The next connection tells the relay what is not needed any more.
    alice.ok(&["inbox"]).await?;
    let local = received(&carol, &alice, "photo.bin").await?;
    save_and_compare(&carol, local, &photo).await
}

#[tokio::test]
async fn a_view_once_file_is_deleted_when_it_was_saved() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let code = random_file(&network, "code.bin", 100)?;
    alice.deliver(&["send", bob.alias(), "--file", text(&code), "--once"]).await?;
    let local = received(&bob, &alice, "code.bin").await?;
    save_and_compare(&bob, local, &code).await?;
    let history = bob.ok(&["history", alice.alias()]).await?;
    ensure!(history.iter().all(|message| message["files"][0]["name"] != "code.bin"), "{history:?}");
    ensure!(count(&bob.profile().join("files"))? == 0, "the encrypted file is still there");
    Ok(())
}

#[tokio::test]
async fn open_shows_a_private_copy_in_the_default_program() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let (programs, runtime, shown) =
        (network.folder().join("bin"), network.folder().join("runtime"), network.folder().join("shown"));
    for folder in [&programs, &runtime] {
        fs::create_dir(folder)?;
    }
    let opener = programs.join("xdg-open");
    fs::write(&opener, format!("#!/bin/sh\ncp \"$1\" '{}'\n", shown.display()))?;
    fs::set_permissions(&opener, fs::Permissions::from_mode(0o755))?;
    bob.set_variable("PATH", &format!("{}:/usr/bin:/bin", programs.display()));
    bob.set_variable("XDG_RUNTIME_DIR", text(&runtime));
    let launcher = "[Desktop Entry]\nType=Application\nExec=true\n";
    for (name, content) in [
        ("roses.txt", "The roses are out"),
        ("roses.desktop", launcher),
        ("roses.html", "<html></html>"),
        ("invoice", launcher),
        ("invoice.pdf", launcher),
    ] {
        let roses = network.folder().join(name);
        fs::write(&roses, content)?;
        alice.deliver(&["send", bob.alias(), "--file", text(&roses)]).await?;
        let local = received(&bob, &alice, name).await?.to_string();
        let opened = bob.run(&["open", &local]).await?;
        let saved = opened.of_type("saved").pop().with_context(|| format!("{opened:?}"))?;
        let copy = Path::new(saved["path"].as_str().context("no path")?);
        let mode = fs::metadata(copy.parent().context("no folder")?)?.permissions().mode();
        ensure!(copy.starts_with(&runtime) && mode & 0o077 == 0, "{saved} {mode:o}");
        if name == "roses.txt" {
            ensure!(opened.code == Some(0) && fs::read(&shown)? == fs::read(&roses)?, "{opened:?}");
            fs::remove_file(&shown)?;
        } else {
            ensure!(opened.error_code() == Some("is-program") && !shown.exists(), "{opened:?}");
            bob.ok(&["delete", &local, "--here"]).await?;
            ensure!(!copy.exists(), "the copy of a deleted message is still there");
        }
    }
    copies_do_not_outlive_their_messages(&network, &alice, &bob).await
}

/// Sets the modification time of a file or folder to some hours ago.
fn make_older(path: &Path, hours: u64) -> Result<()> {
    Ok(fs::File::open(path)?.set_modified(SystemTime::now() - Duration::from_secs(hours * 60 * 60))?)
}

/// Continues the test of `open` on a machine without a folder in memory.
async fn copies_do_not_outlive_their_messages(
    network: &Network,
    alice: &CliUser,
    bob: &CliUser,
) -> Result<()> {
    bob.set_variable("XDG_RUNTIME_DIR", "");
    let stray = bob.profile().join("opened/stray");
    fs::create_dir(bob.profile().join("opened"))?;
    fs::write(&stray, "left over")?;
    make_older(&stray, 25)?;
    let mut copies = Vec::new();
    for (name, how) in [("kept.txt", None), ("once.txt", Some("--once")), ("deleted.txt", None)] {
        let file = network.folder().join(name);
        fs::write(&file, name)?;
        alice.deliver(&[&["send", bob.alias(), "--file", text(&file)][..], how.as_slice()].concat()).await?;
        let opened = bob.ok(&["open", &received(bob, alice, name).await?.to_string()]).await?;
        let copy = opened.iter().find_map(|line| line["path"].as_str()).context("no copy")?;
        ensure!(Path::new(copy).starts_with(bob.profile()), "{copy}");
        ensure!(fs::read(network.folder().join("shown"))? == fs::read(&file)?, "{name} was not shown");
        copies.push(PathBuf::from(copy));
    }
    let [kept, once, deleted] = &copies[..] else { anyhow::bail!("{copies:?}") };
    // On a slow machine the view-once file is deleted already.
    for copy in [kept, once].into_iter().filter(|copy| copy.exists()) {
        make_older(copy.parent().context("no folder")?, 1)?;
    }
    let sent = alice.ok(&["history", bob.alias(), "--offline"]).await?.pop().context("no message")?;
    alice.ok(&["delete", &sent["local"].to_string()]).await?;
    for _ in 0..100 {
        bob.ok(&["inbox"]).await?;
        if !deleted.exists() {
            break;
        }
    }
    ensure!([&stray, once, deleted].iter().all(|path| !path.exists()) && kept.exists(), "{copies:?}");
    Client::delete_vault(&Profile::locate(Some(bob.home()), "default")?)?;
    ensure!(!bob.profile().exists(), "the vault's folder still has files");
    Ok(())
}

#[tokio::test]
async fn a_file_that_the_relay_has_lost_comes_back_from_a_device() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let film = random_file(&network, "film.bin", 2_500_000)?;
    alice.deliver(&["send", bob.alias(), "--file", text(&film)]).await?;
    let local = received(&bob, &alice, "film.bin").await?;
    let relay = network.relay("a.localhost");
    relay.terminate().await?;
    fs::remove_dir_all(relay.data().join("media"))?;
    relay.start().await?;
    let gone = bob.run(&["--timeout", "2", "save", &local.to_string()]).await?;
    ensure!(gone.error_code() == Some("file-gone"), "{gone:?}");
    // Her client uploads it as soon as it runs.
    let mut listener = alice.listen().await?;
    listener.next_of("caught-up").await?;
    save_and_compare(&bob, local, &film).await?;
    // A program that reads a part learns its position as the progress.
    fs::remove_dir_all(bob.profile().join("files"))?;
    let mut rpc = bob.rpc()?;
    rpc.event("caught-up").await?;
    rpc.call("read_file", json!({ "message": local, "offset": 2_400_000 })).await?;
    while rpc.event("transfer").await?["done"].as_u64() < Some(2_400_000) {}
    rpc.close().await?;
    listener.terminate().await
}

#[tokio::test]
async fn a_program_sees_the_progress_of_an_upload_and_cancels_it() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let film = random_file(&network, "film.bin", 9_000_000)?;
    let mut rpc = alice.rpc()?;
    rpc.event("caught-up").await?;
    let proxy = network.relay("a.localhost").client_proxy();
    proxy.delay(Duration::from_millis(200));
    rpc.call("send", json!({ "to": bob.alias(), "files": [film], "timeout_ms": 1 })).await?;
    let encrypting = rpc.event("transfer").await?;
    ensure!(encrypting["local"] == 0 && encrypting["total"] == 9_000_000, "{encrypting}");
    let uploading = loop {
        let transfer = rpc.event("transfer").await?;
        if transfer["local"] != 0 {
            break transfer;
        }
    };
    proxy.stall(true);
    ensure!(uploading["name"] == "film.bin" && uploading["step"] == "uploading", "{uploading}");
    rpc.call("delete", json!({ "message": uploading["local"], "timeout_ms": 1 })).await?;
    ensure!(count(&alice.profile().join("files"))? == 0, "the encrypted file is still there");
    proxy.stall(false);

    // The next file is not held up.
    let note = random_file(&network, "note.bin", 100)?;
    rpc.call("send", json!({ "to": bob.alias(), "files": [note] })).await?;
    save_and_compare(&bob, received(&bob, &alice, "note.bin").await?, &note).await?;
    let history = bob.ok(&["history", alice.alias(), "--offline"]).await?;
    ensure!(history.iter().all(|message| message["files"][0]["name"] != "film.bin"), "{history:?}");
    rpc.close().await.map(drop)
}

/// Returns a WAV file with a quarter of a second of a tone.
fn recording() -> Vec<u8> {
    let header =
        b"RIFF\xf4\x07\0\0WAVEfmt \x10\0\0\0\x01\0\x01\0\x40\x1f\0\0\x40\x1f\0\0\x01\0\x08\0data\xd0\x07\0\0";
    header.iter().copied().chain((0..2000).map(|at| if at % 20 < 10 { 64 } else { 192 })).collect()
}

#[tokio::test]
async fn a_new_device_has_the_old_files_and_shares_view_once() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let memo = network.folder().join("memo.wav");
    fs::write(&memo, recording())?;
    let (empty, code) = (random_file(&network, "empty.txt", 0)?, random_file(&network, "code.bin", 100)?);
    alice.deliver(&["send", bob.alias(), "--voice", "--file", text(&memo)]).await?;
    let piped =
        alice.run_with_input(&["send", bob.alias(), "--file", text(&empty), "-"], "from a pipe").await?;
    ensure!(piped.code == Some(0) && count(&alice.profile().join("opened"))? == 0, "{piped:?}");
    alice.deliver(&["send", bob.alias(), "--file", text(&code), "--once"]).await?;
    received(&bob, &alice, "code.bin").await?;

    let laptop = CliUser::with_home(&network, bob.alias(), "laptop")?;
    bob.link_device(&laptop, "laptop").await?;
    let album = received(&laptop, &alice, "empty.txt").await?.to_string();
    let folder = laptop.home();
    laptop.ok(&["save", &album, "--to", text(folder)]).await?;
    ensure!(
        fs::read(folder.join("empty.txt"))?.is_empty() && fs::read(folder.join("file"))? == b"from a pipe"
    );
    let voice = laptop.ok(&["search", "voice-message"]).await?.pop().context("no voice message")?;
    let about = &voice["files"][0];
    ensure!(
        about["voice"] == true && about["duration_ms"] == 250 && about["waveform"].is_string(),
        "{voice}"
    );
    laptop.ok(&["save", &voice["local"].to_string(), "--to", text(folder)]).await?;
    ensure!(fs::read(folder.join("voice-message.ogg"))?.starts_with(b"OggS"));

    // The laptop runs no other command afterwards.
    save_and_compare(&laptop, received(&laptop, &alice, "code.bin").await?, &code).await?;
    let is_gone = async || -> Result<bool> {
        let history = bob.ok(&["history", alice.alias(), "--offline"]).await?;
        Ok(history.iter().all(|message| message["files"][0]["name"] != "code.bin"))
    };
    bob.listen_until("the deletion of the view-once file", is_gone).await
}
