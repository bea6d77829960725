//! What can be done with the selected message: the menu, and its keys.

use posthouse_client::{Conversation, Direction, legible};
use posthouse_service::command::Request;
use posthouse_service::command::history::HistoryCommand;
use posthouse_service::command::message::MessageCommand;
use posthouse_service::output::line::Line;
use posthouse_service::view::{MessageAction, MessageView, chat_key};
use posthouse_spec::Millis;

use super::chats::{title, trouble};
use super::content;
use super::editor::Editor;
use super::question::{Deed, Question};
use super::state::{About, Mode, Page, State};
use super::tasks::{Purpose, Task};
use crate::output::style::clean;
use crate::output::text;

/// The key of the menu that stands for all digits.
const VOTE: char = '1';

impl State {
    /// Returns the keys that work on a message, each with its label.
    pub(super) fn menu(&self, message: &MessageView) -> Vec<(char, String)> {
        let allows = |action| self.allows(action, message);
        let is_whole = self.is_whole(message);
        let has_links = !content::links(message, is_whole).is_empty();
        let answers = message.poll.as_ref().map_or(0, |poll| poll.answers.len().min(9));
        let is_in_thread = self.chat().is_some_and(|chat| chat.messages.thread.is_some());
        let entries = [
            (allows(MessageAction::Retry), 't', "t try again"),
            (allows(MessageAction::Vote), VOTE, &format!("1-{answers} vote")),
            (content::hides_something(message), 'v', if is_whole { "v hide" } else { "v show all" }),
            (allows(MessageAction::Save) || has_links, 'o', "o open"),
            (allows(MessageAction::Save), 'w', "w save"),
            (allows(MessageAction::Reply), 'r', "r reply"),
            (allows(MessageAction::React), '+', "+ react"),
            (allows(MessageAction::Edit), 'e', "e edit"),
            (message.text.as_ref().is_some_and(|text| !text.is_empty()), 'c', "c copy"),
            (allows(MessageAction::Forward), 'f', "f forward"),
            (!is_in_thread && (message.replies > 0 || message.answers.is_some()), 'h', "h thread"),
            (allows(MessageAction::DeleteHere), 'd', "d delete"),
            (allows(MessageAction::Star), 's', if message.starred { "s unstar" } else { "s star" }),
            (allows(MessageAction::Pin), 'p', if message.pinned { "p unpin" } else { "p pin" }),
            (true, 'i', "i info"),
        ];
        entries
            .into_iter()
            .filter(|(works, ..)| *works)
            .map(|(_, key, label)| (key, label.to_owned()))
            .collect()
    }

    fn is_whole(&self, message: &MessageView) -> bool {
        self.chat().is_some_and(|chat| chat.messages.expanded.contains(&message.local))
    }

    /// Does what a key of the menu stands for.
    pub(super) fn act(&mut self, key: char, message: MessageView, now: Millis) {
        let entry = if matches!(key, '1'..='9') { VOTE } else { key };
        if self.menu(&message).iter().all(|(offered, _)| *offered != entry) {
            return self.refuse(key, &message, now);
        }
        let local = message.local;
        self.mode = Mode::Select;
        match key {
            'r' => self.begin(About::Reply(local), None),
            'e' => self.begin(About::Edit { message: local, before: String::new() }, message.message.text),
            '+' => self.mode = Mode::React { message: local, reaction: Editor::default() },
            'd' => self.ask_to_delete(&message),
            'c' => self.offer_to_copy(&message, now),
            'o' => self.offer_to_open(&message, now),
            'w' => self.save_files(&message, now),
            'h' => self.show_thread(Some(local)),
            'i' => self.show_info(message),
            'f' => self.choose(Some(local)),
            'v' => {
                if let Some(chat) = self.chat_mut() {
                    chat.messages.toggle(local);
                }
            }
            's' => self.change(MessageCommand::Star { message: local, off: message.starred }),
            'p' => self.change(MessageCommand::Pin { message: local, off: message.pinned }),
            't' => self.change(MessageCommand::Retry { message: local }),
            digit => {
                // The number of the own answer takes the vote back.
                let (option, own) =
                    (digit.to_digit(10).map(u64::from), self.identity.as_ref().map(|who| who.account));
                let mut answers = message
                    .poll
                    .iter()
                    .flat_map(|poll| &poll.answers)
                    .filter(|answer| Some(answer.number) == option);
                let take_back = answers.any(|answer| answer.voters.iter().any(|by| Some(by.account) == own));
                self.change(MessageCommand::Vote {
                    message: local,
                    option: option.filter(|_| !take_back),
                    take_back,
                });
            }
        }
    }

