//! A store with shards, whose parcels the test carries.

use futures::FutureExt as _;
use posthouse_relay_rules::quota::{Quota, Quotas};
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::Refusal;
use posthouse_spec::envelope::SlotItem;
use posthouse_spec::slot::SlotKind;
use posthouse_spec::{Epoch, SlotChange, SlotTag, SlotVersion};

use super::support::*;
use crate::{Deletion, IfAhead, IfOnlySlots, Layout, ParcelSeq, Part, Store, SubmitOutcome};

/// All parts of a store, and local people who are at the shards 1, 2, 3 and so on, in turns.
pub(super) struct Split {
    pub(super) parts: Vec<World>,
    pub(super) people: Vec<Person>,
}

impl Split {
    pub(super) async fn new(shards: u8, people: u8, quotas: Quotas) -> Self {
        let mut split = Self { parts: Vec::new(), people: Vec::new() };
        for part in (0..=shards).map(Part) {
            split.parts.push(World::part(Layout { part, shards }, quotas).await);
        }
        let mut candidates = (100..).map(|seed| Person::new(seed, "a.example"));
        for n in 0..people {
            let is_there = |person: &Person| {
                split.owner().store.layout().part_of(&person.who.account) == Part(n % shards + 1)
            };
            let person = candidates.find(is_there).unwrap();
            person.register(&split.owner().store, &format!("p{n}")).await;
            split.people.push(person);
        }
        split
    }

    /// Creates two shards, and a direct chat between a person at each.
    async fn with_chat(quotas: Quotas) -> Self {
        let split = Self::new(2, 2, quotas).await;
        split.owner().found(&[&split.people[0], &split.people[1]]).await;
        split.drain().await;
        split
    }

    pub(super) fn owner(&self) -> &World {
        &self.parts[0]
    }

    pub(super) fn shard_of(&self, person: usize) -> &World {
        &self.parts[usize::from(self.owner().store.layout().part_of(&self.people[person].who.account).0)]
    }

    pub(super) async fn drain(&self) {
        let stores: Vec<Store> = self.parts.iter().map(|part| part.store.clone()).collect();
        Store::drain(NOW, &stores).await.unwrap();
    }

    /// Runs a change at the owner that is only answered when a shard has it.
    async fn confirmed<T>(&self, shard: u8, change: impl Future<Output = T>) -> T {
        let (owner, mut change) = (&self.owner().store, std::pin::pin!(change));
        tokio::select! {
            _ = &mut change => panic!("it was answered before the shard had it"),
            () = owner.until_parcels(Part(shard), owner.lane_head(Part(shard))) => {}
        }
        owner.settle().await.unwrap();
        assert!(change.as_mut().now_or_never().is_none(), "it was answered before the shard had it");
        self.drain().await;
        change.await
    }

    async fn send(&self, from: usize, number: u64, text: &str) -> SubmitOutcome {
        self.shard_of(from).submit(&self.people[from], number, text.as_bytes()).await
    }

    pub(super) async fn mail(&self, of: usize) -> Vec<String> {
        shorts(&self.shard_of(of).mailbox(&self.people[of]).await)
    }
}

fn slot(tag: u8, body: &str) -> SlotItem {
    let (tag, body) = (SlotTag::new([tag; 16]), Octets::new(body.as_bytes().to_vec()).unwrap());
    SlotItem { room: ROOM, epoch: Epoch(0), tag, kind: SlotKind::Receipts, version: SlotVersion(1), body }
}

#[tokio::test]
async fn a_full_mailbox_at_another_shard_gives_one_notice_and_the_others_get_the_message() {
    let split =
        Split::new(2, 4, Quotas { mailbox: Quota { items: 1, ..Quota::default() }, ..Quotas::default() })
            .await;
    split.owner().found(&split.people.iter().collect::<Vec<_>>()).await;
    split.drain().await;
    // Everybody else has room for one more.
    assert_eq!(split.send(3, 1, "fills").await, SubmitOutcome::Accepted);
    split.drain().await;
    for reader in [0, 2] {
        split.shard_of(reader).store.acknowledge(split.people[reader].who, posthouse_spec::MailboxSeq(1));
    }
    assert_eq!(split.send(0, 1, "hello").await, SubmitOutcome::Accepted);
    split.drain().await;
    split.shard_of(0).store.settle().await.unwrap();
    assert_eq!(split.mail(0).await, ["1 at a.example: quota-exceeded"]);
    assert_eq!(split.mail(1).await, ["a.example e0 fills"]);
    assert_eq!([split.mail(2).await, split.mail(3).await], [["a.example e0 hello"]; 2]);
}

