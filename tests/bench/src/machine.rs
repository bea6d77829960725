//! Figures of the machine and its processes: cores, CPU time, memory, disk latency.

use std::fs::{self, File};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail};

use crate::stats::percentile_ms;

/// Unit of the CPU time in `/proc/PID/stat` (`USER_HZ`, the same on all current architectures).
pub(crate) const TICKS_PER_SECOND: f64 = 100.0;
/// Number of writes that measure the disk latency.
const SYNC_PROBES: usize = 50;
/// Pause between these writes.
const SYNC_PAUSE: Duration = Duration::from_millis(5);

/// Core of the relays.
pub(crate) const RELAY_CORE: &str = "0";
/// Core of the load generator.
pub(crate) const GENERATOR_CORE: &str = "1";

/// Moves this process to its own core if the machine has two and `taskset` is installed. Returns
/// whether it did.
pub(crate) fn pin_generator() -> bool {
    let two_cores = std::thread::available_parallelism().is_ok_and(|cores| cores.get() >= 2);
    two_cores
        && Command::new("taskset")
            .args(["-acp", GENERATOR_CORE, &std::process::id().to_string()])
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .status()
            .is_ok_and(|status| status.success())
}

/// Finds a program in the `PATH`.
pub(crate) fn find(program: &str) -> Option<PathBuf> {
    std::env::split_paths(&std::env::var_os("PATH")?)
        .map(|folder| folder.join(program))
        .find(|path| path.exists())
}

/// Returns the CPU seconds that a process has used in user and kernel mode.
///
/// The kernel rounds the process's time down to ticks. It reports the exact time of each thread,
/// but forgets threads that have ended. The larger value is correct within one tick, and exact if
/// no thread has ended.
pub(crate) fn cpu_seconds(pid: u32) -> Result<f64> {
    let path = format!("/proc/{pid}/stat");
    let stat =
        fs::read_to_string(&path).with_context(|| format!("reading {path} for a process's CPU time"))?;
    let of_process = ticks(&stat)
        .map(|ticks| ticks / TICKS_PER_SECOND)
        .with_context(|| format!("{path} has an unknown form: {stat}"))?;
    Ok(of_process.max(thread_seconds(pid, "")))
}

/// Returns the CPU seconds of the running threads whose names begin with `prefix`, or 0 if the kernel does not count them.
pub(crate) fn thread_seconds(pid: u32, prefix: &str) -> f64 {
    let nanos = |thread: fs::DirEntry| {
        fs::read_to_string(thread.path().join("comm")).ok()?.strip_prefix(prefix)?;
        let times = fs::read_to_string(thread.path().join("schedstat")).ok()?;
        times.split_whitespace().next()?.parse::<u64>().ok()
    };
    let threads = fs::read_dir(format!("/proc/{pid}/task")).into_iter().flatten().flatten();
    threads.filter_map(nanos).sum::<u64>() as f64 / 1e9
}

/// Returns the sum of user and kernel ticks: fields 14 and 15 of proc_pid_stat(5). The second
/// field, a name in parentheses, may contain spaces.
fn ticks(stat: &str) -> Option<f64> {
    let mut fields = stat.rsplit_once(')')?.1.split_whitespace().skip(11);
    let user: f64 = fields.next()?.parse().ok()?;
    let kernel: f64 = fields.next()?.parse().ok()?;
    Some(user + kernel)
}

/// Returns the CPU seconds of the children of a process that have ended: fields 16 and 17 of proc_pid_stat(5).
pub(crate) fn ended_children_seconds(pid: u32) -> f64 {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat")).unwrap_or_default();
    let fields = stat.rsplit(')').next().unwrap_or_default().split_whitespace();
    fields.skip(13).take(2).filter_map(|ticks| ticks.parse::<f64>().ok()).sum::<f64>() / TICKS_PER_SECOND
}

/// Returns for each of these processes its own id, followed by those of its children.
pub(crate) fn families(parents: &[u32]) -> Vec<Vec<u32>> {
    let with_parent = |process: fs::DirEntry| {
        let pid: u32 = process.file_name().to_str()?.parse().ok()?;
        let stat = fs::read_to_string(process.path().join("stat")).ok()?;
        Some((pid, stat.rsplit_once(')')?.1.split_whitespace().nth(1)?.parse::<u32>().ok()?))
    };
    let mut families: Vec<Vec<u32>> = parents.iter().map(|parent| vec![*parent]).collect();
    for (pid, parent) in fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(with_parent) {
        if let Some(family) = families.iter_mut().find(|family| family[0] == parent) {
            family.push(pid);
        }
    }
    families
}

