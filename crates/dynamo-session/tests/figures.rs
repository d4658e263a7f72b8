//! The message diagram and the Merkle search show what happened, and any message can be dropped.
#![cfg(not(target_arch = "wasm32"))]

mod stage;

use dynamo_analysis::inspect::exchange::Exchange;
use dynamo_analysis::inspect::search::Search;
use dynamo_analysis::pick::Pick;
use dynamo_core::{Duration, Fact};
use dynamo_explain::phrases::Names;
use dynamo_explain::source::Source;
use dynamo_scene::search;
use dynamo_scene::sequence_diagram::{Context, Events, Page, Scope};
use dynamo_scene::shape::Shape;
use dynamo_scene::svg::Picture;
use dynamo_session::session::{Action, Jump, Navigate, Session, UserInput};
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Script, Time, TraceEvent};
use dynamo_testkit::basket;

const HANDOFF: &str = "dynamo 1\nsetup nodes=5 seed=7 positions=even latency=constant-4ms anti-entropy=off\n\
    at 100ms c1 put basket milk via n1\nat 200ms c2 put other x via n1\nat 500ms crash n3\n\
    at 1s c1 put basket tea via n1\nat 2s restart n3\nat 2001ms c2 get basket via n3 r=1\nuntil 6s\n";
const END: Moment = Moment { time: Time(6_000_000), after: 0 };

fn page(shared: &SharedRun, now: Moment, records: usize, size: (f64, f64)) -> Page {
    let (run, key) = (shared.get(), basket());
    let (view, letters) = (run.view_at(now), &shared.index().letters(Some(&key)));
    let source = &Source {
        trace: run.trace(),
        lives: &[],
        engine: view.engine,
        letters,
        pick: None,
        because: &[],
    };
    let (names, events) = (Names::default(), shared.events_at(now));
    let context =
        Context { source, names, view: Some(&view), key: Some(&key), events, flag: &|_| None };
    Events::read(source, Scope::Key, None, 0..run.trace().len()).page(
        &context,
        records.min(events),
        size,
    )
}

/// The texts of a picture, all of whose plates must be inside it.
fn texts(picture: &Picture) -> String {
    for item in &picture.items {
        if let Shape::Rectangle { at, width, height, .. } = item.shape {
            let is_inside = (width / 2.0..=picture.width - width / 2.0).contains(&at.x);
            assert!(is_inside && at.y + height / 2.0 <= picture.height, "{item:?}");
        }
    }
    picture.items.iter().filter_map(|it| it.shape.text()).collect::<Vec<_>>().join("|")
}

fn messages(run: &SharedRun) -> Vec<EventId> {
    let run = run.get();
    let is_ours =
        |id: &EventId| run.trace().message(*id).is_some_and(|it| it.1.key() == Some(&basket()));
    run.trace().iter().map(|it| it.0).filter(is_ours).collect()
}

#[test]
fn a_short_run_is_one_page_with_its_quorums_and_without_its_future() {
    let run = SharedRun::play(HANDOFF.parse().unwrap());
    let whole = page(&run, END, usize::MAX, (900.0, 560.0));
    let all = texts(&whole.picture);
    assert_eq!(whole.beyond, [None, None]);
    for text in ["put B", "W = 2: n1, n2", "R = 1: n3", "get → A", "hint for n3", "down"] {
        assert!(all.contains(text), "{text} in {all}");
    }
    let early = texts(&page(&run, Moment::at(Time(900_000)), usize::MAX, (900.0, 560.0)).picture);
    assert!(early.contains("put A") && !early.contains('B'), "{early}");
}

#[test]
fn in_a_column_no_label_of_a_request_or_a_quorum_reaches_the_next_lane() {
    let run = SharedRun::play(HANDOFF.parse().unwrap());
    let items = page(&run, END, usize::MAX, (340.0, 2_000.0)).picture.items;
    let lanes = items.iter().filter(|item| item.class == "lifeline").count();
    let labels = items.iter().filter(|it| it.class.contains("span") || it.class.contains("met"));
    assert!(lanes == 6 && labels.clone().count() > 12);
    for label in labels {
        if let Shape::Rectangle { width, .. } = label.shape {
            assert!(width < 1.25 * 340.0 / 6.0, "{label:?}");
        }
    }
    assert!(items.iter().any(|item| item.title.as_deref() == Some("W = 2: n1, n2")));
}

