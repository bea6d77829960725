//! Certificates from a real certificate authority on this machine: `pebble`, the ACME server that Let's Encrypt tests with.

use std::fs;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use posthouse_tests::{Network, ProcessGuard, RelayProcess, tools};
use rcgen::{BasicConstraints, CertificateParams, IsCa, Issuer, KeyPair};
use reqwest::{Certificate, Client};
use serde_json::json;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader, copy_bidirectional};
use tokio::net::{TcpStream, UdpSocket};
use tokio::process::{Child, Command};
use tokio::task::JoinSet;
use tokio::time::sleep;
use tokio_util::task::AbortOnDropHandle;

/// Maximum time for something that the relay does by itself.
const PATIENCE: Duration = Duration::from_secs(120);
/// Bit of a DNS header that marks an answer, with "recursion available".
const ANSWER: [u8; 2] = [0x81, 0x80];
/// Type of a DNS question for an IPv4 address.
const TYPE_A: [u8; 2] = [0, 1];

/// Answers all DNS questions for IPv4 addresses with 127.0.0.1.
async fn answer_names(socket: UdpSocket) {
    let mut question = [0; 512];
    while let Ok((len, from)) = socket.recv_from(&mut question).await {
        // The header has 12 bytes; the name ends with a zero, and type and class follow.
        let Some(name) = question[12..len].iter().position(|byte| *byte == 0) else { continue };
        let end = 12 + name + 5;
        let is_address = question[end - 4..end - 2] == TYPE_A;
        let mut answer = question[..end].to_vec();
        answer[2..4].copy_from_slice(&ANSWER);
        answer[6..12].copy_from_slice(&[0, u8::from(is_address), 0, 0, 0, 0]);
        if is_address {
            // The name of the question, type A, class IN, 60 seconds, 4 bytes.
            answer.extend([0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, 127, 0, 0, 1]);
        }
        // The asker may have gone.
        let _ = socket.send_to(&answer, from).await;
    }
}

/// A certificate authority that checks names at the ports of one relay.
pub(crate) struct Authority {
    /// URL of its directory.
    pub(crate) url: String,
    management: String,
    /// The root certificate of its own HTTPS server.
    pub(crate) root: PathBuf,
    client: Client,
    _guard: ProcessGuard,
    _child: Child,
    _names: AbortOnDropHandle<()>,
}

impl Authority {
    pub(crate) async fn start(program: &Path, folder: &Path, tls_port: u16, http_port: u16) -> Result<Self> {
        Self::start_with(program, folder, tls_port, http_port, None).await
    }

    /// Starts one that requires external account binding, if there is an id with its key.
    async fn start_with(
        program: &Path,
        folder: &Path,
        tls_port: u16,
        http_port: u16,
        binding: Option<(&str, &str)>,
    ) -> Result<Self> {
        fs::create_dir_all(folder)?;
        let root = folder.join("root.pem");
        let mut params = CertificateParams::new(Vec::<String>::new())?;
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let key = KeyPair::generate()?;
        fs::write(&root, params.self_signed(&key)?.pem())?;
        let own_key = KeyPair::generate()?;
        let own = CertificateParams::new(["localhost".to_owned()])?;
        let own = own.signed_by(&own_key, &Issuer::new(params, key))?;
        fs::write(folder.join("cert.pem"), own.pem())?;
        fs::write(folder.join("key.pem"), own_key.serialize_pem())?;
        let client = Client::builder().tls_certs_only([Certificate::from_pem(&fs::read(&root)?)?]).build()?;

        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let names = socket.local_addr()?.to_string();
        let answering = AbortOnDropHandle::new(tokio::spawn(answer_names(socket)));
        // The program reports no port that it chose itself, so it gets one that was free just now.
        for _ in 0..5 {
            let free = || TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr();
            let (port, management) = (free()?, free()?);
            let config = json!({ "pebble": {
                "listenAddress": port.to_string(),
                "managementListenAddress": management.to_string(),
                "certificate": folder.join("cert.pem"),
                "privateKey": folder.join("key.pem"),
                "httpPort": http_port,
                "tlsPort": tls_port,
                "externalAccountBindingRequired": binding.is_some(),
                "externalAccountMACKeys": binding.map(|(id, key)| json!({ id: key })),
            } });
            fs::write(folder.join("config.json"), config.to_string())?;
            let log = fs::File::create(folder.join("log"))?;
            let mut command = Command::new(program);
            command.arg("-config").arg(folder.join("config.json")).args(["-dnsserver", &names]);
            command.env("PEBBLE_VA_NOSLEEP", "1").stdin(Stdio::null()).stderr(log.try_clone()?).stdout(log);
            let mut child = command.kill_on_drop(true).spawn()?;
            let guard = ProcessGuard::on(&child)?;
            let url = format!("https://localhost:{}/dir", port.port());
            while child.try_wait()?.is_none() {
                if client.get(&url).send().await.is_ok() {
                    let management = format!("https://localhost:{}", management.port());
                    return Ok(Self {
                        url,
                        management,
                        root,
                        client,
                        _guard: guard,
                        _child: child,
                        _names: answering,
                    });
                }
                sleep(Duration::from_millis(50)).await;
            }
        }
        bail!("pebble does not start: {}", fs::read_to_string(folder.join("log"))?)
    }

