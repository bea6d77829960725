//! Sends and receives the names and pictures of people and rooms.

pub(crate) mod introduction;
pub(crate) mod large_picture;
pub(crate) mod profile;
