//! A relay inside the test process, its connections to the others, and the transfer of envelopes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use async_trait::async_trait;
use parking_lot::Mutex;
use posthouse_crypto::{SigningKey, Verified, key_hash, lineage, manifest_hash, verify};
use posthouse_federation::host::{Inbox as _, Outbox as _, Received};
use posthouse_federation::{LaneId, ReceiveError};
use posthouse_relay::config::Config;
use posthouse_relay::federation::host::{KeysService, RelayHost};
use posthouse_relay::federation::mailbags::Holder;
use posthouse_relay::hub::{HubLink, LinkError, ManifestLookup, RoomRefused, RoomService};
use posthouse_relay::sessions::Sessions;
use posthouse_relay::store::{Store, StoreCallbacks};
use posthouse_spec::account::Chain;
use posthouse_spec::cbor::{List, Octets, Text};
use posthouse_spec::envelope::{ENVELOPE_VERSION, Envelope, LaneClass};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::peer::{KeysRequest, KeysResponse, RoomRequest, RoomResponse};
use posthouse_spec::room::{RelayRef, Suite};
use posthouse_spec::{AccountId, Domain, ManifestSeq, Millis, RoomId};
use rand::SeedableRng as _;
use rand::rngs::StdRng;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

pub(crate) const NOW: Millis = Millis(1_790_000_000_000);
pub(crate) const SUITE: Suite = Suite::Classic;
pub(crate) const ROOM: RoomId = RoomId::new([9; 32]);

fn domain(name: &str) -> Domain {
    name.parse().expect("a domain")
}

/// The network of the test: the data that relays can look up, and the connections between them.
#[derive(Default)]
pub(crate) struct TestNetwork {
    manifests: Mutex<BTreeMap<Domain, Vec<Verified<Manifest>>>>,
    rooms: Mutex<BTreeMap<Domain, RoomService>>,
    stores: Mutex<BTreeMap<Domain, Store>>,
    down: Mutex<BTreeSet<Domain>>,
    /// Relays that say that they run an older version.
    pub(crate) older: Mutex<BTreeSet<Domain>>,

    /// For each request that a commit has caused: the committer, and the relay that is asked.
    pub(crate) charged: Mutex<Vec<(AccountId, Domain)>>,
}

impl TestNetwork {
    fn is_up(&self, other: &Domain) -> bool {
        !self.down.lock().contains(other)
    }

    pub(crate) fn set_down(&self, relay: &TestRelay, down: bool) {
        let mut all = self.down.lock();
        if down {
            all.insert(relay.domain.clone())
        } else {
            all.remove(&relay.domain)
        };
    }
}

#[async_trait]
impl ManifestLookup for TestNetwork {
    async fn manifest(&self, domain: &Domain) -> Result<Verified<Manifest>, LinkError> {
        let known = self.manifests.lock().get(domain).and_then(|all| all.last().cloned());
        known.ok_or_else(|| LinkError(format!("no relay of {domain}")))
    }

    async fn manifest_at(
        &self,
        domain: &Domain,
        seq: ManifestSeq,
    ) -> Result<Option<Verified<Manifest>>, LinkError> {
        let newest = self.manifest(domain).await?;
        if newest.seq < seq {
            return Err(LinkError(format!("{domain} has not published manifest {seq} yet")));
        }
        let all = self.manifests.lock();
        Ok(all.get(domain).and_then(|all| all.iter().find(|manifest| manifest.seq == seq)).cloned())
    }
}

/// One relay's connection to the others.
struct HubConnection {
    from: Domain,
    network: Arc<TestNetwork>,
}

#[async_trait]
impl HubLink for HubConnection {
    async fn room(&self, hub: &Domain, request: RoomRequest) -> Result<RoomResponse, LinkError> {
        let rooms = self.network.rooms.lock().get(hub).cloned();
        match rooms.filter(|_| self.network.is_up(hub)) {
            Some(rooms) => Ok(rooms.answer(NOW, &self.from, request).await),
            None => Err(LinkError(format!("{hub} does not answer"))),
        }
    }

