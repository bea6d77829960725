//! What keys, the mouse and pasted text do.

use crossterm::event::{Event, KeyCode, KeyEvent, KeyEventKind, KeyModifiers, MouseButton, MouseEventKind};
use posthouse_client::{Conversation, Direction, Treatment, legible};
use posthouse_service::command::Request;
use posthouse_service::command::emoji;
use posthouse_service::command::history::HistoryCommand;
use posthouse_service::command::message::MessageCommand;
use posthouse_service::command::person::PersonCommand;
use posthouse_service::output::line::Line;
use posthouse_service::view::{MessageAction, MessageView, chat_key};
use posthouse_spec::Millis;
use posthouse_spec::room::RoomKind;

use super::chats::{EntryKey, new_address, trouble};
use super::editor::{Editor, Step};
use super::messages::Load;
use super::state::{About, Mode, Open, OpenChat, Search, State};
use super::tasks::{Purpose, Task};
use super::view::{self, Hit};
use crate::output::text;

/// Rows by which the mouse wheel scrolls.
const WHEEL_ROWS: isize = 3;
/// Maximum number of found messages.
const MAX_FOUND: u64 = 100;

/// The keys, as the help shows them: at most 75 columns and 20 rows, so that they fit on most screens.
pub(crate) const HELP: &str = "\
Enter              send
Alt+Enter          begin a new line
:rose:             an emoji, by its name
Ctrl+O             attach files: type their paths, or drop them there;
                   the text that you write is their caption
Up                 select a message; Enter then offers to reply, react,
                   edit, delete, star, pin and vote, to open (o) or
                   save (w) its files, and to try again (t) if it failed
PageUp, PageDown   scroll, as the mouse wheel does

Tab                go to another chat, or to somebody new: type a name or
                   an address
Alt+Up, Alt+Down   previous and next chat
Alt+A              next chat with new messages
Ctrl+F             search in this chat; once more: in all chats
Ctrl+Q             leave; what you have begun to write stays

Groups are made with `posthouse room create`, also while this runs.";

impl State {
    /// Takes an event of the terminal.
    pub(crate) fn on_event(&mut self, event: Event, now: Millis) {
        match event {
            Event::Key(key) if key.kind != KeyEventKind::Release => {
                self.has_focus = true;
                self.on_key(key, now);
            }
            Event::Paste(text) => self.paste(&text, now),
            Event::Resize(columns, rows) => self.size = (columns, rows),
            Event::FocusGained => self.has_focus = true,
            Event::FocusLost => self.has_focus = false,
            Event::Mouse(mouse) => match mouse.kind {
                MouseEventKind::ScrollUp => self.scroll(-WHEEL_ROWS),
                MouseEventKind::ScrollDown => self.scroll(WHEEL_ROWS),
                MouseEventKind::Down(MouseButton::Left) => self.click(mouse.column, mouse.row),
                _ => {}
            },
            Event::Key(_) => {}
        }
    }

    fn on_key(&mut self, key: KeyEvent, now: Millis) {
        self.key_pressed(now);
        let control = key.modifiers.contains(KeyModifiers::CONTROL);
        let alt = key.modifiers.contains(KeyModifiers::ALT);
        if control && matches!(key.code, KeyCode::Char('q' | 'c')) {
            return self.leave(now);
        }
        if self.passphrase_key(key) {
            return;
        }
        match key.code {
            KeyCode::F(1) => {
                self.mode = Mode::Page { title: "Keys".to_owned(), text: HELP.to_owned(), top: 0 };
            }
            KeyCode::Char('f') if control => self.search_key(),
            KeyCode::Char('o') if control => self.ask_for_files(now),
            KeyCode::Up if alt => self.neighbour(true),
            KeyCode::Down if alt => self.neighbour(false),
            KeyCode::Char('p') if control => self.neighbour(true),
            KeyCode::Char('n') if control => self.neighbour(false),
            KeyCode::Char('a') if alt => self.next_unread(now),
            KeyCode::PageUp => self.scroll(-self.page()),
            KeyCode::PageDown => self.scroll(self.page()),
            _ => match &self.mode {
                Mode::Write => self.write_key(key, now),
                Mode::Select => self.select_key(key, now),
                Mode::Act => self.act_key(key, now),
                Mode::Choose { .. } => self.choose_key(key),
                Mode::Search(_) => self.searching_key(key),
                Mode::React { .. } => self.react_key(key, now),
                Mode::Attach(_) => self.attach_key(key, now),
                Mode::Confirm { .. } => self.confirm_key(key, now),
                Mode::Unchanged => self.answer_unchanged(matches!(key.code, KeyCode::Char('y' | 'Y')), now),
                Mode::Page { .. } => match key.code {
                    KeyCode::Up => self.scroll(-1),
                    KeyCode::Down => self.scroll(1),
                    _ => self.back(),
                },
            },
        }
    }

