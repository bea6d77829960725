//! Sending, replying and forwarding. A message is stored first, which needs no network. A running sync sends it
//! at once.

use posthouse_runtime::task::pause;
use posthouse_spec::cbor::List;
use posthouse_spec::limits::MAX_TEXT;
use posthouse_spec::{AccountId, Alias, RoomId};
use rusqlite::Connection;

use super::Client;
use super::rooms::{context_and_role, not_allowed, usable_room};
use crate::error::file::FileFault;
use crate::error::message::MarkFault;
use crate::error::{ClientError, VaultError};
use crate::model::body::{Details, Expiry, Mentions, MessageBody};
use crate::model::message::{Conversation, Message, MessageState, Sent, SentToRoom};
use crate::rooms::client_tx::ClientTx;
use crate::rooms::commits::leaf_renewal;
use crate::rooms::inbound::slots::rounded;
use crate::rooms::moving::open_moves::waiting_reason;
use crate::rooms::profiles::introduction;
use crate::rooms::teams::group_mentions;
use crate::vault::account::records;
use crate::vault::delivery::outgoing::To;
use crate::vault::delivery::{outbox, outgoing, send_keys, slot_state};
use crate::vault::drafts::place::DraftChat;
use crate::vault::drafts::texts;
use crate::vault::files::uploads;
use crate::vault::messages::retention::ConversationId;
use crate::vault::messages::{actions, message};
use crate::vault::people::contacts::Relationship;
use crate::vault::people::{contacts, deleted_accounts, mentionable};
use crate::vault::rooms::facts::Subject;
use crate::vault::rooms::{facts, room};

impl Client {
    /// Queues a text for a person. A sync sends it, and creates the direct room if there is none. A text for the
    /// own alias is a note to self, which only the account's other devices get.
    ///
    /// # Errors
    /// The text is too long, the person is blocked or deleted, or the vault cannot be written.
    ///
    /// # Examples
    /// ```
    /// use std::time::Duration;
    ///
    /// use posthouse_client::Until;
    /// use tokio::sync::mpsc;
    ///
    /// # async fn example(client: posthouse_client::Client) -> Result<(), posthouse_client::ClientError> {
    /// let sent = client.send(&"bob@b.example".parse()?, "Hello").await?;
    /// let (events, _) = mpsc::channel(1);
    /// client.sync(Until::Idle { timeout: Duration::from_secs(30) }, events).await?;
    /// println!("The message is {}", client.message(sent.local).await?.state.name());
    /// # Ok(())
    /// # }
    /// ```
    pub async fn send(&self, to: &Alias, text: &str) -> Result<Sent, ClientError> {
        let local = self.queue_message(&To::Person(to.clone()), MessageBody::of(text)).await?;
        Ok(Sent { local, to: to.clone(), state: MessageState::Queued })
    }

    /// Queues a text for a group or an announcement room.
    ///
    /// # Errors
    /// The text is too long, there is no such room, it is closed, the role does not permit writing, or the vault
    /// cannot be written.
    pub async fn send_to_room(&self, room: &RoomId, text: &str) -> Result<SentToRoom, ClientError> {
        let local = self.queue_message(&To::Room(*room), MessageBody::of(text)).await?;
        Ok(SentToRoom { local, room: *room, state: MessageState::Queued })
    }

    /// Queues all these texts or none, with one flush of the disk. Returns their local numbers.
    ///
    /// # Errors
    /// As for [`Client::send`] and [`Client::send_to_room`].
    pub async fn send_texts(&self, to: &Conversation, texts: &[&str]) -> Result<Vec<u64>, ClientError> {
        texts.iter().copied().try_for_each(check_length)?;
        let to = To::from(to);
        let (mut tx, mut locals) = (self.begin_message(&to, "").await?, Vec::new());
        for text in texts {
            pause().await;
            locals.push(store_or_hold(&mut tx, &to, MessageBody::of(text))?);
        }
        self.finish(tx).await?;
        Ok(locals)
    }

