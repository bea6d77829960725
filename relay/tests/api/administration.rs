//! Administration: accounts, invites, tokens, the log, and the port that serves them over the network.

use std::sync::Arc;

use posthouse_relay::config::Config;
use posthouse_relay::operator::control::AdminClient;
use posthouse_relay::operator::control::ControlClient;
use posthouse_spec::Millis;
use posthouse_spec::client::http::{Base64, WakeSettings, WakeTarget};
use posthouse_spec::registration_link::RegistrationLink;
use reqwest::Method;
use serde_json::{Value, json};

use crate::test_relay::{ApiResponse, NOW, TestAccount, TestRelay};

/// A day, milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

impl TestRelay {
    /// Starts a relay with a port for administration.
    pub(crate) async fn administrated() -> Self {
        Self::start_with(|config| config.admin.listen = Some("127.0.0.1:0".into())).await
    }

    /// Sends a request as the commands on the relay's machine do. Returns the error text of a refused one.
    pub(crate) async fn local(&self, method: Method, path: &str, body: Value) -> Result<Value, String> {
        let relay = ControlClient::on(&self.data()).await.unwrap();
        relay.call(method, path, &body).await.map_err(|error| error.to_string())
    }

    /// Sends a request to the port for administration.
    async fn admin(&self, method: Method, path: &str, token: &str, body: Value) -> ApiResponse {
        let url = format!("{}/api{path}", self.server.ready().admin.as_ref().unwrap());
        self.ask(self.web.request(method, url).json(&body), Some(token)).await
    }

    pub(crate) async fn token(&self, name: &str, scope: &str, expires_days: Option<u32>) -> String {
        let body = json!({ "name": name, "scope": scope, "expires_days": expires_days });
        let made = self.local(Method::POST, "/tokens", body).await.unwrap();
        made["token"].as_str().unwrap().to_owned()
    }
}

#[tokio::test]
async fn a_token_permits_what_it_says_until_it_ends() {
    let relay = TestRelay::administrated().await;
    relay.register("alice").await;
    let (read, write) =
        (relay.token("monitor", "read", Some(1)).await, relay.token("anna", "write", None).await);
    assert!(relay.local(Method::POST, "/tokens", json!({ "name": "anna", "scope": "read" })).await.is_err());
    let account = |method, token: &str| {
        let (relay, token) = (&relay, token.to_owned());
        async move { relay.admin(method, "/accounts/alice/suspension", &token, json!({})).await }
    };

    let found = relay.admin(Method::GET, "/accounts", &read, json!(null)).await.ok();
    assert_eq!(found[0]["alias"], "alice@a.localhost");
    assert_eq!(account(Method::PUT, &read).await.status, 403);
    assert_eq!(account(Method::PUT, "posthouse-admin-wrong").await.status, 401);
    assert!(account(Method::PUT, &write).await.ok()["suspended"].is_object());
    // Only commands on the relay's machine make tokens.
    assert_eq!(relay.admin(Method::GET, "/tokens", &write, json!(null)).await.status, 404);

    let log = relay.admin(Method::GET, "/log", &read, json!(null)).await.ok();
    let who: Vec<&str> = log.as_array().unwrap().iter().map(|entry| entry["who"].as_str().unwrap()).collect();
    assert_eq!(who, ["anna", "local", "local", "local"], "{log}");
    assert_eq!(log[0]["request"], "PUT /accounts/alice/suspension");

    relay.advance_clock(DAY_MS);
    assert_eq!(relay.admin(Method::GET, "/accounts", &read, json!(null)).await.status, 401);
    relay.local(Method::DELETE, "/tokens/anna", json!(null)).await.unwrap();
    assert_eq!(relay.admin(Method::GET, "/accounts", &write, json!(null)).await.status, 401);
    let stored = match posthouse_tests::postgres::url_for(&relay.data()) {
        Some(_) => Vec::new(),
        None => std::fs::read(relay.database()).unwrap(),
    };
    assert!(!String::from_utf8_lossy(&stored).contains(&write), "a token is stored in plain");
    relay.close().await;
}

