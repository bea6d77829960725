//! The names of the people whom messages name. They are looked up whenever messages are read, so that an old message
//! calls a person as a new one does.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::account::AliasClaim;
use posthouse_spec::limits::MAX_MENTIONS;
use posthouse_spec::{AccountId, Alias, Signed};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::model::message::{Mention, Message};
use crate::model::moving::ChatNotice;
use crate::model::room::RoomEvent;
use crate::model::shown_name::{Names, ShownName};
use crate::text::mention::mentions_in;
use crate::vault::db::columns::{cbor, id, name, optional_name, optional_text};
use crate::vault::db::sql::Sql as _;

/// The account of this vault.
struct Own {
    account: AccountId,
    alias: Alias,
    name: Option<ShownName>,
}

/// Fills in `mentions` and `names`, and words events with these names. Most messages name nobody, and need no query.
pub(super) fn fill(db: &Connection, messages: &mut [Message]) -> Result<(), VaultError> {
    if messages.iter().all(|message| named(message).is_empty() && typed_mentions(message).is_empty()) {
        return Ok(());
    }
    let own = own(db)?;
    for message in &mut *messages {
        message.mentions = mentions(db, message, &own)?;
    }
    let mut known = look_up(db, &messages.iter().flat_map(named).collect())?;
    known.extend(own.name.map(|name| (own.account, name)));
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

/// Returns the accounts that a message names.
fn named(message: &Message) -> Vec<AccountId> {
    let mut accounts = message.news.as_ref().map(RoomEvent::accounts).unwrap_or_default();
    accounts.extend(message.notice.as_ref().and_then(ChatNotice::account));
    accounts.extend(message.answers.as_ref().and_then(|quote| quote.message.as_ref()?.account));
    accounts.extend(message.reactions.iter().map(|reaction| reaction.account));
    accounts.extend(message.mentions.iter().map(|mention| mention.account));
    accounts
}

/// Returns what follows the `@` of each mention in the text and the quote of a message.
fn typed_mentions(message: &Message) -> BTreeSet<String> {
    let quoted = message.answers.as_ref().and_then(|quote| quote.message.as_ref()?.text.as_deref());
    let mut typed = BTreeSet::new();
    for text in message.text.as_deref().filter(|_| message.news.is_none()).into_iter().chain(quoted) {
        typed.extend(mentions_in(text).take(MAX_MENTIONS).map(|range| text[range][1..].to_ascii_lowercase()));
    }
    typed
}

/// Returns an event in words, if the names of all its people are known.
fn worded(news: &RoomEvent, known: &BTreeMap<AccountId, ShownName>, own: &AccountId) -> Option<String> {
    let name = |account: &AccountId| match known.get(account) {
        Some(name) if account != own => name.to_string(),
        _ => "you".to_owned(),
    };
    news.accounts().iter().all(|account| known.contains_key(account)).then(|| news.line(&name))
}

/// Returns the people who are mentioned: by their alias, or by its first part if only one member has that.
fn mentions(db: &Connection, message: &Message, own: &Own) -> Result<Vec<Mention>, VaultError> {
    let typed = typed_mentions(message);
    if typed.is_empty() {
        return Ok(Vec::new());
    }
    let mut people = BTreeMap::from([(own.account, own.alias.clone())]);
    let take = |row: &Row<'_>| {
        people.insert(id(row, "account", AccountId::from_slice)?, name(row, "alias")?);
        Ok(())
    };
    db.each(
        "SELECT c.account, c.alias FROM json_each(?1) t CROSS JOIN contacts c ON c.alias = t.value
         UNION SELECT c.account, c.alias FROM json_each(?1) t
             CROSS JOIN contacts c ON c.alias > t.value || '@' AND c.alias < t.value || 'A'
         WHERE c.account = ?2 OR EXISTS (SELECT 1 FROM members m WHERE m.room = (SELECT coalesce(current, room) FROM rooms WHERE room = ?3) AND m.account = c.account)",
        params![
            json_list(&typed)?,
            message.peer_account.as_ref().map(|peer| peer.as_bytes().as_slice()),
            message.room.as_ref().map(|room| room.as_bytes().as_slice()),
        ],
        take,
    )?;
    let mention = |typed: String| {
        let mut called = people.iter().filter(|(_, it)| it.name.as_str() == typed || it.to_string() == typed);
        let (account, alias) = called.next().filter(|_| called.next().is_none())?;
        let text = format!("@{typed}");
        Some(Mention { text, account: *account, alias: alias.clone(), own: *account == own.account })
    };
    Ok(typed.into_iter().filter_map(mention).collect())
}

/// Returns the names of those accounts that have an alias, or a name that the user gave them.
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
            account: given.and(Some(&account)),
        };
        known.extend(names.shown().map(|name| (account, name)));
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

fn own(db: &Connection) -> Result<Own, VaultError> {
    let read = |row: &Row<'_>| {
        // The claim names the account. The chain does too, but is slow to validate.
        let claim: Signed<AliasClaim> = cbor(row, "claim")?;
        let claim =
            claim.peek().map_err(|fault| VaultError::Content(format!("this account's claim: {fault}")))?;
        let alias: Alias = name(row, "alias")?;
        let name = Names {
            given: None,
            listed: None,
            chosen: optional_text(row, "chosen")?,
            alias: Some(&alias),
            account: None,
        }
        .shown();
        Ok(Own { account: claim.account, alias, name })
    };
    db.one(
        "SELECT alias, claim, (SELECT value ->> 'name' FROM records WHERE name = 'profile') AS chosen FROM owner",
        &[],
        read,
    )
}

fn json_list(values: &BTreeSet<impl serde::Serialize>) -> Result<String, VaultError> {
    serde_json::to_string(values).map_err(|error| VaultError::Content(error.to_string()))
}
