//! Files: upload, quotas, reading with the token, expiry.

use posthouse_crypto::{BlobSealer, BlobSecret, SealedChunk};
use posthouse_spec::BlobName;
use posthouse_spec::blob::BlobShape;
use posthouse_spec::client::http::{BLOB_TOKEN_HEADER, Base64};
use posthouse_spec::limits::BLOB_CHUNK;
use reqwest::Method;
use serde_json::{Value, json};

use crate::test_relay::{ApiResponse, TestAccount, TestRelay};

const DAY: u64 = 24 * 60 * 60 * 1000;

/// An encrypted file.
struct TestFile {
    secret: BlobSecret,
    length: u64,
    names: Vec<BlobName>,
    chunks: Vec<SealedChunk>,
}

impl TestFile {
    fn new(seed: u8, size: usize) -> Self {
        let secret = BlobSecret::from_slice(&[seed; 32]).unwrap();
        let shape = BlobShape::of_file(size as u64).unwrap();
        let mut sealer = BlobSealer::new(secret.clone(), shape);
        let content = vec![seed; size];
        let mut pieces = content.chunks(BLOB_CHUNK);
        let mut chunks: Vec<_> = (0..shape.data_chunks())
            .map(|_| sealer.next_chunk(pieces.next().unwrap_or_default()).unwrap())
            .collect();
        let (names, list) = sealer.finish().unwrap();
        if let Some(list) = list {
            chunks.insert(0, list);
        }
        Self { secret, length: shape.content(), names, chunks }
    }

    fn announcement(&self) -> Value {
        let names = self.names.iter().flat_map(|name| *name.as_bytes()).collect();
        json!({ "blob": self.names[0], "length": self.length, "token": self.secret.read_token().hash(),
            "chunks": Base64(names) })
    }

    fn path(&self, chunk: usize) -> String {
        format!("/v1/blobs/{}/{}", self.names[0], self.names[chunk])
    }
}

impl TestRelay {
    async fn put_chunk(&self, user: &TestAccount, file: &TestFile, chunk: usize) -> ApiResponse {
        let request = self.web.put(format!("{}{}", self.url, file.path(chunk)));
        self.ask(request.body(file.chunks[chunk].bytes.clone()), Some(&user.token)).await
    }

    async fn upload(&self, user: &TestAccount, file: &TestFile) {
        self.post("/v1/blobs", Some(&user.token), file.announcement()).await.ok();
        for chunk in 0..file.chunks.len() {
            assert_eq!(self.put_chunk(user, file, chunk).await.status, 204);
        }
        let done = self.post("/v1/blobs", Some(&user.token), file.announcement()).await.ok();
        assert_eq!(done["missing"], json!([]));
    }

    async fn read(&self, user: &TestAccount, file: &TestFile, chunk: usize, from: usize) -> (u16, Vec<u8>) {
        let request = self
            .web
            .get(format!("{}{}", self.url, file.path(chunk)))
            .header(BLOB_TOKEN_HEADER, hex::encode(file.secret.read_token().as_bytes()))
            .header("range", format!("bytes={from}-"))
            .bearer_auth(&user.token);
        let response = request.send().await.unwrap();
        (response.status().as_u16(), response.bytes().await.unwrap().to_vec())
    }
}

#[tokio::test]
async fn an_interrupted_upload_goes_on_with_what_is_missing() {
    let relay = TestRelay::start().await;
    let (alice, bob) = (relay.register("alice").await, relay.register("bob").await);
    let file = TestFile::new(1, 2 * BLOB_CHUNK + 5);
    let status = relay.post("/v1/blobs", Some(&alice.token), file.announcement()).await.ok();
    assert_eq!(status["missing"], json!([0, 1, 2, 3]));
    for chunk in [2, 0, 2] {
        assert_eq!(relay.put_chunk(&alice, &file, chunk).await.status, 204);
    }
    let status = relay.post("/v1/blobs", Some(&alice.token), file.announcement()).await.ok();
    assert_eq!(status["missing"], json!([1, 3]));
    // Another account can neither add to the file nor read it without the token.
    relay.put_chunk(&bob, &file, 1).await.assert_error(404, "not-found");
    relay.get(&file.path(0), Some(&bob.token)).await.assert_error(400, "malformed");
    relay.upload(&alice, &file).await;
    let (status, bytes) = relay.read(&bob, &file, 3, 100).await;
    assert_eq!((status, &bytes[..]), (206, &file.chunks[3].bytes[100..]));
    let other = TestFile { secret: BlobSecret::from_slice(&[9; 32]).unwrap(), ..file };
    assert_eq!(relay.read(&bob, &other, 0, 0).await.0, 404);
    relay.close().await;
}

