use posthouse_spec::cbor::Octets;
use posthouse_spec::limits::MAX_HANDSHAKE;
use posthouse_spec::room::Decided;
use posthouse_spec::{CommitHash, Epoch};

use super::support::*;
use crate::rooms::forks::Contradiction;

fn epochs(decisions: &[Decided]) -> Vec<u64> {
    decisions.iter().map(|decided| decided.decision.peek().unwrap().epoch.0).collect()
}

#[tokio::test]
async fn a_removed_relay_gets_no_commit_after_its_removal() {
    let world = World::with_room().await;
    world.advance(Epoch(0), &[&world.alice, &world.anna, &world.bob]).await;
    for epoch in 1..4 {
        world.advance(Epoch(epoch), &[&world.alice, &world.anna]).await;
    }
    let bobs = domain("b.example");
    let shared = |from, limit| world.store.decisions_shared(&bobs, ROOM, Epoch(from), limit);
    assert_eq!(epochs(&world.store.decisions(ROOM, Epoch(0), 9).await.unwrap()), [0, 1, 2, 3]);
    assert_eq!(epochs(&shared(0, 9).await.unwrap()), [0, 1]);
    assert_eq!(epochs(&shared(1, 9).await.unwrap()), [1]);
    assert!(shared(2, 9).await.unwrap().is_empty());
}

#[tokio::test]
async fn few_large_decisions_are_read_at_once() {
    let world = World::with_room().await;
    for epoch in (0..3).map(Epoch) {
        let large = Decided { commit: Octets::new(vec![7_u8; MAX_HANDSHAKE]).unwrap(), ..decided(epoch) };
        let written = world.store.write(move |tx| {
            Box::pin(async move { tx.write_commit(NOW, ROOM, epoch, CommitHash::new([1; 32]), &large).await })
        });
        written.await.unwrap();
    }
    assert_eq!(epochs(&world.store.decisions(ROOM, Epoch(0), 9).await.unwrap()), [0, 1]);
    assert_eq!(epochs(&world.store.decisions(ROOM, Epoch(2), 9).await.unwrap()), [2]);
}

#[tokio::test]
async fn evidence_of_a_room_is_limited() {
    let world = World::with_room().await;
    for n in 0..20 {
        let (followed, other) = (decided(Epoch(0)), decided(Epoch(0)));
        let commit = CommitHash::new([n; 32]);
        let found = Contradiction { room: ROOM, epoch: Epoch(0), commit, followed, other };
        world.store.keep_evidence(NOW, found, None).await.unwrap();
    }
    assert_eq!(world.store.evidence_count().await.unwrap(), 8);
}
