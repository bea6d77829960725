//! The OpenAPI document, generated from the handlers: `/openapi.json`.

use std::sync::{Arc, LazyLock};

use axum::Router;
use axum::http::header::CONTENT_TYPE;
use axum::routing::get;
use bytes::Bytes;
use posthouse_spec::client::schema;
use utoipa::openapi::security::{Http, HttpAuthScheme, SecurityScheme};
use utoipa::openapi::{Components, Info, OpenApi};

use super::refusals;
use crate::app::App;

/// Returns a document with title and description only.
pub(super) fn head() -> OpenApi {
    let mut info = Info::new("Posthouse relay", env!("CARGO_PKG_VERSION"));
    info.description = Some(
        "The API between a client and its relay. Binary values are base64url without padding. Signed \
         objects are COSE_Sign1 in CBOR, as the protocol's specification defines them. Messages are sent \
         over the WebSocket at /v1/socket. An error has its name in `error`; the chapter \"Client and \
         relay\" of the specification explains each name."
            .into(),
    );
    let mut document = OpenApi::default();
    document.info = info;
    document
}

/// Adds what all endpoints share.
pub(super) fn complete(mut document: OpenApi) -> OpenApi {
    let components = document.components.get_or_insert_with(Components::new);
    components.add_security_scheme("session", SecurityScheme::Http(Http::new(HttpAuthScheme::Bearer)));
    components.schemas.extend(schema::named());
    components.schemas.extend([refusals::schema()]);
    for path in document.paths.paths.values_mut() {
        let operations = [&mut path.get, &mut path.put, &mut path.post, &mut path.delete];
        operations.into_iter().flatten().for_each(refusals::describe);
    }
    document
}

pub(super) fn router(document: OpenApi) -> Router<App> {
    // Encoded once, at the first request: most relays never get one.
    let text = Arc::new(LazyLock::new(move || -> Bytes {
        match complete(document).to_json() {
            Ok(text) => text.into(),
            Err(error) => {
                tracing::error!(%error, "the OpenAPI document could not be encoded");
                "{}".into()
            }
        }
    }));
    let answer = move || async move { ([(CONTENT_TYPE, "application/json")], Bytes::clone(&text)) };
    Router::new().route("/openapi.json", get(answer))
}
