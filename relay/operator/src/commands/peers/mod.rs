//! `posthouse-relay peers`: other relays, the operator's rules for them, and the diagnosis of
//! connections.
//!
//! The commands use the control socket of the running relay. If no relay runs, they open its store
//! directly; the relay cannot start until the command ends.

mod show;
mod table;
pub(super) mod when;

use std::process::ExitCode;

use clap::{Args, Subcommand};
use posthouse_spec::Domain;
use reqwest::Method;

use super::access;
use super::options::OutputOptions;
use super::terminal::now;
use crate::api::NewRule;
use crate::control::{ControlClient, ControlError};
use crate::peers::facts::{PardonResult, PeerDetail, PeerSummary, RuleChange};

#[derive(Debug, Subcommand)]
pub(super) enum PeersCommand {
    /// List the other relays with their connection state, queued items and their age, and the last error.
    List {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Show everything that is known about a relay.
    Show {
        #[command(flatten)]
        about: PeerOptions,
    },
    /// Allow a relay, regardless of the configured policy. Takes effect immediately.
    Allow {
        #[command(flatten)]
        about: PeerOptions,
    },
    /// Deny a relay, regardless of the configured policy. Takes effect immediately. Items queued for that relay are kept.
    Deny {
        #[command(flatten)]
        about: PeerOptions,
    },
    /// Remove the rule for a relay, so that the configured policy applies again.
    Forget {
        #[command(flatten)]
        about: PeerOptions,
    },
    /// Trust a relay's current manifest instead of the pinned one. Ask that relay's operator first.
    Repin {
        #[command(flatten)]
        about: PeerOptions,
    },
    /// Clear a relay's rule violations, so that it is no longer slowed or cut off.
    Pardon {
        #[command(flatten)]
        about: PeerOptions,
    },
    /// Find out why a relay cannot be reached, and what to do. The exit code is 1 if anything is
    /// wrong.
    Doctor {
        #[command(flatten)]
        about: PeerOptions,
    },
}

/// Options of commands for one relay.
#[derive(Debug, Args)]
pub(super) struct PeerOptions {
    /// The other relay's domain.
    #[arg(value_name = "DOMAIN", value_parser = Domain::written)]
    other: Domain,
    #[command(flatten)]
    common: OutputOptions,
}

/// Runs the command.
pub(super) async fn run(command: PeersCommand) -> anyhow::Result<ExitCode> {
    match command {
        PeersCommand::List { common } => list(&common).await,
        PeersCommand::Show { about } => show(&about).await,
        PeersCommand::Allow { about } => rule(&about, Some("allow")).await,
        PeersCommand::Deny { about } => rule(&about, Some("deny")).await,
        PeersCommand::Forget { about } => rule(&about, None).await,
        PeersCommand::Repin { about } => repin(&about).await,
        PeersCommand::Pardon { about } => pardon(&about).await,
        PeersCommand::Doctor { about } => doctor(&about).await,
    }
}

impl PeerOptions {
    fn path(&self, rest: &str) -> String {
        format!("/peers/{}{rest}", self.other)
    }
}

async fn list(common: &OutputOptions) -> anyhow::Result<ExitCode> {
    let all: Vec<PeerSummary> = access::get(common, "/peers").await?;
    common.print(&all, |all| table::list(all, now()))
}

async fn show(about: &PeerOptions) -> anyhow::Result<ExitCode> {
    let detail: PeerDetail = access::get(&about.common, &about.path("")).await?;
    about.common.print(&detail, |detail| show::detail(detail, now()))
}

async fn rule(about: &PeerOptions, rule: Option<&str>) -> anyhow::Result<ExitCode> {
    let (common, path) = (&about.common, about.path("/rule"));
    let changed: RuleChange = match rule {
        Some(rule) => access::call(common, Method::PUT, &path, &NewRule { rule: rule.to_owned() }).await?,
        None => access::call(common, Method::DELETE, &path, &()).await?,
    };
    common.print(&changed, show::changed)
}

async fn repin(about: &PeerOptions) -> anyhow::Result<ExitCode> {
    let settings = about.common.settings()?;
    let relay = ControlClient::on(&settings.data).await?;
    let detail: PeerDetail = relay.call(Method::POST, &about.path("/pin"), &()).await?;
    about.common.print(&detail, |detail| {
        format!("pinned the current manifest of {}\n{}", about.other, show::detail(detail, now()))
    })
}

async fn pardon(about: &PeerOptions) -> anyhow::Result<ExitCode> {
    let settings = about.common.settings()?;
    let relay = ControlClient::on(&settings.data).await?;
    let pardoned: PardonResult = relay.call(Method::POST, &about.path("/pardon"), &()).await?;
    about.common.print(&pardoned, show::pardoned)
}

async fn doctor(about: &PeerOptions) -> anyhow::Result<ExitCode> {
    let settings = about.common.settings()?;
    let report = match ControlClient::on(&settings.data).await {
        Ok(relay) => relay.call(Method::POST, &about.path("/doctor"), &()).await?,
        Err(ControlError::NotRunning(_)) => crate::doctor::outside(&settings, &about.other, now()).await,
        Err(error) => return Err(error.into()),
    };
    about.common.show(&report, crate::doctor::Report::to_string)?;
    Ok(if report.healthy { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
