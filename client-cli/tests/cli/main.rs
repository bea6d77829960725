//! Tests that run the `posthouse` program.

mod history;
mod rpc_schema;
