//! State of one relay.

use std::collections::BTreeMap;
use std::sync::Arc;

use libp2p::PeerId;
use libp2p::swarm::ConnectionId;
use parking_lot::Mutex;
use posthouse_crypto::Verified;
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::peer::hello::LaneCursor;
use posthouse_spec::{Domain, Millis};
use tokio::sync::{Semaphore, watch};
use tokio_util::sync::CancellationToken;

use crate::budget::{Budget, PeerLimits, RequestKind};
use crate::codec::Activity;
use crate::error::PeerError;
use crate::node::peer_labels::lane_labels;
use crate::node::status::{ConnectionInfo, HelloInfo, PeerStatus, RestoredLane};
use crate::retry::Backoff;

/// Maximum number of simultaneous requests to one relay, in addition to lanes and hellos.
const MAX_REQUESTS: usize = 16;
/// Maximum number of chunks that are read from one relay at once.
const MAX_BLOBS: usize = 16;
/// Maximum number of requests and chunks together. With lanes and ephemerals, that leaves four of the 32 streams that a relay admits
/// for hellos, and for streams whose end it has not seen yet.
const MAX_EXCHANGES: usize = 20;
/// Maximum number of ephemerals that are being sent to one relay.
const MAX_EPHEMERALS: usize = 4;
/// Maximum number of frames from one relay above [`SMALL_FRAME`](crate::codec::SMALL_FRAME) that
/// are read or processed at once: one on each lane, and some requests. Further ones wait in the
/// flow control windows of their streams.
const MAX_LARGE_FRAMES: usize = 6;
/// Maximum number of responses from one relay above that size that are read at once.
const MAX_LARGE_ANSWERS: usize = 3;

/// A connection on which both relays have completed hello.
#[derive(Debug)]
pub(crate) struct Session {
    pub(crate) domain: Domain,
    pub(crate) peer: PeerId,
    pub(crate) connection: ConnectionId,
    pub(crate) manifest: Verified<Manifest>,
    /// Highest protocol version that both relays support.
    pub(crate) version: u16,
    /// The relay's cursors for the lanes from here, at the time of its hello.
    pub(crate) cursors: Vec<LaneCursor>,
    /// Progress of the large frames on the connection.
    pub(crate) activity: Activity,
    /// Increases with each session.
    pub(super) number: u64,
}

pub(super) type CurrentSession = watch::Sender<Option<Arc<Session>>>;

/// Watcher for the current session with a relay.
pub(crate) type Watch = watch::Receiver<Option<Arc<Session>>>;

/// Waits until the current session matches `wanted`, and returns it. Also returns `None` after the
/// sender was dropped.
pub(crate) async fn wait_for_session(
    watch: &mut Watch,
    wanted: impl FnMut(&Option<Arc<Session>>) -> bool,
) -> Option<Arc<Session>> {
    watch.wait_for(wanted).await.ok().and_then(|session| session.clone())
}

/// State of one relay.
pub(crate) struct Peer {
    pub(super) current: CurrentSession,
    /// Held during a dial, so that there is only one at a time.
    pub(crate) dialling: tokio::sync::Mutex<()>,
    /// Permits for requests to this relay.
    pub(crate) requests: Semaphore,
    /// Permits for chunks of blobs from this relay.
    pub(crate) blobs: Arc<Semaphore>,
    /// Permits that requests and chunks both need. They take their own one first, so neither kind holds all of these.
    pub(crate) exchanges: Arc<Semaphore>,
    /// Permits for ephemerals to this relay.
    pub(crate) ephemerals: Arc<Semaphore>,
    /// Permits for large frames, for all inbound streams of this relay.
    pub(crate) large_frames: Arc<Semaphore>,
    /// Permits for large responses. They are separate, because processing a frame may require a
    /// request.
    pub(crate) large_answers: Arc<Semaphore>,
    /// Remaining budget for envelopes and requests.
    budget: Mutex<Budget>,
    state: Mutex<PeerState>,
}

#[derive(Default)]
struct PeerState {
    backoff: Backoff,
    last_hello: Option<HelloInfo>,
    restored: Option<RestoredLane>,
    failed_at: Option<Millis>,
    last_error: Option<PeerError>,
    backlog: BTreeMap<LaneClass, u64>,
    /// Token of the current stream of each lane from this relay.
    lanes: BTreeMap<LaneClass, CancellationToken>,
}

impl Peer {
    /// Creates the state of an unknown relay.
    pub(super) fn new(limits: PeerLimits) -> Self {
        Self {
            current: CurrentSession::default(),
            dialling: tokio::sync::Mutex::default(),
            requests: Semaphore::new(MAX_REQUESTS),
            blobs: Arc::new(Semaphore::new(MAX_BLOBS)),
            exchanges: Arc::new(Semaphore::new(MAX_EXCHANGES)),
            ephemerals: Arc::new(Semaphore::new(MAX_EPHEMERALS)),
            large_frames: Arc::new(Semaphore::new(MAX_LARGE_FRAMES)),
            large_answers: Arc::new(Semaphore::new(MAX_LARGE_ANSWERS)),
            budget: Mutex::new(Budget::new(limits)),
            state: Mutex::default(),
        }
    }

