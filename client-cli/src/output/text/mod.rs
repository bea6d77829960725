//! Output lines as text for people.
//!
//! Text of other people is printed without control characters, which could manipulate the terminal.

mod audit;
mod broadcast_list;
pub(crate) mod call;
mod chat;
mod devices;
pub(crate) mod directory;
pub(crate) mod files;
mod history;
mod import;
mod invite_link;
pub(crate) mod message;
pub(crate) mod moving;
mod names;
mod people;
pub(crate) mod presence;
pub(crate) mod room;
pub(crate) mod webhook;

use std::fmt::Write as _;

use posthouse_client::{Device, Notice, Request, RoomChange};
use posthouse_service::output::line::{ContactState, DeliveryLine, Line, Registered, SentLine, SentState};
use posthouse_service::output::plural::counted;
use posthouse_spec::room::RoomKind;

use self::room::name;
use super::style::{Style, clean, indented};

/// Number of words of the recovery code on one line.
const WORDS_A_LINE: usize = 6;

/// Formats an error or warning.
pub(crate) fn complaint(kind: &str, message: &str, style: Style) -> String {
    let label = format!("{kind}:");
    let label = if kind == "error" { style.red(&label) } else { style.yellow(&label) };
    format!("{label} {}", indented(message))
}

/// Returns the question whether to revoke the devices that another one has added.
pub(crate) fn revoke_question(device: &str, added: &[Device]) -> String {
    devices::revoke_question(device, added, Style::new(false))
}

/// Returns what is left to do after a recovery, if anything.
pub(crate) fn recovery_advice(has_backup: bool, has_revoked: bool) -> Option<String> {
    // A backup contains the history and the privacy settings.
    if has_backup {
        return None;
    }
    let history = if has_revoked {
        ""
    } else {
        "If you still have another device, run `posthouse listen` on both to transfer the history.\n"
    };
    Some(format!(
        "{history}Unless you have restored a backup, your privacy settings can only come from another \
         device: check `posthouse privacy` before you read your chats."
    ))
}

/// Returns whether an event only reports background work. Failures do not count as that.
pub(crate) fn is_housekeeping(line: &Line) -> bool {
    match line {
        Line::Delivery(delivery) => delivery.reason.is_none(),
        Line::Change { status, .. } => matches!(status.change, RoomChange::Devices { .. }),
        Line::ImportProgress(_) | Line::Transfer(_) | Line::ChatsChanged { .. } | Line::CatchingUp { .. } => {
            true
        }
        // The history says what has changed.
        Line::RoomChanged { .. } | Line::CallMerged { .. } => true,
        _ => false,
    }
}

/// Formats a line of output without colours.
pub(crate) fn plain(line: &Line) -> String {
    self::line(line, Style::new(false))
}

