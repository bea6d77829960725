//! `posthouse-relay people`: the people of the organisation, with and without an account.

use std::process::ExitCode;

use clap::{ArgGroup, Args, Subcommand};
use reqwest::Method;

use super::access::{self, with_relay};
use super::import::{self, ImportArgs};
use super::listing;
use super::mail::{self, MailArgs};
use super::options::OutputOptions;
use crate::api::people::{HeldDecision, PersonChange, PersonSummary};

#[derive(Debug, Subcommand)]
pub(super) enum PeopleCommand {
    /// List the people with their name, sign-in and teams, and whether they have registered.
    List {
        /// Only people whose name or sign-in contains this text.
        #[arg(value_name = "SEARCH")]
        search: Option<String>,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Reserve a name for a person, and print their invitation.
    Add {
        #[command(flatten)]
        details: Details,
        /// A team that the person joins. It is created if it does not exist. Can be repeated.
        #[arg(long = "team", value_name = "TEAM")]
        teams: Vec<String>,
        /// The account is for a program. It is labelled as a bot, and is not in the team `everybody`.
        #[arg(long)]
        bot: bool,
        /// Also send the invitation by mail, to the person's sign-in.
        #[arg(long, requires = "sign_in")]
        mail: bool,
        #[command(flatten)]
        who: Who,
    },
    /// Change a person's details.
    #[command(group = ArgGroup::new("change").required(true).multiple(true)
        .args(["full_name", "sign_in", "listed", "guest_days", "bot", "alias"]))]
    Set {
        #[command(flatten)]
        details: Details,
        /// Whether a program runs the account. A bot is labelled as one, and leaves the team `everybody` and its groups.
        #[arg(long, value_name = "BOOL")]
        bot: Option<bool>,
        /// A new name before the @. An account keeps its chats and devices, and its former address still leads to it.
        #[arg(long, value_name = "NEW")]
        alias: Option<String>,
        #[command(flatten)]
        who: Who,
    },
    /// Print a new invitation for a person who has no account, and cancel their previous invitation.
    Invite(Who),
    /// Mail a new invitation to a person who has no account, or to all such people. This cancels their previous invitation.
    Mail(MailArgs),
    /// Remove a person who has no account. This frees their name and cancels their invitation.
    Remove(Who),
    /// List, confirm or discard the deactivations that are on hold because the identity provider sent too many.
    Held {
        /// Suspend all these accounts.
        #[arg(long, conflicts_with = "discard")]
        confirm: bool,
        /// Keep all these people active.
        #[arg(long)]
        discard: bool,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Import people and teams from a spreadsheet, and create their invitations. Without --yes, only a preview is shown.
    Import(ImportArgs),
}

#[derive(Debug, Args)]
pub(super) struct Who {
    /// The person's address, or the part before the @.
    #[arg(value_name = "NAME")]
    name: String,
    #[command(flatten)]
    common: OutputOptions,
}

#[derive(Debug, Args)]
pub(super) struct Details {
    /// The name that colleagues see.
    #[arg(long, value_name = "TEXT")]
    full_name: Option<String>,
    /// The person's user name at the identity provider, or the email address or phone number to which their code is sent.
    /// Empty for none.
    #[arg(long, value_name = "TEXT")]
    sign_in: Option<String>,
    /// Whether the directory lists the person. An unlisted person leaves the team `everybody` and its groups.
    #[arg(long, value_name = "BOOL")]
    listed: Option<bool>,
    /// Days of guest access, counted from now. 0 means that the person is not a guest.
    #[arg(long, value_name = "N")]
    guest_days: Option<u32>,
}

impl From<Details> for PersonChange {
    fn from(Details { full_name, sign_in, listed, guest_days }: Details) -> Self {
        Self { full_name, sign_in, listed, guest_days, ..Self::default() }
    }
}

