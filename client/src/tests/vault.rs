//! Opening vaults, and errors that must never lose data.

use std::fs;
use std::path::{Path, PathBuf};

use posthouse_crypto::room::member::{NewKeyPackage, forget_key_packages, key_package};
use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::room::Suite;
use posthouse_spec::{KeyPackageHash, Millis};
use tempfile::TempDir;
use zeroize::Zeroizing;

use super::world::World;
use crate::clock;
use crate::error::{ClientError, VaultError};
use crate::model::message::Conversation;
use crate::model::message::MessageState;
use crate::model::message::Page;
use crate::profile::{KeyProtection, Profile, Unlock};
use crate::rooms::commits::key_packages::leaf_identity;
use crate::sync::testing;
use crate::vault::Vault;
use crate::vault::account::enrolments::NewDeviceKeys;
use crate::vault::db::mls;
use crate::vault::db::sql::{Sql as _, first};
use crate::vault::delivery::outbox;
use crate::vault::messages::message;
use crate::vault::rooms::own_key_packages;
use crate::{Category, Client};

fn passphrase(text: &str) -> Unlock {
    Unlock::Passphrase(Zeroizing::new(text.to_owned()))
}

struct House {
    folder: TempDir,
    profile: Profile,
}

impl House {
    fn new() -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let profile = Profile::locate(Some(folder.path()), "me").expect("a profile");
        Self { folder, profile }
    }

    fn key_file(&self) -> PathBuf {
        self.folder.path().join("key")
    }

    async fn make(&self, unlock: &Unlock) {
        let vault = Vault::create(&self.profile, unlock).await.expect("a new vault");
        vault.close().await.expect("closed");
    }

    async fn fault(&self, unlock: &Unlock) -> VaultError {
        match Vault::open(&self.profile, unlock).await {
            Ok(_) => unreachable!("it must not open"),
            Err(error) => error,
        }
    }
}

fn damage(path: &Path, at: usize) {
    let mut content = fs::read(path).expect("the file");
    content[at] ^= 0x55;
    fs::write(path, content).expect("damaged");
}

#[tokio::test]
async fn a_wrong_passphrase_is_said_and_changes_nothing() {
    let house = House::new();
    house.make(&passphrase("right")).await;
    let before = fs::read(house.profile.database()).expect("the database");
    let fault = house.fault(&passphrase("wrong")).await;
    assert!(matches!(fault, VaultError::WrongPassphrase), "{fault}");
    assert_eq!(fs::read(house.profile.database()).expect("the database"), before);
    Vault::open(&house.profile, &passphrase("right")).await.expect("still opens");
}

#[tokio::test]
async fn only_the_current_passphrase_sets_a_new_one() {
    let house = House::new();
    house.make(&passphrase("old")).await;
    let new = || Some(Zeroizing::new("new".to_owned()));
    let fault = Client::set_passphrase(&house.profile, passphrase("wrong"), new()).await.expect_err("wrong");
    assert_eq!(fault.code(), "wrong-passphrase");
    Client::set_passphrase(&house.profile, passphrase("old"), new()).await.expect("changed");
    assert_eq!(Client::key_protection(&house.profile), Some(KeyProtection::Passphrase));
    Vault::open(&house.profile, &passphrase("new")).await.expect("opens");
}

#[tokio::test]
async fn a_key_file_is_neither_replaced_by_a_passphrase_nor_erased_with_its_vault() {
    let house = House::new();
    let unlock = Unlock::KeyFile(house.key_file());
    house.make(&unlock).await;
    let new = Some(Zeroizing::new("new".to_owned()));
    Client::set_passphrase(&house.profile, unlock, new).await.expect_err("the file would still open it");
    assert_eq!(Client::key_protection(&house.profile), Some(KeyProtection::KeyFile));
    Client::erase_vault(&house.profile).await.expect("erased");
    assert!(!house.profile.database().exists() && house.key_file().exists());
    assert_eq!(Client::key_protection(&house.profile), None);
}

#[tokio::test]
async fn erasing_again_deletes_the_decrypted_files_that_have_outlasted_their_vault() {
    let house = House::new();
    fs::create_dir_all(house.profile.temporary()).expect("a folder");
    fs::write(house.profile.temporary().join("plan.txt"), "roses").expect("a copy");
    Client::erase_vault(&house.profile).await.expect("erased");
    assert!(!house.profile.temporary().exists());
}

