//! Wake-ups: a device that is not connected is told once that something waits, and the push service learns nothing else.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, ensure};
use parking_lot::Mutex;
use posthouse_tests::{CliUser, Network, until};
use serde_json::Value;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;
use tokio::time::{Instant, sleep};

/// Maximum time until a wake-up arrives.
const PATIENCE: Duration = Duration::from_secs(120);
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

    /// Waits until there are so many requests, and makes sure that there are no more.
    async fn expect(&self, count: usize) -> Result<()> {
        let begun = Instant::now();
        while self.requests().len() < count {
            ensure!(begun.elapsed() < PATIENCE, "{} wake-ups instead of {count}", self.requests().len());
            sleep(Duration::from_millis(20)).await;
        }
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
