//! Keys and manifests of a relay whose store is in PostgreSQL.
//!
//! The database has the valid ones, and the data folder of each node a working copy. The owner saves each change
//! before it publishes anything, which a former owner cannot. So no two manifests of one position are
//! ever published.

use std::path::Path;
use std::{fs, io};

use zeroize::Zeroizing;

use crate::durable::{PRIVATE, make_folder, replace};
use crate::federation::mailbags::KEY_FILE;
use crate::identity::keys::{KEYS_FILE, MANIFESTS};
use crate::store::{KeyFiles, POSTGRES_MARK, Store, StoreError};

pub(super) fn failed(path: &Path) -> impl FnOnce(io::Error) -> StoreError {
    move |error| StoreError::Io { doing: "use", path: path.to_owned(), why: error.to_string() }
}

/// Returns `None` for a file or folder that does not exist.
fn optional<T>(found: io::Result<T>, path: &Path) -> Result<Option<T>, StoreError> {
    match found {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        found => found.map(Some).map_err(failed(path)),
    }
}

/// Returns the manifests in the order of their chain.
fn manifests(files: &KeyFiles) -> impl Iterator<Item = &[u8]> {
    files.iter().filter(|(name, _)| name.starts_with(MANIFESTS)).map(|(_, content)| &content[..])
}

/// Reads the keys and manifests of a folder.
pub(super) fn read(data: &Path) -> Result<KeyFiles, StoreError> {
    let (mut names, chain) = (vec![KEYS_FILE.to_owned(), KEY_FILE.to_owned()], data.join(MANIFESTS));
    for entry in optional(fs::read_dir(&chain), &chain)?.into_iter().flatten() {
        let name = entry.map_err(failed(&chain))?.file_name();
        names.extend(
            name.to_str().filter(|name| name.ends_with(".cose")).map(|name| format!("{MANIFESTS}/{name}")),
        );
    }
    let mut files = KeyFiles::new();
    for name in names {
        let path = data.join(&name);
        files.extend(optional(fs::read(&path), &path)?.map(|content| (name, Zeroizing::new(content))));
    }
    Ok(files)
}

/// Makes a folder contain exactly these keys and manifests.
pub(super) fn write(data: &Path, files: &KeyFiles) -> Result<(), StoreError> {
    let present = read(data)?;
    make_folder(&data.join(MANIFESTS)).map_err(failed(data))?;
    for name in present.keys().filter(|name| !files.contains_key(*name)) {
        fs::remove_file(data.join(name)).map_err(failed(data))?;
    }
    for (name, content) in files.iter().filter(|(name, content)| present.get(*name) != Some(content)) {
        replace(&data.join(name), content, PRIVATE).map_err(failed(data))?;
    }
    Ok(())
}

/// Marks a folder as one whose store is in PostgreSQL, with the number of its manifests that the database has.
pub(super) fn mark(data: &Path, files: &KeyFiles) -> Result<(), StoreError> {
    let count = manifests(files).count();
    if marked(data)? == Some(count) {
        return Ok(());
    }
    replace(&data.join(POSTGRES_MARK), format!("{count}\n").as_bytes(), PRIVATE).map_err(failed(data))
}

fn marked(data: &Path) -> Result<Option<usize>, StoreError> {
    let path = data.join(POSTGRES_MARK);
    let text = optional(fs::read_to_string(&path), &path)?;
    text.map(|text| text.trim().parse().map_err(io::Error::other).map_err(failed(&path))).transpose()
}

/// Checks that a folder may be used with a database that has these files. Returns whether its own are newer.
pub(crate) fn check(data: &Path, stored: &KeyFiles) -> Result<bool, StoreError> {
    let refuse = |what: &str| Err(StoreError::Unusable(format!("the data folder {} {what}", data.display())));
    if Store::must_exist(data).is_ok() {
        return refuse(
            "has a store of its own: move it with `posthouse-relay migrate --to postgres`, or remove `store.url`",
        );
    }
    let present = read(data)?;
    // Without a mark, they may have been published by a relay on SQLite.
    let published = marked(data)?.unwrap_or_else(|| manifests(&present).count());
    if published > 0 && stored.is_empty() {
        return refuse(
            "has served before, but the database is empty: correct `store.url`, or restore the database from a backup",
        );
    }
    if manifests(&present).take(published).zip(manifests(stored)).any(|(own, stored)| own != stored) {
        return refuse(
            "has other manifests than the database: correct `store.url`, or give this node an empty data folder",
        );
    }
    Ok(stored.is_empty() || published > manifests(stored).count())
}

/// Updates the working copy in a folder. After the database was restored from a backup the folder may have newer keys,
/// which others know already. They stay.
pub(crate) fn load(data: &Path, stored: &KeyFiles) -> Result<(), StoreError> {
    if !check(data, stored)? {
        write(data, stored)?;
    } else if !stored.is_empty() {
        tracing::warn!(
            "the database has older keys than this node, so it was restored from a copy; it gets the newer ones"
        );
        return Ok(());
    }
    mark(data, stored)
}

/// Saves the working copy. Does nothing on SQLite.
pub(crate) async fn save(store: &Store) -> Result<(), StoreError> {
    let Some(stored) = store.key_files().await? else { return Ok(()) };
    let present = read(store.folder())?;
    let mut changed = present.clone();
    changed.retain(|name, content| stored.get(name) != Some(content));
    if !changed.is_empty() {
        store.put_key_files(changed).await?;
    }
    mark(store.folder(), &present)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a manifest for each letter, and keys that belong to them.
    fn files(chain: &str) -> KeyFiles {
        let links = (1..)
            .zip(chain.bytes())
            .map(|(seq, letter)| (format!("{MANIFESTS}/{seq:08}.cose"), vec![letter].into()));
        links.chain([(KEYS_FILE.to_owned(), chain.as_bytes().to_vec().into())]).collect()
    }

    #[test]
    fn what_was_never_saved_is_replaced_and_what_was_published_is_kept() {
        let folder = tempfile::tempdir().unwrap();
        let data = folder.path();
        let loaded =
            |stored| load(data, &stored).and_then(|()| read(data)).map_err(|error| error.to_string());
        assert_eq!(loaded(files("a")), Ok(files("a")));
        write(data, &files("axy")).unwrap();
        assert_eq!(loaded(files("ab")), Ok(files("ab")), "signed by a former owner");
        assert_eq!(loaded(files("a")), Ok(files("ab")), "a restored database");
        assert!(loaded(files("ac")).unwrap_err().contains("other manifests"));
        assert!(loaded(KeyFiles::new()).unwrap_err().contains("database is empty"));
        assert_eq!(read(data).unwrap(), files("ab"));
    }
}