#[tokio::test]
async fn a_damaged_header_is_no_wrong_passphrase() {
    let house = House::new();
    house.make(&passphrase("right")).await;
    let header = house.profile.header();
    for at in [20, 40] {
        damage(&header, at);
        let fault = house.fault(&passphrase("right")).await;
        assert!(matches!(fault, VaultError::HeaderDamaged { .. }), "{fault}");
        damage(&header, at);
    }
    fs::write(&header, b"").expect("emptied");
    assert_eq!(house.fault(&passphrase("right")).await.code(), "vault-header-damaged");
    // The header is missing. A new vault must not replace the messages.
    fs::remove_file(&header).expect("removed");
    let made = Vault::create(&house.profile, &passphrase("right")).await;
    assert_eq!(made.err().map(|error| error.code()), Some("vault-header-damaged"));
    assert!(house.profile.database().exists());
}

#[tokio::test]
async fn a_damaged_database_is_said_and_kept() {
    let house = House::new();
    let unlock = Unlock::KeyFile(house.key_file());
    house.make(&unlock).await;
    damage(&house.profile.database(), 100);
    let fault = house.fault(&unlock).await;
    assert_eq!(fault.code(), "vault-damaged", "{fault}");
    assert!(house.profile.database().exists());
}

#[tokio::test]
async fn a_vault_of_a_newer_version_is_left_alone() {
    let house = House::new();
    let unlock = Unlock::KeyFile(house.key_file());
    let vault = Vault::create(&house.profile, &unlock).await.expect("a new vault");
    let mut tx = vault.begin().await.expect("a transaction");
    tx.db()
        .expect("db")
        .run(
            "INSERT INTO _sqlx_migrations (version, description, success, checksum, execution_time)
         VALUES (1000, 'later', 1, x'00', 0)",
            &[],
        )
        .expect("a later migration");
    tx.commit().await.expect("durable");
    vault.close().await.expect("closed");
    drop(vault);
    let fault = house.fault(&unlock).await;
    assert_eq!(fault.code(), "vault-newer", "{fault}");
    let header = house.profile.header();
    let mut newer = b"posthouse vault 2\n anything".to_vec();
    newer.extend_from_slice(&posthouse_crypto::sha256(&newer));
    fs::write(&header, newer).expect("a newer header");
    assert_eq!(house.fault(&unlock).await.code(), "vault-newer");
}

#[tokio::test]
async fn a_key_file_is_private_and_the_right_one() {
    let house = House::new();
    let unlock = Unlock::KeyFile(house.key_file());
    house.make(&unlock).await;
    let profile = &house.profile;
    for path in
        [house.key_file(), profile.header(), profile.database(), profile.lock(), profile.dir().to_owned()]
    {
        assert!(crate::system::check_private(&path).is_ok(), "{}", path.display());
    }
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        let mode = |path: &Path| fs::metadata(path).expect("the file").permissions().mode() & 0o777;
        let files = [house.key_file(), profile.header(), profile.database(), profile.lock()];
        assert_eq!((files.map(|file| mode(&file)), mode(profile.dir())), ([0o600; 4], 0o700));
    }
    crate::system::share(&house.key_file());
    assert_eq!(house.fault(&unlock).await.code(), "key-file-exposed");
    let other = house.folder.path().join("other");
    crate::private_files::write(&other, "00".repeat(32).as_bytes()).expect("another key");
    assert_eq!(house.fault(&Unlock::KeyFile(other)).await.code(), "wrong-key-file");
    let absent = house.folder.path().join("absent");
    assert_eq!(house.fault(&Unlock::KeyFile(absent)).await.code(), "key-file-unreadable");
    assert_eq!(house.fault(&passphrase("none")).await.code(), "other-unlock");
}

#[tokio::test]
async fn one_process_owns_a_vault() {
    let house = House::new();
    let unlock = Unlock::KeyFile(house.key_file());
    let vault = Vault::create(&house.profile, &unlock).await.expect("a new vault");
    assert_eq!(house.fault(&unlock).await.code(), "vault-busy");
    vault.close().await.expect("closed");
    drop(vault);
    Vault::open(&house.profile, &unlock).await.expect("free again");
}

#[tokio::test]
async fn no_vault_is_said_as_such() {
    let house = House::new();
    let opened = Client::open(&house.profile, passphrase("any")).await;
    let Err(error) = opened else { unreachable!("there is none") };
    assert_eq!((error.code(), error.category()), ("no-vault", Category::Vault));
    assert!(!house.profile.dir().exists());
}

#[tokio::test]
async fn a_last_resort_counts_only_while_it_is_recent() {
    let house = House::new();
    let unlock = Unlock::KeyFile(house.key_file());
    let vault = Vault::create(&house.profile, &unlock).await.expect("a new vault");
    let mut tx = vault.begin().await.expect("a transaction");
    let package = NewKeyPackage { bytes: vec![1], hash: KeyPackageHash::new([1; 32]) };
    let suite = Suite::PostQuantum;
    own_key_packages::insert(tx.db().expect("db"), suite, true, &package, Millis(5)).expect("kept");
    for (since, counts) in [(5, true), (6, false)] {
        let found = own_key_packages::has_last_resort(tx.db().expect("db"), suite, Millis(since));
        assert_eq!(found.expect("an answer"), counts, "since {since}");
    }
}

