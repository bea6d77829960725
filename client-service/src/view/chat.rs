//! A chat in the list of chats.

use std::collections::HashMap;

use posthouse_client::{Conversation, Message, Person, RoomState, RoomSummary, ShownName, legible_line};
use posthouse_spec::room::RoomKind;
use posthouse_spec::{AccountId, Alias, Millis, RoomId};
use serde::{Deserialize, Serialize};

use super::message::{MessageAction, MessageView};
use super::serde_names::{self, chat_key};

/// A group, or all direct rooms with one person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chat {
    /// Identifies it. Methods take it as `with` and `to`.
    #[serde(rename = "key", with = "serde_names::conversation")]
    pub with: Conversation,
    /// Sort key: the list is in ascending order of these strings. The last used chat is first, archived ones are last.
    /// Chats without messages have equal keys, and keep their order.
    pub order: String,
    /// What it is called; `null` for a group without a name.
    pub name: Option<ShownName>,
    /// Kind of its rooms.
    #[serde(with = "serde_names::kind")]
    pub kind: RoomKind,
    /// Alias of the other person of a direct chat.
    pub alias: Option<Alias>,
    /// Account of the other person of a direct chat.
    pub account: Option<AccountId>,
    /// Its rooms. A direct chat has none before its first message, and may have several.
    pub rooms: Vec<RoomId>,
    /// State of the room that is in use, or else of the last used one.
    pub state: RoomState,
    /// Reason of the state.
    pub reason: Option<String>,
    /// Actions on its messages that its state rules out.
    pub disabled: Vec<MessageAction>,
    /// Number of members.
    pub members: u64,
    /// Number of unread messages.
    pub unread: u64,
    /// Whether it was marked as unread.
    pub marked_unread: bool,
    /// The last message.
    pub last: Option<MessageView>,
    /// Time at which the other person of a direct chat was connected last.
    pub last_seen: Option<Millis>,
    /// Time until which it is muted.
    pub muted_until: Option<Millis>,
    /// Whether it is archived.
    pub archived: bool,
    /// The unfinished text, or an empty one.
    pub draft: String,
}

impl Chat {
    /// Returns the chats of these rooms, in the order of the list. `queued` are direct messages that have no room yet, and
    /// `people` have the names.
    #[must_use]
    pub fn list(rooms: Vec<RoomSummary>, queued: Vec<Message>, people: &[Person]) -> Vec<Self> {
        let people: HashMap<_, _> = people.iter().map(|person| (person.account, person)).collect();
        let person = |account: Option<AccountId>| people.get(&account?).copied();
        let (mut chats, mut positions) = (Vec::<Self>::new(), HashMap::<String, usize>::new());
        for room in rooms {
            let peer = person(room.peer.as_ref().map(|peer| peer.account));
            let chat = Self::of_room(room, peer);
            let position = *positions.entry(chat_key(&chat.with)).or_insert(chats.len());
            match chats.get_mut(position) {
                Some(known) => known.merge(chat),
                None => chats.push(chat),
            }
        }
        for message in queued {
            let Some(alias) = message.peer.clone() else { continue };
            let position = positions.get(&alias.to_string()).copied().unwrap_or_else(|| {
                chats.push(Self::empty(alias, person(message.peer_account)));
                chats.len() - 1
            });
            let chat = &mut chats[position];
            let used = order(chat.archived, Some(message.sent));
            if chat.rooms.is_empty() || used < chat.order {
                (chat.order, chat.last) = (used, Some(message.into()));
            }
        }
        chats.sort_by(|one, other| one.order.cmp(&other.order));
        chats
    }

    /// Returns the chat with a person before its first message. It sorts before all others.
    #[must_use]
    pub fn empty(alias: Alias, person: Option<&Person>) -> Self {
        Self {
            with: Conversation::With(alias.clone()),
            order: order(false, Some(Millis(u64::MAX))),
            name: person.and_then(|person| person.shown.clone()).or_else(|| Some(plain(alias.to_string()))),
            kind: RoomKind::Direct,
            alias: Some(alias),
            account: person.map(|person| person.account),
            rooms: Vec::new(),
            state: RoomState::Active,
            reason: None,
            disabled: Vec::new(),
            members: 2,
            unread: 0,
            marked_unread: false,
            last: None,
            last_seen: None,
            muted_until: None,
            archived: false,
            draft: String::new(),
        }
    }

    /// Returns whether this is the chat of a conversation.
    #[must_use]
    pub fn is(&self, conversation: &Conversation) -> bool {
        match conversation {
            Conversation::With(alias) => self.alias.as_ref() == Some(alias),
            Conversation::Room(room) => self.rooms.contains(room),
        }
    }

    /// Returns whether an action on one of its messages is possible.
    #[must_use]
    pub fn allows(&self, action: MessageAction, message: &MessageView) -> bool {
        message.actions.contains(&action) && !self.disabled.contains(&action)
    }

    fn of_room(room: RoomSummary, person: Option<&Person>) -> Self {
        let account = room.peer.as_ref().map(|peer| peer.account);
        let alias = room.peer.and_then(|peer| peer.alias);
        let address = alias.as_ref().map(ToString::to_string);
        let given = room.name.map(|name| legible_line(name.trim())).filter(|name| !name.trim().is_empty());
        let name = given.or(address).or_else(|| account.map(|account| account.to_string()));
        Self {
            with: alias.clone().map_or(Conversation::Room(room.room), Conversation::With),
            order: order(room.archived, room.last.as_ref().map(|last| last.sent)),
            name: person.and_then(|person| person.shown.clone()).or_else(|| name.map(plain)),
            kind: room.kind,
            alias,
            account,
            rooms: vec![room.room],
            state: room.state,
            reason: room.reason,
            disabled: if is_in_use(room.state) { Vec::new() } else { MessageAction::WRITING.to_vec() },
            members: room.members,
            unread: room.unread,
            marked_unread: room.marked_unread,
            last: room.last.map(MessageView::from),
            last_seen: room.last_seen,
            muted_until: room.muted_until,
            archived: room.archived,
            draft: room.draft.unwrap_or_default(),
        }
    }

    /// Adds another direct room with the same person. Settings belong to the person, so both have the same.
    fn merge(&mut self, other: Self) {
        if (!is_in_use(other.state), &other.order) < (!is_in_use(self.state), &self.order) {
            (self.state, self.reason, self.disabled) = (other.state, other.reason, other.disabled);
            self.members = other.members;
        }
        if other.last.as_ref().map(|last| &last.order) > self.last.as_ref().map(|last| &last.order) {
            self.last = other.last;
        }
        if other.order < self.order {
            self.order = other.order;
        }
        self.unread += other.unread;
        self.rooms.extend(other.rooms);
    }
}

fn is_in_use(state: RoomState) -> bool {
    matches!(state, RoomState::Active | RoomState::Founding)
}

/// Returns a name that needs no address beside it.
fn plain(name: String) -> ShownName {
    ShownName { name, address: None }
}

fn order(is_archived: bool, last_used: Option<Millis>) -> String {
    format!("{}{:016x}", u8::from(is_archived), u64::MAX - last_used.map_or(0, |time| time.0))
}
