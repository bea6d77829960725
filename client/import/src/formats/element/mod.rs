//! Element's JSON export: the Matrix events of one room, oldest first.

mod events;
mod html;

use std::collections::{HashMap, VecDeque};
use std::io;
use std::sync::Arc;

use jiff::Timestamp;
use serde_json::Value;

use super::reader::{Reader, Source, link, poll, record, time};
use crate::error::{ExportError, check_count};
use crate::files::{Entry, Files};
use crate::limits::MAX_NAMES;
use crate::options::Options;
use crate::record::{Attachment, Cause, Chat, Kind, Message, MessageKey, Person, Record};
use crate::remark::Remark;
use crate::styled::{Quote, StyledText};
use crate::text::json::{Field as _, Item, JsonFile};
use crate::text::lines::Part;

const POLL: &str = "org.matrix.msc3381.poll.start";
const POLL_TEXT: &str = "org.matrix.msc1767.text";
/// The folder for each type of message with a file.
const FOLDERS: [(&str, &str); 5] = [
    ("m.image", "images"),
    ("m.video", "videos"),
    ("m.audio", "audio"),
    ("m.file", "files"),
    ("m.sticker", "stickers"),
];
/// Maximum number of files that are compared with one message.
const MAX_CANDIDATES: usize = 1000;
/// Number of messages within which an edit finds its original.
const REMEMBERED: usize = 20_000;

pub(super) struct Element {
    json: JsonFile,
    files: Arc<Files>,
    chat: Chat,
    /// Display names, by Matrix id.
    names: HashMap<String, String>,
    /// The display name or id of the person who made the export.
    exported_by: Option<String>,
    remark_on_times: Option<Remark>,
    /// The latest messages, and those before them.
    originals: [HashMap<MessageKey, Original>; 2],
    /// Number of replies that threads have by their own count, less those that were read.
    missing_replies: i64,
}

/// What an edit needs to know about its message.
struct Original {
    sender: String,
    time: Timestamp,
}

impl Reader for Element {
    fn step(&mut self, out: &mut VecDeque<Record>) -> Result<bool, ExportError> {
        match self.json.next()? {
            None => return Ok(false),
            Some(Item::End(path)) if path.is_empty() => {
                let next = Chat { number: self.chat.number + 1, ..Chat::default() };
                out.push_back(Record::Chat(std::mem::replace(&mut self.chat, next)));
                out.extend(self.owner().map(Record::Owner));
                let missing = std::mem::take(&mut self.missing_replies).try_into().unwrap_or(0);
                out.push_back(Record::Remark(Remark::MissingReply, missing));
            }
            Some(Item::End(_)) => {}
            Some(Item::Broken(problem)) => out.push_back(Record::Problem(problem)),
            Some(Item::Value(path, part)) => match (path.as_str(), part.json()) {
                (_, Err(cause)) => out.push_back(part.problem(cause)),
                ("/messages/*", Ok(value)) => self.read(&part, &value, out),
                ("/room_name", Ok(name)) => self.chat.name = name.id(),
                ("/exported_by", Ok(name)) => self.exported_by = name.id(),
                _ => {}
            },
        }
        check_count(self.names.len(), "people", MAX_NAMES).map(|()| true)
    }
}

impl Element {
    pub(super) fn open(source: &Source, options: &Options) -> io::Result<Self> {
        let json = JsonFile::open(&source.main, &["/messages/*"])?;
        Ok(Self {
            json,
            files: source.files.clone(),
            chat: Chat::default(),
            names: HashMap::new(),
            exported_by: None,
            remark_on_times: options.remark_on_exact_time(),
            originals: Default::default(),
            missing_replies: 0,
        })
    }

    fn owner(&self) -> Option<String> {
        let by = self.exported_by.as_ref()?;
        let mut named = self.names.iter().filter(|(id, name)| *id == by || *name == by);
        named.next().filter(|_| named.next().is_none()).map(|(id, _)| id.clone())
    }

