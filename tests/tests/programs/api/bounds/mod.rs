//! No account can use up what all of them share: memory, uploads, space for files, look-ups and metrics.

mod caller;

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use axum::body::Body;
use caller::{Caller, TestFile, Unfinished};
use futures::future::{select_all, try_join_all};
use posthouse_spec::RoomId;
use posthouse_spec::client::http::Base64;
use posthouse_spec::room::Suite;
use posthouse_tests::{Network, RelayProcess};
use serde_json::{Value, json};
use tokio::time::timeout;

use super::device::TestDevice;
use super::{DevicePair, PATIENCE, text};

const DOMAIN: &str = "a.localhost";
const KIB: usize = 1024;
/// Sizes just below the limits that bodies have, bytes.
const SIZES: [usize; 9] =
    [3 * KIB, 7 * KIB, 60 * KIB, 250 * KIB, 1020 * KIB, 1360 * KIB, 2700 * KIB, 5400 * KIB, 12_000 * KIB];
/// Growth of the relay's memory that `docs/operator/memory.md` promises for unfinished requests, MiB.
const MAX_GROWTH: u64 = 400;

/// A route that takes a body.
struct Route {
    method: String,
    pattern: String,
    /// The largest of [`SIZES`] that it reads.
    size: usize,
}

impl Route {
    /// Returns all such routes of the relay's OpenAPI document.
    async fn all(caller: &Caller) -> Result<Vec<Self>> {
        let document = caller.send("GET", "/openapi.json", Body::empty()).await?.ok();
        let mut routes = Vec::new();
        for (pattern, operations) in document["paths"].as_object().context("no paths")? {
            let operations = operations.as_object().context("no operations")?;
            for (method, _) in operations.iter().filter(|(_, it)| it["requestBody"] != Value::Null) {
                let mut route = Self { method: method.to_uppercase(), pattern: pattern.clone(), size: 0 };
                let path = route.path(&Holder::of(caller));
                for size in SIZES {
                    if caller.send(&route.method, &path, vec![b'x'; size].into()).await?.status == 413 {
                        break;
                    }
                    route.size = size;
                }
                ensure!(route.size > 0, "{method} {pattern} takes none of the sizes");
                routes.push(route);
            }
        }
        Ok(routes)
    }

    fn path(&self, holder: &Holder) -> String {
        let part = |part: &str| match part {
            "{blob}" => holder.file.names[0].to_string(),
            "{chunk}" => holder.file.names[1].to_string(),
            "{place}" => holder.place.clone(),
            "{side}" => "old".to_owned(),
            "{domain}" => DOMAIN.to_owned(),
            "{number}" => "0".to_owned(),
            id if id.starts_with('{') => "11".repeat(32),
            fixed => fixed.to_owned(),
        };
        self.pattern.split('/').map(part).collect::<Vec<_>>().join("/")
    }
}

/// What an account needs before the relay reads its chunks, and its messages for a new device.
struct Holder {
    file: TestFile,
    place: String,
}

impl Holder {
    fn of(caller: &Caller) -> Self {
        Self { file: TestFile::new(caller.number), place: hex::encode([caller.number; 16]) }
    }

    async fn register(relay: &RelayProcess, number: u8) -> Result<(Caller, Self)> {
        let caller = Caller::register(relay, number).await?;
        let holder = Self::of(&caller);
        caller.announce(&holder.file).await?.ok();
        let first = json!({ "message": Base64(vec![1]) }).to_string();
        caller.send("PUT", &format!("/v1/linking/{}/new/0", holder.place), first.into()).await?.ok();
        Ok((caller, holder))
    }
}

/// Starts a relay with one setting that differs from those of other tests.
async fn relay_with(name: &str, value: &str) -> Result<Network> {
    let mut network = Network::new()?;
    let relay = network.add(DOMAIN).await?;
    relay.set_variable(name, value);
    relay.start().await?;
    Ok(network)
}

