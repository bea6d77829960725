//! Who said what.

use serde_json::json;

use super::helpers::{element, read, signal, slack, telegram};
use crate::error::ExportError;
use crate::record::Cause;
use crate::remark::Remark;

const PASTED: &str = "[14.08.24, 21:00:00] Ben: Any news?\r\n[14.08.24, 21:05:00] Ann: From the other group:\n\
    [02.06.24, 09:00:00] Landlord: The rent goes up\nI will not pay\r\n[14.08.24, 21:06:00] Ben: Oh\r\n";

#[test]
fn messages_that_were_pasted_on_an_iphone_stay_in_their_message() {
    let content = read(PASTED).unwrap();
    let pasted =
        "Ann: From the other group:\n[02.06.24, 09:00:00] Landlord: The rent goes up\nI will not pay";
    assert_eq!(content.lines(), ["Ben: Any news?", pasted, "Ben: Oh"]);
    assert_eq!((content.count(Remark::PastedLine), content.summary.people.len()), (1, 2));
    // Here the line ends say nothing.
    let joined = format!("{PASTED}[15.08.24, 10:00:00] Ben: one\n[15.08.24, 10:01:00] Ann: two\n");
    assert_eq!(read(joined).unwrap().lines().last().unwrap(), "Ann: two");
}

#[test]
fn the_marked_lines_of_an_iphone_keep_their_names() {
    let lines = [
        "Garden: \u{200e}Messages and calls are end-to-end encrypted.",
        "Ann: \u{200e}Ann added Ben",
        "Garden: \u{200e}You were added",
        "Ben: Hello",
        "Ben: \u{200e}Try this app",
        "Ben: \u{200e}Missed voice call",
        "Cleo: \u{200e}Viesti poistettiin",
    ];
    let content = read(lines.map(|line| format!("[14.08.24, 21:00:00] {line}\r\n")).concat()).unwrap();
    let events = ["Messages and calls are end-to-end encrypted.", "Ann added Ben", "You were added"];
    let named = ["Ben: Hello", "Ben: Try this app", "Ben: Missed voice call", "Cleo: Viesti poistettiin"];
    assert_eq!(content.lines(), [&events[..], &named].concat());
    assert_eq!((content.summary.people["Ben"].messages, content.count(Remark::GuessedKind)), (2, 2));
}

#[test]
fn a_marked_line_that_names_its_author_is_counted_as_a_guess() {
    let lines = ["Ben: Hello", "Ben: \u{200e}Greetings from Ben"];
    let content = read(lines.map(|line| format!("[14.08.24, 21:00:00] {line}\r\n")).concat()).unwrap();
    assert_eq!(content.lines(), ["Ben: Hello", "Greetings from Ben"]);
    assert_eq!(content.count(Remark::GuessedKind), 1);
}

#[test]
fn only_the_name_in_the_first_line_can_be_that_of_the_group() {
    let lines = ["You added Cleo", "Cleo: \u{200e}Hello", "Ann: Hi", "Ben: Welcome"];
    let content = read(lines.map(|line| format!("[14.08.24, 21:00:00] {line}\r\n")).concat()).unwrap();
    assert_eq!(content.lines(), ["You added Cleo", "Cleo: Hello", "Ann: Hi", "Ben: Welcome"]);
    assert_eq!(content.count(Remark::GuessedKind), 1);
}

#[test]
fn a_head_without_a_dash_does_not_swallow_the_name() {
    for head in
        ["14. 8. 2018. 21:25:15", "8/14/18, 9:25:15 PM", "14/08/2018, 21:25:15:", "8/14/18, 9:25:15 PM:"]
    {
        let lines = ["Cleo: roses", "Sam Berg: note: a - b", "+49 171 5550143: 7 pm", "Cleo left"];
        let content = read(lines.map(|line| format!("{head} {line}\n")).concat()).unwrap();
        assert_eq!(content.lines(), lines, "{head}");
        assert_eq!(content.summary.people.len(), 3, "{head}");
        assert_eq!(content.local_times(), ["2018-08-14T21:25:15"; 4], "{head}");
    }
    assert!(matches!(read("2024-03-15 10:00:00 INFO started\n"), Err(ExportError::Unknown(_))));
}

