//! Builds the programs that the tests, the demo and the benchmarks run.
//!
//! This crate has no dependencies, so `cargo demo` builds it in a moment. It then builds the programs with the features that
//! `cargo test --workspace` chooses. So the demo, the tests and the desktop client share one build of each dependency.

mod cargo;
mod demo;
mod programs;

pub use demo::Demo;
pub use programs::Programs;