#[tokio::test]
async fn an_export_needs_the_scope_write_is_logged_and_has_no_secret() {
    let relay = TestRelay::administrated().await;
    let alice = relay.register("alice").await;
    let key = "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
    let secret = "BTBZMqHH6r4Tts7J_aSIgg";
    let bytes = |text| Some(serde_json::from_value::<Base64>(json!(text)).unwrap());
    let endpoint = format!("{}/push", relay.url);
    let target = WakeTarget::WebPush { endpoint: endpoint.clone(), key: bytes(key), secret: bytes(secret) };
    let settings = WakeSettings { target, every_minutes: 0, quiet: Vec::new(), never: Vec::new() };
    relay.put("/v1/wake", Some(&alice.token), json!(settings)).await.ok();
    let (read, write) =
        (relay.token("monitor", "read", None).await, relay.token("anna", "write", None).await);

    for method in [Method::GET, Method::HEAD] {
        assert_eq!(relay.admin(method, "/accounts/alice/export", &read, json!(null)).await.status, 403);
    }
    let data = relay.admin(Method::GET, "/accounts/alice/export", &write, json!(null)).await.ok().to_string();
    assert!(data.contains(&endpoint) && !data.contains(secret), "{data}");
    let log = relay.admin(Method::GET, "/log", &read, json!(null)).await.ok();
    assert_eq!((&log[0]["who"], &log[0]["request"]), (&json!("anna"), &json!("GET /accounts/alice/export")));
    relay.close().await;
}

#[tokio::test]
async fn the_log_names_the_account_however_it_was_spelt_and_says_what_was_set() {
    let relay = TestRelay::administrated().await;
    let id = relay.register("alice").await.account.id();
    let token = relay.token("anna", "write", None).await;
    let ask = async |method, path: &str, body| relay.admin(method, path, &token, body).await;
    let newest = async || {
        let entry = ask(Method::GET, "/log", json!(null)).await.ok()[0].clone();
        format!("{} | {}", entry["request"].as_str().unwrap(), entry["detail"].as_str().unwrap_or_default())
    };
    assert_eq!(newest().await, "POST /tokens | token anna, scope write");
    for name in [format!("{}alice", "%20".repeat(70)), "%41lice%40a.localhost".to_owned(), id.to_string()] {
        ask(Method::GET, &format!("/accounts/{name}/export"), json!(null)).await.ok();
        assert_eq!(newest().await, "GET /accounts/alice/export | ", "{name}");
    }
    let too_long = format!("/accounts/{}alice", "%20".repeat(400));
    assert_eq!(ask(Method::DELETE, &too_long, json!(null)).await.status, 414);

    ask(Method::PUT, "/accounts/alice/quota", json!({ "files_quota": 5 })).await.ok();
    assert_eq!(newest().await, "PUT /accounts/alice/quota | 5 bytes");
    ask(Method::PUT, "/peers/%62.localhost/rule", json!({ "rule": "deny" })).await.ok();
    assert_eq!(newest().await, "PUT /peers/b.localhost/rule | deny");
    ask(Method::POST, "/notices", json!({ "text": "Hello", "to": "alice" })).await.ok();
    assert_eq!(newest().await, "POST /notices | notice 1, to one account");
    let invite = ask(Method::POST, "/invites", json!({ "uses": 2 })).await.ok();
    let invite = invite["id"].as_str().unwrap();
    assert_eq!(newest().await, format!("POST /invites | invite {invite}, uses 2, days 7"));
    assert_eq!(ask(Method::DELETE, "/tokens/a%0Ab%20c", json!(null)).await.status, 404);
    assert_eq!(newest().await, "DELETE /tokens/a%0Ab%20c | ");
    relay.close().await;
}