    /// Returns to the chat, or to the list if none is open.
    fn back(&mut self) {
        if let Some(chat) = self.chat_mut() {
            chat.messages.selected = None;
        }
        self.mode = match self.open {
            Open::Nothing => Mode::Choose { filter: Editor::default(), selected: None },
            _ => Mode::Write,
        };
        self.keep_selection();
    }

    /// Offers the list of chats.
    fn choose(&mut self) {
        self.mode = Mode::Choose { filter: Editor::default(), selected: None };
        self.keep_selection();
    }

    fn write_key(&mut self, key: KeyEvent, now: Millis) {
        if key.code == KeyCode::Tab {
            return self.choose();
        }
        if let Open::Request(request) = &self.open {
            let (alias, is_direct) = (request.alias.clone(), request.kind == RoomKind::Direct);
            let command = match key.code {
                KeyCode::Char('a') if is_direct => {
                    self.run(
                        Purpose::Action,
                        Request::Person(PersonCommand::Accept { alias: alias.clone() }),
                    );
                    return self.open_chat(Conversation::With(alias));
                }
                // The group appears in the list.
                KeyCode::Char('a') => PersonCommand::Accept { alias },
                KeyCode::Char('b') => PersonCommand::Block { alias },
                KeyCode::Char('r') => PersonCommand::Reject { alias: Some(alias), all: false },
                _ => return,
            };
            self.open = Open::Nothing;
            self.back();
            return self.run(Purpose::Action, Request::Person(command));
        }
        if key.code == KeyCode::Esc && !self.attached().is_empty() {
            return self.detach();
        }
        if key.code == KeyCode::Enter && key.modifiers.is_empty() && self.may_tell_place() {
            self.mode = Mode::Unchanged;
            return;
        }
        let width = view::input_width(self);
        let Some(chat) = self.chat_mut() else { return };
        match key.code {
            KeyCode::Enter if key.modifiers.intersects(KeyModifiers::ALT | KeyModifiers::SHIFT) => {
                chat.input.insert("\n");
            }
            KeyCode::Char('j') if key.modifiers.contains(KeyModifiers::CONTROL) => chat.input.insert("\n"),
            KeyCode::Enter => return self.send(Treatment::Standard, now),
            KeyCode::Up => {
                if !chat.input.move_row(false, width) && chat.input.is_empty() && chat.messages.select(true) {
                    self.mode = Mode::Select;
                    view::show_selection(self);
                }
                return;
            }
            KeyCode::Down => {
                chat.input.move_row(true, width);
                return;
            }
            KeyCode::Esc => match chat.about.take() {
                Some(About::Edit { before, .. }) => chat.input = Editor::new(before),
                _ => {
                    chat.messages.anchor = None;
                    return;
                }
            },
            _ => {
                let before = chat.input.text().len();
                edit(&mut chat.input, key);
                if chat.input.text().len() == before {
                    return;
                }
            }
        }
        self.typed(now);
    }

