//! What the samples of Telegram, Signal, Element and Slack lack.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;
use sha2::{Digest as _, Sha256};

use super::helpers::{read, zip};
use crate::record::{Cause, ChatKind};

#[test]
fn an_old_export_of_a_whole_telegram_account() {
    let content = read(r#"{"personal_information": {"user_id": 7}, "chats": {"about": "", "list": [
        {"type": "saved_messages", "id": 1, "messages": [
            {"id": 1, "date": "2018-07-01T12:00:00", "edited": "1970-01-01T01:00:00", "from": "Ann", "from_id": 7, "text": "a"},
            {"id": 2, "date": "2018-07-01T12:00:00", "text": "a stray " mark"
            }, {"id": 9, "text": "no brace",
            {"id": 3, "date": "2018-07-01T12:00:00", "poll": {"question": "Tea?", "answers": [{"text": "yes", "voters": 2}]}}]}]},
        "left_chats": {"list": [{"name": "Club", "id": 2, "messages": [
            {"id": 1, "date": "2018-07-01T12:00:00", "location_information": {"latitude": 1.5, "longitude": 2.5}},
            {"id": 2, "da"#).unwrap();
    assert_eq!(content.texts(), ["a", "Tea?\n- yes (2)", "geo:1.5,2.5"]);
    assert_eq!(content.problems(), [(4, Cause::Syntax), (5, Cause::Syntax), (9, Cause::CutOff)]);
    assert_eq!(content.chat_names(), ["Saved messages", "Club"]);
    assert_eq!(content.summary.chats[&0].chat.kind, Some(ChatKind::Notes));
    assert_eq!(content.summary.people[&content.summary.owner.unwrap()].name, "Ann");
    assert_eq!(
        (&*content.messages[0].time.to_string(), content.messages[0].edited),
        ("2018-07-01T11:00:00Z", None)
    );
}

#[test]
fn elements_files_are_found_despite_their_dates() {
    let picture = |second: u64, size: Option<u64>| {
        json!({
            "type": "m.room.message", "sender": "@ann:a.example", "event_id": format!("${second}"),
            "origin_server_ts": (1_710_500_400 + second) * 1000,
            "content": {"msgtype": "m.image", "body": "image.png", "info": {"size": size}},
        })
    };
    let events = json!({"messages": [picture(2, Some(1)), picture(1, Some(1)), picture(3, None), picture(4, Some(9))]});
    let [one, two, three] = [1, 2, 3].map(|second| format!("images/image-15.3.2024 um 16-30-0{second}.png"));
    let content =
        read(zip(&[("export.json", &*events.to_string()), (&one, "1"), (&two, "2"), (&three, "33")]))
            .unwrap();
    let paths: Vec<_> = content.messages.iter().map(|message| message.files[0].path.clone()).collect();
    assert_eq!(paths, [Some(two), Some(one), Some(three), None]);
}

#[test]
fn signals_files_are_found_without_their_keys_and_an_edit_keeps_its_key() {
    let pointer = |content: &str| {
        let hash = STANDARD.encode(Sha256::digest(content));
        json!({"locatorInfo": {"size": content.len(), "plaintextHash": hash}})
    };
    let export = |id: u8, sent: u64, revisions| {
        let lines = [
            json!({"recipient": {"id": id, "contact": {"e164": "12025550143"}}}),
            json!({"chat": {"id": 1, "recipientId": id}}),
            json!({"chatItem": {"chatId": 1, "authorId": id, "dateSent": sent, "revisions": revisions, "standardMessage": {
                "text": {"body": "lo"}, "longText": pointer("long"),
                "attachments": [{"pointer": pointer("rose")}, {"pointer": pointer("lost")}],
            }}}),
            json!({"chatItem": {"chatId": 1, "authorId": id, "dateSent": "1710500003000", "standardMessage": {
                "text": {"body": "cu"}, "longText": pointer("cut"), "quote": {"authorId": id, "targetSentTimestamp": sent},
            }}}),
        ];
        let main = lines.map(|line| line.to_string()).join("\n");
        read(zip(&[("main.jsonl", &*main), ("files/a.txt", "long"), ("files/b.jpg", "rose")])).unwrap()
    };
    let (content, later) = (
        export(1, 1_710_500_001_000, json!([])),
        export(2, 1_710_500_002_000, json!([{"dateSent": "1710500001000"}])),
    );
    let paths: Vec<_> = content.messages[0].files.iter().map(|file| file.path.as_deref()).collect();
    assert_eq!(paths, [Some("files/b.jpg"), None]);
    assert_eq!(content.texts(), ["long", "cu"]);
    assert_eq!(content.chat_names(), ["+12025550143"]);
    assert_eq!(content.messages[0].key, later.messages[0].key);
    assert_eq!(
        (later.messages[1].reply_to, later.summary.chats[&0].missing_files),
        (Some(later.messages[0].key), 2)
    );
}

#[test]
fn slacks_direct_chats_bots_and_markup() {
    let day = json!([
        {"ts": "1710500000.000002", "bot_id": "B1", "attachments": [{"title": "Build", "fields": [{"title": "Tests", "value": "passed"}]}]},
        {"ts": "1710500000.000001", "user": "U9", "user_profile": {"real_name": "Guest"},
            "text": "<!here> :+1::skin-tone-3: :our_logo: 1:100:2 &amp;lt; <mailto:a@a.example|a@a.example>"},
    ]);
    let content = read(zip(&[
        ("channels.json", "[]"),
        ("org_users.json", r#"[{"id": "U1", "name": "ann"}, {"id": "U2", "name": "bob"}]"#),
        ("dms.json", r#"[{"id": "D1", "members": ["U1", "U2"]}]"#),
        ("D1/2024-03-15.json", &day.to_string()),
    ]))
    .unwrap();
    assert_eq!(content.texts(), ["@here 👍🏼 :our_logo: 1:100:2 &lt; a@a.example", "Build\nTests: passed"]);
    assert_eq!((content.chat_names(), &*content.summary.people["U9"].name), (vec!["ann, bob"], "Guest"));
}
