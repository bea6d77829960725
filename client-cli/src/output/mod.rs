//! Everything that the program prints, except for `rpc`: lines to standard output, errors and warnings to standard error.

pub(crate) mod layout;
pub(crate) mod picture;
pub(crate) mod question;
pub(crate) mod style;
pub(crate) mod text;

use std::io;
use std::io::{IsTerminal as _, Write as _};

use posthouse_client::{CallsState, Message};
use posthouse_service::command::values::PictureChoice;
use posthouse_service::failure::{Exit, Failure};
use posthouse_service::output::channel::OutputItem;
use posthouse_service::output::line::{Line, PictureLine};

use self::picture::place::PictureLayout;
use self::picture::protocol::Protocol;
use self::style::{ColorChoice, Style};

/// Maximum size of a picture below a message, columns and rows.
const PICTURE_COLUMNS: u16 = 48;
const PICTURE_ROWS: u16 = 16;

/// Standard output and standard error, with the format of lines.
pub(crate) struct Output {
    json: bool,
    out: io::Stdout,
    err: io::Stderr,
    style: Style,
    error_style: Style,
    /// Whether the last line shows progress, so that the next one overwrites it.
    unfinished: bool,
    /// Conversation and day of the last message, as the headings on a terminal name them.
    heading: String,
    /// Number of printed lines.
    printed: u64,
    /// Text that waits for the pager.
    held: Option<String>,
    /// How pictures are shown.
    pictures: Protocol,
    /// The calls as of the last live event.
    calls: CallsState,
}

