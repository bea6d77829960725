//! `posthouse-relay status`, `codes` and `log`: how the relay is, which codes it has sent, and what administrators
//! have changed.

use std::fmt::Write as _;
use std::process::ExitCode;

use serde::Serialize;

use super::access::with_relay;
use super::options::OutputOptions;
use super::peers::when::{date, utc};
use super::{access, bytes};
use crate::api::codes::CodeCount;
use crate::api::log::LogEntry;
use crate::api::{Alarm, Statistics, Status};
use crate::plural::{counted, or_unknown};

/// The output of `status`.
#[derive(Serialize)]
struct StatusReport {
    #[serde(flatten)]
    statistics: Statistics,
    running: bool,
    /// Whether the policy allows no other relay.
    isolated: bool,
    alarms: Vec<Alarm>,
}

/// Runs `status`.
pub(super) async fn status(common: &OutputOptions) -> anyhow::Result<ExitCode> {
    let report = with_relay(common, async |relay| {
        let running = relay.is_running();
        let alarms = if running { relay.get("/alarms").await? } else { Vec::new() };
        let isolated = running && relay.get::<Status>("/status").await?.isolated;
        Ok(StatusReport { statistics: relay.get("/statistics").await?, running, isolated, alarms })
    })
    .await?;
    common.print(&report, format_text)
}

fn format_text(report: &StatusReport) -> String {
    let known = &report.statistics;
    let state = state(report.running, known.connected);
    let mut text = format!(
        "{}  {state}\n  accounts  {} ({} suspended)\n  active    {} since yesterday, {} in 7 days, {} in 30 days\n  \
         devices   {}\n  rooms     {}\n  waiting   {}\n  files     {}, and {} cached from other relays\n  disk      {} free\n  \
         backup    {}",
        known.domain,
        known.accounts,
        known.suspended,
        known.active_day,
        known.active_week,
        known.active_month,
        known.devices,
        known.rooms,
        or_unknown(known.waiting),
        bytes::text(known.files_bytes),
        bytes::text(known.cached_bytes),
        known.free_bytes.map_or_else(|| "unknown".to_owned(), bytes::text),
        known.last_backup.map_or_else(|| "none recorded".to_owned(), utc),
    );
    if report.isolated {
        text.push_str("\n  peers     no other relay is allowed; `peers allow DOMAIN` allows one");
    }
    // Writing to a `String` cannot fail.
    for alarm in &report.alarms {
        let _ = write!(text, "\n! {} {}", alarm.what, alarm.fix);
    }
    if report.running && report.alarms.is_empty() {
        text.push_str("\neverything is in order");
    }
    text
}

fn state(is_running: bool, connected: Option<u64>) -> String {
    match connected {
        Some(devices) => format!("running, {} connected", counted(devices, "device is", "devices are")),
        None if is_running => "running, but a shard does not answer".to_owned(),
        None => "not running".to_owned(),
    }
}

/// Runs `log`.
pub(super) async fn log(common: &OutputOptions, limit: u32) -> anyhow::Result<ExitCode> {
    let path = format!("/log?limit={limit}");
    let found: Vec<LogEntry> = access::get(common, &path).await?;
    common.print(&found, |found| {
        let line = |entry: &LogEntry| {
            let outcome = match (entry.done, entry.unfinished) {
                (true, _) => "",
                (false, true) => "  (result unknown)",
                (false, false) => "  (refused)",
            };
            let detail = entry.detail.as_ref().map(|detail| format!(": {detail}")).unwrap_or_default();
            format!("{}  {:12}  {}{detail}{outcome}", utc(entry.at), entry.who, entry.request)
        };
        match found.as_slice() {
            [] => "no changes have been recorded yet".to_owned(),
            found => found.iter().rev().map(line).collect::<Vec<_>>().join("\n"),
        }
    })
}

/// Runs `codes`.
pub(super) async fn codes(common: &OutputOptions) -> anyhow::Result<ExitCode> {
    let found: Vec<CodeCount> = access::get(common, "/codes").await?;
    common.print(&found, |found| {
        if found.is_empty() {
            return "no code was sent to a phone number in the last 30 days".to_owned();
        }
        let line = |count: &CodeCount| {
            let closed = if count.closed { "  closed: too few were entered" } else { "" };
            format!(
                "{}  {:8}  {:>5}  {:>7}{closed}",
                date(count.day),
                count.prefix,
                count.sent,
                count.entered
            )
        };
        let head = format!("{:10}  {:8}  {:>5}  {:>7}", "DAY", "NUMBERS", "SENT", "ENTERED");
        std::iter::once(head).chain(found.iter().map(line)).collect::<Vec<_>>().join("\n")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_connected_device_is_singular() {
        assert_eq!(state(true, Some(1)), "running, 1 device is connected");
        assert_eq!(state(true, Some(2)), "running, 2 devices are connected");
    }
}
