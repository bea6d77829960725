//! A user: the real `posthouse` program with a home folder of its own.

use std::collections::BTreeMap;
use std::fs::{self, OpenOptions};
use std::path::{Path, PathBuf};
use std::process::Stdio;

use anyhow::{Context as _, Result, bail, ensure};
use parking_lot::Mutex;
use serde_json::Value;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::process::Command;

use crate::background::{ListenProcess, SendProcess, parse};
use crate::network::Network;
use crate::process::{ProcessGuard, within};

/// Default passphrase of [`CliUser::register_with_passphrase`].
pub const PASSPHRASE: &str = "correct horse battery staple";

/// Lets glibc take memory in large pieces. That saves a quarter of the page faults of a command, and the tests run thousands.
const ALLOCATOR: &str = "glibc.malloc.top_pad=2097152:glibc.malloc.trim_threshold=8388608:glibc.malloc.hugetlb=1:glibc.malloc.arena_max=1";

/// Result of a command.
#[derive(Debug, Clone)]
pub struct Outcome {
    /// Exit code; `None` if a signal ended the process.
    pub code: Option<i32>,
    /// JSON objects that the command printed.
    pub lines: Vec<Value>,
    /// Text on standard error.
    pub stderr: String,
}

impl Outcome {
    /// Returns the output lines of one type.
    #[must_use]
    pub fn of_type(&self, name: &str) -> Vec<&Value> {
        self.lines.iter().filter(|line| line["type"] == name).collect()
    }

    /// Returns the stable error code, if the command failed with one.
    #[must_use]
    pub fn error_code(&self) -> Option<&str> {
        self.lines.last().and_then(|line| line["error"]["code"].as_str())
    }
}

/// Secret that unlocks a vault.
#[derive(Debug, Clone)]
enum Lock {
    Passphrase(String),
    KeyFile(PathBuf),
}

/// A user of the command-line client, with a home folder of their own.
#[derive(Debug)]
pub struct CliUser {
    alias: String,
    home: PathBuf,
    program: PathBuf,
    relay_url: String,
    lock: Mutex<Lock>,
    environment: Mutex<BTreeMap<String, String>>,
    friends: Mutex<Vec<String>>,
}

impl CliUser {
    /// Creates a user who has not registered yet. The vault is unlocked with a key file, which
    /// takes a sixth of the time of a passphrase.
    ///
    /// # Errors
    /// The alias has no domain, or the home folder cannot be created.
    pub fn new(network: &Network, alias: &str) -> Result<Self> {
        Self::with_home(network, alias, &alias.replace('@', "-at-"))
    }

    /// Creates a user who has not registered yet, with the home folder `home` in the network's
    /// folder.
    ///
    /// # Errors
    /// The same as for [`CliUser::new`].
    pub fn with_home(network: &Network, alias: &str, home: &str) -> Result<Self> {
        let (_, domain) = alias.split_once('@').context("an alias is name@domain")?;
        let home = network.folder().join("people").join(home);
        fs::create_dir_all(&home).with_context(|| format!("creating {}", home.display()))?;
        let lock = Mutex::new(Lock::KeyFile(home.join("key")));
        Ok(Self {
            alias: alias.to_owned(),
            home,
            program: network.programs().client.clone(),
            relay_url: network.relay(domain).http_url(),
            lock,
            environment: Mutex::default(),
            friends: Mutex::default(),
        })
    }

    /// Creates a user and registers them at the relay of their alias's domain.
    ///
    /// # Errors
    /// The registration fails.
    pub async fn register(network: &Network, alias: &str) -> Result<Self> {
        let person = Self::new(network, alias)?;
        person.sign_up().await?;
        Ok(person)
    }

    /// Creates a user whose vault has the passphrase [`PASSPHRASE`], and registers them.
    ///
    /// # Errors
    /// The registration fails.
    pub async fn register_with_passphrase(network: &Network, alias: &str) -> Result<Self> {
        let person = Self::new(network, alias)?;
        person.set_passphrase(PASSPHRASE);
        person.sign_up().await?;
        Ok(person)
    }

