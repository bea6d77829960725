//! The file that remembers the accounts of the window for the next start.

use std::path::PathBuf;

use anyhow::Result;
use posthouse_client::Profile;
use posthouse_runtime::fs;
use serde::{Deserialize, Serialize};

use crate::folder::{folder, write_private};

/// An account in the list.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct ListedAccount {
    /// The name of its profile.
    pub(crate) profile: String,
    /// Tells a locked account from the others.
    pub(crate) address: Option<String>,
    /// The profile whose place it takes when its first run is finished.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) replaces: Option<String>,
}

fn path(profile: &Profile) -> PathBuf {
    folder(profile).join("accounts.json")
}

/// Reads the list of the program that was started with a profile. Without a readable file it is empty.
pub(crate) fn load(profile: &Profile) -> Vec<ListedAccount> {
    let text = fs::read(path(profile)).unwrap_or_default();
    serde_json::from_slice(&text).unwrap_or_default()
}

/// Writes the list. An empty one has no file.
///
/// # Errors
/// The file cannot be written or deleted.
pub(crate) fn store(profile: &Profile, accounts: &[ListedAccount]) -> Result<()> {
    let path = path(profile);
    if !accounts.is_empty() {
        write_private(&path, &serde_json::to_string_pretty(accounts)?)?;
    } else if fs::exists(&path) {
        fs::remove_file(path)?;
    }
    Ok(())
}
