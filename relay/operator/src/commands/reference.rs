//! Generates the reference of the commands. A test fails if the page is outdated.

use std::fmt::Write as _;
use std::path::Path;

use clap::{Arg, Args as _, Command, CommandFactory as _};

use super::Arguments;
use super::options::Options;

const PAGE: &str = "docs/operator/command-reference.md";
/// Environment variable that makes the test write the page.
const WRITE: &str = "POSTHOUSE_WRITE_DOCS";

const HEAD: &str = "# Command reference

<!-- Generated from the definitions of the commands in relay/operator/src/commands. -->

This page lists all `posthouse-relay` commands. `posthouse-relay COMMAND --help` shows the same information.

| command | purpose |
| --- | --- |
";

const COMMON: &str = "## Common options

Commands with `[OPTIONS]` in their usage line accept these options. The options override environment variables and the
[configuration file](configuration-reference.md).
";

/// Returns a help text as one line of Markdown, without the full stop at its end.
fn one_line(text: Option<impl ToString>) -> String {
    let text = text.map(|text| text.to_string()).unwrap_or_default();
    let words: Vec<_> = text.split_whitespace().collect();
    words.join(" ").trim_end_matches('.').replace('|', "\\|").replace('<', "&lt;")
}

/// Returns an argument as in a usage line, without brackets.
fn usage(arg: &Arg) -> String {
    let value = arg.get_value_names().and_then(<[_]>::first);
    let value = value.map_or_else(|| arg.get_id().as_str().to_uppercase(), ToString::to_string);
    match arg.get_long() {
        Some(long) if arg.get_action().takes_values() => format!("--{long} {value}"),
        Some(long) => format!("--{long}"),
        None => value,
    }
}

fn meaning(arg: &Arg) -> String {
    let mut meaning = one_line(arg.get_long_help().or(arg.get_help()));
    if arg.get_action().takes_values() {
        let values: Vec<_> =
            arg.get_possible_values().iter().map(|value| format!("`{}`", value.get_name())).collect();
        if !values.is_empty() {
            write!(meaning, " [values: {}]", values.join(", ")).unwrap();
        }
        for default in arg.get_default_values() {
            write!(meaning, " [default: {}]", default.display()).unwrap();
        }
    }
    if let Some(variable) = arg.get_env() {
        write!(meaning, " [variable: `{}`]", variable.display()).unwrap();
    }
    meaning
}

fn table(args: &[&Arg]) -> String {
    let rows: Vec<_> = args.iter().map(|arg| format!("| `{}` | {} |\n", usage(arg), meaning(arg))).collect();
    if rows.is_empty() {
        String::new()
    } else {
        format!("\n| argument | meaning |\n| --- | --- |\n{}", rows.concat())
    }
}

fn arguments(command: &Command) -> Vec<&Arg> {
    command.get_arguments().filter(|arg| !matches!(arg.get_id().as_str(), "help" | "version")).collect()
}

/// Returns the section of a command. `common` are the options that have a section of their own.
fn section(name: &str, command: &Command, common: &[&Arg]) -> String {
    let is_common =
        |arg: &Arg| common.iter().any(|one| one.get_id() == arg.get_id() && one.get_help() == arg.get_help());
    let (shared, own): (Vec<&Arg>, Vec<&Arg>) =
        arguments(command).into_iter().partition(|arg| is_common(arg));
    let mut words = vec![format!("posthouse-relay {name}")];
    words.extend(
        own.iter().map(|arg| if arg.is_required_set() { usage(arg) } else { format!("[{}]", usage(arg)) }),
    );
    words.extend((!shared.is_empty()).then(|| "[OPTIONS]".to_owned()));
    let about = one_line(command.get_long_about().or(command.get_about()));
    format!("\n## `{name}`\n\n{about}.\n\n```\n{}\n```\n{}", words.join(" "), table(&own))
}

/// Returns the commands below `parent` that have no subcommands, each with its full name.
fn leaves<'a>(parent: &'a Command, path: &str) -> Vec<(String, &'a Command)> {
    let below = |command: &'a Command| match format!("{path}{}", command.get_name()) {
        name if command.has_subcommands() => leaves(command, &format!("{name} ")),
        name => vec![(name, command)],
    };
    parent.get_subcommands().flat_map(below).collect()
}

fn page() -> String {
    let mut program = Arguments::command().disable_help_subcommand(true);
    let mut options = Options::augment_args(Command::new("options"));
    program.build();
    options.build();
    let (commands, common) = (leaves(&program, ""), arguments(&options));
    let mut page = HEAD.to_owned();
    for (name, command) in &commands {
        writeln!(page, "| [`{name}`](#{}) | {} |", name.replace(' ', "-"), one_line(command.get_about()))
            .unwrap();
    }
    let aliases = program.get_subcommands().flat_map(|command| {
        command.get_visible_aliases().map(move |alias| format!("`{alias}` for `{}`", command.get_name()))
    });
    writeln!(page, "\nAliases: {}.", aliases.collect::<Vec<_>>().join(", ")).unwrap();
    write!(page, "\n{COMMON}{}", table(&common)).unwrap();
    page.extend(commands.iter().map(|(name, command)| section(name, command, &common)));
    page
}

#[test]
fn the_reference_of_commands_is_up_to_date() {
    let (path, page) = (Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(PAGE), page());
    if std::env::var_os(WRITE).is_some() {
        std::fs::write(&path, &page).unwrap();
    }
    assert!(
        std::fs::read_to_string(&path).unwrap_or_default() == page,
        "{PAGE} is outdated: run `{WRITE}=1 cargo test -p posthouse-relay-operator reference`"
    );
}
