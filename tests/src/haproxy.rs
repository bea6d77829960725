//! HAProxy before the nodes of a relay, with the configuration from the operator's page.

use std::fs::{self, File};
use std::net::{SocketAddr, TcpListener};
use std::os::fd::OwnedFd;
use std::path::Path;
use std::process::Stdio;

use anyhow::{Result, ensure};
use posthouse_launcher::Programs;
use tokio::process::{Child, Command};

use crate::process::ProcessGuard;
use crate::tools;

const EXAMPLE: &str = "docs/operator/cluster/haproxy.cfg";
/// What the example has for names and TLS, and what replaces it. HAProxy cannot report a free port, so it gets its socket as
/// standard input.
const FOR_LOOPBACK: [(&str, &str); 4] = [
    ("resolvers system\n    parse-resolv-conf", "global\n    maxconn 200\n    nbthread 1"),
    ("default-server resolvers system init-addr libc,none", ""),
    (":8443 ssl crt /etc/posthouse/balancer.pem", "fd@0"),
    (" ssl ca-file @system-ca verifyhost a.example", ""),
];

/// A running load balancer. Dropping it kills the process.
#[derive(Debug)]
pub struct Haproxy {
    // Dropped first, because the system may reuse a process id when its process has ended.
    _guard: ProcessGuard,
    _child: Child,
    address: SocketAddr,
}

impl Haproxy {
    /// Starts a load balancer with its configuration and its log in a folder. `None` means that HAProxy is missing, and the test
    /// must be skipped.
    ///
    /// # Errors
    /// The example has changed, or the program cannot be started.
    pub fn start(folder: &Path, nodes: &[SocketAddr]) -> Result<Option<Self>> {
        let of_debian = || Some(Path::new("/usr/sbin/haproxy").to_owned()).filter(|path| path.exists());
        let Some(program) = tools::find("haproxy").or_else(of_debian) else {
            return tools::missing("HAProxy", "apt-get install haproxy").map(|()| None);
        };
        let (config, listener) = (folder.join("haproxy.cfg"), TcpListener::bind("127.0.0.1:0")?);
        fs::write(&config, configuration(nodes)?)?;
        let (address, mut command) = (listener.local_addr()?, Command::new(program));
        command.args(["-db", "-f"]).arg(config).stdin(OwnedFd::from(listener)).stdout(Stdio::null());
        let child = command.stderr(File::create(folder.join("haproxy.log"))?).kill_on_drop(true).spawn()?;
        Ok(Some(Self { _guard: ProcessGuard::on(&child)?, _child: child, address }))
    }

    /// Returns the address for clients.
    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address
    }
}

fn configuration(nodes: &[SocketAddr]) -> Result<String> {
    let mut text = fs::read_to_string(Programs::workspace().join(EXAMPLE))?;
    for (public, local) in FOR_LOOPBACK {
        ensure!(text.contains(public), "{EXAMPLE} no longer has `{public}`");
        text = text.replace(public, local);
    }
    let kept =
        text.lines().filter(|line| !line.trim_start().starts_with("server ")).map(|line| format!("{line}\n"));
    let servers = nodes.iter().enumerate().map(|(number, node)| format!("    server node{number} {node}\n"));
    Ok(kept.chain(servers).collect())
}
