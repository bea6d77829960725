//! Checks whether a reported manifest belongs to the relay that a domain publishes. Neither the
//! domain nor this account's relay answers here.

use posthouse_crypto::{SigningKey, Verified, follow, key_hash, lineage, manifest_hash};
use posthouse_spec::cbor::{List, Text};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::{Domain, Lineage, ManifestHash, ManifestSeq, Millis};

use super::world::World;
use crate::connection::Domains;
use crate::identity::first_contact;

fn domain() -> Domain {
    "b.localhost".parse().expect("a domain")
}

fn key() -> SigningKey {
    SigningKey::generate(&mut rand::rng())
}

/// Signs a manifest with `root` that announces `next`. `place` contains the hashes that a later
/// manifest names.
fn manifest(
    root: &SigningKey,
    next: &SigningKey,
    seq: u64,
    place: Option<(ManifestHash, Lineage)>,
) -> Verified<Manifest> {
    let signed = root.sign(&Manifest {
        domain: domain(),
        seq: ManifestSeq(seq),
        previous: place.map(|(previous, _)| previous),
        root: root.public(),
        next_root: key_hash(&next.public()),
        ordering: key().public(),
        nodes: List::default(),
        addresses: List::default(),
        client_url: Text::clipped("http://127.0.0.1:1"),
        created: Millis(1),
        lineage: place.map(|(_, lineage)| lineage),
        mailbags: None,
        circuits: None,
        after: None,
        turn: None,
    });
    follow(&domain(), None, &signed).expect("it holds by itself")
}

/// Returns the successor of a manifest.
fn after(before: &Verified<Manifest>, root: &SigningKey, next: &SigningKey) -> Verified<Manifest> {
    let place = (manifest_hash(before.signed()), lineage(before));
    manifest(root, next, before.seq.0 + 1, Some(place))
}

#[tokio::test]
async fn only_what_the_published_manifest_leads_to_belongs_to_it() {
    let alice = World::new().person("alice").await;
    let folder = tempfile::tempdir().expect("a folder");
    let places = folder.path().join("places.toml");
    std::fs::write(&places, "\"b.localhost\" = \"http://127.0.0.1:1\"").expect("written");
    let site = Domains::new(true, Some(places)).site(&domain()).await.expect("readable").expect("named");
    let (one, two, three, thief) = (key(), key(), key(), key());
    let first = manifest(&one, &two, 1, None);
    let second = after(&first, &one, &two);
    let third = after(&second, &two, &three);
    let fourth = after(&third, &two, &three);

    let copied = (manifest_hash(first.signed()), lineage(&first));
    let cases = [
        ("the same", &first, first.clone(), true),
        ("newer, by the same root", &first, second.clone(), true),
        ("older, by the same root", &second, first.clone(), true),
        ("newer, by the root that was announced", &second, third, true),
        ("another relay", &first, manifest(&thief, &one, 1, None), false),
        ("newer, with a copied lineage", &first, manifest(&thief, &one, 9, Some(copied)), false),
        (
            "older, announcing the root that is published",
            &fourth,
            manifest(&thief, &two, 2, Some(copied)),
            false,
        ),
        ("of one position, with a copied lineage", &second, manifest(&thief, &two, 2, Some(copied)), false),
    ];
    for (what, published, told, belongs) in cases {
        let tied =
            first_contact::check_same_relay(alice.context(), &site, published, &told).await.expect("judged");
        assert_eq!(tied.is_ok(), belongs, "{what}: {tied:?}");
    }
}

#[tokio::test]
async fn a_domain_is_asked_only_where_that_is_safe_and_wanted() {
    let other: Domain = "b.example".parse().expect("a domain");
    assert!(Domains::new(false, None).site(&other).await.expect("off").is_none());
    // Anybody can write a loopback name, so port 443 of this machine proves nothing.
    assert!(Domains::new(true, None).site(&domain()).await.expect("a loopback name").is_none());
    let missing = Domains::new(true, Some("/no/such/file.toml".into())).site(&other).await;
    assert!(missing.is_err_and(|why| why.contains("/no/such/file.toml")));
}
