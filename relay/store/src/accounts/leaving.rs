//! How people leave: deactivation, the end of a guest's stay, and the release of a name.

use posthouse_spec::{AccountId, AliasName, Millis};

use super::deletions::Deletion;
use crate::engine::columns::sql;
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::people::person::{Person, PersonConflict, PersonKey, select};

/// Time in which deactivations count together, milliseconds: an hour.
const WINDOW_MS: u64 = 60 * 60 * 1000;
/// Number of accounts that a provider can always suspend in that time.
const ALWAYS_PERMITTED: u64 = 5;
/// Beyond that, it can suspend one of so many accounts.
const ONE_IN: u64 = 10;

impl Store {
    /// Deactivates a person at the request of a provider. A fault there can hit everybody, so the suspension is held for the operator
    /// if there are too many. The caller closes the connections if [`Person::has_left`].
    pub async fn deactivate_person(
        &self,
        now: Millis,
        id: &str,
    ) -> Result<Result<Person, PersonConflict>, StoreError> {
        let id = id.to_owned();
        self.write(move |tx| {
            Box::pin(async move {
                let Some(before) = tx.person(PersonKey::Id(&id)).await? else {
                    return Ok(Err(PersonConflict::Unknown));
                };
                if before.deactivated.is_some() {
                    return Ok(Ok(before));
                }
                tx.rows(
                    "revoke an invitation",
                    Query::new("DELETE FROM invites WHERE person = ?").bind(id.as_str()),
                )
                .await?;
                let held = before.account.is_some() && tx.are_too_many_leaving(now).await?;
                let person = Person { deactivated: Some(now), held, ..before.clone() };
                tx.put_person(Some(before), person).await
            })
        })
        .await
    }

    /// Deactivates the guests whose stay is over. Returns their accounts.
    pub async fn expire_guests(&self, now: Millis) -> Result<Vec<AccountId>, StoreError> {
        let mut accounts = Vec::new();
        for row in self
            .rows("list the guests", select("guest_until <= ? AND deactivated IS NULL").bind(sql(now.0)))
            .await?
        {
            let id = Person::read(&row)?.id;
            let expired = self
                .edit_person(&id, move |guest| (guest.deactivated, guest.removed) = (Some(now), Some(now)))
                .await?;
            accounts.extend(expired.ok().and_then(|guest| guest.account));
        }
        Ok(accounts)
    }

    /// Deletes the people who were removed before a time, with their accounts. An account that the operator has restored stays.
    pub async fn delete_removed_people(&self, now: Millis, before: Millis) -> Result<(), StoreError> {
        let query = select("deactivated IS NOT NULL AND held = 0 AND removed <= ?").bind(sql(before.0));
        for row in self.rows("list the removed people", query).await? {
            let person = Person::read(&row)?;
            match person.account {
                Some(account) if self.suspension(&account).await?.is_none() => {}
                Some(account) => drop(self.delete_account(now, &account, Deletion::default()).await?),
                None => drop(self.delete_person(&person.id).await?),
            }
        }
        Ok(())
    }

    /// Deletes a person who has no account. Returns `false` if they have one.
    pub async fn delete_person(&self, id: &str) -> Result<bool, StoreError> {
        let id = id.to_owned();
        self.write(move |tx| {
            Box::pin(async move {
                if tx.person(PersonKey::Id(&id)).await?.is_some_and(|person| person.account.is_some()) {
                    return Ok(false);
                }
                tx.forget_person(&id).await.map(|()| true)
            })
        })
        .await
    }

    /// Deletes an account as the operator, and reserves its name for the next account of its person, who keeps their teams. The
    /// deleted account is then listed under its id. Returns `None` if it is unknown, or was released before.
    pub async fn release_name(&self, now: Millis, id: AccountId) -> Result<Option<Person>, StoreError> {
        let Some(account) = self.account(&id).await? else { return Ok(None) };
        let released = self
            .write(move |tx| {
                Box::pin(async move {
                    let doing = "release a name";
                    let alias = |text: &'static str| {
                        Query::new(text).bind(id.to_string()).bind(id.as_bytes().as_slice())
                    };
                    let Some(row) = tx
                        .rows(doing, alias("SELECT name FROM aliases WHERE name <> ? AND account = ?"))
                        .await?
                        .pop()
                    else {
                        return Ok(None);
                    };
                    let name: AliasName =
                        row.text(0)?.parse().map_err(|_| StoreError::damaged("an invalid alias"))?;
                    tx.rows(
                        doing,
                        Query::new("UPDATE people SET account = NULL WHERE account = ?")
                            .bind(id.as_bytes().as_slice()),
                    )
                    .await?;
                    tx.delete_account(now, &account, None).await?;
                    tx.rows(doing, alias("UPDATE aliases SET name = ? WHERE account = ?")).await?;
                    match tx.person(PersonKey::Name(name.as_str())).await? {
                        None => Ok(tx.put_person(None, Person::new(name)).await?.ok()),
                        kept => Ok(kept),
                    }
                })
            })
            .await?;
        self.checkpoint().await;
        Ok(released)
    }
}

impl Tx {
    async fn are_too_many_leaving(&mut self, now: Millis) -> Result<bool, StoreError> {
        let doing = "count who has left";
        let left = Query::new(
            "SELECT count(*) FROM people WHERE deactivated > ? AND account IS NOT NULL AND guest_until IS NULL",
        );
        let left = self
            .rows(doing, left.bind(sql(now.0.saturating_sub(WINDOW_MS))))
            .await?
            .first()
            .map_or(Ok(0), |row| row.number(0))?;
        let enough = Query::new("SELECT 1 FROM people WHERE account IS NOT NULL LIMIT 1 OFFSET ?")
            .bind(sql((left + 1) * ONE_IN - 1));
        Ok(left >= ALWAYS_PERMITTED && self.rows(doing, enough).await?.is_empty())
    }
}
