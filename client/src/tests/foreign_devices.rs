//! Devices that claim an account and are not in its chain.

use posthouse_crypto::identity::{add_device, revoke_device};
use posthouse_crypto::room::member::{Keys, LeafIdentity, Room, key_package};
use posthouse_crypto::{Account, KnownAccount, SigningKey, verify};
use posthouse_spec::account::{DeviceKeys, DeviceProof};
use posthouse_spec::cbor::{Cbor as _, List, Octets};
use posthouse_spec::client::Delivery;
use posthouse_spec::content::MimiContent;
use posthouse_spec::room::{CommitClaim, CommitUpload, Suite, WelcomeBundle};
use posthouse_spec::{AccountId, ManifestSeq, Millis, Number, RoomId};

use super::group_helpers::state;
use super::world::{Person, World};
use crate::clock;
use crate::model::event::Event;
use crate::model::message::{Conversation, Message, Page};
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::commits::direct_room;
use crate::rooms::commits::key_packages::leaf_identity;
use crate::rooms::inbound::decrypt;
use crate::rooms::members::device_checks;
use crate::vault::account::enrolments::NewDeviceKeys;
use crate::vault::delivery::outbox::Outgoing;
use crate::vault::rooms::own_commits::OwnCommit;
use crate::vault::rooms::{foreign_devices, room};

/// Creates a key package of an unknown device that claims an account.
fn forged(keys: &mut Keys, of: &Person) -> Vec<u8> {
    forged_as(keys, of, &SigningKey::generate(&mut rand::rng()))
}

fn forged_as(keys: &mut Keys, of: &Person, device: &SigningKey) -> Vec<u8> {
    let named = LeafIdentity { device, ..leaf_identity(&of.context().owner) };
    key_package(keys, &named, Suite::PostQuantum, false, &mut rand::rng(), clock::now())
        .expect("a key package")
        .bytes
}

/// A device in a room, added by `by`, that claims the account of `of`.
struct Ghost {
    keys: Keys,
    room: Room,
    commit: OwnCommit,
}

impl Ghost {
    async fn enters(id: &RoomId, by: &Person, of: &Person) -> Self {
        Self::enters_with(id, by, of, &SigningKey::generate(&mut rand::rng())).await
    }

    async fn enters_with(id: &RoomId, by: &Person, of: &Person, device: &SigningKey) -> Self {
        let mut keys = Keys::load(std::iter::empty());
        let package = forged_as(&mut keys, of, device);
        let mut tx = by.context().vault.begin().await.expect("a transaction");
        let (room, by_keys) = tx.room(id).expect("the room");
        let proposed = room.invite(by_keys, &[package]).expect("a commit");
        let claim = CommitClaim { room: *id, epoch: proposed.epoch, commit: proposed.hash };
        let upload = CommitUpload {
            claim: by.context().owner.device.sign(&claim),
            commit: Octets::new(proposed.commit).expect("within the limit"),
            welcome: None,
            group_info: None,
            proofs: None,
        };
        let welcome = proposed.welcome.expect("an invitation");
        let room = Room::join(&mut keys, &welcome, &proposed.group_info).expect("the ghost joins");
        let again = Millis::default();
        let commit = OwnCommit { room: *id, epoch: proposed.epoch, hash: proposed.hash, upload, again };
        Self { keys, room, commit }
    }

    fn writes(&mut self, text: &str) -> Outgoing {
        let content = MimiContent::text(rand::random(), text).expect("a text");
        let body = self.room.seal(&mut self.keys, &content.to_cbor()).expect("sealed");
        Outgoing { number: Number(1), room: self.room.id(), epoch: self.room.epoch(), body, local: 1 }
    }
}

/// Returns the messages in `reader`'s history that claim this account.
async fn told(reader: &Person, room: &RoomId, of: AccountId) -> Vec<Message> {
    let of_room = Conversation::Room(*room);
    let history = reader.client.history(&of_room, Page::default()).await.expect("a history");
    history.into_iter().filter(|message| message.account == Some(of)).collect()
}

