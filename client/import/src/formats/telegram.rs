//! Telegram Desktop's `result.json`: one chat, or an account with lists of chats.

use std::collections::VecDeque;
use std::io;
use std::sync::Arc;

use jiff::Timestamp;
use serde_json::Value;

use super::reader::{Reader, Source, event, link, poll, record, texts_within, time};
use crate::error::ExportError;
use crate::files::Files;
use crate::options::Options;
use crate::record::{Attachment, Cause, Chat, ChatKind, Kind, Message, MessageKey, Person, Record};
use crate::text::json::{Field as _, Item, JsonFile, joined};

const MESSAGES: &[&str] = &["/messages/*", "/chats/list/*/messages/*", "/left_chats/list/*/messages/*"];

pub(super) struct Telegram {
    json: JsonFile,
    files: Arc<Files>,
    options: Options,
    /// The chat that is being read. It is reported at its end, because an editor may have sorted its keys.
    chat: Chat,
    has_messages: bool,
    last_time: Option<Timestamp>,
}

impl Reader for Telegram {
    fn step(&mut self, out: &mut VecDeque<Record>) -> Result<bool, ExportError> {
        match self.json.next()? {
            None => return Ok(false),
            Some(Item::Broken(problem)) => out.push_back(problem),
            Some(Item::End(path)) if path.is_empty() || path.ends_with('*') => {
                let next = Chat { number: self.chat.number + 1, ..Chat::default() };
                let chat = std::mem::replace(&mut self.chat, next);
                out.extend(self.has_messages.then_some(Record::Chat(chat)));
                (self.has_messages, self.last_time) = (false, None);
            }
            Some(Item::End(_)) => {}
            Some(Item::Value(path, part)) => match (path.rsplit('/').next().unwrap_or_default(), part.json())
            {
                ("*", value) => {
                    self.has_messages = true;
                    out.push_back(record(&part, value.and_then(|value| self.message(&value))));
                }
                ("id", Ok(id)) => self.chat.id = id.id(),
                ("name", Ok(name)) => self.chat.name = name.id(),
                ("type", Ok(kind)) => self.chat.kind = kind.text().map(chat_kind),
                ("personal_information", Ok(own)) => {
                    out.extend(person_id(&own["user_id"]).map(Record::Owner))
                }
                (_, Err(cause)) => out.push_back(part.problem(cause)),
                _ => {}
            },
        }
        Ok(true)
    }
}

impl Telegram {
    pub(super) fn open(source: &Source, options: &Options) -> io::Result<Self> {
        Ok(Self {
            json: JsonFile::open(&source.main, MESSAGES)?,
            files: source.files.clone(),
            options: options.clone(),
            chat: Chat::default(),
            has_messages: false,
            last_time: None,
        })
    }

    fn message(&mut self, value: &Value) -> Result<Message, Cause> {
        let key = |id: &Value| Some(MessageKey::of(&[id.id()?]).at(id.id()?.parse().unwrap_or(0)));
        let own_key = key(&value["id"]).filter(|_| value["type"] != "unsupported").ok_or(Cause::Unknown)?;
        let mut message = Message::new(self.chat.number, own_key, self.time(value)?);
        self.last_time = Some(message.time);
        if let Some(action) = value["action"].text() {
            let details = joined([&value["title"]].into_iter().chain(value["members"].items()), ", ");
            return Ok(message.into_event(event(value["actor"].text(), action, details)));
        }
        let id = person_id(&value["from_id"]).or(value["from"].id());
        message.sender = id.map(|id| Person::new(&id, value["from"].text()));
        // Old exports have the start of 1970, in local time, for "never".
        message.edited = value["edited"].text().is_some_and(|time| !time.starts_with("19"));
        message.forwarded_from = value.get("forwarded_from").map(|name| name.id().unwrap_or_default());
        message.reply_to = key(&value["reply_to_message_id"]).filter(|_| value["reply_to_peer_id"].is_null());
        (message.kind, message.text) = content(value);
        let name = value["file_name"].text();
        for path in ["photo", "file", "contact_vcard"].iter().filter_map(|key| value[key].text()) {
            // A sentence in brackets says why the file was left out.
            if !path.starts_with('(') {
                message.files.push(self.files.attachment(path, name));
            } else if value["contact_information"].is_null() {
                message.kind = Kind::Omitted;
                message.placeholder = value["sticker_emoji"].id();
                message.files.extend(name.map(Attachment::omitted));
            }
        }
        Ok(message)
    }

    fn time(&self, value: &Value) -> Result<Timestamp, Cause> {
        let local = || self.options.instant(value["date"].text()?.parse().ok()?, self.last_time);
        let seconds = value["date_unixtime"].integer().or_else(|| Some(local()?.as_second()));
        time(seconds.map(|seconds| seconds.saturating_mul(1000)))
    }
}

fn chat_kind(name: &str) -> ChatKind {
    match name {
        "saved_messages" => ChatKind::Notes,
        "personal_chat" | "bot_chat" | "replies" | "verification_codes" => ChatKind::Direct,
        _ => ChatKind::Group,
    }
}

/// Old exports have only the number.
fn person_id(id: &Value) -> Option<String> {
    id.integer().map(|number| format!("user{number}")).or_else(|| id.id())
}

fn content(value: &Value) -> (Kind, String) {
    let (asked, place, contact) = (
        value.get("todo_list").unwrap_or(&value["poll"]),
        &value["location_information"],
        &value["contact_information"],
    );
    let (kind, first) = if asked.is_object() {
        let answers =
            asked["answers"].items().map(|answer| (plain(&answer["text"]), answer["voters"].integer()));
        (Kind::Poll, poll(&plain(asked.get("title").unwrap_or(&asked["question"])), answers))
    } else if place.is_object() {
        let name = joined([&value["place_name"], &value["address"]], ", ").unwrap_or_default();
        (Kind::Location, link(&name, &format!("geo:{},{}", place["latitude"], place["longitude"])))
    } else {
        let card = joined(["first_name", "last_name", "phone_number"].map(|key| &contact[key]), " ")
            .or_else(|| joined(["title", "description"].map(|key| &value["invoice_information"][key]), "\n"))
            .or_else(|| value["game_title"].id());
        (Kind::Text, card.unwrap_or_else(|| texts_within(&value["rich_message"]).join("\n")))
    };
    let text = plain(&value["text"]);
    let gap = if first.is_empty() || text.is_empty() { "" } else { "\n" };
    (kind, first + gap + &text)
}

/// Returns a text without its formatting.
fn plain(text: &Value) -> String {
    match (text, text["href"].text()) {
        (Value::String(text), _) => text.clone(),
        (Value::Number(number), _) => number.to_string(),
        (Value::Object(_), Some(address)) => link(&plain(&text["text"]), address),
        (Value::Object(_), None) => plain(&text["text"]),
        _ => text.items().map(plain).collect(),
    }
}
