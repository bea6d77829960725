//! What a reader drops or guesses. The preview counts each kind, so that nothing changes unnoticed.

/// Something that an import leaves out, or has to guess.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Remark {
    /// A reaction is dropped.
    Reaction,
    /// The text before an edit is dropped.
    EarlierVersion,
    /// A message loses a style that Posthouse does not have.
    LostStyle,
    /// A message loses its buttons.
    Buttons,
    /// An emoji stays a name.
    UnknownEmoji,
    /// A reply in a thread is not in the export.
    MissingReply,
    /// An event is only named.
    UnknownEvent,
    /// The export has no name for the author of a message.
    UnnamedAuthor,
    /// A line could be a message or an event.
    GuessedKind,
    /// A name contains a colon, so that its end is a guess.
    GuessedAuthor,
    /// Unknown words at the end of a text are taken for the note that it was edited.
    GuessedEdit,
    /// A line that looks like a message was pasted into another.
    PastedLine,
    /// The dates allow another order.
    GuessedDates,
    /// A time has no zone, and none was chosen.
    AssumedZone,
    /// A record is not valid JSON, but was understood.
    RepairedJson,
    /// A time has a zone and a clear date, so that the options for them do not apply.
    ExactTime,
    /// An author is not listed in the preview.
    UnlistedAuthor,
}

impl Remark {
    /// Returns its stable name.
    #[must_use]
    pub fn code(self) -> &'static str {
        self.words().0
    }

    /// Returns what is counted, as a heading for the count.
    #[must_use]
    pub fn description(self) -> &'static str {
        self.words().1
    }

    fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::Reaction => ("reactions", "Reactions that are left out"),
            Self::EarlierVersion => {
                ("earlier-versions", "Earlier versions of edited messages that are left out")
            }
            Self::LostStyle => ("lost-styles", "Messages that lose underlining, colours or a similar style"),
            Self::Buttons => ("buttons", "Messages that lose their buttons"),
            Self::UnknownEmoji => ("unknown-emoji", "Custom emoji that are shown by name"),
            Self::MissingReply => ("missing-replies", "Replies in threads that are not in the export"),
            Self::UnknownEvent => ("unknown-events", "Events of an unknown kind, which are only named"),
            Self::UnnamedAuthor => ("unnamed-authors", "Messages whose author has no name in the export"),
            Self::GuessedKind => ("guessed-kinds", "Lines that could be either a message or an event"),
            Self::GuessedAuthor => {
                ("guessed-authors", "Messages whose author seems to have a colon in their name")
            }
            Self::GuessedEdit => {
                ("guessed-edits", "Messages whose last words are taken for the note “edited”")
            }
            Self::PastedLine => ("pasted-lines", "Pasted messages that stay part of the message around them"),
            Self::GuessedDates => {
                ("guessed-dates", "Messages for which the order of day, month and year is a guess")
            }
            Self::AssumedZone => ("assumed-zone", "Messages whose time is read in this device's time zone"),
            Self::RepairedJson => ("repaired-json", "Records with invalid JSON that were repaired"),
            Self::ExactTime => (
                "exact-times",
                "Messages with an exact time, to which the chosen zone and date order do not apply",
            ),
            Self::UnlistedAuthor => {
                ("unlisted-authors", "Authors who are imported, but are too many to list")
            }
        }
    }
}
