//! Splits a text into blocks. Unlike in Markdown, the beginning of each line decides alone what it belongs to.

use super::block::{Block, BlockKind, Span};
use super::inline;
use super::words::{self, People};

/// Maximum depth of quotes, and of lists.
const MAX_DEPTH: u8 = 5;
/// Minimum number of backticks around a block of code.
const MIN_FENCE: usize = 3;
/// Maximum length of the name of a language, bytes.
const MAX_LANGUAGE: usize = 20;
/// Maximum number of digits of an item. A year at the beginning of a line is none.
const MAX_DIGITS: usize = 3;
/// Maximum indentation of the first item of a list, spaces. More is usual in pasted configuration.
const MAX_FIRST_INDENT: usize = 1;

/// Returns the blocks of a text.
pub(super) fn blocks(text: &str, people: People<'_>) -> Vec<Block> {
    let mut reader = Reader { people, quote: 0, blocks: Vec::new() };
    reader.read(&text.split('\n').collect::<Vec<_>>());
    reader.blocks
}

/// Returns whether a line may be an item of a list.
pub(super) fn is_item(line: &str) -> bool {
    Item::of(line).is_some()
}

struct Reader<'a> {
    people: People<'a>,
    /// Depth of the quote that is being read.
    quote: u8,
    blocks: Vec<Block>,
}

/// A line that is not in a block of code.
#[derive(Clone, Copy)]
struct Line<'a> {
    text: &'a str,
    is_diff: bool,
    /// Whether it subtracts or multiplies in a sum, so that its sign is no bullet.
    is_step: bool,
}

