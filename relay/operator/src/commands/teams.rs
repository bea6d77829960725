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
    /// List the teams and their member counts.
    List {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// List a team's members.
    Show(Which),
    /// Create an empty team.
    Create(Which),
    /// Rename a team. Groups that follow it continue to do so.
    Rename {
        #[command(flatten)]
        which: Which,
        /// The new name.
        #[arg(value_name = "NEW")]
        new: String,
    },
    /// Delete a team. Groups that follow it keep their members.
    Delete(Which),
    /// Add people to a team, which also adds them to the groups that follow it.
    Add(Members),
    /// Remove people from a team, which also removes them from the groups that they joined through it.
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
    /// One or more people, given by their address or by the part before the @.
    #[arg(value_name = "NAME", required = true)]
    names: Vec<String>,
}

/// Runs the command.
pub(super) async fn run(command: TeamsCommand) -> anyhow::Result<ExitCode> {
    let nothing = TeamChange::default();
    match command {
        TeamsCommand::List { common } => {
            let all: Vec<TeamSummary> = access::get(&common, "/teams").await?;
            common.show(&all, |all| table(all))?;
            listing::note_directory(&common).await
        }
        TeamsCommand::Show(which) => {
            let path = format!("/people?team={}", which.id().await?);
            let people: Vec<PersonSummary> = access::get(&which.common, &path).await?;
            let empty = "this team is empty; `posthouse-relay teams add` adds people";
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
            "the team {EVERYBODY} always contains all listed people; see `posthouse-relay people list`"
        );
        let all: Vec<TeamSummary> = access::get(&self.common, "/teams").await?;
        let found = all.into_iter().find(|team| team.name.to_lowercase() == wanted).map(|team| team.id);
        found.with_context(|| {
            format!(
                "there is no team {}; `posthouse-relay teams list` lists the teams, and `teams create` \
                 creates one",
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
    common.show(&team, |team| table(std::slice::from_ref(team)))?;
    listing::note_directory(common).await
}

fn table(all: &[TeamSummary]) -> String {
    if all.is_empty() {
        return format!("the only team is {EVERYBODY}; `posthouse-relay teams create` creates another");
    }
    let row = |team: &TeamSummary| {
        let source = if team.scim { "from SCIM, which can overwrite your changes" } else { "" };
        vec![team.name.clone(), team.size.to_string(), source.to_owned()]
    };
    listing::table(&["TEAM", "PEOPLE", ""], all.iter().map(row).collect())
}
