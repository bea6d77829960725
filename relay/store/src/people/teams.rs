//! Teams: named lists of people. The team `everybody` has no row.

use std::collections::BTreeMap;

use posthouse_spec::{AliasName, TeamId};
use sqlx::AssertSqlSafe;

use super::names;
use crate::engine::columns::Row;
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::rows::Batch;
use crate::engine::tx::Tx;
use crate::handle::Store;

/// Name of the team of all listed people.
pub(super) const EVERYBODY_NAME: &str = "everybody";
const ADD: Batch = Batch {
    head: "INSERT INTO team_members (team, person) SELECT t.team, p.person FROM teams t, people p WHERE t.team = ? AND p.person IN (",
    row: "?",
    tail: ") ON CONFLICT DO NOTHING",
    doing: "add people to a team",
};
const REMOVE: Batch = Batch {
    head: "DELETE FROM team_members WHERE team = ? AND person IN (",
    row: "?",
    tail: ")",
    doing: "remove people from a team",
};

/// A team.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Team {
    /// Its id, by which groups follow it.
    pub id: TeamId,
    /// Its name, which is unique in any case.
    pub name: String,
    /// Its attributes as JSON, if SCIM manages it.
    pub scim: Option<String>,
    /// Its id at the provider.
    pub external_id: Option<String>,
    /// Number of its people, with and without an account.
    pub size: u64,
}

/// Which teams to find.
#[derive(Debug, Clone, Copy)]
pub enum TeamKey<'a> {
    /// All of them.
    All,
    /// The one with this id.
    Id(TeamId),
    /// The one with this name, in any case.
    Name(&'a str),
    /// Those with this id at the provider.
    ExternalId(&'a str),
    /// Those of the person with this id.
    Member(&'a str),
}

/// A change of a team's people, by their ids. Unknown ones are ignored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Membership {
    /// Adds people.
    Add(Vec<String>),
    /// Removes people.
    Remove(Vec<String>),
    /// Removes all.
    Clear,
}

impl Team {
    /// Returns a new team without people.
    #[must_use]
    pub fn new(name: &str) -> Self {
        Self {
            id: TeamId::new(rand::random()),
            name: names::cleaned(name),
            scim: None,
            external_id: None,
            size: 0,
        }
    }

    pub(super) fn read(row: &Row) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.fixed(0, TeamId::from_slice)?,
            name: row.text(1)?.to_owned(),
            scim: row.text_or_null(2)?,
            external_id: row.text_or_null(3)?,
            size: row.number(4)?,
        })
    }
}

pub(super) fn folded(name: &str) -> String {
    names::cleaned(name).to_lowercase()
}

impl Store {
    /// Returns teams, sorted by name.
    pub async fn teams(&self, key: TeamKey<'_>) -> Result<Vec<Team>, StoreError> {
        let select = |condition: &str| {
            Query::new(AssertSqlSafe(format!(
                "SELECT team, name, scim, external_id, (SELECT count(*) FROM team_members m WHERE m.team = t.team) \
                 FROM teams t WHERE {condition} ORDER BY folded"
            )))
        };
        let query = match key {
            TeamKey::All => select("TRUE"),
            TeamKey::Id(id) => select("team = ?").bind(id.as_bytes().as_slice()),
            TeamKey::Name(name) => select("folded = ?").bind(folded(name)),
            TeamKey::ExternalId(id) => select("external_id = ?").bind(id),
            TeamKey::Member(id) => {
                select("team IN (SELECT team FROM team_members WHERE person = ?)").bind(id)
            }
        };
        self.rows("list the teams", query).await?.iter().map(Team::read).collect()
    }