    /// Charges a received envelope. Returns the time after which the next one may be read,
    /// milliseconds.
    pub(crate) fn handle_envelope(&self, class: LaneClass, items: u64, bytes: u64, now: Millis) -> u64 {
        self.budget.lock().handle_envelope(class, items, bytes, now)
    }

    /// Charges a received request. Returns the time after which it may be answered or, as an error,
    /// sent again, milliseconds.
    pub(crate) fn handle_request(&self, kind: RequestKind, now: Millis) -> Result<u64, u64> {
        self.budget.lock().handle_request(kind, now)
    }

    /// Checks whether items wait for this relay.
    pub(crate) fn has_backlog(&self) -> bool {
        self.state.lock().backlog.values().any(|items| *items > 0)
    }

    /// Returns a watcher for the current session.
    pub(crate) fn watch(&self) -> Watch {
        self.current.subscribe()
    }

    pub(crate) fn session(&self) -> Option<Arc<Session>> {
        self.current.borrow().clone()
    }

    /// Records that the relay could not be reached. A failure during the backoff, caused by an
    /// earlier retry of another caller, does not prolong it.
    pub(crate) fn record_failure(&self, error: PeerError, now: Millis, random: u64) {
        let mut state = self.state.lock();
        state.last_error = Some(error);
        state.failed_at = Some(now);
        if !state.backoff.is_waiting(now) {
            state.backoff.handle_failure(now, random);
        }
    }

    /// Returns the last failure if it happened at most `within` milliseconds ago.
    pub(crate) fn recent_failure(&self, now: Millis, within: u64) -> Option<PeerError> {
        let state = self.state.lock();
        // If the clock was set back, the failure is ignored.
        let recent = state.failed_at.is_some_and(|at| at <= now && now.0 - at.0 < within);
        state.last_error.clone().filter(|_| recent)
    }

    /// Returns the last failure if several dials in a row have got no answer.
    pub(crate) fn lasting_failure(&self) -> Option<PeerError> {
        let state = self.state.lock();
        let is_silence =
            |error: &PeerError| matches!(error, PeerError::Unreachable { .. } | PeerError::Timeout { .. });
        state.last_error.clone().filter(|error| state.backoff.failures() > 1 && is_silence(error))
    }

    /// Returns the earliest time for the next dial.
    pub(crate) fn not_before(&self) -> Millis {
        self.state.lock().backoff.not_before()
    }

    pub(super) fn record_contact(&self) {
        let mut state = self.state.lock();
        state.backoff.handle_contact();
        state.last_error = None;
        state.failed_at = None;
    }

    /// Clears failures and backoff, so that the relay is dialled immediately.
    pub(crate) fn clear_failures(&self) {
        self.record_contact();
    }

    /// Records the number of waiting items on a lane.
    pub(crate) fn set_backlog(&self, domain: &Domain, class: LaneClass, items: u64) {
        self.state.lock().backlog.insert(class, items);
        #[expect(clippy::cast_precision_loss, reason = "a gauge of 2^52 items is precise enough")]
        let items = items as f64;
        let Some(mut labels) = lane_labels(domain) else { return };
        labels.push(metrics::Label::from_static_parts("class", class.name()));
        metrics::gauge!("posthouse_lane_backlog", labels).set(items);
    }

    /// Replaces the current stream of a lane from this relay, which is cancelled. Returns the token
    /// of the new one.
    pub(crate) fn take_over_lane(&self, class: LaneClass, parent: &CancellationToken) -> CancellationToken {
        let token = parent.child_token();
        if let Some(before) = self.state.lock().lanes.insert(class, token.clone()) {
            before.cancel();
        }
        token
    }

    /// Records a hello.
    pub(crate) fn record_hello(&self, hello: HelloInfo) {
        self.state.lock().last_hello = Some(hello);
    }

    /// Returns the last hello.
    pub(crate) fn last_hello(&self) -> Option<HelloInfo> {
        self.state.lock().last_hello
    }

    /// Records a lane to this relay that started a new incarnation.
    pub(crate) fn record_restored(&self, lane: RestoredLane) {
        self.state.lock().restored = Some(lane);
    }

    pub(super) fn status(&self, domain: &Domain, connection: Option<ConnectionInfo>) -> PeerStatus {
        let state = self.state.lock();
        let connected = self.current.borrow().is_some();
        PeerStatus {
            domain: domain.clone(),
            connected,
            connection: connection.filter(|_| connected),
            last_hello: state.last_hello,
            backlog: state.backlog.iter().map(|(class, items)| (*class, *items)).collect(),
            last_error: state.last_error.as_ref().filter(|_| !connected).map(ToString::to_string),
            retry_at: Some(state.backoff.not_before()).filter(|at| !connected && *at > Millis(0)),
            restored: state.restored,
            conduct: None,
        }
    }
}
