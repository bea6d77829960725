//! Events on an account's chain: devices are added and revoked. The signature of the event proves
//! the right to do so. Therefore a device that is not enrolled yet can submit the event.

use std::sync::Arc;

use posthouse_crypto::{Account, IdentityError, event_hash, verify};
use posthouse_relay_store::AppendOutcome;
use posthouse_spec::account::{Chain, ChainFault, Event, EventBody};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::EventRequest;
use posthouse_spec::limits::MAX_APPENDED_EVENT;
use posthouse_spec::{AccountId, AliasName, Signed};

use super::lookup::FoundAccount;
use super::service::{Accounts, limit_by_address, store_failed};
use crate::client_address::AddressBlock;
use crate::error::{ApiError, ApiResult};

impl Accounts {
    /// Finds a local account by name, for a device without a session: one that is being recovered.
    ///
    /// # Errors
    /// The name is unknown, or too many requests come from one address.
    pub async fn find_local(&self, name: &AliasName, from: AddressBlock) -> ApiResult<FoundAccount> {
        limit_by_address(&self.0.limits.lookups, "look-ups", from, self.now())?;
        let manifest = self.0.network.manifest(self.domain()).await?;
        Ok(FoundAccount { record: self.local_record(name).await?, manifest })
    }

    /// Appends an event to the chain of a local account and returns the chain. A repeated event
    /// changes nothing. Checks that do not need the chain come first, because any client may send a
    /// request, and a chain may be long.
    ///
    /// # Errors
    /// The event does not extend the current chain, or its signer may not append it.
    pub async fn append(
        &self,
        id: &AccountId,
        request: &EventRequest,
        from: AddressBlock,
    ) -> ApiResult<Chain> {
        let now = self.now();
        limit_by_address(&self.0.limits.events, "account events", from, now)?;
        let malformed = |fault| ApiError::malformed("the account event", fault);
        let event: Signed<Event> = request.event.read().map_err(malformed)?;
        let read = event.peek().map_err(malformed)?;
        self.ensure_not_deleted(id, &"this account").await?;
        let place =
            self.0.store.chain_position(id, read.seq).await.map_err(store_failed("reading a chain"))?;
        let place = place.ok_or_else(|| self.no_such_account())?;
        if place.event.is_none_or(|known| event_hash(&known) != event_hash(&event)) {
            if read.previous != Some(place.head) {
                return Err(conflict());
            }
            self.ensure_at_home(id).await?;
            self.check_event(id, &event, &read).await?;
            let appended = self.0.store.append_event(now, id, &event).await;
            match appended.map_err(store_failed("changing a chain"))? {
                AppendOutcome::Appended => tracing::info!(account = ?id, "an account's chain was extended"),
                AppendOutcome::Same => {}
                AppendOutcome::Conflict => return Err(conflict()),
                AppendOutcome::UnknownAccount => return Err(self.no_such_account()),
            }
        }
        let chain = self.0.store.chain(id).await.map_err(store_failed("reading a chain"))?;
        Chain::new(chain).map_err(|fault| ApiError::internal("reading an account's chain", &fault))
    }

    /// Checks whether an event extends the chain. The errors explain the reason to the signer.
    async fn check_event(&self, id: &AccountId, event: &Signed<Event>, read: &Event) -> ApiResult<()> {
        let len = event.as_bytes().len();
        if len > MAX_APPENDED_EVENT {
            let why = format!("an account event of {len} bytes, the limit is {MAX_APPENDED_EVENT}");
            return Err(ApiError::new(Refusal::TooLarge, why));
        }
        if matches!(read.body, EventBody::SetHome(_)) {
            let why = "to move, register at the new relay, then offer the whole chain here";
            return Err(ApiError::new(Refusal::Policy, why));
        }
        let key = event.kid();
        let broken = |fault| invalid_event(&IdentityError::Chain { seq: read.seq, fault });
        if !self.0.store.is_in_chain(id, &key).await.map_err(store_failed("reading a chain"))? {
            return Err(broken(ChainFault::Signer));
        }
        verify(event, &key).map_err(|_| broken(ChainFault::Signature))?;
        let account = self.known_account(id).await?;
        Account::clone(&account).append(event.clone()).map_err(|fault| match fault {
            IdentityError::Chain { fault: ChainFault::TooManyDevices, .. } => {
                let why = "the account has the maximum number of devices; revoke one first";
                ApiError::new(Refusal::Quota, why)
            }
            IdentityError::Chain { fault: ChainFault::Reserved, .. } => {
                let why = "the account's devices have changed so often that further changes need the recovery \
                     phrase: use `recover` on a new device, or revoke a device with the recovery phrase";
                ApiError::new(Refusal::Quota, why)
            }
            fault => invalid_event(&fault),
        })?;
        if key == account.recovery() {
            return Ok(());
        }
        let taken = self.0.limits.device_events.take(*id, self.now());
        taken.map_err(|wait| ApiError::rate_limited("changes of this account's devices", wait))
    }

    pub(super) async fn known_account(&self, id: &AccountId) -> ApiResult<Arc<Account>> {
        let account = self.0.store.account(id).await.map_err(store_failed("looking up an account"))?;
        account.ok_or_else(|| self.no_such_account())
    }

    pub(super) fn no_such_account(&self) -> ApiError {
        ApiError::new(Refusal::UnknownAccount, format!("no such account at {}", self.domain()))
    }
}

pub(super) fn conflict() -> ApiError {
    let why =
        "another device has changed the account in the meantime: look up its chain and sign the event again";
    ApiError::new(Refusal::ChainConflict, why)
}

fn invalid_event(fault: &IdentityError) -> ApiError {
    ApiError::new(Refusal::InvalidSignature, format!("the account event is invalid: {fault}"))
}
