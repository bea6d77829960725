//! Rooms that decrypt without the device's keys.

use posthouse_crypto::room::member::Room;
use posthouse_spec::Domain;

use crate::support::{Pair, SUITES};

fn relay(domain: &str) -> Domain {
    domain.parse().expect("a domain")
}

/// Moves the room to its next epoch.
fn renew(pair: &mut Pair) {
    let renewal = pair.alice_room.renew(&mut pair.alice.keys).expect("a commit");
    pair.alice_room.merge_own(&mut pair.alice.keys).expect("it waits");
    pair.bob_room.apply(&mut pair.bob.keys, &renewal.commit).expect("Bob follows");
}

#[test]
fn a_loan_uses_up_exactly_the_keys_of_the_accepted_messages() {
    for suite in SUITES {
        let mut pair = Pair::new(suite);
        let late = pair.alice_room.seal(&mut pair.alice.keys, b"late").unwrap();
        renew(&mut pair);
        let Pair { mut alice, mut bob, mut alice_room, bob_room, .. } = pair;
        let sealed = [b"one", b"two"].map(|text| alice_room.seal(&mut alice.keys, text).unwrap());
        bob.flush();

        let (lent, one) = bob_room.lend(&bob.keys).open_from(&relay("a.example"), &sealed[0]).unwrap();
        let (lent, _two) = lent.open_from(&relay("a.example"), &sealed[1]).unwrap();
        assert_eq!(bob.flush(), 0);
        assert_eq!(one.accept(&mut bob.keys).content, b"one");
        bob.flush();
        bob.restart();

        let mut room = Room::load(&bob.keys, &lent.end().id()).unwrap();
        assert!(room.open(&mut bob.keys, &sealed[0]).is_err());
        assert_eq!(room.open(&mut bob.keys, &sealed[1]).unwrap().content, b"two");
        assert_eq!(room.open(&mut bob.keys, &late).unwrap().content, b"late");
    }
}

#[test]
fn a_loan_ends_at_a_message_that_needs_the_keys_of_the_device() {
    let mut pair = Pair::new(SUITES[0]);
    let late = pair.alice_room.seal(&mut pair.alice.keys, b"late").unwrap();
    renew(&mut pair);
    let current = pair.alice_room.seal(&mut pair.alice.keys, b"current").unwrap();
    for (origin, sealed) in [("a.example", &late), ("c.example", &current)] {
        let mut room = Room::load(&pair.bob.keys, &pair.bob_room.id()).unwrap();
        let lent = Room::load(&pair.bob.keys, &room.id()).unwrap().lend(&pair.bob.keys);
        assert!(lent.open_from(&relay(origin), sealed).is_none());
        assert!(room.open_from(&mut pair.bob.keys, &relay("a.example"), sealed).is_ok());
    }
}
