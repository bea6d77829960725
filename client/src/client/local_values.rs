//! Values that a program keeps in the vault for itself.

use super::Client;
use crate::error::ClientError;
use crate::vault::account::local_values;

impl Client {
    /// Returns what [`Client::set_local_value`] has stored under a name.
    ///
    /// # Errors
    /// The vault cannot be read.
    pub async fn local_value(&self, name: &str) -> Result<Option<String>, ClientError> {
        Ok(local_values::find(self.0.vault.read().await?.db()?, name)?)
    }

    /// Stores a value, encrypted like the rest of the vault. It reaches neither other devices nor backups. An empty value
    /// deletes the name. All programs share the names, so begin yours with the name of your program.
    ///
    /// # Errors
    /// The vault cannot be written.
    pub async fn set_local_value(&self, name: &str, value: &str) -> Result<(), ClientError> {
        let mut tx = self.0.vault.begin().await?;
        local_values::put(tx.db()?, name, value)?;
        Ok(tx.commit().await?)
    }
}
