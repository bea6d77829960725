//! Joining a room, and exchanging messages.

use posthouse_crypto::room::{MessageKind, inspect};
use posthouse_spec::Epoch;
use posthouse_spec::room::Suite;

use crate::mls_rs::test_room::TestRoom;

#[test]
fn another_implementation_joins_by_a_welcome_and_talks() {
    let mut room = TestRoom::new();
    assert_eq!((room.observer.epoch(), room.observer.suite()), (Epoch(1), Suite::Classic));
    let homes: Vec<_> = room.observer.relays().iter().map(ToString::to_string).collect();
    assert_eq!(homes, ["a.example", "o.example"]);
    room.chat();
}

#[test]
fn messages_of_both_implementations_look_alike() {
    let mut room = TestRoom::new();
    let (ours, theirs) = (room.alice.encrypt("the same"), room.olga.encrypt("the same"));
    let (our_outside, their_outside) = (inspect(&ours).unwrap(), inspect(&theirs).unwrap());
    assert_eq!(our_outside, their_outside);
    assert_eq!(our_outside.kind, MessageKind::Application);
    assert_eq!(ours.len(), theirs.len(), "the length must not reveal the implementation");
}

#[test]
fn all_of_three_hear_each_other() {
    let mut room = TestRoom::with_bob();
    room.chat();
}

#[test]
fn a_message_from_before_a_commit_is_opened_after_it() {
    let mut room = TestRoom::with_bob();
    let (ours, theirs) = (room.alice.encrypt("before"), room.olga.encrypt("before"));
    let renewal = room.olga.commit(|commit| commit);
    room.apply_commit(&renewal.commit, &renewal.group_info);
    assert_eq!(room.olga.decrypt(&ours).unwrap().text, "before");
    assert_eq!(room.alice.decrypt(&theirs).text, "before");
    assert_eq!(room.bob.decrypt(&theirs).text, "before");
}

#[test]
fn messages_that_overtake_each_other_are_opened() {
    let mut room = TestRoom::new();
    let said: Vec<_> = ["one", "two", "three"].into_iter().map(|text| room.alice.encrypt(text)).collect();
    let answers: Vec<_> = ["one", "two", "three"].into_iter().map(|text| room.olga.encrypt(text)).collect();
    for (place, text) in [(2, "three"), (0, "one"), (1, "two")] {
        assert_eq!(room.olga.decrypt(&said[place]).unwrap().text, text);
        assert_eq!(room.alice.decrypt(&answers[place]).text, text);
    }
    assert!(room.olga.decrypt(&said[0]).is_err(), "a message must not be decrypted twice");
}
