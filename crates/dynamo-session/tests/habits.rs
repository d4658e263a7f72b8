//! What users take for granted: their run and their values stay, and a healthy cluster is healthy.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_analysis::network::reaches;
use dynamo_core::{ClientId, Fact, Key};
use dynamo_explain::steps::noted;
use dynamo_session::commands::presets::Preset;
use dynamo_session::commands::proposal;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::{Action, Navigate, Session, Stored, Touring, Transport};
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::examples::RUNS;
use dynamo_sim::{Moment, Run, Script, Setup};

use crate::integration::driver::{after, submitted, view};

fn act(session: &Session, line: &str) -> Session {
    after(session, submitted(line))
}

fn run_of(lines: &[&str]) -> Session {
    lines.iter().fold(Session::default(), |it, line| act(&it, line))
}

fn state(session: &Session) -> (String, Moment, Option<Key>) {
    let script = session.document.run.get().script().to_string();
    (script, session.playhead(), session.selection.focus.clone())
}

fn detours() -> [Action; 5] {
    let lesson = dynamo_lessons::named("n-r-and-w").expect("a lesson").expect("a valid one");
    [
        Action::Navigate(Navigate::Study(Box::new(Study::new(None, lesson)), 1)),
        Action::Navigate(Navigate::Open(Box::new(RUNS[0].script().parse().expect("an example")))),
        Action::Navigate(Navigate::Open(Box::new(
            "dynamo 1\nsetup nodes=3\n".parse().expect("a script"),
        ))),
        Action::Touring(Touring::Chapter(Chapter::Scaling)),
        Action::Navigate(Navigate::OpenLink(Box::new(run_of(&["crash n1"]).link()))),
    ]
}

#[test]
#[ignore = "slow"]
fn free_play_resumes_the_users_run_after_any_detours() {
    let own = run_of(&["c1 put name Alice", "crash n4"]);
    for first in detours() {
        for second in detours() {
            let away = act(&own.reduce(first.clone()), "crash n2").reduce(second);
            assert!(!away.is_own());
            let back = away.reduce(Navigate::FreePlay);
            assert_eq!(state(&back), state(&own));
            assert!(back.mode() == own.mode() && back.is_own() && back.document.study().is_none());
            assert_eq!(state(&back.reduce(Action::Undo)), state(&away));
        }
    }
    let [lesson, ..] = detours();
    assert_eq!(state(&own.reduce(lesson).reduce(Action::Read(Reader::Leaves))), state(&own));
}

#[test]
fn reset_starts_free_play_again_and_is_undone() {
    let own = run_of(&["c1 put name Alice"]);
    let [_, example, ..] = detours();
    for start in [own.clone(), own.reduce(example)] {
        let reset = start.reduce(Navigate::Reset);
        assert!(reset.document.tree.trunk().lines.is_empty());
        assert_eq!(state(&reset.reduce(Navigate::FreePlay)), state(&reset));
        assert_eq!(state(&reset.reduce(Action::Undo).reduce(Navigate::FreePlay)), state(&own));
    }
}

#[test]
fn returning_to_an_earlier_run_keeps_later_work_on_the_users_own() {
    let [_, example, ..] = detours();
    let visited = act(&Session::default().reduce(example), "crash n2");
    let own = act(&visited.reduce(Navigate::FreePlay), "c1 put name Alice");
    let again = own.reduce(Navigate::Revisit(visited.handle()));
    assert_eq!(state(&again), state(&visited));
    assert_eq!(state(&again.reduce(Navigate::FreePlay)), state(&own));
}

#[test]
fn a_stored_run_is_resumed_at_the_result_of_its_last_action() {
    let put = Action::in_turn("c1 put name Alice".parse::<dynamo_sim::Command>().expect("a put"));
    let stored = Session::default().reduce(put.clone()).autosave().to_string();
    let [lesson, ..] = detours();
    let page = Session::default()
        .begun_by(lesson)
        .reduce(Stored::OwnRun(Box::new(stored.parse().expect("a run"))));
    assert_eq!(state(&page.reduce(Navigate::FreePlay)), state(&after(&Session::default(), put)));
}

#[test]
fn only_shopping_lists_are_extended() {
    let key = Key::new("basket").expect("a key");
    for (value, next) in [("milk", "milk, tea"), ("Alice", "Alice"), ("{'a': 1}", "{'a': 1}")] {
        let session = run_of(&[&format!("c1 put basket \"{value}\"")]);
        assert_eq!(proposal::value(&view(&session), &key, ClientId(1)), next);
    }
}

/// The lessons that keep the default latency.
const DEFAULT_LATENCY: [&str; 2] = ["gossip", "who-seems-down-and-to-whom"];

