//! Slots: only the latest version of each device is stored.

use std::sync::Arc;

use futures::future::join_all;
use parking_lot::Mutex;
use posthouse_relay_rules::quota::Quotas;
use posthouse_spec::cbor::{Cbor as _, Octets};
use posthouse_spec::client::socket::{Hello, SlotPush};
use posthouse_spec::envelope::{Item, SlotItem};
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{
    Epoch, Incarnation, LaneSeq, MailboxSeq, Millis, Number, SlotChange, SlotTag, SlotVersion,
};
use sqlx::AssertSqlSafe;

use super::support::*;
use crate::engine::query::Query;
use crate::queues::slots::VISIBLE;
use crate::types::StoreCallbacks;

fn slot(tag: u8, version: u64, body: &str) -> SlotItem {
    SlotItem {
        room: ROOM,
        epoch: Epoch(0),
        tag: SlotTag::new([tag; 16]),
        kind: SlotKind::Receipts,
        version: SlotVersion(version),
        body: Octets::new(body.as_bytes().to_vec()).unwrap(),
    }
}

impl World {
    async fn puts(&self, person: &Person, slot: SlotItem) -> bool {
        self.store.put_slot(NOW, person.who, slot).await.unwrap()
    }

    async fn hears(&self, slots: Vec<SlotItem>) {
        self.store.receive_slots(NOW, domain("b.example"), slots).await.unwrap();
    }

    async fn sees(&self, person: &Person, after: u64) -> Vec<SlotPush> {
        self.store.settle().await.unwrap();
        self.store.slots_after(person.who, SlotChange(after), 1_000).await.unwrap()
    }
}

fn bodies(slots: &[SlotPush]) -> Vec<String> {
    slots.iter().map(|slot| String::from_utf8_lossy(&slot.body).into_owned()).collect()
}

#[tokio::test]
async fn the_highest_version_wins_and_is_seen_by_the_others() {
    let world = World::with_room().await;
    assert!(world.puts(&world.alice, slot(1, 2, "second")).await);
    assert!(world.puts(&world.alice, slot(1, 1, "first")).await, "it is there, as something newer");
    let seen = world.sees(&world.anna, 0).await;
    assert_eq!(bodies(&seen), ["second"]);
    assert_eq!(bodies(&world.sees(&world.alice, 0).await), [""], "the writer knows what it wrote");
    assert!(world.puts(&world.alice, slot(1, 3, "third")).await);
    assert_eq!(bodies(&world.sees(&world.anna, seen[0].change.0).await), ["third"]);
    assert_eq!(
        world.store.greeting(world.anna.who).await.unwrap().last_slot,
        world.sees(&world.anna, 0).await[0].change
    );
    // No device can take another one's slot, but a new vault replaces its own.
    assert!(!world.puts(&world.anna, slot(1, 9, "stolen")).await);
    assert!(world.puts(&world.alice, slot(5, 1, "anew")).await);
    assert_eq!(bodies(&world.sees(&world.anna, 0).await), ["anew"]);
    let stranger = Person::new(9, "a.example");
    assert!(!world.puts(&stranger, slot(7, 1, "from outside")).await);
    assert_eq!(world.count("slots").await, 1);
}

#[tokio::test]
async fn another_relay_fills_as_many_slots_as_it_has_devices() {
    let world = World::with_room().await;
    world.hears((1..=9).map(|tag| slot(tag, 1, &format!("tag {tag}"))).collect()).await;
    assert_eq!(bodies(&world.sees(&world.anna, 0).await), ["tag 9"], "b.example has one device there");
    world.hears(vec![slot(9, 1, "again")]).await;
    assert_eq!(bodies(&world.sees(&world.anna, 0).await), ["tag 9"]);
    assert_eq!(world.count("slot_outbox").await, 0, "every relay tells its own");
}

#[tokio::test]
async fn a_relay_that_is_down_gets_the_newest_of_each_slot() {
    let world = World::with_room().await;
    let b = domain("b.example");
    for version in 1..=50 {
        world.puts(&world.alice, slot(1, version, &format!("alice {version}"))).await;
        world.puts(&world.anna, slot(2, version, &format!("anna {version}"))).await;
    }
    assert_eq!(world.count("slot_outbox").await, 2);
    let incarnation = world.store.slot_lane(&b).await.unwrap().incarnation;
    let sent = world.store.slots_to_send(&b, incarnation, LaneSeq(1), 10, usize::MAX).await.unwrap();
    let said = sent.iter().map(|item| match Item::from_cbor(&item.bytes).unwrap() {
        Item::Slot(slot) => String::from_utf8_lossy(&slot.body).into_owned(),
        other => panic!("{other:?}"),
    });
    assert_eq!(said.collect::<Vec<_>>(), ["alice 50", "anna 50"]);
    // A version that is written during the transfer keeps waiting.
    world.puts(&world.alice, slot(1, 51, "alice 51")).await;
    world.store.slots_acknowledged(&b, incarnation, LaneSeq(3)).await.unwrap();
    assert_eq!(world.count("slot_outbox").await, 1);
    let next = world.store.slots_to_send(&b, incarnation, LaneSeq(3), 10, usize::MAX).await.unwrap();
    assert_eq!((next.len(), next[0].seq), (1, LaneSeq(3)));
}

