//! The questions of `account move`, and the file of `contact export`.

use std::fs::File;
use std::io::{Read as _, Write as _};
use std::path::Path;
use std::time::Duration;

use posthouse_client::{Profile, new_address};
use posthouse_platform::hostname;
use posthouse_service::command::Request;
use posthouse_service::command::account::AccountCommand;
use posthouse_service::command::values::{OtherDevices, RecoveryWords};
use posthouse_service::failure::{Exit, Failure};
use posthouse_service::output::line::{Line, MoveProof};

use super::{input, register};
use crate::options::GlobalOptions;
use crate::output::{Output, text};
use crate::vault::Vault;

/// Maximum length that is read of a record, bytes. No valid one is that long.
const MAX_RECORD: u64 = 4 * 1024 * 1024;

/// Runs `account move`.
///
/// # Errors
/// The user declines, the words are wrong, or the vault or the new relay fails.
pub(crate) async fn run(
    mut command: AccountCommand,
    global: &GlobalOptions,
    profile: &Profile,
    output: &mut Output,
) -> Result<(), Failure> {
    let mut vault = Vault::open(profile, global).await?;
    let done = async {
        if let AccountCommand::Move { alias, invite, others, revoke, name, words, .. } = &mut command {
            let new = new_address(alias, invite.as_deref())?;
            (*revoke, *name) = (others.map(|others| others == OtherDevices::Revoke), Some(hostname()));
            let request = global.timed(Request::Account(AccountCommand::PlanMove));
            if request.asks
                && let Some(Line::MovePlan { alias, plan }) = vault.result(request, output).await?
                // Otherwise the move is refused, or is a repetition.
&& alias.domain != new.domain && !input::confirm(&text::moving::question(&alias, &new, &plan, *others)).await?
            {
                return Err(Failure::new(Exit::Refused, "declined", "nothing was moved"));
            }
            *words = RecoveryWords(input::words().await?.to_string());
        }
        until_moved(&mut vault, command, global, output).await
    }
    .await;
    done.and(vault.close().await)
}

/// Repeats a move with the person's answers, until the new relay has the proof that it wants.
pub(super) async fn until_moved(
    vault: &mut Vault,
    mut command: AccountCommand,
    global: &GlobalOptions,
    output: &mut Output,
) -> Result<(), Failure> {
    let mut step = None;
    loop {
        match vault.result(global.timed(Request::Account(command.clone())), output).await {
            Ok(Some(Line::MoveProof { proof: MoveProof::Waiting })) => {}
            Ok(Some(Line::MoveProof { proof })) => step = Some(proof),
            Err(failure) if step.is_some() && register::may_retype(&failure) => {
                register::tell(&failure.message)
            }
            done => return done?.map_or(Ok(()), |line| output.line(&line)),
        }
        let AccountCommand::Move { send_code_to, code, signing_in, .. } = &mut command else { return Ok(()) };
        match &step {
            Some(MoveProof::Address { channels }) => {
                *send_code_to = Some(register::ask_address(channels).await?)
            }
            Some(MoveProof::Code { address }) => *code = Some(register::ask_code(address).await?),
            Some(MoveProof::SignIn { url, code, interval_ms }) => {
                if !std::mem::replace(signing_in, true) {
                    register::show_sign_in(url, code);
                }
                tokio::time::sleep(Duration::from_millis(*interval_ms)).await;
            }
            Some(MoveProof::Waiting) | None => {}
        }
    }
}

/// Runs `contact export`. It replaces no file.
///
/// # Errors
/// The person is unknown, or the file cannot be created.
pub(crate) async fn export_record(
    request: Request,
    file: &Path,
    global: &GlobalOptions,
    profile: &Profile,
    output: &mut Output,
) -> Result<(), Failure> {
    let mut vault = Vault::open(profile, global).await?;
    let line = vault.result(global.timed(request), output).await;
    vault.close().await?;
    let Some(line @ Line::ContactRecord { record, .. }) = &line? else { return Ok(()) };
    let written = File::create_new(file).and_then(|mut file| file.write_all(&record.0));
    written.map_err(|error| file_failed("create", file, &error))?;
    output.line(line)
}

/// Reads the file of a `contact export`.
pub(super) fn read_record(file: &Path) -> Result<Vec<u8>, Failure> {
    let mut record = Vec::new();
    let read = File::open(file).and_then(|file| file.take(MAX_RECORD).read_to_end(&mut record));
    read.map(|_| record).map_err(|error| file_failed("read", file, &error))
}

fn file_failed(verb: &str, file: &Path, error: &std::io::Error) -> Failure {
    Failure::new(Exit::Other, "file-failed", format!("cannot {verb} {}: {error}", file.display()))
}
