//! The same tests with files in a folder and in S3-compatible storage.

/// Makes a module of two tests from a function that takes the kind of storage. The attributes belong to the one with a bucket.
macro_rules! on_both_storages {
    ($test:ident $(, #[$attribute:meta])*) => {
        mod $test {
            use crate::files::storage::fixture::Storage;

            #[tokio::test]
            async fn in_a_folder() -> anyhow::Result<()> {
                Box::pin(super::$test(Storage::folder()?)).await
            }

            #[tokio::test]
            $(#[$attribute])*
            async fn in_a_bucket() -> anyhow::Result<()> {
                Box::pin(super::$test(Storage::bucket().await?)).await
            }
        }
    };
}
pub(super) use on_both_storages;

pub(super) mod fixture;
mod recovery;
mod service;

use std::fs;

use anyhow::{Context as _, Result, ensure};
use futures::future::try_join_all;
use posthouse_spec::blob::BlobShape;
use posthouse_tests::{CliUser, Network, Room, until};

use self::fixture::{Storage, befriended};
use super::{random_file, received, save_and_compare, text};
use crate::kills::from_environment;

/// Size of a file of three chunks and their list, bytes.
const SIZE: usize = 2_200_000;
/// Maximum number of members of a group who run a command at once.
const AT_ONCE: usize = 27;

on_both_storages!(a_relay_keeps_what_it_has_fetched);
async fn a_relay_keeps_what_it_has_fetched(storage: Storage) -> Result<()> {
    send_and_save(&storage, false).await?;
    ensure!(storage.signed_downloads() == 0, "clients were sent to the bucket, which is not configured");
    Ok(())
}

#[tokio::test]
async fn clients_may_download_from_the_bucket_themselves() -> Result<()> {
    let storage = Storage::bucket().await?;
    send_and_save(&storage, true).await?;
    let signed = storage.signed_downloads();
    ensure!(signed >= 4, "{signed} of 4 chunks came from the bucket");
    Ok(())
}

/// Sends a file to another relay, and saves it twice: the second time without the sender's relay.
async fn send_and_save(storage: &Storage, redirect: bool) -> Result<()> {
    let network = storage.network(&["a.localhost", "b.localhost"], redirect).await?;
    let (alice, bob) = befriended(&network).await?;
    let film = random_file(&network, "film.bin", SIZE)?;
    alice.ok(&["--timeout", "60", "send", bob.alias(), "--file", text(&film)]).await?;
    let local = received(&bob, &alice, "film.bin").await?;
    save_and_compare(&bob, local, &film).await?;
    let cache = storage.of("b.localhost");
    until("caching", async || Ok((cache.chunks()?.len() == 4).then_some(()))).await?;
    network.relay("a.localhost").kill().await?;
    fs::remove_dir_all(bob.profile().join("files"))?;
    save_and_compare(&bob, local, &film).await?;
    ensure!(!network.relay("a.localhost").data().join("media").exists(), "the relay has a second copy");
    Ok(())
}

on_both_storages!(
    each_relay_of_a_group_fetches_each_chunk_once,
    #[ignore = "repeats a slow test: `.ci/run --long` runs it"]
);
async fn each_relay_of_a_group_fetches_each_chunk_once(storage: Storage) -> Result<()> {
    let others = from_environment("POSTHOUSE_READER_RELAYS").unwrap_or(2) as usize;
    let readers_at_each = from_environment("POSTHOUSE_READERS").unwrap_or(4);
    let domains: Vec<_> = (0..=others).map(|number| format!("r{number}.localhost")).collect();
    let domains: Vec<_> = domains.iter().map(String::as_str).collect();
    let network = storage.network(&domains, false).await?;
    let alice = CliUser::register(&network, "alice@r0.localhost").await?;
    let aliases: Vec<_> = (0..others * readers_at_each as usize)
        .map(|number| format!("reader{number}@{}", domains[1 + number % others]))
        .collect();
    // The other suite admits only 200 devices.
    let room = Room::create(&alice, "Cinema", &["--suite", "classic"], &[]).await?;
    let mut readers = Vec::new();
    for batch in aliases.chunks(AT_ONCE) {
        readers.extend(try_join_all(batch.iter().map(|alias| CliUser::register(&network, alias))).await?);
        let mut add = vec!["--timeout", "60", "room", "add", room.id()];
        add.extend(batch.iter().map(String::as_str));
        alice.ok(&add).await?;
    }
    let film = random_file(&network, "film.bin", SIZE)?;
    alice.deliver(&["send", room.id(), "--file", text(&film), "--caption", "tonight"]).await?;
    for batch in readers.chunks(AT_ONCE) {
        let locals = try_join_all(batch.iter().map(|reader| received_in(reader, &room, &alice))).await?;
        try_join_all(batch.iter().zip(locals).map(|(reader, local)| save_and_compare(reader, local, &film)))
            .await?;
    }

    let once = BlobShape::of_file(SIZE as u64).context("no file has this size")?.sealed_total();
    let traffic = async |domain: &str, direction: &str| -> Result<u64> {
        Ok(network.relay(domain).metric("posthouse_media_traffic_bytes_total", direction).await? as u64)
    };
    let uploaded = traffic(domains[0], "uploaded").await?;
    ensure!(uploaded == once, "{uploaded} bytes were uploaded for a file of {once}");
    for domain in &domains[1..] {
        let (fetched, served) = (traffic(domain, "fetched").await?, traffic(domain, "downloaded").await?);
        ensure!(fetched == once, "{domain} has fetched {fetched} bytes for a file of {once}");
        ensure!(served >= once * readers_at_each, "{domain} has served {served} bytes only");
    }
    Ok(())
}

#[tokio::test]
async fn a_member_at_another_relay_uploads_a_lost_file_again_while_its_sender_is_away() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    let carol = CliUser::register(&network, "carol@a.localhost").await?;
    let room = Room::create(&alice, "Cinema", &[], &[&bob, &carol]).await?;
    let film = random_file(&network, "film.bin", SIZE)?;
    alice.deliver(&["send", room.id(), "--file", text(&film)]).await?;
    save_and_compare(&bob, received_in(&bob, &room, &alice).await?, &film).await?;
    let local = received_in(&carol, &room, &alice).await?;
    for relay in network.relays() {
        relay.terminate().await?;
        fs::remove_dir_all(relay.data().join("media"))?;
        relay.start().await?;
    }
    let mut listener = bob.listen().await?;
    listener.next_of("caught-up").await?;
    // He leaves the sender up to 40 s to do it.
    let copy = carol.home().join("film.bin");
    carol.ok(&["--timeout", "100", "save", &local.to_string(), "--to", text(&copy)]).await?;
    ensure!(fs::read(copy)? == fs::read(film)?, "the file differs");
    listener.terminate().await
}

/// Accepts the invitation to a room, and waits for a message with a file in it. Returns its number.
async fn received_in(reader: &CliUser, room: &Room, inviter: &CliUser) -> Result<u64> {
    until("the invitation", async || Ok(reader.ok(&["requests"]).await?.pop())).await?;
    reader.ok(&["accept", inviter.alias()]).await?;
    until("the message with the file", async || {
        let history = reader.run(&["history", room.id()]).await?;
        Ok(history
            .lines
            .iter()
            .find(|line| line["files"][0].is_object())
            .and_then(|line| line["local"].as_u64()))
    })
    .await
}
