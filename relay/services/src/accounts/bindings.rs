//! Alias bindings after the ordering key was replaced. A binding is checked with the ordering key
//! of the relay's newest manifest only. Therefore the relay signs a stored binding again when it
//! hands it out, if an earlier key signed it.

use posthouse_crypto::{IdentityError, Residence, Verified, VerifyError, locate};
use posthouse_relay_store::{SHORT_CHAIN, blocking};
use posthouse_spec::account::{AccountRecord, AliasBinding};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{Alias, Domain, PublicKey, Signed};

use super::service::Accounts;
use crate::error::{ApiError, ApiResult};

impl Accounts {
    /// Returns the binding, signed by the current ordering key.
    pub(super) fn current_binding(&self, binding: Signed<AliasBinding>) -> ApiResult<Signed<AliasBinding>> {
        let key = self.0.ordering.current();
        if binding.kid() == key.public() {
            return Ok(binding);
        }
        let bound =
            binding.peek().map_err(|fault| ApiError::internal("reading a stored alias binding", &fault))?;
        Ok(key.sign(&bound))
    }

    /// Returns the record with a binding that the current ordering key has signed.
    pub(super) fn with_current_binding(&self, record: AccountRecord) -> ApiResult<AccountRecord> {
        Ok(AccountRecord { binding: self.current_binding(record.binding)?, ..record })
    }

    /// Checks the record that another relay sent for one of its accounts, and returns the manifest
    /// that verified it. If a different key than the known one signed the binding, the relay may
    /// have replaced its key: its manifest is then fetched again, once.
    pub(super) async fn check_record(
        &self,
        home: &Domain,
        record: &AccountRecord,
        alias: &Alias,
    ) -> ApiResult<Result<(Residence, Verified<Manifest>), IdentityError>> {
        let mut manifest = self.0.network.manifest(home).await?;
        let mut checked = self.verify_record(record, alias, &manifest.ordering).await?;
        if let Err(IdentityError::Binding(VerifyError::WrongSigner { .. })) = &checked {
            manifest = self.0.network.newest_manifest(home).await?;
            checked = self.verify_record(record, alias, &manifest.ordering).await?;
        }
        Ok(checked.map(|known| (known, manifest)))
    }

    /// Verifies a record. A long chain is verified on a blocking thread, one at a time, so that it
    /// delays no other request.
    pub(super) async fn verify_record(
        &self,
        record: &AccountRecord,
        alias: &Alias,
        ordering: &PublicKey,
    ) -> ApiResult<Result<Residence, IdentityError>> {
        if record.chain.len() <= SHORT_CHAIN {
            return Ok(locate(record, Some(alias), ordering));
        }
        let _turn = self.0.long_chains.acquire().await;
        let (record, alias, ordering) = (record.clone(), alias.clone(), *ordering);
        blocking::run(move || locate(&record, Some(&alias), &ordering))
            .await
            .map_err(|error| ApiError::internal("checking an account's record", &error))
    }
}
