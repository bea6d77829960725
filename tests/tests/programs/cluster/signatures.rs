//! The manifests and decisions that a relay has published, to compare with later ones and with what others have received.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use anyhow::{Context as _, Result, ensure};
use bytes::Bytes;
use posthouse_spec::Signed;
use posthouse_spec::manifest::Manifest;
use posthouse_tests::RelayProcess;
use serde_json::Value;
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{ConnectOptions as _, Connection as _};

use super::fixture::{Cluster, DOMAIN};

/// A replacement of the root key that has succeeded.
pub(super) struct Rotation {
    /// Position of the manifest that names the new key.
    manifest: usize,
    key: String,
}

impl Rotation {
    /// Runs the command beside a node. Returns `None` if the owner has not answered.
    pub(super) async fn attempt(node: &RelayProcess) -> Result<Option<Self>> {
        let output = node.admin_output(&["keys", "rotate", "root", "--json"]).await?;
        if !output.status.success() {
            let said = String::from_utf8([output.stdout, output.stderr].concat())?;
            let is_cut_off =
                ["no owner has answered", "asking the running relay"].iter().any(|why| said.contains(why));
            ensure!(is_cut_off, "{said}");
            return Ok(None);
        }
        let said: Value = serde_json::from_slice(&output.stdout)?;
        let manifest = said["manifest"].as_u64().context("no manifest")?.try_into()?;
        Ok(Some(Self { manifest, key: said["after"].as_str().context("no key")?.to_owned() }))
    }

    /// Repeats the command if the first attempt has failed.
    pub(super) async fn complete(first: Option<Self>, node: &RelayProcess) -> Result<Self> {
        match first {
            Some(done) => Ok(done),
            None => Self::attempt(node).await?.context("the new owner does not replace the key"),
        }
    }
}

#[derive(Default)]
pub(super) struct Published {
    /// The chain, from position 1 on.
    manifests: Vec<Bytes>,
    /// By room and epoch, in hexadecimal digits.
    decisions: BTreeMap<String, String>,
}

impl Published {
    pub(super) fn decisions(&self) -> usize {
        self.decisions.len()
    }

    /// Returns the file in which a node puts the next manifest when it signs it.
    pub(super) fn next_manifest(&self, node: &RelayProcess) -> PathBuf {
        manifest_file(node, self.manifests.len() + 1)
    }

    /// Reads all manifests through a node, and all decisions. The earlier ones must be unchanged.
    pub(super) async fn compare_with_relay(&mut self, cluster: &Cluster, node: &RelayProcess) -> Result<()> {
        let (web, mut manifests) = (reqwest::Client::new(), Vec::new());
        for seq in 1.. {
            let url = format!("{}/.well-known/posthouse/manifests/{seq}", node.direct_url());
            let answer = web.get(url).send().await?;
            if answer.status() == 404 {
                break;
            }
            manifests.push(answer.error_for_status()?.bytes().await?);
        }
        ensure!(manifests.starts_with(&self.manifests), "a published manifest was replaced, or is gone");
        let text = "SELECT encode(room, 'hex') || ' ' || epoch, encode(decided, 'hex') FROM commits";
        let rows = cluster.servers[0].sql(text).await?;
        let decisions: BTreeMap<_, _> = rows
            .lines()
            .filter_map(|row| row.split_once('|'))
            .map(|(at, bytes)| (at.into(), bytes.into()))
            .collect();
        for (at, earlier) in &self.decisions {
            ensure!(decisions.get(at) == Some(earlier), "the decision of {at} was replaced, or is gone");
        }
        *self = Self { manifests, decisions };
        Ok(())
    }

    /// Checks that a node has kept no manifest that it has signed but not published.
    pub(super) fn compare_with_folder(&self, node: &RelayProcess) -> Result<()> {
        for (seq, published) in (1..).zip(&self.manifests) {
            let own = fs::read(manifest_file(node, seq)).ok();
            ensure!(own.is_none_or(|own| own == *published), "the node has another manifest {seq}");
        }
        Ok(())
    }

    /// Checks that the chain has the key of which the operator was told.
    pub(super) fn check_has(&self, rotation: &Rotation) -> Result<()> {
        let root = |seq: usize| -> Result<String> {
            let bytes = self.manifests.get(seq - 1).context("the manifest of the new key is gone")?;
            Ok(hex::encode(Signed::<Manifest>::from_bytes(bytes.clone())?.peek()?.root.as_bytes()))
        };
        let Rotation { manifest, key } = rotation;
        ensure!(
            root(*manifest)? == *key && root(manifest - 1)? != *key,
            "manifest {manifest} has no new key"
        );
        Ok(())
    }

    /// Checks that another relay has received decisions for so many changes, and only these decisions and manifests.
    pub(super) async fn compare_with_peer(&self, peer: &RelayProcess, changes: u64) -> Result<()> {
        let options = SqliteConnectOptions::new().filename(peer.data().join("relay.db")).read_only(true);
        let mut store = options.connect().await?;
        let text = "SELECT lower(hex(room)) || ' ' || epoch, lower(hex(decided)) FROM commits";
        let decisions: Vec<(String, String)> = sqlx::query_as(text).fetch_all(&mut store).await?;
        ensure!(decisions.len() as u64 >= changes, "the other relay has only {} decisions", decisions.len());
        for (at, received) in &decisions {
            ensure!(self.decisions.get(at) == Some(received), "two decisions for {at}");
        }
        let text = "SELECT seq, manifest FROM manifests WHERE domain = ?";
        let manifests: Vec<(u32, Vec<u8>)> = sqlx::query_as(text).bind(DOMAIN).fetch_all(&mut store).await?;
        ensure!(manifests.len() > 1, "the other relay has not followed the chain");
        for (seq, received) in &manifests {
            let published = self.manifests.get(*seq as usize - 1);
            ensure!(
                published.is_some_and(|published| published == received),
                "two manifests of position {seq}"
            );
        }
        println!(
            "the other relay has {} manifests and {} decisions, all as published",
            manifests.len(),
            decisions.len()
        );
        Ok(store.close().await?)
    }
}

fn manifest_file(node: &RelayProcess, seq: usize) -> PathBuf {
    node.data().join(format!("manifests/{seq:08}.cose"))
}
