//! Records every request that may change something, or exports an account.

use axum::Extension;
use axum::extract::{Request, State};
use axum::http::{Method, StatusCode};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use posthouse_relay_store::AuditEntry;

use super::administration::Administration;
use super::reply::{ControlFailure, LogDetail};

/// Who commands on the relay's machine are in the log.
const LOCAL: &str = "local";
/// Maximum length of a path, bytes. The longest name of a token fits, also if all of it is encoded.
const MAX_PATH: usize = 1024;
/// What is encoded in the paths of the log: all that names, domains and ids do not contain.
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'@');

/// The name of the token of a request, as an extension of the request.
#[derive(Debug, Clone)]
pub(crate) struct AdminName(pub(crate) String);

/// Checks whether a request needs the scope `write`, and an entry in the log.
pub(crate) fn is_privileged(request: &Request) -> bool {
    let segments: Vec<&str> = request.uri().path().split('/').collect();
    !matches!(*request.method(), Method::GET | Method::HEAD)
        || matches!(segments[..], ["", "accounts", _, "export"])
}

/// Records a privileged request, runs it, and adds the result. The entry comes first, because a request is cancelled at any
/// point if its client disconnects.
pub(crate) async fn record(State(admin): State<Administration>, request: Request, next: Next) -> Response {
    if !is_privileged(&request) {
        return next.run(request).await;
    }
    let (method, path) = (request.method().to_string(), request.uri().path());
    if path.len() > MAX_PATH {
        let why = format!("nothing was done: a path may have at most {MAX_PATH} bytes");
        return ControlFailure::denied(StatusCode::URI_TOO_LONG, why).into_response();
    }
    let path = plain_path(&admin, path).await;
    let token = request.extensions().get::<AdminName>().map(|name| name.0.clone());
    let is_local = token.is_none();
    let who = token.unwrap_or_else(|| LOCAL.to_owned());
    let entry = AuditEntry { at: (admin.clock)(), who, method, path, detail: None, status: None };
    let id = match admin.store.add_audit_entry(entry).await {
        Ok(id) => id,
        // The operator must be able to act while the store fails, for example to reload the configuration.
        Err(error) if is_local => {
            tracing::warn!(%error, "an operator's request could not be written to the audit log");
            return next.run(request).await;
        }
        Err(error) => {
            let why = format!("nothing was done, because the audit log cannot be written: {error}");
            return ControlFailure::failed(why).into_response();
        }
    };
    let response = next.run(request).await;
    let detail = response.extensions().get::<LogDetail>().map(|detail| detail.0.clone());
    if let Err(error) = admin.store.finish_audit_entry(id, response.status().as_u16(), detail).await {
        tracing::warn!(%error, "the result of a request could not be written to the audit log");
    }
    response
}

/// Adds to an answer what its entry says after the path. That must not name a person.
pub(crate) fn with_detail(detail: String, answer: impl IntoResponse) -> Response {
    (Extension(LogDetail(detail)), answer).into_response()
}

/// Returns a path in one spelling, however the request has spelt it. An account stands there with its name.
async fn plain_path(admin: &Administration, path: &str) -> String {
    let mut segments: Vec<String> =
        path.split('/').map(|part| percent_decode_str(part).decode_utf8_lossy().trim().to_owned()).collect();
    if let [_, folder, which, ..] = &mut segments[..]
        && folder == "accounts"
        && let Ok((_, account)) = admin.account(which).await
        && let Some((name, _)) = account.alias.split_once('@')
    {
        *which = name.to_owned();
    }
    // A provider may send a name in place of an id.
    if let [_, folder, _, _, id] = &mut segments[..]
        && folder == "scim"
        && !hex::decode(&*id).is_ok_and(|id| id.len() == size_of::<u128>())
    {
        "unknown".clone_into(id);
    }
    segments.iter().map(|part| utf8_percent_encode(part, ENCODED).to_string()).collect::<Vec<_>>().join("/")
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use axum::body::Body;
    use axum::middleware::from_fn_with_state;
    use axum::routing::post;
    use posthouse_federation::Policy;
    use posthouse_relay_config::DirectorySettings;
    use posthouse_relay_services::inquiries::Inquiries;
    use posthouse_relay_store::{Store, StoreCallbacks};
    use posthouse_spec::Millis;
    use tokio_util::sync::CancellationToken;
    use tower_service::Service as _;

    use super::*;
    use crate::peers::rules::PeerRules;

    #[tokio::test]
    async fn no_request_with_a_token_runs_without_an_entry() {
        let (folder, domain) = (tempfile::tempdir().unwrap(), "a.example".parse().unwrap());
        let store = Store::open(folder.path(), &domain, "test", StoreCallbacks::none()).await.unwrap();
        let admin = Administration {
            store: store.clone(),
            clock: Arc::new(|| Millis(1)),
            rules: PeerRules::new(store.clone(), None, Policy::Open),
            network: None,
            sessions: None,
            inquiries: Inquiries::while_stopped(store.clone()),
            blobs: None,
            client_url: "https://a.example".into(),
            files_quota: 0,
            directory: DirectorySettings::default(),
            mail: None,
            sign_in: None,
        };
        let disconnected = CancellationToken::new();
        let disconnect = disconnected.clone();
        let change = move || async move {
            disconnect.cancel();
            std::future::pending::<()>().await;
        };
        let mut router: axum::Router = axum::Router::new()
            .route("/slow", post(change))
            .route("/fast", post(|| async {}))
            .layer(from_fn_with_state(admin, record));
        let request =
            |path| Request::post(path).extension(AdminName("anna".into())).body(Body::empty()).unwrap();

        assert!(disconnected.run_until_cancelled(router.call(request("/slow"))).await.is_none());
        let entries = store.audit_entries(9).await.unwrap();
        assert!(
            matches!(&entries[..], [entry] if entry.who == "anna" && entry.status.is_none()),
            "{entries:?}"
        );

        store.close().await;
        assert_eq!(router.call(request("/fast")).await.unwrap().status(), 500);
    }
}
