//! Wake-ups: a device that is not connected is told when something waits that its user wants to see, and the push service learns
//! nothing else.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, ensure};
use parking_lot::Mutex;
use posthouse_tests::{CliUser, Network, Room, until};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;
use tokio::time::sleep;

/// Time in which a wake-up that must not come would have come.
const QUIET: Duration = Duration::from_secs(1);

/// A push service that keeps the bytes of all requests.
#[derive(Clone, Default)]
struct PushService {
    requests: Arc<Mutex<Vec<Vec<u8>>>>,
    answer: Arc<Mutex<&'static str>>,
}

impl PushService {
    async fn start() -> Result<(Self, String)> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let url = format!("http://{}/up/device-1", listener.local_addr()?);
        let service = Self::default();
        service.answer("201 Created");
        let serving = service.clone();
        tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                let mut bytes = vec![0; 16 * 1024];
                let mut len = 0;
                // The body is short, and its length is in the headers.
                while !is_whole(&bytes[..len]) {
                    match stream.read(&mut bytes[len..]).await {
                        Ok(0) | Err(_) => break,
                        Ok(read) => len += read,
                    }
                }
                bytes.truncate(len);
                serving.requests.lock().push(bytes);
                let answer = *serving.answer.lock();
                let answer = format!("HTTP/1.1 {answer}\r\ncontent-length: 0\r\nconnection: close\r\n\r\n");
                let _ = stream.write_all(answer.as_bytes()).await;
            }
        });
        Ok((service, url))
    }

    fn answer(&self, answer: &'static str) {
        *self.answer.lock() = answer;
    }

    fn requests(&self) -> Vec<Vec<u8>> {
        self.requests.lock().clone()
    }

    /// Waits until there are at least so many requests.
    async fn reach(&self, count: usize) -> Result<()> {
        let what = format!("{count} wake-ups");
        until(&what, async || Ok((self.requests().len() >= count).then_some(()))).await
    }

    /// Waits until there are so many requests, and makes sure that there are no more.
    async fn expect(&self, count: usize) -> Result<()> {
        self.reach(count).await?;
        sleep(QUIET).await;
        ensure!(self.requests().len() == count, "{} wake-ups instead of {count}", self.requests().len());
        Ok(())
    }
}

fn is_whole(bytes: &[u8]) -> bool {
    let text = String::from_utf8_lossy(bytes).to_ascii_lowercase();
    let Some((head, _)) = text.split_once("\r\n\r\n") else { return false };
    let length =
        head.lines().find_map(|line| line.strip_prefix("content-length: ")?.trim().parse::<usize>().ok());
    bytes.len() >= head.len() + 4 + length.unwrap_or_default()
}

#[tokio::test]
async fn a_device_is_woken_once_and_the_push_service_learns_nothing_else() -> Result<()> {
    let network = Network::with_two_relays().await?;
    let (alice, bob) = (
        CliUser::register(&network, "alice@a.localhost").await?,
        CliUser::register(&network, "bob@b.localhost").await?,
    );
    alice.befriend(&bob).await?;
    let (service, url) = PushService::start().await?;
    let key = "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
    bob.ok(&["wake", "set", &url, "--key", key, "--secret", "BTBZMqHH6r4Tts7J_aSIgg"]).await?;
    let tested = bob.ok(&["wake", "test"]).await?;
    ensure!(tested[0]["hops"][1]["ok"] == true, "{tested:?}");
    service.expect(1).await?;

    for text in ["one", "two", "three"] {
        alice.ok(&["send", bob.alias(), text]).await?;
    }
    service.expect(2).await?;
    bob.expect_from(&alice, &["one", "two", "three"]).await?;
    alice.ok(&["send", bob.alias(), "four"]).await?;
    service.expect(3).await?;

    let (who, account) = (bob.ok(&["whoami"]).await?, alice.ok(&["whoami"]).await?);
    for request in service.requests() {
        let text = String::from_utf8_lossy(&request).into_owned();
        ensure!(
            text.starts_with("POST /up/device-1 HTTP/1.1\r\n") && text.contains("urgency: high"),
            "{text}"
        );
        for secret in [&who[0]["account"], &who[0]["device"], &account[0]["account"]] {
            let secret = secret.as_str().unwrap_or("?");
            ensure!(!text.contains(secret), "{text}");
        }
        ensure!(!text.contains("bob") && !text.contains("alice"), "{text}");
    }

    // A muted chat wakes neither at once nor after a restart.
    bob.expect_from(&alice, &["one", "two", "three", "four"]).await?;
    bob.ok(&["mute", alice.alias()]).await?;
    bob.ok(&["wake", "set", &url, "--not-for-muted"]).await?;
    alice.ok(&["send", bob.alias(), "muted"]).await?;
    let relay = network.relay("b.localhost");
    until("the message at its relay", async || {
        let shown: Value = serde_json::from_str(&relay.admin(&["accounts", "show", "bob", "--json"]).await?)?;
        Ok((shown["waiting"].as_u64() > Some(0)).then_some(()))
    })
    .await?;
    relay.restart().await?;
    service.expect(3).await?;

    // A push service that does not know the device any more is not asked again.
    service.answer("410 Gone");
    bob.expect_from(&alice, &["one", "two", "three", "four", "muted"]).await?;
    bob.ok(&["wake", "set", &url]).await?;
    alice.ok(&["send", bob.alias(), "five"]).await?;
    service.expect(4).await?;
    let shown = bob.ok(&["wake", "show"]).await?;
    ensure!(shown[0]["endpoint"].is_null(), "{shown:?}");
    Ok(())
}

