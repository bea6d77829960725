//! `peers doctor`: diagnoses the connection to another relay. The checks are ordered so that a
//! cause comes before its consequences.
//!
//! A running relay does the checks itself (`inside`), with its own node and a canary on its own
//! lanes, so the result is what messages experience. If no relay runs, the command does the checks
//! that need no node (`outside`). `steps` converts the findings to checks, and `report` formats
//! them.

mod hints;
mod inside;
mod outside;
mod report;
mod steps;

pub use self::inside::inside;
pub use self::outside::outside;
pub use self::report::{Check, Report, Verdict};
