//! `posthouse-relay backup`: a relay goes on from its backup on another machine.

use std::cell::Cell;
use std::fs;
use std::path::Path;
use std::process::Stdio;

use anyhow::{Context as _, Result, bail, ensure};
use posthouse_tests::{CliUser, Network, ProcessGuard, RelayProcess, terminate, until};
use serde_json::Value;
use tokio::process::Command;

use super::files::{friends, random_file, received, save_and_compare};
use super::key_rotation::{copy, key};

/// Messages that wait for a relay that is down.
const WAITING: usize = 12;
/// How often a relay is asked for something that happens soon.
const ASKED: usize = 500;

pub(super) async fn backup(relay: &RelayProcess, what: &str, folder: &Path) -> Result<Value> {
    let folder = folder.to_str().context("a plain name")?;
    Ok(serde_json::from_str(&relay.admin(&["backup", what, folder, "--json"]).await?)?)
}

/// Returns the id of a person's device. A device that is told to be rolled back replaces itself by a new one.
async fn device(person: &CliUser) -> Result<String> {
    Ok(person.ok(&["whoami"]).await?[0]["device"].as_str().context("no device")?.to_owned())
}

#[tokio::test]
async fn a_backup_under_load_is_complete_on_another_machine() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let (a, b) = (network.relay("a.localhost"), network.relay("b.localhost"));
    let film = random_file(&network, "film.bin", 3_000_000)?;
    alice.deliver(&["send", bob.alias(), "--file", film.to_str().context("a plain name")?]).await?;
    let local = received(&bob, &alice, "film.bin").await?;
    b.terminate().await?;
    let before: Vec<String> = (0..WAITING).map(|number| format!("before {number}")).collect();
    for text in &before {
        alice.ok(&["send", bob.alias(), text]).await?;
    }
    let folder = network.folder().join("backup");
    let busy = async {
        for number in 0..WAITING {
            alice.ok(&["send", bob.alias(), &format!("during {number}")]).await?;
        }
        anyhow::Ok(())
    };
    let (made, sent) = tokio::join!(backup(a, "create", &folder), busy);
    sent?;
    ensure!(made?["domain"] == "a.localhost");

    let (keys, first_device) = (key(a, "ordering").await?, device(&alice).await?);
    a.kill().await?;
    fs::remove_dir_all(a.data())?;
    // The installation on the other machine starts a relay with new keys.
    let other = network.folder().join("other-machine");
    a.set_variable("POSTHOUSE_DATA", other.to_str().context("a plain name")?);
    a.start().await?;
    a.terminate().await?;
    ensure!(key(a, "ordering").await? != keys);
    let args = ["backup", "restore", folder.to_str().context("a plain name")?, "--replace", "--json"];
    let restored: Value = serde_json::from_str(&a.admin(&args).await?)?;
    ensure!(restored["media"].as_u64() >= Some(4) && restored["replaced_keys"] == true, "{restored}");
    ensure!(key(a, "ordering").await? == keys, "the accounts are served with other keys");
    a.start().await?;
    b.start().await?;
    let arrived = async || -> Result<Vec<String>> {
        let history = bob.ok(&["history", alice.alias()]).await?;
        let texts = history.iter().filter_map(|message| message["text"].as_str());
        Ok(texts.filter(|text| text.starts_with("before")).map(str::to_owned).collect())
    };
    bob.listen_until("what was accepted before", async || Ok(arrived().await?.len() >= WAITING)).await?;
    ensure!(arrived().await? == before, "{:?}", arrived().await?);
    alice.send(&bob, "after").await?;
    bob.listen_until("the message after the restore", async || {
        Ok(bob.history(&alice, "in").await?.iter().any(|text| text == "after"))
    })
    .await?;
    ensure!(device(&alice).await? == first_device, "the device was told that it was rolled back");
    // The relay has the file, which Bob's device has lost.
    let _ = fs::remove_dir_all(bob.profile().join("files"));
    save_and_compare(&bob, local, &film).await
}

/// Sends messages, some at a time, until `is_made`. Returns their number.
async fn write_until(from: &CliUser, to: &CliUser, is_made: &Cell<bool>) -> Result<usize> {
    let mut sent = 0;
    while !is_made.get() || sent == 0 {
        let texts: Vec<String> = (0..WAITING).map(|number| format!("during {}", sent + number)).collect();
        let states = from.start_sending(to, &texts).await?.finish().await?;
        ensure!(states == ["accepted"; WAITING], "{states:?}");
        sent += WAITING;
    }
    Ok(sent)
}