#[tokio::test]
async fn only_the_announced_bytes_are_stored() {
    let relay = TestRelay::start().await;
    let alice = relay.register("alice").await;
    let mut file = TestFile::new(1, 70_000);
    relay.put_chunk(&alice, &file, 0).await.assert_error(404, "not-found");
    relay.post("/v1/blobs", Some(&alice.token), file.announcement()).await.ok();
    file.chunks[0].bytes[7] ^= 1;
    relay.put_chunk(&alice, &file, 0).await.assert_error(400, "malformed");
    file.chunks[0].bytes.push(0);
    relay.put_chunk(&alice, &file, 0).await.assert_error(413, "too-large");
    file.chunks[0].bytes.truncate(100);
    relay.put_chunk(&alice, &file, 0).await.assert_error(400, "malformed");
    for (key, value) in [("length", json!(100)), ("length", json!(1_u64 << 40)), ("chunks", json!("AAAA"))] {
        let mut wrong = file.announcement();
        wrong[key] = value;
        relay.post("/v1/blobs", Some(&alice.token), wrong).await.assert_error(400, "malformed");
    }
    relay.close().await;
}

#[tokio::test]
async fn quotas_are_told_before_anything_is_uploaded() {
    let relay = TestRelay::start_with(|config| {
        config.media.max_file_mb = 2;
        config.media.quota_mb_per_account = 3;
    })
    .await;
    let alice = relay.register("alice").await;
    let account = relay.get("/v1/account", Some(&alice.token)).await.ok();
    assert_eq!(account["media"]["max_file"], 2 << 20);
    assert_eq!((&account["media"]["quota"], &account["media"]["used"]), (&json!(3 << 20), &json!(0)));
    let large = TestFile::new(1, 3 * BLOB_CHUNK);
    relay.post("/v1/blobs", Some(&alice.token), large.announcement()).await.assert_error(413, "too-large");
    let first = TestFile::new(2, 2 * BLOB_CHUNK - 1000);
    relay.upload(&alice, &first).await;
    let second = TestFile::new(3, 2 * BLOB_CHUNK - 1000);
    let refused = relay.post("/v1/blobs", Some(&alice.token), second.announcement()).await;
    refused.assert_error(429, "quota-exceeded");
    // Giving a file up makes room.
    let gone = relay.delete(&format!("/v1/blobs/{}", first.names[0]), Some(&alice.token)).await;
    assert_eq!(gone.status, 204);
    relay.upload(&alice, &second).await;
    assert_eq!(relay.read(&alice, &first, 0, 0).await.0, 404);
    relay.close().await;
}

#[tokio::test]
async fn nobody_keeps_a_large_file_for_the_quota_of_a_small_one() {
    let relay = TestRelay::start().await;
    let (alice, bob) = (relay.register("alice").await, relay.register("bob").await);
    let file = TestFile::new(1, 900_000);
    relay.upload(&alice, &file).await;
    let mut small = file.announcement();
    small["length"] = json!(4096);
    relay.post("/v1/blobs", Some(&bob.token), small).await.assert_error(400, "malformed");
    relay.post("/v1/blobs", Some(&bob.token), file.announcement()).await.ok();
    let mut used = Vec::new();
    for user in [&alice, &bob] {
        used.push(relay.get("/v1/account", Some(&user.token)).await.ok()["media"]["used"].clone());
    }
    assert!(used[0].as_u64() > Some(900_000) && used[0] == used[1], "{used:?}");
    relay.close().await;
}

#[tokio::test]
async fn a_file_is_kept_as_long_as_somebody_wants_it() {
    let relay = TestRelay::start().await;
    let (alice, bob) = (relay.register("alice").await, relay.register("bob").await);
    let file = TestFile::new(1, 5000);
    relay.upload(&alice, &file).await;
    let keep = |token: [u8; 32]| {
        let request = relay.web.put(format!("{}/v1/blobs/{}", relay.url, file.names[0]));
        relay.ask(request.header(BLOB_TOKEN_HEADER, hex::encode(token)), Some(&bob.token))
    };
    keep([0; 32]).await.assert_error(404, "not-found");
    relay.advance_clock(30 * DAY);
    let bob_token = relay.log_in(&bob).await.ok()["token"].as_str().unwrap().to_owned();
    let request = relay.web.put(format!("{}/v1/blobs/{}", relay.url, file.names[0]));
    let token = hex::encode(file.secret.read_token().as_bytes());
    let kept = relay.ask(request.header(BLOB_TOKEN_HEADER, token), Some(&bob_token)).await.ok();
    assert_eq!(kept["missing"], json!([]));
    relay.close().await;
}

#[tokio::test]
async fn a_relay_may_store_no_files() {
    let relay = TestRelay::start_with(|config| config.media.total_gb = 0).await;
    let alice = relay.register("alice").await;
    assert_eq!(relay.get("/v1/account", Some(&alice.token)).await.ok().get("media"), None);
    let file = TestFile::new(1, 5000);
    relay.post("/v1/blobs", Some(&alice.token), file.announcement()).await.assert_error(403, "policy");
    relay.close().await;
}

