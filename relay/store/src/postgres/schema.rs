//! The tables in PostgreSQL. Any node creates them; only the owner migrates them, when it takes over.

use posthouse_spec::Domain;
use sqlx::AssertSqlSafe;

use super::database::Postgres;
use crate::engine::commit::commit;
use crate::engine::error::StoreError;
use crate::engine::query::{Connection, Query};

/// The migrations, with the numbers of those for SQLite. Append new ones; never change an existing one.
const MIGRATIONS: &[(i64, &str)] = &[
    (24, include_str!("../../../migrations/postgres/0024_first.sql")),
    (25, include_str!("../../../migrations/postgres/0025_upkeep.sql")),
    (27, include_str!("../../../migrations/postgres/0027_store_keys.sql")),
    (28, include_str!("../../../migrations/postgres/0028_moves.sql")),
    (29, include_str!("../../../migrations/postgres/0029_people.sql")),
    (30, include_str!("../../../migrations/postgres/0030_bots.sql")),
    (31, include_str!("../../../migrations/postgres/0031_help_desk.sql")),
    (32, include_str!("../../../migrations/postgres/0032_renames.sql")),
    (33, include_str!("../../../migrations/postgres/0033_team_grants.sql")),
    (34, include_str!("../../../migrations/postgres/0034_welcomes.sql")),
    (35, include_str!("../../../migrations/postgres/0035_exclusions.sql")),
    (36, include_str!("../../../migrations/postgres/0036_peer_versions.sql")),
    (37, include_str!("../../../migrations/postgres/0037_settled_slots.sql")),
    (38, include_str!("../../../migrations/postgres/0038_created_rooms.sql")),
    (39, include_str!("../../../migrations/postgres/0039_shards.sql")),
];
/// The latest migration that this program knows.
pub(crate) const VERSION: i64 = MIGRATIONS[MIGRATIONS.len() - 1].0;
/// The migration with the tables `upkeep` and `node_settings`. Commands and other nodes may meet a store before it.
pub(crate) const UPKEEP: i64 = 25;

/// Checks whether the tables exist.
pub(crate) async fn exists(conn: &mut Connection) -> Result<bool, StoreError> {
    let found = conn
        .script("SELECT 1 FROM pg_tables WHERE schemaname = current_schema() AND tablename = 'lease'")
        .await;
    Ok(!found.map_err(StoreError::sql("look for the tables"))?.is_empty())
}

/// Creates the tables if there are none, and checks that they belong to the domain.
pub(super) async fn create(
    conn: &mut Connection,
    database: &Postgres,
    domain: &Domain,
) -> Result<(), StoreError> {
    let failed = || StoreError::sql("create the tables");
    if !exists(conn).await? {
        // Nodes that start together take turns. There is no row to lock yet.
        conn.script(
            "BEGIN; SELECT pg_advisory_xact_lock(hashtext('posthouse ' || current_setting('search_path')))",
        )
        .await
        .map_err(failed())?;
        if let Some(schema) = &database.schema {
            let found = Query::new("SELECT 1 FROM pg_namespace WHERE nspname = ?")
                .bind(schema)
                .fetch_optional(&mut *conn);
            if found.await.map_err(failed())?.is_none() {
                Query::new(AssertSqlSafe(format!("CREATE SCHEMA \"{schema}\"")))
                    .execute(conn)
                    .await
                    .map_err(failed())?;
            }
        }
        if !exists(conn).await? {
            apply(conn, 0).await?;
            let lease = Query::new("INSERT INTO lease (domain, version) VALUES (?,?)");
            lease.bind(domain.as_str()).bind(VERSION).execute(conn).await.map_err(failed())?;
        }
        commit(conn).await?;
    }
    check_domain(conn, domain).await
}

pub(super) async fn check_domain(conn: &mut Connection, domain: &Domain) -> Result<(), StoreError> {
    let row = Query::new("SELECT domain FROM lease").fetch_one(conn).await;
    let found = row.map_err(StoreError::sql("read the domain"))?.domain(0)?;
    if found == *domain {
        return Ok(());
    }
    Err(StoreError::Unusable(format!(
        "the database belongs to the relay {found}, not to {domain}: correct `domain`, or set `store.url` \
         to another database"
    )))
}

/// Returns the latest migration of the database.
pub(crate) async fn version(conn: &mut Connection) -> Result<i64, StoreError> {
    let row = Query::new("SELECT version FROM lease").fetch_one(conn).await;
    match row.map_err(StoreError::sql("find the version of the database"))?.row_id(0)? {
        found if found > VERSION => Err(newer(found)),
        found => Ok(found),
    }
}

/// Returns the error for a database of a later version.
pub(super) fn newer(found: i64) -> StoreError {
    StoreError::Unusable(format!(
        "the database was written by a newer version of posthouse-relay (it has migration {found}, this program \
         knows {VERSION}): run the newer version"
    ))
}

/// Applies the missing migrations. Must be called within a transaction.
pub(super) async fn migrate(conn: &mut Connection) -> Result<(), StoreError> {
    let found = version(conn).await?;
    if found < VERSION {
        apply(conn, found).await?;
        let done = Query::new("UPDATE lease SET version = ?").bind(VERSION).execute(conn).await;
        done.map_err(StoreError::sql("migrate the database"))?;
    }
    Ok(())
}

async fn apply(conn: &mut Connection, after: i64) -> Result<(), StoreError> {
    for (version, text) in MIGRATIONS {
        if *version > after {
            conn.script(text).await.map_err(StoreError::sql("migrate the database"))?;
        }
    }
    Ok(())
}
