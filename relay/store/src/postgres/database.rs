//! The address of a database in PostgreSQL, and connections to its primary server.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use posthouse_crypto::sha256;
use sqlx::ConnectOptions as _;
use sqlx::postgres::{PgConnectOptions, PgSslMode};
use url::Url;
use zeroize::Zeroizing;

use crate::engine::error::StoreError;
use crate::engine::query::Connection;

/// Maximum time to connect to a server.
pub(super) const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum prepared statements that a connection caches.
const STATEMENTS: usize = 512;
/// Maximum length of the name of a schema, bytes.
const MAX_SCHEMA: usize = 63;
/// Parameters of a URL that sqlx handles. It would ignore a misspelt one.
const PARAMETERS: [&str; 5] = ["host", "sslmode", "sslrootcert", "sslcert", "sslkey"];
/// Settings of each connection.
const SETTINGS: [(&str, &str); 8] = [
    ("synchronous_commit", "on"),
    ("client_min_messages", "warning"),
    // Queues are empty when a statement is planned, and long a moment later.
    ("enable_seqscan", "off"),
    ("enable_bitmapscan", "off"),
    ("jit", "off"),
    // Frees the connections of a machine that is gone.
    ("tcp_keepalives_idle", "10"),
    ("tcp_keepalives_interval", "5"),
    ("tcp_keepalives_count", "4"),
];

/// A database in PostgreSQL, with the secret that all nodes share.
#[derive(Clone)]
pub struct Postgres {
    servers: Arc<[PgConnectOptions]>,
    pub(super) schema: Option<String>,
    /// Whether the URL names an authority or asks for a check of the certificate, but not of the name in it.
    pub(super) verifies_in_part: bool,
    secret: Arc<Zeroizing<[u8; 32]>>,
    /// Further servers for shards, by their names in the configuration.
    pub(super) others: Arc<BTreeMap<String, Self>>,
    /// Whether this is the schema of a shard.
    pub(super) is_shard: bool,
}

impl fmt::Display for Postgres {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let servers: Vec<_> = self
            .servers
            .iter()
            .map(|server| format!("{}:{}", server.get_host(), server.get_port()))
            .collect();
        write!(f, "PostgreSQL at {}", servers.join(", "))
    }
}

impl fmt::Debug for Postgres {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Postgres {
    /// Reads a URL such as `postgres://user@one:5432,two:5432/database?schema=name`.
    ///
    /// # Errors
    /// What is wrong with it. The text does not repeat the URL, which may contain a password.
    pub fn new(url: &str, password: Option<&str>, secret: &str) -> Result<Self, String> {
        let rest = ["postgres://", "postgresql://"].iter().find_map(|scheme| url.trim().strip_prefix(scheme));
        let rest = rest.ok_or("it does not begin with postgres://")?;
        let (authority, path) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
        let (user, hosts) = authority.split_at(authority.rfind('@').map_or(0, |at| at + 1));
        let (mut servers, mut schema, mut verifies_in_part) = (Vec::new(), None, false);
        for host in hosts.split(',') {
            let mut url = Url::parse(&format!("postgres://{user}{}{path}", host.trim()))
                .map_err(|error| error.to_string())?;
            schema = take_schema(&mut url)?;
            let mut options = PgConnectOptions::from_url(&url).map_err(|error| error.to_string())?;
            let has_authority = url.query_pairs().any(|(name, _)| name == "sslrootcert");
            verifies_in_part = match options.get_ssl_mode() {
                PgSslMode::VerifyFull => false,
                PgSslMode::VerifyCa => true,
                _ => has_authority,
            };
            // libpq checks the authority then. sqlx would ignore the file.
            if has_authority && matches!(options.get_ssl_mode(), PgSslMode::Require) {
                options = options.ssl_mode(PgSslMode::VerifyCa);
            }
            if let Some(password) = password {
                options = options.password(password);
            }
            let search_path = schema.as_deref().map(|schema| ("search_path", schema));
            let options =
                options.options(SETTINGS.into_iter().chain(search_path)).application_name("posthouse-relay");
            servers.push(options.statement_cache_capacity(STATEMENTS).disable_statement_logging());
        }
        Ok(Self {
            servers: servers.into(),
            schema,
            verifies_in_part,
            secret: Arc::new(Zeroizing::new(sha256(secret.as_bytes()))),
            others: Arc::default(),
            is_shard: false,
        })
    }

