//! The relay's own chain of manifests. Each is a file in the data folder.
//!
//! At each start and after each replaced key, the relay compares its newest manifest with its
//! current keys and addresses. If they differ, it signs the next manifest of the chain.
//!
//! A new key is stored durably before the manifest that names it. After a crash in between, the
//! next start finds the difference and writes the manifest.

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};

use bytes::Bytes;
use posthouse_crypto::{ManifestFault, Verified, follow, key_hash, lineage, manifest_hash};
use posthouse_relay_store::durable::{make_folder, write_new};
use posthouse_spec::cbor::{List, Malformed, Text};
use posthouse_spec::limits::MAX_CIRCUITS;
use posthouse_spec::manifest::{MailbagOffer, Manifest, Node};
use posthouse_spec::{Domain, ManifestSeq, Millis, Signed};

use super::keys::{Keys, MANIFESTS, NODE_BACKDATE_MS, RetiringNode};

/// Validity of a node key in a manifest, milliseconds: ten years. A later manifest extends it.
const NODE_VALIDITY_MS: u64 = 10 * 365 * 24 * 60 * 60 * 1000;

/// The contents of a manifest apart from the keys.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Announcement {
    /// The relay's domain.
    pub domain: Domain,
    /// The multiaddresses of its node.
    pub addresses: Vec<String>,
    /// The relays through which it can be reached by circuit.
    pub circuits: Vec<Domain>,
    /// The holders of its mailbags, and the key for them.
    pub mailbags: Option<MailbagOffer>,
    /// The base URL for clients.
    pub client_url: String,
    /// The URLs of its TURN server.
    pub turn: Vec<String>,
}

impl Announcement {
    /// Extracts the contents of a manifest apart from the keys.
    #[must_use]
    pub fn of(manifest: &Manifest) -> Self {
        Self {
            domain: manifest.domain.clone(),
            addresses: manifest.addresses.iter().map(ToString::to_string).collect(),
            circuits: manifest.circuits.iter().flat_map(|through| through.iter()).cloned().collect(),
            mailbags: manifest.mailbags.clone(),
            client_url: manifest.client_url.to_string(),
            turn: manifest.turn.iter().flat_map(|urls| urls.iter()).map(ToString::to_string).collect(),
        }
    }
}

/// Why the relay has no usable manifest.
#[derive(Debug, thiserror::Error)]
pub enum ManifestError {
    /// A file of the chain cannot be read or written.
    #[error("{doing} {path}: {error}; check that the data folder belongs to you and has free space")]
    Io {
        /// The failed operation.
        doing: &'static str,
        /// The file.
        path: PathBuf,
        /// The error of the system.
        error: io::Error,
    },
    /// A manifest is invalid or belongs to another relay.
    #[error("{path} is invalid ({fault}); restore the data folder from a backup")]
    Fault {
        /// The file.
        path: PathBuf,
        /// The reason.
        fault: ManifestFault,
    },
    /// A file does not contain a signed manifest.
    #[error("{path} is damaged ({fault}); restore the data folder from a backup")]
    Damaged {
        /// The file.
        path: PathBuf,
        /// The reason.
        fault: Malformed,
    },
    /// The data folder belongs to another domain.
    #[error(
        "the data folder {data} belongs to the relay {found}, but the configuration says {wanted}; a relay \
         cannot be renamed: set domain = \"{found}\", or choose another data folder"
    )]
    OtherDomain {
        /// The folder.
        data: PathBuf,
        /// The domain of its manifests.
        found: Domain,
        /// The domain in the configuration.
        wanted: Domain,
    },
    /// The addresses or the URL are too long for a manifest.
    #[error("this relay's addresses do not fit into a manifest ({0}); announce fewer or shorter ones")]
    TooLong(Malformed),
}

/// Returns the newest manifest of a data folder, if there is one.
///
/// # Errors
/// The chain cannot be read or is invalid.
pub fn newest(data: &Path, domain: &Domain) -> Result<Option<Verified<Manifest>>, ManifestError> {
    let unreadable = |error| ManifestError::Io { doing: "reading", path: data.join(MANIFESTS), error };
    let Some(last) = positions(data).map_err(unreadable)?.pop_last() else { return Ok(None) };
    let path = file(data, last);
    let bytes = std::fs::read(&path).map_err(|error| ManifestError::Io {
        doing: "reading",
        path: path.clone(),
        error,
    })?;
    let signed: Signed<Manifest> = Signed::from_bytes(Bytes::from(bytes))
        .map_err(|fault| ManifestError::Damaged { path: path.clone(), fault })?;
    follow(domain, None, &signed).map(Some).map_err(|fault| match fault {
        ManifestFault::Domain { found, expected } => {
            ManifestError::OtherDomain { data: data.into(), found, wanted: expected }
        }
        fault => ManifestError::Fault { path, fault },
    })
}

