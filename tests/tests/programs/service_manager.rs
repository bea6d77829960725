//! What the relay tells systemd.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{Network, until};
use tokio::net::UnixDatagram;

use super::faults::SmallDisk;

#[tokio::test]
async fn systemd_hears_that_the_relay_is_ready_works_and_stops() -> Result<()> {
    let mut network = Network::new()?;
    let disk = SmallDisk::mount(&network.add("a.localhost").await?.data(), 24)?;
    let path = network.folder().join("notify");
    let socket = UnixDatagram::bind(&path)?;
    let relay = network.relay("a.localhost");
    relay.set_variable("NOTIFY_SOCKET", path.to_str().context("a plain name")?);
    relay.set_variable("WATCHDOG_USEC", "200000");
    relay.start().await?;
    let next = async || -> Result<String> {
        let mut text = [0; 256];
        let len = tokio::time::timeout(Duration::from_secs(120), socket.recv(&mut text)).await??;
        Ok(String::from_utf8_lossy(&text[..len]).trim().to_owned())
    };
    for wanted in ["READY=1", "WATCHDOG=1", "WATCHDOG=1"] {
        let told = next().await?;
        ensure!(told == wanted, "{told} instead of {wanted}");
    }
    if let Some(disk) = &disk {
        // A full disk is no reason for a restart.
        let from = relay.log_length()?;
        disk.fill()?;
        until("the relay to notice the full disk", async || {
            let is_noticed = relay.has_logged(from, &["data is full"])?;
            while socket.try_recv(&mut [0; 256]).is_ok() {}
            Ok(is_noticed.then_some(()))
        })
        .await?;
        for _ in 0..2 {
            ensure!(next().await? == "WATCHDOG=1");
        }
    }
    relay.terminate().await?;
    while next().await? != "STOPPING=1" {}
    Ok(())
}
