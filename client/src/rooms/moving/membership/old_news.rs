//! Finds what a commit in a successor does that a statement has told this device before. The commit's usual lines would mislead.

use std::collections::BTreeSet;

use posthouse_spec::{AccountId, Millis};

use super::statements;
use crate::error::ClientError;
use crate::model::moving::ChatNotice;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::room_events;
use crate::vault::messages::order::EventTime;
use crate::vault::messages::system_messages;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{member_since, memberships};

/// A statement follows its commit at once, and another relay dates it. A repeated removal comes later than this. Milliseconds.
const CLOCK_SKEW_MS: u64 = 1_000;

#[derive(Default)]
pub(crate) struct OldNews {
    /// The members who arrive late, and whom this device of a newcomer has not listed so far.
    earlier: BTreeSet<AccountId>,
    /// The people who come or go, and whose removal the chat shows already.
    removed: BTreeSet<AccountId>,
    /// The removed people whom the committer may only be carrying over.
    returning: BTreeSet<AccountId>,
    time: Option<Millis>,
}

impl OldNews {
    /// Looks at the accounts `before` and `after` a commit whose decisions are not stored yet.
    pub(crate) fn of(
        tx: &mut ClientTx<'_>,
        room: &RoomRow,
        (before, after): (&BTreeSet<AccountId>, &BTreeSet<AccountId>),
        time: EventTime,
    ) -> Result<Self, ClientError> {
        let (EventTime::At { time, .. } | EventTime::Decided(Some(time))) = time else {
            return Ok(Self::default());
        };
        let (db, mut old) = (tx.vault.db()?, Self { time: Some(time), ..Self::default() });
        if before == after || !room.is_group() || !room.is_current() {
            return Ok(old);
        }
        let (absent, admitted) = (statements::absent(db, room)?, member_since::last(db, room)?);
        for account in before.symmetric_difference(after) {
            let known = memberships::of(db, &room.chat, account)?;
            let skew = if before.contains(account) { CLOCK_SKEW_MS } else { 0 };
            if absent.contains(account) && known.membership.time < admitted {
                old.earlier.insert(*account);
            } else if known.has_ended_after(Millis(time.0.saturating_sub(skew)))
                && !known.lacks_line
                && (known.may_return || known.is_back)
            {
                old.removed.insert(*account);
            } else if known.may_return && after.contains(account) {
                old.returning.insert(*account);
            }
        }
        Ok(old)
    }

    /// Corrects the chat. Returns the accounts `before` the commit, changed so that the old news is no difference.
    pub(crate) fn show(
        mut self,
        tx: &mut ClientTx<'_>,
        room: &RoomRow,
        before: &BTreeSet<AccountId>,
    ) -> Result<BTreeSet<AccountId>, ClientError> {
        for account in &self.removed & before {
            let notice = ChatNotice::RemovedIsBack { account };
            system_messages::delete_notice(
                tx.vault.db()?,
                &room.chat,
                notice,
                self.time.unwrap_or(Millis(0)),
            )?;
        }
        for account in self.returning {
            if memberships::is_out(tx.vault.db()?, &room.chat, &account)? {
                self.earlier.insert(account);
            }
        }
        if let Some(account) = self.earlier.first().copied() {
            let notice = ChatNotice::Arrived { account, others: self.earlier.len() as u64 - 1 };
            room_events::put_dated_notice(tx, &room.room, notice, self.time)?;
        }
        Ok(&(before ^ &self.removed) | &self.earlier)
    }
}
