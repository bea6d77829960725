//! The relay's account at the certificate authority.

use instant_acme::{Account, AccountBuilder, AccountCredentials, NewAccount};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use super::error::AcmeError;
use crate::config::AcmeSettings;
use crate::durable;

/// The file with the account, in the folder for ACME.
const FILE: &str = "account.json";

/// An account as it is stored.
#[derive(Serialize, Deserialize)]
struct StoredAccount {
    /// The directory of its authority.
    directory: String,
    credentials: AccountCredentials,
}

/// Returns the account at the configured authority. Creates it if there is none, which accepts the authority's terms.
pub(super) async fn open(settings: &AcmeSettings) -> Result<Account, AcmeError> {
    let path = settings.folder.join(FILE);
    if let Some(stored) = stored(settings)?.filter(|stored| stored.directory == settings.directory) {
        return Ok(builder(settings)?.from_credentials(stored.credentials).await?);
    }
    let contact = settings.contact.as_ref().map(|address| format!("mailto:{address}"));
    let contact: Vec<&str> = contact.iter().map(String::as_str).collect();
    let new = NewAccount { contact: &contact, terms_of_service_agreed: true, only_return_existing: false };
    let directory = settings.directory.clone();
    let (account, credentials) = builder(settings)?.create(&new, directory.clone(), None).await?;
    let stored = serde_json::to_vec(&StoredAccount { directory, credentials });
    let stored = Zeroizing::new(stored.map_err(|error| AcmeError::file(&path)(error.into()))?);
    durable::replace(&path, &stored, durable::PRIVATE).map_err(AcmeError::file(&path))?;
    Ok(account)
}

/// Returns the directory of the authority at which the stored account is.
pub(super) fn directory(settings: &AcmeSettings) -> Result<Option<String>, AcmeError> {
    Ok(stored(settings)?.map(|stored| stored.directory))
}

fn stored(settings: &AcmeSettings) -> Result<Option<StoredAccount>, AcmeError> {
    let path = settings.folder.join(FILE);
    match std::fs::read(&path) {
        Ok(bytes) => Ok(serde_json::from_slice(&Zeroizing::new(bytes)).ok()),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(AcmeError::file(path)(error)),
    }
}

fn builder(settings: &AcmeSettings) -> Result<AccountBuilder, AcmeError> {
    Ok(match &settings.root {
        Some(root) => Account::builder_with_root(root)?,
        None => Account::builder()?,
    })
}
