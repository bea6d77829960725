//! What the screen shows, and how events and answers change it. Time is an argument, and commands are only requested here.

use std::collections::HashMap;

use posthouse_client::{CallsState, Conversation, Request as ContactRequest, RoomMember, RoomTeams, Whoami};
use posthouse_service::command::Request;
use posthouse_service::command::conversation::ConversationCommand;
use posthouse_service::command::history::HistoryCommand;
use posthouse_service::command::person::PersonCommand;
use posthouse_service::command::room::{GroupCommand, RoomCommand};
use posthouse_service::output::line::Line;
use posthouse_service::view::{Chat, MessageAction, MessageView, chat_key};
use posthouse_spec::{Alias, Millis, RoomId};

use super::chats::{Chats, EntryKey};
use super::editor::Editor;
use super::file_state::Files;
use super::messages::{Load, Messages};
use super::passphrase::Passphrase;
use super::pictures::Pictures;
use super::question::{Decision, Deed, Question};
use super::suggestions::Suggestions;
use super::tasks::{Purpose, Task};
use crate::output::style::clean;

/// Fewest columns with which the list stands beside the chat.
pub(crate) const WIDE: u16 = 70;
/// Time after a change until an unfinished text is stored, milliseconds.
const DRAFT_DELAY: u64 = 1000;
/// Time for which a note is shown, milliseconds.
const NOTE_TIME: u64 = 8000;
/// Time after which the next key removes a note, milliseconds.
const NOTE_READ: u64 = 1500;
/// Number of found messages that are loaded at once.
const FOUND_PAGE: u64 = 100;
/// Warnings that describe what the screen shows anyway.
const SHOWN_ANYWAY: &[&str] =
    &["waiting", "not-caught-up", "relay-not-running", "not-told", "directory-incomplete"];

/// What the keys do.
#[derive(Debug)]
pub(crate) enum Mode {
    /// Keys write a text.
    Write,
    /// The arrows select a message. Other keys write a text.
    Select,
    /// Letters act on the selected message.
    Act,
    /// Keys choose a chat. The text filters the list. Without a selection, the first entry is chosen.
    Choose {
        filter: Editor,
        selected: Option<EntryKey>,
        /// The message that goes to the chosen chat. Without it, that chat is opened.
        forward: Option<u64>,
    },
    /// Keys write words to search for, and choose a found message.
    Search(Search),
    /// Keys write a reaction to a message.
    React { message: u64, reaction: Editor },
    /// Keys write the paths of files to attach.
    Attach(Editor),
    /// The arrows choose the answer to a question.
    Ask(Question),
    /// A page to read, and its first row that is shown.
    Page { page: Page, top: usize },
}

/// What a page shows.
#[derive(Debug)]
pub(crate) enum Page {
    /// The keys and the commands.
    Help,
    /// The people of the open group. With a text, only those whose name or address fits it.
    Members(String),
    /// A text, and the part of it that a key copies.
    Text { title: String, text: String, copy: Option<String> },
}

impl Page {
    /// Returns the page with what is known of a message.
    pub(crate) fn message(text: String) -> Self {
        Self::Text { title: "This message".to_owned(), text, copy: None }
    }
}

/// Something that only the program around the screen can do.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Errand {
    /// Puts a text on the clipboard.
    Copy(String),
    OpenLink(String),
    /// Draws everything again.
    Repaint,
    /// Returns to the shell until `fg`.
    Suspend,
}

/// What is known of the people of a group.
#[derive(Debug, Default)]
pub(crate) struct Group {
    pub(crate) description: String,
    /// Owners first.
    pub(crate) members: Vec<RoomMember>,
    /// Who asks to be let in.
    pub(crate) applicants: Vec<Alias>,
    pub(crate) organisation: RoomTeams,
    /// `@all` and the teams, if this account may mention them.
    pub(crate) mentions: Vec<String>,
}

/// A search.
#[derive(Debug, Default)]
pub(crate) struct Search {
    pub(crate) words: Editor,
    /// Whether all chats are searched.
    pub(crate) everywhere: bool,
    /// Found messages, newest first. Absent before the search.
    pub(crate) found: Option<Vec<MessageView>>,
    /// The message before which the search goes on, if there may be more.
    pub(crate) more: Option<u64>,
    pub(crate) selected: usize,
}

