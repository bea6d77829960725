//! Every type of the wire format. The first byte of an input chooses the type.

#[path = "../../../spec/tests/wire/kinds.rs"]
mod kinds;

use serde_json::Value;

/// Returns the test vectors, also the malformed ones.
pub(crate) fn seeds() -> Vec<Vec<u8>> {
    assert!(kinds::all().count() <= 256, "one byte chooses the type");
    let mut seeds = Vec::new();
    for entry in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../spec/vectors")).unwrap() {
        let file: Value = serde_json::from_slice(&std::fs::read(entry.unwrap().path()).unwrap()).unwrap();
        let vectors = file.as_object().unwrap().values().filter_map(Value::as_array).flatten();
        seeds.extend(vectors.filter_map(|vector| {
            let kind = kinds::all().position(|kind| vector["type"] == kind.name)?;
            Some([vec![kind as u8], hex::decode(vector["hex"].as_str()?).ok()?].concat())
        }));
    }
    assert!(seeds.len() >= kinds::all().count(), "every type has a vector");
    seeds
}

/// Decodes a value. What is encoded from it can be decoded, and does not change any more.
pub(crate) fn run(input: &[u8]) {
    let Some((number, bytes)) = input.split_first() else { return };
    let Some(kind) = kinds::all().nth(usize::from(*number)) else { return };
    if let Ok(again) = (kind.recode)(bytes) {
        assert!(again == bytes || again.len() < bytes.len(), "{} has two encodings", kind.name);
        assert_eq!((kind.recode)(&again).as_ref(), Ok(&again), "{}", kind.name);
    }
}
