//! A relay process behind proxies that keep its public ports.

use std::collections::BTreeMap;
use std::fs::{self, OpenOptions};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use anyhow::{Context as _, Result, bail};
use parking_lot::{Mutex, MutexGuard};
use tokio::io::{AsyncBufReadExt as _, BufReader, Lines};
use tokio::process::{Child, ChildStdout, Command};
use tokio_util::task::AbortOnDropHandle;

use crate::postgres;
use crate::process::{ProcessGuard, tail, terminate, within};
use crate::proxy::Proxy;

/// Beginning of the line that a relay writes to standard output when it is ready.
const READY: &str = "posthouse-relay ready ";

/// A relay with its folder. Its process can be stopped, killed and started again.
#[derive(Debug)]
pub struct RelayProcess {
    domain: String,
    folder: PathBuf,
    program: Mutex<PathBuf>,
    http: Proxy,
    peer_tcp: Proxy,
    peer_udp: Proxy,
    environment: Mutex<BTreeMap<String, String>>,
    running: tokio::sync::Mutex<Option<Running>>,
    ready: Mutex<Ready>,
}

/// A running process.
#[derive(Debug)]
struct Running {
    // Dropped first, because the system may reuse a process id when its process has ended.
    _guard: ProcessGuard,
    child: Child,
    _output: AbortOnDropHandle<()>,
}

/// Addresses that the current, or the last, process reported at its start.
#[derive(Debug, Clone, Default)]
struct Ready {
    pid: u32,
    http: String,
    peers: Vec<String>,
}

impl RelayProcess {
    /// Creates a relay's folder and configuration. [`RelayProcess::start`] starts the relay.
    pub(crate) async fn create(
        program: &Path,
        folder: &Path,
        domain: &str,
        overrides: &Path,
    ) -> Result<Self> {
        fs::create_dir_all(folder).with_context(|| format!("creating {}", folder.display()))?;
        let relay = Self {
            domain: domain.to_owned(),
            folder: folder.to_owned(),
            program: Mutex::new(program.to_owned()),
            http: Proxy::tcp().await?,
            peer_tcp: Proxy::tcp().await?,
            peer_udp: Proxy::udp().await?,
            environment: Mutex::default(),
            running: tokio::sync::Mutex::default(),
            ready: Mutex::default(),
        };
        fs::write(relay.config(), relay.configuration(overrides))?;
        if let Some(url) = postgres::url_for(folder) {
            relay.use_postgres(&url)?;
        }
        Ok(relay)
    }

    /// Makes all processes started from now on use a store in PostgreSQL.
    ///
    /// # Errors
    /// The file with the secret cannot be written.
    pub fn use_postgres(&self, url: &str) -> Result<()> {
        self.set_variable("POSTHOUSE_STORE_URL", url);
        self.set_variable(
            "POSTHOUSE_STORE_SECRET_FILE",
            &postgres::secret_file(&self.folder)?.display().to_string(),
        );
        Ok(())
    }

    /// Makes all processes started from now on run another program, such as that of another version.
    pub fn use_program(&self, program: &Path) {
        program.clone_into(&mut self.program());
    }

    /// Returns the relay's domain.
    #[must_use]
    pub fn domain(&self) -> &str {
        &self.domain
    }

    /// Returns the public base URL, which stays the same across restarts.
    #[must_use]
    pub fn http_url(&self) -> String {
        format!("http://{}", self.http.address())
    }

    /// Returns the base URL of the running process, without the proxy.
    #[must_use]
    pub fn direct_url(&self) -> String {
        self.ready().http.clone()
    }

    /// Returns the multiaddress of the running process with its PeerId, without the proxies.
    #[must_use]
    pub fn peer_address(&self) -> String {
        self.ready().peers.first().cloned().unwrap_or_default()
    }

    /// Returns the id of the running process.
    #[must_use]
    pub fn pid(&self) -> u32 {
        self.ready().pid
    }

    /// Returns the folder with configuration, data and log.
    #[must_use]
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// Returns the folder with keys and store.
    #[must_use]
    pub fn data(&self) -> PathBuf {
        self.folder.join("data")
    }

    /// Returns the path of the configuration file.
    #[must_use]
    pub fn config(&self) -> PathBuf {
        self.folder.join("relay.toml")
    }

    /// Returns the path of the log, which all processes of this relay share.
    #[must_use]
    pub fn log(&self) -> PathBuf {
        self.folder.join("relay.log")
    }

