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
    local("open", Effect::Open, "message someone").takes("WHO", People(Contacts)),
    local("notes", Effect::Notes, "open Note to self"),
    local("members", Effect::Members, "show or search the group's members").takes("[NAME]", Text),
    run("poll", "poll CHAT --", "start a poll").takes("QUESTION | A | B", Parts).says(""),
    run("decline", "call decline", "decline the call that is ringing").says("call declined"),
    run("create", "room create --", "create a group").takes("NAME [@WHO…]", NameAndPeople),
    run("invite", "room add CHAT", "add people to this group").takes("WHO…", People(Contacts)),
    run("link", "room link CHAT", "create an invite link").takes("[--approve]", Words),
    run("links", "room links CHAT", "show your invite links"),
    run("unlink", "room unlink CHAT", "revoke an invite link").takes("NUMBER", Words).asks("Revoke this invite link to {chat}?").says("invite link revoked"),
    run("join", "room join", "join with an invite link").takes("LINK", Words).asks("Join this group? Its members will see your address."),
    run("admit", "room admit CHAT", "approve join requests").takes("WHO…", People(Applicants)),
    run("refuse", "room refuse CHAT", "decline join requests").takes("WHO…", People(Applicants)).asks("Decline the request from {people} to join {chat}?"),
    run("remove", "room remove CHAT", "remove members").takes("WHO…", People(Members)).asks("Remove {people} from {chat}?"),
    run("ban", "room ban CHAT", "ban a member").takes("WHO", People(Members)).asks("Ban {people} from {chat}?"),
    run("unban", "room unban CHAT", "lift a ban").takes("WHO", People(Contacts)),
    run("promote", "room promote CHAT", "make a member an admin").takes("WHO [--owner]", People(Members)).asks("Promote {people}? They will be able to remove other members from {chat}."),
    run("demote", "room demote CHAT", "make an admin a member").takes("WHO", People(Members)).asks("Make {people} an ordinary member of {chat}?"),
    run("rename", "room rename CHAT --", "rename this group").takes("NAME", Text).says(""),
    run("topic", "room describe CHAT --", "set the group's description").takes("TEXT", Text).says("description changed"),
    run("enlarge", "room enlarge CHAT", "make space in a full group").asks("Enlarge {chat} to 15,000 devices? It will no longer be post-quantum, and this cannot be undone."),
    run("move", "room move CHAT", "move this group to your relay").asks("Move {chat} to your relay?"),
    run("follow", "room follow CHAT", "accept a move of this group").takes("[--decline]", Words),
    run("history", "room history CHAT", "set the history for newcomers").takes("[30d|off]", Words),
    run("readmit", "room readmit CHAT", "set who readmits after a move").takes("anyone|admin", Words),
    run("leave", "room leave CHAT", "leave this group").asks("Leave {chat}? To return, you will need a new invitation.").says("you have left the group"),
    run("mute", "mute CHAT", "notify only for mentions and replies").takes("[8h|1w]", Words).says("muted: type /unmute to undo"),
    run("unmute", "mute CHAT off", "turn notifications back on").says("unmuted"),
    run("pin", "pin-chat CHAT", "pin this chat to the top").says("pinned: type /unpin to undo"),
    run("unpin", "pin-chat CHAT --off", "unpin this chat").says("unpinned"),
    run("archive", "archive CHAT", "archive this chat").says("archived: type /unarchive to undo"),
    run("unarchive", "archive CHAT --off", "unarchive this chat").says("unarchived"),
    run("disappear", "disappear CHAT", "set disappearing messages").takes("[7d|off]", Words),
    run("clear", "clear CHAT", "delete this chat's messages").takes("[--remove]", Words).asks("Delete all messages in {chat} from your devices? Everyone else keeps their copies.").says("chat cleared"),
    run("name", "contact name --", "give a person a nickname").takes("WHO NAME", PersonAndText).says("name saved"),
    run("block", "block", "block a person").takes("WHO", People(Contacts)).asks("Block {people}? Any messages they send from now on will be discarded."),
    run("directory", "directory", "find colleagues or teams").takes("[--teams]", Words),
    run("groups", "directory --groups --", "join a group of colleagues").takes("[WORDS]", Words),
    run("teams", "room teams CHAT --", "make this group follow teams").takes("TEAM | TEAM", Parts).asks("Make {chat} follow {people}, and no other team? A team's relay will then decide who joins the group and can read its messages."),
    run("myteams", "teams", "show your teams and missing groups"),
    run("mentions", "room mentions CHAT", "who may write @all and @team").takes("[--allow ROLE]", Words),
    run("noteams", "room teams CHAT --none", "stop following teams").asks("Stop {chat} from following teams? Its current members will stay.").says("the group does not follow any team"),
    run("publish", "room publish CHAT", "list the group in the directory").takes("[--approve]", Words).asks("List {chat} in the directory? Your relay will learn its name and description. Its administrator and all your colleagues will be able to join or, with --approve, ask to join."),
    run("unpublish", "room publish CHAT --off", "unlist the group").says("the group is not in the directory"),
    run("audit", "audit CHAT", "show what each relay can see"),
    local("quit", Effect::Quit, "quit Posthouse"),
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
        format!("Type {} to {}", self.synopsis(), self.about)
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
