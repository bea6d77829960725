//! Receipts, typing notifications and last seen, across relays.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network};
use serde_json::{Value, json};

/// Sends a text. Returns its number in the vault.
async fn letter(from: &CliUser, to: &str, text: &str) -> Result<String> {
    let lines = from.ok(&["send", to, text]).await?;
    let local = lines[0]["local"].as_u64().with_context(|| format!("no number: {lines:?}"))?;
    Ok(local.to_string())
}

async fn states(person: &CliUser, message: &str, more: &[&str]) -> Result<Vec<Value>> {
    let lines = person.ok(&[&["receipts", message], more].concat()).await?;
    let people = lines[0]["people"].as_array().with_context(|| format!("no receivers: {lines:?}"))?;
    Ok(people.iter().map(|person| person["state"].clone()).collect())
}

#[tokio::test]
async fn a_message_is_sent_delivered_and_read_and_its_writer_knows() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;

    // Bob is offline: his relay has the message, but none of his devices.
    let dinner = letter(&alice, bob.alias(), "Dinner at eight?").await?;
    ensure!(states(&alice, &dinner, &["--offline"]).await? == ["sent"]);
    let mut bobs = bob.listen().await?;
    ensure!(states(&alice, &dinner, &["--wait"]).await? == ["delivered"]);

    // Bob reads the message while Alice listens, and begins to type.
    let mut alices = alice.listen().await?;
    alices.next_of("caught-up").await?;
    bobs.next_of("caught-up").await?;
    bob.ok(&["inbox"]).await?;
    let read = loop {
        let receipt = alices.next_of("receipt").await?;
        if receipt["read"].as_u64() > Some(0) {
            break receipt;
        }
    };
    ensure!(read["alias"] == bob.alias() && read["read"].as_u64() == dinner.parse().ok(), "{read}");
    bob.ok(&["typing", alice.alias()]).await?;
    let typing = alices.next_of("typing").await?;
    ensure!(typing["alias"] == bob.alias() && typing["typing"] == true, "{typing}");
    let history = alice.ok(&["history", bob.alias(), "--offline"]).await?;
    let last = history.last().context("an empty history")?;
    ensure!(last["receipts"] == json!({ "people": 1, "delivered": 1, "read": 1 }), "{last}");
    let presence = alice.ok(&["presence", bob.alias()]).await?;
    ensure!(presence[0]["now"] == true, "{presence:?}");

    // Bob turns receipts and typing notifications off. He no longer gets those of others either.
    bob.ok(&["privacy", "--receipts", "off", "--typing", "off"]).await?;
    let silent = letter(&alice, bob.alias(), "Hello?").await?;
    bobs.next_of("message").await?;
    let outcome = bob.run(&["typing", alice.alias()]).await?;
    ensure!(outcome.stderr.contains("turned off"), "{outcome:?}");
    let answer = letter(&bob, alice.alias(), "At nine").await?;
    alices.next_of("message").await?;
    ensure!(states(&alice, &silent, &["--offline"]).await? == ["sent"]);
    ensure!(states(&bob, &answer, &["--offline"]).await? == ["sent"]);
    alices.terminate().await?;
    bobs.terminate().await
}
