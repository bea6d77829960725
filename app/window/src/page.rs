//! The connection of a page: JSON-RPC, one message at a time.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use futures::StreamExt as _;
use futures::stream::BoxStream;
use posthouse_runtime::task::spawn;
use posthouse_runtime::time::sleep;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::sync::{mpsc, oneshot};

use crate::accounts::Accounts;
use crate::app::App;
use crate::window::WindowEvent;
use crate::{drafts, requests};

/// Maximum number of messages that wait for the service.
const PENDING: usize = 64;
/// Size of the buffer to the service, bytes.
const BUFFER: usize = 256 * 1024;
/// Maximum time for which the requests of a page that has ended are still served.
const LAST_REQUESTS_TIMEOUT: Duration = Duration::from_secs(5);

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
    /// Whether this window has the focus.
    focused: bool,
    /// The `key` of the open chat. After a reload, the page receives it back as `show`.
    #[serde(default)]
    chat: Option<String>,
    /// Whether this window is in a call. The app does not lock itself during a call.
    #[serde(default)]
    in_call: bool,
}

/// Tells whether a person looks at the page, and whether it is in a call, until it is dropped.
struct Focus<'a> {
    app: &'a App,
    has: &'a AtomicBool,
    in_call: AtomicBool,
}

impl Focus<'_> {
    fn set(&self, params: &FocusParams) {
        set_counted(self.has, params.focused, &[&self.app.window.focused, &self.app.focused]);
        set_counted(&self.in_call, params.in_call, &[&self.app.window.in_call]);
    }
}

/// Sets a flag of one page, and updates the counts of the pages that have it set.
fn set_counted(flag: &AtomicBool, value: bool, counts: &[&AtomicUsize]) {
    let before = flag.swap(value, Ordering::Relaxed);
    for count in counts {
        match (before, value) {
            (false, true) => count.fetch_add(1, Ordering::Relaxed),
            (true, false) => count.fetch_sub(1, Ordering::Relaxed),
            _ => 0,
        };
    }
}

impl Drop for Focus<'_> {
    fn drop(&mut self) {
        self.set(&FocusParams::default());
        // The page may have changed what other pages show of its account.
        self.app.summary_outdated.notify_one();
    }
}

/// Serves a page that shows the account `app`, until its messages end, `out` is closed, or the program quits.
pub async fn serve_page(
    accounts: Accounts,
    app: App,
    from_page: BoxStream<'_, String>,
    out: mpsc::Sender<String>,
) {
    let (calls, called) = mpsc::channel::<String>(PENDING);
    let (mut events, mut accounts_changed) =
        (app.window.events.subscribe(), app.window.accounts_changed.subscribe());
    let (mut banners, has_focus) = (app.window.banners.subscribe(), AtomicBool::new(false));
    let own_events = async {
        loop {
            let event = tokio::select! {
                Ok(event) = events.recv() => event,
                Ok(()) = accounts_changed.changed() => WindowEvent::AccountsChanged,
                banner = banners.recv() => match banner {
                    Ok(banner) if has_focus.load(Ordering::Relaxed) => banner,
                    // A page that is far behind misses the oldest banners.
                    _ => continue,
                },
            };
            if out.send(notification(&event)).await.is_err() {
                break;
            }
        }
    };
    // A page stores its drafts as it ends, so the service must still get the requests that have arrived.
    let reading = async {
        read(&accounts, &app, from_page, calls, &out, &has_focus).await;
        sleep(LAST_REQUESTS_TIMEOUT).await;
    };
    tokio::select! {
        () = out.closed() => {}
        () = Box::pin(reading) => {}
        () = Box::pin(use_service(&app, called, &out)) => {}
        () = own_events => {}
        () = app.window.quit.cancelled() => {}
    }
}

fn notification(event: &WindowEvent) -> String {
    json!({ "jsonrpc": "2.0", "method": "event", "params": event }).to_string()
}

