//! Signal Desktop's `main.jsonl`: one record in each line, after those that it refers to. The messages of all chats are mixed.

use std::collections::{HashMap, VecDeque};
use std::io::{self, BufRead as _, BufReader, Read as _};
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use posthouse_media::ContentReader;
use serde_json::Value;
use sha2::{Digest as _, Sha256};

use super::reader::{Reader, Source, event, poll, record, time};
use crate::error::{ExportError, check_count};
use crate::files::{Entry, Files};
use crate::limits::{MAX_NAMES, MAX_RECORD};
use crate::record::{
    Attachment, Cause, Chat, ChatKind, Kind, Message, MessageKey, Person, Record, short_name,
};
use crate::text::json::{Field as _, joined};
use crate::text::lines::TextFile;

/// The id of the person who made the export.
const SELF: &str = "self";
/// Keys of the records that are no part of a chat.
const SETTINGS: [&str; 5] = ["version", "stickerPack", "adHocCall", "notificationProfile", "chatFolder"];
/// Maximum number of edits that are remembered.
const MAX_EDITS: usize = 20_000;
/// Stands for a mention in a text.
const MENTION: char = '\u{fffc}';

pub(super) struct Signal {
    lines: TextFile,
    files: Arc<Files>,
    own_name: Option<String>,
    /// People and groups, by an id that holds only in this export.
    recipients: HashMap<String, (Person, ChatKind)>,
    /// Names, by the id of the account.
    names: HashMap<String, String>,
    /// The numbers of the chats, by an id that holds only in this export.
    chats: HashMap<String, usize>,
    /// The keys of edited messages, by the key of each edit. A reply can name any version.
    first_versions: HashMap<MessageKey, MessageKey>,
    /// The paths of the files that were hashed, by size and hash.
    hashed: HashMap<u64, HashMap<Vec<u8>, String>>,
}

impl Reader for Signal {
    fn step(&mut self, out: &mut VecDeque<Record>) -> Result<bool, ExportError> {
        let Some(line) = self.lines.next_line()? else { return Ok(false) };
        match line.json() {
            _ if line.is_blank() => {}
            Err(cause) => out.push_back(line.problem(cause)),
            Ok(value) if value["chatItem"].is_object() => {
                let message = self.message(&value["chatItem"], out);
                out.push_back(record(&line, message));
            }
            Ok(value) => {
                if self.define(&value, out).is_none() {
                    out.push_back(line.problem(Cause::Unknown));
                }
            }
        }
        let count = self.recipients.len().max(self.names.len()).max(self.chats.len());
        check_count(count, "chats or people", MAX_NAMES).map(|()| true)
    }
}

impl Signal {
    pub(super) fn open(source: &Source) -> io::Result<Self> {
        Ok(Self {
            lines: TextFile::open(&source.main)?,
            files: source.files.clone(),
            own_name: None,
            recipients: HashMap::new(),
            names: HashMap::new(),
            chats: HashMap::new(),
            first_versions: HashMap::new(),
            hashed: HashMap::new(),
        })
    }

    /// Reads a record that is no message. Returns `None` if it is not understood.
    fn define(&mut self, value: &Value, out: &mut VecDeque<Record>) -> Option<()> {
        if let Some(account) = value.get("account") {
            self.own_name = full_name(account, "givenName", "familyName");
        } else if let Some(recipient) = value.get("recipient") {
            let (person, kind) = self.recipient(recipient);
            out.extend((kind == ChatKind::Notes).then(|| Record::Owner(SELF.to_owned())));
            self.names.extend(recipient["contact"]["aci"].id().map(|id| (id, person.name.clone())));
            self.recipients.insert(recipient["id"].id()?, (person, kind));
        } else if let Some(chat) = value.get("chat") {
            self.chat(chat["id"].id()?, chat["recipientId"].id(), out);
        } else {
            SETTINGS.iter().find_map(|key| value.get(key))?;
        }
        Some(())
    }

