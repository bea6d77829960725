//! Notices about messages that could not be delivered after they were acknowledged.

use bytes::Bytes;
use posthouse_spec::cbor::{Octets, Text};
use posthouse_spec::envelope::{Item, LaneClass, MessageItem, Undelivered, UndeliveredItem};
use posthouse_spec::limits::MAX_MARK;
use posthouse_spec::peer::deliver::ItemRefusal;
use posthouse_spec::{Cbor, Epoch, LaneSeq, Millis, RoomId};

use super::support::*;
use crate::queues::inbound::{InboundItem, InboundOutcome};

const RETENTION: u64 = 1_000_000;
const LATER: Millis = NOW.after(RETENTION + 10);

type Mark = Octets<MAX_MARK>;

fn marked(epoch: u64, mark: &[u8]) -> Item {
    let (body, mark) = (Octets::new(b"hi".to_vec()).unwrap(), Some(Octets::new(mark.to_vec()).unwrap()));
    Item::Message(MessageItem { room: ROOM, hub: own(), epoch: Epoch(epoch), body, mark })
}

fn undelivered(mark: Mark) -> Item {
    let (what, detail) = (Undelivered::Expired, Text::clipped("nobody came"));
    Item::Undelivered(UndeliveredItem { room: ROOM, mark, what, detail })
}

async fn receive(world: &World, first: u64, items: &[Item]) -> Vec<ItemRefusal> {
    let items = items.iter().map(|item| InboundItem::read(&Bytes::from(item.to_cbor())).unwrap()).collect();
    match world.store.receive_messages(NOW, from_b(), LaneSeq(first), items).await.unwrap() {
        InboundOutcome::Received { refused, .. } => refused.into_iter().map(|item| item.reason).collect(),
        InboundOutcome::Gap { .. } => panic!("a gap"),
    }
}

/// Returns the notices that go back to the other relay, with their marks.
async fn reports(world: &World) -> Vec<(Vec<u8>, Undelivered)> {
    let words = world.lane(LaneClass::Messages).await.into_iter().filter_map(|(_, item)| match item {
        Item::Undelivered(report) => Some((report.mark.to_vec(), report.what)),
        _ => None,
    });
    words.collect()
}

#[tokio::test]
async fn expiry_in_mailboxes_is_reported_once_to_the_origin() {
    let world = World::with_room().await;
    assert_eq!(receive(&world, 1, &[marked(0, b"mark")]).await, []);
    world.store.sweep(NOW.after(RETENTION), RETENTION).await.unwrap();
    assert_eq!(reports(&world).await, []);
    let swept = world.store.sweep(LATER, RETENTION).await.unwrap();
    assert_eq!(swept.mailbox, 2, "alice's and anna's");
    assert_eq!(reports(&world).await, [(b"mark".to_vec(), Undelivered::Expired)]);
}

#[tokio::test]
async fn expiry_of_a_deferred_message_is_reported() {
    let world = World::with_room().await;
    assert_eq!(receive(&world, 1, &[marked(9, b"mark")]).await, []);
    assert_eq!(world.store.sweep(LATER, RETENTION).await.unwrap().aside, 1);
    assert_eq!(reports(&world).await, [(b"mark".to_vec(), Undelivered::Expired)]);
}

#[tokio::test]
async fn refusal_of_a_deferred_message_is_reported() {
    let world = World::with_room().await;
    assert_eq!(receive(&world, 1, &[marked(1, b"mark")]).await, []);
    // The commit removes b.example from the room, so its message of the next epoch has no
    // recipient.
    world.advance(Epoch(0), &[&world.alice, &world.anna]).await;
    assert_eq!(reports(&world).await, [(b"mark".to_vec(), Undelivered::Refused)]);
}

