//! Answers of the owner that wait at a node. The owner has sent them, so its own limits no longer count them.

use std::sync::Arc;

use axum::Router;
use axum::extract::Request;
use axum::middleware::{Next, from_fn};
use posthouse_relay_config::TrustedProxies;

use super::link::STREAM_WINDOW;
use crate::budget::{Holder, MemoryBudget, answers};
use crate::client_address::AddressBlock;

/// Maximum bytes that wait for the clients at one address. A node does not know their accounts.
const UNREAD_OF_ONE: usize = 128 * 1024 * 1024;
/// Maximum bytes that wait for all clients.
const UNREAD_OF_ALL: usize = 256 * 1024 * 1024;

/// Limits the memory for the answers of a router.
pub fn limited(router: Router, proxies: Arc<TrustedProxies>) -> Router {
    let budget = MemoryBudget::new(UNREAD_OF_ONE, UNREAD_OF_ALL);
    router.layer(from_fn(move |request: Request, next: Next| {
        let (budget, holder) = (Arc::clone(&budget), Holder::Address(AddressBlock::of(&request, &proxies)));
        async move { answers::charge(&budget, holder, next.run(request).await, STREAM_WINDOW as usize) }
    }))
}
