//! A message in a timeline.

use std::ops::Deref;

use posthouse_client::{Conversation, Direction, Message, MessageKind, MessageState, PeerRef};
use posthouse_spec::Millis;
use serde::{Deserialize, Serialize};

use super::formatting::{Block, Formatted, People};
use super::poll::{Poll, author};
use super::quote::QuotedFiles;
use super::{link_preview, serde_names};

/// Length at which the SDK cuts off a quoted text, characters.
const QUOTED: usize = 160;

/// A message, with what a timeline shows of it.
// Reading it computes the view again, as far as the message tells it. So it is there even if an earlier version has the vault open.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "WrittenView")]
pub struct MessageView {
    /// The message.
    #[serde(flatten)]
    pub message: Message,
    /// The `key` of the message's chat.
    #[serde(serialize_with = "serde_names::optional_conversation")]
    pub chat: Option<Conversation>,
    /// Sort key: a timeline is in ascending order of these strings. Use it only for comparisons.
    pub order: String,
    /// The time to show.
    pub time: Millis,
    /// What it shows.
    pub content: MessageContent,
    /// The message's `text` with formatting, links and mentions. Absent if it has none of these; in that case, show
    /// `text`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocks: Option<Vec<Block>>,
    /// The message's `text` for list rows and notifications: without markup, with names for mentions, and with spoilers
    /// masked. Absent if it would equal `text`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub plain: Option<String>,
    /// The same as `plain`, for the quoted text in `answers`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quote_plain: Option<String>,
    /// The files of the quoted message in `answers`, if it has any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quote_files: Option<QuotedFiles>,
    /// Whether another person replies to one of the user's messages. Like a mention, this notifies even in a muted chat.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub replies_to_me: bool,
    /// Question, answers and votes, if `content` is `poll`.
    pub poll: Option<Poll>,
    /// The reactions, grouped by kind. Poll votes are not included.
    pub reaction_groups: Vec<ReactionGroup>,
    /// Delivery progress of an outgoing message.
    pub progress: Option<Progress>,
    /// The actions available for the message, unless its chat lists an action in `disabled`.
    pub actions: Vec<MessageAction>,
}

/// The fields of a view that cannot be computed again.
#[derive(Deserialize)]
struct WrittenView {
    #[serde(flatten)]
    message: Message,
    #[serde(default)]
    quote_files: Option<QuotedFiles>,
    #[serde(default)]
    replies_to_me: bool,
}

/// What a message shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum MessageContent {
    /// The message's `text`, and its `files` if it has any.
    Text,
    /// The message's `files`, which have no caption. If it is `opened`, a note that the files are gone.
    Files,
    /// Its `poll`.
    Poll,
    /// A voice or video call: `notice` has its outcome.
    Call,
    /// An event in the room: `news` has it as data, and `text` as a sentence.
    Event,
    /// A note that the message was deleted for everyone.
    Deleted,
    /// A note that the message could not be decrypted, with the `reason`.
    Undecryptable,
    /// A note that this version cannot show the message.
    Unsupported,
}

/// The people who reacted in the same way.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ReactionGroup {
    /// An emoji or a short word.
    pub reaction: String,
    /// The people.
    pub people: Vec<PeerRef>,
}

/// Delivery progress of an outgoing message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Progress {
    /// The relay does not have the message yet.
    Waiting,
    /// The message was not delivered, or not to everyone.
    Failed,
    /// The relay has stored the message.
    Sent,
    /// Every recipient has received the message.
    Delivered,
    /// Every recipient has read it.
    Read,
}

/// An action on a message. The rules of a group may still refuse it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MessageAction {
    /// The method `reply`.
    Reply,
    /// The method `react`.
    React,
    /// The method `vote`.
    Vote,
    /// The method `edit`.
    Edit,
    /// The method `forward`.
    Forward,
    /// The method `pin`.
    Pin,
    /// The method `star`.
    Star,
    /// The method `save`.
    Save,
    /// The method `retry`.
    Retry,
    /// The method `receipts`.
    Receipts,
    /// The method `delete`, for one of this account's messages.
    Delete,
    /// The method `delete`, for another member's message in a group. It requires the admin role.
    Moderate,
    /// The method `delete` with `here`.
    DeleteHere,
}

impl MessageAction {
    /// The actions that send something to the message's own chat.
    pub(super) const WRITING: [Self; 8] = [
        Self::Reply,
        Self::React,
        Self::Vote,
        Self::Edit,
        Self::Pin,
        Self::Retry,
        Self::Delete,
        Self::Moderate,
    ];
}

impl From<Message> for MessageView {
    fn from(mut message: Message) -> Self {
        let poll = Poll::of(&message).filter(|_| message.kind == MessageKind::Text);
        let content = content(&message, poll.is_some());
        let text = message.text.as_deref().filter(|_| content == MessageContent::Text);
        let Formatted { blocks, plain } = Formatted::of(text.unwrap_or_default(), People::of(&message));
        message
            .preview
            .take_if(|preview| !link_preview::links(blocks.as_deref()).any(|link| link == preview.url));
        Self {
            chat: message.peer.clone().map(Conversation::With).or(message.room.map(Conversation::Room)),
            order: order(&message),
            time: message.time(),
            content,
            blocks,
            plain,
            quote_plain: quote_plain(&message),
            quote_files: None,
            replies_to_me: false,
            reaction_groups: reaction_groups(&message, poll.is_some()),
            poll,
            progress: progress(&message),
            actions: actions(&message, content),
            message,
        }
    }
}

