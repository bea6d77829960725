//! Settings of the window and of the program. They contain no secret and no message.

use std::path::PathBuf;

use anyhow::Result;
use parking_lot::Mutex;
use posthouse_client::Profile;
use posthouse_runtime::fs;
use serde::{Deserialize, Deserializer, Serialize};

use crate::emoji_choices::EmojiChoices;
use crate::folder::{folder, write_private};

/// What a notification shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Notifications {
    /// Sender and text.
    #[default]
    Text,
    /// Only the sender.
    Sender,
    /// Only that there is a message.
    Hidden,
    /// No notifications.
    Off,
}

/// The settings.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SettingValues {
    /// `system`, `light` or `dark`.
    pub(crate) theme: String,
    /// Size of the text, percent.
    pub(crate) text_size: u16,
    /// `en`, `de`, or that of the browser.
    pub(crate) language: Option<String>,
    /// What a notification shows.
    pub(crate) notifications: Notifications,
    /// Whether the program starts with the desktop.
    pub autostart: bool,
    /// Minutes without a look at the window after which the vault is closed; 0: never.
    pub(crate) lock_after: u64,
    /// Speed of voice messages, percent.
    pub(crate) voice_speed: u16,
    /// Texts of notifications and of the tray, in the language of the page.
    pub texts: Texts,
    /// The last backup: the file, and when it was written.
    pub(crate) backup: Option<LastBackup>,
    /// Recent emoji, and the skin tone.
    pub(crate) emoji: EmojiChoices,
}

/// Settings to change. The others stay as they are.
#[derive(Debug, Deserialize)]
pub(crate) struct SettingChanges {
    /// `system`, `light` or `dark`.
    theme: Option<String>,
    /// Size of the text, percent.
    text_size: Option<u16>,
    /// `null` selects the language of the browser.
    #[serde(default, deserialize_with = "present")]
    language: Option<Option<String>>,
    /// What a notification shows.
    notifications: Option<Notifications>,
    /// Whether the program starts with the desktop.
    pub(crate) autostart: Option<bool>,
    /// Minutes without a look at the window after which the vault is closed; 0: never.
    lock_after: Option<u64>,
    /// Speed of voice messages, percent.
    voice_speed: Option<u16>,
    /// Texts of notifications and of the tray, in the language of the page.
    texts: Option<Texts>,
}

/// Tells a field that is `null` from one that is absent.
fn present<'de, D: Deserializer<'de>>(field: D) -> Result<Option<Option<String>>, D::Error> {
    Option::deserialize(field).map(Some)
}

impl SettingChanges {
    pub(crate) fn apply(self, values: &mut SettingValues) {
        fn set<T>(value: &mut T, change: Option<T>) {
            if let Some(change) = change {
                *value = change;
            }
        }
        set(&mut values.theme, self.theme);
        set(&mut values.text_size, self.text_size);
        set(&mut values.language, self.language);
        set(&mut values.notifications, self.notifications);
        set(&mut values.autostart, self.autostart);
        set(&mut values.lock_after, self.lock_after);
        set(&mut values.voice_speed, self.voice_speed);
        set(&mut values.texts, self.texts);
    }
}

/// Texts that are shown outside of the page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Texts {
    /// Stands in a notification instead of the text of a message.
    pub(crate) message: String,
    /// Follows the name of a stranger in a notification.
    pub(crate) request: String,
    /// Follows the name of somebody who asks to join a group.
    pub(crate) applicant: String,
    /// Follows the name of a chat in which a message has failed.
    pub(crate) failed: String,
    /// The item of the tray that opens the window.
    pub open: String,
    /// The item of the tray that ends the program.
    pub quit: String,
}

impl Default for Texts {
    fn default() -> Self {
        Self {
            message: "New message".into(),
            request: "wants to write to you".into(),
            applicant: "wants to join".into(),
            failed: "A message was not sent".into(),
            open: "Open".into(),
            quit: "Quit".into(),
        }
    }
}

/// A backup that was written.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LastBackup {
    /// The path of its file, or only the name if the browser has saved it.
    pub(crate) file: String,
    /// Milliseconds since 1970.
    pub(crate) written: u64,
}

impl Default for SettingValues {
    fn default() -> Self {
        Self {
            theme: "system".into(),
            text_size: 100,
            language: None,
            notifications: Notifications::default(),
            autostart: false,
            lock_after: 0,
            voice_speed: 100,
            texts: Texts::default(),
            backup: None,
            emoji: EmojiChoices::default(),
        }
    }
}

/// The stored settings.
pub struct Settings {
    path: PathBuf,
    values: Mutex<SettingValues>,
}

impl Settings {
    /// Reads the settings. Without a readable file they are the default ones.
    pub fn load(profile: &Profile) -> Self {
        let path = folder(profile).join("settings.json");
        let values = fs::read(&path).ok().and_then(|text| serde_json::from_slice(&text).ok());
        Self { path, values: Mutex::new(values.unwrap_or_default()) }
    }

    /// Returns the settings.
    pub fn values(&self) -> SettingValues {
        self.values.lock().clone()
    }

    /// Changes some settings. Returns all.
    ///
    /// # Errors
    /// The file cannot be written.
    pub(crate) fn change(&self, change: impl FnOnce(&mut SettingValues)) -> Result<SettingValues> {
        let mut values = self.values.lock();
        let mut changed = values.clone();
        change(&mut changed);
        write_private(&self.path, &serde_json::to_string_pretty(&changed)?)?;
        *values = changed.clone();
        Ok(changed)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_change_leaves_absent_settings_and_null_resets_the_language() {
        let mut values = SettingValues { language: Some("de".into()), ..SettingValues::default() };
        let mut change = |changes| {
            serde_json::from_value::<SettingChanges>(changes).unwrap().apply(&mut values);
            (values.text_size, values.language.clone())
        };
        assert_eq!(change(json!({ "text_size": 120 })), (120, Some("de".into())));
        assert_eq!(change(json!({ "language": null })), (120, None));
    }
}
