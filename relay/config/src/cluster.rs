//! `[store]` and `[cluster]`: the store in PostgreSQL, and several nodes that share it.

use std::collections::BTreeMap;
use std::net::{Ipv6Addr, SocketAddr};
use std::path::PathBuf;

use posthouse_relay_store::Postgres;
use serde::{Deserialize, Serialize};

use super::codes::Secret;
use super::form::Form;

/// Minimum length of the secret, characters.
const MIN_SECRET: usize = 32;
/// Maximum length of the name of a server, characters.
const MAX_SERVER_NAME: usize = 32;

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
    /// The databases for shards, by their names.
    pub servers: Option<BTreeMap<String, String>>,
}

impl std::fmt::Debug for StoreConfig {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        // The URLs may contain passwords.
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
        let Some(url) = self.url.as_deref().filter(|url| !url.trim().is_empty()) else {
            if self.servers.as_ref().is_some_and(|servers| !servers.is_empty()) {
                form.wrong(
                    "store.servers",
                    "an SQLite store has no shards",
                    "set store.url, or remove [store.servers]",
                );
            }
            return None;
        };
        let password =
            self.password_file.as_ref().and_then(|path| Secret::read("store.password_file", path, form));
        let (password, secret) = (password.as_ref().map(|password| password.0.as_str()), self.secret(form));
        let read = |key: &str, url: &str, password: Option<&str>, form: &mut Form| {
            Postgres::new(url, password, secret.as_ref().map_or("", |secret| &secret.0))
                .map_err(|why| form.wrong(key, why, "use the form postgres://user@host:5432/database"))
                .ok()
        };
        let (database, mut servers) = (read("store.url", url, password, form), BTreeMap::new());
        for (name, url) in self.servers.iter().flatten() {
            if is_server_name(name) {
                let server = read(
                    &format!("store.servers.{name}"),
                    url,
                    password.filter(|_| !has_password(url)),
                    form,
                );
                servers.extend(server.map(|server| (name.clone(), server)));
            } else {
                // The name is not repeated, because it may be a URL in the wrong place.
                let fix = format!("use 1 to {MAX_SERVER_NAME} letters, digits, hyphens and underscores");
                form.wrong("store.servers", "the name of a server is not valid", &fix);
            }
        }
        database.map(|database| database.with_servers(servers))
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

fn is_server_name(name: &str) -> bool {
    (1..=MAX_SERVER_NAME).contains(&name.len())
        && name.bytes().all(|letter| letter.is_ascii_alphanumeric() || matches!(letter, b'-' | b'_'))
}

/// Checks whether a database URL contains a password.
fn has_password(url: &str) -> bool {
    let authority = url.split(['/', '?']).nth(2).unwrap_or_default();
    authority.rsplit_once('@').is_some_and(|(user, _)| user.contains(':'))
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Loaded, load};

    const SERVERS: &str = "[store.servers]\none = 'postgres://u:hunter2@one/db'\ntwo = 'postgres://u@two/db'";

    /// Loads a configuration with a database and more lines. Also returns its shared settings, or its problems.
    fn loaded(more: &str, environment: &[(&str, &str)]) -> Result<(Loaded, String), String> {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("relay.toml");
        std::fs::write(folder.path().join("secret"), "s".repeat(MIN_SECRET)).unwrap();
        let text = format!(
            "domain = 'a.example'\n[store]\nurl = 'postgres://u@owner/db'\nsecret_file = 'secret'\n{more}"
        );
        std::fs::write(&file, text).unwrap();
        let environment = environment.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        let loaded = load(Some(&file), environment, Vec::new()).map_err(|problems| problems.to_string())?;
        let shared = loaded.config.settings().map_err(|problems| problems.to_string())?.shared();
        Ok((loaded, shared))
    }

    #[test]
    fn servers_come_from_the_file_or_the_environment_and_only_their_names_are_shown() {
        let variable = r#"{one="postgres://u:hunter2@one/db", two="postgres://u@two/db"}"#;
        for found in [loaded(SERVERS, &[]), loaded("", &[("POSTHOUSE_STORE_SERVERS", variable)])] {
            let (loaded, shared) = found.unwrap();
            assert!(shared.contains("store.servers = one, two\n"), "{shared}");
            assert!(!format!("{loaded:?} {:?} {shared}", loaded.shown()).contains("hunter2"));
        }
    }

    #[test]
    fn a_wrong_server_is_refused_without_its_password() {
        for wrong in [
            "[store.servers]\none = 'mysql://u:hunter2@one/db'",
            "[store.servers]\n'postgres://u:hunter2@one/db' = 'one'",
            "[store.servers]\none = ['postgres://u:hunter2@one/db']",
            "servers = 'postgres://u:hunter2@one/db'",
            "servers = ['postgres://u:hunter2@one/db']",
        ] {
            let problem = loaded(wrong, &[]).unwrap_err();
            assert!(problem.contains("store.servers") && !problem.contains("hunter2"), "{problem}");
        }
        let problem = loaded(SERVERS, &[("POSTHOUSE_STORE_URL", "")]).unwrap_err();
        assert!(problem.contains("an SQLite store has no shards"), "{problem}");
    }

    #[test]
    fn only_the_user_of_a_url_has_a_password() {
        assert!(has_password("postgres://u:p@one:1,two:2/db"));
        assert!(!has_password("postgres://u@one:1/db") && !has_password("postgres://one:1/db?host=/a:b@c"));
    }
}
