//! Reads and validates the certificate and its key.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use posthouse_crypto::sha256;
use posthouse_spec::Millis;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::CertifiedKey;
use x509_parser::prelude::{ASN1Time, FromDer as _, X509Certificate};
use zeroize::Zeroizing;

/// A day, seconds.
const DAY: i64 = 24 * 60 * 60;
/// Maximum number of days before its expiry at which a certificate is overdue for renewal.
const MAX_NOTICE_DAYS: i64 = 14;
/// Part of a certificate's lifetime that is left when its renewal is overdue. ACME clients renew at a third or a half.
const NOTICE_PART: i64 = 4;

/// The two files that TLS needs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TlsFiles {
    /// The certificate chain, PEM.
    pub certificate: PathBuf,
    /// Its private key, PEM.
    pub key: PathBuf,
}

/// Why certificate files cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum TlsFault {
    /// A file cannot be read as PEM.
    #[error("reading {path} as {what}: {error}; specify a PEM file that this user can read")]
    Unreadable {
        /// The file.
        path: PathBuf,
        /// What it should contain.
        what: &'static str,
        /// What went wrong.
        error: String,
    },
    /// The file holds no certificate.
    #[error(
        "{0} contains no certificate; specify a PEM file with the full chain, starting with the relay's \
         certificate"
    )]
    Empty(PathBuf),
    /// Key and certificate do not belong together.
    #[error(
        "the key {key} does not match the certificate {certificate}; specify the key and certificate that \
         belong together"
    )]
    Mismatch {
        /// The certificate file.
        certificate: PathBuf,
        /// The key file.
        key: PathBuf,
    },
    /// The certificate is not valid now.
    #[error(
        "the certificate {path} is not valid now (from {from} until {until}); renew it, or check the clock"
    )]
    Expired {
        /// The file.
        path: PathBuf,
        /// When it begins.
        from: String,
        /// When it ends.
        until: String,
    },
}

/// The contents of the two files, as they were at one moment.
pub struct PemPair<'f> {
    files: &'f TlsFiles,
    certificate: Vec<u8>,
    key: Zeroizing<Vec<u8>>,
}

/// A certificate chain with its key, ready to be served.
#[derive(Debug, Clone)]
pub struct Tls {
    /// The configuration of the server's side.
    pub config: Arc<rustls::ServerConfig>,
    /// The validity period of the relay's own certificate.
    pub validity: Validity,
}

/// The validity period of a certificate. It is displayed as its end.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Validity {
    path: PathBuf,
    from: ASN1Time,
    until: ASN1Time,
}

impl<'f> PemPair<'f> {
    /// Reads both files.
    ///
    /// # Errors
    /// One of them cannot be read.
    pub fn read(files: &'f TlsFiles) -> Result<Self, TlsFault> {
        let read = |path: &Path, what| std::fs::read(path).map_err(|error| unreadable(path, what, &error));
        let certificate = read(&files.certificate, "a certificate")?;
        let key = Zeroizing::new(read(&files.key, "a private key")?);
        Ok(Self { files, certificate, key })
    }

    /// Returns a hash that changes with either file.
    #[must_use]
    pub fn mark(&self) -> [u8; 32] {
        sha256(&[sha256(&self.certificate), sha256(&self.key)].concat())
    }

    /// Matches certificate and key, and makes the server's TLS configuration of them.
    ///
    /// The process's rustls provider must be installed.
    ///
    /// # Errors
    /// What is wrong with the files. Whether the certificate is valid now is left to [`Tls::validity`].
    pub fn load(&self) -> Result<Tls, TlsFault> {
        let files = self.files;
        let chain = self.chain()?;
        let validity = Validity::of(&files.certificate, &chain)?;
        let key = PrivateKeyDer::from_pem_slice(&self.key)
            .map_err(|error| unreadable(&files.key, "a private key", &error))?;
        let mismatch =
            || TlsFault::Mismatch { certificate: files.certificate.clone(), key: files.key.clone() };
        let provider = rustls::crypto::aws_lc_rs::default_provider();
        let pair =
            CertifiedKey::from_der(chain.clone(), key.clone_key(), &provider).map_err(|_| mismatch())?;
        pair.keys_match().map_err(|_| mismatch())?;
        let mut config = rustls::ServerConfig::builder_with_provider(Arc::new(provider))
            .with_safe_default_protocol_versions()
            .expect("the default provider supports the default versions")
            .with_no_client_auth()
            .with_single_cert(chain, key)
            .map_err(|_| mismatch())?;
        config.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
        Ok(Tls { config: Arc::new(config), validity })
    }

