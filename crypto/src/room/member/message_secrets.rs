//! Storage of a room's message secrets, one epoch at a time.
//!
//! The MLS library has one value for the secrets of the current epoch and of all past ones, each with a copy of all members. It writes
//! that value for every message. Here the value is taken apart, so that a message writes only the secrets of its own epoch.
//!
//! The library gets only a few of the past epochs when it loads a room. So an epoch that is missing from a written value stays in the
//! store, until [`Store::forget_epochs_before`] deletes it.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use super::keys::{Layer, Store};
use super::parts::{Parts, split};
use super::past_members::PastMembers;
use super::storage::Kind;
use crate::room::codec::{StorageError, decode, encode};

/// Number of the newest past epochs that a loaded room has in memory.
pub(super) const LOADED_EPOCHS: usize = 2;
/// Number of leaves from which the past members stay after their last epoch has ended. The next commit then writes only its changes.
const MANY_LEAVES: usize = 64;

/// Fields of the library's `MessageSecretsStore` and `EpochTree`. All others are stored without being interpreted.
const PAST_EPOCHS: &str = "past_epoch_trees";
const EPOCH: &str = "epoch";
const MEMBERS: &str = "leaves";

/// Initial bytes of CBOR (RFC 8949): an array and a map of indefinite length, their end, and null.
const ARRAY: u8 = 0x9f;
const MAP: u8 = 0xbf;
const END: u8 = 0xff;
const NULL: u8 = 0xf6;

/// The stored past epochs of a room.
#[derive(Default, Serialize, Deserialize)]
struct Index {
    /// The epochs, oldest first.
    epochs: Vec<u64>,
    /// Number of leaves in the epoch that was added last.
    leaves: usize,
}

impl Store {
    /// Stores the library's message secrets. Within [`Store::about_epoch`], the other past epochs are taken to be unchanged.
    pub(super) fn put_message_secrets(
        &self,
        group: &impl Serialize,
        secrets: &impl Serialize,
    ) -> Result<(), StorageError> {
        let group = encode(group)?;
        let is_unsplit = !matches!(self.fetch_own(Kind::MessageSecrets, &group), Ok(None));
        let only = self.subject().filter(|_| !is_unsplit);
        let past = EpochsWriter { store: self, group: &group, only };
        let mut writer = SecretsWriter { past, fields: Fields::default() };
        split(secrets, &mut writer)?;
        self.put_own(Kind::CurrentSecrets, &group, &writer.fields.packed());
        if is_unsplit {
            self.forget_own(Kind::MessageSecrets, &group);
        }
        Ok(())
    }

    /// Returns the values that [`Store::put_message_secrets`] reads for a message of the current epoch. A damaged one is left out.
    pub(super) fn copy_for_current_epoch(&self, group: &impl Serialize) -> Layer {
        let key = Self::key(Kind::MessageSecrets, group).ok();
        key.and_then(|key| self.get(&key).ok().map(|value| (key, value))).into_iter().collect()
    }

    /// Returns the library's message secrets with the newest past epochs, and with the one of [`Store::about_epoch`].
    pub(super) fn fetch_message_secrets<T: DeserializeOwned>(
        &self,
        group: &impl Serialize,
    ) -> Result<Option<T>, StorageError> {
        let group = encode(group)?;
        if let Some(unsplit) = self.fetch_own(Kind::MessageSecrets, &group)? {
            return decode(&unsplit).map(Some);
        }
        let Some(current) = self.fetch_own(Kind::CurrentSecrets, &group)? else { return Ok(None) };
        let mut epochs = self.index(&group)?.epochs;
        let newest = epochs.split_off(epochs.len().saturating_sub(LOADED_EPOCHS));
        epochs.retain(|epoch| Some(*epoch) == self.subject());
        epochs.extend(newest);
        decode(&self.assemble(&group, &current, epochs)?).map(Some)
    }

    /// Returns the encoding of the library's value with these past epochs.
    fn assemble(
        &self,
        group: &[u8],
        current: &[u8],
        epochs: Vec<u64>,
    ) -> Result<Zeroizing<Vec<u8>>, StorageError> {
        let mut whole = Zeroizing::new(Vec::new());
        begin_struct(&mut whole, current, PAST_EPOCHS)?;
        if !epochs.is_empty() {
            let members = self.fetch_own(Kind::PastMembers, group)?.ok_or(StorageError::Incomplete)?;
            let members = PastMembers::from_bytes(&members)?;
            for epoch in epochs {
                let fields = self.fetch_own(Kind::PastSecrets, &epoch_name(group, epoch))?;
                begin_struct(&mut whole, &fields.ok_or(StorageError::Incomplete)?, MEMBERS)?;
                for member in members.of(epoch) {
                    whole.extend_from_slice(member);
                }
                whole.extend([END, END]);
            }
        }
        whole.extend([END, END]);
        Ok(whole)
    }

