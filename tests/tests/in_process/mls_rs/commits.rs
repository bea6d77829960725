//! Commits of either implementation.

use mls_rs::MlsMessage;
use mls_rs::group::CommitEffect;
use posthouse_crypto::room::RoomError;
use posthouse_crypto::room::member::CommitContents;
use posthouse_spec::Epoch;
use posthouse_spec::cbor::List;
use posthouse_spec::policy::{Committer, PolicyRule};
use posthouse_spec::room::Role;

use crate::mls_rs::test_room::TestRoom;

#[test]
fn a_context_that_we_change_is_read_by_the_other() {
    let mut room = TestRoom::with_bob();
    let mut context = room.alice.room().context().clone();
    context.policy.add = Role::Member;
    context.admins = List::new(vec![room.olga.account()]).unwrap();
    room.commit_by_alice(&CommitContents { context: Some(context.clone()), ..CommitContents::default() });
    room.assert_same_state();
    assert_eq!(room.olga.context(), context);
    room.chat();
}

#[test]
fn keys_are_renewed_by_either() {
    let mut room = TestRoom::with_bob();
    for _ in 0..2 {
        let renewal = room.olga.commit(|commit| commit);
        let result = room.apply_commit(&renewal.commit, &renewal.group_info);
        assert!(
            matches!(&result.change.committer, Committer::Member(who) if who.account == room.olga.account())
        );
        assert_eq!(result.change.updates, result.change.updated, "the leaf still has the same owner");
        room.assert_same_state();
        room.commit_by_alice(&CommitContents { renew: true, ..CommitContents::default() });
        room.assert_same_state();
    }
    assert_eq!(room.observer.epoch(), Epoch(6));
    room.chat();
}

#[test]
fn the_other_adds_a_device_of_ours() {
    let mut room = TestRoom::new();
    room.appoint_olga();
    let package = room.bob.key_package();
    let added =
        room.olga.commit(|commit| commit.add_member(MlsMessage::from_bytes(&package).unwrap()).unwrap());
    let judged = room.observer.judge(&added.commit).unwrap();
    assert_eq!(judged.key_packages, [posthouse_crypto::key_package_hash(&package)]);
    let result = room.apply_commit(&added.commit, &added.group_info);
    assert_eq!(result.change.adds.len(), 1);
    room.bob.join(&added.welcome.unwrap(), &added.group_info);
    room.assert_same_state();
    room.chat();
    room.commit_by_alice(&CommitContents { renew: true, ..CommitContents::default() });
    room.assert_same_state();
    room.chat();
}

#[test]
fn the_other_changes_the_context() {
    let mut room = TestRoom::with_bob();
    room.appoint_olga();
    let mut context = room.olga.context();
    context.policy.add = Role::Member;
    let changed = room.olga.change_context(&context);
    let result = room.apply_commit(&changed.commit, &changed.group_info);
    assert_eq!(result.change.context, Some(context));
    room.assert_same_state();
    room.chat();
}

#[test]
fn policy_binds_the_other_too() {
    let mut room = TestRoom::new();
    let package = room.bob.key_package();
    let added =
        room.olga.commit(|commit| commit.add_member(MlsMessage::from_bytes(&package).unwrap()).unwrap());
    let refused = room.observer.judge(&added.commit).unwrap_err();
    assert_eq!(refused, RoomError::Policy(PolicyRule::MayNotAdd));
    let leaf = room.alice.room().own_leaf().unwrap().leaf;
    room.olga.drop_own();
    let removal = room.olga.commit(|commit| commit.remove_member(leaf).unwrap());
    let refused = room.observer.judge(&removal.commit).unwrap_err();
    assert_eq!(refused, RoomError::Policy(PolicyRule::MayNotRemove));
    room.olga.drop_own();
    room.chat();
}

#[test]
fn one_of_two_commits_for_an_epoch_is_dropped() {
    let mut room = TestRoom::with_bob();
    // Olga has a pending commit when Alice's is decided, and the other way round.
    let lost = room.olga.commit(|commit| commit);
    room.commit_by_alice(&CommitContents { renew: true, ..CommitContents::default() });
    room.assert_same_state();
    assert!(matches!(room.observer.judge(&lost.commit), Err(RoomError::WrongEpoch { .. })));
    room.alice.propose(&CommitContents { renew: true, ..CommitContents::default() }).unwrap();
    let decided = room.olga.commit(|commit| commit);
    let result = room.apply_commit(&decided.commit, &decided.group_info);
    assert!(matches!(result.seen.unwrap().effect, CommitEffect::NewEpoch(_)));
    room.assert_same_state();
    room.chat();
}

#[test]
fn a_device_of_ours_comes_back_by_a_group_info_of_the_other() {
    let mut room = TestRoom::with_bob();
    let lost = room.bob.room.take();
    let renewal = room.olga.commit(|commit| commit);
    room.apply_commit(&renewal.commit, &renewal.group_info);
    drop(lost);
    let back = room.bob.rejoin(&renewal.group_info);
    let result = room.apply_commit(&back.commit, &back.group_info);
    assert!(result.seen.unwrap().is_external);
    room.assert_same_state();
    room.chat();
}
