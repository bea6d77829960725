//! The commands that begin with a slash. Most stand for a command of the program, whose definition reads their arguments.

use clap::{FromArgMatches as _, Subcommand as _};
use posthouse_service::command::Request;
use posthouse_spec::Alias;

use self::Arguments::{NameAndPeople, Parts, People, PersonAndText, Text, Words};
use self::Circle::{Applicants, Contacts, Members};

/// The word of a command line that stands for the open chat.
const CHAT: &str = "CHAT";

/// A command.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Command {
    pub(crate) name: &'static str,
    /// Its arguments, for people.
    pub(crate) usage: &'static str,
    pub(crate) about: &'static str,
    pub(crate) effect: Effect,
    pub(crate) arguments: Arguments,
    /// What is asked first. `{chat}` and `{people}` stand for their names.
    pub(crate) question: Option<&'static str>,
    /// What is said afterwards, in place of the command's output.
    pub(crate) done: Option<&'static str>,
}

/// What a command does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Effect {
    /// Runs this command line of the program, with the typed arguments behind it.
    Run(&'static str),
    Help,
    Members,
    Notes,
    Open,
    Quit,
}

/// How the text behind the name of a command is divided.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Arguments {
    /// At spaces.
    Words,
    /// Not at all.
    Text,
    /// At `|`.
    Parts,
    /// At spaces, into people and options.
    People(Circle),
    /// Into a name, and the words with an `@`.
    NameAndPeople,
    /// Into a person and the rest.
    PersonAndText,
}

/// The people whom a command may mean.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Circle {
    Members,
    Applicants,
    Contacts,
}

const fn local(name: &'static str, effect: Effect, about: &'static str) -> Command {
    Command { name, usage: "", about, effect, arguments: Words, question: None, done: None }
}

const fn run(name: &'static str, line: &'static str, about: &'static str) -> Command {
    local(name, Effect::Run(line), about)
}

/// All commands, in the order of the help.
#[rustfmt::skip]
pub(crate) static COMMANDS: &[Command] = &[
    local("help", Effect::Help, "show keys and commands"),
    local("open", Effect::Open, "write to a person").takes("WHO", People(Contacts)),
    local("notes", Effect::Notes, "write to yourself"),
    local("members", Effect::Members, "show who is in this group"),
    run("poll", "poll CHAT --", "start a poll").takes("QUESTION | A | B", Parts).says(""),
    run("create", "room create --", "make a group").takes("NAME [@WHO…]", NameAndPeople),
    run("invite", "room add CHAT", "add people to this group").takes("WHO…", People(Contacts)),
    run("link", "room link CHAT", "make an invite link").takes("[--approve]", Words),
    run("links", "room links CHAT", "show your invite links"),
    run("unlink", "room unlink CHAT", "withdraw an invite link").takes("NUMBER", Words).asks("Withdraw this link to {chat}?").says("the link is withdrawn"),
    run("join", "room join", "follow an invite link").takes("LINK", Words).asks("Join this group? Its members see your address."),
    run("admit", "room admit CHAT", "let people in who ask").takes("WHO…", People(Applicants)),
    run("refuse", "room refuse CHAT", "turn them away").takes("WHO…", People(Applicants)).asks("Refuse to let {people} into {chat}?"),
    run("remove", "room remove CHAT", "remove members").takes("WHO…", People(Members)).asks("Remove {people} from {chat}?"),
    run("ban", "room ban CHAT", "remove a member for good").takes("WHO", People(Members)).asks("Ban {people} from {chat}?"),
    run("unban", "room unban CHAT", "lift a ban").takes("WHO", People(Contacts)),
    run("promote", "room promote CHAT", "make a member an admin").takes("WHO [--owner]", People(Members)).asks("Promote {people}, who can then remove others from {chat}?"),
    run("demote", "room demote CHAT", "make an admin a member").takes("WHO", People(Members)).asks("Make {people} an ordinary member of {chat}?"),
    run("rename", "room rename CHAT --", "rename this group").takes("NAME", Text).says(""),
    run("topic", "room describe CHAT --", "describe this group").takes("TEXT", Text).says("the description is changed"),
    run("move", "room move CHAT", "move this group to your relay").asks("Move {chat} to your relay?"),
    run("follow", "room follow CHAT", "agree to a move of this group").takes("[--decline]", Words),
    run("readmit", "room readmit CHAT", "set who readmits movers").takes("anyone|admin", Words),
    run("leave", "room leave CHAT", "leave this group").asks("Leave {chat}? Only a member can let you in again.").says("you have left the group"),
    run("mute", "mute CHAT", "ring only for mentions").takes("[8h|1w]", Words).says("muted: /unmute ends that"),
    run("unmute", "mute CHAT off", "ring again").says("not muted any more"),
    run("pin", "pin-chat CHAT", "keep this chat at the top").says("pinned: /unpin ends that"),
    run("unpin", "pin-chat CHAT --off", "sort it by time again").says("not pinned any more"),
    run("archive", "archive CHAT", "move this chat to the end").says("archived: /unarchive ends that"),
    run("unarchive", "archive CHAT --off", "bring it back").says("not archived any more"),
    run("disappear", "disappear CHAT", "let new messages disappear").takes("[7d|off]", Words),
    run("clear", "clear CHAT", "delete this chat's messages").takes("[--remove]", Words).asks("Delete all messages of {chat} on your devices? The others keep theirs.").says("the chat is cleared"),
    run("name", "contact name --", "give a person your own name").takes("WHO NAME", PersonAndText).says("the name is stored"),
    run("block", "block", "block a person").takes("WHO", People(Contacts)).asks("Block {people}? What they write from now on is lost."),
    run("directory", "directory", "find colleagues or teams").takes("[--teams]", Words),
    run("groups", "directory --groups --", "join a group of colleagues").takes("[WORDS]", Words),
    run("teams", "room teams CHAT --", "let this group follow teams").takes("TEAM | TEAM", Parts).asks("Let {chat} follow {people}, and no other team? The relay of a team then decides who joins and reads along."),
    run("noteams", "room teams CHAT --none", "follow no team").asks("Let {chat} follow no team? Its members stay.").says("the group follows no team"),
    run("publish", "room publish CHAT", "list it in the directory").takes("[--approve]", Words).asks("List {chat}? Your relay learns its name and description. Its operator and all colleagues can join, or with --approve ask to."),
    run("unpublish", "room publish CHAT --off", "take it out again").says("the group is not in the directory"),
    run("audit", "audit CHAT", "show which relays learn what"),
    local("quit", Effect::Quit, "leave the program"),
];

