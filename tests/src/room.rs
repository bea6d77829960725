//! A group as its members see it.

use anyhow::{Context as _, Result, ensure};
use serde_json::Value;

use crate::cli_user::CliUser;

/// A room, and the commands that use it.
#[derive(Debug, Clone)]
pub struct Room {
    id: String,
    name: String,
}

impl Room {
    /// Refers to an existing room.
    #[must_use]
    pub fn of(id: &str, name: &str) -> Self {
        Self { id: id.to_owned(), name: name.to_owned() }
    }

    /// Creates a room. All invited users must become members.
    ///
    /// # Errors
    /// The command fails, or a user does not become a member.
    pub async fn create(owner: &CliUser, name: &str, flags: &[&str], others: &[&CliUser]) -> Result<Self> {
        let mut args = vec!["--timeout", "60", "room", "create", name];
        args.extend(flags);
        args.extend(others.iter().map(|other| other.alias()));
        let lines = owner.ok(&args).await?;
        let created =
            lines.iter().find(|line| line["type"] == "room-created").context("no room was created")?;
        let changes = created["changes"].as_array().context("`room create` reported no changes")?;
        let done = changes.iter().filter(|change| change["state"] == "done").count();
        ensure!(done == others.len(), "not everyone became a member of {name}: {created}");
        Ok(Self::of(created["room"].as_str().context("the room has no id")?, name))
    }

    /// Returns the room's id.
    #[must_use]
    pub fn id(&self) -> &str {
        &self.id
    }

    /// Returns the name with which the room was created.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Sends a text as `person`. The relay must accept it.
    ///
    /// # Errors
    /// The command fails, or the relay has not accepted the text.
    pub async fn say(&self, person: &CliUser, text: &str) -> Result<()> {
        let lines = person.ok(&["--timeout", "60", "send", &self.id, text]).await?;
        let accepted = lines.iter().any(|line| line["type"] == "sent" && line["state"] == "accepted");
        ensure!(accepted, "{} could not write to {}: {lines:?}", person.alias(), self.name);
        Ok(())
    }

    /// Returns all details of the room from a user's vault.
    ///
    /// # Errors
    /// The vault does not contain the room.
    pub async fn show(&self, person: &CliUser) -> Result<Value> {
        self.show_as(person, &self.id).await
    }

    /// Returns all details of the room from a user's vault, looked up by the name that this user
    /// gave it.
    ///
    /// # Errors
    /// The vault does not contain the room.
    pub async fn show_as(&self, person: &CliUser, named: &str) -> Result<Value> {
        let lines = person.ok(&["room", "show", named, "--offline"]).await?;
        lines.into_iter().find(|line| line["type"] == "room-details").context("nothing is shown")
    }

    /// Returns all texts in a user's history, oldest first.
    ///
    /// # Errors
    /// The command cannot be run.
    pub async fn texts(&self, person: &CliUser) -> Result<Vec<String>> {
        let texts = self.lines(person).await?.into_iter().filter(|line| line["kind"] == "text");
        Ok(texts.filter_map(|line| line["text"].as_str().map(str::to_owned)).collect())
    }

    /// Returns all entries in a user's history, oldest first.
    ///
    /// # Errors
    /// The command cannot be run.
    pub async fn lines(&self, person: &CliUser) -> Result<Vec<Value>> {
        let outcome = person.run(&["history", &self.id, "--offline"]).await?;
        Ok(outcome.of_type("message").into_iter().cloned().collect())
    }

