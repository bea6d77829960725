//! A store in a temporary folder, with accounts, a room and helpers for the tests.

use std::path::Path;

use posthouse_crypto::{Account, SealSecret, SigningKey, commit_hash, identity};
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::quota::{Quota, Quotas};
use posthouse_relay_rules::room::{Roster, RosterEntry};
use posthouse_spec::account::{AliasBinding, AliasClaim, DeviceKeys};
use posthouse_spec::cbor::{List, Octets};
use posthouse_spec::client::Delivery;
use posthouse_spec::client::socket::Submit;
use posthouse_spec::envelope::{Item, LaneClass};
use posthouse_spec::room::{Decided, Decision, RelayRef, RoomContext, RoomKind, Suite};
use posthouse_spec::{
    Alias, AliasName, Ballot, Cbor, DeviceId, Domain, Epoch, Incarnation, LaneSeq, Lineage, MailboxSeq,
    ManifestSeq, Millis, Number, RoomId, Signed,
};
use posthouse_tests::postgres;
use rand::SeedableRng as _;
use rand::rngs::StdRng;

use crate::engine::query::Query;
use crate::rooms::room::{Advance, CreateRoomOutcome, RoomState, StepOutcome};
use crate::types::{IncomingLaneId, LaneId, StoreCallbacks, SubmitOutcome};
use crate::{Candidate, Entry, Layout, Lease, Postgres, RegisterOutcome, Store};

pub(super) const NOW: Millis = Millis(1_790_000_000_000);
/// The room of most tests.
pub(super) const ROOM: RoomId = RoomId::new([7; 32]);

pub(super) fn domain(name: &str) -> Domain {
    name.parse().unwrap()
}

pub(super) fn own() -> Domain {
    domain("a.example")
}

/// An account with one device.
pub(super) struct Person {
    pub(super) recovery: SigningKey,
    pub(super) device: SigningKey,
    pub(super) account: Account,
    pub(super) who: MailboxKey,
}

impl Person {
    pub(super) fn new(seed: u64, home: &str) -> Self {
        let mut rng = StdRng::seed_from_u64(seed);
        let recovery = SigningKey::generate(&mut rng);
        let device = SigningKey::generate(&mut rng);
        let keys = DeviceKeys { device: device.device_id(), seal: SealSecret::generate(&mut rng).public() };
        let genesis = identity::genesis(&recovery, keys, domain(home), &mut rng, NOW);
        let account = Account::validate(&[genesis]).unwrap();
        let who = MailboxKey { account: account.id(), device: device.device_id() };
        Self { recovery, device, account, who }
    }

    pub(super) fn entry(&self) -> RosterEntry {
        RosterEntry { account: self.who.account, device: self.who.device, home: self.account.home().clone() }
    }

    pub(super) fn binding(&self, name: &str) -> Signed<AliasBinding> {
        let alias = Alias { name: name.parse().unwrap(), domain: own() };
        let claim = AliasClaim { alias, account: self.account.id(), created: NOW };
        self.device.sign(&AliasBinding { claim: self.device.sign(&claim), bound: NOW })
    }

    pub(super) async fn register(&self, store: &Store, name: &str) -> RegisterOutcome {
        let alias: AliasName = name.parse().unwrap();
        store.register(NOW, &self.account, &alias, &self.binding(name), Entry::default()).await.unwrap()
    }
}

/// All files of a store.
pub(super) const FILES: [&str; 4] = ["relay.db", "relay.db-wal", "relay.db-shm", "relay.journal"];
/// Contents of [`FILES`], as far as they exist.
pub(super) type Copy = [Option<Vec<u8>>; 4];
/// Index of the journal in [`FILES`].
pub(super) const JOURNAL: usize = 3;

/// The store of a.example with two local accounts, and an account at b.example.
pub(super) struct World {
    pub(super) folder: tempfile::TempDir,
    pub(super) store: Store,
    pub(super) alice: Person,
    pub(super) anna: Person,
    quotas: Quotas,
    pub(super) bob: Person,
}

pub(super) async fn open(folder: &Path) -> Store {
    open_with(folder, StoreCallbacks::none(), Quotas::default()).await
}

/// Returns the database for a folder, if the tests run on PostgreSQL.
pub(super) fn database(folder: &Path) -> Option<Postgres> {
    postgres::url_for(folder).map(|url| Postgres::new(&url, None, postgres::SECRET).unwrap())
}

pub(super) async fn open_with(folder: &Path, callbacks: StoreCallbacks, quotas: Quotas) -> Store {
    match database(folder) {
        Some(database) => {
            Store::take_over(lease(&database).await, folder, &own(), callbacks, quotas).await.unwrap()
        }
        None => Store::open_with(folder, &own(), "test", callbacks, quotas).await.unwrap(),
    }
}

pub(super) async fn lease(database: &Postgres) -> Lease {
    Candidate::connect(database, &own(), "test").await.unwrap().acquire().await.unwrap().unwrap()
}

