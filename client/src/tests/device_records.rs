//! Records that the devices of one account share.

use posthouse_spec::{Alias, Millis};

use super::world::{Person, World};
use crate::clock;
use crate::model::message::Conversation;
use crate::model::presence::PrivacyChange;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::own_devices::device_room;
use crate::vault::account::records;
use crate::vault::account::records::Record;

/// Processes records from another device.
async fn hears(person: &Person, told: &[Record]) {
    let mut tx = ClientTx::begin(person.context()).await.expect("a transaction");
    for record in told {
        device_room::hear(&mut tx, record).expect("heard");
    }
    tx.commit().await.expect("durable");
}

/// Returns the records that wait to be shared.
async fn unsynced(person: &Person) -> Vec<Record> {
    let mut tx = person.context().vault.begin().await.expect("a transaction");
    records::mirror(tx.db().expect("db"), clock::now()).expect("mirrored");
    let unsynced = records::unsynced(tx.db().expect("db"), 1000).expect("read");
    for record in &unsynced {
        records::set_synced(tx.db().expect("db"), record).expect("told");
    }
    tx.commit().await.expect("durable");
    unsynced
}

fn record(name: &str, value: Option<&str>, time: u64) -> Record {
    Record { name: name.to_owned(), time: Millis(time), value: value.map(str::to_owned) }
}

#[tokio::test]
async fn records_of_one_device_are_applied_by_the_other_and_not_sent_back() {
    let world = World::new();
    // Two vaults that know the same person act as two devices.
    let (phone, laptop, bob) =
        (world.person("phone").await, world.person("laptop").await, world.person("bob").await);
    for device in [&phone, &laptop] {
        device.trusts(&bob).await;
        unsynced(device).await;
    }
    let with: Conversation = Conversation::With(bob.alias().clone());
    let neighbours = [bob.alias().clone(), "carol@b.localhost".parse::<Alias>().expect("an alias")];
    let client = &phone.client;
    for step in 0..8 {
        match step {
            0 => drop(client.block(bob.alias()).await.expect("blocked")),
            1 => drop(client.remove_contact(bob.alias()).await.expect("removed")),
            2 => drop(client.accept(bob.alias()).await.expect("accepted")),
            3 => drop(client.set_retention(&with, Some(7)).await.expect("set")),
            4 => drop(client.set_retention(&with, None).await.expect("set")),
            5 => drop(client.create_list("a/b", &neighbours).await.expect("made")),
            6 => {
                let change = PrivacyChange { typing: Some(false), ..PrivacyChange::default() };
                client.set_privacy(None, &change).await.expect("set");
            }
            _ => drop(client.delete_list("a/b").await.expect("deleted")),
        }
        let told = unsynced(&phone).await;
        assert!(!told.is_empty(), "step {step} is not told");
        hears(&laptop, &told).await;
        assert_eq!(unsynced(&laptop).await, [], "step {step} comes back");
        let mut all = Vec::new();
        for device in [&phone, &laptop] {
            let people = device.client.contacts().await.expect("people");
            let kept = device.client.retention(&with).await.expect("kept");
            let lists = device.client.lists().await.expect("lists");
            all.push((people, kept, lists, device.client.privacy(None).await.expect("privacy")));
        }
        assert_eq!(all[0], all[1], "step {step}");
    }
}

#[tokio::test]
async fn invalid_records_are_skipped() {
    let world = World::new();
    let (alice, bob) = (world.person("alice").await, world.person("bob").await);
    alice.trusts(&bob).await;
    unsynced(&alice).await;
    let of = bob.context().owner.account.id();
    let bad = [
        ("name", "no JSON"),
        ("name", "7"),
        ("contact", "[7,0]"),
        ("contact", "null"),
        ("muted", "18446744073709551615"),
        ("retention", "\"seven\""),
        ("privacy", "[1]"),
    ];
    for (kind, value) in bad {
        hears(
            &alice,
            &[record(&format!("{kind}/{of}"), Some(value), u64::MAX >> 2), record(kind, Some(value), 9)],
        )
        .await;
        hears(&alice, &[record(&format!("{kind}/{of}"), Some(value), clock::now().0 + 9)]).await;
    }
    hears(&alice, &[record("list/x", None, u64::MAX), record("something/new", Some("{}"), 5)]).await;
    assert_eq!(unsynced(&alice).await, []);
    assert_eq!(alice.client.contacts().await.expect("people").len(), 1);
}
