//! The terminal of the full-screen client: takes it over, gives it back, and notifies.

use std::io::{IsTerminal as _, Write as _, stdin, stdout};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use clap::ValueEnum;
use crossterm::Command;
use crossterm::event::{
    DisableBracketedPaste, DisableFocusChange, DisableMouseCapture, EnableBracketedPaste, EnableFocusChange,
    EnableMouseCapture,
};
use crossterm::terminal::{DisableLineWrap, EnableLineWrap, EnterAlternateScreen, LeaveAlternateScreen};
use posthouse_client::legible_line;
use posthouse_service::failure::{Exit, Failure};
use posthouse_spec::Millis;

use super::paint::Painter;
use super::state::State;
use super::view::{self, Theme};
use crate::output::picture::protocol::Protocol;
use crate::system::{disable_raw_mode, enable_raw_mode};

/// How a new message is announced while another window or chat is open.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum Notify {
    /// The terminal's bell.
    #[default]
    Bell,
    /// A desktop notification that names the sender, if the terminal supports the OSC 9 sequence.
    Desktop,
    /// Nothing.
    Off,
}

/// The terminal, while it shows the full screen. Dropping it restores the terminal.
pub(crate) struct Screen {
    painter: Painter,
    theme: Theme,
    options: ScreenOptions,
    /// Columns and rows of the last drawing.
    size: (u16, u16),
    /// Whether the terminal is taken over now.
    is_taken: bool,
}

/// How the terminal is used.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ScreenOptions {
    pub(crate) has_colours: bool,
    pub(crate) has_mouse: bool,
    pub(crate) notify: Notify,
    pub(crate) pictures: Protocol,
}

/// Checks that a person sits at a terminal.
///
/// # Errors
/// Input or output is a file or a pipe.
pub(crate) fn check() -> Result<(), Failure> {
    if stdin().is_terminal() && stdout().is_terminal() {
        return Ok(());
    }
    let message = "`chat` needs a terminal: in scripts, use `send`, `inbox` and `listen`, or `rpc`";
    Err(Failure::usage("no-terminal", message))
}

impl Screen {
    /// Takes the terminal over.
    ///
    /// # Errors
    /// The terminal does not allow it.
    pub(crate) fn open(options: ScreenOptions) -> Result<Self, Failure> {
        let is_unicode = is_unicode(|name| std::env::var(name).ok());
        let theme = Theme { has_colours: options.has_colours, is_unicode };
        let mut screen =
            Self { painter: Painter::new(options.pictures), theme, options, size: (0, 0), is_taken: false };
        screen.take()?;
        Ok(screen)
    }

    /// Takes the terminal over, and returns its columns and rows.
    ///
    /// # Errors
    /// The terminal does not allow it, or is gone.
    pub(crate) fn take(&mut self) -> Result<(u16, u16), Failure> {
        enable_raw_mode().map_err(broken)?;
        self.is_taken = true;
        // Without wrapping, an emoji that is wider than expected cannot push text into the next row.
        let mut modes = sequence(EnterAlternateScreen) + &sequence(DisableLineWrap);
        modes.extend([sequence(EnableBracketedPaste), sequence(EnableFocusChange)]);
        modes.extend(self.options.has_mouse.then(|| sequence(EnableMouseCapture)));
        write(&modes).map_err(broken)?;
        size()
    }

    /// Returns whether the terminal is taken over now.
    pub(crate) fn is_taken(&self) -> bool {
        self.is_taken
    }

    /// Gives the terminal back. Nothing is drawn until it is taken again.
    pub(crate) fn give_back(&mut self) {
        if !std::mem::take(&mut self.is_taken) {
            return;
        }
        self.forget();
        let modes = [
            sequence(DisableMouseCapture),
            sequence(DisableFocusChange),
            sequence(DisableBracketedPaste),
            sequence(EnableLineWrap),
            sequence(LeaveAlternateScreen),
            sequence(crossterm::cursor::Show),
        ];
        // A terminal that is gone needs none of this.
        let _ = write(&modes.concat());
        let _ = disable_raw_mode();
    }

    /// Shows the state.
    ///
    /// # Errors
    /// The terminal is gone.
    pub(crate) fn draw(&mut self, state: &State, now: Millis) -> Result<(), Failure> {
        if !self.is_taken {
            return Ok(());
        }
        if std::mem::replace(&mut self.size, state.size) != state.size {
            self.forget();
        }
        write(&self.painter.paint(&view::draw(state, self.theme, now))).map_err(broken)
    }

    /// Makes the next drawing write everything.
    pub(crate) fn forget(&mut self) {
        // Drawing reports a terminal that is gone.
        let _ = write(self.painter.reset());
    }

    /// Announces somebody who has written.
    pub(crate) fn announce(&self, who: &str) {
        let sequence = match self.options.notify {
            Notify::Bell => "\x07".to_owned(),
            Notify::Desktop => notification(who),
            Notify::Off => return,
        };
        // Drawing reports a terminal that is gone.
        let _ = write(&sequence);
    }
}

/// Returns the columns and rows of the terminal.
///
/// # Errors
/// The terminal is gone.
pub(crate) fn size() -> Result<(u16, u16), Failure> {
    crossterm::terminal::size().map_err(broken)
}

/// Asks the terminal to put a text on the clipboard, with the sequence OSC 52. This also works over SSH.
pub(crate) fn copy(text: &str) {
    // Drawing reports a terminal that is gone.
    let _ = write(&format!("\x1b]52;c;{}\x07", STANDARD.encode(text)));
}

/// Returns the escape sequence of a command. Crossterm itself would use other means for some of them on Windows.
fn sequence(command: impl Command) -> String {
    let mut text = String::new();
    // Writing to a string cannot fail.
    let _ = command.write_ansi(&mut text);
    text
}

fn write(text: &str) -> std::io::Result<()> {
    let mut out = stdout().lock();
    out.write_all(text.as_bytes()).and_then(|()| out.flush())
}

/// Returns the sequence for a notification of the desktop. It begins with a fixed word, because some terminals take a
/// leading `4;` or `9;` for a command.
fn notification(who: &str) -> String {
    format!("\x1b]9;Posthouse: {}\x07", legible_line(who))
}

impl Drop for Screen {
    fn drop(&mut self) {
        self.give_back();
    }
}

pub(super) fn broken(error: std::io::Error) -> Failure {
    Failure::new(Exit::Other, "terminal", format!("cannot use the terminal: {error}"))
}

/// Returns whether the locale has UTF-8. Without a locale, most terminals have it.
fn is_unicode(variable: impl Fn(&str) -> Option<String>) -> bool {
    let set = |name| variable(name).filter(|value| !value.is_empty());
    let locale = set("LC_ALL").or_else(|| set("LC_CTYPE")).or_else(|| set("LANG"));
    locale.is_none_or(|locale| locale.to_uppercase().replace('-', "").contains("UTF8"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_never_the_start_of_a_command() {
        assert_eq!(notification("4;1;50\x07"), "\x1b]9;Posthouse: 4;1;50\u{fffd}\x07");
    }

    #[test]
    fn the_locale_says_what_the_terminal_shows() {
        for (name, value, expected) in [
            ("LANG", "de_DE.UTF-8", true),
            ("LC_ALL", "en_US.utf8", true),
            ("LANG", "C", false),
            ("LC_CTYPE", "de_DE.ISO-8859-1", false),
            ("OTHER", "C", true),
        ] {
            assert_eq!(is_unicode(|asked| (asked == name).then(|| value.to_owned())), expected, "{value}");
        }
    }
}
