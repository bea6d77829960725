//! What relayed voice calls cost a relay: its CPU time for a packet, in turns with coturn, and the latency of users who chat, in turns
//! without and with the calls.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Stdio;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use anyhow::{Context as _, Result, ensure};
use posthouse_load::{LoadClient, RelayApi};
use posthouse_relay_turn::ticket;
use posthouse_spec::Millis;
use posthouse_spec::cbor::Text;
use posthouse_spec::client::http::TicketResponse;
use posthouse_spec::turn::{TICKET_PATH, TurnTicket};
use posthouse_tests::until;
use serde_json::json;
use tokio::net::TcpStream;
use tokio::process::Child;
use tokio::time::sleep;

use super::{OTHER_SOCKETS, Rounds, conversations, describe_messages, home, settings};
use crate::args::{Args, Scenario};
use crate::machine;
use crate::paced_load::{PacedLoad, WARM_UP};
use crate::relay::{Network, ReservedPort, Setup};
use crate::report::Row;
use crate::stats::{median, rounded};
use crate::voice::{PAYLOAD, VoiceCalls};

/// Time in which the bodies of one sender must not repeat: far above any latency.
const DIFFER: Duration = Duration::from_secs(30);
/// Maximum length of a turn, seconds. The devices do not renew their permissions, which last five minutes.
const MAX_SECONDS: u64 = 240;
/// The secret with which tickets for coturn are signed.
const SECRET: &str = "only for this benchmark";

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    ensure!(args.seconds <= MAX_SECONDS, "a turn can last at most {MAX_SECONDS} s: lower `--seconds`");
    machine::check_open_files(u64::from((args.calls + args.pairs) * 2))?;
    let network = Network::start(&["a.localhost"], setup, args.pairs * 2 + OTHER_SOCKETS).await?;
    let relay = network.relays().first().context("the scenario has a relay")?;
    let mut settings = settings(&network, setup).await?;
    settings.insert("calls".into(), json!(args.calls));
    settings.insert("packet_bytes".into(), json!(PAYLOAD));
    settings.insert("pairs".into(), json!(args.pairs));
    settings.insert("rate_of_each".into(), json!(args.rate));
    settings.insert("seconds".into(), json!(args.seconds));
    describe_messages(&mut settings);
    let callers = Callers::register(home(relay).await?, args.calls).await?;
    let (time, mut figures) = (Duration::from_secs(args.seconds), Rounds::default());

    let coturn = Coturn::start(setup, network.folder()).await?;
    for _ in 0..args.rounds {
        let ours = cost(callers.call().await?, relay.pid()?, time, "relay", &mut figures).await?;
        if let Some(coturn) = &coturn {
            let theirs =
                cost(coturn.call(args.calls).await?, coturn.pid()?, time, "coturn", &mut figures).await?;
            figures.note("cpu_ratio_to_coturn", ours / theirs);
        }
    }
    drop(coturn);

    let mut load = PacedLoad::new(args.rate, args.rounds);
    for (index, conversation) in (0..).zip(conversations(&network, args.pairs).await?) {
        load.add(conversation, (index, args.pairs), DIFFER).await?;
    }
    let turns = args.rounds as usize * 2;
    for turn in 0..turns {
        let calls = if turn % 2 == 1 { Some(callers.call().await?) } else { None };
        load.run_for(WARM_UP).await?;
        load.measure(turn);
        load.run_for(time).await?;
        load.pause();
        if let Some(mut calls) = calls {
            let [sent, arrived] = calls.packets()?;
            figures.note("beside_arrived_percent", 100.0 * arrived as f64 / sent as f64);
        }
    }
    let mut found = load.finish().await?;
    found.describe(&mut settings, "p99_ms_alone", "p99_ms_beside");
    let [alone, beside] = [0, 1]
        .map(|first| median((first..turns).step_by(2).filter_map(|turn| found.percentile_ms(turn, 50))));
    settings.insert("p50_ms_alone".into(), json!(rounded(alone, 3)));
    settings.insert("p50_ratio".into(), json!(rounded(beside / alone, 3)));
    settings.extend(figures.medians());
    let mut row = Row::new(Scenario::Calls, settings);
    (row.p50_ms, row.p99_ms) = (rounded(beside, 3), rounded(found.with_ms(), 3));
    Ok(row.with_tally(&found.tally))
}

