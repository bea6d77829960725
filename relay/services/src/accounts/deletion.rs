//! Permanent deletion of an account by its owner or by the operator. Only the operator can give its name
//! to another account.

use std::fmt::Display;

use posthouse_crypto::identity::verify_deletion;
use posthouse_relay_store::{DeleteOutcome, Deletion};
use posthouse_spec::account::{AccountDeleted, AccountDeletion, Event, EventBody};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::DeletionRequest;
use posthouse_spec::limits::MAX_DEVICES;
use posthouse_spec::{AccountId, Millis, Signed};

use super::events::conflict;
use super::service::{Accounts, limit_by_address, store_failed};
use crate::client_address::AddressBlock;
use crate::error::{ApiError, ApiResult};

impl Accounts {
    /// Deletes an account at the request of its recovery key. Returns the time of deletion. A
    /// repeated request gets the same answer.
    ///
    /// # Errors
    /// The request is invalid, or the events do not extend the chain.
    pub async fn delete(
        &self,
        id: &AccountId,
        request: &DeletionRequest,
        from: AddressBlock,
    ) -> ApiResult<Millis> {
        let now = self.now();
        limit_by_address(&self.0.limits.events, "account events", from, now)?;
        let account = self.known_account(id).await?;
        if let Some(before) =
            self.0.store.deletion(id).await.map_err(store_failed("looking up an account"))?
        {
            return Ok(before.at);
        }
        self.ensure_at_home(id).await?;
        let wish: Signed<AccountDeletion> =
            request.deletion.read().map_err(|fault| ApiError::malformed("the deletion", fault))?;
        wish.peek().map_err(|fault| ApiError::malformed("the deletion", fault))?;
        verify_deletion(&account, &wish).map_err(|fault| {
            let why = format!("only the account's recovery key can delete it: {fault}");
            ApiError::new(Refusal::InvalidSignature, why)
        })?;
        if request.events.len() > MAX_DEVICES {
            let why =
                format!("{} events, but an account has at most {MAX_DEVICES} devices", request.events.len());
            return Err(ApiError::new(Refusal::TooLarge, why));
        }
        let mut events = Vec::with_capacity(request.events.len());
        for event in &request.events {
            let event: Signed<Event> =
                event.read().map_err(|fault| ApiError::malformed("the account event", fault))?;
            let read = event.peek().map_err(|fault| ApiError::malformed("the account event", fault))?;
            if !matches!(read.body, EventBody::RevokeDevice(_)) {
                let why = "a deletion may only contain events that revoke devices";
                return Err(ApiError::new(Refusal::Malformed, why));
            }
            events.push(event);
        }
        let deletion = Deletion { wish: Some(wish), events };
        let outcome = self.0.store.delete_account(now, id, deletion).await;
        match outcome.map_err(store_failed("deleting an account"))? {
            DeleteOutcome::Deleted(deleted) => {
                tracing::info!(account = ?id, "an account was deleted by its owner");
                Ok(deleted.at)
            }
            DeleteOutcome::Conflict => Err(conflict()),
            DeleteOutcome::UnknownAccount => Err(self.no_such_account()),
        }
    }

    /// Returns an error if the account was deleted. `whom` names the account in the error text.
    pub(super) async fn ensure_not_deleted(
        &self,
        account: &AccountId,
        whom: &(dyn Display + Sync),
    ) -> ApiResult<()> {
        let deletion = self.0.store.deletion(account).await.map_err(store_failed("looking up an account"))?;
        let Some(deletion) = deletion else { return Ok(()) };
        let by = if deletion.wish.is_some() { "its owner" } else { "its relay's administrator" };
        let why = format!("{whom} was deleted by {by}: messages to it are no longer read");
        Err(ApiError::new(Refusal::AccountDeleted, why))
    }

    /// Returns a signed notice that the account is deleted, or `None` if it is not. The current
    /// ordering key signs it.
    pub(super) async fn deletion_notice(
        &self,
        account: &AccountId,
    ) -> ApiResult<Option<Signed<AccountDeleted>>> {
        let deletion = self.0.store.deletion(account).await.map_err(store_failed("looking up an account"))?;
        Ok(deletion.map(|deletion| {
            let word = AccountDeleted { account: *account, deleted: deletion.at, wish: deletion.wish };
            self.0.ordering.current().sign(&word)
        }))
    }
}
