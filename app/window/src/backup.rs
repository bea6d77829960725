//! Backups of an account: into the folder for documents, or to the page, which lets the person choose a place.

use std::io::Read as _;

use axum::body::{Body, Bytes};
use axum::http::StatusCode;
use axum::http::header::{CONTENT_DISPOSITION, CONTENT_LENGTH, CONTENT_TYPE};
use axum::response::{IntoResponse, Response};
use futures::stream;
use posthouse_runtime::fs::File;
use posthouse_runtime::task::spawn_blocking;
use posthouse_service::failure::Failure;
use posthouse_service::output::line::BackupLine;
use posthouse_service::rpc::typed::Empty;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::accounts::failed;
use crate::app::App;
use crate::files::disposition;
use crate::folder::{TemporaryPath, create_private, folder};
use crate::settings::{LastBackup, SettingValues};

/// Name of a backup in the profile while it is prepared.
const PREPARED: &str = "prepared.posthouse-backup";
/// Size of the parts in which a backup is sent, bytes.
const PART: u64 = 256 * 1024;

/// The `backup` object, as `posthouse backup verify` prints it.
#[derive(Serialize)]
#[serde(tag = "type", rename = "backup")]
pub(crate) struct VerifiedBackup {
    #[serde(flatten)]
    line: BackupLine,
}

/// Runs `desktop.backup`.
pub(crate) async fn write(app: App, _: Empty) -> Result<VerifiedBackup, Failure> {
    let folder = app.window.host.documents().ok_or_else(|| failed("cannot find your documents folder"))?;
    let file = folder.join(file_name(&app).await?);
    let line = app.service.back_up(&file).await?;
    note(&app, file.display().to_string())?;
    Ok(VerifiedBackup { line })
}

/// Runs `desktop.prepare_backup`.
pub(crate) async fn prepare(app: App, _: Empty) -> Result<VerifiedBackup, Failure> {
    let name = file_name(&app).await?;
    let _turn = app.backup_turn.lock().await;
    // The open file outlasts its name, so a backup that is never fetched does not stay on the disk.
    let path = TemporaryPath::new(app.profile.dir().join(PREPARED));
    let line = app.service.back_up(&path.0).await?;
    *app.backup.lock() = Some((name.clone(), File::open(&path.0).map_err(failed)?));
    Ok(VerifiedBackup { line: BackupLine { file: name, ..line } })
}

/// Sends the backup that was prepared, once.
pub(crate) async fn download(app: App) -> Response {
    let prepared = app.backup.lock().take();
    let Some((name, about, file)) =
        prepared.and_then(|(name, file)| Some((name, file.metadata().ok()?, file)))
    else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let read = |mut file: File| {
        let mut part = Vec::new();
        let len = (&mut file).take(PART).read_to_end(&mut part)?;
        std::io::Result::Ok((len > 0).then(|| (Bytes::from(part), file)))
    };
    let parts = stream::try_unfold(file, move |file| async move {
        spawn_blocking(move || read(file)).await.map_err(std::io::Error::other)?
    });
    let headers = [
        (CONTENT_TYPE, "application/octet-stream".to_owned()),
        (CONTENT_DISPOSITION, disposition("attachment", &name)),
        (CONTENT_LENGTH, about.len().to_string()),
    ];
    (headers, Body::from_stream(parts)).into_response()
}

#[derive(Deserialize)]
pub(crate) struct BackupSavedParams {
    /// The file name under which the backup was saved.
    file: String,
}

/// Runs `desktop.backup_saved`.
pub(crate) async fn saved(app: App, params: BackupSavedParams) -> Result<SettingValues, Failure> {
    note(&app, params.file).map(|()| app.setting_values())
}

async fn file_name(app: &App) -> Result<String, Failure> {
    let identity = app.service.call("whoami", json!({})).await?;
    Ok(format!("{}.posthouse-backup", identity["alias"].as_str().unwrap_or("posthouse")))
}

fn note(app: &App, file: String) -> Result<(), Failure> {
    let backup = LastBackup { file, written: posthouse_client::now().0 };
    create_private(&folder(&app.profile)).map_err(failed)?;
    app.own_settings.change(|values| values.backup = Some(backup)).map(drop).map_err(failed)
}
