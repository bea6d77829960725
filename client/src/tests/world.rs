//! Test environment without a network: people with real vaults and real MLS, and a hub that only
//! signs decisions.

use std::path::PathBuf;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use posthouse_crypto::identity::{add_device, revoke_device};
use posthouse_crypto::room::member::{CommitContents, key_package};
use posthouse_crypto::{
    Account, KnownAccount, RecoveryCode, SigningKey, Verified, follow, key_hash, lineage, manifest_hash,
};
use posthouse_spec::account::{AliasBinding, ClaimedKeyPackage, KeyClaim};
use posthouse_spec::cbor::{Cbor as _, List, Octets, Text};
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::{
    DecidedDelivery, EpochEndDelivery, Failure, MessageDelivery, NoticeDelivery, WelcomeDelivery,
};
use posthouse_spec::client::socket::Push;
use posthouse_spec::content::MimiContent;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::room::{CommitClaim, CommitUpload, Decided, Decision, Suite};
use posthouse_spec::{
    Alias, Ballot, Domain, Epoch, Incarnation, MailboxSeq, ManifestSeq, Millis, Number, RoomId, Signed,
    Ticket,
};
use tempfile::TempDir;
use tokio::sync::mpsc;

use crate::client::Client;
use crate::clock;
use crate::context::Context;
use crate::enrol::register;
use crate::model::event::Event;
use crate::model::message::{Conversation, Direction, Page};
use crate::profile::{Profile, Unlock};
use crate::rooms::commits::key_packages::{CheckedKeyPackage, leaf_identity};
use crate::rooms::commits::{direct_room, key_packages, own_commit};
use crate::sync::testing;
use crate::vault::Vault;
use crate::vault::account::enrolments::NewDeviceKeys;
use crate::vault::account::owner;
use crate::vault::account::owner::{OwnAccount, Owner};
use crate::vault::db::sql::Sql as _;
use crate::vault::delivery::outbox;
use crate::vault::delivery::outbox::Outgoing;
use crate::vault::messages::deferred;
use crate::vault::people::{contacts, relays, requests};
use crate::vault::rooms::own_commits::OwnCommit;
use crate::vault::rooms::{direct_rooms, own_commits, own_key_packages, room};

/// Number of events that a test may leave unread.
const EVENTS: usize = 4096;

/// A hub with its keys.
pub(crate) struct World {
    root: SigningKey,
    next_root: SigningKey,
    /// The earlier manifests, in order.
    pub(crate) links: Vec<Signed<Manifest>>,
    ordering: SigningKey,
    pub(crate) manifest: Verified<Manifest>,
}

/// A person with a vault.
pub(crate) struct Person {
    pub(crate) client: Client,
    pub(crate) profile: Profile,
    pub(crate) key_file: PathBuf,
    folder: TempDir,
    next: AtomicU64,
    sender: mpsc::Sender<Event>,
    events: Mutex<mpsc::Receiver<Event>>,
}

/// A folder with a vault that has no account yet.
struct Home {
    folder: TempDir,
    profile: Profile,
    key_file: PathBuf,
    vault: Vault,
}

impl Home {
    async fn new(name: &str) -> Self {
        let folder = cfg_select! {
            target_os = "linux" => posthouse_tests::temporary_folder("posthouse-"),
            _ => tempfile::tempdir(),
        };
        let folder = folder.expect("a folder");
        let profile = Profile::locate(Some(folder.path()), name).expect("a profile");
        let key_file = folder.path().join("key");
        let vault = Vault::create(&profile, &Unlock::KeyFile(key_file.clone())).await.expect("a vault");
        Self { folder, profile, key_file, vault }
    }
}

/// A new direct room, with the invitation for the second person.
pub(crate) struct Founded {
    pub(crate) room: RoomId,
    pub(crate) welcome: Delivery,
}

impl World {
    pub(crate) fn new() -> Self {
        Self::at("h.localhost")
    }

