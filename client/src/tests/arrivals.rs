//! When a chat names the members who have not followed a move.

use super::group_helpers::change;
use super::hub::Hub;
use super::successors::four;
use super::world::World;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::moving::membership::arrivals;
use crate::vault::rooms::awaited_members::{self, AwaitedMember};
use crate::vault::rooms::{expected_arrivals, room, roster_checks};
use crate::{RoomChange, clock};

#[tokio::test]
async fn nobody_is_missed_while_the_items_of_a_successor_wait_for_a_comparison() {
    let hub = Hub::new(World::new()).await;
    let ([alice, _, _, _], room) = Box::pin(four(&hub)).await;
    alice.client.move_room(&room).await.expect("founded");
    hub.settle(&[&alice]).await;
    for (hours, is_suspect) in [(1, true), (2, false)] {
        let mut tx = ClientTx::begin(alice.context()).await.expect("the vault");
        let db = tx.vault.db().expect("the vault");
        let current = room::current_id(db, &room).expect("the vault");
        roster_checks::end_suspicion(db, &current).expect("stored");
        if is_suspect {
            roster_checks::suspect(db, Some(&current), clock::now()).expect("stored");
        }
        tx.now = tx.now.after(hours * 3_600_000);
        arrivals::show_overdue(&mut tx).expect("checked");
        assert_eq!(tx.commit().await.expect("the vault").0.len(), usize::from(!is_suspect));
    }
}

#[tokio::test]
async fn members_who_were_seen_invited_are_missed_without_waiting_for_any_leaf_renewal() {
    let hub = Hub::new(World::new()).await;
    let ([alice, bob, _, _], room) = Box::pin(four(&hub)).await;
    alice.client.move_room(&room).await.expect("founded");
    hub.settle(&[&alice]).await;
    let mut tx = ClientTx::begin(alice.context()).await.expect("the vault");
    let (db, bob) = (tx.vault.db().expect("the vault"), bob.context().owner.account.id());
    let (current, later) = (room::current_id(db, &room).expect("the vault"), tx.now.after(3_600_000));
    expected_arrivals::remove(db, &current, &bob).expect("removed");
    expected_arrivals::put(db, &current, &bob, later).expect("stored");

    tx.now = tx.now.after(4 * 60_000);
    arrivals::show_overdue(&mut tx).expect("checked");
    let expected = expected_arrivals::rooms(tx.vault.db().expect("the vault")).expect("the vault");
    assert_eq!(expected, [(current, later)]);
    assert_eq!(tx.commit().await.expect("the vault").0.len(), 1);
}

#[tokio::test]
async fn nobody_is_missed_in_a_group_that_has_never_moved() {
    let hub = Hub::new(World::new()).await;
    let ([alice, _, carol, _], room) = Box::pin(four(&hub)).await;
    let erin = hub.person("erin", 1).await;
    let awaited =
        AwaitedMember { account: erin.context().owner.account.id(), home: erin.alias().domain.clone(), room };
    let mut tx = carol.context().vault.begin().await.expect("the vault");
    awaited_members::put(tx.db().expect("the vault"), &room, &awaited).expect("stored");
    tx.commit().await.expect("the vault");
    change(&alice, &room, RoomChange::Add { alias: erin.alias().clone() }).await;
    hub.settle(&[&alice, &carol]).await;

    let mut reader = carol.context().vault.read().await.expect("the vault");
    let db = reader.db().expect("the vault");
    assert_eq!(awaited_members::all(db, &room).expect("the vault"), []);
    assert_eq!(expected_arrivals::rooms(db).expect("the vault"), []);
}
