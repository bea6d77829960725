use posthouse_relay_rules::quota::{Quota, Quotas};
use posthouse_spec::cbor::Text;
use posthouse_spec::client::Refusal;
use posthouse_spec::envelope::{Item, LaneClass};
use posthouse_spec::peer::deliver::{ItemRefusal, RefusedItem};
use posthouse_spec::{Epoch, Incarnation, LaneSeq};

use super::support::*;
use crate::types::SubmitOutcome;

#[tokio::test]
async fn a_lane_is_numbered_without_gaps_and_ends_an_epoch_behind_its_last_message() {
    let mut world = World::with_room().await;
    assert_eq!(world.submit(&world.alice, 1, b"one").await, SubmitOutcome::Accepted);
    world.restart().await;
    assert_eq!(world.submit(&world.anna, 1, b"two").await, SubmitOutcome::Accepted);
    world.advance(Epoch(0), &[&world.alice, &world.anna, &world.bob]).await;
    let next = world.store.submit(NOW, world.alice.who, submit(Epoch(1), 2, b"three")).await.unwrap();
    assert_eq!(next, SubmitOutcome::Accepted);
    let lane = world.lane(LaneClass::Messages).await;
    assert!(lane.iter().map(|(seq, _)| *seq).eq(1..=4));
    assert!(matches!(&lane[2].1, Item::EpochEnd(end) if end.epoch == Epoch(0)));
    assert!(matches!(&lane[3].1, Item::Message(item) if item.epoch == Epoch(1)));
    let control = world.lane(LaneClass::Control).await;
    assert!(matches!(&control[..], [(1, Item::Decided(_))]));
    assert_eq!(world.store.neighbours().await.unwrap(), [domain("b.example")]);
}

#[tokio::test]
async fn a_refusal_of_a_relay_is_reported_to_the_sender() {
    let world = World::with_room().await;
    for n in 1..=3 {
        assert_eq!(world.submit(&world.alice, n, b"x").await, SubmitOutcome::Accepted);
    }
    let lane = to_b(LaneClass::Messages);
    let incarnation = world.store.lane(&lane).await.unwrap().incarnation;
    let refused =
        |seq, reason| RefusedItem { seq: LaneSeq(seq), reason, detail: Text::new("because").unwrap() };
    let all = vec![refused(1, ItemRefusal::Quota), refused(2, ItemRefusal::NoRecipient)];
    world.store.lane_acknowledged(NOW, &lane, incarnation, LaneSeq(3), all.clone()).await.unwrap();
    world.store.lane_acknowledged(NOW, &lane, incarnation, LaneSeq(3), all).await.unwrap();
    let told = shorts(&world.mailbox(&world.alice).await);
    assert_eq!(told, ["1 at b.example: quota-exceeded", "2 at b.example: refused"]);
    let status = world.store.lane(&lane).await.unwrap();
    assert_eq!((status.oldest, status.next), (LaneSeq(3), LaneSeq(4)));
}

#[tokio::test]
async fn an_acknowledgement_of_another_incarnation_or_of_unsent_items_deletes_nothing() {
    let world = World::with_room().await;
    assert_eq!(world.submit(&world.alice, 1, b"x").await, SubmitOutcome::Accepted);
    let lane = to_b(LaneClass::Messages);
    let incarnation = world.store.lane(&lane).await.unwrap().incarnation;
    let other = Incarnation::new([0; 16]);
    world.store.lane_acknowledged(NOW, &lane, other, LaneSeq(2), Vec::new()).await.unwrap();
    world.store.lane_acknowledged(NOW, &lane, incarnation, LaneSeq(3), Vec::new()).await.unwrap();
    assert_eq!(world.lane(LaneClass::Messages).await.len(), 1);
    assert_eq!(world.store.waiting_lanes().await.unwrap(), [lane]);
}

