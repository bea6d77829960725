//! Adding and revoking devices, and the relay's linking channel between two devices.

use posthouse_crypto::identity::{add_device, revoke_device};
use posthouse_crypto::{Account, SealSecret, SigningKey};
use posthouse_spec::account::{Chain, DeviceKeys, Event};
use posthouse_spec::client::http::Base64;
use posthouse_spec::limits::MAX_DEVICES;
use posthouse_spec::{Signature, Signed};
use serde_json::{Value, json};
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{Connection as _, SqliteConnection};

use crate::test_relay::{ApiResponse, NOW, TestAccount, TestRelay};

pub(crate) async fn append(relay: &TestRelay, account: &Account, event: &Signed<Event>) -> ApiResponse {
    let path = format!("/v1/accounts/{}/events", account.id());
    relay.post(&path, None, json!({ "event": Base64::of(event) })).await
}

pub(crate) fn grown(answer: ApiResponse) -> Account {
    let chain: Base64 = serde_json::from_value(answer.ok()["chain"].clone()).unwrap();
    Account::validate(&chain.read::<Chain>().unwrap()).unwrap()
}

/// Creates a second device of the same account.
pub(crate) fn another(of: &TestAccount) -> (TestAccount, DeviceKeys) {
    let rng = &mut rand::rng();
    let device = SigningKey::generate(rng);
    let keys = DeviceKeys { device: device.device_id(), seal: SealSecret::generate(rng).public() };
    let (alias, recovery, account) = (of.alias.clone(), of.recovery.clone(), of.account.clone());
    (TestAccount { alias, recovery, device, account, token: String::new() }, keys)
}

#[tokio::test]
async fn a_device_comes_by_the_word_of_another_and_goes_by_its_own() {
    let relay = TestRelay::start().await;
    let phone = relay.register("alice").await;
    let (mut laptop, keys) = another(&phone);
    relay.log_in(&laptop).await.assert_error(401, "unauthenticated");

    let found = relay.get("/v1/names/alice", None).await.ok();
    assert!(found["record"].is_string() && found["manifest"].is_string());
    relay.get("/v1/names/nobody", None).await.assert_error(404, "unknown-account");

    let add = add_device(&phone.account, &phone.device, keys.clone(), NOW);
    let account = grown(append(&relay, &phone.account, &add).await);
    assert!(account.is_active(&laptop.device.device_id()));
    // If the response was lost, the same event again changes nothing. A different event after the
    // old head does not fit.
    assert_eq!(grown(append(&relay, &phone.account, &add).await).head(), account.head());
    let late = add_device(&phone.account, &phone.device, another(&phone).1, NOW);
    append(&relay, &phone.account, &late).await.assert_error(409, "chain-conflict");
    let theft = revoke_device(&account, &laptop.device, phone.device.device_id(), None, NOW);
    append(&relay, &phone.account, &theft).await.assert_error(422, "invalid-signature");

    laptop.token = relay.log_in(&laptop).await.ok()["token"].as_str().unwrap().to_owned();
    let listed = relay.get("/v1/devices", Some(&phone.token)).await.ok();
    assert_eq!(listed["devices"].as_array().map(Vec::len), Some(2));
    let leave = revoke_device(&account, &laptop.device, laptop.device.device_id(), None, NOW);
    assert_eq!(grown(append(&relay, &phone.account, &leave).await).devices().len(), 1);
    relay.get("/v1/account", Some(&laptop.token)).await.assert_error(401, "unauthenticated");
    relay.log_in(&laptop).await.assert_error(403, "device-revoked");
    relay.get("/v1/account", Some(&phone.token)).await.ok();
    relay.close().await;
}

#[tokio::test]
async fn a_stolen_device_adds_a_few_and_the_recovery_key_throws_it_out_all_the_same() {
    let relay = TestRelay::start().await;
    let phone = relay.register("alice").await;
    let mut account = phone.account.clone();
    let refused = loop {
        let event = add_device(&account, &phone.device, another(&phone).1, NOW);
        let answer = append(&relay, &account, &event).await;
        if answer.status != 200 {
            break answer;
        }
        account = grown(answer);
        assert!(account.devices().len() < MAX_DEVICES, "a stolen device filled the account");
    };
    refused.assert_error(429, "rate-limited");

    let (_, own) = another(&phone);
    let comes = add_device(&account, &phone.recovery, own.clone(), NOW);
    let account = grown(append(&relay, &account, &comes).await);
    let from = account.undo_from(&phone.device.device_id(), &own.device);
    let goes = revoke_device(&account, &phone.recovery, phone.device.device_id(), from, NOW);
    let account = grown(append(&relay, &account, &goes).await);
    assert_eq!(account.devices(), [own]);
    relay.close().await;
}

