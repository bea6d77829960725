//! Relays whose store is in PostgreSQL.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::postgres::{secret_file, with_schema};
use reqwest::Url;
use tokio::process::Command;

use crate::machine;

/// Port of a server whose URL names none.
const DEFAULT_PORT: u16 = 5432;
/// SQL for the id of the database in the URL.
const THIS_DATABASE: &str = "(SELECT oid FROM pg_database WHERE datname = current_database())";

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

    /// Returns the CPU seconds of the server's processes, including those that have ended. If the server cannot be recognised by
    /// its port, as behind a proxy or in a container, all PostgreSQL processes on this machine count.
    pub(crate) fn cpu_seconds(&self) -> f64 {
        let all: Vec<_> =
            fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(postgres_process).collect();
        let port = Url::parse(&self.url).ok().map(|url| url.port().unwrap_or(DEFAULT_PORT));
        let is_known = port.is_some() && all.iter().any(|process| process.port == port);
        all.iter().filter(|process| !is_known || process.port == port).map(|process| process.seconds).sum()
    }

    /// Forgets the statements that were counted in the database. Otherwise `pg_stat_statements` would fill up, and drop some.
    pub(crate) async fn reset_statements(&self) -> Result<()> {
        let reset = self.sql(&format!("SELECT pg_stat_statements_reset(0, {THIS_DATABASE}, 0)")).await;
        reset.map(drop).context(
            "this needs `psql`, and the extension pg_stat_statements with the right to reset it: see docs/develop/benchmarks.md",
        )
    }

    /// Returns how many statements the database has executed since the reset, including `BEGIN` and `COMMIT`.
    pub(crate) async fn statements(&self) -> Result<u64> {
        let text = format!(
            "SELECT coalesce(sum(calls), 0) FROM pg_stat_statements(false) WHERE dbid = {THIS_DATABASE}"
        );
        self.sql(&text).await?.trim().parse().context("reading the number of statements")
    }

    async fn sql(&self, text: &str) -> Result<String> {
        let mut psql = Command::new("psql");
        psql.args([
            "--no-psqlrc",
            "--no-password",
            "--tuples-only",
            "--command",
            text,
            "--dbname",
            &self.url,
        ]);
        let output = psql.kill_on_drop(true).output().await.context("running psql")?;
        ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr).trim());
        Ok(String::from_utf8(output.stdout)?)
    }
}

struct PostgresProcess {
    /// Port of its server, if this user may read it.
    port: Option<u16>,
    /// CPU seconds, with those of its children that have ended.
    seconds: f64,
}

fn postgres_process(process: fs::DirEntry) -> Option<PostgresProcess> {
    let stat = fs::read_to_string(process.path().join("stat")).ok()?;
    let pid: u32 = stat.split_once(" (postgres) ")?.0.parse().ok()?;
    let seconds = machine::cpu_seconds(pid).ok()? + machine::ended_children_seconds(pid);
    // All processes of a server run in its data folder.
    let lock = fs::read_to_string(process.path().join("cwd/postmaster.pid")).unwrap_or_default();
    Some(PostgresProcess { port: lock.lines().nth(3).and_then(|port| port.parse().ok()), seconds })
}