    /// Returns the proxy for clients.
    #[must_use]
    pub fn client_proxy(&self) -> &Proxy {
        &self.http
    }

    /// Returns the proxies for other relays: TCP, and UDP for QUIC.
    #[must_use]
    pub fn peer_proxies(&self) -> [&Proxy; 2] {
        [&self.peer_tcp, &self.peer_udp]
    }

    /// Sets an environment variable for all processes started from now on, such as
    /// `POSTHOUSE_REGISTRATION`.
    pub fn set_variable(&self, name: &str, value: &str) {
        let mut environment = self.environment.lock();
        environment.insert(name.to_owned(), value.to_owned());
    }

    /// Runs a command of the relay program with this relay's configuration, such as `check` or
    /// `invite`. Returns its output.
    ///
    /// # Errors
    /// The command cannot be run, or fails.
    pub async fn admin(&self, args: &[&str]) -> Result<String> {
        let mut command = self.command(args, Stdio::piped());
        let output = within("a command of the relay program", command.output()).await??;
        if !output.status.success() {
            bail!("`posthouse-relay {}` failed: {}", args.join(" "), String::from_utf8_lossy(&output.stderr));
        }
        Ok(String::from_utf8(output.stdout)?)
    }

    /// Runs a command like [`RelayProcess::admin`], but one that may fail. Returns its exit code
    /// and output.
    ///
    /// # Errors
    /// The command cannot be run.
    pub async fn admin_output(&self, args: &[&str]) -> Result<std::process::Output> {
        let mut command = self.command(args, Stdio::piped());
        Ok(within("a command of the relay program", command.output()).await??)
    }

    /// Returns the resident memory of the process, in KiB.
    ///
    /// # Errors
    /// The process has ended.
    pub fn resident_kib(&self) -> Result<u64> {
        self.memory_kib("VmRSS")
    }

    /// Returns the maximum resident memory that the process has had, in KiB.
    ///
    /// # Errors
    /// The process has ended.
    pub fn peak_kib(&self) -> Result<u64> {
        self.memory_kib("VmHWM")
    }

    fn memory_kib(&self, name: &str) -> Result<u64> {
        let path = format!("/proc/{}/status", self.pid());
        let status = fs::read_to_string(&path).with_context(|| format!("reading {path}"))?;
        let found = status.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'));
        let value = found.with_context(|| format!("no {name} in {path}"))?;
        value.trim().trim_end_matches("kB").trim().parse().with_context(|| format!("{name} is no number"))
    }

    /// Starts the process and waits until it is ready. Does nothing if the relay is running.
    ///
    /// # Errors
    /// The process ends instead; the error contains the end of its log.
    pub async fn start(&self) -> Result<()> {
        let mut running = self.running.lock().await;
        if running.is_some() {
            return Ok(());
        }
        let log = OpenOptions::new().create(true).append(true).open(self.log())?;
        let mut child = self
            .command(&["serve"], log.into())
            .spawn()
            .with_context(|| format!("starting {}", self.program().display()))?;
        let guard = ProcessGuard::on(&child)?;
        let output = child.stdout.take().context("the process has no standard output")?;
        let mut lines = BufReader::new(output).lines();
        let Some(ready) = within("starting a relay", ready_line(&mut lines)).await?? else {
            within("ending", child.wait()).await??;
            bail!("{} did not start; its log ends:\n{}", self.domain, tail(&self.log()));
        };
        self.point_proxies(&ready)?;
        *self.ready() = Ready { pid: child.id().unwrap_or_default(), ..ready };
        let drain = tokio::spawn(async move { while let Ok(Some(_)) = lines.next_line().await {} });
        *running = Some(Running { _guard: guard, child, _output: AbortOnDropHandle::new(drain) });
        Ok(())
    }

    /// Kills the process, as a crash would.
    ///
    /// # Errors
    /// The process cannot be waited for.
    pub async fn kill(&self) -> Result<()> {
        let mut running = self.running.lock().await;
        if let Some(mut process) = running.take() {
            process.child.kill().await.context("killing a relay")?;
        }
        self.point_nowhere();
        Ok(())
    }

    /// Returns whether a process was started, and neither killed nor stopped since.
    pub fn is_running(&self) -> bool {
        self.running.try_lock().map_or(true, |running| running.is_some())
    }

