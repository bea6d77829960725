//! Requests of other relays about local accounts.

use async_trait::async_trait;
use posthouse_crypto::Residence;
use posthouse_spec::Domain;
use posthouse_spec::account::ClaimedKeyPackages;
use posthouse_spec::cbor::Text;
use posthouse_spec::client::Refusal;
use posthouse_spec::peer::keys::{ClaimRequest, KeysRequest, KeysResponse};
use posthouse_spec::peer::room::RoomRefusal;

use super::claims::check_claim;
use super::service::{Accounts, store_failed};
use crate::error::{ApiError, ApiResult};
use crate::federation::host::KeysService;

#[async_trait]
impl KeysService for Accounts {
    async fn keys(&self, from: &Domain, request: KeysRequest) -> KeysResponse {
        let answer = match self.0.limits.peers.take(from.clone(), self.now()) {
            Err(wait) => Err(ApiError::rate_limited("look-ups and claims", wait)),
            Ok(()) => match request {
                KeysRequest::Alias(name) => self.local_record(&name).await.map(KeysResponse::Account),
                KeysRequest::Chain(account) => {
                    self.record(&account).await.map(|record| KeysResponse::Chain(record.chain))
                }
                KeysRequest::Record(account) => self.record(&account).await.map(KeysResponse::Account),
                KeysRequest::Directory(request) => {
                    self.answer_partner(from, request).await.map(KeysResponse::Directory)
                }
                KeysRequest::Claim(request) => {
                    self.claim_from_peer(from, request).await.map(KeysResponse::KeyPackages)
                }
            },
        };
        answer.unwrap_or_else(|error| {
            KeysResponse::Refused(RoomRefusal::new(error.reason(), Text::clipped(error.detail()), None))
        })
    }
}

impl Accounts {
    async fn claim_from_peer(&self, from: &Domain, request: ClaimRequest) -> ApiResult<ClaimedKeyPackages> {
        let claimed = request.claim.peek().map_err(|fault| ApiError::malformed("the key claim", fault))?;
        if claimed.domain != *self.domain() {
            return Err(ApiError::new(
                Refusal::InvalidSignature,
                format!("the claim is for {}, and this is {}", claimed.domain, self.domain()),
            ));
        }
        let checked = self.check_record(from, &request.claimant, &claimed.alias).await?;
        let (claimant, _) = checked.map_err(|fault| {
            ApiError::new(Refusal::InvalidSignature, format!("the claimant's record is invalid: {fault}"))
        })?;
        // A relay may claim only for its own users.
        let Residence::Home(claimant) = claimant else {
            return Err(ApiError::new(Refusal::InvalidSignature, format!("the claimant has left {from}")));
        };
        if claimant.alias.domain != *from {
            return Err(ApiError::new(
                Refusal::InvalidSignature,
                format!("{} is not registered at {from}, which sent the claim", claimant.alias),
            ));
        }
        let claim = check_claim(&request.claim, &claimant.account, self.now())?;
        if !self.0.store.is_neighbour(from).await.map_err(store_failed("looking up a relay"))? {
            let taken = self.0.limits.unknown_peers.take(from, self.now());
            taken.map_err(|wait| ApiError::rate_limited("claims from unknown relays", wait))?;
        }
        self.claim_local(&claim).await
    }
}
