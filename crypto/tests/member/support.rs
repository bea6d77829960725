//! People with devices, and rooms, for these tests.

use std::collections::BTreeMap;

use posthouse_crypto::room::Observer;
use posthouse_crypto::room::member::{Keys, LeafIdentity, NewKeyPackage, PendingCommit, Room, key_package};
use posthouse_crypto::{Account, SealSecret, SigningKey, identity};
use posthouse_spec::account::DeviceKeys;
use posthouse_spec::cbor::List;
use posthouse_spec::room::{RelayRef, Role, RoomContext, RoomKind, Suite};
use posthouse_spec::{Lineage, Millis, RoomId};
use rand::SeedableRng as _;
use rand::rngs::StdRng;

/// Current time in all tests.
pub(crate) const NOW: Millis = Millis(1_790_000_000_000);

/// Both suites, for tests that run with each of them.
pub(crate) const SUITES: [Suite; 2] = [Suite::Classic, Suite::PostQuantum];

/// Returns a seeded generator, so that tests are reproducible.
pub(crate) fn rng(seed: u64) -> StdRng {
    StdRng::seed_from_u64(seed)
}

/// A person with one device.
pub(crate) struct Person {
    pub(crate) account: Account,
    recovery: SigningKey,
    pub(crate) device: SigningKey,
    pub(crate) keys: Keys,
    pub(crate) vault: BTreeMap<Vec<u8>, Vec<u8>>,
    pub(crate) rng: StdRng,
}

impl Person {
    /// Creates a person whose home relay is `domain`.
    pub(crate) fn new(seed: u64, domain: &str) -> Self {
        let mut rng = rng(seed);
        let recovery = SigningKey::generate(&mut rng);
        let device = SigningKey::generate(&mut rng);
        let seal = SealSecret::generate(&mut rng).public();
        let keys = DeviceKeys { device: device.device_id(), seal };
        let home = domain.parse().expect("a domain");
        let genesis = identity::genesis(&recovery, keys, home, &mut rng, NOW);
        let account = Account::validate(&[genesis]).expect("a chain of one event");
        Self { account, recovery, device, keys: Keys::load(std::iter::empty()), vault: BTreeMap::new(), rng }
    }

    /// Moves the account to another relay. The device keeps its key, and forgets its rooms.
    pub(crate) fn move_to(&mut self, domain: &str) {
        let event = identity::set_home(&self.account, &self.recovery, domain.parse().expect("a domain"), NOW);
        self.account.extend(event).expect("the recovery key may set the home");
        self.keys = Keys::load(std::iter::empty());
    }

    /// Creates a room.
    pub(crate) fn found(&mut self, room: RoomId, suite: Suite, context: &RoomContext) -> (Room, Vec<u8>) {
        let id = identity_of(&self.account, &self.device);
        Room::found(&mut self.keys, &id, room, suite, context, &mut self.rng, NOW).expect("founding holds")
    }

    /// Creates a key package.
    pub(crate) fn key_package(&mut self, suite: Suite) -> NewKeyPackage {
        let id = identity_of(&self.account, &self.device);
        key_package(&mut self.keys, &id, suite, false, &mut self.rng, NOW).expect("a key package")
    }

    /// Writes the keys to the person's vault. Returns the number of written bytes.
    pub(crate) fn flush(&mut self) -> usize {
        let mut written = 0;
        for write in self.keys.take_writes() {
            match write.value {
                Some(value) => {
                    written += value.len();
                    self.vault.insert(write.key, value);
                }
                None => {
                    self.vault.remove(&write.key);
                }
            }
        }
        written
    }

    /// Restarts the device with the content of the vault.
    pub(crate) fn restart(&mut self) {
        self.keys = Keys::load(self.vault.clone().into_iter());
    }
}

/// Returns the data for the leaf claims of an account's device.
pub(crate) fn identity_of<'a>(account: &Account, device: &'a SigningKey) -> LeafIdentity<'a> {
    LeafIdentity {
        account: account.id(),
        home: account.home().clone(),
        device,
        seq: account.seq(),
        head: account.head(),
    }
}

/// Returns the hub of a room.
pub(crate) fn hub(domain: &str) -> RelayRef {
    RelayRef { domain: domain.parse().expect("a domain"), lineage: Lineage::new([7; 32]) }
}

/// Returns the context of a group with one owner.
pub(crate) fn group(owner: &Person) -> RoomContext {
    RoomContext {
        kind: RoomKind::Group,
        owners: List::new(vec![owner.account.id()]).expect("one owner"),
        policy: posthouse_spec::room::RoomPolicy {
            write: Role::Member,
            add: Role::Admin,
            change: Role::Admin,
        },
        ..RoomContext::direct(hub("a.example"))
    }
}

/// A room with two members, and an observer that has followed it from the start.
pub(crate) struct Pair {
    pub(crate) alice: Person,
    pub(crate) bob: Person,
    pub(crate) alice_room: Room,
    pub(crate) bob_room: Room,
    pub(crate) observer: Observer,
    pub(crate) invitation: PendingCommit,
}

impl Pair {
    /// Alice creates a direct room and invites Bob.
    pub(crate) fn new(suite: Suite) -> Self {
        Self::with(suite, |_| RoomContext::direct(hub("a.example")))
    }

    /// Alice creates a room with this context and invites Bob.
    pub(crate) fn with(suite: Suite, context: impl Fn(&Person) -> RoomContext) -> Self {
        let (mut alice, mut bob) = (Person::new(1, "a.example"), Person::new(2, "b.example"));
        let context = context(&alice);
        let (mut alice_room, group_info) = alice.found(RoomId::new([9; 32]), suite, &context);
        let mut observer = Observer::from_group_info(&group_info).expect("the observer takes the founding");
        let package = bob.key_package(suite);
        let invitation = alice_room.invite(&mut alice.keys, &[package.bytes]).expect("Alice may invite");
        let judged = observer.judge(&invitation.commit).expect("the observer admits it");
        observer.apply(judged).expect("it is of this epoch");
        alice_room.merge_own(&mut alice.keys).expect("it waits");
        let welcome = invitation.welcome.as_ref().expect("somebody is added");
        let bob_room = Room::join(&mut bob.keys, welcome, &invitation.group_info).expect("Bob joins");
        Self { alice, bob, alice_room, bob_room, observer, invitation }
    }
}