    pub(crate) fn at(domain: &str) -> Self {
        let rng = &mut rand::rng();
        let (root, next, ordering) =
            (SigningKey::generate(rng), SigningKey::generate(rng), SigningKey::generate(rng));
        let domain: Domain = domain.parse().expect("a domain");
        let manifest = root.sign(&Manifest {
            domain: domain.clone(),
            seq: ManifestSeq(1),
            previous: None,
            root: root.public(),
            next_root: key_hash(&next.public()),
            ordering: ordering.public(),
            nodes: List::default(),
            addresses: List::default(),
            client_url: Text::clipped("http://127.0.0.1:1"),
            created: Millis(1),
            lineage: None,
            mailbags: None,
            circuits: None,
            after: None,
            turn: None,
        });
        let manifest = follow(&domain, None, &manifest).expect("a first manifest");
        Self { root, next_root: next, ordering, manifest, links: Vec::new() }
    }

    /// Replaces the ordering key with a new manifest.
    pub(crate) fn replace_ordering(&mut self) {
        self.ordering = SigningKey::generate(&mut rand::rng());
        let next = self.root.sign(&Manifest {
            seq: self.manifest.seq.next(),
            previous: Some(manifest_hash(self.manifest.signed())),
            lineage: Some(lineage(&self.manifest)),
            root: self.root.public(),
            next_root: key_hash(&self.next_root.public()),
            ordering: self.ordering.public(),
            ..(*self.manifest).clone()
        });
        self.links.push(self.manifest.signed().clone());
        self.manifest = follow(&self.manifest.domain, Some(self.manifest.signed()), &next).expect("the next");
    }

    pub(crate) fn replace_all_keys(&mut self) {
        self.root = std::mem::replace(&mut self.next_root, SigningKey::generate(&mut rand::rng()));
        self.replace_ordering();
    }

    /// Returns a copy of the hub with all its keys, for an attacker.
    pub(crate) fn stolen(&self) -> Self {
        let copy = |key: &SigningKey| SigningKey::from_seed(&key.seed());
        Self {
            root: copy(&self.root),
            next_root: copy(&self.next_root),
            links: self.links.clone(),
            ordering: copy(&self.ordering),
            manifest: self.manifest.clone(),
        }
    }

    /// Creates a person whose registration this relay confirmed.
    pub(crate) async fn person(&self, name: &str) -> Person {
        self.person_at(name, "http://127.0.0.1:1").await
    }

    /// Creates a person whose relay has this URL.
    pub(crate) async fn person_at(&self, name: &str, url: &str) -> Person {
        let home = Home::new(name).await;
        let alias: Alias = format!("{name}@h.localhost").parse().expect("an alias");
        let owner = register::begin(&home.vault, &alias, Some(url)).await.expect("an owner");
        self.moves_in(home, &owner).await
    }

    /// Creates a further device of a person's account, added with the recovery code. It has no
    /// history.
    pub(crate) async fn next_device(&self, of: &Person, revokes: bool) -> Person {
        let home = Home::new("next").await;
        let old = &of.context().owner;
        let words = old.recovery.as_ref().expect("never shown");
        let signer = RecoveryCode::parse(words).expect("the words").signing_key();
        let keys = NewDeviceKeys::generate();
        let mut chain = old.account.now().chain().to_vec();
        chain.push(add_device(&old.account.now(), &signer, keys.public(), clock::now()));
        let mut account = Account::validate(&chain).expect("a chain");
        if revokes {
            chain.push(revoke_device(&account, &signer, old.device.device_id(), None, clock::now()));
            account = Account::validate(&chain).expect("a chain");
        }
        let owner = Owner {
            alias: old.alias.clone(),
            relay_url: old.relay_url.clone(),
            device: keys.device,
            seal: keys.seal,
            recovery: None,
            account: OwnAccount::new(account),
            claim: old.claim.clone(),
            incarnation: Incarnation::new(rand::random()),
            registered: None,
            restored: None,
            revoked: None,
            rolled_back: None,
            deleted: None,
        };
        let mut tx = home.vault.begin().await.expect("a transaction");
        owner::insert(tx.db().expect("a database"), &owner, Millis(1)).expect("stored");
        tx.commit().await.expect("durable");
        self.moves_in(home, &owner).await
    }

