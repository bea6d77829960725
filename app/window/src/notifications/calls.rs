//! Decides when a call is notified. A call's line arrives as "missed" before it is known whether the call still rings, so the line is
//! held back until that is settled.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::{Value, json};

/// The `type` that [`describe`](super::describe) takes for a ringing call.
pub(super) const RINGING: &str = "ringing";
/// The same for a call that can be joined, but has not rung.
pub(super) const RUNNING: &str = "running";

/// Time in which a call that is still on appears in the snapshot. It is longer than the pause between two beacons.
const APPEAR_TIME: Duration = Duration::from_secs(7);
/// Time in which a call's line gets its outcome after the snapshot has changed.
const SETTLE_TIME: Duration = Duration::from_secs(2);
/// Maximum time of ringing. No snapshot reports the end if the vault is locked meanwhile.
const MAX_RING_TIME: Duration = Duration::from_secs(70);

/// What is to be done.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Step {
    /// Notifies of this event.
    Tell(Value),
    /// Withdraws the notification that rings for this chat.
    Stop(String),
}

/// The calls that are not settled, by the key of their chat. Times count from any fixed moment.
#[derive(Default)]
pub(super) struct Calls {
    open: BTreeMap<String, Call>,
    /// The entries of the last snapshot.
    snapshot: Vec<Value>,
}

#[derive(Default)]
struct Call {
    /// The newest state of its line.
    line: Option<Value>,
    /// The id of the call, while it rings.
    ringing: Option<Value>,
    has_rung: bool,
    /// Time of the last change.
    since: Duration,
}

impl Calls {
    /// Takes an event of the service, with the key of its chat. An event that is not about a call is passed on, unless it would replace a
    /// ringing notification.
    pub(super) fn take(&mut self, chat: String, event: Value, now: Duration) -> Vec<Step> {
        match event["type"].as_str() {
            Some("calls") => return self.reconcile(&event, now),
            Some("message") if event["content"] == "call" => {
                let call = self.open.entry(chat).or_default();
                if call.ringing.is_none() {
                    (call.has_rung, call.since) = (false, now);
                }
                call.line = Some(event);
            }
            Some(kind @ ("call-updated" | "call-merged")) => {
                let is_its = |line: &Value| line["local"] == event["local"];
                for call in self.open.values_mut().filter(|call| call.line.as_ref().is_some_and(is_its)) {
                    call.line = (kind == "call-updated").then(|| event.clone());
                }
            }
            // Nothing rings before the mailbox is empty, and the answer of another device may still be in it.
            Some("catching-up") => {
                self.open
                    .values_mut()
                    .filter(|call| call.ringing.is_none())
                    .for_each(|call| call.since = now);
            }
            _ if self.open.get(&chat).is_some_and(|call| call.ringing.is_some()) => {}
            _ => return vec![Step::Tell(event)],
        }
        Vec::new()
    }

    /// Returns when [`Self::settle`] has something to do.
    pub(super) fn deadline(&self) -> Option<Duration> {
        self.open.iter().map(|(chat, call)| self.due(chat, call)).min()
    }

    /// Does what is due.
    pub(super) fn settle(&mut self, now: Duration) -> Vec<Step> {
        let mut steps = Vec::new();
        for (chat, call) in std::mem::take(&mut self.open) {
            if now < self.due(&chat, &call) {
                self.open.insert(chat, call);
                continue;
            }
            let kind = if !call.has_rung && self.is(&chat, "running") { RUNNING } else { "message" };
            steps.extend(call.ringing.map(|_| Step::Stop(chat)));
            steps.extend(call.line.map(|mut line| {
                line["type"] = kind.into();
                Step::Tell(line)
            }));
        }
        steps
    }

    fn reconcile(&mut self, snapshot: &Value, now: Duration) -> Vec<Step> {
        for entry in self.snapshot.iter().filter(|entry| entry["state"] == "waiting") {
            self.open.entry(chat_of(entry)).and_modify(|call| call.since = now);
        }
        self.snapshot = snapshot["calls"].as_array().cloned().unwrap_or_default();
        let ringing = || self.snapshot.iter().filter(|entry| entry["state"] == "ringing");
        let mut steps = Vec::new();
        for (chat, call) in &mut self.open {
            if call.ringing.take_if(|id| ringing().all(|entry| entry["id"] != *id)).is_some() {
                call.since = now;
                steps.push(Step::Stop(chat.clone()));
            }
        }
        // A call that waits is shown by the page that has the other call, so it is only notified once it is missed.
        for entry in ringing().chain(self.snapshot.iter().filter(|entry| entry["state"] == "waiting")) {
            let call = self.open.entry(chat_of(entry)).or_default();
            if call.ringing.is_none() {
                (call.has_rung, call.since) = (true, now);
                call.ringing = (entry["state"] == "ringing").then(|| entry["id"].clone());
                steps.extend(call.ringing.as_ref().map(|_| Step::Tell(ring(entry, &snapshot["names"]))));
            }
        }
        steps
    }

    fn due(&self, chat: &str, call: &Call) -> Duration {
        let pause = if call.ringing.is_some() || self.is(chat, "waiting") {
            MAX_RING_TIME
        } else if call.has_rung || self.is(chat, "running") {
            SETTLE_TIME
        } else {
            APPEAR_TIME
        };
        call.since + pause
    }

