//! Tries whether the certificate authority can be used, for `check`.

use std::time::Duration;

use posthouse_relay_config::{AcmeSettings, Problem};
use serde_json::Value;

use super::account;
use super::client::{AuthorityClient, cause};
use super::error::BIND_ACCOUNT;

/// Maximum time for the answer.
const TIMEOUT: Duration = Duration::from_secs(15);

/// Fetches the directory of the authority, and checks that the relay can get an account there.
///
/// # Errors
/// What is wrong, and what to do.
pub async fn check(settings: &AcmeSettings) -> Result<(), Problem> {
    let directory = directory(settings).await.map_err(|why| {
        let what = format!("{} cannot be reached ({why})", settings.directory);
        Problem::new("acme.authority", what, "allow this machine to connect to it, or correct the URL")
    })?;
    let has_account = account::directory(settings).is_ok_and(|at| at.as_ref() == Some(&settings.directory));
    if directory["meta"]["externalAccountRequired"] == true
        && settings.external_account.is_none()
        && !has_account
    {
        return Err(Problem::new(
            "acme.eab_kid",
            "the authority requires external account binding",
            BIND_ACCOUNT,
        ));
    }
    Ok(())
}

async fn directory(settings: &AcmeSettings) -> Result<Value, String> {
    let AuthorityClient(client) = AuthorityClient::new(settings).map_err(|error| error.to_string())?;
    let answer =
        client.get(&settings.directory).timeout(TIMEOUT).send().await.map_err(|error| cause(&error))?;
    let status = answer.status();
    let directory: Value = answer.json().await.unwrap_or_default();
    if directory["newOrder"].is_string() {
        Ok(directory)
    } else {
        Err(format!("it answers {status}, but is not an ACME directory"))
    }
}
