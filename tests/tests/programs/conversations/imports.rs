//! Chats that are imported from other programs.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Programs, Room, Terminal, until};
use serde_json::{Value, json};

use super::chats::{chats, chunks, one_relay, until_chat, until_texts};
use super::fixture::{expect_accepted, expect_error, register_with_words};
use crate::faults::SmallDisk;

const ALICE: &str = "alice@a.localhost";
const BOB: &str = "bob@a.localhost";
const CHAT: &str = "Bob (WhatsApp)";
/// Two equal messages, a file, and a time that goes back.
const SPRING: &str = "15/03/2024, 10:05 - Bob: ok\n15/03/2024, 10:05 - Bob: ok\n\
15/03/2024, 10:06 - Alice: plan.pdf (file attached)\nzinnias\n15/03/2024, 10:01 - Bob: late\n";
const TEXTS: [&str; 4] = ["ok", "ok", "zinnias", "late"];
const PLAN: &[u8] = b"the plan of the garden";

/// Writes an export of WhatsApp with a file, and returns its folder.
fn export(network: &Network, folder: &str, lines: &str) -> Result<String> {
    let folder = network.folder().join(folder);
    fs::create_dir_all(&folder)?;
    fs::write(folder.join("WhatsApp Chat with Bob.txt"), lines)?;
    fs::write(folder.join("plan.pdf"), PLAN)?;
    Ok(folder.display().to_string())
}

fn many(count: usize) -> String {
    (0..count)
        .map(|number| format!("16/03/2024, 10:00 - Bob: number {number}\n"))
        .fold(SPRING.to_owned(), |all, line| all + &line)
}

fn sample(name: &str) -> String {
    Programs::workspace().join("client/import/samples").join(name).display().to_string()
}

/// Imports an export, and returns the line `imported`.
async fn import(user: &CliUser, file: &str, options: &[&str]) -> Result<Value> {
    let me: &[&str] = if options.contains(&"--me") { &[] } else { &["--me", "alice"] };
    user.ok(&[&["import", file, "--yes", "--timeout", "60"], me, options].concat())
        .await?
        .pop()
        .context("no result")
}

async fn remove(user: &CliUser, done: &Value) -> Result<()> {
    user.ok(&["imports", "remove", done["import"].as_str().context("no id")?, "--timeout", "60"])
        .await
        .map(drop)
}

async fn expect_plan(user: &CliUser, message: &Value) -> Result<()> {
    let saved = user.home().join("saved");
    user.ok(&[
        "save",
        &message["local"].to_string(),
        "--to",
        &saved.display().to_string(),
        "--timeout",
        "60",
    ])
    .await?;
    ensure!(fs::read(&saved)? == PLAN, "the file differs");
    Ok(fs::remove_file(saved)?)
}

#[tokio::test]
async fn each_sample_becomes_history_and_can_be_removed() -> Result<()> {
    let network = one_relay().await?;
    let alice = CliUser::register(&network, ALICE).await?;
    network.relay("a.localhost").terminate().await?;
    let mut count = 0;
    for entry in fs::read_dir(sample(""))? {
        let path = entry?.path();
        let Ok(expected) = fs::read_to_string(path.with_extension("expected.jsonl")) else { continue };
        let (file, mut options) = (path.display().to_string(), vec!["--me", "nobody"]);
        if file.ends_with("ambiguous.txt") {
            expect_error(&alice, &["import", &file, "--yes", "--me", "nobody"], 2, "import-needs-dates")
                .await?;
            options.extend(["--dates", "day-first"]);
        }
        let done = import(&alice, &file, &options).await?;
        let stored = alice.ok(&["export", "-"]).await?;
        ensure!(
            stored.len() == expected.lines().count() && done["added"] == stored.len(),
            "{file}: {stored:?}"
        );
        for (message, line) in stored.iter().zip(expected.lines()) {
            let line: Value = serde_json::from_str(line)?;
            let answered = line["reply_to_line"].as_u64().map(|number| &stored[number as usize - 1]["local"]);
            // The sample of Element has ids instead of names.
            let fits = (message["origin"]["author"] == line["sender"]
                || message["origin"]["program"] == "Element")
                && (message["kind"] == "room") == (line["kind"] == "system")
                && (line["kind"] != "text" || message["text"] == line["text"])
                && answered.is_none_or(|local| message["answers"]["message"]["local"] == *local);
            ensure!(fits, "{file}: {message} for {line}");
        }
        remove(&alice, &done).await?;
        count += 1;
    }
    ensure!(
        count == 15 && chunks(&alice) == 0 && alice.ok(&["rooms", "--offline"]).await?.is_empty(),
        "{count}"
    );
    Ok(())
}

