//! People: each account, and each name that is reserved for somebody who has none yet.

use std::collections::BTreeSet;

use futures::future::BoxFuture;
use posthouse_spec::{AccountId, AliasName, Millis, TeamId};
use sqlx::AssertSqlSafe;

use super::names;
use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::rows::Batch;
use crate::engine::tx::Tx;
use crate::handle::Store;

/// Why an account is suspended when its person is deactivated. A suspension for another reason is the operator's, and stays.
const DEACTIVATED: &str = "it is no longer active in the organisation";
/// Number of people who are indexed in one transaction.
const INDEXED_AT_ONCE: u32 = 100;
const WORDS: Batch = Batch {
    head: "INSERT INTO person_words (word, name) VALUES",
    row: "(?,?)",
    tail: "ON CONFLICT DO NOTHING",
    doing: "index a person",
};

/// A person of the organisation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Person {
    /// A random id, which stays when they get a new account.
    pub id: String,
    /// The part of their alias before the `@`. Once they have an account, it changes only with a claim of that account.
    pub name: AliasName,
    /// Their account, once they have registered.
    pub account: Option<AccountId>,
    /// The name that the organisation gives them; empty for none.
    pub full_name: String,
    /// Their name at the provider, or the address to which their code is sent. It is stored in lower case.
    pub sign_in: Option<String>,
    /// Their id at the provider.
    pub external_id: Option<String>,
    /// Their attributes as JSON, if SCIM manages them.
    pub scim: Option<String>,
    /// Whether they are in the directory. Guests never are.
    pub listed: bool,
    /// Whether a program runs their account. A bot is not in the team of all listed people.
    pub bot: bool,
    /// For a guest, the end of their stay.
    pub guest_until: Option<Millis>,
    /// Time since which they are not active. Their account is suspended, and they cannot register one.
    pub deactivated: Option<Millis>,
    /// Whether that suspension waits for the operator.
    pub held: bool,
    /// Time from which the days until the deletion of a deactivated person count.
    pub removed: Option<Millis>,
}

