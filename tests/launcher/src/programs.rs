//! The relay and the client, for tests and benchmarks.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use crate::cargo::{self, CLIENT, DESKTOP, RELAY, build_as_for_tests, build_folder, program};

/// Environment variable with a folder that contains both programs, for example those of another version. They are used
/// without any check.
pub(crate) const PROGRAMS: &str = "POSTHOUSE_PROGRAMS";

/// Whether this harness was built with optimisation. Then it measures, and needs programs that are built as they are released.
const OPTIMISED: bool = !cfg!(debug_assertions);

/// Paths of the programs.
#[derive(Debug, Clone)]
pub struct Programs {
    /// `posthouse-relay`.
    pub relay: PathBuf,
    /// `posthouse`.
    pub client: PathBuf,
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

    /// Returns the relay program, and builds it if necessary. In an optimised harness it is built alone, as it is released.
    ///
    /// # Errors
    /// The build fails.
    pub fn build_relay() -> io::Result<PathBuf> {
        Ok(Self::build_alone(RELAY)?.relay)
    }

    /// Returns the client program, and builds it as [`Self::build_relay`] does.
    ///
    /// # Errors
    /// The build fails.
    pub fn build_client() -> io::Result<PathBuf> {
        Ok(Self::build_alone(CLIENT)?.client)
    }

    /// Returns the desktop app, and builds it if necessary.
    ///
    /// # Errors
    /// The build fails.
    pub fn build_desktop() -> io::Result<PathBuf> {
        let folder = build_folder()?;
        build_as_for_tests(&folder, &["--quiet", "--bin", DESKTOP])?;
        Ok(program(&folder, DESKTOP))
    }

    /// Returns the root folder of the workspace.
    #[must_use]
    pub fn workspace() -> PathBuf {
        cargo::workspace()
    }

    fn build_alone(package: &str) -> io::Result<Self> {
        if OPTIMISED && std::env::var_os(PROGRAMS).is_none() {
            let folder = build_folder()?;
            cargo::build(&folder, &["--package", package])?;
            return Ok(Self::in_folder(&folder));
        }
        Self::build().cloned()
    }

    fn build_now() -> io::Result<Self> {
        if let Some(folder) = std::env::var_os(PROGRAMS) {
            return Ok(Self::in_folder(Path::new(&folder)));
        }
        let folder = build_folder()?;
        build_as_for_tests(&folder, &["--quiet"])?;
        Ok(Self::in_folder(&folder))
    }

    fn in_folder(folder: &Path) -> Self {
        Self { relay: program(folder, RELAY), client: program(folder, CLIENT) }
    }
}
