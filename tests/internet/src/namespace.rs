//! Network namespaces and the connections between them.

use std::fs::File;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};

use anyhow::{Context as _, Result, anyhow, bail, ensure};
use nix::sched::{CloneFlags, setns};
use posthouse_tests::{Programs, temporary_folder, tools};
use tempfile::TempDir;
use tun_rs::{DeviceBuilder, Layer, SyncDevice};

use crate::wire::Wire;

/// Prefix of the names of all namespaces. The process id and a number follow.
const PREFIX: &str = "posthouse-test-";
/// Device file that creates TAP devices.
const TUN: &str = "/dev/net/tun";
/// File with the counters of the network devices that the reading thread sees: proc_pid_net(5).
const DEVICES: &str = "/proc/thread-self/net/dev";
/// Text of the error EPERM.
const FORBIDDEN: &str = "Operation not permitted";
/// Network of the segment. Its addresses look public and belong to nobody here.
const SEGMENT: [u8; 2] = [11, 7];
/// Rules of a home router: it accepts only replies from outside, and replaces the source address of
/// outgoing packets by its own.
const ROUTER: &str = "
table ip home {
    chain input { type filter hook input priority 0; policy accept; iifname wan ct state established,related accept; iifname wan drop; }
    chain forward { type filter hook forward priority 0; policy accept; iifname wan ct state established,related accept; iifname wan drop; }
    chain post { type nat hook postrouting priority 100; oifname wan masquerade; }
}
";

/// A network namespace. Dropping it ends its processes and removes it.
#[derive(Debug)]
pub(crate) struct Namespace {
    pub(crate) name: String,
}

impl Namespace {
    fn new(name: String) -> Result<Self> {
        ip(&["netns", "add", &name])?;
        let namespace = Self { name };
        namespace.ip(&["link", "set", "lo", "up"])?;
        Ok(namespace)
    }

    fn ip(&self, args: &[&str]) -> Result<()> {
        ip(&[&["-n", &self.name], args].concat())
    }

    /// Runs `work` inside the namespace, on a thread of its own.
    pub(crate) fn inside<T: Send>(&self, work: impl FnOnce() -> Result<T> + Send) -> Result<T> {
        let path = Path::new("/run/netns").join(&self.name);
        let enter = || {
            let namespace = File::open(&path).with_context(|| format!("opening {}", path.display()))?;
            setns(namespace, CloneFlags::CLONE_NEWNET).with_context(|| format!("entering {}", self.name))?;
            work()
        };
        std::thread::scope(|scope| scope.spawn(enter).join())
            .map_err(|_| anyhow!("a thread inside {} panicked", self.name))?
    }

    fn tap(&self, name: &str) -> Result<SyncDevice> {
        let made = self.inside(|| Ok(DeviceBuilder::new().name(name).layer(Layer::L2).build_sync()?));
        made.with_context(|| format!("making the TAP device {name} in {}", self.name))
    }

    fn run(&self, program: &str, input: &str) -> Result<()> {
        let mut command = Command::new("ip");
        command.args(["netns", "exec", &self.name]).args(program.split(' ')).stdin(Stdio::piped());
        let mut child = command.stderr(Stdio::piped()).spawn().context("running ip netns exec")?;
        if let Some(mut stdin) = child.stdin.take() {
            std::io::Write::write_all(&mut stdin, input.as_bytes())?;
        }
        let output = child.wait_with_output()?;
        match output.status.success() {
            true => Ok(()),
            false => bail!("`{program}` in {}: {}", self.name, String::from_utf8_lossy(&output.stderr)),
        }
    }
}

impl Drop for Namespace {
    fn drop(&mut self) {
        remove(&self.name);
    }
}

fn ip(args: &[&str]) -> Result<()> {
    let output = Command::new("ip").args(args).output().context("running ip")?;
    if !output.status.success() {
        bail!("`ip {}`: {}", args.join(" "), String::from_utf8_lossy(&output.stderr).trim());
    }
    Ok(())
}

/// Kills all processes in a namespace and removes it. Errors are ignored, because nothing can be
/// done about them.
fn remove(name: &str) {
    let pids = Command::new("ip").args(["netns", "pids", name]).output();
    let pids = pids.map(|output| String::from_utf8_lossy(&output.stdout).into_owned()).unwrap_or_default();
    for pid in pids.split_whitespace() {
        let _ = Command::new("kill").args(["-9", pid]).stderr(Stdio::null()).status();
    }
    let _ = Command::new("ip").args(["netns", "del", name]).stderr(Stdio::null()).status();
}

