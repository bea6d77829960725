//! Errors of getting a certificate.

use std::path::PathBuf;

/// What to do if the authority wants external account binding.
pub(super) const BIND_ACCOUNT: &str =
    "set acme.eab_kid and acme.eab_key_file to the values from your account at the authority";

/// Why there is no new certificate, and what to do about it.
#[derive(Debug, thiserror::Error)]
pub enum AcmeError {
    /// The authority cannot be reached, or refuses a request.
    #[error("the certificate authority: {0}")]
    Authority(#[from] instant_acme::Error),
    /// The authority serves only those who have an account on its website.
    #[error("the certificate authority requires external account binding; {BIND_ACCOUNT}")]
    Unbound,
    /// The authority takes too long.
    #[error("the certificate authority has not answered for {0} minutes; run `posthouse-relay check`")]
    Timeout(u64),
    /// The authority could not confirm a name.
    #[error(
        "the certificate authority could not verify {name}: {why}; forward port {port} of {name} to this \
         relay"
    )]
    Unconfirmed {
        /// The name.
        name: String,
        /// What the authority says.
        why: String,
        /// The port at which it asks.
        port: u16,
    },
    /// The authority does not offer a way in which this relay can answer.
    #[error(
        "the certificate authority does not offer the {0} challenge; set `acme.http_listen`, or remove it"
    )]
    NoChallenge(&'static str),
    /// A file cannot be read or written.
    #[error("{path}: {error}; make the relay's system user the owner of the data folder")]
    File {
        /// The file.
        path: PathBuf,
        /// What went wrong.
        error: std::io::Error,
    },
    /// A certificate cannot be made or read.
    #[error("a certificate cannot be {0}")]
    Certificate(String),
}

impl AcmeError {
    /// Returns the conversion of errors with this file.
    pub fn file(path: impl Into<PathBuf>) -> impl FnOnce(std::io::Error) -> Self {
        let path = path.into();
        move |error| Self::File { path, error }
    }
}
