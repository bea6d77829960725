//! Whole chains: forks, accounts that leave and return, and long registrations.

use posthouse_crypto::Account;
use posthouse_crypto::identity::{add_device, revoke_device, set_home};
use posthouse_crypto::room::member::{Keys, LeafIdentity, key_package};
use posthouse_spec::account::{AccountRecord, Chain};
use posthouse_spec::client::http::Base64;
use posthouse_spec::limits::MAX_DEVICE_CHAIN;
use posthouse_spec::room::Suite;
use serde_json::json;

use crate::devices::{another, append, grown};
use crate::test_relay::{ApiResponse, NOW, TestAccount, TestRelay};

async fn offer(relay: &TestRelay, account: &Account) -> ApiResponse {
    let chain = Base64::of(&Chain::new(account.chain().to_vec()).unwrap());
    relay.put(&format!("/v1/accounts/{}/chain", account.id()), None, json!({ "chain": chain })).await
}

fn move_to(user: &mut TestAccount, home: &str) {
    user.account.extend(set_home(&user.account, &user.recovery, home.parse().unwrap(), NOW)).unwrap();
}

/// Adds and revokes devices until the chain has this many events.
/// Blocks its thread for seconds. A relay on that thread would lose its lease in PostgreSQL, so callers need worker threads.
fn lengthen(user: &mut TestAccount, events: usize) {
    while user.account.chain().len() < events {
        let (other, keys) = another(user);
        user.account.extend(add_device(&user.account, &user.device, keys.clone(), NOW)).unwrap();
        user.account.extend(revoke_device(&user.account, &other.device, keys.device, None, NOW)).unwrap();
    }
}

/// Uploads a key package that names the end of this chain.
async fn stock(relay: &TestRelay, user: &TestAccount, at: &Account) {
    let leaf = LeafIdentity {
        account: at.id(),
        home: relay.domain(),
        device: &user.device,
        seq: at.seq(),
        head: at.head(),
    };
    let made =
        key_package(&mut Keys::load(std::iter::empty()), &leaf, Suite::Classic, false, &mut rand::rng(), NOW);
    let body = json!({ "suite": Suite::Classic.code(), "key_packages": [Base64(made.unwrap().bytes)] });
    relay.post("/v1/key-packages", Some(&user.token), body).await.ok();
}

#[tokio::test]
async fn the_owners_branch_replaces_that_of_a_thief() {
    let relay = TestRelay::start().await;
    let laptop = relay.register("alice").await;
    let ((phone, keys), (thief, foreign)) = (another(&laptop), another(&laptop));
    let grow = async |event| grown(append(&relay, &laptop.account, &event).await);
    let common = grow(add_device(&laptop.account, &laptop.device, keys.clone(), NOW)).await;
    let stolen = grow(add_device(&common, &phone.device, foreign, NOW)).await;
    let stolen = grow(revoke_device(&stolen, &phone.device, keys.device, None, NOW)).await;
    let session = relay.log_in(&thief).await.ok();
    stock(&relay, &laptop, &common).await;
    stock(&relay, &laptop, &stolen).await;

    let (mut undecided, mut owners) = (common.clone(), common.clone());
    undecided.extend(add_device(&common, &laptop.device, another(&laptop).1, NOW)).unwrap();
    assert_eq!(grown(offer(&relay, &undecided).await).head(), stolen.head());
    owners.extend(add_device(&common, &laptop.recovery, another(&laptop).1, NOW)).unwrap();
    for chain in [&owners, &stolen, &common, &owners] {
        assert_eq!(grown(offer(&relay, chain).await).chain(), owners.chain());
    }
    relay.get("/v1/account", session["token"].as_str()).await.assert_error(401, "unauthenticated");
    relay.log_in(&thief).await.assert_error(401, "unauthenticated");
    relay.log_in(&phone).await.ok();
    assert_eq!(relay.get("/v1/key-packages", Some(&laptop.token)).await.ok()["classic"], 1);
    let later = grow(add_device(&owners, &laptop.device, another(&laptop).1, NOW)).await;
    assert_eq!(later.seq(), owners.seq().next());
    relay.close().await;
}

#[tokio::test]
async fn an_account_that_has_left_keeps_its_name_and_can_return() {
    let relay = TestRelay::start().await;
    let mut alice = relay.register("alice").await;
    let first = alice.registration(None);
    move_to(&mut alice, "b.localhost");
    offer(&relay, &alice.account).await.ok();
    relay.get("/v1/account", Some(&alice.token)).await.assert_error(401, "unauthenticated");
    assert_eq!(relay.log_in(&alice).await.ok()["moved"], "b.localhost");
    let record: Base64 =
        serde_json::from_value(relay.get("/v1/names/alice", None).await.ok()["record"].take()).unwrap();
    assert_eq!(&record.read::<AccountRecord>().unwrap().chain[..], alice.account.chain());
    let other = TestAccount::new("alice", &relay.domain());
    relay.post("/v1/accounts", None, other.registration(None)).await.assert_error(409, "alias-taken");
    let event = add_device(&alice.account, &alice.device, another(&alice).1, NOW);
    for refused in
        [relay.post("/v1/accounts", None, first).await, append(&relay, &alice.account, &event).await]
    {
        refused.assert_error(403, "policy");
        assert_eq!(refused.body["exact"], "account-moved");
    }

    let away = alice.account.clone();
    move_to(&mut alice, "a.localhost");
    relay.post("/v1/accounts", None, alice.registration(None)).await.ok();
    offer(&relay, &away).await.ok();
    assert!(relay.log_in(&alice).await.ok()["moved"].is_null());
    relay.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_offered_chain_evades_no_limit_and_no_check() {
    let relay = TestRelay::start().await;
    let (mut alice, bob) = (relay.register("alice").await, TestAccount::new("bob", &relay.domain()));
    offer(&relay, &bob.account).await.assert_error(404, "unknown-account");
    let by_device = set_home(&alice.account, &alice.device, "b.localhost".parse().unwrap(), NOW);
    let path = format!("/v1/accounts/{}/chain", alice.account.id());
    for chain in [vec![], bob.account.chain().to_vec(), vec![alice.account.chain()[0].clone(), by_device]] {
        let body = json!({ "chain": Base64::of(&Chain::new(chain).unwrap()) });
        relay.put(&path, None, body).await.assert_error(422, "invalid-signature");
    }
    lengthen(&mut alice, 100);
    offer(&relay, &alice.account).await.assert_error(429, "rate-limited");
    lengthen(&mut alice, MAX_DEVICE_CHAIN + 1);
    offer(&relay, &alice.account).await.assert_error(429, "quota-exceeded");
    relay.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_account_arrives_with_a_long_chain() {
    let relay = TestRelay::start().await;
    let mut alice = TestAccount::new("alice", &relay.domain());
    lengthen(&mut alice, 4_095);
    assert!(alice.account.size() > 768 * 1024, "the body must have more than 1 MiB");
    relay.post("/v1/accounts", None, alice.registration(None)).await.ok();
    relay.log_in(&alice).await.ok();
    relay.close().await;
}
