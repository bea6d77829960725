//! `posthouse-relay people import`: people from a spreadsheet, and a file with their invitations.

use std::fs::File;
use std::io::{self, Read as _, Write as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::Context as _;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use clap::Args;
use posthouse_relay_services::printable;
use reqwest::Method;

use super::options::OutputOptions;
use super::{access, listing, mail};
use crate::api::PERSONAL_LINK_DAYS;
use crate::api::import::{ImportReport, ImportRequest, ImportedRow, MAX_FILE, RowOutcome, links};

#[derive(Debug, Args)]
pub(super) struct ImportArgs {
    /// A CSV, TSV or xlsx file with a Name column, and optionally Email, Teams and Alias columns; or the list of users that
    /// Microsoft 365, Entra ID, Google Workspace, Active Directory or Slack exports.
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// The encoding of a CSV or TSV file, such as windows-1250 or cp850. By default, it is detected.
    #[arg(long, value_name = "NAME")]
    encoding: Option<String>,
    /// Import what the preview shows.
    #[arg(long)]
    yes: bool,
    /// Write the invitations to this CSV file instead of printing them. Only you can read the file. Invitations that are
    /// already in the file are kept.
    #[arg(long, value_name = "FILE")]
    links: Option<PathBuf>,
    /// Also replace the unused links of the people in the file.
    #[arg(long)]
    new_links: bool,
    /// Also send the invitations by mail. An earlier link that was never mailed is replaced by one that is.
    #[arg(long)]
    mail: bool,
    #[command(flatten)]
    common: OutputOptions,
}

/// Runs the command.
pub(super) async fn run(args: ImportArgs) -> anyhow::Result<ExitCode> {
    if args.mail {
        mail::ensure_server(&args.common).await?;
    }
    let mut file = Vec::new();
    // One byte more lets the relay refuse a file that is too large.
    File::open(&args.file)
        .and_then(|opened| opened.take(MAX_FILE as u64 + 1).read_to_end(&mut file))
        .with_context(|| format!("reading {}", args.file.display()))?;
    let target = args.links.as_deref().filter(|_| args.yes);
    if let Some(path) = target {
        // A link is given out once, so the file must be known to work before.
        save_links(path, links::HEADER)
            .with_context(|| format!("nothing was imported: writing {}", path.display()))?;
    }
    let request = ImportRequest {
        file: STANDARD.encode(file),
        encoding: args.encoding,
        apply: args.yes,
        new_links: args.new_links,
    };
    let report: ImportReport = access::call(&args.common, Method::POST, "/imports", &request).await?;
    let saved = target.map_or(Ok(()), |path| save_links(path, &report.links_csv));
    args.common.show(&report, |report| text(report, target.filter(|_| saved.is_ok())))?;
    saved.context("the links are printed above, because their file cannot be written")?;
    let mails = args.mail && report.applied;
    let code = if mails { mail::send_imported(&args.common, &report).await? } else { ExitCode::SUCCESS };
    listing::note_directory(&args.common).await.and(Ok(code))
}

/// Adds links to their file, which is replaced in one step.
fn save_links(path: &Path, new: &str) -> anyhow::Result<()> {
    const OTHER: &str = "the file exists and is not a links file; give --links another file name";
    let earlier = match std::fs::symlink_metadata(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
        Ok(found) if !found.is_file() => anyhow::bail!(OTHER),
        _ => std::fs::read(path)?,
    };
    anyhow::ensure!(earlier.is_empty() || earlier.starts_with(links::HEADER.as_bytes()), OTHER);
    let text = links::merged(new, &String::from_utf8_lossy(&earlier));
    let part = path.with_extension(format!("{:08x}.part", rand::random::<u32>()));
    let mut file = File::options().write(true).create_new(true).mode(0o600).open(&part)?;
    let written = file
        .write_all(text.as_bytes())
        .and_then(|()| file.sync_all())
        .and_then(|()| std::fs::rename(&part, path));
    Ok(written.inspect_err(|_| drop(std::fs::remove_file(&part)))?)
}

fn word(outcome: RowOutcome) -> &'static str {
    match outcome {
        RowOutcome::New => "new",
        RowOutcome::Changed => "changed",
        RowOutcome::Unchanged => "unchanged",
        RowOutcome::Duplicate => "duplicate",
        RowOutcome::Skipped => "skipped",
    }
}

/// Formats the rows, and below them what must not be overlooked. `saved` is the file that has the links.
fn text(report: &ImportReport, saved: Option<&Path>) -> String {
    let ImportReport { rows, invited, invited_before, .. } = report;
    let cells = |row: &ImportedRow| {
        vec![
            row.line.to_string(),
            word(row.outcome).to_owned(),
            row.alias.clone(),
            row.full_name.clone(),
            row.sign_in.clone().unwrap_or_default(),
            // A team may have a comma in its name.
            row.teams.join("; "),
            row.link.clone().filter(|_| saved.is_none()).unwrap_or_default(),
        ]
    };
    let head = ["LINE", "RESULT", "ALIAS", "NAME", "SIGN-IN", "TEAMS", ""];
    let mut lines = vec![listing::table(&head, rows.iter().map(cells).collect()), String::new()];
    let remark = |row: &ImportedRow| {
        Some(format!("line {}, {}: {}", row.line, word(row.outcome), row.remark.as_ref()?))
    };
    lines.extend(rows.iter().filter_map(remark));
    let count =
        |outcome| format!("{} {}", rows.iter().filter(|row| row.outcome == outcome).count(), word(outcome));
    let outcomes = [
        RowOutcome::New,
        RowOutcome::Changed,
        RowOutcome::Unchanged,
        RowOutcome::Duplicate,
        RowOutcome::Skipped,
    ];
    lines.push(format!("rows: {}", outcomes.map(count).join(", ")));
    for (label, names) in [("new teams", &report.new_teams), ("ignored columns", &report.ignored_columns)] {
        lines.extend((!names.is_empty()).then(|| format!("{label}: {}", names.join("; "))));
    }
    lines.extend(
        report.sheet.as_ref().map(|name| format!("only this sheet was read: {}", printable::line(name))),
    );
    lines.extend(report.guessed_encoding.as_ref().map(|name| {
        format!("the encoding was guessed as {name}; if names look wrong, choose another with --encoding")
    }));
    let place = saved.map(|path| format!(", in {}", path.display())).unwrap_or_default();
    lines.push(format!("new links: {invited}, valid for {PERSONAL_LINK_DAYS} days{place}"));
    if *invited_before > 0 {
        lines.push(format!("earlier links that stay valid: {invited_before}; if you do not have them, --new-links replaces them"));
    }
    if !report.applied {
        lines.push("This is a preview. To import, add --yes --links links.csv".to_owned());
    }
    lines.join("\n")
}
