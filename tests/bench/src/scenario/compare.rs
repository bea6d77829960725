//! The same load on this relay and on other chat servers that are installed. The measurements
//! alternate, so that variations of the machine affect all of them.
//!
//! The other servers transfer plain texts and write nothing to disk. This relay gets encrypted
//! messages, and flushes each of them before it answers the sender.
//!
//! If another server fails or hangs, only the figures of that measurement are missing.

use std::time::Duration;

use anyhow::{Context as _, Result, anyhow, ensure};
use bytes::Bytes;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use serde_json::{Map, Value, json};
use tokio::time::{sleep, timeout};

use super::people::{self, Subject};
use super::{Rounds, idle, pairs};
use crate::args::{Args, Scenario};
use crate::closed_loop::{bodies, closed_loop};
use crate::conversation::TEXT_BYTES;
use crate::machine::check_open_files;
use crate::mix::{Population, Usage, XmppLine};
use crate::relay::Setup;
use crate::report::Row;
use crate::stats::{DeliveryError, Tally, rounded};
use crate::tell;
use crate::xmpp::client::{self, XmppPair, XmppSession};
use crate::xmpp::{RunningServer, XmppServer};

/// Figures of the scenario `people` that are compared.
const PEOPLE_FIGURES: [&str; 6] =
    ["cpu_us_per_message", "delivered_per_s", "receipts_arrived_per_message", "p50_ms", "p99_ms", "rss_mib"];
/// Number of users who register or log in at the same time.
const AT_ONCE: usize = 32;
/// Maximum time for one measurement of another server, without its `--seconds`.
const PATIENCE: Duration = Duration::from_secs(15 * 60);

/// What is known about one server.
#[derive(Default)]
struct Findings {
    people: Rounds,
    /// Figures of bursts and of idle connections.
    others: Rounds,
    failures: Vec<String>,
}

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    check_open_files(u64::from(args.population))?;
    let (mut args, setup) = (args.clone(), Setup { tls: false, ..setup.clone() });
    args.relays = None;
    let mut theirs = Vec::new();
    for peer in XmppServer::ALL {
        if peer.is_installed() {
            theirs.push((peer, Findings::default()));
        } else {
            tell(&format!(
                "{0} is not installed, so it is left out (on Debian: apt-get install {0})",
                peer.name()
            ));
        }
    }
    let people = Box::pin(chat(&mut theirs, &args, &setup)).await?;
    let (mut ours, mut last) = (Findings { people, ..Findings::default() }, None);
    for _ in 0..args.rounds {
        last = Some(measure_ours(&mut ours.others, &args, &setup).await?);
        for (peer, found) in &mut theirs {
            let bursts = Box::pin(bursts(*peer, &mut found.others, &args, &setup));
            attempt(&mut found.failures, (peer.name(), "bursts"), limit(&args), bursts).await;
            let connections = Box::pin(connections(*peer, &mut found.others, args.connections, &setup));
            attempt(&mut found.failures, (peer.name(), "idle connections"), limit(&args), connections).await;
        }
    }
    let mut row = last.context("nothing was measured")?;
    // These figures belong to the last round only.
    (row.p50_ms, row.p95_ms, row.p99_ms) = (None, None, None);
    row.settings.retain(|name, _| !name.starts_with("rss_kib_"));
    row.settings.insert("rounds".into(), json!(args.rounds));
    row.settings.insert("connections".into(), json!(args.connections));
    row.settings.insert("population".into(), json!(people::pairs(&args) * 2));
    row.settings.insert("messages_per_s".into(), json!(people::rate(&args)));
    let ours = ours.medians();
    let figure = |name: &str| ours.get(name).and_then(Value::as_f64);
    (row.delivered_per_s, row.relay_cpu_s_per_1000) = (figure("delivered_per_s"), figure("cpu_s_per_1000"));
    row.settings.extend(ours.iter().map(|(name, value)| (format!("posthouse_{name}"), value.clone())));
    for (peer, found) in theirs {
        row.settings.insert(format!("{}_version", peer.name()), json!(peer.version().await));
        let peer = peer.name();
        row.settings.insert(format!("{peer}_failures"), json!(found.failures));
        for (name, value) in found.medians() {
            let ratio =
                figure(&name).zip(value.as_f64()).and_then(|(ours, theirs)| rounded(ours / theirs, 3));
            row.settings.insert(format!("{name}_ratio_to_{peer}"), json!(ratio));
            row.settings.insert(format!("{peer}_{name}"), value);
        }
    }
    Ok(row)
}

impl Findings {
    fn medians(self) -> Map<String, Value> {
        let people = self.people.medians().filter(|(name, _)| PEOPLE_FIGURES.contains(&name.as_str()));
        people
            .map(|(name, value)| (format!("people_{name}"), value))
            .chain(self.others.medians_to(5))
            .collect()
    }
}