#[tokio::test]
async fn a_deleted_file_may_come_back_and_a_refused_one_may_not() {
    let relay = TestRelay::start().await;
    let (alice, bob) = (relay.register("alice").await, relay.register("bob").await);
    let [file, other] = [1, 2].map(|seed| TestFile::new(seed, 70_000));
    relay.upload(&alice, &file).await;
    relay.upload(&alice, &other).await;
    relay.upload(&bob, &file).await;
    let admin = async |method, path: &str| relay.local(method, path, json!({ "note": "case 4711" })).await;
    let usage = async || {
        let all = admin(Method::GET, "/media").await.unwrap();
        let one = |entry: &Value| (entry["alias"].to_string(), entry["files"].as_u64().unwrap());
        all.as_array().unwrap().iter().map(one).collect::<Vec<_>>()
    };
    let [by_alice, by_bob] = ["alice", "bob"].map(|name| format!("\"{name}@a.localhost\""));
    assert_eq!(usage().await, [(by_alice, 2), (by_bob.clone(), 1)]);

    let name = file.names[0].to_string();
    let on_disk = relay.data().join("media").join(&name[..2]).join(format!("{name}.{name}"));
    let path = format!("/media/{name}");
    assert!(on_disk.exists());
    assert_eq!(admin(Method::DELETE, &path).await.unwrap()["accounts"], 2);
    assert!(!on_disk.exists() && admin(Method::DELETE, &path).await.unwrap_err().contains("does not have"));
    assert_eq!(relay.read(&alice, &file, 0, 0).await.0, 404);
    relay.upload(&bob, &file).await;

    let unfinished = TestFile::new(3, 70_000);
    relay.post("/v1/blobs", Some(&alice.token), unfinished.announcement()).await.ok();
    admin(Method::PUT, &format!("/media/{}/refusal", unfinished.names[0])).await.unwrap();
    relay.put_chunk(&alice, &unfinished, 0).await.assert_error(404, "not-found");
    relay.post("/v1/blobs", Some(&alice.token), unfinished.announcement()).await.assert_error(403, "policy");

    let refusal = format!("{path}/refusal");
    assert_eq!(admin(Method::PUT, &refusal).await.unwrap()["refused"]["note"], "case 4711");
    assert!(!on_disk.exists());
    let refused = relay.post("/v1/blobs", Some(&alice.token), file.announcement()).await;
    refused.assert_error(403, "policy");
    assert!(refused.body["detail"].as_str().unwrap().contains("the administrator of a.localhost"));
    let token = hex::encode(file.secret.read_token().as_bytes());
    let keep = relay.web.put(format!("{}/v1/blobs/{name}", relay.url)).header(BLOB_TOKEN_HEADER, token);
    relay.ask(keep, Some(&bob.token)).await.assert_error(403, "policy");
    assert_eq!(relay.read(&bob, &file, 0, 0).await.0, 403);
    let all = admin(Method::GET, "/media/refused").await.unwrap();
    assert!(all.as_array().unwrap().len() == 2 && all.to_string().contains(&name), "{all}");

    admin(Method::DELETE, &refusal).await.unwrap();
    assert!(admin(Method::DELETE, &refusal).await.unwrap_err().contains("media refused"));
    relay.upload(&bob, &file).await;
    assert_eq!(admin(Method::DELETE, "/accounts/alice/media").await.unwrap()["files"], 1);
    assert_eq!(usage().await, [(by_bob, 1)]);
    assert_eq!(relay.read(&bob, &file, 0, 0).await.0, 206);
    assert!(admin(Method::GET, "/media/roses.jpg").await.unwrap_err().contains("64 hexadecimal digits"));
    relay.close().await;
}

#[tokio::test]
async fn the_last_space_is_reserved_for_accounts_with_few_files() {
    const MIB: u64 = 1024 * 1024;
    let relay =
        TestRelay::start_with(|config| (config.media.total_gb, config.media.min_free_gb) = (1, 0)).await;
    let (alice, bob) = (relay.register("alice").await, relay.register("bob").await);
    // An announced file counts before it is uploaded.
    let announce = async |token: &str, seed: u8, mib: u64| {
        let chunks = BlobShape::of_content(mib * MIB).unwrap().chunks();
        let (blob, chunks) = (BlobName::new([seed; 32]), Base64(vec![seed; chunks * BlobName::LEN]));
        let body = json!({ "blob": blob, "length": mib * MIB, "token": "00".repeat(32), "chunks": chunks });
        relay.post("/v1/blobs", Some(token), body).await
    };
    announce(&alice.token, 1, 704).await.ok();
    let refused = announce(&alice.token, 2, 128).await;
    assert!(refused.body.to_string().contains("nearly full"), "{}", refused.body);
    refused.assert_error(429, "quota-exceeded");
    announce(&bob.token, 3, 56).await.ok();
    announce(&bob.token, 4, 16).await.assert_error(429, "quota-exceeded");
    announce(&relay.register("carol").await.token, 5, 16).await.ok();
    // An upload that has begun can be completed.
    announce(&alice.token, 1, 704).await.ok();
    relay.close().await;
}
