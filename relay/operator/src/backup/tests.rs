//! Backups and restores with real files.

use std::fs;
use std::path::{Path, PathBuf};

use posthouse_crypto::chunk_name;
use posthouse_relay_config::identity::keys::Keys;
use posthouse_relay_config::identity::manifest;
use posthouse_relay_config::identity::manifest::Announcement;
use posthouse_relay_config::{Config, Settings};
use posthouse_relay_store::{AdminToken, KeyFiles, STORE_FILES, Store, StoreCallbacks};
use posthouse_spec::Millis;
use tempfile::TempDir;

use super::description::last_backup_in;
use super::{BackupError, DailyFolder, Restored, create, files, restore, verify};
use crate::key_files;

const NOW: Millis = Millis(1_800_000_000_000);
const CHUNK: &[u8] = b"an encrypted part of a file";

/// The data folder of a stopped relay.
struct Machine {
    settings: Settings,
    folder: TempDir,
}

impl Machine {
    fn empty() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let config =
            Config { domain: "a.localhost".into(), data: folder.path().join("data"), ..Config::default() };
        Self { settings: config.settings().unwrap(), folder }
    }

    /// Creates keys, two manifests, a store and a chunk.
    async fn used() -> Self {
        let machine = Self::empty();
        machine.open().await.close().await;
        machine.announce(1);
        machine.announce(2);
        fs::create_dir_all(machine.chunk().parent().unwrap()).unwrap();
        fs::write(machine.chunk(), CHUNK).unwrap();
        machine
    }

    fn path(&self, name: &str) -> PathBuf {
        self.settings.data.join(name)
    }

    fn chunk(&self) -> PathBuf {
        let name = chunk_name(CHUNK).to_string();
        self.path(&format!("media/{}/{name}.{name}", &name[..2]))
    }

    fn identity(&self) -> KeyFiles {
        key_files::read(&self.settings.data).unwrap()
    }

    /// Checks whether this machine has the keys of another one, and has skipped manifests once.
    fn continues(&self, other: &Self) -> bool {
        let [new, old] = [self, other]
            .map(|it| manifest::newest(&it.settings.data, &it.settings.domain).unwrap().unwrap());
        posthouse_crypto::precedes(&new.domain, &new, old.signed()).is_ok()
            && posthouse_crypto::key_hash(&new.root) == old.next_root
            && (new.seq.0, new.ordering) == (NOW.0 / 1000, old.ordering)
            && self.identity().len() == other.identity().len() + 1
    }

    async fn open(&self) -> Store {
        Store::open(&self.settings.data, &self.settings.domain, "test", StoreCallbacks::none()).await.unwrap()
    }

    /// Appends a manifest with another port.
    fn announce(&self, port: u16) {
        let keys = Keys::open(&self.settings.data, NOW, &mut rand::rng()).unwrap();
        let announcement = Announcement {
            domain: self.settings.domain.clone(),
            addresses: vec![format!("/ip4/127.0.0.1/tcp/{port}")],
            circuits: Vec::new(),
            turn: Vec::new(),
            mailbags: None,
            client_url: "http://127.0.0.1:6480".into(),
        };
        manifest::current(&self.settings.data, &keys, &announcement, NOW).unwrap();
    }

    async fn back_up(&self) -> PathBuf {
        create(&self.settings, &self.folder.path().join("backup"), true, NOW).await.unwrap().folder
    }

    /// Makes the backup of a day in January 2027, and keeps two.
    async fn back_up_daily(&self, folder: &Path, day: u64) -> PathBuf {
        let daily =
            DailyFolder::lock(&self.settings, folder, Millis(NOW.0 + (day - 15) * 86_400_000)).unwrap();
        assert!(matches!(DailyFolder::lock(&self.settings, folder, NOW), Err(BackupError::InProgress(_))));
        assert!(daily.is_due());
        let made = daily.create(true).await.unwrap();
        daily.prune(2.try_into().unwrap()).unwrap();
        assert!(!daily.is_due());
        made.folder
    }

    async fn restore(&self, backup: &Path, replaces: bool) -> Result<Restored, BackupError> {
        restore(&self.settings, backup, replaces, NOW).await
    }
}

#[tokio::test]
async fn the_keys_of_a_new_installation_are_replaced_only_on_request() {
    let (old, new) = (Machine::used().await, Machine::used().await);
    let backup = old.back_up().await;
    fs::write(new.path("mailbag.key"), "00").unwrap();
    let fresh = new.identity();
    fs::remove_file(new.path("relay.db")).unwrap();
    assert!(matches!(new.restore(&backup, false).await, Err(BackupError::OtherKeys(_))));
    assert!(new.identity() == fresh);

    let restored = new.restore(&backup, true).await.unwrap();
    assert!(restored.replaced_keys && new.continues(&old));
    assert!(key_files::read(&restored.kept.unwrap()).unwrap() == fresh);
    assert_eq!(last_backup_in(&new.settings.data), Some(NOW));
}

