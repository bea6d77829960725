//! Other programs of this machine.

use std::env::consts::EXE_SUFFIX;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// Time in which a program that cannot start gives up.
const STARTING: Duration = Duration::from_secs(2);
/// Interval at which that is checked.
const CHECK_EVERY: Duration = Duration::from_millis(50);

/// Finds a program in the `PATH`.
#[must_use]
pub fn find_program(name: &str) -> Option<PathBuf> {
    let folders = std::env::var_os("PATH")?;
    let name = format!("{}{EXE_SUFFIX}", name.strip_suffix(EXE_SUFFIX).unwrap_or(name));
    std::env::split_paths(&folders).map(|folder| folder.join(&name)).find(|path| path.is_file())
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
