//! The files of an export, whether they are in a zip or in a folder.

mod listing;
mod packed;

pub(crate) use listing::{Entry, Files, JOINED};