    /// Sends SIGTERM to the process and waits for its end.
    ///
    /// # Errors
    /// The process does not end in time.
    pub async fn terminate(&self) -> Result<()> {
        let mut running = self.running.lock().await;
        if let Some(mut process) = running.take() {
            terminate(&mut process.child).await.with_context(|| format!("stopping {}", self.domain))?;
        }
        self.point_nowhere();
        Ok(())
    }

    /// Stops the process gracefully and starts another one.
    ///
    /// # Errors
    /// The process does not end, or the new one does not start.
    pub async fn restart(&self) -> Result<()> {
        self.terminate().await?;
        self.start().await
    }

    fn point_nowhere(&self) {
        for proxy in [&self.http, &self.peer_tcp, &self.peer_udp] {
            proxy.set_target(None);
        }
    }

    fn point_proxies(&self, ready: &Ready) -> Result<()> {
        let http = ready.http.split_once("://").context("the ready line names no URL")?.1;
        self.http.set_target(Some(http.parse().with_context(|| format!("`{http}` in the ready line"))?));
        self.peer_tcp.set_target(ready.peers.iter().find_map(|peer| socket_address(peer, "tcp")));
        self.peer_udp.set_target(ready.peers.iter().find_map(|peer| socket_address(peer, "udp")));
        Ok(())
    }

    fn program(&self) -> MutexGuard<'_, PathBuf> {
        self.program.lock()
    }

    fn ready(&self) -> MutexGuard<'_, Ready> {
        self.ready.lock()
    }

    fn command(&self, args: &[&str], stderr: Stdio) -> Command {
        let mut command = Command::new(&*self.program());
        command.args(args).arg("--config").arg(self.config()).current_dir(&self.folder);
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(stderr).kill_on_drop(true);
        for (name, _) in std::env::vars_os() {
            if name.to_str().is_some_and(|name| name.starts_with("POSTHOUSE_")) {
                command.env_remove(name);
            }
        }
        command.envs(&*self.environment.lock());
        command
    }

    /// Returns the configuration: free ports behind the proxies, the proxies' ports as public
    /// addresses, and limits that no test reaches.
    fn configuration(&self, overrides: &Path) -> String {
        format!(
            r#"domain = "{domain}"
data = '{data}'
public_url = "{url}"

[http]
listen = "127.0.0.1:0"

[peers]
listen = "127.0.0.1:0"
announce = ["/ip4/127.0.0.1/udp/{udp}/quic-v1", "/ip4/127.0.0.1/tcp/{tcp}"]
overrides = '{overrides}'

[limits]
registrations_per_minute = 100000
logins_per_minute = 100000
claims_per_minute = 100000
"#,
            domain = self.domain,
            data = self.data().display(),
            url = self.http_url(),
            udp = self.peer_udp.address().port(),
            tcp = self.peer_tcp.address().port(),
            overrides = overrides.display(),
        )
    }
}

async fn ready_line(lines: &mut Lines<BufReader<ChildStdout>>) -> Result<Option<Ready>> {
    while let Some(line) = lines.next_line().await? {
        if let Some(facts) = line.strip_prefix(READY) {
            let mut ready = Ready::default();
            for (name, value) in facts.split_whitespace().filter_map(|fact| fact.split_once('=')) {
                match name {
                    "http" => ready.http = value.to_owned(),
                    "peer" => ready.peers.extend(value.split(',').map(str::to_owned)),
                    _ => {}
                }
            }
            return Ok(Some(ready));
        }
    }
    Ok(None)
}

/// Returns the socket address of a multiaddress such as `/ip4/127.0.0.1/udp/6481/quic-v1/p2p/…`, if
/// it uses `transport`.
fn socket_address(multiaddress: &str, transport: &str) -> Option<SocketAddr> {
    let mut parts = multiaddress.split('/').skip(1);
    let (_ip, host) = (parts.next()?, parts.next()?);
    let (used, port) = (parts.next()?, parts.next()?);
    (used == transport).then(|| format!("{host}:{port}").parse().ok())?
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_socket_address_is_read_from_a_multiaddress() {
        let peer = "/ip4/127.0.0.1/udp/6481/quic-v1/p2p/12D3KooW";
        assert_eq!(socket_address(peer, "udp"), Some("127.0.0.1:6481".parse().unwrap()));
        assert_eq!(socket_address(peer, "tcp"), None);
    }
}
