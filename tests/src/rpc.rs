//! A running `posthouse rpc`, and its JSON-RPC client.

use std::collections::VecDeque;
use std::fs::OpenOptions;
use std::path::PathBuf;
use std::process::Stdio;

use anyhow::{Context as _, Result, bail};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, Lines};
use tokio::process::{Child, ChildStdin, ChildStdout};

use crate::background::parse;
use crate::cli_user::CliUser;
use crate::process::{ProcessGuard, tail, terminate, within};

/// A running `posthouse rpc`.
#[derive(Debug)]
pub struct RpcProcess {
    // Dropped first, because the system may reuse a process id when its process has ended.
    _guard: ProcessGuard,
    child: Child,
    input: ChildStdin,
    lines: Lines<BufReader<ChildStdout>>,
    events: VecDeque<Value>,
    asked: u64,
    log: PathBuf,
}

impl CliUser {
    /// Starts `posthouse rpc`.
    ///
    /// # Errors
    /// The process cannot be started.
    pub fn rpc(&self) -> Result<RpcProcess> {
        self.rpc_with(&[])
    }

    /// Starts `posthouse rpc` with options.
    ///
    /// # Errors
    /// The process cannot be started.
    pub fn rpc_with(&self, options: &[&str]) -> Result<RpcProcess> {
        let log = self.home().join("rpc.log");
        let stderr = OpenOptions::new().create(true).append(true).open(&log)?;
        let mut command = self.command(&[&["rpc"], options].concat());
        let mut child = command.stdin(Stdio::piped()).stderr(stderr).spawn().context("starting `rpc`")?;
        let input = child.stdin.take().context("the process has no standard input")?;
        let output = child.stdout.take().context("the process has no standard output")?;
        let lines = BufReader::new(output).lines();
        Ok(RpcProcess {
            _guard: ProcessGuard::on(&child)?,
            child,
            input,
            lines,
            events: VecDeque::new(),
            asked: 0,
            log,
        })
    }
}

impl RpcProcess {
    /// Returns the id of the process, unless it has ended.
    #[must_use]
    pub fn pid(&self) -> Option<u32> {
        self.child.id()
    }

    /// Writes a request and returns its id.
    ///
    /// # Errors
    /// The process has ended.
    pub async fn ask(&mut self, method: &str, params: Value) -> Result<u64> {
        self.asked += 1;
        let request = json!({ "jsonrpc": "2.0", "id": self.asked, "method": method, "params": params });
        self.input.write_all(format!("{request}\n").as_bytes()).await.context("asking `rpc`")?;
        Ok(self.asked)
    }

    /// Calls a method and returns its result.
    ///
    /// # Errors
    /// The method fails, or does not answer in time.
    pub async fn call(&mut self, method: &str, params: Value) -> Result<Value> {
        let id = self.ask(method, params).await?;
        let wait = async {
            loop {
                let line = self.read().await?;
                match line.get("id") {
                    None => self.events.push_back(line["params"].clone()),
                    Some(answered) if *answered == id => return anyhow::Ok(line),
                    Some(_) => {}
                }
            }
        };
        let mut answer = within(&format!("the answer to `{method}`"), wait).await??;
        match answer.get("error") {
            Some(error) => bail!("`{method}` failed: {error}"),
            None => Ok(answer["result"].take()),
        }
    }

    /// Returns the next event of one type. Skips the others.
    ///
    /// # Errors
    /// The event does not arrive in time.
    pub async fn event(&mut self, name: &str) -> Result<Value> {
        while let Some(event) = self.events.pop_front() {
            if event["type"] == name {
                return Ok(event);
            }
        }
        let wait = async {
            loop {
                let line = self.read().await?;
                if line["method"] == "event" && line["params"]["type"] == name {
                    return anyhow::Ok(line["params"].clone());
                }
            }
        };
        within(&format!("waiting for the event `{name}`"), wait).await?
    }

    /// Returns the next event of any type, however long that takes.
    ///
    /// # Errors
    /// The process ends.
    pub async fn next_event(&mut self) -> Result<Value> {
        match self.events.pop_front() {
            Some(event) => Ok(event),
            None => Ok(self.read().await?["params"].take()),
        }
    }

    /// Returns the events that arrived during calls, and were not returned yet.
    pub fn take_events(&mut self) -> impl Iterator<Item = Value> {
        self.events.drain(..)
    }

    async fn read(&mut self) -> Result<Value> {
        match self.lines.next_line().await? {
            Some(line) => parse(&line),
            None => bail!("`rpc` ended; its log ends:\n{}", tail(&self.log)),
        }
    }

    /// Closes the standard input of the process. Returns the remaining output and the exit code.
    ///
    /// # Errors
    /// The process does not end in time.
    pub async fn close(self) -> Result<(Vec<Value>, Option<i32>)> {
        let Self { _guard, mut child, input, lines, .. } = self;
        drop(input);
        let rest = within("the remaining output of `rpc`", rest(lines)).await??;
        let status = within("the end of `rpc`", child.wait()).await??;
        Ok((rest, status.code()))
    }

    /// Sends SIGTERM to the process. Returns the remaining output and the exit code.
    ///
    /// # Errors
    /// The process does not end in time.
    pub async fn terminate(self) -> Result<(Vec<Value>, Option<i32>)> {
        let Self { _guard, mut child, input, lines, .. } = self;
        // The remaining output must be read, or the process would wait for a reader.
        let (ended, rest) = tokio::join!(terminate(&mut child), rest(lines));
        ended?;
        drop(input);
        Ok((rest?, child.wait().await?.code()))
    }
}

async fn rest(mut lines: Lines<BufReader<ChildStdout>>) -> Result<Vec<Value>> {
    let mut rest = Vec::new();
    while let Some(line) = lines.next_line().await? {
        rest.push(parse(&line)?);
    }
    Ok(rest)
}
