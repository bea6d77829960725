//! Files: what `send --file` sends, and `save`.

use std::path::{Path, PathBuf};
use std::time::Duration;

use posthouse_client::{Client, SaveTo};
use posthouse_runtime::time;
use posthouse_runtime::time::{Instant, timeout};
use posthouse_spec::client::http::Base64;

use crate::failure::{Exit, Failure};
use crate::output::channel::OutputSender;
use crate::output::line::{FilePartLine, Line, SavedLine};
use crate::session::room_changes::send_pending;
use crate::session::transfers;
use crate::session::vault_session::{RequestOptions, VaultSession};

/// Interval between attempts to save a file that others were asked for.
const AGAIN_AFTER: Duration = Duration::from_secs(1);
/// Maximum time to report that a view-once file was saved. The copy for `open` lasts only a minute.
const ONCE_SYNC_TIMEOUT: Duration = Duration::from_secs(20);
/// Time without progress after which others are asked again for a file of which they have uploaded a part. It doubles
/// each time, because an upload may only be slow.
const ASK_AGAIN_AFTER: Duration = Duration::from_secs(3);

/// Returns whether no relay has a file.
fn is_gone<T>(saved: &Result<T, Failure>) -> bool {
    saved.as_ref().is_err_and(|failure| failure.code == "file-gone")
}

/// Returns a path that another process understands.
pub(super) fn full(path: &Path) -> Result<PathBuf, Failure> {
    let shown = path.display();
    if path.to_str().is_none() {
        return Err(Failure::usage(
            "bad-file-name",
            format!("the file name {shown} is not valid UTF-8: rename the file"),
        ));
    }
    std::path::absolute(path)
        .map_err(|error| Failure::usage("file-unreadable", format!("cannot find {shown}: {error}")))
}

/// Returns the path of a file that is there.
pub(super) fn existing(path: &Path) -> Result<PathBuf, Failure> {
    if path.try_exists().is_ok_and(|exists| !exists) {
        let message = format!("there is no file {}: to add a text, use --caption", path.display());
        return Err(Failure::usage("file-missing", message));
    }
    full(path)
}

/// Returns a part of a file, or its small picture.
pub(super) async fn part(
    client: &Client,
    message: u64,
    file: u64,
    offset: u64,
    preview: bool,
) -> Result<FilePartLine, Failure> {
    let files = client.message(message).await?.files;
    let about = files.into_iter().find(|about| about.number == file);
    let bytes = if preview {
        client.preview(message, file).await?.unwrap_or_default()
    } else {
        client.read_file(message, file, offset).await?.to_vec()
    };
    let (name, media_type, size) =
        about.map(|about| (about.name, about.media_type, about.size)).unwrap_or_default();
    Ok(FilePartLine { message, file, name, media_type, size, offset, bytes: Base64(bytes) })
}

/// Saves one file of a message, or all.
pub(super) async fn save(
    session: &VaultSession,
    local: u64,
    file: Option<u64>,
    to: Option<&Path>,
    options: RequestOptions,
    output: &OutputSender,
) -> Result<(), Failure> {
    let client = session.client();
    let message = client.message(local).await?;
    let numbers: Vec<u64> = match file {
        Some(number) => vec![number],
        None => message.files.iter().map(|file| file.number).collect(),
    };
    if numbers.is_empty() {
        let message =
            format!("message {local} has no files: `history` shows which messages have attachments");
        return Err(Failure::new(Exit::NotFound, "unknown-file", message));
    }
    let to = target(to.unwrap_or(Path::new(".")), numbers.len())?;
    let mut missing: Option<Failure> = None;
    for number in numbers {
        match Box::pin(save_or_request(session, (local, number), &to, options, output)).await {
            Ok(path) => {
                let path = path.display().to_string();
                output.line(Line::Saved(SavedLine { message: local, file: number, path })).await?;
            }
            // The other files may be there.
            Err(mut failure) if ["file-gone", "file-damaged"].contains(&failure.code.as_str()) => {
                if failure.code == "file-gone" && message.origin.is_some() {
                    failure.message = format!(
                        "file {number} is only on the device that imported it: open Posthouse there, and try again"
                    );
                }
                if let Some(earlier) = missing.replace(failure) {
                    output.warn(&earlier.code, &earlier.message).await?;
                }
            }
            Err(failure) => return Err(failure),
        }
    }
    if message.files.iter().any(|file| file.once) && client.message(local).await.is_ok_and(|it| it.opened) {
        // The account's other devices delete the message, too. If this fails, the next command tells them.
        let _ = timeout(ONCE_SYNC_TIMEOUT, send_pending(session, options, output)).await;
    }
    missing.map_or(Ok(()), Err)
}

/// Returns where this number of files is saved. Creates the folder if the path can only mean one.
fn target(path: &Path, files: usize) -> Result<SaveTo, Failure> {
    let is_folder = files > 1 || path.is_dir() || path.to_string_lossy().ends_with(std::path::is_separator);
    if !is_folder {
        return Ok(SaveTo::File(path.to_owned()));
    }
    std::fs::create_dir_all(path).map_err(|error| {
        Failure::new(
            Exit::Other,
            "file-unwritable",
            format!("cannot create the folder {}: {error}", path.display()),
        )
    })?;
    Ok(SaveTo::Folder(path.to_owned()))
}

/// Asks the others in the conversation to upload a file again.
pub(super) async fn request(
    session: &VaultSession,
    (local, number): (u64, u64),
    options: RequestOptions,
    output: &OutputSender,
) -> Result<(), Failure> {
    session.client().request_file(local, number).await?;
    send_pending(session, options, output).await.map(drop)
}

/// Saves one file. If no relay has it, asks the others to upload it again, and waits for as long as more of it arrives.
async fn save_or_request(
    session: &VaultSession,
    (local, number): (u64, u64),
    to: &SaveTo,
    options: RequestOptions,
    output: &OutputSender,
) -> Result<PathBuf, Failure> {
    let client = session.client();
    let mut reports = client.transfers();
    // The most bytes that an attempt has had, since when, and how many there were at the last request.
    let (mut most, mut since, mut asked_at) = (0, Instant::now(), None);
    let mut pause = ASK_AGAIN_AFTER;
    loop {
        let attempt = async { Ok(client.save_file(local, number, to).await?) };
        let saved = transfers::with_progress(client, output, attempt).await;
        if !is_gone(&saved) {
            return saved;
        }
        let done = transfers::most_done(&mut reports, local);
        if done > most {
            (most, since) = (done, Instant::now());
        }
        match asked_at {
            Some(_) if since.elapsed() >= options.timeout => return saved,
            // A relay finds a damaged chunk only when it is read, so more of them may be missing now.
            Some(before) if before == most || since.elapsed() < pause => {}
            _ => {
                if asked_at.is_some() {
                    pause *= 2;
                }
                request(session, (local, number), options, output).await?;
                (since, asked_at) = (Instant::now(), Some(most));
            }
        }
        time::sleep(AGAIN_AFTER).await;
    }
}
