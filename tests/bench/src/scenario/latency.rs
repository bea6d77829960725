//! Latency at a steady rate, by default far below the capacity of a relay, on one relay or between
//! relays.
//!
//! For comparison, the same load goes through a process that only echoes, and a small load through
//! one that first makes each message durable. No server that stores messages can be faster.

use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::json;

use super::{OTHER_SOCKETS, conversations, describe_messages, settings};
use crate::args::{Args, Scenario};
use crate::echo;
use crate::paced_load::{PacedLoad, WARM_UP};
use crate::relay::{Network, Setup};
use crate::report::Row;
use crate::stats::rounded;

/// Messages per second of all pairs, unless `--per-second` is given.
const PER_SECOND: u32 = 200;
/// Minimum number of pairs.
const MIN_PAIRS: u32 = 10;
/// Maximum rate of one pair, in messages per second.
const MAX_RATE: u32 = 100;
/// Messages per second of each pair to the durable echo. It writes one message after the other, so
/// more would wait for each other.
const DURABLE_RATE: u32 = 20;

pub(super) async fn run(scenario: Scenario, relays: u32, args: &Args, setup: &Setup) -> Result<Row> {
    let per_second = args.per_second.unwrap_or(PER_SECOND);
    let pairs = per_second.div_ceil(MAX_RATE).max(MIN_PAIRS).max(relays - 1);
    let rate = per_second / pairs;
    ensure!(
        rate > 0,
        "each of {pairs} pairs must send at least one message per second: raise `--per-second`"
    );
    let network = Network::start_some(relays, setup, pairs * 2 + OTHER_SOCKETS).await?;
    let mut settings = settings(&network, setup).await?;
    settings.insert("relays".into(), json!(relays));
    settings.insert("seconds".into(), json!(args.seconds));
    describe_messages(&mut settings);
    let (mut load, time) = (PacedLoad::new(rate, 1), Duration::from_secs(args.seconds));
    for (index, conversation) in (0..).zip(conversations(&network, pairs).await?) {
        load.add(conversation, (index, pairs), time).await?;
    }
    load.run_for(WARM_UP).await?;
    load.measure(0);
    let cpu = network.cpu_seconds()?;
    load.run_for(time).await?;
    let cpu = network.cpu_seconds()? - cpu;
    load.pause();
    let mut found = load.finish().await?;
    // A delayed sender sends less than requested, so the actual rate is reported.
    let messages = found.count(0) as f64;
    settings.insert("messages_per_s".into(), json!(rounded(messages / time.as_secs_f64(), 0)));
    let mut percentile = |percent| found.percentile_ms(0, percent).and_then(|ms| rounded(ms, 3));
    drop(network);
    let mut beside = |name: &str, echo: Option<f64>| {
        let above = percentile(50).zip(echo).and_then(|(relay, echo)| rounded(relay - echo, 3));
        settings.insert(format!("{name}_p50_ms"), json!(echo.and_then(|ms| rounded(ms, 3))));
        settings.insert(format!("above_{name}_ms"), json!(above));
    };
    beside("echo", echo::median_ms(setup, false, pairs, rate, time).await?);
    beside("durable_echo", echo::median_ms(setup, true, MIN_PAIRS, DURABLE_RATE, time).await?);
    let mut row = Row::new(scenario, settings);
    (row.p50_ms, row.p95_ms, row.p99_ms) = (percentile(50), percentile(95), percentile(99));
    row.relay_cpu_s_per_1000 = rounded(cpu / messages * 1000.0, 4);
    Ok(row.with_tally(&found.tally))
}
