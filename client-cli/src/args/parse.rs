//! Parses the command line, and keeps texts apart from options.
//!
//! Scripts pass texts that other people wrote. A text is never read as a request for help, because that would exit with 0 and
//! send nothing. Every argument after `--` is a text.

use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::parser::ValueSource;
use clap::{CommandFactory as _, Parser as _};
use posthouse_service::command::Request;
use posthouse_service::command::message::MessageCommand;
use posthouse_spec::contact_link::ContactLink;

use super::{Cli, Command, topics};
use crate::output::layout;

/// The argument after which no argument is an option.
const TEXTS_FOLLOW: &str = "--";

/// Stands for a person who was not named by an alias, until the vault says who that is.
const SOMEBODY: &str = "somebody@posthouse.invalid";

/// Commands that people look for, and what there is instead.
const TIPS: &[(&str, &str)] = &[
    ("messages", "`inbox` shows unread messages, and `history` shows a chat's messages"),
    ("read", "`inbox` shows unread messages, and `history` shows a chat's messages"),
    ("chats", "`rooms` lists your chats, and `chat` opens them"),
    ("contacts", "`contact list` shows your contacts"),
    ("groups", "`rooms` lists your chats, and `room create` creates a group"),
    ("group", "`room create` creates a group"),
    ("ls", "`rooms` lists your chats"),
    ("msg", "`send` sends a message"),
    ("write", "`send` sends a message"),
    ("add", "anyone you message or accept becomes a contact, and `room add` adds people to a group"),
    ("login", "use `link` or `recover` for an existing account, or `register` to create one"),
    ("unblock", "`accept` unblocks someone"),
    ("unmute", "`mute CHAT off` unmutes a chat"),
    ("unarchive", "`archive CHAT --off` takes a chat out of the archive"),
    ("unpin", "`pin MESSAGE --off` removes a pin"),
    ("unstar", "`star MESSAGE --off` removes a star"),
    ("leave", "`room leave` leaves a group"),
    ("join", "`room join` joins a group with an invite link"),
    ("create", "`room create` creates a group"),
    ("logout", "to remove a device from your account, use `device revoke`"),
];

/// A parsed command line.
#[derive(Debug)]
pub(crate) struct CommandLine {
    pub(crate) cli: Cli,
    /// The arguments.
    words: Vec<OsString>,
    /// People who were named by the name that this account uses for them: place in the arguments, and name.
    names: Vec<(usize, String)>,
}

impl CommandLine {
    /// Returns the names that do not say yet who is meant.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.names.iter().map(|(_, name)| name.as_str())
    }

    /// Parses the command line again, with an alias for each name.
    ///
    /// # Errors
    /// An alias does not fit there.
    pub(crate) fn with_aliases(mut self, aliases: &[String]) -> Result<Cli, clap::Error> {
        for ((place, _), alias) in self.names.iter().zip(aliases) {
            self.words[*place] = alias.into();
        }
        let mut cli = Cli::try_parse_from(&self.words)?;
        cli.global = self.cli.global;
        Ok(cli)
    }
}

