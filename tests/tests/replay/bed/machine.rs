//! Runs a test in a process of its own, on the deterministic machine of `machine.c`.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::OnceLock;
use std::time::{Duration, Instant};

use nix::time::ClockId;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::prelude::*;

use super::relay::copy_folder;
use super::world::World;

/// Environment variable with the seed. Only the process on the machine has it.
const SEED: &str = "POSTHOUSE_MACHINE_SEED";
/// Environment variable with a filter for the logs of relays and clients.
const LOG: &str = "POSTHOUSE_LOG";
/// Settings of the C library's allocator: one heap of huge pages that never shrinks, and large caches. They save a fifth of the time.
const ALLOCATOR: &str = "glibc.malloc.arena_max=1:glibc.malloc.hugetlb=1:glibc.malloc.top_pad=0x4000000:\
    glibc.malloc.trim_threshold=0x40000000:glibc.malloc.mmap_threshold=0x2000000:glibc.malloc.tcache_count=4096:glibc.malloc.mxfast=0";
/// Real time without any output after which a run counts as stuck. A whole run has no limit in real time, because its length depends on
/// the load of the computer, and each of its waits has a limit in virtual time.
const SILENCE: Duration = Duration::from_secs(600);

/// The result of one run.
pub(crate) struct Run {
    pub(crate) passed: bool,
    /// The trace, and the message of a panic.
    pub(crate) output: String,
    folder: tempfile::TempDir,
}

impl Run {
    /// Returns the lines of the trace. Each has the virtual time, which counts all readings of the clock.
    pub(crate) fn trace(&self) -> Vec<&str> {
        self.output.lines().filter(|line| line.starts_with('[')).collect()
    }
}

/// Runs a fixed sequence of events. `POSTHOUSE_REPLAY_SEED` chooses other keys and another order of the threads.
pub(crate) fn story(events: impl AsyncFnOnce(&mut World)) {
    if !is_inside(events) {
        let run = run(&test_name(), variable("POSTHOUSE_REPLAY_SEED").unwrap_or(0), None, None);
        println!("{}", run.output);
        assert!(run.passed, "the story has failed");
    }
}

/// Runs the events if this process is on the machine. Returns `false` otherwise.
pub(crate) fn is_inside(events: impl AsyncFnOnce(&mut World)) -> bool {
    let Some(seed) = variable(SEED) else { return false };
    calibrate();
    if let Ok(filter) = std::env::var(LOG) {
        start_logs(&filter);
    }
    // Unwinding would wait for the threads of the relays.
    std::panic::set_hook(Box::new(|panic| {
        println!("FAILED: {panic}");
        std::process::exit(1);
    }));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(Box::pin(async {
        let mut world = World::new(seed);
        events(&mut world).await;
        world.log("passed");
        std::process::exit(0)
    }))
}

/// Prints logs without changing the run. `EnvFilter` would change it, because each new hash table shifts the keys of all later ones.
fn start_logs(filter: &str) {
    let time: fn(&mut Writer<'_>) -> std::fmt::Result = |line| {
        let now = ClockId::CLOCK_TAI.now().map_err(|_| std::fmt::Error)?;
        write!(line, "{:.6}", Duration::from(now).as_secs_f64())
    };
    let lines = tracing_subscriber::fmt::layer().with_timer(time).with_ansi(false).with_thread_names(true);
    let targets: Targets = filter.parse().expect("a filter such as posthouse_client=debug");
    tracing_subscriber::registry().with(lines).with(targets).init();
}

/// The clock of the relay's metrics compares itself once with the processor's real counter, for as long as it takes to agree. This
/// makes that take exactly one virtual second.
fn calibrate() {
    let began = Instant::now();
    quanta::Clock::new();
    std::thread::sleep(Duration::from_secs(1) - began.elapsed());
}

/// Runs a test of this program on the machine. It begins with the files that an `earlier` run has left, if there is one. `logs` is
/// the filter that applies unless the environment has one.
pub(crate) fn run(test: &str, seed: u64, earlier: Option<&Run>, logs: Option<&str>) -> Run {
    let folder = posthouse_tests::temporary_folder("posthouse-").expect("a folder");
    if let Some(earlier) = earlier {
        copy_folder(earlier.folder.path(), folder.path());
    }
    let output = folder.path().join("output");
    let file = File::create(&output).expect("a file");
    let mut command = Command::new(std::env::current_exe().expect("this program"));
    command.args([test, "--exact", "--include-ignored", "--nocapture", "--test-threads=1", "--quiet"]);
    command.env_clear().envs(std::env::var(LOG).ok().as_deref().or(logs).map(|filter| (LOG, filter)));
    command
        .env("LD_PRELOAD", library())
        .env("GLIBC_TUNABLES", ALLOCATOR)
        .env(SEED, seed.to_string())
        .env("POSTHOUSE_OVERRIDES", "overrides.toml");
    // Each start of a client or relay would otherwise read all root certificates of the system.
    let root = rcgen::generate_simple_self_signed([]).expect("a certificate").cert.pem();
    std::fs::write(folder.path().join("root.pem"), root).expect("the folder is writable");
    command.env("SSL_CERT_FILE", "root.pem");
    command.current_dir(folder.path()).stdin(Stdio::null());
    command.stdout(file.try_clone().expect("a file")).stderr(file.try_clone().expect("a file"));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let ended = runtime.block_on(run_while_it_writes(command, &file, SILENCE));
    let mut output = std::fs::read_to_string(output).expect("the output");
    let passed = ended.is_some_and(|status| status.success());
    if !passed {
        let how = ended.map_or_else(|| format!("{SILENCE:?} of silence"), |status| status.to_string());
        output.push_str(&format!("seed {seed} ended with {how}\n"));
    }
    Run { passed: passed && output.trim_end().ends_with("passed"), output, folder }
}

/// Runs a command to its end. Kills it and returns `None` if it has written nothing to `output` for as long as `silence`.
async fn run_while_it_writes(command: Command, output: &File, silence: Duration) -> Option<ExitStatus> {
    let mut child = tokio::process::Command::from(command).spawn().expect("this program starts");
    let (mut written, mut written_at) = (0, Instant::now());
    while written_at.elapsed() < silence {
        if let Ok(status) = tokio::time::timeout(silence / 10, child.wait()).await {
            return Some(status.expect("the status of a child"));
        }
        let length = output.metadata().expect("an open file").len();
        if length > written {
            (written, written_at) = (length, Instant::now());
        }
    }
    child.kill().await.expect("a child can be killed");
    None
}

pub(crate) fn test_name() -> String {
    std::thread::current().name().expect("the name of the test").to_owned()
}

pub(crate) fn variable(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|value| value.parse().expect("a number"))
}

/// Compiles the machine, once for each run of the tests.
fn library() -> &'static Path {
    static LIBRARY: OnceLock<PathBuf> = OnceLock::new();
    LIBRARY.get_or_init(|| {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
        let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/replay/bed/machine.c");
        // Another run may be using the library.
        let (new, library) =
            (folder.join(format!("machine-{}.so", std::process::id())), folder.join("machine.so"));
        let mut compiler = Command::new("cc");
        compiler.args(["-shared", "-fPIC", "-O2", "-Wall", "-Wextra", "-o"]).args([&new, &source]);
        assert!(compiler.args(["-ldl", "-lpthread"]).status().expect("a C compiler").success());
        std::fs::rename(new, &library).expect("the folder is writable");
        library
    })
}
