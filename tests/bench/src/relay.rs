//! Relay processes on their own ports and with their own folders.
//!
//! They have no proxies in front, unlike those of the test harness, because the proxies would
//! distort the measurement.

use std::ffi::OsStr;
use std::fs;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, UdpSocket};
use std::ops::Range;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail};
use posthouse_load::{Certificates, Endpoint};
use posthouse_spec::Domain;
use posthouse_tests::{RelayProgram, RunningRelay, signal, tail};
use rand::RngExt as _;
use serde_json::Value;
use tempfile::TempDir;
use tokio::process::Command;

use crate::cluster::Cluster;
use crate::machine;

/// Number of requests per minute that no scenario reaches.
const NO_LIMIT: u32 = 10_000_000;
/// Size of the largest file that the protocol supports, MiB.
const MAX_FILE_MB: u32 = 32 * 1024;
/// Size of all files that no scenario reaches, GiB.
const TOTAL_GB: u32 = 10_000;
/// Ports of the relays. They are below the ports that Linux uses for outgoing connections, so that
/// no connection can take the port of a relay that is down.
const PORTS: Range<u16> = 10_000..32_000;
/// Number of ports that are tried before the search fails.
const PORT_TRIES: usize = 64;
/// Beginning of the names of the threads in which sqlx runs SQLite.
const SQLITE_THREADS: &str = "sqlx-sqlite";

/// Settings that all runs share.
#[derive(Debug, Clone)]
pub(crate) struct Setup {
    /// The relay program.
    pub(crate) program: PathBuf,
    /// Whether relays and load generator run on separate cores.
    pub(crate) pinned: bool,
    /// Whether clients connect to relays with TLS.
    pub(crate) tls: bool,
    /// Whether relays limit connections from loopback addresses like those from other addresses.
    pub(crate) limits_loopback: bool,
    /// Whether one account may store files of any number and size. Builds without files do not know the
    /// configuration for it.
    pub(crate) many_files: bool,
    /// Where the stores are, if not on SQLite.
    pub(crate) cluster: Option<Cluster>,
}

impl Setup {
    /// Returns a command that runs on the given core, if cores are separated.
    pub(crate) fn command(&self, core: &str, program: impl AsRef<OsStr>) -> Command {
        if self.pinned {
            let mut command = Command::new("taskset");
            command.args(["-c", core]).arg(program);
            command
        } else {
            Command::new(program)
        }
    }
}

/// Relays that find each other, in a temporary folder.
#[derive(Debug)]
pub(crate) struct Network {
    /// The processes to which clients connect.
    relays: Vec<RelayProcess>,
    /// The other nodes of the relays. They start first, so the owners are among them.
    nodes: Vec<RelayProcess>,
    // Last, so that the folder is removed after the processes that write to it have ended.
    folder: TempDir,
}

/// A relay with its folder. Its process can be killed, stopped and started again.
#[derive(Debug)]
pub(crate) struct RelayProcess {
    domain: Domain,
    program: RelayProgram,
    setup: Setup,
    endpoint: Endpoint,
    peers: SocketAddr,
    certificates: Option<Certificates>,
    /// Reserved ports, until the relay binds them.
    held: Vec<ReservedPort>,
    running: Option<RunningRelay>,
}

impl Network {
    /// Starts a relay for each domain. Each accepts `sockets` connections.
    pub(crate) async fn start(domains: &[&str], setup: &Setup, sockets: u32) -> Result<Self> {
        let mut network = Self::create(domains, setup, sockets)?;
        network.launch().await?;
        Ok(network)
    }

    /// Starts one relay whose store has a shard in each of these databases. Without any, it is not split.
    pub(crate) async fn start_with_shards(urls: &[String], setup: &Setup, sockets: u32) -> Result<Self> {
        let mut network = Self::create(&["r0.localhost"], setup, sockets)?;
        if !urls.is_empty() {
            let servers: Vec<String> =
                urls.iter().enumerate().map(|(index, url)| format!("server{index:02} = '{url}'\n")).collect();
            for node in network.all_nodes() {
                let config = fs::read_to_string(node.program.config())?;
                fs::write(node.program.config(), format!("{config}\n[store.servers]\n{}", servers.concat()))?;
            }
            let first = network.all_nodes().next().context("a relay has a node")?;
            first.program.run(&["migrate", "--shards", &urls.len().to_string()]).await?;
        }
        network.launch().await?;
        Ok(network)
    }