#[tokio::test]
async fn a_misspelt_field_is_refused_by_its_name() {
    let relay = TestRelay::administrated().await;
    relay.register("alice").await;
    let refusal = format!("/media/{}/refusal", "ab".repeat(32));
    for (method, path, mut body, misspelt) in [
        (Method::POST, "/invites", json!({}), "expire_days"),
        (Method::POST, "/tokens", json!({ "name": "anna", "scope": "read" }), "expire_days"),
        (Method::POST, "/notices", json!({ "text": "for you alone" }), "too"),
        (Method::PUT, "/accounts/alice/quota", json!({}), "quota"),
        (Method::PUT, "/accounts/alice/suspension", json!({}), "why"),
        (Method::PUT, &refusal, json!({}), "notes"),
        (Method::PUT, "/peers/b.localhost/rule", json!({ "rule": "deny" }), "days"),
        (Method::POST, "/keys/rotate", json!({ "which": "node", "now": false }), "at_once"),
    ] {
        body[misspelt] = json!(1);
        let error = relay.local(method, path, body).await.unwrap_err();
        assert!(error.contains(&format!("unknown field `{misspelt}`, expected")), "{path}: {error}");
    }
    assert_eq!(relay.local(Method::GET, "/invites", json!(null)).await.unwrap(), json!([]));
    relay.close().await;
}

#[tokio::test]
async fn two_administrators_change_one_account_at_once() {
    let relay = TestRelay::administrated().await;
    let (anna, ben) = (relay.token("anna", "write", None).await, relay.token("ben", "write", None).await);
    let names = ["alice", "bob", "carol"];
    for name in names {
        relay.register(name).await;
        let (account, suspension) = (format!("/accounts/{name}"), format!("/accounts/{name}/suspension"));
        let (first, suspended, second) = tokio::join!(
            relay.admin(Method::DELETE, &account, &anna, json!(null)),
            relay.admin(Method::PUT, &suspension, &ben, json!({ "reason": "spam" })),
            relay.admin(Method::DELETE, &account, &ben, json!(null)),
        );
        assert_eq!(first.ok()["deleted"], second.ok()["deleted"]);
        assert!([200, 409].contains(&suspended.status), "{}", suspended.body);
        let shown = relay.admin(Method::GET, &account, &anna, json!(null)).await.ok();
        assert!(shown["deleted"].is_object() && shown["suspended"].is_null(), "{shown}");
    }
    let log = relay.admin(Method::GET, "/log", &anna, json!(null)).await.ok();
    let entries = log.as_array().unwrap();
    let count = |who: &str| {
        entries.iter().filter(|entry| entry["who"] == who && entry["unfinished"] == false).count()
    };
    assert_eq!((count("anna"), count("ben")), (names.len(), 2 * names.len()), "{log}");
    relay.close().await;
}

#[tokio::test]
async fn the_port_serves_a_page_that_runs_nothing_of_others_and_describes_its_api() {
    let relay = TestRelay::administrated().await;
    let base = relay.server.ready().admin.clone().unwrap();
    for (path, word) in
        [("/", "<script type=\"module\""), ("/admin.js", "@ts-check"), ("/admin.css", ":root")]
    {
        let answer = relay.web.get(format!("{base}{path}")).send().await.unwrap();
        let policy = answer.headers()["content-security-policy"].to_str().unwrap().to_owned();
        assert!(policy.contains("default-src 'none'") && !policy.contains("unsafe"), "{policy}");
        assert!(answer.text().await.unwrap().contains(word), "{path}");
    }
    let document = relay.ask(relay.web.get(format!("{base}/openapi.json")), None).await.ok();
    for path in ["/accounts/{name}", "/invites", "/peers/{domain}/rule", "/statistics", "/alarms"] {
        assert!(document["paths"][path].is_object(), "{path}");
    }
    assert!(document["paths"]["/tokens"].is_null());
    let token = relay.token("monitor", "read", None).await;
    let numbers = relay.admin(Method::GET, "/statistics", &token, json!(null)).await.ok();
    assert_eq!((&numbers["domain"], &numbers["accounts"]), (&json!("a.localhost"), &json!(0)));
    let alarms = relay.admin(Method::GET, "/alarms", &token, json!(null)).await.ok();
    // How full the disk is depends on the machine.
    assert!(
        alarms.as_array().unwrap().iter().all(|alarm| alarm.to_string().contains("of the disk is free")),
        "{alarms}"
    );
    relay.close().await;
}