    /// Deletes all message secrets of a group.
    pub(super) fn forget_message_secrets(&self, group: &impl Serialize) -> Result<(), StorageError> {
        let name = encode(group)?;
        self.forget_own(Kind::MessageSecrets, &name);
        self.forget_own(Kind::CurrentSecrets, &name);
        self.forget_past_epochs(group)
    }

    /// Deletes all past epochs of a group, even if they are damaged.
    pub(super) fn forget_past_epochs(&self, group: &impl Serialize) -> Result<(), StorageError> {
        let group = encode(group)?;
        for key in self.keys_of_kind(Kind::PastSecrets as u8) {
            if key.get(1..).is_some_and(|name| name.starts_with(&group)) {
                self.set(key, None);
            }
        }
        self.forget_own(Kind::PastMembers, &group);
        self.forget_own(Kind::PastEpochs, &group);
        Ok(())
    }

    /// Deletes the past epochs before `oldest`. The library must have dropped them first, or it would write them again.
    pub(super) fn forget_epochs_before(
        &self,
        group: &impl Serialize,
        oldest: u64,
    ) -> Result<(), StorageError> {
        let group = encode(group)?;
        let mut index = self.index(&group)?;
        for epoch in index.epochs.iter().filter(|epoch| **epoch < oldest) {
            self.forget_own(Kind::PastSecrets, &epoch_name(&group, *epoch));
        }
        index.epochs.retain(|epoch| *epoch >= oldest);
        if index.epochs.is_empty() && index.leaves < MANY_LEAVES {
            self.forget_own(Kind::PastMembers, &group);
            self.forget_own(Kind::PastEpochs, &group);
        } else {
            self.put_own(Kind::PastEpochs, &group, &encode(&index)?);
        }
        Ok(())
    }

    fn index(&self, group: &[u8]) -> Result<Index, StorageError> {
        self.fetch_own(Kind::PastEpochs, group)?.map_or_else(|| Ok(Index::default()), |bytes| decode(&bytes))
    }

    /// Lists a new past epoch, and stores its members.
    fn add_epoch(
        &self,
        group: &[u8],
        epoch: u64,
        members: &(impl Serialize + ?Sized),
    ) -> Result<(), StorageError> {
        let mut index = self.index(group)?;
        if index.epochs.contains(&epoch) {
            return Ok(());
        }
        let mut encoded = Elements::default();
        split(members, &mut encoded)?;
        let stored = self.fetch_own(Kind::PastMembers, group)?.unwrap_or_default();
        let mut past = PastMembers::from_bytes(&stored)?;
        past.add(epoch, &encoded.0, index.epochs.first().copied().unwrap_or(epoch))?;
        self.put_own(Kind::PastMembers, group, &past.to_bytes());
        index.epochs.push(epoch);
        index.leaves = encoded.0.len();
        self.put_own(Kind::PastEpochs, group, &encode(&index)?);
        Ok(())
    }
}

fn epoch_name(group: &[u8], epoch: u64) -> Vec<u8> {
    [group, epoch.to_be_bytes().as_slice()].concat()
}

/// Receives the fields of the library's value.
struct SecretsWriter<'a> {
    past: EpochsWriter<'a>,
    fields: Fields,
}

impl Parts for SecretsWriter<'_> {
    fn part<T: Serialize + ?Sized>(&mut self, name: &'static str, value: &T) -> Result<(), StorageError> {
        if name == PAST_EPOCHS { split(value, &mut self.past) } else { self.fields.push(name, value) }
    }
}

/// Receives the past epochs.
#[derive(Clone, Copy)]
struct EpochsWriter<'a> {
    store: &'a Store,
    group: &'a [u8],
    /// The only epoch that can have changed.
    only: Option<u64>,
}

impl Parts for EpochsWriter<'_> {
    fn part<T: Serialize + ?Sized>(&mut self, _: &'static str, value: &T) -> Result<(), StorageError> {
        let mut writer = EpochWriter { to: *self, epoch: None, fields: Fields::default() };
        split(value, &mut writer)?;
        if let Some(epoch) = writer.changed_epoch()? {
            self.store.put_own(Kind::PastSecrets, &epoch_name(self.group, epoch), &writer.fields.packed());
        }
        Ok(())
    }
}

