//! Consequences for a relay that breaks rules: it is reported, slowed, cut off for a time, and then
//! admitted again.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use posthouse_federation::conduct::{FIRST_CUT_MS, SLOW_MS};
use posthouse_federation::{ConductStatus, PeerLimits, Treatment};
use posthouse_spec::envelope::LaneClass;
use posthouse_spec::peer::hello::{HelloResponse, PeerRule};
use posthouse_spec::peer::{
    KeysRequest, KeysResponse, MailbagRequest, MailbagResponse, hello, keys, mailbag,
};
use posthouse_spec::{AccountId, LaneSeq, Millis};

use crate::common::{Attacker, Relay, TestNetwork, frame, soon, wall_clock};

/// Gives the relay a clock that the test can advance.
fn turned(relay: &mut Relay) -> Arc<AtomicU64> {
    let ahead = Arc::new(AtomicU64::new(0));
    let by = Arc::clone(&ahead);
    relay.clock = Arc::new(move || wall_clock().after(by.load(Ordering::Relaxed)));
    ahead
}

fn conduct(of: &Relay, domain: &str) -> Option<ConductStatus> {
    of.federation().peers().into_iter().find(|peer| peer.domain.as_str() == domain)?.conduct
}

/// Waits until the treatment of `domain` by `of` matches `so`.
async fn treated(of: &Relay, domain: &str, so: impl Fn(Treatment) -> bool) {
    soon("the treatment", async {
        while !conduct(of, domain).is_some_and(|conduct| so(conduct.treatment)) {
            tokio::task::yield_now().await;
        }
    })
    .await;
}

/// Waits until the other side has closed the connection.
async fn closed(evil: &Attacker) {
    soon("the connection's end", async {
        loop {
            let mut control = evil.control.clone();
            let opening = control.open_stream(evil.target, libp2p::StreamProtocol::new(keys::PROTOCOL));
            match opening.await {
                Err(_) => return,
                Ok(stream) => drop(stream),
            }
        }
    })
    .await;
}

async fn hello_rule(evil: &Attacker, at: Millis) -> Result<(), (PeerRule, String)> {
    let mut hello = evil.hello_frame();
    hello.now = at;
    match evil.exchange::<HelloResponse>(hello::PROTOCOL, &frame(&hello)).await {
        HelloResponse::Hello(_) => Ok(()),
        HelloResponse::Refused(refusal) => Err((refusal.rule, refusal.detail.to_string())),
    }
}

#[tokio::test]
async fn a_relay_that_goes_on_is_slowed_then_cut_off_and_let_back() {
    let network = TestNetwork::new().await;
    let mut a = Relay::new(&network, "a.localhost", 1);
    let ahead = turned(&mut a);
    let mut b = Relay::new(&network, "b.localhost", 2);
    a.start(&network).await;
    b.start(&network).await;
    let evil = Attacker::new(&network, &a, "quic-v1").await;
    evil.hello().await;
    let forged = evil.envelope(|e| e.origin = "b.localhost".parse().expect("a domain"));
    assert_eq!(evil.lane(std::slice::from_ref(&forged)).await.rule, PeerRule::ForgedOrigin);
    treated(&a, "evil.localhost", |t| t == Treatment::Slowed(SLOW_MS)).await;
    for _ in 0..2 {
        assert_eq!(
            evil.lane(std::slice::from_ref(&forged)).await.rule,
            PeerRule::ForgedOrigin,
            "slowed, but still refused with the rule"
        );
    }
    // After the fourth violation the connection is closed, and the refusal may be lost.
    let _ = tokio::time::timeout(crate::common::PATIENCE, evil.try_lane(&[forged])).await;
    treated(&a, "evil.localhost", |t| matches!(t, Treatment::CutOff(_))).await;
    closed(&evil).await;
    let known = conduct(&a, "evil.localhost").expect("it is remembered");
    assert_eq!(known.broken, [(PeerRule::ForgedOrigin, 4)]);

    // A new connection is refused, too, and the refusal contains the remaining time.
    let again = Attacker::new(&network, &a, "tcp").await;
    let (rule, detail) = hello_rule(&again, (a.clock)()).await.expect_err("it is cut off");
    assert_eq!(rule, PeerRule::CutOff);
    assert!(detail.contains("again in"), "{detail}");
    // This relay does not dial the other one either, and honest relays are not affected.
    a.post(&again.relay, "what waits, waits");
    b.post(&a, "as ever");
    a.receives(1).await;

    ahead.store(FIRST_CUT_MS, Ordering::Relaxed);
    treated(&a, "evil.localhost", |t| t == Treatment::Normal).await;
    let mut back = Attacker::new(&network, &a, "quic-v1").await;
    back.relay.last = evil.relay.last.clone();
    hello_rule(&back, (a.clock)()).await.expect("it is let back");
    a.stop().await;
    b.stop().await;
}

