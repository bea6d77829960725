//! `[sign_in]`: single sign-on by OpenID Connect.

use std::path::PathBuf;

use posthouse_spec::Domain;
use serde::{Deserialize, Serialize};

use super::codes::Secret;
use super::form::{Form, names_loopback};

/// Single sign-on, as it was written.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SignInConfig {
    /// URL of the provider.
    pub issuer: Option<String>,
    /// The name of the relay there.
    pub client_id: String,
    /// A file with the secret of the relay there.
    pub client_secret_file: Option<PathBuf>,
    /// What the provider is asked for.
    pub scope: String,
    /// The claim whose value is the only name that a person may take.
    pub name_claim: Option<String>,
    /// Domains that may follow an `@` in that claim, beside the domain of the relay.
    pub name_domains: Vec<String>,
}

impl Default for SignInConfig {
    fn default() -> Self {
        Self {
            issuer: None,
            client_id: "posthouse".into(),
            client_secret_file: None,
            scope: "openid profile".into(),
            name_claim: None,
            name_domains: Vec::new(),
        }
    }
}

/// Single sign-on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignInSettings {
    /// URL of the provider, as its answers contain it.
    pub issuer: String,
    /// The name of the relay there.
    pub client_id: String,
    /// The secret of the relay there.
    pub client_secret: Option<Secret>,
    /// What the provider is asked for.
    pub scope: String,
    /// The claim whose value is the only name that a person may take.
    pub name_claim: Option<String>,
    /// Domains that may follow an `@` in that claim, beside the domain of the relay.
    pub name_domains: Vec<Domain>,
}

impl SignInConfig {
    /// Checks every value. Returns `None` without a provider.
    pub(super) fn settings(&self, form: &mut Form) -> Option<SignInSettings> {
        let issuer = self.issuer.clone()?;
        if !issuer.starts_with("https://") && !issuer.strip_prefix("http://").is_some_and(names_loopback) {
            let fix = "write the URL of the provider, which begins with https://";
            form.wrong("sign_in.issuer", format!("`{issuer}` is not the URL of a provider"), fix);
        }
        if !self.scope.split(' ').any(|scope| scope == "openid") {
            form.wrong("sign_in.scope", "it does not contain `openid`", "write \"openid profile\"");
        }
        let domain = |text: &String| form.parsed("sign_in.name_domains", text, Domain::written);
        let name_domains = self.name_domains.iter().filter_map(domain).collect();
        let secret = self.client_secret_file.as_ref();
        let client_secret = match secret {
            Some(path) => Some(Secret::read("sign_in.client_secret_file", path, form)?),
            None => None,
        };
        Some(SignInSettings {
            issuer,
            client_id: self.client_id.clone(),
            client_secret,
            scope: self.scope.clone(),
            name_claim: self.name_claim.clone(),
            name_domains,
        })
    }
}
