//! Neighbours: relays that share a room with this one.

use posthouse_spec::Domain;

use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::handle::Store;

/// Runs for every claim of key packages, so it must not scan a table.
const IS_NEIGHBOUR: &str = "SELECT EXISTS (SELECT 1 FROM members WHERE to_epoch IS NULL AND home = ?1) \
     OR EXISTS (SELECT 1 FROM rooms WHERE active = 1 AND hub = ?1)";

impl Store {
    /// Returns the relays that share a room with this one, or for which items wait.
    ///
    /// # Errors
    /// The database cannot be read or written.
    pub async fn neighbours(&self) -> Result<Vec<Domain>, StoreError> {
        let rows = Query::new(
            "SELECT home FROM members WHERE to_epoch IS NULL AND home <> ?1 \
             UNION SELECT hub FROM rooms WHERE active = 1 AND hub <> ?1 \
             UNION SELECT peer FROM lanes WHERE EXISTS (SELECT 1 FROM outbox WHERE outbox.lane = lanes.id)",
        )
        .bind(self.domain().as_str())
        .fetch_all(self.settled().await?)
        .await
        .map_err(StoreError::sql("list the relays that share rooms"))?;
        rows.iter().map(|row| row.domain(0)).collect()
    }

    /// Checks whether another relay shares a room with this one.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn is_neighbour(&self, relay: &Domain) -> Result<bool, StoreError> {
        let row = Query::new(IS_NEIGHBOUR)
            .bind(relay.as_str())
            .fetch_one(self.readers())
            .await
            .map_err(StoreError::sql("check whether a relay shares a room"))?;
        Ok(row.number(0)? != 0)
    }
}

#[cfg(test)]
mod tests {
    use sqlx::AssertSqlSafe;

    use super::*;
    use crate::StoreCallbacks;

    #[tokio::test]
    async fn the_neighbour_query_scans_no_table() {
        let folder = tempfile::tempdir().unwrap();
        let own = "a.example".parse().unwrap();
        let store = Store::open(folder.path(), &own, "main", StoreCallbacks::none()).await.unwrap();
        let plan = AssertSqlSafe(format!("EXPLAIN QUERY PLAN {IS_NEIGHBOUR}"));
        let rows = Query::new(plan).bind("b.example").fetch_all(store.readers()).await.unwrap();
        let steps: Vec<String> = rows.iter().map(|row| row.text(3).unwrap().to_owned()).collect();
        let scans = |step: &&String| step.starts_with("SCAN") && !step.contains("CONSTANT ROW");
        assert_eq!(steps.iter().find(scans), None, "{steps:?}");
        store.close().await;
    }
}