    fn select_key(&mut self, key: KeyEvent, now: Millis) {
        let Some(chat) = self.chat_mut() else { return };
        match key.code {
            KeyCode::Up => {
                let is_first = chat.messages.selected.and_then(|first| chat.messages.index(first)) == Some(0);
                if !is_first || !chat.messages.has_earlier {
                    chat.messages.select(true);
                } else {
                    self.load(Load::Earlier);
                }
                view::show_selection(self);
            }
            KeyCode::Down if chat.messages.select(false) => view::show_selection(self),
            KeyCode::Enter if chat.messages.selection().is_some() => self.mode = Mode::Act,
            KeyCode::Down | KeyCode::Enter | KeyCode::Esc => self.leave_selection(),
            // Whoever goes on typing writes a text.
            _ => {
                self.leave_selection();
                self.write_key(key, now);
            }
        }
    }

    fn act_key(&mut self, key: KeyEvent, now: Millis) {
        let selected = self.chat().and_then(|chat| chat.messages.selection());
        let Some(message) = selected.cloned() else { return self.back() };
        if let Some(action) = action_of(key.code).filter(|action| !self.allows(*action, &message)) {
            return self.refuse(action, &message, now);
        }
        let for_everybody = [MessageAction::Delete, MessageAction::Moderate];
        let here = !for_everybody.iter().any(|action| self.allows(*action, &message));
        let Some(chat) = self.chat_mut() else { return };
        let local = message.local;
        let is_own = message.direction == Direction::Out;
        let act = |command| Task { purpose: Purpose::Action, request: Request::Message(command) };
        match key.code {
            KeyCode::Char('r') => {
                end_edit(chat);
                chat.about = Some(About::Reply(local));
                self.leave_selection();
            }
            KeyCode::Char('e') => {
                end_edit(chat);
                let before = chat.input.take();
                chat.input = Editor::new(message.message.text.unwrap_or_default());
                chat.about = Some(About::Edit { message: local, before });
                self.leave_selection();
            }
            KeyCode::Char('d') => {
                let question = match (here, is_own) {
                    (true, _) => "Delete this message here?",
                    (false, true) => "Delete your message for everybody?",
                    (false, false) => "Delete this message, which is not yours, for everybody?",
                };
                let task = Box::new(act(MessageCommand::Delete { message: local, here }));
                self.mode = Mode::Confirm { question: question.to_owned(), task };
            }
            KeyCode::Char('+') => {
                self.mode = Mode::React { message: local, reaction: Editor::default() };
            }
            KeyCode::Char('s') => {
                self.run_task(act(MessageCommand::Star { message: local, off: message.starred }));
                self.leave_selection();
            }
            KeyCode::Char('p') => {
                self.run_task(act(MessageCommand::Pin { message: local, off: message.pinned }));
                self.leave_selection();
            }
            KeyCode::Char('i') => {
                let about = text::plain(&Line::Message(Box::new(message)));
                if is_own {
                    let receipts = HistoryCommand::Receipts { message: local, wait: false, offline: true };
                    self.run(Purpose::Receipts(about), Request::History(receipts));
                } else {
                    self.mode = Mode::Page { title: "This message".to_owned(), text: about, top: 0 };
                }
            }
            KeyCode::Char('o') => {
                // The first press shows the whole text of a long message, and opens no file.
                let expands = view::is_cut(&message) && !chat.messages.expanded.remove(&local);
                if expands {
                    chat.messages.expanded.insert(local);
                }
                self.mode = Mode::Select;
                view::show_selection(self);
                if !expands && !message.files.is_empty() {
                    self.open_files(&message, now);
                }
            }
            KeyCode::Char('w') => {
                self.save_files(&message, now);
                self.mode = Mode::Select;
            }
            KeyCode::Char('t') => {
                self.run_task(act(MessageCommand::Retry { message: local }));
                self.leave_selection();
            }
            KeyCode::Char(digit @ '1'..='9') => {
                let option = u64::from(digit).saturating_sub(u64::from('0'));
                self.run_task(act(MessageCommand::Vote {
                    message: local,
                    option: Some(option),
                    take_back: false,
                }));
                self.leave_selection();
            }
            _ => self.mode = Mode::Select,
        }
    }

