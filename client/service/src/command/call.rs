//! Commands on voice and video calls: `call …`. Those that need media are only methods.

use clap::Subcommand;
use posthouse_client::CallOptions;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::failure::Failure;
use crate::output::channel::OutputSender;
use crate::output::line::Line;
use crate::session::resolve;
use crate::session::vault_session::{RequestOptions, VaultSession};

/// End of the help of `call`.
pub(super) const EXAMPLES: &str = "\
Examples:
  posthouse call list
  posthouse call decline

Calls ring only while `listen`, `chat` or an app is running. To talk, use the desktop app or the web app.";

/// `call …`
#[derive(Debug, Clone, PartialEq, Eq, Subcommand, Serialize, Deserialize, ToSchema)]
#[serde(tag = "command")]
pub enum CallCommand {
    /// Shows the calls that are ringing or running.
    #[command(after_help = "Examples:\n  posthouse call list")]
    #[serde(rename = "call-list")]
    #[schema(title = "calls")]
    List,
    /// Declines a call. All your devices stop ringing.
    #[command(after_help = "Examples:\n  posthouse call decline")]
    #[serde(rename = "call-decline")]
    #[schema(title = "call-declined")]
    Decline {
        /// The call's id [default: every call that is ringing].
        id: Option<String>,
    },
    /// Starts a call, or joins the one that is running in the chat. The event `calls` reports its progress.
    #[command(skip)]
    #[serde(rename = "call-start")]
    #[schema(title = "call-session")]
    Start {
        /// The chat: a person, or a group's name, id or id prefix.
        with: String,
        /// Announces a video call.
        #[serde(default)]
        video: bool,
        /// Sends the media only through your own relay.
        #[serde(default)]
        private: bool,
    },
    /// Joins a running call, or accepts a ringing one. You leave any other call.
    #[command(skip)]
    #[serde(rename = "call-join")]
    #[schema(title = "call-session")]
    Join {
        /// The call's id.
        id: String,
        /// Sends the media only through your own relay.
        #[serde(default)]
        private: bool,
    },
    /// Hangs up.
    #[command(skip)]
    #[serde(rename = "call-leave")]
    #[schema(title = "nothing")]
    Leave {
        /// The session.
        session: String,
    },
    /// Keeps a session alive. Call this every five seconds: a session ends after 30 seconds without it.
    #[command(skip)]
    #[serde(rename = "call-keep")]
    #[schema(title = "nothing")]
    Keep {
        /// The session.
        session: String,
    },
    /// Sends this side's offer or answer for a link.
    #[command(skip)]
    #[serde(rename = "call-describe")]
    #[schema(title = "nothing")]
    Describe {
        /// The session.
        session: String,
        /// The link's `number`.
        link: u64,
        /// The session description (SDP), of at most 32 KiB.
        description: String,
    },
    /// Sends the ICE candidates that were found after the description.
    #[command(skip)]
    #[serde(rename = "call-candidates")]
    #[schema(title = "nothing")]
    Candidates {
        /// The session.
        session: String,
        /// The link's `number`.
        link: u64,
        /// The candidates.
        candidates: Vec<String>,
    },
    /// Replaces a link that has failed.
    #[command(skip)]
    #[serde(rename = "call-reconnect")]
    #[schema(title = "nothing")]
    Reconnect {
        /// The session.
        session: String,
        /// The link's `number`.
        link: u64,
        /// Says that the link had connected before it failed. Otherwise, repeated failures end a direct call.
        #[serde(default)]
        has_connected: bool,
    },
    /// Returns your relay's TURN server with a new ticket, for a test call.
    #[command(skip)]
    #[serde(rename = "call-servers")]
    #[schema(title = "call-servers")]
    Servers,
}

impl CallCommand {
    pub(super) async fn run(
        self,
        vault: &VaultSession,
        options: RequestOptions,
        output: &OutputSender,
    ) -> Result<(), Failure> {
        let calls = vault.client().calls();
        let line = match self {
            Self::List => Some(Line::Calls(calls.state().borrow().clone())),
            Self::Decline { id } => {
                Some(Line::CallDeclined { calls: calls.decline(id.as_deref().map(parse).transpose()?)? })
            }
            Self::Start { with, video, private } => {
                let with = resolve::conversation(vault, &with, options, output).await?;
                Some(Line::CallSession { session: calls.start(&with, call_options(video, private)).await? })
            }
            Self::Join { id, private } => {
                Some(Line::CallSession { session: calls.join(parse(&id)?, call_options(false, private))? })
            }
            Self::Servers => {
                Some(Line::CallServers { ice_servers: calls.own_server().await.into_iter().collect() })
            }
            Self::Leave { session } => {
                calls.leave(parse(&session)?);
                None
            }
            Self::Keep { session } => {
                calls.keep(parse(&session)?);
                None
            }
            Self::Describe { session, link, description } => {
                calls.describe(parse(&session)?, link, &description)?;
                None
            }
            Self::Candidates { session, link, candidates } => {
                calls.add_candidates(parse(&session)?, link, &candidates)?;
                None
            }
            Self::Reconnect { session, link, has_connected } => {
                calls.reconnect(parse(&session)?, link, has_connected);
                None
            }
        };
        match line {
            Some(line) => output.line(line).await,
            None => Ok(()),
        }
    }
}

fn call_options(video: bool, is_private: bool) -> CallOptions {
    let mut options = CallOptions::default();
    (options.video, options.is_private) = (video, is_private);
    options
}

/// Reads the id of a call or a session.
fn parse<T: std::str::FromStr>(id: &str) -> Result<T, Failure> {
    let message = "the id of a call or a session has 16 hexadecimal digits: see `posthouse --json call list`";
    id.parse().map_err(|_| Failure::usage("bad-call-id", message))
}
