//! Tables of the teams that groups follow: the rule of each group, who has come with a team, and the lists of the relays.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::cbor::List;
use posthouse_spec::directory::{FollowedTeam, TeamChoice, TeamList, TeamRule};
use posthouse_spec::{AccountId, Cbor as _, Domain, Millis, RoomId, Signed, TeamId};
use strum::{EnumString, IntoStaticStr};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, enum_by_name, id, int, name, number};
use crate::vault::db::sql;
use crate::vault::db::sql::{SqliteConnection, SqliteRow};

/// A team with its relay.
pub(crate) type TeamKey = (Domain, TeamId);

pub(crate) fn key(team: &FollowedTeam) -> TeamKey {
    (team.domain.clone(), team.id)
}

/// How a person is tied to a team in a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Tie {
    /// This device is adding them.
    Wanted,
    /// A member who could not remove them says that they came with the team. That alone removes nobody.
    Claimed,
    /// A member who could remove them says so.
    Vouched,
    /// They came with the team, and this device has seen them in its list.
    Confirmed,
    /// They have left the team, and are still in the group.
    Left,
    /// They have left the group or were removed, and stay out while they are in the team.
    Out,
    /// A person has removed them, or they have left. Only a person adds them again.
    Excluded,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct TeamMember {
    pub(crate) team: TeamKey,
    pub(crate) tie: Tie,
    pub(crate) since: Millis,
}

