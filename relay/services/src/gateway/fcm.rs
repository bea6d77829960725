//! Google's push service: the HTTP v1 API of Firebase Cloud Messaging.

use anyhow::Context as _;
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{RSA_PKCS1_SHA256, RsaKeyPair};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use posthouse_spec::Millis;
use rustls::pki_types::PrivatePkcs8KeyDer;
use rustls::pki_types::pem::PemObject as _;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::sync::Mutex;

use super::config::FcmConfig;
use crate::wake::sender::{WakeOutcome, bounded_json, cause, retry_after};

/// What an access token permits.
const SCOPE: &str = "https://www.googleapis.com/auth/firebase.messaging";
/// Lifetime that is asked for, and the time before its end at which a token is replaced, seconds.
const LIFETIME: u64 = 60 * 60;
const EARLY: u64 = 5 * 60;

/// The JSON file of a service account.
#[derive(Deserialize)]
struct ServiceAccount {
    project_id: String,
    client_email: String,
    private_key: String,
    token_uri: String,
}

/// An app at Google's service.
pub struct Fcm {
    http: reqwest::Client,
    url: String,
    email: String,
    token_uri: String,
    key: RsaKeyPair,
    /// The access token, and when it is replaced.
    access: Mutex<Option<(String, Millis)>>,
}

impl Fcm {
    /// Reads the service account.
    ///
    /// # Errors
    /// The file or its key is invalid.
    pub fn open(config: &FcmConfig, http: reqwest::Client) -> anyhow::Result<Self> {
        let path = config.service_account.display();
        let text = std::fs::read(&config.service_account).with_context(|| format!("reading {path}"))?;
        let account: ServiceAccount =
            serde_json::from_slice(&text).with_context(|| format!("{path} is not a service account file"))?;
        let key = PrivatePkcs8KeyDer::from_pem_slice(account.private_key.as_bytes())
            .map_err(|error| anyhow::anyhow!("the key in {path} is invalid: {error:?}"))?;
        let key = RsaKeyPair::from_pkcs8(key.secret_pkcs8_der())
            .map_err(|error| anyhow::anyhow!("the key in {path} is invalid: {error}"))?;
        let url =
            format!("{}/v1/projects/{}/messages:send", config.url.trim_end_matches('/'), account.project_id);
        let (email, token_uri) = (account.client_email, account.token_uri);
        Ok(Self { http, url, email, token_uri, key, access: Mutex::default() })
    }

    /// Returns an access token. It is valid for an hour.
    async fn access(&self, now: Millis) -> Result<String, String> {
        let mut access = self.access.lock().await;
        if let Some((token, until)) = &*access
            && *until > now
        {
            return Ok(token.clone());
        }
        let seconds = now.0 / 1000;
        let claims = json!({
            "iss": self.email, "scope": SCOPE, "aud": self.token_uri, "iat": seconds, "exp": seconds + LIFETIME,
        });
        let text = |value: &Value| URL_SAFE_NO_PAD.encode(value.to_string());
        let signed = format!("{}.{}", text(&json!({ "alg": "RS256", "typ": "JWT" })), text(&claims));
        let mut signature = vec![0; self.key.public_modulus_len()];
        self.key
            .sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), signed.as_bytes(), &mut signature)
            .map_err(|_| "the key of the service account cannot sign")?;
        let assertion = format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature));
        let form = {
            let mut form = url::form_urlencoded::Serializer::new(String::new());
            form.append_pair("grant_type", "urn:ietf:params:oauth:grant-type:jwt-bearer");
            form.append_pair("assertion", &assertion).finish()
        };
        let request =
            self.http.post(&self.token_uri).header("content-type", "application/x-www-form-urlencoded");
        let answer = request.body(form).send().await.map_err(|error| cause(&error))?;
        if !answer.status().is_success() {
            return Err(format!("Google refuses the service account ({})", answer.status()));
        }
        #[derive(Deserialize)]
        struct Access {
            access_token: String,
            expires_in: u64,
        }
        let Access { access_token, expires_in } = bounded_json(answer).await?;
        let until = now.after(expires_in.saturating_sub(EARLY).saturating_mul(1000));
        *access = Some((access_token.clone(), until));
        Ok(access_token)
    }

    /// Wakes a phone.
    ///
    /// # Errors
    /// The service cannot be reached.
    pub async fn wake(&self, token: &str, now: Millis) -> Result<WakeOutcome, String> {
        let access = self.access(now).await?;
        // Of high priority, because others wait while a phone sleeps; and without a key that collapses them, of which
        // only 20 are permitted at once.
        let message = json!({
            "message": { "token": token, "data": { "wake": "1" }, "android": { "priority": "HIGH", "ttl": "14400s" } },
        });
        let answer = self.http.post(&self.url).bearer_auth(access).json(&message).send().await;
        let answer = answer.map_err(|error| cause(&error))?;
        let status = answer.status().as_u16();
        let after_ms = retry_after(answer.headers(), now);
        if status == 200 {
            return Ok(WakeOutcome::Sent);
        }
        if status == 401 {
            *self.access.lock().await = None;
        }
        let body: Value = bounded_json(answer).await.unwrap_or_default();
        let details = body["error"]["details"].as_array();
        let code = details.and_then(|details| details.iter().find_map(|detail| detail["errorCode"].as_str()));
        // Not for every 404, which a wrong URL or a proxy also causes.
        if code == Some("UNREGISTERED") {
            return Ok(WakeOutcome::Gone);
        }
        let why = format!("Google answers {status} {}", code.unwrap_or_default());
        Ok(WakeOutcome::Later { why, after_ms })
    }
}