#[tokio::test]
async fn an_import_stands_above_its_chat_and_reaches_nobody_else() -> Result<()> {
    let network = one_relay().await?;
    let (alice, bob) = (CliUser::register(&network, ALICE).await?, CliUser::register(&network, BOB).await?);
    let spring = export(&network, "spring", SPRING)?;
    expect_error(&alice, &["import", &spring, "--yes"], 2, "import-needs-me").await?;
    let shown = expect_error(&alice, &["import", &spring, "--me", "Alice"], 2, "not-confirmed").await?.lines;
    ensure!(shown[0]["chats"][0]["messages"] == 4 && shown[0]["chats"][0]["files"] == 1, "{shown:?}");

    // The text alone, before they have written to each other.
    let first = import(
        &alice,
        &format!("{spring}/WhatsApp Chat with Bob.txt"),
        &["--into", BOB, "--zone", "Asia/Tokyo"],
    )
    .await?;
    let chat = until_chat(&alice, BOB, json!({ "unread": 0, "may_write": true, "awaits_acceptance": false }))
        .await?;
    ensure!(chat["last"]["text"] == "late" && chat["last"]["time"] == 1_710_464_460_000_u64, "{chat}");
    alice.send(&bob, "today").await?;
    bob.await_request(&alice).await?;
    bob.ok(&["accept", ALICE]).await?;

    let summer = export(&network, "summer", &format!("{SPRING}15/07/2024, 10:00 - Alice: ripe\n"))?;
    let second = import(&alice, &summer, &["--zone", "Asia/Tokyo"]).await?;
    ensure!(second["added"] == 2 && second["known"] == 3, "{second}");
    let all = until_texts(&alice, BOB, &["ok", "ok", "zinnias", "late", "ripe", "today"]).await?;
    ensure!(all[0]["sender_shown"]["name"] == "Bob" && all[2]["direction"] == "out", "{all:?}");
    ensure!(all[2]["actions"] == json!(["forward", "star", "save", "delete-here"]), "{}", all[2]);
    let since = alice.ok(&["history", BOB, "--since", "2024-01-01", "--limit", "1"]).await?;
    ensure!(since[0]["local"] == all[0]["local"], "{since:?}");
    expect_plan(&alice, &all[2]).await?;
    let plan = all[2]["local"].to_string();
    for command in ["reply", "react", "edit"] {
        expect_error(&alice, &[command, &plan, "👍"], 4, "policy").await?;
    }
    until_texts(&bob, ALICE, &["today"]).await?;

    alice.ok(&["delete", "--here", &all[0]["local"].to_string()]).await?;
    let again = import(&alice, &summer, &["--zone", "Asia/Tokyo"]).await?;
    ensure!(again["added"] == 0 && again["import"].is_null(), "{again}");
    remove(&alice, &second).await?;
    until_texts(&alice, BOB, &["ok", "zinnias", "late", "today"]).await?;
    alice.deliver(&["forward", &plan, BOB]).await?;
    remove(&alice, &first).await?;
    until_texts(&alice, BOB, &["today", "zinnias"]).await?;
    expect_plan(&bob, &until_texts(&bob, ALICE, &["today", "zinnias"]).await?[1]).await
}