/// Returns the rule of a group. It may name no team.
pub(crate) async fn rule(db: &mut SqliteConnection, chat: &RoomId) -> Result<Option<TeamRule>, VaultError> {
    let row = sql::query("SELECT rule FROM team_rules WHERE chat = ?")
        .bind(chat.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    row.map(|row| cbor(&row, "rule")).transpose()
}

/// Returns the current rooms of the groups that follow a team, with their rules.
pub(crate) async fn following(db: &mut SqliteConnection) -> Result<Vec<(RoomId, TeamRule)>, VaultError> {
    let rows = sql::query(
        "SELECT r.room, t.rule FROM team_rules t CROSS JOIN rooms c ON c.room = t.chat
         CROSS JOIN rooms r ON r.room = coalesce(c.current, c.room) WHERE r.state IN ('founding', 'active')",
    )
    .fetch_all(db)
    .await?;
    let read = |row: &SqliteRow| Ok((id(row, "room", RoomId::from_slice)?, cbor(row, "rule")?));
    let mut all: Vec<(RoomId, TeamRule)> = rows.iter().map(read).collect::<Result<_, VaultError>>()?;
    all.retain(|(_, rule)| !rule.teams.is_empty());
    Ok(all)
}

pub(crate) async fn put_rule(
    db: &mut SqliteConnection,
    chat: &RoomId,
    rule: &TeamRule,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT INTO team_rules (chat, rule) VALUES (?1, ?2)
         ON CONFLICT DO UPDATE SET rule = ?2, choice = NULL WHERE rule <> ?2",
    )
    .bind(chat.as_bytes().as_slice())
    .bind(rule.to_cbor())
    .execute(&mut *db)
    .await?;
    sql::query(
        "DELETE FROM team_lists WHERE NOT EXISTS (SELECT 1 FROM team_rules WHERE instr(rule, team) > 0)",
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Returns the rule of a group as an owner has signed it. The signature is not verified.
pub(crate) async fn choice(
    db: &mut SqliteConnection,
    chat: &RoomId,
) -> Result<Option<Signed<TeamChoice>>, VaultError> {
    let query = sql::query("SELECT choice FROM team_rules WHERE chat = ? AND choice IS NOT NULL");
    query
        .bind(chat.as_bytes().as_slice())
        .fetch_optional(db)
        .await?
        .map(|row| cbor(&row, "choice"))
        .transpose()
}

pub(crate) async fn put_choice(
    db: &mut SqliteConnection,
    chat: &RoomId,
    choice: &Signed<TeamChoice>,
) -> Result<(), VaultError> {
    let query = sql::query("UPDATE team_rules SET choice = ? WHERE chat = ?");
    query.bind(choice.to_cbor()).bind(chat.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Forgets all signed rules, because this device may have missed later ones.
pub(crate) async fn forget_choices(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("UPDATE team_rules SET choice = NULL").execute(db).await?;
    Ok(())
}

pub(crate) async fn reported_leavers(
    db: &mut SqliteConnection,
    chat: &RoomId,
) -> Result<BTreeSet<AccountId>, VaultError> {
    let query = sql::query("SELECT account FROM reported_leavers WHERE chat = ?");
    let rows = query.bind(chat.as_bytes().as_slice()).fetch_all(db).await?;
    rows.iter().map(|row| id(row, "account", AccountId::from_slice)).collect()
}

pub(crate) async fn set_reported_leavers(
    db: &mut SqliteConnection,
    chat: &RoomId,
    accounts: &BTreeSet<AccountId>,
) -> Result<(), VaultError> {
    let chat = chat.as_bytes().as_slice();
    sql::query("DELETE FROM reported_leavers WHERE chat = ?").bind(chat).execute(&mut *db).await?;
    for account in accounts {
        let query = sql::query("INSERT INTO reported_leavers VALUES (?, ?)");
        query.bind(chat).bind(account.as_bytes().as_slice()).execute(&mut *db).await?;
    }
    Ok(())
}

/// Forgets the teams of a group that this account is out of. The [placeholder](is_placeholder) lets it learn them again.
pub(crate) async fn forget(db: &mut SqliteConnection, chat: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM team_members WHERE chat = ?")
        .bind(chat.as_bytes().as_slice())
        .execute(&mut *db)
        .await?;
    set_reported_leavers(db, chat, &BTreeSet::new()).await?;
    put_rule(db, chat, &TeamRule { version: 0, teams: List::default() }).await
}

/// Checks whether a rule says nothing: it names no team, and is not from an owner.
pub(crate) fn is_placeholder(rule: &TeamRule) -> bool {
    rule.version == 0 && rule.teams.is_empty()
}

fn read_member(row: &SqliteRow) -> Result<TeamMember, VaultError> {
    Ok(TeamMember {
        team: (name(row, "domain")?, id(row, "team", TeamId::from_slice)?),
        tie: enum_by_name(row, "state", |name| name.parse().ok())?,
        since: Millis(number(row, "since")?),
    })
}

pub(crate) async fn members(
    db: &mut SqliteConnection,
    chat: &RoomId,
) -> Result<BTreeMap<AccountId, TeamMember>, VaultError> {
    let rows = sql::query("SELECT * FROM team_members WHERE chat = ?")
        .bind(chat.as_bytes().as_slice())
        .fetch_all(db)
        .await?;
    rows.iter().map(|row| Ok((id(row, "account", AccountId::from_slice)?, read_member(row)?))).collect()
}

/// Returns a person if they have this tie.
pub(crate) async fn member(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
    tie: Tie,
) -> Result<Option<TeamMember>, VaultError> {
    let row = sql::query("SELECT * FROM team_members WHERE chat = ? AND account = ? AND state = ?")
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .bind(<&str>::from(tie));
    row.fetch_optional(db).await?.as_ref().map(read_member).transpose()
}

/// Stores the tie of a person, or that they have none.
pub(crate) async fn put_member(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
    member: Option<&TeamMember>,
) -> Result<(), VaultError> {
    let query = |text: &'static str| {
        sql::query(text).bind(chat.as_bytes().as_slice()).bind(account.as_bytes().as_slice())
    };
    let query = match member {
        Some(TeamMember { team: (domain, team), tie, since }) => {
            query("INSERT OR REPLACE INTO team_members VALUES (?, ?, ?, ?, ?, ?)")
                .bind(domain.as_str())
                .bind(team.as_bytes().as_slice())
                .bind(<&str>::from(*tie))
                .bind(int(since.0))
        }
        None => query("DELETE FROM team_members WHERE chat = ? AND account = ?"),
    };
    query.execute(db).await?;
    Ok(())
}

// Codes that are stored as a team's problem. Any other problem is the text of a refusal.
pub(crate) const DELETED: &str = "team-deleted";
pub(crate) const TOO_LARGE: &str = "team-too-large";
pub(crate) const UNREACHABLE: &str = "team-unreachable";

/// What is known of a team.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct KnownTeam {
    pub(crate) list: Option<TeamList>,
    /// Why the list may be out of date.
    pub(crate) problem: Option<String>,
}

pub(crate) async fn known(
    db: &mut SqliteConnection,
    (domain, team): &TeamKey,
) -> Result<KnownTeam, VaultError> {
    let row =
        sql::query("SELECT *, list IS NOT NULL AS has_list FROM team_lists WHERE domain = ? AND team = ?")
            .bind(domain.as_str())
            .bind(team.as_bytes().as_slice());
    let Some(row) = row.fetch_optional(db).await? else { return Ok(KnownTeam::default()) };
    Ok(KnownTeam {
        list: (number(&row, "has_list")? == 1).then(|| cbor(&row, "list")).transpose()?,
        problem: row.try_get("problem")?,
    })
}

pub(crate) async fn put_known(
    db: &mut SqliteConnection,
    (domain, team): &TeamKey,
    known: &KnownTeam,
) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO team_lists VALUES (?, ?, ?, ?)")
        .bind(domain.as_str())
        .bind(team.as_bytes().as_slice())
        .bind(known.list.as_ref().map(TeamList::to_cbor))
        .bind(known.problem.as_deref())
        .execute(db)
        .await?;
    Ok(())
}
