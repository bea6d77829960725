//! The settings that all nodes of a cluster should share, because those of the owner count for the whole relay.

use super::raw::{DAY_MS, MIB};
use super::settings::Settings;
use crate::storage::StorageConfig;

impl Settings {
    /// Returns these settings as lines `key = value`. None is a secret.
    pub fn shared(&self) -> String {
        let (media, rates) = (&self.media.limits, &self.rates);
        let place = match &self.media.storage {
            StorageConfig::Folder(_) => "a folder".to_owned(),
            StorageConfig::S3(bucket) => format!("s3://{}/{}", bucket.bucket, bucket.prefix),
        };
        let issuer = self.sign_in.as_ref().map(|sign_in| sign_in.issuer.clone());
        let servers: Vec<_> = self.postgres.iter().flat_map(|database| database.server_names()).collect();
        let settings = [
            ("registration", self.registration.name().to_owned()),
            ("public_url", self.public_url.clone().unwrap_or_default()),
            ("codes.invite", self.codes.as_ref().is_some_and(|codes| codes.invite).to_string()),
            ("sign_in.issuer", issuer.unwrap_or_default()),
            ("limits.retention_days", (self.retention_ms / DAY_MS).to_string()),
            ("limits.registrations_per_minute", rates.registrations.to_string()),
            ("limits.logins_per_minute", rates.logins.to_string()),
            ("limits.claims_per_minute", rates.claims.to_string()),
            ("media.store", place),
            ("media.days", media.days.to_string()),
            ("media.max_file_mb", (media.max_file / MIB).to_string()),
            ("media.quota_mb_per_account", (media.quota / MIB).to_string()),
            ("media.total_gb", (media.total / MIB / 1024).to_string()),
            ("store.servers", servers.join(", ")),
        ];
        settings.map(|(key, value)| format!("{key} = {value}\n")).concat()
    }
}
