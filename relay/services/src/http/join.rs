//! `/join`: the page that an invited person sees. The invite token is behind the `#` of its address, which
//! the browser keeps to itself.

use axum::Router;
use axum::extract::State;
use axum::http::HeaderMap;
use axum::http::header::{ACCEPT_LANGUAGE, CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use posthouse_crypto::sha256;
use posthouse_spec::registration_link::JOIN_PATH;

use crate::app::App;

/// Hands the invitation to the web app, again behind a `#`.
const SCRIPT: &str = "document.getElementById('app').hash='invite='+encodeURIComponent(location.href)";
/// The page loads nothing. Its only style and its only script are its own.
const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; \
frame-ancestors 'none'";
const STYLE: &str = ":root{color-scheme:light dark;font:1.05rem/1.5 system-ui,sans-serif}\
body{max-width:38rem;margin:3rem auto;padding:0 1.2rem}code{background:color-mix(in srgb,currentColor 10%,transparent);\
padding:.1em .35em;border-radius:.3em;overflow-wrap:anywhere}li{margin:.8rem 0}\
#app{display:block;padding:.8rem;border-radius:2rem;background:#1c6b4f;color:#fff;font-weight:600;text-align:center;text-decoration:none}";

pub(super) fn router() -> Router<App> {
    Router::new().route(JOIN_PATH, get(page))
}

/// Explains how to register, in German or English.
async fn page(State(app): State<App>, headers: HeaderMap) -> Response {
    let domain = app.network.domain();
    let wanted = headers.get(ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let (language, title, open, otherwise, about, steps) = if wanted
        .trim_start()
        .to_ascii_lowercase()
        .starts_with("de")
    {
        (
            "de",
            format!("Einladung zu {domain}"),
            "In der Web-App öffnen",
            "Sie läuft auf Telefonen und in jedem Browser. Oder am Computer:",
            format!(
                "<p><b>{domain}</b> ist ein Relay von Posthouse, einem Messenger mit Ende-zu-Ende-Verschlüsselung. \
                 Diese Einladung ist für Sie: Geben Sie die Adresse dieser Seite nicht weiter.</p>"
            ),
            "<ol><li>Installieren Sie Posthouse. Wer Sie eingeladen hat, weiß, woher Sie es bekommen.</li>\
                 <li>Kopieren Sie die ganze Adresse dieser Seite.</li>\
                 <li>In der Desktop-App: Fügen Sie die Adresse auf der ersten Seite ein.<br>\
                 Im Terminal: <code>posthouse register NAME --invite 'ADRESSE'</code></li></ol>",
        )
    } else {
        (
            "en",
            format!("Invitation to {domain}"),
            "Open in the web app",
            "The web app runs on phones and in any browser. Or, on a computer:",
            format!(
                "<p><b>{domain}</b> is a relay (server) for Posthouse, an end-to-end-encrypted messenger. \
                 This invitation is for you, so do not share the address of this page.</p>"
            ),
            "<ol><li>Install Posthouse. The person who invited you can tell you where to get \
             it.</li><li>Copy the full address of this page.</li><li>In the desktop app, paste the address \
             on the first screen.<br>In a terminal, run <code>posthouse register NAME --invite \
             'ADDRESS'</code></li></ol>",
        )
    };
    let offer = app.web_app.map(|origin| {
        // A host name may contain quotation marks.
        let origin = origin.replace('&', "&amp;").replace('"', "&quot;");
        format!(
            "<p><a id=\"app\" href=\"{origin}/\">{open}</a></p><p>{otherwise}</p><script>{SCRIPT}</script>"
        )
    });
    let text = format!("{about}{}{steps}", offer.unwrap_or_default());
    let policy = format!("{POLICY}; script-src 'sha256-{}'", STANDARD.encode(sha256(SCRIPT.as_bytes())));
    let html = format!(
        "<!doctype html><html lang=\"{language}\"><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width\"><meta name=\"referrer\" content=\"no-referrer\">\
         <meta name=\"robots\" content=\"noindex\"><title>{title}</title><style>{STYLE}</style><h1>{title}</h1>{text}</html>"
    );
    let headers = [
        (CONTENT_TYPE, "text/html; charset=utf-8"),
        (CACHE_CONTROL, "no-cache"),
        (CONTENT_SECURITY_POLICY, &policy),
    ];
    (headers, html).into_response()
}
