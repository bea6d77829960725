//! Search, retention, export and import of the history.

use std::path::PathBuf;

use posthouse_spec::Millis;
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use rusqlite::params;
use serde_json::Value;

use super::world::{Founded, Person, World};
use crate::backup::history_chunk;
use crate::clock;
use crate::history::retention;
use crate::model::body::{Details, MessageBody};
use crate::model::file::StoredFile;
use crate::model::file::tests::roses;
use crate::model::message::Conversation;
use crate::model::message::Direction;
use crate::model::message::Message;
use crate::model::message::MessageState;
use crate::model::message::Page;
use crate::vault::db::sql::{self, Sql as _, first};
use crate::vault::messages::message;
use crate::vault::messages::message::Incoming;
use crate::{Client, FileToSend, Search, Treatment, Unlock};

/// Creates two people with a common room.
async fn friends(world: &World) -> (Person, Person, Founded) {
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    let founded = world.found(&alice, &bob).await;
    bob.knows(&alice).await;
    bob.gets(std::slice::from_ref(&founded.welcome)).await;
    bob.finds_out(&founded.room).await;
    bob.client.accept(alice.alias()).await.expect("joined");
    (alice, bob, founded)
}

async fn tells(world: &World, from: &Person, to: &Person, texts: &[&str]) {
    for text in texts {
        from.client.send(to.alias(), text).await.expect("queued");
    }
    let items: Vec<_> = from.seals(64).await.iter().map(|item| world.message_at(item, Millis(9))).collect();
    to.gets(&items).await;
}

async fn found(person: &Person, search: Search) -> Vec<String> {
    let found = person.client.search(&search).await.expect("an answer");
    found.messages.into_iter().filter_map(|message| message.text).collect()
}

fn text(text: &str) -> Search {
    Search { text: text.to_owned(), ..Search::default() }
}

/// Executes SQL on the vault.
async fn sql(person: &Person, statement: &'static str) {
    let mut tx = person.context().vault.begin().await.expect("a transaction");
    tx.db().expect("db").execute_batch(statement).expect("done");
    tx.commit().await.expect("durable");
}

async fn reopened(person: &Person) -> Client {
    person.client.clone().close().await.expect("closed");
    let (profile, key_file) = (person.profile.clone(), person.key_file.clone());
    Client::open(&profile, Unlock::KeyFile(key_file)).await.expect("opens again")
}

#[tokio::test]
async fn words_and_parts_of_words_are_found_newest_first() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    let texts =
        ["The cellar key is under the pot", "CELLAR door", "over the ÄRGER", "ab", "100% \"sure\" it's _it_"];
    tells(&world, &alice, &bob, &texts).await;
    assert_eq!(found(&bob, text("cellar")).await, [texts[1], texts[0]]);
    assert_eq!(found(&bob, text("ELLA")).await, [texts[1], texts[0]]);
    assert_eq!(found(&bob, text("pot cellar")).await, [texts[0]]);
    assert_eq!(found(&bob, text("\"key is\"")).await, [texts[0]]);
    assert_eq!(found(&bob, text("\"is key\"")).await, [""; 0]);
    assert_eq!(found(&bob, text("ärger")).await, [texts[2]]);
    assert_eq!(found(&bob, text("AB")).await, [texts[3]]);
    assert_eq!(found(&bob, text("is pot")).await, [texts[0]]);
    assert_eq!(found(&bob, text("0%")).await, [texts[4]]);
    assert_eq!(found(&bob, text("_it_")).await, [texts[4]]);
    for odd in ["NEAR(a b)", "text:cellar", "a* OR b", "'; DROP TABLE messages", "\u{0}\u{0}\u{0}"] {
        assert_eq!(found(&bob, text(odd)).await, [""; 0], "{odd}");
    }
    assert_eq!(bob.client.search(&text(" ")).await.expect_err("nothing").code(), "bad-search");
    // Own messages are found as soon as they are stored.
    bob.client.send(alice.alias(), "my own cellar").await.expect("queued");
    assert_eq!(found(&bob, text("own cellar")).await, ["my own cellar"]);
}

