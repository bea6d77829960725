//! Manifests that other domains publish over HTTPS. They are fetched directly, without this
//! account's relay.
//!
//! The same rules hold as for the discovery between relays: the size and time of a response are
//! limited, redirects are not followed, and a foreign name must resolve to public addresses. An
//! overrides file can redirect domains: a TOML file with one line per domain, such as
//! `"b.localhost" = "http://127.0.0.1:6480"`. It is read again for each look-up. Names below
//! `localhost` are asked only if the file contains them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use posthouse_import::decoded;
use posthouse_spec::limits::MAX_MANIFEST;
use posthouse_spec::manifest::{CHAIN_PATH, Manifest, WELL_KNOWN_PATH};
use posthouse_spec::{Domain, ManifestSeq, Signed};

use super::system;
use super::url::RelayUrl;
use crate::error::ClientError;

/// Environment variable with the path of the overrides file.
const OVERRIDES_VARIABLE: &str = "POSTHOUSE_OVERRIDES";
/// Environment variable that disables requests to other domains if it is `off`.
const ASK_VARIABLE: &str = "POSTHOUSE_ASK_DOMAINS";
/// Maximum size of the overrides file, bytes.
const MAX_FILE: u64 = 1024 * 1024;
/// Timeout of a request, including the connection.
const FETCH_TIMEOUT: Duration = Duration::from_secs(8);

/// Settings for requests to other domains.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Domains {
    ask: bool,
    overrides: Option<PathBuf>,
}

impl Domains {
    /// Reads the settings from the environment.
    pub(crate) fn from_environment() -> Self {
        let variable = |name: &str| std::env::var_os(name).filter(|value| !value.is_empty());
        let ask = variable(ASK_VARIABLE).is_none_or(|value| value != "off");
        Self::new(ask, variable(OVERRIDES_VARIABLE).map(PathBuf::from))
    }

    /// Creates settings. `ask` enables the requests, and `overrides` is the path of the overrides
    /// file.
    pub(crate) fn new(ask: bool, overrides: Option<PathBuf>) -> Self {
        Self { ask, overrides }
    }

    /// Returns the URL of this account's relay: from the overrides file, or else from the
    /// registration.
    ///
    /// # Errors
    /// The overrides file or the URL is invalid.
    pub(crate) async fn own_relay(&self, domain: &Domain, registered: &str) -> Result<RelayUrl, ClientError> {
        let Some(path) = &self.overrides else { return RelayUrl::parse(registered) };
        let named = look_up(path, domain).await;
        let named = named.map_err(|why| ClientError::BadRelayUrl { url: registered.to_owned(), why })?;
        RelayUrl::parse(named.as_deref().unwrap_or(registered))
    }

    /// Returns the site where a domain publishes its manifests, or `None` if it must not be asked.
    ///
    /// # Errors
    /// The overrides file is invalid.
    pub(crate) async fn site(&self, domain: &Domain) -> Result<Option<Site>, String> {
        if !self.ask {
            return Ok(None);
        }
        let named = match &self.overrides {
            Some(path) => look_up(path, domain).await?,
            None => None,
        };
        let (url, http) = match named {
            Some(url) => {
                let url = RelayUrl::parse(&url).map_err(|error| error.to_string())?;
                let http = system::for_requests(&url);
                (url, http)
            }
            None if domain.is_loopback() => return Ok(None),
            None => {
                let url = RelayUrl::default_for(domain).map_err(|error| error.to_string())?;
                let http = system::for_untrusted_domain(&url);
                (url, http)
            }
        };
        let http = http.map_err(|error| error.to_string())?;
        Ok(Some(Site { url, http }))
    }
}

async fn look_up(path: &Path, domain: &Domain) -> Result<Option<String>, String> {
    let failed = |why: &dyn std::fmt::Display| format!("the overrides file {}: {why}", path.display());
    let file = path.to_owned();
    let read = crate::blocking::run(move || match file.metadata()?.len() {
        size @ 0..=MAX_FILE => std::fs::read(file).map(|content| (size, content)),
        size => Ok((size, Vec::new())),
    });
    let (size, content) = read.await.map_err(|error| failed(&error))?.map_err(|error| failed(&error))?;
    if size > MAX_FILE {
        return Err(failed(&format!("it has {size} bytes, the limit is {MAX_FILE}")));
    }
    let text = decoded(content);
    let text = text.map_err(|error| failed(&error))?;
    let table: BTreeMap<String, String> =
        toml::from_str(&text).map_err(|error| failed(&error.message().to_owned()))?;
    let named = table.iter().find(|(name, _)| Domain::written(name).as_ref() == Ok(domain));
    Ok(named.map(|(_, url)| url.trim().to_owned()))
}

/// Web site on which a domain publishes its manifests.
pub(crate) struct Site {
    url: RelayUrl,
    http: reqwest::Client,
}

impl Site {
    /// Fetches the newest manifest, without verifying it.
    pub(crate) async fn manifest(&self) -> Result<Signed<Manifest>, String> {
        self.fetch(WELL_KNOWN_PATH).await
    }

    /// Fetches an earlier manifest, without verifying it.
    pub(crate) async fn link(&self, seq: ManifestSeq) -> Result<Signed<Manifest>, String> {
        self.fetch(&format!("{CHAIN_PATH}/{seq}")).await
    }

    async fn fetch(&self, path: &str) -> Result<Signed<Manifest>, String> {
        let failed = |error: reqwest::Error| system::explain(&self.url, &error);
        let request = self.http.get(self.url.http(path)).timeout(FETCH_TIMEOUT);
        let mut response = system::send(request).await.map_err(failed)?;
        if !response.status().is_success() {
            return Err(format!("{} answers HTTP {}", self.url.as_str(), response.status()));
        }
        let mut body = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(failed)? {
            if body.len() + chunk.len() > MAX_MANIFEST {
                return Err(format!(
                    "the response of {} exceeds the maximum length of a manifest",
                    self.url.as_str()
                ));
            }
            body.extend_from_slice(&chunk);
        }
        Signed::from_bytes(body.into())
            .map_err(|fault| format!("{} publishes an invalid manifest: {fault}", self.url.as_str()))
    }
}