#[tokio::test]
async fn slots_leave_with_their_member_and_a_new_member_sees_no_old_ones() {
    let world = World::new().await;
    world.found(&[&world.alice, &world.bob]).await;
    world.puts(&world.alice, slot(1, 1, "before anna")).await;
    world.hears(vec![slot(2, 1, "bob")]).await;
    world.advance(Epoch(0), &[&world.alice, &world.anna, &world.bob]).await;
    assert!(world.sees(&world.anna, 0).await.is_empty());
    world.puts(&world.alice, SlotItem { epoch: Epoch(1), ..slot(1, 2, "with anna") }).await;
    assert_eq!(bodies(&world.sees(&world.anna, 0).await), ["with anna"]);
    world.advance(Epoch(1), &[&world.anna, &world.alice]).await;
    assert_eq!(bodies(&world.sees(&world.anna, 0).await), ["with anna"]);
    assert_eq!(world.count("slots").await, 1, "bob's is gone");
    world.advance(Epoch(2), &[&world.anna]).await;
    assert_eq!(world.count("slots").await, 0);
}

#[tokio::test]
async fn a_slot_that_is_only_in_the_journal_survives_a_crash() {
    let mut world = World::with_room().await;
    world.hears(vec![slot(2, 1, "replaced"), slot(3, 1, "bob"), slot(2, 1, "bob again")]).await;
    assert!(world.store.has_unsettled());
    world.die().await;
    let seen = world.sees(&world.anna, 0).await;
    assert_eq!(bodies(&seen), ["bob again"]);
    // The clock stands still, so only the stored counter makes this change a later one.
    world.puts(&world.alice, slot(1, 1, "alice")).await;
    world.die().await;
    assert_eq!(bodies(&world.sees(&world.anna, seen[0].change.0).await), ["alice"]);
    assert_eq!(world.count("slot_outbox").await, 1);
}

#[tokio::test]
async fn a_device_that_connects_gets_slots_and_mail_without_settled_tables() {
    let folder = posthouse_tests::temporary_folder("posthouse-").unwrap();
    let pushed = Arc::new(Mutex::new(Vec::new()));
    let noted = Arc::clone(&pushed);
    let slots = Arc::new(move |who, slot: Arc<SlotPush>| noted.lock().push((who, SlotPush::clone(&slot))));
    let store =
        open_with(folder.path(), StoreCallbacks { slots, ..StoreCallbacks::none() }, Quotas::default()).await;
    let world = World::on(folder, store, Quotas::default()).await;
    world.found(&[&world.alice, &world.anna]).await;
    let pushed_to = |person: &Person| {
        let all = pushed.lock();
        bodies(
            &all.iter()
                .filter(|(who, _)| *who == person.who)
                .map(|(_, slot)| slot.clone())
                .collect::<Vec<_>>(),
        )
    };
    world.submit(&world.alice, 1, b"in the table").await;
    world.store.settle().await.unwrap();
    world.submit(&world.alice, 2, b"in the journal").await;
    world.puts(&world.alice, slot(1, 1, "first")).await;
    world.puts(&world.alice, slot(1, 2, "second")).await;
    assert_eq!([pushed_to(&world.alice), pushed_to(&world.anna)], [["", ""], ["first", "second"]]);

    pushed.lock().clear();
    let (incarnation, slots) = (Incarnation::new([1; 16]), Some(SlotChange(0)));
    let hello =
        Hello { version: 1, incarnation, acked: MailboxSeq(0), last_number: Number(0), slots, parts: None };
    world.store.hello(world.anna.who, &hello).await.unwrap();
    assert_eq!((pushed_to(&world.alice).len(), pushed_to(&world.anna)), (0, vec!["second".to_owned()]));
    world.submit(&world.alice, 3, b"after the hello").await;
    for (after, expected) in [(0, vec![1]), (1, vec![2, 3]), (3, vec![])] {
        let items = world.store.pending(world.anna.who, MailboxSeq(after), 9, 999).await.unwrap();
        assert_eq!(items.iter().map(|item| item.seq.0).collect::<Vec<_>>(), expected);
    }
    assert!(
        world.store.slots_after(world.anna.who, SlotChange(0), 9).await.unwrap().is_empty(),
        "nothing was settled"
    );
}

