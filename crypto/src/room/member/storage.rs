//! Implementation of the MLS library's storage interface with a [`Store`].
//!
//! A storage key is one byte for the kind of value, followed by the encoded name that the library
//! gives the value.

use openmls::prelude::{KeyPackage, KeyPackageBundle};
use openmls_traits::storage::{CURRENT_VERSION, StorageProvider, traits};
use serde::Serialize;
use serde::de::DeserializeOwned;
use zeroize::Zeroizing;

use super::keys::Store;
use crate::room::codec::{StorageError, decode, encode};

/// Kinds of values. A number is never reused for another kind.
#[derive(Clone, Copy)]
#[repr(u8)]
pub(super) enum Kind {
    Tree = 1,
    Context = 2,
    InterimTranscriptHash = 3,
    ConfirmationTag = 4,
    JoinConfig = 5,
    OwnLeafNodes = 6,
    GroupState = 7,
    Proposals = 8,
    OwnLeafIndex = 9,
    EpochSecrets = 10,
    ResumptionPsks = 11,
    /// The secrets of all epochs in one value, as versions up to 0.3.0 have written them. The next write splits it.
    MessageSecrets = 12,
    EpochKeyPairs = 13,
    KeyPackage = 14,
    EncryptionKeyPair = 15,
    SignatureKeyPair = 16,
    Psk = 17,
    /// Private signature key of a leaf. It is stored separately from the group's state, so that a
    /// device that lost the state can still replace its own leaf.
    LeafKey = 32,
    /// This device's own state of a room, in addition to the MLS group.
    LocalState = 33,
    /// Message secrets of the current epoch.
    CurrentSecrets = 34,
    /// List of the stored past epochs.
    PastEpochs = 35,
    /// Message secrets of one past epoch.
    PastSecrets = 36,
    /// Members of the past epochs.
    PastMembers = 37,
}

/// A list of values with their names, all encoded.
type Entries = Vec<(Vec<u8>, Vec<u8>)>;

impl Store {
    pub(super) fn key(kind: Kind, name: &impl Serialize) -> Result<Vec<u8>, StorageError> {
        let mut key = vec![kind as u8];
        key.extend_from_slice(&encode(name)?);
        Ok(key)
    }

    fn put(
        &self,
        kind: Kind,
        name: &impl Serialize,
        value: &(impl Serialize + ?Sized),
    ) -> Result<(), StorageError> {
        self.set(Self::key(kind, name)?, Some(encode(&value)?));
        Ok(())
    }

    fn fetch<T: DeserializeOwned>(
        &self,
        kind: Kind,
        name: &impl Serialize,
    ) -> Result<Option<T>, StorageError> {
        self.get(&Self::key(kind, name)?)?.map(|bytes| decode(&bytes)).transpose()
    }

    fn forget(&self, kind: Kind, name: &impl Serialize) -> Result<(), StorageError> {
        self.set(Self::key(kind, name)?, None);
        Ok(())
    }

    fn entries(&self, kind: Kind, name: &impl Serialize) -> Result<Entries, StorageError> {
        Ok(self.fetch(kind, name)?.unwrap_or_default())
    }

    fn append(
        &self,
        kind: Kind,
        name: &impl Serialize,
        entry: &impl Serialize,
        value: &impl Serialize,
    ) -> Result<(), StorageError> {
        let mut entries = self.entries(kind, name)?;
        entries.push((encode(entry)?.to_vec(), encode(value)?.to_vec()));
        self.put(kind, name, &entries)
    }

    /// Deletes the private keys of expired key packages. Entries that cannot be decoded are kept.
    pub(super) fn forget_key_packages(
        &self,
        is_expired: impl Fn(&KeyPackage) -> bool,
    ) -> Result<usize, StorageError> {
        let mut forgotten = 0;
        for key in self.keys_of_kind(Kind::KeyPackage as u8) {
            let Some(value) = self.get(&key)? else { continue };
            if decode::<KeyPackageBundle>(&value).is_ok_and(|bundle| is_expired(bundle.key_package())) {
                self.set(key, None);
                forgotten += 1;
            }
        }
        Ok(forgotten)
    }

    /// Stores a value of this crate.
    pub(super) fn put_own(&self, kind: Kind, name: &[u8], value: &[u8]) {
        self.set([&[kind as u8], name].concat(), Some(Zeroizing::new(value.to_vec())));
    }

    /// Returns a value of this crate.
    pub(super) fn fetch_own(
        &self,
        kind: Kind,
        name: &[u8],
    ) -> Result<Option<Zeroizing<Vec<u8>>>, StorageError> {
        self.get(&[&[kind as u8], name].concat())
    }

    /// Deletes a value of this crate.
    pub(super) fn forget_own(&self, kind: Kind, name: &[u8]) {
        self.set([&[kind as u8], name].concat(), None);
    }
}

