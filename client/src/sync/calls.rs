//! Runs the state machine of calls: checks its participants against the vault, sends what it has to say, and publishes its state.
//!
//! This continues without a connection, because a call's media may take another path, and a block must end it nevertheless.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use posthouse_runtime::time::sleep;
use posthouse_spec::call::CallBeacon;
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::socket::EphemeralPut;
use posthouse_spec::slot::EphemeralBody;
use tokio::sync::Notify;

use super::turn_servers;
use crate::calls::{Machine, Output, Participant};
use crate::clock;
use crate::context::Context;
use crate::context::calls::SharedCalls;
use crate::error::{ClientError, VaultError};
use crate::model::call::{CallEnd, CallsState, OwnCallState};
use crate::rooms::calls::{access, signals};
use crate::rooms::client_tx::ClientTx;
use crate::vault::Reader;
use crate::vault::messages::names;
use crate::vault::messages::retention::ConversationId;

/// Ends the calls when the sync ends. The other devices notice that from the missing beacons.
struct Running<'a>(&'a SharedCalls);

impl Drop for Running<'_> {
    fn drop(&mut self) {
        *self.0.machine.lock() = None;
        self.0.inbox.lock().clear();
        let mut own = self.0.state.borrow().own.clone();
        if let Some(own) = own.as_mut().filter(|own| own.end.is_none()) {
            (own.state, own.end, own.peers) = (OwnCallState::Ended, Some(CallEnd::Failed), Vec::new());
        }
        publish(self.0, CallsState { own, ..CallsState::default() });
    }
}

/// Runs until it is dropped. The machine exists as soon as this is called, so that it sees the first connection.
pub(super) fn run(context: &Context) -> impl Future<Output = Result<(), ClientError>> {
    let (owner, calls) = (&context.owner, &*context.calls);
    let (account, device, home) = (owner.account.id(), owner.device.device_id(), owner.alias.domain.clone());
    *calls.machine.lock() = Some(Machine::new(Participant { account, device, home, is_trusted: true }));
    let running = Running(calls);
    async move {
        let (_running, stepped) = (running, Notify::new());
        tokio::select! {
            failed = drive(context, &stepped) => failed,
            () = turn_servers::provide(context, &stepped) => Ok(()),
        }
    }
}

async fn drive(context: &Context, stepped: &Notify) -> Result<(), ClientError> {
    let (calls, mut commits) = (&*context.calls, context.vault.commits());
    let mut was_busy = false;
    loop {
        let wait = calls.with(|machine, now| machine.wake_at(now).map(|at| at.0 - now.0)).flatten();
        tokio::select! {
            () = calls.changed.notified() => {}
            _ = commits.changed(), if wait.is_some() => {}
            () = sleep(Duration::from_millis(wait.unwrap_or_default())), if wait.is_some() => {}
        }
        calls.with(|machine, now| machine.check_sleep(clock::now(), now));
        let is_idle =
            || calls.with(|machine, _| machine.is_idle()) != Some(false) && calls.inbox.lock().is_empty();
        if !was_busy && is_idle() {
            continue;
        }
        loop {
            commits.mark_unchanged();
            let outputs = step(context, &mut context.vault.read().await?)?;
            stepped.notify_one();
            if outputs.is_empty() {
                break;
            }
            send(context, outputs).await?;
        }
        was_busy = !is_idle();
    }
}

/// Brings the machine up to date. Returns the signals to send; if there are none, it has published the state.
fn step(context: &Context, vault: &mut Reader<'_>) -> Result<Vec<(ConversationId, Output)>, VaultError> {
    let calls = &*context.calls;
    let mut locked = calls.machine.lock();
    let Some(machine) = locked.as_mut() else { return Ok(Vec::new()) };
    let (now, inbox) = (calls.now(), std::mem::take(&mut *calls.inbox.lock()));
    let mut participants = machine.participants();
    for received in &inbox {
        participants.entry(received.chat).or_default().insert(received.device);
    }
    let mut admitted = BTreeMap::new();
    for (chat, devices) in participants {
        // No signal could be sent, but links that exist need none.
        let is_stuck = !machine.has_links_in(chat) && access::is_held(vault.db()?, &chat)?;
        let Some(allowed) = access::admit(vault, &context.owner, &chat, &devices)?.filter(|_| !is_stuck)
        else {
            machine.close(chat, now);
            continue;
        };
        for device in devices.into_iter().filter(|device| !allowed.contains_key(device)) {
            machine.expel(chat, device, now);
        }
        admitted.insert(chat, allowed);
    }
    for received in inbox {
        let sender = admitted.get(&received.chat).and_then(|allowed| allowed.get(&received.device));
        if let Some(sender) = sender.filter(|sender| sender.account == received.account) {
            machine.take(received.chat, sender.clone(), received.input, now);
        }
    }
    machine.advance(now);
    let mut signals = Vec::new();
    for (chat, output) in machine.take_outputs() {
        match output {
            Output::Beacon(beacon) => send_beacon(context, vault, &chat, beacon)?,
            signal => signals.push((chat, signal)),
        }
    }
    // The state depends on what this device's signals change in the vault: a declined call does not ring.
    if signals.is_empty() {
        publish(calls, state(context, vault, machine)?);
    }
    Ok(signals)
}

fn send_beacon(
    context: &Context,
    vault: &mut Reader<'_>,
    chat: &ConversationId,
    beacon: CallBeacon,
) -> Result<(), VaultError> {
    if let Some(row) = access::room_of(vault.db()?, chat)?
        && let Ok((state, keys)) = vault.room(&row.room)
        && let Ok(sealed) = state.seal_ephemeral(keys, &EphemeralBody::Call(beacon), &mut rand::rng())
        && let Ok(body) = Octets::new(sealed)
    {
        *context.calls.beacon.lock() = Some(EphemeralPut { room: row.room, epoch: state.epoch(), body });
        context.signals.connection.notify_one();
    }
    Ok(())
}

async fn send(context: &Context, outputs: Vec<(ConversationId, Output)>) -> Result<(), ClientError> {
    let mut tx = ClientTx::begin(context).await?;
    for (chat, output) in outputs {
        match output {
            Output::Signal(signal) => signals::send(&mut tx, &chat, signal)?,
            Output::Link { call, account, device, signal } => {
                signals::send_to_device(&mut tx, &chat, call, (account, device), &signal)?;
            }
            Output::Beacon(_) => {}
        }
    }
    tx.commit().await?;
    context.signals.connection.notify_one();
    Ok(())
}

fn state(context: &Context, vault: &mut Reader<'_>, machine: &Machine) -> Result<CallsState, VaultError> {
    let db = vault.db()?;
    let facts = |chat, call| access::facts(db, &context.owner.account.id(), &chat, &call, clock::now());
    let mut chats = BTreeMap::new();
    for chat in machine.participants().into_keys() {
        if let Some(call) = machine.running_in(chat) {
            chats.extend(facts(chat, call)?.map(|facts| (chat, facts)));
        }
    }
    let own = machine.own_chat().map(|(chat, call)| facts(chat, call)).transpose()?.flatten();
    let calls = machine.calls(&chats);
    let people: BTreeSet<_> =
        calls.iter().flat_map(|call| call.people.iter().copied().chain(call.caller)).collect();
    let names = names::of_accounts(db, &people)?;
    Ok(CallsState { calls, own: own.and_then(|facts| machine.own_call(&facts)), names })
}

fn publish(calls: &SharedCalls, state: CallsState) {
    calls.state.send_if_modified(|shown| {
        let is_new = *shown != state;
        *shown = state;
        is_new
    });
}
