//! Wake-ups on their whole way: from a relay to a service with Web Push, and through a gateway to Google and Apple.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use aws_lc_rs::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use aws_lc_rs::agreement::{ECDH_P256, PrivateKey, UnparsedPublicKey, agree};
use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use posthouse_relay::gateway::server::{Gateway, router};
use posthouse_relay::gateway::token::{PushToken, seal};
use posthouse_spec::client::http::Base64;
use posthouse_spec::limits::{MAX_CARD, MAX_MUTES};
use posthouse_spec::{RoomId, SealKey};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

use crate::gateway::{Log, google, serve, write_config};
use crate::socket::DeviceSocket;
use crate::test_relay::{ApiResponse, NOW, TestAccount, TestRelay};

/// Maximum time for something that the relay does by itself.
const PATIENCE: Duration = Duration::from_secs(120);
/// Minutes by which the clock advances at a time.
const STEP: u64 = 3;
/// 30 minutes after the start of the tests, and 30 minutes.
const RETRY_AFTER: [&str; 2] = ["Fri, 15 Jan 2027 08:30:00 GMT", "1800"];
/// The push token of a phone.
const TOKEN: &str = "0a1b2c3d4e5f";
/// The secret of a device for Web Push.
const SECRET: [u8; 16] = [5; 16];

/// An HTTP message as it was sent.
#[derive(Debug, Clone)]
struct Message {
    head: String,
    body: Vec<u8>,
}

impl Message {
    async fn read(stream: &mut BufReader<TcpStream>) -> Option<Self> {
        let mut message = Self { head: String::new(), body: Vec::new() };
        while !message.head.ends_with("\r\n\r\n") {
            stream.read_line(&mut message.head).await.ok().filter(|len| *len > 0)?;
        }
        message.body.resize(message.header("content-length").unwrap_or("0").parse().unwrap(), 0);
        stream.read_exact(&mut message.body).await.ok()?;
        Some(message)
    }

    fn bytes(&self) -> Vec<u8> {
        [self.head.as_bytes(), &self.body].concat()
    }

    fn header(&self, name: &str) -> Option<&str> {
        self.head.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
    }

    fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap()
    }

    /// Checks that the head has these lines and no others, beside those of every request.
    fn assert_head(&self, to: &Mock, expected: &[&str]) {
        let usual = [
            format!("host: {}", to.address),
            format!("content-length: {}", self.body.len()),
            "accept: */*".into(),
        ];
        let mut expected: Vec<&str> =
            expected.iter().copied().chain(usual.iter().map(String::as_str)).collect();
        let mut lines: Vec<&str> = self.head.trim_end().lines().collect();
        expected.sort_unstable();
        lines.sort_unstable();
        assert_eq!(lines, expected);
    }
}

/// What a mock does with a request.
#[derive(Clone)]
enum Answer {
    Bytes(Vec<u8>),
    Never,
    ForwardTo(SocketAddr),
    Judged(fn(&Message) -> Answer),
}

fn answer(status: u16, retry_after: Option<&str>, body: &Value) -> Answer {
    let retry_after = retry_after.map(|value| format!("retry-after: {value}\r\n")).unwrap_or_default();
    let body = body.to_string();
    Answer::Bytes(
        format!("HTTP/1.1 {status} X\r\n{retry_after}content-length: {}\r\n\r\n{body}", body.len()).into(),
    )
}

/// A server that records the bytes of all requests.
struct Mock {
    address: SocketAddr,
    requests: watch::Sender<Vec<Message>>,
}

