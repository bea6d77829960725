//! Messages that a restored relay has lost come again.

use anyhow::{Result, ensure};
use posthouse_tests::CliUser;

use super::cast::{A, B, Cast, chat, group, notices};
use crate::conversations::fixture::change_room;

const FIVE: [&str; 5] = ["1", "2", "3", "4", "5"];
const GREETINGS: [&str; 2] = ["hello", "hello yourself"];

#[tokio::test]
async fn what_the_receivers_relay_has_lost_comes_again_also_in_a_new_chat() -> Result<()> {
    let cast = Cast::start(&[]).await?;
    let Cast { alice, bob, .. } = &cast;
    let (witness, nina) = (
        cast.friend_of(alice, "wendy@b.localhost").await?,
        CliUser::register(&cast.network, "nina@b.localhost").await?,
    );
    bob.ok(&["privacy", "--receipts", "off"]).await?;
    cast.copy(B, "copy").await?;
    for text in FIVE {
        alice.send(bob, text).await?;
        alice.send(&nina, text).await?;
    }
    alice.send(&witness, "B has it all").await?;
    witness.expect(&["B has it all"]).await?;
    cast.restore(B, "copy").await?;

    let (_online, with_alice) = (alice.go_online().await?, chat(alice.alias()));
    with_alice.expect_all(bob, &[&GREETINGS[..], &FIVE].concat()).await?;
    ensure!(notices(&with_alice, bob, "missing").await?.is_empty());
    nina.await_request(alice).await?;
    nina.ok(&["accept", alice.alias()]).await?;
    with_alice.expect_all(&nina, &FIVE).await
}

#[tokio::test]
async fn what_the_senders_relay_has_lost_is_shown_as_missing_until_it_comes() -> Result<()> {
    let cast = Cast::start(&[]).await?;
    let Cast { network, alice, bob, .. } = &cast;
    cast.copy(A, "copy").await?;
    network.relay(B).terminate().await?;
    for text in FIVE {
        alice.send(bob, text).await?;
    }
    cast.restore(A, "copy").await?;
    network.relay(B).start().await?;
    alice.send(bob, "6").await?;

    let with_alice = chat(alice.alias());
    with_alice
        .until_line(bob, "the gap", |line| {
            line["notice"]["notice"] == "missing" && line["notice"]["count"] == 5
        })
        .await?;
    let _online = alice.go_online().await?;
    with_alice.expect_all(bob, &[&GREETINGS[..], &FIVE, &["6"]].concat()).await?;
    ensure!(notices(&with_alice, bob, "missing").await?.is_empty());
    let _reads = bob.listen().await?;
    chat(bob.alias())
        .until_line(alice, "the receipt", |line| line["text"] == "6" && line["receipts"]["delivered"] == 1)
        .await
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_repair_brings_neither_a_deleted_text_nor_anything_to_a_later_member() -> Result<()> {
    let cast = Cast::start(&[]).await?;
    let Cast { alice, bob, .. } = &cast;
    let (witness, dave) =
        (cast.friend_of(alice, "wendy@b.localhost").await?, cast.friend_of(alice, "dave@a.localhost").await?);
    let garden = group(alice, "Garden", &[bob, &witness]).await?;
    cast.copy(B, "copy").await?;
    for text in FIVE {
        garden.say(alice, text).await?;
    }
    garden.expect(&witness, &FIVE).await?;
    cast.restore(B, "copy").await?;
    change_room(alice, &["add", "Garden", dave.alias()]).await?;
    alice.ok(&["delete", &garden.number(alice, "3").await?]).await?;

    let _online = (alice.go_online().await?, dave.go_online().await?);
    garden.expect_all(bob, &["1", "2", "4", "5"]).await?;
    garden.say(alice, "6").await?;
    garden.expect_all(&dave, &["6"]).await?;
    garden.expect_all(&witness, &["1", "2", "4", "5", "6"]).await
}
