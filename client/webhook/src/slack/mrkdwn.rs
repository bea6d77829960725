//! Slack's markup, which it calls mrkdwn. Its styles are also Posthouse's, so they stay as they are. Links and mentions in angle
//! brackets, entities and the names of emoji are converted. Each step takes linear time.

use std::collections::BTreeSet;
use std::net::Ipv6Addr;

use posthouse_client::address;
use posthouse_import::slack_text::{unescaped, with_emoji};
use url::Url;

use super::literal::protected;

const FENCE: &str = "```";
/// The mention of everybody in a group.
const ALL: &str = "@all";
/// Maximum number of nested styles, and so of the marks that are searched for the end of a word.
const MAX_NESTING: usize = 8;

/// Converts the texts of one message, and collects the mentions that the tool has asked for.
#[derive(Default)]
pub(super) struct Converter {
    mentions: BTreeSet<String>,
}

impl Converter {
    /// Converts a text with markup.
    pub(super) fn mrkdwn(&mut self, text: &str) -> String {
        self.convert(text, &['<', '`'], with_styles)
    }

    /// Converts a text that has links and mentions, but neither styles nor code.
    pub(super) fn unstyled(&mut self, text: &str) -> String {
        self.convert(text, &['<'], plain)
    }

    /// Converts the markup that begins with one of `starts`, and applies `between` to the rest.
    fn convert(&mut self, mut rest: &str, starts: &[char], between: fn(&str) -> String) -> String {
        let mut text = String::new();
        // The length of what has been searched at the beginning of `rest`.
        let mut searched = 0;
        while let Some(at) = rest[searched..].find(starts).map(|at| searched + at) {
            let Some((converted, after)) = self.markup(&rest[at..]) else {
                searched = at + rest[at..].bytes().take_while(|byte| *byte == b'`').count().max(1);
                continue;
            };
            text += &between(&rest[..at]);
            append(&mut text, &converted, after);
            (rest, searched) = (after, 0);
        }
        text + &between(rest)
    }

    /// Returns the mention of everybody.
    pub(super) fn everybody(&mut self) -> String {
        self.mentions.insert(ALL.to_owned());
        ALL.to_owned()
    }

    /// Returns the mention of a person who is given by address. One of Slack's ids stands for nobody here.
    pub(super) fn person(&mut self, id: &str, label: &str) -> String {
        let Ok(alias) = address(id) else {
            return plain(&format!("@{}", if label.is_empty() { id } else { label.trim_start_matches('@') }));
        };
        let mention = format!("@{alias}");
        self.mentions.insert(mention.clone());
        mention
    }

    /// Returns all mentions, as a text.
    pub(super) fn mentions(self) -> String {
        self.mentions.into_iter().collect::<Vec<_>>().join("\n")
    }

    /// Converts the code or the tag with which a text begins. Returns it with the rest of the text.
    fn markup<'a>(&mut self, text: &'a str) -> Option<(String, &'a str)> {
        if let Some(rest) = text.strip_prefix(FENCE) {
            let (code, after) = rest.split_once(FENCE)?;
            return Some((code_block(&verbatim(code)), after));
        }
        if let Some(rest) = text.strip_prefix('`') {
            let (code, after) = rest.split_at(rest.find(['`', '\n']).filter(|end| *end > 0)?);
            let after = after.strip_prefix('`')?;
            return Some((format!("`{}`", verbatim(code)), after));
        }
        let (target, label, after) = tag(text)?;
        let converted = match target.split_at_checked(1)? {
            ("!", "channel" | "here" | "everyone") => self.everybody(),
            // A date or a group of users, with what to show instead.
            ("!", _) if !label.is_empty() => plain(label),
            ("@", id) => self.person(id, label),
            ("#", id) => plain(&format!("#{}", if label.is_empty() { id } else { label })),
            _ => link(label, &unescaped(target))?,
        };
        Some((converted, after))
    }
}

/// Converts a text without markup. What looks like a style stays as it is written.
pub(super) fn plain(text: &str) -> String {
    protected(text, word, |word| decoded(word).0)
}

/// Returns a link whose label has no markup.
pub(super) fn plain_link(label: &str, address: &str) -> Option<String> {
    link(&protected(label, str::to_owned, str::to_owned), address)
}

/// Converts a text whose only markup is styles.
fn with_styles(text: &str) -> String {
    text.split_inclusive(char::is_whitespace).map(word).collect()
}

fn word(word: &str) -> String {
    match decoded(word) {
        (address, true) => address,
        (word, false) => without_mentions(&word),
    }
}

/// Replaces the entities in a word, and the names of emoji unless it is an address. Also returns whether it is one.
fn decoded(word: &str) -> (String, bool) {
    let is_address = word.contains("://") || word.trim().parse::<Ipv6Addr>().is_ok();
    (if is_address { unescaped(word) } else { unescaped(&with_emoji(word)) }, is_address)
}

