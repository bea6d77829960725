//! A gateway between relays and the push services of phones. These answer here as their documentation says.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Stdio;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use aws_lc_rs::encoding::AsDer as _;
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::rsa::{KeyPair, KeySize};
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair};
use axum::body::Bytes;
use axum::extract::{Path as PathParam, State};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse as _, Response};
use axum::routing::post;
use axum::{Json, Router};
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use posthouse_relay::gateway::config::GatewayConfig;
use posthouse_relay::gateway::server::{Gateway, router};
use posthouse_relay::gateway::token::{PushToken, seal};
use posthouse_spec::{Millis, SealKey};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::net::TcpListener;
use tokio::process::Command;

/// Requests that a push service got: path, headers and body.
pub(crate) type Log = Arc<Mutex<Vec<(String, HeaderMap, Value)>>>;

pub(crate) async fn serve(router: Router) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move { axum::serve(listener, router).await });
    address
}

fn keep(log: &Log, path: &str, headers: HeaderMap, body: &Bytes) {
    let body = serde_json::from_slice(body).unwrap_or_else(|_| json!(String::from_utf8_lossy(body)));
    log.lock().unwrap().push((path.to_owned(), headers, body));
}

/// Google: access tokens, and messages. The push token says what becomes of it.
pub(crate) async fn google(log: Log) -> SocketAddr {
    async fn access(State(log): State<Log>, headers: HeaderMap, body: Bytes) -> Json<Value> {
        keep(&log, "/token", headers, &body);
        Json(json!({ "access_token": "ya29.x", "expires_in": 3600, "token_type": "Bearer" }))
    }
    async fn send(State(log): State<Log>, headers: HeaderMap, body: Bytes) -> Response {
        keep(&log, "/send", headers, &body);
        let body: Value = serde_json::from_slice(&body).unwrap();
        let failed = |code, status: &str, error: &str| {
            let details = json!([{ "@type": "type.googleapis.com/google.firebase.fcm.v1.FcmError", "errorCode": error }]);
            (code, Json(json!({ "error": { "status": status, "details": details } })))
        };
        match body["message"]["token"].as_str().unwrap() {
            "gone" => failed(StatusCode::NOT_FOUND, "NOT_FOUND", "UNREGISTERED").into_response(),
            "proxy" => StatusCode::NOT_FOUND.into_response(),
            "busy" => {
                let answer = failed(StatusCode::TOO_MANY_REQUESTS, "RESOURCE_EXHAUSTED", "QUOTA_EXCEEDED");
                ([("retry-after", "77")], answer).into_response()
            }
            _ => Json(json!({ "name": "projects/chat-1/messages/7" })).into_response(),
        }
    }
    let path = "/v1/projects/chat-1/messages:send";
    serve(Router::new().route("/token", post(access)).route(path, post(send)).with_state(log)).await
}

async fn apple(log: Log) -> SocketAddr {
    async fn send(
        State(log): State<Log>,
        PathParam(token): PathParam<String>,
        headers: HeaderMap,
        body: Bytes,
    ) -> Response {
        keep(&log, &token, headers, &body);
        match token.as_str() {
            "dead" => {
                (StatusCode::GONE, Json(json!({ "reason": "Unregistered", "timestamp": 1 }))).into_response()
            }
            "0410" => StatusCode::GONE.into_response(),
            "bad0" => (StatusCode::BAD_REQUEST, Json(json!({ "reason": "BadDeviceToken" }))).into_response(),
            "b5" => (StatusCode::SERVICE_UNAVAILABLE, Json(json!({ "reason": "ServiceUnavailable" })))
                .into_response(),
            _ => StatusCode::OK.into_response(),
        }
    }
    serve(Router::new().route("/3/device/{token}", post(send)).with_state(log)).await
}

fn pem(der: &[u8]) -> String {
    let text = STANDARD.encode(der);
    let lines: Vec<&str> =
        text.as_bytes().chunks(64).map(|line| std::str::from_utf8(line).unwrap()).collect();
    format!("-----BEGIN PRIVATE KEY-----\n{}\n-----END PRIVATE KEY-----\n", lines.join("\n"))
}

/// Writes `gateway.toml` with its keys. `access` gives out Google's access tokens.
pub(crate) fn write_config(
    folder: &Path,
    access: SocketAddr,
    google: SocketAddr,
    apple: SocketAddr,
) -> GatewayConfig {
    let rsa = KeyPair::generate(KeySize::Rsa2048).unwrap();
    let account = json!({
        "type": "service_account", "project_id": "chat-1", "client_email": "push@chat-1.example",
        "private_key": pem(rsa.as_der().unwrap().as_ref()), "token_uri": format!("http://{access}/token"),
    });
    std::fs::write(folder.join("google.json"), account.to_string()).unwrap();
    let ecdsa = EcdsaKeyPair::generate_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &SystemRandom::new()).unwrap();
    std::fs::write(folder.join("apple.p8"), pem(ecdsa.as_ref())).unwrap();
    let text = format!(
        "listen = \"127.0.0.1:0\"\nkey_file = \"gateway.key\"\n\
         [fcm.chat]\nservice_account = \"google.json\"\nurl = \"http://{google}\"\n\
         [apns.chat]\nkey = \"apple.p8\"\nkey_id = \"K1\"\nteam_id = \"T1\"\ntopic = \"example.chat\"\nurl = \"http://{apple}\"\n"
    );
    let file = folder.join("gateway.toml");
    std::fs::write(&file, text).unwrap();
    GatewayConfig::read(&file).unwrap()
}

