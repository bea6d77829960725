//! Sending files: to a broadcast list, beside other commands, and with a used-up quota.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use posthouse_spec::blob::BlobShape;
use posthouse_tests::{CliUser, Outcome, Proxy};
use serde_json::Value;
use tokio::time::timeout;

use super::{friends, random_file, received, save_and_compare, text};

/// One byte less than the proxy reads at once. Short requests pass, and the content of a chunk does not.
const SHORT_REQUESTS: usize = 16 * 1024 - 1;
/// Interval at which the proxy's allowance is renewed.
const RENEW_AFTER: Duration = Duration::from_millis(50);

/// Returns the `sent` line for one person.
fn sent_to<'a>(outcome: &'a Outcome, to: &CliUser) -> Result<&'a Value> {
    let line = outcome.of_type("sent").into_iter().find(|line| line["to"] == to.alias());
    line.with_context(|| format!("nothing was sent to {}: {outcome:?}", to.alias()))
}

/// Runs a command while the proxy holds back the chunks of files.
async fn run_without_uploads(user: &CliUser, proxy: &Proxy, args: &[&str]) -> Result<Outcome> {
    let mut running = Box::pin(user.run(args));
    loop {
        proxy.pass_only(Some(SHORT_REQUESTS));
        if let Ok(outcome) = timeout(RENEW_AFTER, &mut running).await {
            return outcome;
        }
    }
}

#[tokio::test]
async fn a_file_for_a_list_is_uploaded_once_and_fails_only_for_blocked_people() -> Result<()> {
    const SIZE: usize = 70_000;
    let (network, alice, bob) = friends().await?;
    let carol = CliUser::register(&network, "carol@a.localhost").await?;
    let dave = CliUser::register(&network, "dave@a.localhost").await?;
    for friend in [&carol, &dave] {
        alice.befriend(friend).await?;
    }
    alice.ok(&["list", "create", "Neighbours", bob.alias(), carol.alias(), dave.alias()]).await?;
    alice.ok(&["block", carol.alias()]).await?;
    let send_to_list = async |args: &[&str], name: &str| -> Result<()> {
        let outcome = alice.run(&[&["--timeout", "60"][..], args].concat()).await?;
        let blocked = sent_to(&outcome, &carol)?;
        ensure!(blocked["state"] == "failed" && blocked["code"] == "blocked", "{outcome:?}");
        ensure!(outcome.error_code() == Some("blocked"), "{outcome:?}");
        for friend in [&bob, &dave] {
            ensure!(sent_to(&outcome, friend)?["state"] == "accepted", "{outcome:?}");
            let local = received(friend, &alice, name).await?;
            save_and_compare(friend, local, &network.folder().join(name)).await?;
        }
        Ok(())
    };

    let code = random_file(&network, "code.bin", SIZE)?;
    send_to_list(&["send", "Neighbours", "--once", "--file", text(&code)], "code.bin").await?;
    let once = BlobShape::of_file(SIZE as u64).context("no file has this size")?.sealed_total();
    let relay = network.relay("a.localhost");
    let uploaded = relay.metric("posthouse_media_traffic_bytes_total", "uploaded").await? as u64;
    ensure!(uploaded == once, "{uploaded} bytes were uploaded for a file of {once}");

    let plan = random_file(&network, "plan.bin", SIZE)?;
    bob.ok(&["--timeout", "60", "send", alice.alias(), "--file", text(&plan)]).await?;
    let local = received(&alice, &bob, "plan.bin").await?.to_string();
    send_to_list(&["forward", &local, "Neighbours"], "plan.bin").await?;

    alice.ok(&["list", "create", "Empty"]).await?;
    for args in [&["send", "Empty", "--file", text(&plan)][..], &["forward", &local, "Empty"][..]] {
        let refused = alice.run(args).await?;
        ensure!(refused.error_code() == Some("empty-list"), "{refused:?}");
    }
    Ok(())
}

#[tokio::test]
async fn a_pending_upload_holds_up_no_other_command_and_retry_finishes_it() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let film = random_file(&network, "film.bin", 2_500_000)?;
    let proxy = network.relay("a.localhost").client_proxy();
    proxy.cut();
    let waiting = alice.run(&["send", bob.alias(), "--file", text(&film)]).await?;
    let queued = sent_to(&waiting, &bob)?;
    ensure!(queued["state"] == "queued", "{waiting:?}");
    let local = queued["local"].to_string();
    proxy.restore();

    // A command that waited for the upload would reach the harness's limit before its own timeout.
    for args in [["send", bob.alias(), "the film follows"], ["history", bob.alias(), "--limit=1"]] {
        let args = [&["--timeout", "600"][..], &args[..]].concat();
        let outcome = run_without_uploads(&alice, proxy, &args).await?;
        let said = format!("{outcome:?}");
        ensure!(outcome.code == Some(0) && said.contains(&format!("`posthouse retry {local}`")), "{said}");
    }
    bob.expect_from(&alice, &["the film follows"]).await?;

    proxy.pass_only(None);
    let finished = alice.run(&["--timeout", "60", "retry", &local]).await?;
    let sent = sent_to(&finished, &bob)?;
    ensure!(sent["state"] == "accepted" && sent["local"] == queued["local"], "{finished:?}");
    save_and_compare(&bob, received(&bob, &alice, "film.bin").await?, &film).await
}

#[tokio::test]
async fn a_file_over_the_quota_fails_and_is_sent_by_retry_when_there_is_space() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let relay = network.relay("a.localhost");
    relay.admin(&["accounts", "quota", "alice", "1MB"]).await?;
    let first = random_file(&network, "first.bin", 700_000)?;
    let second = random_file(&network, "second.bin", 700_000)?;
    alice.ok(&["--timeout", "60", "send", bob.alias(), "--file", text(&first)]).await?;
    let refused = alice.run(&["--timeout", "60", "send", bob.alias(), "--file", text(&second)]).await?;
    let failed = sent_to(&refused, &bob)?;
    ensure!(failed["state"] == "failed" && refused.error_code() == Some("quota-exceeded"), "{refused:?}");
    let local = failed["local"].to_string();
    ensure!(format!("{refused:?}").contains(&format!("`posthouse retry {local}`")), "{refused:?}");

    relay.admin(&["accounts", "quota", "alice", "1GB"]).await?;
    let again = alice.run(&["--timeout", "60", "retry", &local]).await?;
    ensure!(sent_to(&again, &bob)?["state"] == "accepted", "{again:?}");
    save_and_compare(&bob, received(&bob, &alice, "second.bin").await?, &second).await
}
