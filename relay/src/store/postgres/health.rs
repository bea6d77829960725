//! What the operator should know about the database and the nodes that use it.

use std::time::Duration;

use posthouse_spec::Domain;
use sqlx::AssertSqlSafe;

use super::database::Postgres;
use super::key_files::{self, KeyFiles};
use super::lease::{RUNNING, check_active};
use super::schema;
use crate::store::engine::error::StoreError;
use crate::store::engine::query::Query;

/// Maximum time for all questions.
const TIMEOUT: Duration = Duration::from_secs(15);

/// A weakness of the database.
#[derive(Debug)]
pub(crate) struct Finding {
    /// The SQL condition under which it holds.
    condition: &'static str,
    /// Whether it needs attention now. The others may be what the operator has chosen.
    pub(crate) is_urgent: bool,
    pub(crate) what: &'static str,
    pub(crate) fix: &'static str,
}

const FINDINGS: &[Finding] = &[
    Finding {
        condition: "current_setting('fsync') = 'off'",
        is_urgent: true,
        what: "PostgreSQL does not flush to its disk, so a power loss destroys accepted messages",
        fix: "set fsync = on",
    },
    Finding {
        condition: "current_setting('synchronous_standby_names') = '' AND EXISTS (SELECT 1 FROM pg_stat_replication)",
        is_urgent: true,
        what: "PostgreSQL replicates asynchronously, so a fail-over loses accepted messages",
        fix: "set synchronous_standby_names; with Patroni, synchronous_mode and synchronous_mode_strict",
    },
    Finding {
        condition: "current_setting('synchronous_standby_names') = '' AND NOT EXISTS (SELECT 1 FROM pg_stat_replication)",
        is_urgent: false,
        what: "PostgreSQL has no standby, so accepted messages are on one machine only",
        fix: "add two synchronous standbys, unless your provider replicates the disk",
    },
    Finding {
        condition: "current_setting('synchronous_standby_names') <> '' AND NOT EXISTS (SELECT 1 FROM pg_stat_replication)",
        is_urgent: true,
        what: "no standby is connected to PostgreSQL, so no message can be accepted",
        fix: "start a standby",
    },
    Finding {
        // Only a member of pg_read_all_stats sees `sync_state`. Everybody sees the names.
        condition: r#"(SELECT names <> '' AND count(pid) > 0 AND count(pid) FILTER (WHERE coalesce(sync_state <> 'async',
                        EXISTS (SELECT 1 FROM regexp_matches(lower(names), '"([^"]*)"|([^\s,()"]+)', 'g') AS name
                            WHERE coalesce(name[1], name[2]) IN ('*', lower(application_name)))))
                        < coalesce(substring(names FROM '(\d+)\s*\(')::integer, 1)
                    FROM current_setting('synchronous_standby_names') AS names
                    LEFT JOIN pg_stat_replication ON TRUE GROUP BY names)"#,
        is_urgent: true,
        what: "too few of the connected standbys match synchronous_standby_names, so no message can be accepted",
        fix: "start the standbys that it names, or correct it or their application_name",
    },
    Finding {
        condition: "current_setting('synchronous_standby_names') <> '' AND (SELECT count(*) FROM pg_stat_replication) = 1",
        is_urgent: false,
        what: "only one standby is connected to PostgreSQL, and without it no message can be accepted",
        fix: "start a second one",
    },
    Finding {
        condition: "current_setting('autovacuum') = 'off'",
        is_urgent: true,
        what: "PostgreSQL does not free the space of delivered messages",
        fix: "set autovacuum = on",
    },
    Finding {
        condition: "EXISTS (SELECT 1 FROM pg_stat_activity WHERE datname = current_database() \
                    AND backend_type = 'client backend' AND xact_start < now() - interval '5 minutes')",
        is_urgent: true,
        what: "a transaction in PostgreSQL is older than 5 minutes, and the queues grow until it ends",
        fix: "find it in pg_stat_activity, and end it",
    },
    Finding {
        condition: "NOT (inet_client_addr() << '127.0.0.0/8' OR inet_client_addr() = '::1') \
                    AND NOT (SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid())",
        is_urgent: false,
        what: "the connection to PostgreSQL is not encrypted, and shows who writes to which room",
        fix: "add sslmode=verify-full to the URL, and sslrootcert=/path/of/ca.pem unless a public authority has signed the certificate",
    },
];

/// A node that runs.
pub(crate) struct RunningNode {
    pub(crate) name: String,
    pub(crate) version: String,
    pub(crate) is_owner: bool,
}

/// The state of a database.
#[derive(Default)]
pub(crate) struct Health {
    pub(crate) findings: Vec<&'static Finding>,
    pub(crate) nodes: Vec<RunningNode>,
    pub(crate) key_files: KeyFiles,
}

impl Postgres {
    /// Examines the database. Changes nothing.
    pub(crate) async fn health(&self, domain: &Domain) -> Result<Health, StoreError> {
        let doing = "examine the database";
        let examine = async {
            let ((mut conn, _), mut health) = (self.primary().await?, Health::default());
            let conditions: Vec<_> = FINDINGS.iter().map(|finding| finding.condition).collect();
            let found = Query::new(AssertSqlSafe(format!("SELECT {}", conditions.join(","))))
                .fetch_one(&mut conn)
                .await;
            let found = found.map_err(StoreError::sql(doing))?;
            for (column, finding) in FINDINGS.iter().enumerate() {
                health.findings.extend((found.number(column)? != 0).then_some(finding));
            }
            if !schema::exists(&mut conn).await? {
                return Ok(health);
            }
            schema::check_domain(&mut conn, domain).await?;
            let lease = Query::new("SELECT state FROM lease").fetch_one(&mut conn).await;
            check_active(lease.map_err(StoreError::sql(doing))?.text(0)?)?;
            health.key_files = key_files::read((&mut conn).into(), self).await?;
            let text = format!(
                "SELECT n.node, n.version, n.node = l.node AND until > now() FROM nodes n, lease l WHERE {RUNNING} ORDER BY 1"
            );
            for row in
                Query::new(AssertSqlSafe(text)).fetch_all(&mut conn).await.map_err(StoreError::sql(doing))?
            {
                health.nodes.push(RunningNode {
                    name: row.text(0)?.into(),
                    version: row.text(1)?.into(),
                    is_owner: row.number(2)? != 0,
                });
            }
            Ok(health)
        };
        tokio::time::timeout(TIMEOUT, examine).await.map_err(|_| StoreError::silent(doing))?
    }
}
