//! Where and under which names files are saved, and files that no relay has.

use std::fs;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Outcome, until};

use super::{friends, random_file, received, save_and_compare, text};

fn expect_error(outcome: &Outcome, code: &str, exit: i32) -> Result<()> {
    ensure!(outcome.error_code() == Some(code) && outcome.code == Some(exit), "expected {code}: {outcome:?}");
    Ok(())
}

/// Makes a relay lose its files.
async fn lose_files(network: &Network, domain: &str) -> Result<()> {
    let relay = network.relay(domain);
    relay.terminate().await?;
    fs::remove_dir_all(relay.data().join("media"))?;
    relay.start().await
}

#[tokio::test]
async fn a_sender_does_not_decide_where_a_file_is_saved() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let note = random_file(&network, "note.bin", 100)?;
    let long = format!("{}.bin", "n".repeat(300));
    let names = ["../../outside", "two\nlines", ".bash_profile", &long, &long];
    let mut rpc = alice.rpc()?;
    rpc.event("caught-up").await?;
    let files = [&note; 5];
    rpc.call("send", serde_json::json!({ "to": bob.alias(), "files": files, "names": names })).await?;
    let local = received(&bob, &alice, "outside").await?.to_string();
    rpc.close().await?;

    let folder = bob.home().join("new/folder");
    bob.ok(&["save", &local, "--to", text(&folder)]).await?;
    let found = fs::read_dir(&folder)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()));
    let mut found = found.collect::<Result<Vec<_>>>()?;
    found.sort();
    let (first, second) = (format!("{}.bin", "n".repeat(251)), format!("{} (2).bin", "n".repeat(247)));
    ensure!(found == ["_.bash_profile", &second, &first, "outside", "two lines"], "{found:?}");

    let one = async |to: &str| bob.run(&["save", &local, "--file", "1", "--to", to]).await;
    let other = bob.home().join("other");
    expect_error(&one(text(&other.join("outside"))).await?, "file-unwritable", 1)?;
    ensure!(one(&format!("{}/", text(&other))).await?.code == Some(0), "the folder was not created");
    expect_error(&one(text(&other.join("outside"))).await?, "file-exists", 1)?;
    expect_error(&bob.run(&["save", &local, "--file", "6"]).await?, "unknown-file", 6)?;
    let named =
        alice.run(&["send", bob.alias(), "--name", "same", "--file", text(&note), text(&note)]).await?;
    expect_error(&named, "bad-file-name", 2)
}

#[tokio::test]
async fn files_that_no_relay_has_are_named_and_the_others_are_saved_and_forwarded() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let carol = CliUser::register(&network, "carol@b.localhost").await?;
    bob.befriend(&carol).await?;
    let (lost, kept) = (random_file(&network, "lost.bin", 100)?, random_file(&network, "kept.bin", 100)?);
    alice.deliver(&["send", bob.alias(), "--file", text(&kept)]).await?;
    alice.deliver(&["send", bob.alias(), "--file", text(&lost), text(&kept)]).await?;
    let album = received(&bob, &alice, "lost.bin").await?.to_string();
    let single = received(&bob, &alice, "kept.bin").await?;
    save_and_compare(&bob, single, &kept).await?;
    lose_files(&network, "a.localhost").await?;
    lose_files(&network, "b.localhost").await?;

    let folder = bob.home().join("album");
    let saved = bob.run(&["--timeout", "2", "save", &album, "--to", text(&folder)]).await?;
    expect_error(&saved, "file-gone", 6)?;
    ensure!(fs::read(folder.join("kept.bin")).context("the second file")? == fs::read(&kept)?);

    bob.deliver(&["forward", &single.to_string(), carol.alias()]).await?;
    save_and_compare(&carol, received(&carol, &bob, "kept.bin").await?, &kept).await?;
    // Only a relay that answers in time says that it is gone.
    let forwarded = until("the refusal", async || {
        let forwarded = bob.run(&["--timeout", "60", "forward", &album, carol.alias()]).await?;
        Ok(forwarded.error_code().is_some().then_some(forwarded))
    })
    .await?;
    expect_error(&forwarded, "file-gone", 6)?;
    ensure!(format!("{forwarded:?}").contains("`posthouse save` on the original"), "{forwarded:?}");
    Ok(())
}

#[tokio::test]
async fn an_album_is_forwarded_while_its_relay_is_down() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let carol = CliUser::register(&network, "carol@b.localhost").await?;
    bob.befriend(&carol).await?;
    let album =
        (0..20).map(|at| random_file(&network, &format!("{at}.bin"), 100)).collect::<Result<Vec<_>>>()?;
    let paths: Vec<_> = album.iter().map(|path| text(path)).collect();
    alice.deliver(&[&["send", bob.alias(), "--file"], &paths[..]].concat()).await?;
    let saved = random_file(&network, "saved.bin", 100)?;
    alice.deliver(&["send", bob.alias(), "--file", text(&saved)]).await?;
    let (album, single) =
        (received(&bob, &alice, "0.bin").await?, received(&bob, &alice, "saved.bin").await?);
    save_and_compare(&bob, single, &saved).await?;
    network.relay("a.localhost").terminate().await?;
    lose_files(&network, "b.localhost").await?;

    // The relay may still have what he has never opened. Waiting for it with each file would take longer than the timeout.
    for local in [album, single] {
        bob.deliver(&["forward", &local.to_string(), carol.alias()]).await?;
    }
    // What he has, he has uploaded.
    save_and_compare(&carol, received(&carol, &bob, "saved.bin").await?, &saved).await
}
