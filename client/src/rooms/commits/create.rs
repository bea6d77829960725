//! Creates groups and announcement rooms. A room exists at once on this device, without a network.
//! The next sync publishes it to its hub, and then adds its members.

use posthouse_crypto::lineage;
use posthouse_crypto::room::member::Room;
use posthouse_spec::client::http::{Base64, RoomCreate, RoomResponse};
use posthouse_spec::room::{RelayRef, RoomContext, RoomKind, Suite};
use posthouse_spec::{ManifestSeq, RoomId};
use reqwest::Method;

use super::after_commit;
use super::key_packages::leaf_identity;
use super::own_commit::failed;
use crate::context::Context;
use crate::error::ClientError;
use crate::error::room::RoomFault;
use crate::identity::verification;
use crate::model::room::NewRoom;
use crate::model::room_change::RoomChange;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::devices;
use crate::rooms::members::devices::Urgency;
use crate::rooms::profiles::profile;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{changes, room};

/// Creates the room and queues its first members. Returns the room with the ids of these changes.
///
/// # Errors
/// Name or description are too long, or the kind is neither group nor announcement room.
pub(crate) fn create(tx: &mut ClientTx<'_>, wanted: &NewRoom) -> Result<(RoomId, Vec<u64>), ClientError> {
    if !matches!(wanted.kind, RoomKind::Group | RoomKind::Announcement) {
        return Err(RoomFault::NotAGroup(wanted.kind).into());
    }
    profile::check(&wanted.name, &wanted.description, None)?;
    let (own, now) = (tx.owner.account.id(), tx.now);
    let id = RoomId::new(rand::random());
    create_local(tx, id, wanted.kind, wanted.suite, |hub| RoomContext::group(wanted.kind, hub, own))?;
    profile::change(tx, &id, &wanted.name, &wanted.description, None, false)?;
    // One commit adds the account's other devices together with the first members.
    devices::reconcile(tx, &id, &own, Urgency::Now)?;
    let mut invited = Vec::new();
    for alias in &wanted.members {
        let change = RoomChange::Add { alias: alias.clone() };
        invited.push(changes::insert(tx.vault.db()?, &id, &change, None, now)?);
    }
    Ok((id, invited))
}

/// Creates a room whose only member is this device. Its hub is the own relay.
pub(crate) fn create_local(
    tx: &mut ClientTx<'_>,
    id: RoomId,
    kind: RoomKind,
    suite: Suite,
    context: impl FnOnce(RelayRef) -> RoomContext,
) -> Result<(), ClientError> {
    let (owner, now) = (tx.owner, tx.now);
    let domain = &owner.alias.domain;
    let hub = verification::pinned_relay(tx.vault.db()?, domain)?;
    let hub = hub.ok_or_else(|| {
        failed("create a room", &format!("the manifest of {domain} is missing: sync first"))
    })?;
    let hub = RelayRef { domain: hub.domain.clone(), lineage: lineage(&hub) };
    let context = context(hub.clone());
    let (room, group_info) =
        Room::found(tx.vault.keys(), &leaf_identity(owner), id, suite, &context, &mut rand::rng(), now)
            .map_err(|error| failed("create a room", &error))?;
    let row = RoomRow {
        room: id,
        chat: id,
        current: id,
        kind,
        suite,
        state: RoomState::Founding,
        peer: None,
        hub: hub.domain,
        epoch: room.epoch(),
        first_epoch: room.epoch(),
        manifest: ManifestSeq(0),
        reason: None,
    };
    tx.vault.put_room(room);
    room::insert(tx.vault.db()?, &row, now)?;
    room::insert_unpublished(tx.vault.db()?, &id, &group_info)?;
    after_commit::record(tx, &id)
}

/// Publishes the room to its hub. Repeating this has no effect.
pub(crate) async fn publish(
    context: &Context,
    room: &RoomId,
    group_info: Vec<u8>,
) -> Result<(), ClientError> {
    let request = RoomCreate { group_info: Base64(group_info) };
    let path = format!("/v1/rooms/{room}");
    let _: RoomResponse =
        context.relay.ask(&context.owner, "create a room", Method::PUT, &path, Some(&request)).await?;
    Ok(())
}
