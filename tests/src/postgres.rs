//! PostgreSQL servers on loopback, and running other tests once more on one.

use std::ffi::OsStr;
use std::fs::{self, File};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::net::{SocketAddr, TcpListener};
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, chown};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use tempfile::TempDir;
use tokio::process::{Child, Command};

use crate::process::{ProcessGuard, signal, tail, until, within};
use crate::temporary_folder::temporary_folder;
use crate::tools;

/// Environment variable with the URL of a database. If it is set, the stores of tests are there.
const STORE: &str = "POSTHOUSE_TEST_STORE";
/// Environment variable with the number of shards into which these stores are split.
const SHARDS: &str = "POSTHOUSE_TEST_SHARDS";
/// The secret of all stores in tests.
pub const SECRET: &str = "the secret that all nodes of a test share";
/// The user `nobody`. PostgreSQL refuses to run as root.
const NOBODY: u32 = 65_534;
/// Attempts to start. PostgreSQL cannot choose a free port itself, and another process may take the chosen one first.
const STARTS: usize = 5;

/// Returns the URL for the store of the relay in a folder, if the tests run on PostgreSQL.
#[must_use]
pub fn url_for(folder: &Path) -> Option<String> {
    std::env::var(STORE).ok().map(|url| with_schema(&url, folder))
}

/// Returns the number of shards for the stores at [`url_for`], if the tests run with shards.
#[must_use]
pub fn shards() -> Option<u8> {
    std::env::var(SHARDS).ok().map(|count| count.parse().expect("POSTHOUSE_TEST_SHARDS is a number"))
}

/// Adds a schema to a URL that belongs to this folder alone.
#[must_use]
pub fn with_schema(url: &str, folder: &Path) -> String {
    let mut hash = DefaultHasher::new();
    folder.hash(&mut hash);
    format!("{url}{}schema=relay_{:x}", if url.contains('?') { '&' } else { '?' }, hash.finish())
}

/// Writes [`SECRET`] to a file in a folder.
///
/// # Errors
/// It cannot be written.
pub fn secret_file(folder: &Path) -> Result<PathBuf> {
    let path = folder.join("store.secret");
    fs::write(&path, SECRET)?;
    Ok(path)
}

/// Runs tests of this test program again, with their stores in PostgreSQL: those with one of `names` in their path, and
/// none of `except`.
///
/// # Errors
/// One of them fails, or there is none.
pub async fn run_again(names: &[&str], except: &[&str]) -> Result<()> {
    run_on_a_server(names, except, None).await
}

/// Like [`run_again`], with each store split into shards.
///
/// # Errors
/// One of the tests fails, or there is none.
pub async fn run_again_with_shards(shards: u8, names: &[&str], except: &[&str]) -> Result<()> {
    run_on_a_server(names, except, Some(shards)).await
}

async fn run_on_a_server(names: &[&str], except: &[&str], shards: Option<u8>) -> Result<()> {
    // The test that calls this may be among them.
    if std::env::var_os(STORE).is_some() {
        return Ok(());
    }
    let Some(server) = PostgresServer::start().await? else { return Ok(()) };
    let mut tests = Command::new(std::env::current_exe()?);
    tests
        .args(names)
        .args(except.iter().flat_map(|name| ["--skip", name]))
        .args(["--quiet", "--test-threads=4"])
        .envs(shards.map(|count| (SHARDS, count.to_string())));
    let output = tests.env(STORE, server.url()).kill_on_drop(true).output().await?;
    let said = String::from_utf8_lossy(&output.stdout);
    ensure!(
        output.status.success() && !said.contains(" 0 passed"),
        "{said}\nPostgreSQL's log ends:\n{}",
        server.log()
    );
    server.check_statements()
}

/// Returns the URL of the database `posthouse` at these servers. Its user has no rights beyond that database.
#[must_use]
pub fn url(servers: &[SocketAddr]) -> String {
    let servers: Vec<_> = servers.iter().map(ToString::to_string).collect();
    format!("postgres://posthouse@{}/posthouse", servers.join(","))
}

/// A server with its folder.
#[derive(Debug)]
pub struct PostgresServer {
    programs: PathBuf,
    is_root: bool,
    address: SocketAddr,
    running: Option<(ProcessGuard, Child)>,
    /// The processes that are stopped.
    frozen: Vec<u32>,
    folder: TempDir,
}

impl PostgresServer {
    /// Starts a new primary. `None` means that PostgreSQL is missing, and the test must be skipped.
    ///
    /// # Errors
    /// It does not start.
    pub async fn start() -> Result<Option<Self>> {
        let of_debian = fs::read_dir("/usr/lib/postgresql")
            .into_iter()
            .flatten()
            .flatten()
            .map(|entry| entry.path().join("bin/initdb"));
        let Some(initdb) = tools::find("initdb").or_else(|| of_debian.filter(|path| path.exists()).max())
        else {
            return tools::missing("PostgreSQL", "apt-get install postgresql").map(|()| None);
        };
        let mut server = Self::new(initdb.canonicalize()?.parent().context("a program is in a folder")?)?;
        server
            .run(
                "initdb",
                ["-D", "data", "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync"],
            )
            .await?;
        server.restart(None).await?;
        server.run("createuser", ["posthouse"]).await?;
        server.run("createdb", ["--owner", "posthouse", "posthouse"]).await?;
        Ok(Some(server))
    }

