//! A large file between two relays, over a wire that loses frames, while every program is restarted.

use std::fs::{self, File};
use std::io::{Read as _, Write as _};
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use posthouse_internet::{Internet, SiteRelay, WireQuality};
use posthouse_tests::CliUser;
use rand::TryRng as _;
use rand::rngs::SysRng;
use serde_json::Value;
use tokio::io::{AsyncBufReadExt as _, BufReader, Lines};
use tokio::process::{Child, ChildStdout};

/// Environment variable with the size of the file, in MiB.
const SIZE: &str = "POSTHOUSE_FILE_MIB";
/// Default size of the file, in MiB.
const DEFAULT_MIB: u64 = 48;
/// Maximum bytes of IP packets that are sent for each byte of the file, with the lost ones. Loss and the headers of IP,
/// UDP and QUIC alone make 1.098.
const MOST: f64 = 1.1;
/// Size of the header of an Ethernet frame, bytes.
const ETHERNET_HEADER: u64 = 14;
/// Maximum size of what passes twice, in MiB. Up to 16 chunks of 1 MiB are on their way at once, and the restart of either relay loses
/// what has arrived of them. To begin again at any of the restarts would cost more.
const TWICE_MIB: u64 = 2 * 16;
/// The lowest value of `nice`.
const HIGHEST_PRIORITY: i32 = -20;
/// Maximum time without any progress.
const PATIENCE: Duration = Duration::from_secs(120);
/// Seconds for which a command tries to reach its relay.
const TIMEOUT: &str = "60";

fn size_mib() -> Result<u64> {
    match std::env::var(SIZE) {
        Ok(size) => size.parse().with_context(|| format!("{SIZE}={size} is not a number of MiB")),
        Err(_) => Ok(DEFAULT_MIB),
    }
}

async fn start_relay(internet: &mut Internet, domain: &str) -> Result<SiteRelay> {
    let site = internet.public_site()?;
    let mut relay = SiteRelay::create(internet, site, domain, "")?;
    relay.start().await?;
    Ok(relay)
}

fn text(path: &Path) -> Result<&str> {
    path.to_str().context("the test's folder has a name that is not UTF-8")
}

/// A running command that transfers a file.
struct TransferProcess {
    child: Child,
    lines: Lines<BufReader<ChildStdout>>,
}

impl TransferProcess {
    fn start(user: &CliUser, args: &[&str]) -> Result<Self> {
        let mut command = user.command(&[&["--timeout", TIMEOUT], args].concat());
        let mut child = command.stderr(Stdio::inherit()).spawn().context("starting a transfer")?;
        let output = child.stdout.take().context("the process has no standard output")?;
        Ok(Self { child, lines: BufReader::new(output).lines() })
    }

    async fn next(&mut self) -> Result<Option<Value>> {
        let line = tokio::time::timeout(PATIENCE, self.lines.next_line()).await;
        let line = line.context("the transfer makes no progress")??;
        line.map(|line| serde_json::from_str(&line).context("the output is not JSON")).transpose()
    }

    /// Waits until this share of the file is transferred.
    async fn reach(&mut self, share: f64) -> Result<()> {
        while let Some(line) = self.next().await? {
            let (done, total) = (line["done"].as_f64(), line["total"].as_f64());
            if done.zip(total).is_some_and(|(done, total)| done >= total * share) {
                return Ok(());
            }
        }
        bail!("the command ended before it had transferred {share} of the file")
    }

    /// Waits for the end of the command. Returns the line of this type, which it must print.
    async fn finish(mut self, name: &str) -> Result<Value> {
        let mut lines = Vec::new();
        while let Some(line) = self.next().await? {
            lines.extend((line["type"] != "transfer").then_some(line));
        }
        let status = self.child.wait().await?;
        let found = lines.iter().find(|line| line["type"] == name).cloned();
        found.with_context(|| format!("no `{name}` was printed ({status}): {lines:?}"))
    }
}

/// Bytes on the wire from one relay to another. What was sent includes what was lost.
struct Traffic {
    sent_packets: u64,
    sent_frames: u64,
    arrived_frames: u64,
}

impl Traffic {
    fn between(from: &SiteRelay, to: &SiteRelay) -> Result<Self> {
        let headers = from.site().sent_frame_count()? * ETHERNET_HEADER;
        let sent_frames = from.site().sent_bytes()?;
        Ok(Self {
            sent_packets: sent_frames - headers,
            sent_frames,
            arrived_frames: to.site().received_bytes()?,
        })
    }
}