impl Mock {
    /// Starts a server that gives these answers in turn, and repeats the last one.
    async fn start(answers: impl Into<VecDeque<Answer>>) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let mock = Self { address: listener.local_addr().unwrap(), requests: watch::Sender::default() };
        let (answers, requests) = (Arc::new(Mutex::new(answers.into())), mock.requests.clone());
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(Self::serve(BufReader::new(stream), Arc::clone(&answers), requests.clone()));
            }
        });
        mock
    }

    async fn accepting() -> Self {
        Self::start([answer(201, None, &json!({}))]).await
    }

    async fn serve(
        mut stream: BufReader<TcpStream>,
        answers: Arc<Mutex<VecDeque<Answer>>>,
        requests: watch::Sender<Vec<Message>>,
    ) -> Option<()> {
        loop {
            let request = Message::read(&mut stream).await?;
            let answer = {
                let mut answers = answers.lock().unwrap();
                if answers.len() > 1 { answers.pop_front()? } else { answers[0].clone() }
            };
            requests.send_modify(|all| all.push(request.clone()));
            let answer = if let Answer::Judged(judge) = answer { judge(&request) } else { answer };
            let bytes = match answer {
                Answer::Bytes(bytes) => bytes,
                Answer::Never | Answer::Judged(_) => continue,
                Answer::ForwardTo(address) => {
                    let mut next = BufReader::new(TcpStream::connect(address).await.ok()?);
                    next.write_all(&request.bytes()).await.ok()?;
                    Message::read(&mut next).await?.bytes()
                }
            };
            stream.write_all(&bytes).await.ok()?;
        }
    }

    fn requests(&self) -> Vec<Message> {
        self.requests.borrow().clone()
    }

    fn count(&self) -> usize {
        self.requests.borrow().len()
    }

    async fn wait_for(&self, count: usize) {
        let mut requests = self.requests.subscribe();
        let arrived =
            tokio::time::timeout(PATIENCE, requests.wait_for(|all| all.len() >= count)).await.is_ok();
        assert!(arrived, "{} requests instead of {count}", self.count());
    }

    /// Returns a target for Web Push without encryption.
    fn target(&self) -> Value {
        json!({ "kind": "web-push", "endpoint": format!("http://{}/up", self.address) })
    }
}

impl TestRelay {
    async fn set_wake(&self, user: &TestAccount, target: &Value) -> ApiResponse {
        self.put("/v1/wake", Some(&user.token), json!({ "target": target })).await
    }

    async fn leave_card(&self, from: &TestAccount, to: &TestAccount) {
        let card =
            json!({ "account": to.account.id(), "home": self.domain(), "card": Base64(vec![7; MAX_CARD]) });
        self.post("/v1/cards", Some(&from.token), card).await.ok();
    }

    /// Connects, and disconnects without acknowledging anything.
    async fn visit(&self, user: &TestAccount) {
        DeviceSocket::open(self, user).await.greet().await;
    }
}

#[tokio::test]
async fn wake_ups_that_fail_in_a_row_are_an_alarm() {
    let (relay, service) = (TestRelay::start().await, Mock::start([answer(503, None, &json!({}))]).await);
    for number in 0..5 {
        assert!(!relay.alarms().await.contains("Waking"), "after {number} failures");
        let user = relay.register(&format!("user{number}")).await;
        relay.set_wake(&user, &service.target()).await.ok();
        relay.leave_card(&user, &user).await;
    }
    let alarm =
        async || Ok(relay.alarms().await.contains("Waking a device has failed 5 times").then_some(()));
    posthouse_tests::until("the alarm", alarm).await.unwrap();
    relay.close().await;
}

/// A relay, and a device whose wake-ups show that the relay has looked at its clock.
struct Scene {
    relay: TestRelay,
    witness: TestAccount,
    witness_service: Mock,
    /// Time since the start.
    minutes: u64,
}

impl Scene {
    async fn start() -> Self {
        let (relay, witness_service) = (TestRelay::start().await, Mock::accepting().await);
        let witness = relay.register("witness").await;
        relay.set_wake(&witness, &witness_service.target()).await.ok();
        relay.leave_card(&witness, &witness).await;
        witness_service.wait_for(1).await;
        Self { relay, witness, witness_service, minutes: 0 }
    }

    /// Advances the clock, and waits until the relay has begun what is due.
    async fn step(&mut self) {
        self.minutes += STEP;
        self.relay.advance_clock(STEP * 60 * 1000);
        let before = self.witness_service.count();
        self.relay.visit(&self.witness).await;
        self.witness_service.wait_for(before + 1).await;
    }

