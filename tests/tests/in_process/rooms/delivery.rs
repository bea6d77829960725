use posthouse_relay::store::SubmitOutcome;
use posthouse_spec::Epoch;
use posthouse_spec::client::Delivery;
use posthouse_spec::envelope::LaneClass;

use crate::rooms::two_relays::TwoRelays;

#[tokio::test]
async fn two_people_at_two_relays_write_to_each_other() {
    let mut setup = TwoRelays::with_bob().await;
    assert_eq!(setup.epochs().await, (Some(1), Some(1)));
    assert_eq!(setup.alice.say(&setup.a, "hello Bob").await, SubmitOutcome::Accepted);
    assert_eq!(setup.bob.say(&setup.b, "hello Alice").await, SubmitOutcome::Accepted);
    setup.a.carry_all(&setup.b).await;
    setup.b.carry_all(&setup.a).await;
    assert_eq!(setup.bob.read(&setup.b).await, ["hello Bob"]);
    assert_eq!(setup.alice.read(&setup.a).await, ["hello Alice"]);
    // Everything is delivered and acknowledged: the lanes are empty.
    assert!(setup.a.store.waiting_lanes().await.unwrap().is_empty());
    assert!(setup.b.store.waiting_lanes().await.unwrap().is_empty());
}

#[tokio::test]
async fn messages_that_overtake_the_welcome_wait_for_it() {
    let mut setup = TwoRelays::with_room().await;
    setup.invite_bob().await.unwrap();
    setup.alice.merge();
    assert_eq!(setup.alice.say(&setup.a, "first").await, SubmitOutcome::Accepted);
    assert_eq!(setup.alice.say(&setup.a, "second").await, SubmitOutcome::Accepted);
    setup.a.carry(&setup.b, LaneClass::Messages).await;
    assert!(setup.bob.read(&setup.b).await.is_empty());
    setup.b.restart().await;
    setup.a.carry(&setup.b, LaneClass::Control).await;
    assert_eq!(setup.bob.read(&setup.b).await, ["first", "second"]);
}

#[tokio::test]
async fn a_commit_through_the_own_relay_is_applied_there_before_its_device_hears_of_it() {
    let mut setup = TwoRelays::with_bob().await;
    let (_, upload) = setup.bob.renew();
    let decided = setup.b.rooms.commit(crate::rooms::test_relay::NOW, setup.bob.who, upload).await.unwrap();
    assert_eq!(decided.decision.peek().unwrap().epoch, Epoch(1));
    assert_eq!(setup.epochs().await, (Some(2), Some(2)));
    setup.bob.merge();
    assert_eq!(setup.bob.say(&setup.b, "from the new epoch").await, SubmitOutcome::Accepted);
    setup.b.carry_all(&setup.a).await;
    assert_eq!(setup.alice.read(&setup.a).await, ["from the new epoch"]);
    // The hub's own decision arrives later, and changes nothing.
    setup.a.carry_all(&setup.b).await;
    assert_eq!(setup.epochs().await, (Some(2), Some(2)));
    assert!(setup.bob.read(&setup.b).await.is_empty());
}

#[tokio::test]
async fn both_relays_say_when_an_epoch_is_over() {
    let mut setup = TwoRelays::with_bob().await;
    setup.alice.commit_renewal(&setup.a).await;
    setup.a.carry_all(&setup.b).await;
    setup.b.carry_all(&setup.a).await;
    let ends = |news: &[Delivery]| -> Vec<(String, u64)> {
        news.iter()
            .filter_map(|delivery| match delivery {
                Delivery::EpochEnd(end) => Some((end.origin.to_string(), end.epoch.0)),
                _ => None,
            })
            .collect()
    };
    let both = [("a.example".to_owned(), 1), ("b.example".to_owned(), 1)];
    let news = setup.alice.take_deliveries(&setup.a).await;
    assert_eq!(ends(&news), both);
    let Delivery::Decided(decided) = &news[0] else { panic!("{news:?}") };
    assert_eq!(decided.relays.len(), 2);
    let mut bobs = ends(&setup.bob.take_deliveries(&setup.b).await);
    bobs.sort();
    assert_eq!(bobs, both);
}

#[tokio::test]
async fn a_room_survives_restarts_of_both_relays_by_snapshot_and_log() {
    let mut setup = TwoRelays::with_bob().await;
    for round in 0..40 {
        setup.alice.commit_renewal(&setup.a).await;
        setup.a.carry_all(&setup.b).await;
        if round % 15 == 14 {
            setup.a.restart().await;
            setup.b.restart().await;
        }
        assert!(setup.bob.read(&setup.b).await.is_empty());
    }
    assert_eq!(setup.epochs().await, (Some(41), Some(41)));
    assert_eq!(setup.bob.say(&setup.b, "still here").await, SubmitOutcome::Accepted);
    setup.b.carry_all(&setup.a).await;
    assert_eq!(setup.alice.read(&setup.a).await, ["still here"]);
}
