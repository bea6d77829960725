//! The running program: the server's secrets, its windows, and what it does for them.

use std::any::Any;
use std::io::Write as _;
use std::path::PathBuf;
use std::sync::Arc;

use anyhow::Result;
use posthouse_client::{Profile, Unlock};
use posthouse_platform::Native;
use posthouse_service::account::Account;
use posthouse_window::folder::name_of;
use posthouse_window::{Accounts, Host, Notice, NoticeKind, Window};
use tokio::runtime::Handle;

use crate::access::{Access, Target};
use crate::instance::{self, InstanceAddress};
use crate::notification_links::NotificationLinks;
use crate::system::{self, Notifier};
use crate::{launcher, window};

/// The running program.
pub(crate) struct Program {
    /// The profile that it was started with. Its folder has the data of the browser.
    profile: Profile,
    key_file: Option<Unlock>,
    address: InstanceAddress,
    pub(crate) access: Access,
    pub(crate) notification_links: NotificationLinks,
}

/// The program with its accounts.
#[derive(Clone)]
pub(crate) struct Running {
    pub(crate) program: Arc<Program>,
    pub(crate) accounts: Accounts,
}

impl Program {
    pub(crate) fn new(profile: Profile, key_file: Option<Unlock>, address: InstanceAddress) -> Arc<Self> {
        Arc::new(Self {
            access: Access::new(address.port, address.secret.clone()),
            notification_links: NotificationLinks::default(),
            address,
            key_file,
            profile,
        })
    }

    /// Opens a window.
    ///
    /// # Errors
    /// No browser was found; the message names a file that opens the page.
    pub(crate) async fn show_window(self: &Arc<Self>, target: Target) -> Result<()> {
        let program = Arc::clone(self);
        tokio::task::spawn_blocking(move || window::open(&program.access, &target, &program.profile)).await?
    }

    /// Shows a window in front of everything else. Programs cannot raise the window of a browser, so a new one takes the place of
    /// the others.
    pub(crate) async fn raise(self: Arc<Self>, window: Arc<Window>, target: Target) {
        window.close_pages();
        if let Err(error) = self.show_window(target).await {
            tracing::warn!(%error, "cannot open a window");
        }
    }
}

impl Host for Program {
    fn account(&self, profile: &Profile) -> Account {
        Account::new(Native, profile.clone(), self.key_file.clone())
    }

    fn notifier(self: Arc<Self>, window: &Arc<Window>, profile: &Profile) -> Box<dyn FnMut(Notice) + Send> {
        let (mut notifier, window, profile) = (Notifier::new(profile), Arc::clone(window), name_of(profile));
        Box::new(move |Notice { kind, chat, title, text }| {
            if kind == NoticeKind::RingEnded {
                return notifier.stop_ringing(&chat);
            }
            let target =
                Target { profile: profile.clone(), show: Some(chat.clone()).filter(|chat| !chat.is_empty()) };
            let link = launcher::takes_clicks_as_links(&self.profile)
                .then(|| self.notification_links.link_to(&target));
            let (program, clicked, runtime) = (Arc::clone(&self), Arc::clone(&window), Handle::current());
            let on_click = Arc::new(move || {
                runtime.spawn(Arc::clone(&program).raise(Arc::clone(&clicked), target.clone()));
            });
            notifier.show(system::Notice {
                chat,
                title,
                text,
                rings: kind == NoticeKind::Ring,
                action: window.settings.values().texts.open,
                link,
                on_click,
            });
        })
    }

    fn claim(&self, profile: &Profile) -> Option<Box<dyn Any + Send>> {
        Some(Box::new(instance::claim(profile, &self.address)?))
    }

    fn documents(&self) -> Option<PathBuf> {
        posthouse_platform::system::documents().or_else(std::env::home_dir)
    }

    fn install(&self) -> Result<()> {
        launcher::install(&self.profile)
    }

    fn set_autostart(&self, is_on: bool) -> Result<()> {
        launcher::set_autostart(&self.profile, is_on)
    }

    fn open_link(&self, link: &str) -> bool {
        window::open_link(link)
    }
}

/// Writes a line to standard output, which may be closed.
pub(crate) fn say(line: &str) {
    let _ = writeln!(std::io::stdout(), "{line}");
}