/// Returns the time limit for one measurement of another server. That of bursts takes `--seconds` twice.
fn limit(args: &Args) -> Duration {
    PATIENCE + 2 * Duration::from_secs(args.seconds)
}

/// Runs one step with another server. A failure is reported and noted, and does not end the run.
async fn attempt<T>(
    failures: &mut Vec<String>,
    (server, what): (&str, &str),
    limit: Duration,
    step: impl Future<Output = Result<T>>,
) -> Option<T> {
    let result =
        timeout(limit, step).await.unwrap_or_else(|_| Err(anyhow!("not done after {} s", limit.as_secs())));
    let note = |error: &anyhow::Error| {
        tell(&format!("{server} failed with {what}: {error:#}"));
        failures.push(format!("{what}: {error:#}"));
    };
    result.inspect_err(note).ok()
}

/// Plays the mix of `people` on all servers in turns. Returns the figures of this relay.
async fn chat(theirs: &mut [(XmppServer, Findings)], args: &Args, setup: &Setup) -> Result<Rounds> {
    let mut ours = Subject::prepare(args, setup).await?;
    let mut running = Vec::new();
    for (peer, found) in theirs.iter_mut() {
        let populated = Box::pin(populate(*peer, people::pairs(args), setup));
        running.push(attempt(&mut found.failures, (peer.name(), "people"), limit(args), populated).await);
    }
    for _ in 0..args.rounds {
        Box::pin(ours.measure(args, setup)).await?;
        for ((peer, found), running) in theirs.iter_mut().zip(&mut running) {
            let Some((population, server)) = running else { continue };
            let round = Box::pin(async {
                let usage = async || {
                    let (server_s, resident_kib) = (server.cpu_seconds()?, server.resident_kib()?);
                    anyhow::Ok(Usage { server_s, resident_kib, ..Usage::default() })
                };
                let turn =
                    population.turn(people::rate(args), Duration::from_secs(args.seconds), usage).await?;
                people::note(&mut found.people, turn);
                population.check()
            });
            if attempt(&mut found.failures, (peer.name(), "people"), limit(args), round).await.is_none() {
                *running = None;
            }
        }
    }
    Ok(ours.rounds)
}

async fn populate(peer: XmppServer, pairs: usize, setup: &Setup) -> Result<(Population, RunningServer)> {
    let server = peer.start(setup).await?;
    let lines = stream::iter(0..pairs).map(|number| XmppLine::pair(server.address, number));
    let lines: Vec<[XmppLine; 2]> = lines.buffer_unordered(AT_ONCE).try_collect().await?;
    Ok((Population::new(lines), server))
}

/// Measures bursts and idle connections on this relay. Returns the row of the bursts.
async fn measure_ours(found: &mut Rounds, args: &Args, setup: &Setup) -> Result<Row> {
    let busy = Box::pin(pairs::run(Scenario::Compare, 1, args, setup)).await?;
    let mut alone = args.clone();
    (alone.pairs, alone.outstanding) = (1, 1);
    let calm = Box::pin(pairs::run(Scenario::Compare, 1, &alone, setup)).await?;
    ensure!(!busy.is_broken() && !calm.is_broken(), DeliveryError(format!("{busy:?}, {calm:?}")));
    let idle = Box::pin(idle::run(args, setup)).await?;
    for (name, figure) in [
        ("delivered_per_s", busy.delivered_per_s),
        ("cpu_s_per_1000", busy.relay_cpu_s_per_1000),
        ("calm_p50_ms", calm.p50_ms),
        ("kib_per_connection", idle.rss_kib_per_connection),
        ("cpu_ms_per_login", idle.relay_cpu_ms_per_login),
    ] {
        found.note(name, figure.unwrap_or(f64::NAN));
    }
    Ok(busy)
}

async fn bursts(peer: XmppServer, found: &mut Rounds, args: &Args, setup: &Setup) -> Result<()> {
    let server = peer.start(setup).await?;
    let time = Duration::from_secs(args.seconds);
    let talk = async |name, count, outstanding| {
        let pairs = talks(&server, name, count, outstanding).await?;
        let measured = closed_loop(&|| server.cpu_seconds(), pairs, outstanding, time).await?;
        ensure!(is_sound(&measured.tally), "it lost, duplicated or reordered messages: {:?}", measured.tally);
        anyhow::Ok(measured)
    };
    let busy = talk("busy", args.pairs, args.outstanding).await?;
    found.note("delivered_per_s", busy.delivered_per_s);
    found.note("cpu_s_per_1000", busy.cpu_s_per_1000);
    found.note("calm_p50_ms", talk("calm", 1, 1).await?.tally.percentile_ms(50).unwrap_or(f64::NAN));
    Ok(())
}

