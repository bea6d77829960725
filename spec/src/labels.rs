//! Domain separation: every label under which something is signed, hashed or derived, in one table.
//!
//! The label of a signature is the `external_aad` of its COSE_Sign1, so a signature for one type of
//! payload is invalid for every other. A label is never reused for another purpose; a new format
//! gets a new number.

macro_rules! labels {
    ($($(#[$meta:meta])* $name:ident = $text:literal;)+) => {
        $($(#[$meta])* pub const $name: &str = $text;)+
        /// Every label. A test checks that they are all different.
        pub const ALL: &[&str] = &[$($name),+];
    };
}

labels! {
    /// An event of an account's chain, signed by the recovery key or a device key.
    ACCOUNT_EVENT = "posthouse/account-event/1";
    /// An account's request for an alias, signed by its device key.
    ALIAS_CLAIM = "posthouse/alias-claim/1";
    /// A relay's binding of an alias, signed by its ordering key.
    ALIAS_BINDING = "posthouse/alias-binding/1";
    /// An account's request to be deleted, signed by its recovery key.
    ACCOUNT_DELETION = "posthouse/account-deletion/1";
    /// A relay's confirmation that it has deleted an account, signed by its ordering key.
    ACCOUNT_DELETED = "posthouse/account-deleted/1";
    /// The leaf claim in an MLS credential, signed by the device key.
    LEAF_CLAIM = "posthouse/leaf-claim/1";
    /// A device's response to a login challenge.
    LOGIN = "posthouse/login/1";
    /// A claim of key packages, signed by the claiming device.
    KEY_CLAIM = "posthouse/key-claim/1";
    /// The upload of a commit: the device's signature over the whole commit.
    COMMIT_UPLOAD = "posthouse/commit-upload/1";
    /// A device's statement that it rejoins a room, in the authenticated data of its external
    /// commit.
    REJOIN = "posthouse/rejoin/1";
    /// A device's statement that its account leaves a room, in the authenticated data of the commit
    /// that removes it.
    LEAVE = "posthouse/leave/1";
    /// The code that a new device shows during linking: a hash of its key.
    LINK_CODE = "posthouse/link-code/1";
    /// Id of the rendezvous at which the two devices meet at their relay, derived from that code.
    LINK_PLACE = "posthouse/link-place/1";
    /// Id of the rendezvous of an offer, derived from the code that the existing device shows.
    OFFER_PLACE = "posthouse/offer-place/1";
    /// The hash with which a new device proves that it has seen the code of an offer.
    OFFER_PROOF = "posthouse/offer-proof/1";
    /// Derivation of the number that both devices show.
    LINK_NUMBER = "posthouse/link-number/1";
    /// Derivation of the new device's encryption key.
    LINK_FROM_NEW = "posthouse/link-from-new/1";
    /// Derivation of the existing device's encryption key.
    LINK_FROM_OLD = "posthouse/link-from-old/1";
    /// Id of the rendezvous at which one device of an account transfers its history to another.
    HISTORY_PLACE = "posthouse/history-place/1";
    /// Derivation of the encryption key of the device that requests the history.
    HISTORY_FROM_NEW = "posthouse/history-from-new/1";
    /// Derivation of the encryption key of the device that sends it.
    HISTORY_FROM_OLD = "posthouse/history-from-old/1";
    /// An account's request to join a room through an invite link, signed by its device key.
    JOIN_ASK = "posthouse/join-ask/1";
    /// The news of a removal for the removed account, signed by a device key of an admin.
    REMOVAL = "posthouse/removal/1";
    /// The hash that binds an invite link to its creator and its room.
    JOIN_LINK = "posthouse/join-link/1";
    /// The teams that a group follows, signed by a device key of its owner.
    TEAM_CHOICE = "posthouse/team-choice/1";
    /// A message that may be passed on to new members, signed by the device key of its author.
    SHARED_CONTENT = "posthouse/shared-content/1";
    /// A hub's decision, signed by its ordering key.
    DECISION = "posthouse/decision/1";
    /// A relay's manifest, signed by its root key.
    MANIFEST = "posthouse/manifest/1";
    /// An envelope, signed by a node key.
    ENVELOPE = "posthouse/envelope/1";
    /// The content of a slot, signed by the key of the device's leaf.
    SLOT = "posthouse/slot/1";
    /// The MLS exporter label of the key for an epoch's slots.
    SLOT_KEY = "posthouse/slot-key/1";
    /// The MLS exporter label of the key for one leaf's ephemerals in an epoch.
    EPHEMERAL_KEY = "posthouse/ephemeral-key/1";
    /// The `info` of the HPKE encryption to one device (RFC 9180).
    DEVICE_SEAL = "posthouse/device-seal/1";
    /// Part of the associated data when a message is encrypted again for a device that could not
    /// decrypt it.
    AGAIN_SEAL = "posthouse/again-seal/1";
    /// Part of the associated data when a signal of a call is encrypted for one device.
    CALL_SEAL = "posthouse/call-seal/1";
    /// Part of the associated data when records are encrypted for the admins of a group.
    ADMIN_SEAL = "posthouse/admin-seal/1";
    /// The `info` of the HPKE encryption of a mailbag to its destination relay.
    MAILBAG_SEAL = "posthouse/mailbag-seal/1";
    /// The `info` of the HPKE encryption of a card.
    CARD_SEAL = "posthouse/card-seal/1";
    /// The key for the marks that a relay attaches to its own messages.
    MARK_KEY = "posthouse/mark-key/1";
    /// Derivation of an account's mention key from a group's mention secret.
    MENTION_KEY = "posthouse/mention-key/1";
    /// Derivation of the tag by which a relay recognises a mention.
    MENTION_TAG = "posthouse/mention-tag/1";
    /// Derivation of the lookup tag and the encryption key of a room's digest.
    ROOM_DIGEST = "posthouse/room-digest/1";
    /// The hash that selects the shard on which a room's digests are gossiped.
    DIGEST_SHARD = "posthouse/digest-shard/1";
    /// The hash of the safety number.
    SAFETY_NUMBER = "posthouse/safety-number/1";
    /// Derivation of the recovery key from the entropy of the 24 words.
    RECOVERY_KEY = "posthouse/recovery-key/1";
    /// Encryption of the vault's key (key wrapping).
    VAULT_KEY = "posthouse/vault-key/1";
    /// Derivation of the backup key (X25519) from the entropy of the 24 words.
    BACKUP_KEY = "posthouse/backup-key/1";
    /// The `info` of the HPKE encryption of a backup's own key to the backup key.
    BACKUP_SEAL = "posthouse/backup-seal/1";
    /// Encryption of a backup's own key under the vault's key (key wrapping).
    BACKUP_VAULT = "posthouse/backup-vault/1";
    /// Derivation of the encryption key of a backup's segments, and of the commitment to it.
    BACKUP_STREAM = "posthouse/backup-stream/1";
    /// Derivation of the encryption key of a blob's content, and of the commitment to it.
    BLOB_STREAM = "posthouse/blob-stream/1";
    /// Derivation of the encryption key of a blob's list of chunks, and of the commitment to it.
    BLOB_LIST = "posthouse/blob-list/1";
    /// Derivation of the token with which a blob is read.
    BLOB_READ = "posthouse/blob-read/1";
}

#[cfg(test)]
mod tests {
    #[test]
    fn no_two_labels_are_the_same() {
        let mut all = super::ALL.to_vec();
        all.sort_unstable();
        all.dedup();
        assert_eq!(all.len(), super::ALL.len());
    }
}
