//! The accounts of the window. All are connected, whichever of them a page shows.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures::future::join_all;
use parking_lot::Mutex;
use posthouse_client::{Client, Profile};
use posthouse_runtime::fs;
use posthouse_runtime::task::{AbortOnDropHandle, spawn};
use posthouse_runtime::time::{Instant, sleep};
use posthouse_service::account::Phase;
use posthouse_service::failure::{Exit, Failure};

use crate::account_list::{self, ListedAccount};
use crate::app::App;
use crate::folder::{create_private, name_of};
use crate::notifications;
use crate::summary::{self, AccountSummary};
use crate::window::Window;

/// Maximum number of accounts in a window. Each has a digit as its shortcut.
const MAX_ACCOUNTS: usize = 9;
/// Interval at which it is checked whether somebody looks at a window.
const LOCK_INTERVAL: Duration = Duration::from_secs(10);

/// The accounts, of which there is always at least one. Clones share them.
#[derive(Clone)]
pub struct Accounts {
    /// What they share.
    pub window: Arc<Window>,
    running: Arc<Mutex<Vec<Running>>>,
}

/// An account, and the tasks that end when it leaves the window.
struct Running {
    app: App,
    _tasks: [AbortOnDropHandle<()>; 2],
}

impl Accounts {
    /// Starts the remembered accounts that still have a vault, or else that of the program's profile. Their vaults are closed.
    ///
    /// The profile `wanted` is kept even without a vault, because the web app restarts its worker when an account is added.
    pub fn start(window: Arc<Window>, wanted: Option<&str>) -> Self {
        let accounts = Self { window, running: Arc::default() };
        let own = &accounts.window.profile;
        {
            let mut running = accounts.running.lock();
            for ListedAccount { profile: name, address, replaces } in
                account_list::load(own).into_iter().take(MAX_ACCOUNTS)
            {
                let is_wanted = wanted == Some(&name);
                let Some(profile) =
                    accounts.locate(&name).ok().filter(|profile| is_wanted || Client::exists(profile))
                else {
                    continue;
                };
                if !running.iter().any(|other| other.app.profile == profile) {
                    running.push(accounts.run(profile, address, replaces.filter(|_| is_wanted)));
                }
            }
            if running.is_empty() {
                running.push(accounts.run(own.clone(), None, None));
            }
            accounts.window.has_several_accounts.store(running.len() > 1, Ordering::Relaxed);
        }
        accounts
    }

    /// Tries to open the vaults of all profiles but `first`. Then closes all whenever nobody has used a window for the time
    /// in the settings.
    pub async fn keep(self, first: String) {
        join_all(self.all().iter().filter(|app| app.name != first).map(|app| self.try_unlock(app))).await;
        let mut used = Instant::now();
        loop {
            sleep(LOCK_INTERVAL).await;
            let (minutes, all) = (self.window.settings.values().lock_after, self.all());
            if self.window.is_in_use() || !all.iter().any(|app| app.account().is_open()) {
                used = Instant::now();
            } else if minutes > 0 && used.elapsed() >= Duration::from_secs(minutes * 60) {
                self.lock().await;
            }
        }
    }

    /// Returns the accounts in the order in which they were added.
    pub(crate) fn all(&self) -> Vec<App> {
        self.running.lock().iter().map(|running| running.app.clone()).collect()
    }

    pub(crate) fn summaries(&self) -> Vec<AccountSummary> {
        self.all().iter().map(|app| app.summary.lock().clone()).collect()
    }

    /// Returns the profile of each account, with its number of requests and of chats that wait for the person.
    pub fn unread(&self) -> Vec<(String, usize)> {
        self.summaries().into_iter().map(|summary| (summary.profile, summary.unread)).collect()
    }

    /// Returns the account of a profile, if it is in the window.
    pub fn find(&self, name: &str) -> Option<App> {
        self.all().into_iter().find(|app| app.name == name)
    }

    /// Returns the account that a window shows if it asks for a profile.
    pub fn find_or_first(&self, name: &str) -> App {
        self.find(name).unwrap_or_else(|| self.running.lock()[0].app.clone())
    }

    /// Returns the names of the profiles on this machine that have a vault, and are not in the window.
    pub(crate) fn other_profiles(&self) -> Vec<String> {
        let home = self.window.profile.dir().parent().and_then(|home| fs::read_dir(home).ok());
        let names = home.into_iter().flatten().filter_map(|entry| entry.ok()?.file_name().into_string().ok());
        let has_vault = |name: &str| self.locate(name).is_ok_and(|profile| Client::exists(&profile));
        let mut names: Vec<_> = names.filter(|name| has_vault(name) && self.find(name).is_none()).collect();
        names.sort();
        names
    }

    /// Adds a profile of this machine, and opens its vault if that needs no passphrase.
    ///
    /// # Errors
    /// The profile has no vault, or the window is full.
    pub(crate) async fn add_existing(&self, name: &str) -> Result<App, Failure> {
        let profile = self.locate(name)?;
        if !Client::exists(&profile) {
            return Err(Failure::new(
                Exit::NotFound,
                "no-vault",
                format!("the profile {name} has no account"),
            ));
        }
        let app = self.add(profile, None, None)?;
        self.try_unlock(&app).await;
        Ok(app)
    }

