//! `[sign_in]`: single sign-on by OpenID Connect.

use std::path::PathBuf;

use posthouse_spec::Domain;
use serde::{Deserialize, Serialize};

use super::codes::Secret;
use super::form::{Form, names_loopback};
use super::problem::Problem;

/// The issuer of Google, at which anybody can get an account.
pub const GOOGLE: &str = "https://accounts.google.com";

/// Single sign-on, before validation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SignInConfig {
    /// Whether new people need an invite token, too.
    pub invite: bool,
    /// URL of the provider.
    pub issuer: Option<String>,
    /// The client id of the relay at the provider.
    pub client_id: String,
    /// A file with the client secret.
    pub client_secret_file: Option<PathBuf>,
    /// Whether the secret is sent in the form, and not in the header `Authorization`.
    pub auth_in_form: bool,
    /// The scopes to request.
    pub scope: String,
    /// The claim whose value is the only name that a person may take.
    pub name_claim: Option<String>,
    /// The claim that names the teams of a new person.
    pub groups_claim: Option<String>,
    /// Domains that may follow an `@` in that claim, beside the domain of the relay.
    pub name_domains: Vec<String>,
    /// Claims that a person must have, each as `claim=value`.
    pub required_claims: Vec<String>,
}

impl Default for SignInConfig {
    fn default() -> Self {
        Self {
            invite: false,
            issuer: None,
            client_id: "posthouse".into(),
            client_secret_file: None,
            auth_in_form: false,
            scope: "openid profile".into(),
            name_claim: None,
            groups_claim: None,
            name_domains: Vec::new(),
            required_claims: Vec::new(),
        }
    }
}

/// Single sign-on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignInSettings {
    /// Whether new people need an invite token, too.
    pub invite: bool,
    /// URL of the provider, as its answers contain it.
    pub issuer: String,
    /// The client id of the relay at the provider.
    pub client_id: String,
    /// The client secret.
    pub client_secret: Option<Secret>,
    /// Whether the secret is sent in the form, and not in the header `Authorization`.
    pub auth_in_form: bool,
    /// The scopes to request.
    pub scope: String,
    /// The claim whose value is the only name that a person may take.
    pub name_claim: Option<String>,
    /// The claim that names the teams of a new person.
    pub groups_claim: Option<String>,
    /// Domains that may follow an `@` in that claim, beside the domain of the relay.
    pub name_domains: Vec<Domain>,
    /// Claims that a person must have.
    pub required_claims: Vec<RequiredClaim>,
}

/// A claim that a person must have.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequiredClaim {
    /// Its name.
    pub name: String,
    /// Its value, or one of its values.
    pub value: String,
}

impl RequiredClaim {
    fn read(written: &str) -> Option<Self> {
        let (name, value) = written.split_once('=')?;
        let (name, value) = (name.trim().to_owned(), value.trim().to_owned());
        (!name.is_empty() && !value.is_empty()).then_some(Self { name, value })
    }
}

impl SignInSettings {
    /// Returns a note if the provider admits everybody.
    pub fn doubt(&self) -> Option<Problem> {
        let is_limited = self.invite || self.required_claims.iter().any(|claim| claim.name == "hd");
        (self.issuer == GOOGLE && !is_limited).then(|| {
            let what = "the relay does not check that a Google account belongs to your organisation";
            Problem::new(
                "sign_in.required_claims",
                what,
                "set it to [\"hd=DOMAIN\"] with your Google Workspace domain",
            )
        })
    }
}

impl SignInConfig {
    /// Validates all values. Returns `None` without a provider.
    pub(super) fn settings(&self, form: &mut Form) -> Option<SignInSettings> {
        let issuer = self.issuer.clone()?;
        if !issuer.starts_with("https://") && !issuer.strip_prefix("http://").is_some_and(names_loopback) {
            let fix = "enter the identity provider's URL, which begins with https://";
            form.wrong("sign_in.issuer", format!("`{issuer}` is not an identity provider URL"), fix);
        }
        if !self.scope.split(' ').any(|scope| scope == "openid") {
            form.wrong("sign_in.scope", "it does not contain `openid`", "set it to \"openid profile\"");
        }
        let domain = |text: &String| form.parsed("sign_in.name_domains", text, Domain::written);
        let name_domains = self.name_domains.iter().filter_map(domain).collect();
        let mut required_claims = Vec::new();
        for written in &self.required_claims {
            match RequiredClaim::read(written) {
                Some(claim) => required_claims.push(claim),
                None => {
                    let fix = "use the form claim=value, such as \"groups=staff\"";
                    form.wrong(
                        "sign_in.required_claims",
                        format!("`{written}` is not a claim with a value"),
                        fix,
                    );
                }
            }
        }
        // At many providers people can enter any address.
        if self.name_claim.as_deref() == Some("email") {
            required_claims.push(RequiredClaim { name: "email_verified".into(), value: "true".into() });
        }
        let secret = self.client_secret_file.as_ref();
        let client_secret = match secret {
            Some(path) => Some(Secret::read("sign_in.client_secret_file", path, form)?),
            None => None,
        };
        Some(SignInSettings {
            invite: self.invite,
            issuer,
            client_id: self.client_id.clone(),
            client_secret,
            auth_in_form: self.auth_in_form,
            scope: self.scope.clone(),
            name_claim: self.name_claim.clone(),
            groups_claim: self.groups_claim.clone(),
            name_domains,
            required_claims,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn google_without_a_domain_is_doubted_and_a_claim_needs_a_value() {
        for (claim, is_wrong, is_doubted) in [
            ("hd = a.example", false, false),
            ("locale=en", false, true),
            ("hd", true, true),
            ("hd=", true, true),
        ] {
            let (issuer, required_claims) = (Some(GOOGLE.to_owned()), vec![claim.to_owned()]);
            let mut form = Form::default();
            let settings =
                SignInConfig { issuer, required_claims, ..SignInConfig::default() }.settings(&mut form);
            assert_eq!(
                (!form.0.is_empty(), settings.unwrap().doubt().is_some()),
                (is_wrong, is_doubted),
                "{claim}"
            );
        }
    }
}
