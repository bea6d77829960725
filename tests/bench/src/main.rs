//! The `posthouse-bench` program.

use std::process::ExitCode;

#[cfg(target_os = "linux")]
fn main() -> ExitCode {
    posthouse_bench::main()
}

#[cfg(not(target_os = "linux"))]
fn main() -> ExitCode {
    eprintln!("posthouse-bench: relays run only on Linux");
    ExitCode::FAILURE
}
