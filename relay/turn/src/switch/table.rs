//! All tickets and allocations, and what each account uses.
//!
//! When the table is full, a new entry displaces one of the account that has the most. So a few accounts cannot shut out the others.

use std::collections::VecDeque;
use std::sync::Arc;

use foldhash::{HashMap, HashSet};
use posthouse_federation::rate_limit::{Rate, TokenBucket};
use posthouse_spec::{AccountId, DeviceId, Millis};
use rand::RngExt as _;
use rand::rngs::StdRng;
use turn_types::stun::attribute::ErrorCode;

use super::allocation::{Allocation, Credential};
use super::route::Route;
use crate::metric_names::ALLOCATIONS;

/// The lowest port of a relayed address. Browsers ignore candidates with lower ports.
const FIRST_PORT: u16 = 1024;
/// Maximum number of allocations: about half of the even ports, so that a free one is found quickly.
const MAX_ALLOCATIONS: u16 = 16_384;
/// Factor by which the bandwidth of each account shrinks while more than three quarters of the total are in use. So the accounts
/// that send the most lose packets first.
const BUSY_FACTOR: u64 = 8;

/// The limits of the server. Whoever uses a ticket counts against the account that requested it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// Bytes per second that are forwarded for one account.
    pub account_bytes_per_second: u64,
    /// Bytes per second that are forwarded in total.
    pub total_bytes_per_second: u64,
    /// Allocations of one account.
    pub account_allocations: usize,
    /// Allocations in total. It cannot be raised above its default.
    pub total_allocations: u16,
    /// Unexpired tickets in total.
    pub total_tickets: usize,
}

impl Limits {
    /// Returns the limits for these bandwidths, in megabits per second.
    #[must_use]
    pub fn with_mbit(account: u32, total: u32) -> Self {
        let bytes = |mbit: u32| u64::from(mbit) * 1_000_000 / 8;
        Self {
            account_bytes_per_second: bytes(account),
            total_bytes_per_second: bytes(total),
            account_allocations: 256,
            total_allocations: MAX_ALLOCATIONS,
            total_tickets: 65_536,
        }
    }
}

pub(super) struct Table {
    limits: Limits,
    tickets: HashMap<String, Arc<Credential>>,
    /// Allocations by the port of their relayed address.
    allocations: HashMap<u16, Allocation>,
    ports: HashMap<Route, u16>,
    accounts: HashMap<AccountId, Usage>,
    total: TokenBucket,
    /// Empty while the server is busy.
    calm: TokenBucket,
}

#[derive(Default)]
struct Usage {
    /// Oldest first.
    tickets: VecDeque<Arc<Credential>>,
    ports: Vec<u16>,
    bandwidth: TokenBucket,
}

impl Table {
    pub(super) fn new(limits: Limits) -> Self {
        let table = Self {
            limits: Limits { total_allocations: limits.total_allocations.min(MAX_ALLOCATIONS), ..limits },
            tickets: HashMap::default(),
            allocations: HashMap::default(),
            ports: HashMap::default(),
            accounts: HashMap::default(),
            total: TokenBucket::default(),
            calm: TokenBucket::default(),
        };
        table.measure();
        table
    }

    pub(super) fn add_ticket(&mut self, credential: Credential) {
        if self.tickets.len() >= self.limits.total_tickets
            && let Some(largest) = self.accounts.values_mut().max_by_key(|usage| usage.tickets.len())
            && let Some(oldest) = largest.tickets.pop_front()
        {
            self.tickets.remove(&oldest.name);
        }
        let credential = Arc::new(credential);
        self.accounts.entry(credential.account).or_default().tickets.push_back(Arc::clone(&credential));
        self.tickets.insert(credential.name.clone(), credential);
    }

    /// Returns a ticket that may open allocations.
    pub(super) fn ticket(&self, name: &str, now: Millis) -> Option<&Arc<Credential>> {
        self.tickets.get(name).filter(|credential| now < credential.expires)
    }

    /// Stores an allocation for a route that has none, and returns its port. The error is a STUN error code.
    pub(super) fn insert(&mut self, allocation: Allocation, rng: &mut StdRng) -> Result<u16, u16> {
        // An expired one may wait for the next sweep.
        self.remove(&allocation.route);
        let account = allocation.credential.account;
        let held = self.accounts.get(&account).map_or(0, |usage| usage.ports.len());
        if held >= self.limits.account_allocations {
            return Err(ErrorCode::ALLOCATION_QUOTA_REACHED);
        }
        if self.allocations.len() >= usize::from(self.limits.total_allocations) {
            let largest = self.accounts.values().map(|usage| &usage.ports).max_by_key(|ports| ports.len());
            let displaced =
                largest.filter(|ports| ports.len() > held + 1).and_then(|ports| ports.last().copied());
            self.remove_port(displaced.ok_or(ErrorCode::INSUFFICIENT_CAPACITY)?);
        }
        // Random, because two peers may use the servers of two relays at once, and both servers have the same label.
        // Even, because some clients ask for that.
        let port = loop {
            let port = rng.random_range(FIRST_PORT..=u16::MAX) & !1;
            if !self.allocations.contains_key(&port) {
                break port;
            }
        };
        self.accounts.entry(account).or_default().ports.push(port);
        self.ports.insert(allocation.route, port);
        self.allocations.insert(port, allocation);
        self.measure();
        Ok(port)
    }

