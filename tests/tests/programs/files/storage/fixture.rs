//! A folder or a bucket for the relays of a test, and direct access to the chunks in it.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use anyhow::{Context as _, Result};
use posthouse_relay::blobs::storage::{StorageConfig, StoreConfig};
use posthouse_spec::BlobName;
use posthouse_tests::{CliUser, Network};
use tempfile::TempDir;

use crate::files::s3_server::S3Server;

/// Name of the file beside the chunks that says whose they are.
pub(crate) const MARK: &str = "posthouse-owner";
const BUCKET: &str = "chat";
/// The variables with the access key of the bucket.
const KEY: [(&str, &str); 2] = [("AWS_ACCESS_KEY_ID", "key-id"), ("AWS_SECRET_ACCESS_KEY", "secret-key")];
/// An age at which the sweep deletes a chunk without a file.
const OLD: Duration = Duration::from_secs(25 * 60 * 60);

/// Storage in which each relay has a part, named by its domain.
pub(crate) enum Storage {
    Folder(TempDir),
    Bucket(S3Server),
}

impl Storage {
    pub(crate) fn folder() -> Result<Self> {
        Ok(Self::Folder(posthouse_tests::temporary_folder("posthouse-")?))
    }

    pub(crate) async fn bucket() -> Result<Self> {
        Ok(Self::Bucket(S3Server::start(BUCKET, KEY[0].1, KEY[1].1).await?))
    }

    /// Starts relays that use this storage.
    pub(crate) async fn network(&self, domains: &[&str], redirect: bool) -> Result<Network> {
        let mut network = Network::new()?;
        for domain in domains {
            let relay = network.add(domain).await?;
            relay.set_variable("POSTHOUSE_MEDIA_STORE", &self.store(domain));
            if let Some(endpoint) = self.endpoint() {
                relay.set_variable("POSTHOUSE_MEDIA_ENDPOINT", &endpoint);
                relay.set_variable("POSTHOUSE_MEDIA_REDIRECT", &redirect.to_string());
                for (name, value) in KEY {
                    relay.set_variable(name, value);
                }
            }
            relay.start().await?;
        }
        Ok(network)
    }

    /// Returns the configuration for a relay in the test's process.
    pub(crate) fn config(&self, domain: &str) -> Result<StorageConfig> {
        let written = StoreConfig {
            store: Some(self.store(domain)),
            endpoint: self.endpoint(),
            ..StoreConfig::default()
        };
        let variable =
            |name: &str| KEY.iter().find(|(key, _)| *key == name).map(|(_, value)| (*value).to_owned());
        let mut problems = Vec::new();
        let config = written.settings(Path::new(""), variable, &mut problems, &mut Vec::new());
        config.with_context(|| format!("{problems:?}"))
    }

    /// Returns the part of a relay.
    pub(crate) fn of(&self, domain: &str) -> ChunkFiles {
        ChunkFiles(match self {
            Self::Folder(folder) => folder.path().join(domain),
            Self::Bucket(server) => server.folder().join(BUCKET).join(domain),
        })
    }

    /// Returns how many requests clients have sent to the bucket themselves.
    pub(crate) fn signed_downloads(&self) -> u64 {
        match self {
            Self::Folder(_) => 0,
            Self::Bucket(server) => server.signed_downloads(),
        }
    }

    fn store(&self, domain: &str) -> String {
        match self {
            Self::Folder(_) => self.of(domain).0.display().to_string(),
            Self::Bucket(_) => format!("s3://{BUCKET}/{domain}"),
        }
    }

    fn endpoint(&self) -> Option<String> {
        match self {
            Self::Folder(_) => None,
            Self::Bucket(server) => Some(server.url()),
        }
    }
}

/// The files in which the storage keeps the chunks of one relay. A bucket has the same layout as a folder.
pub(crate) struct ChunkFiles(PathBuf);

impl ChunkFiles {
    pub(crate) fn path(&self, blob: &BlobName, chunk: &BlobName) -> PathBuf {
        self.0.join(&blob.to_string()[..2]).join(format!("{blob}.{chunk}"))
    }

    /// Returns the file that says whose the place is.
    pub(crate) fn mark(&self) -> PathBuf {
        self.0.join(MARK)
    }

    /// Returns all chunks, including those that are written in part.
    pub(crate) fn chunks(&self) -> Result<BTreeSet<PathBuf>> {
        let mut chunks = BTreeSet::new();
        if !self.0.exists() {
            return Ok(chunks);
        }
        for folder in fs::read_dir(&self.0)? {
            let folder = folder?.path();
            // Beside the folders there may be the mark, and the object with which a relay tests its bucket.
            if folder.is_dir() {
                for file in fs::read_dir(folder)? {
                    chunks.insert(file?.path());
                }
            }
        }
        Ok(chunks)
    }

    /// Adds a chunk that the relay does not know, as a crash leaves it. Returns its path.
    pub(crate) fn add_stray(&self, blob: &BlobName) -> Result<PathBuf> {
        let path = self.path(blob, &BlobName::new(rand::random()));
        fs::create_dir_all(path.parent().context("a chunk has a folder")?)?;
        fs::write(&path, "stray")?;
        Ok(path)
    }

    /// Makes all chunks more than a day old.
    pub(crate) fn age(&self) -> Result<()> {
        for path in self.chunks()? {
            match File::open(path) {
                Err(error) if error.kind() == ErrorKind::NotFound => {}
                file => file?.set_modified(SystemTime::now() - OLD)?,
            }
        }
        Ok(())
    }
}

/// Registers two people at `a.localhost` and `b.localhost`, and makes them contacts.
pub(crate) async fn befriended(network: &Network) -> Result<(CliUser, CliUser)> {
    let alice = CliUser::register(network, "alice@a.localhost").await?;
    let bob = CliUser::register(network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    Ok((alice, bob))
}