#[tokio::test]
async fn a_search_is_paged_both_ways_and_stays_within_bounds() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    let texts: Vec<String> = (0..9).map(|n| format!("letter x{n}")).collect();
    tells(&world, &alice, &bob, &texts.iter().map(String::as_str).collect::<Vec<_>>()).await;
    for query in ["letter", "x"] {
        let mut search = Search { limit: Some(4), ..text(query) };
        let (mut seen, mut pages) = (Vec::new(), 0);
        loop {
            let page = bob.client.search(&search).await.expect("a page");
            seen.extend(page.messages.into_iter().filter_map(|message| message.text));
            pages += 1;
            let Some(more) = page.more else { break };
            search.before = Some(more);
        }
        let newest_first: Vec<String> = texts.iter().rev().cloned().collect();
        assert_eq!((seen, pages), (newest_first, 3), "{query}");
        let all = bob.client.search(&text(query)).await.expect("all");
        let oldest = all.messages.last().expect("one").local;
        let next = Search { after: Some(oldest), limit: Some(2), ..text(query) };
        assert_eq!(found(&bob, next).await, ["letter x2", "letter x1"]);
    }
    let within = |of| Search { within: Some(of), ..text("letter") };
    assert_eq!(found(&bob, within(Conversation::Room(founded.room))).await.len(), 9);
    assert_eq!(found(&bob, within(Conversation::With(alice.alias().clone()))).await.len(), 9);
    let nobody = within(Conversation::With("nobody@h.localhost".parse().expect("an alias")));
    assert_eq!(bob.client.search(&nobody).await.expect_err("unknown").code(), "unknown-conversation");
    // The relay of this test sets the time of messages to 9 ms after 1970.
    let since = |since, until| Search { since, until, ..text("letter") };
    assert_eq!(found(&bob, since(Some(Millis(9)), Some(Millis(10)))).await.len(), 9);
    assert_eq!(found(&bob, since(Some(Millis(10)), None)).await.len(), 0);
    assert_eq!(found(&bob, since(None, Some(Millis(9)))).await.len(), 0);
}

#[tokio::test]
async fn a_message_and_a_search_cost_no_more_with_a_longer_history() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["hello"]).await;
    tells(&world, &bob, &alice, &["hello"]).await;
    let mut costs = Vec::new();
    for _ in 0..2 {
        sql(&alice, "WITH RECURSIVE n (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM n WHERE n < 4000)
             INSERT INTO messages (room, peer, account, id, outgoing, sent, text, state)
             SELECT room, peer, peer, randomblob(32), 0, 5, 'letter', 'received' FROM n, rooms WHERE peer IS NOT NULL").await;
        // In the order of their arrival.
        sql(&alice, "UPDATE messages SET moment = local").await;
        found(&alice, text("letter")).await;
        sql::STEPS.take();
        tells(&world, &alice, &bob, &["there"]).await;
        tells(&world, &bob, &alice, &["and back"]).await;
        let newest = Search { limit: Some(20), ..text("letter") };
        assert_eq!(found(&alice, newest).await.len(), 20);
        costs.push(sql::STEPS.take());
    }
    assert!(costs[1] < costs[0] + 4000, "{costs:?}");
}

#[tokio::test]
async fn a_common_word_is_paged_like_a_rare_one() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    let to = Conversation::With(bob.alias().clone());
    let texts: Vec<String> =
        (0..900).map(|n| format!("{} {n}", ["letter", "Lëtter", "parcel"][n % 3])).collect();
    let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
    alice.client.send_texts(&to, &texts).await.expect("queued");
    let too_long = "x".repeat(1 << 20);
    alice.client.send_texts(&to, &["a letter that is not stored", &too_long]).await.expect_err("refused");
    // Half of them count as old.
    sql(&alice, "INSERT INTO messages (local, outgoing, sent, state, kind) VALUES (3450, 1, 1, 'accepted', 'control')").await;
    let wanted: Vec<&str> = texts.into_iter().rev().filter(|text| text.contains("tter")).collect();
    for within in [None, Some(to)] {
        let (mut search, mut seen) = (Search { limit: Some(70), within, ..text("letter") }, Vec::new());
        loop {
            let page = alice.client.search(&search).await.expect("a page");
            seen.extend(page.messages.into_iter().filter_map(|message| message.text));
            let Some(more) = page.more else { break };
            search.before = Some(more);
        }
        assert_eq!(seen, wanted);
    }
    sql(&alice, INTEGRITY).await;
}

#[tokio::test]
async fn a_transfer_skips_a_message_that_came_through_another_room_of_its_chat() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["tea first", "tea again"]).await;
    let mut tx = bob.context().vault.begin().await.unwrap();
    let db = tx.db().unwrap();
    let chunk = history_chunk::pack(db, &history_chunk::all(100)).await.unwrap();
    for statement in [
        "DELETE FROM messages WHERE text = 'tea first'",
        "UPDATE messages SET local = 200, room = zeroblob(32) WHERE text = 'tea again'",
    ] {
        db.run(statement, &[]).unwrap();
    }
    history_chunk::unpack(db, &chunk, clock::now()).await.unwrap();
    assert_eq!(
        db.all("SELECT text FROM messages WHERE kind = 'text' ORDER BY local", &[], first::<String>,)
            .unwrap(),
        ["tea first", "tea again"]
    );
}