    /// Confirms the owner of a vault, and opens the client.
    async fn moves_in(&self, home: Home, owner: &Owner) -> Person {
        let Home { folder, profile, key_file, vault } = home;
        let unlock = Unlock::KeyFile(key_file.clone());
        let binding = self.bind(owner);
        let mut tx = vault.begin().await.expect("a transaction");
        let db = tx.db().expect("a database");
        owner::confirm(db, &binding, Millis(1)).expect("confirmed");
        relays::pin(db, &owner.alias.domain, self.manifest.signed(), Millis(1)).expect("pinned");
        tx.commit().await.expect("durable");
        vault.close().await.expect("closed");
        drop(vault);
        let client = Client::open(&profile, unlock).await.expect("the client");
        let (sender, events) = mpsc::channel(EVENTS);
        Person {
            client,
            profile,
            key_file,
            folder,
            next: AtomicU64::new(1),
            sender,
            events: Mutex::new(events),
        }
    }

    /// Returns the relay's binding of an alias.
    pub(crate) fn bind(&self, owner: &Owner) -> Signed<AliasBinding> {
        self.ordering.sign(&AliasBinding { claim: owner.claim.clone(), bound: Millis(1) })
    }

    /// Signs a decision as the hub.
    pub(crate) fn sign(&self, decision: &Decision) -> Signed<Decision> {
        self.ordering.sign(decision)
    }

    /// Creates a direct room as `by`, who writes to `with`.
    pub(crate) async fn found(&self, by: &Person, with: &Person) -> Founded {
        by.knows(with).await;
        let context = by.context();
        let peer = with.context().owner.account.id();
        let mut tx = context.vault.begin().await.expect("a transaction");
        contacts::consent(tx.db().expect("db"), &peer).expect("consent");
        direct_rooms::begin(tx.db().expect("db"), &peer).expect("begun");
        tx.commit().await.expect("durable");
        let room = direct_room::found(context, &peer, &self.manifest, key_packages::DEFAULT_SUITE)
            .await
            .expect("a room");
        let package = with.claimed().await;
        let fit = key_packages::check_key_packages(
            &[package],
            &with.context().owner.account.now(),
            key_packages::DEFAULT_SUITE,
        );
        let commit = direct_room::invite(context, &room, &fit).await.expect("a commit");
        let decided = self.decide(&commit);
        own_commit::finish(context, &room, &decided).await.expect("merged");
        Founded { room, welcome: self.welcome(by, with, commit, decided) }
    }

    /// Moves a room to its next epoch as `by`. Returns the delivery for the others.
    pub(crate) async fn move_on(&self, by: &Person, room: &RoomId) -> Delivery {
        let commit = by.renews(room).await;
        let delivery = self.decided(*room, self.decide(&commit));
        by.gets(std::slice::from_ref(&delivery)).await;
        delivery
    }

    /// Decides a commit.
    pub(crate) fn decide(&self, commit: &OwnCommit) -> Decided {
        let decision = Decision {
            room: commit.room,
            epoch: commit.epoch,
            ballot: Ballot(0),
            commit: commit.hash,
            manifest: self.manifest.seq,
            time: None,
        };
        Decided {
            decision: self.ordering.sign(&decision),
            commit: commit.upload.commit.clone(),
            proofs: commit.upload.proofs.clone(),
        }
    }

    /// Returns the delivery of a decision.
    pub(crate) fn decided(&self, room: RoomId, decided: Decided) -> Delivery {
        let relays = List::new(vec![self.manifest.domain.clone()]).expect("one");
        Delivery::Decided(DecidedDelivery { room, decided, relays })
    }

