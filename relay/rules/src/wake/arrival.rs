//! Which items wake a device. The relay has to decide this, because a browser ends a subscription whose pushes show nothing.

use posthouse_crypto::mention::MentionKey;
use posthouse_spec::client::http::{Mute, WakeSettings};
use posthouse_spec::hint::Hint;
use posthouse_spec::limits::MAX_MUTES;
use posthouse_spec::{AccountId, Domain, Millis, RoomId};

/// What a relay knows about the sender of an item.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Source {
    /// One of its own accounts.
    Account(AccountId),
    /// Somebody at this relay, which does not say who.
    Relay(Domain),
}

/// An item in a mailbox that is worth a notification, unless the user has muted its room.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Arrival {
    /// Its room.
    pub room: RoomId,
    received: Millis,
    /// `None` for an invitation or a card.
    hint: Option<Hint>,
}

impl Arrival {
    /// Returns the arrival of another account's message, or `None` if its hint says that it is silent.
    #[must_use]
    pub fn message(room: RoomId, received: Millis, body: &[u8]) -> Option<Self> {
        let hint = Hint::of_message(body);
        hint.wakes.then_some(Self { room, received, hint: Some(hint) })
    }

    /// Returns the arrival of an invitation or a card.
    #[must_use]
    pub fn request(room: RoomId, received: Millis) -> Self {
        Self { room, received, hint: None }
    }

    /// Checks whether it wakes a device with these settings. The mutes must be [sorted](sorted_mutes).
    #[must_use]
    pub fn wakes(&self, settings: &WakeSettings, mutes: &[Mute]) -> bool {
        !settings.never.contains(&self.room)
            && !find(mutes, &self.room).is_some_and(|mute| self.is_muted(mute))
    }

    /// Checks whether it starts a call for which the device is to ring. Unlike a text, a call never gets through a mute.
    #[must_use]
    pub fn rings(&self, mutes: &[Mute]) -> bool {
        self.hint.as_ref().is_some_and(|hint| hint.rings == Some(true))
            && find(mutes, &self.room).is_none_or(|mute| self.received >= mute.until)
    }

    fn is_muted(&self, mute: &Mute) -> bool {
        let Some(hint) = &self.hint else { return false };
        let mut keys =
            mute.key.iter().chain(&mute.group_keys).filter_map(|key| MentionKey::from_slice(&key.0));
        let is_mentioned = hint.mentions.as_ref().is_some_and(|tags| keys.any(|key| key.is_mentioned(tags)));
        self.received < mute.until && !is_mentioned
    }
}

/// Sorts mutes by their rooms, and keeps one for each room.
#[must_use]
pub fn sorted_mutes(mut mutes: Vec<Mute>) -> Vec<Mute> {
    mutes.sort_by_key(|mute| mute.room);
    mutes.dedup_by_key(|mute| mute.room);
    mutes
}

/// Returns the mutes after a group has continued in a successor, or `None` if they stay the same. No device of the account may be
/// running to tell the relay.
#[must_use]
pub fn inherited_mutes(mutes: &[Mute], previous: &RoomId, successor: RoomId) -> Option<Vec<Mute>> {
    let is_new = mutes.len() < MAX_MUTES && find(mutes, &successor).is_none();
    let mute = find(mutes, previous).filter(|_| is_new)?;
    let mut all = mutes.to_vec();
    let mut inherited = mute.clone();
    inherited.room = successor;
    all.push(inherited);
    Some(sorted_mutes(all))
}

fn find<'a>(mutes: &'a [Mute], room: &RoomId) -> Option<&'a Mute> {
    mutes.get(mutes.binary_search_by_key(room, |mute| mute.room).ok()?)
}

#[cfg(test)]
mod tests {
    use posthouse_spec::cbor::Octets;
    use posthouse_spec::client::http::{Base64, WakeTarget};

    use super::*;

