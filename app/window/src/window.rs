//! What all accounts of a window share, and what they need from the system.

use std::any::Any;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use anyhow::{Result, bail};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use posthouse_client::Profile;
use posthouse_service::account::Account;
use serde::Serialize;
use tokio::sync::{Notify, broadcast, watch};
use tokio_util::sync::CancellationToken;

use crate::settings::Settings;

/// Maximum number of events that wait for a slow page.
const PENDING_EVENTS: usize = 64;

/// The program around a window. The provided methods are those of a web app. All may block.
pub trait Host: Send + Sync {
    /// Returns the account of a profile, with its vault closed.
    fn account(&self, profile: &Profile) -> Account;

    /// Returns what shows the notifications of an account.
    fn notifier(self: Arc<Self>, window: &Arc<Window>, profile: &Profile) -> Box<dyn FnMut(Notice) + Send>;

    /// Says that a profile is in this window, until the result is dropped.
    fn claim(&self, _profile: &Profile) -> Option<Box<dyn Any + Send>> {
        None
    }

    /// Returns the folder for a backup that no page saves.
    fn documents(&self) -> Option<PathBuf> {
        None
    }

    /// Adds the program to the menu of applications.
    ///
    /// # Errors
    /// An entry cannot be written.
    fn install(&self) -> Result<()> {
        bail!("this app can only be installed from the browser")
    }

    /// Switches the start with the system on or off.
    ///
    /// # Errors
    /// The entry cannot be written or deleted.
    fn set_autostart(&self, _is_on: bool) -> Result<()> {
        bail!("this app cannot start automatically at login")
    }

    /// Opens a link with the user's browser. Returns false if the page has to.
    fn open_link(&self, _link: &str) -> bool {
        false
    }
}

/// A notification about a chat.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Notice {
    /// How it is shown.
    pub kind: NoticeKind,
    /// The key of the chat, which a click opens.
    pub chat: String,
    /// Who has written.
    pub title: String,
    /// What was written, as far as the settings show it.
    pub text: String,
}

impl Notice {
    pub(crate) fn ring_ended(chat: String) -> Self {
        Self { kind: NoticeKind::RingEnded, chat, title: String::new(), text: String::new() }
    }
}

/// How a notification is shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum NoticeKind {
    /// Like any other.
    News,
    /// With a ring tone, where the system has one, and until the ringing ends.
    Ring,
    /// It is not shown, and withdraws the chat's notification if that rings.
    RingEnded,
}

/// An event of the program for its pages.
#[derive(Debug, Clone, Serialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub(crate) enum WindowEvent {
    /// A new window is replacing this one, which must close itself.
    CloseWindow,
    /// The result of `desktop.accounts` has changed.
    AccountsChanged,
    /// Replaces a notification while this window has the focus. It can be about any account and any chat, including the open one.
    Banner {
        /// The name of the account's profile.
        profile: String,
        /// What has happened.
        kind: BannerKind,
        /// The `key` of the chat, or the `room` of a message request.
        chat: String,
        /// The `local` of the message, if it is about one.
        message: Option<u64>,
        /// Who has written, as in a notification.
        title: String,
        /// What was written, as far as the settings for notifications show it.
        text: String,
    },
}

/// What a banner is about.
#[derive(Debug, Clone, Copy, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum BannerKind {
    /// A new message.
    Message,
    /// A reaction to one of the user's messages.
    Reaction,
    /// A message request.
    Request,
    /// A request to join a group.
    Applicant,
    /// A message that could not be sent.
    Failed,
}

/// The state that belongs to no account.
pub struct Window {
    pub(crate) host: Arc<dyn Host>,
    /// The profile that the program was started with. Its folder has the settings and the list of accounts.
    pub(crate) profile: Profile,
    /// The relay's URL for a new account.
    pub(crate) relay: Option<String>,
    /// The settings.
    pub settings: Arc<Settings>,
    pub(crate) events: broadcast::Sender<WindowEvent>,
    /// Events for the pages with the focus. They have their own channel, so that a flood of them cannot displace `events`.
    pub(crate) banners: broadcast::Sender<WindowEvent>,
    /// Number of pages that a person looks at.
    pub(crate) focused: AtomicUsize,
    /// Number of pages that are in a call.
    pub(crate) in_call: AtomicUsize,
    /// Reports that an account was added or removed, or that its summary has changed.
    pub accounts_changed: watch::Sender<()>,
    /// Reports a change of the settings.
    pub settings_changed: Notify,
    pub(crate) has_several_accounts: AtomicBool,
    /// Ends the program.
    pub quit: CancellationToken,
}

impl Window {
    /// Reads the settings in a profile. `relay` is the relay's URL for a new account.
    pub fn new(host: Arc<dyn Host>, profile: Profile, relay: Option<String>) -> Arc<Self> {
        Arc::new(Self {
            host,
            settings: Arc::new(Settings::load(&profile)),
            events: broadcast::Sender::new(PENDING_EVENTS),
            banners: broadcast::Sender::new(PENDING_EVENTS),
            focused: AtomicUsize::new(0),
            in_call: AtomicUsize::new(0),
            accounts_changed: watch::Sender::new(()),
            settings_changed: Notify::new(),
            has_several_accounts: AtomicBool::new(false),
            quit: CancellationToken::new(),
            relay,
            profile,
        })
    }

    /// Returns whether a person looks at a page.
    pub(crate) fn has_focus(&self) -> bool {
        self.focused.load(Ordering::Relaxed) > 0
    }

    /// Returns whether a person looks at a page, or talks through one.
    pub(crate) fn is_in_use(&self) -> bool {
        self.has_focus() || self.in_call.load(Ordering::Relaxed) > 0
    }

    /// Asks all pages to close themselves.
    pub fn close_pages(&self) {
        // Fails if there is none.
        let _ = self.events.send(WindowEvent::CloseWindow);
    }
}

/// Returns 32 random bytes as text.
#[must_use]
pub fn random_token() -> String {
    URL_SAFE_NO_PAD.encode(rand::random::<[u8; 32]>())
}
