//! Slack's export: lists of people and chats, and for each chat a folder with a file for each day. Slack leaves out the
//! attachments, and some tools add them afterwards.

mod text;

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;

use jiff::Timestamp;
use jiff::civil::Date;
use serde_json::Value;
use unicode_normalization::UnicodeNormalization as _;

use self::text::TextReader;
use super::reader::{Reader, Source, record};
use crate::error::{ExportError, check_count};
use crate::event::{Action, Call, CallOutcome, Event};
use crate::files::{Entry, Files};
use crate::limits::{MAX_NAMES, MAX_RECORD};
use crate::options::Options;
use crate::record::{
    Attachment, Cause, Chat, ChatKind, Kind, Message, MessageKey, Person, Problem, Record, short_name,
};
use crate::remark::Remark;
use crate::text::json::{Field as _, Item, JsonFile};
use crate::text::lines::Part;

/// The file that every export has.
pub(super) const CHANNELS: &str = "channels.json";
/// The lists of people, and those of chats with their kind.
const LISTS: [(&str, Option<ChatKind>); 6] = [
    ("users.json", None),
    ("org_users.json", None),
    (CHANNELS, Some(ChatKind::Group)),
    ("groups.json", Some(ChatKind::Group)),
    ("mpims.json", Some(ChatKind::Group)),
    ("dms.json", Some(ChatKind::Direct)),
];
/// The list of the changes to apps, which has the names of bots.
const INTEGRATIONS: &str = "integration_logs.json";
/// The folder in which tools put the attachments, each in a folder with its id.
const UPLOADS: &str = "__uploads";
/// How the name of a chat of several people begins. The rest is their user names.
const SMALL_GROUP: &str = "mpdm-";
/// How the folder with the comments on a canvas begins. Its id and its title follow.
const CANVAS: &str = "FC:";
/// How the subtypes of events begin.
const EVENTS: [&str; 8] =
    ["channel_", "group_", "pinned_", "unpinned_", "bot_add", "bot_remove", "sh_room_", "reminder_"];
/// Maximum number of records that are sorted together. A busier day is sorted in parts.
const MAX_SORTED: usize = 20_000;
/// Maximum length of these records, bytes.
const MAX_SORTED_BYTES: usize = 8 * MAX_RECORD;

pub(super) struct Slack {
    files: Arc<Files>,
    /// The position of the next file.
    next: usize,
    day: Option<JsonFile>,
    remark_on_times: Option<Remark>,
    /// The folder of the current chat, and its number.
    folder: String,
    number: usize,
    /// The names of people, bots and channels, by id.
    names: HashMap<String, String>,
    /// Chats, by folder.
    chats: HashMap<String, Chat>,
}

impl Reader for Slack {
    fn step(&mut self, out: &mut VecDeque<Record>) -> Result<bool, ExportError> {
        let Some(mut day) = self.day.take() else { return self.open_next(out) };
        let (mut records, mut bytes) = (Vec::new(), 0);
        while let Some(item) = day.next()? {
            match item {
                Item::Value(_, part) => {
                    bytes += part.bytes.len();
                    self.read(&part, &mut records);
                }
                Item::Broken(problem) => records.push(Record::Problem(problem)),
                Item::End(_) => {}
            }
            if records.len() >= MAX_SORTED || bytes >= MAX_SORTED_BYTES {
                self.day = Some(day);
                break;
            }
        }
        // Edits come last, because they need their messages.
        records.sort_by_key(|record| match record {
            Record::Message(message) => (false, Some(message.time)),
            Record::Edit(edit) => (true, edit.edited),
            _ => (false, None),
        });
        out.extend(records);
        Ok(true)
    }
}

impl Slack {
    pub(super) fn open(
        source: &Source,
        options: &Options,
        out: &mut VecDeque<Record>,
    ) -> Result<Self, ExportError> {
        let mut slack = Self {
            files: source.files.clone(),
            next: 0,
            day: None,
            remark_on_times: options.remark_on_exact_time(),
            folder: String::new(),
            number: 0,
            names: HashMap::from([("USLACKBOT".to_owned(), "Slackbot".to_owned())]),
            chats: HashMap::new(),
        };
        for (name, kind) in LISTS {
            let Some(file) = source.files.find(name) else { continue };
            let mut list = JsonFile::open(file, &["/*"])?;
            while let Some(item) = list.next()? {
                match item {
                    Item::Value(_, part) => {
                        let defined = part.json().and_then(|value| slack.define(&value, kind));
                        out.extend(defined.err().map(|cause| part.problem(cause)));
                    }
                    Item::Broken(problem) => out.push_back(Record::Problem(problem)),
                    Item::End(_) => {}
                }
                check_count(
                    slack.names.len().max(slack.chats.len()) + out.len(),
                    "chats and people",
                    MAX_NAMES,
                )?;
            }
        }
        slack.name_bots(source)?;
        Ok(slack)
    }

