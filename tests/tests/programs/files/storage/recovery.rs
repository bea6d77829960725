//! The place for files after a loss of the data folder, and what `status` and `doctor` say about it.

use std::fs;

use anyhow::{Result, bail, ensure};
use posthouse_spec::BlobName;
use posthouse_tests::{CliUser, RelayProcess, until};

use super::fixture::Storage;
use crate::files::{random_file, text};

const DOMAIN: &str = "a.localhost";

/// Waits until `status` says something, and checks that it does not call that in order.
async fn until_alarm(relay: &RelayProcess, words: &str) -> Result<()> {
    let said =
        until(words, async || Ok(Some(relay.admin(&["status"]).await?).filter(|said| said.contains(words))))
            .await?;
    ensure!(!said.contains("everything is in order"), "{said}");
    Ok(())
}

on_both_storages!(a_new_relay_and_a_restored_one_delete_nothing_until_they_adopt_the_place);
async fn a_new_relay_and_a_restored_one_delete_nothing_until_they_adopt_the_place(
    storage: Storage,
) -> Result<()> {
    let network = storage.network(&[DOMAIN], false).await?;
    let (relay, files, backup) = (network.relay(DOMAIN), storage.of(DOMAIN), network.folder().join("backup"));
    until("the mark", async || Ok(files.mark().exists().then_some(()))).await?;
    relay.admin(&["backup", "create", text(&backup), "--without-files"]).await?;
    relay.terminate().await?;
    let later = files.add_stray(&BlobName::new([1; 32]))?;
    files.age()?;
    fs::remove_dir_all(relay.data())?;

    let foreign = "belongs to another store of a.localhost";
    for restores in [false, true] {
        if restores {
            relay.terminate().await?;
            let said = relay.admin(&["backup", "restore", text(&backup), "--replace"]).await?;
            ensure!(said.contains("media adopt"), "{said}");
        }
        let said = relay.admin(&["check"]).await?;
        ensure!(said.contains(foreign), "{said}");
        relay.start().await?;
        until_alarm(relay, foreign).await?;
        ensure!(later.exists(), "a file of the former relay was deleted");
    }

    ensure!(relay.admin(&["media", "adopt"]).await.is_err(), "it did not ask");
    relay.admin(&["media", "adopt", "--yes"]).await?;
    ensure!(!relay.admin(&["status"]).await?.contains("file storage"));
    relay.restart().await?;
    until("the cleaning", async || Ok((!later.exists()).then_some(()))).await
}

#[tokio::test]
async fn a_trial_restore_does_not_take_the_place_of_a_version_without_marks() -> Result<()> {
    let storage = Storage::folder()?;
    let network = storage.network(&[DOMAIN], false).await?;
    let (relay, mark, backup) =
        (network.relay(DOMAIN), storage.of(DOMAIN).mark(), network.folder().join("backup"));
    until("the mark", async || Ok(mark.exists().then_some(()))).await?;
    relay.terminate().await?;
    fs::remove_file(&mark)?;
    relay.admin(&["backup", "create", text(&backup)]).await?;
    relay.set_variable("POSTHOUSE_DATA", text(&network.folder().join("second-machine")));
    relay.admin(&["backup", "restore", text(&backup)]).await?;
    relay.start().await?;
    until_alarm(relay, "from whose backup this store was restored").await?;
    ensure!(!mark.exists());
    Ok(())
}

#[tokio::test]
async fn files_that_the_place_lacks_are_reported() -> Result<()> {
    let storage = Storage::folder()?;
    let network = storage.network(&[DOMAIN], false).await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@a.localhost").await?;
    alice.befriend(&bob).await?;
    alice.deliver(&["send", bob.alias(), "--file", text(&random_file(&network, "plan.bin", 5000)?)]).await?;
    let relay = network.relay(DOMAIN);
    relay.set_variable("POSTHOUSE_MEDIA_STORE", text(&network.folder().join("empty")));
    let said = relay.admin(&["check"]).await?;
    ensure!(said.contains("the file storage is empty"), "{said}");
    relay.restart().await?;
    until_alarm(relay, "is missing 1 of the files").await
}

#[tokio::test]
async fn a_relay_starts_although_its_bucket_refuses_it() -> Result<()> {
    let storage = Storage::bucket().await?;
    let network = storage.network(&[DOMAIN], false).await?;
    let relay = network.relay(DOMAIN);
    relay.set_variable("AWS_SECRET_ACCESS_KEY", "another-key");
    relay.restart().await?;
    until_alarm(relay, "correct the secret of the access key").await?;
    ensure!(relay.metric("posthouse_media_failures_total", "").await? > 0.0);
    ensure!(!relay.admin_output(&["check"]).await?.status.success());
    Ok(())
}

#[tokio::test]
async fn a_bucket_that_keeps_deleted_files_is_reported() -> Result<()> {
    let storage = Storage::bucket().await?;
    let network = storage.network(&[DOMAIN], false).await?;
    let Storage::Bucket(server) = &storage else { bail!("no bucket") };
    for keeps in [false, true] {
        server.name_versions(keeps);
        let said = network.relay(DOMAIN).admin(&["check"]).await?;
        ensure!(said.contains("lifecycle rule") == keeps, "{said}");
    }
    Ok(())
}
