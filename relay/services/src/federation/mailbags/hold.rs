//! The holder's side: stores mailbags for the relays that the operator configured, and returns them
//! only to those.

use std::collections::BTreeSet;

use posthouse_federation::Clock;
use posthouse_relay_config::MailbagSettings;
use posthouse_relay_store::{ExceededQuota, HoldOutcome, MailbagQuota, Store, StoreError};
use posthouse_spec::cbor::{List, Text};
use posthouse_spec::peer::hello::{PeerRefusal, PeerRule};
use posthouse_spec::peer::mailbag::{Mailbag, MailbagRequest, MailbagResponse};
use posthouse_spec::{Domain, Millis};

use crate::metrics::{MAILBAG_BYTES_HELD, MAILBAGS_HELD, gauge_value};

/// Minimum length of an encrypted envelope, bytes: the encapsulated key and the tag.
const SEAL_LEN: usize = 32 + 16;

/// Stores mailbags for other relays.
pub struct Holder {
    store: Store,
    hold_for: BTreeSet<Domain>,
    quota: MailbagQuota,
    held_ms: u64,
    clock: Clock,
}

impl Holder {
    /// Creates a holder for the relays in the settings.
    #[must_use]
    pub fn new(store: Store, settings: &MailbagSettings, clock: Clock) -> Self {
        let quota = MailbagQuota {
            destination: settings.quota,
            origin: settings.quota_per_origin,
            total: settings.total,
        };
        Self { store, hold_for: settings.hold_for.clone(), quota, held_ms: settings.held_ms, clock }
    }

    /// Answers a request: `Leave` from the origin of a mailbag, all others from its destination.
    pub async fn answer(&self, from: &Domain, request: MailbagRequest) -> MailbagResponse {
        let answered = match request {
            MailbagRequest::Leave(bag) => self.hold(from, bag).await,
            MailbagRequest::List(max) => self.list(from, max).await,
            MailbagRequest::Take(bag) => {
                self.store.held_mailbag(from, &bag, (self.clock)()).await.map(|bag| {
                    // The list has space for one mailbag.
                    MailbagResponse::Mailbag(List::new(bag.into_iter().collect()).unwrap_or_default())
                })
            }
            MailbagRequest::Drop(bags) => {
                self.store.drop_mailbags(from, bags.into_vec()).await.map(MailbagResponse::Dropped)
            }
        };
        let answer = answered.unwrap_or_else(|error| {
            tracing::error!(%from, %error, "a store operation for mailbags failed");
            refuse(PeerRule::Unavailable, "this relay's store failed; try again later")
        });
        if matches!(answer, MailbagResponse::Held(_) | MailbagResponse::Dropped(_)) {
            self.gauge().await;
        }
        answer
    }

    /// Deletes expired mailbags.
    ///
    /// # Errors
    /// The store fails.
    pub async fn sweep(&self) -> Result<(), StoreError> {
        let mut gone = 0;
        loop {
            match self.store.expire_mailbags((self.clock)()).await? {
                0 => break,
                some => gone += some,
            }
        }
        if gone > 0 {
            tracing::info!(bags = gone, "expired mailbags were deleted");
        }
        self.gauge().await;
        Ok(())
    }

    /// Lists the mailbags for a destination. If this relay does not hold for the destination at
    /// all, it says so: the destination's operator relies on this relay and would not notice
    /// otherwise.
    async fn list(&self, from: &Domain, max: u64) -> Result<MailbagResponse, StoreError> {
        let held = self.store.held_mailbags(from, max, (self.clock)()).await?;
        if held.total == 0 && !self.hold_for.contains(from) {
            let why = format!(
                "this relay does not hold mailbags for {from}: its operator has not added the domain to \
                 mailbags.hold_for"
            );
            return Ok(refuse(PeerRule::NotAHolder, &why));
        }
        Ok(MailbagResponse::List(held))
    }

