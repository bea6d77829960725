//! Chapter 10 of the demo: Alice's relay is gone for good, and she moves to another one.

use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Room};

use crate::output::Output;

/// The folder of Alice's vault.
pub(crate) const HOME: &str = "alice";
const OLD_RELAY: &str = "a.localhost";
const NEW_RELAY: &str = "c.localhost";
const NEW_ADDRESS: &str = "alice@c.localhost";
const UNDELIVERED: &str = "Alice, your posthouse is dark. Are you there?";
const ARRIVED: &str = "New house, same table. Supper is still at eight.";

/// Plays the chapter. Returns Alice with her new address.
pub(crate) async fn play(
    network: &Network,
    (alice, words): (&CliUser, &str),
    bob: &CliUser,
    table: &Room,
    output: &mut Output,
) -> Result<CliUser> {
    output.title("10. Alice's relay is gone for good");
    let (number, earlier) = (safety_number(bob, alice).await?, table.texts(bob).await?);
    network.relay(OLD_RELAY).kill().await?;
    table.say(bob, UNDELIVERED).await?;
    output.say(&format!(
        "{OLD_RELAY} had her account and the group. It dies, and Bob writes: \"{UNDELIVERED}\""
    ));

    let began = Instant::now();
    let alice = CliUser::with_home(network, NEW_ADDRESS, HOME)?;
    let moved = alice
        .run_with_input(&["account", "move", NEW_ADDRESS, "--relay", alice.relay_url(), "--yes"], words)
        .await?;
    ensure!(moved.code == Some(0), "`account move` failed: {moved:?}");
    output.say(&format!("Alice runs `posthouse account move {NEW_ADDRESS}`, and types her 24 words."));
    table.until(bob, "the new hub", |shown| shown["hub"] == NEW_RELAY).await?;
    output.checked(&format!(
        "{} ms later the group goes on at {NEW_RELAY}; Bob has nothing to do",
        began.elapsed().as_millis()
    ));

    let mut listener = bob.listen().await?;
    listener.next_of("caught-up").await?;
    table.expect(&alice, &[UNDELIVERED]).await?;
    listener.terminate().await?;
    output.checked("Alice reads what Bob wrote while she had no relay");
    table.say(&alice, ARRIVED).await?;
    let all: Vec<&str> = earlier.iter().map(String::as_str).chain([UNDELIVERED, ARRIVED]).collect();
    table.expect_all(bob, &all).await?;
    output.checked(&format!("Bob reads her answer in the same chat: \"{ARRIVED}\""));
    ensure!(safety_number(bob, &alice).await? == number, "the safety number has changed");
    output.checked("their safety number is still the same");
    Ok(alice)
}

/// Returns the safety number that one user sees for another.
pub(crate) async fn safety_number(own: &CliUser, other: &CliUser) -> Result<String> {
    let lines = own.ok(&["verify", other.alias()]).await?;
    Ok(lines[0]["number"].as_str().context("verify shows no number")?.to_owned())
}
