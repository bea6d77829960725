//! Errors of requests that match no endpoint, and the OpenAPI document, which must list every
//! route.

use serde_json::json;

use crate::test_relay::TestRelay;

#[tokio::test]
async fn every_failure_has_the_same_form() {
    let relay = TestRelay::start().await;
    relay.get("/nothing/here", None).await.assert_error(404, "not-found");
    relay.get("/v1/accounts", None).await.assert_error(405, "not-found");
    relay.delete("/v1/sessions", None).await.assert_error(405, "not-found");
    let url = format!("{}/v1/challenges", relay.url);
    let broken = relay.web.post(&url).header("content-type", "application/json").body("{");
    relay.ask(broken, None).await.assert_error(400, "malformed");
    let text = relay.web.post(&url).header("content-type", "text/plain").body("{}");
    relay.ask(text, None).await.assert_error(415, "malformed");
    relay.post("/v1/challenges", None, json!({})).await.assert_error(400, "malformed");
    relay
        .post("/v1/challenges", None, json!({ "account": "x", "device": "y" }))
        .await
        .assert_error(400, "malformed");
    let huge = json!({ "login": "A".repeat(2 * 1024 * 1024) });
    relay.post("/v1/sessions", None, huge).await.assert_error(413, "too-large");
    relay.get("/v1/socket", None).await.assert_error(401, "unauthenticated");
    let alice = relay.register("alice").await;
    let no_upgrade = relay.get("/v1/socket", Some(&alice.token)).await;
    assert_eq!(no_upgrade.error(), "malformed", "{}", no_upgrade.body);
    relay.close().await;
}

#[tokio::test]
async fn the_document_lists_every_route() {
    let relay = TestRelay::start().await;
    let document = relay.get("/openapi.json", None).await.ok();
    assert!(document["openapi"].as_str().is_some_and(|version| version.starts_with("3.1")), "{document}");
    let mut listed: Vec<String> = document["paths"]
        .as_object()
        .unwrap()
        .iter()
        .flat_map(|(path, methods)| {
            methods.as_object().unwrap().keys().map(move |method| format!("{method} {path}"))
        })
        .collect();
    listed.sort();
    let expected = [
        "delete /v1/blobs/{blob}",
        "delete /v1/blocks/{account}",
        "delete /v1/key-packages",
        "delete /v1/linking/{place}",
        "delete /v1/notices/{id}",
        "delete /v1/wake",
        "get /.well-known/posthouse/manifest",
        "get /.well-known/posthouse/manifests/{seq}",
        "get /healthz",
        "get /metrics",
        "get /readyz",
        "get /v1/account",
        "get /v1/accounts/{account}",
        "get /v1/aliases/{alias}",
        "get /v1/blobs/{blob}/{chunk}",
        "get /v1/devices",
        "get /v1/key-packages",
        "get /v1/linking/{place}/{side}/{number}",
        "get /v1/mailbox",
        "get /v1/names/{name}",
        "get /v1/notices",
        "get /v1/registration",
        "get /v1/relays/{domain}",
        "get /v1/relays/{domain}/manifests/{seq}",
        "get /v1/rooms",
        "get /v1/rooms/{room}",
        "get /v1/rooms/{room}/commits",
        "get /v1/rooms/{room}/entrance",
        "get /v1/sign-ins/{account}",
        "get /v1/socket",
        "get /v1/wake",
        "get /v1/web-app",
        "post /v1/accounts",
        "post /v1/accounts/{account}/deletion",
        "post /v1/accounts/{account}/events",
        "post /v1/batches/{domain}/claims",
        "post /v1/batches/{domain}/look-ups",
        "post /v1/blobs",
        "post /v1/calls/ticket",
        "post /v1/cards",
        "post /v1/challenges",
        "post /v1/claims",
        "post /v1/codes/{account}",
        "post /v1/directory/{domain}",
        "post /v1/invitations",
        "post /v1/key-packages",
        "post /v1/mailbox/ephemerals",
        "post /v1/reports",
        "post /v1/rooms/{room}/commits",
        "post /v1/rooms/{room}/compare",
        "post /v1/sessions",
        "post /v1/wake/test",
        "put /v1/account/alias",
        "put /v1/accounts/{account}/chain",
        "put /v1/blobs/{blob}",
        "put /v1/blobs/{blob}/{chunk}",
        "put /v1/blocks/{account}",
        "put /v1/codes/{account}",
        "put /v1/linking/{place}/{side}/{number}",
        "put /v1/listings/{room}",
        "put /v1/rooms/{room}",
        "put /v1/sign-ins/{account}",
        "put /v1/wake",
        "put /v1/wake/mutes",
    ];
    assert_eq!(listed, expected);
    let refusals = document["components"]["schemas"].as_object().unwrap();
    assert!(refusals.contains_key("ErrorBody") && refusals.contains_key("RegisterRequest"));
    relay.close().await;
}