    /// Returns the names of the teams of each person between two aliases, by the person's id.
    pub async fn teams_of_people(
        &self,
        first: &AliasName,
        last: &AliasName,
    ) -> Result<BTreeMap<String, Vec<String>>, StoreError> {
        let query = Query::new(
            "SELECT p.person, t.name FROM people p JOIN team_members m ON m.person = p.person JOIN teams t ON t.team = m.team \
             WHERE p.name BETWEEN ? AND ? ORDER BY t.folded",
        );
        let mut teams = BTreeMap::<_, Vec<_>>::new();
        for row in
            self.rows("list the teams of people", query.bind(first.as_str()).bind(last.as_str())).await?
        {
            teams.entry(row.text(0)?.to_owned()).or_default().push(row.text(1)?.to_owned());
        }
        Ok(teams)
    }

    /// Creates or changes a team, and applies the changes of its people in order. Returns `false` if its name is empty or taken.
    pub async fn put_team(&self, team: Team, changes: Vec<Membership>) -> Result<bool, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                if !tx.put_team(&team).await? {
                    return Ok(false);
                }
                for change in &changes {
                    tx.change_team(team.id, change).await?;
                }
                Ok(true)
            })
        })
        .await
    }

    /// Adds a person to teams, by their names. Missing teams are created.
    pub async fn join_teams(&self, person: String, teams: Vec<String>) -> Result<(), StoreError> {
        self.write(move |tx| Box::pin(async move { tx.join_teams(&person, &teams).await })).await
    }

    /// Deletes a team. Groups that follow it keep their members.
    pub async fn delete_team(&self, id: TeamId) -> Result<(), StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                tx.change_team(id, &Membership::Clear).await?;
                tx.rows(
                    "delete a team",
                    Query::new("DELETE FROM teams WHERE team = ?").bind(id.as_bytes().as_slice()),
                )
                .await
                .map(drop)
            })
        })
        .await
    }
}

impl Tx {
    async fn team_named(&mut self, name: &str) -> Result<Option<TeamId>, StoreError> {
        let query = Query::new("SELECT team FROM teams WHERE folded = ?").bind(folded(name));
        self.rows("find a team", query).await?.first().map(|row| row.fixed(0, TeamId::from_slice)).transpose()
    }

    async fn put_team(&mut self, team: &Team) -> Result<bool, StoreError> {
        let (name, folded) = (names::cleaned(&team.name), folded(&team.name));
        if name.is_empty()
            || folded == EVERYBODY_NAME
            || self.team_named(&name).await?.is_some_and(|other| other != team.id)
        {
            return Ok(false);
        }
        let query = Query::new("INSERT INTO teams VALUES (?1,?2,?3,?4,?5,?6) \
             ON CONFLICT (team) DO UPDATE SET name = ?2, folded = ?3, words = ?4, scim = ?5, external_id = ?6")
.bind(team.id.as_bytes().as_slice()).bind(&name).bind(folded).bind(names::word_column(&name)).bind(team.scim.as_ref()).bind(team.external_id.as_ref());
        self.rows("store a team", query).await.map(|_| true)
    }

    async fn change_team(&mut self, id: TeamId, change: &Membership) -> Result<(), StoreError> {
        let of_team = |query: Query| query.bind(id.as_bytes().as_slice());
        let (batch, people) = match change {
            Membership::Add(people) => (ADD, people),
            Membership::Remove(people) => (REMOVE, people),
            Membership::Clear => {
                return self
                    .rows("empty a team", of_team(Query::new("DELETE FROM team_members WHERE team = ?")))
                    .await
                    .map(drop);
            }
        };
        batch
            .fetch_with(self.conn.tx().await?, of_team, people, |query, person| query.bind(person))
            .await
            .map(drop)
    }

    pub(super) async fn join_teams(&mut self, person: &str, teams: &[String]) -> Result<(), StoreError> {
        for name in teams {
            self.put_team(&Team::new(name)).await?;
            if let Some(id) = self.team_named(name).await? {
                self.change_team(id, &Membership::Add(vec![person.to_owned()])).await?;
            }
        }
        Ok(())
    }
}
