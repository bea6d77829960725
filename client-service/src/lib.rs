//! The service behind every Posthouse client.

pub mod command;
pub mod failure;
pub mod output;
pub mod platform;
pub mod rpc;
pub mod session;
pub mod unlock;
pub mod vault;
pub mod view;
