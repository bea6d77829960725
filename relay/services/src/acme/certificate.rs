//! The relay's certificate on the disk: what it says, and one for the time before the first real one.

use std::path::Path;
use std::time::Duration;

use instant_acme::CertificateIdentifier;
use posthouse_relay_config::AcmeSettings;
use posthouse_relay_store::durable;
use rcgen::{CertificateParams, KeyPair};
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use x509_parser::prelude::{ASN1Time, FromDer as _, GeneralName, X509Certificate};

use super::error::AcmeError;

/// Lifetime of the certificate that the relay makes itself. Nobody accepts it.
const OWN_LIFETIME: Duration = Duration::from_secs(24 * 60 * 60);

/// What the certificate of the relay says.
#[derive(Debug)]
pub(super) struct CurrentCertificate {
    /// Its id at the authority. The relay's own one has none.
    pub(super) id: Option<CertificateIdentifier<'static>>,
    /// Its names.
    pub(super) names: Vec<String>,
    /// Its beginning and its end, seconds since 1970.
    pub(super) begin: i64,
    pub(super) end: i64,
}

impl CurrentCertificate {
    /// Returns the time at which two thirds of its life have passed, seconds since 1970.
    pub(super) fn two_thirds(&self) -> i64 {
        self.begin + (self.end - self.begin) / 3 * 2
    }

    /// Reads the certificate.
    pub(super) fn read(path: &Path) -> Result<Self, AcmeError> {
        let wrong = |error: &dyn std::fmt::Display| AcmeError::Certificate(format!("read: {error}"));
        let bytes = std::fs::read(path).map_err(AcmeError::file(path))?;
        let own = CertificateDer::from_pem_slice(&bytes).map_err(|error| wrong(&error))?;
        let (_, parsed) = X509Certificate::from_der(&own).map_err(|error| wrong(&error))?;
        let names = parsed.subject_alternative_name().map_err(|error| wrong(&error))?;
        let names = names.map(|names| &names.value.general_names[..]).unwrap_or_default();
        let names = names.iter().filter_map(|name| match name {
            GeneralName::DNSName(name) => Some((*name).to_owned()),
            _ => None,
        });
        Ok(Self {
            id: CertificateIdentifier::try_from(&own).ok().map(CertificateIdentifier::into_owned),
            names: names.collect(),
            begin: parsed.validity().not_before.timestamp(),
            end: parsed.validity().not_after.timestamp(),
        })
    }
}

/// Makes a certificate if there is none yet, because the authority asks a relay that already serves HTTPS.
///
/// # Errors
/// The file cannot be written.
pub fn make_if_missing(settings: &AcmeSettings) -> Result<(), AcmeError> {
    let path = settings.files().certificate;
    durable::make_folder(&settings.folder).map_err(AcmeError::file(&settings.folder))?;
    if path.exists() {
        return Ok(());
    }
    let wrong = |error: rcgen::Error| AcmeError::Certificate(format!("made: {error}"));
    let mut params = CertificateParams::new(settings.names.clone()).map_err(wrong)?;
    let now = ASN1Time::now().to_datetime();
    (params.not_before, params.not_after) = (now - OWN_LIFETIME, now + OWN_LIFETIME);
    let key = KeyPair::generate().map_err(wrong)?;
    let certificate = params.self_signed(&key).map_err(wrong)?;
    write(&path, &certificate.pem(), &key.serialize_pem())
}

/// Replaces certificate and key at once.
pub(super) fn write(path: &Path, chain: &str, key: &str) -> Result<(), AcmeError> {
    let both = zeroize::Zeroizing::new(format!("{}\n{key}", chain.trim_end()));
    durable::replace(path, both.as_bytes(), durable::PRIVATE).map_err(AcmeError::file(path))
}
