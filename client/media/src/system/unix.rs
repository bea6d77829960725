//! Linux and macOS.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, io};

use super::Writes;

/// Maximum memory of a confined program, KiB.
const MAX_MEMORY_KIB: u64 = 2 * 1024 * 1024;
/// Maximum processor time of a confined program, seconds. It ends one that is stuck after this process has gone.
const MAX_CPU_S: u64 = 600;
/// Further folders with programs. On macOS, a program that the Finder starts does not have those of Homebrew in its `PATH`.
const FOLDERS: &[&str] =
    if cfg!(target_os = "macos") { &["/opt/homebrew/bin", "/usr/local/bin"] } else { &[] };

/// The name by which a program can open its standard input again, and so move within it.
pub(crate) const STANDARD_INPUT: &str = "/dev/stdin";
/// The protocols that ffmpeg needs for that name, and for its result.
pub(crate) const PROTOCOLS: &str = "file,pipe";

/// Returns the command that starts a program with limited memory and time, and without a core dump, which would contain its
/// input. Returns `None` if it is not installed.
pub(crate) fn confined(name: &str, writes: Writes) -> Option<Command> {
    let path = env::var_os("PATH").unwrap_or_default();
    let folders = env::split_paths(&path).chain(FOLDERS.iter().map(PathBuf::from));
    let program = folders.map(|folder| folder.join(name)).find(|path| path.is_file())?;
    let files = if writes == Writes::Nothing { "ulimit -f 0 || exit;" } else { "" };
    // Setting limits between `fork` and `exec` is unsafe in Rust, so the shell does it.
    let script =
        format!(r#"ulimit -c 0; ulimit -t {MAX_CPU_S}; ulimit -d {MAX_MEMORY_KIB}; {files} exec "$0" "$@""#);
    let mut command = Command::new("/bin/sh");
    command.arg("-c").arg(script).arg(program);
    Some(command)
}

/// Creates a name that leads a program to its standard output.
pub(crate) fn link_to_output(path: &Path) -> io::Result<()> {
    std::os::unix::fs::symlink("/dev/stdout", path)
}

/// Returns an empty file for `len` bytes that is gone when it is closed. Unless it is large, it is in memory.
#[cfg(target_os = "linux")]
pub(crate) fn nameless_file(len: u64, folder: &Path) -> io::Result<File> {
    /// Maximum length of a file in memory, bytes.
    const MAX_IN_MEMORY: u64 = 64 * 1024 * 1024;
    if len > MAX_IN_MEMORY {
        return tempfile::tempfile_in(folder);
    }
    Ok(rustix::fs::memfd_create("posthouse", rustix::fs::MemfdFlags::CLOEXEC)?.into())
}

/// Returns an empty file that is gone when it is closed.
#[cfg(not(target_os = "linux"))]
pub(crate) fn nameless_file(_len: u64, folder: &Path) -> io::Result<File> {
    tempfile::tempfile_in(folder)
}

// macOS does not set every limit.
#[cfg(test)]
#[cfg(target_os = "linux")]
mod tests {
    use super::*;

    #[test]
    fn a_confined_program_has_little_memory_and_writes_no_file() {
        let folder = tempfile::tempdir().unwrap();
        let mut command = confined("sh", Writes::Nothing).unwrap();
        command.args(["-c", "ulimit -d; echo secret > copy"]).current_dir(&folder);
        assert_eq!(
            String::from_utf8(command.output().unwrap().stdout).unwrap(),
            format!("{MAX_MEMORY_KIB}\n")
        );
        assert_eq!(std::fs::read(folder.path().join("copy")).unwrap(), b"");
        assert!(confined("no-such-program", Writes::Nothing).is_none());
    }
}
