//! What a relay starts from: its configuration, and its [`identity`] (keys and manifests).
//!
//! The sources of the configuration are the defaults, `relay.toml`, the environment and flags. A later one overrides an
//! earlier one. [`load`] merges them into a [`Config`], which holds the values as they were written.
//! [`Config::settings`] validates them and returns [`Settings`], which is all that the rest of the program sees.
//! Files, ports and the clock are examined by the command `check`.
//!
//! Each section of the file has a module. `raw` has the keys outside of sections, and the sections `[http]`, `[peers]`,
//! `[limits]` and `[log]`.
#![cfg(target_os = "linux")]

mod acme;
mod admin;
mod blob_settings;
mod calls;
mod circuits;
mod cluster;
mod codes;
mod directory;
mod form;
pub mod identity;
mod mailbags;
mod media;
mod paths;
mod peer_limits;
mod peers;
mod problem;
mod proxies;
mod raw;
mod reload;
mod settings;
mod shared;
mod show;
mod sign_in;
mod sources;
pub mod storage;
mod template;
mod tls;
mod web;

pub use self::acme::{AcmeConfig, AcmeSettings, ExternalAccount};
pub use self::admin::AdminConfig;
pub use self::blob_settings::BlobSettings;
pub use self::calls::{CallServer, CallSettings, CallsConfig, TurnTransport, TurnUrl};
pub use self::circuits::CircuitsConfig;
pub use self::cluster::{ClusterConfig, ClusterSettings, StoreConfig};
pub use self::codes::{CodeSettings, CodesConfig, Gateway, MailSettings, MailTls, Secret};
pub use self::directory::{DirectoryConfig, DirectorySettings};
pub use self::form::names_loopback;
pub use self::mailbags::{MailbagSettings, MailbagsConfig};
pub use self::media::{MediaConfig, MediaSettings};
pub use self::paths::{default_data, full};
pub use self::peer_limits::PeerLimitsConfig;
pub use self::peers::PeerSettings;
pub use self::problem::{Problem, Problems};
pub use self::proxies::TrustedProxies;
pub use self::raw::{Config, HttpConfig, LimitsConfig, LogConfig, PeersConfig};
pub use self::reload::{Differences, differences};
pub use self::settings::{HttpSettings, LogFormat, Rates, Registration, Settings};
pub use self::show::Setting;
pub use self::sign_in::{GOOGLE, RequiredClaim, SignInConfig, SignInSettings};
pub use self::sources::{Loaded, Origin, in_utf8, load};
pub use self::template::{InitError, init};
pub use self::tls::{PemPair, Tls, TlsFault, TlsFiles, Validity};
pub use self::web::{WebConfig, WebDevices, WebSettings};
