//! What the screen shows, and how events and answers change it. Time is an argument, and commands are only requested here.

use std::collections::HashMap;

use posthouse_client::{
    Conversation, MessageKind, Request as ContactRequest, Treatment, TypingUpdate, Whoami, folded_name,
};
use posthouse_service::command::Request;
use posthouse_service::command::conversation::ConversationCommand;
use posthouse_service::command::history::HistoryCommand;
use posthouse_service::command::message::MessageCommand;
use posthouse_service::command::person::PersonCommand;
use posthouse_service::failure::{Exit, Failure};
use posthouse_service::output::line::Line;
use posthouse_service::view::{Chat, MessageAction, MessageView, chat_key};
use posthouse_spec::{Millis, RoomId};

use super::chats::{Chats, EntryKey, new_address, title};
use super::editor::Editor;
use super::file_state::Files;
use super::messages::{Load, Messages};
use super::passphrase::Passphrase;
use super::tasks::{Answer, Purpose, Task};
use crate::output::style::clean;
use crate::output::text;

/// Fewest columns with which the list stands beside the chat.
pub(crate) const WIDE: u16 = 70;
/// Time after a change until an unfinished text is stored, milliseconds.
const DRAFT_DELAY: u64 = 1000;
/// Interval at which others are told that this person is typing, milliseconds.
const TYPING_INTERVAL: u64 = 3000;
/// Time for which a note is shown, milliseconds.
const NOTE_TIME: u64 = 8000;
/// Time after which the next key removes a note, milliseconds.
const NOTE_READ: u64 = 1500;
/// Warnings that describe what the screen shows anyway.
const SHOWN_ANYWAY: &[&str] = &["waiting", "not-caught-up", "relay-not-running", "not-told"];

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
    Choose { filter: Editor, selected: Option<EntryKey> },
    /// Keys write words to search for, and choose a found message.
    Search(Search),
    /// Keys write a reaction to a message.
    React { message: u64, reaction: Editor },
    /// Keys write the paths of files to attach.
    Attach(Editor),
    /// A question, and the command that a yes runs.
    Confirm { question: String, task: Box<Task> },
    /// The question whether the attached file is sent unchanged, with the place where it was made.
    Unchanged,
    /// A page to read, and its first row that is shown.
    Page { title: String, text: String, top: usize },
}

/// A search.
#[derive(Debug, Default)]
pub(crate) struct Search {
    pub(crate) words: Editor,
    /// Whether all chats are searched.
    pub(crate) everywhere: bool,
    /// Found messages, newest first. Absent before the search.
    pub(crate) found: Option<Vec<MessageView>>,
    pub(crate) selected: usize,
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
    /// Who is typing, and until when that holds.
    pub(crate) typing: Vec<(String, Millis)>,
    /// When others were last told that this person is typing.
    told_typing: Option<Millis>,
    /// When the input was changed, if the vault does not have it yet.
    changed: Option<Millis>,
    /// Whether the input was written here, and not only read from the vault.
    is_typed: bool,
    /// The draft that this screen has stored.
    stored: String,
}

/// What stands in the main part of the screen.
#[derive(Debug)]
pub(crate) enum Open {
    Nothing,
    Chat(Box<OpenChat>),
    Request(Box<ContactRequest>),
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
    pub(crate) list: Chats,
    pub(crate) is_listed: bool,
    pub(crate) open: Open,
    pub(crate) mode: Mode,
    /// The vault is closed, and its passphrase is needed.
    pub(crate) passphrase: Option<Passphrase>,
    /// Texts that are not in the vault yet.
    pub(crate) sending: Vec<Sending>,
    pub(crate) files: Files,
    /// A short text about what has just happened, and when it was shown.
    pub(crate) note: Option<(String, Millis)>,
    /// Whether the terminal has the focus. True where it does not say.
    pub(crate) has_focus: bool,
    /// Columns and rows of the screen.
    pub(crate) size: (u16, u16),
    pub(crate) is_over: bool,
    /// A text that looks like a command. The same text is sent if Enter is pressed again.
    doubted: Option<String>,
    /// The chat to open first, as it was typed.
    wanted: Option<String>,
    /// Unfinished texts that the vault does not have, by chat.
    unsaved: HashMap<String, String>,
    /// Unfinished replies and changes of chats that are not open.
    parked: HashMap<String, (String, About)>,
    /// Chats that have changed, and are read next.
    changed: Vec<Conversation>,
    /// Whether changed chats are being read.
    is_reading_chats: bool,
    tasks: Vec<Task>,
    /// Who has written, for a notification.
    news: Option<String>,
}

