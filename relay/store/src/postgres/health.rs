//! What the operator should know about the database and the nodes that use it.

use std::collections::BTreeMap;
use std::time::Duration;

use futures::future::BoxFuture;
use posthouse_spec::Domain;
use sqlx::AssertSqlSafe;

use super::database::Postgres;
use super::key_files::{self, KeyFiles};
use super::lease::{RUNNING, check_active};
use super::schema;
use crate::engine::error::{StoreError, WITHOUT_POOLER};
use crate::engine::query::Query;

/// Maximum time for all questions.
const TIMEOUT: Duration = Duration::from_secs(15);

/// A weakness of the database.
#[derive(Debug)]
pub struct Finding {
    /// The SQL condition under which it holds.
    condition: &'static str,
    /// Whether it needs attention now. The others may be what the operator has chosen.
    pub is_urgent: bool,
    /// What is wrong.
    pub what: &'static str,
    /// What to do.
    pub fix: &'static str,
}

/// Divides the readers of the log into `standbys` and `others`: archivers and logical subscribers. Only a member of
/// pg_read_all_stats sees that a reader replays nothing. Everybody sees the names and the slots.
const READERS: &str = "WITH readers AS (
        SELECT sync_state, application_name IN ('pg_receivewal', 'pg_recvlogical', 'barman_receive_wal')
            OR (flush_lsn IS NOT NULL AND replay_lsn IS NULL)
            OR EXISTS (SELECT 1 FROM pg_replication_slots WHERE active_pid = pid AND slot_type = 'logical') AS is_other
        FROM pg_stat_replication WHERE application_name <> 'pg_basebackup'),
    standbys AS (SELECT 1 FROM readers WHERE NOT is_other),
    others AS (SELECT sync_state FROM readers WHERE is_other)";

/// The finding that follows from the URL alone.
const VERIFIED_IN_PART: Finding = Finding {
    condition: "",
    is_urgent: false,
    what: "the name in PostgreSQL's certificate is not checked, so others can pose as the database, even \
         with a certificate of a public authority",
    fix: "set sslmode=verify-full in the URL",
};

const FINDINGS: &[Finding] = &[
    Finding {
        // Each connection of the relay asks for `off`.
        condition: "current_setting('enable_seqscan') = 'on'",
        is_urgent: true,
        what: "a pooler such as PgBouncer drops the settings of the relay's connections, and may mix their sessions",
        fix: WITHOUT_POOLER,
    },
    Finding {
        condition: "current_setting('fsync') = 'off'",
        is_urgent: true,
        what: "PostgreSQL does not flush to its disk, so a power loss destroys accepted messages",
        fix: "set fsync = on",
    },
    Finding {
        condition: "current_setting('synchronous_standby_names') = '' AND EXISTS (SELECT 1 FROM standbys)",
        is_urgent: true,
        what: "PostgreSQL replicates asynchronously, so a fail-over loses accepted messages",
        fix: "set synchronous_standby_names; with Patroni, synchronous_mode and synchronous_mode_strict",
    },
    Finding {
        condition: "current_setting('synchronous_standby_names') = '' AND NOT EXISTS (SELECT 1 FROM standbys)",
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
        fix: "start the listed standbys, or correct synchronous_standby_names or their application_name",
    },
    Finding {
        condition: "current_setting('synchronous_standby_names') <> '' AND (SELECT count(*) FROM standbys) = 1",
        is_urgent: true,
        what: "only one standby is connected to PostgreSQL, and without it no message can be accepted",
        fix: "start a second standby",
    },
    Finding {
        condition: "EXISTS (SELECT 1 FROM others WHERE coalesce(sync_state <> 'async', \
                    position('*' IN current_setting('synchronous_standby_names')) > 0))",
        is_urgent: true,
        what: "an archiver or a subscriber confirms commits in place of a standby, so a fail-over loses accepted messages",
        fix: "list only the standbys in synchronous_standby_names, as in 'ANY 1 (db1, db2, db3)'",
    },
    Finding {
        condition: "position('*' IN current_setting('synchronous_standby_names')) > 0",
        is_urgent: false,
        what: "with `*` in synchronous_standby_names, any archiver or subscriber counts as a standby",
        fix: "list the standbys, as in 'ANY 1 (db1, db2, db3)'",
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
        what: "the connection to PostgreSQL is not encrypted, and exposes who sends messages to which room",
        fix: "add sslmode=verify-full to the URL, and sslrootcert=/path/of/ca.pem unless a public authority has signed the certificate",
    },
];

/// The time of its start tells a server from others, under whichever name it is reached.
const SERVER: &str = "SELECT pg_postmaster_start_time()::text, \
    current_setting('max_connections')::bigint - current_setting('superuser_reserved_connections')::bigint";

