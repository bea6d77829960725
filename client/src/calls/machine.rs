//! The calls of one device: which ones are running, and the one that it is in.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use posthouse_spec::call::{CallAction, CallBeacon, CallJoin, CallSignal};
use posthouse_spec::limits::MAX_CALL_DEVICES;
use posthouse_spec::{CallId, CallSession, DeviceId, Domain, Millis};

use super::links::Local;
use super::messages::{Beacons, Entry, Heard, Input, Outbox, Output, Participant, beacon_interval, in_call};
use super::paths::Paths;
use super::session::{Around, Session};
use crate::error::call::CallError;
use crate::model::call::CallEnd;
use crate::vault::messages::retention::ConversationId;

/// Number of ended sessions that are remembered, because a beacon can arrive after the leave.
const MAX_ENDED: usize = 64;
/// Number of joins that are remembered, because the beacon that makes a call ring can arrive after the caller's join.
const MAX_JOINS: usize = 32;
/// Maximum number of devices whose beacons are kept.
const MAX_HEARD: usize = 1_024;

/// The calls of one device.
pub(crate) struct Machine {
    pub(super) me: Participant,
    pub(super) heard: Beacons,
    ended: VecDeque<CallSession>,
    /// The latest joins of other devices, oldest first.
    joins: VecDeque<(DeviceId, CallJoin)>,
    pub(super) own: Option<Session>,
    outbox: Outbox,
    /// Whether the device is connected, and has read its mailbox.
    is_online: bool,
    pub(crate) paths: Paths,
}

impl Machine {
    pub(crate) fn new(me: Participant) -> Self {
        let (heard, ended, paths) = (Beacons::new(), VecDeque::new(), Paths::default());
        Self {
            me,
            heard,
            ended,
            joins: VecDeque::new(),
            own: None,
            outbox: Vec::new(),
            is_online: false,
            paths,
        }
    }

    /// Checks that nothing is going on, so that neither time nor signals can change anything.
    pub(crate) fn is_idle(&self) -> bool {
        self.heard.is_empty() && self.active().is_none() && self.outbox.is_empty()
    }

    pub(crate) fn is_in_call(&self) -> bool {
        self.active().is_some()
    }

    pub(crate) fn has_links_in(&self, chat: ConversationId) -> bool {
        self.active().is_some_and(|own| own.chat == chat && own.links.peers().next().is_some())
    }

    pub(crate) fn is_online(&self) -> bool {
        self.is_online
    }

    pub(crate) fn set_online(&mut self, is_online: bool, now: Millis) {
        self.is_online = is_online;
        // The relay may be restarted meanwhile, and then forgets its tickets.
        self.paths.outdate();
        if is_online && let Some(own) = self.own.as_mut().filter(|own| own.is_active()) {
            own.resume(now);
        }
    }

    /// Returns the call that is running in a conversation. Of two crossed calls, the one with the lower id survives.
    pub(crate) fn running_in(&self, chat: ConversationId) -> Option<CallId> {
        let heard =
            self.heard.get(&chat).into_iter().flat_map(BTreeMap::values).map(|heard| heard.beacon.call);
        heard.chain(self.active().filter(|own| own.chat == chat).map(|own| own.call)).min()
    }

    /// Begins a call whose start has been queued. `called` are the relays of those for whom it rings.
    pub(crate) fn start(
        &mut self,
        chat: ConversationId,
        call: CallId,
        entry: Entry,
        called: BTreeSet<Domain>,
        now: Millis,
    ) {
        let mut session = Session::new(chat, call, entry, true, now);
        session.called = called;
        self.begin(session, now);
    }

    /// Enters a running call.
    pub(crate) fn join(&mut self, call: CallId, entry: Entry, now: Millis) -> Result<(), CallError> {
        if !self.is_online {
            return Err(CallError::Offline);
        }
        let chat = self.chat_of(call).ok_or(CallError::Ended)?;
        let call = self.running_in(chat).unwrap_or(call);
        if in_call(&self.heard, chat, call).count() >= MAX_CALL_DEVICES {
            return Err(CallError::Full);
        }
        let mut session = Session::new(chat, call, entry, false, now);
        // Offering at once saves one trip through both relays. Only a caller who still rings has a ticket that is known to be valid.
        for heard in in_call(&self.heard, chat, call).filter(|heard| heard.beacon.rings) {
            let sender = (heard.from.device, heard.beacon.session);
            if let Some((_, join)) =
                self.joins.iter().rfind(|(device, join)| (*device, join.session) == sender)
            {
                session.links.take_join(heard.from.clone(), join.clone());
            }
        }
        self.begin(session, now);
        Ok(())
    }