/// Returns a link, if the address is one that a client opens.
pub(super) fn link(label: &str, address: &str) -> Option<String> {
    let url = Url::parse(address).ok().filter(|url| matches!(url.scheme(), "http" | "https" | "mailto"))?;
    // These would end the link early.
    let escapes = [("(", "%28"), (")", "%29"), (" ", "%20"), ("`", "%60")];
    let target =
        escapes.iter().fold(String::from(url), |target, (mark, escape)| target.replace(mark, escape));
    let label = unescaped(&with_emoji(label)).split_whitespace().collect::<Vec<_>>().join(" ");
    if label.is_empty() || label == address {
        return Some(target);
    }
    let depth = label.chars().try_fold(0_usize, |depth, c| match c {
        '[' => Some(depth + 1),
        ']' => depth.checked_sub(1),
        _ => Some(depth),
    });
    let label =
        if depth == Some(0) { label.replace("](", "] (") } else { label.replace('[', "(").replace(']', ")") };
    Some(format!("[{label}]({target})"))
}

/// Returns a block of code, with a fence that no line of it closes.
pub(super) fn code_block(code: &str) -> String {
    let longest = code.split(|c| c != '`').map(str::len).max().unwrap_or_default();
    let fence = "`".repeat(FENCE.len().max(longest + 1));
    format!("{fence}\n{}\n{fence}", code.trim_matches(['\r', '\n']))
}

/// Puts a style's marks around each line, because a style with single marks ends with its line.
pub(super) fn styled(text: &str, mark: char) -> String {
    let line = |line: &str| {
        let words = line.trim();
        if words.is_empty() || words.starts_with(mark) && words.ends_with(mark) {
            return line.to_owned();
        }
        line.replacen(words, &format!("{mark}{words}{mark}"), 1)
    };
    text.split('\n').map(line).collect::<Vec<_>>().join("\n")
}

/// Appends converted markup, set apart from its neighbours where it would not be recognised otherwise.
pub(super) fn append(text: &mut String, markup: &str, after: &str) {
    let (before, behind) = if markup.starts_with(FENCE) {
        let is_line_start = text.is_empty() || text.ends_with('\n');
        let is_line_end = after.is_empty() || after.starts_with(['\r', '\n']);
        (if is_line_start { "" } else { "\n" }, if is_line_end { "" } else { "\n" })
    } else if markup.starts_with('[') {
        (if text.ends_with(['!', '\\']) { " " } else { "" }, "")
    } else if markup.starts_with('`') {
        // Code needs the edges of a word, which an invisible joiner provides.
        let joiner = |is_joined| if is_joined { "\u{2060}" } else { "" };
        let before = joiner(text.strip_suffix('=').unwrap_or(text).ends_with(char::is_alphanumeric));
        (if text.ends_with('`') { " " } else { before }, joiner(after.starts_with(char::is_alphanumeric)))
    } else {
        let last = text.chars().rev().take(MAX_NESTING + 1).find(|c| *c != '_');
        let is_joined_before = last.is_some_and(|c| c.is_alphanumeric() || "@.-/".contains(c));
        let is_joined_behind = after
            .trim_start_matches(['.', '-', '_'])
            .starts_with(|c: char| c.is_alphanumeric() || "@<".contains(c));
        (if is_joined_before { " " } else { "" }, if is_joined_behind { " " } else { "" })
    };
    text.extend([before, markup, behind]);
}

/// Splits a text that begins with `<target|label>` into these two and the rest.
fn tag(text: &str) -> Option<(&str, &str, &str)> {
    let rest = text.strip_prefix('<')?;
    let (inner, after) = rest.split_at(rest.find(['<', '>'])?);
    let (target, label) = inner.split_once('|').unwrap_or((inner, ""));
    (!target.contains('\n')).then_some((target, label, after.strip_prefix('>')?))
}

/// Returns the content of code, which has neither mentions nor emoji. A link in it becomes its address.
fn verbatim(mut rest: &str) -> String {
    let mut code = String::new();
    while let Some(at) = rest.find('<') {
        code += &rest[..at];
        let is_link = |target: &str| target.starts_with("http://") || target.starts_with("https://");
        let (shown, after) = match tag(&rest[at..]) {
            Some((target, _, after)) if is_link(target) => (target, after),
            _ => ("<", &rest[at + 1..]),
        };
        code += shown;
        rest = after;
    }
    unescaped(&(code + rest))
}

/// Marks as code what a client would show as a mention, such as `@types/node`. It can still be copied as it was.
fn without_mentions(word: &str) -> String {
    let (mut marked, mut done) = (String::new(), 0);
    let is_part = |c: char| c.is_alphanumeric() || "@._-/".contains(c);
    for (at, _) in word.match_indices('@') {
        if at < done
            || word[..at]
                .trim_end_matches('_')
                .ends_with(|c: char| c.is_ascii_alphanumeric() || "@.-".contains(c))
        {
            continue;
        }
        let run = word[at..].split(|c| !is_part(c)).next().unwrap_or_default();
        let name = run.trim_end_matches(['.', '-', '_']);
        if name.len() > 1 {
            marked.extend([&word[done..at], "`", name, "`"]);
            done = at + name.len();
        }
    }
    marked + &word[done..]
}