#[tokio::test]
async fn phones_are_woken_as_their_push_services_want_it() {
    let folder = tempfile::tempdir().unwrap();
    let (google_log, apple_log) = (Log::default(), Log::default());
    let (google, apple) = (google(google_log.clone()).await, apple(apple_log.clone()).await);
    let config = write_config(folder.path(), google, google, apple);
    let clock = Arc::new(AtomicU64::new(1_800_000_000_000));
    let hands = Arc::clone(&clock);
    let open = || {
        let hands = Arc::clone(&hands);
        Gateway::open(&config, Arc::new(move || Millis(hands.load(Ordering::Relaxed)))).unwrap()
    };
    let gateway = open();
    let key = SealKey::from_slice(&gateway.key()).unwrap();
    assert_eq!(open().key(), gateway.key(), "the key changes at each start");
    let url = format!("http://{}/v1/wake", serve(router(Arc::new(gateway))).await);
    let web = reqwest::Client::new();
    let wake = async |tokens: &[(&str, &str)]| {
        let sealed = tokens.iter().map(|(service, token)| {
            let token = PushToken { service: (*service).into(), app: "chat".into(), token: (*token).into() };
            URL_SAFE_NO_PAD.encode(seal(&key, &token).unwrap())
        });
        let request = json!({ "wakes": sealed.collect::<Vec<_>>() });
        let answer: Value = web.post(&url).json(&request).send().await.unwrap().json().await.unwrap();
        let results = answer["results"].as_array().unwrap().clone();
        results
            .iter()
            .map(|result| (result["status"].as_u64().unwrap(), result["after"].as_u64()))
            .collect::<Vec<_>>()
    };

    let answers = wake(&[
        ("fcm", "phone"),
        ("fcm", "gone"),
        ("fcm", "busy"),
        ("apns", "abc1"),
        ("apns", "dead"),
        ("apns", "bad0"),
        ("apns", "b5"),
        ("apns", "../../x"),
        ("sms", "phone"),
        ("fcm", "proxy"),
        ("apns", "0410"),
    ])
    .await;
    let expected = [
        (200, None),
        (410, None),
        (503, Some(77)),
        (200, None),
        (410, None),
        (503, None),
        (503, None),
        (410, None),
        (503, Some(3600)),
        (503, None),
        (503, None),
    ];
    assert_eq!(answers, expected);

    let google = google_log.lock().unwrap().clone();
    assert_eq!(google.iter().filter(|(path, ..)| path == "/token").count(), 1, "one access token for all");
    let (_, headers, message) = google.iter().find(|(path, ..)| path == "/send").unwrap();
    assert_eq!(headers["authorization"], "Bearer ya29.x");
    assert_eq!(message["message"]["android"]["priority"], "HIGH");
    assert_eq!(message["message"]["data"], json!({ "wake": "1" }));
    let apple = apple_log.lock().unwrap().clone();
    let (_, headers, message) = &apple[0];
    assert_eq!(
        (&headers["apns-topic"], &headers["apns-push-type"]),
        (&"example.chat".parse().unwrap(), &"alert".parse().unwrap())
    );
    assert_eq!(message["aps"]["mutable-content"], 1);
    assert!(apple.iter().all(|(path, ..)| path != "x"));

    // One phone is woken at most 60 times an hour.
    for _ in 0..59 {
        assert_eq!(wake(&[("apns", "abc1")]).await, [(200, None)]);
    }
    assert!(matches!(wake(&[("apns", "abc1")]).await[0], (429, Some(1..=60))));
    let garbage = json!({ "wakes": ["AAAA"] });
    let answer: Value = web.post(&url).json(&garbage).send().await.unwrap().json().await.unwrap();
    assert_eq!(answer["results"][0]["status"], 503);
}

#[tokio::test]
async fn the_program_serves_within_the_limits_of_a_relay_until_it_is_terminated() {
    let folder = tempfile::tempdir().unwrap();
    let unused = serve(Router::new()).await;
    write_config(folder.path(), unused, unused, unused);
    let mut command = Command::new(env!("CARGO_BIN_EXE_posthouse-relay"));
    command.args(["gateway", "--config", "gateway.toml"]).current_dir(folder.path());
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::null()).kill_on_drop(true).spawn().unwrap();
    let ready = BufReader::new(child.stdout.take().unwrap()).lines().next_line().await.unwrap().unwrap();
    let (url, key) =
        ready.strip_prefix("posthouse gateway ready http=").unwrap().split_once(" key=").unwrap();
    let ask = || reqwest::Client::new().get(format!("{url}/v1/key"));
    assert_eq!(ask().send().await.unwrap().json::<Value>().await.unwrap(), json!({ "key": key }));
    let long = ask().header("filler", "x".repeat(200 * 1024)).send().await;
    assert!(!long.is_ok_and(|answer| answer.status().is_success()), "headers are not limited");

    let id = rustix::process::Pid::from_raw(child.id().unwrap().try_into().unwrap()).unwrap();
    rustix::process::kill_process(id, rustix::process::Signal::TERM).unwrap();
    assert!(child.wait().await.unwrap().success());
}
