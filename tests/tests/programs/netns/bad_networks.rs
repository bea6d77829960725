//! Partitions, latency and loss between two public relays.

use std::time::Duration;

use anyhow::{Result, ensure};
use posthouse_internet::{Internet, SiteRelay, WireQuality};
use posthouse_tests::CliUser;

/// Number of messages in each direction.
const MESSAGES: usize = 50;

async fn start_relay(internet: &mut Internet, domain: &str) -> Result<SiteRelay> {
    let site = internet.public_site()?;
    let mut relay = SiteRelay::create(internet, site, domain, "")?;
    relay.start().await?;
    Ok(relay)
}

fn numbered(who: &str) -> Vec<String> {
    (1..=MESSAGES).map(|n| format!("{who} {n}")).collect()
}

/// Sends texts, each of which the sender's relay must accept.
async fn send_all(from: &CliUser, to: &CliUser, texts: &[String]) -> Result<()> {
    let sent = from.run_with_input(&["send", to.alias(), "-", "--lines"], &texts.join("\n")).await?;
    let accepted = sent.of_type("sent").iter().filter(|line| line["state"] == "accepted").count();
    ensure!(accepted == texts.len(), "{accepted} of {} were accepted: {}", texts.len(), sent.stderr);
    Ok(())
}

/// Waits for all texts, and checks that each arrived once and in order.
async fn all_arrive(to: &CliUser, from: &CliUser, who: &str, texts: &[String]) -> Result<()> {
    let expected: Vec<&str> = texts.iter().map(String::as_str).collect();
    to.expect_from(from, &expected).await?;
    let mut history = to.history(from, "in").await?;
    history.retain(|text| text.starts_with(who));
    ensure!(history == texts, "wrong order, or lost or repeated texts: {history:?}");
    Ok(())
}

async fn both_ways(alice: &CliUser, bob: &CliUser) -> Result<()> {
    let (there, back) = (numbered("there"), numbered("back"));
    send_all(alice, bob, &there).await?;
    send_all(bob, alice, &back).await?;
    all_arrive(bob, alice, "there", &there).await?;
    all_arrive(alice, bob, "back", &back).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn queued_messages_cross_when_a_partition_heals() -> Result<()> {
    let Some(mut internet) = Internet::open()? else { return Ok(()) };
    let a = start_relay(&mut internet, "a.example").await?;
    let b = start_relay(&mut internet, "b.example").await?;
    let alice = a.register("alice").await?;
    let bob = b.register("bob").await?;
    alice.befriend(&bob).await?;

    a.site().wire().cut();
    let (there, back) = (numbered("there"), numbered("back"));
    send_all(&alice, &bob, &there).await?;
    send_all(&bob, &alice, &back).await?;
    // Both relays have noticed the partition.
    a.until_disconnected(b.domain()).await?;
    b.until_disconnected(a.domain()).await?;
    a.site().wire().restore();
    all_arrive(&bob, &alice, "there", &there).await?;
    all_arrive(&alice, &bob, "back", &back).await
}

async fn with_quality(quality: WireQuality) -> Result<()> {
    let Some(mut internet) = Internet::open()? else { return Ok(()) };
    let a = start_relay(&mut internet, "a.example").await?;
    let b = start_relay(&mut internet, "b.example").await?;
    a.site().wire().set(quality);
    let alice = a.register("alice").await?;
    let bob = b.register("bob").await?;
    // Starting the conversation creates a room over this wire: key package claims, a Welcome,
    // commits.
    alice.befriend(&bob).await?;
    both_ways(&alice, &bob).await
}

#[tokio::test(flavor = "multi_thread")]
async fn a_long_way_is_no_obstacle() -> Result<()> {
    with_quality(WireQuality { delay: Duration::from_millis(300), ..WireQuality::default() }).await
}

#[tokio::test(flavor = "multi_thread")]
async fn lost_packets_are_sent_again() -> Result<()> {
    with_quality(WireQuality { delay: Duration::from_millis(10), loss: 0.05, ..WireQuality::default() }).await
}
