//! Registration.

use posthouse_crypto::verify;
use posthouse_spec::Signed;
use posthouse_spec::account::AliasBinding;
use posthouse_spec::client::http::Base64;
use posthouse_spec::manifest::Manifest;
use serde_json::json;

use crate::test_relay::{NOW, TestAccount, TestRelay};

#[tokio::test]
async fn an_account_gets_its_alias_bound_by_the_relay_and_a_repeat_gets_the_same() {
    let relay = TestRelay::start().await;
    let alice = TestAccount::new("alice", &relay.domain());
    let first = relay.post("/v1/accounts", None, alice.registration(None)).await.ok();
    let binding: Base64 = serde_json::from_value(first["binding"].clone()).unwrap();
    let binding: Signed<AliasBinding> = binding.read().unwrap();
    let manifest =
        relay.web.get(format!("{}/.well-known/posthouse/manifest", relay.url)).send().await.unwrap();
    let manifest: Signed<Manifest> = Signed::from_bytes(manifest.bytes().await.unwrap()).unwrap();
    let manifest = posthouse_crypto::follow(&relay.domain(), None, &manifest).unwrap();
    let binding = verify(&binding, &manifest.ordering).unwrap();
    assert_eq!((binding.bound, binding.claim.peek().unwrap().alias), (NOW, alice.alias.clone()));

    relay.advance_clock(5_000);
    let again = relay.post("/v1/accounts", None, alice.registration(None)).await.ok();
    assert_eq!(first, again);
    relay.close().await;
}

#[tokio::test]
async fn a_name_belongs_to_the_first_who_takes_it() {
    let relay = TestRelay::start().await;
    relay.register("alice").await;
    let other = TestAccount::new("alice", &relay.domain());
    relay.post("/v1/accounts", None, other.registration(None)).await.assert_error(409, "alias-taken");
    relay.close().await;
}

#[tokio::test]
async fn a_registration_needs_the_accounts_own_signature_for_this_relay() {
    let relay = TestRelay::start().await;
    let alice = TestAccount::new("alice", &relay.domain());
    let eve = TestAccount::new("eve", &relay.domain());
    let away = TestAccount::new("alice", &"b.localhost".parse().unwrap());

    let strangers = json!({ "chain": alice.chain(), "claim": Base64::of(&eve.claim()) });
    relay.post("/v1/accounts", None, strangers).await.assert_error(422, "invalid-signature");
    relay.post("/v1/accounts", None, away.registration(None)).await.assert_error(422, "invalid-signature");
    let mut elsewhere = TestAccount::new("alice", &relay.domain());
    elsewhere.alias.domain = "b.localhost".parse().unwrap();
    relay
        .post("/v1/accounts", None, elsewhere.registration(None))
        .await
        .assert_error(422, "invalid-signature");
    let garbage = json!({ "chain": Base64(vec![0xff]), "claim": Base64::of(&alice.claim()) });
    relay.post("/v1/accounts", None, garbage).await.assert_error(400, "malformed");
    relay.close().await;
}

#[tokio::test]
async fn a_closed_relay_takes_nobody() {
    let relay = TestRelay::start_with(|config| config.registration = "closed".into()).await;
    let alice = TestAccount::new("alice", &relay.domain());
    relay.post("/v1/accounts", None, alice.registration(None)).await.assert_error(403, "registration-closed");
    relay.close().await;
}

#[tokio::test]
async fn an_invite_is_good_as_often_as_it_says_and_beside_a_running_relay() {
    let folder = tempfile::tempdir().unwrap();
    let data = folder.path().join("data");
    let relay = TestRelay::start_with(|config| {
        config.registration = "invite".into();
        config.data = data.clone();
    })
    .await;
    let output = tokio::process::Command::new(env!("CARGO_BIN_EXE_posthouse-relay"))
        .args(["invite", "--uses", "1", "--expires-days", "20000", "--domain", "a.localhost", "--data"])
        .arg(&data)
        .output()
        .await
        .unwrap();
    assert!(!output.status.success(), "the number of days must be limited");
    let output = tokio::process::Command::new(env!("CARGO_BIN_EXE_posthouse-relay"))
        .args(["invite", "--uses", "1", "--expires-days", "3650", "--domain", "a.localhost", "--data"])
        .arg(&data)
        .output()
        .await
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    let token = String::from_utf8(output.stdout).unwrap();

    let alice = TestAccount::new("alice", &relay.domain());
    relay.post("/v1/accounts", None, alice.registration(None)).await.assert_error(403, "invalid-invite");
    relay
        .post("/v1/accounts", None, alice.registration(Some("wrong")))
        .await
        .assert_error(403, "invalid-invite");
    let first = relay.post("/v1/accounts", None, alice.registration(Some(&token))).await.ok();
    let again = relay.post("/v1/accounts", None, alice.registration(Some(&token))).await.ok();
    assert_eq!(first, again, "a repeated request must not use the invite again");
    let bob = TestAccount::new("bob", &relay.domain());
    relay
        .post("/v1/accounts", None, bob.registration(Some(&token)))
        .await
        .assert_error(403, "invalid-invite");
    relay.close().await;
}
