//! The operator's daily work, with the programs as people use them: invitations, notices, reports, suspensions, files, settings.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network};
use serde_json::Value;

use super::files::{friends, random_file, received};

async fn admin(network: &Network, words: &[&str]) -> Result<Value> {
    let relay = network.relay("a.localhost");
    Ok(serde_json::from_str(&relay.admin(&[words, &["--json"]].concat()).await?)?)
}

#[tokio::test]
async fn a_person_registers_with_the_link_of_an_invitation_and_their_name() -> Result<()> {
    let mut network = Network::new()?;
    let relay = network.add("a.localhost").await?;
    relay.set_variable("POSTHOUSE_REGISTRATION", "invite");
    relay.start().await?;
    let early = relay.admin(&["invite"]).await?;
    let link = relay.admin(&["invite", "--link", "--note", "Carol"]).await?;
    let carol = CliUser::new(&network, "carol@a.localhost")?;
    let cut = carol.run(&["register", "carol", "--invite", &link.trim()[..link.len() - 35]]).await?;
    ensure!(cut.error_code() == Some("bad-invitation"), "{cut:?}");
    carol.ok(&["register", "carol", "--invite", link.trim()]).await?;
    ensure!(carol.ok(&["whoami"]).await?[0]["alias"] == "carol@a.localhost");
    let dave = CliUser::new(&network, "dave@a.localhost")?;
    let used = dave.run(&["register", "dave", "--invite", link.trim()]).await?;
    ensure!(used.error_code() == Some("invalid-invite"), "{used:?}");
    dave.ok(&["register", dave.alias(), "--relay", dave.relay_url(), "--invite", early.trim()]).await?;
    let qr = network.relay("a.localhost").admin(&["invite", "--qr"]).await?;
    ensure!(qr.contains('█') && qr.contains("/join#a.localhost/"), "{qr}");
    Ok(())
}

#[tokio::test]
async fn the_operator_and_the_people_hear_from_each_other() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let (alice, mallory) = (
        CliUser::register(&network, "alice@a.localhost").await?,
        CliUser::register(&network, "mallory@a.localhost").await?,
    );
    admin(&network, &["notices", "send", "The relay rests tonight at ten."]).await?;
    let told = async || {
        anyhow::Ok(
            alice.run(&["inbox"]).await?.stderr.matches("notice from a.localhost: The relay rests").count(),
        )
    };
    ensure!(told().await? == 1, "the notice does not arrive");
    ensure!(told().await? == 0, "the notice arrives twice");

    mallory.ok(&["send", alice.alias(), "Fake roses, very cheap"]).await?;
    alice.await_request(&mallory).await?;
    alice.ok(&["accept", mallory.alias()]).await?;
    alice.expect_from(&mallory, &["Fake roses, very cheap"]).await?;
    alice.ok(&["report", mallory.alias(), "--why", "sells fake roses", "--send"]).await?;
    let reports = admin(&network, &["reports", "list"]).await?;
    let report = &reports[0];
    ensure!(report["by"] == "alice@a.localhost" && report["about"] == "mallory@a.localhost", "{reports}");
    ensure!(report["messages"][0]["text"] == "Fake roses, very cheap", "{reports}");
    let number = report["id"].to_string();
    admin(&network, &["reports", "close", &number]).await?;
    ensure!(admin(&network, &["reports", "list"]).await? == Value::Array(Vec::new()));

    admin(&network, &["users", "suspend", "mallory", "--reason", "Roses must be real."]).await?;
    let refused = mallory.run(&["send", alice.alias(), "More roses"]).await?;
    ensure!(format!("{refused:?}").contains("Roses must be real."), "{refused:?}");
    admin(&network, &["users", "restore", "mallory"]).await?;
    mallory.ok(&["inbox"]).await?;
    alice.expect_from(&mallory, &["Fake roses, very cheap", "More roses"]).await?;
    let status = admin(&network, &["status"]).await?;
    ensure!(status["accounts"] == 2 && status["running"] == true, "{status}");
    // How full the disk is depends on the machine.
    let alarms = status["alarms"].as_array().context("no list of alarms")?;
    let is_expected = |alarm: &str| alarm.contains("of the disk is free") || alarm.contains("no backup");
    ensure!(alarms.iter().all(|alarm| is_expected(&alarm.to_string())), "{status}");
    let log = admin(&network, &["log"]).await.context("the log")?;
    ensure!(log[0]["request"].as_str().is_some_and(|request| request.ends_with("/suspension")), "{log}");
    Ok(())
}

