//! Names of version 0.1.0, for programs that were written for it.

use posthouse_spec::Alias;

use crate::client::{AbuseReport, ConversationFlag};
use crate::error::ClientError;
use crate::model::event::{HistoryProgress, MessageUpdate, MessageUpdateKind, UnsentMessage};
use crate::model::message::{Conversation, ReceiptCounts};
use crate::model::person::ContactStatus;
use crate::model::presence::{DeliveryState, ReceiptUpdate, RecipientStatus, TypingUpdate};
use crate::model::room::RoomEvent;
use crate::{Client, NewDevice};

/// Declares the former names of types.
macro_rules! former_names {
    ($($old:ident = $new:ident,)*) => {
        $(
            #[doc = concat!("Former name of [`", stringify!($new), "`].")]
            #[deprecated(since = "0.2.0", note = "it has another name")]
            pub type $old = $new;
        )*
    };
}

former_names! {
    Acquaintance = ContactStatus,
    Complaint = AbuseReport,
    Deed = MessageUpdateKind,
    HistoryNews = HistoryProgress,
    Left = UnsentMessage,
    Marked = MessageUpdate,
    PersonReached = RecipientStatus,
    Reached = DeliveryState,
    ReceiptNews = ReceiptUpdate,
    RoomNews = RoomEvent,
    Shelf = ConversationFlag,
    Tally = ReceiptCounts,
    TypingNews = TypingUpdate,
}

impl Client {
    /// Former name of [`Client::create_abuse_report`].
    ///
    /// # Errors
    /// As there.
    #[deprecated(since = "0.2.0", note = "use `create_abuse_report`")]
    pub async fn complain(
        &self,
        alias: &Alias,
        why: Option<String>,
        chosen: &[u64],
    ) -> Result<AbuseReport, ClientError> {
        self.create_abuse_report(alias, why, chosen).await
    }

    /// Former name of [`Client::set_conversation_flag`].
    ///
    /// # Errors
    /// As there.
    #[deprecated(since = "0.2.0", note = "use `set_conversation_flag`")]
    pub async fn shelve(
        &self,
        of: &Conversation,
        flag: ConversationFlag,
        on: bool,
    ) -> Result<(), ClientError> {
        self.set_conversation_flag(of, flag, on).await
    }

    /// Former name of [`Client::clear_unread_mark`].
    ///
    /// # Errors
    /// As there.
    #[deprecated(since = "0.2.0", note = "use `clear_unread_mark`")]
    pub async fn looked_at(&self, of: &Conversation) -> Result<(), ClientError> {
        self.clear_unread_mark(of).await
    }
}

impl NewDevice {
    /// Former name of [`NewDevice::wait_for_existing_device`].
    ///
    /// # Errors
    /// As there.
    #[deprecated(since = "0.2.0", note = "use `wait_for_existing_device`")]
    pub async fn meet(&mut self) -> Result<String, ClientError> {
        self.wait_for_existing_device().await
    }
}

#[cfg(test)]
mod tests {
    #![expect(deprecated, reason = "they are kept for older programs")]

    /// All types and functions that version 0.1.0 exported at the root of the crate.
    #[expect(unused_imports, reason = "importing them is the test")]
    use crate::{
        Acquaintance, Applicant, BadLine, BroadcastList, Category, ChangeState, ChangeStatus, Client,
        ClientError, Complaint, Contents, Conversation, CreatedRoom, Deed, Device, DeviceFault, Direction,
        Event, Found, HistoryError, HistoryNews, Imported, Join, JoinState, Label, Left, LinkFault,
        LinkTerms, ListFault, MarkFault, Marked, Message, MessageKind, MessageReceipts, MessageState, Moment,
        NewDevice, NewRoom, Notice, OldDevices, Page, PeerRef, Person, PersonProfile, PersonReached,
        PictureChange, Presence, Privacy, PrivacyChange, Profile, ProfileChange, Quote, Quoted, Reached,
        Reaction, ReceiptNews, Recovered, Recovery, Registered, Report, Request, RoomChange, RoomFault,
        RoomLink, RoomMember, RoomNews, RoomProfile, RoomRules, RoomState, RoomSummary, SafetyNumber, Search,
        Sent, SentToRoom, Shelf, SyncReport, Tally, TypingNews, Unlock, Unread, Until, VaultError, Who,
        Whoami, lasting,
    };

    #[test]
    fn a_program_for_the_released_version_compiles() {
        let flag: fn(Option<u64>) -> Shelf = Shelf::Muted;
        assert!(matches!(flag(None), Shelf::Muted(None)));
        let _methods = (Client::complain, Client::shelve, Client::looked_at, NewDevice::meet);
    }
}