async fn restores(relay: &RelayProcess) -> Result<f64> {
    relay.metric("posthouse_lane_restores_total", "").await
}

#[tokio::test]
async fn chat_during_a_backup_goes_on_after_the_restore_and_nothing_from_before_is_missing() -> Result<()> {
    let (mut network, alice, bob) = friends().await?;
    network.start("c.localhost").await?;
    let carol = CliUser::register(&network, "carol@a.localhost").await?;
    let dave = CliUser::register(&network, "dave@c.localhost").await?;
    for person in [&alice, &bob, &dave] {
        person.befriend(&carol).await?;
    }
    let a = network.relay("a.localhost");
    let waiting = async || -> Result<usize> {
        let shown: Value = serde_json::from_str(&a.admin(&["accounts", "show", "carol", "--json"]).await?)?;
        Ok(usize::try_from(shown["waiting"].as_u64().context("no number of waiting items")?)?)
    };
    let has_waiting = async |count: usize| -> Result<()> {
        for _ in 0..ASKED {
            if waiting().await? >= count {
                return Ok(());
            }
        }
        bail!("fewer than {count} items wait for Carol: {}", waiting().await?)
    };
    let other = waiting().await?;
    // Carol is away, so her relay alone has these messages.
    let before: Vec<String> = (0..WAITING).map(|number| format!("before {number}")).collect();
    for from in [&alice, &bob] {
        let states = from.start_sending(&carol, &before).await?.finish().await?;
        ensure!(states == ["accepted"; WAITING], "{states:?}");
    }
    // Bob's relay has accepted his messages, and passes them on.
    has_waiting(other + 2 * WAITING).await?;

    let (folder, is_made) = (network.folder().join("backup"), Cell::new(false));
    let making = async {
        let made = backup(a, "create", &folder).await;
        is_made.set(true);
        made
    };
    let (made, by_alice, by_bob) =
        tokio::join!(making, write_until(&alice, &carol, &is_made), write_until(&bob, &carol, &is_made));
    made?;
    let sent = 2 * WAITING + by_alice? + by_bob?;
    bob.send(&carol, "too late").await?;
    has_waiting(other + sent + 1).await?;
    let devices = [device(&alice).await?, device(&carol).await?];
    a.kill().await?;
    fs::remove_dir_all(a.data())?;
    backup(a, "restore", &folder).await?;
    a.start().await?;

    for from in [&alice, &bob, &dave] {
        from.send(&carol, "after").await?;
        let has_all = async || Ok(carol.received(from.alias(), 1).await? == ["after"]);
        carol.listen_until("the message after the restore", has_all).await?;
        carol.send(from, "me too").await?;
        from.expect_from(&carol, &["me too"]).await?;
    }
    for from in [&alice, &bob] {
        let mut arrived = carol.history(from, "in").await?;
        arrived.retain(|text| text.starts_with("before"));
        ensure!(arrived == before, "{}: {arrived:?}", from.alias());
    }
    ensure!(
        [device(&alice).await?, device(&carol).await?] == devices,
        "a device was told that it was rolled back"
    );
    // Only the operator whose relay had sent something since the backup is told.
    for (relay, is_told) in [("b.localhost", true), ("c.localhost", false)] {
        let count = restores(network.relay(relay)).await?;
        ensure!((count > 0.0) == is_told, "{relay}: {count}");
    }
    Ok(())
}

#[tokio::test]
async fn a_quiet_relay_moves_without_a_word_about_lost_messages() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let a = network.relay("a.localhost");
    let folder = network.folder().join("backup");
    a.terminate().await?;
    backup(a, "create", &folder).await?;
    let again = a.admin_output(&["backup", "restore", folder.to_str().context("a plain name")?]).await?;
    let said = String::from_utf8_lossy(&again.stderr).into_owned();
    ensure!(!again.status.success() && said.contains("--replace"), "newer data was overwritten: {said}");
    fs::remove_dir_all(a.data())?;
    backup(a, "restore", &folder).await?;
    a.start().await?;
    for (from, to) in [(&alice, &bob), (&bob, &alice)] {
        from.ok(&["send", to.alias(), "still here"]).await?;
        to.listen_until("a message", async || {
            let history = to.ok(&["history", from.alias()]).await?;
            Ok(history.iter().any(|message| message["text"] == "still here" && message["direction"] == "in"))
        })
        .await?;
    }
    for relay in network.relays() {
        ensure!(restores(relay).await? == 0.0, "{} counts a restore", relay.domain());
    }
    Ok(())
}

