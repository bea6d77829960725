//! Notes to self, on one device and on several.

use std::path::Path;

use anyhow::{Result, ensure};
use posthouse_tests::{CliUser, Room};
use serde_json::{Value, json};

use super::chats::{chats, chunks, one_relay, until_chat, until_texts};
use crate::conversations::fixture::{expect_accepted, expect_error};
use crate::files::random_file;

const ALICE: &str = "alice@a.localhost";

fn number(message: &Value) -> String {
    message["local"].to_string()
}

async fn note_file(person: &CliUser, caption: &str, file: &Path) -> Result<()> {
    let lines = person.ok(&["send", "me", caption, "--file", &file.display().to_string()]).await?;
    ensure!(lines.last().is_some_and(|line| line["state"] == "accepted"), "{lines:?}");
    Ok(())
}

#[tokio::test]
async fn notes_need_neither_a_relay_nor_another_device() -> Result<()> {
    let network = one_relay().await?;
    let alice = CliUser::register(&network, ALICE).await?;
    ensure!(chats(&alice).await?.is_empty(), "the notes are listed before the first one");
    network.relay("a.localhost").terminate().await?;
    let notes = async || alice.ok(&["history", "me", "--offline"]).await;

    expect_accepted(&alice, &["send", "me", "buy seeds"]).await?;
    expect_accepted(&alice, &["send", ALICE, "a slip"]).await?;
    let written = notes().await?;
    let (seeds, slip) = (number(&written[0]), number(&written[1]));
    expect_accepted(&alice, &["reply", &seeds, "beans, too"]).await?;
    expect_accepted(&alice, &["edit", &seeds, "buy tulips"]).await?;
    expect_accepted(&alice, &["react", &seeds, "👍"]).await?;
    expect_accepted(&alice, &["pin", &seeds]).await?;
    expect_accepted(&alice, &["delete", &slip]).await?;
    expect_accepted(&alice, &["forward", &seeds, "me"]).await?;

    let all = notes().await?;
    let contents: Vec<&Value> = all.iter().map(|note| &note["content"]).collect();
    ensure!(contents == ["text", "deleted", "text", "event", "text"], "{all:?}");
    ensure!(all.iter().all(|note| note["chat"] == ALICE && note["unread"] == false), "{all:?}");
    ensure!(all[0]["pinned"] == true && all[0]["reactions"][0]["reaction"] == "👍", "{}", all[0]);
    ensure!(all[2]["answers"]["message"]["local"] == all[0]["local"], "{}", all[2]);
    ensure!(alice.ok(&["search", "tulips", "--with", "me"]).await?.len() == 2, "notes are not found");
    let listed = alice.ok(&["chats", "--offline"]).await?;
    ensure!(listed.len() == 1 && listed[0]["is_self"] == true && listed[0]["key"] == ALICE, "{listed:?}");
    ensure!(listed[0]["awaits_acceptance"] == false && listed[0]["last"]["forwarded"] == true, "{listed:?}");

    let export = network.folder().join("notes.jsonl").display().to_string();
    ensure!(alice.ok(&["export", &export]).await?[0]["messages"] == 5, "the export lacks notes");
    ensure!(alice.ok(&["import", &export]).await?[0]["added"] == 0, "the import doubles notes");
    Ok(())
}

#[tokio::test]
async fn notes_reach_a_device_that_is_linked_later_or_was_off() -> Result<()> {
    let network = one_relay().await?;
    let phone = CliUser::register(&network, ALICE).await?;
    let [ticket, plan] =
        [random_file(&network, "ticket.bin", 5000)?, random_file(&network, "plan.bin", 6000)?];
    expect_accepted(&phone, &["send", "me", "before"]).await?;
    note_file(&phone, "ticket", &ticket).await?;

    let laptop = CliUser::with_home(&network, ALICE, "laptop")?;
    phone.link_device(&laptop, "Laptop").await?;
    note_file(&phone, "plan", &plan).await?;
    let notes = until_texts(&laptop, "me", &["before", "ticket", "plan"]).await?;
    for (note, file) in [(&notes[1], &ticket), (&notes[2], &plan)] {
        let saved = laptop.home().join(number(note));
        laptop.ok(&["save", &number(note), "--to", &saved.display().to_string()]).await?;
        ensure!(std::fs::read(saved)? == std::fs::read(file)?, "the file differs");
    }

    // A note from before the second device has the same id on both.
    expect_accepted(&laptop, &["edit", &number(&notes[0]), "edited"]).await?;
    expect_accepted(&laptop, &["pin", &number(&notes[0])]).await?;
    expect_accepted(&laptop, &["delete", &number(&notes[1])]).await?;
    expect_accepted(&laptop, &["reply", &number(&notes[2]), "done"]).await?;
    let notes = until_texts(&phone, "me", &["edited", "plan", "done"]).await?;
    ensure!(
        notes[0]["pinned"] == true && notes[2]["answers"]["message"]["local"] == notes[1]["local"],
        "{notes:?}"
    );
    until_chat(&phone, ALICE, json!({ "is_self": true, "unread": 0, "failed": 0 })).await?;
    ensure!(phone.ok(&["inbox"]).await?.is_empty(), "a note is unread");

    phone.ok(&["clear", "me"]).await?;
    expect_accepted(&phone, &["send", "me", "afresh"]).await?;
    until_texts(&laptop, "me", &["afresh"]).await?;
    ensure!(chunks(&phone) + chunks(&laptop) == 0, "a cleared file is kept");
    Ok(())
}

#[tokio::test]
async fn a_group_that_is_called_me_gets_no_notes() -> Result<()> {
    let network = one_relay().await?;
    let alice = CliUser::register(&network, ALICE).await?;
    Room::create(&alice, "Me", &[], &[]).await?;
    expect_error(&alice, &["send", "me", "my password"], 2, "ambiguous-room").await.map(drop)
}