#[tokio::test]
async fn keys_that_continue_the_chain_of_the_backup_stay() {
    let machine = Machine::used().await;
    let backup = machine.back_up().await;
    let data = &machine.settings.data;
    let mut keys = Keys::read(data).unwrap().unwrap();
    keys.rotate_root(NOW, &mut rand::rng());
    keys.replace(data).unwrap();
    machine.announce(3);
    let newer = machine.identity();
    assert!(!machine.restore(&backup, true).await.unwrap().replaced_keys);
    assert!(machine.identity() == newer);
}

#[tokio::test]
async fn a_damaged_older_manifest_does_not_make_the_keys_foreign() {
    let machine = Machine::used().await;
    let backup = machine.back_up().await;
    machine.announce(3);
    fs::write(machine.path("manifests/00000001.cose"), "damaged").unwrap();
    assert!(!machine.restore(&backup, true).await.unwrap().replaced_keys);
    assert!(machine.path("manifests/00000003.cose").exists());
}

#[tokio::test]
async fn remains_of_a_lost_database_do_not_reach_the_restored_one() {
    let old = Machine::used().await;
    let backup = old.back_up().await;
    let store = old.open().await;
    let token =
        AdminToken { name: "later".into(), may_write: true, scim: false, created: NOW, expires: None };
    store.add_admin_token([1; 32], token).await.unwrap();
    for has_empty_database in [false, true] {
        let new = Machine::empty();
        fs::create_dir(&new.settings.data).unwrap();
        for name in ["relay.db-wal", "relay.journal"] {
            fs::copy(old.path(name), new.path(name)).unwrap();
        }
        if has_empty_database {
            fs::write(new.path("relay.db"), "").unwrap();
        }
        let kept = new.restore(&backup, false).await.unwrap().kept.unwrap();
        assert!(kept.join("relay.db-wal").exists() && kept.join("relay.journal").exists());
        assert_eq!(STORE_FILES.iter().filter(|name| new.path(name).exists()).count(), 1);
        let restored = new.open().await;
        assert_eq!(restored.admin_tokens().await.unwrap(), []);
        restored.close().await;
    }
    store.close().await;
}

#[tokio::test]
async fn an_interrupted_restore_can_be_repeated() {
    let (old, new) = (Machine::used().await, Machine::empty());
    let backup = old.back_up().await;
    // The second manifest cannot be written.
    let obstacle = new.path("manifests/00000002.cose.unfinished");
    fs::create_dir_all(&obstacle).unwrap();
    assert!(new.restore(&backup, false).await.is_err());
    assert!(new.path("manifests/00000001.cose").exists() && !new.path("relay.db").exists());

    fs::remove_dir(&obstacle).unwrap();
    fs::write(&obstacle, [0; 100_000]).unwrap();
    fs::create_dir_all(new.chunk().parent().unwrap()).unwrap();
    fs::write(new.chunk(), &CHUNK[..5]).unwrap();
    new.restore(&backup, false).await.unwrap();
    assert!(new.continues(&old) && !obstacle.exists());
    assert_eq!(fs::read(new.chunk()).unwrap(), CHUNK);
}

#[tokio::test]
async fn a_backup_leaves_the_work_of_another_command_alone() {
    let machine = Machine::used().await;
    let (folder, unfinished) = (machine.folder.path().join("b/"), machine.folder.path().join("b.unfinished"));
    let other = Store::create_and_hold(&unfinished).unwrap();
    fs::write(unfinished.join("relay.db"), "half").unwrap();
    let second = create(&machine.settings, &folder, true, NOW).await;
    assert!(matches!(second, Err(BackupError::InProgress(_))), "{second:?}");
    assert!(unfinished.join("relay.db").exists());

    // The other command is killed. The name ends with a slash, as a shell completes it.
    drop(other);
    create(&machine.settings, &folder, true, NOW).await.unwrap();
    assert_eq!(verify(&folder).await.unwrap().description.media, Some(1));
    assert!(!unfinished.exists() && !folder.join("relay.lock").exists());
}

#[tokio::test]
async fn a_backup_without_files_restores_all_else() {
    let (old, new) = (Machine::used().await, Machine::empty());
    let backup = old.folder.path().join("backup");
    create(&old.settings, &backup, false, NOW).await.unwrap();
    assert!(!backup.join("media").exists());
    assert_eq!(new.restore(&backup, false).await.unwrap().description.media, None);
    assert!(new.continues(&old) && !new.chunk().exists());
    new.open().await.close().await;
}