impl From<WrittenView> for MessageView {
    fn from(WrittenView { message, quote_files, replies_to_me }: WrittenView) -> Self {
        Self { quote_files, replies_to_me, ..Self::from(message) }
    }
}

impl MessageView {
    /// Returns the `local` of the quoted message, if the vault has that.
    #[must_use]
    pub fn quoted_local(&self) -> Option<u64> {
        Some(self.message.answers.as_ref()?.message.as_ref()?.local)
    }

    /// Adds what only the quoted message tells: `quote_files` and `replies_to_me`.
    pub fn add_quoted(&mut self, quoted: &Message) {
        self.quote_files = QuotedFiles::of(quoted);
        self.replies_to_me = self.message.direction == Direction::In && quoted.direction == Direction::Out;
    }

    /// Returns whether it notifies even in a muted chat.
    #[must_use]
    pub fn is_for_me(&self) -> bool {
        self.message.mentioned || self.replies_to_me
    }

    /// Returns its text for a row or a notification: `plain`, or else `text`.
    #[must_use]
    pub fn plain_text(&self) -> Option<&str> {
        self.plain.as_deref().or(self.message.text.as_deref())
    }
}

impl Deref for MessageView {
    type Target = Message;

    fn deref(&self) -> &Message {
        &self.message
    }
}

/// Returns the key of the vault's order: imported messages first, then by the time of writing.
fn order(message: &Message) -> String {
    let (is_live, written) = (u8::from(!message.imported), message.written.unwrap_or(message.sent));
    format!("{is_live}{:016x}{:08x}{:016x}", written.0, message.tie_break, message.local)
}

fn content(message: &Message, is_poll: bool) -> MessageContent {
    match message.text.as_deref() {
        _ if message.kind == MessageKind::Room => MessageContent::Event,
        _ if message.deleted.is_some() => MessageContent::Deleted,
        _ if message.state == MessageState::Undecryptable => MessageContent::Undecryptable,
        _ if message.is_call() => MessageContent::Call,
        None | Some("") if message.opened || !message.files.is_empty() => MessageContent::Files,
        None => MessageContent::Unsupported,
        Some(_) if is_poll => MessageContent::Poll,
        Some(_) => MessageContent::Text,
    }
}

fn quote_plain(message: &Message) -> Option<String> {
    let text = message.answers.as_ref()?.message.as_ref()?.text.as_deref()?;
    let parse = if text.chars().count() < QUOTED { Formatted::of } else { Formatted::of_beginning };
    parse(text, People::of(message)).plain
}

fn reaction_groups(message: &Message, is_poll: bool) -> Vec<ReactionGroup> {
    let mut groups: Vec<ReactionGroup> = Vec::new();
    for reaction in
        message.reactions.iter().filter(|reaction| !(is_poll && Poll::is_vote(&reaction.reaction)))
    {
        match groups.iter_mut().find(|group| group.reaction == reaction.reaction) {
            Some(group) => group.people.push(author(reaction)),
            None => {
                groups.push(ReactionGroup {
                    reaction: reaction.reaction.clone(),
                    people: vec![author(reaction)],
                });
            }
        }
    }
    groups
}

fn progress(message: &Message) -> Option<Progress> {
    if message.direction == Direction::In || message.kind == MessageKind::Room || message.origin.is_some() {
        return None;
    }
    Some(match (message.state, message.receipts.filter(|counts| counts.people > 0)) {
        (MessageState::Failed, _) => Progress::Failed,
        (MessageState::Queued | MessageState::Sealed, _) => Progress::Waiting,
        (_, Some(counts)) if counts.read >= counts.people => Progress::Read,
        (_, Some(counts)) if counts.delivered >= counts.people => Progress::Delivered,
        _ => Progress::Sent,
    })
}

/// Returns the actions that the SDK does not refuse for this message.
fn actions(message: &Message, content: MessageContent) -> Vec<MessageAction> {
    if content == MessageContent::Call {
        return vec![MessageAction::DeleteHere];
    }
    let is_own = message.direction == Direction::Out;
    let has_content = matches!(content, MessageContent::Text | MessageContent::Files | MessageContent::Poll);
    let is_readable = has_content && !message.opened;
    let is_deletable = has_content || content == MessageContent::Unsupported;
    let has_failed = message.state == MessageState::Failed;
    // Others can refer only to a message that has an id.
    let has_id = message.id.is_some();
    let is_in_group = message.room.is_some() && message.peer_account.is_none() && message.peer.is_none();
    let possible = [
        (MessageAction::Reply, is_readable && has_id),
        (MessageAction::React, is_readable && has_id),
        (MessageAction::Vote, content == MessageContent::Poll && has_id),
        (MessageAction::Edit, is_readable && is_own && !message.is_poll && (has_id || !has_failed)),
        (MessageAction::Forward, is_readable && !message.files.iter().any(|file| file.once)),
        (MessageAction::Pin, is_readable && has_id),
        (MessageAction::Star, has_id),
        (MessageAction::Save, is_readable && !message.files.is_empty()),
        (MessageAction::Retry, is_readable && is_own && has_failed),
        (
            MessageAction::Receipts,
            is_own && content != MessageContent::Event && message.state == MessageState::Accepted,
        ),
        (MessageAction::Delete, is_deletable && is_own),
        (MessageAction::Moderate, is_deletable && !is_own && has_id && is_in_group),
        (MessageAction::DeleteHere, true),
    ];
    let is_private = |action| action != MessageAction::Receipts && !MessageAction::WRITING.contains(&action);
    possible
        .into_iter()
        .filter_map(|(action, is_possible)| is_possible.then_some(action))
        .filter(|action| message.origin.is_none() || is_private(*action))
        .collect()
}
