//! Commands about people: `whoami`, `audit`, `directory`, `requests`, `accept`, `block`, `reject`, `report`, `verify`, `presence`.

use clap::Subcommand;
use posthouse_client::{ClientError, DirectoryKind, PeerRef, address};
use posthouse_spec::contact_link::ContactLink;
use posthouse_spec::{Alias, Domain};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::audit;
use super::values::message_number;
use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::{ContactLine, ContactState, Line};
use crate::session::vault_session::{RequestOptions, VaultSession};

/// A command about people.
#[derive(Debug, Clone, PartialEq, Eq, Subcommand, Serialize, Deserialize, ToSchema)]
#[serde(tag = "command", rename_all = "kebab-case")]
pub enum PersonCommand {
    /// Shows the alias, account and device of this profile.
    #[command(
        after_help = "Examples:\n  posthouse whoami\n  posthouse whoami --link\n  posthouse --profile work --json whoami"
    )]
    #[schema(title = "identity")]
    Whoami {
        /// Shows your contact link. Whoever uses it in place of your alias cannot be led to another account.
        #[arg(long)]
        #[serde(skip)]
        link: bool,
    },
    /// Returns your contact link. Whoever uses it in place of your alias cannot be led to another account.
    #[command(skip)]
    #[schema(title = "contact-link")]
    ContactLink,
    /// Shows which relays learn what about you, and open warnings. It reads only the vault.
    #[command(after_help = "Examples:\n  posthouse audit\n  posthouse audit Garden")]
    #[schema(title = "audit")]
    Audit {
        /// One conversation: a person, or a room (name, id, or the beginning of the id) [default: all].
        #[arg(value_name = "ALIAS|ROOM")]
        with: Option<String>,
    },
    /// Finds colleagues, teams or listed groups in the directory of your organisation.
    #[command(
        after_help = "Examples:\n  posthouse directory anna\n  posthouse directory --teams\n  posthouse directory --groups choir\n  posthouse directory --at b.example miller\n\n\
The relay sees what you search for."
    )]
    #[schema(title = "directory")]
    Directory {
        /// Each must begin a word of the name [default: all entries].
        #[serde(default)]
        words: Vec<String>,
        /// Finds teams.
        #[arg(long)]
        #[serde(default)]
        teams: bool,
        /// Finds groups that you can join.
        #[arg(long, conflicts_with = "teams")]
        #[serde(default)]
        groups: bool,
        /// The domain of a partner, whose directory is searched.
        #[arg(long, value_name = "DOMAIN")]
        #[schema(value_type = Option<String>)]
        at: Option<Domain>,
        /// Continues at the position that the previous page has named.
        #[arg(long, value_name = "POS", allow_hyphen_values = true)]
        after: Option<String>,
    },
    /// Lists who asks to talk. What they wrote is shown after you accept them.
    #[command(after_help = "Examples:\n  posthouse requests")]
    #[schema(title = "requests: [request]")]
    Requests {
        /// Shows what the vault holds without asking the relay first.
        #[arg(long)]
        #[serde(default)]
        offline: bool,
    },
    /// Accepts somebody who asks to talk.
    #[command(after_help = "Examples:\n  posthouse accept bob@b.example")]
    #[schema(title = "contact")]
    Accept {
        /// The person.
        #[arg(value_parser = address)]
        alias: Alias,
    },
    /// Blocks somebody. They do not see that.
    #[command(after_help = "Examples:\n  posthouse block mallory@m.example")]
    #[schema(title = "contact")]
    Block {
        /// The person.
        #[arg(value_parser = address)]
        alias: Alias,
    },
    /// Rejects the requests of one person, or all.
    #[command(
        after_help = "Examples:\n  posthouse reject mallory@m.example\n  posthouse reject --all\n\nThey are not told, and may ask again; `block` prevents that."
    )]
    #[schema(title = "rejected: [contact]")]
    Reject {
        /// The person.
        #[arg(required_unless_present = "all", conflicts_with = "all", value_parser = address)]
        alias: Option<Alias>,
        /// Rejects everybody who asks to talk.
        #[arg(long)]
        #[serde(default)]
        all: bool,
    },
    /// Writes a report about somebody, and sends it to the operator of your relay with --send.
    #[command(
        after_help = "Examples:\n  posthouse report mallory@m.example --why 'sells fake roses' > report.txt\n  \
posthouse report mallory@m.example --message 120 --message 121 --send\n\n\
A relay cannot read messages, so the report shows some to its operator. Without --send nothing is sent: you can give it to the operator of their relay, too. It shows the messages that you choose, \
or the last 10 that they wrote to you alone, and nothing in it proves who wrote them."
    )]
    #[schema(title = "report")]
    Report {
        /// The person.
        #[arg(value_parser = address)]
        alias: Alias,
        /// The reason.
        #[arg(long, value_name = "TEXT", allow_hyphen_values = true)]
        why: Option<String>,
        /// Messages of theirs to show, by number; the option may be repeated [default: the last 10].
        #[arg(long = "message", value_name = "MESSAGE", value_parser = message_number)]
        #[serde(default)]
        messages: Vec<u64>,
        /// Sends the report to the operator of your relay.
        #[arg(long)]
        #[serde(default)]
        send: bool,
    },
    /// Shows the safety number to compare with somebody.
    #[command(
        after_help = "Examples:\n  posthouse verify bob@b.example\n  posthouse verify bob@b.example --same"
    )]
    #[schema(title = "safety-number")]
    Verify {
        /// The person.
        #[arg(value_parser = address)]
        alias: Alias,
        /// Records that you have compared the number with theirs, and that the two are the same.
        #[arg(long)]
        #[serde(default)]
        same: bool,
    },
    /// Shows when contacts were connected last.
    #[command(
        after_help = "Examples:\n  posthouse presence\n  posthouse --json presence bob@b.example | jq .last_seen"
    )]
    #[schema(title = "people: [presence]")]
    Presence {
        /// The person [default: all contacts].
        #[arg(value_parser = address)]
        alias: Option<Alias>,
        /// Shows what the vault holds without asking the relay first.
        #[arg(long)]
        #[serde(default)]
        offline: bool,
    },
}

