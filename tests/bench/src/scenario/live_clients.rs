//! Real clients that stay connected, and a count of their traffic.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::Result;
use posthouse_client::{Client, Until};
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::sleep;

use super::client::User;

/// Interval at which a condition is checked again.
const LOOK: Duration = Duration::from_millis(250);

pub(super) async fn until(holds: impl AsyncFn() -> Result<bool>) -> Result<()> {
    while !holds().await? {
        sleep(LOOK).await;
    }
    Ok(())
}

/// Keeps users connected until the tasks are ended.
pub(super) fn connect<'a>(users: impl Iterator<Item = &'a User>) -> JoinSet<()> {
    let stay = |client: Client| async move {
        let (events, mut seen) = mpsc::channel(64);
        let ignore = async { while seen.recv().await.is_some() {} };
        drop(tokio::join!(client.sync(Until::Cancelled(Default::default()), events), ignore));
    };
    users.map(|user| stay(user.client.clone())).collect()
}

/// A proxy that counts the bytes of both directions.
pub(super) struct Meter {
    pub(super) url: String,
    bytes: Arc<AtomicU64>,
    _serving: JoinSet<()>,
}

impl Meter {
    pub(super) async fn start(relay: SocketAddr) -> Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let (url, bytes) = (format!("http://{}", listener.local_addr()?), Arc::<AtomicU64>::default());
        let counter = bytes.clone();
        let serve = async move {
            let mut connections = JoinSet::new();
            while let Ok((near, _)) = listener.accept().await {
                while connections.try_join_next().is_some() {}
                connections.spawn(carry(near, relay, counter.clone()));
            }
        };
        Ok(Self { url, bytes, _serving: JoinSet::from_iter([serve]) })
    }

    pub(super) fn bytes(&self) -> u64 {
        self.bytes.load(Ordering::Relaxed)
    }

    /// Waits until little more than pings passes.
    pub(super) async fn rest(&self) {
        const WINDOW: Duration = Duration::from_secs(3);
        const PING_BYTES: u64 = 8 * 1024;
        loop {
            let before = self.bytes();
            sleep(WINDOW).await;
            if self.bytes() - before < PING_BYTES {
                return;
            }
        }
    }
}

async fn carry(mut near: TcpStream, relay: SocketAddr, bytes: Arc<AtomicU64>) -> Result<()> {
    let mut far = TcpStream::connect(relay).await?;
    near.set_nodelay(true)?;
    far.set_nodelay(true)?;
    let (near, far) = (near.split(), far.split());
    tokio::try_join!(copy(near.0, far.1, &bytes), copy(far.0, near.1, &bytes)).map(drop)
}

async fn copy(
    mut from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    bytes: &AtomicU64,
) -> Result<()> {
    let mut piece = vec![0; 16 * 1024];
    while let length @ 1.. = from.read(&mut piece).await? {
        bytes.fetch_add(length as u64, Ordering::Relaxed);
        to.write_all(&piece[..length]).await?;
    }
    Ok(to.shutdown().await?)
}