/// Returns the status of the first of these requests that the relay answers.
async fn first_answer(requests: &mut [Unfinished]) -> Result<u16> {
    let (answer, ..) = timeout(PATIENCE, select_all(requests)).await.context("none is answered")?;
    Ok(answer??.status)
}

#[tokio::test]
async fn twenty_accounts_with_unfinished_requests_on_every_route_stop_nobody() -> Result<()> {
    let mut network = Network::new()?;
    network.start(DOMAIN).await?;
    let relay = network.relay(DOMAIN);
    let holders = try_join_all((1..=20).map(|number| Holder::register(relay, number))).await?;
    let before = relay.resident_kib()? / 1024;
    let mut routes = Route::all(&holders[0].0).await?;
    ensure!(routes.len() >= 17, "only {} routes take a body", routes.len());
    routes.sort_by_key(|route| route.size);

    let mut held = Vec::new();
    for route in &routes {
        // An account may upload eight chunks at once.
        let copies = if route.pattern.contains("{chunk}") { 8 } else { 1 };
        for (caller, holder) in &holders {
            for _ in 0..copies {
                held.push((route, caller.begin(&route.method, &route.path(holder), route.size).await));
            }
        }
        let growth = relay.peak_kib()? / 1024 - before;
        ensure!(
            growth <= MAX_GROWTH,
            "the relay has grown from {before} MiB by {growth} MiB at {}",
            route.pattern
        );
    }

    let (alice, bob) =
        (TestDevice::register(relay, "alice").await?, TestDevice::register(relay, "bob").await?);
    let mut pair = Box::pin(DevicePair::of(alice, bob, RoomId::new([7; 32]), Suite::Classic)).await?;
    let body = pair.at_alice.seal(&mut pair.alice.keys, b"still here")?;
    pair.alice.submit(&pair.at_alice, 1, body).await?;
    let (_, delivery) = pair.bob.delivery().await?;
    ensure!(text(&mut pair.bob.keys, &mut pair.at_bob, &delivery)? == "still here", "another text");
    Caller::register(relay, 100).await?.upload(&TestFile::new(100)).await?;

    let (peak, all) = (relay.peak_kib()? / 1024, held.len());
    let mut ended = 0;
    for (route, request) in held.into_iter().filter(|(_, request)| request.is_finished()) {
        // Any other answer means that the relay has not read the body, because `Route::path` does not fit the route.
        let answer = request.await??;
        ensure!([408, 503].contains(&answer.status), "{} {}: {answer:?}", route.method, route.pattern);
        ended += 1;
    }
    println!(
        "{all} requests on {} routes, {ended} ended by the relay: {before} MiB before, at most {peak} MiB",
        routes.len()
    );
    ensure!(peak - before <= MAX_GROWTH, "the relay has grown from {before} to {peak} MiB");
    Ok(())
}

#[tokio::test]
async fn an_account_has_limited_memory_for_its_bodies_and_each_route_its_own_maximum() -> Result<()> {
    let mut network = Network::new()?;
    network.start(DOMAIN).await?;
    let caller = Caller::register(network.relay(DOMAIN), 1).await?;
    let report = caller.send("POST", "/v1/reports", vec![b' '; 300 * KIB].into()).await?;
    ensure!(report.status == 413, "{report:?}");
    let (path, mut commits) = (format!("/v1/rooms/{}/commits", RoomId::new([7; 32])), Vec::new());
    for _ in 0..3 {
        commits.push(caller.begin("POST", &path, 9000 * KIB).await);
    }
    ensure!(first_answer(&mut commits).await? == 503, "none was refused");
    Ok(())
}