#[tokio::test]
async fn a_lost_database_is_told_from_a_vault_that_never_was() {
    let house = House::new();
    let unlock = Unlock::KeyFile(house.key_file());
    house.make(&unlock).await;
    fs::remove_file(house.profile.database()).expect("removed");
    let fault = house.fault(&unlock).await;
    assert_eq!(fault.code(), "vault-database-missing", "{fault}");
}

#[tokio::test]
async fn nothing_of_a_message_stands_in_the_files() {
    const SECRET: &str = "the cellar key is under the third flowerpot";
    let world = World::new();
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    alice.client.send(bob.alias(), SECRET).await.expect("queued");
    for entry in fs::read_dir(alice.profile.dir()).expect("the folder") {
        let path = entry.expect("a file").path();
        let content = fs::read(&path).expect("readable");
        for needle in [SECRET.as_bytes(), b"alice@", b"CREATE TABLE"] {
            let found = content.windows(needle.len()).any(|window| window == needle);
            assert!(!found, "{} holds {}", path.display(), String::from_utf8_lossy(needle));
        }
    }
}

#[tokio::test]
async fn an_intent_outlives_the_process() {
    let world = World::new();
    let alice = world.person("alice").await;
    let bob = "bob@b.localhost".parse().expect("an alias");
    let sent = alice.client.send(&bob, "hello").await.expect("queued");
    alice.client.clone().close().await.expect("closed");
    let (profile, key_file) = (alice.profile.clone(), alice.key_file.clone());
    let folder = alice.abandon();
    let again = Client::open(&profile, Unlock::KeyFile(key_file)).await.expect("opens again");
    let history = again.history(&Conversation::With(bob), Page::default()).await.expect("a history");
    assert_eq!(history.len(), 1);
    assert_eq!((history[0].local, history[0].state), (sent.local, MessageState::Queued));
    drop(folder);
}

#[tokio::test]
async fn a_transaction_that_is_dropped_leaves_nothing() {
    let world = World::new();
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    let founded = world.found(&alice, &bob).await;
    alice.client.send(bob.alias(), "once").await.expect("queued");
    let context = alice.context();
    {
        let mut tx = context.vault.begin().await.expect("a transaction");
        let (room, keys) = tx.room(&founded.room).expect("the room");
        room.seal(keys, b"never sent").expect("sealed");
        let db = tx.db().expect("db");
        message::set_state(db, 1, MessageState::Failed, Some("never")).expect("written");
        outbox::forget_intent(db, 1).expect("written");
    }
    let message = alice.client.message(1).await.expect("the message");
    assert_eq!(message.state, MessageState::Queued);
    let sealed = alice.seals(8).await;
    assert_eq!(sealed.len(), 1, "the intent is still there, and the ratchet is that of the vault");
}

#[tokio::test]
async fn a_refused_registration_is_taken_up_with_the_same_keys() {
    let house = House::new();
    let unlock = Unlock::KeyFile(house.key_file());
    let alias = "alice@a.localhost".parse().expect("an alias");
    // Port 1 of this machine, where no server listens.
    let url = Some("http://127.0.0.1:1");
    let mut codes = Vec::new();
    for _ in 0..2 {
        let outcome = Client::register(&house.profile, unlock.clone(), &alias, url, None).await;
        let Err(error) = outcome else { unreachable!("nobody listens there") };
        assert_eq!((error.code(), error.category()), ("relay-not-running", Category::Network), "{error}");
        let vault = Vault::open(&house.profile, &unlock).await.expect("the vault is there");
        let owner = crate::vault::account::owner::load(vault.read().await.expect("a turn").db().expect("db"))
            .expect("readable")
            .expect("an owner");
        codes.push((owner.recovery.expect("the words").to_string(), owner.account.id()));
        vault.close().await.expect("closed");
    }
    assert_eq!(codes[0], codes[1]);
    let other = "eve@a.localhost".parse().expect("an alias");
    let outcome = Client::register(&house.profile, unlock.clone(), &other, url, None).await;
    assert!(matches!(outcome, Err(ClientError::OtherRegistration { .. })));
    let opened = Client::open(&house.profile, unlock).await;
    assert!(matches!(opened, Err(ClientError::NotRegistered(_))));
}

