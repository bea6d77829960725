//! Voice and video calls. The SDK does the signalling, and the program handles the media with WebRTC.

use futures::future::BoxFuture;
use posthouse_spec::cbor::{List, Text};
use posthouse_spec::limits::{MAX_CANDIDATE, MAX_CANDIDATES, MAX_DESCRIPTION, MAX_EPHEMERAL_LEAVES};
use posthouse_spec::{Alias, CallId, CallSession};
use tokio::sync::{broadcast, watch};

use super::Client;
use super::conversation_keys::{conversation_key, key_if_known};
use super::send::store_or_hold;
use crate::calls::{Entry, Local};
use crate::error::ClientError;
use crate::error::call::CallError;
use crate::identity::verification;
use crate::model::body::{Details, MessageBody};
use crate::model::call::{CallEnd, CallLineChange, CallState, CallsState, IceServer};
use crate::model::call_record::{CallRecord, CallSummary, title};
use crate::model::message::Conversation;
use crate::rooms::calls::access;
use crate::sync;
use crate::vault::delivery::outgoing::To;
use crate::vault::messages::retention::ConversationId;
use crate::vault::people::contacts;
use crate::vault::rooms::members;

/// Choices for starting or joining a call.
#[derive(Debug, Clone, Copy, Default)]
#[non_exhaustive]
pub struct CallOptions {
    /// Whether a new call is announced as a video call.
    pub video: bool,
    /// Whether the media go only through the user's relay, so that the peers and their relays do not learn this device's address.
    pub is_private: bool,
}

/// The calls of a client, from [`Client::calls`]. They exist only while a sync runs [until it is cancelled](crate::Until::Cancelled).
///
/// A program follows [`Calls::state`], and keeps one WebRTC connection for each [link](crate::CallLink) in it. Methods that name a
/// session or a link do nothing if that is gone.
#[derive(Clone, Copy)]
pub struct Calls<'a>(&'a Client);

impl std::fmt::Debug for Calls<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Calls").finish_non_exhaustive()
    }
}

impl Client {
    /// Returns the methods for voice and video calls.
    #[must_use]
    pub fn calls(&self) -> Calls<'_> {
        Calls(self)
    }
}

impl<'a> Calls<'a> {
    /// Subscribes to the running calls.
    #[must_use]
    pub fn state(self) -> watch::Receiver<CallsState> {
        self.0.0.calls.state.subscribe()
    }

    /// Subscribes to the changes of calls' lines in the history.
    #[must_use]
    pub fn line_changes(self) -> broadcast::Receiver<CallLineChange> {
        self.0.0.calls.lines.subscribe()
    }

