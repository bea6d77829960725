//! One stay of this device in a call: when it sends joins and beacons, and when it ends.

use std::collections::{BTreeMap, BTreeSet};

use posthouse_spec::backoff::exponential;
use posthouse_spec::call::{CallAction, CallBeacon, CallJoin, CallLeave, CallSignal};
use posthouse_spec::limits::MAX_CALL_DEVICES;
use posthouse_spec::{AccountId, CallId, CallSession, DeviceId, Domain, Millis};

use super::links::Links;
use super::messages::{Beacons, Entry, Heard, Input, Outbox, Output, Participant, beacon_interval, in_call};
use super::paths::Paths;
use crate::model::call::CallEnd;
use crate::vault::messages::retention::ConversationId;

/// Time for which a caller lets the others ring, milliseconds.
pub(crate) const RINGING_MS: u64 = 60_000;
/// Time for which a joiner checks whether the call is full, milliseconds.
const NEW_MS: u64 = 15_000;
/// Time without a sign from the program that handles the media, after which the session ends, milliseconds.
const KEEP_MS: u64 = 30_000;
/// Longest sleep of the computer that a session survives, milliseconds.
const MAX_SLEEP_MS: u64 = 60_000;
/// Time without the other person after which a direct call ends, milliseconds.
const LOST_MS: u64 = 45_000;
/// Time without any other account after which a device leaves a group's call, milliseconds.
const ALONE_MS: u64 = 10 * 60_000;
/// Minimum time between two joins, milliseconds. Each needs a new ticket, and the relay limits those.
const JOIN_GAP_MS: u64 = 3_000;
/// First and longest delay before a join that only a missing link causes, milliseconds. A device that has blocked this one never offers.
const REPAIR_MS: [u64; 2] = [4_000, 64_000];
/// Number of links in a row that never connect, after which a direct call ends.
const MAX_FAILURES: u32 = 3;

/// What a session needs to know of the machine.
pub(super) struct Around<'a> {
    pub(super) me: &'a Participant,
    pub(super) heard: &'a Beacons,
    pub(super) now: Millis,
}

/// Progress of the next join.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NextJoin {
    None,
    At(Millis),
    AfterTicket,
}

/// The time that a session has spent with other accounts.
#[derive(Clone, Copy)]
struct Company {
    first: Millis,
    last: Millis,
    is_present: bool,
}

pub(super) struct Session {
    pub(super) id: CallSession,
    pub(super) chat: ConversationId,
    pub(super) call: CallId,
    pub(super) links: Links,
    pub(super) end: Option<CallEnd>,
    /// The last sign from the program that handles the media.
    pub(super) kept: Millis,
    pub(super) beacon_due: Millis,
    /// The relays whose URLs a caller fetches while it waits, so that it can answer an offer at once.
    pub(super) called: BTreeSet<Domain>,
    began: Millis,
    /// How far the system's clock was last ahead of the machine's, milliseconds.
    clock_offset: Option<u64>,
    /// Whether this session has started `call`.
    is_caller: bool,
    /// The call that this session has started and given up, until a join has said so.
    merged: Option<CallId>,
    company: Option<Company>,
    next_join: NextJoin,
    last_join: Option<Millis>,
    /// Since when a device in the call has had no link, or since the last join for that reason.
    unlinked_since: Option<Millis>,
    repair_ms: u64,
    /// For each device, the number of links in a row that have never connected.
    failures: BTreeMap<DeviceId, u32>,
}

impl Session {
    pub(super) fn new(
        chat: ConversationId,
        call: CallId,
        entry: Entry,
        is_caller: bool,
        now: Millis,
    ) -> Self {
        Self {
            id: entry.session,
            chat,
            call,
            links: Links::new(entry),
            end: None,
            kept: now,
            beacon_due: now,
            called: BTreeSet::new(),
            began: now,
            clock_offset: None,
            is_caller,
            merged: None,
            company: None,
            next_join: NextJoin::AfterTicket,
            last_join: None,
            unlinked_since: None,
            repair_ms: REPAIR_MS[0],
            failures: BTreeMap::new(),
        }
    }

    /// Takes the place of an earlier session in the same call.
    pub(super) fn continue_from(&mut self, old: &Self) {
        (self.began, self.is_caller, self.merged, self.company) =
            (old.began, old.is_caller, old.merged, old.company);
    }

    pub(super) fn is_active(&self) -> bool {
        self.end.is_none()
    }

    /// Checks whether this session has started the call, and nobody has answered.
    pub(super) fn is_calling(&self) -> bool {
        self.is_caller && self.company.is_none()
    }

