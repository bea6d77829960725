//! The command line.

pub(crate) mod generated;
pub(crate) mod names;
pub(crate) mod parse;
mod topics;

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand};
use clap_complete::Shell;
use posthouse_service::command::Request;

use crate::chat::ChatArgs;
use crate::local::devices::{LinkArgs, RecoverArgs};
use crate::local::open::OpenArgs;
use crate::local::register::RegisterArgs;
use crate::options::GlobalOptions;
use crate::rpc::RpcArgs;

/// End-to-end-encrypted chat between people of many relays.
#[derive(Debug, Parser)]
#[command(name = "posthouse", version, disable_help_flag = true, after_help = EXIT_CODES)]
pub(crate) struct Cli {
    #[command(flatten)]
    pub(crate) global: GlobalOptions,
    #[command(subcommand)]
    pub(crate) command: Command,
}

/// End of the help.
const EXIT_CODES: &str = "\
Examples:
  posthouse register alice@a.example
  posthouse send bob@b.example 'Dear Bob'
  posthouse listen
  posthouse --profile work --json history bob@b.example
  posthouse search 'cellar key'
  posthouse backup create alice.backup

Exit codes: 0 done (`send`: accepted, or queued for later), 1 other trouble, 2 usage, 3 network, \
4 refused, 5 vault (locked, wrong passphrase, damaged), 6 not found, 130 interrupted.
The vault's passphrase is read from POSTHOUSE_PASSPHRASE, or asked for.";

/// A command of the program.
#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Creates an account and a vault, and shows the recovery code.
    Register(RegisterArgs),
    /// Links this machine to an account that has another device: shows a code for that one.
    Link(LinkArgs),
    /// Recovers an account with its recovery code.
    Recover(RecoverArgs),
    /// Chats on the full screen: all chats, and a line to write in.
    Chat(ChatArgs),
    /// Opens the files of a message with the programs of this machine.
    Open(OpenArgs),
    #[command(flatten)]
    Vault(Request),
    /// Serves other programs: commands as JSON-RPC 2.0 on standard input and output, and events as notifications.
    Rpc(RpcArgs),
    /// Prints a file for the shell, so that Tab completes commands and options.
    Completions(CompletionsArgs),
    /// Writes man pages, one for each command.
    Man(ManArgs),
}

/// `completions`
#[derive(Debug, Args)]
#[command(
    after_help = "Examples:\n  posthouse completions bash > ~/.local/share/bash-completion/completions/posthouse\n  posthouse completions zsh > ~/.zfunc/_posthouse\n  posthouse completions fish > ~/.config/fish/completions/posthouse.fish"
)]
pub(crate) struct CompletionsArgs {
    /// The shell.
    pub(crate) shell: Shell,
}

/// `man`
#[derive(Debug, Args)]
#[command(after_help = "Examples:\n  posthouse man ~/.local/share/man/man1\n  posthouse man | man -l -")]
pub(crate) struct ManArgs {
    /// The folder to write to [default: all pages to standard output].
    pub(crate) dir: Option<PathBuf>,
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use clap::CommandFactory as _;
    use posthouse_service::command::message::MessageCommand;

    use super::*;

    #[test]
    fn the_help_of_every_command_has_examples() {
        let program = Cli::command();
        let mut waiting: Vec<_> = program.get_subcommands().collect();
        while let Some(command) = waiting.pop() {
            waiting.extend(command.get_subcommands());
            let help = command.get_after_help().map(ToString::to_string).unwrap_or_default();
            let example = format!("posthouse {}", command.get_name());
            let found = help.starts_with("Examples:") && help.contains(command.get_name());
            assert!(found, "the help of `{example}` ends with no example: give it an `after_help`");
        }
    }

    #[test]
    fn the_command_line_is_sound() {
        Cli::command().debug_assert();
    }

    #[test]
    fn options_may_stand_behind_the_command() {
        let cli =
            Cli::try_parse_from(["posthouse", "inbox", "--json", "--offline", "--timeout", "3"]).unwrap();
        assert!(cli.global.json);
        assert_eq!(cli.global.timeout(), Duration::from_secs(3));
    }

    #[test]
    fn a_text_may_begin_with_a_hyphen() {
        for words in [["-hello", "--lines"], ["--lines", "-hello"]] {
            let typed = ["posthouse", "send", "bob@b.example"].into_iter().chain(words);
            let Command::Vault(Request::Message(MessageCommand::Send { text, lines, .. })) =
                Cli::try_parse_from(typed).unwrap().command
            else {
                panic!()
            };
            assert_eq!((text.as_deref(), lines), (Some("-hello"), true));
        }
    }
}
