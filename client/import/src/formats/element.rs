//! Element's JSON export: the Matrix events of one room, oldest first.

use std::collections::{HashMap, VecDeque};
use std::io;
use std::sync::Arc;

use jiff::Timestamp;
use serde_json::Value;

use super::reader::{Reader, Source, event, link, poll, record, time};
use crate::error::{ExportError, check_count};
use crate::files::{Entry, Files};
use crate::limits::MAX_NAMES;
use crate::record::{Attachment, Cause, Chat, Kind, Message, MessageKey, Person, Record};
use crate::text::json::{Field as _, Item, JsonFile, joined};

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

pub(super) struct Element {
    json: JsonFile,
    files: Arc<Files>,
    chat: Chat,
    /// Display names, by Matrix id.
    names: HashMap<String, String>,
    /// The display name or id of the person who made the export.
    exported_by: Option<String>,
}

impl Reader for Element {
    fn step(&mut self, out: &mut VecDeque<Record>) -> Result<bool, ExportError> {
        match self.json.next()? {
            None => return Ok(false),
            Some(Item::End(path)) if path.is_empty() => {
                let next = Chat { number: self.chat.number + 1, ..Chat::default() };
                out.push_back(Record::Chat(std::mem::replace(&mut self.chat, next)));
                out.extend(self.owner().map(Record::Owner));
            }
            Some(Item::End(_)) => {}
            Some(Item::Broken(problem)) => out.push_back(problem),
            Some(Item::Value(path, part)) => match (path.as_str(), part.json()) {
                (_, Err(cause)) => out.push_back(part.problem(cause)),
                ("/messages/*", Ok(value)) => out.push_back(record(&part, self.message(&value))),
                ("/room_name", Ok(name)) => self.chat.name = name.id(),
                ("/exported_by", Ok(name)) => self.exported_by = name.id(),
                _ => {}
            },
        }
        check_count(self.names.len(), "people", MAX_NAMES).map(|()| true)
    }
}

impl Element {
    pub(super) fn open(source: &Source) -> io::Result<Self> {
        let json = JsonFile::open(&source.main, &["/messages/*"])?;
        Ok(Self {
            json,
            files: source.files.clone(),
            chat: Chat::default(),
            names: HashMap::new(),
            exported_by: None,
        })
    }

    fn owner(&self) -> Option<String> {
        let by = self.exported_by.as_ref()?;
        let mut named = self.names.iter().filter(|(id, name)| *id == by || *name == by);
        named.next().filter(|_| named.next().is_none()).map(|(id, _)| id.clone())
    }

    fn message(&mut self, value: &Value) -> Result<Message, Cause> {
        let key = |id: &Value| Some(MessageKey::of(&[id.text()?]));
        let (Some(own_key), Some(sender), Some(kind)) =
            (key(&value["event_id"]), value["sender"].text(), value["type"].text())
        else {
            return Err(Cause::Unknown);
        };
        let mut message = Message::new(self.chat.number, own_key, time(value["origin_server_ts"].integer())?);
        let (content, relation) = (&value["content"], &value["content"]["m.relates_to"]);
        self.chat.id = self.chat.id.take().or_else(|| value["room_id"].id());
        self.names.extend(value["state_key"].id().zip(content["displayname"].id()));
        let person = |id: &str| Person::new(id, self.names.get(id).map(String::as_str));
        let author = person(sender);
        if value["state_key"].is_string() || kind.starts_with("m.call.") {
            let name =
                content["membership"].text().unwrap_or(kind.trim_start_matches("m.")).replace('.', " ");
            let other = value["state_key"].text().filter(|id| *id != sender).map(|id| person(id).name);
            let details = other.or_else(|| joined([&content["name"], &content["topic"]], ", "));
            return Ok(message.into_event(event(Some(&author.name), &name, details)));
        }
        // An edit or a reaction that is an event of its own becomes a reply.
        let answered = key(&relation["m.in_reply_to"]["event_id"]);
        message.reply_to = answered.or_else(|| key(&relation["event_id"]));
        message.edited =
            relation["rel_type"] == "m.replace" || value["unsigned"]["m.relations"]["m.replace"].is_object();
        let content = content.get("m.new_content").unwrap_or(content);
        let body = content["body"].text().or(relation["key"].text()).unwrap_or_default();
        let body = if answered.is_some() { without_quote(body) } else { body };
        let kind = content["msgtype"].text().unwrap_or(kind);
        let folder = FOLDERS.iter().find(|(own, _)| *own == kind).map(|(_, folder)| *folder);
        (message.kind, message.text) = match (kind, folder) {
            _ if content.as_object().is_some_and(|content| content.is_empty()) => {
                (Kind::Deleted, String::new())
            }
            ("m.bad.encrypted" | "m.room.encrypted", _) => (Kind::Omitted, String::new()),
            ("m.location", _) => (Kind::Location, link(body, content["geo_uri"].text().unwrap_or(body))),
            ("m.emote", _) => (Kind::Text, format!("* {} {body}", author.name)),
            (POLL, _) => (Kind::Poll, poll_text(&content[POLL])),
            (_, Some(folder)) => {
                let name = content["filename"].text().unwrap_or(body);
                message.files.push(match self.file(folder, content, message.time) {
                    Some(file) => self.files.attachment(&file.path, Some(name)),
                    None => Attachment::omitted(name),
                });
                (Kind::Text, if name == body { String::new() } else { body.to_owned() })
            }
            _ if body.is_empty() => return Err(Cause::Unknown),
            _ => (Kind::Text, body.to_owned()),
        };
        Ok(Message { sender: Some(author), ..message })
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

/// Removes the copy of the answered message, with which old replies begin.
fn without_quote(body: &str) -> &str {
    let is_copy = body.starts_with("> <@") || body.starts_with("> * <@");
    body.split_once("\n\n").filter(|_| is_copy).map_or(body, |(_, reply)| reply)
}

fn poll_text(start: &Value) -> String {
    let text = |part: &Value| part[POLL_TEXT].text().unwrap_or_default().to_owned();
    poll(&text(&start["question"]), start["answers"].items().map(|answer| (text(answer), None)))
}
