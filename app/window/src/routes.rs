//! The addresses at which a page puts and gets files.

use axum::Router;
use axum::extract::{DefaultBodyLimit, FromRequestParts};
use axum::http::StatusCode;
use axum::http::request::Parts;
use axum::routing::{get, post};

use crate::app::App;
use crate::{backup, drafts, files};

/// Returns the routes. The program checks who asks, and gives the request the [`App`] of that page as an extension.
pub fn routes() -> Router {
    Router::new()
        .route("/upload", post(drafts::upload).layer(DefaultBodyLimit::disable()))
        .route("/upload/{id}", get(drafts::content).post(drafts::append))
        .route("/files/{files}/{message}/{file}", get(files::file))
        .route("/files/{files}/backup", get(backup::download))
}

impl FromRequestParts<()> for App {
    type Rejection = StatusCode;

    async fn from_request_parts(request: &mut Parts, (): &()) -> Result<Self, StatusCode> {
        let refusal = if request.uri.path().starts_with("/files/") {
            StatusCode::NOT_FOUND
        } else {
            StatusCode::FORBIDDEN
        };
        request.extensions.remove().ok_or(refusal)
    }
}
