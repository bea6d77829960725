//! The relay under a service manager: started from any folder, with a log that cannot be written,
//! and on a full disk.

use std::fs::File;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Output, Stdio};
use std::time::{Duration, Instant};

/// Maximum time for something that the relay does by itself.
const PATIENCE: Duration = Duration::from_secs(30);
/// Capacity of a pipe, in bytes.
const PIPE: usize = 64 * 1024;

/// Returns the program without the `POSTHOUSE_` variables of the test's own environment.
fn program(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_posthouse-relay"));
    for (name, _) in std::env::vars_os() {
        if name.to_str().is_some_and(|name| name.starts_with("POSTHOUSE_")) {
            command.env_remove(name);
        }
    }
    command.current_dir(folder).args(arguments).stdin(Stdio::null());
    command
}

/// A running relay process. It ends with the test.
struct RelayProcess {
    process: Child,
    /// The line that the relay printed when it was ready: its domain, address and PeerId.
    ready: String,
    web: reqwest::Client,
}

impl RelayProcess {
    fn start(folder: &Path, arguments: &[&str], log: Stdio) -> Self {
        let mut command = program(folder, &[&["serve"][..], arguments].concat());
        let mut process = command.stdout(Stdio::piped()).stderr(log).spawn().unwrap();
        let mut ready = String::new();
        BufReader::new(process.stdout.take().unwrap()).read_line(&mut ready).unwrap();
        let relay = Self { process, ready, web: reqwest::Client::new() };
        assert!(relay.ready.starts_with("posthouse-relay ready "), "it did not start: {}", relay.ready);
        relay
    }

    fn fact(&self, name: &str) -> &str {
        self.ready.split_whitespace().find_map(|fact| fact.strip_prefix(name)?.strip_prefix('=')).unwrap()
    }

    fn peer_id(&self) -> &str {
        self.fact("peer").rsplit('/').next().unwrap()
    }

    async fn status(&self, path: &str) -> u16 {
        let request = self.web.get(format!("{}{path}", self.fact("http"))).timeout(Duration::from_secs(10));
        request.send().await.unwrap().status().as_u16()
    }

    async fn becomes(&self, status: u16) {
        let begun = Instant::now();
        while self.status("/readyz").await != status {
            assert!(begun.elapsed() < PATIENCE, "/readyz does not say {status}");
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    }

    fn signal(&self, name: &str) {
        let id = self.process.id().to_string();
        assert!(Command::new("kill").args([name, &id]).status().unwrap().success());
    }

    fn end(mut self) -> ExitStatus {
        self.signal("-TERM");
        self.process.wait().unwrap()
    }
}

impl Drop for RelayProcess {
    fn drop(&mut self) {
        // The process has ended already if the test succeeded.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn said(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned() + &String::from_utf8_lossy(&output.stderr)
}

fn lines(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap()
}

const FREE: [&str; 4] = ["--listen", "127.0.0.1:0", "--peer-listen", "127.0.0.1:0"];

#[tokio::test]
async fn a_log_that_cannot_be_written_harms_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let full = File::options().write(true).open("/dev/full").unwrap();
    let relay = RelayProcess::start(folder.path(), &FREE, full.into());
    // Each SIGHUP makes the relay log something, which fails.
    relay.signal("-HUP");
    relay.signal("-HUP");
    assert_eq!((relay.status("/healthz").await, relay.status("/readyz").await), (200, 200));
    assert!(relay.end().success());
}

#[tokio::test]
async fn the_log_names_a_proxy_that_a_new_configuration_does_not_trust() {
    let folder = tempfile::tempdir().unwrap();
    let made = program(folder.path(), &["init"]).args(FREE).output().unwrap();
    assert!(made.status.success(), "{}", said(&made));
    let log = folder.path().join("log");
    let relay =
        RelayProcess::start(folder.path(), &["--config", "relay.toml"], File::create(&log).unwrap().into());
    for _ in 0..2 {
        let request = relay.web.post(format!("{}/v1/challenges", relay.fact("http")));
        request.header("x-forwarded-for", "203.0.113.1").send().await.unwrap();
    }
    assert!(relay.end().success());
    assert_eq!(
        lines(&log).matches("add \"127.0.0.1\" to http.trusted_proxies").count(),
        1,
        "{}",
        lines(&log)
    );
}

#[tokio::test]
async fn a_log_that_is_not_read_harms_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let (mut reader, mut writer) = std::io::pipe().unwrap();
    writer.write_all(&[b'\n'; PIPE]).unwrap();
    let relay = RelayProcess::start(folder.path(), &FREE, writer.into());
    relay.signal("-HUP");
    assert_eq!((relay.status("/healthz").await, relay.status("/readyz").await), (200, 200));
    assert!(relay.end().success());
    let mut log = Vec::new();
    reader.read_to_end(&mut log).unwrap();
    assert_eq!(log.len(), PIPE, "the relay wrote to a full pipe");
}

