//! No input makes a reader panic, and nothing vanishes without being counted.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use super::helpers::{read, zip, zip_at};
use super::samples;
use crate::record::Cause;

/// Has the fields of a message in each of the JSON formats.
fn message(text: &str) -> Value {
    json!({
        "id": 1, "date_unixtime": "1710500000", "ts": "1710500000.1", "text": text,
        "event_id": "$1", "sender": "@a:b", "type": "m.room.message", "origin_server_ts": "1710500000000", "content": {"body": text},
        "chatItem": {"chatId": 1, "authorId": 1, "dateSent": "1710500000000", "standardMessage": {"text": {"body": text}}},
    })
}

fn any_record() -> impl Strategy<Value = String> {
    let junk = || {
        prop_oneof![
            Just(json!(null)),
            Just(json!([{}])),
            any::<i64>().prop_map(Value::from),
            r#"[\]\[{}",:\\<>|é\n]{0,9}"#.prop_map(Value::from)
        ]
    };
    let spoilt = (vec(any::<Index>(), 1..4), junk()).prop_map(|(path, junk)| {
        let mut message = message("a");
        *path.iter().fold(&mut message, |value, index| match value {
            Value::Object(fields) => {
                let at = index.index(fields.len());
                fields.values_mut().nth(at).unwrap()
            }
            other => other,
        }) = junk;
        message.to_string()
    });
    prop_oneof![spoilt, junk().prop_map(|junk| junk.to_string()), r"\{[a-z:, ]{0,9}\}"]
}

/// Returns an export of Telegram, Element and Slack with this JSON array.
fn with_list(list: &str, end: &str) -> [Vec<u8>; 3] {
    [
        format!(r#"{{"messages": {}{end}"#, list.replace("origin_server_ts", "other")).into(),
        format!(r#"{{"exported_by": "a", "messages": {list}{end}"#).into(),
        zip_at(None, &[("channels.json", "[]"), ("a/2024-03-15.json", list)]),
    ]
}

fn damage(bytes: &mut Vec<u8>, changes: &[(Index, Index, Option<u8>)]) {
    for (at, from, byte) in changes {
        let (at, from) = (at.index(bytes.len()), from.index(bytes.len()));
        let new = byte.map_or_else(|| bytes[from..bytes.len().min(from + 9)].to_vec(), |byte| vec![byte]);
        bytes.splice(at..=at, new);
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default()
    })]

    #[test]
    fn each_json_record_is_a_message_or_a_problem(mut records in vec(any_record(), 0..8), cut: Index) {
        records.push(message("last").to_string());
        let list = format!("[{}]", records.join(",")).replace("chatItem", "other");
        for export in with_list(&list, "}").into_iter().chain([format!("{{\"version\": 1}}\n{}", records.join("\n")).into()]) {
            let content = read(export).unwrap();
            prop_assert_eq!(content.messages.len() + content.summary.problems as usize, records.len());
            prop_assert!(content.texts().contains(&"last".to_owned()));
        }
        let rest = &list[1..list.floor_char_boundary(1 + cut.index(list.len() - 1))];
        for export in with_list(&format!("[{},{rest}", message("first")).replace("chatItem", "other"), "") {
            let content = read(export).unwrap();
            prop_assert!(content.texts().contains(&"first".to_owned()));
            prop_assert!(content.problems().iter().any(|(_, cause)| *cause == Cause::CutOff));
        }
    }

    #[test]
    fn each_line_of_whatsapp_is_in_a_message(
        head in select(&["15/03/2024, 19:02 - ", "[15/03/2024, 19:02:11] ", "\u{200e}[3/15/24, 7:02:11 PM] "][..]),
        lines in vec((any::<bool>(), "(Ann: )?[<(\": \u{200e}é]{0,3}", "(\\.jpg)?( a| \\(a\\))?[>)\": \u{200e}]{0,2}"), 1..8),
    ) {
        let (mut text, mut heads) = (format!("{head}Ann: first\n"), 1);
        for (number, (has_head, before, after)) in lines.iter().enumerate() {
            text += &format!("{}{before}line{number}{after}\n", if *has_head { head } else { "" });
            heads += usize::from(*has_head);
        }
        let messages = read(&*text).unwrap().messages;
        prop_assert_eq!(messages.len(), heads);
        let found = format!("{messages:?}");
        for word in (0..lines.len()).map(|number| format!("line{number}")) {
            prop_assert!(found.contains(&word) || found.contains("GuessedEdit"), "{:?} lost {}", text, word);
        }
    }

    #[test]
    fn damage_causes_no_panic_and_no_message_without_a_chat(
        sample in select(samples::all()), file: Index, changes in vec(any::<(Index, Index, Option<u8>)>(), 1..6),
    ) {
        let mut files: Vec<_> = samples::files(&sample).into_iter().map(|(path, text)| (path, text.into_bytes())).collect();
        let mut zipped = zip(&files);
        damage(&mut zipped, &changes);
        damage(&mut file.get_mut(&mut files).1, &changes);
        for content in [zipped, zip_at(None, &files)].into_iter().flat_map(read) {
            prop_assert!(content.summary.chats.iter().all(|(number, chat)| chat.chat.number == *number));
        }
    }
}
