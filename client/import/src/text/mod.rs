//! Text files, as lines or as JSON values, in bounded memory.

pub(crate) mod encoding;
pub(crate) mod json;
pub(crate) mod lines;
