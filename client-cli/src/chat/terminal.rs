//! The terminal of the full-screen client: takes it over, gives it back, and notifies.

use std::io::{IsTerminal as _, Stdout, Write as _, stdin, stdout};

use clap::ValueEnum;
use crossterm::event::{
    DisableBracketedPaste, DisableFocusChange, DisableMouseCapture, EnableBracketedPaste, EnableFocusChange,
    EnableMouseCapture,
};
use crossterm::execute;
use crossterm::terminal::{EnterAlternateScreen, LeaveAlternateScreen, disable_raw_mode, enable_raw_mode};
use posthouse_client::legible_line;
use posthouse_service::failure::{Exit, Failure};
use posthouse_spec::Millis;
use ratatui::Terminal;
use ratatui::backend::CrosstermBackend;

use super::state::State;
use super::view::{self, Theme};

/// How a new message is announced while another window or chat is open.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum Notify {
    /// The terminal's bell.
    #[default]
    Bell,
    /// A notification of the desktop, where the terminal knows the sequence OSC 9. It names the sender.
    Desktop,
    /// Nothing.
    Off,
}

/// The terminal, while it shows the full screen. Dropping it restores the terminal.
pub(crate) struct Screen {
    terminal: Terminal<CrosstermBackend<Stdout>>,
    theme: Theme,
    notify: Notify,
}

/// Checks that a person sits at a terminal.
///
/// # Errors
/// Input or output is a file or a pipe.
pub(crate) fn check() -> Result<(), Failure> {
    if stdin().is_terminal() && stdout().is_terminal() {
        return Ok(());
    }
    let message = "`chat` needs a terminal: scripts use `send`, `inbox` and `listen`, or `rpc`";
    Err(Failure::usage("no-terminal", message))
}

impl Screen {
    /// Takes the terminal over.
    ///
    /// # Errors
    /// The terminal does not allow it.
    pub(crate) fn open(has_colours: bool, has_mouse: bool, notify: Notify) -> Result<Self, Failure> {
        let theme = Theme { has_colours, is_unicode: is_unicode(|name| std::env::var(name).ok()) };
        enable_raw_mode().map_err(broken)?;
        let taken = execute!(stdout(), EnterAlternateScreen, EnableBracketedPaste, EnableFocusChange);
        let taken =
            if has_mouse { taken.and_then(|()| execute!(stdout(), EnableMouseCapture)) } else { taken };
        let terminal = taken.and_then(|()| Terminal::new(CrosstermBackend::new(stdout())));
        match terminal {
            Ok(terminal) => Ok(Self { terminal, theme, notify }),
            Err(error) => {
                restore();
                Err(broken(error))
            }
        }
    }

    /// Returns the columns and rows.
    ///
    /// # Errors
    /// The terminal is gone, as for [`Self::draw`].
    pub(crate) fn size(&self) -> Result<(u16, u16), Failure> {
        self.terminal.size().map(|size| (size.width, size.height)).map_err(broken)
    }

    /// Shows the state.
    pub(crate) fn draw(&mut self, state: &State, now: Millis) -> Result<(), Failure> {
        let theme = self.theme;
        self.terminal.draw(|frame| view::draw(state, theme, now, frame)).map(drop).map_err(broken)
    }

    /// Announces somebody who has written.
    pub(crate) fn announce(&self, who: &str) {
        let sequence = match self.notify {
            Notify::Bell => "\x07".to_owned(),
            Notify::Desktop => notification(who),
            Notify::Off => return,
        };
        let mut out = stdout();
        // Drawing reports a terminal that is gone.
        let _ = out.write_all(sequence.as_bytes()).and_then(|()| out.flush());
    }
}

/// Returns the sequence for a notification of the desktop. It begins with a fixed word, because some terminals take a
/// leading `4;` or `9;` for a command.
fn notification(who: &str) -> String {
    format!("\x1b]9;Posthouse: {}\x07", legible_line(who))
}

impl Drop for Screen {
    fn drop(&mut self) {
        restore();
    }
}

fn restore() {
    // A terminal that is gone needs none of this.
    let _ = execute!(
        stdout(),
        DisableMouseCapture,
        DisableFocusChange,
        DisableBracketedPaste,
        LeaveAlternateScreen,
        crossterm::cursor::Show
    );
    let _ = disable_raw_mode();
}

fn broken(error: std::io::Error) -> Failure {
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