macro_rules! written {
    ($($method:ident<$first:ident, $second:ident>($name:ident, $value:ident) = $kind:ident;)+) => {$(
        fn $method<$first: traits::$first<CURRENT_VERSION>, $second: traits::$second<CURRENT_VERSION>>(
            &self,
            name: &$name,
            value: &$value,
        ) -> Result<(), StorageError> {
            self.put(Kind::$kind, name, value)
        }
    )+};
}

macro_rules! read {
    ($($method:ident<$first:ident, $second:ident>($name:ident) -> $value:ident = $kind:ident;)+) => {$(
        fn $method<$first: traits::$first<CURRENT_VERSION>, $second: traits::$second<CURRENT_VERSION>>(
            &self,
            name: &$name,
        ) -> Result<Option<$value>, StorageError> {
            self.fetch(Kind::$kind, name)
        }
    )+};
}

macro_rules! deleted {
    ($($method:ident($name:ident) = $kind:ident;)+) => {$(
        fn $method<$name: traits::$name<CURRENT_VERSION>>(&self, name: &$name) -> Result<(), StorageError> {
            self.forget(Kind::$kind, name)
        }
    )+};
}

impl StorageProvider<CURRENT_VERSION> for Store {
    type Error = StorageError;

    written! {
        write_mls_join_config<GroupId, MlsGroupJoinConfig>(GroupId, MlsGroupJoinConfig) = JoinConfig;
        write_tree<GroupId, TreeSync>(GroupId, TreeSync) = Tree;
        write_interim_transcript_hash<GroupId, InterimTranscriptHash>(GroupId, InterimTranscriptHash)
            = InterimTranscriptHash;
        write_context<GroupId, GroupContext>(GroupId, GroupContext) = Context;
        write_confirmation_tag<GroupId, ConfirmationTag>(GroupId, ConfirmationTag) = ConfirmationTag;
        write_group_state<GroupState, GroupId>(GroupId, GroupState) = GroupState;
        write_resumption_psk_store<GroupId, ResumptionPskStore>(GroupId, ResumptionPskStore) = ResumptionPsks;
        write_own_leaf_index<GroupId, LeafNodeIndex>(GroupId, LeafNodeIndex) = OwnLeafIndex;
        write_group_epoch_secrets<GroupId, GroupEpochSecrets>(GroupId, GroupEpochSecrets) = EpochSecrets;
        write_signature_key_pair<SignaturePublicKey, SignatureKeyPair>(SignaturePublicKey, SignatureKeyPair)
            = SignatureKeyPair;
        write_encryption_key_pair<EncryptionKey, HpkeKeyPair>(EncryptionKey, HpkeKeyPair) = EncryptionKeyPair;
        write_key_package<HashReference, KeyPackage>(HashReference, KeyPackage) = KeyPackage;
        write_psk<PskId, PskBundle>(PskId, PskBundle) = Psk;
    }

    read! {
        mls_group_join_config<GroupId, MlsGroupJoinConfig>(GroupId) -> MlsGroupJoinConfig = JoinConfig;
        tree<GroupId, TreeSync>(GroupId) -> TreeSync = Tree;
        group_context<GroupId, GroupContext>(GroupId) -> GroupContext = Context;
        interim_transcript_hash<GroupId, InterimTranscriptHash>(GroupId) -> InterimTranscriptHash
            = InterimTranscriptHash;
        confirmation_tag<GroupId, ConfirmationTag>(GroupId) -> ConfirmationTag = ConfirmationTag;
        group_state<GroupState, GroupId>(GroupId) -> GroupState = GroupState;
        resumption_psk_store<GroupId, ResumptionPskStore>(GroupId) -> ResumptionPskStore = ResumptionPsks;
        own_leaf_index<GroupId, LeafNodeIndex>(GroupId) -> LeafNodeIndex = OwnLeafIndex;
        group_epoch_secrets<GroupId, GroupEpochSecrets>(GroupId) -> GroupEpochSecrets = EpochSecrets;
        signature_key_pair<SignaturePublicKey, SignatureKeyPair>(SignaturePublicKey) -> SignatureKeyPair
            = SignatureKeyPair;
        encryption_key_pair<HpkeKeyPair, EncryptionKey>(EncryptionKey) -> HpkeKeyPair = EncryptionKeyPair;
        key_package<HashReference, KeyPackage>(HashReference) -> KeyPackage = KeyPackage;
        psk<PskBundle, PskId>(PskId) -> PskBundle = Psk;
    }

