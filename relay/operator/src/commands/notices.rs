//! `posthouse-relay notices` and `posthouse-relay reports`: between the operator and the people of the relay.

use std::fmt::Write as _;
use std::process::ExitCode;

use clap::Subcommand;
use posthouse_relay_services::printable;
use reqwest::Method;

use super::access;
use super::options::OutputOptions;
use super::peers::when::utc;
use crate::api::notices::{NewNotice, NoticeSummary, ReportSummary};

#[derive(Debug, Subcommand)]
pub(super) enum NoticesCommand {
    /// Send a notice to everyone, or to one person. Each device shows it once.
    Send {
        /// The text.
        #[arg(value_name = "TEXT")]
        text: String,
        /// Send the notice only to the account with this name, address or id.
        #[arg(long, value_name = "NAME")]
        to: Option<String>,
        /// Number of days for which the notice is delivered.
        #[arg(long, value_name = "N", default_value_t = 7, value_parser = clap::value_parser!(u32).range(1..=365))]
        days: u32,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// List the active notices.
    List {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Withdraw a notice, so that no one else receives it.
    Withdraw {
        /// The number of the notice.
        #[arg(value_name = "NUMBER")]
        id: u64,
        #[command(flatten)]
        common: OutputOptions,
    },
}

#[derive(Debug, Subcommand)]
pub(super) enum ReportsCommand {
    /// List the open reports.
    List {
        /// Include closed reports.
        #[arg(long)]
        closed: bool,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Show a report with its messages.
    Show {
        /// The number of the report.
        #[arg(value_name = "NUMBER")]
        id: u64,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Close a report.
    Close {
        /// The number of the report.
        #[arg(value_name = "NUMBER")]
        id: u64,
        #[command(flatten)]
        common: OutputOptions,
    },
}

/// Runs `notices`.
pub(super) async fn notices(command: NoticesCommand) -> anyhow::Result<ExitCode> {
    match command {
        NoticesCommand::Send { text, to, days, common } => {
            let new = NewNotice { text, to, days: Some(days) };
            let made: NoticeSummary = access::call(&common, Method::POST, "/notices", &new).await?;
            common.print(&made, |made| {
                let who = made.to.as_deref().unwrap_or("everybody");
                format!(
                    "{who} gets notice {}: connected devices within an hour, and other devices when they \
                     connect",
                    made.id
                )
            })
        }
        NoticesCommand::List { common } => {
            let found: Vec<NoticeSummary> = access::get(&common, "/notices").await?;
            common.print(&found, |found| {
                let line = |notice: &NoticeSummary| {
                    let to = notice.to.as_deref().unwrap_or("everybody");
                    format!(
                        "{:>4}  {}  {to}: {}",
                        notice.id,
                        utc(notice.created),
                        printable::line(&notice.text)
                    )
                };
                match found.as_slice() {
                    [] => "there are no notices".to_owned(),
                    found => found.iter().map(line).collect::<Vec<_>>().join("\n"),
                }
            })
        }
        NoticesCommand::Withdraw { id, common } => {
            access::call::<()>(&common, Method::DELETE, &format!("/notices/{id}"), &()).await?;
            common.print(&(), |()| format!("notice {id} will no longer be delivered"))
        }
    }
}

/// Runs `reports`.
pub(super) async fn reports(command: ReportsCommand) -> anyhow::Result<ExitCode> {
    match command {
        ReportsCommand::List { closed, common } => {
            let path = format!("/reports?closed={closed}");
            let found: Vec<ReportSummary> = access::get(&common, &path).await?;
            common.print(&found, |found| match found.as_slice() {
                [] => "there are no reports".to_owned(),
                found => found.iter().map(head).collect::<Vec<_>>().join("\n"),
            })
        }
        ReportsCommand::Show { id, common } => {
            let path = format!("/reports/{id}");
            let report: ReportSummary = access::get(&common, &path).await?;
            common.print(&report, format_text)
        }
        ReportsCommand::Close { id, common } => {
            access::call::<()>(&common, Method::POST, &format!("/reports/{id}/close"), &()).await?;
            common.print(&(), |()| format!("report {id} is closed"))
        }
    }
}

fn head(report: &ReportSummary) -> String {
    let about = printable::line(report.about.as_deref().unwrap_or(&report.about_account));
    let by = report.by.as_deref().unwrap_or("a deleted account");
    let closed = if report.closed.is_some() { "  (closed)" } else { "" };
    let why = report.why.as_ref().map(|why| format!(": {}", printable::line(why))).unwrap_or_default();
    format!("{:>4}  {}  {by} reports {about}{closed}{why}", report.id, utc(report.created))
}

fn format_text(report: &ReportSummary) -> String {
    let mut text = format!("{}\n  account  {}", head(report), report.about_account);
    for message in &report.messages {
        // Writing to a `String` cannot fail.
        let _ = write!(text, "\n  {}  {}", utc(message.at.0), message.text.replace('\n', "\n    "));
    }
    text.push_str(
        "\nThere is no proof that these messages are genuine, because the relay cannot read messages.",
    );
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_report_is_one_line_whatever_its_author_wrote() {
        let forged = "\n   2  2026-01-01 00:00:00Z  carol@a.example reports dave@a.example";
        let report = ReportSummary {
            id: 1,
            created: 0,
            by: Some("mallory@a.example".into()),
            about: Some(format!("bob@a.example{forged}")),
            about_account: "ab".repeat(32),
            why: Some(format!("spam{forged}")),
            messages: Vec::new(),
            closed: None,
        };
        assert_eq!(head(&report).lines().count(), 1, "{}", head(&report));
        assert_eq!(format_text(&report).lines().count(), 3, "{}", format_text(&report));
    }
}
