//! Lists and replaces the keys of a stopped relay. A lock prevents the relay from starting at the
//! same time.

use std::path::Path;

use posthouse_relay_config::Settings;
use posthouse_relay_config::identity::keys::{KEYS_FILE, KeyReplacement, KeyRole, Keys, KeysReport, Overlap};
use posthouse_relay_config::identity::manifest;
use posthouse_relay_services::federation::mailbags::MailbagKeys;
use posthouse_relay_store::durable::{PRIVATE, replace};
use posthouse_relay_store::{RESTORE_MARK, Store, StoreError};
use posthouse_spec::{ManifestSeq, Millis};

use super::{KeyringError, MailbagKeyReplacement, rotate_mailbag_key};
use crate::key_files;

/// Returns the report about the keys.
///
/// # Errors
/// There are no keys, or they cannot be read.
pub fn list(settings: &Settings, now: Millis) -> Result<KeysReport, KeyringError> {
    let keys = read(settings)?;
    let manifest = manifest::newest(&settings.data, &settings.domain)?;
    Ok(KeysReport::of(&keys, manifest.as_deref(), now))
}

/// Replaces a key. The relay uses the new one from its next start.
///
/// # Errors
/// The key was not replaced, for example because the relay is running.
pub fn rotate(
    settings: &Settings,
    which: KeyRole,
    overlap: Overlap,
    now: Millis,
) -> Result<KeyReplacement, KeyringError> {
    read(settings)?;
    let _held = Store::hold(&settings.data)?;
    let mut keys = read(settings)?;
    // Completes an interrupted replacement first. Two new root keys in one manifest would break the
    // chain.
    manifest::update_stopped(&settings.data, &settings.domain, &keys, now)?;
    let before = keys.public(which);
    keys.rotate(which, overlap, now, &mut rand::rng());
    keys.replace(&settings.data)?;
    let manifest = manifest::update_stopped(&settings.data, &settings.domain, &keys, now)?;
    let seq = manifest.map(|manifest| manifest.seq);
    Ok(KeyReplacement { running: false, ..KeyReplacement::new(which, overlap, before, &keys, seq) })
}

/// Replaces the mailbag key. The relay publishes the new one at its next start.
///
/// # Errors
/// The key was not replaced, for example because the relay is running.
pub fn rotate_mailbag(settings: &Settings) -> Result<MailbagKeyReplacement, KeyringError> {
    read(settings)?;
    let _held = Store::hold(&settings.data)?;
    let keys = MailbagKeys::read(&settings.data)?.ok_or(KeyringError::NoMailbagKey)?;
    // Only a few former keys are kept, and the published one must stay among them.
    let manifest = manifest::newest(&settings.data, &settings.domain)?;
    let offer = manifest.as_ref().and_then(|manifest| manifest.mailbags.as_ref());
    if offer.is_some_and(|offer| offer.key != keys.public()) {
        return Err(KeyringError::MailbagKeyUnpublished);
    }
    rotate_mailbag_key(&settings.data, &keys)
}

/// Prepares a data folder that was copied back by hand for its start, as `backup restore` does.
///
/// # Errors
/// The relay is running, or its keys or manifests cannot be read or written.
pub fn skip(settings: &Settings, now: Millis) -> Result<KeysReport, KeyringError> {
    read(settings)?;
    let _held = Store::hold(&settings.data)?;
    mark_restored(&settings.data)?;
    skip_manifests(settings, now)?;
    list(settings, now)
}

/// Makes the next start tell the relay's devices of a restore.
pub(crate) fn mark_restored(data: &Path) -> Result<(), StoreError> {
    replace(&data.join(RESTORE_MARK), b"", PRIVATE).map_err(key_files::failed(data))
}

/// Signs a manifest that follows the lost ones, and returns its position. The caller holds the lock.
///
/// The announced root key signs it. Others accept that key whether or not the root key was replaced
/// once after the copy.
pub(crate) fn skip_manifests(settings: &Settings, now: Millis) -> Result<Option<ManifestSeq>, KeyringError> {
    let data = &settings.data;
    let (Some(last), Some(mut keys)) = (manifest::newest(data, &settings.domain)?, Keys::read(data)?) else {
        return Ok(None);
    };
    // An interrupted attempt may have replaced it already.
    if keys.root.public() == last.root {
        keys.rotate_root(now, &mut rand::rng());
        keys.replace(data)?;
    }
    Ok(Some(manifest::skip(data, &keys, &last, now)?.seq))
}

fn read(settings: &Settings) -> Result<Keys, KeyringError> {
    if settings.postgres.is_some()
        || matches!(Store::must_exist(&settings.data), Err(StoreError::InPostgres(_)))
    {
        return Err(KeyringError::InPostgres);
    }
    Keys::read(&settings.data)?.ok_or_else(|| KeyringError::Gone(settings.data.join(KEYS_FILE)))
}

#[cfg(test)]
mod tests {
    use posthouse_relay_config::Config;
    use posthouse_relay_config::identity::manifest::Announcement;

    use super::*;

    const NOW: Millis = Millis(1_800_000_000_000);

    #[test]
    fn keys_are_replaced_one_after_the_other_while_the_relay_is_down() {
        let folder = tempfile::tempdir().unwrap();
        let config =
            Config { domain: "a.example".into(), data: folder.path().join("data"), ..Config::default() };
        let settings = config.settings().unwrap();
        assert!(matches!(list(&settings, NOW), Err(KeyringError::Gone(_))));
        let keys = Keys::open(&settings.data, NOW, &mut rand::rng()).unwrap();
        let says = Announcement {
            domain: settings.domain.clone(),
            addresses: vec!["/ip4/127.0.0.1/tcp/1".into()],
            mailbags: None,
            circuits: Vec::new(),
            turn: Vec::new(),
            client_url: "http://127.0.0.1:2".into(),
        };
        manifest::current(&settings.data, &keys, &says, NOW).unwrap();
        for (n, which) in
            [KeyRole::Root, KeyRole::Root, KeyRole::Node, KeyRole::Ordering].into_iter().enumerate()
        {
            let replaced = rotate(&settings, which, Overlap::Week, NOW).unwrap();
            assert_eq!((replaced.manifest, replaced.running), (Some(n as u64 + 2), false));
            assert_ne!(replaced.before, replaced.after);
        }
        let report = list(&settings, NOW).unwrap();
        assert_eq!(report.manifest, Some(5));
        let roles: Vec<&str> = report.keys.iter().map(|key| key.role.as_str()).collect();
        assert_eq!(roles, ["root", "next root", "ordering", "node", "old node"]);
        assert!(matches!(rotate_mailbag(&settings), Err(KeyringError::NoMailbagKey)));
        let first = MailbagKeys::open(&settings.data, None, &mut rand::rng()).unwrap().public();
        let replaced = rotate_mailbag(&settings).unwrap();
        let second = MailbagKeys::open(&settings.data, Some(first), &mut rand::rng()).unwrap().public();
        assert_eq!([replaced.before, replaced.after], [first, second].map(|key| hex::encode(key.as_bytes())));
        assert_ne!(first, second);
        let held = Store::hold(&settings.data).unwrap();
        let refused = rotate(&settings, KeyRole::Node, Overlap::None, NOW).unwrap_err();
        assert!(matches!(refused, KeyringError::Store(StoreError::Locked(_))), "{refused}");
        drop(held);
    }
}