/// Formats a line of output, without a line end.
pub(crate) fn line(line: &Line, style: Style) -> String {
    match line {
        Line::Registered(registered) => self::registered(registered, style),
        Line::LinkCode { alias, code, scan } => devices::code(alias, code, scan, style),
        Line::LinkNumber { number } => devices::number(number, style),
        Line::LinkOffer { link, web_app, web_apps_allowed, .. } => {
            devices::offer(link, web_app.as_deref(), *web_apps_allowed, style)
        }
        Line::LinkJoining { alias, relay_url, number } => devices::joining(alias, relay_url, number, style),
        Line::Linked(enrolled) => devices::linked(enrolled, style),
        Line::Recovered(enrolled) => devices::recovered(enrolled, style),
        Line::Device(device) => devices::device(device, style),
        Line::DeviceRevoked(device) => devices::revoked(device, style),
        Line::AccountDeleted(gone) => devices::deleted(gone, style),
        Line::Moved(moved) => moving::moved(moved, style),
        // `account move` turns these into questions.
        Line::MovePlan { .. } | Line::MoveProof { .. } => String::new(),
        Line::ContactRecord { alias, .. } => {
            format!(
                "File written. Give it to the account's owner, who can use it with `posthouse recover \
                 {alias} --record FILE --move-to NEW`."
            )
        }
        Line::RoomGrowth { outdated, changes, queued, .. } => {
            queued_if(*queued, room::growth(outdated, changes, style), style)
        }
        Line::RoomHistory { seconds, queued, .. } => queued_if(*queued, room::history(*seconds), style),
        Line::RoomHub { room, hub, moves, queued } => {
            queued_if(*queued, moving::hub(room, hub, moves, style), style)
        }
        Line::Directory(found) => directory::entries(found, style),
        Line::RoomMentions { settings, queued, .. } => {
            queued_if(*queued, directory::mentions(settings), style)
        }
        Line::OwnTeams(own) => directory::own_teams(own, style),
        Line::RoomTeams { organisation, queued, .. } => {
            queued_if(*queued, directory::summary(organisation, style), style)
        }
        Line::Sent(sent) => self::sent(sent, style),
        Line::Message(message) => message::whole(message, style),
        Line::Marked(marked) => message::marked(marked, style),
        Line::Disappear { seconds: Some(seconds), .. } => {
            format!("messages disappear {} after they are read", posthouse_client::lasting(*seconds))
        }
        Line::Disappear { seconds: None, .. } => "disappearing messages are off".to_owned(),
        Line::Draft { text, reply_to, .. } => chat::draft(text.as_deref(), *reply_to, style),
        Line::Cleared { messages, removed, .. } => chat::cleared(*messages, *removed),
        Line::Lookup { alias, invited: true, .. } => {
            style.yellow(&format!("{alias} is invited, but has no account yet"))
        }
        Line::Lookup { alias, exists, .. } => chat::lookup(alias, *exists, style),
        Line::Chat(chat) => chat::entry(chat, style),
        Line::Person(person) => people::person(person, style),
        Line::Profile(profile) => people::profile(profile, style),
        Line::Report(report) => people::report(report),
        Line::Disappeared { messages } => {
            let numbers: Vec<String> = messages.iter().map(|local| local.to_string()).collect();
            style.dim(&format!("disappeared: {}", numbers.join(", ")))
        }
        // Only programs read these.
        Line::ChatsChanged { .. }
        | Line::CatchingUp { .. }
        | Line::SignOutPlan { .. }
        | Line::Activity(_)
        | Line::RequestPreview(_)
        | Line::Match(_)
        | Line::FilePart(_)
        | Line::StoredDraft(_)
        | Line::DraftPart { .. }
        | Line::LinkPreview(_)
        | Line::LocalValue { .. } => String::new(),
        // A terminal gets the picture itself.
        Line::Preview(_) => String::new(),
        Line::Picture(picture) => files::picture(picture, style),
        Line::Saved(saved) => format!("saved {}", clean(&saved.path)),
        Line::Transfer(transfer) => files::progress(transfer, style),
        Line::Deleted { .. } => "deleted here".to_owned(),
        Line::Room(room) => room::room(room, style),
        Line::RoomCreated(created) => queued_if(created.queued, room::created(created, style), style),
        Line::RoomDetails(details) => room::details(details, style),
        Line::RoomProfile(profile) => queued_if(profile.queued, room::profile(profile, style), style),
        Line::RoomLeft { queued: false, .. } => "left".to_owned(),
        Line::RoomLeft { .. } => queued_if(
            true,
            "you left on this device; the other members have not been notified yet".to_owned(),
            style,
        ),
        Line::RoomLink { invite, url } => invite_link::link(invite, url.as_deref(), style),
        Line::Applicant(applicant) => invite_link::applicant(applicant, style),
        Line::ApplicantRefused { applicant, queued } => {
            queued_if(*queued, format!("the join request from {} was declined", applicant.alias), style)
        }
        Line::Join(join) => invite_link::join(join, style),
        Line::List(list) => broadcast_list::list(list, style),
        Line::Webhook(hook) => webhook::entry(hook, style),
        Line::WebhookCreated { url, .. } => url.clone(),
        Line::WebhookRevoked { id } => format!("the webhook {id} was revoked"),
        Line::WebhookServing { address } => format!("serving webhooks at http://{address}"),
        Line::ListDeleted { list } => format!("the list {} was deleted", clean(list)),
        Line::Identity(who) => {
            let mut text = format!(
                "{}\naccount  {}\ndevice   {}\nrelay    {}",
                style.bold(&who.alias.to_string()),
                who.account,
                who.device,
                who.relay_url
            );
            if who.revoked.is_some() {
                text.push_str(&style.yellow("\nthis device was revoked and is read-only"));
            } else if who.restored.is_some() {
                text.push_str(
                    &style.yellow("\nhistory restored; this device is not linked to the account yet"),
                );
            }
            text
        }
        Line::ContactLink { link, .. } => link.clone(),
        Line::Audit(audit) => audit::audit(audit, style),
        Line::SafetyNumber(safety) => people::safety_number(safety, style),
        Line::Request(request) => self::request(request, style),
        Line::Contact(contact) => {
            let who = style.bold(&name(&contact.peer));
            match contact.state {
                ContactState::Accepted => format!("{who} is now a contact"),
                ContactState::Blocked => format!("{who} is blocked"),
                ContactState::Rejected => format!("the request from {who} was rejected"),
            }
        }
        Line::Exported { file, messages } => {
            format!("{} written to {}", counted(*messages, "message", "messages"), clean(file))
        }
        Line::More { before, after } => {
            let (option, place) = if before.is_some() { ("--before", before) } else { ("--after", after) };
            style.dim(&format!("there may be more: add {option} {}", place.unwrap_or_default()))
        }
        Line::Retention { with, days, deleted } => history::retention(with, *days, *deleted),
        Line::Imported { file, added, known, corrected, skipped, damaged_files, import } => {
            let undo = import
                .as_ref()
                .map(|import| style.dim(&format!("\nTo undo this, run `posthouse imports remove {import}`")));
            history::imported(&clean(file), *added, *known, *corrected, *skipped, *damaged_files)
                + &undo.unwrap_or_default()
        }
        Line::ImportPreview(preview) => import::preview(preview, style),
        Line::ImportProgress(progress) => {
            let total = counted(progress.total, "message", "messages");
            format!("{} of {total}; press Ctrl-C to stop", progress.done)
        }
        Line::PastImport(past) => import::past(past, style),
        Line::ImportRemoved(past) => {
            format!("{} removed", counted(past.messages, "message", "messages"))
        }
        Line::Backup(backup) => history::backup(backup, &clean(&backup.file), style),
        Line::Listening { owner: true } => {
            style.dim("listening; other commands run through this process. Press Ctrl-C to stop")
        }
        Line::Listening { owner: false } => {
            style.dim("following the running `listen`; press Ctrl-C to stop following")
        }
        Line::Connected { relay_url } => style.dim(&format!("connected to {}", clean(relay_url))),
        Line::Disconnected { reason, retry_in_ms } => {
            let again = retry_in_ms.div_ceil(1000);
            style.yellow(&format!("disconnected: {}; retrying in {again} s", clean(reason)))
        }
        Line::CaughtUp => style.dim("up to date"),
        Line::Delivery(delivery) => self::delivery(delivery, style),
        Line::Receipts { receipts, names } => presence::receipts(receipts, names, style),
        Line::Receipt { news, shown } => presence::receipt(news, shown.as_ref(), style),
        Line::Typing { news, shown } => presence::typing(news, shown.as_ref(), style),
        Line::Calls(state) => call::list(state, style),
        Line::CallDeclined { .. } => "declined".to_owned(),
        Line::CallUpdated(message) => message::whole(message, style),
        Line::CallSession { .. } | Line::CallServers { .. } | Line::CallMerged { .. } => String::new(),
        Line::Presence { presence, shown } => presence::presence(presence, shown.as_ref(), style),
        Line::Privacy(privacy) => presence::privacy(privacy),
        Line::Wake(wake) => presence::wake(wake),
        Line::WakeTest { hops } => presence::wake_test(hops),
        Line::RoomChanged { room, peer, name } => {
            let named = name.as_ref().filter(|name| !name.is_empty()).map(|name| clean(name));
            let with = peer.as_ref().map(|peer| format!("with {peer}"));
            let which = named.or(with).unwrap_or_else(|| room.to_string());
            style.dim(&format!("the chat {which} has changed"))
        }
        Line::Change { status, shown } => room::change(status, shown.as_ref(), style),
        Line::HistoryNews(news) => devices::history(*news, style),
        Line::Notice(notice) => self::notice(notice, style),
        Line::Warning { message, .. } => complaint("warning", message, style),
    }
}

