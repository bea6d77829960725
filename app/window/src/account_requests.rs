//! The methods `desktop.*` that are about all accounts of the window, not about the one that a page shows.

use std::sync::LazyLock;

use posthouse_service::failure::Failure;
use posthouse_service::rpc::typed::{Empty, TypedMethod};
use serde::{Deserialize, Serialize};

use crate::accounts::Accounts;
use crate::summary::AccountSummary;

pub(crate) static METHODS: LazyLock<Vec<TypedMethod<Accounts>>> = LazyLock::new(|| {
    vec![
        TypedMethod::new("desktop.accounts", list, "Returns the accounts that are in the app."),
        TypedMethod::new(
            "desktop.other_profiles",
            other_profiles,
            "Returns the profiles on this machine that have an account but have not been added to the app.",
        ),
        TypedMethod::new(
            "desktop.add_account",
            add,
            "Adds an account to the app, and remembers it for the next start.",
        ),
        TypedMethod::new(
            "desktop.remove_account",
            remove,
            "Closes an account and removes it from the app. Its vault is kept, unless its setup was never completed.",
        ),
        TypedMethod::new("desktop.lock_all", lock_all, "Calls `setup.lock` for each account."),
    ]
});

#[derive(Serialize)]
struct AccountSummaries {
    /// The accounts, in the order in which they were added.
    accounts: Vec<AccountSummary>,
}

async fn list(accounts: Accounts, _: Empty) -> Result<AccountSummaries, Failure> {
    Ok(AccountSummaries { accounts: accounts.summaries() })
}

#[derive(Serialize)]
struct OtherProfiles {
    /// The profile names, in alphabetical order.
    profiles: Vec<String>,
}

async fn other_profiles(accounts: Accounts, _: Empty) -> Result<OtherProfiles, Failure> {
    Ok(OtherProfiles { profiles: accounts.other_profiles() })
}

#[derive(Deserialize)]
struct AddAccountParams {
    /// A profile that already has an account. If omitted, an empty profile in the phase `new` is added.
    profile: Option<String>,
    /// For an empty profile: the profile to remove from the app once the new profile's vault is open.
    replaces: Option<String>,
}

async fn add(accounts: Accounts, params: AddAccountParams) -> Result<AccountSummary, Failure> {
    let app = match params.profile {
        Some(profile) => Box::pin(accounts.add_existing(&profile)).await?,
        None => accounts.add_new(params.replaces)?,
    };
    Ok(app.summary.lock().clone())
}

#[derive(Deserialize)]
struct RemoveAccountParams {
    /// The name of the account's profile.
    profile: String,
}

async fn remove(accounts: Accounts, params: RemoveAccountParams) -> Result<Empty, Failure> {
    Box::pin(accounts.remove(&params.profile)).await.map(|()| Empty {})
}

async fn lock_all(accounts: Accounts, _: Empty) -> Result<Empty, Failure> {
    accounts.lock().await;
    Ok(Empty {})
}
