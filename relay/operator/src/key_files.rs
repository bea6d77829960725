//! Keys and manifests of a relay whose store is in PostgreSQL.
//!
//! The database has the valid ones, and the data folder of each node a working copy. The owner saves each change
//! before it publishes anything, which a former owner cannot. So no two manifests of one position are
//! ever published.

use std::path::Path;
use std::{fs, io};

use posthouse_relay_config::identity::keys::{KEYS_FILE, MANIFESTS};
use posthouse_relay_services::federation::mailbags::KEY_FILE;
use posthouse_relay_store::durable::{PRIVATE, make_folder, replace};
use posthouse_relay_store::{Candidate, KeyFiles, POSTGRES_MARK, Store, StoreError};
use zeroize::Zeroizing;

/// Name of a file with mailbag keys that the database does not have.
const UNUSED_KEY_FILE: &str = "mailbag.key.unused";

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
pub fn check(data: &Path, stored: &KeyFiles) -> Result<bool, StoreError> {
    let refuse = |what: &str| Err(StoreError::Unusable(format!("the data folder {} {what}", data.display())));
    if Store::must_exist(data).is_ok() {
        return refuse(
            "has its own store: move the store with `posthouse-relay migrate --to postgres`, or remove \
             `store.url`",
        );
    }
    let present = read(data)?;
    // Without a mark, they may have been published by a relay on SQLite.
    let published = marked(data)?.unwrap_or_else(|| manifests(&present).count());
    if published > 0 && stored.is_empty() {
        return refuse(
            "has been used by a relay before, but the database is empty: correct `store.url`, or restore \
             the database from a backup",
        );
    }
    if manifests(&present).take(published).zip(manifests(stored)).any(|(own, stored)| own != stored) {
        return refuse(
            "has manifests that differ from those in the database: correct `store.url`; if the database \
             was restored, stop all nodes, restore it again, and start this node first; otherwise give \
             this node an empty data folder",
        );
    }
    Ok(stored.is_empty() || published > manifests(stored).count())
}

/// Updates the working copy in a folder. After the database was restored from a backup the folder may have newer keys,
/// which others know already. They stay.
pub fn load(data: &Path, stored: &KeyFiles) -> Result<(), StoreError> {
    if !check(data, stored)? {
        keep_unused_mailbag_keys(data, stored)?;
        write(data, stored)?;
    } else if !stored.is_empty() {
        tracing::warn!(
            "the database has older keys than this node, so it was restored from a copy; it gets the newer ones"
        );
        return Ok(());
    }
    mark(data, stored)
}

/// Keeps a copy of mailbag keys that only the folder has, and says so. The operator may have added one by hand.
fn keep_unused_mailbag_keys(data: &Path, stored: &KeyFiles) -> Result<(), StoreError> {
    fn lines(file: &[u8]) -> impl Iterator<Item = &[u8]> {
        file.split(u8::is_ascii_whitespace).filter(|line| !line.is_empty())
    }
    let path = data.join(KEY_FILE);
    let Some(own) = optional(fs::read(&path), &path)?.map(Zeroizing::new) else { return Ok(()) };
    let valid = stored.get(KEY_FILE).map_or(&[][..], |file| file.as_slice());
    // Only the first key counts, because a rotation drops the oldest one.
    if lines(&own).next().is_none_or(|first| lines(valid).any(|line| line == first)) {
        return Ok(());
    }
    let copy = data.join(UNUSED_KEY_FILE);
    replace(&copy, &own, PRIVATE).map_err(failed(&copy))?;
    tracing::error!(
        copy = %copy.display(),
        "the new key in {KEY_FILE} is NOT used, because the database has the valid keys; to replace the key, run \
         `posthouse-relay keys rotate mailbag`"
    );
    Ok(())
}

/// Updates the working copy of a node that is not the owner. If its keys are newer, the database gets them at once,
/// before an owner signs another manifest of their position.
pub async fn exchange(data: &Path, stored: &KeyFiles, candidate: &mut Candidate) -> Result<(), StoreError> {
    load(data, stored)?;
    if stored.is_empty() || !check(data, stored)? {
        return Ok(());
    }
    candidate.put_back_key_files(&read(data)?, |stored| check(data, stored)).await
}

