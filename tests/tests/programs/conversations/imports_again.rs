//! A second import corrects the first, on all devices, and never doubles it.

use std::fs;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, until};
use serde_json::{Value, json};

use super::chats::{chats, one_relay};

const ALICE: &str = "alice@a.localhost";

/// Two devices of one account. The first one imports.
struct Importer {
    network: Network,
    desk: CliUser,
    phone: CliUser,
}

impl Importer {
    async fn start() -> Result<Self> {
        let network = one_relay().await?;
        let (desk, phone) =
            (CliUser::register(&network, ALICE).await?, CliUser::with_home(&network, ALICE, "phone")?);
        desk.link_device(&phone, "Phone").await?;
        Ok(Self { network, desk, phone })
    }

    /// Imports a folder with these files, and returns the numbers of added and of corrected messages.
    async fn import(&self, files: &[(&str, &str)], options: &[&str]) -> Result<[u64; 2]> {
        let folder = tempfile::tempdir_in(self.network.folder())?;
        for (path, content) in files {
            let path = folder.path().join(path);
            fs::create_dir_all(path.parent().context("no folder")?)?;
            fs::write(path, content)?;
        }
        let folder = folder.path().display().to_string();
        let zone: &[&str] = if options.contains(&"--zone") { &[] } else { &["--zone", "UTC"] };
        let command =
            [&["import", &folder, "--yes", "--me", "nobody", "--timeout", "60"], zone, options].concat();
        let done = self.desk.ok(&command).await?.pop().context("no result")?;
        Ok(["added", "corrected"].map(|count| done[count].as_u64().unwrap_or(u64::MAX)))
    }

    /// Waits until a chat has these lines on both devices, and returns its messages.
    async fn expect(&self, chat: &str, lines: &[&str]) -> Result<Vec<Value>> {
        let line = |message: &Value| {
            let author = message["origin"]["author"].as_str().map(|name| format!("{name}: "));
            author.unwrap_or_default() + message["text"].as_str().unwrap_or("[deleted]")
        };
        let here = self.desk.ok(&["history", chat]).await?;
        ensure!(
            here.iter().map(line).eq(lines.iter().copied()),
            "{:?}",
            here.iter().map(line).collect::<Vec<_>>()
        );
        let times = |messages: &[Value]| {
            messages.iter().map(|message| (line(message), message["sent"].clone())).collect::<Vec<_>>()
        };
        until("the same chat on the other device", async || {
            self.phone.ok(&["inbox"]).await?;
            Ok((times(&self.phone.run(&["history", chat]).await?.lines) == times(&here)).then_some(()))
        })
        .await?;
        Ok(here)
    }
}

#[tokio::test]
async fn a_whatsapp_chat_is_corrected_after_an_edit_a_new_name_and_other_times() -> Result<()> {
    let importer = Importer::start().await?;
    let first = "03/04/2024, 10:00 - Bob: at seven\n03/04/2024, 10:01 - Alice: fine\n03/04/2024, 10:02 - Bob: private\n\
        05/04/2024, 09:00 - Bob: oops\n05/04/2024, 09:10 - Bob: bring tea\n05/04/2024, 09:11 - Bob: and cake\n";
    let bob = |chat| [("WhatsApp Chat with Bob.txt", chat)];
    ensure!(importer.import(&bob(first), &["--dates", "month-first"]).await? == [6, 0]);
    let private = importer.desk.ok(&["search", "private"]).await?[0]["local"].to_string();
    importer.desk.ok(&["delete", "--here", &private]).await?;

    let mut lines = vec!["Bob: at seven", "Alice: fine", "Bob: oops", "Bob: bring tea", "Bob: and cake"];
    for (options, sent) in
        [(["--zone", "UTC"], 1_712_138_400_000_u64), (["--zone", "Asia/Tokyo"], 1_712_106_000_000)]
    {
        ensure!(
            importer.import(&bob(first), &[&options[..], &["--dates", "day-first"]].concat()).await?
                == [0, 5]
        );
        ensure!(importer.expect("Bob (WhatsApp)", &lines).await?[0]["sent"] == sent, "{options:?}");
    }

    // The phone is now an hour ahead.
    let later = "03/04/2024, 11:00 - Robert: at eight <This message was edited>\n03/04/2024, 11:01 - Alice: fine\n\
        03/04/2024, 11:02 - Robert: private\n05/04/2024, 10:00 - Robert: This message was deleted\n\
        05/04/2024, 10:10 - Robert: bring tea\n05/04/2024, 10:11 - Robert: and cake\n15/04/2024, 10:00 - Robert: new\n";
    let robert = [("WhatsApp Chat with Robert.txt", later)];
    ensure!(importer.import(&robert, &[]).await? == [1, 5]);
    ensure!(importer.import(&robert, &[]).await? == [0, 0]);
    lines = vec![
        "Robert: at eight",
        "Alice: fine",
        "Robert: This message was deleted",
        "Robert: bring tea",
        "Robert: and cake",
        "Robert: new",
    ];
    importer.expect("Robert (WhatsApp)", &lines).await?;
    ensure!(chats(&importer.phone).await?.len() == 1, "the chat is there twice");
    Ok(())
}