    /// Queues a reply to a message, in the same conversation. Returns the local number of the reply.
    ///
    /// # Errors
    /// There is no such message, it has no text or was not sent yet, or as for [`Client::send`] and
    /// [`Client::send_to_room`].
    pub async fn reply(&self, local: u64, text: &str) -> Result<u64, ClientError> {
        let message = self.message(local).await?;
        let in_reply_to = Some(message.shared_id()?);
        if message.text.is_none() {
            return Err(MarkFault::NoText(local).into());
        }
        let to = self.reply_target(&message).await?;
        self.queue_message(&to, MessageBody { in_reply_to, ..MessageBody::of(text) }).await
    }

    /// Queues a copy of a message's text and files, marked as forwarded. Returns the local number of the copy.
    ///
    /// # Errors
    /// There is no such message, it is a system notice, it is empty or has a view-once file, or as for
    /// [`Client::send`] and [`Client::send_to_room`].
    pub async fn forward(&self, local: u64, to: &Conversation) -> Result<u64, ClientError> {
        self.forward_body(self.forwarded_body(local).await?, to).await
    }

    /// Queues a copy of one file of a message, without its caption. The first file has the number 1.
    ///
    /// # Errors
    /// The message has no such file, or as for [`Client::forward`].
    pub async fn forward_file(&self, local: u64, number: u64, to: &Conversation) -> Result<u64, ClientError> {
        self.forward_body(self.forwarded_file(local, number).await?, to).await
    }

    async fn forward_body(&self, body: MessageBody, to: &Conversation) -> Result<u64, ClientError> {
        let to = To::from(to);
        let mut tx = self.begin_message(&to, &body.text).await?;
        let new = store_or_hold(&mut tx, &to, body.clone())?;
        self.finish_with_uploads(tx, &body, &[new]).await?;
        Ok(new)
    }

    /// Returns a message as it is forwarded.
    pub(super) async fn forwarded_body(&self, local: u64) -> Result<MessageBody, ClientError> {
        let original = self.message(local).await?;
        original.check_written()?;
        let text = original.text.ok_or(MarkFault::NoText(local))?;
        let details = message::details(self.0.vault.read().await?.db()?, local)?;
        if details.files.iter().any(|file| file.once) {
            return Err(MarkFault::ViewOnce(local).into());
        }
        if text.is_empty() && details.files.is_empty() {
            return Err(MarkFault::NoText(local).into());
        }
        Ok(MessageBody {
            details: Details { forwarded: true, failure: None, origin: None, imported: None, ..details },
            ..MessageBody::of(&text)
        })
    }

    /// Returns one file of a message as it is forwarded.
    pub(super) async fn forwarded_file(&self, local: u64, number: u64) -> Result<MessageBody, ClientError> {
        let files = self.forwarded_body(local).await?.details.files;
        let found = (1..).zip(files).find(|(at, _)| *at == number);
        let files = vec![found.ok_or(FileFault::Unknown { local, number })?.1];
        Ok(MessageBody {
            details: Details { forwarded: true, files, ..Details::default() },
            ..MessageBody::of("")
        })
    }

    /// Stores that the own relay is to keep the files of `body` for each of these messages, and commits.
    pub(super) async fn finish_with_uploads(
        &self,
        mut tx: ClientTx<'_>,
        body: &MessageBody,
        locals: &[u64],
    ) -> Result<(), ClientError> {
        for local in locals {
            for file in &body.details.files {
                uploads::put(tx.vault.db()?, *local, &file.blob)?;
            }
        }
        self.finish(tx).await?;
        self.0.signals.files.notify_waiters();
        Ok(())
    }

    /// Sends a failed message again, with its files. A new message replaces it. Returns the local number of the
    /// new one.
    ///
    /// # Errors
    /// There is no such message, it has not failed, or as for [`Client::send`] and [`Client::send_to_room`].
    pub async fn retry(&self, local: u64) -> Result<u64, ClientError> {
        let to = self.recipient_of(&self.message(local).await?).await?;
        let mut tx = self.begin_message(&to, "").await?;
        // Read in the transaction, so that two calls send it once.
        let failed = message::by_local(tx.vault.db()?, local)?;
        let failed = failed.ok_or(ClientError::UnknownMessage(local))?;
        if failed.state != MessageState::Failed {
            return Err(MarkFault::NotFailed(local).into());
        }
        failed.check_written()?;
        let text = failed.text.ok_or(MarkFault::NoText(local))?;
        let details = Details { failure: None, imported: None, ..message::details(tx.vault.db()?, local)? };
        let blobs: Vec<_> = details.files.iter().map(|file| file.blob).collect();
        let in_reply_to = failed.answers.map(|answered| answered.id);
        let body = MessageBody { in_reply_to, details, ..MessageBody::of(&text) };
        let new = store_or_hold(&mut tx, &to, body)?;
        for blob in &blobs {
            uploads::put(tx.vault.db()?, new, blob)?;
        }
        uploads::release(tx.vault.db()?, local)?;
        actions::hide(tx.vault.db()?, local)?;
        if let Some(id) = failed.id {
            let now = tx.now;
            records::set(tx.vault.db()?, &format!("hidden/{id}"), Some("true".to_owned()), now)?;
        }
        self.finish(tx).await?;
        self.share_changes();
        self.0.signals.files.notify_waiters();
        Ok(new)
    }