#[tokio::test]
async fn a_lane_to_a_shard_that_is_down_has_a_quota() {
    let split =
        Split::with_chat(Quotas { outbox: Quota { items: 2, ..Quota::default() }, ..Quotas::default() })
            .await;
    for number in 1..=2 {
        assert_eq!(split.send(0, number, "waits").await, SubmitOutcome::Accepted);
    }
    assert!(matches!(split.send(0, 3, "too many").await, SubmitOutcome::Refused(Refusal::Quota, _)));
    let receipt = || split.shard_of(0).store.put_slot(NOW, split.people[0].who, slot(1, "read"));
    assert!(!receipt().await.unwrap(), "it is not confirmed, so that the device repeats it");
    split.drain().await;
    assert_eq!(split.send(0, 3, "later").await, SubmitOutcome::Accepted);
    assert!(receipt().await.unwrap());
}

#[tokio::test]
async fn slots_that_may_wait_keep_their_place_on_the_lane() {
    let split = Split::with_chat(Quotas::default()).await;
    let [sender, receiver] = [0, 1].map(|person| &split.shard_of(person).store);
    let receive = |after, parcels, if_only_slots| {
        receiver.receive_parcels(NOW, (Part(1), after), parcels, IfAhead::Pause, if_only_slots)
    };
    let stored_slot = async || {
        receiver.settle().await.unwrap();
        receiver.slots_after(split.people[1].who, SlotChange(0), 9).await.unwrap().remove(0).body.to_vec()
    };
    let start = receiver.last_received(Part(1));
    assert!(sender.put_slot(NOW, split.people[0].who, slot(1, "read")).await.unwrap());
    split.send(0, 1, "hello").await;
    assert!(sender.put_slot(NOW, split.people[0].who, slot(2, "seen")).await.unwrap());
    let parcels = sender.parcels(Part(2), start).await.unwrap();

    let (receipt, message) = tokio::join!(
        biased;
        receive(start, &parcels[..1], IfOnlySlots::Wait),
        receive(parcels[0].seq, &parcels[1..2], IfOnlySlots::Commit),
    );
    assert_eq!([receipt.unwrap(), message.unwrap()], [1, 1]);
    assert_eq!(split.mail(1).await, ["a.example e0 hello"]);
    assert_eq!(stored_slot().await, b"read");

    // They do not wait for ever if no transaction comes.
    assert_eq!(receive(parcels[1].seq, &parcels[2..], IfOnlySlots::Wait).await.unwrap(), 1);
    assert_eq!(stored_slot().await, b"seen");
}

#[tokio::test]
async fn a_block_and_a_closed_room_are_answered_when_they_are_in_effect() {
    let split = Split::with_chat(Quotas::default()).await;
    let (owner, [one, other]) = (&split.owner().store, [0, 1].map(|person| split.people[person].who.account));
    split.confirmed(2, owner.set_block(&other, &one, true)).await.unwrap();
    assert_eq!(split.send(0, 1, "blocked").await, SubmitOutcome::Accepted);
    split.drain().await;
    assert_eq!(split.mail(1).await, [""; 0]);
    split.confirmed(1, owner.close_room(ROOM, true)).await.unwrap();
    assert!(matches!(split.send(0, 2, "closed").await, SubmitOutcome::Refused(Refusal::Policy, _)));
}

