//! The transaction that processes incoming items and stores the user's actions: a vault transaction,
//! the events that are reported after the commit, and the limits for deferred items.

use std::collections::HashMap;
use std::sync::Arc;

use posthouse_crypto::Account;
use posthouse_crypto::message_id;
use posthouse_spec::AccountId;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::client::Delivery;
use posthouse_spec::content::{Extras, MimiContent, Unread};
use posthouse_spec::{MessageId, Millis, RoomId};

use crate::clock;
use crate::context::calls::{Received, SharedCalls};
use crate::context::{Context, Signals};
use crate::error::{ClientError, VaultError};
use crate::model::call::CallLineChange;
use crate::model::event::{Event, Notice};
use crate::vault::Tx;
use crate::vault::account::owner::Owner;
use crate::vault::delivery::outbox;
use crate::vault::messages::deferred::QueueLoad;
use crate::vault::messages::system_messages::ControlMessage;
use crate::vault::messages::unattributed::Unattributed;
use crate::vault::messages::{deferred, message, system_messages};
use crate::vault::rooms::{chat_log, room, roster_checks};

/// Maximum number of deferred messages for one room: enough for a month of lively chat.
const MAX_HELD_ITEMS: u64 = 10_000;
/// Maximum size of the deferred messages for one room, bytes: 64 MiB.
const MAX_HELD_BYTES: u64 = 64 * 1024 * 1024;
/// Maximum number of deferred items for unknown rooms.
const MAX_STRAYS: u64 = 1024;
/// Time that a late invitation has before the rooms are compared, milliseconds.
const COMPARE_DELAY_MS: u64 = 5_000;

/// Result of processing an item.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ItemOutcome {
    /// The item was processed.
    Done,
    /// The item must be deferred.
    Later,
}

/// A vault transaction, with the events and wake-ups that follow its commit.
pub(crate) struct ClientTx<'a> {
    pub(crate) vault: Tx<'a>,
    /// Account and device of this vault.
    pub(crate) owner: &'a Owner,
    /// Time at which the transaction began.
    pub(crate) now: Millis,
    /// Whether there is work that needs requests to the relay.
    pub(crate) work: bool,
    /// Whether the timer of a disappearing message has started.
    pub(crate) timers: bool,
    /// Whether another own device is waiting for the history.
    pub(crate) guests: bool,
    /// Whether another own device offers the history.
    pub(crate) offers: bool,
    /// Whether files are to be uploaded again, or were deleted.
    pub(crate) files: bool,
    /// Room that this transaction joins.
    pub(crate) joining: Option<RoomId>,
    /// Signals for the running calls.
    pub(crate) call_inputs: Vec<Received>,
    /// Changes of the lines of calls.
    pub(crate) call_lines: Vec<CallLineChange>,
    calls: &'a SharedCalls,
    signals: &'a Signals,
    events: Vec<Event>,
    loads: HashMap<RoomId, QueueLoad>,
}

impl<'a> ClientTx<'a> {
    /// Begins a transaction.
    pub(crate) async fn begin(context: &'a Context) -> Result<Self, VaultError> {
        Ok(Self {
            vault: context.vault.begin().await?,
            owner: &context.owner,
            now: clock::now(),
            work: false,
            timers: false,
            guests: false,
            offers: false,
            files: false,
            joining: None,
            call_inputs: Vec::new(),
            call_lines: Vec::new(),
            calls: &context.calls,
            signals: &context.signals,
            events: Vec::new(),
            loads: HashMap::new(),
        })
    }

    /// Returns the time at which the transaction began, by the relay's clock if the local one is
    /// wrong.
    pub(crate) fn time(&self) -> Millis {
        self.signals.correct_time(self.now)
    }

    /// Converts a time of this device's clock to the relay's clock.
    pub(crate) fn relay_time(&self, time: Millis) -> Millis {
        self.signals.correct_time(time)
    }

    /// Converts a time of the relay's clock to this device's clock.
    pub(crate) fn local_time(&self, time: Millis) -> Millis {
        self.signals.local_time(time)
    }

    /// Checks whether items are live: everything that waited in the mailbox before this connection
    /// has been processed.
    pub(crate) fn is_live(&self) -> bool {
        self.signals.is_caught_up()
    }

    /// Reports an event after the commit.
    pub(crate) fn emit(&mut self, event: Event) {
        self.events.push(event);
    }

    /// Stores the id of a message that is not shown. Returns `None` if it was received before.
    pub(crate) fn note_control(&mut self, message: &Unattributed) -> Result<Option<MessageId>, ClientError> {
        let id = message_id(&message.account, &message.room, &message.content);
        let control = ControlMessage {
            room: &message.room,
            account: &message.account,
            id: &id,
            sent: message.received,
            body_hash: &message.body_hash,
        };
        let now = self.now;
        Ok(system_messages::note_control(self.vault.db()?, &control, now)?.then_some(id))
    }

    /// Queues content that only clients read, for exactly this room. Returns its local number.
    pub(crate) fn queue_control(&mut self, room: &RoomId, content: &[u8]) -> Result<u64, ClientError> {
        let local = system_messages::insert_control(
            self.vault.db()?,
            room,
            &self.owner.account.id(),
            content,
            self.now,
        )?;
        outbox::intend_for_room(self.vault.db()?, local)?;
        Ok(local)
    }