    /// Adds an empty profile for a first run. Once its vault is open, it takes the place of the account `replaces`.
    ///
    /// # Errors
    /// Its folder cannot be created, or the window is full.
    pub(crate) fn add_new(&self, replaces: Option<String>) -> Result<App, Failure> {
        let mut number = 2;
        let profile = loop {
            let profile = self.locate(&format!("account-{number}"))?;
            let has_files = fs::read_dir(profile.dir()).is_ok_and(|mut files| files.next().is_some());
            if !has_files && self.find(&name_of(&profile)).is_none() {
                break profile;
            }
            number += 1;
        };
        let replaced = replaces.as_deref().and_then(|name| self.find(name));
        let address = replaced.and_then(|app| app.summary.lock().address.clone());
        let app = self.add(profile, address, replaces)?;
        create_private(app.profile.dir()).map_err(failed)?;
        Ok(app)
    }

    /// Closes an account, and takes it out of the window. Its vault stays, unless its first run has never succeeded.
    ///
    /// # Errors
    /// It is the only account, or a vault fails.
    pub(crate) async fn remove(&self, name: &str) -> Result<(), Failure> {
        let removed = {
            let mut running = self.running.lock();
            let Some(at) = running.iter().position(|running| running.app.name == name) else { return Ok(()) };
            if running.len() == 1 {
                return Err(Failure::usage("last-account", "you cannot remove the only account in the app"));
            }
            running.remove(at).app
        };
        self.remember();
        removed.account().lock().await;
        removed.account().cancel_first_run().await?;
        // Fails if the folder has any content, and then it stays.
        let _ = fs::remove_dir(removed.profile.dir());
        Ok(())
    }

    /// Forgets an account whose vault was deleted. The only account stays in the window, for a first run.
    ///
    /// # Errors
    /// As for [`Self::remove`].
    pub(crate) async fn forget(&self, app: &App) -> Result<(), Failure> {
        app.forget_account();
        if self.all().len() > 1 {
            return Box::pin(self.remove(&app.name)).await;
        }
        self.remember();
        Ok(())
    }

    /// Closes all vaults.
    pub async fn lock(&self) {
        join_all(self.all().iter().map(|app| app.account().lock())).await;
    }

    fn locate(&self, name: &str) -> Result<Profile, Failure> {
        Ok(Profile::locate(self.window.profile.dir().parent(), name)?)
    }

    fn add(
        &self,
        profile: Profile,
        address: Option<String>,
        replaces: Option<String>,
    ) -> Result<App, Failure> {
        let mut running = self.running.lock();
        if let Some(known) = running.iter().find(|running| running.app.profile == profile) {
            return Ok(known.app.clone());
        }
        if running.len() >= MAX_ACCOUNTS {
            let message = format!("the app can hold at most {MAX_ACCOUNTS} accounts: remove one first");
            return Err(Failure::usage("too-many-accounts", message));
        }
        let added = self.run(profile, address, replaces);
        let app = added.app.clone();
        running.push(added);
        drop(running);
        self.remember();
        Ok(app)
    }

    fn run(&self, profile: Profile, address: Option<String>, replaces: Option<String>) -> Running {
        let app = App::new(&self.window, profile);
        {
            let mut summary = app.summary.lock();
            (summary.address, summary.replaces) = (address, replaces);
        }
        let tasks = [spawn(notifications::follow(app.clone())), spawn(self.clone().follow(app.clone()))];
        Running { app, _tasks: tasks.map(AbortOnDropHandle::new) }
    }

    /// Opens the vault of an account if that needs no passphrase.
    pub async fn try_unlock(&self, app: &App) {
        app.account().try_unlock().await;
        // The key file is meant for the program's own profile. Another one may have its key elsewhere.
        let why = app.account().status().await.why;
        if app.profile != self.window.profile && why.is_some_and(|why| why.code == "other-unlock") {
            app.account().try_keyring().await;
        }
    }

    /// Keeps the summary of an account current.
    async fn follow(self, app: App) {
        let AccountSummary { phase, replaces, .. } = app.summary.lock().clone();
        if phase == Phase::New {
            app.account().until_open().await;
        }
        if let Some(replaced) = replaces
            && let Err(error) = Box::pin(self.remove(&replaced)).await
        {
            tracing::warn!(%error, "cannot remove the account that was recovered");
        }
        let _claim = self.window.host.claim(&app.profile);
        let report = |mut summary: AccountSummary| {
            let mut known = app.summary.lock();
            // A profile without a vault has no address any more.
            summary.address =
                summary.address.or_else(|| known.address.clone()).filter(|_| summary.phase != Phase::New);
            let before = std::mem::replace(&mut *known, summary.clone());
            drop(known);
            if before.address != summary.address {
                self.remember();
            } else if before != summary {
                self.window.accounts_changed.send_replace(());
            }
        };
        Box::pin(summary::follow(&app.service, &app.profile, &app.summary_outdated, report)).await;
    }

    /// Stores the list for the next start, and tells the windows.
    fn remember(&self) {
        // The lock also keeps two writers apart.
        let running = self.running.lock();
        let is_default = matches!(&running[..], [only] if only.app.profile == self.window.profile);
        let listed = running.iter().filter(|_| !is_default).map(|Running { app, .. }| {
            let AccountSummary { address, replaces, .. } = app.summary.lock().clone();
            ListedAccount { profile: app.name.clone(), address, replaces }
        });
        if let Err(error) = account_list::store(&self.window.profile, &listed.collect::<Vec<_>>()) {
            tracing::warn!(%error, "cannot remember the accounts for the next start");
        }
        self.window.has_several_accounts.store(running.len() > 1, Ordering::Relaxed);
        self.window.accounts_changed.send_replace(());
    }
}

/// Returns the failure of something that only this program does.
pub(crate) fn failed(error: impl std::fmt::Display) -> Failure {
    Failure::new(Exit::Other, "desktop", error.to_string())
}