#[tokio::test]
async fn the_operator_may_forgive() {
    let network = TestNetwork::new().await;
    let mut a = Relay::new(&network, "a.localhost", 1);
    a.start(&network).await;
    let evil = Attacker::new(&network, &a, "tcp").await;
    evil.hello().await;
    let stolen = evil.envelope(|e| e.destination = "b.localhost".parse().expect("a domain"));
    for _ in 0..3 {
        assert_eq!(evil.lane(std::slice::from_ref(&stolen)).await.rule, PeerRule::WrongDestination);
    }
    treated(&a, "evil.localhost", |t| t == Treatment::Slowed(SLOW_MS)).await;
    assert!(a.federation().pardon(&evil.relay.domain));
    assert_eq!(conduct(&a, "evil.localhost").map(|known| known.treatment), Some(Treatment::Normal));
    assert!(!a.federation().pardon(&"b.localhost".parse().expect("a domain")), "it has done nothing");
    a.stop().await;
}

#[tokio::test]
async fn too_many_questions_are_refused_and_an_old_relay_is_told_in_words_that_it_knows() {
    let network = TestNetwork::new().await;
    let mut a = Relay::new(&network, "a.localhost", 1);
    a.limits = PeerLimits { requests_per_second: 5, ..PeerLimits::default() };
    a.start(&network).await;
    for (name, version, rule) in
        [("new.localhost", 2, PeerRule::TooFast), ("old.localhost", 1, PeerRule::Unavailable)]
    {
        let evil = Attacker::named(&network, &a, "quic-v1", name).await;
        let mut hello = evil.hello_frame();
        (hello.min_version, hello.max_version) = (1, version);
        let heard = evil.exchange::<HelloResponse>(hello::PROTOCOL, &frame(&hello)).await;
        assert!(matches!(heard, HelloResponse::Hello(_)), "{heard:?}");
        let question = frame(&KeysRequest::Chain(AccountId::new([1; 32])));
        let ask = || evil.exchange::<KeysResponse>(keys::PROTOCOL, &question);
        for _ in 0..10 {
            let answer = ask().await;
            assert!(
                matches!(
                    answer,
                    KeysResponse::KeyPackages(_) | KeysResponse::Refused(_) | KeysResponse::Chain(_)
                ),
                "{answer:?}"
            );
        }
        // Twenty more requests may wait, which is more than an honest relay sends at once.
        let answers = futures::future::join_all((0..31).map(|_| ask())).await;
        let refused = answers.into_iter().filter_map(|answer| match answer {
            KeysResponse::Rejected(refusal) => Some(refusal.rule),
            _ => None,
        });
        let refused: Vec<PeerRule> = refused.collect();
        assert!(!refused.is_empty(), "31 were asked, and 20 may wait");
        assert!(refused.iter().all(|told| *told == rule), "{refused:?}");
        let known = conduct(&a, name).expect("it is remembered");
        assert!(known.broken.iter().any(|(rule, _)| *rule == PeerRule::TooFast), "{known:?}");
    }
    a.stop().await;
}

