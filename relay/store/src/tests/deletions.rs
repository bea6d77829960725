//! Deleted accounts: their data is removed, and others are notified.

use std::collections::BTreeSet;
use std::sync::Arc;

use bytes::Bytes;
use parking_lot::Mutex;
use posthouse_crypto::identity::{account_deletion, revoke_device};
use posthouse_crypto::{commit_hash, key_package_hash, verify};
use posthouse_relay_rules::quota::Quotas;
use posthouse_spec::account::KeyClaim;
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::Failure;
use posthouse_spec::envelope::{Item, LaneClass, MessageItem, SlotItem};
use posthouse_spec::peer::deliver::ItemRefusal;
use posthouse_spec::room::Suite;
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{Cbor as _, ChainSeq, Epoch, Incarnation, LaneSeq, RoomId, SlotTag, SlotVersion};
use sqlx::AssertSqlSafe;

use super::invitations;
use super::invitations::{claim, invitation, invited};
use super::support::*;
use crate::accounts::deletions::{ROWS_OF_ACCOUNT, TABLES_OF_ROOM};
use crate::engine::query::Query;
use crate::queues::inbound::{InboundItem, InboundOutcome};
use crate::rooms::room::{CreateRoomOutcome, RoomState, StepOutcome};
use crate::rooms::tickets::Invitation;
use crate::types::{ClaimOutcome, StockedKeyPackage, SubmitOutcome};
use crate::{
    AppendOutcome, DeleteOutcome, DeletedAccount, Deletion, NewCode, NoticeRow, RegisterOutcome, ReportRow,
    SignedIn, StoreCallbacks, StoreError, WakeRow,
};

/// Tables in which data of a deleted account remains, and the reason.
const TABLES_THAT_STAY: &[(&str, &str)] = &[
    ("accounts", "the chain needs it"),
    ("aliases", "it holds the name"),
    ("audit", "a request to delete it may contain its id"),
    ("blob_leases", "its last messages refer to its files, which expire by themselves"),
    ("blob_usage", "the same"),
    ("deletions", "the account is deleted"),
    ("devices", "reports about their last messages refer to the number of the device"),
    ("events", "the chain proves who it was, and that its devices are revoked"),
    ("former_names", "it holds the names that the account had before"),
    ("items", "the announcement of the deletion is on its way to others"),
    ("members", "it is in rooms with other people until one of them has removed it"),
];

/// Tables whose rows are deleted together with those of another table.
const DELETED_INDIRECTLY: &[&str] =
    &["claims", "listings", "mailbox", "people", "person_words", "slot_outbox", "team_members", "welcomes"];

/// Tables without data of accounts. Check each new table: what must be deleted with an account is
/// listed in `deletions.rs`.
const NOT_OF_ACCOUNTS: &[&str] = &[
    "admin_tokens",
    "blob_totals",
    "blobs",
    "code_key",
    "code_prefixes",
    "cursors",
    "digest_shards",
    "invites",
    "journal",
    "lanes",
    "mailbag_usage",
    "mailbags",
    "mailbags_left",
    "manifest_evidence",
    "manifests",
    "mark_key",
    "outbox",
    "owner",
    "parcels",
    "shard_lanes",
    "shards",
    "peer_rules",
    "pins",
    "teams",
    "refusals",
    "refused_blobs",
    "restores",
    "silences",
    "upkeep",
    "wake_key",
    "words",
];

fn code_again(account: posthouse_spec::AccountId) -> NewCode {
    NewCode { account, address: [3; 32], prefix: None, code: [4; 32], phone_per_day: 0, remembered: None }
}

const LONELY: RoomId = RoomId::new([8; 32]);
const OTHER: RoomId = RoomId::new([9; 32]);

impl World {
    async fn names(&self, query: &str) -> Vec<String> {
        let rows = Query::new(AssertSqlSafe(query.to_owned()))
            .fetch_all(self.store.settled().await.unwrap())
            .await
            .unwrap();
        rows.iter().map(|row| row.text(0).unwrap().to_owned()).collect()
    }

    async fn tables(&self) -> Vec<String> {
        self.names(self.dialect(
            "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%' \
             AND name <> '_sqlx_migrations'",
            "SELECT tablename FROM pg_tables WHERE schemaname = current_schema() \
             AND tablename NOT IN ('lease', 'nodes', 'node_settings', 'key_files', 'unused_shards')",
        ))
        .await
    }

    async fn rows(&self, table: &str, which: &str, of: &[u8; 32]) -> i64 {
        let text = AssertSqlSafe(format!("SELECT count(*) FROM {table} WHERE {which}"));
        let readers = self.store.settled().await.unwrap();
        Query::new(text).bind(of.to_vec()).fetch_one(readers).await.unwrap().row_id(0).unwrap()
    }

