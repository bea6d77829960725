//! The operator's rules about other relays. They take effect at once, survive restarts, and
//! override the configuration.

use std::os::unix::fs::PermissionsExt as _;

use anyhow::{Result, ensure};
use posthouse_tests::{CliUser, Network, RelayProcess};

use crate::doctor::peers_command;

#[tokio::test]
async fn messages_for_a_denied_relay_wait_until_it_is_allowed() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let relay = network.relay("a.localhost");

    let (_, list) = peers_command(relay, &["list"]).await?;
    ensure!(list[0]["domain"] == "b.localhost" && list[0]["state"]["is"] == "connected", "{list:#}");
    peers_command(relay, &["deny", "b.localhost"]).await?;
    let (_, list) = peers_command(relay, &["list"]).await?;
    ensure!(list[0]["state"]["is"] == "denied" && list[0]["rule"]["rule"] == "deny", "{list:#}");

    alice.send(&bob, "while you are denied").await?;
    let (_, shown) = peers_command(relay, &["show", "b.localhost"]).await?;
    ensure!(shown["permitted"] == false, "{shown:#}");
    let waiting = shown["backlog"].as_array().into_iter().flatten();
    ensure!(waiting.clone().any(|lane| lane["class"] == "messages" && lane["items"] == 1), "{shown:#}");
    ensure!(
        shown["manifest"]["seq"].is_u64() && shown["manifest"]["nodes"][0]["peer_id"].is_string(),
        "{shown:#}"
    );

    // The rule survives the process, and can be read and changed while the relay is stopped.
    relay.terminate().await?;
    let (code, list) = peers_command(relay, &["list"]).await?;
    ensure!(code == Some(0) && list[0]["state"]["is"] == "denied", "{list:#}");
    relay.start().await?;
    counted(relay, &["posthouse_lane_oldest_seconds{", "relay=\"b.localhost\"", "class=\"messages\""])
        .await?;
    let (_, denied) = peers_command(relay, &["deny", "b.localhost"]).await?;
    ensure!(denied["waiting"] == 1, "the output must contain the number of waiting messages: {denied:#}");

    let (_, allowed) = peers_command(relay, &["allow", "b.localhost"]).await?;
    ensure!(allowed["permitted"] == true, "{allowed:#}");
    bob.expect(&["while you are denied"]).await?;
    Ok(())
}

#[tokio::test]
async fn a_rule_is_changed_while_no_relay_runs() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let relay = network.relay("a.localhost");
    relay.terminate().await?;
    let (code, changed) = peers_command(relay, &["deny", "b.localhost"]).await?;
    ensure!(code == Some(0) && changed["permitted"] == false, "{changed:#}");
    relay.start().await?;
    let (_, list) = peers_command(relay, &["list"]).await?;
    ensure!(list[0]["state"]["is"] == "denied", "{list:#}");
    let (_, forgotten) = peers_command(relay, &["forget", "b.localhost"]).await?;
    ensure!(forgotten["permitted"] == true && forgotten["rule"].is_null(), "{forgotten:#}");
    Ok(())
}

#[tokio::test]
async fn a_rule_goes_before_the_configuration() -> Result<()> {
    let mut network = Network::with_two_relays().await?;
    network.add("c.localhost").await?;
    let relay = network.relay("c.localhost");
    relay.set_variable("POSTHOUSE_PEERS_POLICY", "allow");
    relay.start().await?;
    let checked = relay.admin(&["check"]).await?;
    ensure!(checked.contains("only with the listed domains"), "{checked}");
    let (code, report) = peers_command(relay, &["doctor", "b.localhost"]).await?;
    ensure!(code == Some(1) && report["first"]["name"] == "policy", "{report:#}");
    peers_command(relay, &["allow", "b.localhost"]).await?;
    crate::doctor::expect_healthy(relay, "b.localhost").await?;
    Ok(())
}

/// Maximum number of requests to a relay while the test waits for a change.
const ASKED: usize = 5_000;

/// Waits until a line of the metrics contains all `parts`.
async fn counted(relay: &RelayProcess, parts: &[&str]) -> Result<()> {
    for _ in 0..ASKED {
        let text = reqwest::get(format!("{}/metrics", relay.direct_url())).await?.text().await?;
        if text.lines().any(|line| parts.iter().all(|part| line.contains(part))) {
            return Ok(());
        }
    }
    anyhow::bail!("the metrics have no {parts:?}")
}

/// Sends SIGHUP, and waits until the relay logs `words` again.
async fn hang_up(relay: &RelayProcess, words: &str) -> Result<()> {
    let times = || anyhow::Ok(std::fs::read_to_string(relay.log())?.matches(words).count());
    let before = times()?;
    let killed =
        tokio::process::Command::new("kill").args(["-HUP", &relay.pid().to_string()]).status().await?;
    ensure!(killed.success(), "sending SIGHUP failed");
    for _ in 0..ASKED {
        reqwest::get(format!("{}/readyz", relay.direct_url())).await?;
        if times()? > before {
            return Ok(());
        }
    }
    anyhow::bail!("the relay did not log `{words}` again")
}

#[tokio::test]
async fn a_configuration_is_read_again_on_sighup_and_a_bad_one_changes_nothing() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let relay = network.relay("a.localhost");
    crate::doctor::expect_healthy(relay, "b.localhost").await?;
    let text = std::fs::read_to_string(relay.config())?;
    let with = |policy: &str| {
        text.replace("[peers]", &format!("[peers]\npolicy = \"{policy}\"\ndomains = [\"b.localhost\"]"))
    };

    std::fs::write(relay.config(), with("deny"))?;
    hang_up(relay, "the configuration was read again").await?;
    let (_, shown) = peers_command(relay, &["show", "b.localhost"]).await?;
    ensure!(shown["state"]["is"] == "denied" && shown["policy"] == "deny", "{shown:#}");

    std::fs::write(relay.config(), with("nonsense"))?;
    hang_up(relay, "the configuration is rejected").await?;
    // The commands read the file as well.
    std::fs::write(relay.config(), with("deny"))?;
    let (_, shown) = peers_command(relay, &["show", "b.localhost"]).await?;
    ensure!(shown["state"]["is"] == "denied", "{shown:#}");

    std::fs::write(relay.config(), with("allow"))?;
    hang_up(relay, "the configuration was read again").await?;
    crate::doctor::expect_healthy(relay, "b.localhost").await?;
    Ok(())
}

#[tokio::test]
async fn commands_say_what_is_wrong_with_themselves() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let relay = network.relay("a.localhost");
    let mode = std::fs::metadata(relay.data().join("control.sock"))?.permissions().mode();
    ensure!(mode & 0o777 == 0o600, "{mode:o}");
    for (args, words) in [
        (&["peers", "deny", "a.localhost"][..], "is this relay itself"),
        (&["peers", "show", "nobody.example"], "nothing is known about nobody.example"),
        (&["peers", "allow", "Not A Domain"], "domain"),
    ] {
        let output = relay.admin_output(args).await?;
        let error = String::from_utf8_lossy(&output.stderr);
        ensure!(!output.status.success() && error.contains(words), "{args:?}: {error}");
    }
    relay.terminate().await?;
    let output = relay.admin_output(&["peers", "repin", "b.localhost"]).await?;
    let error = String::from_utf8_lossy(&output.stderr);
    ensure!(error.contains("no relay is running on") && error.contains("posthouse-relay serve"), "{error}");
    Ok(())
}
