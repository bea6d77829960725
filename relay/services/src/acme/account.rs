//! The relay's account at the certificate authority.

use instant_acme::{Account, AccountBuilder, AccountCredentials, Error, ExternalAccountKey, NewAccount};
use posthouse_relay_config::AcmeSettings;
use posthouse_relay_store::durable;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use super::client::AuthorityClient;
use super::error::AcmeError;

/// The file with the account, in the folder for ACME.
const FILE: &str = "account.json";
/// The type of the problem with which an authority asks for external account binding (RFC 8555, section 6.7).
const UNBOUND: &str = "urn:ietf:params:acme:error:externalAccountRequired";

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
    let external = settings.external_account.as_ref();
    let external = external.map(|account| ExternalAccountKey::new(account.id.clone(), &account.key));
    let (account, credentials) =
        match builder(settings)?.create(&new, directory.clone(), external.as_ref()).await {
            Err(Error::Api(problem)) if problem.r#type.as_deref() == Some(UNBOUND) => {
                return Err(AcmeError::Unbound);
            }
            created => created?,
        };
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
    Ok(Account::builder_with_http(Box::new(AuthorityClient::new(settings)?)))
}