    /// Says why an action on a message is not possible.
    fn refuse(&mut self, action: MessageAction, message: &MessageView, now: Millis) {
        let trouble = self.chat().and_then(|open| self.list.find(&open.with)).and_then(trouble);
        let why = match action {
            MessageAction::Edit if message.direction == Direction::In => "only its author can edit a message",
            _ => "that is not possible with this message",
        };
        self.say(trouble.unwrap_or_else(|| why.to_owned()), now);
    }

    pub(super) fn leave_selection(&mut self) {
        if let Some(chat) = self.chat_mut() {
            chat.messages.selected = None;
            chat.messages.anchor = None;
        }
        self.mode = Mode::Write;
    }

    fn react_key(&mut self, key: KeyEvent, now: Millis) {
        let Mode::React { message, reaction } = &mut self.mode else { return };
        match key.code {
            KeyCode::Enter => {
                let (message, typed) = (*message, reaction.text().trim().to_owned());
                let take_back = typed.is_empty();
                let reaction = match emoji::reaction(&typed) {
                    _ if take_back => None,
                    Ok(reaction) => Some(reaction),
                    Err(failure) => return self.say(failure.message, now),
                };
                let command = MessageCommand::React { message, reaction, take_back };
                self.run(Purpose::Action, Request::Message(command));
                self.mode = Mode::Select;
            }
            KeyCode::Esc => self.mode = Mode::Select,
            _ => edit(reaction, key),
        }
    }

    fn attach_key(&mut self, key: KeyEvent, now: Millis) {
        let Mode::Attach(line) = &mut self.mode else { return };
        match key.code {
            KeyCode::Enter => self.attach(now),
            KeyCode::Tab => self.complete_path(now),
            KeyCode::Esc => self.mode = Mode::Write,
            _ => edit(line, key),
        }
    }

    fn confirm_key(&mut self, key: KeyEvent, now: Millis) {
        let Mode::Confirm { task, .. } = &self.mode else { return };
        if let KeyCode::Char('y' | 'Y') = key.code {
            let task = (**task).clone();
            self.run_task(task);
        } else {
            self.say("nothing was changed", now);
        }
        self.leave_selection();
    }

    fn choose_key(&mut self, key: KeyEvent) {
        let Mode::Choose { filter, selected } = &mut self.mode else { return };
        let keys: Vec<EntryKey> = self.list.entries(filter.text()).map(|entry| entry.key()).collect();
        let place = keys.iter().position(|key| Some(key) == selected.as_ref()).unwrap_or_default();
        match key.code {
            KeyCode::Up => *selected = keys.get(place.saturating_sub(1)).cloned(),
            KeyCode::Down => *selected = keys.get(place + 1).or(keys.last()).cloned(),
            KeyCode::Enter => match (keys.get(place).cloned(), new_address(filter.text())) {
                (Some(entry), _) => self.open_entry(entry),
                (None, Some(alias)) => self.open_chat(Conversation::With(alias)),
                (None, None) => {}
            },
            KeyCode::Esc if !filter.is_empty() => {
                *filter = Editor::default();
                self.keep_selection();
            }
            KeyCode::Esc | KeyCode::Tab => self.back(),
            _ => {
                edit(filter, key);
                *selected = None;
                self.keep_selection();
            }
        }
    }

    /// Starts a search, or changes between this chat and all chats.
    fn search_key(&mut self) {
        if let Mode::Search(search) = &mut self.mode {
            search.everywhere = !search.everywhere;
            search.found = None;
        } else {
            let everywhere = !matches!(self.open, Open::Chat(_));
            self.mode = Mode::Search(Search { everywhere, ..Search::default() });
        }
    }

