//! Child processes that end together with the test, and their logs.

use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::Stdio;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail};
use rustix::process::{Pid, Signal, kill_process};
use tokio::process::Child;

/// Maximum time for one operation of a process.
pub(crate) const PATIENCE: Duration = Duration::from_secs(120);
/// Minimum pause between two questions of [`until`].
const MIN_PAUSE: Duration = Duration::from_millis(50);
/// Maximum pause between two questions of [`until`].
const MAX_PAUSE: Duration = Duration::from_millis(500);
/// Maximum length of the shown part of a log, in bytes.
const TAIL: usize = 4 * 1024;

/// Returns the end of a log, for error messages.
#[must_use]
pub fn tail(path: &Path) -> String {
    let bytes = fs::read(path).unwrap_or_default();
    let from = bytes.len().saturating_sub(TAIL);
    String::from_utf8_lossy(&bytes[from..]).into_owned()
}

/// Waits for a future, at most for [`PATIENCE`]. `what` names it in the error.
pub(crate) async fn within<T>(what: &str, future: impl Future<Output = T>) -> Result<T> {
    tokio::time::timeout(PATIENCE, future)
        .await
        .with_context(|| format!("{what} took longer than {} s", PATIENCE.as_secs()))
}

/// Asks again and again until there is an answer. `what` names it in the error.
///
/// # Errors
/// A question fails, or there is no answer in time.
pub async fn until<T>(what: &str, mut ask: impl AsyncFnMut() -> Result<Option<T>>) -> Result<T> {
    let asking = async {
        let first = Instant::now();
        loop {
            let began = Instant::now();
            if let Some(found) = ask().await? {
                return Ok(found);
            }
            // A question that starts a process must not take the CPU from the work that it waits for.
            let pause = (2 * began.elapsed()).max(first.elapsed() / 10);
            tokio::time::sleep(pause.clamp(MIN_PAUSE, MAX_PAUSE)).await;
        }
    };
    within(what, asking).await?
}

/// Sends a signal such as `STOP` to a process.
///
/// # Errors
/// The process has ended.
pub fn signal(name: &str, pid: u32) -> Result<()> {
    let signal = match name {
        "CONT" => Signal::CONT,
        "HUP" => Signal::HUP,
        "INT" => Signal::INT,
        "KILL" => Signal::KILL,
        "QUIT" => Signal::QUIT,
        "STOP" => Signal::STOP,
        "TERM" => Signal::TERM,
        _ => bail!("SIG{name} is not known"),
    };
    let process = i32::try_from(pid).ok().and_then(Pid::from_raw).context("that is no process id")?;
    kill_process(process, signal).with_context(|| format!("sending SIG{name} to process {pid}"))
}

/// Kills a process if the test process is itself killed and cannot do it.
///
/// A shell reads a line from a pipe that only the test process holds. If the test process dies, the
/// pipe closes, and the shell kills the process.
#[derive(Debug)]
pub struct ProcessGuard {
    shell: std::process::Child,
}

impl ProcessGuard {
    /// Starts to guard a process.
    ///
    /// # Errors
    /// The process has ended already, or no shell can be started.
    pub fn on(child: &Child) -> Result<Self> {
        let pid = child.id().context("the process has ended already")?.to_string();
        let script = r#"read -r word; [ "$word" = done ] || kill -9 "$1" 2>/dev/null"#;
        let mut shell = std::process::Command::new("sh");
        shell
            .args(["-c", script, "leash", &pid])
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        Ok(Self { shell: shell.spawn().context("starting a shell to watch a process")? })
    }
}

impl Drop for ProcessGuard {
    fn drop(&mut self) {
        // Writing fails if the shell has ended already. Then it guards nothing, which is what is
        // wanted here.
        if let Some(mut stdin) = self.shell.stdin.take() {
            let _ = stdin.write_all(b"done\n");
        }
        let _ = self.shell.wait();
    }
}

/// Sends SIGTERM to a process and waits for its end.
///
/// # Errors
/// The process does not end within a minute.
pub async fn terminate(child: &mut Child) -> Result<()> {
    let Some(pid) = child.id() else { return Ok(()) };
    signal("TERM", pid)?;
    within("ending after SIGTERM", child.wait()).await??;
    Ok(())
}

#[cfg(test)]
mod tests {
    use tokio::process::Command;

    use super::*;

    fn sleeper() -> Child {
        Command::new("sleep").arg("1000").kill_on_drop(true).spawn().unwrap()
    }

    #[tokio::test]
    async fn a_leash_ends_what_the_harness_cannot() {
        let mut child = sleeper();
        let mut guard = ProcessGuard::on(&child).unwrap();
        drop(guard.shell.stdin.take());
        assert!(!within("the end", child.wait()).await.unwrap().unwrap().success());
    }

    #[tokio::test]
    async fn a_leash_that_is_let_go_ends_nothing() {
        let mut child = sleeper();
        drop(ProcessGuard::on(&child).unwrap());
        assert!(child.try_wait().unwrap().is_none());
    }
}
