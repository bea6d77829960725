//! `cargo demo`: builds the demo and both programs, and runs the demo.
#![expect(clippy::print_stderr, reason = "it talks to a person at a terminal")]

use std::io;
use std::process::{Command, ExitCode};

use posthouse_launcher::Programs;

fn main() -> ExitCode {
    match Programs::build_demo().and_then(|demo| run(Command::new(demo).args(std::env::args_os().skip(1)))) {
        Ok(code) => code,
        Err(error) => {
            eprintln!("cargo demo: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Replaces this process, so that Ctrl-C reaches the demo alone.
#[cfg(unix)]
fn run(demo: &mut Command) -> io::Result<ExitCode> {
    Err(std::os::unix::process::CommandExt::exec(demo))
}

#[cfg(not(unix))]
fn run(demo: &mut Command) -> io::Result<ExitCode> {
    Ok(if demo.status()?.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
