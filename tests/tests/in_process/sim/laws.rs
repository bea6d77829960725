//! The laws that must always hold, and the record of events against which they are checked.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use posthouse_relay::rules::room::Roster;
use posthouse_spec::client::delivery::Failure;

use crate::sim::identities::{DeviceNo, RelayNo, RoomNo, device_no, home, identities};
use crate::sim::items::{Change, MessageNo};
use crate::sim::plan::Profile;
use crate::sim::simulation::Simulation;
use crate::sim::store::{Delivery, Fact};

/// A broken law.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct BrokenLaw {
    pub(crate) law: &'static str,
    pub(crate) detail: String,
    /// Time of the violation, in milliseconds of simulated time.
    pub(crate) at: u64,
}

#[derive(Debug, Clone)]
struct Message {
    /// Whether the sender's relay accepted the message, and was restored from a copy afterwards.
    before_restore: bool,
    /// Whether any relay accepted the message before a relay was restored. That relay may have
    /// acknowledged and lost it.
    early: bool,
    room: RoomNo,
    from: DeviceNo,
    told: bool,
    accepted: Option<Accepted>,
    reached: BTreeSet<DeviceNo>,
    /// Relays about which the sender got a failure notice.
    noticed: BTreeMap<RelayNo, Failure>,
}

#[derive(Debug, Clone, Copy)]
struct Accepted {
    epoch: u64,
    /// Position among the messages that its relay accepted for the room.
    order: u64,
}

/// Deliveries of one room to one device.
#[derive(Debug, Default)]
struct DeviceHistory {
    /// Current epoch, according to decisions and Welcomes.
    epoch: Option<u64>,
    /// Last position from each origin.
    order: BTreeMap<RelayNo, u64>,
    /// Last epoch that each origin has ended.
    ended: BTreeMap<RelayNo, u64>,
}

/// Record of all events that matter to the laws.
#[derive(Default)]
pub(crate) struct Laws {
    messages: Vec<Message>,
    /// Messages by device and submit number.
    numbers: BTreeMap<(DeviceNo, u64), MessageNo>,
    order: BTreeMap<(RelayNo, RoomNo), u64>,
    /// Rosters of all decided epochs.
    rosters: BTreeMap<(RoomNo, u64), Arc<Roster>>,
    pub(crate) epochs: BTreeMap<RoomNo, u64>,
    seen: BTreeMap<(DeviceNo, RoomNo), DeviceHistory>,
    pub(crate) delivered: u64,
    pub(crate) notices: u64,
    pub(crate) new_incarnations: u64,
    restored: Option<RelayNo>,
    /// Devices that were told of the restore.
    warned: BTreeSet<DeviceNo>,
    /// Number of messages that a device received again after a lane had begun a new incarnation.
    pub(crate) repeats: u64,
}

impl Laws {
    pub(crate) fn create_room(&mut self, room: RoomNo, founder: DeviceNo) {
        let roster: Roster = [identities().devices[founder].clone()].into_iter().collect();
        self.rosters.insert((room, 0), Arc::new(roster));
        self.epochs.insert(room, 0);
    }

    pub(crate) fn write(&mut self, from: DeviceNo, room: RoomNo) -> MessageNo {
        let message = Message {
            before_restore: false,
            early: false,
            room,
            from,
            told: false,
            accepted: None,
            reached: BTreeSet::new(),
            noticed: BTreeMap::new(),
        };
        self.messages.push(message);
        self.messages.len() as MessageNo - 1
    }

    /// Records that a relay was restored from a copy, and has lost what no other relay knows.
    pub(crate) fn restored(&mut self, relay: RelayNo) {
        self.restored = Some(relay);
        for message in self.messages.iter_mut().filter(|message| message.accepted.is_some() || message.told) {
            (message.early, message.before_restore) = (true, home(message.from) == relay);
        }
    }

    /// Records that a device was told that its relay accepted a message.
    pub(crate) fn told_accepted(&mut self, message: MessageNo) {
        self.messages[message as usize].told = true;
    }

    pub(crate) fn members(&self, room: RoomNo) -> Vec<DeviceNo> {
        let roster = self.epochs.get(&room).and_then(|epoch| self.rosters.get(&(room, *epoch)));
        roster
            .map(|roster| roster.entries().map(|entry| device_no(&entry.mailbox())).collect())
            .unwrap_or_default()
    }

    fn decided(&mut self, room: RoomNo, epoch: u64, change: &Change) -> Result<(), String> {
        let Some(old) = self.rosters.get(&(room, epoch)) else {
            return Err(format!("epoch {epoch} of room {room} was decided before it began"));
        };
        let new = Arc::new(change.apply(old));
        if self.rosters.insert((room, epoch + 1), new).is_some() {
            return Err(format!("epoch {epoch} of room {room} was decided twice"));
        }
        self.epochs.insert(room, epoch + 1);
        Ok(())
    }

