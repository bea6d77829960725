//! The tasks that move packets between the sockets and the switch.

use std::io::{self, IoSliceMut};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use quinn_udp::RecvMeta;
use socket2::SockRef;
use tokio::io::{
    AsyncBufReadExt as _, AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _, BufReader,
};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use crate::listeners::Listeners;
use crate::metric_names::count_drop;
use crate::outlets::{Datagrams, Outlets, Queued};
use crate::packet::{self, HEAD, MAX_PACKET};
use crate::shared::SharedSwitch;
use crate::switch::{Route, Via};

/// Interval between two sweeps of the switch.
const SWEEP: Duration = Duration::from_secs(30);
/// Maximum time that a stream stays open without an allocation, or without accepting data.
const STREAM_TIMEOUT: Duration = Duration::from_secs(10);
/// Pause after an error of a listening socket, such as a lack of file descriptors.
const RETRY: Duration = Duration::from_millis(100);
/// Number of buffers that one system call fills.
const BATCH: usize = 8;
/// Size of such a buffer, bytes. The system may join many packets of one sender in it.
const BATCH_BUFFER: usize = 64 * 1024;
/// Size of the system's buffer for sending on a stream, bytes. Late media is useless, so it is better dropped than queued.
const STREAM_BUFFER: usize = 128 * 1024;
/// Size of the buffer for reading from a stream, bytes.
const READ_BUFFER: usize = 4 * 1024;

/// A running TURN server. Clones share it. The UDP ports close when its tasks have ended and the last clone is dropped.
#[derive(Clone)]
pub struct TurnServer {
    switch: SharedSwitch,
    outlets: Arc<Outlets>,
    tasks: TaskTracker,
    stop: CancellationToken,
}

impl TurnServer {
    /// Serves the listeners until `stop` is cancelled.
    ///
    /// # Errors
    /// The system refuses an option of a socket.
    pub fn start(
        switch: SharedSwitch,
        listeners: Listeners,
        tasks: &TaskTracker,
        stop: &CancellationToken,
    ) -> io::Result<Self> {
        let sockets = listeners.udp.into_iter().map(Datagrams::new).collect::<io::Result<_>>()?;
        let listeners: Vec<_> =
            listeners.tcp.into_iter().map(TcpListener::from_std).collect::<io::Result<_>>()?;
        let outlets = Arc::new(Outlets::new(sockets));
        let server = Self { switch, outlets, tasks: tasks.clone(), stop: stop.clone() };
        for socket in 0..server.outlets.sockets.len() {
            server.spawn(server.clone().serve_udp(socket));
        }
        for listener in listeners {
            server.spawn(server.clone().accept(listener));
        }
        let switch = server.switch.clone();
        server.spawn(async move {
            loop {
                sleep(SWEEP).await;
                switch.sweep();
            }
        });
        Ok(server)
    }

    /// Checks whether a stream that begins with this byte is TURN. No HTTP request begins with it.
    #[must_use]
    pub fn is_first_byte(byte: u8) -> bool {
        byte == 0
    }

    /// Sets the options of a connection that carries TURN.
    ///
    /// # Errors
    /// The system refuses an option.
    pub fn configure(stream: &TcpStream) -> io::Result<()> {
        stream.set_nodelay(true)?;
        SockRef::from(stream).set_send_buffer_size(STREAM_BUFFER)
    }

    /// Starts to serve a client on a TCP or TLS connection.
    pub fn serve_stream(&self, stream: impl AsyncRead + AsyncWrite + Send + 'static, remote: SocketAddr) {
        let Some((id, queue)) = self.outlets.open(remote.ip()) else {
            count_drop("no-ticket");
            return;
        };
        let (server, route) = (self.clone(), Route { remote, via: Via::Stream(id) });
        self.spawn(async move {
            let (reader, writer) = tokio::io::split(stream);
            // Any error just ends the connection.
            tokio::select! {
                _ = server.read_stream(reader, id, route) => {}
                _ = write_stream(writer, queue) => {}
                () = server.until_unallocated(route) => {}
            }
            server.switch.disconnect(&route);
            server.outlets.close(id);
        });
    }

    fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        self.tasks.spawn(self.stop.clone().run_until_cancelled_owned(task));
    }

    fn handle(&self, from: Route, packet: &[u8]) {
        if let Some(transmit) = self.switch.receive(from, packet) {
            self.outlets.send(transmit);
        }
    }

    async fn serve_udp(self, socket: usize) {
        let mut memory = vec![0; BATCH * BATCH_BUFFER];
        let mut buffers: Vec<_> = memory.chunks_mut(BATCH_BUFFER).map(IoSliceMut::new).collect();
        let mut metas = [RecvMeta::default(); BATCH];
        loop {
            let filled = match self.outlets.sockets[socket].receive(&mut buffers, &mut metas).await {
                Ok(filled) => filled,
                Err(error) => {
                    tracing::debug!(%error, "cannot receive on the UDP port for calls");
                    sleep(RETRY).await;
                    continue;
                }
            };
            for (meta, buffer) in metas.iter().zip(&buffers).take(filled) {
                let from = Route { remote: meta.addr, via: Via::Udp { socket, local: meta.dst_ip } };
                for packet in buffer[..meta.len].chunks(meta.stride.max(1)) {
                    self.handle(from, packet);
                }
            }
            // More packets wait. The streams must write what they have got, or their queues would overflow.
            if filled == BATCH {
                tokio::task::yield_now().await;
            }
        }
    }

    async fn accept(self, listener: TcpListener) {
        loop {
            match listener.accept().await {
                Ok((stream, remote)) if Self::configure(&stream).is_ok() => self.serve_stream(stream, remote),
                Ok(_) => {}
                Err(error) => {
                    tracing::debug!(%error, "cannot accept a connection on the port for calls");
                    sleep(RETRY).await;
                }
            }
        }
    }

    async fn read_stream(&self, reader: impl AsyncRead + Unpin, id: u64, route: Route) -> io::Result<()> {
        let mut reader = BufReader::with_capacity(READ_BUFFER, reader);
        let (mut buffer, mut is_established) = (vec![0; MAX_PACKET], false);
        while !reader.fill_buf().await?.is_empty() {
            let mut head = [0; HEAD];
            reader.read_exact(&mut head).await?;
            let length = packet::length(head);
            let Some(padded) = buffer.get_mut(..length.next_multiple_of(4)) else {
                count_drop("too-large");
                break;
            };
            padded[..HEAD].copy_from_slice(&head);
            reader.read_exact(&mut padded[HEAD..]).await?;
            self.handle(route, &padded[..length]);
            // Each stream counts either against an account or against its address.
            if !packet::is_channel_data(&head) && is_established != self.switch.has_allocation(&route) {
                is_established = !is_established;
                if is_established {
                    self.outlets.establish(id);
                } else {
                    self.outlets.demote(id, route.remote.ip());
                }
            }
        }
        Ok(())
    }

    async fn until_unallocated(&self, route: Route) {
        loop {
            sleep(STREAM_TIMEOUT).await;
            if !self.switch.has_allocation(&route) {
                return;
            }
        }
    }
}

