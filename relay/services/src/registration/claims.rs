//! What a provider of OpenID Connect says about a person.
//!
//! The relay gets the ID token from the provider itself, over TLS. So its content is checked, and no signature
//! (OpenID Connect Core, section 3.1.3.7).

use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use posthouse_relay_config::{GOOGLE, RequiredClaim, SignInSettings};
use serde_json::{Map, Value};

/// The claims of an ID token that is for this relay.
pub(super) struct Claims {
    /// The id of the person at the provider.
    pub(super) subject: String,
    /// The end of the token, seconds since 1970.
    pub(super) expires: u64,
    all: Map<String, Value>,
}

impl Claims {
    /// Reads an ID token, and checks that it is for this relay.
    pub(super) fn of_token(token: &str, settings: &SignInSettings) -> Result<Self, String> {
        let payload = token.split('.').nth(1).ok_or("the ID token is not a JWT")?;
        let payload =
            URL_SAFE_NO_PAD.decode(payload.trim_end_matches('=')).map_err(|error| error.to_string())?;
        let all: Map<String, Value> = serde_json::from_slice(&payload).map_err(|error| error.to_string())?;
        let text = |name: &str| all.get(name).and_then(Value::as_str);
        if !text("iss").is_some_and(|issuer| names_issuer(issuer, &settings.issuer)) {
            return Err(format!("the ID token was issued by {:?}", all.get("iss")));
        }
        if !all.get("aud").is_some_and(|audience| has(audience, &settings.client_id)) {
            return Err("the ID token is for another client".into());
        }
        // The number may have a fraction.
        let expires =
            all.get("exp").and_then(Value::as_f64).and_then(|exp| Duration::try_from_secs_f64(exp).ok());
        let expires = expires.ok_or("the ID token has no `exp` claim")?.as_secs();
        let subject = text("sub").filter(|subject| !subject.is_empty());
        let subject = subject.ok_or("the ID token has no `sub` claim")?.to_owned();
        Ok(Self { subject, expires, all })
    }

    /// Checks whether all claims are there that the settings name.
    pub(super) fn are_complete(&self, settings: &SignInSettings) -> bool {
        let required = settings.required_claims.iter().map(|claim| &claim.name);
        required
            .chain(&settings.name_claim)
            .chain(&settings.groups_claim)
            .all(|name| self.all.get(name).is_some_and(|value| !value.is_null()))
    }

    /// Adds the answer of the UserInfo endpoint, which must be about the same person (OpenID Connect Core, section 5.3.2).
    pub(super) fn add(&mut self, user_info: Map<String, Value>) -> Result<(), String> {
        if user_info.get("sub").and_then(Value::as_str) != Some(&self.subject) {
            return Err("UserInfo and the ID token describe different people".into());
        }
        self.all.extend(user_info);
        Ok(())
    }

    /// Checks whether the person has a claim.
    pub(super) fn fulfil(&self, required: &RequiredClaim) -> bool {
        self.all.get(&required.name).is_some_and(|value| has(value, &required.value))
    }

    /// Returns the texts of a claim that is one, or a list of them.
    pub(super) fn texts(&self, name: &str) -> Vec<String> {
        let Some(claim) = self.all.get(name) else { return Vec::new() };
        let all = claim.as_array().map_or(std::slice::from_ref(claim), Vec::as_slice);
        all.iter().filter_map(Value::as_str).map(str::to_owned).collect()
    }

    /// Returns a claim that is a text.
    pub(super) fn text(&self, name: &str) -> Option<&str> {
        self.all.get(name)?.as_str()
    }
}

/// Checks the claim `iss`. Google documents that its tokens may have it without the scheme.
fn names_issuer(claim: &str, issuer: &str) -> bool {
    claim == issuer || (issuer == GOOGLE && issuer.strip_prefix("https://") == Some(claim))
}

/// Checks whether a claim has a value, or is a list with it.
fn has(claim: &Value, wanted: &str) -> bool {
    match claim {
        Value::String(text) => text == wanted,
        Value::Bool(value) => wanted.parse() == Ok(*value),
        Value::Array(all) => all.iter().any(|value| value == wanted),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_google_may_name_itself_without_the_scheme() {
        assert!(names_issuer("accounts.google.com", GOOGLE) && names_issuer(GOOGLE, GOOGLE));
        assert!(!names_issuer("id.a.example", "https://id.a.example"));
    }
}
