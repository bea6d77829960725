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
    /// The text size, in percent.
    pub(crate) text_size: u16,
    /// `en`, `de`, or `null` for the browser's language.
    pub(crate) language: Option<String>,
    /// What a notification shows.
    pub(crate) notifications: Notifications,
    /// Whether the app starts automatically when the user logs in.
    pub autostart: bool,
    /// Locks the vault after no window has had the focus for this many minutes. 0 means never.
    pub(crate) lock_after: u64,
    /// The playback speed of voice messages, in percent.
    pub(crate) voice_speed: u16,
    /// The texts for notifications and the tray menu, in the user's language.
    pub texts: Texts,
    /// The file and time of the last backup.
    pub(crate) backup: Option<LastBackup>,
    /// The recently used emoji and the preferred skin tone.
    pub(crate) emoji: EmojiChoices,
}

/// The settings to change. Omitted settings stay as they are.
#[derive(Debug, Deserialize)]
pub(crate) struct SettingChanges {
    /// `system`, `light` or `dark`.
    theme: Option<String>,
    /// The text size, in percent.
    text_size: Option<u16>,
    /// `en`, `de`, or `null` for the browser's language.
    #[serde(default, deserialize_with = "present")]
    language: Option<Option<String>>,
    /// What a notification shows.
    notifications: Option<Notifications>,
    /// Whether the app starts automatically when the user logs in.
    pub(crate) autostart: Option<bool>,
    /// Locks the vault after no window has had the focus for this many minutes. 0 means never.
    lock_after: Option<u64>,
    /// The playback speed of voice messages, in percent.
    voice_speed: Option<u16>,
    /// The texts for notifications and the tray menu, in the user's language.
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

/// Texts that are shown outside the page, in notifications and the tray menu.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Texts {
    /// Shown in a notification instead of the message text.
    pub(crate) message: String,
    /// Shown after the sender's name in a notification of a message request.
    pub(crate) request: String,
    /// Shown after the sender's name in a notification of a join request.
    pub(crate) applicant: String,
    /// Shown after the chat's name when a message could not be sent.
    pub(crate) failed: String,
    /// Shown after a person's name when they react to one of the user's messages. `{reaction}` stands for the reaction, and `{text}`
    /// for the beginning of the message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) reaction: Option<String>,
    /// Shown instead of `reaction` if the message has no text, or its text must not be shown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) reacted: Option<String>,
    /// Shown after the caller's name while a call rings.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) incoming_call: Option<String>,
    /// Shown after the caller's name when a call was missed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) missed_call: Option<String>,
    /// Shown after the caller's name for a call that can be joined but does not ring, such as one in a large group.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) running_call: Option<String>,
    /// The tray menu item that opens the window.
    pub open: String,
    /// The tray menu item that quits the app.
    pub quit: String,
}

impl Default for Texts {
    fn default() -> Self {
        Self {
            message: "New message".into(),
            request: "wants to message you".into(),
            applicant: "wants to join".into(),
            failed: "A message was not sent".into(),
            reaction: None,
            reacted: None,
            incoming_call: None,
            missed_call: None,
            running_call: None,
            open: "Open".into(),
            quit: "Quit".into(),
        }
    }
}

/// A saved backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LastBackup {
    /// The path of the backup file, or only its name if the browser saved it.
    pub(crate) file: String,
    /// When the backup was created, in milliseconds since 1970.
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
