//! Chats from other programs. [`posthouse_import`] reads an export twice.
//!
//! - [`source`] makes the preview of the first reading.
//! - [`convert`] turns the records of the second one into messages, and [`run`] stores them in batches. Their ids follow from the
//!   export and the chat, so an import that is repeated adds only what is missing.
//!
//! The sync passes the messages to the account's other devices (`crate::sync::imports`).

pub(crate) mod choices;
mod convert;
mod files;
pub(crate) mod run;
pub(crate) mod source;
