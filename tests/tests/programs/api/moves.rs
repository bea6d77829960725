//! What relays do for an account that moves, and for a room whose hub is gone.

use anyhow::{Result, ensure};
use posthouse_crypto::Account;
use posthouse_crypto::room::member::CommitContents;
use posthouse_spec::RoomId;
use posthouse_spec::account::AccountRecord;
use posthouse_spec::client::Delivery;
use posthouse_spec::room::{RelayRef, RoomContext, Suite};
use posthouse_tests::{Network, until};

use super::device::{TestDevice, read};
use super::restores::watchful_relays;
use super::{DevicePair, text};

const SUITE: Suite = Suite::Classic;

/// Returns Alice's group at a.localhost, with Bob of b.localhost.
async fn group(network: &Network) -> Result<DevicePair> {
    let mut alice = TestDevice::register(network.relay("a.localhost"), "alice").await?;
    let mut bob = TestDevice::register(network.relay("b.localhost"), "bob").await?;
    bob.stock(SUITE, 1).await?;
    bob.connect().await?;
    let mut at_alice = alice.create_group(RoomId::new([7; 32]), SUITE).await?;
    let claimed = alice.claim(&bob, SUITE).await?;
    alice.invite(&mut at_alice, &bob, &claimed).await?.ok();
    at_alice.merge_own(&mut alice.keys)?;
    let at_bob = bob.join().await?;
    Ok(DevicePair { alice, bob, at_alice, at_bob })
}

#[tokio::test]
async fn the_only_owner_moves_to_a_new_relay_to_a_follower_and_back_to_the_hub() -> Result<()> {
    let mut network = Network::with_two_relays().await?;
    network.start("c.localhost").await?;
    let DevicePair { mut alice, mut bob, mut at_alice, mut at_bob } = Box::pin(group(&network)).await?;
    for (home, number) in ["c.localhost", "b.localhost", "a.localhost", "c.localhost"].into_iter().zip(1..) {
        let (former, leaves) =
            (alice.account.home().clone(), vec![at_alice.move_claim(alice.key(), &home.parse()?)?]);
        alice.move_to(network.relay(home)).await?;
        alice.stock(SUITE, 1).await?;
        alice.connect().await?;
        bob.next(|item| matches!(item, Delivery::Account(told) if told.seq == alice.account.seq())).await?;
        for path in [
            format!("/v1/aliases/alice@{former}"),
            format!("/v1/accounts/{}?home={former}", alice.account.id()),
        ] {
            let record: AccountRecord = read(&bob.get(&path).await?.ok()["record"])?;
            ensure!(Account::validate(&record.chain)?.home().as_str() == home);
        }
        let claimed = bob.claim(&alice, SUITE).await?;
        bob.invite_with(&mut at_bob, &alice, &claimed, CommitContents { leaves, ..Default::default() })
            .await?
            .ok();
        at_bob.merge_own(&mut bob.keys)?;
        at_alice = alice.join().await?;

        let sealed = at_alice.seal(&mut alice.keys, home.as_bytes())?;
        alice.submit(&at_alice, 1, sealed).await?;
        let (_, arrived) = bob.delivery().await?;
        ensure!(text(&mut bob.keys, &mut at_bob, &arrived)? == home);
        let sealed = at_bob.seal(&mut bob.keys, b"welcome back")?;
        bob.submit(&at_bob, number, sealed).await?;
        let (_, arrived) = alice.delivery().await?;
        ensure!(text(&mut alice.keys, &mut at_alice, &arrived)? == "welcome back");
    }
    Ok(())
}

#[tokio::test]
async fn a_hub_refuses_another_hub_and_the_removal_of_a_mover() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let DevicePair { mut alice, bob, mut at_alice, at_bob } = Box::pin(group(&network)).await?;
    let leaves = vec![at_bob.move_claim(bob.key(), &"c.localhost".parse()?)?];
    let mut context = at_alice.context().clone();
    context.ordering =
        RoomContext::direct(RelayRef { domain: "b.localhost".parse()?, ..context.ordering.leader }).ordering;
    for (contents, rule) in [
        (CommitContents { leaves, ..Default::default() }, "may-not-remove"),
        (CommitContents { context: Some(context), ..Default::default() }, "ordering"),
    ] {
        let refused = alice.invite_with(&mut at_alice, &bob, &[], contents).await?.body;
        ensure!(refused["error"] == "policy" && refused["detail"].to_string().contains(rule), "{refused}");
        at_alice.drop_own(&mut alice.keys)?;
    }
    Ok(())
}

#[tokio::test]
async fn the_silence_of_a_hub_is_noticed_without_traffic_and_survives_a_restart() -> Result<()> {
    let network = watchful_relays().await?;
    let DevicePair { bob, at_bob, .. } = Box::pin(group(&network)).await?;
    let path = format!("/v1/rooms/{}", at_bob.id());
    let since = async || anyhow::Ok(bob.get(&path).await?.ok()["hub_silent_since"].as_u64());
    ensure!(since().await?.is_none());
    network.relay("a.localhost").terminate().await?;
    until("the hub counts as silent", async || since().await).await?;
    let first = since().await?;
    network.relay("b.localhost").restart().await?;
    ensure!(since().await? == first);
    network.relay("a.localhost").start().await?;
    until("the hub answers", async || Ok(since().await?.is_none().then_some(()))).await
}
