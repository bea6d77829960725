//! Capacity planning: computes from measured costs how many relays a load needs.

use std::io::{self, BufRead, Write};

use anyhow::{Context as _, Result, bail};
use serde_json::Value;

/// Ratio of the peak load to the average load of a day.
const PEAK: f64 = 3.0;
/// Planned share of a relay's core. The rest is a reserve for unusual days.
const USED: f64 = 0.5;
/// Share of messages that go to another relay.
const ABROAD: f64 = 0.5;
/// Share of a day's users who are connected at the peak.
const CONNECTED: f64 = 0.2;
/// Connections per user and day.
const LOGINS: f64 = 20.0;
/// Maximum number of connections of one relay.
const MOST_CONNECTIONS: f64 = 250_000.0;
/// Share of its rate below which a run counts as overloaded. A relay then merges receipts, and seems cheaper than it is.
const KEPT_UP: f64 = 0.9;
const DAY: f64 = 86_400.0;
const KIB_IN_GIB: f64 = 1024.0 * 1024.0;

/// Traffic and number of users.
struct Load {
    name: &'static str,
    /// Messages per second at the peak.
    messages: f64,
    /// Users who are active on one day.
    people: f64,
}

const LOADS: [Load; 3] = [
    Load { name: "60,000 messages/s", messages: 60_000.0, people: 0.0 },
    Load { name: "231,000 messages/s", messages: 231_000.0, people: 0.0 },
    // An image counts as a message; its bytes are transferred separately.
    Load {
        name: "500 M people, 40 messages and 5 images a day",
        messages: 500e6 * 45.0 / DAY * PEAK,
        people: 500e6,
    },
];

/// CPU seconds per message, with its typing and receipts, as a function of one relay's messages per second. A busier relay needs
/// less per message, because more messages share a wake-up, a write and a flush.
#[derive(Debug, Clone, PartialEq)]
struct Curve(Vec<(f64, f64)>);

impl Curve {
    /// Interpolates linearly between the logarithms of measured rates. Outside the measured range
    /// it returns the nearest value.
    fn at(&self, rate: f64) -> f64 {
        let after = self.0.partition_point(|(measured, _)| *measured < rate);
        match (after.checked_sub(1).and_then(|before| self.0.get(before)), self.0.get(after)) {
            (Some((low, cheap)), Some((high, dear))) => {
                let part = (rate / low).ln() / (high / low).ln();
                cheap * (dear / cheap).powf(part)
            }
            (Some((_, cost)), None) | (None, Some((_, cost))) => *cost,
            (None, None) => f64::NAN,
        }
    }
}

/// Measured costs.
#[derive(Debug, Clone, PartialEq)]
struct Costs {
    /// Cost of a message that stays on one relay.
    home: Curve,
    /// Cost of a message between two relays, for both together.
    abroad: Curve,
    /// CPU seconds of a relay for a login and its connection.
    login: f64,
    /// Memory per connection, in KiB.
    connection: f64,
}

/// Relays that a load needs.
#[derive(Debug, PartialEq)]
struct Plan {
    /// Number of relays, with one core each.
    relays: f64,
    messages_each: f64,
    /// Share of its core that each relay uses.
    used: f64,
    connections_each: f64,
    /// Memory for connections only.
    memory_gib_each: f64,
}

impl Costs {
    /// Reads the costs from lines that `--json` has printed. If a rate was measured several times,
    /// the last run counts.
    fn read(lines: impl BufRead) -> Result<Self> {
        let mut rows = Vec::new();
        for line in lines.lines() {
            let line = line.context("reading the measured rows")?;
            if !line.trim().is_empty() {
                rows.push(serde_json::from_str::<Value>(&line).context("a line is not a row of --json")?);
            }
        }
        let is_over_tls = |row: &&Value| row["settings"]["tls"] == true;
        let of = |scenario: &'static str| {
            rows.iter().rev().filter(is_over_tls).filter(move |row| row["scenario"] == scenario)
        };
        let curve = |is_abroad: bool| {
            let mut points: Vec<(f64, f64)> = of("people")
                .filter_map(|row| {
                    let cost = row["relay_cpu_s_per_1000"].as_f64()? / 1000.0;
                    let (rate, relays) =
                        (row["settings"]["messages_per_s"].as_f64()?, row["settings"]["relays"].as_f64()?);
                    let has_kept_up = row["delivered_per_s"].as_f64()? >= rate * KEPT_UP;
                    (has_kept_up && is_abroad == (relays > 1.0)).then_some((rate / relays, cost))
                })
                .collect();
            points.sort_by(|(a, _), (b, _)| a.total_cmp(b));
            points.dedup_by(|(a, _), (b, _)| a == b);
            match points[..] {
                [] => {
                    let relays = if is_abroad { "several relays" } else { "one relay" };
                    bail!(
                        "the rows contain no run of `people` on {relays} over TLS that reached its rate: {HOW}"
                    )
                }
                _ => Ok(Curve(points)),
            }
        };
        let idle = |figure: &str| {
            let found = of("idle").next().and_then(|row| row[figure].as_f64());
            found.with_context(|| format!("the rows contain no `{figure}` of `idle` over TLS: {HOW}"))
        };
        Ok(Self {
            home: curve(false)?,
            abroad: curve(true)?,
            login: idle("relay_cpu_ms_per_login")? / 1000.0,
            connection: idle("rss_kib_per_connection")?,
        })
    }

    /// Returns the smallest number of relays of which none exceeds its planned load.
    fn plan(&self, load: &Load) -> Plan {
        let connections = load.people * CONNECTED;
        let logins = load.people * LOGINS / DAY * PEAK;
        let used = |relays: f64| {
            let rate = load.messages / relays;
            // Each relay has half of the cost of a message between two relays.
            let message = self.home.at(rate) * (1.0 - ABROAD) + self.abroad.at(rate) * ABROAD;
            rate * message + logins / relays * self.login
        };
        let mut relays = (connections / MOST_CONNECTIONS).ceil().max(1.0);
        while used(relays) > USED {
            // More relays make no message cheaper, so fewer relays than this cannot suffice.
            relays = (relays * used(relays) / USED).floor().max(relays + 1.0);
        }
        let connections_each = connections / relays;
        Plan {
            relays,
            messages_each: load.messages / relays,
            used: used(relays),
            connections_each,
            memory_gib_each: connections_each * self.connection / KIB_IN_GIB,
        }
    }
}