    /// Returns the tables that contain these bytes in any column.
    async fn mentioning(&self, bytes: &[u8; 32]) -> BTreeSet<String> {
        let mut found = BTreeSet::new();
        for table in self.tables().await {
            if self.store.postgres().is_some() {
                if self.rows(&format!("{table} t"), "instr(t::text, encode(?1, 'hex')) > 0", bytes).await > 0
                {
                    found.insert(table);
                }
                continue;
            }
            let columns = self.names(&format!("SELECT name FROM pragma_table_info('{table}')")).await;
            for column in columns {
                if self.rows(&table, &format!("instr(CAST({column} AS BLOB), ?1) > 0"), bytes).await > 0 {
                    found.insert(table.clone());
                }
            }
        }
        found
    }

    async fn insert_session(&self, of: &Person) {
        let (account, device) = (of.who.account, of.who.device);
        let text = "INSERT INTO sessions (token_hash, account, device, expires) VALUES (?2, ?1, ?2, 1)";
        let added = self.store.write(move |tx| {
            Box::pin(async move {
                let insert =
                    Query::new(text).bind(account.as_bytes().to_vec()).bind(device.as_bytes().to_vec());
                insert.execute(tx.conn.tx().await?).await.map_err(StoreError::sql("add a session"))?;
                Ok(())
            })
        });
        added.await.unwrap();
    }

    async fn fill_wakes(&self, who: posthouse_relay_rules::mailbox::MailboxKey) {
        self.store
            .set_wake(WakeRow { who, settings: "{}".into(), sent: 0, last: NOW, waits: false })
            .await
            .unwrap();
    }

    async fn fill_exclusions(&self, account: posthouse_spec::AccountId) {
        let unknown = posthouse_spec::AccountId::new([0xee; 32]);
        let change =
            crate::Exclusions { removed: vec![account], earlier: vec![account, unknown], ended: Vec::new() };
        self.store
            .write(move |tx| Box::pin(async move { tx.change_exclusions(OTHER, &change).await }))
            .await
            .unwrap();
        assert_eq!(self.store.exclusions(OTHER).await.unwrap(), BTreeSet::from([account]));
    }

    /// Leaves notices and reports.
    async fn fill_notices(&self, who: posthouse_relay_rules::mailbox::MailboxKey) {
        let notice =
            |account| NoticeRow { id: 0, created: NOW, expires: NOW.after(9), account, text: "Hello".into() };
        let id = self.store.add_notice(notice(None)).await.unwrap();
        self.store.notices_shown(who, id).await.unwrap();
        self.store.add_notice(notice(Some(who.account))).await.unwrap();
        let report = ReportRow {
            id: 0,
            created: NOW,
            by: who.account,
            about: None,
            about_account: self.bob.who.account,
            why: None,
            messages: "[]".into(),
            closed: None,
        };
        self.store.add_report(report).await.unwrap();
    }

    /// Leaves what a code or a sign-in for an account may leave.
    async fn fill_admissions(&self, account: posthouse_spec::AccountId) {
        let code = NewCode {
            account,
            address: [1; 32],
            prefix: None,
            code: [2; 32],
            phone_per_day: 0,
            remembered: None,
        };
        self.store.add_code(NOW, code).await.unwrap();
        let person =
            SignedIn { issuer: "https://id.example".into(), subject: "anna".into(), ..SignedIn::default() };
        self.store.admit_person(NOW, account, person.clone()).await.unwrap();
        let finished = self.store.write(move |tx| Box::pin(async move { tx.finish_entry(&account).await }));
        finished.await.unwrap();
        self.store.add_code(NOW.after(1_000_000), code_again(account)).await.unwrap();
        self.store.admit_person(NOW, account, person).await.unwrap();
    }

