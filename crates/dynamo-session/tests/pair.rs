//! Two runs in step, and running on until something happens; runs without a browser.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_core::NodeId;
use dynamo_session::document::Comparison;
use dynamo_session::session::{Action, Branching, Clock, Navigate, Session, Transport, UserInput};
use dynamo_session::tour::examples;
use dynamo_session::trace::order::Way;
use dynamo_sim::history::{Place, Saved};
use dynamo_sim::trace::Condition;
use dynamo_sim::{Command, Moment, Time, TraceEvent};

use crate::integration::driver::script;

fn page() -> Session {
    let saved: Saved = examples::RUNS[1].script().parse().expect("a script");
    Session::default().begun_by(Navigate::Open(Box::new(saved)))
}

fn at(micros: u64) -> Action {
    Action::Transport(Transport::Seek(Moment::at(Time(micros))))
}

fn crash(node: u16) -> Action {
    Action::Now(UserInput::Verbatim(Command::Crash(NodeId(node))))
}

fn comparison(session: &Session) -> &Comparison {
    session.document.comparison.as_ref().expect("two runs")
}

fn says(session: &Session) -> &str {
    session.notice().map_or("", |notice| &notice.text)
}

fn until(name: &'static str, node: Option<u16>) -> Action {
    Action::Transport(Transport::RunUntil(Condition { name, node: node.map(NodeId) }))
}

/// A crash of n2 at 500 ms on a branch, beside the original run.
fn compared() -> Session {
    page().reduce(at(500_000)).reduce(crash(2)).reduce(Branching::Compare(Place::Trunk))
}

#[test]
fn a_branch_is_drawn_after_its_original_and_both_outlast_the_comparison() {
    let two = compared();
    assert_eq!((two.document.place, comparison(&two).place), (Place::Branch(0), Place::Trunk));
    assert!(comparison(&two).is_first);
    assert_eq!(comparison(&two).run.get().script().to_string(), script(&page()));
    let one = two.reduce(Branching::Part);
    assert!(one.document.comparison.is_none());
    assert_eq!((&one.document.tree, one.document.place), (&two.document.tree, two.document.place));
}

#[test]
fn two_runs_go_on_in_step_and_stop_at_the_events_of_either() {
    let page = compared();
    let mut page = page.reduce(Transport::Toggle);
    let mut frames = 0;
    while page.player.is_playing() {
        page = page.reduce(Clock::Tick(1000.0 / 60.0));
        assert!(comparison(&page).run.known_until() >= page.playhead().time);
        frames += 1;
        assert!(frames < 60 * 60);
    }
    let mut stops: Vec<Moment> = Vec::new();
    for run in [&page.document.run, &comparison(&page).run] {
        stops.extend(run.index().told.iter().filter(|it| it.time > Time(500_000)));
    }
    stops.sort();
    stops.dedup();
    let mut page = page.reduce(at(500_001));
    assert!(stops.len() > 30);
    for stop in &stops {
        page = page.reduce(Transport::Step(Way::Forward));
        assert_eq!(page.playhead(), *stop);
    }
    for stop in stops.iter().rev().skip(1) {
        page = page.reduce(Transport::Step(Way::Back));
        assert_eq!(page.playhead(), *stop);
    }
}

#[test]
fn acts_go_to_the_run_that_was_chosen_last_and_the_order_of_the_two_stays() {
    let page = compared();
    let other = page.clone().reduce(Branching::Swap);
    assert_eq!((other.document.place, comparison(&other).place), (Place::Trunk, Place::Branch(0)));
    assert!(!comparison(&other).is_first);
    assert_eq!(other.clone().reduce(Branching::Swap).document.place, page.document.place);
    assert_eq!(
        page.reduce(Branching::Switch(Place::Trunk)).document.place,
        other.document.place,
        "a track swaps, too"
    );
    let third = other.reduce(crash(4));
    assert_eq!(
        (third.document.place, comparison(&third).place),
        (Place::Branch(1), Place::Branch(0))
    );
}

