//! The traffic of relayed voice calls, through any TURN server on this machine.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use posthouse_relay_turn::MAX_PACKET;
use posthouse_relay_turn::client::{Client, Command, Event};
use posthouse_spec::turn::TurnTicket;
use tokio::net::UdpSocket;
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval_at, timeout};

/// Size of an SRTP packet with 20 ms of Opus at 32 kbit/s, bytes.
pub(crate) const PAYLOAD: usize = 120;
/// Time between two packets of one device.
const PERIOD: Duration = Duration::from_millis(20);
/// The first channel number of TURN.
const CHANNEL: u16 = 0x4000;
/// Maximum time for the answer to a request.
const PATIENCE: Duration = Duration::from_secs(10);

/// Running calls. Dropping this ends their traffic.
pub(crate) struct VoiceCalls {
    counts: Arc<Counts>,
    devices: JoinSet<Result<()>>,
}

#[derive(Default)]
struct Counts {
    sent: AtomicU64,
    arrived: AtomicU64,
}

impl VoiceCalls {
    /// Starts one call for each ticket. Both of its devices have an allocation at `server`.
    pub(crate) async fn start(server: SocketAddr, tickets: &[TurnTicket]) -> Result<Self> {
        let mut ready = Vec::new();
        for ticket in tickets {
            let (mut caller, mut callee) =
                (Device::new(server, ticket).await?, Device::new(server, ticket).await?);
            let (here, there) = (caller.allocate().await?, callee.allocate().await?);
            caller.bind(there).await?;
            callee.bind(here).await?;
            ready.extend([caller, callee]);
        }
        let (counts, mut devices) = (Arc::<Counts>::default(), JoinSet::new());
        let (now, count) = (Instant::now(), u32::try_from(ready.len())?);
        for (index, device) in (0..count).zip(ready) {
            // The devices are spread over the period, so the load is even.
            devices.spawn(device.talk(now + PERIOD * index / count, Arc::clone(&counts)));
        }
        Ok(Self { counts, devices })
    }

    /// Returns how many packets have been sent, and how many have arrived.
    pub(crate) fn packets(&mut self) -> Result<[u64; 2]> {
        if let Some(ended) = self.devices.try_join_next() {
            ended??;
        }
        Ok([&self.counts.sent, &self.counts.arrived].map(|count| count.load(Ordering::Relaxed)))
    }
}

struct Device {
    socket: UdpSocket,
    client: Client,
}

impl Device {
    async fn new(server: SocketAddr, ticket: &TurnTicket) -> Result<Self> {
        // Each device has a loopback address of its own, because a server limits its answers to one address.
        static ADDRESS: AtomicU32 = AtomicU32::new(Ipv4Addr::new(127, 2, 0, 1).to_bits());
        let address = Ipv4Addr::from_bits(ADDRESS.fetch_add(1, Ordering::Relaxed));
        let socket = UdpSocket::bind((address, 0)).await?;
        socket.connect(server).await?;
        Ok(Self { socket, client: Client::new(ticket) })
    }

    async fn ask(&mut self, command: Command<'_>) -> Result<Event> {
        let mut buffer = [0; MAX_PACKET];
        self.socket.send(&self.client.encode(command).context("a request is short")?).await?;
        let answer = timeout(PATIENCE, self.socket.recv(&mut buffer)).await;
        let length = answer.context("the TURN server does not answer")??;
        self.client.decode(&buffer[..length]).context("the answer of the TURN server is malformed")
    }

    async fn allocate(&mut self) -> Result<SocketAddr> {
        // The first request only gets a nonce.
        self.ask(Command::Allocate).await?;
        match self.ask(Command::Allocate).await? {
            Event::Allocated(address) => Ok(address),
            other => bail!("the TURN server gives no allocation: {other:?}"),
        }
    }

    async fn bind(&mut self, peer: SocketAddr) -> Result<()> {
        let answer = self.ask(Command::Bind(CHANNEL, peer)).await?;
        ensure!(answer == Event::Done, "the TURN server binds no channel: {answer:?}");
        Ok(())
    }

    async fn talk(mut self, start: Instant, counts: Arc<Counts>) -> Result<()> {
        let packet =
            self.client.encode(Command::Channel(CHANNEL, &[0x80; PAYLOAD])).context("a payload is short")?;
        let (mut ticks, mut buffer) = (interval_at(start, PERIOD), [0; MAX_PACKET]);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
        loop {
            tokio::select! {
                _ = ticks.tick() => {
                    self.socket.send(&packet).await?;
                    counts.sent.fetch_add(1, Ordering::Relaxed);
                }
                length = self.socket.recv(&mut buffer) => {
                    let length = length?;
                    ensure!(buffer[..length] == packet[..], "a packet has changed on its way");
                    counts.arrived.fetch_add(1, Ordering::Relaxed);
                }
            }
        }
    }
}
