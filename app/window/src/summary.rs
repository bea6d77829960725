//! What the switch between accounts and the tray show of an account.

use std::time::Duration;

use posthouse_client::{Client, Profile};
use posthouse_runtime::time::{Instant, sleep};
use posthouse_service::account::Phase;
use posthouse_service::failure::Failure;
use posthouse_service::rpc::{EventReceiver, RpcService};
use serde::Serialize;
use serde_json::{Value, json};
use tokio::sync::Notify;

use crate::folder::name_of;

/// Minimum time between two readings of the chats.
const MIN_PAUSE: Duration = Duration::from_millis(300);
/// The pause lasts this many times as long as the reading, so that a busy account with many chats keeps its vault for the page.
const PAUSE_FACTOR: u32 = 20;
/// Frequent events that change no summary.
const IGNORED_EVENTS: &[&str] =
    &["typing", "presence", "transfer", "receipt", "delivery", "catching-up", "calls"];

/// An account in the app.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct AccountSummary {
    /// The name of the account's profile.
    pub(crate) profile: String,
    /// `new` until the account's setup is complete, then `open` or `locked`.
    pub(crate) phase: Phase,
    /// The account's address, if its vault has ever been open in this app.
    pub(crate) address: Option<String>,
    /// The user's name, while the vault is open.
    name: Option<String>,
    /// The profile picture's thumbnail in base64url, while the vault is open.
    picture: Option<String>,
    /// Number of message requests, plus the number of chats that need the user's attention.
    pub(crate) unread: usize,
    /// The profile to remove from the app once this new profile's vault is open.
    pub(crate) replaces: Option<String>,
}

impl AccountSummary {
    /// Returns what is known without the vault.
    pub(crate) fn closed(profile: &Profile) -> Self {
        Self {
            profile: name_of(profile),
            phase: if Client::exists(profile) { Phase::Locked } else { Phase::New },
            address: None,
            name: None,
            picture: None,
            unread: 0,
            replaces: None,
        }
    }
}

/// Reports the summary of an account whenever it may have changed. Never returns.
pub(crate) async fn follow(
    service: &RpcService,
    profile: &Profile,
    outdated: &Notify,
    report: impl Fn(AccountSummary),
) {
    let account = service.account();
    loop {
        account.until_open().await;
        let mut address = None;
        let while_open = async {
            loop {
                // The reading covers all earlier events.
                let (mut events, started) = (service.events(), Instant::now());
                match Box::pin(read(service, profile)).await {
                    Ok(summary) => {
                        address.clone_from(&summary.address);
                        report(summary);
                    }
                    Err(error) => tracing::info!(%error, "cannot count the unread chats"),
                }
                let pause = MIN_PAUSE.max(started.elapsed() * PAUSE_FACTOR);
                // Events that stay unread during the pause would slow down the sync.
                let changed = async move {
                    tokio::select! {
                        () = next_change(&mut events) => {}
                        () = outdated.notified() => {}
                    }
                };
                tokio::join!(changed, sleep(pause));
            }
        };
        tokio::select! {
            () = while_open => {}
            () = account.until_closed() => {}
        }
        report(AccountSummary { address, ..AccountSummary::closed(profile) });
    }
}

async fn next_change(events: &mut EventReceiver) {
    let is_ignored = |event: Value| IGNORED_EVENTS.iter().any(|ignored| event["type"] == *ignored);
    while events.next().await.is_some_and(is_ignored) {}
}

async fn read(service: &RpcService, profile: &Profile) -> Result<AccountSummary, Failure> {
    let text = |value: &Value| value.as_str().map(str::to_owned);
    let identity = service.call("whoami", json!({})).await?;
    let person = service.call("profile_show", json!({})).await?;
    let requests = service.call("requests", json!({ "offline": true })).await?;
    let (mut unread, mut skip) = (requests["requests"].as_array().map_or(0, Vec::len), 0);
    loop {
        let page = service.call("chats", json!({ "offline": true, "skip": skip })).await?;
        let chats = page["chats"].as_array().map_or(&[][..], Vec::as_slice);
        unread += chats.iter().filter(|chat| waits(chat, posthouse_client::now().0)).count();
        skip += chats.len();
        if page["more"] != true || chats.is_empty() {
            break;
        }
    }
    Ok(AccountSummary {
        phase: Phase::Open,
        address: text(&identity["alias"]),
        name: text(&person["name"]).filter(|name| !name.is_empty()).or_else(|| text(&person["listed_name"])),
        picture: text(&person["picture"]),
        unread,
        ..AccountSummary::closed(profile)
    })
}

/// Returns whether a chat counts as unread. `needsAttention` of the page says the same of the chats that it shows.
fn waits(chat: &Value, now: u64) -> bool {
    let number = |name: &str| chat[name].as_u64().unwrap_or(0);
    if number("muted_until") > now {
        return number("mentions") > 0 || number("replies") > 0;
    }
    number("unread") > 0 || chat["marked_unread"] == true || number("applicants") > 0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_muted_chat_counts_only_for_a_mention_or_a_reply() {
        let counts = |chat| waits(&chat, 10);
        assert!(counts(json!({ "unread": 2 })) && counts(json!({ "marked_unread": true })));
        assert!(counts(json!({ "unread": 2, "muted_until": 9 })));
        assert!(!counts(json!({ "unread": 0 })) && !counts(json!({ "unread": 2, "muted_until": 11 })));
        assert!(counts(json!({ "unread": 2, "muted_until": 11, "mentions": 1 })));
        assert!(counts(json!({ "unread": 2, "muted_until": 11, "replies": 1 })));
        assert!(!counts(json!({ "unread": 0, "reactions": 1 })));
        assert!(counts(json!({ "applicants": 1 })));
    }
}