/// Returns the domain to which the manifests of a folder belong, if it has any that can be read.
#[must_use]
pub fn domain_of(data: &Path) -> Option<Domain> {
    let any: Domain = "localhost".parse().ok()?;
    match newest(data, &any) {
        Ok(Some(_)) => Some(any),
        Err(ManifestError::OtherDomain { found, .. }) => Some(found),
        Ok(None) | Err(_) => None,
    }
}

/// Returns a manifest with the given keys and contents: the newest one of the folder, or a new one
/// that is appended to the chain.
///
/// # Errors
/// The chain cannot be read, is invalid, or cannot be written.
pub fn current(
    data: &Path,
    keys: &Keys,
    announcement: &Announcement,
    now: Millis,
) -> Result<Verified<Manifest>, ManifestError> {
    let last = newest(data, &announcement.domain)?;
    if let Some(last) = &last
        && is_current(last, keys, announcement, now)
    {
        return Ok(last.clone());
    }
    let next = compose(last.as_ref(), keys, announcement, now).map_err(ManifestError::TooLong)?;
    append(data, keys, last.as_ref(), &next)
}

fn append(
    data: &Path,
    keys: &Keys,
    last: Option<&Verified<Manifest>>,
    next: &Manifest,
) -> Result<Verified<Manifest>, ManifestError> {
    let signed = keys.root.key.sign(next);
    let path = file(data, next.seq);
    let checked = follow(&next.domain, last.map(Verified::signed), &signed)
        .map_err(|fault| ManifestError::Fault { path: path.clone(), fault })?;
    let write = |error| ManifestError::Io { doing: "writing", path: path.clone(), error };
    make_folder(&data.join(MANIFESTS)).map_err(write)?;
    write_new(&path, signed.as_bytes()).map_err(write)?;
    Ok(checked)
}

/// Updates the chain of a stopped relay after its keys have changed. Returns `None` if the relay
/// never served.
///
/// # Errors
/// The chain cannot be read, is invalid, or cannot be written.
pub fn update_stopped(
    data: &Path,
    domain: &Domain,
    keys: &Keys,
    now: Millis,
) -> Result<Option<Verified<Manifest>>, ManifestError> {
    let Some(last) = newest(data, domain)? else { return Ok(None) };
    current(data, keys, &Announcement::of(&last), now).map(Some)
}

/// Appends a manifest that follows all which the relay may have published after `last`, and has lost
/// in a restore. Its position is the number of seconds since 1970.
///
/// # Errors
/// The manifest cannot be written, or the keys do not continue the chain.
pub fn skip(
    data: &Path,
    keys: &Keys,
    last: &Verified<Manifest>,
    now: Millis,
) -> Result<Verified<Manifest>, ManifestError> {
    let next = compose(Some(last), keys, &Announcement::of(last), now).map_err(ManifestError::TooLong)?;
    let seq = next.seq.next().max(ManifestSeq(now.0 / 1000));
    append(data, keys, Some(last), &Manifest { seq, after: Some(last.seq), ..next })
}

/// Returns the positions of the manifests in a data folder.
pub(crate) fn positions(data: &Path) -> io::Result<BTreeSet<ManifestSeq>> {
    let entries = match std::fs::read_dir(data.join(MANIFESTS)) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(BTreeSet::new()),
        entries => entries?.filter_map(Result::ok),
    };
    Ok(entries
        .filter_map(|entry| entry.file_name().to_str()?.strip_suffix(".cose")?.parse().ok())
        .map(ManifestSeq)
        .collect())
}

/// Returns the path of the manifest at a position.
pub(crate) fn file(data: &Path, seq: ManifestSeq) -> PathBuf {
    data.join(MANIFESTS).join(format!("{:08}.cose", seq.0))
}