    async fn chain(&self, home: &Domain, account: AccountId) -> Result<Option<Chain>, LinkError> {
        let store = self.network.stores.lock().get(home).cloned();
        let Some(store) = store.filter(|_| self.network.is_up(home)) else {
            return Err(LinkError(format!("{home} does not answer")));
        };
        let record = store.record(&account).await.map_err(|error| LinkError(error.to_string()))?;
        Ok(record.map(|record| record.chain))
    }

    async fn version(&self, relay: &Domain) -> Result<u16, LinkError> {
        if self.network.is_up(relay) {
            Ok(posthouse_spec::peer::hello::PEER_VERSION
                - u16::from(self.network.older.lock().contains(relay)))
        } else {
            Err(LinkError(format!("{relay} does not answer")))
        }
    }

    async fn charge(&self, by: AccountId, homes: &[&Domain], _: Millis) -> Result<(), RoomRefused> {
        self.network.charged.lock().extend(homes.iter().map(|home| (by, (*home).clone())));
        Ok(())
    }
}

/// Key service for relays that get no requests about accounts.
struct NoKeys;

#[async_trait]
impl KeysService for NoKeys {
    async fn keys(&self, _: &Domain, _: KeysRequest) -> KeysResponse {
        KeysResponse::Chain(List::default())
    }
}

pub(crate) struct TestRelay {
    pub(crate) domain: Domain,
    pub(crate) store: Store,
    pub(crate) rooms: RoomService,
    pub(crate) host: RelayHost,
    pub(crate) sessions: Sessions,
    /// Closes every socket.
    pub(crate) stop: CancellationToken,
    pub(crate) ordering: Arc<SigningKey>,
    root: SigningKey,
    node: SigningKey,
    folder: tempfile::TempDir,
    network: Arc<TestNetwork>,
}

impl TestRelay {
    pub(crate) async fn new(seed: u64, name: &str, network: &Arc<TestNetwork>) -> Self {
        let mut rng = StdRng::seed_from_u64(seed);
        let (root, node) = (SigningKey::generate(&mut rng), SigningKey::generate(&mut rng));
        let ordering = Arc::new(SigningKey::generate(&mut rng));
        let manifest = Manifest {
            domain: domain(name),
            seq: ManifestSeq(1),
            previous: None,
            root: root.public(),
            next_root: key_hash(&node.public()),
            ordering: ordering.public(),
            nodes: List::default(),
            addresses: List::default(),
            client_url: Text::default(),
            created: NOW,
            lineage: None,
            mailbags: None,
            circuits: None,
            after: None,
            turn: None,
        };
        let manifest = verify(&root.sign(&manifest), &root.public()).expect("just signed");
        network.manifests.lock().insert(domain(name), vec![manifest]);
        let folder = posthouse_tests::temporary_folder("posthouse-").expect("a folder");
        let parts = parts(folder.path(), &domain(name), &ordering, network).await;
        let Parts { store, rooms, host, sessions, stop } = parts;
        let (domain, network) = (domain(name), network.clone());
        Self { domain, store, rooms, host, sessions, stop, ordering, root, node, folder, network }
    }

    /// Replaces the ordering key: publishes a manifest with the new key, and restarts the relay
    /// with it.
    pub(crate) async fn replace_ordering_key(&mut self, seed: u64) {
        let last = self.network.manifest(&self.domain).await.expect("every relay has one");
        self.ordering = Arc::new(SigningKey::generate(&mut StdRng::seed_from_u64(seed)));
        let next = Manifest {
            seq: last.seq.next(),
            previous: Some(manifest_hash(last.signed())),
            lineage: Some(lineage(&last)),
            ordering: self.ordering.public(),
            ..last.into_inner()
        };
        let next = verify(&self.root.sign(&next), &self.root.public()).expect("just signed");
        {
            let mut all = self.network.manifests.lock();
            all.entry(self.domain.clone()).or_default().push(next);
        }
        self.restart().await;
    }

    /// Stops the relay, and starts it again from its files.
    pub(crate) async fn restart(&mut self) {
        self.store.close().await;
        let parts = parts(self.folder.path(), &self.domain, &self.ordering, &self.network).await;
        (self.store, self.rooms, self.host) = (parts.store, parts.rooms, parts.host);
        (self.sessions, self.stop) = (parts.sessions, parts.stop);
    }

