//! The course of the demo, from the command line to the last check.

use std::process::ExitCode;

use anyhow::{Context as _, Result};
use clap::Parser;
use posthouse_tests::{CliUser, Network, tail};

use crate::chapters::Demo;
use crate::desktop;
use crate::interruption::unless_interrupted;
use crate::output::Output;

/// Plays a conversation over real relays with the real client, and checks every step.
#[derive(Debug, Parser)]
#[command(name = "cargo demo", version)]
struct Cli {
    /// Keep the relays running afterwards, and print commands for two terminals, until Ctrl-C.
    #[arg(long)]
    keep: bool,
    /// Open the desktop app instead, signed in, with a group across two relays and a bot that replies.
    #[arg(long, conflicts_with = "keep")]
    desktop: bool,
    /// With --desktop: open no window, and print an address for a browser on this machine.
    #[arg(long, requires = "desktop")]
    no_window: bool,
}

#[tokio::main]
pub(crate) async fn main() -> ExitCode {
    let cli = Cli::parse();
    let mut output = Output::new();
    match play(&cli, &mut output).await {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            output.fail(&format!("{error:#}"));
            ExitCode::FAILURE
        }
    }
}

async fn play(cli: &Cli, output: &mut Output) -> Result<()> {
    let mut network = Network::new()?;
    let played = if cli.desktop {
        Box::pin(desktop::play(&mut network, cli.no_window, output)).await
    } else {
        Box::pin(play_chapters(&mut network, cli.keep, output)).await
    };
    played.inspect_err(|_| show_logs(&network, output))?;
    for relay in network.relays() {
        relay.terminate().await?;
    }
    let folder = network.folder().to_owned();
    drop(network);
    anyhow::ensure!(!folder.exists(), "{} is still there", folder.display());
    output.say("All relays have stopped, and the temporary folder is gone.");
    Ok(())
}

async fn play_chapters(network: &mut Network, keeps: bool, output: &mut Output) -> Result<()> {
    output.title("Posthouse: the first letter");
    let demo = unless_interrupted(Box::pin(Demo::play(network, output))).await?;
    if keeps { keep(network, &demo, output).await } else { Ok(()) }
}

async fn keep(network: &Network, demo: &Demo, output: &mut Output) -> Result<()> {
    output.title("The relays keep running until you press Ctrl-C");
    for relay in network.relays().filter(|relay| relay.is_running()) {
        output.say(&format!(
            "{} listens at {}; its log is {}",
            relay.domain(),
            relay.http_url(),
            relay.log().display()
        ));
    }
    for (terminal, own, other) in [("one", &demo.alice, &demo.bob), ("two", &demo.bob, &demo.alice)] {
        output.say(&format!("Terminal {terminal}, {}:", own.alias()));
        for line in commands(network, own, other) {
            output.line(&line);
        }
    }
    if let Some(relay) = network.relays().find(|relay| relay.is_running()) {
        let url = relay.http_url();
        output.say("To try the web app, build and serve it with this command, which needs clang:");
        output.line("    rustup target add wasm32-unknown-unknown && cargo web serve");
        output.say(&format!(
            "In the web app, create erin@{}, and enter {url} as the relay's URL.",
            relay.domain()
        ));
    }
    tokio::signal::ctrl_c().await.context("waiting for Ctrl-C")
}

/// Returns commands for a terminal.
fn commands(network: &Network, own: &CliUser, other: &CliUser) -> Vec<String> {
    let programs =
        network.programs().client.parent().map(|folder| folder.display().to_string()).unwrap_or_default();
    let (variable, value) = own.unlocking();
    vec![
        format!("    export PATH=\"{programs}:$PATH\""),
        format!("    export POSTHOUSE_HOME=\"{}\" {variable}=\"{value}\"", own.home().display()),
        "    posthouse listen &".to_owned(),
        format!("    posthouse send {} \"Hello from {}\"", other.alias(), own.alias()),
        format!("    posthouse history {}", other.alias()),
    ]
}

fn show_logs(network: &Network, output: &mut Output) {
    for relay in network.relays() {
        output.say(&format!("The log of {} ends:", relay.domain()));
        output.line(&tail(&relay.log()));
    }
}
