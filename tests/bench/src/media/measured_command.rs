//! A command of the real client, and what it used.

use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use serde_json::Value;
use tokio::process::Command;
use tokio::time::interval;

use crate::machine;
use crate::stats::rounded;

/// Interval between two looks at the process. What it uses after the last one is not counted.
const LOOK_EVERY: Duration = Duration::from_millis(10);

/// A command that has ended.
pub(crate) struct MeasuredCommand {
    /// JSON objects that it printed.
    pub(crate) lines: Vec<Value>,
    /// Maximum resident memory, in KiB.
    pub(crate) peak_kib: u64,
    pub(crate) elapsed: Duration,
    cpu_seconds: f64,
}

impl MeasuredCommand {
    /// Runs a command that must succeed.
    pub(crate) async fn run(mut command: Command) -> Result<Self> {
        let began = Instant::now();
        let child = command.spawn().context("starting the client")?;
        let pid = child.id().context("the client ended as soon as it had started")?;
        let output = child.wait_with_output();
        tokio::pin!(output);
        let (mut looks, mut cpu_seconds, mut peak_kib) = (interval(LOOK_EVERY), 0.0, 0);
        let output = loop {
            tokio::select! {
                output = &mut output => break output?,
                _ = looks.tick() => {
                    // A process that is ending has no memory any more.
                    if let (Ok(cpu), Ok(peak)) = (machine::cpu_seconds(pid), machine::peak_kib(pid)) {
                        (cpu_seconds, peak_kib) = (cpu, peak);
                    }
                }
            }
        };
        let elapsed = began.elapsed();
        let text = String::from_utf8_lossy(&output.stdout);
        let complaint = String::from_utf8_lossy(&output.stderr);
        ensure!(output.status.success(), "the client failed: {text} {complaint}");
        let lines = text.lines().map(serde_json::from_str).collect::<Result<_, _>>();
        Ok(Self { lines: lines.context("what the client printed")?, peak_kib, elapsed, cpu_seconds })
    }

    /// Returns the first line of a type.
    pub(crate) fn line(&self, name: &str) -> Result<&Value> {
        let line = self.lines.iter().find(|line| line["type"] == name);
        line.with_context(|| format!("the client printed no `{name}`: {:?}", self.lines))
    }

    /// Returns how fast `bytes` were processed: MB per second, and per second of CPU time.
    pub(crate) fn speed(&self, bytes: u64) -> [Option<f64>; 2] {
        let per = |seconds: f64| rounded(bytes as f64 / 1e6 / seconds, 1);
        [per(self.elapsed.as_secs_f64()), per(self.cpu_seconds)]
    }
}