    /// Starts a call, or joins the one that is running in the conversation. This ends the device's present session.
    ///
    /// # Errors
    /// The device is offline, the group is too large, the call is full, or this account cannot write in the conversation.
    pub fn start(
        self,
        with: &'a Conversation,
        options: CallOptions,
    ) -> BoxFuture<'a, Result<CallSession, CallError>> {
        Box::pin(async move {
            let (client, calls) = (self.0, &*self.0.0.calls);
            if calls.with(|machine, _| machine.is_online()) != Some(true) {
                return Err(CallError::Offline);
            }
            let (chat, to) = self.recipient(with).await?;
            if let Some(call) = calls.with(|machine, _| machine.running_in(chat)).flatten() {
                return self.join(call, options);
            }
            let mut tx = client.begin_message(&to, "").await?;
            if access::is_held(tx.vault.db()?, &chat)? {
                return Err(CallError::Held);
            }
            if let ConversationId::Room(_) = chat {
                let room = access::room_of(tx.vault.db()?, &chat)?.ok_or(CallError::Nobody)?;
                if members::count_devices(tx.vault.db()?, &room.room)? > MAX_EPHEMERAL_LEAVES as u64 {
                    return Err(CallError::TooLarge);
                }
            }
            let (id, video, entry) = (CallId::new(rand::random()), options.video, entry(options));
            let details = Details {
                call: Some(CallRecord { id, video, summary: CallSummary::default() }),
                ..Details::default()
            };
            let called = access::called_relays(tx.vault.db()?, &chat)?;
            store_or_hold(&mut tx, &to, MessageBody { details, ..MessageBody::of(title(video)) })?;
            client.finish(tx).await?;
            calls
                .change(|machine, now| machine.start(chat, id, entry, called, now))
                .ok_or(CallError::Offline)?;
            Ok(entry.session)
        })
    }

    /// Returns the conversation of a call, and the recipient of its start.
    async fn recipient(self, with: &Conversation) -> Result<(ConversationId, To), CallError> {
        let context = &*self.0.0;
        let known = key_if_known(context.vault.read().await?.db()?, with)?;
        if let (None, Conversation::With(alias)) = (known, with) {
            self.look_up(alias).await?;
        }
        let mut vault = context.vault.read().await?;
        let chat = conversation_key(vault.db()?, with)?;
        let to = match chat {
            ConversationId::Peer(peer) if peer == context.owner.account.id() => None,
            ConversationId::Peer(peer) => contacts::alias_and_standing(vault.db()?, &peer)?.0.map(To::Person),
            ConversationId::Room(room) => Some(To::Room(room)),
        };
        Ok((chat, to.ok_or(CallError::Nobody)?))
    }

    async fn look_up(self, alias: &Alias) -> Result<(), ClientError> {
        let known = verification::look_up(&self.0.0, alias).await?;
        let mut tx = self.0.0.vault.begin().await?;
        let recognised = verification::update_contact(tx.db()?, &known);
        tx.commit().await?;
        recognised
    }

    /// Joins a running call, which also accepts a ringing one. This ends the device's present session.
    ///
    /// # Errors
    /// The device is offline, or the call has ended or is full.
    pub fn join(self, call: CallId, options: CallOptions) -> Result<CallSession, CallError> {
        let entry = entry(options);
        self.0.0.calls.change(|machine, now| machine.join(call, entry, now)).ok_or(CallError::Offline)??;
        Ok(entry.session)
    }

    /// Declines a call, or else every call that rings. All devices of the account stop ringing. Returns the calls that were declined.
    ///
    /// # Errors
    /// The call has ended, or none rings.
    pub fn decline(self, call: Option<CallId>) -> Result<Vec<CallId>, CallError> {
        let calls = &self.0.0.calls;
        let ringing = || {
            let state = calls.state.borrow();
            let ringing = state
                .calls
                .iter()
                .filter(|call| matches!(call.state, CallState::Ringing | CallState::Waiting));
            ringing.map(|call| call.id).collect()
        };
        let declined: Vec<CallId> = call.map_or_else(ringing, |call| vec![call]);
        for call in &declined {
            calls.change(|machine, _| machine.decline(*call)).ok_or(CallError::NotRinging)??;
        }
        if declined.is_empty() { Err(CallError::NotRinging) } else { Ok(declined) }
    }

    /// Hangs up.
    pub fn leave(self, session: CallSession) {
        self.0.0.calls.change(|machine, now| machine.leave(Some(session), CallEnd::Left, now));
    }

    /// Confirms that the program still handles the media. Call this every five seconds: a session ends after 30 seconds without it.
    pub fn keep(self, session: CallSession) {
        self.0.0.calls.with(|machine, now| machine.keep(session, now));
    }

    /// Sends this side's offer or answer for a link. Only the first one counts.
    ///
    /// # Errors
    /// The description is too long.
    pub fn describe(self, session: CallSession, link: u64, description: &str) -> Result<(), CallError> {
        let too_long = |_| CallError::TooLong { what: "session description", limit: MAX_DESCRIPTION };
        let local = Local::Description(Text::new(description).map_err(too_long)?);
        self.0.0.calls.change(|machine, _| machine.negotiate(session, link, local));
        Ok(())
    }

    /// Sends the ICE candidates that were found after the description.
    ///
    /// # Errors
    /// There are too many, or one is too long.
    pub fn add_candidates(
        self,
        session: CallSession,
        link: u64,
        candidates: &[String],
    ) -> Result<(), CallError> {
        let texts: Result<Vec<_>, _> =
            candidates.iter().map(|candidate| Text::new(candidate.as_str())).collect();
        let texts = texts.map_err(|_| CallError::TooLong { what: "candidate", limit: MAX_CANDIDATE })?;
        let list = List::new(texts)
            .map_err(|_| CallError::TooLong { what: "list of candidates", limit: MAX_CANDIDATES })?;
        self.0.0.calls.change(|machine, _| machine.negotiate(session, link, Local::Candidates(list)));
        Ok(())
    }

    /// Replaces a link that has failed, or that has not connected within about 12 seconds. If a peer's links keep failing without ever
    /// having connected, the attempts become rarer, and a direct call ends.
    pub fn reconnect(self, session: CallSession, link: u64, has_connected: bool) {
        self.0.0.calls.change(|machine, now| machine.reconnect(session, link, has_connected, now));
    }

    /// Returns the TURN server of the user's relay with a new ticket, for a test call. Returns `None` if the relay has none, or does
    /// not answer.
    pub fn own_server(self) -> BoxFuture<'a, Option<IceServer>> {
        Box::pin(sync::own_turn_server(&self.0.0))
    }
}

fn entry(options: CallOptions) -> Entry {
    Entry { session: CallSession::new(rand::random()), is_private: options.is_private }
}
