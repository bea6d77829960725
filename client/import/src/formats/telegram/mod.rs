//! Telegram Desktop's `result.json`: one chat, or an account with lists of chats.

mod events;
mod flaws;
mod text;

use std::collections::VecDeque;
use std::io;
use std::sync::Arc;

use jiff::Timestamp;
use serde_json::Value;

use self::events::{DELETED_ACCOUNT, event};
use self::text::{plain, styled};
use super::reader::{Reader, Source, link, poll, record, texts_within, time};
use crate::error::ExportError;
use crate::files::Files;
use crate::options::Options;
use crate::record::{Attachment, Cause, Chat, ChatKind, Kind, Message, MessageKey, Person, Record};
use crate::remark::Remark;
use crate::styled::StyledText;
use crate::text::json::{Field as _, Item, JsonFile, joined};
use crate::text::lines::Part;

const MESSAGES: &[&str] = &["/messages/*", "/chats/list/*/messages/*", "/left_chats/list/*/messages/*"];

pub(super) struct Telegram {
    json: JsonFile,
    files: Arc<Files>,
    options: Options,
    /// The chat that is being read. It is reported at its end, because an editor may have sorted its keys.
    chat: Chat,
    /// What the chat is called if it has no name.
    name_of_kind: Option<&'static str>,
    has_messages: bool,
    last_time: Option<Timestamp>,
}

impl Reader for Telegram {
    fn step(&mut self, out: &mut VecDeque<Record>) -> Result<bool, ExportError> {
        match self.json.next()? {
            None => return Ok(false),
            Some(Item::Broken(problem)) => out.push_back(Record::Problem(problem)),
            Some(Item::End(path)) if path.is_empty() || path.ends_with('*') => {
                let next = Chat { number: self.chat.number + 1, ..Chat::default() };
                let mut chat = std::mem::replace(&mut self.chat, next);
                chat.has_stand_in = chat.name.is_none();
                chat.name = chat.name.or_else(|| self.name_of_kind.take().map(str::to_owned));
                out.extend(self.has_messages.then_some(Record::Chat(chat)));
                (self.has_messages, self.last_time, self.name_of_kind) = (false, None, None);
            }
            Some(Item::End(_)) => {}
            Some(Item::Value(path, part)) => {
                match (path.rsplit('/').next().unwrap_or_default(), parse(&part, out)) {
                    ("*", value) => {
                        self.has_messages = true;
                        let message = value.and_then(|value| self.message(&value, out));
                        out.push_back(record(&part, message));
                    }
                    ("id", Ok(id)) => self.chat.id = id.id(),
                    ("name", Ok(name)) => self.chat.name = name.id(),
                    ("type", Ok(kind)) => {
                        let (kind, name) = kind.text().map(chat_kind).unzip();
                        (self.chat.kind, self.name_of_kind) = (kind, name.flatten());
                    }
                    ("personal_information", Ok(own)) => {
                        out.extend(person_id(&own["user_id"]).map(Record::Owner))
                    }
                    (_, Err(cause)) => out.push_back(part.problem(cause)),
                    _ => {}
                }
            }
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
            name_of_kind: None,
            has_messages: false,
            last_time: None,
        })
    }

    fn message(&mut self, value: &Value, out: &mut VecDeque<Record>) -> Result<Message, Cause> {
        let key = |id: &Value| Some(MessageKey::of(&[id.id()?]).at(id.id()?.parse().unwrap_or(0)));
        let own_key = key(&value["id"]).filter(|_| value["type"] != "unsupported").ok_or(Cause::Unknown)?;
        let mut message = Message::new(self.chat.number, own_key, self.time(value, "date")?);
        self.last_time = Some(message.time);
        message.remarks.extend(match value["date_unixtime"].integer() {
            Some(_) => self.options.remark_on_exact_time(),
            None => self.options.remark_on_local_time(),
        });
        let counts = value["reactions"]
            .items()
            .map(|reaction| reaction["count"].integer().unwrap_or(1).unsigned_abs());
        out.push_back(Record::Remark(Remark::Reaction, counts.fold(0, u64::saturating_add)));
        if let Some(event) = event(value) {
            message.has_stand_in = value["members"].items().chain(value.get("actor")).any(Value::is_null);
            return Ok(message.into_event([event]));
        }
        if let Some(id) = person_id(&value["from_id"]).or(value["from"].id()) {
            message.note_name(value["from"].id().is_some());
            // The number tells several deleted accounts apart.
            let deleted = || format!("{DELETED_ACCOUNT} ({})", id.trim_start_matches(char::is_alphabetic));
            message.sender = Some(Person::new(&id, Some(&value["from"].id().unwrap_or_else(deleted))));
        }
        // Old exports have the start of 1970, in local time, for "never".
        if value["edited"].text().is_some_and(|time| !time.starts_with("19")) {
            message.edited = Some(self.time(value, "edited").unwrap_or(message.time));
        }
        message.forwarded_from = value.get("forwarded_from").map(|name| name.id().unwrap_or_default());
        message.reply_to = key(&value["reply_to_message_id"]).filter(|_| value["reply_to_peer_id"].is_null());
        let (text, has_lost_style) = styled(&value["text"]);
        (message.kind, message.text) = card(value);
        message.text.push_lines(text);
        message.note(Remark::LostStyle, (has_lost_style || value["rich_message"].is_object()).into());
        message.note(Remark::Buttons, value["inline_bot_buttons"].is_array().into());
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

    /// Returns the time in a field. Old exports have only the local time.
    fn time(&self, value: &Value, field: &str) -> Result<Timestamp, Cause> {
        let local = || self.options.instant(value[field].text()?.parse().ok()?, self.last_time);
        let seconds = value[format!("{field}_unixtime")].integer().or_else(|| Some(local()?.as_second()));
        time(seconds.map(|seconds| seconds.saturating_mul(1000)))
    }
}

fn parse(part: &Part, out: &mut VecDeque<Record>) -> Result<Value, Cause> {
    part.json().or_else(|cause| {
        let value = flaws::repaired(part.text()?).ok_or(cause)?;
        out.push_back(Record::Remark(Remark::RepairedJson, 1));
        Ok(value)
    })
}

/// Returns the kind of a chat, and what such a chat is called if it has no name.
fn chat_kind(name: &str) -> (ChatKind, Option<&'static str>) {
    match name {
        "saved_messages" => (ChatKind::Notes, Some("Saved messages")),
        "personal_chat" | "bot_chat" => (ChatKind::Direct, Some(DELETED_ACCOUNT)),
        "replies" => (ChatKind::Direct, Some("Replies")),
        "verification_codes" => (ChatKind::Direct, Some("Verification codes")),
        _ => (ChatKind::Group, None),
    }
}

/// Old exports have only the number.
fn person_id(id: &Value) -> Option<String> {
    id.integer().map(|number| format!("user{number}")).or_else(|| id.id())
}

/// Returns what a message has besides its text and files, such as a poll or a contact.
fn card(value: &Value) -> (Kind, StyledText) {
    let (asked, place, contact) = (
        value.get("todo_list").unwrap_or(&value["poll"]),
        &value["location_information"],
        &value["contact_information"],
    );
    let (kind, card) = if asked.is_object() {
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
    (kind, StyledText::plain(&card))
}