    /// Returns the delivery of an invitation.
    pub(crate) fn welcome(
        &self,
        by: &Person,
        with: &Person,
        commit: OwnCommit,
        decided: Decided,
    ) -> Delivery {
        let (inviter, invited) = (&by.context().owner, &with.context().owner);
        let claim: Signed<KeyClaim> = inviter.device.sign(&KeyClaim {
            claimant: inviter.account.id(),
            device: inviter.device.device_id(),
            alias: inviter.alias.clone(),
            target: invited.account.id(),
            domain: invited.alias.domain.clone(),
            suite: 0x004E,
            created: Millis(1),
            nonce: Incarnation::new([7; 16]),
            only: None,
            continues: None,
        });
        let bundle = commit.upload.welcome.expect("an invitation");
        Delivery::Welcome(WelcomeDelivery {
            room: commit.room,
            claim,
            decided,
            welcome: bundle.welcome,
            group_info: bundle.group_info,
            invited: List::default(),
            received: Millis(5),
        })
    }

    /// Adds devices to a room as `by`. Returns the deliveries for the first of them and for the
    /// other members.
    pub(crate) async fn lets_in(
        &self,
        by: &Person,
        room: &RoomId,
        with: &Person,
        fit: &[CheckedKeyPackage],
    ) -> (Delivery, Delivery) {
        let commit = direct_room::invite(by.context(), room, fit).await.expect("a commit");
        let decided = self.decide(&commit);
        own_commit::finish(by.context(), room, &decided).await.expect("merged");
        (self.welcome(by, with, commit, decided.clone()), self.decided(*room, decided))
    }

    /// Returns the delivery of an encrypted message.
    pub(crate) fn message(&self, item: &Outgoing) -> Delivery {
        self.message_at(item, clock::now())
    }

    /// As [`World::message`], with another time of the relay.
    pub(crate) fn message_at(&self, item: &Outgoing, received: Millis) -> Delivery {
        Delivery::Message(MessageDelivery {
            room: item.room,
            origin: self.manifest.domain.clone(),
            epoch: item.epoch,
            body: Octets::new(item.body.clone()).expect("within the limit"),
            received,
        })
    }

    /// Returns the delivery of an epoch's end.
    pub(crate) fn epoch_end(&self, room: RoomId, epoch: Epoch) -> Delivery {
        Delivery::EpochEnd(EpochEndDelivery { room, origin: self.manifest.domain.clone(), epoch })
    }
}

impl Person {
    pub(crate) fn context(&self) -> &Context {
        self.client.context()
    }

    pub(crate) fn alias(&self) -> &Alias {
        &self.context().owner.alias
    }

    /// Stores another person's account, as after a look-up.
    pub(crate) async fn knows(&self, other: &Self) {
        let known = other.as_known();
        let mut tx = self.context().vault.begin().await.expect("a transaction");
        crate::identity::verification::update_contact(tx.db().expect("db"), &known).expect("learnt");
        tx.commit().await.expect("durable");
    }

    /// Returns what a look-up of this person finds.
    pub(crate) fn as_known(&self) -> KnownAccount {
        let owner = &self.context().owner;
        KnownAccount { alias: owner.alias.clone(), account: (*owner.account.now()).clone(), bound: Millis(1) }
    }

    /// Simulates a restart of the program.
    pub(crate) async fn starts_again(self) -> Self {
        self.client.clone().close().await.expect("closed");
        let Self { client, profile, key_file, folder, next, sender, events } = self;
        drop(client);
        let client = Client::open(&profile, Unlock::KeyFile(key_file.clone())).await.expect("opens again");
        Self { client, profile, key_file, folder, next, sender, events }
    }

    /// Creates a key package of this device, as a relay returns it.
    pub(crate) async fn claimed(&self) -> ClaimedKeyPackage {
        self.offers(false).await
    }

    /// Creates a key package of this device. A `last_resort` one may be used more than once.
    pub(crate) async fn offers(&self, last_resort: bool) -> ClaimedKeyPackage {
        let context = self.context();
        let mut tx = context.vault.begin().await.expect("a transaction");
        let identity = leaf_identity(&context.owner);
        let suite = Suite::PostQuantum;
        let package = key_package(tx.keys(), &identity, suite, last_resort, &mut rand::rng(), clock::now())
            .expect("a key package");
        own_key_packages::insert(tx.db().expect("db"), suite, last_resort, &package, Millis(1))
            .expect("kept");
        tx.commit().await.expect("durable");
        ClaimedKeyPackage {
            device: context.owner.device.device_id(),
            key_package: Octets::new(package.bytes).expect("within the limit"),
            ticket: Ticket::new([3; 32]),
            last_resort,
        }
    }

