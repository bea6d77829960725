//! A relay inside the test process, and accounts that use its API.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use posthouse_crypto::identity::genesis;
use posthouse_crypto::{Account, SealSecret, SigningKey};
use posthouse_relay::config::{Config, Loaded};
use posthouse_relay::operator::migration::to_shards;
use posthouse_relay::server::Server;
use posthouse_spec::account::{AliasClaim, Chain, DeviceKeys, Login};
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::http::{Base64, RegisterRequest};
use posthouse_spec::{Alias, Domain, Millis, Signed};
use posthouse_tests::postgres;
use serde_json::{Value, json};
use tempfile::TempDir;

/// Time at which the tests begin.
pub(crate) const NOW: Millis = Millis(1_800_000_000_000);

/// A running relay with its data folder and its clock.
pub(crate) struct TestRelay {
    pub(crate) server: Server,
    pub(crate) url: String,
    pub(crate) web: reqwest::Client,
    /// The configuration that the relay reads when it reloads.
    pub(crate) written: Arc<Mutex<Config>>,
    clock: Arc<AtomicU64>,
    folder: TempDir,
}

/// An HTTP response.
pub(crate) struct ApiResponse {
    pub(crate) status: u16,
    pub(crate) body: Value,
}

impl ApiResponse {
    /// Returns the error code of the response.
    pub(crate) fn error(&self) -> &str {
        self.body["error"].as_str().unwrap_or_default()
    }

    /// Returns the body of a successful response. Panics for any other status.
    pub(crate) fn ok(self) -> Value {
        assert_eq!(self.status, 200, "{}", self.body);
        self.body
    }

    /// Checks the status and the error code, and that the error has a description.
    pub(crate) fn assert_error(&self, status: u16, error: &str) {
        assert_eq!((self.status, self.error()), (status, error), "{}", self.body);
        assert!(self.body["detail"].as_str().is_some_and(|detail| detail.len() > 10), "{}", self.body);
    }
}

impl TestRelay {
    pub(crate) async fn start() -> Self {
        Self::start_with(|_| {}).await
    }

    pub(crate) async fn start_with(change: impl FnOnce(&mut Config)) -> Self {
        let folder = posthouse_tests::temporary_folder("posthouse-").unwrap();
        let mut config =
            Config { domain: "a.localhost".into(), data: folder.path().join("data"), ..Config::default() };
        config.http.listen = "127.0.0.1:0".into();
        config.peers.listen = "127.0.0.1:0".into();
        // All clients of a test have the same address.
        config.limits.registrations_per_minute = 100_000;
        config.limits.logins_per_minute = 100_000;
        if let Some(url) = postgres::url_for(folder.path()) {
            (config.store.url, config.store.secret_file) =
                (Some(url), Some(postgres::secret_file(folder.path()).unwrap()));
        }
        change(&mut config);
        let settings = config.settings().unwrap();
        if let Some((database, shards)) = settings.postgres.as_ref().zip(postgres::shards()) {
            Box::pin(to_shards(&settings, database, shards, NOW)).await.unwrap();
        }
        let clock = Arc::new(AtomicU64::new(NOW.0));
        let hands = Arc::clone(&clock);
        let server =
            Server::bind(settings, Arc::new(move || Millis(hands.load(Ordering::Relaxed)))).await.unwrap();
        let url = server.ready().http.clone();
        let loaded = |config| Loaded { config, origins: BTreeMap::new(), notes: Vec::new() };
        let written = Arc::new(Mutex::new(config.clone()));
        let file = Arc::clone(&written);
        server.set_config(loaded(config), Box::new(move || Ok(loaded(file.lock().unwrap().clone()))));
        Self { server, url, web: reqwest::Client::new(), clock, folder, written }
    }

    /// Returns the path of the relay's database.
    pub(crate) fn database(&self) -> PathBuf {
        self.data().join("relay.db")
    }

    pub(crate) fn advance_clock(&self, ms: u64) {
        self.clock.fetch_add(ms, Ordering::Relaxed);
    }

    pub(crate) async fn close(self) {
        self.server.shutdown().await;
    }

    /// Stops the relay. Its data folder exists as long as the returned temporary folder.
    pub(crate) async fn close_and_keep(self) -> (PathBuf, TempDir) {
        let data = self.data();
        self.server.shutdown().await;
        (data, self.folder)
    }

