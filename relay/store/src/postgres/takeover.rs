//! The takeover of the store by the node that has the lease.

use sqlx::ConnectOptions as _;
use sqlx::postgres::PgPoolOptions;

use super::lease::Lease;
use super::{schema, store_keys};
use crate::engine::commit::commit;
use crate::engine::error::StoreError;
use crate::engine::journal::Journal;
use crate::engine::open::{Opened, take_over_queues};
use crate::engine::query::{Connection, Query, Readers};
use crate::engine::tx::SharedQueues;

/// Maximum number of connections for reading.
const READERS: u32 = 8;
/// The same for a shard, of which one server may have many.
const SHARD_READERS: u32 = 4;
/// Name of the writer's connection at the server.
const WRITER: &str = "posthouse-relay writer";

/// Raises the fence, and continues where the former owner has stopped. All of it is one transaction. Its commit waits for
/// a standby, which then also has everything that the former owner wrote without an answer.
pub(crate) async fn open(lease: &Lease) -> Result<Opened, StoreError> {
    let failed = || StoreError::sql("take over the store");
    let mut writer = Connection::Postgres(
        lease.server.clone().application_name(WRITER).connect().await.map_err(failed())?,
    );
    writer.script("SET default_transaction_isolation = 'read committed'").await.map_err(failed())?;
    writer.script("BEGIN; SET LOCAL lock_timeout = '3s'").await.map_err(failed())?;
    end_former_writer(&mut writer, lease.term).await?;
    let raise = "INSERT INTO owner (one, domain, node, fence) SELECT 1, domain, node, term FROM lease WHERE term = ? \
                 ON CONFLICT (one) DO UPDATE SET node = excluded.node, fence = excluded.fence \
                 WHERE owner.fence < excluded.fence RETURNING turn";
    let row = Query::new(raise).bind(lease.term).fetch_optional(&mut writer).await.map_err(failed())?;
    let generation = row.ok_or(StoreError::Fenced)?.row_id(0)?;
    schema::migrate(&mut writer).await?;
    let generation = take_over_queues(&mut writer, generation, &[]).await?;
    let mark_key = store_keys::take_over(&mut writer, lease.database()).await?;
    let shared = SharedQueues::load(&mut writer).await?;
    commit(&mut writer).await?;
    let readers = if lease.database().is_shard { SHARD_READERS } else { READERS };
    let pool = PgPoolOptions::new().max_connections(readers).test_before_acquire(false);
    let pool =
        pool.connect_lazy_with(lease.server.clone().options([("default_transaction_read_only", "on")]));
    let readers = Readers::Postgres(pool, lease.lost().clone());
    Ok(Opened {
        writer,
        readers,
        fence: lease.term,
        mark_key,
        journal: Journal::new(None, generation),
        shared,
    })
}

/// Ends the transaction of an owner that stands still in the middle of it. It would keep the fence locked.
pub(super) async fn end_former_writer(conn: &mut Connection, term: i64) -> Result<(), StoreError> {
    let text = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity \
                WHERE datname = current_database() AND application_name = ? AND pid <> pg_backend_pid() \
                AND pid IN (SELECT pid FROM pg_locks WHERE relation = 'owner'::regclass) \
                AND (SELECT term FROM lease) = ?";
    let ended = Query::new(text).bind(WRITER).bind(term).execute(conn).await;
    ended.map(drop).map_err(StoreError::sql("end the transaction of the former owner"))
}
