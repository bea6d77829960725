//! Deleted data leaves the vault's files while the vault stays open.

use std::fs;
use std::time::Duration;

use rusqlite::params;

use super::message_actions::letters;
use super::world::Person;
use crate::history::retention::delete_expired;
use crate::sync::testing;
use crate::vault::Vault;
use crate::vault::db::sql::{Sql as _, first};
use crate::{Profile, Unlock};

/// Counts the messages with a text in a copy of the database without its log.
async fn count_without_log(person: &Person, text: &str) -> i64 {
    let folder = tempfile::tempdir().expect("a folder");
    let copy = Profile::locate(Some(folder.path()), "copy").expect("a profile");
    crate::private_files::create_folder(copy.dir()).expect("a folder");
    fs::copy(person.profile.header(), copy.header()).expect("copied");
    fs::copy(person.profile.database(), copy.database()).expect("copied");
    let vault = Vault::open(&copy, &Unlock::KeyFile(person.key_file.clone())).await.expect("a vault");
    let mut reader = vault.read().await.expect("a turn");
    reader
        .db()
        .expect("db")
        .one("SELECT count(*) FROM messages WHERE text = ?", params![text], first)
        .expect("counted")
}

#[tokio::test]
async fn a_message_that_has_disappeared_leaves_the_files_within_a_minute() {
    let (_, _, bob) = letters(&["the cellar code"]).await;
    let bob = bob.starts_again().await;
    let mut tx = bob.context().vault.begin().await.expect("a transaction");
    tx.db().expect("db").run("UPDATE messages SET expires = 1", &[]).expect("expired");
    tx.commit().await.expect("durable");
    assert!(!delete_expired(&bob.context().vault).await.expect("deleted").is_empty());
    assert_eq!(count_without_log(&bob, "the cellar code").await, 1);

    tokio::time::pause();
    let _ = tokio::time::timeout(Duration::from_secs(59), testing::erase(bob.context())).await;
    tokio::time::resume();
    assert_eq!(count_without_log(&bob, "the cellar code").await, 0);
    let log = bob.profile.database().with_file_name("vault.db-wal");
    assert_eq!(fs::metadata(log).expect("the log").len(), 0);
}
