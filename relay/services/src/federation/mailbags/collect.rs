//! The destination's side: collects the mailbags that holders stored while this relay was down.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt as _;
use posthouse_crypto::{OpenMailbagError, SealError, Verified};
use posthouse_federation::{Clock, Federation, Host, PeerError, ReceiveError};
use posthouse_relay_store::{IncomingLaneId, LanePosition, Store};
use posthouse_spec::cbor::List;
use posthouse_spec::envelope::Envelope;
use posthouse_spec::limits::MAX_MAILBAG_LIST;
use posthouse_spec::peer::hello::PeerRule;
use posthouse_spec::peer::mailbag::{MailbagList, MailbagRef, MailbagRequest, MailbagResponse};
use posthouse_spec::{Domain, EnvelopeId};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::check::{InvalidMailbag, MailbagRule, check_expiry, check_label};
use super::key::MailbagKeys;
use super::verify::{EnvelopeVerifier, Verification};
use crate::metrics::{MAILBAGS_COLLECTED, MAILBAGS_REFUSED};
use crate::network::Network;

/// Interval between two requests to a holder.
const POLL_INTERVAL: Duration = Duration::from_secs(3 * 60);
/// Interval after a failed request.
const RETRY_INTERVAL: Duration = Duration::from_secs(20);
/// Maximum number of mailbags per holder that are remembered as blocked by earlier items.
const MAX_BLOCKED: usize = 4096;
/// Maximum number of mailbags per holder that are remembered as not decryptable.
const MAX_UNDECRYPTABLE: usize = 4096;
/// Maximum number of lists that are processed in a row. The rest follows in the next round.
const MAX_LISTS: usize = 512;

/// Collects mailbags.
pub struct Collector {
    network: Network,
    host: Arc<dyn Host>,
    store: Store,
    keys: MailbagKeys,
    clock: Clock,
}

/// The result for a single mailbag.
enum Outcome {
    /// Its envelope is durable here.
    Collected,
    /// It is invalid.
    Invalid(InvalidMailbag),
    /// The holder no longer has it.
    Gone,
    /// It stays with the holder for now.
    Later,
}

/// Why collecting from a holder stopped.
#[derive(Debug, thiserror::Error)]
enum CollectError {
    #[error(transparent)]
    Holder(#[from] PeerError),
    #[error("it sent an unexpected answer")]
    UnexpectedAnswer,
    #[error("this relay's store failed: {0}")]
    Store(String),
}

/// State of the mailbags at one holder.
#[derive(Default)]
struct HolderState {
    /// Mailbags whose first item is ahead of the lane's cursor, with that position.
    blocked: HashMap<EnvelopeId, LanePosition>,
    /// Mailbags that none of this relay's keys can decrypt.
    undecryptable: HashSet<(Domain, EnvelopeId)>,
    /// Origins that could not be reached in this round.
    unreachable: BTreeSet<Domain>,
    /// Whether something could not be accepted in this round and should be retried soon.
    retry_soon: bool,
}

impl Collector {
    /// Creates a collector that decrypts mailbags with `keys`.
    #[must_use]
    pub fn new(network: Network, host: Arc<dyn Host>, store: Store, keys: MailbagKeys, clock: Clock) -> Self {
        Self { network, host, store, keys, clock }
    }

    /// Starts one task for each holder. The tasks end when `stop` is cancelled.
    pub fn spawn(self, holders: &[Domain], tasks: &TaskTracker, stop: &CancellationToken) {
        let this = Arc::new(self);
        for holder in holders {
            let (this, holder, stop) = (Arc::clone(&this), holder.clone(), stop.clone());
            tasks.spawn(
                async move {
                    // Nothing is lost if the task is cancelled: the holder still has the mailbag, and
                    // the lane's cursor skips what was received already.
                    let _ = stop.run_until_cancelled(this.collect_from(&holder)).await;
                }
                .boxed(),
            );
        }
    }

    async fn collect_from(&self, holder: &Domain) {
        let mut state = HolderState::default();
        loop {
            let Some(federation) = self.network.federation() else {
                tokio::time::sleep(Duration::from_secs(1)).await;
                continue;
            };
            state.unreachable.clear();
            state.retry_soon = false;
            let mut arrivals = federation.new_sessions(holder);
            let wait = match self.collect_all(&federation, holder, &mut state).await {
                Ok(()) if state.retry_soon => RETRY_INTERVAL,
                Ok(()) => POLL_INTERVAL,
                Err(CollectError::Holder(error @ PeerError::Refused { rule: PeerRule::NotAHolder, .. })) => {
                    tracing::warn!(%holder, %error,
                        "a relay listed in `mailbags.holders` does not hold mailbags for this relay; ask \
                         its operator");
                    POLL_INTERVAL
                }
                Err(error) => {
                    tracing::info!(%holder, %error, "mailbags could not be collected; retrying later");
                    RETRY_INTERVAL
                }
            };
            arrivals.skip_current();
            // Continues after the interval or when the holder connects, whichever is first.
            let _ = tokio::time::timeout(wait, arrivals.next()).await;
        }
    }