/// Returns the CPU time of a server for each packet that has arrived, microseconds.
async fn cost(
    mut calls: VoiceCalls,
    pid: u32,
    time: Duration,
    name: &str,
    figures: &mut Rounds,
) -> Result<f64> {
    sleep(WARM_UP).await;
    let (cpu, before) = (machine::cpu_seconds(pid)?, calls.packets()?);
    sleep(time).await;
    let (cpu, after) = (machine::cpu_seconds(pid)? - cpu, calls.packets()?);
    let [sent, arrived] = [0, 1].map(|at| (after[at] - before[at]) as f64);
    ensure!(arrived > 0.0, "the {name} has forwarded nothing");
    let micros = cpu * 1e6 / arrived;
    figures.note(format!("{name}_cpu_us_per_packet"), micros);
    figures.note(format!("{name}_packets_per_s"), arrived / time.as_secs_f64());
    figures.note(format!("{name}_arrived_percent"), 100.0 * arrived / sent);
    Ok(micros)
}

/// One account for each call, because the limits of an account would apply otherwise.
struct Callers {
    home: RelayApi,
    accounts: Vec<LoadClient>,
}

impl Callers {
    async fn register(home: RelayApi, count: u32) -> Result<Self> {
        let mut accounts = Vec::new();
        for index in 0..count {
            let mut account = LoadClient::register(&home, &format!("caller{index}")).await?;
            account.login().await?;
            accounts.push(account);
        }
        Ok(Self { home, accounts })
    }

    async fn call(&self) -> Result<VoiceCalls> {
        let mut urls = self.home.manifest().turn.iter().flat_map(|urls| urls.iter());
        let server = urls.find_map(|url| url.as_str().strip_prefix("turn:")?.strip_suffix("?transport=udp"));
        let server = server.context("the relay has no TURN server")?.parse()?;
        let (client, url) = (self.home.endpoint().client()?, self.home.endpoint().url(TICKET_PATH));
        let mut tickets = Vec::new();
        for account in &self.accounts {
            let answer = client.post(&url).bearer_auth(account.token()).send().await?.error_for_status()?;
            let TicketResponse { name, password } = answer.json().await?;
            tickets.push(TurnTicket { name: Text::new(name)?, password: Text::new(password)? });
        }
        VoiceCalls::start(server, &tickets).await
    }
}

/// A coturn on loopback, on the core of the relays.
struct Coturn {
    process: Child,
    address: SocketAddr,
}

impl Coturn {
    /// Returns `None` if coturn is not installed.
    async fn start(setup: &Setup, folder: &Path) -> Result<Option<Self>> {
        let Some(program) = machine::find("turnserver") else { return Ok(None) };
        let address = ReservedPort::hold()?.address;
        let options = "-n --no-cli --no-tls --no-dtls --no-rfc5780 --listening-ip=127.0.0.1 --relay-ip=127.0.0.1 \
                       --allow-loopback-peers --use-auth-secret --realm=bench --log-file=stdout --pidfile=coturn.pid \
                       --userdb=coturn.db";
        let mut command = setup.command(machine::RELAY_CORE, program);
        command.args(options.split(' ')).current_dir(folder).stdout(Stdio::null()).stderr(Stdio::null());
        command
            .args([format!("--listening-port={}", address.port()), format!("--static-auth-secret={SECRET}")]);
        let process = command.kill_on_drop(true).spawn().context("starting coturn")?;
        until("the start of coturn", async || Ok(TcpStream::connect(address).await.ok())).await?;
        sleep(WARM_UP).await;
        Ok(Some(Self { process, address }))
    }

    fn pid(&self) -> Result<u32> {
        self.process.id().context("coturn has ended")
    }

    async fn call(&self, count: u32) -> Result<VoiceCalls> {
        let now = Millis(SystemTime::now().duration_since(UNIX_EPOCH)?.as_millis().try_into()?);
        let tickets = (0..count).map(|_| ticket::sign(SECRET.as_bytes(), rand::random(), now));
        VoiceCalls::start(self.address, &tickets.collect::<Result<Vec<_>, _>>()?).await
    }
}
