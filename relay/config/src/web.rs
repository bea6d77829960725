//! `[web]`: devices that are web apps.

use serde::{Deserialize, Serialize};
use url::Url;

use super::form::{Form, names_loopback};

/// Web apps, before validation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct WebConfig {
    /// The address of the web app to which invitations lead.
    pub app: Option<String>,
    /// Which web apps may be devices: `any`, `app` or `none`.
    pub devices: String,
}

impl Default for WebConfig {
    fn default() -> Self {
        Self { app: None, devices: "any".into() }
    }
}

/// Which web apps may be devices.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum WebDevices {
    /// Those of any origin.
    #[default]
    Any,
    /// Only the one that the operator has named.
    App,
    /// None.
    None,
}

/// Web apps.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct WebSettings {
    /// The origin of the app that the operator has named, as a browser writes it.
    pub app: Option<String>,
    /// Which apps may be devices.
    pub devices: WebDevices,
}

impl WebConfig {
    /// Validates all values. `own_url` is the URL at which clients reach the relay.
    pub(super) fn settings(&self, own_url: &str, form: &mut Form) -> WebSettings {
        let known = [("any", WebDevices::Any), ("app", WebDevices::App), ("none", WebDevices::None)];
        let devices = form.one_of("web.devices", &self.devices, &known).unwrap_or_default();
        match (devices, &self.app) {
            (WebDevices::App, None) => {
                form.wrong("web.devices", "no web app is set", "set web.app, or use \"none\"")
            }
            (WebDevices::None, Some(_)) => {
                form.wrong("web.app", "web.devices does not allow web apps", "remove one of the two")
            }
            _ => {}
        }
        let app = self.app.as_deref().and_then(|app| {
            origin(app, own_url)
                .map_err(|(what, fix)| form.wrong("web.app", format!("`{app}` {what}"), fix))
                .ok()
        });
        WebSettings { app, devices }
    }
}

/// Returns the origin of an app, or what is wrong and what to do.
fn origin(app: &str, own_url: &str) -> Result<String, (&'static str, &'static str)> {
    let no_origin = ("is not a website address", "use the form https://app.example, without a path");
    let url = Url::parse(app.trim()).map_err(|_| no_origin)?;
    let origin = url.origin().ascii_serialization();
    let is_secure =
        url.scheme() == "https" || (url.scheme() == "http" && url.host_str().is_some_and(names_loopback));
    if !is_secure || url.as_str() != format!("{origin}/") {
        return Err(no_origin);
    }
    if Url::parse(own_url).is_ok_and(|own| own.origin() == url.origin()) {
        return Err((
            "is this relay",
            "host the web app elsewhere, because whoever serves the web app can steal its users' keys",
        ));
    }
    Ok(origin)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_app_is_a_secure_origin_beside_the_relay() {
        let read = |app| origin(app, "https://a.example");
        assert_eq!(read("https://App.Example:443/").unwrap(), "https://app.example");
        assert_eq!(read("http://localhost:6490").unwrap(), "http://localhost:6490");
        for wrong in [
            "app.example",
            "http://app.example",
            "https://app.example/chat",
            "https://me@app.example",
            "https://a.example/",
        ] {
            assert!(read(wrong).is_err(), "{wrong}");
        }
    }
}
