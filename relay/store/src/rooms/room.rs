//! Rooms: their state, their rosters, and their transitions between epochs.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use bytes::Bytes;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_rules::room::{Roster, RosterEntry, no_ticket};
use posthouse_spec::cbor::Text;
use posthouse_spec::directory::TeamWait;
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::peer::deliver::{ItemRefusal, RefusedItem};
use posthouse_spec::room::{Decided, Role, RoomContext, RoomKind, Suite};
use posthouse_spec::{AccountId, Cbor, CommitHash, DeviceId, Domain, Epoch, Millis, RoomId};

use super::exclusions::Exclusions;
use super::rosters::{roster_entry, roster_query};
use super::tickets::Invitation;
use crate::engine::columns::{Row, sql};
use crate::engine::error::StoreError;
use crate::engine::items::{ItemKind, NewItem, Relays};
use crate::engine::query::{Connection, Query};
use crate::engine::room_cache::RoomEntry;
use crate::engine::rows::Batch;
use crate::engine::tx::Tx;
use crate::handle::Store;
use crate::queues::cursors::{ItemDecision, LanePosition};

/// A stored room.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoomRow {
    /// Hub of the room.
    pub hub: Domain,
    /// Current epoch at this relay.
    pub epoch: Epoch,
    /// Ciphersuite.
    pub suite: Suite,
    /// Settings that the members agree on.
    pub context: RoomContext,
    /// Hash of the group info from which the room was created, if a local device has created it.
    pub founded: Option<[u8; 32]>,
    /// Whether this relay has members in the room or is its hub.
    pub active: bool,
}

/// State of a room after a transition.
#[derive(Debug, Clone)]
pub struct RoomState {
    /// The room.
    pub room: RoomId,
    /// Its epoch.
    pub epoch: Epoch,
    /// Its cipher suite.
    pub suite: Suite,
    /// Its kind, hub and policy.
    pub context: RoomContext,
    /// Whether its team grant lets any member add people.
    pub members_add_teams: bool,
    /// Its members.
    pub roster: Roster,
    /// The public tree, if it must be stored now.
    pub snapshot: Option<Vec<u8>>,
}

impl RoomState {
    fn hub(&self) -> &Domain {
        &self.context.ordering.leader.domain
    }
}

/// A commit that ends an epoch, with everything that must be sent with it.
#[derive(Debug, Clone)]
pub struct Advance {
    /// State after the commit.
    pub state: RoomState,
    /// The hub's decision about the commit.
    pub decided: Decided,
    /// Hash of the commit.
    pub commit: CommitHash,
    /// The Welcome for local devices that the commit adds.
    pub invitation: Option<Invitation>,
    /// Only at the hub: group info for devices that have lost the room, if no invitation contains
    /// one.
    pub entrance: Option<Bytes>,
    /// Only at the hub: relays that get the decision.
    pub decided_to: Vec<Domain>,
    /// Only at the hub: encoded Welcome items for other relays.
    pub welcome_to: Vec<(Domain, Bytes)>,
    /// Only at the hub: how the commit changes whom no team may bring back.
    pub exclusions: Exclusions,
    /// Whether a local device without a ticket prevents the transition. Only a hub may set this,
    /// before it decides.
    pub strict: bool,
    /// Position of the item on a control lane, if it arrived on one.
    pub place: Option<LanePosition>,
}

impl Advance {
    fn ends(&self) -> Epoch {
        Epoch(self.state.epoch.0.saturating_sub(1))
    }
}

/// Result of a transition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StepOutcome {
    /// The transition was made. The listed local devices got no Welcome, because they have no valid
    /// ticket.
    Done {
        /// The devices without a ticket.
        without: Vec<DeviceId>,
    },
    /// The room is at another epoch.
    Moved,
    /// The listed local devices have no valid ticket, and nothing was changed.
    NoTicket {
        /// The devices without a ticket.
        without: Vec<DeviceId>,
    },
    /// The lane's cursor has already passed the item.
    Repeat,
}