    deleted! {
        delete_own_leaf_nodes(GroupId) = OwnLeafNodes;
        delete_group_config(GroupId) = JoinConfig;
        delete_tree(GroupId) = Tree;
        delete_confirmation_tag(GroupId) = ConfirmationTag;
        delete_group_state(GroupId) = GroupState;
        delete_context(GroupId) = Context;
        delete_interim_transcript_hash(GroupId) = InterimTranscriptHash;
        delete_all_resumption_psk_secrets(GroupId) = ResumptionPsks;
        delete_own_leaf_index(GroupId) = OwnLeafIndex;
        delete_group_epoch_secrets(GroupId) = EpochSecrets;
        delete_signature_key_pair(SignaturePublicKey) = SignatureKeyPair;
        delete_encryption_key_pair(EncryptionKey) = EncryptionKeyPair;
        delete_key_package(HashReference) = KeyPackage;
        delete_psk(PskId) = Psk;
    }

    fn write_message_secrets<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        MessageSecrets: traits::MessageSecrets<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
        secrets: &MessageSecrets,
    ) -> Result<(), StorageError> {
        self.put_message_secrets(group, secrets)
    }

    fn message_secrets<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        MessageSecrets: traits::MessageSecrets<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
    ) -> Result<Option<MessageSecrets>, StorageError> {
        self.fetch_message_secrets(group)
    }

    fn delete_message_secrets<GroupId: traits::GroupId<CURRENT_VERSION>>(
        &self,
        group: &GroupId,
    ) -> Result<(), StorageError> {
        self.forget_message_secrets(group)
    }

    fn append_own_leaf_node<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        LeafNode: traits::LeafNode<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
        leaf: &LeafNode,
    ) -> Result<(), StorageError> {
        self.append(Kind::OwnLeafNodes, group, &(), leaf)
    }

    fn own_leaf_nodes<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        LeafNode: traits::LeafNode<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
    ) -> Result<Vec<LeafNode>, StorageError> {
        self.entries(Kind::OwnLeafNodes, group)?.iter().map(|(_, leaf)| decode(leaf)).collect()
    }

    fn queue_proposal<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        ProposalRef: traits::ProposalRef<CURRENT_VERSION>,
        QueuedProposal: traits::QueuedProposal<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
        name: &ProposalRef,
        proposal: &QueuedProposal,
    ) -> Result<(), StorageError> {
        self.append(Kind::Proposals, group, name, proposal)
    }

    fn queued_proposal_refs<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        ProposalRef: traits::ProposalRef<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
    ) -> Result<Vec<ProposalRef>, StorageError> {
        self.entries(Kind::Proposals, group)?.iter().map(|(name, _)| decode(name)).collect()
    }

    fn queued_proposals<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        ProposalRef: traits::ProposalRef<CURRENT_VERSION>,
        QueuedProposal: traits::QueuedProposal<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
    ) -> Result<Vec<(ProposalRef, QueuedProposal)>, StorageError> {
        let entries = self.entries(Kind::Proposals, group)?;
        entries.iter().map(|(name, proposal)| Ok((decode(name)?, decode(proposal)?))).collect()
    }

    fn remove_proposal<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        ProposalRef: traits::ProposalRef<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
        name: &ProposalRef,
    ) -> Result<(), StorageError> {
        let gone = encode(name)?;
        let mut entries = self.entries(Kind::Proposals, group)?;
        entries.retain(|(name, _)| *name != *gone);
        self.put(Kind::Proposals, group, &entries)
    }

    fn clear_proposal_queue<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        ProposalRef: traits::ProposalRef<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
    ) -> Result<(), StorageError> {
        self.forget(Kind::Proposals, group)
    }

    fn write_encryption_epoch_key_pairs<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        EpochKey: traits::EpochKey<CURRENT_VERSION>,
        HpkeKeyPair: traits::HpkeKeyPair<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
        epoch: &EpochKey,
        leaf: u32,
        pairs: &[HpkeKeyPair],
    ) -> Result<(), StorageError> {
        self.put(Kind::EpochKeyPairs, &(group, epoch, leaf), pairs)
    }

    fn encryption_epoch_key_pairs<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        EpochKey: traits::EpochKey<CURRENT_VERSION>,
        HpkeKeyPair: traits::HpkeKeyPair<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
        epoch: &EpochKey,
        leaf: u32,
    ) -> Result<Vec<HpkeKeyPair>, StorageError> {
        Ok(self.fetch(Kind::EpochKeyPairs, &(group, epoch, leaf))?.unwrap_or_default())
    }

    fn delete_encryption_epoch_key_pairs<
        GroupId: traits::GroupId<CURRENT_VERSION>,
        EpochKey: traits::EpochKey<CURRENT_VERSION>,
    >(
        &self,
        group: &GroupId,
        epoch: &EpochKey,
        leaf: u32,
    ) -> Result<(), StorageError> {
        self.forget(Kind::EpochKeyPairs, &(group, epoch, leaf))
    }
}