    async fn hold(&self, from: &Domain, bag: Mailbag) -> Result<MailbagResponse, StoreError> {
        let now = (self.clock)();
        if let Err((rule, why)) = check_admission(from, &bag, &self.hold_for, now) {
            tracing::info!(origin = %from, destination = %bag.destination, rule = rule.name(), why,
                "a mailbag is not held");
            return Ok(refuse(rule, &why));
        }
        let until = bag.expires.min(now.after(self.held_ms));
        let (origin, destination) = (bag.origin.clone(), bag.destination.clone());
        match self.store.hold_mailbag(bag, until, self.quota).await? {
            HoldOutcome::Held(until) => Ok(MailbagResponse::Held(until)),
            HoldOutcome::Full(of) => {
                let why = match of {
                    ExceededQuota::Origin => {
                        format!("the quota of {origin} for mailbags to {destination} is used up")
                    }
                    ExceededQuota::Destination => {
                        format!("the quota for mailbags to {destination} is used up")
                    }
                    ExceededQuota::Total => "the total quota for mailbags is used up".to_owned(),
                };
                tracing::warn!(%origin, %destination, rule = PeerRule::HolderFull.name(), why,
                    "a mailbag is not held");
                Ok(refuse(PeerRule::HolderFull, &why))
            }
        }
    }

    async fn gauge(&self) {
        match self.store.mailbags_held().await {
            Ok(held) => {
                metrics::gauge!(MAILBAGS_HELD).set(gauge_value(held.items));
                metrics::gauge!(MAILBAG_BYTES_HELD).set(gauge_value(held.bytes));
            }
            Err(error) => tracing::warn!(%error, "mailbags could not be counted"),
        }
    }
}

fn refuse(rule: PeerRule, why: &str) -> MailbagResponse {
    MailbagResponse::Rejected(PeerRefusal { rule, detail: Text::clipped(why) })
}

/// Checks whether a mailbag may be stored here, apart from the quotas.
fn check_admission(
    from: &Domain,
    bag: &Mailbag,
    hold_for: &BTreeSet<Domain>,
    now: Millis,
) -> Result<(), (PeerRule, String)> {
    if bag.origin != *from {
        return Err((PeerRule::ForgedOrigin, format!("{from} sent a mailbag of {}", bag.origin)));
    }
    if !hold_for.contains(&bag.destination) || bag.destination == *from {
        return Err((
            PeerRule::NotAHolder,
            format!("this relay does not hold mailbags for {}", bag.destination),
        ));
    }
    if bag.sealed.len() <= SEAL_LEN {
        return Err((
            PeerRule::Malformed,
            format!("{} bytes are too short for an encrypted envelope", bag.sealed.len()),
        ));
    }
    if bag.expires <= now {
        // It expired on the way, or the clocks differ slightly. The origin breaks no rule.
        return Err((PeerRule::Unavailable, "the mailbag has expired".into()));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use posthouse_spec::EnvelopeId;
    use posthouse_spec::cbor::Octets;

    use super::*;

    fn domain(name: &str) -> Domain {
        name.parse().unwrap()
    }

    fn rule(from: &str, change: impl FnOnce(&mut Mailbag)) -> Option<PeerRule> {
        let mut bag = Mailbag {
            origin: domain("a.example"),
            destination: domain("b.example"),
            envelope: EnvelopeId::new([1; 32]),
            expires: Millis(2_000),
            sealed: Octets::new(vec![0; 100]).unwrap(),
        };
        change(&mut bag);
        let hold_for = [domain("b.example"), domain("a.example")].into();
        check_admission(&domain(from), &bag, &hold_for, Millis(1_000)).err().map(|(rule, _)| rule)
    }

    #[test]
    fn only_the_origin_leaves_and_only_for_whom_the_operator_named() {
        assert_eq!(rule("a.example", |_| ()), None);
        assert_eq!(rule("c.example", |_| ()), Some(PeerRule::ForgedOrigin));
        let other = rule("a.example", |bag| bag.destination = domain("c.example"));
        assert_eq!(other, Some(PeerRule::NotAHolder));
        let own = rule("a.example", |bag| bag.destination = domain("a.example"));
        assert_eq!(own, Some(PeerRule::NotAHolder), "nobody stores for itself");
    }

    #[test]
    fn a_malformed_or_expired_bag_is_refused() {
        let empty = rule("a.example", |bag| bag.sealed = Octets::default());
        assert_eq!(empty, Some(PeerRule::Malformed));
        assert_eq!(rule("a.example", |bag| bag.expires = Millis(1_000)), Some(PeerRule::Unavailable));
    }
}
