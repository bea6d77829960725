//! The program of libheif, which converts HEIC and AVIF pictures. It is used if it is installed.

use std::fs::File;
use std::io;
use std::io::Read as _;
use std::path::Path;
use std::time::Duration;

use crate::programs::{Conversion, Programs, Writes};

/// Names of the program: since version 1.18, and before.
const NAMES: [&str; 2] = ["heif-dec", "heif-convert"];
/// Maximum length of the result, bytes.
const MAX_RESULT: u64 = 128 * 1024 * 1024;

/// Returns a picture as an upright PNG file. That is empty or incomplete if the program fails.
///
/// # Errors
/// The program cannot be started, or takes too long.
pub(crate) fn to_png(programs: Programs, file: &File, timeout: Duration) -> io::Result<Vec<u8>> {
    let confined = |name| programs.confined(name, Writes::Nothing);
    let mut command = confined(NAMES[0]).or_else(|_| confined(NAMES[1]))?;
    // The program wants the name of a file, whose extension chooses the format. This name leads to the pipe.
    let folder = tempfile::tempdir()?;
    let result = folder.path().join("picture.png");
    link_to_output(&result)?;
    command.args(["--quiet", "/dev/stdin"]).arg(result).stdin(file.try_clone()?);
    let mut bytes = Vec::new();
    Conversion::start(command, timeout)?.take(MAX_RESULT).read_to_end(&mut bytes)?;
    Ok(bytes)
}

#[cfg(unix)]
fn link_to_output(path: &Path) -> io::Result<()> {
    std::os::unix::fs::symlink("/dev/stdout", path)
}

#[cfg(not(unix))]
fn link_to_output(_: &Path) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}
