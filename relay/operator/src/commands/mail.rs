//! `posthouse-relay people mail`, and `--mail` of other commands: invitations by mail.

use std::collections::HashMap;
use std::process::ExitCode;

use clap::{ArgGroup, Args};
use posthouse_relay_services::printable;
use reqwest::Method;
use serde::Serialize;

use super::access::{self, with_relay};
use super::listing;
use super::options::OutputOptions;
use super::terminal::print_line;
use crate::api::Statistics;
use crate::api::import::ImportReport;
use crate::api::invitation_mails::{MailRequest, NO_MAIL_SERVER, SentMail};
use crate::api::people::PersonSummary;
use crate::control::{AdminClient, ControlError};

#[derive(Debug, Args)]
#[command(group = ArgGroup::new("whom").required(true).args(["name", "all"]))]
pub(super) struct MailArgs {
    /// The person's address, or the part before the @.
    #[arg(value_name = "NAME")]
    name: Option<String>,
    /// Send the mail to this email address instead of the person's sign-in.
    #[arg(long, value_name = "ADDRESS", conflicts_with = "all")]
    to: Option<String>,
    /// Mail everybody who has no account, and no valid invitation that was mailed. Without --yes, they are only listed.
    #[arg(long)]
    all: bool,
    /// Send the mails that --all lists.
    #[arg(long)]
    yes: bool,
    #[command(flatten)]
    common: OutputOptions,
}

/// What has become of the mails to several people.
#[derive(Default, Serialize)]
struct MailReport {
    sent: Vec<SentMail>,
    failed: Vec<FailedMail>,
    /// The addresses of those who were left out after the mail server had failed.
    not_tried: Vec<String>,
}

#[derive(Serialize)]
struct FailedMail {
    alias: String,
    error: String,
}

/// Runs the command.
pub(super) async fn run(MailArgs { name, to, yes, common, .. }: MailArgs) -> anyhow::Result<ExitCode> {
    if let Some(name) = name {
        let person: PersonSummary = access::get(&common, &access::path("people", &name)).await?;
        let request = MailRequest { to, link: None };
        let sent: SentMail = access::call(&common, Method::POST, &path(&person), &request).await?;
        return common.print(&sent, sent_line);
    }
    ensure_server(&common).await?;
    let people = without_mail(&common).await?;
    if yes {
        return send(&common, people).await;
    }
    common.print(&people, |people| match people.is_empty() {
        true => "no one is waiting for an invitation by mail".to_owned(),
        false => {
            listing::people(people, "") + "\nThis is a preview. To mail each of them a new link, add --yes"
        }
    })
}

/// Fails if the relay has no mail server. Commands call this before they change anything.
pub(super) async fn ensure_server(common: &OutputOptions) -> anyhow::Result<()> {
    anyhow::ensure!(access::get::<Statistics>(common, "/statistics").await?.mail, NO_MAIL_SERVER);
    Ok(())
}

/// Mails the people of an import who have had no mail yet. They get the links of the import, so that its file stays valid.
pub(super) async fn send_imported(common: &OutputOptions, import: &ImportReport) -> anyhow::Result<ExitCode> {
    let mut links: HashMap<&str, Option<String>> = HashMap::new();
    for row in &import.rows {
        // Only one of a person's rows has the link.
        let link = links.entry(&row.alias).or_default();
        *link = link.take().or_else(|| row.link.clone());
    }
    let imported = |person: PersonSummary| {
        let link = links.remove(person.alias.as_str())?;
        Some(PersonSummary { link, ..person })
    };
    let people = without_mail(common).await?.into_iter().filter_map(imported).collect();
    send(common, people).await
}

/// Mails each person their `link`, or a new one. The exit code is a failure unless all mails were sent.
pub(super) async fn send(common: &OutputOptions, people: Vec<PersonSummary>) -> anyhow::Result<ExitCode> {
    let report = with_relay(common, async |relay| send_each(relay, people, !common.json).await).await?;
    common.show(&report, summary)?;
    Ok(if report.failed.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

async fn send_each(
    relay: &AdminClient,
    people: Vec<PersonSummary>,
    tells_progress: bool,
) -> anyhow::Result<MailReport> {
    let (mut report, mut people) = (MailReport::default(), people.into_iter());
    while let Some(person) = people.next() {
        let request = MailRequest { to: None, link: person.link.clone() };
        let line = match relay.call::<SentMail>(Method::POST, &path(&person), &request).await {
            Ok(sent) => {
                let line = sent_line(&sent);
                report.sent.push(sent);
                line
            }
            Err(error) => {
                if !matches!(&error, ControlError::Refused(failure) if failure.concerns_request()) {
                    report.not_tried.extend(people.by_ref().map(|person| person.alias));
                }
                let line = format!("{}: not sent: {error}", person.alias);
                report.failed.push(FailedMail { alias: person.alias, error: error.to_string() });
                line
            }
        };
        if tells_progress {
            print_line(&printable::line(&line))?;
        }
    }
    Ok(report)
}

/// Returns the people who can register, and have no valid invitation that was mailed. A bot reads no mail.
async fn without_mail(common: &OutputOptions) -> anyhow::Result<Vec<PersonSummary>> {
    let mut people: Vec<PersonSummary> = access::get(common, "/people").await?;
    people.retain(|person| {
        person.account.is_none() && !person.bot && person.deactivated.is_none() && person.mailed.is_none()
    });
    Ok(people)
}

fn path(person: &PersonSummary) -> String {
    format!("/people/{}/mail", person.id)
}

fn sent_line(sent: &SentMail) -> String {
    format!("{}: invitation sent to {}", sent.alias, sent.to)
}

fn summary(report: &MailReport) -> String {
    let (sent, failed, left) = (report.sent.len(), report.failed.len(), report.not_tried.len());
    if failed == 0 {
        return format!("mails: {sent} sent");
    }
    format!(
        "mails: {sent} sent, {failed} failed, {left} not tried\nOnce the cause is fixed, `posthouse-relay people \
         mail --all` goes on with those who have no mail yet."
    )
}
