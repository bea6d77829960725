//! Makes exports, and reads them.

use std::io::Write as _;
use std::sync::Arc;

use jiff::tz::TimeZone;
use rawzip::{CompressionMethod, ZipArchiveWriter};
use serde_json::{Value, json};

use crate::error::ExportError;
use crate::export::Export;
use crate::files::JOINED;
use crate::options::Options;
use crate::record::{Cause, Message, Record};
use crate::remark::Remark;
use crate::summary::Summary;

pub(super) fn options() -> Options {
    let zone = TimeZone::posix("GMT0BST,M3.5.0/1,M10.5.0").unwrap();
    Options { dates: None, zone, is_zone_chosen: false, now: "2026-12-01T00:00:00Z".parse().unwrap() }
}

/// All records of an export.
#[derive(Debug, Default)]
pub(super) struct Content {
    pub(super) messages: Vec<Message>,
    pub(super) edits: Vec<Message>,
    pub(super) summary: Summary,
}

impl Content {
    pub(super) fn of(export: &Export, options: &Options) -> Result<Self, ExportError> {
        let mut content = Self::default();
        for record in export.records(options)? {
            match &record {
                Ok(Record::Message(message)) => content.messages.push(message.clone()),
                Ok(Record::Edit(edit)) => content.edits.push(edit.clone()),
                _ => {}
            }
            content.summary.add(record?)?;
        }
        Ok(content)
    }

    pub(super) fn texts(&self) -> Vec<String> {
        self.messages.iter().map(Message::body).collect()
    }

    /// Returns each message as `author: text`, and each event as its text.
    pub(super) fn lines(&self) -> Vec<String> {
        let line = |message: &Message| {
            let author = message.sender.as_ref().map(|sender| format!("{}: ", sender.name));
            author.unwrap_or_default() + &message.stored_text().unwrap_or_else(|| "[deleted]".to_owned())
        };
        self.messages.iter().map(line).collect()
    }

    pub(super) fn count(&self, remark: Remark) -> u64 {
        self.summary.remarks.get(&remark).copied().unwrap_or(0)
    }

    pub(super) fn local_times(&self) -> Vec<String> {
        self.messages
            .iter()
            .map(|message| options().zone.to_datetime(message.time).strftime("%FT%T").to_string())
            .collect()
    }

    pub(super) fn chat_names(&self) -> Vec<&str> {
        self.summary.chats.values().map(|chat| chat.chat.name.as_deref().unwrap_or_default()).collect()
    }

    pub(super) fn problems(&self) -> Vec<(u64, Cause)> {
        self.summary.first_problems.iter().map(|problem| (problem.line, problem.cause)).collect()
    }
}

pub(super) fn open(bytes: impl Into<Vec<u8>>) -> Result<Export, ExportError> {
    Export::of_content("export", Arc::new(bytes.into()))
}

pub(super) fn read(bytes: impl Into<Vec<u8>>) -> Result<Content, ExportError> {
    Content::of(&open(bytes)?, &options())
}

/// Reads a chat of Telegram. Ann has written each message, unless it says otherwise.
pub(super) fn telegram(messages: impl IntoIterator<Item = Value>) -> Content {
    let usual =
        |id| json!({"id": id, "date_unixtime": 1_710_500_000 + id, "from": "Ann", "from_id": "user1"});
    read(json!({"name": "Garden", "messages": completed(messages, usual)}).to_string()).unwrap()
}

/// Reads a chat of Signal, which Alice has exported. Ann has the account `A`, and Ben `B`.
pub(super) fn signal(items: impl IntoIterator<Item = Value>) -> Content {
    let contact =
        |id, aci, name| json!({"recipient": {"id": id, "contact": {"aci": aci, "profileGivenName": name}}});
    let head = [
        json!({"backupTimeMs": 1, "account": {"givenName": "Alice"}}),
        json!({"recipient": {"id": 1, "self": {}}}),
        contact(2, "A", "Ann"),
        contact(3, "B", "Ben"),
        json!({"chat": {"id": 1, "recipientId": 2}}),
    ];
    let items =
        completed(items, |id| json!({"chatId": 1, "authorId": 2, "dateSent": 1_710_500_000_000 + id}));
    let lines = head.into_iter().chain(items.into_iter().map(|item| json!({"chatItem": item})));
    read(lines.map(|line| format!("{line}\n")).collect::<String>()).unwrap()
}

/// Reads a room of Element, in which event number 1 has the id `$1`.
pub(super) fn element(events: impl IntoIterator<Item = Value>) -> Content {
    let usual = |id| json!({"type": "m.room.message", "event_id": format!("${id}"), "sender": "@ann:a", "origin_server_ts": 1_710_500_000_000 + id});
    read(json!({"exported_by": "Ann", "messages": completed(events, usual)}).to_string()).unwrap()
}

/// Reads a channel of Slack with further files. Ann has the id `U1`, and Ben `U2`.
pub(super) fn slack(messages: impl IntoIterator<Item = Value>, files: &[(&str, &str)]) -> Content {
    let day = json!(completed(messages, |id| json!({"user": "U1", "ts": format!("171050000{id}.000000")})))
        .to_string();
    let users = r#"[{"id": "U1", "name": "Ann"}, {"id": "U2", "name": "Ben"}, {"id": "U3", "name": "Deploy", "profile": {"bot_id": "B3"}}]"#;
    // As a joined folder, because the writer of zips changes names with a colon.
    let files =
        [&[("channels.json", "[]"), ("users.json", users), ("garden/2024-03-15.json", &day)], files].concat();
    let list = json!(files.iter().map(|(path, content)| (path, content.len())).collect::<Vec<_>>());
    read(files.iter().fold(format!("{JOINED}{list}\n"), |all, (_, content)| all + content)).unwrap()
}

/// Adds the usual fields to records, which are numbered from 1.
fn completed(records: impl IntoIterator<Item = Value>, usual: impl Fn(u64) -> Value) -> Vec<Value> {
    let complete = |(number, record): (u64, Value)| {
        let mut all = usual(number);
        all.as_object_mut().unwrap().extend(record.as_object().unwrap().clone());
        all
    };
    (1..).zip(records).map(complete).collect()
}

pub(super) fn zip(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Vec<u8> {
    zip_at(Some(1), files)
}

/// Without a level of compression, the files are stored.
pub(super) fn zip_at(level: Option<u8>, files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Vec<u8> {
    let mut zip = ZipArchiveWriter::new(Vec::new());
    for (name, content) in files {
        let (content, method) =
            (content.as_ref(), level.map_or(CompressionMethod::STORE, |_| CompressionMethod::DEFLATE));
        let (mut entry, config) = zip.new_file(name.as_ref()).compression_method(method).start().unwrap();
        let packed = level.map(|level| miniz_oxide::deflate::compress_to_vec(content, level));
        entry.write_all(packed.as_deref().unwrap_or(content)).unwrap();
        let mut counter = config.wrap(std::io::sink());
        counter.write_all(content).unwrap();
        entry.finish(counter.finish().unwrap().1).unwrap();
    }
    zip.finish().unwrap()
}