    fn create(domains: &[&str], setup: &Setup, sockets: u32) -> Result<Self> {
        let folder = tempfile::Builder::new()
            .prefix("posthouse-bench-")
            .tempdir()
            .context("making a temporary folder")?;
        let overrides = folder.path().join("overrides.toml");
        let certificates = if setup.tls { Some(Certificates::issue(folder.path())?) } else { None };
        let (mut relays, mut nodes) = (Vec::new(), Vec::new());
        let mut book = String::new();
        for domain in domains {
            let relay = RelayProcess::create(setup, folder.path(), domain, certificates.as_ref())?;
            relay.configure(&relay, &overrides, sockets)?;
            for number in 1..setup.cluster.as_ref().map_or(1, |cluster| cluster.nodes) {
                anyhow::ensure!(
                    !setup.many_files,
                    "several nodes would need a bucket for files: leave out `--nodes`"
                );
                let node = RelayProcess::create(
                    setup,
                    &folder.path().join(number.to_string()),
                    domain,
                    certificates.as_ref(),
                )?;
                node.configure(&relay, &overrides, sockets)?;
                nodes.push(node);
            }
            book.push_str(&format!("\"{domain}\" = \"{}\"\n", relay.url()));
            relays.push(relay);
        }
        fs::write(&overrides, book).with_context(|| format!("writing {}", overrides.display()))?;
        Ok(Self { relays, nodes, folder })
    }

    async fn launch(&mut self) -> Result<()> {
        for relay in self.nodes.iter_mut().chain(&mut self.relays) {
            relay.start().await?;
        }
        Ok(())
    }

    /// Starts `count` relays with generated domains.
    pub(crate) async fn start_some(count: u32, setup: &Setup, sockets: u32) -> Result<Self> {
        let domains: Vec<String> = (0..count).map(|relay| format!("r{relay}.localhost")).collect();
        let domains: Vec<&str> = domains.iter().map(String::as_str).collect();
        Self::start(&domains, setup, sockets).await
    }

    /// Returns the folder that contains all stores.
    pub(crate) fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Returns the relays in the order of their domains.
    pub(crate) fn relays(&self) -> &[RelayProcess] {
        &self.relays
    }

    /// Returns the node that was the owner of the first relay at its start, if relays have several nodes.
    pub(crate) fn first_owner(&self) -> Option<&RelayProcess> {
        self.nodes.first()
    }

    /// Returns all processes in the order of their start.
    pub(crate) fn all_nodes(&self) -> impl Iterator<Item = &RelayProcess> {
        self.nodes.iter().chain(&self.relays)
    }

    /// Returns the relays for stopping and starting.
    pub(crate) fn relays_mut(&mut self) -> &mut [RelayProcess] {
        &mut self.relays
    }

    /// Returns the CPU seconds of all relays together, with their nodes and their database.
    pub(crate) fn cpu_seconds(&self) -> Result<f64> {
        Ok(self.cpu_parts()?.iter().sum())
    }

    /// Returns the CPU seconds of the processes with clients, of the other nodes, and of PostgreSQL.
    pub(crate) fn cpu_parts(&self) -> Result<[f64; 3]> {
        let sum = |all: &[RelayProcess]| all.iter().map(RelayProcess::cpu_seconds).sum::<Result<f64>>();
        let cluster = self.relays.iter().find_map(|relay| relay.setup.cluster.as_ref());
        Ok([sum(&self.relays)?, sum(&self.nodes)?, cluster.map_or(0.0, Cluster::cpu_seconds)])
    }

    /// Returns the part of the relays' CPU seconds that their threads for SQLite have used.
    pub(crate) fn sqlite_cpu_seconds(&self) -> Result<f64> {
        let seconds =
            |relay: &RelayProcess| anyhow::Ok(machine::thread_seconds(relay.pid()?, SQLITE_THREADS));
        self.relays.iter().map(seconds).sum()
    }