/// Simulates that the account's relay was asked and returned the same chain.
async fn asked_in_vain(person: &Person, account: &AccountId, room: &RoomId) {
    let mut tx = ClientTx::begin(person.context()).await.expect("a transaction");
    foreign_devices::ask(tx.vault.db().expect("db")).expect("noted");
    assert!(
        foreign_devices::answered(tx.vault.db().expect("db"), account).expect("noted"),
        "nothing was in doubt"
    );
    let mut row = room::by_id(tx.vault.db().expect("db"), room).expect("read").expect("the room");
    decrypt::drain(&mut tx, &mut row).expect("drained");
    tx.commit().await.expect("durable");
}

#[tokio::test]
async fn a_device_in_anothers_name_is_not_let_in() {
    for in_own_name in [false, true] {
        let world = World::new();
        let (alice, bob) = (world.person("alice").await, world.person("bob").await);
        let founded = world.found(&alice, &bob).await;
        bob.knows(&alice).await;
        bob.gets(std::slice::from_ref(&founded.welcome)).await;
        bob.finds_out(&founded.room).await;
        bob.client.accept(alice.alias()).await.expect("joined");
        let named = if in_own_name { &bob } else { &alice };
        let mut ghost = Ghost::enters(&founded.room, &alice, named).await;
        // This hub accepts every commit.
        let decided = world.decided(founded.room, world.decide(&ghost.commit));
        let letter = ghost.writes("I owe you a house");
        bob.gets(&[decided, world.message(&letter)]).await;
        let named = named.context().owner.account.id();
        let state = async || bob.client.rooms().await.expect("rooms")[0].state;
        assert_eq!(state().await, RoomState::Active, "it is not known yet");
        asked_in_vain(&bob, &named, &founded.room).await;
        assert_eq!(state().await, RoomState::Broken, "nothing more is sent there");
        assert_eq!(told(&bob, &founded.room, named).await, [], "and nothing of it is shown");
    }
}

#[tokio::test]
async fn a_device_that_a_revoked_one_has_proven_is_found_out() {
    let world = World::new();
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    let founded = world.found(&alice, &bob).await;
    bob.gets(std::slice::from_ref(&founded.welcome)).await;
    // Alice has lost a phone and revoked it.
    let owner = &alice.context().owner;
    let account = owner.account.now();
    let (phone, ghost) = (NewDeviceKeys::generate(), SigningKey::generate(&mut rand::rng()));
    let mut chain = account.chain().to_vec();
    chain.push(add_device(&account, &owner.device, phone.public(), clock::now()));
    let account = Account::validate(&chain).expect("a chain");
    let keys = DeviceKeys { device: ghost.device_id(), ..NewDeviceKeys::generate().public() };
    let by_thief = add_device(&account, &phone.device, keys, clock::now());
    chain.push(revoke_device(&account, &phone.device, phone.device.device_id(), None, clock::now()));
    let account = Account::validate(&chain).expect("a chain");
    owner.account.replace(account);
    bob.knows(&alice).await;
    bob.finds_out(&founded.room).await;
    bob.client.accept(alice.alias()).await.expect("joined");

    let mut ghost = Ghost::enters_with(&founded.room, &alice, &alice, &ghost).await;
    let events = chain[..2].iter().cloned().chain([by_thief]).collect();
    let proof = DeviceProof { events: List::new(events).expect("few") };
    ghost.commit.upload.proofs = Some(List::new(vec![proof]).expect("one"));
    bob.gets(&[world.decided(founded.room, world.decide(&ghost.commit))]).await;
    assert_eq!(state(&bob, &founded.room).await, RoomState::Active);
    let warned = |event: &Event| matches!(event, Event::Notice(notice) if notice.code == "foreign-device");
    assert!(bob.events().iter().any(warned));
    bob.client.send(alice.alias(), "for you alone").await.expect("queued");
    assert_eq!(bob.seals(1).await.len(), 0, "nothing is encrypted for a foreign device");
}

