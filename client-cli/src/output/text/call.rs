//! Calls that are ringing or running. The terminal has no sound or picture, so it can only announce and decline them.

use posthouse_client::{Call, CallState, CallsState, Message};

use super::names::SOMEBODY;
use crate::output::style::{Style, clean};

/// Formats the calls for a list.
pub(super) fn list(state: &CallsState, style: Style) -> String {
    if state.calls.is_empty() {
        return style.dim("no calls");
    }
    let entry = |call: &Call| format!("{}  {}", style.dim(&call.id.to_string()), describe(call, state));
    state.calls.iter().map(entry).collect::<Vec<_>>().join("\n")
}

/// Says who is calling, or where a call is in progress.
pub(crate) fn describe(call: &Call, state: &CallsState) -> String {
    let chat = call.name.as_ref().map(|name| clean(&name.to_string()));
    let caller = call.caller.and_then(|caller| state.names.get(&caller)).map(|name| clean(&name.to_string()));
    let group = chat.as_deref().unwrap_or("an unnamed group");
    let person = chat.as_deref().unwrap_or(SOMEBODY);
    match (is_calling(call), call.is_group) {
        (true, true) => format!("{} is calling in {group}", caller.as_deref().unwrap_or(SOMEBODY)),
        (true, false) => format!("{person} is calling"),
        (false, true) => format!("a call is in progress in {group}"),
        (false, false) => format!("a call with {person} is in progress"),
    }
}

/// Says who is calling, and what the user can do. `how` is the way to decline.
pub(crate) fn announce(call: &Call, state: &CallsState, how: &str) -> String {
    format!("{}. Answer in the desktop or web app, or {how}", describe(call, state))
}

/// Checks whether a call waits for the user's answer.
pub(crate) fn is_calling(call: &Call) -> bool {
    matches!(call.state, CallState::Ringing | CallState::Waiting)
}

/// Returns the calls that wait for the user's answer in `state`, but not in `other`.
pub(crate) fn calling_only_in<'a>(
    state: &'a CallsState,
    other: &'a CallsState,
) -> impl Iterator<Item = &'a Call> {
    let is_in_other = |call: &Call| other.calls.iter().any(|it| it.id == call.id && is_calling(it));
    state.calls.iter().filter(move |call| is_calling(call) && !is_in_other(call))
}

/// Returns the outcome of a message's call, such as "Missed voice call".
pub(crate) fn outcome(message: &Message) -> Option<String> {
    message.notice.as_ref().filter(|_| message.is_call()).map(|notice| notice.line(""))
}
