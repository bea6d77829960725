//! A provider of OpenID Connect, asked by the device flow (RFC 8628): the person signs in with any browser, and
//! the relay asks the provider for the result.
//!
//! The relay gets the ID token from the provider itself, over TLS. So its content is checked, and no signature
//! (OpenID Connect Core, section 3.1.3.7).

use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use futures::StreamExt as _;
use posthouse_spec::Millis;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use tokio::sync::OnceCell;

use crate::config::{Secret, SignInSettings};

/// Maximum time for an answer.
const TIMEOUT: Duration = Duration::from_secs(15);
/// Maximum size of an answer, bytes.
const MAX_ANSWER: usize = 256 * 1024;
/// Tolerated difference between the clocks, seconds.
const MAX_SKEW: u64 = 300;
/// The grant type of the device flow.
const DEVICE_GRANT: &str = "urn:ietf:params:oauth:grant-type:device_code";

/// Why the provider does not help.
#[derive(Debug, thiserror::Error)]
pub enum ProviderError {
    /// It cannot be reached.
    #[error("the provider {0} cannot be reached: {1}")]
    Unreachable(String, String),
    /// Its answer cannot be used.
    #[error("the provider {0} gave an answer that cannot be used: {1}")]
    Unusable(String, String),
    /// Its new ID token has expired, so one of the two clocks is wrong.
    #[error(
        "a new ID token of the provider {0} expired {1} seconds ago; set the clocks of both machines, best by NTP"
    )]
    Clock(String, u64),
    /// The person refused, or may not sign in.
    #[error("the sign-in was refused")]
    Refused,
    /// The person did not sign in in time.
    #[error("the sign-in has expired")]
    Expired,
}

/// Documented endpoints of a provider.
#[derive(Debug, Clone, Deserialize)]
struct Discovery {
    issuer: String,
    token_endpoint: String,
    device_authorization_endpoint: Option<String>,
}

/// A sign-in that has begun.
#[derive(Debug, Clone, Deserialize)]
pub struct DeviceSignIn {
    /// What the relay asks for the result with.
    pub device_code: String,
    /// What the person compares or types.
    pub user_code: String,
    /// Where the person signs in.
    pub verification_uri: String,
    /// The same, with the code in it.
    pub verification_uri_complete: Option<String>,
    /// Seconds until it expires.
    pub expires_in: u64,
    /// Minimum seconds between two questions for the result.
    #[serde(default = "default_interval")]
    pub interval: u64,
}

fn default_interval() -> u64 {
    5
}

/// The state of a sign-in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SignInState {
    /// The person has not signed in yet.
    Waiting,
    /// The provider is asked too often.
    SlowDown,
    /// The person has signed in.
    Done {
        /// Their id at the provider.
        subject: String,
        /// The value of the claim that names them.
        name: Option<String>,
    },
}

/// A provider.
pub struct Provider {
    settings: SignInSettings,
    http: reqwest::Client,
    discovery: OnceCell<Discovery>,
}

impl Provider {
    /// Creates a client. Sends nothing.
    ///
    /// # Errors
    /// The TLS library cannot be used.
    pub fn new(settings: SignInSettings) -> Result<Self, ProviderError> {
        let http = reqwest::Client::builder()
            .timeout(TIMEOUT)
            .redirect(reqwest::redirect::Policy::none())
            .build()
            .map_err(|error| ProviderError::Unreachable(settings.issuer.clone(), error.to_string()))?;
        Ok(Self { settings, http, discovery: OnceCell::new() })
    }

    /// Checks that the provider can be reached and supports the device flow.
    ///
    /// # Errors
    /// It cannot be used.
    pub async fn check(&self) -> Result<(), ProviderError> {
        self.device_endpoint().await.map(drop)
    }

    /// Begins a sign-in.
    ///
    /// # Errors
    /// The provider cannot be used.
    pub async fn begin(&self) -> Result<DeviceSignIn, ProviderError> {
        let endpoint = self.device_endpoint().await?;
        let (status, body) = self.post(&endpoint, &[("scope", &self.settings.scope)]).await?;
        let begun: DeviceSignIn = match status {
            200 => read(&body).map_err(|why| self.unusable(why))?,
            _ => return Err(self.unusable(error_of(&body))),
        };
        if !begun.verification_uri.starts_with("https://") && !self.settings.issuer.starts_with("http://") {
            return Err(self.unusable("its page is not served by HTTPS".into()));
        }
        Ok(begun)
    }

    /// Asks for the result of a sign-in.
    ///
    /// # Errors
    /// The sign-in has failed, or the provider cannot be used.
    pub async fn result(&self, device_code: &str, now: Millis) -> Result<SignInState, ProviderError> {
        let endpoint = self.discovery().await?.token_endpoint.clone();
        let form = [("grant_type", DEVICE_GRANT), ("device_code", device_code)];
        let (status, body) = self.post(&endpoint, &form).await?;
        if status != 200 {
            return match error_of(&body).as_str() {
                "authorization_pending" => Ok(SignInState::Waiting),
                "slow_down" => Ok(SignInState::SlowDown),
                "access_denied" => Err(ProviderError::Refused),
                "expired_token" => Err(ProviderError::Expired),
                other => Err(self.unusable(other.to_owned())),
            };
        }
        #[derive(Deserialize)]
        struct Tokens {
            id_token: String,
        }
        let tokens: Tokens = read(&body).map_err(|why| self.unusable(why))?;
        let (person, expires) = self.person(&tokens.id_token).map_err(|why| self.unusable(why))?;
        match (now.0 / 1000).saturating_sub(expires) {
            late if late > MAX_SKEW => Err(ProviderError::Clock(self.settings.issuer.clone(), late)),
            _ => Ok(person),
        }
    }