/// Parses a command line. Options that are absent are taken from the environment.
///
/// Words behind the last text belong to it, so that a text needs no quotation marks.
///
/// # Errors
/// The command line is not valid, or asks for help.
pub(crate) fn parse(
    words: &[OsString],
    environment: impl Fn(&str) -> Option<OsString>,
) -> Result<CommandLine, clap::Error> {
    let (mut words, mut names, mut unquoted) = (words.to_vec(), Vec::new(), None);
    let mut cli = loop {
        let error = match Cli::try_parse_from(&words) {
            Ok(cli) => break cli,
            Err(error) => error,
        };
        match error.kind() {
            ErrorKind::DisplayHelp => return Err(no_text(&words).or_else(|| help(&words)).unwrap_or(error)),
            ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => return Err(help(&words).unwrap_or(error)),
            ErrorKind::UnknownArgument => {
                let (joined, text) = joined(&words).ok_or(error)?;
                let [before, text] =
                    [text - 1, text].map(|place| joined[place].to_string_lossy().into_owned());
                unquoted = Some((before, text));
                words = joined;
            }
            ErrorKind::ValueValidation => {
                let Some((place, name)) = name(&words, &error) else { return Err(error) };
                words[place] = SOMEBODY.into();
                names.push((place, name));
            }
            ErrorKind::InvalidSubcommand => return Err(with_tip(error)),
            _ => return Err(error),
        }
    };
    cli.global.unquoted = unquoted;
    cli.global.complete(|name| environment(name).filter(|value| !value.is_empty()));
    if let Command::Vault(Request::Message(MessageCommand::Send { is_literal, .. })) = &mut cli.command {
        // In `send -- TO -` the `--` protects the recipient, and `-` is standard input.
        *is_literal = words.windows(2).any(|pair| pair[0] == TEXTS_FOLLOW && pair[1] == "-");
    }
    Ok(CommandLine { cli, words, names })
}

/// Returns the help that a command line asks for. Only then are the commands grouped by topic, which takes time.
fn help(words: &[OsString]) -> Option<clap::Error> {
    topics::grouped(Cli::command()).try_get_matches_from(words).err()
}

/// Returns the command line of the start page, if no command is typed.
pub(crate) fn start_page(words: &[OsString]) -> Option<Vec<OsString>> {
    // With an option, such as `--profile`, clap reports a missing command.
    let kinds = [ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand, ErrorKind::MissingSubcommand];
    if !Cli::try_parse_from(words).is_err_and(|error| kinds.contains(&error.kind())) {
        return None;
    }
    // Any command does. Where one is typed that needs more, this is an error.
    let with_command: Vec<OsString> = words.iter().cloned().chain([OsString::from("whoami")]).collect();
    Cli::try_parse_from(&with_command).is_ok().then_some(with_command)
}

/// Returns the place of the first argument that causes an error of this kind. Clap reports such an error as soon as it reads the
/// argument, so all shorter command lines lack it.
fn place(words: &[OsString], kind: ErrorKind) -> usize {
    let (mut without, mut with) = (1, words.len());
    while with - without > 1 {
        let middle = without.midpoint(with);
        let causes = Cli::try_parse_from(&words[..middle]).is_err_and(|error| error.kind() == kind);
        if causes { with = middle } else { without = middle }
    }
    with - 1
}

/// Joins the words that are too many with the one before them, if that is a text. Returns the place of the text.
fn joined(words: &[OsString]) -> Option<(Vec<OsString>, usize)> {
    if !takes_text(words)? {
        return None;
    }
    let extra = place(words, ErrorKind::UnknownArgument);
    let texts = words.iter().position(|word| word == TEXTS_FOLLOW).unwrap_or(words.len());
    let is_option = |place: usize| place < texts && words[place].as_encoded_bytes().starts_with(b"-");
    // What stands behind an option is its value, or may be.
    let is_text = |place: usize| place != texts && !is_option(place) && !is_option(place - 1);
    if extra < 3 || is_option(extra) || extra == texts || !is_text(extra - 1) {
        return None;
    }
    let end = (extra..words.len()).find(|place| *place == texts || is_option(*place)).unwrap_or(words.len());
    let mut joined = words[..extra].to_vec();
    for word in &words[extra..end] {
        joined[extra - 1].push(" ");
        joined[extra - 1].push(word);
    }
    joined.extend_from_slice(&words[end..]);
    Some((joined, extra - 1))
}

/// Returns whether the last argument of the command is a single text.
fn takes_text(words: &[OsString]) -> Option<bool> {
    let mut command = Cli::command();
    for word in words.iter().skip(1) {
        if let Some(below) = command.find_subcommand(word) {
            command = below.clone();
        }
    }
    let last = command.get_positionals().last()?;
    let is_text = last.get_value_parser().type_id() == std::any::TypeId::of::<String>();
    Some(is_text && !matches!(last.get_action(), clap::ArgAction::Append))
}

