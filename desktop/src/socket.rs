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
use crate::accounts::Accounts;
use crate::app::App;
use crate::program::WindowEvent;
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
#[serde(untagged)]
enum Proof {
    /// From the address with which the page was opened.
    Ticket { ticket: String },
    /// From the page before a reload. With a `profile`, the page goes on in that account.
    Session { session: String, profile: Option<String> },
}

/// A page that has proved itself.
struct Admitted {
    app: App,
    session: Session,
    /// An invite link or a chat that it shows first.
    show: Option<String>,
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

/// The notification by which a page says whether it has the focus, and which chat it shows.
pub(crate) const FOCUS: &str = "desktop.focus";

#[derive(Default, Deserialize)]
pub(crate) struct FocusParams {
    /// Whether a person looks at this window.
    focused: bool,
    /// The key of the open chat. After a reload, the page gets it back as `show`.
    #[serde(default)]
    chat: Option<String>,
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
        // The page may have changed what other pages show of its account.
        self.app.summary_outdated.notify_one();
    }
}

pub(crate) async fn connect(State(accounts): State<Accounts>, upgrade: WebSocketUpgrade) -> Response {
    upgrade.max_message_size(MAX_MESSAGE).on_upgrade(|socket| Box::pin(serve(accounts, socket)))
}

async fn serve(accounts: Accounts, mut socket: WebSocket) {
    let proof = tokio::time::timeout(PATIENCE, socket.recv()).await;
    let admitted = match proof {
        Ok(Some(Ok(Message::Text(text)))) => prove(&accounts, &text),
        _ => None,
    };
    let Some(Admitted { app, session, show }) = admitted else {
        let frame = CloseFrame { code: UNKNOWN_PAGE, reason: "open Posthouse again".into() };
        // The page may be gone.
        let _ = socket.send(Message::Close(Some(frame))).await;
        return;
    };
    let (mut to_page, from_page) = socket.split();
    let (out, mut outgoing) = mpsc::channel::<String>(PENDING);
    let proved =
        json!({ "session": session.session, "files": session.files, "show": show, "profile": app.name })
            .to_string();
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
    let (mut events, mut accounts_changed) =
        (app.program.events.subscribe(), app.program.accounts_changed.subscribe());
    let own_events = async {
        loop {
            let event = tokio::select! {
                Ok(event) = events.recv() => event,
                Ok(()) = accounts_changed.changed() => WindowEvent::AccountsChanged,
                else => break,
            };
            if out.send(notification(event)).await.is_err() {
                break;
            }
        }
    };
    tokio::select! {
        () = write => {}
        () = Box::pin(read(&accounts, &app, from_page, calls, &out)) => {}
        () = Box::pin(use_service(&app, called, &out)) => {}
        () = own_events => {}
        () = app.program.quit.cancelled() => {}
    }
}

fn prove(accounts: &Accounts, text: &str) -> Option<Admitted> {
    let access = &accounts.program.access;
    match serde_json::from_str(text).ok()? {
        Proof::Ticket { ticket } => {
            let target = access.redeem(&ticket)?;
            let app = accounts.find_or_first(&target.profile);
            let show = target.show.filter(|_| app.name == target.profile);
            Some(Admitted { session: access.begin(&app.name), show, app })
        }
        Proof::Session { session, profile } => {
            let session = access.session(&session)?;
            let app = accounts.find_or_first(profile.as_ref().unwrap_or(&session.profile));
            let show = app.shown_chat.lock().clone().filter(|_| app.account().is_open());
            Some(Admitted { session: access.resume(session, &app.name), show, app })
        }
    }
}

fn notification(event: WindowEvent) -> String {
    json!({ "jsonrpc": "2.0", "method": "event", "params": event }).to_string()
}

/// Answers the requests to this program, and passes the others on.
async fn read(
    accounts: &Accounts,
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
            let FocusParams { focused, chat } = FocusParams::deserialize(&call.params).unwrap_or_default();
            focus.set(focused);
            // The window that is reloaded next is the one with the focus.
            if focused {
                *app.shown_chat.lock() = chat;
            }
            continue;
        }
        let (accounts, app, out) = (accounts.clone(), app.clone(), out.clone());
        tokio::spawn(async move {
            let answer = match Box::pin(requests::run(&accounts, &app, &call.method, call.params)).await {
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
        _ = Box::pin(app.service.serve(BufReader::new(input), output, &app.program.quit)) => {}
        () = pass_calls => {}
        () = pass_answers => {}
    }
}
