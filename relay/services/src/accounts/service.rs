//! The shared state of the account service. The operations are implemented in the other files of
//! this folder.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_federation::Clock;
use posthouse_federation::rate_limit::Rate;
use posthouse_relay_config::identity::keys::OrderingKey;
use posthouse_relay_config::{DirectorySettings, Registration, Settings};
use posthouse_relay_store::{Store, StoreError};
use posthouse_spec::client::Refusal;
use posthouse_spec::{AccountId, Domain, Millis, RoomId};
use tokio::sync::Semaphore;

use super::allowances::Allowances;
use super::challenges::Challenges;
use super::link_relay::LinkRelay;
use super::team_cache::TeamCache;
use crate::budget::rate_limit::SharedRateLimiter;
use crate::client_address::AddressBlock;
use crate::error::{ApiError, ApiResult};
use crate::network::Network;

/// Rate of claims for all accounts of another relay together, as a multiple of the rate for one
/// account.
const PEER_CLAIMS_FACTOR: u32 = 10;
/// The same for a relay that shares no room with this one.
const UNKNOWN_PEER_CLAIMS_FACTOR: u32 = 3;
/// Rate of messages between devices that are being linked, as a multiple of the rate of new
/// channels: a history has hundreds of messages.
const LINK_MESSAGES_FACTOR: u32 = 50;

/// Maximum number of events that the devices of an account may append to its chain in an hour. The
/// recovery key has no limit.
const DEVICE_EVENTS_PER_HOUR: u32 = 20;

/// Rate of look-ups and claims among colleagues, as a multiple of the usual one: a whole team may join a group at once.
const COLLEAGUE_CLAIMS_FACTOR: u64 = 20;
/// Rate of questions to the directory, as a multiple of that of claims.
const DIRECTORY_FACTOR: u64 = 10;

/// Maximum number of reports of one account in an hour.
const REPORTS_PER_HOUR: u64 = 10;

/// The account service of this relay. Clones share the state.
#[derive(Clone)]
pub struct Accounts(pub(super) Arc<Inner>);

pub(super) struct Inner {
    pub(super) store: Store,
    pub(super) network: Network,
    pub(super) ordering: OrderingKey,
    pub(super) registration: Registration,
    /// Whether a registration by code or sign-in needs an invite token, too.
    pub(super) proof_needs_invite: bool,
    pub(super) clock: Clock,
    pub(super) challenges: Challenges,
    pub(super) limits: Limits,
    pub(super) link_relay: LinkRelay,
    /// Permit to verify a long chain of an account at another relay.
    pub(super) long_chains: Semaphore,
    pub(super) directory: DirectorySettings,
    pub(super) teams: TeamCache,
    /// Partners whose directories are not asked until a time.
    pub(super) paused_partners: Mutex<HashMap<Domain, Millis>>,
}

/// Rate limits for requests, by address, account or relay.
pub(super) struct Limits {
    pub(super) registrations: SharedRateLimiter<AddressBlock>,
    /// Issued login challenges. An answer needs no limit of its own.
    pub(super) logins: SharedRateLimiter<AddressBlock>,
    pub(super) lookups: SharedRateLimiter<AddressBlock>,
    pub(super) events: SharedRateLimiter<AddressBlock>,
    pub(super) linkings: SharedRateLimiter<AddressBlock>,
    pub(super) link_messages: SharedRateLimiter<AddressBlock>,
    pub(super) claims: SharedRateLimiter<AccountId>,
    pub(super) colleague_claims: SharedRateLimiter<AccountId>,
    pub(super) directory: SharedRateLimiter<AccountId>,
    pub(super) new_rooms: SharedRateLimiter<AccountId>,
    /// Rooms that one account may create in total; 0 for no limit.
    rooms_per_account: u64,
    pub(super) reports: SharedRateLimiter<AccountId>,
    /// Events that were signed by a device of the account.
    pub(super) device_events: SharedRateLimiter<AccountId>,
    pub(super) peers: SharedRateLimiter<Domain>,
    /// Claims of all relays that share no room with this one.
    pub(super) unknown_peers: UnknownPeers,
    /// What large groups need beyond `claims` and `peers`.
    pub(super) allowances: Allowances,
}

/// Limits the claims of relays that share no room with this one.
pub(super) struct UnknownPeers {
    each: SharedRateLimiter<Domain>,
    /// Anybody can create any number of domains.
    all: SharedRateLimiter<()>,
}

impl UnknownPeers {
    /// Creates the limits from that of one account.
    fn new(claims_per_minute: u32) -> Self {
        let rate = |factor| Rate::per_minute(claims_per_minute.saturating_mul(factor).into());
        let each = SharedRateLimiter::new(rate(UNKNOWN_PEER_CLAIMS_FACTOR));
        Self { each, all: SharedRateLimiter::new(rate(PEER_CLAIMS_FACTOR)) }
    }

    /// Counts a claim. The error is the time until there may be another one, milliseconds.
    pub(super) fn take(&self, from: &Domain, now: Millis) -> Result<(), u64> {
        self.each.take(from.clone(), now)?;
        self.all.take((), now)
    }
}