#[tokio::test]
async fn a_slot_expires_by_the_clock_even_if_the_changes_have_run_ahead_of_it() {
    let world = World::with_room().await;
    world.hears((1..=100).map(|version| slot(2, version, "old")).collect()).await;
    world.store.put_slot(Millis(NOW.0 + 20), world.alice.who, slot(1, 1, "recent")).await.unwrap();
    world.store.sweep(Millis(NOW.0 + 30), 20).await.unwrap();
    assert_eq!(bodies(&world.sees(&world.anna, 0).await), ["recent"]);
    world.hears(vec![slot(2, 1, "anew")]).await;
    assert_eq!(bodies(&world.sees(&world.anna, 0).await), ["recent", "anew"]);
}

#[tokio::test]
async fn ephemerals_follow_the_current_roster_with_and_without_the_cache() {
    let mut world = World::with_room().await;
    let devices = async |world: &World, most| {
        world.store.small_roster(ROOM, most).await.unwrap().map(|roster| roster.devices())
    };
    world.submit(&world.alice, 1, b"fills the cache").await;
    assert_eq!((devices(&world, 3).await, devices(&world, 2).await), (Some(3), None));
    world.advance(Epoch(0), &[&world.alice, &world.bob]).await;
    assert_eq!(devices(&world, 3).await, Some(2));
    world.restart().await;
    assert_eq!((devices(&world, 2).await, devices(&world, 1).await), (Some(2), None));
}

#[tokio::test]
async fn the_query_of_visible_slots_scans_no_table() {
    let world = World::with_room().await;
    let text = AssertSqlSafe(format!("EXPLAIN QUERY PLAN SELECT s.change {VISIBLE}"));
    let rows = Query::new(text)
        .bind(vec![1_u8])
        .bind(vec![1_u8])
        .bind(0_i64)
        .fetch_all(world.store.readers())
        .await
        .unwrap();
    let plan: Vec<String> = rows.iter().map(|row| row.text(3).unwrap().to_owned()).collect();
    assert!(plan.iter().all(|step| !step.starts_with("SCAN")), "{plan:?}");
}

/// Creates a room with `members`, half of them at another relay. Every device writes its receipts
/// after each `step` messages. Returns the number of writes.
async fn all_read_all(members: u64, messages: u64, step: usize) -> u64 {
    let world = World::new().await;
    let mut people = Vec::new();
    for seed in 0..members {
        let own = seed % 2 == 0;
        let person = Person::new(100 + seed, if own { "a.example" } else { "b.example" });
        if own {
            person.register(&world.store, &format!("p{seed}")).await;
        }
        people.push(person);
    }
    world.found(&people.iter().collect::<Vec<_>>()).await;
    let mut writes = 0;
    for message in (1..=messages).step_by(step) {
        let now = Millis(NOW.0 + message);
        let tagged = |at: usize| SlotItem {
            tag: SlotTag::new((at as u128).to_be_bytes()),
            ..slot(0, message, &"r".repeat(1_024))
        };
        let puts = people.iter().enumerate().step_by(2);
        let puts = puts.map(|(at, person)| world.store.put_slot(now, person.who, tagged(at)));
        let theirs = (1..people.len()).step_by(2).map(tagged).collect();
        let received = world.store.receive_slots(now, domain("b.example"), theirs);
        let (put, received) = tokio::join!(join_all(puts), received);
        assert!(put.into_iter().all(|put| put.unwrap()));
        received.unwrap();
        writes += members;
    }
    assert_eq!(world.count("slots").await, i64::try_from(members).unwrap(), "one for each device");
    assert_eq!(world.count("slot_outbox").await, i64::try_from(members / 2).unwrap());
    let seen = world.sees(&people[0], 0).await;
    assert_eq!(seen.len() as u64, members);
    writes
}

#[tokio::test]
async fn a_hundred_people_with_three_devices_each_have_slots() {
    assert_eq!(all_read_all(300, 1, 1).await, 300);
}

#[tokio::test]
async fn a_room_holds_one_slot_for_each_device_however_much_is_said() {
    assert_eq!(all_read_all(20, 100, 1).await, 2_000);
}

#[tokio::test]
#[ignore = "the same at full size, which takes minutes: 10,000 messages to 100 members"]
async fn ten_thousand_messages_to_a_hundred_members_leave_a_hundred_slots() {
    assert_eq!(all_read_all(100, 10_000, 10).await, 100_000);
}
