//! Other programs of this machine.

use std::ffi::OsStr;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// Programs that open a file or an address with the default program for it.
const OPENERS: &[&str] = &["xdg-open", "open"];

/// Time in which a program that cannot start gives up.
const STARTING: Duration = Duration::from_secs(2);
/// Interval at which that is checked.
const CHECK_EVERY: Duration = Duration::from_millis(50);

/// Finds a program in the `PATH`.
#[must_use]
pub fn find_program(name: &str) -> Option<PathBuf> {
    let folders = std::env::var_os("PATH")?;
    std::env::split_paths(&folders).map(|folder| folder.join(name)).find(|path| path.is_file())
}

/// Starts a program without input and output. Blocks for a moment. Returns whether it then still runs, or has ended without an
/// error.
#[must_use]
pub fn start_program(mut command: Command) -> bool {
    let child = command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn();
    let Ok(mut child) = child else { return false };
    let began = Instant::now();
    while began.elapsed() < STARTING {
        if let Ok(Some(status)) = child.try_wait() {
            return status.success();
        }
        std::thread::sleep(CHECK_EVERY);
    }
    // Collects the exit status when the program ends.
    std::thread::spawn(move || child.wait());
    true
}

/// Returns whether this machine has a program that opens files.
pub fn has_opener() -> bool {
    OPENERS.iter().any(|name| find_program(name).is_some())
}

/// Opens a file or an address with the default program for it. Blocks for a moment. Returns whether one was found.
#[must_use]
pub fn open_with_default(target: impl AsRef<OsStr>) -> bool {
    OPENERS.iter().filter_map(|name| find_program(name)).any(|opener| {
        let mut command = Command::new(opener);
        command.arg(&target);
        start_program(command)
    })
}
