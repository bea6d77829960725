//! A browser, which has no other programs.

use std::fs::File;
use std::io;
use std::path::Path;
use std::process::Command;

use super::Writes;

pub(crate) const STANDARD_INPUT: &str = "";
pub(crate) const PROTOCOLS: &str = "";

/// Returns `None`, as for a program that is not installed.
pub(crate) fn confined(_name: &str, _: Writes) -> Option<Command> {
    None
}

pub(crate) fn link_to_output(_: &Path) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}

pub(crate) fn nameless_file(_len: u64, _folder: &Path) -> io::Result<File> {
    Err(io::ErrorKind::Unsupported.into())
}
