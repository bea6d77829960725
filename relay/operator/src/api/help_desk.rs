//! Requests for people who have lost a device, or all access to their account.

use axum::Json;
use axum::extract::{Path, State};
use posthouse_relay_store::people::PersonKey;
use posthouse_relay_store::{MailboxKey, NoticeRow};
use posthouse_spec::DeviceId;
use posthouse_spec::text::is_invisible_mark;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::accounts::AccountDetail;
use super::administration::Administration;
use super::people::PersonSummary;
use super::reply::{ControlFailure, Logged, logged};

/// Time for which the owner's other devices get the notice about one that is shut out, milliseconds: 30 days.
const NOTICE_MS: u64 = 30 * 24 * 60 * 60 * 1000;

/// The request to shut a device out, or to let it in again.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeviceAccess {
    /// The device id, or a prefix of it. A device that the relay does not know, as after a restore, needs the full id.
    pub device: String,
    /// Whether the device is shut out.
    pub shut_out: bool,
}

pub(super) fn routes() -> OpenApiRouter<Administration> {
    OpenApiRouter::default().routes(routes!(release)).routes(routes!(set_access))
}

/// Deletes an account, and reserves its name for a new account. This cannot be undone.
///
/// The person keeps their full name, sign-in and teams. If the account was already deleted, its name goes to a new person.
#[utoipa::path(
    post, path = "/accounts/{name}/release", operation_id = "releaseName",
    params(("name" = String, Path, description = "the account's name, address or id")),
    responses((status = 200, description = "The person, with the invitation link for their new account.", body = PersonSummary))
)]
async fn release(State(admin): State<Administration>, Path(name): Path<String>) -> Logged<PersonSummary> {
    let (account, entry) = admin.account(&name).await?;
    if entry.deleted.is_none() && entry.suspended.is_some()
        || admin
            .store
            .person(PersonKey::Account(&account))
            .await?
            .is_some_and(|person| person.deactivated.is_some())
    {
        return Err(ControlFailure::refused(format!(
            "{} is deactivated or suspended; restore the account first, or delete it if the name is for \
             someone else",
            entry.alias
        )));
    }
    let person = admin.store.release_name((admin.clock)(), account).await?.ok_or_else(|| {
        ControlFailure::refused(
            "this name has already been released; `posthouse-relay people invite NAME` creates a new link",
        )
    })?;
    tracing::info!(?account, "the name of an account was released by the operator");
    admin.delete_files_of(account).await?;
    admin.invited(person).await
}

/// Shuts a device out of the relay until its owner revokes it, or lets it in.
///
/// Devices that are added to the account in the meantime are also shut out, because a thief could have linked them. Each of
/// them can be let in, while the lost device stays out.
#[utoipa::path(
    patch, path = "/accounts/{name}/devices", operation_id = "setDeviceAccess", request_body = DeviceAccess,
    params(("name" = String, Path, description = "the account's name, address or id")),
    responses((status = 200, description = "The account.", body = AccountDetail))
)]
async fn set_access(
    State(admin): State<Administration>,
    Path(name): Path<String>,
    Json(DeviceAccess { device, shut_out }): Json<DeviceAccess>,
) -> Logged<AccountDetail> {
    // An id that was copied from an app has marks of direction around it.
    let start = device.replace(is_invisible_mark, "").trim().to_ascii_lowercase();
    let account = admin.living(&name).await?;
    let mut devices = admin.store.device_uses(&account).await?;
    devices.retain(|found| !start.is_empty() && found.device.to_string().starts_with(&start));
    let device = match &devices[..] {
        [found] => found.device,
        _ => start.parse::<DeviceId>().map_err(|_| {
            ControlFailure::unknown(format!(
                "the id {start} does not match exactly one device; `posthouse-relay accounts show {name}` \
                 lists them. For a device that a restore has lost, give the full id"
            ))
        })?,
    };
    let who = MailboxKey { account, device };
    admin.store.shut_device(who, shut_out).await?;
    if shut_out && let Some(sessions) = &admin.sessions {
        sessions.shut_device(&who);
    }
    withdraw_notice(&admin, who).await?;
    if shut_out {
        let (created, text) = ((admin.clock)(), notice(who));
        let row =
            NoticeRow { id: 0, created, expires: created.after(NOTICE_MS), account: Some(account), text };
        admin.store.add_notice(row).await?;
    }
    let detail = format!("device {device} is {}", if shut_out { "shut out" } else { "let in" });
    Ok(logged(detail, admin.account_detail(&name).await?))
}

fn notice(who: MailboxKey) -> String {
    format!(
        "Your device {0:.8} has been shut out of this relay. If it is lost or stolen, revoke it in your \
         device list, or with: posthouse device revoke {0:.8}",
        who.device.to_string()
    )
}

async fn withdraw_notice(admin: &Administration, who: MailboxKey) -> Result<(), ControlFailure> {
    for row in admin.store.notices((admin.clock)()).await? {
        if row.account == Some(who.account) && row.text == notice(who) {
            admin.store.withdraw_notice(row.id).await?;
        }
    }
    Ok(())
}