    fn accepted(
        &mut self,
        device: DeviceNo,
        number: u64,
        epoch: u64,
        message: MessageNo,
    ) -> Result<(), String> {
        let known = &mut self.messages[message as usize];
        let order = self.order.entry((home(device), known.room)).or_default();
        *order += 1;
        // A restored relay accepts messages again whose device did not get an answer.
        if known.accepted.replace(Accepted { epoch, order: *order }).is_some() && !known.before_restore {
            return Err(format!("message {message} of d{device} was accepted twice"));
        }
        self.numbers.insert((device, number), message);
        Ok(())
    }

    /// Returns whether a device that has left a room was a member in the epoch of a delivery.
    pub(crate) fn knew(&self, device: DeviceNo, delivery: &Delivery) -> bool {
        let known = self.seen.get(&(device, delivery.room())).and_then(|seen| seen.epoch);
        match delivery {
            Delivery::Message { epoch, .. }
            | Delivery::EpochEnd { epoch, .. }
            | Delivery::Decided { epoch, .. } => known.is_some_and(|known| *epoch < known),
            Delivery::Welcome { .. } | Delivery::Notice { .. } | Delivery::Restored { .. } => true,
        }
    }

    fn message(
        &mut self,
        device: DeviceNo,
        origin: RelayNo,
        epoch: u64,
        no: MessageNo,
    ) -> Result<(), (&'static str, String)> {
        let message = &mut self.messages[no as usize];
        let what = format!(
            "d{device}, message {no} of d{} at r{origin}, room {}, epoch {epoch}",
            message.from, message.room
        );
        let Some(accepted) = message.accepted else {
            return Err(("only accepted messages are delivered", what));
        };
        let roster = self.rosters.get(&(message.room, epoch));
        let entry = &identities().devices[device];
        let on = roster.is_some_and(|roster| roster.has(&entry.mailbox(), &entry.home));
        if accepted.epoch != epoch || !on {
            return Err(("only members of its epoch receive a message", what));
        }
        if !message.reached.insert(device) {
            if self.new_incarnations > 0 || self.restored.is_some() {
                // Items that a destination has stored but not acknowledged arrive again in the
                // lane's next incarnation. Devices recognise them by the message id.
                self.repeats += 1;
                return Ok(());
            }
            return Err(("a message reaches a device once", what));
        }
        let seen = self.seen.entry((device, message.room)).or_default();
        if seen.epoch.is_none_or(|own| own < epoch) {
            return Err(("a message arrives after the decision that began its epoch", what));
        }
        if seen.ended.get(&origin).is_some_and(|ended| *ended >= epoch) {
            return Err(("the end of an epoch arrives after its last message", what));
        }
        let last = seen.order.entry(origin).or_default();
        if accepted.order <= *last {
            return Err(("messages arrive in the order of their sender", what));
        }
        *last = accepted.order;
        self.delivered += 1;
        Ok(())
    }

    fn delivery(&mut self, device: DeviceNo, delivery: &Delivery) -> Result<(), (&'static str, String)> {
        match *delivery {
            Delivery::Message { origin, epoch, message, .. } => self.message(device, origin, epoch, message),
            Delivery::Welcome { room, epoch } => {
                let seen = self.seen.entry((device, room)).or_default();
                if seen.epoch.is_some_and(|own| own >= epoch) {
                    let detail = format!(
                        "d{device} gets a Welcome to epoch {epoch} of room {room} after {:?}",
                        seen.epoch
                    );
                    return Err(("decisions arrive once and in order", detail));
                }
                seen.epoch = Some(epoch);
                Ok(())
            }
            Delivery::Decided { room, epoch, .. } => {
                let seen = self.seen.entry((device, room)).or_default();
                if seen.epoch != Some(epoch) {
                    let detail = format!(
                        "d{device} receives the decision that ends epoch {epoch} of room {room} in {:?}",
                        seen.epoch
                    );
                    return Err(("decisions arrive once and in order", detail));
                }
                seen.epoch = Some(epoch + 1);
                Ok(())
            }
            Delivery::EpochEnd { room, origin, epoch } => {
                let seen = self.seen.entry((device, room)).or_default();
                let detail = format!("d{device}: r{origin} ends epoch {epoch} of room {room}");
                if seen.epoch.is_none_or(|own| own <= epoch) {
                    return Err(("an epoch's end arrives after the decision that ended it", detail));
                }
                if seen.ended.get(&origin).is_some_and(|ended| *ended >= epoch) {
                    if self.new_incarnations > 0 || self.restored.is_some() {
                        return Ok(());
                    }
                    return Err(("an epoch ends once", detail));
                }
                seen.ended.insert(origin, epoch);
                Ok(())
            }
            Delivery::Restored { relay, .. } => {
                if self.restored != Some(relay) {
                    return Err(("only a restored relay is called restored", format!("d{device}, r{relay}")));
                }
                self.warned.insert(device);
                Ok(())
            }
            Delivery::Notice { number, relay, failure, .. } => {
                self.notices += 1;
                let Some(message) = self.numbers.get(&(device, number)) else {
                    return Err(("notices concern accepted messages", format!("d{device}, number {number}")));
                };
                self.messages[*message as usize].noticed.insert(relay, failure);
                Ok(())
            }
        }
    }

