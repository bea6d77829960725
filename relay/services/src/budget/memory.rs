//! Memory for transfers, with a limit for each holder and one for all.
//!
//! A transfer is charged for the bytes that it holds, not for those that it has announced. So a client that sends nothing takes
//! nothing. A fixed share would not do either: a few holders could fill the total. Therefore a transfer that finds the budget full
//! ends another one:
//!
//! 1. The newest one of the holder that has the most, if that is more than its own holder needs. The older ones go on, so even an
//!    overloaded relay completes transfers.
//! 2. Otherwise the oldest one of another holder, if it is slow.
//!
//! If there is neither, it is refused itself.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use posthouse_spec::client::Refusal;
use tokio::time::Instant;

use super::holder::Holder;
use crate::error::ApiError;

/// Age from which a transfer gives way to any other one.
const SLOW: Duration = Duration::from_secs(30);

/// Memory for one kind of transfer.
pub(crate) struct MemoryBudget {
    each: usize,
    all: usize,
    state: Mutex<State>,
}

/// The memory of one transfer. Dropping it gives it back.
pub(crate) struct Claim {
    of: Arc<MemoryBudget>,
    holder: Holder,
    id: u64,
}

/// A transfer gets no more memory, or was ended for another one.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct NoMemory;

#[derive(Default)]
struct State {
    holdings: HashMap<Holder, Holding>,
    bytes: usize,
    last_id: u64,
}

/// The transfers of one holder, oldest first.
#[derive(Default)]
struct Holding {
    transfers: BTreeMap<u64, Transfer>,
    bytes: usize,
}

struct Transfer {
    bytes: usize,
    begun: Instant,
    /// Makes the transfer free its memory. `None` if it cannot be ended any more.
    end: Option<Box<dyn FnOnce() + Send>>,
}

impl From<NoMemory> for ApiError {
    fn from(NoMemory: NoMemory) -> Self {
        let detail =
            "too many transfers are in progress, from you or other users; try again in a few seconds";
        Self::new(Refusal::Busy, detail)
    }
}

impl MemoryBudget {
    /// Creates a budget with limits for each holder and for all together, in bytes.
    pub(crate) fn new(each: usize, all: usize) -> Arc<Self> {
        Arc::new(Self { each, all, state: Mutex::default() })
    }

    /// Begins a transfer that holds nothing yet. `end` is called if it has to give way, and must not block.
    pub(crate) fn claim(self: &Arc<Self>, holder: Holder, end: impl FnOnce() + Send + 'static) -> Claim {
        let mut state = self.state.lock();
        state.last_id += 1;
        let id = state.last_id;
        let transfer = Transfer { bytes: 0, begun: Instant::now(), end: Some(Box::new(end)) };
        state.holdings.entry(holder).or_default().transfers.insert(id, transfer);
        Claim { of: Arc::clone(self), holder, id }
    }
}

impl Claim {
    /// Makes sure that the transfer may hold this many bytes.
    pub(crate) fn grow_to(&self, bytes: usize) -> Result<(), NoMemory> {
        let mut ended = Vec::new();
        let grown = self.grow(bytes, &mut ended);
        // Outside the lock, because ending a transfer may drop its claim.
        ended.into_iter().filter_map(|transfer| transfer.end).for_each(|end| end());
        grown
    }

    /// Appends bytes to the buffer of the transfer, which will have `expected` bytes at most.
    pub(crate) fn append(&self, buffer: &mut Vec<u8>, bytes: &[u8], expected: usize) -> Result<(), NoMemory> {
        let needed = buffer.len() + bytes.len();
        if needed > buffer.capacity() {
            let capacity = (2 * needed).min(expected).max(needed);
            self.grow_to(capacity)?;
            buffer.reserve_exact(capacity - buffer.len());
        }
        buffer.extend_from_slice(bytes);
        Ok(())
    }

    /// Protects the transfer from being ended, because it no longer waits for its client.
    pub(crate) fn protect(&self) -> Result<(), NoMemory> {
        let mut state = self.of.state.lock();
        let holding = state.holdings.get_mut(&self.holder).ok_or(NoMemory)?;
        holding.transfers.get_mut(&self.id).ok_or(NoMemory)?.end = None;
        Ok(())
    }

    fn grow(&self, bytes: usize, ended: &mut Vec<Transfer>) -> Result<(), NoMemory> {
        let mut state = self.of.state.lock();
        let holding = state.holdings.get(&self.holder).ok_or(NoMemory)?;
        let more = bytes.saturating_sub(holding.transfers.get(&self.id).ok_or(NoMemory)?.bytes);
        let needed = holding.bytes + more;
        if needed > self.of.each {
            return Err(NoMemory);
        }
        while state.bytes + more > self.of.all {
            let (holder, id) = state.next_to_end(self.holder, needed).ok_or(NoMemory)?;
            ended.extend(state.remove(holder, id));
        }
        let holding = state.holdings.get_mut(&self.holder).ok_or(NoMemory)?;
        holding.transfers.get_mut(&self.id).ok_or(NoMemory)?.bytes += more;
        holding.bytes += more;
        state.bytes += more;
        Ok(())
    }
}

