//! Whether a call is still on. The age of its start and the signals in the mailbox rule out most calls. The others need a beacon, as in a
//! running app, because the start may have waited at another relay, or the caller's app may have crashed.

use std::collections::BTreeSet;
use std::time::Duration;

use posthouse_runtime::time::{Instant, sleep};
use posthouse_spec::client::http::Base64;
use posthouse_spec::client::socket::EphemeralPush;
use posthouse_spec::slot::EphemeralBody;
use posthouse_spec::{AccountId, CallId, Millis, RoomId};
use reqwest::Method;
use rusqlite::Connection;

use crate::calls::{RINGING_BEACON_MS, RINGING_MS};
use crate::clock;
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::model::call::CallState;
use crate::model::message::Message;
use crate::model::moving::ChatNotice;
use crate::rooms::calls::access;
use crate::vault::Reader;
use crate::vault::messages::calls;
use crate::vault::people::contacts;
use crate::vault::people::contacts::Relationship;
use crate::vault::rooms::{memberships, room};

const DOING: &str = "find out whether a call is ringing";
/// Time for which a peek waits for a caller's beacon. One of two may be lost.
const BEACON_WAIT: Duration = Duration::from_millis(2 * RINGING_BEACON_MS + 200);
/// Pause between two requests for ephemerals.
const PAUSE: Duration = Duration::from_millis(300);

/// The wait for beacons. It outlasts a failed read of the vault, because a phone has no time to wait twice.
#[derive(Default)]
pub(super) struct BeaconWait {
    first_answer: Option<Instant>,
    signs: BTreeSet<Sign>,
}

impl BeaconWait {
    /// Waits for the beacons of the calls that these messages have started. Returns the local numbers of those that have none.
    pub(super) async fn silent(
        &mut self,
        context: &Context,
        mut doubtful: Vec<&Message>,
    ) -> Result<BTreeSet<u64>, ClientError> {
        doubtful.retain(|start| !self.confirms(start));
        while !doubtful.is_empty() {
            let is_last = self.first_answer.is_some_and(|first| first.elapsed() >= BEACON_WAIT);
            self.fetch(context).await?;
            doubtful.retain(|start| !self.confirms(start));
            if is_last || doubtful.is_empty() {
                break;
            }
            sleep(PAUSE).await;
        }
        Ok(doubtful.iter().map(|start| start.local).collect())
    }

    async fn fetch(&mut self, context: &Context) -> Result<(), ClientError> {
        let ephemerals: Vec<Base64> = context
            .relay
            .ask(&context.owner, DOING, Method::POST, "/v1/mailbox/ephemerals", None::<&()>)
            .await?;
        self.first_answer.get_or_insert_with(Instant::now);
        for encoded in &ephemerals {
            let Ok(push) = encoded.read::<EphemeralPush>() else { continue };
            let sign = Sign::read(&mut context.vault.read().await?, &push)?;
            self.signs.extend(sign);
        }
        Ok(())
    }

    fn confirms(&self, start: &Message) -> bool {
        self.signs.iter().any(|sign| sign.confirms(start))
    }
}

/// What an ephemeral says about calls.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Sign {
    /// This account lets this call ring.
    Rings(AccountId, CallId),
    /// The view lacks the keys of this chat's present epoch, so its beacons cannot be read.
    Unreadable(RoomId),
}

impl Sign {
    fn read(vault: &mut Reader<'_>, push: &EphemeralPush) -> Result<Option<Self>, VaultError> {
        let Some(row) = room::by_id(vault.db()?, &push.room)? else { return Ok(None) };
        if row.epoch != push.epoch {
            return Ok(Some(Self::Unreadable(row.chat)));
        }
        let Ok((state, keys)) = vault.room(&push.room) else { return Ok(Some(Self::Unreadable(row.chat))) };
        Ok(match state.open_ephemeral(keys, &push.origin, &push.body) {
            Ok((member, EphemeralBody::Call(beacon))) if beacon.rings => {
                Some(Self::Rings(member.account, beacon.call))
            }
            _ => None,
        })
    }

    /// Checks whether the call that a message has started counts as on. In doubt it does, because the app stops following a missed call.
    fn confirms(&self, start: &Message) -> bool {
        match (self, &start.notice) {
            (Self::Rings(caller, call), Some(ChatNotice::Call { id, .. })) => {
                start.account == Some(*caller) && id == call
            }
            (Self::Rings(..), _) => false,
            (Self::Unreadable(chat), _) => start.room == Some(*chat),
        }
    }
}

/// Returns the state of the call that a message has started, unless it is known to be over or this account has responded.
/// `relay_time` is the present time at the relay, because this device's clock may be minutes off.
pub(super) fn state(
    db: &Connection,
    own: &AccountId,
    message: &Message,
    relay_time: Millis,
) -> Result<Option<CallState>, VaultError> {
    let (Some(ChatNotice::Call { id, .. }), Some(room)) = (&message.notice, &message.room) else {
        return Ok(None);
    };
    let Some(room) = room::by_id(db, room)? else { return Ok(None) };
    let chat = room.conversation();
    let (Some(line), Some(facts)) =
        (calls::line(db, &chat, id)?, access::facts(db, own, &chat, id, clock::now())?)
    else {
        return Ok(None);
    };
    let is_on = line.local == message.local
        && relay_time < message.sent.after(RINGING_MS)
        && !line.record.summary.left_by.contains(&line.caller)
        && facts.line.is_some_and(|line| line.awaits_response)
        && contacts::alias_and_standing(db, &line.caller)?.1 != Relationship::Blocked
        && (room.peer.is_some() || memberships::belongs(db, &room, &line.caller)?);
    Ok(is_on.then_some(if facts.rings { CallState::Ringing } else { CallState::Running }))
}
