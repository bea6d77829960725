//! The log, and errors for a person. A program that was started from a menu may have no standard error.

use std::fs::File;
use std::io::{Seek as _, SeekFrom, Write as _};
use std::sync::Arc;

use posthouse_client::{Profile, private_files};
use posthouse_window::folder;
use tracing::level_filters::LevelFilter;
use tracing_subscriber::EnvFilter;
use tracing_subscriber::fmt::writer::BoxMakeWriter;

use crate::system;

/// Environment variable that selects what is logged.
const VARIABLE: &str = "POSTHOUSE_LOG";
/// Length from which the file is emptied at a start, bytes.
const MAX_FILE: u64 = 1024 * 1024;

/// Starts the log: in a file of this profile, or else on standard error.
pub(crate) fn start(profile: Option<&Profile>) {
    let filter = EnvFilter::builder().with_default_directive(LevelFilter::WARN.into()).with_env_var(VARIABLE);
    let log = tracing_subscriber::fmt().with_env_filter(filter.from_env_lossy()).log_internal_errors(false);
    match profile.and_then(|profile| open(profile).ok()) {
        Some(file) => log.with_ansi(false).with_writer(BoxMakeWriter::new(Arc::new(file))).init(),
        None => log.with_writer(BoxMakeWriter::new(std::io::stderr)).init(),
    }
}

fn open(profile: &Profile) -> std::io::Result<File> {
    let folder = folder::folder(profile);
    private_files::create_folder(&folder)?;
    let mut file = private_files::open(&folder.join("desktop.log"))?;
    if file.metadata()?.len() > MAX_FILE {
        file.set_len(0)?;
    }
    file.seek(SeekFrom::End(0))?;
    Ok(file)
}

/// Tells a person of an error: on standard error, or else in a dialog and in the log. Blocks until the dialog is closed.
pub(crate) fn tell(text: &str, has_console: bool) {
    if has_console {
        // It may be closed.
        let _ = writeln!(std::io::stderr(), "{text}");
    } else {
        tracing::error!("{text}");
        system::alert(text);
    }
}