impl Reader<'_> {
    /// Reads blocks of code, and the prose between them.
    fn read(&mut self, lines: &[&str]) {
        // Saves the search for the end of a block that has none.
        let mut longest_below = vec![0; lines.len()];
        for at in (1..lines.len()).rev() {
            longest_below[at - 1] = longest_below[at].max(closing_fence(lines[at]));
        }
        let (mut prose, mut at) = (0, 0);
        while at < lines.len() {
            let fence = opening_fence(lines[at]).filter(|fence| *fence <= longest_below[at]);
            let end =
                fence.and_then(|fence| (at + 1..lines.len()).find(|end| closing_fence(lines[*end]) >= fence));
            if let Some(end) = end {
                self.prose(&lines[prose..at]);
                self.code(lines[at], &lines[at + 1..end], lines[end]);
                (prose, at) = (end + 1, end);
            }
            at += 1;
        }
        self.prose(&lines[prose..]);
    }

    /// Adds a block of code. As in other messengers, the code may share its lines with the backticks.
    fn code(&mut self, opening: &str, between: &[&str], closing: &str) {
        let (first, last) =
            (opening.trim().trim_start_matches('`'), closing.trim_end().trim_end_matches('`'));
        let last = Some(last).filter(|last| !last.trim().is_empty());
        let language =
            Some(first.trim()).filter(|name| is_language(name) && last.is_none() && !between.is_empty());
        let first = Some(first).filter(|first| !first.is_empty() && language.is_none());
        let rest = between.iter().copied().chain(last).map(|line| unindented(line, indent(opening)));
        let code = first.into_iter().chain(rest).collect::<Vec<_>>().join("\n");
        let block = Block::new(BlockKind::Code, self.quote, vec![Span::plain(&code)]);
        self.blocks.push(Block { language: language.map(str::to_owned), ..block });
    }

    /// Reads quotes and lists, and the paragraphs between them.
    fn prose(&mut self, lines: &[&str]) {
        let lines = with_diffs(lines);
        // The indentation of each list that is open.
        let mut lists: Vec<usize> = Vec::new();
        let (mut paragraph, mut at) = (0, 0);
        while let Some(line) = lines.get(at) {
            let quoted: Vec<&str> = lines[at..].iter().map_while(|line| self.quoted(*line)).collect();
            let item = Item::of(line.text).filter(|item| {
                !line.is_diff && !line.is_step && (item.indent <= MAX_FIRST_INDENT || !lists.is_empty())
            });
            if !is_blank(line.text) && item.is_none() {
                lists.clear();
            }
            if quoted.is_empty() && item.is_none() {
                at += 1;
                continue;
            }
            self.paragraph(&lines[paragraph..at]);
            at += match item {
                Some(item) => self.item(&item, &lines[at + 1..], &mut lists),
                None => self.quotation(&quoted),
            };
            paragraph = at;
        }
        self.paragraph(&lines[paragraph..]);
    }

    /// Returns what a line quotes. `>>>` is a prompt, and `>_<` a face.
    fn quoted<'a>(&self, line: Line<'a>) -> Option<&'a str> {
        let rest = line.text.strip_prefix('>').filter(|_| !line.is_diff && self.quote < MAX_DEPTH)?;
        let goes_on = rest.starts_with("> ") || is_blank(rest);
        rest.strip_prefix(' ').or(goes_on.then_some(rest))
    }

    /// Adds the blocks of a quote. Returns the number of its lines.
    fn quotation(&mut self, lines: &[&str]) -> usize {
        self.quote += 1;
        self.read(lines);
        self.quote -= 1;
        lines.len()
    }

    /// Adds an item with the indented lines below it. Returns the number of its lines.
    fn item(&mut self, item: &Item<'_>, below: &[Line<'_>], lists: &mut Vec<usize>) -> usize {
        lists.retain(|indent| indent + 1 < item.indent);
        lists.truncate(usize::from(MAX_DEPTH) - 1);
        lists.push(item.indent);
        let belongs = |line: &&Line<'_>| {
            indent(line.text) > item.indent + 1 && !is_blank(line.text) && !is_item(line.text)
        };
        let width = item.indent + item.marker.chars().count() + 1;
        let more = below.iter().take_while(belongs).map(|line| unindented(line.text, width));
        let lines: Vec<&str> = std::iter::once(item.text).chain(more).collect();
        let mut spans = Vec::new();
        inline::read(&lines.join("\n"), self.people, &mut spans);
        self.blocks.push(Block {
            level: u8::try_from(lists.len()).unwrap_or(MAX_DEPTH),
            marker: Some(item.marker.to_owned()),
            ..Block::new(BlockKind::Item, self.quote, spans)
        });
        lines.len()
    }

    /// Adds a paragraph. Each empty line before and after it is a block of its own.
    fn paragraph(&mut self, lines: &[Line<'_>]) {
        let start = lines.iter().position(|line| !is_blank(line.text)).unwrap_or(lines.len());
        let end = lines.iter().rposition(|line| !is_blank(line.text)).map_or(start, |last| last + 1);
        let mut spans = Vec::new();
        for part in lines[start..end].chunk_by(|one, next| one.is_diff == next.is_diff) {
            Span::plain(if spans.is_empty() { "" } else { "\n" }).append_to(&mut spans);
            let text = part.iter().map(|line| line.text).collect::<Vec<_>>().join("\n");
            if part[0].is_diff {
                words::read(&Span::plain(&text), People::NOBODY, &mut spans);
            } else {
                inline::read(&text, self.people, &mut spans);
            }
        }
        let empty = Block::new(BlockKind::Paragraph, self.quote, Vec::new());
        self.blocks.extend(std::iter::repeat_n(empty.clone(), start));
        self.blocks.extend((start < end).then(|| Block { spans, ..empty.clone() }));
        self.blocks.extend(std::iter::repeat_n(empty, lines.len() - end));
    }
}

/// The first line of an item of a list.
struct Item<'a> {
    indent: usize,
    marker: &'a str,
    text: &'a str,
}

