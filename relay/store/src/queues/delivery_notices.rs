//! Notices about messages that could not be delivered after they were acknowledged.
//!
//! A message of another relay may expire in a mailbox here, or may be refused after it was
//! deferred. Then its mark is sent back to the origin, which decrypts the mark and notifies the
//! sender.

use posthouse_crypto::mark::Marked;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::cbor::{Octets, Text};
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::{Failure, NoticeDelivery};
use posthouse_spec::envelope::{Item, LaneClass, Undelivered, UndeliveredItem};
use posthouse_spec::peer::deliver::ItemRefusal;
use posthouse_spec::{AccountId, Cbor as _, DeviceId, Domain, Epoch, Millis, Number, RoomId};

use super::inbound::PlaceOutcome;
use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::items::{ItemKind, NewItem, Submitter};
use crate::engine::parts::changes::Change;
use crate::engine::parts::layout::Part;
use crate::engine::query::Query;
use crate::engine::tx::Tx;

impl Tx {
    /// Returns the encrypted mark of a local device's message.
    pub(crate) fn message_mark(&self, room: &RoomId, submitter: Submitter) -> Option<Vec<u8>> {
        let marked = Marked { device: submitter.device.unsigned_abs(), number: submitter.number.0 };
        self.mark_key.seal(room, marked, &mut rand::rng())
    }

    /// Reports an undelivered message to its origin.
    pub(crate) async fn report_undelivered(
        &mut self,
        now: Millis,
        origin: &Domain,
        room: RoomId,
        mark: &[u8],
        what: Undelivered,
        detail: &str,
    ) -> Result<(), StoreError> {
        let Ok(mark) = Octets::new(mark.to_vec()) else { return Ok(()) };
        let report = UndeliveredItem { room, mark, what, detail: Text::clipped(detail) };
        let body = Item::Undelivered(report).to_cbor().into();
        let item = self.local_item(now, ItemKind::Lane, room, Epoch(0), body);
        if self.layout.is_shard() {
            self.tell(Part::OWNER, Change::Outgoing { item, relays: vec![origin.clone()], sender: None });
            return Ok(());
        }
        let id = self.add_item(item);
        self.send(origin, LaneClass::Messages, id).await
    }

    /// Receives such a report from another relay and notifies the sender, once for each message and
    /// relay.
    pub(crate) async fn receive_undelivered(
        &mut self,
        now: Millis,
        relay: &Domain,
        report: UndeliveredItem,
    ) -> Result<PlaceOutcome, StoreError> {
        let Some(marked) = self.mark_key.open(&report.room, &report.mark) else {
            return Ok(PlaceOutcome::Refused(
                ItemRefusal::Invalid,
                "this relay has not created the mark for a message in that room".into(),
            ));
        };
        let first =
            Query::new("INSERT INTO words (relay, mark, created) VALUES (?,?,?) ON CONFLICT DO NOTHING")
                .bind(relay.as_str())
                .bind(&report.mark[..])
                .bind(sql(now.0))
                .execute(self.conn.tx().await?)
                .await
                .map_err(StoreError::sql("store the report of a relay"))?
                .rows_affected();
        if first == 0 {
            return Ok(PlaceOutcome::Done);
        }
        let failure = match report.what {
            Undelivered::Expired => Failure::Expired,
            Undelivered::Refused => Failure::Refused,
            Undelivered::Lost => Failure::Lost,
        };
        let submitter = Submitter { device: sql(marked.device), number: Number(marked.number) };
        tracing::info!(
            %relay, room = %report.room, what = %report.what, "a message did not reach all devices"
        );
        self.notify_sender(now, submitter, report.room, relay.clone(), failure, report.detail.as_str())
            .await?;
        Ok(PlaceOutcome::Done)
    }

    /// Notifies a local sender that a message was not delivered.
    pub(crate) async fn notify_sender(
        &mut self,
        now: Millis,
        submitter: Submitter,
        room: RoomId,
        relay: Domain,
        failure: Failure,
        detail: &str,
    ) -> Result<(), StoreError> {
        let notice =
            NoticeDelivery { room, number: submitter.number, relay, failure, detail: Text::clipped(detail) };
        let item = self.encoded_delivery(now, room, Delivery::Notice(notice).to_cbor().into());
        self.deliver_to_row(submitter.device, item).await
    }

    /// Delivers an item to the local device with this row.
    pub(crate) async fn deliver_to_row(&mut self, device: i64, item: NewItem) -> Result<(), StoreError> {
        let query = Query::new("SELECT account, device FROM devices WHERE id = ?").bind(device);
        let Some(row) = self.rows("find the sender of a message", query).await?.pop() else {
            if self.layout.is_shard() {
                self.tell(Part::OWNER, Change::Notice { device, item });
            }
            return Ok(());
        };
        let who = MailboxKey {
            account: row.fixed(0, AccountId::from_slice)?,
            device: row.fixed(1, DeviceId::from_slice)?,
        };
        self.deliver_all(vec![who], item).await
    }
}
