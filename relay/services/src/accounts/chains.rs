//! Whole chains that clients offer: after a fork, a restore or a move. Anybody may offer one,
//! because only the account's own keys can make a chain that is better than the stored one.

use std::sync::Arc;

use posthouse_crypto::{Account, account_id};
use posthouse_relay_store::{AppendOutcome, SHORT_CHAIN, blocking};
use posthouse_spec::account::Chain;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{Base64, ChainRequest};
use posthouse_spec::limits::{
    MAX_APPENDED_EVENT, MAX_DEVICE_CHAIN, MAX_DEVICE_CHAIN_BYTES, MAX_OFFERED_CHAIN,
};
use posthouse_spec::{AccountId, DeviceId, Domain};

use super::events::conflict;
use super::service::{Accounts, limit_by_address, store_failed};
use crate::client_address::AddressBlock;
use crate::error::{ApiError, ApiResult};

impl Accounts {
    /// Replaces the chain of an account if the offered one is better. Returns the chain that is
    /// stored afterwards.
    ///
    /// # Errors
    /// The account is unknown or deleted, or the chain is invalid or too large.
    pub async fn offer_chain(
        &self,
        id: &AccountId,
        request: &ChainRequest,
        from: AddressBlock,
    ) -> ApiResult<Chain> {
        limit_by_address(&self.0.limits.events, "account events", from, self.now())?;
        let chain = read_chain(&request.chain)?;
        if chain.first().map(account_id) != Some(*id) {
            return Err(ApiError::new(Refusal::InvalidSignature, "the chain is not that of this account"));
        }
        self.ensure_not_deleted(id, &"this account").await?;
        let mut best = self.known_account(id).await?;
        // The address of a suspended person belongs to the organisation, so it must not lead to another relay.
        if !best.chain().starts_with(&chain) && self.suspended_since(id).await?.is_none() {
            best = self.keep_better(self.verify_chain(chain).await?).await?;
        }
        Chain::new(best.chain().to_vec())
            .map_err(|fault| ApiError::internal("reading an account's chain", &fault))
    }

    /// Returns an error if the account has left this relay.
    pub(crate) async fn ensure_at_home(&self, account: &AccountId) -> ApiResult<()> {
        let Some(home) = self.moved_to(account).await? else { return Ok(()) };
        let why = format!("the account has moved from {} to {home}; use its address there", self.domain());
        Err(ApiError::new(Refusal::AccountMoved, why))
    }

    pub(super) async fn moved_to(&self, account: &AccountId) -> ApiResult<Option<Domain>> {
        self.0.store.moved_to(account).await.map_err(store_failed("looking up an account"))
    }

    /// Stores the better of the stored and the offered chain, and returns it.
    pub(super) async fn keep_better(&self, offered: Account) -> ApiResult<Arc<Account>> {
        let (id, now) = (offered.id(), self.now());
        let stored = self.known_account(&id).await?;
        if !stored.prefer(&offered).takes_other() {
            return Ok(stored);
        }
        self.limit_device_events(&stored, &offered)?;
        let offered = Arc::new(offered);
        let replaced = self.0.store.replace_chain(now, stored, Arc::clone(&offered)).await;
        if replaced.map_err(store_failed("changing a chain"))? != AppendOutcome::Appended {
            return Err(conflict());
        }
        tracing::info!(account = ?id, home = %offered.home(), "an account's chain was replaced");
        Ok(offered)
    }

    /// Applies the limits for appending to the new events that devices have signed after the last
    /// one of the recovery key.
    fn limit_device_events(&self, stored: &Account, offered: &Account) -> ApiResult<()> {
        let branch = offered.chain()[stored.common_events(offered)..].iter().rev();
        let by_devices: Vec<_> =
            branch.take_while(|event| offered.had(&DeviceId::new(*event.kid().as_bytes()))).collect();
        let Some(last) = by_devices.first() else { return Ok(()) };
        if offered.chain().len() > MAX_DEVICE_CHAIN
            || offered.size() - last.as_bytes().len() >= MAX_DEVICE_CHAIN_BYTES
        {
            return Err(ApiError::new(
                Refusal::Quota,
                "the account has had so many changes that further changes require the recovery phrase",
            ));
        }
        let taken = self.0.limits.device_events.take_many(offered.id(), by_devices.len() as u64, self.now());
        taken.map_err(|wait| ApiError::rate_limited("changes of this account's devices", wait))
    }

    /// Verifies a chain. A long one is verified on a blocking thread, one at a time.
    pub(super) async fn verify_chain(&self, chain: Chain) -> ApiResult<Account> {
        let verified = if chain.len() <= SHORT_CHAIN {
            Account::validate(&chain)
        } else {
            let _turn = self.0.long_chains.acquire().await;
            let work = blocking::run(move || Account::validate(&chain));
            work.await.map_err(|error| ApiError::internal("checking an account's chain", &error))?
        };
        verified.map_err(|fault| {
            ApiError::new(Refusal::InvalidSignature, format!("the account's chain is invalid: {fault}"))
        })
    }
}

/// Decodes a chain, and checks its size. Verifies no signature.
pub(super) fn read_chain(encoded: &Base64) -> ApiResult<Chain> {
    let malformed = |fault| ApiError::malformed("the account's chain", fault);
    let chain: Chain = encoded.read().map_err(malformed)?;
    if encoded.0.len() > MAX_OFFERED_CHAIN
        || chain.iter().any(|event| event.as_bytes().len() > MAX_APPENDED_EVENT)
    {
        let why = format!("a chain may have {MAX_OFFERED_CHAIN} bytes, and each event {MAX_APPENDED_EVENT}");
        return Err(ApiError::new(Refusal::TooLarge, why));
    }
    for event in chain.iter() {
        event.peek().map_err(malformed)?;
    }
    Ok(chain)
}