    /// Returns the live allocation of a client, with its port.
    pub(super) fn of(&self, route: &Route, now: Millis) -> Option<(u16, &Allocation)> {
        let port = *self.ports.get(route)?;
        self.at(port).filter(|allocation| allocation.is_live(now)).map(|allocation| (port, allocation))
    }

    pub(super) fn of_mut(&mut self, route: &Route, now: Millis) -> Option<&mut Allocation> {
        self.allocations.get_mut(self.ports.get(route)?).filter(|allocation| allocation.is_live(now))
    }

    pub(super) fn at(&self, port: u16) -> Option<&Allocation> {
        self.allocations.get(&port)
    }

    pub(super) fn remove(&mut self, route: &Route) {
        if let Some(&port) = self.ports.get(route) {
            self.remove_port(port);
        }
    }

    /// Removes the tickets and allocations of one device, or of all devices of the account.
    pub(super) fn revoke(&mut self, account: &AccountId, device: Option<&DeviceId>) {
        let is_revoked = |credential: &Credential| device.is_none_or(|device| credential.device == *device);
        let Some(usage) = self.accounts.get_mut(account) else { return };
        for credential in usage.tickets.iter().filter(|credential| is_revoked(credential)) {
            self.tickets.remove(&credential.name);
        }
        usage.tickets.retain(|credential| !is_revoked(credential));
        for port in usage.ports.clone() {
            if self.at(port).is_some_and(|allocation| is_revoked(&allocation.credential)) {
                self.remove_port(port);
            }
        }
    }

    /// Charges bytes to an account and to the total. The error is the reason for which the packet must be dropped.
    pub(super) fn charge(
        &mut self,
        account: &AccountId,
        bytes: u64,
        now: Millis,
    ) -> Result<(), &'static str> {
        let Limits { account_bytes_per_second: each, total_bytes_per_second: total, .. } = self.limits;
        let calm = Rate::per_second(total / 4 * 3).with_burst(total / 4);
        let mut remaining = self.calm;
        let cost = if remaining.take(calm, bytes, now).is_ok() { bytes } else { bytes * BUSY_FACTOR };
        let usage = self.accounts.get_mut(account).ok_or("no-peer")?;
        usage.bandwidth.take(Rate::per_second(each), cost, now).map_err(|_| "account-bandwidth")?;
        self.calm = remaining;
        self.total.take(Rate::per_second(total), bytes, now).map_err(|_| "total-bandwidth")
    }

    /// Frees what has expired, and the allocations of devices that have no ticket left.
    ///
    /// A device in a call requests a ticket every minute. Without this rule, whoever it has called could refresh an allocation for ever.
    pub(super) fn sweep(&mut self, now: Millis) {
        self.tickets.retain(|_, credential| now < credential.expires);
        let owner = |credential: &Arc<Credential>| (credential.account, credential.device);
        let calling: HashSet<_> = self.tickets.values().map(owner).collect();
        let ended = self.allocations.iter().filter(|(_, allocation)| {
            !allocation.is_live(now) || !calling.contains(&owner(&allocation.credential))
        });
        for port in ended.map(|(port, _)| *port).collect::<Vec<_>>() {
            self.remove_port(port);
        }
        self.accounts.retain(|_, usage| {
            usage.tickets.retain(|credential| now < credential.expires);
            !usage.tickets.is_empty() || !usage.ports.is_empty()
        });
    }

    /// Returns the number of entries in all maps.
    #[cfg(test)]
    pub(super) fn entries(&self) -> usize {
        self.tickets.len() + self.allocations.len() + self.ports.len() + self.accounts.len()
    }

    fn remove_port(&mut self, port: u16) {
        let Some(allocation) = self.allocations.remove(&port) else { return };
        self.ports.remove(&allocation.route);
        if let Some(usage) = self.accounts.get_mut(&allocation.credential.account) {
            usage.ports.retain(|held| *held != port);
        }
        self.measure();
    }

    fn measure(&self) {
        metrics::gauge!(ALLOCATIONS).set(u32::try_from(self.allocations.len()).unwrap_or(u32::MAX));
    }
}