async fn write_stream(
    mut writer: impl AsyncWrite + Unpin,
    mut queue: mpsc::Receiver<Queued>,
) -> io::Result<()> {
    // One write for each packet, because some clients take only the first packet from a TLS record.
    while let Some(packet) = queue.recv().await {
        let write = async {
            writer.write_all(&packet.bytes).await?;
            writer.flush().await
        };
        timeout(STREAM_TIMEOUT, write).await??;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use posthouse_spec::Millis;
    use tokio::io::DuplexStream;
    use tokio::net::UdpSocket;
    use tokio::time::Instant;

    use super::*;
    use crate::client::{Client, Command, Event};
    use crate::outlets::MAX_NEWCOMERS_OF_ADDRESS;
    use crate::switch::Limits;
    use crate::test_bed::{account, device};

    fn server(listeners: Listeners) -> TurnServer {
        let switch = SharedSwitch::new(Limits::with_mbit(20, 200), Arc::new(|| Millis(1)));
        TurnServer::start(switch, listeners, &TaskTracker::new(), &CancellationToken::new()).unwrap()
    }

    struct StreamClient(DuplexStream, Client);

    impl StreamClient {
        /// Connects through a pipe of three bytes, which cuts every packet into pieces.
        fn connect(server: &TurnServer, client: Client) -> Self {
            let (ours, theirs) = tokio::io::duplex(3);
            server.serve_stream(theirs, (Ipv4Addr::LOCALHOST, 1).into());
            Self(ours, client)
        }

        async fn send(&mut self, command: Command<'_>) {
            self.0.write_all(&self.1.encode(command).unwrap()).await.unwrap();
        }

        async fn receive(&mut self) -> Event {
            let head = self.0.read_u32().await.unwrap().to_be_bytes();
            let mut rest = vec![0; Client::remaining_length(head)];
            self.0.read_exact(&mut rest).await.unwrap();
            self.1.decode(&[&head[..], &rest].concat()).unwrap()
        }

        async fn ask(&mut self, command: Command<'_>) -> Event {
            self.send(command).await;
            self.receive().await
        }

        async fn allocate(&mut self) -> SocketAddr {
            assert_eq!(self.ask(Command::Allocate).await, Event::Refused(401));
            let Event::Allocated(relayed) = self.ask(Command::Allocate).await else {
                panic!("no allocation")
            };
            assert_eq!(self.ask(Command::Permit(relayed)).await, Event::Done);
            relayed
        }

        /// Returns the virtual time until the server closes the stream.
        async fn closing(&mut self) -> Duration {
            let start = Instant::now();
            self.0.read_to_end(&mut Vec::new()).await.unwrap();
            start.elapsed()
        }
    }

    fn pair(server: &TurnServer) -> [StreamClient; 2] {
        let ticket = server.switch.issue(account(1), device(1)).unwrap();
        [(); 2].map(|()| StreamClient::connect(server, Client::new(&ticket)))
    }

    #[tokio::test(start_paused = true)]
    async fn a_stream_stays_open_only_while_it_has_an_allocation() {
        let server = server(Listeners::default());
        let [mut allocated, mut idle] = pair(&server);
        allocated.allocate().await;
        assert!(matches!(idle.ask(Command::Binding).await, Event::Reflected(_)));
        assert_eq!(idle.closing().await, STREAM_TIMEOUT);
        sleep(10 * STREAM_TIMEOUT).await;
        assert_eq!(allocated.ask(Command::Refresh(600)).await, Event::Done);
        server.switch.revoke(&account(1), None);
        assert!(allocated.closing().await <= STREAM_TIMEOUT);
    }

    #[tokio::test(start_paused = true)]
    async fn a_stream_is_cut_into_padded_packets_and_ends_at_an_oversized_one() {
        let server = server(Listeners::default());
        let [mut one, mut two] = pair(&server);
        let (at_one, at_two) = (one.allocate().await, two.allocate().await);
        assert_eq!(one.ask(Command::Bind(0x4000, at_two)).await, Event::Done);
        assert_eq!(two.ask(Command::Bind(0x4001, at_one)).await, Event::Done);
        let lengths = [0, 1, 2, 3, 4, MAX_PACKET - HEAD];
        for length in lengths {
            one.send(Command::Channel(0x4000, &vec![9; length])).await;
        }
        for length in lengths {
            assert_eq!(two.receive().await, Event::Channel(0x4001, vec![9; length]));
        }
        one.0.write_all(b"\x40\x00\x07\xfd").await.unwrap();
        assert_eq!(one.closing().await, Duration::ZERO);
        assert!(
            !server
                .switch
                .has_allocation(&Route { remote: (Ipv4Addr::LOCALHOST, 1).into(), via: Via::Stream(1) })
        );
        assert_eq!(two.ask(Command::Refresh(600)).await, Event::Done);
    }

    #[tokio::test(start_paused = true)]
    async fn a_stream_that_does_not_read_is_closed_and_delays_no_one() {
        let server = server(Listeners::default());
        let [mut sender, mut deaf] = pair(&server);
        let (_, at_deaf, start) = (sender.allocate().await, deaf.allocate().await, Instant::now());
        for _ in 0..300 {
            sender.send(Command::Send(at_deaf, b"sound")).await;
        }
        assert_eq!((sender.ask(Command::Refresh(600)).await, start.elapsed()), (Event::Done, Duration::ZERO));
        sleep(2 * STREAM_TIMEOUT).await;
        assert_eq!(deaf.closing().await, Duration::ZERO);
    }

    #[tokio::test(start_paused = true)]
    async fn a_stream_that_gives_up_its_allocation_counts_against_its_address_again() {
        let server = server(Listeners::default());
        let ticket = server.switch.issue(account(1), device(1)).unwrap();
        let mut streams = Vec::new();
        for _ in 0..=MAX_NEWCOMERS_OF_ADDRESS {
            let mut stream = StreamClient::connect(&server, Client::new(&ticket));
            stream.allocate().await;
            streams.push(stream);
        }
        for stream in &mut streams {
            assert_eq!(stream.ask(Command::Refresh(0)).await, Event::Done);
        }
        assert_eq!(streams[MAX_NEWCOMERS_OF_ADDRESS].closing().await, Duration::ZERO);
        assert_eq!(streams[0].closing().await, STREAM_TIMEOUT);
    }

    /// Linux would answer from 127.0.0.1, whichever loopback address was asked.
    #[tokio::test]
    async fn an_answer_comes_from_the_address_that_was_asked() {
        let has_ipv6 = std::net::UdpSocket::bind("[::1]:0").is_ok();
        for everywhere in ["0.0.0.0:0"].into_iter().chain(has_ipv6.then_some("[::]:0")) {
            let mut listeners = Listeners::default();
            let asked =
                SocketAddr::from(([127, 0, 0, 2], listeners.bind(everywhere.parse().unwrap()).unwrap()));
            let _server = server(listeners);
            let (socket, mut client) = (UdpSocket::bind("127.0.0.1:0").await.unwrap(), Client::default());
            socket.send_to(&client.encode(Command::Binding).unwrap(), asked).await.unwrap();
            let mut answer = [0; 128];
            let (length, from) = socket.recv_from(&mut answer).await.unwrap();
            assert_eq!(from, asked);
            assert_eq!(
                client.decode(&answer[..length]),
                Some(Event::Reflected(socket.local_addr().unwrap()))
            );
        }
    }
}