#[tokio::test]
async fn a_lane_that_was_never_used_has_an_incarnation_that_stays() {
    let mut world = World::new().await;
    let lane = to_b(LaneClass::Control);
    let fresh = world.store.lane(&lane).await.unwrap();
    assert_eq!((fresh.oldest, fresh.next), (LaneSeq(1), LaneSeq(1)));
    world.restart().await;
    assert_eq!(world.store.lane(&lane).await.unwrap(), fresh);
}

/// Returns the messages that wait for b.example: position and body.
async fn waiting(world: &World) -> Vec<(u64, String)> {
    let lane = world.lane(LaneClass::Messages).await;
    lane.into_iter()
        .filter_map(|(seq, item)| match item {
            Item::Message(item) => Some((seq, String::from_utf8_lossy(&item.body).into_owned())),
            _ => None,
        })
        .collect()
}

#[tokio::test]
async fn a_new_incarnation_begins_with_the_waiting_items() {
    let mut world = World::with_room().await;
    for n in 1..=4 {
        assert_eq!(world.submit(&world.alice, n, n.to_string().as_bytes()).await, SubmitOutcome::Accepted);
    }
    let lane = to_b(LaneClass::Messages);
    let first = world.store.lane(&lane).await.unwrap();
    world.store.lane_acknowledged(NOW, &lane, first.incarnation, LaneSeq(3), Vec::new()).await.unwrap();
    world.store.begin_lane_incarnation(&lane, first.incarnation).await.unwrap();
    let second = world.store.lane(&lane).await.unwrap();
    assert_ne!(second.incarnation, first.incarnation);
    assert_eq!((second.oldest, second.next, second.handed), (LaneSeq(1), LaneSeq(3), LaneSeq(1)));
    // Late calls for the first incarnation have no effect.
    world.store.begin_lane_incarnation(&lane, first.incarnation).await.unwrap();
    world.store.lane_acknowledged(NOW, &lane, first.incarnation, LaneSeq(5), Vec::new()).await.unwrap();
    assert_eq!(world.store.lane(&lane).await.unwrap(), second);
    world.restart().await;
    assert_eq!(world.submit(&world.alice, 5, b"5").await, SubmitOutcome::Accepted);
    assert_eq!(waiting(&world).await, [(1, "3".into()), (2, "4".into()), (3, "5".into())]);
    let refused = RefusedItem {
        seq: LaneSeq(1),
        reason: ItemRefusal::NoRecipient,
        detail: Text::new("because").unwrap(),
    };
    world.store.lane_acknowledged(NOW, &lane, second.incarnation, LaneSeq(3), vec![refused]).await.unwrap();
    assert_eq!(waiting(&world).await, [(3, "5".into())]);
    assert_eq!(shorts(&world.mailbox(&world.alice).await), ["3 at b.example: refused"]);
}

#[tokio::test]
async fn unsent_positions_are_known_after_a_restart() {
    let mut world = World::with_room().await;
    let lane = to_b(LaneClass::Messages);
    let handed = async |world: &World| world.store.lane(&lane).await.unwrap().handed.0;
    for n in 1..=3 {
        assert_eq!(world.submit(&world.alice, n, b"x").await, SubmitOutcome::Accepted);
    }
    assert_eq!(handed(&world).await, 1);
    let incarnation = world.store.lane(&lane).await.unwrap().incarnation;
    world.store.lane_items(&lane, incarnation, LaneSeq(1), 2, usize::MAX).await.unwrap();
    assert_eq!(handed(&world).await, 3);
    // After a restart, only items with a new position are known to be unsent.
    world.restart().await;
    assert_eq!(handed(&world).await, 4);
    assert_eq!(world.submit(&world.alice, 4, b"x").await, SubmitOutcome::Accepted);
    assert_eq!(handed(&world).await, 4);
    let lanes = world.store.lanes_to(&domain("b.example")).await.unwrap();
    assert!(lanes.iter().any(|(class, status)| *class == LaneClass::Messages && status.next == LaneSeq(5)));
    assert_eq!(world.store.lanes_to(&domain("stranger.example")).await.unwrap(), []);
}

