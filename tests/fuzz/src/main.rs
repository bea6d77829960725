//! Fuzz targets for our own parsers. `POSTHOUSE_FUZZ_TARGET` chooses one, and its seeds are written to the folder
//! `POSTHOUSE_FUZZ_SEEDS`.
//!
//! The parser of backups is private to the client. So its files are compiled into this program, beside what they
//! import. That also spares a build of the whole client with counters.
#![no_main]
#![expect(dead_code, reason = "the targets use only the parsing half of the files that they include")]

// The backup's files take `sha256` from there.
extern crate self as posthouse_crypto;

mod backup;
mod imports;
mod wire;

#[path = "../../../client/src/vault"]
mod vault {
    pub(crate) mod db {
        pub(crate) mod cell;
    }
}

use std::path::Path;
use std::sync::LazyLock;

use posthouse_media::fuzz as media;
use posthouse_relay_turn::fuzz as turn;
use sha2::{Digest as _, Sha256};

/// A target: inputs to begin with, and what is done with each input.
struct Target {
    seeds: fn() -> Vec<Vec<u8>>,
    run: fn(&[u8]),
}

static TARGET: LazyLock<Target> =
    LazyLock::new(|| match std::env::var("POSTHOUSE_FUZZ_TARGET").unwrap_or_default().as_str() {
        "wire" => Target { seeds: wire::seeds, run: wire::run },
        "pictures" => Target { seeds: media::pictures, run: media::run_picture },
        "video" => Target { seeds: media::videos, run: media::run_file },
        "sound" => Target { seeds: media::sounds, run: media::run_sound },
        "backup" => Target { seeds: backup::seeds, run: backup::run },
        "turn" => Target { seeds: turn::seeds, run: turn::run },
        "whatsapp" => Target { seeds: || imports::seeds("wa-"), run: imports::run_whatsapp },
        "telegram" => Target { seeds: || imports::seeds("telegram"), run: imports::run_file },
        "signal" => Target { seeds: || imports::seeds("signal"), run: imports::run_file },
        "element" => Target { seeds: || imports::seeds("element"), run: imports::run_file },
        "slack" => Target { seeds: || imports::seeds("slack"), run: imports::run_slack },
        other => panic!("there is no target `{other}`: docs/develop/testing.md lists them"),
    });

libfuzzer_sys::fuzz_target!(init: write_seeds(), |input: &[u8]| (TARGET.run)(input));

fn write_seeds() {
    let Some(folder) = std::env::var_os("POSTHOUSE_FUZZ_SEEDS") else { return };
    for seed in (TARGET.seeds)() {
        std::fs::write(Path::new(&folder).join(hex::encode(sha256(&seed))), seed).unwrap();
    }
}

fn sha256(bytes: &[u8]) -> [u8; 32] {
    Sha256::digest(bytes).into()
}
