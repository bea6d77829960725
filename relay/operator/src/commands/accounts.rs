//! `posthouse-relay accounts`: lists, shows, suspends and deletes accounts, and helps those who have lost devices.

use std::fmt::Write as _;
use std::process::ExitCode;

use clap::{Args, Subcommand};
use posthouse_relay_services::printable;
use posthouse_relay_store::{FORMER_STORE, KEEP_FORMER_DAYS};
use reqwest::Method;

use super::access::{path, with_relay};
use super::options::OutputOptions;
use super::peers::when::{date, utc};
use super::{access, bytes, listing, terminal};
use crate::api::DeviceSummary;
use crate::api::accounts::{
    AccountDetail, AccountExport, AccountSummary, DeletionInfo, DeletionResult, QuotaRequest,
    SuspensionRequest,
};
use crate::api::help_desk::DeviceAccess;
use crate::api::people::PersonSummary;
use crate::plural::or_unknown;

#[derive(Debug, Subcommand)]
pub(super) enum AccountsCommand {
    /// List the accounts with their devices, queued items, rooms and files, and show which are suspended or deleted.
    List {
        /// Only accounts whose name contains this text.
        #[arg(value_name = "SEARCH")]
        search: Option<String>,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Show one account with its devices.
    Show {
        /// The account's name, address or id.
        #[arg(value_name = "NAME")]
        name: String,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Suspend an account: its devices cannot connect, and its messages are queued. `restore` lifts the suspension.
    Suspend {
        /// The account's name, address or id.
        #[arg(value_name = "NAME")]
        name: String,
        /// The reason, which is shown to the account's owner.
        #[arg(long, value_name = "TEXT")]
        reason: Option<String>,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Restore a suspended or deactivated account. A guest whose access has expired gets 7 more days.
    Restore {
        /// The account's name, address or id.
        #[arg(value_name = "NAME")]
        name: String,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Set an account's file quota.
    Quota {
        /// The account's name, address or id.
        #[arg(value_name = "NAME")]
        name: String,
        /// A size such as 20GB, or `default` for the configured quota.
        #[arg(value_name = "SIZE")]
        size: String,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Print everything that the relay stores about an account, as JSON, for its owner.
    Export {
        /// The account's name, address or id.
        #[arg(value_name = "NAME")]
        name: String,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Delete an account and everything that the relay stores for it. This cannot be undone, and the name stays taken until you
    /// release it. Works whether or not the relay is running.
    Delete {
        /// The account's name, address or id.
        #[arg(value_name = "NAME")]
        name: String,
        /// Delete without asking for confirmation.
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Delete an account whose devices and recovery phrase are lost, and print an invitation for a new account with the same
    /// name and teams. This command also frees the name of a deleted account.
    Release {
        /// The account's name, address or id.
        #[arg(value_name = "NAME")]
        name: String,
        /// Release without asking for confirmation.
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        common: OutputOptions,
    },
    /// Shut a lost or stolen device out of the relay. A notice asks its owner to revoke it.
    ShutOut(DeviceArgs),
    /// Let in a device that was shut out, or a new one that waits because a lost device is shut out. The lost device stays out.
    LetIn(DeviceArgs),
}

#[derive(Debug, Args)]
pub(super) struct DeviceArgs {
    /// The account's name, address or id.
    #[arg(value_name = "NAME")]
    name: String,
    /// The device id as shown by `accounts show`, or a prefix of it. A device that a restore has lost needs the full id.
    #[arg(value_name = "DEVICE")]
    device: String,
    #[command(flatten)]
    common: OutputOptions,
}

/// Runs the command.
pub(super) async fn run(command: AccountsCommand) -> anyhow::Result<ExitCode> {
    match command {
        AccountsCommand::List { search, common } => {
            let query =
                format!("/accounts?search={}", access::encoded(search.as_deref().unwrap_or_default()));
            let found: Vec<AccountSummary> = access::get(&common, &query).await?;
            common.print(&found, |found| table(found, search.as_deref()))
        }
        AccountsCommand::Show { name, common } => {
            let detail: AccountDetail = access::get(&common, &account(&name)).await?;
            common.print(&detail, format_text)
        }
        AccountsCommand::Suspend { name, reason, common } => {
            let entry =
                change(&common, Method::PUT, &name, "/suspension", &SuspensionRequest { reason }).await?;
            common.print(&entry, |entry| {
                format!(
                    "{0} is suspended: its devices cannot connect, and its messages are \
                     queued.\n`posthouse-relay accounts restore {0}` lifts the suspension.",
                    entry.alias
                )
            })
        }
        AccountsCommand::Restore { name, common } => {
            let entry = change(&common, Method::DELETE, &name, "/suspension", &()).await?;
            common.print(&entry, |entry| {
                let stay = entry.guest_until.map(|end| format!(", and is a guest until {}", date(end)));
                format!(
                    "{} is active{}; its devices reconnect automatically",
                    entry.alias,
                    stay.unwrap_or_default()
                )
            })
        }
        AccountsCommand::Quota { name, size, common } => {
            let files_quota = match size.trim().to_ascii_lowercase().as_str() {
                "default" => None,
                _ => Some(bytes::read(&size).map_err(anyhow::Error::msg)?),
            };
            let entry = change(&common, Method::PUT, &name, "/quota", &QuotaRequest { files_quota }).await?;
            common.print(&entry, |entry| {
                let used = bytes::text(entry.files_bytes);
                match entry.files_quota {
                    Some(quota) => {
                        format!("{} has a file quota of {}, and uses {used}", entry.alias, bytes::text(quota))
                    }
                    None => format!(
                        "{} has the default file quota (media.quota_mb_per_account), and uses {used}",
                        entry.alias
                    ),
                }
            })
        }
        AccountsCommand::Export { name, common } => {
            let path = format!("{}/export", account(&name));
            let data: AccountExport = access::get(&common, &path).await?;
            common.print(&data, |data| serde_json::to_string_pretty(data).unwrap_or_default())
        }
        AccountsCommand::Delete { name, yes, common } => delete(&name, yes, &common).await,
        AccountsCommand::Release { name, yes, common } => release(&name, yes, &common).await,
        AccountsCommand::ShutOut(args) => set_access(args, true).await,
        AccountsCommand::LetIn(args) => set_access(args, false).await,
    }
}

fn account(name: &str) -> String {
    path("accounts", name)
}

async fn change(
    common: &OutputOptions,
    method: Method,
    name: &str,
    what: &str,
    body: &(impl serde::Serialize + Sync),
) -> anyhow::Result<AccountSummary> {
    let path = format!("{}{what}", account(name));
    access::call(common, method, &path, body).await
}

async fn delete(name: &str, yes: bool, common: &OutputOptions) -> anyhow::Result<ExitCode> {
    let (result, running) = with_relay(common, async |relay| {
        let found: AccountDetail = relay.get(&account(name)).await?;
        if found.entry.deleted.is_none() && !yes {
            confirm(&found.entry, "The name stays taken until you release it.")?;
        }
        // Exactly the confirmed account: its name may have been released meanwhile.
        let deleted: DeletionResult = relay.call(Method::DELETE, &account(&found.entry.account), &()).await?;
        Ok((deleted, relay.is_running()))
    })
    .await?;
    common.print(&result, |result| deletion_text(result, running))
}

async fn release(name: &str, yes: bool, common: &OutputOptions) -> anyhow::Result<ExitCode> {
    let AccountDetail { entry, .. } = access::get(common, &account(name)).await?;
    if !yes {
        confirm(&entry, "A new account will get the same name and teams.")?;
    }
    let path = format!("{}/release", account(&entry.account));
    let person: PersonSummary = access::call(common, Method::POST, &path, &()).await?;
    common.print(&person, |person| format!("The old account is deleted.\n{}", listing::invitation(person)))
}

async fn set_access(
    DeviceArgs { name, device, common }: DeviceArgs,
    shut_out: bool,
) -> anyhow::Result<ExitCode> {
    let path = format!("{}/devices", account(&name));
    let start = device.to_ascii_lowercase().replace(|c: char| !c.is_ascii_hexdigit(), "");
    let detail: AccountDetail =
        access::call(&common, Method::PATCH, &path, &DeviceAccess { device, shut_out }).await?;
    let is_listed = detail.each.iter().any(|listed| listed.device.starts_with(&start));
    let end = match shut_out {
        _ if !is_listed => {
            "This account has no such device now, so check the name and the id. If a restore has lost the \
             device, the change takes effect when it comes back."
        }
        true => {
            "A notice asks the owner to revoke the device. Until then, each new device of the account has \
             to wait for `accounts let-in`."
        }
        false => "The device can connect.",
    };
    common.print(&detail, |detail| format!("{}\n{end}", format_text(detail)))
}

/// Returns what the organisation knows about the owner of an account, with labels.
fn owner(entry: &AccountSummary) -> impl Iterator<Item = (&'static str, String)> {
    let facts = [
        ("name", entry.full_name.clone()),
        ("sign-in", printable::line(entry.sign_in.as_deref().unwrap_or_default())),
        ("teams", entry.teams.join(", ")),
        ("kind", if entry.bot { "bot" } else { "" }.to_owned()),
        ("guest", entry.guest_until.map(|end| format!("until {}", date(end))).unwrap_or_default()),
    ];
    facts.into_iter().filter(|(_, value)| !value.is_empty())
}

/// Asks the operator to type the alias of the account.
fn confirm(entry: &AccountSummary, afterwards: &str) -> anyhow::Result<()> {
    let AccountSummary { alias, devices, waiting, .. } = entry;
    let waiting = or_unknown(*waiting);
    let what = format!(
        "The account {alias} (devices: {devices}, queued items: {waiting}) will be permanently \
         deleted, together with its files and the reports about it. {afterwards}"
    );
    terminal::confirm(&what, alias)
}

fn by(deleted: &DeletionInfo) -> String {
    format!("deleted by its {} at {}", deleted.by, utc(deleted.at))
}

/// Formats the accounts as a table, one line each.
fn table(all: &[AccountSummary], search: Option<&str>) -> String {
    if all.is_empty() {
        return match search {
            Some(search) => format!("no account name contains `{search}`"),
            None => "no account is registered yet; `posthouse-relay invite --link` creates an invitation"
                .to_owned(),
        };
    }
    let width = all.iter().map(|entry| listed_name(entry).len()).max().unwrap_or_default();
    let line = |entry: &AccountSummary| {
        let since = match (&entry.deleted, &entry.moved_to, &entry.suspended) {
            (Some(deleted), ..) => by(deleted),
            (_, Some(home), _) => format!("moved to {home}"),
            (.., Some(suspended)) => format!("suspended since {}", utc(suspended.since)),
            _ => utc(entry.created),
        };
        let AccountSummary { account, devices, waiting, rooms, .. } = entry;
        let (alias, waiting) = (listed_name(entry), or_unknown(*waiting));
        let id = if is_released(entry) { format!("  id: {account}") } else { String::new() };
        let (files, active) = (bytes::text(entry.files_bytes), entry.active.map_or("never".to_owned(), date));
        let owner: Vec<_> = owner(entry).map(|(label, value)| format!("  {label}: {value}")).collect();
        format!(
            "{alias:width$}  {devices:>7}  {waiting:>7}  {rooms:>5}  {files:>10}  {active:10}  {since}{id}{}",
            owner.concat()
        )
    };
    let head = format!(
        "{:width$}  {:>7}  {:>7}  {:>5}  {:>10}  {:10}  SINCE",
        "ALIAS", "DEVICES", "WAITING", "ROOMS", "FILES", "ACTIVE"
    );
    std::iter::once(head).chain(all.iter().map(line)).collect::<Vec<_>>().join("\n")
}

/// Checks whether the name of an account was released. Its id then takes the place of the name.
fn is_released(entry: &AccountSummary) -> bool {
    entry.alias.starts_with(&entry.account)
}

/// Returns the first column of the table. An id is too long for it.
fn listed_name(entry: &AccountSummary) -> &str {
    if is_released(entry) { "(released)" } else { &entry.alias }
}

fn format_text(detail: &AccountDetail) -> String {
    let entry = &detail.entry;
    let quota = entry.files_quota.map(|quota| format!(" of {}", bytes::text(quota))).unwrap_or_default();
    let mut text = format!(
        "{}\n  account  {}\n  since    {}\n  active   {}\n  rooms    {}\n  waiting  {}\n  files    {}{quota}",
        entry.alias,
        entry.account,
        utc(entry.created),
        entry.active.map_or("never".to_owned(), date),
        entry.rooms,
        or_unknown(entry.waiting),
        bytes::text(entry.files_bytes),
    );
    // Writing to a `String` cannot fail.
    for (label, value) in owner(entry) {
        let _ = write!(text, "\n  {label:7}  {value}");
    }
    if let Some(suspended) = &entry.suspended {
        let reason = suspended
            .reason
            .as_ref()
            .map(|reason| format!(": {}", printable::line(reason)))
            .unwrap_or_default();
        let _ = write!(text, "\n  suspended since {}{reason}", utc(suspended.since));
    }
    if let Some(home) = &entry.moved_to {
        let _ = write!(text, "\n  moved to {home}");
    }
    if let Some(deleted) = &entry.deleted {
        let _ = write!(text, "\n  {}", by(deleted));
    }
    for device in &detail.each {
        let shut_out = match (device.waits_to_be_let_in, device.shut_out) {
            (true, _) => "waits to be let in, ",
            (_, true) => "shut out, ",
            _ => "",
        };
        let connected = if device.connected == Some(true) { "connected, " } else { "" };
        let queued = match device.waiting.zip(device.bytes) {
            Some((waiting, bytes)) => format!("queued items: {waiting}, {bytes} bytes"),
            None => "its shard does not answer".to_owned(),
        };
        let _ = write!(
            text,
            "\n  device   {} ({shut_out}{connected}{queued})\n           {}",
            device.device,
            history(device)
        );
    }
    text
}

/// Says when a device was linked and last used.
fn history(device: &DeviceSummary) -> String {
    let parts = [
        device.linked.map(|at| match &device.linked_by {
            Some(by) => format!("linked {} by {by:.8}", utc(at)),
            None => format!("set up {}", utc(at)),
        }),
        Some(
            device
                .last_used
                .map_or_else(|| "no use recorded".to_owned(), |day| format!("last used {}", date(day))),
        ),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
}

/// Formats the result of a deletion.
fn deletion_text(DeletionResult { entry, copies }: &DeletionResult, running: bool) -> String {
    let how = entry.deleted.as_ref().map(by).unwrap_or_default();
    let told = if running {
        "everyone who shares a chat with it is notified"
    } else {
        "when the relay next starts, everyone who shares a chat with it is notified and its files are \
         deleted"
    };
    let mut text = format!(
        "{} was {how}; {told}.\nThe name remains taken until you release it. Your backups still contain its data, and other \
         people keep their history.",
        entry.alias
    );
    for copy in copies {
        let until = match copy.as_str() {
            FORMER_STORE => {
                format!(
                    "the relay deletes this copy {KEEP_FORMER_DAYS} days after the last upgrade, or you \
                     can delete it now"
                )
            }
            _ => "delete it if you do not need it".to_owned(),
        };
        // Writing to a `String` cannot fail.
        let _ = write!(text, "\n{copy} in the data folder may still contain its data: {until}.");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::accounts::SuspensionInfo;

    fn entry(name: &str) -> AccountSummary {
        AccountSummary {
            alias: format!("{name}@a.example"),
            account: "ab".repeat(32),
            created: 0,
            devices: 1,
            waiting: Some(2),
            rooms: 3,
            files_bytes: 3 << 20,
            files_quota: None,
            active: Some(0),
            suspended: None,
            moved_to: None,
            deleted: None,
            full_name: String::new(),
            sign_in: None,
            teams: Vec::new(),
            guest_until: None,
            bot: false,
        }
    }

    #[test]
    fn the_list_shows_deleted_and_suspended_accounts() {
        let deleted = Some(DeletionInfo { at: 0, by: "owner".into() });
        let suspended = Some(SuspensionInfo { since: 0, reason: None });
        let all = [
            entry("alice"),
            AccountSummary { deleted, ..entry("bob") },
            AccountSummary { suspended, ..entry("carol") },
        ];
        let text = table(&all, None);
        let lines: Vec<&str> = text.lines().collect();
        assert!(lines[1].ends_with("3 MiB  1970-01-01  1970-01-01 00:00:00Z"), "{text}");
        assert!(lines[2].contains("deleted by its owner"));
        assert!(lines[3].contains("suspended since 1970-01-01"));
    }

    #[test]
    fn the_list_stays_aligned_after_a_release() {
        let id = "ab".repeat(32);
        for all in [vec![entry(&id)], vec![entry(&id), entry("alice")]] {
            let text = table(&all, None);
            let lines: Vec<&str> = text.lines().collect();
            assert!(lines[1].starts_with("(released)") && lines[1].ends_with(&id), "{text}");
            let column = lines[0].find("ACTIVE");
            assert!(lines[1..].iter().all(|line| line.find("1970-01-01") == column), "{text}");
        }
    }
}