    fn chain(&self) -> Result<Vec<CertificateDer<'static>>, TlsFault> {
        let path = &self.files.certificate;
        let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(&self.certificate).collect();
        let chain = chain.map_err(|error| unreadable(path, "a certificate", &error))?;
        if chain.is_empty() { Err(TlsFault::Empty(path.clone())) } else { Ok(chain) }
    }
}

impl Validity {
    fn of(path: &Path, chain: &[CertificateDer<'_>]) -> Result<Self, TlsFault> {
        let own = chain.first().ok_or_else(|| TlsFault::Empty(path.into()))?;
        let (_, certificate) =
            X509Certificate::from_der(own).map_err(|error| unreadable(path, "a certificate", &error))?;
        let validity = certificate.validity();
        Ok(Self { path: path.into(), from: validity.not_before, until: validity.not_after })
    }

    /// Checks whether the certificate is valid now.
    ///
    /// # Errors
    /// It has expired, or is not valid yet.
    pub fn holds(&self, now: Millis) -> Result<(), TlsFault> {
        if (self.from.timestamp()..=self.until.timestamp()).contains(&seconds(now)) {
            return Ok(());
        }
        Err(TlsFault::Expired {
            path: self.path.clone(),
            from: self.from.to_string(),
            until: self.until.to_string(),
        })
    }

    /// Returns a warning if the renewal is overdue: less than 14 days are left, or a quarter of a short
    /// lifetime.
    #[must_use]
    pub fn notice(&self, now: Millis) -> Option<String> {
        let (from, until) = (self.from.timestamp(), self.until.timestamp());
        let left = until - seconds(now);
        let notice = (until.saturating_sub(from) / NOTICE_PART).min(MAX_NOTICE_DAYS * DAY);
        (0..notice).contains(&left).then(|| {
            let (path, days) = (self.path.display(), left / DAY);
            let left = match days {
                0 => "less than a day".to_owned(),
                1 => "a day".to_owned(),
                days => format!("{days} days"),
            };
            format!(
                "the certificate {path} expires in {left} ({}); renew it, because clients reject an \
                 expired certificate",
                self.until
            )
        })
    }

    /// Returns the beginning of the certificate, seconds since 1970.
    #[must_use]
    pub fn begin(&self) -> i64 {
        self.from.timestamp()
    }

    /// Returns the end of the certificate, seconds since 1970.
    #[must_use]
    pub fn end(&self) -> i64 {
        self.until.timestamp()
    }
}

impl std::fmt::Display for Validity {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}", self.until)
    }
}

fn seconds(now: Millis) -> i64 {
    i64::try_from(now.0 / 1000).unwrap_or(i64::MAX)
}

fn unreadable(path: &Path, what: &'static str, error: &impl std::fmt::Display) -> TlsFault {
    TlsFault::Unreadable { path: path.into(), what, error: error.to_string() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_overdue_renewal_is_reported_in_time() {
        let lasting = |days: i64| Validity {
            path: "cert.pem".into(),
            from: ASN1Time::from_timestamp(0).unwrap(),
            until: ASN1Time::from_timestamp(days * DAY).unwrap(),
        };
        // Days that it lasts, the day on which it is looked at, and what is said.
        let table = [
            (90, 75, None),
            (90, 77, Some("expires in 13 days")),
            (90, 89, Some("expires in a day")),
            (90, 91, None),
            (6, 4, None),
            (6, 5, Some("expires in a day")),
        ];
        for (days, today, wanted) in table {
            let now = Millis(u64::try_from(today * DAY * 1000).unwrap());
            let notice = lasting(days).notice(now);
            assert_eq!(notice.is_some(), wanted.is_some(), "day {today} of {days}: {notice:?}");
            assert!(wanted.is_none_or(|wanted| notice.unwrap().contains(wanted)), "day {today} of {days}");
        }
    }
}
