//! Tests of the screen without a terminal and without a vault.

mod calls;
mod commands;
mod content;
mod questions;
mod unsent;

use crossterm::event::{Event, KeyCode, KeyEvent, KeyModifiers};
use posthouse_client::{Message, Treatment};
use posthouse_service::command::Request;
use posthouse_service::command::message::MessageCommand;
use posthouse_service::failure::{Exit, Failure};
use posthouse_service::output::line::Line;
use posthouse_service::view::{Chat, MessageView};
use posthouse_spec::Millis;
use serde_json::{Value, json};

use super::chats::title;
use super::messages::Load;
use super::state::{Open, State};
use super::tasks::{Answer, FileJob, Purpose, Task};
use super::view::{self, Theme};

const NOW: Millis = Millis(1_795_174_500_000);
const MONO: Theme = Theme { has_colours: false, is_unicode: true };

fn room(number: u32, name: &str) -> Line {
    room_with(number, name, None)
}

/// Returns the chat of a group with an unread last message, or without messages.
fn room_with(number: u32, name: &str, last: Option<&Message>) -> Line {
    let id = format!("{number:064x}");
    let room = json!({
        "room": id, "kind": "group", "state": "active", "peer": null, "name": name, "members": 3, "epoch": 1,
        "suite": "0x004e", "hub": "a.example", "unread": u8::from(last.is_some()), "last": last, "reason": null
    });
    Line::Chat(Box::new(Chat::list(vec![serde_json::from_value(room).unwrap()], Vec::new(), &[]).remove(0)))
}

/// Returns the requests for entries of the list.
fn chat_reads(state: &mut State) -> Vec<Purpose> {
    let purposes = state.take_tasks().into_iter().map(|task| task.purpose);
    purposes.filter(|purpose| matches!(purpose, Purpose::Chats | Purpose::Changed(_))).collect()
}

/// Receives a message in a group, and answers the request for its chat.
fn receive_in(state: &mut State, number: u32, name: &str) {
    let message = message(9, &json!({ "room": format!("{number:064x}"), "room_name": name, "unread": true }));
    state.on_line(message.clone().into(), NOW);
    let (purpose, lines) = (chat_reads(state).remove(0), vec![room_with(number, name, Some(&message))]);
    state.on_answer(Answer { purpose, lines, done: Ok(()) }, NOW);
}

fn message(local: u64, fields: &Value) -> Message {
    let mut message = json!({
        "local": local, "id": null, "room": format!("{:064x}", 1), "room_name": "Garden", "peer": null,
        "sender": "bob@b.example", "account": "11".repeat(32), "direction": "in", "sent": NOW, "written": NOW.0 + local,
        "received": null, "text": "hello", "state": "received", "reason": null, "unread": false
    });
    message.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    serde_json::from_value(message).unwrap()
}

/// A state with some groups, the first of which is open.
fn opened(size: (u16, u16), messages: Vec<Message>) -> State {
    let mut state = State::new(Some("garden".to_owned()), size);
    let lines = vec![room(1, "Garden"), room(2, "Choir"), room(3, "Tea & cake")];
    state.on_answer(Answer { purpose: Purpose::Chats, lines, done: Ok(()) }, NOW);
    let Open::Chat(chat) = &state.open else { panic!("no chat is open") };
    let purpose = Purpose::Messages { with: chat.with.clone(), load: Load::Latest, number: 1 };
    let lines = messages.into_iter().map(Line::from).collect();
    state.on_answer(Answer { purpose, lines, done: Ok(()) }, NOW);
    state.take_tasks();
    state
}

fn press(state: &mut State, code: KeyCode) {
    state.on_event(Event::Key(KeyEvent::new(code, KeyModifiers::NONE)), NOW);
}

fn write(state: &mut State, text: &str) {
    text.chars().for_each(|letter| press(state, KeyCode::Char(letter)));
}

fn control(state: &mut State, letter: char) {
    state.on_event(Event::Key(KeyEvent::new(KeyCode::Char(letter), KeyModifiers::CONTROL)), NOW);
}

/// Opens the menu of the last message, and presses a key of it.
fn act(state: &mut State, key: char) {
    [KeyCode::Up, KeyCode::Enter, KeyCode::Char(key)].into_iter().for_each(|code| press(state, code));
}

