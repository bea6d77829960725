//! What one part of a store tells another, and its CBOR encoding. A parcel is an array of changes, and a change is an array of its
//! number and its fields. Parcels are stored, and nodes of two versions exchange them during an upgrade, so a change must keep its
//! encoding.

use bytes::Bytes;
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_spec::cbor::{Reader, Writer};
use posthouse_spec::envelope::SlotItem;
use posthouse_spec::{AccountId, Cbor, Domain, Epoch, Malformed, RoomId};

use crate::engine::items::NewItem;
use crate::engine::record::encoding::{read_item, read_optional, write_item, write_optional};

/// The local device that writes a slot.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct LocalWriter {
    pub(crate) who: MailboxKey,
    pub(crate) device: i64,
}

/// A field of a change.
trait Field: Sized {
    fn put(&self, w: &mut Writer);
    fn take(r: &mut Reader<'_>) -> Result<Self, Malformed>;
}

macro_rules! changes {
    ($($(#[$doc:meta])* $number:literal => $name:ident { $($field:ident: $kind:ty),+ $(,)? })+) => {
        /// A change that another part must make.
        #[derive(Debug, Clone, PartialEq, Eq)]
        pub(crate) enum Change {
            $($(#[$doc])* $name { $($field: $kind),+ },)+
        }

        impl Field for Change {
            fn put(&self, w: &mut Writer) {
                match self {$(Self::$name { $($field),+ } => {
                    w.array(1 + [$(stringify!($field)),+].len());
                    w.uint($number);
                    $($field.put(w);)+
                })+}
            }

            fn take(r: &mut Reader<'_>) -> Result<Self, Malformed> {
                match (r.array("a change", usize::MAX)?, r.uint()?) {
                    $((len, $number) if len == 1 + [$(stringify!($field)),+].len() => {
                        Ok(Self::$name { $($field: Field::take(r)?),+ })
                    })+
                    _ => Err(Malformed::BadValue("a change of a newer version of this program")),
                }
            }
        }
    };
}

changes! {
    /// The owner's rows of an account, for each of the copied tables.
    1 => Account { account: AccountId, tables: Vec<Bytes> }
    /// An account was deleted, or begins anew at this relay. `devices` are its rows, and `rooms` were deleted with it.
    2 => Forget { account: AccountId, devices: Vec<i64>, rooms: Vec<RoomId> }
    /// The owner's rows of a room, and who has just left it: rows of local devices, and other relays.
    3 => Room { room: RoomId, epoch: Epoch, row: Bytes, members: Bytes, is_whole: bool, left: Vec<i64>, left_at: Vec<Domain> }
    /// No shard has messages of an epoch on their way any more, so its roster is not needed.
    4 => Ended { room: RoomId, epoch: Epoch }
    /// An item for mailboxes. Without `to`, it is a message for all members of its epoch. `sender` is its local author.
    5 => Deliver { item: NewItem, to: Option<Vec<MailboxKey>>, sender: Option<AccountId> }
    /// The invitations of one commit: what they have in common, and the own part and the devices of each account.
    6 => Invite { shared: Bytes, accounts: Vec<(NewItem, Vec<MailboxKey>)> }
    /// A room continues another one, so its devices keep their muting.
    7 => Continued { devices: Vec<MailboxKey>, previous: RoomId, successor: RoomId }
    /// New content of a slot. It has a `writer` if `origin` is this relay.
    8 => Slot { origin: Domain, writer: Option<LocalWriter>, slot: SlotItem }
    /// For the owner: an item for other relays. `sender` is the local author of a message.
    9 => Outgoing { item: NewItem, relays: Vec<Domain>, sender: Option<AccountId> }
    /// For the owner: a notice for the device with this row, which is at another shard.
    10 => Notice { device: i64, item: NewItem }
    /// For the owner: these devices are connected.
    11 => Active { devices: Vec<MailboxKey> }
}

/// Encodes the changes of a parcel.
pub(crate) fn encode(changes: &Vec<Change>) -> Bytes {
    let mut w = Writer::with_capacity(changes.len() * 512);
    changes.put(&mut w);
    w.into_bytes().into()
}

/// Decodes the changes of a parcel.
pub(crate) fn decode(parcel: &[u8]) -> Result<Vec<Change>, Malformed> {
    let mut r = Reader::new(parcel);
    let changes = Field::take(&mut r)?;
    r.finish().map(|()| changes)
}

macro_rules! fields {
    ($($kind:ty: $put:expr, $take:expr;)+) => {$(
        impl Field for $kind {
            fn put(&self, w: &mut Writer) {
                let put: fn(&Self, &mut Writer) = $put;
                put(self, w);
            }

            fn take(r: &mut Reader<'_>) -> Result<Self, Malformed> {
                let take: fn(&mut Reader<'_>) -> Result<Self, Malformed> = $take;
                take(r)
            }
        }
    )+};
}

fields! {
    AccountId: Cbor::write, Cbor::read;
    Domain: Cbor::write, Cbor::read;
    Epoch: Cbor::write, Cbor::read;
    RoomId: Cbor::write, Cbor::read;
    SlotItem: Cbor::write, Cbor::read;
    bool: |value, w| w.bool(*value), |r| r.bool();
    i64: |value, w| w.int(*value), |r| r.int();
    Bytes: |value, w| w.bytes(value), |r| r.bytes("a field", usize::MAX).map(Bytes::copy_from_slice);
    NewItem: |item, w| { w.array(11); write_item(w, item) }, |r| { r.array("an item", 11)?; read_item(r) };
    MailboxKey: |who, w| { w.array(2); who.account.write(w); who.device.write(w) }, |r| {
        r.array("a device", 2)?;
        Ok(MailboxKey { account: Cbor::read(r)?, device: Cbor::read(r)? })
    };
    LocalWriter: |writer, w| (writer.who, writer.device).put(w), |r| {
        Field::take(r).map(|(who, device)| LocalWriter { who, device })
    };
}

impl<T: Field> Field for Vec<T> {
    fn put(&self, w: &mut Writer) {
        w.array(self.len());
        self.iter().for_each(|element| element.put(w));
    }

    fn take(r: &mut Reader<'_>) -> Result<Self, Malformed> {
        (0..r.array("a list", usize::MAX)?).map(|_| T::take(r)).collect()
    }
}

impl<T: Field> Field for Option<T> {
    fn put(&self, w: &mut Writer) {
        write_optional(w, self.as_ref(), |w, value| value.put(w));
    }

    fn take(r: &mut Reader<'_>) -> Result<Self, Malformed> {
        read_optional(r, T::take)
    }
}

impl<A: Field, B: Field> Field for (A, B) {
    fn put(&self, w: &mut Writer) {
        w.array(2);
        self.0.put(w);
        self.1.put(w);
    }

    fn take(r: &mut Reader<'_>) -> Result<Self, Malformed> {
        r.array("a pair", 2)?;
        Ok((A::take(r)?, B::take(r)?))
    }
}