    /// Waits until the newest texts in a user's history are `texts`, in this order.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn expect(&self, person: &CliUser, texts: &[&str]) -> Result<()> {
        let there = async || -> Result<bool> { Ok(self.texts(person).await?.ends_with(&owned(texts))) };
        match person.listen_until(&format!("{texts:?} in {}", self.name), there).await {
            Ok(()) => Ok(()),
            Err(error) => Err(error.context(format!("the room has {:?}", self.texts(person).await?))),
        }
    }

    /// Waits until each author's texts in a user's history are the given ones, in order. The order
    /// between different authors does not matter.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn expect_of_each(&self, person: &CliUser, authors: &[(&CliUser, &[&str])]) -> Result<()> {
        let there = async || -> Result<bool> {
            let lines = self.lines(person).await?;
            Ok(authors.iter().all(|(author, texts)| {
                let of =
                    lines.iter().filter(|line| line["kind"] == "text" && line["sender"] == author.alias());
                of.filter_map(|line| line["text"].as_str()).eq(texts.iter().copied())
            }))
        };
        match person.listen_until(&format!("what each wrote in {}", self.name), there).await {
            Ok(()) => Ok(()),
            Err(error) => Err(error.context(format!("the room has {:?}", self.texts(person).await?))),
        }
    }

    /// Waits until the texts in a user's history are exactly `texts`, in this order.
    ///
    /// # Errors
    /// The texts do not arrive, or there are others.
    pub async fn expect_all(&self, person: &CliUser, texts: &[&str]) -> Result<()> {
        self.expect(person, texts).await?;
        let all = self.texts(person).await?;
        ensure!(all == owned(texts), "{} has more than {texts:?}: {all:?}", person.alias());
        Ok(())
    }

    /// Waits until a user's history contains a system message of this kind.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn expect_news(&self, person: &CliUser, news: &str) -> Result<()> {
        let told = async || -> Result<bool> {
            Ok(self.lines(person).await?.iter().any(|line| line["news"]["news"] == news))
        };
        person.listen_until(&format!("the system message `{news}` in {}", self.name), told).await
    }

    /// Returns the entry with this text in its current state from a user's history.
    ///
    /// # Errors
    /// The history does not contain it.
    pub async fn line(&self, person: &CliUser, text: &str) -> Result<Value> {
        let lines = self.lines(person).await?;
        let found = lines.iter().find(|line| line["text"] == text).cloned();
        found.with_context(|| format!("{} has no `{text}`: {lines:?}", person.alias()))
    }

    /// Returns the number that refers to the message with this text in a user's vault.
    ///
    /// # Errors
    /// The history does not contain it.
    pub async fn number(&self, person: &CliUser, text: &str) -> Result<String> {
        Ok(self.line(person, text).await?["local"].to_string())
    }

    /// Waits until an entry in a user's history fulfils `is`.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn until_line(&self, person: &CliUser, what: &str, is: impl Fn(&Value) -> bool) -> Result<()> {
        let so = async || -> Result<bool> { Ok(self.lines(person).await?.iter().any(&is)) };
        person.listen_until(&format!("{what} in {}", self.name), so).await
    }

    /// Waits until a text has disappeared from a user's history.
    ///
    /// # Errors
    /// The text does not disappear in time.
    pub async fn until_gone(&self, person: &CliUser, text: &str) -> Result<()> {
        let gone = async || -> Result<bool> { Ok(self.texts(person).await?.iter().all(|said| said != text)) };
        person.listen_until(&format!("`{text}` to disappear from {}", self.name), gone).await
    }

    /// Waits until the room's details in a user's vault fulfil `is`.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn until(&self, person: &CliUser, what: &str, is: impl Fn(&Value) -> bool) -> Result<()> {
        let so = async || -> Result<bool> {
            let outcome = person.run(&["room", "show", &self.id, "--offline"]).await?;
            Ok(outcome.of_type("room-details").first().is_some_and(|shown| is(shown)))
        };
        person.listen_until(&format!("{what} in {}", self.name), so).await
    }

    /// Waits until `alias` is a member in a user's vault.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn await_member(&self, person: &CliUser, alias: &str) -> Result<()> {
        let what = format!("{alias} as a member");
        self.until(person, &what, |shown| member(shown, alias).is_some() && shown["state"] == "active").await
    }

    /// Waits until the account of `member` is a member in a user's vault, under any alias.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn await_account(&self, person: &CliUser, member: &CliUser) -> Result<()> {
        let who = member.ok(&["whoami"]).await?;
        let account = who.first().context("the vault has no account")?["account"].clone();
        let there = |shown: &Value| {
            let people = shown["people"].as_array();
            people.is_some_and(|people| people.iter().any(|listed| listed["account"] == account))
        };
        self.until(person, &format!("{} as a member", member.alias()), there).await
    }

    /// Waits until the room's epoch in a user's vault is at least that in another user's vault.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn await_epoch_of(&self, person: &CliUser, other: &CliUser) -> Result<()> {
        let shown = other.ok(&["room", "show", &self.id, "--offline"]).await?;
        let there = shown.first().and_then(|shown| shown["epoch"].as_u64()).context("a room has an epoch")?;
        let is = |shown: &Value| shown["epoch"].as_u64() >= Some(there);
        self.until(person, &format!("epoch {there}"), is).await
    }

    /// Waits until `alias` is no longer a member in a user's vault.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn await_gone(&self, person: &CliUser, alias: &str) -> Result<()> {
        self.until(person, &format!("{alias} to be gone"), |shown| member(shown, alias).is_none()).await
    }

    /// Waits until `alias` has a role in a user's vault.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn await_role(&self, person: &CliUser, alias: &str, role: &str) -> Result<()> {
        let what = format!("{alias} to be {role}");
        self.until(person, &what, |shown| member(shown, alias).is_some_and(|listed| listed["role"] == role))
            .await
    }

    /// Waits until the room is in a state in a user's vault.
    ///
    /// # Errors
    /// This does not happen in time.
    pub async fn await_state(&self, person: &CliUser, state: &str) -> Result<()> {
        self.until(person, &format!("the state {state}"), |shown| shown["state"] == state).await
    }
}

fn member<'a>(shown: &'a Value, alias: &str) -> Option<&'a Value> {
    shown["people"].as_array()?.iter().find(|listed| listed["alias"] == alias)
}

fn owned(texts: &[&str]) -> Vec<String> {
    texts.iter().map(|text| (*text).to_owned()).collect()
}