/// A node that runs.
pub struct RunningNode {
    /// Its name.
    pub name: String,
    /// The version of its program.
    pub version: String,
    /// Whether it holds the lease.
    pub is_owner: bool,
    /// Lines `key = value`. Nodes of older versions have none.
    settings: String,
}

/// The state of a database.
#[derive(Default)]
pub struct Health {
    /// What is wrong or weak.
    pub findings: Vec<&'static Finding>,
    /// A text that is equal for all databases on one server.
    pub server: String,
    /// Number of connections that the server allows.
    pub connections: u64,
    /// Whether the database has the tables of a store.
    pub has_store: bool,
    /// The node that has the lease.
    pub holder: Option<String>,
    /// The running nodes.
    pub nodes: Vec<RunningNode>,
    /// The stored key files of the relay.
    pub key_files: KeyFiles,
}

impl Health {
    /// Returns what is wrong with the nodes of a cluster, each with what to do.
    pub fn node_problems(&self) -> Vec<(String, &'static str)> {
        let mut problems = Vec::new();
        if self.nodes.len() == 1 {
            problems.push((
                "only one node is running, so no other node can take over".into(),
                "start another node",
            ));
        }
        if self.nodes.iter().any(|node| node.version != self.nodes[0].version) {
            problems.push((
                "the nodes have different versions".into(),
                "complete the upgrade, upgrading the owner last",
            ));
        }
        let mut values = BTreeMap::<&str, Vec<(&str, &str)>>::new();
        for node in &self.nodes {
            for (key, value) in node.settings.lines().filter_map(|line| line.split_once(" = ")) {
                values.entry(key).or_default().push((value, &node.name));
            }
        }
        for (key, found) in values.iter().filter(|(_, found)| found.iter().any(|one| one.0 != found[0].0)) {
            let found: Vec<_> = found.iter().map(|(value, node)| format!("`{value}` at {node}")).collect();
            let what = format!(
                "the nodes have different values for {key} ({}), so the setting changes when the owner \
                     changes",
                found.join(", ")
            );
            problems.push((what, "give all nodes the same configuration, and restart them"));
        }
        problems
    }
}

impl Postgres {
    /// Examines the database. Changes nothing.
    pub fn health<'a>(&'a self, domain: &'a Domain) -> BoxFuture<'a, Result<Health, StoreError>> {
        Box::pin(async move {
            let doing = "examine the database";
            let examine = async {
                let ((mut conn, _), mut health) = (self.primary().await?, Health::default());
                let conditions: Vec<_> = FINDINGS.iter().map(|finding| finding.condition).collect();
                let found = Query::new(AssertSqlSafe(format!("{READERS} SELECT {}", conditions.join(","))))
                    .fetch_one(&mut conn)
                    .await;
                let found = found.map_err(StoreError::sql(doing))?;
                for (column, finding) in FINDINGS.iter().enumerate() {
                    health.findings.extend((found.number(column)? != 0).then_some(finding));
                }
                health.findings.extend(self.verifies_in_part.then_some(&VERIFIED_IN_PART));
                let server = Query::new(SERVER).fetch_one(&mut conn).await.map_err(StoreError::sql(doing))?;
                (health.server, health.connections) = (server.text(0)?.into(), server.number(1)?);
                health.has_store = schema::exists(&mut conn).await?;
                if !health.has_store {
                    return Ok(health);
                }
                schema::check_domain(&mut conn, domain).await?;
                let lease =
                    Query::new("SELECT state, version, CASE WHEN until > now() THEN node END FROM lease");
                let lease = lease.fetch_one(&mut conn).await.map_err(StoreError::sql(doing))?;
                check_active(lease.text(0)?)?;
                health.holder = lease.text_or_null(2)?;
                health.key_files = key_files::read((&mut conn).into(), self).await?;
                let settings = match lease.row_id(1)? {
                    schema::UPKEEP.. => "(SELECT settings FROM node_settings s WHERE s.node = n.node)",
                    _ => "NULL::text",
                };
                let text = format!(
                    "SELECT n.node, n.version, n.node = l.node AND until > now(), {settings} FROM nodes n, lease l \
                 WHERE {RUNNING} ORDER BY 1"
                );
                for row in Query::new(AssertSqlSafe(text))
                    .fetch_all(&mut conn)
                    .await
                    .map_err(StoreError::sql(doing))?
                {
                    health.nodes.push(RunningNode {
                        name: row.text(0)?.into(),
                        version: row.text(1)?.into(),
                        is_owner: row.number(2)? != 0,
                        settings: row.text_or_null(3)?.unwrap_or_default(),
                    });
                }
                Ok(health)
            };
            tokio::time::timeout(TIMEOUT, examine).await.map_err(|_| StoreError::silent(doing))?
        })
    }
}
