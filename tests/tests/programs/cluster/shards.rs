//! Shards move between nodes, and lag behind the owner, without a device noticing more than a pause.

use std::time::Duration;

use anyhow::{Result, bail, ensure};
use posthouse_spec::RoomId;
use posthouse_spec::client::{Delivery, Down};
use posthouse_spec::room::{Decided, Suite};

use super::fixture::{Cluster, NODES};
use super::link::Stall;
use super::load::Load;
use crate::api::DevicePair;
use crate::api::device::{TestDevice, read};

/// Time by which the shards get the owner's lane later than a device gets its answer.
const LAG: Duration = Duration::from_secs(3);

#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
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
#[ignore = "slow: `.ci/run --long cluster` runs it"]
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

        commit(&mut pair).await?;
        send(&mut pair, 1, b"at once").await?;
        receive(&mut pair, b"at once").await?;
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

#[tokio::test]
async fn messages_that_overtake_their_commit_between_shards_arrive_after_it_and_in_order() -> Result<()> {
    const TEXTS: [&[u8]; 3] = [b"one", b"two", b"three"];
    Cluster::test_with_shards(2, 1, async |cluster| {
        let holders = cluster.until_spread().await?;
        let (owner, behind) = (&cluster.nodes[holders[0]], &cluster.nodes[holders[2]]);
        let (alice, bob) =
            (cluster.register(holders[1], "alice", 1).await?, cluster.register(holders[2], "bob", 2).await?);
        let mut pair = Box::pin(DevicePair::of(alice, bob, RoomId::new([7; 32]), Suite::Classic)).await?;
        owner.link.stall(Stall::Process(behind.process.pid()));
        commit(&mut pair).await?;

        // While Bob's shard stores his message, Alice's messages queue up there as separate batches.
        behind.databases[0].delay(Duration::from_millis(300));
        let body = pair.at_bob.seal(&mut pair.bob.keys, b"slow")?;
        pair.bob.submit(&pair.at_bob, 1, body).await?;
        for (number, text) in (1..).zip(TEXTS) {
            send(&mut pair, number, text).await?;
        }
        ensure!(is_accepted(&mut pair.bob).await, "Bob's message was refused");
        behind.databases[0].delay(Duration::ZERO);
        owner.link.stall(Stall::Nobody);

        for text in TEXTS {
            receive(&mut pair, text).await?;
        }
        ensure!(!behind.process.has_logged(0, &["has moved the lane"])?, "the lane was interrupted");
        Ok(())
    })
    .await
}

/// Lets Alice renew her leaf.
async fn commit(DevicePair { alice, at_alice, .. }: &mut DevicePair) -> Result<()> {
    let commit = at_alice.renew(&mut alice.keys)?;
    let answer = alice.send_upload(&alice.sign_upload(at_alice, commit, Vec::new())?).await?.ok();
    at_alice.apply(&mut alice.keys, &read::<Decided>(&answer["decided"])?.commit)?;
    Ok(())
}

/// Sends a message from Alice, which must be accepted.
async fn send(DevicePair { alice, at_alice, .. }: &mut DevicePair, number: u64, text: &[u8]) -> Result<()> {
    let body = at_alice.seal(&mut alice.keys, text)?;
    alice.submit(at_alice, number, body).await?;
    ensure!(is_accepted(alice).await, "the committer was refused");
    Ok(())
}

/// Lets Bob apply commits until his next message, which must have this text.
async fn receive(DevicePair { bob, at_bob, .. }: &mut DevicePair, text: &[u8]) -> Result<()> {
    loop {
        match bob.next(|item| matches!(item, Delivery::Decided(_) | Delivery::Message(_))).await?.1 {
            Delivery::Decided(item) => drop(at_bob.apply(&mut bob.keys, &item.decided.commit)?),
            Delivery::Message(item) if at_bob.open(&mut bob.keys, &item.body)?.content == text => {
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
