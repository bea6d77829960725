//! Random conversations are written in the format of each messenger, and come back from an import as they were.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};
use posthouse_tests::CliUser;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use serde_json::{Value, json};

use super::chats::one_relay;

const SEED: u64 = 1;
const MESSAGES: u64 = 150;
/// 15 March 2024, 00:00 UTC.
const MIDNIGHT: u64 = 1_710_460_800;
const AUTHORS: [&str; 4] = ["Ann Berg", "Jörg", "山田 太郎", "+1 555 0143"];
const WORDS: [&str; 12] =
    ["rose", "Tür", "粗体", "🌹", "שלום", "(not)", "it's", "1<2&3", "a_b", "2*3", "done.", "“no”"];
/// These have to survive as they are in code, and wherever a messenger has no marks of its own.
const SIGNS: [&str; 7] = ["*tmp*", "_old_", "~~x~~", "||y||", "fd00:a:b::1", ":smile:", "[1:100:]"];
/// The styles by the names of Posthouse, Telegram, Signal and HTML, and with the marks of WhatsApp and Slack.
const STYLES: [[&str; 5]; 5] = [
    ["bold", "bold", "BOLD", "b", "*"],
    ["italic", "italic", "ITALIC", "em", "_"],
    ["struck", "strikethrough", "STRIKETHROUGH", "del", "~"],
    ["code", "code", "MONOSPACE", "code", "`"],
    ["spoiler", "spoiler", "SPOILER", "span data-mx-spoiler", ""],
];
const CODE: usize = 3;

/// What a format can express.
#[derive(Clone, Copy, PartialEq)]
enum Styles {
    /// Marks that are typed around whole words.
    Marks,
    /// One style at a time, also within a word.
    Single,
    Any,
}

struct Said {
    author: usize,
    /// Seconds since midnight, a whole number of minutes.
    time: u64,
    /// Each piece of text with the positions of its styles.
    pieces: Vec<(String, Vec<usize>)>,
}