    /// Creates data of Anna in every table that may contain data of an account.
    async fn fill(&self) {
        let (anna, alice) = (&self.anna, &self.alice);
        let state = RoomState { room: LONELY, ..state(Epoch(0), &[anna]) };
        let founded = self.store.create_room(state, [2; 32], vec![2]).await.unwrap();
        assert_eq!(founded, CreateRoomOutcome::Founded);
        // A suspension ends the sessions, and there is no new one before it ends.
        self.store.suspend_account(NOW, &anna.who.account, Some("no reason".into())).await.unwrap();
        self.insert_session(anna).await;
        self.store.set_media_quota(&anna.who.account, Some(5)).await.unwrap();
        self.store.record_activity(NOW, [anna.who].into()).await.unwrap();
        self.fill_admissions(anna.who.account).await;
        self.fill_notices(anna.who).await;
        self.fill_wakes(anna.who).await;
        self.fill_exclusions(anna.who.account).await;
        self.store.set_block(&anna.who.account, &self.bob.who.account, true).await.unwrap();
        self.store.set_block(&alice.who.account, &anna.who.account, true).await.unwrap();
        for of in [anna, alice] {
            let package = |n: u8| StockedKeyPackage {
                hash: key_package_hash(&[n]),
                bytes: Bytes::from(vec![n]),
                not_after: NOW.after(1_000),
            };
            let packages = vec![package(1), package(2), package(3)];
            self.store.upload(NOW, of.who, Suite::Classic, packages, None).await.unwrap();
        }
        assert_eq!(claimed(self, alice, anna).await, 1);
        assert_eq!(claimed(self, anna, &self.alice).await, 1);
        self.withhold().await;
        let slot = SlotItem {
            room: ROOM,
            epoch: Epoch(0),
            tag: SlotTag::new([1; 16]),
            kind: SlotKind::Receipts,
            version: SlotVersion(1),
            body: Octets::new(vec![1]).unwrap(),
        };
        assert!(self.store.put_slot(NOW, anna.who, slot).await.unwrap());
        assert_eq!(self.submit(alice, 1, b"for anna").await, SubmitOutcome::Accepted);
        assert_eq!(self.submit(anna, 1, b"last words").await, SubmitOutcome::Accepted);
    }

    /// Lets Bob, whom Anna has blocked, invite her to a room.
    async fn withhold(&self) {
        let (anna, bob) = (&self.anna, &self.bob);
        let answer = invitations::claimed(self, &claim(bob, anna.who.account, 1)).await;
        let invited = invited(&anna.who, &answer[0].key_package, answer[0].ticket);
        let invitation = Invitation { room: OTHER, ..invitation(bob, vec![invited]) };
        let commit = commit_hash(&invitation.decided.commit);
        let state = RoomState { room: OTHER, ..state(Epoch(1), &[bob, anna]) };
        let adopted = self.store.adopt_room(NOW, state, invitation, commit, None).await.unwrap();
        assert_eq!(adopted, StepOutcome::Done { without: Vec::new() });
    }

    async fn delete(&self, person: &Person, deletion: Deletion) -> DeleteOutcome {
        self.store.delete_account(NOW, &person.who.account, deletion).await.unwrap()
    }
}

/// Returns the number of key packages that `by` gets of `of`.
async fn claimed(world: &World, by: &Person, of: &Person) -> usize {
    let claim = KeyClaim {
        claimant: by.who.account,
        device: by.who.device,
        alias: "anna@a.example".parse().unwrap(),
        target: of.who.account,
        domain: own(),
        suite: Suite::Classic.code() as u16,
        created: NOW,
        nonce: Incarnation::new(rand::random()),
        only: None,
        continues: None,
    };
    let claim = verify(&by.device.sign(&claim), &by.device.public()).unwrap();
    match world.store.claim(NOW, &claim).await.unwrap() {
        ClaimOutcome::Claimed(claimed) => claimed.len(),
        ClaimOutcome::UnknownAccount => usize::MAX,
    }
}

/// Returns the deletion that an owner signs.
fn wish(person: &Person) -> Deletion {
    let revoked = revoke_device(&person.account, &person.recovery, person.who.device, None, NOW);
    Deletion { wish: Some(account_deletion(&person.account, &person.recovery, NOW)), events: vec![revoked] }
}

