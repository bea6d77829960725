//! What the parts of the program share.

use std::io::Write as _;
use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use anyhow::Result;
use posthouse_client::{Profile, Unlock};
use posthouse_platform::Native;
use posthouse_service::account::Account;
use posthouse_service::command::DEFAULT_TIMEOUT;
use posthouse_service::rpc::RpcService;
use serde::Serialize;
use tokio::sync::broadcast;
use tokio_util::sync::CancellationToken;

use crate::access::Access;
use crate::instance::Instance;
use crate::settings::Settings;
use crate::uploads::Uploads;
use crate::window;

/// Interval at which it is checked whether somebody looks at a window.
const LOCK_INTERVAL: Duration = Duration::from_secs(10);
/// Maximum number of events that wait for a slow window.
const PENDING_EVENTS: usize = 64;

/// An event of this program for all windows.
#[derive(Debug, Clone, Copy, Serialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub(crate) enum WindowEvent {
    /// A new window takes the place of this one, which has to close itself.
    CloseWindow,
}

/// The program. Clones share it.
#[derive(Clone)]
pub(crate) struct App(Arc<Parts>);

pub(crate) struct Parts {
    pub(crate) profile: Profile,
    /// The relay's URL for a new account.
    pub(crate) relay: Option<String>,
    pub(crate) access: Access,
    pub(crate) service: RpcService,
    pub(crate) settings: Settings,
    pub(crate) uploads: Uploads,
    pub(crate) events: broadcast::Sender<WindowEvent>,
    /// Number of windows that a person looks at.
    pub(crate) focused: AtomicUsize,
    pub(crate) quit: CancellationToken,
}

impl Deref for App {
    type Target = Parts;

    fn deref(&self) -> &Parts {
        &self.0
    }
}

impl App {
    pub(crate) fn new(
        profile: Profile,
        key_file: Option<Unlock>,
        relay: Option<String>,
        instance: &Instance,
    ) -> Self {
        Self(Arc::new(Parts {
            access: Access::new(instance.port, instance.secret.clone()),
            service: RpcService::new(Account::new(Native, profile.clone(), key_file), DEFAULT_TIMEOUT),
            settings: Settings::load(&profile),
            uploads: Uploads::new(profile.dir().to_owned()),
            events: broadcast::Sender::new(PENDING_EVENTS),
            focused: AtomicUsize::new(0),
            quit: CancellationToken::new(),
            relay,
            profile,
        }))
    }

    pub(crate) fn account(&self) -> &Account {
        self.service.account()
    }

    /// Returns an address that opens the page once.
    pub(crate) fn address(&self, show: Option<&str>) -> String {
        self.access.address(show)
    }

    /// Opens a window. `show` is an invite link, or the address of a chat.
    ///
    /// # Errors
    /// No browser was found; the message names a file that opens the page.
    pub(crate) async fn show_window(&self, show: Option<&str>) -> Result<()> {
        let (app, show) = (self.clone(), show.map(str::to_owned));
        tokio::task::spawn_blocking(move || window::open(&app.access, show.as_deref(), &app.profile)).await?
    }

    /// Closes the vault when nobody has looked at a window for the time in the settings.
    pub(crate) async fn lock_when_unused(self) {
        let mut used = Instant::now();
        loop {
            tokio::time::sleep(LOCK_INTERVAL).await;
            let minutes = self.settings.values().lock_after;
            if self.has_focus() || !self.account().is_open() {
                used = Instant::now();
            } else if minutes > 0 && used.elapsed() >= Duration::from_secs(minutes * 60) {
                self.account().lock().await;
            }
        }
    }

    /// Shows a chat in front of everything else. Programs cannot raise the window of a browser, so a new one takes the place of
    /// the others.
    pub(crate) async fn raise(&self, chat: &str) {
        // Fails if there is no window.
        let _ = self.events.send(WindowEvent::CloseWindow);
        if let Err(error) = self.show_window(Some(chat).filter(|chat| !chat.is_empty())).await {
            tracing::warn!(%error, "cannot open a window");
        }
    }

    /// Returns whether a person looks at a window.
    pub(crate) fn has_focus(&self) -> bool {
        self.focused.load(Ordering::Relaxed) > 0
    }
}

/// Writes a line to standard output, which may be closed.
pub(crate) fn say(line: &str) {
    let _ = writeln!(std::io::stdout(), "{line}");
}

/// Writes a line to standard error, which may be closed.
pub(crate) fn tell(line: &str) {
    let _ = writeln!(std::io::stderr(), "{line}");
}
