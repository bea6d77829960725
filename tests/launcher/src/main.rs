//! `cargo demo`: builds the demo and both programs, and runs the demo.

use std::io;
use std::process::{Command, ExitCode};

use posthouse_launcher::Demo;

/// How much longer than usual the build takes on a slow machine that is shared with other work.
const SLOW_MACHINE_FACTOR: usize = 3;

fn main() -> ExitCode {
    match build_and_run() {
        Ok(code) => code,
        Err(error) => {
            eprintln!("cargo demo: {error}");
            ExitCode::FAILURE
        }
    }
}

fn build_and_run() -> io::Result<ExitCode> {
    if !cfg!(target_os = "linux") {
        let why =
            "the demo starts relays, which run only on Linux: use WSL, a container or a virtual machine";
        return Err(io::Error::other(why));
    }
    let demo = Demo::locate()?;
    if let Some(minutes) = demo.minutes_of_first_build() {
        let longest = minutes * SLOW_MACHINE_FACTOR;
        eprintln!(
            "Building Posthouse. With this number of cores, the first build takes about {minutes} minutes, or up to {longest} on a slow or busy machine.\n"
        );
    }
    run(&mut demo.build(&std::env::args_os().skip(1).collect::<Vec<_>>())?)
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
