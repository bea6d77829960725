//! Tells the relays that the account has left of its last move, until each has answered.

use std::time::Duration;

use posthouse_runtime::time::timeout;

use crate::clock;
use crate::connection::{Relay, RelayUrl};
use crate::context::Context;
use crate::enrol::account_chain;
use crate::error::ClientError;
use crate::vault::account::former_homes::{self, UntoldHome};

/// First delay before another attempt, milliseconds. It doubles with each one.
const FIRST_WAIT_MS: u64 = 60_000;
/// Maximum delay, milliseconds: a day.
const LONGEST_WAIT_MS: u64 = 24 * 60 * 60 * 1_000;
/// Maximum number of attempts: about three months.
const MAX_ATTEMPTS: u64 = 100;

/// Offers the account's chain to a former home, which has `patience` for its answer. A refusal is an answer too.
pub(super) async fn tell(context: &Context, home: UntoldHome, patience: Duration) -> Result<(), ClientError> {
    let (relay, account) = (Relay::new(RelayUrl::parse(&home.url)?)?, context.owner.account.now());
    let has_answered =
        match timeout(patience, account_chain::replace(&relay, &account, "tell a former relay")).await {
            Ok(Ok(())) => true,
            Ok(Err(error @ ClientError::Refused { .. })) => !error.is_temporary(),
            _ => false,
        };
    let wait = (FIRST_WAIT_MS << home.attempts.min(16)).min(LONGEST_WAIT_MS);
    let next = (!has_answered && home.attempts < MAX_ATTEMPTS).then(|| clock::now().after(wait));
    let mut tx = context.vault.begin().await?;
    former_homes::attempted(tx.db()?, &home.domain, next)?;
    Ok(tx.commit().await?)
}