    /// Creates and registers a user who runs `program` instead of the network's program. The vault
    /// is unlocked with a key file.
    ///
    /// # Errors
    /// The home folder cannot be created, or the registration fails.
    pub async fn register_from(
        alias: &str,
        home: PathBuf,
        program: PathBuf,
        relay_url: &str,
    ) -> Result<Self> {
        fs::create_dir_all(&home).with_context(|| format!("creating {}", home.display()))?;
        let lock = Mutex::new(Lock::KeyFile(home.join("key")));
        let (alias, relay_url) = (alias.to_owned(), relay_url.to_owned());
        let (environment, friends) = Default::default();
        let person = Self { alias, home, program, relay_url, lock, environment, friends };
        person.sign_up().await?;
        Ok(person)
    }

    /// Lets the user run another build of the client, with the same vault.
    #[must_use]
    pub fn with_program(self, program: PathBuf) -> Self {
        Self { program, ..self }
    }

    /// Lets the user run `posthouse.exe` under wine.
    ///
    /// # Errors
    /// There are no programs for Windows.
    pub fn on_windows(self) -> Result<Self> {
        Ok(Self { program: crate::wine::starter("posthouse", &self.home)?, ..self })
    }

    /// Registers the account.
    ///
    /// # Errors
    /// The command fails.
    pub async fn sign_up(&self) -> Result<()> {
        let lines = self.ok(&["register", &self.alias, "--relay", &self.relay_url]).await?;
        ensure!(lines.iter().any(|line| line["recovery_code"].is_string()), "no recovery code: {lines:?}");
        Ok(())
    }

    /// Returns the alias.
    #[must_use]
    pub fn alias(&self) -> &str {
        &self.alias
    }

    /// Returns the home folder.
    #[must_use]
    pub fn home(&self) -> &Path {
        &self.home
    }

    /// Returns the folder of the vault.
    #[must_use]
    pub fn profile(&self) -> PathBuf {
        self.home.join("default")
    }

    /// Returns the base URL of the user's relay.
    #[must_use]
    pub fn relay_url(&self) -> &str {
        &self.relay_url
    }

    /// Returns the name and the value of the environment variable that unlocks the vault.
    #[must_use]
    pub fn unlocking(&self) -> (&'static str, String) {
        match &*self.lock.lock() {
            Lock::Passphrase(passphrase) => ("POSTHOUSE_PASSPHRASE", passphrase.clone()),
            Lock::KeyFile(file) => ("POSTHOUSE_KEY_FILE", file.display().to_string()),
        }
    }

    /// Sets the passphrase for all further commands.
    pub fn set_passphrase(&self, passphrase: &str) {
        *self.lock.lock() = Lock::Passphrase(passphrase.to_owned());
    }

    /// Sets an environment variable for all further commands, such as `POSTHOUSE_OVERRIDES`.
    pub fn set_variable(&self, name: &str, value: &str) {
        self.environment.lock().insert(name.to_owned(), value.to_owned());
    }

    /// Returns a command with JSON output that is ready to be started.
    #[must_use]
    pub fn command(&self, args: &[&str]) -> Command {
        let mut command = Command::new(&self.program);
        // Tests must not touch the keyring of the developer who runs them.
        for name in [
            "DBUS_SESSION_BUS_ADDRESS",
            "POSTHOUSE_PROFILE",
            "POSTHOUSE_KEY_FILE",
            "POSTHOUSE_PASSPHRASE",
            "POSTHOUSE_OVERRIDES",
        ] {
            command.env_remove(name);
        }
        let (name, value) = self.unlocking();
        command.env("POSTHOUSE_HOME", &self.home).env(name, value);
        command.env("GLIBC_TUNABLES", ALLOCATOR).envs(&*self.environment.lock());
        command.arg("--json").args(args);
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
        command
    }

    /// Runs a command that sends one message, and waits until the relay has accepted it. Returns the lines of the command.
    ///
    /// # Errors
    /// The command fails, or the message still waits.
    pub async fn deliver(&self, args: &[&str]) -> Result<Vec<Value>> {
        let lines = self.ok(&[&["--timeout", "60"], args].concat()).await?;
        let accepted = lines.iter().any(|line| line["type"] == "sent" && line["state"] == "accepted");
        ensure!(accepted, "{args:?} was not accepted: {lines:?}");
        Ok(lines)
    }

