//! Tests of the relay as a program: its configuration, its control socket, and its behaviour as a service.
#![cfg(target_os = "linux")]
#![expect(clippy::unwrap_used, reason = "tests fail by panicking")]

mod configuration;
mod control;
mod service;