#[test]
fn the_pages_have_exactly_the_messages_of_the_key() {
    let run = SharedRun::play(HANDOFF.parse().unwrap());
    for size in [(300.0, 240.0), (360.0, 420.0), (560.0, 340.0)] {
        let (mut next, mut drawn) = (Some(usize::MAX), Vec::new());
        while let Some(records) = next {
            let page = page(&run, END, records, size);
            next = page.beyond[0].map(|it| it.0 as usize + 1);
            drawn.extend(page.things.into_iter().filter_map(|it| it.pick));
        }
        drawn.retain(|it| matches!(it, Pick::Message(_)));
        drawn.sort();
        drawn.dedup();
        assert_eq!(drawn, messages(&run).into_iter().map(Pick::Message).collect::<Vec<_>>());
    }
}

#[test]
fn any_past_message_can_be_dropped_or_delayed_and_undo_returns() {
    let script: Script = HANDOFF.parse().unwrap();
    let before = Session::default()
        .reduce(Navigate::Open(Box::new(script.into())))
        .reduce(Jump::PauseAt(END));
    for id in messages(&before.document.run) {
        let name = before.document.run.get().trace().message(id).unwrap().0.clone();
        let fate = |it: &Session| {
            let run = it.document.run.get();
            let is_it =
                |sent| sent >= id && run.trace().message(sent).is_some_and(|it| *it.0 == name);
            let mut fates = run.trace().iter().filter_map(|(_, record)| match record.event {
                TraceEvent::MessageArrived { sent } if is_it(sent) => {
                    Some(Some(record.moment.time))
                }
                TraceEvent::MessageLost { sent, .. } if is_it(sent) => Some(None),
                _ => None,
            });
            fates.next().unwrap()
        };
        for delay in [None, Some(Duration::millis(50))] {
            let after = before.reduce(Action::Now(UserInput::WhatIf(id, delay)));
            assert_eq!(fate(&after), fate(&before).zip(delay).map(|(at, by)| at + by), "{name}");
            if fate(&before).is_none() {
                continue;
            }
            assert!(after.document.run.get().script().to_string().parse::<Script>().is_ok());
            assert!(after.player.is_playing() && after.player.stop().unwrap().end >= END);
            let view = after.document.run.get().view_at(END);
            assert!(view.links.are_well() && view.requests.len() == 4, "{name}");
            assert_eq!(after.reduce(Action::Undo).document.tree, before.document.tree);
        }
    }
}

#[test]
fn a_deep_search_keeps_the_path_to_each_stale_key() {
    let script = "dynamo 1\nsetup nodes=2 n=2 r=1 w=1 seed=7 partitions=2 disk-write=100us anti-entropy=off\n\
        at 0s workload clients=1 rate=1000 reads=0 keys=1000 skew=0 length=1s\nat 2s crash n2\n\
        at 2s workload clients=1 rate=100 reads=0 keys=1000 skew=0 length=100ms\n\
        at 4s restart n2\nat 5s repair n2\nuntil 6s\n";
    let shared = SharedRun::play(script.parse().unwrap());
    let (run, index) = (shared.get(), shared.index());
    let (trace, view, nodes) = (run.trace(), run.view_at(END), index.steps.repairs()[0].nodes);
    let exchange = Exchange::last(trace, &index.exchanges[..1], trace.len(), nodes);
    let repaired = trace.iter().filter_map(|(_, it)| match &it.event {
        TraceEvent::Noted { fact: Fact::KeyRepaired { key, .. }, .. } => Some(key),
        _ => None,
    });
    let (repaired, mut depth) = (repaired.collect::<Vec<_>>(), 0);
    for key in &repaired {
        let search = Search::of(&run, &view, nodes, exchange.clone(), key);
        depth = depth.max(search.levels.len());
        for (keys, differs) in search.levels.iter().flat_map(|it| &it.cells) {
            assert_eq!(*differs, keys.iter().any(|it| repaired.contains(&it)));
        }
        let all = texts(&search::picture(&search, trace, &view, trace.len(), (360.0, 320.0)));
        assert!(all.starts_with(&format!("{} stale keys", repaired.len())), "{all}");
        assert!(all.contains(&format!("{key} ≠")) && all.contains("repaired"), "{all}");
    }
    assert_eq!(depth, 3);
}
