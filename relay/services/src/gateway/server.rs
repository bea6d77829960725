//! The HTTP server of a gateway: `POST /v1/wake` for relays, and `GET /v1/key` for apps.

use std::collections::HashMap;
use std::io::ErrorKind;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use axum::extract::{DefaultBodyLimit, FromRequest as _, Request, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse as _, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use futures::{StreamExt as _, stream};
use posthouse_crypto::{SealSecret, sha256};
use posthouse_federation::Clock;
use posthouse_federation::rate_limit::Rate;
use posthouse_relay_store::durable;
use posthouse_spec::client::http::{Base64, GatewayAnswer, GatewayKey, GatewayRequest, GatewayResponse};

use super::apns::Apns;
use super::config::GatewayConfig;
use super::fcm::Fcm;
use super::token::unseal;
use crate::budget::rate_limit::SharedRateLimiter;
use crate::wake::sender::WakeOutcome;

/// Maximum number of wake-ups in one request, and its maximum size, bytes.
const MAX_WAKES: usize = 100;
const MAX_BODY: usize = 256 * 1024;
/// Maximum number of wake-ups for one phone in an hour.
const WAKES_PER_HOUR: u64 = 60;
/// Number of wake-ups of one request that are sent at the same time.
const PARALLEL: usize = 16;
/// Time after which to try what this gateway does not know, seconds.
const UNKNOWN_AFTER: u64 = 3600;
/// Maximum time for an answer of a push service.
const TIMEOUT: Duration = Duration::from_secs(15);
/// Maximum time for the body of a request.
const BODY_TIMEOUT: Duration = Duration::from_secs(20);

/// A gateway that is ready to serve.
pub struct Gateway {
    secret: SealSecret,
    fcm: HashMap<String, Fcm>,
    apns: HashMap<String, Apns>,
    phones: SharedRateLimiter<[u8; 32]>,
    clock: Clock,
}

impl Gateway {
    /// Reads the keys, and makes the gateway's own one at the first start.
    ///
    /// # Errors
    /// A file cannot be read, or is invalid.
    pub fn open(config: &GatewayConfig, clock: Clock) -> anyhow::Result<Self> {
        let http = reqwest::Client::builder()
            .timeout(TIMEOUT)
            .redirect(reqwest::redirect::Policy::none())
            .build()
            .context("the TLS library cannot be used")?;
        let fcm = config.fcm.iter().map(|(name, app)| Ok((name.clone(), Fcm::open(app, http.clone())?)));
        let fcm = fcm.collect::<anyhow::Result<_>>()?;
        let apns = config.apns.iter().map(|(name, app)| Ok((name.clone(), Apns::open(app, http.clone())?)));
        let apns = apns.collect::<anyhow::Result<_>>()?;
        let phones = SharedRateLimiter::new(Rate::per_hour(WAKES_PER_HOUR));
        Ok(Self { secret: own_key(&config.key_file)?, fcm, apns, phones, clock })
    }

    /// Returns the key to which apps encrypt their tokens.
    #[must_use]
    pub fn key(&self) -> Vec<u8> {
        self.secret.public().as_bytes().to_vec()
    }

    async fn wake(&self, sealed: &Base64) -> GatewayAnswer {
        let answer = |status, after| GatewayAnswer { status, after };
        // Not 410, so that a mistake in the gateway's configuration costs nobody their settings.
        let unknown = |what: &str| {
            tracing::warn!("a wake-up cannot be sent: {what}");
            answer(503, Some(UNKNOWN_AFTER))
        };
        let Some(token) = unseal(&self.secret, &sealed.0) else {
            return unknown("its token was encrypted to a key other than this gateway's key");
        };
        let now = (self.clock)();
        if let Err(wait) = self.phones.take(sha256(token.token.as_bytes()), now) {
            return answer(429, Some(wait.div_ceil(1000)));
        }
        let sent = match token.service.as_str() {
            "fcm" => match self.fcm.get(&token.app) {
                Some(app) => app.wake(&token.token, now).await,
                None => return unknown("the configuration has no such app"),
            },
            "apns" => match self.apns.get(&token.app) {
                Some(app) => app.wake(&token.token, now).await,
                None => return unknown("the configuration has no such app"),
            },
            _ => return unknown("its push service is unknown"),
        };
        match sent {
            Ok(WakeOutcome::Sent) => answer(200, None),
            Ok(WakeOutcome::Gone) => answer(410, None),
            Ok(WakeOutcome::Later { why, after_ms }) => {
                tracing::warn!(service = token.service, why, "a push service did not take a wake-up");
                answer(503, after_ms.map(|ms| ms.div_ceil(1000)))
            }
            Ok(WakeOutcome::Refused(error)) | Err(error) => {
                tracing::warn!(service = token.service, error, "a push service cannot be reached");
                answer(503, None)
            }
        }
    }
}

/// Reads the key of the gateway, or makes one.
fn own_key(path: &Path) -> anyhow::Result<SealSecret> {
    match std::fs::read_to_string(path) {
        Ok(text) => {
            let bytes = zeroize::Zeroizing::new(hex::decode(text.trim()).unwrap_or_default());
            let key: Option<[u8; 32]> = bytes.as_slice().try_into().ok();
            let key = key.with_context(|| format!("{} is not a gateway key", path.display()))?;
            Ok(SealSecret::from_bytes(key))
        }
        Err(error) if error.kind() == ErrorKind::NotFound => {
            tracing::warn!(path = %path.display(), "MADE A NEW KEY for this gateway: apps must encrypt their tokens to it");
            let mut key = zeroize::Zeroizing::new([0; 32]);
            rand::Rng::fill_bytes(&mut rand::rng(), key.as_mut());
            let text = zeroize::Zeroizing::new(hex::encode(key.as_slice()));
            durable::replace(path, text.as_bytes(), durable::PRIVATE)
                .with_context(|| format!("writing {}", path.display()))?;
            Ok(SealSecret::from_bytes(*key))
        }
        Err(error) => Err(error).with_context(|| format!("reading {}", path.display())),
    }
}

/// Returns the router of a gateway.
pub fn router(gateway: Arc<Gateway>) -> Router {
    Router::new()
        .route("/v1/key", get(key))
        .route("/v1/wake", post(wake))
        .layer(DefaultBodyLimit::max(MAX_BODY))
        .with_state(gateway)
}

async fn key(State(gateway): State<Arc<Gateway>>) -> Json<GatewayKey> {
    Json(GatewayKey { key: Base64(gateway.key()) })
}

async fn wake(State(gateway): State<Arc<Gateway>>, request: Request) -> Response {
    let request =
        match tokio::time::timeout(BODY_TIMEOUT, Json::<GatewayRequest>::from_request(request, &())).await {
            Ok(Ok(Json(request))) => request,
            Ok(Err(rejection)) => return rejection.into_response(),
            Err(_) => return StatusCode::REQUEST_TIMEOUT.into_response(),
        };
    if request.wakes.len() > MAX_WAKES {
        return (StatusCode::PAYLOAD_TOO_LARGE, "at most 100 wake-ups at once").into_response();
    }
    let wake = |sealed: Base64| {
        let gateway = Arc::clone(&gateway);
        async move { gateway.wake(&sealed).await }
    };
    let answers = stream::iter(request.wakes).map(wake).buffered(PARALLEL);
    Json(GatewayResponse { results: answers.collect().await }).into_response()
}