    /// Learns the names of bots. The list is only a help, so its flaws are not reported.
    fn name_bots(&mut self, source: &Source) -> Result<(), ExportError> {
        let Some(file) = source.files.find(INTEGRATIONS) else { return Ok(()) };
        let mut list = JsonFile::open(file, &["/*"])?;
        while self.names.len() < MAX_NAMES
            && let Some(item) = list.next()?
        {
            if let Item::Value(_, part) = item
                && let Ok(change) = part.json()
                && let Some((id, name)) = change["service_id"].id().zip(change["service_type"].id())
            {
                self.names.entry(id).or_insert(name);
            }
        }
        Ok(())
    }

    fn define(&mut self, value: &Value, kind: Option<ChatKind>) -> Result<(), Cause> {
        let id = value["id"].id().ok_or(Cause::Unknown)?;
        let name = name_in(&value["profile"]).or(name_in(value)).map(short_name);
        if kind.is_some() {
            let members: Vec<&str> =
                value["members"].items().filter_map(|id| self.name(id.text()?)).collect();
            let people = (!members.is_empty()).then(|| short_name(&members.join(", ")));
            let shown = match &name {
                Some(name) if people.is_none() || !name.starts_with(SMALL_GROUP) => Some(shown_name(name)),
                _ => people,
            };
            let chat = Chat { id: Some(id.clone()), name: shown, kind, ..Chat::default() };
            self.chats.insert(name.as_ref().unwrap_or(&id).nfc().collect(), chat);
        }
        self.names.extend(value["profile"]["bot_id"].id().zip(name.clone()));
        self.names.extend(name.map(|name| (id, name)));
        Ok(())
    }

    fn name(&self, id: &str) -> Option<&str> {
        self.names.get(id).map(String::as_str)
    }

    /// Goes to the next file. Returns whether there is one.
    fn open_next(&mut self, out: &mut VecDeque<Record>) -> Result<bool, ExportError> {
        let Some(file) = self.files.all().get(self.next) else { return Ok(false) };
        self.next += 1;
        if let Some(folder) = folder_of_day(file) {
            if folder != self.folder {
                (self.folder, self.number) = (folder.to_owned(), self.number + 1);
                let chat = self.chats.remove(folder).unwrap_or_else(|| Chat {
                    name: Some(shown_name(folder)),
                    folder: Some(short_name(folder)),
                    ..Chat::default()
                });
                out.push_back(Record::Chat(Chat { number: self.number, ..chat }));
            }
            if file.size == 0 {
                out.push_back(Record::Problem(Problem {
                    file: file.path.clone(),
                    line: 1,
                    cause: Cause::CutOff,
                    excerpt: String::new(),
                }));
            }
            self.day = Some(JsonFile::open(file, &["/*"])?);
        }
        Ok(true)
    }

    fn read(&self, part: &Part, records: &mut Vec<Record>) {
        let value = match part.json() {
            Ok(value) => value,
            Err(cause) => return records.push(part.problem(cause)),
        };
        let counts = value["reactions"]
            .items()
            .map(|reaction| reaction["count"].integer().unwrap_or(1).unsigned_abs());
        records.extend(counts.map(|count| Record::Remark(Remark::Reaction, count)));
        // The log of edits has a record for each, with the time of the edit.
        let original = [&value["original_ts"], &value["deleted_ts"], &value["message"]["ts"]]
            .into_iter()
            .find_map(timestamp);
        match (timestamp(&value["ts"]), original, value["subtype"].text()) {
            (Some(time), Some(original), Some("message_changed" | "message_deleted")) => {
                let edit = self.message(value.get("message").unwrap_or(&value), original);
                records.push(Record::Edit(Message { edited: Some(time), files: Vec::new(), ..edit }));
                records.extend(
                    (time != original).then(|| Record::NoMessage { chat: self.number, key: key(time) }),
                );
            }
            (time, ..) => {
                records.push(record(part, time.map(|time| self.message(&value, time)).ok_or(Cause::Time)))
            }
        }
    }

