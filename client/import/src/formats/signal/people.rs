//! The people and groups that a Signal export defines.

use std::collections::HashMap;

use serde_json::Value;

use crate::record::{ChatKind, Person, short_name};
use crate::text::json::{Field as _, joined};

/// The id of the person who made the export.
pub(super) const SELF: &str = "self";
/// What stands for a missing name.
pub(super) const UNKNOWN_CONTACT: &str = "Unknown contact";
const UNNAMED_GROUP: &str = "Unnamed group";
pub(super) const UNNAMED: [&str; 3] = [UNKNOWN_CONTACT, UNNAMED_GROUP, RELEASE_NOTES];
/// The sender of Signal's own announcements.
const RELEASE_NOTES: &str = "Signal";

#[derive(Default)]
pub(super) struct People {
    own_name: Option<String>,
    /// People and groups, by an id that holds only in this export.
    recipients: HashMap<String, (Person, ChatKind)>,
    /// Names, by the id of the account.
    names: HashMap<String, String>,
}

impl People {
    pub(super) fn set_own_name(&mut self, account: &Value) {
        self.own_name = full_name(account, "givenName", "familyName");
    }

    /// Adds a recipient, and returns the kind of a chat with it. Returns `None` if the record has no id.
    pub(super) fn add(&mut self, recipient: &Value) -> Option<ChatKind> {
        let (person, kind) = self.recipient(recipient);
        self.names.extend(recipient["contact"]["aci"].id().map(|id| (id, person.name.clone())));
        self.recipients.insert(recipient["id"].id()?, (person, kind));
        Some(kind)
    }

    pub(super) fn count(&self) -> usize {
        self.recipients.len().max(self.names.len())
    }

    pub(super) fn find(&self, recipient: &str) -> Option<&(Person, ChatKind)> {
        self.recipients.get(recipient)
    }

    pub(super) fn name_of_contact(&self, account: &str) -> Option<&str> {
        self.names.get(account).map(String::as_str)
    }

    pub(super) fn person(&self, id: &Value) -> Option<Person> {
        let id = id.id()?;
        let known = self.recipients.get(&id).map(|(person, _)| person.clone());
        Some(known.unwrap_or_else(|| Person::new(&id, Some(UNKNOWN_CONTACT))))
    }

    pub(super) fn own_name(&self) -> &str {
        self.own_name.as_deref().unwrap_or("You")
    }

    /// Returns the name of an account. The user's own account is the one whose id the export lacks.
    pub(super) fn name_of_account(&self, id: &Value) -> Option<String> {
        Some(self.name_of_contact(id.text()?).unwrap_or(self.own_name()).to_owned())
    }

    fn recipient(&self, value: &Value) -> (Person, ChatKind) {
        let (contact, group) = (&value["contact"], &value["group"]);
        if value["self"].is_object() {
            return (Person::new(SELF, Some(self.own_name())), ChatKind::Notes);
        }
        let phone = contact["e164"].id().map(|digits| format!("+{digits}"));
        let name = full_name(&contact["nickname"], "given", "family")
            .or_else(|| full_name(contact, "systemGivenName", "systemFamilyName"))
            .or_else(|| full_name(contact, "profileGivenName", "profileFamilyName"))
            .or_else(|| contact["username"].id())
            .or_else(|| group["snapshot"]["title"]["title"].id())
            .or(phone.clone())
            .or_else(|| value["releaseNotes"].is_object().then(|| RELEASE_NOTES.to_owned()));
        let unnamed = if group.is_object() { UNNAMED_GROUP } else { UNKNOWN_CONTACT };
        let id = contact["aci"].id().or(phone).or_else(|| value["id"].id()).unwrap_or_default();
        (
            Person::new(&id, Some(name.as_deref().unwrap_or(unnamed))),
            if group.is_object() { ChatKind::Group } else { ChatKind::Direct },
        )
    }
}

fn full_name(value: &Value, given: &str, family: &str) -> Option<String> {
    joined([&value[given], &value[family]], " ").as_deref().map(short_name)
}
