//! `posthouse-relay keys`: lists and replaces the relay's own keys, whether it runs or not.

use std::fmt::Write as _;
use std::process::ExitCode;

use clap::{Args, Subcommand};
use posthouse_relay_config::identity::keys::{KeyReplacement, KeyRole, KeysReport};
use reqwest::Method;

use super::options::OutputOptions;
use super::peers::when::utc;
use super::terminal::now;
use crate::api::KeyRotation;
use crate::control::ControlClient;
use crate::key_rotation::{MailbagKeyReplacement, stopped};

/// What the operator has to do after manifests were skipped.
pub(super) const AFTER_SKIP: &str = "the root key has changed: make a new backup, and again replace any key that was stolen after the copy \
     was made";

#[derive(Debug, Subcommand)]
pub(super) enum KeysCommand {
    /// List the keys: public keys, PeerIds and dates, but no secrets.
    List {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Replace a key. Other relays and clients learn the new one automatically.
    #[command(subcommand)]
    Rotate(RotateCommand),
    /// Make other relays and clients trust a data folder that you restored by hand. This signs a manifest that supersedes all
    /// manifests missing from the copy. Run it before you start the relay. `backup restore` does this automatically.
    Skip {
        #[command(flatten)]
        common: OutputOptions,
    },
}

#[derive(Debug, Subcommand)]
pub(super) enum RotateCommand {
    /// Replace the node key: the relay's PeerId, which signs what it sends to other relays. The old
    /// key stays listed for a week.
    Node {
        #[command(flatten)]
        how: NodeOptions,
    },
    /// Replace the ordering key, which signs decisions and address bindings. A room rejects the old key as soon as it has seen
    /// a decision that the new key signed.
    Ordering {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Replace the root key, which signs manifests. The new root key is the one that the manifests have announced in advance.
    Root {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Replace the key that other relays use to encrypt mailbags. The previous seven keys are kept for decryption.
    Mailbag {
        #[command(flatten)]
        common: OutputOptions,
    },
}

#[derive(Debug, Args)]
pub(super) struct NodeOptions {
    /// Remove the old key from the list at once, because it may have been stolen. Other relays
    /// refuse it as soon as they have the new manifest.
    #[arg(long)]
    now: bool,
    #[command(flatten)]
    common: OutputOptions,
}

/// Runs the command.
pub(super) async fn run(command: KeysCommand) -> anyhow::Result<ExitCode> {
    match command {
        KeysCommand::List { common } => list(&common).await,
        KeysCommand::Skip { common } => {
            let report = stopped::skip(&common.settings()?, now())?;
            common.print(&report, |report| format!("{}\n{AFTER_SKIP}", table(report)))
        }
        KeysCommand::Rotate(RotateCommand::Node { how }) => {
            rotate(&how.common, KeyRotation { which: KeyRole::Node, now: how.now }).await
        }
        KeysCommand::Rotate(RotateCommand::Ordering { common }) => {
            rotate(&common, KeyRotation { which: KeyRole::Ordering, now: false }).await
        }
        KeysCommand::Rotate(RotateCommand::Root { common }) => {
            rotate(&common, KeyRotation { which: KeyRole::Root, now: false }).await
        }
        KeysCommand::Rotate(RotateCommand::Mailbag { common }) => rotate_mailbag(&common).await,
    }
}

async fn list(common: &OutputOptions) -> anyhow::Result<ExitCode> {
    let settings = common.settings()?;
    let report: KeysReport = match ControlClient::if_any(&settings.data).await? {
        Some(relay) => relay.get("/keys").await?,
        None => stopped::list(&settings, now())?,
    };
    common.print(&report, table)
}

async fn rotate(common: &OutputOptions, rotation: KeyRotation) -> anyhow::Result<ExitCode> {
    let settings = common.settings()?;
    let replaced: KeyReplacement = match ControlClient::if_any(&settings.data).await? {
        Some(relay) => relay.call(Method::POST, "/keys/rotate", &rotation).await?,
        None => stopped::rotate(&settings, rotation.which, rotation.overlap(), now())?,
    };
    common.print(&replaced, format_text)
}

async fn rotate_mailbag(common: &OutputOptions) -> anyhow::Result<ExitCode> {
    let settings = common.settings()?;
    let replaced: MailbagKeyReplacement = match ControlClient::if_any(&settings.data).await? {
        Some(relay) => relay.call(Method::POST, "/keys/mailbag/rotate", &()).await?,
        None => stopped::rotate_mailbag(&settings)?,
    };
    common.print(&replaced, |MailbagKeyReplacement { before, after, manifest }| {
        let next = match manifest {
            Some(seq) => format!("manifest {seq} names the new key, and other relays learn it automatically"),
            None => "the relay publishes the new key at its next start".to_owned(),
        };
        format!(
            "replaced the mailbag key\nold {before}\nnew {after}\nthe old key still decrypts mailbags that \
             are already held\n{next}\nmake a new backup, because earlier ones lack the new key"
        )
    })
}

fn table(report: &KeysReport) -> String {
    let mut text = match report.manifest {
        Some(seq) => format!("manifest {seq}"),
        None => "no manifest yet: the relay has never run".to_owned(),
    };
    for key in &report.keys {
        // Writing to a `String` cannot fail.
        let _ = write!(text, "\n{:<10} {}", key.role, key.public);
        if let Some(peer) = &key.peer_id {
            let _ = write!(text, " {peer}");
        }
        let since = key.since.map(|since| format!("since {}", utc(since)));
        let until = key.until.map(|until| format!("until {}", utc(until)));
        let times: Vec<String> = since.into_iter().chain(until).collect();
        if !times.is_empty() {
            let _ = write!(text, "\n{:<10} {}", "", times.join(", "));
        }
    }
    text
}

fn format_text(done: &KeyReplacement) -> String {
    let mut text = format!("replaced the {} key\nold {}\nnew {}", done.which, done.before, done.after);
    if let Some(peer) = &done.peer_id {
        let _ = write!(text, " (PeerId {peer})");
    }
    let old = match (done.which, done.until) {
        (KeyRole::Node, Some(until)) => format!(
            "the old key stays listed until {}, so that what it has signed remains valid; its private key \
             was deleted",
            utc(until)
        ),
        (KeyRole::Node, None) => {
            "the old key and all earlier ones are no longer listed: other relays refuse them as soon as \
             they have the new manifest"
                .to_owned()
        }
        (KeyRole::Ordering, _) => {
            "the old key is no longer used. Decisions that it signed remain valid, and address bindings \
             are signed again. A room rejects the old key once it has seen a decision that the new key \
             signed"
                .to_owned()
        }
        (KeyRole::Root, _) => {
            "the old key is no longer used. A new next root key was created, and the manifest announces its \
             hash"
                .to_owned()
        }
    };
    let _ = write!(text, "\n{old}");
    let next = match (done.running, done.manifest) {
        (true, seq) => format!(
            "the relay already uses the new key, and manifest {} names it. Connected relays are notified \
             now; all others and the clients learn it automatically",
            seq.unwrap_or_default()
        ),
        (false, Some(seq)) => format!(
            "manifest {seq} names the new key. The relay uses it from its next start, and other relays and \
             clients learn it automatically"
        ),
        (false, None) => "the relay has never run, so no other relay has to be notified".to_owned(),
    };
    let _ = write!(text, "\n{next}");
    let backup = "make a new backup, because earlier backups contain the old key";
    let _ = write!(text, "\n{backup}");
    text
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Parser)]
    struct Line {
        #[command(subcommand)]
        command: KeysCommand,
    }

    #[test]
    fn only_a_node_key_can_be_struck_off_at_once() {
        let line = |key| Line::try_parse_from(["keys", "rotate", key, "--now"]).map(|line| line.command);
        assert!(matches!(line("node"), Ok(KeysCommand::Rotate(RotateCommand::Node { how })) if how.now));
        assert!(line("ordering").is_err() && line("root").is_err());
    }
}
