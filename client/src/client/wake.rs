//! Wake-ups: how the relay notifies this device of new items while it is not connected.

use posthouse_spec::client::http::{WakeHop, WakeResponse, WakeSettings, WakeTestResponse};
use reqwest::Method;

use super::Client;
use crate::error::ClientError;
use crate::vault::rooms::room;

const PATH: &str = "/v1/wake";
const DOING: &str = "set how this device is woken";

impl Client {
    /// Returns how this device is woken, and the relay's key for a push service.
    ///
    /// # Errors
    /// The relay cannot be reached.
    pub async fn wake_settings(&self) -> Result<WakeResponse, ClientError> {
        self.0.relay.ask(&self.0.owner, DOING, Method::GET, PATH, None::<&()>).await
    }

    /// Changes how this device is woken.
    ///
    /// # Errors
    /// The relay cannot be reached, or refuses a value.
    pub async fn set_wake(&self, settings: &WakeSettings) -> Result<WakeResponse, ClientError> {
        let mut settings = settings.clone();
        // The relay does not know a group that has moved by its first id.
        for room in &mut settings.never {
            *room = room::current_id(self.0.vault.read().await?.db()?, room)?;
        }
        self.0.relay.ask(&self.0.owner, DOING, Method::PUT, PATH, Some(&settings)).await
    }

    /// Stops waking this device.
    ///
    /// # Errors
    /// The relay cannot be reached.
    pub async fn stop_waking(&self) -> Result<WakeResponse, ClientError> {
        self.0.relay.ask(&self.0.owner, DOING, Method::DELETE, PATH, None::<&()>).await
    }

    /// Asks the relay to wake this device now. Returns the result of each hop, up to the first one that fails.
    ///
    /// # Errors
    /// The relay cannot be reached.
    pub async fn test_wake(&self) -> Result<Vec<WakeHop>, ClientError> {
        let tested: WakeTestResponse = self
            .0
            .relay
            .ask(&self.0.owner, "test the wake-up", Method::POST, "/v1/wake/test", None::<&()>)
            .await?;
        Ok(tested.hops)
    }
}