    pub(super) async fn queue_message(&self, to: &To, body: MessageBody) -> Result<u64, ClientError> {
        let mut tx = self.begin_message(to, &body.text).await?;
        let local = store_or_hold(&mut tx, to, body)?;
        self.finish(tx).await?;
        Ok(local)
    }

    /// Begins a transaction, after checking that the text may be sent to this recipient.
    pub(super) async fn begin_message(&self, to: &To, text: &str) -> Result<ClientTx<'_>, ClientError> {
        self.0.enrolled()?;
        check_length(text)?;
        let mut tx = ClientTx::begin(&self.0).await?;
        match to {
            To::Person(alias) => check_person(&mut tx, alias)?,
            To::Room(room) => check_writes(&mut tx, room)?,
        }
        Ok(tx)
    }

    /// Returns the recipient of an own message, also if it was not sent yet.
    pub(super) async fn recipient_of(&self, message: &Message) -> Result<To, ClientError> {
        // The account of a person is unknown until the first message to them was sent.
        if message.peer_account.is_none() && message.room.is_none() {
            return message.peer.clone().map(To::Person).ok_or(ClientError::UnknownMessage(message.local));
        }
        self.reply_target(message).await
    }

    /// Returns the recipient of replies and reactions to a message.
    pub(super) async fn reply_target(&self, message: &Message) -> Result<To, ClientError> {
        let Some(peer) = &message.peer_account else {
            let room = message.room.ok_or(ClientError::UnknownMessage(message.local))?;
            return Ok(To::Room(room));
        };
        if *peer == self.0.owner.account.id() {
            return Ok(To::Person(self.0.owner.alias.clone()));
        }
        let mut reader = self.0.vault.read().await?;
        alias_of(reader.db()?, peer)
    }
}

/// Stores a message as [`store_outgoing`] does, with the reason if it has to wait for its room.
pub(super) fn store_or_hold(tx: &mut ClientTx<'_>, to: &To, body: MessageBody) -> Result<u64, ClientError> {
    let key = body.send_key.clone();
    let local = store_outgoing(tx, to, body)?;
    if let Some(key) = key {
        send_keys::put(tx.vault.db()?, &key, local)?;
    }
    if let To::Room(room) = to
        && room::is_awaited(tx.vault.db()?, room)?
    {
        let reason = waiting_reason(tx.vault.db()?, room)?;
        message::set_state(tx.vault.db()?, local, MessageState::Queued, Some(&reason))?;
    }
    Ok(local)
}

/// Stores a message for a recipient that was checked before. Returns its local number.
pub(super) fn store_outgoing(
    tx: &mut ClientTx<'_>,
    to: &To,
    mut body: MessageBody,
) -> Result<u64, ClientError> {
    let within = conversation_of(tx, to)?;
    if let Some(within) = &within {
        let timer = facts::find(tx.vault.db()?, within, &Subject::Timer)?.and_then(|fact| fact.value);
        body.expiry = timer.map(Expiry::AfterReading);
    }
    if body.details.call.is_none() {
        finish_draft(tx, to, within.as_ref(), &body)?;
    }
    let mentioning = body.details.mentioning.as_ref().unwrap_or(&body.text);
    body.mentions = mentions(tx, to, mentioning)?;
    body.details.group_mentions = match to {
        To::Room(room) if !body.details.forwarded => {
            group_mentions::in_own_text(tx.vault.db()?, room, mentioning)?
        }
        _ => Vec::new(),
    };
    let (own, now) = (tx.owner.account.id(), tx.now);
    if let To::Room(chat) = to {
        leaf_renewal::before_text(tx, chat)?;
    }
    introduction::before_text(tx, to, within.as_ref())?;
    let local = outgoing::insert(tx.vault.db()?, to, &own, &body, now)?;
    outbox::intend_to(tx.vault.db()?, local, to)?;
    slot_state::set_active(tx.vault.db()?, rounded(now))?;
    Ok(local)
}