/// Adds an unknown extension field of 2 KiB to an event.
fn padded(event: &Signed<Event>, signer: &SigningKey) -> Signed<Event> {
    let payload = event.payload_bytes();
    assert_eq!(payload[0], 0xa4, "a map of four fields");
    let mut larger = vec![0xa5];
    larger.extend_from_slice(&payload[1..]);
    larger.extend([0x20, 0x59, 0x08, 0x00]);
    larger.extend([0; 0x800]);
    let unsigned = Signed::<Event>::assemble(signer.public(), &larger, event.signature());
    Signed::assemble(signer.public(), &larger, signer.sign_bytes(&unsigned.to_be_signed()))
}

#[tokio::test]
async fn a_chain_takes_no_ballast() {
    let relay = TestRelay::start().await;
    let alice = relay.register("alice").await;
    let event = add_device(&alice.account, &alice.device, another(&alice).1, NOW);
    let heavy = padded(&event, &alice.device);
    assert!(alice.account.clone().extend(heavy.clone()).is_ok(), "the event itself must be valid");
    append(&relay, &alice.account, &heavy).await.assert_error(413, "too-large");
    relay.close().await;
}

#[tokio::test]
async fn an_unauthorised_signer_costs_no_look_at_the_chain() {
    let relay = TestRelay::start().await;
    let alice = TestAccount::new("alice", &relay.domain());
    relay.post("/v1/accounts", None, alice.registration(None)).await.ok();
    // Damages the stored chain, so that every check of the chain fails from now on.
    let first = &alice.account.chain()[0];
    let damaged = Signed::<Event>::assemble(first.kid(), first.payload_bytes(), Signature::new([0; 64]));
    let options = SqliteConnectOptions::new().filename(relay.database());
    let mut database = SqliteConnection::connect_with(&options).await.unwrap();
    let changed = sqlx::query("UPDATE events SET event = ?").bind(damaged.as_bytes().to_vec());
    assert_eq!(changed.execute(&mut database).await.unwrap().rows_affected(), 1);
    database.close().await.unwrap();

    let (stranger, keys) = another(&alice);
    let event = add_device(&alice.account, &stranger.device, keys.clone(), NOW);
    let answer = append(&relay, &alice.account, &event).await;
    answer.assert_error(422, "invalid-signature");
    assert!(answer.body["detail"].as_str().unwrap().contains("chain-signer"), "{}", answer.body);
    let good = add_device(&alice.account, &alice.device, keys, NOW);
    let forged = Signed::<Event>::assemble(good.kid(), good.payload_bytes(), event.signature());
    let answer = append(&relay, &alice.account, &forged).await;
    answer.assert_error(422, "invalid-signature");
    assert!(answer.body["detail"].as_str().unwrap().contains("chain-signature"), "{}", answer.body);
    append(&relay, &alice.account, &good).await.assert_error(500, "internal");
    relay.close().await;
}

#[tokio::test]
async fn two_devices_meet_at_a_place_and_nobody_else_comes_there() {
    let relay = TestRelay::start().await;
    let place = "/v1/linking/0123456789abcdef0123456789abcdef";
    let say = async |side: &str, number: u32, text: &[u8]| {
        relay
            .put(&format!("{place}/{side}/{number}"), None, json!({ "message": Base64(text.to_vec()) }))
            .await
    };
    let hear = async |side: &str, number: u32| relay.get(&format!("{place}/{side}/{number}"), None).await;
    say("old", 0, b"early").await.assert_error(404, "nobody-waits");
    hear("new", 0).await.assert_error(404, "nobody-waits");
    say("new", 0, b"here").await.ok();
    say("old", 0, b"I come").await.ok();
    say("old", 0, b"no, I").await.assert_error(409, "conflict");
    assert_eq!(hear("old", 0).await.ok()["message"], Value::from(String::from(Base64(b"I come".to_vec()))));
    // A request that arrives before the message waits for it.
    let (heard, _) = tokio::join!(hear("new", 1), async {
        tokio::task::yield_now().await;
        say("new", 1, b"a key").await.ok()
    });
    assert!(heard.ok()["message"].is_string());
    assert_eq!(relay.delete(place, None).await.ok()["cleared"], true);
    hear("new", 1).await.assert_error(404, "nobody-waits");
    relay.close().await;
}
