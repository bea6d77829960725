//! Receives the control lane of a hub: decisions and Welcomes. Each item is applied in one
//! transaction together with the lane's cursor.

use posthouse_relay_rules::room::no_ticket;
use posthouse_relay_store::LanePosition;
use posthouse_spec::cbor::Text;
use posthouse_spec::envelope::{DecidedItem, Item, WelcomeItem};
use posthouse_spec::peer::deliver::{ItemRefusal, RefusedItem};
use posthouse_spec::{Domain, Millis};

use super::follow::{FollowFault, FollowOutcome, ReceivedDecision};
use super::service::RoomService;

/// An item that cannot be processed now. The cursor has not moved, and the sender must repeat the
/// item.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("the item cannot be processed now: {0}")]
pub struct ControlItemError(String);

/// The reason why an item was refused, or `None` if it was applied.
type Rejection = Option<(ItemRefusal, String)>;

impl RoomService {
    /// Processes an item of a control lane. Returns `None` if it was applied now or earlier,
    /// otherwise the reason for the refusal. In both cases the cursor has moved past the item,
    /// durably.
    ///
    /// # Errors
    /// The item cannot be processed now.
    pub async fn receive_control(
        &self,
        now: Millis,
        place: LanePosition,
        item: Item,
    ) -> Result<Rejection, ControlItemError> {
        let origin = place.lane.origin.clone();
        let room = item.room();
        let taken = match item {
            Item::Decided(item) => self.receive_decided(now, &origin, item, &place).await,
            Item::Welcome(item) => self.receive_welcome(now, &origin, item, &place).await,
            Item::Message(_)
            | Item::EpochEnd(_)
            | Item::Undelivered(_)
            | Item::Canary(_)
            | Item::Account(_)
            | Item::Card(_)
            | Item::Slot(_) => {
                Err(FollowFault::Invalid("a control lane carries only decisions and Welcomes".into()))
            }
        };
        let refused = match taken {
            Ok(ItemOutcome::Applied { without }) if without.is_empty() => return Ok(None),
            Ok(ItemOutcome::Applied { without }) => {
                return Ok(Some((ItemRefusal::NoTicket, no_ticket(&without))));
            }
            Ok(ItemOutcome::UnknownRoom) => (
                ItemRefusal::UnknownRoom,
                "this relay takes no part in the room, or knows another hub for it".into(),
            ),
            Err(FollowFault::Invalid(why)) => (ItemRefusal::Invalid, why),
            Err(FollowFault::Later(why)) => return Err(ControlItemError(why)),
        };
        tracing::warn!(%origin, ?room, reason = %refused.0, detail = refused.1,
            "an item of a control lane was refused");
        self.skip_item(now, place, &refused).await?;
        Ok(Some(refused))
    }

    /// Moves the lane's cursor past a refused item.
    pub(crate) async fn skip_item(
        &self,
        now: Millis,
        place: LanePosition,
        (reason, detail): &(ItemRefusal, String),
    ) -> Result<(), ControlItemError> {
        let refused = RefusedItem { seq: place.seq, reason: *reason, detail: Text::clipped(detail) };
        self.inner
            .store
            .pass_item(now, place, Some(refused))
            .await
            .map_err(|error| ControlItemError(error.to_string()))
    }

    async fn receive_decided(
        &self,
        now: Millis,
        origin: &Domain,
        item: DecidedItem,
        place: &LanePosition,
    ) -> Result<ItemOutcome, FollowFault> {
        let received = ReceivedDecision {
            room: item.room,
            decided: item.decided,
            bundle: None,
            place: Some(place.clone()),
        };
        let mut cached = self.inner.observers.lock(item.room).await;
        let Some(row) = self.active_row(item.room, Some(origin)).await? else {
            return Ok(ItemOutcome::UnknownRoom);
        };
        if let FollowOutcome::Applied { without } =
            self.follow(now, &mut cached, &row, received.clone()).await?
        {
            return Ok(ItemOutcome::Applied { without });
        }
        // Earlier decisions are missing. The hub has them.
        let row = self.fetch_missing(now, &mut cached, item.room).await?;
        match self.follow(now, &mut cached, &row, received).await? {
            FollowOutcome::Applied { without } => Ok(ItemOutcome::Applied { without }),
            FollowOutcome::Ahead => Err(FollowFault::Later("the hub lacks earlier decisions".into())),
        }
    }

    async fn receive_welcome(
        &self,
        now: Millis,
        origin: &Domain,
        item: WelcomeItem,
        place: &LanePosition,
    ) -> Result<ItemOutcome, FollowFault> {
        let place = Some(place.clone());
        let mut cached = self.inner.observers.lock(item.room).await;
        if let Some(row) = self.active_row(item.room, None).await? {
            if row.hub != *origin {
                return Ok(ItemOutcome::UnknownRoom);
            }
            let (decided, bundle) = (item.decided.clone(), Some(item.bundle.clone()));
            let received = ReceivedDecision { room: item.room, decided, bundle, place: place.clone() };
            if let FollowOutcome::Applied { without } =
                self.follow(now, &mut cached, &row, received.clone()).await?
            {
                return Ok(ItemOutcome::Applied { without });
            }
            let fetched = self.fetch_missing(now, &mut cached, item.room).await;
            // One of the missing decisions may have removed this relay's last member. Then the room is new again.
            if self.active_row(item.room, None).await?.is_some() {
                return match self.follow(now, &mut cached, &fetched?, received).await? {
                    FollowOutcome::Applied { without } => Ok(ItemOutcome::Applied { without }),
                    FollowOutcome::Ahead => Err(FollowFault::Later("the hub lacks earlier decisions".into())),
                };
            }
        }
        Ok(match self.join_room(now, &mut cached, origin, item, place).await? {
            FollowOutcome::Applied { without } => ItemOutcome::Applied { without },
            FollowOutcome::Ahead => ItemOutcome::UnknownRoom,
        })
    }
}

enum ItemOutcome {
    Applied { without: Vec<posthouse_spec::DeviceId> },
    UnknownRoom,
}