    fn is(&self, chat: &str, state: &str) -> bool {
        self.snapshot.iter().any(|entry| entry["chat"] == chat && entry["state"] == state)
    }
}

fn chat_of(entry: &Value) -> String {
    entry["chat"].as_str().unwrap_or_default().to_owned()
}

/// Returns the event for a ringing call of a snapshot, with the fields that name the sender of a message.
fn ring(entry: &Value, names: &Value) -> Value {
    let caller = entry["caller"].as_str().and_then(|caller| names.get(caller));
    let group = entry["name"].get("name").filter(|_| entry["is_group"] == true && caller.is_some());
    json!({
        "type": RINGING, "chat": entry["chat"], "sender_shown": caller.unwrap_or(&entry["name"]), "room_name": group,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::notifications::describe;
    use crate::settings::{Notifications, Texts};

    const BOB: &str = "bob@b.example";

    fn line(kind: &str, outcome: &str) -> Value {
        json!({
            "type": kind, "local": 7, "chat": BOB, "direction": "in", "unread": outcome == "missed", "sender": BOB,
            "content": "call", "text": "Voice call", "notice": { "notice": "call", "id": "01", "outcome": outcome },
        })
    }

    fn snapshot(states: &[&str]) -> Value {
        let call = |state| json!({ "id": "01", "chat": BOB, "name": { "name": "Bob" }, "caller": "22", "state": state });
        json!({ "type": "calls", "calls": states.iter().map(call).collect::<Vec<_>>(), "names": {} })
    }

    /// Returns what is shown, with its second, when these events arrive at these seconds.
    fn shown(events: &[(u64, Value)]) -> Vec<String> {
        let (mut calls, mut shown) = (Calls::default(), Vec::new());
        for second in 0..200 {
            let now = Duration::from_secs(second);
            let mut steps = Vec::new();
            for (_, event) in events.iter().filter(|(at, _)| *at == second) {
                steps.extend(calls.take(chat_of(event), event.clone(), now));
            }
            if calls.deadline().is_some_and(|deadline| deadline <= now) {
                steps.extend(calls.settle(now));
            }
            shown.extend(steps.into_iter().filter_map(|step| {
                match step {
                    Step::Tell(event) => describe(&event, Notifications::Text, &Texts::default())
                        .map(|shown| format!("{second} {}", shown.text)),
                    Step::Stop(_) => Some(format!("{second} stop")),
                }
            }));
        }
        assert!(calls.open.is_empty());
        shown
    }

    #[test]
    fn a_call_rings_once_and_is_then_missed_whichever_event_comes_first() {
        let (start, rings) = (line("message", "missed"), snapshot(&["ringing"]));
        for (first, second) in [(&start, &rings), (&rings, &start)] {
            let events = [(1, first.clone()), (1, second.clone()), (9, rings.clone()), (30, snapshot(&[]))];
            assert_eq!(shown(&events), ["1 Incoming call", "30 stop", "32 Missed call"]);
        }
    }

    #[test]
    fn a_call_that_is_answered_declined_or_merged_is_not_missed() {
        let merged = json!({ "type": "call-merged", "local": 7 });
        for end in [line("call-updated", "answered"), line("call-updated", "declined"), merged] {
            let events =
                [(0, line("message", "missed")), (2, snapshot(&["ringing"])), (5, snapshot(&[])), (6, end)];
            assert_eq!(shown(&events), ["2 Incoming call", "5 stop"]);
        }
    }

    #[test]
    fn a_call_that_does_not_ring_is_notified_once() {
        let start = (0, line("message", "missed"));
        let after = |events: &[(u64, Value)]| shown(&[std::slice::from_ref(&start), events].concat());
        assert_eq!(after(&[]), ["7 Missed call"]);
        assert_eq!(after(&[(6, json!({ "type": "catching-up" }))]), ["13 Missed call"]);
        assert_eq!(after(&[(0, snapshot(&["running"])), (50, snapshot(&[]))]), ["2 Started a call"]);
        assert_eq!(after(&[(0, snapshot(&["waiting"])), (50, snapshot(&[]))]), ["52 Missed call"]);
        let mut muted = start.1.clone();
        muted["muted_until"] = json!(u64::MAX);
        assert!(shown(&[(0, muted), (0, snapshot(&["running"]))]).is_empty());
    }

    #[test]
    fn a_text_does_not_replace_the_ringing_which_ends_even_without_a_snapshot() {
        let text = json!({ "type": "message", "chat": BOB, "direction": "in", "unread": true, "sender": BOB, "text": "Hi" });
        let events = [(0, snapshot(&["ringing"])), (5, text.clone()), (100, text)];
        assert_eq!(shown(&events), ["0 Incoming call", "70 stop", "100 Hi"]);
    }

    #[test]
    fn a_ringing_group_call_names_the_caller_and_the_group_as_far_as_is_wanted() {
        let entry = json!({ "chat": "33", "name": { "name": "Garden" }, "is_group": true, "caller": "22" });
        let event = ring(&entry, &json!({ "22": { "name": "Bob" } }));
        let show = |wanted| {
            describe(&event, wanted, &Texts::default()).map(|it| format!("{}: {}", it.title, it.text))
        };
        assert_eq!(show(Notifications::Sender).unwrap(), "Bob · Garden: Incoming call");
        assert_eq!(show(Notifications::Hidden).unwrap(), "Posthouse: Incoming call");
        assert_eq!(show(Notifications::Off), None);
    }
}
