//! Load generator for real relay processes.
//!
//! The relays are built as they are released. They run in processes of their own, on a core of
//! their own if the machine has two. The generator uses the client protocol with real keys and
//! encrypted messages, which are prepared before the measurement. The latency of a message begins
//! just before it is written, and ends when the receiver has decoded its push. CPU time and memory
//! of a relay are those of its process, from `/proc`.
//!
//! The exit code is 1 if a message was lost, duplicated or reordered, or if a figure exceeds a
//! bound of `--require`; it is 2 if something could not be measured. `--plan` computes from
//! measured figures how many relays a load needs. `--growth` measures how the figures change with
//! load and size.
#![cfg(target_os = "linux")]

mod args;
mod closed_loop;
mod cluster;
mod conversation;
mod echo;
mod flooder;
mod group;
mod growth;
mod local_group;
mod machine;
mod media;
mod mix;
mod paced_load;
mod plan;
mod relay;
mod report;
mod require;
mod scenario;
mod stats;
mod tracked_conversation;
mod voice;
mod xmpp;

use std::fs::File;
use std::io::{self, BufReader, Write as _};
use std::process::ExitCode;

use anyhow::{Context as _, Result, bail};
use clap::Parser as _;
use posthouse_tests::Programs;

use crate::args::{Args, Scenario};
use crate::relay::Setup;
use crate::report::Row;
use crate::stats::DeliveryError;

/// Result of all runs, which determines the exit code.
enum RunResult {
    /// Every message arrived once and in order, and all bounds hold.
    Passed,
    /// A message was lost, duplicated or reordered.
    DeliveryFailed,
    /// All messages arrived, but a figure exceeds its bound.
    RequirementMissed,
}

/// Runs the program.
pub fn main() -> ExitCode {
    match run(&Args::parse()) {
        Ok(RunResult::Passed) => ExitCode::SUCCESS,
        Ok(RunResult::DeliveryFailed) => {
            tell("error: a message was lost, duplicated or reordered; see the rows above");
            ExitCode::FAILURE
        }
        Ok(RunResult::RequirementMissed) => {
            tell(
                "error: a bound of `--require` does not hold; see the lines below the table, or `required` in the JSON",
            );
            ExitCode::FAILURE
        }
        Err(error) => {
            tell(&format!("error: {error:#}"));
            if error.is::<DeliveryError>() { ExitCode::FAILURE } else { ExitCode::from(2) }
        }
    }
}

/// Prints progress and errors to standard error.
fn tell(line: &str) {
    // A closed standard error must not end the run.
    let _ = writeln!(io::stderr().lock(), "{line}");
}

fn run(args: &Args) -> Result<RunResult> {
    if let Some(relay) = &args.flood_at {
        flooder::run(relay, args.deluge, args.seconds)?;
        return Ok(RunResult::Passed);
    }
    if let Some(folder) = &args.echo {
        echo::serve(folder.as_deref())?;
        return Ok(RunResult::Passed);
    }
    if let Some((folder, tls)) = args.receive.split_first() {
        media::bare_receiver::serve(folder, tls)?;
        return Ok(RunResult::Passed);
    }
    if let Some(costs) = &args.plan {
        let file = File::open(costs).with_context(|| format!("opening {}", costs.display()))?;
        plan::write(BufReader::new(file), &mut io::stdout().lock())?;
        return Ok(RunResult::Passed);
    }
    args.check_requirements()?;
    if !std::path::Path::new("/proc/self/stat").exists() {
        bail!("CPU time and memory are read from /proc, which does not exist: run this on Linux");
    }
    let program = match &args.relay {
        Some(program) => program
            .canonicalize()
            .with_context(|| format!("the relay program {} does not exist", program.display()))?,
        None => {
            tell("building the relay, if necessary");
            Programs::build_relay()?
        }
    };
    // After the build, which may use all cores, and before the runtime, whose threads inherit the
    // core.
    let shares_cores = args.shared_cores || args.scenarios().contains(&Scenario::Scale);
    let pinned = !shares_cores && machine::pin_generator();
    let cluster = args.store.clone().map(|url| cluster::Cluster { url, nodes: args.nodes });
    let setup = Setup { program, pinned, tls: args.tls, limits_loopback: false, many_files: false, cluster };
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_all().build().context("starting the runtime")?;
    runtime.block_on(async {
        tokio::select! {
            result = run_all(args, &setup) => result,
            _ = tokio::signal::ctrl_c() => bail!("interrupted"),
        }
    })
}

async fn run_all(args: &Args, setup: &Setup) -> Result<RunResult> {
    if let Some(file) = &args.growth {
        growth::run(args, setup, file, &mut io::stdout().lock()).await?;
        return Ok(RunResult::Passed);
    }
    let (mut rows, mut errors) = (Vec::new(), Vec::new());
    for scenario in args.scenarios() {
        tell(&format!("running {}", scenario.name()));
        let mut row = match scenario::run(scenario, args, setup).await {
            Ok(row) => row,
            // The other scenarios still run.
            Err(error) => {
                tell(&format!("error: {error:#}"));
                errors.push(error);
                continue;
            }
        };
        row.judge(args.required_of(scenario))?;
        if args.json {
            report::json(&row, &mut io::stdout().lock())?;
        }
        rows.push(row);
    }
    if !args.json {
        report::table(&rows, &mut io::stdout().lock())?;
    }
    let is_broken = rows.iter().any(Row::is_broken) || errors.iter().any(anyhow::Error::is::<DeliveryError>);
    if !is_broken && !errors.is_empty() {
        bail!("{} of {} scenarios were not measured", errors.len(), args.scenarios().len());
    }
    Ok(if is_broken {
        RunResult::DeliveryFailed
    } else if rows.iter().all(Row::keeps_requirements) {
        RunResult::Passed
    } else {
        RunResult::RequirementMissed
    })
}
