//! Recognises a format, and chooses its reader.

use std::collections::VecDeque;
use std::io;

use super::element::Element;
use super::reader::{Reader, Source};
use super::signal::Signal;
use super::slack::{self, Slack};
use super::telegram::Telegram;
use super::whatsapp::{self, WhatsApp};
use crate::error::ExportError;
use crate::files::Entry;
use crate::options::Options;
use crate::record::Record;
use crate::text::lines::TextFile;

/// The program that made an export.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Format {
    /// "Export chat", on Android or iOS.
    WhatsApp,
    /// Telegram Desktop's JSON, of one chat or of an account.
    Telegram,
    /// Signal Desktop's plaintext export.
    Signal,
    /// Element's JSON of one room.
    Element,
    /// The export of a workspace.
    Slack,
}

impl Format {
    /// Returns the name of the program.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::WhatsApp => "WhatsApp",
            Self::Telegram => "Telegram",
            Self::Signal => "Signal",
            Self::Element => "Element",
            Self::Slack => "Slack",
        }
    }

    /// Recognises a file by its beginning.
    pub(crate) fn of(start: &str) -> Option<Self> {
        let has_key = |key: &&str| {
            start.split(&format!("\"{key}\"")).skip(1).any(|rest| rest.trim_start().starts_with(':'))
        };
        if !start.trim_start().starts_with('{') {
            return whatsapp::begins_chat(start).then_some(Self::WhatsApp);
        }
        let keys: [(Self, &[&str]); 3] = [
            (Self::Signal, &["backupTimeMs", "chatItem"]),
            (Self::Element, &["exported_by", "origin_server_ts"]),
            (Self::Telegram, &["messages", "chats", "personal_information", "date_unixtime"]),
        ];
        keys.into_iter().find(|(_, keys)| keys.iter().any(has_key)).map(|(format, _)| format)
    }

    /// Recognises one of the files in a zip or a folder.
    pub(crate) fn of_file(file: &Entry) -> io::Result<Option<Self>> {
        if file.name() == slack::CHANNELS {
            return Ok(Some(Self::Slack));
        }
        let is_text = ["txt", "json", "jsonl"].iter().any(|extension| file.has_extension(extension));
        Ok(if is_text { Self::of(&TextFile::start(file)?) } else { None })
    }

    pub(crate) fn reader(
        self,
        source: &Source,
        options: &Options,
        out: &mut VecDeque<Record>,
    ) -> Result<Box<dyn Reader>, ExportError> {
        Ok(match self {
            Self::WhatsApp => Box::new(WhatsApp::open(source, options, out)?),
            Self::Telegram => Box::new(Telegram::open(source, options)?),
            Self::Signal => Box::new(Signal::open(source, options)?),
            Self::Element => Box::new(Element::open(source, options)?),
            Self::Slack => Box::new(Slack::open(source, options, out)?),
        })
    }
}
