//! Removals, bans and leaving.

use mls_rs::group::{CommitEffect, Sender};
use posthouse_crypto::room::RoomError;
use posthouse_crypto::room::member::CommitContents;
use posthouse_spec::Cbor as _;
use posthouse_spec::cbor::List;
use posthouse_spec::policy::PolicyRule;
use posthouse_spec::room::{Departures, RoomContext};

use crate::mls_rs::test_room::TestRoom;

#[test]
fn the_other_sees_that_it_is_removed() {
    let mut room = TestRoom::with_bob();
    let leaf = room.olga.leaf_of(room.olga.account());
    let proposed =
        room.alice.propose(&CommitContents { removes: vec![leaf], ..CommitContents::default() }).unwrap();
    let result = room.apply_commit(&proposed.commit, &proposed.group_info);
    let by = room.alice.room().own_leaf().unwrap().leaf;
    let CommitEffect::Removed { remover, .. } = result.seen.unwrap().effect else {
        panic!("mls-rs did not notice the removal")
    };
    assert_eq!(remover, Sender::Member(by));
    // Only Bob can decrypt what is encrypted after the removal.
    let said = room.alice.encrypt("without Olga");
    assert!(room.olga.decrypt(&said).is_err());
    assert_eq!(room.bob.decrypt(&said).text, "without Olga");
    assert_eq!(room.observer.members().len(), 2);
}

#[test]
fn a_ban_removes_the_other_and_keeps_it_out() {
    let mut room = TestRoom::with_bob();
    let leaf = room.olga.leaf_of(room.olga.account());
    let banned = Some(List::new(vec![room.olga.account()]).unwrap());
    let context = RoomContext { banned, ..room.alice.room().context().clone() };
    let ban = CommitContents { removes: vec![leaf], context: Some(context), ..CommitContents::default() };
    let proposed = room.alice.propose(&ban).unwrap();
    let result = room.apply_commit(&proposed.commit, &proposed.group_info);
    assert!(matches!(result.seen.unwrap().effect, CommitEffect::Removed { .. }));
    let package = room.olga.key_package();
    let refused = room.alice.propose(&CommitContents { adds: vec![package], ..CommitContents::default() });
    assert_eq!(refused.unwrap_err(), RoomError::Policy(PolicyRule::Banned));
}

#[test]
fn the_other_is_invited_again() {
    let mut room = TestRoom::with_bob();
    let leaf = room.olga.leaf_of(room.olga.account());
    let removed =
        room.alice.propose(&CommitContents { removes: vec![leaf], ..CommitContents::default() }).unwrap();
    room.apply_commit(&removed.commit, &removed.group_info);
    room.olga.forget();
    let package = room.olga.key_package();
    let added = room.commit_by_alice(&CommitContents { adds: vec![package], ..CommitContents::default() });
    room.olga.join(&added.welcome.unwrap(), &added.group_info);
    room.assert_same_state();
    room.chat();
}

#[test]
fn bob_leaves_by_his_word_and_either_lets_him_go() {
    for olga_commits in [false, true] {
        let mut room = TestRoom::with_bob();
        let bob = room.bob.room().own_leaf().unwrap().leaf;
        let word = room.bob.room().leave_claim(&room.bob.person.device).unwrap();
        let departures = Departures { claims: List::new(vec![word.clone()]).unwrap() };
        let (commit, group_info) = if olga_commits {
            // Olga is not an admin. Only Bob's leave claim permits her to remove him.
            let made = room
                .olga
                .commit(|commit| commit.remove_member(bob).unwrap().authenticated_data(departures.to_cbor()));
            (made.commit, made.group_info)
        } else {
            let made = room
                .alice
                .propose(&CommitContents { leaves: vec![word], ..CommitContents::default() })
                .unwrap();
            (made.commit, made.group_info)
        };
        let result = room.apply_commit(&commit, &group_info);
        assert_eq!(result.change.left, [bob]);
        assert_eq!(result.seen.unwrap().authenticated_data, departures.to_cbor());
        assert!(!room.bob.is_member());
        room.assert_same_state();
        room.chat();
    }
}

#[test]
fn the_other_leaves_by_its_word() {
    let mut room = TestRoom::with_bob();
    let leaf = room.olga.leaf_of(room.olga.account());
    let word = room.olga.leave_claim(room.observer.room());
    assert_eq!(room.bob.room().check_leave(&word).unwrap(), [leaf]);
    let proposed =
        room.bob.propose(&CommitContents { leaves: vec![word], ..CommitContents::default() }).unwrap();
    let result = room.apply_commit(&proposed.commit, &proposed.group_info);
    assert_eq!(result.change.left, [leaf]);
    assert!(matches!(result.seen.unwrap().effect, CommitEffect::Removed { .. }));
}