impl Search {
    /// Returns the command that finds one page. `open` is the key of the open chat.
    pub(super) fn request(&self, open: Option<String>, before: Option<u64>) -> Request {
        Request::History(HistoryCommand::Search {
            text: Some(self.words.text().to_owned()),
            sender: None,
            kind: None,
            with: open.filter(|_| !self.everywhere),
            before,
            after: None,
            since: None,
            until: None,
            limit: FOUND_PAGE,
        })
    }
}

/// What a text is about.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum About {
    Reply(u64),
    /// Changes a message. The text that stood in the input returns afterwards.
    Edit {
        message: u64,
        before: String,
    },
}

/// The open chat.
#[derive(Debug)]
pub(crate) struct OpenChat {
    pub(crate) with: Conversation,
    pub(crate) messages: Messages,
    pub(crate) input: Editor,
    pub(crate) about: Option<About>,
    pub(crate) group: Group,
    /// Who is typing, and until when that holds.
    pub(crate) typing: Vec<(String, Millis)>,
    /// When others were last told that this person is typing.
    pub(super) told_typing: Option<Millis>,
    /// When the input was changed, if the vault does not have it yet.
    pub(super) changed: Option<Millis>,
    /// Whether the input was written here, and not only read from the vault.
    pub(super) is_typed: bool,
    /// The draft that this screen has read or stored last.
    pub(super) stored: String,
}

impl OpenChat {
    /// Returns the message that the next one answers.
    pub(crate) fn reply_to(&self) -> Option<u64> {
        match self.about {
            Some(About::Reply(message)) => Some(message),
            _ => self.messages.thread.map(|any| self.messages.list.first().map_or(any, |first| first.local)),
        }
    }
}

/// What stands in the main part of the screen.
#[derive(Debug)]
pub(crate) enum Open {
    Nothing,
    Chat(Box<OpenChat>),
    /// A contact request, and its possible answers.
    Request(Box<ContactRequest>, Question),
}

/// State of the connection to the relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Connection {
    Connecting,
    Connected,
    Disconnected,
}

/// A text on its way into the vault.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Sending {
    pub(crate) with: Conversation,
    pub(crate) text: String,
    pub(crate) about: Option<About>,
}

/// Everything that the screen shows.
#[derive(Debug)]
pub(crate) struct State {
    pub(crate) identity: Option<Whoami>,
    pub(crate) connection: Connection,
    /// Number of messages that still wait at the relay.
    pub(crate) backlog: u64,
    pub(crate) list: Chats,
    pub(crate) is_listed: bool,
    /// Why the chats cannot be listed.
    pub(crate) list_failure: Option<String>,
    pub(crate) open: Open,
    pub(crate) mode: Mode,
    /// The vault is closed, and its passphrase is needed.
    pub(crate) passphrase: Option<Passphrase>,
    /// Texts that are not in the vault yet.
    pub(crate) sending: Vec<Sending>,
    pub(crate) calls: CallsState,
    pub(crate) files: Files,
    pub(crate) pictures: Pictures,
    pub(crate) suggestions: Option<Suggestions>,
    pub(crate) errands: Vec<Errand>,
    /// A short text about what has just happened, and when it was shown.
    pub(crate) note: Option<(String, Millis)>,
    /// Whether the terminal has the focus. True where it does not say.
    pub(crate) has_focus: bool,
    /// Columns and rows of the screen.
    pub(crate) size: (u16, u16),
    pub(crate) is_over: bool,
    /// A text that looks like a command. The same text is sent if Enter is pressed again.
    pub(super) doubted: Option<String>,
    /// The chat to open first, as it was typed.
    pub(super) wanted: Option<String>,
    /// A group that was just accepted. It opens when it is listed.
    pub(super) joining: Option<RoomId>,
    /// Unfinished texts that the vault does not have, by chat.
    pub(super) unsaved: HashMap<String, String>,
    /// Unfinished changes of chats that are not open.
    pub(super) parked: HashMap<String, (String, About)>,
    /// Chats that have changed, and are read next.
    changed: Vec<Conversation>,
    /// Whether changed chats are being read.
    pub(super) is_reading_chats: bool,
    /// While the people of a group are being read: whether they have to be read again afterwards.
    pub(super) group_read: Option<bool>,
    tasks: Vec<Task>,
    /// Who has written, for a notification.
    pub(super) news: Option<String>,
}

