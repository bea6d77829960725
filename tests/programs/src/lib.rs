//! Finds or builds the programs that the tests, the demo and the benchmarks run.
//!
//! This crate has no dependencies, so `cargo demo` builds it in a moment. It then builds everything
//! else with one call of cargo, and each dependency only once: if each program was built by itself,
//! cargo would choose other features for it, and build most dependencies again.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;
use std::time::SystemTime;
use std::{fs, io};

/// Environment variable with a folder that contains both programs, for example those of another
/// version. They are used without any check.
const PROGRAMS: &str = "POSTHOUSE_PROGRAMS";

/// Whether this harness was built with optimisation. Then it measures, and needs programs that are
/// built as they are released.
const OPTIMISED: bool = !cfg!(debug_assertions);

/// Packages that are part of both programs.
const SHARED: [&str; 2] = ["spec", "crypto"];

/// Paths of the programs.
#[derive(Debug, Clone)]
pub struct Programs {
    /// `posthouse-relay`.
    pub relay: PathBuf,
    /// `posthouse`.
    pub client: PathBuf,
    /// The demo.
    pub demo: PathBuf,
}

impl Programs {
    /// Returns the programs, and builds them if a source has changed since the last build.
    ///
    /// # Errors
    /// The build fails.
    pub fn build() -> io::Result<&'static Self> {
        static PROGRAMS: OnceLock<Result<Programs, String>> = OnceLock::new();
        let built = PROGRAMS.get_or_init(|| Self::build_now().map_err(|error| error.to_string()));
        built.as_ref().map_err(|error| io::Error::other(error.clone()))
    }

    /// Returns the relay program, and builds it if necessary. In an optimised harness it is built
    /// alone, as it is released.
    ///
    /// # Errors
    /// The build fails.
    pub fn build_relay() -> io::Result<PathBuf> {
        Ok(Self::build_alone("posthouse-relay")?.relay)
    }

    /// Returns the client program, and builds it as [`Self::build_relay`] does.
    ///
    /// # Errors
    /// The build fails.
    pub fn build_client() -> io::Result<PathBuf> {
        Ok(Self::build_alone("posthouse")?.client)
    }

    fn build_alone(package: &str) -> io::Result<Self> {
        if OPTIMISED && std::env::var_os(PROGRAMS).is_none() {
            let programs = Self::of_this_build()?;
            cargo_build(&programs, &["--package", package])?;
            return Ok(programs);
        }
        Self::build().cloned()
    }

    /// Returns the demo, and builds it if necessary.
    ///
    /// # Errors
    /// The build fails.
    pub fn build_demo() -> io::Result<PathBuf> {
        let demo = Self::build()?.demo.clone();
        if !is_up_to_date(&Self::workspace(), &demo, &["tests"]) {
            cargo_build(&Self::of_this_build()?, &["--package", "posthouse-tests"])?;
        }
        Ok(demo)
    }

    /// Returns the programs of the last build if no source has changed since.
    ///
    /// # Errors
    /// The path of this process cannot be determined.
    fn up_to_date() -> io::Result<Option<Self>> {
        let programs = Self::of_this_build()?;
        let root = Self::workspace();
        let up_to_date = is_up_to_date(
            &root,
            &programs.relay,
            &[
                "federation",
                "relay",
                "relay/rules",
                "relay/store",
                "relay/config",
                "relay/services",
                "relay/operator",
            ],
        ) && is_up_to_date(&root, &programs.client, &["client", "client-cli"])
            && is_up_to_date(&root, &programs.demo, &["tests"]);
        Ok(up_to_date.then_some(programs))
    }

    /// Returns the root folder of the workspace.
    #[must_use]
    pub fn workspace() -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap_or(Path::new(".")).to_owned()
    }

    fn build_now() -> io::Result<Self> {
        if let Some(folder) = std::env::var_os(PROGRAMS) {
            let own = Self::of_this_build()?;
            return Ok(Self { demo: own.demo, ..Self::in_folder(Path::new(&folder)) });
        }
        if let Some(programs) = Self::up_to_date()? {
            return Ok(programs);
        }
        let programs = Self::of_this_build()?;
        let packages = ["posthouse-relay", "posthouse", "posthouse-tests"];
        cargo_build(&programs, &packages.map(|package| ["--package", package]).concat())?;
        Ok(programs)
    }

    /// Returns the paths to which cargo writes the programs in a build like that of this process.
    fn of_this_build() -> io::Result<Self> {
        let own = std::env::current_exe()?;
        // Test programs are one folder deeper.
        let folder = own.ancestors().skip(1).find(|folder| !folder.ends_with("deps"));
        Ok(Self::in_folder(folder.unwrap_or(Path::new("."))))
    }

    fn in_folder(folder: &Path) -> Self {
        let program = |name: &str| folder.join(format!("{name}{}", std::env::consts::EXE_SUFFIX));
        Self {
            relay: program("posthouse-relay"),
            client: program("posthouse"),
            demo: program("posthouse-demo"),
        }
    }
}

