//! A first reading of the whole file, for what a single line cannot tell.

use std::collections::VecDeque;

use super::authors::Authors;
use super::dates::{DateSurvey, Dates};
use super::head::Head;
use crate::error::ExportError;
use crate::files::Entry;
use crate::options::Options;
use crate::record::Record;
use crate::text::lines::{LineEnd, TextFile};

/// How the lines of one file are read.
pub(super) struct Survey {
    pub(super) dates: Dates,
    pub(super) authors: Authors,
    /// Whether CR LF ends each message, and LF the lines within it, as on an iPhone.
    has_message_ends: bool,
}

impl Survey {
    pub(super) fn of(
        file: &Entry,
        options: &Options,
        out: &mut VecDeque<Record>,
    ) -> Result<Self, ExportError> {
        let (mut dates, mut authors, ends) = read(file, options, true)?;
        if !ends.is_supported && ends.has_skipped {
            (dates, authors, _) = read(file, options, false)?;
        }
        Ok(Self { dates: dates.decide(options, out)?, authors, has_message_ends: ends.is_supported })
    }

    /// Checks whether the next line is known to continue a message.
    pub(super) fn is_inner_line(&self, lines: &TextFile) -> bool {
        self.has_message_ends && lines.last_end == Some(LineEnd::Single)
    }
}

/// What a reading has found out about the ends of messages.
struct MessageEnds {
    /// Whether the file is an iPhone's, and ends with CR LF. An editor or a joined export may have changed some line ends.
    is_supported: bool,
    /// Whether a head was left out as a pasted line.
    has_skipped: bool,
}

/// Reads all heads. With `trusts_ends`, the heads that follow LF in a file of an iPhone with CR LF are left out.
fn read(
    file: &Entry,
    options: &Options,
    trusts_ends: bool,
) -> Result<(DateSurvey, Authors, MessageEnds), ExportError> {
    let (mut lines, mut dates, mut authors) =
        (TextFile::open(file)?, DateSurvey::new(options), Authors::default());
    // Whether the first line ends as an iPhone ends a message.
    let (mut is_of_iphone, mut has_skipped) = (None, false);
    loop {
        let is_inner = trusts_ends && is_of_iphone == Some(true) && lines.last_end == Some(LineEnd::Single);
        let Some(line) = lines.next_line()? else { break };
        let text = String::from_utf8_lossy(&line.bytes);
        let Some(head) = Head::parse(&text) else { continue };
        has_skipped |= is_inner;
        if !is_inner && dates.add(&head, &line) {
            is_of_iphone.get_or_insert(head.form.is_of_ios && lines.last_end == Some(LineEnd::CrLf));
            authors.add(head.rest, text.starts_with(['\u{200e}', '\u{200f}']));
        }
    }
    let is_supported = is_of_iphone == Some(true) && lines.last_end == Some(LineEnd::CrLf);
    Ok((dates, authors, MessageEnds { is_supported, has_skipped }))
}
