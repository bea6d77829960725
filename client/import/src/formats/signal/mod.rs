//! Signal Desktop's `main.jsonl`: one record in each line, after those that it refers to. The messages of all chats are mixed.

mod events;
mod people;
mod text;

use std::collections::{HashMap, VecDeque};
use std::io::{self, BufRead as _, BufReader, Read as _};
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use posthouse_media::ContentReader;
use serde_json::Value;
use sha2::{Digest as _, Sha256};

use self::people::{People, SELF, UNKNOWN_CONTACT, UNNAMED};
use super::reader::{Reader, Source, poll, record, time};
use crate::error::{ExportError, check_count};
use crate::files::{Entry, Files};
use crate::limits::{MAX_NAMES, MAX_RECORD};
use crate::options::Options;
use crate::record::{Attachment, Cause, Chat, ChatKind, Kind, Message, MessageKey, Person, Record};
use crate::remark::Remark;
use crate::styled::{Quote, StyledText};
use crate::text::json::{Field as _, joined};
use crate::text::lines::TextFile;

/// Keys of the records that are no part of a chat.
const SETTINGS: [&str; 5] = ["version", "stickerPack", "adHocCall", "notificationProfile", "chatFolder"];
/// Maximum number of edits that are remembered.
const MAX_EDITS: usize = 20_000;

pub(super) struct Signal {
    lines: TextFile,
    files: Arc<Files>,
    remark_on_times: Option<Remark>,
    people: People,
    /// The numbers and names of the chats, by an id that holds only in this export.
    chats: HashMap<String, (usize, Option<String>)>,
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
        let count = self.people.count().max(self.chats.len());
        check_count(count, "chats or people", MAX_NAMES).map(|()| true)
    }
}

impl Signal {
    pub(super) fn open(source: &Source, options: &Options) -> io::Result<Self> {
        Ok(Self {
            lines: TextFile::open(&source.main)?,
            files: source.files.clone(),
            remark_on_times: options.remark_on_exact_time(),
            people: People::default(),
            chats: HashMap::new(),
            first_versions: HashMap::new(),
            hashed: HashMap::new(),
        })
    }

    /// Reads a record that is no message. Returns `None` if it is not understood.
    fn define(&mut self, value: &Value, out: &mut VecDeque<Record>) -> Option<()> {
        if let Some(account) = value.get("account") {
            self.people.set_own_name(account);
        } else if let Some(recipient) = value.get("recipient") {
            let kind = self.people.add(recipient)?;
            out.extend((kind == ChatKind::Notes).then(|| Record::Owner(SELF.to_owned())));
        } else if let Some(chat) = value.get("chat") {
            self.chat(chat["id"].id()?, chat["recipientId"].id(), out);
        } else {
            SETTINGS.iter().find_map(|key| value.get(key))?;
        }
        Some(())
    }

    /// Returns the number and the name of a chat, and reports a new one.
    fn chat(
        &mut self,
        id: String,
        recipient: Option<String>,
        out: &mut VecDeque<Record>,
    ) -> (usize, Option<String>) {
        let number = self.chats.len();
        let chat = self.chats.entry(id).or_insert_with(|| {
            let (with, kind) = recipient.as_ref().and_then(|id| self.people.find(id)).cloned().unzip();
            let (id, name) = with.map(|with| (with.id, with.name)).unzip();
            let has_stand_in = name.as_deref().is_some_and(|name| UNNAMED.contains(&name));
            // The lasting id of a group is a secret, which new versions leave out.
            let (id, folder) = match id {
                Some(id) if Some(&id) != recipient.as_ref() => (Some(id), None),
                id => (None, id.filter(|_| has_stand_in)),
            };
            out.push_back(Record::Chat(Chat { number, id, name: name.clone(), has_stand_in, folder, kind }));
            (number, name)
        });
        chat.clone()
    }