#[tokio::test]
async fn a_deletion_deletes_all_rows_that_are_not_listed() {
    let mut world = World::with_room().await;
    let listed: BTreeSet<&str> = TABLES_THAT_STAY
        .iter()
        .chain(ROWS_OF_ACCOUNT)
        .map(|(table, _)| *table)
        .chain(TABLES_OF_ROOM.iter().chain(DELETED_INDIRECTLY).chain(NOT_OF_ACCOUNTS).copied())
        .collect();
    let tables = world.tables().await;
    let tables: BTreeSet<&str> = tables.iter().map(String::as_str).collect();
    assert_eq!(tables, listed, "each table is in one of the lists: does it hold anything of an account?");

    world.fill().await;
    let anna = world.anna.who;
    let moved = Query::new("INSERT INTO moves (account, home, since) VALUES (?, 'c.localhost', 0)");
    world.store.change("move an account", moved.bind(anna.account.as_bytes().as_slice())).await.unwrap();
    let renamed = Query::new("INSERT INTO next_names (account, name) VALUES (?, 'hannah')");
    world.store.change("rename an account", renamed.bind(anna.account.as_bytes().as_slice())).await.unwrap();
    for (table, which) in ROWS_OF_ACCOUNT {
        assert!(
            world.rows(table, which, anna.account.as_bytes()).await > 0,
            "the test leaves nothing in {table}"
        );
    }
    let slots = world.count("slot_outbox").await;
    assert!(slots > 0 && world.count("claims").await > 1);
    assert!(matches!(world.delete(&world.anna, wish(&world.anna)).await, DeleteOutcome::Deleted(_)));
    world.restart().await;

    for (table, which) in ROWS_OF_ACCOUNT {
        assert_eq!(world.rows(table, which, anna.account.as_bytes()).await, 0, "{table}");
    }
    for table in TABLES_OF_ROOM {
        assert_eq!(world.rows(table, "room = ?1", LONELY.as_bytes()).await, 0, "{table}");
    }
    let stays: BTreeSet<String> = TABLES_THAT_STAY.iter().map(|(table, _)| (*table).to_owned()).collect();
    for id in [anna.account.as_bytes(), anna.device.as_bytes()] {
        let found = world.mentioning(id).await;
        assert!(found.is_subset(&stays), "{found:?}");
    }
    assert_eq!(world.rows("devices", "account = ?1 AND used IS NOT NULL", anna.account.as_bytes()).await, 0);
    let its = "device IN (SELECT id FROM devices WHERE account = ?1)";
    assert_eq!(world.rows("mailbox", its, anna.account.as_bytes()).await, 0);
    assert_eq!(
        world
            .rows(
                "items",
                "submitter IN (SELECT id FROM devices WHERE account = ?1)",
                anna.account.as_bytes()
            )
            .await,
        0
    );
    assert_eq!((world.count("claims").await, world.count("slot_outbox").await), (0, 0));
    // Her messages are still delivered, and all data of others remains.
    let lane = world.lane(LaneClass::Messages).await;
    assert_eq!(lane.iter().filter(|(_, item)| matches!(item, Item::Message(_))).count(), 2);
    assert_eq!(world.store.stock(world.alice.who).await.unwrap().classic, 2);
}

#[tokio::test]
async fn a_deletion_is_announced_once_and_is_final() {
    let mut world = World::with_room().await;
    let (id, deletion) = (world.anna.who.account, wish(&world.anna));
    let DeleteOutcome::Deleted(deleted) = world.delete(&world.anna, deletion.clone()).await else { panic!() };
    assert_eq!(deleted, DeletedAccount { at: NOW, wish: deletion.wish.clone() });
    // One event was appended, and the deletion counts as another one.
    assert_eq!(shorts(&world.mailbox(&world.alice).await), ["an account at a.example stands at 2"]);
    let told = world.lane(LaneClass::Control).await;
    let [(1, Item::Account(notice))] = told.as_slice() else { panic!("{told:?}") };
    assert_eq!((notice.account, notice.seq), (id, ChainSeq(2)));
    world.restart().await;
    let again = world.store.delete_account(NOW.after(5), &id, Deletion::default()).await.unwrap();
    assert_eq!(again, DeleteOutcome::Deleted(deleted.clone()));
    assert_eq!(world.store.deletion(&id).await.unwrap(), Some(deleted));
    assert_eq!(world.mailbox(&world.alice).await.len(), 1);

    // No account gets the alias again, not even the one that had it.
    assert_eq!(world.anna.register(&world.store, "anna").await, RegisterOutcome::Deleted);
    assert_eq!(world.anna.register(&world.store, "hannah").await, RegisterOutcome::AliasTaken);
    assert_eq!(Person::new(9, "a.example").register(&world.store, "anna").await, RegisterOutcome::AliasTaken);
    let known = world.store.account(&id).await.unwrap().unwrap();
    assert!(known.devices().is_empty());
    let keys = world.alice.account.devices()[0].clone();
    let back = posthouse_crypto::identity::add_device(&known, &world.anna.recovery, keys, NOW);
    assert_eq!(world.store.append_event(NOW, &id, &back).await.unwrap(), AppendOutcome::Conflict);
    world.store.put_session(NOW, [1; 32], world.anna.who, NOW.after(10)).await.unwrap();
    assert!(world.store.session([1; 32], NOW).await.unwrap().is_none());
    assert_eq!(claimed(&world, &world.alice, &world.anna).await, usize::MAX);
}

