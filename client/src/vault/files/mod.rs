//! Files of messages: their encrypted chunks, which are in a [`folder`] beside the database, and what is known of them.
//! Also the [`large_pictures`] of people and rooms.

pub(crate) mod blobs;
pub(crate) mod copies;
pub(crate) mod folder;
pub(crate) mod large_pictures;
pub(crate) mod uploads;
