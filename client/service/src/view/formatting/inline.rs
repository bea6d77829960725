//! Styles, code and links with a label, within one block.
//!
//! pulldown-cmark pairs the delimiters. It reads a skeleton of the text, in which code and all that must stay as typed is
//! blanked out, byte for byte. Only the positions of its events are used, so that no character can be changed or lost.

use std::collections::HashMap;
use std::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag};

use super::block::Span;
use super::delimiters::{Role, is_unspaced, roles};
use super::link::Link;
use super::words::{self, People};

/// Maximum number of styles within each other. Deeper ones stay as typed.
const MAX_NESTING: usize = 8;
/// The beginning of a skeleton. It makes it a paragraph, whatever follows.
const LEAD: &str = "x ";

/// What a byte of the text is: a set of these.
type Flags = u8;
const BOLD: Flags = 1;
const ITALIC: Flags = 1 << 1;
const STRUCK: Flags = 1 << 2;
const CODE: Flags = 1 << 3;
const SPOILER: Flags = 1 << 4;
/// The byte is not shown.
const MARKUP: Flags = 1 << 5;

/// Appends the spans of a text.
pub(super) fn read(text: &str, people: People<'_>, spans: &mut Vec<Span>) {
    if !text.contains(['*', '_', '~', '|', '`', '[']) {
        return words::read(&Span::plain(text), people, spans);
    }
    let mut marked = Marked { text, roles: roles(text), flags: vec![0; text.len()], links: Vec::new() };
    marked.find_code();
    marked.find_markdown();
    marked.find_spoilers();
    let mut at = 0;
    for (range, link) in &marked.links {
        marked.append(at..range.start, people, spans);
        link.append(marked.label(range.clone()), spans);
        at = range.end;
    }
    marked.append(at..text.len(), people, spans);
}

/// A text with what was found in it.
struct Marked<'a> {
    text: &'a str,
    roles: Vec<Role>,
    flags: Vec<Flags>,
    /// The links that have a label, in order.
    links: Vec<(Range<usize>, Link)>,
}

