//! Small runs, and a comparison of the scenario's frames with those of real clients.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use clap::Parser as _;
use posthouse_client::{Conversation, Event, Until};
use posthouse_spec::client::Up;
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{Alias, Cbor as _};
use posthouse_tests::Programs;
use posthouse_tests::postgres::PostgresServer;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::*;
use crate::cluster::Cluster;
use crate::conversation::TEXT_BYTES;
use crate::scenario::client::{User, acquaint};

fn setup() -> Setup {
    let program = Programs::build_relay().expect("a relay");
    Setup { program, pinned: false, tls: false, limits_loopback: false, many_files: false, cluster: None }
}

fn small(more: &[&str]) -> Args {
    let words = "posthouse-bench people --population 20 --per-second 40 --seconds 2";
    Args::parse_from(words.split(' ').chain(more.iter().copied()))
}

#[tokio::test]
async fn people_at_two_relays_get_every_message_and_receipt_in_each_round() {
    let (args, setup) = (small(&["--relays", "2", "--rounds", "2"]), Setup { tls: true, ..setup() });
    let row = Box::pin(run(&args, &setup)).await.expect("figures");
    assert!(row.delivered_per_s > Some(0.0) && !row.is_broken(), "{row:?}");
    for figure in ["relay_cpu_us_per_message", "database_cpu_us_per_message", "receipts_arrived_per_message"]
    {
        assert!(row.settings[figure].as_f64() > Some(0.0), "{figure}: {row:?}");
    }
    assert!(row.settings["statements_per_message"].is_null());
}

#[tokio::test]
async fn statements_of_two_builds_are_counted_on_postgresql() -> Result<()> {
    let Some(mut server) = PostgresServer::start().await? else { return Ok(()) };
    server.sql("ALTER SYSTEM SET shared_preload_libraries = pg_stat_statements").await?;
    server.sql("ALTER SYSTEM SET fsync = off").await?;
    server.restart(None).await?;
    server.sql("CREATE EXTENSION pg_stat_statements").await?;
    server.sql("GRANT EXECUTE ON FUNCTION pg_stat_statements_reset TO posthouse").await?;
    let setup = Setup { cluster: Some(Cluster { url: server.url(), nodes: 2 }), ..setup() };
    let args = small(&["--rounds", "1", "--baseline-relay", &setup.program.to_string_lossy()]);
    let row = Box::pin(run(&args, &setup)).await?;
    for figure in ["statements_per_message", "baseline_statements_per_message", "database_cpu_us_per_message"]
    {
        assert!(row.settings[figure].as_f64() > Some(0.0), "{figure}: {row:?}");
    }
    Ok(())
}

#[tokio::test]
async fn a_message_of_the_scenario_has_the_frames_of_one_between_real_clients() -> Result<()> {
    let network = Network::start(&["a.localhost"], &setup(), OTHER_SOCKETS).await?;
    let tap = Tap::start(network.relays()[0].endpoint().address).await?;
    let real = timeout(Duration::from_secs(240), Box::pin(real_frames(&network, &tap))).await??;

    let homes = [RelayApi::at(&tap.url, "a.localhost").await?];
    let mut population = Population::new(lines(&homes, 1).await?);
    // The first message comes with the invitation.
    population.send_one().await?;
    tap.take();
    population.send_one().await?;
    assert_eq!(tap.take(), real, "left: the scenario; right: real clients");
    let kinds: Vec<_> = real.iter().map(|(kind, _)| *kind).collect();
    assert_eq!(kinds, ["ack", "message", "receipt", "receipt", "typing"]);
    Ok(())
}

