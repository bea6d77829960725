//! Errors of the store. This is the only place that converts SQL errors.

use std::path::PathBuf;

use posthouse_spec::Domain;
use sqlx::postgres::{PgDatabaseError, PgSeverity};

/// Error of a store operation. The operation has changed nothing, unless [`StoreError::is_lost`].
#[derive(Debug, Clone, thiserror::Error)]
pub enum StoreError {
    /// Another relay uses the data folder.
    #[error(
        "the data folder {} is in use by another relay: stop that relay, or choose another folder with \
         --data",
        .0.display()
    )]
    Locked(PathBuf),
    /// The data folder was written by a newer version of this program.
    #[error(
        "the data folder {} was written by a newer version of posthouse-relay (its database has migration \
         {found}, this program knows {known}): run the newer version, or restore a backup from before the \
         upgrade",
        .folder.display()
    )]
    Newer {
        /// The data folder.
        folder: PathBuf,
        /// Latest migration of the database.
        found: i64,
        /// Latest migration that this program knows.
        known: i64,
    },
    /// The data folder was in use before, and its database is missing.
    #[error(
        "{} is missing or empty, but a relay has used the data folder before: restore it from a backup; if \
         there is none, `posthouse-relay serve --new-store` creates an empty one without any accounts",
        .0.display()
    )]
    Gone(PathBuf),
    /// The database exists, and the manifests of its relay are missing.
    #[error(
        "the folder `manifests` in {} is missing or empty, but the relay has run before: restore it from a \
         backup, because clients and other relays refuse new signatures without it; if there is no backup, \
         start again with a new data folder",
        .0.display()
    )]
    Unsigned(PathBuf),
    /// The data folder belongs to a relay of another domain.
    #[error(
        "the data folder {} belongs to the relay {found}, not to {wanted}: restore the old domain, or use \
         another folder",
        .folder.display()
    )]
    OtherDomain {
        /// The data folder.
        folder: PathBuf,
        /// Domain of the data folder.
        found: String,
        /// Requested domain.
        wanted: Domain,
    },
    /// Another node has taken over the store. This node must not write any more.
    #[error("another node has taken over this relay's store: this node can no longer write")]
    Fenced,
    /// The connection to PostgreSQL has failed.
    #[error(
        "PostgreSQL cannot be reached ({why}, tried to {doing}): check that its primary and a standby are \
         running, and check `store.url`, including `sslrootcert` if you use TLS"
    )]
    Unreachable {
        /// The failed operation.
        doing: &'static str,
        /// Reason of the failure.
        why: String,
    },
    /// The database in PostgreSQL cannot be used by this relay. Contains the reason and what to do.
    #[error("{0}")]
    Unusable(String),
    /// The data folder has no store, because that is in PostgreSQL.
    #[error(
        "the store of {} is in PostgreSQL: set `store.url`; to move the store back or to complete an \
         interrupted move, also run `posthouse-relay migrate --to sqlite`",
        .0.display()
    )]
    InPostgres(PathBuf),
    /// The disk is full.
    #[error("the disk that holds the relay's data is full: free some space on it")]
    Full,
    /// The disk failed.
    #[error(
        "the disk that holds the relay's data cannot be read or written ({why}, tried to {doing}): check the \
         system's log, and whether the disk is full"
    )]
    Disk {
        /// The failed operation.
        doing: &'static str,
        /// Reason of the failure.
        why: String,
    },
    /// Another program has locked the database.
    #[error(
        "another program has locked the relay's database (tried to {0}): stop it, for example `sqlite3` or a \
         backup, and try again"
    )]
    InUse(&'static str),
    /// The store did not answer a health check in time.
    #[error(
        "the store does not answer: another program may have locked its database, or the disk is too slow"
    )]
    Unanswered,
    /// Too many writes are waiting.
    #[error("the store is overloaded, {0} writes are waiting: try again later")]
    Busy(usize),
    /// The store is closed or closing.
    #[error("the store is closed: the relay is shutting down")]
    Closed,
    /// A file operation failed.
    #[error("cannot {doing} {}: {why}", .path.display())]
    Io {
        /// The failed operation.
        doing: &'static str,
        /// The file or folder.
        path: PathBuf,
        /// Reason of the failure.
        why: String,
    },
    /// A database operation failed.
    #[error("the store failed to {doing}: {why}")]
    Database {
        /// The failed operation.
        doing: &'static str,
        /// Reason of the failure.
        why: String,
    },
    /// Stored data is invalid.
    #[error(
        "the relay's data is damaged ({0}): check the system's log for disk errors, fix them and restart \
         the relay; if this happens again, restore the data folder from a backup"
    )]
    Damaged(String),
}