#[tokio::test]
async fn an_import_reaches_a_device_that_was_off_or_is_linked_later() -> Result<()> {
    let network = one_relay().await?;
    let desk = CliUser::register(&network, ALICE).await?;
    let [phone, tablet] =
        [CliUser::with_home(&network, ALICE, "phone")?, CliUser::with_home(&network, ALICE, "tablet")?];
    Room::create(&desk, "Garden", &[], &[]).await?;
    desk.link_device(&phone, "Phone").await?;
    let spring = export(&network, "spring", SPRING)?;
    // It needs several parts.
    let done = import(&desk, &export(&network, "long", &many(1000))?, &[]).await?;
    import(&desk, &spring, &["--into", "Garden"]).await?;
    until_texts(&phone, "Garden", &TEXTS).await?;
    desk.link_device(&tablet, "Tablet").await?;
    let ids = async |user: &CliUser| -> Result<Vec<Value>> {
        Ok(user.ok(&["history", CHAT]).await?.iter_mut().map(|it| it["id"].take()).collect())
    };
    let expected = ids(&desk).await?;
    for device in [&phone, &tablet] {
        ensure!(ids(device).await? == expected && expected.len() == 1004, "the devices differ");
    }
    ensure!(import(&phone, &spring, &[]).await?["added"] == 1, "another device does not take just the file");
    expect_plan(&phone, &until_texts(&phone, "Garden", &TEXTS).await?[2]).await?;
    expect_error(&phone, &["send", CHAT, "hello"], 2, "room-over").await?;

    let plan = tablet.ok(&["search", "zinnias", "--with", "Garden"]).await?[0]["local"].to_string();
    let to = tablet.home().join("saved").display().to_string();
    let refused =
        expect_error(&tablet, &["save", &plan, "--to", &to, "--timeout", "3"], 6, "file-gone").await?;
    ensure!(refused.stderr.contains("the device that imported it"), "{refused:?}");

    let online = desk.go_online().await?;
    expect_plan(&phone, &phone.ok(&["search", "zinnias", "--with", CHAT]).await?[0]).await?;
    remove(&phone, &done).await?;
    phone.ok(&["clear", "Garden"]).await?;
    expect_accepted(&phone, &["send", "Garden", "afresh"]).await?;
    for device in [&desk, &tablet] {
        until_texts(device, "Garden", &["afresh"]).await?;
        until("the removal", async || {
            Ok((chats(device).await?.len() == 1 && chunks(device) == 0).then_some(()))
        })
        .await?;
    }
    online.terminate().await
}

#[tokio::test]
async fn a_second_export_completes_the_first_and_takes_nothing_away() -> Result<()> {
    let network = one_relay().await?;
    let (desk, phone) =
        (CliUser::register(&network, ALICE).await?, CliUser::with_home(&network, ALICE, "phone")?);
    desk.link_device(&phone, "Phone").await?;
    let nobody = ["--me", "nobody"];
    // The first line is dated after all others.
    let long = "20/06/2024, 10:00 - Messages are encrypted.\n15/01/2020, 10:00 - Bob: one\n15/01/2022, 10:00 - Bob: two\n\
        15/01/2022, 10:00 - Bob: three\n15/01/2022, 10:00 - Bob: <Media omitted>\nour house\n15/01/2023, 10:00 - Bob: five\n";
    import(&desk, &export(&network, "long", long)?, &nobody).await?;
    let short = export(&network, "short", "15/01/2022, 10:00 - Bob: plan.pdf (file attached)\n")?;
    ensure!(desk.ok(&["import", &short, "--preview"]).await?[0]["chats"][0]["is_here"] == true);
    let done = import(&desk, &short, &nobody).await?;
    ensure!(done["added"] == 1 && done["import"].is_null(), "{done}");
    import(&desk, &export(&network, "later", "15/02/2023, 10:00 - Bob: six\n")?, &nobody).await?;

    let file = network.folder().join("element.json");
    for (kind, added) in
        [("m.bad.encrypted", 1), ("m.bad.encrypted", 0), ("m.text", 1), ("m.bad.encrypted", 0)]
    {
        let event = json!({
            "type": "m.room.message", "event_id": "$1", "sender": "@bob:b.example",
            "origin_server_ts": 1_700_000_000_000_u64, "content": { "msgtype": kind, "body": "at last" },
        });
        fs::write(&file, json!({ "room_name": "Club", "messages": [event] }).to_string())?;
        ensure!(import(&desk, &file.display().to_string(), &nobody).await?["added"] == added, "{kind}");
    }
    for device in [&desk, &phone] {
        until_texts(device, CHAT, &["one", "two", "three", "our house", "five", "six"]).await?;
        until_texts(device, "Club (Element)", &["at last"]).await?;
        let since = device.ok(&["history", CHAT, "--since", "2023-01-01"]).await?;
        ensure!(since.len() == 2, "{since:?}");
    }
    expect_plan(&desk, &desk.ok(&["search", "house"]).await?[0]).await
}