/// Gives the first answer to a grave question.
fn confirm(state: &mut State) {
    press(state, KeyCode::Down);
    press(state, KeyCode::Enter);
}

#[track_caller]
fn assert_shows(state: &State, text: &str) {
    let shown = screen(state, MONO);
    assert!(shown.contains(text), "`{text}` is not in\n{shown}");
}

/// Returns the requests that change something, as JSON.
fn changes(state: &mut State) -> Vec<Value> {
    let is_change = |task: &Task| {
        matches!(
            task.purpose,
            Purpose::Action
                | Purpose::Told(_)
                | Purpose::Command { .. }
                | Purpose::Text(..)
                | Purpose::Files(_)
        )
    };
    state.take_tasks().into_iter().filter(is_change).map(|task| json!(task.request)).collect()
}

fn screen(state: &State, theme: Theme) -> String {
    let (buffer, (columns, _)) = (view::draw(state, theme, NOW).buffer, state.size);
    let rows = buffer.content.chunks(usize::from(columns));
    let row = |cells: &[ratatui::buffer::Cell]| {
        let row: String = cells.iter().map(ratatui::buffer::Cell::symbol).collect();
        row.trim_end().to_owned()
    };
    rows.map(row).collect::<Vec<_>>().join("\n")
}

/// Returns the text that a task sends.
fn sent(tasks: Vec<Task>) -> Option<(Purpose, String)> {
    tasks.into_iter().find_map(|task| match task.request {
        Request::Message(MessageCommand::Send { texts, .. }) => Some((task.purpose, texts.concat())),
        _ => None,
    })
}

#[test]
fn forty_columns_show_the_list_or_the_chat() {
    let mut state =
        opened((40, 8), vec![message(1, &json!({ "text": "who has a map of the hills behind the lake?" }))]);
    let shown = screen(&state, MONO);
    assert!(shown.contains("  who has a map of the hills behind the\n  lake?\n─"), "{shown}");
    assert!(!shown.contains("Choir"), "{shown}");
    press(&mut state, KeyCode::Tab);
    let shown = screen(&state, MONO);
    assert!(shown.contains("▌ Garden") && shown.contains("  Choir") && !shown.contains("map"), "{shown}");
    write(&mut state, "cake");
    press(&mut state, KeyCode::Enter);
    assert!(screen(&state, MONO).starts_with("Tea & cake"), "{}", screen(&state, MONO));
}

#[test]
fn any_size_can_be_drawn() {
    for size in [(1, 1), (2, 3), (7, 2), (69, 1), (70, 3), (300, 100)] {
        let mut state = opened(
            size,
            vec![message(1, &json!({ "reactions": [{ "reaction": "👍", "account": "22".repeat(32) }] }))],
        );
        write(&mut state, "some words that do not fit here");
        for key in [
            KeyCode::Char(' '),
            KeyCode::Char('@'),
            KeyCode::Tab,
            KeyCode::Esc,
            KeyCode::Up,
            KeyCode::PageUp,
            KeyCode::F(3),
            KeyCode::F(1),
        ] {
            screen(&state, MONO);
            press(&mut state, key);
        }
        screen(&state, MONO);
        press(&mut state, KeyCode::Esc);
        control(&mut state, 'x');
        for key in [KeyCode::Char('/'), KeyCode::Backspace, KeyCode::Up, KeyCode::Enter, KeyCode::Char('d')] {
            press(&mut state, key);
            view::settle(&mut state);
            screen(&state, MONO);
        }
    }
}

#[test]
fn a_terminal_without_unicode_or_colours_reads_the_same() {
    let texts =
        [json!({ "text": "Grüße ✓" }), json!({ "text": "\u{1b}[2J\u{202e}evil\u{7}", "direction": "out" })];
    let state =
        opened((80, 12), texts.iter().zip(1..).map(|(fields, local)| message(local, fields)).collect());
    let shown = screen(&state, Theme { is_unicode: false, ..MONO });
    assert!(shown.is_ascii(), "{shown}");
    assert!(shown.contains("| Garden") && shown.contains("Gr??e +"), "{shown}");
    assert!(shown.contains("?[2Jevil?"), "{shown}");
}