impl Marked<'_> {
    fn find_markdown(&mut self) {
        let (skeleton, mut depth) = (self.skeleton(), 0);
        for (event, range) in Parser::new_ext(&skeleton, Options::ENABLE_STRIKETHROUGH).into_offset_iter() {
            let range = range.start.saturating_sub(LEAD.len())..range.end.saturating_sub(LEAD.len());
            match event {
                Event::Start(tag) => {
                    if depth <= MAX_NESTING {
                        self.take(&tag, range);
                    }
                    depth += 1;
                }
                Event::End(_) => depth -= 1,
                _ => {}
            }
        }
    }

    fn skeleton(&self) -> String {
        let mut skeleton = String::from(LEAD);
        for (at, c) in self.text.char_indices() {
            let Role { opens, closes } = self.roles[at];
            let stand_in = match c {
                _ if self.flags[at] & CODE != 0 => '.',
                '*' | '_' | '~' if opens || closes => c,
                '[' if self.text[..at].ends_with(['!', '\\']) => '.',
                '[' | ']' | '(' | ')' => c,
                _ if c.is_whitespace() => ' ',
                _ if c.is_alphanumeric() && !is_unspaced(c) => 'x',
                _ => '.',
            };
            skeleton.extend(std::iter::repeat_n(stand_in, c.len_utf8()));
        }
        skeleton
    }

    fn take(&mut self, tag: &Tag<'_>, range: Range<usize>) {
        let Some(typed) = self.text.get(range.clone()) else { return };
        let is_within = |delimiter: &str| typed.starts_with(delimiter) && typed.ends_with(delimiter);
        let (style, width) = match tag {
            Tag::Emphasis if is_within("_") || is_within("***") => (ITALIC, 1),
            Tag::Emphasis => (BOLD, 1),
            Tag::Strong => (BOLD, 2),
            Tag::Strikethrough => (STRUCK, if is_within("~~") { 2 } else { 1 }),
            Tag::Link { .. } => return self.link(range),
            _ => return,
        };
        // Single delimiters on different lines of a log have nothing to do with each other.
        let is_apart = if width == 1 { typed.contains('\n') } else { typed.contains("\n\n") };
        if !is_apart
            && self.has_words(range.clone())
            && self.roles[range.start].opens
            && self.roles[range.end - 1].closes
        {
            self.mark(range, style, width);
        }
    }

    /// Checks whether a range has more than signs. `*:*` and `||' '||` are no styles.
    fn has_words(&self, range: Range<usize>) -> bool {
        self.text[range.clone()].contains(|c: char| c.is_alphanumeric() || !c.is_ascii())
            || self.flags[range].iter().any(|flags| flags & CODE != 0)
    }

    /// Finds code. It ends at the next run of as many backticks as it began with.
    fn find_code(&mut self) {
        let (mut runs, mut at) = (Vec::new(), 0);
        for run in self.text.as_bytes().chunk_by(|one, next| (*one == b'`') == (*next == b'`')) {
            runs.extend((run[0] == b'`').then_some(at..at + run.len()));
            at += run.len();
        }
        let mut next_of_length = HashMap::new();
        let ends: Vec<_> = runs.iter().rev().map(|run| next_of_length.insert(run.len(), run.end)).collect();
        let mut done = 0;
        for (run, end) in runs.iter().zip(ends.into_iter().rev()) {
            if let Some(end) = end
                && run.start >= done
                && self.roles[run.start].opens
                && self.roles[end - 1].closes
                && self.code(run.start..end, run.len())
            {
                done = end;
            }
        }
    }

    /// Marks a range as code. Returns false if it is none.
    fn code(&mut self, range: Range<usize>, fence: usize) -> bool {
        let code = &self.text[range.start + fence..range.end - fence];
        // Compilers quote `like this', so the second backtick begins another quotation.
        let is_quotation = code.ends_with(' ') && !code.starts_with(' ') && code.contains('\'');
        let is_code = !code.trim().is_empty() && !is_quotation && (fence >= 3 || !code.contains('\n'));
        if is_code {
            let padding = usize::from(code.starts_with(' ') && code.ends_with(' '));
            self.mark(range, CODE, fence + padding);
        }
        is_code
    }

    fn link(&mut self, range: Range<usize>) {
        let typed = self.text[range.clone()].strip_prefix('[').and_then(|typed| typed.strip_suffix(')'));
        let Some((label, target)) = typed.and_then(|typed| typed.rsplit_once("](")) else { return };
        let is_inside = self.links.last().is_some_and(|(last, _)| last.end > range.start);
        if let Some(link) = Link::to(target).filter(|_| !label.trim().is_empty() && !is_inside) {
            self.add(range.start..range.start + 1, MARKUP);
            self.add(range.start + 1 + label.len()..range.end, MARKUP);
            self.links.push((range, link));
        }
    }

    /// Finds spoilers, which Markdown does not have. Each ends at the first place at which it can.
    fn find_spoilers(&mut self) {
        let mut start = None;
        for (at, _) in self.text.match_indices("||") {
            match start {
                _ if self.flags[at] & (CODE | MARKUP) != 0 => {}
                Some(from) if self.roles[at].closes => {
                    // In SQL, the bars join a quoted string to its neighbours.
                    let hidden = &self.text[from + 2..at];
                    let string = hidden.strip_prefix('\'').and_then(|rest| rest.strip_suffix('\''));
                    let is_sql =
                        string.is_some_and(|string| string.starts_with([' ', ',']) || string.ends_with(' '));
                    if self.has_words(from..at) && !is_sql {
                        self.mark(from..at + 2, SPOILER, 2);
                    }
                    start = None;
                }
                None if self.roles[at].opens => start = Some(at),
                _ => {}
            }
        }
    }

    /// Styles a range that has a delimiter of this width at each end.
    fn mark(&mut self, range: Range<usize>, style: Flags, width: usize) {
        self.add(range.start..range.start + width, MARKUP);
        self.add(range.end - width..range.end, MARKUP);
        self.add(range, style);
    }

    fn add(&mut self, range: Range<usize>, added: Flags) {
        self.flags[range].iter_mut().for_each(|flags| *flags |= added);
    }

    /// Returns the pieces of a range that are shown.
    fn pieces(&self, range: Range<usize>) -> impl Iterator<Item = (&str, Flags)> {
        let mut at = range.start;
        self.flags[range].chunk_by(Flags::eq).filter_map(move |run| {
            at += run.len();
            (run[0] & MARKUP == 0).then(|| (&self.text[at - run.len()..at], run[0]))
        })
    }

    fn append(&self, range: Range<usize>, people: People<'_>, spans: &mut Vec<Span>) {
        for (text, flags) in self.pieces(range) {
            match styled(text, flags) {
                span if span.code => span.append_to(spans),
                span => words::read(&span, people, spans),
            }
        }
    }

    /// Returns the label of a link as one span, so that the target is not repeated.
    fn label(&self, range: Range<usize>) -> Span {
        let (mut label, mut all, mut any) = (String::new(), Flags::MAX, 0);
        for (text, flags) in self.pieces(range) {
            label.push_str(text);
            (all, any) = (all & flags, any | flags);
        }
        styled(&label, all | (any & SPOILER))
    }
}

fn styled(text: &str, flags: Flags) -> Span {
    let [bold, italic, struck, code, spoiler] =
        [BOLD, ITALIC, STRUCK, CODE, SPOILER].map(|it| flags & it != 0);
    Span { bold, italic, struck, code, spoiler, ..Span::plain(text) }
}
