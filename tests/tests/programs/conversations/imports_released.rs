//! A second import repairs what the programs of the last release have imported.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, Programs, until};
use serde_json::{Value, json};

use super::chats::{chats, one_relay};

const SIGNAL: &str = r#"{"version":"1","backupTimeMs":"1710600000000"}
{"account":{"givenName":"Alice"}}
{"recipient":{"id":"1","self":{}}}
{"recipient":{"id":"2","contact":{"aci":"AAAA","profileGivenName":"Ann"}}}
{"recipient":{"id":"3","contact":{"aci":"BBBB","profileGivenName":"Ben"}}}
{"recipient":{"id":"4","group":{"snapshot":{"title":{"title":"Garden"}}}}}
{"chat":{"id":"1","recipientId":"4"}}
{"chatItem":{"chatId":"1","authorId":"2","dateSent":"1710410400000","standardMessage":{"text":{"body":"We do not sign","bodyRanges":[{"start":6,"length":3,"style":"STRIKETHROUGH"}]}}}}
{"chatItem":{"chatId":"1","authorId":"2","dateSent":"1710510400000","standardMessage":{"text":{"body":"at eight"}},"revisions":[{"chatId":"1","authorId":"2","dateSent":"1710410401000","standardMessage":{"text":{"body":"at seven"}}}]}}
{"chatItem":{"chatId":"1","authorId":"3","dateSent":"1710410402000","standardMessage":{"text":{"body":"No"},"quote":{"authorId":"2","targetSentTimestamp":"1","text":{"body":"Cancel it"}}}}}
{"chatItem":{"chatId":"1","authorId":"1","dateSent":"1710410403000","updateMessage":{"groupChange":{"updates":[{"groupMemberRemovedUpdate":{"removerAci":"AAAA","removedAci":"BBBB"}}]}}}}"#;
const TELEGRAM: &str = r#"{"name":"Garden","type":"private_group","id":1,"messages":[
{"id":1,"type":"message","date_unixtime":"1710410401","from":"Ann","from_id":"user1","text":["We do ",{"type":"strikethrough","text":"not"}," sign"]},
{"id":2,"type":"message","date_unixtime":"1710410402","from":"Ann","from_id":"user1","text":"Page one\x0Cpage two"},
{"id":3,"type":"message","date_unixtime":"1710410403","from":null,"from_id":"user2","text":[{"type":"pre","text":"rm *tmp* _old_","language":""}]},
{"id":4,"type":"service","date_unixtime":"1710410404","actor":"Ann","actor_id":"user1","action":"phone_call","discard_reason":"missed","text":""}]}"#;
const ELEMENT: &str = r#"{"exported_by":"Ann","room_name":"Garden","messages":[
{"event_id":"$1","sender":"@ann:a","state_key":"@ann:a","origin_server_ts":1710410401000,"type":"m.room.member","content":{"membership":"join","displayname":"Ann"}},
{"event_id":"$2","sender":"@ann:a","origin_server_ts":1710410402000,"type":"m.room.message","content":{"msgtype":"m.text","body":"It was the gardener","format":"org.matrix.custom.html","formatted_body":"It was <span data-mx-spoiler>the gardener</span>"}},
{"event_id":"$3","sender":"@ann:a","state_key":"@ben:a","origin_server_ts":1710410403000,"type":"m.room.member","content":{"membership":"leave"}}]}"#;
const SLACK: &str = r#"[{"user":"U1","ts":"1710410400.000100","text":"```rows[1:100:]``` :thinking_face:"},
{"user":"U1","ts":"1710410401.000100","text":"I disagree","attachments":[{"is_share":true,"author_name":"Ben Roth","text":"Cancel the order"}]},
{"user":"U1","ts":"1710410402.000100","text":"at seven"},
{"user":"U1","ts":"1710410403.000100","subtype":"message_changed","original_ts":"1710410402.000100","text":"at eight"},
{"user":"USLACKBOT","subtype":"huddle_thread","ts":"1710410404.000100","text":"","room":{"created_by":"U1"}}]"#;