    fn searching_key(&mut self, key: KeyEvent) {
        let with = self.chat().map(|chat| chat_key(&chat.with));
        let Mode::Search(search) = &mut self.mode else { return };
        let found = search.found.as_ref().map_or(0, Vec::len);
        match key.code {
            KeyCode::Esc => self.back(),
            KeyCode::Up if found > 0 => search.selected = search.selected.saturating_sub(1),
            KeyCode::Down if found > 0 => search.selected = (search.selected + 1).min(found - 1),
            KeyCode::Enter => match search.found.as_ref().and_then(|found| found.get(search.selected)) {
                Some(message) => {
                    let (local, with) = (message.local, message.chat.clone());
                    if let Some(with) = with.filter(|with| self.list.find(with).is_some()) {
                        self.jump(&with, local);
                    }
                }
                None if search.words.text().trim().is_empty() => {}
                None => {
                    let text = search.words.text().to_owned();
                    let command = HistoryCommand::Search {
                        text,
                        with: with.filter(|_| !search.everywhere),
                        before: None,
                        after: None,
                        since: None,
                        until: None,
                        limit: MAX_FOUND,
                    };
                    self.run(Purpose::Search, Request::History(command));
                }
            },
            _ => {
                search.found = None;
                edit(&mut search.words, key);
            }
        }
    }

    /// Opens a chat at a message.
    fn jump(&mut self, with: &Conversation, message: u64) {
        if self.chat().is_none_or(|chat| chat.with != *with) {
            self.open_chat(with.clone());
        }
        self.load(Load::From(message));
        self.mode = Mode::Select;
    }

    /// Passes a key to the question for the passphrase. Returns false if it is not meant for it.
    fn passphrase_key(&mut self, key: KeyEvent) -> bool {
        let Some(question) = &mut self.passphrase else { return false };
        match (question.letters(), key.code) {
            (None, KeyCode::F(2)) => question.set_typing(true),
            (None, _) => return false,
            (Some(_), KeyCode::Enter) => {
                if let Some(question) = self.passphrase.take() {
                    question.answer();
                }
            }
            (Some(_), KeyCode::Esc) => question.set_typing(false),
            (Some(_), KeyCode::Backspace) => question.delete(),
            (Some(_), KeyCode::Char(letter)) => question.push(letter.encode_utf8(&mut [0; 4])),
            (Some(_), _) => {}
        }
        true
    }

    fn paste(&mut self, text: &str, now: Millis) {
        if let Some(question) = self.passphrase.as_mut().filter(|question| question.letters().is_some()) {
            return question.push(text.trim_end_matches('\n'));
        }
        if matches!(self.mode, Mode::Select) {
            self.leave_selection();
        }
        let text = legible(text);
        match &mut self.mode {
            Mode::Write => {
                let Some(chat) = self.chat_mut() else { return };
                chat.input.insert(&text);
                self.typed(now);
            }
            Mode::Choose { filter: line, .. } | Mode::React { reaction: line, .. } => {
                line.insert(text.trim());
                self.keep_selection();
            }
            Mode::Search(search) => search.words.insert(text.trim()),
            Mode::Attach(line) => line.insert(&text.replace('\n', " ")),
            Mode::Select | Mode::Act | Mode::Confirm { .. } | Mode::Unchanged | Mode::Page { .. } => {}
        }
    }

    /// Opens the entry before or after the open one.
    fn neighbour(&mut self, back: bool) {
        let open = match &self.open {
            Open::Chat(chat) => Some(EntryKey::Chat(chat.with.clone())),
            Open::Request(request) => Some(EntryKey::Request(request.room)),
            Open::Nothing => None,
        };
        let keys: Vec<EntryKey> = self.list.entries("").map(|entry| entry.key()).collect();
        let current = open.and_then(|open| keys.iter().position(|key| *key == open));
        let next = match (current, back) {
            (None, _) => Some(0),
            (Some(current), true) => current.checked_sub(1),
            (Some(current), false) => Some(current + 1),
        };
        if let Some(entry) = next.and_then(|next| keys.get(next)) {
            self.open_entry(entry.clone());
        }
    }