/// Result of creating a room.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CreateRoomOutcome {
    /// The room was created.
    Founded,
    /// The same request has created the room before.
    Same,
    /// Another room with this id exists.
    Conflict,
}

const FIND_ROOM: &str = "SELECT hub, epoch, suite, context, founded, active FROM rooms WHERE room = ?";

const ROOMS: Batch = Batch {
    head: "SELECT hub, epoch, suite, context, founded, active, room, closed FROM rooms WHERE room IN (",
    row: "?",
    tail: ")",
    doing: "find rooms",
};
const ROSTERS: Batch = Batch {
    head: "SELECT m.account, m.device, m.home, m.room FROM rooms r CROSS JOIN members m WHERE r.room IN (",
    row: "?",
    tail: ") AND m.room = r.room AND m.from_epoch <= r.epoch AND (m.to_epoch IS NULL OR m.to_epoch > r.epoch)",
    doing: "read rosters",
};
const EXCLUDED: Batch = Batch {
    head: "SELECT d.account, d.device, w.room FROM withheld w CROSS JOIN devices d WHERE w.room IN (",
    row: "?",
    tail: ") AND d.id = w.device",
    doing: "find the devices that are excluded from rooms",
};
const BLOCKS: Batch = Batch {
    head: "SELECT b.by_account, b.account FROM (VALUES",
    row: "(?,?)",
    tail: ") AS wanted CROSS JOIN blocks b WHERE b.by_account = wanted.column1 AND b.account = wanted.column2",
    doing: "look for blocks",
};

/// Returns the blocks that would mute a room: of a local account against the other member of a
/// direct chat. In groups a block has no effect on messages.
fn possible_blocks(entry: &RoomEntry, own: &Domain) -> BTreeSet<(AccountId, AccountId)> {
    if entry.context.kind != RoomKind::Direct {
        return BTreeSet::new();
    }
    let local = entry.roster.entries().filter(|by| by.home == *own);
    let pairs = local.flat_map(|by| entry.roster.entries().map(move |other| (by.account, other.account)));
    pairs.filter(|(by, other)| by != other).collect()
}

fn room_row(row: &Row) -> Result<RoomRow, StoreError> {
    let suite = row.number(2)?;
    let founded = match row.blob_or_null(4)? {
        Some(hash) => Some(hash.try_into().map_err(|_| StoreError::damaged("a hash's length"))?),
        None => None,
    };
    Ok(RoomRow {
        hub: row.domain(0)?,
        epoch: Epoch(row.number(1)?),
        suite: Suite::from_code(suite)
            .ok_or_else(|| StoreError::damaged(format!("a room of suite {suite}")))?,
        context: RoomContext::from_cbor(&row.blob(3)?).map_err(|e| StoreError::damaged(e.to_string()))?,
        founded,
        active: row.row_id(5)? != 0,
    })
}

async fn load_roster(conn: &mut Connection, room: RoomId, epoch: Epoch) -> Result<Roster, StoreError> {
    let rows = roster_query(room, epoch).fetch_all(conn).await.map_err(StoreError::sql("read a roster"))?;
    rows.iter().map(roster_entry).collect()
}