    /// Runs a command and returns its result, also if the command fails.
    ///
    /// # Errors
    /// The command cannot be started, does not end in time, or prints a line that is not JSON.
    pub async fn run(&self, args: &[&str]) -> Result<Outcome> {
        self.run_with_input(args, "").await
    }

    /// Runs a command and writes `input` to its standard input.
    ///
    /// # Errors
    /// The same as for [`CliUser::run`].
    pub async fn run_with_input(&self, args: &[&str], input: &str) -> Result<Outcome> {
        let what = format!("`posthouse {}` of {}", args.join(" "), self.alias);
        let mut command = self.command(args);
        let mut child = command.stdin(Stdio::piped()).spawn().with_context(|| format!("starting {what}"))?;
        let mut stdin = child.stdin.take().context("the process has no standard input")?;
        let feed = async move {
            // A command that ends early does not read all of its input.
            let _ = stdin.write_all(input.as_bytes()).await;
            drop(stdin);
        };
        let ((), output) = within(&what, async { tokio::join!(feed, child.wait_with_output()) }).await?;
        let output = output?;
        let lines = String::from_utf8(output.stdout).with_context(|| format!("the output of {what}"))?;
        Ok(Outcome {
            code: output.status.code(),
            lines: lines.lines().map(parse).collect::<Result<_>>()?,
            stderr: String::from_utf8_lossy(&output.stderr).into_owned(),
        })
    }

    /// Runs a command that must succeed. Returns its output.
    ///
    /// # Errors
    /// The command fails; the error contains its output.
    pub async fn ok(&self, args: &[&str]) -> Result<Vec<Value>> {
        let outcome = self.run(args).await?;
        if outcome.code != Some(0) {
            bail!(
                "`posthouse {}` of {} ended with {:?}: {:?} {}",
                args.join(" "),
                self.alias,
                outcome.code,
                outcome.lines,
                outcome.stderr
            );
        }
        Ok(outcome.lines)
    }

    /// Sends a text and returns its state: `queued` or `accepted`.
    ///
    /// # Errors
    /// The command fails.
    pub async fn try_send(&self, to: &Self, text: &str) -> Result<String> {
        let lines = self.ok(&["send", &to.alias, text]).await?;
        let sent = lines.iter().find(|line| line["type"] == "sent").context("`send` printed no result")?;
        Ok(sent["state"].as_str().context("`send` printed no state")?.to_owned())
    }

    /// Sends a text, which the relay must accept.
    ///
    /// # Errors
    /// The command fails, or the relay has not accepted the text.
    pub async fn send(&self, to: &Self, text: &str) -> Result<()> {
        self.deliver(&["send", &to.alias, text]).await.map(drop)
    }

    /// Starts a conversation: sends a request, which the other user accepts and answers.
    ///
    /// # Errors
    /// A step fails.
    pub async fn befriend(&self, other: &Self) -> Result<()> {
        self.send(other, "hello").await?;
        other.await_request(self).await?;
        other.ok(&["accept", &self.alias]).await?;
        self.remember(other);
        other.remember(self);
        // Usually `accept` has stored the text already, and no `listen` is needed.
        if other.received(&self.alias, 1).await? != ["hello"] {
            other.expect_from(self, &["hello"]).await?;
        }
        other.send(self, "hello yourself").await?;
        self.expect_from(other, &["hello yourself"]).await
    }

    /// Waits for a message request of another user, until its sender is verified. Only then is it certain that the user is asked.
    ///
    /// # Errors
    /// It does not arrive.
    pub async fn await_request(&self, from: &Self) -> Result<()> {
        let asked = async || -> Result<bool> {
            let lines = self.ok(&["requests", "--offline"]).await?;
            let mut verified = lines.iter().filter(|line| line["verified"] == true);
            Ok(verified.any(|line| line["type"] == "request" && line["alias"] == from.alias()))
        };
        self.listen_until(&format!("the request of {}", from.alias), asked).await
    }

