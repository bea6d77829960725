//! A device that was off learns when things happened.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Room};
use serde_json::Value;

use crate::conversations::fixture::change_room;

/// More messages than a client stores in one transaction.
const MANY: usize = 70;

#[tokio::test]
async fn a_device_that_was_off_shows_what_the_others_show() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let phone = CliUser::register(&network, "bob@a.localhost").await?;
    alice.befriend(&phone).await?;
    let garden = Room::create(&alice, "Garden", &[], &[&phone]).await?;
    garden.await_member(&phone, phone.alias()).await?;
    let laptop = CliUser::with_home(&network, phone.alias(), "laptop")?;
    phone.link_device(&laptop, "Laptop").await?;
    garden.await_member(&laptop, alice.alias()).await?;
    garden.await_epoch_of(&alice, &laptop).await?;

    // From here on the laptop is off. Bob leaves this text unread, so his read mark stays before it.
    garden.say(&alice, "begin").await?;
    change_room(&alice, &["promote", "Garden", phone.alias()]).await?;
    alice.ok(&["disappear", "Garden", "1s"]).await?;
    let sent =
        alice.run_with_input(&["send", "Garden", "-", "--lines"], &"the cellar code\n".repeat(MANY)).await?;
    ensure!(sent.of_type("sent").len() == MANY, "{sent:?}");
    phone.ok(&["history", "Garden"]).await?;
    garden.say(&phone, "noted").await?;
    for text in ["the cellar code", "noted"] {
        garden.until_gone(&phone, text).await?;
    }
    alice.ok(&["disappear", "Garden", "off"]).await?;
    garden.say(&alice, "end").await?;
    phone.ok(&["rooms"]).await?;

    let mut listener = laptop.listen().await?;
    loop {
        let message = listener.next_of("message").await?;
        ensure!(message["timer"].is_null(), "what has disappeared is shown again: {message}");
        if message["text"] == "end" {
            break;
        }
    }
    listener.terminate().await?;
    let timeline = async |person: &CliUser| -> Result<Vec<[Value; 4]>> {
        let lines = garden.lines(person).await?;
        let begin = lines.iter().position(|line| line["text"] == "begin").context("no beginning")?;
        let fields = |line: &Value| ["id", "news", "written", "tie_break"].map(|name| line[name].clone());
        Ok(lines[begin..].iter().map(fields).collect())
    };
    let (there, here) = (timeline(&phone).await?, timeline(&laptop).await?);
    ensure!(here.len() == 5 && here == there, "the laptop shows {here:?}, the phone {there:?}");
    let promoted = |lines: Vec<Value>| {
        lines.into_iter().find(|line| line["news"] == here[1][1]).map(|line| line["sent"].clone())
    };
    let (hers, his) = (promoted(garden.lines(&alice).await?), promoted(garden.lines(&laptop).await?));
    ensure!(hers.is_some() && hers == his, "Bob became an admin at {hers:?} and at {his:?}");
    Ok(())
}