/// Saves the working copy. Does nothing on SQLite.
pub async fn save(store: &Store) -> Result<(), StoreError> {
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
    use posthouse_relay_store::{Postgres, StoreCallbacks};
    use posthouse_tests::postgres::{PostgresServer, SECRET};

    use super::*;

    /// Returns a manifest for each letter, and keys that belong to them.
    fn files(chain: &str) -> KeyFiles {
        let links = (1..)
            .zip(chain.bytes())
            .map(|(seq, letter)| (format!("{MANIFESTS}/{seq:08}.cose"), vec![letter].into()));
        links.chain([(KEYS_FILE.to_owned(), chain.as_bytes().to_vec().into())]).collect()
    }

    #[test]
    fn unsaved_key_files_are_replaced_and_published_ones_are_kept() {
        let folder = tempfile::tempdir().unwrap();
        let data = folder.path();
        let loaded =
            |stored| load(data, &stored).and_then(|()| read(data)).map_err(|error| error.to_string());
        assert_eq!(loaded(files("a")), Ok(files("a")));
        write(data, &files("axy")).unwrap();
        assert_eq!(loaded(files("ab")), Ok(files("ab")), "signed by a former owner");
        assert_eq!(loaded(files("a")), Ok(files("ab")), "a restored database");
        assert!(loaded(files("ac")).unwrap_err().contains("manifests that differ"));
        assert!(loaded(KeyFiles::new()).unwrap_err().contains("database is empty"));
        assert_eq!(read(data).unwrap(), files("ab"));
    }

    #[test]
    fn a_mailbag_key_that_was_added_by_hand_is_kept_in_a_copy() {
        let folder = tempfile::tempdir().unwrap();
        let (data, mut stored) = (folder.path(), files("a"));
        for keys in ["2\n1\n", "3\n2\n"] {
            stored.insert(KEY_FILE.into(), keys.as_bytes().to_vec().into());
            load(data, &stored).unwrap();
        }
        assert!(!data.join(UNUSED_KEY_FILE).exists(), "a rotation");
        fs::write(data.join(KEY_FILE), "4\n3\n2\n").unwrap();
        load(data, &stored).unwrap();
        assert_eq!(read(data).unwrap(), stored);
        assert_eq!(fs::read_to_string(data.join(UNUSED_KEY_FILE)).unwrap(), "4\n3\n2\n");
    }

    #[tokio::test]
    async fn a_node_with_newer_keys_puts_them_back_and_fences_the_owner() {
        let Some(server) = PostgresServer::start().await.unwrap() else { return };
        let (database, domain) =
            (Postgres::new(&server.url(), None, SECRET).unwrap(), "a.example".parse().unwrap());
        let connect = async |node| Candidate::connect(&database, &domain, node).await.unwrap();
        let folder = tempfile::tempdir().unwrap();
        let own = async |node| {
            let lease = connect(node).await.acquire().await.unwrap().unwrap();
            let (callbacks, quotas) = (StoreCallbacks::none(), Default::default());
            Store::take_over(lease, folder.path(), &domain, callbacks, quotas).await.unwrap()
        };
        let older = own("older").await;
        older.put_key_files(files("a")).await.unwrap();
        let mut newer = connect("newer").await;
        load(folder.path(), &files("ab")).unwrap();
        exchange(folder.path(), &files("a"), &mut newer).await.unwrap();
        assert!(older.put_key_files(files("ax")).await.unwrap_err().is_lost());

        let next = own("next").await;
        assert_eq!(next.key_files().await.unwrap(), Some(files("ab")));
        // What a node has read may be outdated when it writes.
        next.put_key_files(files("abc")).await.unwrap();
        exchange(folder.path(), &files("a"), &mut newer).await.unwrap();
        assert_eq!(next.key_files().await.unwrap(), Some(files("abc")));
        next.put_key_files(files("abcd")).await.unwrap();
    }
}