#[tokio::test]
async fn the_sender_is_notified_once_with_its_own_number() {
    let mut world = World::with_room().await;
    world.submit(&world.alice, 1, b"hello").await;
    let lane = world.lane(LaneClass::Messages).await;
    let [(1, Item::Message(sent))] = &lane[..] else { panic!("{lane:?}") };
    let mark = sent.mark.clone().expect("what goes to another relay is marked");
    world.restart().await;
    assert_eq!(receive(&world, 1, &[undelivered(mark.clone()), undelivered(mark)]).await, []);
    assert_eq!(shorts(&world.mailbox(&world.alice).await), ["1 at b.example: expired"]);
}

#[tokio::test]
async fn old_reports_are_deleted_even_if_there_are_many() {
    let world = World::new().await;
    let many = "INSERT INTO words (relay, mark, created) \
        WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2000) \
        SELECT 'b.example', CAST(i AS BLOB), iif(i = 1, 1790000001000, 1) FROM n";
    let many = world.dialect(
        many,
        "INSERT INTO words (relay, mark, created) SELECT 'b.example', int4send(i), \
         CASE i WHEN 1 THEN 1790000001000 ELSE 1 END FROM generate_series(1, 2000) i",
    );
    let fill = world.store.write(move |tx| Box::pin(async move { tx.run(many, "fill the table").await }));
    fill.await.unwrap();
    world.store.sweep(LATER, RETENTION).await.unwrap();
    assert_eq!(world.count("words").await, 1);
}

#[tokio::test]
async fn a_mark_that_is_not_this_relays_own_is_refused() {
    let world = World::with_room().await;
    world.submit(&world.alice, 1, b"hello").await;
    let lane = world.lane(LaneClass::Messages).await;
    let [(1, Item::Message(sent))] = &lane[..] else { panic!("{lane:?}") };
    let mark = sent.mark.clone().unwrap();
    let elsewhere = UndeliveredItem {
        room: RoomId::new([9; 32]),
        mark,
        what: Undelivered::Lost,
        detail: Text::clipped(""),
    };
    let forged = undelivered(Octets::new(vec![1; 56]).unwrap());
    let refused = receive(&world, 1, &[forged, Item::Undelivered(elsewhere)]).await;
    assert_eq!(refused, [ItemRefusal::Invalid, ItemRefusal::Invalid]);
    assert_eq!(shorts(&world.mailbox(&world.alice).await), [""; 0]);
}

#[tokio::test]
async fn a_message_for_a_lost_room_is_reported_once_and_not_early() {
    let (lost, restored_hub, behind) = (World::new().await, World::with_room().await, World::new().await);
    let mut followed = state(Epoch(0), &[&behind.alice, &behind.bob]);
    followed.context.ordering.leader.domain = domain("b.example");
    behind.store.create_room(followed, [1; 32], vec![1]).await.unwrap();
    for world in [&lost, &restored_hub, &behind] {
        assert_eq!(receive(world, 1, &[marked(9, b"mark")]).await, []);
        world.store.report_lost_rooms(LATER, NOW).await.unwrap();
        assert_eq!(reports(world).await, []);
        for _ in 0..2 {
            world.store.report_lost_rooms(LATER, LATER).await.unwrap();
        }
    }
    assert_eq!(reports(&lost).await, [(b"mark".to_vec(), Undelivered::Lost)]);
    assert_eq!(reports(&restored_hub).await, [(b"mark".to_vec(), Undelivered::Lost)]);
    assert_eq!(reports(&behind).await, []);
}

#[tokio::test]
async fn notices_of_restores_are_delayed_but_not_dropped() {
    let mut world = World::new().await;
    world.found(&[&world.alice, &world.bob]).await;
    for _ in 0..9 {
        world.store.record_restore(&domain("b.example")).await.unwrap();
        world.store.announce_restores(NOW).await.unwrap();
    }
    assert_eq!(world.mailbox(&world.alice).await.len(), 4);
    world.restart().await;
    for hours in 1..4 {
        world.store.announce_restores(NOW.after(hours * 3_600_000)).await.unwrap();
        assert_eq!(shorts(&world.mailbox(&world.alice).await), ["b.example was restored"; 5]);
    }
    assert_eq!(world.mailbox(&world.anna).await, [], "she shares no room with it");
}
