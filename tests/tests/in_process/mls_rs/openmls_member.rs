//! A member that uses our client's MLS.

use posthouse_crypto::room::RoomError;
use posthouse_crypto::room::member::{CommitContents, Keys, PendingCommit, Room, key_package};
use posthouse_spec::hint::Hint;
use posthouse_spec::policy::Change;
use posthouse_spec::room::{RoomContext, Suite};
use posthouse_spec::{AccountId, RoomId};

use crate::mls_rs::test_account::{NOW, ReceivedText, TestAccount, content, leaf};

/// A member with the keys of our client.
pub(crate) struct OpenMlsMember {
    pub(crate) person: TestAccount,
    pub(crate) keys: Keys,
    pub(crate) room: Option<Room>,
}

impl OpenMlsMember {
    pub(crate) fn new(seed: u64, domain: &str) -> Self {
        Self { person: TestAccount::new(seed, domain), keys: Keys::load(std::iter::empty()), room: None }
    }

    pub(crate) fn account(&self) -> AccountId {
        self.person.account.id()
    }

    /// Creates a room and returns its GroupInfo.
    pub(crate) fn create_room(&mut self, id: RoomId, context: &RoomContext) -> Vec<u8> {
        let TestAccount { account, device, rng } = &mut self.person;
        let leaf = leaf(account, device);
        let (room, group_info) =
            Room::found(&mut self.keys, &leaf, id, Suite::Classic, context, rng, NOW).unwrap();
        self.room = Some(room);
        group_info
    }

    /// Creates a key package.
    pub(crate) fn key_package(&mut self) -> Vec<u8> {
        let TestAccount { account, device, rng } = &mut self.person;
        let leaf = leaf(account, device);
        key_package(&mut self.keys, &leaf, Suite::Classic, false, rng, NOW).unwrap().bytes
    }

    pub(crate) fn join(&mut self, welcome: &[u8], group_info: &[u8]) {
        self.room = Some(Room::join(&mut self.keys, welcome, group_info).unwrap());
    }

    /// Rejoins with a GroupInfo alone. Returns the commit.
    pub(crate) fn rejoin(&mut self, group_info: &[u8]) -> PendingCommit {
        let leaf = leaf(&self.person.account, &self.person.device);
        let (room, proposed) = Room::rejoin(&mut self.keys, &leaf, group_info, None, NOW).unwrap();
        self.room = Some(room);
        proposed
    }

    /// Returns the room. Panics if this member has not joined.
    pub(crate) fn room(&self) -> &Room {
        self.room.as_ref().unwrap()
    }

    /// Returns whether this member is in the room.
    pub(crate) fn is_member(&self) -> bool {
        self.room.as_ref().is_some_and(|room| room.own_leaf().is_some())
    }

    pub(crate) fn propose(&mut self, contents: &CommitContents) -> Result<PendingCommit, RoomError> {
        self.room.as_mut().unwrap().propose(&mut self.keys, contents)
    }

    /// Applies a decided commit.
    pub(crate) fn apply_commit(&mut self, commit: &[u8]) -> Change {
        self.room.as_mut().unwrap().apply(&mut self.keys, commit).unwrap()
    }

    pub(crate) fn encrypt(&mut self, text: &str) -> Vec<u8> {
        let hint = Hint::WAKES;
        self.room.as_mut().unwrap().seal_with_hint(&mut self.keys, &content(text), &hint).unwrap()
    }

    pub(crate) fn decrypt(&mut self, body: &[u8]) -> ReceivedText {
        let opened = self.room.as_mut().unwrap().open(&mut self.keys, body).unwrap();
        ReceivedText::new(opened.sender.account, &opened.content)
    }
}
