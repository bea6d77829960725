//! Remembers which authority has issued the certificate, so that a change of the authority replaces it at once.

use posthouse_relay_config::AcmeSettings;
use posthouse_relay_store::durable;

use super::account;
use super::error::AcmeError;

/// The file with the URL of that authority's directory, in the folder for ACME.
const FILE: &str = "issuer";

/// Checks whether the configured authority has issued the certificate.
///
/// Call this before the account is opened: without the file, the issuer is the authority of the stored account.
pub(super) fn is_configured(settings: &AcmeSettings) -> Result<bool, AcmeError> {
    let path = settings.folder.join(FILE);
    let issuer = match std::fs::read_to_string(&path) {
        Ok(issuer) => issuer,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => {
            let issuer = account::directory(settings)?.unwrap_or_else(|| settings.directory.clone());
            record(settings, &issuer)?;
            issuer
        }
        Err(error) => return Err(AcmeError::file(path)(error)),
    };
    Ok(issuer == settings.directory)
}

/// Records that the authority with this directory has issued the certificate.
pub(super) fn record(settings: &AcmeSettings, directory: &str) -> Result<(), AcmeError> {
    let path = settings.folder.join(FILE);
    durable::replace(&path, directory.as_bytes(), durable::PRIVATE).map_err(AcmeError::file(&path))
}