    fn recipient(&self, value: &Value) -> (Person, ChatKind) {
        let (contact, group) = (&value["contact"], &value["group"]);
        if value["self"].is_object() {
            return (Person::new(SELF, self.own_name.as_deref()), ChatKind::Notes);
        }
        let phone = contact["e164"].id().map(|digits| format!("+{digits}"));
        let name = full_name(&contact["nickname"], "given", "family")
            .or_else(|| full_name(contact, "systemGivenName", "systemFamilyName"))
            .or_else(|| full_name(contact, "profileGivenName", "profileFamilyName"))
            .or_else(|| contact["username"].id())
            .or_else(|| group["snapshot"]["title"]["title"].id())
            .or(phone.clone());
        let id = contact["aci"].id().or(phone).or_else(|| value["id"].id()).unwrap_or_default();
        (
            Person::new(&id, name.as_deref()),
            if group.is_object() { ChatKind::Group } else { ChatKind::Direct },
        )
    }

    /// Returns the number of a chat, and reports a new one.
    fn chat(&mut self, id: String, recipient: Option<String>, out: &mut VecDeque<Record>) -> usize {
        let number = self.chats.len();
        *self.chats.entry(id).or_insert_with(|| {
            let (with, kind) = recipient.as_ref().and_then(|id| self.recipients.get(id)).cloned().unzip();
            let (id, name) = with.map(|with| (with.id, with.name)).unzip();
            // The lasting id of a group is a secret, which new versions leave out.
            let id = id.filter(|id| Some(id) != recipient.as_ref());
            out.push_back(Record::Chat(Chat { number, id, name, kind }));
            number
        })
    }

    fn person(&self, id: &Value) -> Option<Person> {
        let id = id.id()?;
        Some(self.recipients.get(&id).map_or_else(|| Person::new(&id, None), |(person, _)| person.clone()))
    }

    fn message(&mut self, item: &Value, out: &mut VecDeque<Record>) -> Result<Message, Cause> {
        let key = |author: &Person, sent: &Value| {
            Some(MessageKey::of(&[&author.id, &sent.id()?]).at(sent.id()?.parse().unwrap_or(0)))
        };
        let (author, chat) = self.person(&item["authorId"]).zip(item["chatId"].id()).ok_or(Cause::Unknown)?;
        // An edit has a time of its own. The first version identifies the message.
        let first = item["revisions"].items().next();
        let own_key = key(&author, &first.unwrap_or(item)["dateSent"]).ok_or(Cause::Time)?;
        let mut message =
            Message::new(self.chat(chat, None, out), own_key, time(item["dateSent"].integer())?);
        if let Some(update) = item.get("updateMessage") {
            let change = update["groupChange"]["updates"].get(0).unwrap_or(update);
            let name = update["simpleUpdate"]["type"]
                .text()
                .or_else(|| Some(change.as_object()?.keys().next()?))
                .unwrap_or("update");
            // An event can have the time of the message that caused it.
            message.key = MessageKey::of(&[&own_key.0, name.as_bytes()]);
            return Ok(message.into_event(event(Some(&author.name), name, None)));
        }
        let standard = &item["standardMessage"];
        let quoted = self.person(&standard["quote"]["authorId"]);
        message.reply_to = quoted.and_then(|author| key(&author, &standard["quote"]["targetSentTimestamp"]));
        message.reply_to = message.reply_to.map(|key| self.first_versions.get(&key).copied().unwrap_or(key));
        if self.first_versions.len() > MAX_EDITS {
            self.first_versions.clear();
        }
        let versions = item["revisions"].items().chain([item]).skip(1);
        self.first_versions
            .extend(versions.filter_map(|edit| Some((key(&author, &edit["dateSent"])?, own_key))));
        (message.kind, message.text) = self.content(item).ok_or(Cause::Unknown)?;
        if standard["longText"].is_object() && self.long_text(&standard["longText"]).is_none() {
            message.files.push(Attachment::omitted("long-message.txt"));
        }
        let pointers = standard["attachments"].items().map(|attachment| &attachment["pointer"]);
        for pointer in pointers.chain(item["stickerMessage"]["sticker"].get("data")) {
            let name = pointer["fileName"].text();
            message.files.push(match self.path(pointer) {
                Some(path) => self.files.attachment(&path, name),
                None => Attachment::omitted(
                    name.unwrap_or(&pointer["contentType"].text().unwrap_or("file").replace('/', ".")),
                ),
            });
        }
        Ok(Message { sender: Some(author), edited: first.is_some(), ..message })
    }