impl World {
    pub(super) async fn new() -> Self {
        Self::with(Quota::default()).await
    }

    pub(super) async fn with(quota: Quota) -> Self {
        Self::within(Quotas { mailbox: quota, ..Quotas::default() }).await
    }

    /// Creates a store with quotas, and a room of all three accounts.
    pub(super) async fn with_quotas(quotas: Quotas) -> Self {
        let world = Self::within(quotas).await;
        world.found(&[&world.alice, &world.anna, &world.bob]).await;
        world
    }

    async fn within(quotas: Quotas) -> Self {
        let folder = posthouse_tests::temporary_folder("posthouse-").unwrap();
        let store = open_with(folder.path(), StoreCallbacks::none(), quotas).await;
        Self::on(folder, store, quotas).await
    }

    pub(super) async fn on(folder: tempfile::TempDir, store: Store, quotas: Quotas) -> Self {
        let (alice, anna, bob) =
            (Person::new(1, "a.example"), Person::new(2, "a.example"), Person::new(3, "b.example"));
        assert_eq!(alice.register(&store, "alice").await, RegisterOutcome::Registered);
        assert_eq!(anna.register(&store, "anna").await, RegisterOutcome::Registered);
        Self { folder, store, quotas, alice, anna, bob }
    }

    /// Creates an empty part of a store that has shards.
    pub(super) async fn part(Layout { part, shards }: Layout, quotas: Quotas) -> Self {
        let folder = posthouse_tests::temporary_folder("posthouse-").unwrap();
        let store = open_with(folder.path(), StoreCallbacks::none(), quotas).await;
        let split = Query::new("UPDATE owner SET part = ?, shards = ?")
            .bind(i64::from(part.0))
            .bind(i64::from(shards));
        store.change("split a store", split).await.unwrap();
        let (alice, anna, bob) =
            (Person::new(1, "a.example"), Person::new(2, "a.example"), Person::new(3, "b.example"));
        let mut world = Self { folder, store, quotas, alice, anna, bob };
        world.restart().await;
        world
    }

    /// Creates a store, and a room of all three accounts.
    pub(super) async fn with_room() -> Self {
        let world = Self::new().await;
        world.found(&[&world.alice, &world.anna, &world.bob]).await;
        world
    }

    pub(super) async fn found(&self, people: &[&Person]) {
        let state = state(Epoch(0), people);
        let found = self.store.create_room(state, [1; 32], vec![1]).await.unwrap();
        assert_eq!(found, CreateRoomOutcome::Founded);
    }

    /// Closes the store and opens it again.
    pub(super) async fn restart(&mut self) {
        self.store.close().await;
        let folder = self.folder.path();
        self.store = open_with(folder, StoreCallbacks::none(), self.quotas).await;
    }

    /// Simulates a crash: continues with the files as they are now, without closing the store
    /// first.
    pub(super) async fn die(&mut self) {
        let copy = self.copy().await;
        self.put_back(&copy).await;
    }

    /// Returns the current contents of the files.
    pub(super) async fn copy(&self) -> Copy {
        let exported = tempfile::tempdir().unwrap();
        let folder = match self.store.postgres() {
            Some(database) => database.export(&own(), exported.path(), NOW).await.map(|_| &exported).unwrap(),
            None => &self.folder,
        };
        FILES.map(|file| std::fs::read(folder.path().join(file)).ok())
    }

    /// Closes the store, copies its files, and opens it again.
    pub(super) async fn back_up(&mut self) -> Copy {
        self.store.close().await;
        let copy = self.copy().await;
        self.restart().await;
        copy
    }

    /// Replaces the files by a copy, and opens the store.
    pub(super) async fn put_back(&mut self, copy: &Copy) {
        self.store.close().await;
        for (file, bytes) in FILES.iter().zip(copy) {
            let path = self.folder.path().join(file);
            match bytes {
                Some(bytes) => std::fs::write(path, bytes).unwrap(),
                None if path.exists() => std::fs::remove_file(path).unwrap(),
                None => {}
            }
        }
        if let Some(database) = self.store.postgres() {
            database.retire(&own(), "test", |_| Ok(())).await.unwrap();
            database.import(&own(), self.folder.path(), &Default::default()).await.unwrap();
            database.activate(&own()).await.unwrap();
        }
        self.restart().await;
    }

    pub(super) async fn submit(&self, from: &Person, number: u64, body: &[u8]) -> SubmitOutcome {
        self.store.submit(NOW, from.who, submit(Epoch(0), number, body)).await.unwrap()
    }

    /// Moves the room to the epoch after `ends`.
    pub(super) async fn advance(&self, ends: Epoch, people: &[&Person]) -> StepOutcome {
        self.store.advance_room(NOW, advance(ends, people)).await.unwrap()
    }