    fn begin(&mut self, mut session: Session, now: Millis) {
        match self.own.take().filter(Session::is_active) {
            // A leave would end a direct call. The join of the new session replaces the links of the old one.
            Some(old) if old.chat == session.chat && old.call == session.call => session.continue_from(&old),
            Some(mut old) => old.end(CallEnd::Left, now, &mut self.outbox),
            None => {}
        }
        self.paths.begin(now);
        self.own = Some(session);
    }

    /// Returns whether the ticket of a test call is to end the earlier ones, and must then be given to [`Paths::set_ticket`]. Otherwise
    /// the ticket that is fetched while a call rings would do that, and break off the test.
    pub(crate) fn begin_test(&mut self, now: Millis) -> bool {
        !self.is_in_call() && self.paths.look_ahead(now)
    }

    /// Declines a running call that this device has not joined.
    pub(crate) fn decline(&mut self, call: CallId) -> Result<(), CallError> {
        let chat = self.chat_of(call).ok_or(CallError::Ended)?;
        if self.active().is_none_or(|own| own.chat != chat) {
            self.outbox.push((chat, Output::Signal(CallSignal { call, action: CallAction::Decline(true) })));
        }
        Ok(())
    }

    /// Ends this device's session: the one with this id, or else any.
    pub(crate) fn leave(&mut self, session: Option<CallSession>, why: CallEnd, now: Millis) {
        if let Some(own) = self.own.as_mut().filter(|own| session.is_none_or(|id| own.id == id)) {
            own.end(why, now, &mut self.outbox);
        }
    }

    /// Notes that the program that handles the media is still there.
    pub(crate) fn keep(&mut self, session: CallSession, now: Millis) {
        if let Some(own) = self.own.as_mut().filter(|own| own.id == session) {
            own.kept = now;
        }
    }

    /// Compares the system's clock, which shows `date`, with the machine's, which stands still while the computer sleeps.
    pub(crate) fn check_sleep(&mut self, date: Millis, now: Millis) {
        if let Some(own) = &mut self.own {
            own.check_sleep(date, now, &mut self.outbox);
        }
    }

    /// Sends this side's description of a link, or its late candidates.
    pub(crate) fn negotiate(&mut self, session: CallSession, link: u64, local: Local) {
        if let Some(own) = self.own.as_mut().filter(|own| own.id == session)
            && let Some((peer, signal)) = own.links.negotiate(link, local)
        {
            let output = Output::Link { call: own.call, account: peer.account, device: peer.device, signal };
            self.outbox.push((own.chat, output));
        }
    }

    /// Replaces a link that is dead.
    pub(crate) fn reconnect(&mut self, session: CallSession, link: u64, has_connected: bool, now: Millis) {
        if let Some(own) = self.own.as_mut().filter(|own| own.id == session) {
            own.reconnect(
                &Around { me: &self.me, heard: &self.heard, now },
                link,
                has_connected,
                &mut self.outbox,
            );
        }
    }

    /// Processes what another device has said.
    pub(crate) fn take(&mut self, chat: ConversationId, from: Participant, input: Input, now: Millis) {
        match &input {
            Input::Beacon(beacon) if self.ended.contains(&beacon.session) => return,
            Input::Beacon(beacon) => self.hear(chat, &from, beacon, now),
            Input::Join(_, join) => {
                if self.joins.len() >= MAX_JOINS {
                    self.joins.pop_front();
                }
                self.joins.push_back((from.device, join.clone()));
            }
            Input::Leave(_, leave) => self.forget(chat, from.device, leave.session),
            _ => {}
        }
        if let Some(own) = self.own.as_mut().filter(|own| own.is_active() && own.chat == chat) {
            let around = Around { me: &self.me, heard: &self.heard, now };
            own.take(&around, from, input, &mut self.outbox);
        }
    }

