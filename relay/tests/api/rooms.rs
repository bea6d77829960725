//! Errors of the room endpoints. `tests/tests/in_process/rooms` tests working rooms, because they need MLS
//! members.

use posthouse_spec::cbor::Octets;
use posthouse_spec::client::http::Base64;
use posthouse_spec::room::{CommitClaim, CommitUpload};
use posthouse_spec::{CommitHash, Epoch, RoomId};
use serde_json::json;

use crate::test_relay::TestRelay;

#[tokio::test]
async fn a_room_that_nobody_founded_is_unknown() {
    let relay = TestRelay::start().await;
    let alice = relay.register("alice").await;
    let room = RoomId::new([9; 32]);
    let path = format!("/v1/rooms/{room}");
    relay.get(&path, Some(&alice.token)).await.assert_error(404, "unknown-room");
    relay.get("/v1/rooms/9", Some(&alice.token)).await.assert_error(400, "malformed");
    relay.get(&path, None).await.assert_error(401, "unauthenticated");
    relay.get(&format!("{path}/entrance"), Some(&alice.token)).await.assert_error(403, "not-a-member");
    relay.get(&format!("{path}/commits?from=3"), Some(&alice.token)).await.assert_error(403, "not-a-member");
    relay.get(&format!("{path}/commits"), Some(&alice.token)).await.assert_error(400, "malformed");

    let claim = alice.device.sign(&CommitClaim { room, epoch: Epoch(0), commit: CommitHash::new([1; 32]) });
    let upload = CommitUpload {
        claim,
        commit: Octets::new(vec![1]).unwrap(),
        welcome: None,
        group_info: None,
        proofs: None,
    };
    let body = json!({ "upload": Base64::of(&upload) });
    let commits = format!("{path}/commits");
    relay.post(&commits, Some(&alice.token), body.clone()).await.assert_error(404, "unknown-room");
    let other = format!("/v1/rooms/{}/commits", RoomId::new([8; 32]));
    relay.post(&other, Some(&alice.token), body).await.assert_error(400, "malformed");
    relay.post(&commits, Some(&alice.token), json!({ "upload": "AA" })).await.assert_error(400, "malformed");
    relay.close().await;
}

#[tokio::test]
async fn an_invalid_group_founds_no_room() {
    let relay = TestRelay::start().await;
    let alice = relay.register("alice").await;
    let path = format!("/v1/rooms/{}", RoomId::new([9; 32]));
    let answer = relay.put(&path, Some(&alice.token), json!({ "group_info": Base64(vec![1, 2, 3]) })).await;
    assert!((400..500).contains(&answer.status), "{}", answer.body);
    relay.put(&path, Some(&alice.token), json!({})).await.assert_error(400, "malformed");
    relay.close().await;
}
