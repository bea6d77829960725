//! WhatsApp's "Export chat": a text in which each message begins with a *head*, its date and time.
//!
//! The head follows the region of the phone, and the rest its language. So both are recognised by their shape. Words are compared only
//! where the shape says nothing, and an unknown word never loses text.

mod authors;
mod body;
mod chat;
mod dates;
mod head;
mod line;
mod survey;
mod words;

pub(crate) use body::attached_name;
pub(super) use chat::WhatsApp;
pub(super) use head::begins_chat;
pub(crate) use head::is_head;
pub(crate) use line::is_mark;