    /// Returns the resident memory of all relays with their nodes, in KiB.
    pub(crate) fn resident_kib(&self) -> Result<u64> {
        self.relays.iter().chain(&self.nodes).map(RelayProcess::resident_kib).sum()
    }
}

impl RelayProcess {
    fn create(
        setup: &Setup,
        folder: &Path,
        domain: &str,
        certificates: Option<&Certificates>,
    ) -> Result<Self> {
        let mut program = RelayProgram::new(&setup.program, &folder.join(domain))?;
        program.cores = setup.pinned.then_some(machine::RELAY_CORE);
        if let Some(certificates) = certificates {
            program.environment.insert("SSL_CERT_FILE".to_owned(), certificates.authority.clone().into());
        }
        let (http, peers) = (ReservedPort::hold()?, ReservedPort::hold()?);
        Ok(Self {
            domain: domain.parse()?,
            program,
            setup: setup.clone(),
            endpoint: Endpoint {
                address: http.address,
                trust: certificates.map(|certificates| certificates.trust.clone()),
            },
            peers: peers.address,
            certificates: certificates.cloned(),
            held: vec![http, peers],
            running: None,
        })
    }

    /// Returns the domain.
    pub(crate) fn domain(&self) -> &Domain {
        &self.domain
    }

    /// Returns the folder of the store.
    pub(crate) fn data(&self) -> PathBuf {
        self.program.data()
    }

    /// Returns the address for clients.
    pub(crate) fn endpoint(&self) -> &Endpoint {
        &self.endpoint
    }

    /// Returns how many bytes of envelopes the relay has received from other relays.
    pub(crate) async fn bytes_received(&self) -> Result<u64> {
        let [bytes] = self.metrics(["posthouse_envelope_bytes_received_total"]).await?;
        Ok(bytes as u64)
    }

    /// Returns for each metric the sum of its series.
    pub(crate) async fn metrics<const N: usize>(&self, names: [&str; N]) -> Result<[f64; N]> {
        let answer = self.endpoint.client()?.get(self.endpoint.url("/metrics")).send().await?;
        let text = answer.error_for_status()?.text().await?;
        Ok(names.map(|name| {
            let series = text.lines().filter(|line| line.split([' ', '{']).next() == Some(name));
            series.filter_map(|line| line.rsplit(' ').next()?.parse::<f64>().ok()).sum::<f64>()
        }))
    }

    /// Returns the end of the log.
    pub(crate) fn log(&self) -> String {
        tail(&self.program.log())
    }

    /// Returns the CPU seconds of the running process.
    pub(crate) fn cpu_seconds(&self) -> Result<f64> {
        machine::cpu_seconds(self.pid()?)
    }

    /// Returns the resident memory of the running process, in KiB.
    pub(crate) fn resident_kib(&self) -> Result<u64> {
        machine::resident_kib(self.pid()?)
    }

    /// Returns the maximum resident memory of the running process, in KiB.
    pub(crate) fn peak_kib(&self) -> Result<u64> {
        machine::peak_kib(self.pid()?)
    }

    /// Resets the peak to the current memory. If the kernel does not support this, the peak is that
    /// of the whole lifetime, which is never lower.
    pub(crate) fn reset_peak(&self) -> Result<()> {
        machine::reset_peak(self.pid()?);
        Ok(())
    }

    /// Sets an environment variable for the next start.
    pub(crate) fn set_variable(&mut self, name: &str, value: &str) {
        self.program.environment.insert(name.to_owned(), value.into());
    }

    /// Starts the process and waits until it is ready.
    pub(crate) async fn start(&mut self) -> Result<()> {
        self.held.clear();
        self.running = Some(self.program.serve().await?);
        Ok(())
    }

    /// Kills the process, as a crash would.
    pub(crate) async fn kill(&mut self) -> Result<()> {
        if let Some(running) = self.running.take() {
            running.kill().await.with_context(|| format!("killing the relay of {}", self.domain))?;
        }
        Ok(())
    }

    /// Stops the process without ending it (SIGSTOP): its connections stay open, but nothing
    /// answers.
    pub(crate) fn freeze(&self) -> Result<()> {
        self.signal("STOP")
    }

