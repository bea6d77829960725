//! What the handshake of a connection reads, in one statement.

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::{AccountId, DeviceId, SlotChange};

use super::sessions::is_shut;
use crate::engine::error::StoreError;
use crate::engine::lookup::LookupStatement;
use crate::engine::rows::Batch;
use crate::handle::Store;
use crate::queues::slots::visible;
use crate::types::Greeting;

const GREETINGS: LookupStatement<MailboxKey, Greeting> = LookupStatement {
    batch: Batch {
        head: concat!(
            "SELECT column1, column2, (SELECT count(*) FROM suspensions WHERE account = column1) + \
             (SELECT count(*) FROM devices d WHERE d.account = column1 AND d.device = column2 AND d.active = 1 AND ",
            is_shut!(),
            "), (SELECT coalesce(max(s.change), 0) ",
            visible!("wanted.column1", "wanted.column2", "0"),
            "), (SELECT coalesce(n.name, a.name) FROM aliases a LEFT JOIN next_names n ON n.account = a.account \
             WHERE a.account = column1) FROM (VALUES"
        ),
        row: "(?,?)",
        tail: ") AS wanted",
        doing: "look up a device that connects",
    },
    bind: |query, who| query.bind(who.account.as_bytes().as_slice()).bind(who.device.as_bytes().as_slice()),
    read: |row| {
        let who = MailboxKey {
            account: row.fixed(0, AccountId::from_slice)?,
            device: row.fixed(1, DeviceId::from_slice)?,
        };
        let name = row.text_or_null(4)?.map(|name| name.parse()).transpose();
        let name = name.map_err(|_| StoreError::damaged("an invalid alias"))?;
        Ok((who, Greeting { is_barred: row.number(2)? > 0, last_slot: SlotChange(row.number(3)?), name }))
    },
};

impl Store {
    /// Returns the state of a device that connects.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn greeting(&self, who: MailboxKey) -> Result<Greeting, StoreError> {
        Ok(self.lookups().greetings.find(self.readers(), &GREETINGS, who).await?.unwrap_or_default())
    }
}
