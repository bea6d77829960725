//! The program `ffmpeg`, which converts recordings and decodes the videos and photos that this crate cannot. It
//! is used if it is installed.

use std::io;
use std::time::Duration;

use crate::content::Input;
use crate::programs::{Conversion, Programs};
use crate::system::{PROTOCOLS, STANDARD_INPUT, Writes};

/// Formats that are read. Others, such as playlists, can refer to further files, and a stranger's
/// playlist must not choose what is sent.
const FORMATS: &str = "aac,aiff,amr,amrnb,amrwb,asf,avi,caf,flac,flv,matroska,mov,mp3,mpeg,mpegts,ogg,wav";
/// Options with which it asks nothing and reports nothing.
const QUIET: [&str; 3] = ["-nostdin", "-v", "quiet"];

/// Starts the conversion of a file. `input` are the options for reading it, `output` those for writing the result.
///
/// # Errors
/// The program cannot be started. It is not installed if the kind is `NotFound`.
pub(crate) fn convert(
    programs: Programs,
    file: &Input<'_>,
    input: &[&str],
    output: &[&str],
    timeout: Duration,
) -> io::Result<Conversion> {
    let mut command = programs.confined("ffmpeg", Writes::OwnFiles)?;
    command
        .args(QUIET)
        .args(["-protocol_whitelist", PROTOCOLS, "-format_whitelist", FORMATS])
        .args(input)
        .args(["-i", STANDARD_INPUT])
        .args(output)
        .arg("pipe:1")
        .stdin(file.for_program()?);
    Conversion::start(command, timeout)
}

/// Starts to decode a bare stream of pictures. The result is their pixels, row by row, as `filter` leaves them.
///
/// # Errors
/// The program cannot be started.
pub(crate) fn decode(
    programs: Programs,
    format: &str,
    stream: Vec<u8>,
    filter: &str,
    timeout: Duration,
) -> io::Result<Conversion> {
    let mut command = programs.confined("ffmpeg", Writes::OwnFiles)?;
    command
        .args(QUIET)
        // Otherwise it would paint over damage. Each thread needs memory for a picture.
        .args(["-xerror", "-err_detect", "explode", "-threads", "4"])
        .args(["-protocol_whitelist", "pipe", "-f", format, "-i", "pipe:0"])
        // One frame a second, in and out: none is repeated or dropped. The option for this differs between versions.
        .args(["-vf", &format!("setpts=N/TB,{filter}"), "-r", "1"])
        .args(["-f", "rawvideo", "pipe:1"]);
    Conversion::start_with(command, stream, timeout)
}