    /// Returns the path of the database.
    pub(crate) fn database(&self) -> std::path::PathBuf {
        self.folder.path().join("relay.db")
    }

    pub(crate) async fn relay_ref(&self) -> RelayRef {
        let manifest = self.network.manifest(&self.domain).await.expect("every relay has one");
        RelayRef { domain: self.domain.clone(), lineage: lineage(&manifest) }
    }

    /// Returns the waiting items of a lane as an envelope, as the federation would send them.
    pub(crate) async fn envelope(&self, to: &Self, class: LaneClass) -> Verified<Envelope> {
        let lane = LaneId { peer: to.domain.clone(), class };
        let state = self.host.lane(&lane).await.expect("the store answers");
        let items = self
            .host
            .items(&lane, state.incarnation, state.oldest, 100, usize::MAX)
            .await
            .expect("the store answers");
        let items = items.into_iter().map(|item| Octets::new(item.bytes).expect("it fits")).collect();
        let envelope = Envelope {
            version: ENVELOPE_VERSION,
            origin: self.domain.clone(),
            destination: to.domain.clone(),
            class,
            incarnation: state.incarnation,
            first: state.oldest,
            created: NOW,
            items: List::new(items).expect("it fits"),
        };
        verify(&self.node.sign(&envelope), &self.node.public()).expect("just signed")
    }

    /// Transfers the waiting items of a lane to another relay, and processes its acknowledgement.
    pub(crate) async fn carry(&self, to: &Self, class: LaneClass) -> Received {
        self.try_to_carry(to, class).await.expect("the items are accepted")
    }

    /// Transfers like [`TestRelay::carry`], if the other relay may be unable to accept the items
    /// now.
    pub(crate) async fn try_to_carry(&self, to: &Self, class: LaneClass) -> Result<Received, ReceiveError> {
        let envelope = self.envelope(to, class).await;
        let incarnation = envelope.incarnation;
        let received = to.host.receive(&self.domain, envelope).await?;
        let lane = LaneId { peer: to.domain.clone(), class };
        let (next, refused) = (received.next, received.refused.clone());
        self.host.acknowledged(&lane, incarnation, next, refused).await.expect("the store answers");
        Ok(received)
    }

    /// Transfers the items of both lanes.
    pub(crate) async fn carry_all(&self, to: &Self) {
        for class in [LaneClass::Control, LaneClass::Messages] {
            let received = self.carry(to, class).await;
            assert!(received.refused.is_empty(), "{:?}", received.refused);
        }
    }
}

/// The components of a relay, apart from its keys.
struct Parts {
    store: Store,
    rooms: RoomService,
    host: RelayHost,
    sessions: Sessions,
    stop: CancellationToken,
}

async fn parts(
    folder: &std::path::Path,
    own: &Domain,
    ordering: &Arc<SigningKey>,
    network: &Arc<TestNetwork>,
) -> Parts {
    let stop = CancellationToken::new();
    let sessions = Sessions::new(64, stop.clone(), TaskTracker::new());
    let (woken, slots) = (sessions.clone(), sessions.clone());
    let store_callbacks = StoreCallbacks {
        mailbox: Arc::new(move |who| woken.wake(&who)),
        barred: Arc::new(|_| ()),
        slots: Arc::new(move |who, slot| slots.send_slot(&who, slot)),
        ..StoreCallbacks::none()
    };
    let store = Store::open(folder, own, "test", store_callbacks).await.expect("the store opens");
    let rooms = RoomService::new(store.clone(), own.clone(), ordering.clone(), network.clone());
    rooms.connect(Arc::new(HubConnection { from: own.clone(), network: network.clone() }));
    network.rooms.lock().insert(own.clone(), rooms.clone());
    network.stores.lock().insert(own.clone(), store.clone());
    let none = Config { domain: own.to_string(), ..Config::default() }.settings().expect("sound").mailbags;
    let holder = Arc::new(Holder::new(store.clone(), &none, Arc::new(|| NOW)));
    let host = RelayHost::new(store.clone(), rooms.clone(), Arc::new(NoKeys), holder, Arc::new(|| NOW));
    Parts { store, rooms, host, sessions, stop }
}