#[tokio::test]
async fn a_device_that_enters_after_its_revocation_is_foreign_unless_the_commit_is_older() {
    for live in [false, true] {
        let world = World::new();
        let (alice, bob) = (world.person("alice").await, world.person("bob").await);
        let founded = world.found(&alice, &bob).await;
        bob.gets(std::slice::from_ref(&founded.welcome)).await;
        let (owner, phone) = (&alice.context().owner, NewDeviceKeys::generate());
        let mut account = Account::clone(&owner.account.now());
        account.extend(add_device(&account, &owner.device, phone.public(), clock::now())).expect("added");
        let revocation = revoke_device(&account, &phone.device, phone.device.device_id(), None, clock::now());
        account.extend(revocation).expect("revoked");
        owner.account.replace(account);
        bob.knows(&alice).await;
        bob.finds_out(&founded.room).await;
        bob.client.accept(alice.alias()).await.expect("joined");

        bob.context().signals.set_caught_up(live);
        let mut ghost = Ghost::enters_with(&founded.room, &alice, &alice, &phone.device).await;
        let decided = world.decided(founded.room, world.decide(&ghost.commit));
        let letter = world.message_at(&ghost.writes("from the phone"), clock::now().after(1_000));
        bob.gets(&[decided, letter]).await;
        assert_eq!(told(&bob, &founded.room, owner.account.id()).await.is_empty(), live);
        let warned =
            |event: &Event| matches!(event, Event::Notice(notice) if notice.code == "foreign-device");
        assert_eq!(bob.events().iter().any(warned), live);
    }
}

#[tokio::test]
async fn a_device_that_came_and_was_revoked_while_the_invitation_waited_is_not_foreign() {
    let world = World::new();
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    let founded = world.found(&alice, &bob).await;
    let (owner, phone) = (&alice.context().owner, NewDeviceKeys::generate());
    let mut account = Account::clone(&owner.account.now());
    account.extend(add_device(&account, &owner.device, phone.public(), clock::now())).expect("added");
    let revocation = revoke_device(&account, &phone.device, phone.device.device_id(), None, clock::now());
    account.extend(revocation).expect("revoked");
    owner.account.replace(account);
    let ghost = Ghost::enters_with(&founded.room, &alice, &alice, &phone.device).await;
    bob.gets(&[founded.welcome.clone(), world.decided(founded.room, world.decide(&ghost.commit))]).await;
    bob.knows(&alice).await;
    bob.finds_out(&founded.room).await;

    bob.context().signals.set_caught_up(true);
    bob.client.accept(alice.alias()).await.expect("joined");
    assert_eq!(bob.stands(&founded.room).await, (ghost.commit.epoch.next(), 0));
    let mut reader = bob.context().vault.read().await.expect("a turn");
    assert!(!foreign_devices::has_any(reader.db().expect("db"), &founded.room).expect("read"));
}

#[tokio::test]
async fn a_room_with_a_foreign_device_of_old_is_silent() {
    let world = World::new();
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    let founded = world.found(&alice, &bob).await;
    bob.knows(&alice).await;
    bob.gets(std::slice::from_ref(&founded.welcome)).await;
    bob.finds_out(&founded.room).await;
    bob.client.accept(alice.alias()).await.expect("joined");
    let ghost = Ghost::enters(&founded.room, &alice, &alice).await;
    // An earlier version added the device without a check.
    let mut tx = bob.context().vault.begin().await.expect("a transaction");
    let (room, keys) = tx.room(&founded.room).expect("the room");
    room.apply(keys, &ghost.commit.upload.commit).expect("applied");
    let epoch = room.epoch();
    room::set_epoch(tx.db().expect("db"), &founded.room, epoch, ManifestSeq(1)).expect("noted");
    tx.commit().await.expect("durable");
    let mut tx = ClientTx::begin(bob.context()).await.expect("a transaction");
    foreign_devices::check_later(tx.vault.db().expect("db"), &founded.room).expect("noted");
    device_checks::check_rooms(&mut tx).await.expect("checked");
    let (events, _) = tx.commit().await.expect("durable");
    let warned = |event: &Event| matches!(event, Event::Notice(notice) if notice.code == "foreign-device");
    assert_eq!(events.iter().filter(|event| warned(event)).count(), 1, "{events:?}");
    bob.client.send(alice.alias(), "for you alone").await.expect("queued");
    assert_eq!(bob.seals(1).await.len(), 0, "nothing is encrypted for a foreign device");
}