impl PersonCommand {
    pub(super) async fn run(
        self,
        session: &VaultSession,
        options: RequestOptions,
        output: &OutputSender,
    ) -> Result<(), Failure> {
        let client = session.client();
        let contact = async |state: ContactState, peer: PeerRef| {
            output.line(Line::Contact(ContactLine { state, peer })).await
        };
        match self {
            Self::ContactLink => {
                let own = client.whoami().await?;
                let link = ContactLink { alias: own.alias, account: own.account }.to_string();
                output.line(Line::ContactLink { link }).await
            }
            Self::Audit { with } => audit::run(session, with.as_deref(), options.offline(true), output).await,
            Self::Directory { words, teams, groups, at, after } => {
                let (kind, text) = (directory_kind(teams, groups)?, words.join(" "));
                let found = client.directory(kind, &text, at.as_ref(), after.as_deref()).await?;
                output.line(Line::Directory(found)).await
            }
            Self::Whoami { link: _ } => output.line(Line::Identity(client.whoami().await?)).await,
            Self::Requests { offline } => {
                session.refresh(options.offline(offline), output).await?;
                for request in client.requests().await? {
                    output.line(Line::Request(request)).await?;
                }
                Ok(())
            }
            Self::Accept { alias } => {
                let peer = match client.accept(&alias).await {
                    // The request may still wait at the relay.
                    Err(ClientError::NoRequest(_)) => {
                        session.refresh(options, output).await?;
                        client.accept(&alias).await?
                    }
                    accepted => accepted?,
                };
                contact(ContactState::Accepted, peer).await?;
                session.refresh(options, output).await.map(drop)
            }
            Self::Block { alias } => {
                contact(ContactState::Blocked, client.block(&alias).await?).await?;
                session.refresh(options, output).await.map(drop)
            }
            Self::Reject { alias, all } => {
                if alias.is_none() && !all {
                    return Err(Failure::usage("usage", "name whom to reject, or say that it is all"));
                }
                session.refresh(options, output).await?;
                for peer in client.reject(alias.as_ref()).await? {
                    contact(ContactState::Rejected, peer).await?;
                }
                Ok(())
            }
            Self::Report { alias, why, messages, send } => {
                let report = client.create_abuse_report(&alias, why, &messages).await?;
                if send {
                    client.send_abuse_report(&report).await?;
                }
                output.line(Line::Report(Box::new(report))).await
            }
            Self::Verify { alias, same } => {
                let number =
                    if same { client.confirm_number(&alias).await? } else { client.verify(&alias).await? };
                output.line(Line::SafetyNumber(number)).await
            }
            Self::Presence { alias, offline } => {
                session.refresh(options.offline(offline), output).await?;
                for presence in client.presence(alias.as_ref()).await? {
                    output.line(Line::Presence(presence)).await?;
                }
                Ok(())
            }
        }
    }
}

fn directory_kind(teams: bool, groups: bool) -> Result<DirectoryKind, Failure> {
    match (teams, groups) {
        (false, false) => Ok(DirectoryKind::People),
        (true, false) => Ok(DirectoryKind::Teams),
        (false, true) => Ok(DirectoryKind::Groups),
        (true, true) => Err(Failure::usage("usage", "search `teams` or `groups`, not both")),
    }
}
