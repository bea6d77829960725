//! Tools post to a group through `posthouse webhook serve`. `interop::slack_tools` has real tools do so.

use anyhow::{Context as _, Result, ensure};
use futures::future::try_join_all;
use posthouse_tests::{CliUser, InteractiveCommand, Network, Room, until};
use serde_json::json;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

/// A group of Alice at one relay, and of a bot at another.
pub(crate) struct Ops {
    pub(crate) alice: CliUser,
    pub(crate) room: Room,
    bot: CliUser,
    pub(crate) network: Network,
}

/// A running `webhook serve`.
pub(crate) struct Server {
    command: InteractiveCommand,
    pub(crate) address: String,
}

impl Ops {
    pub(crate) async fn new() -> Result<Self> {
        let network = Network::with_two_relays().await?;
        let alice = CliUser::register(&network, "alice@a.localhost").await?;
        let bot = CliUser::register(&network, "alerts@b.localhost").await?;
        alice.befriend(&bot).await?;
        let room = Room::create(&alice, "Ops", &[], &[&bot]).await?;
        room.await_member(&bot, bot.alias()).await?;
        Ok(Self { alice, room, bot, network })
    }

    /// Creates a webhook, and returns the path of its URL.
    pub(crate) async fn create(&self) -> Result<String> {
        let lines = self.bot.ok(&["webhook", "create", "Ops"]).await?;
        let url = lines.iter().find_map(|line| line["url"].as_str()).context("no URL")?;
        Ok(url.strip_prefix("http://127.0.0.1:6488").context("not the default address")?.to_owned())
    }

    pub(crate) async fn serve(&self) -> Result<Server> {
        Server::start(&self.bot).await
    }
}

impl Server {
    pub(crate) async fn start(bot: &CliUser) -> Result<Self> {
        let mut command = bot.start_interactive(&["webhook", "serve", "--listen", "127.0.0.1:0"])?;
        let address =
            command.next_of("webhook-serving").await?["address"].as_str().context("no address")?.to_owned();
        Ok(Self { command, address })
    }

    /// Writes all of a request before it reads, as simple tools do. Returns the status and the body of the answer.
    async fn raw(&self, head: &str, body: &[u8]) -> Result<String> {
        let mut stream = TcpStream::connect(&self.address).await?;
        stream.write_all(format!("{head}\r\nHost: hooks\r\n\r\n").as_bytes()).await?;
        stream.write_all(body).await?;
        let mut answer = String::new();
        stream.read_to_string(&mut answer).await?;
        let (head, body) = answer.split_once("\r\n\r\n").context("no answer")?;
        Ok(format!("{} {body}", head.split(' ').nth(1).context("no status")?))
    }

    async fn expect(&self, path: &str, body: &str, expected: &str) -> Result<()> {
        let answer = self.post(path, body).await?;
        ensure!(answer == expected, "the answer is `{answer}`, not `{expected}`");
        Ok(())
    }

    async fn post(&self, path: &str, body: &str) -> Result<String> {
        self.raw(&format!("POST {path} HTTP/1.1\r\nContent-Length: {}", body.len()), body.as_bytes()).await
    }

    pub(crate) async fn say(&self, path: &str, text: &str) -> Result<()> {
        self.expect(path, &json!({ "text": text }).to_string(), "200 ok").await
    }
}

