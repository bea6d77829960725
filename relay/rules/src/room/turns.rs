//! Fair order of committers: a device that has lost three epochs to others may commit first.
//!
//! Many admins may change a room at the same time, and only one commit is decided for each epoch.
//! Without turns, a device with a slow connection could lose forever.

use std::collections::{BTreeMap, VecDeque};

use posthouse_spec::{DeviceId, Epoch, Millis, RoomId};

/// Lost epochs after which a device gets a turn.
const LOSSES: u32 = 3;
/// Length of a turn in milliseconds: time to merge the last decision and to make the next commit.
pub const TURN_MS: u64 = 3_000;
/// Maximum rooms with recorded losses. Above it, old ones are forgotten, and if that is not enough,
/// all.
const MAX_ROOMS: usize = 4096;
/// Maximum devices of one room that wait for a turn or whose losses are counted.
const MAX_DEVICES: usize = 64;
/// Time without a loss after which the losses of a room are forgotten, in milliseconds.
const OVER_MS: u64 = 60_000;

/// Losses and turns of one room.
#[derive(Debug, Default)]
struct Race {
    /// Number of successive losses of each device, and the last lost epoch.
    losses: BTreeMap<DeviceId, (u32, Epoch)>,
    /// Devices with a turn, in their order.
    turns: VecDeque<DeviceId>,
    /// End of the first device's turn.
    until: Millis,
    /// Time of the last loss.
    last: Millis,
}

/// Losses and turns of all rooms.
#[derive(Debug, Default)]
pub struct CommitTurns {
    races: BTreeMap<RoomId, Race>,
}

impl CommitTurns {
    /// Records that a device has lost an epoch to another one.
    pub fn lost(&mut self, room: RoomId, device: DeviceId, epoch: Epoch, now: Millis) {
        if self.races.len() >= MAX_ROOMS && !self.races.contains_key(&room) {
            self.races.retain(|_, race| now.0.abs_diff(race.last.0) < OVER_MS);
            if self.races.len() >= MAX_ROOMS {
                self.races.clear();
            }
        }
        let race = self.races.entry(room).or_default();
        if now.0.abs_diff(race.last.0) >= OVER_MS {
            *race = Race::default();
        }
        race.last = now;
        if race.losses.len() >= MAX_DEVICES && !race.losses.contains_key(&device) {
            return;
        }
        let (losses, last) = race.losses.entry(device).or_insert((0, epoch));
        // The same commit sent again is not another loss.
        if *losses == 0 || *last < epoch {
            (*losses, *last) = (*losses + 1, epoch);
        }
        if *losses >= LOSSES && !race.turns.contains(&device) {
            *losses = 0;
            if race.turns.is_empty() {
                race.until = now.after(TURN_MS);
            }
            race.turns.push_back(device);
        }
    }

    /// Records that a device's commit was decided.
    pub fn won(&mut self, room: RoomId, device: DeviceId, now: Millis) {
        let Some(race) = self.races.get_mut(&room) else { return };
        race.losses.remove(&device);
        if race.turns.front() == Some(&device) {
            race.until = now.after(TURN_MS);
        }
        race.turns.retain(|waiting| *waiting != device);
        if race.turns.is_empty() && race.losses.is_empty() {
            self.races.remove(&room);
        }
    }

    /// Returns how long a device must wait for another one's turn, in milliseconds. Returns 0 if it
    /// may commit.
    pub fn wait(&mut self, room: RoomId, device: DeviceId, now: Millis) -> u64 {
        let Some(race) = self.races.get_mut(&room) else { return 0 };
        // Also ends a turn if the clock was set back. Two concurrent callers may read slightly
        // different times.
        while !race.turns.is_empty() && (now >= race.until || race.until > now.after(2 * TURN_MS)) {
            race.turns.pop_front();
            race.until = now.after(TURN_MS);
        }
        match race.turns.front() {
            Some(first) if *first != device => race.until.0 - now.0,
            _ => 0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROOM: RoomId = RoomId::new([7; 32]);

    fn device(n: u8) -> DeviceId {
        DeviceId::new([n; 32])
    }

    fn lose(turns: &mut CommitTurns, who: u8, epochs: std::ops::Range<u64>) {
        for epoch in epochs {
            turns.lost(ROOM, device(who), Epoch(epoch), Millis(1_000));
        }
    }

    #[test]
    fn a_device_that_lost_three_epochs_gets_a_turn() {
        let mut turns = CommitTurns::default();
        lose(&mut turns, 1, 0..2);
        assert_eq!(turns.wait(ROOM, device(2), Millis(1_000)), 0);
        // The same epoch again is not a third loss.
        lose(&mut turns, 1, 1..2);
        assert_eq!(turns.wait(ROOM, device(2), Millis(1_000)), 0);
        lose(&mut turns, 1, 2..3);
        assert_eq!(turns.wait(ROOM, device(2), Millis(1_000)), TURN_MS);
        assert_eq!(turns.wait(ROOM, device(1), Millis(1_000)), 0);
        assert_eq!(turns.wait(RoomId::new([8; 32]), device(2), Millis(1_000)), 0);
        turns.won(ROOM, device(1), Millis(1_500));
        assert_eq!(turns.wait(ROOM, device(2), Millis(1_500)), 0);
        assert!(turns.races.is_empty());
    }

    #[test]
    fn turns_come_one_after_the_other_and_end_by_themselves() {
        let mut turns = CommitTurns::default();
        lose(&mut turns, 1, 0..3);
        lose(&mut turns, 2, 0..3);
        assert!(turns.wait(ROOM, device(2), Millis(1_000)) > 0);
        turns.won(ROOM, device(1), Millis(2_000));
        assert_eq!(turns.wait(ROOM, device(2), Millis(2_000)), 0);
        assert_eq!(turns.wait(ROOM, device(1), Millis(2_000)), TURN_MS);
        // The second device never commits.
        assert_eq!(turns.wait(ROOM, device(1), Millis(2_000 + TURN_MS)), 0);
    }

    #[test]
    fn old_races_are_forgotten_and_a_clock_that_was_set_back_holds_up_nobody() {
        let mut turns = CommitTurns::default();
        lose(&mut turns, 1, 0..2);
        turns.lost(ROOM, device(1), Epoch(9), Millis(1_000 + OVER_MS));
        assert_eq!(turns.wait(ROOM, device(2), Millis(1_000 + OVER_MS)), 0);
        for epoch in 10..13 {
            turns.lost(ROOM, device(1), Epoch(epoch), Millis(1_000 + OVER_MS));
        }
        // A concurrent caller that has read the clock slightly earlier.
        assert!(turns.wait(ROOM, device(2), Millis(990 + OVER_MS)) > 0);
        assert_eq!(turns.wait(ROOM, device(2), Millis(1)), 0);
        for room in 0..=MAX_ROOMS {
            let mut id = [0; 32];
            id[..8].copy_from_slice(&room.to_be_bytes());
            turns.lost(RoomId::new(id), device(1), Epoch(1), Millis(1_000));
        }
        assert!(turns.races.len() <= MAX_ROOMS);
    }
}
