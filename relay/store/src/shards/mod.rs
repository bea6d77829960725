//! A store that is split into parts, so that several nodes and database servers share its work.
//!
//! Each part is a whole [`Store`](crate::Store), with its own writer, journal and fence. The **owner's** part has the accounts, the
//! rooms, and everything that concerns other relays. Each **shard** has the mailboxes, submit numbers and slots of some accounts
//! (`layout`), and read-only `copies` of these accounts and their rooms.
//!
//! No transaction spans two parts. What a transaction means for another part is a list of `changes`, which it stores as one **parcel**
//! on the lane to that part (`lanes`). The other part applies each parcel once and in order, together with its position on the lane
//! (`receive`). `send` has the changes that deliveries and slots cause.
//!
//! Two rules keep a commit in order with the messages around it:
//!
//! - A message must not overtake the commit that began its epoch. So a lane from another shard pauses at a parcel that is ahead of
//!   the copy of its room, until this shard has caught up with the owner's lane. The owner's lane never pauses.
//! - The end of an epoch must not overtake a message of that epoch, because devices then delete its keys. So the owner announces the
//!   end only when every shard of the room has applied the commit, and its earlier parcels have been acknowledged (`ends`).
//!
//! The layout, the changes, and the state of lanes and ends in memory are in `engine::parts`, because the writer needs them.
//!
//! The store does not carry parcels itself. A store that is not split has only the owner's part, and makes all changes in place.

pub(crate) mod copies;
pub(crate) mod ends;
pub(crate) mod lanes;
pub(crate) mod receive;
pub(crate) mod send;
