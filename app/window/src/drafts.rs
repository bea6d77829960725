//! What a page does with its uploads: it keeps them in the drafts of its chats, and sends them.
//!
//! The text and the quote of a draft are in the vault. So is the list of its files.

use anyhow::Context as _;
use axum::body::Body;
use axum::extract::{Json, Path};
use axum::http::header::CONTENT_TYPE;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use posthouse_client::FileStream;
use posthouse_service::failure::{Exit, Failure};
use posthouse_service::rpc::typed::Empty;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::app::App;
use crate::draft_index;
use crate::files::percent_decoded;
use crate::uploads::{FileOptions, Upload, UploadLabel};

/// Takes a file that is to be sent. Its name and its chat are in headers, because addresses end up in logs.
pub(crate) async fn upload(app: App, headers: HeaderMap, body: Body) -> Response {
    let text = |name: &str| headers.get(name).and_then(|value| value.to_str().ok()).map(percent_decoded);
    let label = UploadLabel {
        name: text("x-file-name").unwrap_or_default(),
        media_type: text(CONTENT_TYPE.as_str()).unwrap_or_default(),
        chat: text("x-chat"),
        is_recording: headers.contains_key("x-recording"),
    };
    respond(store(&app, label, body).await.map(Json))
}

async fn store(app: &App, label: UploadLabel, body: Body) -> anyhow::Result<String> {
    if label.chat.is_none() {
        return app.uploads.store(label, false, body).await;
    }
    // Restore first, because that deletes files which are not listed.
    let is_kept = draft_index::restore(app).await.context("cannot store the file")?;
    let id = app.uploads.store(label, is_kept, body).await?;
    if let Err(error) = draft_index::save(app).await {
        app.uploads.forget(&[id]);
        return Err(error.context("cannot store the file"));
    }
    Ok(id)
}

/// Deletes uploads.
pub(crate) async fn forget(app: &App, ids: &[String]) {
    if app.uploads.forget(ids) {
        // After a failure the list names a file that is gone, which the next run ignores.
        let _ = draft_index::save(app).await;
    }
}

/// Takes the next piece of an upload.
pub(crate) async fn append(app: App, Path(id): Path<String>, body: Body) -> Response {
    // After a new start of the program. If it fails, so does the next step.
    let _ = draft_index::restore(&app).await;
    respond(app.uploads.append(&id, body).await.map(|()| Json(id)))
}

/// Returns an upload as bytes of no known type, unless the vault is locked.
pub(crate) async fn content(app: App, Path(id): Path<String>) -> Response {
    if !app.account().is_open() {
        return StatusCode::FORBIDDEN.into_response();
    }
    match app.uploads.find(&id) {
        Some(upload) => respond(upload.read().await),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}

fn respond(result: anyhow::Result<impl IntoResponse>) -> Response {
    result.map_err(|error| (StatusCode::INSUFFICIENT_STORAGE, format!("{error:#}"))).into_response()
}

#[derive(Serialize)]
pub(crate) struct DraftFiles {
    /// The files, oldest first.
    files: Vec<Upload>,
}

pub(crate) async fn list(app: App, _: Empty) -> Result<DraftFiles, Failure> {
    if !app.account().is_open() {
        return Ok(DraftFiles { files: Vec::new() });
    }
    // The chats are shown all the same, and the next call tries again.
    if let Err(error) = draft_index::restore(&app).await {
        tracing::warn!("the files of earlier drafts cannot be read: {error:#}");
    }
    Ok(DraftFiles { files: app.uploads.of_drafts() })
}

#[derive(Deserialize)]
pub(crate) struct DraftOptionsParams {
    /// The chat's `key`.
    chat: String,
    #[serde(flatten)]
    options: FileOptions,
}

pub(crate) async fn set_options(app: App, params: DraftOptionsParams) -> Result<Empty, Failure> {
    if app.uploads.set_options(&params.chat, params.options) {
        draft_index::save(&app).await.map_err(upload_failed)?;
    }
    Ok(Empty {})
}

#[derive(Deserialize)]
pub(crate) struct SendFilesParams {
    /// The recipient.
    to: String,
    /// The ids of the uploads.
    uploads: Vec<String>,
    /// The caption.
    #[serde(default)]
    text: String,
    /// The number of the message to reply to.
    reply_to: Option<u64>,
    /// Sends the file as a voice message.
    #[serde(default)]
    voice: bool,
    /// An idempotency key, which makes it safe to repeat the call.
    key: Option<String>,
    #[serde(flatten)]
    options: FileOptions,
}

/// Returns the result of `send`.
pub(crate) async fn send_files(app: App, wanted: SendFilesParams) -> Result<Value, Failure> {
    let gone = || {
        Failure::new(Exit::NotFound, "upload-gone", "an attachment is no longer available: attach it again")
    };
    // After a new start of the program. If it fails, the files are reported as gone.
    let _ = draft_index::restore(&app).await;
    let Some(uploads) = app.uploads.take(&wanted.uploads) else {
        // They are also gone when they were sent. Then the key finds their message; otherwise a file without a path fails.
        let again =
            json!({ "to": wanted.to, "files": [""], "key": wanted.key.ok_or_else(gone)?, "timeout_ms": 1 });
        return app.service.call("send", again).await.map_err(|_| gone());
    };
    let sent = send(&app, &uploads, &wanted).await;
    match sent {
        Ok(_) => forget(&app, &wanted.uploads).await,
        Err(_) => app.uploads.put_back(&wanted.uploads),
    }
    sent
}

async fn send(app: &App, uploads: &[Upload], wanted: &SendFilesParams) -> Result<Value, Failure> {
    let names: Vec<_> = uploads.iter().map(|upload| &upload.label.name).collect();
    let FileOptions { as_file, original, once } = wanted.options;
    let mut params = json!({
        "to": wanted.to, "files": names, "names": names, "voice": wanted.voice, "as_file": as_file,
        "original": original, "once": once, "key": wanted.key, "timeout_ms": 1,
    });
    if !wanted.text.trim().is_empty() {
        params["texts"] = json!([wanted.text]);
    }
    if let Some(message) = wanted.reply_to {
        params["reply_to"] = json!(message);
    }
    app.service
        .call_with_streams("send", params, uploads.iter().cloned().map(FileStream::new).collect())
        .await
}

pub(crate) fn upload_failed(error: anyhow::Error) -> Failure {
    Failure::new(Exit::Other, "upload-failed", format!("{error:#}"))
}