#[test]
fn writing_from_right_to_left_and_combining_marks_keep_the_rows() {
    let texts = ["שלום עולם", "e\u{301}a\u{308}o\u{302}", "👩‍👩‍👧 family", "日本語"];
    let messages = texts.iter().zip(1..).map(|(text, local)| message(local, &json!({ "text": text })));
    let shown = screen(&opened((80, 14), messages.collect()), MONO);
    for text in texts {
        // A wide letter takes two cells, the second of which is blank.
        let is_shown = shown.lines().any(|row| row.replace(' ', "").contains(&text.replace(' ', "")));
        assert!(is_shown, "{text}: {shown}");
    }
}

#[test]
fn a_long_message_is_shown_in_part_until_it_is_asked_for() {
    let text = format!("{} the end", "word ".repeat(13_000));
    let mut state = opened((80, 24), vec![message(1, &json!({ "text": text }))]);
    assert!(screen(&state, MONO).contains("… 63 KiB more"), "{}", screen(&state, MONO));
    press(&mut state, KeyCode::Up);
    press(&mut state, KeyCode::Enter);
    press(&mut state, KeyCode::Char('v'));
    view::settle(&mut state);
    assert!(screen(&state, MONO).contains("bob@b.example"), "its beginning: {}", screen(&state, MONO));
    (0..100).for_each(|_| press(&mut state, KeyCode::PageDown));
    assert!(screen(&state, MONO).contains("the end"), "{}", screen(&state, MONO));
}

#[test]
fn a_text_that_cannot_be_stored_returns() {
    let mut state = opened((80, 12), Vec::new());
    write(&mut state, "one");
    press(&mut state, KeyCode::Enter);
    write(&mut state, "two");
    let (purpose, text) = sent(state.take_tasks()).unwrap();
    assert_eq!(text, "one");
    let done = Err(Failure::new(Exit::Vault, "vault-full", "the disk is full"));
    state.on_answer(Answer { purpose, lines: Vec::new(), done }, NOW);
    let shown = screen(&state, MONO);
    assert!(
        shown.contains("> one\n") && shown.contains("  two") && shown.contains("the disk is full"),
        "{shown}"
    );
}

#[test]
fn files_that_cannot_be_stored_return_with_their_caption() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let mut state = opened((80, 12), Vec::new());
    write(&mut state, "look");
    state.on_event(Event::Key(KeyEvent::new(KeyCode::Char('o'), KeyModifiers::CONTROL)), NOW);
    state.on_event(Event::Paste(format!("\"{}\" ", file.path().display())), NOW);
    press(&mut state, KeyCode::Enter);
    press(&mut state, KeyCode::Enter);
    assert!(state.attached().is_empty());
    let (purpose, caption) = sent(state.take_tasks()).unwrap();
    assert_eq!(caption, "look");
    let done = Err(Failure::new(Exit::Vault, "vault-full", "the disk is full"));
    state.on_answer(Answer { purpose, lines: Vec::new(), done }, NOW);
    assert_eq!(state.attached(), [file.path().to_owned()]);
    assert_eq!(written(&state), "look");
    assert!(state.sending.is_empty());
    assert!(screen(&state, MONO).contains("the disk is full"), "{}", screen(&state, MONO));
}

#[test]
fn a_file_that_may_tell_its_place_is_sent_only_after_a_question() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let mut state = opened((80, 12), Vec::new());
    state.on_event(Event::Key(KeyEvent::new(KeyCode::Char('o'), KeyModifiers::CONTROL)), NOW);
    state.on_event(Event::Paste(format!("\"{}\" ", file.path().display())), NOW);
    press(&mut state, KeyCode::Enter);
    press(&mut state, KeyCode::Enter);
    let (purpose, _) = sent(state.take_tasks()).unwrap();
    let refused = posthouse_client::FileFault::MayTellPlace { name: "ride.avi".to_owned() };
    let done = Err(Failure::from(posthouse_client::ClientError::from(refused)));
    state.on_answer(Answer { purpose, lines: Vec::new(), done: done.clone() }, NOW);
    assert_shows(&state, "Send it unchanged, with any location data");

    // Neither Enter alone, nor what is typed on, sends it unchanged.
    press(&mut state, KeyCode::Enter);
    assert_eq!(sent(state.take_tasks()), None);
    write(&mut state, "yesterday");
    press(&mut state, KeyCode::Enter);
    let (purpose, _) = sent(state.take_tasks()).unwrap();
    assert!(matches!(purpose, Purpose::Files(FileJob::Send { treatment: Treatment::Standard, .. })));
    state.on_answer(Answer { purpose, lines: Vec::new(), done }, NOW);

    confirm(&mut state);
    let is_unchanged = |task: &Task| matches!(&task.request, Request::Message(MessageCommand::Send { original: true, texts, .. }) if texts == &["yesterday"]);
    assert!(state.take_tasks().iter().any(is_unchanged));
}