/// Returns the name or the contact link that stands in place of an alias, and where. Only an account that exists has names for people.
fn name(words: &[OsString], error: &clap::Error) -> Option<(usize, String)> {
    let context = |kind| match error.get(kind) {
        Some(ContextValue::String(text)) => Some(text.as_str()),
        _ => None,
    };
    let name = context(ContextKind::InvalidValue)?;
    let is_alias = context(ContextKind::InvalidArg)?.contains("ALIAS");
    let is_new = words.iter().any(|word| word == "register" || word == "link" || word == "recover");
    if !is_alias || is_new || (name.contains('@') && !ContactLink::is_meant(name)) || name.is_empty() {
        return None;
    }
    Some((place(words, ErrorKind::ValueValidation), name.to_owned()))
}

/// Returns an error with a text of ours. It is broken into rows behind the label that clap prints.
fn refusal(kind: ErrorKind, message: &str) -> clap::Error {
    const LABEL: &str = "error: ";
    let text = layout::on_terminal(&format!("{LABEL}{message}"));
    clap::Error::raw(kind, format!("{}\n", text.trim_start_matches(LABEL)))
}

fn with_tip(error: clap::Error) -> clap::Error {
    let typed = match error.get(ContextKind::InvalidSubcommand) {
        Some(ContextValue::String(typed)) => typed.as_str(),
        _ => "",
    };
    match TIPS.iter().find(|(known, _)| *known == typed) {
        Some((_, tip)) => {
            refusal(ErrorKind::InvalidSubcommand, &format!("there is no command `{typed}`: {tip}"))
        }
        None => error,
    }
}