#[tokio::test]
async fn a_suspended_account_is_told_why_and_comes_back() {
    let relay = TestRelay::start().await;
    let alice = relay.register("alice").await;
    let reason = json!({ "reason": "your invoice is open" });
    relay.local(Method::PUT, "/accounts/ALICE@a.localhost/suspension", reason).await.unwrap();
    relay.get("/v1/account", Some(&alice.token)).await.assert_error(401, "unauthenticated");
    let refused = relay.log_in(&alice).await;
    refused.assert_error(403, "policy");
    assert!(refused.body["detail"].as_str().unwrap().contains("your invoice is open"), "{}", refused.body);
    let shown = relay.local(Method::GET, "/accounts/alice", json!(null)).await.unwrap();
    assert_eq!(shown["suspended"], json!({ "since": NOW, "reason": "your invoice is open" }));

    relay.local(Method::DELETE, "/accounts/alice/suspension", json!(null)).await.unwrap();
    relay.log_in(&alice).await.ok();
    let unknown = relay.local(Method::PUT, "/accounts/bob/suspension", json!({})).await.unwrap_err();
    assert!(unknown.contains("accounts list"), "{unknown}");
    relay.close().await;
}

#[tokio::test]
async fn a_changed_configuration_is_applied_as_far_as_it_needs_no_restart() {
    let relay = TestRelay::start_with(|config| {
        config.admin.listen = Some("127.0.0.1:0".into());
        config.http.metrics_token = Some("let me see".into());
    })
    .await;
    let token = relay.token("anna", "write", None).await;
    let ask = async |method, path| relay.admin(method, path, &token, json!({})).await;
    let value = async |key: &str| {
        let all = ask(Method::GET, "/config").await.ok();
        assert!(!all.to_string().contains("let me see"), "{all}");
        all.as_array().unwrap().iter().find(|setting| setting["key"] == key).unwrap().clone()
    };
    assert_eq!(value("http.metrics_token").await["hidden"], true);
    assert_eq!(value("peers.policy").await["value"], "open");
    let nothing = json!({ "applied": [], "at_restart": [], "problems": [] });
    assert_eq!(ask(Method::POST, "/config/reload").await.ok(), nothing);

    let change = |change: fn(&mut Config)| change(&mut relay.written.lock().unwrap());
    change(|config| {
        config.peers.policy = "nonsense".into();
        config.log.level = "debug".into();
    });
    let refused = ask(Method::POST, "/config/reload").await;
    let why = refused.body["error"].as_str().unwrap();
    assert!(refused.status == 409 && why.contains("peers.policy") && why.contains("keeps"), "{why}");
    assert_eq!(value("log.level").await["value"], "info");

    change(|config| {
        config.peers.policy = "allow".into();
        config.limits.retention_days = 7;
    });
    let changes = ask(Method::POST, "/config/reload").await.ok();
    assert_eq!(changes["applied"], json!(["log.level", "peers.policy"]));
    assert_eq!(changes["at_restart"], json!(["limits.retention_days"]));
    assert_eq!(value("peers.policy").await["value"], "allow");
    assert_eq!(value("limits.retention_days").await["value"], 30);
    let again = relay.local(Method::POST, "/config/reload", json!({})).await.unwrap();
    assert_eq!(again["at_restart"], json!(["limits.retention_days"]), "it is told until the restart");
    relay.close().await;
}