    fn read(&mut self, part: &Part, value: &Value, out: &mut VecDeque<Record>) {
        let (chat, relation) = (self.chat.number, &value["content"]["m.relates_to"]);
        let no_message = key(&value["event_id"]).map(|key| Record::NoMessage { chat, key });
        if value["type"] == "m.reaction" {
            return out.extend(no_message.into_iter().chain([Record::Remark(Remark::Reaction, 1)]));
        }
        let replies = value["unsigned"]["m.relations"]["m.thread"]["count"].integer().unwrap_or(0).max(0);
        self.missing_replies =
            self.missing_replies.saturating_add(replies - i64::from(relation["rel_type"] == "m.thread"));
        let message = match self.message(value) {
            Ok(message) => message,
            Err(cause) => return out.push_back(part.problem(cause)),
        };
        let sender = message.sender.as_ref().map(|sender| sender.id.clone());
        let edited = key(&relation["event_id"]).filter(|_| relation["rel_type"] == "m.replace");
        // Only its author can edit a message. Any other edit stays a reply.
        if let Some(key) = edited
            && let Some(original) = self.originals.iter().find_map(|originals| originals.get(&key))
            && Some(&original.sender) == sender.as_ref()
        {
            let edit = Message { key, time: original.time, reply_to: None, files: Vec::new(), ..message };
            return out.extend(no_message.into_iter().chain([Record::Edit(edit)]));
        }
        let [latest, before] = &mut self.originals;
        if latest.len() >= REMEMBERED {
            *before = std::mem::take(latest);
        }
        latest.extend(sender.map(|sender| (message.key, Original { sender, time: message.time })));
        out.push_back(record(part, Ok(message)));
    }

    fn name_of(&self, id: &str) -> String {
        self.names.get(id).map_or(id, String::as_str).to_owned()
    }

    fn message(&mut self, value: &Value) -> Result<Message, Cause> {
        let (Some(own_key), Some(sender), Some(kind)) =
            (key(&value["event_id"]), value["sender"].text(), value["type"].text())
        else {
            return Err(Cause::Unknown);
        };
        let mut message = Message::new(self.chat.number, own_key, time(value["origin_server_ts"].integer())?);
        message.remarks.extend(self.remark_on_times);
        let (content, relation) = (&value["content"], &value["content"]["m.relates_to"]);
        self.chat.id = self.chat.id.take().or_else(|| value["room_id"].id());
        if let Some(event) = events::event(value, kind, sender, |id| self.name_of(id)) {
            self.names.extend(value["state_key"].id().zip(content["displayname"].id()));
            return Ok(message.into_event([event]));
        }
        message.sender = Some(Person::new(sender, Some(&self.name_of(sender))));
        message.note_name(self.names.contains_key(sender));
        let answered = key(&relation["m.in_reply_to"]["event_id"]);
        message.reply_to = answered.or_else(|| key(&relation["event_id"]));
        let last_edit = &value["unsigned"]["m.relations"]["m.replace"];
        if relation["rel_type"] == "m.replace" || last_edit.is_object() {
            message.edited = Some(time(last_edit["origin_server_ts"].integer()).unwrap_or(message.time));
        }
        let newest = last_edit["content"].get("m.new_content").filter(|_| last_edit["sender"] == sender);
        let content = newest.or(content.get("m.new_content")).unwrap_or(content);
        let mut body = content["body"].text().unwrap_or_default();
        if answered.is_some()
            && let Some((author, copy, reply)) = split_reply(body)
        {
            message.answered =
                Some(Quote { author: Some(self.name_of(author)), text: StyledText::plain(&copy) });
            body = reply;
        }
        self.add_content(&mut message, content["msgtype"].text().unwrap_or(kind), content, body)?;
        Ok(message)
    }