    /// Starts a standby of this server.
    ///
    /// # Errors
    /// It does not start.
    pub async fn standby(&self) -> Result<Self> {
        let mut standby = Self::new(&self.programs)?;
        standby.address = self.address;
        standby
            .run(
                "pg_basebackup",
                ["-D", "data", "--write-recovery-conf", "--no-sync", "--checkpoint=fast", "--no-manifest"],
            )
            .await?;
        standby.restart(Some(self.address)).await?;
        Ok(standby)
    }

    fn new(programs: &Path) -> Result<Self> {
        let folder = temporary_folder("posthouse-postgres-")?;
        let is_root = folder.path().metadata()?.uid() == 0;
        if is_root {
            chown(folder.path(), Some(NOBODY), Some(NOBODY))?;
        }
        Ok(Self {
            programs: programs.to_owned(),
            is_root,
            address: ([127, 0, 0, 1], 1).into(),
            running: None,
            frozen: Vec::new(),
            folder,
        })
    }

    /// Returns the address. It changes with each start.
    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Returns the URL for a relay.
    #[must_use]
    pub fn url(&self) -> String {
        url(&[self.address])
    }

    /// Returns the end of the log.
    #[must_use]
    pub fn log(&self) -> String {
        tail(&self.folder.path().join("log"))
    }

    /// Checks that the server has understood all statements. A relay only logs the errors of its background tasks.
    ///
    /// # Errors
    /// The log has an error of syntax, types or data, apart from the one that a test makes on purpose.
    pub fn check_statements(&self) -> Result<()> {
        let log = fs::read_to_string(self.folder.path().join("log"))?;
        let is_wrong = |line: &&str| {
            ["[0A", "[21", "[22", "[42"].iter().any(|class| line.contains(class)) && !line.contains("nowhere")
        };
        let wrong: Vec<_> = log.lines().filter(is_wrong).take(10).collect();
        ensure!(wrong.is_empty(), "{}", wrong.join("\n"));
        Ok(())
    }

    /// Runs SQL as the superuser. Returns the rows as text.
    ///
    /// # Errors
    /// It fails.
    pub async fn sql(&self, text: &str) -> Result<String> {
        self.run("psql", ["--no-psqlrc", "--tuples-only", "--no-align", "--command", text, "posthouse"]).await
    }

    /// Loads a dump in plain SQL into the database `posthouse`, as its owner.
    ///
    /// # Errors
    /// The dump cannot be read, or a statement fails.
    pub async fn load(&self, dump: &Path) -> Result<()> {
        // The user of the server may be unable to read the original.
        fs::copy(dump, self.folder.path().join("dump.sql"))?;
        let arguments = "--no-psqlrc --set ON_ERROR_STOP=1 --username posthouse --file dump.sql posthouse";
        self.run("psql", arguments.split(' ')).await.map(drop)
    }

    /// Makes commits wait for one standby whenever this server is the primary. All standbys have the default name.
    ///
    /// # Errors
    /// The server does not answer.
    pub async fn make_synchronous(&self) -> Result<()> {
        self.sql("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (walreceiver)'").await?;
        self.sql("SELECT pg_reload_conf()").await.map(drop)
    }

    /// Restarts the server with this certificate and key, unless it has them.
    ///
    /// # Errors
    /// It does not start.
    pub async fn serve_tls(&mut self, certificate: &Path, key: &Path) -> Result<()> {
        let data = self.folder.path().join("data");
        if fs::read(data.join("server.crt")).ok() == Some(fs::read(certificate)?) {
            return Ok(());
        }
        for (from, name) in [(certificate, "server.crt"), (key, "server.key")] {
            fs::copy(from, data.join(name))?;
            fs::set_permissions(data.join(name), fs::Permissions::from_mode(0o600))?;
            self.give(&data.join(name))?;
        }
        self.sql("ALTER SYSTEM SET ssl = on").await?;
        // After a kill, the start would flush the whole folder.
        self.sql("ALTER SYSTEM SET fsync = off").await?;
        self.restart(None).await
    }

    /// Starts `pg_receivewal`, and waits until it confirms what it receives. It ends when the result is dropped.
    ///
    /// # Errors
    /// It does not start.
    pub async fn archiver(&self) -> Result<(ProcessGuard, Child)> {
        self.make_folder(&self.folder.path().join("archive"))?;
        let child =
            self.command("pg_receivewal").args(["--synchronous", "--no-loop", "-D", "archive"]).spawn()?;
        let guard = ProcessGuard::on(&child)?;
        let text = "SELECT 1 FROM pg_stat_replication WHERE state = 'streaming' AND flush_lsn IS NOT NULL";
        until("the archiver", async || Ok((self.sql(text).await? == "1").then_some(()))).await?;
        Ok((guard, child))
    }

