//! Calls in the terminal client: when they ring, how they are declined, and the line that they leave.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Key, ListenProcess, Network, Terminal, tools};
use serde_json::Value;
use tokio::process::Command;

/// Returns the chats of a snapshot whose call has this state.
fn chats_with<'a>(snapshot: &'a Value, state: &str) -> Vec<&'a str> {
    let calls = snapshot["calls"].as_array().into_iter().flatten();
    calls.filter(|call| call["state"] == state).filter_map(|call| call["chat"].as_str()).collect()
}

/// Waits until the calls of exactly these chats ring.
async fn until_ringing(listen: &mut ListenProcess, chats: &[&str]) -> Result<()> {
    while chats_with(&listen.next_of("calls").await?, "ringing") != chats {}
    Ok(())
}

/// Returns the outcomes of the calls in a chat.
async fn outcomes(user: &CliUser, with: &CliUser) -> Result<Vec<String>> {
    let lines = user.ok(&["history", with.alias(), "--offline"]).await?;
    Ok(lines.iter().filter_map(|line| line["notice"]["outcome"].as_str().map(str::to_owned)).collect())
}

/// Returns what a command prints for people.
async fn printed(user: &CliUser, args: &[&str]) -> Result<String> {
    Terminal::start(user, args, 120, 100)?.read_to_end().await
}

async fn friends() -> Result<(Network, CliUser, CliUser)> {
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    Ok((network, alice, bob))
}

#[tokio::test]
async fn two_devices_ring_and_both_stop_when_one_declines() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let desk = CliUser::with_home(&network, bob.alias(), "desk")?;
    bob.link_device(&desk, "Desk").await?;
    let mut listen = Terminal::start(&bob, &["listen"], 120, 40)?;
    listen.expect("up to date").await?;
    let mut chat = Terminal::start(&desk, &["chat", alice.alias()], 120, 24)?;
    chat.expect("hello yourself").await?;
    chat.write("call me").await?;
    chat.press(Key::Enter).await?;
    alice.expect_from(&bob, &["call me"]).await?;

    let bells = |terminal: &Terminal| terminal.output().matches('\x07').count();
    let before = (bells(&listen), bells(&chat));
    let caller = alice.call(bob.alias()).await?;
    let calling = "alice@a.localhost is calling. Answer in the desktop or web app, or";
    listen.expect(&format!("{calling} run `posthouse call decline`")).await?;
    chat.expect(&format!("{calling} type /decline")).await?;
    chat.expect("Voice call, ringing").await?;
    ensure!(printed(&bob, &["call", "list"]).await?.contains("alice@a.localhost is calling"));

    chat.write("/decline").await?;
    chat.press(Key::Enter).await?;
    let is_over = |screen: &str| screen.contains("Voice call, declined") && !screen.contains("is calling");
    chat.wait_for("the end of the ringing", is_over).await?;
    listen.expect("the call has stopped ringing").await?;
    let screen = listen.expect("Voice call, declined").await?;
    ensure!(!screen.contains("Missed"), "{screen}");
    ensure!(bells(&listen) > before.0 && bells(&chat) > before.1);

    let mut rpc = caller.hang_up().await?;
    while rpc.event("call-updated").await?["notice"]["outcome"] != "declined" {}
    for (user, with) in [(&alice, &bob), (&bob, &alice), (&desk, &alice)] {
        ensure!(outcomes(user, with).await? == ["declined"]);
    }
    ensure!(bob.run(&["call", "decline"]).await?.code != Some(0), "nothing rings");
    Ok(())
}

