//! Renewal against an authority on loopback that suggests times, issues, refuses, or never answers.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::{StatusCode, Uri};
use axum::response::{IntoResponse as _, Response};
use axum::{Json, Router};
use axum_server::tls_rustls::RustlsConfig;
use futures::FutureExt as _;
use parking_lot::Mutex;
use posthouse_relay_config::AcmeSettings;
use posthouse_spec::Millis;
use rcgen::{CertificateParams, KeyPair, date_time_ymd};
use serde_json::json;
use tempfile::TempDir;
use tokio_util::sync::CancellationToken;

use super::challenges::Challenges;
use super::error::AcmeError;
use super::{account, certificate, renewal};

const HOUR: i64 = 60 * 60;
const DAY: i64 = 24 * HOUR;
/// 2027-01-01, when the first certificate begins. It lives for 90 days.
const BEGIN: i64 = 1_798_761_600;

/// Returns a certificate with an id, from 2027-01-01 to the first day of this month.
fn issued(month: u8) -> String {
    let mut params = CertificateParams::new(["a.example".to_owned()]).unwrap();
    (params.not_before, params.not_after) = (date_time_ymd(2027, 1, 1), date_time_ymd(2027, month, 1));
    params.use_authority_key_identifier_extension = true;
    params.self_signed(&KeyPair::generate().unwrap()).unwrap().pem()
}

/// What the authority does.
#[derive(Default)]
struct Script {
    url: String,
    /// The window that it suggests for the renewal.
    window: Option<(&'static str, &'static str)>,
    /// Status and type of the problem with which it refuses orders.
    refusal: Option<(StatusCode, &'static str)>,
    is_finalized: bool,
}

async fn answer(State(script): State<Arc<Mutex<Script>>>, uri: Uri, _body: String) -> Response {
    let mut script = script.lock();
    let url = script.url.clone();
    let at = |path: &str| format!("{url}/{path}");
    let name = uri.path().split('/').nth(1).unwrap();
    script.is_finalized = name == "finalize" || (script.is_finalized && name != "new-order");
    let body = match (name, script.window, script.refusal) {
        ("dir", ..) => Json(json!({
            "newNonce": at("nonce"), "newAccount": at("account"), "newOrder": at("new-order"), "renewalInfo": at("ari"),
        }))
        .into_response(),
        ("ari", Some((start, end)), _) => Json(json!({ "suggestedWindow": { "start": start, "end": end } })).into_response(),
        ("ari", None, _) => StatusCode::NOT_FOUND.into_response(),
        ("new-order", _, Some((status, kind))) => {
            let problem = json!({ "type": format!("urn:ietf:params:acme:error:{kind}"), "detail": "not today" });
            (status, Json(problem)).into_response()
        }
        ("certificate", ..) => issued(12).into_response(),
        _ => Json(json!({
            "status": if script.is_finalized { "valid" } else { "ready" },
            "authorizations": [], "finalize": at("finalize"), "certificate": at("certificate"),
        }))
        .into_response(),
    };
    ([("replay-nonce", "n".to_owned()), ("location", at("order")), ("retry-after", "0".to_owned())], body)
        .into_response()
}

/// A relay's folder with a certificate, and an authority.
struct Setup {
    settings: AcmeSettings,
    script: Arc<Mutex<Script>>,
    _folder: TempDir,
}

impl Setup {
    async fn new() -> Self {
        // Another test may have installed it.
        let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
        let folder = tempfile::tempdir().unwrap();
        let own = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
        let root = folder.path().join("root.pem");
        std::fs::write(&root, own.cert.pem()).unwrap();
        let tls = RustlsConfig::from_pem(own.cert.pem().into(), own.signing_key.serialize_pem().into())
            .await
            .unwrap();
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        let url = format!("https://{}", listener.local_addr().unwrap());
        let settings = AcmeSettings {
            directory: format!("{url}/dir"),
            contact: None,
            names: vec!["a.example".into()],
            http_listen: None,
            root: Some(root),
            external_account: None,
            folder: folder.path().to_owned(),
        };
        let script = Arc::new(Mutex::new(Script { url, ..Script::default() }));
        let router = Router::new().fallback(answer).with_state(Arc::clone(&script));
        tokio::spawn(axum_server::from_tcp_rustls(listener, tls).unwrap().serve(router.into_make_service()));
        certificate::write(&settings.files().certificate, &issued(4), "").unwrap();
        Self { settings, script, _folder: folder }
    }

    fn certificate(&self) -> Vec<u8> {
        std::fs::read(self.settings.files().certificate).unwrap()
    }

