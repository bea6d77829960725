//! Test vectors with real keys: `spec/vectors/signed.json`. All keys come from fixed seeds, so that
//! other implementations can reproduce the vectors. The test compares the file, and writes it only
//! if `POSTHOUSE_BLESS=1` is set.

mod blobs;
mod chains;
mod containers;
mod keys;

use std::path::PathBuf;

use serde_json::{Value, json};

const ABOUT: &str = "Real keys, made from the seeds under `keys`: signed containers, account chains (good, broken by \
                     the named rule, long ones that grow, and forks), safety numbers, recovery codes, message ids and \
                     encrypted files.";

fn file() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../spec/vectors/signed.json")
}

fn made() -> Value {
    json!({
        "about": ABOUT,
        "keys": keys::keys(),
        "vectors": containers::good(),
        "refused": containers::refused(),
        "chains": chains::good(),
        "broken_chains": chains::broken(),
        "growing_chains": chains::growth(),
        "better_chains": chains::choices(),
        "manifests": containers::manifests(),
        "safety_numbers": chains::safety_numbers(),
        "recovery_codes": keys::recovery_codes(),
        "bad_recovery_codes": keys::bad_recovery_codes(),
        "message_ids": keys::message_ids(),
        "blobs": blobs::good(),
        "refused_blob_lists": blobs::refused_lists(),
    })
}

#[test]
fn the_signed_vectors_are_what_the_code_makes() {
    let mut expected = serde_json::to_string_pretty(&made()).unwrap();
    expected.push('\n');
    if std::env::var_os("POSTHOUSE_BLESS").is_some_and(|value| value == "1") {
        std::fs::write(file(), expected).unwrap();
        return;
    }
    let found = std::fs::read_to_string(file()).unwrap_or_default();
    assert!(
        found == expected,
        "{} differs from what the code produces.\nA changed byte is a changed protocol: if this is intended, run the test with \
         POSTHOUSE_BLESS=1 and describe the change in the changelog.",
        file().display()
    );
}
