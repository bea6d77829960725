//! Starts the tasks and routes with which one part of a store deals with the others.

use std::sync::Arc;

use axum::Router;
use axum::routing::post;

use super::exchange::Exchange;
use super::{catch_up, ends, lanes};

impl Exchange {
    /// Starts the tasks. Returns the router for the requests of other parts.
    pub fn start(self) -> Router {
        let (layout, exchange) = (self.store.layout(), Arc::new(self));
        for peer in layout.others().iter() {
            exchange.spawn(lanes::pull(Arc::clone(&exchange), peer));
        }
        let router = Router::new().route(lanes::ROUTE, post(lanes::serve));
        let router = if layout.is_shard() {
            exchange.spawn(catch_up::run(Arc::clone(&exchange)));
            router.route(ends::PATH, post(ends::drain))
        } else {
            exchange.spawn(ends::announce_all(Arc::clone(&exchange)));
            router.route(catch_up::PATH, post(catch_up::lane_head))
        };
        router.with_state(exchange)
    }
}