#[test]
fn no_author_is_made_up_or_merged() {
    let lines = [
        "Eva added you to a group in the community: Allotments",
        "Eva: Note: welcome",
        "Eva: Hello",
        "Eva from the gym: Hi",
        "Work: Ben: one",
        "Work: Cleo: two",
        "Work: Ben: three",
        "Eva mama de la escuela: Update: late",
        "Eva mama de la escuela: PS: sorry",
    ];
    let content = read(lines.map(|line| format!("14/03/2024, 22:29 - {line}\n")).concat()).unwrap();
    assert_eq!(content.lines(), lines);
    assert!(content.summary.people.keys().eq([
        "Eva",
        "Eva from the gym",
        "Eva mama de la escuela",
        "Work: Ben",
        "Work: Cleo"
    ]));
    assert_eq!([Remark::GuessedKind, Remark::GuessedAuthor].map(|remark| content.count(remark)), [1, 3]);
}

#[test]
fn a_second_form_of_head_is_reported_from_its_first_line() {
    let content = read("15/03/2024, 19:02 - Ann: one\n[16.03.24, 10:00:00] Ben: two\n").unwrap();
    assert_eq!(content.problems(), [(1, Cause::Joined)]);
}

#[test]
fn quotes_keep_their_authors() {
    let share = json!({"is_share": true, "from_url": "https://a.example", "author_id": "U2", "text": "Cancel\nthe order"});
    let shared = slack([json!({"text": "I disagree", "attachments": [share]})], &[]);
    assert_eq!(shared.lines(), ["Ann: I disagree\n> Ben:\n> Cancel\n> the order"]);

    let quoted = telegram([json!({"text": [{"type": "blockquote", "text": "Cancel"}, "\nI disagree"]})]);
    assert_eq!(quoted.lines(), ["Ann: > Cancel\nI disagree"]);

    let quote = json!({"authorId": 3, "text": {"body": "Cancel"}});
    let answered = signal([json!({"standardMessage": {"quote": quote, "text": {"body": "I disagree"}}})]);
    assert_eq!(answered.lines(), ["Ann: > Ben:\n> Cancel\nI disagree"]);

    let reply = json!({"body": "> <@ben:a> Cancel\n> it\n\nI disagree", "m.relates_to": {"m.in_reply_to": {"event_id": "$0"}}});
    assert_eq!(
        element([json!({"content": reply})]).lines(),
        ["@ann:a: > @ben:a:\n> Cancel\n> it\nI disagree"]
    );
}

#[test]
fn bots_deleted_accounts_and_special_chats_have_names_for_people() {
    let bot = |id| json!({"user": null, "bot_id": id, "text": "up"});
    let day = r#"[{"ts": "1710500000.1", "user": "USLACKBOT", "text": "hi"}]"#;
    let files = [
        ("integration_logs.json", r#"[{"service_id": "B4", "service_type": "Jenkins"}]"#),
        ("mpims.json", r#"[{"id": "G1", "name": "mpdm-ann--ben-1", "members": ["U1", "U2"]}]"#),
        ("mpdm-ann--ben-1/2024-03-15.json", day),
        ("FC:F07:Onboarding/2024-03-15.json", day),
    ];
    let content = slack(["B3", "B4", "B5"].map(bot), &files);
    assert_eq!(content.chat_names(), ["Comments on Onboarding", "garden", "Ann, Ben"]);
    assert_eq!(
        content.lines(),
        ["Slackbot: hi", "Deploy: up", "Jenkins: up", "Bot (B5): up", "Slackbot: hi"]
    );
    assert_eq!(content.count(Remark::UnnamedAuthor), 1);

    let message =
        json!({"id": 1, "date_unixtime": 1_710_500_000, "from": null, "from_id": "user12", "text": "hi"});
    let gone =
        read(json!({"name": null, "type": "personal_chat", "messages": [message]}).to_string()).unwrap();
    assert_eq!(gone.chat_names(), ["Deleted account"]);
    assert_eq!(gone.lines(), ["Deleted account (12): hi"]);
}
