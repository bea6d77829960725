//! The API between client and relay without our client: key packages, rooms, commits and the
//! socket, on one relay and between two.

mod bounds;
mod close_codes;
pub(super) mod device;
mod large_items;
mod moves;
mod restores;
mod stolen_device;
mod takeover;

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use device::TestDevice;
use posthouse_crypto::room::member::{Keys, Room};
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::delivery::{Delivery, WelcomeDelivery};
use posthouse_spec::client::http::Base64;
use posthouse_spec::client::socket::Down;
use posthouse_spec::content::MimiContent;
use posthouse_spec::room::{Decided, Suite};
use posthouse_spec::{MailboxSeq, Number, RoomId};
use posthouse_tests::{CliUser, Network, Room as Group};
use serde_json::json;

/// Maximum time to wait for the relay.
const PATIENCE: Duration = Duration::from_secs(120);

/// Alice and Bob in a direct room that Alice has created, each with an open socket.
pub(super) struct DevicePair {
    pub(super) alice: TestDevice,
    pub(super) bob: TestDevice,
    pub(super) at_alice: Room,
    pub(super) at_bob: Room,
}

impl DevicePair {
    async fn meet(network: &Network, bobs_relay: &str, suite: Suite) -> Result<Self> {
        let alice = TestDevice::register(network.relay("a.localhost"), "alice").await?;
        let bob = TestDevice::register(network.relay(bobs_relay), "bob").await?;
        Box::pin(Self::of(alice, bob, RoomId::new([7; 32]), suite)).await
    }

    pub(super) async fn of(
        mut alice: TestDevice,
        mut bob: TestDevice,
        room: RoomId,
        suite: Suite,
    ) -> Result<Self> {
        bob.stock(suite, 2).await?;
        bob.connect().await?;
        let mut at_alice = alice.create_room(room, suite).await?;
        let claimed = alice.claim(&bob, suite).await?;
        ensure!(claimed.len() == 1 && !claimed[0].last_resort, "{claimed:?}");
        let decided = alice.invite(&mut at_alice, &bob, &claimed).await?.ok();
        let decided: Decided = device::read(&decided["decided"])?;
        at_alice.apply(&mut alice.keys, &decided.commit)?;
        let at_bob = bob.join().await?;
        ensure!(at_bob.epoch() == at_alice.epoch(), "the members are in different epochs");
        alice.connect().await?;
        Ok(Self { alice, bob, at_alice, at_bob })
    }

    async fn close(self, network: Network) -> Result<()> {
        for relay in network.relays() {
            relay.terminate().await?;
        }
        Ok(())
    }
}

fn text(keys: &mut Keys, room: &mut Room, delivery: &Delivery) -> Result<String> {
    let Delivery::Message(message) = delivery else { anyhow::bail!("expected a message, got {delivery:?}") };
    Ok(String::from_utf8(room.open(keys, &message.body)?.content)?)
}

#[tokio::test]
async fn messages_cross_between_relays_once_and_in_order() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let mut pair = Box::pin(DevicePair::meet(&network, "b.localhost", Suite::PostQuantum)).await?;
    let letters: Vec<String> = (1..=300).map(|n| format!("letter {n}")).collect();
    for (number, letter) in (1..).zip(&letters) {
        let body = pair.at_alice.seal(&mut pair.alice.keys, letter.as_bytes())?;
        pair.alice.submit(&pair.at_alice, number, body).await?;
    }
    let mut through = Number(0);
    let mut frames = 0;
    while through < Number(300) {
        let Down::Accepted(accepted) = pair.alice.frame().await? else { continue };
        ensure!(accepted.through > through, "an acceptance goes backwards");
        through = accepted.through;
        frames += 1;
    }
    ensure!(frames < 300, "300 submits got {frames} acceptances, so none were combined");
    let mut last = MailboxSeq(0);
    for letter in &letters {
        let (seq, delivery) = pair.bob.delivery().await?;
        ensure!(seq > last, "positions go backwards");
        last = seq;
        ensure!(text(&mut pair.bob.keys, &mut pair.at_bob, &delivery)? == *letter, "expected {letter}");
    }
    Box::pin(pair.close(network)).await
}

