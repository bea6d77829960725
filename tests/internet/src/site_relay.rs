//! A relay at a site, and its users.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, Result};
use posthouse_tests::{CliUser, RelayProgram, RunningRelay, tail};
use tokio_util::task::AbortOnDropHandle;

use crate::manifest_server;
use crate::namespace::{Internet, Site};

/// URL of the relay for clients at the same site.
const URL: &str = "http://127.0.0.1:6480";
/// Interval between two checks of a condition. Most checks start a process.
const ASKING: Duration = Duration::from_millis(500);
/// Maximum time until a relay has found a connection. Hole punching and AutoNAT have pauses of
/// their own, which grow on a busy machine.
const PATIENCE: Duration = Duration::from_secs(180);

/// A relay at a site of its own.
#[derive(Debug)]
pub struct SiteRelay {
    running: Option<RunningRelay>,
    domain: String,
    program: RelayProgram,
    client: PathBuf,
    people: PathBuf,
    _manifest_server: AbortOnDropHandle<()>,
    // Last, because the namespace must be removed after its processes.
    site: Site,
}

impl SiteRelay {
    /// Creates a relay's folder and configuration. `circuits` is the section `[circuits]` of the
    /// configuration. [`SiteRelay::start`] starts the relay.
    pub fn create(internet: &Internet, site: Site, domain: &str, circuits: &str) -> Result<Self> {
        let relays = internet.folder().join("relays");
        let folder = relays.join(domain);
        fs::create_dir_all(&folder)?;
        let overrides = internet.folder().join("overrides.toml");
        let known = fs::read_to_string(&overrides)?;
        fs::write(&overrides, format!("{known}\"{domain}\" = \"{}\"\n", manifest_server::url(domain)))?;
        let relay = Self {
            running: None,
            domain: domain.to_owned(),
            program: RelayProgram::new(&site.wrap(&internet.programs().relay, &folder)?, &folder)?,
            client: site.wrap(&internet.programs().client, &folder)?,
            people: internet.folder().join("people"),
            _manifest_server: manifest_server::publish(&site, &relays)?,
            site,
        };
        fs::write(relay.program.config(), relay.configuration(&overrides, circuits))?;
        Ok(relay)
    }

    /// Returns the relay's domain.
    pub fn domain(&self) -> &str {
        &self.domain
    }

    /// Returns the relay's site.
    pub fn site(&self) -> &Site {
        &self.site
    }

    /// Returns the end of the relay's log.
    pub fn log(&self) -> String {
        tail(&self.program.log())
    }

    /// Returns the complete log.
    pub fn whole_log(&self) -> Result<String> {
        Ok(fs::read_to_string(self.program.log())?)
    }

    /// Announces no address for QUIC from the next start on.
    pub fn announce_only_tcp(&self) -> Result<()> {
        let (path, quic) =
            (self.program.config(), format!("\"/ip4/{}/udp/6481/quic-v1\", ", self.site.address()));
        Ok(fs::write(&path, fs::read_to_string(&path)?.replace(&quic, ""))?)
    }

    /// Starts the relay and waits until it is ready.
    pub async fn start(&mut self) -> Result<()> {
        self.running = Some(self.program.serve().await?);
        Ok(())
    }

    /// Sends SIGTERM to the relay and waits for its end.
    pub async fn stop(&mut self) -> Result<()> {
        match self.running.take() {
            Some(running) => running.terminate().await,
            None => Ok(()),
        }
    }

    /// Registers a user at this relay, from the relay's own site.
    pub async fn register(&self, name: &str) -> Result<CliUser> {
        let alias = format!("{name}@{}", self.domain);
        CliUser::register_from(&alias, self.people.join(&alias), self.client.clone(), URL).await
    }

    /// Returns the kind of connection to another relay: `quic`, `tcp`, `circuit`, or `None`.
    pub async fn via(&self, domain: &str) -> Result<Option<String>> {
        let peers = self.program.json(&["peers", "list"]).await?;
        let peer = peers.as_array().context("peers are a list")?.iter().find(|peer| peer["domain"] == domain);
        Ok(peer.and_then(|peer| peer["state"]["via"].as_str()).map(str::to_owned))
    }

    /// Waits until the kind of connection to another relay fulfils `wanted`.
    pub async fn until_via(&self, domain: &str, wanted: impl Fn(&str) -> bool) -> Result<String> {
        let look = async || Ok(self.via(domain).await?.filter(|via| wanted(via)));
        self.until(&format!("the connection to {domain}"), look).await
    }

    /// Waits until the relay has learned from other relays' attempts that it is `public` or
    /// `private`.
    pub async fn until_reachability(&self, reachability: &str) -> Result<()> {
        let look = async || {
            let reach = self.program.json(&["reach"]).await?;
            Ok((reach["standing"] == reachability).then_some(()))
        };
        self.until(&format!("learning that it is {reachability}"), look).await
    }

    /// Waits until the relay is not connected to another one.
    pub async fn until_disconnected(&self, domain: &str) -> Result<()> {
        let look = async || Ok(self.via(domain).await?.is_none().then_some(()));
        self.until(&format!("the end of the connection to {domain}"), look).await
    }

    /// Waits until the relay's log contains `words`.
    pub async fn until_logged(&self, words: &str) -> Result<()> {
        let look = async || Ok(self.whole_log()?.contains(words).then_some(()));
        self.until(&format!("waiting for `{words}` in the log"), look).await
    }

    async fn until<T>(&self, what: &str, look: impl AsyncFn() -> Result<Option<T>>) -> Result<T> {
        let looking = async {
            loop {
                if let Some(found) = look().await? {
                    return anyhow::Ok(found);
                }
                tokio::time::sleep(ASKING).await;
            }
        };
        let slow = || {
            let (domain, seconds) = (&self.domain, PATIENCE.as_secs());
            format!("{domain}: {what} took longer than {seconds} s; its log ends:\n{}", self.log())
        };
        tokio::time::timeout(PATIENCE, looking).await.with_context(slow)?
    }

    fn configuration(&self, overrides: &Path, circuits: &str) -> String {
        let address = self.site.address();
        // A relay in a home network announces nothing, because its address means nothing to others.
        let announce = match self.site.is_at_home() {
            true => String::new(),
            false => format!("\"/ip4/{address}/udp/6481/quic-v1\", \"/ip4/{address}/tcp/6481\""),
        };
        format!(
            r#"domain = "{domain}"
data = '{data}'
public_url = "{URL}"

[http]
listen = "127.0.0.1:6480"

[peers]
listen = "0.0.0.0:6481"
announce = [{announce}]
overrides = '{overrides}'

[circuits]
{circuits}

[limits]
registrations_per_minute = 100000
logins_per_minute = 100000
claims_per_minute = 100000

[log]
level = "info,posthouse_federation=debug"
"#,
            domain = self.domain,
            data = self.program.data().display(),
            overrides = overrides.display(),
        )
    }
}
