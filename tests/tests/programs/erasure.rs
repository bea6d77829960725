//! `accounts delete`: what remains of a person in the tables and in the files of the relay.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, Network, RelayProcess, until};
use serde_json::Value;
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{AssertSqlSafe, ConnectOptions as _, Connection as _};
use tokio::net::TcpListener;

use super::files::random_file;

/// The name of the person. Random bytes do not contain it.
const NAME: &str = "wilhelmina";
/// Texts of the person and about them: the path of the push endpoint, two reasons of reports, and two reported messages.
const TEXTS: [&str; 5] =
    ["endpoint-of-her-phone", "reason by her", "reason about her", "message from her", "message to her"];

/// All that may remain: what is searched for, and the tables that contain it.
const REMAINS: [(&str, &[&str]); 3] = [
    // The alias stays reserved, and the log records who has deleted the account.
    ("name", &["aliases", "audit"]),
    // The public keys prove the deletion. `items` has its announcement to the contact.
    ("account", &["accounts", "aliases", "deletions", "devices", "events", "items"]),
    // The device has signed the claim of the alias.
    ("device", &["aliases", "devices", "events"]),
];
/// The public state of a room with another person lists the account until that person's client removes it.
const SHARED_ROOM: [&str; 4] = ["commits", "group_infos", "members", "snapshots"];

/// Returns the bytes, and their hexadecimal digits.
fn forms(hexadecimal: &str) -> Result<Vec<Vec<u8>>> {
    Ok(vec![hex::decode(hexadecimal)?, hexadecimal.into()])
}

/// Returns the tables that contain one of the forms in any column.
async fn tables_with(data: &Path, forms: &[Vec<u8>]) -> Result<BTreeSet<String>> {
    let mut conn =
        SqliteConnectOptions::new().filename(data.join("relay.db")).read_only(true).connect().await?;
    let all =
        "SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table'";
    let columns: Vec<(String, String)> = sqlx::query_as(all).fetch_all(&mut conn).await?;
    let mut found = BTreeSet::new();
    for (table, column) in columns {
        for form in forms {
            let text =
                format!(r#"SELECT 1 FROM "{table}" WHERE instr(CAST("{column}" AS BLOB), ?) > 0 LIMIT 1"#);
            if sqlx::query(AssertSqlSafe(text)).bind(form).fetch_optional(&mut conn).await?.is_some() {
                found.insert(table.clone());
            }
        }
    }
    conn.close().await?;
    Ok(found)
}

fn files_below(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(files_below(&path)?);
        } else if path.is_file() && !path.ends_with("media/posthouse-owner") {
            found.push(path);
        }
    }
    Ok(found)
}

/// Returns the names of the files whose name or content contains one of the forms.
fn files_with(data: &Path, forms: &[Vec<u8>]) -> Result<BTreeSet<String>> {
    let needles = aho_corasick::AhoCorasick::new(forms)?;
    let mut found = BTreeSet::new();
    for path in files_below(data)? {
        let name = path.strip_prefix(data)?.display().to_string();
        // The relay may have deleted the file meanwhile.
        if needles.is_match(&name) || needles.is_match(&fs::read(&path).unwrap_or_default()) {
            found.insert(name);
        }
    }
    Ok(found)
}

/// Returns the forms of the names of all stored chunks.
fn chunk_names(data: &Path) -> Result<Vec<Vec<u8>>> {
    let mut names = Vec::new();
    for path in files_below(&data.join("media"))? {
        names.extend(forms(path.extension().and_then(|name| name.to_str()).context("no chunk")?)?);
    }
    Ok(names)
}

async fn send_file(network: &Network, from: &CliUser, to: &CliUser) -> Result<()> {
    let file = random_file(network, "film.bin", 100_000)?;
    from.deliver(&["send", to.alias(), "--file", file.to_str().context("a plain name")?]).await.map(drop)
}

async fn show(relay: &RelayProcess) -> Result<Value> {
    Ok(serde_json::from_str(&relay.admin(&["accounts", "show", NAME, "--json"]).await?)?)
}

