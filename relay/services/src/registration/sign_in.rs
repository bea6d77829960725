//! Single sign-on: a new person signs in at their organisation before they register. Afterwards the keys of
//! their devices log in.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_federation::Clock;
use posthouse_federation::rate_limit::Rate;
use posthouse_relay_config::SignInSettings;
use posthouse_relay_store::{SignedIn, Store};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{SignInResponse, SignInStatus};
use posthouse_spec::{AccountId, AliasName, Domain, Millis};

use super::provider::{Provider, ProviderError, SignInState};
use crate::accounts::service::limit_by_address;
use crate::accounts::store_failed;
use crate::budget::rate_limit::SharedRateLimiter;
use crate::client_address::AddressBlock;
use crate::error::{ApiError, ApiResult};

/// Maximum number of sign-ins that one network address may begin in an hour.
const SIGN_INS_PER_HOUR: u64 = 60;
/// Maximum number of sign-ins that are going on at the same time.
const MAX_PENDING: usize = 10_000;

/// The service for single sign-on. Clones share it.
#[derive(Clone)]
pub struct SignIn(Arc<Inner>);

struct Inner {
    store: Store,
    provider: Provider,
    issuer: String,
    /// Domains that may follow an `@` in a name, the relay's own included.
    name_domains: Vec<Domain>,
    clock: Clock,
    requests: SharedRateLimiter<AddressBlock>,
    pending: Mutex<HashMap<AccountId, Pending>>,
}

#[derive(Clone)]
struct Pending {
    device_code: String,
    interval_ms: u64,
    next: Millis,
    expires: Millis,
}

impl SignIn {
    /// Creates the service. Sends nothing.
    ///
    /// # Errors
    /// The TLS library cannot be used.
    pub fn new(store: Store, settings: SignInSettings, clock: Clock) -> Result<Self, ProviderError> {
        let name_domains = settings.name_domains.iter().chain([store.domain()]).cloned().collect();
        let (issuer, provider) = (settings.issuer.clone(), Provider::new(settings)?);
        let requests = SharedRateLimiter::new(Rate::per_hour(SIGN_INS_PER_HOUR));
        Ok(Self(Arc::new(Inner {
            store,
            provider,
            issuer,
            name_domains,
            clock,
            requests,
            pending: Mutex::default(),
        })))
    }

    /// Begins a sign-in for an account. Returns where the person signs in.
    ///
    /// # Errors
    /// The provider cannot be used, or a limit is reached.
    pub async fn begin(&self, account: AccountId, from: AddressBlock) -> ApiResult<SignInResponse> {
        let now = (self.0.clock)();
        limit_by_address(&self.0.requests, "sign-ins", from, now)?;
        let begun =
            self.0.provider.begin().await.inspect_err(|error| self.0.store.outages().sign_in.failed(error));
        let begun = begun.map_err(|error| failed(&error))?;
        let (expires, interval_ms) =
            (now.after(begun.expires_in.saturating_mul(1000)), begun.interval.clamp(1, 60) * 1000);
        let pending = Pending { device_code: begun.device_code, interval_ms, next: now, expires };
        {
            let mut all = self.0.pending.lock();
            all.retain(|_, pending| pending.expires > now);
            if all.len() >= MAX_PENDING {
                return Err(ApiError::new(
                    Refusal::Busy,
                    "too many people are signing in; try again in some minutes",
                ));
            }
            all.insert(account, pending);
        }
        Ok(SignInResponse { url: begun.page, code: begun.user_code, expires, interval_ms })
    }