impl State {
    /// Returns the first screen. `wanted` is the chat to open.
    pub(crate) fn new(wanted: Option<String>, size: (u16, u16)) -> Self {
        let mut state = Self {
            identity: None,
            connection: Connection::Connecting,
            backlog: 0,
            list: Chats::default(),
            is_listed: false,
            list_failure: None,
            open: Open::Nothing,
            mode: Mode::Choose { filter: Editor::default(), selected: None, forward: None },
            passphrase: None,
            sending: Vec::new(),
            calls: CallsState::default(),
            files: Files::default(),
            pictures: Pictures::default(),
            suggestions: None,
            errands: Vec::new(),
            note: None,
            has_focus: true,
            size,
            is_over: false,
            doubted: None,
            wanted,
            joining: None,
            unsaved: HashMap::new(),
            parked: HashMap::new(),
            changed: Vec::new(),
            is_reading_chats: false,
            group_read: None,
            tasks: Vec::new(),
            news: None,
        };
        state.run(Purpose::Identity, Request::Person(PersonCommand::Whoami { link: false }));
        state.reload_list();
        state
    }

    /// Returns the commands to run.
    pub(crate) fn take_tasks(&mut self) -> Vec<Task> {
        std::mem::take(&mut self.tasks)
    }

    /// Returns who has written since the last call, if a person should be told.
    pub(crate) fn take_news(&mut self) -> Option<String> {
        self.news.take()
    }

    pub(super) fn run(&mut self, purpose: Purpose, request: Request) {
        self.tasks.push(Task { purpose, request });
    }

    pub(super) fn run_task(&mut self, task: Task) {
        self.tasks.push(task);
    }

    pub(super) fn say(&mut self, text: impl Into<String>, now: Millis) {
        self.note = Some((text.into(), now)).filter(|(text, _)| !text.is_empty());
    }

    /// Shows a warning, unless the screen shows the same anyway.
    pub(super) fn warn(&mut self, line: &Line, now: Millis) {
        if let Line::Warning { code, message } = line
            && !SHOWN_ANYWAY.contains(&code.as_str())
        {
            self.say(clean(message), now);
        }
    }

    pub(super) fn show_page(&mut self, page: Page) {
        self.mode = Mode::Page { page, top: 0 };
    }

    /// Returns the entry of the list for the open chat.
    pub(super) fn listed(&self) -> Option<&Chat> {
        self.list.find(&self.chat()?.with)
    }

    /// Reads the people of the open chat again, if it is a group.
    pub(super) fn reload_group(&mut self) {
        let Some(with @ Conversation::Room(_)) = self.chat().map(|chat| chat.with.clone()) else { return };
        // A group can have thousands of members, and hundreds of changes can arrive at once.
        if let Some(again) = &mut self.group_read {
            *again = true;
            return;
        }
        self.group_read = Some(false);
        let show = GroupCommand::Show { room: chat_key(&with), first: None, offline: true };
        self.run(Purpose::Members(with), Request::Room(RoomCommand::Group(show)));
    }

    /// Shows a message with all answers to it, or else the whole chat again.
    pub(super) fn show_thread(&mut self, thread: Option<u64>) {
        let Some(chat) = self.chat_mut() else { return };
        chat.messages = Messages { thread, request: chat.messages.request, ..Messages::default() };
        self.mode = Mode::Write;
        self.load(Load::Latest);
    }

    /// Scrolls to the end of the open chat.
    pub(super) fn show_latest(&mut self) {
        let Some(chat) = self.chat_mut() else { return };
        (chat.messages.selected, chat.messages.anchor) = (None, None);
        if std::mem::take(&mut chat.messages.has_later) {
            self.load(Load::Latest);
        }
    }

    /// Removes a note that has been there long enough to be read.
    pub(super) fn key_pressed(&mut self, now: Millis) {
        self.note = self.note.take().filter(|(_, shown)| now < shown.after(NOTE_READ));
    }

    pub(super) fn chat(&self) -> Option<&OpenChat> {
        match &self.open {
            Open::Chat(chat) => Some(chat),
            _ => None,
        }
    }

