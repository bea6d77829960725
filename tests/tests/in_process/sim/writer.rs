//! The writer of a relay's store: it commits transactions in batches. Their results take effect
//! when the batch is durable.

use posthouse_federation::schedule::Ended;

use crate::sim::identities::RelayNo;
use crate::sim::net::Reply;
use crate::sim::plan::Mutation;
use crate::sim::relay::{After, QueuedTransaction};
use crate::sim::simulation::{Event, Simulation};
use crate::sim::store::{Outcome, Transaction, TxContext};

impl Simulation {
    /// Queues a transaction. `after` is executed when it is durable.
    pub(crate) fn write(&mut self, relay: RelayNo, write: Transaction, after: After) {
        let fresh = self.rng.bits();
        let early = self.plan.mutation == Some(Mutation::AcknowledgeBeforeCommit);
        let wait = if self.slow_until[relay] > self.now {
            self.rng.between(300, 2_000)
        } else {
            self.rng.between(1, 15)
        };
        let (now, boot) = (self.relays[relay].clock(self.now + (1 << 40)), self.relays[relay].boot);
        let owner = &mut self.relays[relay];
        let due = std::mem::replace(&mut owner.due, true);
        let mut answered = None;
        if early {
            let ahead = owner.ahead.get_or_insert_with(|| Box::new(owner.disk.clone()));
            answered = Some(ahead.run(&write, &mut TxContext::new(now, fresh, self.plan.mutation)));
        }
        let after_commit = if early { After::Nothing } else { after.clone() };
        owner.queue.push(QueuedTransaction { write, fresh, after: after_commit });
        if !due {
            self.after(wait, Event::Commit { relay, boot });
        }
        if let Some(outcome) = answered {
            self.done(relay, after, outcome);
        }
    }

    /// Commits all queued transactions.
    pub(crate) fn commit(&mut self, relay: RelayNo) {
        let now = self.relays[relay].clock(self.now + (1 << 40));
        let mutation = self.plan.mutation;
        let owner = &mut self.relays[relay];
        owner.due = false;
        let batch = std::mem::take(&mut owner.queue);
        let mut context = TxContext::new(now, 0, mutation);
        let mut done = Vec::with_capacity(batch.len());
        for queued in batch {
            context.fresh = queued.fresh;
            let outcome = owner.disk.run(&queued.write, &mut context);
            done.push((queued.after, outcome));
        }
        for fact in context.facts {
            self.learn(relay, fact);
        }
        for (after, outcome) in done {
            self.done(relay, after, outcome);
        }
        context.lanes.sort_unstable();
        context.lanes.dedup();
        for key in context.lanes {
            self.wake_lane(relay, key);
        }
        context.devices.sort_unstable();
        context.devices.dedup();
        for device in context.devices {
            self.push(relay, device);
        }
    }

    fn done(&mut self, relay: RelayNo, after: After, outcome: Outcome) {
        match after {
            After::Nothing => {}
            After::Submitted { device, socket, number } => {
                if let Outcome::Submitted(answer) = outcome {
                    self.submit_answered(relay, device, socket, number, answer);
                }
            }
            After::Ready { device, socket } => self.hello_answered(relay, device, socket, &outcome),
            After::Received { origin, class, stream } => self.received(relay, origin, class, stream, outcome),
            After::Task(task) => self.task_stepped(relay, task, &outcome),
            After::Outbox(key, stream) => self.told(relay, key, stream),
            After::NewIncarnation(key) => self.ended(relay, key, Ended::NewIncarnation),
            After::Answer { conn, ask, to } => {
                let reply = match outcome {
                    Outcome::Decided(decision) => Reply::Decided(decision),
                    Outcome::Stale(decision) => Reply::Stale(decision),
                    _ => Reply::Refused,
                };
                self.send_ask(conn, relay, |_| Event::Answer { conn, ask, from: relay, to, reply });
            }
            After::Told { device, socket } => {
                let done = matches!(outcome, Outcome::Decided(_));
                self.commit_answered(relay, device, socket, done);
            }
        }
    }
}