#[tokio::test]
async fn an_invitation_is_a_link_that_works_as_often_as_it_says() {
    let relay = TestRelay::start_with(|config| config.registration = "invite".into()).await;
    let request = json!({ "uses": 1, "note": "for Carol" });
    let made = relay.local(Method::POST, "/invites", request).await.unwrap();
    let link: RegistrationLink = made["link"].as_str().unwrap().parse().unwrap();
    assert_eq!(
        (link.relay_url.as_str(), link.token.as_str()),
        (relay.url.as_str(), made["token"].as_str().unwrap())
    );
    let page = relay
        .web
        .get(made["link"].as_str().unwrap())
        .header("accept-language", "de-AT")
        .send()
        .await
        .unwrap();
    assert!(page.text().await.unwrap().contains("Einladung zu a.localhost"));
    let open = relay.local(Method::GET, "/invites", json!(null)).await.unwrap();
    assert_eq!((&open[0]["note"], &open[0]["uses_left"]), (&json!("for Carol"), &json!(1)));

    let register = |name, token: &str| {
        let registration = TestAccount::new(name, &relay.domain()).registration(Some(token));
        relay.post("/v1/accounts", None, registration)
    };
    register("carol", &link.token).await.ok();
    register("dave", &link.token).await.assert_error(403, "invalid-invite");
    let other = relay.local(Method::POST, "/invites", json!({})).await.unwrap();
    let id = other["id"].as_str().unwrap();
    relay.local(Method::DELETE, &format!("/invites/{}", &id[..4]), json!(null)).await.unwrap();
    register("dave", other["token"].as_str().unwrap()).await.assert_error(403, "invalid-invite");
    assert_eq!(relay.local(Method::GET, "/invites", json!(null)).await.unwrap(), json!([]));
    relay.close().await;
}

#[tokio::test]
async fn an_owner_gets_what_the_relay_stores_and_a_quota_of_their_own() {
    let relay = TestRelay::start().await;
    let alice = relay.register("alice").await;
    let quota = json!({ "files_quota": 5 });
    relay.local(Method::PUT, "/accounts/alice/quota", quota).await.unwrap();
    let limits = relay.get("/v1/account", Some(&alice.token)).await.ok();
    assert_eq!(limits["media"]["quota"], 5);
    relay.local(Method::PUT, "/accounts/alice/quota", json!({ "files_quota": null })).await.unwrap();
    assert_ne!(relay.get("/v1/account", Some(&alice.token)).await.ok()["media"]["quota"], 5);

    let data = relay.local(Method::GET, "/accounts/alice/export", json!(null)).await.unwrap();
    let first: Base64 = serde_json::from_value(data["events"][0].clone()).unwrap();
    assert_eq!(first.0, alice.account.chain()[0].as_bytes().to_vec());
    assert_eq!(data["all_devices"][0]["device"], json!(alice.device.device_id()));
    assert_eq!(data["all_devices"][0]["sessions"].as_array().unwrap().len(), 1);
    relay.close().await;
}

#[tokio::test]
async fn a_stopped_relay_answers_the_same_requests() {
    let relay = TestRelay::start().await;
    relay.register("alice").await;
    let mut config = Config { domain: "a.localhost".into(), ..Default::default() };
    let (data, _folder) = relay.close_and_keep().await;
    config.data = data;
    let settings = config.settings().unwrap();
    let stopped = AdminClient::connect(&settings, Arc::new(|| Millis(NOW.0))).await.unwrap();
    assert!(!stopped.is_running());
    let found: Value = stopped.get("/accounts/alice").await.unwrap();
    assert_eq!(found["alias"], "alice@a.localhost");
    let made: Value = stopped.call(Method::POST, "/invites", &json!({})).await.unwrap();
    assert!(made["link"].as_str().unwrap().contains("/join#a.localhost/"));
    for path in ["/peers", "/rooms", "/teams", "/people?held=true"] {
        assert_eq!(stopped.get::<Value>(path).await.unwrap(), json!([]), "{path}");
    }
    let error = stopped.get::<Value>("/reach").await.unwrap_err().to_string();
    assert!(error.contains("is not running"), "{error}");
    stopped.close().await;
}
