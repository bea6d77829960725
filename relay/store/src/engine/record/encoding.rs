//! CBOR encoding of a journal record: an array of the format version and the rows of each kind.
//! Rows are arrays in the order of their fields.

use std::sync::Arc;

use bytes::Bytes;
use posthouse_relay_rules::lane::Ledger;
use posthouse_spec::cbor::{Reader, Writer};
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::{Cbor, Incarnation, Malformed, Number};

use super::{CursorRow, DeviceRow, LaneRow, Record, SlotRow, WindowRow};
use crate::engine::items::{ItemKind, NewItem, Submitter};
use crate::engine::parts::lanes::{Parcel, ParcelSeq};
use crate::engine::parts::layout::Part;
use crate::types::IncomingLaneId;

/// Format version. A program that reads a later version refuses the store.
const VERSION: u64 = 2;
/// Number of fields of a record, with its version.
const FIELDS: usize = 11;

impl Cbor for Record {
    fn write(&self, w: &mut Writer) {
        w.array(FIELDS);
        w.uint(VERSION);
        rows(w, &self.items, |w, (id, item)| {
            w.array(12);
            w.int(*id);
            write_item(w, item);
        });
        rows(w, &self.mailbox, |w, (device, seq, item)| {
            w.array(3);
            w.int(*device);
            seq.write(w);
            w.int(*item);
        });
        rows(w, &self.outbox, |w, (lane, row, item, bytes)| {
            w.array(4);
            w.int(*lane);
            row.write(w);
            w.int(*item);
            w.uint(*bytes);
        });
        rows(w, &self.devices, |w, row| {
            w.array(6);
            w.int(row.id);
            row.incarnation.write(w);
            row.acked.write(w);
            row.next.write(w);
            row.given.write(w);
            w.bool(row.greeted);
        });
        rows(w, &self.lanes, |w, row| {
            w.array(8);
            w.int(row.id);
            w.uint(row.base);
            row.ledger.incarnation.write(w);
            row.ledger.next.write(w);
            row.ledger.acked.write(w);
            row.ledger.handed.write(w);
            w.bool(row.ledger.sending);
            w.uint(row.bytes);
        });
        rows(w, &self.cursors, |w, row| {
            w.array(5);
            row.lane.origin.write(w);
            row.lane.class.write(w);
            row.lane.incarnation.write(w);
            row.next.write(w);
            row.touched.write(w);
        });
        rows(w, &self.windows, |w, row| {
            w.array(3);
            w.int(row.device);
            row.accepted.write(w);
            w.bytes(&row.taken);
        });
        rows(w, &self.slots, write_slot);
        rows(w, &self.parcels, write_parcel);
        rows(w, &self.received, write_received);
    }

    fn read(r: &mut Reader<'_>) -> Result<Self, Malformed> {
        let is_first_version = match (r.array("a record", usize::MAX)?, r.uint()?) {
            (7, 1) => true,
            (FIELDS, VERSION) => false,
            _ => return Err(Malformed::BadValue("a record of a newer version of this program")),
        };
        let mut windows = Vec::new();
        Ok(Self {
            items: read_rows(r, 12, |r| Ok((r.int()?, read_item(r)?)))?,
            mailbox: read_rows(r, 3, |r| Ok((r.int()?, Cbor::read(r)?, r.int()?)))?,
            outbox: read_rows(r, 4, |r| Ok((r.int()?, Cbor::read(r)?, r.int()?, r.uint()?)))?,
            devices: match is_first_version {
                true => read_rows(r, 8, |r| read_device_with_window(r, &mut windows))?,
                false => read_rows(r, 6, |r| {
                    let (id, incarnation) = (r.int()?, read_optional(r, Incarnation::read)?);
                    read_positions(r, id, incarnation)
                })?,
            },
            lanes: read_rows(r, 8, |r| {
                let (id, base) = (r.int()?, r.uint()?);
                let ledger = Ledger {
                    incarnation: Cbor::read(r)?,
                    next: Cbor::read(r)?,
                    acked: Cbor::read(r)?,
                    handed: Cbor::read(r)?,
                    sending: r.bool()?,
                };
                Ok(LaneRow { id, base, ledger, bytes: r.uint()? })
            })?,
            cursors: read_rows(r, 5, |r| {
                let (origin, class, incarnation) = (Cbor::read(r)?, LaneClass::read(r)?, Cbor::read(r)?);
                let lane = IncomingLaneId { origin, class, incarnation };
                Ok(CursorRow { lane, next: Cbor::read(r)?, touched: Cbor::read(r)? })
            })?,
            windows: match is_first_version {
                true => windows,
                false => read_rows(r, 3, |r| {
                    Ok(WindowRow { device: r.int()?, accepted: Cbor::read(r)?, taken: blob(r)? })
                })?,
            },
            slots: if is_first_version { Vec::new() } else { read_rows(r, 5, read_slot)? },
            parcels: if is_first_version { Vec::new() } else { read_rows(r, 3, read_parcel)? },
            received: if is_first_version { Vec::new() } else { read_rows(r, 2, read_received)? },
        })
    }
}