/// Returns the error for `--help` in a place where a text may stand: either may be meant.
fn no_text(words: &[OsString]) -> Option<clap::Error> {
    let asks = |word: &OsString| word == "--help" || word == "-h";
    // `-hiking` is read as `-h` with more letters behind it.
    let is_help = |word: &OsString| asks(word) || word.as_encoded_bytes().starts_with(b"-h");
    let place = words.iter().take_while(|word| *word != TEXTS_FOLLOW).position(is_help)?;
    let mut command = Cli::command();
    let before = command.clone().ignore_errors(true).try_get_matches_from(words.get(..place)?).ok()?;
    let (mut matches, mut path) = (&before, vec![command.get_name().to_owned()]);
    while let Some((name, inner)) = matches.subcommand() {
        command = command.find_subcommand(name)?.clone();
        matches = inner;
        path.push(name.to_owned());
    }
    let takes_text = command.get_positionals().any(clap::Arg::is_allow_hyphen_values_set)
        && command.get_name() != "search";
    let is_begun = command
        .get_positionals()
        .any(|arg| matches.value_source(arg.get_id().as_str()) == Some(ValueSource::CommandLine));
    let (word, path) = (words.get(place)?, path.join(" "));
    let is_option = |word: &OsString| word.as_encoded_bytes().starts_with(b"-");
    let is_followed = words.get(place + 1).is_some_and(|next| !is_option(next));
    let is_text =
        !asks(word) || takes_text && is_begun || command.get_positionals().next().is_some() && is_followed;
    is_text.then(|| {
        let typed = word.display();
        let message = format!(
            "`{typed}` could be either an option or text, so nothing was done. For help, run `{path} --help`. To pass text that \
             begins with a hyphen, put `--` before it"
        );
        refusal(ErrorKind::UnknownArgument, &message)
    })
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    fn typed(words: &[&str]) -> Result<Cli, clap::Error> {
        typed_with(words, |_| None)
    }

    fn text_of(words: &[&str]) -> Option<String> {
        match typed(words).ok()?.command {
            Command::Vault(Request::Message(MessageCommand::Send { text, .. })) => text,
            _ => None,
        }
    }

    #[test]
    fn a_text_needs_no_quotation_marks() {
        for (words, text) in [
            (&["send", "Hiking", "Me", "too,", "see", "you", "there"][..], Some("Me too, see you there")),
            (&["send", "me", "me", "me", "too"], Some("me me too")),
            (&["send", "Hiking", "a", "b", "a", "b", "--json"], Some("a b a b")),
            (&["--json", "send", "--", "Hiking", "-a", "b", "-c"], Some("-a b -c")),
            (&["send", "Hiking", "--", "hello", "world"], Some("hello world")),
            (&["send", "Hiking", "what", "--unknown"], None),
        ] {
            assert_eq!(text_of(words).as_deref(), text, "{words:?}");
        }
        assert!(typed(&["search", "who", "map", "--with", "Hiking"]).is_ok());
        assert!(typed(&["search", "who", "--with", "Hiking", "trail"]).is_err(), "which text is meant?");
        assert!(typed(&["mute", "Hiking", "2", "hours"]).is_ok());
        assert!(typed(&["receipts", "7", "8"]).is_err());
        let letter = "the quick brown fox ".repeat(2000);
        let words: Vec<&str> =
            ["send", "bob@b.example"].into_iter().chain(letter.split_whitespace()).collect();
        assert_eq!(text_of(&words).as_deref(), Some(letter.trim()));
    }

    #[test]
    fn a_person_may_be_named_by_a_name() {
        let with_names = |words: &[&str]| {
            let words: Vec<OsString> =
                std::iter::once(&"posthouse").chain(words).map(OsString::from).collect();
            parse(&words, |_| None).unwrap()
        };
        for (words, names) in [
            (&["verify", "Bobby"][..], &["Bobby"][..]),
            (&["room", "add", "Bob", "Bob", "eva@b.example", "Ann"], &["Bob", "Ann"]),
            (&["contact", "name", "bob", "bob"], &["bob"]),
            (&["verify", "bob@b.example"], &[]),
        ] {
            assert_eq!(with_names(words).names().collect::<Vec<_>>(), names, "{words:?}");
        }
        let cli = with_names(&["contact", "name", "bob", "bob"]).with_aliases(&["bob@b.example".to_owned()]);
        assert!(format!("{:?}", cli.unwrap().command).contains("name: \"bob\""));
        assert!(typed(&["verify", "bob@"]).is_err(), "a bad address is no name");
        assert!(typed(&["link", "alice"]).is_err(), "there are no contacts yet");
    }

    fn typed_with(
        words: &[&str],
        environment: impl Fn(&str) -> Option<OsString>,
    ) -> Result<Cli, clap::Error> {
        let words: Vec<OsString> =
            std::iter::once("posthouse").chain(words.iter().copied()).map(OsString::from).collect();
        parse(&words, environment).map(|typed| typed.cli)
    }

    #[test]
    fn a_text_that_looks_like_an_option_is_sent_or_refused() {
        for text in
            ["--help", "-h", "--json", "--lines", "--timeout=5 is short", "-", "-x", "--", "-5", "--unknown"]
        {
            let command = typed(&["send", "bob@b.example", "--", text]).expect(text).command;
            let Command::Vault(Request::Message(MessageCommand::Send { text: sent, is_literal, .. })) =
                command
            else {
                panic!()
            };
            assert_eq!((sent.as_deref().unwrap(), is_literal), (text, text == "-"), "{text}");
            let command = typed(&["send", "--", "bob@b.example", text]).expect(text).command;
            let Command::Vault(Request::Message(MessageCommand::Send { text: sent, is_literal, .. })) =
                command
            else {
                panic!()
            };
            assert_eq!((sent.as_deref().unwrap(), is_literal), (text, false), "{text}");
            for command in [
                &["send", "bob@b.example"][..],
                &["reply", "7"],
                &["edit", "7"],
                &["room", "rename", "Garden"],
            ] {
                // Without `--` it is the text itself, or an error that a script can see.
                if let Err(error) = typed(&[command, &[text]].concat()) {
                    assert_eq!(error.exit_code(), 2, "{command:?} {text}");
                }
            }
        }
    }

    #[test]
    fn a_name_that_looks_like_an_option_is_no_request_for_help() {
        for words in [
            &["send", "-hiking", "my text"][..],
            &["send", "--help", "my text"],
            &["poll", "-hiking", "When?", "now", "later"],
            &["room", "create", "-hiking", "bob@b.example"],
            &["room", "add", "-hiking", "bob@b.example"],
            &["list", "create", "--help", "bob@b.example"],
            &["react", "7", "-hello"],
            &["forward", "7", "-hiking"],
            &["import", "-hfile"],
        ] {
            assert_eq!(typed(words).unwrap_err().exit_code(), 2, "{words:?}");
        }
    }

    #[test]
    fn help_is_there_for_who_asks() {
        for words in [
            &["--help"][..],
            &["send", "--help"],
            &["send", "-h"],
            &["room", "rename", "--help"],
            &["help", "send"],
            &["--help", "send"],
            &["history", "Garden", "--help"],
            &["search", "key", "--help"],
            &["history", "--help", "--json"],
            &["inbox", "--help", "--timeout", "5"],
        ] {
            assert_eq!(typed(words).unwrap_err().exit_code(), 0, "{words:?}");
        }
    }

    #[test]
    fn without_a_command_there_is_the_start_page() {
        let shown = |words: &[&str]| {
            let words: Vec<OsString> =
                std::iter::once(&"posthouse").chain(words).map(OsString::from).collect();
            start_page(&words).is_some()
        };
        for words in [&[][..], &["--profile", "alice"], &["--color", "never"]] {
            assert!(shown(words), "{words:?}");
        }
        for words in [&["room"][..], &["--profile", "alice", "room"], &["inbox"], &["--unknown"], &["--help"]]
        {
            assert!(!shown(words), "{words:?}");
        }
    }

    #[test]
    fn an_option_takes_a_value_that_begins_with_a_hyphen() {
        let Command::Register(args) =
            typed(&["register", "dora@club.example", "--invite", "-20HeRUme"]).unwrap().command
        else {
            panic!()
        };
        assert_eq!(args.invite.unwrap().as_str(), "-20HeRUme");
        for words in [
            &["report", "mallory@m.example", "--why", "- sells fake roses"][..],
            &["profile", "set", "--status", "-- away --", "--name", "-a-"],
            &["contact", "note", "bob@b.example", "- has the key"],
            &["contact", "name", "bob@b.example", "-bob-"],
            &["room", "create", "--description", "- all of it -", "Garden"],
            &["search", "key", "--with", "-garden-"],
            &["poll", "Garden", "-5 or -6?", "-5", "-6"],
            &["react", "7", "-1"],
        ] {
            assert!(typed(words).is_ok(), "{words:?}");
        }
    }

    #[test]
    fn the_environment_counts_where_no_option_does_and_hides_no_help() {
        let environment = |name: &str| match name {
            "POSTHOUSE_HOME" => Some("/home/of/all".into()),
            "POSTHOUSE_PROFILE" => Some("work".into()),
            "POSTHOUSE_KEY_FILE" => Some("".into()),
            _ => None,
        };
        let global = typed_with(&["inbox"], environment).unwrap().global;
        assert_eq!((global.home.as_deref(), global.profile()), (Some(Path::new("/home/of/all")), "work"));
        assert!(global.key_file.is_none());
        let global = typed_with(&["inbox", "--home", "/x", "--profile", "own"], environment).unwrap().global;
        assert_eq!((global.home.as_deref(), global.profile()), (Some(Path::new("/x")), "own"));
        for words in [&[][..], &["room"], &["list"], &["device"]] {
            let error = typed_with(words, environment).unwrap_err();
            assert_eq!(error.kind(), ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand, "{words:?}");
        }
        let usage = typed_with(&["send"], environment).unwrap_err().to_string();
        assert!(!usage.contains("--home"), "{usage}");
    }
}