#[tokio::test]
async fn a_wrong_contact_is_forgotten_with_its_import() -> Result<()> {
    let network = one_relay().await?;
    let alice = CliUser::register(&network, ALICE).await?;
    CliUser::register(&network, BOB).await?;
    let (spring, other) = (export(&network, "spring", SPRING)?, network.folder().join("result.json"));
    let message = json!({
        "id": 1, "type": "message", "date": "2024-03-15T10:00:00", "date_unixtime": "1710496800",
        "from": "Alice", "from_id": "user1", "forwarded_from": "Carol", "text": "seeds",
    });
    fs::write(
        &other,
        json!({ "name": "Dan", "type": "personal_chat", "id": 2, "messages": [message] }).to_string(),
    )?;
    let other = other.display().to_string();
    let wrong = import(&alice, &other, &["--into", BOB]).await?;
    import(&alice, &spring, &["--into", BOB]).await?;
    remove(&alice, &wrong).await?;
    ensure!(import(&alice, &spring, &[]).await?["added"] == 0, "the right answer is forgotten, too");
    import(&alice, &other, &[]).await?;
    until_texts(&alice, BOB, &TEXTS).await?;
    until_texts(&alice, "Dan (Telegram)", &["seeds\n[forwarded from Carol]"]).await.map(drop)
}

#[tokio::test]
async fn the_folder_of_an_iphone_completes_its_text_and_changes_no_author() -> Result<()> {
    let network = one_relay().await?;
    let alice = CliUser::register(&network, ALICE).await?;
    let folder = network.folder().join("WhatsApp Chat - Bob");
    let text = folder.join("_chat.txt").display().to_string();
    fs::create_dir(&folder)?;
    fs::write(folder.join("plan.pdf"), PLAN)?;
    fs::write(
        &text,
        "[15/03/2024, 10:05:00] Bob: ok\n\u{200e}[15/03/2024, 10:06:00] Alice: \u{200e}<attached: plan.pdf>\n",
    )?;
    let mut terminal = Terminal::start(&alice, &["import", &text, "--me", "Alice", "--yes"], 100, 40)?;
    terminal.expect("import the folder that contains them instead").await?;
    ensure!(terminal.end().await? == Some(0), "{}", terminal.screen());

    let done = alice.command(&["import", ".", "--me", "Bob", "--yes"]).current_dir(folder).output().await?;
    ensure!(done.status.success() && chats(&alice).await?.len() == 1, "{done:?}");
    let all = alice.ok(&["history", CHAT]).await?;
    ensure!(all.len() == 2 && all[1]["direction"] == "out", "{all:?}");
    expect_plan(&alice, &all[1]).await
}