/// Answers the requests to this program, and passes the others on.
async fn read(
    accounts: &Accounts,
    app: &App,
    mut page: BoxStream<'_, String>,
    calls: mpsc::Sender<String>,
    out: &mpsc::Sender<String>,
    has_focus: &AtomicBool,
) {
    let focus = Focus { app, has: has_focus, in_call: AtomicBool::new(false) };
    while let Some(text) = page.next().await {
        let call: Option<Call> = serde_json::from_str(&text).ok();
        let Some(call) = call.filter(|call| call.method.starts_with(requests::PREFIX)) else {
            // Fails if the page is being closed.
            let _ = calls.send(text.replace('\n', " ")).await;
            continue;
        };
        if call.method == FOCUS {
            let params = FocusParams::deserialize(&call.params).unwrap_or_default();
            focus.set(&params);
            // The window that is reloaded next is the one with the focus.
            if params.focused {
                *app.shown_chat.lock() = params.chat;
            }
            continue;
        }
        let (accounts, app, out) = (accounts.clone(), app.clone(), out.clone());
        let (running, finished) = oneshot::channel::<()>();
        let is_ordered = drafts::ORDERED.contains(&call.method.as_str());
        let earlier = if is_ordered { app.last_ordered.lock().replace(finished) } else { None };
        spawn(async move {
            if let Some(earlier) = earlier {
                let _ = earlier.await;
            }
            let outcome = Box::pin(requests::run(&accounts, &app, &call.method, call.params)).await;
            drop(running);
            let answer = match outcome {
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
                return;
            }
        }
        // The service ends when it has answered the remaining requests.
        let _ = requests.shutdown().await;
        std::future::pending().await
    };
    let pass_answers = async {
        while let Ok(Some(line)) = answers.next_line().await {
            if out.send(line).await.is_err() {
                break;
            }
        }
    };
    tokio::select! {
        _ = Box::pin(app.service.serve(BufReader::new(input), output, &app.window.quit)) => {}
        () = pass_calls => {}
        () = pass_answers => {}
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use futures::future::BoxFuture;
    use posthouse_client::{Profile, Unlock};
    use posthouse_service::account::Account;
    use posthouse_service::failure::Failure;
    use posthouse_service::platform::{Platform, VaultChannels};

    use super::*;
    use crate::window::{Host, Notice, Window};

    /// A program that never opens a vault.
    struct Closed;

    impl Platform for Closed {
        fn device_name(&self) -> String {
            String::new()
        }

        fn keep_open(
            &self,
            _: &Profile,
            _: Option<Unlock>,
            _: VaultChannels,
        ) -> BoxFuture<'static, Result<(), Failure>> {
            Box::pin(std::future::pending())
        }
    }

    impl Host for Closed {
        fn account(&self, profile: &Profile) -> Account {
            Account::new(Self, profile.clone(), None)
        }

        fn notifier(self: Arc<Self>, _: &Arc<Window>, _: &Profile) -> Box<dyn FnMut(Notice) + Send> {
            Box::new(drop::<Notice>)
        }
    }

    #[test]
    fn the_app_is_in_use_until_the_last_page_has_left_its_call_or_is_closed() {
        let profile = Profile::locate(Some("absent".as_ref()), "default").unwrap();
        let window = Window::new(Arc::new(Closed), profile.clone(), None);
        let (app, flags) = (App::new(&window, profile), [false; 2].map(AtomicBool::new));
        let [first, second] =
            flags.each_ref().map(|has| Focus { app: &app, has, in_call: AtomicBool::new(false) });
        let report = |page: &Focus<'_>, params: Value| page.set(&FocusParams::deserialize(params).unwrap());
        for page in [&first, &first, &second] {
            report(page, json!({ "focused": false, "in_call": true }));
        }
        report(&first, json!({ "focused": false }));
        assert!(window.is_in_use() && !window.has_focus());
        drop(second);
        assert!(!window.is_in_use());
    }
}
