//! Joining the parts of a store, and splitting it anew.

use std::fs;
use std::path::Path;

use bytes::Bytes;
use posthouse_crypto::{commit_hash, key_package_hash};
use posthouse_relay_rules::quota::Quotas;
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::socket::Hello;
use posthouse_spec::envelope::{Item, LaneClass, SlotItem};
use posthouse_spec::room::Suite;
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{
    Cbor as _, Epoch, Incarnation, LaneSeq, MailboxSeq, Millis, Number, SlotChange, SlotTag, SlotVersion,
};
use sqlx::AssertSqlSafe;

use super::invitations::{claim, claimed, invitation, invited};
use super::shards::Split;
use super::support::*;
use crate::engine::open::{FILE, connect_with, options};
use crate::engine::query::Query;
use crate::reshape::folders::PartFolders;
use crate::reshape::pool::Pool;
use crate::{HelloOutcome, Layout, Part, StockedKeyPackage, SubmitOutcome, WakeRow};

/// The epoch in which the local people have joined.
const JOINED: Epoch = Epoch(1);

fn write_files(copy: &Copy, folder: &Path) {
    for (name, bytes) in FILES.iter().zip(copy).filter_map(|(name, bytes)| Some((name, bytes.as_ref()?))) {
        fs::write(folder.join(name), bytes).unwrap();
    }
}

async fn part_in(folder: &Path, layout: Layout) -> World {
    let mut part = World::part(layout, Quotas::default()).await;
    part.put_back(&[Some(fs::read(folder.join(FILE)).unwrap()), None, None, None]).await;
    part
}

impl Split {
    /// Creates shards with four people, whose invitations to a group with Bob of b.example wait for them.
    async fn with_group(shards: u8) -> Self {
        let split = Self::new(shards, 4, Quotas::default()).await;
        let (owner, mut devices) = (split.owner(), Vec::new());
        for (person, n) in split.people.iter().zip(1..) {
            let bytes = Bytes::from(vec![n; 4]);
            let package =
                StockedKeyPackage { hash: key_package_hash(&bytes), bytes, not_after: NOW.after(1000) };
            owner.store.upload(NOW, person.who, Suite::Classic, vec![package], None).await.unwrap();
            let answer = claimed(owner, &claim(&owner.bob, person.who.account, n)).await;
            devices.push(invited(&person.who, &answer[0].key_package, answer[0].ticket));
        }
        let invitation = invitation(&owner.bob, devices);
        let (state, commit) = (state(JOINED, &split.members(4)), commit_hash(&invitation.decided.commit));
        owner.store.adopt_room(NOW, state, invitation, commit, None).await.unwrap();
        split.drain().await;
        split
    }

    fn members(&self, local: usize) -> Vec<&Person> {
        [&self.owner().bob].into_iter().chain(&self.people[..local]).collect()
    }

    /// Replaces the parts by a number of shards, or by one store for 0. Returns whether they had to be mended.
    async fn reshape(&mut self, shards: u8) -> bool {
        let within = tempfile::tempdir().unwrap();
        let folders = PartFolders::create(within.path(), self.owner().store.layout().shards).unwrap();
        for part in std::mem::take(&mut self.parts) {
            part.store.close().await;
            write_files(&part.copy().await, &folders.of(part.store.layout().part));
        }
        let mut pool = Box::pin(Pool::collect(&folders, &own(), NOW)).await.unwrap();
        for layout in (1..=shards).map(|part| Layout { part: Part(part), shards }) {
            let folder = pool.deal_shard(layout).await.unwrap();
            self.parts.push(Box::pin(part_in(&folder, layout)).await);
        }
        let (was_mended, folder) = (pool.was_mended, pool.deal_owner(shards).await.unwrap());
        self.parts.insert(0, Box::pin(part_in(&folder, Layout { part: Part::OWNER, shards })).await);
        drop(folders);
        assert_eq!(fs::read_dir(within.path()).unwrap().count(), 0, "temporary files are left");
        was_mended
    }

    async fn say(&self, now: Millis, from: usize, number: u64, text: &str) {
        let said = self.shard_of(from).store.submit(
            now,
            self.people[from].who,
            submit(JOINED, number, text.as_bytes()),
        );
        assert_eq!(said.await.unwrap(), SubmitOutcome::Accepted);
    }

