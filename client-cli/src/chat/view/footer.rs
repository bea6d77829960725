//! The last rows: who is calling, and what has just happened or the keys that work now. They wrap, so that nothing is cut off.

use ratatui::style::{Color, Modifier, Style};
use unicode_width::UnicodeWidthStr as _;

use super::row::{Piece, Row, paragraph};
use super::text::shown;
use super::theme::Theme;
use crate::chat::passphrase::Passphrase;
use crate::chat::state::{Mode, Open, Page, State, WIDE};
use crate::output::text::call;
use crate::system::NEW_LINE_KEY;

/// Fewest columns with which all keys for writing are named.
const ALL_KEYS: u16 = 100;

pub(super) fn rows(state: &State, theme: Theme) -> Vec<Row> {
    let width = usize::from(state.size.0.saturating_sub(1));
    // Where letters act, or an answer is chosen, the keys matter more.
    let is_idle = matches!(state.mode, Mode::Write | Mode::Select | Mode::Choose { .. });
    let rows = match (urgent(state, is_idle), state.files.status().filter(|_| is_idle)) {
        (Some(text), _) => paragraph(&shown(&text), theme.colour(Color::Yellow), width),
        (None, Some(status)) => vec![Row::new(status, theme.colour(Color::Cyan))],
        (None, None) => key_rows(&keys(state), theme, width),
    };
    let ringing = state.calls.calls.iter().filter(|it| call::is_calling(it)).flat_map(|it| {
        let style = theme.colour(Color::Green).add_modifier(Modifier::BOLD);
        paragraph(&call::announce(it, &state.calls, "type /decline"), style, width)
    });
    ringing.chain(rows).map(|row| row.behind(Piece::new(" ", Style::new()))).collect()
}

fn urgent(state: &State, is_idle: bool) -> Option<String> {
    match state.passphrase.as_ref().map(Passphrase::letters) {
        Some(Some(letters)) => Some(format!("Passphrase: {}  Esc back", "*".repeat(letters))),
        Some(None) => Some(
            "The running `listen` has ended. Press F2 to unlock the vault with its passphrase".to_owned(),
        ),
        None => state
            .note
            .as_ref()
            .map(|(note, _)| note)
            .or(state.list_failure.as_ref().filter(|_| is_idle))
            .cloned(),
    }
}

/// Breaks keys into rows. Two spaces separate them.
fn key_rows(keys: &str, theme: Theme, width: usize) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    for key in keys.split("  ") {
        match rows.last_mut().filter(|last| last.width() + 2 + key.width() <= width) {
            Some(last) => last.pieces.push(Piece::new(format!("  {key}"), theme.dim())),
            None => rows.push(Row::new(key, theme.dim())),
        }
    }
    rows
}

fn keys(state: &State) -> String {
    let keys = match &state.mode {
        Mode::Write => writing_keys(state),
        Mode::Select => "Enter: reply, react, open and more  Up, Down: another message  Esc back",
        Mode::Act => {
            let menu =
                state.chat().and_then(|chat| chat.messages.selection()).map(|message| state.menu(message));
            let labels = menu.into_iter().flatten().map(|(_, label)| label);
            return labels.chain(["Esc back".to_owned()]).collect::<Vec<_>>().join("  ");
        }
        Mode::Attach(_) => "Enter attach  Tab complete  Esc back",
        Mode::Choose { forward: Some(_), .. } => {
            "Forward to: type a name or an address  Enter choose  Esc back"
        }
        Mode::Choose { .. } if state.list.colleagues.has_directory => {
            "Enter open  type a name or an address  @name colleagues  F1 help  Ctrl+Q quit"
        }
        Mode::Choose { .. } => "Enter open  type a name, or a new address  F1 help  Ctrl+Q quit",
        Mode::Search(_) => "Enter search or open  Up, Down choose  Esc back",
        Mode::React { .. } => "Enter react  Esc back",
        Mode::Page { page: Page::Text { copy: Some(_), .. }, .. } => "c copy the link  any other key: back",
        Mode::Page { .. } => "Up, Down scroll  any other key: back",
        Mode::Ask(_) => "Down, Up choose  Enter confirm  Esc cancel",
    };
    keys.to_owned()
}

fn writing_keys(state: &State) -> &'static str {
    let Open::Chat(chat) = &state.open else { return "Down, Up choose  Enter confirm  Tab chats" };
    match state.size.0 {
        _ if state.suggestions.is_some() => "Tab complete  Down, Up choose  Esc close",
        _ if !state.attached().is_empty() => {
            "Enter send  type a caption  Ctrl+O more files  Esc remove last file"
        }
        _ if chat.about.is_some() => "Enter send  Esc cancel",
        _ if chat.input.text().contains('\n') && NEW_LINE_KEY == "Ctrl+J" => {
            "Enter send  Ctrl+J new line  Ctrl+X clear"
        }
        _ if chat.input.text().contains('\n') => "Enter send  Alt+Enter new line  Ctrl+X clear",
        _ if chat.messages.thread.is_some() => "Enter reply in thread  Up message  Esc back to the chat",
        ..WIDE => "Tab chats  F1 help  Ctrl+Q quit",
        WIDE..ALL_KEYS => "Enter send  Up message  Tab chats  Ctrl+O file  F1 help  Ctrl+Q quit",
        _ => {
            "Enter send  Up message  Tab chats  / commands  Ctrl+O file  Ctrl+F search  F1 help  Ctrl+Q quit"
        }
    }
}