    /// Reads an ID token, and checks that it is for this relay. Returns the person and the token's end, seconds since 1970.
    fn person(&self, token: &str) -> Result<(SignInState, u64), String> {
        let payload = token.split('.').nth(1).ok_or("the ID token is not a JWT")?;
        let payload =
            URL_SAFE_NO_PAD.decode(payload.trim_end_matches('=')).map_err(|error| error.to_string())?;
        let claims: Map<String, Value> = read(&payload)?;
        let text = |name: &str| claims.get(name).and_then(Value::as_str);
        if text("iss") != Some(&self.settings.issuer) {
            return Err(format!("the ID token is of {:?}", claims.get("iss")));
        }
        let own = Value::from(self.settings.client_id.clone());
        let is_for_us = claims
            .get("aud")
            .is_some_and(|aud| *aud == own || aud.as_array().is_some_and(|all| all.contains(&own)));
        if !is_for_us {
            return Err("the ID token is for another client".into());
        }
        // The number may have a fraction.
        let expires =
            claims.get("exp").and_then(Value::as_f64).and_then(|exp| Duration::try_from_secs_f64(exp).ok());
        let expires = expires.ok_or("the ID token has no `exp` claim")?.as_secs();
        let subject = text("sub").filter(|subject| !subject.is_empty());
        let subject = subject.ok_or("the ID token has no `sub` claim")?.to_owned();
        let name = match &self.settings.name_claim {
            Some(claim) => {
                let name = text(claim).ok_or_else(|| format!("the ID token has no claim `{claim}`"))?;
                Some(name.to_owned())
            }
            None => None,
        };
        Ok((SignInState::Done { subject, name }, expires))
    }

    async fn discovery(&self) -> Result<&Discovery, ProviderError> {
        self.discovery
            .get_or_try_init(async || {
                let url = format!(
                    "{}/.well-known/openid-configuration",
                    self.settings.issuer.trim_end_matches('/')
                );
                let answer = self.http.get(url).send().await.map_err(|error| self.unreachable(error))?;
                let (status, body) = self.body(answer).await?;
                if status != 200 {
                    return Err(self.unusable(format!("its configuration has the status {status}")));
                }
                let found: Discovery = read(&body).map_err(|why| self.unusable(why))?;
                if found.issuer != self.settings.issuer {
                    return Err(self.unusable(format!(
                        "it calls itself {}; write that into sign_in.issuer",
                        found.issuer
                    )));
                }
                Ok(found)
            })
            .await
    }

    async fn device_endpoint(&self) -> Result<String, ProviderError> {
        let found = self.discovery().await?.device_authorization_endpoint.clone();
        found.ok_or_else(|| {
            self.unusable("it does not offer the device flow; switch that on for this client".into())
        })
    }

    async fn post(&self, url: &str, form: &[(&str, &str)]) -> Result<(u16, Vec<u8>), ProviderError> {
        let body = {
            let mut body = url::form_urlencoded::Serializer::new(String::new());
            body.append_pair("client_id", &self.settings.client_id).extend_pairs(form).finish()
        };
        let mut request = self.http.post(url).header("content-type", "application/x-www-form-urlencoded");
        if let Some(Secret(secret)) = &self.settings.client_secret {
            let encoded =
                |text: &str| url::form_urlencoded::byte_serialize(text.as_bytes()).collect::<String>();
            request = request.basic_auth(encoded(&self.settings.client_id), Some(encoded(secret)));
        }
        let answer = request.body(body).send().await.map_err(|error| self.unreachable(error))?;
        self.body(answer).await
    }

    async fn body(&self, answer: reqwest::Response) -> Result<(u16, Vec<u8>), ProviderError> {
        let status = answer.status().as_u16();
        let (mut parts, mut body) = (answer.bytes_stream(), Vec::new());
        while let Some(part) = parts.next().await {
            body.extend_from_slice(&part.map_err(|error| self.unreachable(error))?);
            if body.len() > MAX_ANSWER {
                return Err(self.unusable("it is too long".into()));
            }
        }
        Ok((status, body))
    }

    fn unreachable(&self, error: reqwest::Error) -> ProviderError {
        let error = error.without_url();
        let mut cause: &dyn std::error::Error = &error;
        while let Some(inner) = cause.source() {
            cause = inner;
        }
        ProviderError::Unreachable(self.settings.issuer.clone(), cause.to_string())
    }

    fn unusable(&self, why: String) -> ProviderError {
        ProviderError::Unusable(self.settings.issuer.clone(), why)
    }
}

fn read<T: DeserializeOwned>(body: &[u8]) -> Result<T, String> {
    serde_json::from_slice(body).map_err(|error| error.to_string())
}

/// Returns the code of an error answer.
fn error_of(body: &[u8]) -> String {
    #[derive(Deserialize)]
    struct Failure {
        error: String,
    }
    read::<Failure>(body).map_or_else(|_| "an error without a reason".to_owned(), |failure| failure.error)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_provider_that_never_answers_is_given_up() {
        let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let provider = Provider::new(SignInSettings {
            issuer: format!("http://{}", silent.local_addr().unwrap()),
            client_id: "posthouse".into(),
            client_secret: None,
            scope: "openid".into(),
            name_claim: None,
            name_domains: Vec::new(),
        })
        .unwrap();
        let error = tokio::time::timeout(TIMEOUT * 10, provider.begin()).await.unwrap().unwrap_err();
        assert!(matches!(error, ProviderError::Unreachable(..)), "{error}");
    }
}
