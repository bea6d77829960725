//! The state that the HTTP handlers share. Each handler extracts the parts that it needs.

use std::sync::Arc;

use axum::extract::FromRef;
use metrics_exporter_prometheus::PrometheusHandle;
pub use posthouse_federation::Clock;
use posthouse_relay_config::{TrustedProxies, WebSettings};
use posthouse_relay_store::Store;
use posthouse_spec::AccountId;
use posthouse_spec::limits::MAX_HTTP_BODY;

use crate::accounts::Accounts;
use crate::blobs::Blobs;
use crate::budget::shares::Shares;
use crate::budget::{MemoryBudget, Turns};
use crate::calls::Calls;
use crate::hub::RoomService;
use crate::inquiries::Inquiries;
use crate::network::Network;
use crate::registration::Registrar;
use crate::sessions::SessionContext;
use crate::wake::Wakes;

const MIB: usize = 1024 * 1024;
/// Maximum number of bytes that one address may be sending in requests without a session. The largest chain fits.
const OPEN_BODIES_OF_ONE: usize = 3 * MIB / 2;
/// Maximum number of bytes that all addresses together may be sending in such requests.
const OPEN_BODIES_OF_ALL: usize = 32 * MIB;
/// Maximum bytes of the JSON bodies of one account in memory: two of the largest. Its unread answers have the same limit.
const JSON_OF_ONE: usize = 2 * MAX_HTTP_BODY;
/// Maximum bytes of the JSON bodies of all accounts in memory. Unread answers have the same limit.
const JSON_OF_ALL: usize = 64 * MIB;
/// Maximum number of requests of one account that run at once.
const REQUESTS_OF_ONE: usize = 128;
/// Maximum number of logs of rooms and of mailboxes that are read for one account at once. An answer is charged only when it is complete.
const LOG_READS_OF_ONE: usize = 2;

/// The state of the API. Clones share it.
#[derive(Clone)]
pub struct App {
    /// Accounts and their devices.
    pub accounts: Accounts,
    /// Codes and sign-ins of new people.
    pub registrar: Registrar,
    /// The rooms.
    pub rooms: RoomService,
    /// Files.
    pub blobs: Blobs,
    /// Wake-ups for devices that are not connected.
    pub wakes: Wakes,
    /// Tickets for the TURN server.
    pub calls: Calls,
    /// The WebSocket connections.
    pub sockets: Arc<SessionContext>,
    /// The store.
    pub store: Store,
    /// Questions about mailboxes, connections and wake-ups. If the store has shards, only those know the answers.
    pub inquiries: Inquiries,
    /// The connection to other relays.
    pub network: Network,
    /// Limits for requests.
    pub reception: RequestIntake,
    /// Access to the metrics.
    pub operation: MetricsAccess,
    /// Where people get the app.
    pub web: Arc<WebSettings>,
    /// The relay's clock.
    pub clock: Clock,
}

/// The state of the API that a shard serves. Clones share it.
#[derive(Clone)]
pub struct ShardApp {
    /// Wake-ups for the shard's devices.
    pub wakes: Wakes,
    /// Their connections, and the shard's store.
    pub sockets: Arc<SessionContext>,
    /// Limits for requests.
    pub reception: RequestIntake,
}

/// Limits for requests, and who they are counted for.
#[derive(Clone)]
pub struct RequestIntake {
    /// Proxies whose information about the client's address is trusted.
    pub proxies: Arc<TrustedProxies>,
    /// Memory for small bodies without a session.
    pub(crate) open_bodies: Arc<MemoryBudget>,
    /// Memory for other JSON bodies.
    pub(crate) bodies: Arc<MemoryBudget>,
    /// Memory for answers that are not sent yet.
    pub(crate) answers: Arc<MemoryBudget>,
    /// Running requests by account.
    pub(crate) requests: Arc<Shares<AccountId>>,
    /// Turns for reading the log of a room, or a mailbox.
    pub(crate) log_reads: Arc<Turns>,
}

impl RequestIntake {
    /// Creates the state with the trusted proxies.
    #[must_use]
    pub fn behind(proxies: TrustedProxies) -> Self {
        Self {
            proxies: Arc::new(proxies),
            open_bodies: MemoryBudget::new(OPEN_BODIES_OF_ONE, OPEN_BODIES_OF_ALL),
            bodies: MemoryBudget::new(JSON_OF_ONE, JSON_OF_ALL),
            answers: MemoryBudget::new(JSON_OF_ONE, JSON_OF_ALL),
            requests: Shares::for_each(REQUESTS_OF_ONE),
            log_reads: Arc::new(Turns::new(LOG_READS_OF_ONE)),
        }
    }
}

/// Access to the metrics.
#[derive(Clone)]
pub struct MetricsAccess {
    /// Renders the metrics, if they are recorded.
    pub recorder: Option<PrometheusHandle>,
    /// The token that allows access.
    pub token: Option<Arc<str>>,
    /// Whether connections from the same machine need no token.
    pub is_open_here: bool,
    /// Proxies that say whether a client is on the same machine.
    pub proxies: Arc<TrustedProxies>,
}

macro_rules! handles {
    ($app:ty; $($field:ident: $handle:ty),+ $(,)?) => {$(
        impl FromRef<$app> for $handle {
            fn from_ref(app: &$app) -> Self {
                app.$field.clone()
            }
        }
    )+};
}

handles! { ShardApp; wakes: Wakes, sockets: Arc<SessionContext>, reception: RequestIntake }

handles! {
    App;
    accounts: Accounts,
    registrar: Registrar,
    rooms: RoomService,
    blobs: Blobs,
    wakes: Wakes,
    sockets: Arc<SessionContext>,
    store: Store,
    inquiries: Inquiries,
    network: Network,
    reception: RequestIntake,
    operation: MetricsAccess,
    clock: Clock,
}
