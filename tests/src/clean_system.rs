//! A bare Debian system with systemd and sudo, for tests of packages and of the commands in the documentation.
//!
//! It runs in namespaces of its own: with its own processes, files and a network that has only loopback. So commands run in it
//! as they are written for operators, on port 443 and as root, and nothing is left of them. The files come from Debian's packages
//! and are kept in `target/clean-system`; what a test changes stays in memory.

use std::fs::{self, File};
use std::io::{BufRead as _, BufReader, Read as _};
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};

use anyhow::{Context as _, Result, anyhow, ensure};
use nix::sched::{CloneFlags, setns};
use posthouse_launcher::Programs;

use crate::tools;

/// Boots the system, and ends it.
const SCRIPT: &str = include_str!("clean_system.sh");
/// Packages that a Debian server has, beyond the essential ones, and what the packages of Posthouse depend on.
const PACKAGES: &str = "adduser,ca-certificates,dbus,sudo,systemd,xdg-utils";
/// Units that have nothing to do here.
const MASKED: [&str; 3] =
    ["sys-kernel-debug.mount", "sys-kernel-tracing.mount", "sys-fs-fuse-connections.mount"];
/// Folder with all units of a system without services.
const UNITS: &str = "/run/units";
/// Name of the person with an account on the system, who may use sudo.
const PERSON: &str = "admin";
/// Maximum time for one command, seconds.
const PATIENCE: &str = "120";

/// A running system. Dropping it ends all its processes, and removes what was changed.
#[derive(Debug)]
pub struct CleanSystem {
    shell: Child,
    /// Process id of its systemd.
    init: String,
    /// Without services, commands run as root and without the login scripts of this machine.
    has_logins: bool,
}

impl CleanSystem {
    /// Boots a system. Returns `None`, and reports the skipped test, if this machine does not permit it or lacks a tool.
    ///
    /// # Errors
    /// A tool is missing and `CI` is `true`, or the system does not start.
    pub fn boot() -> Result<Option<Self>> {
        if !is_permitted()? {
            return Ok(None);
        }
        let Some(base) = base()? else { return Ok(None) };
        let Some(system) = Self::start(&base, None)? else { return Ok(None) };
        system.root(&format!(
            "useradd --create-home {PERSON} && echo '{PERSON} ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/{PERSON}"
        ))?;
        Ok(Some(system))
    }

    /// Starts systemd on a copy of this machine's files, with no units but those of [`Self::add_unit`]. This needs no download,
    /// and less than a second. Returns `None` like [`Self::boot`].
    ///
    /// # Errors
    /// A tool is missing and `CI` is `true`, or systemd does not start.
    pub fn without_services() -> Result<Option<Self>> {
        if !is_permitted()? || tools::require("systemctl", "apt-get install systemd")?.is_none() {
            return Ok(None);
        }
        Self::start(Path::new("/"), Some(UNITS))
    }

    /// Adds a unit to a system without services.
    ///
    /// # Errors
    /// It cannot be written.
    pub fn add_unit(&self, name: &str, text: &str) -> Result<()> {
        fs::write(self.path(UNITS).join(name), text)?;
        self.root("systemctl daemon-reload").map(drop)
    }

    /// Connects two systems with a cable, and gives each an address.
    ///
    /// # Errors
    /// The kernel refuses.
    pub fn connect(&self, address: Ipv4Addr, other: &Self, other_address: Ipv4Addr) -> Result<()> {
        let ip = |system: &Self, arguments: &str| {
            let mut command = Command::new("nsenter");
            command.args(["--target", &system.init, "--net", "ip"]).args(arguments.split(' '));
            text(arguments, &command.output().context("running nsenter")?)
        };
        ip(self, &format!("link add wan type veth peer name wan netns {}", other.init))?;
        for (system, address) in [(self, address), (other, other_address)] {
            ip(system, &format!("address add {address}/16 dev wan"))?;
            ip(system, "link set wan up")?;
        }
        Ok(())
    }

    /// With a folder for units, systemd reads no others.
    fn start(base: &Path, units: Option<&str>) -> Result<Option<Self>> {
        let mut command = Command::new("unshare");
        command
            .args(["--mount", "sh", "-c", SCRIPT, "clean-system", "start"])
            .arg(base)
            .env("SCRIPT", SCRIPT)
            .env("UNITS", units.unwrap_or_default());
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut shell = command.spawn().context("running unshare")?;
        let output = shell.stdout.take().context("the shell has no standard output")?;
        let mut init = String::new();
        BufReader::new(output).read_line(&mut init)?;
        if init.is_empty() {
            let mut why = String::new();
            shell.stderr.take().context("the shell has no standard error")?.read_to_string(&mut why)?;
            shell.wait()?;
            ensure!(why.contains("ermission denied") || why.contains("not permitted"), "no system: {why}");
            tools::not_permitted(&format!("starting a Debian system ({})", why.trim()), "");
            return Ok(None);
        }
        let system = Self { shell, init: init.trim().to_owned(), has_logins: units.is_none() };
        system.root("until systemctl is-active --quiet basic.target 2>/dev/null; do sleep 0.05; done")?;
        Ok(Some(system))
    }