#[tokio::test]
async fn a_transfer_replaces_an_imported_copy() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["tea"]).await;
    let (vault, path) =
        (&bob.context().vault, file(&bob, "export.jsonl", exported(&bob.client).await.as_bytes()));
    let chunk = history_chunk::pack(vault.read().await.unwrap().db().unwrap(), &history_chunk::all(100))
        .await
        .unwrap();
    sql(&bob, "DELETE FROM messages").await;
    assert_eq!(bob.client.import(&path, false).await.expect("imported").added, 1);
    let mut tx = vault.begin().await.unwrap();
    let db = tx.db().unwrap();
    history_chunk::unpack(db, &chunk, clock::now()).await.unwrap();
    assert_eq!(db.all("SELECT rank FROM messages WHERE text = 'tea'", &[], first::<i64>).unwrap(), [1 << 62]);
}

#[tokio::test]
async fn an_import_skips_a_message_that_came_through_another_room_of_its_chat() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["tea"]).await;
    let path = file(&bob, "export.jsonl", exported(&bob.client).await.as_bytes());
    sql(&bob, "UPDATE messages SET room = zeroblob(32) WHERE text = 'tea'").await;
    assert_eq!(bob.client.import(&path, false).await.expect("imported").added, 0);
}

#[tokio::test]
async fn an_imported_copy_follows_a_message_that_is_sent_again_under_a_new_id() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["tea"]).await;
    let path = file(&bob, "export.jsonl", exported(&bob.client).await.as_bytes());
    sql(&bob, "DELETE FROM messages").await;
    bob.client.import(&path, false).await.expect("imported");
    let chat = Conversation::With(alice.alias().clone());
    let ids = async || {
        Vec::from_iter(
            bob.client.history(&chat, Page::default()).await.unwrap().iter().filter_map(|it| it.id),
        )
    };
    let (earlier, new) = (ids().await[0], posthouse_spec::MessageId::new([7; 32]));
    let mut tx = bob.context().vault.begin().await.unwrap();
    let has_arrived =
        message::replace_id(tx.db().unwrap(), &alice.context().owner.account.id(), &earlier, &new);
    assert!(!has_arrived.unwrap(), "the message itself must still replace the copy");
    tx.commit().await.unwrap();
    assert_eq!(ids().await, [new]);
}

#[tokio::test]
async fn history_is_paged_both_ways() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["1", "2", "3", "4", "5"]).await;
    let of = Conversation::With(alice.alias().clone());
    let page = async |after, before, limit| {
        let page = Page { after, before, limit: Some(limit), ..Page::default() };
        let messages = bob.client.history(&of, page).await.expect("a page");
        messages.into_iter().map(|message| (message.local, message.text.expect("a text"))).collect::<Vec<_>>()
    };
    let last = page(None, None, 2).await;
    assert_eq!([&last[0].1, &last[1].1], ["4", "5"]);
    let earlier = page(None, Some(last[0].0), 2).await;
    assert_eq!([&earlier[0].1, &earlier[1].1], ["2", "3"]);
    assert_eq!(page(Some(earlier[1].0), None, 2).await, last);
    assert_eq!(page(Some(last[1].0), None, 2).await, []);
}

#[tokio::test]
async fn a_vault_from_before_the_index_is_indexed_when_it_is_opened() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["an old letter"]).await;
    sql(
        &bob,
        "DROP TRIGGER messages_unmarked; DROP TRIGGER messages_proven; DROP TRIGGER message_text_added; DROP TRIGGER message_text_removed;
         DROP TRIGGER message_text_changed; DROP TABLE message_text; DROP VIEW searched_texts; DROP TABLE search_forms; DROP TABLE retention; DROP TABLE backup_key;
         DROP INDEX messages_room; DROP INDEX messages_peer; DROP INDEX messages_rank; DROP INDEX messages_room_sent;
         DROP INDEX messages_peer_sent; DROP INDEX messages_imported;
         DROP INDEX messages_by_sender; DROP INDEX messages_with_files; DROP INDEX messages_with_polls; DROP INDEX messages_with_links;
         DROP TRIGGER signed_text_removed;
         DROP VIEW last_heard; DROP INDEX messages_room_moment; DROP INDEX messages_peer_moment; DROP INDEX messages_moment;
         ALTER TABLE messages DROP COLUMN rank; ALTER TABLE messages DROP COLUMN by_alias;
         ALTER TABLE owner DROP COLUMN restored;
         CREATE INDEX messages_room ON messages (room, local); CREATE INDEX messages_peer ON messages (peer, local);
         CREATE INDEX messages_peer_moment ON messages (peer, moment);
         DROP INDEX messages_unknown_peer; DROP INDEX messages_of_peer; DELETE FROM _sqlx_migrations WHERE version IN (4, 19, 23, 32);",
    )
    .await;
    let again = reopened(&bob).await;
    let hits = again.search(&text("old letter")).await.expect("an answer");
    assert_eq!(hits.messages.len(), 1);
}