#[tokio::test]
async fn a_deleted_account_leaves_nothing_at_the_shards_and_senders_are_told() {
    let split = Split::with_chat(Quotas::default()).await;
    let gone = split.people[1].who;
    split.send(1, 1, "last words").await;
    assert!(split.shard_of(1).store.put_slot(NOW, gone, slot(1, "read")).await.unwrap());
    split.drain().await;
    let reader = &split.shard_of(0).store;
    reader.settle().await.unwrap();
    assert_eq!(
        &reader.slots_after(split.people[0].who, SlotChange(0), 9).await.unwrap()[0].body[..],
        b"read"
    );

    split
        .confirmed(2, split.owner().store.delete_account(NOW, &gone.account, Deletion::default()))
        .await
        .unwrap();
    assert!(matches!(split.send(1, 2, "too late").await, SubmitOutcome::Refused(Refusal::NotMember, _)));
    for part in &split.parts {
        assert_eq!(part.count("slots").await + part.count("items WHERE submitter IS NOT NULL").await, 0);
    }
    assert_eq!(split.shard_of(1).count("submit_windows").await, 0);
    split.send(0, 1, "anybody there?").await;
    split.drain().await;
    assert_eq!(split.mail(0).await.last().unwrap(), "1 at a.example: refused");
}

#[tokio::test]
async fn a_deletion_does_not_overtake_the_last_message_to_a_removed_member() {
    let split = Split::with_chat(Quotas::default()).await;
    let gone = split.people[0].who.account;
    split.send(0, 1, "last words").await;
    split.owner().advance(Epoch(0), &[&split.people[0]]).await;
    split.confirmed(1, split.owner().store.delete_account(NOW, &gone, Deletion::default())).await.unwrap();
    assert_eq!(split.mail(1).await, ["decided 0", "a.example e0 last words", "a.example ends 0"]);
    for part in &split.parts {
        assert_eq!(part.count("rooms").await + part.count("members").await, 0);
    }
}

#[tokio::test]
async fn a_shard_forgets_a_room_that_its_last_member_has_left() {
    let split = Split::with_chat(Quotas::default()).await;
    split.shard_of(1).store.put_slot(NOW, split.people[1].who, slot(1, "read")).await.unwrap();
    split.drain().await;
    split.owner().advance(Epoch(0), &[&split.people[0]]).await;
    split.drain().await;
    assert_eq!(split.mail(1).await, ["decided 0", "a.example ends 0"]);
    for (table, rows) in [("rooms", [1, 0]), ("members", [1, 0]), ("slots", [0, 0])] {
        assert_eq!(
            [split.shard_of(0).count(table).await, split.shard_of(1).count(table).await],
            rows,
            "{table}"
        );
    }
}

#[tokio::test]
async fn a_shard_keeps_a_room_for_a_member_whose_device_is_unknown() {
    let split = Split::new(2, 3, Quotas::default()).await;
    let is_at_second = |person: &Person| split.owner().store.layout().part_of(&person.who.account) == Part(2);
    let unknown = (1_000..).map(|seed| Person::new(seed, "a.example")).find(is_at_second).unwrap();
    let [first, newcomer, leaving] = [0, 1, 2].map(|person| &split.people[person]);
    split.owner().found(&[first, &unknown, leaving]).await;
    split.owner().advance(Epoch(0), &[first, &unknown]).await;
    split.drain().await;
    split.owner().advance(Epoch(1), &[first, &unknown, newcomer]).await;
    split.drain().await;
    split.shard_of(0).store.submit(NOW, first.who, submit(Epoch(2), 1, b"welcome")).await.unwrap();
    split.drain().await;
    assert_eq!(split.mail(1).await, ["a.example e2 welcome"]);
}

#[tokio::test]
async fn a_shard_from_an_older_copy_is_noticed_at_both_ends_and_draining_mends_its_lanes() {
    let mut split = Split::with_chat(Quotas::default()).await;
    let copy = split.parts[1].back_up().await;
    split.send(0, 1, "before the restore").await;
    split.send(1, 1, "lost with the restore").await;
    split.drain().await;
    split.parts[1].put_back(&copy).await;
    split.send(0, 1, "after the restore").await;
    let [one, other] = [1, 2].map(|part| &split.parts[part].store);
    assert!(one.acknowledge_parcels(Part(2), other.last_received(Part(1))).is_err());
    assert!(other.acknowledge_parcels(Part(1), one.last_received(Part(2))).is_err());
    let parcels = one.parcels(Part(2), ParcelSeq(0)).await.unwrap();
    assert_eq!(
        other
            .receive_parcels(NOW, (Part(1), ParcelSeq(0)), &parcels, IfAhead::Apply, IfOnlySlots::Commit)
            .await
            .unwrap(),
        0
    );
    split.drain().await;
    assert_eq!(split.mail(1).await, ["a.example e0 before the restore", "a.example e0 after the restore"]);
}