/// Returns whether a program is newer than all sources of `packages` and of the shared packages. Cargo
/// lists the sources of a program only after `cargo build`, not after `cargo test`.
fn is_up_to_date(root: &Path, program: &Path, packages: &[&str]) -> bool {
    let Ok(built) = fs::metadata(program).and_then(|program| program.modified()) else { return false };
    let parts = SHARED.iter().chain(packages).flat_map(|package| {
        ["Cargo.toml", "src", "migrations", "templates"].map(|part| root.join(package).join(part))
    });
    parts.chain([root.join("Cargo.toml"), root.join("Cargo.lock")]).all(|part| is_older(&part, built))
}

/// Returns whether nothing at a path has changed since `built`. A missing path counts as unchanged.
/// Folders named `tests` are part of no program.
fn is_older(path: &Path, built: SystemTime) -> bool {
    if path.ends_with("tests") {
        return true;
    }
    let Ok(found) = fs::metadata(path) else { return true };
    let unchanged = found.modified().is_ok_and(|changed| changed <= built);
    let inside = fs::read_dir(path).into_iter().flatten().flatten();
    unchanged && inside.into_iter().all(|entry| is_older(&entry.path(), built))
}

/// Builds the binaries of packages into the folder of `programs`.
fn cargo_build(programs: &Programs, packages: &[&str]) -> io::Result<()> {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let mut command = Command::new(cargo);
    // Cargo sets these variables for the programs that it runs. Build scripts would see a changed
    // environment and run again.
    for (name, _) in std::env::vars_os() {
        let is_set_by_cargo = name.to_str().is_some_and(|name| {
            name.starts_with("CARGO_PKG_")
                || name.starts_with("CARGO_MANIFEST_")
                || matches!(name, "CARGO_CRATE_NAME" | "CARGO_BIN_NAME" | "CARGO_PRIMARY_PACKAGE" | "OUT_DIR")
        });
        if is_set_by_cargo || name == "LD_LIBRARY_PATH" {
            command.env_remove(&name);
        }
    }
    command.current_dir(Programs::workspace()).args(["build", "--bins"]).args(packages);
    let folder = programs.relay.parent().unwrap_or(Path::new("."));
    if let Some(target) = folder.parent() {
        command.arg("--target-dir").arg(target);
    }
    // Cargo names the folder after the profile, except that of `dev`.
    let profile = folder.file_name().filter(|name| *name != "debug").unwrap_or("dev".as_ref());
    command.arg("--profile").arg(profile);
    if !OPTIMISED {
        command.arg("--no-default-features");
        if system_openssl_suffices(folder) {
            command.env("OPENSSL_NO_VENDOR", "1");
        }
    }
    match command.status()?.success() {
        true => Ok(()),
        false => Err(io::Error::other("cargo cannot build the programs; it says above why")),
    }
}

/// Returns whether the vault's cipher can use the OpenSSL of this system, which saves several
/// minutes. If one was built already, a change would build it again with the next plain `cargo test`.
fn system_openssl_suffices(folder: &Path) -> bool {
    let is_built = |entry: fs::DirEntry| {
        entry.file_name().to_string_lossy().starts_with("openssl-sys-")
            && entry.path().join("out/openssl-build").exists()
    };
    let built = fs::read_dir(folder.join("build")).into_iter().flatten().flatten().any(is_built);
    let found = || Command::new("pkg-config").args(["--atleast-version=3", "openssl"]).status();
    !built && found().is_ok_and(|status| status.success())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_is_older_than_a_source_that_has_changed() {
        let root = std::env::temp_dir().join(format!("posthouse-programs-{}", std::process::id()));
        fs::create_dir_all(root.join("relay/src")).expect("a folder");
        let (program, source) = (root.join("program"), root.join("relay/src/main.rs"));
        fs::write(&source, "fn main() {}").expect("written");
        let is_current = || is_up_to_date(&root, &program, &["relay"]);
        assert!(!is_current(), "there is none");
        fs::write(&program, "").expect("written");
        let set = |path: &Path, time| {
            fs::File::options().write(true).open(path).and_then(|file| file.set_modified(time)).expect("set");
        };
        let later = SystemTime::now() + std::time::Duration::from_secs(60);
        set(&program, later);
        assert!(is_current());
        set(&source, later + std::time::Duration::from_secs(1));
        assert!(!is_current());
        fs::remove_dir_all(&root).expect("removed");
    }
}