    fn add_content(
        &self,
        message: &mut Message,
        kind: &str,
        content: &Value,
        body: &str,
    ) -> Result<(), Cause> {
        let html = content["formatted_body"].text().filter(|_| content["format"] == "org.matrix.custom.html");
        let (mut text, has_lost_style) = html.map(html::styled).unwrap_or_default();
        if text.is_empty() {
            text = StyledText::plain(body);
        }
        message.note(Remark::LostStyle, has_lost_style.into());
        let folder = FOLDERS.iter().find(|(own, _)| *own == kind).map(|(_, folder)| *folder);
        (message.kind, message.text) = match (kind, folder) {
            _ if content.as_object().is_some_and(|content| content.is_empty()) => {
                (Kind::Deleted, StyledText::default())
            }
            ("m.bad.encrypted" | "m.room.encrypted", _) => (Kind::Omitted, StyledText::default()),
            ("m.location", _) => {
                (Kind::Location, StyledText::plain(&link(body, content["geo_uri"].text().unwrap_or(body))))
            }
            ("m.emote", _) => {
                let name = message.sender.as_ref().map_or("", |sender| &sender.name);
                (Kind::Text, text.after(&format!("{name} ")))
            }
            (POLL, _) => (Kind::Poll, StyledText::plain(&poll_text(&content[POLL]))),
            (_, Some(folder)) => {
                let name = content["filename"].text().unwrap_or(body);
                message.files.push(match self.file(folder, content, message.time) {
                    Some(file) => self.files.attachment(&file.path, Some(name)),
                    None => Attachment::omitted(name),
                });
                (Kind::Text, if name == body { StyledText::default() } else { text })
            }
            _ if text.is_empty() => return Err(Cause::Unknown),
            _ => (Kind::Text, text),
        };
        Ok(())
    }

    /// Finds the file of an event. Its name is the body with a date before the extension, in an unknown language and zone.
    fn file(&self, folder: &str, content: &Value, time: Timestamp) -> Option<&Entry> {
        let body = content["body"].text()?;
        let stem = body.rsplit_once('.').map_or(body, |(stem, _)| stem);
        let named = self.files.starting_with(&format!("{folder}/{stem}-"));
        let paths = &named.first()?.path..=&named.last()?.path;
        let has_time = |file: &&Entry| {
            // Zones differ by quarters of an hour.
            let (minute, second) = (time.as_second() / 60 % 15, time.as_second() % 60);
            (0..4).any(|quarter| {
                file.name().replace('.', "-").contains(&format!("-{:02}-{second:02}", minute + quarter * 15))
            })
        };
        let size = content["info"]["size"].integer().map(i64::unsigned_abs);
        let sized = || {
            size.into_iter()
                .flat_map(|size| self.files.with_size(size))
                .take(MAX_CANDIDATES)
                .filter(|file| paths.contains(&&file.path))
        };
        let mut timed = named.iter().take(MAX_CANDIDATES).filter(has_time);
        // Among many files of one name, the time alone would match by chance.
        let by_time =
            || timed.next().filter(|_| timed.next().is_none() && (size.is_none() || named.len() == 1));
        sized().find(has_time).or_else(|| sized().next()).or_else(by_time)
    }
}

fn key(id: &Value) -> Option<MessageKey> {
    Some(MessageKey::of(&[id.text()?]))
}

/// Splits an old reply, which begins with a copy of the answered message, into that message's author, its text, and the reply.
fn split_reply(body: &str) -> Option<(&str, String, &str)> {
    let (copy, reply) = body.strip_prefix("> ")?.split_once("\n\n")?;
    let (author, copy) = copy.trim_start_matches("* ").strip_prefix('<')?.split_once('>')?;
    author.starts_with('@').then(|| (author, copy.trim_start().replace("\n> ", "\n"), reply))
}

fn poll_text(start: &Value) -> String {
    let text = |part: &Value| part[POLL_TEXT].text().unwrap_or_default().to_owned();
    poll(&text(&start["question"]), start["answers"].items().map(|answer| (text(answer), None)))
}