fn read_positions(
    r: &mut Reader<'_>,
    id: i64,
    incarnation: Option<Incarnation>,
) -> Result<DeviceRow, Malformed> {
    let (acked, next, given) = (Cbor::read(r)?, Cbor::read(r)?, Cbor::read(r)?);
    Ok(DeviceRow { id, incarnation, acked, next, given, greeted: r.bool()? })
}

/// Reads a device of version 1, whose row also contains its submits.
fn read_device_with_window(r: &mut Reader<'_>, windows: &mut Vec<WindowRow>) -> Result<DeviceRow, Malformed> {
    let (id, incarnation, accepted) = (r.int()?, read_optional(r, Incarnation::read)?, Cbor::read(r)?);
    let row = read_positions(r, id, incarnation)?;
    windows.push(WindowRow { device: id, accepted, taken: blob(r)? });
    Ok(row)
}

fn write_parcel(w: &mut Writer, (to, parcel): &(Part, Parcel)) {
    w.array(3);
    w.uint(to.0.into());
    w.uint(parcel.seq.0);
    w.bytes(&parcel.body);
}

fn read_parcel(r: &mut Reader<'_>) -> Result<(Part, Parcel), Malformed> {
    let (to, seq) = read_received(r)?;
    Ok((to, Parcel { seq, body: blob(r)?.into() }))
}

fn write_received(w: &mut Writer, (from, seq): &(Part, ParcelSeq)) {
    w.array(2);
    w.uint(from.0.into());
    w.uint(seq.0);
}

fn read_received(r: &mut Reader<'_>) -> Result<(Part, ParcelSeq), Malformed> {
    let part = Part::from_number(r.uint()?).ok_or(Malformed::BadValue("the number of a shard"))?;
    Ok((part, ParcelSeq(r.uint()?)))
}

fn write_slot(w: &mut Writer, row: &SlotRow) {
    w.array(5);
    w.int(row.id);
    write_optional(w, row.device, Writer::int);
    row.written.write(w);
    row.slot.write(w);
    rows(w, &row.peers, |w, peer| peer.write(w));
}

fn read_slot(r: &mut Reader<'_>) -> Result<SlotRow, Malformed> {
    let (id, device) = (r.int()?, read_optional(r, Reader::int)?);
    let (written, slot) = (Cbor::read(r)?, Arc::new(Cbor::read(r)?));
    let peers = (0..r.array("relays", usize::MAX)?).map(|_| Cbor::read(r)).collect::<Result<_, _>>()?;
    Ok(SlotRow { id, device, written, slot, peers })
}

fn rows<T>(w: &mut Writer, rows: &[T], write: impl Fn(&mut Writer, &T)) {
    w.array(rows.len());
    for row in rows {
        write(w, row);
    }
}

