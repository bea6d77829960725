//! What a message is: its formatting, polls, replies with files, threads, and the names in it.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Room};
use serde_json::{Value, json};

use crate::conversations::fixture::{FiveUsers, change_room, expect_accepted, expect_error};
use crate::files::{friends, random_file, received, save_and_compare};

const POLL: &str = "When?\n1. Monday\n2. Tuesday";

async fn last(person: &CliUser, with: &str) -> Result<Value> {
    person.ok(&["history", with, "--offline"]).await?.pop().context("no message")
}

fn voters(poll: &Value) -> Vec<usize> {
    let answers = poll["poll"]["answers"].as_array().into_iter().flatten();
    answers.map(|answer| answer["voters"].as_array().map_or(0, Vec::len)).collect()
}

fn names(message: &Value) -> Vec<&str> {
    let named = message["names"].as_object().into_iter().flatten();
    let mut names: Vec<&str> = named.filter_map(|(_, shown)| shown["name"].as_str()).collect();
    names.sort_unstable();
    names
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn only_what_was_sent_as_a_poll_is_one() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let garden = Room::create(&alice, "Garden", &[], &[&bob]).await?;
    garden.await_member(&bob, bob.alias()).await?;
    let list = "To install:\n1. Download the file\n2. Run it";
    garden.say(&alice, list).await?;
    expect_accepted(&alice, &["poll", "Garden", "When?", "Monday", "Tuesday"]).await?;
    garden.expect(&bob, &[list, POLL]).await?;
    let shown = garden.line(&bob, list).await?;
    ensure!(shown["content"] == "text" && shown["blocks"][2]["marker"] == "2.", "{shown}");
    // The polls of earlier versions look like that.
    expect_accepted(&bob, &["vote", &garden.number(&bob, list).await?, "1"]).await?;

    let (hers, his) = (garden.number(&alice, POLL).await?, garden.number(&bob, POLL).await?);
    expect_accepted(&bob, &["vote", &his, "2"]).await?;
    garden.until_line(&alice, "the vote", |line| voters(line) == [0, 1]).await?;
    expect_error(&alice, &["edit", &hers, "When?\n1. Tuesday\n2. Monday"], 2, "bad-poll").await?;
    let edited = POLL.replace("When?", "Which day?");
    expect_accepted(&alice, &["edit", &hers, &edited]).await?;
    garden.until_line(&bob, "the edit", |line| line["text"] == edited && voters(line) == [0, 1]).await?;
    expect_accepted(&bob, &["vote", &his, "--take-back"]).await?;
    garden.until_line(&alice, "no vote", |line| voters(line) == [0, 0]).await?;

    // It stays a poll if it is forwarded, fails, and is sent again.
    let carol = "carol@a.localhost";
    alice.run(&["forward", &hers, carol]).await?;
    let failed = last(&alice, carol).await?;
    ensure!(failed["content"] == "poll" && failed["failure"] == "unknown-account", "{failed}");
    let registered = CliUser::register(&network, carol).await?;
    expect_accepted(&alice, &["retry", &failed["local"].to_string()]).await?;
    ensure!(last(&alice, carol).await?["failure"].is_null(), "the new message has the old failure");
    registered.await_request(&alice).await?;
    registered.ok(&["accept", alice.alias()]).await?;
    registered.expect_from(&alice, &[&edited]).await?;
    ensure!(last(&registered, alice.alias()).await?["content"] == "poll", "the mark was lost");

    // An export has the mark. Without its ids, the message is imported as another one.
    let mut exported = bob.run(&["export"]).await?.lines.into_iter().find(|line| line["text"] == edited);
    let exported = exported.as_mut().context("the poll is not in the export")?;
    (exported["id"], exported["received"]) = (Value::Null, json!(1));
    let file = network.folder().join("poll.jsonl");
    std::fs::write(&file, exported.to_string())?;
    bob.ok(&["import", &file.display().to_string()]).await?;
    let imported = garden.line(&bob, &edited).await?;
    ensure!(imported["imported"] == true && imported["content"] == "poll", "{imported}");
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_reply_with_a_file_is_one_message_of_a_thread() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let garden = Room::create(&alice, "Garden", &[], &[&bob]).await?;
    garden.await_member(&bob, bob.alias()).await?;
    let question = "Who has the *plan*? It is ||in the shed||";
    garden.say(&alice, question).await?;
    garden.say(&alice, "玻璃 is another topic").await?;
    garden.expect(&bob, &[question, "玻璃 is another topic"]).await?;
    let (asked, plan) = (garden.number(&bob, question).await?, random_file(&network, "beds.bin", 100)?);
    bob.deliver(&["reply", &asked, "Here", "--file", &plan.display().to_string()]).await?;
    garden.expect(&alice, &["Here"]).await?;
    let reply = garden.line(&alice, "Here").await?;
    ensure!(reply["files"][0]["name"] == "beds.bin", "{reply}");
    ensure!(reply["quote_plain"] == "Who has the plan? It is ▒▒▒▒▒", "{reply}");
    let here = reply["local"].to_string();
    expect_error(&alice, &["send", bob.alias(), "wrong chat", "--reply-to", &here], 2, "usage").await?;
    expect_accepted(&alice, &["send", "Garden", "Thanks", "--reply-to", &here]).await?;

    let first = garden.line(&alice, question).await?["local"].clone();
    let mut rpc = alice.rpc()?;
    rpc.call("send", json!({ "to": "Garden", "texts": ["Found it", "Good night"], "reply_to": first }))
        .await?;
    for message in [&first, &reply["local"]] {
        let thread = rpc.call("thread", json!({ "message": message })).await?;
        let messages = thread["messages"].as_array().context("no messages")?;
        let told: Vec<Value> = messages.iter().map(|it| json!([it["text"], it["replies"]])).collect();
        ensure!(
            json!(told) == json!([[question, 2], ["Here", 1], ["Thanks", 0], ["Found it", 0]]),
            "{told:?}"
        );
    }
    ensure!(alice.ok(&["thread", &here]).await?.len() == 4, "the command shows another thread");
    expect_error(&alice, &["thread", "9999"], 6, "unknown-message").await?;

    for (text, found, file) in
        [("玻", "玻璃 is another topic", None), ("BEDS", "Here", Some("beds.bin")), ("here", "Here", None)]
    {
        let hit = rpc.call("search", json!({ "text": text })).await?["messages"][0].clone();
        ensure!(hit["text"] == found && hit["matched_file"].as_str() == file, "{text}: {hit}");
    }

    // As the owner, Alice can delete what Bob wrote.
    ensure!(reply["actions"].as_array().is_some_and(|all| all.contains(&json!("moderate"))), "{reply}");
    rpc.call("delete", json!({ "message": reply["local"] })).await?;
    garden.until_gone(&bob, "Here").await
}

