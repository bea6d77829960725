//! The Debian package, on a new Debian system.

use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CleanSystem, Programs, tools};

#[test]
#[ignore = "makes packages and starts whole systems: `.ci/run --long` runs it"]
fn the_package_brings_an_entry_for_the_menu_and_a_program_that_runs() -> Result<()> {
    let Some(_) = tools::require("dpkg-shlibdeps", "apt-get install dpkg-dev")? else { return Ok(()) };
    let Some(system) = CleanSystem::boot()? else { return Ok(()) };
    let programs = Path::new(env!("CARGO_BIN_EXE_posthouse-desktop")).parent().context("no folder")?;
    let mut command = Command::new(Programs::workspace().join("packaging/deb"));
    command.arg("--out").arg(system.path("/home/admin")).arg("posthouse-desktop");
    let output =
        command.env("POSTHOUSE_PROGRAMS", programs).env("DPKG_DEB_COMPRESSOR_TYPE", "none").output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    system.person("sudo apt install ./posthouse-desktop_*.deb")?;

    let entry = system.person("cat /usr/share/applications/posthouse.desktop")?;
    let value = |key: &str| entry.lines().find_map(|line| line.strip_prefix(key)).context(key.to_owned());
    ensure!(value("MimeType=")? == "x-scheme-handler/posthouse;", "{entry}");
    let icon = format!("/usr/share/icons/hicolor/scalable/apps/{}.svg", value("Icon=")?);
    let program = value("Exec=")?.trim_end_matches(" %u");
    // It prints an address for a browser, and goes on.
    let address = system.person(&format!(
        "set -e; test -s {icon}; {program} --no-window >address &
        until test -s address; do sleep 0.05; done; kill $!; cat address"
    ))?;
    ensure!(address.starts_with("http://"), "{address}");
    system.person(&format!("zcat /usr/share/man/man1/{program}.1.gz | grep -q '^.TH {program} 1'"))?;
    Ok(())
}