#[test]
fn the_last_row_shows_a_transfer_until_it_is_done() {
    let mut state = opened((80, 12), Vec::new());
    for done in [500, 1000] {
        let line = json!({ "type": "transfer", "local": 1, "name": "map.png", "step": "uploading", "done": done, "total": 1000 });
        state.on_line(serde_json::from_value(line).unwrap(), NOW);
        let shown = screen(&state, MONO);
        assert_eq!(shown.contains("uploading map.png"), done < 1000, "{shown}");
    }
}

#[test]
fn another_chat_is_counted_and_announced() {
    let mut state = opened((80, 12), Vec::new());
    receive_in(&mut state, 2, "Choir");
    assert_eq!(state.take_news().as_deref(), Some("bob@b.example in Choir"));
    assert!(screen(&state, MONO).contains("  Choir          1 "), "{}", screen(&state, MONO));
    // Neither a muted chat nor the open one makes a noise.
    let muted = json!({ "room": format!("{:064x}", 2), "unread": true, "muted_until": NOW.0 + 1000 });
    state.on_line(message(10, &muted).into(), NOW);
    state.on_line(message(11, &json!({ "unread": true })).into(), NOW);
    assert_eq!(state.take_news(), None);
    // A thread hides the other messages of its chat.
    state.chat_mut().unwrap().messages.thread = Some(1);
    state.on_line(message(12, &json!({ "unread": true })).into(), NOW);
    assert_eq!(state.take_news().as_deref(), Some("bob@b.example in Garden"));
}

#[test]
fn a_search_is_seen_on_a_narrow_screen_without_an_open_chat() {
    let mut state = State::new(None, (50, 12));
    state.on_answer(Answer { purpose: Purpose::Chats, lines: vec![room(1, "Garden")], done: Ok(()) }, NOW);
    press(&mut state, KeyCode::Esc);
    control(&mut state, 'f');
    write(&mut state, "zinnia");
    assert_shows(&state, "zinnia");
}

#[test]
fn a_name_that_the_sender_chose_has_the_address_beside_it() {
    let direct = json!({ "peer": "bob@b.example", "sender_name": "The boss" });
    let mut state = opened((80, 12), vec![message(1, &direct)]);
    assert!(screen(&state, MONO).contains("The boss bob@b.example"), "{}", screen(&state, MONO));
    for (name, told) in [("The boss", "The boss (bob@b.example)"), ("boss@a.example", "bob@b.example")] {
        let fields = json!({ "room": format!("{:064x}", 2), "room_name": "Choir", "unread": true, "sender_name": name });
        state.on_line(message(9, &fields).into(), NOW);
        assert_eq!(state.take_news(), Some(format!("{told} in Choir")));
    }
}

#[test]
fn whoever_reads_earlier_messages_stays_there_when_others_arrive() {
    let messages = |range: std::ops::Range<u64>| {
        range.map(|local| message(local, &json!({ "text": format!("number {local}") }))).collect::<Vec<_>>()
    };
    let mut state = opened((80, 12), messages(100..200));
    press(&mut state, KeyCode::PageUp);
    let before = screen(&state, MONO);
    assert!(!before.contains("number 199") && before.contains("↓ more below"), "{before}");
    let Open::Chat(chat) = &state.open else { panic!() };
    let purpose = Purpose::Messages { with: chat.with.clone(), load: Load::Latest, number: 1 };
    let lines = messages(101..201).into_iter().map(Line::from).collect();
    state.on_answer(Answer { purpose, lines, done: Ok(()) }, NOW);
    assert_eq!(screen(&state, MONO), before);
    (0..100).for_each(|_| press(&mut state, KeyCode::PageUp));
    let tasks = state.take_tasks();
    let is_earlier = |task: &Task| matches!(task.purpose, Purpose::Messages { load: Load::Earlier, .. });
    assert_eq!(tasks.iter().filter(|task| is_earlier(task)).count(), 1, "{tasks:?}");
}