/// Marks the result of a command if only this device knows of it so far.
fn queued_if(is_queued: bool, text: String, style: Style) -> String {
    if is_queued { format!("{} {text}", style.yellow("queued:")) } else { text }
}

fn registered(registered: &Registered, style: Style) -> String {
    if registered.recovery_code.is_empty() {
        return format!(
            "{} is registered at {} again, with all the data in this profile. Your recovery phrase has not changed.",
            style.bold(&registered.alias.to_string()),
            clean(&registered.relay_url),
        );
    }
    let words: Vec<&str> = registered.recovery_code.split_whitespace().collect();
    let lines: Vec<String> =
        words.chunks(WORDS_A_LINE).map(|words| format!("    {}", words.join(" "))).collect();
    format!(
        "{} is registered at {}.\n\nYour recovery phrase:\n\n{}\n\nWrite these {} words on paper and keep \
         them in a safe place. They will not be shown again.\nAnyone who has them can take over the \
         account, and without them you cannot replace a lost device.",
        style.bold(&registered.alias.to_string()),
        clean(&registered.relay_url),
        style.bold(&lines.join("\n")),
        words.len(),
    )
}

fn sent(sent: &SentLine, style: Style) -> String {
    let state = match sent.state {
        SentState::Accepted => "accepted".to_owned(),
        SentState::Queued => style.yellow("queued"),
        SentState::Failed => style.red("failed"),
    };
    // Messages to a list name the recipient.
    if sent.list.is_some() { format!("{state}: {}", clean(&sent.to)) } else { state }
}

