//! Joins lines to messages.

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;

use jiff::Timestamp;
use jiff::civil::DateTime;
use unicode_normalization::UnicodeNormalization as _;

use super::body::{Body, attached_name};
use super::head::is_head;
use super::survey::Survey;
use super::words::chat_name;
use crate::error::ExportError;
use crate::files::Files;
use crate::formats::reader::{Reader, Source, record};
use crate::options::Options;
use crate::record::{Cause, Chat, Kind, Message, MessageKey, Record};
use crate::remark::Remark;
use crate::text::lines::{Part, TextFile};

/// Number of messages within which equal ones of the same minute are counted. They need not follow each other, because time can go back.
const REMEMBERED: usize = 10_000;

pub(crate) struct WhatsApp {
    lines: TextFile,
    files: Arc<Files>,
    options: Options,
    survey: Survey,
    /// The lines of the current message.
    current: Option<Part>,
    /// Whether it has a line with another form of head.
    is_joined: bool,
    last_time: Option<Timestamp>,
    /// How often each of the latest messages has occurred, and each of those before.
    counts: [HashMap<MessageKey, u64>; 2],
}

impl Reader for WhatsApp {
    fn step(&mut self, out: &mut VecDeque<Record>) -> Result<bool, ExportError> {
        let is_inner = self.survey.is_inner_line(&self.lines);
        let Some(line) = self.lines.next_line()? else {
            self.end_message(None, out);
            return Ok(false);
        };
        let text = String::from_utf8_lossy(&line.bytes);
        let (dates, has_message) = (&self.survey.dates, self.current.is_some());
        match dates.head(&text) {
            Some(_) if is_inner && has_message => out.push_back(Record::Remark(Remark::PastedLine, 1)),
            Some(head) if has_message && dates.local_time(&head).is_none() => {
                out.push_back(line.problem(Cause::ImpossibleDate))
            }
            Some(_) => {
                self.end_message(Some(line), out);
                return Ok(true);
            }
            None => self.is_joined |= has_message && !is_inner && is_head(&text),
        }
        if let Some(current) = &mut self.current {
            current.append(b"\n");
            current.append(&line.bytes);
        } else if !line.is_blank() {
            out.push_back(line.problem(Cause::Unknown));
        }
        Ok(true)
    }
}

impl WhatsApp {
    pub(crate) fn open(
        source: &Source,
        options: &Options,
        out: &mut VecDeque<Record>,
    ) -> Result<Self, ExportError> {
        let name = chat_name(source.main.name()).or_else(|| chat_name(&source.name));
        out.push_back(Record::Chat(Chat { name, ..Chat::default() }));
        Ok(Self {
            survey: Survey::of(&source.main, options, out)?,
            lines: TextFile::open(&source.main)?,
            files: source.files.clone(),
            options: options.clone(),
            current: None,
            is_joined: false,
            last_time: None,
            counts: Default::default(),
        })
    }

    /// Reports the current message, and begins the next one.
    fn end_message(&mut self, next: Option<Part>, out: &mut VecDeque<Record>) {
        if let Some(lines) = std::mem::replace(&mut self.current, next) {
            out.extend(std::mem::take(&mut self.is_joined).then(|| lines.problem(Cause::Joined)));
            out.push_back(record(&lines, self.message(&lines)));
        }
    }

    fn message(&mut self, lines: &Part) -> Result<Message, Cause> {
        // Editors add and remove spaces at the ends of lines, and some decompose letters. Neither may change the key.
        let text = lines.text()?;
        let head = self.survey.dates.head(text).ok_or(Cause::Unknown)?;
        let rest: String =
            head.rest.trim_end().lines().map(str::trim_end).collect::<Vec<_>>().join("\n").nfc().collect();
        let local = self.survey.dates.local_time(&head).ok_or(Cause::Time)?;
        let time = self.options.instant(local, self.last_time).ok_or(Cause::Time)?;
        let is_first = self.last_time.replace(time).is_none();
        let body = Body {
            text: &rest,
            is_of_ios: head.form.is_of_ios,
            is_marked: text.starts_with(['\u{200e}', '\u{200f}']),
            is_first,
            authors: &self.survey.authors,
            files: &self.files,
        };
        let mut message = body.fill(Message::new(0, MessageKey([0; 32]), time));
        message.remarks.extend(self.options.remark_on_local_time());
        Ok(Message { key: self.key(&message, local), ..message })
    }

    /// Derives a key from what is the same in all exports. Seconds are not, nor are the names and captions of files.
    fn key(&mut self, message: &Message, local: DateTime) -> MessageKey {
        let minute = format!("{} {}:{}", local.date(), local.hour(), local.minute());
        let sender = message.sender.as_ref().map_or("", |sender| &sender.id);
        let body = message.body();
        let text = match message.kind {
            Kind::File | Kind::Omitted => "",
            // A document whose file is not there cannot be told from a text.
            Kind::Text if body.lines().next().and_then(attached_name).is_some() => "",
            // No text ends like this.
            Kind::Deleted => "\n",
            // The question, because the votes change.
            Kind::Poll => body.lines().nth(1).unwrap_or_default(),
            _ => &body,
        };
        let (content, [latest, before]) = (MessageKey::of(&[&minute, sender, text]), &mut self.counts);
        if latest.len() >= REMEMBERED {
            *before = std::mem::take(latest);
        }
        let count = latest.entry(content).or_insert_with(|| before.get(&content).copied().unwrap_or(0));
        *count += 1;
        MessageKey::of(&[&content.0[..], &count.to_le_bytes()])
            .at(local.duration_since(DateTime::ZERO).as_mins())
    }
}
