//! One account of the program. A page, its files and its uploads belong to exactly one.

use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use parking_lot::Mutex;
use posthouse_client::Profile;
use posthouse_runtime::fs::File;
use posthouse_service::account::Account;
use posthouse_service::command::DEFAULT_TIMEOUT;
use posthouse_service::rpc::RpcService;
use tokio::sync::{Notify, oneshot};

use crate::folder::name_of;
use crate::settings::{SettingValues, Settings};
use crate::summary::AccountSummary;
use crate::uploads::Uploads;
use crate::window::Window;

/// The handle of an account. Clones share it.
#[derive(Clone)]
pub struct App(Arc<Parts>);

/// What an account has.
pub struct Parts {
    pub(crate) window: Arc<Window>,
    pub(crate) profile: Profile,
    /// The name of the profile.
    pub name: String,
    pub(crate) service: RpcService,
    /// The settings of the program.
    pub(crate) settings: Arc<Settings>,
    /// The settings in the folder of this profile. Of these, only the last backup counts.
    pub(crate) own_settings: Arc<Settings>,
    pub(crate) uploads: Uploads,
    /// Closes when the last of the [ordered calls](crate::drafts::ORDERED) has finished.
    pub(crate) last_ordered: Mutex<Option<oneshot::Receiver<()>>>,
    /// The key of the chat that a window has shown last. It opens again after a reload.
    pub(crate) shown_chat: Mutex<Option<String>>,
    /// Number of this account's pages that a person looks at.
    pub(crate) focused: AtomicUsize,
    /// The name and the file of a backup that waits until the page fetches it.
    pub(crate) backup: Mutex<Option<(String, File)>>,
    /// Held while a backup is prepared.
    pub(crate) backup_turn: tokio::sync::Mutex<()>,
    pub(crate) summary: Mutex<AccountSummary>,
    /// Asks for a new summary after a change that no event reports.
    pub(crate) summary_outdated: Notify,
}

impl Deref for App {
    type Target = Parts;

    fn deref(&self) -> &Parts {
        &self.0
    }
}

impl App {
    pub(crate) fn new(window: &Arc<Window>, profile: Profile) -> Self {
        let settings = Arc::clone(&window.settings);
        let is_first = profile == window.profile;
        Self(Arc::new(Parts {
            window: Arc::clone(window),
            name: name_of(&profile),
            service: RpcService::new(window.host.account(&profile), DEFAULT_TIMEOUT),
            own_settings: if is_first { Arc::clone(&settings) } else { Arc::new(Settings::load(&profile)) },
            settings,
            uploads: Uploads::new(profile.dir().to_owned()),
            last_ordered: Mutex::default(),
            shown_chat: Mutex::default(),
            focused: AtomicUsize::new(0),
            backup: Mutex::default(),
            backup_turn: tokio::sync::Mutex::default(),
            summary: Mutex::new(AccountSummary::closed(&profile)),
            summary_outdated: Notify::new(),
            profile,
        }))
    }

    pub(crate) fn account(&self) -> &Account {
        self.service.account()
    }

    /// Returns whether a person looks at a page that shows this account.
    pub(crate) fn has_focus(&self) -> bool {
        self.focused.load(Ordering::Relaxed) > 0
    }

    /// Returns the settings of the program, with the last backup of this account.
    pub(crate) fn setting_values(&self) -> SettingValues {
        SettingValues { backup: self.own_settings.values().backup, ..self.settings.values() }
    }

    /// Returns the address of the account if the program has others, from which it must be told apart.
    pub(crate) fn label(&self) -> Option<String> {
        let is_needed = self.window.has_several_accounts.load(Ordering::Relaxed);
        self.summary.lock().address.clone().filter(|_| is_needed)
    }

    /// Returns the key of the chat that a page shows again after a reload.
    pub fn chat_to_resume(&self) -> Option<String> {
        self.shown_chat.lock().clone().filter(|_| self.account().is_open())
    }

    /// Deletes what the program has of an account whose vault is gone.
    pub(crate) fn forget_account(&self) {
        self.uploads.clear();
        *self.shown_chat.lock() = None;
        *self.backup.lock() = None;
        *self.summary.lock() = AccountSummary::closed(&self.profile);
        if self.own_settings.values().backup.is_some()
            && let Err(error) = self.own_settings.change(|values| values.backup = None)
        {
            tracing::warn!(%error, "cannot forget the last backup");
        }
    }
}