    /// Continues a stopped process.
    pub(crate) fn thaw(&self) -> Result<()> {
        self.signal("CONT")
    }

    /// Returns how this relay rates the conduct of another one, as `peers show` reports it; null if
    /// there is nothing to report.
    pub(crate) async fn conduct_of(&self, other: &str) -> Result<Value> {
        Ok(self.program.json(&["peers", "show", other]).await?["conduct"].take())
    }

    /// Sends a signal such as `KILL`.
    pub(crate) fn signal(&self, name: &str) -> Result<()> {
        signal(name, self.pid()?)
    }

    /// Returns the base URL.
    pub(crate) fn url(&self) -> String {
        self.endpoint.url("")
    }

    /// Returns the certificate authority that clients must trust, if the relay uses TLS.
    pub(crate) fn authority(&self) -> Option<&Path> {
        Some(&self.certificates()?.authority)
    }

    /// Returns the files for TLS, if the relay uses it.
    pub(crate) fn certificates(&self) -> Option<&Certificates> {
        self.certificates.as_ref()
    }

    /// Returns the id of the running process.
    pub(crate) fn pid(&self) -> Result<u32> {
        let running = self.running.as_ref();
        running.map(RunningRelay::pid).with_context(|| format!("the relay of {} is down", self.domain))
    }

    /// `public` is the node of this relay to which clients connect.
    fn configure(&self, public: &Self, overrides: &Path, sockets: u32) -> Result<()> {
        let cluster =
            self.setup.cluster.as_ref().map(|cluster| cluster.configuration(public.program.folder()));
        let cluster = cluster.transpose()?.unwrap_or_default();
        let tls = self.certificates.as_ref().map_or_else(String::new, |files| {
            format!("certificate = '{}'\nkey = '{}'\n", files.certificate.display(), files.key.display())
        });
        let media = if self.setup.many_files {
            format!(
                "\n[media]\nmax_file_mb = {MAX_FILE_MB}\nquota_mb_per_account = {NO_LIMIT}\ntotal_gb = {TOTAL_GB}\n\
                 files_per_minute = {NO_LIMIT}\nmin_free_gb = 0\n"
            )
        } else {
            String::new()
        };
        let proxies = if self.setup.limits_loopback { "" } else { "\"loopback\"" };
        let config = format!(
            r#"domain = "{domain}"
data = '{data}'
public_url = "{url}"

[http]
listen = "{http}"
max_connections = {sockets}
trusted_proxies = [{proxies}]
{tls}
[peers]
listen = "{peers}"
overrides = '{overrides}'

[limits]
registrations_per_minute = {NO_LIMIT}
logins_per_minute = {NO_LIMIT}
claims_per_minute = {NO_LIMIT}
{media}
{cluster}
[log]
level = "warn"
"#,
            domain = self.domain,
            data = self.program.data().display(),
            url = public.url(),
            http = self.endpoint.address,
            peers = self.peers,
            overrides = overrides.display(),
        );
        fs::write(self.program.config(), config).context("writing a relay's configuration")
    }
}

/// A loopback port that is free for TCP and UDP, reserved until the relay binds it.
#[derive(Debug)]
pub(crate) struct ReservedPort {
    /// The socket address.
    pub(crate) address: SocketAddr,
    _tcp: TcpListener,
    _udp: UdpSocket,
}

impl ReservedPort {
    /// Reserves a port. The relay cannot choose one itself, because it must have the same port
    /// after a restart.
    pub(crate) fn hold() -> Result<Self> {
        for _ in 0..PORT_TRIES {
            let address = SocketAddr::from((Ipv4Addr::LOCALHOST, rand::rng().random_range(PORTS)));
            if let (Ok(tcp), Ok(udp)) = (TcpListener::bind(address), UdpSocket::bind(address)) {
                return Ok(Self { address, _tcp: tcp, _udp: udp });
            }
        }
        bail!(
            "of {PORT_TRIES} ports between {} and {} none is free for TCP and UDP alike",
            PORTS.start,
            PORTS.end
        )
    }
}
