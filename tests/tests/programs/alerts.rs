//! The rules in `docs/operator/alerts.yml`, judged by Prometheus's own tool.

use std::fs;

use anyhow::{Result, ensure};
use posthouse_tests::{Network, Programs, tools};
use tokio::process::Command;

#[tokio::test]
async fn each_rule_fires_when_it_should() -> Result<()> {
    let Some(promtool) = tools::require("promtool", "apt-get install prometheus")? else { return Ok(()) };
    let cases = Programs::workspace().join("tests/tests/programs/alerts.yml");
    let judged = Command::new(promtool).args(["test", "rules"]).arg(&cases).output().await?;
    let said = [judged.stdout, judged.stderr].concat();
    ensure!(judged.status.success(), "{}", String::from_utf8_lossy(&said));
    let (cases, rules) = (fs::read_to_string(cases)?, rules()?);
    for (_, name) in rules.lines().filter_map(|line| line.split_once("- alert: ")) {
        ensure!(cases.contains(&format!("\"{name}\"")), "no case lets {name} fire");
    }
    Ok(())
}

fn rules() -> Result<String> {
    Ok(fs::read_to_string(Programs::workspace().join("docs/operator/alerts.yml"))?)
}

/// Prometheus sees no increase in a series that begins with the first event.
#[tokio::test]
async fn a_new_relay_has_each_counter_whose_increase_is_an_alarm() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let (metrics, rules) = (network.relay("a.localhost").admin(&["metrics"]).await?, rules()?);
    let selectors: Vec<_> =
        rules.split("increase(").skip(1).filter_map(|rest| rest.split('[').next()).collect();
    ensure!(selectors.len() > 8, "{selectors:?}");
    for selector in selectors {
        let (name, label) = selector.split_once('{').unwrap_or((selector, ""));
        for value in label.split('"').nth(1).unwrap_or_default().split('|') {
            let is_zero = |line: &str| line.starts_with(name) && line.contains(value) && line.ends_with(" 0");
            ensure!(metrics.lines().any(is_zero), "{selector} does not begin with 0");
        }
    }
    Ok(())
}