#[tokio::test]
async fn pasted_lines_that_were_imported_as_messages_are_taken_back() -> Result<()> {
    let importer = Importer::start().await?;
    let chat = "[14.08.24, 21:00:00] Ben: Any news?\r\n[14.08.24, 21:05:00] Ann: Look:\n[02.06.24, 09:01:00] Ben: Fine by me\n\
        I will not pay\r\n[14.08.24, 21:06:00] Ben: Oh\r\n";
    // Without the line ends, it is read as 0.3.0 has read it.
    ensure!(importer.import(&[("Rent.txt", &chat.replace('\r', ""))], &[]).await? == [4, 0]);
    ensure!(importer.import(&[("Rent.txt", chat)], &[]).await? == [0, 2]);
    let whole = "Ann: Look:\n[02.06.24, 09:01:00] Ben: Fine by me\nI will not pay";
    importer.expect("Rent (WhatsApp)", &["Ben: Any news?", whole, "Ben: Oh"]).await.map(drop)
}

#[tokio::test]
async fn a_poorer_export_takes_no_caption_and_no_name_away() -> Result<()> {
    let importer = Importer::start().await?;
    for (text, added) in [("IMG-20240322-WA0001.jpg (file attached)\nMeter: 4711", 1), ("<Media omitted>", 0)]
    {
        ensure!(
            importer.import(&[("Flat.txt", &format!("22/03/2024, 10:00 - Ann: {text}"))], &[]).await?
                == [added, 0]
        );
    }
    importer
        .expect("Flat (WhatsApp)", &["Ann: Meter: 4711\n[IMG-20240322-WA0001.jpg, not in the export]"])
        .await?;
    for (name, count) in [(json!("Ben"), 1), (Value::Null, 2)] {
        let message = |id| json!({"id": id, "date_unixtime": 1_710_500_000 + id, "from": name, "from_id": "user5", "text": "hi"});
        let chat = json!({"name": name, "type": "personal_chat", "id": 5, "messages": (0..count).map(message).collect::<Value>()});
        ensure!(importer.import(&[("result.json", &chat.to_string())], &[]).await? == [1, 0]);
    }
    importer.expect("Ben (Telegram)", &["Ben: hi", "Deleted account (5): hi"]).await.map(drop)
}

#[tokio::test]
async fn corrected_dates_leave_the_messages_in_their_order() -> Result<()> {
    let importer = Importer::start().await?;
    let chat = "12/03/2024, 10:00 - Ann: one\n04/04/2024, 10:00 - Ann: two\n05/04/2024, 10:00 - Ann: three\n";
    for dates in ["month-first", "day-first"] {
        importer.import(&[("Ann.txt", chat)], &["--dates", dates]).await?;
        importer.expect("Ann (WhatsApp)", &["Ann: one", "Ann: two", "Ann: three"]).await?;
    }
    Ok(())
}

#[tokio::test]
async fn corrected_dates_leave_the_first_events_in_their_order() -> Result<()> {
    let importer = Importer::start().await?;
    // Only the second date is the same in both orders.
    let chat = "05/06/2024, 10:00 - Ann created group \"Choir\"\n06/06/2024, 10:00 - Ann added you\n07/06/2024, 10:00 - Ann: Hello\n";
    for dates in ["month-first", "day-first"] {
        importer.import(&[("Choir.txt", chat)], &["--dates", dates]).await?;
        importer
            .expect("Choir (WhatsApp)", &["Ann created group \"Choir\"", "Ann added you", "Ann: Hello"])
            .await?;
    }
    ensure!(importer.import(&[("Choir.txt", chat)], &["--dates", "day-first"]).await? == [0, 0]);
    Ok(())
}

#[tokio::test]
async fn two_chats_of_one_name_keep_both_files_of_one_minute() -> Result<()> {
    let importer = Importer::start().await?;
    let line = "15/03/2024, 10:06 - Bob: plan.pdf (file attached)\n";
    for (plan, added) in [("short", 1), ("a longer one", 1), ("short", 0), ("a longer one", 0)] {
        ensure!(
            importer.import(&[("Bob.txt", line), ("plan.pdf", plan)], &[]).await? == [added, 0],
            "{plan}"
        );
    }
    Ok(())
}