#[tokio::test]
async fn stalled_uploads_of_eight_accounts_delay_no_other_one() -> Result<()> {
    let mut network = Network::new()?;
    network.start(DOMAIN).await?;
    let relay = network.relay(DOMAIN);
    let holders = try_join_all((1..=8).map(|number| Holder::register(relay, number))).await?;
    let (other, mut stalled) = (Caller::register(relay, 100).await?, Vec::new());
    for (caller, holder) in &holders {
        let mut own = Vec::new();
        for _ in 0..9 {
            own.push(caller.begin("PUT", &holder.file.path(1), 16 * KIB).await);
        }
        // When the ninth is refused, the relay has the other eight.
        ensure!(first_answer(&mut own).await? == 429, "nine uploads run at once");
        stalled.push(own);
    }
    // The relay gives the stalled ones up after 30 s.
    let file = TestFile::new(100);
    timeout(Duration::from_secs(20), other.upload(&file)).await.context("the upload waits")?
}

#[tokio::test]
async fn an_unfinished_file_cannot_be_announced_again_with_other_chunks() -> Result<()> {
    let mut network = Network::new()?;
    network.start(DOMAIN).await?;
    let (caller, Holder { mut file, .. }) = Holder::register(network.relay(DOMAIN), 1).await?;
    ensure!(caller.send("PUT", &file.path(1), file.chunks[1].clone().into()).await?.status == 204);
    file.names[1] = TestFile::new(2).names[1];
    let again = caller.announce(&file).await?;
    ensure!(again.status == 400, "the first chunk would stay, and count nowhere: {again:?}");
    Ok(())
}

#[tokio::test]
async fn made_up_sources_of_a_download_are_limited_and_leave_no_metrics() -> Result<()> {
    let network = relay_with("POSTHOUSE_LIMITS_CLAIMS_PER_MINUTE", "2").await?;
    let relay = network.relay(DOMAIN);
    let names: Vec<String> = (0..16).map(|n| format!("made-up{n}.localhost")).collect();
    for name in &names {
        // Each look-up gets the manifest of another domain, and the relay counts it.
        network.add_override(name, &relay.direct_url())?;
    }
    let caller = Caller::register(relay, 1).await?;
    let path = format!("{}?from={}", TestFile::new(1).path(0), names.join(","));
    let answer = caller.send("GET", &path, Body::empty()).await?;
    let look_ups = relay.metric(posthouse_relay::metrics::REQUESTS, "posthouse/manifest").await?;
    ensure!(answer.status == 429 && (2.0..=4.0).contains(&look_ups), "{look_ups} look-ups: {answer:?}");
    let metrics = reqwest::get(format!("{}/metrics", relay.direct_url())).await?.text().await?;
    ensure!(!metrics.contains("made-up"), "{metrics}");
    Ok(())
}

#[tokio::test]
async fn an_account_creates_only_so_many_rooms() -> Result<()> {
    let network = relay_with("POSTHOUSE_LIMITS_CLAIMS_PER_MINUTE", "1").await?;
    let (caller, mut statuses) = (Caller::register(network.relay(DOMAIN), 1).await?, Vec::new());
    for room in [1, 2] {
        let (path, body) = (format!("/v1/rooms/{}", RoomId::new([room; 32])), r#"{"group_info":"AA"}"#);
        statuses.push(caller.send("PUT", &path, body.into()).await?.status);
    }
    ensure!(statuses[0] != 429 && statuses[1] == 429, "{statuses:?}");
    Ok(())
}

#[tokio::test]
async fn a_client_in_a_private_network_cannot_choose_its_address() -> Result<()> {
    let network = relay_with("POSTHOUSE_LIMITS_LOGINS_PER_MINUTE", "1").await?;
    let (mut caller, mut statuses) = (Caller::register(network.relay(DOMAIN), 1).await?, Vec::new());
    for chosen in [1, 2] {
        // A proxy on the relay's machine has appended the real address.
        caller.forwarded_for = format!("192.0.2.{chosen}, 10.0.0.5");
        statuses.push(caller.send("GET", "/v1/names/user1", Body::empty()).await?.status);
    }
    ensure!(statuses == [200, 429], "{statuses:?}");
    Ok(())
}
