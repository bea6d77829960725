//! Connections through an HTTP proxy, and the messages about TLS problems.

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{SystemTime, UNIX_EPOCH};

use anyhow::{Context as _, Result, ensure};
use posthouse_relay::config::Config;
use posthouse_relay::server::Server;
use posthouse_spec::Millis;
use posthouse_tests::Programs;
use tempfile::TempDir;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream};
use tokio::process::Command;
use tokio_util::task::AbortOnDropHandle;

/// A relay with a certificate for `a.example`, which has no DNS record.
struct TlsRelay {
    server: Server,
    certificate: PathBuf,
    folder: TempDir,
}

impl TlsRelay {
    async fn start() -> Result<Self> {
        let folder = tempfile::tempdir()?;
        let pair = rcgen::generate_simple_self_signed(vec!["a.example".into()])?;
        let (certificate, key) = (folder.path().join("cert.pem"), folder.path().join("key.pem"));
        std::fs::write(&certificate, pair.cert.pem())?;
        std::fs::write(&key, pair.signing_key.serialize_pem())?;
        let data = folder.path().join("data");
        let mut config = Config { domain: "a.example".into(), data, ..Config::default() };
        (config.http.listen, config.peers.listen) = ("127.0.0.1:0".into(), "127.0.0.1:0".into());
        (config.http.certificate, config.http.key) = (Some(certificate.clone()), Some(key));
        let clock = || {
            let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
            Millis(u64::try_from(since.as_millis()).unwrap_or_default())
        };
        let server = Server::bind(config.settings()?, Arc::new(clock)).await?;
        Ok(Self { server, certificate, folder })
    }

    /// Returns host and port.
    fn address(&self) -> Result<&str> {
        self.server.ready().http.strip_prefix("https://").context("the relay does not use TLS")
    }

    /// Returns a command of a user who trusts the relay's certificate.
    fn command(&self, who: &str, args: &[&str]) -> Result<Command> {
        let mut command = posthouse(&self.folder.path().join(who), args)?;
        command.env("SSL_CERT_FILE", &self.certificate).env_remove("SSL_CERT_DIR");
        Ok(command)
    }
}

fn posthouse(home: &Path, args: &[&str]) -> Result<Command> {
    std::fs::create_dir_all(home)?;
    let mut command = Command::new(&Programs::build()?.client);
    for name in ["HTTPS_PROXY", "https_proxy", "ALL_PROXY", "all_proxy", "NO_PROXY", "no_proxy"] {
        command.env_remove(name);
    }
    command.env_remove("DBUS_SESSION_BUS_ADDRESS").env("POSTHOUSE_HOME", home);
    command.env("POSTHOUSE_KEY_FILE", home.join("key")).arg("--json").args(args);
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
    Ok(command)
}

/// Runs a command that must succeed. Returns its output.
async fn done(mut command: Command) -> Result<String> {
    let output = command.output().await?;
    let said = String::from_utf8_lossy(&output.stderr).into_owned();
    ensure!(output.status.success(), "{said}");
    Ok(String::from_utf8(output.stdout)?)
}

/// Runs a command that must fail with a network error. Returns its message.
async fn trouble(mut command: Command) -> Result<String> {
    let output = command.output().await?;
    let said = String::from_utf8_lossy(&output.stderr).into_owned();
    ensure!(output.status.code() == Some(3), "{:?}: {said}", output.status);
    Ok(said)
}

/// An HTTP proxy that supports `CONNECT` (RFC 9110, section 9.3.6) to one host.
struct HttpProxy {
    url: String,
    tunnels: Arc<AtomicUsize>,
    _task: AbortOnDropHandle<()>,
}

impl HttpProxy {
    async fn to(name: &'static str, address: String) -> Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let url = format!("http://{}", listener.local_addr()?);
        let tunnels = Arc::new(AtomicUsize::new(0));
        let count = tunnels.clone();
        let task = tokio::spawn(async move {
            let mut open = tokio::task::JoinSet::new();
            while let Ok((stream, _)) = listener.accept().await {
                open.spawn(tunnel(stream, name, address.clone(), count.clone()));
            }
        });
        Ok(Self { url, tunnels, _task: AbortOnDropHandle::new(task) })
    }
}

async fn tunnel(mut stream: TcpStream, name: &str, address: String, count: Arc<AtomicUsize>) -> Result<()> {
    let mut head = Vec::new();
    while !head.ends_with(b"\r\n\r\n") {
        head.push(stream.read_u8().await?);
    }
    if !String::from_utf8_lossy(&head).starts_with(&format!("CONNECT {name} ")) {
        stream.write_all(b"HTTP/1.1 502 Bad Gateway\r\ncontent-length: 0\r\n\r\n").await?;
        return Ok(());
    }
    let mut target = TcpStream::connect(address).await?;
    count.fetch_add(1, Ordering::SeqCst);
    stream.write_all(b"HTTP/1.1 200 OK\r\n\r\n").await?;
    copy_bidirectional(&mut stream, &mut target).await?;
    Ok(())
}

#[tokio::test]
async fn questions_and_messages_go_through_the_proxy() -> Result<()> {
    let relay = Box::pin(TlsRelay::start()).await?;
    let proxy = HttpProxy::to("a.example:443", relay.address()?.to_owned()).await?;
    let run = async |who: &str, args: &[&str]| {
        let mut command = relay.command(who, args)?;
        command.env("HTTPS_PROXY", &proxy.url);
        done(command).await
    };
    run("alice", &["register", "alice@a.example"]).await?;
    run("bob", &["register", "bob@a.example"]).await?;
    let before = proxy.tunnels.load(Ordering::SeqCst);
    let sent = run("alice", &["send", "bob@a.example", "out through one door"]).await?;
    ensure!(sent.contains(r#""state":"accepted""#), "{sent}");
    ensure!(
        proxy.tunnels.load(Ordering::SeqCst) >= before + 2,
        "requests and messages must use separate tunnels"
    );
    let asked = run("bob", &["requests"]).await?;
    ensure!(asked.contains("alice@a.example"), "{asked}");
    // The client also asked the domain through the proxy.
    let contacts = run("alice", &["contact", "list"]).await?;
    ensure!(contacts.contains(r#""proof":"compared""#), "{contacts}");
    relay.server.shutdown().await;
    Ok(())
}

#[tokio::test]
async fn trouble_with_tls_is_told_in_words() -> Result<()> {
    let relay = Box::pin(TlsRelay::start()).await?;
    let address = relay.address()?;
    let register =
        |url: String| ["register".to_owned(), "alice@a.example".to_owned(), "--relay".to_owned(), url];
    let home = relay.folder.path().join("alice");

    let args = register(format!("https://{address}"));
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let said = trouble(posthouse(&home, &args)?).await?;
    ensure!(said.contains("an authority that this machine does not trust"), "{said}");
    let said = trouble(relay.command("alice", &args)?).await?;
    ensure!(said.contains("not valid for 127.0.0.1"), "{said}");

    let args = register(format!("http://{address}"));
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let said = trouble(posthouse(&home, &args)?).await?;
    ensure!(said.contains("use https://"), "{said}");
    relay.server.shutdown().await;
    Ok(())
}
