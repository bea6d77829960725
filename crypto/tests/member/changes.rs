//! Changes of a room: context, bans, and members who leave.
#![expect(clippy::unwrap_used, reason = "a test that fails says so by panicking")]

use posthouse_crypto::room::member::{CommitContents, PendingCommit, Room};
use posthouse_crypto::room::{LeaveFault, RoomError};
use posthouse_spec::cbor::List;
use posthouse_spec::policy::{Change, PolicyRule};
use posthouse_spec::room::{Role, RoomContext, Suite};
use posthouse_spec::{Epoch, RoomId};

use crate::support::{Pair, Person, SUITES, group};

/// Alice's group with Bob and Carol.
struct Group {
    pair: Pair,
    carol: Person,
    carol_room: Room,
}

impl Group {
    fn new(suite: Suite) -> Self {
        let mut pair = Pair::with(suite, group);
        let mut carol = Person::new(3, "c.example");
        let package = carol.key_package(suite);
        let invitation = pair.alice_room.invite(&mut pair.alice.keys, &[package.bytes]).unwrap();
        let welcome = invitation.welcome.clone().unwrap();
        let carol_room = Room::join(&mut carol.keys, &welcome, &invitation.group_info).unwrap();
        let judged = pair.observer.judge(&invitation.commit).unwrap();
        pair.observer.apply(judged).unwrap();
        pair.alice_room.merge_own(&mut pair.alice.keys).unwrap();
        pair.bob_room.apply(&mut pair.bob.keys, &invitation.commit).unwrap();
        Self { pair, carol, carol_room }
    }

    /// All members apply a commit by Alice.
    fn take_alices(&mut self, proposed: &PendingCommit) -> Change {
        let judged = self.pair.observer.judge(&proposed.commit).unwrap();
        let change = judged.change.clone();
        self.pair.observer.apply(judged).unwrap();
        assert_eq!(self.pair.alice_room.merge_own(&mut self.pair.alice.keys).unwrap(), change);
        assert_eq!(self.pair.bob_room.apply(&mut self.pair.bob.keys, &proposed.commit).unwrap(), change);
        assert_eq!(self.carol_room.apply(&mut self.carol.keys, &proposed.commit).unwrap(), change);
        change
    }
}

#[test]
fn the_context_is_changed_and_all_see_it() {
    for suite in SUITES {
        let mut group = Group::new(suite);
        let mut context = group.pair.alice_room.context().clone();
        context.admins = List::new(vec![group.pair.bob.account.id()]).unwrap();
        context.policy.write = Role::Admin;
        let contents = CommitContents { context: Some(context.clone()), ..CommitContents::default() };
        let proposed = group.pair.alice_room.propose(&mut group.pair.alice.keys, &contents).unwrap();
        group.take_alices(&proposed);
        for seen in [group.pair.observer.context(), group.pair.bob_room.context(), group.carol_room.context()]
        {
            assert_eq!(seen, &context);
        }
        let contents = CommitContents {
            context: Some(RoomContext { admins: List::default(), ..context }),
            ..CommitContents::default()
        };
        let refused = group.carol_room.propose(&mut group.carol.keys, &contents);
        assert_eq!(refused.unwrap_err(), RoomError::Policy(PolicyRule::MayNotChange));
    }
}

#[test]
fn whoever_leaves_is_let_go_by_a_member_in_a_later_epoch() {
    for suite in SUITES {
        let mut group = Group::new(suite);
        let word = group.pair.bob_room.leave_claim(&group.pair.bob.device).unwrap();
        let renewal = group.pair.alice_room.renew(&mut group.pair.alice.keys).unwrap();
        group.take_alices(&renewal);
        let leaf = group.pair.bob_room.own_leaf().unwrap().leaf;
        assert_eq!(group.carol_room.check_leave(&word).unwrap(), [leaf]);
        let contents = CommitContents { leaves: vec![word.clone()], ..CommitContents::default() };
        let proposed = group.carol_room.propose(&mut group.carol.keys, &contents).unwrap();
        // The leave claim survives a restart between the commit and its decision.
        group.carol.flush();
        group.carol.restart();
        group.carol_room = Room::load(&group.carol.keys, &group.carol_room.id()).unwrap();
        let judged = group.pair.observer.judge(&proposed.commit).unwrap();
        assert_eq!(judged.change.left, [leaf]);
        group.pair.observer.apply(judged).unwrap();
        group.carol_room.merge_own(&mut group.carol.keys).unwrap();
        group.pair.alice_room.apply(&mut group.pair.alice.keys, &proposed.commit).unwrap();
        group.pair.bob_room.apply(&mut group.pair.bob.keys, &proposed.commit).unwrap();
        assert_eq!(group.pair.bob_room.own_leaf(), None);
        assert_eq!(group.pair.observer.members().len(), 2);
        // The claim cannot be used again, neither after Bob has left nor after he has been invited
        // again.
        let fault = group.carol_room.check_leave(&word).unwrap_err();
        assert_eq!(fault, RoomError::Leave(LeaveFault::WrongSigner));
        let package = group.pair.bob.key_package(suite);
        group.pair.alice_room.invite(&mut group.pair.alice.keys, &[package.bytes]).unwrap();
        group.pair.alice_room.merge_own(&mut group.pair.alice.keys).unwrap();
        assert_eq!(group.pair.alice_room.check_leave(&word).unwrap(), [0_u32; 0]);
    }
}

