//! The store on PostgreSQL.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use futures::future::join_all;
use posthouse_relay_rules::quota::Quotas;
use posthouse_spec::client::socket::{Hello, Submit};
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::{Epoch, Incarnation, LaneSeq, MailboxSeq, Number, RoomId, SlotChange};
use posthouse_tests::postgres::{PostgresServer, SECRET, run_again, url};
use posthouse_tests::until;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio_util::task::AbortOnDropHandle;

use super::support::{NOW, Person, World, lease, own, state, submit, to_b};
use crate::engine::open::latest_known_migration;
use crate::postgres::health::Finding;
use crate::postgres::schema;
use crate::rooms::room::{RoomState, StepOutcome};
use crate::{Candidate, HelloOutcome, Postgres, Store, StoreCallbacks, StoreError, SubmitOutcome};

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
    // The tests beside the code have `::tests::` in their path.
    run_again(
        &["tests::"],
        &[&SQLITE_ONLY[..], &["::tests::", "postgres::", "postgres_servers::", "store_keys::"]].concat(),
    )
    .await
}

#[test]
fn each_migration_exists_for_both_engines() {
    assert_eq!(schema::VERSION, latest_known_migration());
}

/// Takes the store over without waiting for the end of the lease, as a node would if the clock jumped.
async fn usurp(server: &PostgresServer) -> Store {
    usurp_at(server, &server.url()).await
}