impl State {
    /// Returns the first screen. `wanted` is the chat to open.
    pub(crate) fn new(wanted: Option<String>, size: (u16, u16)) -> Self {
        let mut state = Self {
            identity: None,
            connection: Connection::Connecting,
            list: Chats::default(),
            is_listed: false,
            open: Open::Nothing,
            mode: Mode::Choose { filter: Editor::default(), selected: None },
            passphrase: None,
            sending: Vec::new(),
            files: Files::default(),
            note: None,
            has_focus: true,
            size,
            is_over: false,
            doubted: None,
            wanted,
            unsaved: HashMap::new(),
            parked: HashMap::new(),
            changed: Vec::new(),
            is_reading_chats: false,
            tasks: Vec::new(),
            news: None,
        };
        state.run(Purpose::Identity, Request::Person(PersonCommand::Whoami));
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
        self.note = Some((text.into(), now));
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

    fn reload_list(&mut self) {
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

    fn read_changed_chats(&mut self) {
        if !self.is_reading_chats && !self.changed.is_empty() {
            self.is_reading_chats = true;
            let changed = std::mem::take(&mut self.changed);
            let request = chats_request(&changed);
            self.run(Purpose::Changed(changed), request);
        }
    }

    fn show_changed_chats(&mut self, asked: &[Conversation], chats: Vec<Chat>) {
        let open_rooms = |state: &Self| Some(state.list.find(&state.chat()?.with)?.rooms.len());
        let before = open_rooms(self);
        self.list.update(asked, chats);
        // Events of a new room came before it was known to belong to the open chat.
        if open_rooms(self) != before {
            self.reload_messages();
        }
    }

    /// Returns whether an action on a message of the open chat is possible.
    pub(super) fn allows(&self, action: MessageAction, message: &MessageView) -> bool {
        self.chat()
            .and_then(|open| self.list.find(&open.with))
            .is_some_and(|chat| chat.allows(action, message))
    }

    /// Opens a chat, and stores the text that was begun in the one before.
    pub(crate) fn open_chat(&mut self, with: Conversation) {
        self.close_chat();
        self.list.add(&with);
        let address = chat_key(&with);
        let draft = self.list.find(&with).map(|chat| chat.draft.clone()).unwrap_or_default();
        let draft = self.unsaved.get(&address).cloned().unwrap_or(draft);
        let (text, about) = match self.parked.remove(&address) {
            Some((text, about)) => (text, Some(about)),
            None => (draft, None),
        };
        let is_typed = about.is_some() || self.unsaved.contains_key(&address);
        self.open = Open::Chat(Box::new(OpenChat {
            with,
            messages: Messages::default(),
            input: Editor::new(text),
            about,
            typing: Vec::new(),
            told_typing: None,
            changed: None,
            is_typed,
            stored: String::new(),
        }));
        self.mode = Mode::Write;
        // Another device or window may have changed the draft.
        let draft = ConversationCommand::Draft { with: address, text: None, reply_to: None };
        if let Some(with) = self.chat().map(|chat| chat.with.clone()) {
            self.run(Purpose::ReadDraft(with), Request::Conversation(draft));
        }
        self.load(Load::Latest);
    }

    /// Opens an entry of the list.
    pub(crate) fn open_entry(&mut self, entry: EntryKey) {
        match entry {
            EntryKey::Chat(with) => self.open_chat(with),
            EntryKey::Request(room) => {
                let request = self.list.requests.iter().find(|request| request.room == room).cloned();
                if let Some(request) = request {
                    self.close_chat();
                    self.open = Open::Request(Box::new(request));
                    self.mode = Mode::Write;
                }
            }
        }
    }

    /// Stores the unfinished text of the open chat.
    pub(crate) fn close_chat(&mut self) {
        let Some(chat) = self.chat_mut() else { return };
        let (address, text) = (chat_key(&chat.with), chat.input.text().to_owned());
        let about = chat.about.take();
        if let Some(About::Edit { before, .. }) = &about {
            chat.input = Editor::new(before.clone());
        }
        // Whatever was typed here is stored again: another window may have ended the draft meanwhile.
        if chat.is_typed && !chat.input.is_empty() {
            (chat.changed, chat.stored) = (Some(Millis(0)), String::new());
        }
        if let Some(about) = about.filter(|_| !text.trim().is_empty()) {
            self.parked.insert(address, (text, about));
        }
        self.store_draft();
    }

    fn store_draft(&mut self) {
        let Some(chat) = self.chat_mut() else { return };
        if chat.changed.take().is_none() {
            return;
        }
        // While a message is edited, the draft is the text from before.
        let text = match &chat.about {
            Some(About::Edit { before, .. }) => before.clone(),
            _ => chat.input.text().to_owned(),
        };
        if chat.stored == text {
            return;
        }
        chat.stored.clone_from(&text);
        let (with, address) = (chat.with.clone(), chat_key(&chat.with));
        if let Some(listed) = self.list.find_mut(&with) {
            listed.draft.clone_from(&text);
        }
        self.unsaved.insert(address.clone(), text.clone());
        let draft = ConversationCommand::Draft { with: address, text: Some(text), reply_to: None };
        self.run(Purpose::Draft(with), Request::Conversation(draft));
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

    /// Notes that the input has changed, and tells the others of the chat.
    pub(super) fn typed(&mut self, now: Millis) {
        self.doubted = None;
        let Some(chat) = self.chat_mut() else { return };
        chat.changed = chat.changed.or(Some(now));
        chat.is_typed = true;
        let is_empty = chat.input.is_empty();
        let is_due = chat.told_typing.is_none_or(|told| now >= told.after(TYPING_INTERVAL));
        if (is_empty && chat.told_typing.is_none()) || (!is_empty && !is_due) {
            return;
        }
        chat.told_typing = (!is_empty).then_some(now);
        let typing = ConversationCommand::Typing { with: chat_key(&chat.with), stop: is_empty };
        self.run(Purpose::Quiet, Request::Conversation(typing));
    }

    /// Sends the text of the input, and the attached files. A text that looks like a command is sent when Enter is pressed again.
    pub(super) fn send(&mut self, treatment: Treatment, now: Millis) {
        let doubted = self.doubted.take();
        let has_files = !self.attached().is_empty();
        let Some(chat) = self.chat_mut() else { return };
        if chat.input.text().trim().is_empty() && !has_files {
            return;
        }
        if is_like_command(chat.input.text()) && doubted.as_deref() != Some(chat.input.text()) {
            let text = chat.input.text().to_owned();
            let word = clean(text.split_whitespace().next().unwrap_or_default());
            self.doubted = Some(text);
            self.say(format!("{word} is no command here. F1 shows the keys; Enter sends it as a text"), now);
            return;
        }
        let text = chat.input.take();
        let to = chat_key(&chat.with);
        let about = chat.about.take();
        let command = match &about {
            None => MessageCommand::send(to, vec![text.clone()]),
            Some(About::Reply(message)) => {
                MessageCommand::Reply { message: *message, text: Some(text.clone()), files: Vec::new() }
            }
            Some(About::Edit { message, before }) => {
                chat.input = Editor::new(before.clone());
                MessageCommand::Edit { message: *message, text: text.clone() }
            }
        };
        chat.told_typing = None;
        chat.messages.anchor = None;
        chat.messages.selected = None;
        chat.messages.first_unread = None;
        // The draft that this screen has stored ends with the text.
        chat.changed = (!chat.stored.is_empty()).then_some(Millis(0));
        let is_away = std::mem::take(&mut chat.messages.has_later);
        let with = chat.with.clone();
        self.store_draft();
        if has_files {
            self.send_files(with, &text, treatment);
        } else {
            self.sending.push(Sending { with: with.clone(), text: text.clone(), about });
            self.run(Purpose::Text(with, text), Request::Message(command));
        }
        if is_away {
            self.load(Load::Latest);
        }
    }

    /// Returns whether a person sees the last messages of the open chat.
    fn is_reading(&self) -> bool {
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

    /// Marks the messages of the open chat as read, if a person sees them.
    pub(crate) fn mark_read(&mut self) {
        if !self.is_reading() {
            return;
        }
        let Some(chat) = self.chat_mut().filter(|chat| chat.messages.is_loaded) else { return };
        let (with, locals) = (chat.with.clone(), chat.messages.take_unread());
        let has_earlier = chat.messages.has_earlier;
        let Some(listed) = self.list.find_mut(&with) else { return };
        listed.unread = if has_earlier { listed.unread.saturating_sub(locals.len() as u64) } else { 0 };
        if std::mem::take(&mut listed.marked_unread) {
            let unread = ConversationCommand::Unread { with: chat_key(&with), off: true };
            self.run(Purpose::Quiet, Request::Conversation(unread));
        }
        if !locals.is_empty() {
            self.run(Purpose::Read(with), Request::History(HistoryCommand::MarkRead { locals }));
        }
    }

    /// Takes an event of the vault.
    pub(crate) fn on_line(&mut self, line: Line, now: Millis) {
        match line {
            Line::Connected { .. } => self.connection = Connection::Connecting,
            Line::CaughtUp => {
                self.connection = Connection::Connected;
                self.reload_list();
                self.reload_messages();
            }
            Line::Disconnected { reason, .. } => {
                if self.connection != Connection::Disconnected {
                    self.say(format!("offline: {}. What you write goes out later", clean(&reason)), now);
                }
                self.connection = Connection::Disconnected;
            }
            Line::Message(message) => self.receive(&message, now),
            Line::Marked(marked) => self.reload_if_open(marked.message.room),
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
            Line::Receipt(receipt) => self.reload_if_open(Some(receipt.room)),
            Line::Typing(typing) => self.receive_typing(&typing, now),
            Line::Presence(presence) => {
                let with = presence.alias.map(Conversation::With);
                if let Some(with) = with.filter(|with| self.list.find(with).is_some()) {
                    self.reload_chat(with);
                }
            }
            Line::RoomChanged { room, .. } => {
                self.reload_chat(Conversation::Room(room));
                self.reload_if_open(Some(room));
            }
            Line::Request(request) => {
                self.news = Some(format!("{} asks to talk", request.alias));
                let requests = PersonCommand::Requests { offline: true };
                self.run(Purpose::Requests, Request::Person(requests));
            }
            Line::Notice(notice) => self.say(clean(&notice.detail), now),
            Line::Warning { message, code } if !SHOWN_ANYWAY.contains(&code.as_str()) => {
                self.say(clean(&message), now);
            }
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
        let is_loud = message.muted_until.is_none_or(|until| until <= now) || message.mentioned;
        if message.unread && is_loud && message.kind != MessageKind::Room && !(is_open && self.is_reading()) {
            let sender = message.shown_sender().map(|name| name.to_string());
            let room = message.room_name.as_deref().map(|name| format!(" in {}", clean(name)));
            self.news = Some(format!("{}{}", sender.unwrap_or_default(), room.unwrap_or_default()));
        }
    }

    fn receive_typing(&mut self, typing: &TypingUpdate, now: Millis) {
        if !self.is_open(Some(typing.room)) {
            return;
        }
        let who = typing.alias.as_ref().map_or_else(|| typing.account.to_string(), ToString::to_string);
        if let Some(chat) = self.chat_mut() {
            chat.typing.retain(|(typist, _)| *typist != who);
            if typing.typing {
                chat.typing.push((who, now.after(typing.for_ms)));
            }
        }
    }

    /// Returns whether a room belongs to the open chat.
    fn is_open(&self, room: Option<RoomId>) -> bool {
        let listed = self.chat().and_then(|open| self.list.find(&open.with));
        listed.zip(room).is_some_and(|(chat, room)| chat.rooms.contains(&room))
    }

    fn reload_if_open(&mut self, room: Option<RoomId>) {
        if self.is_open(room) {
            self.reload_messages();
        }
    }

    /// Takes the answer to a task.
    pub(crate) fn on_answer(&mut self, answer: Answer, now: Millis) {
        let Answer { purpose, lines, done } = answer;
        for line in &lines {
            if let Line::Warning { code, message } = line
                && !SHOWN_ANYWAY.contains(&code.as_str())
            {
                self.say(clean(message), now);
            }
        }
        match purpose {
            Purpose::Identity => {
                self.identity = lines.into_iter().find_map(identity).or(self.identity.take())
            }
            // The list stays as it was if it cannot be read.
            Purpose::Chats if done.is_ok() => {
                self.list.chats = lines.into_iter().filter_map(chat).collect();
                if let Some(with) = self.chat().map(|chat| chat.with.clone()) {
                    self.list.add(&with);
                }
                self.is_listed = true;
                self.open_wanted(now);
                self.keep_selection();
            }
            Purpose::Requests if done.is_ok() => {
                self.list.requests = lines.into_iter().filter_map(request).collect();
                self.keep_selection();
            }
            Purpose::Chats => {
                if let Err(failure) = done {
                    self.say(failure.message, now);
                }
            }
            Purpose::Requests | Purpose::Quiet => {}
            Purpose::Changed(asked) => {
                if done.is_ok() {
                    self.show_changed_chats(&asked, lines.into_iter().filter_map(chat).collect());
                }
                self.is_reading_chats = false;
                self.read_changed_chats();
            }
            Purpose::Read(with) => self.reload_chat(with),
            Purpose::Messages { with, load, number } => {
                self.show_messages(&with, load, number, lines, done, now);
            }
            Purpose::Search => self.show_found(lines, done, now),
            Purpose::Receipts(about) => {
                let receipts: Vec<String> = lines.iter().map(text::plain).collect();
                let (title, text) =
                    ("This message".to_owned(), format!("{about}\n\n{}", receipts.join("\n")));
                match done {
                    Ok(()) => self.mode = Mode::Page { title, text, top: 0 },
                    Err(failure) => self.say(failure.message, now),
                }
            }
            Purpose::Text(with, text) => self.text_stored(&with, &text, done, now),
            Purpose::Files(job) => self.job_done(job, &lines, done, now),
            Purpose::Action => {
                if let Err(failure) = done {
                    self.say(failure.message, now);
                }
                self.reload_list();
                self.reload_messages();
            }
            Purpose::ReadDraft(with) => {
                let stored = lines.into_iter().find_map(draft);
                let unsaved = self.unsaved.contains_key(&chat_key(&with));
                let open = self.chat_mut().filter(|chat| chat.with == with && !chat.is_typed && !unsaved);
                if let (Some(chat), Some(stored)) = (open, stored) {
                    chat.input = Editor::new(stored);
                }
            }
            Purpose::Draft(with) => {
                let address = chat_key(&with);
                let stored = lines.into_iter().find_map(draft);
                if done.is_ok() && self.unsaved.get(&address) == stored.as_ref() {
                    self.unsaved.remove(&address);
                    // A read that began before this may have brought the earlier draft back.
                    self.reload_chat(with);
                }
            }
        }
    }

    pub(super) fn text_stored(
        &mut self,
        with: &Conversation,
        text: &str,
        done: Result<(), Failure>,
        now: Millis,
    ) {
        let place = self.sending.iter().position(|sending| sending.with == *with && sending.text == text);
        let about = place.map(|place| self.sending.remove(place)).and_then(|sending| sending.about);
        let Err(failure) = done else {
            self.reload_chat(with.clone());
            return self.reload_messages();
        };
        let is_over = self.is_over;
        match self.chat_mut().filter(|chat| chat.with == *with && !is_over) {
            Some(chat) => {
                let rest = chat.input.take();
                match about {
                    // The text returns to what it was about, and what stood in the input stays behind it.
                    Some(About::Edit { message, .. }) => {
                        chat.input = Editor::new(text.to_owned());
                        chat.about = Some(About::Edit { message, before: rest });
                    }
                    about => {
                        let gap = if rest.is_empty() { "" } else { "\n" };
                        chat.input = Editor::new(format!("{text}{gap}{rest}"));
                        chat.about = about.or(chat.about.take());
                    }
                }
                (chat.changed, chat.is_typed) = (Some(now), true);
            }
            None => {
                let unsaved = self.unsaved.entry(chat_key(with)).or_default();
                let gap = if unsaved.is_empty() { "" } else { "\n" };
                *unsaved = format!("{text}{gap}{unsaved}");
            }
        }
        self.say(failure.message, now);
        self.reload_messages();
    }

    fn show_messages(
        &mut self,
        with: &Conversation,
        load: Load,
        number: u64,
        lines: Vec<Line>,
        done: Result<(), Failure>,
        now: Millis,
    ) {
        let is_meant = |chat: &&mut OpenChat| chat.with == *with && chat.messages.request == number;
        let Some(chat) = self.chat_mut().filter(is_meant) else { return };
        chat.messages.is_loading = false;
        // A new chat has no messages.
        let is_new = matches!(&done, Err(failure) if failure.exit == Exit::NotFound);
        let failure = done.err().filter(|_| !is_new);
        if failure.is_none() {
            chat.messages.take(load, lines.into_iter().filter_map(message).collect());
        }
        let is_stale = chat.messages.is_stale;
        if let Some(failure) = failure {
            self.say(failure.message, now);
        }
        if let Load::From(_) = load {
            // What was said before the found message is shown above it.
            self.load(Load::Earlier);
        } else if is_stale {
            self.reload_messages();
        }
    }

    fn show_found(&mut self, lines: Vec<Line>, done: Result<(), Failure>, now: Millis) {
        if let Err(failure) = done {
            self.say(failure.message, now);
        }
        if let Mode::Search(search) = &mut self.mode {
            search.found = Some(lines.into_iter().filter_map(message).collect());
            search.selected = 0;
        }
    }

    /// Selects the first entry of the list, unless a selected one is still there. So Enter opens what was seen, also when the
    /// order changes.
    pub(super) fn keep_selection(&mut self) {
        let Mode::Choose { filter, selected } = &mut self.mode else { return };
        let keys: Vec<EntryKey> = self.list.entries(filter.text()).map(|entry| entry.key()).collect();
        if selected.as_ref().is_none_or(|selected| !keys.contains(selected)) {
            *selected = keys.into_iter().next();
        }
    }

    /// Opens the chat that was named on the command line, or shows which ones it may be.
    fn open_wanted(&mut self, now: Millis) {
        let Some(wanted) = self.wanted.take() else { return };
        let found: Vec<Conversation> = match new_address(&wanted) {
            Some(alias) => vec![Conversation::With(alias)],
            None => {
                let called = self.list.chats.iter().filter(|chat| is_called(chat, &wanted));
                called.map(|chat| chat.with.clone()).collect()
            }
        };
        let mut found = found.into_iter();
        match (found.next(), found.next()) {
            (Some(with), None) => self.open_chat(with),
            _ => {
                if self.list.entries(&wanted).next().is_none() {
                    self.say(format!("there is no chat called {}", clean(&wanted)), now);
                }
                self.mode = Mode::Choose { filter: Editor::new(wanted), selected: None };
            }
        }
    }

    /// Returns the texts that the vault does not have, with their chats.
    pub(crate) fn into_unsaved(self) -> Vec<(String, String)> {
        let sending = self.sending.into_iter().map(|sending| (chat_key(&sending.with), sending.text));
        let parked = self.parked.into_iter().map(|(with, (text, _))| (with, text));
        let unsaved = self.unsaved.into_iter().filter(|(_, text)| !text.trim().is_empty());
        unsaved.chain(sending).chain(parked).collect()
    }

    /// Returns when [`Self::on_time`] has something to do.
    pub(crate) fn deadline(&self) -> Option<Millis> {
        let note = self.note.as_ref().map(|(_, shown)| shown.after(NOTE_TIME));
        let draft = self.chat().and_then(|chat| chat.changed).map(|changed| changed.after(DRAFT_DELAY));
        let typing = self.chat().into_iter().flat_map(|chat| chat.typing.iter().map(|(_, until)| *until));
        typing.chain(note).chain(draft).chain(self.files.deadline()).min()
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

/// Returns whether a text looks like a command of another chat program, such as `/quit` or `/msg eva hello`.
fn is_like_command(text: &str) -> bool {
    let word = text.split_whitespace().next().and_then(|word| word.strip_prefix('/'));
    text.starts_with('/')
        && word.is_some_and(|word| !word.is_empty() && word.chars().all(char::is_alphabetic))
}

/// Returns whether a typed name stands for a chat: its name, the first part of an alias, or the beginning of its id.
fn is_called(chat: &Chat, name: &str) -> bool {
    let folded = folded_name(name);
    let is_addressed =
        matches!(&chat.with, Conversation::With(alias) if folded_name(alias.name.as_str()) == folded);
    let has_id = name.len() >= 8 && chat.rooms.iter().any(|room| room.to_string().starts_with(name));
    folded_name(title(chat)) == folded || is_addressed || has_id
}

fn identity(line: Line) -> Option<Whoami> {
    if let Line::Identity(who) = line { Some(who) } else { None }
}

/// Returns the command that reads the chats of these conversations, or all chats.
fn chats_request(only: &[Conversation]) -> Request {
    Request::History(HistoryCommand::Chats {
        only: only.iter().map(chat_key).collect(),
        skip: 0,
        offline: true,
    })
}

fn chat(line: Line) -> Option<Chat> {
    if let Line::Chat(chat) = line { Some(*chat) } else { None }
}

fn request(line: Line) -> Option<ContactRequest> {
    if let Line::Request(request) = line { Some(request) } else { None }
}

fn message(line: Line) -> Option<MessageView> {
    if let Line::Message(message) = line { Some(*message) } else { None }
}

fn draft(line: Line) -> Option<String> {
    if let Line::Draft { text, .. } = line { Some(text.unwrap_or_default()) } else { None }
}