    /// Checks whether this session lets the others ring. In a group it goes on after the first answer.
    fn rings(&self, now: Millis) -> bool {
        let is_direct = matches!(self.chat, ConversationId::Peer(_));
        self.is_caller && now < self.began.after(RINGING_MS) && (!is_direct || self.is_calling())
    }

    /// Returns the other devices in the call: those with a link, and those with a valid beacon.
    pub(super) fn peers<'a>(&'a self, heard: &'a Beacons) -> BTreeMap<DeviceId, &'a Participant> {
        let heard = in_call(heard, self.chat, self.call).map(|heard| &heard.from);
        heard.chain(self.links.peers()).map(|peer| (peer.device, peer)).collect()
    }

    fn has_company(&self, around: &Around<'_>) -> bool {
        self.peers(around.heard).values().any(|peer| peer.account != around.me.account)
    }

    /// Checks whether an account is the other person of a direct call.
    fn is_with(&self, account: AccountId) -> bool {
        self.chat == ConversationId::Peer(account)
    }

    pub(super) fn end(&mut self, why: CallEnd, now: Millis, outbox: &mut Outbox) {
        if !self.is_active() {
            return;
        }
        self.end = Some(why);
        self.links.clear();
        let seconds = self.company.map(|company| {
            let last = if company.is_present { now } else { company.last };
            u32::try_from(last.0.saturating_sub(company.first.0) / 1_000).unwrap_or(u32::MAX)
        });
        self.say(CallAction::Leave(CallLeave { session: self.id, seconds }), outbox);
    }

    /// Ends the session after a long sleep. Otherwise the microphone would be connected again, long after the user has closed the lid.
    pub(super) fn check_sleep(&mut self, date: Millis, now: Millis, outbox: &mut Outbox) {
        let offset = date.0.saturating_sub(now.0);
        if self.clock_offset.replace(offset).is_some_and(|last| offset.saturating_sub(last) > MAX_SLEEP_MS) {
            self.end(CallEnd::Lost, now, outbox);
        }
    }

    fn say(&self, action: CallAction, outbox: &mut Outbox) {
        outbox.push((self.chat, Output::Signal(CallSignal { call: self.call, action })));
    }

    /// Drops a dead link. After repeated failures, the next join is left to [`Session::repair`], which waits longer each time.
    pub(super) fn reconnect(
        &mut self,
        around: &Around<'_>,
        link: u64,
        has_connected: bool,
        outbox: &mut Outbox,
    ) {
        let Some(peer) = self.links.remove_numbered(link) else { return };
        let failures = if has_connected {
            0
        } else {
            self.failures.get(&peer.device).map_or(1, |count| count.saturating_add(1))
        };
        self.failures.insert(peer.device, failures);
        match failures {
            0 | 1 => self.join_soon(around.now),
            MAX_FAILURES..
                if self.is_with(peer.account)
                    && self.links.peers().all(|other| other.account != peer.account) =>
            {
                self.end(CallEnd::Lost, around.now, outbox);
            }
            _ => {}
        }
    }

    fn join_soon(&mut self, now: Millis) {
        if self.next_join == NextJoin::None {
            self.next_join = NextJoin::At(self.last_join.map_or(now, |last| last.after(JOIN_GAP_MS)));
        }
    }

    /// Makes up for the time without a connection to the relay.
    pub(super) fn resume(&mut self, now: Millis) {
        (self.beacon_due, self.repair_ms) = (now, REPAIR_MS[0]);
        if self.rings(now) {
            // Whoever accepts will use the ticket in the last join, which a restarted relay has forgotten.
            self.join_soon(now);
        }
    }

    pub(super) fn take(&mut self, around: &Around<'_>, from: Participant, input: Input, outbox: &mut Outbox) {
        match input {
            Input::Beacon(beacon) if beacon.call < self.call => {
                // A call that has really taken place keeps its line.
                if self.is_calling() || self.is_caller && around.now < self.began.after(NEW_MS) {
                    self.merged = Some(self.call);
                }
                self.is_caller = false;
                (self.call, self.beacon_due) = (beacon.call, around.now);
                self.join_soon(around.now);
            }
            Input::Join(call, join) if call == self.call => self.links.take_join(from, join),
            Input::Link(signal) => self.links.take_signal(around.me.device, from, signal),
            Input::Leave(call, leave) => {
                self.links.remove(from.device, Some(leave.session));
                if call == self.call && self.is_with(from.account) && !self.has_company(around) {
                    self.end(CallEnd::Ended, around.now, outbox);
                }
            }
            Input::Decline(call)
                if call == self.call && self.is_with(from.account) && self.company.is_none() =>
            {
                self.end(CallEnd::Declined, around.now, outbox);
            }
            Input::Beacon(_) | Input::Join(..) | Input::Decline(_) => {}
        }
        self.note_company(around);
    }