#[tokio::test]
async fn a_restore_is_detected_even_after_several_restarts() {
    let mut world = World::with_room().await;
    let lane = to_b(LaneClass::Messages);
    let give_out = async |world: &World| world.lane(LaneClass::Messages).await.len();
    for n in 1..=2 {
        assert_eq!(world.submit(&world.alice, n, b"before").await, SubmitOutcome::Accepted);
    }
    assert_eq!(give_out(&world).await, 2);
    let copy = world.back_up().await;
    for n in 3..=4 {
        assert_eq!(world.submit(&world.alice, n, b"lost").await, SubmitOutcome::Accepted);
    }
    // The other relay now expects position 5, which the copy does not know.
    assert_eq!(give_out(&world).await, 4);
    world.put_back(&copy).await;
    for n in 3..=6 {
        assert_eq!(world.submit(&world.alice, n, b"new").await, SubmitOutcome::Accepted);
    }
    for _ in 0..3 {
        world.restart().await;
        let status = world.store.lane(&lane).await.unwrap();
        assert_eq!((status.handed, status.next), (LaneSeq(3), LaneSeq(7)));
    }
    let old = world.store.lane(&lane).await.unwrap().incarnation;
    world.store.begin_lane_incarnation(&lane, old).await.unwrap();
    assert_eq!(world.lane_in(LaneClass::Messages, old).await, []);
    assert_eq!(world.store.lane(&lane).await.unwrap().handed, LaneSeq(1));
    // The next start knows that items were sent in the new incarnation.
    assert_eq!(give_out(&world).await, 6);
    world.restart().await;
    assert_eq!(world.store.lane(&lane).await.unwrap().handed, LaneSeq(7));
}

#[tokio::test]
async fn positions_reused_after_a_restore_get_a_new_incarnation_in_mailbags() {
    let mut world = World::with_room().await;
    let lane = to_b(LaneClass::Messages);
    for n in 1..=2 {
        assert_eq!(world.submit(&world.alice, n, b"before").await, SubmitOutcome::Accepted);
    }
    assert_eq!(world.lane(LaneClass::Messages).await.len(), 2);
    let copy = world.back_up().await;
    for n in 3..=4 {
        assert_eq!(world.submit(&world.alice, n, b"lost").await, SubmitOutcome::Accepted);
    }
    assert_eq!(world.lane(LaneClass::Messages).await.len(), 4);
    world.put_back(&copy).await;
    let old = world.store.lane(&lane).await.unwrap();
    // Items that the copy had already sent keep their positions.
    assert_eq!(world.store.incarnation_to_leave(&lane, old.next).await.unwrap(), old.incarnation);
    assert_eq!(world.lane(LaneClass::Messages).await.len(), 2);
    for n in 3..=6 {
        assert_eq!(world.submit(&world.alice, n, b"new").await, SubmitOutcome::Accepted);
    }
    // Leaving items with a holder does not compare positions: the destination expects position 5,
    // for another item.
    let incarnation = world.store.incarnation_to_leave(&lane, LaneSeq(7)).await.unwrap();
    assert_ne!(incarnation, old.incarnation);
    assert_eq!(world.store.lane(&lane).await.unwrap().incarnation, incarnation);
    assert_eq!(world.lane_in(LaneClass::Messages, incarnation).await.len(), 6);
    assert_eq!(world.store.incarnation_to_leave(&lane, LaneSeq(7)).await.unwrap(), incarnation);
    // After a restart, the positions are compared when the stream of the lane starts.
    world.restart().await;
    assert_eq!(world.submit(&world.alice, 7, b"newer").await, SubmitOutcome::Accepted);
    world.store.lane_items_to_send(&lane, incarnation, LaneSeq(1), 1, usize::MAX).await.unwrap();
    assert_eq!(world.store.incarnation_to_leave(&lane, LaneSeq(8)).await.unwrap(), incarnation);
}

