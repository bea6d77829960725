//! Single settings, as an operator sees them. Secrets are never shown.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use super::raw::is_secret;
use super::sources::{KEYS, Loaded, Origin};

/// A configuration key and its value.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Setting {
    /// The key, such as `http.listen`.
    pub key: String,
    /// The value. It is absent if the key is not set or is secret.
    pub value: Option<Value>,
    /// Whether the value is hidden because it may be secret.
    pub hidden: bool,
    /// Where the value comes from.
    pub origin: Origin,
}

impl Loaded {
    /// Returns all settings, sorted by key.
    #[must_use]
    pub fn shown(&self) -> Vec<Setting> {
        // A configuration that was read can be written.
        let all = serde_json::to_value(&self.config).unwrap_or_default();
        let setting = |key: &String| {
            let value = all.pointer(&format!("/{}", key.replace('.', "/"))).filter(|value| !value.is_null());
            let is_set = value.is_some_and(|value| value.as_array().is_none_or(|list| !list.is_empty()));
            let hidden = is_secret(key) && is_set;
            Setting {
                key: key.clone(),
                value: value.filter(|_| !hidden).cloned(),
                hidden,
                origin: self.origins.get(key).copied().unwrap_or(Origin::Default),
            }
        };
        KEYS.keys().map(setting).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::load;
    use crate::raw::SECRETS;

    #[test]
    fn a_key_that_sounds_secret_is_secret_or_a_file() {
        let sounds =
            |key: &&String| ["token", "secret", "password", "key"].iter().any(|word| key.contains(word));
        let is_file = |key: &str| key.ends_with("_file") || key == "http.key";
        let shown: Vec<_> =
            KEYS.keys().filter(sounds).filter(|key| !is_file(key) && !is_secret(key)).collect();
        assert!(shown.is_empty(), "{shown:?}: add them to `SECRETS`");
        assert!(SECRETS.iter().all(|key| KEYS.contains_key(*key)), "a secret key has another name now");
    }

    #[test]
    fn settings_are_shown_with_their_origin_and_without_secrets() {
        let environment =
            [("POSTHOUSE_HTTP_METRICS_TOKEN", "hush"), ("POSTHOUSE_LIMITS_RETENTION_DAYS", "7")];
        let environment = environment.map(|(name, value)| (name.to_owned(), value.to_owned()));
        let loaded = load(None, environment, vec![("domain", "a.example".into())]).unwrap();
        let shown = loaded.shown();
        assert!(!format!("{shown:?}").contains("hush"));
        let of = |key: &str| {
            let setting = shown.iter().find(|setting| setting.key == key).unwrap();
            (setting.value.clone(), setting.hidden, setting.origin)
        };
        assert_eq!(of("domain"), (Some("a.example".into()), false, Origin::Option));
        assert_eq!(of("limits.retention_days"), (Some(7.into()), false, Origin::Environment));
        assert_eq!(of("http.metrics_token"), (None, true, Origin::Environment));
        assert_eq!(of("codes.webhook"), (None, false, Origin::Default));
        assert_eq!(shown.len(), KEYS.len());
    }
}
