//! What differs between operating systems: browsers, the owner of a connection, the tray, notifications, and the entries for the
//! menu, for links and for the start with the system.

#[cfg(any(windows, target_os = "macos"))]
mod event_loop;
mod icon;
#[cfg(target_os = "linux")]
mod linux;
#[cfg(target_os = "macos")]
mod macos;
#[cfg(any(windows, test))]
mod toast;
#[cfg(windows)]
mod windows;

use std::path::PathBuf;
use std::sync::Arc;

#[cfg(any(windows, target_os = "macos"))]
pub(crate) use self::event_loop::{Tray, run};
#[cfg(target_os = "linux")]
pub(crate) use self::linux::*;
#[cfg(target_os = "macos")]
pub(crate) use self::macos::*;
#[cfg(windows)]
pub(crate) use self::windows::*;

/// Maximum number of chats whose notification can be replaced and clicked. Each may have a thread and a connection.
const MAX_CHATS: usize = 32;
/// Maximum number of clicks on the icon that wait for the program. Further ones are dropped.
const PENDING_ACTIONS: usize = 16;

/// How the system starts this program for a profile.
pub(crate) struct Launch {
    /// The program and its options.
    pub(crate) command: Vec<String>,
    /// The file with which its window is opened, if a browser is installed.
    #[cfg_attr(not(target_os = "linux"), expect(dead_code, reason = "only Wayland needs it"))]
    pub(crate) start_file: Option<PathBuf>,
}

/// What the icon in the tray shows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct TrayState {
    /// Number of unread chats and requests in all accounts.
    pub(crate) unread: usize,
    /// Texts of the items in its menu.
    pub(crate) open: String,
    pub(crate) quit: String,
}

impl TrayState {
    fn title(&self) -> String {
        if self.unread == 0 { "Posthouse".into() } else { format!("({}) Posthouse", self.unread) }
    }
}

/// What a person or the system asks of the program, outside a window.
#[derive(Debug, Clone)]
pub(crate) enum TrayAction {
    /// A window, with an invite link or without.
    Open(Option<String>),
    Quit,
}

/// A notification about a chat.
#[derive(Clone)]
pub(crate) struct Notice {
    /// The key of the chat.
    #[cfg_attr(target_os = "macos", expect(dead_code, reason = "no notification replaces another"))]
    pub(crate) chat: String,
    pub(crate) title: String,
    pub(crate) text: String,
    /// Whether it is about a call that rings.
    #[cfg_attr(target_os = "macos", expect(dead_code, reason = "a notification has no ring tone"))]
    pub(crate) rings: bool,
    /// The name of what a click does.
    #[cfg_attr(windows, expect(dead_code, reason = "a toast has no button"))]
    pub(crate) action: String,
    /// The link that a click opens instead of calling `on_click`.
    #[cfg_attr(not(windows), expect(dead_code, reason = "only Windows needs it"))]
    pub(crate) link: Option<String>,
    /// Called after a click, in any thread.
    pub(crate) on_click: Arc<dyn Fn() + Send + Sync>,
}

/// Returns false: the system reports each click on a notification to the program.
#[cfg(not(windows))]
pub(crate) fn takes_clicks_as_links(_command: &[String]) -> bool {
    false
}

/// Returns a text as the content of an element of XML.
fn escaped(text: &str) -> String {
    let is_allowed = |letter: &char| matches!(letter, '\t' | '\n' | ' '..='\u{fffd}' | '\u{10000}'..);
    let text: String = text.chars().filter(is_allowed).collect();
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_no_markup() {
        assert_eq!(escaped("<b>&\u{1b}\u{ffff}🌹\n"), "&lt;b&gt;&amp;🌹\n");
    }
}
