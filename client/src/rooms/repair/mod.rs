//! Recovers from lost data.
//!
//! A device that can no longer follow a room ([`desync`]) catches up or rejoins it ([`lost_state`]). Lost messages are resent
//! ([`counts`], [`lost_messages`], [`undecrypted`]), or their sender is told ([`undelivered`]).

pub(crate) mod counts;
pub(crate) mod desync;
pub(crate) mod lost_hub;
pub(crate) mod lost_messages;
pub(crate) mod lost_state;
pub(crate) mod undecrypted;
pub(crate) mod undelivered;
