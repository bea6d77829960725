//! `/media`: how much people keep in files, and files that are deleted or refused. Nothing here shows who has a file.

use axum::Json;
use axum::extract::{Path, Query, State};
use posthouse_relay_services::blobs::Blobs;
use posthouse_relay_store::{RefusedBlob, StoreError};
use posthouse_spec::BlobName;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::administration::Administration;
use super::reply::{ControlFailure, Reply};

/// Number of entries if the request names none, and the maximum.
const ENTRIES: u32 = 1000;
const MAX_ENTRIES: u32 = 100_000;
/// Maximum length of a remark, bytes.
const MAX_NOTE: usize = 500;

/// An account's file storage usage.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MediaAccount {
    /// The address.
    pub alias: Option<String>,
    /// The account id.
    pub account: String,
    /// Number of files.
    pub files: u64,
    /// Total size of the files, in bytes.
    pub files_bytes: u64,
    /// The account's file quota, in bytes.
    pub files_quota: u64,
}

/// A stored file, or the name of a refused file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MediaFile {
    /// The name of the encrypted file, in hexadecimal.
    pub file: String,
    /// Number of bytes of the file that this relay stores.
    pub bytes: u64,
    /// Number of accounts on this relay that keep the file. 0 if the file belongs to another relay.
    pub accounts: u64,
    /// The refusal, if the file is refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refused: Option<FileRefusal>,
}

/// The refusal of a file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FileRefusal {
    /// Time at which the file was refused, in milliseconds since 1970.
    pub since: u64,
    /// The operator's note.
    pub note: Option<String>,
}

/// The request to refuse a file.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FileRefusalRequest {
    /// A note that only operators see.
    #[serde(default)]
    pub note: Option<String>,
}

/// The result of deleting an account's files.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DeletedFiles {
    /// Number of files that were removed from the account.
    pub files: u64,
}

/// How many entries to return.
#[derive(Debug, Clone, Copy, Default, Deserialize)]
struct MediaQuery {
    limit: Option<u32>,
}

impl MediaQuery {
    fn limit(self) -> u32 {
        self.limit.unwrap_or(ENTRIES).min(MAX_ENTRIES)
    }
}

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default()
        .routes(routes!(list))
        .routes(routes!(list_refused))
        .routes(routes!(show, delete))
        .routes(routes!(refuse, allow))
        .routes(routes!(delete_files_of))
}

impl Administration {
    fn blobs(&self) -> Result<&Blobs, ControlFailure> {
        self.blobs.as_ref().ok_or_else(|| {
            let why = "files can only be deleted or refused while the relay is running; start it with \
                 `posthouse-relay serve`";
            ControlFailure::refused(why)
        })
    }

    async fn file(&self, blob: BlobName) -> Result<MediaFile, StoreError> {
        let found = self.store.stored_blob(&blob).await?;
        let refused = self.store.blob_refusal(&blob).await?;
        Ok(MediaFile {
            file: blob.to_string(),
            bytes: found.map_or(0, |found| found.bytes),
            accounts: found.map_or(0, |found| found.accounts),
            refused: refused.map(|RefusedBlob { since, note, .. }| FileRefusal { since: since.0, note }),
        })
    }
}

/// Reads the name of a file.
fn name(text: &str) -> Result<BlobName, ControlFailure> {
    text.parse().map_err(|_| {
        ControlFailure::unknown(format!("`{text}` is not a file id: a file id has 64 hexadecimal digits"))
    })
}

/// Lists the file storage usage of each account, largest first.
#[utoipa::path(
    get, path = "/media", operation_id = "listMedia",
    params(("limit" = Option<u32>, Query, description = "the maximum number of accounts, 1000 by default")),
    responses((status = 200, description = "The accounts that have files.", body = Vec<MediaAccount>))
)]
async fn list(
    State(admin): State<Administration>,
    Query(query): Query<MediaQuery>,
) -> Reply<Vec<MediaAccount>> {
    let found = admin.store.media_usage(query.limit()).await.map_err(ControlFailure::failed)?;
    let mut all = Vec::with_capacity(found.len());
    for usage in found {
        all.push(MediaAccount {
            alias: admin.alias(usage.account).await?,
            account: usage.account.to_string(),
            files: usage.files,
            files_bytes: usage.bytes,
            files_quota: usage.quota.unwrap_or(admin.files_quota),
        });
    }
    Ok(Json(all))
}

