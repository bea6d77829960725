//! A *peek* finds out what waits at the relay, for a notification, without changing anything.
//!
//! It fetches the mailbox over HTTP, and runs the usual receiving code on a [view](Vault::open_view) of the vault. So commits,
//! invitations, blocks and requests have no second implementation. It opens no socket, and a socket's session is the only place that
//! encrypts messages or acknowledges items. The next sync therefore gets the same items, and decrypts them again.

mod look_ups;
mod ringing;
mod selection;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use posthouse_crypto::sha256;
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::http::MailboxResponse;
use posthouse_spec::client::socket::Push;
use posthouse_spec::{AccountId, Alias, MailboxSeq, Millis, RoomId};
use reqwest::Method;
use rusqlite::Connection;
use serde::{Deserialize, Serialize};

use self::ringing::BeaconWait;
use super::receive::take_one;
use crate::connection::{Domains, Relay};
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::model::call::CallState;
use crate::model::event::Event;
use crate::model::message::Message;
use crate::profile::{Profile, Unlock};
use crate::rooms::client_tx::ClientTx;
use crate::vault::Vault;
use crate::vault::account::owner;
use crate::vault::messages::message;

const DOING: &str = "read the mailbox";

/// A peek at the mailbox of a profile. This is for the web app, and not part of the stable API.
pub struct Peek {
    profile: Profile,
    unlock: Unlock,
    shown: PeekPosition,
    view: Option<Context>,
    mailbox: Option<Mailbox>,
}

/// How far a peek has read. The next one reports the events up to here as old.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PeekPosition {
    last: u64,
    /// The hash of that item. The same number may stand for another item after a move, or after the relay was restored.
    hash: [u8; 32],
}

impl PeekPosition {
    fn of(push: &Push) -> Self {
        Self { last: push.seq.0, hash: sha256(&push.item) }
    }
}

/// The result of a peek.
#[derive(Debug)]
#[non_exhaustive]
pub struct Peeked {
    /// The present address of the account.
    pub alias: Alias,
    /// The events, oldest first. A message is as the later items have left it: edited, deleted or read.
    pub events: Vec<PeekedEvent>,
    /// Whether an item that may cause a push message has arrived since the last peek, even if it has caused no event.
    pub has_waking_items: bool,
    /// Those rooms of the messages in which the vault already has an unread message.
    pub unread_rooms: BTreeSet<RoomId>,
    /// The position for the next peek.
    pub position: PeekPosition,
}

/// An event of a peek.
#[derive(Debug)]
#[non_exhaustive]
pub struct PeekedEvent {
    /// The event. Its local numbers mean nothing outside this peek.
    pub event: Event,
    /// Whether its item has arrived since the last peek.
    pub is_new: bool,
    /// The message that the event's message answers.
    pub quoted: Option<Box<Message>>,
    /// Whether the call that the event's message has started is ringing or running.
    pub call: Option<CallState>,
}

impl PeekedEvent {
    /// Returns the message, if it has started a call that seems to be on.
    fn start(&self) -> Option<&Message> {
        match &self.event {
            Event::Message(message) if self.call.is_some() => Some(message.as_ref()),
            _ => None,
        }
    }
}

/// The fetched items, and what has come of them so far.
struct Mailbox {
    items: Vec<Push>,
    /// The position up to which the vault has the items.
    stored: u64,
    /// The position up to which the last peek has seen the items.
    seen: MailboxSeq,
    /// Whether the look-ups for those items are done.
    has_seen_senders: bool,
    has_waking_items: bool,
    unread_rooms: BTreeSet<RoomId>,
    position: PeekPosition,
    /// Each with whether it is new.
    events: Vec<(Event, bool)>,
    beacons: BeaconWait,
}

impl Peek {
    /// Prepares a peek. `shown` is the position of the last one.
    #[must_use]
    pub fn new(profile: Profile, unlock: Unlock, shown: PeekPosition) -> Self {
        Self { profile, unlock, shown, view: None, mailbox: None }
    }

    /// Runs the peek. `patience` limits each wait for the accounts of senders that the vault does not know.
    ///
    /// In a browser, a read fails if that part of the file is not in memory yet. The caller then loads the part and calls this again,
    /// which continues with the item that has failed.
    ///
    /// # Errors
    /// The vault cannot be read or is of another version, or the relay does not return the mailbox.
    pub fn run(&mut self, patience: Duration) -> BoxFuture<'_, Result<Peeked, ClientError>> {
        Box::pin(async move {
            let context = match &mut self.view {
                Some(context) => {
                    context.vault.reopen_view(&self.profile).await?;
                    &*context
                }
                none => &*none.insert(Box::pin(open(&self.profile, &self.unlock)).await?),
            };
            let mailbox = match &mut self.mailbox {
                Some(mailbox) => mailbox,
                none => none.insert(Box::pin(fetch(context, self.shown)).await?),
            };
            Box::pin(mailbox.read(context, patience)).await
        })
    }
}

/// Opens a view. Unlike an ordinary start, this deletes no old messages and replaces no device.
async fn open(profile: &Profile, unlock: &Unlock) -> Result<Context, ClientError> {
    let vault = Vault::open_view(profile, unlock).await?;
    let owner = owner::load(vault.read().await?.db()?)?;
    let owner = owner.ok_or_else(|| VaultError::Missing(profile.dir().to_owned()))?;
    let domains = Domains::from_environment();
    let relay =
        Relay::new(domains.own_relay(&owner.alias.domain, &owner.relay_url).await?)?.with_brief_sessions();
    let context = Context::new(Arc::new(vault), relay, domains, owner);
    context.enrolled()?;
    Ok(context)
}