    /// Names further servers, on which shards may be.
    #[must_use]
    pub fn with_servers(self, servers: BTreeMap<String, Self>) -> Self {
        Self { others: Arc::new(servers), ..self }
    }

    /// Returns the names of the further servers.
    pub fn server_names(&self) -> impl Iterator<Item = &str> {
        self.others.keys().map(String::as_str)
    }

    /// Returns the database of a shard: a schema on a named server, or on this one.
    pub(super) fn shard(&self, server: Option<&str>, schema: &str) -> Result<Self, StoreError> {
        let missing = |name| {
            StoreError::Unusable(format!(
                "a shard is on the server `{name}`: add its URL to `[store.servers]`"
            ))
        };
        let host = server.map_or(Ok(self), |name| self.others.get(name).ok_or_else(|| missing(name)))?;
        // The last value of a setting counts.
        let servers =
            host.servers.iter().map(|server| server.clone().options([("search_path", schema)])).collect();
        Ok(Self {
            servers,
            schema: Some(schema.to_owned()),
            others: Arc::default(),
            is_shard: true,
            ..host.clone()
        })
    }

    /// Returns the secret, from which keys are derived.
    pub fn secret(&self) -> &[u8; 32] {
        &self.secret
    }

    /// Connects to the server that is the primary now. Also returns its address.
    pub(crate) async fn primary(&self) -> Result<(Connection, PgConnectOptions), StoreError> {
        let mut attempts: FuturesUnordered<_> =
            self.servers.iter().cloned().map(connect_if_primary).collect();
        let mut failure = StoreError::silent("connect");
        while let Some(attempt) = attempts.next().await {
            match attempt {
                Ok(found) => return Ok(found),
                // A refusal says more than a server that is down.
                Err(error) if failure.is_lost() => failure = error,
                Err(_) => {}
            }
        }
        Err(failure)
    }
}

/// Checks the parameters of a URL, and removes `schema` from them.
fn take_schema(url: &mut Url) -> Result<Option<String>, String> {
    let (mut schemas, others): (Vec<_>, Vec<_>) =
        url.query_pairs().into_owned().partition(|(name, _)| name == "schema");
    if others.iter().any(|(name, _)| !PARAMETERS.contains(&name.as_str())) {
        return Err(format!("it has a parameter other than schema, {}", PARAMETERS.join(", ")));
    }
    url.query_pairs_mut().clear().extend_pairs(others);
    let Some((_, schema)) = schemas.pop() else { return Ok(None) };
    let is_plain = schema.bytes().all(|letter| matches!(letter, b'a'..=b'z' | b'0'..=b'9' | b'_'));
    if is_plain && (1..=MAX_SCHEMA).contains(&schema.len()) {
        Ok(Some(schema))
    } else {
        Err(format!("a schema name may have at most {MAX_SCHEMA} lowercase letters, digits and underscores"))
    }
}

async fn connect_if_primary(server: PgConnectOptions) -> Result<(Connection, PgConnectOptions), StoreError> {
    let doing = "connect";
    let attempt = async {
        let mut conn = Connection::Postgres(server.connect().await?);
        let is_primary = conn.script("SELECT 1 WHERE pg_is_in_recovery()").await?.is_empty();
        Ok(is_primary.then_some(conn))
    };
    let found = tokio::time::timeout(CONNECT_TIMEOUT, Box::pin(attempt))
        .await
        .map_err(|_| StoreError::silent(doing))?;
    match found.map_err(StoreError::sql(doing))? {
        Some(conn) => Ok((conn, server)),
        None => Err(StoreError::Unreachable { doing, why: "only a standby answers".into() }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_url_may_name_several_servers_and_never_shows_its_password() {
        let found =
            Postgres::new("postgresql://u:hunter2@one:1, [::1]:2/chat?sslmode=require&schema=a_1", None, "s")
                .unwrap();
        assert_eq!(format!("{found:?}"), "PostgreSQL at one:1, [::1]:2");
        assert_eq!((found.schema.as_deref(), found.servers[1].get_database()), (Some("a_1"), Some("chat")));
        for wrong in [
            "mysql://u:hunter2@h",
            "postgres://u:hunter2@h:x",
            "postgres://u:hunter2@h?ssl=on",
            "postgres://h?schema=a;b",
        ] {
            assert!(!Postgres::new(wrong, None, "s").unwrap_err().contains("hunter2"));
        }
    }
}
