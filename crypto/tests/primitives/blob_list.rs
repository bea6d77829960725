//! Properties of the list of a blob's chunks. `POSTHOUSE_SEED` repeats a run.

use posthouse_crypto::{BlobSecret, Segment, StreamKey, open_list};
use posthouse_spec::blob::BlobShape;
use posthouse_spec::limits::{BLOB_CHUNK, MAX_BLOB_CHUNK, MAX_BLOB_CHUNKS};
use posthouse_spec::{BlobName, labels};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};

/// Number of random lists in each test.
const CASES: usize = 16;
/// Length of the content of a segment, and of an encrypted segment, bytes.
const SEGMENT: usize = 64 * 1024;
const SEALED_SEGMENT: usize = SEGMENT + 16;
/// Length of the commitment that precedes the first segment, bytes.
const COMMITMENT: usize = 32;
/// Numbers of names at the limits of a list and of a segment.
const EDGES: [usize; 7] = [2, 2047, 2048, 2049, 4096, MAX_BLOB_CHUNKS - 1, MAX_BLOB_CHUNKS];

#[expect(clippy::print_stdout, reason = "a failed test shows its seed")]
fn seeded() -> StdRng {
    let seed = std::env::var("POSTHOUSE_SEED").ok().and_then(|seed| seed.parse().ok());
    let seed = seed.unwrap_or_else(rand::random);
    println!("POSTHOUSE_SEED={seed}");
    StdRng::seed_from_u64(seed)
}

fn random_bytes(rng: &mut StdRng, len: usize) -> Vec<u8> {
    let mut bytes = vec![0; len];
    rng.fill(&mut bytes[..]);
    bytes
}

/// Returns the edges, and random numbers of names. Small ones are more likely.
fn counts(rng: &mut StdRng) -> Vec<usize> {
    let random = |_| {
        let most = 1_usize << rng.random_range(1..=13);
        rng.random_range(2..=most)
    };
    EDGES.into_iter().chain((0..CASES).map(random)).collect()
}

fn shape(names: usize) -> BlobShape {
    BlobShape::of_content((names * BLOB_CHUNK) as u64).expect("the number is within the limit")
}

/// Encrypts any content as `spec/media.md` describes it. A sender has the secret, so it can make such a list.
fn seal(secret: &BlobSecret, label: &str, content: &[u8]) -> Vec<u8> {
    let key = StreamKey::derive(label, b"", secret.as_bytes());
    let mut sealed = key.commitment().to_vec();
    let count = content.len().div_ceil(SEGMENT) as u64;
    for (number, part) in (0..).zip(content.chunks(SEGMENT)) {
        let segment = if number + 1 == count { Segment::Last(number) } else { Segment::Inner(number) };
        sealed.extend(key.seal(segment, part).expect("a segment is short"));
    }
    sealed
}

#[test]
fn a_list_opens_to_its_names_and_fits_into_a_chunk() {
    let mut rng = seeded();
    for count in counts(&mut rng) {
        let (secret, content) =
            (BlobSecret::generate(&mut rng), random_bytes(&mut rng, count * BlobName::LEN));
        let sealed = seal(&secret, labels::BLOB_LIST, &content);
        assert!(
            sealed.len() == shape(count).sealed_len(0) && sealed.len() <= MAX_BLOB_CHUNK,
            "{count} names"
        );
        let names = open_list(&secret, shape(count), &sealed).unwrap();
        let expected = content.chunks(BlobName::LEN);
        assert!(names.iter().map(|name| name.as_bytes().as_slice()).eq(expected), "{count} names");
    }
}

#[test]
fn every_change_of_a_list_is_refused() {
    let mut rng = seeded();
    for count in counts(&mut rng) {
        let (secret, content) =
            (BlobSecret::generate(&mut rng), random_bytes(&mut rng, count * BlobName::LEN));
        let sealed = seal(&secret, labels::BLOB_LIST, &content);
        let refuses = |change: &str, bytes: &[u8]| {
            assert!(open_list(&secret, shape(count), bytes).is_none(), "{change}, {count} names");
        };
        // Each byte of the shortest list, and some of the others.
        let positions: Vec<usize> = match count {
            2 => (0..sealed.len()).collect(),
            _ => vec![0, COMMITMENT, rng.random_range(0..sealed.len()), sealed.len() - 1],
        };
        for at in positions {
            let mut flipped = sealed.clone();
            flipped[at] ^= 1_u8 << rng.random_range(0..8);
            refuses("a flipped bit", &flipped);
            refuses("cut short", &sealed[..at]);
            refuses("a missing byte", &[&sealed[..at], &sealed[at + 1..]].concat());
        }
        refuses("an appended byte", &[sealed.as_slice(), &[0]].concat());
        refuses("the key of the content", &seal(&secret, labels::BLOB_STREAM, &content));
        refuses("another secret", &seal(&BlobSecret::generate(&mut rng), labels::BLOB_LIST, &content));
        if sealed.len() > COMMITMENT + SEALED_SEGMENT {
            let mut moved = sealed.clone();
            moved[COMMITMENT..].rotate_left(SEALED_SEGMENT);
            refuses("moved segments", &moved);
            // Even for a file of the size that the remaining names would fit.
            let first = &sealed[..COMMITMENT + SEALED_SEGMENT];
            assert!(open_list(&secret, shape(SEGMENT / BlobName::LEN), first).is_none(), "{count} names");
        }
    }
}

#[test]
fn a_sender_cannot_name_more_or_fewer_chunks_than_its_file_has() {
    let mut rng = seeded();
    for count in counts(&mut rng) {
        let (secret, right) = (BlobSecret::generate(&mut rng), count * BlobName::LEN);
        let content = random_bytes(&mut rng, right + BlobName::LEN);
        for len in [0, rng.random_range(0..right), right - BlobName::LEN, right - 1, right + 1, content.len()]
        {
            let sealed = seal(&secret, labels::BLOB_LIST, &content[..len]);
            assert!(open_list(&secret, shape(count), &sealed).is_none(), "{len} bytes for {count} names");
        }
    }
    assert!(BlobShape::of_content((MAX_BLOB_CHUNKS * BLOB_CHUNK) as u64 + 1).is_none());
}

#[test]
fn arbitrary_bytes_are_refused() {
    let mut rng = seeded();
    for count in counts(&mut rng) {
        let secret = BlobSecret::generate(&mut rng);
        let commitment = seal(&secret, labels::BLOB_LIST, b"");
        for len in [rng.random_range(0..64), shape(count).sealed_len(0) - COMMITMENT, SEALED_SEGMENT + 1] {
            let bytes = random_bytes(&mut rng, len);
            assert!(open_list(&secret, shape(count), &bytes).is_none());
            assert!(open_list(&secret, shape(count), &[commitment.as_slice(), &bytes].concat()).is_none());
        }
    }
}