    async fn write_slot(&self, now: Millis, by: usize, (tag, version): (u8, u64), body: &str) {
        let written = self.shard_of(by).store.put_slot(now, self.people[by].who, slot(tag, version, body));
        assert!(written.await.unwrap());
    }

    /// Returns the slots that a person reads after a cursor, and the new cursor.
    async fn slots(&self, of: usize, after: SlotChange) -> (Vec<String>, SlotChange) {
        let store = &self.shard_of(of).store;
        store.settle().await.unwrap();
        // One by one, so that two slots with the same change would hide one.
        let (mut bodies, mut cursor) = (Vec::new(), after);
        while let Some(slot) = store.slots_after(self.people[of].who, cursor, 1).await.unwrap().pop() {
            bodies.push(String::from_utf8(slot.body.to_vec()).unwrap());
            cursor = slot.change;
        }
        bodies.retain(|body| !body.is_empty());
        bodies.sort();
        (bodies, cursor)
    }

    async fn greet(&self, person: usize, vault: u8, acked: u64, last_number: u64) -> HelloOutcome {
        let (incarnation, acked, last_number) =
            (Incarnation::new([vault; 16]), MailboxSeq(acked), Number(last_number));
        let hello = Hello { version: 1, incarnation, acked, last_number, slots: None, parts: None };
        self.shard_of(person).store.hello(self.people[person].who, &hello).await.unwrap()
    }
}

fn slot(tag: u8, version: u64, body: &str) -> SlotItem {
    let (tag, body) = (SlotTag::new([tag; 16]), Octets::new(body.as_bytes().to_vec()).unwrap());
    SlotItem { room: ROOM, epoch: JOINED, tag, kind: SlotKind::Receipts, version: SlotVersion(version), body }
}

/// Returns all rows of the parts as sorted texts, without what a reshaping may change: the state of owners and their lanes, the keys,
/// and the ids and changes of items and slots.
async fn contents(split: &mut Split) -> Vec<String> {
    let columns = "SELECT t.name, group_concat('quote(\"' || c.name || '\")', ' || '','' || ') \
        FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table' AND t.name NOT LIKE '%sql%' \
        AND t.name NOT IN ('owner', 'shard_lanes', 'mark_key') AND c.name NOT IN ('item', 'welcome', 'slot', 'change') \
        AND NOT (c.name = 'id' AND t.name IN ('items', 'welcomes', 'slots')) GROUP BY t.name";
    let mut all = Vec::new();
    for (number, part) in split.parts.iter_mut().enumerate() {
        let folder = tempfile::tempdir().unwrap();
        // The first start after a device's hello changes its row.
        part.restart().await;
        write_files(&part.back_up().await, folder.path());
        let mut conn = connect_with(options(folder.path())).await.unwrap();
        for table in conn.script(columns).await.unwrap() {
            let (name, values) = (table.text(0).unwrap(), table.text(1).unwrap());
            let rows = Query::new(AssertSqlSafe(format!("SELECT {values} FROM {name}"))).fetch_all(&mut conn);
            all.extend(
                rows.await.unwrap().iter().map(|row| format!("{number} {name} {}", row.text(0).unwrap())),
            );
        }
    }
    all.sort();
    all
}

