//! A recovered device that looks for its history.

use std::pin::pin;
use std::time::Duration;

use futures::poll;
use posthouse_spec::DeviceId;
use tokio::sync::mpsc;
use zeroize::Zeroizing;

use super::world::World;
use crate::backup::history_chunk;
use crate::model::event::Event;
use crate::sync::testing;
use crate::vault::account::history_transfers::{self, IncomingHistory};

#[tokio::test]
async fn an_offer_that_arrives_while_the_device_reads_its_request_is_followed() {
    let alice = World::new().person("alice").await;
    let vault = &alice.context().vault;
    let (sender, mut events) = mpsc::channel(8);

    // The lock is fair, so the offer is stored directly after the transfer's first turn.
    let mut tx = vault.begin().await.expect("a transaction");
    history_transfers::seek_before(tx.db().expect("db"), 100).expect("requested");
    let mut transfer = pin!(testing::exchange_history(alice.context(), sender));
    assert!(poll!(&mut transfer).is_pending());
    let mut offer = pin!(async {
        let mut tx = vault.begin().await.expect("a transaction");
        let (giver, secret) = (DeviceId::new([1; 32]), Zeroizing::new([2; 32]));
        let offer = IncomingHistory { giver, secret, wanted: history_chunk::everything(1, 100) };
        history_transfers::find(tx.db().expect("db"), &offer).expect("offered");
        tx.commit().await.expect("durable");
        std::future::pending::<()>().await;
    });
    assert!(poll!(&mut offer).is_pending());
    tx.commit().await.expect("durable");

    // The giver is not in the account, so following its offer needs no relay, and ends with a notice.
    let told = tokio::select! {
        ended = transfer => panic!("the transfer has ended: {ended:?}"),
        () = offer => None,
        told = events.recv() => told,
        () = tokio::time::sleep(Duration::from_secs(30)) => None,
    };
    assert!(matches!(&told, Some(Event::Notice(notice)) if notice.code == "history-incomplete"), "{told:?}");
}