/// Index of earlier vaults, before texts were folded.
const INDEX_OF_BEFORE: &str = "
    DROP TRIGGER message_text_added; DROP TRIGGER message_text_removed; DROP TRIGGER message_text_changed;
    DROP TABLE message_text; DROP VIEW searched_texts; DROP TABLE search_forms;
    CREATE VIRTUAL TABLE message_text USING fts5 (text, content = 'messages', content_rowid = 'local', tokenize = 'trigram');
    INSERT INTO message_text (rowid, text) SELECT local, text FROM messages;
    CREATE TRIGGER message_text_added AFTER INSERT ON messages BEGIN SELECT 1; END;
    CREATE TRIGGER message_text_removed AFTER DELETE ON messages BEGIN SELECT 1; END;
    CREATE TRIGGER message_text_changed AFTER UPDATE OF text ON messages BEGIN SELECT 1; END;
    DROP INDEX messages_unknown_peer; DROP INDEX messages_of_peer; DELETE FROM _sqlx_migrations WHERE version IN (19, 23, 32);";

const INTEGRITY: &str = "INSERT INTO message_text (message_text, rank) VALUES ('integrity-check', 1)";

#[tokio::test]
async fn a_word_is_found_however_it_was_written() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    let texts = [
        "Cafe\u{301} um acht",
        "Die Straße in Zürich",
        "İstanbul'da",
        "ΟΔΟΣ Αθηνών",
        "病院は機能していない",
        "no letter of these",
        "an “old” ﬁle: ＂x＂",
    ];
    tells(&world, &alice, &bob, &texts).await;
    let all = async |client: &Client| {
        for (typed, place) in [
            ("café", 0),
            ("CAFE", 0),
            ("strasse", 1),
            ("zurich", 1),
            ("zu", 1),
            ("istanbul", 2),
            ("οδος", 3),
            ("機能", 4),
            ("機能し", 4),
            ("LETTER", 5),
            ("file ＂x＂", 6),
        ] {
            let hits = client.search(&text(typed)).await.expect("an answer").messages;
            let hits: Vec<_> = hits.into_iter().filter_map(|message| message.text).collect();
            assert_eq!(hits, [texts[place]], "{typed}");
        }
    };
    all(&bob.client).await;
    sql(&bob, INTEGRITY).await;
    // An earlier vault gets the new index when it is opened, and loses no data.
    let before = exported(&bob.client).await;
    sql(&bob, INDEX_OF_BEFORE).await;
    let again = reopened(&bob).await;
    assert_eq!(exported(&again).await, before);
    all(&again).await;
}

#[tokio::test]
async fn the_index_follows_what_is_changed_and_deleted() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["grün eins", "grün zwei", "grün drei", "plain four"]).await;
    // Before the folded texts are created, and afterwards.
    sql(&bob, "DELETE FROM messages WHERE text = 'grün eins'; UPDATE messages SET text = 'blau zwei' WHERE text = 'grün zwei'").await;
    assert_eq!(found(&bob, text("gruen")).await, [""; 0]);
    assert_eq!(found(&bob, text("grun")).await, ["grün drei"]);
    sql(&bob, "UPDATE messages SET text = 'weiß drei' WHERE text = 'grün drei'; UPDATE messages SET text = 'größer' WHERE text = 'plain four'").await;
    assert_eq!(found(&bob, text("grun")).await, [""; 0]);
    assert_eq!(found(&bob, text("weiss")).await, ["weiß drei"]);
    assert_eq!(found(&bob, text("grosser")).await, ["größer"]);
    assert_eq!(found(&bob, text("plain")).await, [""; 0]);
    sql(&bob, INTEGRITY).await;
    sql(&bob, "DELETE FROM messages").await;
    let mut reader = bob.context().vault.read().await.expect("a turn");
    assert_eq!(
        reader
            .db()
            .expect("db")
            .one(
                "SELECT (SELECT count(*) FROM search_forms) + (SELECT count(*) FROM message_text_docsize)",
                &[],
                first,
            )
            .ok(),
        Some(0_i64)
    );
}

