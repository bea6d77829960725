//! Table of facts about conversations: the message timer and pinned messages. The newest fact of
//! each subject wins, in whatever order they arrive.

use posthouse_spec::MessageId;

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};
use crate::vault::messages::retention::ConversationId;

/// Subject of a fact.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Subject {
    /// Time after which messages disappear.
    Timer,
    /// Whether a message is pinned.
    Pin(MessageId),
    /// Whether members who move need an admin.
    Readmission,
}

impl Subject {
    pub(super) fn name(&self) -> String {
        match self {
            Self::Timer => "timer".to_owned(),
            Self::Readmission => "readmission".to_owned(),
            // The SQL queries for messages build the same text.
            Self::Pin(message) => format!("pin/{message}"),
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct FactRow {
    pub(crate) version: u64,
    /// Id of the message that contained the fact.
    pub(crate) id: MessageId,
    /// Seconds for a timer, 1 for a pinned message.
    pub(crate) value: Option<u64>,
}

/// Returns the fact about a subject.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    within: &ConversationId,
    subject: &Subject,
) -> Result<Option<FactRow>, VaultError> {
    let row = sql::query("SELECT * FROM facts WHERE conversation = ? AND subject = ?")
        .bind(within.id())
        .bind(subject.name())
        .fetch_optional(db)
        .await?;
    row.map(|row| {
        Ok(FactRow {
            version: number(&row, "version")?,
            id: id(&row, "id", MessageId::from_slice)?,
            value: row.try_get::<Option<i64>, _>("value")?.map(i64::unsigned_abs),
        })
    })
    .transpose()
}

/// Stores a fact, if it is newer than the stored one. Returns whether it is.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    within: &ConversationId,
    subject: &Subject,
    fact: &FactRow,
) -> Result<bool, VaultError> {
    let done = sql::query(
        "INSERT INTO facts (conversation, subject, version, id, value) VALUES (?, ?, ?, ?, ?)
         ON CONFLICT (conversation, subject) DO UPDATE
             SET version = excluded.version, id = excluded.id, value = excluded.value
             WHERE (excluded.version, excluded.id) > (version, id)",
    )
    .bind(within.id())
    .bind(subject.name())
    .bind(int(fact.version))
    .bind(fact.id.as_bytes().as_slice())
    .bind(fact.value.map(int))
    .execute(db)
    .await?;
    Ok(done.rows_affected() > 0)
}