    /// Collects everything that can be accepted now. If no mailbag of a list can be accepted, it
    /// requests the next part of the list.
    async fn collect_all(
        &self,
        federation: &Federation,
        holder: &Domain,
        state: &mut HolderState,
    ) -> Result<(), CollectError> {
        let (mut part, mut before) = (1, Vec::new());
        for _ in 0..MAX_LISTS {
            let request = MailbagRequest::List(part * MAX_MAILBAG_LIST as u64);
            let MailbagResponse::List(list) = federation.mailbag(holder, request).await? else {
                return Err(CollectError::UnexpectedAnswer);
            };
            state.retain_held(&list);
            let (mut done, mut taken, mut stopped) = (Vec::new(), 0, None);
            for bag in list.held.iter() {
                match self.collect_one(federation, holder, bag, state).await {
                    Ok(Outcome::Collected) => {
                        taken += 1;
                        done.push(bag.clone());
                    }
                    Ok(Outcome::Invalid(invalid)) => {
                        log_invalid(holder, bag, &invalid);
                        done.push(bag.clone());
                    }
                    Ok(Outcome::Gone | Outcome::Later) => {}
                    Err(error) => {
                        stopped = Some(error);
                        break;
                    }
                }
            }
            let dropped = !done.is_empty();
            if dropped {
                self.drop_bags(federation, holder, done).await?;
                tracing::info!(%holder, bags = taken, held = list.total, "collected mailbags");
            }
            match stopped {
                Some(error) => return Err(error),
                // Mailbags that waited for these items may be at the start of the list.
                None if dropped => (part, before) = (1, Vec::new()),
                None => {
                    let held = list.held.into_vec();
                    // An older holder ignores the part and returns the first list again.
                    if held.is_empty() || held == before || list.total <= held.len() as u64 {
                        return Ok(());
                    }
                    (part, before) = (part + 1, held);
                }
            }
        }
        state.retry_soon = true;
        Ok(())
    }

    async fn drop_bags(
        &self,
        federation: &Federation,
        holder: &Domain,
        bags: Vec<MailbagRef>,
    ) -> Result<(), CollectError> {
        // The list has at most as many entries as the request may have.
        let request = MailbagRequest::Drop(List::new(bags).unwrap_or_default());
        match federation.mailbag(holder, request).await? {
            MailbagResponse::Dropped(_) => Ok(()),
            _ => Err(CollectError::UnexpectedAnswer),
        }
    }

    async fn collect_one(
        &self,
        federation: &Federation,
        holder: &Domain,
        asked: &MailbagRef,
        state: &mut HolderState,
    ) -> Result<Outcome, CollectError> {
        if !federation.permits(&asked.origin) {
            // The operator may allow the origin later.
            return Ok(Outcome::Later);
        }
        let waits = state.unreachable.contains(&asked.origin) || state.is_undecryptable(asked);
        if waits || self.is_blocked(asked, state).await? {
            return Ok(Outcome::Later);
        }
        let request = MailbagRequest::Take(asked.clone());
        let MailbagResponse::Mailbag(found) = federation.mailbag(holder, request).await? else {
            return Err(CollectError::UnexpectedAnswer);
        };
        let Some(bag) = found.into_vec().pop() else { return Ok(Outcome::Gone) };
        if let Err(invalid) = check_label(self.network.domain(), asked, &bag) {
            return Ok(Outcome::Invalid(invalid));
        }
        let envelope = match self.keys.open_bag(&bag) {
            Ok(envelope) => envelope,
            // The key may be missing now and restored later.
            Err(OpenMailbagError::Seal(fault)) => {
                state.mark_undecryptable(holder, asked, fault);
                return Ok(Outcome::Later);
            }
            Err(fault) => return Ok(Outcome::Invalid(fault.into())),
        };
        let now = (self.clock)();
        if let Err(invalid) = check_expiry(&bag, now) {
            return Ok(Outcome::Invalid(invalid));
        }
        let (origin, host) = (&asked.origin, &*self.host);
        let verifier = EnvelopeVerifier { federation, host, origin, now };
        match verifier.verify(&envelope).await.map_err(|error| CollectError::Store(error.to_string()))? {
            Verification::Valid(envelope) => self.receive(asked, *envelope, state).await,
            Verification::Invalid(invalid) => Ok(Outcome::Invalid(invalid)),
            Verification::OriginUnreachable(error) => {
                tracing::info!(%origin, %error,
                    "mailbags stay with their holder for now, because the keys of their origin cannot be \
                     looked up");
                state.unreachable.insert(origin.clone());
                state.retry_soon = true;
                Ok(Outcome::Later)
            }
        }
    }

