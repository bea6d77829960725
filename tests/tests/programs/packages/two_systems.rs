//! Two relays, each on a system of its own and with a certificate, and people at both who write to each other.

use std::fs;
use std::io::{self, Write as _};
use std::net::Ipv4Addr;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CleanSystem, tools, until};
use reqwest::{Certificate, Client};

use super::system_with_packages;
use crate::certificates::{Authority, INSTALL};

/// A system with the domain that leads to it.
pub(super) struct Host {
    pub(super) system: CleanSystem,
    pub(super) domain: &'static str,
    /// It looks public, so that relays need no setting for it. It exists only between the two systems.
    pub(super) address: Ipv4Addr,
    /// Name of the person who registers here.
    pub(super) person: &'static str,
}

/// A way to install a relay.
pub(super) trait Installation: Sync {
    /// Returns the port at which the relay serves HTTPS.
    fn https(&self) -> u16;

    /// Starts a relay with a certificate of `authority`, and registers the person of the host there.
    async fn run(&self, host: &Host, authority: &Authority) -> Result<()>;
}

impl Host {
    fn boot(domain: &'static str, number: u8, person: &'static str) -> Result<Option<Self>> {
        let address = Ipv4Addr::new(11, 7, number, 1);
        Ok(system_with_packages()?.map(|system| Self { system, domain, address, person }))
    }

    /// Runs a script as the person, and shows both.
    pub(super) fn run(&self, script: &str) -> Result<String> {
        // At a terminal the program asks for the passphrase.
        let said =
            self.system.person(&format!("export POSTHOUSE_PASSPHRASE='a long passphrase'; {script}"))?;
        let shown = if script.contains("register") || script.contains("apt ") { "" } else { &said };
        write!(io::stderr(), "{}$ {script}\n{shown}", self.domain)?;
        Ok(said)
    }

    /// Repeats a command until its output contains `wanted`.
    async fn until(&self, command: &str, wanted: &str) -> Result<()> {
        let ask = async || Ok(self.run(&format!("{command} 2>&1 || :"))?.contains(wanted).then_some(()));
        until(&format!("`{wanted}` in `{command}` at {}", self.domain), ask).await
    }

    /// Makes the system trust an authority as it trusts Let's Encrypt.
    fn trust(&self, name: &str, authority: &Authority, issuer: &[u8]) -> Result<()> {
        let trusted = self.system.path("/usr/local/share/ca-certificates");
        fs::copy(&authority.root, trusted.join(format!("{name}-authority.crt")))?;
        fs::write(trusted.join(format!("{name}-issuer.crt")), issuer)?;
        self.system.root("update-ca-certificates").map(drop)
    }
}

/// Installs two relays, and lets their people exchange a text and a file and share a group.
pub(super) fn federate(first: &impl Installation, second: &impl Installation) -> Result<()> {
    let Some(pebble) = tools::require("pebble", INSTALL)? else { return Ok(()) };
    let Some(a) = Host::boot("a.example", 1, "alice")? else { return Ok(()) };
    let Some(b) = Host::boot("b.example", 2, "bob")? else { return Ok(()) };
    a.system.connect(a.address, &b.system, b.address)?;
    for host in [&a, &b] {
        host.system.root(&format!(
            "printf '{} {}\\n{} {}\\n' >>/etc/hosts",
            a.address, a.domain, b.address, b.domain
        ))?;
    }
    let folder = tempfile::tempdir()?;
    // Each system reaches only its own authority, and trusts both.
    a.system.online(async || {
        let of_a = Authority::start(&pebble, &folder.path().join("a"), first.https(), 1).await?;
        let issuer_of_a = of_a.issuing_root().await?;
        b.system.online(async || {
            let of_b = Authority::start(&pebble, &folder.path().join("b"), second.https(), 1).await?;
            let issuer_of_b = of_b.issuing_root().await?;
            for host in [&a, &b] {
                host.trust("a", &of_a, &issuer_of_a)?;
                host.trust("b", &of_b, &issuer_of_b)?;
            }
            second.run(&b, &of_b).await
        })?;
        first.run(&a, &of_a).await?;
        converse(&a, &b).await
    })
}

/// Waits until the relay of a host answers with a certificate of the authority.
pub(super) async fn until_served(host: &Host, authority: &Authority, port: u16) -> Result<Client> {
    let root = Certificate::from_pem(&authority.issuing_root().await?)?;
    let client = Client::builder().tls_certs_only([root]).no_proxy().pool_max_idle_per_host(0);
    let client = client.resolve(host.domain, (Ipv4Addr::LOCALHOST, 0).into()).build()?;
    let url = format!("https://{}:{port}/healthz", host.domain);
    let served = until("a certificate", async || Ok(client.get(&url).send().await.ok())).await;
    served.with_context(|| host.system.root("journalctl --lines=50 --no-pager").unwrap_or_default())?;
    Ok(client)
}

async fn converse(a: &Host, b: &Host) -> Result<()> {
    a.run("posthouse send bob@b.example 'Hello Bob'")?;
    b.until("posthouse requests", "alice@a.example").await?;
    b.run("posthouse accept alice@a.example")?;
    b.until("posthouse history alice@a.example", "Hello Bob").await?;

    b.run("head -c 3000000 /dev/urandom >plan.bin && posthouse send alice@a.example --file plan.bin")?;
    a.until("posthouse history bob@b.example", "plan.bin").await?;
    let number =
        r#"posthouse --json history bob@b.example | sed -n '/plan.bin/s/.*"local":\([0-9]*\).*/\1/p'"#;
    a.run(&format!("posthouse save $({number}) --to ."))?;
    ensure!(a.run("sha256sum plan.bin")? == b.run("sha256sum plan.bin")?, "the file has changed");

    a.run("posthouse room create Garden bob@b.example")?;
    b.until("posthouse rooms", "Garden").await?;
    b.run("posthouse send Garden 'the tulips are out'")?;
    a.until("posthouse history Garden", "the tulips are out").await?;
    a.run("posthouse send Garden 'at last'")?;
    b.until("posthouse history Garden", "at last").await
}