#[tokio::test]
async fn a_file_is_found_by_its_name() {
    let alice = World::new().person("alice").await;
    let to = Conversation::With("bob@h.localhost".parse().expect("an alias"));
    let mut locals = Vec::new();
    for (name, caption) in [("roses-07.txt", ""), ("tulips.txt", "plain"), ("Müller.txt", "grün")] {
        let path = file(&alice, name, name.as_bytes());
        let file = FileToSend { path, name: None, treatment: Treatment::Standard, voice: false, once: false };
        locals.push(alice.client.send_files(&to, vec![file], caption).await.expect("stored").local);
    }
    let hits = async |client: &Client, typed: &str| -> Vec<u64> {
        let found = client.search(&text(typed)).await.expect("an answer");
        found.messages.iter().map(|message| message.local).collect()
    };
    let all = async |client: &Client| {
        for (typed, at) in [("ROSES", 0), ("07", 0), ("tulips plain", 1), ("muller grun", 2)] {
            assert_eq!(hits(client, typed).await, [locals[at]], "{typed}");
        }
    };
    all(&alice.client).await;
    sql(&alice, INTEGRITY).await;
    // The messages of an earlier vault are indexed, too.
    sql(&alice, INDEX_OF_BEFORE).await;
    let alice = alice.starts_again().await;
    all(&alice.client).await;
    sql(&alice, INTEGRITY).await;

    alice.client.edit(locals[1], "yellow").await.expect("edited");
    assert_eq!(hits(&alice.client, "tulips yellow").await, [locals[1]]);
    alice.client.delete(locals[0]).await.expect("deleted");
    sql(&alice, "UPDATE messages SET text = NULL, details = NULL WHERE text = 'grün'").await;
    for typed in ["plain", "roses", "muller"] {
        assert_eq!(hits(&alice.client, typed).await, [0; 0], "{typed}");
    }
    sql(&alice, INTEGRITY).await;
}

/// Returns the export as other programs would rewrite it.
fn rewritten(export: &str) -> Vec<(&'static str, Vec<u8>)> {
    let windows = export.replace('\n', "\r\n");
    let utf16 = format!("\u{feff}{windows}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let backwards: Vec<String> = export
        .lines()
        .rev()
        .map(|line| {
            let value: serde_json::Map<String, Value> = serde_json::from_str(line).expect("JSON");
            let fields: Vec<String> = value
                .iter()
                .rev()
                .map(|(name, value)| format!("{}: {value}", Value::from(name.as_str())))
                .collect();
            format!("{{ {} }}", fields.join(" , "))
        })
        .collect();
    let spreadsheet: Vec<String> = export
        .lines()
        .map(|line| {
            let mut value: Value = serde_json::from_str(line).expect("JSON");
            value["sent"] = format!(" {}", value["sent"]).into();
            value["local"] = value["local"].as_f64().into();
            value["direction"] = value["direction"].as_str().map(str::to_uppercase).into();
            value.to_string()
        })
        .collect();
    vec![
        ("as a spreadsheet has it", spreadsheet.join("\n").into_bytes()),
        ("with a byte order mark", format!("\u{feff}{export}").into_bytes()),
        ("with Windows line ends", windows.into_bytes()),
        ("in UTF-16", utf16),
        ("in another order", backwards.join("\n\n").into_bytes()),
    ]
}

#[tokio::test]
async fn an_export_that_another_program_wrote_again_is_the_same_export() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["Grüße", "two\nlines", "🦀"]).await;
    tells(&world, &bob, &alice, &["mine"]).await;
    sql(&bob, "DELETE FROM outbox; UPDATE messages SET state = 'accepted' WHERE outgoing = 1").await;
    let export = exported(&bob.client).await;
    let count = export.lines().count() as u64;
    let sorted = |export: &str| {
        let mut said: Vec<String> = said(export).iter().map(ToString::to_string).collect();
        said.sort();
        said
    };
    for (how, bytes) in rewritten(&export) {
        let path = file(&bob, "again.jsonl", &bytes);
        let done = bob.client.import(&path, false).await.expect(how);
        assert_eq!((done.added, done.known), (0, count), "{how}");
        sql(&bob, "DELETE FROM messages").await;
        assert_eq!(bob.client.import(&path, false).await.expect(how).added, count, "{how}");
        assert_eq!(bob.client.import(&path, false).await.expect(how).added, 0, "{how}");
        assert_eq!(sorted(&exported(&bob.client).await), sorted(&export), "{how}");
    }
    let lines: Vec<&str> = export.lines().collect();
    let page: Vec<u8> = export.chars().map(|c| u8::try_from(u32::from(c)).unwrap_or(b'?')).collect();
    for (bytes, cause) in [
        (page, "Windows-1252"),
        (format!("[{}]", lines.join(",\n")).into_bytes(), "jq -c '.[]'"),
        (b"<!DOCTYPE html>\n<html>".to_vec(), "HTML page"),
    ] {
        let fault = bob.client.import(&file(&bob, "other", &bytes), false).await.expect_err(cause);
        assert!(fault.to_string().contains(cause), "{fault}");
        assert_eq!(fault.code(), "bad-import");
    }
}

