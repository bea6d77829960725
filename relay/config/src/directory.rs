//! `[directory]`: what the relay tells its users about each other.

use posthouse_spec::Domain;
use serde::{Deserialize, Serialize};

use crate::form::Form;

/// The directory, before validation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DirectoryConfig {
    /// Whether users can find each other, their teams and listed groups.
    pub enabled: bool,
    /// Whether listed people need not accept each other.
    pub colleagues: bool,
    /// Relays with which the directory is shared.
    pub partners: Vec<String>,
    /// Days after which a person is deleted whom SCIM has deleted, or whose stay as a guest is over.
    pub delete_after_days: u32,
}

impl Default for DirectoryConfig {
    fn default() -> Self {
        Self { enabled: false, colleagues: true, partners: Vec::new(), delete_after_days: 30 }
    }
}

/// The directory.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DirectorySettings {
    /// Whether users can find each other, their teams and listed groups.
    pub enabled: bool,
    /// Whether listed people need not accept each other.
    pub colleagues: bool,
    /// Relays with which the directory is shared.
    pub partners: Vec<Domain>,
    /// Time between the removal of a person and their deletion, milliseconds.
    pub delete_after_ms: u64,
}

impl DirectoryConfig {
    /// Validates all values.
    pub(super) fn settings(&self, form: &mut Form) -> DirectorySettings {
        if !self.enabled && !self.partners.is_empty() {
            form.wrong(
                "directory.partners",
                "there is no directory to share",
                "set directory.enabled = true",
            );
        }
        let partner = |text: &String| form.parsed("directory.partners", text, Domain::written);
        DirectorySettings {
            enabled: self.enabled,
            colleagues: self.colleagues,
            partners: self.partners.iter().filter_map(partner).collect(),
            delete_after_ms: u64::from(self.delete_after_days) * 24 * 60 * 60 * 1000,
        }
    }
}