fn request(request: &Request, style: Style) -> String {
    // Until they are decrypted, reactions, edits and settings count as messages too.
    let waiting = match request.waiting {
        0 => String::new(),
        1 => ", at most 1 message waiting".to_owned(),
        more => format!(", up to {more} messages waiting"),
    };
    let doubt = if request.verified { "" } else { " (their relay has not confirmed the address yet)" };
    let wish = match request.kind {
        RoomKind::Group => "invites you to a group",
        RoomKind::Announcement => "invites you to an announcement group",
        RoomKind::Direct | RoomKind::Own => "sent you a message request",
    };
    let mut line = format!(
        "{}{doubt} {wish}{waiting}: `posthouse accept {}` or `posthouse block {}`",
        style.bold(&request.alias.to_string()),
        request.alias,
        request.alias
    );
    if request.own_device {
        let people: Vec<String> = request.people.iter().map(ToString::to_string).collect();
        let with = if people.is_empty() { String::new() } else { format!(", with {}", people.join(", ")) };
        let _ = write!(
            line,
            "\n    The request claims that another of your devices is in this chat{with}. If you were in \
             such a chat, accept the request to continue it."
        );
    }
    if let Some(reason) = &request.reason {
        let _ = write!(line, "\n    {}", style.yellow(&clean(reason)));
    }
    line
}

fn delivery(delivery: &DeliveryLine, style: Style) -> String {
    let what = format!("message {} {}", delivery.local, delivery.state.name());
    match &delivery.reason {
        Some(reason) => style.yellow(&format!("{what}: {}", clean(reason))),
        None => style.dim(&what),
    }
}

fn notice(notice: &Notice, style: Style) -> String {
    style.yellow(&clean(&notice.detail))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colours_come_only_where_they_are_wanted() {
        assert_eq!(complaint("error", "no", Style::new(false)), "error: no");
        assert_eq!(complaint("error", "no", Style::new(true)), "\x1b[31merror:\x1b[0m no");
    }

    #[test]
    fn a_recovery_with_a_backup_needs_no_advice() {
        assert_eq!(recovery_advice(true, false), None);
        for has_revoked in [false, true] {
            let advice = recovery_advice(false, has_revoked).unwrap();
            assert!(advice.contains("`posthouse privacy`"), "{advice}");
            assert_eq!(advice.contains("`posthouse listen`"), !has_revoked, "{advice}");
        }
    }

    #[test]
    fn an_export_of_one_message_is_singular() {
        let exported = Line::Exported { file: "chat.html".to_owned(), messages: 1 };
        assert_eq!(plain(&exported), "1 message written to chat.html");
    }
}