    const GARDEN: RoomId = RoomId::new([5; 32]);
    const OTHER: RoomId = RoomId::new([4; 32]);
    const UNTIL: Millis = Millis(1000);
    /// The example of the specification: a mention key, and a nonce with the tag of that key.
    const KEY: [u8; 32] = [
        0x16, 0x12, 0x30, 0xa5, 0x6e, 0x54, 0x09, 0x4a, 0xf5, 0x6e, 0x90, 0x08, 0x02, 0x47, 0xe1, 0xc5, 0x35,
        0xbd, 0x93, 0xb3, 0x42, 0xa8, 0x91, 0xf3, 0x37, 0xc6, 0x38, 0x00, 0xd0, 0x32, 0x7a, 0x29,
    ];
    const TAGS: [u8; 12] = [0x03, 0x03, 0x03, 0x03, 0x03, 0x03, 0x03, 0x03, 0x03, 0xb4, 0xf7, 0x11];

    fn settings(never: Vec<RoomId>) -> WakeSettings {
        let target = WakeTarget::Gateway { url: "https://g.example".into(), sealed: Base64::default() };
        WakeSettings { target, every_minutes: 0, quiet: Vec::new(), never }
    }

    fn text(room: RoomId, received: u64, tags: Option<[u8; 12]>) -> Arrival {
        let mentions = tags.map(|tags| Octets::new(tags.to_vec()).unwrap());
        Arrival { room, received: Millis(received), hint: Some(Hint { mentions, ..Hint::WAKES }) }
    }

    fn mutes() -> Vec<Mute> {
        vec![Mute::new(GARDEN, UNTIL, Some(Base64(KEY.to_vec())))]
    }

    #[test]
    fn a_mute_silences_the_messages_of_its_room_until_it_ends() {
        let wakes = |arrival: Arrival| arrival.wakes(&settings(Vec::new()), &mutes());
        assert!(!wakes(text(GARDEN, 999, None)));
        assert!(wakes(text(GARDEN, 1000, None)));
        assert!(wakes(text(OTHER, 0, None)));
        assert!(wakes(Arrival::request(GARDEN, Millis(0))));
    }

    #[test]
    fn a_mention_gets_through_a_mute_that_has_its_key() {
        let (plain, mention) = (settings(Vec::new()), text(GARDEN, 0, Some(TAGS)));
        assert!(mention.wakes(&plain, &mutes()));
        assert!(!text(GARDEN, 0, Some([3; 12])).wakes(&plain, &mutes()));
        assert!(!mention.wakes(&plain, &[Mute::new(GARDEN, UNTIL, None)]));
        assert!(!mention.wakes(&settings(vec![GARDEN]), &mutes()));
        let mut of_team = Mute::new(GARDEN, UNTIL, Some(Base64(vec![1; 32])));
        of_team.group_keys = vec![Base64(vec![2; 32]), Base64(KEY.to_vec())];
        assert!(mention.wakes(&plain, &[of_team]));
    }

    #[test]
    fn a_message_of_an_older_client_wakes_but_not_through_a_mute() {
        let old = Arrival::message(GARDEN, Millis(0), b"no hint").unwrap();
        assert!(old.wakes(&settings(Vec::new()), &[]) && !old.wakes(&settings(Vec::new()), &mutes()));
    }

    #[test]
    fn a_successor_inherits_a_mute_with_its_key() {
        let (plain, after) = (settings(Vec::new()), inherited_mutes(&mutes(), &GARDEN, OTHER).unwrap());
        assert!(!text(OTHER, 0, None).wakes(&plain, &after) && !text(GARDEN, 0, None).wakes(&plain, &after));
        assert!(text(OTHER, 0, Some(TAGS)).wakes(&plain, &after));
        assert_eq!(inherited_mutes(&after, &GARDEN, OTHER), None);
        assert_eq!(inherited_mutes(&[], &GARDEN, OTHER), None);
    }

    #[test]
    fn a_call_rings_unless_its_room_is_muted_whoever_it_mentions() {
        let call = |room, received| {
            let hint = Hint { mentions: Octets::new(TAGS.to_vec()).ok(), ..Hint::RINGS };
            Arrival { room, received: Millis(received), hint: Some(hint) }
        };
        assert!(call(OTHER, 0).rings(&mutes()) && call(GARDEN, 1000).rings(&mutes()));
        assert!(!call(GARDEN, 999).rings(&mutes()));
        assert!(!text(OTHER, 0, None).rings(&[]) && !Arrival::request(OTHER, Millis(0)).rings(&[]));
    }
}