    /// Advances the clock until a service has so many requests. Returns the minutes since the start.
    async fn minutes_until(&mut self, service: &Mock, count: usize) -> u64 {
        while service.count() < count {
            assert!(self.minutes < 20 * 60, "request {count} does not come");
            self.step().await;
        }
        self.minutes
    }

    /// Lets a device be woken through a service that has the answers of [`script`].
    async fn play(&mut self, target: &Value, service: &Mock) {
        let (alice, bob) = (self.relay.register("alice").await, self.relay.register("bob").await);
        self.relay.set_wake(&bob, target).await.ok();
        self.relay.leave_card(&alice, &bob).await;
        service.wait_for(1).await;
        assert!(self.minutes_until(service, 2).await >= 30, "the date in Retry-After is ignored");
        assert!(self.minutes_until(service, 3).await >= 60, "the seconds in Retry-After are ignored");

        // The third attempt has succeeded. Only a reminder follows, whatever arrives.
        while service.count() < 4 {
            assert!(self.minutes < 20 * 60, "no reminder comes");
            self.relay.leave_card(&alice, &bob).await;
            self.step().await;
        }
        assert!(self.minutes >= 70, "two wake-ups are outstanding");

        // After a connection the next one follows at once, and the service says that the token is dead.
        self.relay.visit(&bob).await;
        let forgotten = async {
            while !self.relay.get("/v1/wake", Some(&bob.token)).await.ok()["settings"].is_null() {
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        };
        tokio::time::timeout(PATIENCE, forgotten).await.unwrap();
        self.relay.leave_card(&alice, &bob).await;
        self.step().await;
        assert_eq!(service.count(), 5);
    }
}

/// Returns the answers of a service: busy twice, two successes, and then a dead token.
fn script((busy, why): (u16, Value), success: u16, (dead, reason): (u16, Value)) -> [Answer; 5] {
    let [date, seconds] = RETRY_AFTER.map(|after| answer(busy, Some(after), &why));
    let success = answer(success, None, &json!({}));
    [date, seconds, success.clone(), success, answer(dead, None, &reason)]
}

/// Returns header and claims of a JSON Web Token.
fn jwt(token: &str) -> [Value; 2] {
    let parts: Vec<_> = token.split('.').map(|part| URL_SAFE_NO_PAD.decode(part).unwrap()).collect();
    [0, 1].map(|index| serde_json::from_slice(&parts[index]).unwrap())
}

fn user_agent() -> &'static str {
    concat!("user-agent: posthouse-relay/", env!("CARGO_PKG_VERSION"))
}

/// Decrypts a message of Web Push as a device does (RFC 8291). The result includes the padding.
fn decrypt(body: &[u8], device: &PrivateKey) -> Vec<u8> {
    let hkdf = |salt: &[u8], input: &[u8], info: &[u8]| {
        let key = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, salt), input);
        hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key.as_ref()), &[info, &[1]].concat()).as_ref().to_vec()
    };
    let (salt, sender, mut sealed) = (&body[..16], &body[21..86], body[86..].to_vec());
    let info =
        [b"WebPush: info\0".as_slice(), device.compute_public_key().unwrap().as_ref(), sender].concat();
    let input = agree(device, UnparsedPublicKey::new(&ECDH_P256, sender), (), |shared| {
        Ok(hkdf(&SECRET, shared, &info))
    })
    .unwrap();
    let key =
        UnboundKey::new(&AES_128_GCM, &hkdf(salt, &input, b"Content-Encoding: aes128gcm\0")[..16]).unwrap();
    let nonce =
        Nonce::try_assume_unique_for_key(&hkdf(salt, &input, b"Content-Encoding: nonce\0")[..12]).unwrap();
    LessSafeKey::new(key).open_in_place(nonce, Aad::empty(), &mut sealed).unwrap().to_vec()
}

