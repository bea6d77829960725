//! Message channel between two devices during linking, through a rendezvous point at their relay.

use std::time::Duration;

use posthouse_crypto::{LinkAgreement, LinkKeys, Segment};
use posthouse_runtime::time::{Instant, sleep};
use posthouse_spec::LinkPlace;
use posthouse_spec::client::http::{Base64, LinkingCleared, LinkingFound, LinkingLeft, LinkingMessage};
use posthouse_spec::client::linking::Side;
use posthouse_spec::limits::LINK_LIFETIME_MS;
use reqwest::Method;

use super::Relay;
use crate::error::ClientError;
use crate::error::device::DeviceFault;

/// Action for error texts.
pub(crate) const DOING: &str = "link a device";
/// Delay before a failed request is sent again.
const RETRY_WAIT: Duration = Duration::from_secs(1);

/// One end of the channel.
pub(crate) struct LinkChannel {
    place: LinkPlace,
    side: Side,
    /// Time at which the relay deletes the messages.
    until: Instant,
}

/// The new device, before the user confirmed that nobody intercepts the connection.
pub(crate) struct PendingDevice {
    /// Channel to the device.
    pub(crate) channel: LinkChannel,
    /// Agreed keys and number.
    pub(crate) linked: LinkAgreement,
}

impl LinkChannel {
    /// Opens the channel at a rendezvous point.
    pub(crate) fn new(place: LinkPlace, side: Side) -> Self {
        Self { place, side, until: Instant::now() + Duration::from_millis(LINK_LIFETIME_MS) }
    }

    /// Sends a message.
    pub(crate) async fn send(&self, relay: &Relay, number: u64, message: Vec<u8>) -> Result<(), ClientError> {
        let path = format!("/v1/linking/{}/{}/{number}", self.place, self.side.name());
        let request = LinkingMessage { message: Base64(message) };
        loop {
            match relay
                .request_with_known_session::<LinkingLeft>(DOING, Method::PUT, &path, Some(&request))
                .await
            {
                Err(error) if error.is_temporary() && Instant::now() < self.until => sleep(RETRY_WAIT).await,
                said => return said.map(drop),
            }
        }
    }

    /// Waits for a message.
    pub(crate) async fn receive(&self, relay: &Relay, number: u64) -> Result<Vec<u8>, ClientError> {
        let other = match self.side {
            Side::New => Side::Old,
            Side::Old => Side::New,
        };
        let path = format!("/v1/linking/{}/{}/{number}", self.place, other.name());
        loop {
            match relay.request_unauthenticated::<LinkingFound>(DOING, Method::GET, &path, None::<&()>).await
            {
                Ok(LinkingFound { message: Some(message) }) => return Ok(message.0),
                Ok(LinkingFound { message: None }) => {}
                Err(error) if error.is_temporary() && Instant::now() < self.until => sleep(RETRY_WAIT).await,
                Err(error) => return Err(error),
            }
        }
    }

    /// Sends an encrypted message.
    pub(crate) async fn send_encrypted(
        &self,
        relay: &Relay,
        keys: &LinkKeys,
        place: Segment,
        plain: &[u8],
    ) -> Result<(), ClientError> {
        let sealed = keys.seal(place, plain).ok_or(DeviceFault::Unreadable("it is too long".to_owned()))?;
        self.send(relay, number(place), sealed).await
    }

    /// Waits for an encrypted message, and authenticates it.
    pub(crate) async fn receive_encrypted(
        &self,
        relay: &Relay,
        keys: &LinkKeys,
        place: Segment,
    ) -> Result<zeroize::Zeroizing<Vec<u8>>, ClientError> {
        let sealed = self.receive(relay, number(place)).await?;
        let altered = || DeviceFault::Unreadable("it was altered on the way".to_owned());
        Ok(keys.open(place, &sealed).ok_or_else(altered)?)
    }

    /// Closes the channel, so that the other device does not have to wait.
    pub(crate) async fn close(&self, relay: &Relay) {
        let path = format!("/v1/linking/{}", self.place);
        // The relay deletes the messages later anyway.
        let _ =
            relay.request_unauthenticated::<LinkingCleared>(DOING, Method::DELETE, &path, None::<&()>).await;
    }
}

fn number(place: Segment) -> u64 {
    match place {
        Segment::Inner(number) | Segment::Last(number) => number,
    }
}