    fn next_unread(&mut self, now: Millis) {
        let open = self.chat().map(|chat| chat.with.clone());
        let unread = self
            .list
            .chats
            .iter()
            .find(|chat| (chat.unread > 0 || chat.marked_unread) && Some(&chat.with) != open.as_ref());
        match unread.map(|chat| chat.with.clone()) {
            Some(with) => self.open_chat(with),
            None => self.say("no chat has new messages", now),
        }
    }

    /// Returns the number of rows of a page, without the last one.
    fn page(&self) -> isize {
        isize::try_from(view::areas(self).messages.height).unwrap_or_default().saturating_sub(1).max(1)
    }

    /// Scrolls the messages, or the page, by rows.
    fn scroll(&mut self, by: isize) {
        let below = view::page_rows_below(self);
        if let Mode::Page { top, .. } = &mut self.mode {
            *top = top.saturating_add_signed(by).min(below);
            return;
        }
        let needs = view::scroll(self, by);
        if let Some(load) = needs {
            self.load(load);
        }
    }

    fn click(&mut self, column: u16, row: u16) {
        match view::hit(self, column, row) {
            Some(Hit::Entry(entry)) => self.open_entry(entry),
            Some(Hit::Message(message)) => {
                if let Some(chat) = self.chat_mut() {
                    chat.messages.selected = Some(message);
                    self.mode = Mode::Select;
                }
            }
            None => {}
        }
    }
}

/// Returns the action of a key, if the selected message may not allow it.
fn action_of(key: KeyCode) -> Option<MessageAction> {
    Some(match key.as_char()? {
        'r' => MessageAction::Reply,
        '+' => MessageAction::React,
        'e' => MessageAction::Edit,
        's' => MessageAction::Star,
        'p' => MessageAction::Pin,
        't' => MessageAction::Retry,
        '1'..='9' => MessageAction::Vote,
        _ => return None,
    })
}

/// Gives up the change of a message. The text from before returns.
fn end_edit(chat: &mut OpenChat) {
    if let Some(About::Edit { before, .. }) = chat.about.take() {
        chat.input = Editor::new(before);
    }
}

/// Applies an editing key: the ones of a text field, and those of a shell.
fn edit(editor: &mut Editor, key: KeyEvent) {
    let control = key.modifiers.contains(KeyModifiers::CONTROL);
    let word = control || key.modifiers.contains(KeyModifiers::ALT);
    match key.code {
        KeyCode::Left if word => editor.step(Step::WordBack),
        KeyCode::Right if word => editor.step(Step::WordForward),
        KeyCode::Left => editor.step(Step::Back),
        KeyCode::Right => editor.step(Step::Forward),
        KeyCode::Home => editor.step(Step::Home),
        KeyCode::End => editor.step(Step::End),
        KeyCode::Backspace if word => editor.delete(Step::WordBack),
        KeyCode::Backspace => editor.delete(Step::Back),
        KeyCode::Delete => editor.delete(Step::Forward),
        KeyCode::Char('a') if control => editor.step(Step::Home),
        KeyCode::Char('e') if control => editor.step(Step::End),
        KeyCode::Char('b') if control => editor.step(Step::Back),
        KeyCode::Char('w') if control => editor.delete(Step::WordBack),
        KeyCode::Char('u') if control => editor.delete(Step::Home),
        KeyCode::Char('k') if control => editor.delete(Step::End),
        KeyCode::Char('d') if control => editor.delete(Step::Forward),
        KeyCode::Char('b') if word => editor.step(Step::WordBack),
        KeyCode::Char('f') if word => editor.step(Step::WordForward),
        KeyCode::Char(letter) if !word => editor.type_char(letter),
        _ => {}
    }
}
