//! A relay process behind proxies that keep its public ports.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use parking_lot::Mutex;

use crate::postgres;
use crate::proxy::Proxy;
use crate::relay_program::{Ready, RelayProgram, RunningRelay};

/// A relay with its folder. Its process can be stopped, killed and started again.
#[derive(Debug)]
pub struct RelayProcess {
    domain: String,
    folder: PathBuf,
    program: Mutex<RelayProgram>,
    http: Proxy,
    peer_tcp: Proxy,
    peer_udp: Proxy,
    running: tokio::sync::Mutex<Option<RunningRelay>>,
    /// Of the current process, or else of the last one.
    ready: Mutex<Ready>,
    /// The shards that the store is yet to get, and the program that can make them. That of a release may not.
    planned_split: Mutex<Option<(u8, PathBuf)>>,
}

impl RelayProcess {
    /// Creates a relay's folder and configuration. [`RelayProcess::start`] starts the relay.
    pub(crate) async fn create(
        program: &Path,
        folder: &Path,
        domain: &str,
        overrides: &Path,
    ) -> Result<Self> {
        let relay = Self {
            domain: domain.to_owned(),
            folder: folder.to_owned(),
            program: Mutex::new(RelayProgram::new(program, folder)?),
            http: Proxy::tcp().await?,
            peer_tcp: Proxy::tcp().await?,
            peer_udp: Proxy::udp().await?,
            running: tokio::sync::Mutex::default(),
            ready: Mutex::default(),
            planned_split: Mutex::default(),
        };
        fs::write(relay.config(), relay.configuration(overrides))?;
        if let Some(url) = postgres::url_for(folder) {
            relay.use_postgres(&url)?;
            *relay.planned_split.lock() = postgres::shards().map(|shards| (shards, program.to_owned()));
        }
        Ok(relay)
    }

    /// Makes all processes started from now on use a store in PostgreSQL.
    ///
    /// # Errors
    /// The file with the secret cannot be written.
    pub fn use_postgres(&self, url: &str) -> Result<()> {
        *self.planned_split.lock() = None;
        self.set_variable("POSTHOUSE_STORE_URL", url);
        self.set_variable(
            "POSTHOUSE_STORE_SECRET_FILE",
            &postgres::secret_file(&self.folder)?.display().to_string(),
        );
        Ok(())
    }

    /// Adds further servers for shards to the configuration, each with its name and its URL.
    ///
    /// # Errors
    /// The configuration cannot be written.
    pub fn use_shard_servers(&self, servers: &[(String, String)]) -> Result<()> {
        let mut lines = vec![fs::read_to_string(self.config())?, "[store.servers]".to_owned()];
        lines.extend(servers.iter().map(|(name, url)| format!("{name} = '{url}'")));
        Ok(fs::write(self.config(), lines.join("\n") + "\n")?)
    }

    /// Splits the store in PostgreSQL into shards. It may be new. No node of the relay may run.
    ///
    /// # Errors
    /// The command fails.
    pub async fn split(&self, shards: u8) -> Result<()> {
        self.admin(&["migrate", "--shards", &shards.to_string()]).await.map(drop)
    }

    /// Makes all processes started from now on run another program, such as that of another version.
    pub fn use_program(&self, program: &Path) {
        program.clone_into(&mut self.program.lock().path);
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
        self.ready.lock().http.clone()
    }

    /// Returns the multiaddress of the running process with its PeerId, without the proxies.
    #[must_use]
    pub fn peer_address(&self) -> String {
        self.ready.lock().peers.first().cloned().unwrap_or_default()
    }

    /// Returns the id of the running process.
    #[must_use]
    pub fn pid(&self) -> u32 {
        self.ready.lock().pid
    }

    /// Returns the folder with configuration, data and log.
    #[must_use]
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// Returns the folder with keys and store.
    #[must_use]
    pub fn data(&self) -> PathBuf {
        self.program.lock().data()
    }

    /// Returns the path of the configuration file.
    #[must_use]
    pub fn config(&self) -> PathBuf {
        self.program.lock().config()
    }

    /// Returns the path of the log, which all processes of this relay share.
    #[must_use]
    pub fn log(&self) -> PathBuf {
        self.program.lock().log()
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
        self.program.lock().environment.insert(name.to_owned(), value.into());
    }

    /// Runs a command of the relay program with this relay's configuration, such as `check` or
    /// `invite`. Returns its output.
    ///
    /// # Errors
    /// The command cannot be run, or fails.
    pub async fn admin(&self, args: &[&str]) -> Result<String> {
        self.program().run(args).await
    }

    /// Runs a command like [`RelayProcess::admin`], but one that may fail. Returns its exit code
    /// and output.
    ///
    /// # Errors
    /// The command cannot be run.
    pub async fn admin_output(&self, args: &[&str]) -> Result<std::process::Output> {
        self.program().output(args).await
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

    /// Returns the URL of the port for administration.
    ///
    /// # Errors
    /// The relay was not started with `admin.listen`.
    pub fn admin_url(&self) -> Result<String> {
        let ready: serde_json::Value = serde_json::from_slice(&fs::read(self.folder.join("ready.json"))?)?;
        ready["admin"].as_str().map(str::to_owned).ok_or_else(|| anyhow::anyhow!("admin.listen is not set"))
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
        let program = self.program();
        let split = self.planned_split.lock().take_if(|(_, by)| *by == program.path);
        if let Some((shards, _)) = split {
            self.split(shards).await?;
        }
        let process = program.serve().await?;
        let ready = &process.ready;
        self.http.set_target(Some(ready.http_address()?));
        self.peer_tcp.set_target(ready.peer_address("tcp"));
        self.peer_udp.set_target(ready.peer_address("udp"));
        *self.ready.lock() = ready.clone();
        *running = Some(process);
        Ok(())
    }

    /// Kills the process, as a crash would.
    ///
    /// # Errors
    /// The process cannot be waited for.
    pub async fn kill(&self) -> Result<()> {
        let mut running = self.running.lock().await;
        if let Some(process) = running.take() {
            process.kill().await?;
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
        if let Some(process) = running.take() {
            process.terminate().await.with_context(|| format!("stopping {}", self.domain))?;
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

    /// Returns a copy, so that no lock is held while a process runs.
    fn program(&self) -> RelayProgram {
        self.program.lock().clone()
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
