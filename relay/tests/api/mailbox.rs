//! Reading the mailbox without a connection.

use futures::StreamExt as _;
use posthouse_spec::Cbor as _;
use posthouse_spec::client::http::{Base64, MailboxResponse};
use posthouse_spec::client::{Delivery, Down};
use posthouse_spec::limits::MAX_CARD;
use serde_json::json;
use tokio_tungstenite::tungstenite::Message;

use crate::socket::DeviceSocket;
use crate::test_relay::{TestAccount, TestRelay};

async fn leave_card(relay: &TestRelay, to: &TestAccount, byte: u8) {
    let card =
        json!({ "account": to.account.id(), "home": relay.domain(), "card": Base64(vec![byte; MAX_CARD]) });
    relay.post("/v1/cards", Some(&to.token), card).await.ok();
}

/// Returns the position and the first byte of each card that waits.
async fn peek(relay: &TestRelay, user: &TestAccount, after: u64) -> Vec<(u64, u8)> {
    let body = relay.get(&format!("/v1/mailbox?after={after}"), Some(&user.token)).await.ok();
    let mailbox: MailboxResponse = serde_json::from_value(body).unwrap();
    let cards = mailbox.items.iter().map(|waiting| match waiting.item.read::<Delivery>().unwrap() {
        Delivery::Card(card) => (waiting.seq, card.sealed[0]),
        other => panic!("expected a card, got {other:?}"),
    });
    cards.collect()
}

/// Returns the position of the next item on a socket.
async fn pushed(socket: &mut DeviceSocket) -> u64 {
    loop {
        if let Message::Binary(bytes) = socket.0.next().await.unwrap().unwrap() {
            let Down::Push(push) = Down::from_cbor(&bytes).unwrap() else { panic!("expected a push") };
            return push.seq.0;
        }
    }
}

#[tokio::test]
async fn a_peek_acknowledges_nothing_and_is_no_connection() {
    let relay = TestRelay::start().await;
    let (alice, bob) = (relay.register("alice").await, relay.register("bob").await);
    for byte in [7, 8] {
        leave_card(&relay, &alice, byte).await;
    }
    assert_eq!(peek(&relay, &alice, 1).await, [(2, 8)]);
    assert!(peek(&relay, &alice, u64::MAX).await.is_empty());
    assert_eq!(peek(&relay, &alice, 0).await, [(1, 7), (2, 8)]);
    assert!(peek(&relay, &bob, 0).await.is_empty());
    let devices = relay.get("/v1/devices", Some(&alice.token)).await.ok();
    assert_eq!(devices["devices"][0]["online"], false);

    let mut socket = DeviceSocket::open(&relay, &alice).await;
    assert_eq!(socket.greet().await.acked.0, 0);
    assert_eq!([pushed(&mut socket).await, pushed(&mut socket).await], [1, 2]);
    assert!(peek(&relay, &alice, 2).await.is_empty());
    leave_card(&relay, &alice, 9).await;
    assert_eq!(peek(&relay, &alice, 2).await, [(3, 9)]);
    assert_eq!(pushed(&mut socket).await, 3, "the socket is not superseded");
    relay.close().await;
}

#[tokio::test]
async fn asking_for_ephemerals_needs_a_session_and_is_no_connection() {
    let relay = TestRelay::start().await;
    let alice = relay.register("alice").await;
    let request = || relay.web.post(format!("{}/v1/mailbox/ephemerals", relay.url));
    relay.ask(request(), None).await.assert_error(401, "unauthenticated");
    assert_eq!(relay.ask(request(), Some(&alice.token)).await.ok(), json!([]));
    let devices = relay.get("/v1/devices", Some(&alice.token)).await.ok();
    assert_eq!(devices["devices"][0]["online"], false);
    relay.close().await;
}

#[tokio::test]
async fn a_peek_needs_a_session_and_a_number_and_is_open_to_pages() {
    let relay = TestRelay::start().await;
    let alice = relay.register("alice").await;
    relay.get("/v1/mailbox?after=0", None).await.assert_error(401, "unauthenticated");
    relay.get("/v1/mailbox?after=-1", Some(&alice.token)).await.assert_error(400, "malformed");
    let request = relay.web.get(format!("{}/v1/mailbox", relay.url)).bearer_auth(&alice.token);
    let response = request.header("origin", "https://app.example").send().await.unwrap();
    assert_eq!(response.status(), 200);
    assert_eq!(response.headers()["access-control-allow-origin"], "*");
    assert_eq!(response.headers()["cache-control"], "no-store");
    relay.close().await;
}
