//! The server of the page, on loopback.

use anyhow::{Context as _, Result};
use axum::extract::{Json, Request, State};
use axum::http::header::CONTENT_TYPE;
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode, Uri};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Router, serve as serve_http};

use crate::access::Target;
use crate::connections::OwnConnections;
use crate::instance::Wanted;
use crate::program::Running;
use crate::{instance, notification_links, socket};

/// The page loads nothing from elsewhere, and text of others never becomes code.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob: data:; media-src 'self' blob:; \
connect-src 'self'; form-action 'none'; frame-ancestors 'none'; base-uri 'none'; \
require-trusted-types-for 'script'; trusted-types 'none'";
/// Headers of every answer.
const HEADERS: &[(&str, &str)] = &[
    ("content-security-policy", POLICY),
    // Nothing of it stays on the disk.
    ("cache-control", "no-store"),
    ("x-content-type-options", "nosniff"),
    ("referrer-policy", "no-referrer"),
    ("cross-origin-opener-policy", "same-origin"),
    ("cross-origin-resource-policy", "same-origin"),
    (
        "permissions-policy",
        "camera=(self), geolocation=(), microphone=(self), usb=(), display-capture=(self)",
    ),
];

/// Serves until the program ends.
///
/// # Errors
/// The socket fails.
pub(crate) async fn serve(listener: OwnConnections, running: Running) -> Result<()> {
    let page = Router::new()
        .route("/socket", get(socket::connect))
        .with_state(running.clone())
        .merge(posthouse_window::routes())
        .fallback(get(asset))
        .layer(middleware::from_fn_with_state(running.clone(), guard));
    let router = Router::new()
        .route(instance::PATH, post(window))
        .with_state(running)
        .merge(page)
        .layer(middleware::map_response(add_headers));
    serve_http(listener, router).await.context("the server failed")
}

/// Refuses the requests of other pages, and gives the rest the account of the page that asks. The page proves its session with the
/// part of the path that follows `/files/`, or else with a header.
async fn guard(
    State(Running { program, accounts }): State<Running>,
    mut request: Request,
    next: Next,
) -> Response {
    let (access, path) = (&program.access, request.uri().path());
    if !access.is_own(request.method(), path, request.headers()) {
        return (StatusCode::FORBIDDEN, "Only the Posthouse desktop app can use this address.")
            .into_response();
    }
    let session = match path.strip_prefix("/files/").and_then(|rest| rest.split('/').next()) {
        Some(files) => access.session_of_files(files),
        None => access.session_of_request(request.headers()),
    };
    if let Some(app) = session.and_then(|session| accounts.find(&session.profile)) {
        request.extensions_mut().insert(app);
    }
    next.run(request).await
}

async fn add_headers(mut response: Response) -> Response {
    for (name, value) in HEADERS {
        response.headers_mut().insert(HeaderName::from_static(name), HeaderValue::from_static(value));
    }
    response
}

async fn asset(uri: Uri) -> Response {
    let path = match uri.path() {
        "/" => "index.html",
        path => path.trim_start_matches('/'),
    };
    match posthouse_page::file(path) {
        Ok(Some(content)) => ([(CONTENT_TYPE, posthouse_page::media_type(path))], content).into_response(),
        Ok(None) => StatusCode::NOT_FOUND.into_response(),
        Err(error) => {
            tracing::error!("{path} cannot be made: {error:#}");
            StatusCode::INTERNAL_SERVER_ERROR.into_response()
        }
    }
}

/// Answers a second start of the program: opens a window, returns an address, or ends the program.
async fn window(
    State(Running { program, accounts }): State<Running>,
    headers: HeaderMap,
    Json(wanted): Json<Wanted>,
) -> Response {
    if !program.access.is_program(&headers) {
        return StatusCode::FORBIDDEN.into_response();
    }
    if wanted.quit {
        accounts.window.quit.cancel();
        return Json(None::<String>).into_response();
    }
    if let Some(clicked) = wanted.link.as_deref().and_then(|link| program.notification_links.target_of(link))
    {
        tokio::spawn(program.raise(accounts.window, clicked));
        return Json(None::<String>).into_response();
    }
    let profile = accounts.find_or_first(&wanted.profile).name.clone();
    let target = Target { profile, show: notification_links::for_page(wanted.link) };
    if !wanted.window {
        return Json(Some(program.access.address(&target))).into_response();
    }
    let shown = program.show_window(target).await;
    Json(shown.err().map(|error| error.to_string())).into_response()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// macOS ends a program that uses a camera or a microphone without a description.
    #[test]
    fn the_bundle_for_macos_describes_each_device_that_the_page_may_use() {
        let bundle = include_str!("../../packaging/macos/Info.plist").to_lowercase();
        let (_, policy) = HEADERS.iter().find(|(name, _)| *name == "permissions-policy").unwrap();
        let devices: Vec<&str> = policy.split(", ").filter_map(|rule| rule.strip_suffix("=(self)")).collect();
        assert!(!devices.is_empty());
        // The system asks for the screen with a text of its own.
        for device in devices.into_iter().filter(|device| *device != "display-capture") {
            assert!(bundle.contains(&format!("<key>ns{device}usagedescription</key>")), "{device}");
        }
    }
}
