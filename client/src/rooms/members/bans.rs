//! Lets members find out who is banned. A ban names only the account, and its alias is known only to its relay.

use posthouse_spec::AccountId;
use posthouse_spec::cbor::List;
use posthouse_spec::content::{BannedHome, Unread};
use posthouse_spec::limits::MAX_UNREAD;
use posthouse_spec::room::Role;

use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::vault::people::{contacts, wanted_chains};
use crate::vault::rooms::contexts;
use crate::vault::rooms::room::RoomRow;

/// Tells the members the relays of some banned accounts.
pub(crate) fn tell_homes(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    banned: Vec<AccountId>,
) -> Result<(), ClientError> {
    let mut homes = Vec::new();
    for account in banned {
        homes
            .extend(tx.account_of(&account)?.map(|chain| BannedHome { account, home: chain.home().clone() }));
    }
    for homes in homes.chunks(MAX_UNREAD) {
        tx.tell(&room.room, &Unread { banned: List::new(homes.to_vec()).ok(), ..Unread::default() })?;
    }
    Ok(())
}

/// Looks up the banned accounts that this device does not know, at the relays that a member has named.
pub(crate) fn take_homes(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    by: &AccountId,
    homes: &[BannedHome],
) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    let context = contexts::newest(db, &room.current)?;
    let Some(context) = context.filter(|context| context.role(by) >= context.policy.add.min(Role::Admin))
    else {
        return Ok(());
    };
    for BannedHome { account, home } in homes {
        if context.is_banned(account) && contacts::seq(db, account)?.is_none() {
            wanted_chains::want(db, account, home)?;
            tx.work = true;
        }
    }
    Ok(())
}