#[tokio::test]
async fn waiting_items_are_counted_in_every_incarnation() {
    let world = World::with_room().await;
    for n in 1..=4 {
        assert_eq!(world.submit(&world.alice, n, b"x").await, SubmitOutcome::Accepted);
    }
    let lane = to_b(LaneClass::Messages);
    let incarnation = world.store.lane(&lane).await.unwrap().incarnation;
    world.store.lane_acknowledged(NOW, &lane, incarnation, LaneSeq(3), Vec::new()).await.unwrap();
    let messages = async || {
        let lanes = world.store.outgoing_lanes().await.unwrap();
        let lane = lanes.into_iter().find(|lane| lane.class == LaneClass::Messages).unwrap();
        (lane.waiting, lane.acked)
    };
    assert_eq!(messages().await, (2, LaneSeq(3)));
    world.store.begin_lane_incarnation(&lane, incarnation).await.unwrap();
    assert_eq!(messages().await, (2, LaneSeq(1)));
}

#[tokio::test]
async fn one_account_cannot_fill_the_lane_to_an_unreachable_relay() {
    let outbox = Quota { items: 1000, bytes: 48 * 1024 * 1024 };
    let world = World::with_quotas(Quotas { outbox, ..Quotas::default() }).await;
    let body = vec![7; 64 * 1024];
    for numbers in (1..=768).collect::<Vec<u64>>().chunks(128) {
        let run = numbers.iter().map(|number| submit(Epoch(0), *number, &body)).collect();
        world.store.submit_all(NOW, world.alice.who, run).await.await.unwrap();
    }
    // Nine tenths are 691 messages, and her part of the reserve has 64.
    assert_eq!(world.count("outbox").await, 691 + 64);
    assert_eq!(world.submit(&world.anna, 1, &body).await, SubmitOutcome::Accepted);
    assert_eq!(world.count("outbox").await, 691 + 64 + 1);
}

#[tokio::test]
async fn items_for_an_unreachable_relay_are_limited() {
    let mut world =
        World::with_quotas(Quotas { outbox: Quota { items: 3, bytes: 20 }, ..Quotas::default() }).await;
    for (n, body) in [(1, "12345678"), (2, "12345678"), (3, "12345"), (4, "1234"), (5, "1")] {
        assert_eq!(world.submit(&world.alice, n, body.as_bytes()).await, SubmitOutcome::Accepted);
    }
    // The third message was too large, and the fifth one too many. Local devices got all of them.
    let lane: Vec<u64> = waiting(&world).await.iter().map(|(_, body)| body.len() as u64).collect();
    assert_eq!(lane, [8, 8, 4]);
    let told = ["3 at b.example: quota-exceeded", "5 at b.example: quota-exceeded"];
    assert_eq!(shorts(&world.mailbox(&world.alice).await), told);
    assert_eq!(world.mailbox(&world.anna).await.len(), 5);
    // Decisions and ends of epochs are sent regardless of the quota.
    world.advance(Epoch(0), &[&world.alice, &world.bob]).await;
    assert_eq!(world.lane(LaneClass::Control).await.len(), 1);
    assert_eq!(world.lane(LaneClass::Messages).await.len(), 4);
    // Nobody else would get this message. So it is refused, and its number stays free.
    let alone = world.store.submit(NOW, world.alice.who, submit(Epoch(1), 6, b"x")).await.unwrap();
    assert!(matches!(alone, SubmitOutcome::Refused(Refusal::Quota, _)), "{alone:?}");
    world.restart().await;
    let lane = to_b(LaneClass::Messages);
    let status = world.store.lane(&lane).await.unwrap();
    world.store.lane_acknowledged(NOW, &lane, status.incarnation, LaneSeq(3), Vec::new()).await.unwrap();
    let again = world.store.submit(NOW, world.alice.who, submit(Epoch(1), 6, b"x")).await.unwrap();
    assert_eq!(again, SubmitOutcome::Accepted);
}
