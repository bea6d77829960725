//! What the invitations of one commit have in common: the decision, the Welcome and the tree.
//!
//! This part can have megabytes, so it is stored once. The item of each account is an invitation in
//! which these fields are empty, and which is completed when it is read. The shared part is deleted
//! with the last item that refers to it. Such items are never in the journal: they get their rows in
//! the same transaction as the shared part.

use bytes::Bytes;
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::WelcomeDelivery;
use posthouse_spec::limits::{MAX_GROUP_INFO, MAX_HANDSHAKE};
use posthouse_spec::room::Decided;
use posthouse_spec::{Cbor, Malformed, record};

use super::error::StoreError;
use super::query::{Connection, Query};

record! {
    /// The body of a row of `welcomes`.
    pub(crate) struct SharedWelcome {
        1 => decided: Decided,
        2 => welcome: Octets<MAX_HANDSHAKE>,
        3 => group_info: Octets<MAX_GROUP_INFO>,
    }
}

/// A stored [`SharedWelcome`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct WelcomeRow {
    pub(crate) id: i64,
    pub(crate) bytes: u64,
}

/// Stores an encoded [`SharedWelcome`]. The caller must write an item that refers to it, or call [`delete_unused`].
pub(crate) async fn store(conn: &mut Connection, body: Vec<u8>) -> Result<WelcomeRow, StoreError> {
    let bytes = body.len() as u64;
    let text = "INSERT INTO welcomes (id, body) VALUES ((SELECT coalesce(max(id), 0) + 1 FROM welcomes), ?) \
                RETURNING id";
    let rows =
        Query::new(text).bind(body).fetch_all(conn).await.map_err(StoreError::sql("store a Welcome"))?;
    let row = rows.first().ok_or_else(|| StoreError::damaged("a Welcome without an id"))?;
    Ok(WelcomeRow { id: row.row_id(0)?, bytes })
}

/// Encodes an invitation without its shared part.
pub(crate) fn own_part(whole: WelcomeDelivery) -> Result<Bytes, StoreError> {
    let empty = Octets::new(Bytes::new()).map_err(|fault| damaged(&fault))?;
    let group_info = Octets::new(Bytes::new()).map_err(|fault| damaged(&fault))?;
    let decided = Decided { decision: whole.decided.decision.clone(), commit: empty.clone(), proofs: None };
    let own = WelcomeDelivery { decided, welcome: empty, group_info, ..whole };
    Ok(Delivery::Welcome(own).to_cbor().into())
}

/// Encodes an invitation from its two parts.
pub(crate) fn join(own: &[u8], shared: &[u8]) -> Result<Bytes, StoreError> {
    let Delivery::Welcome(own) = Delivery::from_cbor(own).map_err(|fault| damaged(&fault))? else {
        return Err(StoreError::damaged("an item that refers to a Welcome is no invitation"));
    };
    let SharedWelcome { decided, welcome, group_info } =
        SharedWelcome::from_cbor(shared).map_err(|fault| damaged(&fault))?;
    Ok(Delivery::Welcome(WelcomeDelivery { decided, welcome, group_info, ..own }).to_cbor().into())
}

/// Returns the bytes of an encoded invitation before and after its shared part.
pub(crate) fn around_shared(own: &Bytes) -> Result<(Bytes, Bytes), StoreError> {
    let Delivery::Welcome(welcome) = Delivery::from_cbor(own).map_err(|fault| damaged(&fault))? else {
        return Err(StoreError::damaged("an item that refers to a Welcome is no invitation"));
    };
    // The heads of the choice and of the record, the number of the variant, and each key have one byte.
    let before = 3 + 2 + welcome.room.to_cbor().len() + welcome.claim.to_cbor().len();
    let after = 2 + welcome.invited.to_cbor().len() + welcome.received.to_cbor().len();
    Ok((own.slice(..before), own.slice(own.len() - after..)))
}

/// Deletes those of the rows to which no item refers.
pub(crate) async fn delete_unused(conn: &mut Connection, mut ids: Vec<i64>) -> Result<(), StoreError> {
    ids.sort_unstable();
    ids.dedup();
    for id in ids {
        Query::new(
            "DELETE FROM welcomes WHERE id = ?1 AND (SELECT 1 FROM items WHERE welcome = ?1 LIMIT 1) IS NULL",
        )
        .bind(id)
        .execute(&mut *conn)
        .await
        .map_err(StoreError::sql("delete a delivered Welcome"))?;
    }
    Ok(())
}

fn damaged(fault: &Malformed) -> StoreError {
    StoreError::damaged(format!("an invitation: {fault}"))
}
