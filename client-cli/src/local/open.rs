//! `open`: opens files of a message with the programs of this machine.

use std::fs;
use std::path::{Path, PathBuf};

use clap::Args;
use posthouse_client::{Client, Profile};
use posthouse_platform::system::open_with_default;
use posthouse_service::command::Request;
use posthouse_service::command::message::MessageCommand;
use posthouse_service::command::values::message_number;
use posthouse_service::failure::{Exit, Failure};
use posthouse_service::output::channel::OutputItem;
use posthouse_service::output::line::Line;

use super::harmless::is_harmless;
use crate::options::GlobalOptions;
use crate::output::Output;
use crate::vault::Vault;

/// `open`
#[derive(Debug, Args)]
#[command(after_help = "Examples:\n  posthouse open 120\n  posthouse open 120 --file 2")]
pub(crate) struct OpenArgs {
    /// The message: its number in `history`, which is `local` in JSON.
    #[arg(value_parser = message_number)]
    message: u64,
    /// Only this file, if the message has several. The first file is 1.
    #[arg(long, value_name = "NUMBER")]
    file: Option<u64>,
}

/// Saves copies that only this person can read, and opens them.
///
/// # Errors
/// The files cannot be saved, or no program opens them.
pub(crate) async fn run(
    args: &OpenArgs,
    global: &GlobalOptions,
    profile: &Profile,
    output: &mut Output,
) -> Result<(), Failure> {
    let mut vault = Vault::open(profile, global).await?;
    let folder = folder_for_copies(profile, args.message)?;
    let save = MessageCommand::Save { message: args.message, file: args.file, to: Some(folder.clone()) };
    let mut saved = Vec::new();
    let collect = |item, output: &mut Output| match item {
        OutputItem::Line(line @ Line::Saved(_)) => {
            saved.push(line);
            Ok(())
        }
        item => output.item(item),
    };
    let done = vault.run(global.timed(Request::Message(save)), output, collect).await;
    if saved.is_empty() {
        discard(&folder);
    }
    let done = done.and(vault.close().await);
    // Some files of an album may have been saved.
    for line in &saved {
        output.line(line)?;
    }
    open_all(&saved).await?;
    done
}

/// Creates a private folder for copies of the files of a message.
///
/// # Errors
/// The folder cannot be created.
pub(crate) fn folder_for_copies(profile: &Profile, message: u64) -> Result<PathBuf, Failure> {
    Client::folder_for_copies(profile, message).map_err(|error| {
        Failure::new(Exit::Other, "cannot-save", format!("cannot create a folder for the copy: {error}"))
    })
}

/// Deletes a folder in which no copy was saved. It is empty, or holds a part of a file.
pub(crate) fn discard(folder: &Path) {
    let _ = fs::remove_dir_all(folder);
}

/// Opens the copies that these lines report as saved. One that is not opened does not hold back the others.
///
/// # Errors
/// A file is not known to be harmless, or no program opens it.
pub(crate) async fn open_all(lines: &[Line]) -> Result<(), Failure> {
    let mut done = Ok(());
    for line in lines {
        if let Line::Saved(copy) = line {
            done = done.and(open(Path::new(&copy.path)).await);
        }
    }
    done
}

/// Opens a copy with the default program for it, which gets neither the input nor the output of the terminal.
async fn open(path: &Path) -> Result<(), Failure> {
    let shown = path.display();
    if !is_harmless(path) {
        let message = format!(
            "the file was not opened because it might run as a program: save it and inspect it first. Only \
             pictures, videos, audio, PDF and plain text are opened. A copy is in {shown}"
        );
        return Err(Failure::new(Exit::Refused, "is-program", message));
    }
    let target = path.to_owned();
    if tokio::task::spawn_blocking(move || open_with_default(target)).await.unwrap_or_default() {
        return Ok(());
    }
    let message = format!(
        "no program on this machine can open {shown}: open it yourself, or keep it with `posthouse save`"
    );
    Err(Failure::new(Exit::Other, "no-program", message))
}