    /// Queues a request or a statement for the clients in a room.
    pub(crate) fn tell(&mut self, room: &RoomId, unread: &Unread) -> Result<(), ClientError> {
        self.tell_as_of(room, unread, self.time()).map(drop)
    }

    /// Queues a statement about members. It does not wait while a removed person is in the room, because the answer may be that they
    /// were added again.
    pub(crate) fn tell_of_members(&mut self, room: &RoomId, unread: &Unread) -> Result<(), ClientError> {
        let local = self.tell_as_of(room, unread, self.time())?;
        Ok(outbox::send_despite_removals(self.vault.db()?, local)?)
    }

    /// Queues a statement about a decision of an earlier time. Returns its local number.
    pub(crate) fn tell_as_of(
        &mut self,
        room: &RoomId,
        unread: &Unread,
        time: Millis,
    ) -> Result<u64, ClientError> {
        let content = MimiContent::unread(rand::random(), unread)
            .with_extras(&Extras { written: Some(time), ..Extras::default() });
        self.queue_control(room, &content.to_cbor())
    }

    /// Reports a notice to the user after the commit.
    pub(crate) fn notice(&mut self, code: &str, detail: String, room: Option<RoomId>) {
        tracing::warn!(code, detail, "notice");
        self.emit(Event::Notice(Notice { code: code.to_owned(), detail, alias: None, room }));
    }

    /// Reports a stored message after the commit.
    pub(crate) fn emit_message(&mut self, local: u64) -> Result<(), VaultError> {
        if let Some(message) = message::by_local(self.vault.db()?, local)? {
            self.emit(Event::Message(Box::new(message)));
        }
        Ok(())
    }

    /// Makes open chats read their timelines again if this transaction has added a notice to them. This stands in for its events.
    pub(crate) fn log_notices(&mut self) -> Result<(), VaultError> {
        for event in &self.events {
            if let Event::Message(line) = event
                && let (Some(room), Some(_)) = (&line.room, &line.notice)
            {
                let db = self.vault.db()?;
                chat_log::note_import(db, room::chat_id(db, room)?.as_bytes(), true)?;
            }
        }
        Ok(())
    }

    /// Defers an item. Returns `false` if a message or an invitation exceeds the limits. All other items are rare
    /// and necessary for the room, so they have no limit.
    pub(crate) fn defer(&mut self, room: &RoomId, item: &Delivery) -> Result<bool, ClientError> {
        let load = match self.loads.get(room) {
            Some(load) => *load,
            None => deferred::load(self.vault.db()?, room)?,
        };
        let full = load.items >= MAX_HELD_ITEMS || load.bytes >= MAX_HELD_BYTES;
        if full && let Delivery::Message(_) | Delivery::Welcome(_) = item {
            return Ok(false);
        }
        let bytes = deferred::push(self.vault.db()?, room, item)?;
        self.loads.insert(*room, QueueLoad { items: load.items + 1, bytes: load.bytes + bytes });
        Ok(true)
    }

    /// Defers an item for an unknown room, whose invitation may be late. If it does not come, this device asks for another one.
    pub(crate) fn defer_unknown(&mut self, room: &RoomId, item: &Delivery) -> Result<(), ClientError> {
        if deferred::count_unknown(self.vault.db()?)? < MAX_STRAYS {
            deferred::push(self.vault.db()?, room, item)?;
        }
        self.compare_rooms_soon()
    }

    /// Lets the sync compare this device's rooms with the relay's rosters.
    pub(crate) fn compare_rooms_soon(&mut self) -> Result<(), ClientError> {
        let due = self.now.after(COMPARE_DELAY_MS);
        self.work = true;
        Ok(roster_checks::hasten(self.vault.db()?, due)?)
    }

    /// Returns an account, as far as its chain is known here.
    pub(crate) fn account_of(&mut self, account: &AccountId) -> Result<Option<Arc<Account>>, ClientError> {
        if *account == self.owner.account.id() {
            return Ok(Some(self.owner.account.now()));
        }
        Ok(self.vault.account(account)?)
    }

    /// Commits the transaction. Returns the events to report, and whether there is work.
    pub(crate) async fn commit(mut self) -> Result<(Vec<Event>, bool), VaultError> {
        for event in &mut self.events {
            if let Event::Notice(Notice { room: Some(room), .. }) = event {
                *room = room::chat_id(self.vault.db()?, room)?;
            }
        }
        self.vault.commit().await?;
        for received in self.call_inputs {
            self.calls.receive(received);
        }
        for change in self.call_lines {
            // Fails if nobody listens.
            let _ = self.calls.lines.send(change);
        }
        if self.timers {
            self.signals.timers.notify_one();
        }
        if self.guests {
            self.signals.guests.notify_one();
        }
        // The history waits for the rooms that have not added this device yet.
        if self.offers || self.events.iter().any(|event| matches!(event, Event::RoomChanged { .. })) {
            self.signals.history.notify_one();
        }
        if self.files {
            self.signals.files.notify_waiters();
        }
        Ok((self.events, self.work))
    }
}
