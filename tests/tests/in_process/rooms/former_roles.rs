//! Accounts that have a role in a room without being in it.

use posthouse_spec::cbor::List;
use posthouse_spec::client::Refusal;
use posthouse_spec::room::{RoomContext, RoomKind};

use crate::rooms::member::TestMember;
use crate::rooms::test_relay::NOW;
use crate::rooms::two_relays::TwoRelays;

#[tokio::test]
async fn only_an_owner_adds_an_account_that_still_has_a_role() {
    let TwoRelays { a, b, mut alice, mut bob, .. } = TwoRelays::new().await;
    let mut carol = TestMember::new(60, "carol", &a).await;
    carol.upload_key_package(&a).await;
    let context = RoomContext {
        owners: List::new(vec![alice.who.account, carol.who.account]).unwrap(),
        admins: List::new(vec![bob.who.account]).unwrap(),
        ..RoomContext::group(RoomKind::Group, a.relay_ref().await, alice.who.account)
    };
    alice.create_room(&a, &context).await.unwrap();
    let claimed = alice.claim(&a, &bob, &b).await;
    let (_, upload) = alice.invite(&bob, &claimed);
    a.rooms.commit(NOW, alice.who, upload).await.expect("an owner of any version adds an admin");
    a.carry_all(&b).await;
    bob.read(&b).await;

    let claimed = bob.claim(&b, &carol, &a).await;
    let (_, upload) = bob.invite(&carol, &claimed);
    let refused = b.rooms.commit(NOW, bob.who, upload).await.unwrap_err();
    assert_eq!(refused.reason, Refusal::Policy);
    assert!(refused.detail.starts_with("may-not-add"), "{}", refused.detail);
}
