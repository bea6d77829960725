//! The program of libheif, which converts HEIC and AVIF pictures. It is used if it is installed.

use std::io;
use std::io::Read as _;
use std::time::Duration;

use crate::content::Input;
use crate::programs::{Conversion, Programs};
use crate::system::{STANDARD_INPUT, Writes, link_to_output};

/// Names of the program: since version 1.18, and before.
const NAMES: [&str; 2] = ["heif-dec", "heif-convert"];
/// Maximum length of the result, bytes.
const MAX_RESULT: u64 = 128 * 1024 * 1024;

/// Returns a picture as an upright PNG file. That is empty or incomplete if the program fails.
///
/// # Errors
/// The program cannot be started, or takes too long.
pub(crate) fn to_png(programs: Programs, file: &Input<'_>, timeout: Duration) -> io::Result<Vec<u8>> {
    let confined = |name| programs.confined(name, Writes::Nothing);
    let mut command = confined(NAMES[0]).or_else(|_| confined(NAMES[1]))?;
    // The program wants the name of a file, whose extension chooses the format. This name leads to the pipe.
    let folder = tempfile::tempdir()?;
    let result = folder.path().join("picture.png");
    link_to_output(&result)?;
    command.args(["--quiet", STANDARD_INPUT]).arg(result).stdin(file.for_program()?);
    let mut bytes = Vec::new();
    Conversion::start(command, timeout)?.take(MAX_RESULT).read_to_end(&mut bytes)?;
    Ok(bytes)
}
