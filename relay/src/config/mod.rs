//! The relay's configuration: defaults, then `relay.toml`, then the environment, then flags; the later wins.
//!
//! [`Config`] is what was written, as text. [`Settings`] is what has been checked for form, and the only thing the rest
//! of the program sees. What the machine has to say (files, ports, the clock) is looked at by [`check`].

mod acme;
mod admin;
pub mod check;
mod circuits;
mod cluster;
mod cluster_check;
mod codes;
mod form;
mod mailbags;
mod media;
mod paths;
mod peer_limits;
mod peers;
mod problem;
mod reach;
mod reload;
mod setting;
mod settings;
mod shared;
mod sign_in;
mod sources;
mod storage_check;
mod template;
mod tls;
mod written;

pub use self::acme::{AcmeConfig, AcmeSettings, ExternalAccount};
pub use self::admin::AdminConfig;
pub use self::circuits::CircuitsConfig;
pub use self::cluster::{ClusterConfig, ClusterSettings, StoreConfig};
pub use self::codes::{CodeSettings, CodesConfig, Gateway, MailSettings, MailTls, Secret};
pub use self::mailbags::{MailbagSettings, MailbagsConfig};
pub use self::media::{MediaConfig, MediaSettings};
pub use self::paths::{default_data, full};
pub use self::peer_limits::PeerLimitsConfig;
pub use self::peers::PeerSettings;
pub use self::problem::{Problem, Problems};
pub use self::reload::{Differences, differences};
pub use self::setting::Setting;
pub use self::settings::{HttpSettings, LogFormat, Rates, Registration, Settings};
pub(crate) use self::sign_in::GOOGLE;
pub use self::sign_in::{RequiredClaim, SignInConfig, SignInSettings};
pub use self::sources::{Loaded, Origin, load};
pub use self::template::{InitError, init};
pub use self::tls::{PemPair, Tls, TlsFault, TlsFiles, Validity};
pub use self::written::{Config, HttpConfig, LimitsConfig, LogConfig, PeersConfig};