fn write_random(path: &Path, mib: u64) -> Result<()> {
    let (mut file, mut part) = (File::create(path)?, vec![0; 1024 * 1024]);
    for _ in 0..mib {
        SysRng.try_fill_bytes(&mut part)?;
        file.write_all(&part)?;
    }
    Ok(())
}

fn are_equal(one: &Path, other: &Path) -> Result<bool> {
    let (mut one, mut other) = (File::open(one)?, File::open(other)?);
    if one.metadata()?.len() != other.metadata()?.len() {
        return Ok(false);
    }
    let (mut ours, mut theirs) = (vec![0; 1024 * 1024], vec![0; 1024 * 1024]);
    loop {
        let length = one.read(&mut ours)?;
        if length == 0 {
            return Ok(true);
        }
        other.read_exact(&mut theirs[..length])?;
        if ours[..length] != theirs[..length] {
            return Ok(false);
        }
    }
}

/// Returns the number of the message with this file, once it has arrived.
async fn received(user: &CliUser, from: &CliUser, name: &str) -> Result<u64> {
    let found = async || -> Result<Option<u64>> {
        let messages = user.ok(&["history", from.alias(), "--offline"]).await?;
        let message = messages.iter().find(|message| message["files"][0]["name"] == name);
        Ok(message.and_then(|message| message["local"].as_u64()))
    };
    user.listen_until(name, async || Ok(found().await?.is_some())).await?;
    found().await?.context("a message has a number")
}

#[test]
fn a_large_file_goes_on_after_every_restart() -> Result<()> {
    // A wire or a relay that waits for a core makes QUIC repeat packets. So this thread goes before the other tests, and with it
    // the threads and programs that it starts. Whoever may not do that may not make networks either.
    rustix::process::setpriority_process(None, HIGHEST_PRIORITY).ok();
    tokio::runtime::Runtime::new()?.block_on(transfer_with_restarts())
}

async fn transfer_with_restarts() -> Result<()> {
    let Some(mut internet) = Internet::open()? else { return Ok(()) };
    let mib = size_mib()?;
    let mut a = start_relay(&mut internet, "a.example").await?;
    let mut b = start_relay(&mut internet, "b.example").await?;
    let (alice, bob) = (a.register("alice").await?, b.register("bob").await?);
    alice.befriend(&bob).await?;
    a.site().wire().set(WireQuality { loss: 0.05, ..WireQuality::default() });
    let film = internet.folder().join("film.bin");
    write_random(&film, mib)?;

    let args = ["send", bob.alias(), "--original", "--file", text(&film)?];
    let sent = TransferProcess::start(&alice, &args)?.finish("sent").await?;
    ensure!(sent["state"] == "accepted", "the film was not sent: {sent}");
    let local = received(&bob, &alice, "film.bin").await?.to_string();

    let before = Traffic::between(&a, &b)?;
    let folder = internet.folder().join("saved");
    fs::create_dir(&folder)?;
    let args = ["save", &local, "--to", text(&folder)?];
    let mut saving = TransferProcess::start(&bob, &args)?;
    saving.reach(0.7).await?;
    a.stop().await?;
    a.start().await?;
    saving.reach(0.8).await?;
    b.stop().await?;
    b.start().await?;
    saving.reach(0.9).await?;
    saving.child.kill().await?;
    let saved = TransferProcess::start(&bob, &args)?.finish("saved").await?;
    let after = Traffic::between(&a, &b)?;

    let path = saved["path"].as_str().context("no path was printed")?;
    ensure!(are_equal(Path::new(path), &film)?, "{path} differs from what was sent");
    let size = (mib * 1024 * 1024) as f64;
    let packets = after.sent_packets - before.sent_packets;
    let arrived = after.arrived_frames - before.arrived_frames;
    for (what, bytes) in [
        ("IP packets sent", packets),
        ("Ethernet frames sent", after.sent_frames - before.sent_frames),
        ("Ethernet frames arrived", arrived),
    ] {
        println!("{what}: {bytes} bytes for {mib} MiB, {:.4} times the file", bytes as f64 / size);
    }
    let (share, most) = (packets as f64 / size, MOST * (1.0 + TWICE_MIB as f64 / mib as f64));
    ensure!(share <= most, "{share:.4} times the file was sent, instead of at most {most:.4}");
    let (share, most) = (arrived as f64 / size, MOST + TWICE_MIB as f64 / mib as f64);
    ensure!(share <= most, "{share:.4} times the file arrived, instead of at most {most:.4}");
    Ok(())
}
