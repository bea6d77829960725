//! Compares a device's state of a room with this relay's. So the device finds out that a restore has lost commits, and whom to ask
//! for a room that it lacks.

use std::collections::BTreeSet;

use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::client::http::{Base64, CompareRequest, CompareResponse, RosterAccount};
use posthouse_spec::{Epoch, Millis, RoomId};

use super::service::{RoomRefused, RoomService};

/// Maximum number of commits that are compared.
const MAX_COMMITS: usize = 64;
/// Maximum number of rooms that are remembered as not healed.
const MAX_UNHEALED: usize = 1024;
/// Time after its last report in which a room counts as not healed, milliseconds. A connected device reports it more often.
const REPORT_MS: u64 = 3 * 60 * 1000;

impl RoomService {
    /// Compares the state that a local device has of a room.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn standing(
        &self,
        now: Millis,
        who: MailboxKey,
        room: RoomId,
        theirs: &CompareRequest,
    ) -> Result<CompareResponse, RoomRefused> {
        let mut cached = self.inner.observers.lock(room).await;
        let mut answer = CompareResponse {
            known: false,
            kept: Some(Epoch(0)),
            members: Vec::new(),
            leaf_key: None,
            membership_ended: false,
        };
        let Some(row) = self.inner.store.room(room).await? else { return Ok(answer) };
        answer.known = row.active;
        answer.kept = self.kept_epoch(room, row.epoch, theirs).await?;
        let roster = self.inner.store.roster(room, row.epoch).await?;
        answer.membership_ended =
            theirs.epoch < row.epoch && roster.entries().all(|entry| entry.account != who.account);
        if !row.active || !roster.has(&who, &self.inner.own) {
            return Ok(answer);
        }
        if answer.kept.is_some() {
            let mut unhealed = self.inner.unhealed.lock();
            unhealed.retain(|_, reported| now < reported.after(REPORT_MS));
            if unhealed.len() < MAX_UNHEALED {
                unhealed.insert(room, now);
            }
        }
        let observer = cached.take(&self.inner.store, room, row.epoch).await?;
        let (mut leaves, mut seen) = (observer.members(), BTreeSet::new());
        cached.keep(observer);
        let own = leaves.iter().find(|leaf| leaf.member.device == who.device);
        answer.leaf_key = own.map(|leaf| Base64(leaf.claim.leaf_key.as_bytes().to_vec()));
        leaves.sort_by_key(|leaf| std::cmp::Reverse(row.context.role(&leaf.member.account)));
        let members = leaves.into_iter().map(|leaf| leaf.member).filter(|member| seen.insert(member.account));
        answer.members =
            members.map(|member| RosterAccount { account: member.account, home: member.home }).collect();
        Ok(answer)
    }

    /// Returns the rooms of which devices have lately reported commits that this relay has lost.
    #[must_use]
    pub fn unhealed_rooms(&self, now: Millis) -> Vec<RoomId> {
        let unhealed = self.inner.unhealed.lock();
        unhealed
            .iter()
            .filter(|(_, reported)| now < reported.after(REPORT_MS))
            .map(|(room, _)| *room)
            .collect()
    }

    /// Notes that a room is continued in a successor.
    pub(crate) fn note_healed(&self, room: &RoomId) {
        self.inner.unhealed.lock().remove(room);
    }

    /// Returns the last common epoch, if the device has commits that this relay lacks.
    async fn kept_epoch(
        &self,
        room: RoomId,
        ours: Epoch,
        theirs: &CompareRequest,
    ) -> Result<Option<Epoch>, RoomRefused> {
        let mut kept = (ours < theirs.epoch).then_some(ours);
        let commits = (0..theirs.epoch.0).rev().zip(theirs.commits.iter().rev()).take(MAX_COMMITS);
        for (epoch, commit) in commits.filter(|(epoch, _)| *epoch < ours.0) {
            match self.inner.store.decided(room, Epoch(epoch)).await? {
                Some(logged) if logged.commit.as_bytes()[..] != commit.0 => kept = Some(Epoch(epoch)),
                _ => break,
            }
        }
        Ok(kept)
    }
}
