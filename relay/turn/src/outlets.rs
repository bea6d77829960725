//! The ways out: the UDP sockets, and a queue for each stream. Sending never waits. A packet that does not fit is dropped, as a
//! router would drop it.

use std::collections::VecDeque;
use std::io::{self, IoSliceMut};
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use foldhash::HashMap;
use parking_lot::Mutex;
use posthouse_federation::rate_limit::subnet;
use quinn_udp::{RecvMeta, UdpSocketState};
use tokio::io::Interest;
use tokio::net::UdpSocket;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};

use crate::metric_names::count_drop;
use crate::switch::{Transmit, Via};

/// Maximum number of packets that wait for one stream. A key frame fits.
const MAX_QUEUED: usize = 128;
/// Number of packets that may always wait for a stream, so that slow streams cannot silence the others.
const ALWAYS_QUEUED: usize = 4;
/// Maximum size of all further packets that wait, for all streams together, bytes.
const MAX_BACKLOG: usize = 32 * 1024 * 1024;
/// Maximum number of streams without an allocation. A further one displaces the oldest.
const MAX_NEWCOMERS: usize = 512;
/// Maximum number of streams without an allocation from one address. A further one is refused.
pub(crate) const MAX_NEWCOMERS_OF_ADDRESS: usize = 100;

/// A UDP socket that reports the local address of each packet, and can send from it.
pub(crate) struct Datagrams {
    socket: UdpSocket,
    state: UdpSocketState,
}

impl Datagrams {
    pub(crate) fn new(socket: std::net::UdpSocket) -> io::Result<Self> {
        let state = UdpSocketState::new((&socket).into())?;
        Ok(Self { socket: UdpSocket::from_std(socket)?, state })
    }

    /// Waits for packets, and returns the number of buffers that are filled.
    pub(crate) async fn receive(
        &self,
        buffers: &mut [IoSliceMut<'_>],
        metas: &mut [RecvMeta],
    ) -> io::Result<usize> {
        self.socket
            .async_io(Interest::READABLE, || self.state.recv((&self.socket).into(), buffers, metas))
            .await
    }

    fn send(&self, destination: SocketAddr, src_ip: Option<IpAddr>, contents: &[u8]) -> io::Result<()> {
        let transmit = quinn_udp::Transmit { destination, ecn: None, contents, segment_size: None, src_ip };
        self.state.try_send((&self.socket).into(), &transmit)
    }
}

/// A packet that waits for its stream.
pub(crate) struct Queued {
    pub(crate) bytes: Vec<u8>,
    _backlog: Option<OwnedSemaphorePermit>,
}

pub(crate) struct Outlets {
    pub(crate) sockets: Vec<Datagrams>,
    /// One permit for each byte of [`MAX_BACKLOG`].
    backlog: Arc<Semaphore>,
    streams: Mutex<Streams>,
}

#[derive(Default)]
struct Streams {
    last: u64,
    /// Removing a queue ends its stream.
    queues: HashMap<u64, mpsc::Sender<Queued>>,
    /// The streams that have no allocation, with their networks, oldest first.
    newcomers: VecDeque<(u64, IpAddr)>,
}

impl Streams {
    /// Returns whether the stream may stay.
    fn add_newcomer(&mut self, id: u64, from: IpAddr) -> bool {
        let from = subnet(from);
        if self.newcomers.iter().filter(|(_, other)| *other == from).count() >= MAX_NEWCOMERS_OF_ADDRESS {
            self.queues.remove(&id);
            return false;
        }
        if self.newcomers.len() >= MAX_NEWCOMERS
            && let Some((oldest, _)) = self.newcomers.pop_front()
        {
            self.queues.remove(&oldest);
        }
        self.newcomers.push_back((id, from));
        true
    }
}

impl Outlets {
    pub(crate) fn new(sockets: Vec<Datagrams>) -> Self {
        Self { sockets, backlog: Arc::new(Semaphore::new(MAX_BACKLOG)), streams: Mutex::default() }
    }

    pub(crate) fn send(&self, Transmit { to, bytes }: Transmit) {
        let is_sent = match to.via {
            Via::Udp { socket, local } => {
                self.sockets.get(socket).is_some_and(|socket| socket.send(to.remote, local, &bytes).is_ok())
            }
            Via::Stream(id) => self.enqueue(id, bytes).is_some(),
        };
        if !is_sent {
            count_drop("not-sent");
        }
    }