/// Returns the resident memory of a process (`VmRSS`), in KiB.
pub(crate) fn resident_kib(pid: u32) -> Result<u64> {
    status_kib(pid, "VmRSS")
}

/// Returns the resident memory of a process without its code (`RssAnon`), in KiB.
pub(crate) fn data_kib(pid: u32) -> Result<u64> {
    status_kib(pid, "RssAnon")
}

/// Returns the maximum resident memory of a process (`VmHWM`), in KiB.
pub(crate) fn peak_kib(pid: u32) -> Result<u64> {
    status_kib(pid, "VmHWM")
}

/// Resets the peak of a process to its current memory: proc_pid_clear_refs(5). Kernels that do not
/// support or permit this keep the old peak.
pub(crate) fn reset_peak(pid: u32) {
    let _ = fs::write(format!("/proc/{pid}/clear_refs"), "5");
}

fn status_kib(pid: u32, name: &str) -> Result<u64> {
    let path = format!("/proc/{pid}/status");
    let status = fs::read_to_string(&path).with_context(|| format!("reading {path} for a relay's memory"))?;
    let line = status.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'));
    line.and_then(|line| line.trim().strip_suffix(" kB")?.trim().parse().ok())
        .with_context(|| format!("{path} contains no {name}"))
}

/// Checks that this process may open `sockets` sockets at once.
pub(crate) fn check_open_files(sockets: u64) -> Result<()> {
    /// Files of a process other than client sockets: store, log, runtime.
    const OTHER_FILES: u64 = 256;
    let Ok(limits) = fs::read_to_string("/proc/self/limits") else { return Ok(()) };
    let line = limits.lines().find_map(|line| line.strip_prefix("Max open files"));
    let soft = line.and_then(|line| line.split_whitespace().next()).and_then(|soft| soft.parse::<u64>().ok());
    match soft {
        Some(soft) if soft < sockets + OTHER_FILES => bail!(
            "{sockets} connections need more open files than the limit of {soft}; raise it with `ulimit -n {}`, or ask \
             for fewer connections",
            sockets + OTHER_FILES
        ),
        _ => Ok(()),
    }
}

/// Returns the median time for a small durable write to this disk, in milliseconds. The writes have
/// pauses between them, because consecutive writes are faster.
pub(crate) async fn sync_ms(folder: &Path) -> Result<f64> {
    let path = folder.join("sync-probe");
    let mut file = File::create(&path).with_context(|| format!("creating {}", path.display()))?;
    let mut times: Vec<Duration> = Vec::with_capacity(SYNC_PROBES);
    for _ in 0..SYNC_PROBES {
        tokio::time::sleep(SYNC_PAUSE).await;
        let start = Instant::now();
        file.write_all(&[0; 1024])?;
        file.sync_data().with_context(|| format!("syncing {}", path.display()))?;
        times.push(start.elapsed());
    }
    fs::remove_file(&path)?;
    Ok(percentile_ms(&mut times, 50).unwrap_or(f64::NAN))
}

/// Returns the size of all files in a folder. What is deleted meanwhile counts as empty.
pub(crate) fn folder_bytes(folder: &Path) -> Result<u64> {
    let size = |entry: fs::DirEntry| {
        let about = entry.metadata().ok()?;
        if about.is_dir() { folder_bytes(&entry.path()).ok() } else { Some(about.len()) }
    };
    Ok(fs::read_dir(folder)
        .with_context(|| format!("reading {}", folder.display()))?
        .flatten()
        .filter_map(size)
        .sum())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_with_spaces_and_parentheses_does_not_shift_the_fields() {
        let stat = "7 (a (b) c) S 1 7 7 0 -1 4194560 100 0 0 0 250 50 0 0 20 0 4 0 100 1000 10";
        assert_eq!(ticks(stat), Some(300.0));
        assert_eq!(ticks("7 (x) S 1"), None);
    }

    #[test]
    fn this_process_has_cpu_time_and_memory() {
        assert!(cpu_seconds(std::process::id()).is_ok());
        assert!(resident_kib(std::process::id()).unwrap() > 0);
        assert!(peak_kib(std::process::id()).unwrap() > 0);
    }
}