    /// Returns the root of the certificates that it issues, as PEM.
    pub(crate) async fn issuing_root(&self) -> Result<Vec<u8>> {
        let root = self.client.get(format!("{}/roots/0", self.management)).send().await?;
        Ok(root.error_for_status()?.bytes().await?.to_vec())
    }

    /// Returns a client that trusts only what this authority issues.
    pub(crate) async fn trusting_client(&self) -> Result<Client> {
        let root = Certificate::from_pem(&self.issuing_root().await?)?;
        let here = SocketAddr::from((Ipv4Addr::LOCALHOST, 0));
        let client = Client::builder().tls_certs_only([root]).pool_max_idle_per_host(0);
        Ok(client
            .resolve("a.localhost", here)
            .resolve("chat.a.localhost", here)
            .resolve("a.example", here)
            .build()?)
    }
}

/// Waits until the relay answers this client at a name.
async fn served(client: &Client, relay: &RelayProcess, name: &str) -> Result<()> {
    let url = format!("https://{name}:{}/healthz", relay.client_proxy().address().port());
    let wait = async {
        while client.get(&url).send().await.is_err() {
            sleep(Duration::from_millis(100)).await;
        }
    };
    let log = || fs::read_to_string(relay.log()).unwrap_or_default();
    tokio::time::timeout(PATIENCE, wait)
        .await
        .with_context(|| format!("no certificate for {name}:\n{}", log()))
}

/// Waits until the log tells of a failed renewal. Returns that line.
async fn failure_in_log(relay: &RelayProcess) -> Result<String> {
    let told = async {
        loop {
            let log = fs::read_to_string(relay.log())?;
            let mut whole = log.split_inclusive('\n').filter(|line| line.ends_with('\n'));
            if let Some(line) = whole.find(|line| line.contains("NO NEW CERTIFICATE")) {
                return anyhow::Ok(line.to_owned());
            }
            sleep(Duration::from_millis(100)).await;
        }
    };
    tokio::time::timeout(PATIENCE, told).await.context("the log says nothing")?
}

/// A proxy for HTTPS that leads to one port of this machine, and counts its connections.
async fn tunnel(listener: tokio::net::TcpListener, port: u16, count: Arc<AtomicUsize>) -> Result<()> {
    let mut connections = JoinSet::new();
    loop {
        let mut client = BufReader::new(listener.accept().await?.0);
        count.fetch_add(1, Ordering::Relaxed);
        connections.spawn(async move {
            let mut head = String::new();
            while !head.ends_with("\r\n\r\n") && client.read_line(&mut head).await? > 0 {}
            let mut server = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await?;
            client.write_all(b"HTTP/1.1 200 OK\r\n\r\n").await?;
            copy_bidirectional(&mut client, &mut server).await
        });
    }
}

async fn start_relay(network: &mut Network, authority: &Authority) -> Result<()> {
    let relay = network.relay("a.localhost");
    relay.set_variable("POSTHOUSE_ACME_AUTHORITY", &authority.url);
    relay.set_variable("POSTHOUSE_ACME_ROOT", authority.root.to_str().context("a plain name")?);
    relay.start().await
}

pub(crate) const INSTALL: &str = "apt-get install pebble";