    pub(super) async fn mailbox(&self, of: &Person) -> Vec<(u64, Delivery)> {
        let waiting = self.store.pending(of.who, MailboxSeq(0), 10_000, usize::MAX).await.unwrap();
        waiting.iter().map(|item| (item.seq.0, Delivery::from_cbor(&item.delivery).unwrap())).collect()
    }

    pub(super) async fn lane(&self, class: LaneClass) -> Vec<(u64, Item)> {
        let incarnation = self.store.lane(&to_b(class)).await.unwrap().incarnation;
        self.lane_in(class, incarnation).await
    }

    /// Returns the items of a lane in one of its incarnations.
    pub(super) async fn lane_in(&self, class: LaneClass, incarnation: Incarnation) -> Vec<(u64, Item)> {
        let items =
            self.store.lane_items(&to_b(class), incarnation, LaneSeq(1), 10_000, usize::MAX).await.unwrap();
        items.iter().map(|item| (item.seq.0, Item::from_cbor(&item.bytes).unwrap())).collect()
    }

    /// Chooses the SQL for the engine of this store.
    pub(super) fn dialect<T>(&self, sqlite: T, postgres: T) -> T {
        if self.store.postgres().is_some() { postgres } else { sqlite }
    }

    /// Returns the number of rows of a table.
    pub(super) async fn count(&self, table: &'static str) -> i64 {
        let text = sqlx::AssertSqlSafe(format!("SELECT count(*) FROM {table}"));
        Query::new(text).fetch_one(self.store.settled().await.unwrap()).await.unwrap().row_id(0).unwrap()
    }
}

pub(super) fn to_b(class: LaneClass) -> LaneId {
    LaneId { peer: domain("b.example"), class }
}

pub(super) fn from_b() -> IncomingLaneId {
    IncomingLaneId {
        origin: domain("b.example"),
        class: LaneClass::Messages,
        incarnation: Incarnation::new([5; 16]),
    }
}

pub(super) fn submit(epoch: Epoch, number: u64, body: &[u8]) -> Submit {
    Submit { room: ROOM, epoch, number: Number(number), body: Octets::new(body.to_vec()).unwrap() }
}

pub(super) fn state(epoch: Epoch, people: &[&Person]) -> RoomState {
    let hub = RelayRef { domain: own(), lineage: Lineage::new([1; 32]) };
    let kind = if people.len() > 2 { RoomKind::Group } else { RoomKind::Direct };
    let owners = List::new(people.iter().take(1).map(|person| person.who.account).collect()).unwrap();
    let roster: Roster = people.iter().map(|person| person.entry()).collect();
    let context = RoomContext { kind, owners, ..RoomContext::direct(hub) };
    RoomState {
        room: ROOM,
        epoch,
        suite: Suite::Classic,
        context,
        members_add_teams: false,
        roster,
        snapshot: Some(vec![1]),
    }
}

pub(super) fn decided(ends: Epoch) -> Decided {
    let commit = vec![ends.0 as u8; 8];
    let decision = Decision {
        room: ROOM,
        epoch: ends,
        ballot: Ballot(0),
        commit: commit_hash(&commit),
        manifest: ManifestSeq(1),
        time: None,
    };
    let key = SigningKey::from_seed(&[4; 32]);
    Decided { decision: key.sign(&decision), commit: Octets::new(commit).unwrap(), proofs: None }
}

pub(super) fn advance(ends: Epoch, people: &[&Person]) -> Advance {
    let decided = decided(ends);
    Advance {
        state: state(ends.next(), people),
        commit: commit_hash(&decided.commit),
        decided,
        invitation: None,
        entrance: None,
        decided_to: vec![domain("b.example")],
        welcome_to: Vec::new(),
        exclusions: crate::Exclusions::default(),
        strict: true,
        place: None,
    }
}

/// Describes the items of a mailbox in short texts.
pub(super) fn shorts(mailbox: &[(u64, Delivery)]) -> Vec<String> {
    mailbox
        .iter()
        .map(|(_, delivery)| match delivery {
            Delivery::Message(m) => format!("{} e{} {}", m.origin, m.epoch, String::from_utf8_lossy(&m.body)),
            Delivery::Decided(d) => format!("decided {}", d.decided.decision.peek().unwrap().epoch),
            Delivery::Welcome(w) => format!("welcome of {}", w.invited.len()),
            Delivery::EpochEnd(e) => format!("{} ends {}", e.origin, e.epoch),
            Delivery::Restored(r) => format!("{} was restored", r.relay),
            Delivery::Card(c) => format!("card of {}", c.origin),
            Delivery::Notice(n) => format!("{} at {}: {}", n.number, n.relay, n.failure),
            Delivery::Account(a) => format!("an account at {} stands at {}", a.home, a.seq),
            Delivery::Contradiction(told) => format!("two decisions in {}", told.room),
        })
        .collect()
}

pub(super) fn device(n: u8) -> DeviceId {
    DeviceId::new([n; 32])
}