/// Returns the frames that two connected clients send for a message that is typed, sent, and later read.
async fn real_frames(network: &Network, tap: &Tap) -> Result<Vec<Frame>> {
    let register = async |name: &str| {
        let alias: Alias = format!("{name}@a.localhost").parse()?;
        User::register_at(network.folder(), alias, &tap.url).await
    };
    let (alice, bob) = (register("alice").await?, register("bob").await?);
    acquaint(&alice, &bob).await?;
    let mut syncs = JoinSet::new();
    let [mut at_alice, mut at_bob] = [&alice, &bob].map(|user| {
        let (client, (events, seen)) = (user.client.clone(), mpsc::channel(1024));
        syncs.spawn(async move { drop(client.sync(Until::Cancelled(Default::default()), events).await) });
        seen
    });
    for events in [&mut at_alice, &mut at_bob] {
        event(events, |event| matches!(event, Event::CaughtUp)).await?;
    }
    // The first message leaves nothing of the acquaintance under way. It has no typing, because a notification is not repeated
    // within three seconds.
    for is_typed in [false, true] {
        tap.take();
        if is_typed {
            alice.client.typing(&Conversation::With(bob.alias.clone()), true).await?;
        }
        let local = alice.client.send(&bob.alias, &"x".repeat(TEXT_BYTES)).await?.local;
        event(&mut at_alice, |event| matches!(event, Event::Receipt(told) if told.delivered == local))
            .await?;
        bob.client.mark_chat_read(&Conversation::With(alice.alias.clone()), None).await?;
        event(&mut at_alice, |event| matches!(event, Event::Receipt(told) if told.read == local)).await?;
    }
    Ok(tap.take())
}

async fn event(events: &mut mpsc::Receiver<Event>, is_it: impl Fn(&Event) -> bool) -> Result<()> {
    while !is_it(&events.recv().await.context("a client has stopped")?) {}
    Ok(())
}

/// The kind of a frame, and the size of its body.
type Frame = (&'static str, usize);

/// A proxy that notes the frames that devices send.
struct Tap {
    url: String,
    frames: Arc<Mutex<Vec<Frame>>>,
    _serving: JoinSet<()>,
}

impl Tap {
    async fn start(relay: SocketAddr) -> Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let (url, frames) =
            (format!("http://{}", listener.local_addr()?), Arc::<Mutex<Vec<Frame>>>::default());
        let noted = frames.clone();
        let serve = async move {
            let mut directions = JoinSet::new();
            while let Ok((near, _)) = listener.accept().await {
                let far = TcpStream::connect(relay).await.expect("the relay listens");
                let ((from_device, mut to_device), (mut from_relay, to_relay)) =
                    (near.into_split(), far.into_split());
                directions.spawn(carry(BufReader::new(from_device), to_relay, noted.clone()));
                directions.spawn(async move {
                    tokio::io::copy(&mut from_relay, &mut to_device).await?;
                    anyhow::Ok(())
                });
            }
        };
        Ok(Self { url, frames, _serving: JoinSet::from_iter([serve]) })
    }

    /// Returns the frames since the last call, sorted.
    fn take(&self) -> Vec<Frame> {
        let mut frames = std::mem::take(&mut *self.frames.lock().unwrap());
        frames.sort_unstable();
        frames
    }
}

/// Forwards what a device sends. If that is a WebSocket (RFC 6455, section 5.2), it notes each frame first.
async fn carry(
    mut from: BufReader<OwnedReadHalf>,
    mut to: OwnedWriteHalf,
    frames: Arc<Mutex<Vec<Frame>>>,
) -> Result<()> {
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") && from.read_line(&mut head).await? > 0 {}
    to.write_all(head.as_bytes()).await?;
    if !head.starts_with("GET /v1/socket") {
        tokio::io::copy(&mut from, &mut to).await?;
        return Ok(());
    }
    loop {
        let mut raw = vec![from.read_u8().await?, from.read_u8().await?];
        let mut len = usize::from(raw[1] & 0x7f);
        anyhow::ensure!(len < 127, "no frame of this test is that large");
        if len == 126 {
            let long = from.read_u16().await?;
            raw.extend(long.to_be_bytes());
            len = long.into();
        }
        let mut masked = vec![0_u8; 4 + len];
        from.read_exact(&mut masked).await?;
        if raw[0] & 0x0f == 2 {
            let (mask, payload) = masked.split_at(4);
            let bytes: Vec<u8> =
                payload.iter().zip(mask.iter().cycle()).map(|(byte, mask)| byte ^ mask).collect();
            frames.lock().unwrap().extend(describe(Up::from_cbor(&bytes)?));
        }
        to.write_all(&[raw, masked].concat()).await?;
    }
}

fn describe(frame: Up) -> Option<Frame> {
    match frame {
        Up::Submit(submit) => Some(("message", submit.body.len())),
        Up::Ack(_) => Some(("ack", 0)),
        Up::Slot(slot) if slot.kind == SlotKind::Receipts => Some(("receipt", slot.body.len())),
        Up::Ephemeral(ephemeral) => Some(("typing", ephemeral.body.len())),
        // These follow the clock and the connections, not the messages.
        Up::Slot(_) | Up::Hello(_) => None,
    }
}
