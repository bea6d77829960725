//! Submits: a device's message is added to every other local mailbox, and to the lane of every
//! other relay.

use posthouse_relay::rules::mailbox::{NumberCheck, body_hash};
use posthouse_spec::client::Refusal;
use posthouse_spec::client::delivery::Failure;
use posthouse_spec::client::socket::Submit;

use super::lanes::Sent;
use super::{Delivery, Fact, Store, TxContext};
use crate::sim::identities::{DeviceNo, device_no, identities, relay_no, room_no};
use crate::sim::items::{message_item, message_no};

/// The answer to a submit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Answer {
    Accepted,
    Refused(Refusal),
}

impl Store {
    pub(super) fn submit(&mut self, device: DeviceNo, submit: &Submit, context: &mut TxContext) -> Answer {
        let hash = body_hash(submit);
        let Some(mailbox) = self.mailboxes.get(&device) else { return Answer::Refused(Refusal::NotMember) };
        match mailbox.window.check(submit.number, &hash) {
            NumberCheck::New => {}
            NumberCheck::Repeat => return Answer::Accepted,
            NumberCheck::Reused => return Answer::Refused(Refusal::NumberReused),
            NumberCheck::Gap => return Answer::Refused(Refusal::NumberGap),
        }
        let (own, who, number) = (self.domain(), identities().devices[device].mailbox(), submit.number.0);
        let no = room_no(submit.room);
        let Some(room) = self.rooms.get(&no) else { return Answer::Refused(Refusal::UnknownRoom) };
        if !room.current().has(&who, own) {
            return Answer::Refused(Refusal::NotMember);
        }
        if submit.epoch.0 != room.epoch {
            return Answer::Refused(Refusal::StaleEpoch);
        }
        let (plan, hub) = (room.current().fan_out(own, &who), &identities().domains[room.hub]);
        let local: Vec<DeviceNo> = plan.local.iter().map(device_no).collect();
        let open: Vec<DeviceNo> =
            local.iter().copied().filter(|device| self.has_space(*device, no)).collect();
        if open.is_empty() && plan.relays.is_empty() && !local.is_empty() {
            return Answer::Refused(Refusal::Quota);
        }
        let (epoch, message) = (submit.epoch.0, message_no(submit.body.bytes()));
        let sent = Sent { room: no, submitter: Some((device, number)), received: context.now };
        for device in &open {
            self.deliver(*device, Delivery::Message { room: no, origin: self.own, epoch, message }, context);
        }
        let item = message_item(no, hub, epoch, message);
        for relay in &plan.relays {
            self.send(relay_no(relay), &item, sent, context);
        }
        if open.len() < local.len() {
            self.notice(sent, self.own, Failure::Quota, context);
        }
        if let Some(mailbox) = self.mailboxes.get_mut(&device) {
            mailbox.window.take(hash);
        }
        context.facts.push(Fact::Accepted { device, number, epoch, message });
        Answer::Accepted
    }
}
