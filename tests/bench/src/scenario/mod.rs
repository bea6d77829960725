//! The scenarios, one file for each.

mod call_setup;
mod calls;
mod client;
mod cold;
mod commands;
mod commit;
mod compare;
mod dead_peer;
mod directory;
mod epochs;
mod fanout;
mod file;
mod flood;
mod idle;
mod import;
mod kill;
mod latency;
mod live_clients;
mod lossy;
mod media;
mod month;
mod moving;
mod offline;
mod outage;
mod pairs;
mod people;
mod room;
mod scale;
mod silent;
mod takeover;

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use futures::future::try_join_all;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use posthouse_load::RelayApi;
use posthouse_tests::CliUser;
use serde_json::{Map, Value, json};

use crate::args::{Args, Scenario};
use crate::conversation::{Conversation, SUITE, TEXT_BYTES};
use crate::machine;
use crate::relay::{Network, RelayProcess, Setup};
use crate::report::Row;
use crate::stats::{median, rounded};

/// Number of conversations that are prepared at the same time.
const PREPARED_AT_ONCE: usize = 16;
/// Sockets of a relay in addition to those that a scenario counts, for HTTP requests of the
/// preparation.
const OTHER_SOCKETS: u32 = 256;

/// Runs a scenario `--runs` times, each time on fresh relays. Returns the medians of its figures.
pub(crate) async fn run(scenario: Scenario, args: &Args, setup: &Setup) -> Result<Row> {
    let mut rows = Vec::new();
    for _ in 0..args.runs {
        let ran = run_once(scenario, args, setup).await;
        rows.push(ran.with_context(|| format!("running {}", scenario.name()))?);
    }
    Row::median(&rows).context("a scenario runs at least once")
}

async fn run_once(scenario: Scenario, args: &Args, setup: &Setup) -> Result<Row> {
    match scenario {
        Scenario::People => Box::pin(people::run(args, setup)).await,
        Scenario::Scale => Box::pin(scale::run(args, setup)).await,
        Scenario::Pairs => pairs::run(scenario, 1, args, setup).await,
        Scenario::Federation => {
            let relays = distant(args)?;
            ensure!(args.pairs >= relays - 1, "each of {relays} relays has to be in a pair: raise `--pairs`");
            pairs::run(scenario, relays, args, setup).await
        }
        Scenario::Latency => Box::pin(latency::run(scenario, 1, args, setup)).await,
        Scenario::Distance => Box::pin(latency::run(scenario, distant(args)?, args, setup)).await,
        Scenario::Offline => Box::pin(offline::run(args, setup)).await,
        Scenario::Kill => Box::pin(kill::run(args, setup)).await,
        Scenario::Cold => Box::pin(cold::run(args, setup)).await,
        Scenario::Idle => idle::run(args, setup).await,
        Scenario::Outage => Box::pin(outage::run(args, setup)).await,
        Scenario::Takeover => Box::pin(takeover::run(args, setup)).await,
        Scenario::DeadPeer => Box::pin(dead_peer::run(args, setup)).await,
        Scenario::Flood => Box::pin(flood::run(args, setup)).await,
        Scenario::Silent => Box::pin(silent::run(args, setup)).await,
        Scenario::Room => Box::pin(room::run(args, setup)).await,
        Scenario::Fanout => Box::pin(fanout::run(args, setup)).await,
        Scenario::Commit => Box::pin(commit::run(args, setup)).await,
        Scenario::Epochs => Box::pin(epochs::run(args, setup)).await,
        Scenario::Client => Box::pin(client::run(args, setup)).await,
        Scenario::Commands => Box::pin(commands::run(args, setup)).await,
        Scenario::File => Box::pin(file::run(args, setup)).await,
        Scenario::Lossy => Box::pin(lossy::run(args)).await,
        Scenario::Month => Box::pin(month::run(args, setup)).await,
        Scenario::Import => Box::pin(import::run(args, setup)).await,
        Scenario::Move => Box::pin(moving::run(args, setup)).await,
        Scenario::Directory => Box::pin(directory::run(args, setup)).await,
        Scenario::Media => Box::pin(media::run(args, setup)).await,
        Scenario::Calls => Box::pin(calls::run(args, setup)).await,
        Scenario::CallSetup => Box::pin(call_setup::run(args)).await,
        Scenario::Compare => Box::pin(compare::run(args, setup)).await,
    }
}

