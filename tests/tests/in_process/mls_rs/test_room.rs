//! The room of the tests with its hub.

use mls_rs::group::CommitMessageDescription;
use posthouse_crypto::room::member::{CommitContents, PendingCommit};
use posthouse_crypto::room::{Observer, inspect_key_package};
use posthouse_spec::cbor::List;
use posthouse_spec::policy::Change;
use posthouse_spec::room::{RelayRef, Role, RoomContext, RoomKind, RoomPolicy, Suite};
use posthouse_spec::{Lineage, RoomId};

use crate::mls_rs::mls_rs_member::MlsRsMember;
use crate::mls_rs::openmls_member::OpenMlsMember;
use crate::mls_rs::test_account::ReceivedText;

/// A group that Alice owns.
pub(crate) struct TestRoom {
    pub(crate) alice: OpenMlsMember,
    pub(crate) bob: OpenMlsMember,
    pub(crate) olga: MlsRsMember,
    pub(crate) observer: Observer,
}

/// Effect of one commit, as reported by both implementations.
pub(crate) struct CommitResult {
    /// The change as seen by the observer and our members.
    pub(crate) change: Change,
    /// The change as seen by mls-rs; `None` if Olga is not in the room.
    pub(crate) seen: Option<CommitMessageDescription>,
}

impl TestRoom {
    /// Creates the group with Alice, who adds Olga. Bob is not a member yet.
    pub(crate) fn new() -> Self {
        let (mut alice, bob) = (OpenMlsMember::new(1, "a.example"), OpenMlsMember::new(2, "b.example"));
        let olga = MlsRsMember::new(3, "o.example");
        let hub = RelayRef { domain: "a.example".parse().unwrap(), lineage: Lineage::new([7; 32]) };
        let context = RoomContext {
            kind: RoomKind::Group,
            owners: List::new(vec![alice.account()]).unwrap(),
            policy: RoomPolicy { write: Role::Member, add: Role::Admin, change: Role::Admin },
            ..RoomContext::direct(hub)
        };
        let founding = alice.create_room(RoomId::new([9; 32]), &context);
        let observer = Observer::from_group_info(&founding).unwrap();
        let mut room = Self { alice, bob, olga, observer };
        let package = room.olga.key_package();
        let info = inspect_key_package(&package).unwrap();
        assert_eq!((info.suite, info.last_resort), (Suite::Classic, false));
        assert_eq!(info.claim.account, room.olga.account());
        let added =
            room.commit_by_alice(&CommitContents { adds: vec![package], ..CommitContents::default() });
        room.olga.join(&added.welcome.unwrap(), &added.group_info);
        room.assert_same_state();
        room
    }

    /// Creates the same group with Bob as a third member.
    pub(crate) fn with_bob() -> Self {
        let mut room = Self::new();
        let package = room.bob.key_package();
        let added =
            room.commit_by_alice(&CommitContents { adds: vec![package], ..CommitContents::default() });
        room.bob.join(&added.welcome.unwrap(), &added.group_info);
        room.assert_same_state();
        room
    }

    /// Alice makes a commit, and all members apply it.
    pub(crate) fn commit_by_alice(&mut self, contents: &CommitContents) -> PendingCommit {
        let proposed = self.alice.propose(contents).unwrap();
        self.apply_commit(&proposed.commit, &proposed.group_info);
        proposed
    }

    /// Alice makes Olga an admin.
    pub(crate) fn appoint_olga(&mut self) {
        let admins = List::new(vec![self.olga.account()]).unwrap();
        let context = RoomContext { admins, ..self.alice.room().context().clone() };
        self.commit_by_alice(&CommitContents { context: Some(context), ..CommitContents::default() });
    }

    /// Lets the hub decide for a commit, and all members apply it. The uploaded GroupInfo must
    /// match the hub's own state.
    pub(crate) fn apply_commit(&mut self, commit: &[u8], group_info: &[u8]) -> CommitResult {
        let judged = self.observer.judge(commit).unwrap();
        let change = judged.change.clone();
        self.observer.apply(judged).unwrap();
        self.observer.agrees_with(group_info).unwrap();
        for ours in [&mut self.alice, &mut self.bob] {
            if ours.is_member() {
                let rejoins =
                    ours.room().has_pending().is_some() && ours.room().epoch() == self.observer.epoch();
                let seen = ours.apply_commit(commit);
                assert!(rejoins || seen == change);
            }
        }
        let seen = self.olga.is_member().then(|| self.olga.apply_commit(commit));
        CommitResult { change, seen }
    }

    /// Checks that all members see the same state.
    pub(crate) fn assert_same_state(&self) {
        let (epoch, members) = (self.observer.epoch(), self.observer.members());
        for ours in [&self.alice, &self.bob] {
            if ours.is_member() {
                let room = ours.room();
                assert_eq!((room.epoch(), room.context()), (epoch, self.observer.context()));
                assert_eq!(room.members(), members);
            }
        }
        let olgas: Vec<_> = members.into_iter().map(|entry| (entry.member.leaf, entry.claim)).collect();
        assert_eq!((self.olga.epoch(), &self.olga.context()), (epoch, self.observer.context()));
        assert_eq!(self.olga.members(), olgas);
    }

    /// Every member sends a message, which all others must decrypt.
    pub(crate) fn chat(&mut self) {
        let said = self.olga.encrypt("from mls-rs");
        let heard = ReceivedText { from: self.olga.account(), text: "from mls-rs".to_owned() };
        for ours in [&mut self.alice, &mut self.bob] {
            if ours.is_member() {
                assert_eq!(ours.decrypt(&said), heard);
            }
        }
        speak(&mut self.alice, &mut self.bob, &mut self.olga);
        speak(&mut self.bob, &mut self.alice, &mut self.olga);
    }
}

fn speak(from: &mut OpenMlsMember, to: &mut OpenMlsMember, olga: &mut MlsRsMember) {
    if from.is_member() {
        let said = from.encrypt("from OpenMLS");
        let heard = ReceivedText { from: from.account(), text: "from OpenMLS".to_owned() };
        assert_eq!(olga.decrypt(&said).unwrap(), heard);
        if to.is_member() {
            assert_eq!(to.decrypt(&said), heard);
        }
    }
}
