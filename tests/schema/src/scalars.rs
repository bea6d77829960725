//! Types of the protocol that implement `Serialize` by hand, or are written by their names.

use posthouse_spec::room::{Role, RoomKind, Suite};

use crate::model::{Definition, Type};

/// Returns the definition of such a type.
pub(crate) fn find(name: &str) -> Option<Definition> {
    let names =
        |names: Vec<&str>| Type::OneOf(names.into_iter().map(|name| Type::Literal(name.into())).collect());
    let (value, doc) = match name {
        "AccountId" => (Type::String, "Id of an account, in lower-case hexadecimal."),
        "Alias" => (Type::String, "An address, such as `alice@a.example`."),
        "Base64" => (Type::String, "Bytes, as base64url without padding."),
        "CallId" => (Type::String, "Id of a call, in lower-case hexadecimal."),
        "CallSession" => (Type::String, "Id of one stay of a device in a call, in lower-case hexadecimal."),
        "Conversation" => (Type::String, "A chat: the alias of a person, or the id of a room."),
        "DeviceId" => (Type::String, "Id of a device, in lower-case hexadecimal."),
        "Domain" => (Type::String, "Domain of a relay, such as `a.example`."),
        "Epoch" => (Type::Number, "Number of the last change of a room's members or keys."),
        "MessageId" => (Type::String, "Id of a message, in lower-case hexadecimal."),
        "Millis" => (Type::Number, "A time, milliseconds since 1970."),
        "RoomId" => (Type::String, "Id of a room, in lower-case hexadecimal."),
        "TeamId" => (Type::String, "Id of a team at its relay, in lower-case hexadecimal."),
        "Role" => (names(Role::ALL.iter().map(|role| role.name()).collect()), "Role in a room."),
        "RoomKind" => {
            // The room of an account's own devices is never listed.
            let kinds = RoomKind::ALL.iter().filter(|kind| **kind != RoomKind::Own);
            (names(kinds.map(|kind| kind.name()).collect()), "Kind of a room.")
        }
        "Suite" => {
            (names(Suite::ALL.iter().map(|suite| suite.name()).collect()), "Code of an MLS ciphersuite.")
        }
        _ => return None,
    };
    Some(Definition { doc: doc.to_owned(), value })
}