/// Alice, and Bob with a closed phone and a desktop, in one group. Carol's wake-ups show how far Bob's relay has come.
struct Scene {
    network: Network,
    alice: CliUser,
    desk: CliUser,
    carol: CliUser,
    garden: Room,
    bobs_service: PushService,
    carols_service: PushService,
}

impl Scene {
    async fn start() -> Result<Self> {
        let network = Network::with_two_relays().await?;
        let alice = CliUser::register(&network, "alice@a.localhost").await?;
        let phone = CliUser::register(&network, "bob@b.localhost").await?;
        let carol = CliUser::register(&network, "carol@b.localhost").await?;
        alice.befriend(&phone).await?;
        let garden = Room::create(&alice, "Garden", &[], &[&phone]).await?;
        garden.await_member(&phone, alice.alias()).await?;
        let desk = CliUser::with_home(&network, phone.alias(), "desk")?;
        phone.link_device(&desk, "Desk").await?;
        garden.await_member(&desk, alice.alias()).await?;
        garden.say(&alice, "the roses are out").await?;
        garden.expect(&desk, &["the roses are out"]).await?;
        garden.expect(&phone, &["the roses are out"]).await?;
        // The relay must have the acknowledgement, which a stopped `listen` may not have sent.
        phone.ok(&["inbox"]).await?;

        let (bobs_service, carols_service) = (wake_for_each(&phone).await?, wake_for_each(&carol).await?);
        Ok(Self { network, alice, desk, carol, garden, bobs_service, carols_service })
    }

    /// Checks how many wake-ups the phone has got for everything so far. A later text takes the same way, and is gathered as long.
    async fn expect(&self, count: usize) -> Result<()> {
        self.bobs_service.reach(count).await?;
        let before = self.carols_service.requests().len();
        self.alice.send(&self.carol, "are you there?").await?;
        self.carols_service.reach(before + 1).await?;
        let found = self.bobs_service.requests().len();
        ensure!(found == count, "{found} wake-ups instead of {count}");
        Ok(())
    }
}

async fn wake_for_each(user: &CliUser) -> Result<PushService> {
    let (service, url) = PushService::start().await?;
    let set = user.ok(&["wake", "set", &url, "--each"]).await?;
    ensure!(set[0]["each"] == true && set[0]["skip_muted"] == true, "{set:?}");
    Ok(service)
}