#[tokio::test]
async fn a_folder_for_all_exports_does_not_join_their_chats() -> Result<()> {
    let network = one_relay().await?;
    let alice = CliUser::register(&network, ALICE).await?;
    let folder = network.folder().join("WhatsApp exports");
    fs::create_dir(&folder)?;
    for (contact, path) in [("Bob", "_chat.txt"), ("Carol", "_chat.txt"), ("Dan", ".")] {
        let text = format!("[15/03/2024, 10:05:00] {contact}: tea?\n[15/03/2024, 10:06:00] Alice: yes\n");
        fs::write(folder.join("_chat.txt"), text)?;
        let done =
            alice.command(&["import", path, "--me", "Alice", "--yes"]).current_dir(&folder).output().await?;
        ensure!(done.status.success(), "{done:?}");
    }
    let (all, imports) = (chats(&alice).await?, alice.ok(&["imports", "list"]).await?);
    ensure!(all.len() == 3 && imports[2]["name"] == "WhatsApp exports", "{all:?} {imports:?}");
    Ok(())
}

#[tokio::test]
async fn two_devices_that_import_at_once_agree_on_one_import() -> Result<()> {
    let network = one_relay().await?;
    let (desk, phone) =
        (CliUser::register(&network, ALICE).await?, CliUser::with_home(&network, ALICE, "phone")?);
    desk.link_device(&phone, "Phone").await?;
    let spring = export(&network, "spring", SPRING)?;
    for device in [&desk, &phone] {
        ensure!(import(device, &spring, &[]).await?["added"] == 4, "it has heard of the other");
    }
    let list = async |device: &CliUser| {
        device.ok(&["inbox"]).await?;
        device.ok(&["imports", "list"]).await
    };
    until("the same list", async || Ok((list(&desk).await? == list(&phone).await?).then_some(()))).await?;
    expect_plan(&phone, &until_texts(&phone, CHAT, &TEXTS).await?[2]).await
}

