//! Mailboxes of local devices.

use std::collections::VecDeque;

use posthouse_relay::rules::mailbox::{DeviceState, NumberWindow, Resume, resume};
use posthouse_relay::rules::quota::Backlog;
use posthouse_spec::client::delivery::Failure;
use posthouse_spec::client::socket::Hello;
use posthouse_spec::{Incarnation, MailboxSeq};

use super::{Outcome, Store, TxContext};
use crate::sim::identities::{DeviceNo, RelayNo, RoomNo};
use crate::sim::items::{Change, MessageNo};
use crate::sim::plan::Mutation;

/// A delivery in a mailbox.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Delivery {
    Restored { room: RoomNo, relay: RelayNo },
    Message { room: RoomNo, origin: RelayNo, epoch: u64, message: MessageNo },
    Decided { room: RoomNo, epoch: u64, change: Change },
    Welcome { room: RoomNo, epoch: u64 },
    EpochEnd { room: RoomNo, origin: RelayNo, epoch: u64 },
    Notice { room: RoomNo, number: u64, relay: RelayNo, failure: Failure },
}

impl Delivery {
    pub(crate) fn room(&self) -> RoomNo {
        match self {
            Self::Message { room, .. }
            | Self::Decided { room, .. }
            | Self::Welcome { room, .. }
            | Self::EpochEnd { room, .. }
            | Self::Notice { room, .. }
            | Self::Restored { room, .. } => *room,
        }
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Mailbox {
    pub(crate) incarnation: Option<Incarnation>,
    pub(crate) window: NumberWindow,
    pub(crate) acked: u64,
    pub(crate) next: u64,
    /// Last position that may have been pushed before the last start, and whether the device has
    /// sent a hello since.
    pub(crate) given: u64,
    pub(crate) greeted: bool,
    pub(crate) rows: VecDeque<(u64, Delivery)>,
}

impl Default for Mailbox {
    fn default() -> Self {
        Self {
            incarnation: None,
            window: NumberWindow::default(),
            acked: 0,
            next: 1,
            given: 0,
            greeted: false,
            rows: VecDeque::new(),
        }
    }
}

impl Mailbox {
    fn given(&self) -> MailboxSeq {
        DeviceState::may_have_given(MailboxSeq(self.given), self.greeted, MailboxSeq(self.next))
    }

    /// Restores the state after a start, in which the number of pushed deliveries is unknown.
    pub(crate) fn restart(&mut self) {
        (self.given, self.greeted) = (self.given().0, false);
    }
}

impl Store {
    pub(super) fn deliver(&mut self, device: DeviceNo, delivery: Delivery, context: &mut TxContext) {
        let Some(mailbox) = self.mailboxes.get_mut(&device) else { return };
        mailbox.rows.push_back((mailbox.next, delivery));
        mailbox.next += 1;
        context.devices.push(device);
    }

    /// Returns whether the mailbox has space for another message of a room.
    pub(super) fn has_space(&self, device: DeviceNo, room: RoomNo) -> bool {
        let Some(mailbox) = self.mailboxes.get(&device) else { return false };
        let mut backlog = Backlog::default();
        for _ in mailbox.rows.iter().filter(|(_, delivery)| delivery.room() == room) {
            backlog.add(4);
        }
        self.quota.admits(backlog, 4)
    }

    pub(super) fn hello(&mut self, device: DeviceNo, hello: &Hello, context: &TxContext) -> Outcome {
        let Some(mailbox) = self.mailboxes.get_mut(&device) else { return Outcome::Done };
        let state = DeviceState {
            incarnation: mailbox.incarnation,
            accepted: mailbox.window.accepted(),
            acked: MailboxSeq(mailbox.acked),
            given: mailbox.given(),
        };
        match resume(&state, hello) {
            Resume::Continue => {}
            Resume::RolledBack(why) => return Outcome::RolledBack(why),
            Resume::Ahead { .. } if context.is(Mutation::KeepThePositions) => {
                mailbox.next = mailbox.next.max(hello.acked.0 + 1);
            }
            Resume::Ahead { shift } => {
                mailbox.next += shift;
                let new = mailbox.rows.iter_mut().filter(|(seq, _)| *seq > state.given.0);
                new.for_each(|(seq, _)| *seq += shift);
                mailbox.given = state.given.0 + shift;
            }
        }
        (mailbox.incarnation, mailbox.greeted) = (Some(hello.incarnation), true);
        let accepted = mailbox.window.accepted().0;
        self.device_ack(device, hello.acked.0);
        Outcome::Ready { accepted }
    }

    pub(super) fn device_ack(&mut self, device: DeviceNo, through: u64) -> Outcome {
        if let Some(mailbox) = self.mailboxes.get_mut(&device) {
            let through = through.min(mailbox.next - 1);
            mailbox.acked = mailbox.acked.max(through);
            while mailbox.rows.front().is_some_and(|(seq, _)| *seq <= through) {
                mailbox.rows.pop_front();
            }
        }
        Outcome::Done
    }
}
