//! What `posthouse-relay status` says about the certificate authority.

use std::io::ErrorKind;
use std::path::PathBuf;

use posthouse_relay_config::AcmeSettings;
use posthouse_relay_store::durable;

use super::certificate::CurrentCertificate;
use super::error::AcmeError;

/// Returns the file with the last failure. It is beside the folder for ACME, because a backup copies that.
fn file(settings: &AcmeSettings) -> PathBuf {
    settings.folder.with_extension("failure")
}

/// Records why the last attempt has failed, or that it has not.
pub(super) fn record(settings: &AcmeSettings, failure: Option<&AcmeError>) {
    let recorded = match failure {
        Some(error) => durable::replace(&file(settings), error.to_string().as_bytes(), durable::PRIVATE),
        None => std::fs::remove_file(file(settings)),
    };
    if let Err(error) = recorded
        && error.kind() != ErrorKind::NotFound
    {
        tracing::warn!(%error, "cannot record the answer of the certificate authority");
    }
}

/// Returns why the last attempt has failed, if it has.
pub fn last_failure(settings: &AcmeSettings) -> Option<String> {
    std::fs::read_to_string(file(settings)).ok()
}

/// Checks whether the relay still serves the certificate that it has made itself. That names no authority.
pub fn lacks_certificate(settings: &AcmeSettings) -> bool {
    CurrentCertificate::read(&settings.files().certificate).is_ok_and(|current| current.id.is_none())
}