/// SQLite's primary result codes for a database that another connection has locked.
const SQLITE_BUSY: i32 = 5;
const SQLITE_LOCKED: i32 = 6;
/// SQLite's primary result code for a failing disk.
const SQLITE_IOERR: i32 = 10;
/// SQLite's primary result code for a damaged database.
const SQLITE_CORRUPT: i32 = 11;
/// SQLite's primary result code for a full disk.
const SQLITE_FULL: i32 = 13;
/// SQLite's primary result code for a file that is not a database.
const SQLITE_NOTADB: i32 = 26;

/// What to do about a pooler between the relay and PostgreSQL.
pub(crate) const WITHOUT_POOLER: &str = "put PostgreSQL's own address and port in `store.url`";
/// Words of rustls for a certificate that it refuses, and what to do. `psql` takes all but the first.
const CERTIFICATE_FAULTS: [(&str, &str); 4] = [
    ("UnknownIssuer", "set `sslrootcert` in `store.url` to the certificate of the authority that issued it"),
    (
        "not valid for name",
        "give it a subjectAltName with the host in `store.url`; its common name does not count",
    ),
    (
        "UnsupportedCertVersion",
        "reissue it with a subjectAltName, which makes it an X.509 version 3 certificate",
    ),
    (
        "CaUsedAsEndEntity",
        "it is a certificate authority's own certificate; issue a server certificate with a subjectAltName",
    ),
];

impl StoreError {
    /// Converts an SQL error. `doing` names the failed operation in the infinitive.
    pub(crate) fn sql(doing: &'static str) -> impl FnOnce(sqlx::Error) -> Self {
        move |error| {
            if let Some(found) = Self::of_postgres(doing, &error) {
                return found;
            }
            let code =
                error.as_database_error().and_then(|e| e.code()).and_then(|code| code.parse::<i32>().ok());
            match code.map(|code| code & 0xff) {
                Some(SQLITE_FULL) => Self::Full,
                Some(SQLITE_BUSY | SQLITE_LOCKED) => Self::InUse(doing),
                Some(SQLITE_IOERR) => Self::Disk { doing, why: error.to_string() },
                Some(SQLITE_CORRUPT | SQLITE_NOTADB) => Self::Damaged(format!("{error} (tried to {doing})")),
                _ => Self::Database { doing, why: error.to_string() },
            }
        }
    }

    fn of_postgres(doing: &'static str, error: &sqlx::Error) -> Option<Self> {
        use sqlx::Error::{Io, Tls};
        if matches!(error, Io(_) | Tls(_)) {
            let why = error.to_string();
            return Some(match CERTIFICATE_FAULTS.iter().find(|(words, _)| why.contains(words)) {
                Some((_, fix)) => {
                    Self::Unusable(format!("the PostgreSQL certificate was rejected ({why}): {fix}"))
                }
                None => Self::Unreachable { doing, why },
            });
        }
        let error: &PgDatabaseError = error.as_database_error()?.try_downcast_ref()?;
        let why = error.message().to_owned();
        let pooler =
            || Self::Unusable(format!("a pooler such as PgBouncer answers ({why}): {WITHOUT_POOLER}"));
        Some(match error.code() {
            // A prepared statement of another session, or none of this one.
            "42P05" | "26000" => pooler(),
            "08P01" if why.contains("unsupported startup parameter") => pooler(),
            // Wrong user, wrong password, unknown database, missing privilege.
            "28000" | "28P01" | "3D000" | "42501" => Self::Unusable(format!(
                "PostgreSQL refuses the relay ({why}): correct `store.url` or `store.password_file`, and make its \
                 user the owner of the database"
            )),
            _ if matches!(error.severity(), PgSeverity::Fatal | PgSeverity::Panic) => {
                Self::Unreachable { doing, why }
            }
            // The server has become read-only.
            "25006" => Self::Unreachable { doing, why },
            "55P03" => Self::InUse(doing),
            "53100" => Self::Full,
            _ => Self::Database { doing, why },
        })
    }

    /// Returns the error for a server that does not answer.
    pub(crate) fn silent(doing: &'static str) -> Self {
        Self::Unreachable { doing, why: "no answer in time".into() }
    }

    /// Checks whether this node has lost its connection to the store, or its right to it. A change may have been
    /// committed nevertheless.
    #[must_use]
    pub fn is_lost(&self) -> bool {
        matches!(self, Self::Fenced | Self::Unreachable { .. })
    }

    /// Checks whether the same request may succeed later.
    #[must_use]
    pub fn is_temporary(&self) -> bool {
        matches!(self, Self::Busy(_) | Self::Full | Self::Disk { .. } | Self::InUse(_) | Self::Unanswered)
            || self.is_lost()
    }

    /// Returns the error for an invalid stored value.
    pub(crate) fn damaged(what: impl Into<String>) -> Self {
        Self::Damaged(what.into())
    }
}
