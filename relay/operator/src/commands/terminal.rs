//! Terminal output and the clock.

use std::io::{BufRead as _, IsTerminal as _, Write as _};
use std::process::ExitCode;

use posthouse_relay_services::printable;
use posthouse_spec::Millis;

/// Prints an error to standard error and returns the exit code.
pub fn report_error(error: &anyhow::Error) -> ExitCode {
    print_error(error);
    ExitCode::FAILURE
}

pub(super) fn print_error(error: &anyhow::Error) {
    // If standard error is closed, the error cannot be reported.
    let told = writeln!(std::io::stderr(), "posthouse-relay: {}", printable::lines(&with_causes(error)));
    drop(told);
}

fn with_causes(error: &anyhow::Error) -> String {
    let mut text = error.to_string();
    for cause in error.chain().skip(1) {
        // Some errors have their cause in their own words.
        if !text.contains(&cause.to_string()) {
            text = format!("{text}: {cause}");
        }
    }
    text
}

/// Prints a text to standard output.
pub fn print_line(text: &str) -> std::io::Result<()> {
    print(format!("{}\n", printable::lines(text)).as_bytes())
}

/// Writes to standard output. A reader that has had enough, such as `head`, is no error.
pub(super) fn print(bytes: &[u8]) -> std::io::Result<()> {
    match std::io::stdout().write_all(bytes) {
        Err(error) if error.kind() == std::io::ErrorKind::BrokenPipe => Ok(()),
        written => written,
    }
}

/// Asks the operator to type a word. `what` says what happens then.
///
/// # Errors
/// Something else was typed, or there is no terminal.
pub(super) fn confirm(what: &str, word: &str) -> anyhow::Result<()> {
    anyhow::ensure!(
        std::io::stdin().is_terminal(),
        "{what}\nThis cannot be undone. To confirm it, repeat the command with --yes"
    );
    let mut out = std::io::stderr();
    write!(out, "{}\nType {word} to continue: ", printable::lines(what))?;
    out.flush()?;
    let mut typed = String::new();
    std::io::stdin().lock().read_line(&mut typed)?;
    anyhow::ensure!(typed.trim() == word, "nothing was changed");
    Ok(())
}

/// Returns the current time. Only this function reads the system's clock.
pub fn now() -> Millis {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
    Millis(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_cause_is_told_once() {
        let error = anyhow::anyhow!("403").context("the storage: 403").context("starting");
        assert_eq!(with_causes(&error), "starting: the storage: 403");
    }
}
