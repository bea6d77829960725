//! How many rooms each account has created. Only the number is stored, not which rooms they are.

use posthouse_spec::AccountId;

use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;

impl Store {
    /// Returns the number of rooms that an account has created at this relay.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn created_rooms(&self, account: &AccountId) -> Result<u64, StoreError> {
        let query = Query::new("SELECT created_rooms FROM accounts WHERE account = ?")
            .bind(account.as_bytes().as_slice());
        self.rows("count the rooms of an account", query).await?.first().map_or(Ok(0), |row| row.number(0))
    }
}

impl Tx {
    /// Counts a new room for its founder.
    pub(crate) async fn count_created_room(&mut self, founder: &AccountId) -> Result<(), StoreError> {
        let query = Query::new("UPDATE accounts SET created_rooms = created_rooms + 1 WHERE account = ?")
            .bind(founder.as_bytes().as_slice());
        self.rows("count a new room", query).await.map(drop)
    }
}