impl Drop for Claim {
    fn drop(&mut self) {
        self.of.state.lock().remove(self.holder, self.id);
    }
}

impl State {
    /// Returns the transfer that gives way to a holder that needs this many bytes in all.
    fn next_to_end(&self, asking: Holder, needed: usize) -> Option<(Holder, u64)> {
        let others = || self.holdings.iter().filter(|(holder, _)| **holder != asking);
        let of_largest = others()
            .filter(|(_, holding)| holding.bytes > needed)
            .filter_map(|(holder, holding)| Some((holding.bytes, *holder, *holding.endable().next_back()?.0)))
            .max_by_key(|(bytes, ..)| *bytes);
        of_largest.map(|(_, holder, id)| (holder, id)).or_else(|| {
            let firsts = others().filter_map(|(holder, holding)| Some((*holder, holding.endable().next()?)));
            let (holder, (id, oldest)) = firsts.min_by_key(|(_, (id, _))| **id)?;
            (oldest.begun.elapsed() >= SLOW).then_some((holder, *id))
        })
    }

    fn remove(&mut self, holder: Holder, id: u64) -> Option<Transfer> {
        let holding = self.holdings.get_mut(&holder)?;
        let transfer = holding.transfers.remove(&id)?;
        holding.bytes -= transfer.bytes;
        self.bytes -= transfer.bytes;
        if holding.transfers.is_empty() {
            self.holdings.remove(&holder);
        }
        Some(transfer)
    }
}

impl Holding {
    /// Returns the transfers whose end would free memory.
    fn endable(&self) -> impl DoubleEndedIterator<Item = (&u64, &Transfer)> {
        self.transfers.iter().filter(|(_, transfer)| transfer.bytes > 0 && transfer.end.is_some())
    }
}

#[cfg(test)]
mod tests {
    use posthouse_spec::AccountId;
    use tokio_util::sync::CancellationToken;

    use super::*;

    fn transfer(budget: &Arc<MemoryBudget>, account: u8, bytes: usize) -> Option<(Claim, CancellationToken)> {
        let ended = CancellationToken::new();
        let token = ended.clone();
        let claim = budget.claim(Holder::Account(AccountId::new([account; 32])), move || token.cancel());
        claim.grow_to(bytes).ok().map(|()| (claim, ended))
    }

    #[tokio::test]
    async fn the_newest_transfer_of_the_largest_holder_gives_way() {
        let budget = MemoryBudget::new(6, 10);
        let held =
            [(1, 3), (1, 3), (2, 4)].map(|(account, bytes)| transfer(&budget, account, bytes).unwrap());
        assert!(transfer(&budget, 1, 1).is_none(), "the holder has its share");
        assert!(transfer(&budget, 2, 2).is_none(), "nobody has more than this one would");
        let small = transfer(&budget, 3, 2).unwrap();
        assert_eq!(held.each_ref().map(|(_, ended)| ended.is_cancelled()), [false, true, false]);
        assert_eq!((held[1].0.grow_to(1), held[1].0.protect()), (Err(NoMemory), Err(NoMemory)));
        drop((held, small));
        assert!(budget.state.lock().holdings.is_empty());
        assert_eq!(budget.state.lock().bytes, 0);
    }

    #[tokio::test(start_paused = true)]
    async fn a_slow_transfer_gives_way_unless_it_is_complete() {
        let budget = MemoryBudget::new(3, 3);
        let held = [1, 2, 3].map(|account| transfer(&budget, account, 1).unwrap());
        held[0].0.protect().unwrap();
        assert!(transfer(&budget, 4, 1).is_none());
        tokio::time::advance(SLOW).await;
        assert!(transfer(&budget, 4, 1).is_some());
        assert_eq!(held.each_ref().map(|(_, ended)| ended.is_cancelled()), [false, true, false]);
    }

    #[tokio::test]
    async fn a_buffer_is_charged_for_what_has_arrived() {
        let budget = MemoryBudget::new(100, 100);
        let ((claim, _), mut buffer) = (transfer(&budget, 1, 0).unwrap(), Vec::new());
        claim.append(&mut buffer, &[1; 10], 1000).unwrap();
        assert_eq!((budget.state.lock().bytes, buffer.capacity()), (20, 20));
        assert_eq!(claim.append(&mut buffer, &[1; 91], 1000), Err(NoMemory));
    }
}