#[tokio::test]
async fn web_push_wakes_once_and_learns_nothing() {
    let service = Mock::start(script((429, json!({})), 201, (410, json!({})))).await;
    let device = PrivateKey::generate(&ECDH_P256).unwrap();
    let mut target = service.target();
    target["key"] = json!(Base64(device.compute_public_key().unwrap().as_ref().to_vec()));
    target["secret"] = json!(Base64(SECRET.to_vec()));
    let mut scene = Scene::start().await;
    scene.play(&target, &service).await;

    let key = scene.relay.get("/v1/wake", Some(&scene.witness.token)).await.ok()["key"].clone();
    for request in service.requests() {
        let token = request
            .header("authorization")
            .unwrap()
            .strip_prefix("vapid t=")
            .unwrap()
            .split(',')
            .next()
            .unwrap();
        let [header, claims] = jwt(token);
        assert_eq!(header, json!({ "typ": "JWT", "alg": "ES256" }));
        let audience = format!("http://{}", service.address);
        assert_eq!(claims, json!({ "aud": audience, "exp": claims["exp"].as_u64(), "sub": scene.relay.url }));
        let authorization = format!("authorization: vapid t={token}, k={}", key.as_str().unwrap());
        let constant = [
            "POST /up HTTP/1.1",
            "ttl: 14400",
            "urgency: high",
            "topic: posthouse-up",
            "content-encoding: aes128gcm",
        ];
        request.assert_head(&service, &[&constant[..], &[user_agent(), &authorization]].concat());
        assert_eq!(decrypt(&request.body, &device), b"wake\x02");
    }
    scene.relay.close().await;
}

/// Starts a gateway in front of a service. Returns a mock that records what the gateway gets, and the target of a phone.
async fn gateway(name: &str, service: &Mock) -> (Mock, Value) {
    let folder = tempfile::tempdir().unwrap();
    let (path, access, address) = (folder.path().to_owned(), google(Log::default()).await, service.address);
    // An RSA key can take seconds to make. A relay on the same thread would lose its lease in PostgreSQL meanwhile.
    let config = tokio::task::spawn_blocking(move || write_config(&path, access, address, address));
    let config = config.await.unwrap();
    let gateway = Gateway::open(&config, Arc::new(|| NOW)).unwrap();
    let token = PushToken { service: name.into(), app: "chat".into(), token: TOKEN.into() };
    let sealed = Base64(seal(&SealKey::from_slice(&gateway.key()).unwrap(), &token).unwrap());
    let front = Mock::start([Answer::ForwardTo(serve(router(Arc::new(gateway))).await)]).await;
    let target = json!({ "kind": "gateway", "url": format!("http://{}", front.address), "sealed": sealed });
    (front, target)
}

/// Plays the scene through a gateway, and checks that the gateway gets nothing but the encrypted token.
async fn play_through_gateway(name: &str, service: &Mock) {
    let ((front, target), mut scene) = (gateway(name, service).await, Scene::start().await);
    scene.play(&target, service).await;
    assert_eq!(front.count(), service.count());
    for request in front.requests() {
        request
            .assert_head(&front, &["POST /v1/wake HTTP/1.1", "content-type: application/json", user_agent()]);
        assert_eq!(request.body, json!({ "wakes": [target["sealed"]] }).to_string().into_bytes());
    }
    scene.relay.close().await;
}

#[tokio::test]
async fn google_wakes_once_and_learns_nothing() {
    let error = |code: &str| {
        let kind = "type.googleapis.com/google.firebase.fcm.v1.FcmError";
        json!({ "error": { "details": [{ "@type": kind, "errorCode": code }] } })
    };
    let service =
        Mock::start(script((429, error("QUOTA_EXCEEDED")), 200, (404, error("UNREGISTERED")))).await;
    play_through_gateway("fcm", &service).await;
    for request in service.requests() {
        let line = "POST /v1/projects/chat-1/messages:send HTTP/1.1";
        request
            .assert_head(&service, &[line, "authorization: Bearer ya29.x", "content-type: application/json"]);
        let message = json!({ "token": TOKEN, "data": { "wake": "1" }, "android": { "priority": "HIGH", "ttl": "14400s" } });
        assert_eq!(request.json(), json!({ "message": message }));
    }
}