impl Store {
    /// Returns a room.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn room(&self, room: RoomId) -> Result<Option<RoomRow>, StoreError> {
        let row = Query::new(FIND_ROOM)
            .bind(room.as_bytes().as_slice())
            .fetch_optional(self.readers())
            .await
            .map_err(StoreError::sql("find a room"))?;
        row.as_ref().map(room_row).transpose()
    }

    /// Returns the roster of a room in an epoch.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn roster(&self, room: RoomId, epoch: Epoch) -> Result<Roster, StoreError> {
        let rows = roster_query(room, epoch)
            .fetch_all(self.readers())
            .await
            .map_err(StoreError::sql("read a roster"))?;
        rows.iter().map(roster_entry).collect()
    }

    /// Stores a room that a local device creates.
    pub async fn create_room(
        &self,
        state: RoomState,
        founded: [u8; 32],
        group_info: Vec<u8>,
    ) -> Result<CreateRoomOutcome, StoreError> {
        self.write(move |tx| Box::pin(async move { tx.create_room(&state, founded, &group_info).await }))
            .await
    }

    /// Stores a room of another relay to which local devices are invited.
    pub async fn adopt_room(
        &self,
        now: Millis,
        state: RoomState,
        invitation: Invitation,
        commit: CommitHash,
        place: Option<LanePosition>,
    ) -> Result<StepOutcome, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let outcome = tx.adopt_room(now, &state, &invitation, commit, place.as_ref()).await?;
                tx.keep_ticket_refusals(now, place.as_ref(), outcome).await
            })
        })
        .await
    }

    /// Moves a room to its next epoch.
    pub async fn advance_room(&self, now: Millis, advance: Advance) -> Result<StepOutcome, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                let outcome = tx.advance_room(now, &advance).await?;
                tx.keep_ticket_refusals(now, advance.place.as_ref(), outcome).await
            })
        })
        .await
    }

    /// Delivers a Welcome whose commit was already applied.
    pub async fn invite(
        &self,
        now: Millis,
        invitation: Invitation,
        place: Option<LanePosition>,
    ) -> Result<StepOutcome, StoreError> {
        self.write(move |tx| {
            Box::pin(async move {
                if tx.advance_cursor(now, place.as_ref()).await? == ItemDecision::Repeat {
                    return Ok(StepOutcome::Repeat);
                }
                let outcome = StepOutcome::Done { without: tx.invite(now, &invitation).await? };
                tx.keep_ticket_refusals(now, place.as_ref(), outcome).await
            })
        })
        .await
    }

    /// Replaces a roster by the one that was derived from the room's tree. Returns whether they
    /// differed.
    pub async fn repair_roster(
        &self,
        room: RoomId,
        epoch: Epoch,
        derived: Roster,
    ) -> Result<bool, StoreError> {
        self.write(move |tx| Box::pin(async move { tx.repair_roster(room, epoch, &derived).await })).await
    }
}

impl Tx {
    /// Returns a room from the cache or the database.
    pub(crate) async fn room(&mut self, room: RoomId) -> Result<Option<&mut RoomEntry>, StoreError> {
        if !self.caches.rooms.contains_key(&room) {
            // Boxed, because the size of this future would count for each job.
            Box::pin(self.load_rooms(vec![room])).await?;
        }
        Ok(self.caches.rooms.get_mut(&room))
    }

    /// Returns a room from the database.
    pub(crate) async fn room_row(&mut self, room: RoomId) -> Result<Option<RoomRow>, StoreError> {
        let row = Query::new(FIND_ROOM)
            .bind(room.as_bytes().as_slice())
            .fetch_optional(self.conn.tx().await?)
            .await
            .map_err(StoreError::sql("find a room"))?;
        row.as_ref().map(room_row).transpose()
    }

    /// Reads rooms that the cache lacks, with few round trips. Returns their local devices.
    pub(crate) async fn load_rooms(&mut self, mut rooms: Vec<RoomId>) -> Result<Vec<MailboxKey>, StoreError> {
        rooms.sort_unstable();
        rooms.dedup();
        let conn = self.conn.tx().await?;
        let bind = |query: Query, room: &RoomId| query.bind(room.as_bytes().as_slice());
        let mut found = HashMap::new();
        for row in ROOMS.fetch(conn, &rooms, bind).await? {
            found.insert(row.fixed(6, RoomId::from_slice)?, (room_row(&row)?, row.number(7)? != 0));
        }
        rooms.retain(|room| found.contains_key(room));
        let mut rosters = HashMap::<_, Vec<_>>::new();
        for row in ROSTERS.fetch(conn, &rooms, bind).await? {
            rosters.entry(row.fixed(3, RoomId::from_slice)?).or_default().push(roster_entry(&row)?);
        }
        let mut excluded = HashMap::<_, HashSet<_>>::new();
        for row in EXCLUDED.fetch(conn, &rooms, bind).await? {
            let account = row.fixed(0, AccountId::from_slice)?;
            let who = MailboxKey { account, device: row.fixed(1, DeviceId::from_slice)? };
            excluded.entry(row.fixed(2, RoomId::from_slice)?).or_default().insert(who);
        }
        let (mut entries, mut pairs, mut devices) = (Vec::new(), Vec::new(), Vec::new());
        for (room, (RoomRow { hub, epoch, context, active, .. }, closed)) in found {
            let roster = rosters.remove(&room).into_iter().flatten().collect();
            let excluded = excluded.remove(&room).unwrap_or_default();
            let mut entry = RoomEntry::new(hub, epoch, context, active, roster, excluded);
            entry.closed = closed;
            pairs.extend(possible_blocks(&entry, &self.own));
            entries.push((room, entry));
        }
        let blocks = self.existing_blocks(&pairs).await?;
        for (room, mut entry) in entries {
            entry.muted =
                possible_blocks(&entry, &self.own).intersection(&blocks).map(|(by, _)| *by).collect();
            devices
                .extend(entry.roster.mailboxes(&self.own).into_iter().filter(|who| self.knows(&who.account)));
            self.caches.rooms.insert(room, entry);
        }
        Ok(devices)
    }

