//! Cost of a large group across many relays: adding members, writing, and removing a member.

use std::time::Duration;

use anyhow::Result;
use futures::future::try_join_all;
use serde_json::{Map, Value, json};

use super::{OTHER_SOCKETS, home, settings};
use crate::args::{Args, Scenario};
use crate::group::{MAX_ADDED, SUITE, StepCost, TestGroup};
use crate::machine::{self, check_open_files};
use crate::relay::{Network, RelayProcess, Setup};
use crate::report::Row;
use crate::stats::rounded;

/// Default number of relays.
const RELAYS: u32 = 10;

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    check_open_files(u64::from(args.devices))?;
    let relays = args.relays.unwrap_or(RELAYS);
    let names: Vec<String> = (0..relays).map(|n| format!("r{n}.localhost")).collect();
    let domains: Vec<&str> = names.iter().map(String::as_str).collect();
    let network = Network::start(&domains, setup, args.devices / relays + OTHER_SOCKETS).await?;
    let mut settings = settings(&network, setup).await?;
    settings.insert("devices".into(), json!(args.devices));
    settings.insert("relays".into(), json!(relays));
    settings.insert("suite".into(), json!(SUITE.name()));
    let homes = try_join_all(network.relays().iter().map(home)).await?;
    let devices = args.devices as usize;
    // One more, which is added after a removal.
    let mut group = TestGroup::gather(&network, &homes, devices + 1).await?;
    let mut recorder = CostRecorder::ready(&network).await?;
    while group.inside() + 1 < devices {
        let many = (devices - 1 - group.inside()).min(MAX_ADDED);
        let cost = group.add(many).await?;
        recorder.record(&format!("add_{many}_to_{}", group.inside()), cost, &mut settings).await?;
    }
    let cost = group.add(1).await?;
    recorder.record("add_one", cost, &mut settings).await?;
    let cost = group.write().await?;
    recorder.record("message", cost, &mut settings).await?;
    let cost = group.remove().await?;
    recorder.record("remove_one", cost, &mut settings).await?;
    // The new member takes the tree position of the removed one, and must read the same messages.
    group.add(1).await?;
    group.write().await?;
    let peaks: Vec<u64> = network.relays().iter().map(RelayProcess::peak_kib).collect::<Result<_>>()?;
    let peak = peaks.into_iter().max().unwrap_or_default();
    settings.insert("peak_rss_mib_of_relays".into(), json!(super::mib(peak)));
    let generator = machine::peak_kib(std::process::id())?;
    settings.insert("peak_rss_mib_of_generator".into(), json!(super::mib(generator)));
    Ok(Row::new(Scenario::Room, settings))
}

/// Records the cost of each step.
struct CostRecorder<'a> {
    network: &'a Network,
    bytes: Vec<u64>,
}

impl<'a> CostRecorder<'a> {
    async fn ready(network: &'a Network) -> Result<Self> {
        Ok(Self { network, bytes: bytes(network).await? })
    }

    /// Adds the cost of a step, including the maximum number of bytes that a relay received from
    /// others.
    async fn record(&mut self, step: &str, cost: StepCost, settings: &mut Map<String, Value>) -> Result<()> {
        let bytes = bytes(self.network).await?;
        let most = bytes.iter().zip(&self.bytes).map(|(now, before)| now.saturating_sub(*before)).max();
        let mib = most.unwrap_or_default() as f64 / f64::from(1024 * 1024);
        let mut note = |what: &str, value: f64, digits| {
            settings.insert(format!("{step}_{what}"), json!(rounded(value, digits)));
        };
        note("decided_ms", millis(cost.taken), 1);
        note("there_ms", millis(cost.there), 1);
        note("member_ms", millis(cost.member), 2);
        note("mib_per_relay", mib, 4);
        note("relay_cpu_s", cost.relay_cpu, 2);
        crate::tell(&format!("{step}: {cost:?}, {mib:.4} MiB per relay"));
        self.bytes = bytes;
        Ok(())
    }
}

async fn bytes(network: &Network) -> Result<Vec<u64>> {
    try_join_all(network.relays().iter().map(RelayProcess::bytes_received)).await
}

fn millis(duration: Duration) -> f64 {
    duration.as_secs_f64() * 1000.0
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;
    use posthouse_tests::Programs;

    use super::*;

    #[tokio::test]
    async fn thirty_devices_at_three_relays_come_write_and_go() {
        let args = Args::parse_from(["posthouse-bench", "room", "--devices", "30", "--relays", "3"]);
        let setup = Setup {
            program: Programs::build_relay().expect("a relay"),
            pinned: false,
            tls: true,
            limits_loopback: false,
            many_files: false,
            cluster: None,
        };
        let row = run(&args, &setup).await.expect("a group");
        let figure = |name: &str| row.settings[name].as_f64().expect(name);
        assert!(figure("message_there_ms") > 0.0);
        // Each relay gets one envelope, however many members it has: one message with one
        // signature, not ten.
        let kib = figure("message_mib_per_relay") * 1024.0;
        assert!((0.5..3.0).contains(&kib), "a message cost {kib} KiB for a relay");
    }
}