/// What finds one person.
#[derive(Debug, Clone, Copy)]
pub enum PersonKey<'a> {
    /// Their id.
    Id(&'a str),
    /// The part of their alias before the `@`.
    Name(&'a str),
    /// Their account.
    Account(&'a AccountId),
    /// Their sign-in, in any case.
    SignIn(&'a str),
    /// Their id at the provider.
    ExternalId(&'a str),
    /// The subject that has signed in for their account.
    Subject(&'a str),
}

/// Which people to list.
#[derive(Debug, Clone, Default)]
pub struct PeopleFilter {
    /// Those whose names or sign-in contain this text.
    pub search: String,
    /// Those whose alias comes after this one.
    pub after: String,
    /// Only members of this team.
    pub team: Option<TeamId>,
    /// Only those whom SCIM manages, and has not removed.
    pub scim: bool,
    /// Only those whose suspension is held.
    pub held: bool,
    /// Number of people to skip.
    pub offset: u32,
    /// Maximum number.
    pub limit: Option<u32>,
}

/// Why a person is not stored.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PersonConflict {
    /// There is no such person.
    #[error("this person no longer exists")]
    Unknown,
    /// Another person or a deleted account has the name.
    #[error("the name {0} is taken")]
    Name(AliasName),
    /// The person with this name has the sign-in.
    #[error("this sign-in belongs to {0}")]
    SignIn(AliasName),
    /// Somebody else had the name before they were renamed.
    #[error("the name {0} is the former address of another account, and still leads there")]
    FormerName(AliasName),
    /// The name would change without a claim of the account to which it is bound.
    #[error("this person has registered in the meantime")]
    Registered,
    /// The name would change, although the account has moved to another relay.
    #[error("this person's account has moved to another relay")]
    Moved,
}

impl Person {
    /// Returns a new person without an account.
    #[must_use]
    pub fn new(name: AliasName) -> Self {
        Self {
            id: format!("{:032x}", rand::random::<u128>()),
            name,
            account: None,
            full_name: String::new(),
            sign_in: None,
            external_id: None,
            scim: None,
            listed: true,
            bot: false,
            guest_until: None,
            deactivated: None,
            held: false,
            removed: None,
        }
    }

    /// Checks whether their deactivation is in force.
    #[must_use]
    pub fn has_left(&self) -> bool {
        self.deactivated.is_some() && !self.held
    }

    pub(crate) fn read(row: &Row) -> Result<Self, StoreError> {
        let time = |column| row.row_id_or_null(column).map(|at| at.map(|at| Millis(at.unsigned_abs())));
        Ok(Self {
            id: row.text(0)?.to_owned(),
            name: row.text(1)?.parse().map_err(|_| StoreError::damaged("an invalid alias"))?,
            account: AccountId::from_slice(&row.blob(2)?),
            full_name: row.text(3)?.to_owned(),
            sign_in: row.text_or_null(4)?,
            external_id: row.text_or_null(5)?,
            scim: row.text_or_null(6)?,
            listed: row.number(7)? != 0,
            bot: row.number(12)? != 0,
            guest_until: time(8)?,
            deactivated: time(9)?,
            held: row.number(10)? != 0,
            removed: time(11)?,
        })
    }
}

/// Returns the query for the people with a constant condition.
pub(crate) fn select(condition: &str) -> Query {
    Query::new(AssertSqlSafe(format!(
        "SELECT person, name, account, full_name, sign_in, external_id, scim, listed, guest_until, deactivated, held, removed, bot \
         FROM people WHERE {condition}"
    )))
}

impl PersonKey<'_> {
    fn query(self) -> Query {
        match self {
            Self::Id(id) => select("person = ?").bind(id),
            Self::Name(name) => select("name = ?").bind(name),
            Self::Account(account) => select("account = ?").bind(account.as_bytes().as_slice()),
            Self::SignIn(sign_in) => select("sign_in = ?").bind(sign_in.trim().to_lowercase()),
            Self::ExternalId(id) => select("external_id = ? ORDER BY removed IS NOT NULL").bind(id),
            Self::Subject(subject) => {
                select("account IN (SELECT account FROM identities WHERE subject = ?)").bind(subject)
            }
        }
    }
}

impl PeopleFilter {
    fn query(&self, end: &str) -> Query {
        let team = if self.team.is_some() {
            "person IN (SELECT person FROM team_members WHERE team = ?4)"
        } else {
            "?4 IS NULL"
        };
        let scim = if self.scim { "AND scim IS NOT NULL AND removed IS NULL" } else { "" };
        let held = if self.held { "AND deactivated IS NOT NULL AND held = 1" } else { "" };
        select(&format!("name > ?1 AND (?2 = '' OR instr(sign_in, ?2) > 0 OR instr(name, ?2) > 0 OR instr(words, ?3) > 0) \
             AND {team} {scim} {held} {end}"))
.bind(&self.after).bind(self.search.trim().to_lowercase()).bind(names::word_column(&self.search)).bind(self.team.map(|team| team.as_bytes().to_vec()))
    }
}

impl Store {
    /// Returns one person.
    pub async fn person(&self, key: PersonKey<'_>) -> Result<Option<Person>, StoreError> {
        self.rows("find a person", key.query()).await?.first().map(Person::read).transpose()
    }

    /// Returns people, sorted by alias.
    pub async fn people(&self, filter: &PeopleFilter) -> Result<Vec<Person>, StoreError> {
        let query = filter
            .query("ORDER BY name LIMIT ?5 OFFSET ?6")
            .bind(filter.limit.unwrap_or(u32::MAX))
            .bind(filter.offset);
        self.rows("list the people", query).await?.iter().map(Person::read).collect()
    }

    /// Counts the people of a filter, without its offset and limit.
    pub async fn count_people(&self, filter: &PeopleFilter) -> Result<u64, StoreError> {
        let query = filter.query("").wrap(|text, _| format!("SELECT count(*) FROM ({text}) AS found"));
        self.rows("count the people", query).await?.first().map_or(Ok(0), |row| row.number(0))
    }

    /// Returns a name if it is free, or else the first free one with a number at its end.
    pub async fn free_name(&self, wanted: &AliasName) -> Result<AliasName, StoreError> {
        let query = Query::new(
            "SELECT name FROM people WHERE name >= ?1 AND name < ?2 UNION SELECT name FROM aliases WHERE name >= ?1 AND name < ?2 \
             UNION SELECT name FROM next_names WHERE name >= ?1 AND name < ?2 \
             UNION SELECT name FROM former_names WHERE name >= ?1 AND name < ?2",
        );
        // A colon follows the digits.
        let rows =
            self.rows("find a free name", query.bind(wanted.as_str()).bind(format!("{wanted}:"))).await?;
        let taken = rows.iter().map(|row| row.text(0)).collect::<Result<BTreeSet<_>, _>>()?;
        let mut all = [wanted.clone()]
            .into_iter()
            .chain((2..u16::MAX).filter_map(|number| names::numbered(wanted, number)));
        Ok(all.find(|name| !taken.contains(name.as_str())).unwrap_or_else(|| wanted.clone()))
    }

    /// Reserves the name of a new person.
    pub async fn add_person(&self, person: Person) -> Result<Result<Person, PersonConflict>, StoreError> {
        self.write(move |tx| Box::pin(async move { tx.put_person(None, person).await })).await
    }

    /// Changes a person. Their account is suspended or restored with [`Person::has_left`]; the caller closes its connections.
    pub async fn edit_person(
        &self,
        id: &str,
        edit: impl FnOnce(&mut Person) + Send + 'static,
    ) -> Result<Result<Person, PersonConflict>, StoreError> {
        let id = id.to_owned();
        self.write(move |tx| {
            Box::pin(async move {
                let Some(before) = tx.person(PersonKey::Id(&id)).await? else {
                    return Ok(Err(PersonConflict::Unknown));
                };
                let mut person = before.clone();
                edit(&mut person);
                tx.put_person(Some(before), person).await
            })
        })
        .await
    }

    /// Makes the accounts of earlier versions searchable.
    pub async fn index_people(&self) -> Result<(), StoreError> {
        loop {
            let rows =
                self.rows("index the people", select("words = '' LIMIT ?").bind(INDEXED_AT_ONCE)).await?;
            let people = rows.into_iter().map(|row| Person::read(&row)).collect::<Result<Vec<_>, _>>()?;
            let edits: Vec<_> = people.iter().map(|person| self.edit_person(&person.id, |_| ())).collect();
            if !futures::future::try_join_all(edits).await?.iter().any(Result::is_ok) {
                return Ok(());
            }
        }
    }
}

impl Tx {
    pub(crate) async fn person(&mut self, key: PersonKey<'_>) -> Result<Option<Person>, StoreError> {
        self.rows("find a person", key.query()).await?.first().map(Person::read).transpose()
    }

    /// Stores a person. `before` is what is stored now.
    pub(crate) fn put_person(
        &mut self,
        before: Option<Person>,
        mut person: Person,
    ) -> BoxFuture<'_, Result<Result<Person, PersonConflict>, StoreError>> {
        Box::pin(async move {
            person.full_name = names::cleaned(&person.full_name);
            person.sign_in =
                person.sign_in.map(|name| name.trim().to_lowercase()).filter(|name| !name.is_empty());
            if let Some(conflict) = self.conflict(before.as_ref(), &person).await? {
                return Ok(Err(conflict));
            }
            if let Some(before) = &before {
                self.rows(
                    "index a person",
                    Query::new("DELETE FROM person_words WHERE name = ?").bind(before.name.as_str()),
                )
                .await?;
            }
            self.write_person(&person).await?;
            if let Some(account) = person.account
                && person.has_left() != before.as_ref().is_some_and(Person::has_left)
            {
                match person.deactivated.filter(|_| !person.held) {
                    Some(since) => self.suspend(since, &account, Some(DEACTIVATED)).await?,
                    None => {
                        let restore = Query::new("DELETE FROM suspensions WHERE account = ? AND reason = ?");
                        self.rows(
                            "restore an account",
                            restore.bind(account.as_bytes().as_slice()).bind(DEACTIVATED),
                        )
                        .await?;
                        self.copy_account(&account).await?;
                    }
                }
            }
            Ok(Ok(person))
        })
    }

    async fn conflict(
        &mut self,
        before: Option<&Person>,
        person: &Person,
    ) -> Result<Option<PersonConflict>, StoreError> {
        if before.is_some_and(|before| before.account.is_some() && before.name != person.name) {
            return Ok(Some(PersonConflict::Registered));
        }
        if let Some(sign_in) = &person.sign_in
            && let Some(other) = self.person(PersonKey::SignIn(sign_in)).await?
            && other.id != person.id
        {
            return Ok(Some(PersonConflict::SignIn(other.name)));
        }
        if person.account.is_none() && self.former_name(&person.name).await?.is_some() {
            return Ok(Some(PersonConflict::FormerName(person.name.clone())));
        }
        let taken = Query::new(
            "SELECT 1 FROM people WHERE name = ?1 AND person <> ?2 UNION ALL SELECT 1 FROM aliases WHERE name = ?1 \
             UNION ALL SELECT 1 FROM next_names WHERE name = ?1",
        );
        let is_taken = person.account.is_none()
            && !self
                .rows("check a name", taken.bind(person.name.as_str()).bind(&person.id))
                .await?
                .is_empty();
        Ok(is_taken.then(|| PersonConflict::Name(person.name.clone())))
    }

    pub(crate) async fn write_person(&mut self, person: &Person) -> Result<(), StoreError> {
        let words = names::word_column(&format!("{} {}", person.full_name, person.name));
        let time = |time: Option<Millis>| time.map(|time| sql(time.0));
        let query = Query::new("INSERT INTO people VALUES (?1,?2,?3,?4,?5,?6,?7,?8,?9,?10,?11,?12,?13,?14) ON CONFLICT (person) DO UPDATE SET \
             name = ?2, account = ?3, full_name = ?4, sign_in = ?5, external_id = ?6, scim = ?7, listed = ?8, \
             guest_until = ?9, deactivated = ?10, held = ?11, removed = ?12, words = ?13, bot = ?14")
.bind(&person.id).bind(person.name.as_str()).bind(person.account.map(|account| account.as_bytes().to_vec())).bind(&person.full_name)
.bind(person.sign_in.as_ref()).bind(person.external_id.as_ref()).bind(person.scim.as_ref()).bind(person.listed)
.bind(time(person.guest_until)).bind(time(person.deactivated)).bind(person.held).bind(time(person.removed)).bind(&words).bind(person.bot);
        self.rows("store a person", query).await?;
        let words: Vec<String> = words.split(' ').map(str::to_owned).collect();
        WORDS
            .run(self.conn.tx().await?, &words, |query, word| query.bind(word).bind(person.name.as_str()))
            .await
    }

    /// Deletes a person with their invitations and memberships.
    pub(crate) async fn forget_person(&mut self, id: &str) -> Result<(), StoreError> {
        for text in [
            "DELETE FROM person_words WHERE name IN (SELECT name FROM people WHERE person = ?)",
            "DELETE FROM team_members WHERE person = ?",
            "DELETE FROM invites WHERE person = ?",
            "DELETE FROM admissions WHERE person = ?",
            "DELETE FROM people WHERE person = ?",
        ] {
            self.rows("delete a person", Query::new(text).bind(id)).await?;
        }
        Ok(())
    }
}