fn conversation(rng: &mut StdRng, can: Styles) -> Vec<Said> {
    let said = |number: u64| {
        let mut pieces = Vec::new();
        for place in 0..rng.random_range(1..6) {
            let gaps: &[&str] = if can == Styles::Marks { &[" ", " ", "\n"] } else { &[" ", " ", "\n", ""] };
            pieces.extend(gaps.choose(rng).filter(|_| place > 0).map(|gap| ((*gap).to_owned(), Vec::new())));
            let has = |style: &usize| !(can == Styles::Marks && STYLES[*style][4].is_empty());
            let mut styles: Vec<usize> =
                (0..STYLES.len()).filter(has).filter(|_| rng.random_ratio(1, 4)).collect();
            styles.truncate(if can == Styles::Single { 1 } else { STYLES.len() });
            let may_have_signs = can != Styles::Marks || styles.contains(&CODE);
            let words: &[&str] = if may_have_signs && rng.random_ratio(1, 4) { &SIGNS } else { &WORDS };
            pieces.extend(words.choose(rng).map(|word| ((*word).to_owned(), styles)));
        }
        Said { author: rng.random_range(..AUTHORS.len()), time: number / 2 * 60, pieces }
    };
    (0..MESSAGES).map(said).collect()
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

/// Returns the text with each piece in the marks or tags of its styles, the first style outermost.
fn wrapped(said: &Said, text: fn(&str) -> String, wrap: fn(usize, String) -> String) -> String {
    let piece = |(words, styles): &(String, Vec<usize>)| {
        styles.iter().rfold(text(words), |inner, style| wrap(*style, inner))
    };
    said.pieces.iter().map(piece).collect()
}

fn marked(style: usize, inner: String) -> String {
    format!("{0}{inner}{0}", STYLES[style][4])
}

fn whatsapp(all: &[Said], folder: &Path) -> Result<()> {
    let mut chat = String::new();
    for said in all {
        let (author, text) = (AUTHORS[said.author], wrapped(said, str::to_owned, marked));
        writeln!(chat, "15/03/2024, {:02}:{:02} - {author}: {text}", said.time / 3600, said.time / 60 % 60)?;
    }
    Ok(fs::write(folder.join("WhatsApp Chat with Garden.txt"), chat)?)
}

fn slack(all: &[Said], folder: &Path) -> Result<()> {
    let message = |(number, said): (u64, &Said)| json!({"user": format!("U{}", said.author), "ts": format!("{}.{number:06}", MIDNIGHT + said.time), "text": wrapped(said, escaped, marked)});
    let users: Value =
        (0..).zip(AUTHORS).map(|(id, name)| json!({"id": format!("U{id}"), "real_name": name})).collect();
    fs::create_dir(folder.join("Garden"))?;
    fs::write(folder.join("users.json"), users.to_string())?;
    fs::write(folder.join("channels.json"), r#"[{"id": "C1", "name": "Garden"}]"#)?;
    Ok(fs::write(
        folder.join("Garden/2024-03-15.json"),
        (1..).zip(all).map(message).collect::<Value>().to_string(),
    )?)
}

fn telegram(all: &[Said], folder: &Path) -> Result<()> {
    let part = |(words, styles): &(String, Vec<usize>)| {
        styles.first().map_or(json!(words), |style| json!({"type": STYLES[*style][1], "text": words}))
    };
    let message = |(id, said): (u64, &Said)| {
        let text: Value = said.pieces.iter().map(part).collect();
        json!({"id": id, "date_unixtime": MIDNIGHT + said.time, "from": AUTHORS[said.author], "from_id": said.author, "text": text})
    };
    let messages: Value = (1..).zip(all).map(message).collect();
    Ok(fs::write(
        folder.join("result.json"),
        json!({"name": "Garden", "id": 1, "messages": messages}).to_string(),
    )?)
}

fn signal(all: &[Said], folder: &Path) -> Result<()> {
    let mut lines = vec![json!({"version": 1, "backupTimeMs": 1})];
    lines.extend(
        (0..)
            .zip(AUTHORS)
            .map(|(id, name)| json!({"recipient": {"id": id, "contact": {"profileGivenName": name}}})),
    );
    lines.push(json!({"recipient": {"id": 9, "group": {"snapshot": {"title": {"title": "Garden"}}}}}));
    lines.push(json!({"chat": {"id": 1, "recipientId": 9}}));
    for (number, said) in (0..).zip(all) {
        let (mut body, mut ranges) = (String::new(), Vec::new());
        for (words, styles) in &said.pieces {
            let (start, length) = (body.encode_utf16().count(), words.encode_utf16().count());
            ranges.extend(
                styles
                    .iter()
                    .map(|style| json!({"start": start, "length": length, "style": STYLES[*style][2]})),
            );
            body += words;
        }
        let (sent, text) =
            ((MIDNIGHT + said.time) * 1000 + number, json!({"body": body, "bodyRanges": ranges}));
        lines.push(json!({"chatItem": {"chatId": 1, "authorId": said.author, "dateSent": sent, "standardMessage": {"text": text}}}));
    }
    Ok(fs::write(
        folder.join("main.jsonl"),
        lines.iter().map(Value::to_string).collect::<Vec<_>>().join("\n"),
    )?)
}

fn element(all: &[Said], folder: &Path) -> Result<()> {
    let event = |id: String, author: usize, time: u64, kind: &str, content: Value| json!({"event_id": id, "sender": format!("@{author}:a"), "origin_server_ts": (MIDNIGHT + time) * 1000, "type": kind, "content": content});
    let mut events = Vec::new();
    for (author, name) in AUTHORS.iter().enumerate() {
        let mut joined = event(
            format!("$join{author}"),
            author,
            0,
            "m.room.member",
            json!({"membership": "join", "displayname": name}),
        );
        joined["state_key"] = joined["sender"].clone();
        events.push(joined);
    }
    let tagged = |style: usize, inner| {
        format!("<{}>{inner}</{}>", STYLES[style][3], STYLES[style][3].trim_end_matches(" data-mx-spoiler"))
    };
    for (number, said) in all.iter().enumerate() {
        let html = wrapped(said, |text| escaped(text).replace('\n', "<br>"), tagged);
        let content = json!({"msgtype": "m.text", "body": "?", "format": "org.matrix.custom.html", "formatted_body": html});
        events.push(event(format!("${number}"), said.author, said.time, "m.room.message", content));
    }
    Ok(fs::write(
        folder.join("export.json"),
        json!({"exported_by": "a", "room_name": "Garden", "messages": events}).to_string(),
    )?)
}

/// Returns each character that a message shows, with its styles.
fn shown(message: &Value) -> Vec<(char, Vec<usize>)> {
    let plain = json!([{"spans": [{"text": message["text"]}]}]);
    let blocks = message.get("blocks").unwrap_or(&plain).as_array().into_iter().flatten();
    let spans = blocks.flat_map(|block| block["spans"].as_array().into_iter().flatten());
    let characters = spans.flat_map(|span| {
        let styles: Vec<_> = (0..STYLES.len()).filter(|style| span[STYLES[*style][0]] == true).collect();
        span["text"].as_str().unwrap_or_default().chars().map(move |character| (character, styles.clone()))
    });
    // A word joiner is invisible.
    characters.filter(|(character, _)| *character != '\u{2060}').collect()
}

/// Checks whether a message shows what was said. In a word with marks, the import may add the style of code to protect them.
fn is_faithful(message: &Value, said: &Said) -> bool {
    let typed: Vec<_> = said
        .pieces
        .iter()
        .flat_map(|(words, styles)| words.chars().map(move |character| (character, styles)))
        .collect();
    let (found, has_marks) = (
        shown(message),
        typed.iter().any(|(character, styles)| "*_~|".contains(*character) && !styles.contains(&CODE)),
    );
    found.len() == typed.len()
        && found.iter().zip(&typed).all(|((character, styles), (expected, wanted))| {
            let is_protected = has_marks && styles.iter().filter(|style| **style != CODE).eq(*wanted);
            character == expected && (styles == *wanted || is_protected)
        })
}

#[tokio::test]
async fn author_time_text_and_styles_come_back_from_each_format() -> Result<()> {
    type Writer = fn(&[Said], &Path) -> Result<()>;
    let formats: [(&str, Styles, Writer); 5] = [
        ("WhatsApp", Styles::Marks, whatsapp),
        ("Slack", Styles::Marks, slack),
        ("Telegram", Styles::Single, telegram),
        ("Signal", Styles::Any, signal),
        ("Element", Styles::Any, element),
    ];
    let network = one_relay().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let mut rng = StdRng::seed_from_u64(SEED);
    for (program, can, write) in formats {
        let (all, folder) = (conversation(&mut rng, can), network.folder().join(program));
        fs::create_dir(&folder)?;
        write(&all, &folder)?;
        alice
            .ok(&["import", &folder.display().to_string(), "--me", "nobody", "--zone", "UTC", "--yes"])
            .await?;
        let mut history = alice.ok(&["history", &format!("Garden ({program})"), "--limit", "1000"]).await?;
        history.retain(|message| message["kind"] == "text");
        ensure!(history.len() == all.len(), "{program} has {} messages", history.len());
        for (message, said) in history.iter().zip(&all) {
            let fits = message["origin"]["author"] == AUTHORS[said.author]
                && message["sent"].as_u64().is_some_and(|sent| sent / 1000 == MIDNIGHT + said.time)
                && is_faithful(message, said);
            ensure!(fits, "{program}: {:?} became {message}", said.pieces);
        }
    }
    Ok(())
}
