//! Connects a new account with its person.

use posthouse_spec::{AccountId, AliasName, Millis};

use super::person::{Person, PersonKey};
use crate::engine::error::StoreError;
use crate::engine::query::Query;
use crate::engine::tx::Tx;

/// A day, milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// What an invitation, a code or a sign-in says about somebody who registers.
#[derive(Debug, Default)]
pub(crate) struct Newcomer {
    /// The person for whom the name is reserved.
    pub(crate) person: Option<Person>,
    pub(crate) sign_in: Option<String>,
    pub(crate) full_name: String,
    pub(crate) teams: Vec<String>,
    pub(crate) guest_days: Option<u32>,
}

impl Tx {
    /// Gives a new account to its person. What the operator has entered for them stays.
    pub(crate) async fn welcome_newcomer(
        &mut self,
        now: Millis,
        account: AccountId,
        name: &AliasName,
        new: Newcomer,
    ) -> Result<(), StoreError> {
        let mut person = new.person.clone().unwrap_or_else(|| Person::new(name.clone()));
        person.account = Some(account);
        if let Some(sign_in) = new.sign_in
            && self.person(PersonKey::SignIn(&sign_in)).await?.is_none()
        {
            person.sign_in.get_or_insert(sign_in);
        }
        if person.full_name.is_empty() {
            person.full_name = new.full_name;
        }
        person.guest_until =
            new.guest_days.map(|days| now.after(u64::from(days) * DAY_MS)).or(person.guest_until);
        let person = self
            .put_person(new.person, person)
            .await?
            .map_err(|conflict| StoreError::damaged(conflict.to_string()))?;
        // A further link would work again when the name is released.
        self.rows("use an invite token", Query::new("DELETE FROM invites WHERE person = ?").bind(&person.id))
            .await?;
        self.join_teams(&person.id, &new.teams).await
    }
}