    pub(super) fn chat_mut(&mut self) -> Option<&mut OpenChat> {
        match &mut self.open {
            Open::Chat(chat) => Some(chat),
            _ => None,
        }
    }

    pub(super) fn reload_list(&mut self) {
        self.run(Purpose::Chats, chats_request(&[]));
        self.run(Purpose::Requests, Request::Person(PersonCommand::Requests { offline: true }));
    }

    /// Reads one entry of the list again. Changes during a read are collected for the next one.
    pub(super) fn reload_chat(&mut self, with: Conversation) {
        if !self.changed.contains(&with) {
            self.changed.push(with);
        }
        self.read_changed_chats();
    }

    pub(super) fn read_changed_chats(&mut self) {
        if !self.is_reading_chats && !self.changed.is_empty() {
            self.is_reading_chats = true;
            let changed = std::mem::take(&mut self.changed);
            let request = chats_request(&changed);
            self.run(Purpose::Changed(changed), request);
        }
    }

    /// Returns whether an action on a message of the open chat is possible.
    pub(super) fn allows(&self, action: MessageAction, message: &MessageView) -> bool {
        self.listed().is_some_and(|chat| chat.allows(action, message))
    }

    /// Opens a chat, and stores the text that was begun in the one before.
    pub(crate) fn open_chat(&mut self, with: Conversation) {
        self.close_chat();
        self.joining = None;
        if self.list.find(&with).is_none() {
            self.list.add(&with);
            self.reload_chat(with.clone());
        }
        let address = chat_key(&with);
        let draft = self.list.find(&with).map(|chat| chat.draft.clone()).unwrap_or_default();
        let draft = self.unsaved.get(&address).cloned().unwrap_or(draft);
        let (text, about) = match self.parked.remove(&address) {
            Some((text, about)) => (text, Some(about)),
            None => (draft, self.list.find(&with).and_then(|chat| chat.draft_reply_to).map(About::Reply)),
        };
        let is_typed = matches!(about, Some(About::Edit { .. })) || self.unsaved.contains_key(&address);
        self.pictures.clear();
        self.suggestions = None;
        self.open = Open::Chat(Box::new(OpenChat {
            with,
            messages: Messages::default(),
            input: Editor::new(text),
            about,
            group: Group::default(),
            typing: Vec::new(),
            told_typing: None,
            changed: None,
            is_typed,
            stored: self.unsaved.get(&address).cloned().unwrap_or_default(),
        }));
        self.mode = Mode::Write;
        // Another device or window may have changed the draft.
        let draft = ConversationCommand::Draft { with: address, text: None, reply_to: None };
        if let Some(with) = self.chat().map(|chat| chat.with.clone()) {
            self.run(Purpose::ReadDraft(with), Request::Conversation(draft));
        }
        self.load(Load::Latest);
        self.reload_group();
    }

    /// Opens an entry of the list.
    pub(crate) fn open_entry(&mut self, entry: EntryKey) {
        match entry {
            EntryKey::Chat(with) => self.open_chat(with),
            EntryKey::Request(room) => {
                let request = self.list.requests.iter().find(|request| request.room == room).cloned();
                if let Some(request) = request {
                    self.close_chat();
                    let request = Box::new(request);
                    let decide = |decision| Deed::Decide(request.clone(), decision);
                    let question = Question::grave("You will see their messages after you accept.")
                        .or("Accept", decide(Decision::Accept))
                        .or("Reject: they are not notified, and can ask again", decide(Decision::Reject))
                        .or("Block: their messages are discarded", decide(Decision::Block))
                        .or("Decide later", Deed::Nothing);
                    self.open = Open::Request(request, question);
                    self.mode = Mode::Write;
                }
            }
        }
    }

    /// Loads messages of the open chat. A change while they are loaded loads them again.
    pub(super) fn load(&mut self, load: Load) {
        let Some(chat) = self.chat_mut() else { return };
        let is_jump = matches!(load, Load::From(_));
        if chat.messages.is_loading && !is_jump {
            chat.messages.is_stale = true;
            return;
        }
        (chat.messages.is_loading, chat.messages.is_stale) = (true, false);
        // An answer that is on its way does not count any more.
        chat.messages.request += 1;
        let (with, number) = (chat.with.clone(), chat.messages.request);
        let request = chat.messages.command(chat_key(&chat.with), load);
        self.run(Purpose::Messages { with, load, number }, Request::History(request));
    }

