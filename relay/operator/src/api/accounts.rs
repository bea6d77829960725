//! `/accounts`: lists, shows, suspends and deletes accounts, and returns what the relay stores about
//! one. Nothing here shows who talks to whom, except what is returned for the owner of an account.

use std::collections::HashMap;

use axum::Json;
use axum::extract::{Path, Query, State};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use posthouse_relay_services::inquiries::if_known;
use posthouse_relay_services::wake::Subscription;
use posthouse_relay_store::people::{PeopleFilter, Person, PersonKey};
use posthouse_relay_store::{
    AccountCount, AccountFilter, DeleteOutcome, Deletion, STORE_FILE, StoreError, Suspension,
};
use posthouse_spec::{AccountId, Alias, AliasName, Millis};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::administration::Administration;
use super::devices::DeviceSummary;
use super::reply::{ControlFailure, Logged, Reply, logged};
use super::{fields, people};
use crate::backup::REPLACED;

/// Maximum length of the reason of a suspension, bytes.
const MAX_REASON: usize = 500;
/// Days for which a guest stays who is restored after the end of their stay.
const RESTORED_GUEST_DAYS: u32 = 7;
/// Maximum number of accounts whose people are read one by one. For more, one query reads all people.
const MAX_SINGLE_READS: usize = 200;

/// An account on this relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AccountSummary {
    /// The address.
    pub alias: String,
    /// The account id.
    pub account: String,
    /// Time of registration, in milliseconds since 1970.
    pub created: u64,
    /// Number of active devices.
    pub devices: u64,
    /// Number of items queued for the account's devices. `null` if the account's shard does not answer.
    #[schema(required)]
    pub waiting: Option<u64>,
    /// Number of rooms. A deleted account remains in its rooms until the clients of other members
    /// remove it.
    pub rooms: u64,
    /// Total size of the account's files, in bytes.
    #[serde(default)]
    pub files_bytes: u64,
    /// The file quota in bytes, if one is set for this account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub files_quota: Option<u64>,
    /// Start of the last day on which a device was connected, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub active: Option<u64>,
    /// The suspension, if the account is suspended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub suspended: Option<SuspensionInfo>,
    /// The relay to which the account has moved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub moved_to: Option<String>,
    /// The deletion, if the account was deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deleted: Option<DeletionInfo>,
    /// The person's full name in the organisation, or empty.
    #[serde(default)]
    pub full_name: String,
    /// The person's user name at the identity provider, or the email address or phone number to which their code was sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sign_in: Option<String>,
    /// The names of the person's teams.
    #[serde(default)]
    pub teams: Vec<String>,
    /// For a guest, the end of guest access, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guest_until: Option<u64>,
    /// Whether a program runs the account.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub bot: bool,
}

/// Information about a suspension.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SuspensionInfo {
    /// Time at which the file was refused, in milliseconds since 1970.
    pub since: u64,
    /// The reason, which is shown to the account's owner.
    pub reason: Option<String>,
}

/// Information about a deletion.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DeletionInfo {
    /// Time of the deletion, in milliseconds since 1970.
    pub at: u64,
    /// `owner` or `operator`.
    pub by: String,
}

/// The result of a deletion.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DeletionResult {
    /// The account.
    #[serde(flatten)]
    pub entry: AccountSummary,
    /// Earlier copies of the store in the data folder, which may still contain the account.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub copies: Vec<String>,
}

/// An account with its devices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AccountDetail {
    /// The account.
    #[serde(flatten)]
    pub entry: AccountSummary,
    /// The active devices.
    pub each: Vec<DeviceSummary>,
}

/// Which accounts to list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AccountQuery {
    /// Only accounts whose name contains this text.
    pub search: String,
    /// Only accounts whose name comes after this one in the alphabet: the last one of the page before.
    pub after: String,
    /// Maximum number of accounts.
    pub limit: Option<u32>,
}

/// The request to suspend an account.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SuspensionRequest {
    /// The reason, which is shown to the account's owner.
    #[serde(default)]
    pub reason: Option<String>,
}

/// The request to set an account's file quota.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct QuotaRequest {
    /// The file quota in bytes. If absent, the configured quota applies.
    pub files_quota: Option<u64>,
}

