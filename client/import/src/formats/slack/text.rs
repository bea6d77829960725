//! Slack's texts. Their marks for styles are also Posthouse's, and stay as they are. Code, quotes, links, mentions and emoji are read.

use std::collections::HashMap;

use serde_json::Value;

use crate::formats::reader::{link, texts_within};
use crate::markup::link_end;
use crate::slack_text::{replace_emoji, unescaped};
use crate::styled::{Quote, Style, StyledText};
use crate::text::json::{Field as _, joined};

const FENCE: &str = "```";
/// Begins a quoted line. Three of them quote the rest of the message.
const QUOTE: &str = "&gt;";

/// Reads the texts of one message.
pub(super) struct TextReader<'a> {
    /// The names of people and channels, by id.
    pub(super) names: &'a HashMap<String, String>,
    pub(super) unknown_emoji: usize,
}

impl TextReader<'_> {
    /// Returns all that a message says. Bots have their words in blocks and attachments, where people have shared messages and
    /// previews of links.
    pub(super) fn message(&mut self, value: &Value) -> StyledText {
        let own = value["text"].text().unwrap_or_default();
        let mut text = self.mrkdwn(own);
        let blocks = value["blocks"].items().filter(|block| own.is_empty() || block["type"] != "rich_text");
        for part in blocks.flat_map(texts_within).filter(|part| *part != own) {
            text.push_lines(self.mrkdwn(part));
        }
        for attachment in value["attachments"].items() {
            if attachment["is_share"] == true || attachment["is_msg_unfurl"] == true {
                let known = attachment["author_id"].text().and_then(|id| self.names.get(id)).cloned();
                let author = known.or(attachment["author_name"].id()).or(attachment["author_subname"].id());
                text.push_quote(Quote { author, text: self.attachment(attachment) });
            } else if attachment["from_url"].is_null() {
                text.push_lines(self.attachment(attachment));
            }
        }
        text
    }

    /// Returns the text of an event, in which a mention is only a name.
    pub(super) fn sentence(&mut self, text: &str) -> String {
        self.prose(text, "")
    }

    fn attachment(&mut self, attachment: &Value) -> StyledText {
        let main = joined(["pretext", "title", "text"].map(|key| &attachment[key]), "\n");
        let main = main.or_else(|| attachment["fallback"].text().map(str::to_owned));
        let fields =
            attachment["fields"].items().filter_map(|field| joined([&field["title"], &field["value"]], ": "));
        let blocks = texts_within(&attachment["blocks"]).into_iter().map(str::to_owned);
        let mut text = StyledText::default();
        for part in main.into_iter().chain(fields).chain(blocks) {
            text.push_lines(self.mrkdwn(&part));
        }
        text
    }

    fn mrkdwn(&mut self, source: &str) -> StyledText {
        let (mut text, mut rest) = (StyledText::default(), source);
        while let Some((before, after)) = rest.split_once(FENCE)
            && let Some((code, after)) = after.split_once(FENCE)
        {
            let mut block = StyledText::default();
            block.push_code_block("", &self.verbatim(code));
            match before
                .trim_end_matches(' ')
                .strip_suffix(QUOTE)
                .filter(|before| before.is_empty() || before.ends_with('\n'))
            {
                Some(before) => {
                    self.add_lines(&mut text, before);
                    text.push_quote(Quote { author: None, text: block });
                }
                None => {
                    self.add_lines(&mut text, before);
                    text.push_lines(block);
                }
            }
            rest = after;
        }
        self.add_lines(&mut text, rest);
        text
    }

    fn add_lines(&mut self, text: &mut StyledText, source: &str) {
        let mut is_rest_quoted = false;
        for line in source.split_inclusive('\n') {
            let all = line.strip_prefix(&QUOTE.repeat(3)).filter(|_| !is_rest_quoted);
            is_rest_quoted |= all.is_some();
            let quoted = all.or(line.strip_prefix(QUOTE).filter(|_| !is_rest_quoted));
            if is_rest_quoted || quoted.is_some() {
                text.push("> ", Style::marked());
            }
            self.add_line(text, quoted.map_or(line, |quoted| quoted.strip_prefix(' ').unwrap_or(quoted)));
        }
    }

    fn add_line(&mut self, text: &mut StyledText, line: &str) {
        let is_letter = |c: char| c.is_ascii_alphanumeric();
        let (mut backticks, mut done) = (line.match_indices('`').map(|(at, _)| at).peekable(), 0);
        while let Some(start) = backticks.next() {
            // As in Slack, backticks within a word are only characters.
            let is_code = |end: &usize| {
                !line[..start].ends_with(is_letter)
                    && !line[end + 1..].starts_with(is_letter)
                    && !line[start + 1..*end].trim().is_empty()
            };
            if let Some(end) = backticks.next_if(is_code) {
                text.push(&self.prose(&line[done..start], "@"), Style::marked());
                text.push(&self.verbatim(&line[start + 1..end]), Style { code: true, ..Style::marked() });
                done = end + 1;
            }
        }
        text.push(&self.prose(&line[done..], "@"), Style::marked());
    }

    /// Returns code as it was typed. Slack turns addresses and names into links even there.
    fn verbatim(&self, code: &str) -> String {
        replace_tags(code, str::to_owned, |target, label, _| match target.split_at_checked(1) {
            Some((sign @ ("@" | "#"), id)) if let Some(name) = self.names.get(id) => format!("{sign}{name}"),
            _ => if label.is_empty() { target } else { label }.to_owned(),
        })
    }

    /// Resolves mentions, links, emoji and escapes. `sign` precedes the name of a person.
    fn prose(&mut self, source: &str, sign: &str) -> String {
        let (names, unknown_emoji) = (self.names, &mut self.unknown_emoji);
        let between = |text: &str| {
            let (text, unknown) = replace_emoji(text);
            *unknown_emoji += unknown;
            text
        };
        replace_tags(source, between, |target, label, after| {
            let name = |id: &str| {
                names.get(id).map_or(if label.is_empty() { id } else { label }, String::as_str).to_owned()
            };
            match target.split_at_checked(1) {
                Some(("@", id)) => sign.to_owned() + &name(id),
                Some(("#", id)) => format!("#{}", name(id)),
                Some(("!", everybody)) if label.is_empty() => format!("@{everybody}"),
                Some(("!", _)) => label.to_owned(),
                _ => {
                    let mut text = match label {
                        "" => target.trim_start_matches("mailto:").to_owned(),
                        _ => link(label, target),
                    };
                    text.extend(link_end(after));
                    text
                }
            }
        })
    }
}

/// Converts each `<target|label>`, and the text between them. `tag` also gets what follows the tag.
fn replace_tags(
    mut rest: &str,
    mut between: impl FnMut(&str) -> String,
    tag: impl Fn(&str, &str, &str) -> String,
) -> String {
    let mut text = String::new();
    while let Some((before, after)) = rest.split_once('<')
        && let Some((inner, after)) = after.split_once('>')
    {
        let (target, label) = inner.split_once('|').unwrap_or((inner, ""));
        text.extend([between(before), tag(target, label, after)]);
        rest = after;
    }
    unescaped(&(text + &between(rest)))
}