#[tokio::test]
async fn a_relay_gets_its_certificate_and_keeps_it_when_the_authority_is_gone() -> Result<()> {
    let Some(program) = tools::require("pebble", INSTALL)? else { return Ok(()) };
    let mut network = Network::new()?;
    let port = network.add("a.localhost").await?.client_proxy().address().port();
    let authority = Authority::start(&program, &network.folder().join("ca"), port, 1).await?;
    start_relay(&mut network, &authority).await?;
    let (client, relay) = (authority.trusting_client().await?, network.relay("a.localhost"));
    served(&client, relay, "a.localhost").await?;
    let file = relay.data().join("acme/certificate.pem");
    let first = fs::read(&file)?;
    relay.admin(&["check"]).await?;

    // A start asks for nothing new.
    relay.restart().await?;
    served(&client, relay, "a.localhost").await?;
    ensure!(fs::read(&file)? == first, "the certificate was replaced without a reason");

    // Another name needs another certificate.
    relay.set_variable("POSTHOUSE_ACME_NAMES", "[\"a.localhost\", \"chat.a.localhost\"]");
    relay.restart().await?;
    served(&client, relay, "chat.a.localhost").await?;

    drop(authority);
    relay.set_variable("POSTHOUSE_ACME_NAMES", "[\"a.localhost\", \"new.a.localhost\"]");
    relay.restart().await?;
    served(&client, relay, "chat.a.localhost").await?;
    let line = failure_in_log(relay).await?;
    ensure!(line.contains("the previous certificate stays in use") && line.contains("refused"), "{line}");
    let check = relay.admin_output(&["check"]).await?;
    let said = String::from_utf8_lossy(&[check.stdout, check.stderr].concat()).into_owned();
    ensure!(!check.status.success() && said.contains("acme.authority"), "{said}");
    Ok(())
}

#[tokio::test]
async fn an_authority_behind_a_proxy_may_require_external_account_binding() -> Result<()> {
    let Some(program) = tools::require("pebble", INSTALL)? else { return Ok(()) };
    let mut network = Network::new()?;
    let port = network.add("a.localhost").await?.client_proxy().address().port();
    let (id, key) = ("operator", "_-0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJ");
    let authority =
        Authority::start_with(&program, &network.folder().join("ca"), port, 1, Some((id, key))).await?;
    let listener = tokio::net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let relay = network.relay("a.localhost");
    relay.set_variable("HTTPS_PROXY", &format!("http://{}", listener.local_addr()?));
    relay.set_variable("NO_PROXY", "a.localhost");
    let (target, tunnels) = (reqwest::Url::parse(&authority.url)?.port().context("a port")?, Arc::default());
    let _proxy = AbortOnDropHandle::new(tokio::spawn(tunnel(listener, target, Arc::clone(&tunnels))));

    start_relay(&mut network, &authority).await?;
    let relay = network.relay("a.localhost");
    let line = failure_in_log(relay).await?;
    ensure!(line.contains("clients cannot connect") && line.contains("acme.eab_kid"), "{line}");
    ensure!(tunnels.load(Ordering::Relaxed) > 0, "the proxy is not used");
    let check = relay.admin_output(&["check"]).await?;
    let said = String::from_utf8_lossy(&check.stdout);
    ensure!(!check.status.success() && said.contains("acme.eab_kid"), "{said}");

    let file = network.folder().join("eab-key");
    fs::write(&file, format!("{key}\n"))?;
    relay.set_variable("POSTHOUSE_ACME_EAB_KID", id);
    relay.set_variable("POSTHOUSE_ACME_EAB_KEY_FILE", &file.to_string_lossy());
    relay.restart().await?;
    served(&authority.trusting_client().await?, relay, "a.localhost").await?;
    relay.admin(&["check"]).await.map(drop)
}

#[tokio::test]
async fn the_authority_may_ask_by_plain_http() -> Result<()> {
    let Some(program) = tools::require("pebble", INSTALL)? else { return Ok(()) };
    let mut network = Network::new()?;
    network.add("a.localhost").await?;
    let free = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?;
    let authority = Authority::start(&program, &network.folder().join("ca"), 1, free.port()).await?;
    network.relay("a.localhost").set_variable("POSTHOUSE_ACME_HTTP_LISTEN", &free.to_string());
    network.relay("a.localhost").set_variable("POSTHOUSE_HTTP_TRUSTED_PROXIES", "[]");
    start_relay(&mut network, &authority).await?;
    served(&authority.trusting_client().await?, network.relay("a.localhost"), "a.localhost").await?;
    let client = Client::builder().redirect(reqwest::redirect::Policy::none()).build()?;
    let other = client.get(format!("http://{free}/x?y")).header("host", "a.localhost").send().await?;
    ensure!(other.headers()["location"] == "https://a.localhost/x?y", "{other:?}");

    // One address gets 32 connections that ask for nothing, and the next one is closed.
    let mut silent = Vec::new();
    for _ in 0..32 {
        silent.push(TcpStream::connect(free).await?);
    }
    let read = tokio::time::timeout(PATIENCE, TcpStream::connect(free).await?.read_u8()).await;
    ensure!(read.context("silent connections are kept")?.is_err());
    Ok(())
}