#[tokio::test]
async fn a_damaged_backup_is_found_out() -> Result<()> {
    let (network, ..) = friends().await?;
    let a = network.relay("a.localhost");
    let folder = network.folder().join("backup");
    backup(a, "create", &folder).await?;
    backup(a, "verify", &folder).await?;
    let database = folder.join("relay.db");
    let mut bytes = fs::read(&database)?;
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    fs::write(&database, bytes)?;
    let name = folder.to_str().context("a plain name")?;
    for (args, word) in [
        (["backup", "verify", name], "relay.db is missing, or has changed"),
        (["backup", "create", name], "will not be overwritten"),
        (["backup", "verify", "/etc"], "is not a relay backup"),
    ] {
        let failed = a.admin_output(&args).await?;
        let said = String::from_utf8_lossy(&failed.stderr).into_owned();
        ensure!(!failed.status.success() && said.contains(word), "{args:?}: {said}");
    }
    Ok(())
}

/// Returns a command of the relay program without a configuration.
fn bare(network: &Network, args: &[&str]) -> Command {
    let mut command = Command::new(&network.programs().relay);
    command.args(args).env_clear().current_dir(network.folder()).stdin(Stdio::null());
    command
}

#[tokio::test]
async fn accounts_come_back_without_a_configuration_and_in_spite_of_a_damaged_file() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    CliUser::register(&network, "alice@a.localhost").await?;
    let data = network.relay("a.localhost").data();
    let chunk = format!("media/00/{0}.{0}", "0".repeat(64));
    fs::write(data.join(&chunk), "other bytes than its name says")?;
    let data = data.to_str().context("a plain name")?;
    for (args, succeeds, words) in [
        (["backup", "create", "copy", "--data", data], true, "made copy: a.localhost"),
        (["backup", "verify", "copy", "--data", data], false, "keys and accounts can be restored"),
        (["backup", "restore", "copy", "--data", "new"], true, &chunk),
        (["accounts", "list", "--json", "--data", "new"], true, "alice@a.localhost"),
    ] {
        let output = bare(&network, &args).output().await?;
        let said = String::from_utf8_lossy(&output.stdout);
        ensure!(output.status.success() == succeeds && said.contains(words), "{args:?}: {output:?}");
    }
    Ok(())
}

#[tokio::test]
async fn daily_backups_wait_for_the_relay_and_go_on_after_a_kill() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let a = network.relay("a.localhost");
    let (data, log) = (a.data(), network.folder().join("daily.log"));
    let start = || -> Result<_> {
        let mut command = bare(&network, &["backup", "daily", "backups", "--keep=1", "--json", "--data"]);
        let file = fs::File::create(&log)?;
        let child = command.arg(&data).stdout(file.try_clone()?).stderr(file).kill_on_drop(true).spawn()?;
        Ok((ProcessGuard::on(&child)?, child))
    };
    a.terminate().await?;
    let (_guard, mut first) = start()?;
    line_with(&log, "no relay is running").await?;
    a.start().await?;
    let made: Value = serde_json::from_str(&line_with(&log, "hashes").await?)?;
    first.kill().await?;

    let old = network.folder().join("backups/daily-2020-01-01");
    fs::rename(network.folder().join(made["folder"].as_str().context("no folder")?), &old)?;
    let (_guard, mut second) = start()?;
    let made: Value = serde_json::from_str(&line_with(&log, "hashes").await?)?;
    until("deleting the old backup", async || Ok((!old.exists()).then_some(()))).await?;
    terminate(&mut second).await?;
    ensure!(second.wait().await?.success(), "SIGTERM has no handler");
    backup(a, "verify", &network.folder().join(made["folder"].as_str().context("no folder")?)).await?;
    Ok(())
}

/// Waits for a complete line with these words.
async fn line_with(log: &Path, words: &str) -> Result<String> {
    until(words, async || {
        let text = fs::read_to_string(log)?;
        Ok(text
            .split_inclusive('\n')
            .find(|line| line.ends_with('\n') && line.contains(words))
            .map(str::to_owned))
    })
    .await
}

#[tokio::test]
async fn a_reader_that_has_had_enough_is_no_error() -> Result<()> {
    let network = Network::new()?;
    for args in [&["config", "show"][..], &["completions", "bash"], &["man"]] {
        let (reader, writer) = std::io::pipe()?;
        drop(reader);
        let output =
            bare(&network, args).stdout(writer).stderr(Stdio::piped()).spawn()?.wait_with_output().await?;
        ensure!(output.status.success() && output.stderr.is_empty(), "{args:?}: {output:?}");
    }
    Ok(())
}

