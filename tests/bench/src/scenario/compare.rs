//! The same load on this relay and on other chat servers that are installed. The measurements
//! alternate, so that variations of the machine affect all of them.
//!
//! The other servers transfer plain texts and write nothing to disk. This relay gets encrypted
//! messages, and flushes each of them before it answers the sender.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use bytes::Bytes;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use serde_json::json;
use tokio::time::sleep;

use super::{idle, pairs};
use crate::args::{Args, Scenario};
use crate::closed_loop::{bodies, closed_loop};
use crate::conversation::TEXT_BYTES;
use crate::relay::Setup;
use crate::report::Row;
use crate::stats::{DeliveryError, Tally, median, rounded};
use crate::xmpp::client::{self, XmppPair, XmppSession};
use crate::xmpp::{RunningServer, XmppServer};

/// Compared figures.
const FIGURES: [&str; 5] =
    ["delivered_per_s", "cpu_s_per_1000", "calm_p50_ms", "kib_per_connection", "cpu_ms_per_login"];
/// Number of users who register or log in at the same time.
const AT_ONCE: usize = 32;

type Figures = [f64; FIGURES.len()];

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    let setup = Setup { tls: false, ..setup.clone() };
    let (there, missing): (Vec<_>, Vec<_>) =
        XmppServer::ALL.into_iter().partition(|peer| peer.is_installed());
    for peer in missing {
        let name = peer.name();
        crate::tell(&format!(
            "{name} is not installed, so it is left out (on Debian: apt-get install {name})"
        ));
    }
    let (mut ours, mut theirs, mut last) = (Vec::new(), vec![Vec::new(); there.len()], None);
    for _ in 0..args.rounds {
        let (row, found) = measure_ours(args, &setup).await?;
        ours.push(found);
        last = Some(row);
        for (peer, found) in there.iter().zip(&mut theirs) {
            let measured = measure(*peer, args, &setup).await;
            found.push(measured.with_context(|| format!("measuring {}", peer.name()))?);
        }
    }
    let mut row = last.context("nothing was measured")?;
    // These figures belong to the last round only.
    (row.p50_ms, row.p95_ms, row.p99_ms) = (None, None, None);
    row.settings.retain(|name, _| !name.starts_with("rss_kib_"));
    row.settings.insert("rounds".into(), json!(args.rounds));
    row.settings.insert("connections".into(), json!(args.connections));
    let ours = medians(&ours);
    row.delivered_per_s = rounded(ours[0], 1);
    row.relay_cpu_s_per_1000 = rounded(ours[1], 5);
    for (name, value) in FIGURES.iter().zip(ours) {
        row.settings.insert(format!("posthouse_{name}"), json!(rounded(value, 4)));
    }
    for (peer, found) in there.iter().zip(&theirs) {
        let version = peer.version().await;
        let peer = peer.name();
        row.settings.insert(format!("{peer}_version"), json!(version));
        for ((name, ours), theirs) in FIGURES.iter().zip(ours).zip(medians(found)) {
            row.settings.insert(format!("{peer}_{name}"), json!(rounded(theirs, 4)));
            row.settings.insert(format!("{name}_ratio_to_{peer}"), json!(rounded(ours / theirs, 3)));
        }
    }
    Ok(row)
}

fn medians(found: &[Figures]) -> Figures {
    std::array::from_fn(|figure| median(found.iter().map(|found| found[figure])))
}

async fn measure_ours(args: &Args, setup: &Setup) -> Result<(Row, Figures)> {
    let busy = Box::pin(pairs::run(Scenario::Compare, 1, args, setup)).await?;
    let mut alone = args.clone();
    (alone.pairs, alone.outstanding) = (1, 1);
    let calm = Box::pin(pairs::run(Scenario::Compare, 1, &alone, setup)).await?;
    ensure!(!busy.is_broken() && !calm.is_broken(), DeliveryError(format!("{busy:?}, {calm:?}")));
    let idle = Box::pin(idle::run(args, setup)).await?;
    let found = [
        busy.delivered_per_s,
        busy.relay_cpu_s_per_1000,
        calm.p50_ms,
        idle.rss_kib_per_connection,
        idle.relay_cpu_ms_per_login,
    ];
    Ok((busy, found.map(|figure| figure.unwrap_or(f64::NAN))))
}

async fn measure(peer: XmppServer, args: &Args, setup: &Setup) -> Result<Figures> {
    let server = peer.start(setup).await?;
    let time = Duration::from_secs(args.seconds);
    let talk = async |name, count, outstanding| {
        let pairs = talks(&server, name, count, outstanding).await?;
        let measured = closed_loop(&|| server.cpu_seconds(), pairs, outstanding, time).await?;
        ensure!(is_sound(&measured.tally), "it lost, duplicated or reordered messages: {:?}", measured.tally);
        anyhow::Ok(measured)
    };
    let busy = talk("busy", args.pairs, args.outstanding).await?;
    let mut calm = talk("calm", 1, 1).await?;
    drop(server);
    let (kib, cpu) = connections(peer, args.connections, setup).await?;
    let calm = calm.tally.percentile_ms(50).unwrap_or(f64::NAN);
    Ok([busy.delivered_per_s, busy.cpu_s_per_1000, calm, kib, cpu * 1000.0])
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

/// Returns the cost of one idle connection: memory in KiB, and CPU seconds for the login.
async fn connections(peer: XmppServer, count: u32, setup: &Setup) -> Result<(f64, f64)> {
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
    Ok((grown / f64::from(count), cpu / f64::from(count)))
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;
    use posthouse_tests::Programs;

    use super::*;

    #[tokio::test]
    async fn servers_that_are_there_are_measured_alike() {
        let words = ["posthouse-bench", "compare", "--pairs", "2", "--seconds", "1", "--rounds", "1"];
        let args = Args::parse_from(words.into_iter().chain(["--connections", "8"]));
        let setup = Setup {
            program: Programs::build_relay().expect("a relay"),
            pinned: false,
            tls: false,
            limits_loopback: false,
            many_files: false,
            cluster: None,
        };
        let row = run(&args, &setup).await.expect("figures");
        let servers = XmppServer::ALL.into_iter().filter(|peer| peer.is_installed()).map(XmppServer::name);
        for server in servers.chain(["posthouse"]) {
            let messages = &row.settings[&format!("{server}_delivered_per_s")];
            assert!(messages.as_f64() > Some(0.0), "{server}: {row:?}");
        }
    }
}