    pub(crate) fn data(&self) -> PathBuf {
        self.folder.path().join("data")
    }

    pub(crate) fn domain(&self) -> Domain {
        "a.localhost".parse().unwrap()
    }

    pub(crate) async fn post(&self, path: &str, token: Option<&str>, body: Value) -> ApiResponse {
        self.ask(self.web.post(format!("{}{path}", self.url)).json(&body), token).await
    }

    pub(crate) async fn put(&self, path: &str, token: Option<&str>, body: Value) -> ApiResponse {
        self.ask(self.web.put(format!("{}{path}", self.url)).json(&body), token).await
    }

    pub(crate) async fn get(&self, path: &str, token: Option<&str>) -> ApiResponse {
        self.ask(self.web.get(format!("{}{path}", self.url)), token).await
    }

    pub(crate) async fn delete(&self, path: &str, token: Option<&str>) -> ApiResponse {
        self.ask(self.web.delete(format!("{}{path}", self.url)), token).await
    }

    pub(crate) async fn ask(&self, request: reqwest::RequestBuilder, token: Option<&str>) -> ApiResponse {
        let request = match token {
            Some(token) => request.bearer_auth(token),
            None => request,
        };
        let response = request.send().await.unwrap();
        let status = response.status().as_u16();
        let text = response.text().await.unwrap();
        ApiResponse { status, body: serde_json::from_str(&text).unwrap_or(Value::String(text)) }
    }

    /// Registers an account and logs in its device.
    pub(crate) async fn register(&self, name: &str) -> TestAccount {
        let mut user = TestAccount::new(name, &self.domain());
        self.post("/v1/accounts", None, user.registration(None)).await.ok();
        user.token = self.log_in(&user).await.ok()["token"].as_str().unwrap().to_owned();
        user
    }

    pub(crate) async fn challenge(&self, user: &TestAccount) -> Vec<u8> {
        let body = json!({ "account": user.account.id(), "device": user.device.device_id() });
        let answer = self.post("/v1/challenges", None, body).await.ok();
        let challenge: Base64 = serde_json::from_value(answer["challenge"].clone()).unwrap();
        challenge.0
    }

    pub(crate) async fn log_in(&self, user: &TestAccount) -> ApiResponse {
        let challenge = self.challenge(user).await;
        self.post("/v1/sessions", None, user.login(&self.domain(), &challenge)).await
    }
}

/// An account with one device.
pub(crate) struct TestAccount {
    pub(crate) alias: Alias,
    pub(crate) recovery: Arc<SigningKey>,
    pub(crate) device: SigningKey,
    pub(crate) account: Account,
    pub(crate) token: String,
}

impl TestAccount {
    pub(crate) fn new(name: &str, home: &Domain) -> Self {
        let rng = &mut rand::rng();
        let recovery = SigningKey::generate(rng);
        let device = SigningKey::generate(rng);
        let keys = DeviceKeys { device: device.device_id(), seal: SealSecret::generate(rng).public() };
        let first = genesis(&recovery, keys, home.clone(), rng, NOW);
        let account = Account::validate(&[first]).unwrap();
        let alias = Alias { name: name.parse().unwrap(), domain: home.clone() };
        Self { alias, recovery: Arc::new(recovery), device, account, token: String::new() }
    }

    pub(crate) fn claim(&self) -> Signed<AliasClaim> {
        let claim = AliasClaim { alias: self.alias.clone(), account: self.account.id(), created: NOW };
        self.device.sign(&claim)
    }

    pub(crate) fn chain(&self) -> Base64 {
        Base64::of(&Chain::new(self.account.chain().to_vec()).unwrap())
    }

    pub(crate) fn registration(&self, invite: Option<&str>) -> Value {
        serde_json::to_value(RegisterRequest {
            chain: self.chain(),
            claim: Base64::of(&self.claim()),
            invite: invite.map(str::to_owned),
        })
        .unwrap()
    }

    pub(crate) fn login(&self, domain: &Domain, challenge: &[u8]) -> Value {
        let login = Login {
            domain: domain.clone(),
            account: self.account.id(),
            device: self.device.device_id(),
            challenge: Octets::new(challenge.to_vec()).unwrap(),
        };
        json!({ "login": Base64::of(&self.device.sign(&login)) })
    }
}
