//! Calls between two desktop apps in Chromium, each in a network of its own. `app/tests/call-networks.mjs` has the steps and the checks.

use std::time::Duration;

use anyhow::{Context as _, Result};
use posthouse_internet::Script;
use posthouse_tests::tools;

/// Maximum time for a script, without the length of a long call.
const PATIENCE: Duration = Duration::from_secs(900);
/// Default length of the long call, minutes. It outlasts tickets, allocations and nonces.
const MINUTES: u64 = 70;

async fn run(arguments: &[&str], patience: Duration) -> Result<()> {
    let command = [&["call-networks.mjs"], arguments].concat();
    Script { command: &command, patience }.run(|line| println!("{line}")).await?;
    Ok(())
}

macro_rules! networks {
    ($($name:ident: $network:literal;)+) => {$(
        #[tokio::test(flavor = "multi_thread")]
        #[ignore = "slow: `.ci/run --long calls`"]
        async fn $name() -> Result<()> {
            run(&[$network], PATIENCE).await
        }
    )+};
}

networks! {
    both_are_behind_nat_and_the_callee_is_silent_until_accepting: "nat";
    udp_is_blocked: "no-udp";
    only_port_443_is_open: "only-443";
    there_is_only_ipv6: "ipv6";
    the_relay_is_behind_one_forwarded_port: "forwarded-port";
    one_packet_in_twenty_is_lost: "loss";
    an_address_changes: "new-address";
    a_relay_is_killed: "killed-relay";
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs coturn: `.ci/run --long calls`"]
async fn coturn_carries_a_call() -> Result<()> {
    if tools::require("turnserver", "apt-get install coturn")?.is_none() {
        return Ok(());
    }
    run(&["coturn"], PATIENCE).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long calls`"]
async fn a_released_relay_passes_signals_and_a_released_client_shows_one_line() -> Result<()> {
    let released = std::env::var("POSTHOUSE_RELEASED").context("POSTHOUSE_RELEASED is not set")?;
    run(&["released", &released], PATIENCE).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "takes 70 minutes, or POSTHOUSE_CALL_MINUTES: `.ci/run --long calls`"]
async fn a_long_call_keeps_its_first_link() -> Result<()> {
    let minutes = std::env::var("POSTHOUSE_CALL_MINUTES").map_or(Ok(MINUTES), |text| text.parse())?;
    run(&["long", &minutes.to_string()], PATIENCE + Duration::from_secs(60 * minutes)).await
}
