use posthouse_spec::client::Refusal;
use posthouse_spec::room::RoomContext;
use posthouse_spec::{Epoch, RoomId};

use crate::rooms::member::TestMember;
use crate::rooms::test_relay::{NOW, ROOM};
use crate::rooms::two_relays::TwoRelays;

#[tokio::test]
async fn a_room_is_founded_once_at_its_hub() {
    let mut setup = TwoRelays::new().await;
    let context = RoomContext::direct(setup.a.relay_ref().await);
    let info = setup.alice.create_room(&setup.a, &context).await.unwrap();
    assert_eq!((info.epoch, info.hub.as_str()), (Epoch(0), "a.example"));
    assert_eq!(setup.a.rooms.room(ROOM).await.unwrap().unwrap(), info);
    assert_eq!(setup.a.rooms.room_for(setup.alice.who, ROOM).await.unwrap(), Some(info));
    assert_eq!(setup.a.rooms.room_for(setup.bob.who, ROOM).await.unwrap(), None);
}

#[tokio::test]
async fn the_same_founding_gets_the_same_answer_and_another_is_a_conflict() {
    let mut setup = TwoRelays::new().await;
    let context = RoomContext::direct(setup.a.relay_ref().await);
    let first = setup.alice.create_state(&context);
    let info = setup.a.rooms.found(NOW, setup.alice.who, ROOM, &first).await.unwrap();
    setup.a.restart().await;
    let again = setup.a.rooms.found(NOW, setup.alice.who, ROOM, &first).await.unwrap();
    assert_eq!(again, info);
    let mut carol = TestMember::new(60, "carol", &setup.a).await;
    let other = carol.create_room(&setup.a, &context).await.unwrap_err();
    assert_eq!(other.reason, Refusal::Conflict);
}

#[tokio::test]
async fn a_founding_that_is_none_of_the_devices_own_is_refused() {
    let mut setup = TwoRelays::new().await;
    let elsewhere = RoomContext::direct(setup.b.relay_ref().await);
    let refused = setup.alice.create_room(&setup.a, &elsewhere).await.unwrap_err();
    assert_eq!(refused.reason, Refusal::InvalidCommit);
    assert!(refused.detail.contains("b.example"), "{}", refused.detail);
    let garbage = setup.a.rooms.found(NOW, setup.alice.who, ROOM, b"garbage").await.unwrap_err();
    assert_eq!(garbage.reason, Refusal::InvalidCommit);
    let context = RoomContext::direct(setup.a.relay_ref().await);
    let mut stranger = TwoRelays::new().await.alice;
    stranger.who.device = setup.bob.who.device;
    let refused = stranger.create_room(&setup.a, &context).await.unwrap_err();
    assert_eq!(refused.reason, Refusal::InvalidCommit);
    assert!(setup.a.rooms.room(RoomId::new([9; 32])).await.unwrap().is_none());
}
