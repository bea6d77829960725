//! Commits whose success means that they are durable.
//!
//! If a commit is cancelled while PostgreSQL waits for the standby, it reports success with a warning, and a fail-over may
//! lose it. sqlx passes warnings only to the log. So a commit runs with a log of its own, in which a warning is an error.

use std::cell::Cell;
use std::sync::LazyLock;

use tracing::instrument::WithSubscriber as _;
use tracing::{Dispatch, Event, Level, Subscriber};
use tracing_subscriber::filter::Targets;
use tracing_subscriber::layer::{Context, Layer, SubscriberExt as _};

use super::error::StoreError;
use super::query::Connection;

tokio::task_local! {
    /// Whether the server has sent a warning during the current commit.
    static WARNED: Cell<bool>;
}

static WARNINGS: LazyLock<Dispatch> = LazyLock::new(|| {
    let warnings = Targets::new().with_target("sqlx::postgres::notice", Level::WARN);
    tracing_subscriber::registry().with(warnings).with(NoteWarning).into()
});

struct NoteWarning;

impl<S: Subscriber> Layer<S> for NoteWarning {
    fn on_event(&self, _: &Event<'_>, _: Context<'_, S>) {
        // This log is only in use within the scope.
        let _ = WARNED.try_with(|warned| warned.set(true));
    }
}

/// Runs a statement that commits on PostgreSQL.
pub(crate) async fn confirmed<T>(
    doing: &'static str,
    statement: impl Future<Output = sqlx::Result<T>>,
) -> Result<T, StoreError> {
    let run = async { (statement.with_subscriber(WARNINGS.clone()).await, WARNED.with(Cell::get)) };
    let why = match WARNED.scope(Cell::new(false), run).await {
        (Ok(done), false) => return Ok(done),
        (Ok(_), true) => "it committed with a warning, perhaps without a standby; see its log".into(),
        (Err(refused @ sqlx::Error::Database(_)), _) => return Err(StoreError::sql(doing)(refused)),
        // Without an answer of the server, the result is unknown.
        (Err(error), _) => error.to_string(),
    };
    Err(StoreError::Unreachable { doing, why })
}

/// Commits the open transaction.
pub(crate) async fn commit(conn: &mut Connection) -> Result<(), StoreError> {
    if conn.is_postgres() {
        // After a failed statement, COMMIT alone would roll back and report success.
        confirmed("commit", conn.script("SELECT 1; COMMIT")).await.map(drop)
    } else {
        conn.script("COMMIT").await.map(drop).map_err(StoreError::sql("commit"))
    }
}
