//! The socket of a page. Its first message proves who the page is.

use std::time::Duration;

use axum::extract::State;
use axum::extract::ws::{CloseFrame, Message, WebSocket, WebSocketUpgrade};
use axum::response::Response;
use futures::{SinkExt as _, StreamExt as _};
use posthouse_window::{App, serve_page};
use serde::Deserialize;
use serde_json::json;
use tokio::sync::mpsc;

use crate::access::Session;
use crate::program::Running;

/// Time in which a page must prove who it is.
const PATIENCE: Duration = Duration::from_secs(10);
/// Close code of a page that could not.
const UNKNOWN_PAGE: u16 = 4403;
/// Longest message of a page, bytes.
const MAX_MESSAGE: usize = 1024 * 1024;
/// Maximum number of messages that wait for the page.
const PENDING: usize = 64;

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

pub(crate) async fn connect(State(running): State<Running>, upgrade: WebSocketUpgrade) -> Response {
    upgrade.max_message_size(MAX_MESSAGE).on_upgrade(|socket| Box::pin(serve(running, socket)))
}

async fn serve(running: Running, mut socket: WebSocket) {
    let proof = tokio::time::timeout(PATIENCE, socket.recv()).await;
    let admitted = match proof {
        Ok(Some(Ok(Message::Text(text)))) => prove(&running, &text),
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
            // If the page is gone, its last requests must still be read.
            let _ = to_page.send(Message::Text(text.into())).await;
            next = outgoing.recv().await;
        }
    };
    let texts =
        from_page.take_while(|message| std::future::ready(message.is_ok())).filter_map(async |message| {
            match message {
                Ok(Message::Text(text)) => Some(text.as_str().to_owned()),
                _ => None,
            }
        });
    tokio::select! {
        () = write => {}
        () = Box::pin(serve_page(running.accounts, app, texts.boxed(), out)) => {}
    }
}

fn prove(Running { program, accounts }: &Running, text: &str) -> Option<Admitted> {
    let access = &program.access;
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
            let show = app.chat_to_resume();
            Some(Admitted { session: access.resume(session, &app.name), show, app })
        }
    }
}
