//! The list of the files of all drafts, with their keys. It is in the vault, so the files outlast the program, and only whoever can
//! open the vault can read them.

use anyhow::{Context as _, Result, anyhow};
use posthouse_client::private_files;
use posthouse_runtime::fs::File;
use serde_json::{Value, json};
use tokio::sync::MutexGuard;

use crate::app::App;
use crate::folder::{create_private, folder};

/// Name of the list among the vault's local values.
const NAME: &str = "desktop.draft-files";

/// Takes over the files of an earlier run, unless that was done. Returns whether new files can outlast this run: not while
/// another program with this profile has the list.
///
/// # Errors
/// The vault is closed, or the list or a file cannot be read.
pub(crate) async fn restore(app: &App) -> Result<bool> {
    Ok(restored(app).await?.is_some())
}

/// Writes the list as it is now.
///
/// # Errors
/// As for [`restore`], or the vault cannot be written.
pub(crate) async fn save(app: &App) -> Result<()> {
    let index = restored(app).await?;
    if index.is_some() {
        call(app, json!({ "name": NAME, "value": serde_json::to_string(&app.uploads.listed())? })).await?;
    }
    Ok(())
}

/// Drops the keys whenever the vault closes. The profile may have another account when it opens again.
pub(crate) async fn follow(app: App) {
    loop {
        app.account().until_open().await;
        app.account().until_closed().await;
        let mut index = app.draft_index.lock().await;
        if index.take().is_some() {
            app.uploads.close_drafts();
        }
    }
}

async fn restored(app: &App) -> Result<MutexGuard<'_, Option<File>>> {
    let mut index = app.draft_index.lock().await;
    if index.is_none() {
        let folder = folder(&app.profile);
        create_private(&folder)?;
        let lock = private_files::open(&folder.join("drafts.lock"))
            .context("cannot open the lock file for drafts")?;
        if lock.try_lock().is_ok() {
            let stored = call(app, json!({ "name": NAME })).await?;
            let list = stored["value"].as_str().unwrap_or("[]");
            // A list that is damaged must not keep new files from being attached.
            app.uploads.restore(serde_json::from_str(list).unwrap_or_default()).await?;
            *index = Some(lock);
        }
    }
    Ok(index)
}

async fn call(app: &App, params: Value) -> Result<Value> {
    app.service.call("local_value", params).await.map_err(|failure| anyhow!(failure.message))
}
