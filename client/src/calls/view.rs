//! The state that the machine shows to programs.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::{AccountId, CallId, Epoch};

use super::machine::Machine;
use super::messages::in_call;
use super::session::Session;
use crate::model::call::{Call, CallPeer, CallState, OwnCall, OwnCallState};
use crate::model::message::Conversation;
use crate::model::shown_name::ShownName;
use crate::vault::messages::retention::ConversationId;

/// What the vault knows of a conversation with a call.
#[derive(Debug, Clone)]
pub(crate) struct ChatFacts {
    pub(crate) key: Conversation,
    pub(crate) name: Option<ShownName>,
    pub(crate) epoch: Epoch,
    /// Whether its calls ring at all.
    pub(crate) rings: bool,
    /// The line of its running call, if that has arrived.
    pub(crate) line: Option<LineFacts>,
}

/// What the vault knows of a call.
#[derive(Debug, Clone, Copy)]
pub(crate) struct LineFacts {
    pub(crate) caller: AccountId,
    pub(crate) video: bool,
    /// Whether it has just arrived from another account, and this account has neither joined nor declined.
    pub(crate) awaits_response: bool,
}

impl Machine {
    /// Returns the running calls of these conversations.
    pub(crate) fn calls(&self, chats: &BTreeMap<ConversationId, ChatFacts>) -> Vec<Call> {
        chats.iter().filter_map(|(chat, facts)| self.call(*chat, facts)).collect()
    }

    fn call(&self, chat: ConversationId, facts: &ChatFacts) -> Option<Call> {
        let id = self.running_in(chat)?;
        let own = self.active().filter(|own| own.chat == chat);
        let people: BTreeSet<AccountId> = match own {
            Some(own) => own.peers(&self.heard).values().map(|peer| peer.account).collect(),
            None => in_call(&self.heard, chat, id).map(|heard| heard.from.account).collect(),
        };
        let caller = facts.line.filter(|line| line.awaits_response && facts.rings).map(|line| line.caller);
        let rings = self.is_online()
            && !people.contains(&self.me.account)
            && in_call(&self.heard, chat, id)
                .any(|heard| heard.beacon.rings && Some(heard.from.account) == caller);
        let state = match (own, rings) {
            (Some(_), _) => CallState::Joined,
            (None, true) if self.is_in_call() => CallState::Waiting,
            (None, true) => CallState::Ringing,
            (None, false) => CallState::Running,
        };
        Some(Call {
            id,
            chat: facts.key.clone(),
            name: facts.name.clone(),
            is_group: matches!(chat, ConversationId::Room(_)),
            video: facts.line.is_some_and(|line| line.video),
            caller: facts.line.map(|line| line.caller),
            people: people.into_iter().collect(),
            state,
        })
    }

    /// Returns the conversation and the call of the last session, even if that has ended.
    pub(crate) fn own_chat(&self) -> Option<(ConversationId, CallId)> {
        self.own.as_ref().map(|own| (own.chat, own.call))
    }

    /// Returns the last session. `facts` are those of its conversation.
    pub(crate) fn own_call(&self, facts: &ChatFacts) -> Option<OwnCall> {
        let own = self.own.as_ref()?;
        let state = match own.end {
            Some(_) => OwnCallState::Ended,
            None if own.is_calling() => OwnCallState::Calling,
            None => OwnCallState::Active,
        };
        Some(OwnCall {
            session: own.id,
            id: own.call,
            chat: facts.key.clone(),
            video: facts.line.is_some_and(|line| line.video),
            state,
            end: own.end,
            epoch: facts.epoch,
            peers: if own.is_active() { self.peers(own) } else { Vec::new() },
        })
    }

    fn peers(&self, own: &Session) -> Vec<CallPeer> {
        let show = |(device, account)| {
            let (link, problem) = own.links.show(&self.me, &device).unzip();
            CallPeer { device, account, problem: problem.flatten(), link }
        };
        own.peers(&self.heard).into_iter().map(|(device, peer)| (device, peer.account)).map(show).collect()
    }
}
