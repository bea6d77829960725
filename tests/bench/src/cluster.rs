//! Relays whose store is in PostgreSQL.

use std::fs;
use std::path::Path;

use anyhow::Result;
use posthouse_tests::postgres::{secret_file, with_schema};

use crate::machine;

/// The database, and the number of nodes of each relay.
#[derive(Debug, Clone)]
pub(crate) struct Cluster {
    pub(crate) url: String,
    pub(crate) nodes: u32,
}

impl Cluster {
    /// Returns the configuration that all nodes of the relay in a folder share.
    pub(crate) fn configuration(&self, folder: &Path) -> Result<String> {
        let (url, secret) = (with_schema(&self.url, folder), secret_file(folder)?);
        let nodes =
            if self.nodes > 1 { "[cluster]\nlisten = '127.0.0.1:0'\n[media]\ntotal_gb = 0\n" } else { "" };
        Ok(format!("[store]\nurl = '{url}'\nsecret_file = '{}'\n{nodes}", secret.display()))
    }
}

/// Returns the CPU seconds of all PostgreSQL processes on this machine, including those that have ended.
pub(crate) fn database_cpu_seconds() -> f64 {
    let seconds = |process: fs::DirEntry| {
        let stat = fs::read_to_string(process.path().join("stat")).ok()?;
        let (pid, fields) = stat.split_once(" (postgres) ")?;
        // Fields 16 and 17 of proc_pid_stat(5).
        let children: f64 =
            fields.split(' ').skip(13).take(2).filter_map(|ticks| ticks.parse::<f64>().ok()).sum();
        Some(machine::cpu_seconds(pid.parse().ok()?).ok()? + children / machine::TICKS_PER_SECOND)
    };
    fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(seconds).sum()
}
