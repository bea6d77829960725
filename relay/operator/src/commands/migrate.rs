//! `posthouse-relay migrate`: moves the store between SQLite and PostgreSQL, or into shards.

use std::process::ExitCode;

use anyhow::{Context as _, bail};
use clap::{ArgGroup, Args, value_parser};
use posthouse_relay_config::Settings;
use posthouse_relay_store::{MAX_SHARDS, Postgres, Resharded, ShardPlace};
use serde_json::{Value, json};

use super::options::OutputOptions;
use super::terminal::now;
use crate::control::ControlClient;
use crate::migration;

#[derive(Debug, Args)]
#[command(group(ArgGroup::new("goal").required(true).args(["to", "shards"])))]
pub(super) struct MigrateArgs {
    /// Where to move the store: `postgres` (the database in store.url), a database URL, or `sqlite` (the data folder).
    #[arg(long, value_name = "WHERE")]
    to: Option<String>,
    /// Split the store in PostgreSQL into this many shards, on the servers in store.servers if there are any. 1 joins the shards.
    #[arg(long, value_name = "N", value_parser = value_parser!(u8).range(1..=i64::from(MAX_SHARDS)))]
    shards: Option<u8>,
    #[command(flatten)]
    common: OutputOptions,
}

/// Runs the command.
pub(super) async fn run(MigrateArgs { to, shards, common }: MigrateArgs) -> anyhow::Result<ExitCode> {
    match shards {
        Some(count) => Box::pin(reshard(count, &common)).await,
        None => Box::pin(move_store(to.unwrap_or_default(), &common)).await,
    }
}

async fn database_of_stopped(settings: &Settings) -> anyhow::Result<&Postgres> {
    let database = settings
        .postgres
        .as_ref()
        .context("no database is configured: set store.url and store.secret_file")?;
    if ControlClient::if_any(&settings.data).await?.is_some() {
        bail!("the relay is running: stop it first");
    }
    Ok(database)
}

async fn move_store(to: String, common: &OutputOptions) -> anyhow::Result<ExitCode> {
    let mut config = common.loaded()?.config;
    let (is_back, next) = match to.to_lowercase().as_str() {
        "sqlite" => (true, "remove [store] and [cluster] from the configuration, and start the relay"),
        "postgres" | "postgresql" => (false, "start the relay"),
        _ if to.contains("://") => {
            config.store.url = Some(to);
            (false, "set store.url to this URL, and start the relay")
        }
        _ => bail!("use `--to postgres` or `--to sqlite`"),
    };
    let settings = config.settings()?;
    let database = database_of_stopped(&settings).await?;
    let shards = if is_back { database.shard_places().await? } else { Vec::new() };
    let moved = match is_back {
        true => Box::pin(migration::to_sqlite(&settings, database, now())).await?,
        false => Box::pin(migration::to_postgres(&settings, database)).await?,
    };
    common.print(&moved, |moved| {
        let (rows, file) = (moved.rows, moved.file.display());
        let (new, old) = if is_back {
            (file.to_string(), database.to_string())
        } else {
            (database.to_string(), file.to_string())
        };
        format!(
            "moved the store to {new}: {rows} rows copied and compared\nthe previous store is in {old}; \
             delete it once the relay is running well\n{}next: {next}",
            list("its shard", &shards)
        )
    })
}

async fn reshard(count: u8, common: &OutputOptions) -> anyhow::Result<ExitCode> {
    let settings = common.loaded()?.config.settings()?;
    let database = database_of_stopped(&settings).await?;
    let done = Box::pin(migration::to_shards(&settings, database, count, now())).await?;
    let place = |place: &ShardPlace| json!({ "server": place.server, "schema": place.schema });
    let answer = json!({
        "shards": count,
        "shards_before": done.before.max(1),
        "places": done.shards.iter().map(place).collect::<Value>(),
        "rows": done.rows,
        "mended": done.was_mended,
        "not_dropped": done.not_dropped.iter().map(|(unused, _)| place(unused)).collect::<Value>(),
    });
    common.print(&answer, |_| describe(&done))
}

fn describe(done: &Resharded) -> String {
    let mut text = match (usize::from(done.before), done.shards.len()) {
        (0, 0) => "rebuilt the store, which has no shards".to_owned(),
        (0, after) => format!("split the store into {after} shards"),
        (before, 0) => format!("joined the {before} shards of the store"),
        (before, after) if before == after => format!("rebuilt the {after} shards of the store"),
        (before, after) => format!("split the store into {after} shards instead of {before}"),
    };
    text += &format!(": {} rows copied and compared\n{}", done.rows, list("shard", &done.shards));
    if done.was_mended {
        text += "a part was older than the others, and was mended; devices are told that messages may have been lost\n";
    }
    for (place, error) in &done.not_dropped {
        text += &format!("the unused {place} was not dropped ({error}): drop it yourself\n");
    }
    text + "next: start the nodes"
}

/// Returns one line for each shard.
fn list(label: &str, shards: &[ShardPlace]) -> String {
    let lines: Vec<_> =
        shards.iter().zip(1_u8..).map(|(place, part)| format!("{label} {part}: {place}\n")).collect();
    lines.concat()
}
