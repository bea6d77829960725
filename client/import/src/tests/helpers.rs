//! Makes exports, and reads them.

use std::io::Write as _;
use std::sync::Arc;

use jiff::tz::TimeZone;
use rawzip::{CompressionMethod, ZipArchiveWriter};

use crate::error::ExportError;
use crate::export::Export;
use crate::options::Options;
use crate::record::{Cause, Message, Record};
use crate::summary::Summary;

pub(super) fn options() -> Options {
    let zone = TimeZone::posix("GMT0BST,M3.5.0/1,M10.5.0").unwrap();
    Options { dates: None, zone, now: "2026-12-01T00:00:00Z".parse().unwrap() }
}

/// All records of an export.
#[derive(Debug, Default)]
pub(super) struct Content {
    pub(super) messages: Vec<Message>,
    pub(super) summary: Summary,
}

impl Content {
    pub(super) fn of(export: &Export, options: &Options) -> Result<Self, ExportError> {
        let mut content = Self::default();
        for record in export.records(options)? {
            if let Ok(Record::Message(message)) = &record {
                content.messages.push(message.clone());
            }
            content.summary.add(record?)?;
        }
        Ok(content)
    }

    pub(super) fn texts(&self) -> Vec<&str> {
        self.messages.iter().map(|message| message.text.as_str()).collect()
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
