//! Stands in for the program `ffmpeg`, which is not ours and takes long to start.

use std::fs::File;
use std::io;
use std::time::Duration;

/// A program that is not installed.
#[derive(Debug, Default)]
pub(super) struct Ffmpeg {}

impl Ffmpeg {
    /// Fails.
    pub(super) fn convert(&self, _: &File, _: &[&str], _: &[&str], _: Duration) -> io::Result<io::Empty> {
        Err(io::ErrorKind::NotFound.into())
    }
}
