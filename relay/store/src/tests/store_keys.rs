//! The keys of the store itself, on their way through PostgreSQL.

use std::path::Path;

use posthouse_relay_rules::quota::Quotas;
use posthouse_tests::postgres::{PostgresServer, SECRET};

use super::support::{NOW, lease, own};
use crate::{Postgres, Store, StoreCallbacks};

const TABLES: [&str; 3] = ["code_key", "mark_key", "wake_key"];
const WAKE_KEY: [u8; 40] = [7; 40];

async fn on_sqlite(folder: &Path) -> Store {
    Store::open_with(folder, &own(), "test", StoreCallbacks::none(), Quotas::default()).await.unwrap()
}

async fn take_over(database: &Postgres) -> Store {
    let (lease, callbacks) = (lease(database).await, StoreCallbacks::none());
    Store::take_over(lease, "unused".as_ref(), &own(), callbacks, Quotas::default()).await.unwrap()
}

/// Returns the keys for codes and for wake-ups, and closes the store.
async fn keys(store: Store) -> [Vec<u8>; 2] {
    let keys = [store.code_key().await.unwrap(), store.wake_key(WAKE_KEY.to_vec()).await.unwrap()];
    store.close().await;
    keys.map(|key| key.to_vec())
}

/// Checks that no table shows one of these keys to somebody who reads the database.
async fn assert_hidden(server: &PostgresServer, keys: &[Vec<u8>]) {
    for table in TABLES {
        let stored = server.sql(&format!("SELECT encode(key, 'hex') FROM {table}")).await.unwrap();
        assert!(stored.len() > 2 * WAKE_KEY.len(), "{table} is as short as a key in clear");
        assert!(keys.iter().all(|key| !stored.contains(&hex::encode(key))), "{table}");
    }
}

#[tokio::test]
async fn postgresql_has_no_key_in_clear_and_each_key_survives_moves_and_upgrades() {
    let Some(server) = PostgresServer::start().await.unwrap() else { return };
    let database = Postgres::new(&server.url(), None, SECRET).unwrap();
    let (first, second) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let original = keys(on_sqlite(first.path()).await).await;
    database.import(&own(), first.path(), &Default::default()).await.unwrap();
    assert_hidden(&server, &original).await;
    database.activate(&own()).await.unwrap();
    assert_eq!(keys(take_over(&database).await).await, original);
    database.export(&own(), second.path(), NOW).await.unwrap();
    assert_eq!(keys(on_sqlite(second.path()).await).await, original);

    // As an older program has left them.
    let older = vec![9; 32];
    for table in TABLES {
        server
            .sql(&format!("UPDATE {table} SET key = decode('{}', 'hex')", hex::encode(&older)))
            .await
            .unwrap();
    }
    let upgraded = keys(take_over(&database).await).await;
    assert_eq!(upgraded, [older.clone(), older]);
    assert_hidden(&server, &upgraded).await;

    // Keys that are made in PostgreSQL.
    for table in TABLES {
        server.sql(&format!("DELETE FROM {table}")).await.unwrap();
    }
    let made = keys(take_over(&database).await).await;
    assert_hidden(&server, &made).await;
    assert_eq!(keys(take_over(&database).await).await, made);
}
