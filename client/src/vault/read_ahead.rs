//! Decrypts the messages of a batch in another thread, while the vault's thread stores the earlier ones.
//!
//! The rooms in memory are only a cache of the MLS keys, so they can be lent to that thread. The keys stay in the vault, and change only
//! when the transaction takes a result. If anything else needs a lent room, or a message is passed over, the loan is void: its remaining
//! results are dropped, and the room is loaded from the keys again. So the stored state is the same as without this module.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use posthouse_crypto::room::member::{LentRoom, OpenedAhead, Room};
use posthouse_runtime::task::{JoinHandle, spawn_blocking};
use posthouse_spec::client::delivery::MessageDelivery;
use posthouse_spec::{MailboxSeq, RoomId};

/// Number of messages that are decrypted in one step. At most two steps are in memory, and a browser does nothing else during one.
const STEP: usize = 24;

/// An encrypted message at its position in the mailbox.
pub(crate) struct Sealed {
    pub(crate) seq: MailboxSeq,
    pub(crate) message: MessageDelivery,
}

/// The loans of one batch. The default has none.
#[derive(Default)]
pub(super) struct ReadAhead {
    /// The rooms whose loans are not void.
    lent: BTreeSet<RoomId>,
    /// The result for the item that is being processed.
    current: Option<Decrypted>,
    ready: VecDeque<Decrypted>,
    running: Option<JoinHandle<(Worker, VecDeque<Decrypted>)>>,
}

/// The result for one message.
pub(super) struct Decrypted {
    sealed: Sealed,
    pub(super) opened: OpenedAhead,
    /// The room, if this is its last message.
    pub(super) returned: Option<Box<Room>>,
}

impl ReadAhead {
    /// Begins to decrypt messages. `rooms` has the room of each.
    pub(super) fn start(rooms: BTreeMap<RoomId, LentRoom>, messages: VecDeque<Sealed>) -> Self {
        let lent = rooms.keys().copied().collect();
        let last = messages.iter().map(|sealed| (sealed.message.room, sealed.seq)).collect();
        Self { lent, running: Worker { rooms, messages, last }.start(), ..Self::default() }
    }

    /// Moves on to the next item of the batch, and waits for its result if it has one.
    pub(super) async fn advance(&mut self, seq: MailboxSeq) {
        // The later results of its room would use up the key of a message that is not stored.
        if let Some(passed_over) = self.current.take() {
            self.void(&passed_over.sealed.message.room);
        }
        while self.ready.is_empty()
            && let Some(running) = self.running.take()
            && let Ok((worker, ready)) = running.await
        {
            (self.ready, self.running) = (ready, worker.start());
        }
        self.current = self.ready.pop_front_if(|next| next.sealed.seq == seq);
    }

    /// Returns the result for the current item, if that is this message. The caller must accept it.
    pub(super) fn take(&mut self, message: &MessageDelivery) -> Option<Decrypted> {
        self.current
            .take_if(|current| self.lent.contains(&message.room) && current.sealed.message == *message)
    }

    /// Ends the loan of a room, if there is one.
    pub(super) fn void(&mut self, room: &RoomId) {
        self.lent.remove(room);
    }
}

/// The work that remains. It moves to the other thread for each step, so that no thread ever waits for the vault.
struct Worker {
    rooms: BTreeMap<RoomId, LentRoom>,
    messages: VecDeque<Sealed>,
    /// Position of each room's last message.
    last: BTreeMap<RoomId, MailboxSeq>,
}

impl Worker {
    fn start(mut self) -> Option<JoinHandle<(Self, VecDeque<Decrypted>)>> {
        if self.messages.is_empty() {
            return None;
        }
        Some(spawn_blocking(move || {
            let ready = (0..STEP).filter_map(|_| self.decrypt_next()).collect();
            (self, ready)
        }))
    }

    fn decrypt_next(&mut self) -> Option<Decrypted> {
        let sealed = self.messages.pop_front()?;
        let MessageDelivery { room: id, origin, body, .. } = &sealed.message;
        let (room, opened) = self.rooms.remove(id)?.open_from(origin, body)?;
        let returned = if self.last.get(id) == Some(&sealed.seq) {
            Some(Box::new(room.end()))
        } else {
            self.rooms.insert(*id, room);
            None
        };
        Some(Decrypted { sealed, opened, returned })
    }
}