#[tokio::test]
async fn a_call_during_an_absence_does_not_ring_and_is_missed_everywhere() -> Result<()> {
    let (_network, alice, bob) = friends().await?;
    let caller = alice.call(bob.alias()).await?;
    alice.send(&bob, "where are you?").await?;
    // No signal says that the call has ended.
    drop(caller);

    let mut listen = bob.listen().await?;
    let (mut has_text, mut is_caught_up) = (false, false);
    while !has_text || !is_caught_up {
        let event = listen.next().await?;
        ensure!(chats_with(&event, "ringing").is_empty(), "{event}");
        has_text |= event["text"] == "where are you?";
        is_caught_up |= event["type"] == "caught-up";
    }
    ensure!(printed(&bob, &["call", "list"]).await?.contains("no calls"));
    ensure!(outcomes(&bob, &alice).await? == ["missed"]);
    for args in [&["history", alice.alias()][..], &["inbox"], &["export", "--format", "html"]] {
        let text = printed(&bob, args).await?;
        ensure!(text.matches("Missed voice call").count() == 1 && !text.contains("Voice call"), "{text}");
    }
    Ok(())
}

#[tokio::test]
async fn only_a_contact_whose_chat_is_not_muted_makes_a_device_ring() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let register = async |name: &str| CliUser::register(&network, &format!("{name}@a.localhost")).await;
    let (bob, friend, stranger) =
        (register("bob").await?, register("friend").await?, register("stranger").await?);
    let (muted, blocked) = (register("muted").await?, register("blocked").await?);
    for contact in [&friend, &muted, &blocked] {
        contact.befriend(&bob).await?;
    }
    bob.ok(&["mute", muted.alias()]).await?;
    bob.ok(&["block", blocked.alias()]).await?;
    let mut listen = bob.go_online().await?;
    listen.next_of("caught-up").await?;

    let with = bob.alias();
    let _unwanted =
        Box::pin(async { tokio::try_join!(blocked.call(with), stranger.call(with), muted.call(with)) })
            .await?;
    let (mut has_request, mut has_muted_call) = (false, false);
    while !has_request || !has_muted_call {
        let event = listen.next().await?;
        ensure!(chats_with(&event, "ringing").is_empty(), "{event}");
        has_request |= event["type"] == "request";
        // With its caller, the call has all that it would need to ring.
        has_muted_call |=
            chats_with(&event, "running") == [muted.alias()] && !event["calls"][0]["caller"].is_null();
    }
    let caller = friend.call(with).await?;
    loop {
        let snapshot = listen.next_of("calls").await?;
        match chats_with(&snapshot, "ringing")[..] {
            [] => {}
            [only] if only == friend.alias() => break,
            _ => anyhow::bail!("{snapshot}"),
        }
    }
    let _rpc = caller.hang_up().await?;
    until_ringing(&mut listen, &[]).await?;
    ensure!(outcomes(&bob, &blocked).await?.is_empty());
    ensure!(printed(&bob, &["chats"]).await?.matches("missed voice call").count() == 2);
    Ok(())
}

#[tokio::test]
async fn a_clock_that_is_four_minutes_off_changes_nothing() -> Result<()> {
    let Some(faketime) = tools::require("faketime", "apt-get install faketime")? else { return Ok(()) };
    let library = Command::new(faketime).args(["-m", "-f", "+0", "printenv", "LD_PRELOAD"]).output().await?;
    let (_network, alice, bob) = friends().await?;
    bob.set_variable("LD_PRELOAD", str::from_utf8(&library.stdout)?.trim());
    bob.set_variable("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    for (offset, from, to) in [("-4m", &alice, &bob), ("+4m", &alice, &bob), ("+4m", &bob, &alice)] {
        bob.set_variable("FAKETIME", offset);
        let mut listen = to.go_online().await?;
        let caller = from.call(to.alias()).await?;
        until_ringing(&mut listen, &[from.alias()]).await?;
        let history = to.ok(&["history", from.alias(), "--offline"]).await?;
        let line =
            history.iter().rfind(|line| line["notice"]["notice"] == "call").context("the call has a line")?;
        let [sent, received] =
            ["sent", "received"].map(|time| line[time].as_u64().context("a time is missing"));
        ensure!(
            to.alias() != bob.alias() || sent?.abs_diff(received?) > 2 * 60_000,
            "the clock is right: {line}"
        );

        let rpc = caller.hang_up().await?;
        until_ringing(&mut listen, &[]).await?;
        listen.terminate().await?;
        rpc.close().await?;
    }
    ensure!(outcomes(&bob, &alice).await? == ["missed", "missed", "unanswered"]);
    Ok(())
}
