//! Devices of a room at one epoch, as this relay has derived them from the room's tree.

use std::collections::BTreeSet;

use posthouse_spec::policy::Member;
use posthouse_spec::{AccountId, DeviceId, Domain};

use crate::mailbox::MailboxKey;

/// A device on a roster.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RosterEntry {
    /// The account.
    pub account: AccountId,
    /// The device.
    pub device: DeviceId,
    /// Relay that delivers to the device.
    pub home: Domain,
}

impl RosterEntry {
    /// Returns the device's mailbox at its relay.
    #[must_use]
    pub fn mailbox(&self) -> MailboxKey {
        MailboxKey { account: self.account, device: self.device }
    }
}

impl From<&Member> for RosterEntry {
    fn from(member: &Member) -> Self {
        Self { account: member.account, device: member.device, home: member.home.clone() }
    }
}

/// Devices of an epoch, in a fixed order.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Roster(BTreeSet<RosterEntry>);

/// Destinations of a message at the relay of its sender.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FanOut {
    /// Local mailboxes.
    pub local: Vec<MailboxKey>,
    /// Other relays. Each one is listed once, however many members it has.
    pub relays: Vec<Domain>,
}

/// Difference between the rosters of two epochs.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RosterChange {
    /// Devices on the new roster only.
    pub joined: Vec<RosterEntry>,
    /// Devices on the old roster only.
    pub left: Vec<RosterEntry>,
}

impl FromIterator<RosterEntry> for Roster {
    fn from_iter<I: IntoIterator<Item = RosterEntry>>(entries: I) -> Self {
        Self(entries.into_iter().collect())
    }
}

impl Roster {
    /// Returns all devices.
    pub fn entries(&self) -> impl Iterator<Item = &RosterEntry> {
        self.0.iter()
    }

    /// Returns the number of devices.
    #[must_use]
    pub fn devices(&self) -> usize {
        self.0.len()
    }

    /// Returns the entry of a device, if it is on the roster.
    #[must_use]
    pub fn entry(&self, device: &DeviceId) -> Option<&RosterEntry> {
        self.0.iter().find(|entry| entry.device == *device)
    }

    /// Checks whether a device of an account is on the roster.
    #[must_use]
    pub fn has(&self, who: &MailboxKey, home: &Domain) -> bool {
        self.0.contains(&RosterEntry { account: who.account, device: who.device, home: home.clone() })
    }

    /// Checks whether a relay has a device on the roster.
    #[must_use]
    pub fn has_relay(&self, relay: &Domain) -> bool {
        self.0.iter().any(|entry| entry.home == *relay)
    }

    /// Returns the relays on the roster, sorted and without duplicates.
    #[must_use]
    pub fn relays(&self) -> Vec<Domain> {
        let relays: BTreeSet<&Domain> = self.0.iter().map(|entry| &entry.home).collect();
        relays.into_iter().cloned().collect()
    }

    /// Returns the relays on the roster except `own`.
    #[must_use]
    pub fn other_relays(&self, own: &Domain) -> Vec<Domain> {
        self.relays().into_iter().filter(|relay| relay != own).collect()
    }

    /// Returns the mailboxes of a relay's devices on the roster.
    #[must_use]
    pub fn mailboxes(&self, relay: &Domain) -> Vec<MailboxKey> {
        self.0.iter().filter(|entry| entry.home == *relay).map(RosterEntry::mailbox).collect()
    }

    /// Returns the destinations of a local device's message.
    #[must_use]
    pub fn fan_out(&self, own: &Domain, sender: &MailboxKey) -> FanOut {
        let local = self.mailboxes(own).into_iter().filter(|mailbox| mailbox != sender).collect();
        FanOut { local, relays: self.other_relays(own) }
    }

    /// Returns the difference to the next roster.
    #[must_use]
    pub fn change_to(&self, next: &Self) -> RosterChange {
        RosterChange {
            joined: next.0.difference(&self.0).cloned().collect(),
            left: self.0.difference(&next.0).cloned().collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(account: u8, device: u8, home: &str) -> RosterEntry {
        RosterEntry {
            account: AccountId::new([account; 32]),
            device: DeviceId::new([device; 32]),
            home: home.parse().unwrap(),
        }
    }

    #[test]
    fn a_message_goes_once_to_each_other_relay_and_to_no_sender() {
        let own: Domain = "a.example".parse().unwrap();
        let (alice, laptop) = (entry(1, 1, "a.example"), entry(1, 2, "a.example"));
        let roster: Roster =
            [alice.clone(), laptop.clone(), entry(2, 3, "b.example"), entry(3, 4, "b.example")]
                .into_iter()
                .collect();
        let plan = roster.fan_out(&own, &alice.mailbox());
        assert_eq!(plan.local, [laptop.mailbox()]);
        assert_eq!(plan.relays, ["b.example".parse().unwrap()]);
    }

    #[test]
    fn a_change_names_what_is_on_one_side_only() {
        let old: Roster = [entry(1, 1, "a.example"), entry(2, 3, "b.example")].into_iter().collect();
        let new: Roster = [entry(1, 1, "a.example"), entry(2, 3, "c.example")].into_iter().collect();
        let change = old.change_to(&new);
        assert_eq!(change.joined, [entry(2, 3, "c.example")]);
        assert_eq!(change.left, [entry(2, 3, "b.example")]);
    }
}