#[test]
fn nobody_is_let_go_by_another_word() {
    let mut group = Group::new(Suite::Classic);
    let contents = |word| CommitContents { leaves: vec![word], ..CommitContents::default() };
    // Carol's own device signs a claim for Bob's leaves.
    let mut claim = group.pair.bob_room.leave_claim(&group.pair.bob.device).unwrap().peek().unwrap();
    let forged = group.carol.device.sign(&claim);
    let refused = group.carol_room.propose(&mut group.carol.keys, &contents(forged));
    assert_eq!(refused.unwrap_err(), RoomError::Leave(LeaveFault::WrongSigner));
    claim.room = RoomId::new([77; 32]);
    let elsewhere = group.pair.bob.device.sign(&claim);
    let refused = group.carol_room.propose(&mut group.carol.keys, &contents(elsewhere));
    assert_eq!(refused.unwrap_err(), RoomError::Leave(LeaveFault::OtherRoom));
    assert_eq!(group.carol_room.has_pending(), None);
    // Alice is the only owner.
    let word = group.pair.alice_room.leave_claim(&group.pair.alice.device).unwrap();
    let refused = group.carol_room.propose(&mut group.carol.keys, &contents(word));
    assert_eq!(refused.unwrap_err(), RoomError::Policy(PolicyRule::NoOwner));
}

#[test]
fn without_the_word_a_member_removes_nobody() {
    let mut group = Group::new(Suite::Classic);
    let leaf = group.pair.bob_room.own_leaf().unwrap().leaf;
    let refused = group.carol_room.remove(&mut group.carol.keys, &[leaf]);
    assert_eq!(refused.unwrap_err(), RoomError::Policy(PolicyRule::MayNotRemove));
}

#[test]
fn a_ban_removes_and_keeps_out() {
    let mut group = Group::new(Suite::PostQuantum);
    let bob = group.pair.bob_room.own_leaf().unwrap();
    let banned = Some(List::new(vec![bob.account]).unwrap());
    let context = RoomContext { banned, ..group.pair.alice_room.context().clone() };
    let ban = CommitContents { removes: vec![bob.leaf], context: Some(context), ..CommitContents::default() };
    let proposed = group.pair.alice_room.propose(&mut group.pair.alice.keys, &ban).unwrap();
    let change = group.take_alices(&proposed);
    assert_eq!((change.removes.len(), change.left.len()), (1, 0));
    assert_eq!(group.pair.observer.epoch(), Epoch(3));
    let package = group.pair.bob.key_package(Suite::PostQuantum);
    let refused = group.pair.alice_room.invite(&mut group.pair.alice.keys, &[package.bytes]);
    assert_eq!(refused.unwrap_err(), RoomError::Policy(PolicyRule::Banned));
}

#[test]
fn a_plain_member_replaces_the_leaves_of_the_only_owner_who_has_moved() {
    for suite in SUITES {
        let Group { mut pair, mut carol, mut carol_room } = Group::new(suite);
        let home = "d.example".parse().unwrap();
        let leaves = vec![pair.alice_room.move_claim(&pair.alice.device, &home).unwrap()];
        pair.alice.move_to("d.example");
        let adds = vec![pair.alice.key_package(suite).bytes];
        let contents = CommitContents { leaves, adds, ..CommitContents::default() };
        let proposed = carol_room.propose(&mut carol.keys, &contents).unwrap();
        let judged = pair.observer.judge(&proposed.commit).unwrap();
        assert!(!judged.drops_mover);
        pair.observer.apply(judged).unwrap();
        pair.observer.check_keys().unwrap();
        pair.observer.agrees_with(&proposed.group_info).unwrap();
        carol_room.merge_own(&mut carol.keys).unwrap();
        pair.bob_room.apply(&mut pair.bob.keys, &proposed.commit).unwrap();
        let room =
            Room::join(&mut pair.alice.keys, &proposed.welcome.unwrap(), &proposed.group_info).unwrap();
        assert_eq!(room.own_leaf().unwrap().home, home);
        assert_eq!(room.context().role(&pair.alice.account.id()), Role::Owner);
        assert_eq!(pair.observer.members().len(), 3);
        assert!(carol_room.check_leave(&contents.leaves[0]).unwrap().is_empty(), "the claim is used up");
    }
}

#[test]
fn only_a_higher_role_replaces_leaves_without_a_claim() {
    let Group { mut pair, mut carol, mut carol_room } = Group::new(Suite::Classic);
    let removes = vec![pair.bob_room.own_leaf().unwrap().leaf];
    pair.bob.move_to("d.example");
    let adds = vec![pair.bob.key_package(Suite::Classic).bytes];
    let contents = CommitContents { removes, adds, ..CommitContents::default() };
    let refused = carol_room.propose(&mut carol.keys, &contents);
    assert_eq!(refused.unwrap_err(), RoomError::Policy(PolicyRule::MayNotRemove));
    let proposed = pair.alice_room.propose(&mut pair.alice.keys, &contents).unwrap();
    pair.observer.judge(&proposed.commit).unwrap();
    carol_room.apply(&mut carol.keys, &proposed.commit).unwrap();
    Room::join(&mut pair.bob.keys, &proposed.welcome.unwrap(), &proposed.group_info).unwrap();
}

#[test]
fn the_observer_notices_a_mover_who_is_not_added_at_the_new_home() {
    let Group { mut pair, mut carol, mut carol_room } = Group::new(Suite::Classic);
    let leaves = vec![pair.bob_room.move_claim(&pair.bob.device, &"d.example".parse().unwrap()).unwrap()];
    let at_old_home = pair.bob.key_package(Suite::Classic).bytes;
    for adds in [vec![], vec![at_old_home]] {
        let contents = CommitContents { leaves: leaves.clone(), adds, ..CommitContents::default() };
        let proposed = carol_room.propose(&mut carol.keys, &contents).unwrap();
        assert!(pair.observer.judge(&proposed.commit).unwrap().drops_mover);
        carol_room.drop_own(&mut carol.keys).unwrap();
    }
}