#[tokio::test]
async fn the_operator_is_warned_of_a_missing_and_of_an_old_backup() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let a = network.relay("a.localhost");
    let is_warned = async |command: &str, words: &str| anyhow::Ok(a.admin(&[command]).await?.contains(words));
    ensure!(!is_warned("status", "no backup").await?, "there is nothing to lose yet");
    CliUser::register(&network, "alice@a.localhost").await?;
    ensure!(is_warned("status", "no backup").await?);

    let folder = network.folder().join("backup");
    let args = ["backup", "create", folder.to_str().context("a plain name")?, "--without-files", "--json"];
    let made: Value = serde_json::from_str(&a.admin(&args).await?)?;
    ensure!(made["media"].is_null(), "{made}");
    for (command, words) in [("status", "no backup"), ("status", "hours old"), ("doctor", "hours old")] {
        ensure!(!is_warned(command, words).await?, "{command}: {words}");
    }

    let created = made["created"].as_u64().context("no time")? - 37 * 60 * 60 * 1000;
    fs::write(a.data().join("last-backup.json"), format!(r#"{{"created":{created}}}"#))?;
    ensure!(is_warned("status", "36 hours old").await? && is_warned("doctor", "37 hours old").await?);
    // The gauges are set at the start.
    a.restart().await?;
    let seconds = f64::from(u32::try_from(created / 1000)?);
    a.until_metric("posthouse_last_backup_timestamp_seconds", "", |value| value == seconds).await?;
    let (free, size) =
        (a.metric("posthouse_disk_free_bytes", "").await?, a.metric("posthouse_disk_size_bytes", "").await?);
    ensure!(0.0 < free && free <= size, "{free} of {size} bytes are free");
    Ok(())
}

/// Alice's relay returns from a copy that lacks a new root key, and then replaces it `later` times.
async fn outdated_copy_is_trusted(is_by_hand: bool, later: usize) -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let (a, folder) = (network.relay("a.localhost"), network.folder().join("backup"));
    a.terminate().await?;
    match is_by_hand {
        true => copy(&a.data(), &folder)?,
        false => drop(backup(a, "create", &folder).await?),
    }
    // Not the ordering key: the relay could not verify what it has decided with one that it has lost.
    for role in ["root", "node"] {
        a.admin(&["keys", "rotate", role]).await?;
    }
    a.start().await?;
    ensure!(!a.admin_output(&["keys", "skip"]).await?.status.success(), "the relay is running");
    // A look-up makes a client pin the newest manifest.
    let meet = async |alias: &str| {
        let newcomer = CliUser::register(&network, alias).await?;
        alice.befriend(&newcomer).await?;
        bob.befriend(&newcomer).await
    };
    meet("carol@a.localhost").await?;
    let has_renewed = async || {
        Ok(bob
            .ok(&["rooms", "--offline"])
            .await?
            .iter()
            .any(|room| room["peer"]["alias"] == alice.alias() && room["epoch"] == 2))
    };
    bob.listen_until("a commit that the copy lacks", has_renewed).await?;
    a.kill().await?;
    fs::remove_dir_all(a.data())?;
    if is_by_hand {
        copy(&folder, &a.data())?;
        a.admin(&["keys", "skip"]).await?;
    } else {
        ensure!(backup(a, "restore", &folder).await?["manifest"].is_u64());
    }
    for _ in 0..later {
        a.admin(&["keys", "rotate", "root"]).await?;
    }
    a.start().await?;
    for (from, to) in [(&alice, &bob), (&bob, &alice)] {
        from.send(to, "after").await?;
        // The copy may lack a renewal of keys. The sender is then asked for the message again.
        let mut sender = from.listen().await?;
        sender.next_of("caught-up").await?;
        to.listen_until("the message", async || Ok(to.received(from.alias(), 1).await? == ["after"])).await?;
        sender.terminate().await?;
    }
    meet("dave@a.localhost").await
}

#[tokio::test]
async fn a_backup_with_outdated_keys_is_trusted_without_repin() -> Result<()> {
    Box::pin(outdated_copy_is_trusted(false, 0)).await
}

#[tokio::test]
async fn a_copy_by_hand_is_trusted_after_keys_skip_and_further_rotations() -> Result<()> {
    Box::pin(outdated_copy_is_trusted(true, 2)).await
}
