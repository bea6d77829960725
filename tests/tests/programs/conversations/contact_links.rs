//! Contact links, which pin an account, and `audit`.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Room, Terminal};
use serde_json::{Value, json};

use crate::conversations::chats::one_relay;
use crate::conversations::fixture::expect_error;

const ALICE: &str = "alice@a.localhost";
const BOB: &str = "bob@a.localhost";

async fn last_line(person: &CliUser, args: &[&str]) -> Result<Value> {
    person.ok(args).await?.pop().context("no output")
}

async fn link_of(person: &CliUser) -> Result<String> {
    Ok(last_line(person, &["whoami", "--link"]).await?["link"].as_str().context("no link")?.to_owned())
}

/// Returns a link with which the relay's answer for Bob is another account.
fn other_bob() -> String {
    format!("posthouse:contact/{BOB}/{}", "07".repeat(32))
}

#[tokio::test]
async fn a_contact_link_stands_for_an_address() -> Result<()> {
    let network = one_relay().await?;
    let (alice, bob) = (CliUser::register(&network, ALICE).await?, CliUser::register(&network, BOB).await?);
    let link = link_of(&bob).await?;
    bob.ok(&["inbox"]).await?;
    let shown = last_line(&bob, &["whoami", "--link"]).await?;
    let url = shown["url"].as_str().context("no https form")?;
    ensure!(url.starts_with("http") && url.ends_with(&link.replace("posthouse:", "/link#")), "{url}");
    alice.ok(&["send", url, "Hello"]).await?;
    bob.await_request(&alice).await?;
    bob.ok(&["accept", &link_of(&alice).await?]).await?;
    bob.expect_from(&alice, &["Hello"]).await?;
    let _listening = alice.listen().await?;
    alice.ok(&["room", "create", "Garden", &link]).await?;
    alice.ok(&["room", "promote", "Garden", &link]).await?;
    expect_error(&alice, &["send", &link[..link.len() - 1], "Hello"], 2, "bad-contact-link").await?;
    // No link replaces a known person.
    expect_error(&alice, &["send", &other_bob(), "Hello"], 4, "untrusted-account").await?;
    alice.send(&bob, "Still you").await?;
    let mut chat = Terminal::start(&alice, &["chat", &link], 100, 40)?;
    chat.expect("Hello").await.map(drop)
}

#[tokio::test]
async fn a_contact_link_refuses_another_account_even_if_it_was_used_offline() -> Result<()> {
    let network = one_relay().await?;
    let (alice, bob) = (CliUser::register(&network, ALICE).await?, CliUser::register(&network, BOB).await?);
    network.relay("a.localhost").kill().await?;
    alice.ok(&["--timeout", "1", "send", &other_bob(), "Secret"]).await?;
    network.relay("a.localhost").start().await?;
    let message = last_line(&alice, &["history", BOB]).await?;
    ensure!(
        message["state"] == "failed" && message["reason"].to_string().contains("contact link"),
        "{message}"
    );
    expect_error(&alice, &["lookup", BOB], 4, "untrusted-account").await?;
    ensure!(bob.ok(&["requests"]).await?.is_empty());

    alice.ok(&["contact", "pin", &other_bob(), "--off"]).await?;
    let mut rpc = alice.rpc()?;
    ensure!(rpc.call("lookup", json!({ "alias": other_bob() })).await.is_err());
    alice.ok(&["contact", "pin", &other_bob(), "--off"]).await?;
    ensure!(rpc.call("lookup", json!({ "alias": BOB })).await?["exists"] == true);
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn an_audit_says_what_each_relay_sees_without_asking_one() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (alice, bob) = (CliUser::register(&network, ALICE).await?, CliUser::register(&network, BOB).await?);
    let carol = CliUser::register(&network, "carol@b.localhost").await?;
    alice.befriend(&bob).await?;
    alice.befriend(&carol).await?;
    let garden = Room::create(&carol, "Garden", &[], &[&alice]).await?;
    garden.until(&alice, "its name", |room| room["name"] == "Garden").await?;
    network.relay("a.localhost").kill().await?;

    let lines = alice.ok(&["audit"]).await?;
    let relays = &lines[0]["relays"];
    ensure!(relays[0]["people"] == json!([BOB, carol.alias()]), "{lines:?}");
    ensure!(relays[1]["people"] == json!([carol.alias()]), "{relays}");
    let relays = last_line(&alice, &["audit", "Garden"]).await?["relays"].take();
    ensure!(
        relays[0]["roles"] == json!(["home"]) && relays[1]["roles"] == json!(["other", "hub"]),
        "{relays}"
    );
    ensure!(last_line(&alice, &["audit", BOB]).await?["relays"][1].is_null());
    Terminal::start(&alice, &["audit", "Garden"], 100, 40)?.expect("hub of  Garden").await.map(drop)
}
