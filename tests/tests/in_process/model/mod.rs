//! Model checking of the delivery protocol: one lane between two relays, three messages, and one
//! crash between any two steps, or as many as `POSTHOUSE_CRASHES` says.
//!
//! The steps use the real link, ledger and number window. The model adds what is between them: a
//! device that repeats unanswered messages, a writer on each side whose transactions are durable
//! only after their commit, and streams that break. It tries every order of steps, until no new
//! state is found.
#![expect(clippy::expect_used, reason = "tests fail by panicking")]

mod state;

use posthouse_federation::link::Receiver;
use posthouse_spec::LaneSeq;
use posthouse_spec::peer::ReceiptFrame;
use state::{BREAKS, MESSAGES, State};
use stateright::{Checker, Model, Property};

/// Minimum number of distinct states with one crash, and with more. A model that has lost a step
/// would have fewer, and could no longer prove anything.
const STATES: [usize; 2] = [120_000, 300_000];
/// Number of crashes that are necessary to find each planted bug.
const CRASHES_FOR_BUGS: u8 = 2;

/// A bug that is planted in the model only.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Mutation {
    /// The destination acknowledges items that are not durable yet.
    AcknowledgeBeforeDurable,
    /// The origin accepts a message before it is durable.
    AcceptBeforeDurable,
    /// The cursor is not stored with the items.
    ForgetTheCursor,
    /// The destination acknowledges nothing.
    AcknowledgeNothing,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Action {
    Submit,
    Answer,
    CommitOrigin,
    Open,
    /// Send at most this number of items in one envelope.
    Send(usize),
    Frame,
    CommitDestination,
    Acknowledge,
    Receipt,
    Break,
    CrashOrigin,
    CrashDestination,
}

struct DeliveryModel {
    bug: Option<Mutation>,
    /// Maximum number of crashes of both relays together.
    crashes: u8,
}

impl DeliveryModel {
    fn is(&self, mutation: Mutation) -> bool {
        self.bug == Some(mutation)
    }
}

impl Model for DeliveryModel {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![State::new(self.crashes)]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        if state.fault.is_some() {
            return;
        }
        let mut when = |possible: bool, action| {
            if possible {
                actions.push(action);
            }
        };
        when(state.sent < MESSAGES, Action::Submit);
        when(state.answers > 0, Action::Answer);
        when(!state.origin_writes.is_empty(), Action::CommitOrigin);
        when(state.sender.is_none() && !state.rows.is_empty(), Action::Open);
        if let Some(sender) = &state.sender
            && let Some(fetch) = sender.poll_fetch()
        {
            let waiting = state.rows.iter().filter(|row| row.seq >= fetch.from).count().min(fetch.max_items);
            when(true, Action::Send(1));
            when(waiting > 1, Action::Send(2));
        }
        when(!state.frames.is_empty() && state.take.is_none(), Action::Frame);
        when(state.take.is_some(), Action::CommitDestination);
        let owed = state.receiver.clone().is_some_and(|mut receiver| receiver.poll_ack().is_some());
        when(
            owed && !self.is(Mutation::AcknowledgeNothing)
                && (state.take.is_none() || self.is(Mutation::AcknowledgeBeforeDurable)),
            Action::Acknowledge,
        );
        when(!state.receipts.is_empty(), Action::Receipt);
        when(state.breaks > 0 && state.sender.is_some(), Action::Break);
        when(state.crashes > 0, Action::CrashOrigin);
        when(state.crashes > 0, Action::CrashDestination);
    }

    fn next_state(&self, last: &State, action: Action) -> Option<State> {
        let mut state = last.clone();
        let mut fault = Ok(());
        match action {
            Action::Submit => state.submit(self.is(Mutation::AcceptBeforeDurable)),
            Action::Answer => {
                state.answers -= 1;
                state.answered += 1;
            }
            Action::CommitOrigin => state.commit_origin(self.is(Mutation::AcceptBeforeDurable)),
            Action::Open => state.open(),
            Action::Send(most) => fault = state.send(most),
            Action::Frame => state.frame(self.is(Mutation::AcknowledgeBeforeDurable)),
            Action::CommitDestination => state.commit_destination(),
            Action::Acknowledge => {
                let ack = state.receiver.as_mut().and_then(Receiver::poll_ack);
                state.receipts.extend(ack.map(ReceiptFrame::Ack));
            }
            Action::Receipt => fault = state.receipt(),
            Action::Break => {
                state.breaks -= 1;
                state.break_stream();
            }
            Action::CrashOrigin => state.crash_origin(),
            Action::CrashDestination => state.crash_destination(self.is(Mutation::ForgetTheCursor)),
        }
        if let Err(fault) = fault {
            state.fault = Some(fault.to_string());
        }
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("effectively once, and in order", |_, state: &State| {
                state.applied.iter().zip(1..).all(|(message, expected)| *message == expected)
            }),
            Property::always("a message is durable before it is accepted", |_, state: &State| {
                state.answered <= state.window.accepted().0
            }),
            Property::always("items are durable before they are acknowledged", |_, state: &State| {
                let told = state.receipts.iter().map(|receipt| match receipt {
                    ReceiptFrame::Resume(resume) => resume.next,
                    ReceiptFrame::Ack(ack) => ack.next,
                    _ => LaneSeq(1),
                });
                told.chain([state.ledger.acked]).all(|next| next.0 <= state.applied.len() as u64 + 1)
            }),
            Property::always("an accepted message is queued or has arrived", |_, state: &State| {
                let waits =
                    |message: u64| state.rows.iter().any(|row| row.bytes[..] == message.to_be_bytes());
                (1..=state.window.accepted().0)
                    .all(|message| state.applied.contains(&message) || waits(message))
            }),
            Property::always("neither relay breaks a rule", |_, state: &State| state.fault.is_none()),
            Property::always(
                "the protocol ends only when everything has arrived",
                |model: &Self, state: &State| {
                    let mut actions = Vec::new();
                    model.actions(state, &mut actions);
                    // Progress must not depend on a crash or a broken stream.
                    actions.retain(|action| {
                        !matches!(action, Action::CrashOrigin | Action::CrashDestination | Action::Break)
                    });
                    !actions.is_empty() || state.is_complete()
                },
            ),
            Property::sometimes("everything arrives, whatever has crashed", |_, state: &State| {
                state.is_complete() && state.crashes == 0 && state.breaks == 0
            }),
        ]
    }
}