#[tokio::test]
async fn apple_wakes_once_and_learns_nothing() {
    let (busy, dead) =
        (json!({ "reason": "TooManyRequests" }), json!({ "reason": "Unregistered", "timestamp": 1 }));
    let service = Mock::start(script((429, busy), 200, (410, dead))).await;
    play_through_gateway("apns", &service).await;
    for request in service.requests() {
        let token = request.header("authorization").unwrap().strip_prefix("Bearer ").unwrap();
        assert_eq!(
            jwt(token),
            [json!({ "alg": "ES256", "kid": "K1" }), json!({ "iss": "T1", "iat": NOW.0 / 1000 })]
        );
        let lines = [
            &format!("POST /3/device/{TOKEN} HTTP/1.1"),
            &format!("authorization: Bearer {token}"),
            "content-type: application/json",
            "apns-topic: example.chat",
            "apns-push-type: alert",
            "apns-priority: 10",
            "apns-expiration: 1800014400",
            "apns-collapse-id: wake",
        ];
        request.assert_head(&service, &lines);
        let alert = json!({ "alert": { "body": "New message" }, "sound": "default", "mutable-content": 1 });
        assert_eq!(request.json(), json!({ "aps": alert }));
    }
}

#[tokio::test]
async fn a_test_names_the_hop_that_fails() {
    let relay = TestRelay::start().await;
    let bob = relay.register("bob").await;
    let failing = async |name: &str, words: &str| {
        let tested = relay.post("/v1/wake/test", Some(&bob.token), json!({})).await.ok();
        let (last, before) = tested["hops"].as_array().unwrap().split_last().unwrap();
        assert!(before.iter().all(|hop| hop["ok"] == true), "{tested}");
        assert!(last["name"] == name && last["ok"] == false, "{tested}");
        assert!(last["detail"].as_str().unwrap().contains(words), "{tested}");
    };
    failing("relay", "has not registered for wake-ups").await;

    let service = Mock::start([503, 404].map(|status| answer(status, None, &json!({})))).await;
    relay.set_wake(&bob, &service.target()).await.ok();
    failing("push-service", "the push service answers 503").await;
    failing("push-service", "register the device there again").await;

    let (_front, mut target) = gateway("fcm", &service).await;
    relay.set_wake(&bob, &target).await.ok();
    failing("gateway", "the gateway works, but the wake-up did not reach the push service").await;
    target["url"] = json!(format!("http://{}", service.address));
    relay.set_wake(&bob, &target).await.ok();
    failing("gateway", "there is no gateway at this URL").await;
    relay.close().await;
}

/// Apple's Web Push decodes the topic as base64, as measured in AltanS/collie, pull request 90.
fn apple_web_push(request: &Message) -> Answer {
    match request.header("topic").map(|topic| URL_SAFE_NO_PAD.decode(topic)) {
        Some(Err(_)) => answer(400, None, &json!({ "reason": "BadWebPushTopic" })),
        _ => answer(201, None, &json!({})),
    }
}

/// Mozilla's service: `autoendpoint/src/extractors/notification_headers.rs` in autopush-rs.
fn mozilla_web_push(request: &Message) -> Answer {
    if request.body.is_empty() || request.header("content-encoding") == Some("aes128gcm") {
        answer(201, None, &json!({}))
    } else {
        answer(400, None, &json!({ "error": "Bad Request", "message": "Missing Content-Encoding header" }))
    }
}

/// Returns a target for Web Push with encryption.
fn with_keys(service: &Mock) -> Value {
    let device = PrivateKey::generate(&ECDH_P256).unwrap();
    let mut target = service.target();
    target["key"] = json!(Base64(device.compute_public_key().unwrap().as_ref().to_vec()));
    target["secret"] = json!(Base64(SECRET.to_vec()));
    target
}