/// Everything that the relay stores about an account, apart from the encrypted messages. Intended for the account's owner.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AccountExport {
    /// The account.
    #[serde(flatten)]
    pub entry: AccountSummary,
    /// The signed events of the account, oldest first: CBOR in base64url.
    pub events: Vec<String>,
    /// All devices that the account ever had.
    pub all_devices: Vec<ExportedDevice>,
    /// The rooms.
    pub all_rooms: Vec<ExportedRoom>,
    /// The accounts that this one has blocked.
    pub blocks: Vec<String>,
    /// The accounts that have requested this account's keys, in order to message or invite it.
    pub key_requests: Vec<ExportedClaim>,
    /// The encrypted files.
    pub files: Vec<ExportedFile>,
    /// The wake-up settings of each device, as JSON, without the secret for the push service.
    pub wakes: Vec<String>,
    /// The sign-in of the account: the identity provider, and the person's id at that provider.
    pub sign_ins: Vec<String>,
    /// The person's id at the identity provider, according to SCIM.
    pub external_id: Option<String>,
    /// The attributes that SCIM has sent, as JSON.
    pub scim: Option<String>,
    /// The reports that the account has submitted.
    pub reports: Vec<ExportedReport>,
}

/// A report in an export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ExportedReport {
    /// Time of the report, in milliseconds since 1970.
    pub at: u64,
    /// The reason.
    pub why: String,
    /// The messages, as JSON.
    pub messages: String,
}

/// A device in an export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ExportedDevice {
    /// The device id.
    pub device: String,
    /// Whether the device currently belongs to the account.
    pub active: bool,
    /// Expiry times of the device's sessions, in milliseconds since 1970.
    pub sessions: Vec<u64>,
    /// Start of the last day on which the device was connected, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_used: Option<u64>,
}

/// A room in an export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ExportedRoom {
    /// The room id.
    pub room: String,
    /// The relay that orders the changes of the room.
    pub hub: String,
}

/// A request for the account's keys.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ExportedClaim {
    /// The account that made the request.
    pub account: String,
    /// Time of the request, in milliseconds since 1970.
    pub at: u64,
}

/// A file in an export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ExportedFile {
    /// The name of the encrypted file, in hexadecimal.
    pub file: String,
    /// Size of the encrypted file, in bytes.
    pub bytes: u64,
    /// Time at which the file expires, in milliseconds since 1970.
    pub expires: u64,
}

impl AccountSummary {
    fn new(admin: &Administration, count: AccountCount, person: Option<&Person>, teams: Vec<String>) -> Self {
        let by = |owner| if owner { "owner" } else { "operator" };
        let suspended = |Suspension { since, reason }| SuspensionInfo { since: since.0, reason };
        Self {
            alias: format!("{}@{}", count.name, admin.store.domain()),
            account: count.account.to_string(),
            created: count.created.0,
            devices: count.devices,
            waiting: None,
            rooms: count.rooms,
            files_bytes: count.files,
            files_quota: count.files_quota,
            active: count.active.map(|day| day.0),
            suspended: count.suspended.map(suspended),
            moved_to: count.moved_to,
            deleted: count.deleted.map(|(at, owner)| DeletionInfo { at: at.0, by: by(owner).to_owned() }),
            full_name: person.map(|person| person.full_name.clone()).unwrap_or_default(),
            sign_in: person.and_then(|person| person.sign_in.clone()),
            teams,
            guest_until: person.and_then(|person| person.guest_until).map(|end| end.0),
            bot: person.is_some_and(|person| person.bot),
        }
    }
}

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default()
        .routes(routes!(list))
        .routes(routes!(show, delete))
        .routes(routes!(suspend, restore))
        .routes(routes!(set_quota))
        .routes(routes!(export))
}

impl Administration {
    /// Finds an account by name, alias or id. Its waiting items are not counted, so this needs no shard.
    pub(super) async fn account(&self, which: &str) -> Result<(AccountId, AccountSummary), ControlFailure> {
        let wanted = which.trim().to_lowercase();
        let name = match wanted.parse::<Alias>() {
            Ok(alias) if alias.domain == *self.store.domain() => Some(alias.name),
            _ => wanted.parse::<AliasName>().ok(),
        };
        // The id comes first, because earlier versions let anybody register it as a name.
        let mut found = match wanted.parse() {
            Ok(account) => self.summary(account).await?,
            Err(_) => None,
        };
        if found.is_none()
            && let Some(name) = name
            && let Some(account) = self.store.by_alias(&name).await?
        {
            found = self.summary(account).await?;
        }
        if let Some(found) = found {
            return Ok(found);
        }
        let hint = Box::pin(self.rename_hint(which)).await?;
        let hint = hint.as_deref().unwrap_or("`posthouse-relay accounts list` lists them");
        Err(ControlFailure::unknown(format!("this relay has no account {which}; {hint}")))
    }