#[tokio::test]
async fn dispensable_files_do_not_stop_a_restore() {
    let old = Machine::used().await;
    fs::create_dir(old.path("acme")).unwrap();
    for name in ["acme/account.json", "acme/certificate.pem"] {
        fs::write(old.path(name), name).unwrap();
    }
    let backup = old.back_up().await;
    // The backup shares the chunk with the data folder.
    fs::write(old.chunk(), "damaged").unwrap();
    fs::write(backup.join("acme/certificate.pem"), "damaged").unwrap();
    let chunk = old.chunk().strip_prefix(&old.settings.data).unwrap().display().to_string();
    let new = Machine::empty();
    let losses = new.restore(&backup, false).await.unwrap().losses;
    assert_eq!((losses.damaged, losses.missing), (vec!["acme/certificate.pem".to_owned(), chunk], 0));
    assert!(new.continues(&old) && !new.chunk().exists() && !new.path("acme").exists());
    new.open().await.close().await;

    fs::remove_dir_all(backup.join("media")).unwrap();
    assert_eq!(Machine::empty().restore(&backup, false).await.unwrap().losses.missing, 1);
}

#[tokio::test]
async fn files_that_cannot_be_copied_stop_neither_backup_nor_restore() {
    let (old, new) = (Machine::used().await, Machine::empty());
    // A file where a folder should be.
    fs::write(old.path("media/00"), "").unwrap();
    let made = create(&old.settings, &old.folder.path().join("backup"), true, NOW).await.unwrap();
    assert!(made.description.media == Some(1) && made.losses.not_copied.is_some(), "{made:?}");
    fs::create_dir(&new.settings.data).unwrap();
    fs::write(new.path("media"), "").unwrap();
    assert!(new.restore(&made.folder, false).await.unwrap().losses.not_copied.is_some());
    new.open().await.close().await;
}

#[tokio::test]
async fn copies_of_files_leave_space_for_the_rest() {
    let (old, new) = (Machine::used().await, Machine::empty());
    // A chunk that is there in part is copied, as on another disk.
    fs::create_dir_all(new.chunk().parent().unwrap()).unwrap();
    fs::write(new.chunk(), &CHUNK[..5]).unwrap();
    let copy = |reserve| files::share_media(&old.path("media"), &new.path("media"), None, reserve, |_| false);
    let (count, failure) = copy(u64::MAX);
    assert!(count == 0 && failure.unwrap().to_string().contains("almost full"));
    assert!(matches!(copy(0), (1, None)));
    assert_eq!(fs::read(new.chunk()).unwrap(), CHUNK);
}

#[tokio::test]
async fn the_mark_of_a_former_store_in_the_data_folder_is_void() {
    let machine = Machine::used().await;
    fs::write(machine.path("media/posthouse-owner"), "{}").unwrap();
    let backup = machine.back_up().await;
    machine.restore(&backup, true).await.unwrap();
    assert!(machine.chunk().exists() && !machine.path("media/posthouse-owner").exists());
}

#[tokio::test]
async fn the_manifests_say_whose_a_backup_is() {
    let old = Machine::used().await;
    let wrong = Settings { domain: "localhost".parse().unwrap(), ..old.settings.clone() };
    let refused = create(&wrong, &old.folder.path().join("wrong"), true, NOW).await;
    assert!(matches!(refused, Err(BackupError::OtherData { .. })), "{refused:?}");

    // As older versions wrote it without `--domain`.
    let backup = old.back_up().await;
    let description = fs::read_to_string(backup.join("backup.json")).unwrap();
    fs::write(backup.join("backup.json"), description.replace("a.localhost", "localhost")).unwrap();
    assert_eq!(Machine::empty().restore(&backup, false).await.unwrap().description.domain, "a.localhost");
}

#[tokio::test]
async fn daily_backups_displace_only_older_ones_of_their_own() {
    let (lost, relay) = (Machine::used().await, Machine::used().await);
    let folder = relay.folder.path().join("backups");
    let by_hand = create(&relay.settings, &folder.join("daily-2027-01-01"), true, NOW).await.unwrap().folder;
    let [foreign, interrupted, renamed] =
        ["daily-2027-01-02", "daily-2027-01-03.unfinished", "daily-2027-01-16-kept"]
            .map(|name| folder.join(name));
    fs::create_dir(&foreign).unwrap();
    fs::create_dir(&interrupted).unwrap();
    let with_other_keys = lost.back_up_daily(&folder, 15).await;
    fs::rename(relay.back_up_daily(&folder, 16).await, &renamed).unwrap();
    let by_wrong_clock = relay.back_up_daily(&folder, 30).await;
    let oldest = relay.back_up_daily(&folder, 17).await;
    relay.announce(3);
    let (older, newest) = (relay.back_up_daily(&folder, 18).await, relay.back_up_daily(&folder, 25).await);

    assert!(foreign.exists() && !interrupted.exists() && !oldest.exists());
    for kept in [by_hand, with_other_keys, renamed, by_wrong_clock, older, newest] {
        assert!(verify(&kept).await.unwrap().losses.is_empty());
    }
}