fn is_sound(tally: &Tally) -> bool {
    tally.lost + tally.duplicated + tally.reordered == 0
}

/// Logs in pairs of users with this name prefix. Returns them with their texts.
async fn talks(
    server: &RunningServer,
    name: &str,
    count: u32,
    outstanding: u64,
) -> Result<Vec<(XmppPair, Vec<Bytes>)>> {
    let address = server.address;
    let texts: Vec<Bytes> =
        (0..bodies(outstanding)).map(|number| format!("{number:x>TEXT_BYTES$}").into()).collect();
    stream::iter(0..count)
        .map(async |index| {
            let names = [format!("{name}alice{index}"), format!("{name}bob{index}")];
            for name in &names {
                client::register(address, name).await?;
            }
            let [alice, bob] = names;
            let (sender, receiver) =
                (XmppSession::open(address, &alice).await?, XmppSession::open(address, &bob).await?);
            Ok((XmppPair { sender, receiver, receivers_name: bob }, texts.clone()))
        })
        .buffer_unordered(AT_ONCE)
        .try_collect()
        .await
}

/// Measures the cost of one idle connection: its memory, and the CPU time of its login.
async fn connections(peer: XmppServer, found: &mut Rounds, count: u32, setup: &Setup) -> Result<()> {
    let names: Vec<String> = (0..count + idle::FIRST).map(|index| format!("idle{index}")).collect();
    let server = peer.start(setup).await?;
    stream::iter(&names)
        .map(|name| client::register(server.address, name))
        .buffer_unordered(AT_ONCE)
        .try_collect::<()>()
        .await?;
    // A fresh process, as for this relay.
    let server = server.restart(setup).await?;
    let address = server.address;
    let connect = async |names: &[String]| {
        let sessions = stream::iter(names.to_vec()).map(async |name| XmppSession::open(address, &name).await);
        let sessions: Vec<XmppSession> = sessions.buffer_unordered(AT_ONCE).try_collect().await?;
        anyhow::Ok(sessions)
    };
    let (first, rest) = names.split_at(idle::FIRST as usize);
    let _first = connect(first).await?;
    sleep(idle::SETTLE).await;
    let (memory, cpu) = (server.resident_kib()?, server.cpu_seconds()?);
    let _rest = connect(rest).await?;
    let cpu = server.cpu_seconds()? - cpu;
    sleep(idle::SETTLE).await;
    let grown = server.resident_kib()?.saturating_sub(memory) as f64;
    found.note("kib_per_connection", grown / f64::from(count));
    found.note("cpu_ms_per_login", cpu * 1000.0 / f64::from(count));
    Ok(())
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;
    use posthouse_tests::Programs;

    use super::*;

    #[tokio::test]
    async fn servers_that_are_there_are_measured_alike() {
        let words = ["posthouse-bench", "compare", "--pairs", "2", "--seconds", "1", "--rounds", "1"];
        let sizes = ["--connections", "8", "--population", "20", "--per-second", "100"];
        let args = Args::parse_from(words.into_iter().chain(sizes));
        let setup = Setup {
            program: Programs::build_relay().expect("a relay"),
            pinned: false,
            tls: false,
            limits_loopback: false,
            many_files: false,
            cluster: None,
        };
        let row = Box::pin(run(&args, &setup)).await.expect("figures");
        let servers = XmppServer::ALL.into_iter().filter(|peer| peer.is_installed()).map(XmppServer::name);
        for server in servers.chain(["posthouse"]) {
            for figure in ["delivered_per_s", "people_delivered_per_s", "people_receipts_arrived_per_message"]
            {
                let found = row.settings.get(&format!("{server}_{figure}")).and_then(Value::as_f64);
                assert!(found > Some(0.0), "{server}, {figure}: {row:?}");
            }
        }
    }

    #[tokio::test]
    async fn a_server_that_hangs_or_fails_is_noted_and_ends_nothing() {
        let (mut failures, limit) = (Vec::new(), Duration::ZERO);
        let hangs = std::future::pending::<Result<u8>>();
        assert_eq!(attempt(&mut failures, ("x", "a"), limit, hangs).await, None);
        let fails = std::future::ready(Err::<u8, _>(anyhow!("refused")));
        assert_eq!(attempt(&mut failures, ("x", "b"), limit, fails).await, None);
        assert_eq!(attempt(&mut failures, ("x", "c"), limit, std::future::ready(Ok(7_u8))).await, Some(7));
        assert_eq!(failures, ["a: not done after 0 s", "b: refused"]);
    }
}
