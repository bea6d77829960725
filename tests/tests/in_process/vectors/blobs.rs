//! Encrypted files: their chunks, their list and their read token.

use posthouse_crypto::{BlobOpener, BlobSealer, BlobSecret, SealedChunk, open_list};
use posthouse_spec::blob::BlobShape;
use posthouse_spec::limits::BLOB_CHUNK;
use serde_json::{Value, json};

/// Number of bytes that a vector contains from each end of a chunk.
const EDGE: usize = 48;
/// Size of the smallest file with a list, bytes.
const TWO_CHUNKS: usize = BLOB_CHUNK + 1;

fn secret(seed: u8) -> BlobSecret {
    BlobSecret::from_slice(&[seed; 32]).unwrap()
}

fn shape(size: usize) -> BlobShape {
    BlobShape::of_file(size as u64).unwrap()
}

/// Encrypts the file whose byte at position `i` is `i mod 251`. Returns its chunks with content, and its list.
fn seal(seed: u8, size: usize) -> (Vec<SealedChunk>, Option<SealedChunk>) {
    let file: Vec<u8> = (0..size).map(|at| (at % 251) as u8).collect();
    let mut sealer = BlobSealer::new(secret(seed), shape(size));
    let opener = BlobOpener::new(&secret(seed), size as u64).unwrap();
    let (mut parts, mut chunks) = (file.chunks(BLOB_CHUNK), Vec::new());
    for number in 0..shape(size).data_chunks() {
        let part = parts.next().unwrap_or_default();
        let chunk = sealer.next_chunk(part).unwrap();
        assert!(opener.chunk(number, &chunk.bytes).unwrap().as_slice() == part);
        chunks.push(chunk);
    }
    (chunks, sealer.finish().unwrap().1)
}

pub(crate) fn good() -> Vec<Value> {
    let cases = [
        ("empty", 0x41, 0),
        ("two-segments", 0x42, 70_000),
        ("one-full-chunk", 0x43, BLOB_CHUNK),
        ("two-chunks", 0x44, TWO_CHUNKS),
    ];
    let chunk = |SealedChunk { name, bytes }: &SealedChunk| {
        let (begins, ends) = (hex::encode(&bytes[..EDGE]), hex::encode(&bytes[bytes.len() - EDGE..]));
        json!({ "name": name.to_string(), "length": bytes.len(), "begins": begins, "ends": ends })
    };
    let entry = |(name, seed, size): (&str, u8, usize)| {
        let ((chunks, list), token) = (seal(seed, size), secret(seed).read_token());
        json!({
            "name": name,
            "secret": hex::encode(secret(seed).as_bytes()),
            "size": size,
            "padded": shape(size).content(),
            "read_token": hex::encode(token.as_bytes()),
            "read_token_sha256": hex::encode(token.hash().as_bytes()),
            "chunks": chunks.iter().map(chunk).collect::<Vec<_>>(),
            "list": list.as_ref().map(|list| hex::encode(&list.bytes)),
            "blob": list.as_ref().unwrap_or(&chunks[0]).name.to_string(),
        })
    };
    cases.into_iter().map(entry).collect()
}

/// Lists that must be refused for a file of this size and secret, with the reason.
pub(crate) fn refused_lists() -> Vec<Value> {
    let list = seal(0x44, TWO_CHUNKS).1.unwrap().bytes;
    assert!(open_list(&secret(0x44), shape(TWO_CHUNKS), &list).is_some());
    let altered = |at: usize| {
        let mut bytes = list.clone();
        bytes[at] ^= 1;
        bytes
    };
    let cases = [
        ("altered-commitment", 0x44, TWO_CHUNKS, altered(0), "commitment"),
        ("another-secret", 0x45, TWO_CHUNKS, list.clone(), "commitment"),
        ("altered-name", 0x44, TWO_CHUNKS, altered(32), "tag"),
        ("cut-short", 0x44, TWO_CHUNKS, list[..list.len() - 1].to_vec(), "tag"),
        ("commitment-only", 0x44, TWO_CHUNKS, list[..32].to_vec(), "chunk-count"),
        ("larger-file", 0x44, 3 * BLOB_CHUNK, list.clone(), "chunk-count"),
    ];
    let entry = |(name, seed, size, bytes, rule): (&str, u8, usize, Vec<u8>, &str)| {
        assert!(open_list(&secret(seed), shape(size), &bytes).is_none(), "{name}");
        let secret = hex::encode(secret(seed).as_bytes());
        json!({ "name": name, "secret": secret, "size": size, "hex": hex::encode(bytes), "rule": rule })
    };
    cases.into_iter().map(entry).collect()
}
