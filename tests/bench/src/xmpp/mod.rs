//! Widely used XMPP servers for the scenario `compare`: installed from the system's packages, run
//! as processes on one core, without TLS.
//!
//! They store plain passwords. With hashed ones, a plain login would be more expensive than logins
//! of current clients are.

pub(crate) mod client;

use std::fs;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use posthouse_tests::{ProcessGuard, signal};
use tempfile::TempDir;
use tokio::net::TcpStream;
use tokio::process::{Child, Command};
use tokio::time::{Instant, sleep, timeout};

use crate::machine::{self, find};
use crate::relay::{ReservedPort, Setup};

/// Maximum time for the start of a server.
const PATIENCE: Duration = Duration::from_secs(60);
/// Time for a graceful stop. Then the server is killed.
const GRACE: Duration = Duration::from_secs(20);
/// Subfolder of the store.
const STORE: &str = "store";
/// Interval between two attempts to connect.
const TRY_EVERY: Duration = Duration::from_millis(50);

/// A server for the comparison.
#[derive(Debug, Clone, Copy)]
pub(crate) enum XmppServer {
    /// ejabberd, in Erlang.
    Ejabberd,
    /// Prosody, in Lua.
    Prosody,
}

/// A running server.
#[derive(Debug)]
pub(crate) struct RunningServer {
    /// Address for clients.
    pub(crate) address: SocketAddr,
    peer: XmppServer,
    pid: u32,
    // Before the folder, because the process writes to it.
    guard: ProcessGuard,
    child: Child,
    folder: TempDir,
}

impl XmppServer {
    /// All supported servers.
    pub(crate) const ALL: [Self; 2] = [Self::Ejabberd, Self::Prosody];

    /// Returns the stable name for output.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Ejabberd => "ejabberd",
            Self::Prosody => "prosody",
        }
    }

    /// Returns whether the server is installed.
    pub(crate) fn is_installed(self) -> bool {
        match self {
            Self::Ejabberd => ejabberds_libraries().is_some() && find("erl").is_some(),
            Self::Prosody => find("prosody").is_some(),
        }
    }

    /// Returns the version of the installed Debian package, if there is one.
    pub(crate) async fn version(self) -> Option<String> {
        let mut ask = Command::new("dpkg-query");
        let answer = ask.args(["--show", "--showformat=${Version}", self.name()]).output().await.ok()?;
        answer.status.success().then(|| String::from_utf8_lossy(&answer.stdout).into_owned())
    }

    /// Starts the server with an empty store, and waits until it listens.
    pub(crate) async fn start(self, setup: &Setup) -> Result<RunningServer> {
        let folder = tempfile::Builder::new()
            .prefix("posthouse-bench-peer-")
            .tempdir()
            .context("making a temporary folder")?;
        fs::create_dir(folder.path().join(STORE))?;
        self.serve(folder, setup).await
    }

    /// Starts the server with the store in the given folder.
    async fn serve(self, folder: TempDir, setup: &Setup) -> Result<RunningServer> {
        let port = ReservedPort::hold()?;
        let address = port.address;
        drop(port);
        let program = match self {
            Self::Ejabberd => "erl",
            Self::Prosody => "prosody",
        };
        let mut command = setup.command(machine::RELAY_CORE, program);
        match self {
            Self::Ejabberd => ejabberd(&mut command, folder.path(), address)?,
            Self::Prosody => prosody(&mut command, folder.path(), address)?,
        }
        let log = fs::File::create(folder.path().join("output.log"))?;
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log).kill_on_drop(true);
        let mut child = command.spawn().with_context(|| format!("starting {}", self.name()))?;
        let guard = ProcessGuard::on(&child)?;
        let pid = child.id().with_context(|| format!("{} ended as soon as it had started", self.name()))?;
        let began = Instant::now();
        while TcpStream::connect(address).await.is_err() {
            if began.elapsed() > PATIENCE || child.try_wait()?.is_some() {
                let log = fs::read_to_string(folder.path().join("output.log")).unwrap_or_default();
                bail!("{} does not listen at {address}:\n{log}", self.name());
            }
            sleep(TRY_EVERY).await;
        }
        Ok(RunningServer { address, peer: self, pid, guard, child, folder })
    }
}

impl RunningServer {
    /// Stops the server, and starts it again with the same store.
    pub(crate) async fn restart(self, setup: &Setup) -> Result<Self> {
        let Self { peer, guard, mut child, folder, .. } = self;
        stop(&mut child, GRACE).await.with_context(|| format!("ending {}", peer.name()))?;
        drop(guard);
        peer.serve(folder, setup).await
    }

    /// Returns the CPU seconds of the process.
    pub(crate) fn cpu_seconds(&self) -> Result<f64> {
        machine::cpu_seconds(self.pid)
    }

