//! A node's way to the current owner of the store, or of one of its shards.

use std::net::SocketAddr;
use std::sync::Arc;

use axum::Router;
use axum::body::Body;
use axum::extract::{ConnectInfo, Request};
use axum::http::header::{CONNECTION, EXPECT, HOST};
use axum::http::{HeaderValue, StatusCode, Uri, Version};
use axum::response::{IntoResponse as _, Response};
use hyper::client::conn::http2::SendRequest;
use tokio::sync::watch;
use tokio::time::{Instant, timeout_at};
use tokio_util::sync::{CancellationToken, DropGuard};
use tokio_util::task::TaskTracker;
use tower_service::Service as _;

/// Header with the [`Port`] of a request. A node replaces what a client sends in it.
const PORT: &str = "posthouse-port";
/// Header with the address from which the node got a request. A node replaces this one, too.
const CLIENT: &str = "posthouse-client";

/// Where a request has arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Port {
    /// The port for clients.
    Clients,
    /// The port for administration.
    Admin,
    /// The control socket.
    Control,
    /// The node itself has made it.
    Nodes,
}

impl Port {
    fn name(self) -> &'static str {
        match self {
            Self::Clients => "clients",
            Self::Admin => "admin",
            Self::Control => "control",
            Self::Nodes => "nodes",
        }
    }
}

/// What the owner answers with.
pub struct OwnerRoutes {
    /// The router for each port.
    pub routers: Vec<(Port, Router)>,
    /// Requests that are being answered.
    pub requests: TaskTracker,
}

impl OwnerRoutes {
    /// Answers a request of a node.
    pub(super) async fn answer(&self, mut request: Request) -> Response {
        let headers = request.headers();
        let header = |name| headers.get(name)?.to_str().ok();
        let found = self.routers.iter().find(|(port, _)| Some(port.name()) == header(PORT));
        let Some((_, router)) = found else { return StatusCode::NOT_FOUND.into_response() };
        if let Some(client) = header(CLIENT).and_then(|client| client.parse::<SocketAddr>().ok()) {
            request.extensions_mut().insert(ConnectInfo(client));
        }
        // Handlers must not see the protocol of the link.
        *request.version_mut() = Version::default();
        let Ok(response) = self.requests.track_future(router.clone().call(request)).await;
        response
    }
}

/// Where the owner is.
#[derive(Clone)]
pub enum Route {
    /// In this process.
    Local(Arc<OwnerRoutes>),
    /// Behind a link to another node.
    Remote(SendRequest<Body>),
}

/// A route, and the token that is cancelled when it ends.
type Current = Option<(Route, CancellationToken)>;

/// The way to the owner. Clones share it.
#[derive(Clone, Default)]
pub struct Owner(watch::Sender<Current>);

/// Ends a route when it is dropped.
pub struct RouteGuard {
    owner: Owner,
    _ended: DropGuard,
}

impl Drop for RouteGuard {
    fn drop(&mut self) {
        self.owner.0.send_replace(None);
    }
}

impl Owner {
    /// Sets the route. The guard of the previous one must have been dropped.
    pub fn set(&self, route: Route) -> RouteGuard {
        let ended = CancellationToken::new();
        self.0.send_replace(Some((route, ended.clone())));
        RouteGuard { owner: self.clone(), _ended: ended.drop_guard() }
    }

    /// Waits for a route, at most until the deadline.
    pub async fn route(&self, deadline: Instant) -> Current {
        let mut routes = self.0.subscribe();
        let found = timeout_at(deadline, routes.wait_for(Option::is_some)).await;
        found.ok()?.ok()?.clone()
    }

    /// Sends a request as soon as there is an owner. Returns the response, and the token that is cancelled when its route
    /// ends. Returns `None` if there was no owner until the deadline, or if it gave no answer.
    pub(super) async fn send(
        &self,
        port: Port,
        request: Request,
        deadline: Instant,
    ) -> Option<(Response, CancellationToken)> {
        let mut request = for_owner(port, request)?;
        loop {
            let (route, ended) = self.route(deadline).await?;
            let sent = match route {
                Route::Local(routes) => return Some((routes.answer(request).await, ended)),
                Route::Remote(mut link) => ended.run_until_cancelled(link.try_send_request(request)).await?,
            };
            match sent {
                Ok(mut response) => {
                    *response.version_mut() = Version::default();
                    return Some((response.map(Body::new), ended));
                }
                // Only a request that has not left this node is sent again.
                Err(mut error) => request = error.take_message()?,
            }
            timeout_at(deadline, ended.cancelled()).await.ok()?;
        }
    }
}

/// Replaces what belongs to the client's connection by what the owner must know of it.
fn for_owner(port: Port, request: Request) -> Option<Request> {
    let (mut parts, body) = request.into_parts();
    // SCIM answers with absolute URLs.
    if matches!(port, Port::Admin)
        && let Some(host) =
            parts.headers.get(HOST).cloned().or_else(|| parts.uri.authority()?.as_str().parse().ok())
    {
        parts.headers.entry("x-forwarded-host").or_insert(host);
    }
    for name in [CLIENT, CONNECTION.as_str(), HOST.as_str(), EXPECT.as_str()] {
        parts.headers.remove(name);
    }
    parts.headers.insert(PORT, HeaderValue::from_static(port.name()));
    if let Some(ConnectInfo(client)) = parts.extensions.get::<ConnectInfo<SocketAddr>>() {
        parts.headers.insert(CLIENT, client.to_string().parse().ok()?);
    }
    parts.extensions.clear();
    let path = parts.uri.path_and_query()?.clone();
    parts.uri = Uri::builder().scheme("https").authority("owner").path_and_query(path).build().ok()?;
    parts.version = Version::HTTP_2;
    Some(Request::from_parts(parts, body))
}
