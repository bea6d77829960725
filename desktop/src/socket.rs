//! The socket of a page: JSON-RPC, one message a line. The first message proves who the page is.

use std::sync::atomic::Ordering;
use std::time::Duration;

use axum::extract::State;
use axum::extract::ws::{CloseFrame, Message, WebSocket, WebSocketUpgrade};
use axum::response::Response;
use futures::stream::SplitStream;
use futures::{SinkExt as _, StreamExt as _};
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::sync::mpsc;

use crate::access::Session;
use crate::app::{App, WindowEvent};
use crate::requests;

/// Time in which a page must prove who it is.
const PATIENCE: Duration = Duration::from_secs(10);
/// Close code of a page that could not.
const UNKNOWN_PAGE: u16 = 4403;
/// Longest message of a page, bytes.
const MAX_MESSAGE: usize = 1024 * 1024;
/// Maximum number of messages that wait in each direction.
const PENDING: usize = 64;
/// Size of the buffer to the service, bytes.
const BUFFER: usize = 256 * 1024;

/// First message of a page.
#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Proof {
    /// From the address with which the page was opened.
    Ticket(String),
    /// From the page before a reload.
    Session(String),
}

/// What is read of a request, to see for whom it is.
#[derive(Deserialize)]
struct Call {
    #[serde(default)]
    id: Value,
    method: String,
    #[serde(default)]
    params: Value,
}

/// The notification by which a page says whether it has the focus.
pub(crate) const FOCUS: &str = "desktop.focus";

#[derive(Deserialize)]
pub(crate) struct FocusParams {
    /// Whether a person looks at this window.
    focused: bool,
}

/// Tells whether a person looks at the page, until it is dropped.
struct Focus {
    app: App,
    has: bool,
}

impl Focus {
    fn set(&mut self, has: bool) {
        match (self.has, has) {
            (false, true) => self.app.focused.fetch_add(1, Ordering::Relaxed),
            (true, false) => self.app.focused.fetch_sub(1, Ordering::Relaxed),
            _ => return,
        };
        self.has = has;
    }
}

impl Drop for Focus {
    fn drop(&mut self) {
        self.set(false);
    }
}

pub(crate) async fn connect(State(app): State<App>, upgrade: WebSocketUpgrade) -> Response {
    upgrade.max_message_size(MAX_MESSAGE).on_upgrade(|socket| Box::pin(serve(app, socket)))
}

async fn serve(app: App, mut socket: WebSocket) {
    let proof = tokio::time::timeout(PATIENCE, socket.recv()).await;
    let session = match proof {
        Ok(Some(Ok(Message::Text(text)))) => prove(&app, &text),
        _ => None,
    };
    let Some((session, show)) = session else {
        let frame = CloseFrame { code: UNKNOWN_PAGE, reason: "open Posthouse again".into() };
        // The page may be gone.
        let _ = socket.send(Message::Close(Some(frame))).await;
        return;
    };
    let (mut to_page, from_page) = socket.split();
    let (out, mut outgoing) = mpsc::channel::<String>(PENDING);
    let proved = json!({ "session": session.session, "files": session.files, "show": show }).to_string();
    let write = async {
        let mut next = Some(proved);
        while let Some(text) = next {
            if to_page.send(Message::Text(text.into())).await.is_err() {
                break;
            }
            next = outgoing.recv().await;
        }
    };
    let (calls, called) = mpsc::channel::<String>(PENDING);
    let own_events = async {
        let mut events = app.events.subscribe();
        while let Ok(event) = events.recv().await {
            if out.send(notification(event)).await.is_err() {
                break;
            }
        }
    };
    tokio::select! {
        () = write => {}
        () = Box::pin(read(&app, from_page, calls, &out)) => {}
        () = Box::pin(use_service(&app, called, &out)) => {}
        () = own_events => {}
        () = app.quit.cancelled() => {}
    }
}

fn prove(app: &App, text: &str) -> Option<(Session, Option<String>)> {
    match serde_json::from_str(text).ok()? {
        Proof::Ticket(ticket) => app.access.redeem(&ticket),
        Proof::Session(session) => Some((app.access.session(&session)?, None)),
    }
}

fn notification(event: WindowEvent) -> String {
    json!({ "jsonrpc": "2.0", "method": "event", "params": event }).to_string()
}

/// Answers the requests to this program, and passes the others on.
async fn read(
    app: &App,
    mut page: SplitStream<WebSocket>,
    calls: mpsc::Sender<String>,
    out: &mpsc::Sender<String>,
) {
    let mut focus = Focus { app: app.clone(), has: false };
    while let Some(Ok(message)) = page.next().await {
        let Message::Text(text) = message else { continue };
        let call: Option<Call> = serde_json::from_str(&text).ok();
        let Some(call) = call.filter(|call| call.method.starts_with(requests::PREFIX)) else {
            // Fails if the page is being closed.
            let _ = calls.send(text.replace('\n', " ")).await;
            continue;
        };
        if call.method == FOCUS {
            focus.set(FocusParams::deserialize(&call.params).is_ok_and(|params| params.focused));
            continue;
        }
        let (app, out) = (app.clone(), out.clone());
        tokio::spawn(async move {
            let answer = match Box::pin(requests::run(&app, &call.method, call.params)).await {
                Ok(result) => json!({ "jsonrpc": "2.0", "id": call.id, "result": result }),
                Err(error) => {
                    let (code, message) = (error.code, error.message);
                    let error = json!({ "code": -32001, "message": message, "data": { "code": code } });
                    json!({ "jsonrpc": "2.0", "id": call.id, "error": error })
                }
            };
            let _ = out.send(answer.to_string()).await;
        });
    }
}

/// Passes the requests of the page to the service, and its answers and events to the page.
async fn use_service(app: &App, mut calls: mpsc::Receiver<String>, out: &mpsc::Sender<String>) {
    let (page_side, service_side) = tokio::io::duplex(BUFFER);
    let (input, output) = tokio::io::split(service_side);
    let (answers, mut requests) = tokio::io::split(page_side);
    let mut answers = BufReader::new(answers).lines();
    let pass_calls = async {
        while let Some(call) = calls.recv().await {
            if requests.write_all(format!("{call}\n").as_bytes()).await.is_err() {
                break;
            }
        }
    };
    let pass_answers = async {
        while let Ok(Some(line)) = answers.next_line().await {
            if out.send(line).await.is_err() {
                break;
            }
        }
    };
    tokio::select! {
        _ = Box::pin(app.service.serve(BufReader::new(input), output, &app.quit)) => {}
        () = pass_calls => {}
        () = pass_answers => {}
    }
}