#[tokio::test]
async fn an_unsaved_recovery_phrase_stays_when_the_vault_becomes_another_device() {
    let alice = World::new().person("alice").await;
    let words = alice.client.unseen_recovery_code().await.expect("readable").expect("the words");
    let (keys, account) = (NewDeviceKeys::generate(), alice.context().owner.account.now());
    let mut tx = alice.context().vault.begin().await.expect("a transaction");
    crate::vault::account::owner::enrol(tx.db().expect("db"), &keys, &account, Millis(2)).expect("enrolled");
    tx.commit().await.expect("durable");
    assert_eq!(alice.client.unseen_recovery_code().await.expect("readable"), Some(words));
    alice.client.recovery_code_shown().await.expect("erased");
    assert_eq!(alice.client.unseen_recovery_code().await.expect("readable"), None);
}

#[tokio::test]
async fn a_commit_reaches_the_medium_on_every_system() {
    let alice = World::new().person("alice").await;
    let mut tx = alice.context().vault.begin().await.expect("a transaction");
    for (text, wanted) in [("PRAGMA fullfsync", 1_i64), ("PRAGMA synchronous", 2)] {
        let found: i64 = tx.db().expect("db").one(text, &[], first).expect("a setting");
        assert_eq!(found, wanted, "{text}");
    }
}

#[tokio::test]
async fn a_full_disk_is_said_and_the_vault_goes_on_when_there_is_space() {
    let world = World::new();
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    alice.knows(&bob).await;
    let pages = async |text: &'static str| {
        let mut tx = alice.context().vault.begin().await.expect("a transaction");
        tx.db().expect("db").run(text, &[]).expect("set");
        tx.commit().await.expect("durable");
    };
    pages("PRAGMA max_page_count = 1").await;
    let long = "x".repeat(40_000);
    let mut told = None;
    for _ in 0..20 {
        if let Err(error) = alice.client.send(bob.alias(), &long).await {
            told = Some(error);
            break;
        }
    }
    assert!(matches!(told, Some(ClientError::Vault(VaultError::Full))), "{told:?}");
    pages("PRAGMA max_page_count = 1073741823").await;
    alice.client.send(bob.alias(), &long).await.expect("queued");
}

#[tokio::test]
async fn the_secrets_of_key_packages_are_read_only_when_they_are_needed() {
    let world = World::new();
    let alice = world.person("alice").await;
    let vault = &alice.context().vault;
    let counts = async || {
        let mut reader = vault.read().await.expect("the vault");
        let all = mls::all(reader.db().expect("db")).expect("rows").len();
        (all, mls::without_key_packages(reader.db().expect("db")).expect("rows").len())
    };
    alice.claimed().await;
    let (all, others) = counts().await;
    assert!(all > others, "{all} rows");

    // A transaction that is dropped makes the vault read its keys again.
    drop(vault.begin().await.expect("a transaction"));
    let mut tx = vault.begin().await.expect("a transaction");
    assert_eq!(forget_key_packages(tx.keys(), Millis(u64::MAX), &[]).expect("none"), 0);
    assert_eq!(
        forget_key_packages(tx.keys_with_packages().expect("keys"), Millis(u64::MAX), &[]).expect("one"),
        1
    );
    tx.commit().await.expect("durable");
    assert_eq!(counts().await, (others, others));
}

#[tokio::test]
async fn a_renewal_deletes_the_secrets_of_key_packages_that_are_120_days_older() {
    let world = World::new();
    let alice = world.person("alice").await;
    let (context, suite) = (alice.context(), Suite::Classic);
    let secrets_after = async |days: &[u64]| {
        let mut tx = context.vault.begin().await.expect("a transaction");
        for day in days {
            let (identity, created) = (leaf_identity(&context.owner), Millis(day * 24 * 60 * 60 * 1000));
            let package =
                key_package(tx.keys(), &identity, suite, true, &mut rand::rng(), created).expect("made");
            own_key_packages::insert(tx.db().expect("db"), suite, true, &package, created).expect("kept");
        }
        let pending = own_key_packages::pending(tx.db().expect("db"), suite).expect("rows");
        own_key_packages::uploaded(tx.db().expect("db"), &pending).expect("marked");
        tx.commit().await.expect("durable");
        testing::forget_expired_key_packages(context).await.expect("checked");
        let mut tx = context.vault.begin().await.expect("a transaction");
        let due = own_key_packages::last_renewal(tx.db().expect("db"), clock::now(), RETENTION_MS);
        assert_eq!(due.expect("rows"), None, "once is enough");
        // This only counts them, because the transaction is dropped.
        forget_key_packages(tx.keys_with_packages().expect("keys"), Millis(u64::MAX), &[]).expect("readable")
    };
    assert_eq!(secrets_after(&[1, 3]).await, 2, "by the device's clock, both have expired long ago");
    assert_eq!(secrets_after(&[122]).await, 2, "that of day 1 is gone");
    assert_eq!(secrets_after(&[153]).await, 2, "that of day 3 is gone, although its row went earlier");
    assert_eq!(secrets_after(&[99_000]).await, 3, "a date in the future deletes nothing");
}