/// Returns the number of relays in a scenario between relays.
fn distant(args: &Args) -> Result<u32> {
    let relays = args.relays.unwrap_or(2);
    ensure!(relays >= 2, "with `--relays {relays}` no message leaves its relay: use 2 or more");
    Ok(relays)
}

/// Returns the settings that every scenario reports.
async fn settings(network: &Network, setup: &Setup) -> Result<Map<String, Value>> {
    let cores = if setup.pinned { "relays on 0, generator on 1" } else { "not pinned" };
    let mut settings = json!({
        "version": env!("CARGO_PKG_VERSION"),
        "tls": setup.tls,
        "durability": "answered after a flush of the disk",
        "disk_sync_ms": rounded(machine::sync_ms(network.folder()).await?, 2),
        "cores": cores,
    });
    if let Some(cluster) = &setup.cluster {
        settings["store"] = json!("PostgreSQL");
        settings["nodes"] = json!(cluster.nodes);
    }
    match settings {
        Value::Object(settings) => Ok(settings),
        _ => Ok(Map::new()),
    }
}

/// Adds the properties of the messages.
fn describe_messages(settings: &mut Map<String, Value>) {
    settings.insert("text_bytes".into(), json!(TEXT_BYTES));
    settings.insert("suite".into(), json!(SUITE.name()));
}

async fn home(relay: &RelayProcess) -> Result<RelayApi> {
    RelayApi::discover(relay.endpoint(), relay.domain()).await
}

/// Prepares conversations from users of the first relay to users of the other relays, or of the
/// same relay if it is the only one.
async fn conversations(network: &Network, count: u32) -> Result<Vec<Conversation>> {
    let (first, others) = network.relays().split_first().context("a scenario has relays")?;
    let alices = home(first).await?;
    let bobs = match others {
        [] => vec![alices.clone()],
        others => try_join_all(others.iter().map(home)).await?,
    };
    stream::iter((0..count).zip(bobs.iter().cycle()))
        .map(|(index, bobs)| {
            let (alices, bobs) = (alices.clone(), bobs.clone());
            async move {
                let opened = Conversation::open(&alices, &bobs, index).await;
                opened.with_context(|| format!("preparing pair {index}"))
            }
        })
        .buffer_unordered(PREPARED_AT_ONCE)
        .try_collect()
        .await
}

/// Converts KiB to MiB.
fn mib(kib: u64) -> Option<f64> {
    rounded(kib as f64 / 1024.0, 1)
}

/// The values of figures in several rounds.
#[derive(Default)]
struct Rounds(BTreeMap<String, Vec<f64>>);

impl Rounds {
    fn note(&mut self, figure: impl Into<String>, value: f64) {
        self.0.entry(figure.into()).or_default().push(value);
    }

    fn medians(self) -> impl Iterator<Item = (String, Value)> {
        self.medians_to(2)
    }

    /// Returns the medians with this many decimals.
    fn medians_to(self, digits: i32) -> impl Iterator<Item = (String, Value)> {
        self.0.into_iter().map(move |(figure, values)| (figure, json!(rounded(median(values), digits))))
    }
}

/// Registers somebody who uses a build of `posthouse`.
async fn cli_user(network: &Network, relay: usize, name: &str, program: &Path) -> Result<CliUser> {
    let (relay, home) = (&network.relays()[relay], network.folder().join(name));
    let user =
        CliUser::register_from(&format!("{name}@{}", relay.domain()), home, program.into(), &relay.url())
            .await?;
    // Tests tune the allocator, and users do not.
    user.set_variable("GLIBC_TUNABLES", "");
    Ok(user)
}