fn read_rows<T>(
    r: &mut Reader<'_>,
    fields: usize,
    mut read: impl FnMut(&mut Reader<'_>) -> Result<T, Malformed>,
) -> Result<Vec<T>, Malformed> {
    let count = r.array("rows", usize::MAX)?;
    (0..count)
        .map(|_| {
            expect_len(r, fields)?;
            read(r)
        })
        .collect()
}

fn expect_len(r: &mut Reader<'_>, fields: usize) -> Result<(), Malformed> {
    if r.array("a row", fields)? == fields { Ok(()) } else { Err(Malformed::BadValue("a row lacks columns")) }
}

pub(crate) fn write_item(w: &mut Writer, item: &NewItem) {
    w.uint(item.kind as u64);
    item.room.write(w);
    item.hub.write(w);
    item.epoch.write(w);
    item.origin.write(w);
    item.received.write(w);
    write_optional(w, item.submitter, |w, submitter| w.int(submitter.device));
    write_optional(w, item.submitter, |w, submitter| submitter.number.write(w));
    write_optional(w, item.relays.as_deref(), Writer::bytes);
    write_optional(w, item.mark.as_deref(), Writer::bytes);
    w.bytes(&item.body);
}

pub(crate) fn read_item(r: &mut Reader<'_>) -> Result<NewItem, Malformed> {
    let kind = ItemKind::from_code(r.uint()?).ok_or(Malformed::BadValue("an item of an unknown kind"))?;
    let (room, hub, epoch, origin, received) =
        (Cbor::read(r)?, Cbor::read(r)?, Cbor::read(r)?, Cbor::read(r)?, Cbor::read(r)?);
    let (device, number) = (read_optional(r, Reader::int)?, read_optional(r, Number::read)?);
    let submitter = device.zip(number).map(|(device, number)| Submitter { device, number });
    let (relays, mark) = (read_optional(r, blob)?, read_optional(r, blob)?);
    let body = Bytes::copy_from_slice(r.bytes("a body", usize::MAX)?);
    Ok(NewItem { kind, room, hub, epoch, origin, received, submitter, relays, mark, body, welcome: None })
}

pub(crate) fn write_optional<T>(w: &mut Writer, value: Option<T>, write: impl FnOnce(&mut Writer, T)) {
    match value {
        Some(value) => write(w, value),
        None => w.null(),
    }
}

pub(crate) fn read_optional<'b, T>(
    r: &mut Reader<'b>,
    read: impl FnOnce(&mut Reader<'b>) -> Result<T, Malformed>,
) -> Result<Option<T>, Malformed> {
    if r.take_null()? { Ok(None) } else { read(r).map(Some) }
}

fn blob(r: &mut Reader<'_>) -> Result<Vec<u8>, Malformed> {
    r.bytes("a column", usize::MAX).map(<[u8]>::to_vec)
}

#[cfg(test)]
mod tests {
    use posthouse_spec::cbor::Octets;
    use posthouse_spec::client::socket::SlotPush;
    use posthouse_spec::slot::SlotKind;
    use posthouse_spec::{Epoch, LaneSeq, MailboxSeq, Millis, RoomId, SlotChange, SlotTag, SlotVersion};

    use super::*;

    #[test]
    fn a_record_of_version_1_keeps_the_submits_of_a_device() {
        let bytes =
            [0x87, 1, 0x80, 0x80, 0x80, 0x81, 0x88, 9, 0xf6, 5, 2, 3, 4, 0xf5, 0x42, 7, 8, 0x80, 0x80];
        let (acked, next, given) = (MailboxSeq(2), MailboxSeq(3), MailboxSeq(4));
        let expected = Record {
            devices: vec![DeviceRow { id: 9, incarnation: None, acked, next, given, greeted: true }],
            windows: vec![WindowRow { device: 9, accepted: Number(5), taken: vec![7, 8] }],
            ..Record::default()
        };
        assert_eq!(Record::from_cbor(&bytes).unwrap(), expected);
    }

    #[test]
    fn a_record_comes_back_as_it_was() {
        let item = |submitter, mark: Option<Vec<u8>>| NewItem {
            kind: ItemKind::Message,
            room: RoomId::new([1; 32]),
            hub: "a.example".parse().unwrap(),
            epoch: Epoch(3),
            origin: "b.example".parse().unwrap(),
            received: Millis(4),
            submitter,
            relays: mark.clone(),
            mark,
            body: Bytes::from(vec![5; 300]),
            welcome: None,
        };
        let ledger =
            Ledger { next: LaneSeq(9), acked: LaneSeq(7), ..Ledger::begin(Incarnation::new([6; 16])) };
        let record = Record {
            items: vec![
                (7, item(Some(Submitter { device: 8, number: Number(9) }), None)),
                (8, item(None, Some(vec![1, 2]))),
            ],
            mailbox: vec![(1, MailboxSeq(2), 7)],
            outbox: vec![(3, LaneSeq(4), 7, 300)],
            devices: vec![DeviceRow {
                id: 1,
                incarnation: None,
                acked: MailboxSeq(2),
                next: MailboxSeq(3),
                given: MailboxSeq(4),
                greeted: true,
            }],
            parcels: vec![(Part(2), Parcel { seq: ParcelSeq(70_000), body: Bytes::from_static(b"changes") })],
            received: vec![(Part::OWNER, ParcelSeq(9))],
            windows: vec![WindowRow { device: 1, accepted: Number(2), taken: vec![7; 16] }],
            slots: vec![SlotRow {
                id: 2,
                device: Some(1),
                written: Millis(5),
                slot: Arc::new(SlotPush {
                    change: SlotChange(6),
                    room: RoomId::new([1; 32]),
                    origin: "a.example".parse().unwrap(),
                    epoch: Epoch(3),
                    tag: SlotTag::new([2; 16]),
                    kind: SlotKind::Receipts,
                    version: SlotVersion(4),
                    body: Octets::new(vec![9; 64]).unwrap(),
                }),
                peers: vec!["b.example".parse().unwrap()],
            }],
            lanes: vec![LaneRow { id: 3, base: 5, ledger, bytes: 300 }],
            cursors: vec![CursorRow {
                lane: IncomingLaneId {
                    origin: "b.example".parse().unwrap(),
                    class: LaneClass::Messages,
                    incarnation: Incarnation::new([1; 16]),
                },
                next: LaneSeq(1),
                touched: Millis(2),
            }],
        };
        assert_eq!(record.lanes[0].first_row(), LaneSeq(12));
        let bytes = record.to_cbor();
        assert_eq!(Record::from_cbor(&bytes).unwrap(), record);
        for end in 0..bytes.len() {
            assert!(Record::from_cbor(&bytes[..end]).is_err(), "a record cut at {end}");
        }
    }
}
