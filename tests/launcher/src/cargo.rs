//! Calls cargo.

use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

pub(crate) const RELAY: &str = "posthouse-relay";
pub(crate) const CLIENT: &str = "posthouse";
pub(crate) const DESKTOP: &str = "posthouse-desktop";

pub(crate) fn workspace() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap_or(Path::new(".")).to_owned()
}

/// Returns the path of a program in a folder.
pub(crate) fn program(folder: &Path, name: &str) -> PathBuf {
    folder.join(format!("{name}{}", std::env::consts::EXE_SUFFIX))
}

/// Returns the folder to which cargo writes programs in a build like that of this process.
pub(crate) fn build_folder() -> io::Result<PathBuf> {
    let own = std::env::current_exe()?;
    let folder = own.parent().unwrap_or(Path::new("."));
    // Test programs are in `build/PACKAGE/HASH/out`.
    let build = folder.ancestors().nth(3).filter(|build| folder.ends_with("out") && build.ends_with("build"));
    Ok(build.and_then(Path::parent).unwrap_or(folder).to_owned())
}

/// Builds both programs with the features of `cargo test --workspace`.
pub(crate) fn build_as_for_tests(folder: &Path, options: &[&str]) -> io::Result<()> {
    // Cargo counts the features that tests need only if a test is among the targets. This one is tiny.
    let targets = ["--workspace", "--test", "launch", "--bin", RELAY, "--bin", CLIENT];
    build(folder, &[&targets, options].concat())
}

/// Runs `cargo build` so that it writes into `folder`.
pub(crate) fn build(folder: &Path, options: &[&str]) -> io::Result<()> {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let mut command = Command::new(cargo);
    // Cargo sets these variables for the programs that it runs. Build scripts would see a changed environment and run again.
    for (name, _) in std::env::vars_os() {
        let is_set_by_cargo = name.to_str().is_some_and(|name| {
            name.starts_with("CARGO_PKG_")
                || name.starts_with("CARGO_MANIFEST_")
                || matches!(name, "CARGO_CRATE_NAME" | "CARGO_BIN_NAME" | "CARGO_PRIMARY_PACKAGE" | "OUT_DIR")
        });
        // `.ci/timed` sets the last one for the test harness only.
        if is_set_by_cargo || name == "LD_LIBRARY_PATH" || name == "RUSTC_BOOTSTRAP" {
            command.env_remove(&name);
        }
    }
    command.current_dir(workspace()).arg("build").args(options);
    if let Some(target) = folder.parent() {
        command.arg("--target-dir").arg(target);
    }
    // Cargo names the folder after the profile, except that of `dev`.
    let profile = folder.file_name().filter(|name| *name != "debug").unwrap_or("dev".as_ref());
    command.arg("--profile").arg(profile);
    match command.status()?.success() {
        true => Ok(()),
        false => Err(io::Error::other("cargo cannot build the programs; it says above why")),
    }
}