#[tokio::test]
async fn only_unacknowledged_items_come_again() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let mut pair = Box::pin(DevicePair::meet(&network, "a.localhost", Suite::Classic)).await?;
    let mut bodies = Vec::new();
    for number in 1..=4 {
        let body = pair.at_alice.seal(&mut pair.alice.keys, format!("letter {number}").as_bytes())?;
        pair.alice.submit(&pair.at_alice, number, body.clone()).await?;
        bodies.push(body);
    }
    let mut places = Vec::new();
    for _ in 0..4 {
        places.push(pair.bob.delivery().await?.0);
    }
    pair.bob.acknowledge(places[1]).await?;
    // The relay answers the second hello only after it has processed the frames of the first
    // connection.
    let ready = pair.bob.reconnect_until_acked(places[1]).await?;
    ensure!(ready.head == places[3], "{ready:?}");
    let (seq, delivery) = pair.bob.delivery().await?;
    ensure!(seq == places[2], "position {seq} comes first");
    ensure!(text(&mut pair.bob.keys, &mut pair.at_bob, &delivery)? == "letter 3", "another letter");

    // A repeated message changes nothing. Another body with a used number is refused, and so is a
    // gap.
    pair.alice.submit(&pair.at_alice, 4, bodies[3].clone()).await?;
    pair.alice.submit(&pair.at_alice, 4, bodies[0].clone()).await?;
    pair.alice.submit(&pair.at_alice, 9, bodies[0].clone()).await?;
    let (reused, gap) = (pair.alice.refusal().await?, pair.alice.refusal().await?);
    ensure!(reused == (Number(4), Refusal::NumberReused), "{reused:?}");
    ensure!(gap == (Number(9), Refusal::NumberGap), "{gap:?}");
    let (seq, _) = pair.bob.delivery().await?;
    ensure!(seq == places[3], "position {seq} is not the last");
    Box::pin(pair.close(network)).await
}

#[tokio::test]
async fn a_room_is_founded_once_and_one_commit_ends_an_epoch() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let mut pair = Box::pin(DevicePair::meet(&network, "a.localhost", Suite::PostQuantum)).await?;
    let path = format!("/v1/rooms/{}", pair.at_alice.id());
    let seen = pair.alice.get(&path).await?.ok();
    ensure!(seen["epoch"] == 1 && seen["hub"] == "a.localhost", "{seen}");
    let other = pair.bob.create_room_as(pair.at_alice.id(), Suite::PostQuantum).await?;
    ensure!(other.status == 409, "{other:?}");

    let commit = pair.at_bob.renew(&mut pair.bob.keys)?;
    let upload = pair.bob.sign_upload(&pair.at_bob, commit, Vec::new())?;
    let won = pair.bob.send_upload(&upload).await?.ok();
    let late = pair.at_alice.renew(&mut pair.alice.keys)?;
    let upload = pair.alice.sign_upload(&pair.at_alice, late, Vec::new())?;
    let lost = pair.alice.send_upload(&upload).await?;
    ensure!(lost.status == 409 && lost.body["error"] == "stale-epoch", "{lost:?}");
    ensure!(lost.body["decided"] == won["decided"], "the response must contain the winning commit");

    let body = pair.at_alice.seal(&mut pair.alice.keys, b"too late");
    if let Ok(body) = body {
        pair.alice.submit(&pair.at_alice, 1, body).await?;
        ensure!(
            pair.alice.refusal().await?.1 == Refusal::StaleEpoch,
            "a message of an old epoch was accepted"
        );
    }
    Box::pin(pair.close(network)).await
}

#[tokio::test]
async fn a_stock_is_kept_counted_and_handed_out_once() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let relay = network.relay("a.localhost");
    let (alice, mut bob) =
        (TestDevice::register(relay, "alice").await?, TestDevice::register(relay, "bob").await?);
    let counts = bob.stock(Suite::Classic, 3).await?;
    ensure!(counts == json!({ "classic": 3, "post_quantum": 0 }), "{counts}");
    let foreign = alice.upload(Suite::Classic, vec![bob.key_package(Suite::Classic, false)?], None).await?;
    ensure!(foreign.status == 422, "{foreign:?}");
    let marked = bob.key_package(Suite::Classic, true)?;
    let misplaced = bob.upload(Suite::Classic, vec![marked.clone()], None).await?;
    ensure!(misplaced.status == 400, "{misplaced:?}");
    bob.upload(Suite::Classic, vec![], Some(marked)).await?.ok();

    let first = alice.claim(&bob, Suite::Classic).await?;
    let second = alice.claim(&bob, Suite::Classic).await?;
    ensure!(first[0].key_package != second[0].key_package, "the relay handed out a key package twice");
    alice.claim(&bob, Suite::Classic).await?;
    let resort = alice.claim(&bob, Suite::Classic).await?;
    ensure!(resort[0].last_resort && alice.claim(&bob, Suite::Classic).await?[0].last_resort, "{resort:?}");

    bob.put(&format!("/v1/blocks/{}", alice.account.id())).await?.ok();
    ensure!(alice.claim(&bob, Suite::Classic).await?[0].last_resort, "the response reveals the block");
    let devices = bob.get("/v1/devices").await?.ok();
    ensure!(devices["devices"].as_array().is_some_and(|all| all.len() == 1), "{devices}");
    relay.terminate().await
}

