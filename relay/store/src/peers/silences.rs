//! Relays that do not answer, and since when. Clients decide by this whether a hub is gone.

use posthouse_spec::{Domain, Millis};

use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::handle::Store;

impl Store {
    /// Returns the time of the first failed contact with a relay since the last good one.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn silent_since(&self, relay: &Domain) -> Result<Option<Millis>, StoreError> {
        let row = Query::new("SELECT since FROM silences WHERE relay = ?")
            .bind(relay.as_str())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("check whether a relay is silent"))?;
        row.map(|row| row.number(0).map(Millis)).transpose()
    }

    /// Records a failed contact. An earlier one stays.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn begin_silence(&self, now: Millis, relay: &Domain) -> Result<(), StoreError> {
        let insert = Query::new("INSERT INTO silences (relay, since) VALUES (?,?) ON CONFLICT DO NOTHING");
        self.change("record a failed contact", insert.bind(relay.as_str()).bind(sql(now.0))).await
    }

    /// Records a good contact.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn end_silence(&self, relay: &Domain) -> Result<(), StoreError> {
        if self.silent_since(relay).await?.is_none() {
            return Ok(());
        }
        let delete = Query::new("DELETE FROM silences WHERE relay = ?").bind(relay.as_str());
        self.change("record a good contact", delete).await
    }
}
