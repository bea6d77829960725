//! Reads what a page says about itself: its Open Graph fields, or else its title and description.

use std::collections::HashMap;

use encoding_rs::{Encoding, UTF_8, WINDOWS_1252};
use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};

use crate::text::printable::legible_line;

/// Maximum length of a title or description, characters.
const MAX_CHARACTERS: usize = 200;
/// The fields for each part of a preview, the best first.
const TITLES: [&str; 3] = ["og:title", "twitter:title", TITLE];
const DESCRIPTIONS: [&str; 3] = ["og:description", "twitter:description", "description"];
const PICTURES: [&str; 3] = ["og:image:secure_url", "og:image", "twitter:image"];
/// The name under which the element `title` is kept among the fields.
const TITLE: &str = "<title>";

/// What a page says about itself.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Head {
    pub(super) title: Option<String>,
    pub(super) description: Option<String>,
    /// A URL, which may be relative.
    pub(super) picture: Option<String>,
}

/// Returns whether a part of a page has the end of its head.
pub(super) fn ends_head(part: &[u8]) -> bool {
    const END: &[u8] = b"</head>";
    part.windows(END.len()).any(|window| window.eq_ignore_ascii_case(END))
}

impl Head {
    /// Parses the beginning of a page. `media_type` is that of the response, in lower case.
    pub(super) fn parse(bytes: &[u8], media_type: &str) -> Self {
        let encoding = charset(media_type).or_else(|| {
            // The markup is ASCII in all encodings that a page may name in it.
            let fields = fields(&String::from_utf8_lossy(bytes));
            charset(fields.get("content-type")?).map(Encoding::output_encoding)
        });
        // The bytes may end in the middle of a character.
        let is_utf8 = || Encoding::utf8_valid_up_to(bytes) + 3 >= bytes.len();
        let encoding = encoding.unwrap_or_else(|| if is_utf8() { UTF_8 } else { WINDOWS_1252 });
        let fields = fields(&encoding.decode(bytes).0);
        let best = |names: [&str; 3]| names.into_iter().find_map(|name| fields.get(name));
        let title = best(TITLES).map(|title| one_line(title));
        Self {
            description: best(DESCRIPTIONS)
                .map(|text| one_line(text))
                .filter(|text| Some(text) != title.as_ref()),
            picture: best(PICTURES).cloned(),
            title,
        }
    }
}

fn charset(media_type: &str) -> Option<&'static Encoding> {
    let label = media_type.to_ascii_lowercase().split_once("charset=")?.1.split(';').next()?.replace('"', "");
    Encoding::for_label(label.as_bytes())
}

/// Returns the first value of each `meta` element by its name, and the title.
fn fields(html: &str) -> HashMap<String, String> {
    let mut emitter = DefaultEmitter::default();
    // Otherwise a tag in a script would count.
    emitter.naively_switch_states(true);
    let (mut fields, mut is_in_title) = (HashMap::new(), false);
    for Ok(token) in Tokenizer::new_with_emitter(html, emitter) {
        let field = match &token {
            Token::StartTag(tag) if tag.name.as_slice() == b"meta" => meta(tag),
            Token::String(text) if is_in_title => {
                Some((TITLE.to_owned(), String::from_utf8_lossy(text).into()))
            }
            Token::Error(_) => continue,
            _ => None,
        };
        is_in_title = matches!(&token, Token::StartTag(tag) if tag.name.as_slice() == b"title");
        if let Some((name, value)) = field.filter(|(_, value)| !value.trim().is_empty()) {
            fields.entry(name).or_insert(value);
        }
    }
    fields
}

fn meta(tag: &StartTag<()>) -> Option<(String, String)> {
    let attribute =
        |name: &str| Some(String::from_utf8_lossy(tag.attributes.get(name.as_bytes())?).into_owned());
    if let Some(charset) = attribute("charset") {
        return Some(("content-type".to_owned(), format!("charset={charset}")));
    }
    let name = ["property", "name", "http-equiv"].into_iter().find_map(attribute)?;
    Some((name.to_ascii_lowercase(), attribute("content")?))
}

fn one_line(text: &str) -> String {
    let line = legible_line(&text.split_whitespace().collect::<Vec<_>>().join(" "));
    match line.char_indices().nth(MAX_CHARACTERS) {
        Some((end, _)) => format!("{}…", line[..end].trim_end()),
        None => line,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn title(bytes: &[u8], media_type: &str) -> String {
        Head::parse(bytes, media_type).title.unwrap()
    }

    #[test]
    fn open_graph_comes_before_the_title() {
        let page = br#"<script>"<meta property='og:title' content='no'>"</script><TITLE>Plain</TITLE>
            <meta name=description content=Short><meta content="Tom &amp; Jerry" property="og:title">
            <meta property="og:description" content=" "><meta property="og:image" content="/a.png?x=1&amp;y">"#;
        let expected = ["Tom & Jerry", "Short", "/a.png?x=1&y"].map(|text| Some(text.to_owned()));
        let Head { title, description, picture } = Head::parse(page, "text/html");
        assert_eq!([title, description, picture], expected);
    }

    #[test]
    fn a_title_is_one_short_line_of_text() {
        assert_eq!(title(b"<title>\n a <b>\t&lt;c\n</title><svg><title>icon</title>", ""), "a <b> <c");
        assert_eq!(title(format!("<title>{}</title>", "ä".repeat(9999)).as_bytes(), "").chars().count(), 201);
        assert!(!title("<title>a\u{1b}[2J\u{202e}b</title>".as_bytes(), "").contains(['\u{1b}', '\u{202e}']));
        assert_eq!(Head::parse(b"\x89PNG\r\n\0\0<title></title>", "text/html"), Head::default());
    }

    #[test]
    fn the_encoding_comes_from_the_server_the_page_or_the_bytes() {
        assert_eq!(title(b"<title>\xf0\xee\xe7\xe0</title>", "text/html; charset=\"windows-1251\""), "роза");
        assert_eq!(title(b"<meta charset=Shift_JIS><title>\x89\xd4</title>", "text/html"), "花");
        let equiv = b"<meta http-equiv=Content-Type content='text/html; charset=KOI8-R'><title>\xd2\xcf\xda\xc1</title>";
        assert_eq!(title(equiv, "text/html"), "роза");
        assert_eq!(title(b"<title>Gr\xf6\xdfe</title>", "text/html"), "Größe");
        assert_eq!(title("<title>Größe</title>".as_bytes(), "text/html"), "Größe");
    }
}
