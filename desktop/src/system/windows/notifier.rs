//! Notifications, as toasts.

use std::collections::{HashMap, VecDeque};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::PathBuf;

use anyhow::Result;
use posthouse_client::Profile;
use windows::Data::Xml::Dom::XmlDocument;
use windows::Foundation::TypedEventHandler;
use windows::UI::Notifications::{ToastNotification, ToastNotificationManager};
use windows_registry::CURRENT_USER;

use crate::system::toast::content;
use crate::system::{MAX_CHATS, Notice};

/// The Application User Model ID by which Windows knows the sender of toasts.
const SENDER: &str = "Posthouse.Desktop";
/// The key with the name and the icon of that sender.
pub(super) const SENDER_KEY: &str = r"Software\Classes\AppUserModelId\Posthouse.Desktop";
const ICON: &[u8] = include_bytes!("../../../../packaging/windows/posthouse.ico");

/// Shows the notifications of an account.
pub(crate) struct Notifier {
    profile: PathBuf,
    /// The newest toasts. Without a link, a click is reported only while its toast exists.
    shown: VecDeque<ToastNotification>,
    /// Those of them that ring, by their chats.
    ringing: HashMap<String, ToastNotification>,
}

impl Notifier {
    pub(crate) fn new(profile: &Profile) -> Self {
        Self { profile: profile.dir().to_owned(), shown: VecDeque::new(), ringing: HashMap::new() }
    }

    /// Shows a notification in the place of the last one of its chat.
    pub(crate) fn show(&mut self, notice: Notice) {
        if let Err(error) = tokio::task::block_in_place(|| self.try_show(notice)) {
            tracing::info!(%error, "cannot show a notification");
        }
    }

    /// Withdraws the notification of a chat if it rings.
    pub(crate) fn stop_ringing(&mut self, chat: &str) {
        if let Some(toast) = self.ringing.remove(chat) {
            hide(&toast);
        }
    }

    fn try_show(&mut self, notice: Notice) -> Result<()> {
        if self.shown.is_empty() {
            self.register()?;
        }
        let document = XmlDocument::new()?;
        document
            .LoadXml(&content(&notice.title, &notice.text, notice.link.as_deref(), notice.rings).into())?;
        let toast = ToastNotification::CreateToastNotification(&document)?;
        // A toast replaces the one with its tag, which is short.
        let mut chat = DefaultHasher::new();
        (&self.profile, &notice.chat).hash(&mut chat);
        let tag = format!("{:x}", chat.finish()).into();
        toast.SetTag(&tag)?;
        if notice.rings {
            self.ringing.insert(notice.chat.clone(), toast.clone());
        }
        // This event is reliable only while the toast is on the screen, and not in the notification centre.
        if notice.link.is_none() {
            toast.Activated(&TypedEventHandler::new(move |_, _| {
                (notice.on_click)();
                Ok(())
            }))?;
        }
        ToastNotificationManager::CreateToastNotifierWithId(&SENDER.into())?.Show(&toast)?;
        self.shown.retain(|older| older.Tag().is_ok_and(|older| older != tag));
        self.shown.truncate(MAX_CHATS - 1);
        self.shown.push_front(toast);
        Ok(())
    }

    /// Tells Windows the name and the icon of the sender. So toasts also work without the installer.
    fn register(&self) -> Result<()> {
        let icon = std::path::absolute(self.profile.join("desktop/posthouse.ico"))?;
        let sender = CURRENT_USER.create(SENDER_KEY)?;
        sender.set_string("DisplayName", "Posthouse")?;
        // A toast does without it.
        let _ = std::fs::write(&icon, ICON);
        Ok(sender.set_string("IconUri", icon.to_string_lossy())?)
    }
}

impl Drop for Notifier {
    /// Withdraws the toasts. Nobody would answer a click, and Windows would keep their texts.
    fn drop(&mut self) {
        self.shown.iter().for_each(hide);
    }
}

fn hide(toast: &ToastNotification) {
    // The user may have dismissed it.
    let _ =
        ToastNotificationManager::CreateToastNotifierWithId(&SENDER.into()).and_then(|all| all.Hide(toast));
}