/// Removes the namespaces of earlier runs whose process has ended.
fn remove_leftovers() -> Result<()> {
    let output = Command::new("ip").args(["netns", "list"]).output().context("running ip netns list")?;
    for line in String::from_utf8_lossy(&output.stdout).lines() {
        let name = line.split(' ').next().unwrap_or_default();
        let Some(owner) = name.strip_prefix(PREFIX).and_then(|rest| rest.split('-').next()) else { continue };
        if !Path::new("/proc").join(owner).exists() {
            remove(name);
        }
    }
    Ok(())
}

/// Handles the failure to create networks. If this machine does not permit them, the test is
/// skipped. Any other failure is an error in CI, or a defect of these tests would look like a
/// missing permission.
fn handle_failure(error: &anyhow::Error) -> Result<()> {
    use std::os::unix::fs::MetadataExt as _;
    let root = std::fs::metadata("/proc/self")?.uid() == 0;
    let forbidden = !root || !Path::new(TUN).exists() || format!("{error:#}").contains(FORBIDDEN);
    let what = format!("making networks ({error:#})");
    if forbidden {
        let how = format!("Run it as root, or with the capabilities NET_ADMIN and SYS_ADMIN and with {TUN}.");
        tools::not_permitted(&what, &how);
        return Ok(());
    }
    tools::missing(
        &what,
        "a kernel with bridges, TAP devices and nftables, and no other program that prevents it",
    )
}

/// A place where relays run: a namespace with a wire to the segment, and at home a router between
/// them.
#[derive(Debug)]
pub struct Site {
    pub(crate) namespace: Namespace,
    address: Ipv4Addr,
    at_home: bool,
    wire: Wire,
    router: Option<Namespace>,
}

impl Site {
    /// Blocks all traffic between this site and another one until [`Site::unblock`]. Traffic to
    /// other sites still passes.
    pub fn block(&self, other: &Site) -> Result<()> {
        let address = other.address;
        let chain = |hook| {
            format!(
                "chain {hook} {{ type filter hook {hook} priority -10; ip saddr {address} drop; ip daddr {address} drop; }}"
            )
        };
        let chains = ["input", "forward", "output"].map(chain).join("\n");
        self.outer_namespace().run("nft -f -", &format!("table ip shut {{\n{chains}\n}}\n"))
    }

    /// Removes the rule of [`Site::block`].
    pub fn unblock(&self) -> Result<()> {
        self.outer_namespace().run("nft delete table ip shut", "")
    }

    /// Returns the namespace through which all traffic of the site passes: the router, if there is
    /// one.
    pub(crate) fn outer_namespace(&self) -> &Namespace {
        self.router.as_ref().unwrap_or(&self.namespace)
    }

    /// Returns the address that others see: the site's own, or that of its router.
    pub fn address(&self) -> Ipv4Addr {
        self.address
    }

    /// Returns whether the site is behind a router.
    pub fn is_at_home(&self) -> bool {
        self.at_home
    }

    /// Returns the wire to the segment.
    pub fn wire(&self) -> &Wire {
        &self.wire
    }

    /// Returns how many bytes have arrived over the wire since the site was made, with all headers.
    pub fn received_bytes(&self) -> Result<u64> {
        self.wire_counter(0)
    }

    /// Returns how many bytes the site has sent over the wire, with all headers and with the frames that were lost.
    pub fn sent_bytes(&self) -> Result<u64> {
        self.wire_counter(8)
    }

    /// Returns how many frames the site has sent over the wire, with those that were lost.
    pub fn sent_frame_count(&self) -> Result<u64> {
        self.wire_counter(9)
    }

    /// Returns a column of the kernel's statistics for the device at the wire.
    fn wire_counter(&self, column: usize) -> Result<u64> {
        let devices = self.outer_namespace().inside(|| Ok(std::fs::read_to_string(DEVICES)?))?;
        let wan = devices.lines().find_map(|line| line.trim_start().strip_prefix("wan:"));
        let bytes = wan.and_then(|counts| counts.split_whitespace().nth(column)?.parse().ok());
        bytes.with_context(|| format!("{DEVICES} has no bytes of the device wan:\n{devices}"))
    }

    /// Chooses the congestion control of new TCP connections at a public site, such as `cubic`.
    pub fn set_congestion_control(&self, name: &str) -> Result<()> {
        let segment = format!("{}.{}.0.0/16", SEGMENT[0], SEGMENT[1]);
        self.namespace.ip(&["route", "replace", &segment, "dev", "wan", "congctl", name])
    }

