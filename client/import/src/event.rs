//! What happens in a chat besides messages, and the sentences for it.

use std::fmt;

/// An event, such as a new member or a call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Event {
    /// The name of the person who caused it, if the export has it.
    pub(crate) actor: Option<String>,
    pub(crate) action: Action,
}

/// What was done. People are given by name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Action {
    Created(Option<String>),
    Renamed(Option<String>),
    Described(Option<String>),
    ChangedPicture,
    RemovedPicture,
    Added(Vec<String>),
    Invited(Vec<String>),
    Removed(Vec<String>),
    Joined,
    JoinedByLink,
    Left,
    ChangedOwnName(String),
    Pinned,
    /// The time after which messages disappear, in seconds. 0 turns that off.
    SetTimer(u64),
    Called(Call),
    /// Something that only one program has, as the rest of a sentence: "took a screenshot".
    Did(String),
    /// A whole sentence.
    Stated(String),
    /// The program's name for an action that is not known here.
    Unknown(String),
}

/// A call that the actor has started.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Call {
    /// Such as "video call" or "huddle".
    pub(crate) kind: &'static str,
    pub(crate) outcome: CallOutcome,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CallOutcome {
    /// With its duration in seconds, or 0 if that is unknown.
    Held(u64),
    Missed,
    Declined,
    Unanswered,
}

impl Action {
    pub(crate) fn did(words: impl Into<String>) -> Self {
        Self::Did(words.into())
    }

    pub(crate) fn by(self, actor: Option<impl Into<String>>) -> Event {
        Event { actor: actor.map(Into::into), action: self }
    }
}

impl Event {
    pub(crate) fn stated(sentence: impl Into<String>) -> Self {
        Self { actor: None, action: Action::Stated(sentence.into()) }
    }
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let done = match &self.action {
            Action::Stated(sentence) => return f.write_str(sentence),
            Action::Called(Call { kind, outcome }) => {
                let from = self.actor.as_ref().map(|name| format!(" from {name}")).unwrap_or_default();
                match outcome {
                    CallOutcome::Missed => return write!(f, "Missed {kind}{from}"),
                    CallOutcome::Declined => return write!(f, "Declined {kind}{from}"),
                    CallOutcome::Unanswered => return write!(f, "Unanswered {kind}{from}"),
                    CallOutcome::Held(0) => format!("started a {kind}"),
                    CallOutcome::Held(seconds) => {
                        format!("started a {kind} that lasted {}", duration(*seconds))
                    }
                }
            }
            Action::Created(None) => "created the group".to_owned(),
            Action::Created(Some(name)) => format!("created the group “{name}”"),
            Action::Renamed(None) => "removed the group's name".to_owned(),
            Action::Renamed(Some(name)) => format!("renamed the group to “{name}”"),
            Action::Described(None) => "removed the group's description".to_owned(),
            Action::Described(Some(text)) => format!("changed the group's description to “{text}”"),
            Action::ChangedPicture => "changed the group's picture".to_owned(),
            Action::RemovedPicture => "removed the group's picture".to_owned(),
            Action::Added(names) => format!("added {}", list(names)),
            Action::Invited(names) => format!("invited {}", list(names)),
            Action::Removed(names) => format!("removed {}", list(names)),
            Action::Joined => "joined".to_owned(),
            Action::JoinedByLink => "joined with an invite link".to_owned(),
            Action::Left => "left".to_owned(),
            Action::ChangedOwnName(name) => format!("changed their name to {name}"),
            Action::Pinned => "pinned a message".to_owned(),
            Action::SetTimer(0) => "turned off disappearing messages".to_owned(),
            Action::SetTimer(seconds) => format!("set messages to disappear after {}", duration(*seconds)),
            Action::Did(words) => words.clone(),
            Action::Unknown(name) => format!("did something that the export calls “{}”", in_words(name)),
        };
        write!(f, "{} {done}", self.actor.as_deref().unwrap_or("Someone"))
    }
}

/// Returns "Ann", "Ann and Ben", or "Ann, Ben and Cleo".
pub(crate) fn list(names: &[String]) -> String {
    match names {
        [] => "someone".to_owned(),
        [name] => name.clone(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

/// Returns the largest unit of a duration, and the next one unless that is 0.
fn duration(mut seconds: u64) -> String {
    let units = [("week", 604_800), ("day", 86_400), ("hour", 3_600), ("minute", 60), ("second", 1)];
    let counts = units.map(|(unit, length)| {
        let count = seconds / length;
        seconds %= length;
        (count, unit)
    });
    let shown = counts.iter().skip_while(|(count, _)| *count == 0).take(2).filter(|(count, _)| *count > 0);
    let words = shown.map(|(count, unit)| format!("{count} {unit}{}", if *count == 1 { "" } else { "s" }));
    words.collect::<Vec<_>>().join(" ")
}

/// Turns `send_star_gift` and `groupMemberLabel` into words.
fn in_words(name: &str) -> String {
    let (mut words, mut follows_small) = (String::new(), false);
    for letter in name.chars() {
        if follows_small && letter.is_ascii_uppercase() {
            words.push(' ');
        }
        words.push(if letter == '_' { ' ' } else { letter.to_ascii_lowercase() });
        follows_small = letter.is_ascii_lowercase();
    }
    words
}
