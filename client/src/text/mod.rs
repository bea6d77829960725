//! Text handling: parsing, decoding, comparing, and safe display.

pub(crate) mod folding;
pub(crate) mod mention;
pub(crate) mod printable;
pub(crate) mod recovery_words;
