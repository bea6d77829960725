//! `export FILE`: writes the exported messages to a new file.

use std::io::{self, Write};
use std::path::Path;

use posthouse_client::{Profile, private_files};
use posthouse_service::command::Request;
use posthouse_service::failure::{Exit, Failure};
use posthouse_service::output::channel::OutputItem;
use posthouse_service::output::line::Line;

use crate::options::GlobalOptions;
use crate::output::Output;
use crate::vault::Vault;

/// Runs the export, and writes its lines to `path`.
///
/// # Errors
/// The file exists or cannot be written, or the export fails.
pub(crate) async fn run(
    request: Request,
    path: &Path,
    global: &GlobalOptions,
    profile: &Profile,
    output: &mut Output,
) -> Result<(), Failure> {
    let mut vault = Vault::open(profile, global).await?;
    let mut file = create(path)?;
    let failed = |error: io::Error| {
        let message = format!("cannot write {}: {error}; the file is not complete", path.display());
        Failure::new(Exit::Other, "export-failed", message)
    };
    let write = |item, output: &mut Output| match item {
        OutputItem::Export(text) => writeln!(file, "{text}").map_err(failed),
        OutputItem::Line(line @ Line::Exported { .. }) => {
            file.flush().map_err(failed)?;
            output.line(&line)
        }
        item => output.item(item),
    };
    let done = vault.run(global.timed(request), output, write).await;
    done.and(vault.close().await)
}

/// Creates a file that only its owner can read. An existing file is not overwritten.
fn create(path: &Path) -> Result<impl Write, Failure> {
    let file = private_files::create(path).map_err(|error| {
        let advice = match error.kind() {
            io::ErrorKind::AlreadyExists => {
                "the file already exists and will not be overwritten: choose another name"
            }
            _ => "check that the folder exists and that you can write to it",
        };
        let message = format!("cannot write {}: {error}; {advice}", path.display());
        Failure::new(Exit::Other, "export-failed", message)
    })?;
    Ok(io::BufWriter::new(file))
}
