//! The configuration of a gateway, a TOML file.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use serde::Deserialize;

/// A gateway.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GatewayConfig {
    /// Where it listens for relays, behind a proxy that speaks TLS.
    #[serde(default = "default_listen")]
    pub listen: SocketAddr,
    /// The file with its key. It is made at the first start.
    pub key_file: PathBuf,
    /// Apps for Google's service, by name.
    #[serde(default)]
    pub fcm: BTreeMap<String, FcmConfig>,
    /// Apps for Apple's service, by name.
    #[serde(default)]
    pub apns: BTreeMap<String, ApnsConfig>,
}

fn default_listen() -> SocketAddr {
    ([127, 0, 0, 1], 6483).into()
}

/// An app for Google's service.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FcmConfig {
    /// The JSON file of the service account.
    pub service_account: PathBuf,
    /// The URL of the service, if it is not Google's.
    #[serde(default = "default_fcm")]
    pub url: String,
}

fn default_fcm() -> String {
    "https://fcm.googleapis.com".into()
}

/// An app for Apple's service.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ApnsConfig {
    /// The file with the signing key (.p8).
    pub key: PathBuf,
    /// The id of the key.
    pub key_id: String,
    /// The id of the team.
    pub team_id: String,
    /// The bundle id of the app.
    pub topic: String,
    /// The URL of the service: Apple's sandbox has another one.
    #[serde(default = "default_apns")]
    pub url: String,
}

fn default_apns() -> String {
    "https://api.push.apple.com".into()
}

impl GatewayConfig {
    /// Reads a file. Relative paths in it count from its folder.
    ///
    /// # Errors
    /// The file cannot be read, or a value is wrong.
    pub fn read(path: &Path) -> anyhow::Result<Self> {
        let text = std::fs::read_to_string(path).with_context(|| format!("reading {}", path.display()))?;
        let mut config: Self =
            toml::from_str(&text).with_context(|| format!("reading {}", path.display()))?;
        let folder = path.parent().unwrap_or(Path::new("."));
        let files = [&mut config.key_file].into_iter();
        let files = files.chain(config.fcm.values_mut().map(|app| &mut app.service_account));
        for file in files.chain(config.apns.values_mut().map(|app| &mut app.key)) {
            *file = folder.join(&*file);
        }
        anyhow::ensure!(
            !config.fcm.is_empty() || !config.apns.is_empty(),
            "{} configures no app: add a section [fcm.NAME] or [apns.NAME]",
            path.display()
        );
        Ok(config)
    }
}
