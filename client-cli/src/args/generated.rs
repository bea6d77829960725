//! Files that are generated from the definitions of the commands: shell completions and man pages.

use std::fs;
use std::io::Write as _;
use std::path::Path;

use clap::CommandFactory as _;
use clap_complete::Shell;
use clap_mangen::Man;
use posthouse_service::failure::{Exit, Failure};

use crate::args::{Cli, CompletionsArgs, ManArgs};
use crate::output::Output;

/// Prints the completions for a shell.
pub(crate) fn print_completions(args: &CompletionsArgs, output: &mut Output) -> Result<(), Failure> {
    output.text(&script(args.shell))
}

fn script(shell: Shell) -> String {
    let mut file = Vec::new();
    clap_complete::generate(shell, &mut Cli::command(), "posthouse", &mut file);
    String::from_utf8_lossy(&file).into_owned()
}

/// Title of every man page.
const MANUAL: &str = "Posthouse";
/// Footer of every man page.
const SOURCE: &str = concat!("posthouse ", env!("CARGO_PKG_VERSION"));

/// Writes man pages into a folder, or all to the output.
pub(crate) fn write_man_pages(args: &ManArgs, output: &mut Output) -> Result<(), Failure> {
    for page in pages()? {
        match &args.dir {
            None => output.text(&page.text)?,
            Some(dir) => write(dir, &page)?,
        }
    }
    Ok(())
}

/// A man page.
struct Page {
    /// Such as `posthouse-send.1`.
    name: String,
    text: String,
}

/// Returns the man pages of the program and of each command.
fn pages() -> Result<Vec<Page>, Failure> {
    let mut program = Cli::command().disable_help_subcommand(true);
    // Gives each command the name under which its page is looked up.
    program.build();
    let (mut pages, mut waiting) = (Vec::new(), vec![program]);
    while let Some(command) = waiting.pop() {
        let below: Vec<_> = command.get_subcommands().filter(|sub| !sub.is_hide_set()).cloned().collect();
        waiting.extend(below.into_iter().rev());
        pages.push(page(command)?);
    }
    Ok(pages)
}

fn page(command: clap::Command) -> Result<Page, Failure> {
    let man = Man::new(command).manual(MANUAL).source(SOURCE);
    let mut text = Vec::new();
    man.render(&mut text).map_err(|error| {
        Failure::new(Exit::Other, "internal", format!("cannot generate {}: {error}", man.get_filename()))
    })?;
    Ok(Page { name: man.get_filename(), text: String::from_utf8_lossy(&text).into_owned() })
}

fn write(dir: &Path, page: &Page) -> Result<(), Failure> {
    let path = dir.join(&page.name);
    fs::create_dir_all(dir).and_then(|()| fs::File::create(&path)?.write_all(page.text.as_bytes())).map_err(
        |error| {
            let message =
                format!("cannot write {}: {error}; choose a folder that you can write to", path.display());
            Failure::new(Exit::Other, "man-failed", message)
        },
    )
}

#[cfg(test)]
mod tests {
    use clap::ValueEnum as _;

    use super::*;

    #[test]
    fn every_shell_is_told_of_every_command() {
        for shell in Shell::value_variants() {
            let script = script(*shell);
            for command in Cli::command().get_subcommands() {
                assert!(script.contains(command.get_name()), "{shell} has no `{}`", command.get_name());
            }
        }
    }

    // On Windows, that name may start WSL.
    #[test]
    #[cfg(unix)]
    fn bash_accepts_its_file() {
        use std::process::{Command, Stdio};

        let mut bash = match Command::new("bash").arg("-n").stdin(Stdio::piped()).spawn() {
            Ok(bash) => bash,
            // Whoever has no bash needs no file for it.
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return,
            Err(error) => panic!("{error}"),
        };
        bash.stdin.take().unwrap().write_all(script(Shell::Bash).as_bytes()).unwrap();
        assert!(bash.wait().unwrap().success());
    }

    #[test]
    fn every_command_has_a_page_of_its_own() {
        let folder = tempfile::tempdir().unwrap();
        let pages = pages().unwrap();
        for page in &pages {
            write(&folder.path().join("man1"), page).unwrap();
        }
        let text = |name: &str| fs::read_to_string(folder.path().join("man1").join(name)).unwrap();
        let program = text("posthouse.1");
        for command in Cli::command().get_subcommands() {
            let name = command.get_name();
            assert!(
                program.contains(&format!("posthouse-{name}(1)").replace('-', "\\-")),
                "{program} does not name {name}"
            );
            let page = text(&format!("posthouse-{name}.1"));
            assert!(page.contains("Examples:"), "the page of {name} has no examples");
        }
    }
}
