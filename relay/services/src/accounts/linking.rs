//! Device linking: message exchange between a new device and an existing device of the same
//! account.

use bytes::Bytes;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::linking::Side;
use posthouse_spec::limits::MAX_LINK_MESSAGE;
use posthouse_spec::{LinkPlace, Millis};

use super::link_relay::{LinkClient, LinkPosition, LinkRelayError, ReservedSpace};
use super::service::{Accounts, limit_by_address};
use crate::error::{ApiError, ApiResult};

impl Accounts {
    /// Reserves space for a message of the given size to the other device before it is read. The
    /// first message of a new device opens the channel.
    ///
    /// # Errors
    /// There is no such channel, or no space.
    pub fn reserve_link_message(
        &self,
        position: LinkPosition,
        client: LinkClient,
        bytes: usize,
    ) -> ApiResult<ReservedSpace> {
        let (now, limits) = (self.now(), &self.0.limits);
        limit_by_address(
            &limits.link_messages,
            "messages to a device that is being linked",
            client.from,
            now,
        )?;
        if position.side == Side::New && position.number == 0 {
            limit_by_address(&limits.linkings, "linkings", client.from, now)?;
        }
        self.0.link_relay.reserve(now, position, client, bytes).map_err(refused)
    }

    /// Stores a message for the other device in the reserved space. Returns the time at which the
    /// channel expires.
    ///
    /// # Errors
    /// There is no such channel, or the message is not accepted.
    pub async fn send_link_message(
        &self,
        position: LinkPosition,
        message: Vec<u8>,
        space: ReservedSpace,
    ) -> ApiResult<Millis> {
        if message.len() > MAX_LINK_MESSAGE {
            let why = format!(
                "a message of {} bytes between two devices, the limit is {MAX_LINK_MESSAGE}",
                message.len()
            );
            return Err(ApiError::new(Refusal::TooLarge, why));
        }
        self.0.link_relay.send(self.now(), position, Bytes::from(message), space).await.map_err(refused)
    }

    /// Returns a message of the other device as soon as it is available, or `None` after a timeout.
    ///
    /// # Errors
    /// There is no such channel, or too many requests come from one address.
    pub async fn receive_link_message(
        &self,
        position: LinkPosition,
        client: LinkClient,
    ) -> ApiResult<Option<Bytes>> {
        let now = self.now();
        let limit = &self.0.limits.link_messages;
        limit_by_address(limit, "requests for a device that is being linked", client.from, now)?;
        self.0.link_relay.receive(now, position, client).await.map_err(refused)
    }

    /// Closes a channel. Returns whether it existed.
    #[must_use]
    pub fn close_link_channel(&self, place: &LinkPlace) -> bool {
        self.0.link_relay.close(place)
    }
}

fn refused(error: LinkRelayError) -> ApiError {
    match error {
        LinkRelayError::UnknownChannel => {
            let why = "no device is waiting to be linked with this code: the code is mistyped or older than ten \
                 minutes, or the other device has cancelled. Start again on the new device";
            ApiError::new(Refusal::NobodyWaits, why)
        }
        LinkRelayError::Conflict => {
            let why = "another device has already used this code: start again on the new device";
            ApiError::new(Refusal::Conflict, why)
        }
        LinkRelayError::OutOfOrder => {
            ApiError::malformed("the linking", "a message is missing, or was received already")
        }
        LinkRelayError::TooLarge => {
            let why = "a new device may not send this much before it is linked; nothing was accepted";
            ApiError::new(Refusal::TooLarge, why)
        }
        LinkRelayError::NotReady | LinkRelayError::Full => ApiError::new(
            Refusal::Busy,
            "too many messages are queued between devices that are being linked; try again later",
        ),
    }
}
