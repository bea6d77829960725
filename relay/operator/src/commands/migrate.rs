//! `posthouse-relay migrate`: moves the store between SQLite and PostgreSQL.

use std::process::ExitCode;

use anyhow::{Context as _, bail};
use clap::Args;

use super::options::OutputOptions;
use crate::control::ControlClient;
use crate::migration;

#[derive(Debug, Args)]
pub(super) struct MigrateArgs {
    /// Where to move the store: `postgres` (the database in store.url), a database URL, or `sqlite` (the data folder).
    #[arg(long, value_name = "WHERE")]
    to: String,
    #[command(flatten)]
    common: OutputOptions,
}

/// Runs the command.
pub(super) async fn run(MigrateArgs { to, common }: MigrateArgs) -> anyhow::Result<ExitCode> {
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
    let database = settings
        .postgres
        .as_ref()
        .context("no database is configured: set store.url and store.secret_file")?;
    if ControlClient::if_any(&settings.data).await?.is_some() {
        bail!("the relay is running: stop it first");
    }
    let moved = match is_back {
        true => Box::pin(migration::to_sqlite(&settings, database)).await?,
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
             delete it once the relay is running well\nnext: {next}"
        )
    })
}