    /// Checks at the end that every accepted message has arrived everywhere, or that its sender was
    /// notified.
    fn complete(&self) -> Result<(), (&'static str, String)> {
        for (no, message) in self.messages.iter().enumerate().filter(|(_, message)| !message.before_restore) {
            let Some(accepted) = message.accepted else {
                if message.told {
                    let what = format!("message {no} of d{}", message.from);
                    return Err(("a message that was reported as accepted stays accepted", what));
                }
                continue;
            };
            let Some(roster) = self.rosters.get(&(message.room, accepted.epoch)) else { continue };
            for device in roster.entries().map(|entry| device_no(&entry.mailbox())) {
                let known = message.noticed.contains_key(&home(device));
                let lost = self.restored == Some(home(device)) && message.early;
                // A message is sent again only while both are in the room.
                let stay = || [message.from, device].iter().all(|it| self.members(message.room).contains(it));
                let is_excused = lost && (self.warned.contains(&message.from) || !stay());
                if !is_excused && device != message.from && !message.reached.contains(&device) && !known {
                    let Accepted { epoch, .. } = accepted;
                    let (from, room) = (message.from, message.room);
                    let what =
                        format!("message {no} of d{from}, room {room}, epoch {epoch}: not at d{device}");
                    if lost {
                        return Err(("the author of a message that a restore has lost is told", what));
                    }
                    return Err(("every accepted message arrives, or its sender gets a notice", what));
                }
            }
        }
        Ok(())
    }
}

impl Simulation {
    pub(crate) fn broke(&mut self, law: &'static str, detail: String) {
        self.trace.line(self.now, || format!("BROKEN: {law}: {detail}"));
        let at = self.now;
        self.broken.get_or_insert(BrokenLaw { law, detail, at });
    }

    /// Records a fact that a transaction has made durable.
    pub(crate) fn learn(&mut self, relay: RelayNo, fact: Fact) {
        self.trace.line(self.now, || format!("r{relay} has {fact:?}"));
        match fact {
            Fact::Accepted { device, number, epoch, message } => {
                if let Err(detail) = self.laws.accepted(device, number, epoch, message) {
                    self.broke("a message is accepted once", detail);
                }
            }
            Fact::Decided { room, epoch, change } => {
                if let Err(detail) = self.laws.decided(room, epoch, &change) {
                    self.broke("one decision for each epoch", detail);
                }
            }
            Fact::NewIncarnation => self.laws.new_incarnations += 1,
            Fact::Refused { item }
                if self.plan.profile == Profile::Plain && !item.starts_with("unknown-room") =>
            {
                self.broke("no valid item is refused", format!("an item of r{relay}: {item}"));
            }
            Fact::LostForGood { origin, room } => {
                let detail = format!("r{relay} drops an item of r{origin}, room {room}");
                self.broke("deferred items can be delivered later", detail);
            }
            Fact::Refused { .. } => {}
        }
    }

    pub(crate) fn check_applied(&mut self, relay: RelayNo, room: RoomNo, epoch: u64) {
        let applied = self.relays[relay].disk.rooms.get(&room).map(|room| room.epoch);
        if applied.is_none_or(|applied| applied <= epoch) {
            let detail =
                format!("r{relay} has applied {applied:?} of room {room}, and reports the end of {epoch}");
            self.broke("a relay applies a decision before its devices see it", detail);
        }
    }

    pub(crate) fn check_delivery(&mut self, device: DeviceNo, delivery: &Delivery) {
        if let Err((law, detail)) = self.laws.delivery(device, delivery) {
            self.broke(law, detail);
        }
    }

    /// Checks bounds that must always hold.
    pub(crate) fn check_bounds(&mut self) {
        for no in 0..self.relays.len() {
            let relay = &self.relays[no];
            let lanes = 2 * self.relays.len();
            if relay.memory.sending.len() > lanes || relay.memory.incoming.len() > lanes {
                return self.broke("a relay's memory is bounded", format!("r{no}"));
            }
        }
    }

    /// Returns whether nothing is waiting anywhere.
    pub(crate) fn is_quiet(&self) -> bool {
        let rests = |relay: &crate::sim::relay::SimulatedRelay| {
            relay.queue.is_empty() && relay.disk.waiting() == (0, 0, 0)
        };
        self.relays.iter().all(rests)
            && self.devices.iter().all(crate::sim::devices::SimulatedDevice::is_idle)
    }

    /// Checks the laws for the final state.
    pub(crate) fn check_end(&mut self) {
        if let Err((law, detail)) = self.laws.complete() {
            self.broke(law, detail);
        }
        for room in 0..self.plan.rooms {
            let epoch = self.laws.epochs[&room];
            for device in self.laws.members(room) {
                let own = self.devices[device].rooms.get(&room).copied();
                if own != Some(epoch) {
                    let detail = format!("d{device} is in epoch {own:?} of room {room}, which is in {epoch}");
                    return self.broke("all devices reach the current epoch", detail);
                }
            }
        }
    }
}
