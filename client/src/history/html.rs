//! Export of the history as one self-contained HTML page without scripts.
//!
//! Text from other people is made printable, escaped, and isolated from the surrounding writing
//! direction. The page's security policy forbids every source except its own style.

use std::io::{self, Write};

use askama::Template;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use posthouse_spec::client::http::Base64;
use posthouse_spec::{Alias, Millis};

use super::calendar::Moment;
use crate::model::file::StoredFile;
use crate::model::message::{Direction, Message, MessageState};
use crate::model::room::{MessageKind, counted};
use crate::text::printable::legible;

/// Beginning of the page. Templates escape all values.
#[derive(Template)]
#[template(path = "history_head.html")]
struct Head {
    owner: String,
    date: String,
    time: String,
}

/// One message, with the heading of its day if the day is a new one.
#[derive(Template)]
#[template(path = "history_message.html")]
struct MessageBlock {
    day: Option<String>,
    class: &'static str,
    who: Option<String>,
    time: String,
    quote: Option<String>,
    text: String,
    files: Vec<FileBlock>,
    reactions: String,
    note: String,
}

/// A file of a message.
struct FileBlock {
    /// Small picture, as a `data:` URL.
    preview: Option<String>,
    label: String,
}

#[derive(Template)]
#[template(source = "<section>\n<h2>{{ title }}</h2>\n", ext = "html")]
struct ConversationHead {
    title: String,
}

/// Writer of an HTML page.
pub(crate) struct HtmlExport<'a> {
    out: &'a mut (dyn Write + Send),
    /// Day of the last message in this conversation.
    day: Option<String>,
    in_conversation: bool,
    messages: u64,
}

impl<'a> HtmlExport<'a> {
    /// Writes the head of the page.
    pub(crate) fn begin(out: &'a mut (dyn Write + Send), owner: &Alias, now: Millis) -> io::Result<Self> {
        let written = Moment::here(now);
        Head { owner: owner.to_string(), date: written.date(), time: written.time() }.write_into(out)?;
        Ok(Self { out, day: None, in_conversation: false, messages: 0 })
    }

    /// Starts a conversation.
    pub(crate) fn conversation(&mut self, title: &str) -> io::Result<()> {
        self.close_conversation()?;
        self.in_conversation = true;
        self.day = None;
        ConversationHead { title: legible(title) }.write_into(self.out)
    }

    /// Writes a message with these files.
    pub(crate) fn message(&mut self, message: &Message, files: &[StoredFile]) -> io::Result<()> {
        let moment = Moment::here(message.time());
        let date = moment.date();
        let is_new_day = self.day.as_ref() != Some(&date);
        let is_event = message.kind == MessageKind::Room;
        let quoted = message.answers.as_ref().and_then(|answered| answered.message.as_ref());
        let reactions: Vec<&str> =
            message.reactions.iter().map(|reaction| reaction.reaction.as_str()).collect();
        let call = message.notice.as_ref().filter(|_| message.is_call()).map(|notice| notice.line(""));
        let block = MessageBlock {
            day: is_new_day.then(|| date.clone()),
            class: match (message.direction, &message.text) {
                (_, None) => "m sys",
                _ if is_event => "m sys",
                (Direction::Out, _) => "m own",
                (Direction::In, _) => "m",
            },
            // The text of a room event already names the person.
            who: (!is_event).then(|| legible(&who(message))),
            time: moment.time(),
            quote: quoted.map(|quoted| legible(quoted.text.as_deref().unwrap_or("(deleted)"))),
            text: legible(match (&message.text, &message.reason) {
                (None, _) if message.deleted.is_some() => "(deleted)",
                (None, _) if message.opened => "(view once: already opened)",
                (Some(text), _) => call.as_ref().unwrap_or(text),
                (None, Some(reason)) => reason,
                (None, None) => "(unsupported kind of message)",
            }),
            files: files.iter().map(FileBlock::of).collect(),
            reactions: legible(&reactions.join(" ")),
            note: legible(&note(message)),
        };
        block.write_into(self.out)?;
        self.day = Some(date);
        self.messages += 1;
        Ok(())
    }

    /// Writes the end of the page. Returns the number of messages.
    pub(crate) fn end(mut self) -> io::Result<u64> {
        self.close_conversation()?;
        let messages = self.messages;
        let total = counted(messages, "message");
        writeln!(self.out, "<footer>{total}, exported by Posthouse</footer>\n</body>\n</html>")?;
        self.out.flush()?;
        Ok(messages)
    }

    fn close_conversation(&mut self) -> io::Result<()> {
        if std::mem::take(&mut self.in_conversation) { writeln!(self.out, "</section>") } else { Ok(()) }
    }
}

impl FileBlock {
    fn of(file: &StoredFile) -> Self {
        // The address states the type, so that nothing else than a picture is shown.
        let url = |preview: &Base64| format!("data:image/jpeg;base64,{}", STANDARD.encode(&preview.0));
        Self { preview: file.preview.as_ref().map(url), label: legible(&file.in_words()) }
    }
}

fn who(message: &Message) -> String {
    match (message.direction, &message.sender) {
        (Direction::Out, _) => "you".to_owned(),
        (_, Some(alias)) => alias.to_string(),
        (_, None) => message.shown_sender().map_or_else(|| "somebody".to_owned(), |shown| shown.to_string()),
    }
}

/// Returns remarks on a message, such as its state.
fn note(message: &Message) -> String {
    let mut notes = Vec::new();
    match message.state {
        MessageState::Queued | MessageState::Sealed => notes.push("not sent yet".to_owned()),
        MessageState::Failed => notes.push("not delivered".to_owned()),
        MessageState::Undecryptable => notes.push("could not be decrypted".to_owned()),
        MessageState::Accepted | MessageState::Received => {}
    }
    if message.text.is_some() {
        notes.extend(message.reason.clone());
    }
    notes.extend(message.passed_on_note());
    if message.forwarded {
        notes.push("forwarded".to_owned());
    }
    if message.edited.is_some() {
        notes.push("edited".to_owned());
    }
    if let Some(origin) = &message.origin {
        notes.push(format!("imported from {}", origin.program));
    } else if message.imported {
        notes.push("imported from a file; nothing proves who wrote it".to_owned());
    }
    notes.join("; ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_that_others_wrote_becomes_markup() {
        let hostile = "<script>alert(1)</script>\"'&\u{202e}\u{1b}[2J\r\n";
        let page = ConversationHead { title: legible(hostile) }.render().expect("rendered");
        let safe = page.strip_prefix("<section>\n<h2>").expect("a heading").strip_suffix("</h2>\n");
        let safe = safe.expect("a heading");
        assert!(!safe.contains(['<', '>', '"', '\'', '\u{202e}', '\u{1b}', '\r']), "{safe}");
        assert!(safe.ends_with('\n'));
    }
}