    /// Says which name to use instead of one that an account had before a rename, or is about to get.
    pub(super) async fn rename_hint(&self, which: &str) -> Result<Option<String>, StoreError> {
        let Ok(name) = fields::alias_name(which, self.store.domain()) else { return Ok(None) };
        if let Some(present) = self.store.awaiting_name(&name).await? {
            return Ok(Some(format!("use {present} until a device of that account has been online")));
        }
        let Some((account, _)) = self.store.former_name(&name).await? else { return Ok(None) };
        Ok(self.summary(account).await?.map(|(_, entry)| format!("it was renamed to {}", entry.alias)))
    }

    async fn summary(&self, account: AccountId) -> Result<Option<(AccountId, AccountSummary)>, StoreError> {
        let filter = AccountFilter { account: Some(account), ..AccountFilter::default() };
        Ok(Box::pin(self.summaries(&filter)).await?.pop())
    }

    /// Adds the number of waiting items.
    async fn with_waiting(
        &self,
        (account, entry): (AccountId, AccountSummary),
    ) -> Result<AccountSummary, StoreError> {
        Ok(AccountSummary { waiting: self.inquiries.waiting(&[account]).await?.remove(&account), ..entry })
    }

    async fn summaries(
        &self,
        filter: &AccountFilter,
    ) -> Result<Vec<(AccountId, AccountSummary)>, StoreError> {
        let counted = self.store.count_accounts(filter).await?;
        let (Some(first), Some(last)) = (counted.first(), counted.last()) else { return Ok(Vec::new()) };
        let mut teams = self.store.teams_of_people(&first.name, &last.name).await?;
        let mut people = Vec::new();
        if counted.len() > MAX_SINGLE_READS {
            people = self.store.people(&PeopleFilter::default()).await?;
        } else {
            for count in &counted {
                people.extend(self.store.person(PersonKey::Account(&count.account)).await?);
            }
        }
        let people: HashMap<_, _> =
            people.iter().filter_map(|person| Some((person.account?, person))).collect();
        let summary = |count: AccountCount| {
            let person = people.get(&count.account).copied();
            let teams = person.and_then(|person| teams.remove(&person.id)).unwrap_or_default();
            (count.account, AccountSummary::new(self, count, person, teams))
        };
        Ok(counted.into_iter().map(summary).collect())
    }

    /// Finds an account with its devices.
    pub(super) async fn account_detail(&self, which: &str) -> Result<AccountDetail, ControlFailure> {
        let (account, entry) = self.account(which).await?;
        let mailboxes = if_known(self.inquiries.mailboxes(account).await)?;
        let waiting = mailboxes.as_ref().map(|all| all.iter().map(|(_, mailbox)| mailbox.waiting).sum());
        let each = self.devices_of(account, mailboxes.as_deref()).await?;
        Ok(AccountDetail { entry: AccountSummary { waiting, ..entry }, each })
    }

    /// Deletes the files of a deleted account. A stopped relay does that when it starts.
    pub(super) async fn delete_files_of(&self, account: AccountId) -> Result<(), ControlFailure> {
        if let Some(blobs) = &self.blobs {
            blobs.delete_files_of(account).await.map_err(ControlFailure::failed)?;
            self.store.checkpoint().await;
        }
        Ok(())
    }

    /// Finds an account that is not deleted.
    pub(super) async fn living(&self, which: &str) -> Result<AccountId, ControlFailure> {
        let (account, entry) = self.account(which).await?;
        match entry.deleted {
            Some(_) => Err(ControlFailure::refused(format!("{} is deleted", entry.alias))),
            None => Ok(account),
        }
    }

    async fn changed(&self, account: AccountId) -> Reply<AccountSummary> {
        let found = self.summary(account).await.map_err(ControlFailure::failed)?;
        let found = found.ok_or_else(|| ControlFailure::unknown("the account is gone"))?;
        Ok(Json(self.with_waiting(found).await?))
    }
}