#[tokio::test]
async fn an_answered_alert_survives_an_outage_and_a_kill_and_a_revoked_url_ends_at_once() -> Result<()> {
    let ops = Ops::new().await?;
    let (kept, leaked) = (ops.create().await?, ops.create().await?);
    let server = ops.serve().await?;
    ops.network.relay("b.localhost").kill().await?;
    server.say(&kept, "one").await?;
    server.expect(&leaked, "payload=%7B%22text%22%3A%22two%22%7D", "200 ok").await?;
    server.command.kill().await?;

    let server = ops.serve().await?;
    server.say(&leaked, "three").await?;
    ops.bot.ok(&["webhook", "revoke", &leaked]).await?;
    server.expect(&leaked, r#"{"text":"never"}"#, "404 no_service").await?;
    let listed = ops.bot.ok(&["webhook", "list"]).await?;
    ensure!(
        matches!(&listed[..], [only] if only["room_name"] == "Ops" && only["last_used"].is_u64()),
        "{listed:?}"
    );
    ops.network.relay("b.localhost").start().await?;
    // A new process connects without a pause.
    server.command.kill().await?;
    let server = ops.serve().await?;
    ops.room.expect_all(&ops.alice, &["one", "two", "three"]).await?;

    let mentions = [
        ("@alice @all `@all` alice@a.localhost", false),
        ("<@alice@a.localhost> is on call", true),
        ("<!here> fire", true),
    ];
    for (text, _) in mentions {
        server.say(&kept, text).await?;
    }
    ops.room.expect(&ops.alice, &["@all fire"]).await?;
    let lines = ops.room.lines(&ops.alice).await?;
    for ((text, is_mention), line) in mentions.iter().rev().zip(lines.iter().rev()) {
        ensure!((line["mentioned"] == true) == *is_mention, "`{text}` arrived as {line}");
    }

    ops.alice.ok(&["room", "remove", "Ops", ops.bot.alias()]).await?;
    let is_out = async || Ok((ops.room.show(&ops.bot).await?["state"] == "removed").then_some(()));
    until("the bot's removal", is_out).await?;
    server.expect(&kept, r#"{"text":"anybody?"}"#, "404 channel_not_found").await
}

#[tokio::test]
async fn bad_requests_floods_and_slow_clients_keep_no_alert_out() -> Result<()> {
    let ops = Ops::new().await?;
    let (good, bad) = (ops.create().await?, ops.create().await?);
    let server = ops.serve().await?;
    server.expect(&bad, r#"{"text": "cut"#, "400 invalid_payload").await?;
    server.expect(&bad, "{}", "400 no_text").await?;
    server.expect("/hooks/guess", "{}", "404 no_service").await?;
    ensure!(server.raw(&format!("GET {bad} HTTP/1.1"), b"").await? == "405 method_not_allowed");

    // The announced size is refused before any of the body has arrived.
    let announced = format!("POST {bad} HTTP/1.1\r\nContent-Length: 100000000");
    ensure!(server.raw(&announced, b"").await? == "413 payload_too_large");
    let chunk = format!("100000\r\n{}\r\n", " ".repeat(0x10_0000)).repeat(20);
    let chunked = format!("POST {bad} HTTP/1.1\r\nTransfer-Encoding: chunked");
    ensure!(server.raw(&chunked, chunk.as_bytes()).await? == "413 payload_too_large");

    let flood = async || {
        let answers = try_join_all((0..100).map(|_| server.post(&bad, "{}"))).await?;
        Ok(answers.iter().any(|answer| answer == "429 rate_limited").then_some(()))
    };
    until("the rate limit", flood).await?;
    let mut slow = Vec::new();
    for _ in 0..250 {
        let mut stream = TcpStream::connect(&server.address).await?;
        stream.write_all(b"POST /hooks/").await?;
        slow.push(stream);
    }
    server.say(&good, "still here").await?;
    ops.room.expect_all(&ops.alice, &["still here"]).await
}

#[tokio::test]
async fn the_log_has_neither_secrets_nor_messages() -> Result<()> {
    let ops = Ops::new().await?;
    let path = ops.create().await?;
    let log = ops.network.folder().join("webhook.log");
    let file = std::fs::File::create(&log)?;
    let mut command = ops.bot.command(&["webhook", "serve", "--listen", "127.0.0.1:0"]);
    let mut child = command.env("POSTHOUSE_LOG", "trace").stdout(file.try_clone()?).stderr(file).spawn()?;
    let address = async || {
        let said = std::fs::read_to_string(&log)?;
        let rest =
            said.split_once(r#""webhook-serving","address":""#).and_then(|(_, rest)| rest.split_once('"'));
        Ok(rest.map(|(address, _)| address.to_owned()))
    };
    let url = format!("http://{}{path}", until("the server", address).await?);
    let client = reqwest::Client::builder().tls_certs_only([]).no_proxy().build()?;
    ensure!(client.post(&url).body(r#"{"text":"cellar key"}"#).send().await?.status() == 200);
    let refused = client.post(&url).body(r#"{"text": cellar key}"#).send().await?;
    ensure!(refused.headers()["posthouse-reason"].to_str()?.contains("line 1 column 10"), "{refused:?}");
    ops.room.say(&ops.alice, "cellar door").await?;
    let has_arrived = async || Ok(ops.room.line(&ops.bot, "cellar door").await.ok());
    until("Alice's message", has_arrived).await?;
    posthouse_tests::terminate(&mut child).await?;

    let said = std::fs::read_to_string(&log)?;
    ensure!(
        child.wait().await?.success() && said.contains("refused a request with invalid_payload"),
        "{said}"
    );
    ensure!(!said.contains(path.trim_start_matches("/hooks/")) && !said.contains("cellar"), "{said}");
    Ok(())
}
