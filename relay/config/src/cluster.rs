//! `[store]` and `[cluster]`: the store in PostgreSQL, and several nodes that share it.

use std::net::{Ipv6Addr, SocketAddr};
use std::path::PathBuf;

use posthouse_relay_store::Postgres;
use serde::{Deserialize, Serialize};

use super::codes::Secret;
use super::form::Form;

/// Minimum length of the secret, characters.
const MIN_SECRET: usize = 32;

/// The store, before validation.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct StoreConfig {
    /// The database in PostgreSQL. Without it the store is in the data folder.
    pub url: Option<String>,
    /// A file with the password for the database.
    pub password_file: Option<PathBuf>,
    /// A file with the secret that all nodes share.
    pub secret_file: Option<PathBuf>,
}

impl std::fmt::Debug for StoreConfig {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        // The URL may contain a password.
        f.debug_struct("StoreConfig").field("secret_file", &self.secret_file).finish_non_exhaustive()
    }
}

/// The connections between nodes, before validation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ClusterConfig {
    /// Where this node listens for the others, `ip:port`.
    pub listen: Option<String>,
    /// Where the others reach it, `host:port`.
    pub announce: Option<String>,
}

/// The connections between nodes.
#[derive(Debug, Clone)]
pub struct ClusterSettings {
    /// Where this node listens for the others.
    pub listen: SocketAddr,
    /// Where the others reach it, if that differs.
    pub announce: Option<String>,
}

impl StoreConfig {
    pub(super) fn settings(&self, form: &mut Form) -> Option<Postgres> {
        let url = self.url.as_deref().filter(|url| !url.trim().is_empty())?;
        let password =
            self.password_file.as_ref().and_then(|path| Secret::read("store.password_file", path, form));
        let secret = self.secret(form);
        let found = Postgres::new(
            url,
            password.as_ref().map(|password| password.0.as_str()),
            secret.as_ref().map_or("", |secret| &secret.0),
        );
        found
            .map_err(|why| form.wrong("store.url", why, "use the form postgres://user@host:5432/database"))
            .ok()
    }

    fn secret(&self, form: &mut Form) -> Option<Secret> {
        let (key, fix) = (
            "store.secret_file",
            "create one with `head -c 32 /dev/urandom | base64 > FILE`, and use the same file on all nodes",
        );
        let Some(path) = &self.secret_file else {
            form.wrong(
                key,
                "a PostgreSQL store needs a secret to encrypt the relay's keys in the database",
                fix,
            );
            return None;
        };
        let secret = Secret::read(key, path, form)?;
        if secret.0.len() < MIN_SECRET {
            form.wrong(key, format!("the secret has fewer than {MIN_SECRET} characters"), fix);
        }
        Some(secret)
    }
}

impl ClusterConfig {
    pub(super) fn settings(&self, form: &mut Form) -> Option<ClusterSettings> {
        if self.listen.is_none() && self.announce.is_some() {
            form.wrong(
                "cluster.announce",
                "it is set, but `cluster.listen` is not",
                "set `cluster.listen` as well",
            );
        }
        let listen = form.address("cluster.listen", self.listen.as_ref()?)?;
        let has_port = |text: &str| {
            text.rsplit_once(':').is_some_and(|(host, port)| {
                !host.is_empty() && !host.contains('/') && port.parse::<u16>().is_ok()
            })
        };
        let fix =
            "enter the host and port at which the other nodes reach this node, such as node1.internal:6483";
        match &self.announce {
            Some(text) if !has_port(text) => {
                form.wrong("cluster.announce", format!("`{text}` is not an address"), fix)
            }
            None if listen.ip().is_unspecified() => {
                form.wrong("cluster.announce", format!("other nodes cannot connect to {listen}"), fix)
            }
            _ => {}
        }
        Some(ClusterSettings { listen, announce: self.announce.as_deref().map(with_brackets) })
    }
}

/// Puts an IPv6 address before a port into brackets. Kubernetes fills the address of a pod into one text for both families.
fn with_brackets(address: &str) -> String {
    match address.rsplit_once(':') {
        Some((host, port)) if host.parse::<Ipv6Addr>().is_ok() => format!("[{host}]:{port}"),
        _ => address.to_owned(),
    }
}
