//! Unlocks the vault: with a key file or passphrase from the command line or environment, else with the keyring, else with a
//! passphrase from the terminal.

use std::io::ErrorKind;

use posthouse_client::{Client, ClientError, Profile, Unlock, VaultError};
use posthouse_platform::{PASSPHRASE_VARIABLE, passphrase_from_environment};
use posthouse_service::failure::{Exit, Failure};
use posthouse_spec::Alias;
use zeroize::Zeroizing;

use crate::options::GlobalOptions;

/// Returns the key file or passphrase from the command line or environment.
pub(crate) fn given(global: &GlobalOptions) -> Option<Unlock> {
    if let Some(unlock) = &global.unlock {
        return Some(unlock.clone());
    }
    if let Some(file) = &global.key_file {
        return Some(Unlock::KeyFile(file.clone()));
    }
    passphrase_from_environment()
}

/// Asks for the passphrase of a vault, and names its folder: a person may have several.
///
/// # Errors
/// There is no terminal.
pub(crate) async fn ask(profile: &Profile) -> Result<Unlock, Failure> {
    let question = format!("Passphrase for the vault in {}: ", profile.dir().display());
    Ok(Unlock::Passphrase(prompt(&question)?))
}

/// Asks for the passphrase of a new vault twice.
///
/// # Errors
/// There is no terminal, nothing was typed, or the two differ.
pub(crate) fn choose() -> Result<Unlock, Failure> {
    let first = prompt("Choose a passphrase for the vault: ")?;
    if first.is_empty() {
        return Err(Failure::usage(
            "no-passphrase",
            "the passphrase is empty: choose one that is hard to guess",
        ));
    }
    if *prompt("Repeat the passphrase: ")? != *first {
        return Err(Failure::usage(
            "passphrases-differ",
            "the passphrases do not match: nothing was created, try again",
        ));
    }
    Ok(Unlock::Passphrase(first))
}

/// Runs an operation that opens or creates a vault, and asks for a passphrase where one is needed. `known` is what opens the vault, if that is known.
///
/// # Errors
/// The operation fails, or a passphrase is needed and there is no terminal.
pub(crate) async fn with_vault<T>(
    global: &GlobalOptions,
    profile: &Profile,
    known: Option<Unlock>,
    attempt: impl AsyncFn(Unlock) -> Result<T, ClientError>,
) -> Result<T, Failure> {
    let begun = Client::exists(profile);
    if let Some(unlock) = known.or_else(|| given(global)) {
        return Ok(attempt(unlock).await?);
    }
    match attempt(Unlock::Keyring).await {
        Err(ClientError::Vault(VaultError::NoKeyring(_) | VaultError::OtherUnlock(_))) => {
            let passphrase = if begun { ask(profile).await? } else { choose()? };
            Ok(attempt(passphrase).await?)
        }
        other => Ok(other?),
    }
}

/// Checks that a profile can take an account, before a person is asked for the 24 words; returns what opens its vault, if there is one. With
/// `recovers` it may be a vault of that account whose device is none of it any more.
///
/// # Errors
/// The profile has an account in use, the vault does not open, or a passphrase is needed and there is no terminal.
pub(crate) async fn check_free(
    global: &GlobalOptions,
    profile: &Profile,
    recovers: Option<&Alias>,
) -> Result<Option<Unlock>, Failure> {
    if !Client::exists(profile) {
        return Ok(None);
    }
    let check = async |unlock: Unlock| {
        let free = Client::check_free(profile, unlock.clone(), recovers).await;
        free.map(|()| Some(unlock))
    };
    with_vault(global, profile, None, check).await
}

/// Asks at the terminal, which may exist even if standard input is a file or a pipe.
fn prompt(question: &str) -> Result<Zeroizing<String>, Failure> {
    rpassword::prompt_password(question).map(Zeroizing::new).map_err(|error| match error.kind() {
        ErrorKind::Interrupted | ErrorKind::UnexpectedEof => {
            let message = "no passphrase was entered, so nothing was done";
            Failure::new(Exit::Interrupted, "interrupted", message)
        }
        _ => {
            let message = format!(
                "the vault needs a passphrase, but there is no terminal to ask for it: set \
                 {PASSPHRASE_VARIABLE}, or use --key-file"
            );
            Failure::new(Exit::Vault, "no-passphrase", message)
        }
    })
}
