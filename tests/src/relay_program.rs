//! Runs `posthouse-relay` in a folder. Tests, simulated networks and benchmarks configure their
//! relays differently, but all start them here.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs::{self, OpenOptions};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Output, Stdio};

use anyhow::{Context as _, Result, bail, ensure};
use serde_json::Value;
use tokio::io::{AsyncBufReadExt as _, BufReader, Lines};
use tokio::process::{Child, ChildStdout, Command};
use tokio_util::task::AbortOnDropHandle;

use crate::process::{ProcessGuard, tail, terminate, within};

/// Beginning of the line that a relay writes to standard output when it is ready.
const READY: &str = "posthouse-relay ready ";

/// The relay program, with the folder that holds its configuration, data and log.
#[derive(Debug, Clone)]
pub struct RelayProgram {
    /// Path of the executable.
    pub path: PathBuf,
    /// Variables of each process. Those of this process that begin with `POSTHOUSE_` are not passed
    /// on, because they would override the configuration file.
    pub environment: BTreeMap<String, OsString>,
    /// CPU cores to which the server is bound, as `taskset` lists them.
    pub cores: Option<&'static str>,
    folder: PathBuf,
}

impl RelayProgram {
    /// Creates the folder. The caller writes the [configuration](Self::config).
    ///
    /// # Errors
    /// The folder cannot be created.
    pub fn new(path: &Path, folder: &Path) -> Result<Self> {
        fs::create_dir_all(folder).with_context(|| format!("creating {}", folder.display()))?;
        Ok(Self {
            path: path.to_owned(),
            environment: BTreeMap::new(),
            cores: None,
            folder: folder.to_owned(),
        })
    }

    /// Returns the folder.
    #[must_use]
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// Returns the folder for keys and store.
    #[must_use]
    pub fn data(&self) -> PathBuf {
        self.folder.join("data")
    }

    /// Returns the path of the configuration file.
    #[must_use]
    pub fn config(&self) -> PathBuf {
        self.folder.join("relay.toml")
    }

    /// Returns the path of the log, to which each server appends.
    #[must_use]
    pub fn log(&self) -> PathBuf {
        self.folder.join("relay.log")
    }

    /// Starts the server and waits until it is ready.
    ///
    /// # Errors
    /// The process ends instead, or takes too long; the error contains the end of its log.
    pub async fn serve(&self) -> Result<RunningRelay> {
        let log = OpenOptions::new().create(true).append(true).open(self.log())?;
        let spawned = self.command(self.cores, &["serve", "--ready-file", "ready.json"]).stderr(log).spawn();
        let child = spawned.with_context(|| format!("starting {}", self.path.display()))?;
        RunningRelay::when_ready(child).await.with_context(|| {
            format!(
                "the relay in {} did not start; its log ends:\n{}",
                self.folder.display(),
                tail(&self.log())
            )
        })
    }

    /// Runs a command that may fail. Returns its exit code and output.
    ///
    /// # Errors
    /// The command cannot be run.
    pub async fn output(&self, args: &[&str]) -> Result<Output> {
        Ok(within("a command of the relay program", self.command(None, args).output()).await??)
    }

    /// Runs a command that must succeed. Returns its output.
    ///
    /// # Errors
    /// The command cannot be run, or fails.
    pub async fn run(&self, args: &[&str]) -> Result<String> {
        let Output { status, stdout, stderr } = self.output(args).await?;
        ensure!(
            status.success(),
            "`posthouse-relay {}` failed: {}",
            args.join(" "),
            String::from_utf8_lossy(&stderr)
        );
        Ok(String::from_utf8(stdout)?)
    }

    /// Runs a command that must succeed, with `--json`. Returns its output.
    ///
    /// # Errors
    /// The command cannot be run, fails, or prints no JSON.
    pub async fn json(&self, args: &[&str]) -> Result<Value> {
        let text = self.run(&[args, &["--json"]].concat()).await?;
        serde_json::from_str(&text)
            .with_context(|| format!("`posthouse-relay {}` printed no JSON", args.join(" ")))
    }

    fn command(&self, cores: Option<&str>, args: &[&str]) -> Command {
        let mut command = match cores {
            Some(cores) => {
                let mut taskset = Command::new("taskset");
                taskset.args(["-c", cores]).arg(&self.path);
                taskset
            }
            None => Command::new(&self.path),
        };
        command.args(args).arg("--config").arg(self.config()).current_dir(&self.folder);
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
        for (name, _) in std::env::vars_os() {
            if name.to_str().is_some_and(|name| name.starts_with("POSTHOUSE_")) {
                command.env_remove(name);
            }
        }
        command.envs(&self.environment);
        command
    }
}

/// A server that is ready. Dropping it kills the process.
#[derive(Debug)]
pub struct RunningRelay {
    // Dropped first, because the system may reuse a process id when its process has ended.
    _guard: ProcessGuard,
    child: Child,
    _output: AbortOnDropHandle<()>,
    pub(crate) ready: Ready,
}

impl RunningRelay {
    async fn when_ready(mut child: Child) -> Result<Self> {
        let guard = ProcessGuard::on(&child)?;
        let pid = child.id().context("the process has ended")?;
        let output = child.stdout.take().context("the process has no standard output")?;
        let mut lines = BufReader::new(output).lines();
        let Some(ready) = within("the start", Ready::read(pid, &mut lines)).await?? else {
            bail!("the process ended with {}", within("the end", child.wait()).await??);
        };
        let drain = tokio::spawn(async move { while let Ok(Some(_)) = lines.next_line().await {} });
        Ok(Self { _guard: guard, child, _output: AbortOnDropHandle::new(drain), ready })
    }

    /// Returns the id of the process.
    #[must_use]
    pub fn pid(&self) -> u32 {
        self.ready.pid
    }

    /// Kills the process, as a crash would.
    ///
    /// # Errors
    /// The process cannot be waited for.
    pub async fn kill(mut self) -> Result<()> {
        self.child.kill().await.context("killing a relay")
    }

    /// Sends SIGTERM to the process and waits for its end.
    ///
    /// # Errors
    /// The process does not end in time.
    pub async fn terminate(mut self) -> Result<()> {
        terminate(&mut self.child).await
    }
}

/// A process, and the addresses that it reported at its start.
#[derive(Debug, Clone, Default)]
pub(crate) struct Ready {
    pub(crate) pid: u32,
    pub(crate) http: String,
    pub(crate) peers: Vec<String>,
}

impl Ready {
    async fn read(pid: u32, lines: &mut Lines<BufReader<ChildStdout>>) -> Result<Option<Self>> {
        while let Some(line) = lines.next_line().await? {
            let Some(facts) = line.strip_prefix(READY) else { continue };
            let mut ready = Self { pid, ..Self::default() };
            for (name, value) in facts.split_whitespace().filter_map(|fact| fact.split_once('=')) {
                match name {
                    "http" => ready.http = value.to_owned(),
                    "peer" => ready.peers.extend(value.split(',').map(str::to_owned)),
                    _ => {}
                }
            }
            return Ok(Some(ready));
        }
        Ok(None)
    }

    /// Returns the address for clients.
    pub(crate) fn http_address(&self) -> Result<SocketAddr> {
        let address = self.http.split_once("://").context("the ready line names no URL")?.1;
        address.parse().with_context(|| format!("`{address}` in the ready line"))
    }

    /// Returns the address for other relays over a transport: `tcp` or `udp`.
    pub(crate) fn peer_address(&self, transport: &str) -> Option<SocketAddr> {
        self.peers.iter().find_map(|peer| socket_address(peer, transport))
    }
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