#[tokio::test]
async fn a_closed_phone_is_woken_for_each_message_that_its_user_wants_to_see() -> Result<()> {
    let scene = Box::pin(Scene::start()).await?;
    let Scene { network, alice, desk, garden, bobs_service, .. } = &scene;

    // An own message, its receipt, a reaction and its withdrawal, an edit, a deletion and a new member.
    garden.say(desk, "which ones?").await?;
    garden.expect(alice, &["which ones?"]).await?;
    alice.ok(&["inbox"]).await?;
    let question = garden.number(alice, "which ones?").await?;
    let roses = garden.number(alice, "the roses are out").await?;
    alice.ok(&["--timeout", "60", "react", &question, "🌹"]).await?;
    alice.ok(&["--timeout", "60", "react", &question, "--take-back"]).await?;
    alice.ok(&["--timeout", "60", "edit", &roses, "the tulips are out"]).await?;
    alice.ok(&["--timeout", "60", "delete", &roses]).await?;
    let dave = CliUser::register(network, "dave@a.localhost").await?;
    alice.ok(&["--timeout", "60", "room", "add", garden.id(), dave.alias()]).await?;
    scene.expect(0).await?;

    for (count, text) in [(1, "the red ones"), (2, "and the white ones")] {
        garden.say(alice, text).await?;
        bobs_service.reach(count).await?;
    }

    // A mute at the desk and a block hold across a restart, which repeats no wake-up either.
    desk.ok(&["mute", garden.id()]).await?;
    desk.ok(&["block", alice.alias()]).await?;
    desk.ok(&["inbox"]).await?;
    garden.say(alice, "and the yellow ones").await?;
    alice.send(desk, "why do you block me?").await?;
    scene.expect(2).await?;
    network.relay("b.localhost").restart().await?;
    garden.say(alice, "and the pink ones").await?;
    scene.expect(2).await?;

    garden.say(alice, "look, @bob").await?;
    bobs_service.reach(3).await?;
    alice.deliver(&["reply", &question, "all of them"]).await?;
    bobs_service.reach(4).await?;
    desk.ok(&["mute", garden.id(), "off"]).await?;
    garden.say(alice, "good night").await?;
    scene.expect(5).await
}

/// Returns for each wake-up whether it is one for a call.
fn for_calls(service: &PushService) -> Vec<bool> {
    let is_for_call = |request: &Vec<u8>| {
        let text = String::from_utf8_lossy(request);
        text.contains("ttl: 45\r\n") && text.contains("urgency: high") && !text.contains("topic:")
    };
    service.requests().iter().map(is_for_call).collect()
}

#[tokio::test]
async fn a_call_wakes_once_just_after_another_wake_up_and_its_signals_do_not() -> Result<()> {
    let scene = Box::pin(Scene::start()).await?;
    let Scene { alice, desk, garden, bobs_service, .. } = &scene;
    garden.say(alice, "can we talk?").await?;
    bobs_service.reach(1).await?;

    let mut rpc = desk.rpc()?;
    rpc.event("caught-up").await?;
    let caller = alice.call(garden.id()).await?;
    let id = rpc.event("calls").await?["calls"][0]["id"].take();
    bobs_service.reach(2).await?;
    let session = rpc.call("call_join", json!({ "id": id })).await?["session"].take();
    rpc.call("call_leave", json!({ "session": session })).await?;
    let _caller = caller.hang_up().await?;
    // Time to gather a wake-up for the signals, which the text would otherwise share.
    scene.expect(2).await?;
    garden.say(alice, "thank you").await?;
    scene.expect(3).await?;
    ensure!(for_calls(bobs_service) == [false, true, false]);
    Ok(())
}

#[tokio::test]
async fn a_call_wakes_although_a_wake_up_is_outstanding_but_not_without_limit_or_through_a_mute() -> Result<()>
{
    let network = Network::with_two_relays().await?;
    let alice = CliUser::register(&network, "alice@a.localhost").await?;
    let bob = CliUser::register(&network, "bob@b.localhost").await?;
    alice.befriend(&bob).await?;
    let (garden, choir) = (
        Room::create(&alice, "Garden", &[], &[&bob]).await?,
        Room::create(&alice, "Choir", &[], &[&bob]).await?,
    );
    garden.await_member(&bob, alice.alias()).await?;
    choir.await_member(&bob, alice.alias()).await?;
    bob.ok(&["mute", garden.id()]).await?;
    let (service, url) = PushService::start().await?;
    bob.ok(&["wake", "set", &url, "--not-for-muted"]).await?;
    bob.ok(&["inbox"]).await?;
    alice.send(&bob, "can we talk?").await?;
    service.reach(1).await?;

    for with in [garden.id(), bob.alias(), bob.alias(), bob.alias(), bob.alias(), choir.id()] {
        let rpc = alice.call(with).await?.hang_up().await?;
        alice.deliver(&["send", with, "never mind"]).await?;
        rpc.close().await?;
    }
    service.expect(5).await?;
    ensure!(for_calls(&service) == [false, true, true, true, true]);
    Ok(())
}