/// Commands that measure the costs. A relay sends to many others, so few of its messages share an
/// envelope.
const HOW: &str = "run `posthouse-bench people --tls --json --per-second N` for some N, without and with `--relays 20`, and \
                   `posthouse-bench idle --tls --json`";

/// Writes a table with the relays that each load needs.
pub(crate) fn write(lines: impl BufRead, out: &mut impl Write) -> Result<()> {
    let costs = Costs::read(lines)?;
    table(&costs, out).context("writing the plan")
}

fn table(costs: &Costs, out: &mut impl Write) -> io::Result<()> {
    writeln!(
        out,
        "| load | messages/s at the peak | relays of one core | messages/s each | of the core | connections each | memory for them, GiB |"
    )?;
    writeln!(out, "| --- | --- | --- | --- | --- | --- | --- |")?;
    for load in &LOADS {
        let plan = costs.plan(load);
        writeln!(
            out,
            "| {} | {:.0} | {:.0} | {:.0} | {:.0} % | {:.0} | {:.1} |",
            load.name,
            load.messages,
            plan.relays,
            plan.messages_each,
            plan.used * 100.0,
            plan.connections_each,
            plan.memory_gib_each
        )?;
    }
    writeln!(
        out,
        "\nAssumed: {:.0} % of the messages go to another relay; a relay uses at most {:.0} % of its core, and holds at most \
         {MOST_CONNECTIONS:.0} connections; the peak is {PEAK:.0} times the average, {:.0} % of the day's users are connected then, and each \
         connects {LOGINS:.0} times a day. Clients speak TLS, and send typing notifications and receipts. An image counts as a message, without its bytes.",
        ABROAD * 100.0,
        USED * 100.0,
        CONNECTED * 100.0
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROWS: &str = r#"{"scenario":"people","delivered_per_s":9900,"relay_cpu_s_per_1000":9.0,"settings":{"tls":true,"relays":1,"messages_per_s":10000}}
{"scenario":"people","delivered_per_s":100,"relay_cpu_s_per_1000":0.1,"settings":{"tls":true,"relays":1,"messages_per_s":100}}

{"scenario":"people","delivered_per_s":9900,"relay_cpu_s_per_1000":0.01,"settings":{"tls":true,"relays":1,"messages_per_s":10000}}
{"scenario":"people","delivered_per_s":9900,"relay_cpu_s_per_1000":7.0,"settings":{"tls":false,"relays":1,"messages_per_s":10000}}
{"scenario":"people","delivered_per_s":12000,"relay_cpu_s_per_1000":0.001,"settings":{"tls":true,"relays":1,"messages_per_s":20000}}
{"scenario":"latency","delivered_per_s":1000,"relay_cpu_s_per_1000":0.001,"settings":{"tls":true,"relays":1,"messages_per_s":1000}}
{"scenario":"people","delivered_per_s":4000,"relay_cpu_s_per_1000":0.03,"settings":{"tls":true,"relays":20,"messages_per_s":4000}}
{"scenario":"idle","relay_cpu_ms_per_login":1.0,"rss_kib_per_connection":8.0,"settings":{"tls":true}}
"#;

    fn is_about(found: f64, expected: f64) -> bool {
        (found / expected - 1.0).abs() < 1e-9
    }

    #[test]
    fn costs_lie_between_the_newest_runs_of_people_over_tls_that_kept_up() {
        let costs = Costs::read(ROWS.as_bytes()).unwrap();
        for (rate, expected) in [(1.0, 1e-4), (100.0, 1e-4), (1000.0, 1e-4 / 10f64.sqrt()), (1e9, 1e-5)] {
            let found = costs.home.at(rate);
            assert!(is_about(found, expected), "{found} at {rate}");
        }
        assert!(
            matches!(costs.abroad.0[..], [(rate, cost)] if is_about(rate, 200.0) && is_about(cost, 3e-5))
        );
    }

    #[test]
    fn no_relay_uses_more_than_it_should_and_one_fewer_would() {
        let costs = Costs::read(ROWS.as_bytes()).unwrap();
        // At these rates a message costs 20 microseconds on average, so half a core carries 25,000.
        let plan = costs.plan(&Load { name: "", messages: 240_000.0, people: 0.0 });
        assert!(plan.relays == 10.0 && is_about(plan.used, 0.48), "{plan:?}");
        // Without messages, the number of logins or of connections decides.
        let plan = costs.plan(&Load { name: "", messages: 0.0, people: 10e6 });
        assert_eq!((plan.relays, plan.connections_each), (14.0, 10e6 * CONNECTED / 14.0));
    }

    #[test]
    fn a_missing_figure_is_named_with_the_command_that_measures_it() {
        for (without, words) in [("idle", "idle --tls"), (r#""relays":20"#, "on several relays")] {
            let rest: Vec<&str> = ROWS.lines().filter(|row| !row.contains(without)).collect();
            let error = Costs::read(rest.join("\n").as_bytes()).unwrap_err().to_string();
            assert!(error.contains(words), "{error}");
        }
    }
}
