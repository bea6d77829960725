//! The links of a session, and their negotiation.

use std::collections::BTreeMap;

use posthouse_spec::call::{CallJoin, LinkOffer, LinkSignal, LinkStep};
use posthouse_spec::cbor::{List, Text};
use posthouse_spec::limits::{MAX_CALL_LINKS, MAX_CANDIDATE, MAX_CANDIDATES, MAX_DESCRIPTION};
use posthouse_spec::turn::TurnTicket;
use posthouse_spec::{CallSession, DeviceId, Millis};

use super::messages::{Entry, Participant};
use super::paths::{Paths, ice_server};
use crate::model::call::{CallLink, IceServer, LinkProblem};

/// Average time between two new links to one device, milliseconds. Each costs a connection and signals to the whole chat. Two honest
/// devices cannot ask for more, because each leaves 3 seconds between its joins.
const LINK_GAP_MS: u64 = 1_500;
/// Number of new links to one device that may follow each other without that gap.
const LINK_BURST: u64 = 4;

/// What the program that handles the media says about its side of a link.
pub(crate) enum Local {
    Description(Text<MAX_DESCRIPTION>),
    Candidates(List<Text<MAX_CANDIDATE>, MAX_CANDIDATES>),
}

struct Link {
    peer: Participant,
    peer_session: CallSession,
    is_peer_private: bool,
    /// The number in this session.
    number: u64,
    /// The number in the offerer's session.
    offered_as: u64,
    offers: bool,
    own_ticket: Option<TurnTicket>,
    peer_ticket: Option<TurnTicket>,
    /// Set by [`Links::choose_servers`]. The link is shown from then on.
    servers: Option<Vec<IceServer>>,
    is_described: bool,
    description: Option<String>,
    candidates: Vec<String>,
}

/// At most one link to each other device.
pub(super) struct Links {
    entry: Entry,
    all: BTreeMap<DeviceId, Link>,
    last_number: u64,
    /// For each device with recent links, the time at which their gaps have passed.
    paced_until: BTreeMap<DeviceId, Millis>,
}

impl Links {
    pub(super) fn new(entry: Entry) -> Self {
        Self { entry, all: BTreeMap::new(), last_number: 0, paced_until: BTreeMap::new() }
    }

    pub(super) fn peers(&self) -> impl Iterator<Item = &Participant> {
        self.all.values().map(|link| &link.peer)
    }

    pub(super) fn has(&self, device: &DeviceId) -> bool {
        self.all.contains_key(device)
    }

    /// Returns the join that asks all others for a link.
    pub(super) fn join(&self, ticket: Option<&TurnTicket>) -> CallJoin {
        let linked = List::new(self.all.values().map(|link| link.peer_session).collect()).unwrap_or_default();
        let Entry { session, is_private } = self.entry;
        CallJoin { session, linked, ticket: ticket.cloned(), is_private, merged: None }
    }

    /// Removes the link to a device: the one to this session of it, or else any. Returns the device if there was one.
    pub(super) fn remove(&mut self, device: DeviceId, session: Option<CallSession>) -> Option<Participant> {
        self.all.get(&device).filter(|link| session.is_none_or(|session| link.peer_session == session))?;
        self.all.remove(&device).map(|link| link.peer)
    }

    /// Removes a link, and returns its peer if it existed.
    pub(super) fn remove_numbered(&mut self, number: u64) -> Option<Participant> {
        self.all.extract_if(.., |_, link| link.number == number).next().map(|(_, link)| link.peer)
    }

    pub(super) fn clear(&mut self) {
        self.all.clear();
    }

    /// Begins an offer to a device that asks for one.
    pub(super) fn take_join(&mut self, peer: Participant, join: CallJoin) {
        if !join.linked.contains(&self.entry.session) {
            self.replace(peer, join.session, join.is_private, [None, join.ticket]);
        }
    }

    /// Makes a link on which this side offers, unless there are too many.
    fn replace(
        &mut self,
        peer: Participant,
        peer_session: CallSession,
        is_peer_private: bool,
        [own_ticket, peer_ticket]: [Option<TurnTicket>; 2],
    ) -> Option<&mut Link> {
        let device = peer.device;
        if !self.has(&device) && self.all.len() >= MAX_CALL_LINKS {
            return None;
        }
        self.last_number += 1;
        let link = Link {
            peer,
            peer_session,
            is_peer_private,
            number: self.last_number,
            offered_as: self.last_number,
            offers: true,
            own_ticket,
            peer_ticket,
            servers: None,
            is_described: false,
            description: None,
            candidates: Vec::new(),
        };
        self.all.insert(device, link);
        self.all.get_mut(&device)
    }