    /// Returns those of the pairs in which the first account has blocked the second.
    async fn existing_blocks(
        &mut self,
        pairs: &[(AccountId, AccountId)],
    ) -> Result<BTreeSet<(AccountId, AccountId)>, StoreError> {
        let bind = |query: Query, (by, account): &(AccountId, AccountId)| {
            query.bind(by.as_bytes().as_slice()).bind(account.as_bytes().as_slice())
        };
        let rows = BLOCKS.fetch(self.conn.tx().await?, pairs, bind).await?;
        let pair =
            |row: &Row| Ok((row.fixed(0, AccountId::from_slice)?, row.fixed(1, AccountId::from_slice)?));
        rows.iter().map(pair).collect()
    }

    /// Returns the roster of a past or current epoch. It is empty for an epoch in which this relay
    /// had no members.
    pub(crate) async fn roster_of(&mut self, room: RoomId, epoch: Epoch) -> Result<Arc<Roster>, StoreError> {
        let Some(entry) = self.room(room).await? else { return Ok(Arc::default()) };
        if let Some(roster) = entry.roster_of(epoch) {
            return Ok(roster);
        }
        let roster = Arc::new(load_roster(self.conn.tx().await?, room, epoch).await?);
        if let Some(entry) = self.room(room).await? {
            entry.cache_past_roster(epoch, roster.clone());
        }
        Ok(roster)
    }
}

impl Tx {
    async fn create_room(
        &mut self,
        state: &RoomState,
        founded: [u8; 32],
        group_info: &[u8],
    ) -> Result<CreateRoomOutcome, StoreError> {
        if let Some(known) = self.room_row(state.room).await? {
            let same = known.founded == Some(founded);
            return Ok(if same { CreateRoomOutcome::Same } else { CreateRoomOutcome::Conflict });
        }
        self.write_room(state, Some(founded), true).await?;
        self.add_members(state.room, state.epoch, state.roster.entries()).await?;
        self.write_snapshot(state).await?;
        self.write_group_info(state, group_info).await?;
        let founder = state.roster.entries().next().map(|founder| founder.account);
        if let Some(founder) = founder {
            self.count_created_room(&founder).await?;
        }
        self.copy_room(state.room).await?;
        Ok(CreateRoomOutcome::Founded)
    }