#[tokio::test]
async fn a_later_edit_wins_in_whichever_order_the_exports_come() -> Result<()> {
    let importer = Importer::start().await?;
    let export = |text: Value, name: &str, edited: Option<u64>| {
        let message = json!({
            "id": 1, "date_unixtime": 1_710_500_000, "from": name, "from_id": "user1", "text": text,
            "edited": edited.map(|_| "2024"), "edited_unixtime": edited.map(|delay| 1_710_500_000 + delay),
        });
        json!({"name": "Garden", "id": 1, "messages": [message]}).to_string()
    };
    let struck = json!(["We do ", {"type": "strikethrough", "text": "not"}, " sign"]);
    for (content, counts, line) in [
        (export(json!("We do not sign"), "Ann", None), [1, 0], "Ann: We do not sign"),
        (export(struck.clone(), "Annie", None), [0, 1], "Annie: We do ~~not~~ sign"),
        (export(json!("We sign today"), "Annie", Some(90)), [0, 1], "Annie: We sign today"),
        (export(json!("We sign"), "Annie", Some(30)), [0, 0], "Annie: We sign today"),
        (export(struck, "Annie", None), [0, 0], "Annie: We sign today"),
    ] {
        ensure!(importer.import(&[("result.json", &content)], &[]).await? == counts, "{content}");
        importer.expect("Garden (Telegram)", &[line]).await?;
    }
    Ok(())
}

#[tokio::test]
async fn slacks_log_of_edits_changes_its_messages_and_replaces_their_doubles() -> Result<()> {
    let importer = Importer::start().await?;
    let day = |subtype: &str| {
        let message = |ts: &str, text: &str| json!({"user": "U1", "user_profile": {"name": "Ann"}, "ts": ts, "text": text});
        let mut edit = message("1710500009.0", "at eight");
        (edit["subtype"], edit["original_ts"]) = (json!(subtype), json!("1710500001.0"));
        json!([message("1710500001.0", "at seven"), message("1710500002.0", "fine"), edit]).to_string()
    };
    // With another subtype, the edit is a message, as it was for 0.3.0.
    for (subtype, counts) in [("other", [3, 0]), ("message_changed", [0, 2]), ("message_changed", [0, 0])] {
        let files = [("channels.json", "[]"), ("garden/2024-03-15.json", &day(subtype))];
        ensure!(importer.import(&files, &[]).await? == counts, "{subtype}");
    }
    importer.expect("garden (Slack)", &["Ann: at eight", "Ann: fine"]).await.map(drop)
}

#[tokio::test]
async fn a_quote_of_signal_stands_in_for_a_missing_message_and_a_renamed_group_is_found() -> Result<()> {
    let importer = Importer::start().await?;
    let export = |title: &str| {
        let item = |sent: u64, body: &str, target: Option<u64>| {
            let quote = target.map(|target| json!({"authorId": 2, "targetSentTimestamp": 1_710_500_000_000 + target, "text": {"body": "copy"}}));
            let message = json!({"text": {"body": body}, "quote": quote});
            json!({"chatItem": {"chatId": 1, "authorId": 2, "dateSent": 1_710_500_000_000 + sent, "standardMessage": message}})
        };
        let lines = [
            json!({"recipient": {"id": 2, "contact": {"aci": "A", "profileGivenName": "Ann"}}}),
            json!({"recipient": {"id": 3, "group": {"snapshot": {"title": {"title": title}}}}}),
            json!({"chat": {"id": 1, "recipientId": 3}}),
            item(1, "one", None),
            item(2, "two", Some(1)),
            item(3, "three", Some(0)),
        ];
        lines.map(|line| line.to_string()).join("\n")
    };
    ensure!(importer.import(&[("main.jsonl", &export("Garden"))], &[]).await? == [3, 0]);
    ensure!(importer.import(&[("main.jsonl", &export("Roses"))], &[]).await? == [0, 0]);
    importer
        .expect("Garden (Signal)", &["Ann: one", "Ann: two", "Ann: > Ann:\n> copy\nthree"])
        .await
        .map(drop)
}

#[tokio::test]
async fn a_huge_group_blocks_no_other_chat_and_the_preview_counts_what_is_left_out() -> Result<()> {
    let network = one_relay().await?;
    let alice = CliUser::register(&network, ALICE).await?;
    let message = |id: u64| json!({"id": id, "date_unixtime": 1_710_500_000, "from": format!("P{id}"), "from_id": id, "text": "hi"});
    let mut liked = message(1);
    liked["reactions"] = json!([{"count": 3}]);
    let chats = json!([{"name": "Aunt", "id": 1, "messages": [liked]}, {"name": "Town", "id": 2, "messages": (1..=20_001).map(message).collect::<Value>()}]);
    let file = network.folder().join("result.json");
    fs::write(&file, json!({"chats": {"list": chats}}).to_string())?;
    let lines =
        alice.ok(&["import", &file.display().to_string(), "--only", "1", "--me", "P1", "--yes"]).await?;
    let remarks: Vec<_> = lines[0]["remarks"]
        .as_array()
        .into_iter()
        .flatten()
        .map(|it| json!([it["code"], it["count"]]))
        .collect();
    ensure!(remarks == [json!(["reactions", 3]), json!(["unlisted-authors", 1])], "{remarks:?}");
    ensure!(lines.last().is_some_and(|done| done["added"] == 1), "{:?}", lines.last());
    Ok(())
}
