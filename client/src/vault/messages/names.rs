//! The names of the people whom messages name. They are looked up whenever messages are read, so that an old message
//! calls a person as a new one does.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::limits::MAX_MENTIONS;
use posthouse_spec::{AccountId, Alias};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::model::group_mention::GroupMention;
use crate::model::message::{Mention, Message};
use crate::model::moving::ChatNotice;
use crate::model::room::RoomEvent;
use crate::model::shown_name::{Names, ShownName};
use crate::text::mention::{People, marked_words};
use crate::vault::db::columns::{id, int, json, optional_name, optional_text};
use crate::vault::db::sql::Sql as _;
use crate::vault::people::distinct_names;
use crate::vault::people::mentionable::{self, Own};

/// The people of the conversations that were needed so far, by the id of the conversation.
type PeopleByConversation = BTreeMap<Vec<u8>, People>;

/// Fills in `mentions` and `names`, and words events with these names. Most messages name nobody but their author.
pub(super) fn fill(db: &Connection, messages: &mut [Message]) -> Result<(), VaultError> {
    complete_authors(db, messages)?;
    let may_mention = |message: &Message| texts(message).any(|text| marked_words(text).next().is_some());
    if messages.iter().all(|message| named(message).is_empty() && !may_mention(message)) {
        return Ok(());
    }
    let (own, mut people) = (mentionable::own(db)?, PeopleByConversation::new());
    for message in &mut *messages {
        message.mentions = mentions(db, message, &own, &mut people)?;
    }
    let mut known = look_up(db, &messages.iter().flat_map(named).collect())?;
    known.extend(own.shown().map(|name| (own.account, name)));
    for message in messages {
        let with_name = |account| Some((account, known.get(&account)?.clone()));
        message.names = named(message).into_iter().filter_map(with_name).collect();
        if let Some(text) = message.news.as_ref().and_then(|news| worded(news, &known, &own.account)) {
            message.text = Some(text);
        }
        if let Some(notice) = &message.notice
            && let Some(name) = notice
                .account()
                .filter(|account| *account != own.account)
                .and_then(|account| known.get(&account))
        {
            message.text = Some(notice.line(&name.to_string()));
        }
    }
    Ok(())
}

/// Returns the names of these accounts, which may include the user's.
pub(crate) fn of_accounts(
    db: &Connection,
    accounts: &BTreeSet<AccountId>,
) -> Result<BTreeMap<AccountId, ShownName>, VaultError> {
    let (mut known, own) = (look_up(db, accounts)?, mentionable::own(db)?);
    known.extend(own.shown().filter(|_| accounts.contains(&own.account)).map(|name| (own.account, name)));
    Ok(known)
}

/// Makes the name of each author stand for one account only.
fn complete_authors(db: &Connection, messages: &mut [Message]) -> Result<(), VaultError> {
    let mut authors: BTreeMap<(AccountId, Option<Alias>), ShownName> = BTreeMap::new();
    for message in messages {
        let (Some(account), Some(shown)) = (message.account, &mut message.sender_shown) else { continue };
        let complete = match authors.entry((account, message.sender.clone())) {
            Entry::Occupied(entry) => entry.into_mut(),
            Entry::Vacant(entry) => {
                entry.insert(distinct_names::complete(db, &account, message.sender.as_ref(), shown.clone())?)
            }
        };
        shown.clone_from(complete);
    }
    Ok(())
}

/// Returns the accounts that a message names.
fn named(message: &Message) -> Vec<AccountId> {
    let mut accounts = message.news.as_ref().map(RoomEvent::accounts).unwrap_or_default();
    accounts.extend(message.notice.as_ref().and_then(ChatNotice::account));
    accounts.extend(message.passed_on_by());
    accounts.extend(message.answers.as_ref().and_then(|quote| quote.message.as_ref()?.account));
    accounts.extend(message.reactions.iter().map(|reaction| reaction.account));
    accounts.extend(message.mentions.iter().map(|mention| mention.account));
    accounts
}

/// Returns the texts of a message that can have mentions: its own, and that of its quote.
fn texts(message: &Message) -> impl Iterator<Item = &str> {
    let quoted = message.answers.as_ref().and_then(|quote| quote.message.as_ref()?.text.as_deref());
    message.text.as_deref().filter(|_| message.news.is_none()).into_iter().chain(quoted)
}

/// Returns an event in words, if the names that it needs are known.
fn worded(news: &RoomEvent, known: &BTreeMap<AccountId, ShownName>, own: &AccountId) -> Option<String> {
    let name = |account: &AccountId| match known.get(account) {
        Some(name) if account != own => name.to_string(),
        _ => "you".to_owned(),
    };
    news.named_accounts().iter().all(|account| known.contains_key(account)).then(|| news.line(&name))
}