    /// Returns the path under which this machine sees a file of the system.
    #[must_use]
    pub fn path(&self, path: &str) -> PathBuf {
        Path::new("/proc").join(&self.init).join("root").join(path.trim_start_matches('/'))
    }

    /// Runs a shell script as root. Returns its output.
    ///
    /// # Errors
    /// The script fails.
    pub fn root(&self, script: &str) -> Result<String> {
        text(script, &self.output("root", script)?)
    }

    /// Runs a shell script as a person who may use sudo, in their home folder. Returns its output.
    ///
    /// # Errors
    /// The script fails.
    pub fn person(&self, script: &str) -> Result<String> {
        text(script, &self.output(PERSON, script)?)
    }

    /// Runs a shell script after a login of `user`, and returns its exit code and output.
    ///
    /// # Errors
    /// It cannot be run.
    pub fn output(&self, user: &str, script: &str) -> Result<Output> {
        let mut command = Command::new("timeout");
        command.args([
            "--kill-after=5",
            PATIENCE,
            "nsenter",
            "--target",
            &self.init,
            "--all",
            "--root",
            "--wdns=/",
        ]);
        match self.has_logins {
            true => command.args(["env", "-i", "/usr/sbin/runuser", "--login", user, "--command", script]),
            false => command.args(["env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "sh", "-c", script]),
        };
        command.stdin(Stdio::null()).output().context("running nsenter")
    }

    /// Does asynchronous work on a thread that uses the network of the system.
    ///
    /// # Errors
    /// The work fails.
    pub fn online<T: Send>(&self, work: impl AsyncFnOnce() -> Result<T> + Send) -> Result<T> {
        let path = Path::new("/proc").join(&self.init).join("ns/net");
        let enter = || {
            setns(File::open(&path)?, CloneFlags::CLONE_NEWNET)
                .context("entering the network of the system")?;
            tokio::runtime::Builder::new_multi_thread().enable_all().build()?.block_on(work())
        };
        let done = std::thread::scope(|scope| scope.spawn(enter).join());
        done.map_err(|_| anyhow!("a thread in the network of the system panicked"))?
    }
}

impl Drop for CleanSystem {
    fn drop(&mut self) {
        // The shell ends the system when its standard input closes, also if this process is killed.
        drop(self.shell.stdin.take());
        let _ = self.shell.wait();
    }
}

fn text(script: &str, output: &Output) -> Result<String> {
    let [stdout, stderr] =
        [&output.stdout, &output.stderr].map(|text| String::from_utf8_lossy(text).into_owned());
    ensure!(output.status.success(), "`{script}` ended with {}:\n{stdout}\n{stderr}", output.status);
    Ok(stdout)
}

/// Reports the skipped test if a system cannot be started here.
fn is_permitted() -> Result<bool> {
    use std::os::unix::fs::MetadataExt as _;
    if fs::metadata("/proc/self")?.uid() != 0 {
        tools::not_permitted("starting systemd", "Run the test as root.");
        return Ok(false);
    }
    Ok(tools::require("ip", "apt-get install iproute2")?.is_some())
}

/// Returns the folder with the files of a new system of the same release as this machine, so that programs that were built here
/// run there. The first call downloads Debian's packages.
fn base() -> Result<Option<PathBuf>> {
    let Some(_) = tools::require("mmdebstrap", "apt-get install mmdebstrap")? else { return Ok(None) };
    let release = fs::read_to_string("/etc/os-release").context("reading /etc/os-release")?;
    let Some(suite) = release.lines().find_map(|line| line.strip_prefix("VERSION_CODENAME=")) else {
        return tools::missing("a release of Debian or Ubuntu", "run the test there").map(|()| None);
    };
    let folder = Programs::workspace().join("target/clean-system");
    fs::create_dir_all(&folder)?;
    let lock = File::create(folder.join("lock"))?;
    lock.lock()?;
    let base = folder.join(format!("{suite},{PACKAGES}").replace(',', "+"));
    if base.exists() {
        return Ok(Some(base));
    }
    let unfinished = folder.join("unfinished");
    // Packages flush each file to the disk, which takes longer than everything else. So they are installed in memory.
    let script = r#"set -e; mount -t tmpfs tmpfs /mnt; rm -rf "$4"; mkdir "$4"
mmdebstrap --quiet --variant=minbase --include="$2" "$1" /mnt/root
for unit in $3; do ln -s /dev/null "/mnt/root/etc/systemd/system/$unit"; done
cp -a /mnt/root/. "$4""#;
    let mut command = Command::new("unshare");
    command.args(["--mount", "sh", "-c", script, "sh", suite, PACKAGES, &MASKED.join(" ")]).arg(&unfinished);
    let output = command.output().context("running unshare")?;
    if !output.status.success() {
        let why = String::from_utf8_lossy(&output.stderr).into_owned();
        return tools::missing(&format!("a Debian system ({})", why.trim()), "connect to a Debian mirror")
            .map(|()| None);
    }
    fs::rename(&unfinished, &base)?;
    Ok(Some(base))
}