#[tokio::test]
async fn apple_and_mozilla_take_web_push() {
    let relay = TestRelay::start().await;
    let bob = relay.register("bob").await;
    let apple = Mock::start([Answer::Judged(apple_web_push)]).await;
    let mozilla = Mock::start([Answer::Judged(mozilla_web_push)]).await;
    for target in [with_keys(&apple), with_keys(&mozilla), mozilla.target()] {
        relay.set_wake(&bob, &target).await.ok();
        let tested = relay.post("/v1/wake/test", Some(&bob.token), json!({})).await.ok();
        assert_eq!(tested["hops"][1]["ok"], true, "{tested}");
    }
    assert_eq!(mozilla.requests()[2].header("content-length"), Some("0"));
    relay.close().await;
}

#[tokio::test]
async fn a_refusal_of_a_push_service_is_not_repeated_and_a_test_shows_its_reason() {
    let service = Mock::start([answer(403, None, &json!({ "reason": "BadJwtToken" }))]).await;
    let mut scene = Scene::start().await;
    let bob = scene.relay.register("bob").await;
    scene.relay.set_wake(&bob, &with_keys(&service)).await.ok();
    scene.relay.leave_card(&bob, &bob).await;
    service.wait_for(1).await;
    assert!(scene.minutes_until(&service, 2).await >= 10, "only a reminder follows");
    let tested = scene.relay.post("/v1/wake/test", Some(&bob.token), json!({})).await.ok();
    assert!(tested["hops"][1]["detail"].as_str().unwrap().ends_with("answers 403 BadJwtToken"), "{tested}");
    scene.relay.close().await;
}

#[tokio::test]
async fn a_public_relay_refuses_private_endpoints() {
    let relay =
        TestRelay::start_with(|config| config.public_url = Some("https://chat.a.example".into())).await;
    let (bob, service) = (relay.register("bob").await, Mock::accepting().await);
    for start in ["http://127.0.0.1", "https://127.0.0.1", "https://localhost", "https://[::ffff:127.0.0.1]"]
    {
        let url = format!("{start}:{}/up", service.address.port());
        for target in [
            json!({ "kind": "web-push", "endpoint": url }),
            json!({ "kind": "gateway", "url": url, "sealed": "AAAA" }),
        ] {
            let refused = relay.set_wake(&bob, &target).await;
            refused.assert_error(400, "malformed");
            assert!(
                refused.body["detail"].as_str().unwrap().contains("public addresses"),
                "{}",
                refused.body
            );
        }
    }
    assert_eq!(service.count(), 0);
    relay.close().await;
}

#[tokio::test]
async fn a_muted_room_wakes_neither_at_once_nor_when_a_connection_ends() {
    let (mut scene, service) = (Scene::start().await, Mock::accepting().await);
    let bob = scene.relay.register("bob").await;
    // Cards count as messages of this room.
    let settings = json!({ "target": service.target(), "never": [RoomId::new([0; 32])] });
    scene.relay.put("/v1/wake", Some(&bob.token), settings).await.ok();
    scene.relay.leave_card(&scene.witness, &bob).await;
    scene.step().await;
    scene.relay.visit(&bob).await;
    for _ in 0..3 {
        scene.step().await;
    }
    assert_eq!(service.count(), 0);

    scene.relay.set_wake(&bob, &service.target()).await.ok();
    scene.relay.visit(&bob).await;
    service.wait_for(1).await;
    scene.relay.close().await;
}

#[tokio::test]
async fn a_push_service_that_never_answers_holds_only_the_permits_of_its_host() {
    let (mut scene, silent) = (Scene::start().await, Mock::start([Answer::Never]).await);
    let target =
        json!({ "kind": "web-push", "endpoint": format!("http://localhost:{}/up", silent.address.port()) });
    let mut users = Vec::new();
    for number in 0..18 {
        let user = scene.relay.register(&format!("user{number}")).await;
        scene.relay.set_wake(&user, &target).await.ok();
        users.push(user);
    }
    futures::future::join_all(users.iter().map(|user| scene.relay.leave_card(user, user))).await;
    silent.wait_for(16).await;
    scene.step().await;
    assert_eq!(silent.count(), 16);
    scene.relay.close().await;
}

