//! The course of the demo, from the command line to the last check.

use std::process::ExitCode;

use anyhow::{Context as _, Result};
use clap::Parser;
use posthouse_tests::{CliUser, Network, tail};

use crate::chapters::Demo;
use crate::output::Output;

/// Plays a conversation over real relays with the real client, and checks every step.
#[derive(Debug, Parser)]
#[command(name = "cargo demo", version)]
struct Cli {
    /// Keep the relays running afterwards, and print commands for two terminals, until Ctrl-C.
    #[arg(long)]
    keep: bool,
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
    output.title("Posthouse: the first letter");
    let mut network = Network::new()?;
    let played = tokio::select! {
        played = Box::pin(Demo::play(&mut network, output)) => played,
        interrupted = tokio::signal::ctrl_c() => {
            interrupted?;
            Err(anyhow::anyhow!("stopped by Ctrl-C before the end"))
        }
    };
    let demo = match played {
        Ok(demo) => demo,
        Err(error) => {
            show_logs(&network, output);
            return Err(error);
        }
    };
    if cli.keep {
        keep(&network, &demo, output).await?;
    }
    for relay in network.relays() {
        relay.terminate().await?;
    }
    let folder = network.folder().to_owned();
    drop(network);
    anyhow::ensure!(!folder.exists(), "{} is still there", folder.display());
    output.say("All relays have stopped, and the temporary folder is gone.");
    Ok(())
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
    // `cargo run -p posthouse-desktop` would choose other features, and build most dependencies again.
    output.say("For a window, first build the desktop client:");
    output.line("    cargo build --workspace --test launch --bin posthouse-desktop");
    let desktop = std::env::current_exe()?.with_file_name("posthouse-desktop");
    let desktop = desktop.display();
    let (variable, value) = demo.alice.unlocking();
    output.say(&format!("In a window, {}:", demo.alice.alias()));
    let home = demo.alice.home().display();
    output.line(&format!("    POSTHOUSE_HOME=\"{home}\" {variable}=\"{value}\" \"{desktop}\""));
    if let Some(relay) = network.relays().find(|relay| relay.is_running()) {
        output.say(&format!("In a window, as a new person such as dora@{}:", relay.domain()));
        let home = network.folder().join("dora");
        let (home, url) = (home.display(), relay.http_url());
        output.line(&format!("    POSTHOUSE_HOME=\"{home}\" \"{desktop}\" --relay {url}"));
        output.say("As on a phone: this makes the web app, and prints its address. It needs clang:");
        output.line("    rustup target add wasm32-unknown-unknown && cargo web serve");
        output.say(&format!(
            "There, create erin@{}, with {url} as the address of the relay under \"More\".",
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