    async fn adopt_room(
        &mut self,
        now: Millis,
        state: &RoomState,
        invitation: &Invitation,
        commit: CommitHash,
        place: Option<&LanePosition>,
    ) -> Result<StepOutcome, StoreError> {
        let known = self.room_row(state.room).await?;
        if known.as_ref().is_some_and(|known| known.active) {
            return Ok(StepOutcome::Moved);
        }
        if self.advance_cursor(now, place).await? == ItemDecision::Repeat {
            return Ok(StepOutcome::Repeat);
        }
        if known.is_some_and(|known| known.epoch >= state.epoch) {
            // This relay has reached the epoch by asking the hub, and all of its members have left
            // since. The room does not go back, but the invited devices may read what was sent in
            // between.
            let without = self.invite(now, invitation).await?;
            return Ok(StepOutcome::Done { without });
        }
        let without = self.without_ticket(invitation).await?;
        let here = invitation.bundle.invited.iter().filter(|invited| invited.domain == self.own).count();
        if without.len() == here {
            return Ok(StepOutcome::NoTicket { without });
        }
        self.write_room(state, None, true).await?;
        self.write_commit(now, state.room, invitation.epoch, commit, &invitation.decided).await?;
        self.add_members(state.room, state.epoch, state.roster.entries()).await?;
        self.write_snapshot(state).await?;
        self.caches.rooms.remove(&state.room);
        self.copy_room(state.room).await?;
        let without = self.invite(now, invitation).await?;
        self.release_deferred(now, state.room, state.epoch).await?;
        Ok(StepOutcome::Done { without })
    }

    /// Stores a refusal for the item if devices had no ticket, so that the origin learns of it even
    /// if the acknowledgement is lost.
    async fn keep_ticket_refusals(
        &mut self,
        now: Millis,
        place: Option<&LanePosition>,
        outcome: StepOutcome,
    ) -> Result<StepOutcome, StoreError> {
        if let Some(place) = place
            && let StepOutcome::Done { without } | StepOutcome::NoTicket { without } = &outcome
            && !without.is_empty()
        {
            let detail = Text::clipped(&no_ticket(without));
            let refused = RefusedItem { seq: place.seq, reason: ItemRefusal::NoTicket, detail };
            self.keep_refusals(now, &place.lane, place.seq.next(), &[refused]).await?;
        }
        Ok(outcome)
    }

    async fn advance_room(&mut self, now: Millis, advance: &Advance) -> Result<StepOutcome, StoreError> {
        let (state, room) = (&advance.state, advance.state.room);
        if self.room(room).await?.is_some_and(|entry| entry.epoch != advance.ends()) {
            // The cache may be ahead if the operator has restored the database.
            self.caches.rooms.remove(&room);
        }
        let Some(entry) = self.room(room).await? else { return Ok(StepOutcome::Moved) };
        if entry.epoch != advance.ends() || !entry.active {
            return Ok(StepOutcome::Moved);
        }
        let old = entry.roster.clone();
        if advance.strict
            && let Some(invitation) = &advance.invitation
        {
            let without = self.without_ticket(invitation).await?;
            if !without.is_empty() {
                return Ok(StepOutcome::NoTicket { without });
            }
        }
        if self.advance_cursor(now, advance.place.as_ref()).await? == ItemDecision::Repeat {
            return Ok(StepOutcome::Repeat);
        }
        // A relay without members receives nothing more from the room, unless it is the hub.
        let stays = state.roster.has_relay(&self.own) || *state.hub() == self.own;
        self.write_room(state, None, stays).await?;
        self.write_commit(now, room, advance.ends(), advance.commit, &advance.decided).await?;
        let change = old.change_to(&state.roster);
        let left: Vec<&RosterEntry> =
            if stays { change.left.iter().collect() } else { old.entries().collect() };
        self.remove_members(room, state.epoch, left).await?;
        self.delete_slots_of_left(room, &change.left, stays).await?;
        if stays {
            self.add_members(room, state.epoch, change.joined.iter()).await?;
        }
        self.change_exclusions(room, &advance.exclusions).await?;
        if old.relays().iter().any(|relay| !state.roster.has_relay(relay)) {
            self.drop_digest_key(room).await?;
        }
        self.write_snapshot(state).await?;
        let invited = advance.invitation.as_ref().map(|invitation| &invitation.bundle.group_info[..]);
        if let Some(group_info) = invited.or(advance.entrance.as_deref()) {
            self.write_group_info(state, group_info).await?;
        }
        // In a direct chat, other members may mean other blocks.
        let has_same_blocks =
            state.context.kind != RoomKind::Direct || change.joined.is_empty() && change.left.is_empty();
        if let Some(entry) = self.caches.rooms.remove(&room)
            && stays
            && has_same_blocks
            && entry.context.kind == state.context.kind
        {
            self.caches.rooms.insert(
                room,
                entry.advanced(state.hub().clone(), state.context.clone(), state.roster.clone()),
            );
        }
        self.copy_room(room).await?;
        self.send_decision(now, advance, &old).await?;
        let without = match &advance.invitation {
            Some(invitation) => self.invite(now, invitation).await?,
            None => Vec::new(),
        };
        self.end_epoch(now, room, advance.ends(), state.hub(), &old).await?;
        self.release_deferred(now, room, state.epoch).await?;
        Ok(StepOutcome::Done { without })
    }