/// Returns the name and the arguments of a text that looks like a command, such as `/quit` or `/msg eva hello`.
pub(crate) fn split(text: &str) -> Option<(&str, &str)> {
    let text = text.strip_prefix('/')?;
    let (name, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    (!name.is_empty() && name.chars().all(char::is_alphabetic)).then(|| (name, rest.trim()))
}

/// Returns the command with this name.
pub(crate) fn find(name: &str) -> Option<&'static Command> {
    COMMANDS.iter().find(|command| command.name.eq_ignore_ascii_case(name))
}

impl Command {
    const fn takes(self, usage: &'static str, arguments: Arguments) -> Self {
        Self { usage, arguments, ..self }
    }

    const fn asks(self, question: &'static str) -> Self {
        Self { question: Some(question), ..self }
    }

    const fn says(self, done: &'static str) -> Self {
        Self { done: Some(done), ..self }
    }

    /// Returns its name and its arguments.
    pub(crate) fn synopsis(&self) -> String {
        format!("/{} {}", self.name, self.usage).trim_end().to_owned()
    }

    /// Returns how it is written.
    pub(crate) fn advice(&self) -> String {
        format!("Write {} to {}", self.synopsis(), self.about)
    }

    /// Returns whether it works only in a group.
    pub(crate) fn needs_group(&self) -> bool {
        match self.effect {
            Effect::Run(line) => line.starts_with("room ") && line.contains(CHAT),
            effect => effect == Effect::Members,
        }
    }

    /// Returns whether it acts on the open chat.
    pub(crate) fn needs_chat(&self) -> bool {
        self.needs_group() || matches!(self.effect, Effect::Run(line) if line.contains(CHAT))
    }

    /// Divides the typed arguments. `person` returns the address that a word stands for.
    ///
    /// # Errors
    /// That of `person`.
    pub(crate) fn divide(
        &self,
        typed: &str,
        person: impl Fn(&str, Circle) -> Result<Alias, String>,
    ) -> Result<Vec<String>, String> {
        let address = |word: &str, circle| {
            if word.starts_with("--") {
                Ok(word.to_owned())
            } else {
                person(word, circle).map(|alias| alias.to_string())
            }
        };
        let words = typed.split_whitespace();
        match self.arguments {
            _ if typed.is_empty() => Ok(Vec::new()),
            Words => Ok(words.map(str::to_owned).collect()),
            Text => Ok(vec![typed.to_owned()]),
            Parts => Ok(typed.split('|').map(|part| part.trim().to_owned()).collect()),
            People(circle) => words.map(|word| address(word, circle)).collect(),
            NameAndPeople => {
                let (people, name): (Vec<&str>, Vec<&str>) = words.partition(|word| word.contains('@'));
                [Ok(name.join(" "))]
                    .into_iter()
                    .chain(people.iter().map(|word| address(word, Contacts)))
                    .collect()
            }
            PersonAndText => {
                let (who, text) = typed.split_once(char::is_whitespace).unwrap_or((typed, ""));
                Ok(vec![address(who, Contacts)?, text.trim().to_owned()])
            }
        }
    }

    /// Returns the request for a command line of [`Effect::Run`], in the chat with this key.
    ///
    /// # Errors
    /// The arguments do not fit. The text is for the person.
    pub(crate) fn request(&self, line: &str, chat: &str, arguments: &[String]) -> Result<Request, String> {
        let words = line.split(' ').map(|word| if word == CHAT { chat } else { word });
        let parser = Request::augment_subcommands(clap::Command::new("").no_binary_name(true));
        let matches = parser.try_get_matches_from(words.chain(arguments.iter().map(String::as_str)));
        matches.and_then(|matches| Request::from_arg_matches(&matches)).map_err(|error| {
            let why = std::error::Error::source(&error).map(|why| format!("{why}. ")).unwrap_or_default();
            format!("{why}{}", self.advice())
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_is_one_that_the_program_has() {
        for command in COMMANDS {
            let Effect::Run(line) = command.effect else { continue };
            let typed = match command.arguments {
                Words if command.usage.is_empty() || command.usage.starts_with('[') => "",
                Words if command.usage.contains('|') => command.usage.split('|').next().unwrap(),
                Parts => "-5 degrees? | yes | no",
                People(_) => "bob",
                _ => "1",
            };
            let arguments = command.divide(typed, |_, _| Ok("bob@b.example".parse().unwrap())).unwrap();
            assert!(command.request(line, "Garden", &arguments).is_ok(), "{}", command.name);
        }
    }
}