    /// Stores the manifest of a hub.
    pub(crate) async fn has_met(&self, world: &World) {
        let mut tx = self.context().vault.begin().await.expect("a transaction");
        let db = tx.db().expect("db");
        relays::pin(db, &world.manifest.domain, world.manifest.signed(), Millis(2)).expect("pinned");
        tx.commit().await.expect("durable");
    }

    /// Returns the epoch of a room, and the number of items that wait for it.
    pub(crate) async fn stands(&self, room: &RoomId) -> (Epoch, u64) {
        let mut reader = self.context().vault.read().await.expect("a turn");
        let row = room::by_id(reader.db().expect("db"), room).expect("read").expect("the room");
        let waiting = deferred::load(reader.db().expect("db"), room).expect("read");
        (row.epoch, waiting.items)
    }

    /// Receives items as new ones of the mailbox.
    pub(crate) async fn gets(&self, items: &[Delivery]) {
        self.tries_to_get(items).await.expect("taken in");
    }

    pub(crate) async fn tries_to_get(&self, items: &[Delivery]) -> Result<(), crate::ClientError> {
        let push = |item: &Delivery| Push {
            seq: MailboxSeq(self.next.fetch_add(1, Ordering::Relaxed)),
            item: Octets::new(item.to_cbor()).expect("within the limit"),
        };
        let pushes: Vec<Push> = items.iter().map(push).collect();
        testing::take_in(self.context(), self.sender.clone(), &pushes).await
    }

    /// Receives an item again, at the last position of the mailbox.
    pub(crate) async fn gets_again(&self, item: &Delivery) {
        self.next.fetch_sub(1, Ordering::Relaxed);
        self.gets(std::slice::from_ref(item)).await;
    }

    /// Marks the sender of a request as verified, as after a look-up.
    pub(crate) async fn finds_out(&self, room: &RoomId) {
        let mut tx = self.context().vault.begin().await.expect("a transaction");
        requests::set_verified(tx.db().expect("db"), room).expect("noted");
        tx.commit().await.expect("durable");
    }

    /// Encrypts queued messages, for a relay that accepts `window` of them.
    pub(crate) async fn seals(&self, window: u32) -> Vec<Outgoing> {
        testing::seal(self.context(), self.sender.clone(), window).await.expect("sealed")
    }

    /// Returns the received texts. `None` stands for a message that could not be decrypted.
    pub(crate) async fn texts_from(&self, other: &Self) -> Vec<Option<String>> {
        let of = Conversation::With(other.alias().clone());
        let history = self.client.history(&of, Page::default()).await.expect("a history");
        history
            .into_iter()
            .filter(|message| message.direction == Direction::In)
            .map(|message| message.text)
            .collect()
    }

    /// Returns all events since the last call.
    pub(crate) fn events(&self) -> Vec<Event> {
        let mut events = self.events.lock().expect("one thread");
        std::iter::from_fn(|| events.try_recv().ok()).collect()
    }

    /// Returns the sender of this person's events.
    pub(crate) fn listener(&self) -> mpsc::Sender<Event> {
        self.sender.clone()
    }

    /// Drops the client. The folder stays until the result is dropped.
    pub(crate) fn abandon(self) -> TempDir {
        self.folder
    }

    /// Creates a commit that only renews this device's keys.
    pub(crate) async fn renews(&self, id: &RoomId) -> OwnCommit {
        self.commits(id, &CommitContents { renew: true, ..CommitContents::default() }).await
    }

