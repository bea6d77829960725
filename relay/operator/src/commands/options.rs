//! Options that all commands share, and the configuration that results from them.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use posthouse_relay_config as config;
use posthouse_relay_config::identity::manifest;
use posthouse_relay_config::{Config, Loaded, Problems, Settings};
use serde::Serialize;

use super::terminal::print_line;

/// Options that override the configuration.
#[derive(Debug, Args)]
pub struct Options {
    /// The configuration file. Without it, the configuration consists of defaults, environment
    /// variables and flags.
    #[arg(long, value_name = "FILE", env = "POSTHOUSE_CONFIG")]
    pub(super) config: Option<PathBuf>,
    /// The relay's domain [default: the domain stored in the data folder].
    #[arg(long)]
    domain: Option<String>,
    /// The folder for keys and the store.
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// The address at which clients connect, IP:PORT.
    #[arg(long, value_name = "ADDR")]
    listen: Option<String>,
    /// The address at which other relays connect, IP:PORT, for QUIC and TCP.
    #[arg(long, value_name = "ADDR")]
    peer_listen: Option<String>,
    /// A TOML file that maps domains to the base URLs of their relays.
    #[arg(long, value_name = "FILE")]
    overrides: Option<PathBuf>,
    /// Who may register: open, invite, code, sign-in or closed.
    #[arg(long, value_name = "WHO")]
    registration: Option<String>,
    /// The log format: text or json.
    #[arg(long, value_name = "FORMAT")]
    log_format: Option<String>,
}

/// Options of commands that print text or JSON.
#[derive(Debug, Args)]
pub(super) struct OutputOptions {
    #[command(flatten)]
    options: Options,
    /// Print JSON instead of text.
    #[arg(long)]
    pub(super) json: bool,
}

impl OutputOptions {
    pub(super) fn settings(&self) -> anyhow::Result<Settings> {
        Ok(self.options.config()?.settings()?)
    }

    /// Loads the configuration with the origins of its values.
    pub(super) fn loaded(&self) -> anyhow::Result<Loaded> {
        Ok(self.options.loaded()?)
    }

    /// Returns an answer as JSON or text.
    pub(super) fn text<T: Serialize + ?Sized>(
        &self,
        answer: &T,
        format_text: impl FnOnce(&T) -> String,
    ) -> anyhow::Result<String> {
        Ok(if self.json { serde_json::to_string(answer)? } else { format_text(answer) })
    }

    /// Prints an answer as JSON or text.
    pub(super) fn show<T: Serialize + ?Sized>(
        &self,
        answer: &T,
        format_text: impl FnOnce(&T) -> String,
    ) -> anyhow::Result<()> {
        Ok(print_line(&self.text(answer, format_text)?)?)
    }

    /// Shows the answer with which a command ends successfully.
    pub(super) fn print<T: Serialize + ?Sized>(
        &self,
        answer: &T,
        format_text: impl FnOnce(&T) -> String,
    ) -> anyhow::Result<ExitCode> {
        self.show(answer, format_text)?;
        Ok(ExitCode::SUCCESS)
    }
}

impl Options {
    pub(super) fn load(&self, file: Option<&PathBuf>) -> Result<Loaded, Problems> {
        let path = |path: &Option<PathBuf>| path.as_ref().map(|path| path.display().to_string());
        let flags = [
            ("domain", self.domain.clone()),
            ("data", path(&self.data)),
            ("http.listen", self.listen.clone()),
            ("peers.listen", self.peer_listen.clone()),
            ("peers.overrides", path(&self.overrides)),
            ("registration", self.registration.clone()),
            ("log.format", self.log_format.clone()),
        ];
        let flags = flags.into_iter().filter_map(|(key, value)| value.map(|value| (key, value))).collect();
        let environment =
            std::env::vars_os().filter_map(|(k, v)| Some((k.into_string().ok()?, v.into_string().ok()?)));
        config::load(file.map(PathBuf::as_path), environment, flags)
    }

    pub(super) fn config(&self) -> Result<Config, Problems> {
        Ok(self.loaded()?.config)
    }

    /// Loads the configuration with notes for the operator.
    ///
    /// # Errors
    /// A name or the type of a value is wrong.
    pub fn loaded(&self) -> Result<Loaded, Problems> {
        let mut loaded = self.load(self.config.as_ref())?;
        take_domain(&mut loaded, None);
        Ok(loaded)
    }

    /// Checks whether a flag or the environment names the data folder. Its path is then relative to
    /// the current folder.
    pub(super) fn names_data(&self) -> bool {
        self.data.is_some() || std::env::var_os("POSTHOUSE_DATA").is_some()
    }
}

/// Takes the domain from the data folder, or else from a backup, unless the operator has named one.
pub(super) fn take_domain(Loaded { config, origins, .. }: &mut Loaded, backup: Option<&Path>) {
    if !origins.contains_key("domain")
        && let Some(domain) = manifest::domain_of(&config.data).or_else(|| manifest::domain_of(backup?))
    {
        config.domain = domain.to_string();
    }
}