    /// Writes a script that runs a program at this site, and returns its path.
    pub fn wrap(&self, program: &Path, folder: &Path) -> Result<PathBuf> {
        let path = folder.join(program.file_name().context("a program has a name")?);
        let script =
            format!("#!/bin/sh\nexec ip netns exec {} '{}' \"$@\"\n", self.namespace.name, program.display());
        // A file that this process writes may stay open in the child of another thread, and cannot be run then (ETXTBSY).
        let mut shell = Command::new("sh");
        shell.args(["-c", r#"printf %s "$1" >"$2" && chmod 755 "$2""#, "sh", &script]).arg(&path);
        ensure!(shell.status()?.success(), "writing {} failed", path.display());
        Ok(path)
    }
}

/// One Ethernet segment that connects all sites.
#[derive(Debug)]
pub struct Internet {
    name: String,
    backbone: Namespace,
    sites: u8,
    programs: Programs,
    folder: TempDir,
}

impl Internet {
    /// Creates a segment. Returns `None`, and reports the skipped test, if this machine does not
    /// permit it.
    pub fn open() -> Result<Option<Self>> {
        static NUMBER: AtomicU64 = AtomicU64::new(0);
        let (Some(_), Some(_)) = (
            tools::require("ip", "apt-get install iproute2")?,
            tools::require("nft", "apt-get install nftables")?,
        ) else {
            return Ok(None);
        };
        remove_leftovers()?;
        let name = format!("{PREFIX}{}-{}", std::process::id(), NUMBER.fetch_add(1, Ordering::Relaxed));
        let backbone = match Namespace::new(name.clone())
            .and_then(|namespace| Self::check_kernel(&namespace).map(|()| namespace))
        {
            Ok(namespace) => namespace,
            Err(error) => return handle_failure(&error).map(|()| None),
        };
        backbone.ip(&["link", "add", "segment", "type", "bridge"])?;
        backbone.ip(&["link", "set", "segment", "up"])?;
        let programs = Programs::build()?.clone();
        let folder = temporary_folder("posthouse-netns-")?;
        std::fs::write(folder.path().join("overrides.toml"), "")?;
        Ok(Some(Self { name, backbone, sites: 0, programs, folder }))
    }

    /// Tries every kernel feature that the tests need.
    fn check_kernel(namespace: &Namespace) -> Result<()> {
        drop(namespace.tap("trial")?);
        namespace.run("nft -f -", ROUTER)?;
        namespace.run("nft flush ruleset", "")
    }

    /// Creates a site with a public address.
    pub fn public_site(&mut self) -> Result<Site> {
        let (number, address) = self.next();
        let namespace = Namespace::new(format!("{}-{number}", self.name))?;
        let wire = self.wire(&namespace, number)?;
        namespace.ip(&["addr", "add", &format!("{address}/16"), "dev", "wan"])?;
        namespace.ip(&["link", "set", "wan", "up"])?;
        Ok(Site { namespace, address, at_home: false, wire, router: None })
    }

    /// Creates a site in a home network: a private network behind a router that masquerades and has
    /// no open port.
    pub fn home_site(&mut self) -> Result<Site> {
        let (number, address) = self.next();
        let router = Namespace::new(format!("{}-{number}r", self.name))?;
        let namespace = Namespace::new(format!("{}-{number}", self.name))?;
        let wire = self.wire(&router, number)?;
        router.ip(&["addr", "add", &format!("{address}/16"), "dev", "wan"])?;
        router.ip(&["link", "set", "wan", "up"])?;
        router.ip(&[
            "link",
            "add",
            "lan",
            "type",
            "veth",
            "peer",
            "name",
            "eth",
            "netns",
            &namespace.name,
        ])?;
        router.ip(&["addr", "add", &format!("192.168.{number}.1/24"), "dev", "lan"])?;
        router.ip(&["link", "set", "lan", "up"])?;
        namespace.ip(&["addr", "add", &format!("192.168.{number}.2/24"), "dev", "eth"])?;
        namespace.ip(&["link", "set", "eth", "up"])?;
        namespace.ip(&["route", "add", "default", "via", &format!("192.168.{number}.1")])?;
        router.run("sysctl -q -w net.ipv4.ip_forward=1", "")?;
        router.run("nft -f -", ROUTER)?;
        Ok(Site { namespace, address, at_home: true, wire, router: Some(router) })
    }

    fn next(&mut self) -> (u8, Ipv4Addr) {
        self.sites += 1;
        let [a, b] = SEGMENT;
        (self.sites, Ipv4Addr::new(a, b, self.sites, 1))
    }

    /// Connects the new device `wan` of a namespace to the segment.
    fn wire(&self, namespace: &Namespace, number: u8) -> Result<Wire> {
        let far = namespace.tap("wan")?;
        let plug = format!("plug{number}");
        let near = self.backbone.tap(&plug)?;
        self.backbone.ip(&["link", "set", &plug, "master", "segment"])?;
        self.backbone.ip(&["link", "set", &plug, "up"])?;
        Wire::between(near, far, u64::from(number))
    }

    /// Returns the paths of the two programs.
    pub fn programs(&self) -> &Programs {
        &self.programs
    }

    /// Returns the temporary folder that contains everything.
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }
}