fn with_traffic(setup: Setup) -> Run {
    let script: Script =
        "dynamo 1\nat 0s workload rate=50 keys=20 length=8s\nuntil 9s\n".parse().expect("a script");
    Run::new(Script { setup, ..script })
}

fn fallbacks(run: &Run) -> usize {
    run.trace()
        .iter()
        .filter(|it| matches!(noted(it.1), Some((_, Fact::FallbackChosen { .. }))))
        .count()
}

#[test]
fn a_healthy_cluster_uses_no_fallback() {
    assert!(fallbacks(&with_traffic(Setup::default())) > 0, "the default latency has a long tail");
    let mut setups =
        vec![("free play".into(), Session::default().document.tree.trunk().setup.clone())];
    for entry in dynamo_lessons::syllabus().into_iter().flat_map(|it| it.lessons) {
        let lesson = dynamo_lessons::named(&entry.name).expect("a lesson").expect("a valid one");
        setups.push((entry.name, lesson.script.setup));
    }
    let has_tail = |it: &&(String, Setup)| it.1.latency == Setup::default().latency;
    let names = setups.iter().filter(has_tail).map(|it| it.0.as_str());
    let names: Vec<_> = names.filter(|it| !DEFAULT_LATENCY.contains(it)).collect();
    assert!(names.is_empty(), "{names:?} need latency=lognormal-4ms-7ms");
    assert_eq!(fallbacks(&with_traffic(setups.swap_remove(0).1)), 0);
}

#[test]
fn a_hint_for_a_running_node_says_that_it_is_slow() {
    let captions = |fault: &str| {
        let session = run_of(&[fault, "c1 put basket milk via n1"]);
        let run = session.document.run.get();
        let is_told =
            |fact: &Fact| matches!(fact, Fact::FallbackChosen { .. } | Fact::HintKept { .. });
        let told = run.trace().iter().filter(|it| noted(it.1).is_some_and(|it| is_told(it.1)));
        told.filter_map(|(id, it)| {
            Some(session.document.run.caption(&run.view_at(it.moment), Some(id))?.text)
        })
        .collect::<Vec<_>>()
    };
    assert_eq!(
        captions("link n1 to n3 latency=constant-80ms")[0],
        "The write to n3 was late, so n4 is its fallback."
    );
    assert_eq!(
        captions("slow n3 20"),
        ["n3 was slow, so n4 is its fallback.", "n3 was slow: n4 stores A as a hint for n3."]
    );
    for (fault, state) in [("crash n3", "down"), ("partition n3 from n1", "beyond the partition")] {
        assert_eq!(captions(fault)[0], format!("n3 is {state}, so n4 is its fallback."));
    }
}

#[test]
fn conflicting_puts_have_different_coordinators() {
    for key in ["basket", "cart", "name", "k7"] {
        let puts = [1, 2, 3].map(|client| format!("c{client} put {key} v{client}"));
        let view = view(&run_of(&puts.each_ref().map(String::as_str)));
        let by = |client| view.requests.last_of(ClientId(client)).map(|it| it.1.coordinator);
        assert!(by(1) != by(2) && by(2) != by(3) && by(1) != by(3), "{key}");
    }
}

#[test]
fn a_client_that_appears_during_a_partition_is_on_one_side() {
    let drawn = run_of(&["partition n1 n2 c1 from n3 n4 n5"]);
    let preset = after(&Session::default(), Action::in_turn(Preset::Partition));
    let reached = |session: &Session, client| {
        let view = view(&act(session, &format!("c{client} get basket")));
        view.nodes
            .keys()
            .filter(|it| reaches(&view, ClientId(client), **it))
            .map(|it| it.0)
            .collect::<Vec<_>>()
    };
    assert_eq!(reached(&drawn, 2), [3, 4, 5]);
    assert_eq!(reached(&drawn, 3), [1, 2]);
    assert!((2..=3).contains(&reached(&preset, 3).len()));
    assert_eq!(reached(&run_of(&["partition n1 n2 from n3 n4 n5"]), 2).len(), 5, "as it was typed");
}

#[test]
fn a_request_in_the_past_stops_at_its_own_result() {
    let all = run_of(&["c1 put basket milk", "c1 put basket tea", "crash n3", "c1 put basket jam"]);
    let put = act(&all.reduce(Transport::Rewind), "c2 put basket ham");
    let request = put.player.request().expect("the user's request");
    assert!(view(&put).requests.get(&request).is_some_and(|it| it.ended.is_some()));
    assert!(view(&put).nodes.values().all(|it| it.is_up()), "the later crash has not played");
}
