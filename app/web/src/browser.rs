//! The browser as the platform of the service, and as the host of the window.

use std::sync::Arc;

use futures::future::BoxFuture;
use posthouse_client::{Profile, Unlock};
use posthouse_service::account::Account;
use posthouse_service::failure::{Failure, ROLLED_BACK};
use posthouse_service::platform::{Platform, VaultChannels, no_passphrase};
use posthouse_service::unlock;
use posthouse_service::vault::{LiveVault, WhenFull};
use posthouse_window::folder::name_of;
use posthouse_window::{Host, Notice, Window};
use send_wrapper::SendWrapper;
use serde_json::json;
use tokio::sync::mpsc;

#[derive(Clone)]
pub(crate) struct Browser {
    pub(crate) device_name: String,
    /// Messages for the page.
    pub(crate) out: mpsc::Sender<String>,
}

impl Platform for Browser {
    fn device_name(&self) -> String {
        self.device_name.clone()
    }

    /// Only this worker has the storage, so it always opens the vault itself.
    fn keep_open(
        &self,
        profile: &Profile,
        mut unlock: Option<Unlock>,
        channels: VaultChannels,
    ) -> BoxFuture<'static, Result<(), Failure>> {
        let profile = profile.clone();
        Box::pin(SendWrapper::new(async move {
            let mut done = Box::pin(keep_open(&profile, &mut unlock, &channels)).await;
            // A vault that was rolled back becomes another device when it is opened again.
            if matches!(&done, Err(failure) if failure.code == ROLLED_BACK) {
                done = Box::pin(keep_open(&profile, &mut unlock, &channels)).await;
            }
            channels.end.cancel();
            done
        }))
    }
}

async fn keep_open(
    profile: &Profile,
    unlock: &mut Option<Unlock>,
    channels: &VaultChannels,
) -> Result<(), Failure> {
    let client = unlock::open(profile, unlock, &no_passphrase).await?;
    let (vault, events) = LiveVault::start(client.clone(), WhenFull::Wait, channels.end.child_token());
    let done = channels.offer(vault, events).await;
    channels.publish.send_replace(None);
    client.close().await?;
    done
}

impl Host for Browser {
    fn account(&self, profile: &Profile) -> Account {
        Account::new(self.clone(), profile.clone(), None)
    }

    /// Only the page can show a notification that a tap answers.
    fn notifier(self: Arc<Self>, _: &Arc<Window>, profile: &Profile) -> Box<dyn FnMut(Notice) + Send> {
        let profile = name_of(profile);
        Box::new(move |Notice { kind, chat, title, text }| {
            let params =
                json!({ "profile": profile, "kind": kind, "chat": chat, "title": title, "text": text });
            // A page that is this far behind is being told much else.
            let _ = self
                .out
                .try_send(json!({ "jsonrpc": "2.0", "method": "notify", "params": params }).to_string());
        })
    }
}