    fn message(&self, value: &Value, time: Timestamp) -> Message {
        let mut message = Message::new(self.number, key(time), time);
        message.remarks.extend(self.remark_on_times);
        let (subtype, mut reader) = (
            value["subtype"].text().unwrap_or_default(),
            TextReader { names: &self.names, unknown_emoji: 0 },
        );
        if let Some(event) = self.event(value, subtype, &mut reader) {
            return message.into_event([event]);
        }
        self.add_sender(&mut message, value);
        if value["edited"].is_object() || subtype == "message_changed" {
            message.edited = Some(timestamp(&value["edited"]["ts"]).unwrap_or(time));
        }
        message.reply_to = timestamp(&value["thread_ts"]).filter(|first| *first != time).map(key);
        if matches!(subtype, "tombstone" | "message_deleted") {
            return Message { kind: Kind::Deleted, ..message };
        }
        let files = value["files"].items().chain([&value["file"]]).filter(|file| file.is_object());
        message.files.extend(files.map(|file| self.attachment(file)));
        message.text = reader.message(value);
        message.note(Remark::UnknownEmoji, reader.unknown_emoji);
        let has_buttons = value["blocks"].items().any(|block| block["type"] == "actions")
            || value["attachments"].items().any(|attachment| attachment["actions"].is_array());
        message.note(Remark::Buttons, has_buttons.into());
        message
    }

    fn add_sender(&self, message: &mut Message, value: &Value) {
        let ids = [&value["user"], &value["comment"]["user"], &value["username"], &value["bot_id"]];
        let Some(id) = ids.iter().find_map(|id| id.text()) else { return };
        let given =
            name_in(&value["user_profile"]).or(value["username"].text()).or(name_in(&value["bot_profile"]));
        let name = self.name(id).or(given);
        message.note_name(name.is_some());
        // The id tells several of them apart.
        let unnamed = format!("{} ({id})", if value["bot_id"] == id { "Bot" } else { "Unknown person" });
        message.sender = Some(Person::new(id, Some(name.unwrap_or(&unnamed))));
    }

    fn event(&self, value: &Value, subtype: &str, reader: &mut TextReader<'_>) -> Option<Event> {
        let person = |id: &Value| id.text().and_then(|id| self.name(id));
        let (room, text) = (&value["room"], value["text"].text().unwrap_or_default());
        if subtype == "huddle_thread" || subtype == "sh_room_created" && text.is_empty() {
            let seconds = room["date_end"]
                .integer()
                .zip(room["date_start"].integer())
                .and_then(|(end, start)| end.checked_sub(start));
            let outcome = CallOutcome::Held(seconds.and_then(|seconds| seconds.try_into().ok()).unwrap_or(0));
            return Some(Action::Called(Call { kind: "huddle", outcome }).by(person(&room["created_by"])));
        }
        EVENTS.iter().find(|start| subtype.starts_with(*start))?;
        let action = match reader.sentence(text) {
            words if words.is_empty() => Action::Unknown(subtype.to_owned()),
            // Newer exports leave the subject out: "set the channel topic".
            words if !text.starts_with('<') && words.starts_with(char::is_lowercase) => Action::Did(words),
            sentence => Action::Stated(sentence),
        };
        Some(action.by(person(&value["user"])))
    }

    /// Returns a file of a message. Its link is of no use, because it needs a token, and may contain one.
    fn attachment(&self, file: &Value) -> Attachment {
        let name = file["name"].text().or(file["title"].text()).unwrap_or("file");
        let uploaded =
            file["id"].text().and_then(|id| self.files.starting_with(&format!("{UPLOADS}/{id}/")).first());
        uploaded
            .map_or_else(|| Attachment::omitted(name), |found| self.files.attachment(&found.path, Some(name)))
    }
}

fn key(time: Timestamp) -> MessageKey {
    MessageKey::of(&[time.as_microsecond().to_le_bytes()]).at(time.as_second())
}

/// Returns the name of a chat for people, where Slack has an internal one.
fn shown_name(name: &str) -> String {
    if let Some(people) = name.strip_prefix(SMALL_GROUP) {
        return short_name(&people.rsplit_once('-').map_or(people, |(people, _)| people).replace("--", ", "));
    }
    let canvas = name.strip_prefix(CANVAS).and_then(|rest| rest.split_once(':'));
    short_name(&canvas.map_or_else(|| name.to_owned(), |(_, title)| format!("Comments on {title}")))
}

fn folder_of_day(file: &Entry) -> Option<&str> {
    file.name().strip_suffix(".json")?.get(..10)?.parse::<Date>().ok()?;
    file.folder().strip_suffix('/').filter(|folder| !folder.starts_with(UPLOADS))
}

fn name_in(profile: &Value) -> Option<&str> {
    ["real_name", "display_name", "name"].iter().find_map(|key| profile[key].text())
}

/// Reads seconds with a fraction. All its digits count, because it is also the id of a message.
fn timestamp(value: &Value) -> Option<Timestamp> {
    let text = value.text().map(str::to_owned).or_else(|| Some(format!("{:.6}", value.as_f64()?)))?;
    let (seconds, fraction) = text.trim().split_once('.').unwrap_or((&text, ""));
    let micros = format!("{seconds}{fraction:0<6.6}").parse().ok().filter(|micros| *micros > 0)?;
    Timestamp::from_microsecond(micros).ok()
}
