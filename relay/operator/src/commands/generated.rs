//! `posthouse-relay completions` and `man`: files that are generated from the definitions of the commands.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::Context as _;
use clap::{Args, Command};
use clap_complete::Shell;
use clap_mangen::Man;

use super::terminal::print;

/// Title of every man page.
const MANUAL: &str = "Posthouse";
/// Footer of every man page.
const SOURCE: &str = concat!("posthouse-relay ", env!("CARGO_PKG_VERSION"));

/// `completions`
#[derive(Debug, Args)]
pub(super) struct CompletionsArgs {
    /// The shell.
    shell: Shell,
}

/// `man`
#[derive(Debug, Args)]
pub(super) struct ManArgs {
    /// The folder to write to [default: all pages to standard output].
    dir: Option<PathBuf>,
}

/// Prints the completions of the program for a shell.
pub(super) fn print_completions(args: &CompletionsArgs, program: Command) -> anyhow::Result<ExitCode> {
    print(&script(args.shell, program))?;
    Ok(ExitCode::SUCCESS)
}

/// Writes man pages into a folder, or all to standard output.
pub(super) fn write_man_pages(args: &ManArgs, program: Command) -> anyhow::Result<ExitCode> {
    for page in pages(program) {
        match &args.dir {
            None => {
                let mut text = Vec::new();
                page.render(&mut text)?;
                print(&text)?;
            }
            Some(dir) => write(dir, &page)?,
        }
    }
    Ok(ExitCode::SUCCESS)
}

fn script(shell: Shell, mut program: Command) -> Vec<u8> {
    let mut file = Vec::new();
    clap_complete::generate(shell, &mut program, "posthouse-relay", &mut file);
    file
}

/// Returns the man pages of the program and of each command.
fn pages(program: Command) -> Vec<Man> {
    let mut program = program.disable_help_subcommand(true);
    // Gives each command the name under which its page is looked up.
    program.build();
    let (mut pages, mut waiting) = (Vec::new(), vec![program]);
    while let Some(command) = waiting.pop() {
        let below: Vec<_> = command.get_subcommands().cloned().collect();
        waiting.extend(below.into_iter().rev());
        pages.push(Man::new(command).manual(MANUAL).source(SOURCE));
    }
    pages
}

fn write(dir: &Path, page: &Man) -> anyhow::Result<()> {
    let written = std::fs::create_dir_all(dir).and_then(|()| page.generate_to(dir));
    let path = dir.join(page.get_filename());
    written.with_context(|| format!("writing {}; choose a folder that you can write to", path.display()))?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use clap::ValueEnum as _;

    use super::*;

    fn program() -> Command {
        Command::new("posthouse-relay").subcommand(Command::new("keys").subcommand(Command::new("list")))
    }

    #[test]
    fn every_shell_is_told_of_the_commands() {
        for shell in Shell::value_variants() {
            let script = String::from_utf8(script(*shell, program())).unwrap();
            assert!(script.contains("keys") && script.contains("list"), "{shell}: {script}");
        }
    }

    #[test]
    fn every_command_has_a_page_of_its_own() {
        let folder = tempfile::tempdir().unwrap();
        let dir = folder.path().join("man1");
        let status = write_man_pages(&ManArgs { dir: Some(dir.clone()) }, program()).unwrap();
        assert_eq!(status, ExitCode::SUCCESS);
        let text = |name: &str| std::fs::read_to_string(dir.join(name)).unwrap();
        assert!(text("posthouse-relay.1").contains("posthouse\\-relay\\-keys(1)"));
        assert!(text("posthouse-relay-keys-list.1").contains(SOURCE));
    }
}
