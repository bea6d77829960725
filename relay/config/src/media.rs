//! `[media]`: files of clients, where they are stored, and how much space they get.

use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::blob_settings::BlobSettings;
use super::problem::Problem;
use crate::storage::{StorageConfig, StoreConfig};

/// A mebibyte and a gibibyte, bytes.
const MIB: u64 = 1024 * 1024;
const GIB: u64 = 1024 * MIB;
/// Days for which files are kept longer than messages, because a message may arrive on its last day.
const LONGER_THAN_MESSAGES: u64 = 7;
/// The folder for files in the data folder.
const FOLDER: &str = "media";

/// Returns the bytes that a file may take on the relay: padding, tags and the list of chunks add up to an
/// eighth.
fn with_padding(file: u64) -> u64 {
    file.saturating_add(file / 8)
}

/// Files, before validation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct MediaConfig {
    /// MiB of the largest file.
    pub max_file_mb: u64,
    /// MiB of all files of one account.
    pub quota_mb_per_account: u64,
    /// GiB of all files.
    pub total_gb: u64,
    /// The last part of the space that is reserved for accounts with few files, percent.
    pub reserve_percent: u8,
    /// GiB that stay free on the disk.
    pub min_free_gb: u64,
    /// Days for which a file is kept.
    pub days: Option<u64>,
    /// Days for which parts of other relays' files are kept after they were read.
    pub cache_days: u64,
    /// New files of one account per minute.
    pub files_per_minute: u32,
    /// A folder, or `s3://bucket/prefix`.
    pub store: Option<String>,
    /// URL of the S3-compatible server.
    pub endpoint: Option<String>,
    /// Region of the bucket.
    pub region: Option<String>,
    /// Whether the bucket is named in the path of URLs.
    pub path_style: Option<bool>,
    /// A file with the access key.
    pub access_key_file: Option<PathBuf>,
    /// Whether clients download from the bucket themselves.
    pub redirect: bool,
}

impl Default for MediaConfig {
    fn default() -> Self {
        Self {
            max_file_mb: 4096,
            quota_mb_per_account: 8192,
            total_gb: 32,
            reserve_percent: 25,
            min_free_gb: 2,
            days: None,
            cache_days: 7,
            files_per_minute: 60,
            store: None,
            endpoint: None,
            region: None,
            path_style: None,
            access_key_file: None,
            redirect: false,
        }
    }
}

/// The validated section `[media]`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MediaSettings {
    /// The limits.
    pub limits: BlobSettings,
    /// Where the files are stored.
    pub storage: StorageConfig,
    /// Warnings: settings that work, but should be changed.
    pub notes: Vec<Problem>,
}

impl MediaConfig {
    /// Validates all values, for a relay with this data folder that keeps messages for `retention_days`.
    pub(super) fn settings(
        &self,
        data: &Path,
        retention_days: u64,
        problems: &mut Vec<Problem>,
    ) -> Option<MediaSettings> {
        let days = self.days.unwrap_or(retention_days.saturating_add(LONGER_THAN_MESSAGES));
        let each = [
            ("media.max_file_mb", self.max_file_mb),
            ("media.quota_mb_per_account", self.quota_mb_per_account),
            ("media.days", days),
            ("media.files_per_minute", u64::from(self.files_per_minute)),
        ];
        for (key, _) in each.iter().filter(|(_, value)| *value == 0) {
            let fix = "set it to 1 or more; to turn off file storage, set media.total_gb = 0";
            problems.push(Problem::new(*key, "with 0, no one could send a file", fix));
        }
        if self.reserve_percent > 100 {
            let fix = "set it to a number from 0 to 100";
            problems.push(Problem::new("media.reserve_percent", "it is more than all the space", fix));
        }
        let limits = BlobSettings {
            max_file: self.max_file_mb.saturating_mul(MIB),
            quota: self.quota_mb_per_account.saturating_mul(MIB),
            total: self.total_gb.saturating_mul(GIB),
            reserve_percent: self.reserve_percent,
            min_free: self.min_free_gb.saturating_mul(GIB),
            days,
            cache_days: self.cache_days,
            files_per_minute: self.files_per_minute,
        };
        let store = StoreConfig {
            store: self.store.clone(),
            endpoint: self.endpoint.clone(),
            region: self.region.clone(),
            path_style: self.path_style,
            access_key_file: self.access_key_file.clone(),
            redirect: self.redirect,
        };
        let mut notes = Vec::new();
        if limits.total > 0 && limits.quota < with_padding(limits.max_file) {
            let what = "the account quota is too small for the largest allowed file, because files are stored \
                 with padding";
            let fix = format!("set it to {} or more", with_padding(limits.max_file).div_ceil(MIB));
            notes.push(Problem::new("media.quota_mb_per_account", what, fix));
        }
        let environment = |name: &str| std::env::var(name).ok();
        let storage = store.settings(&data.join(FOLDER), environment, problems, &mut notes)?;
        Some(MediaSettings { limits, storage, notes })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_outlive_messages_by_default() {
        let mut problems = Vec::new();
        let settings = MediaConfig::default().settings(Path::new("data"), 30, &mut problems).unwrap();
        assert_eq!((settings.limits.days, problems), (37, vec![]));
        assert_eq!(settings.storage, StorageConfig::Folder("data/media".into()));
    }

    #[test]
    fn an_account_has_space_for_the_largest_file() {
        let noted = |quota_mb_per_account, total_gb| {
            let config = MediaConfig { quota_mb_per_account, total_gb, ..MediaConfig::default() };
            let settings = config.settings(Path::new("data"), 30, &mut Vec::new()).unwrap();
            settings.notes.iter().map(ToString::to_string).collect::<String>()
        };
        let default = MediaConfig::default();
        assert_eq!(noted(default.quota_mb_per_account, default.total_gb), "");
        assert!(noted(4096, 32).contains("set it to 4608 or more"), "{}", noted(4096, 32));
        assert_eq!((noted(4608, 32), noted(4096, 0)), (String::new(), String::new()));
    }

    #[test]
    fn a_relay_without_files_says_so_with_one_key() {
        let mut problems = Vec::new();
        let config = MediaConfig { max_file_mb: 0, ..MediaConfig::default() };
        config.settings(Path::new("data"), 30, &mut problems);
        assert!(problems[0].to_string().contains("media.total_gb = 0"), "{problems:?}");
    }
}