/// Exports that release 0.3.0 has misread, as the paths and contents of their files.
const MISREAD: [&[(&str, &str)]; 8] = [
    &[("main.jsonl", SIGNAL)],
    &[("result.json", TELEGRAM)],
    &[("export.json", ELEMENT)],
    &[
        ("channels.json", r#"[{"id":"C1","name":"garden"}]"#),
        ("users.json", r#"[{"id":"U1","profile":{"real_name":"Ann Berg"}}]"#),
        ("garden/2024-03-14.json", SLACK),
    ],
    &[(
        "Pasted.txt",
        "[14.08.24, 21:00:00] Ben: Any news?\r\n[14.08.24, 21:05:00] Ann: Look:\n[02.06.24, 09:01:00] Ben: Fine by me\n\
         I will not pay\r\n[14.08.24, 21:06:00] Ben: \u{200e}Try this app\r\n[14.08.24, 21:07:00] Ann: \u{200e}Missed voice call\r\n",
    )],
    &[("No dash.txt", "14. 8. 2018. 21:25:15 Cleo: roses\n14. 8. 2018. 21:26:15 Dan: tulips\n")],
    &[(
        "Community.txt",
        "14/03/2024, 22:29 - Eva added you to a group in the community: Allotments\n14/03/2024, 22:30 - Eva: Welcome\n",
    )],
    &[(
        "Colons.txt",
        "14/03/2024, 10:00 - Work: Ben: one\n14/03/2024, 10:01 - Work: Cleo: two\n14/03/2024, 10:02 - Work: Ben: three\n\
         14/03/2024, 10:03 - Work: Cleo: four\n14/03/2024, 10:04 - Work: Ben: five\n14/03/2024, 10:05 - Work: Cleo: six\n",
    )],
];

/// Returns the paths of the samples, and of the misread exports, which it writes.
fn exports(network: &Network) -> Result<Vec<PathBuf>> {
    let mut exports = Vec::new();
    for (number, files) in MISREAD.iter().enumerate() {
        let folder = network.folder().join(format!("export-{number}"));
        for (path, content) in *files {
            let path = folder.join(path);
            fs::create_dir_all(path.parent().context("no folder")?)?;
            fs::write(path, content)?;
        }
        exports.push(folder);
    }
    for entry in fs::read_dir(Programs::workspace().join("client/import/samples"))? {
        exports.extend(Some(entry?.path()).filter(|path| path.with_extension("expected.jsonl").exists()));
    }
    Ok(exports)
}

async fn import(user: &CliUser, export: &Path) -> Result<()> {
    let export = export.display().to_string();
    let mut command = vec!["import", &export, "--yes", "--me", "nobody", "--zone", "UTC", "--timeout", "60"];
    if export.ends_with("ambiguous.txt") {
        command.extend(["--dates", "day-first"]);
    }
    user.ok(&command).await.map(drop)
}

/// Returns who said what and when, and the names of the attachments, in the order of the chats.
async fn said(user: &CliUser) -> Result<Vec<Value>> {
    let line = |message: &Value| {
        let files: Value =
            message["files"].as_array().into_iter().flatten().map(|file| file["name"].clone()).collect();
        json!([message["origin"]["author"], message["sent"], message["kind"], message["text"], files])
    };
    let mut keys: Vec<_> =
        chats(user).await?.iter().map(|chat| (chat["name"].to_string(), chat["key"].clone())).collect();
    keys.sort_by(|one, other| one.0.cmp(&other.0));
    let mut lines = Vec::new();
    for (_, key) in keys {
        let messages = user.ok(&["history", key.as_str().context("no key")?, "--limit", "1000"]).await?;
        lines.extend(messages.iter().filter(|message| message["origin"].is_object()).map(line));
    }
    Ok(lines)
}

async fn await_said(user: &CliUser, expected: &[Value]) -> Result<()> {
    let arrived = until("the imported messages", async || {
        user.ok(&["inbox"]).await?;
        Ok((said(user).await? == expected).then_some(()))
    });
    let arrived = arrived.await;
    let found = said(user).await?;
    arrived.with_context(|| format!("found {}, expected {}", json!(found), json!(expected)))
}

/// The phone is updated only after the second import has reached it.
async fn repair(network: &Network, number: usize, export: &Path) -> Result<()> {
    let old = PathBuf::from(std::env::var_os("POSTHOUSE_RELEASED").context("POSTHOUSE_RELEASED is not set")?);
    let alias = format!("olga{number}@a.localhost");
    let device = |name: &str| {
        let device = CliUser::with_home(network, &alias, &format!("{name}{number}"))?;
        anyhow::Ok(device.with_program(old.join("posthouse")))
    };
    let updated = |device: CliUser| device.with_program(network.programs().client.clone());
    let (desk, laptop, phone) = (device("desk")?, device("laptop")?, device("phone")?);
    desk.sign_up().await?;
    desk.link_device(&laptop, "Laptop").await?;
    desk.link_device(&phone, "Phone").await?;
    import(&desk, export).await?;
    let before = said(&desk).await?;
    await_said(&laptop, &before).await?;
    await_said(&phone, &before).await?;

    let newcomer = CliUser::register(network, &format!("nora{number}@a.localhost")).await?;
    import(&newcomer, export).await?;
    let right = said(&newcomer).await?;
    ensure!(number >= MISREAD.len() || before != right, "the release has read it correctly");

    let (desk, laptop) = (updated(desk), updated(laptop));
    import(&desk, export).await?;
    let after = said(&desk).await?;
    ensure!(after == right, "found {}, expected {}, was {}", json!(after), json!(right), json!(before));
    await_said(&laptop, &right).await?;

    phone.ok(&["inbox"]).await?;
    let kept = said(&phone).await?;
    ensure!(kept.len() <= before.len().max(right.len()), "the released client shows {}", json!(kept));
    let phone = updated(phone);
    import(&phone, export).await?;
    await_said(&phone, &right).await?;
    await_said(&desk, &right).await
}

#[tokio::test]
#[ignore = "needs the programs of a release in the folder POSTHOUSE_RELEASED: `.ci/run --long` builds them"]
async fn released_programs_make_imports_that_a_second_import_repairs() -> Result<()> {
    let network = one_relay().await?;
    let mut faults = Vec::new();
    for (number, export) in exports(&network)?.iter().enumerate() {
        if let Err(fault) = repair(&network, number, export).await {
            faults.push(format!("{}: {fault:#}", export.display()));
        }
    }
    ensure!(faults.is_empty(), "{}", faults.join("\n"));
    Ok(())
}