#[tokio::test]
async fn a_store_that_is_joined_and_split_again_has_the_rows_that_its_shards_had() {
    let mut split = Box::pin(Split::with_group(3)).await;
    split.greet(1, 1, 1, 0).await;
    for person in 0..4 {
        split.say(NOW, person, 1, &format!("from {person}")).await;
        split.write_slot(NOW, person, (person as u8, 1), "read").await;
    }
    let (owner, who) = (split.owner().store.clone(), split.people[2].who);
    owner.receive_slots(NOW, domain("b.example"), vec![slot(9, 1, "Bob has read")]).await.unwrap();
    let wake = WakeRow { who, settings: "{}".into(), sent: 2, last: NOW, waits: false };
    split.shard_of(2).store.set_wake(wake).await.unwrap();
    let other = split.people[0].who.account;
    let restrictions = async {
        owner.set_block(&who.account, &other, true).await.unwrap();
        owner.suspend_account(NOW, &who.account, Some("a reason".into())).await.unwrap();
    };
    split.drain().await;
    tokio::select! {
        () = restrictions => {}
        _ = async {
            loop {
                let shard = owner.layout().part_of(&who.account);
                owner.until_parcels(shard, split.shard_of(2).store.last_received(Part::OWNER)).await;
                split.drain().await;
            }
        } => {}
    }
    split.drain().await;
    // Reading a lane changes its row.
    let lane = split.owner().lane(LaneClass::Messages).await;
    let (before, mut mail) = (contents(&mut split).await, Vec::new());
    for table in ["welcomes", "wakes", "blocks", "suspensions", "outbox", "slot_outbox", "submit_windows"] {
        assert!(
            before.iter().any(|row| row.contains(&format!(" {table} "))),
            "the test has no row of {table}"
        );
    }
    for person in 0..4 {
        mail.push(split.shard_of(person).mailbox(&split.people[person]).await);
    }

    for shards in [0, 2, 0, 3] {
        assert!(!Box::pin(split.reshape(shards)).await);
        for (person, mail) in mail.iter().enumerate() {
            assert_eq!(split.shard_of(person).mailbox(&split.people[person]).await, *mail, "{shards} shards");
        }
        assert_eq!(split.owner().lane(LaneClass::Messages).await, lane);
        if shards == 0 {
            assert_eq!([split.owner().count("welcomes").await, split.owner().count("slots").await], [1, 5]);
        }
    }
    // Copies of a message with different ids stay apart, and may meet in one part.
    let (mut before, mut after) = (before, contents(&mut split).await);
    before.dedup();
    after.dedup();
    assert_eq!(after, before);
}

#[tokio::test]
async fn what_is_on_its_way_between_parts_arrives_once_and_before_the_end_of_its_epoch() {
    let mut split = Box::pin(Split::with_group(2)).await;
    split.greet(0, 1, 1, 0).await;
    split.say(NOW.after(2), 0, 1, "first").await;
    split.say(NOW.after(1), 1, 1, "second").await;
    split.owner().advance(JOINED, &split.members(3)).await;
    assert!(!Box::pin(split.reshape(0)).await);
    let whole = split.owner();
    assert_eq!(
        split.mail(2).await,
        ["welcome of 1", "a.example e1 first", "decided 1", "a.example e1 second", "a.example ends 1"]
    );
    let lane = whole.lane(LaneClass::Messages).await;
    assert!(
        matches!(&lane[..], [(1, Item::Message(_)), (2, Item::Message(_)), (3, Item::EpochEnd(_))]),
        "{lane:?}"
    );
    assert_eq!(whole.count("parcels").await + whole.count("open_ends").await, 0);
    assert_eq!(whole.count("items a, items b WHERE a.id < b.id AND a.received > b.received").await, 0);

    let mailbox = whole.mailbox(&split.people[0]).await;
    let head = MailboxSeq(mailbox.last().unwrap().0);

    assert!(!Box::pin(split.reshape(3)).await);
    assert_eq!(split.shard_of(0).mailbox(&split.people[0]).await, mailbox);
    let ready = HelloOutcome::Ready { accepted: Number(1), acked: MailboxSeq(1), head };
    assert_eq!(split.greet(0, 1, 1, 1).await, ready);
    assert!(matches!(split.greet(0, 1, 0, 0).await, HelloOutcome::RolledBack(_)));
    let next = split.shard_of(0).store.submit(NOW, split.people[0].who, submit(JOINED.next(), 2, b"third"));
    assert_eq!(next.await.unwrap(), SubmitOutcome::Accepted);
    split.drain().await;
    assert_eq!(split.mail(1).await.last().unwrap(), "a.example e2 third");
    assert_eq!(split.mail(3).await.last().unwrap(), "a.example ends 1");
}

