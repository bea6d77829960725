//! Apple's push service.

use anyhow::Context as _;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair};
use posthouse_spec::Millis;
use rustls::pki_types::PrivatePkcs8KeyDer;
use rustls::pki_types::pem::PemObject as _;
use serde_json::{Value, json};
use tokio::sync::Mutex;

use super::config::ApnsConfig;
use crate::wake::sender::{WakeOutcome, bounded_json, cause, retry_after};
use crate::wake::web_push::sign_jwt;

/// Time after which the identification is renewed, milliseconds: Apple wants 20 to 60 minutes.
const RENEW_MS: u64 = 40 * 60 * 1000;
/// Time for which Apple keeps a notification for a phone that is off, seconds.
const KEEP: u64 = 4 * 60 * 60;

/// An app at Apple's service.
pub struct Apns {
    http: reqwest::Client,
    config: ApnsConfig,
    key: EcdsaKeyPair,
    /// The identification, and when it is renewed.
    token: Mutex<Option<(String, Millis)>>,
}

impl Apns {
    /// Reads the signing key.
    ///
    /// # Errors
    /// The file is invalid.
    pub fn open(config: &ApnsConfig, http: reqwest::Client) -> anyhow::Result<Self> {
        let path = config.key.display();
        let text = std::fs::read(&config.key).with_context(|| format!("reading {path}"))?;
        let key = PrivatePkcs8KeyDer::from_pem_slice(&text)
            .map_err(|error| anyhow::anyhow!("{path} is not a signing key: {error:?}"))?;
        let key = EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, key.secret_pkcs8_der())
            .map_err(|error| anyhow::anyhow!("{path} is not an Apple signing key: {error}"))?;
        Ok(Self { http, config: config.clone(), key, token: Mutex::default() })
    }

    async fn token(&self, now: Millis) -> Result<String, String> {
        let mut token = self.token.lock().await;
        if let Some((token, until)) = &*token
            && *until > now
        {
            return Ok(token.clone());
        }
        let header = json!({ "alg": "ES256", "kid": self.config.key_id });
        let claims = json!({ "iss": self.config.team_id, "iat": now.0 / 1000 });
        let new = sign_jwt(&self.key, &header, &claims).map_err(|error| error.to_string())?;
        *token = Some((new.clone(), now.after(RENEW_MS)));
        Ok(new)
    }

    /// Wakes a phone. It shows "New message", which the app replaces after it has fetched the messages.
    ///
    /// # Errors
    /// The service cannot be reached.
    pub async fn wake(&self, token: &str, now: Millis) -> Result<WakeOutcome, String> {
        if token.is_empty() || !token.chars().all(|c| c.is_ascii_hexdigit()) {
            return Ok(WakeOutcome::Gone);
        }
        let url = format!("{}/3/device/{token}", self.config.url.trim_end_matches('/'));
        let notification = json!({ "aps": { "alert": { "body": "New message" }, "sound": "default", "mutable-content": 1 } });
        let request = self
            .http
            .post(url)
            .bearer_auth(self.token(now).await?)
            .header("apns-topic", &self.config.topic)
            .header("apns-push-type", "alert")
            .header("apns-priority", "10")
            .header("apns-expiration", (now.0 / 1000 + KEEP).to_string())
            .header("apns-collapse-id", "wake")
            .json(&notification);
        let answer = request.send().await.map_err(|error| cause(&error))?;
        let status = answer.status().as_u16();
        if status == 200 {
            return Ok(WakeOutcome::Sent);
        }
        let after_ms = retry_after(answer.headers(), now);
        let body: Value = bounded_json(answer).await.unwrap_or_default();
        let reason = body["reason"].as_str().unwrap_or_default().to_owned();
        // Not for `BadDeviceToken`, which Apple also says if the gateway has a wrong URL or topic.
        // Nor for a 410 without Apple's reason, which comes from a proxy.
        if status == 410 && matches!(reason.as_str(), "Unregistered" | "ExpiredToken") {
            return Ok(WakeOutcome::Gone);
        }
        if reason == "ExpiredProviderToken" {
            *self.token.lock().await = None;
        }
        let why = format!("Apple answers {status} {reason}");
        Ok(WakeOutcome::Later { why, after_ms })
    }
}