/// Lists the refused files, newest first.
#[utoipa::path(
    get, path = "/media/refused", operation_id = "listRefusedFiles",
    params(("limit" = Option<u32>, Query, description = "the maximum number of files, 1000 by default")),
    responses((status = 200, description = "The files.", body = Vec<MediaFile>))
)]
async fn list_refused(
    State(admin): State<Administration>,
    Query(query): Query<MediaQuery>,
) -> Reply<Vec<MediaFile>> {
    let found = admin.store.refused_blobs(query.limit()).await.map_err(ControlFailure::failed)?;
    let file = |RefusedBlob { blob, since, note }| MediaFile {
        file: blob.to_string(),
        bytes: 0,
        accounts: 0,
        refused: Some(FileRefusal { since: since.0, note }),
    };
    Ok(Json(found.into_iter().map(file).collect()))
}

/// Shows a file: how much of it this relay stores, how many accounts keep it, and whether it is refused.
#[utoipa::path(
    get, path = "/media/{file}", operation_id = "showFile",
    params(("file" = String, Path, description = "the name of the encrypted file, in hexadecimal")),
    responses((status = 200, description = "The file.", body = MediaFile))
)]
async fn show(State(admin): State<Administration>, Path(file): Path<String>) -> Reply<MediaFile> {
    admin.file(name(&file)?).await.map(Json).map_err(ControlFailure::failed)
}

/// Deletes a file for all accounts on this relay. Anyone who still has the file can upload it again, unless it is refused.
#[utoipa::path(
    delete, path = "/media/{file}", operation_id = "deleteFile",
    params(("file" = String, Path, description = "the name of the encrypted file, in hexadecimal")),
    responses((status = 200, description = "The file is deleted. The response describes the deleted file.", body = MediaFile))
)]
async fn delete(State(admin): State<Administration>, Path(file): Path<String>) -> Reply<MediaFile> {
    let (blobs, blob) = (admin.blobs()?, name(&file)?);
    let found = admin.file(blob).await.map_err(ControlFailure::failed)?;
    if !blobs.delete_file(blob).await.map_err(ControlFailure::failed)? {
        return Err(ControlFailure::unknown(format!("this relay does not have the file {blob}")));
    }
    tracing::info!(%blob, "a file was deleted by the operator");
    Ok(Json(found))
}

/// Refuses a file and deletes it. This relay will neither accept nor forward the file again.
///
/// A repeated request replaces the note.
#[utoipa::path(
    put, path = "/media/{file}/refusal", operation_id = "refuseFile",
    params(("file" = String, Path, description = "the name of the encrypted file, in hexadecimal")),
    request_body = FileRefusalRequest,
    responses((status = 200, description = "The file is refused.", body = MediaFile))
)]
async fn refuse(
    State(admin): State<Administration>,
    Path(file): Path<String>,
    Json(FileRefusalRequest { note }): Json<FileRefusalRequest>,
) -> Reply<MediaFile> {
    let (blobs, blob) = (admin.blobs()?, name(&file)?);
    let note = note.map(|note| note.trim().to_owned()).filter(|note| !note.is_empty());
    if note.as_ref().is_some_and(|note| note.len() > MAX_NOTE) {
        return Err(ControlFailure::refused(format!("the note may have at most {MAX_NOTE} bytes")));
    }
    let refused = RefusedBlob { blob, since: (admin.clock)(), note };
    blobs.refuse_file(refused).await.map_err(ControlFailure::failed)?;
    tracing::info!(%blob, "a file is refused by the operator");
    admin.file(blob).await.map(Json).map_err(ControlFailure::failed)
}

/// Allows a refused file again. Anyone who still has the file can upload it.
#[utoipa::path(
    delete, path = "/media/{file}/refusal", operation_id = "allowFile",
    params(("file" = String, Path, description = "the name of the encrypted file, in hexadecimal")),
    responses((status = 200, description = "The file is no longer refused.", body = MediaFile))
)]
async fn allow(State(admin): State<Administration>, Path(file): Path<String>) -> Reply<MediaFile> {
    let blob = name(&file)?;
    if !admin.store.allow_blob(blob).await.map_err(ControlFailure::failed)? {
        let why = format!(
            "the file {blob} is not refused; `posthouse-relay media refused` lists the refused files"
        );
        return Err(ControlFailure::unknown(why));
    }
    admin.file(blob).await.map(Json).map_err(ControlFailure::failed)
}

/// Deletes all of an account's files. Files that other accounts also keep remain available to those accounts.
#[utoipa::path(
    delete, path = "/accounts/{name}/media", operation_id = "deleteFilesOfAccount",
    params(("name" = String, Path, description = "the account's name, address or id")),
    responses((status = 200, description = "The account has no files.", body = DeletedFiles))
)]
async fn delete_files_of(
    State(admin): State<Administration>,
    Path(name): Path<String>,
) -> Reply<DeletedFiles> {
    let blobs = admin.blobs()?;
    let (account, _) = admin.account(&name).await?;
    let files = blobs.delete_files_of(account).await.map_err(ControlFailure::failed)?;
    tracing::info!(?account, files, "the files of an account were deleted by the operator");
    Ok(Json(DeletedFiles { files }))
}
