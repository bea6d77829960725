//! The lease, which says when a node may take over the store.
//!
//! Its time is that of the database's clock. No promise rests on it: the fence keeps a former owner from writing.

use std::time::Duration;

use parking_lot::Mutex;
use posthouse_spec::Domain;
use sqlx::postgres::PgConnectOptions;
use tokio::time::{Instant, sleep_until, timeout, timeout_at};
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;

use super::database::Postgres;
use super::key_files::{self, KeyFiles};
use super::schema;
use crate::engine::columns::{Row, sql};
use crate::engine::commit::commit;
use crate::engine::error::StoreError;
use crate::engine::query::{Connection, Query};

/// Duration of a lease, seconds.
const LEASE_SECONDS: u32 = 5;
/// Interval between two renewals.
const RENEWAL: Duration = Duration::from_secs(1);
/// Time without a renewal after which the owner gives up, before another node may take over.
const PATIENCE: Duration = Duration::from_secs(LEASE_SECONDS as u64 - 1);
/// Maximum time to create the tables, or to put back keys.
const LONG_TIMEOUT: Duration = Duration::from_secs(60);
/// The state of the owner's lease until the new shards are in place.
pub(super) const RESHARDING: &str = "resharding";
/// The state of a shard's lease while and after the shard is replaced or moved.
pub(super) const RETIRED: &str = "retired";
/// Condition for the rows of nodes that run.
pub(super) const RUNNING: &str = "seen > now() - interval '5 seconds'";

/// The node that has the lease.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LeaseHolder {
    /// Its name: the address at which other nodes reach it.
    pub node: String,
    /// Number that grows with each takeover.
    pub term: i64,
}

/// A node that waits for the lease.
#[derive(Debug)]
pub struct Candidate {
    conn: Connection,
    database: Postgres,
    server: Server,
    node: String,
    lease_left: Duration,
}

/// The address of the primary. It contains the password, so it is not shown.
struct Server(Box<PgConnectOptions>);

impl std::fmt::Debug for Server {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.0.get_host())
    }
}

impl Candidate {
    /// Connects to the primary, and creates the tables if there are none.
    ///
    /// # Errors
    /// There is no primary, or the database belongs to another domain.
    pub async fn connect(database: &Postgres, domain: &Domain, node: &str) -> Result<Self, StoreError> {
        let (mut conn, server) = database.primary().await?;
        let create = async {
            if database.is_shard && !schema::exists(&mut conn).await? {
                let why = format!(
                    "{database} lacks a shard of this store: correct its URL, or restore the relay from a backup"
                );
                return Err(StoreError::Unusable(why));
            }
            schema::create(&mut conn, database, domain).await
        };
        let created = timeout(LONG_TIMEOUT, create).await;
        created.map_err(|_| StoreError::silent("create the tables"))??;
        let mut candidate = Self {
            conn,
            database: database.clone(),
            server: Server(Box::new(server)),
            node: node.to_owned(),
            lease_left: Duration::ZERO,
        };
        // A commit that waits for a standby keeps its locks. Those behind it must not use up the connections.
        candidate.ask("connect", Query::new("SET lock_timeout = '3s'")).await?;
        Ok(candidate)
    }

    /// Runs a statement. After an error the connection must not be used again.
    async fn ask(&mut self, doing: &'static str, query: Query) -> Result<Option<Row>, StoreError> {
        let answer = timeout(PATIENCE, query.fetch_optional(&mut self.conn)).await;
        answer.map_err(|_| StoreError::silent(doing))?.map_err(StoreError::sql(doing))
    }

    /// Returns who has the lease, or `None` if this node may try to acquire it.
    ///
    /// # Errors
    /// The database fails, the store is not in it, or nobody has the lease and this program is too old for it.
    pub async fn holder(&mut self) -> Result<Option<LeaseHolder>, StoreError> {
        let text = "SELECT state, CAST(ceil(1000 * extract(epoch FROM greatest(until, now()) - now())) AS BIGINT), \
                    node, term, version FROM lease";
        let row = self.ask("read the lease", Query::new(text)).await?;
        let row = row.ok_or_else(|| StoreError::damaged("there is no lease"))?;
        check_active(row.text(0)?)?;
        self.lease_left = Duration::from_millis(row.number(1)?);
        match (!self.lease_left.is_zero(), row.row_id(4)?) {
            (true, _) => Ok(Some(LeaseHolder { node: row.text(2)?.to_owned(), term: row.row_id(3)? })),
            (false, version) if version > schema::VERSION => Err(schema::newer(version)),
            (false, _) => Ok(None),
        }
    }

