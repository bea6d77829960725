//! A relay that real clients can use: its HTTP API with real rooms, mailboxes and lanes. The test
//! answers the look-ups that the relay would send to other relays, using their accounts.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;

use axum::extract::{Path, Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse as _, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use parking_lot::Mutex;
use posthouse_crypto::{Verified, verify};
use posthouse_relay::accounts::Accounts;
use posthouse_relay::app::{App, MetricsAccess, RequestIntake};
use posthouse_relay::blobs::Blobs;
use posthouse_relay::blobs::storage::{ChunkStorage, StorageConfig};
use posthouse_relay::config::{Config, Rates};
use posthouse_relay::hub::ManifestLookup as _;
use posthouse_relay::identity::keys::OrderingKey;
use posthouse_relay::network::Network;
use posthouse_relay::registration::Registrar;
use posthouse_relay::sessions::{Ephemerals, SessionContext};
use posthouse_relay::store::ClaimOutcome;
use posthouse_relay::wake::Wakes;
use posthouse_relay::wake::sender::WakeSender;
use posthouse_relay::wake::web_push::VapidKey;
use posthouse_spec::account::KeyClaim;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{
    AccountResponse, Base64, ClaimRequest, ClaimResponse, ErrorBody, RelayResponse,
};
use posthouse_spec::{AccountId, Alias, Domain, Signed};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;

use crate::rooms::test_relay::{TestNetwork, TestRelay};

/// Account for the rate limits of look-ups.
const ANYBODY: AccountId = AccountId::new([1; 32]);
/// Rate limits that no test reaches.
const RATES: Rates = Rates {
    registrations: 1_000_000,
    logins: 1_000_000,
    claims: 1_000_000,
    messages: 0,
    new_rooms_per_hour: 0,
};

/// Data that the relays can look up about each other's accounts.
#[derive(Clone)]
pub(super) struct Directory {
    pub(super) network: Arc<TestNetwork>,
    pub(super) relays: Arc<Mutex<BTreeMap<Domain, (Accounts, posthouse_relay::store::Store)>>>,
}

/// A relay with its HTTP API.
pub(super) struct RelayServer {
    pub(super) relay: TestRelay,
    pub(super) url: String,
    address: SocketAddr,
    directory: Directory,
    serving: JoinHandle<()>,
}

impl RelayServer {
    pub(super) async fn open(seed: u64, name: &str, directory: &Directory) -> Self {
        let relay = TestRelay::new(seed, name, &directory.network).await;
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let address = listener.local_addr().expect("an address");
        let serving = serve(listener, &relay, directory).await;
        Self { relay, url: format!("http://{address}"), address, directory: directory.clone(), serving }
    }

    /// Closes every connection, and starts the relay again from its files.
    pub(super) async fn restart(&mut self) {
        self.relay.stop.cancel();
        // Running requests may get an answer or not, as in any crash.
        self.serving.abort();
        self.relay.restart().await;
        let listener = loop {
            match TcpListener::bind(self.address).await {
                Ok(listener) => break listener,
                // The port becomes free when the old task has ended.
                Err(_) => tokio::task::yield_now().await,
            }
        };
        self.serving = serve(listener, &self.relay, &self.directory).await;
    }
}

impl Drop for RelayServer {
    fn drop(&mut self) {
        self.relay.stop.cancel();
        self.serving.abort();
    }
}

async fn serve(listener: TcpListener, relay: &TestRelay, directory: &Directory) -> JoinHandle<()> {
    let clock = directory.network.clock();
    let settings =
        Config { domain: relay.domain.to_string(), ..Config::default() }.settings().expect("sound");
    let network = Network::new(relay.domain.clone());
    network.announce(directory.network.manifest(&relay.domain).await.expect("every relay has one"));
    let ordering: OrderingKey = relay.ordering.clone().into();
    let mut unlimited = settings.clone();
    unlimited.rates = RATES;
    let accounts = Accounts::new(relay.store.clone(), network.clone(), ordering, &unlimited, clock.clone());
    // No test here sends files.
    let blobs = Blobs::new(
        relay.store.clone(),
        ChunkStorage::open(&StorageConfig::Folder(relay.media())).await.expect("a folder"),
        network.clone(),
        settings.media.limits,
        clock.clone(),
    );
    let known = (accounts.clone(), relay.store.clone());
    directory.relays.lock().insert(relay.domain.clone(), known);
    let key = VapidKey::read(&VapidKey::generate().expect("randomness")).expect("a key");
    let sender = WakeSender::new(key, "https://a.example".into(), true).expect("a client");
    let wakes = Wakes::open(relay.store.clone(), relay.sessions.clone(), sender, clock.clone());
    let app = App {
        wakes: wakes.await.expect("the store answers"),
        registrar: Registrar::default(),
        blobs,
        accounts,
        web_app: None,
        reception: RequestIntake::behind(settings.http.trusted_proxies),
        rooms: relay.rooms.clone(),
        sockets: Arc::new(SessionContext {
            domain: relay.domain.clone(),
            store: relay.store.clone(),
            clock: clock.clone(),
            colleagues: None,
            message_rate: None,
            sessions: relay.sessions.clone(),
            ephemerals: Ephemerals::new(relay.sessions.clone(), relay.store.clone(), network.clone()),
        }),
        store: relay.store.clone(),
        network,
        operation: MetricsAccess {
            proxies: Default::default(),
            recorder: None,
            token: None,
            is_open_here: true,
        },
        clock,
    };
    let state = LookupState { at: relay.domain.clone(), directory: directory.clone() };
    let router = Router::new()
        .route("/v1/relays/{domain}", get(manifest))
        .route("/v1/aliases/{alias}", get(alias))
        .route("/v1/accounts/{account}", get(member))
        .route("/v1/claims", post(claim))
        .with_state(state)
        .fallback_service(posthouse_relay::http::router(app));
    let service = router.into_make_service_with_connect_info::<SocketAddr>();
    let stop = relay.stop.clone();
    let serving = axum::serve(listener, service).with_graceful_shutdown(stop.cancelled_owned());
    tokio::spawn(async move { serving.await.expect("it serves") })
}

/// State of the look-up handlers of one relay.
#[derive(Clone)]
struct LookupState {
    at: Domain,
    directory: Directory,
}

type LookupResult<T> = Result<Json<T>, Response>;

impl LookupState {
    /// Returns the accounts and the store of another relay, if it can be reached.
    fn reach(&self, domain: &Domain) -> Option<(Accounts, posthouse_relay::store::Store)> {
        let known = self.directory.relays.lock().get(domain).cloned();
        known.filter(|_| *domain == self.at || self.directory.network.reaches(&self.at, domain))
    }
}

fn unreachable_relay() -> Response {
    refused(Refusal::RelayUnreachable, "that relay cannot be reached")
}

fn refused(error: Refusal, detail: &str) -> Response {
    let body = ErrorBody { error, detail: detail.to_owned(), decided: None, exact: None };
    (StatusCode::SERVICE_UNAVAILABLE, Json(body)).into_response()
}

async fn manifest(
    State(state): State<LookupState>,
    Path(domain): Path<Domain>,
) -> LookupResult<RelayResponse> {
    state.reach(&domain).ok_or_else(unreachable_relay)?;
    let manifest = state.directory.network.manifest(&domain).await.expect("every relay has one");
    Ok(Json(RelayResponse { manifest: Base64::of(manifest.signed()) }))
}

async fn alias(State(state): State<LookupState>, Path(alias): Path<Alias>) -> LookupResult<AccountResponse> {
    let found = state.reach(&alias.domain).ok_or_else(unreachable_relay)?.0.find(&ANYBODY, &alias).await;
    let found = found.map_err(|error| error.into_response())?;
    let (record, manifest) = (Base64::of(&found.record), Base64::of(found.manifest.signed()));
    Ok(Json(AccountResponse { record, manifest }))
}

async fn member(
    State(state): State<LookupState>,
    Path(account): Path<AccountId>,
    Query(asked): Query<BTreeMap<String, Domain>>,
) -> LookupResult<AccountResponse> {
    let home = &asked["home"];
    let found = state.reach(home).ok_or_else(unreachable_relay)?.0.member(&ANYBODY, &account, home).await;
    let found = found.map_err(|error| error.into_response())?;
    let (record, manifest) = (Base64::of(&found.record), Base64::of(found.manifest.signed()));
    Ok(Json(AccountResponse { record, manifest }))
}

async fn claim(
    State(state): State<LookupState>,
    Json(request): Json<ClaimRequest>,
) -> LookupResult<ClaimResponse> {
    let signed: Signed<KeyClaim> = request.claim.read().expect("a claim");
    let device = signed.peek().expect("a claim").device;
    let claim: Verified<KeyClaim> = verify(&signed, &device.into()).expect("signed by its device");
    let (_, store) = state.reach(&claim.domain).ok_or_else(unreachable_relay)?;
    match store.claim(state.directory.network.clock()(), &claim).await {
        Ok(ClaimOutcome::Claimed(packages)) => {
            Ok(Json(ClaimResponse { key_packages: Base64::of(&packages) }))
        }
        Ok(ClaimOutcome::UnknownAccount) => Err(refused(Refusal::UnknownAccount, "there is no such account")),
        Err(_) => Err(refused(Refusal::ShuttingDown, "that relay is restarting")),
    }
}