    /// Returns whether the person has signed in. The account can be registered then.
    ///
    /// # Errors
    /// The sign-in has failed, the person has another account here, or the provider cannot be used.
    pub async fn status(&self, account: AccountId) -> ApiResult<SignInStatus> {
        let Inner { store, provider, issuer, clock, pending, .. } = &*self.0;
        let now = clock();
        let admitted =
            async || store.is_admitted(now, &account).await.map_err(store_failed("checking a sign-in"));
        let open = {
            let mut all = pending.lock();
            let found = all.get_mut(&account).filter(|pending| pending.expires > now);
            found.map(|pending| {
                let early = pending.next > now;
                if !early {
                    pending.next = now.after(pending.interval_ms);
                }
                (pending.clone(), early)
            })
        };
        let Some((open, early)) = open else {
            if admitted().await? {
                return Ok(SignInStatus { signed_in: true });
            }
            return Err(ApiError::new(
                Refusal::NotFound,
                "the sign-in has expired, or was not begun; begin again",
            ));
        };
        if early {
            return Ok(SignInStatus { signed_in: false });
        }
        let (subject, name) = match provider.result(&open.device_code, now).await {
            Ok(SignInState::Waiting) => return Ok(SignInStatus { signed_in: false }),
            Ok(SignInState::SlowDown) => {
                if let Some(pending) = pending.lock().get_mut(&account) {
                    pending.interval_ms += 5000;
                }
                return Ok(SignInStatus { signed_in: false });
            }
            Ok(SignInState::Done { subject, name }) => (subject, name),
            Err(error) => {
                if error.ends_the_sign_in() {
                    pending.lock().remove(&account);
                }
                if !matches!(
                    error,
                    ProviderError::Refused | ProviderError::Expired | ProviderError::NotPermitted(_)
                ) {
                    store.outages().sign_in.failed(&error);
                }
                return Err(failed(&error));
            }
        };
        store.outages().sign_in.succeeded();
        pending.lock().remove(&account);
        let name = name.map(|name| own_name(&name, &self.0.name_domains)).transpose()?;
        let person = SignedIn { issuer: issuer.clone(), subject, name };
        let known = store.admit_person(now, account, person).await;
        match known.map_err(store_failed("storing a sign-in"))? {
            None => Ok(SignInStatus { signed_in: true }),
            Some(name) => {
                let domain = store.domain();
                let why = format!(
                    "you have the account {name}@{domain} already; add this device to it with `posthouse link {name}@{domain}`"
                );
                Err(ApiError::new(Refusal::Conflict, why))
            }
        }
    }
}

/// Turns the name of a person at the provider into one of this relay.
fn own_name(written: &str, domains: &[Domain]) -> ApiResult<AliasName> {
    // Some providers have an e-mail address there. A guest must not get the name of a member.
    let name = match written.split_once('@') {
        Some((name, domain)) if Domain::written(domain).is_ok_and(|domain| domains.contains(&domain)) => name,
        Some(_) => {
            let why = format!(
                "your name `{written}` belongs to another domain; ask the operator of the relay to add it to sign_in.name_domains"
            );
            return Err(ApiError::new(Refusal::Policy, why));
        }
        None => written,
    };
    name.to_ascii_lowercase().parse().map_err(|_| {
        let why = format!("your name `{written}` cannot be a name here; ask the operator of the relay");
        ApiError::new(Refusal::Policy, why)
    })
}

fn failed(error: &ProviderError) -> ApiError {
    match error {
        ProviderError::Refused => {
            ApiError::new(Refusal::Policy, "the sign-in was refused; begin again, or ask your organisation")
        }
        ProviderError::Expired => ApiError::new(Refusal::NotFound, "the sign-in has expired; begin again"),
        ProviderError::NotPermitted(_) => {
            tracing::warn!(%error, "a sign-in was refused");
            let why = format!(
                "{error}; sign in with the account of your organisation, or ask the operator of the relay"
            );
            ApiError::new(Refusal::Policy, why)
        }
        ProviderError::Limited(_) => {
            tracing::error!(%error, "single sign-on fails");
            let why = "your organisation's provider permits no more sign-ins at present; try again in an hour, and tell the operator of the relay";
            ApiError::new(Refusal::Busy, why)
        }
        ProviderError::Clock(..) => {
            tracing::error!(%error, "single sign-on fails");
            let why = "the clocks of the relay and of your organisation's sign-in differ; tell the operator of the relay";
            ApiError::new(Refusal::Busy, why)
        }
        error => {
            tracing::error!(%error, "single sign-on fails");
            ApiError::new(
                Refusal::Busy,
                "signing in does not work at present; try again later, or tell the operator",
            )
        }
    }
}
