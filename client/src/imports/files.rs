//! Encrypts the files of an export into the vault's folder, unchanged.

use std::sync::Arc;

use posthouse_import::{Attachment, Export};
use posthouse_media::{About, Prepared, Source, Treatment, portable_name, prepare};
use posthouse_runtime::task::spawn_steps;

use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::files::seal::{SealedFile, fit_preview, seal};
use crate::model::file::StoredFile;

/// Encrypts one of the `count` files of a message. Returns `None` if it cannot be read.
pub(super) async fn encrypt(
    context: &Context,
    export: Arc<Export>,
    file: Attachment,
    count: usize,
) -> Result<Option<(StoredFile, SealedFile)>, ClientError> {
    let (folder, relay) = (context.vault.files().clone(), context.owner.alias.domain.clone());
    let work = spawn_steps(async move {
        let Ok(content) = export.file(&file.path.unwrap_or_default()) else { return Ok(None) };
        let whole = Source::File { patches: Vec::new() };
        // A broken picture is still a file.
        let mut prepared = prepare(&*content, &file.name, Treatment::Original, folder.profile())
            .unwrap_or_else(|_| Prepared {
                name: portable_name(&file.name),
                media_type: "application/octet-stream".to_owned(),
                source: whole.clone(),
                about: About::default(),
                notes: Vec::new(),
            });
        fit_preview(&mut prepared.about, count);
        match seal(&folder, whole, &*content, &file.name, u64::MAX, |_, _| ()).await {
            Ok(sealed) => Ok(Some((sealed.stored(prepared, relay), sealed))),
            Err(ClientError::File(_)) => Ok(None),
            Err(error) => Err(error),
        }
    });
    work.await.map_err(|error| VaultError::Content(format!("file processing failed: {error}")))?
}