    /// Sends the decision to the local devices of the ended epoch, and at the hub also to the other
    /// relays.
    async fn send_decision(
        &mut self,
        now: Millis,
        advance: &Advance,
        old: &Roster,
    ) -> Result<(), StoreError> {
        let room = advance.state.room;
        let relays = Relays::new(old.relays()).map_err(|e| StoreError::damaged(e.to_string()))?;
        let body = advance.decided.to_cbor().into();
        let mut item = self.local_item(now, ItemKind::Decided, room, advance.ends(), body);
        item.hub = advance.state.hub().clone();
        item.relays = Some(relays.to_cbor());
        let local = old.mailboxes(&self.own);
        self.distribute(item, local, LaneClass::Control, &advance.decided_to).await?;
        for (relay, welcome) in &advance.welcome_to {
            let item = self.local_item(now, ItemKind::Lane, room, advance.ends(), welcome.clone());
            self.distribute(item, Vec::new(), LaneClass::Control, std::slice::from_ref(relay)).await?;
        }
        Ok(())
    }

    /// Ends an epoch. Without shards its end can be announced at once, because from this transaction on the relay accepts no
    /// message of that epoch.
    async fn end_epoch(
        &mut self,
        now: Millis,
        room: RoomId,
        epoch: Epoch,
        hub: &Domain,
        old: &Roster,
    ) -> Result<(), StoreError> {
        if !old.has_relay(&self.own) {
            // A hub may have no members in the room. Then it has sent no messages, and nobody waits
            // for its announcement.
            return Ok(());
        }
        if self.layout.owns_shards() {
            return self.open_end(room, epoch, hub, self.parts_of(old)).await;
        }
        self.announce_end(now, room, epoch, hub, old).await
    }

    /// Announces that this relay sends nothing more in an epoch. This item must follow its last message.
    pub(crate) async fn announce_end(
        &mut self,
        now: Millis,
        room: RoomId,
        epoch: Epoch,
        hub: &Domain,
        old: &Roster,
    ) -> Result<(), StoreError> {
        let mut item = self.local_item(now, ItemKind::EpochEnd, room, epoch, Bytes::new());
        item.hub = hub.clone();
        let (local, others) = (old.mailboxes(&self.own), old.other_relays(&self.own));
        self.distribute(item, local, LaneClass::Messages, &others).await
    }

    /// Stores an item once, and adds it to mailboxes and lanes.
    pub(crate) async fn distribute(
        &mut self,
        item: NewItem,
        mailboxes: Vec<MailboxKey>,
        class: LaneClass,
        relays: &[Domain],
    ) -> Result<(), StoreError> {
        let mut mailboxes = mailboxes;
        if let Some(entry) = self.room(item.room).await? {
            mailboxes.retain(|who| !entry.excluded.contains(who));
        }
        let mut mailboxes = self.existing(mailboxes).await?;
        if self.layout.owns_shards() {
            self.deliver_at_shards(std::mem::take(&mut mailboxes), &item).await?;
        }
        if mailboxes.is_empty() && relays.is_empty() {
            return Ok(());
        }
        let (room, bytes) = (item.room, item.body.len() as u64);
        let id = self.add_item(item);
        for who in &mailboxes {
            self.deliver(who, id, room, bytes).await?;
        }
        for relay in relays.iter().collect::<BTreeSet<_>>() {
            self.send(relay, class, id).await?;
        }
        Ok(())
    }
}

