//! `picture`: shows or saves the picture of a person or a room.

use std::fs::File;
use std::io::{ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use posthouse_client::{ClientError, FileFault};
use posthouse_spec::client::http::Base64;

use crate::failure::{Exit, Failure};
use crate::output::channel::OutputSender;
use crate::output::line::{Line, PictureLine};
use crate::session::resolve;
use crate::session::vault_session::{RequestOptions, VaultSession};

pub(super) async fn run(
    session: &VaultSession,
    with: Option<&str>,
    to: Option<PathBuf>,
    options: RequestOptions,
    output: &OutputSender,
) -> Result<(), Failure> {
    let of = match with {
        Some(with) => Some(resolve::conversation(session, with, options, output).await?),
        None => None,
    };
    let Some(picture) = session.client().picture_of(of.as_ref()).await? else {
        let message = match with {
            Some(with) => {
                format!(
                    "no picture of {with} has arrived yet: a person's picture arrives with their next message after you have \
                     messaged them"
                )
            }
            None => "you have no picture: choose one with `posthouse profile set --picture FILE`".to_owned(),
        };
        return Err(Failure::new(Exit::NotFound, "no-picture", message));
    };
    let (media_type, reduced) = (picture.media_type, picture.reduced);
    let line = match to {
        Some(to) => {
            let path = if to.is_dir() { free_name(&to, &media_type) } else { to };
            write_new(&path, &picture.bytes).map_err(ClientError::from)?;
            PictureLine { picture: None, media_type, reduced, path: Some(path.display().to_string()) }
        }
        None => PictureLine { picture: Some(Base64(picture.bytes)), media_type, reduced, path: None },
    };
    output.line(Line::Picture(line)).await
}

/// Returns a path in a folder that no file has.
fn free_name(folder: &Path, media_type: &str) -> PathBuf {
    let extension = media_type.strip_prefix("image/").unwrap_or_default().replace("jpeg", "jpg");
    let (mut path, mut number) = (folder.join("picture").with_extension(&extension), 1);
    while path.exists() {
        number += 1;
        path = folder.join(format!("picture ({number})")).with_extension(&extension);
    }
    path
}

/// Writes a file that does not exist yet, whole or not at all.
fn write_new(path: &Path, bytes: &[u8]) -> Result<(), FileFault> {
    let fault = |why: std::io::Error| match why.kind() {
        ErrorKind::AlreadyExists => FileFault::Exists(path.to_owned()),
        _ => FileFault::Unwritable { path: path.to_owned(), why: why.to_string() },
    };
    let mut file = File::create_new(path).map_err(fault)?;
    file.write_all(bytes).and_then(|()| file.sync_all()).map_err(|why| {
        let _ = std::fs::remove_file(path);
        fault(why)
    })
}
