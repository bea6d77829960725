//! What the Debian packages install, and what stays after an upgrade and after their removal.

use anyhow::{Result, ensure};

use super::system_with_packages;

/// Checks the man page, the completions, the changelog and the licences of a program.
const BELONGINGS: &str = r#"
    set -e; cd /usr/share
    zcat man/man1/$program.1.gz | grep -q "^.TH $program 1"
    bash -c ". bash-completion/completions/$program && complete -p $program"
    grep -q "^#compdef $program" zsh/vendor-completions/_$program
    grep -q "complete -c $program" fish/vendor_completions.d/$program.fish
    test -s doc/$program/copyright
    zgrep -q '^# Changelog' doc/$program/changelog.gz
    zgrep -q '^==> aws-lc-sys .*: aws-lc/LICENSE' doc/$program/licences.gz
    dpkg --verify $program"#;

/// Waits until the relay answers its operator.
const READY: &str = "sudo posthouse-relay metrics >/dev/null";

#[test]
#[ignore = "makes packages and starts whole systems: `.ci/run --long` runs it"]
fn an_installation_starts_nothing_an_upgrade_restarts_the_relay_and_a_purge_keeps_its_data() -> Result<()> {
    let Some(system) = system_with_packages()? else { return Ok(()) };
    let told = system.person("sudo apt install ./posthouse-relay_*.deb")?;
    ensure!(told.contains("sudo systemctl enable --now posthouse-relay"), "{told}");
    let process = || system.person("systemctl show --property MainPID --value posthouse-relay");
    ensure!(process()?.trim() == "0", "the relay runs without a configuration");
    // The configuration is the one that the program itself writes.
    system.person(
        "sudo -u posthouse posthouse-relay init --config /tmp/relay.toml --data /var/lib/posthouse >/dev/null
        sudo cmp /tmp/relay.toml /etc/posthouse/relay.toml",
    )?;
    ensure!(system.person("systemd-analyze verify --man=no posthouse-relay.service 2>&1")?.is_empty());

    system.person(&format!("sudo systemctl enable --now posthouse-relay && {READY}"))?;
    let first = process()?;
    ensure!(first.trim() != "0");
    system.person("sudo systemctl reload posthouse-relay")?;
    system
        .person("sudo sed -i 's/^registration = .*/registration = \"invite\"/' /etc/posthouse/relay.toml")?;
    system.person(&format!("sudo apt reinstall ./posthouse-relay_*.deb && {READY}"))?;
    ensure!(process()? != first, "the old program still runs");
    system.person("sudo grep 'registration = \"invite\"' /etc/posthouse/relay.toml")?;

    system.person("sudo apt install ./posthouse_*.deb && posthouse --version")?;
    for program in ["posthouse-relay", "posthouse"] {
        system.root(&format!("program={program}; {BELONGINGS}"))?;
    }

    let told =
        system.person("sudo apt remove --yes posthouse-relay && sudo apt install ./posthouse-relay_*.deb")?;
    ensure!(process()?.trim() == "0" && told.contains("sudo systemctl start posthouse-relay"), "{told}");
    system.person("systemctl is-enabled posthouse-relay && sudo systemctl start posthouse-relay")?;

    let told = system.person("sudo apt purge --yes posthouse-relay")?;
    ensure!(told.contains("/var/lib/posthouse"), "{told}");
    system.person(
        "set -e; cd /var/lib; test ! -e /etc/posthouse; test ! -L /etc/systemd/system/multi-user.target.wants/posthouse-relay.service
        sudo test ! -e posthouse/control.sock; sudo test -e posthouse/keys.toml",
    )?;
    Ok(())
}