#[tokio::test]
async fn with_each_every_card_that_is_not_silent_wakes_and_nothing_reminds() {
    let (mut scene, service) = (Scene::start().await, Mock::accepting().await);
    let bob = scene.relay.register("bob").await;
    let settings = json!({ "target": service.target(), "each": true });
    assert_eq!(scene.relay.put("/v1/wake", Some(&bob.token), settings).await.ok()["settings"]["each"], true);
    let (account, card) = (bob.account.id(), Base64(vec![7; MAX_CARD]));
    let silent = json!({ "account": account, "home": scene.relay.domain(), "card": card, "silent": true });
    for count in 1..=2 {
        // Both arrive while the relay gathers.
        scene.relay.leave_card(&scene.witness, &bob).await;
        scene.relay.leave_card(&scene.witness, &bob).await;
        // When the store has this one, it has reported the others.
        scene.relay.post("/v1/cards", Some(&scene.witness.token), silent.clone()).await.ok();
        scene.step().await;
        service.wait_for(count).await;
        scene.step().await;
    }

    scene.relay.post("/v1/cards", Some(&scene.witness.token), silent).await.ok();
    // The mailbox is searched now, and has only what has woken the device already, or must not.
    scene.relay.visit(&bob).await;
    for _ in 0..5 {
        scene.step().await;
    }
    assert_eq!(service.count(), 2);
    scene.relay.close().await;
}

#[tokio::test]
async fn a_relay_keeps_mutes_only_while_they_apply_to_a_device() {
    let (relay, service) = (TestRelay::start().await, Mock::accepting().await);
    let bob = relay.register("bob").await;
    let put = async |path: &str, body: Value| relay.put(path, Some(&bob.token), body).await;
    let mute = json!({ "room": RoomId::new([1; 32]), "until": 5, "key": Base64(vec![2; 32]) });
    let list = json!({ "mutes": [mute] });
    assert!(put("/v1/wake/mutes", list.clone()).await.ok()["mutes"].is_null());

    let settings = json!({ "target": service.target(), "skip_muted": true, "never": [RoomId::new([1; 32])] });
    let status = put("/v1/wake", settings.clone()).await.ok();
    assert_eq!((&status["mutes"], &status["settings"]["never"]), (&json!([]), &json!([])));
    assert_eq!(put("/v1/wake/mutes", list.clone()).await.ok()["mutes"], list["mutes"]);
    assert_eq!(put("/v1/wake", settings.clone()).await.ok()["mutes"], list["mutes"]);

    let too_many = json!({ "mutes": vec![mute.clone(); MAX_MUTES + 1] });
    put("/v1/wake/mutes", too_many).await.assert_error(413, "too-large");
    let short_key = json!({ "mutes": [{ "room": mute["room"], "until": 5, "key": "AAAA" }] });
    put("/v1/wake/mutes", short_key).await.assert_error(400, "malformed");

    assert!(relay.set_wake(&bob, &service.target()).await.ok()["mutes"].is_null());
    assert_eq!(put("/v1/wake", settings).await.ok()["mutes"], json!([]));
    relay.close().await;
}

#[tokio::test]
async fn an_endpoint_may_have_2048_bytes() {
    let (relay, service) = (TestRelay::start().await, Mock::accepting().await);
    let bob = relay.register("bob").await;
    let start = format!("http://{}/", service.address);
    let target = |len: usize| json!({ "kind": "web-push", "endpoint": format!("{start:x<len$}") });
    relay.set_wake(&bob, &target(2049)).await.assert_error(400, "malformed");
    relay.set_wake(&bob, &target(2048)).await.ok();
    relay.leave_card(&bob, &bob).await;
    service.wait_for(1).await;
    relay.close().await;
}