/// Receives the fields of one past epoch.
struct EpochWriter<'a> {
    to: EpochsWriter<'a>,
    epoch: Option<u64>,
    fields: Fields,
}

impl EpochWriter<'_> {
    /// Returns the epoch, if it can have changed.
    fn changed_epoch(&self) -> Result<Option<u64>, StorageError> {
        let unnumbered = || StorageError::Encode("a past epoch does not begin with its number".to_owned());
        let epoch = self.epoch.ok_or_else(unnumbered)?;
        Ok(self.to.only.is_none_or(|only| only == epoch).then_some(epoch))
    }
}

impl Parts for EpochWriter<'_> {
    fn part<T: Serialize + ?Sized>(&mut self, name: &'static str, value: &T) -> Result<(), StorageError> {
        if name == EPOCH {
            self.epoch = Some(decode(&encode(&value)?)?);
        }
        match self.changed_epoch()? {
            Some(epoch) if name == MEMBERS => self.to.store.add_epoch(self.to.group, epoch, value),
            Some(_) => self.fields.push(name, value),
            None => Ok(()),
        }
    }
}

/// The encoded elements of a sequence without secrets.
#[derive(Default)]
struct Elements(Vec<Vec<u8>>);

impl Parts for Elements {
    fn part<T: Serialize + ?Sized>(&mut self, _: &'static str, value: &T) -> Result<(), StorageError> {
        self.0.push(std::mem::take(&mut *encode(&value)?));
        Ok(())
    }
}

/// The encoded names and values of a struct's fields.
#[derive(Default)]
struct Fields(Vec<Zeroizing<Vec<u8>>>);

impl Fields {
    fn push<T: Serialize + ?Sized>(&mut self, name: &str, value: &T) -> Result<(), StorageError> {
        self.0.extend([encode(&name)?, encode(&value)?]);
        Ok(())
    }

    /// Returns the fields with each run of nulls as one null and a count. A secret tree has four nulls for every silent leaf.
    fn packed(&self) -> Zeroizing<Vec<u8>> {
        let mut packed = Zeroizing::new(Vec::new());
        for field in &self.0 {
            let mut rest = field.as_slice();
            while let Some(&first) = rest.first() {
                let len = if first == NULL {
                    let count =
                        rest.iter().take(usize::from(u8::MAX)).take_while(|byte| **byte == NULL).count();
                    packed.extend([NULL, u8::try_from(count).unwrap_or(u8::MAX)]);
                    count
                } else {
                    let len = rest.iter().position(|byte| *byte == NULL).unwrap_or(rest.len());
                    packed.extend_from_slice(&rest[..len]);
                    len
                };
                rest = &rest[len..];
            }
        }
        packed
    }
}

/// Appends the beginning of a struct with these packed fields, and of its last field, which is a list.
fn begin_struct(whole: &mut Vec<u8>, packed: &[u8], list: &str) -> Result<(), StorageError> {
    whole.push(MAP);
    let mut bytes = packed.iter().copied();
    while let Some(byte) = bytes.next() {
        let count = if byte == NULL { bytes.next().ok_or(StorageError::Decode("secret tree"))? } else { 1 };
        whole.extend(std::iter::repeat_n(byte, usize::from(count)));
    }
    whole.extend_from_slice(&encode(&list)?);
    whole.push(ARRAY);
    Ok(())
}

#[cfg(test)]
mod tests {
    use openmls::prelude::{Credential, CredentialType, LeafNodeIndex, Member};
    use posthouse_spec::room::{RelayRef, RoomContext, Suite};
    use posthouse_spec::{AccountId, ChainSeq, Epoch, EventHash, Lineage, Millis, RoomId};

    use super::*;
    use crate::SigningKey;
    use crate::room::member::{Keys, LeafIdentity, Room, key_package};
    use crate::room::suite;

    /// The shape of the library's value.
    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Secrets {
        past_epoch_trees: Vec<Past>,
        message_secrets: Vec<Option<u8>>,
    }

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Past {
        epoch: u64,
        message_secrets: Vec<Option<u8>>,
        leaves: Vec<Member>,
    }

