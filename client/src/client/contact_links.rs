//! Contact links, which say for which account an alias stands before any relay does.

use posthouse_spec::Alias;
use posthouse_spec::contact_link::ContactLink;

use super::Client;
use crate::clock;
use crate::error::ClientError;
use crate::vault::people::{contact_links, contacts};

impl Client {
    /// Pins the alias of a link to its account, on all devices of this account. It needs no relay. A look-up that later
    /// returns another account fails with [`ClientError::UntrustedAccount`].
    ///
    /// # Errors
    /// The vault knows the alias as another account: anybody can write a link, so none replaces a known person. Or the vault
    /// cannot be written.
    pub async fn pin_contact(&self, link: &ContactLink) -> Result<(), ClientError> {
        let own = self.whoami().await?;
        let mut tx = self.0.vault.begin().await?;
        let known = contacts::named(tx.db()?, &link.alias)?.map(|(account, _)| account);
        let known = if link.alias == own.alias { Some(own.account) } else { known };
        if known.is_none() {
            contact_links::put(tx.db()?, link, clock::now())?;
        }
        tx.commit().await?;
        if known.is_some_and(|known| known != link.account) {
            let why = contact_links::OTHER_ACCOUNT.to_owned();
            return Err(ClientError::UntrustedAccount { alias: link.alias.clone(), why });
        }
        self.share_changes();
        Ok(())
    }

    /// Forgets the link for an alias, because it was wrong. An account that was found with it stays pinned.
    ///
    /// # Errors
    /// The vault cannot be written.
    pub async fn forget_contact_link(&self, alias: &Alias) -> Result<(), ClientError> {
        let mut tx = self.0.vault.begin().await?;
        contact_links::forget(tx.db()?, alias, clock::now())?;
        tx.commit().await?;
        self.share_changes();
        Ok(())
    }
}
