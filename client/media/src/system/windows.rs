//! Windows.

use std::fs::File;
use std::os::windows::process::CommandExt as _;
use std::path::Path;
use std::process::Command;
use std::{env, io};

use super::Writes;

/// Flag of `CreateProcess`: the program gets no console window.
const CREATE_NO_WINDOW: u32 = 0x0800_0000;

/// The name by which ffmpeg, since version 6, reads its standard input and moves within it.
pub(crate) const STANDARD_INPUT: &str = "fd:";
/// The protocols that ffmpeg needs for that name, and for its result.
pub(crate) const PROTOCOLS: &str = "fd,pipe";

/// Returns the command that starts a program beside this one or in the `PATH`. Returns `None` if it is not installed, or must
/// not write: nothing limits it here.
pub(crate) fn confined(name: &str, writes: Writes) -> Option<Command> {
    let (own, path) = (env::current_exe().ok()?, env::var_os("PATH").unwrap_or_default());
    let folders = own.parent().map(Path::to_owned).into_iter().chain(env::split_paths(&path));
    let mut files =
        folders.filter(|folder| folder.is_absolute()).map(|folder| folder.join(format!("{name}.exe")));
    let mut command = Command::new(files.find(|file| file.is_file()).filter(|_| writes != Writes::Nothing)?);
    command.creation_flags(CREATE_NO_WINDOW);
    Some(command)
}

/// Fails: no name leads a program to its standard output.
pub(crate) fn link_to_output(_: &Path) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}

/// Returns an empty file that is gone when it is closed. Windows writes it to the disk only if memory is short.
pub(crate) fn nameless_file(_len: u64, folder: &Path) -> io::Result<File> {
    tempfile::tempfile_in(folder)
}