#[test]
fn ten_thousand_chats_are_found_by_name() {
    let mut state = State::new(None, (100, 30));
    let lines = (0..10_000).map(|number| room(number, &format!("Room {number}"))).collect();
    state.on_answer(Answer { purpose: Purpose::Chats, lines, done: Ok(()) }, NOW);
    write(&mut state, "room 9876");
    press(&mut state, KeyCode::Enter);
    assert!(screen(&state, MONO).contains("│ Room 9876"), "{}", screen(&state, MONO));
}

/// Returns what is written in the input.
fn written(state: &State) -> &str {
    match &state.open {
        Open::Chat(chat) => chat.input.text(),
        _ => "",
    }
}

#[test]
fn typing_after_an_arrow_writes_and_changes_nothing() {
    let mut state = opened((80, 12), vec![message(1, &json!({ "direction": "out", "state": "accepted" }))]);
    press(&mut state, KeyCode::Up);
    write(&mut state, "please");
    assert_eq!(written(&state), "please");
    let changes = state.take_tasks().into_iter().filter(|task| task.purpose == Purpose::Action).count();
    assert_eq!(changes, 0);
}

#[test]
fn a_command_of_another_program_is_sent_only_when_it_is_meant() {
    let mut state = opened((80, 12), Vec::new());
    write(&mut state, "/whois");
    press(&mut state, KeyCode::Enter);
    assert!(screen(&state, MONO).contains("/whois is not a command"), "{}", screen(&state, MONO));
    assert_eq!(sent(state.take_tasks()), None);
    press(&mut state, KeyCode::Enter);
    assert_eq!(sent(state.take_tasks()).map(|(_, text)| text).as_deref(), Some("/whois"));
    write(&mut state, "/etc/hosts is a file");
    press(&mut state, KeyCode::Enter);
    assert!(sent(state.take_tasks()).is_some());
}

#[test]
fn an_address_opens_the_chat_with_that_person_and_no_other() {
    let mut state = opened((80, 12), Vec::new());
    press(&mut state, KeyCode::Tab);
    write(&mut state, "joann@b.example");
    press(&mut state, KeyCode::Enter);
    press(&mut state, KeyCode::Tab);
    write(&mut state, "ann@b.example");
    press(&mut state, KeyCode::Enter);
    assert!(
        screen(&state, MONO).lines().next().unwrap().contains("│ ann@b.example"),
        "{}",
        screen(&state, MONO)
    );
    // The id of a room is no name.
    press(&mut state, KeyCode::Tab);
    write(&mut state, "00000");
    assert!(screen(&state, MONO).contains("No such chat"), "{}", screen(&state, MONO));
}

#[test]
fn enter_opens_what_was_selected_although_the_order_changes() {
    let mut state = opened((80, 12), Vec::new());
    press(&mut state, KeyCode::Tab);
    press(&mut state, KeyCode::Down);
    receive_in(&mut state, 3, "Tea & cake");
    assert_eq!(title(&state.list.chats[0]), "Tea & cake");
    press(&mut state, KeyCode::Enter);
    assert!(screen(&state, MONO).contains("│ Choir"), "{}", screen(&state, MONO));
}

