//! The schema of the client's JSON: parameters and results of methods, events, and the output of `--json`.
//!
//! Only tests use this crate. It reads the Rust source of the types with their `serde` attributes and doc comments, so
//! the programs need no derive for it and take no longer to build. An attribute or a type that it does not understand is
//! an error.
//!
//! [`Api`] joins these types with the result of `rpc.methods`. From there come the [TypeScript
//! declarations](Api::typescript) of the desktop page, the [reference](Api::markdown) of the JSON output, and
//! [checks](Api::check_result) of what a running program writes.

mod api;
mod attributes;
mod check;
mod generated;
mod markdown;
mod model;
mod scalars;
mod source;
mod typescript;

pub use api::Api;
pub use generated::{check_generated, workspace};
pub use model::{Field, Type, Variant};