#[tokio::test]
async fn an_import_is_in_backups_and_exports() -> Result<()> {
    let network = one_relay().await?;
    let (alice, words) = register_with_words(&network, ALICE).await?;
    let done = import(&alice, &export(&network, "spring", SPRING)?, &[]).await?;
    let [backup, lines, page] =
        ["backup", "lines", "page"].map(|name| network.folder().join(name).display().to_string());
    alice.ok(&["backup", "create", &backup]).await?;
    let restored = CliUser::with_home(&network, ALICE, "restored")?;
    restored.run_with_input(&["backup", "restore", &backup], &words).await?;
    expect_plan(&restored, &restored.ok(&["history", CHAT, "--offline"]).await?[2]).await?;
    remove(&restored, &done).await?;

    alice.ok(&["export", "--format", "html", &page]).await?;
    let page = fs::read_to_string(page)?;
    ensure!([CHAT, ">Bob<", "imported from WhatsApp"].iter().all(|part| page.contains(part)), "{page}");
    alice.ok(&["export", &lines]).await?;
    ensure!(alice.ok(&["import", &lines]).await?[0]["known"] == 4, "an own export doubles them");
    remove(&alice, &done).await?;
    alice.ok(&["import", &lines]).await?;
    until_texts(&alice, CHAT, &TEXTS).await.map(drop)
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn an_import_continues_after_a_kill_a_cancellation_and_a_full_disk() -> Result<()> {
    const COUNT: usize = 15_000;
    let network = one_relay().await?;
    let disk = SmallDisk::mount(CliUser::new(&network, ALICE)?.home(), 64)?;
    let alice = CliUser::register(&network, ALICE).await?;
    let long = export(&network, "long", &many(COUNT - TEXTS.len()))?;
    let command = ["import", &long, "--me", "Alice", "--yes"];
    let mut running = alice.start_interactive(&command)?;
    while running.next_of("import-progress").await?["done"] == 0 {}
    running.kill().await?;

    let mut rpc = alice.rpc()?;
    rpc.event("listening").await?;
    rpc.ask("import", json!({ "file": long, "me": "Alice" })).await?;
    rpc.event("import-progress").await?;
    rpc.call("import_cancel", json!({})).await?;
    rpc.close().await?;
    if let Some(disk) = &disk {
        let filler = disk.fill()?;
        fs::File::options().write(true).open(&filler)?.set_len(filler.metadata()?.len() - 1024 * 1024)?;
        expect_error(&alice, &command, 5, "vault-full").await?;
        fs::remove_file(filler)?;
    }
    let before = alice.ok(&["imports", "list"]).await?;
    ensure!(
        before[0]["complete"] == false && import(&alice, &long, &[]).await?["known"] == before[0]["messages"],
        "{before:?}"
    );
    let after = alice.ok(&["imports", "list"]).await?;
    ensure!(after.len() == 1 && after[0]["complete"] == true && after[0]["messages"] == COUNT, "{after:?}");
    expect_plan(&alice, &alice.ok(&["search", "zinnias"]).await?[0]).await
}

#[tokio::test]
async fn bad_input_is_named_and_a_long_text_is_kept_whole() -> Result<()> {
    let network = one_relay().await?;
    let alice = CliUser::register(&network, ALICE).await?;
    for (content, cause) in [
        ("Dear diary", "begins with \"Dear diary\""),
        ("PK\x03\x04 and no more", "truncated"),
        (r#"{"name": "Bob", "messages": []}"#, "no messages"),
        (r#"[{"id": "U1", "name": "bob"}]"#, "the whole folder"),
        (r#"{"version": 1}"#, "the whole folder"),
    ] {
        let file = network.folder().join("bad");
        fs::write(&file, content)?;
        let refused =
            expect_error(&alice, &["import", &file.display().to_string(), "--yes"], 2, "bad-import").await?;
        ensure!(refused.stderr.contains(cause), "{refused:?}");
    }
    let text = "ä".repeat(60_000);
    let odd = export(
        &network,
        "odd",
        &format!("{SPRING}31/02/2024, 10:00 - Bob: never\n17/03/2024, 10:00 - Bob: {text}\n"),
    )?;
    fs::write(Path::new(&odd).join("plan.pdf"), b"\xff\xd8\xff half a picture")?;
    ensure!(import(&alice, &odd, &[]).await?["skipped"] == 1, "the impossible date is not counted");
    let all = alice.ok(&["history", CHAT]).await?;
    ensure!(all[2]["files"][0]["size"] == 18, "{}", all[2]);
    ensure!(
        all[4..].iter().filter_map(|part| part["text"].as_str()).collect::<String>() == text,
        "the text differs"
    );
    Ok(())
}

#[tokio::test]
async fn a_person_at_a_terminal_is_asked() -> Result<()> {
    let network = one_relay().await?;
    let alice = CliUser::register(&network, ALICE).await?;
    Room::create(&alice, "Garden", &[], &[]).await?;
    let mut terminal = Terminal::start(&alice, &["import", &sample("wa-android-ambiguous.txt")], 100, 40)?;
    for (question, answer) in [
        ("Which option is correct?", "2"),
        ("Which one is you?", "mira holt"),
        ("Press Enter for none", "garden"),
        ("Import 3 messages?", "y"),
    ] {
        terminal.expect(question).await?;
        terminal.write(&format!("{answer}\r")).await?;
    }
    ensure!(terminal.end().await? == Some(0), "{}", terminal.screen());
    let shown = terminal.read_to_end().await?;
    ensure!(shown.contains("3 messages, 3 February 2024 to 6 May 2024"), "{shown}");
    let all = until_texts(&alice, "Garden", &["Both readings are valid", "and in order", "so ask"]).await?;
    ensure!(all[0]["direction"] == "out" && all[1]["origin"]["author"] == "Tomas Reyl", "{all:?}");
    Ok(())
}
