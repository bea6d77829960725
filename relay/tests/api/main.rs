//! Tests of the client API: a real server on free ports with a real store, and a clock that the
//! test controls.
#![cfg(target_os = "linux")]
#![expect(clippy::unwrap_used, clippy::panic, reason = "tests fail by panicking")]

mod abandoned_socket;
mod accounts;
mod administration;
mod alarms;
mod batches;
mod calls;
mod certificates;
mod chains;
mod devices;
mod directory;
mod errors_and_openapi;
mod files;
mod gateway;
mod help_desk;
mod import;
mod limits;
mod login;
mod lookup;
mod mailbox;
mod operator;
mod organisation;
mod pages;
mod people;
mod registration;
mod rooms;
mod scim;
mod sign_in;
mod socket;
mod test_relay;
mod wake;
mod web_apps;

use posthouse_tests::postgres::run_again;

const READS_A_GAUGE: &str = "each_metric_of_another_relay_appears_once";

/// Requests and sockets then take the way through a node, too.
#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn a_store_in_postgresql_passes_the_tests() -> anyhow::Result<()> {
    let use_the_sqlite_file =
        ["a_stopped_relay_answers", "an_unauthorised_signer", "another_chain_of_manifests", "a_locked_store"];
    run_again(&[], &[&use_the_sqlite_file[..], &[READS_A_GAUGE]].concat()).await
}

/// The relays of one process share their metrics, and each owner that stops clears its gauges. So this test runs alone.
#[tokio::test]
async fn a_store_in_postgresql_reports_the_gauges_of_peers() -> anyhow::Result<()> {
    run_again(&[READS_A_GAUGE], &[]).await
}
