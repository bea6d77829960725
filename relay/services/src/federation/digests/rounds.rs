//! Gossip of digests. The interval and the size of the bundles are constant, so that the traffic
//! reveals nothing about the rooms.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::future::BoxFuture;
use posthouse_crypto::{DigestSecret, seal_digests};
use posthouse_relay_store::StoreError;
use posthouse_spec::cbor::{List, Octets};
use posthouse_spec::peer::digest::DigestBundle;
use posthouse_spec::peer::{RoomRequest, RoomResponse};
use posthouse_spec::{DigestNonce, Domain, RoomId};
use tokio::time::MissedTickBehavior;
use tokio_util::sync::CancellationToken;

use super::exchange::DigestExchange;
use crate::hub::HubLink as _;

impl DigestExchange {
    /// Gossips digests until `stop` is cancelled.
    pub fn run_gossip(&self, interval: Duration, stop: CancellationToken) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let mut rounds = tokio::time::interval(interval);
            rounds.set_missed_tick_behavior(MissedTickBehavior::Delay);
            while stop.run_until_cancelled(rounds.tick()).await.is_some() {
                match stop.run_until_cancelled(self.round(interval)).await {
                    Some(Ok(())) => {}
                    Some(Err(error)) => {
                        tracing::error!(%error, "the state of the rooms cannot be read from the store")
                    }
                    None => return,
                }
            }
        })
    }

    async fn round(&self, interval: Duration) -> Result<(), StoreError> {
        let (rooms, keys) = (self.store.shared_rooms().await?, self.store.digest_keys().await?);
        self.known().begin_round(rooms, keys);
        self.update_keys(interval).await?;
        let always = self.store.digest_shards().await?;
        let bundles = self.bundles(&always);
        if let Some(federation) = self.network.federation() {
            federation.gossip_digests(bundles).await;
        }
        Ok(())
    }

    /// Creates the digest keys of the rooms that this relay orders, and requests the others from
    /// their hubs.
    async fn update_keys(&self, patience: Duration) -> Result<(), StoreError> {
        let own = self.store.domain();
        let mut wanted = self.known().rooms_without_key(own);
        let mut found = match wanted.remove(own) {
            Some(rooms) => self.store.own_digest_keys(rooms).await?,
            None => Vec::new(),
        };
        let asked =
            wanted.into_iter().map(|(hub, rooms)| async move { self.request_keys(&hub, rooms).await });
        let asked = futures::future::join_all(asked);
        // A hub that does not answer in time is asked again in the next round.
        let theirs = tokio::time::timeout(patience, asked).await.unwrap_or_default().concat();
        self.store.keep_digest_keys(theirs.clone()).await?;
        found.extend(theirs);
        let mut known = self.known();
        for (room, key) in found {
            known.add_key(room, key);
        }
        Ok(())
    }

    async fn request_keys(&self, hub: &Domain, rooms: Vec<RoomId>) -> Vec<(RoomId, DigestSecret)> {
        let connected = self.network.federation().is_some_and(|federation| federation.knows_digests(hub));
        let Some(wanted) = List::new(rooms.clone()).ok().filter(|_| connected) else { return Vec::new() };
        match self.network.room(hub, RoomRequest::DigestKeys(wanted)).await {
            Ok(RoomResponse::DigestKeys(keys)) => {
                let asked = keys.into_vec().into_iter().filter(|key| rooms.contains(&key.room));
                asked.filter_map(|key| Some((key.room, DigestSecret::from_slice(&key.key)?))).collect()
            }
            answer => {
                tracing::debug!(%hub, ?answer, "no digest keys were received");
                Vec::new()
            }
        }
    }

    fn bundles(&self, always: &BTreeSet<u8>) -> BTreeMap<u8, DigestBundle> {
        let (origin, created, rng) = (self.store.domain(), (self.clock)(), &mut rand::rng());
        let known = self.known();
        let mut bundles = BTreeMap::new();
        for (shard, told) in known.digests_to_send(always) {
            let nonce = DigestNonce::new(rand::random());
            let told = told.iter().map(|(key, digest)| (*key, digest));
            let sealed = Octets::new(seal_digests(origin, &nonce, told, rng));
            let bundle = |sealed| DigestBundle { origin: origin.clone(), created, nonce, sealed };
            bundles.extend(sealed.ok().map(|sealed| (shard, bundle(sealed))));
        }
        bundles
    }
}
