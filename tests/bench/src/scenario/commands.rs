//! What users of `posthouse` wait for: catching up after a holiday, and a bot that sends many lines. Another build of the program can do
//! the same in turns.

use std::collections::BTreeSet;
use std::path::PathBuf;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Programs, Room};
use serde_json::json;
use tokio::time::Instant;

use super::{OTHER_SOCKETS, Rounds, cli_user, conversations, describe_messages, settings};
use crate::args::{Args, Scenario};
use crate::conversation::TEXT_BYTES;
use crate::relay::{Network, Setup};
use crate::report::Row;
use crate::stats::DeliveryError;

/// Number of messages that follow each other in one group.
const BURST: usize = 5;
/// Number of messages by which the cost of decrypting alone is measured.
const FLOOR_MESSAGES: u32 = 1_000;

/// The users of one build.
struct Build {
    reader: CliUser,
    bot: CliUser,
}

pub(super) async fn run(args: &Args, setup: &Setup) -> Result<Row> {
    let setup = Setup { tls: false, ..setup.clone() };
    let network = Network::start(&["a.localhost"], &setup, OTHER_SOCKETS).await?;
    let mut settings = settings(&network, &setup).await?;
    let user = async |name: &str, program: &PathBuf| cli_user(&network, 0, name, program).await;
    let program = Programs::build_client()?;
    let writer = user("writer", &program).await?;
    let mut builds = Vec::new();
    for (number, program) in std::iter::once(&program).chain(&args.baseline).enumerate() {
        let (reader, bot) =
            (user(&format!("reader{number}"), program).await?, user(&format!("bot{number}"), program).await?);
        writer.befriend(&reader).await?;
        builds.push(Build { reader, bot });
    }
    let rooms = groups(&writer, &builds, args.groups).await?;
    let mut pair = conversations(&network, 1).await?.pop().context("the scenario has a pair")?;

    let mut found = Rounds::default();
    let mut note = |figure: String, value| found.note(figure, value);
    for round in 0..args.rounds {
        let (waiting, lines) = (texts(args.waiting), texts(args.lines));
        write(&writer, &rooms, &waiting).await?;
        let floor = pair.decrypted_per_second(args.waiting.min(FLOOR_MESSAGES))?;
        let (mut read, mut sent) = (Vec::new(), Vec::new());
        for build in &builds {
            read.push(catch_up(&build.reader, &waiting).await?);
            // A build may have left its index for later.
            let began = Instant::now();
            build.reader.ok(&["search", "zebra"]).await?;
            let prefix = if read.len() == 1 { "" } else { "baseline_" };
            note(format!("{prefix}first_search_s"), began.elapsed().as_secs_f64());
        }
        // A new chat, so that each round has the same work.
        let absent = user(&format!("absent{round}"), &program).await?;
        for build in &builds {
            build.bot.befriend(&absent).await?;
        }
        for build in &builds {
            sent.push(send_lines(&build.bot, &absent, &lines).await?);
        }
        note("decrypted_per_s".into(), floor);
        note("catch_up_cost_to_decrypting".into(), floor / read[0]);
        for (name, rates) in [("catch_up", read), ("lines", sent)] {
            note(format!("{name}_per_s"), rates[0]);
            if let [own, baseline] = rates[..] {
                note(format!("baseline_{name}_per_s"), baseline);
                note(format!("{name}_ratio_to_baseline"), own / baseline);
            }
        }
    }
    settings.extend(found.medians());
    for (name, count) in [("waiting", args.waiting), ("groups", args.groups), ("lines", args.lines)] {
        settings.insert(name.into(), json!(count));
    }
    describe_messages(&mut settings);
    Ok(Row::new(Scenario::Commands, settings))
}

/// Returns groups that all readers have joined.
async fn groups(writer: &CliUser, builds: &[Build], count: u32) -> Result<Vec<Room>> {
    let readers: Vec<_> = builds.iter().map(|build| &build.reader).collect();
    let mut rooms = Vec::new();
    for number in 0..count.max(1) {
        let room = Room::create(writer, &format!("Group {number}"), &[], &readers).await?;
        for reader in &readers {
            reader.ok(&["inbox"]).await?;
        }
        rooms.push(room);
    }
    Ok(rooms)
}

/// Returns texts of random words, because one repeated letter would cost the search index next to nothing.
pub(super) fn texts(count: u32) -> Vec<String> {
    const LETTERS: &[u8] = b"eeettaaooinnsshrdlucmw";
    let letter =
        |at: usize| if at % 6 == 5 { ' ' } else { char::from(LETTERS[rand::random_range(..LETTERS.len())]) };
    (0..count).map(|_| (0..TEXT_BYTES).map(letter).collect()).collect()
}

async fn write(writer: &CliUser, rooms: &[Room], texts: &[String]) -> Result<()> {
    let mut rpc = writer.rpc()?;
    for (burst, room) in texts.chunks(BURST).zip(rooms.iter().cycle()) {
        rpc.call("send", json!({ "to": room.id(), "texts": burst })).await?;
        rpc.take_events().for_each(drop);
    }
    rpc.close().await.map(drop)
}

/// Returns the messages per second, from the start of `listen` until it has printed all.
async fn catch_up(reader: &CliUser, texts: &[String]) -> Result<f64> {
    let mut missing: BTreeSet<&str> = texts.iter().map(String::as_str).collect();
    let began = Instant::now();
    let mut listen = reader.listen().await?;
    loop {
        let line = listen.next().await?;
        if line["type"] == "caught-up" {
            break;
        }
        if let Some(text) = line["text"].as_str().filter(|text| text.len() == TEXT_BYTES) {
            ensure!(missing.remove(text), DeliveryError("a message was printed twice".into()));
        }
    }
    let rate = texts.len() as f64 / began.elapsed().as_secs_f64();
    ensure!(missing.is_empty(), DeliveryError(format!("{} messages were not printed", missing.len())));
    listen.terminate().await?;
    Ok(rate)
}

/// Returns the lines per second, until the relay has accepted all.
async fn send_lines(bot: &CliUser, to: &CliUser, lines: &[String]) -> Result<f64> {
    let began = Instant::now();
    let outcome = bot.run_with_input(&["send", to.alias(), "-", "--lines"], &lines.join("\n")).await?;
    let rate = lines.len() as f64 / began.elapsed().as_secs_f64();
    let accepted = outcome.lines.iter().filter(|line| line["state"] == "accepted").count();
    ensure!(accepted == lines.len(), "only {accepted} lines were accepted: {:?}", outcome.lines.last());
    Ok(rate)
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;

    use super::*;

    #[tokio::test]
    async fn two_builds_catch_up_and_send_in_turns() {
        let mut args =
            Args::parse_from("bench commands --waiting 10 --groups 2 --lines 5 --rounds 1".split(' '));
        args.baseline = Some(Programs::build_client().expect("a client"));
        let program = Programs::build_relay().expect("a relay");
        let setup = Setup {
            program,
            pinned: false,
            tls: false,
            limits_loopback: false,
            many_files: false,
            cluster: None,
        };
        let row = Box::pin(run(&args, &setup)).await.expect("a run");
        for figure in Scenario::Commands.figures() {
            assert!(row.settings[*figure].as_f64() > Some(0.0), "{figure}: {row:?}");
        }
    }
}
