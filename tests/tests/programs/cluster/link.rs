//! A proxy before the port at which a node accepts the others. Unlike `Proxy`, it can stall the connections of one process, and
//! delay only what the node sends.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::time::Duration;
use std::{fs, io};

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{mpsc, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until};
use tokio_util::task::AbortOnDropHandle;

/// Maximum number of bytes that are read at once.
const PIECE: usize = 16 * 1024;
/// Maximum number of pieces that are held back in one direction. Then the sender has to wait.
const HELD_PIECES: usize = 256;
/// Attempts to find a connection in the system's table. A read may miss a row while others change.
const TABLE_READS: usize = 5;

/// Whose data is held back without a sign to either side, as a broken network does it.
#[derive(Debug, Clone, Copy, Default)]
pub(super) enum Stall {
    #[default]
    Nobody,
    /// The process with this id.
    Process(u32),
    Everybody,
}

#[derive(Default)]
struct State {
    target: Option<SocketAddr>,
    stall: Stall,
    delay: Duration,
}

pub(super) struct Link {
    address: SocketAddr,
    state: watch::Sender<State>,
    _task: AbortOnDropHandle<()>,
}

impl Link {
    pub(super) async fn new() -> io::Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let (address, (state, seen)) = (listener.local_addr()?, watch::channel(State::default()));
        let task = tokio::spawn(async move {
            let mut connections = JoinSet::new();
            loop {
                tokio::select! {
                    accepted = listener.accept() => if let Ok((near, _)) = accepted {
                        connections.spawn(carry(near, seen.clone()));
                    },
                    Some(_) = connections.join_next() => {}
                }
            }
        });
        Ok(Self { address, state, _task: AbortOnDropHandle::new(task) })
    }

    pub(super) fn address(&self) -> SocketAddr {
        self.address
    }

    /// Sets the target of new connections. `None` refuses them.
    pub(super) fn set_target(&self, target: Option<SocketAddr>) {
        self.state.send_modify(|state| state.target = target);
    }

    pub(super) fn stall(&self, stall: Stall) {
        self.state.send_modify(|state| state.stall = stall);
    }

    /// Delays all that the node sends through this link. What it receives passes at once.
    pub(super) fn delay(&self, delay: Duration) {
        self.state.send_modify(|state| state.delay = delay);
    }
}

async fn carry(mut near: TcpStream, state: watch::Receiver<State>) -> io::Result<()> {
    let Some(target) = state.borrow().target else { return Ok(()) };
    let mut far = TcpStream::connect(target).await?;
    near.set_nodelay(true)?;
    far.set_nodelay(true)?;
    let ports = (near.peer_addr()?.port(), near.local_addr()?.port());
    let ((near_read, near_write), (far_read, far_write)) = (near.split(), far.split());
    let there = pump(near_read, far_write, ports, state.clone(), || Duration::ZERO);
    let back = pump(far_read, near_write, ports, state.clone(), || state.borrow().delay);
    let (there, back) = tokio::join!(there, back);
    there.and(back)
}

/// Carries one direction of the connection that a node has opened between `ports`.
async fn pump(
    mut from: ReadHalf<'_>,
    mut to: WriteHalf<'_>,
    ports: (u16, u16),
    mut state: watch::Receiver<State>,
    delay: impl Fn() -> Duration,
) -> io::Result<()> {
    let (mut piece, mut is_of) = (vec![0; PIECE], HashMap::new());
    let mut passes = move |state: &State| match state.stall {
        Stall::Nobody => true,
        Stall::Process(pid) => !*is_of.entry(pid).or_insert_with(|| has_connection(pid, ports)),
        Stall::Everybody => false,
    };
    let (sender, mut held) = mpsc::channel(HELD_PIECES);
    let read = async move {
        loop {
            let length = from.read(&mut piece).await.unwrap_or(0);
            let is_open = state.wait_for(&mut passes).await.is_ok();
            let next = (Instant::now() + delay(), piece[..length].to_vec());
            if length == 0 || !is_open || sender.send(next).await.is_err() {
                return io::Result::Ok(());
            }
        }
    };
    let write = async move {
        while let Some((due, piece)) = held.recv().await {
            // A timer would wait for the next millisecond.
            if due > Instant::now() {
                sleep_until(due).await;
            }
            to.write_all(&piece).await?;
        }
        to.shutdown().await
    };
    tokio::try_join!(read, write).map(drop)
}

/// Checks whether a process has the TCP connection from one loopback port to another.
fn has_connection(pid: u32, (from, to): (u16, u16)) -> bool {
    let ends = format!(":{from:04X} 0100007F:{to:04X} ");
    let find = |_| {
        let table = fs::read_to_string("/proc/net/tcp").ok()?;
        let inode = table.lines().find(|line| line.contains(&ends))?.split_whitespace().nth(9)?;
        Some(format!("socket:[{inode}]"))
    };
    let Some(socket) = (0..TABLE_READS).find_map(find) else { return false };
    let mut files = fs::read_dir(format!("/proc/{pid}/fd")).into_iter().flatten().flatten();
    files.any(|file| fs::read_link(file.path()).is_ok_and(|link| link.as_os_str() == socket.as_str()))
}
