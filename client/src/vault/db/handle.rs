//! Owns the connection, and lends it to another thread for work that takes long or waits for the disk.

use std::sync::Arc;

use parking_lot::Mutex;
use rusqlite::Connection;

use crate::error::VaultError;

/// An open database.
pub(crate) struct Database {
    /// `None` while the connection is lent, and after it was closed.
    connection: Option<Connection>,
    /// The place from which blocking work uses the connection. Each call has a new one, so work whose caller was cancelled cannot
    /// begin after a later statement.
    lent: Option<Arc<Mutex<Option<Connection>>>>,
}

impl From<Connection> for Database {
    fn from(connection: Connection) -> Self {
        Self { connection: Some(connection), lent: None }
    }
}

impl Database {
    /// Returns the connection. If the caller of [`Database::blocking`] was cancelled, this waits for work that has already begun.
    pub(crate) fn connection(&mut self) -> Result<&mut Connection, VaultError> {
        if let Some(lent) = self.lent.take() {
            self.connection = lent.lock().take();
        }
        self.connection.as_mut().ok_or_else(|| VaultError::Sql("it was closed".to_owned()))
    }

    /// Runs `work` in a thread for blocking work.
    pub(crate) async fn blocking(
        &mut self,
        work: impl FnOnce(&mut Connection) -> Result<(), VaultError> + Send + 'static,
    ) -> Result<(), VaultError> {
        self.connection()?;
        self.lend(|connection| connection.as_mut().map_or(Ok(()), work)).await
    }

    /// Closes the database, unless it is closed already.
    pub(crate) async fn close(&mut self) -> Result<(), VaultError> {
        if self.connection().is_err() {
            return Ok(());
        }
        self.lend(|connection| {
            connection.take().map_or(Ok(()), Connection::close).map_err(|(_, error)| error.into())
        })
        .await
    }

    async fn lend(
        &mut self,
        work: impl FnOnce(&mut Option<Connection>) -> Result<(), VaultError> + Send + 'static,
    ) -> Result<(), VaultError> {
        let lent = Arc::clone(self.lent.insert(Arc::new(Mutex::new(self.connection.take()))));
        let done = crate::blocking::run(move || work(&mut lent.lock()));
        done.await.map_err(|error| VaultError::Sql(error.to_string()))?
    }
}

impl Drop for Database {
    /// Waits for blocking work. It would crash if it ran while the process exits, when SQLCipher has freed its memory.
    fn drop(&mut self) {
        let _ = self.connection();
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;

    use super::*;

    #[test]
    fn a_cancelled_commit_does_not_commit_the_next_transaction() {
        let runtime = tokio::runtime::Builder::new_current_thread().max_blocking_threads(1).build().unwrap();
        runtime.block_on(async {
            let mut db = Database::from(Connection::open_in_memory().unwrap());
            let (release, released) = std::sync::mpsc::channel::<()>();
            assert!(crate::blocking::run(move || released.recv()).now_or_never().is_none());
            db.connection().unwrap().execute_batch("BEGIN").unwrap();
            assert!(db.blocking(|db| Ok(db.execute_batch("COMMIT")?)).now_or_never().is_none());
            db.connection().unwrap().execute_batch("ROLLBACK; BEGIN").unwrap();
            drop(release);
            crate::blocking::run(|| ()).await.unwrap();
            db.connection().unwrap().execute_batch("ROLLBACK").expect("the transaction is still open");
        });
    }
}
