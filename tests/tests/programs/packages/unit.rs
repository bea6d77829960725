//! The relay under all restrictions of the packaged unit, run by this machine's systemd program in namespaces of its own.

use std::fs;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CleanSystem, CliUser, Network, Programs};

use crate::files::{random_file, received, save_and_compare};

const UNIT: &str = "posthouse-relay.service";
const PROGRAM: &str = "/usr/libexec/posthouse-relay";
/// Nothing else listens in the network of the system.
const URL: &str = "http://127.0.0.1:443";
const LOG: &str = "/var/log/posthouse-relay.log";

/// The relay `b.localhost` under the unit, and `a.localhost` without it.
struct Relays<'a> {
    system: &'a CleanSystem,
    network: Network,
}

impl<'a> Relays<'a> {
    /// `changes` are lines that an operator has added to the unit.
    async fn start(system: &'a CleanSystem, changes: &str) -> Result<Self> {
        let mut network = Network::new()?;
        network.start("a.localhost").await?;
        network.add_override("b.localhost", URL)?;
        let unit = fs::read_to_string(Programs::workspace().join("packaging/debian").join(UNIT))?;
        system.add_unit(UNIT, &format!("{unit}\n[Service]\nStandardOutput=append:{LOG}\n{changes}\n"))?;
        system.root(
            "id posthouse || useradd --system --user-group posthouse
            mount -t tmpfs -o mode=755 tmpfs /var/lib && install -d /etc/posthouse /usr/libexec",
        )?;
        fs::copy(&network.programs().relay, system.path(PROGRAM))?;
        fs::copy(network.overrides_file(), system.path("/etc/posthouse/overrides.toml"))?;
        let configuration = "domain = 'b.localhost'\ndata = '/var/lib/posthouse'\nhttp.listen = '127.0.0.1:443'\n\
                             peers.overrides = 'overrides.toml'\n";
        fs::write(system.path("/etc/posthouse/relay.toml"), configuration)?;
        let relays = Self { system, network };
        let start = format!("chmod -R a+rX /etc/posthouse {PROGRAM} && systemctl start {UNIT}");
        system.root(&start).with_context(|| relays.log())?;
        Ok(relays)
    }

    fn log(&self) -> String {
        fs::read_to_string(self.system.path(LOG)).unwrap_or_default()
    }

    /// Returns the output of an operator's command at `b.localhost`, whatever its exit code.
    fn operator(&self, command: &str) -> Result<String> {
        let user = "setpriv --reuid posthouse --regid posthouse --clear-groups";
        self.system.root(&format!("{user} {PROGRAM} {command} --config /etc/posthouse/relay.toml 2>&1 || :"))
    }

    /// Checks that the log and all commands that diagnose the relay say this.
    fn all_say(&self, words: &str) -> Result<()> {
        for command in ["peers doctor a.localhost", "status", "doctor"] {
            let said = self.operator(command)?;
            ensure!(said.contains(words), "`{command}` does not say `{words}`:\n{said}");
        }
        ensure!(self.log().contains(words), "the log does not say `{words}`:\n{}", self.log());
        Ok(())
    }

    async fn exchange_a_text_and_a_file(&self) -> Result<()> {
        let said = self.operator("peers doctor a.localhost")?;
        ensure!(said.contains("nothing is wrong"), "{said}");
        let alice = CliUser::register(&self.network, "alice@a.localhost").await?;
        let (home, program) = (self.network.folder().join("bob"), self.network.programs().client.clone());
        let bob = CliUser::register_from("bob@b.localhost", home, program, URL).await?;
        alice.befriend(&bob).await?;
        let plan = random_file(&self.network, "plan.bin", 300_000)?;
        bob.deliver(&["send", alice.alias(), "--file", &plan.display().to_string()]).await?;
        save_and_compare(&alice, received(&alice, &bob, "plan.bin").await?, &plan).await
    }
}

#[test]
fn a_relay_under_the_unit_federates() -> Result<()> {
    let Some(system) = CleanSystem::without_services()? else { return Ok(()) };
    system.online(async || {
        let relays = Relays::start(&system, "").await?;
        relays.exchange_a_text_and_a_file().await.with_context(|| relays.log())?;
        system.root(&format!("systemctl reload {UNIT}")).with_context(|| relays.log())?;
        let status = relays.operator("status")?;
        ensure!(status.contains("  running, ") && !status.contains("Federation"), "{status}");
        Ok(())
    })
}

#[test]
fn a_relay_that_cannot_see_the_size_of_the_memory_federates_and_says_so() -> Result<()> {
    let Some(system) = CleanSystem::without_services()? else { return Ok(()) };
    system.online(async || {
        // Operators have copied a unit with this line.
        let relays = Relays::start(&system, "ProcSubset=pid\nInaccessiblePaths=/sys/fs/cgroup").await?;
        let said = relays.operator("peers doctor a.localhost")?;
        ensure!(said.contains("nothing is wrong"), "{said}");
        relays.all_say("remove ProcSubset=pid")
    })
}

#[test]
fn a_relay_that_refuses_all_others_says_why() -> Result<()> {
    let Some(system) = CleanSystem::without_services()? else { return Ok(()) };
    system.online(async || {
        // The limit of a container, as the relay finds it.
        system.root(
            "install -d /srv/groups && echo 4194304 >/srv/groups/memory.max && chmod -R a+rX /srv/groups",
        )?;
        let changes = "ProtectControlGroups=no\nBindReadOnlyPaths=/srv/groups:/sys/fs/cgroup";
        let relays = Relays::start(&system, changes).await?;
        relays.all_say("and its limit is 3 MiB")?;
        let said = relays.operator("peers doctor a.localhost")?;
        ensure!(said.contains("first cause: relay"), "{said}");
        Ok(())
    })
}