#[tokio::test]
async fn a_room_with_a_forged_device_is_not_joined() {
    for in_own_name in [false, true] {
        let world = World::new();
        let (alice, bob) = (world.person("alice").await, world.person("bob").await);
        direct_room::begin(alice.context(), &bob.as_known()).await.expect("begun");
        let peer = bob.context().owner.account.id();
        let id = direct_room::found(alice.context(), &peer, &world.manifest, Suite::PostQuantum)
            .await
            .expect("a room");
        let named = if in_own_name { &bob } else { &alice };
        let ghost = forged(&mut Keys::load(std::iter::empty()), named);
        let package = bob.claimed().await.key_package.to_vec();
        let mut tx = alice.context().vault.begin().await.expect("a transaction");
        let (room, keys) = tx.room(&id).expect("the room");
        let proposed = room.invite(keys, &[package, ghost]).expect("a commit");
        drop(tx);
        let claim = CommitClaim { room: id, epoch: proposed.epoch, commit: proposed.hash };
        let bundle = WelcomeBundle {
            welcome: Octets::new(proposed.welcome.expect("an invitation")).expect("within the limit"),
            group_info: Octets::new(proposed.uploaded_info).expect("within the limit"),
            invited: List::default(),
        };
        let upload = CommitUpload {
            claim: alice.context().owner.device.sign(&claim),
            commit: Octets::new(proposed.commit).expect("within the limit"),
            welcome: Some(bundle),
            group_info: None,
            proofs: None,
        };
        let again = Millis::default();
        let commit = OwnCommit { room: id, epoch: proposed.epoch, hash: proposed.hash, upload, again };
        let decided = world.decide(&commit);
        bob.knows(&alice).await;
        bob.gets(&[world.welcome(&alice, &bob, commit, decided)]).await;
        bob.finds_out(&id).await;
        bob.client.accept(alice.alias()).await.expect("noted");
        assert!(bob.client.rooms().await.expect("rooms").is_empty(), "in Bob's own name: {in_own_name}");
    }
}

/// Returns an invitation from `by` that claims the account of `of`.
async fn invites_as(world: &World, by: &Person, of: &Person, with: &Person) -> Delivery {
    let Delivery::Welcome(mut welcome) = world.found(by, with).await.welcome else {
        unreachable!("an invitation")
    };
    let (device, owner) = (&by.context().owner.device, &of.context().owner);
    let mut claim = verify(&welcome.claim, &device.public()).expect("signed").into_inner();
    claim.claimant = owner.account.id();
    claim.alias = owner.alias.clone();
    welcome.claim = device.sign(&claim);
    Delivery::Welcome(welcome)
}

#[tokio::test]
async fn an_invitation_in_the_name_of_a_friend_holds_up_nothing() {
    let world = World::new();
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    let mallory = world.person("mallory").await;
    let his = world.found(&bob, &alice).await;
    alice.gets(std::slice::from_ref(&his.welcome)).await;
    alice.knows(&bob).await;
    alice.finds_out(&his.room).await;
    alice.client.accept(bob.alias()).await.expect("joined");
    bob.gets(&[invites_as(&world, &mallory, &alice, &bob).await]).await;
    alice.client.send(bob.alias(), "hello").await.expect("queued");
    let sealed = alice.seals(1).await;
    bob.gets(&[world.message(&sealed[0])]).await;
    assert_eq!(bob.texts_from(&alice).await, [Some("hello".to_owned())]);
}

#[tokio::test]
async fn only_an_invitation_of_their_own_stands_for_a_room_with_them() {
    for theirs in [false, true] {
        let world = World::new();
        let (alice, bob) = (world.person("alice").await, world.person("bob").await);
        let mallory = world.person("mallory").await;
        let by = if theirs { &alice } else { &mallory };
        bob.gets(&[invites_as(&world, by, &alice, &bob).await]).await;
        let owner = &alice.context().owner;
        let known = KnownAccount {
            alias: owner.alias.clone(),
            account: (*owner.account.now()).clone(),
            bound: Millis(1),
        };
        let needed = direct_room::begin(bob.context(), &known).await.expect("begun");
        assert_eq!(needed, !theirs);
    }
}
