//! macOS.

use std::io::ErrorKind;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;

use anyhow::{Context as _, Result, ensure};
use notify_rust::{Notification, NotificationResponse};
use posthouse_client::Profile;
use tao::event_loop::EventLoop;
use tao::platform::macos::{ActivationPolicy, EventLoopExtMacOS as _};

use super::{Launch, MAX_CHATS, Notice, escaped};

/// Errors for a port that another program has.
pub(crate) const PORT_IN_USE: &[ErrorKind] = &[ErrorKind::AddrInUse];
/// Name of this machine for the page. Safari resolves names below it only since macOS 26.
pub(crate) const HOST_NAME: &str = "localhost";
/// The refusal to start if the user of a connection cannot be found: none.
pub(crate) const WITHOUT_USERS: Option<&str> = None;
/// The identifier in `packaging/macos/Info.plist`.
const BUNDLE: &str = "localhost.posthouse.desktop";
/// The name for the system's usual sound. A notification without a name is silent.
const DEFAULT_SOUND: &str = "NSUserNotificationDefaultSoundName";
/// Browsers that open an address in a window of its own, best known first.
const BROWSERS: [&str; 5] = ["Google Chrome", "Chromium", "Microsoft Edge", "Brave Browser", "Vivaldi"];

/// Returns whether standard error leads anywhere. It does not if launchd has started the program, as it does for the Finder.
pub(crate) fn connect_to_console(_is_needed: bool) -> bool {
    std::os::unix::process::parent_id() != 1
}

/// Shows an error in a dialog, and waits until that is closed.
pub(crate) fn alert(text: &str) {
    let script = "on run argv\ndisplay alert \"Posthouse\" message (item 1 of argv)\nend run";
    // The log has the text, too.
    let _ = Command::new("/usr/bin/osascript").args(["-e", script, "--", text]).status();
}

/// Keeps the program out of the Dock, where the window of the browser stands.
pub(super) fn without_dock<T>(mut events: EventLoop<T>) -> EventLoop<T> {
    events.set_activation_policy(ActivationPolicy::Accessory);
    events.set_activate_ignoring_other_apps(false);
    events
}

/// Returns the browsers that open an address in a window of its own, the best one first.
pub(crate) fn browsers() -> impl Iterator<Item = PathBuf> {
    let places = |name| {
        let folders = std::env::home_dir().into_iter().chain([PathBuf::from("/")]);
        folders.map(move |folder| folder.join(format!("Applications/{name}.app/Contents/MacOS/{name}")))
    };
    BROWSERS.into_iter().flat_map(places).filter(|program| program.is_file())
}

/// Returns `None`: no browser is confined to a folder.
pub(crate) fn sandbox(_browser: &Path) -> Option<PathBuf> {
    None
}

/// Returns `None`, like [`sandbox`].
pub(crate) fn sandbox_of_default() -> Option<PathBuf> {
    None
}

/// Returns `None`: the user of a connection is not looked up.
pub(crate) fn is_own_connection(_client: SocketAddr, _server: SocketAddr) -> Option<bool> {
    None
}

/// Checks that the program is in its bundle, from which the system takes all entries.
pub(crate) fn install(launch: &Launch) -> Result<()> {
    let program = launch.command.first().and_then(|program| Path::new(program).canonicalize().ok());
    ensure!(
        program
            .is_some_and(|program| program.parent().is_some_and(|folder| folder.ends_with("Contents/MacOS"))),
        "this executable is not inside Posthouse.app: move Posthouse.app to Applications and start it from there"
    );
    Ok(())
}

/// Does nothing: the entries go with the bundle.
pub(crate) fn uninstall(_: &Launch) -> Result<()> {
    Ok(())
}

/// Writes or deletes the agent that launchd starts at the login.
pub(crate) fn set_autostart(launch: &Launch, on: bool) -> Result<()> {
    let folder = std::env::home_dir().context("HOME is not set")?.join("Library/LaunchAgents");
    let path = folder.join(format!("{BUNDLE}.plist"));
    let words = launch.command.iter().map(|word| lasting(word)).chain(["--background".to_owned()]);
    let arguments: String = words.map(|word| format!("<string>{}</string>", escaped(&word))).collect();
    let agent = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<plist version=\"1.0\"><dict>\n\
         <key>Label</key><string>{BUNDLE}</string>\n<key>ProgramArguments</key><array>{arguments}</array>\n\
         <key>RunAtLoad</key><true/>\n<key>AbandonProcessGroup</key><true/>\n</dict></plist>\n"
    );
    let changed = if on {
        std::fs::create_dir_all(&folder).and_then(|()| std::fs::write(&path, agent))
    } else {
        std::fs::remove_file(&path)
            .or_else(|error| if error.kind() == ErrorKind::NotFound { Ok(()) } else { Err(error) })
    };
    changed.with_context(|| format!("cannot change {}", path.display()))
}

/// Returns a path that outlasts an upgrade. Homebrew has a folder for each version, and a link to the current one.
fn lasting(path: &str) -> String {
    let parts = path
        .split_once("/Cellar/posthouse/")
        .and_then(|(prefix, rest)| Some((prefix, rest.split_once('/')?.1)));
    parts.map_or_else(|| path.to_owned(), |(prefix, file)| format!("{prefix}/opt/posthouse/{file}"))
}

/// Shows the notifications of an account. Each thread that waits for a click has a reference.
pub(crate) struct Notifier(Arc<()>);

impl Notifier {
    pub(crate) fn new(_: &Profile) -> Self {
        // Fails for the second account, and if the bundle is not installed.
        let _ = notify_rust::set_application(BUNDLE);
        Self(Arc::default())
    }

    /// Does nothing, because the library cannot withdraw a notification.
    #[expect(clippy::unused_self, reason = "other systems need it")]
    pub(crate) fn stop_ringing(&mut self, _chat: &str) {}

    /// Shows a notification. A click opens its chat, unless too many wait for one.
    pub(crate) fn show(&mut self, notice: Notice) {
        let waiting = Arc::clone(&self.0);
        let waits = Arc::strong_count(&waiting) <= MAX_CHATS;
        std::thread::spawn(move || {
            let mut notification = Notification::new();
            notification.summary(&notice.title).body(&notice.text).sound_name(DEFAULT_SOUND);
            if !waits {
                return drop(notification.show());
            }
            let on_response = |response: &NotificationResponse| {
                if !matches!(response, NotificationResponse::Closed(_)) {
                    (notice.on_click)();
                }
            };
            let shown = notification.action("default", &notice.action).show();
            if let Err(error) = shown.and_then(|handle| handle.wait_for_response(on_response)) {
                tracing::info!(%error, "cannot show a notification");
            }
            drop(waiting);
        });
    }
}
