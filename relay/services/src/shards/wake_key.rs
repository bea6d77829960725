//! The identity with which a relay signs wake-ups. The owner stores it, and shards ask for it when they start.

use std::fmt;

use axum::routing::post;
use axum::{Json, Router};
use posthouse_relay_store::Part;
use serde::{Deserialize, Serialize};
use zeroize::Zeroize as _;

use super::exchange::RETRY;
use crate::cluster::routes::Routes;

const PATH: &str = "/wake-identity";

/// The key for push services, and the URL that they may contact.
#[derive(Clone, Serialize, Deserialize)]
pub struct WakeIdentity {
    /// The private key, in PKCS #8.
    pub key: Vec<u8>,
    /// The relay's URL for clients.
    pub client_url: String,
}

impl fmt::Debug for WakeIdentity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("WakeIdentity").field("client_url", &self.client_url).finish_non_exhaustive()
    }
}

impl Drop for WakeIdentity {
    fn drop(&mut self) {
        self.key.zeroize();
    }
}

impl WakeIdentity {
    /// Returns the owner's route for it.
    pub fn router(self) -> Router {
        Router::new().route(PATH, post(move || std::future::ready(Json(self.clone()))))
    }

    /// Asks the owner until it answers.
    pub async fn fetch(routes: &Routes) -> Self {
        loop {
            match routes.ask(Part::OWNER, PATH, &()).await {
                Ok(identity) => return identity,
                Err(error) => tracing::debug!(%error, "a shard waits for the owner"),
            }
            tokio::time::sleep(RETRY).await;
        }
    }
}
