//! How events of the vault change the screen.

use posthouse_client::{
    Call, CallState, CallsState, ChangeState, Conversation, MessageKind, MessageUpdate, TypingUpdate,
};
use posthouse_service::command::Request;
use posthouse_service::command::person::PersonCommand;
use posthouse_service::output::line::Line;
use posthouse_service::view::{MessageView, chat_key, reaction_to_notify};
use posthouse_spec::{Millis, RoomId};

use super::colleagues::Colleagues;
use super::slash::{change_news, join_news};
use super::state::{Connection, State};
use super::tasks::Purpose;
use crate::output::style::clean;
use crate::output::text::call;

impl State {
    /// Takes an event of the vault.
    pub(crate) fn on_line(&mut self, line: Line, now: Millis) {
        match line {
            Line::Connected { .. } => self.connection = Connection::Connecting,
            Line::CatchingUp { left } => self.backlog = left,
            Line::CaughtUp => {
                self.connection = Connection::Connected;
                self.reload_all();
                self.run(Purpose::Colleagues(String::new()), Colleagues::probe());
            }
            Line::Disconnected { reason, .. } => {
                if self.connection != Connection::Disconnected {
                    self.say(format!("offline: {}. Your messages will be sent later", clean(&reason)), now);
                }
                self.connection = Connection::Disconnected;
            }
            Line::Message(message) => self.receive(&message, now),
            Line::Marked(marked) => self.receive_mark(&marked, now),
            // The new owner of the vault knows nothing of the calls of the last one.
            Line::Listening { .. } => self.calls = CallsState::default(),
            Line::Calls(calls) => self.receive_calls(calls, now),
            Line::CallUpdated(message) => {
                message.chat.iter().for_each(|with| self.reload_chat(with.clone()));
                self.reload_if_open(message.room);
            }
            Line::CallMerged { .. } => self.reload_all(),
            Line::Disappeared { .. } => self.reload_messages(),
            Line::Delivery(delivery) => {
                // The first message of a chat comes before its room.
                let is_shown = self.chat().is_some_and(|chat| chat.messages.index(delivery.local).is_some());
                if is_shown || self.is_open(delivery.room) {
                    self.reload_messages();
                }
                if let Some(room) = delivery.room {
                    self.reload_chat(Conversation::Room(room));
                }
            }
            Line::Transfer(transfer) => self.files.report(transfer, now),
            Line::Receipt { news: receipt, .. } => self.reload_if_open(Some(receipt.room)),
            Line::Typing { news: typing, .. } => self.receive_typing(&typing, now),
            Line::Presence { presence, .. } => {
                let with = presence.alias.map(Conversation::With);
                if let Some(with) = with.filter(|with| self.list.find(with).is_some()) {
                    self.reload_chat(with);
                }
            }
            Line::RoomChanged { room, .. } => self.room_changed(room),
            Line::Request(request) => {
                self.news = Some(format!("{} sent you a message request", request.alias));
                let requests = PersonCommand::Requests { offline: true };
                self.run(Purpose::Requests, Request::Person(requests));
            }
            Line::Notice(notice) => {
                if notice.code == "account-moved" {
                    self.run(Purpose::Identity, Request::Person(PersonCommand::Whoami { link: false }));
                }
                self.say(clean(&notice.detail), now);
            }
            Line::Warning { .. } => self.warn(&line, now),
            Line::ChatsChanged { chats, erased } => self.chats_changed(&chats, &erased),
            Line::Applicant(applicant) => {
                self.news = Some(format!("{} asks to join a group", applicant.alias));
                self.room_changed(applicant.room);
            }
            // Only the end is news, and only what this device asked for is reported.
            Line::Change { status, shown }
                if matches!(status.state, ChangeState::Done | ChangeState::Refused) =>
            {
                if let Some(news) = change_news(&status, shown.as_ref()) {
                    self.say(news, now);
                    self.room_changed(status.room);
                }
            }
            Line::Join(join) => self.say(join_news(&join), now),
            _ => {}
        }
    }