impl Output {
    pub(crate) fn new(json: bool, color: ColorChoice) -> Self {
        let (out, err) = (io::stdout(), io::stderr());
        let wanted = std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty());
        let is_capable = (out.is_terminal() || err.is_terminal()) && crate::system::has_escape_sequences();
        let colours = |terminal: bool| match color {
            ColorChoice::Always => true,
            ColorChoice::Never => false,
            ColorChoice::Auto => wanted && terminal && is_capable,
        };
        let style = Style::new(colours(out.is_terminal())).on_screen(out.is_terminal() && !json);
        let error_style = Style::new(colours(err.is_terminal()));
        let (heading, printed, held) = (String::new(), 0, None);
        Self {
            json,
            out,
            err,
            style,
            error_style,
            unfinished: false,
            heading,
            printed,
            held,
            pictures: Protocol::None,
            calls: CallsState::default(),
        }
    }

    /// Returns an output for a command whose lines are collected.
    pub(crate) fn silent() -> Self {
        Self::new(false, ColorChoice::Never)
    }

    /// Returns whether lines are printed as JSON.
    pub(crate) fn is_json(&self) -> bool {
        self.json
    }

    /// Returns whether a person reads the output on a terminal.
    pub(crate) fn is_on_screen(&self) -> bool {
        self.style.is_on_screen()
    }

    /// Returns whether standard output has colours.
    pub(crate) fn has_colours(&self) -> bool {
        self.style.has_colours()
    }

    /// Prints a line.
    ///
    /// # Errors
    /// Standard output is closed or fails, as for all methods of this type.
    pub(crate) fn line(&mut self, line: &Line) -> Result<(), Failure> {
        if let Line::Warning { message, .. } = line {
            self.complain("warning", message);
            return Ok(());
        }
        let text = if self.json { to_json(line)? } else { text::line(line, self.style) };
        if self.style.is_on_screen()
            && let Line::Message(message) | Line::CallUpdated(message) = line
        {
            return self.message(message, &text);
        }
        match line {
            Line::Preview(preview) if !self.json => self.picture(&preview.picture.0, below_message()),
            Line::Picture(PictureLine { picture: Some(picture), .. }) if !self.json => {
                self.picture(&picture.0, PictureLayout::here(0, 2 * PICTURE_COLUMNS, 2 * PICTURE_ROWS))?;
                self.print(&text)
            }
            Line::Transfer(_) | Line::ImportProgress(_) if !self.json => self.progress(&text),
            Line::HistoryNews(news) if !self.json && news.percent < 100 => self.progress(&text),
            _ => self.print(&text),
        }
    }

    /// Prints a message on a terminal, under the name of its conversation and its day.
    fn message(&mut self, message: &Message, text: &str) -> Result<(), Failure> {
        let heading = text::message::heading(message, self.style);
        if heading != self.heading {
            let gap = if self.printed > 0 { "\n" } else { "" };
            self.write(&format!("{gap}{heading}\n"))?;
            self.heading = heading;
        }
        self.printed += 1;
        // Further lines of the message stand under its text.
        let indent = format!("\n{}", " ".repeat(text::message::TEXT_COLUMN - text::message::BELOW));
        let text = text.replace('\n', &indent);
        let text = layout::wrapped(&text, layout::columns(), Some(text::message::TEXT_COLUMN));
        self.write(&format!("{text}\n"))
    }

    /// Shows pictures in this form from now on.
    pub(crate) fn show_pictures(&mut self, choice: PictureChoice) {
        self.pictures = Protocol::detect(choice);
    }

    /// Shows a picture.
    fn picture(&mut self, picture: &[u8], layout: PictureLayout) -> Result<(), Failure> {
        // A damaged picture is only not shown: the text beside it names it.
        match self.pictures.draw(picture, layout) {
            Ok(picture) => self.write(&picture),
            Err(_) => Ok(()),
        }
    }

    /// Keeps what follows for the pager, if a person reads it.
    pub(crate) fn hold(&mut self) {
        self.held = self.style.is_on_screen().then(String::new);
    }

    /// Prints what was kept: in the pager if it is longer than the screen.
    pub(crate) fn release(&mut self) -> Result<(), Failure> {
        let Some(text) = self.held.take() else { return Ok(()) };
        let rows = crossterm::terminal::size().map_or(usize::MAX, |(_, rows)| usize::from(rows));
        if text.lines().count() >= rows && layout::page(&text) { Ok(()) } else { self.write(&text) }
    }

    /// Tells a person at a terminal that there is nothing, if nothing was printed.
    pub(crate) fn nothing(&mut self, text: &str) -> Result<(), Failure> {
        if self.style.is_on_screen() && self.printed == 0 {
            self.print(&self.style.dim(text))
        } else {
            Ok(())
        }
    }

    /// Shows progress on a terminal. The next line overwrites it.
    fn progress(&mut self, text: &str) -> Result<(), Failure> {
        if !self.out.is_terminal() {
            return Ok(());
        }
        self.unfinished = true;
        self.write(&format!("\r{text}\x1b[K"))
    }

    /// Prints a piece of output.
    pub(crate) fn item(&mut self, item: OutputItem) -> Result<(), Failure> {
        match item {
            OutputItem::Line(line) => self.line(&line),
            OutputItem::Export(text) => self.print(&text),
            OutputItem::Confirm(shown) => {
                // The command may have ended.
                let _ = shown.send(());
                Ok(())
            }
            // `question::present` asks it. Whoever does not use that has nobody to ask.
            OutputItem::Question(..) => Ok(()),
        }
    }

    /// Prints a text that is the same for people and programs, such as a file for a shell.
    pub(crate) fn text(&mut self, text: &str) -> Result<(), Failure> {
        self.print(text.trim_end())
    }

    /// Prints a live event. People see neither what the program does by itself, nor messages of muted conversations that
    /// neither mention them nor reply to them.
    pub(crate) fn live(&mut self, item: OutputItem) -> Result<(), Failure> {
        let is_in_muted_chat = |message: &Message| message.muted_until > message.received;
        let is_muted = match &item {
            OutputItem::Line(Line::Message(view) | Line::CallUpdated(view)) => {
                is_in_muted_chat(&view.message) && !view.is_for_me()
            }
            OutputItem::Line(Line::Marked(marked)) => {
                is_in_muted_chat(&marked.message) && !marked.message.mentioned
            }
            _ => false,
        };
        let is_hidden = is_muted || matches!(&item, OutputItem::Line(line) if text::is_housekeeping(line));
        match item {
            _ if self.json => self.item(item),
            _ if is_hidden => Ok(()),
            OutputItem::Line(Line::Calls(calls)) => self.ring(calls),
            // A call that has just arrived counts as missed, even though it may be about to ring.
            OutputItem::Line(Line::Message(mut view)) if view.is_call() => {
                view.message.notice = None;
                self.line(&Line::Message(view))
            }
            _ => self.item(item),
        }
    }

    /// Announces the calls that have stopped or begun to ring.
    fn ring(&mut self, calls: CallsState) -> Result<(), Failure> {
        let before = std::mem::take(&mut self.calls);
        for _ in text::call::calling_only_in(&before, &calls) {
            self.print(&self.style.dim("the call has stopped ringing"))?;
        }
        for call in text::call::calling_only_in(&calls, &before) {
            let announcement = text::call::announce(call, &calls, "run `posthouse call decline`");
            self.print(&self.style.yellow(&announcement))?;
            if self.style.is_on_screen() {
                self.write("\x07")?;
            }
        }
        self.calls = calls;
        Ok(())
    }

    /// Prints a remark for people to standard error, so that it stays out of a result that is redirected to a file.
    pub(crate) fn remark(&mut self, text: &str) {
        if !self.json {
            // If standard error is closed, the remark is lost.
            let _ = writeln!(self.err, "{}", layout::on_terminal(text));
        }
    }

    /// Prints why the command failed.
    pub(crate) fn fail(&mut self, failure: &Failure) {
        if failure.is_pipe_closed() {
            return;
        }
        if self.json {
            let error = serde_json::json!({ "error": { "code": failure.code, "message": failure.message } });
            // If standard output is closed, standard error still shows it.
            let _ = self.print(&error.to_string());
        }
        self.complain("error", &failure.message);
    }

    fn complain(&mut self, kind: &str, message: &str) {
        let text = layout::on_terminal(&text::complaint(kind, message, self.error_style));
        // If standard error is closed, the message is lost.
        let _ = writeln!(self.err, "{text}");
    }

    fn print(&mut self, text: &str) -> Result<(), Failure> {
        self.printed += 1;
        // The next message names its conversation again.
        self.heading.clear();
        let over = if std::mem::take(&mut self.unfinished) { "\r\x1b[K" } else { "" };
        if self.style.is_on_screen() {
            return self.write(&format!("{over}{}\n", layout::wrapped(text, layout::columns(), None)));
        }
        self.write(&format!("{over}{text}\n"))
    }

    fn write(&mut self, text: &str) -> Result<(), Failure> {
        if let Some(held) = &mut self.held {
            held.push_str(text);
            return Ok(());
        }
        let mut out = self.out.lock();
        out.write_all(text.as_bytes()).and_then(|()| out.flush()).map_err(|error| match error.kind() {
            io::ErrorKind::BrokenPipe => Failure::pipe_closed(),
            _ => Failure::new(Exit::Other, "output", format!("cannot write the output: {error}")),
        })
    }
}

/// Returns the place of a picture below a message.
fn below_message() -> PictureLayout {
    let indent = u16::try_from(text::message::TEXT_COLUMN).unwrap_or_default();
    PictureLayout::here(indent, PICTURE_COLUMNS, PICTURE_ROWS)
}

fn to_json(line: &Line) -> Result<String, Failure> {
    serde_json::to_string(line).map_err(|error| {
        Failure::new(Exit::Other, "internal", format!("cannot write a line as JSON: {error}"))
    })
}
