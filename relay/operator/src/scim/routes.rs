//! The endpoints (RFC 7644, 3.2).

use std::net::IpAddr;
use std::sync::Arc;

use axum::Router;
use axum::body::Bytes;
use axum::extract::{DefaultBodyLimit, FromRequestParts, Path, Request, State};
use axum::http::header::LOCATION;
use axum::http::request::Parts;
use axum::http::uri::Authority;
use axum::http::{Method, StatusCode};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse as _, Response};
use axum::routing::{any, get, post};
use posthouse_relay_store::Store;
use posthouse_relay_store::people::Person;
use serde_json::Value;
use tokio::sync::Mutex;

use super::change::Changes;
use super::reply::{Failure, Outcome, answer, list};
use super::search::{Found, Search, View};
use super::syntax::{self, Fields, plain_name};
use super::{discovery, groups, users};
use crate::api::{Administration, audit};

/// Where the endpoints are.
const PREFIX: &str = "/scim/v2";
/// Maximum size of a request body, bytes. A group of 20,000 fits, also with the name and the URL of each.
const MAX_BODY: usize = 8 * 1024 * 1024;

/// What each handler gets.
struct Call {
    admin: Administration,
    method: Method,
    parameters: Fields,
    view: View,
}

/// Returns the router, without a check of tokens. It is not nested, so that the log has whole paths.
pub(crate) fn router(admin: Administration) -> Router {
    let at = |path: &str| format!("{PREFIX}/{path}");
    let mut router = Router::new()
        .route(&at("Users"), get(search_users).post(create_user))
        .route(&at("Users/{id}"), get(show_user).put(update_user).patch(update_user).delete(delete_user))
        .route(&at("Groups"), get(search_groups).post(create_group))
        .route(&at("Groups/{id}"), get(show_group).put(update_group).patch(update_group).delete(delete_group))
        .route_layer(from_fn_with_state(Arc::default(), one_by_one))
        .route_layer(from_fn_with_state(admin.clone(), audit::record))
        .route(&at(".search"), post(search_all))
        .route(&at("Users/.search"), post(search_users))
        .route(&at("Groups/.search"), post(search_groups))
        .route(
            &at("ServiceProviderConfig"),
            get(|call: Call| async move { answer(&discovery::config(&call.view)) }),
        )
        .route("/scim/{*other}", any(|| async { Failure::Unknown }));
    let schemas: fn(&View) -> Vec<Value> = discovery::schemas;
    for (path, describe) in [("Schemas", schemas), ("ResourceTypes", discovery::resource_types)] {
        let all = move |call: Call| async move {
            let all = describe(&call.view);
            let total = all.len() as u64;
            list(all, 0, total)
        };
        let one = move |call: Call, Path(id): Path<String>| async move {
            describe(&call.view).iter().find(|one| one["id"] == id).map(answer).ok_or(Failure::Unknown)
        };
        router = router.route(&at(path), get(all)).route(&at(&format!("{path}/{{id}}")), get(one));
    }
    router.route_layer(DefaultBodyLimit::max(MAX_BODY)).with_state(admin)
}

/// Runs changes one after another, because each reads before it writes. In a cluster, they all reach the owner. The body is
/// read first, so that a slow sender holds up nobody.
async fn one_by_one(
    State(turn): State<Arc<Mutex<()>>>,
    parts: Parts,
    body: Bytes,
    next: Next,
) -> Outcome<Response> {
    let request = Request::from_parts(parts, body.into());
    if request.method().is_safe() {
        return Ok(next.run(request).await);
    }
    let turn = turn.lock_owned().await;
    // A task goes on if the provider disconnects. Otherwise a suspended account could keep its connections.
    let change = tokio::spawn(async move {
        let _turn = turn;
        next.run(request).await
    });
    change.await.map_err(|error| Failure::Internal(error.to_string()))
}

impl FromRequestParts<Administration> for Call {
    type Rejection = Failure;

    async fn from_request_parts(parts: &mut Parts, admin: &Administration) -> Outcome<Self> {
        let pairs = url::form_urlencoded::parse(parts.uri.query().unwrap_or_default().as_bytes());
        let parameters = pairs.map(|(name, value)| (plain_name(&name), Value::from(value))).collect();
        let origin = origin(parts).unwrap_or_else(|| format!("https://{}", admin.store.domain()));
        let view = View::new(origin + PREFIX, &parameters)?;
        Ok(Self { admin: admin.clone(), method: parts.method.clone(), parameters, view })
    }
}