/// Checks whether a manifest has exactly these keys and contents, and is valid for long enough.
fn is_current(manifest: &Manifest, keys: &Keys, announcement: &Announcement, now: Millis) -> bool {
    let addresses: BTreeSet<&str> = manifest.addresses.iter().map(Text::as_str).collect();
    let wanted: BTreeSet<&str> = announcement.addresses.iter().map(String::as_str).collect();
    let retiring: Vec<Node> =
        manifest.nodes.iter().filter(|node| node.key != keys.node.public()).cloned().collect();
    manifest.root == keys.root.public()
        && manifest.next_root == key_hash(&keys.next_root.public())
        && manifest.ordering == keys.ordering.public()
        && retiring == retiring_nodes(keys, now)
        && manifest.lists_node(&keys.node.public(), now)
        && manifest.lists_node(&keys.node.public(), now.after(NODE_VALIDITY_MS / 2))
        && addresses == wanted
        && manifest.circuits.as_ref().map_or(&[][..], |through| &through[..]) == announcement.circuits
        && manifest.mailbags == announcement.mailbags
        && manifest.client_url.as_str() == announcement.client_url
        && Announcement::of(manifest).turn == announcement.turn
}

/// Returns the replaced node keys that are still valid.
fn retiring_nodes(keys: &Keys, now: Millis) -> Vec<Node> {
    let listed = |node: &&RetiringNode| now <= node.not_after;
    let node =
        |node: &RetiringNode| Node { key: node.key, not_before: node.not_before, not_after: node.not_after };
    keys.retiring.iter().filter(listed).map(node).collect()
}

fn compose(
    last: Option<&Verified<Manifest>>,
    keys: &Keys,
    announcement: &Announcement,
    now: Millis,
) -> Result<Manifest, Malformed> {
    // What the key signed since its creation stays valid in all later manifests.
    let since = keys.node.since.map_or(Millis(0), |since| since.min(now));
    let node = Node {
        key: keys.node.public(),
        not_before: Millis(since.0.saturating_sub(NODE_BACKDATE_MS)),
        not_after: now.after(NODE_VALIDITY_MS),
    };
    let nodes = std::iter::once(node).chain(retiring_nodes(keys, now)).collect();
    let addresses: Result<Vec<_>, _> = announcement.addresses.iter().map(Text::new).collect();
    let turn: Vec<_> = announcement.turn.iter().map(Text::new).collect::<Result<_, _>>()?;
    Ok(Manifest {
        domain: announcement.domain.clone(),
        seq: last.map_or(ManifestSeq(1), |last| last.seq.next()),
        previous: last.map(|last| manifest_hash(last.signed())),
        root: keys.root.public(),
        next_root: key_hash(&keys.next_root.public()),
        ordering: keys.ordering.public(),
        nodes: List::new(nodes)?,
        addresses: List::new(addresses?)?,
        client_url: Text::new(announcement.client_url.as_str())?,
        created: now,
        lineage: last.map(lineage),
        mailbags: announcement.mailbags.clone(),
        circuits: through(&announcement.circuits)?,
        after: None,
        turn: (!turn.is_empty()).then(|| List::new(turn)).transpose()?,
    })
}