#[tokio::test]
async fn old_messages_are_deleted_with_their_index() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    tells(&world, &alice, &bob, &["an old secret", "a new letter"]).await;
    bob.client.send(alice.alias(), "an old letter that waits").await.expect("queued");
    sql(&bob, "UPDATE messages SET sent = 5, received = 6 WHERE text LIKE '%old%'").await;
    assert_eq!(found(&bob, text("secret")).await, ["an old secret"]);
    let of = Conversation::With(alice.alias().clone());
    for days in [0, 36_501] {
        let fault = bob.client.set_retention(&of, Some(days)).await.expect_err("no such number");
        assert_eq!(fault.code(), "bad-retention");
    }
    assert_eq!(bob.client.retention(&of).await.expect("read"), None);
    assert_eq!(retention::delete_old(&bob.context().vault).await.expect("looked"), 0);
    assert_eq!(bob.client.set_retention(&Conversation::Room(founded.room), Some(30)).await.expect("set"), 1);
    // The room and the person are the same conversation.
    assert_eq!(bob.client.retention(&of).await.expect("read"), Some(30));
    assert_eq!(bob.client.rooms().await.expect("rooms")[0].retention_days, Some(30));
    assert_eq!(found(&bob, text("secret")).await, [""; 0]);
    assert_eq!(found(&bob, text("letter")).await, ["an old letter that waits", "a new letter"]);
    sql(&bob, "INSERT INTO message_text (message_text, rank) VALUES ('integrity-check', 1)").await;
    // Opening the vault deletes again. Messages without a retention time stay.
    sql(&bob, "UPDATE messages SET sent = 5, received = 6 WHERE text = 'a new letter'").await;
    let again = reopened(&bob).await;
    assert!(again.search(&text("new letter")).await.expect("an answer").messages.is_empty());
    again.set_retention(&of, None).await.expect("off");
    assert_eq!(again.retention(&of).await.expect("read"), None);
    let nobody = Conversation::With("nobody@h.localhost".parse().expect("an alias"));
    assert_eq!(
        again.set_retention(&nobody, Some(1)).await.expect_err("unknown").code(),
        "unknown-conversation"
    );
}

async fn exported(client: &Client) -> String {
    let mut out = Vec::new();
    client.export(&mut out).await.expect("exported");
    String::from_utf8(out).expect("text")
}

/// Returns the parts of an export that an import must preserve.
fn said(export: &str) -> Vec<Value> {
    let strip = |line: &str| {
        let mut value: Value = serde_json::from_str(line).expect("JSON");
        for own in ["local", "imported", "unread"] {
            value.as_object_mut().expect("an object").remove(own);
        }
        value
    };
    export.lines().map(strip).collect()
}

fn file(person: &Person, name: &str, content: &[u8]) -> PathBuf {
    let path = person.profile.dir().join(name);
    std::fs::write(&path, content).expect("written");
    path
}

/// Returns a random text with difficult characters.
fn random_text(rng: &mut StdRng) -> String {
    let alphabet = ['a', 'Z', ' ', '\n', '"', '\\', '<', '\u{0}', '\u{7f}', 'ß', '\u{202e}', '🦀', '{'];
    let length = rng.random_range(1..40);
    (0..length).map(|_| alphabet[rng.random_range(0..alphabet.len())]).collect()
}