#[tokio::test]
async fn a_device_with_the_mandatory_suite_alone_is_written_to() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let mut bob = TestDevice::register(network.relay("b.localhost"), "bob").await?;
    bob.stock(Suite::Classic, 3).await?;
    bob.connect().await?;
    alice.ok(&["send", "bob@b.localhost", "hello, Bob"]).await?;
    // The Welcome and the message use different lanes.
    let (mut invitation, mut letter) = (None, None);
    while invitation.is_none() || letter.is_none() {
        match bob.delivery().await?.1 {
            Delivery::Welcome(welcome) => invitation = Some(welcome),
            Delivery::Message(message) => letter = Some(message),
            other => anyhow::bail!("unexpected delivery: {other:?}"),
        }
    }
    let (invitation, message) = (invitation.context("a Welcome")?, letter.context("a message")?);
    let mut room = Room::join(&mut bob.keys, &invitation.welcome, &invitation.group_info)?;
    ensure!(room.suite() == Suite::Classic, "the room has the suite {}", room.suite());
    let content = MimiContent::from_cbor(&room.open(&mut bob.keys, &message.body)?.content)?;
    ensure!(content.as_text() == Some("hello, Bob"), "{content:?}");

    // A group keeps its suite, and reports members whose devices do not support it.
    let garden = Group::create(&alice, "Garden", &[], &[]).await?;
    alice.ok(&["room", "add", garden.id(), "bob@b.localhost"]).await?;
    let shown = garden.show(&alice).await?;
    let told = shown.to_string();
    ensure!(
        told.contains("bob@b.localhost has no device") && told.contains("keys for this group's encryption"),
        "{told}"
    );
    Ok(())
}

#[tokio::test]
async fn a_group_says_which_devices_stay_out() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let mut bob = TestDevice::register(network.relay("a.localhost"), "bob").await?;
    bob.stock(Suite::PostQuantum, 2).await?;
    let other = bob.link_another().await?.to_string();
    let lines = alice.ok(&["room", "create", "Garden", "bob@a.localhost"]).await?;
    let created = lines.iter().find(|line| line["type"] == "room-created").context("no room was made")?;
    let change = &created["changes"][0];
    let reason = change["reason"].as_str().unwrap_or_default();
    ensure!(change["state"] == "done" && reason.contains(&other[..16]), "{change}");
    Ok(())
}

#[tokio::test]
async fn malformed_content_within_a_signature_is_called_malformed() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let refused = TestDevice::sign_up_as(network.relay("a.localhost"), "alice", "Alice").await?;
    ensure!(refused.status == 400 && refused.body["error"] == "malformed", "{refused:?}");
    Ok(())
}

/// Returns the Welcome of a delivery.
fn welcome(delivery: Delivery) -> Result<WelcomeDelivery> {
    match delivery {
        Delivery::Welcome(welcome) => Ok(welcome),
        other => anyhow::bail!("expected a Welcome, got {other:?}"),
    }
}

fn decode(bytes: &[u8]) -> Result<Down> {
    Down::from_cbor(bytes).context("a frame of the relay")
}

fn base64(bytes: Vec<u8>) -> Base64 {
    Base64(bytes)
}

#[tokio::test]
async fn an_account_creates_a_limited_number_of_rooms_until_the_operator_raises_it() -> Result<()> {
    let mut network = Network::new()?;
    let relay = network.add("a.localhost").await?;
    relay.set_variable("POSTHOUSE_LIMITS_CHATS_PER_ACCOUNT", "2");
    relay.start().await?;
    let mut alice = TestDevice::register(relay, "alice").await?;
    let mut bob = TestDevice::register(relay, "bob").await?;
    let [first, second, third, of_bob] = [1, 2, 3, 4].map(|number| RoomId::new([number; 32]));
    // Each of these requests is sent twice, and counts once.
    alice.create_room(first, Suite::Classic).await?;
    alice.create_room(second, Suite::Classic).await?;
    relay.restart().await?;
    let refused = alice.create_room_as(third, Suite::Classic).await?;
    ensure!(
        refused.status == 403 && refused.body.to_string().contains("chats_per_account"),
        "{}",
        refused.body
    );
    bob.create_room(of_bob, Suite::Classic).await?;
    relay.set_variable("POSTHOUSE_LIMITS_CHATS_PER_ACCOUNT", "0");
    relay.restart().await?;
    alice.create_room(third, Suite::Classic).await?;
    Ok(())
}