    fn content(&mut self, item: &Value) -> Option<(Kind, String)> {
        item.as_object()?.iter().filter(|(_, value)| value.is_object()).find_map(|(name, value)| {
            Some(match name.as_str() {
                "standardMessage" => (Kind::Text, self.text(value)),
                "directStoryReplyMessage" => {
                    (Kind::Text, value["emoji"].id().unwrap_or_else(|| self.text(&value["textReply"])))
                }
                "stickerMessage" => (Kind::Text, value["sticker"]["emoji"].id().unwrap_or_default()),
                "contactMessage" => {
                    let name = ["givenName", "familyName"].map(|key| &value["contact"]["name"][key]);
                    let numbers = value["contact"]["number"].items().map(|number| &number["value"]);
                    (Kind::Text, joined(name.into_iter().chain(numbers), " ").unwrap_or_default())
                }
                "poll" => {
                    let answer = |option: &Value| {
                        (
                            option["option"].id().unwrap_or_default(),
                            Some(option["votes"].items().len() as i64),
                        )
                    };
                    (Kind::Poll, poll(value["question"].text()?, value["options"].items().map(answer)))
                }
                "remoteDeletedMessage" | "adminDeletedMessage" => (Kind::Deleted, String::new()),
                "viewOnceMessage" | "paymentNotification" | "giftBadge" => (Kind::Omitted, String::new()),
                _ => return None,
            })
        })
    }

    /// Returns the text of a message, with names in place of its mentions.
    fn text(&mut self, message: &Value) -> String {
        let long = self.long_text(&message["longText"]);
        let body = long.as_deref().or(message["text"]["body"].text()).unwrap_or_default();
        // Positions count UTF-16 units, and 0 is left out.
        let mentions: HashMap<i64, &str> = message["text"]["bodyRanges"]
            .items()
            .filter_map(|range| Some((range["start"].integer().unwrap_or(0), range["mentionAci"].text()?)))
            .collect();
        let (mut text, mut position) = (String::new(), 0);
        for letter in body.chars() {
            match mentions.get(&position).filter(|_| letter == MENTION) {
                // The own account is the one whose id the export lacks.
                Some(id) => text.extend([
                    "@",
                    self.names.get(*id).or(self.own_name.as_ref()).map_or("?", String::as_str),
                ]),
                None => text.push(letter),
            }
            position += letter.len_utf16() as i64;
        }
        text
    }

    fn long_text(&mut self, pointer: &Value) -> Option<String> {
        let (path, mut text) = (self.path(pointer)?, String::new());
        let content = self.files.find(&path).filter(|file| file.size <= MAX_RECORD as u64)?.open().ok()?;
        ContentReader::new(&*content).read_to_string(&mut text).ok().map(|_| text)
    }

    /// Finds a file. Its name is derived from its hash and its key. Where the export lacks the key, the content is compared.
    fn path(&mut self, pointer: &Value) -> Option<String> {
        let about = &pointer["locatorInfo"];
        let bytes = |key: &str| STANDARD.decode(about[key].text()?).ok();
        let hash = bytes("plaintextHash")?;
        if let Some(key) = bytes("localKey") {
            let name = hex::encode(Sha256::new().chain_update(&hash).chain_update(key).finalize());
            if let Some(file) = self.files.starting_with(&format!("files/{}/{name}", &name[..2])).first() {
                return Some(file.path.clone());
            }
        }
        let size = about["size"].integer()?.unsigned_abs();
        self.files.with_size(size).next()?;
        let hashes = || {
            self.files
                .with_size(size)
                .filter_map(|file| Some((hash_of(file).ok()?, file.path.clone())))
                .collect()
        };
        self.hashed.entry(size).or_insert_with(hashes).get(&hash).cloned()
    }
}

fn full_name(value: &Value, given: &str, family: &str) -> Option<String> {
    joined([&value[given], &value[family]], " ").as_deref().map(short_name)
}

fn hash_of(file: &Entry) -> io::Result<Vec<u8>> {
    let (content, mut hash) = (file.open()?, Sha256::new());
    let mut from = BufReader::with_capacity(64 * 1024, ContentReader::new(&*content));
    while !from.fill_buf()?.is_empty() {
        hash.update(from.buffer());
        from.consume(from.buffer().len());
    }
    Ok(hash.finalize().to_vec())
}