/// Returns the people who are mentioned: anybody known by their alias, and those in the conversation also by their names.
fn mentions(
    db: &Connection,
    message: &Message,
    own: &Own,
    people: &mut PeopleByConversation,
) -> Result<Vec<Mention>, VaultError> {
    let mut found: BTreeMap<String, (AccountId, Alias)> = BTreeMap::new();
    for text in texts(message) {
        let mut has_names = false;
        for word in marked_words(text).take(MAX_MENTIONS) {
            let typed = text[word].to_ascii_lowercase();
            let Ok(alias) = typed[1..].parse::<Alias>() else {
                has_names = true;
                continue;
            };
            if let Some(account) = account_of(db, &alias, own)? {
                found.insert(typed, (account, alias));
            }
        }
        if has_names {
            for (range, person) in people_of(db, message, own, people)?.mentions_in(text) {
                found.insert(text[range].to_ascii_lowercase(), (person.account, person.alias.clone()));
            }
        }
    }
    let mention = |(text, (account, alias)): (String, (AccountId, Alias))| Mention {
        text,
        account,
        alias,
        own: account == own.account,
        group: false,
    };
    Ok(found.into_iter().map(mention).chain(group_mentions(db, message, own)?).collect())
}

/// Returns the mentions of all members and of teams that counted when the message was stored.
fn group_mentions(db: &Connection, message: &Message, own: &Own) -> Result<Vec<Mention>, VaultError> {
    let Some(text) = message.text.as_deref().filter(|text| marked_words(text).next().is_some()) else {
        return Ok(Vec::new());
    };
    let stored: Option<Option<Vec<GroupMention>>> = db.optional(
        "SELECT details -> '$.group_mentions' AS mentions FROM messages WHERE local = ?",
        params![int(message.local)],
        |row| json(row, "mentions"),
    )?;
    let mention = |stored: GroupMention| {
        let author = message.account.zip(message.sender.clone()).filter(|_| !stored.own);
        let (account, alias) = author.unwrap_or_else(|| (own.account, own.alias.clone()));
        Mention { text: stored.text, account, alias, own: stored.own, group: true }
    };
    Ok(stored.flatten().into_iter().flatten().filter(|stored| stored.is_in(text)).map(mention).collect())
}

fn account_of(db: &Connection, alias: &Alias, own: &Own) -> Result<Option<AccountId>, VaultError> {
    if *alias == own.alias {
        return Ok(Some(own.account));
    }
    let text = "SELECT account FROM contacts WHERE alias = ?1 UNION ALL SELECT account FROM former_aliases WHERE alias = ?1 LIMIT 1";
    db.optional(text, params![alias.to_string()], |row| id(row, "account", AccountId::from_slice))
}

/// Returns the people in the conversation of a message. They are read once for all its messages.
fn people_of<'a>(
    db: &Connection,
    message: &Message,
    own: &Own,
    known: &'a mut PeopleByConversation,
) -> Result<&'a People, VaultError> {
    let (peer, room) = (message.peer_account, message.room);
    let conversation =
        peer.map(|peer| peer.as_bytes().to_vec()).or(room.map(|room| room.as_bytes().to_vec()));
    Ok(match known.entry(conversation.unwrap_or_default()) {
        Entry::Occupied(entry) => entry.into_mut(),
        Entry::Vacant(entry) => {
            let people = mentionable::in_conversation(db, entry.key(), own)?;
            entry.insert(people)
        }
    })
}

/// Returns the names of those accounts that have an address, or a name from the user or the organisation.
fn look_up(
    db: &Connection,
    accounts: &BTreeSet<AccountId>,
) -> Result<BTreeMap<AccountId, ShownName>, VaultError> {
    let mut known = BTreeMap::new();
    let take = |row: &Row<'_>| {
        let (account, alias) = (id(row, "account", AccountId::from_slice)?, optional_name(row, "alias")?);
        let (given, chosen) = (optional_text(row, "given")?, optional_text(row, "chosen")?);
        let names = Names {
            given,
            listed: optional_text(row, "listed")?,
            chosen,
            alias: alias.as_ref(),
            account: Some(&account),
        };
        let shown = names.shown().map(|shown| distinct_names::complete(db, &account, alias.as_ref(), shown));
        known.extend(shown.transpose()?.filter(|shown| !shown.is_anonymous()).map(|shown| (account, shown)));
        Ok(())
    };
    db.each(
        "SELECT c.account, c.alias,
             (SELECT json_extract(value, '$') FROM records WHERE name = 'name/' || a.value) AS given,
             (SELECT name FROM colleagues WHERE account = c.account) AS listed,
             (SELECT nullif(name, '') FROM profiles WHERE account = c.account) AS chosen
         FROM json_each(?) a CROSS JOIN contacts c ON c.account = unhex(a.value)",
        params![json_list(accounts)?],
        take,
    )?;
    Ok(known)
}

fn json_list(values: &BTreeSet<impl serde::Serialize>) -> Result<String, VaultError> {
    serde_json::to_string(values).map_err(|error| VaultError::Content(error.to_string()))
}
