//! Sends wake-ups over HTTPS, to public addresses only: a device could name any URL.

use std::time::Duration;

use jiff::fmt::rfc2822::DateTimeParser;
use posthouse_spec::Millis;
use posthouse_spec::address::is_public;
use posthouse_spec::client::http::{GatewayRequest, GatewayResponse, WakeTarget};
use reqwest::Response;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use reqwest::header::{HeaderMap, RETRY_AFTER};
use url::{Host, Url};

use super::web_push;
use super::web_push::VapidKey;
use crate::printable;

/// Maximum time for an answer.
const TIMEOUT: Duration = Duration::from_secs(20);
/// Time for which a push service keeps a wake-up for a device that is off, seconds: 4 hours.
const KEEP: &str = "14400";
/// The same for a call, seconds. It leaves some time to answer before the ringing ends.
const KEEP_CALL: &str = "45";
/// A newer wake-up replaces an older one with the same topic. Apple decodes it as base64, so its length must fit that.
const TOPIC: &str = "posthouse-up";
/// Content of every wake-up. Some push services deliver no empty messages.
const CONTENT: &[u8] = b"wake";
/// Maximum size of the answer of a gateway, bytes.
const MAX_ANSWER: usize = 64 * 1024;
/// Maximum length of the reason that a push service gives, characters.
const MAX_REASON: usize = 200;

/// What a wake-up is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WakeKind {
    /// Whatever waits for the device.
    Ordinary,
    /// A call that is ringing now. A gateway is not told the difference.
    Call,
}

/// What became of a wake-up.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum WakeOutcome {
    /// The push service has it.
    Sent,
    /// The push service does not know the device any more.
    Gone,
    /// The push service refuses the request, for this reason. It would refuse the same one again.
    Refused(String),
    /// It can be tried again, after the time that the push service names, milliseconds.
    Later {
        /// The reason.
        why: String,
        /// What the push service asks for.
        after_ms: Option<u64>,
    },
}

impl WakeOutcome {
    /// Returns why the push service has not taken the wake-up.
    pub(super) fn failure(&self) -> Option<&str> {
        match self {
            Self::Refused(why) | Self::Later { why, .. } => Some(why),
            Self::Sent | Self::Gone => None,
        }
    }
}

/// Resolves names to public addresses only.
struct PublicAddresses;

impl Resolve for PublicAddresses {
    fn resolve(&self, name: Name) -> Resolving {
        let host = name.as_str().to_owned();
        Box::pin(async move {
            let found: Vec<_> = tokio::net::lookup_host((host.as_str(), 0)).await?.collect();
            let public: Vec<_> = found.into_iter().filter(|address| is_public(address.ip())).collect();
            if public.is_empty() {
                return Err(format!("{host} has no public address").into());
            }
            Ok(Box::new(public.into_iter()) as Addrs)
        })
    }
}

/// Sends wake-ups.
pub struct WakeSender {
    http: reqwest::Client,
    key: VapidKey,
    /// How a push service can reach the operator.
    contact: String,
    /// Whether addresses may be private, and plain HTTP is permitted. For relays of one machine.
    private: bool,
}

impl WakeSender {
    /// Creates a sender.
    ///
    /// # Errors
    /// The TLS library cannot be used.
    pub fn new(key: VapidKey, contact: String, private: bool) -> Result<Self, reqwest::Error> {
        let mut builder = reqwest::Client::builder()
            .timeout(TIMEOUT)
            .redirect(reqwest::redirect::Policy::none())
            .user_agent(concat!("posthouse-relay/", env!("CARGO_PKG_VERSION")));
        if !private {
            builder = builder.no_proxy().dns_resolver(PublicAddresses);
        }
        Ok(Self { http: builder.build()?, key, contact, private })
    }

    /// Returns the public key that devices give to their push service.
    #[must_use]
    pub fn public_key(&self) -> Vec<u8> {
        self.key.public()
    }

