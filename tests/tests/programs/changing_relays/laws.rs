//! What must hold after each round:
//!
//! 1. Everybody is in one room of each conversation.
//! 2. Each message that a client has taken arrives once at each device of its chat, unless its author is removed.
//! 3. Nobody reads what somebody wrote who knew of their removal.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Result, bail, ensure};
use posthouse_client::{RoomState, RoomSummary};
use posthouse_spec::room::Role;

use super::plan::{ALICE, Chat, DEVICES, PEOPLE, chats_of, person_of};

pub(super) struct Written {
    pub(super) text: String,
    pub(super) device: usize,
    pub(super) chat: Chat,
    /// The people whose removal the device had shown before.
    pub(super) hidden_from: BTreeSet<usize>,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Member {
    pub(super) relay: usize,
    pub(super) role: Role,
    pub(super) devices: u64,
}

/// What one device shows.
pub(super) struct View {
    pub(super) groups: Vec<RoomSummary>,
    pub(super) members: BTreeMap<usize, Member>,
    /// Changes, offers and requests that are open.
    pub(super) open: Vec<String>,
    pub(super) texts: Vec<(Chat, String)>,
}

/// What has really happened.
pub(super) struct Facts {
    pub(super) homes: [usize; PEOPLE],
    /// The people whose removal a client has taken on.
    pub(super) removed: BTreeSet<usize>,
    pub(super) written: Vec<Written>,
}

impl Facts {
    pub(super) fn is_member(&self, device: usize) -> bool {
        !self.removed.contains(&person_of(device))
    }

    /// Checks what must hold at any time.
    pub(super) fn check_always(&self, views: &[View]) -> Result<()> {
        for (device, (view, name)) in views.iter().zip(DEVICES).enumerate() {
            for Written { text, hidden_from, .. } in &self.written {
                let copies = view.texts.iter().filter(|(_, read)| read == text).count();
                ensure!(copies < 2, "law 2: {name} has {text:?} {copies} times");
                ensure!(
                    copies == 0 || !hidden_from.contains(&person_of(device)),
                    "law 3: {name} has read {text:?}"
                );
            }
        }
        Ok(())
    }

    /// Checks what must hold when everything has come to rest.
    pub(super) fn check_at_rest(&self, views: &[View]) -> Result<()> {
        let members = || views.iter().enumerate().filter(|(device, _)| self.is_member(*device));
        members().try_for_each(|(device, view)| self.one_room(DEVICES[device], view, &views[ALICE]))?;
        members().try_for_each(|(device, view)| self.all_texts(device, view))
    }

    fn one_room(&self, name: &str, view: &View, first: &View) -> Result<()> {
        let ([group], [hers]) = (&view.groups[..], &first.groups[..]) else {
            bail!("law 1: {name} has {} groups", view.groups.len());
        };
        ensure!(
            group.state == RoomState::Active,
            "law 1: the group of {name} is {:?}: {:?}",
            group.state,
            group.reason
        );
        let (room, hers) = ((&group.hub, group.epoch), (&hers.hub, hers.epoch));
        ensure!(room == hers, "law 1: {name} is in {room:?}, and alice in {hers:?}");
        for (person, home) in self.homes.into_iter().enumerate() {
            let expected = self.is_member(person).then_some((home, 1 + u64::from(person == ALICE)));
            let shown = view.members.get(&person).map(|member| (member.relay, member.devices));
            ensure!(
                shown == expected,
                "law 1: {name} shows relay and devices of {} as {shown:?}, not {expected:?}",
                DEVICES[person]
            );
        }
        ensure!(view.members == first.members, "law 1: {name} shows other roles than alice");
        ensure!(view.open.is_empty(), "law 1: {name} still has {:?}", view.open);
        Ok(())
    }

    fn all_texts(&self, device: usize, view: &View) -> Result<()> {
        let due = self
            .written
            .iter()
            .filter(|written| self.is_member(written.device) && chats_of(device).contains(&written.chat));
        let missing: Vec<_> = due
            .map(|written| (written.chat, written.text.clone()))
            .filter(|text| !view.texts.contains(text))
            .collect();
        ensure!(missing.is_empty(), "law 2: {} lacks {missing:?}", DEVICES[device]);
        Ok(())
    }
}
