//! The build of the demo.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io, thread};

use crate::cargo::{DESKTOP, build_as_for_tests, build_folder, program, workspace};
use crate::programs::PROGRAMS;

const DEMO: &str = "posthouse-demo";

/// Processor time of a first build, minutes (docs/develop/building.md).
const FIRST_BUILD_MINUTES: usize = 13;
/// Time of the crates that are built one after another, whatever the number of cores, minutes.
const LONGEST_CHAIN_MINUTES: usize = 2;

/// Settings that `.cargo/config.toml` includes if they exist, relative to the workspace.
const SYSTEM_OPENSSL: &str = "target/system-openssl.toml";

/// The program that `cargo demo` runs.
#[derive(Debug)]
pub struct Demo {
    folder: PathBuf,
}

impl Demo {
    /// Returns the demo that is built beside this process.
    ///
    /// # Errors
    /// The path of this process cannot be determined.
    pub fn locate() -> io::Result<Self> {
        Ok(Self { folder: build_folder()? })
    }

    /// Returns about how many minutes the build takes on this machine, if it is the first.
    #[must_use]
    pub fn minutes_of_first_build(&self) -> Option<usize> {
        let cores = thread::available_parallelism().map_or(1, usize::from);
        let is_first = !program(&self.folder, DEMO).exists();
        is_first.then(|| FIRST_BUILD_MINUTES.div_ceil(cores).max(LONGEST_CHAIN_MINUTES))
    }

    /// Builds the demo and the programs that it needs with these arguments, and returns the command that runs it.
    ///
    /// # Errors
    /// The build fails.
    pub fn build(self, args: &[OsString]) -> io::Result<Command> {
        if !has_own_openssl(&self.folder) && system_has_openssl() {
            use_system_openssl()?;
        }
        // Without default features the relay lacks only jemalloc, which takes a minute to build.
        let mut options = vec!["--bin", DEMO, "--no-default-features"];
        if args.iter().any(|arg| arg == "--desktop") {
            options.extend(["--bin", DESKTOP]);
        }
        build_as_for_tests(&self.folder, &options)?;
        let mut demo = Command::new(program(&self.folder, DEMO));
        demo.args(args).env(PROGRAMS, std::env::var_os(PROGRAMS).unwrap_or_else(|| self.folder.into()));
        Ok(demo)
    }
}

/// Returns whether OpenSSL was built from source already. A change to that of the system would then cost time.
fn has_own_openssl(folder: &Path) -> bool {
    let mut builds = fs::read_dir(folder.join("build")).into_iter().flatten().flatten();
    builds.any(|build| build.path().join("out/openssl-build").exists())
}

fn system_has_openssl() -> bool {
    Command::new("pkg-config")
        .args(["--atleast-version=3", "openssl"])
        .status()
        .is_ok_and(|status| status.success())
}

/// Lets the vault's cipher use the OpenSSL of the system, in this build and in the later ones of this workspace. A variable
/// for this build alone would make the next `cargo test` build OpenSSL, and the client again.
fn use_system_openssl() -> io::Result<()> {
    let settings = workspace().join(SYSTEM_OPENSSL);
    fs::create_dir_all(settings.parent().unwrap_or(Path::new(".")))?;
    fs::write(settings, "env.OPENSSL_NO_VENDOR = \"1\"\n")
}