    /// Checks the URL of a target.
    ///
    /// # Errors
    /// The URL is not permitted.
    pub fn check(&self, url: &str) -> Result<Url, String> {
        let parsed = Url::parse(url).map_err(|error| format!("this is not a URL: {error}"))?;
        if self.private {
            return Ok(parsed);
        }
        let is_private = match parsed.host() {
            Some(Host::Ipv4(ip)) => !is_public(ip.into()),
            Some(Host::Ipv6(ip)) => !is_public(ip.into()),
            Some(Host::Domain(name)) => name == "localhost" || name.ends_with(".localhost"),
            None => true,
        };
        if parsed.scheme() != "https" || is_private {
            return Err("wake-ups are sent by HTTPS to public addresses only".into());
        }
        Ok(parsed)
    }

    /// Sends a wake-up.
    pub async fn send(&self, target: &WakeTarget, kind: WakeKind, now: Millis) -> WakeOutcome {
        let sent = match target {
            WakeTarget::WebPush { endpoint, key, secret } => {
                self.web_push(
                    endpoint,
                    key.as_ref().zip(secret.as_ref()).map(|(key, secret)| (&*key.0, &*secret.0)),
                    kind,
                    now,
                )
                .await
            }
            WakeTarget::Gateway { url, sealed } => {
                let request = GatewayRequest { wakes: vec![sealed.clone()] };
                self.gateway(url, &request, now).await
            }
        };
        sent.unwrap_or_else(|why| WakeOutcome::Later { why, after_ms: None })
    }

    async fn web_push(
        &self,
        endpoint: &str,
        keys: Option<(&[u8], &[u8])>,
        kind: WakeKind,
        now: Millis,
    ) -> Result<WakeOutcome, String> {
        let url = self.check(endpoint)?;
        let authorization =
            self.key.authorization(&url, &self.contact, now).map_err(|error| error.to_string())?;
        let post = |body: Vec<u8>| {
            let mut request = self
                .http
                .post(url.clone())
                .header("urgency", "high")
                .header("authorization", &authorization)
                // The library leaves it out for an empty body.
                .header("content-length", body.len());
            request = match kind {
                WakeKind::Ordinary => request.header("ttl", KEEP).header("topic", TOPIC),
                // With the topic, it would replace a wake-up that is kept for longer.
                WakeKind::Call => request.header("ttl", KEEP_CALL),
            };
            if keys.is_some() {
                request = request.header("content-encoding", "aes128gcm");
            }
            request.body(body).send()
        };
        let body = match keys {
            Some((key, secret)) => {
                web_push::encrypt(CONTENT, key, secret).map_err(|error| error.to_string())?
            }
            None => CONTENT.to_vec(),
        };
        let mut answer = post(body).await.map_err(|error| cause(&error))?;
        // Mozilla's service takes no body that is not encrypted.
        if keys.is_none() && answer.status() == reqwest::StatusCode::BAD_REQUEST {
            answer = post(Vec::new()).await.map_err(|error| cause(&error))?;
        }
        let after_ms = retry_after(answer.headers(), now);
        // RFC 8030.
        Ok(match answer.status().as_u16() {
            200..300 => WakeOutcome::Sent,
            404 | 410 => WakeOutcome::Gone,
            400 | 401 | 403 | 413 => WakeOutcome::Refused(reason(answer).await),
            _ => WakeOutcome::Later { why: reason(answer).await, after_ms },
        })
    }

    async fn gateway(&self, url: &str, request: &GatewayRequest, now: Millis) -> Result<WakeOutcome, String> {
        let mut url = self.check(url)?;
        url.set_path(&format!("{}/v1/wake", url.path().trim_end_matches('/')));
        let answer = self.http.post(url).json(request).send().await.map_err(|error| cause(&error))?;
        if !answer.status().is_success() {
            let why = match answer.status().as_u16() {
                // The gateway itself is gone, not the device.
                404 | 410 => "there is no gateway at this URL".to_owned(),
                status => format!("the gateway answers {status}"),
            };
            return Ok(WakeOutcome::Later { why, after_ms: retry_after(answer.headers(), now) });
        }
        let answers: GatewayResponse = bounded_json(answer).await?;
        let answer = answers.results.first().ok_or("the gateway gave no answer")?;
        Ok(match answer.status {
            200 => WakeOutcome::Sent,
            410 => WakeOutcome::Gone,
            status => WakeOutcome::Later {
                why: format!("the gateway works, but the wake-up did not reach the push service ({status})"),
                after_ms: answer.after.map(|seconds| seconds.saturating_mul(1000)),
            },
        })
    }
}

