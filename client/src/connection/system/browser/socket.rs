//! A WebSocket of a browser. It can set no header, and neither sends nor reports pings.

use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;

use futures::StreamExt as _;
use futures::channel::mpsc::{self, UnboundedReceiver, UnboundedSender};
use js_sys::{Array, ArrayBuffer, Uint8Array};
use posthouse_runtime::task::{AbortOnDropHandle, spawn};
use posthouse_runtime::time::{resumed, sleep, timeout};
use posthouse_spec::client::socket::{SUBPROTOCOL, TOKEN_SUBPROTOCOL};
use reqwest::{RequestBuilder, StatusCode};
use send_wrapper::SendWrapper;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast as _, JsValue};
use web_sys::{BinaryType, MessageEvent, WebSocket};

use crate::connection::system::{Arrived, Failure, NotOpened};

/// Interval of pings. By their absence the relay learns that the browser has frozen this app, and then sends wake-ups.
const PING_EVERY: Duration = Duration::from_secs(9);
/// Time in which the relay must answer after the app was frozen, or the network has changed.
const PROBE_TIMEOUT: Duration = Duration::from_secs(3);
/// Maximum time to open the socket.
const OPEN_TIMEOUT: Duration = Duration::from_secs(30);
/// Maximum bytes that wait in the browser to be sent, and the interval at which that is checked.
const MAX_UNSENT: u32 = 1024 * 1024;
const CHECK_EVERY: Duration = Duration::from_millis(20);

pub(crate) struct SocketWriter {
    socket: SendWrapper<Rc<Socket>>,
    /// Starts with the first frame, before which the relay takes no ping.
    pings: Option<AbortOnDropHandle<()>>,
}

/// A browser takes all that arrives. The relay's window limits that.
pub(crate) struct SocketReader(UnboundedReceiver<Arrived>);

/// The socket, which is closed when this is dropped.
struct Socket {
    socket: WebSocket,
    arrived: UnboundedSender<Arrived>,
    was_heard: Rc<Cell<bool>>,
    _listeners: [Closure<dyn Fn(JsValue)>; 3],
}

impl Socket {
    fn new(url: &str, token: &str, arrived: UnboundedSender<Arrived>) -> Option<Self> {
        let offers = Array::of2(&SUBPROTOCOL.into(), &format!("{TOKEN_SUBPROTOCOL}{token}").into());
        let socket = WebSocket::new_with_str_sequence(&url.replacen("http", "ws", 1), &offers).ok()?;
        socket.set_binary_type(BinaryType::Arraybuffer);
        let was_heard = Rc::new(Cell::new(false));
        let listen = |read: fn(JsValue) -> Arrived| {
            let (arrived, was_heard) = (arrived.clone(), Rc::clone(&was_heard));
            Closure::<dyn Fn(JsValue)>::new(move |event| {
                was_heard.set(true);
                // Fails if the reader was dropped.
                let _ = arrived.unbounded_send(read(event));
            })
        };
        let (open, message, close) =
            (listen(|_| Arrived::Alive), listen(content), listen(|_| Arrived::Closed));
        socket.set_onopen(Some(open.as_ref().unchecked_ref()));
        socket.set_onmessage(Some(message.as_ref().unchecked_ref()));
        socket.set_onclose(Some(close.as_ref().unchecked_ref()));
        Some(Self { socket, arrived, was_heard, _listeners: [open, message, close] })
    }

    fn send(&self, bytes: &[u8]) -> Result<(), Failure> {
        let is_sent =
            self.socket.ready_state() == WebSocket::OPEN && self.socket.send_with_u8_array(bytes).is_ok();
        if is_sent { Ok(()) } else { Err("the connection is closed".into()) }
    }

    /// Sends pings, and ends a connection that has died while the app was away.
    async fn ping(self: Rc<Self>) {
        while self.send(&[]).is_ok() {
            if timeout(PING_EVERY, resumed()).await.is_ok() {
                self.was_heard.set(false);
                if self.send(&[]).is_ok() {
                    sleep(PROBE_TIMEOUT).await;
                }
                if !self.was_heard.get() {
                    break;
                }
            }
        }
        let _ = self.arrived.unbounded_send(Arrived::Closed);
    }
}

impl Drop for Socket {
    fn drop(&mut self) {
        self.socket.set_onopen(None);
        self.socket.set_onmessage(None);
        self.socket.set_onclose(None);
        // Fails only for a wrong code.
        let _ = self.socket.close();
    }
}

fn content(event: JsValue) -> Arrived {
    match event.unchecked_into::<MessageEvent>().data().dyn_into::<ArrayBuffer>() {
        Ok(bytes) if bytes.byte_length() == 0 => Arrived::Alive,
        Ok(bytes) => Arrived::Frame(Uint8Array::new(&bytes).to_vec().into()),
        Err(_) => Arrived::Text,
    }
}

/// Opens the socket at `url`. `request` is a GET of that URL with the token.
pub(crate) async fn open_socket(
    request: RequestBuilder,
    url: &str,
    token: &str,
) -> Result<(SocketWriter, SocketReader), NotOpened> {
    let (sender, mut arrived) = mpsc::unbounded();
    if let Some(socket) = Socket::new(url, token, sender).map(|socket| SendWrapper::new(Rc::new(socket)))
        && let Ok(Some(Arrived::Alive)) = timeout(OPEN_TIMEOUT, arrived.next()).await
    {
        return Ok((SocketWriter { socket, pings: None }, SocketReader(arrived)));
    }
    // The browser hides why. The relay refuses an ordinary request for the same reason, or else because it is no upgrade.
    let response = super::send(request).await?;
    let has_reason = !matches!(
        response.status(),
        StatusCode::BAD_REQUEST | StatusCode::UPGRADE_REQUIRED | StatusCode::METHOD_NOT_ALLOWED
    );
    Err(if has_reason {
        NotOpened::Answered(response)
    } else {
        NotOpened::Failed("the socket does not open".into())
    })
}

impl SocketWriter {
    pub(crate) async fn send(&mut self, frame: Vec<u8>) -> Result<(), Failure> {
        while self.socket.socket.buffered_amount() > MAX_UNSENT
            && self.socket.socket.ready_state() == WebSocket::OPEN
        {
            sleep(CHECK_EVERY).await;
        }
        self.socket.send(&frame)?;
        self.pings.get_or_insert_with(|| AbortOnDropHandle::new(spawn(Rc::clone(&self.socket).ping())));
        Ok(())
    }

    pub(crate) async fn ping(&mut self) -> Result<(), Failure> {
        self.socket.send(&[])
    }

    /// The browser still sends what waits.
    pub(crate) async fn close(self) {}
}

impl SocketReader {
    /// Waits for the next message. Cancel-safe.
    pub(crate) async fn next(&mut self) -> Result<Arrived, Failure> {
        Ok(self.0.next().await.unwrap_or(Arrived::Closed))
    }
}