/// Lists the accounts, sorted by name.
#[utoipa::path(
    get, path = "/accounts", operation_id = "listAccounts",
    params(
        ("search" = Option<String>, Query, description = "only accounts whose name contains this text"),
        ("after" = Option<String>, Query, description = "only accounts whose name sorts after this name"),
        ("limit" = Option<u32>, Query, description = "the maximum number of accounts"),
    ),
    responses((status = 200, description = "The accounts, including deleted ones.", body = Vec<AccountSummary>))
)]
async fn list(
    State(admin): State<Administration>,
    Query(query): Query<AccountQuery>,
) -> Reply<Vec<AccountSummary>> {
    let AccountQuery { search, after, limit } = query;
    let filter = AccountFilter { account: None, search: search.to_lowercase(), after, limit };
    let found = admin.summaries(&filter).await?;
    let accounts: Vec<AccountId> = found.iter().map(|(account, _)| *account).collect();
    let waiting = admin.inquiries.waiting(&accounts).await?;
    let entries = found
        .into_iter()
        .map(|(account, entry)| AccountSummary { waiting: waiting.get(&account).copied(), ..entry });
    Ok(Json(entries.collect()))
}

/// Shows an account with its devices.
#[utoipa::path(
    get, path = "/accounts/{name}", operation_id = "showAccount",
    params(("name" = String, Path, description = "the account's name, address or id")),
    responses((status = 200, description = "The account.", body = AccountDetail))
)]
async fn show(State(admin): State<Administration>, Path(name): Path<String>) -> Reply<AccountDetail> {
    admin.account_detail(&name).await.map(Json)
}

/// Deletes an account and everything that the relay stores for it. This cannot be undone.
///
/// The name stays taken until it is released. For an account that its owner has deleted, this deletes the remaining files and
/// reports.
#[utoipa::path(
    delete, path = "/accounts/{name}", operation_id = "deleteAccount",
    params(("name" = String, Path, description = "the account's name, address or id")),
    responses((status = 200, description = "The account is deleted.", body = DeletionResult))
)]
async fn delete(State(admin): State<Administration>, Path(name): Path<String>) -> Reply<DeletionResult> {
    let (account, _) = admin.account(&name).await?;
    let now = (admin.clock)();
    let outcome = admin.store.delete_account(now, &account, Deletion::default()).await;
    if let DeleteOutcome::Deleted(deleted) = outcome.map_err(ControlFailure::failed)?
        && deleted.at == now
    {
        tracing::info!(?account, "an account was deleted by the operator");
    }
    admin.delete_files_of(account).await?;
    let Json(entry) = admin.changed(account).await?;
    Ok(Json(DeletionResult { entry, copies: copies_of_store(admin.store.folder()) }))
}

/// Returns the names of what upgrades, restores and moves have left of earlier stores in a data folder.
fn copies_of_store(data: &std::path::Path) -> Vec<String> {
    let entries = std::fs::read_dir(data).into_iter().flatten().flatten();
    let mut names: Vec<String> = entries.filter_map(|entry| entry.file_name().into_string().ok()).collect();
    names.retain(|name| name.starts_with(&format!("{STORE_FILE}.")) || name.starts_with(REPLACED));
    names.sort();
    names
}

/// Suspends an account: its devices cannot log in, and their messages are queued.
///
/// The account's owner sees the reason. A repeated request replaces the reason.
#[utoipa::path(
    put, path = "/accounts/{name}/suspension", operation_id = "suspendAccount",
    params(("name" = String, Path, description = "the account's name, address or id")),
    request_body = SuspensionRequest,
    responses((status = 200, description = "The account is suspended.", body = AccountSummary))
)]
async fn suspend(
    State(admin): State<Administration>,
    Path(name): Path<String>,
    Json(SuspensionRequest { reason }): Json<SuspensionRequest>,
) -> Reply<AccountSummary> {
    let reason = reason.map(|reason| reason.trim().to_owned()).filter(|reason| !reason.is_empty());
    if reason.as_ref().is_some_and(|reason| reason.len() > MAX_REASON) {
        return Err(ControlFailure::refused(format!("the reason may have at most {MAX_REASON} bytes")));
    }
    let account = admin.living(&name).await?;
    let suspended = admin.store.suspend_account((admin.clock)(), &account, reason).await;
    suspended.map_err(ControlFailure::failed)?;
    if let Some(sessions) = &admin.sessions {
        sessions.suspend_account(&account);
    }
    admin.changed(account).await
}

