//! Limits for the CPU time of processes, by control groups of version 1.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};

/// Where the controller for CPU time is mounted.
const CONTROLLER: &str = "/sys/fs/cgroup/cpu";
/// Period in which a group may use its quota, in microseconds. This is the kernel's default.
const PERIOD_US: f64 = 100_000.0;
/// The smallest cap that the kernel accepts, in cores.
pub(super) const MIN_CORES: f64 = 1_000.0 / PERIOD_US;
/// The file with a group's quota.
const QUOTA: &str = "cpu.cfs_quota_us";
/// The file with a group's processes.
const PROCESSES: &str = "cgroup.procs";
/// Attempts to empty and remove a group. A server may start a process meanwhile.
const REMOVALS: usize = 10;

/// Groups inside that of this process, so that its own limits still hold. Dropping them puts their processes back.
pub(super) struct Caps {
    home: PathBuf,
    groups: Vec<PathBuf>,
}

impl Caps {
    /// Checks that this machine permits caps.
    pub(super) fn check() -> Result<()> {
        let tried = Self::new(&[Vec::new()]).and_then(|caps| caps.lift());
        tried.with_context(|| format!("caps need root, and control groups of version 1 in {CONTROLLER}"))
    }

    /// Creates a group without a limit for each family: a process that this one has started, followed by its children.
    pub(super) fn new(families: &[Vec<u32>]) -> Result<Self> {
        let memberships = fs::read_to_string("/proc/self/cgroup")?;
        let own = own_group(&memberships).context("this process has no group for CPU time")?;
        let mut caps = Self { home: Path::new(CONTROLLER).join(own), groups: Vec::new() };
        ensure!(caps.home.join(QUOTA).exists(), "{} has no {QUOTA}", caps.home.display());
        for (index, family) in families.iter().enumerate() {
            let group = caps.home.join(format!("posthouse-bench-{}-{index}", std::process::id()));
            fs::create_dir(&group).with_context(|| format!("creating {}", group.display()))?;
            caps.groups.push(group.clone());
            for pid in family {
                let moved = fs::write(group.join(PROCESSES), pid.to_string());
                // A child may have ended.
                if Path::new(&format!("/proc/{pid}")).exists() {
                    moved.with_context(|| format!("moving process {pid} into {}", group.display()))?;
                }
            }
        }
        Ok(caps)
    }

    /// Limits each group to a share of a core.
    pub(super) fn set(&self, cores: f64) -> Result<()> {
        self.write(&format!("{:.0}", cores * PERIOD_US))
    }

    /// Removes the limits.
    pub(super) fn lift(&self) -> Result<()> {
        self.write("-1")
    }

    fn write(&self, quota: &str) -> Result<()> {
        self.groups.iter().try_for_each(|group| {
            fs::write(group.join(QUOTA), quota)
                .with_context(|| format!("setting the cap of {}", group.display()))
        })
    }
}

impl Drop for Caps {
    fn drop(&mut self) {
        for group in &self.groups {
            for _ in 0..REMOVALS {
                for pid in fs::read_to_string(group.join(PROCESSES)).unwrap_or_default().lines() {
                    // It may have ended.
                    let _ = fs::write(self.home.join(PROCESSES), pid);
                }
                if fs::remove_dir(group).is_ok() {
                    break;
                }
            }
        }
    }
}

/// Returns the relative path of the group for CPU time, from the text of `/proc/PID/cgroup`.
fn own_group(memberships: &str) -> Option<&str> {
    memberships.lines().find_map(|line| {
        let (controllers, path) = line.split_once(':')?.1.split_once(':')?;
        controllers.split(',').any(|name| name == "cpu").then(|| path.trim_start_matches('/'))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_own_group_is_that_of_the_controller_for_cpu_time() {
        assert_eq!(own_group("3:cpuset:/other\n2:cpu,cpuacct:/user/7\n0::/\n"), Some("user/7"));
        assert_eq!(own_group("1:cpu:/\n"), Some(""));
        assert_eq!(own_group("0::/user\n"), None);
    }
}
