//! Several relays on one machine that find each other.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use parking_lot::Mutex;
use tempfile::TempDir;

use crate::relay_process::RelayProcess;
use crate::temporary_folder::temporary_folder;
use posthouse_launcher::Programs;

/// A temporary folder with relays, users, and the file that maps each domain to a URL.
#[derive(Debug)]
pub struct Network {
    relays: BTreeMap<String, RelayProcess>,
    overrides: Mutex<BTreeMap<String, String>>,
    programs: Programs,
    // Last, so that the folder is removed after the processes that write to it have ended.
    folder: TempDir,
}

impl Network {
    /// Creates an empty network. Builds the programs first, if necessary.
    ///
    /// # Errors
    /// The build fails, or the temporary folder cannot be created.
    pub fn new() -> Result<Self> {
        let programs = Programs::build()?.clone();
        let folder = temporary_folder("posthouse-").context("making a temporary folder")?;
        let network = Self { relays: BTreeMap::new(), overrides: Mutex::default(), programs, folder };
        fs::write(network.overrides_file(), "")?;
        Ok(network)
    }

    /// Returns the temporary folder that contains everything.
    #[must_use]
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Returns the paths of the two programs.
    #[must_use]
    pub fn programs(&self) -> &Programs {
        &self.programs
    }

    /// Sets the base URL of a domain's manifest. Relays read the overrides file at each look-up.
    ///
    /// # Errors
    /// The file cannot be written.
    pub fn add_override(&self, domain: &str, url: &str) -> Result<()> {
        let mut overrides = self.overrides.lock();
        overrides.insert(domain.to_owned(), url.to_owned());
        let text: String =
            overrides.iter().map(|(domain, url)| format!("\"{domain}\" = \"{url}\"\n")).collect();
        // Replaced atomically, so that no relay reads an incomplete file.
        let fresh = self.folder().join("overrides.fresh");
        fs::write(&fresh, text)?;
        fs::rename(&fresh, self.overrides_file()).context("writing the overrides file")
    }

    /// Starts a network with the relays `a.localhost` and `b.localhost`.
    ///
    /// # Errors
    /// A relay does not start.
    pub async fn with_two_relays() -> Result<Self> {
        let mut network = Self::new()?;
        network.start("a.localhost").await?;
        network.start("b.localhost").await?;
        Ok(network)
    }

    /// Adds a relay and starts it.
    ///
    /// # Errors
    /// The domain is in use, or the relay does not start.
    pub async fn start(&mut self, domain: &str) -> Result<()> {
        self.add(domain).await?.start().await
    }

    /// Adds a relay without starting it.
    ///
    /// # Errors
    /// The domain is in use, or the relay's folder cannot be created.
    pub async fn add(&mut self, domain: &str) -> Result<&RelayProcess> {
        ensure!(!self.relays.contains_key(domain), "{domain} is in the network already");
        let folder = self.folder().join("relays").join(domain);
        let relay =
            RelayProcess::create(&self.programs.relay, &folder, domain, &self.overrides_file()).await?;
        self.add_override(domain, &relay.http_url())?;
        Ok(self.relays.entry(domain.to_owned()).or_insert(relay))
    }

    /// Creates another process for a relay, with a folder of its own, without starting it.
    ///
    /// # Errors
    /// The folder cannot be created.
    pub async fn node(&self, domain: &str, number: usize) -> Result<RelayProcess> {
        let folder = self.folder().join("relays").join(format!("{domain}-{number}"));
        let node =
            RelayProcess::create(&self.programs.relay, &folder, domain, &self.overrides_file()).await?;
        node.set_variable("POSTHOUSE_PUBLIC_URL", &self.relay(domain).http_url());
        Ok(node)
    }

    /// Returns the relay of a domain.
    ///
    /// # Panics
    /// The test has not added this relay.
    #[must_use]
    pub fn relay(&self, domain: &str) -> &RelayProcess {
        self.relays.get(domain).expect("a test asks only for relays that it has started")
    }

    /// Returns all relays.
    pub fn relays(&self) -> impl Iterator<Item = &RelayProcess> {
        self.relays.values()
    }

    /// Returns the path of the overrides file, which maps each domain to a URL.
    #[must_use]
    pub fn overrides_file(&self) -> PathBuf {
        self.folder.path().join("overrides.toml")
    }
}
