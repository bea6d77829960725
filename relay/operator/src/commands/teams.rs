//! `posthouse-relay teams`: named lists of people, which groups can follow.

use std::process::ExitCode;

use anyhow::Context as _;
use clap::{Args, Subcommand};
use posthouse_relay_store::people::names;
use reqwest::Method;

use super::options::OutputOptions;
use super::{access, listing};
use crate::api::EVERYBODY;
use crate::api::people::PersonSummary;
use crate::api::teams::{TeamChange, TeamSummary};

#[derive(Debug, Subcommand)]
pub(super) enum TeamsCommand {
    /// List the teams with the number of their people.
    List {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// List the people of a team.
    Show(Which),
    /// Create a team without people.
    Create(Which),
    /// Rename a team. Groups go on following it.
    Rename {
        #[command(flatten)]
        which: Which,
        /// The new name.
        #[arg(value_name = "NEW")]
        new: String,
    },
    /// Delete a team. Groups that follow it keep their members.
    Delete(Which),
    /// Add people to a team, and so to the groups that follow it.
    Add(Members),
    /// Remove people from a team, and so from the groups that they have joined with it.
    Remove(Members),
}

#[derive(Debug, Args)]
pub(super) struct Which {
    /// The name of the team.
    #[arg(value_name = "TEAM")]
    team: String,
    #[command(flatten)]
    common: OutputOptions,
}

#[derive(Debug, Args)]
pub(super) struct Members {
    #[command(flatten)]
    which: Which,
    /// One or more people: their aliases, or the parts before the @.
    #[arg(value_name = "NAME", required = true)]
    names: Vec<String>,
}

/// Runs the command.
pub(super) async fn run(command: TeamsCommand) -> anyhow::Result<ExitCode> {
    let nothing = TeamChange::default();
    match command {
        TeamsCommand::List { common } => {
            let all: Vec<TeamSummary> = access::get(&common, "/teams").await?;
            common.print(&all, |all| table(all))?;
            listing::note_directory(&common).await
        }
        TeamsCommand::Show(which) => {
            let path = format!("/people?team={}", which.id().await?);
            let people: Vec<PersonSummary> = access::get(&which.common, &path).await?;
            let empty = "nobody is in this team; `posthouse-relay teams add` adds people";
            which.common.print(&people, |people| listing::people(people, empty))
        }
        TeamsCommand::Create(Which { team, common }) => {
            send(&common, Method::POST, "/teams", TeamChange { name: Some(team), ..nothing }).await
        }
        TeamsCommand::Rename { which, new } => which.change(TeamChange { name: Some(new), ..nothing }).await,
        TeamsCommand::Add(Members { which, names }) => {
            which.change(TeamChange { add: names, ..nothing }).await
        }
        TeamsCommand::Remove(Members { which, names }) => {
            which.change(TeamChange { remove: names, ..nothing }).await
        }
        TeamsCommand::Delete(which) => {
            let path = format!("/teams/{}", which.id().await?);
            let team: TeamSummary = access::call(&which.common, Method::DELETE, &path, &()).await?;
            which.common.print(&team, |team| {
                format!("the team {} is deleted; groups that followed it keep their members", team.name)
            })
        }
    }
}

impl Which {
    async fn id(&self) -> anyhow::Result<String> {
        let wanted = names::cleaned(&self.team).to_lowercase();
        anyhow::ensure!(
            wanted != EVERYBODY,
            "the team {EVERYBODY} always has all listed people; see `posthouse-relay people list`"
        );
        let all: Vec<TeamSummary> = access::get(&self.common, "/teams").await?;
        let found = all.into_iter().find(|team| team.name.to_lowercase() == wanted).map(|team| team.id);
        found.with_context(|| {
            format!(
                "there is no team {}; `posthouse-relay teams list` lists all, and `teams create` makes one",
                self.team
            )
        })
    }

    async fn change(&self, change: TeamChange) -> anyhow::Result<ExitCode> {
        let path = format!("/teams/{}", self.id().await?);
        send(&self.common, Method::PATCH, &path, change).await
    }
}

async fn send(
    common: &OutputOptions,
    method: Method,
    path: &str,
    change: TeamChange,
) -> anyhow::Result<ExitCode> {
    let team: TeamSummary = access::call(common, method, path, &change).await?;
    common.print(&team, |team| table(std::slice::from_ref(team)))?;
    listing::note_directory(common).await
}

fn table(all: &[TeamSummary]) -> String {
    if all.is_empty() {
        return format!("there is no team but {EVERYBODY}; `posthouse-relay teams create` makes one");
    }
    let row = |team: &TeamSummary| {
        let source = if team.scim { "from SCIM, which can overwrite your changes" } else { "" };
        vec![team.name.clone(), team.size.to_string(), source.to_owned()]
    };
    listing::table(&["TEAM", "PEOPLE", ""], all.iter().map(row).collect())
}
