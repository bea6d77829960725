//! What the commands of a move ask, and the files that they use.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Terminal};
use serde_json::{Value, json};

use crate::conversations::chats::{one_relay, until_chat};
use crate::conversations::fixture::{expect_error, register_with_words};

const OLD: &str = "alice@a.localhost";
const NEW: &str = "alice@b.localhost";

#[tokio::test]
async fn a_move_asks_for_the_code_of_the_new_relay_while_listen_runs() -> Result<()> {
    let mut network = one_relay().await?;
    let sms = network.folder().join("sms.json");
    let relay = network.add("b.localhost").await?;
    relay.set_variable("POSTHOUSE_REGISTRATION", "code");
    relay.set_variable("POSTHOUSE_CODES_COMMAND", &json!(["/usr/bin/tee", sms]).to_string());
    relay.set_variable("POSTHOUSE_CODES_PHONE_PREFIXES", r#"["+4915"]"#);
    relay.start().await?;
    let url = relay.http_url();
    let (alice, words) = register_with_words(&network, OLD).await?;
    let _listening = alice.listen().await?;

    let mut terminal = Terminal::start(&alice, &["account", "move", NEW, "--relay", &url], 120, 40)?;
    for (question, answer) in
        [("[y/N]", "y"), ("words", &words), ("phone number", "+4915112345678"), ("was sent to", "0")]
    {
        terminal.expect(question).await?;
        terminal.write(&format!("{answer}\r")).await?;
    }
    terminal.wait_for("another try", |screen| screen.matches("was sent to").count() == 2).await?;
    let sent: Value = serde_json::from_slice(&std::fs::read(sms)?)?;
    terminal.write(&format!("{}\r", sent["code"].as_str().context("no code")?)).await?;
    terminal.expect(&format!("You are now {NEW}")).await.map(drop)
}

#[tokio::test]
async fn a_move_needs_only_the_words_and_the_file_of_a_contact() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (alice, words) = register_with_words(&network, OLD).await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    network.relay("a.localhost").kill().await?;
    let file = network.folder().join("alice.record").display().to_string();
    bob.ok(&["contact", "export", OLD, &file]).await?;
    expect_error(&bob, &["contact", "export", OLD, &file], 1, "file-failed").await?;

    let laptop = CliUser::with_home(&network, NEW, "laptop")?;
    let recover = ["recover", OLD, "--record", &file, "--move-to", NEW, "--relay", bob.relay_url()];
    for _ in 0..2 {
        let outcome = laptop.run_with_input(&recover, &words).await?;
        ensure!(outcome.of_type("moved").iter().any(|moved| moved["alias"] == NEW), "{outcome:?}");
    }
    laptop.send(&bob, "It is me").await?;
    until_chat(&bob, NEW, json!({ "state": "active", "may_write": true })).await.map(drop)
}