/// Deletes the draft from which a message was made: a queued one with its key, or else what it has of the chat's own draft.
fn finish_draft(
    tx: &mut ClientTx<'_>,
    to: &To,
    within: Option<&ConversationId>,
    body: &MessageBody,
) -> Result<(), VaultError> {
    let now = tx.now;
    let db = tx.vault.db()?;
    if let Some(key) = &body.send_key
        && texts::delete_queued(db, key)?
    {
        return Ok(());
    }
    if let To::Person(alias) = to {
        texts::finish_text(db, &DraftChat::Address(alias.clone()), &body.text, now)?;
    }
    let Some(within) = within else { return Ok(()) };
    texts::finish_text(db, &DraftChat::Known(*within), &body.text, now)?;
    match &body.in_reply_to {
        Some(answered) => texts::finish_reply(db, within, answered, now),
        None => Ok(()),
    }
}

/// Returns an account's current alias. An alias that has passed to another account does not count.
fn alias_of(db: &Connection, peer: &AccountId) -> Result<To, ClientError> {
    let (alias, _) = contacts::alias_and_standing(db, peer)?;
    alias.map(To::Person).ok_or_else(|| ClientError::UnknownConversation(format!("with account {peer}")))
}

pub(super) fn check_length(text: &str) -> Result<(), ClientError> {
    if text.len() > MAX_TEXT {
        return Err(ClientError::TextTooLong { len: text.len(), limit: MAX_TEXT });
    }
    Ok(())
}

/// Checks that this account may write to a person.
pub(super) fn check_person(tx: &mut ClientTx<'_>, alias: &Alias) -> Result<(), ClientError> {
    if *alias == tx.owner.alias {
        return Ok(());
    }
    match contacts::named(tx.vault.db()?, alias)? {
        Some((_, Relationship::Blocked)) => Err(ClientError::Blocked(alias.clone())),
        Some((account, _)) if deleted_accounts::find(tx.vault.db()?, &account)?.is_some() => {
            Err(ClientError::AccountDeleted(alias.clone()))
        }
        _ => Ok(()),
    }
}

/// Checks that this account may write in a room. If the room has not added this device yet, the message may wait
/// for that.
pub(super) fn check_writes(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    if room::is_awaited(tx.vault.db()?, room)? {
        return Ok(());
    }
    let row = usable_room(tx, room)?;
    let (context, role) = context_and_role(tx, &row)?;
    if role < context.policy.write {
        return Err(not_allowed("write", context.policy.write, role));
    }
    Ok(())
}

/// Returns the conversation with a recipient, if there is one yet.
fn conversation_of(tx: &mut ClientTx<'_>, to: &To) -> Result<Option<ConversationId>, ClientError> {
    Ok(match to {
        To::Room(room) => Some(ConversationId::Room(room::chat_id(tx.vault.db()?, room)?)),
        To::Person(alias) if *alias == tx.owner.alias => Some(ConversationId::Peer(tx.owner.account.id())),
        To::Person(alias) => {
            contacts::named(tx.vault.db()?, alias)?.map(|(peer, _)| ConversationId::Peer(peer))
        }
    })
}

/// Returns the people in the conversation that a text mentions.
pub(super) fn mentions(tx: &mut ClientTx<'_>, to: &To, text: &str) -> Result<Mentions, ClientError> {
    if !text.contains('@') {
        return Ok(Mentions::default());
    }
    let Some(conversation) = conversation_of(tx, to)? else { return Ok(Mentions::default()) };
    let db = tx.vault.db()?;
    let own = mentionable::own(db)?;
    let mut accounts = mentionable::in_conversation(db, conversation.id(), &own)?.notified_by(text);
    accounts.retain(|account| *account != own.account);
    List::new(accounts).map_err(|fault| VaultError::Content(format!("whom a text mentions: {fault}")).into())
}