    /// Returns the time that the lease had left when [`Candidate::holder`] last read it.
    #[must_use]
    pub fn lease_left(&self) -> Duration {
        self.lease_left
    }

    /// Tries to acquire the lease. Returns `None` if another node has it.
    ///
    /// # Errors
    /// The database fails.
    pub async fn acquire(mut self) -> Result<Option<Lease>, StoreError> {
        let text = "UPDATE lease SET term = greatest(term, (SELECT fence FROM owner)) + 1, node = ?, \
                    until = now() + ? * interval '1 second' \
                    WHERE until <= now() AND state = 'active' AND version <= ? RETURNING term";
        let (asked, query) =
            (Instant::now(), Query::new(text).bind(&self.node).bind(LEASE_SECONDS).bind(schema::VERSION));
        let Some(row) = self.ask("acquire the lease", query).await? else { return Ok(None) };
        let (term, lost) = (row.row_id(0)?, CancellationToken::new());
        let (database, server) = (self.database.clone(), (*self.server.0).clone());
        let renewal = AbortOnDropHandle::new(tokio::spawn(self.keep(term, asked, lost.clone())));
        Ok(Some(Lease { database, server, term, lost, renewal: Mutex::new(Some(renewal)) }))
    }

    /// Renews the lease until that fails or `lost` is cancelled. Then gives it up.
    async fn keep(mut self, term: i64, mut renewed: Instant, lost: CancellationToken) {
        let _lost = lost.clone().drop_guard();
        let doing = "renew the lease";
        let extend = |seconds: u32| {
            Query::new("UPDATE lease SET until = now() + ? * interval '1 second' WHERE term = ? RETURNING 1")
                .bind(seconds)
                .bind(term)
        };
        while lost.run_until_cancelled(sleep_until(renewed + RENEWAL)).await.is_some() {
            let asked = Instant::now();
            let answer = timeout_at(renewed + PATIENCE, self.ask(doing, extend(LEASE_SECONDS))).await;
            match answer
                .unwrap_or_else(|_| Err(StoreError::silent(doing)))
                .and_then(|row| row.ok_or(StoreError::Fenced))
            {
                Ok(_) => renewed = asked,
                Err(error) => {
                    return tracing::error!(%error, "the lease was not renewed in time; this node accepts nothing more");
                }
            }
        }
        if let Err(error) = self.ask("give up the lease", extend(0)).await {
            tracing::warn!(%error, "the lease was not given up; the next owner waits for its end");
        }
    }

    /// Returns the keys and manifests, unless there are `known` of them. Each new key comes with a new manifest.
    pub async fn new_key_files(&mut self, known: usize) -> Result<Option<KeyFiles>, StoreError> {
        let doing = "read the relay's keys";
        let count = Query::new("SELECT 1 FROM key_files HAVING count(*) <> ?").bind(sql(known as u64));
        if self.ask(doing, count).await?.is_none() {
            return Ok(None);
        }
        let files = timeout(PATIENCE, key_files::read((&mut self.conn).into(), &self.database)).await;
        files.map_err(|_| StoreError::silent(doing))?.map(Some)
    }

    /// Stores keys and manifests that the database has lost, if `are_newer` confirms that against the stored ones. An
    /// owner with the older keys is fenced in the same transaction, so it can publish nothing more.
    pub async fn put_back_key_files(
        &mut self,
        files: &KeyFiles,
        are_newer: impl FnOnce(&KeyFiles) -> Result<bool, StoreError>,
    ) -> Result<(), StoreError> {
        let doing = "put back the relay's keys";
        let Self { conn, database, .. } = self;
        let put_back = async {
            let fence = "BEGIN; UPDATE lease SET term = greatest(term, (SELECT fence FROM owner)) + 1, \
                         until = least(until, now()); UPDATE owner SET fence = (SELECT term FROM lease); \
                         SELECT 1 FROM lease WHERE state = 'active'";
            let is_active = !conn.script(fence).await.map_err(StoreError::sql(doing))?.is_empty();
            let stored = key_files::read((&mut *conn).into(), database).await?;
            if !is_active || !are_newer(&stored)? {
                return conn.script("ROLLBACK").await.map(drop).map_err(StoreError::sql(doing));
            }
            let mut changed = files.clone();
            changed.retain(|name, content| stored.get(name) != Some(content));
            key_files::write(conn, database, &changed).await?;
            commit(conn).await
        };
        timeout(LONG_TIMEOUT, put_back).await.map_err(|_| StoreError::silent(doing))?
    }

