//! Chapter 7 of the demo: a third relay, a third user, and a group of all three.

use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Room};

use crate::output::Output;

/// The group's name and its messages. No relay may store any of them in plain text.
pub(crate) const SECRETS: [&str; 5] = [NAME, INVITATION, REPLY, SLEEPING, AFTERWARDS];

const NAME: &str = "The coachmen's table";
const INVITATION: &str = "Supper is at eight, and the horses are fed before.";
const REPLY: &str = "I bring the cider from the valley.";
const SLEEPING: &str = "Carol's relay is asleep; this waits for her at ours.";
const AFTERWARDS: &str = "The two of us keep the table warm.";

/// Plays the chapter. Returns the group.
pub(crate) async fn play(
    network: &mut Network,
    alice: &CliUser,
    bob: &CliUser,
    output: &mut Output,
) -> Result<Room> {
    output.title("7. A group across three relays");
    network.start("c.localhost").await?;
    let carol = CliUser::register(network, "carol@c.localhost").await?;
    alice.befriend(&carol).await?;
    output.say("A third relay starts, c.localhost. Carol registers there, and she and Alice start to chat.");

    let began = Instant::now();
    let table = Room::create(alice, NAME, &[], &[bob, &carol]).await?;
    for other in [bob, &carol] {
        table.await_member(other, other.alias()).await?;
    }
    output.say(&format!(
        "Alice creates the group \"{NAME}\" with Bob and Carol; after {} ms both are members.",
        began.elapsed().as_millis()
    ));
    table.say(alice, INVITATION).await?;
    for reader in [bob, &carol] {
        table.expect(reader, &[INVITATION]).await?;
    }
    table.say(&carol, REPLY).await?;
    for reader in [alice, bob] {
        table.expect(reader, &[INVITATION, REPLY]).await?;
    }
    output.checked("all three read what the others write, each at a relay of their own");
    bob.ok(&["react", &table.number(bob, REPLY).await?, "\u{1f34e}"]).await?;
    table.until_line(&carol, "Bob's reaction", |line| line["reactions"][0]["alias"] == bob.alias()).await?;
    output.checked("Bob likes the cider, and Carol sees it");

    network.relay("c.localhost").terminate().await?;
    table.say(bob, SLEEPING).await?;
    table.expect(alice, &[SLEEPING]).await?;
    network.relay("c.localhost").start().await?;
    table.expect_all(&carol, &[INVITATION, REPLY, SLEEPING]).await?;
    output.checked("c.localhost was down meanwhile: Carol receives every message, in order");

    let removed = alice.ok(&["--timeout", "60", "room", "remove", NAME, carol.alias()]).await?;
    ensure!(removed.iter().any(|line| line["state"] == "done"), "removing Carol printed {removed:?}");
    table.await_state(&carol, "removed").await?;
    table.say(bob, AFTERWARDS).await?;
    table.expect(alice, &[AFTERWARDS]).await?;
    carol.ok(&["inbox"]).await?;
    let heard = table.texts(&carol).await?;
    let last = heard.last().context("Carol's history is empty")?;
    ensure!(last == SLEEPING, "Carol received a message after she was removed: {heard:?}");
    output.checked("Alice removes Carol, who is told so and receives no later message");
    Ok(table)
}