    /// Looks at the certificate when it has this age. Returns the seconds until the next look, or `None` after a renewal.
    async fn look(&self, age: i64) -> Result<Option<i64>, AcmeError> {
        let before = self.certificate();
        let wait = Box::pin(renewal::look(&self.settings, &Challenges::default(), BEGIN + age)).await?;
        Ok((self.certificate() == before).then(|| wait.try_into().unwrap()))
    }
}

#[tokio::test]
async fn without_a_suggestion_a_certificate_is_renewed_after_two_thirds_of_its_life() {
    let setup = Setup::new().await;
    assert_eq!(setup.look(DAY).await.unwrap(), Some(12 * HOUR));
    assert_eq!(setup.look(60 * DAY - HOUR).await.unwrap(), Some(HOUR));
    assert_eq!(setup.look(60 * DAY).await.unwrap(), None);
    assert_eq!(setup.look(60 * DAY).await.unwrap(), Some(12 * HOUR));
}

#[tokio::test]
async fn a_certificate_is_renewed_in_the_window_that_the_authority_suggests() {
    let setup = Setup::new().await;
    setup.script.lock().window = Some(("2027-03-20T00:00:00Z", "2027-03-21T00:00:00Z"));
    assert_eq!(setup.look(70 * DAY).await.unwrap(), Some(12 * HOUR));

    setup.script.lock().window = Some(("2027-01-11T01:00:00Z", "2027-01-11T03:00:00Z"));
    let wait = setup.look(10 * DAY).await.unwrap().unwrap();
    assert!((HOUR..3 * HOUR).contains(&wait), "{wait}");
    assert_eq!(setup.look(10 * DAY + wait - 1).await.unwrap(), Some(1));
    assert_eq!(setup.look(10 * DAY + wait).await.unwrap(), None);
}

#[tokio::test]
async fn an_authority_that_refuses_or_limits_leaves_the_certificate_as_it_is() {
    let setup = Setup::new().await;
    let before = setup.certificate();
    for (status, kind) in
        [(StatusCode::TOO_MANY_REQUESTS, "rateLimited"), (StatusCode::BAD_REQUEST, "rejectedIdentifier")]
    {
        setup.script.lock().refusal = Some((status, kind));
        let error = setup.look(61 * DAY).await.unwrap_err().to_string();
        assert!(error.contains("not today") && error.contains(kind), "{error}");
        assert_eq!(setup.certificate(), before);
    }
}

#[tokio::test]
async fn an_outage_of_the_authority_is_a_failure_only_when_a_renewal_is_due_and_names_its_cause() {
    let mut setup = Setup::new().await;
    // Bound, and not listening.
    let closed = tokio::net::TcpSocket::new_v4().unwrap();
    closed.bind(([127, 0, 0, 1], 0).into()).unwrap();
    setup.settings.directory = format!("https://{}/dir", closed.local_addr().unwrap());
    assert_eq!(setup.look(DAY).await.unwrap(), Some(12 * HOUR));
    assert_eq!(setup.look(60 * DAY - HOUR).await.unwrap(), Some(HOUR));
    let error = setup.look(60 * DAY).await.unwrap_err().to_string();
    assert!(error.contains("refused"), "{error}");
    assert_eq!(
        renewal::consequence(&setup.settings, BEGIN + 60 * DAY),
        "the previous certificate stays in use"
    );
    assert!(renewal::consequence(&setup.settings, BEGIN + 91 * DAY).contains("cannot connect"));

    // A first start.
    std::fs::remove_file(setup.settings.files().certificate).unwrap();
    certificate::make_if_missing(&setup.settings).unwrap();
    setup.look(-BEGIN).await.unwrap_err();
    assert!(renewal::consequence(&setup.settings, 0).contains("cannot connect"));
}

#[tokio::test]
async fn another_authority_replaces_the_certificate_at_once_also_after_a_failure() {
    let mut setup = Setup::new().await;
    // The folder has an account and a certificate, and no record of the issuer.
    account::open(&setup.settings).await.unwrap();
    setup.settings.directory.push_str("/production");
    setup.script.lock().refusal = Some((StatusCode::TOO_MANY_REQUESTS, "rateLimited"));
    setup.look(DAY).await.unwrap_err();
    setup.script.lock().refusal = None;
    assert_eq!(setup.look(DAY).await.unwrap(), None);
    assert_eq!(setup.look(DAY).await.unwrap(), Some(12 * HOUR));
}

#[tokio::test]
async fn an_authority_that_never_answers_is_asked_again_and_delays_no_shutdown() {
    let mut setup = Setup::new().await;
    let silent = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    setup.settings.directory = format!("https://{}/dir", silent.local_addr().unwrap());
    setup.settings.names.push("new.a.example".into());
    let start = |stop: &CancellationToken| {
        Box::pin(renewal::run(
            setup.settings.clone(),
            Challenges::default(),
            Arc::new(|| Millis(0)),
            stop.clone(),
        ))
    };

    let stop = CancellationToken::new();
    let mut running = start(&stop);
    let _held = tokio::select! {
        () = &mut running => panic!("renewal has ended"),
        held = silent.accept() => held.unwrap(),
    };
    stop.cancel();
    assert!(running.now_or_never().is_some(), "renewal ignores the shutdown");

    tokio::time::pause();
    let two_attempts = async { (silent.accept().await.unwrap(), silent.accept().await.unwrap()) };
    tokio::select! {
        () = start(&CancellationToken::new()) => panic!("renewal has ended"),
        held = tokio::time::timeout(Duration::from_secs(30 * 24 * 60 * 60), two_attempts) => drop(held.unwrap()),
    }
}