#[tokio::test]
async fn a_file_in_a_report_can_be_refused_and_everybody_is_told_why() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let (a, b) = (network.relay("a.localhost"), network.relay("b.localhost"));
    let film = random_file(&network, "film.bin", 3_000_000)?;
    let send = ["send", bob.alias(), "--file", film.to_str().context("a plain name")?];
    alice.ok(&send).await?;
    let local = received(&bob, &alice, "film.bin").await?;
    bob.ok(&["report", alice.alias(), "--send"]).await?;
    let reports: Value = serde_json::from_str(&b.admin(&["reports", "list", "--json"]).await?)?;
    let report = b.admin(&["reports", "show", &reports[0]["id"].to_string()]).await?;
    let address =
        report.split(['[', ' ', ']']).find(|word| word.starts_with("posthouse-blob://a.localhost/"));
    let address = address.with_context(|| report.clone())?;

    let unconfirmed = a.admin_output(&["media", "refuse", address]).await?;
    let said = String::from_utf8_lossy(&unconfirmed.stderr).into_owned();
    ensure!(
        !unconfirmed.status.success() && said.contains("--yes") && said.contains("kept by 1 account"),
        "{said}"
    );
    a.admin(&["media", "refuse", address, "--yes", "--note", "case 4711"]).await?;
    ensure!(a.admin(&["media", "refused"]).await?.contains("case 4711"));
    ensure!(a.admin(&["media", "list"]).await?.contains("no account has files"));
    let failed = bob.run(&["save", &local.to_string()]).await?;
    ensure!(failed.error_code() == Some("policy"), "{failed:?}");
    ensure!(
        format!("{failed:?}").contains("the administrator of a.localhost has refused this file"),
        "{failed:?}"
    );
    let again = alice.run(&send).await?;
    ensure!(
        format!("{again:?}").contains("the administrator of a.localhost has refused this file"),
        "{again:?}"
    );
    Ok(())
}

#[tokio::test]
async fn the_operator_sees_the_settings_in_force_and_reloads_them() -> Result<()> {
    let mut network = Network::new()?;
    let relay = network.add("a.localhost").await?;
    relay.set_variable("POSTHOUSE_HTTP_METRICS_TOKEN", "let me see");
    relay.start().await?;
    let shown = async || -> Result<Vec<String>> {
        let text = relay.admin(&["config", "show"]).await?;
        ensure!(!text.contains("let me see"), "{text}");
        Ok(text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")).collect())
    };
    let is_shown = async |line: &str| anyhow::Ok(shown().await?.iter().any(|shown| shown == line));
    ensure!(is_shown("domain file \"a.localhost\"").await?, "{:?}", shown().await?);
    ensure!(is_shown("http.metrics_token environment (hidden)").await?, "{:?}", shown().await?);
    ensure!(is_shown("log.level default \"info\"").await?, "{:?}", shown().await?);

    let text = std::fs::read_to_string(relay.config())?;
    let write = |more: &str| std::fs::write(relay.config(), format!("{text}\n{more}"));
    write("[log]\nlevel = \"warn\"\n[media]\ncache_days = 3\n")?;
    let changes: Value = serde_json::from_str(&relay.admin(&["config", "reload", "--json"]).await?)?;
    ensure!(changes["applied"] == serde_json::json!(["log.level"]), "{changes}");
    ensure!(changes["at_restart"] == serde_json::json!(["media.cache_days"]), "{changes}");
    ensure!(is_shown("log.level file \"warn\"").await? && is_shown("media.cache_days default 7").await?);

    write("[log]\nlevel = \"loud\"\n")?;
    let refused = relay.admin_output(&["config", "reload"]).await?;
    let said = String::from_utf8_lossy(&refused.stderr).into_owned();
    ensure!(
        !refused.status.success() && said.contains("keeps its settings") && said.contains("log.level"),
        "{said}"
    );
    write("")?;
    ensure!(is_shown("log.level file \"warn\"").await?, "{:?}", shown().await?);
    relay.terminate().await?;
    ensure!(shown().await?.last().is_some_and(|line| line.contains("is not running")));
    Ok(())
}