    /// Returns the folder in which the programs of this server run.
    #[must_use]
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Creates a folder for the user of the server.
    ///
    /// # Errors
    /// It cannot be created.
    pub fn make_folder(&self, folder: &Path) -> Result<()> {
        fs::create_dir(folder)?;
        self.give(folder)
    }

    fn give(&self, path: &Path) -> Result<()> {
        if self.is_root {
            chown(path, Some(NOBODY), Some(NOBODY))?;
        }
        Ok(())
    }

    /// Kills the server if it runs, and starts it. A standby follows `primary`.
    ///
    /// # Errors
    /// It does not start.
    pub async fn restart(&mut self, primary: Option<SocketAddr>) -> Result<()> {
        self.kill().await?;
        for _ in 0..STARTS {
            self.address = TcpListener::bind("127.0.0.1:0")?.local_addr()?;
            let mut command = self.command("postgres");
            command.args([
                "-D",
                "data",
                "-h",
                "127.0.0.1",
                "-k",
                "",
                "--shared_buffers=32MB",
                // The relays of several tests share a server, and each of their shards has its own connections.
                "--max_connections=500",
                "--log_line_prefix=%m [%e] ",
                "--wal_keep_size=1GB",
                "--dynamic_shared_memory_type=mmap",
            ]);
            command.args(
                primary.map(|at| {
                    format!("--primary_conninfo=host={} port={} user=postgres", at.ip(), at.port())
                }),
            );
            let mut child = command.stderr(File::create(self.folder.path().join("log"))?).spawn()?;
            let guard = ProcessGuard::on(&child)?;
            let is_ready = async || match child.try_wait()? {
                Some(_) => Ok(Some(false)),
                None => Ok(self.log().contains("ready to accept").then_some(true)),
            };
            if until("starting PostgreSQL", is_ready).await? {
                self.running = Some((guard, child));
                return Ok(());
            }
        }
        bail!("PostgreSQL does not start; its log ends:\n{}", self.log())
    }

    /// Kills all processes of the server at one moment, as the death of its machine would.
    ///
    /// # Errors
    /// They cannot be listed.
    pub async fn kill(&mut self) -> Result<()> {
        let Some((_guard, mut child)) = self.running.take() else { return Ok(()) };
        self.frozen.clear();
        stop_and_signal_children(&child, "KILL").await?;
        Ok(child.kill().await?)
    }

    /// Stops all processes of the server, as a paused machine would, until [`PostgresServer::thaw`].
    ///
    /// # Errors
    /// The server does not run.
    pub async fn freeze(&mut self) -> Result<()> {
        let (_, child) = self.running.as_ref().context("PostgreSQL does not run")?;
        self.frozen = stop_and_signal_children(child, "STOP").await?;
        Ok(())
    }

    /// Lets a frozen server continue.
    pub fn thaw(&mut self) {
        for pid in self.frozen.drain(..) {
            // One may have ended just before the freeze.
            let _ = signal("CONT", pid);
        }
    }

    /// Returns a command that runs as the user of the server: a program of PostgreSQL, or any other by its full path.
    pub fn command(&self, program: impl AsRef<Path>) -> Command {
        let mut command = Command::new(self.programs.join(program));
        command
            .env_clear()
            .env("PGHOST", "127.0.0.1")
            .env("PGPORT", self.address.port().to_string())
            .env("PGUSER", "postgres");
        command.env("LC_ALL", "C").current_dir(self.folder.path()).stdin(Stdio::null()).kill_on_drop(true);
        if self.is_root {
            command.uid(NOBODY).gid(NOBODY);
        }
        command
    }

    async fn run(&self, program: &str, args: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Result<String> {
        let output = within(program, self.command(program).args(args).output()).await??;
        ensure!(output.status.success(), "{program} failed: {}", String::from_utf8_lossy(&output.stderr));
        Ok(String::from_utf8(output.stdout)?.trim().to_owned())
    }
}

/// Stops a server's first process, so that it starts no more, and sends a signal to the others. Returns the ids of all.
async fn stop_and_signal_children(server: &Child, name: &str) -> Result<Vec<u32>> {
    let first = server.id().context("PostgreSQL has ended")?;
    signal("STOP", first)?;
    let children = Command::new("pgrep").args(["-P", &first.to_string()]).output().await?.stdout;
    let mut all: Vec<u32> =
        String::from_utf8(children)?.split_whitespace().map(str::parse).collect::<Result<_, _>>()?;
    for pid in &all {
        // It may have ended by itself.
        let _ = signal(name, *pid);
    }
    all.push(first);
    Ok(all)
}

impl Drop for PostgresServer {
    /// Lets the server end its processes and free its shared memory.
    fn drop(&mut self) {
        self.thaw();
        if let Some((_, child)) = &mut self.running
            && child.id().is_some_and(|pid| signal("QUIT", pid).is_ok())
        {
            while matches!(child.try_wait(), Ok(None)) {
                std::thread::sleep(Duration::from_millis(5));
            }
        }
    }
}