    fn receive(&mut self, message: &MessageView, now: Millis) {
        let is_open = self.chat().is_some_and(|open| message.chat.as_ref() == Some(&open.with));
        if let Some(with) = &message.chat {
            self.reload_chat(with.clone());
        }
        if is_open {
            if let Some(chat) = self.chat_mut() {
                chat.typing.clear();
            }
            self.reload_messages();
        }
        let is_loud = message.muted_until.is_none_or(|until| until <= now) || message.is_for_me();
        let is_in_thread = self.chat().is_some_and(|chat| chat.messages.thread.is_some());
        let is_seen = is_open && self.is_reading() && (!is_in_thread || message.answers.is_some());
        // A call is announced when it rings.
        if message.unread && is_loud && message.kind != MessageKind::Room && !message.is_call() && !is_seen {
            let sender = message.shown_sender().map(|name| name.to_string());
            let room = message.room_name.as_deref().map(|name| format!(" in {}", clean(name)));
            self.news = Some(format!("{}{}", sender.unwrap_or_default(), room.unwrap_or_default()));
        }
    }

    fn receive_calls(&mut self, calls: CallsState, now: Millis) {
        let own = self.identity.as_ref().map(|who| who.account);
        // Calls in large groups do not ring.
        let is_news = |call: &&Call| {
            call.state == CallState::Running
                && own.is_none_or(|own| !call.people.contains(&own))
                && self.calls.calls.iter().all(|known| known.id != call.id)
                && self
                    .list
                    .find(&call.chat)
                    .is_some_and(|chat| chat.muted_until.is_none_or(|until| until <= now))
        };
        let announced =
            call::calling_only_in(&calls, &self.calls).chain(calls.calls.iter().filter(is_news)).next();
        let news = announced.map(|announced| call::describe(announced, &calls));
        self.news = news.or(self.news.take());
        self.calls = calls;
    }

    fn receive_mark(&mut self, marked: &MessageUpdate, now: Millis) {
        let message = &marked.message;
        self.reload_if_open(message.room);
        let is_seen = self.is_open(message.room) && self.is_reading();
        if let Some(reaction) = reaction_to_notify(marked, now).filter(|_| !is_seen) {
            let name = message.names.get(&marked.account).map(ToString::to_string);
            let who = name.or_else(|| marked.alias.as_ref().map(ToString::to_string));
            self.news = Some(format!("{} reacted {}", who.as_deref().unwrap_or("somebody"), clean(reaction)));
        }
    }

    fn receive_typing(&mut self, typing: &TypingUpdate, now: Millis) {
        if !self.is_open(Some(typing.room)) {
            return;
        }
        let member = self
            .chat()
            .and_then(|chat| chat.group.members.iter().find(|member| member.account == typing.account));
        let peer = self
            .listed()
            .filter(|chat| chat.account == Some(typing.account))
            .and_then(|chat| chat.name.as_ref());
        let name = member.and_then(|member| member.shown.as_ref()).or(peer).map(|shown| shown.name.clone());
        let who = name
            .or_else(|| typing.alias.as_ref().map(ToString::to_string))
            .unwrap_or_else(|| "somebody".to_owned());
        if let Some(chat) = self.chat_mut() {
            chat.typing.retain(|(typist, _)| *typist != who);
            if typing.typing {
                chat.typing.push((who, now.after(typing.for_ms)));
            }
        }
    }

    /// Returns whether a room belongs to the open chat.
    fn is_open(&self, room: Option<RoomId>) -> bool {
        let listed = self.listed();
        listed.zip(room).is_some_and(|(chat, room)| chat.rooms.contains(&room))
    }

    fn reload_if_open(&mut self, room: Option<RoomId>) {
        if self.is_open(room) {
            self.reload_messages();
        }
    }

    fn chats_changed(&mut self, chats: &[String], erased: &[String]) {
        if chats.is_empty() {
            self.reload_list();
        }
        chats.iter().filter_map(|key| key.parse().ok()).for_each(|with| self.reload_chat(with));
        if self.chat().is_some_and(|open| erased.contains(&chat_key(&open.with))) {
            self.reload_messages();
        }
    }

    fn room_changed(&mut self, room: RoomId) {
        self.reload_chat(Conversation::Room(room));
        if self.is_open(Some(room)) {
            self.reload_messages();
            self.reload_group();
        }
    }

    /// Reads the list and the open chat again.
    pub(super) fn reload_all(&mut self) {
        self.reload_list();
        self.reload_messages();
        self.reload_group();
    }
}
