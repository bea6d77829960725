//! The list of commands in `posthouse --help`, grouped by topic.

use clap::{Command, Subcommand as _};
use posthouse_service::command::conversation::ConversationCommand;
use posthouse_service::command::history::HistoryCommand;
use posthouse_service::command::message::MessageCommand;
use posthouse_service::command::person::PersonCommand;

/// A heading of the help.
struct Topic {
    title: &'static str,
    /// Its first commands.
    commands: &'static [&'static str],
    /// The family whose other commands follow, so that a new one has a topic already.
    family: Option<fn(&str) -> bool>,
}

const TOPICS: &[Topic] = &[
    Topic {
        title: "Get started",
        commands: &["register", "link", "recover", "whoami", "chat"],
        family: None,
    },
    Topic {
        title: "Send and manage messages",
        commands: &["send", "reply", "poll", "vote"],
        family: Some(MessageCommand::has_subcommand),
    },
    Topic {
        title: "Read messages",
        commands: &["inbox", "listen", "history", "thread", "search", "open", "save"],
        family: Some(HistoryCommand::has_subcommand),
    },
    Topic {
        title: "Chats and groups",
        commands: &["chats", "rooms", "room", "list", "call"],
        family: Some(ConversationCommand::has_subcommand),
    },
    Topic { title: "People", commands: &["contact"], family: Some(PersonCommand::has_subcommand) },
    Topic {
        title: "Account, devices and data",
        commands: &[
            "profile", "privacy", "audit", "device", "wake", "backup", "export", "import", "imports",
            "account",
        ],
        family: None,
    },
    Topic {
        title: "Scripting and shell integration",
        commands: &["webhook", "rpc", "completions", "man", "help"],
        family: None,
    },
];

/// Returns the index of a command's topic, and its rank there.
fn position(name: &str) -> Option<(usize, usize)> {
    let named =
        |(index, topic): (usize, &Topic)| Some((index, topic.commands.iter().position(|it| *it == name)?));
    let in_family = |topic: &Topic| topic.family.is_some_and(|has| has(name));
    TOPICS
        .iter()
        .enumerate()
        .find_map(named)
        .or_else(|| Some((TOPICS.iter().position(in_family)?, usize::MAX)))
}

/// Returns the program with a help that lists its commands by topic.
pub(super) fn grouped(program: Command) -> Command {
    let list = list(program.clone());
    program
        .mut_subcommands(|command| command.hide(true))
        .override_usage("posthouse [OPTIONS] <COMMAND>")
        .help_template(format!(
            "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n{list}\n{{all-args}}{{after-help}}"
        ))
}

/// Returns the commands under their headings. Clap has only one heading, so the others are put between the rows that it has
/// aligned, wrapped and coloured.
fn list(mut program: Command) -> String {
    // Adds the command `help`.
    program.build();
    let mut commands: Vec<_> = program
        .get_subcommands()
        .filter_map(|command| Some((position(command.get_name())?, command)))
        .collect();
    commands.sort_by_key(|(position, _)| *position);
    let rows =
        commands.iter().enumerate().map(|(order, (_, command))| (*command).clone().display_order(order));
    let mut table =
        Command::new("").disable_help_subcommand(true).subcommands(rows).help_template("{subcommands}");
    let style = program.get_styles().get_header();
    let mut topics = commands.iter().map(|((topic, _), _)| *topic);
    let (mut list, mut current) = (String::new(), None);
    for line in table.render_help().ansi().to_string().lines() {
        // The further lines of a description are indented more.
        let topic = if line.starts_with("   ") { current } else { topics.next() };
        if let Some(topic) = topic.filter(|_| topic != current) {
            list.push_str(&format!("\n{style}{}:{style:#}\n", TOPICS[topic].title));
        }
        current = topic;
        list.extend([line, "\n"]);
    }
    list
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory as _;

    use super::*;
    use crate::args::Cli;

    #[test]
    fn every_command_is_listed_once_under_its_topic() {
        let help = grouped(Cli::command()).render_help().to_string();
        let mut program = Cli::command();
        program.build();
        for name in program.get_subcommands().map(Command::get_name) {
            let Some((topic, _)) = position(name) else {
                panic!("`{name}` has no topic: add it to `TOPICS`")
            };
            let row = format!("\n  {name}  ");
            let sections: Vec<&str> = help.split("\n\n").filter(|section| section.contains(&row)).collect();
            let title = TOPICS[topic].title;
            assert!(matches!(sections[..], [only] if only.starts_with(title)), "`{name}` in:\n{help}");
        }
        for name in TOPICS.iter().flat_map(|topic| topic.commands) {
            assert!(program.find_subcommand(name).is_some(), "there is no command `{name}`");
        }
        assert!(help.contains("\nGlobal options:\n") && !help.contains("Commands:"), "{help}");
    }
}
