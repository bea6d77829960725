//! The configuration before validation, with defaults for missing keys.

use std::path::PathBuf;

use posthouse_relay_rules::quota::{MAX_OUTBOX_BYTES, MAX_OUTBOX_ITEMS};
use posthouse_spec::limits::RETENTION_MS;
use serde::{Deserialize, Deserializer, Serialize};

use super::acme::AcmeConfig;
use super::admin::AdminConfig;
use super::calls::CallsConfig;
use super::circuits::CircuitsConfig;
use super::cluster::{ClusterConfig, StoreConfig};
use super::codes::CodesConfig;
use super::mailbags::MailbagsConfig;
use super::media::MediaConfig;
use super::peer_limits::PeerLimitsConfig;
use super::sign_in::SignInConfig;
use super::web::WebConfig;
use crate::directory::DirectoryConfig;

/// A day, milliseconds.
pub(super) const DAY_MS: u64 = 24 * 60 * 60 * 1000;
/// A mebibyte, bytes.
pub(super) const MIB: u64 = 1024 * 1024;

/// Keys whose values are secret, or may contain a secret.
pub(super) const SECRETS: [&str; 5] =
    ["codes.command", "codes.webhook", "http.metrics_token", "store.servers", "store.url"];

/// Returns whether the value of a key may be secret.
pub(super) fn is_secret(key: &str) -> bool {
    // The entries of a table or a list have keys below its own.
    SECRETS
        .iter()
        .filter_map(|secret| key.strip_prefix(*secret))
        .any(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// The whole configuration, before validation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// The relay's domain.
    pub domain: String,
    /// The folder that holds keys and store.
    pub data: PathBuf,
    /// Who may register: `open`, `invite`, `code`, `sign-in` or `closed`.
    pub registration: String,
    /// The base URL at which clients reach the relay; by default the address that it listens at.
    pub public_url: Option<String>,
    /// One-time codes for new people.
    pub codes: CodesConfig,
    /// Single sign-on for new people.
    pub sign_in: SignInConfig,
    /// The directory of people and teams.
    pub directory: DirectoryConfig,
    /// The API for clients.
    pub http: HttpConfig,
    /// Certificates from a certificate authority.
    pub acme: AcmeConfig,
    /// Devices that are web apps.
    pub web: WebConfig,
    /// Administration over the network.
    pub admin: AdminConfig,
    /// The store in PostgreSQL.
    pub store: StoreConfig,
    /// The connections between nodes.
    pub cluster: ClusterConfig,
    /// The other relays.
    pub peers: PeersConfig,
    /// Envelopes held for relays that are down.
    pub mailbags: MailbagsConfig,
    /// Files of clients.
    pub media: MediaConfig,
    /// The TURN server for calls.
    pub calls: CallsConfig,
    /// Connections through a third relay.
    pub circuits: CircuitsConfig,
    /// Rate limits for each other relay.
    pub peer_limits: PeerLimitsConfig,
    /// Limits that an operator may change.
    pub limits: LimitsConfig,
    /// The log.
    pub log: LogConfig,
}

/// The API for clients.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct HttpConfig {
    /// Where it listens, `ip:port`.
    pub listen: String,
    /// The certificate chain, a PEM file.
    pub certificate: Option<PathBuf>,
    /// The certificate's private key, a PEM file.
    pub key: Option<PathBuf>,
    /// The bearer token for `/metrics`.
    pub metrics_token: Option<String>,
    /// Proxies that name their client: addresses, ranges, `loopback` and `private`.
    pub trusted_proxies: Vec<String>,
    /// Maximum number of open WebSocket connections.
    pub max_connections: u32,
    /// MiB that the buffers of all HTTP/2 connections may hold.
    pub buffers_mb: u32,
}

/// The other relays.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PeersConfig {
    /// Where the relay listens for other relays, `ip:port`, QUIC and TCP alike; several with commas between them, or as a list.
    #[serde(deserialize_with = "one_or_more")]
    pub listen: String,
    /// Multiaddresses that the manifest names; by default where it listens.
    pub announce: Vec<String>,
    /// A file that maps domains to base URLs.
    pub overrides: Option<PathBuf>,
    /// With whom to federate: `open`, `allow` (only `domains`) or `deny` (all but `domains`).
    pub policy: String,
    /// The domains that the policy allows or denies.
    pub domains: Vec<String>,
    /// Whether other relays may be looked for at addresses that are not public.
    pub private_addresses: bool,
    /// Whether manifests and digests are gossiped.
    pub gossip: bool,
    /// Seconds between two rounds of digests.
    pub digest_seconds: u64,
    /// Seconds between two contacts with each relay that shares a room.
    pub check_seconds: u64,
}

