//! Tests of the server with a vault that answers as the test wants.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};
use tokio::io::{AsyncWriteExt as _, BufReader, DuplexStream};
use tokio::sync::{mpsc, watch};
use tokio_util::sync::CancellationToken;

use super::server::{Backend, MAX_IN_FLIGHT, Server};
use super::writer::LineSender;
use crate::command::history::HistoryCommand;
use crate::command::person::PersonCommand;
use crate::command::{Request, TimedRequest};
use crate::failure::{Exit, Failure};
use crate::output::channel::OutputSender;
use crate::vault::{CommandRunner, RunningCommand, VaultConnection};

/// A vault that answers `whoami` at once, `rooms` never, and refuses the rest.
struct TestVault {
    held: mpsc::Sender<()>,
}

impl CommandRunner for TestVault {
    fn start(&self, request: TimedRequest, output: OutputSender) -> RunningCommand {
        let held = self.held.clone();
        RunningCommand::new(tokio::spawn(async move {
            let _output = output;
            match request.request {
                Request::Person(PersonCommand::Whoami { link: false }) => Ok(()),
                Request::History(HistoryCommand::Rooms { .. }) => {
                    held.send(()).await.unwrap();
                    std::future::pending().await
                }
                _ => Err(Failure::new(Exit::NotFound, "unknown-person", "nobody is called so")),
            }
        }))
    }
}

/// A server with its input and output.
struct TestServer {
    input: DuplexStream,
    output: mpsc::Receiver<String>,
    /// Receives a value for each request that is never answered.
    held: mpsc::Receiver<()>,
    stop: CancellationToken,
    served: tokio::task::JoinHandle<Result<(), Failure>>,
    _connection: watch::Sender<Option<VaultConnection>>,
}

impl TestServer {
    fn new() -> Self {
        let (hold, held) = mpsc::channel(MAX_IN_FLIGHT);
        let vault: VaultConnection = Arc::new(TestVault { held: hold });
        let (publish, connection) = watch::channel(Some(vault));
        let (lines, output) = LineSender::channel();
        let (input, from) = tokio::io::duplex(1024);
        let stop = CancellationToken::new();
        let server =
            Server::new(Backend::Vault(connection), lines, CancellationToken::new(), Duration::from_secs(1));
        let served = tokio::spawn({
            let stop = stop.clone();
            async move { server.serve(BufReader::new(from), &stop, Duration::ZERO).await }
        });
        Self { input, output, held, stop, served, _connection: publish }
    }

    async fn ask(&mut self, line: &str) {
        self.input.write_all(format!("{line}\n").as_bytes()).await.unwrap();
    }

    async fn call(&mut self, id: u32, method: &str, params: Value) {
        self.ask(&json!({ "jsonrpc": "2.0", "id": id, "method": method, "params": params }).to_string())
            .await;
    }

    async fn answer(&mut self) -> Value {
        serde_json::from_str(&self.output.recv().await.unwrap()).unwrap()
    }

    /// Closes the input, and returns what was still answered.
    async fn finish(mut self) -> Vec<Value> {
        drop(self.input);
        self.served.await.unwrap().unwrap();
        let mut answers = Vec::new();
        while let Some(line) = self.output.recv().await {
            answers.push(serde_json::from_str(&line).unwrap());
        }
        answers
    }
}

#[tokio::test]
async fn a_slow_request_holds_up_no_other() {
    let mut server = TestServer::new();
    server.call(1, "rooms", json!({})).await;
    server.held.recv().await.unwrap();
    server.call(2, "whoami", json!({})).await;
    assert_eq!(server.answer().await, json!({ "jsonrpc": "2.0", "id": 2, "result": { "warnings": [] } }));
}

#[tokio::test]
async fn only_so_many_requests_are_worked_on_at_once() {
    let mut server = TestServer::new();
    for id in 0..MAX_IN_FLIGHT {
        server.call(u32::try_from(id).unwrap(), "rooms", json!({})).await;
        server.held.recv().await.unwrap();
    }
    server.call(99, "rooms", json!({})).await;
    tokio::task::yield_now().await;
    assert!(server.held.try_recv().is_err() && server.output.try_recv().is_err());
}

#[tokio::test]
async fn a_failure_has_its_category_and_its_stable_name() {
    let mut server = TestServer::new();
    server.call(1, "verify", json!({ "alias": "nobody@b.example" })).await;
    let error = json!({ "code": -32006, "message": "nobody is called so",
        "data": { "category": "not-found", "code": "unknown-person" } });
    assert_eq!(server.answer().await, json!({ "jsonrpc": "2.0", "id": 1, "error": error }));
}

#[tokio::test]
async fn a_batch_is_answered_in_one_line_without_its_notifications() {
    let mut server = TestServer::new();
    server.ask(r#"[{"jsonrpc":"2.0","id":"a","method":"whoami"},{"jsonrpc":"2.0","method":"whoami"},7,{"jsonrpc":"2.0","id":null,"method":"nonsense"}]"#).await;
    let answers = server.answer().await;
    let seen: Vec<_> =
        answers.as_array().unwrap().iter().map(|one| (&one["id"], &one["error"]["code"])).collect();
    assert_eq!(
        seen,
        [(&json!("a"), &Value::Null), (&Value::Null, &json!(-32600)), (&Value::Null, &json!(-32601))]
    );
    server.ask(r#"[{"jsonrpc":"2.0","method":"whoami"}]"#).await;
    server.ask(r#"{"jsonrpc":"2.0","method":"nonsense"}"#).await;
    assert!(server.finish().await.is_empty());
}

#[tokio::test]
async fn a_line_that_is_too_long_is_refused_by_name() {
    let mut server = TestServer::new();
    let long = "a".repeat(2 * super::reader::MAX_LINE);
    server.ask(&long).await;
    server.ask("nonsense").await;
    assert_eq!(server.answer().await["error"]["data"]["code"], "line-too-long");
    assert_eq!(server.answer().await["error"]["data"]["code"], "parse-error");
}

#[tokio::test]
async fn the_version_and_the_methods_are_listed() {
    let mut server = TestServer::new();
    server.call(1, "rpc.version", json!({})).await;
    assert_eq!(server.answer().await["result"]["protocol"], 1);
    server.call(2, "rpc.methods", json!({})).await;
    let listed = server.answer().await;
    let methods = listed["result"]["methods"].as_array().unwrap();
    let history = methods.iter().find(|method| method["name"] == "history").unwrap();
    assert_eq!(history["params"][0]["name"], "with");
    let result = json!({ "kind": "list", "field": "messages", "type": "message", "or": ["preview"] });
    assert_eq!(history["result"], result);
}

#[tokio::test]
async fn running_requests_are_answered_after_a_stop() {
    let mut server = TestServer::new();
    server.call(1, "rooms", json!({})).await;
    server.held.recv().await.unwrap();
    server.stop.cancel();
    let answer = server.answer().await;
    assert_eq!((&answer["id"], &answer["error"]["data"]["code"]), (&json!(1), &json!("interrupted")));
    server.served.await.unwrap().unwrap();
}

#[tokio::test]
async fn running_requests_are_finished_at_the_end_of_the_input() {
    let mut server = TestServer::new();
    for id in 0..9 {
        server.call(id, "whoami", json!({})).await;
    }
    assert_eq!(server.finish().await.len(), 9);
}