impl<'a> Item<'a> {
    fn of(line: &'a str) -> Option<Self> {
        let (marker, text) = line.trim_start_matches([' ', '\t']).split_once(' ')?;
        let marker = match marker.strip_suffix(['.', ')']) {
            Some(number) if (1..=MAX_DIGITS).contains(&number.len()) && is_number(number) => marker,
            _ if matches!(marker, "-" | "*" | "•" | "◦") => "•",
            _ => return None,
        };
        // Neither a rule nor a line of a crontab is an item.
        let is_other = text.starts_with("* ") || text.chars().all(|c| c.is_whitespace() || "-*".contains(c));
        (!is_other).then(|| Self { indent: indent(line), marker, text })
    }
}

/// Marks the lines of pasted diffs, in which `-` and `>` are no markup, and the steps of sums.
fn with_diffs<'a>(lines: &[&'a str]) -> Vec<Line<'a>> {
    let is_added = |line: &&str| {
        line.strip_prefix('+').is_some_and(|rest| !rest.starts_with(|c: char| c.is_ascii_digit()))
    };
    let (mut marked, mut is_diff) = (Vec::with_capacity(lines.len()), false);
    for group in lines.chunk_by(|one, next| one.is_empty() == next.is_empty()) {
        let goes_on = is_diff && (group[0].is_empty() || group[0].starts_with([' ', '\t', '+', '-']));
        is_diff = goes_on
            || group.iter().any(|line| is_hunk(line))
            || (group.iter().any(is_added) && group.iter().any(|line| line.starts_with('-')));
        let has_result =
            group.iter().any(|line| line.trim_start().strip_prefix('=').is_some_and(begins_with_amount));
        for (at, text) in group.iter().enumerate() {
            let follows_amount = at > 0
                && (is_amount(group[at - 1]) || marked.last().is_some_and(|line: &Line<'_>| line.is_step));
            let operand = text.trim_start().strip_prefix(['-', '*']).and_then(|rest| rest.strip_prefix(' '));
            let is_step =
                operand.is_some_and(|operand| (has_result || follows_amount) && begins_with_amount(operand));
            marked.push(Line { text, is_diff, is_step });
        }
    }
    marked
}

fn begins_with_amount(text: &str) -> bool {
    text.trim_start_matches([' ', '$', '€', '£', '¥']).starts_with(|c: char| c.is_ascii_digit())
}

/// Returns whether a line has only a number, perhaps with its currency.
fn is_amount(line: &str) -> bool {
    begins_with_amount(line)
        && line.chars().all(|c| c.is_ascii_digit() || c.is_whitespace() || ".,'$€£¥".contains(c))
}

/// Returns whether a line begins a part of a diff: `@@ -1 +1 @@`, or `2,3c2`.
fn is_hunk(line: &str) -> bool {
    let is_range = |range: &str| range.split(',').all(is_number);
    line.starts_with("@@ -")
        || line
            .trim_end()
            .split_once(['a', 'c', 'd'])
            .is_some_and(|(old, new)| is_range(old) && is_range(new))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_language(name: &str) -> bool {
    (1..=MAX_LANGUAGE).contains(&name.len())
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+#-".contains(&byte))
}

/// Returns the number of backticks with which a line begins a block of code.
fn opening_fence(line: &str) -> Option<usize> {
    let line = line.trim_start();
    let rest = line.trim_start_matches('`');
    Some(line.len() - rest.len()).filter(|fence| *fence >= MIN_FENCE && !rest.contains("```"))
}

/// Returns the number of backticks at the end of a line.
fn closing_fence(line: &str) -> usize {
    line.trim_end().bytes().rev().take_while(|byte| *byte == b'`').count()
}

/// Returns the indentation of a line, spaces. A tab counts as four.
fn indent(line: &str) -> usize {
    let width = |byte| match byte {
        b' ' => Some(1),
        b'\t' => Some(4),
        _ => None,
    };
    line.bytes().map_while(width).sum()
}

fn unindented(line: &str, most: usize) -> &str {
    &line[line.bytes().take(most).take_while(|byte| *byte == b' ').count()..]
}

fn is_blank(line: &str) -> bool {
    line.trim().is_empty()
}
