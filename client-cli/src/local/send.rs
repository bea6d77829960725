//! `send`: reads texts and files from standard input where they are not named.

use std::path::PathBuf;

use posthouse_client::{Profile, private_files};
use posthouse_service::command::Request;
use posthouse_service::command::message::MessageCommand;
use posthouse_service::failure::{Exit, Failure, MAY_TELL_PLACE};
use posthouse_service::output::channel::OutputItem;
use posthouse_service::output::line::Line;
use tokio::io::{AsyncWriteExt as _, BufReader};

use super::input;
use crate::options::GlobalOptions;
use crate::output::Output;
use crate::vault::{Vault, run_one};

/// A typed `send`.
#[derive(Debug, Clone, Copy)]
pub(crate) struct TypedText<'a> {
    /// The text, or `-` for standard input.
    pub(crate) text: &'a str,
    /// Whether `-` stands for itself.
    pub(crate) is_literal: bool,
    /// Whether each line is a message.
    pub(crate) lines: bool,
    /// The message that it replies to.
    pub(crate) reply_to: Option<u64>,
    /// Whether a link in it gets no preview.
    pub(crate) no_preview: bool,
}

/// Sends a typed text, or texts from standard input.
///
/// # Errors
/// The input is empty or no text, or a text cannot be sent.
pub(crate) async fn run(
    to: &str,
    typed: TypedText<'_>,
    global: &GlobalOptions,
    profile: &Profile,
    output: &mut Output,
) -> Result<(), Failure> {
    let TypedText { text, is_literal, lines, reply_to, no_preview } = typed;
    let is_stdin = text == "-" && !is_literal;
    if lines && !is_stdin {
        return Err(Failure::usage("usage", "--lines reads standard input: use - in place of the text"));
    }
    let mut stdin = BufReader::with_capacity(input::READ_AHEAD, tokio::io::stdin());
    if lines {
        return send_lines(to, stdin, global, profile, output).await;
    }
    let text = if is_stdin { input::whole(&mut stdin).await? } else { text.to_owned() };
    if text.trim().is_empty() {
        return Err(Failure::usage(
            "empty-text",
            "there is nothing to send: give a text, or - to read it from standard input",
        ));
    }
    let send =
        MessageCommand::send(to.to_owned(), vec![text]).replying_to(reply_to).with_preview(!no_preview);
    run_one(Request::Message(send), global, profile, output).await
}

/// Sends files, one of which may be standard input.
///
/// # Errors
/// Standard input cannot be read, or a file cannot be sent.
pub(crate) async fn run_files(
    mut request: Request,
    global: &GlobalOptions,
    profile: &Profile,
    output: &mut Output,
) -> Result<(), Failure> {
    let mut input = None;
    let is_voice = matches!(request, Request::Message(MessageCommand::Send { voice: true, .. }));
    if let Request::Message(MessageCommand::Send { text, texts, files, caption, name, names, .. }) =
        &mut request
    {
        texts.extend(text.take().or_else(|| caption.take()));
        if let Some(at) = files.iter().position(|file| file.as_os_str() == "-") {
            // The other files keep their names.
            let own_name = |file: &PathBuf| file.file_name().unwrap_or_default().display().to_string();
            *names = files.iter().map(own_name).collect();
            names[at] = name.take().unwrap_or_else(|| "file".to_owned());
            files[at].clone_from(&input.insert(StoredInput::read(profile).await?).path);
        }
    }
    run_one(request, global, profile, output).await.map_err(|failure| with_option(failure, is_voice))
}

/// Names the option that follows the advice of a failure. The advice itself is also read by people who have no command line.
fn with_option(mut failure: Failure, is_voice: bool) -> Failure {
    if failure.code == MAY_TELL_PLACE {
        failure.message.push_str(", with --original");
    } else if failure.message.ends_with(" as a file instead") {
        failure.message.push_str(if is_voice { ", without --voice" } else { ", with --as-file" });
    }
    failure
}

/// Standard input as a file, which another process can read. It is deleted when it is dropped; after a crash, with
/// the other temporary files.
struct StoredInput {
    path: PathBuf,
}

impl StoredInput {
    async fn read(profile: &Profile) -> Result<Self, Failure> {
        let path = profile.temporary().join(format!("input-{}", std::process::id()));
        let failed = |error: std::io::Error| {
            let message = format!("cannot store standard input in {}: {error}", path.display());
            Failure::new(Exit::Other, "input", message)
        };
        // Left over from a crash.
        let _ = std::fs::remove_file(&path);
        let created =
            private_files::create_folder(&profile.temporary()).and_then(|()| private_files::create(&path));
        let mut file = tokio::fs::File::from_std(created.map_err(failed)?);
        let stored = Self { path: path.clone() };
        tokio::io::copy(&mut tokio::io::stdin(), &mut file).await.map_err(failed)?;
        file.flush().await.map_err(failed)?;
        Ok(stored)
    }
}

impl Drop for StoredInput {
    fn drop(&mut self) {
        let _ = std::fs::remove_file(&self.path);
    }
}

/// Sends each line as a message. Lines that have arrived together are sent together.
async fn send_lines(
    to: &str,
    stdin: BufReader<tokio::io::Stdin>,
    global: &GlobalOptions,
    profile: &Profile,
    output: &mut Output,
) -> Result<(), Failure> {
    let mut vault = Vault::open(profile, global).await?;
    let done = match input::unicode(stdin).await {
        Ok(mut stdin) => loop {
            let batch = input::batch(&mut stdin).await;
            if !batch.texts.is_empty() {
                let single = (batch.texts.len() == 1).then(|| batch.texts[0].clone());
                let mut is_reported = false;
                let print = |item: OutputItem, output: &mut Output| {
                    is_reported |= matches!(item, OutputItem::Line(Line::Sent(_)));
                    output.item(item)
                };
                let sent = vault.run(global.timed(lines_to(to, batch.texts)), output, print).await;
                match (sent, single) {
                    (Ok(()), _) => {}
                    // A script has to know which text was not stored.
                    (Err(failure), Some(text)) if !is_reported => break Err(failure.at_text(&text, 0)),
                    (failed, _) => break failed,
                }
            } else if batch.broken.is_none() {
                break Ok(());
            }
            if let Some(failure) = batch.broken {
                break Err(failure);
            }
        },
        Err(failure) => Err(failure),
    };
    done.and(vault.close().await)
}

/// The links in a log are not the user's choice, so none of them is loaded.
fn lines_to(to: &str, texts: Vec<String>) -> Request {
    Request::Message(MessageCommand::send(to.to_owned(), texts).with_preview(false))
}