/// Limits that an operator may change.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct LimitsConfig {
    /// Days that an undelivered message is kept.
    pub retention_days: u64,
    /// Registrations per minute from one address.
    pub registrations_per_minute: u32,
    /// Logins per minute from one address; look-ups by name, account events and linkings each have a limit of the same size.
    pub logins_per_minute: u32,
    /// Key package claims and look-ups per minute by one account.
    pub claims_per_minute: u32,
    /// Messages per minute by one account; 0 for no limit.
    pub messages_per_minute: u32,
    /// New chats and groups per hour by one account; 0 for the limit of claims.
    pub new_chats_per_hour: u32,
    /// Chats and groups that one account may create in total; 0 for no limit.
    pub chats_per_account: u32,
    /// Connections from one address at once, beside those of devices that are logged in.
    pub connections_per_address: u32,
    /// Messages that may wait for one other relay.
    pub outbox_items_per_relay: u64,
    /// Mebibytes of messages that may wait for one other relay.
    pub outbox_mb_per_relay: u64,
}

/// The log, which goes to standard error.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct LogConfig {
    /// `text` or `json`.
    pub format: String,
    /// The log filter, such as `info` or `posthouse_relay=debug,info`.
    pub level: String,
}

fn one_or_more<'de, D: Deserializer<'de>>(value: D) -> Result<String, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged, expecting = "expected an address such as \"[::]:6481\", or a list of them")]
    enum Written {
        One(String),
        More(Vec<String>),
    }
    Ok(match Written::deserialize(value)? {
        Written::One(text) => text,
        Written::More(texts) => texts.join(", "),
    })
}

impl Default for Config {
    fn default() -> Self {
        Self {
            domain: "localhost".into(),
            data: "./posthouse-data".into(),
            registration: "open".into(),
            public_url: None,
            codes: CodesConfig::default(),
            sign_in: SignInConfig::default(),
            directory: DirectoryConfig::default(),
            http: HttpConfig::default(),
            acme: AcmeConfig::default(),
            web: WebConfig::default(),
            admin: AdminConfig::default(),
            store: StoreConfig::default(),
            cluster: ClusterConfig::default(),
            peers: PeersConfig::default(),
            mailbags: MailbagsConfig::default(),
            media: MediaConfig::default(),
            calls: CallsConfig::default(),
            circuits: CircuitsConfig::default(),
            peer_limits: PeerLimitsConfig::default(),
            limits: LimitsConfig::default(),
            log: LogConfig::default(),
        }
    }
}

impl Default for HttpConfig {
    fn default() -> Self {
        Self {
            listen: "127.0.0.1:6480".into(),
            certificate: None,
            key: None,
            metrics_token: None,
            trusted_proxies: vec!["auto".into()],
            max_connections: 10_000,
            buffers_mb: 512,
        }
    }
}

impl Default for PeersConfig {
    fn default() -> Self {
        Self {
            listen: "127.0.0.1:6481".into(),
            announce: Vec::new(),
            overrides: None,
            policy: "open".into(),
            domains: Vec::new(),
            private_addresses: false,
            gossip: true,
            digest_seconds: 60,
            check_seconds: 3600,
        }
    }
}

impl Default for LimitsConfig {
    fn default() -> Self {
        Self {
            retention_days: RETENTION_MS / DAY_MS,
            registrations_per_minute: 20,
            logins_per_minute: 60,
            claims_per_minute: 120,
            messages_per_minute: 0,
            new_chats_per_hour: 0,
            chats_per_account: 50_000,
            connections_per_address: 1000,
            outbox_items_per_relay: MAX_OUTBOX_ITEMS,
            outbox_mb_per_relay: MAX_OUTBOX_BYTES / MIB,
        }
    }
}

impl Default for LogConfig {
    fn default() -> Self {
        Self { format: "text".into(), level: "info".into() }
    }
}