#[tokio::test]
async fn export_import_export_says_the_same() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    let seed = rand::random();
    println!("seed {seed}");
    let rng = &mut StdRng::seed_from_u64(seed);
    for _ in 0..8 {
        let texts: Vec<String> = (0..rng.random_range(1..6)).map(|_| random_text(rng)).collect();
        let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
        if rng.random() {
            tells(&world, &alice, &bob, &texts).await;
        } else {
            tells(&world, &bob, &alice, &texts).await;
        }
    }
    sql(&bob, "DELETE FROM outbox; UPDATE messages SET state = 'accepted' WHERE outgoing = 1").await;
    let lost = Incoming {
        room: &founded.room,
        peer: Some(&alice.context().owner.account.id()),
        account: None,
        id: None,
        own: false,
        sent: Millis(7),
        written: None,
        content: None,
        body: None,
        mentioned: false,
        state: MessageState::Undecryptable,
        reason: Some("it could not be opened"),
        body_hash: None,
    };
    let mut tx = bob.context().vault.begin().await.expect("a transaction");
    message::insert_incoming(tx.db().expect("db"), &lost, clock::now()).expect("stored");
    tx.commit().await.expect("durable");
    let first = exported(&bob.client).await;
    let path = file(&bob, "letters.jsonl", first.as_bytes());
    // An import into the complete vault adds nothing.
    let done = bob.client.import(&path, false).await.expect("imported");
    assert_eq!((done.added, done.known as usize), (0, first.lines().count()));
    assert_eq!(exported(&bob.client).await, first);
    sql(&bob, "DELETE FROM messages").await;
    for added in [first.lines().count(), 0] {
        let done = bob.client.import(&path, false).await.expect("imported");
        assert_eq!(done.added as usize, added);
        assert_eq!(said(&exported(&bob.client).await), said(&first));
    }
    let of = Conversation::With(alice.alias().clone());
    let history = bob.client.history(&of, Page::default()).await.expect("a history");
    assert!(history.iter().all(|message| message.imported && !message.unread));
    // Sorted by time, because the original order is unknown.
    assert!(history.windows(2).all(|pair| pair[0].sent <= pair[1].sent));
}

#[tokio::test]
async fn an_import_brings_files_back() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["look"]).await;
    let details = Details { files: vec![StoredFile { once: false, ..roses() }], ..Details::default() };
    let mut tx = bob.context().vault.begin().await.expect("a transaction");
    tx.db()
        .expect("db")
        .run(
            "UPDATE messages SET details = ? WHERE text = 'look'",
            params![serde_json::to_string(&details).expect("JSON")],
        )
        .expect("changed");
    tx.commit().await.expect("durable");
    let export = exported(&bob.client).await;
    let of = Conversation::With(alice.alias().clone());
    // Other programs may leave the reference out.
    let bare = export.replace("\"reference\"", "\"unknown_field\"");
    for (lines, text, files) in
        [(&export, "look", &details.files[..]), (&bare, "look\n[roses.jpg, 2.4 MB]", &[])]
    {
        let path = file(&bob, "letters.jsonl", lines.as_bytes());
        sql(&bob, "DELETE FROM messages").await;
        bob.client.import(&path, false).await.expect("imported");
        let history = bob.client.history(&of, Page::default()).await.expect("a history");
        let last = history.last().expect("a message");
        let mut reader = bob.context().vault.read().await.expect("a reader");
        let stored = message::details(reader.db().expect("db"), last.local).expect("details");
        assert_eq!((last.text.as_deref(), &stored.files[..]), (Some(text), files));
    }
}

#[tokio::test]
async fn an_import_stands_before_what_came_here_and_gives_way_to_it() {
    let world = World::new();
    let (alice, bob, founded) = friends(&world).await;
    tells(&world, &alice, &bob, &["first", "second"]).await;
    // Exports of earlier versions do not contain the peer's account.
    let lines = exported(&bob.client).await.replace("\"peer_account\"", "\"unknown_field\"");
    let path = file(&bob, "letters.jsonl", lines.as_bytes());
    sql(&bob, "DELETE FROM messages").await;
    tells(&world, &alice, &bob, &["third"]).await;
    bob.client.import(&path, false).await.expect("imported");
    let of = Conversation::With(alice.alias().clone());
    let history = async || bob.client.history(&of, Page::default()).await.expect("a history");
    let texts = |history: &[Message]| history.iter().filter_map(|m| m.text.clone()).collect::<Vec<_>>();
    assert_eq!(texts(&history().await), ["first", "second", "third"]);
    let locals: Vec<u64> = history().await.iter().map(|message| message.local).collect();
    let page = async |after, before| {
        let page = Page { after, before, limit: Some(2), ..Page::default() };
        texts(&bob.client.history(&of, page).await.expect("a page"))
    };
    assert_eq!(page(None, Some(locals[2])).await, ["first", "second"]);
    assert_eq!(page(None, Some(locals[1])).await, ["first"]);
    assert_eq!(page(Some(locals[0]), None).await, ["second", "third"]);
    assert_eq!(page(Some(locals[0]), Some(locals[2])).await, ["second"]);
    assert_eq!(
        bob.client.rooms().await.expect("rooms")[0].last.as_ref().and_then(|m| m.text.as_deref()),
        Some("third")
    );
    let claimed = history().await[1].clone();
    assert!(claimed.imported);
    let sender = alice.context().owner.account.id();
    let proven = Incoming {
        room: &founded.room,
        peer: Some(&sender),
        account: Some(&sender),
        id: claimed.id.as_ref(),
        own: false,
        sent: Millis(9),
        written: None,
        content: None,
        body: Some(&MessageBody::of("what she really wrote")),
        mentioned: false,
        state: MessageState::Received,
        reason: None,
        body_hash: None,
    };
    let mut tx = bob.context().vault.begin().await.expect("a transaction");
    let local = message::insert_incoming(tx.db().expect("db"), &proven, clock::now()).expect("stored");
    tx.commit().await.expect("durable");
    assert!(local.is_some());
    assert_eq!(texts(&history().await), ["first", "third", "what she really wrote"]);
    assert_eq!(found(&bob, text("second")).await, [""; 0]);
}