#[tokio::test]
async fn a_lane_that_brings_too_much_is_read_later_and_loses_nothing() {
    let network = TestNetwork::new().await;
    let mut a = Relay::new(&network, "a.localhost", 1);
    a.limits = PeerLimits { messages_per_second: 250, ..PeerLimits::default() };
    let mut b = Relay::new(&network, "b.localhost", 2);
    // Large enough to need many envelopes, because an envelope is charged after it has arrived.
    let message = |n: usize| format!("message {n}{}", ".".repeat(2_000));
    for n in 0..1_500 {
        b.post(&a, &message(n));
    }
    a.start(&network).await;
    b.start(&network).await;
    a.receives(1).await;
    b.post_on(LaneClass::Control, &a, "a commit");
    let texts = a.receives(1_501).await;
    assert!(texts.last().is_some_and(|last| *last == message(1_499)), "a commit overtakes what waits");
    let messages: Vec<&String> = texts.iter().filter(|text| text.starts_with("message")).collect();
    assert!(messages.iter().enumerate().all(|(n, text)| **text == message(n)));
    assert!(conduct(&a, "b.localhost").is_none(), "that broke no rule");
    a.stop().await;
    b.stop().await;
}

#[tokio::test]
async fn hellos_without_end_are_refused() {
    let network = TestNetwork::new().await;
    let mut a = Relay::new(&network, "a.localhost", 1);
    // The clock is stopped, so the test does not depend on the speed of the machine.
    let now = wall_clock();
    a.clock = Arc::new(move || now);
    a.start(&network).await;
    let evil = Attacker::new(&network, &a, "quic-v1").await;
    let mut heard = 0;
    let refused = loop {
        match hello_rule(&evil, now).await {
            Ok(()) => heard += 1,
            Err((rule, _)) => break rule,
        }
    };
    assert_eq!((heard, refused), (30, PeerRule::TooFast));
    // An excess hello is refused before anything in it is checked.
    assert_eq!(hello_rule(&evil, Millis(0)).await.map_err(|(rule, _)| rule), Err(PeerRule::TooFast));
    a.stop().await;
}

#[tokio::test]
async fn a_stranger_that_breaks_rules_loses_its_connection() {
    let network = TestNetwork::new().await;
    let mut a = Relay::new(&network, "a.localhost", 1);
    a.start(&network).await;
    let evil = Attacker::new(&network, &a, "tcp").await;
    let question = frame(&MailbagRequest::List(1));
    for _ in 0..20 {
        let asking = evil.try_exchange::<MailbagResponse>(mailbag::PROTOCOL, &question);
        match tokio::time::timeout(crate::common::PATIENCE, asking).await {
            Ok(Some(MailbagResponse::Rejected(refusal))) => assert_eq!(refusal.rule, PeerRule::NoHello),
            Ok(None) => break,
            other => panic!("{other:?}"),
        }
    }
    closed(&evil).await;
    assert!(conduct(&a, "evil.localhost").is_none(), "without a hello its domain is unknown");
    a.stop().await;
}

#[tokio::test]
async fn a_gap_is_no_crime() {
    let network = TestNetwork::new().await;
    let mut a = Relay::new(&network, "a.localhost", 1);
    a.start(&network).await;
    let evil = Attacker::new(&network, &a, "quic-v1").await;
    evil.hello().await;
    let ahead = evil.envelope(|e| e.first = LaneSeq(7));
    for _ in 0..4 {
        assert_eq!(evil.lane(std::slice::from_ref(&ahead)).await.rule, PeerRule::Gap);
    }
    assert_eq!(conduct(&a, "evil.localhost").map(|known| known.treatment), Some(Treatment::Normal));
    a.stop().await;
}
