//! Messages between the devices of one account, in the room that only they are in.

use super::MimiContent;
use crate::cbor::{Cbor as _, List, Malformed, Octets, Text};
use crate::ids::{DeviceId, Millis};
use crate::limits::{MAX_RECORD, MAX_RECORD_NAME, MAX_RECORDS};
use crate::record;

/// Media type of [`OwnRecords`].
pub const RECORDS: &str = "application/vnd.posthouse.records+cbor";
/// Media type of [`OwnHistory`].
pub const HISTORY: &str = "application/vnd.posthouse.history+cbor";

record! {
    /// A setting or note that the devices of an account synchronise. Of two records with the same
    /// name the later one is valid; of two with the same time, the one with the larger value.
    pub struct OwnRecord {
        /// Name of the record.
        1 => name: Text<MAX_RECORD_NAME>,
        /// Time of the last change.
        2 => time: Millis,
        /// The value as JSON; absent if the record was deleted.
        3 => value: Option<Text<MAX_RECORD>>,
    }
}

record! {
    /// Changed records.
    pub struct OwnRecords {
        /// The records.
        1 => records: List<OwnRecord, MAX_RECORDS>,
    }
}

record! {
    /// Request for the history, or the answer to it. A device that was added with the recovery phrase
    /// asks another one of its account. The answer contains the rendezvous for the transfer.
    pub struct OwnHistory {
        /// The device that is asked, or that receives the answer.
        1 => device: DeviceId,
        /// The answer; absent in a request.
        2 => offer: Option<HistoryOffer>,
    }
}

record! {
    /// Rendezvous for the transfer of the history.
    pub struct HistoryOffer {
        /// Secret of the two devices, from which they derive the rendezvous and their keys.
        1 => secret: Octets<32>,
        /// Position of the last message in the history.
        2 => last: u64,
    }
}

impl MimiContent {
    /// Creates a request for the history, or the answer to one.
    #[must_use]
    pub fn own_history(salt: [u8; 16], history: &OwnHistory) -> Self {
        Self::with_content_type(salt, HISTORY, history.to_cbor())
    }

    /// Returns the request for the history, or the answer, if the message is one. A malformed one
    /// is an error.
    #[must_use]
    pub fn as_own_history(&self) -> Option<Result<OwnHistory, Malformed>> {
        self.content_of_type(HISTORY).map(OwnHistory::from_cbor)
    }

    /// Creates a message with changed records.
    #[must_use]
    pub fn own_records(salt: [u8; 16], records: &OwnRecords) -> Self {
        Self::with_content_type(salt, RECORDS, records.to_cbor())
    }

    /// Returns the changed records if the message contains any. Malformed ones are an error.
    #[must_use]
    pub fn as_own_records(&self) -> Option<Result<OwnRecords, Malformed>> {
        self.content_of_type(RECORDS).map(OwnRecords::from_cbor)
    }
}