#[test]
fn a_change_that_cannot_be_stored_returns_as_a_change() {
    let own = json!({ "direction": "out", "state": "accepted", "text": "at eihgt" });
    let mut state = opened((80, 12), vec![message(1, &own)]);
    write(&mut state, "a draft");
    // The cursor goes up only from an empty line.
    let Open::Chat(chat) = &mut state.open else { panic!() };
    chat.messages.selected = Some(1);
    state.mode = super::state::Mode::Act;
    press(&mut state, KeyCode::Char('e'));
    assert_eq!(written(&state), "at eihgt");
    press(&mut state, KeyCode::Enter);
    assert_eq!(written(&state), "a draft");
    let tasks = state.take_tasks();
    let purpose =
        tasks.into_iter().map(|task| task.purpose).find(|purpose| matches!(purpose, Purpose::Text(..)));
    let done = Err(Failure::new(Exit::Vault, "vault-full", "the disk is full"));
    state.on_answer(Answer { purpose: purpose.unwrap(), lines: Vec::new(), done }, NOW);
    assert_eq!(written(&state), "at eihgt");
    assert!(screen(&state, MONO).contains("Editing: at eihgt"), "{}", screen(&state, MONO));
    press(&mut state, KeyCode::Esc);
    assert_eq!(written(&state), "a draft");
}

#[test]
fn the_question_for_the_passphrase_takes_no_text_of_a_message() {
    let mut state = opened((80, 12), Vec::new());
    let (reply, mut answer) = tokio::sync::oneshot::channel();
    write(&mut state, "half a ");
    state.passphrase = Some(super::passphrase::Passphrase::new(reply));
    write(&mut state, "sentence");
    assert_eq!(written(&state), "half a sentence");
    press(&mut state, KeyCode::F(2));
    write(&mut state, "secret");
    assert!(screen(&state, MONO).contains("Passphrase: ******"), "{}", screen(&state, MONO));
    press(&mut state, KeyCode::Enter);
    assert_eq!(answer.try_recv().unwrap().as_str(), "secret");
    assert_eq!(written(&state), "half a sentence");
}

#[test]
fn a_found_message_is_on_the_screen_with_what_was_said_before() {
    let many = |range: std::ops::Range<u64>| {
        let lines = range.map(|local| message(local, &json!({ "text": format!("number {local}.") })));
        lines.map(Line::from).collect::<Vec<_>>()
    };
    let mut state = opened((80, 12), vec![message(500, &json!({}))]);
    state.on_event(Event::Key(KeyEvent::new(KeyCode::Char('f'), KeyModifiers::CONTROL)), NOW);
    write(&mut state, "number");
    press(&mut state, KeyCode::Enter);
    state.on_answer(Answer { purpose: Purpose::Search, lines: many(200..201), done: Ok(()) }, NOW);
    press(&mut state, KeyCode::Enter);
    for lines in [many(200..300), many(100..200)] {
        let tasks = state.take_tasks().into_iter().map(|task| task.purpose);
        let purpose = tasks.into_iter().find(|purpose| matches!(purpose, Purpose::Messages { .. })).unwrap();
        state.on_answer(Answer { purpose, lines, done: Ok(()) }, NOW);
        view::settle(&mut state);
        assert!(screen(&state, MONO).contains("▌ number 200."), "{}", screen(&state, MONO));
    }
    press(&mut state, KeyCode::Up);
    assert!(screen(&state, MONO).contains("▌ number 199."), "{}", screen(&state, MONO));
}

#[test]
fn many_messages_read_only_their_chats_and_each_once() {
    let mut state = opened((80, 12), Vec::new());
    for local in 0..100 {
        state.on_line(message(local, &json!({ "room": format!("{:064x}", 2 + local % 2) })).into(), NOW);
    }
    for (asked, lines) in [(1, vec![room(2, "Choir")]), (2, vec![room(2, "Choir")])] {
        let [purpose] = <[Purpose; 1]>::try_from(chat_reads(&mut state)).unwrap();
        assert!(matches!(&purpose, Purpose::Changed(chats) if chats.len() == asked), "{purpose:?}");
        state.on_answer(Answer { purpose, lines, done: Ok(()) }, NOW);
    }
    assert_eq!(chat_reads(&mut state), []);
    // A chat that the service does not return is gone.
    assert_eq!(state.list.chats.iter().map(title).collect::<Vec<_>>(), ["Garden", "Choir"]);
}

