//! A simulation of a store with shards. A seed decides the order of messages, commits, transfers and crashes.

use std::collections::VecDeque;

use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::{BoxFuture, join_all};
use posthouse_relay_rules::quota::Quotas;
use posthouse_spec::cbor::{Cbor as _, Octets};
use posthouse_spec::envelope::{Item, LaneClass, MessageItem};
use posthouse_spec::{Epoch, LaneSeq};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};

use super::shards::Split;
use super::support::*;
use crate::{IfAhead, IfOnlySlots, InboundItem, OpenEnd, Part, SubmitOutcome};

const PEOPLE: usize = 6;
/// The sender that stands for another relay.
const OTHER_RELAY: usize = PEOPLE;
const STEPS: usize = 250;

/// A rule that the carrier of the parcels leaves out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Without {
    Nothing,
    Pausing,
    Draining,
}

struct Simulation {
    split: Split,
    rng: StdRng,
    without: Without,
    /// The local members of each epoch.
    members: Vec<Vec<usize>>,
    /// The epochs of the accepted messages of each sender.
    sent: [Vec<u64>; PEOPLE + 1],
    ends: VecDeque<OpenEnd>,
    /// Waits until the first of the ends may be announced.
    draining: Option<BoxFuture<'static, ()>>,
}

impl Simulation {
    async fn run(shards: u8, seed: u64, without: Without) -> Result<(), String> {
        let split = Split::new(shards, PEOPLE as u8, Quotas::default()).await;
        let (rng, members) = (StdRng::seed_from_u64(seed), vec![vec![0, 1, 2]]);
        let mut this = Self {
            split,
            rng,
            without,
            members,
            sent: Default::default(),
            ends: VecDeque::new(),
            draining: None,
        };
        this.split.owner().found(&this.roster()).await;
        for _ in 0..STEPS {
            match this.rng.random_range(0..100) {
                0..25 => this.submit().await,
                25..29 => this.receive_from_other_relay().await,
                29..35 => this.commit().await,
                35..37 => this.crash().await,
                37..50 => this.announce_end().await,
                _ => this.carry().await,
            }
        }
        // The owner forgets which ends were taken.
        this.split.parts[0].restart().await;
        this.split.drain().await;
        let outcome = this.check().await.map_err(|law| format!("{shards} shards, seed {seed}: {law}"));
        join_all(this.split.parts.iter().map(|part| part.store.close())).await;
        outcome
    }

    fn epoch(&self) -> u64 {
        self.members.len() as u64 - 1
    }

    fn roster(&self) -> Vec<&Person> {
        let local = self.members.last().unwrap().iter().map(|person| &self.split.people[*person]);
        local.chain([&self.split.owner().bob]).collect()
    }

    async fn submit(&mut self) {
        let from = self.rng.random_range(0..PEOPLE);
        let (store, number) = (&self.split.shard_of(from).store, self.sent[from].len() as u64 + 1);
        let Some(room) = store.room(ROOM).await.unwrap() else { return };
        let message = submit(room.epoch, number, format!("{from}:{number}").as_bytes());
        if store.submit(NOW, self.split.people[from].who, message).await.unwrap() == SubmitOutcome::Accepted {
            self.sent[from].push(room.epoch.0);
        }
    }

    async fn receive_from_other_relay(&mut self) {
        let earliest = self.sent[OTHER_RELAY].last().copied().unwrap_or(0);
        let (epoch, number) =
            (self.rng.random_range(earliest..=self.epoch()), self.sent[OTHER_RELAY].len() as u64 + 1);
        let body = Octets::new(format!("{OTHER_RELAY}:{number}").into_bytes()).unwrap();
        let message =
            Item::Message(MessageItem { room: ROOM, hub: own(), epoch: Epoch(epoch), body, mark: None });
        let item = InboundItem::read(&Bytes::from(message.to_cbor())).unwrap();
        self.split.owner().store.receive_messages(NOW, from_b(), LaneSeq(number), vec![item]).await.unwrap();
        self.sent[OTHER_RELAY].push(epoch);
    }

    async fn commit(&mut self) {
        let ends = Epoch(self.epoch());
        self.members.push((0..PEOPLE).filter(|person| *person == 0 || self.rng.random_bool(0.7)).collect());
        self.split.owner().advance(ends, &self.roster()).await;
    }

    async fn crash(&mut self) {
        let index = self.rng.random_range(0..self.split.parts.len());
        let part = &mut self.split.parts[index];
        // On PostgreSQL a crash is imitated by copying the store, which is slow.
        if part.store.postgres().is_some() {
            part.restart().await
        } else {
            part.die().await
        }
        self.draining = None;
        if index == 0 {
            self.ends.clear();
        }
    }

    /// Does what the owner and the shards do for the first open end, as far as it gets without waiting.
    async fn announce_end(&mut self) {
        let owner = &self.split.owner().store;
        self.ends.extend(owner.take_open_ends());
        let Some(end) = self.ends.front() else { return };
        let draining = self.draining.get_or_insert_with(|| {
            let drains = end.shards.iter().map(|shard| {
                let (store, after) =
                    (self.split.parts[usize::from(shard.0)].store.clone(), owner.lane_head(shard));
                let parts = end.shards.with(Part::OWNER);
                async move {
                    store.until_received(Part::OWNER, after).await;
                    store.until_acknowledged(parts).await;
                }
            });
            join_all(drains).map(drop).boxed()
        });
        if self.without == Without::Draining || draining.as_mut().now_or_never().is_some() {
            self.draining = None;
            owner.announce_end(NOW, self.ends.pop_front().unwrap()).await.unwrap();
        }
    }