    /// Creates a commit that adds nobody.
    pub(crate) async fn commits(&self, id: &RoomId, contents: &CommitContents) -> OwnCommit {
        let context = self.context();
        let mut tx = context.vault.begin().await.expect("a transaction");
        let (room, keys) = tx.room(id).expect("the room");
        let proposed = room.propose(keys, contents).expect("a commit");
        let claim = CommitClaim { room: *id, epoch: proposed.epoch, commit: proposed.hash };
        let upload = CommitUpload {
            claim: context.owner.device.sign(&claim),
            commit: Octets::new(proposed.commit).expect("within the limit"),
            welcome: None,
            group_info: Some(Octets::new(proposed.entrance).expect("within the limit")),
            proofs: None,
        };
        let again = Millis::default();
        let commit = OwnCommit { room: *id, epoch: proposed.epoch, hash: proposed.hash, upload, again };
        own_commits::put(tx.db().expect("db"), &commit).expect("kept");
        tx.commit().await.expect("durable");
        commit
    }

    /// Stores another person's account and accepts them as a contact.
    pub(crate) async fn trusts(&self, other: &Self) {
        if self.alias() == other.alias() {
            return;
        }
        self.knows(other).await;
        let mut tx = self.context().vault.begin().await.expect("a transaction");
        let account = other.context().owner.account.id();
        contacts::consent(tx.db().expect("db"), &account).expect("consent");
        tx.commit().await.expect("durable");
    }

    /// Encrypts content for a room without checking the permissions.
    pub(crate) async fn seals_anyway(&self, id: &RoomId, content: &MimiContent) -> Outgoing {
        let content = content.to_cbor();
        let mut tx = self.context().vault.begin().await.expect("a transaction");
        let (room, keys) = tx.room(id).expect("the room");
        let body = room.seal(keys, &content).expect("sealed");
        let epoch = room.epoch();
        tx.commit().await.expect("durable");
        Outgoing { number: Number(1), room: *id, epoch, body, local: 0 }
    }

    /// Runs one pass of the work that needs HTTP requests.
    pub(crate) async fn works(&self) {
        testing::work(self.context(), self.listener()).await.expect("worked");
    }

    /// Makes all later attempts due now. Returns false if there were none.
    pub(crate) async fn lets_time_pass(&self) -> bool {
        let mut tx = self.context().vault.begin().await.expect("a transaction");
        let mut passed = 0;
        for sql in [
            "UPDATE changes SET due = 1 WHERE due > 1",
            "UPDATE leavings SET due = 1 WHERE due > 1",
            // A new attempt also waits.
            "UPDATE healing SET due = 1 WHERE due <> 1",
        ] {
            let done = tx.db().expect("db").run(sql, &[]).expect("written");
            passed += done;
        }
        tx.commit().await.expect("durable");
        passed > 0
    }

    /// Deletes the state of a room. With `all`, also deletes the key of the own leaf.
    pub(crate) async fn loses(&self, id: &RoomId, all: bool) {
        let mut tx = self.context().vault.begin().await.expect("a transaction");
        tx.delete_room(id).expect("deleted");
        tx.commit().await.expect("durable");
        if all {
            let mut tx = self.context().vault.begin().await.expect("a transaction");
            tx.db().expect("db").run("DELETE FROM mls", &[]).expect("deleted");
            // A dropped transaction reloads the keys from the database. So the deletion is
            // committed first.
            tx.db().expect("db").run("COMMIT", &[]).expect("durable");
        }
    }

    /// Puts an encrypted message back into the queue, as if the relay had refused its epoch.
    pub(crate) async fn takes_back(&self, item: &Outgoing) {
        let mut tx = self.context().vault.begin().await.expect("a transaction");
        let db = tx.db().expect("db");
        outbox::requeue_for_encryption(db, item).expect("taken back");
        room::set_stale(db, &item.room, item.epoch).expect("noted");
        tx.commit().await.expect("durable");
    }
}

/// Returns the delivery of a failure notice.
pub(crate) fn notice(item: &Outgoing) -> Delivery {
    Delivery::Notice(NoticeDelivery {
        room: item.room,
        number: item.number,
        relay: "h.localhost".parse().expect("a domain"),
        failure: Failure::Expired,
        detail: Text::clipped("it waited for 30 days"),
    })
}