#[test]
fn runs_of_the_tree_are_compared_and_a_dropped_one_leaves_the_other_alone() {
    let page = page().reduce(at(500_000)).reduce(crash(2)).reduce(Branching::Compare(Place::Trunk));
    assert!(comparison(&page).is_first);
    let other = page.clone().reduce(Branching::Drop(0));
    assert_eq!((other.document.place, other.document.comparison.is_none()), (Place::Trunk, true));
    let back = page.reduce(Branching::Swap).reduce(Branching::Compare(Place::Branch(0)));
    assert!(!comparison(&back).is_first);
    assert!(back.clone().reduce(Branching::Drop(0)).document.comparison.is_none());
    assert!(
        back.clone().reduce(Branching::Compare(Place::Branch(9))).document.comparison
            == back.document.comparison
    );
    assert!(back.reduce(Navigate::NewRun(Box::default())).document.comparison.is_none());
}

#[test]
fn a_dragged_track_leads_to_another_time_and_another_run_at_once() {
    let page = page().reduce(at(500_000)).reduce(crash(2));
    let page = page.reduce(Branching::Visit(Place::Trunk, Moment::at(Time(1_500_000))));
    assert_eq!((page.document.place, page.playhead()), (Place::Trunk, Moment::at(Time(1_500_000))));
    let page = page.reduce(Branching::Visit(Place::Branch(0), Moment::default()));
    assert_eq!(
        (page.document.place, page.playhead()),
        (Place::Branch(0), page.document.run.start())
    );
}

#[test]
fn time_runs_on_to_the_first_event_that_matches_and_stands_there() {
    let page = page().reduce(until("hint-kept", None));
    assert!(page.player.search().is_none() && !page.player.is_playing());
    let here = page.playhead();
    let run = page.document.run.get();
    let kept = |micros: u64| {
        let all = run.trace().iter().filter(|(_, it)| it.moment.time <= Time(micros));
        let kept = |event: &TraceEvent| match event {
            TraceEvent::Noted { fact, .. } => fact.name() == "hint-kept",
            _ => false,
        };
        all.filter(|(_, it)| kept(&it.event)).count()
    };
    assert_eq!((kept(here.time.as_micros() - 1), kept(here.time.as_micros())), (0, 1));
    assert!(
        says(&page).contains("a hint is stored") && says(&page).contains("for n3"),
        "{}",
        says(&page)
    );
    drop(run);
    let later = page.clone().reduce(until("seems-up", Some(3)));
    assert!(later.playhead() > here);
    let elsewhere = page.reduce(until("crashed", Some(2)));
    assert!(elsewhere.player.search().is_some(), "it goes on slice by slice");
}

#[test]
fn what_does_not_happen_is_said_with_the_bound_and_can_be_looked_for_further() {
    let mut page = page().reduce(until("hint-lost", None));
    let mut slices = 0;
    while let Some(search) = page.player.search() {
        assert!(page.playhead().time <= search.bound);
        page = page.reduce(Clock::SearchOn);
        slices += 1;
        assert!(slices < 100);
    }
    assert!(slices > 2, "a minute is more than a slice");
    assert_eq!(page.playhead(), Moment::at(Time(60_000_000)));
    assert!(says(&page).contains("” up to 60 s."), "{}", says(&page));
    assert_eq!(
        page.reduce(until("hint-lost", None)).player.search().expect("goes on").bound,
        Time(120_000_000)
    );
}

#[test]
fn a_search_ends_where_somebody_stops_it_and_whatever_else_he_does() {
    let page = page().reduce(until("hint-lost", None)).reduce(Clock::SearchOn);
    let far = page.playhead();
    let stopped = page.clone().reduce(Transport::Pause);
    assert!(stopped.player.search().is_none() && stopped.playhead() == far);
    assert!(stopped.clone().reduce(Clock::SearchOn).playhead() == far);
    assert!(page.reduce(crash(1)).player.search().is_none());
}

#[test]
#[ignore = "slow"]
fn a_search_ends_where_a_run_is_full() {
    let busy = "dynamo 1\nsetup nodes=64 n=3 r=2 w=2 hint-scan-every=1ms\nuntil 1s\n";
    let saved: Saved = busy.parse().expect("a script");
    let mut page = page().reduce(Navigate::Open(Box::new(saved))).reduce(until("hint-lost", None));
    while page.player.search().is_some() {
        page = page.reduce(Clock::SearchOn);
    }
    assert!(page.document.run.index().full);
    assert_eq!(page.playhead().time, page.document.run.limit());
}