    /// Cuts off a device. A direct call then ends, unless the other person has another device in it.
    pub(super) fn expel(&mut self, around: &Around<'_>, device: DeviceId, outbox: &mut Outbox) {
        if self.links.remove(device, None).is_some_and(|peer| self.is_with(peer.account))
            && !self.has_company(around)
        {
            self.end(CallEnd::Ended, around.now, outbox);
        }
    }

    fn note_company(&mut self, around: &Around<'_>) {
        let (now, is_present) = (around.now, self.has_company(around));
        match &mut self.company {
            Some(company) if is_present || company.is_present => {
                *company = Company { last: now, is_present, ..*company }
            }
            None if is_present => {
                self.company = Some(Company { first: now, last: now, is_present });
                self.beacon_due = now;
            }
            _ => {}
        }
    }

    pub(super) fn advance(
        &mut self,
        around: &Around<'_>,
        is_online: bool,
        paths: &mut Paths,
        outbox: &mut Outbox,
    ) {
        self.note_company(around);
        if let Some(why) = self.reason_to_end(around) {
            return self.end(why, around.now, outbox);
        }
        self.links.choose_servers(around.me, paths, around.now);
        if !is_online {
            return;
        }
        self.repair(around);
        self.send_join(around.now, paths, outbox);
        let homes = self.peers(around.heard).into_values().chain([around.me]).map(|peer| &peer.home);
        paths.need(homes.chain(self.called.iter().filter(|_| self.is_calling())), around.now);
        if around.now >= self.beacon_due {
            let rings = self.rings(around.now);
            let beacon =
                CallBeacon { call: self.call, session: self.id, rings, is_new: self.is_new(around.now) };
            outbox.push((self.chat, Output::Beacon(beacon)));
            self.beacon_due = around.now.after(beacon_interval(rings));
        }
    }

    fn is_new(&self, now: Millis) -> bool {
        !self.is_caller && now < self.began.after(NEW_MS)
    }

    fn reason_to_end(&self, around: &Around<'_>) -> Option<CallEnd> {
        let precedes = |heard: &&Heard| (heard.beacon.is_new, heard.from.device) < (true, around.me.device);
        let ahead = in_call(around.heard, self.chat, self.call).filter(precedes).count();
        let (limit, why) = match (self.chat, self.is_calling()) {
            (ConversationId::Peer(_), true) => (RINGING_MS, CallEnd::Unanswered),
            (ConversationId::Peer(_), false) => (LOST_MS, CallEnd::Lost),
            (ConversationId::Room(_), true) => (ALONE_MS, CallEnd::Unanswered),
            (ConversationId::Room(_), false) => (ALONE_MS, CallEnd::Ended),
        };
        if around.now >= self.kept.after(KEEP_MS) {
            Some(CallEnd::Failed)
        } else if self.is_new(around.now) && ahead >= MAX_CALL_DEVICES {
            Some(CallEnd::Full)
        } else {
            (around.now >= self.company.map_or(self.began, |company| company.last).after(limit))
                .then_some(why)
        }
    }

    /// Asks again if a device in the call stays without a link, because a signal may have been lost.
    fn repair(&mut self, around: &Around<'_>) {
        let devices = in_call(around.heard, self.chat, self.call).map(|heard| heard.from.device);
        let unlinked = devices.filter(|device| !self.links.has(device));
        let Some(failures) =
            unlinked.map(|device| self.failures.get(&device).copied().unwrap_or_default()).min()
        else {
            (self.unlinked_since, self.repair_ms) = (None, REPAIR_MS[0]);
            return;
        };
        let delay =
            self.repair_ms.max(exponential(REPAIR_MS[0], REPAIR_MS[1], failures.saturating_sub(1).into()));
        if around.now >= self.unlinked_since.get_or_insert(around.now).after(delay) {
            (self.unlinked_since, self.repair_ms) =
                (Some(around.now), (2 * self.repair_ms).min(REPAIR_MS[1]));
            self.join_soon(around.now);
        }
    }

    fn send_join(&mut self, now: Millis, paths: &mut Paths, outbox: &mut Outbox) {
        match self.next_join {
            NextJoin::At(due) if now >= due => {
                paths.outdate();
                self.next_join = NextJoin::AfterTicket;
            }
            NextJoin::AfterTicket if paths.is_fresh() => {
                let join = CallJoin { merged: self.merged.take(), ..self.links.join(paths.ticket()) };
                self.say(CallAction::Join(join), outbox);
                // The join of a caller makes no link, and must not delay the one that follows crossed starts.
                let sent = (!self.is_calling()).then_some(now);
                (self.next_join, self.last_join, self.unlinked_since) = (NextJoin::None, sent, None);
            }
            _ => {}
        }
    }
}
