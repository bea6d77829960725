//! `posthouse-relay config`: the settings in force, and changes of them without a restart.

use std::process::ExitCode;

use anyhow::Context as _;
use clap::Subcommand;
use posthouse_relay_config::{Origin, Setting};
use reqwest::Method;

use super::options::OutputOptions;
use crate::api::ConfigChanges;
use crate::control::ControlClient;

#[derive(Debug, Subcommand)]
pub(super) enum ConfigCommand {
    /// Show all current settings and the source of each. Secrets are not shown.
    Show {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Make the running relay reload its configuration and certificate. An invalid configuration changes nothing.
    Reload {
        #[command(flatten)]
        common: OutputOptions,
    },
}

/// Runs the command.
pub(super) async fn run(command: ConfigCommand) -> anyhow::Result<ExitCode> {
    match command {
        ConfigCommand::Show { common } => {
            let loaded = common.loaded()?;
            let running = ControlClient::if_any(&loaded.config.data).await?;
            let shown: Vec<Setting> = match &running {
                Some(relay) => relay.get("/config").await?,
                None => loaded.shown(),
            };
            common.print(&shown, |shown| table(shown, running.is_some()))
        }
        ConfigCommand::Reload { common } => {
            // The relay finds mistakes itself, after it has looked at its certificate.
            let loaded = common.loaded().context("nothing was changed")?;
            let relay = ControlClient::on(&loaded.config.data).await?;
            let changes: ConfigChanges = relay.call(Method::POST, "/config/reload", &()).await?;
            common.show(&changes, format_text)?;
            Ok(if changes.problems.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
        }
    }
}

/// Formats the settings as a table, one line each.
fn table(all: &[Setting], running: bool) -> String {
    let width = all.iter().map(|setting| setting.key.len()).max().unwrap_or_default();
    let line = |setting: &Setting| {
        let origin = match setting.origin {
            Origin::Default => "default",
            Origin::File => "file",
            Origin::Environment => "environment",
            Origin::Option => "option",
        };
        let value = match (&setting.value, setting.hidden) {
            (Some(value), _) => value.to_string(),
            (None, true) => "(hidden)".to_owned(),
            (None, false) => "-".to_owned(),
        };
        format!("{:width$}  {origin:11}  {value}", setting.key)
    };
    let head = format!("{:width$}  {:11}  VALUE", "KEY", "FROM");
    let stopped = "The relay is not running. It would start with these settings.";
    std::iter::once(head)
        .chain(all.iter().map(line))
        .chain((!running).then(|| stopped.to_owned()))
        .collect::<Vec<_>>()
        .join("\n")
}

fn format_text(changes: &ConfigChanges) -> String {
    let ConfigChanges { applied, at_restart, problems } = changes;
    let mut lines = Vec::new();
    if !applied.is_empty() {
        lines.push(format!("applied: {}", applied.join(", ")));
    }
    if !at_restart.is_empty() {
        lines.push(format!("after a restart: {}", at_restart.join(", ")));
    }
    lines.extend(problems.iter().map(|problem| format!("not applied: {problem}")));
    if lines.is_empty() {
        lines.push("nothing has changed".to_owned());
    }
    lines.join("\n")
}
