//! `posthouse-relay tokens`: tokens for administration over the network.

use std::io::Write as _;
use std::process::ExitCode;

use clap::Subcommand;
use reqwest::Method;

use super::access;
use super::access::path;
use super::options::OutputOptions;
use super::peers::when::utc;
use crate::api::tokens::{NewToken, NewTokenRequest, Scope, TokenSummary};

#[derive(Debug, Subcommand)]
pub(super) enum TokensCommand {
    /// Create and print a token for the admin page and API at `admin.listen`.
    Create {
        /// A name for the audit log (`log`) that says who or what uses the token.
        #[arg(value_name = "NAME")]
        name: String,
        /// What the token permits.
        #[arg(long, value_enum, default_value_t = Scope::Read)]
        scope: Scope,
        /// Number of days until the token expires. If omitted, the token is valid until it is withdrawn.
        #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=3650))]
        expires_days: Option<u32>,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// List the tokens.
    List {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Withdraw a token.
    Withdraw {
        /// The name of the token.
        #[arg(value_name = "NAME")]
        name: String,
        #[command(flatten)]
        common: OutputOptions,
    },
}

/// Runs the command.
pub(super) async fn run(command: TokensCommand) -> anyhow::Result<ExitCode> {
    match command {
        TokensCommand::Create { name, scope, expires_days, common } => {
            let request = NewTokenRequest { name, scope, expires_days };
            let made: NewToken = access::call(&common, Method::POST, "/tokens", &request).await?;
            if let Some(warning) = &made.warning {
                // The token is shown only once, so a closed standard error must not end the command.
                drop(writeln!(std::io::stderr(), "warning: {warning}"));
            }
            common.print(&made, |made| made.token.clone())
        }
        TokensCommand::List { common } => {
            let found: Vec<TokenSummary> = access::get(&common, "/tokens").await?;
            common.print(&found, |found| table(found))
        }
        TokensCommand::Withdraw { name, common } => {
            let path = path("tokens", &name);
            access::call::<()>(&common, Method::DELETE, &path, &()).await?;
            common.print(&(), |()| format!("the token {name} is no longer valid"))
        }
    }
}

fn table(all: &[TokenSummary]) -> String {
    if all.is_empty() {
        return "there are no tokens; `posthouse-relay tokens create NAME` creates one".to_owned();
    }
    let width = all.iter().map(|token| token.name.chars().count()).max().unwrap_or_default();
    let line = |token: &TokenSummary| {
        let scope = token.scope.as_str();
        let expires = token.expires.map_or_else(|| "never".to_owned(), utc);
        format!("{:width$}  {scope:5}  {}  {expires}", token.name, utc(token.created))
    };
    let head = format!("{:width$}  {:5}  {:20}  EXPIRES", "NAME", "SCOPE", "MADE");
    std::iter::once(head).chain(all.iter().map(line)).collect::<Vec<_>>().join("\n")
}
