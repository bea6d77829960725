//! Cards: small encrypted messages to an account outside of any room. Strangers may send them, so
//! the number that waits for a device is limited.
//!
//! A join request also goes to the other admins of the group, so that it does not wait for the creator of the invite link.

use std::collections::BTreeMap;

use bytes::Bytes;
use posthouse_crypto::link_tag;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::CardDelivery;
use posthouse_spec::envelope::{CardItem, Item, LaneClass};
use posthouse_spec::peer::deliver::ItemRefusal;
use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Cbor, DeviceId, Domain, Epoch, Millis, RoomId};

use crate::engine::error::StoreError;
use crate::engine::items::{ItemKind, NO_ROOM};
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::queues::inbound::PlaceOutcome;
use crate::types::LaneId;

/// Maximum cards that wait for one device.
pub(crate) const MAX_CARDS: u64 = 256;
/// Maximum number of other admins who get a copy of a join request.
const MAX_COPIES: usize = 16;

/// Result of sending a card.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CardOutcome {
    /// The card was delivered or put on a lane.
    Taken,
    /// The account is unknown at this relay.
    UnknownAccount,
    /// Too many cards wait for the account, or too many messages for its relay.
    Full,
}

impl Store {
    /// Delivers a card to a local account, or sends it to the relay of the account.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn leave_card(
        &self,
        now: Millis,
        home: &Domain,
        item: CardItem,
    ) -> Result<CardOutcome, StoreError> {
        let home = home.clone();
        self.write(move |tx| {
            Box::pin(async move {
                if home != tx.own {
                    return tx.send_card(now, home, item).await;
                }
                let own = tx.own.clone();
                Ok(match tx.place_card(now, &own, item).await? {
                    PlaceOutcome::Done => CardOutcome::Taken,
                    PlaceOutcome::Refused(ItemRefusal::Quota, _) => CardOutcome::Full,
                    PlaceOutcome::Refused(..) => CardOutcome::UnknownAccount,
                })
            })
        })
        .await
    }
}

impl Tx {
    async fn send_card(
        &mut self,
        now: Millis,
        peer: Domain,
        item: CardItem,
    ) -> Result<CardOutcome, StoreError> {
        let body: Bytes = Item::Card(item).to_cbor().into();
        let lane = LaneId { peer, class: LaneClass::Messages };
        let quota = self.outbox_quota.without_reserve();
        if !quota.admits(self.lane(&lane).await?.backlog(), body.len() as u64) {
            return Ok(CardOutcome::Full);
        }
        let item = self.local_item(now, ItemKind::Lane, NO_ROOM, Epoch(0), body);
        let id = self.add_item(item);
        self.send(&lane.peer, lane.class, id).await?;
        Ok(CardOutcome::Taken)
    }

    /// Delivers a card to a local account, and copies of a join request to the group's other admins.
    pub(crate) async fn place_card(
        &mut self,
        now: Millis,
        origin: &Domain,
        mut item: CardItem,
    ) -> Result<PlaceOutcome, StoreError> {
        let mut is_copied = false;
        // The copies have no tag, so that no relay copies them again.
        if let Some(tag) = item.tag.take() {
            for (account, home) in Box::pin(self.other_admins(item.account, &tag)).await? {
                let copy = CardItem { account, ..item.clone() };
                is_copied |= if home == self.own {
                    matches!(self.deliver_card(now, origin, copy).await?, PlaceOutcome::Done)
                } else {
                    self.send_card(now, home, copy).await? == CardOutcome::Taken
                };
            }
        }
        let outcome = self.deliver_card(now, origin, item).await?;
        Ok(if is_copied { PlaceOutcome::Done } else { outcome })
    }

    /// Returns the other admins who may add members to the room of an invite link, with their home relays, owners first. Returns
    /// none unless the link's creator is such an admin.
    async fn other_admins(
        &mut self,
        creator: AccountId,
        tag: &[u8],
    ) -> Result<Vec<(AccountId, Domain)>, StoreError> {
        let rows = Query::new(
            "SELECT DISTINCT room FROM members WHERE account = ? AND to_epoch IS NULL LIMIT 10000",
        )
        .bind(creator.as_bytes().as_slice())
        .fetch_all(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("find an account's rooms"))?;
        let rooms: Vec<RoomId> =
            rows.iter().map(|row| row.fixed(0, RoomId::from_slice)).collect::<Result<_, _>>()?;
        let Some(room) = rooms.into_iter().find(|room| link_tag(&creator, room).as_slice() == tag) else {
            return Ok(Vec::new());
        };
        let Some(entry) = self.room(room).await?.filter(|entry| entry.active && !entry.closed) else {
            return Ok(Vec::new());
        };
        let context = &entry.context;
        let may_admit = |account: &AccountId| context.role(account) >= context.policy.add.max(Role::Admin);
        if !may_admit(&creator) {
            return Ok(Vec::new());
        }
        let mut homes: BTreeMap<AccountId, Domain> = BTreeMap::new();
        for member in entry.roster.entries() {
            if member.account != creator && may_admit(&member.account) {
                homes.insert(member.account, member.home.clone());
            }
        }
        let admins = context.owners.iter().chain(context.admins.iter());
        Ok(admins.filter_map(|account| homes.remove_entry(account)).take(MAX_COPIES).collect())
    }

    /// Delivers a card to those devices of an account that have space for it.
    async fn deliver_card(
        &mut self,
        now: Millis,
        origin: &Domain,
        item: CardItem,
    ) -> Result<PlaceOutcome, StoreError> {
        let devices = self.devices_of(&item.account).await?;
        if devices.is_empty() {
            return Ok(PlaceOutcome::Refused(
                ItemRefusal::NoRecipient,
                "the account is unknown at this relay".to_owned(),
            ));
        }
        let mut open = Vec::with_capacity(devices.len());
        for who in devices {
            if self.backlog_in(&who, NO_ROOM, MAX_CARDS).await?.items < MAX_CARDS {
                open.push(who);
            }
        }
        if open.is_empty() {
            let why = "too many cards are queued for that account".to_owned();
            return Ok(PlaceOutcome::Refused(ItemRefusal::Quota, why));
        }
        let card = CardDelivery { origin: origin.clone(), sealed: item.sealed, received: now };
        let new = self.encoded_delivery(now, NO_ROOM, Delivery::Card(card).to_cbor().into());
        if item.silent == Some(true) {
            self.deliver_silently(open, new).await?;
        } else {
            self.wake_for(&open, &new, None);
            self.deliver_all(open, new).await?;
        }
        Ok(PlaceOutcome::Done)
    }

    async fn devices_of(&mut self, account: &AccountId) -> Result<Vec<MailboxKey>, StoreError> {
        let rows = Query::new("SELECT device FROM devices WHERE account = ? AND active = 1")
            .bind(account.as_bytes().as_slice())
            .fetch_all(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("find an account's devices"))?;
        rows.iter()
            .map(|row| Ok(MailboxKey { account: *account, device: row.fixed(0, DeviceId::from_slice)? }))
            .collect()
    }
}
