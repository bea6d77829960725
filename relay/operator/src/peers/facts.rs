//! Reports about other relays for the operator. The control socket sends them, and `--json` prints
//! them unchanged.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// State of the connection to another relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(tag = "is", rename_all = "kebab-case")]
pub enum PeerState {
    /// It is connected.
    Connected {
        /// `quic`, `tcp` or `circuit`.
        via: String,
        /// The remote address.
        address: String,
        /// The side that dialled: `us` or `them`.
        called: String,
    },
    /// The next attempt is scheduled.
    Waiting {
        /// Time of the attempt, in milliseconds since 1970.
        until: u64,
    },
    /// The operator denies the relay.
    Denied,
    /// The relay is cut off because it broke too many rules.
    CutOff {
        /// End of the cut-off, in milliseconds since 1970.
        until: u64,
    },
    /// The relay is not connected, because nothing is queued for it.
    Idle,
    /// This relay is not running.
    NotRunning,
}

/// Items queued for another relay on one lane.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LaneBacklog {
    /// The class of the lane: `control`, `messages`, `slots` or `media`.
    pub class: String,
    /// Number of items.
    pub items: u64,
    /// Age of the oldest item, in milliseconds.
    pub oldest_ms: Option<u64>,
}

/// The operator's rule for a domain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OperatorRule {
    /// `allow` or `deny`.
    pub rule: String,
    /// Time at which the rule was set, in milliseconds since 1970.
    pub since: u64,
}

/// An entry in the list of relays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PeerSummary {
    /// The domain.
    pub domain: String,
    /// The state of the connection.
    pub state: PeerState,
    /// The operator's rule.
    pub rule: Option<OperatorRule>,
    /// The lanes with waiting items.
    pub backlog: Vec<LaneBacklog>,
    /// The last error since the last connection.
    pub last_error: Option<String>,
}

impl PeerSummary {
    /// Returns the number of waiting items on all lanes.
    #[must_use]
    pub fn waiting(&self) -> u64 {
        self.backlog.iter().map(|lane| lane.items).sum()
    }

    /// Returns the age of the oldest waiting item, milliseconds.
    #[must_use]
    pub fn lag_ms(&self) -> Option<u64> {
        self.backlog.iter().filter_map(|lane| lane.oldest_ms).max()
    }
}

/// A node of another relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NodeKey {
    /// Its PeerId.
    pub peer_id: String,
    /// Start of its validity, in milliseconds since 1970.
    pub not_before: u64,
    /// End of its validity, in milliseconds since 1970.
    pub not_after: u64,
}

/// The pinned manifest of a relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PinnedManifest {
    /// The manifest's number in the chain.
    pub seq: u64,
    /// The identity of the relay, which stays the same when keys are replaced.
    pub lineage: String,
    /// The root key.
    pub root: String,
    /// The ordering key.
    pub ordering: String,
    /// The nodes.
    pub nodes: Vec<NodeKey>,
    /// Their multiaddresses.
    pub addresses: Vec<String>,
    /// The base URL for clients.
    pub client_url: String,
    /// The holders of its mailbags.
    pub holders: Vec<String>,
    /// The relays through which it can be reached by circuit.
    pub circuits: Vec<String>,
    /// Time of creation, in milliseconds since 1970.
    pub created: u64,
}

/// Two different manifests with the same number.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ManifestConflict {
    /// The manifest number.
    pub seq: u64,
    /// SHA-256 of the pinned manifest.
    pub pinned: String,
    /// SHA-256 of the other manifest.
    pub other: String,
    /// Time of discovery, in milliseconds since 1970.
    pub found: u64,
    /// Whether the operator has resolved the conflict with `repin`.
    pub settled: bool,
}

/// The last handshake with a relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LastHello {
    /// Time of the handshake, in milliseconds since 1970.
    pub at: u64,
    /// The lowest protocol version that it supports.
    pub min_version: u16,
    /// The highest protocol version that it supports.
    pub max_version: u16,
    /// The clock difference in milliseconds. Positive if the other relay's clock is ahead.
    pub ahead_ms: i64,
}

/// Items received from another relay on one lane.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ReceivedItems {
    /// The class of the lane.
    pub class: String,
    /// Number of items.
    pub items: u64,
    /// Time at which the newest arrived, in milliseconds since 1970.
    pub last: u64,
}

/// The behaviour of another relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PeerConduct {
    /// `normal`, `slowed` or `cut-off`.
    pub treatment: String,
    /// End of the cut-off, in milliseconds since 1970.
    pub until: Option<u64>,
    /// Penalty points, which expire over time. The relay is slowed from 100 points and cut off at
    /// 400.
    pub points: u32,
    /// The broken rules.
    pub broken: Vec<BrokenRule>,
}

/// A rule that another relay has broken.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BrokenRule {
    /// The rule's name.
    pub rule: String,
    /// The number of violations.
    pub times: u64,
}

/// The result of a pardon.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PardonResult {
    /// The domain.
    pub domain: String,
    /// Whether there were any violations.
    pub anything: bool,
}

/// Everything that is known about a relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PeerDetail {
    /// The entry in the list.
    #[serde(flatten)]
    pub summary: PeerSummary,
    /// Whether the policy and the operator's rules allow the relay.
    pub permitted: bool,
    /// The policy in the configuration.
    pub policy: String,
    /// The pinned manifest.
    pub manifest: Option<PinnedManifest>,
    /// The last handshake since this relay started.
    pub hello: Option<LastHello>,
    /// The received items.
    pub arrived: Vec<ReceivedItems>,
    /// The most recent lane restart since this relay started. A lane restarts when one of the two relays was restored from a
    /// copy.
    #[serde(default)]
    pub restored: Option<RestoredLane>,
    /// Conflicting manifests of the relay.
    pub evidence: Vec<ManifestConflict>,
    /// The behaviour of the relay, if it broke any rule recently.
    #[serde(default)]
    pub conduct: Option<PeerConduct>,
}

/// A lane that had to restart because one of the two relays was restored from a copy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RestoredLane {
    /// The class of the lane.
    pub class: String,
    /// The relay that was restored: `here` or `there`.
    pub whose: String,
    /// Time of discovery, in milliseconds since 1970.
    pub found: u64,
}

/// The result of a changed rule.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RuleChange {
    /// The domain.
    pub domain: String,
    /// Whether the relay is allowed now.
    pub permitted: bool,
    /// The current rule.
    pub rule: Option<OperatorRule>,
    /// The policy in the configuration.
    pub policy: String,
    /// Number of waiting items. They are kept for a denied relay until they expire.
    pub waiting: u64,
}