/// Returns what a push service says to a wake-up that it has not taken.
async fn reason(answer: Response) -> String {
    let status = answer.status().as_u16();
    let body: serde_json::Value = bounded_json(answer).await.unwrap_or_default();
    // The fields of Apple, Mozilla and ntfy.
    let said = ["reason", "message", "error"].into_iter().find_map(|field| body[field].as_str());
    let said: String = said.unwrap_or_default().chars().take(MAX_REASON).collect();
    format!("the push service answers {status} {}", printable::line(&said)).trim_end().to_owned()
}

/// Reads a JSON answer of limited size.
///
/// # Errors
/// The answer is too long, or not what was expected.
pub(crate) async fn bounded_json<T: serde::de::DeserializeOwned>(mut answer: Response) -> Result<T, String> {
    let mut body = Vec::new();
    while let Some(part) = answer.chunk().await.map_err(|error| cause(&error))? {
        body.extend_from_slice(&part);
        if body.len() > MAX_ANSWER {
            return Err("the answer is too long".into());
        }
    }
    serde_json::from_slice(&body).map_err(|error| error.to_string())
}

/// Returns the delay that `Retry-After` asks for, milliseconds. The header has seconds or a date (RFC 9110, section 10.2.3).
pub(crate) fn retry_after(headers: &HeaderMap, now: Millis) -> Option<u64> {
    let text = headers.get(RETRY_AFTER)?.to_str().ok()?.trim();
    if let Ok(seconds) = text.parse::<u64>() {
        return Some(seconds.saturating_mul(1000));
    }
    let date = DateTimeParser::new().parse_timestamp(text).ok()?;
    Some(u64::try_from(date.as_millisecond()).ok()?.saturating_sub(now.0))
}

/// Returns the innermost reason of an error, without the URL, which is a secret of the device.
pub(crate) fn cause(error: &reqwest::Error) -> String {
    let mut cause: &dyn std::error::Error = error;
    while let Some(inner) = cause.source() {
        cause = inner;
    }
    let is_outermost = std::error::Error::source(error).is_none();
    if is_outermost { "the connection failed".to_owned() } else { cause.to_string() }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 2027-01-15 08:00:00 UTC.
    const NOW: Millis = Millis(1_800_000_000_000);

    #[test]
    fn retry_after_has_seconds_or_a_date() {
        for (text, delay) in [
            ("120", Some(120_000)),
            ("Fri, 15 Jan 2027 08:30:00 GMT", Some(1_800_000)),
            ("Fri, 15 Jan 2027 07:00:00 GMT", Some(0)),
            ("-1", None),
            ("soon", None),
        ] {
            let headers = HeaderMap::from_iter([(RETRY_AFTER, text.parse().unwrap())]);
            assert_eq!(retry_after(&headers, NOW), delay, "{text}");
        }
    }

    #[tokio::test]
    async fn a_public_relay_connects_to_no_private_address() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        let port = listener.local_addr().unwrap().port();
        let key = VapidKey::read(&VapidKey::generate().unwrap()).unwrap();
        let sender = WakeSender::new(key, "https://a.example".into(), false).unwrap();

        // Settings from a time when the relay served only this machine.
        let endpoint = format!("https://127.0.0.1:{port}/up");
        let outcome = sender
            .send(&WakeTarget::WebPush { endpoint, key: None, secret: None }, WakeKind::Ordinary, NOW)
            .await;
        assert!(
            matches!(&outcome, WakeOutcome::Later { why, .. } if why.contains("public addresses")),
            "{outcome:?}"
        );
        // A name that resolves to a private address.
        let error = sender.http.post(format!("https://localhost:{port}/up")).send().await.unwrap_err();
        assert_eq!(cause(&error), "localhost has no public address");
        assert!(listener.accept().is_err(), "the relay has connected");
    }
}