/// Returns the origin at which the provider has reached the relay. Only on loopback does the port work without TLS.
fn origin(parts: &Parts) -> Option<String> {
    let header = |name: &str| parts.headers.get(name)?.to_str().ok()?.parse::<Authority>().ok();
    let authority =
        header("x-forwarded-host").or_else(|| header("host")).or_else(|| parts.uri.authority().cloned())?;
    let host = authority.host().trim_matches(['[', ']']);
    let is_local = host == "localhost" || host.parse().is_ok_and(|address: IpAddr| address.is_loopback());
    Some(format!("{}://{authority}", if is_local { "http" } else { "https" }))
}

impl Call {
    fn store(&self) -> &Store {
        &self.admin.store
    }

    fn changes(&self, body: &[u8]) -> Outcome<Changes> {
        if self.method == Method::PATCH { Changes::of_patch(body) } else { Changes::of_resource(body) }
    }

    /// Reads a search. With POST, its body also says which attributes to show.
    fn search(&mut self, body: &[u8]) -> Outcome<Search> {
        if self.method == Method::POST {
            self.parameters.extend(syntax::body(body)?);
            self.view = View::new(self.view.base.clone(), &self.parameters)?;
        }
        Search::new(&self.parameters)
    }

    fn created(&self, kind: &str, id: &str, resource: &Value) -> Response {
        let response = (StatusCode::CREATED, [(LOCATION, self.view.location(kind, id))], answer(resource));
        audit::with_detail(format!("id {id}"), response)
    }
}

/// Lists the users, and then the groups. A filter may name attributes that only one of them has.
async fn search_all(mut call: Call, body: Bytes) -> Outcome<Response> {
    let or_none = |found| match found {
        Err(Failure::Filter(_)) => Ok(Found::default()),
        found => found,
    };
    let mut search = call.search(&body)?;
    let offset = search.offset;
    let mut users = or_none(users::search(call.store(), &search, &call.view).await)?;
    search.offset = offset.saturating_sub(users.total.try_into().unwrap_or(u32::MAX));
    search.limit -= users.resources.len() as u32;
    let groups = or_none(groups::search(call.store(), &search, &call.view).await)?;
    users.resources.extend(groups.resources);
    Ok(list(users.resources, offset, users.total + groups.total))
}

async fn search_users(mut call: Call, body: Bytes) -> Outcome<Response> {
    let search = call.search(&body)?;
    let found = users::search(call.store(), &search, &call.view).await?;
    Ok(list(found.resources, search.offset, found.total))
}

async fn show_user(call: Call, Path(id): Path<String>) -> Outcome<Response> {
    Ok(answer(&users::show(&call.view, &users::find(call.store(), &id).await?)))
}

async fn create_user(call: Call, body: Bytes) -> Outcome<Response> {
    let person = users::create(&call.admin, call.changes(&body)?).await?;
    Ok(call.created("User", &person.id, &users::show(&call.view, &person)))
}

async fn update_user(call: Call, Path(id): Path<String>, body: Bytes) -> Outcome<Response> {
    let person = users::update(&call.admin, &id, call.changes(&body)?).await?;
    Ok(audit::with_detail(state(&person).into(), answer(&users::show(&call.view, &person))))
}

async fn delete_user(call: Call, Path(id): Path<String>) -> Outcome<Response> {
    let person = users::delete(&call.admin, &id).await?;
    Ok(audit::with_detail(state(&person).into(), StatusCode::NO_CONTENT))
}

/// Returns the state of a person, for the log.
fn state(person: &Person) -> &'static str {
    match person.deactivated {
        None => "active",
        Some(_) if person.held => "deactivation held",
        Some(_) => "deactivated",
    }
}

async fn search_groups(mut call: Call, body: Bytes) -> Outcome<Response> {
    let search = call.search(&body)?;
    let found = groups::search(call.store(), &search, &call.view).await?;
    Ok(list(found.resources, search.offset, found.total))
}

async fn show_group(call: Call, Path(id): Path<String>) -> Outcome<Response> {
    let team = groups::find(call.store(), &id).await?;
    Ok(answer(&groups::show(call.store(), &call.view, &team).await?))
}

async fn create_group(call: Call, body: Bytes) -> Outcome<Response> {
    let team = groups::create(call.store(), call.changes(&body)?).await?;
    let resource = groups::show(call.store(), &call.view, &team).await?;
    Ok(call.created("Group", &team.id.to_string(), &resource))
}

async fn update_group(call: Call, Path(id): Path<String>, body: Bytes) -> Outcome<Response> {
    let team = groups::update(call.store(), &id, call.changes(&body)?).await?;
    // Adding one member must not cost a list of all.
    if call.method == Method::PATCH && !call.view.is_chosen() {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    Ok(answer(&groups::show(call.store(), &call.view, &team).await?))
}

async fn delete_group(call: Call, Path(id): Path<String>) -> Outcome<StatusCode> {
    let team = groups::find(call.store(), &id).await?;
    call.store().delete_team(team.id).await?;
    Ok(StatusCode::NO_CONTENT)
}
