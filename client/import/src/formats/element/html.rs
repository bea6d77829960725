//! The HTML of formatted Matrix messages.

use html5gum::{StartTag, Token, Tokenizer};

use crate::formats::reader::link_target;
use crate::markup::link_end;
use crate::styled::{Quote, Style, StyledText};

/// Maximum number of elements within each other, as in the Matrix specification. Deeper ones keep only their text.
const MAX_DEPTH: usize = 100;
/// Maximum number of quotes within each other.
const MAX_QUOTES: usize = 4;
/// The elements that have lines of their own.
const BLOCKS: [&str; 17] = [
    "p", "div", "h1", "h2", "h3", "h4", "h5", "h6", "ul", "ol", "li", "table", "tr", "caption", "details",
    "summary", "hr",
];

/// Returns a text with its styles, and whether it has lost one.
pub(super) fn styled(html: &str) -> (StyledText, bool) {
    let mut reader = HtmlReader::default();
    for Ok(token) in Tokenizer::new(html) {
        match token {
            Token::StartTag(tag) => reader.start(&tag),
            Token::EndTag(tag) => {
                let depth = reader.open.iter().rposition(|open| open.name.as_bytes() == tag.name.as_slice());
                reader.end_from(depth.unwrap_or(MAX_DEPTH));
            }
            Token::String(text) => reader.add(&String::from_utf8_lossy(&text)),
            _ => {}
        }
    }
    reader.end_from(0);
    (reader.text, reader.has_lost_style)
}

/// An element that has not ended yet.
struct Open {
    name: String,
    style: Style,
    role: Role,
}

enum Role {
    Other,
    /// With its address, and the position at which its label begins in [`HtmlReader::words`].
    Link(String, usize),
    /// With the number of its next item, if it has numbers.
    List(Option<u64>),
    /// With the text before it.
    Quote(StyledText),
    /// With its language, and the position at which its code begins in [`HtmlReader::words`].
    CodeBlock(String, usize),
}

#[derive(Default)]
struct HtmlReader {
    text: StyledText,
    /// All text so far, without styles.
    words: String,
    open: Vec<Open>,
    /// The line breaks or the space that the next word is to get.
    gap: &'static str,
    /// Whether the current line has a word. The marker of a list item does not count.
    is_line_open: bool,
    /// Whether the last words were a link that shows its own address.
    follows_address: bool,
    has_lost_style: bool,
}

impl HtmlReader {
    fn style(&self) -> Style {
        self.open.last().map(|open| open.style).unwrap_or_default()
    }

    fn is_within(&self, name: &str) -> bool {
        self.open.iter().any(|open| open.name == name)
    }

    fn start(&mut self, tag: &StartTag<()>) {
        let name = String::from_utf8_lossy(&tag.name).into_owned();
        let attribute =
            |name: &str| Some(String::from_utf8_lossy(tag.attributes.get(name.as_bytes())?).into_owned());
        let (mut style, mut role) = (self.style(), Role::Other);
        self.separate(&name);
        match name.as_str() {
            "br" => return self.line_break(),
            "hr" => return,
            "img" => {
                return self
                    .add(&attribute("alt").or(attribute("title")).unwrap_or_else(|| "[picture]".to_owned()));
            }
            _ if self.open.len() >= MAX_DEPTH => return,
            "b" | "strong" | "th" | "h1" | "h2" | "h3" | "h4" | "h5" | "h6" => style.bold = true,
            "i" | "em" => style.italic = true,
            "s" | "del" | "strike" => style.struck = true,
            "u" | "sub" | "sup" => self.has_lost_style = true,
            "code" | "tt" => match self.open.last_mut() {
                Some(Open { role: Role::CodeBlock(language, _), .. }) => {
                    *language =
                        attribute("class").unwrap_or_default().trim_start_matches("language-").to_owned();
                }
                _ => style.code = true,
            },
            "pre" if !self.is_within("pre") => role = Role::CodeBlock(String::new(), self.words.len()),
            "blockquote" if self.open.iter().filter(|open| open.name == name).count() < MAX_QUOTES => {
                role = Role::Quote(std::mem::take(&mut self.text));
                (self.gap, self.is_line_open) = ("", false);
            }
            "ul" => role = Role::List(None),
            "ol" => {
                role = Role::List(Some(attribute("start").and_then(|start| start.parse().ok()).unwrap_or(1)))
            }
            "li" => self.begin_item(),
            // A mention links to its person.
            "a" if let Some(address) =
                attribute("href").filter(|address| !address.starts_with("https://matrix.to/#/@")) =>
            {
                role = Role::Link(address, self.words.len());
            }
            _ => {}
        }
        style.spoiler |= attribute("data-mx-spoiler").is_some();
        self.has_lost_style |=
            ["color", "data-mx-color", "data-mx-bg-color"].into_iter().any(|name| attribute(name).is_some());
        self.open.push(Open { name, style, role });
    }

