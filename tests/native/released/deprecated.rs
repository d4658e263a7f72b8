//! The items in each crate's `deprecated` module still work at their released paths.
//! `cargo xtask test semver` checks that none is missing.
#![allow(deprecated, reason = "the subject of this test")]

use dynamo_core::node::sync;
use dynamo_core::{ClientId, Endpoint, EngineKind, Key, NodeId};
use dynamo_scene::inspect::descent::Descent;
use dynamo_scene::ladder::{HEAD, Source, USUAL, Window, ladder};
use dynamo_scene::layout::{CENTRE, polar};
use dynamo_scene::{Letters, cost, history, knife, latest, rail, words};
use dynamo_sim::tally::{Counter, Tallies};
use dynamo_sim::{Moment, Run, Time};

/// Both sides of a partition accept a put, and a get between the two misses the first.
const SCRIPT: &str = "dynamo 1\nsetup nodes=5 n=3 r=1 w=1 seed=7\nat 0s cut n1 n2 from n3 n4 n5\n\
    at 1s c1 put cart a via n1\nat 2s c2 get cart via n4\nat 3s c2 put cart b via n4\nuntil 4s\n";

#[test]
fn deprecated_items_still_work() {
    assert_eq!(dynamo_words::form::N_IS, "N = ");
    assert!(dynamo_words::file::perhaps_saved("run.txt").starts_with("The download of run.txt"));
    assert_eq!(dynamo_words::why::is_stored("c1.1"), "Put c1.1");
    assert_eq!(dynamo_words::reason::FORGED, dynamo_words::cause::FORGED.to_string());
    let run = Run::new(SCRIPT.parse().unwrap());
    let (trace, key) = (run.trace(), Key::new("cart").unwrap());
    let view = run.view_at(Moment::at(Time(4_000_000)));

    assert_eq!(sync::PATIENCE, sync::PEER_TIMEOUT);
    assert_eq!(dynamo_words::compare::with("A"), "Compare with “A”");
    assert!(dynamo_words::root_cause::without_ring("n2").starts_with("n2 was wiped"));
    assert!(dynamo_words::mismatch::client_timeout(1, 2, 3).ends_with("client-timeout=3."));
    assert_eq!(dynamo_words::settings::strategy_under_way("it"), "In progress: it.");
    assert_eq!(dynamo_words::new_run::MORE, "More settings");
    assert_eq!(dynamo_words::node_card::share(19, 9), "19.9% of the ring");
    assert_eq!(dynamo_words::client_card::saw("B"), "covers B");
    assert_eq!(dynamo_words::eyes::SEE_AS, "Show its local view");
    assert_eq!(dynamo_words::faults::PROCESSES, "Processes");
    assert_eq!(dynamo_words::document::LANGUAGE, "en");
    assert_eq!(dynamo_words::play::stored("8 ms"), "Put succeeded in 8 ms.");
    assert!(dynamo_words::controls::blocked("It", "n3").starts_with("It is waiting for n3"));
    let labelled = dynamo_lab::shrink::label(run.script().clone(), "quorum", "Title".into());
    assert_eq!(labelled.title(), Some("Title"));

    let mut tallies = Tallies::default();
    tallies.read_on(trace);
    assert_eq!([Counter::Ok, Counter::Stale].map(|it| tallies.at(it, trace.len())), [3, 1]);
    let replica = view.primaries(&key)[0];
    assert_eq!(view.trees(replica).iter().map(|tree| tree.keys).sum::<usize>(), 1);

    let descent = Descent::to(&view, [replica; 2], &key);
    assert_eq!(descent.keys.iter().map(|(key, _)| key).collect::<Vec<_>>(), [&key]);
    let siblings = rail::rail(&history::History::of(trace, &view, &key, 9));
    assert_eq!((siblings.rows.len(), siblings.tracks), (2, 1));
    assert_eq!(cost::percentiles(&view, cost::Sort::Puts).map(|it| it.ended), Some(2));
    assert!(knife(&view, polar(0.3, 300.0), CENTRE.shifted(0.0, 300.0)).is_some());
    assert!(latest(trace, &view).is_some());
    assert_eq!(words::Tone::Good.sign(), "✓");

    let letters = &Letters::of(&view, Some(&key));
    let engine = EngineKind::Memory;
    let source = Source { trace, lives: &[], engine, letters, pick: None, because: &[] };
    let window = Window {
        top: Time(1_000_000),
        above: 0.0,
        level: USUAL,
        width: 900.0,
        height: 600.0,
        lines: vec![Endpoint::Client(ClientId(1)), Endpoint::Node(NodeId(1))],
        with_background: false,
    };
    let drawn = ladder(&source, &window);
    assert_eq!(drawn.time(HEAD), window.top);
    assert!(drawn.items.iter().any(|item| item.id.starts_with("rung.")));
    assert!(window.scrolled(&source, 300.0).top > window.top);
}