    /// Checks whether the database may be a restored copy: other nodes ran at the end of the last lease, and yet none has
    /// taken over.
    pub async fn may_be_restored(&mut self) -> Result<bool, StoreError> {
        let text = "SELECT 1 FROM lease l, nodes n WHERE l.until < now() - ?1 * interval '1 second' \
                    AND n.node <> ?2 AND n.seen > l.until - 2 * ?1 * interval '1 second' LIMIT 1";
        let query = Query::new(text).bind(LEASE_SECONDS).bind(&self.node);
        Ok(self.ask("read the lease", query).await?.is_some())
    }

    /// Returns the names of the nodes that run.
    ///
    /// # Errors
    /// The database fails.
    pub async fn running_nodes(&mut self) -> Result<Vec<String>, StoreError> {
        let text = format!("SELECT coalesce(string_agg(node, ' '), '') FROM nodes WHERE {RUNNING}");
        let row = self.ask("list the nodes", Query::new(sqlx::AssertSqlSafe(text))).await?;
        row.map_or(Ok(Vec::new()), |row| Ok(row.text(0)?.split_whitespace().map(str::to_owned).collect()))
    }

    /// Records for the operator that this node runs with these shared settings, or with `None` that it does no more.
    ///
    /// # Errors
    /// The database fails.
    pub async fn report(&mut self, settings: Option<&str>) -> Result<(), StoreError> {
        let doing = "list this node";
        // This need not be durable, and must not wait for a standby.
        let text = "WITH gone AS (DELETE FROM nodes WHERE node <> ?1 AND seen < now() - interval '1 hour') \
                    INSERT INTO nodes (node, version, seen) VALUES (?1, ?2, CASE WHEN ?3 = 1 THEN now() ELSE '-infinity' END) \
                    ON CONFLICT (node) DO UPDATE SET version = excluded.version, seen = excluded.seen \
                    RETURNING (SELECT version FROM lease), set_config('synchronous_commit', 'off', true)";
        let query =
            Query::new(text).bind(&self.node).bind(env!("CARGO_PKG_VERSION")).bind(settings.is_some());
        let version = self.ask(doing, query).await?.map(|row| row.row_id(0)).transpose()?;
        if let Some(settings) = settings
            && version >= Some(schema::UPKEEP)
        {
            let text = "INSERT INTO node_settings (node, settings) SELECT ?1, ?2 \
                        WHERE NOT EXISTS (SELECT 1 FROM node_settings WHERE node = ?1 AND settings = ?2) \
                        ON CONFLICT (node) DO UPDATE SET settings = excluded.settings \
                        RETURNING set_config('synchronous_commit', 'off', true)";
            self.ask(doing, Query::new(text).bind(&self.node).bind(settings)).await?;
        }
        Ok(())
    }
}

/// Checks that the store is in the database, by the `state` of the lease.
pub(super) fn check_active(state: &str) -> Result<(), StoreError> {
    let why = match state {
        "active" => return Ok(()),
        "arriving" => {
            "the move to this database was interrupted: repeat `posthouse-relay migrate --to postgres`"
        }
        RESHARDING => {
            "the shards of the store are being replaced: wait for the end of `posthouse-relay migrate --shards N`, or repeat it if it \
             was interrupted"
        }
        RETIRED => {
            "this shard was closed by `posthouse-relay migrate`: restart this node; if that does not help, stop all nodes and run \
             `posthouse-relay migrate --shards N`"
        }
        _ => {
            "the store was moved from this database to SQLite: on that machine, repeat `posthouse-relay migrate --to sqlite` \
             if it has not succeeded, and then remove `store.url`; start no other node"
        }
    };
    Err(StoreError::Unusable(why.into()))
}

/// The right to take over the store. It is renewed until it is released or dropped.
pub struct Lease {
    database: Postgres,
    /// The server that has granted it.
    pub(super) server: PgConnectOptions,
    pub(super) term: i64,
    lost: CancellationToken,
    renewal: Mutex<Option<AbortOnDropHandle<()>>>,
}

impl Lease {
    pub(crate) fn database(&self) -> &Postgres {
        &self.database
    }

    /// Returns the token that is cancelled when the lease ends. Cancelling it gives up the lease.
    pub fn lost(&self) -> &CancellationToken {
        &self.lost
    }

    /// Gives up the lease, so that another node takes over at once.
    pub(crate) async fn release(&self) {
        self.lost.cancel();
        let renewal = self.renewal.lock().take();
        if let Some(renewal) = renewal
            && let Err(error) = renewal.await
        {
            tracing::error!(%error, "the task that renews the lease failed");
        }
    }
}
