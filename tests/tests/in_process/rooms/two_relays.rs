//! Two relays with one member each.

use std::sync::Arc;

use futures::future::LocalBoxFuture;
use posthouse_relay::hub::{RoomInfo, RoomRefused};
use posthouse_relay::store::{IncomingLaneId, LanePosition};
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::room::{Decided, RoomContext};
use posthouse_spec::{Epoch, Incarnation, LaneSeq};

use crate::rooms::member::TestMember;
use crate::rooms::test_relay::{NOW, ROOM, TestNetwork, TestRelay};

/// Alice on a.example, which is the hub, and Bob on b.example.
pub(crate) struct TwoRelays {
    pub(crate) network: Arc<TestNetwork>,
    pub(crate) a: TestRelay,
    pub(crate) b: TestRelay,
    pub(crate) alice: TestMember,
    pub(crate) bob: TestMember,
}

impl TwoRelays {
    pub(crate) async fn new() -> Self {
        let network = Arc::new(TestNetwork::default());
        let (a, b) =
            (TestRelay::new(1, "a.example", &network).await, TestRelay::new(2, "b.example", &network).await);
        let (alice, mut bob) = (TestMember::new(3, "alice", &a).await, TestMember::new(4, "bob", &b).await);
        bob.upload_key_package(&b).await;
        Self { network, a, b, alice, bob }
    }

    /// Creates the relays, and a direct room of which only Alice is a member.
    pub(crate) fn with_room() -> LocalBoxFuture<'static, Self> {
        Box::pin(async {
            let mut setup = Self::new().await;
            let context = RoomContext::direct(setup.a.relay_ref().await);
            setup.alice.create_room(&setup.a, &context).await.expect("the room is created");
            setup
        })
    }

    /// Creates the relays, and a direct room of Alice and Bob. All lanes are empty.
    pub(crate) fn with_bob() -> LocalBoxFuture<'static, Self> {
        Box::pin(async {
            let mut setup = Self::with_room().await;
            setup.invite_bob().await.expect("the invitation is decided");
            setup.alice.merge();
            setup.a.carry_all(&setup.b).await;
            assert!(setup.bob.read(&setup.b).await.is_empty());
            assert_eq!(setup.bob.epoch(), Epoch(1));
            assert!(setup.alice.read(&setup.a).await.is_empty());
            setup
        })
    }

    pub(crate) async fn invite_bob(&mut self) -> Result<Decided, RoomRefused> {
        let claimed = self.alice.claim(&self.a, &self.bob, &self.b).await;
        let (_, upload) = self.alice.invite(&self.bob, &claimed);
        self.a.rooms.commit(NOW, self.alice.who, upload).await
    }

    pub(crate) async fn epochs(&self) -> (Option<u64>, Option<u64>) {
        let of = |info: Option<RoomInfo>| info.map(|info| info.epoch.0);
        let (a, b) = (self.a.rooms.room(ROOM).await, self.b.rooms.room(ROOM).await);
        (of(a.expect("the store answers")), of(b.expect("the store answers")))
    }
}

/// Returns a lane position for an item that the test delivers itself.
pub(crate) fn place(origin: &TestRelay, lane: u8, seq: u64) -> LanePosition {
    LanePosition {
        lane: IncomingLaneId {
            origin: origin.domain.clone(),
            class: LaneClass::Control,
            incarnation: Incarnation::new([lane; 16]),
        },
        seq: LaneSeq(seq),
    }
}
