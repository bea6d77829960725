//! Chats from other programs. [`posthouse_import`] reads an export twice.
//!
//! - [`source`] makes the preview of the first reading.
//! - [`convert`] turns the records of the second one into messages, and [`run`] stores them in batches. Their ids follow from the
//!   export and the chat, so an import that is repeated adds only what is missing, and corrects what differs.
//! - WhatsApp has no ids, so [`earlier`] compares such an export with what is stored.
//!
//! The sync passes the messages to the account's other devices (`crate::sync::imports`).

pub(crate) mod choices;
mod convert;
pub(crate) mod earlier;
mod files;
pub(crate) mod run;
pub(crate) mod source;