/// Lifts an account's suspension, and reactivates the person.
///
/// A guest whose access has expired gets 7 more days.
#[utoipa::path(
    delete, path = "/accounts/{name}/suspension", operation_id = "restoreAccount",
    params(("name" = String, Path, description = "the account's name, address or id")),
    responses((status = 200, description = "The account is not suspended.", body = AccountSummary))
)]
async fn restore(State(admin): State<Administration>, Path(name): Path<String>) -> Reply<AccountSummary> {
    let account = admin.living(&name).await?;
    if let Some(person) = admin.store.person(PersonKey::Account(&account)).await? {
        let now = (admin.clock)();
        let later = fields::end_of_stay(now, RESTORED_GUEST_DAYS)?;
        let edit = move |person: &mut Person| {
            people::activate(person);
            person.guest_until = person.guest_until.map(|end| if end <= now { later } else { end });
        };
        admin.store.edit_person(&person.id, edit).await??;
    }
    admin.store.restore_account(&account).await.map_err(ControlFailure::failed)?;
    admin.changed(account).await
}

/// Sets an account's file quota.
#[utoipa::path(
    put, path = "/accounts/{name}/quota", operation_id = "setAccountQuota",
    params(("name" = String, Path, description = "the account's name, address or id")),
    request_body = QuotaRequest,
    responses((status = 200, description = "The limit applies to new files.", body = AccountSummary))
)]
async fn set_quota(
    State(admin): State<Administration>,
    Path(name): Path<String>,
    Json(QuotaRequest { files_quota }): Json<QuotaRequest>,
) -> Logged<AccountSummary> {
    let account = admin.living(&name).await?;
    admin.store.set_media_quota(&account, files_quota).await.map_err(ControlFailure::failed)?;
    let Json(entry) = admin.changed(account).await?;
    Ok(logged(files_quota.map_or_else(|| "the default".to_owned(), |bytes| format!("{bytes} bytes")), entry))
}

/// Exports everything that the relay stores about an account, for its owner.
///
/// This requires the `write` scope, and is recorded in the audit log.
#[utoipa::path(
    get, path = "/accounts/{name}/export", operation_id = "exportAccount",
    params(("name" = String, Path, description = "the account's name, address or id")),
    responses((status = 200, description = "The account's data.", body = AccountExport))
)]
async fn export(State(admin): State<Administration>, Path(name): Path<String>) -> Reply<AccountExport> {
    let (account, entry) = admin.account(&name).await?;
    let wakes = admin.inquiries.wake_settings(account).await?;
    let entry = admin.with_waiting((account, entry)).await?;
    let data = admin.store.account_data(&account).await.map_err(ControlFailure::failed)?;
    let person = admin.store.person(PersonKey::Account(&account)).await?;
    let (external_id, scim) = person.map(|person| (person.external_id, person.scim)).unwrap_or_default();
    let uses = admin.store.device_uses(&account).await?;
    let last_used = |device| uses.iter().find(|found| found.device == device)?.used.map(|day| day.0);
    let sessions = |device| {
        let own = data.sessions.iter().filter(|(of, _)| *of == device);
        own.map(|(_, Millis(end))| *end).collect()
    };
    Ok(Json(AccountExport {
        entry,
        external_id,
        scim,
        events: data.events.iter().map(|event| URL_SAFE_NO_PAD.encode(event)).collect(),
        all_devices: data
            .devices
            .iter()
            .map(|(device, active)| ExportedDevice {
                device: device.to_string(),
                active: *active,
                sessions: sessions(*device),
                last_used: last_used(*device),
            })
            .collect(),
        all_rooms: data
            .rooms
            .iter()
            .map(|(room, hub)| ExportedRoom { room: room.to_string(), hub: hub.to_string() })
            .collect(),
        wakes: wakes.iter().map(String::as_str).filter_map(without_secret).collect(),
        sign_ins: data.identities.iter().map(|(issuer, subject)| format!("{issuer} {subject}")).collect(),
        reports: data
            .reports
            .iter()
            .map(|(at, why, messages)| ExportedReport {
                at: at.0,
                why: why.clone(),
                messages: messages.clone(),
            })
            .collect(),
        blocks: data.blocks.iter().map(ToString::to_string).collect(),
        key_requests: data
            .claims
            .iter()
            .map(|(account, at)| ExportedClaim { account: account.to_string(), at: at.0 })
            .collect(),
        files: data
            .files
            .iter()
            .map(|(file, bytes, expires)| ExportedFile {
                file: hex::encode(file),
                bytes: *bytes,
                expires: expires.0,
            })
            .collect(),
    }))
}

/// Returns the stored wake-up settings of a device without their secrets.
fn without_secret(settings: &str) -> Option<String> {
    let settings = serde_json::from_str::<Subscription>(settings).ok()?.without_secrets();
    serde_json::to_string(&settings).ok()
}
