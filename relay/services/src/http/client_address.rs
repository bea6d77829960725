//! Extracts the network address of the client: that of the connection, or the one that a trusted
//! proxy reports.

use std::net::SocketAddr;
use std::sync::Once;

use axum::extract::{ConnectInfo, FromRequestParts};
use axum::http::request::Parts;
use posthouse_spec::address::is_public;

use crate::app::App;
use crate::client_address::{ClientAddress, is_from_unnamed_proxy};
use crate::error::ApiError;

/// Logs the warning once, because it applies to all requests.
static PROXY_WARNING: Once = Once::new();
/// The same for an unnamed proxy at a private and at a public address. Anybody can cause the second, which must not hide the first.
static UNNAMED_PROXY_WARNINGS: [Once; 2] = [Once::new(), Once::new()];

/// Extracts the address of the client.
pub(super) struct RemoteAddress(pub(super) ClientAddress);

impl FromRequestParts<App> for RemoteAddress {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, ApiError> {
        let ConnectInfo(connection) = ConnectInfo::<SocketAddr>::from_request_parts(parts, app)
            .await
            .map_err(|missing| ApiError::internal("determining the address of a client", &missing))?;
        let client = ClientAddress::of(connection.ip(), &parts.headers, &app.reception.proxies);
        let from = connection.ip().to_canonical();
        if is_from_unnamed_proxy(from, &parts.headers, &app.reception.proxies) {
            UNNAMED_PROXY_WARNINGS[usize::from(is_public(from))].call_once(|| {
                tracing::warn!(
                    "a request from {from} names another client, but that address is not a trusted proxy. If \
                     it is your proxy, add \"{from}\" to http.trusted_proxies and restart the relay. Until \
                     then, all its clients share the limits of one address"
                );
            });
        } else if client.is_loopback() && !app.operation.is_open_here {
            PROXY_WARNING.call_once(|| {
                tracing::warn!(
                    "a request comes from this machine and names no other client. If a proxy has forwarded \
                     it, all clients share the limits of one address: configure the proxy to set \
                     X-Forwarded-For"
                );
            });
        }
        Ok(Self(client))
    }
}