#[tokio::test]
async fn no_cursor_of_a_former_shard_hides_a_slot() {
    let mut split = Box::pin(Split::with_group(2)).await;
    split.write_slot(NOW, 0, (0, 1), "old").await;
    split.drain().await;
    // The counter of the second shard runs ahead of the clock.
    split.write_slot(NOW.after(60_000), 1, (1, 1), "seen").await;
    let (seen, cursor) = split.slots(3, SlotChange(0)).await;
    assert_eq!(seen, ["old", "seen"]);
    split.write_slot(NOW.after(60_001), 0, (0, 2), "new").await;
    split.write_slot(NOW, 2, (2, 1), "other").await;
    for shards in [3, 0] {
        Box::pin(split.reshape(shards)).await;
        let (unseen, _) = split.slots(3, cursor).await;
        assert!(unseen.starts_with(&["new".to_owned(), "other".to_owned()]), "{unseen:?}");
    }
    let (peer, store) = (domain("b.example"), &split.owner().store);
    let incarnation = store.slot_lane(&peer).await.unwrap().incarnation;
    let sent = store.slots_to_send(&peer, incarnation, LaneSeq(1), 9, usize::MAX).await.unwrap();
    let sent: Vec<_> = sent.iter().map(|item| Item::from_cbor(&item.bytes).unwrap()).collect();
    assert!(sent.len() == 3 && sent.contains(&Item::Slot(slot(0, 2, "new"))), "{sent:?}");

    let (_, cursor) = split.slots(3, cursor).await;
    Box::pin(split.reshape(2)).await;
    assert_eq!(split.slots(3, cursor).await.0, [""; 0]);
    split.write_slot(NOW, 0, (0, 3), "latest").await;
    split.drain().await;
    assert_eq!(split.slots(3, cursor).await.0, ["latest"]);
}

#[tokio::test]
async fn a_shard_from_an_older_copy_gets_the_accounts_rooms_and_slots_that_it_has_missed() {
    let mut split = Box::pin(Split::with_group(2)).await;
    split.write_slot(NOW, 0, (0, 1), "old").await;
    split.write_slot(NOW, 2, (2, 1), "old tag").await;
    split.drain().await;
    let copy = split.parts[2].back_up().await;
    split.write_slot(NOW.after(1), 0, (0, 2), "new").await;
    split.write_slot(NOW.after(1), 2, (7, 1), "new tag").await;
    let layout = split.parts[2].store.layout();
    let late = (500..)
        .map(|seed| Person::new(seed, "a.example"))
        .find(|late| layout.has(&late.who.account))
        .unwrap();
    late.register(&split.owner().store, "late").await;
    split.people.push(late);
    split.owner().advance(JOINED, &split.members(5)).await;
    split.drain().await;
    let (_, cursor) = split.slots(1, SlotChange(0)).await;
    split.parts[2].put_back(&copy).await;
    let waits = split.shard_of(0).store.submit(NOW, split.people[0].who, submit(JOINED.next(), 1, b"waits"));
    assert_eq!(waits.await.unwrap(), SubmitOutcome::Accepted);

    assert!(Box::pin(split.reshape(2)).await);
    assert_eq!(split.mail(4).await, ["a.example e2 waits", "a.example was restored"]);
    assert_eq!(split.mail(1).await, ["welcome of 1", "a.example e2 waits", "a.example was restored"]);
    assert_eq!(split.slots(1, cursor).await.0, ["new", "new tag"]);
    assert!(!Box::pin(split.reshape(2)).await);
}

#[tokio::test]
async fn an_owner_from_an_older_copy_gives_nobody_the_mail_of_a_device_that_it_has_lost() {
    let mut split = Box::pin(Split::with_group(2)).await;
    let copy = split.parts[0].back_up().await;
    let layout = split.parts[1].store.layout();
    let mut candidates =
        (500..).map(|seed| Person::new(seed, "a.example")).filter(|late| layout.has(&late.who.account));
    let (lost, heir) = (candidates.next().unwrap(), candidates.next().unwrap());
    lost.register(&split.owner().store, "lost").await;
    split.owner().advance(JOINED, &[&split.members(4)[..], &[&lost]].concat()).await;
    split.drain().await;
    for (from, text) in [(lost.who, "from the lost one"), (split.people[0].who, "for the lost one")] {
        let sent = split.parts[1].store.submit(NOW, from, submit(JOINED.next(), 1, text.as_bytes()));
        assert_eq!(sent.await.unwrap(), SubmitOutcome::Accepted);
    }
    split.drain().await;
    split.parts[0].put_back(&copy).await;
    // The new device gets the row id of the lost one.
    heir.register(&split.owner().store, "heir").await;
    split.people.push(heir);

    assert!(Box::pin(split.reshape(0)).await);
    assert_eq!(split.mail(4).await, ["a.example was restored"]);
    assert!(matches!(split.greet(4, 1, 0, 0).await, HelloOutcome::Ready { accepted: Number(0), .. }));
    assert!(split.mail(1).await.contains(&"a.example e2 from the lost one".to_owned()));
    let of_heir = "items WHERE submitter = (SELECT max(id) FROM devices)";
    assert_eq!(split.owner().count(of_heir).await, 0);
}
