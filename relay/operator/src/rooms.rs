//! Reports about rooms for the operator: state, participating relays and forks. They do not show
//! who is in a room.

use std::collections::HashMap;

use posthouse_relay_store::{Fork, RoomCount, Store, StoreError};
use posthouse_spec::RoomId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A room of this relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RoomSummary {
    /// The room id.
    pub room: String,
    /// `direct`, `group`, `announcement` or `self`.
    pub kind: String,
    /// The hub of the room.
    pub hub: String,
    /// The current epoch at this relay.
    pub epoch: u64,
    /// The participating relays, sorted.
    pub relays: Vec<String>,
    /// Number of devices.
    pub devices: u64,
    /// Relays that reached an epoch by a different commit, oldest first.
    pub forks: Vec<ForkSummary>,
    /// Whether the operator has closed it for the users of this relay.
    #[serde(default)]
    pub closed: bool,
}

/// A relay whose room state has diverged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ForkSummary {
    /// The domain of the relay.
    pub relay: String,
    /// The epoch that it reached by a different commit.
    pub epoch: u64,
    /// The hash of that commit.
    pub commit: String,
    /// Time of discovery, in milliseconds since 1970.
    pub found: u64,
    /// Whether the hub signed both commits. If so, both decisions are stored.
    pub proven: bool,
}

impl From<Fork> for ForkSummary {
    fn from(fork: Fork) -> Self {
        Self {
            relay: fork.relay.to_string(),
            epoch: fork.epoch.0,
            commit: fork.began.to_string(),
            found: fork.found.0,
            proven: fork.proven,
        }
    }
}

/// Returns all rooms in which this relay takes part. Forked ones come first.
///
/// # Errors
/// The store fails.
pub async fn list_rooms(store: &Store) -> Result<Vec<RoomSummary>, StoreError> {
    let mut forks: HashMap<RoomId, Vec<ForkSummary>> = HashMap::new();
    for fork in store.forks().await? {
        forks.entry(fork.room).or_default().push(fork.into());
    }
    let closed = store.closed_rooms().await?;
    let room = |count: RoomCount| RoomSummary {
        room: count.room.to_string(),
        kind: count.kind.name().to_owned(),
        hub: count.hub.to_string(),
        epoch: count.epoch.0,
        relays: count.relays.iter().map(ToString::to_string).collect(),
        devices: count.devices,
        forks: forks.remove(&count.room).unwrap_or_default(),
        closed: closed.contains(&count.room),
    };
    let mut rooms: Vec<RoomSummary> = store.count_rooms().await?.into_iter().map(room).collect();
    rooms.sort_by_key(|room| room.forks.is_empty());
    Ok(rooms)
}