    /// Checks whether a remembered mailbag is still ahead of its lane's cursor.
    async fn is_blocked(&self, asked: &MailbagRef, state: &mut HolderState) -> Result<bool, CollectError> {
        let Some(place) = state.blocked.get(&asked.envelope) else { return Ok(false) };
        let cursor = self.store.cursor(&place.lane).await;
        Ok(cursor.map_err(|error| CollectError::Store(error.to_string()))? < place.seq)
    }

    async fn receive(
        &self,
        asked: &MailbagRef,
        envelope: Verified<Envelope>,
        state: &mut HolderState,
    ) -> Result<Outcome, CollectError> {
        let (class, incarnation) = (envelope.class, envelope.incarnation);
        let lane = IncomingLaneId { origin: asked.origin.clone(), class, incarnation };
        let place = LanePosition { lane, seq: envelope.first };
        match self.host.receive(&asked.origin, envelope).await {
            Ok(received) => {
                state.blocked.remove(&asked.envelope);
                metrics::counter!(MAILBAGS_COLLECTED).increment(1);
                if let Some(item) = received.refused.first() {
                    let (items, reason) = (received.refused.len(), &item.reason);
                    tracing::info!(origin = %asked.origin, items, first = %item.seq, %reason,
                        "items of a mailbag were refused");
                }
                Ok(Outcome::Collected)
            }
            // The item may depend on a hub that is unreachable. This must not delay other mailbags.
            Err(ReceiveError::Host(error)) => {
                tracing::warn!(origin = %asked.origin, %class, %error, "a mailbag cannot be processed now");
                state.retry_soon = true;
                Ok(Outcome::Later)
            }
            Err(ReceiveError::Gap { expected }) => {
                tracing::debug!(origin = %asked.origin, %expected, first = %place.seq,
                    "a mailbag waits for earlier items of its lane");
                if state.blocked.len() < MAX_BLOCKED {
                    state.blocked.insert(asked.envelope, place);
                }
                Ok(Outcome::Later)
            }
            Err(ReceiveError::Rule(rule, detail)) => {
                Ok(Outcome::Invalid(InvalidMailbag::new(MailbagRule::Peer(rule), detail)))
            }
        }
    }
}

impl HolderState {
    /// Forgets mailbags that are no longer held. If the list is incomplete, the others may still
    /// exist.
    fn retain_held(&mut self, list: &MailbagList) {
        if list.held.len() as u64 >= list.total {
            self.blocked.retain(|id, _| list.held.iter().any(|bag| bag.envelope == *id));
            self.undecryptable.retain(|(origin, id)| {
                list.held.iter().any(|bag| bag.origin == *origin && bag.envelope == *id)
            });
        }
    }

    fn is_undecryptable(&self, bag: &MailbagRef) -> bool {
        self.undecryptable.contains(&(bag.origin.clone(), bag.envelope))
    }

    /// Remembers a mailbag that cannot be decrypted. It is not requested again before the next
    /// start, which reloads the keys.
    fn mark_undecryptable(&mut self, holder: &Domain, bag: &MailbagRef, fault: SealError) {
        if self.undecryptable.len() < MAX_UNDECRYPTABLE {
            self.undecryptable.insert((bag.origin.clone(), bag.envelope));
        }
        let rule = MailbagRule::Seal.name();
        metrics::counter!(MAILBAGS_REFUSED, "rule" => rule).increment(1);
        tracing::warn!(origin = %bag.origin, %holder, rule, %fault,
            "a mailbag cannot be decrypted, and stays with its holder until it expires. It was altered, or \
             mailbag.key lacks the key that it was encrypted to: add that key on a separate line, and \
             restart");
    }
}

/// Logs an invalid mailbag.
fn log_invalid(holder: &Domain, bag: &MailbagRef, invalid: &InvalidMailbag) {
    metrics::counter!(MAILBAGS_REFUSED, "rule" => invalid.rule.name()).increment(1);
    tracing::warn!(
        origin = %bag.origin,
        %holder,
        rule = invalid.rule.name(),
        detail = invalid.detail,
        "an invalid mailbag was refused and deleted at its holder"
    );
}
