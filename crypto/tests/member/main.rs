//! Rooms, from the side of members and of observers.

mod changes;
mod garbage;
mod grown_rooms;
mod hostile;
mod keys;
mod large_rooms;
mod loan;
mod raw;
mod rejoin;
mod room;
mod slots;
mod support;