/// Returns `None` for an empty list, so that the manifests of relays without circuits stay the same
/// as in earlier versions.
fn through(relays: &[Domain]) -> Result<Option<List<Domain, MAX_CIRCUITS>>, Malformed> {
    if relays.is_empty() { Ok(None) } else { List::new(relays.to_vec()).map(Some) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::identity::keys::Overlap;

    const NOW: Millis = Millis(1_800_000_000_000);

    fn announcement(port: u16) -> Announcement {
        Announcement {
            domain: "a.example".parse().unwrap(),
            addresses: vec![format!("/ip4/127.0.0.1/tcp/{port}")],
            circuits: Vec::new(),
            turn: Vec::new(),
            mailbags: None,
            client_url: "http://127.0.0.1:6480".into(),
        }
    }

    #[test]
    fn the_same_words_are_the_same_bytes_and_others_are_the_next_in_the_chain() {
        let folder = tempfile::tempdir().unwrap();
        let keys = Keys::generate(NOW, &mut rand::rng());
        let now = NOW;
        let first = current(folder.path(), &keys, &announcement(1), now).unwrap();
        assert_eq!((first.seq, first.lineage), (ManifestSeq(1), None));
        let again = current(folder.path(), &keys, &announcement(1), now.after(1000)).unwrap();
        assert_eq!(again.signed().as_bytes(), first.signed().as_bytes());
        let second = current(folder.path(), &keys, &announcement(2), now.after(2000)).unwrap();
        assert_eq!(second.seq, ManifestSeq(2));
        assert_eq!(second.previous, Some(manifest_hash(first.signed())));
        assert_eq!(second.lineage, Some(lineage(&first)));
        assert!(follow(&"a.example".parse().unwrap(), Some(first.signed()), second.signed()).is_ok());
    }

    #[test]
    fn signatures_of_a_node_key_stay_valid_in_later_manifests() {
        let folder = tempfile::tempdir().unwrap();
        let mut keys = Keys::generate(NOW, &mut rand::rng());
        let later = NOW.after(30 * NODE_BACKDATE_MS);
        current(folder.path(), &keys, &announcement(1), NOW).unwrap();
        let moved = current(folder.path(), &keys, &announcement(2), later).unwrap();
        assert!(moved.lists_node(&keys.node.public(), NOW));
        // A key without a known creation time, and one that was created while the clock was ahead.
        for since in [None, Some(later.after(NODE_BACKDATE_MS))] {
            keys.node.since = since;
            let moved = current(folder.path(), &keys, &announcement(since.is_some().into()), later).unwrap();
            assert!(moved.lists_node(&keys.node.public(), later));
        }
    }

    #[test]
    fn a_folder_of_another_domain_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let keys = Keys::generate(NOW, &mut rand::rng());
        current(folder.path(), &keys, &announcement(1), NOW).unwrap();
        let other = Announcement { domain: "b.example".parse().unwrap(), ..announcement(1) };
        let error = current(folder.path(), &keys, &other, NOW).unwrap_err();
        assert!(matches!(error, ManifestError::OtherDomain { .. }), "{error}");
    }

    /// Replaces all keys several times and checks the chain after each step.
    #[test]
    fn every_replaced_key_is_the_next_link_of_the_chain() {
        let folder = tempfile::tempdir().unwrap();
        let (rng, domain) = (&mut rand::rng(), "a.example".parse().unwrap());
        let mut keys = Keys::generate(NOW, rng);
        let mut last = current(folder.path(), &keys, &announcement(1), NOW).unwrap();
        let first = lineage(&last);
        for step in 1..9_u64 {
            let now = NOW.after(step * 1000);
            match step % 4 {
                0 => keys.rotate_node(now, Overlap::None, rng),
                1 => keys.rotate_node(now, Overlap::Week, rng),
                2 => keys.rotate_ordering(now, rng),
                _ => keys.rotate_root(now, rng),
            }
            // Whether the manifest is written before a crash or after it, the next start returns
            // the same.
            let next = update_stopped(folder.path(), &domain, &keys, now).unwrap().unwrap();
            let again = current(folder.path(), &keys, &announcement(1), now.after(1)).unwrap();
            assert_eq!(next.signed().as_bytes(), again.signed().as_bytes());
            assert_eq!((next.seq, lineage(&next)), (last.seq.next(), first));
            assert!(next.lists_node(&keys.node.public(), now));
            assert!(follow(&domain, Some(last.signed()), next.signed()).is_ok());
            last = next;
        }
    }

    #[test]
    fn a_node_key_that_was_replaced_is_listed_until_its_time_is_over() {
        let folder = tempfile::tempdir().unwrap();
        let rng = &mut rand::rng();
        let mut keys = Keys::generate(NOW, rng);
        let old = keys.node.public();
        current(folder.path(), &keys, &announcement(1), NOW).unwrap();
        keys.rotate_node(NOW, Overlap::Week, rng);
        let both = current(folder.path(), &keys, &announcement(1), NOW).unwrap();
        let over = keys.retiring[0].not_after.after(1);
        assert!(both.lists_node(&old, NOW) && !both.lists_node(&old, over));
        let one = current(folder.path(), &keys, &announcement(1), over).unwrap();
        assert_eq!((one.seq, one.nodes.len()), (both.seq.next(), 1));
    }

    #[test]
    fn a_folder_that_never_served_has_nothing_to_settle() {
        let folder = tempfile::tempdir().unwrap();
        let keys = Keys::generate(NOW, &mut rand::rng());
        assert!(update_stopped(folder.path(), &"a.example".parse().unwrap(), &keys, NOW).unwrap().is_none());
    }
}