#[tokio::test]
async fn a_bad_file_is_named_line_by_line_and_leaves_nothing() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["one", "two"]).await;
    let good = exported(&bob.client).await;
    sql(&bob, "DELETE FROM messages").await;
    let mut lines: Vec<&str> = good.lines().collect();
    let foreign = good.lines().next().expect("one").replace("\"direction\":\"in\"", "\"direction\":\"out\"");
    lines.insert(1, "not a message");
    lines.push(&foreign);
    let path = file(&bob, "bad.jsonl", lines.join("\n").as_bytes());
    let fault = bob.client.import(&path, false).await.expect_err("bad lines");
    let said = fault.to_string();
    assert!(said.contains("line 2: ") && said.contains("line 4: ") && !said.contains("line 3"), "{said}");
    assert_eq!(fault.code(), "bad-import");
    assert_eq!(exported(&bob.client).await, "");
    let done = bob.client.import(&path, true).await.expect("the rest");
    assert_eq!((done.added, done.skipped, done.bad.len()), (2, 2, 2));
    let absent = bob.client.import(&bob.profile.dir().join("absent"), false).await;
    assert_eq!(absent.expect_err("no file").code(), "file-failed");
    let rng = &mut StdRng::seed_from_u64(4);
    for _ in 0..50 {
        let mut bytes = good.clone().into_bytes();
        for _ in 0..rng.random_range(1..20) {
            let at = rng.random_range(0..bytes.len());
            bytes[at] = rng.random();
        }
        bytes.truncate(rng.random_range(0..bytes.len()));
        let path = file(&bob, "garbage", &bytes);
        // Any result is fine, as long as there is no panic.
        let _ = bob.client.import(&path, false).await;
    }
}

#[tokio::test]
async fn the_page_shows_everything_and_runs_nothing() {
    let world = World::new();
    let (alice, bob, _) = friends(&world).await;
    tells(&world, &alice, &bob, &["<script>alert('x')</script>", "two\nlines & more"]).await;
    bob.client.send(alice.alias(), "an answer").await.expect("queued");
    bob.client.send(&"carol@h.localhost".parse().expect("an alias"), "to a stranger").await.expect("queued");
    sql(&bob, "UPDATE messages SET state = 'failed', reason = 'a <b>reason</b>' WHERE text = 'an answer'")
        .await;
    let mut out = Vec::new();
    assert_eq!(bob.client.export_html(&mut out).await.expect("written"), 4);
    let page = String::from_utf8(out).expect("text");
    for shown in [
        "<h2>alice@h.localhost</h2>",
        "<h2>carol@h.localhost</h2>",
        "<h3>1970-01-01</h3>",
        "&#60;script&#62;alert(&#39;x&#39;)&#60;/script&#62;",
        "two\nlines &#38; more",
        "<div class=\"m own\">",
        "not delivered; a &#60;b&#62;reason&#60;/b&#62;",
        "default-src 'none'",
    ] {
        assert!(page.contains(shown), "{shown} is not in {page}");
    }
    assert!(!page.contains("<script") && !page.contains("<b>") && !page.contains("http://"));
    let history = bob.client.history(&Conversation::With(alice.alias().clone()), Page::default()).await;
    assert_eq!(history.expect("a history").iter().filter(|m| m.direction == Direction::Out).count(), 1);
}