    fn hear(&mut self, chat: ConversationId, from: &Participant, beacon: &CallBeacon, now: Millis) {
        let is_known = self.heard.get(&chat).is_some_and(|heard| heard.contains_key(&from.device));
        if is_known || self.heard.values().map(BTreeMap::len).sum::<usize>() < MAX_HEARD {
            let until = now.after(3 * beacon_interval(beacon.rings) + 1_000);
            let heard = Heard { from: from.clone(), beacon: beacon.clone(), until };
            self.heard.entry(chat).or_default().insert(from.device, heard);
        }
    }

    fn forget(&mut self, chat: ConversationId, device: DeviceId, session: CallSession) {
        self.retain_heard(|within, heard| {
            (within, heard.from.device, heard.beacon.session) != (chat, device, session)
        });
        if self.ended.len() >= MAX_ENDED {
            self.ended.pop_front();
        }
        self.ended.push_back(session);
    }

    fn retain_heard(&mut self, keep: impl Fn(ConversationId, &Heard) -> bool) {
        self.heard.retain(|chat, devices| {
            devices.retain(|_, heard| keep(*chat, heard));
            !devices.is_empty()
        });
    }

    /// Returns the conversations that have a call, each with the other devices in it.
    pub(crate) fn participants(&self) -> BTreeMap<ConversationId, BTreeSet<DeviceId>> {
        let mut all: BTreeMap<_, BTreeSet<_>> =
            self.heard.iter().map(|(chat, heard)| (*chat, heard.keys().copied().collect())).collect();
        if let Some(own) = self.active() {
            all.entry(own.chat).or_default().extend(own.links.peers().map(|peer| peer.device));
        }
        all
    }

    /// Cuts off a device that may no longer take part in a conversation.
    pub(crate) fn expel(&mut self, chat: ConversationId, device: DeviceId, now: Millis) {
        self.retain_heard(|within, heard| (within, heard.from.device) != (chat, device));
        if let Some(own) = self.own.as_mut().filter(|own| own.chat == chat) {
            own.expel(&Around { me: &self.me, heard: &self.heard, now }, device, &mut self.outbox);
        }
    }

    /// Forgets the call of a conversation in which this device may no longer take part.
    pub(crate) fn close(&mut self, chat: ConversationId, now: Millis) {
        self.heard.remove(&chat);
        if self.active().is_some_and(|own| own.chat == chat) {
            self.leave(None, CallEnd::Removed, now);
        }
    }

    /// Lets time pass. Call this after any input, and at [`Machine::wake_at`].
    pub(crate) fn advance(&mut self, now: Millis) {
        self.retain_heard(|_, heard| now < heard.until);
        if let Some(own) = self.own.as_mut().filter(|own| own.is_active()) {
            let around = Around { me: &self.me, heard: &self.heard, now };
            own.advance(&around, self.is_online, &mut self.paths, &mut self.outbox);
        } else if self.is_online {
            let callers = self.heard.values().flat_map(BTreeMap::values).filter(|heard| heard.beacon.rings);
            let mut callers = callers
                .map(|heard| &heard.from)
                .filter(|from| from.is_trusted && from.account != self.me.account)
                .peekable();
            if callers.peek().is_some() {
                self.paths.prepare(callers.chain([&self.me]).map(|one| &one.home), now);
            }
        }
    }

    /// Returns the time of the next call of [`Machine::advance`]. Only beacons need to be more punctual than a second.
    pub(crate) fn wake_at(&self, now: Millis) -> Option<Millis> {
        let beacon = self.active().map(|own| own.beacon_due).filter(|due| *due > now);
        (!self.is_idle()).then(|| beacon.into_iter().fold(now.after(1_000), Millis::min))
    }

    /// Removes and returns the messages to send, in order.
    pub(crate) fn take_outputs(&mut self) -> Outbox {
        std::mem::take(&mut self.outbox)
    }

    pub(super) fn active(&self) -> Option<&Session> {
        self.own.as_ref().filter(|own| own.is_active())
    }

    fn chat_of(&self, call: CallId) -> Option<ConversationId> {
        let heard =
            self.heard.keys().copied().find(|chat| in_call(&self.heard, *chat, call).next().is_some());
        self.active().filter(|own| own.call == call).map(|own| own.chat).or(heard)
    }
}