#[tokio::test]
async fn a_view_once_message_stays_as_opened_on_every_device() -> Result<()> {
    let (network, alice, bob) = friends().await?;
    let laptop = CliUser::with_home(&network, bob.alias(), "laptop")?;
    let code = random_file(&network, "code.bin", 100)?;
    alice
        .deliver(&[
            "send",
            bob.alias(),
            "--file",
            &code.display().to_string(),
            "--once",
            "--caption",
            "secret",
        ])
        .await?;
    let local = received(&bob, &alice, "code.bin").await?;
    bob.link_device(&laptop, "laptop").await?;
    received(&laptop, &alice, "code.bin").await?;
    save_and_compare(&bob, local, &code).await?;
    for device in [&bob, &laptop] {
        let note = async || -> Result<Option<Value>> {
            let history = device.ok(&["history", alice.alias(), "--offline"]).await?;
            Ok(history.into_iter().find(|message| message["opened"] == true))
        };
        device.listen_until("the note", async || Ok(note().await?.is_some())).await?;
        let note = note().await?.context("the note is gone")?;
        ensure!(note["text"].is_null() && note["files"].is_null() && note["content"] == "files", "{note}");
        expect_error(device, &["save", &note["local"].to_string()], 6, "unknown-file").await?;
        ensure!(
            device.run(&["search", "secret"]).await?.of_type("message").is_empty(),
            "the caption is found"
        );
    }
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_person_has_one_name_even_if_they_are_nobodys_contact() -> Result<()> {
    let users = FiveUsers::start().await?;
    let FiveUsers { network, alice, bob, carol, dave, .. } = &users;
    let garden = users.group("Garden", &[bob, carol]).await?;
    garden.await_member(bob, carol.alias()).await?;
    alice.ok(&["profile", "set", "--name", "Alice Adler"]).await?;
    let text = "@carol and @bob@b.localhost, *welcome*";
    garden.say(alice, text).await?;
    garden.expect(bob, &[text]).await?;
    let welcome = garden.line(bob, text).await?;
    ensure!(welcome["plain"] == "@carol@c.localhost and @bob@b.localhost, welcome", "{welcome}");
    let spans = &welcome["blocks"][0]["spans"];
    ensure!(spans[0]["mention"]["own"] == false && spans[2]["mention"]["own"] == true, "{spans}");
    expect_accepted(bob, &["reply", &welcome["local"].to_string(), "Thanks"]).await?;
    ensure!(names(&garden.line(bob, "Thanks").await?).contains(&"Alice Adler"), "the quote has no name");

    // Eve is admitted by a link.
    let eve = CliUser::register(network, "eve@c.localhost").await?;
    let link = alice.ok(&["room", "link", "Garden"]).await?;
    let link = link.iter().find_map(|line| line["link"].as_str()).context("no link")?;
    let listener = alice.listen().await?;
    eve.ok(&["room", "join", link, "--timeout", "60"]).await?;
    let added = "you added eve@c.localhost";
    garden
        .until_line(alice, added, |line| line["text"] == added && names(line).contains(&eve.alias()))
        .await?;

    // Bob has never seen Dave.
    change_room(alice, &["ban", "Garden", dave.alias()]).await?;
    drop(listener);
    let banned = "Alice Adler (alice@a.localhost) banned dave@b.localhost";
    let is_named = |line: &Value| line["text"] == banned && names(line) == ["Alice Adler", dave.alias()];
    garden.until_line(bob, banned, is_named).await?;

    // A new name also applies to what was said before.
    bob.ok(&["contact", "name", alice.alias(), "Mum"]).await?;
    garden.line(bob, "Mum banned dave@b.localhost").await.map(drop)
}
