//! Access to the store of a stopped relay, for commands that would otherwise ask the running relay.

use std::path::PathBuf;

use posthouse_relay_config::Settings;
use posthouse_relay_config::identity::keys::{Keys, KeysError};
use posthouse_relay_config::identity::manifest;
use posthouse_relay_config::identity::manifest::ManifestError;
use posthouse_relay_store::{Candidate, Postgres, Store, StoreCallbacks, StoreError};

use super::rules::PeerRules;
use crate::key_files;

/// The node name under which commands open the store.
const NODE: &str = "operator";

/// Why the store of a stopped relay cannot be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenStoreError {
    /// The folder is not the data folder of a relay.
    #[error(
        "{} is not a relay's data folder; specify the folder with --data, or the configuration file with \
         --config",
        .0.display()
    )]
    NoRelay(PathBuf),
    /// Another process uses the store.
    #[error("the relay on {} is starting or stopping: try again in a moment", .0.display())]
    Busy(PathBuf),
    /// The keys cannot be read.
    #[error(transparent)]
    Keys(#[from] KeysError),
    /// The manifests cannot be read.
    #[error(transparent)]
    Manifest(#[from] ManifestError),
    /// The store cannot be opened.
    #[error(transparent)]
    Store(#[from] StoreError),
}

/// Opens the store and the rules. The relay cannot start until the store is closed. A missing store
/// is not created: the next start of the relay would mistake the empty one for the real one.
///
/// # Errors
/// The folder belongs to no relay, or the store is missing, in use or damaged.
pub async fn open(settings: &Settings) -> Result<(Store, PeerRules), OpenStoreError> {
    let store = match &settings.postgres {
        Some(database) => Box::pin(open_postgres(settings, database)).await?,
        None => open_sqlite(settings).await?,
    };
    let rules = PeerRules::new(store.clone(), None, settings.peers.policy.clone());
    Ok((store, rules))
}

async fn open_postgres(settings: &Settings, database: &Postgres) -> Result<Store, StoreError> {
    let (data, domain) = (&settings.data, &settings.domain);
    let health = database.health(domain).await?;
    key_files::check(data, &health.key_files)?;
    if health.key_files.is_empty() {
        return Err(StoreError::Unusable("the database has no store yet: start the relay first".into()));
    }
    let mut candidate = Candidate::connect(database, domain, NODE).await?;
    let lease = if candidate.holder().await?.is_none() && health.nodes.is_empty() {
        candidate.acquire().await?
    } else {
        None
    };
    let why = "the relay is running on other nodes, or was within the last 5 seconds: run this command on one of \
         those nodes";
    let lease = lease.ok_or_else(|| StoreError::Unusable(why.into()))?;
    Store::take_over(lease, data, domain, StoreCallbacks::none(), Default::default()).await
}

async fn open_sqlite(settings: &Settings) -> Result<Store, OpenStoreError> {
    if Keys::read(&settings.data)?.is_none() {
        return Err(OpenStoreError::NoRelay(settings.data.clone()));
    }
    if manifest::newest(&settings.data, &settings.domain)?.is_some() {
        Store::must_exist(&settings.data)?;
    }
    let opened = Store::open(&settings.data, &settings.domain, NODE, StoreCallbacks::none()).await;
    opened.map_err(|error| match error {
        StoreError::Locked(_) => OpenStoreError::Busy(settings.data.clone()),
        other => other.into(),
    })
}

#[cfg(test)]
mod tests {
    use posthouse_relay_config::Config;
    use posthouse_relay_config::identity::manifest::Announcement;
    use posthouse_spec::Millis;

    use super::*;

    #[tokio::test]
    async fn a_lost_store_is_not_replaced_by_a_command() {
        const NOW: Millis = Millis(1_800_000_000_000);
        let folder = tempfile::tempdir().unwrap();
        let config =
            Config { domain: "a.example".into(), data: folder.path().join("data"), ..Config::default() };
        let settings = config.settings().unwrap();
        assert!(matches!(open(&settings).await, Err(OpenStoreError::NoRelay(_))));
        let keys = Keys::open(&settings.data, NOW, &mut rand::rng()).unwrap();
        let (store, _) = open(&settings).await.unwrap();
        assert!(matches!(open(&settings).await, Err(OpenStoreError::Busy(_))));
        store.close().await;
        let says = Announcement {
            domain: settings.domain.clone(),
            addresses: vec!["/ip4/127.0.0.1/tcp/1".into()],
            mailbags: None,
            circuits: Vec::new(),
            turn: Vec::new(),
            client_url: "http://127.0.0.1:2".into(),
        };
        manifest::current(&settings.data, &keys, &says, NOW).unwrap();
        let database = settings.data.join("relay.db");
        std::fs::remove_file(&database).unwrap();
        assert!(matches!(open(&settings).await, Err(OpenStoreError::Store(StoreError::Gone(_)))));
        assert!(!database.exists());
    }
}