    /// Returns secrets in whose every epoch another leaf is blank, and one leaf has a new key.
    fn secrets(epochs: &[u8]) -> Secrets {
        let tree = |epoch: u8| [vec![None; 600], vec![Some(NULL), Some(epoch)], vec![None; 255]].concat();
        let member = |leaf: u8, key: u8| {
            let credential = Credential::new(CredentialType::Basic, vec![leaf]);
            Member::new(LeafNodeIndex::new(leaf.into()), vec![key], vec![leaf], credential)
        };
        let past = |&epoch: &u8| Past {
            epoch: epoch.into(),
            message_secrets: tree(epoch),
            leaves: (0..8)
                .filter(|leaf| *leaf != epoch)
                .map(|leaf| member(leaf, u8::from(leaf < epoch)))
                .collect(),
        };
        Secrets { past_epoch_trees: epochs.iter().map(past).collect(), message_secrets: tree(9) }
    }

    #[test]
    fn an_unsplit_value_keeps_all_its_epochs_when_a_message_splits_it() {
        let keys = Keys::load(std::iter::empty());
        let (store, all) = (keys.store(), secrets(&[1, 2, 3, 4, 5]));
        let read =
            |epoch| store.about_epoch(Epoch(epoch), || store.fetch_message_secrets::<Secrets>(&"room"));
        store.put_own(Kind::MessageSecrets, &encode(&"room").unwrap(), &encode(&all).unwrap());
        assert_eq!(read(6).unwrap().unwrap(), all);
        store.about_epoch(Epoch(6), || store.put_message_secrets(&"room", &all)).unwrap();
        for epoch in 1..=3 {
            assert_eq!(read(epoch.into()).unwrap().unwrap(), secrets(&[epoch, 4, 5]));
        }
        store.forget_epochs_before(&"room", 3).unwrap();
        assert_eq!(read(2).unwrap().unwrap(), secrets(&[4, 5]));
        store.forget_message_secrets(&"room").unwrap();
        assert_eq!(read(5).unwrap(), None);
    }

    fn leaf(number: u8, device: &SigningKey) -> LeafIdentity<'_> {
        let (account, head) = (AccountId::new([number; 32]), EventHash::new([number; 32]));
        LeafIdentity { account, home: "a.example".parse().unwrap(), device, seq: ChainSeq(0), head }
    }

    #[test]
    fn an_unsplit_value_keeps_the_later_epochs_when_the_end_of_one_splits_it() {
        let (id, rng, now) = (RoomId::new([1; 32]), &mut rand::rng(), Millis(1));
        let (mut keys, mut bobs_keys) = (Keys::load(std::iter::empty()), Keys::load(std::iter::empty()));
        let (alice, bob) = (SigningKey::from_seed(&[1; 32]), SigningKey::from_seed(&[2; 32]));
        let context = RoomContext::direct(RelayRef {
            domain: "a.example".parse().unwrap(),
            lineage: Lineage::new([7; 32]),
        });
        let (mut room, _) =
            Room::found(&mut keys, &leaf(1, &alice), id, Suite::Classic, &context, rng, now).unwrap();
        let package = key_package(&mut bobs_keys, &leaf(2, &bob), Suite::Classic, false, rng, now).unwrap();
        let invitation = room.invite(&mut keys, &[package.bytes]).unwrap();
        room.merge_own(&mut keys).unwrap();
        let mut bobs_room =
            Room::join(&mut bobs_keys, &invitation.welcome.unwrap(), &invitation.group_info).unwrap();
        let mut late = Vec::new();
        for _ in 0..5 {
            late.push(bobs_room.seal(&mut bobs_keys, b"tea").unwrap());
            let renewal = room.renew(&mut keys).unwrap();
            room.merge_own(&mut keys).unwrap();
            bobs_room.apply(&mut bobs_keys, &renewal.commit).unwrap();
        }
        let (store, group) = (keys.store(), suite::group_id(&id));
        let name = encode(&group).unwrap();
        let current = store.fetch_own(Kind::CurrentSecrets, &name).unwrap().unwrap();
        let unsplit = store.assemble(&name, &current, (1..=5).collect()).unwrap();
        store.forget_message_secrets(&group).unwrap();
        store.put_own(Kind::MessageSecrets, &name, &unsplit);

        let mut room = Room::load(&keys, &id).unwrap();
        room.forget_epoch(&mut keys, Epoch(1)).unwrap();
        let opens: Vec<bool> = late.iter().map(|sealed| room.open(&mut keys, sealed).is_ok()).collect();
        assert_eq!(opens, [false, true, true, true, true]);
    }
}