    pub(super) fn reload_messages(&mut self) {
        if let Some(load) = self.chat().map(|chat| chat.messages.reload()) {
            self.load(load);
        }
    }

    /// Returns whether a person sees the last messages of the open chat.
    pub(super) fn is_reading(&self) -> bool {
        let is_covered = match &self.mode {
            Mode::Page { .. } => true,
            Mode::Search(search) => search.found.is_some(),
            Mode::Choose { .. } => self.size.0 < WIDE,
            _ => false,
        };
        let is_at_end =
            self.chat().is_some_and(|chat| chat.messages.anchor.is_none() && !chat.messages.has_later);
        self.has_focus && !is_covered && is_at_end
    }

    /// Marks the open chat as read if a person sees its end, including the earlier messages that are not loaded. In a thread, marks
    /// only the messages of the thread.
    pub(crate) fn mark_read(&mut self) {
        if !self.is_reading() {
            return;
        }
        let Open::Chat(chat) = &mut self.open else { return };
        let (with, messages) = (chat.with.clone(), &mut chat.messages);
        let Some(listed) = self.list.find_mut(&with).filter(|_| messages.is_loaded) else { return };
        let locals = messages.take_unread();
        let command = match messages.list.last().filter(|_| messages.thread.is_none()) {
            Some(last) => {
                // Only once for each load, so that a vault that fails is not asked without end.
                let has_more =
                    listed.unread + listed.reactions > 0 && messages.read_request != messages.request;
                let is_due = has_more || !locals.is_empty();
                if is_due {
                    messages.read_request = messages.request;
                    (listed.unread, listed.mentions, listed.replies, listed.reactions) = (0, 0, 0, 0);
                }
                is_due.then(|| HistoryCommand::MarkChatRead {
                    with: chat_key(&with),
                    through: Some(last.local),
                })
            }
            None => {
                listed.unread = listed.unread.saturating_sub(locals.len() as u64);
                (!locals.is_empty()).then_some(HistoryCommand::MarkRead { locals })
            }
        };
        if std::mem::take(&mut listed.marked_unread) {
            let unread = ConversationCommand::Unread { with: chat_key(&with), off: true };
            self.run(Purpose::Quiet, Request::Conversation(unread));
        }
        if let Some(command) = command {
            self.run(Purpose::Read(with), Request::History(command));
        }
    }

    /// Selects the first entry of the list, unless a selected one is still there. So Enter opens what was seen, also when the
    /// order changes.
    pub(super) fn keep_selection(&mut self) {
        let Mode::Choose { filter, selected, .. } = &mut self.mode else { return };
        let keys: Vec<EntryKey> = self.list.entries(filter.text()).map(|entry| entry.key()).collect();
        if selected.as_ref().is_none_or(|selected| !keys.contains(selected)) {
            *selected = keys.into_iter().next();
        }
    }

    /// Returns when [`Self::on_time`] has something to do.
    pub(crate) fn deadline(&self) -> Option<Millis> {
        let note = self.note.as_ref().map(|(_, shown)| shown.after(NOTE_TIME));
        let draft = self.chat().and_then(|chat| chat.changed).map(|changed| changed.after(DRAFT_DELAY));
        let typing = self.chat().into_iter().flat_map(|chat| chat.typing.iter().map(|(_, until)| *until));
        typing.chain(note).chain(draft).chain(self.files.deadline()).chain(self.list.colleagues.due).min()
    }

    /// Does what is due.
    pub(crate) fn on_time(&mut self, now: Millis) {
        self.note = self.note.take().filter(|(_, shown)| shown.after(NOTE_TIME) > now);
        self.files.on_time(now);
        if let Some(chat) = self.chat_mut() {
            chat.typing.retain(|(_, until)| *until > now);
            if chat.changed.is_some_and(|changed| changed.after(DRAFT_DELAY) <= now) {
                self.store_draft();
            }
        }
        self.mark_read();
    }
}

/// Returns the command that reads the chats of these conversations, or all chats.
fn chats_request(only: &[Conversation]) -> Request {
    Request::History(HistoryCommand::Chats {
        only: only.iter().map(chat_key).collect(),
        skip: 0,
        offline: true,
    })
}