/// Runs the command.
pub(super) async fn run(command: PeopleCommand) -> anyhow::Result<ExitCode> {
    match command {
        PeopleCommand::List { search, common } => {
            let path = format!("/people?search={}", access::encoded(&search.unwrap_or_default()));
            let found: Vec<PersonSummary> = access::get(&common, &path).await?;
            let empty = "no one was found; add people with `posthouse-relay people add` or `people import`";
            common.show(&found, |found| listing::people(found, empty))?;
            listing::note_directory(&common).await
        }
        PeopleCommand::Add { details, teams, bot, mail, who: Who { name, common } } => {
            if mail {
                mail::ensure_server(&common).await?;
            }
            let new = PersonChange {
                name: Some(name),
                teams: Some(teams),
                bot: bot.then_some(true),
                ..details.into()
            };
            let person: PersonSummary = access::call(&common, Method::POST, "/people", &new).await?;
            common.show(&person, listing::invitation)?;
            let code = if mail { mail::send(&common, vec![person]).await? } else { ExitCode::SUCCESS };
            listing::note_directory(&common).await.and(Ok(code))
        }
        PeopleCommand::Set { details, bot, alias, who } => {
            let leaves = details.listed == Some(false) || details.guest_days > Some(0) || bot == Some(true);
            let note = match leaves {
                true => {
                    "\nThey are not in the team everybody, and will leave the groups that they joined \
                     through that team."
                }
                false => "",
            };
            let person = who
                .call(Method::PATCH, "", Some(PersonChange { name: alias, bot, ..details.into() }))
                .await?;
            who.common.print(&person, |person| {
                listing::people(std::slice::from_ref(person), "") + note + &rename_note(person)
            })
        }
        PeopleCommand::Invite(who) => {
            who.common.print(&who.call(Method::POST, "/invite", None).await?, listing::invitation)
        }
        PeopleCommand::Mail(args) => mail::run(args).await,
        PeopleCommand::Remove(who) => {
            let person = who.call(Method::DELETE, "", None).await?;
            who.common.print(&person, |person| format!("{} is removed, and the name is free", person.alias))
        }
        PeopleCommand::Held { confirm, discard, common } => {
            held(&common, (confirm || discard).then_some(HeldDecision { confirm })).await
        }
        PeopleCommand::Import(args) => import::run(args).await,
    }
}

impl Who {
    /// Finds the person, and sends a request to the path with their id.
    async fn call(
        &self,
        method: Method,
        what: &str,
        body: Option<PersonChange>,
    ) -> anyhow::Result<PersonSummary> {
        with_relay(&self.common, async |relay| {
            let found: PersonSummary = relay.get(&access::path("people", &self.name)).await?;
            Ok(relay.call(method, &format!("/people/{}{what}", found.id), &body).await?)
        })
        .await
    }
}

fn rename_note(person: &PersonSummary) -> String {
    let (Some(next), present) = (&person.next_alias, &person.alias) else { return String::new() };
    format!(
        "\nThe address becomes {next} as soon as one of their devices is online with a version after 0.3.0. \
         {present} will still lead to them. To cancel before then, set --alias {present}."
    )
}

async fn held(common: &OutputOptions, decision: Option<HeldDecision>) -> anyhow::Result<ExitCode> {
    let people: Vec<PersonSummary> = match &decision {
        Some(decision) => access::call(common, Method::POST, "/deactivations", decision).await?,
        None => access::get(common, "/people?held=true").await?,
    };
    let end = match decision {
        _ if people.is_empty() => "",
        Some(HeldDecision { confirm: true }) => "\nTheir accounts are suspended.",
        Some(HeldDecision { confirm: false }) => {
            "\nThey stay active. Correct the identity provider's data, or it may deactivate them again."
        }
        None => "\nTheir accounts still work. --confirm suspends them all, and --discard keeps them active.",
    };
    common.print(&people, |people| listing::people(people, "no deactivations are on hold") + end)
}
