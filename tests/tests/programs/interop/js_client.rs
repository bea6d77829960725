//! An independent client against ours: JavaScript and ts-mls, written from `spec/` alone (see
//! `tests/interop/client`). It supports the mandatory suite only.

use std::fs::File;
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, tail};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, Lines};
use tokio::process::{Child, ChildStdin, ChildStdout, Command};

use crate::interop::tools;

/// Maximum time until the client reports an event.
const PATIENCE: Duration = Duration::from_secs(60);

const DAN: &str = "dan@b.localhost";

/// The JavaScript client. It sends the texts that it gets, and reports those that it receives, as
/// lines of JSON.
struct JsClient {
    // The process ends when its standard input closes, so at the latest when this is dropped.
    _child: Child,
    lines: ChildStdin,
    events: Lines<BufReader<ChildStdout>>,
}

impl JsClient {
    async fn start(node: &std::path::Path, network: &Network) -> Result<Self> {
        let mut command = Command::new(node);
        command.current_dir(tools::folder().join("client"));
        command.args(["main.mjs", &network.relay("b.localhost").http_url(), DAN]);
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        command.stderr(File::create(network.folder().join("client.log"))?);
        let mut child = command.kill_on_drop(true).spawn().context("starting the client")?;
        let lines = child.stdin.take().context("the client has no standard input")?;
        let output = child.stdout.take().context("the client has no standard output")?;
        let mut client = Self { _child: child, lines, events: BufReader::new(output).lines() };
        client.expect(&json!({ "event": "ready", "alias": DAN })).await?;
        Ok(client)
    }

    async fn expect(&mut self, event: &Value) -> Result<()> {
        let line = tokio::time::timeout(PATIENCE, self.events.next_line());
        let line = line.await.with_context(|| format!("waiting for {event}"))??;
        let line = line.with_context(|| format!("the client ended before it reported {event}"))?;
        ensure!(serde_json::from_str::<Value>(&line)? == *event, "expected {event}, got {line}");
        Ok(())
    }

    async fn write(&mut self, to: &CliUser, text: &str) -> Result<()> {
        let line = json!({ "to": to.alias(), "text": text });
        self.lines.write_all(format!("{line}\n").as_bytes()).await?;
        self.expect(&json!({ "event": "written", "to": to.alias() })).await
    }

    async fn reads(&mut self, from: &CliUser, text: &str) -> Result<()> {
        self.expect(&json!({ "event": "text", "from": from.alias(), "text": text })).await
    }
}

async fn reads(person: &CliUser, text: &str) -> Result<()> {
    let there = async || Ok(person.received(DAN, 1).await? == [text]);
    person.listen_until(&format!("{text:?} from the JavaScript client"), there).await
}

#[tokio::test]
async fn people_with_clients_of_different_makes_write_to_each_other() -> Result<()> {
    let Some(node) = tools::node("client", "ts-mls")? else { return Ok(()) };
    let network = Network::with_two_relays().await?;
    let played = letters(&node, &network).await;
    played.with_context(|| {
        format!("the log of the client ends:\n{}", tail(&network.folder().join("client.log")))
    })
}

async fn letters(node: &std::path::Path, network: &Network) -> Result<()> {
    let alice = CliUser::register(network, "alice@a.localhost").await?;
    let carol = CliUser::register(network, "carol@a.localhost").await?;
    let mut dan = JsClient::start(node, network).await?;

    // Our client creates the room, with the suite that Dan supports.
    alice.ok(&["send", DAN, "hello, Dan"]).await?;
    dan.reads(&alice, "hello, Dan").await?;
    dan.write(&alice, "hello, Alice").await?;
    reads(&alice, "hello, Alice").await?;

    // The JavaScript client creates the room.
    dan.write(&carol, "hello, Carol").await?;
    let asked =
        async || Ok(carol.ok(&["requests", "--offline"]).await?.iter().any(|line| line["alias"] == DAN));
    carol.listen_until("Dan's request", asked).await?;
    carol.ok(&["accept", DAN]).await?;
    reads(&carol, "hello, Carol").await?;
    carol.ok(&["send", DAN, "hello, Dan, from Carol"]).await?;
    dan.reads(&carol, "hello, Dan, from Carol").await
}
