//! An emulated wire: carries frames between two TAP devices, with delay, loss and cuts.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result};
use parking_lot::Mutex;
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use tokio::sync::mpsc;
use tokio::time::Instant;
use tokio_util::task::AbortOnDropHandle;
use tun_rs::{AsyncDevice, SyncDevice};

/// Maximum number of frames in transit in one direction. Further frames are lost, as in any queue.
const QUEUE: usize = 8192;
/// Size of the largest frame, in bytes.
const FRAME: usize = 64 * 1024;

/// Quality of a wire, the same in both directions.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct WireQuality {
    /// Time that a frame takes.
    pub delay: Duration,
    /// Share of lost frames: 0.05 is one in twenty.
    pub loss: f64,
    /// Drops all frames.
    pub cut: bool,
}

/// A wire between two devices. It is cut when it is dropped.
#[derive(Debug)]
pub struct Wire {
    quality: Arc<Mutex<WireQuality>>,
    _ways: Vec<AbortOnDropHandle<()>>,
}

impl Wire {
    /// Connects two devices. `seed` decides which frames are lost.
    pub(crate) fn between(a: SyncDevice, b: SyncDevice, seed: u64) -> Result<Self> {
        let device = |device| AsyncDevice::new(device).map(Arc::new).context("watching a TAP device");
        let (a, b) = (device(a)?, device(b)?);
        let quality = Arc::<Mutex<WireQuality>>::default();
        let mut ways = Vec::new();
        for (from, to, seed) in [(&a, &b, seed), (&b, &a, !seed)] {
            let (queue, waiting) = mpsc::channel(QUEUE);
            let dice = StdRng::seed_from_u64(seed);
            ways.push(tokio::spawn(take(Arc::clone(from), Arc::clone(&quality), dice, queue)));
            ways.push(tokio::spawn(hand_over(waiting, Arc::clone(to))));
        }
        Ok(Self { quality, _ways: ways.into_iter().map(AbortOnDropHandle::new).collect() })
    }

    /// Sets the quality of the wire from now on.
    pub fn set(&self, quality: WireQuality) {
        *self.quality.lock() = quality;
    }

    /// Drops all frames until [`restore`](Self::restore).
    pub fn cut(&self) {
        self.quality.lock().cut = true;
    }

    /// Carries frames again, with the same quality as before.
    pub fn restore(&self) {
        self.quality.lock().cut = false;
    }
}

struct Frame {
    due: Instant,
    bytes: Vec<u8>,
}

async fn take(
    from: Arc<AsyncDevice>,
    quality: Arc<Mutex<WireQuality>>,
    mut dice: StdRng,
    queue: mpsc::Sender<Frame>,
) {
    let mut buffer = vec![0; FRAME];
    // Receiving fails when the device has been removed with its namespace.
    while let Ok(length) = from.recv(&mut buffer).await {
        let WireQuality { delay, loss, cut } = *quality.lock();
        if cut || dice.random_bool(loss.clamp(0.0, 1.0)) {
            continue;
        }
        let frame = Frame { due: Instant::now() + delay, bytes: buffer[..length].to_vec() };
        // If the queue is full, the frame is lost.
        let _ = queue.try_send(frame);
    }
}

async fn hand_over(mut waiting: mpsc::Receiver<Frame>, to: Arc<AsyncDevice>) {
    while let Some(Frame { due, bytes }) = waiting.recv().await {
        tokio::time::sleep_until(due).await;
        // Sending fails while the device is down, as it is for a moment during setup.
        let _ = to.send(&bytes).await;
    }
}
