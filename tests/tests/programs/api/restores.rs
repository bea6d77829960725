//! What devices are told after a relay was restored from a backup.

use anyhow::Result;
use posthouse_spec::client::delivery::{Delivery, Failure};
use posthouse_spec::room::Suite;
use posthouse_spec::{Number, RoomId};
use posthouse_tests::Network;

use super::DevicePair;
use super::device::TestDevice;
use crate::backups::backup;

/// Starts two relays that check their neighbours every second.
pub(super) async fn watchful_relays() -> Result<Network> {
    let mut network = Network::new()?;
    for domain in ["a.localhost", "b.localhost"] {
        let relay = network.add(domain).await?;
        relay.set_variable("POSTHOUSE_PEERS_CHECK_SECONDS", "1");
        relay.start().await?;
    }
    Ok(network)
}

#[tokio::test]
async fn both_sides_learn_of_a_restore_that_has_lost_their_only_room() -> Result<()> {
    let network = watchful_relays().await?;
    let (b, folder) = (network.relay("b.localhost"), network.folder().join("backup"));
    let alice = TestDevice::register(network.relay("a.localhost"), "alice").await?;
    let bob = TestDevice::register(b, "bob").await?;
    backup(b, "create", &folder).await?;
    let DevicePair { mut alice, mut bob, at_alice, .. } =
        Box::pin(DevicePair::of(alice, bob, RoomId::new([7; 32]), Suite::Classic)).await?;
    alice.submit(&at_alice, 1, b"will be lost".to_vec()).await?;
    bob.delivery().await?;
    b.terminate().await?;
    std::fs::remove_dir_all(b.data())?;
    backup(b, "restore", &folder).await?;
    // A backup of PostgreSQL, too, is restored into SQLite.
    b.use_postgres("")?;
    b.start().await?;

    // Nothing waits at a.localhost, and b.localhost does not know it any more.
    bob.connect().await?;
    for device in [&mut alice, &mut bob] {
        device.next(|item| matches!(item, Delivery::Restored(it) if it.relay.as_str() == b.domain())).await?;
    }
    alice.submit(&at_alice, 2, b"for a lost room".to_vec()).await?;
    alice.next(|item| matches!(item, Delivery::Notice(it) if (it.number, it.failure) == (Number(2), Failure::Lost))).await?;
    Ok(())
}