    fn change(&mut self, command: MessageCommand) {
        self.run_task(action(command));
        self.leave_selection();
    }

    /// Says why a key does nothing.
    fn refuse(&mut self, key: char, message: &MessageView, now: Millis) {
        let why = match key {
            'e' if message.direction == Direction::In => "only the author can edit a message",
            _ => "that is not possible with this message",
        };
        self.say(self.listed().and_then(trouble).unwrap_or_else(|| why.to_owned()), now);
    }

    fn ask_to_delete(&mut self, message: &MessageView) {
        let delete =
            |here| Deed::Run(Box::new(action(MessageCommand::Delete { message: message.local, here })));
        let question = if self.allows(MessageAction::Delete, message) {
            Question::grave("Delete your message?").or("Delete for everyone", delete(false))
        } else if self.allows(MessageAction::Moderate, message) {
            Question::grave("Delete this message from another member?")
                .or("Delete for everyone", delete(false))
        } else {
            Question::grave("Delete this message?")
        };
        self.mode = Mode::Ask(question.or("Delete only for me", delete(true)).or_cancel());
    }

    /// Asks whether a message goes to this chat.
    pub(super) fn ask_to_forward(&mut self, message: u64, to: &Conversation) {
        let name = self.list.find(to).map_or_else(|| chat_key(to), |chat| title(chat).to_owned());
        let request = Request::Message(MessageCommand::Forward { message, to: chat_key(to), file: None });
        let task = Task { purpose: Purpose::Told(format!("forwarded to {name}")), request };
        let question = Question::offer(format!("Forward the message to {name}?"));
        self.mode = Mode::Ask(question.or("Forward", Deed::Run(Box::new(task))).or_cancel());
    }

    fn offer_to_copy(&mut self, message: &MessageView, now: Millis) {
        let text = legible(message.text.as_deref().unwrap_or_default());
        let mut question =
            Question::offer("What do you want to copy?").or("The text", Deed::Copy(text.clone()));
        for link in content::links(message, self.is_whole(message)).into_iter().filter(|link| *link != text) {
            question = question.or(clean(link), Deed::Copy(link.to_owned()));
        }
        for code in content::code_blocks(message) {
            question = question.or(format!("The code: {}", clean(&code)), Deed::Copy(code));
        }
        self.ask_unless_plain(question, now);
    }

    fn offer_to_open(&mut self, message: &MessageView, now: Millis) {
        let mut question = Question::offer("What do you want to open?");
        if self.allows(MessageAction::Save, message) {
            question = question.or("The files", Deed::OpenFiles(message.local));
        }
        for link in content::links(message, self.is_whole(message)) {
            question = question.or(clean(link), Deed::OpenLink(link.to_owned()));
        }
        if content::is_once(message) {
            self.ask_to_open_once(message, now)
        } else {
            self.ask_unless_plain(question, now)
        }
    }

    /// Asks a question, or gives its answer if it has only one.
    fn ask_unless_plain(&mut self, question: Question, now: Millis) {
        match question.chosen().filter(|_| question.answers.len() == 1) {
            Some(deed) => self.carry_out(deed, now),
            None => self.mode = Mode::Ask(question),
        }
    }

    fn show_info(&mut self, message: MessageView) {
        let (local, has_receipts) = (message.local, message.direction == Direction::Out);
        let about = text::plain(&Line::Message(Box::new(message)));
        if has_receipts {
            let receipts = HistoryCommand::Receipts { message: local, wait: false, offline: true };
            self.run(Purpose::Receipts(about), Request::History(receipts));
        } else {
            self.show_page(Page::message(about));
        }
    }
}

fn action(command: MessageCommand) -> Task {
    Task { purpose: Purpose::Action, request: Request::Message(command) }
}
