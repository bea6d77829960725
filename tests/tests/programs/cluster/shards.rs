//! Shards move between nodes, and lag behind the owner, without a device noticing more than a pause.

use std::time::Duration;

use anyhow::{Result, bail, ensure};
use posthouse_spec::RoomId;
use posthouse_spec::client::{Delivery, Down};
use posthouse_spec::room::{Decided, Suite};

use super::fixture::{Cluster, NODES};
use super::load::Load;
use crate::api::DevicePair;
use crate::api::device::{TestDevice, read};

/// Time by which the shards get the owner's lane later than a device gets its answer.
const LAG: Duration = Duration::from_secs(3);

#[tokio::test]
async fn shards_spread_over_nodes_that_leave_and_join_while_sockets_stay_open() -> Result<()> {
    Cluster::test_with_shards(4, 1, async |cluster| {
        let mut load = Box::pin(Load::start_between(cluster, 50, [[1, 2], [3, 4], [4, 1]])).await?;
        let holders = cluster.until_spread().await?;
        for leaver in [(holders[0] + 1) % NODES, holders[0]] {
            let before = load.mark();
            cluster.nodes[leaver].process.terminate().await?;
            cluster.until_spread().await?;
            load.survives("the stop of a node", &before, leaver).await?;

            let before = load.mark();
            cluster.nodes[leaver].start().await?;
            cluster.until_spread().await?;
            load.survives("the start of a node", &before, leaver).await?;
        }
        load.finish().await
    })
    .await
}

#[tokio::test]
async fn a_late_lane_of_the_owner_refuses_no_committer_and_lets_no_revoked_device_pass() -> Result<()> {
    Cluster::test_with_shards(2, 1, async |cluster| {
        // Each part has a node of its own, and each socket is at its shard.
        let holders = cluster.until_spread().await?;
        let owner = &cluster.nodes[holders[0]];
        let (alice, bob) =
            (cluster.register(holders[1], "alice", 1).await?, cluster.register(holders[2], "bob", 2).await?);
        let mut pair = Box::pin(DevicePair::of(alice, bob, RoomId::new([7; 32]), Suite::Classic)).await?;
        pair.alice.url = owner.process.http_url();
        pair.alice.link_another().await?;
        owner.link.delay(LAG);

        Box::pin(commit_and_send(&mut pair)).await?;
        let DevicePair { mut alice, mut bob, mut at_alice, mut at_bob } = pair;
        let body = at_alice.seal(&mut alice.keys, b"after the revocation")?;
        alice.revoke().await?;
        if alice.submit(&at_alice, 2, body).await.is_ok() {
            ensure!(!is_accepted(&mut alice).await, "a revoked device has sent a message");
        }

        let body = at_bob.seal(&mut bob.keys, b"after the suspension")?;
        owner.process.admin(&["accounts", "suspend", "bob", "--reason", "A test."]).await?;
        if bob.submit(&at_bob, 1, body).await.is_ok() {
            ensure!(!is_accepted(&mut bob).await, "a suspended account has sent a message");
        }
        Ok(())
    })
    .await
}

/// Alice commits, and sends in the new epoch as soon as she has the decision. Bob must get the commit first.
async fn commit_and_send(DevicePair { alice, bob, at_alice, at_bob }: &mut DevicePair) -> Result<()> {
    let commit = at_alice.renew(&mut alice.keys)?;
    let answer = alice.send_upload(&alice.sign_upload(at_alice, commit, Vec::new())?).await?.ok();
    at_alice.apply(&mut alice.keys, &read::<Decided>(&answer["decided"])?.commit)?;
    let body = at_alice.seal(&mut alice.keys, b"at once")?;
    alice.submit(at_alice, 1, body).await?;
    ensure!(is_accepted(alice).await, "the committer was refused");
    loop {
        match bob.next(|item| matches!(item, Delivery::Decided(_) | Delivery::Message(_))).await?.1 {
            Delivery::Decided(item) => drop(at_bob.apply(&mut bob.keys, &item.decided.commit)?),
            Delivery::Message(item) if at_bob.open(&mut bob.keys, &item.body)?.content == b"at once" => {
                return Ok(());
            }
            other => bail!("Bob got {other:?}"),
        }
    }
}

/// Waits for the answer to a submit, or for the end of the socket.
async fn is_accepted(device: &mut TestDevice) -> bool {
    loop {
        match device.frame().await {
            Ok(Down::Accepted(_)) => return true,
            Ok(Down::Refused(_)) | Err(_) => return false,
            Ok(_) => {}
        }
    }
}