async fn usurp_at(server: &PostgresServer, url: &str) -> Store {
    // A new term, so that the owner cannot renew. Before the first takeover there is no table yet.
    let _ = server.sql("UPDATE lease SET until = '-infinity', term = term + 1").await;
    let lease = lease(&Postgres::new(url, None, SECRET).unwrap()).await;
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
async fn a_write_waits_for_a_takeover_that_is_under_way_and_is_fenced() {
    let Some(server) = PostgresServer::start().await.unwrap() else { return };
    let mut world = world(&server).await;
    // With settled tables, the submit is the only writer.
    assert_eq!(world.count("items").await, 1);
    for statement in ["INSERT INTO journal", "BEGIN"] {
        let (mut rival, _) = world.store.postgres().unwrap().primary().await.unwrap();
        rival.script("BEGIN; UPDATE owner SET fence = fence + 1").await.unwrap();
        let late = world.store.submit(NOW, world.alice.who, submit(Epoch(0), 2, b"late"));
        let late = AbortOnDropHandle::new(tokio::spawn(late));
        let text = "SELECT query FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
        let waiting = until("a statement that waits", async || {
            Ok(Some(server.sql(text).await?).filter(|query| !query.is_empty() || late.is_finished()))
        });
        let waiting = waiting.await.unwrap();
        rival.script("COMMIT").await.unwrap();
        let late = late.await.unwrap();
        assert!(matches!(late, Err(StoreError::Fenced)), "{late:?}");
        assert!(waiting.starts_with(statement), "{waiting}");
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
        Ok(crate::engine::commit::commit(&mut conn).await.err())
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
        world.store.acknowledge(world.anna.who, MailboxSeq(last));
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

#[derive(Default)]
struct Traffic {
    /// Statements of clients.
    statements: AtomicUsize,
    /// Bytes of the server.
    bytes: AtomicUsize,
}

/// A proxy that counts the traffic of a server.
struct Meter {
    url: String,
    traffic: Arc<Traffic>,
    _task: AbortOnDropHandle<()>,
}

impl Meter {
    async fn before(server: &PostgresServer) -> Self {
        let (listener, target) = (TcpListener::bind("127.0.0.1:0").await.unwrap(), server.address());
        let url = format!("{}?sslmode=disable", url(&[listener.local_addr().unwrap()]));
        let traffic = Arc::<Traffic>::default();
        let counted = Arc::clone(&traffic);
        let task = tokio::spawn(async move {
            let mut connections = JoinSet::new();
            while let Ok((client, _)) = listener.accept().await {
                let server = TcpStream::connect(target).await.unwrap();
                connections.spawn(Self::carry(client, server, Arc::clone(&counted)));
            }
        });
        Self { url, traffic, _task: AbortOnDropHandle::new(task) }
    }

    async fn carry(
        mut client: TcpStream,
        mut server: TcpStream,
        traffic: Arc<Traffic>,
    ) -> std::io::Result<()> {
        client.set_nodelay(true)?;
        server.set_nodelay(true)?;
        let ((mut from_client, mut to_client), (mut from_server, mut to_server)) =
            (client.split(), server.split());
        let up = async {
            // A message is its type, its length and its content. The first one has no type.
            let mut message = Vec::new();
            loop {
                let length = from_client.read_u32().await?;
                message.extend(length.to_be_bytes());
                (&mut from_client).take(u64::from(length) - 4).read_to_end(&mut message).await?;
                to_server.write_all(&message).await?;
                message = vec![from_client.read_u8().await?];
                traffic.statements.fetch_add(b"QE".contains(&message[0]).into(), Ordering::Relaxed);
            }
        };
        let down = async {
            let mut piece = vec![0; 64 * 1024];
            while let length @ 1.. = from_server.read(&mut piece).await? {
                traffic.bytes.fetch_add(length, Ordering::Relaxed);
                to_client.write_all(&piece[..length]).await?;
            }
            Ok(())
        };
        tokio::select! {
            ended = up => ended,
            ended = down => ended,
        }
    }

    /// Returns the number of statements since the last call.
    fn statements(&self) -> usize {
        self.traffic.statements.swap(0, Ordering::Relaxed)
    }

    /// Returns the number of bytes since the last call.
    fn bytes(&self) -> usize {
        self.traffic.bytes.swap(0, Ordering::Relaxed)
    }
}

#[tokio::test]
async fn many_devices_share_their_statements_after_a_takeover() {
    const DEVICES: u8 = 128;
    let Some(server) = PostgresServer::start().await.unwrap() else { return };
    let (mut world, meter) = (world(&server).await, Meter::before(&server).await);
    let people: Vec<_> = (0..DEVICES).map(|n| Person::new(100 + u64::from(n), "a.example")).collect();
    let people = &people;
    let (numbered, room) = (|| (0..DEVICES).zip(people), |n: u8| RoomId::new([100 + n / 2; 32]));
    let store = &world.store;
    join_all(numbered().map(|(n, person)| async move {
        person.register(store, &format!("p{n}")).await;
        store.put_session(NOW, [n; 32], person.who, NOW.after(1)).await.unwrap();
        if n % 2 == 0 {
            let chat = RoomState { room: room(n), ..state(Epoch(0), &[person, &people[usize::from(n) + 1]]) };
            store.create_room(chat, [1; 32], vec![1]).await.unwrap();
        }
    }))
    .await;
    store.set_block(&people[0].who.account, &people[1].who.account, true).await.unwrap();
    world.store = usurp_at(&server, &meter.url).await;
    let (store, few) = (&world.store, usize::from(DEVICES) / 3);
    let hello = Hello {
        version: 1,
        incarnation: Incarnation::new([1; 16]),
        acked: MailboxSeq(0),
        last_number: Number(0),
        slots: None,
        parts: None,
    };

    meter.statements();
    let sessions = join_all(numbered().map(|(n, _)| store.session([n; 32], NOW))).await;
    assert!(
        sessions.into_iter().zip(people).all(|(found, person)| found.unwrap().unwrap().who == person.who)
    );
    let suspensions = join_all(people.iter().map(|person| store.suspension(&person.who.account))).await;
    assert!(suspensions.into_iter().all(|found| found.unwrap().is_none()));
    let slots = join_all(people.iter().map(|person| store.greeting(person.who))).await;
    assert!(slots.into_iter().all(|greeting| greeting.unwrap().last_slot == SlotChange(0)));
    let statements = meter.statements();
    assert!(statements < few, "{statements} statements to check the devices");

    let greeted = join_all(people.iter().map(|person| store.hello(person.who, &hello))).await;
    assert!(greeted.iter().all(|outcome| matches!(outcome, Ok(HelloOutcome::Ready { .. }))));
    let statements = meter.statements();
    assert!(statements < few, "{statements} statements to greet them");

    let message = |n| Submit { room: room(n), ..submit(Epoch(0), 1, b"one") };
    let sent = join_all(numbered().map(|(n, person)| store.submit(NOW, person.who, message(n)))).await;
    assert!(sent.iter().all(|outcome| matches!(outcome, Ok(SubmitOutcome::Accepted))));
    let statements = meter.statements();
    assert!(statements < few, "{statements} statements for their messages");
    for (person, items) in people.iter().zip([0, 1, 1, 1]) {
        assert_eq!(world.mailbox(person).await.len(), items, "only the first has blocked its partner");
    }

    assert!(matches!(world.advance(Epoch(0), &Vec::from_iter(people)).await, StepOutcome::Done { .. }));
    meter.statements();
    assert!(matches!(world.advance(Epoch(1), &[&people[0]]).await, StepOutcome::Done { .. }));
    let statements = meter.statements();
    assert!(statements < usize::from(DEVICES), "{statements} statements to remove them from a room");
}

#[tokio::test]
async fn a_read_of_a_queue_transfers_only_what_it_returns() {
    const BODY: usize = 60_000;
    const ITEMS: u64 = 30;
    let Some(server) = PostgresServer::start().await.unwrap() else { return };
    let meter = Meter::before(&server).await;
    let store = usurp_at(&server, &meter.url).await;
    let world = World::on(tempfile::tempdir().unwrap(), store, Quotas::default()).await;
    world.found(&[&world.alice, &world.anna, &world.bob]).await;
    let (store, lane) = (&world.store, to_b(LaneClass::Messages));
    let submits = (1..=ITEMS).map(|number| submit(Epoch(0), number, &vec![7; BODY])).collect();
    store.submit_all(NOW, world.alice.who, submits).await.await.unwrap();
    let incarnation = store.lane(&lane).await.unwrap().incarnation;
    store.settle().await.unwrap();

    meter.bytes();
    let (mut in_mailbox, mut on_lane) = (0, 0);
    for max_bytes in [1, 2 * BODY + 1000, 2 * BODY].into_iter().cycle() {
        let mailbox = store.pending(world.anna.who, MailboxSeq(in_mailbox), 128, max_bytes).await.unwrap();
        let outbox =
            store.lane_items(&lane, incarnation, LaneSeq(on_lane + 1), 128, max_bytes).await.unwrap();
        if mailbox.is_empty() {
            break;
        }
        in_mailbox += mailbox.len() as u64;
        on_lane += outbox.len() as u64;
    }
    assert_eq!((in_mailbox, on_lane), (ITEMS, ITEMS));
    let (read, delivered) = (meter.bytes(), 2 * BODY * usize::try_from(ITEMS).unwrap());
    assert!(read < 2 * delivered, "{read} bytes were read for {delivered}");
}

#[tokio::test]
async fn standbys_with_other_names_than_the_synchronous_ones_are_reported() {
    let Some(server) = PostgresServer::start().await.unwrap() else { return };
    let _standby = server.standby().await.unwrap();
    let database = Postgres::new(&server.url(), None, SECRET).unwrap();
    let text = "SELECT 1 FROM pg_stat_replication WHERE state = 'streaming' AND flush_lsn IS NOT NULL";
    until("replication", async || Ok((server.sql(text).await? == "1").then_some(()))).await.unwrap();
    for rights in ["SELECT 1", "GRANT pg_read_all_stats TO posthouse"] {
        server.sql(&format!("SET synchronous_commit = local; {rights}")).await.unwrap();
        for (names, is_wrong) in [
            ("ANY 1 (b, c)", true),
            ("FIRST 1 (b,\"WalReceiver\")", false),
            ("ANY 2 (*)", true),
            ("*", false),
        ] {
            server.sql(&format!("ALTER SYSTEM SET synchronous_standby_names = '{names}'")).await.unwrap();
            server.sql("SELECT pg_reload_conf()").await.unwrap();
            let reported = until(names, async || {
                let findings = database.health(&own()).await?.findings;
                let (single, urgent): (Vec<&&Finding>, Vec<_>) = findings
                    .iter()
                    .filter(|finding| finding.is_urgent)
                    .partition(|finding| finding.what.contains("only one standby"));
                let as_expected = match urgent[..] {
                    [] => !is_wrong,
                    [only] => is_wrong && only.what.contains("match synchronous_standby_names"),
                    _ => false,
                };
                Ok((as_expected && single.len() == 1).then_some(()))
            });
            reported.await.unwrap();
        }
    }
}

#[tokio::test]
async fn a_database_whose_nodes_have_all_vanished_may_be_a_restored_copy() {
    let Some(server) = PostgresServer::start().await.unwrap() else { return };
    let database = Postgres::new(&server.url(), None, SECRET).unwrap();
    let mut new = Candidate::connect(&database, &own(), "new").await.unwrap();
    assert!(!new.may_be_restored().await.unwrap(), "a new database");
    let (yesterday, later) = ("now() - interval '1 day'", "now() + interval '1 hour'");
    for (until, node, seen, expected) in [
        (yesterday, "other", yesterday, true),
        (yesterday, "new", yesterday, false),
        (yesterday, "stopped", "'-infinity'", false),
        (later, "other", later, false),
    ] {
        let text = format!(
            "UPDATE lease SET until = {until}; DELETE FROM nodes; INSERT INTO nodes VALUES ('{node}', '', {seen})"
        );
        server.sql(&text).await.unwrap();
        assert_eq!(new.may_be_restored().await.unwrap(), expected, "{text}");
    }
}