    fn enqueue(&self, id: u64, bytes: Vec<u8>) -> Option<()> {
        let streams = self.streams.lock();
        let queue = streams.queues.get(&id)?;
        let backlog = if MAX_QUEUED - queue.capacity() < ALWAYS_QUEUED {
            None
        } else {
            Some(
                Arc::clone(&self.backlog)
                    .try_acquire_many_owned(u32::try_from(bytes.capacity()).ok()?)
                    .ok()?,
            )
        };
        queue.try_send(Queued { bytes, _backlog: backlog }).ok()
    }

    /// Registers a new stream, and returns its number and its queue. Returns `None` if its address has too many.
    pub(crate) fn open(&self, from: IpAddr) -> Option<(u64, mpsc::Receiver<Queued>)> {
        let mut streams = self.streams.lock();
        streams.last += 1;
        let (id, (sender, receiver)) = (streams.last, mpsc::channel(MAX_QUEUED));
        streams.queues.insert(id, sender);
        streams.add_newcomer(id, from).then_some((id, receiver))
    }

    /// Records that a stream has given up its allocation. It ends if its address has too many without one.
    pub(crate) fn demote(&self, id: u64, from: IpAddr) {
        self.streams.lock().add_newcomer(id, from);
    }

    /// Records that a stream has an allocation, and so counts against an account.
    pub(crate) fn establish(&self, id: u64) {
        self.streams.lock().newcomers.retain(|(other, _)| *other != id);
    }

    pub(crate) fn close(&self, id: u64) {
        self.establish(id);
        self.streams.lock().queues.remove(&id);
    }
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;
    use crate::switch::Route;

    fn address(number: usize) -> IpAddr {
        Ipv4Addr::from(u32::try_from(number).unwrap()).into()
    }

    #[test]
    fn one_address_has_few_streams_without_an_allocation() {
        let outlets = Outlets::new(Vec::new());
        let ids: Vec<u64> =
            (0..MAX_NEWCOMERS_OF_ADDRESS).map(|_| outlets.open(address(1)).unwrap().0).collect();
        assert!(outlets.open(address(1)).is_none() && outlets.open(address(2)).is_some());
        outlets.establish(ids[0]);
        outlets.close(ids[1]);
        assert_eq!([(); 3].map(|()| outlets.open(address(1)).is_some()), [true, true, false]);
    }

    #[test]
    fn a_new_stream_displaces_the_oldest_without_an_allocation() {
        let outlets = Outlets::new(Vec::new());
        let (id, established) = outlets.open(address(0)).unwrap();
        outlets.establish(id);
        let queues: Vec<_> =
            (0..=MAX_NEWCOMERS).map(|number| outlets.open(address(number)).unwrap().1).collect();
        assert!(queues[0].is_closed() && !queues[1].is_closed() && !established.is_closed());
    }

    #[test]
    fn slow_streams_share_one_backlog_and_silence_no_other() {
        let outlets = Outlets::new(Vec::new());
        let fill = |number| {
            let (id, queue) = outlets.open(address(number)).unwrap();
            let to = Route { remote: SocketAddr::new(address(number), 1), via: Via::Stream(id) };
            for _ in 0..MAX_QUEUED {
                outlets.send(Transmit { to, bytes: vec![0; 2048] });
            }
            queue
        };
        let slow: Vec<_> = (0..256).map(fill).collect();
        assert_eq!(slow.iter().map(|queue| (queue.len() - ALWAYS_QUEUED) * 2048).sum::<usize>(), MAX_BACKLOG);
        assert_eq!(fill(256).len(), ALWAYS_QUEUED);
        drop(slow);
        assert_eq!(fill(257).len(), MAX_QUEUED);
    }

    #[test]
    fn a_full_queue_drops_packets() {
        let outlets = Outlets::new(Vec::new());
        let (id, queue) = outlets.open(address(1)).unwrap();
        let to = Route { remote: SocketAddr::new(address(1), 1), via: Via::Stream(id) };
        for _ in 0..2 * MAX_QUEUED {
            outlets.send(Transmit { to, bytes: vec![0; 4] });
        }
        assert_eq!(queue.len(), MAX_QUEUED);
    }
}