    /// Waits until the newest texts from the only contact are `texts`, in this order.
    ///
    /// # Errors
    /// The texts do not arrive, or there is not exactly one contact.
    pub async fn expect(&self, texts: &[&str]) -> Result<()> {
        let friends = self.friends.lock().clone();
        let [friend] = &friends[..] else { bail!("{} has not one friend: {friends:?}", self.alias) };
        self.expect_from_alias(friend, texts).await
    }

    /// Waits until the newest texts from a user are `texts`, in this order.
    ///
    /// # Errors
    /// The texts do not arrive.
    pub async fn expect_from(&self, from: &Self, texts: &[&str]) -> Result<()> {
        self.expect_from_alias(&from.alias, texts).await
    }

    async fn expect_from_alias(&self, from: &str, texts: &[&str]) -> Result<()> {
        let there = async || -> Result<bool> {
            let received = self.received(from, texts.len()).await?;
            Ok(received.iter().map(String::as_str).eq(texts.iter().copied()))
        };
        self.listen_until(&format!("{texts:?} from {from}"), there).await
    }

    /// Returns the newest `count` texts from an alias that the vault contains, oldest first.
    ///
    /// # Errors
    /// The command cannot be run.
    pub async fn received(&self, from: &str, count: usize) -> Result<Vec<String>> {
        let outcome = self.run(&["history", from, "--offline"]).await?;
        let texts: Vec<String> = outcome
            .of_type("message")
            .into_iter()
            .filter(|message| message["direction"] == "in" && message["notice"].is_null())
            .filter_map(|message| message["text"].as_str().map(str::to_owned))
            .collect();
        Ok(texts[texts.len().saturating_sub(count)..].to_vec())
    }

    /// Synchronises, then returns all texts of a conversation in one direction (`in` or `out`),
    /// oldest first.
    ///
    /// # Errors
    /// The command fails.
    pub async fn history(&self, with: &Self, direction: &str) -> Result<Vec<String>> {
        let lines = self.ok(&["history", &with.alias]).await?;
        let texts = lines.iter().filter(|line| line["type"] == "message" && line["direction"] == direction);
        Ok(texts.filter_map(|line| line["text"].as_str().map(str::to_owned)).collect())
    }

    /// Starts to send each text as a message of its own, and does not wait for the end.
    ///
    /// # Errors
    /// The process cannot be started.
    pub async fn start_sending(&self, to: &Self, texts: &[String]) -> Result<SendProcess> {
        let mut command = self.command(&["send", &to.alias, "-", "--lines"]);
        let mut child = command.stdin(Stdio::piped()).spawn().context("starting `send`")?;
        let mut stdin = child.stdin.take().context("the process has no standard input")?;
        stdin.write_all((texts.join("\n") + "\n").as_bytes()).await.context("giving `send` its texts")?;
        let output = child.stdout.take().context("the process has no standard output")?;
        Ok(SendProcess { child, lines: BufReader::new(output).lines() })
    }

    /// Starts `listen`. The first one owns the vault, further ones follow the owner.
    ///
    /// # Errors
    /// The process cannot be started.
    pub async fn listen(&self) -> Result<ListenProcess> {
        let path = self.home.join("listen.log");
        let log = OpenOptions::new().create(true).append(true).open(&path)?;
        let mut child = self.command(&["listen"]).stderr(log).spawn().context("starting `listen`")?;
        let output = child.stdout.take().context("the process has no standard output")?;
        let guard = ProcessGuard::on(&child)?;
        Ok(ListenProcess { _guard: guard, child, lines: BufReader::new(output).lines(), log: path })
    }

    /// Starts `listen`, and waits until it has the vault. Otherwise the next command could take that, and `listen` would give up.
    ///
    /// # Errors
    /// The process does not begin to listen.
    pub async fn go_online(&self) -> Result<ListenProcess> {
        let mut process = self.listen().await?;
        process.next_of("listening").await?;
        Ok(process)
    }

    fn remember(&self, other: &Self) {
        let mut friends = self.friends.lock();
        if !friends.contains(&other.alias) {
            friends.push(other.alias.clone());
        }
    }
}