impl Tx {
    async fn write_room(
        &mut self,
        state: &RoomState,
        founded: Option<[u8; 32]>,
        active: bool,
    ) -> Result<(), StoreError> {
        let team_wait = if *state.hub() != self.own || state.context.granted_teams().is_empty() {
            0
        } else if state.members_add_teams || state.context.policy.add == Role::Member {
            TeamWait::Member.code()
        } else {
            TeamWait::Admin.code()
        };
        Query::new(
            "INSERT INTO rooms (room, hub, epoch, suite, context, founded, active, team_wait) VALUES (?,?,?,?,?,?,?,?) \
             ON CONFLICT (room) DO UPDATE SET hub = excluded.hub, epoch = excluded.epoch, \
             suite = excluded.suite, \
             context = excluded.context, active = excluded.active, team_wait = excluded.team_wait",
        )
        .bind(state.room.as_bytes().as_slice())
        .bind(state.hub().as_str())
        .bind(sql(state.epoch.0))
        .bind(sql(state.suite.code()))
        .bind(state.context.to_cbor())
        .bind(founded.map(|hash| hash.to_vec()))
        .bind(active)
        .bind(sql(team_wait))
        .execute(self.conn.tx().await?)
        .await
        .map_err(StoreError::sql("store a room"))?;
        Ok(())
    }

    async fn repair_roster(
        &mut self,
        room: RoomId,
        epoch: Epoch,
        derived: &Roster,
    ) -> Result<bool, StoreError> {
        self.caches.rooms.remove(&room);
        let Some(entry) = self.room(room).await? else { return Ok(false) };
        if entry.epoch != epoch || *entry.roster == *derived {
            return Ok(false);
        }
        let change = entry.roster.clone().change_to(derived);
        self.remove_members(room, epoch, change.left.iter().collect()).await?;
        self.add_members(room, epoch, change.joined.iter()).await?;
        self.caches.rooms.remove(&room);
        self.copy_room(room).await?;
        Ok(true)
    }

    pub(crate) async fn add_members(
        &mut self,
        room: RoomId,
        epoch: Epoch,
        joined: impl Iterator<Item = &RosterEntry>,
    ) -> Result<(), StoreError> {
        const JOIN: Batch = Batch {
            head: "INSERT INTO members (room, account, device, home, from_epoch) VALUES",
            row: "(?,?,?,?,?)",
            tail: "ON CONFLICT (room, device, from_epoch) DO UPDATE \
                   SET account = excluded.account, home = excluded.home, to_epoch = NULL",
            doing: "store a room's new members",
        };
        // One statement must not change a row twice.
        let by_device: std::collections::BTreeMap<_, _> = joined.map(|entry| (entry.device, entry)).collect();
        let joined: Vec<_> = by_device.into_values().collect();
        JOIN.run(self.conn.tx().await?, &joined, |query, entry| {
            query
                .bind(room.as_bytes().as_slice())
                .bind(entry.account.as_bytes().as_slice())
                .bind(entry.device.as_bytes().as_slice())
                .bind(entry.home.as_str())
                .bind(sql(epoch.0))
        })
        .await
    }

    pub(crate) async fn remove_members(
        &mut self,
        room: RoomId,
        epoch: Epoch,
        left: Vec<&RosterEntry>,
    ) -> Result<(), StoreError> {
        const LEAVE: Batch = Batch {
            head: "UPDATE members SET to_epoch = ? WHERE room = ? AND to_epoch IS NULL AND device IN (",
            row: "?",
            tail: ")",
            doing: "store the removed members of a room",
        };
        let bind_head = |query: Query| query.bind(sql(epoch.0)).bind(room.as_bytes().as_slice());
        LEAVE
            .fetch_with(self.conn.tx().await?, bind_head, &left, |query, entry| {
                query.bind(entry.device.as_bytes().as_slice())
            })
            .await
            .map(drop)
    }
}