#[tokio::test]
async fn events_that_do_not_fit_delete_nothing() {
    let world = World::new().await;
    let late = Deletion { events: wish(&world.alice).events, ..wish(&world.anna) };
    assert_eq!(world.delete(&world.anna, late).await, DeleteOutcome::Conflict);
    assert_eq!(world.store.deletion(&world.anna.who.account).await.unwrap(), None);
    assert_eq!(world.delete(&world.bob, wish(&world.bob)).await, DeleteOutcome::UnknownAccount);
    assert!(
        world
            .store
            .account(&world.anna.who.account)
            .await
            .unwrap()
            .unwrap()
            .is_active(&world.anna.who.device)
    );
}

#[tokio::test]
async fn senders_to_a_deleted_account_are_notified() {
    let world = World::new().await;
    world.found(&[&world.anna, &world.bob]).await;
    world.delete(&world.anna, Deletion::default()).await;
    let message = Item::Message(MessageItem {
        room: ROOM,
        hub: own(),
        epoch: Epoch(0),
        body: Octets::new(b"Dear Anna".to_vec()).unwrap(),
        mark: None,
    });
    let item = InboundItem::read(&Bytes::from(message.to_cbor())).unwrap();
    let outcome = world.store.receive_messages(NOW, from_b(), LaneSeq(1), vec![item]).await.unwrap();
    let InboundOutcome::Received { refused, .. } = outcome else { panic!() };
    assert!(matches!(refused.as_slice(), [item] if item.reason == ItemRefusal::NoRecipient));

    // Two accounts of the same relay.
    let world = World::new().await;
    world.found(&[&world.anna, &world.alice]).await;
    world.delete(&world.anna, Deletion::default()).await;
    let told = world.mailbox(&world.alice).await.len();
    assert_eq!(world.submit(&world.alice, 1, b"Dear Anna").await, SubmitOutcome::Accepted);
    let mailbox = world.mailbox(&world.alice).await;
    assert!(
        matches!(&mailbox[told..], [(_, Delivery::Notice(notice))] if notice.failure == Failure::Refused)
    );
}

#[tokio::test]
async fn the_devices_of_a_deleted_account_are_reported_so_that_wake_ups_end() {
    let (folder, reported) = (tempfile::tempdir().unwrap(), Arc::new(Mutex::new(Vec::new())));
    let list = Arc::clone(&reported);
    let callbacks =
        StoreCallbacks { revoked: Arc::new(move |who| list.lock().push(who)), ..StoreCallbacks::none() };
    let store = open_with(folder.path(), callbacks, Quotas::default()).await;
    let world = World::on(folder, store, Quotas::default()).await;
    world.delete(&world.anna, wish(&world.anna)).await;
    world.delete(&world.alice, Deletion::default()).await;
    world.store.close().await;
    assert_eq!(*reported.lock(), [world.anna.who, world.alice.who]);
}

#[tokio::test]
async fn open_reports_about_an_account_stay_until_the_operator_closes_them_or_deletes_it() {
    const DAY_MS: u64 = 24 * 60 * 60 * 1000;
    let world = World::new().await;
    let (store, anna) = (&world.store, &world.anna);
    let mut ids = Vec::new();
    for about in [anna, anna, anna, &world.bob] {
        let report = ReportRow {
            id: 0,
            created: NOW,
            by: world.alice.who.account,
            about: None,
            about_account: about.who.account,
            why: None,
            messages: "[]".into(),
            closed: None,
        };
        store.add_report(report).await.unwrap();
        ids.push(store.reports(true).await.unwrap()[0].id);
    }
    let left = async || store.reports(true).await.unwrap().iter().rev().map(|row| row.id).collect::<Vec<_>>();
    store.close_report(NOW, ids[0]).await.unwrap();
    world.delete(anna, wish(anna)).await;
    assert_eq!(left().await, ids[1..]);

    for id in [ids[1], ids[3]] {
        store.close_report(NOW, id).await.unwrap();
    }
    store.expire_reports(NOW.after(89 * DAY_MS)).await.unwrap();
    assert_eq!(left().await, ids[2..]);
    world.delete(anna, Deletion::default()).await;
    assert_eq!(left().await, ids[3..]);
    store.expire_reports(NOW.after(90 * DAY_MS)).await.unwrap();
    assert!(left().await.is_empty());
}

#[tokio::test]
async fn a_change_that_comes_just_after_the_deletion_stores_nothing() {
    let world = World::new().await;
    let anna = world.anna.who.account;
    world.delete(&world.anna, Deletion::default()).await;
    world.store.suspend_account(NOW, &anna, Some("a reason".into())).await.unwrap();
    world.store.set_media_quota(&anna, Some(5)).await.unwrap();
    assert_eq!((world.count("suspensions").await, world.count("media_quotas").await), (0, 0));
}
