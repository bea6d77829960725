//! One reader for each program.

mod element;
mod format;
mod reader;
mod signal;
mod slack;
mod telegram;
pub(crate) mod whatsapp;

pub use format::Format;
pub(crate) use reader::{Reader, Source};