    /// Returns the resident memory of the process, in KiB.
    pub(crate) fn resident_kib(&self) -> Result<u64> {
        machine::resident_kib(self.pid)
    }
}

/// Asks a process to end, and kills it if it has not done so in time.
async fn stop(child: &mut Child, grace: Duration) -> Result<()> {
    signal("TERM", child.id().context("it has ended by itself")?)?;
    if timeout(grace, child.wait()).await.is_err() {
        child.kill().await?;
    }
    Ok(())
}

/// Returns the folder into which Debian has installed ejabberd. It depends on the processor
/// architecture.
fn ejabberds_libraries() -> Option<PathBuf> {
    let folders = fs::read_dir("/usr/lib").ok()?.flatten().map(|entry| entry.path());
    let holds_it = |folder: &PathBuf| {
        let mut entries = fs::read_dir(folder).into_iter().flatten().flatten();
        entries.any(|entry| {
            let name = entry.file_name();
            name.to_str().is_some_and(|name| name.starts_with("ejabberd-"))
                && entry.path().join("ebin").exists()
        })
    };
    folders.chain([PathBuf::from("/usr/lib")]).find(holds_it)
}

/// Configures the command to run Erlang directly. The command of the package would change to
/// another user, and leave a name server running.
fn ejabberd(command: &mut Command, folder: &Path, address: SocketAddr) -> Result<()> {
    let (config, store) = (folder.join("ejabberd.yml"), folder.join(STORE));
    let text = format!(
        r#"loglevel: error
hosts: [ "localhost" ]
listen:
  - {{ port: {port}, ip: "{ip}", module: ejabberd_c2s, max_stanza_size: 262144, shaper: none, access: all }}
disable_sasl_mechanisms: [ "digest-md5", "X-OAUTH2" ]
auth_password_format: plain
registration_timeout: infinity
shaper_rules: {{ max_user_sessions: 10, max_user_offline_messages: infinity }}
modules:
  mod_carboncopy: {{}}
  mod_disco: {{}}
  mod_last: {{}}
  mod_offline: {{ access_max_user_messages: max_user_offline_messages }}
  mod_ping: {{}}
  mod_register: {{ password_strength: 0 }}
  mod_roster: {{}}
  mod_stream_mgmt: {{ resend_on_timeout: if_offline }}
"#,
        port = address.port(),
        ip = address.ip(),
    );
    fs::write(&config, text)?;
    let libraries = ejabberds_libraries().context("ejabberd is not installed")?;
    command.env("EJABBERD_CONFIG_PATH", config).env("EJABBERD_LOG_PATH", folder.join("ejabberd.log"));
    command.env("ERL_LIBS", libraries).env("ERL_MAX_PORTS", "32000").env("HOME", folder);
    command.args(["+K", "true", "+P", "250000", "-mnesia", "dir"]);
    command.arg(format!("\"{}\"", store.display())).args(["-s", "ejabberd", "-noinput"]);
    Ok(())
}

fn prosody(command: &mut Command, folder: &Path, address: SocketAddr) -> Result<()> {
    let (config, store) = (folder.join("prosody.cfg.lua"), folder.join(STORE));
    let text = format!(
        r#"run_as_root = true
daemonize = false
network_backend = "epoll"
interfaces = {{ "{ip}" }}
c2s_ports = {{ {port} }}
data_path = "{store}"
modules_enabled = {{ "disco"; "roster"; "saslauth"; "carbons"; "smacks"; "ping"; "register"; }}
modules_disabled = {{ "s2s" }}
allow_registration = true
c2s_require_encryption = false
allow_unencrypted_plain_auth = true
authentication = "internal_plain"
storage = "internal"
log = {{ error = "{log}" }}
VirtualHost "localhost"
"#,
        ip = address.ip(),
        port = address.port(),
        store = store.display(),
        log = folder.join("prosody.log").display(),
    );
    fs::write(&config, text)?;
    command.args(["-F", "--config"]).arg(config);
    Ok(())
}

#[cfg(test)]
mod tests {
    use tokio::io::AsyncReadExt as _;

    use super::*;

    #[tokio::test]
    async fn a_server_that_ignores_sigterm_is_killed() -> Result<()> {
        let mut command = Command::new("sh");
        command.args(["-c", "trap '' TERM; echo; exec sleep 1000"]).stdout(Stdio::piped()).kill_on_drop(true);
        let mut child = command.spawn()?;
        child.stdout.as_mut().context("it has a pipe")?.read_u8().await?;
        stop(&mut child, Duration::from_millis(10)).await?;
        assert!(child.try_wait()?.is_some());
        Ok(())
    }
}