    fn message(&mut self, item: &Value, out: &mut VecDeque<Record>) -> Result<Message, Cause> {
        let (author, chat) =
            self.people.person(&item["authorId"]).zip(item["chatId"].id()).ok_or(Cause::Unknown)?;
        // An edit has a time of its own. The first version identifies the message, and says when it was sent.
        let first = item["revisions"].items().next();
        let sent = &first.unwrap_or(item)["dateSent"];
        let own_key = key(&author, sent).ok_or(Cause::Time)?;
        let (number, chat_name) = self.chat(chat, None, out);
        let mut message = Message::new(number, own_key, time(sent.integer())?);
        message.remarks.extend(self.remark_on_times);
        if let Some(update) = item.get("updateMessage") {
            // An event can have the time of the message that caused it.
            message.key = MessageKey::of(&[&own_key.0, events::name(update).as_bytes()]);
            return Ok(message.into_event(self.people.events(update, &author.name, chat_name)));
        }
        message.edited = first.map(|_| time(item["dateSent"].integer()).unwrap_or(message.time));
        message.note(Remark::EarlierVersion, item["revisions"].items().len());
        message.note_name(author.name != UNKNOWN_CONTACT);
        let contents = item.as_object().into_iter().flat_map(|fields| fields.values());
        message.note(Remark::Reaction, contents.map(|content| content["reactions"].items().len()).sum());
        self.add_quote(&mut message, &item["standardMessage"]["quote"]);
        if self.first_versions.len() > MAX_EDITS {
            self.first_versions.clear();
        }
        let versions = item["revisions"].items().chain([item]).skip(1);
        self.first_versions
            .extend(versions.filter_map(|edit| Some((key(&author, &edit["dateSent"])?, own_key))));
        (message.kind, message.text) = self.content(item).ok_or(Cause::Unknown)?;
        self.add_files(&mut message, item);
        Ok(Message { sender: Some(author), ..message })
    }

    fn add_quote(&mut self, message: &mut Message, quote: &Value) {
        let Some(author) = self.people.person(&quote["authorId"]) else { return };
        let target = key(&author, &quote["targetSentTimestamp"]);
        message.reply_to = target.map(|key| self.first_versions.get(&key).copied().unwrap_or(key));
        let mut text = self.text(quote);
        if text.is_empty() {
            let name = quote["attachments"][0]["fileName"].text().unwrap_or("an attachment");
            text = StyledText::plain(&format!("[{name}]"));
        }
        message.answered = Some(Quote { author: Some(author.name), text });
    }

    fn add_files(&mut self, message: &mut Message, item: &Value) {
        let standard = &item["standardMessage"];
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
            let caption = pointer["caption"].text().filter(|caption| standard["text"]["body"] != *caption);
            message.text.push_lines(StyledText::plain(caption.unwrap_or_default()));
        }
    }

    fn content(&mut self, item: &Value) -> Option<(Kind, StyledText)> {
        let plain = |value: &Value| value.text().map(StyledText::plain);
        item.as_object()?.iter().filter(|(_, value)| value.is_object()).find_map(|(name, value)| {
            Some(match name.as_str() {
                "standardMessage" => (Kind::Text, self.text(value)),
                "directStoryReplyMessage" => {
                    (Kind::Text, plain(&value["emoji"]).unwrap_or_else(|| self.text(&value["textReply"])))
                }
                "stickerMessage" => (Kind::Text, plain(&value["sticker"]["emoji"]).unwrap_or_default()),
                "contactMessage" => (Kind::Text, StyledText::plain(&contact_card(&value["contact"]))),
                "poll" => {
                    let answer = |option: &Value| {
                        (
                            option["option"].id().unwrap_or_default(),
                            Some(option["votes"].items().len() as i64),
                        )
                    };
                    (
                        Kind::Poll,
                        StyledText::plain(&poll(
                            value["question"].text()?,
                            value["options"].items().map(answer),
                        )),
                    )
                }
                "remoteDeletedMessage" | "adminDeletedMessage" => (Kind::Deleted, StyledText::default()),
                "paymentNotification" => (Kind::Omitted, plain(&value["note"]).unwrap_or_default()),
                "viewOnceMessage" | "giftBadge" => (Kind::Omitted, StyledText::default()),
                _ => return None,
            })
        })
    }

    /// Returns the text of a message or of a quote.
    fn text(&mut self, message: &Value) -> StyledText {
        let long = self.long_text(&message["longText"]);
        let body = long.as_deref().or(message["text"]["body"].text()).unwrap_or_default();
        text::styled(body, &message["text"]["bodyRanges"], |id| self.people.name_of_account(id))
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

fn key(author: &Person, sent: &Value) -> Option<MessageKey> {
    Some(MessageKey::of(&[&author.id, &sent.id()?]).at(sent.id()?.parse().unwrap_or(0)))
}

/// Returns a shared contact: the name and the numbers in one line, and each further detail in its own.
fn contact_card(contact: &Value) -> String {
    let values = |key: &str| contact[key].items().map(|entry| &entry["value"]);
    let name = ["prefix", "givenName", "middleName", "familyName", "suffix"].map(|key| &contact["name"][key]);
    let address = |address: &Value| {
        joined(
            ["street", "pobox", "neighborhood", "postcode", "city", "region", "country"]
                .map(|key| &address[key]),
            ", ",
        )
    };
    let first =
        [joined(name.into_iter().chain(values("number")), " "), joined([&contact["organization"]], "")];
    let lines = first
        .into_iter()
        .chain([joined(values("email"), "\n")])
        .chain(contact["address"].items().map(address));
    lines.flatten().collect::<Vec<_>>().join("\n")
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