    /// Ends the elements from a depth on.
    fn end_from(&mut self, depth: usize) {
        while self.open.len() > depth
            && let Some(Open { name, style, role }) = self.open.pop()
        {
            match role {
                Role::Link(address, start) if !self.is_within("pre") && !self.is_within("mx-reply") => {
                    let target = link_target(self.words[start..].trim(), &address);
                    self.text.push(&target, Style { code: false, ..style });
                    self.follows_address = target.is_empty() && !self.words.ends_with(char::is_whitespace);
                }
                Role::Quote(before) => {
                    let quoted = std::mem::replace(&mut self.text, before);
                    self.text.push_quote(Quote { author: None, text: quoted });
                    (self.gap, self.is_line_open) = ("", false);
                    continue;
                }
                // A code block cannot be hidden or struck.
                Role::CodeBlock(_, start) if style.spoiler || style.struck => {
                    self.text.end_line();
                    self.text.push(self.words[start..].trim_matches('\n'), Style { code: true, ..style });
                    (self.gap, self.is_line_open) = ("\n", true);
                    continue;
                }
                Role::CodeBlock(language, start) => {
                    self.text.push_code_block(&language, &self.words[start..]);
                    (self.gap, self.is_line_open) = ("", false);
                    continue;
                }
                _ => {}
            }
            self.separate(&name);
        }
    }

    /// Notes the gap that the beginning or the end of an element causes.
    fn separate(&mut self, name: &str) {
        let gap = match name {
            _ if !self.is_line_open => return,
            "p" if !self.is_within("li") => "\n\n",
            "td" | "th" if self.gap.trim_matches(' ').is_empty() => " | ",
            _ if BLOCKS.contains(&name) => "\n",
            _ => return,
        };
        if self.gap != "\n\n" {
            self.gap = gap;
        }
    }

    fn line_break(&mut self) {
        if self.is_within("pre") {
            self.words.push('\n');
        } else if !self.is_within("mx-reply") {
            self.text.push("\n", Style::default());
            (self.gap, self.is_line_open) = ("", false);
        }
    }

    fn begin_item(&mut self) {
        let mut lists = self.open.iter_mut().rev().filter_map(|open| match &mut open.role {
            Role::List(next) => Some(next),
            _ => None,
        });
        let marker = match lists.next() {
            Some(Some(next)) => format!("{}. ", std::mem::replace(next, next.saturating_add(1))),
            _ => "- ".to_owned(),
        };
        let marker = "  ".repeat(lists.count()) + &marker;
        if !self.is_within("mx-reply") {
            self.text.push(std::mem::take(&mut self.gap), Style::default());
            self.text.push(&marker, Style::default());
            self.is_line_open = false;
        }
    }

    fn add(&mut self, text: &str) {
        // The copy of the message that this one answers.
        if self.is_within("mx-reply") {
            return;
        }
        self.words.push_str(text);
        if self.is_within("pre") {
            return;
        }
        let style = self.style();
        let touches_address =
            std::mem::take(&mut self.follows_address) && self.is_line_open && self.gap.is_empty();
        if let Some(end) = link_end(text).filter(|_| touches_address && !style.code) {
            self.text.push(&end.to_string(), style);
        }
        // Line breaks in the source are only layout, but Element shows the spaces that were typed.
        for (number, line) in text.split('\n').enumerate() {
            if number > 0 && self.is_line_open && self.gap.is_empty() {
                self.gap = " ";
            }
            let is_layout = line.trim().is_empty() && (!self.is_line_open || !self.gap.is_empty());
            if !is_layout {
                self.text.push(std::mem::take(&mut self.gap), Style::default());
                self.text.push(line, style);
                self.is_line_open = true;
            }
        }
    }
}
