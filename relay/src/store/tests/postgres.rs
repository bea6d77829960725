//! The store on PostgreSQL.

use posthouse_spec::Epoch;
use posthouse_tests::postgres::{PostgresServer, SECRET, run_again};
use posthouse_tests::until;

use super::support::{NOW, World, lease, own, submit};
use crate::rules::quota::Quotas;
use crate::store::engine::open::latest_known_migration;
use crate::store::postgres::schema;
use crate::store::{Postgres, Store, StoreCallbacks, StoreError, SubmitOutcome};

/// Tests about the files and the query plans of SQLite.
const SQLITE_ONLY: [&str; 6] = [
    "opening::",
    "the_database_alone",
    "a_migrated_store",
    "nowhere_in_the_files",
    "scans_no_table",
    "a_full_disk",
];

#[tokio::test]
async fn the_tests_of_the_store_pass() -> anyhow::Result<()> {
    run_again(&["store::tests::"], &[&SQLITE_ONLY[..], &["postgres::"]].concat()).await
}

#[test]
fn each_migration_exists_for_both_engines() {
    assert_eq!(schema::VERSION, latest_known_migration());
}

/// Takes the store over without waiting for the end of the lease, as a node would if the clock jumped.
async fn usurp(server: &PostgresServer) -> Store {
    // A new term, so that the owner cannot renew. Before the first takeover there is no table yet.
    let _ = server.sql("UPDATE lease SET until = '-infinity', term = term + 1").await;
    let lease = lease(&Postgres::new(&server.url(), None, SECRET).unwrap()).await;
    Store::take_over(lease, "unused".as_ref(), &own(), StoreCallbacks::none(), Quotas::default())
        .await
        .unwrap()
}

async fn world(server: &PostgresServer) -> World {
    let world = World::on(tempfile::tempdir().unwrap(), usurp(server).await, Quotas::default()).await;
    world.found(&[&world.alice, &world.anna]).await;
    assert_eq!(world.submit(&world.alice, 1, b"one").await, SubmitOutcome::Accepted);
    world
}

#[tokio::test]
async fn the_fence_stops_an_owner_that_believes_in_its_lease() {
    let Some(server) = PostgresServer::start().await.unwrap() else { return };
    let mut world = world(&server).await;
    // The first owner appends without a transaction. The second one needs one, because its caches are empty.
    for _ in 0..2 {
        server.sql("UPDATE owner SET fence = fence + 1").await.unwrap();
        let late = world.store.submit(NOW, world.alice.who, submit(Epoch(0), 2, b"late")).await;
        assert!(matches!(late, Err(StoreError::Fenced)), "{late:?}");
        world.store = usurp(&server).await;
    }
    assert_eq!(world.mailbox(&world.anna).await.len(), 1);
}

#[tokio::test]
async fn a_transaction_that_stands_still_does_not_block_the_takeover() {
    let Some(server) = PostgresServer::start().await.unwrap() else { return };
    let mut world = world(&server).await;
    let (mut frozen, _) = world.store.postgres().unwrap().primary().await.unwrap();
    frozen.script("SET application_name = 'posthouse-relay writer'; BEGIN; SELECT 1 FROM owner FOR SHARE; DELETE FROM journal").await.unwrap();
    world.store = usurp(&server).await;
    assert!(frozen.script("COMMIT").await.is_err());
    assert_eq!(world.mailbox(&world.anna).await.len(), 1);
}

#[tokio::test]
async fn a_commit_that_is_cancelled_while_it_waits_for_a_standby_is_no_success() {
    let Some(server) = PostgresServer::start().await.unwrap() else { return };
    let (mut conn, _) = Postgres::new(&server.url(), None, SECRET).unwrap().primary().await.unwrap();
    conn.script("CREATE TABLE t (n integer)").await.unwrap();
    server.make_synchronous().await.unwrap();
    // Commits succeed until the server has applied the setting.
    let commit = until("a commit that fails", async || {
        conn.script("BEGIN; INSERT INTO t VALUES (1)").await?;
        Ok(crate::store::engine::commit::commit(&mut conn).await.err())
    });
    let text = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND usename = 'posthouse'";
    let cancel = until("a commit that waits", async || Ok((server.sql(text).await? == "t").then_some(())));
    let (error, ()) = tokio::try_join!(commit, cancel).unwrap();
    assert!(error.is_lost() && error.to_string().contains("warning"), "{error}");
}

#[tokio::test]
async fn a_backlog_takes_linear_work_although_the_statistics_say_that_the_queues_are_empty() {
    const ITEMS: u64 = 2000;
    let Some(server) = PostgresServer::start().await.unwrap() else { return };
    let mut world = world(&server).await;
    for round in 0..2 {
        server.sql("VACUUM ANALYZE").await.unwrap();
        let (first, last) = (round * ITEMS + 2, (round + 1) * ITEMS + 1);
        let submits = (first..=last).map(|number| submit(Epoch(0), number, b"waits")).collect();
        world.store.submit_all(NOW, world.alice.who, submits).await.await.unwrap();
        let next = usurp(&server).await;
        std::mem::replace(&mut world.store, next).close().await;
        assert!(world.mailbox(&world.anna).await.len() as u64 >= ITEMS);
        world.store.acknowledge(world.anna.who, posthouse_spec::MailboxSeq(last));
        assert_eq!(world.count("items").await, 0);
    }
    world.store.close().await;
    drop(world);
    // A connection reports its counts when it ends.
    let text = "SELECT sum(seq_tup_read + idx_tup_fetch) FROM pg_stat_user_tables \
                WHERE NOT EXISTS (SELECT 1 FROM pg_stat_activity WHERE usename = 'posthouse')";
    let read: u64 = until("the counts", async || Ok(server.sql(text).await?.parse().ok())).await.unwrap();
    assert!((ITEMS..100 * ITEMS).contains(&read), "{read} rows were read");
}
