//! Tables of outgoing data: queued messages, ciphertexts, receipts and slots.

pub(crate) mod left_out;
pub(crate) mod missing;
pub(crate) mod outbox;
pub(crate) mod outgoing;
pub(crate) mod receipts;
pub(crate) mod send_keys;
pub(crate) mod sent_ciphertexts;
pub(crate) mod sent_counts;
pub(crate) mod slot_state;
pub(crate) mod undelivered;