async fn items_after(context: &Context, after: u64) -> Result<Vec<Push>, ClientError> {
    let path = format!("/v1/mailbox?after={after}");
    let MailboxResponse { items, colleagues } =
        context.relay.ask(&context.owner, DOING, Method::GET, &path, None::<&()>).await?;
    *context.signals.colleagues.lock() = colleagues;
    context.signals.set_clock_offset(context.relay.clock_offset().await);
    let pushes = items.into_iter().map(|waiting| {
        let item =
            Octets::new(waiting.item.0).map_err(|fault| context.relay.wrong(DOING, &fault.to_string()));
        item.map(|item| Push { seq: MailboxSeq(waiting.seq), item })
    });
    pushes.collect()
}

/// Processes an item in a transaction of its own, so that a failed read repeats only that item.
async fn process(context: &Context, push: &Push) -> Result<Vec<Event>, ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    take_one(&mut tx, push)?;
    owner::set_cursor(tx.vault.db()?, push.seq)?;
    let (events, _) = tx.commit().await?;
    Ok(events)
}

async fn fetch(context: &Context, shown: PeekPosition) -> Result<Mailbox, ClientError> {
    let stored = owner::positions(context.vault.read().await?.db()?)?.cursor.0;
    let items = items_after(context, stored).await?;
    let position = items.last().map(PeekPosition::of).unwrap_or_default();
    let is_waiting = items.iter().any(|push| push.seq.0 == shown.last && PeekPosition::of(push) == shown);
    let seen = if is_waiting { shown.last } else { stored };
    let has_waking_items = items.iter().any(|push| push.seq.0 > seen && selection::may_wake(push));
    Ok(Mailbox {
        items,
        stored,
        seen: MailboxSeq(seen),
        has_seen_senders: false,
        has_waking_items,
        unread_rooms: BTreeSet::new(),
        position,
        events: Vec::new(),
        beacons: BeaconWait::default(),
    })
}

impl Mailbox {
    /// Processes the items that the view does not have yet.
    async fn read(&mut self, context: &Context, patience: Duration) -> Result<Peeked, ClientError> {
        let mut cursor = owner::positions(context.vault.read().await?.db()?)?.cursor;
        if cursor.0 == self.stored {
            self.start(context).await?;
        }
        for push in &self.items {
            if push.seq <= cursor {
                continue;
            }
            let is_new = push.seq > self.seen;
            // Otherwise a message that has waited for its sender would count as new each time.
            if is_new && !self.has_seen_senders {
                look_ups::run(context, patience, |event| self.events.push((event, false))).await?;
                self.has_seen_senders = true;
            }
            let events = process(context, push).await?;
            self.events.extend(events.into_iter().map(|event| (event, is_new)));
            cursor = push.seq;
        }
        let has_new_items = self.position.last > self.seen.0;
        look_ups::run(context, patience, |event| self.events.push((event, has_new_items))).await?;
        let (own, relay_time) = (context.owner.account.id(), context.relay.own_time().await);
        let mut events = current(context.vault.read().await?.db()?, &self.events, &own, relay_time)?;
        let starts = events.iter().filter_map(PeekedEvent::start).collect();
        let silent = Box::pin(self.beacons.silent(context, starts)).await?;
        if !silent.is_empty() {
            // The ringing also ends if another device answers during the wait, and that is no missed call. Whatever else has arrived is
            // left to the next peek, because the position stays.
            for push in Box::pin(items_after(context, cursor.0.max(self.position.last))).await? {
                process(context, &push).await?;
            }
            events = current(context.vault.read().await?.db()?, &self.events, &own, relay_time)?;
            for peeked in &mut events {
                if peeked.start().is_some_and(|start| silent.contains(&start.local)) {
                    peeked.call = None;
                }
            }
        }
        Ok(Peeked {
            alias: context.owner.alias.clone(),
            events,
            has_waking_items: self.has_waking_items,
            unread_rooms: self.unread_rooms.clone(),
            position: self.position,
        })
    }

    /// Reads what must be known before the first item changes the view.
    async fn start(&mut self, context: &Context) -> Result<(), ClientError> {
        let mut reader = context.vault.read().await?;
        let rooms = selection::rooms(reader.db()?, &self.items)?;
        for room in &rooms {
            if message::has_unread(reader.db()?, &room.chat)? {
                self.unread_rooms.insert(room.chat);
            }
        }
        selection::thin_out(&mut self.items, self.seen, &rooms);
        self.has_seen_senders = self.seen.0 <= self.stored;
        self.events.clear();
        Ok(())
    }
}

/// Returns the events with the current state of their messages. Messages that are gone are left out.
fn current(
    db: &Connection,
    events: &[(Event, bool)],
    own: &AccountId,
    relay_time: Millis,
) -> Result<Vec<PeekedEvent>, VaultError> {
    let mut current = Vec::new();
    for (event, is_new) in events {
        let (event, quoted, call) = match event {
            Event::Message(told) => {
                let Some(now) = message::by_local(db, told.local)? else { continue };
                let answered = now.answers.as_ref().and_then(|answers| answers.message.as_ref());
                let quoted = answered.map(|answered| message::by_local(db, answered.local)).transpose()?;
                let call = ringing::state(db, own, &now, relay_time)?;
                (Event::Message(Box::new(now)), quoted.flatten().map(Box::new), call)
            }
            other => (other.clone(), None, None),
        };
        current.push(PeekedEvent { event, is_new: *is_new, quoted, call });
    }
    Ok(current)
}