#[tokio::test]
async fn a_relay_is_the_same_from_whatever_folder_it_is_started() {
    let root = tempfile::tempdir().unwrap();
    let (home, service, log) =
        (root.path().join("home"), root.path().join("service"), root.path().join("log"));
    std::fs::create_dir(&home).unwrap();
    std::fs::create_dir(&service).unwrap();
    let made = program(&home, &["init", "--domain", "a.localhost"]).args(FREE).output().unwrap();
    assert!(made.status.success(), "{}", said(&made));
    let config = home.join("relay.toml");
    let config = config.to_str().unwrap();
    let first = RelayProcess::start(&home, &["--config", "relay.toml"], Stdio::null());
    let who = first.peer_id().to_owned();
    assert!(first.end().success());
    let second = RelayProcess::start(&service, &["--config", config], File::create(&log).unwrap().into());
    assert_eq!(second.peer_id(), who);
    assert!(second.end().success());
    assert_eq!(std::fs::read_dir(&service).unwrap().count(), 0);

    // Older versions resolved the path from the working folder. The relay finds their data and logs
    // how to correct the configuration.
    std::fs::rename(home.join("posthouse-data"), service.join("posthouse-data")).unwrap();
    let moved = RelayProcess::start(&service, &["--config", config], File::create(&log).unwrap().into());
    assert_eq!(moved.peer_id(), who);
    assert!(moved.end().success());
    assert!(lines(&log).contains("where older versions looked"), "{}", lines(&log));

    // If the relay finds no data, it logs that it has created new keys.
    let new = RelayProcess::start(&home, &["--config", "relay.toml"], File::create(&log).unwrap().into());
    assert_ne!(new.peer_id(), who);
    assert!(new.end().success());
    let data = home.join("posthouse-data");
    let log = lines(&log);
    assert!(log.contains("MADE NEW KEYS") && log.contains(data.to_str().unwrap()), "{log}");
    // Now both folders contain data, and the relay refuses to choose.
    let both = program(&service, &["serve", "--config", config]).output().unwrap();
    assert!(!both.status.success() && said(&both).contains("set `data` to the full path"), "{}", said(&both));
}

/// A small file system, which is unmounted at the end of the test. Only root may mount one.
struct SmallDisk(PathBuf);

impl SmallDisk {
    fn mount(at: &Path) -> Option<Self> {
        std::fs::create_dir(at).unwrap();
        let mounted = Command::new("mount").args(["-t", "tmpfs", "-o", "size=24m", "tmpfs"]).arg(at).output();
        mounted.is_ok_and(|done| done.status.success()).then(|| Self(at.to_owned()))
    }

    fn fill(&self) -> PathBuf {
        let path = self.0.join("fill");
        let mut file = File::create(&path).unwrap();
        while file.write_all(&[7; 4096]).is_ok() {}
        path
    }
}

impl Drop for SmallDisk {
    fn drop(&mut self) {
        let unmounted = Command::new("umount").arg("--lazy").arg(&self.0).status();
        assert!(unmounted.is_ok_and(|status| status.success()), "{} cannot be unmounted", self.0.display());
    }
}

#[tokio::test]
async fn a_full_disk_is_told_and_got_over() {
    let root = tempfile::tempdir().unwrap();
    let Some(disk) = SmallDisk::mount(&root.path().join("disk")) else {
        return posthouse_tests::tools::not_permitted(
            "mounting a small file system",
            "Run the test as root.",
        );
    };
    // The log is on the same disk, as on most servers.
    let log = File::create(disk.0.join("relay.log")).unwrap();
    let data = disk.0.join("data");
    let arguments = [&["--data", data.to_str().unwrap()][..], &FREE[..]].concat();
    let relay = RelayProcess::start(root.path(), &arguments, log.into());
    relay.becomes(200).await;
    let filling = disk.fill();
    relay.becomes(503).await;
    std::fs::remove_file(&filling).unwrap();
    relay.becomes(200).await;
    assert!(relay.end().success());

    let filling = disk.fill();
    let refused = program(root.path(), &["serve"]).args(&arguments).output().unwrap();
    let text = said(&refused);
    assert!(!refused.status.success() && text.contains("full"), "{text}");
    assert!(!text.contains("by itself"), "the relay has ended, so it cannot recover by itself: {text}");
    std::fs::remove_file(&filling).unwrap();
    assert!(RelayProcess::start(root.path(), &arguments, Stdio::null()).end().success());
}
