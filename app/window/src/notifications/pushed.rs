//! The notifications for a push message, while the web app is closed: what a peek has found, in the words of the running app.

use std::collections::BTreeSet;

use posthouse_client::{CallState, Event, Message, PeekPosition, Peeked, Profile};
use posthouse_service::output::line::Line;
use posthouse_service::view::MessageView;
use serde::Serialize;
use serde_json::Value;

use super::calls::{RINGING, RUNNING};
use super::{Shown, chat_of, describe};
use crate::account_list;
use crate::settings::{Notifications, Settings};

/// What is to be shown after a push message.
#[derive(Debug, Serialize)]
pub struct PushedNews {
    /// The chats with something to show, the one with the newest message last.
    chats: Vec<PushedChat>,
    /// The keys of the chats whose messages were all read on another device, or deleted.
    settled: BTreeSet<String>,
    /// Whether something new may be worth a notification, but the peek has found no new message, request or applicant.
    is_unexplained: bool,
    /// The position for the next peek.
    position: PeekPosition,
}

/// The notification for the newest message of a chat.
#[derive(Debug, Serialize)]
struct PushedChat {
    chat: String,
    title: String,
    text: String,
    /// Whether the message has arrived since the last push message.
    is_new: bool,
    /// Whether the app has not counted this chat as unread yet.
    is_uncounted: bool,
    /// Whether it is about a call that rings.
    rings: bool,
}

impl PushedNews {
    /// Describes a peek. The settings and the list of accounts are in the profile `first`.
    #[must_use]
    pub fn of(peeked: Peeked, first: &Profile) -> Self {
        let settings = Settings::load(first).values();
        let needs_label =
            account_list::load(first).len() > 1 && settings.notifications != Notifications::Hidden;
        // The list has the former address if the app was closed right after a move.
        let label = needs_label.then(|| peeked.alias.to_string());

        let Peeked { events, has_waking_items, unread_rooms, position, .. } = peeked;
        let mut news =
            Self { chats: Vec::new(), settled: BTreeSet::new(), is_unexplained: has_waking_items, position };
        let mut waiting = BTreeSet::new();
        for peeked in events {
            let is_counted = matches!(&peeked.event, Event::Message(message)
                if message.room.is_some_and(|room| unread_rooms.contains(&room)));
            let Some(mut event) = to_json(peeked.event, peeked.quoted.as_deref()) else { continue };
            if peeked.is_new && (event["kind"] == "text" || event["type"] != "message") {
                news.is_unexplained = false;
            }
            let chat = chat_of(&event);
            if event["unread"] == false || !event["deleted"].is_null() {
                // A notification may also be about an unread message that the vault has.
                if event["kind"] == "text" && !is_counted {
                    news.settled.insert(chat);
                }
                continue;
            }
            waiting.insert(chat.clone());
            let rings = peeked.call == Some(CallState::Ringing);
            if peeked.call.is_some() {
                event["type"] = if rings { RINGING } else { RUNNING }.into();
            }
            if let Some(Shown { mut title, text }) = describe(&event, settings.notifications, &settings.texts)
            {
                if let Some(account) = &label {
                    title = format!("{title} → {account}");
                }
                news.add(PushedChat {
                    chat,
                    title,
                    text,
                    is_new: peeked.is_new,
                    is_uncounted: !is_counted,
                    rings,
                });
            }
        }
        news.settled.retain(|chat| !waiting.contains(chat));
        news
    }

    /// Adds a notification in place of the earlier one of its chat, unless only that one rings.
    fn add(&mut self, mut added: PushedChat) {
        if let Some(at) = self.chats.iter().position(|earlier| earlier.chat == added.chat) {
            let earlier = self.chats.remove(at);
            let is_new = added.is_new || earlier.is_new;
            if earlier.rings && !added.rings {
                added = earlier;
            }
            added.is_new = is_new;
        }
        self.chats.push(added);
    }
}

/// Returns an event as the service reports it, if it can cause a notification.
fn to_json(event: Event, quoted: Option<&Message>) -> Option<Value> {
    let line = match event {
        Event::Message(message) => {
            let mut view = MessageView::from(*message);
            if let Some(quoted) = quoted {
                view.add_quoted(quoted);
            }
            view.into()
        }
        Event::Request(request) => Line::Request(request),
        Event::Applicant(applicant) => Line::Applicant(applicant),
        _ => return None,
    };
    serde_json::to_value(line).ok()
}
