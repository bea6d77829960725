//! Keeps the devices of one account in step, through a hidden room that only they are in ([`device_room`]).

pub(crate) mod clearing;
pub(crate) mod device_room;
pub(crate) mod device_room_history;
pub(crate) mod notes;
pub(crate) mod timers;