impl Accounts {
    /// Creates the service over `store`. `ordering` signs the alias bindings.
    #[must_use]
    pub fn new(
        store: Store,
        network: Network,
        ordering: OrderingKey,
        settings: &Settings,
        clock: Clock,
    ) -> Self {
        let rates = settings.rates;
        let limits = Limits {
            registrations: SharedRateLimiter::new(Rate::per_minute(u64::from(rates.registrations))),
            logins: SharedRateLimiter::new(Rate::per_minute(u64::from(rates.logins))),
            lookups: SharedRateLimiter::new(Rate::per_minute(u64::from(rates.logins))),
            events: SharedRateLimiter::new(Rate::per_minute(u64::from(rates.logins))),
            linkings: SharedRateLimiter::new(Rate::per_minute(u64::from(rates.logins))),
            link_messages: SharedRateLimiter::new(Rate::per_minute(u64::from(
                rates.logins.saturating_mul(LINK_MESSAGES_FACTOR),
            ))),
            claims: SharedRateLimiter::new(Rate::per_minute(u64::from(rates.claims))),
            colleague_claims: SharedRateLimiter::new(Rate::per_minute(
                u64::from(rates.claims) * COLLEAGUE_CLAIMS_FACTOR,
            )),
            directory: SharedRateLimiter::new(Rate::per_minute(u64::from(rates.claims) * DIRECTORY_FACTOR)),
            new_rooms: SharedRateLimiter::new(match rates.new_rooms_per_hour {
                0 => Rate::per_minute(rates.claims.into()),
                limit => Rate::per_hour(limit.into()),
            }),
            rooms_per_account: rates.rooms_per_account.into(),
            reports: SharedRateLimiter::new(Rate::per_hour(REPORTS_PER_HOUR)),
            device_events: SharedRateLimiter::new(Rate::per_hour(u64::from(DEVICE_EVENTS_PER_HOUR))),
            peers: SharedRateLimiter::new(Rate::per_minute(u64::from(
                rates.claims.saturating_mul(PEER_CLAIMS_FACTOR),
            ))),
            unknown_peers: UnknownPeers::new(rates.claims),
            allowances: Allowances::new(rates.claims, settings.registration),
        };
        let challenges = Challenges::new(&mut rand::rng());
        let (link_relay, long_chains) = (LinkRelay::default(), Semaphore::new(1));
        Self(Arc::new(Inner {
            store,
            network,
            ordering,
            registration: settings.registration,
            proof_needs_invite: settings.needs_invite(),
            directory: settings.directory.clone(),
            teams: TeamCache::default(),
            paused_partners: Mutex::default(),
            clock,
            challenges,
            limits,
            link_relay,
            long_chains,
        }))
    }

    /// The relay's domain.
    #[must_use]
    pub fn domain(&self) -> &Domain {
        self.0.network.domain()
    }

    /// Checks the rate and the total of the rooms that an account creates. Concurrent requests can pass the total together.
    pub(crate) async fn limit_new_rooms(&self, by: &AccountId, room: RoomId) -> ApiResult<()> {
        let Inner { store, limits, .. } = &*self.0;
        limits.new_rooms.take(*by, self.now()).map_err(|wait| ApiError::rate_limited("new rooms", wait))?;
        let (max, doing) = (limits.rooms_per_account, "counting the rooms of an account");
        let is_below = max == 0 || store.created_rooms(by).await.map_err(store_failed(doing))? < max;
        // A repeated request for the last permitted room must get the same answer.
        if is_below || store.room(room).await.map_err(store_failed(doing))?.is_some() {
            return Ok(());
        }
        // Not `quota-exceeded`, which the apps explain as a full file storage.
        let detail = format!(
            "this account has reached this relay's limit of {max} created chats and groups; ask the relay's \
             administrator to raise limits.chats_per_account, or let someone else create the chat"
        );
        Err(ApiError::new(Refusal::Policy, detail))
    }

    pub(super) fn now(&self) -> Millis {
        (self.0.clock)()
    }
}

/// Takes a token from the bucket of an address.
pub(crate) fn limit_by_address(
    limit: &SharedRateLimiter<AddressBlock>,
    what: &str,
    from: AddressBlock,
    now: Millis,
) -> ApiResult<()> {
    limit.take(from, now).map_err(|wait| {
        tracing::debug!(%from, what, "an address exceeds a rate limit");
        ApiError::rate_limited(what, wait)
    })
}

/// Converts an error of the store into an error for the client.
pub(crate) fn store_failed(doing: &'static str) -> impl FnOnce(StoreError) -> ApiError {
    move |error| match error {
        error if error.is_temporary() => {
            tracing::warn!(%error, "{doing} failed temporarily");
            ApiError::new(Refusal::Busy, "the relay cannot store anything now; try again in a few seconds")
        }
        StoreError::Closed => {
            ApiError::new(Refusal::ShuttingDown, "the relay is shutting down; try again later")
        }
        error => ApiError::internal(doing, &error),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_unknown_relay_leaves_claims_for_the_others() {
        let limits = UnknownPeers::new(1);
        let granted = ["b.example", "c.example", "d.example", "e.example"].map(|from| {
            let from = from.parse().unwrap();
            (0..20).filter(|_| limits.take(&from, Millis(0)).is_ok()).count()
        });
        assert_eq!(granted, [3, 3, 3, 1]);
    }

    #[test]
    fn a_temporary_refusal_says_so() {
        let reason = |error| store_failed("storing something")(error).reason();
        assert_eq!(reason(StoreError::Full), Refusal::Busy);
        assert_eq!(reason(StoreError::InUse("begin a transaction")), Refusal::Busy);
        assert_eq!(reason(StoreError::Damaged("a row".into())), Refusal::Internal);
    }
}
