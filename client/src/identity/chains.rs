//! Stores the better of two chains of an account, and notes what follows from that for its rooms.

use posthouse_crypto::Account;
use posthouse_crypto::identity::Preference;
use posthouse_spec::ChainSeq;
use rusqlite::Connection;

use crate::clock;
use crate::error::VaultError;
use crate::model::moving::ChatNotice;
use crate::vault::account::own_move::MoveStage;
use crate::vault::account::owner::Owner;
use crate::vault::account::{own_move, owner, records};
use crate::vault::people::account_news::AccountNews;
use crate::vault::people::{account_news, contacts, deleted_accounts, revocations};
use crate::vault::rooms::own_key_packages;

/// Stores another account's chain if it is better than the known one. Returns how it ranks.
pub(crate) fn store(db: &Connection, known: &Account, found: &Account) -> Result<Preference, VaultError> {
    let (account, rank) = (known.id(), known.prefer(found));
    note(db, known, found, rank)?;
    if rank.takes_other() {
        contacts::set_chain(db, found)?;
        if has_moved(known, found) {
            deleted_accounts::lift_by_move(db, &account)?;
        }
        // The user must compare the safety number again if the person's half of it has changed.
        if known.recovery() != found.recovery() {
            records::clear(db, &records::verified(&account), clock::now())?;
        }
    }
    Ok(rank)
}

/// Stores the own account's chain if it is better than the known one. One with another home waits until the sync has followed it.
pub(crate) fn store_own(db: &Connection, owner: &Owner, found: &Account) -> Result<Preference, VaultError> {
    let known = owner.account.now();
    let rank = known.prefer(found);
    if rank.takes_other() && has_moved(&known, found) {
        own_move::put(db, MoveStage::ToFollow, found)?;
        return Ok(rank);
    }
    note(db, &known, found, rank)?;
    if rank.takes_other() {
        if rank == Preference::OtherWins {
            // The relay deletes the key packages that name the branch which has lost.
            own_key_packages::forget_last_resorts(db)?;
        }
        owner::set_chain(db, found)?;
        // Updated before the commit: if the commit fails, the chain is fetched again, and it is valid in any case.
        owner.account.replace(found.clone());
    }
    Ok(rank)
}

/// Checks whether the last moves of two chains differ. Their homes may be the same.
pub(crate) fn has_moved(known: &Account, found: &Account) -> bool {
    known.homes().last() != found.homes().last()
}

fn note(db: &Connection, known: &Account, found: &Account, rank: Preference) -> Result<(), VaultError> {
    let account = known.id();
    let common = known.common_events(found);
    let is_decision = found.chain()[common..].iter().any(|event| event.kid() == known.recovery());
    let fork = ChainSeq(common.saturating_sub(1) as u64);
    if rank.takes_other() {
        revocations::notice(db, found, fork, clock::now())?;
    } else if rank == Preference::PinnedWins && known.recovery() == found.recovery() {
        revocations::notice_branch(db, found, fork, clock::now())?;
    }
    if rank == Preference::Undecided {
        return account_news::warn(db, account, ChatNotice::Forked { account, decided: false });
    }
    if rank == Preference::OtherWins
        || is_decision && rank == Preference::Extends && account_news::is_forked(db, account)?
    {
        account_news::warn(db, account, ChatNotice::Forked { account, decided: true })?;
    }
    if rank == Preference::OtherWins || rank == Preference::Extends && has_moved(known, found) {
        let stale =
            (rank == Preference::OtherWins && known.home() != found.home()).then(|| known.home().clone());
        account_news::push(db, &AccountNews { account, notice: None, stale })?;
    }
    Ok(())
}
