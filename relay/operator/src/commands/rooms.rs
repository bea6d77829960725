//! `posthouse-relay rooms`: shows the state of the rooms, and rooms about which relays disagree. Closes rooms.

use std::fmt::Write as _;
use std::process::ExitCode;

use clap::Subcommand;
use clap::builder::NonEmptyStringValueParser;
use reqwest::Method;

use super::access;
use super::options::OutputOptions;
use super::peers::when::utc;
use crate::rooms::RoomSummary;

#[derive(Debug, Subcommand)]
pub(super) enum RoomsCommand {
    /// List the rooms (chats) with their kind, epoch and hub, and whether relays disagree. The hub is the relay that orders a
    /// room's changes.
    List {
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Show a room: the participating relays, and any relays that reached an epoch by a different commit.
    Show {
        /// The room id, or a prefix of it.
        #[arg(value_name = "ROOM")]
        room: String,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Close a room, so that this relay's users can neither send nor receive messages in it.
    Close {
        /// The room id, or a prefix of it.
        #[arg(value_name = "ROOM", value_parser = NonEmptyStringValueParser::new())]
        room: String,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Reopen a closed room.
    Open {
        /// The room id, or a prefix of it.
        #[arg(value_name = "ROOM", value_parser = NonEmptyStringValueParser::new())]
        room: String,
        #[command(flatten)]
        common: OutputOptions,
    },
}

/// Runs the command.
pub(super) async fn run(command: RoomsCommand) -> anyhow::Result<ExitCode> {
    match command {
        RoomsCommand::List { common } => common.print(&all(&common).await?, |all| table(all)),
        RoomsCommand::Show { room, common } => common.print(one(&all(&common).await?, &room)?, format_text),
        RoomsCommand::Close { room, common } => set_closed(&common, &room, true).await,
        RoomsCommand::Open { room, common } => set_closed(&common, &room, false).await,
    }
}

async fn set_closed(common: &OutputOptions, id: &str, closed: bool) -> anyhow::Result<ExitCode> {
    let room = RoomSummary { closed, ..one(&all(common).await?, id)?.clone() };
    let method = if closed { Method::PUT } else { Method::DELETE };
    access::call::<()>(common, method, &format!("/rooms/{}/closure", room.room), &()).await?;
    common.print(&room, |room| {
        format!("{} is {} for the users of this relay", room.room, if closed { "closed" } else { "open" })
    })
}

async fn all(common: &OutputOptions) -> anyhow::Result<Vec<RoomSummary>> {
    access::get(common, "/rooms").await
}

fn one<'a>(all: &'a [RoomSummary], id: &str) -> anyhow::Result<&'a RoomSummary> {
    let mut found = all.iter().filter(|room| room.room.starts_with(id));
    match (found.next(), found.next()) {
        (Some(room), None) => Ok(room),
        (None, _) => {
            anyhow::bail!("no room id starts with {id}; `posthouse-relay rooms list` lists them")
        }
        (Some(_), Some(_)) => anyhow::bail!("more than one room id starts with {id}; type more of it"),
    }
}

/// Formats the rooms as a table, one line each.
fn table(all: &[RoomSummary]) -> String {
    if all.is_empty() {
        return "this relay has no rooms yet".to_owned();
    }
    let line = |room: &RoomSummary| {
        let trouble = match room.forks.as_slice() {
            [] => String::new(),
            forks => format!("  FORK: {} has diverged", forks[0].relay),
        };
        let closed = if room.closed { "  closed" } else { "" };
        let (kind, epoch, devices, relays) = (&room.kind, room.epoch, room.devices, room.relays.len());
        format!(
            "{}  {kind:12}  {epoch:>6}  {devices:>7}  {relays:>6}  {}{closed}{trouble}",
            room.room, room.hub
        )
    };
    let head =
        format!("{:64}  {:12}  {:>6}  {:>7}  {:>6}  HUB", "ROOM", "KIND", "EPOCH", "DEVICES", "RELAYS");
    std::iter::once(head).chain(all.iter().map(line)).collect::<Vec<_>>().join("\n")
}

fn format_text(room: &RoomSummary) -> String {
    let mut text = format!(
        "{}\n  kind     {}\n  epoch    {}\n  hub      {}\n  relays   {}\n  devices  {}",
        room.room,
        room.kind,
        room.epoch,
        room.hub,
        room.relays.join(", "),
        room.devices
    );
    if room.closed {
        text.push_str("\n  closed   for the users of this relay");
    }
    // Writing to a `String` cannot fail.
    for fork in &room.forks {
        let proof = match fork.proven {
            true => "the hub has signed both commits, and both decisions are stored",
            false => "that relay has not shown a hub decision for its commit",
        };
        let _ = write!(
            text,
            "\n  FORK     {} reached epoch {} by a different commit ({}, found {}); {proof}",
            fork.relay,
            fork.epoch,
            fork.commit,
            utc(fork.found)
        );
    }
    if !room.forks.is_empty() {
        let _ = write!(
            text,
            "\nask the operators of {} and of the relays above whether their store was restored from a \
             copy or modified; the members continue in a new room",
            room.hub
        );
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rooms::ForkSummary;

    fn room(id: &str, forks: Vec<ForkSummary>) -> RoomSummary {
        RoomSummary {
            room: id.repeat(32),
            kind: "group".into(),
            hub: "a.example".into(),
            epoch: 7,
            relays: vec!["a.example".into(), "b.example".into()],
            devices: 3,
            forks,
            closed: false,
        }
    }

    #[test]
    fn a_fork_is_seen_in_the_list_and_told_in_full() {
        let fork =
            ForkSummary { relay: "b.example".into(), epoch: 7, commit: "ab".into(), found: 0, proven: true };
        let all = [room("11", vec![fork]), room("12", Vec::new())];
        assert!(table(&all).lines().nth(1).unwrap().ends_with("FORK: b.example has diverged"));
        assert!(format_text(one(&all, "11").unwrap()).contains("the hub has signed both commits"));
        assert!(!format_text(one(&all, "12").unwrap()).contains("FORK"));
        assert!(one(&all, "1").unwrap_err().to_string().contains("more than one"));
        assert!(one(&all, "3").unwrap_err().to_string().contains("rooms list"));
    }
}
