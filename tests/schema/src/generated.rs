//! Generated files, which are committed and which a test keeps current.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};

/// Environment variable that makes the tests write the files.
const WRITE: &str = "POSTHOUSE_WRITE_DOCS";

/// Returns the root folder of the workspace.
#[must_use]
pub fn workspace() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Compares a file of the workspace with its generated content. With `POSTHOUSE_WRITE_DOCS=1`, writes the file.
///
/// # Errors
/// The file is outdated, or cannot be written.
pub fn check_generated(file: &str, content: &str) -> Result<()> {
    let path = workspace().join(file);
    if std::env::var_os(WRITE).is_some() {
        std::fs::write(&path, content).with_context(|| format!("writing {file}"))?;
    }
    let is_current = std::fs::read_to_string(&path).is_ok_and(|stored| stored == content);
    ensure!(is_current, "{file} is outdated: run this test with {WRITE}=1");
    Ok(())
}
