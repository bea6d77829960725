//! Finding the hint in an encrypted message.

use posthouse_spec::Cbor as _;
use posthouse_spec::cbor::Octets;
use posthouse_spec::hint::Hint;
use posthouse_spec::limits::{HINT_PREFIX, MAX_MENTION_TAGS};
use proptest::prelude::*;

/// Returns the beginning of a PrivateMessage, up to the end of its authenticated data.
fn message(data: &[u8]) -> Vec<u8> {
    let [high, low] = u16::try_from(data.len()).unwrap().to_be_bytes();
    let len = if data.len() < 64 { vec![low] } else { vec![0x40 | high, low] };
    [&[0_u8, 1, 0, 2, 32][..], &[7; 32], &[0; 8], &[1], &len, data].concat()
}

#[test]
fn a_hint_is_read_from_the_beginning_of_a_message() {
    assert_eq!(hex::encode(Hint::SILENT.to_cbor()), "a101f4");
    assert_eq!(hex::encode(Hint::RINGS.to_cbor()), "a201f521f5");
    let longest = Hint { mentions: Some(Octets::new(vec![9; MAX_MENTION_TAGS]).unwrap()), ..Hint::WAKES };
    for hint in [Hint::SILENT, Hint::WAKES, Hint::RINGS, longest] {
        let mut message = message(&hint.to_cbor());
        assert_eq!(Hint::of_message(&message), hint);
        message.resize(4 * HINT_PREFIX, 0xff);
        assert_eq!(Hint::of_message(&message), hint);
    }
}

#[test]
fn a_hint_with_an_unknown_extension_keeps_its_meaning() {
    // {1: false, -24: 1} and {1: true, -24: 1}
    assert_eq!(Hint::of_message(&message(&hex::decode("a201f43701").unwrap())), Hint::SILENT);
    assert_eq!(Hint::of_message(&message(&hex::decode("a201f53701").unwrap())), Hint::WAKES);
}

#[test]
fn a_message_without_a_readable_hint_wakes() {
    // None, no record, and {1: false, 2: 1} with an unknown critical field.
    for data in ["", "00", "a201f40201"] {
        assert_eq!(Hint::of_message(&message(&hex::decode(data).unwrap())), Hint::WAKES, "{data}");
    }
    let silent = message(&Hint::SILENT.to_cbor());
    for len in 0..silent.len() {
        assert_eq!(Hint::of_message(&silent[..len]), Hint::WAKES, "{len} bytes");
    }
}

proptest! {
    #[test]
    fn a_hint_is_sought_in_any_bytes_without_a_panic(rest in prop::collection::vec(any::<u8>(), 0..160)) {
        let bytes = [&[0_u8, 1, 0, 2][..], &rest].concat();
        let is_silent = !Hint::of_message(&bytes).wakes;
        prop_assert!(!is_silent || rest.contains(&0xf4));
    }
}
