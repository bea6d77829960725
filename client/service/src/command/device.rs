//! Commands on the devices of the account: `device …`.

use clap::Subcommand;
use posthouse_client::AddedDevices;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::values::RecoveryWords;
use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::Line;
use crate::session::vault_session::{RequestOptions, VaultSession, wait_for_history};

/// End of the help of `device`.
pub(super) const EXAMPLES: &str = "Examples:\n  posthouse device link 7QD4-0MXN-8RTB-2K5W\n  posthouse device list\n  posthouse device revoke Phone";

/// `device …`
#[derive(Debug, Clone, PartialEq, Eq, Subcommand, Serialize, Deserialize, ToSchema)]
#[serde(tag = "command")]
pub enum DeviceCommand {
    /// Lists the devices of the account.
    #[command(after_help = "Examples:\n  posthouse device list\n  posthouse --json device list --offline")]
    #[serde(rename = "device-list")]
    #[schema(title = "devices: [device]")]
    List {
        /// Shows what the vault holds without asking the relay first.
        #[arg(long)]
        #[serde(default)]
        offline: bool,
    },
    /// Links a new device to the account: the one that shows this code after `posthouse link`.
    #[command(after_help = "Examples:\n  posthouse device link 7QD4-0MXN-8RTB-2K5W\n\n\
Both devices then show a number. Answer yes on both only if it is the same; otherwise somebody intercepts the connection.")]
    #[serde(rename = "device-link")]
    #[schema(title = "link-number")]
    Link {
        /// The code, or the content of its QR code.
        code: String,
    },
    /// Adds the new device to the account and its rooms, or ends the linking.
    #[command(skip)]
    #[serde(rename = "device-confirm")]
    #[schema(title = "device")]
    Confirm {
        /// Whether both devices show the same number.
        same: bool,
    },
    /// Gives a device a name, which your other devices show, too.
    #[command(after_help = "Examples:\n  posthouse device name 3f9a01c2 Phone")]
    #[serde(rename = "device-name")]
    #[schema(title = "device")]
    Name {
        /// The device: its name, its id, or the first 4 digits of that or more.
        device: String,
        /// The new name.
        #[arg(allow_hyphen_values = true)]
        name: String,
    },
    /// Lists the devices that another one has added. They are revoked with it.
    #[command(skip)]
    #[serde(rename = "device-added")]
    #[schema(title = "devices: [device]")]
    Added {
        /// The device: its name, its id, or the first 4 digits of that or more.
        device: String,
    },
    /// Revokes a device, with those that it has added: they get nothing more, and are removed from every room. For another
    /// device than this one, the 24 words are needed.
    #[command(
        after_help = "Examples:\n  posthouse device revoke Phone\n  posthouse device revoke 3f9a01c2 --yes < words.txt\n\n\
A stolen device can have added others. At the terminal the command lists them and asks before it revokes them."
    )]
    #[serde(rename = "device-revoke")]
    #[schema(title = "device-revoked")]
    Revoke {
        /// The device: its name, its id, or the first 4 digits of that or more.
        device: String,
        /// Does not ask: the devices that it has added are revoked with it.
        #[arg(long, short)]
        #[serde(skip)]
        yes: bool,
        /// Leaves the devices that it has added in the account.
        #[arg(long, conflicts_with = "yes")]
        #[serde(default)]
        keep_added: bool,
        /// The 24 words of the recovery code.
        #[arg(skip)]
        words: Option<RecoveryWords>,
    },
}

impl DeviceCommand {
    pub(super) async fn run(
        self,
        session: &VaultSession,
        options: RequestOptions,
        output: &OutputSender,
    ) -> Result<(), Failure> {
        let client = session.client();
        match self {
            Self::List { offline } => {
                let devices = match client.devices(!offline).await {
                    Err(error) if !offline => {
                        output.warn(error.code(), format!("{error}. Shown is what the vault holds")).await?;
                        client.devices(false).await?
                    }
                    devices => devices?,
                };
                for device in devices {
                    output.line(Line::Device(device)).await?;
                }
                Ok(())
            }
            Self::Link { code } => {
                let number = client.begin_link(&code).await?;
                output.line(Line::LinkNumber { number }).await
            }
            Self::Confirm { same } => {
                let device = client.confirm_link(same).await?;
                output.line(Line::Device(device)).await?;
                session.refresh(options, output).await?;
                // A running `listen` sends the history by itself.
                if session.live().is_some() { Ok(()) } else { wait_for_history(client, output).await }
            }
            Self::Name { device, name } => {
                output.line(Line::Device(client.name_device(&device, &name).await?)).await
            }
            Self::Added { device } => {
                for device in client.devices_added_by(&device).await? {
                    output.line(Line::Device(device)).await?;
                }
                Ok(())
            }
            Self::Revoke { device, keep_added, words, yes: _ } => {
                let words = words.as_ref().map(|words| words.0.as_str());
                let added = if keep_added { AddedDevices::Keep } else { AddedDevices::Revoke };
                let revoked = client.revoke_device_with(&device, words, added).await?;
                let is_own = revoked.device.own;
                output.line(Line::DeviceRevoked(revoked)).await?;
                if is_own { Ok(()) } else { session.refresh(options, output).await.map(drop) }
            }
        }
    }
}
