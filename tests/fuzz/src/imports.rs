//! The readers of other messengers' exports.

use std::path::Path;
use std::sync::Arc;

use jiff::tz::TimeZone;
use posthouse_import::repeat::{Exported, Trace};
use posthouse_import::{DateOrder, Export, Message, Options, Record, Summary};

/// Records with what the samples lack, each after the name of its messenger.
const RECORDS: [(&str, &str); 5] = [
    (
        "wa-",
        "[14.08.24, 21:00:00] Work: Ben: a\n[02.06.24, 09:00:00] Ann: b\r\n[14.08.24, 21:01:00] Work: Cleo: \u{200e}Missed voice call\r\n\
         14. 8. 2018. 21:25:15 Cleo: roses\r\n",
    ),
    (
        "telegram",
        r#"{"messages": [{"id": 1, "date_unixtime": 1710500000, "from_id": 1, "reactions": [{"count": 2}], "text": ["*a* \x01", {"type": "bold", "text": "b"},
        {"type": "code", "text": "`"}, {"type": "pre", "text": "c", "language": "sh"}, {"type": "blockquote", "text": [{"type": "spoiler", "text": "d"}]},
        {"type": "custom_emoji", "text": "e", "document_id": f}]},
        {"id": 2, "date": "2024-03-15T10:00:00", "action": "phone_call", "actor": "Ann", "members": [null], "duration_seconds": 70}]}"#,
    ),
    (
        "signal",
        r#"{"chatItem": {"chatId": 1, "authorId": 1, "dateSent": 1710500000000, "standardMessage": {"quote": {"authorId": 2, "text": {"body": "q"}}, "text": {"body": "a🌹b\nc", "bodyRanges": [{"length": 3, "style": "SPOILER"}, {"start": 1, "length": 5, "style": "MONOSPACE"}]}}}}
{"chatItem": {"chatId": 1, "authorId": 1, "dateSent": 1710500000000, "updateMessage": {"groupChange": {"updates": [{"groupExpirationTimerUpdate": {"expiresInMs": 9, "updaterAci": "A"}}]}}}}"#,
    ),
    (
        "element",
        r#"{"exported_by": "a", "messages": [{"type": "m.room.message", "event_id": "$1", "sender": "@a:b", "origin_server_ts": 1710500000000,
        "unsigned": {"m.relations": {"m.thread": {"count": 2}}}, "content": {"body": "a", "format": "org.matrix.custom.html", "formatted_body":
        "<mx-reply>r</mx-reply><blockquote><ol start=3><li><b>a<a href=x>é</a></b><br></ol></blockquote><pre><code class=language-c>c</code></pre><span data-mx-spoiler>&lt;</span><table><tr><td>1<td>2"}},
        {"type": "m.room.message", "event_id": "$2", "sender": "@a:b", "origin_server_ts": 1710500000000,
        "content": {"m.new_content": {"body": "b"}, "m.relates_to": {"rel_type": "m.replace", "event_id": "$1"}}}]}"#,
    ),
    (
        "slack",
        r#"[{"user": "U1", "ts": "1710500000.1", "text": "&gt;&gt;&gt; `<http://a|a>` :flag-de: :man-boy: ```b```", "attachments": [{"is_share": true, "author_name": "Ben", "text": "c"}]},
        {"subtype": "message_changed", "original_ts": "1710500000.1", "ts": 1710500001, "text": "d"},
        {"subtype": "huddle_thread", "ts": "1710500002", "room": {"date_start": 1, "date_end": 9}}]"#,
    ),
];

/// Returns the files of the samples whose names begin like this, and the further records for them.
pub(crate) fn seeds(name: &str) -> Vec<Vec<u8>> {
    let samples = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../client/import/samples");
    let entries = |folder: &Path| std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let mut paths: Vec<_> = entries(&samples)
        .filter(|path| path.file_name().unwrap().to_string_lossy().starts_with(name))
        .collect();
    let mut seeds: Vec<_> = RECORDS
        .iter()
        .filter(|(of, _)| *of == name)
        .map(|(_, records)| records.as_bytes().to_vec())
        .collect();
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(entries(&path));
        } else if !path.to_string_lossy().ends_with(".expected.jsonl") {
            seeds.push(std::fs::read(path).unwrap());
        }
    }
    seeds
}

pub(crate) fn run_file(input: &[u8]) {
    read(input.to_vec());
}

/// Uses the input as the list of people, the list of channels, and the only day of a channel.
pub(crate) fn run_slack(input: &[u8]) {
    let list = ["channels.json", "users.json", "a/2024-03-15.json"].map(|path| (path, input.len()));
    let head = format!("posthouse-folder\n{}\n", serde_json::json!(list));
    read([head.as_bytes(), input, input, input].concat());
}

/// Also checks that a second import finds each message, and compares the export with a part of itself.
pub(crate) fn run_whatsapp(input: &[u8]) {
    let trace = |(number, message): (u32, &Message)| {
        Trace::new(&number.to_le_bytes(), message.time, &message.stored_text().unwrap_or_default(), None)
    };
    let traces: Vec<_> = (0..).zip(&read(input.to_vec())).map(trace).collect();
    let exported = Exported::new(traces.clone(), TimeZone::UTC);
    let found = exported.pair(&traces, traces.len());
    assert!(
        found.fragments.is_empty() && found.stored.iter().copied().eq((0..).take(traces.len()).map(Some))
    );
    let every_other: Vec<_> = traces.iter().step_by(2).copied().collect();
    std::hint::black_box((
        exported.pair(&every_other, every_other.len() / 2),
        exported.is_same_chat(&every_other, every_other.len()),
    ));
}

fn read(content: Vec<u8>) -> Vec<Message> {
    let dates = [None, Some(DateOrder::DayFirst), Some(DateOrder::MonthFirst)][content.len() % 3];
    let options = Options {
        dates,
        zone: TimeZone::UTC,
        is_zone_chosen: false,
        now: "2026-12-01T00:00:00Z".parse().unwrap(),
    };
    let records = Export::of_content("export", Arc::new(content)).and_then(|export| export.records(&options));
    let (mut summary, mut messages) = (Summary::default(), Vec::new());
    for record in records.into_iter().flatten().flatten() {
        if let Record::Message(message) | Record::Edit(message) = &record {
            std::hint::black_box(message.stored_text());
            messages.push(message.clone());
        }
        summary.add(record).unwrap();
    }
    messages
}
