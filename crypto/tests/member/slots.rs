//! Slots and ephemerals: who can decrypt them, and who sent them.

use posthouse_crypto::room::member::SlotKey;
use posthouse_spec::cbor::List;
use posthouse_spec::limits::{MAX_RECEIPTS, MAX_SLOT};
use posthouse_spec::slot::{EphemeralBody, LastSeen, Receipt, Receipts, SlotBody};
use posthouse_spec::{Epoch, MessageStub, SlotVersion};

use crate::support::{NOW, Pair, SUITES, rng};

fn seen() -> SlotBody {
    SlotBody::LastSeen(LastSeen { at: Some(NOW) })
}

#[test]
fn a_slot_is_its_writers_word_for_the_room() {
    for suite in SUITES {
        let pair = Pair::new(suite);
        let key = pair.alice_room.slot_key(&pair.alice.keys).expect("Alice is in the room");
        let sealed =
            pair.alice_room.seal_slot(&key, SlotVersion(3), seen(), &mut rng(1)).expect("it encrypts");
        let theirs = pair.bob_room.slot_key(&pair.bob.keys).expect("so is Bob");
        assert_eq!(theirs.as_bytes(), key.as_bytes());
        let opened = pair.bob_room.open_slot(&theirs, Epoch(1), &sealed).expect("Bob decrypts it");
        assert_eq!(opened.writer.account, pair.alice.account.id());
        assert_eq!((opened.content.version, opened.content.body), (SlotVersion(3), seen()));

        // It is invalid in another epoch, with another key, or if it was altered.
        assert!(pair.bob_room.open_slot(&theirs, Epoch(2), &sealed).is_err());
        assert!(pair.bob_room.open_slot(&SlotKey::from_bytes([1; 32]), Epoch(1), &sealed).is_err());
        for at in [0, 30, sealed.len() - 1] {
            let mut altered = sealed.clone();
            altered[at] ^= 1;
            assert!(pair.bob_room.open_slot(&theirs, Epoch(1), &altered).is_err(), "byte {at}");
        }
        assert!(pair.bob_room.open_slot(&theirs, Epoch(1), &[]).is_err());
    }
}

#[test]
fn the_longest_receipts_fit_a_slot_and_short_ones_show_no_length() {
    let pair = Pair::new(SUITES[0]);
    let key = pair.alice_room.slot_key(&pair.alice.keys).expect("a key");
    let stub = MessageStub::new([0xff; 16]);
    let sealed = |count: usize| {
        let receipt = Receipt { leaf: 999, delivered: stub, read: Some(stub) };
        let newest = List::new(vec![receipt; count]).expect("within the limit");
        let body = SlotBody::Receipts(Receipts { newest });
        pair.alice_room.seal_slot(&key, SlotVersion(u64::MAX >> 2), body, &mut rng(1)).expect("it fits").len()
    };
    assert_eq!((sealed(0), sealed(1), sealed(4)), (512, 512, 512));
    assert_eq!(sealed(MAX_RECEIPTS), MAX_SLOT);
}

#[test]
fn a_longer_ephemeral_is_padded_to_the_next_size() {
    let pair = Pair::new(SUITES[0]);
    let (call, session) = (posthouse_spec::CallId::new([1; 8]), posthouse_spec::CallSession::new([2; 8]));
    let beacon =
        EphemeralBody::Call(posthouse_spec::call::CallBeacon { call, session, rings: true, is_new: false });
    for (body, len) in [(EphemeralBody::Typing(true), 64), (beacon, 128)] {
        let sealed =
            pair.alice_room.seal_ephemeral(&pair.alice.keys, &body, &mut rng(3)).expect("it encrypts");
        let home = "a.example".parse().expect("a domain");
        let (_, opened) = pair.bob_room.open_ephemeral(&pair.bob.keys, &home, &sealed).expect("it decrypts");
        assert_eq!((sealed.len(), opened), (len, body));
    }
}

#[test]
fn an_ephemeral_says_whose_it_is_and_leaves_no_gap() {
    for suite in SUITES {
        let mut pair = Pair::new(suite);
        let home = "a.example".parse().expect("a domain");
        let typing = EphemeralBody::Typing(true);
        for _ in 0..3 {
            pair.alice_room.seal_ephemeral(&pair.alice.keys, &typing, &mut rng(2)).expect("nobody gets this");
        }
        let sealed =
            pair.alice_room.seal_ephemeral(&pair.alice.keys, &typing, &mut rng(3)).expect("it encrypts");
        let (who, body) = pair.bob_room.open_ephemeral(&pair.bob.keys, &home, &sealed).expect("it decrypts");
        assert_eq!((who.account, body), (pair.alice.account.id(), typing));
        assert!(
            pair.alice_room.open_ephemeral(&pair.alice.keys, &home, &sealed).is_err(),
            "one's own is no news"
        );
        let other = "b.example".parse().expect("a domain");
        assert!(
            pair.bob_room.open_ephemeral(&pair.bob.keys, &other, &sealed).is_err(),
            "nobody there sent it"
        );

        let message = pair.alice_room.seal(&mut pair.alice.keys, b"Dear Bob").expect("Alice encrypts");
        assert!(pair.bob_room.open(&mut pair.bob.keys, &message).is_ok());
    }
}