#[test]
fn only_possible_actions_are_offered_and_done() {
    let mut state = opened((80, 12), vec![message(1, &json!({ "text": null, "deleted": NOW }))]);
    press(&mut state, KeyCode::Up);
    press(&mut state, KeyCode::Enter);
    assert!(screen(&state, MONO).ends_with("\n d delete  i info  Esc back"), "{}", screen(&state, MONO));
    press(&mut state, KeyCode::Char('r'));
    assert!(screen(&state, MONO).ends_with("not possible with this message"), "{}", screen(&state, MONO));
    write(&mut state, "d");
    confirm(&mut state);
    let here = Request::Message(MessageCommand::Delete { message: 1, here: true });
    assert!(state.take_tasks().iter().any(|task| task.request == here));
}

/// Returns the requests that mark messages as read, as JSON.
fn reads(state: &mut State) -> Vec<Value> {
    state.mark_read();
    let reads = state.take_tasks().into_iter().filter(|task| matches!(task.purpose, Purpose::Read(_)));
    reads.map(|task| json!(task.request)).collect()
}

#[test]
fn the_end_of_a_chat_reads_the_messages_that_are_not_loaded() {
    let through = json!({ "command": "mark-chat-read", "with": format!("{:064x}", 1), "through": 250 });
    // Either the loaded messages are unread too, or only earlier ones are.
    for unread in [true, false] {
        let mut state =
            opened((80, 12), (151..=250).map(|local| message(local, &json!({ "unread": unread }))).collect());
        state.list.chats[0].unread = 150;
        assert_eq!(reads(&mut state), std::slice::from_ref(&through));
        assert_eq!(state.list.chats[0].unread, 0);
        // The vault has failed, so the list has its old number again.
        state.list.chats[0].unread = 150;
        assert!(reads(&mut state).is_empty());
    }
}

#[test]
fn a_thread_reads_only_its_own_messages() {
    let mut state = opened((80, 12), vec![message(7, &json!({ "unread": true }))]);
    state.chat_mut().unwrap().messages.thread = Some(7);
    state.list.chats[0].unread = 3;
    assert_eq!(reads(&mut state), [json!({ "command": "mark-read", "locals": [7] })]);
    assert_eq!(state.list.chats[0].unread, 2);
}

#[test]
fn a_reply_to_me_is_announced_in_a_muted_chat_but_a_reaction_is_not() {
    let mut state = opened((80, 12), Vec::new());
    let (choir, until) = (format!("{:064x}", 2), NOW.0 + 1000);
    let mut reply = MessageView::from(message(
        9,
        &json!({ "room": choir, "room_name": "Choir", "unread": true, "muted_until": until }),
    ));
    reply.replies_to_me = true;
    state.on_line(reply.into(), NOW);
    assert_eq!(state.take_news().as_deref(), Some("bob@b.example in Choir"));
    for (deed, muted_until, news) in [
        ("reacted", None, Some("dora@b.example reacted 👍")),
        ("reacted", Some(until), None),
        ("took-back", None, None),
    ] {
        let own = message(8, &json!({ "room": choir, "direction": "out", "muted_until": muted_until }));
        let marked = json!({ "deed": deed, "reaction": "👍", "alias": "dora@b.example", "account": "22".repeat(32), "message": own });
        state.on_line(Line::Marked(serde_json::from_value(marked).unwrap()), NOW);
        assert_eq!(state.take_news().as_deref(), news);
    }
}

#[test]
fn the_last_found_message_loads_the_next_page_once() {
    let mut state = opened((80, 12), Vec::new());
    control(&mut state, 'f');
    write(&mut state, "hello");
    let page =
        |local| vec![Line::from(message(local, &json!({}))), Line::More { before: Some(local), after: None }];
    state.on_answer(Answer { purpose: Purpose::Search, lines: page(9), done: Ok(()) }, NOW);
    press(&mut state, KeyCode::Down);
    let task = state.take_tasks().pop().unwrap();
    assert_eq!(json!(task.request)["before"], 9);
    for _ in 0..2 {
        state.on_answer(Answer { purpose: task.purpose.clone(), lines: page(4), done: Ok(()) }, NOW);
    }
    let super::state::Mode::Search(search) = &state.mode else { panic!("the search has ended") };
    let found: Vec<u64> = search.found.iter().flatten().map(|found| found.local).collect();
    assert_eq!((found, search.more), (vec![9, 4], Some(4)));
}