    /// Processes an offer, an answer or candidates. `me` is this device.
    pub(super) fn take_signal(&mut self, me: DeviceId, peer: Participant, signal: LinkSignal) {
        if signal.to != self.entry.session {
            return;
        }
        let present = self.all.get_mut(&peer.device).filter(|link| link.peer_session == signal.from);
        match (signal.step, present) {
            (LinkStep::Offer(_), Some(link))
                if link.offers && link.description.is_none() && me < peer.device => {}
            (LinkStep::Offer(offer), _) => {
                let tickets = [offer.joiner_ticket, offer.offerer_ticket];
                if let Some(link) = self.replace(peer, signal.from, offer.is_private, tickets) {
                    (link.offers, link.offered_as) = (false, signal.link);
                    link.description = Some(offer.description.as_str().to_owned());
                }
            }
            (LinkStep::Answer(answer), Some(link)) if link.offers && link.offered_as == signal.link => {
                link.description.get_or_insert_with(|| answer.as_str().to_owned());
            }
            // Candidates follow their description, so those of an offer that was ignored are ignored too.
            (LinkStep::Candidates(found), Some(link))
                if link.offered_as == signal.link && link.description.is_some() =>
            {
                let space = MAX_CANDIDATES.saturating_sub(link.candidates.len());
                link.candidates.extend(found.iter().take(space).map(|found| found.as_str().to_owned()));
            }
            _ => {}
        }
    }

    /// Returns the signal that tells a peer about this side of a link.
    pub(super) fn negotiate(&mut self, number: u64, local: Local) -> Option<(&Participant, LinkSignal)> {
        let link = self.all.values_mut().find(|link| link.number == number)?;
        let step = match (local, link.is_described) {
            (Local::Description(description), false) if link.offers => LinkStep::Offer(LinkOffer {
                description,
                offerer_ticket: link.own_ticket.clone(),
                joiner_ticket: link.peer_ticket.clone(),
                is_private: self.entry.is_private,
            }),
            (Local::Description(description), false) => LinkStep::Answer(description),
            (Local::Candidates(candidates), true) => LinkStep::Candidates(candidates),
            _ => return None,
        };
        link.is_described = true;
        Some((
            &link.peer,
            LinkSignal { from: self.entry.session, to: link.peer_session, link: link.offered_as, step },
        ))
    }

    /// Chooses the TURN servers of the new links whose relays are known by now. An offer also waits for a fresh ticket.
    ///
    /// The links to a device that replaces them too often wait as well, so that only the newest of them is made.
    pub(super) fn choose_servers(&mut self, me: &Participant, paths: &Paths, now: Millis) {
        self.paced_until.retain(|_, until| now < *until);
        for link in self.all.values_mut().filter(|link| link.servers.is_none()) {
            let (Some(own_urls), Some(peer_urls)) = (paths.urls(&me.home), paths.urls(&link.peer.home))
            else {
                continue;
            };
            let until = self.paced_until.get(&link.peer.device).unwrap_or(&now).after(LINK_GAP_MS);
            if until > now.after(LINK_BURST * LINK_GAP_MS) || link.offers && !paths.is_fresh() {
                continue;
            }
            self.paced_until.insert(link.peer.device, until);
            if link.offers {
                link.own_ticket = paths.ticket().cloned();
            }
            let own = ice_server(own_urls, link.own_ticket.as_ref());
            let is_allowed = !self.entry.is_private || own_urls == peer_urls;
            let foreign = ice_server(peer_urls, link.peer_ticket.as_ref()).filter(|_| is_allowed);
            let (joiners, offerers) = if link.offers { (foreign, own) } else { (own, foreign) };
            // A socket has only one allocation at a server, and two different tickets would never meet there.
            let offerers = offerers.filter(|_| joiners.is_none() || own_urls != peer_urls);
            link.servers = Some(joiners.into_iter().chain(offerers).collect());
        }
    }

    /// Returns the link to a device, and its problem.
    pub(super) fn show(
        &self,
        me: &Participant,
        device: &DeviceId,
    ) -> Option<(CallLink, Option<LinkProblem>)> {
        let link = self.all.get(device)?;
        let ice_servers = link.servers.clone()?;
        // A private peer has no direct path, so this side would give away its address for nothing.
        let relay_only = self.entry.is_private || link.is_peer_private || !link.peer.is_trusted;
        let problem = if self.entry.is_private && link.is_peer_private && me.home != link.peer.home {
            Some(LinkProblem::BothPrivate)
        } else {
            (relay_only && ice_servers.is_empty()).then_some(LinkProblem::NoRelay)
        };
        let (description, candidates) = (link.description.clone(), link.candidates.clone());
        let shown = CallLink {
            number: link.number,
            offers: link.offers,
            relay_only,
            ice_servers,
            description,
            candidates,
        };
        Some((shown, problem))
    }
}
