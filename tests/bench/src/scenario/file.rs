//! `posthouse send` of a large file, and `save` from another relay, compared with `sha256sum` of it.

use std::process::Stdio;

use anyhow::{Result, ensure};
use posthouse_tests::Programs;
use serde_json::json;
use tokio::process::Command;
use tokio::time::Instant;

use super::media::{MIB, save, text, write_noise};
use super::{OTHER_SOCKETS, Rounds, cli_user, settings};
use crate::args::{Args, Scenario};
use crate::relay::{Network, Setup};
use crate::report::Row;

/// 300 MB.
const DEFAULT_MIB: u64 = 286;

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    let setup = Setup { tls: false, many_files: true, ..setup.clone() };
    let network = Network::start_some(2, &setup, OTHER_SOCKETS).await?;
    let mut builds = Vec::new();
    for (program, prefix) in
        std::iter::once(&Programs::build_client()?).chain(&args.baseline).zip(["", "baseline_"])
    {
        let sender = cli_user(&network, 0, &format!("sender{}", builds.len()), program).await?;
        let reader = cli_user(&network, 1, &format!("reader{}", builds.len()), program).await?;
        sender.befriend(&reader).await?;
        builds.push((prefix, sender, reader));
    }
    let (mib, mut found) = (args.mib.unwrap_or(DEFAULT_MIB), Rounds::default());
    for round in 0..args.rounds {
        let file = network.folder().join(format!("{round}.bin"));
        write_noise(&file, mib * MIB)?;
        let began = Instant::now();
        let hashed = Command::new("sha256sum").arg(&file).stdout(Stdio::null()).status().await?;
        ensure!(hashed.success(), "sha256sum failed");
        let floor = began.elapsed();
        found.note("sha256sum_s", floor.as_secs_f64());
        for (prefix, sender, reader) in &builds {
            let began = Instant::now();
            sender.deliver(&["send", reader.alias(), "--original", "--file", text(&file)?]).await?;
            found.note(format!("{prefix}send_to_sha256sum"), began.elapsed().div_duration_f64(floor));
            let saved = save(reader, sender, &file).await?;
            found.note(format!("{prefix}save_to_sha256sum"), saved.elapsed.div_duration_f64(floor));
        }
        std::fs::remove_file(file)?;
    }
    let mut settings = settings(&network, &setup).await?;
    settings.extend(found.medians().chain([("mib".into(), json!(mib))]));
    Ok(Row::new(Scenario::File, settings))
}