const LAWS: [&str; 6] = [
    "effectively once, and in order",
    "a message is durable before it is accepted",
    "items are durable before they are acknowledged",
    "an accepted message is queued or has arrived",
    "neither relay breaks a rule",
    "the protocol ends only when everything has arrived",
];

fn threads() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

#[test]
fn the_protocol_keeps_its_laws_in_every_state() {
    let crashes =
        std::env::var("POSTHOUSE_CRASHES").ok().and_then(|crashes| crashes.parse().ok()).unwrap_or(1);
    let checker = DeliveryModel { bug: None, crashes }.checker().threads(threads()).spawn_bfs().join();
    assert!(checker.is_done(), "the search did not finish");
    println!(
        "2 relays, {MESSAGES} messages, {crashes} crashes, {BREAKS} break: {} states, {} of them different, {} steps deep",
        checker.state_count(),
        checker.unique_state_count(),
        checker.max_depth()
    );
    assert!(
        checker.unique_state_count() >= STATES[usize::from(crashes > 1)],
        "the model has fewer states than before: find the lost step, or correct the number in STATES"
    );
    for law in LAWS {
        checker.assert_no_discovery(law);
    }
    checker.assert_any_discovery("everything arrives, whatever has crashed");
}

#[test]
fn a_planted_bug_has_a_counterexample() {
    for mutation in [
        Mutation::AcknowledgeBeforeDurable,
        Mutation::AcceptBeforeDurable,
        Mutation::ForgetTheCursor,
        Mutation::AcknowledgeNothing,
    ] {
        let checker = DeliveryModel { bug: Some(mutation), crashes: CRASHES_FOR_BUGS }
            .checker()
            .threads(threads())
            .finish_when(stateright::HasDiscoveries::AnyFailures)
            .spawn_bfs()
            .join();
        let found = checker.discoveries();
        let broken = LAWS.iter().find_map(|law| Some((law, found.get(law)?)));
        let (law, path) = broken.expect("the planted bug breaks no law");
        println!("{mutation:?}: {law}: {:?}", path.clone().into_actions());
    }
}