#[tokio::test]
async fn only_the_record_of_the_deletion_remains_of_a_person() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let relay = network.relay("a.localhost");
    let person = CliUser::register(&network, &format!("{NAME}@a.localhost")).await?;
    let contact = CliUser::register(&network, "bob@a.localhost").await?;
    person.befriend(&contact).await?;
    let [endpoint, reason_by, reason_about, message_from, message_to] = TEXTS;
    for (from, to, text, reason) in
        [(&person, &contact, message_from, reason_about), (&contact, &person, message_to, reason_by)]
    {
        from.send(to, text).await?;
        to.expect_from(from, &[text]).await?;
        to.ok(&["report", from.alias(), "--why", reason, "--send"]).await?;
    }
    send_file(&network, &person, &contact).await?;
    let push_service = TcpListener::bind("127.0.0.1:0").await?;
    person.ok(&["wake", "set", &format!("http://{}/{endpoint}", push_service.local_addr()?)]).await?;
    contact.send(&person, "this waits").await?;
    let shown = show(relay).await?;
    ensure!(shown["waiting"].as_u64() > Some(0), "{shown}");
    let account = shown["account"].as_str().context("no account")?;
    let device = shown["each"][0]["device"].as_str().context("no device")?;
    for name in [NAME, account, &person.alias().to_uppercase()] {
        relay.admin(&["accounts", "quota", name, "1GB"]).await?;
    }
    let data = relay.data();
    let mut gone = chunk_names(&data)?;
    ensure!(!gone.is_empty(), "no file is stored");
    for text in TEXTS {
        ensure!(!tables_with(&data, &[text.into()]).await?.is_empty(), "`{text}` is not stored");
        gone.push(text.into());
    }

    let said = relay.admin(&["accounts", "delete", NAME, "--yes"]).await?;
    ensure!(!said.contains("data folder"), "{said}");

    let (tables, files) = (tables_with(&data, &gone).await?, files_with(&data, &gone)?);
    ensure!(tables.is_empty() && files.is_empty(), "{tables:?}, {files:?}");
    for ((what, allowed), forms) in
        REMAINS.into_iter().zip([vec![NAME.into()], forms(account)?, forms(device)?])
    {
        let mut tables = tables_with(&data, &forms).await?;
        tables.retain(|table| !allowed.contains(&table.as_str()) && !SHARED_ROOM.contains(&table.as_str()));
        let mut files = files_with(&data, &forms)?;
        files.retain(|file| !["relay.db", "relay.db-wal"].contains(&file.as_str()));
        ensure!(tables.is_empty() && files.is_empty(), "the {what} is in {tables:?}, {files:?}");
    }
    let log: Vec<Value> = serde_json::from_str(&relay.admin(&["log", "--json"]).await?)?;
    let requests: Vec<&str> = log.iter().filter_map(|entry| entry["request"].as_str()).collect();
    ensure!(requests[0] == format!("DELETE /accounts/{NAME}"), "{requests:?}");
    ensure!(requests[1..] == ["PUT /accounts/(deleted)/quota"; 3], "{requests:?}");
    let successor = CliUser::with_home(&network, person.alias(), "successor")?;
    let refused = successor.run(&["register", person.alias(), "--relay", person.relay_url()]).await?;
    ensure!(refused.error_code() == Some("alias-taken"), "{refused:?}");
    Ok(())
}

#[tokio::test]
async fn a_stopped_relay_deletes_files_and_an_expired_copy_when_it_starts() -> Result<()> {
    let mut network = Network::new()?;
    network.start("a.localhost").await?;
    let relay = network.relay("a.localhost");
    let person = CliUser::register(&network, &format!("{NAME}@a.localhost")).await?;
    let contact = CliUser::register(&network, "bob@a.localhost").await?;
    person.befriend(&contact).await?;
    send_file(&network, &person, &contact).await?;
    relay.terminate().await?;
    let (media, former) = (relay.data().join("media"), relay.data().join("relay.db.former"));
    ensure!(!files_below(&media)?.is_empty(), "no file is stored");
    fs::File::create(&former)?.set_modified(std::time::UNIX_EPOCH)?;

    let said = relay.admin(&["accounts", "delete", NAME, "--yes"]).await?;
    ensure!(said.contains("relay.db.former") && said.contains("14 days"), "{said}");
    relay.start().await?;
    until("the deletion of the files", async || {
        Ok((files_below(&media)?.is_empty() && !former.exists()).then_some(()))
    })
    .await
}
