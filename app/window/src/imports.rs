//! Imports an export of another program that a page has uploaded.

use posthouse_client::{DateOrder, FileStream, ImportPreview};
use posthouse_service::failure::{Exit, Failure};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::accounts::failed;
use crate::app::App;

#[derive(Deserialize)]
pub(crate) struct ImportParams {
    /// The upload's id. The upload is kept until you call `desktop.forget_upload`.
    upload: String,
    /// See the parameter of the same name of `import`.
    dates: Option<DateOrder>,
    /// See the parameter of the same name of `import`.
    me: Option<String>,
    /// See the parameter of the same name of `import`.
    into: Option<Vec<String>>,
    /// See the parameter of the same name of `import`.
    only: Option<Vec<u64>>,
}

/// The result of an import.
#[derive(Serialize, Deserialize)]
pub(crate) struct ImportCounts {
    /// Number of new messages.
    added: u64,
    /// Number of messages that were already in the vault.
    known: u64,
    /// Number of messages of earlier imports whose text, author or time has changed.
    corrected: u64,
    /// Number of damaged files in the export.
    damaged_files: u64,
}

/// Runs `desktop.import_preview`.
pub(crate) async fn preview(app: App, params: ImportParams) -> Result<ImportPreview, Failure> {
    call(&app, "import_preview", &params.upload, json!({ "dates": params.dates })).await
}

/// Runs `desktop.import`.
pub(crate) async fn import(app: App, params: ImportParams) -> Result<ImportCounts, Failure> {
    let ImportParams { upload, dates, me, into, only } = params;
    call(&app, "import", &upload, json!({ "dates": dates, "me": me, "into": into, "only": only })).await
}

async fn call<R: DeserializeOwned>(
    app: &App,
    method: &str,
    upload: &str,
    mut params: Value,
) -> Result<R, Failure> {
    let gone =
        || Failure::new(Exit::NotFound, "upload-gone", "the export is no longer available: select it again");
    let upload = app.uploads.find(upload).ok_or_else(gone)?;
    params["file"] = upload.name.as_str().into();
    serde_json::from_value(
        app.service.call_with_streams(method, params, vec![FileStream::new(upload)]).await?,
    )
    .map_err(failed)
}