    /// Carries some parcels of a lane on which any wait. The acknowledgement may get lost.
    async fn carry(&mut self) {
        let stores: Vec<_> = self.split.parts.iter().map(|part| &part.store).collect();
        let lanes = stores
            .iter()
            .flat_map(|from| from.layout().others().iter().map(|to| (*from, stores[usize::from(to.0)])));
        let busy: Vec<_> =
            lanes.filter(|(from, to)| from.shard_backlog(to.layout().part).backlog.items > 0).collect();
        let Some((from, to)) = busy.get(self.rng.random_range(0..busy.len().max(1))) else { return };
        let (sender, receiver) = (from.layout().part, to.layout().part);
        let mut parcels = from.parcels(receiver, to.last_received(sender)).await.unwrap();
        parcels.truncate(self.rng.random_range(1..8));
        let if_ahead = if self.without == Without::Pausing { IfAhead::Apply } else { IfAhead::Pause };
        to.receive_parcels(NOW, (sender, to.last_received(sender)), &parcels, if_ahead, IfOnlySlots::Commit)
            .await
            .unwrap();
        if self.rng.random_bool(0.8) {
            from.acknowledge_parcels(receiver, to.last_received(sender)).unwrap();
        }
    }

    async fn check(&self) -> Result<(), String> {
        for person in 0..PEOPLE {
            let is_member = |epoch: u64| self.members[usize::try_from(epoch).unwrap()].contains(&person);
            let mail = self.split.mail(person).await;
            self.check_messages(&mail, person, is_member)?;
            for ended in (0..self.epoch()).filter(|epoch| is_member(*epoch)) {
                let decision = mail
                    .iter()
                    .position(|item| *item == format!("decided {ended}"))
                    .ok_or("a decision is missing")?;
                if mail[..decision].iter().any(|item| item.contains(&format!(" e{} ", ended + 1))) {
                    return Err(format!("a message has overtaken the commit that began its epoch: {mail:?}"));
                }
            }
        }
        let lane =
            self.split.owner().lane(LaneClass::Messages).await.into_iter().map(|(_, item)| match item {
                Item::Message(message) => {
                    format!("a.example e{} {}", message.epoch, String::from_utf8_lossy(&message.body))
                }
                Item::EpochEnd(end) => format!("a.example ends {}", end.epoch),
                other => format!("{other:?}"),
            });
        self.check_messages(&lane.collect::<Vec<_>>(), OTHER_RELAY, |_| true)?;
        for part in &self.split.parts {
            // An acknowledgement alone does not make the writer settle the tables at once.
            part.store
                .write(|tx| {
                    Box::pin(async {
                        tx.unsettled.mark_changed();
                        tx.flush().await
                    })
                })
                .await
                .unwrap();
            if part.count("parcels").await + part.count("open_ends").await > 0 {
                return Err("parcels or open ends are left".into());
            }
        }
        Ok(())
    }

    /// Checks that a reader gets each message of its epochs once, in its sender's order, and before the end of the epoch.
    fn check_messages(
        &self,
        mail: &[String],
        reader: usize,
        is_member: impl Fn(u64) -> bool,
    ) -> Result<(), String> {
        for (sender, epochs) in self.sent.iter().enumerate().filter(|(sender, _)| *sender != reader) {
            let origin = if sender == OTHER_RELAY { "b.example" } else { "a.example" };
            let expected = (1..).zip(epochs).filter(|(_, epoch)| is_member(**epoch));
            let expected: Vec<_> =
                expected.map(|(number, epoch)| format!("{origin} e{epoch} {sender}:{number}")).collect();
            if !mail.iter().filter(|item| item.contains(&format!(" {sender}:"))).eq(&expected) {
                return Err(format!("{reader} has not got exactly {expected:?}: {mail:?}"));
            }
        }
        let ends: Vec<_> =
            mail.iter().enumerate().filter(|(_, item)| item.starts_with("a.example ends")).collect();
        let ended: Vec<_> = (0..self.epoch()).filter(|epoch| is_member(*epoch)).collect();
        if !ends
            .iter()
            .map(|(_, end)| (*end).clone())
            .eq(ended.iter().map(|epoch| format!("a.example ends {epoch}")))
        {
            return Err(format!("{reader} has not got exactly the ends of {ended:?}: {mail:?}"));
        }
        for ((at, _), epoch) in ends.into_iter().zip(ended) {
            if mail[at..].iter().any(|item| item.starts_with(&format!("a.example e{epoch} "))) {
                return Err(format!("the end of an epoch has overtaken one of its messages: {mail:?}"));
            }
        }
        Ok(())
    }
}

#[tokio::test]
async fn the_laws_hold_with_one_two_and_five_shards() {
    let seeds = std::env::var("POSTHOUSE_SHARD_SEEDS").map_or(2, |seeds| seeds.parse().unwrap());
    for (seed, shards) in (0..seeds).flat_map(|seed| [1, 2, 5].map(|shards| (seed, shards))) {
        Simulation::run(shards, seed, Without::Nothing).await.unwrap();
    }
}

#[tokio::test]
async fn the_laws_fail_without_either_rule_for_commits() {
    for without in [Without::Pausing, Without::Draining] {
        let mut seed = 0;
        while Simulation::run(2, seed, without).await.is_ok() {
            seed += 1;
            assert!(seed < 10, "nothing fails without {without:?}");
        }
    }
}
